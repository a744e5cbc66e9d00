//! The free machines of one decision, ranked for allocation.
//!
//! A large fleet exceeds the CPU cache, so the machines are read in few passes, and in their order in memory.
use crate::fleet::Fleet;
use crate::fleet::capacity::is_free;
use crate::prelude::*;
use crate::{FailureDomain, Machine, Memory, PoolSpec, Power};

/// Whether the BMC is unreachable, then the CPU cores, the memory and the boot disk size.
pub(crate) type MachinePreferenceKey = (bool, u32, u32, u32);

/// Returns the sort key of a free machine. A machine with an unreachable BMC is unlikely to deploy, and the smallest
/// matching machine wastes the least.
pub(crate) fn machine_preference_key(m: &Machine) -> MachinePreferenceKey {
    (m.power == Power::Error, m.cpu, m.mem_mib, m.boot_disk_gb())
}

/// Ranks in ascending order, by failure domain.
type RanksByDomain<'a> = BTreeMap<FailureDomain<'a>, Vec<usize>>;

pub(super) struct FreeMachines<'a> {
    /// Best first: responsive BMC, then smallest, then fewest failures, then system ID. An index is called a rank.
    pub(super) ranked: Vec<&'a Machine>,
    /// The ranks of the machines that a plan has named, by cluster and pool ID, in the order of the plan.
    pub(super) planned: BTreeMap<(&'a str, &'a str), BTreeSet<(u32, usize)>>,
    /// The machines with their ranks, as they lie in memory.
    scan_order: Vec<(usize, &'a Machine)>,
    /// Keyed by the `spread_by` prefix.
    domains: BTreeMap<Option<&'a str>, RanksByDomain<'a>>,
}

impl<'a> FreeMachines<'a> {
    pub(super) fn new(fleet: &Fleet<'a>, memory: &Memory) -> Self {
        // The index is sorted by system ID, so these numbers break ties by ID.
        let mut ready: Vec<_> = fleet.index.ready.iter().copied().enumerate().collect();
        ready.sort_unstable_by_key(|(_, machine)| core::ptr::from_ref(*machine));

        let mut keys = Vec::with_capacity(ready.len());
        let mut scan_order = Vec::with_capacity(ready.len());
        let mut named = Vec::new();
        for (by_id, machine) in ready {
            if is_free(fleet, memory, machine) {
                let known = memory.machines.get(&machine.system_id);
                let failures = known.map_or(0, |known| known.failures.len());
                let at = scan_order.len();
                keys.push((machine_preference_key(machine), failures, by_id, at));
                named.extend(machine.planned.as_ref().map(|place| (place, at)));
                scan_order.push((0, machine));
            }
        }

        keys.sort_unstable();
        let mut ranked = Vec::with_capacity(keys.len());
        for (.., at) in keys {
            let (rank, machine) = &mut scan_order[at];
            *rank = ranked.len();
            ranked.push(*machine);
        }

        let mut planned: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for (place, at) in named {
            let of_pool = planned.entry((&*place.cluster, &*place.pool)).or_default();
            of_pool.insert((place.position, scan_order[at].0));
        }

        Self {
            ranked,
            planned,
            scan_order,
            domains: BTreeMap::new(),
        }
    }

    /// Returns the machines that fit each of the pools.
    pub(super) fn matching(&mut self, pools: &[&'a PoolSpec]) -> Vec<RanksByDomain<'a>> {
        let mut fits: Vec<_> = pools
            .iter()
            .map(|_| vec![false; self.ranked.len()])
            .collect();
        for &(rank, machine) in &self.scan_order {
            for (pool, by_rank) in pools.iter().zip(&mut fits) {
                by_rank[rank] = machine.fits(pool);
            }
        }

        let of_pool = |(pool, by_rank): (&&'a PoolSpec, Vec<bool>)| {
            let fitting = |ranks: &[usize]| {
                ranks
                    .iter()
                    .copied()
                    .filter(|rank| by_rank[*rank])
                    .collect()
            };
            let domains = self.by_domain(pool).iter();
            domains
                .map(|(domain, ranks)| (*domain, fitting(ranks)))
                .collect()
        };
        pools.iter().zip(fits).map(of_pool).collect()
    }

    fn by_domain(&mut self, pool: &'a PoolSpec) -> &RanksByDomain<'a> {
        self.domains
            .entry(pool.spread_by.as_deref())
            .or_insert_with(|| {
                let mut domains = RanksByDomain::new();
                for &(rank, machine) in &self.scan_order {
                    domains
                        .entry(pool.machine_failure_domain(machine))
                        .or_default()
                        .push(rank);
                }
                domains.values_mut().for_each(|ranks| ranks.sort_unstable());
                domains
            })
    }
}
