//! Lifecycle states for gateways (rule 3.4): when a gateway delays the creation and deletion of its clusters.
use crate::State;
use crate::prelude::*;

use crate::fleet::capacity::{free_ips, is_free};
use crate::fleet::etcd::QuorumState;
use crate::fleet::{Cluster, ClusterStates, Fleet, NodeView, Phase, Pool, palette};

/// Returns whether the gateway is healthy. An engine-managed gateway needs etcd quorum and an Active node. Palette
/// reports the health of its own gateways.
pub(crate) fn is_healthy(fleet: &Fleet<'_>, g: &Cluster<'_>) -> bool {
    if g.spec.managed_by.follows_cluster_api() {
        let observed = fleet.index.observed.pcgs.get(g.id);
        return observed.is_some_and(|observed| observed.healthy);
    }
    g.etcd.view == QuorumState::Good && g.nodes().any(|node| node.phase == Phase::Active)
}

/// Returns whether the gateway is healthy, idle and only waiting for a machine, which does not count as busy.
pub(crate) fn only_waits_for_machine(fleet: &Fleet<'_>, g: &Cluster<'_>) -> bool {
    let stands =
        |node: &NodeView<'_>| node.phase == Phase::Active || node.is_fully_removed() || node.stuck;
    let memory = &fleet.index.memory;
    let free = |p: &Pool<'_>| {
        let mut ready = fleet.index.ready.iter();
        free_ips(fleet, g.subnet_for_pool(p.spec)) != Some(0)
            && ready.any(|m| m.fits(p.spec) && is_free(fleet, memory, m))
    };
    let waits = |p: &Pool<'_>| p.live <= p.size && p.nodes.iter().all(stands) && !free(p);
    is_healthy(fleet, g) && g.pools.iter().all(waits)
}

/// Returns whether the gateway blocks its clusters: it is unhealthy, installing, upgrading, deleting or (by policy)
/// resizing.
///
/// A deleting gateway still serves terminating clusters, because each would otherwise wait for the other.
fn blocks_its_clusters(fleet: &Fleet<'_>, g: &Cluster<'_>, state: State, is_going: bool) -> bool {
    match state {
        State::Deleting if is_going && !g.is_palette => !is_healthy(fleet, g),
        State::Upgrading | State::Resizing if !g.is_palette && only_waits_for_machine(fleet, g) => {
            false
        }
        State::Installing | State::Upgrading | State::Deleting | State::Deleted => true,
        State::Resizing => fleet.index.policy.queue_while_resizing || !is_healthy(fleet, g),
        _ => !is_healthy(fleet, g),
    }
}

/// Returns the gateway that delays this cluster's creation, deletion or abort. An unknown gateway does not.
pub(crate) fn find_blocking_gateway<'s>(
    fleet: &'s Fleet<'_>,
    states: &ClusterStates,
    cluster: &'s Cluster<'_>,
) -> Option<&'s str> {
    let id = cluster.spec.pcg_id.as_deref()?;
    let blocks = match fleet.find_cluster(id).filter(|g| g.is_pcg) {
        Some(gateway) => {
            let is_going = states.state_of(cluster).is_terminating();
            blocks_its_clusters(fleet, gateway, states.state_of(gateway), is_going)
        }
        // Palette manages this gateway, so only the observed state is known.
        None => fleet.index.observed.pcgs.get(id).is_some_and(|observed| {
            let state = palette::convert_gateway_state(Some(observed));
            !observed.healthy || state != State::Running
        }),
    };
    blocks.then_some(id)
}

/// The reason why a gateway blocks its clusters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BlockingReason {
    /// The gateway is deleted, so its clusters can never start.
    Deleted,
    Unwell,
    Busy,
}

impl BlockingReason {
    pub(crate) const fn reason_text(self) -> &'static str {
        match self {
            Self::Deleted => "is deleted",
            Self::Unwell => "is unhealthy",
            Self::Busy => "is being installed, upgraded or resized",
        }
    }
}

pub(crate) fn gateway_blocking_reason(
    fleet: &Fleet<'_>,
    states: &ClusterStates,
    id: &str,
) -> BlockingReason {
    let observed = fleet.index.observed.pcgs.get(id);
    let (state, healthy) = match fleet.find_cluster(id).filter(|g| g.is_pcg) {
        Some(g) => (states.state_of(g), is_healthy(fleet, g)),
        None => {
            let healthy = observed.is_some_and(|observed| observed.healthy);
            (palette::convert_gateway_state(observed), healthy)
        }
    };
    match state {
        State::Deleted => BlockingReason::Deleted,
        State::Running | State::Upgrading | State::Resizing if !healthy => BlockingReason::Unwell,
        _ => BlockingReason::Busy,
    }
}

/// Estimates when the gateway's own change finishes, from median step durations. Returns `None` while a provisioned
/// gateway is unhealthy.
pub(crate) fn estimate_gateway_ready_ms(fleet: &Fleet<'_>, id: &str) -> Option<crate::Millis> {
    let gateway = fleet
        .find_cluster(id)
        .filter(|g| g.is_pcg && !g.is_palette)?;
    if gateway.provisioned_ms.is_some() && !is_healthy(fleet, gateway) {
        return None;
    }
    let pools = gateway.pools.iter();
    pools
        .filter_map(|p| p.estimate_completion_ms(&fleet.index))
        .max()
}

/// Returns the undeleted clusters that use the gateway, which block its deletion.
pub(crate) fn clusters_using_gateway<'s, 'a>(
    fleet: &'s Fleet<'a>,
    states: &ClusterStates,
    gateway: &str,
) -> Vec<&'s Cluster<'a>> {
    let uses = |cluster: &&'s Cluster<'_>| {
        cluster.spec.pcg_id.as_deref() == Some(gateway)
            && states.state_of(cluster) != State::Deleted
    };
    fleet.clusters.iter().filter(uses).collect()
}
