//! Determines whether one more free machine could have changed a decision.

use super::DecisionDraft;
use crate::fleet::{Cluster, ClusterStates, Fleet};

/// Returns `false` only if no rule has found too few free machines, and none depends on their exact number.
///
/// The choice among the free machines is not considered.
pub(crate) fn could_use_spare_machine(
    fleet: &Fleet<'_>,
    states: &ClusterStates,
    out: &DecisionDraft<'_>,
) -> bool {
    // A new cluster reserves all its machines, and Contract First drains one node for each free machine.
    let counts_machines = |cluster: &Cluster<'_>| {
        cluster.is_pcg
            || states.is_being_created(cluster)
            || cluster.pools.iter().any(|pool| pool.unavailable > 0)
    };
    let supply = &fleet.supply;
    out.has_unserved_demands
        || supply.fitting.borrow().values().any(|count| *count == 0)
        || !supply.forecasts.borrow().is_empty()
        || fleet.clusters.iter().any(counts_machines)
}
