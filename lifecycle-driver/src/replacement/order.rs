//! Selects the nodes to replace, orders them, and says when the next one may go. Performs no I/O.

use std::collections::BTreeSet;

use sdk_transport::{Error, ErrorKind};

use super::ReplaceOptions;
use super::back_end::ClusterFacts;
use super::record::short_name;
use crate::plan::text::format_names;
use crate::status::count;
use crate::{ObservedNode, Status};

pub(super) fn is_named(node: &ObservedNode, name: &str) -> bool {
    node.name == short_name(name) || node.system_id.as_deref() == Some(name)
}

/// Returns the UIDs of the nodes that the request still has to replace.
pub(super) fn select_nodes(
    cluster: &str,
    options: &ReplaceOptions,
    facts: &ClusterFacts,
) -> Result<BTreeSet<String>, Error> {
    let nodes = facts
        .status
        .nodes
        .iter()
        .filter(|node| !node.name.is_empty());
    let selected = nodes.clone().filter(|node| {
        options.pool.as_ref() == Some(&node.pool)
            || options.nodes.iter().any(|name| is_named(node, name))
    });
    if let Some(record) = facts.record {
        let remaining = selected.filter(|node| record.covers(node));
        return Ok(remaining.map(|node| node.uid.clone()).collect());
    }

    let not_found = |what: String, label: &str, known: Vec<String>| {
        Error::new(
            ErrorKind::NotFound,
            format!("cluster \"{cluster}\" has no {what}"),
        )
        .with_evidence(label, format_names(&known))
        .with_hint(format!("pass one of these {label}"))
    };
    let is_missing = |name: &&String| !nodes.clone().any(|node| is_named(node, name));
    if let Some(name) = options.nodes.iter().find(is_missing) {
        let known = nodes.map(|node| node.name.clone()).collect();
        return Err(not_found(format!("node \"{name}\""), "nodes", known));
    }

    let uids: BTreeSet<String> = selected.map(|node| node.uid.clone()).collect();
    match &options.pool {
        Some(pool) if uids.is_empty() => {
            let known: BTreeSet<String> = nodes.map(|node| node.pool.clone()).collect();
            let what = format!("nodes in a pool \"{pool}\"");
            Err(not_found(what, "pools", known.into_iter().collect()))
        }
        _ => Ok(uids),
    }
}

/// Returns the selected nodes that are still listed: those that are leaving, then the dead ones, then the others.
pub(super) fn order_nodes<'a>(
    selected: &BTreeSet<String>,
    facts: &'a ClusterFacts,
) -> Vec<&'a ObservedNode> {
    let nodes = facts.status.nodes.iter();
    let mut nodes: Vec<_> = nodes.filter(|node| selected.contains(&node.uid)).collect();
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

/// Whether a node must wait for the successors of the nodes before it.
///
/// Cluster API adds no member to a control plane that has a dead one, so dead members all go before any successor.
pub(super) fn awaits_successors(node: &ObservedNode, facts: &ClusterFacts) -> bool {
    let is_dead_member = facts.is_control_plane(node) && facts.is_dead(node);
    !node.is_deleting() && !is_dead_member
}

/// Whether a pool has `size` nodes, no node is joining or leaving, and each successor is ready.
///
/// An older node that is not ready is no successor, so it holds nothing up.
pub(super) fn is_settled(
    status: &Status,
    (pool, size): (&str, u32),
    selected: &BTreeSet<String>,
    is_old: impl Fn(&ObservedNode) -> bool,
) -> bool {
    let is_in_place = |node: &ObservedNode| {
        let is_awaiting_turn = selected.contains(&node.uid) && !node.is_deleting();
        is_awaiting_turn || (node.has_joined() && (is_old(node) || !node.is_sick()))
    };
    count(status.pool(pool)) >= size && status.pool(pool).all(is_in_place)
}
