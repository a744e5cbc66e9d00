//! When an update is done.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{ClusterSpec, MachineStatus, Millis, Timings};

use super::planned_update::PlannedUpdate;
use crate::status::{Look, count};

/// So long nothing moves on a cluster before it counts as settled, where it is not sure that Palette has anything to do.
const SETTLED_MS: Millis = 10 * 60_000;

/// When an update is done.
#[derive(Default)]
pub(crate) struct UpdateGoal {
    sizes: BTreeMap<String, u32>,
    /// Least and most nodes of the pools that an autoscaler may change meanwhile.
    pub(crate) autoscaled: BTreeMap<String, (u32, u32)>,
    /// Nodes that must be gone, by uid.
    old: BTreeSet<String>,
    /// Nodes of which Palette may find that they have already what they are to get.
    doubtful: BTreeSet<String>,
    /// The nodes as they were seen last, and since when.
    seen: Vec<(String, bool)>,
    since_ms: Millis,
    replaced: BTreeSet<String>,
    /// Pools that must have no node left.
    pub(crate) gone: Vec<String>,
}

impl UpdateGoal {
    /// Nothing is expected yet of a cluster that was seen like this.
    pub(crate) fn new(before: &Look) -> Self {
        Self {
            since_ms: before.at_ms,
            ..Self::default()
        }
    }

    /// The nodes that are wanted.
    pub(crate) fn expect_sizes(&mut self, target: &ClusterSpec) {
        let sizes = target.pools().map(|pool| (pool.id.clone(), pool.size));
        self.sizes = sizes.collect();
    }

    /// What becomes of the cluster once these changes are sent.
    pub(crate) fn expect(&mut self, planned_update: &PlannedUpdate) {
        self.expect_sizes(&planned_update.target);
        self.autoscaled.clone_from(&planned_update.autoscaled);
        for node in &planned_update.look.nodes {
            if !planned_update.changes.replaces(&node.pool) {
                continue;
            }
            let is_sure = planned_update.changes.surely_replaces(&node.pool);
            let nodes = if is_sure {
                &mut self.old
            } else {
                &mut self.doubtful
            };
            nodes.insert(node.uid.clone());
        }
        let pools = planned_update.target.pools().map(|pool| &pool.id);
        let replaced = pools.filter(|pool| planned_update.changes.replaces(pool));
        self.replaced.extend(replaced.cloned());
    }

    /// Another operation may have left nodes to replace: nobody knows which.
    pub(crate) fn suspect(&mut self, look: &Look) {
        let nodes = look.nodes.iter().map(|node| node.uid.clone());
        self.doubtful.extend(nodes);
    }

    /// Notes whether anything moves.
    pub(crate) fn see(&mut self, look: &Look) {
        let nodes = look.nodes.iter();
        let seen: Vec<_> = nodes.map(|node| (node.uid.clone(), node.ready)).collect();
        if seen != self.seen || look.repave_pending {
            (self.seen, self.since_ms) = (seen, look.at_ms);
        }
    }

    /// All nodes are new where they are replaced, as many as wanted, ready; and the machines of the old ones are back in MAAS, or come back when their disks are
    /// erased, which can take a day.
    pub(crate) fn is_reached(&self, look: &Look) -> bool {
        let complete = self.sizes.iter().all(|(pool, size)| {
            let (least, most) = self.autoscaled.get(pool).copied().unwrap_or((*size, *size));
            (least..=most).contains(&count(look.pool(pool)))
                && look
                    .pool(pool)
                    .all(|node| node.ready && !self.old.contains(&node.uid))
        });
        let given_back = look.machines.iter().all(|machine| {
            machine.back
                || machine.status.is_gone()
                || machine.status == MachineStatus::DiskErasing
                || look.nodes.iter().any(|node| node.name == machine.hostname)
        });
        let gone = self
            .gone
            .iter()
            .all(|pool| look.pool(pool).next().is_none());
        let mut doubtful = look.nodes.iter().map(|node| &node.uid);
        let settled = look.at_ms.saturating_sub(self.since_ms) >= SETTLED_MS
            || !doubtful.any(|uid| self.doubtful.contains(uid));
        look.is_running_and_healthy()
            && !look.repave_pending
            && complete
            && gone
            && given_back
            && settled
    }

    pub(crate) fn progress(&self, look: &Look, timings: &Timings) -> (u8, u32, u32) {
        let replaced = self.replaced.iter();
        let total = replaced.filter_map(|pool| self.sizes.get(pool)).sum();
        if total == 0 {
            return look.creation_progress(&self.sizes, timings);
        }
        look.progress(total, timings, |node| {
            self.replaced.contains(&node.pool)
                && !self.old.contains(&node.uid)
                && !self.doubtful.contains(&node.uid)
        })
    }
}
