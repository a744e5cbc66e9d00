//! Predicts which machines a cluster allocates and releases. Performs no I/O.
//!
//! Palette and Cluster API send only constraints, and MAAS allocates the smallest machine that meets them.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Machine, MachineStatus, PoolSpec};

use super::forecast::MachineMoves;
use super::usage::Usage;
use crate::ObservedNode;
use crate::plan::operation_plan::OperationPlan;

/// `machines` are those of the document's resource pools, and `nodes` those that the cluster has now.
pub(crate) fn predict_moves(
    document: &ClusterDocument,
    plan: &OperationPlan,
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
        let listed = listed.find(|machine| node.runs_on(&machine.system_id, &machine.hostname));
        if let Some(system_id) = listed
            .map(|machine| &machine.system_id)
            .or(node.system_id.as_ref())
        {
            moves.release(system_id);
        }
    }

    let is_free = |machine: &&Machine| {
        machine.status == MachineStatus::Ready && !machine.locked
            || moves.released.contains(&machine.system_id)
    };
    let mut free: Vec<_> = machines.iter().filter(is_free).collect();
    free.sort_by_key(|machine| {
        (
            u64::from(machine.cpu) * 1024 + u64::from(machine.mem_mib),
            &machine.system_id,
        )
    });

    for pool in document.plan().pools() {
        let staying = nodes
            .iter()
            .filter(|node| node.pool == pool.id && !leaving.contains(node));
        let mut load = BTreeMap::new();
        for zone in staying.filter_map(|node| node.zone.as_deref()) {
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
fn count_net_allocations(plan: &OperationPlan, pool: &PoolSpec) -> u32 {
    plan.taken
        .get(&pool.id)
        .map_or(0, |taken| pool.size.min(*taken))
}

/// Returns the nodes that the plan lists and, of those that the back end may choose, `remove_first` and then any.
fn leaving_nodes<'n>(
    document: &ClusterDocument,
    plan: &OperationPlan,
    nodes: &'n [ObservedNode],
) -> Vec<&'n ObservedNode> {
    let listed: BTreeSet<_> = plan.lost.iter().map(|resource| &resource.uid).collect();
    let (mut leaving, others): (Vec<_>, Vec<_>) =
        nodes.iter().partition(|node| listed.contains(&node.uid));

    for pool in &document.workers {
        let is_named = |node: &ObservedNode| {
            let mut names = pool.remove_first.iter();
            names.any(|name| name.split('.').next() == Some(&node.name))
        };
        let mut candidates: Vec<_> = others
            .iter()
            .copied()
            .filter(|node| node.pool == pool.name)
            .collect();
        candidates.sort_by_key(|node| !is_named(node));
        candidates.truncate(
            plan.chosen
                .get(&pool.name)
                .map_or(0, |count| *count as usize),
        );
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
    let zone_load = |machine: &Machine| {
        if pool.azs.is_empty() {
            0
        } else {
            load.get(&*machine.zone).copied().unwrap_or(0)
        }
    };
    let matching = free
        .iter()
        .enumerate()
        .filter(|(_, machine)| machine.fits(pool));
    let (index, _) = matching.min_by_key(|(_, machine)| zone_load(machine))?;
    Some(free.remove(index))
}
