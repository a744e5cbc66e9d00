//! Protects the Nodes of former members that someone is working on.

use maas_client::NodeStatus;
use sdk_transport::{Error, ErrorKind};

use crate::pools::context::Context;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::ownership::system_id_in_node_name;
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
        let id = system_id_in_node_name(&node.pool, &node.id);
        let Some(id) = id.filter(|_| node.system_id.is_none()) else {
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
