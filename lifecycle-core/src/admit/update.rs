//! Admission of requests to update a cluster.

use super::{
    AdmissionContext, AdmissionResult, refusal_if_terminating, refuse, sanitize_for_display,
};
use crate::fleet::etcd::{QuorumState, member_node_name};
use crate::fleet::node::count_nodes;
use crate::fleet::{Cluster, NodeView, Pool};
use crate::prelude::*;
use crate::validate::{CHANGE_REVISION, is_skew_allowed};
use crate::{
    ClusterSpec, Code, Finding, ManagedBy, PoolSpec, Refusal, Repave, Severity, State, Version,
};

impl AdmissionContext<'_> {
    pub(super) fn admit_update(&self, wanted: &ClusterSpec) -> AdmissionResult {
        let id = wanted.id.as_str();
        let cluster = self.require_cluster(id)?;
        let old = cluster.spec;
        let state = self.state(cluster);
        if let Some(refusal) = refusal_if_terminating(id, state) {
            return Err(refusal);
        }

        let spec = merge_updated_spec(old, wanted);
        let unapproved = (wanted.repave == Repave::Approved && spec.repave != Repave::Approved)
            .then(kept_rejection_warning);
        if spec == *old {
            let mut admission = self.admit_unchanged()?;
            admission.warnings.extend(unapproved);
            return Ok(admission);
        }

        check_immutable_fields(old, &spec, state)?;
        if spec.pcg_id != old.pcg_id {
            self.check_gateway_usable(&spec)?;
        }

        let mut admission = self.admit_with_cluster_change(id, |place| *place = spec.clone());
        let mut clusters = admission.desired.clusters.iter();
        let place = clusters.position(|c| *c == spec).unwrap_or(0);
        let path = format!("/clusters/{place}");
        let mut warnings = self.validate_at_path(&admission.desired, &path)?;
        if let Some(pool) = &spec.control_plane {
            check_version_change(cluster, old.control_plane.as_ref(), pool)?;
            check_control_plane_scale_down(cluster, pool)?;
        }
        self.check_zones_and_networks(&spec, Some(old), &admission.desired, &path, &mut warnings)?;

        // The capacity of a queued cluster is checked when it leaves the queue.
        if state != State::Pending {
            let mut supply = self.free_machines_for(id);
            supply.add_released_machines(cluster, &spec);
            let mut grown = spec.clone();
            for pool in grown.control_plane.iter_mut().chain(&mut grown.workers) {
                // Check only the requested growth. Replacing missing nodes needs no admission.
                let before = old.pool(&pool.id).map_or(0, |p| p.size);
                let live = cluster.pool(&pool.id).map_or(0, |p| p.live);
                pool.size = if pool.size > before {
                    pool.size - before + live.min(before)
                } else {
                    live
                };
            }

            let report = supply.assign_to_cluster(self.fleet, &grown);
            if let Some(short) = self.first_shortage_finding(&grown, &report, &path) {
                return Err(self.capacity_refusal(short));
            }
            warnings.extend(self.check_rollout_capacity(&spec, &mut supply)?);
        }

        warnings.extend(unapproved);
        if !cluster.is_palette {
            warnings.extend(same_revision_warnings(old, &spec, &path));
        }
        admission.warnings = warnings;
        Ok(admission)
    }
}

/// Merges the new spec with the fields that only other requests may change, such as timestamps and an active pause. An
/// unapproved repave keeps each pool's last approved revision.
fn merge_updated_spec(old: &ClusterSpec, wanted: &ClusterSpec) -> ClusterSpec {
    let repave = if repeats_rejected_change(old, wanted) {
        Repave::Reverted
    } else {
        wanted.repave
    };
    let mut spec = ClusterSpec {
        repave,
        requested_ms: old.requested_ms,
        resumed_ms: old.resumed_ms,
        delete_requested_ms: old.delete_requested_ms,
        abort_requested_ms: old.abort_requested_ms,
        force_delete: old.force_delete.clone(),
        confirmed_off: old.confirmed_off.clone(),
        reuses_name: old.reuses_name,
        paused: old.paused || wanted.paused,
        ..wanted.clone()
    };

    for pool in spec.control_plane.iter_mut().chain(&mut spec.workers) {
        let before = old.pool(&pool.id);
        pool.resumed_ms = before.and_then(|p| p.resumed_ms);
        (pool.approved_revision, pool.approved_k8s_version) = match before {
            Some(_) | None if repave == Repave::Approved => (None, None),
            Some(before) if old.repave == Repave::Approved => {
                (Some(before.revision.clone()), before.k8s_version)
            }
            Some(before) => (
                before.approved_revision.clone(),
                before.approved_k8s_version,
            ),
            // A new pool has no approved revision.
            None => (None, None),
        };
    }

    // A reverted repave stays reverted, but a later change needs its own approval.
    let is_new = |pool: &PoolSpec| {
        let made_from = |p: &PoolSpec| (p.revision.clone(), p.k8s_version);
        !pool.is_approved() && old.pool(&pool.id).map(made_from) != Some(made_from(pool))
    };
    if spec.repave == Repave::Reverted && spec.pools().any(is_new) {
        spec.repave = Repave::Pending;
    }

    spec
}

/// `Approved` is also the default of a newly built spec, where it says nothing about an earlier rejection. Only an edit of
/// the stored spec, which has the approved revisions, is an explicit approval.
fn repeats_rejected_change(old: &ClusterSpec, wanted: &ClusterSpec) -> bool {
    let is_rejected = |pool: &PoolSpec| {
        old.pool(&pool.id).is_some_and(|before| {
            before.approved_revision.is_some()
                && !before.is_approved()
                && before.revision == pool.revision
        })
    };
    let is_default = wanted.repave == Repave::Approved
        && wanted.pools().all(|pool| pool.approved_revision.is_none());
    old.repave == Repave::Reverted && is_default && wanted.pools().any(is_rejected)
}

fn kept_rejection_warning() -> Finding {
    let mut warning = Finding::new(
        Code::RepaveNotApproved,
        "",
        "the update does not approve the repave that was rejected",
    )
    .hint("to approve it, repeat the update with `repave: pending`, then request `approve_repave`");
    warning.severity = Severity::Warning;
    warning
}

fn same_revision_warnings(old: &ClusterSpec, spec: &ClusterSpec, path: &str) -> Vec<Finding> {
    let control_plane = spec
        .control_plane
        .iter()
        .map(|pool| ("control_plane".to_owned(), pool));
    let workers = spec
        .workers
        .iter()
        .enumerate()
        .map(|(index, pool)| (format!("workers/{index}"), pool));
    let warnings = control_plane.chain(workers).filter_map(|(place, pool)| {
        let before = old.pool(&pool.id)?;
        let (from, to) = before.k8s_version.zip(pool.k8s_version)?;
        if before.revision != pool.revision || from == to {
            return None;
        }

        let id = &pool.id;
        let message = format!(
            "the nodes of pool \"{id}\" stay on Kubernetes {from} instead of {to}, \
             because `revision` is unchanged"
        );
        let path = format!("{path}/{place}/revision");
        Some(Finding::new(Code::SameRevision, path, message).hint(CHANGE_REVISION))
    });
    warnings.collect()
}

/// Rejects changes to fields that are immutable on an existing cluster.
fn check_immutable_fields(
    old: &ClusterSpec,
    spec: &ClusterSpec,
    state: State,
) -> Result<(), Refusal> {
    let fixed = |field: &str| {
        let message = format!("`{field}` cannot be changed on an existing cluster");
        let hint = "revert the change, or create a new cluster";
        let args = facts! {"field": field};
        refuse(Code::Unsupported, message, hint, args)
    };

    if old.managed_by != spec.managed_by {
        return fixed("managed_by");
    }
    if state == State::Pending {
        return Ok(());
    }

    if old.etcd != spec.etcd {
        return fixed("etcd");
    }
    // Cluster API accepts new ranges, which have no effect.
    let has_fixed_ranges = spec.managed_by != ManagedBy::ClusterApi;
    if has_fixed_ranges && old.network.pod_cidr != spec.network.pod_cidr {
        return fixed("network.pod_cidr");
    }
    if has_fixed_ranges && old.network.service_cidr != spec.network.service_cidr {
        return fixed("network.service_cidr");
    }

    match (&old.control_plane, &spec.control_plane) {
        (Some(_), None) => {
            let message = format!("cannot remove the control plane of cluster \"{}\"", old.id);
            let hint = "delete the cluster instead";
            let args = facts! {"id": old.id.as_str()};
            refuse(Code::PoolLastCp, message, hint, args)
        }
        (None, Some(_)) => fixed("control_plane"),
        (Some(a), Some(b)) if a.id != b.id => fixed("control_plane.id"),
        _ => Ok(()),
    }
}

/// Checks the new version against the running nodes: `E_DOWNGRADE`, `E_VERSION_SKIP` and `E_VERSION_SKEW`.
pub(super) fn check_version_change(
    cluster: &Cluster<'_>,
    old: Option<&PoolSpec>,
    pool: &PoolSpec,
) -> Result<(), Refusal> {
    let Some(wanted) = pool.k8s_version else {
        return Ok(());
    };

    let nodes: Vec<Version> = cluster
        .control_plane_pool()
        .into_iter()
        .flat_map(Pool::joined_node_versions)
        .collect();
    let before = old.and_then(|p| p.k8s_version);
    let minor = |v: &Version| (v.major, v.minor);
    let args = |was: &Version| facts! {"from": was.to_string(), "to": wanted.to_string()};

    let highest = nodes.iter().max_by_key(|v| minor(v));
    if let Some(highest) = highest.filter(|v| minor(v) > minor(&wanted)) {
        let message =
            format!("cannot downgrade the control plane from Kubernetes {highest} to {wanted}");
        let hint = format!("use Kubernetes {highest} or later");
        return refuse(Code::Downgrade, message, hint, args(highest));
    }

    let has_no_installed_version =
        nodes.is_empty() && !cluster.is_palette && cluster.provisioned_ms.is_none();
    if has_no_installed_version {
        return Ok(());
    }

    // Without nodes, compare with the previous spec.
    let lowest = nodes.iter().min_by_key(|v| minor(v)).or(before.as_ref());
    let skips = |v: &&Version| v.major != wanted.major || wanted.minor > v.minor.saturating_add(1);
    if let Some(lowest) = lowest.filter(skips) {
        let message =
            format!("the upgrade from Kubernetes {lowest} to {wanted} skips a minor version");
        let hint = "upgrade one minor version at a time";
        return refuse(Code::VersionSkip, message, hint, args(lowest));
    }

    for worker in cluster.workers() {
        let is_behind = |v: &Version| minor(v) < minor(&wanted) && !is_skew_allowed(wanted, *v);
        if let Some(behind) = worker.joined_node_versions().find(is_behind) {
            let pool = worker.spec.id.as_str();
            let message = format!(
                "pool \"{pool}\" runs Kubernetes {behind}, more than 3 minor versions behind {wanted}"
            );
            let mut args = args(&behind);
            args.set(arg::POOL, pool);
            let hint = "upgrade this worker pool first";
            return refuse(Code::VersionSkew, message, hint, args);
        }
    }

    Ok(())
}

/// Fails with `E_CP_MULTI_STEP_LOSS` if an unhealthy control plane would be scaled down.
fn check_control_plane_scale_down(cluster: &Cluster<'_>, pool: &PoolSpec) -> Result<(), Refusal> {
    let Some(now) = cluster
        .control_plane_pool()
        .filter(|now| pool.size < now.size)
    else {
        return Ok(());
    };

    // A scale-up can be reverted as long as the new nodes have not joined, even if the control plane is unhealthy.
    let is_there = |view: &NodeView<'_>| view.is_joined() && view.phase.is_live();
    if count_nodes(&now.nodes, is_there) <= pool.size {
        return Ok(());
    }

    let is_sick = |view: &&NodeView<'_>| is_there(view) && !view.ready().is_true();
    let by_node = now.nodes.iter().find(is_sick).map(|view| view.id);
    let by_member = || {
        let sick = cluster.etcd.members.iter().find(|m| !m.healthy.is_true());
        sick.map(|m| member_node_name(m).unwrap_or(&m.member_id))
    };
    let is_unseen = cluster.etcd.is_stacked() && cluster.etcd.view == QuorumState::Unknown;
    let unseen = (is_unseen && !cluster.is_palette).then_some("etcd");
    let Some(node) = by_node.or_else(by_member).or(unseen) else {
        return Ok(());
    };

    let message = format!(
        "cannot scale down the control plane: {} is unhealthy or unreachable",
        sanitize_for_display(node)
    );
    let hint = "repair the control plane before you scale it down";
    let args = facts! {NODE: sanitize_for_display(node)};
    refuse(Code::CpMultiStepLoss, message, hint, args)
}
