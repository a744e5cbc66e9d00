//! A plan that replaces a whole autoscaled pool also covers the nodes that the autoscaler adds later.

use super::saved_plan::{AffectedResource, SavedPlan};
use super::settings::pool_of_max_replaced;
use crate::status::count;

impl SavedPlan {
    /// Returns each autoscaled pool that the plan replaces, with the most nodes that it covers.
    pub(crate) fn autoscaled_pools(&self) -> impl Iterator<Item = (&str, u32)> {
        let settings = self.settings().into_iter().flatten();
        settings.filter_map(|(path, most)| Some((pool_of_max_replaced(path)?, most.parse().ok()?)))
    }

    pub(super) fn max_replaced(&self, pool: &str) -> Option<u32> {
        self.autoscaled_pools()
            .find_map(|(name, most)| (name == pool).then_some(most))
    }

    /// Removes from `needed` what only the growth of these pools has added.
    pub(crate) fn discount_autoscaled_nodes(&self, needed: &mut Self) {
        for (pool, most) in self.autoscaled_pools() {
            let is_in_pool = |node: &&AffectedResource| node.pool.as_deref() == Some(pool);
            let nodes = || needed.lost.iter().filter(is_in_pool);
            // If no planned node is left, the pool may have been replaced already.
            let is_covered = needed.max_replaced(pool).is_some()
                && count(nodes()) <= most
                && nodes().any(|node| self.allows_releasing(node));
            if !is_covered {
                continue;
            }

            needed
                .lost
                .retain(|node| !is_in_pool(&node) || self.allows_releasing(node));
            let rounds = 1 + u32::from(self.replaces_repeatedly(pool));
            needed
                .taken
                .retain(|name, taken| name != pool || *taken > most.saturating_mul(rounds));
            needed
                .chosen
                .retain(|name, repeated| name != pool || *repeated > most * (rounds - 1));
        }
    }
}
