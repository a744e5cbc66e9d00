//! Takes idle worker pools out of a simulated world, so that a decision costs the same with any number of pools.
//!
//! An idle pool is either up to date or waiting for its turn. A waiting pool returns as soon as a decision shows that
//! it might have had the turn.
use crate::fleet::pool::allows_contract_first_fallback;
use crate::fleet::{Cluster, Fleet, Pool};
use crate::prelude::*;
use crate::{
    Action, ConditionCode, Decision, PoolMemory, PoolSpec, Repave, World, cluster_pool_key,
};

/// A pool's position in `update_order`, and its name.
type UpdateOrderKey = (usize, String);

/// Everything that decides whether an idle, outdated pool can begin its update.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct UpdateEligibilityKey {
    kind: usize,
    subnet: Option<String>,
    can_remove_first: bool,
}

/// A pool that may be parked, and its class if it is outdated.
pub(super) struct IdlePool {
    name: String,
    class: Option<UpdateEligibilityKey>,
}

#[derive(Default)]
pub(super) struct ParkedPools {
    /// The complete `update_order`.
    order: Vec<String>,
    pools: BTreeMap<String, (PoolSpec, Option<PoolMemory>)>,
    nodes: u32,
    /// The parked pools that are outdated.
    waiting: BTreeMap<UpdateOrderKey, UpdateEligibilityKey>,
    /// The pools that were unparked, and have had no action since.
    returned: BTreeMap<UpdateOrderKey, UpdateEligibilityKey>,
}

/// Returns the pools that may be parked. `kinds` has the kind of each pool, by key.
pub(super) fn idle_pools(
    fleet: &Fleet<'_>,
    kinds: &BTreeMap<String, usize>,
    has_only_idle_nodes: impl Fn(&Pool<'_>) -> bool,
) -> Vec<IdlePool> {
    let [cluster] = &*fleet.clusters else {
        return Vec::new();
    };
    let may_roll_out = cluster.provisioned_ms.is_some()
        && cluster.invalid.is_none()
        && cluster.spec.repave == Repave::Approved;
    if !may_roll_out {
        return Vec::new();
    }

    let returning = cluster
        .machines
        .iter()
        .filter(|machine| machine.status.is_returning());
    let releasing: BTreeSet<_> = returning
        .filter_map(|machine| machine.owner.as_ref()?.pool.as_ref())
        .collect();

    let idle = cluster.workers().iter().filter(|pool| {
        let rollout = fleet
            .index
            .memory
            .pools
            .get(&pool.key)
            .and_then(|memory| memory.rollout.as_ref());
        pool.size > 0
            && pool.is_full_and_active()
            && pool.hold_off_ms.is_none()
            && rollout.is_none_or(|rollout| rollout.failures == 0 && rollout.frozen_ms.is_none())
            && !releasing.contains(&pool.spec.id)
            && has_only_idle_nodes(pool)
    });

    let idle = idle.filter_map(|pool| {
        Some(IdlePool {
            name: pool.spec.id.clone(),
            class: update_eligibility_key(cluster, pool, *kinds.get(&pool.key)?),
        })
    });
    // A cluster without a pool is invalid.
    idle.take(cluster.spec.pools().count().saturating_sub(1))
        .collect()
}

fn update_eligibility_key(
    cluster: &Cluster<'_>,
    pool: &Pool<'_>,
    kind: usize,
) -> Option<UpdateEligibilityKey> {
    let mut outdated = pool
        .nodes
        .iter()
        .filter(|node| node.outdated)
        .filter_map(|node| node.machine);
    (pool.outdated > 0).then(|| UpdateEligibilityKey {
        kind,
        subnet: cluster.subnet_for_pool(pool.spec).map(str::to_owned),
        can_remove_first: (pool.unavailable > 0 || allows_contract_first_fallback(pool.spec))
            && outdated.any(|machine| machine.fits(pool.spec)),
    })
}

impl ParkedPools {
    pub(super) const fn node_count(&self) -> u32 {
        self.nodes
    }

    pub(super) fn pool_names(&self) -> Vec<String> {
        self.pools.keys().cloned().collect()
    }

    fn update_order_key(&self, name: &str) -> UpdateOrderKey {
        (
            self.order
                .iter()
                .position(|pool| pool == name)
                .unwrap_or(self.order.len()),
            name.to_owned(),
        )
    }

    /// Removes the specs and the memory of these pools from the world.
    pub(super) fn park(&mut self, world: &mut World, idle: Vec<IdlePool>) {
        let Some(cluster) = world.desired.clusters.first_mut() else {
            return;
        };
        if self.pools.is_empty() {
            self.order.clone_from(&cluster.update_order);
        }

        for IdlePool { name, class } in idle {
            let Some(index) = cluster.workers.iter().position(|pool| pool.id == name) else {
                continue;
            };
            let spec = cluster.workers.swap_remove(index);
            let memory = world
                .memory
                .pools
                .remove(&cluster_pool_key(&cluster.id, &name));
            let rank = self.update_order_key(&name);
            self.returned.remove(&rank);
            self.waiting.extend(class.map(|class| (rank, class)));
            self.nodes += spec.size;
            self.pools.insert(name, (spec, memory));
        }

        cluster
            .update_order
            .retain(|pool| !self.pools.contains_key(pool));
    }

    pub(super) fn unpark(&mut self, world: &mut World, names: &[String]) {
        if names.is_empty() {
            return;
        }
        let Some(cluster) = world.desired.clusters.first_mut() else {
            return;
        };

        for name in names {
            let Some((spec, memory)) = self.pools.remove(name) else {
                continue;
            };
            self.returned
                .extend(self.waiting.remove_entry(&self.update_order_key(name)));
            self.nodes -= spec.size;
            world.memory.pools.extend(
                memory.map(|pool_memory| (cluster_pool_key(&cluster.id, name), pool_memory)),
            );
            cluster.workers.push(spec);
        }

        cluster.update_order = self
            .order
            .iter()
            .filter(|pool| !self.pools.contains_key(*pool))
            .cloned()
            .collect();
    }

    pub(super) fn record_actions(&mut self, actions: &[Action]) {
        self.returned
            .retain(|(_, name), _| actions.iter().all(|action| action.pool() != Some(name)));
    }

    /// Returns parked pools without which the decision may be wrong. `turns` are the pools that had the turn.
    pub(super) fn pools_to_unpark(
        &self,
        decision: &Decision,
        turns: &[String],
        max_turns: u32,
    ) -> Vec<String> {
        // The conditions below depend on every pool of the cluster, including parked pools.
        let mut conditions = decision
            .status
            .clusters
            .values()
            .flat_map(|cluster| &cluster.conditions);
        if conditions.any(|condition| {
            matches!(
                condition.code,
                ConditionCode::MassFailure
                    | ConditionCode::ObservationStale
                    | ConditionCode::InvalidSpec
            )
        }) || decision
            .actions
            .iter()
            .any(|action| action.pool().is_none())
        {
            return self.pool_names();
        }

        let last_turn = turns
            .get(to_usize(max_turns.max(1)) - 1)
            .map(|name| self.update_order_key(name));
        let earlier = self
            .waiting
            .iter()
            .take_while(|(rank, _)| last_turn.as_ref().is_none_or(|last| *rank < last));
        // If an earlier pool of the same class did not get the turn, neither would this one.
        let missed = earlier.filter(|(rank, class)| {
            !self.returned.iter().any(|(other, its_class)| {
                its_class == *class && other < *rank && !turns.contains(&other.1)
            })
        });

        // Double the number of unparked pools each time, which limits how often a decision is recomputed.
        missed
            .take(self.returned.len().max(1))
            .map(|((_, name), _)| name.clone())
            .collect()
    }
}
