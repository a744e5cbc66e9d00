//! Machine power, as MAAS 3.7.3 handles it (`models/node.py`, `rpc/nodes.py` and `drivers/power` in its source).
//!
//! MAAS stores a power state for each machine. The stored state is stale after a change that MAAS did not make, until
//! it queries the BMC again.

use std::time::Duration;

use super::power_type;
use super::reply::Reply;
use super::state::{State, TimerAction};
use super::version::Version;
use crate::{Region, RegionError};

/// A response extension that holds the hostname of a deployed machine that the request powered off without a shutdown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PowerCut(pub String);

/// The only power type that supports a soft power-off.
const SOFT_OFF_POWER_TYPE: &str = "ipmi";

/// Power types for which MAAS powers a running machine off before it powers the machine on.
const POWER_CYCLING_TYPES: [&str; 11] = [
    "amt", "apc", "dli", "eaton", "hmc", "ipmi", "msftocs", "mscm", "openbmc", "raritan", "redfish",
];

/// Up to MAAS 3.4, a rack controller checks the result of a power action after 4, 12, 28 and 60 seconds.
const POWER_CHECK_MICROS: i64 = 28_000_000;

/// The actual state of a machine's BMC, which can differ from the state that MAAS stores.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Bmc {
    /// The actual power state, if it has changed since MAAS last queried it.
    pub(crate) unreported: Option<bool>,
    /// When MAAS last queried the BMC, in simulated microseconds.
    queried: i64,
    /// Whether the ephemeral test system has finished and is about to power off.
    is_shutting_down: bool,
    /// When the rack controller sees that the last power-off has ended, in simulated microseconds.
    busy_until: Option<i64>,
}

impl State {
    pub(crate) fn begin_power_action(&mut self, at: usize) {
        self.nodes[at].bmc.busy_until = Some(self.now.saturating_add(POWER_CHECK_MICROS));
    }

    /// Up to MAAS 3.4, a rack controller runs one power action at a time (`maybe_change_power_state`).
    pub(crate) fn check_no_power_action(&self, at: usize, change: &str) -> Result<(), Reply> {
        let node = &self.nodes[at];
        if self.version > Version::V3_4 || node.bmc.busy_until <= Some(self.now) {
            return Ok(());
        }

        let message = format!(
            "Unable to change power state to '{change}' for node {}: another action is already in progress for that node.",
            node.hostname()
        );
        Err(Reply::post_commit_error(503, &message))
    }

    /// Handles a request to power off or power-cycle a machine. A running system loses power.
    pub(crate) fn cut_power(&mut self, at: usize) {
        let node = &self.nodes[at];
        let is_switched = node.bmc_error().is_none();
        if is_switched && node.is_deployed() && node.is_physically_on() {
            self.power_cut = Some(PowerCut(node.hostname().to_owned()));
        }
    }

    /// Records a power cut for `op=power_off`, unless the machine shuts down gracefully.
    pub(crate) fn record_cut_for_power_off(&mut self, at: usize, stop_mode: Option<&str>) {
        if stop_mode != Some("soft")
            || self.nodes[at].text_field("power_type") != SOFT_OFF_POWER_TYPE
        {
            self.cut_power(at);
        }
    }

    /// Records a power cut for `op=power_on`, if the driver power-cycles a running machine.
    pub(crate) fn record_cut_for_power_on(&mut self, at: usize) {
        if POWER_CYCLING_TYPES.contains(&self.nodes[at].text_field("power_type")) {
            self.cut_power(at);
        }
    }

    /// Powers a machine on or off through MAAS, which stores the new state at once.
    pub(crate) fn set_power(&mut self, at: usize, is_on: bool) {
        self.store_power_state(at, is_on);
        self.record_power_change(at, is_on);
    }

    /// Powers a machine on or off without MAAS, which learns of it at its next periodic query.
    pub(crate) fn set_power_out_of_band(&mut self, at: usize, is_on: bool) {
        self.nodes[at].bmc.unreported = Some(is_on);
        self.record_power_change(at, is_on);
        self.schedule_power_query(at);
    }

    /// Schedules the next periodic query of the BMC.
    pub(crate) fn schedule_power_query(&mut self, at: usize) {
        let since_query = self.now.saturating_sub(self.nodes[at].bmc.queried);
        match i64::try_from(self.timings.power_query.as_micros()) {
            Ok(0) => self.query_power_periodically(at),
            Ok(interval) => {
                let wait = interval - since_query.rem_euclid(interval);
                let wait = Duration::from_micros(wait.unsigned_abs());
                self.schedule(at, wait, TimerAction::PowerQueried);
            }
            // The interval is longer than any simulation.
            Err(_) => {}
        }
    }

    /// Queries the BMC and stores the result.
    pub(crate) fn query_power(&mut self, at: usize) {
        let node = &self.nodes[at];
        let is_queryable = power_type::is_queryable(node.text_field("power_type"));
        match node.bmc.unreported {
            Some(is_on) if is_queryable => self.store_power_state(at, is_on),
            _ => self.nodes[at].bmc.queried = self.now,
        }
    }

    /// Stores a power state. MAAS releases the automatic addresses of a machine that goes off in a status that does not
    /// need them (`release_auto_ips` in `models/signals/nodes.py`).
    fn store_power_state(&mut self, at: usize, is_on: bool) {
        let node = &mut self.nodes[at];
        let was_off = node.text_field("power_state") == "off";
        let state = if !power_type::is_queryable(node.text_field("power_type")) {
            "unknown"
        } else if is_on {
            "on"
        } else {
            "off"
        };
        node.set("power_state", state);
        node.bmc.unreported = None;
        node.bmc.queried = self.now;
        let has_powered_off = !was_off && state == "off";
        if has_powered_off && !node.status().keeps_addresses_when_off() {
            node.network.undo_allocation();
        }
    }

    /// Schedules the ephemeral test system to power off shortly after it reports its results (`compose_preseed.py`).
    pub(crate) fn schedule_test_system_power_off(&mut self, at: usize) {
        self.nodes[at].bmc.is_shutting_down = true;
        self.schedule(at, self.timings.test_shutdown, TimerAction::TestSystemOff);
    }

    /// The test system powers off, unless the machine has been power-cycled since.
    pub(crate) fn power_off_test_system(&mut self, at: usize) {
        if self.nodes[at].bmc.is_shutting_down {
            self.set_power_out_of_band(at, false);
        }
    }

    /// Records that the hardware has powered on or off.
    pub(crate) fn record_power_change(&mut self, at: usize, is_on: bool) {
        self.nodes[at].bmc.is_shutting_down = false;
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
    /// Shuts a machine down from inside, as `ssh … poweroff` does. This does not count as a power cut.
    ///
    /// MAAS shows the machine as on until it queries the BMC: within five minutes, or when a client calls
    /// `query_power_state`.
    ///
    /// # Errors
    /// [`RegionError`] if no machine has this hostname.
    pub fn shut_down(&self, hostname: &str) -> Result<(), RegionError> {
        self.press_power_button(hostname, false)
    }

    /// Powers a machine on or off without MAAS, which shows the old state until it queries the BMC.
    ///
    /// # Errors
    /// [`RegionError`] if no machine has this hostname.
    pub fn press_power_button(&self, hostname: &str, on: bool) -> Result<(), RegionError> {
        self.with_machine_named(hostname, |state, at| state.set_power_out_of_band(at, on))
    }

    /// Makes MAAS query the BMC of a machine now, so that its stored power state is current.
    ///
    /// # Errors
    /// [`RegionError`] if no machine has this system ID.
    pub fn query_power(&self, system_id: &str) -> Result<(), RegionError> {
        self.with_machine(system_id, |state, at| {
            state.query_power(at);
            Ok(())
        })
    }

    /// Sets how long the machine takes to boot after each power-on, in simulated time.
    pub fn slow_start(&self, hostname: &str, lasts: Duration) {
        let lasts = i64::try_from(lasts.as_micros()).unwrap_or(i64::MAX);
        let mut state = self.state();
        let hostname = state.hostname_of(hostname);
        state.slow_starts.insert(hostname, lasts);
    }
}
