//! Decides whether the free machines and addresses cover several documents at once.
//!
//! MAAS and Palette choose the machines, so every bound here holds for the worst choice.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Machine, PoolSpec};

use super::footprint::{Footprint, Need, count_fitting};
use crate::status::count;

/// The free machines and addresses at one moment.
#[derive(Clone, Debug, Default)]
pub(crate) struct Capacity {
    pub(crate) free: Vec<Machine>,
    /// The machines that MAAS is releasing or erasing. They are not free, but documents may compete for them.
    pub(crate) releasing: Vec<Machine>,
    /// The machines that each running document holds, by its position.
    pub(crate) holdings: BTreeMap<usize, Vec<Machine>>,
    /// By the engine's ID of the subnet.
    pub(crate) subnets: BTreeMap<String, SubnetCapacity>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct SubnetCapacity {
    pub(crate) cidr: String,
    pub(crate) free_addresses: u32,
    /// The system IDs of the free machines that take an address here when they are deployed.
    pub(crate) machines: BTreeSet<String>,
}

/// Something of which too little is free.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Shortage {
    /// Such as `machines for pool "workers" of "shop"`.
    pub(crate) resource: String,
    pub(crate) free: u32,
    pub(crate) needed: u32,
}

/// A document and its position.
pub(super) type Entry<'a> = (usize, &'a Footprint);

/// The document that is to start, and those that it could get in the way of.
pub(super) struct Rivals<'a> {
    pub(super) candidate: Entry<'a>,
    pub(super) running: &'a [Entry<'a>],
    /// The earlier documents that have not started.
    pub(super) overtaken: &'a [Entry<'a>],
}

/// The most that one document can take from the free machines that fit a pool.
#[derive(Clone, Copy, Default)]
struct Draw {
    /// At any moment of its run.
    peak: u32,
    /// When it has finished.
    lasting: u32,
}

impl Capacity {
    /// Returns why the candidate must wait. A shortage that no other document causes or ends is no reason: the
    /// candidate's own plan reports that.
    pub(super) fn find_shortage(&self, rivals: &Rivals<'_>) -> Option<Shortage> {
        self.check_candidate(rivals)
            .or_else(|| self.check_running(rivals))
            .or_else(|| self.check_overtaken(rivals))
            .or_else(|| self.check_addresses(rivals))
    }

    /// Predicts the free machines after a document has finished.
    pub(super) fn settle(&mut self, document: &Footprint) {
        let mut released = document.leaving.clone();
        let replaced: u32 = document.needs.iter().map(|need| need.replacements).sum();
        released.truncate((document.releases + replaced.min(document.allocations)) as usize);
        self.free.append(&mut released);

        let mut remaining = document.allocations;
        for need in &document.needs {
            for _ in 0..remaining.min(need.growth + need.replacements) {
                // The most recently released machine stands for the one that a rolling update reuses.
                if let Some(position) = self
                    .free
                    .iter()
                    .rposition(|machine| machine.fits(&need.required))
                {
                    self.free.remove(position);
                    remaining -= 1;
                }
            }
        }
    }

    fn check_candidate(&self, rivals: &Rivals<'_>) -> Option<Shortage> {
        let (_, candidate) = rivals.candidate;
        candidate.needs.iter().find_map(|need| {
            let pool = &need.required;
            let supply = self.supply(pool, rivals);
            let mut running = rivals.running.iter();
            let mut others = rivals.running.iter().chain(rivals.overtaken);
            let is_shared = running.any(|(_, other)| draw(other, pool, &supply).peak > 0)
                || others.any(|(_, other)| count_fitting(&other.leaving, pool) > 0);

            let needed = self.joint_peak(pool, &supply, rivals).max(1);
            self.shortage(candidate, need, needed).filter(|_| is_shared)
        })
    }

    fn check_running(&self, rivals: &Rivals<'_>) -> Option<Shortage> {
        needs_of(rivals.running).find_map(|(owner, need)| {
            let pool = &need.required;
            let supply = self.supply(pool, rivals);
            let is_shared = draw(rivals.candidate.1, pool, &supply).peak > 0;

            let needed = self.joint_peak(pool, &supply, rivals);
            self.shortage(owner, need, needed).filter(|_| is_shared)
        })
    }

    /// The verdict assumed the order of the documents, so a later one must not keep a machine that an earlier one needs.
    fn check_overtaken(&self, rivals: &Rivals<'_>) -> Option<Shortage> {
        needs_of(rivals.overtaken).find_map(|(owner, need)| {
            let pool = &need.required;
            let supply = self.supply(pool, rivals);
            let kept = draw(rivals.candidate.1, pool, &supply).lasting;
            if kept == 0 {
                return None;
            }

            let others = rivals.running.iter().chain(rivals.overtaken);
            let kept_by_others: u32 = others
                .map(|(_, other)| draw(other, pool, &supply).lasting)
                .sum();
            let own = draw(owner, pool, &supply);
            self.shortage(owner, need, kept + kept_by_others + own.peak - own.lasting)
        })
    }

    fn check_addresses(&self, rivals: &Rivals<'_>) -> Option<Shortage> {
        self.subnets.iter().find_map(|(id, subnet)| {
            let peak = |document: &Footprint| {
                let linked = self
                    .free
                    .iter()
                    .filter(|machine| subnet.machines.contains(&machine.system_id));
                let linked: Vec<&Machine> = linked.collect();
                let needs = document.needs.iter();
                let needs =
                    needs.filter(|need| linked.iter().any(|machine| machine.fits(&need.sent)));
                let [growth, replacements] = needs.fold([0, 0], |[growth, replacements], need| {
                    [growth + need.growth, replacements + need.replacements]
                });
                let named = document.addresses.get(id).copied().unwrap_or(0);
                named.max(growth + replacements.min(document.surge))
            };

            let own = peak(rivals.candidate.1);
            let others: u32 = rivals.running.iter().map(|(_, other)| peak(other)).sum();
            let is_short = own > 0 && others > 0 && own + others > subnet.free_addresses;
            is_short.then(|| Shortage {
                resource: format!("addresses in subnet {}", subnet.cidr),
                free: subnet.free_addresses,
                needed: own + others,
            })
        })
    }

    /// Returns the machines that fit `pool`, and that are free at some time while the documents run.
    fn supply<'a>(&'a self, pool: &PoolSpec, rivals: &Rivals<'a>) -> Vec<&'a Machine> {
        let documents = rivals.running.iter().chain([&rivals.candidate]);
        let leaving = documents.flat_map(|(_, document)| &document.leaving);
        let machines = self.free.iter().chain(&self.releasing).chain(leaving);
        machines.filter(|machine| machine.fits(pool)).collect()
    }

    /// Returns how many more machines that fit `pool` the running documents and the candidate can hold at once.
    fn joint_peak(&self, pool: &PoolSpec, supply: &[&Machine], rivals: &Rivals<'_>) -> u32 {
        let running = rivals.running.iter().map(|(index, document)| {
            let peak = draw(document, pool, supply).peak;
            peak.saturating_sub(self.count_gained(*index, document, pool))
        });
        running.sum::<u32>() + draw(rivals.candidate.1, pool, supply).peak
    }

    /// Returns the part of its peak that a running document has already allocated.
    fn count_gained(&self, index: usize, document: &Footprint, pool: &PoolSpec) -> u32 {
        let Some(machines) = self.holdings.get(&index) else {
            return 0;
        };
        let is_held = |old: &Machine| {
            machines
                .iter()
                .any(|machine| machine.system_id == old.system_id)
        };

        let allocated = machines
            .iter()
            .filter(|machine| !document.held.contains(&machine.system_id));
        let returned = document.needs.iter().flat_map(|need| &need.returning);
        let returned = returned.filter(|machine| !is_held(machine));
        count_fitting(allocated, pool).saturating_sub(count_fitting(returned, pool))
    }

    fn shortage(&self, owner: &Footprint, need: &Need, needed: u32) -> Option<Shortage> {
        let free = count_fitting(&self.free, &need.required);
        (free < needed).then(|| Shortage {
            resource: format!(
                "machines for pool \"{}\" of \"{}\"",
                need.required.id, owner.name
            ),
            free,
            needed,
        })
    }
}

fn needs_of<'a>(documents: &'a [Entry<'a>]) -> impl Iterator<Item = (&'a Footprint, &'a Need)> {
    documents
        .iter()
        .flat_map(|(_, document)| document.needs.iter().map(move |need| (*document, need)))
}

/// Returns what `document` can take from `supply`, which are the machines that fit `pool`.
fn draw(document: &Footprint, pool: &PoolSpec, supply: &[&Machine]) -> Draw {
    let can_allocate = |need: &&Need| {
        need.required == *pool || supply.iter().any(|machine| machine.fits(&need.sent))
    };
    let needs: Vec<&Need> = document.needs.iter().filter(can_allocate).collect();
    let reachable = supply
        .iter()
        .filter(|machine| needs.iter().any(|need| machine.fits(&need.sent)));
    let reachable = count(reachable);

    let all: u32 = needs
        .iter()
        .map(|need| need.growth + need.replacements)
        .sum();
    let lasting: u32 = needs
        .iter()
        .map(|need| need.growth + need.count_unreturned(pool))
        .sum();
    let peak = all.min(lasting + document.surge);
    // A pool with these constraints needs its machines, however few there are.
    let is_needed = needs.iter().any(|need| need.required == *pool);
    let limit = if is_needed {
        document.allocations
    } else {
        reachable.min(document.allocations)
    };
    Draw {
        peak: peak.min(limit),
        lasting: lasting.min(limit),
    }
}
