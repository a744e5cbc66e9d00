//! Converts a snapshot to the engine's input. Previews and runs share it.

use lifecycle_core::{ClusterSpec, Policy, World, cluster_pool_key};

use super::candidate_machines::{Candidates, UnusableMachines, hide_unusable_machines};
use super::exclusions::{end_exclusions_of_recovered_members, reallocation_exclusion};
use super::history::{History, Horizon};
use super::holds::{Holds, apply_protections};
use super::memory::EngineMemory;
use super::node_input::NodeInput;
use super::successors::find_unusable_successors;
use crate::inventory::machine_from_maas;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::hooks::Hook;
use crate::pools::observe::Observer;
use crate::pools::observe::nodes::workers::Workers;
use crate::pools::observe::pause::is_paused;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::status::count;

pub(crate) struct PlanningInput {
    pub(crate) world: World,
    pub(crate) restrictions: Restrictions,
}

/// The machines that the engine may not allocate or release, with the reasons.
pub(crate) struct Restrictions {
    pub(crate) unusable: UnusableMachines,
    pub(crate) holds: Holds,
}

/// Builds the engine's input, restricted to the machines that each pool can use, must use and must not release.
pub(crate) fn build_planning_input(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
    history: History<'_>,
    horizon: Horizon<'_>,
) -> PlanningInput {
    let mut world = World::new(snapshot.at_ms);
    world.policy = to_policy(ctx, desired, snapshot);
    world.desired.clusters = vec![to_spec(ctx, desired, snapshot, horizon)];
    add_memory(&mut world, snapshot, history.memory);
    add_machines(&mut world, desired, snapshot, history.candidates);

    let unusable = find_unusable_successors(desired, snapshot);
    let members = snapshot.members().filter_map(|(machine, owner)| {
        NodeInput {
            desired,
            snapshot,
            history,
            horizon,
            machine,
            has_release_hook: ctx.hooks.is_registered(Hook::BeforeRelease),
            is_unusable_successor: unusable.contains_key(&machine.system_id),
        }
        .to_node(owner)
    });
    let nodes = members.chain(snapshot.workers.iter().flat_map(Workers::orphaned_nodes));
    world.observed.nodes = nodes
        .filter(|node| desired.is_pool_in_scope(Some(&node.pool)))
        .collect();

    let Observer {
        protections,
        requirements,
        ..
    } = history.observer;
    let unusable = hide_unusable_machines(requirements, desired, snapshot, protections, &mut world);
    let holds = apply_protections(protections, snapshot, &mut world);
    PlanningInput {
        world,
        restrictions: Restrictions { unusable, holds },
    }
}

fn to_policy(ctx: &Context, desired: &DesiredState, snapshot: &Snapshot) -> Policy {
    let mut policy = ctx.policy.clone();
    policy.strict_pause = true;
    policy.timings = Policy::for_machine_pools(snapshot.workers.is_some()).timings;
    if let Some(document) = &desired.document {
        policy.max_concurrent_deploys = document.max_concurrent_deploys;
    }
    policy
}

fn to_spec(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
    horizon: Horizon<'_>,
) -> ClusterSpec {
    let mut spec = desired.spec.clone();
    spec.workers
        .retain(|pool| desired.is_pool_in_scope(Some(&pool.id)));
    if desired.purpose.is_repair() {
        extend_to_current_size(&mut spec, snapshot);
    }

    let calendar = ctx.calendar(desired.document.as_ref());
    spec.maintenance_windows =
        calendar.map(|calendar| calendar.openings(snapshot.at_ms, snapshot.owners.len()));
    spec.paused = matches!(horizon, Horizon::Tick(_)) && is_paused(desired, snapshot);
    spec.resumed_ms = snapshot.stored_times(|member| member.resumed).max();
    spec
}

fn add_memory(world: &mut World, snapshot: &Snapshot, memory: &EngineMemory) {
    let (mut memory, mut record) = memory.to_engine_input();

    end_exclusions_of_recovered_members(snapshot, &mut memory);
    world.memory = memory;

    // Without any machine, provisioning has not started. The resource pool may be empty.
    record.initialized = !snapshot.machines().is_empty();
    record.provisioned_ms = record
        .provisioned_ms
        .or(snapshot.stored_times(|member| member.complete).min());
    world
        .observed
        .clusters
        .insert(snapshot.name.clone(), record);
}

fn add_machines(
    world: &mut World,
    desired: &DesiredState,
    snapshot: &Snapshot,
    candidates: &Candidates,
) {
    for machine in snapshot.machines() {
        let mut observed = machine_from_maas(machine);
        observed.planned = candidates.planned_allocation(&machine.system_id);

        if let Some(owner) = snapshot.owners.get(&machine.system_id) {
            if !desired.is_pool_in_scope(owner.pool.as_ref()) {
                continue;
            }
            observed.owner = Some(owner.clone());
            observed.excluded = reallocation_exclusion(snapshot, machine);
            let node = owner
                .node
                .iter()
                .map(|node| cluster_pool_key(&snapshot.name, node));
            for key in node.chain([machine.system_id.clone()]) {
                world.display_names.insert(key, machine.hostname.clone());
            }
        }
        world.observed.machines.push(observed);
    }
}

/// Extends each pool to its current size and zones, so that the engine only replaces missing machines.
fn extend_to_current_size(spec: &mut ClusterSpec, snapshot: &Snapshot) {
    for pool in &mut spec.workers {
        let machines = snapshot.members().filter(|(machine, owner)| {
            owner.pool.as_ref() == Some(&pool.id)
                && !machine.removed.is_set()
                && !RELEASE_STATUSES.contains(&machine.status)
        });
        let zones =
            machines.map(|(machine, _)| machine.zone.as_ref().map(|zone| zone.name.clone()));
        let zones: Vec<Option<String>> = zones.collect();
        pool.size = pool.size.max(count(zones.iter()));
        if !pool.azs.is_empty() {
            pool.azs.extend(zones.into_iter().flatten());
            pool.azs.sort();
            pool.azs.dedup();
        }
    }
}
