//! Says how far a recorded replacement has come, for `replace` itself and for every other command. Performs no I/O.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::Suggestion;

use super::back_end::PoolFacts;
use super::record::{Record, RecordedNode, Records};
use crate::remaining::{RemainingWork, WorkKind, WorkState};
use crate::status::count;
use crate::{ObservedNode, Status};

pub(crate) const FINISHED_RECORD_GOES: &str =
    "an interrupted `replace` has finished; do not repeat it, because it would begin again";

pub(crate) const FINISHED_RECORD_STAYS: &str =
    "cannot remove the record of a finished replacement; the next apply will remove it";

/// The records of a cluster, with what is needed to judge them.
#[derive(Default)]
pub(crate) struct Replacements {
    pub(crate) cluster: String,
    pub(crate) records: Records,
    pub(crate) pools: BTreeMap<String, PoolFacts>,
}

impl Replacements {
    pub(crate) fn list_work(&self, status: &Status) -> Vec<RemainingWork> {
        let records = self.records.values().filter_map(|it| it.as_record());
        let work = records.flat_map(|record| self.list_work_of(record, status));
        work.collect()
    }

    /// Returns the keys of the records of which nothing remains.
    pub(crate) fn list_finished(&self, status: &Status) -> Vec<&str> {
        let is_finished = |record: &Record| self.list_work_of(record, status).is_empty();
        let records = self.records.iter();
        let finished = records.filter(|(_, it)| it.as_record().is_some_and(is_finished));
        finished.map(|(key, _)| &**key).collect()
    }

    fn list_work_of(&self, record: &Record, status: &Status) -> Vec<RemainingWork> {
        let command = record.suggest_repetition(&self.cluster).to_string();
        let to_item = |kind, node: &RecordedNode, id: &str| RemainingWork {
            kind,
            state: WorkState::Open,
            name: node.name.clone(),
            id: id.to_owned(),
            group: node.pool.clone(),
            since_ms: None,
            command: Some(command.clone()),
        };

        let (begun, waiting) = record.split_begun(status);
        let waiting = waiting.into_iter();
        let mut work: Vec<_> = waiting
            .map(|node| to_item(WorkKind::DeleteNode, node, &node.uid))
            .collect();
        for (name, pool) in &self.pools {
            let size = pool.limit_size(status, name, Autoscaler::Trusted);
            let missing = record.count_missing(status, name, size) as usize;
            let last = begun.iter().rev().filter(|node| node.pool == *name);
            let last = last.take(missing);
            work.extend(last.map(|node| to_item(WorkKind::AddSuccessor, node, &node.uid)));
        }
        let machines = record.machines_to_keep_out();
        work.extend(machines.map(|(node, id)| to_item(WorkKind::KeepMachineOut, node, id)));
        work
    }
}

/// Whether a pool that adds no node may be taken for one that its autoscaler has shrunk.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Autoscaler {
    Trusted,
    /// Just after a deletion, Palette may not report yet that it adds a node.
    Ignored,
}

impl PoolFacts {
    /// Returns the most nodes that the pool is going to have.
    pub(super) fn limit_size(&self, status: &Status, name: &str, autoscaler: Autoscaler) -> u32 {
        let is_at_rest =
            !status.is_adding_nodes() && status.pool(name).all(ObservedNode::has_joined);
        if is_at_rest && autoscaler == Autoscaler::Trusted {
            count(status.pool(name))
                .min(self.max_size)
                .max(self.min_size)
        } else {
            self.max_size
        }
    }
}

impl Record {
    /// Returns the nodes that are leaving or gone for any reason, and the others.
    pub(super) fn split_begun(&self, status: &Status) -> (Vec<&RecordedNode>, Vec<&RecordedNode>) {
        let staying = status.nodes.iter().filter(|node| !node.is_deleting());
        let staying: BTreeSet<&String> = staying.map(|node| &node.uid).collect();
        let nodes = self.nodes.iter();
        nodes.partition(|node| !staying.contains(&node.uid))
    }

    /// Counts the successors that a pool lacks, if it is going to have at most `limit` nodes.
    ///
    /// An older node that is not ready is no successor, so it holds nothing up.
    pub(super) fn count_missing(&self, status: &Status, name: &str, limit: u32) -> u32 {
        let (begun, _) = self.split_begun(status);
        let is_touched = begun.iter().any(|node| node.pool == name);
        let Some(pool) = self.pools.get(name).filter(|_| is_touched) else {
            return 0;
        };

        let staying = status.pool(name).filter(|node| !node.is_deleting());
        let in_place =
            staying.filter(|node| (node.has_joined() && !node.is_sick()) || !self.is_new(node));
        pool.size.min(limit).saturating_sub(count(in_place))
    }

    /// Whether a pool has at least `size` nodes, and neither adds nor removes one.
    pub(super) fn is_pool_at_rest(&self, status: &Status, name: &str, size: u32) -> bool {
        let is_in_place =
            |node: &ObservedNode| node.has_joined() || (self.selects(node) && !node.is_deleting());
        count(status.pool(name)) >= size && status.pool(name).all(is_in_place)
    }

    /// Returns the command that resumes the replacement.
    pub(super) fn suggest_repetition(&self, cluster: &str) -> Suggestion {
        let mut words = vec!["replace", cluster];
        words.extend(self.names.iter().map(String::as_str));
        words.extend(self.pool.iter().flat_map(|pool| ["--pool", pool]));
        words.extend(self.keep_out.iter().flat_map(|why| ["--keep-out", why]));
        Suggestion::command(words)
    }
}
