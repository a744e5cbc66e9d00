//! The rule for which nodes a run does not wait, because they were dead before it. Performs no I/O.

use std::borrow::Cow;
use std::collections::BTreeSet;

use lifecycle_core::{Timings, Tri, World, ms_of};
use sdk_transport::{Message, message};

use super::{ObservedNode, Status};
use crate::cluster_worker_access::{is_unhealthy, suggest_replacement};
use crate::warning_codes::NODE_NOT_READY;
use crate::{Problem, RemainingWork};

/// Whether a node is not ready, and too old to be waiting for its network.
pub(crate) fn has_stopped(node: &ObservedNode, status: &Status, timings: &Timings) -> bool {
    let slow_start_ms = ms_of(timings.deploy.p90_s.saturating_add(timings.join.p90_s));
    let is_young = |created_ms| status.at_ms - created_ms < slow_start_ms;
    is_unhealthy(node) && !node.created_ms.is_some_and(is_young)
}

pub(crate) struct RunFacts<'a> {
    pub(crate) is_edit_in_place: bool,
    pub(crate) is_canary: bool,
    /// The name of the pool.
    pub(crate) control_plane: &'a str,
    pub(crate) timings: &'a Timings,
}

/// The UIDs of the dead nodes for which a run does not wait.
#[derive(Clone, Debug, Default)]
pub(crate) struct DeadNodes(BTreeSet<String>);

impl DeadNodes {
    /// An edit that touches no node waits for no dead node. Other runs wait for a health check to replace a worker, but
    /// nothing replaces a member of the control plane. Without a quorum, the cluster is down, which no run excuses.
    ///
    /// A canary must prove that its cluster is healthy, and an unfinished update may itself have caused the fault.
    pub(crate) fn before_run(status: &Status, run: &RunFacts<'_>) -> Self {
        let is_updating = status.remaining.iter().any(RemainingWork::changes_nodes);
        let members = || status.pool(run.control_plane);
        let has_quorum = 2 * members().filter(|it| it.ready).count() > members().count();
        let is_dead_member = |node: &ObservedNode| {
            has_quorum && node.pool == run.control_plane && has_stopped(node, status, run.timings)
        };

        let dead = status.nodes.iter().filter(|node| is_unhealthy(node));
        let dead = dead.filter(|node| run.is_edit_in_place || is_dead_member(node));
        let dead = dead.filter(|_| !run.is_canary && !is_updating);
        Self(dead.map(|node| node.uid.clone()).collect())
    }

    pub(crate) fn includes(&self, node: &ObservedNode) -> bool {
        self.0.contains(&node.uid) && is_unhealthy(node)
    }

    /// Whether one of these nodes is still dead, which explains why the cluster is not healthy.
    pub(crate) fn explain(&self, status: &Status) -> bool {
        status.nodes.iter().any(|node| self.includes(node))
    }

    pub(crate) fn to_warnings(&self, cluster: &str, status: &Status) -> Vec<Problem> {
        let dead = status.nodes.iter().filter(|node| self.includes(node));
        dead.map(|node| sick_node_warning(cluster, node)).collect()
    }
}

pub(crate) fn sick_node_warning(cluster: &str, node: &ObservedNode) -> Problem {
    let state = if node.ready { "unhealthy" } else { "not ready" };
    let message = format!("node {} of pool \"{}\" is {state}", node.name, node.pool);
    Problem::warning(NODE_NOT_READY, message).hint(sick_node_hint(cluster, node))
}

pub(crate) fn sick_node_hint(cluster: &str, node: &ObservedNode) -> Message {
    message![
        "check its machine and its kubelet, or replace it with ",
        suggest_replacement(cluster, &node.name)
    ]
}

/// Returns the world in which to plan an edit that touches no node, and so waits for no dead one.
pub(crate) fn without_dead_nodes<'a>(world: &'a World, status: &Status) -> Cow<'a, World> {
    let mut world = Cow::Borrowed(world);
    for dead in status.nodes.iter().filter(|node| is_unhealthy(node)) {
        let mut nodes = world.to_mut().observed.nodes.iter_mut();
        if let Some(node) = nodes.find(|node| node.id == dead.name) {
            node.ready = Tri::from(true);
            node.joined_ms = Some(node.created_ms);
        }
    }
    world
}
