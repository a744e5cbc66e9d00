//! The rule that a running update never deletes or shrinks a pool to undo another client's change. Performs no I/O.

use std::collections::BTreeMap;

use sdk_transport::Error;

use super::loss_limit::{PoolSize, group_by_pool};
use super::saved_plan::plan_changed_error;

/// For each pool at the start of an update, the largest size that the update itself or the autoscaler can give it.
#[derive(Clone, Debug, Default)]
pub(crate) struct InitialSizes(BTreeMap<String, u32>);

impl InitialSizes {
    pub(crate) fn new(pools: &[PoolSize]) -> Self {
        let sizes = group_by_pool(pools).into_iter().map(|(pool, zones)| {
            let largest = zones.iter().map(|zone| {
                zone.current
                    .max(zone.desired)
                    .max(zone.max_size.unwrap_or(0))
            });
            (pool.to_owned(), largest.fold(0, u32::saturating_add))
        });
        Self(sizes.collect())
    }

    /// Fails with `PLAN_CHANGED` if the remaining changes remove a pool or nodes that another client has added.
    pub(crate) fn check(&self, cluster: &str, pools: &[PoolSize]) -> Result<(), Error> {
        let pools = group_by_pool(pools).into_iter();
        let excess: Vec<String> = pools
            .filter_map(|(pool, zones)| self.describe_excess(pool, &zones))
            .collect();
        if excess.is_empty() {
            return Ok(());
        }
        Err(plan_changed_error(
            cluster,
            &excess,
            "no further change was requested",
        ))
    }

    fn describe_excess(&self, pool: &str, zones: &[&PoolSize]) -> Option<String> {
        let initial = self.0.get(pool).copied();
        if zones.iter().all(|zone| zone.is_deleted) {
            return initial
                .is_none()
                .then(|| format!("delete pool \"{pool}\", which was added during the run"));
        }

        let current: u32 = zones.iter().map(|zone| zone.current).sum();
        let desired: u32 = zones.iter().map(|zone| zone.desired).sum();
        (current > desired.max(initial.unwrap_or(0))).then(|| {
            format!("shrink pool \"{pool}\", which was enlarged to {current} during the run")
        })
    }
}
