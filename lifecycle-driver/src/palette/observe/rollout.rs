//! Gathers the facts from which the remaining work of a Palette cluster is derived. Performs no I/O.
//!
//! The record of a change names its nodes. For an upgrade that no record explains, Palette's timestamps show which nodes
//! are older, and those are unknown. A process adds only what it has recorded or seen itself.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Millis, ms_of};
use palette_client::rollout::{
    DatedNode, PoolActivity, Timeline, autoscaling_bounds, count_surplus, node_condition_name,
};
use palette_client::{Cluster, NodePool};

use super::pack_updates::PackUpdates;
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::node_pool_spec::pool_from_palette;
use crate::palette::store::node_settings::read_node_setting;
use crate::palette::store::replacement_record::{read_records, to_pool_facts};
use crate::palette::store::rollout_record::{OutdatedNodes, PoolRecord, RolloutRecord};
use crate::remaining::{Facts, RemainingWork, WorkState, derive_remaining_work};
use crate::replacement::progress::Replacements;
use crate::replacement::record::Records;
use crate::status::{ObservedNode, Status};

/// Follows the rollouts of one cluster from poll to poll.
#[derive(Default)]
pub(crate) struct RolloutTracker {
    /// The cluster's settings when they were last read. Absent for a cluster that is being created or deleted.
    settings: Option<StoredCluster>,
    /// The record in Palette at the last poll.
    pub(crate) stored: RolloutRecord,
    /// The record of this process's last change, which Palette may have dropped.
    own: RolloutRecord,
    /// Whether an interrupted run has left its approval annotation, but no rollout record.
    has_unrecorded_change: bool,
    /// The records of `replace` at the last poll.
    pub(crate) replacements: Records,
    pub(crate) timeline: Timeline,
    pub(crate) packs: PackUpdates,
    /// The driver's time minus Palette's.
    offset_ms: Option<Millis>,
    first_poll_ms: Option<Millis>,
    seen: BTreeMap<String, SeenPool>,
    was_repave_pending: bool,
}

/// The nodes of a pool as this process last saw them.
struct SeenPool {
    /// The UID and the readiness of each node, and whether it is being deleted.
    nodes: Vec<(String, bool, bool)>,
    changed_ms: Option<Millis>,
}

/// A pool with its nodes.
struct Pool<'a> {
    stored: &'a NodePool,
    nodes: Vec<&'a ObservedNode>,
}

impl DatedNode for ObservedNode {
    fn uid(&self) -> &str {
        &self.uid
    }

    fn created_ms(&self) -> Option<Millis> {
        self.created_ms
    }
}

impl RolloutTracker {
    pub(crate) fn for_cluster(stored: &StoredCluster) -> Self {
        Self {
            settings: Some(stored.clone()),
            replacements: stored.replacements.clone(),
            has_unrecorded_change: stored.approved.is_some() && !stored.rollout.is_unfinished(),
            ..Self::default()
        }
    }

    pub(crate) fn update_settings(&mut self, stored: &StoredCluster) {
        self.settings = Some(stored.clone());
    }

    /// Takes the results of a poll. `heartbeat_ms` is the latest time on Palette's clock at which the agent has reported.
    pub(crate) fn observe(
        &mut self,
        cluster: &Cluster,
        timeline: Timeline,
        heartbeat_ms: Option<Millis>,
        status: &Status,
    ) {
        let offset_ms = heartbeat_ms.map(|heartbeat_ms| status.at_ms - heartbeat_ms);
        self.offset_ms = self.offset_ms.into_iter().chain(offset_ms).min();
        self.first_poll_ms.get_or_insert(status.at_ms);
        self.stored = RolloutRecord::from_annotations(&cluster.metadata.annotations);
        self.replacements = read_records(&cluster.metadata);
        self.timeline = timeline;

        let clock = (status.at_ms, self.offset_ms.unwrap_or(0));
        self.packs.observe(cluster, &self.stored, clock);
        self.track_nodes(status);
    }

    fn track_nodes(&mut self, status: &Status) {
        let mut pools: BTreeMap<&str, Vec<_>> = BTreeMap::new();
        for node in &status.nodes {
            let state = (node.uid.clone(), node.ready, node.is_deleting());
            pools.entry(&node.pool).or_default().push(state);
        }

        let was_held = std::mem::replace(&mut self.was_repave_pending, status.repave_pending)
            && !status.repave_pending;
        let restarts_count = was_held || self.is_stalled(status);
        let mut earlier = std::mem::take(&mut self.seen);
        for (name, nodes) in pools {
            let is_first_poll = self.first_poll_ms == Some(status.at_ms);
            let changed_ms = match earlier.remove(name) {
                Some(seen) if seen.nodes == nodes && !restarts_count => seen.changed_ms,
                None if is_first_poll => None,
                _ => Some(status.at_ms),
            };
            let seen = SeenPool { nodes, changed_ms };
            self.seen.insert(name.to_owned(), seen);
        }
    }

    /// Whether Palette cannot act, because the cluster is paused or its agent is unreachable.
    fn is_stalled(&self, status: &Status) -> bool {
        let is_paused = self.settings.iter().any(|stored| stored.is_paused);
        is_paused
            || (!status.is_running_and_healthy() && status.nodes.iter().all(|node| node.ready))
    }

    /// Converts the driver's time to Palette's.
    pub(crate) fn to_palette_ms(&self, time_ms: Millis) -> Millis {
        time_ms - self.offset_ms.unwrap_or(0)
    }

    /// Remembers the record of a change. It includes all earlier work that remains.
    pub(crate) fn announce(&mut self, record: RolloutRecord) {
        self.own = record;
        self.has_unrecorded_change = false;
    }

    /// Returns what the stored record and this process say about a pool.
    pub(crate) fn records_of<'a>(
        &'a self,
        pool: &'a str,
    ) -> impl Iterator<Item = &'a PoolRecord> + Clone {
        let records = [&self.own, &self.stored].into_iter();
        records.filter_map(move |record| record.pools.get(pool))
    }

    /// Whether Palette has begun a change that the stored record does not describe.
    ///
    /// This process's own record does not count, or a run would end before the next plan agrees.
    pub(crate) fn has_unexplained_change(&self) -> bool {
        let upgrades = self.timeline.count_upgrades_after(self.stored.upgraded_ms);
        self.has_unrecorded_change || upgrades > self.stored.expected_upgrades
    }

    pub(crate) fn replacements(&self) -> Replacements {
        let stored = self.settings.as_ref();
        let stored = stored.filter(|_| !self.replacements.is_empty());
        stored.map_or_else(Replacements::default, |stored| Replacements {
            cluster: stored.name.clone(),
            records: self.replacements.clone(),
            pools: to_pool_facts(&stored.pools),
        })
    }

    pub(crate) fn derive(&self, status: &Status) -> Vec<RemainingWork> {
        let mut facts = Facts {
            packs: self.packs.find_unfinished(status),
            ..Facts::default()
        };
        if let Some(stored) = self.settings.as_ref().filter(|_| status.is("Running")) {
            self.add_node_facts(stored, status, &mut facts);
        }
        let mut work = derive_remaining_work(status, &facts);
        work.extend(self.replacements().list_work(status));
        work
    }

    fn add_node_facts(&self, stored: &StoredCluster, status: &Status, facts: &mut Facts) {
        let pools = group_nodes(stored, status);
        let may_be_rolling = self.may_be_rolling_unrecorded(&pools, status);

        for pool in &pools {
            let name = &pool.stored.name;
            let catches_up = self.stored.skipping.contains(name) && !pool.skips_updates();
            let is_recorded = self.records_of(name).next().is_some();
            if !is_recorded && !may_be_rolling && !catches_up {
                continue;
            }

            let recorded = self.recorded_nodes(stored, pool);
            let was_upgraded = self.timeline.count_upgrades_after(self.stored.upgraded_ms) > 0;
            let is_target = self.records_of(name).any(|record| record.is_target);
            // Most upgrades spare a pool that skips updates, so it must show a change of its own.
            let is_changed =
                |node: &&ObservedNode| node.is_deleting() || !self.predates_upgrade(node);
            let is_spared = pool.skips_updates() && !pool.nodes.iter().any(is_changed);
            let judges_by_age =
                (may_be_rolling && !is_spared) || catches_up || (is_target && was_upgraded);
            for node in &pool.nodes {
                let is_suspect = judges_by_age && self.predates_upgrade(node);
                let state = recorded.get(&*node.uid).copied();
                if let Some(state) = state.or(is_suspect.then_some(WorkState::Unknown)) {
                    facts.outdated.insert(node.uid.clone(), state);
                }
            }

            let activity = self.activity_of(pool, status, catches_up);
            facts.pools.insert(name.clone(), activity);
        }
    }

    fn recorded_nodes<'a>(
        &'a self,
        stored: &StoredCluster,
        pool: &Pool<'a>,
    ) -> BTreeMap<&'a str, WorkState> {
        let has_changed = |nodes: &&OutdatedNodes| {
            nodes.deployed_with.iter().any(|(setting, earlier)| {
                let is_skipped = setting.is_in_profile() && pool.skips_updates();
                !is_skipped && read_node_setting(*setting, stored, pool.stored) != *earlier
            })
        };
        let records = self.records_of(&pool.stored.name);
        let unknown = records.clone().flat_map(PoolRecord::uids);
        let outdated = records.flat_map(|record| &record.outdated);
        let open = outdated.filter(has_changed).flat_map(|nodes| &nodes.uids);

        let unknown = unknown.map(|uid| (&**uid, WorkState::Unknown));
        let open = open.map(|uid| (&**uid, WorkState::Open));
        unknown.chain(open).collect()
    }

    fn predates_upgrade(&self, node: &ObservedNode) -> bool {
        match self.timeline.last_upgrade_ms() {
            Some(upgraded_ms) => node.created_ms < Some(upgraded_ms),
            None => self.has_unrecorded_change,
        }
    }

    /// Returns whether the nodes' latest changes can belong to a rollout that no record describes.
    ///
    /// Otherwise, every later growth would reopen an old upgrade that has kept some nodes.
    fn may_be_rolling_unrecorded(&self, pools: &[Pool<'_>], status: &Status) -> bool {
        if !self.has_unexplained_change() {
            return false;
        }

        let shows_replacement = |pool: &Pool<'_>| {
            let is_control_plane = pool.stored.is_control_plane;
            pool.nodes.iter().any(|node| node.is_deleting())
                || pool.count_surplus() > 0
                || self.timeline.follows_removal(&pool.nodes, is_control_plane)
        };
        let is_growing = |pool: &Pool<'_>| {
            pool.count_surplus() < 0 || pool.nodes.iter().any(|n| !n.has_joined())
        };
        let lacks_successor = status.is_adding_nodes() && !pools.iter().any(is_growing);
        let pause_ms = pools.iter().map(Pool::pause_ms).max().unwrap_or(0);

        self.has_unrecorded_change
            || lacks_successor
            || pools.iter().any(shows_replacement)
            || self
                .timeline
                .is_unbroken_since_upgrade(&status.nodes, pause_ms)
    }

    fn activity_of(&self, pool: &Pool<'_>, status: &Status, catches_up: bool) -> PoolActivity {
        let name = &pool.stored.name;
        let is_control_plane = pool.stored.is_control_plane;
        let timeline = &self.timeline;
        let offset_ms = self.offset_ms.unwrap_or(0);
        let first_poll_ms = self.first_poll_ms.unwrap_or(status.at_ms);

        // Only the cluster's modification time can date a change without a record.
        let is_undated = self.has_unrecorded_change || catches_up;
        let change_times = [
            timeline.last_upgrade_ms(),
            self.stored.changed_ms,
            self.own.changed_ms,
            timeline.modified_ms.filter(|_| is_undated),
        ];
        let changed_ms = change_times.into_iter().max().flatten();

        // What this process has seen itself needs no timestamp.
        let seen_ms = self.seen.get(name).and_then(|seen| seen.changed_ms);
        let reported_ms = timeline.last_node_change_ms(&pool.nodes, is_control_plane);
        let reported_ms = reported_ms.map_or(first_poll_ms, |time_ms| time_ms + offset_ms);

        let is_settled = |node: &&ObservedNode| node.ready && !node.is_deleting();
        let condition = node_condition_name(is_control_plane, "NodeAdditionDone");
        let mut conditions = status.conditions.iter();
        let lacks_node = conditions.any(|it| it.name == condition && it.status == "False");
        // All worker pools share the condition, so a node that is joining any of them explains it.
        let lacks_machine = lacks_node && status.nodes.iter().all(ObservedNode::has_joined);

        PoolActivity {
            changed_ms: changed_ms.map_or(first_poll_ms, |time_ms| time_ms + offset_ms),
            node_changed_ms: seen_ms.unwrap_or(reported_ms.min(first_poll_ms)),
            pause_ms: pool.pause_ms(),
            is_busy: !pool.nodes.iter().all(is_settled)
                || pool.count_surplus() != 0
                || lacks_machine
                || self.is_stalled(status),
            is_control_plane,
            may_be_autoscaling: pool.is_autoscaled() && !self.has_lost_old_node(pool),
        }
    }

    fn has_lost_old_node(&self, pool: &Pool<'_>) -> bool {
        let staying = pool.nodes.iter().filter(|node| !node.is_deleting());
        let staying: BTreeSet<&String> = staying.map(|node| &node.uid).collect();
        let records = self.records_of(&pool.stored.name);
        let mut recorded = records.flat_map(PoolRecord::uids).peekable();
        if recorded.peek().is_some() {
            return recorded.any(|uid| !staying.contains(uid));
        }

        let is_leaving = |node: &&ObservedNode| node.is_deleting() && self.predates_upgrade(node);
        pool.nodes.iter().any(is_leaving) || self.timeline.follows_removal(&pool.nodes, false)
    }

    /// Returns the record of a cluster in which no replacement remains.
    ///
    /// If nodes have outlived the last upgrade, it says that the upgrade has ended, which no timestamp can show.
    pub(crate) fn settled_record(&self, status: &Status) -> RolloutRecord {
        let mut record = RolloutRecord {
            applied_ms: self.packs.unanswered_ms,
            ..RolloutRecord::default()
        };

        let upgraded_ms = self.timeline.last_upgrade_ms();
        let is_older = |node: &ObservedNode| node.created_ms < upgraded_ms;
        if let Some(stored) = &self.settings
            && status.nodes.iter().any(is_older)
        {
            let pools = group_nodes(stored, status);
            let skipping = pools.iter().filter(|pool| pool.skips_updates());
            record.skipping = skipping.map(|pool| pool.stored.name.clone()).collect();
            record.upgraded_ms = upgraded_ms;
        }
        record
    }
}

fn group_nodes<'a>(stored: &'a StoredCluster, status: &'a Status) -> Vec<Pool<'a>> {
    let mut by_pool: BTreeMap<&str, Vec<&ObservedNode>> = BTreeMap::new();
    for node in &status.nodes {
        by_pool.entry(&node.pool).or_default().push(node);
    }
    let pools = stored.pools.iter().map(|stored| Pool {
        stored,
        nodes: by_pool.remove(&*stored.name).unwrap_or_default(),
    });
    pools.collect()
}

impl Pool<'_> {
    fn skips_updates(&self) -> bool {
        pool_from_palette(self.stored).skip_update
    }

    fn is_autoscaled(&self) -> bool {
        autoscaling_bounds(self.stored).is_some()
    }

    fn pause_ms(&self) -> Millis {
        ms_of(self.stored.node_repave_interval.unwrap_or(0))
    }

    fn count_surplus(&self) -> i64 {
        count_surplus(self.stored, self.nodes.len())
    }
}
