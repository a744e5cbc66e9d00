//! The `execute` phase: every request that changes a machine or a Node, and the state that a run keeps between ticks.
//!
//! The order of requests matters to concurrent controllers: change it only with `make prove`.

pub(crate) mod actions;
pub(crate) mod auto_ips;
pub(crate) mod guarded_requests;
pub(crate) mod hardware_tests;
pub(crate) mod hooks;
pub(crate) mod lease;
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

use sdk_transport::Error;

use self::actions::Executor;
use self::records::{FormerMembers, save_member_list, save_memory, save_size_overrides};
use self::release::cancel_vetoed_drain;
use self::repair::execute_repairs;
use self::state::ReconcileState;
use self::tick::Tick;
use super::context::Context;
use super::context::desired_state::DesiredState;
use super::observe::machine_lists::Activity;
use super::plan::TickPlan;
use super::store::annotations::to_resource_owner;
use crate::Resource;
use crate::pools::store::ownership::is_released;
use crate::reconcile::Reporter;

/// Starts a tick. Cancels the drains whose `before_release` hook has failed, before the machines are read.
pub(crate) async fn cancel_vetoed_drains(
    ctx: &Context,
    desired: &DesiredState,
    state: &mut ReconcileState,
    report: &Reporter,
) {
    state.lease.set_document_hash(&desired.fingerprint);
    for system_id in state.hooks.take_releases_vetoed_by_hooks() {
        // If this fails, the engine checks again whether the machine may be released.
        drop(
            Box::pin(cancel_vetoed_drain(
                ctx,
                desired,
                &system_id,
                &mut state.lease,
                report,
            ))
            .await,
        );
    }
}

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

    // A continuous operation is always interrupted eventually, so its machines are not reported as leftovers.
    if !desired.purpose.is_continuous() {
        let held = plan
            .snapshot
            .members()
            .filter(|(machine, _)| !is_released(machine));
        let machines = held.map(|(machine, owner)| {
            let id = Some(machine.system_id.clone());
            Resource::machine(&machine.hostname, id).with_owner(to_resource_owner(owner))
        });
        let previous = state.progress.last_status().machines.iter();
        let departed = previous.filter(|machine| {
            plan.snapshot
                .member_or_replaced(&machine.system_id)
                .is_none_or(is_released)
        });
        report.update_created_resources(|created| {
            for machine in departed {
                created.remove(&Resource::machine(&machine.hostname, None));
            }
            created.put_all(machines.collect());
        });
    }

    let progress = &mut state.progress;
    Box::pin(progress.report_changes(&ctx.maas, &plan.status, &plan.decision, report)).await;
    Ok(())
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
    Box::pin(state.drains.keep_nodes_in_service(tick, &plan.nodes, own)).await?;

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
