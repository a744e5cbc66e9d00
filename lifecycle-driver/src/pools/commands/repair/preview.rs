//! The preview of a repair: the state machine's first decision, with warnings.

use lifecycle_core::repair::{Blocker, Label, State, Step, first_preempted_step};
use lifecycle_core::{arg, duration_text};
use sdk_transport::Error;

use super::options::{RepairOptions, RepairPreview, UnhealthyMachine};
use crate::Problem;
use crate::gate::risks::refuse_harms;
use crate::pools::commands::preflight::check_maas_support;
use crate::pools::commands::rights::check_rights;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::{LEFT_ALONE, REPLACED};
use crate::pools::context::hooks::Hook;
use crate::pools::execute::repair::state::Repairs;
use crate::pools::execute::shutdown::{
    hard_power_off_error, hard_power_off_warning, power_cycle_warning,
};
use crate::pools::observe::machine_names::find_requested_member;
use crate::pools::observe::pause::check_may_start;
use crate::pools::observe::power::needs_hard_power_off;
use crate::pools::observe::repair::machine::machine_skip_reason;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::{Observer, Scope};
use crate::pools::plan::harms::undrained_workers_harm;
use crate::pools::plan::repairs::{
    MachinePlan, count_missing_machines, too_many_unhealthy_warnings,
};
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_running;
use crate::problem::problems_to_error;

/// Checks that the repair is possible, and makes its first decision without executing it.
pub(crate) async fn plan_next_repair_steps(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &mut Snapshot,
    options: &RepairOptions,
) -> Result<Repairs, Error> {
    check_may_start(snapshot)?;
    if desired.kubernetes.is_none() || desired.manager.is_some() {
        check_no_fence(options)?;
    }
    if let Some(document) = &desired.document {
        check_maas_support(ctx, document).await?;
        check_rights(ctx, document, snapshot).await?;
    }

    let mut repairs = Repairs::with_requests(&options.machines);
    Box::pin(Observer::new(Scope::Members).read_health(ctx, desired, snapshot)).await?;
    repairs.refresh_plan(ctx, desired, snapshot).await?;
    snapshot.require_nodes()?;

    let mut problems = Vec::new();
    for name in &options.machines {
        let machine = find_requested_member(snapshot, name)?;
        let harm = undrained_workers_harm(desired.into(), std::iter::once(machine), "restarted");
        problems.extend(refuse_harms(harm.as_slice(), &ctx.limits.allowed_risks()));
        let is_skipped =
            machine_skip_reason(snapshot, machine).is_some() || machine.is_in_maintenance;
        if !options.allow_power_cut
            && !is_skipped
            && cuts_power_without_cause(ctx, desired, machine, &repairs)
        {
            problems.push(Problem::from_error(&hard_power_off_error(
                &machine.hostname,
            )));
        }
    }
    if !problems.is_empty() {
        return Err(problems_to_error(&problems));
    }

    snapshot.member_hostnames_or_error()?;
    Ok(repairs)
}

/// Returns whether the restart of a named machine would cut its power, although it is healthy and no policy allows that.
fn cuts_power_without_cause(
    ctx: &Context,
    desired: &DesiredState,
    machine: &Member,
    repairs: &Repairs,
) -> bool {
    let policy = desired.repair_policy(machine.pool_name());
    let mut plans = repairs.latest.machines.iter();
    let is_healthy = plans.any(|plan| {
        plan.input.system_id == machine.system_id
            && plan.input.is_healthy()
            && plan.input.incident.attempt.is_none()
    });
    is_healthy
        && is_running(machine)
        && needs_hard_power_off(machine)
        && !ctx.hooks.is_registered(Hook::ShutDown)
        && policy.is_none_or(|policy| policy.power_cycle_after_s.is_none())
}

pub(crate) fn to_preview(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
    repairs: &Repairs,
) -> RepairPreview {
    let mut warnings = snapshot.false_member_warnings();
    warnings.extend(snapshot.other_owner_error());

    let covered = repairs
        .latest
        .machines
        .iter()
        .filter(|plan| desired.has_policy_for(&plan.pool) || plan.input.requested_ms.is_some());
    for machine in covered.filter_map(|plan| snapshot.machine(&plan.input.system_id)) {
        let reason = machine_skip_reason(snapshot, machine);
        warnings.extend(reason.map(|reason| {
            let hostname = &*machine.hostname;
            let message = format!("{hostname} cannot be repaired automatically: {reason}");
            Problem::warning(LEFT_ALONE, message)
                .with_arg(arg::MACHINE, hostname)
                .with_arg(arg::REASON, reason)
        }));
    }

    let plans = repairs.latest.machines.iter();
    warnings.extend(plans.filter_map(|plan| power_cut_warning(ctx, plan, snapshot)));
    let plans = repairs.latest.machines.iter();
    let requested = plans.filter(|plan| plan.input.requested_ms.is_some());
    let requested = requested.filter_map(|plan| snapshot.machine(&plan.input.system_id));
    let undrained = undrained_workers_harm(desired.into(), requested, "restarted");
    warnings.extend(undrained.map(|harm| harm.warning));
    warnings.extend(too_many_unhealthy_warnings(&repairs.latest));
    warnings.extend(early_auto_remediation_warning(snapshot, repairs));
    warnings.extend(repairs.observer.skipped_check.clone());
    warnings.extend(snapshot.cluster.unknown_remediation.clone());
    warnings.extend(snapshot.cluster.unmanaged_node_warnings(&snapshot.name));

    let plans = repairs.latest.machines.iter();
    RepairPreview {
        name: snapshot.name.clone(),
        machines: plans
            .filter_map(|plan| describe_plan(plan, snapshot))
            .collect(),
        allocations: count_missing_machines(desired, snapshot),
        warnings,
    }
}

/// Warns if the next step of a running machine cuts its power.
fn power_cut_warning(ctx: &Context, plan: &MachinePlan, snapshot: &Snapshot) -> Option<Problem> {
    let machine = snapshot
        .machine(&plan.input.system_id)
        .filter(|machine| is_running(machine))?;
    let is_graceful = match plan.decision.next?.step {
        Step::Restart => true,
        Step::PowerCycle | Step::Test => plan.input.health_failure.is_none(),
        _ => return None,
    };
    if !is_graceful {
        return Some(power_cycle_warning(&machine.hostname));
    }
    let has_hook = ctx.hooks.is_registered(Hook::ShutDown);
    (needs_hard_power_off(machine) && !has_hook).then(|| hard_power_off_warning(&machine.hostname))
}

fn describe_plan(plan: &MachinePlan, snapshot: &Snapshot) -> Option<UnhealthyMachine> {
    let input = &plan.input;
    let decision = &plan.decision;
    let is_requested =
        input.requested_ms.is_some() || matches!(input.label, Label::Restart | Label::Replace);
    let retiring = snapshot.retiring.get(&input.system_id);
    let stored_since_ms = input.incident.since_ms;
    (is_requested || decision.state != State::Healthy).then(|| UnhealthyMachine {
        name: plan.hostname.clone(),
        pool: plan.pool.clone(),
        why: retiring.map_or_else(|| plan.reason(), |retiring| retiring.reason.clone()),
        since_ms: stored_since_ms.filter(|since| decision.incident.since_ms == Some(*since)),
        next: decision.next.map(|next| next.step.to_string()),
        next_ms: decision.next.and_then(|next| next.due_ms),
        blocker: decision.blocker.as_ref().map(Blocker::to_string),
        is_stuck: decision.state == State::Stuck,
    })
}

/// Warns if the cluster's own health check could replace a machine before a repair step has finished.
fn early_auto_remediation_warning(snapshot: &Snapshot, repairs: &Repairs) -> Option<Problem> {
    let timeout_s = snapshot.cluster.remediation_timeout_s?;
    let can_suspend = snapshot.cluster.can_suspend_remediation;
    let step = repairs.latest.inputs.values().find_map(|input| {
        let mut machines = input.machines.iter();
        let has_request = machines
            .any(|machine| machine.requested_ms.is_some() || machine.label == Label::Restart);
        first_preempted_step(&input.policy, has_request, timeout_s, can_suspend)
    })?;
    let name = &snapshot.name;
    let timeout = duration_text(timeout_s);
    let message = format!(
        "the health check of \"{name}\" replaces a machine after {timeout}, before repair step `{step}` can finish"
    );
    Some(
        Problem::warning(REPLACED, message).hint("raise the timeout of the cluster's health check"),
    )
}

fn check_no_fence(options: &RepairOptions) -> Result<(), Error> {
    if options
        .allowed
        .as_ref()
        .is_some_and(|allowed| allowed.fence)
    {
        let error = Error::invalid_input(
            "`fence` requires a machine pools document with a `kubernetes` section",
        );
        return Err(error.with_hint("remove `fence` from the repair policy"));
    }
    Ok(())
}
