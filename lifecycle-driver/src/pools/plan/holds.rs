//! The effect of the members' protection on the engine's input.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::planner::reserve_own_machines;
use lifecycle_core::{Millis, Node, PoolSpec, Power, World, cluster_pool_key};
use maas_client::NodeStatus;

use crate::Problem;
use crate::inventory::machine_from_maas;
use crate::pools::observe::protections::Protections;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::annotations::pool_tag;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{RELEASE_STATUSES, is_running};
use crate::pools::store::protection::is_new;
use crate::pools::store::protection::obstacles::{AfterRelease, Obstacle};

/// The engine powers a machine on at most this often, and replaces it if that does not help.
const POWER_ON_INTERVAL_MS: Millis = 3_600_000;

/// The effect of the protection on one plan.
#[derive(Default)]
pub(crate) struct Holds {
    /// System IDs of the machines that return to their pool after a release.
    staying: BTreeSet<String>,
    /// Why members that the plan needs to release must stay.
    held: Vec<Problem>,
}

impl Holds {
    /// Returns why the desired state cannot be reached: members that must leave, but cannot be released.
    pub(crate) fn held(&self) -> &[Problem] {
        &self.held
    }

    /// Whether a member returns to its pool after its release.
    pub(crate) fn will_be_redeployed(&self, machine: &Member) -> bool {
        self.staying.contains(&machine.system_id)
    }
}

/// Tells the engine which members it must not release, and which machines each `same_machine` pool may deploy.
pub(crate) fn apply_protections(
    protections: &Protections,
    snapshot: &Snapshot,
    world: &mut World,
) -> Holds {
    let mut holds = Holds::default();
    let clusters = world.desired.clusters.iter();
    let pools: Vec<PoolSpec> = clusters
        .flat_map(|cluster| cluster.workers.clone())
        .collect();
    let mut nodes_by_pool: BTreeMap<&str, Vec<(usize, &Member)>> = BTreeMap::new();
    for (position, node) in world.observed.nodes.iter().enumerate() {
        let member = node.system_id.as_deref().and_then(|id| snapshot.member(id));
        if let Some((machine, owner)) = member
            && let Some(pool) = &owner.pool
            && !RELEASE_STATUSES.contains(&machine.status)
        {
            nodes_by_pool
                .entry(pool)
                .or_default()
                .push((position, machine));
        }
    }

    for pool in &pools {
        let nodes = nodes_by_pool.remove(&*pool.id).unwrap_or_default();
        holds
            .held
            .extend(hold_members(protections, pool, &nodes, snapshot, world));

        if pool.size > 0
            && protections
                .lists
                .has_read(&pool_tag(&protections.settings.name, &pool.id))
        {
            let own = own_machines(protections, &pool.id, snapshot, world);
            let mut staying = reserve_own_machines(world, &pool.id, &own);
            staying.retain(|id| {
                snapshot
                    .machine(id)
                    .is_some_and(|machine| protections.of(machine, machine.pool_name()).stays)
            });
            holds.staying.append(&mut staying);
        }
    }

    holds
}

/// Makes the engine skip the members that have an [`Obstacle`], as it skips locked members. Returns the problems of
/// those that must leave. `nodes` has the position in `world` of each member's node.
fn hold_members(
    protections: &Protections,
    pool: &PoolSpec,
    nodes: &[(usize, &Member)],
    snapshot: &Snapshot,
    world: &mut World,
) -> Vec<Problem> {
    let mut held = Vec::new();
    let members = snapshot.pool_members(&pool.id);
    let members = members.filter(|member| !RELEASE_STATUSES.contains(&member.status));
    let has_surplus = members.count() > pool.size as usize;

    let mut optional = Vec::new();
    let mut skipped = 0;
    for &(position, machine) in nodes {
        let node = &mut world.observed.nodes[position];
        if machine.locked || machine.is_in_maintenance || node.out_of_service.is_some() {
            skipped += 1;
            continue;
        }

        if !machine.joined.is_set() {
            // `keep_disks` may have changed since the allocation, and MAAS can hide a disk only on a Ready machine.
            let has_exposed_disks = || {
                protections
                    .of(machine, &pool.id)
                    .identify_disks(machine)
                    .is_ok_and(|selection| !selection.listed.is_empty())
            };
            if machine.status == NodeStatus::Allocated && has_exposed_disks() {
                node.must_go
                    .get_or_insert_with(|| "its kept disks are not hidden yet".to_owned());
            }
            continue;
        }

        let is_due = must_leave(node, pool);
        let must_return = pool.size > 0 && (is_due || !is_running(machine));
        let protection = protections.of(machine, &pool.id);
        let is_vm_host = protections.is_vm_host(machine);
        let after = AfterRelease::redeploy_if(must_return);
        let Some(obstacle) = Obstacle::find(machine, &protection, is_vm_host, after) else {
            continue;
        };

        // The engine does not power on a machine that it skips.
        let memory = world
            .memory
            .nodes
            .get(&cluster_pool_key(&node.cluster, &node.id));
        let powered_on_ms = memory.and_then(|memory| memory.power_on_ms);
        let may_power_on =
            powered_on_ms.is_none_or(|at| snapshot.at_ms - at >= POWER_ON_INTERVAL_MS);
        let is_staying = !is_due && !has_surplus;
        let will_power_on = machine_from_maas(machine).power == Power::Off && may_power_on;
        if is_staying && will_power_on {
            continue;
        }

        node.must_stay = Some(obstacle.describe().to_owned());
        node.facts.release_held = true;
        if is_due {
            held.push(obstacle.to_problem(machine));
        } else {
            optional.push(obstacle.to_problem(machine));
        }
    }

    // A scale-down removes other members instead, as long as there are any.
    if skipped + optional.len() > pool.size as usize {
        held.append(&mut optional);
    }
    held
}

/// Returns the machines that fill the pool now, or will return to it.
fn own_machines(
    protections: &Protections,
    pool: &str,
    snapshot: &Snapshot,
    world: &World,
) -> BTreeSet<String> {
    let tag = pool_tag(&protections.settings.name, pool);
    let failed = world
        .observed
        .nodes
        .iter()
        .filter(|node| node.failed.is_some());
    let failed: BTreeSet<&String> = failed.filter_map(|node| node.system_id.as_ref()).collect();

    let is_own = |machine: &&Member| {
        let owner = snapshot.owners.get(&machine.system_id);
        let is_tagged = machine.has_pool_tag(&tag);
        // A controller may have stopped between allocating a tagged machine and annotating it.
        let is_in_pool = match owner.and_then(|owner| owner.pool.as_deref()) {
            Some(name) => name == pool,
            None => is_tagged,
        };
        if !is_in_pool {
            return false;
        }

        let protection = protections.of(machine, pool);
        if owner.is_none() || RELEASE_STATUSES.contains(&machine.status) {
            let is_leaving = protection.stored.as_ref().is_some_and(|list| list.leaving);
            return protection.stays && is_tagged && !is_leaving;
        }

        let has_failed = failed.contains(&machine.system_id)
            || machine.status == NodeStatus::FailedDeployment
            || machine.leaving.is_set();
        protection.stays || protection.same_machine && is_new(machine) && !has_failed
    };

    let own = snapshot.machines().iter().filter(is_own);
    own.map(|machine| machine.system_id.clone()).collect()
}

/// Whether the engine would release this member even if the pool kept its size.
fn must_leave(node: &Node, pool: &PoolSpec) -> bool {
    let is_in_other_zone = |zone: &String| !pool.azs.is_empty() && !pool.azs.contains(zone);
    pool.size == 0
        || node.must_go.is_some()
        || node
            .revision
            .as_ref()
            .is_some_and(|revision| *revision != pool.revision)
        || node.zone.as_ref().is_some_and(is_in_other_zone)
}
