//! Applies a request that admission rejected, so that a preview can show where Cluster API would run out of resources.
use crate::{ClusterSpec, Desired, ManagedBy, Repave, Request};

/// Writes the request into `desired` without checks, if it is a request that needs machines or addresses.
pub(crate) fn apply_unchecked(desired: &mut Desired, request: &Request) {
    let pcg = |p: &&mut crate::PcgSpec| p.id == request.subject();
    match request {
        Request::Create { cluster, .. } => {
            desired.clusters.retain(|c| c.id != cluster.id);
            desired.clusters.push((**cluster).clone());
        }
        Request::Update { cluster } => replace_cluster_spec(desired, cluster),
        Request::ApproveRepave { id } => {
            for c in desired.clusters.iter_mut().filter(|c| c.id == *id) {
                c.repave = Repave::Approved;
            }
        }
        Request::CreatePcg { pcg } => {
            desired.pcgs.retain(|p| p.id != pcg.id);
            desired.pcgs.push((**pcg).clone());
        }
        Request::ResizePcg { size, .. } => {
            for p in desired.pcgs.iter_mut().filter(pcg) {
                p.pool.size = *size;
            }
        }
        Request::UpgradePcg {
            revision,
            k8s_version,
            ..
        } => {
            for p in desired.pcgs.iter_mut().filter(pcg) {
                p.pool.revision.clone_from(revision);
                p.pool.k8s_version = k8s_version.or(p.pool.k8s_version);
            }
        }
        _ => {}
    }
}

/// Replaces a cluster's spec. An unapproved change keeps the previous revision as the approved one.
fn replace_cluster_spec(desired: &mut Desired, new: &ClusterSpec) {
    let Some(old) = desired.clusters.iter_mut().find(|c| c.id == new.id) else {
        desired.clusters.push(new.clone());
        return;
    };
    let mut next = new.clone();
    if next.repave != Repave::Approved {
        for p in next.control_plane.iter_mut().chain(&mut next.workers) {
            if let Some(before) = old.pool(&p.id) {
                p.approved_revision = before
                    .approved_revision
                    .clone()
                    .or_else(|| Some(before.revision.clone()));
                p.approved_k8s_version = before.approved_k8s_version.or(before.k8s_version);
            }
        }
    }
    *old = next;
}

/// Marks the cluster or gateway as engine-managed, so that the simulation executes actions for it under either planner.
pub(crate) fn mark_engine_managed(desired: &mut Desired, id: &str) {
    for c in desired.clusters.iter_mut().filter(|c| c.id == id) {
        c.managed_by = ManagedBy::Engine;
    }
    for p in desired.pcgs.iter_mut().filter(|p| p.id == id) {
        p.managed_by = ManagedBy::Engine;
    }
}
