//! The driver's `out-of-service` taint on a Node, and the workloads that have yet to move.

use lifecycle_core::repair::Fence;
use sdk_transport::Error;

use super::workers::Workers;
use crate::kubernetes::core_v1::{Node, Pod};
use crate::kubernetes::drain::{count_attached_volumes, describe_attached_volumes};
use crate::pools::store::node::fence_marker::{Marker, has_foreign_taint};

/// Returns the Node that has the driver's taint. The match may have become ambiguous since.
pub(crate) fn find_fenced<'w>(workers: &'w Workers, system_id: &str) -> Option<(&'w Node, Marker)> {
    workers
        .possible_nodes(system_id)
        .iter()
        .find_map(|node| Some((node, Marker::of(node)?)))
}

pub(crate) fn observe_fence(workers: &Workers, system_id: &str) -> Fence {
    match (
        find_fenced(workers, system_id),
        workers.by_machine.get(system_id),
    ) {
        (Some((node, marker)), _) => Fence::Own {
            since_ms: marker.at.as_millisecond(),
            has_rebooted: node.status.node_info.boot_id != marker.boot_id,
        },
        (None, Some(worker)) if has_foreign_taint(&worker.node) => Fence::Foreign,
        (None, Some(_)) => Fence::Absent,
        (None, None) => Fence::NoNode,
    }
}

/// Describes the pods and volumes that have yet to leave a fenced Node.
pub(crate) async fn list_remaining_workloads(
    workers: &Workers,
    system_id: &str,
) -> Result<Vec<String>, Error> {
    let Some((node, marker)) = find_fenced(workers, system_id) else {
        return Ok(Vec::new());
    };

    let taint = marker.taint();
    // A static pod cannot move.
    let stays = |pod: &Pod| {
        pod.tolerates(&taint)
            || pod
                .metadata
                .annotations
                .contains_key("kubernetes.io/config.mirror")
    };
    let (staying, leaving): (Vec<_>, Vec<_>) = workers
        .api
        .list_pods_on_node(node)
        .await?
        .into_iter()
        .partition(stays);

    let volumes = count_attached_volumes(&workers.api, node, &staying).await?;
    let pods = leaving
        .iter()
        .map(|pod| format!("pod {}", pod.metadata.full_name()));
    Ok(pods
        .chain((volumes > 0).then(|| describe_attached_volumes(volumes)))
        .collect())
}
