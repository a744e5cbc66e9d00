//! The `plan` phase: runs the repair state machine and the engine, and selects the actions to execute.
//!
//! It performs no I/O and changes no state. Its changes to the state are part of its result.

use std::collections::BTreeSet;

use lifecycle_core::repair::Membership;
use lifecycle_core::{Action, Decision, State, Verb, World, decide, guard_holds};
use maas_client::NodeStatus;
use sdk_transport::Error;

use super::context::Context;
use super::desired_state::DesiredState;
use super::guarded_requests::{Guard, SavedPlanDrift, ids_to_release};
use super::hooks::{Hook, HookRuns};
use super::nodes::drain::NodePlan;
use super::observation::Observation;
use super::pause::{is_paused, paused_error};
use super::planning_input::{Horizon, PlanningInput, Restrictions, build_planning_input};
use super::reconcile_state::ReconcileState;
use super::release_limit::ReleaseLimiter;
use super::repair::plan::RepairPlan;
use super::repair::state::count_missing_machines;
use super::size_overrides::apply_size_overrides;
use super::snapshot::Snapshot;
use super::store::member::Member;
use super::store::ownership::{is_running, power_on_obstacle};
use super::user_data::skip_bad_user_data_actions;
use super::windows::{AwaitedWindow, end_of_wait};
use crate::Status;
use crate::inventory::convert_machine_status;
use crate::problem::problems_to_error;
use crate::status::count;

pub(crate) struct TickPlan {
    pub(crate) snapshot: Snapshot,
    /// The engine's decision, with the reasons for waiting.
    pub(crate) decision: Decision,
    /// The actions of that decision which this tick executes.
    pub(crate) actions: Vec<Action>,
    pub(crate) nodes: NodePlan,
    pub(crate) status: Status,
    pub(crate) is_done: bool,
    /// If set, the tick only returns machines to service.
    pub(crate) is_paused: bool,
    pub(crate) is_progressing: bool,
    /// Whether pods are leaving a node. MAAS has no events for that.
    pub(crate) is_draining: bool,
    /// The reason why a repair could not replace a machine in this tick.
    pub(crate) user_data_error: Option<Error>,
    pub(crate) awaited_window: Option<AwaitedWindow>,
}

impl TickPlan {
    pub(crate) fn is_waiting_for_maas(&self) -> bool {
        self.is_progressing && !self.is_draining && self.actions.is_empty()
    }

    pub(crate) fn has_pool_size_changed(&self, desired: &DesiredState) -> bool {
        desired.document.clone().is_some_and(|mut document| {
            apply_size_overrides(&self.snapshot, &mut document, &desired.document_sizes)
        })
    }

    pub(crate) fn take_blocking_error(&mut self, state: &mut ReconcileState) -> Option<Error> {
        if self.is_paused {
            return Some(paused_error(&self.snapshot));
        }
        let held = state.protections.held();
        let held = (!held.is_empty()).then(|| problems_to_error(held));
        let error = state.limiter.take_blocking_error();
        error.or(self.user_data_error.take()).or(held)
    }
}

/// The parts of the state that a plan replaces.
#[must_use]
pub(crate) struct StateChanges {
    repairs: RepairPlan,
    restrictions: Restrictions,
    limiter: ReleaseLimiter,
    drift: SavedPlanDrift,
    /// The number of machines that are ready and up to date.
    up_to_date: u32,
    awaits_redeploy: bool,
}

impl StateChanges {
    pub(crate) fn apply(self, plan: &TickPlan, state: &mut ReconcileState) {
        state.repairs.latest = self.repairs;
        self.restrictions.apply(state);
        state.candidates.forget_planned_allocations(&plan.actions);
        state.limiter = self.limiter;
        state.drift = self.drift;
        state
            .observer
            .set_plan_summary(self.up_to_date, self.awaits_redeploy);
        state.memory.update(&plan.decision, &plan.snapshot);
    }
}

pub(crate) fn plan_tick(
    ctx: &Context,
    desired: &DesiredState,
    observation: Observation,
    state: &ReconcileState,
) -> (Box<TickPlan>, StateChanges) {
    let (snapshot, repair_inputs) = observation.into_parts();
    let repairs = state.repairs.plan(desired, &snapshot, repair_inputs);
    let is_paused = is_paused(desired, &snapshot);
    let is_repair_only = desired.purpose.is_repair();

    let PlanningInput {
        mut world,
        restrictions,
    } = build_planning_input(ctx, desired, &snapshot, state, Horizon::Now);
    let up_to_date = count_up_to_date_machines(desired, &world);
    let mut limiter = state.limiter.for_next_plan();
    let decision = match is_repair_only || is_paused {
        true => decide(&world),
        false => limiter.plan_within_limit(&ctx.limits, desired, &snapshot, &mut world),
    };

    let cluster = decision.status.clusters.get(&desired.spec.id);
    let mut status = snapshot.to_status(cluster.map(|cluster| cluster.state.to_string()));
    let opens_ms = decision
        .awaited_window_ms()
        .or_else(|| repairs.awaited_window_ms());
    let awaited_window = AwaitedWindow::new(ctx.calendar(desired.document.as_ref()), opens_ms);
    match &awaited_window {
        Some(window) => window.add_to_status(&mut status),
        None => status.conditions.extend(
            state
                .observer
                .last_status()
                .next_window_ms
                .map(|_| end_of_wait()),
        ),
    }
    let claimed_pools =
        match desired.document.is_none() || desired.purpose.is_deletion() || is_repair_only {
            true => BTreeSet::new(),
            false => pools_with_service_claims(&snapshot),
        };
    let is_converged = || {
        are_pools_converged(desired, &snapshot, state)
            && !repairs.is_pending()
            && claimed_pools.is_empty()
    };
    let is_reached = match &desired.document {
        Some(_) if is_repair_only => {
            count_missing_machines(desired, &snapshot) == 0 && is_converged()
        }
        Some(_) => {
            cluster.is_some_and(|it| it.state == State::Running)
                && is_converged()
                && !repairs.ends_step_of_unhealthy_machine()
        }
        None => status.machines.is_empty() && snapshot.retiring.is_empty(),
    };
    let is_done = is_reached
        && !is_paused
        && !limiter.is_exceeded()
        && !restrictions.holds.blocks_a_release();
    let is_busy = || {
        let mut machines = snapshot.member_machines();
        state.has_pending_work(snapshot.at_ms)
            || repairs.is_step_in_progress()
            || !desired.purpose.is_continuous() && repairs.is_pending()
            || !claimed_pools.is_empty()
            || machines.any(|it| is_transitional_status(it.status))
    };
    let has_changed = !status.changes(state.observer.last_status()).is_empty();
    let is_progressing = match is_paused {
        true => repairs.is_step_in_progress(),
        false => has_changed || !is_done && is_busy(),
    };

    let mut actions = decision.actions.clone();
    actions.extend(power_on_unjoined_members(&snapshot, &world, &actions));
    let mut drift = state.drift.clone();
    actions.retain(|it| !is_paused || matches!(it.verb, Verb::CancelDrain { .. }));
    drift.drop_unapproved_actions(&mut actions, Guard::new(ctx), &snapshot, &desired.spec);
    let user_data_error = is_repair_only.then(|| skip_bad_user_data_actions(desired, &mut actions));
    actions.retain(|action| {
        let target = snapshot.machine_for_action(action);
        let is_outdated = target.is_some_and(|it| repairs.is_step_changing(&it.system_id));
        let awaits_claim = matches!(action.verb, Verb::Drain { .. })
            && action.pool().is_some_and(|it| claimed_pools.contains(it));
        !is_done && !is_outdated && !awaits_claim && guard_holds(&world, action).is_ok()
    });
    drop_releases_of_held_machines(&mut actions, &world, &state.hooks);
    drop_drains_of_rejoining_machines(&mut actions, desired, &world, &snapshot, &state.hooks);
    let nodes = NodePlan::new(desired, &snapshot, &world, &mut actions, is_paused);

    let changes = StateChanges {
        awaits_redeploy: is_protected_member_being_released(&snapshot, &decision, state),
        repairs,
        restrictions,
        limiter,
        drift,
        up_to_date,
    };
    let plan = TickPlan {
        snapshot,
        decision,
        actions,
        nodes,
        status,
        is_done,
        is_paused,
        is_progressing,
        is_draining: false,
        user_data_error: user_data_error.flatten(),
        awaited_window,
    };
    (Box::new(plan), changes)
}

/// Returns the pools in which no drain may start yet. A plan counts a claimed machine as in service, whereas the engine
/// would skip it and select another.
fn pools_with_service_claims(snapshot: &Snapshot) -> BTreeSet<String> {
    let claimed = snapshot
        .members()
        .filter(|(it, _)| it.status == NodeStatus::Deployed && it.has_service_claim());
    claimed
        .filter_map(|(_, owner)| owner.pool.clone())
        .collect()
}

/// Powers on the deployed machines that lost power before they were ready. The engine would wait for their deadline.
fn power_on_unjoined_members(
    snapshot: &Snapshot,
    world: &World,
    planned: &[Action],
) -> Vec<Action> {
    let is_off = |it: &Member| {
        it.status == NodeStatus::Deployed
            && !is_running(it)
            && !it.locked
            && power_on_obstacle(it).is_none()
    };
    let nodes = world.observed.nodes.iter().filter(|node| {
        let machine = node
            .system_id
            .as_deref()
            .and_then(|id| snapshot.machine(id));
        node.joined_ms.is_none()
            && node.must_stay.is_none()
            && node.unready.is_none()
            && machine.is_some_and(is_off)
            && planned.iter().all(|it| it.node() != Some(&node.id))
    });
    nodes
        .map(|it| {
            Action::new(
                &it.cluster,
                &it.pool,
                &it.id,
                Verb::PowerOn {
                    node: it.id.clone(),
                },
            )
        })
        .collect()
}

/// Drops two kinds of release that the engine allows.
///
/// A deletion ignores `must_stay`, so its release would fail only after `before_release` has run. A machine whose
/// `after_deploy` hook is running is about to be in use, and would leave without `before_release`.
fn drop_releases_of_held_machines(actions: &mut Vec<Action>, world: &World, hooks: &HookRuns) {
    let held = world
        .observed
        .nodes
        .iter()
        .filter(|it| it.must_stay.is_some());
    let held = BTreeSet::from_iter(held.filter_map(|it| it.system_id.as_ref()));
    let is_held = |id: &String| held.contains(id) || hooks.is_running(Hook::AfterDeploy, id);
    actions.retain(|it| !matches!(&it.verb, Verb::Release { system_id, .. } if is_held(system_id)));
}

/// Drops the drains of healthy machines that are returning from a cancelled drain. The engine selects them first
/// because they are not ready yet, whereas a plan counts them as ready.
fn drop_drains_of_rejoining_machines(
    actions: &mut Vec<Action>,
    desired: &DesiredState,
    world: &World,
    snapshot: &Snapshot,
    hooks: &HookRuns,
) {
    let nodes = world
        .observed
        .nodes
        .iter()
        .filter(|it| it.rejoining && it.must_go.is_none());
    // No machine returns to a pool that is being deleted.
    let nodes = nodes
        .filter(|it| !desired.purpose.is_deletion() && desired.templates.contains_key(&it.pool));
    let ids = nodes.filter_map(|it| it.system_id.as_ref());
    let rejoining = BTreeSet::from_iter(ids.filter(|id| !hooks.has_failed(Hook::AfterDeploy, id)));
    actions.retain(|action| {
        !matches!(action.verb, Verb::Drain { .. })
            || snapshot
                .machine_for_action(action)
                .is_none_or(|it| !rejoining.contains(&it.system_id))
    });
}

fn count_up_to_date_machines(desired: &DesiredState, world: &World) -> u32 {
    count(world.observed.nodes.iter().filter(|node| {
        let pool = desired.spec.pool(&node.pool);
        node.ready.is_true() && pool.is_some_and(|it| node.revision.as_ref() == Some(&it.revision))
    }))
}

/// Whether a machine is about to become Ready that its pool must allocate, or whose disks it must hide, at once.
fn is_protected_member_being_released(
    snapshot: &Snapshot,
    decision: &Decision,
    state: &ReconcileState,
) -> bool {
    let released = ids_to_release(&decision.actions);
    snapshot.members().any(|(machine, owner)| {
        let is_returning = convert_machine_status(machine.status).is_returning()
            || released.contains(&*machine.system_id);
        let is_protected = |pool: &String| state.protections.of(machine, pool).same_machine;
        is_returning && owner.pool.as_ref().is_some_and(is_protected)
    })
}

/// Whether all members are ready, and no hook or Node deletion is outstanding.
fn are_pools_converged(
    desired: &DesiredState,
    snapshot: &Snapshot,
    state: &ReconcileState,
) -> bool {
    let is_ready = snapshot.members().all(|(machine, owner)| {
        let is_settled = match desired.purpose.is_repair() {
            // The repair state machine decides whether an unhealthy machine is worth waiting for.
            true => snapshot.pool_membership_state(machine) == Membership::InService,
            false => snapshot.to_node_status(machine, owner).ready,
        };
        is_settled || machine.is_out_of_service() || !desired.is_pool_in_scope(owner.pool.as_ref())
    });
    is_ready && !state.hooks.has_pending_hooks(snapshot.at_ms) && !snapshot.has_orphaned_nodes()
}

fn is_transitional_status(status: NodeStatus) -> bool {
    matches!(
        status,
        NodeStatus::Commissioning
            | NodeStatus::Deploying
            | NodeStatus::Releasing
            | NodeStatus::DiskErasing
            | NodeStatus::EnteringRescueMode
            | NodeStatus::ExitingRescueMode
            | NodeStatus::Testing
    )
}
