//! Machine allocation (rule 3.5.5): the pools' requests for machines.
use crate::Millis;
use crate::prelude::*;

use crate::fleet::{Cluster, Pool, WorldIndex};
use crate::planner::Rule;

/// Priority classes of demands. Lower numbers are served first.
pub(crate) mod class {
    use super::{Cluster, Pool};

    pub(crate) const CP_REFILL: u8 = 1;
    pub(crate) const GATEWAY_REFILL: u8 = 2;
    pub(crate) const WORKER_REFILL: u8 = 3;
    pub(crate) const CP_SURGE: u8 = 4;
    pub(crate) const GROWTH: u8 = 5;
    pub(crate) const WORKER_SURGE: u8 = 6;

    /// Returns the class for a missing node: a refill up to the size last reached, and growth beyond it or during
    /// provisioning.
    pub(crate) fn for_missing_node(cluster: &Cluster<'_>, pool: &Pool<'_>, live: u32) -> u8 {
        if cluster.provisioned_ms.is_none() || live >= pool.last_reached_size() {
            GROWTH
        } else if cluster.is_pcg {
            GATEWAY_REFILL
        } else if pool.is_cp {
            CP_REFILL
        } else {
            WORKER_REFILL
        }
    }
}

/// A request for a machine for one new node.
#[derive(Clone, Debug)]
pub(crate) struct Demand {
    pub(crate) class: u8,
    pub(crate) priority: u8,
    pub(crate) requested_ms: Millis,
    /// Index of the cluster in the fleet, which is sorted by ID.
    pub(crate) cluster_at: usize,
    pub(crate) pool_at: usize,
    pub(crate) rule: Rule,
    /// Number of further identical demands that were omitted because they exceed the total number of machines.
    pub(crate) more: u32,
}

impl Demand {
    /// Returns the cluster and pool indexes.
    pub(crate) const fn cluster_and_pool_index(&self) -> (usize, usize) {
        (self.cluster_at, self.pool_at)
    }

    /// Returns whether the demand is for a missing node, and not for a rolling update.
    pub(crate) fn is_refill(&self) -> bool {
        matches!(
            self.rule,
            Rule::FoundControlPlane
                | Rule::CreateMissingControlPlaneNode
                | Rule::CreateMissingWorkers
        )
    }

    /// Builds `n` demands, capped at the number of machines plus one, so that a huge pool size stays cheap.
    pub(crate) fn repeat_capped(
        index: &WorldIndex<'_>,
        n: u32,
        demand: impl Fn(u32) -> Self,
    ) -> impl Iterator<Item = Self> {
        let most = n.min(to_u32(index.machines.len()).saturating_add(1));
        (0..most).map(move |i| Self {
            more: if i + 1 == most { n - most } else { 0 },
            ..demand(i)
        })
    }
}

/// The reason why a demand was not served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ShortageReason {
    Machine,
    Address,
    Slot,
    /// A machine in a better failure domain becomes free at this time.
    Place(Millis),
}
