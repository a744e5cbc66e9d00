//! The bound on the wait for nodes that a change may or may not replace.

use std::collections::{BTreeMap, BTreeSet};

use super::Millis;

/// A pool must be quiet for this long, in addition to its own repave interval.
pub const QUIET_MARGIN_MS: Millis = 10 * 60_000;

/// The time that a rolling update may need from creating a node until the node is ready.
pub const MAX_DEPLOYMENT_MS: Millis = 60 * 60_000;

/// The latest changes in a pool. All times are on the driver's clock.
#[derive(Clone, Copy, Debug, Default)]
pub struct PoolActivity {
    /// When the settings changed.
    pub changed_ms: Millis,
    /// When a node last came, went or became ready.
    pub node_changed_ms: Millis,
    /// The pool's repave interval: the pause between two replacements.
    pub pause_ms: Millis,
    /// Whether a node is coming, going or missing, or something keeps the pool from changing.
    pub is_busy: bool,
    pub is_control_plane: bool,
    /// Whether the pool is autoscaled and has lost no old node, so that its new nodes may be the autoscaler's.
    pub may_be_autoscaling: bool,
}

impl PoolActivity {
    fn quiet_at_ms(&self) -> Millis {
        if self.is_busy {
            return Millis::MAX;
        }
        self.changed_ms.max(self.node_changed_ms) + self.pause_ms + QUIET_MARGIN_MS
    }

    /// Returns when the pools that wait for this one can begin.
    fn turn_ends_ms(&self) -> Option<Millis> {
        let has_begun = self.is_busy || self.node_changed_ms > self.changed_ms;
        (has_begun && !self.may_be_autoscaling).then(|| self.quiet_at_ms())
    }
}

/// Returns the pools in which a replacement would have shown itself by now.
///
/// Workers wait for the control plane and for each other, so they are not quiet while any of the pools is changing.
pub fn find_quiet_pools(pools: &BTreeMap<String, PoolActivity>, now_ms: Millis) -> BTreeSet<&str> {
    let turns_end_ms = pools.values().filter_map(PoolActivity::turn_ends_ms).max();

    let is_quiet = |pool: &PoolActivity| {
        let turn_ms = turns_end_ms.filter(|_| !pool.is_control_plane);
        let turn_ms = turn_ms.unwrap_or(pool.changed_ms).max(pool.changed_ms);

        let mut quiet_ms = pool.quiet_at_ms();
        if pool.may_be_autoscaling {
            // An autoscaler may never rest, but a rolling update would have removed an old node by this time.
            let first_replacement_ms = MAX_DEPLOYMENT_MS + pool.pause_ms + QUIET_MARGIN_MS;
            quiet_ms = quiet_ms.min(turn_ms.saturating_add(first_replacement_ms));
        }
        now_ms >= quiet_ms.max(turn_ms)
    };
    let quiet = pools.iter().filter(|(_, pool)| is_quiet(pool));
    quiet.map(|(name, _)| &**name).collect()
}
