//! Orders the nodes to replace, and says when the next one may go. Performs no I/O.

use lifecycle_core::{Millis, ms_of};

use super::back_end::{ClusterFacts, Environment};
use super::record::Record;
use crate::ObservedNode;

/// Returns the selected nodes that are still listed: those that are leaving, then the dead ones, then the others.
pub(super) fn order_nodes(
    facts: &ClusterFacts,
    is_selected: impl Fn(&ObservedNode) -> bool,
) -> Vec<&ObservedNode> {
    let nodes = facts.status.nodes.iter();
    let mut nodes: Vec<_> = nodes.filter(|node| is_selected(node)).collect();
    nodes.sort_by_key(|node| {
        (
            !node.is_deleting(),
            !facts.is_dead(node),
            !facts.is_control_plane(node),
            &node.name,
        )
    });
    nodes
}

pub(super) fn order_recorded<'a>(
    record: &Record,
    facts: &'a ClusterFacts,
) -> Vec<&'a ObservedNode> {
    order_nodes(facts, |node| record.selects(node))
}

/// Whether a node must wait for the successors of the nodes before it.
///
/// Cluster API adds no member to a control plane that has a dead one, so dead members all go before any successor.
pub(super) fn awaits_successors(node: &ObservedNode, facts: &ClusterFacts) -> bool {
    let is_dead_member = facts.is_control_plane(node) && facts.is_dead(node);
    !node.is_deleting() && !is_dead_member
}

/// Returns how long a working node must stay after the last successor in its pool has become ready.
///
/// No back end reports that moment, so the interval starts now, or earlier if even a slow start would have ended.
pub(super) fn find_pause_ms(
    env: &Environment,
    record: &Record,
    facts: &ClusterFacts,
    node: &ObservedNode,
) -> Millis {
    let status = &facts.status;
    let (begun, _) = record.split_begun(status);
    let follows_working_node = begun.iter().any(|it| it.pool == node.pool && !it.was_dead);
    if !follows_working_node || !facts.is_working(node) {
        return 0;
    }

    let successors = status.pool(&node.pool).filter(|it| record.is_new(it));
    let ready_times = successors.map(|it| {
        let latest_ms = it.created_ms.map(|at_ms| at_ms + ms_of(env.slow_start_s()));
        latest_ms.map_or(status.at_ms, |at_ms| at_ms.min(status.at_ms))
    });
    let interval_ms = ms_of(facts.repave_interval_s(&node.pool));
    let end_ms = ready_times.max().map(|ready_ms| ready_ms + interval_ms);
    end_ms.map_or(0, |end_ms| (end_ms - status.at_ms).max(0))
}
