//! Converts a snapshot to the engine's input. Performs no I/O.

use lifecycle_core::{
    ClusterSpec, Desired, Drain, DrainBy, DrainState, Exclusion, MachineStatus, MassFailure,
    Millis, Node, Owner, Plan, Policy, Tri, Verb, World, cluster_pool_key,
};
use maas_client::NodeStatus;

use super::candidate_machines::UnusableMachines;
use super::context::Context;
use super::desired_state::DesiredState;
use super::nodes::ambiguity::find_ambiguity;
use super::nodes::workers::Workers;
use super::pause::is_paused;
use super::protection::state::Holds;
use super::readiness::AWAITS_HOOK;
use super::reconcile_state::ReconcileState;
use super::revision::effective_revision;
use super::skipped_machines::has_pending_step;
use super::snapshot::{Snapshot, Unready};
use super::store::annotations::EXCLUSION_MS;
use super::store::lease::is_lease_alive;
use super::store::member::Member;
use super::store::ownership::{RELEASE_STATUSES, is_rejoining, is_running, power_on_obstacle};
use crate::inventory::to_engine_machine;
use crate::status::count;

fn unready_reason(unready: &Unready) -> String {
    format!("it is not ready: {}", unready.reason)
}

fn service_reason(machine: &Member, now_ms: Millis) -> &'static str {
    match machine.job.as_ref() {
        Some(job) if !is_lease_alive(&job.holder, job.renewed_ms, now_ms) => {
            "being restarted or tested by a `service` run that has stopped and must be repeated"
        }
        _ => "being restarted or tested",
    }
}

pub(crate) struct PlanningInput {
    pub(crate) world: World,
    pub(crate) restrictions: Restrictions,
}

/// The machines that the engine's input withholds, with the reasons.
pub(crate) struct Restrictions {
    unusable: UnusableMachines,
    pub(crate) holds: Holds,
}

impl Restrictions {
    pub(crate) fn apply(self, state: &mut ReconcileState) {
        state.candidates.set_unusable(self.unusable);
        state.protections.set_holds(self.holds);
    }
}

/// The time for which the engine plans.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Horizon {
    Now,
    /// When a run can start: the pools have been resumed, and pending steps have ended.
    Preview,
}

/// Builds the engine's input, restricted to the machines that each pool can use, must use and must not release.
/// Previews and runs share it.
pub(crate) fn build_planning_input(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
    state: &ReconcileState,
    horizon: Horizon,
) -> PlanningInput {
    let (document, mut spec) = (desired.document.as_ref(), desired.spec.clone());
    spec.paused = horizon == Horizon::Now && is_paused(desired, snapshot);
    spec.workers
        .retain(|pool| desired.is_pool_in_scope(Some(&pool.id)));
    if desired.purpose.is_repair() {
        extend_to_current_size(&mut spec, snapshot);
    }
    spec.maintenance_windows = ctx
        .calendar(document)
        .map(|it| it.openings(snapshot.at_ms, snapshot.owners.len()));
    let mut world = to_world(ctx, desired, spec, snapshot, state, horizon);
    if let Some(document) = document {
        world.policy.max_concurrent_deploys = document.max_concurrent_deploys;
    }
    let unusable =
        state
            .candidates
            .hide_unusable_machines(desired, snapshot, &state.protections, &mut world);
    let holds = state
        .protections
        .apply_to_planning_input(snapshot, &mut world);
    PlanningInput {
        world,
        restrictions: Restrictions { unusable, holds },
    }
}

fn to_world(
    ctx: &Context,
    desired: &DesiredState,
    spec: ClusterSpec,
    snapshot: &Snapshot,
    state: &ReconcileState,
    horizon: Horizon,
) -> World {
    let mut world = World::new(snapshot.at_ms);
    world.policy = ctx.policy.clone();
    world.policy.timings = Policy::for_machine_pools(snapshot.workers.is_some()).timings;
    let (memory, mut record) = state.memory.to_engine_input();
    world.memory = memory;
    for machine in snapshot.machines() {
        let mut observed = to_engine_machine(machine);
        observed.owner = snapshot.owners.get(&machine.system_id).cloned();
        observed.planned = state.candidates.planned_allocation(&machine.system_id);
        if let Some(owner) = &observed.owner {
            if !desired.is_pool_in_scope(owner.pool.as_ref()) {
                continue;
            }
            let pool = owner.pool.as_ref().and_then(|it| spec.pool(it));
            let must_leave = machine.removed.is_set() || pool.is_none_or(|it| it.size == 0);
            // The engine never releases a machine in the status Failed testing.
            if must_leave && machine.has_failed_repair_tests() {
                observed.status = MachineStatus::Deployed;
            }
            observed.excluded = reallocation_exclusion(snapshot, machine);
            // The replacement that excluded this member was blocked, and is no longer needed.
            if observed.excluded.is_none()
                && is_healthy_and_staying(snapshot, machine)
                && let Some(memory) = world.memory.machines.get_mut(&machine.system_id)
                && memory.excluded.take().is_some()
            {
                memory.quarantined_until_ms = None;
            }
        }
        world.observed.machines.push(observed);
    }
    for (machine, owner) in snapshot.members() {
        let node = owner.node.iter();
        let node = node.map(|node| cluster_pool_key(&snapshot.name, node));
        for key in node.chain([machine.system_id.clone()]) {
            world.display_names.insert(key, machine.hostname.clone());
        }
    }
    let members = snapshot.members();
    let nodes = members.filter_map(|(machine, owner)| {
        to_engine_node(desired, snapshot, machine, owner, state, horizon)
    });
    let leftover = snapshot.workers.iter().flat_map(Workers::orphaned_nodes);
    world.observed.nodes = nodes
        .chain(leftover)
        .filter(|it| desired.is_pool_in_scope(Some(&it.pool)))
        .collect();

    // Without any machine, provisioning has not started. The resource pool may be empty.
    record.initialized = !snapshot.machines().is_empty();
    let completed_ms = snapshot.stored_times(|it| it.complete).min();
    record.provisioned_ms = record.provisioned_ms.or(completed_ms);
    world.observed.clusters.insert(spec.id.clone(), record);
    let spec = ClusterSpec {
        resumed_ms: snapshot.stored_times(|it| it.resumed).max(),
        ..spec
    };
    if let Some(resumed_ms) = spec.resumed_ms.filter(|_| is_outage_permanent(snapshot)) {
        // A blocked plan stores no open circuit breaker, so `resume` would have none to override.
        let memory = world.memory.clusters.entry(spec.id.clone()).or_default();
        memory.mass_failure.get_or_insert(MassFailure {
            since_ms: resumed_ms,
            clear: 0,
            as_of_ms: snapshot.at_ms,
        });
    }
    world.desired = Desired {
        clusters: vec![spec],
        ..Desired::default()
    };
    world
}

/// Whether the circuit breaker could open only because of members that have no system left to boot.
fn is_outage_permanent(snapshot: &Snapshot) -> bool {
    const MIN_MASS_FAILURE: usize = 3;
    let failed = snapshot
        .member_machines()
        .filter(|it| it.joined.is_set() && snapshot.health_failure(it).is_some());
    let (unbootable, others): (Vec<_>, Vec<_>) =
        failed.partition(|it| power_on_obstacle(it).is_some());
    !unbootable.is_empty() && others.len() < MIN_MASS_FAILURE
}

fn is_healthy_and_staying(snapshot: &Snapshot, machine: &Member) -> bool {
    is_running(machine)
        && machine.joined.is_set()
        && !machine.leaving.is_set()
        && !snapshot.unready.contains_key(&machine.system_id)
        && machine.repair.leaving_step().is_none()
}

/// Returns why the pools must not allocate a departing machine again, and until when.
fn reallocation_exclusion(snapshot: &Snapshot, machine: &Member) -> Option<Exclusion> {
    let exclusion = |reason: String, since: Millis| Exclusion {
        why: reason,
        until_ms: since.saturating_add(EXCLUSION_MS),
    };
    if let Some(since) = machine.removed.at_ms() {
        return Some(exclusion(machine.removal_reason(), since));
    }
    let unready = snapshot.unready.get(&machine.system_id);
    let unready = unready.filter(|it| it.needs_different_machine())?;
    Some(exclusion(unready_reason(unready), snapshot.at_ms))
}

fn to_engine_node(
    desired: &DesiredState,
    snapshot: &Snapshot,
    machine: &Member,
    owner: &Owner,
    state: &ReconcileState,
    horizon: Horizon,
) -> Option<Node> {
    let mut node = Node::new(&snapshot.name, owner.pool.as_ref()?, owner.node.as_ref()?);
    let observed = to_engine_machine(machine);
    node.system_id = Some(machine.system_id.clone());
    let unready = snapshot.unready.get(&machine.system_id);
    let ambiguity = find_ambiguity(snapshot, &machine.system_id);
    // A machine whose Node is uncertain may be ready, so its deadlines do not apply.
    let timed = unready.filter(|_| ambiguity.is_none());
    let overdue = timed.filter(|it| it.must_be_replaced());
    let incident = &machine.repair;
    node.must_go = if machine.removed.is_set() {
        Some(machine.removal_reason())
    } else if incident.leaving_step().is_some() {
        Some(incident.reason.clone())
    } else {
        overdue.map(unready_reason)
    };
    node.revision = effective_revision(machine, desired).map(str::to_owned);
    node.joined_ms = machine.joined.at_ms();
    // A machine that has joined is replaced through `must_go`, not marked as failed.
    let is_new = node.joined_ms.is_none();
    node.failed = if !is_new {
        None
    } else if state.candidates.has_given_up_deploying(&machine.system_id) {
        Some("MAAS refuses to deploy it".to_owned())
    } else {
        let overdue = timed.filter(|it| it.is_overdue(snapshot.at_ms));
        overdue.map(unready_reason)
    };
    // A new machine's deadline starts at its deployment, because no controller may have run since its allocation.
    // A ready machine has no deadline. It needs its final age, by which a plan selects the machines to remove.
    let has_deadline = is_new && !(is_running(machine) && unready.is_none());
    let since = if has_deadline {
        machine.started
    } else {
        machine.created
    };
    node.created_ms = since.at_ms().unwrap_or(snapshot.at_ms);
    node.zone = Some(observed.zone);
    let workers = snapshot.workers.as_ref();
    let has_node = || workers.is_some_and(|it| it.has_node(&machine.system_id));
    // Without Kubernetes, a released machine leaves no Node to delete.
    node.object = !observed.status.is_returning() || has_node();
    let awaits_hook = snapshot.has_ready_results && is_running(machine) && is_rejoining(machine);
    node.ready = Tri::from(is_running(machine) && unready.is_none() && !awaits_hook);
    node.rejoining = awaits_hook && unready.is_none();
    // The driver owns these deadlines, not the engine. For example, an allocated machine is waiting for the next tick.
    let not_started = || "its deployment has not begun".to_owned();
    let is_allocated = observed.status.is_allocated();
    let is_off = machine.status == NodeStatus::Deployed && !is_running(machine);
    let is_repaired = is_off && !is_new && desired.repairs_powered_off_machines(&node.pool);
    let has_address_conflict = state.address_conflicts.contains(&machine.system_id);
    let address_conflict = has_address_conflict.then_some("its IP address is in use elsewhere");
    node.unready = unready
        .map(|it| it.reason.clone())
        .or_else(|| is_allocated.then(not_started))
        .or_else(|| {
            machine
                .has_failed_repair_tests()
                .then(|| "it has failed its hardware tests".to_owned())
        })
        .or_else(|| awaits_hook.then(|| AWAITS_HOOK.to_owned()))
        .or_else(|| {
            power_on_obstacle(machine)
                .or(address_conflict)
                .filter(|_| is_off)
                .map(|why| format!("it is off, and {why}"))
        })
        .or_else(|| is_repaired.then(|| "it is off".to_owned()));
    let since = unready.map(|it| it.since_ms).or(node.joined_ms);
    node.ready_since_ms = Some(since.unwrap_or(node.created_ms));
    node.out_of_service =
        if horizon == Horizon::Preview && has_pending_step(machine, snapshot.at_ms) {
            None
        } else if machine.repair.is_out_of_service() {
            Some("being repaired".to_owned())
        } else {
            machine
                .is_being_serviced()
                .then(|| service_reason(machine, snapshot.at_ms).to_owned())
        };
    let hooks = &state.hooks;
    // The engine drains only nodes that have joined, and the drain of a locked machine cannot be cancelled in MAAS.
    let can_be_drained = !is_new && !machine.locked;
    if let Some(ambiguity) = ambiguity {
        node.must_stay = Some(ambiguity.state());
    } else if is_new && machine.is_out_of_service() {
        // The engine respects the tag only after a node has joined.
        node.must_stay = Some("tagged for maintenance in MAAS".to_owned());
    } else if hooks.is_release_blocked(&machine.system_id, snapshot.at_ms) {
        node.must_stay = Some("kept for now, because before_release has failed".to_owned());
    } else if let Some(since) = machine.leaving.at_ms().filter(|_| can_be_drained) {
        node.cordoned = true;
        let done = || Drain {
            by: DrainBy::Engine,
            state: DrainState::Done,
            started_ms: Some(since),
            ..Drain::default()
        };
        let blocker = state.drains.drain_blocker_for_machine(&machine.system_id);
        let drain = workers.map(|it| it.drain_status(&machine.system_id, since, blocker));
        node.drain = drain.unwrap_or_else(done);
    } else {
        // A removal is an explicit request, which overrides a cordon.
        let is_cordoned = workers.is_some_and(|it| it.is_cordoned_by_user(&machine.system_id));
        node.cordoned = is_cordoned && !machine.removed.is_set();
    }
    Some(node)
}

/// Shows the cordons and taints of users on the nodes whose drain a plan cancels. A drain hides them from the engine,
/// which would plan to drain those nodes again. Returns whether there are any.
pub(crate) fn restore_user_cordons(snapshot: &Snapshot, plan: &Plan, world: &mut World) -> bool {
    let Some(workers) = &snapshot.workers else {
        return false;
    };
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let cancelled = actions.filter(|it| matches!(it.verb, Verb::CancelDrain { .. }));
    let mut is_changed = false;
    for machine in cancelled.filter_map(|it| snapshot.machine_for_action(it)) {
        let (id, mut nodes) = (&machine.system_id, world.observed.nodes.iter_mut());
        if workers.is_cordoned_by_user(id)
            && !machine.removed.is_set()
            && let Some(node) = nodes.find(|it| it.system_id.as_ref() == Some(id))
        {
            (node.cordoned, node.drain) = (true, Drain::default());
            is_changed = true;
        }
    }
    is_changed
}

/// Extends each pool to its current size and zones, so that the engine only replaces missing machines.
fn extend_to_current_size(spec: &mut ClusterSpec, snapshot: &Snapshot) {
    for pool in &mut spec.workers {
        let machines = snapshot.members().filter(|(machine, owner)| {
            owner.pool.as_ref() == Some(&pool.id)
                && !machine.removed.is_set()
                && !RELEASE_STATUSES.contains(&machine.status)
        });
        let zones = machines.map(|(machine, _)| machine.zone.as_ref().map(|it| it.name.clone()));
        let zones: Vec<Option<String>> = zones.collect();
        pool.size = pool.size.max(count(zones.iter()));
        if !pool.azs.is_empty() {
            pool.azs.extend(zones.into_iter().flatten());
            pool.azs.sort();
            pool.azs.dedup();
        }
    }
}
