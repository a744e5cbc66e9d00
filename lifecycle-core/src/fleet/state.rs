//! Lifecycle states (rule 3.4): derives the states of clusters and gateways. The first state that matches applies.
use crate::State;
use crate::prelude::*;

use crate::fleet::{Cluster, Fleet, Pool, palette};

/// Returns whether a delete request is valid: it was made after provisioning finished. A gateway can be deleted at any
/// time.
pub(crate) fn has_valid_delete_request(cluster: &Cluster<'_>) -> bool {
    match (cluster.spec.delete_requested_ms, cluster.provisioned_ms) {
        (Some(_), _) if cluster.is_pcg => true,
        (Some(requested), Some(provisioned)) => requested >= provisioned,
        _ => false,
    }
}

/// Returns whether an abort request is valid: it was made before provisioning finished.
pub(crate) fn has_valid_abort_request(cluster: &Cluster<'_>) -> bool {
    cluster
        .spec
        .abort_requested_ms
        .is_some_and(|requested| cluster.provisioned_ms.is_none_or(|p| p > requested))
}

/// The state of every cluster and gateway, in the fleet's order.
pub(crate) struct ClusterStates(Vec<State>);

impl ClusterStates {
    pub(crate) fn new(fleet: &Fleet<'_>) -> Self {
        Self(
            fleet
                .clusters
                .iter()
                .map(|cluster| derive_cluster_state(fleet, cluster))
                .collect(),
        )
    }

    pub(crate) fn state_of(&self, cluster: &Cluster<'_>) -> State {
        self.0[cluster.number]
    }

    /// Whether the cluster reserves all of its machines at once.
    pub(crate) fn is_being_created(&self, cluster: &Cluster<'_>) -> bool {
        matches!(
            self.state_of(cluster),
            State::Pending | State::Provisioning | State::Installing
        )
    }
}

/// The state of a cluster or gateway.
pub(crate) fn derive_cluster_state(fleet: &Fleet<'_>, cluster: &Cluster<'_>) -> State {
    if cluster.is_palette {
        return if cluster.is_pcg {
            let index = fleet.index.observed.pcgs.get(cluster.id);
            palette::gateway_state(cluster, index)
        } else {
            palette::cluster_state(cluster)
        };
    }

    if cluster.record.is_deleted() {
        State::Deleted
    } else if cluster.is_pcg {
        derive_gateway_state(fleet, cluster)
    } else if has_valid_abort_request(cluster) {
        State::Aborting
    } else if has_valid_delete_request(cluster) {
        State::Deleting
    } else if !cluster.has_started_provisioning() {
        State::Pending
    } else if cluster.provisioned_ms.is_none() {
        State::Provisioning
    } else if cluster.pools.iter().any(Pool::has_pending_change) {
        State::Updating
    } else {
        State::Running
    }
}

fn derive_gateway_state(fleet: &Fleet<'_>, cluster: &Cluster<'_>) -> State {
    let suspended = cluster
        .pools
        .iter()
        .any(|p| super::pool::was_suspended(fleet, p));
    if has_valid_delete_request(cluster) {
        State::Deleting
    } else if cluster.provisioned_ms.is_none() {
        State::Installing
    } else if !suspended && cluster.pools.iter().any(|p| p.outdated > 0) {
        State::Upgrading
    } else if !suspended && cluster.pools.iter().any(Pool::is_adding_or_removing_nodes) {
        State::Resizing
    } else {
        State::Running
    }
}
