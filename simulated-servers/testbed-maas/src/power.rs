//! Machines that are switched on and off, and systems that lose their power by it: MAAS 3.7.3 has it cut in more cases than one would think
//! (`models/node.py` and `drivers/power` of its source).

use std::time::Duration;

use super::node::Quirk;
use super::state::State;
use crate::{Region, RegionError};

/// Stands beside the answer to a request by which the system of a deployed machine lost its power, as an extension: the machine's host name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PowerCut(pub String);

/// The only power type with which MAAS has a system shut down, if a request asks for that.
const SHUTS_DOWN: &str = "ipmi";

/// Power types with which MAAS switches a machine off first when it is to switch it on and finds it running.
const RESTARTS: [&str; 11] = [
    "amt", "apc", "dli", "eaton", "hmc", "ipmi", "msftocs", "mscm", "openbmc", "raritan", "redfish",
];

impl State {
    /// A request has a machine switched off, or off and on again: if its system runs, that loses its power.
    pub(crate) fn cut_power(&mut self, at: usize) {
        let node = &self.nodes[at];
        let is_switched = !matches!(node.quirk, Quirk::NoRack | Quirk::PowerFails);
        if is_switched && node.is_deployed() && node.is_on() {
            self.power_cut = Some(PowerCut(node.hostname().to_owned()));
        }
    }

    /// The same for `op=power_off`.
    pub(crate) fn cut_power_by_stop(&mut self, at: usize, stop_mode: Option<&str>) {
        if stop_mode != Some("soft") || self.nodes[at].text("power_type") != SHUTS_DOWN {
            self.cut_power(at);
        }
    }

    /// The same for `op=power_on`.
    pub(crate) fn cut_power_by_start(&mut self, at: usize) {
        if RESTARTS.contains(&self.nodes[at].text("power_type")) {
            self.cut_power(at);
        }
    }

    /// What follows from a machine's being switched on or off.
    pub(crate) fn switched(&mut self, at: usize, is_on: bool) {
        let node = &self.nodes[at];
        let lasts = self.slow_starts.get(node.hostname()).copied();
        if node.is_deployed() {
            self.changes.notify();
        }
        if is_on {
            let node = &mut self.nodes[at];
            node.starts += 1;
            node.started = self.now.saturating_add(lasts.unwrap_or(0));
        }
    }
}

impl Region {
    /// Shuts the system of the machine with this host name down from inside, as `ssh … poweroff` does. MAAS has no part in it, so that no power is cut.
    ///
    /// # Errors
    /// [`RegionError`] if no machine has this name.
    pub fn shut_down(&self, hostname: &str) -> Result<(), RegionError> {
        self.on_machine_named(hostname, |state, at| state.set_power(at, false))
    }

    /// Lets the system of the machine with this host name take so long to start, whenever it is switched on from now on.
    pub fn slow_start(&self, hostname: &str, lasts: Duration) {
        let lasts = i64::try_from(lasts.as_micros()).unwrap_or(i64::MAX);
        let mut state = self.state();
        let hostname = state.hostname_of(hostname);
        state.slow_starts.insert(hostname, lasts);
    }
}
