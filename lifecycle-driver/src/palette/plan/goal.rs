//! The state in which the creation or update of a cluster is complete. Performs no I/O.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{ClusterSpec, Millis, Timings};

use super::awaited::Expectation;
use super::diff::ClusterDiff;
use crate::palette::observe::nodes::is_ready_and_staying;
use crate::palette::observe::pack_updates::PACK_INSTALLATION_MS;
use crate::palette::store::cluster::StoredCluster;
use crate::reconcile::Awaited;
use crate::remaining::{RemainingWork, WorkKind, of_kind};
use crate::status::dead_nodes::DeadNodes;
use crate::status::{ObservedNode, Status, count};

/// The sizes that the pools must reach. All other conditions come from [`Status::remaining`].
#[derive(Default)]
pub(crate) struct UpdateGoal {
    sizes: BTreeMap<String, u32>,
    /// The minimum and maximum size of each autoscaled pool.
    pub(crate) autoscaled: BTreeMap<String, (u32, u32)>,
    /// The UID and readiness of each node, unchanged since `since_ms`.
    last_nodes: Vec<(String, bool)>,
    pub(crate) since_ms: Millis,
    /// The pools in which nodes were to be replaced during this run. The progress counts their nodes.
    replaced: BTreeSet<String>,
    /// The pools whose replacement this run has found or requested.
    own_pools: BTreeSet<String>,
    /// Whether another client has begun to replace nodes during the run. The run then waits only for its own pools.
    pub(crate) is_replaced_by_others: bool,
    pub(crate) removed_pools: Vec<String>,
    /// The pools whose size another client sets. Only their replacement is awaited.
    pub(crate) resized_by_others: BTreeSet<String>,
    /// Whether a pending repave can only be another client's.
    pub(crate) ignores_pending_repave: bool,
    pub(crate) dead_nodes: DeadNodes,
}

impl UpdateGoal {
    /// Returns the goal at the start of an update.
    pub(crate) fn for_update(diff: &ClusterDiff) -> Self {
        let mut goal = Self::new(&diff.status);
        goal.set_expected_changes(diff);
        let found = of_kind(&diff.status.remaining, WorkKind::ReplaceNode);
        goal.own_pools.extend(found.map(|item| item.group.clone()));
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
        self.resized_by_others
            .extend(diff.changes.resized_by_others.iter().cloned());
        let requested = self
            .sizes
            .keys()
            .filter(|pool| diff.changes.may_replace_pool(pool));
        self.own_pools.extend(requested.cloned());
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

    /// Returns the nodes to replace and the machines to release. A pool that is about to be removed need not roll out.
    fn remaining_machines<'a>(&self, status: &'a Status) -> Vec<&'a RemainingWork> {
        let items = status.remaining.iter().filter(|item| match item.kind {
            WorkKind::ReplaceNode => {
                self.sizes.contains_key(&item.group)
                    && (!self.is_replaced_by_others || self.own_pools.contains(&item.group))
            }
            kind => kind == WorkKind::ReleaseMachine,
        });
        items.collect()
    }

    pub(crate) fn awaited(&self, cluster: &str, status: &Status, timings: &Timings) -> Awaited {
        let sizes = self.awaited_sizes();
        let mut nodes = status.nodes.iter();
        let expectation = Expectation {
            cluster,
            sizes: sizes
                .map(|(pool, size)| (&**pool, self.bounds(pool, *size)))
                .collect(),
            removed: nodes.find(|node| self.removed_pools.contains(&node.pool)),
            remaining: self.remaining_machines(status),
            timings,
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

        let replacements = of_kind(&status.remaining, WorkKind::ReplaceNode);
        self.replaced
            .extend(replacements.map(|item| item.group.clone()));
    }

    /// Returns whether every pool has enough ready nodes, no node remains to be replaced, and no machine to be released.
    pub(crate) fn is_reached(&self, status: &Status) -> bool {
        let complete = self.awaited_sizes().all(|(pool, size)| {
            let (min, max) = self.bounds(pool, *size);
            (min..=max).contains(&count(status.pool(pool)))
                && status
                    .pool(pool)
                    .all(|node| is_ready_and_staying(node) || self.dead_nodes.includes(node))
        });
        let is_in_removed_pool = |node: &ObservedNode| self.removed_pools.contains(&node.pool);
        let is_excused = status.is("Running") && self.dead_nodes.explain(status);
        (status.is_running_and_healthy() || is_excused)
            && !self.awaits_repave(status)
            && complete
            && !status.nodes.iter().any(is_in_removed_pool)
            && self.remaining_machines(status).is_empty()
    }

    pub(crate) fn progress(&self, status: &Status, timings: &Timings) -> (u8, u32, u32) {
        let replaced = self.replaced.iter();
        let total = replaced.filter_map(|pool| self.sizes.get(pool)).sum();
        if total == 0 {
            return status.creation_progress(&self.sizes, timings);
        }

        let replacements = of_kind(&status.remaining, WorkKind::ReplaceNode);
        let old: BTreeSet<&String> = replacements.map(|item| &item.id).collect();
        status.progress(total, timings, |node| {
            self.replaced.contains(&node.pool) && !old.contains(&node.uid)
        })
    }
}

/// Returns the work that an operation without a document waits for. A pending repave holds up every replacement.
pub(crate) fn awaited_without_document(status: &Status) -> Vec<&RemainingWork> {
    static NO_PROFILES: BTreeSet<String> = BTreeSet::new();
    let machines = status.remaining.iter().filter(|item| match item.kind {
        WorkKind::ReplaceNode => !status.repave_pending,
        kind => kind == WorkKind::ReleaseMachine,
    });
    machines
        .chain(awaited_packs(status, &NO_PROFILES))
        .collect()
}

/// Returns the names of the profiles whose packs `apply` waits for. Another user's add-on profile may never be ready.
pub(crate) fn awaited_profiles(
    document: &ClusterDocument,
    stored: Option<&StoredCluster>,
) -> BTreeSet<String> {
    let addons = document.addon_profiles.iter().map(|addon| &addon.name);
    let infra = stored.and_then(StoredCluster::infra_profile);
    let names = addons.chain(infra.map(|profile| &profile.name));
    names.cloned().collect()
}

/// Returns the packs that a run waits for: those of `profiles`, and for a short time any other.
pub(crate) fn awaited_packs<'a>(
    status: &'a Status,
    profiles: &'a BTreeSet<String>,
) -> impl Iterator<Item = &'a RemainingWork> {
    // Later packs may be waiting for one that has failed.
    let has_failure = status.unready_packs.iter().any(|pack| pack.failed);
    let packs = of_kind(&status.remaining, WorkKind::InstallPack);
    let is_recent = |since_ms: Millis| status.at_ms - since_ms < PACK_INSTALLATION_MS;
    packs.filter(move |pack| {
        let is_awaited = profiles.contains(&pack.group) || pack.since_ms.is_some_and(is_recent);
        !pack.is_open() || (is_awaited && !has_failure)
    })
}
