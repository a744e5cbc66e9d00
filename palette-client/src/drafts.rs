//! Warns when a cluster gets a profile whose latest content is not published.

use sdk_transport::warning::warn;
use serde_json::Value;

use crate::Client;
use sdk_transport::Error;
use sdk_transport::definition::{Answer, CallArgs, invoke};

/// The calls whose argument `profiles` attaches profiles to a cluster.
pub(crate) const ATTACHING_CALLS: [&str; 3] = [
    "Clusters.create",
    "ClusterHandle.replace_profiles",
    "ClusterHandle.update_profiles",
];

/// Reads each profile of such an argument. The call has succeeded, so a failed read is no error.
pub(crate) async fn warn_about_drafts(client: &Client, profiles: &Value) {
    for given in profiles.as_array().into_iter().flatten() {
        let references = [given, &given["uid"], &given["metadata"]["uid"]];
        let Some(reference) = references.into_iter().find_map(Value::as_str) else {
            continue;
        };
        let Ok(profile) = client.cluster_profile(reference).get().await else {
            continue;
        };

        if !profile.status.is_published || profile.has_unpublished_changes() {
            warn(&format!(
                "profile {}@{} has unpublished changes, which the cluster does not get; call its `publish`, then update the cluster's profiles",
                profile.metadata.name, profile.spec.version
            ));
        }
    }
}

/// Runs a call for Python or Node.js, and warns if it has attached a profile with unpublished changes.
///
/// # Errors
/// The errors of the call.
pub async fn invoke_and_warn(client: Client, name: &str, given: CallArgs) -> Result<Answer, Error> {
    if !ATTACHING_CALLS.contains(&name) {
        return invoke(client, name, given).await;
    }

    let profiles = given.values().get("profiles").cloned().unwrap_or_default();
    let answer = invoke(client.clone(), name, given).await?;
    warn_about_drafts(&client.without_response_logs(), &profiles).await;
    Ok(answer)
}
