//! Selects the nodes of a request: from the cluster, or from the record that an interrupted run has left.

use std::collections::BTreeSet;

use lifecycle_core::{Millis, ms_of};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::ReplaceOptions;
use super::back_end::{ClusterFacts, Environment};
use super::keep_out::Exclusion;
use super::order::order_nodes;
use super::progress::Autoscaler;
use super::record::{
    Record, RecordedNode, RecordedPool, Records, StoredRecord, hash_uid, request_key, short_name,
};
use crate::ObservedNode;
use crate::gate::Target;
use crate::plan::text::format_names;
use crate::status::count;

/// What a run starts from.
pub(super) struct Selection {
    pub(super) record: Record,
    pub(super) is_resumed: bool,
    /// Whether an interrupted run has had the approval for all these nodes.
    pub(super) is_approved: bool,
    /// The machines of the cluster that any request has moved to a temporary resource pool.
    pub(super) exclusions: Vec<Exclusion>,
}

impl Selection {
    pub(super) async fn read(
        env: &Environment,
        options: &ReplaceOptions,
        facts: &ClusterFacts,
    ) -> Result<Self, Error> {
        let exclusions = read_exclusions(env, facts).await?;
        let key = request_key(options);
        let stored = facts.records.get(&key);
        let mut record = match stored {
            None => select_nodes(&env.cluster, options, facts)?,
            Some(StoredRecord::Nodes(record)) => record.clone(),
            Some(StoredRecord::Time(newest_ms)) => {
                let own = exclusions.iter().filter(|it| it.request.1 == key);
                convert(options, facts, *newest_ms, own)?
            }
        };
        record.keep_out.clone_from(&options.keep_out);

        let dead = list_dead_successors(env, options, facts, &record);
        for node in &dead {
            let keeps_out = options.keep_out.is_some() && is_selected(options, node);
            record.nodes.push(to_recorded(node, facts, keeps_out));
        }
        Ok(Self {
            record,
            is_resumed: stored.is_some(),
            is_approved: stored.is_some() && dead.is_empty(),
            exclusions,
        })
    }
}

/// Only a request with a record moves a machine, so a cluster without one costs no request.
pub(super) async fn read_exclusions(
    env: &Environment,
    facts: &ClusterFacts,
) -> Result<Vec<Exclusion>, Error> {
    if facts.records.is_empty() {
        return Ok(Vec::new());
    }
    let listed = env
        .maas
        .read(|maas| Exclusion::list_for_cluster(maas, &facts.uid));
    Ok(listed.await?.unwrap_or_default())
}

pub(super) fn is_named(node: &ObservedNode, name: &str) -> bool {
    node.name == short_name(name) || node.system_id.as_deref() == Some(name)
}

/// Whether a request may remove this node, or another of its pool that a record has.
pub(crate) fn is_concerned(
    options: &ReplaceOptions,
    records: &Records,
    node: &ObservedNode,
) -> bool {
    let mut records = records.values().filter_map(|it| it.as_record());
    !options.cancel && (is_selected(options, node) || records.any(|it| it.has_pool(&node.pool)))
}

fn is_selected(options: &ReplaceOptions, node: &ObservedNode) -> bool {
    let is_in_pool = options.pool.as_ref() == Some(&node.pool);
    !node.name.is_empty() && (is_in_pool || options.nodes.iter().any(|it| is_named(node, it)))
}

fn select_nodes(
    cluster: &str,
    options: &ReplaceOptions,
    facts: &ClusterFacts,
) -> Result<Record, Error> {
    let nodes = facts.status.nodes.iter();
    let nodes = nodes.filter(|node| !node.name.is_empty());
    let not_found = |what: String, label: &str, known: Vec<String>| {
        Error::new(
            ErrorKind::NotFound,
            format!("cluster \"{cluster}\" has no {what}"),
        )
        .with_evidence(label, format_names(&known))
        .with_hint(format!("pass one of these {label}"))
    };
    let is_missing = |name: &&String| !nodes.clone().any(|node| is_named(node, name));
    // A user who extends an unfinished request repeats the names of the nodes that have gone.
    let records = facts.records.values().filter_map(|it| it.as_record());
    let recorded: Vec<_> = records.flat_map(|record| &record.nodes).collect();
    let is_extension = options.nodes.iter().any(|name| !is_missing(&name));
    let is_unknown = |name: &&String| {
        is_missing(name) && !(is_extension && recorded.iter().any(|it| it.name == short_name(name)))
    };
    if let Some(name) = options.nodes.iter().find(is_unknown) {
        let known = nodes.map(|node| node.name.clone()).collect();
        let hint = "pass one of these nodes; a node that has been replaced is no longer listed";
        return Err(not_found(format!("node \"{name}\""), "nodes", known).with_hint(hint));
    }

    let mut record = build_record(options, facts, |_| true);
    if let Some(pool) = options.pool.as_ref().filter(|_| record.nodes.is_empty()) {
        let known: BTreeSet<String> = nodes.map(|node| node.pool.clone()).collect();
        let what = format!("nodes in a pool \"{pool}\"");
        return Err(not_found(what, "pools", known.into_iter().collect()));
    }
    add_pools(&mut record, facts, ObservedNode::has_joined);
    Ok(record)
}

/// Records the selected nodes among those for which `is_old` holds.
fn build_record(
    options: &ReplaceOptions,
    facts: &ClusterFacts,
    is_old: impl Fn(&ObservedNode) -> bool,
) -> Record {
    let nodes = order_nodes(facts, |node| is_old(node) && is_selected(options, node)).into_iter();
    Record {
        names: options.nodes.clone(),
        pool: options.pool.clone(),
        nodes: nodes
            .map(|node| to_recorded(node, facts, options.keep_out.is_some()))
            .collect(),
        ended_upgrade_ms: facts.ended_upgrade_ms(),
        ..Record::default()
    }
}

fn to_recorded(node: &ObservedNode, facts: &ClusterFacts, keeps_out: bool) -> RecordedNode {
    RecordedNode {
        uid: node.uid.clone(),
        name: node.name.clone(),
        pool: node.pool.clone(),
        system_id: Target::of_node(node, &facts.status.machines).system_id,
        was_dead: facts.is_dead(node),
        awaits_keep_out: keeps_out,
    }
}

fn add_pools(record: &mut Record, facts: &ClusterFacts, is_old: impl Fn(&ObservedNode) -> bool) {
    let names: BTreeSet<String> = record.nodes.iter().map(|it| it.pool.clone()).collect();
    for name in names {
        let nodes = || facts.status.pool(&name);
        let others = nodes().filter(|node| is_old(node) && !record.selects(node));
        let counted = nodes().filter(|node| !node.is_deleting() || record.selects(node));
        let min_size = facts.pools.get(&name).map_or(0, |pool| pool.min_size);
        let pool = RecordedPool {
            size: count(counted).max(min_size),
            others: others.map(|node| hash_uid(&node.uid)).collect(),
        };
        record.pools.insert(name, pool);
    }
}

/// Converts a record of version 0.1.0, which says only that the nodes created after `newest_ms` are successors.
fn convert<'a>(
    options: &ReplaceOptions,
    facts: &ClusterFacts,
    newest_ms: Millis,
    exclusions: impl Iterator<Item = &'a Exclusion>,
) -> Result<Record, Error> {
    let status = &facts.status;
    let mut nodes = status.nodes.iter();
    if let Some(node) = nodes.find(|node| is_selected(options, node) && node.created_ms.is_none()) {
        let message = format!(
            "cannot tell whether an interrupted run has replaced {}, because its age is not reported",
            node.name
        );
        let hint = message![
            "end that run with ",
            Suggestion::Option("cancel"),
            ", then name the nodes that are still to be replaced"
        ];
        return Err(Error::new(ErrorKind::StateConflict, message).with_hint(hint));
    }

    let is_old = |node: &ObservedNode| node.created_ms.is_some_and(|at_ms| at_ms <= newest_ms);
    let mut record = build_record(options, facts, is_old);
    for exclusion in exclusions {
        let system_id = Some(exclusion.system_id.clone());
        if record.nodes.iter().all(|node| node.system_id != system_id) {
            record.nodes.push(RecordedNode {
                name: exclusion.hostname.clone(),
                system_id,
                awaits_keep_out: true,
                ..RecordedNode::default()
            });
        }
    }

    // A node without a name stands for those that have gone from a pool.
    for (name, pool) in &facts.pools {
        let has_changed =
            count(status.pool(name)) < pool.min_size || !status.pool(name).all(is_old);
        if has_changed && options.pool.as_ref().is_none_or(|pool| pool == name) {
            record.nodes.push(RecordedNode {
                pool: name.clone(),
                ..RecordedNode::default()
            });
        }
    }
    add_pools(&mut record, facts, is_old);
    Ok(record)
}

/// Returns the dead new nodes that the request names, or without which a pool is incomplete.
fn list_dead_successors<'a>(
    env: &Environment,
    options: &ReplaceOptions,
    facts: &'a ClusterFacts,
    record: &Record,
) -> Vec<&'a ObservedNode> {
    let is_needed = |name: &str| {
        facts.pools.get(name).is_some_and(|pool| {
            let limit = pool.limit_size(&facts.status, name, Autoscaler::Trusted);
            record.count_missing(&facts.status, name, limit) > 0
        })
    };
    order_nodes(facts, |node| {
        has_died(env, facts, node)
            && record.is_new(node)
            && (is_selected(options, node) || is_needed(&node.pool))
    })
}

/// A node that has just joined is not ready until its network runs, so only an older one counts as dead.
pub(super) fn has_died(env: &Environment, facts: &ClusterFacts, node: &ObservedNode) -> bool {
    let is_young = |created_ms| facts.status.at_ms - created_ms < ms_of(env.slow_start_s());
    node.has_joined() && facts.is_dead(node) && !node.created_ms.is_some_and(is_young)
}
