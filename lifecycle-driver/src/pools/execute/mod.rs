//! The `execute` phase: every request that changes a machine or a Node, and the state that a run keeps between ticks.
//!
//! The order of requests matters to concurrent controllers: change it only with `make prove`.

pub(crate) mod actions;
pub(crate) mod allocations;
pub(crate) mod auto_ips;
pub(crate) mod guarded_requests;
pub(crate) mod hardware_tests;
pub(crate) mod hooks;
pub(crate) mod join_attempts;
pub(crate) mod lease;
pub(crate) mod new_nodes;
pub(crate) mod nodes;
pub(crate) mod progress;
pub(crate) mod protection;
pub(crate) mod readiness;
pub(crate) mod records;
pub(crate) mod release;
pub(crate) mod repair;
pub(crate) mod shutdown;
pub(crate) mod state;
pub(crate) mod sync;
#[cfg(test)]
mod tests;
pub(crate) mod tick;
pub(crate) mod waits;

use sdk_transport::Error;

use self::actions::Executor;
use self::records::{FormerMembers, save_member_list, save_memory, save_size_overrides};

use self::repair::execute_repairs;
use self::state::ReconcileState;
use self::tick::Tick;
use super::context::Context;
use super::context::desired_state::DesiredState;
use super::observe::machine_lists::Activity;
use super::plan::TickPlan;
use crate::reconcile::Reporter;

/// Stores the engine's memory, the pool sizes and the member list in MAAS, then reports the changes since the last tick.
pub(crate) async fn persist_state(
    ctx: &Context,
    desired: &DesiredState,
    plan: &TickPlan,
    state: &mut ReconcileState,
    report: &Reporter,
) -> Result<(), Error> {
    save_memory(ctx, &plan.snapshot, &mut state.memory).await?;
    if !plan.is_paused && (plan.is_done || !state.drift.was_refused_at_start()) {
        save_size_overrides(ctx, desired, &plan.snapshot).await?;
    }

    if state.has_changed_members && !plan.is_paused && !desired.purpose.is_deletion() {
        let former = if plan.is_done {
            FormerMembers::Remove
        } else {
            FormerMembers::Ignore
        };
        save_member_list(ctx, &plan.snapshot, former).await?;
        state.has_changed_members = !plan.is_done;
    }

    state.allocations.observe(&plan.snapshot, report);
    let progress = &mut state.progress;
    Box::pin(progress.report_changes(&ctx.maas, &plan.status, &plan.decision, report)).await;

    state.awaited = waits::describe_waits(&plan.snapshot, &state.drains);
    state.awaited.extend(state.new_nodes.waiting_reasons());
    if plan.is_done {
        state.unusable_nodes = state.new_nodes.warnings(&plan.snapshot);
        state.new_nodes.forget_added();
        for warning in state.unusable_nodes.clone() {
            state.reported.warn(warning, report);
        }
    }
    state.join_attempts.observe(plan);
    let fails_fast = ctx.limits.fails_fast && !desired.purpose.is_continuous();
    state.join_attempts.check(fails_fast, report)
}

/// The `execute` phase: runs repairs and the engine's actions, and drains Kubernetes Nodes.
pub(crate) async fn execute_plan(
    ctx: &Context,
    desired: &DesiredState,
    plan: &mut TickPlan,
    state: &mut ReconcileState,
    report: &Reporter,
) -> Result<(), Error> {
    let snapshot = &plan.snapshot;
    let tick = Tick::new(ctx, desired, snapshot, report);

    if desired.document.is_some() && !plan.is_paused {
        Box::pin(Executor::new(tick, state).handle_failed_tests()).await?;
    }
    Box::pin(execute_repairs(
        tick,
        &mut state.repairs,
        &mut state.reported,
    ))
    .await?;

    let own = state.lease.controller_id(report);
    Box::pin(state.drains.keep_nodes_in_service(
        tick,
        &plan.nodes,
        own,
        &state.releases.node_settings,
    ))
    .await?;

    let mut executor = Executor::new(tick, state);
    plan.is_progressing |= Box::pin(executor.execute_actions(&plan.actions)).await?;
    plan.nodes
        .add_started_drains(executor.into_started_drains());

    plan.is_draining = Box::pin(
        state
            .drains
            .drain_workers(tick, &plan.nodes, &mut state.reported),
    )
    .await?;
    state.drains.clock.complete_tick(snapshot.at_ms);
    plan.is_progressing |= plan.is_draining;
    state.has_changed_members |= !plan.actions.is_empty();

    let activity = match (plan.is_done, plan.is_progressing) {
        (true, _) => Activity::AtRest,
        (false, true) => Activity::Changing,
        (false, false) => Activity::Blocked,
    };

    let targets = plan
        .actions
        .iter()
        .filter_map(|action| snapshot.machine_for_action(action));
    let changing = snapshot
        .changing_machines()
        .chain(targets)
        .map(|machine| &machine.system_id);
    state.observer.cache.set_activity(
        activity,
        changing
            .chain(state.repairs.latest.changing_machines())
            .cloned(),
    );
    Ok(())
}
