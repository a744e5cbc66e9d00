//! The times that Palette reports for a cluster's changes and nodes. Each may be missing. Performs no I/O.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::{MAX_DEPLOYMENT_MS, Millis, QUIET_MARGIN_MS};
use crate::{Cluster, Machine};

/// A successor can be created slightly before Palette reports the removal of its predecessor.
const REMOVAL_REPORT_DELAY_MS: Millis = 2 * 60_000;

/// A node whose times a [`Timeline`] can judge.
pub trait DatedNode {
    fn uid(&self) -> &str;
    fn created_ms(&self) -> Option<Millis>;
}

impl DatedNode for Machine {
    fn uid(&self) -> &str {
        &self.metadata.uid
    }

    fn created_ms(&self) -> Option<Millis> {
        self.created_at().map(Timestamp::as_millisecond)
    }
}

/// All times are on Palette's clock.
#[derive(Clone, Debug, Default)]
pub struct Timeline {
    /// When each change that replaces nodes began, in ascending order.
    pub upgrades: Vec<Millis>,
    pub modified_ms: Option<Millis>,
    /// When the state of each node last changed, by UID.
    pub state_changes: BTreeMap<String, Millis>,
    /// When each condition last changed, by its name.
    conditions: BTreeMap<String, Millis>,
}

impl Timeline {
    pub fn new(cluster: &Cluster) -> Self {
        let upgrades = cluster.status.iter().flat_map(|status| &status.upgrades);
        let upgrades = upgrades.filter_map(|upgrade| upgrade.timestamp);
        let mut upgrades: Vec<Millis> = upgrades.map(Timestamp::as_millisecond).collect();
        upgrades.sort_unstable();

        let conditions = cluster.conditions().iter().filter_map(|condition| {
            let changed = condition.last_transition_time?;
            Some((condition.kind.clone(), changed.as_millisecond()))
        });
        let modified = cluster.metadata.last_modified_timestamp;
        Self {
            upgrades,
            modified_ms: modified.map(Timestamp::as_millisecond),
            state_changes: BTreeMap::new(),
            conditions: conditions.collect(),
        }
    }

    pub fn last_upgrade_ms(&self) -> Option<Millis> {
        self.upgrades.last().copied()
    }

    /// Returns the time of the last upgrade or change of a condition.
    pub fn last_event_ms(&self) -> Option<Millis> {
        self.conditions
            .values()
            .chain(&self.upgrades)
            .copied()
            .max()
    }

    pub fn count_upgrades_after(&self, time_ms: Option<Millis>) -> usize {
        let upgrades = self.upgrades.iter();
        upgrades
            .filter(|began_ms| Some(**began_ms) > time_ms)
            .count()
    }

    fn condition_ms(&self, is_control_plane: bool, suffix: &str) -> Option<Millis> {
        let name = node_condition_name(is_control_plane, suffix);
        self.conditions.get(&name).copied()
    }

    /// Returns when one of a pool's nodes last came, went or became ready.
    ///
    /// Only the conditions show the last two, but all worker pools share them. They therefore count only within the time
    /// that the pool's own last change can take. Without them, that whole time counts.
    pub fn last_node_change_ms(
        &self,
        nodes: &[&impl DatedNode],
        is_control_plane: bool,
    ) -> Option<Millis> {
        let suffixes = ["NodeAdditionDone", "NodeDeletionDone"].into_iter();
        let reported_ms = suffixes.filter_map(|name| self.condition_ms(is_control_plane, name));
        let reported_ms = reported_ms.max();

        let times = nodes.iter().map(|node| {
            let changed_ms = self.state_changes.get(node.uid()).copied();
            node.created_ms().max(changed_ms)
        });
        let Some(own_ms) = times.max().flatten() else {
            return reported_ms;
        };
        let latest_ms = own_ms + MAX_DEPLOYMENT_MS;
        Some(reported_ms.unwrap_or(latest_ms).clamp(own_ms, latest_ms))
    }

    /// Returns whether the newest of these nodes directly followed a removal after the upgrade, as a successor does.
    pub fn follows_removal(&self, nodes: &[&impl DatedNode], is_control_plane: bool) -> bool {
        let removed_ms = self.condition_ms(is_control_plane, "NodeDeletionDone");
        let removed_ms = removed_ms.filter(|ms| Some(*ms) > self.last_upgrade_ms());
        let created_ms = nodes.iter().filter_map(|node| node.created_ms()).max();
        let delays = -REMOVAL_REPORT_DELAY_MS..=MAX_DEPLOYMENT_MS;
        let times = created_ms.zip(removed_ms);
        times.is_some_and(|(created_ms, removed_ms)| delays.contains(&(created_ms - removed_ms)))
    }

    /// Returns whether no node has come since the last upgrade later than a rolling update would have added it.
    pub fn is_unbroken_since_upgrade(&self, nodes: &[impl DatedNode], pause_ms: Millis) -> bool {
        let created = nodes.iter().filter_map(DatedNode::created_ms);
        let later = created.filter(|ms| Some(*ms) >= self.last_upgrade_ms());
        let mut times: Vec<Millis> = later.chain(self.last_upgrade_ms()).collect();
        times.sort_unstable();

        let longest_step_ms = MAX_DEPLOYMENT_MS + pause_ms + QUIET_MARGIN_MS;
        let mut steps = times.iter().zip(times.iter().skip(1));
        steps.all(|(earlier, later)| later - earlier <= longest_step_ms)
    }
}

/// Returns a name such as `WorkerNodeAdditionDone`.
pub fn node_condition_name(is_control_plane: bool, suffix: &str) -> String {
    let role = if is_control_plane {
        "ControlPlane"
    } else {
        "Worker"
    };
    format!("{role}{suffix}")
}
