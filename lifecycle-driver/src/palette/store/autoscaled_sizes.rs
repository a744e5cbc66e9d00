//! The size of an autoscaled pool. The autoscaler adds nodes, but Palette may keep the stored size at the minimum.

use lifecycle_core::Strategy;
use palette_client::NodePool;
use palette_client::rollout::autoscaling_bounds;

use super::cluster::StoredCluster;
use super::node_pool_spec::pool_from_palette;
use crate::remaining::{WorkKind, of_kind};
use crate::status::{Status, count};

impl StoredCluster {
    /// Raises the size of each autoscaled pool to the number of its nodes, which is what a plan must count.
    pub(crate) fn count_autoscaled_nodes(&mut self, status: &Status) {
        for pool in &mut self.pools {
            if let Some((_, max)) = autoscaling_bounds(pool) {
                let staying = count(status.pool(&pool.name).filter(|node| !node.is_deleting()));
                let own = staying.saturating_sub(possible_surge(pool, status, staying));
                pool.size = pool.size.max(own.min(max));
            }
        }
    }
}

/// Returns how many nodes a rolling update may have added for the time being.
fn possible_surge(pool: &NodePool, status: &Status, nodes: u32) -> u32 {
    let mut replacements = of_kind(&status.remaining, WorkKind::ReplaceNode);
    if replacements.all(|item| item.group != pool.name) {
        return 0;
    }

    let per_zone = match pool_from_palette(pool).rolling_update {
        Strategy::ExpandFirst => 1,
        Strategy::ContractFirst => 0,
        Strategy::Custom { max_surge, .. } => max_surge.up(nodes),
    };
    per_zone.saturating_mul(count(pool.azs.iter()).max(1))
}
