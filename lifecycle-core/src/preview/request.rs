//! Applies a request that admission rejected, so that a preview can show where Cluster API would run out of resources.
use crate::{ClusterSpec, Desired, ManagedBy, Repave, Request};

/// Writes the request into `desired` without checks, if it is a request that needs machines or addresses.
pub(crate) fn apply_unchecked(desired: &mut Desired, request: &Request) {
    let pcg = |gateway: &&mut crate::PcgSpec| gateway.id == request.subject();
    match request {
        Request::Create { cluster, .. } => {
            desired.clusters.retain(|spec| spec.id != cluster.id);
            desired.clusters.push((**cluster).clone());
        }
        Request::Update { cluster } => replace_cluster_spec(desired, cluster),
        Request::ApproveRepave { id } => {
            for spec in desired.clusters.iter_mut().filter(|spec| spec.id == *id) {
                spec.repave = Repave::Approved;
            }
        }
        Request::CreatePcg { pcg } => {
            desired.pcgs.retain(|gateway| gateway.id != pcg.id);
            desired.pcgs.push((**pcg).clone());
        }
        Request::ResizePcg { size, .. } => {
            for gateway in desired.pcgs.iter_mut().filter(pcg) {
                gateway.pool.size = *size;
            }
        }
        Request::UpgradePcg {
            revision,
            k8s_version,
            ..
        } => {
            for gateway in desired.pcgs.iter_mut().filter(pcg) {
                gateway.pool.revision.clone_from(revision);
                gateway.pool.k8s_version = k8s_version.or(gateway.pool.k8s_version);
            }
        }
        _ => {}
    }
}

/// Replaces a cluster's spec. An unapproved change keeps the previous revision as the approved one.
fn replace_cluster_spec(desired: &mut Desired, new: &ClusterSpec) {
    let Some(old) = desired.clusters.iter_mut().find(|spec| spec.id == new.id) else {
        desired.clusters.push(new.clone());
        return;
    };
    let mut next = new.clone();
    if next.repave != Repave::Approved {
        for pool in next.control_plane.iter_mut().chain(&mut next.workers) {
            if let Some(before) = old.pool(&pool.id) {
                pool.approved_revision = before
                    .approved_revision
                    .clone()
                    .or_else(|| Some(before.revision.clone()));
                pool.approved_k8s_version = before.approved_k8s_version.or(before.k8s_version);
            }
        }
    }
    *old = next;
}

/// Marks the cluster or gateway as engine-managed, so that the simulation executes actions for it under either planner.
pub(crate) fn mark_engine_managed(desired: &mut Desired, id: &str) {
    for cluster in desired
        .clusters
        .iter_mut()
        .filter(|cluster| cluster.id == id)
    {
        cluster.managed_by = ManagedBy::Engine;
    }
    for gateway in desired.pcgs.iter_mut().filter(|gateway| gateway.id == id) {
        gateway.managed_by = ManagedBy::Engine;
    }
}
