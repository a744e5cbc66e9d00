//! Per-decision cache of machine counts that the rules query repeatedly.
use core::cell::RefCell;

use crate::Millis;
use crate::prelude::*;

use crate::fleet::node::count_nodes;
use crate::fleet::{Cluster, Phase};

/// Matching machines that are being released, quarantined or excluded, and when the first of them becomes free.
#[derive(Clone, Copy)]
pub(crate) struct SupplyForecast {
    pub(crate) returning: u32,
    pub(crate) quarantined: u32,
    pub(crate) excluded: u32,
    pub(crate) first_ms: Option<Millis>,
}

/// Why free machines do not match: an introductory phrase, and the list of constraints.
pub(crate) type NearMissDescription = (&'static str, String);

/// Cached machine counts and forecasts, by kind of pool.
#[derive(Default)]
pub(crate) struct SupplyCache {
    pub(crate) fitting: RefCell<BTreeMap<Vec<usize>, u32>>,
    pub(crate) forecasts: RefCell<BTreeMap<usize, SupplyForecast>>,
    pub(crate) near_misses: RefCell<BTreeMap<usize, Option<NearMissDescription>>>,
    /// Number of Planned nodes per subnet. Their addresses count as used.
    pub(crate) planned: BTreeMap<String, u32>,
}

impl SupplyCache {
    pub(crate) fn new(clusters: &[Cluster<'_>]) -> Self {
        let mut planned: BTreeMap<String, u32> = BTreeMap::new();
        for cluster in clusters {
            for pool in &cluster.pools {
                let n = count_nodes(&pool.nodes, |x| x.phase == Phase::Planned);
                if n > 0
                    && let Some(subnet) = cluster.subnet_for_pool(pool.spec)
                {
                    *planned.entry(subnet.to_owned()).or_insert(0) += n;
                }
            }
        }
        Self {
            planned,
            ..Self::default()
        }
    }
}
