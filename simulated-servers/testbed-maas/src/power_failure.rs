//! Power actions that fail because MAAS cannot use a machine's BMC.
//!
//! MAAS commits a request's changes first, and then contacts the BMC before it responds (`get_response` in
//! `utils/views.py`). A failed power action therefore fails the request, but does not roll its changes back.

use super::event::Level;
use super::node::{HardwareFault, Node};
use super::power_type;
use super::reply::Reply;
use super::state::State;
use crate::Region;

/// The type of the event that reports a failed power action or query.
pub(crate) const BMC_FAILED_EVENT: &str = "Failed to query node's BMC";

/// The error of a power driver whose BMC does not respond. The text of a real error depends on the driver.
const DRIVER_ERROR: &str = "simulated power failure";

impl Node {
    /// Whether MAAS powers this node on and off itself (`get_effective_power_info`).
    pub(crate) fn has_power_control(&self) -> bool {
        !matches!(self.text_field("power_type"), "" | "manual")
    }

    /// Returns the HTTP status and message with which every call to the BMC fails, or `None` if the BMC works.
    pub(crate) fn bmc_error(&self) -> Option<(u16, String)> {
        match self.hardware_fault {
            // `PowerProblem`, from `_get_bmc_client_connection_info`.
            HardwareFault::NoRack => {
                let hostname = self.hostname();
                let message = format!("No rack controllers can access the BMC of node {hostname}");
                Some((503, message))
            }
            // `PowerActionFail`, from `_power_control_node`, which no middleware handles.
            HardwareFault::PowerFails => Some((500, DRIVER_ERROR.to_owned())),
            _ => None,
        }
    }

    /// Returns the BMC error for a power action. A machine without power control has none.
    pub(crate) fn power_action_error(&self) -> Option<(u16, String)> {
        let error = self.bmc_error()?;
        self.has_power_control().then_some(error)
    }
}

impl State {
    /// Contacts the BMC for a power action, after the request's changes were committed (`_power_control_node`).
    pub(crate) fn contact_bmc(&mut self, at: usize) -> Result<(), Reply> {
        let Some((status, message)) = self.nodes[at].power_action_error() else {
            return Ok(());
        };
        self.record_bmc_error(at, &message);
        Err(Reply::post_commit_error(status, &message))
    }

    /// Records a failed call to the BMC. A call that fails in the power driver leaves no record.
    pub(crate) fn record_bmc_error(&mut self, at: usize, message: &str) {
        if self.nodes[at].hardware_fault != HardwareFault::NoRack {
            return;
        }
        // MAAS asks every rack controller for the power state first, and none responds (`power_query_all`).
        self.invalidate_power_state(at, "unknown");
        let owner = self.nodes[at].owner().map(str::to_owned);
        let description = match &owner {
            Some(owner) => format!("({owner}) - {message}"),
            None => message.to_owned(),
        };
        self.log_event(
            at,
            Level::Warning,
            BMC_FAILED_EVENT,
            &description,
            owner.as_deref(),
        );
    }

    /// Runs the periodic power query (`report_power_state` in `provisioningserver/rpc/power.py`).
    pub(crate) fn query_power_periodically(&mut self, at: usize) {
        let node = &self.nodes[at];
        match node.hardware_fault {
            // A rack controller queries only the BMCs that it can access.
            HardwareFault::NoRack => {}
            HardwareFault::PowerFails
                if power_type::is_queryable(node.text_field("power_type")) =>
            {
                self.invalidate_power_state(at, "error");
                self.log_event(at, Level::Warning, BMC_FAILED_EVENT, DRIVER_ERROR, None);
            }
            _ => self.query_power(at),
        }
    }

    /// Replaces the stored power state with `unknown` or `error`. The hardware stays as it is.
    fn invalidate_power_state(&mut self, at: usize, stored: &str) {
        let node = &mut self.nodes[at];
        if power_type::is_queryable(node.text_field("power_type")) {
            node.bmc.unreported = Some(node.is_physically_on());
            node.set("power_state", stored);
        }
    }
}

impl Region {
    /// Makes the machine's BMC unreachable from every rack controller, or reachable again if `is_lost` is false.
    ///
    /// Requests that need the BMC fail with HTTP status 503, and change the stored power state to `unknown`.
    pub fn lose_power_controller(&self, hostname: &str, is_lost: bool) {
        self.set_bmc_fault(
            hostname,
            if is_lost {
                HardwareFault::NoRack
            } else {
                HardwareFault::None
            },
        );
    }

    /// Makes the machine's BMC stop responding to its rack controller, or respond again if `fails` is false.
    ///
    /// Requests that need the BMC fail with HTTP status 500. The next periodic query changes the stored power state
    /// to `error`.
    pub fn fail_power_actions(&self, hostname: &str, fails: bool) {
        self.set_bmc_fault(
            hostname,
            if fails {
                HardwareFault::PowerFails
            } else {
                HardwareFault::None
            },
        );
    }

    fn set_bmc_fault(&self, hostname: &str, fault: HardwareFault) {
        let mut state = self.state();
        let Some(at) = state
            .nodes
            .iter()
            .position(|node| node.hostname() == hostname)
        else {
            return;
        };
        if std::mem::replace(&mut state.nodes[at].hardware_fault, fault) != fault {
            state.schedule_power_query(at);
            // The simulated Palette may be waiting to release this machine.
            state.changes.notify();
        }
    }
}
