//! The rule that an edit which touches no node does not wait for the nodes that were dead before it. Performs no I/O.

use std::collections::BTreeSet;

use sdk_transport::message;

use super::{ObservedNode, Status};
use crate::cluster_worker_access::{is_unhealthy, suggest_replacement};
use crate::warning_codes::NODE_NOT_READY;
use crate::{Problem, RemainingWork};

/// The UIDs of the dead nodes for which a run does not wait.
#[derive(Clone, Debug, Default)]
pub(crate) struct DeadNodes(BTreeSet<String>);

impl DeadNodes {
    /// A canary must prove that its cluster is healthy, and an unfinished update may itself have caused the fault.
    pub(crate) fn before_edit(status: &Status, is_canary: bool) -> Self {
        let is_updating = status.remaining.iter().any(RemainingWork::changes_nodes);
        let dead = status.nodes.iter().filter(|node| is_unhealthy(node));
        let dead = dead.filter(|_| !is_canary && !is_updating);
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
    let hint = message![
        "check its machine and its kubelet, or replace it with ",
        suggest_replacement(cluster, &node.name)
    ];
    Problem::warning(NODE_NOT_READY, message).hint(hint)
}
