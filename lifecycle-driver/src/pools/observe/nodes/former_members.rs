//! Protects the Nodes of former members that someone is working on.

use maas_client::NodeStatus;
use sdk_transport::{Error, ErrorKind};

use crate::pools::context::Context;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::ownership::node_name;
use crate::pools::store::read_member;
use crate::problem::ignore_error_kinds;

/// Keeps the leftover Node of each machine that is still deployed, and is locked or in maintenance.
///
/// A machine that is marked Broken and then fixed can lose its annotations, so the snapshot does not contain it.
pub(crate) async fn keep_nodes_of_protected_machines(
    ctx: &Context,
    snapshot: &mut Snapshot,
) -> Result<(), Error> {
    let Some(workers) = &mut snapshot.workers else {
        return Ok(());
    };

    let mut kept = Vec::new();
    for (node, _) in &workers.left_over {
        let id = node.id.strip_prefix(&node_name(&node.pool, ""));
        let Some(id) =
            id.filter(|id| node.system_id.is_none() && id.chars().all(char::is_alphanumeric))
        else {
            continue;
        };

        let machine = ignore_error_kinds(
            &[ErrorKind::NotFound, ErrorKind::Forbidden],
            read_member(ctx, id).await,
        )?;
        let deployed = machine.filter(|machine| machine.status == NodeStatus::Deployed);
        if deployed.is_some_and(|machine| machine.locked || machine.is_in_maintenance) {
            kept.push(node.id.clone());
        }
    }

    workers
        .left_over
        .retain(|(node, _)| !kept.contains(&node.id));
    Ok(())
}
