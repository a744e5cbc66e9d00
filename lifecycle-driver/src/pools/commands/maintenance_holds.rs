//! Keeps a cluster's controllers away from its machines in maintenance mode, or warns that they are not.

use lifecycle_core::Code;
use sdk_transport::Error;
use sdk_transport::warning::warn;

use crate::cluster_worker_access::ClusterManager;
use crate::gate::protections::IN_MAINTENANCE;
use crate::holders::provider_evidence::{has_provider_mark, may_be_cluster_node};
use crate::pools::store::member::Member;
use crate::problem::Problem;

/// Sets or removes the holds of those machines that are nodes of a cluster. Sends no request if none can be.
///
/// Fails, and removes no hold, if the provider would release one of the machines.
pub(super) async fn set_holds(
    manager: Option<&dyn ClusterManager>,
    machines: &[Member],
    is_held: bool,
) -> Result<(), Error> {
    let mut nodes: Vec<&Member> = machines
        .iter()
        .filter(|machine| may_be_cluster_node(machine))
        .collect();
    let mut remaining = nodes.iter().map(|node| node.system_id.clone()).collect();
    let error = match manager.filter(|_| !nodes.is_empty()) {
        Some(manager) => manager
            .set_maintenance_holds(&mut remaining, is_held)
            .await
            .err(),
        None => None,
    };

    if let Some(refusal) = error.clone().filter(|error| error.code() == IN_MAINTENANCE) {
        return Err(refusal);
    }

    nodes.retain(|node| remaining.contains(&node.system_id) && has_provider_mark(node));
    if nodes.is_empty() {
        return Ok(());
    }

    let names = nodes
        .iter()
        .map(|node| &*node.hostname)
        .collect::<Vec<_>>()
        .join(", ");
    let (message, hint) = if is_held {
        (
            format!(
                "Palette or Cluster API can still power {names} on during your work, and redeploy a node that stays down"
            ),
            "with Cluster API, repeat this with access to the management cluster; \
             with Palette, remove the node from its cluster first, or unplug the machine and expect its replacement",
        )
    } else {
        (
            format!("no Cluster API hold was removed from {names}"),
            "if maintenance mode began with access to a management cluster, end it again with that access",
        )
    };

    let mut warning = Problem::new(Code::LeftOut, "", message).hint(hint);
    if let Some(error) = error {
        warning = warning.with_evidence("cause", error.message());
    }
    warn(&warning.to_string());
    Ok(())
}
