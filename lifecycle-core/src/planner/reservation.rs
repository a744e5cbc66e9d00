//! Reservations for pools that redeploy their own machines.
//!
//! Such a pool must not fill a gap with a free machine while one of its own is about to return. So exactly `size`
//! machines are reserved for it: its own, and as many free machines as it needs to grow.
use crate::fleet::index::active_exclusion_reason;
use crate::fleet::node::{Phase, filter_nodes};
use crate::fleet::{Fleet, NodeView, Pool, SyntheticSpecs};
use crate::planner::DecisionDraft;
use crate::planner::allocator::Allocator;
use crate::prelude::*;
use crate::{Drain, Machine, MachineStatus, Planner, PoolSpec, World};

/// Restricts a worker pool to its own machines, so that a released machine is deployed again instead of another one.
///
/// `own` has the system IDs of the pool's machines, whether they are in use, being released or Ready. Returns those
/// that stay. The others are the surplus of a scale-down.
#[doc(hidden)]
pub fn reserve_own_machines(
    world: &mut World,
    pool: &str,
    own: &BTreeSet<String>,
) -> BTreeSet<String> {
    let Some(spec) = find_spec(world, pool) else {
        return BTreeSet::new();
    };

    let is_excluded =
        |machine: &Machine| active_exclusion_reason(&world.memory, machine, world.now_ms).is_some();
    let machines = world.observed.machines.iter();
    let machines =
        machines.filter(|machine| own.contains(&machine.system_id) && !is_excluded(machine));
    let machines: Vec<&Machine> = machines.collect();
    let mut staying: BTreeSet<String> = machines
        .iter()
        .map(|machine| machine.system_id.clone())
        .collect();

    let size = to_usize(spec.size);
    let mut added = Vec::new();
    if machines.len() > size {
        for system_id in choose_surplus(world, pool, &machines, machines.len() - size) {
            staying.remove(&system_id);
        }
    } else if machines.len() < size {
        if machines.is_empty() {
            return staying;
        }
        let missing;
        (added, missing) = choose_free_machines(world, pool, &machines);
        // With too few free machines, none can displace a machine that the pool already has. A reservation would only
        // obscure the shortage.
        if added.len() < missing && machines.iter().all(|machine| machine.fits(spec)) {
            return staying;
        }
    }

    let reservation = Some(format!("pool \"{pool}\""));
    let reserved: BTreeSet<&String> = staying.iter().chain(&added).collect();
    for machine in &mut world.observed.machines {
        if reserved.contains(&machine.system_id) {
            machine.reservation.clone_from(&reservation);
        }
    }

    let clusters = world.desired.clusters.iter_mut();
    for spec in clusters.flat_map(|cluster| &mut cluster.workers) {
        if spec.id == pool {
            spec.reservation.clone_from(&reservation);
        }
    }

    staying
}

fn find_spec<'w>(world: &'w World, pool: &str) -> Option<&'w PoolSpec> {
    world
        .desired
        .clusters
        .iter()
        .find_map(|cluster| cluster.pool(pool))
}

fn find_pool<'f, 'a>(fleet: &'f Fleet<'a>, pool: &str) -> Option<&'f Pool<'a>> {
    let mut pools = fleet.clusters.iter().flat_map(|cluster| &cluster.pools);
    pools.find(|candidate| candidate.spec.id == pool)
}

/// Returns the free machines that the allocator would choose beside the pool's own, and how many the pool needs.
fn choose_free_machines(world: &World, pool: &str, own: &[&Machine]) -> (Vec<String>, usize) {
    let synthetic = SyntheticSpecs::new(world);
    let fleet = Fleet::new(world, &synthetic, Planner::Engine);
    let Some(pool) = find_pool(&fleet, pool) else {
        return (Vec::new(), 0);
    };
    // A member that must leave but is skipped still counts, because its replacement would displace another machine of
    // the pool.
    let skipped = filter_nodes(&pool.nodes, |node| {
        node.left_alone.is_some()
            && node.phase.is_live_and_not_draining()
            && own
                .iter()
                .all(|machine| node.system_id() != Some(&machine.system_id))
    });
    let count = to_usize(pool.size).saturating_sub(own.len() + skipped.len());
    let mut draft = DecisionDraft::new(world.now_ms, 0, world.names());
    draft.memory = world.memory.clone();
    let chosen = Allocator::new(&fleet, &draft).choose_for_spread(pool, own, count);
    (
        chosen
            .into_iter()
            .map(|machine| machine.system_id.clone())
            .collect(),
        count,
    )
}

/// Returns the `count` machines that a scale-down removes.
///
/// The choice must not change while drains start and end, or while a failed machine is released. Otherwise the run would
/// remove other machines than its plan named.
fn choose_surplus(world: &World, pool: &str, own: &[&Machine], count: usize) -> Vec<String> {
    let mut at_rest = world.clone();
    let mut draining = BTreeSet::new();
    for node in &mut at_rest.observed.nodes {
        if core::mem::take(&mut node.drain) != Drain::default() {
            node.cordoned = false;
            draining.extend(node.system_id.clone());
        }
    }

    let synthetic = SyntheticSpecs::new(&at_rest);
    let fleet = Fleet::new(&at_rest, &synthetic, Planner::Engine);
    let Some(pool) = find_pool(&fleet, pool) else {
        return Vec::new();
    };

    let mut unfinished = filter_nodes(&pool.nodes, |node| node.phase.is_creating());
    unfinished.stable_sort_by_key(|node| core::cmp::Reverse((node.created_ms, node.id)));
    let discarded = filter_nodes(&pool.nodes, |node| {
        matches!(node.phase, Phase::Discarded | Phase::Leaving)
    });
    let ids = |nodes: Vec<&NodeView<'_>>| -> Vec<String> {
        let ids = nodes.into_iter().filter_map(NodeView::system_id);
        ids.map(str::to_owned).collect()
    };
    let victims = ids(pool.removal_candidates(|_| true)).into_iter();
    let (draining, idle): (Vec<_>, Vec<_>) = victims.partition(|id| draining.contains(id));

    let with_status = |matches: fn(MachineStatus) -> bool| {
        let machines = own.iter().filter(move |machine| matches(machine.status));
        machines.map(|machine| machine.system_id.clone())
    };

    let order = draining
        .into_iter()
        .chain(with_status(|status| status == MachineStatus::Ready))
        .chain(with_status(MachineStatus::is_returning))
        .chain(ids(discarded))
        .chain(ids(unfinished))
        .chain(idle);
    let own: BTreeSet<&String> = own.iter().map(|machine| &machine.system_id).collect();
    order.filter(|id| own.contains(id)).take(count).collect()
}
