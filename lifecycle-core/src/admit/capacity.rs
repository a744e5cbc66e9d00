//! Capacity check: whether enough free machines match each pool, counting each machine once.

use core::fmt;

use crate::fleet::capacity::{compute_supply_forecast, is_free, unavailability_reason};
use crate::fleet::pool::RemovalKey;
use crate::fleet::{Cluster, ClusterStates, Fleet, Pool, SyntheticSpecs};
use crate::model::{SHORTAGE_HINT, shortage_message};
use crate::prelude::*;
use crate::{
    Args, ClusterSpec, Code, Constraint, Finding, Id, Machine, Millis, Planner, PoolRole, PoolSpec,
    State, World,
};

/// Result of the capacity check for one pool: how many machines it needs, and how many are available.
#[data(Default, Eq)]
pub struct PoolCapacity {
    /// Name of the node pool whose capacity is reported.
    pub pool: Id,
    /// Number of additional machines that the pool needs to reach its size.
    pub need: u32,
    /// Number of free machines that meet the pool's constraints, including machines that other pools need.
    pub fitting: u32,
    /// Number of free machines that meet the pool's constraints, keyed by availability zone.
    pub zones: BTreeMap<String, u32>,
    /// Number of machines that the pool gets after higher-priority pools are served. At most `need`.
    pub available: u32,
    /// Number of matching machines that remain free afterwards. Expand First can use them as spares, unless another
    /// pool allocates them.
    pub spare: u32,
    /// Number of matching machines that are being released and will become free.
    pub returning: u32,
    /// Number of matching machines that are quarantined after a recent failure.
    pub quarantined: u32,
    /// Estimated time at which the first releasing or quarantined machine becomes free, in milliseconds since the Unix
    /// epoch.
    pub first_eta_ms: Option<Millis>,
    /// Number of machines that each constraint rules out. A machine is counted once for every constraint that it fails.
    pub excluded: BTreeMap<Constraint, u32>,
}

impl PoolCapacity {
    /// Returns how many machines the pool is short of: `need` minus `available`.
    #[must_use]
    pub const fn missing(&self) -> u32 {
        self.need.saturating_sub(self.available)
    }

    /// Returns the pool's requirements and these counts, as the arguments of a finding. See [`Args::evidence`].
    #[must_use]
    pub fn args(&self, pool: &PoolSpec) -> Args {
        let mut args = pool.requirement_args();
        args.extend(facts! {
            POOL: pool.id.as_str(), NEED: self.need, AVAILABLE: self.available, FITTING: self.fitting,
            RETURNING: self.returning, EXCLUDED_BY: self.excluded.clone(),
        });
        if self.quarantined > 0 {
            args.set(arg::QUARANTINED, self.quarantined);
        }
        if let Some(at) = self.first_eta_ms {
            args.set(arg::FIRST_ETA_MS, at);
        }
        args
    }

    /// Returns the `E_CAPACITY` finding for a pool that is short of machines.
    pub fn shortage(&self, pool: &PoolSpec, path: impl Into<String>) -> Finding {
        let message = shortage_message("pool", &pool.id, self.need, self.available);
        Finding::with_hint_and_args(
            Code::Capacity,
            path,
            message,
            SHORTAGE_HINT,
            self.args(pool),
        )
    }
}

/// Result of `check_capacity`: whether there are enough free machines for each pool of a cluster.
#[data(Eq)]
pub struct CapacityReport {
    /// Whether every pool can get all the machines that it needs.
    pub enough: bool,
    /// Result for each pool: the control plane first, then the worker pools in order.
    pub pools: Vec<PoolCapacity>,
}

/// Formats the report as one line per pool. A pool that is short of machines also lists the constraints that rule
/// machines out.
impl fmt::Display for CapacityReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let width = untrusted_text::column_width(self.pools.iter().map(|p| p.pool.len())).max(4);
        write!(f, "{:width$}  need  available  spare", "pool")?;
        for p in &self.pools {
            let need = p.need;
            let available = p.available;
            let spare = p.spare;
            write!(
                f,
                "\n{:width$}  {need:>4}  {available:>9}  {spare:>5}",
                untrusted_text::one_line(&p.pool)
            )?;
            if p.missing() > 0 {
                let out = p.excluded.iter();
                let out: Vec<String> = out.map(|(why, n)| format!("{n} {}", why.text())).collect();
                write!(
                    f,
                    "  {} missing (excluded: {})",
                    p.missing(),
                    out.join(", ")
                )?;
            }
        }
        Ok(())
    }
}

/// Checks whether there are enough free, matching machines for `cluster`.
///
/// Each machine is counted once. As in [`decide`](crate::decide()) (rule 3.5.5), running clusters are served first, then
/// clusters that are being provisioned, then queued clusters. If `cluster` already exists, only its missing machines
/// are counted.
#[must_use]
pub fn check_capacity(cluster: &ClusterSpec, world: &World) -> CapacityReport {
    let synthetic = SyntheticSpecs::new(world);
    let fleet = Fleet::new(world, &synthetic, Planner::Engine);
    let mut supply = FreeMachineSupply::remaining_after_other_clusters(&fleet, &cluster.id);
    supply.assign_to_cluster(&fleet, cluster)
}

/// Like [`check_capacity`] for a new cluster, but counts each zone separately where nodes are bound to one.
///
/// Returns the parts of the pools, which keep their pools' names, with the capacity of each.
#[doc(hidden)]
#[must_use]
pub fn check_capacity_by_zone(
    cluster: &ClusterSpec,
    world: &World,
) -> Vec<(PoolSpec, PoolCapacity)> {
    let whole = check_capacity(cluster, world).pools;
    let parts = cluster.pools().zip(&whole).flat_map(|(pool, found)| {
        if pool.binds_members_to_zones(cluster.managed_by) {
            pool.split_members(|zone| found.zones.get(zone).copied().map_or(0, to_usize))
        } else {
            pool.split_into_deployments(cluster.managed_by)
        }
    });
    let parts: Vec<PoolSpec> = parts.collect();

    // Pools are served in the order of their names, and must differ in them.
    let mut split = ClusterSpec::new(&cluster.id);
    for (index, part) in parts.iter().enumerate() {
        split.workers.push(PoolSpec {
            id: format!("{index:06}"),
            role: PoolRole::Worker,
            ..part.clone()
        });
    }
    let found = check_capacity(&split, world).pools;
    let named = parts.into_iter().zip(found).map(|(part, found)| {
        let pool = part.id.clone();
        (part, PoolCapacity { pool, ..found })
    });
    named.collect()
}

/// Counts the machines that each constraint rules out for `pool`.
pub(crate) fn exclusion_counts(pool: &PoolSpec, world: &World) -> BTreeMap<Constraint, u32> {
    let synthetic = SyntheticSpecs::new(world);
    let fleet = Fleet::new(world, &synthetic, Planner::Engine);
    FreeMachineSupply::from_free_machines(&fleet)
        .assign_to_pool(&fleet, pool, 0, BTreeMap::new())
        .excluded
}

/// The free machines that remain during a capacity check.
pub(crate) struct FreeMachineSupply<'a> {
    free: Vec<&'a Machine>,
    failures: BTreeMap<&'a str, usize>,
}

fn node_counts_by_zone(pool: &Pool<'_>) -> BTreeMap<String, u32> {
    let places = pool.node_counts_by_domain().into_iter();
    let zones = places.filter(|((_, finer), _)| finer.is_none());
    zones.map(|((zone, _), n)| (zone.to_owned(), n)).collect()
}

/// Counts the machines that match a pool, and those that each constraint rules out.
fn count_machines(fleet: &Fleet<'_>, pool: &PoolSpec) -> PoolCapacity {
    let mut found = PoolCapacity {
        pool: pool.id.clone(),
        ..PoolCapacity::default()
    };
    let coming = compute_supply_forecast(fleet, fleet.index.memory, pool);
    found.returning = coming.returning;
    found.first_eta_ms = coming.first_ms;

    for machine in &fleet.index.machines {
        let state = unavailability_reason(fleet, fleet.index.memory, machine);
        // Both the machine and the pool can report `Excluded`.
        let misses = machine
            .unmet_constraints(pool)
            .filter(|miss| Some(*miss) != state);
        let why: Vec<Constraint> = state.into_iter().chain(misses).collect();

        for why in &why {
            *found.excluded.entry(*why).or_default() += 1;
        }
        match why[..] {
            [] => {
                found.fitting += 1;
                *found.zones.entry(machine.zone.clone()).or_default() += 1;
            }
            [Constraint::Quarantine] => found.quarantined += 1,
            _ => {}
        }
    }

    found
}

impl<'a> FreeMachineSupply<'a> {
    fn from_free_machines(fleet: &Fleet<'a>) -> Self {
        let memory = fleet.index.memory;
        let failures = memory.machines.iter();
        let ready = fleet.index.ready.iter().copied();
        Self {
            free: ready.filter(|m| is_free(fleet, memory, m)).collect(),
            failures: failures
                .map(|(id, m)| (id.as_str(), m.failures.len()))
                .collect(),
        }
    }

    /// Returns the machines that remain after all other clusters are served: classes 1 to 4 of rule 3.5.5, then
    /// provisioning clusters, then the queue. A queued cluster that cannot start holds every machine that matches one
    /// of its pools.
    pub(crate) fn remaining_after_other_clusters(fleet: &Fleet<'a>, subject: &str) -> Self {
        let mut supply = Self::from_free_machines(fleet);
        let states = ClusterStates::new(fleet);
        let of = |is_meant: fn(State) -> bool| {
            fleet.clusters_in_request_order(|c| c.id != subject && is_meant(states.state_of(c)))
        };

        let stand = of(State::is_serving).into_iter();
        let pools = stand.flat_map(|c| c.pools.iter().map(move |p| (c, p)));
        let mut kept: Vec<(&Cluster<'_>, &Pool<'_>)> = pools.collect();
        // The sort is stable, so equal pools stay in request order.
        kept.stable_sort_by_key(|(c, p)| (!p.is_cp, c.is_pcg, c.spec.priority));
        for (_, pool) in &kept {
            let missing = pool.size.saturating_sub(pool.live);
            supply.take_machines(pool.spec, missing, node_counts_by_zone(pool));
        }

        let surges = |p: &Pool<'_>| p.is_cp && p.outdated > 0 && p.surge > 0 && p.live == p.size;
        for (_, pool) in kept.iter().filter(|(_, p)| surges(p)) {
            supply.take_machines(pool.spec, 1, BTreeMap::new());
        }

        for cluster in of(|s| matches!(s, State::Provisioning | State::Installing)) {
            supply.assign_to_cluster(fleet, cluster.spec);
        }

        for cluster in of(|s| s == State::Pending) {
            let before = supply.free.clone();
            if !supply.assign_to_cluster(fleet, cluster.spec).enough {
                supply.free = before;
                let fits = |m: &Machine| cluster.spec.pools().any(|pool| m.fits(pool));
                supply.free.retain(|m| !fits(m));
            }
        }

        supply
    }

    /// Adds the machines that the change releases from shrinking or removed pools.
    pub(crate) fn add_released_machines(&mut self, cluster: &Cluster<'a>, wanted: &ClusterSpec) {
        for pool in &cluster.pools {
            let size = wanted.pool(&pool.spec.id).map_or(0, |p| p.size);
            let surplus = to_usize(pool.staying.saturating_sub(size));
            let going =
                pool.first_removal_candidates(surplus, &|_| true, &|_| RemovalKey::default());
            let machines = going.into_iter().take(surplus).filter_map(|x| x.machine);
            self.free.extend(machines.filter(|m| !m.locked));
        }
    }

    /// Assigns machines to a cluster's pools and reports the result. The control plane goes first, then the workers by
    /// name.
    pub(crate) fn assign_to_cluster(
        &mut self,
        fleet: &Fleet<'_>,
        cluster: &ClusterSpec,
    ) -> CapacityReport {
        let known = fleet.find_cluster(&cluster.id);
        let known = |pool: &PoolSpec| known.and_then(|c| c.pool(&pool.id));
        let mut order: Vec<(usize, &PoolSpec)> = cluster.pools().enumerate().collect();
        order.stable_sort_by_key(|(_, pool)| {
            (pool.role != PoolRole::ControlPlane, pool.id.as_str())
        });

        // Each count visits every machine, so pools with the same constraints share it.
        let mut counts = BTreeMap::new();
        let mut pools: Vec<(usize, PoolCapacity)> = Vec::new();
        for (place, pool) in order {
            let (live, load) =
                known(pool).map_or((0, BTreeMap::new()), |p| (p.live, node_counts_by_zone(p)));
            let need = pool.size.saturating_sub(live);
            let counted = counts
                .entry(pool.constraints_key())
                .or_insert_with(|| count_machines(fleet, pool));
            let capacity = PoolCapacity {
                pool: pool.id.clone(),
                need,
                available: self.take_machines(pool, need, load),
                ..counted.clone()
            };
            pools.push((place, capacity));
        }

        pools.stable_sort_by_key(|(place, _)| *place);
        let mut pools: Vec<PoolCapacity> = pools.into_iter().map(|(_, p)| p).collect();
        let mut spares = BTreeMap::new();
        for (found, pool) in pools.iter_mut().zip(cluster.pools()) {
            found.spare = *spares
                .entry(pool.constraints_key())
                .or_insert_with(|| self.count_matching_machines(pool));
        }
        CapacityReport {
            enough: pools.iter().all(|p| p.missing() == 0),
            pools,
        }
    }

    /// Assigns up to `need` machines to one pool.
    pub(crate) fn assign_to_pool(
        &mut self,
        fleet: &Fleet<'_>,
        pool: &PoolSpec,
        need: u32,
        load: BTreeMap<String, u32>,
    ) -> PoolCapacity {
        let mut found = count_machines(fleet, pool);
        found.need = need;
        found.available = self.take_machines(pool, need, load);
        found.spare = self.count_matching_machines(pool);
        found
    }

    /// Counts the remaining free machines that match the pool.
    pub(crate) fn count_matching_machines(&self, pool: &PoolSpec) -> u32 {
        to_u32(self.free.iter().filter(|m| m.fits(pool)).count())
    }

    /// Takes up to `need` machines. Prefers the zone with the fewest nodes, then the smallest machine, the fewest
    /// failures and the lowest system ID.
    fn take_machines(
        &mut self,
        pool: &PoolSpec,
        need: u32,
        mut load: BTreeMap<String, u32>,
    ) -> u32 {
        if need == 0 {
            return 0;
        }

        let mut zones: BTreeMap<&str, Vec<&Machine>> = BTreeMap::new();
        for machine in self.free.iter().copied().filter(|m| m.fits(pool)) {
            zones.entry(&machine.zone).or_default().push(machine);
        }

        let failures = |m: &Machine| {
            let known = self.failures.get(m.system_id.as_str());
            known.copied().unwrap_or(0)
        };
        for machines in zones.values_mut() {
            // Sort the best machine last, so that it can be popped.
            machines.stable_sort_by(|a, b| {
                let key = |m: &Machine| (m.cpu, m.mem_mib, m.boot_disk_gb(), failures(m));
                (key(b), &b.system_id).cmp(&(key(a), &a.system_id))
            });
        }

        let mut taken: BTreeSet<&str> = BTreeSet::new();
        for _ in 0..need {
            let left = zones
                .iter_mut()
                .filter(|(_, machines)| !machines.is_empty());
            let had = |zone: &str| load.get(zone).copied().unwrap_or(0);
            let Some((zone, machines)) = left.min_by_key(|(zone, _)| (had(zone), **zone)) else {
                break;
            };
            taken.extend(machines.pop().map(|m| m.system_id.as_str()));
            *load.entry((*zone).to_owned()).or_default() += 1;
        }

        self.free.retain(|m| !taken.contains(m.system_id.as_str()));
        to_u32(taken.len())
    }
}
