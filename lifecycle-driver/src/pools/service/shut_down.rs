//! Servers are shut down before they are tested: MAAS begins a test on a running one by cutting its power.

use lifecycle_core::duration_text;
use maas_client::{Machine, PowerOffOptions, PowerState};
use sdk_transport::{Error, ErrorKind};

use super::job::{Turn, within};
use crate::Problem;
use crate::pools::codes::{NOT_SERVICED, POWER_CUT};
use crate::pools::hooks::Hook;
use crate::pools::snapshot::is_running;

/// The only power type that MAAS 3.7.3 has asked to shut down (`models/node.py`, `_power_control_node`). It cuts the power of the others.
const ASKED: &str = "ipmi";
const ASKED_ONLY: &str = "it can ask only servers with the power type ipmi to shut down";

/// A system that is not off after this time is left as it is.
const SHUT_DOWN_S: u32 = 1800;

/// Whether a running system goes down with its power, however MAAS is asked.
pub(super) fn is_cut(machine: &Machine) -> bool {
    is_running(machine) && machine.power_type != ASKED
}

/// Why these servers cannot be serviced.
pub(super) fn refused(names: &str) -> Error {
    let message = format!("MAAS would cut the power of {names}: {ASKED_ONLY}");
    Error::refused(NOT_SERVICED, message).with_hint(
        "`shut_down` can have their systems shut down, for example by `ssh … poweroff`; `allow_power_cut` allows it",
    )
}

/// What happens to them if that is allowed.
pub(super) fn warning(names: &str) -> Problem {
    let message = format!("MAAS cuts the power of {names}: {ASKED_ONLY}");
    Problem::warning(POWER_CUT, message)
        .hint("`shut_down` can have their systems shut down, for example by `ssh … poweroff`")
}

/// Whether MAAS may still be at it: it answers once the server is off, or after some minutes with an error.
fn is_under_way(error: &Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::OutcomeUnknown
            | ErrorKind::ServerError
            | ErrorKind::Timeout
            | ErrorKind::Transport
            | ErrorKind::Unavailable
    )
}

impl Turn<'_> {
    /// Has the system go down before its server is restarted or tested: by whoever was named where MAAS would cut its power, else by MAAS.
    pub(super) async fn ask_to_shut_down(&self) -> Result<(), Error> {
        let machine = self.current_machine().await?;
        if machine.power_state == PowerState::Off {
            return Ok(());
        }
        let (driver, options) = (self.driver, self.service.options);
        let name = &machine.hostname;
        let is_cut = is_cut(&machine);
        if is_cut && !driver.hooks.has(Hook::ShutDown) && !options.allow_power_cut {
            return Err(refused(name));
        }
        self.report.announce(format!("shutting {name} down")).await;
        if is_cut && driver.hooks.has(Hook::ShutDown) {
            return self.call(Hook::ShutDown).await;
        }
        // Only the power state tells what has become of that.
        let soft = PowerOffOptions::new().stop_mode("soft");
        match driver.gate().power_off(&machine, &soft).await {
            Err(error) if is_under_way(&error) => Ok(()),
            asked => asked.map(drop),
        }
    }

    /// Has the system go down, and waits until it has.
    pub(super) async fn shut_down(&self) -> Result<(), Error> {
        self.ask_to_shut_down().await?;
        let name = &self.hostname;
        let waiting = within(SHUT_DOWN_S);
        let off = self.machine().wait_power(PowerState::Off, &waiting).await;
        off.map(drop).map_err(|error| match error.kind() {
            ErrorKind::Timeout => {
                let time = duration_text(SHUT_DOWN_S);
                let message = format!("{name} has not shut down within {time}");
                Error::new(ErrorKind::FailedState, message).with_hint(
                    "it stays out of service and keeps its power: look at its console; the same call goes on",
                )
            }
            _ => error,
        })
    }
}
