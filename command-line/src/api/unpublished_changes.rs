//! Warns when a printed cluster profile has changes that its clusters do not get.

use sdk_transport::Report;
use sdk_transport::definition::{Definition, Type};

/// Logs a warning if `response` is a profile whose draft differs from its published content.
pub(super) fn warn(call: &Definition, response: &str) {
    let is_profile = matches!(call.answer.required().0, Type::Record(record) if record().name == "ClusterProfile");
    let Some(Ok(profile)) =
        is_profile.then(|| serde_json::from_str::<palette_client::ClusterProfile>(response))
    else {
        return;
    };
    if profile.has_unpublished_changes() {
        let name = format!("{}@{}", profile.metadata.name, profile.spec.version);
        let warning = Report::warning(
            "W_UNPUBLISHED_CHANGES",
            format!("profile {name} has unpublished changes, which clusters do not get"),
        );
        let publish = command!("palette", "cluster-profile", "publish", &name);
        log_lines!(
            "{}",
            warning.with_hint(format!("to publish them, run `{publish}`"))
        );
    }
}
