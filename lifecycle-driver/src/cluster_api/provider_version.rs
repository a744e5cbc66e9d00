//! Checks a document against the installed version of the MAAS provider.

use lifecycle_core::Code;
use lifecycle_core::spec::ClusterDocument;
use serde_json::Value;

use super::context::Context;
use crate::problem::Problem;

/// The inventory that `clusterctl` keeps.
const PROVIDERS: &str = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/providers";

/// Returns whether a release requests all of a pool's tags from MAAS, or `None` for a build that is no known release.
fn requests_all_tags(version: &str) -> Option<bool> {
    // The few tags of version 1 are older than 0.8.
    let version = semver::Version::parse(version.strip_prefix('v')?).ok()?;
    (version.major == 0 && version.pre.is_empty()).then_some(version.minor >= 8)
}

/// Resolves the warnings about pools with several tags: they are errors for an old provider, and void for a new one.
pub(super) async fn check_tags(
    ctx: &Context,
    document: &ClusterDocument,
    warnings: &mut Vec<Problem>,
) -> Vec<Problem> {
    let workers = document.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| (format!("/workers/{index}"), &pool.machines));
    let pools = workers.chain([(
        "/control_plane".to_owned(),
        &document.control_plane.machines,
    )]);
    let paths: Vec<_> = pools
        .filter(|(_, machines)| machines.tags.len() > 1)
        .map(|(path, _)| format!("{path}/machines/tags"))
        .collect();
    let is_about_tags = |warning: &Problem| paths.contains(&warning.path);
    if !warnings.iter().any(is_about_tags) {
        return Vec::new();
    }

    // Without the inventory, or the right to read it, the warnings stay.
    let providers = ctx
        .api
        .list::<Value>("kubernetes.providers", PROVIDERS, "")
        .await;
    let providers = providers.unwrap_or_default();
    let provider = providers
        .iter()
        .find(|it| it["metadata"]["name"] == "infrastructure-maas");
    let version = provider
        .and_then(|it| it["version"].as_str())
        .unwrap_or_default();
    let Some(is_supported) = requests_all_tags(version) else {
        return Vec::new();
    };

    let resolved = warnings.extract_if(.., |warning| is_about_tags(warning));
    let errors = resolved.filter(|_| !is_supported).map(|warning| {
        let message =
            format!("the MAAS provider {version} requests only the last of a pool's tags");
        Problem::new(Code::Unsupported, warning.path, message).hint(warning.hint)
    });
    errors.collect()
}
