//! Lifecycle states for Palette-managed clusters and gateways (rule 3.4): derives their states from what Palette
//! reports.
use crate::{ClusterObs, PcgObs, PoolSpec, State};

use crate::fleet::pool::TargetRevision;
use crate::fleet::{Cluster, NodeView, Phase};

/// Derives a node's phase from Palette's data, which has no machine and may have no revision.
pub(crate) fn derive_palette_node_phase(
    obs: &ClusterObs,
    pool: &PoolSpec,
    target: Option<TargetRevision<'_>>,
    view: &mut NodeView<'_>,
) {
    let Some(node) = view.observed else { return };
    let ready = node.ready.is_true();
    view.phase = match (view.is_joined(), ready) {
        (_, true) => Phase::Active,
        (true, false) => Phase::Suspect,
        (false, false) => Phase::Joining,
    };
    if view.joined_ms.is_none() && ready {
        view.joined_ms = Some(node.ready_since_ms.unwrap_or(node.created_ms));
    }

    let updating =
        obs.update_started_ms.is_some() && (obs.state.is_none() || obs.is_running_or_updating());
    view.outdated = match (node.revision.as_deref(), target) {
        (Some(has), Some(t)) => {
            view.is_joined() && has != t.revision && view.left_alone.is_none() && !pool.skip_update
        }
        _ => updating && obs.update_started_ms.is_some_and(|t| node.created_ms < t),
    };
    view.up_to_date = !view.outdated;

    view.avail = view.phase == Phase::Active && !view.is_taken_out_of_service();
}

/// Converts Palette's cluster state. For an error or unknown state, derives the state from the record's timestamps.
pub(crate) fn cluster_state(cluster: &Cluster<'_>) -> State {
    let Some(word) = cluster.record.state.as_deref() else {
        let is_removal_requested =
            cluster.spec.delete_requested_ms.is_some() || cluster.spec.abort_requested_ms.is_some();
        return if is_removal_requested {
            State::Deleted
        } else {
            State::Pending
        };
    };

    match word.to_ascii_lowercase().as_str() {
        "deleted" => State::Deleted,
        "deleting" if cluster.record.abort_started_ms.is_some() => State::Aborting,
        "deleting" => State::Deleting,
        "provisioning" | "importing" => State::Provisioning,
        "updating" => State::Updating,
        "running"
            if cluster
                .pools
                .iter()
                .any(|p| p.outdated > 0 || p.live != p.size) =>
        {
            State::Updating
        }
        "running" => State::Running,
        "pending" => State::Pending,
        _ => state_from_timestamps(cluster),
    }
}

fn state_from_timestamps(cluster: &Cluster<'_>) -> State {
    if cluster.record.abort_started_ms.is_some() {
        State::Aborting
    } else if cluster.record.deletion_started_ms.is_some() {
        State::Deleting
    } else if cluster.record.provisioned_ms.is_some() {
        State::Running
    } else {
        State::Pending
    }
}

/// Returns the state of a desired gateway. After a delete request, a gateway without a state in Palette is deleted.
pub(crate) fn gateway_state(gateway: &Cluster<'_>, obs: Option<&PcgObs>) -> State {
    let has_no_state = obs
        .and_then(|o| o.state.as_deref())
        .is_none_or(str::is_empty);
    if has_no_state && gateway.spec.delete_requested_ms.is_some() {
        return State::Deleted;
    }
    convert_gateway_state(obs)
}

/// Converts Palette's gateway state.
pub(crate) fn convert_gateway_state(obs: Option<&PcgObs>) -> State {
    let word = obs
        .and_then(|o| o.state.as_deref())
        .unwrap_or("")
        .to_ascii_lowercase();
    match word.as_str() {
        "deleted" => State::Deleted,
        "deleting" => State::Deleting,
        "upgrading" | "updating" => State::Upgrading,
        "resizing" => State::Resizing,
        "running" => State::Running,
        _ => State::Installing,
    }
}
