//! Predicts which machines a cluster allocates and releases. Performs no I/O.
//!
//! Palette and Cluster API send only constraints, and MAAS allocates the smallest machine that meets them.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Machine, MachineStatus, PoolSpec};

use super::forecast::MachineMoves;
use super::usage::Usage;
use crate::{ObservedNode, SavedPlan};

/// `machines` are those of the document's resource pools, and `nodes` those that the cluster has now.
pub(crate) fn predict_moves(
    document: &ClusterDocument,
    plan: &SavedPlan,
    nodes: &[ObservedNode],
    machines: &[Machine],
) -> MachineMoves {
    let mut moves = MachineMoves {
        held: Usage::of_nodes(nodes, machines)
            .machines
            .into_keys()
            .collect(),
        ..MachineMoves::default()
    };
    let leaving = leaving_nodes(document, plan, nodes);
    for node in &leaving {
        let mut listed = machines.iter();
        let listed = listed.find(|it| node.runs_on(&it.system_id, &it.hostname));
        if let Some(system_id) = listed.map(|it| &it.system_id).or(node.system_id.as_ref()) {
            moves.release(system_id);
        }
    }

    let is_free = |it: &&Machine| {
        it.status == MachineStatus::Ready && !it.locked || moves.released.contains(&it.system_id)
    };
    let mut free = Vec::from_iter(machines.iter().filter(is_free));
    free.sort_by_key(|it| {
        (
            u64::from(it.cpu) * 1024 + u64::from(it.mem_mib),
            &it.system_id,
        )
    });

    for pool in document.plan().pools() {
        let staying = nodes
            .iter()
            .filter(|it| it.pool == pool.id && !leaving.contains(it));
        let mut load = BTreeMap::new();
        for zone in staying.filter_map(|it| it.zone.as_deref()) {
            *load.entry(zone).or_default() += 1;
        }

        for _ in 0..count_net_allocations(plan, pool) {
            let Some(machine) = take_machine(&mut free, pool, &load) else {
                break;
            };
            *load.entry(&machine.zone).or_default() += 1;
            moves.allocate(&machine.system_id);
        }
    }
    moves
}

/// A pool that is replaced twice still ends at its size.
fn count_net_allocations(plan: &SavedPlan, pool: &PoolSpec) -> u32 {
    plan.taken.get(&pool.id).map_or(0, |it| pool.size.min(*it))
}

/// Returns the nodes that the plan lists and, of those that the back end may choose, `remove_first` and then any.
fn leaving_nodes<'n>(
    document: &ClusterDocument,
    plan: &SavedPlan,
    nodes: &'n [ObservedNode],
) -> Vec<&'n ObservedNode> {
    let listed = BTreeSet::from_iter(plan.lost.iter().map(|it| &it.uid));
    let (mut leaving, others): (Vec<_>, Vec<_>) =
        nodes.iter().partition(|it| listed.contains(&it.uid));

    for pool in &document.workers {
        let is_named = |node: &ObservedNode| {
            let mut names = pool.remove_first.iter();
            names.any(|it| it.split('.').next() == Some(&node.name))
        };
        let mut candidates =
            Vec::from_iter(others.iter().copied().filter(|it| it.pool == pool.name));
        candidates.sort_by_key(|it| !is_named(it));
        candidates.truncate(plan.chosen.get(&pool.name).map_or(0, |it| *it as usize));
        leaving.extend(candidates);
    }
    leaving
}

/// Removes the first matching machine of the pool's emptiest zone from `free`.
fn take_machine<'m>(
    free: &mut Vec<&'m Machine>,
    pool: &PoolSpec,
    load: &BTreeMap<&str, u32>,
) -> Option<&'m Machine> {
    let zone_load = |machine: &Machine| match pool.azs.is_empty() {
        true => 0,
        false => load.get(&*machine.zone).copied().unwrap_or(0),
    };
    let matching = free.iter().enumerate().filter(|(_, it)| it.fits(pool));
    let (index, _) = matching.min_by_key(|(_, it)| zone_load(it))?;
    Some(free.remove(index))
}
