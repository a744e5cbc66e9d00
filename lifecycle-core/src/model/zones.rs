//! How Cluster API spreads a pool over its zones: a MachineDeployment for each, or a zone for each control-plane node.
use core::cmp::Reverse;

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

    /// Returns whether each new node is bound to one zone, and waits if no machine is free there.
    #[doc(hidden)]
    #[must_use]
    pub fn binds_members_to_zones(&self, backend: ManagedBy) -> bool {
        backend.follows_cluster_api() && self.role == PoolRole::ControlPlane && self.azs.len() > 1
    }

    /// Returns the zones among which Cluster API chooses at random for the next control-plane node: those with the
    /// fewest up-to-date nodes, then the fewest nodes. `nodes` has each node's zone, and whether it is up to date.
    #[doc(hidden)]
    #[must_use]
    pub fn next_member_zones(&self, nodes: &[(&str, bool)]) -> Vec<&str> {
        let load = |zone: &str| {
            let there = nodes.iter().filter(|(known, _)| *known == zone);
            let up_to_date = there.clone().filter(|(_, is_up_to_date)| *is_up_to_date);
            (up_to_date.count(), there.count())
        };
        let zones = self.azs.iter().map(String::as_str);
        let least = zones.clone().map(load).min();
        zones.filter(|zone| Some(load(zone)) == least).collect()
    }

    /// Returns the part of a new control plane in each zone, if every choice falls on the zone with the most machines
    /// left.
    pub(crate) fn split_members(&self, count_machines: impl Fn(&str) -> usize) -> Vec<Self> {
        let mut nodes = Vec::new();
        let used = |nodes: &[(&str, bool)], zone: &str| {
            nodes.iter().filter(|(known, _)| *known == zone).count()
        };
        for _ in 0..self.size {
            let zones = self.next_member_zones(&nodes).into_iter();
            let best = zones.min_by_key(|zone| {
                let left = count_machines(zone).saturating_sub(used(&nodes, zone));
                (Reverse(left), *zone)
            });
            nodes.extend(best.map(|zone| (zone, true)));
        }
        let zones = self.azs.iter();
        zones
            .map(|zone| self.part_in_zone(zone, to_u32(used(&nodes, zone))))
            .collect()
    }

    fn part_in_zone(&self, zone: &str, size: u32) -> Self {
        Self {
            size,
            azs: vec![zone.to_owned()],
            ..self.clone()
        }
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
            .map(|(zone, size)| self.part_in_zone(zone, size))
            .collect()
    }
}
