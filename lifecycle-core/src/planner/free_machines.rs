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
pub(super) type RanksByDomain<'a> = BTreeMap<FailureDomain<'a>, Vec<usize>>;

pub(super) struct FreeMachines<'a> {
    /// Best first: responsive BMC, then smallest, then fewest failures, then system ID. An index is called a rank.
    pub(super) ranked: Vec<&'a Machine>,
    /// The ranks of the machines that a plan has named, by cluster and pool ID, in the order of the plan.
    pub(super) planned: BTreeMap<(&'a str, &'a str), BTreeSet<(u32, usize)>>,
    /// The machines as they lie in memory.
    scan_order: Vec<&'a Machine>,
    /// The index of each machine in `scan_order`, by rank.
    scan_indexes: Vec<usize>,
}

impl<'a> FreeMachines<'a> {
    /// Also returns the machines that fit each of the pools, which saves a pass of [`Self::matching`].
    pub(super) fn new(
        fleet: &Fleet<'a>,
        memory: &Memory,
        pools: &[&'a PoolSpec],
    ) -> (Self, Vec<RanksByDomain<'a>>) {
        // The index is sorted by system ID, so these numbers break ties by ID.
        let mut ready: Vec<_> = fleet.index.ready.iter().copied().enumerate().collect();
        ready.sort_unstable_by_key(|(_, machine)| core::ptr::from_ref(*machine));

        let mut keys = vec![None; ready.len()];
        let mut scan_order = Vec::with_capacity(ready.len());
        let mut scan = MatchScan::new(pools, ready.len());
        for (by_id, machine) in ready {
            if is_free(fleet, memory, machine) {
                let known = memory.machines.get(&machine.system_id);
                let failures = to_u32(known.map_or(0, |known| known.failures.len()));
                let key = (machine_preference_key(machine), failures);
                keys[by_id] = Some((key, scan_order.len(), machine.planned.as_ref()));
                scan_order.push(machine);
                scan.add(machine);
            }
        }

        // A fleet has few distinct keys, so a stable sort is much faster than one that also compares the IDs.
        keys.sort_by_key(|entry| entry.map(|(key, ..)| key));
        let mut scan_indexes = Vec::with_capacity(scan_order.len());
        let mut planned: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for (rank, (_, at, place)) in keys.into_iter().flatten().enumerate() {
            scan_indexes.push(at);
            if let Some(place) = place {
                let of_pool = planned.entry((&*place.cluster, &*place.pool)).or_default();
                of_pool.insert((place.position, rank));
            }
        }

        let matching = scan.into_ranks(&scan_indexes);
        let machines = Self {
            ranked: scan_indexes.iter().map(|at| scan_order[*at]).collect(),
            planned,
            scan_order,
            scan_indexes,
        };
        (machines, matching)
    }

    /// Returns the machines that fit the pool.
    pub(super) fn matching(&self, pool: &'a PoolSpec) -> RanksByDomain<'a> {
        let mut scan = MatchScan::new(&[pool], self.scan_order.len());
        for machine in &self.scan_order {
            scan.add(machine);
        }
        scan.into_ranks(&self.scan_indexes)
            .pop()
            .unwrap_or_default()
    }
}

/// Matches machines to pools, and reads each machine once. The lists are in the order in which the machines were added.
struct MatchScan<'a> {
    /// For each pool, whether each machine fits it.
    fits: Vec<(&'a PoolSpec, Vec<bool>)>,
    /// For the first pool with each `spread_by`, the number of each machine's failure domain.
    domains: Vec<(&'a PoolSpec, Vec<u32>)>,
    domain_numbers: BTreeMap<FailureDomain<'a>, u32>,
}

impl<'a> MatchScan<'a> {
    fn new(pools: &[&'a PoolSpec], machines: usize) -> Self {
        let mut scan = Self {
            fits: Vec::with_capacity(pools.len()),
            domains: Vec::new(),
            domain_numbers: BTreeMap::new(),
        };
        for &pool in pools {
            scan.fits.push((pool, Vec::with_capacity(machines)));
            if scan.domains_for(pool).is_none() {
                scan.domains.push((pool, Vec::with_capacity(machines)));
            }
        }
        scan
    }

    fn domains_for(&self, pool: &PoolSpec) -> Option<&[u32]> {
        let mut lists = self.domains.iter();
        let (_, numbers) = lists.find(|(first, _)| first.spread_by == pool.spread_by)?;
        Some(numbers)
    }

    fn add(&mut self, machine: &'a Machine) {
        for (pool, fits) in &mut self.fits {
            fits.push(machine.fits(pool));
        }
        for (pool, numbers) in &mut self.domains {
            let next = to_u32(self.domain_numbers.len());
            let domain = pool.machine_failure_domain(machine);
            numbers.push(*self.domain_numbers.entry(domain).or_insert(next));
        }
    }

    /// Returns the machines that fit each of the pools.
    fn into_ranks(self, scan_indexes: &[usize]) -> Vec<RanksByDomain<'a>> {
        let of_pool = |(pool, fits): &(&PoolSpec, Vec<bool>)| {
            let numbers = self.domains_for(pool).unwrap_or_default();
            let mut lists = vec![Vec::new(); self.domain_numbers.len()];
            for (rank, &at) in scan_indexes.iter().enumerate() {
                if fits[at] {
                    lists[to_usize(numbers[at])].push(rank);
                }
            }

            let mut take = |number: u32| core::mem::take(&mut lists[to_usize(number)]);
            let domains = self.domain_numbers.iter();
            let domains = domains.map(|(domain, number)| (*domain, take(*number)));
            domains.filter(|(_, ranks)| !ranks.is_empty()).collect()
        };
        self.fits.iter().map(of_pool).collect()
    }
}
