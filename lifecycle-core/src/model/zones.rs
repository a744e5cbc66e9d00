//! The MachineDeployments of a pool. The manifests for Cluster API have one for each zone.
use crate::prelude::*;
use crate::{ManagedBy, PoolRole, PoolSpec};

/// Splits `size` nodes evenly across `zones`. The remainder goes to the zones that come first alphabetically.
#[doc(hidden)]
#[must_use]
pub fn zone_sizes(size: u32, zones: &[String]) -> Vec<u32> {
    let count = u32::try_from(zones.len()).unwrap_or(u32::MAX).max(1);
    let each = size / count;
    let over = size % count;
    let share = |zone: &String| {
        let before = zones.iter().filter(|other| *other < zone).count();
        each + u32::from(u32::try_from(before).is_ok_and(|before| before < over))
    };
    zones.iter().map(share).collect()
}

impl PoolSpec {
    pub(crate) fn has_deployment_per_zone(&self, backend: ManagedBy) -> bool {
        backend == ManagedBy::ClusterApi && self.role == PoolRole::Worker && !self.azs.is_empty()
    }

    /// Returns whether `apply` updates the pool's zones one after another, so that `max_parallel` holds for the whole pool.
    #[must_use]
    pub fn updates_zones_in_turn(&self, backend: ManagedBy) -> bool {
        self.has_deployment_per_zone(backend)
            && self.azs.len() > 1
            && self.strategy == crate::Strategy::ContractFirst
            && self.size > self.max_parallel.max(1)
    }

    /// Returns the parts of the pool that are updated independently. Each has the pool's name and strategy.
    pub(crate) fn split_into_deployments(&self, backend: ManagedBy) -> Vec<Self> {
        if !self.has_deployment_per_zone(backend) {
            return vec![self.clone()];
        }
        let zones = self.azs.iter().zip(zone_sizes(self.size, &self.azs));
        zones
            .map(|(zone, size)| Self {
                size,
                azs: vec![zone.clone()],
                ..self.clone()
            })
            .collect()
    }
}
