//! Keeps `reboot` and `shutdown` from cutting the power, and says that the other power calls do.

use sdk_transport::Report;
use serde_json::{Map, Value};

/// The paragraph in the help of those calls.
pub(super) const HELP: &str = "Without `--stop-mode soft`, this cuts the power: the operating system does not shut \
    down. The aliases `shutdown`, `stop`, `reboot` and `restart` shut it down gracefully, or fail. No node is drained. \
    To restart a deployed machine safely, run `palette-maas service FILE|CLUSTER --reboot --machine NAME`.";

pub(super) fn cuts_power(class: &str, function: &str) -> bool {
    class == "MachineHandle" && matches!(function, "power_cycle" | "power_off")
}

/// The aliases of those calls that mean a graceful shutdown.
pub(super) const GRACEFUL_ALIASES: [&str; 4] = ["reboot", "restart", "shutdown", "stop"];

/// Makes a power call request a graceful shutdown, unless the user has chosen a stop mode.
pub(super) fn request_graceful_shutdown(given: &mut Map<String, Value>) {
    given.entry("stop_mode").or_insert_with(|| "soft".into());
}

/// Returns the notice for a call such as `MachineHandle.power_off`. It sends no request, so it cannot know the machine's status.
pub(super) fn notice(call: &str, given: &Map<String, Value>) -> Option<Report> {
    let (class, function) = call.split_once('.')?;
    let is_soft = given.get("stop_mode").is_some_and(|mode| mode == "soft");
    if !cuts_power(class, function) || is_soft {
        return None;
    }

    let machine = given.get("system_id")?.as_str()?;
    let message = format!("cutting the power of {machine}, without a drain or a graceful shutdown");
    let hint = format!(
        "to restart a deployed machine safely, run `palette-maas service FILE|CLUSTER --reboot --machine {machine}`"
    );
    Some(Report::warning("W_POWER_CUT", message).with_hint(hint))
}
