//! The state in which the creation or update of a cluster is complete. Performs no I/O.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{ClusterSpec, Millis, Timings};

use super::awaited::Expectation;
use super::diff::ClusterDiff;
use crate::palette::observe::watch::{are_old_machines_released, is_ready_and_staying};
use crate::reconcile::Awaited;
use crate::status::{ObservedNode, Status, count};

/// If Palette may have nothing to do, the cluster counts as settled once its nodes are unchanged for this long.
const SETTLE_TIME_MS: Millis = 10 * 60_000;

#[derive(Default)]
pub(crate) struct UpdateGoal {
    sizes: BTreeMap<String, u32>,
    /// The minimum and maximum size of each autoscaled pool.
    pub(crate) autoscaled: BTreeMap<String, (u32, u32)>,
    /// The UIDs of the nodes that must be replaced.
    outdated: BTreeSet<String>,
    /// The UIDs of the nodes that Palette may find to be up to date.
    possibly_outdated: BTreeSet<String>,
    /// Whether an earlier replacement is unfinished. A change may then restore the settings that its nodes still have.
    pub(crate) follows_unfinished_replacement: bool,
    /// The UID and readiness of each node, unchanged since `since_ms`.
    last_nodes: Vec<(String, bool)>,
    pub(crate) since_ms: Millis,
    replaced: BTreeSet<String>,
    pub(crate) removed_pools: Vec<String>,
    /// The pools whose size another client has set. Only their replacement is awaited.
    pub(crate) resized_by_others: BTreeSet<String>,
    /// Whether a pending repave can only be another client's.
    pub(crate) ignores_pending_repave: bool,
}

impl UpdateGoal {
    /// Returns the goal at the start of an update.
    pub(crate) fn for_update(diff: &ClusterDiff) -> Self {
        let status = &diff.status;
        let mut goal = Self::new(status);
        goal.set_pool_sizes(&diff.target);
        goal.autoscaled.clone_from(&diff.autoscaled);
        goal.follows_unfinished_replacement = status.is_adding_nodes();
        if diff.changes.steps.is_empty() {
            // An earlier change may still be in progress.
            goal.set_expected_changes(diff);
            if diff.stored.approved.is_some() {
                goal.mark_nodes_possibly_outdated(status);
            }
        }
        goal
    }

    pub(crate) fn new(before: &Status) -> Self {
        Self {
            since_ms: before.at_ms,
            ..Self::default()
        }
    }

    pub(crate) fn set_pool_sizes(&mut self, target: &ClusterSpec) {
        let sizes = target.pools().map(|pool| (pool.id.clone(), pool.size));
        self.sizes = sizes.collect();
    }

    pub(crate) fn set_expected_changes(&mut self, diff: &ClusterDiff) {
        self.set_pool_sizes(&diff.target);
        self.autoscaled.clone_from(&diff.autoscaled);
        for node in &diff.status.nodes {
            let is_certain = diff.changes.certainly_replaces_pool(&node.pool);
            if is_certain && !self.follows_unfinished_replacement {
                self.outdated.insert(node.uid.clone());
            } else if diff.changes.may_replace_pool(&node.pool) {
                self.possibly_outdated.insert(node.uid.clone());
            }
        }
        let pools = diff.target.pools().map(|pool| &pool.id);
        let replaced = pools.filter(|pool| diff.changes.may_replace_pool(pool));
        self.replaced.extend(replaced.cloned());
    }

    /// Waits for a repave that another client has caused. Once it is approved, no diff shows it.
    pub(crate) fn expect_pending_repave(&mut self, diff: &ClusterDiff) {
        for node in diff
            .status
            .nodes
            .iter()
            .filter(|node| diff.changes.is_in_pending_repave(&node.pool))
        {
            self.possibly_outdated.insert(node.uid.clone());
            self.replaced.insert(node.pool.clone());
        }
    }

    /// An interrupted operation may have left any of the nodes outdated.
    pub(crate) fn mark_nodes_possibly_outdated(&mut self, status: &Status) {
        let nodes = status.nodes.iter().map(|node| node.uid.clone());
        self.possibly_outdated.extend(nodes);
    }

    /// Makes the progress count only new nodes.
    pub(crate) fn expect_replacement_of_all_pools(&mut self) {
        self.replaced.extend(self.sizes.keys().cloned());
    }

    /// Palette has not stored a change that was to replace nodes, so it may keep them.
    pub(crate) fn doubt_outdated_nodes(&mut self) {
        self.possibly_outdated.append(&mut self.outdated);
    }

    pub(crate) const fn awaits_repave(&self, status: &Status) -> bool {
        status.repave_pending && !self.ignores_pending_repave
    }

    fn awaited_sizes(&self) -> impl Iterator<Item = (&String, &u32)> {
        self.sizes.iter().filter(|(pool, _)| {
            !self.resized_by_others.contains(*pool) || self.replaced.contains(*pool)
        })
    }

    fn bounds(&self, pool: &str, size: u32) -> (u32, u32) {
        if self.resized_by_others.contains(pool) {
            return (0, u32::MAX);
        }
        self.autoscaled.get(pool).copied().unwrap_or((size, size))
    }

    pub(crate) fn awaited(&self, cluster: &str, status: &Status) -> Awaited {
        let sizes = self.awaited_sizes();
        let is_outdated = |node: &&ObservedNode| {
            self.outdated.contains(&node.uid)
                || self.removed_pools.contains(&node.pool)
                || (status.is_adding_nodes() && self.possibly_outdated.contains(&node.uid))
        };
        let expectation = Expectation {
            cluster,
            sizes: sizes
                .map(|(pool, size)| (&**pool, self.bounds(pool, *size)))
                .collect(),
            outdated: status.nodes.iter().find(is_outdated),
        };
        expectation.find_awaited(status)
    }

    pub(crate) fn track_node_changes(&mut self, status: &Status) {
        let nodes = status.nodes.iter();
        let last_nodes: Vec<_> = nodes.map(|node| (node.uid.clone(), node.ready)).collect();
        if last_nodes != self.last_nodes || self.awaits_repave(status) {
            self.last_nodes = last_nodes;
            self.since_ms = status.at_ms;
        }
    }

    /// Returns whether every pool has enough ready, up-to-date nodes, and the old machines are released. Does not wait
    /// for disk erasure, which can take a day.
    pub(crate) fn is_reached(&self, status: &Status) -> bool {
        let complete = self.awaited_sizes().all(|(pool, size)| {
            let (min, max) = self.bounds(pool, *size);
            (min..=max).contains(&count(status.pool(pool)))
                && status
                    .pool(pool)
                    .all(|node| is_ready_and_staying(node) && !self.outdated.contains(&node.uid))
        });
        let is_in_removed_pool = |node: &ObservedNode| self.removed_pools.contains(&node.pool);
        let mut possibly_outdated = status.nodes.iter().map(|node| &node.uid);
        let is_quiet = status.at_ms.saturating_sub(self.since_ms) >= SETTLE_TIME_MS;
        let settled = (is_quiet && !status.is_adding_nodes())
            || !possibly_outdated.any(|uid| self.possibly_outdated.contains(uid));
        status.is_running_and_healthy()
            && !self.awaits_repave(status)
            && complete
            && !status.nodes.iter().any(is_in_removed_pool)
            && are_old_machines_released(status)
            && settled
    }

    pub(crate) fn progress(&self, status: &Status, timings: &Timings) -> (u8, u32, u32) {
        let replaced = self.replaced.iter();
        let total = replaced.filter_map(|pool| self.sizes.get(pool)).sum();
        if total == 0 {
            return status.creation_progress(&self.sizes, timings);
        }
        status.progress(total, timings, |node| {
            self.replaced.contains(&node.pool)
                && !self.outdated.contains(&node.uid)
                && !self.possibly_outdated.contains(&node.uid)
        })
    }
}
