//! The `plan` phase: runs the repair state machine and the engine, and selects the actions to execute.
//!
//! It performs no I/O and changes no state. Its changes to the state are part of its result.

pub(crate) mod candidate_machines;
pub(crate) mod data_warnings;
pub(crate) mod deadlines;
pub(crate) mod deployability;
pub(crate) mod drains;
pub(crate) mod exclusions;
pub(crate) mod harms;
pub(crate) mod history;
pub(crate) mod holds;
pub(crate) mod input;
pub(crate) mod memory;
pub(crate) mod node_input;
pub(crate) mod release_limit;
pub(crate) mod repairs;
pub(crate) mod saved_plan;
pub(crate) mod skipped_machines;
pub(crate) mod successors;
pub(crate) mod user_data;
pub(crate) mod windows;

use lifecycle_core::repair::Membership;
use lifecycle_core::{Action, ConditionCode, Decision, State, World, decide, guard_holds};
use maas_client::NodeStatus;
use sdk_transport::Error;

use self::deployability::withhold_undeployable_actions;
use self::drains::NodePlan;
use self::harms::ReleaseFacts;
use self::history::{History, Horizon};
use self::input::{PlanningInput, Restrictions, build_planning_input};
use self::release_limit::ReleaseLimiter;
use self::repairs::{RepairPlan, count_missing_machines};
use self::saved_plan::{SavedPlanDrift, ids_to_release};
use self::user_data::find_user_data_error;
use self::windows::{AwaitedWindow, end_of_wait};
use super::context::Context;
use super::context::desired_state::DesiredState;
use super::observe::pause::is_paused;
use super::observe::size_overrides::apply_size_overrides;
use super::observe::snapshot::Snapshot;
use crate::Status;
use crate::inventory::convert_machine_status;
use crate::pools::observe::status::{to_node_status, to_status};
use crate::status::count;

pub(crate) struct TickPlan {
    pub(crate) snapshot: Snapshot,
    /// The engine's decision, with the reasons for waiting.
    pub(crate) decision: Decision,
    /// The actions of that decision which this tick executes.
    pub(crate) actions: Vec<Action>,
    /// The other actions of that decision, each with the reason.
    pub(crate) withheld: Vec<(Action, String)>,
    pub(crate) nodes: NodePlan,
    pub(crate) status: Status,
    pub(crate) is_done: bool,
    /// If set, the tick only returns machines to service.
    pub(crate) is_paused: bool,
    pub(crate) is_progressing: bool,
    /// Whether pods are leaving a node. MAAS has no events for that.
    pub(crate) is_draining: bool,
    /// The reason why a pool could not add or replace a machine in this tick.
    pub(crate) deploy_error: Option<Error>,
    pub(crate) awaited_window: Option<AwaitedWindow>,
}

impl TickPlan {
    pub(crate) fn is_waiting_for_maas(&self) -> bool {
        self.is_progressing && !self.is_draining && self.actions.is_empty()
    }

    /// Returns the state of the pools and the actions of this tick, in one line.
    pub(crate) fn summary(&self) -> String {
        let state = self.status.state.as_deref().unwrap_or("unknown");
        let actions: Vec<String> = self.actions.iter().map(Action::to_string).collect();
        format!("state: {state}; actions: [{}]", actions.join("; "))
    }

    /// Whether a rolling update has stopped because its machines have failed, or because it made no progress.
    pub(crate) fn is_update_suspended(&self) -> bool {
        let clusters = self.decision.status.clusters.values();
        let mut conditions = clusters.flat_map(|cluster| &cluster.conditions);
        conditions.any(|condition| condition.code == ConditionCode::Frozen)
    }

    pub(crate) fn has_pool_size_changed(&self, desired: &DesiredState) -> bool {
        desired.document.clone().is_some_and(|mut document| {
            apply_size_overrides(&self.snapshot, &mut document, &desired.document_sizes)
        })
    }
}

/// The parts of the state that a plan replaces.
#[must_use]
pub(crate) struct StateChanges {
    pub(crate) restrictions: Restrictions,
    pub(crate) limiter: ReleaseLimiter,
    pub(crate) drift: SavedPlanDrift,
    /// The number of machines that are ready and up to date.
    pub(crate) up_to_date: u32,
    pub(crate) awaits_redeploy: bool,
}

/// Runs the engine. Only `max_lost`, the saved plan and the guards can then withhold one of its actions.
pub(crate) fn plan_tick(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: Snapshot,
    repairs: &RepairPlan,
    history: History<'_>,
) -> (Box<TickPlan>, StateChanges) {
    let PlanningInput {
        mut world,
        restrictions,
    } = build_planning_input(ctx, desired, &snapshot, history, Horizon::Tick(repairs));
    let up_to_date = count_up_to_date_machines(desired, &world);
    let is_paused = is_paused(desired, &snapshot);

    let mut limiter = history.limiter.for_next_plan();
    let decision = if desired.purpose.is_repair() || is_paused {
        decide(&world)
    } else {
        let facts = ReleaseFacts {
            desired,
            protections: &history.observer.protections,
            holds: &restrictions.holds,
        };
        limiter.plan_within_limit(&ctx.limits, facts, &snapshot, &mut world)
    };

    let state = decision
        .status
        .clusters
        .get(&desired.spec.id)
        .map(|cluster| cluster.state);
    let mut status = to_status(&snapshot, state.map(|state| state.to_string()));
    let opens_ms = decision
        .awaited_window_ms()
        .or_else(|| repairs.awaited_window_ms());
    let awaited_window = AwaitedWindow::new(ctx.calendar(desired.document.as_ref()), opens_ms);
    match &awaited_window {
        Some(window) => window.add_to_status(&mut status),
        None if history.last_status.next_window_ms.is_some() => {
            status.conditions.push(end_of_wait());
        }
        None => {}
    }

    let awaits_claim = world.observed.nodes.iter().any(|node| node.facts.claimed);
    let is_blocked = is_paused || limiter.is_exceeded() || !restrictions.holds.held().is_empty();
    let is_done =
        !is_blocked && !awaits_claim && is_purpose_met(desired, &snapshot, state, repairs, history);
    let has_changed = !status.changes(history.last_status).is_empty();
    let is_progressing = if is_paused {
        repairs.is_step_in_progress() || history.hooks.is_any_running()
    } else {
        has_changed || !is_done && (awaits_claim || is_busy(desired, &snapshot, repairs, history))
    };

    let mut actions = decision.actions.clone();
    let mut drift = history.drift.clone();
    drift.drop_unapproved_actions(
        &mut actions,
        ctx.limits.agreement.as_deref(),
        &snapshot,
        &desired.spec,
    );
    let approved = actions.clone();
    let deploy_error = withhold_undeployable_actions(&world, &snapshot, &mut actions, |pool| {
        let obstacle = history.observer.requirements.obstacle(pool).cloned();
        obstacle.or_else(|| find_user_data_error(desired, pool))
    });
    actions.retain(|action| !is_done && guard_holds(&world, action).is_ok());

    let withheld = decision
        .actions
        .iter()
        .filter(|action| !actions.contains(action));
    let withheld = withheld.map(|action| {
        let reason = match guard_holds(&world, action) {
            _ if !approved.contains(action) => "the saved plan does not allow it".to_owned(),
            _ if is_done => "the operation has reached its goal".to_owned(),
            Err(guard) => format!("its guard does not hold: {guard}"),
            Ok(()) => "the pool cannot deploy a machine".to_owned(),
        };
        (action.clone(), reason)
    });
    let withheld = withheld.collect();

    let changes = StateChanges {
        awaits_redeploy: is_protected_member_being_released(&snapshot, &decision, history),
        restrictions,
        limiter,
        drift,
        up_to_date,
    };
    let nodes = NodePlan::new(&snapshot, &world, &actions, is_paused);
    let plan = TickPlan {
        snapshot,
        decision,
        actions,
        withheld,
        nodes,
        status,
        is_done,
        is_paused,
        is_progressing,
        is_draining: false,
        deploy_error,
        awaited_window,
    };
    (Box::new(plan), changes)
}

fn is_purpose_met(
    desired: &DesiredState,
    snapshot: &Snapshot,
    state: Option<State>,
    repairs: &RepairPlan,
    history: History<'_>,
) -> bool {
    if desired.document.is_none() {
        return snapshot.members().next().is_none() && snapshot.retiring.is_empty();
    }

    let has_all_machines = if desired.purpose.is_repair() {
        count_missing_machines(desired, snapshot) == 0
    } else {
        state == Some(State::Running) && !repairs.ends_step_of_unhealthy_machine()
    };
    has_all_machines && !repairs.is_pending() && are_pools_converged(desired, snapshot, history)
}

/// Whether something is in progress that ends without intervention.
fn is_busy(
    desired: &DesiredState,
    snapshot: &Snapshot,
    repairs: &RepairPlan,
    history: History<'_>,
) -> bool {
    let awaits_repair =
        repairs.is_step_in_progress() || !desired.purpose.is_continuous() && repairs.is_pending();
    history.has_pending_work
        || awaits_repair
        || snapshot
            .member_machines()
            .any(|member| is_transitional_status(member.status))
}

fn count_up_to_date_machines(desired: &DesiredState, world: &World) -> u32 {
    count(world.observed.nodes.iter().filter(|node| {
        let pool = desired.spec.pool(&node.pool);
        node.ready.is_true()
            && pool.is_some_and(|pool| node.revision.as_ref() == Some(&pool.revision))
    }))
}

/// Whether a machine is about to become Ready that its pool must allocate, or whose disks it must hide, at once.
fn is_protected_member_being_released(
    snapshot: &Snapshot,
    decision: &Decision,
    history: History<'_>,
) -> bool {
    let released = ids_to_release(&decision.actions);
    snapshot.members().any(|(machine, owner)| {
        let is_returning = convert_machine_status(machine.status).is_returning()
            || released.contains(&*machine.system_id);
        let is_protected =
            |pool: &String| history.observer.protections.of(machine, pool).same_machine;
        is_returning && owner.pool.as_ref().is_some_and(is_protected)
    })
}

/// Whether all members are ready, and no hook or Node deletion is outstanding.
fn are_pools_converged(desired: &DesiredState, snapshot: &Snapshot, history: History<'_>) -> bool {
    let is_ready = snapshot.members().all(|(machine, owner)| {
        let is_settled = if desired.purpose.is_repair() {
            // The repair state machine decides whether an unhealthy machine is worth waiting for.
            snapshot.pool_membership_state(machine) == Membership::InService
        } else {
            to_node_status(snapshot, machine, owner).ready
        };
        is_settled || machine.is_out_of_service() || !desired.is_pool_in_scope(owner.pool.as_ref())
    });
    is_ready && !history.hooks.has_pending_hooks(snapshot.at_ms) && !snapshot.has_orphaned_nodes()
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
