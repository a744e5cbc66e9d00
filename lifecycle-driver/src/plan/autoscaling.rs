//! A plan that replaces a whole autoscaled pool also covers the nodes that the autoscaler adds later.

use super::operation_plan::{AffectedResource, OperationPlan};
use crate::status::count;

impl OperationPlan {
    /// Removes from `needed` what only the growth of the autoscaled pools has added.
    pub(crate) fn discount_autoscaled_nodes(&self, needed: &mut Self) {
        for (pool, &most) in &self.max_replaced {
            let is_in_pool = |node: &&AffectedResource| node.pool.as_ref() == Some(pool);
            let nodes = || needed.lost.iter().filter(is_in_pool);
            // If no planned node is left, the pool may have been replaced already.
            let is_covered = needed.max_replaced.contains_key(pool)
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
