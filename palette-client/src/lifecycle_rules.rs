//! The lifecycle rules for force deletes and gateways, as far as single calls apply them.
//!
//! This crate cannot depend on `lifecycle-core`, which defines the rules. The test `deletion_rules` in `command-line`
//! checks that both give the same verdicts and codes.

use sdk_transport::{Error, ErrorKind, Suggestion, message};

use crate::{ClusterHandle, ClusterState, ClusterSummary, GatewayHandle};

const GATEWAY_IN_USE: &str = "E_PCG_IN_USE";

pub(crate) fn check_gateway_unused(clusters: &[ClusterSummary]) -> Result<(), Error> {
    if clusters.is_empty() {
        return Ok(());
    }

    let names = clusters
        .iter()
        .map(|cluster| &*cluster.metadata.name)
        .collect::<Vec<_>>()
        .join(", ");
    let message = format!("cannot delete the gateway while clusters use it: {names}");
    Err(Error::new(ErrorKind::StateConflict, message)
        .with_rule(GATEWAY_IN_USE)
        .with_hint(message![
            "delete the clusters, or move them to another gateway: see ",
            Suggestion::call("migrate").for_object("--help")
        ]))
}

/// Adds the rule to Palette's own refusal, which also covers the clusters that the API key cannot see.
pub(crate) fn explain_gateway_deletion(error: Error) -> Error {
    match error.server_code() {
        Some(code) if code.contains("InUse") => error.with_rule(GATEWAY_IN_USE),
        _ => error,
    }
}

/// Rejects an unsupported size, and a scale-down. A failed installation can be retried with either size.
pub(crate) async fn check_gateway_size(handle: &GatewayHandle, size: u32) -> Result<(), Error> {
    match size {
        1 => {}
        3 => return Ok(()),
        _ => {
            let message = format!("a gateway must have 1 or 3 nodes, not {size}");
            return Err(Error::new(ErrorKind::BadRequest, message)
                .with_rule("E_PCG_SIZE")
                .with_hint(message!["set ", Suggestion::argument("size"), " to 1 or 3"]));
        }
    }

    let cluster_uid = handle.get().await?.spec.spectro_cluster_uid;
    if cluster_uid.is_empty() {
        return Ok(());
    }

    let cluster = handle.client.tenant().cluster(cluster_uid);
    let current: u32 = cluster
        .node_pools()
        .await?
        .iter()
        .map(|pool| pool.size)
        .sum();
    if current <= size || cluster.state().await? != Some(ClusterState::Running) {
        return Ok(());
    }

    let message = format!("cannot scale the gateway down from {current} nodes to {size}");
    Err(Error::new(ErrorKind::Forbidden, message)
        .with_rule("E_PCG_SHRINK")
        .with_hint("install a smaller gateway, then delete this gateway"))
}

/// Adds the rule to Palette's refusal of a force delete. Palette decides, because its clock measures the waiting period.
pub(crate) async fn explain_force_delete(cluster: &ClusterHandle, error: Error) -> Error {
    if !matches!(
        error.kind(),
        ErrorKind::StateConflict | ErrorKind::BadRequest
    ) {
        return error;
    }

    match cluster.state().await {
        Err(_) | Ok(Some(ClusterState::Deleted)) => error,
        Ok(Some(ClusterState::Deleting)) => error
            .with_rule("E_FORCE_TOO_EARLY")
            .with_hint("try again 15 minutes after the deletion began"),
        Ok(_) => error
            .with_rule("E_FORCE_NOT_DELETING")
            .with_hint("delete the cluster normally first"),
    }
}
