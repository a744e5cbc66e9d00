//! Derives the readiness of nodes and the health of a cluster from each other, because both are optional in Palette's
//! API. Without evidence, a node is not ready and a cluster is not healthy. Performs no I/O.

use std::collections::BTreeSet;

use lifecycle_core::Millis;
use palette_client::ClusterOverview;

use crate::palette::optional_routes::not_reported;
use crate::status::count;
use crate::{ObservedNode, Problem, Status};

/// Palette reports no health for a short time after it has provisioned a cluster.
const HEALTH_DELAY_MS: Millis = 5 * 60_000;

/// The optional field that Palette has omitted from one poll.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Omission {
    NodeReadiness,
    ClusterHealth,
    /// Nothing shows whether the nodes are ready.
    Both,
}

impl Omission {
    pub(crate) fn warning(self) -> Option<Problem> {
        let message = match self {
            Self::NodeReadiness => {
                "Palette omits `status.ready` and `status.health` of the nodes, so their readiness follows from the cluster's health"
            }
            Self::ClusterHealth => {
                "Palette omits `status.health` of the cluster, so its health follows from the nodes' readiness"
            }
            Self::Both => return None,
        };
        Some(not_reported(message, "no action is needed"))
    }
}

/// What one poll of a running cluster says beyond its status.
pub(crate) struct ReadinessEvidence<'a> {
    pub(crate) overview: Option<&'a ClusterOverview>,
    /// The UIDs of the running nodes without a reported readiness.
    pub(crate) unreported: &'a BTreeSet<String>,
    /// When one of the cluster's conditions last changed.
    pub(crate) changed_ms: Option<Millis>,
    pub(crate) previous: &'a Status,
}

impl ReadinessEvidence<'_> {
    /// Sets the health of a running cluster, and the readiness of its unreported nodes.
    pub(crate) fn complete(&self, status: &mut Status) -> Option<Omission> {
        let health = self
            .overview
            .and_then(|overview| overview.status.health.as_ref());
        status.health = health.map(|health| health.state.clone());
        status.health.take_if(|state| state.is_empty());
        self.derive_readiness(status);

        let is_overdue = |changed_ms| status.at_ms - changed_ms >= HEALTH_DELAY_MS;
        let lacks_health = status.health.is_none() && self.changed_ms.is_none_or(is_overdue);
        let lacks_readiness = !self.unreported.is_empty();
        if !lacks_health {
            return lacks_readiness.then_some(Omission::NodeReadiness);
        }
        if lacks_readiness && self.count_healthy_nodes() == 0 {
            return Some(Omission::Both);
        }

        let is_well = |node: &ObservedNode| node.ready || node.is_deleting();
        if status.nodes.iter().any(|node| node.ready) && status.nodes.iter().all(is_well) {
            status.health = Some("Healthy".to_owned());
        }
        Some(Omission::ClusterHealth)
    }

    fn count_healthy_nodes(&self) -> u32 {
        let config = self
            .overview
            .and_then(|overview| overview.spec.cloud_config.as_ref());
        let pools = config.iter().flat_map(|config| &config.node_pools);
        pools.map(|pool| pool.healthy).sum()
    }

    fn derive_readiness(&self, status: &mut Status) {
        let is_healthy = status.is_running_and_healthy();
        if status.health.is_some() && !is_healthy {
            return;
        }

        // A node that is being drained still counts as healthy.
        let has_joined = |node: &&ObservedNode| node.state == "Running" || node.is_deleting();
        let are_all_ready = match self.count_healthy_nodes() {
            0 => is_healthy,
            healthy => healthy >= count(status.nodes.iter().filter(has_joined)),
        };
        for node in &mut status.nodes {
            // The count is too low while a new node joins, which says nothing about the others.
            let mut before = self.previous.nodes.iter();
            let was_ready = is_healthy && before.any(|old| old.uid == node.uid && old.ready);
            node.ready |= self.unreported.contains(&node.uid) && (are_all_ready || was_ready);
        }
    }
}
