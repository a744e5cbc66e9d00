//! Executes the decisions of the repair state machine: stores incidents, reports changes and starts actions.

pub(crate) mod actions;
pub(crate) mod incident;
pub(crate) mod node_changes;
pub(crate) mod running_actions;
pub(crate) mod state;

use std::mem::discriminant;

use lifecycle_core::repair::{
    Action, Attempt, Blocker, Ending, Label, Phase, State, Step, Trigger,
};
use lifecycle_core::{Power, arg};
use sdk_transport::{Error, ErrorKind};

use self::actions::ActionTarget;
use self::incident::store_incident;
use self::node_changes::{remove_fence, report_transition};
use self::state::{Failure, Progress, Repairs};
use super::nodes::cordon_report::report_observed_cordons;
use super::nodes::events::NodeEvent;
use super::nodes::requests::{record_match, remove_stale_markers};
use super::tick::Tick;
use crate::Problem;
use crate::pools::context::ReportOnce;
use crate::pools::context::error_codes::{NOT_SERVICED, STUCK};
use crate::pools::context::hooks::Hook;
use crate::pools::execute::hooks::call_hook_if_machine_owned;
use crate::pools::observe::repair::ServiceSettings;
use crate::pools::plan::repairs::{MachinePlan, too_many_unhealthy_warnings};
use crate::problem::ignore_error_kinds;
use crate::status::machine_label;

pub(crate) async fn execute_repairs(
    tick: Tick<'_>,
    repairs: &mut Repairs,
    reported: &mut ReportOnce,
) -> Result<(), Error> {
    report_observed_cordons(tick);
    let mut warnings = too_many_unhealthy_warnings(&repairs.latest);
    warnings.extend(repairs.observer.skipped_check.clone());
    for warning in warnings {
        reported.warn(warning, tick.report);
    }

    for index in 0..repairs.latest.machines.len() {
        let plan = &repairs.latest.machines[index];
        if plan.decision.removes_fence {
            Box::pin(remove_fence(tick, plan)).await?;
        }
        if has_recovered_after_failed_step(plan) {
            Box::pin(undo_before_service(tick, plan)).await;
        }
        if !store_decision(tick, plan, repairs.observer.service.as_deref()).await? {
            continue;
        }

        let has_policy = tick.desired.has_policy_for(&plan.pool);
        let progress = &mut repairs.progress;
        progress.report_changes(tick, plan, has_policy).await;
        progress.report_blocker(tick, plan).await;

        if plan.decision.closes_request {
            repairs.observer.requests.remove(&plan.hostname);
        }
        start_action(tick, repairs, index);
    }

    repairs.fail_if_denied()?;
    repairs.wait_briefly_for_actions().await
}

/// Whether a decision closes an incident whose last step has ended while the machine was still unhealthy.
fn has_recovered_after_failed_step(plan: &MachinePlan) -> bool {
    let (before, after) = (&plan.input.incident, &plan.decision.incident);
    let is_closed_without_step =
        before.is_open() && !after.is_open() && before.attempt.is_none() && after.attempt.is_none();
    let last_step_ms = before.tried.values().max().copied();
    let has_failed_step = last_step_ms >= before.since_ms && last_step_ms > before.recovered_ms;
    is_closed_without_step && has_failed_step && plan.input.health_failure.is_none()
}

/// Calls the hook that a failed step has omitted. It precedes the record of the recovery, so that no crash loses it.
async fn undo_before_service(tick: Tick<'_>, plan: &MachinePlan) {
    let id = &plan.input.system_id;
    let called =
        call_hook_if_machine_owned(tick.ctx, tick.desired, id, Hook::AfterService, tick.report);
    if let Err(error) = called.await {
        tick.report.warn(Problem::from_error(&error));
    }
}

/// Executes the decisions of a rolling restart. Adds those that are stored to `stored`, for the caller to report.
pub(crate) async fn execute_service_steps(
    tick: Tick<'_>,
    repairs: &mut Repairs,
    stored: &mut Vec<MachinePlan>,
) -> Result<(), Error> {
    report_observed_cordons(tick);
    for index in 0..repairs.latest.machines.len() {
        let plan = &repairs.latest.machines[index];
        if plan.decision.removes_fence {
            Box::pin(remove_fence(tick, plan)).await?;
        }
        if store_decision(tick, plan, repairs.observer.service.as_deref()).await? {
            stored.push(plan.clone());
            start_action(tick, repairs, index);
        }
    }
    Ok(())
}

/// Stores a decision's incident. Returns false if another controller was faster, so that the decision is void.
async fn store_decision(
    tick: Tick<'_>,
    plan: &MachinePlan,
    service: Option<&ServiceSettings>,
) -> Result<bool, Error> {
    let id = &plan.input.system_id;
    let Some(machine) = tick.snapshot.member_or_replaced(id) else {
        return Ok(false);
    };
    if !plan.has_incident_changed() {
        return Ok(true);
    }

    let is_claimed = |attempt: &Option<Attempt>| {
        attempt
            .as_ref()
            .map(|attempt| attempt.phase == Phase::Claimed)
    };
    let begins_step = is_claimed(&plan.input.incident.attempt) == Some(true)
        && is_claimed(&plan.decision.incident.attempt) == Some(false);
    // Once the step has begun, an old marker would make a user's cordon look like the step's own.
    if begins_step && let Some(workers) = &tick.snapshot.workers {
        let removed = remove_stale_markers(workers, id).await;
        if ignore_error_kinds(&[ErrorKind::StateConflict], removed)?.is_none() {
            return Ok(false);
        }
        record_match(workers, machine).await?;
    }

    let is_stored =
        store_incident(tick, machine, plan, service.map(|service| &service.job)).await?;
    if is_stored {
        report_transition(tick, plan).await;
    }
    Ok(is_stored)
}

fn start_action(tick: Tick<'_>, repairs: &mut Repairs, index: usize) {
    let plan = &repairs.latest.machines[index];
    let id = &plan.input.system_id;
    let (Some(action), Some(machine), Some(input)) = (
        plan.decision.action,
        tick.snapshot.member_or_replaced(id),
        repairs.latest.inputs.get(&plan.scope),
    ) else {
        return;
    };
    let target = ActionTarget::new(tick, machine, plan, input, repairs.observer.service.clone());
    match action {
        // A cluster's worker leaves the snapshot at once, before its annotations have been observed.
        Action::RemoveFromPool if input.policy.is_managed => {
            repairs
                .observer
                .retirements
                .track_machine(id, target.intent.clone());
        }
        Action::Forget => repairs.observer.retirements.untrack_machine(id),
        _ => {}
    }
    repairs.actions.start(target, action, input.now_ms);
}

impl Progress {
    async fn report_changes(&mut self, tick: Tick<'_>, plan: &MachinePlan, has_policy: bool) {
        let report = tick.report;
        let name = &plan.hostname;
        let pool = &plan.pool;
        let reason = plan.reason();
        let label = machine_label(name, pool);
        let before = &plan.input.incident;
        let after = &plan.decision.incident;

        // The ready checks of machine pools report their own failures.
        let is_reported = tick.desired.document.is_some() && plan.input.power != Power::Off;
        let has_opened = !before.is_open() && after.is_open() && after.attempt.is_none();
        let has_closed = before.is_open() && !after.is_open() && after.attempt.is_none();
        if has_policy && !is_reported && has_opened {
            report.report_step(format!("{label}: unhealthy: {reason}"));
        } else if has_closed && plan.input.health_failure.is_none() {
            report.report_step(format!("{label}: healthy again"));
            // A step of this operation worked, although only after its timeout.
            self.recovered
                .extend(self.failed.remove(name).map(|_| name.clone()));
        }

        // An earlier run may have begun the step.
        let leaving_step = after.leaving_step();
        let is_retiring = matches!(
            plan.decision.action,
            Some(Action::Release | Action::Reserve | Action::MarkBroken)
        );
        if leaving_step == Some(Step::Replace) || is_retiring && plan.decision.state != State::Stuck
        {
            self.replaced.insert(name.clone());
        }
        if plan.decision.action == Some(Action::PowerOn) && after.attempt.is_none() {
            self.started.insert(name.clone());
        }

        match leaving_step.filter(|step| before.leaving_step() != Some(*step)) {
            Some(Step::Replace) => {
                report
                    .announce_step(format!("{label}: replacing: {reason}"))
                    .await;
            }
            Some(_) => report.report_step(format!("{label}: needs redeployment: {reason}")),
            None => {}
        }

        let attempt = after.attempt.as_ref();
        if attempt.is_some_and(|attempt| attempt.phase == Phase::Leaving) {
            self.failed.remove(name);
        }

        if plan.decision.state == State::Stuck && self.stuck.insert(name.clone()) {
            let message = format!(
                "{name} was removed from pool \"{pool}\" but is not yet released and marked Broken"
            );
            let hint = "check the machine's BMC; the next run retries automatically";
            report.warn(
                Problem::warning(STUCK, message)
                    .hint(hint)
                    .with_arg(arg::MACHINE, &**name),
            );
        }

        match &plan.decision.ended {
            Some((_, _, Ending::Recovered)) => {
                report.report_step(format!("{label}: back in service"));
                self.failed.remove(name);
                self.recovered.insert(name.clone());
            }
            Some((step, trigger, Ending::Cancelled(reason))) => {
                report.report_step(format!("{label}: repair step `{step}` cancelled: {reason}"));
                self.replaced.remove(name);
                if *trigger == Trigger::Policy && plan.input.health_failure.is_none() {
                    self.failed.remove(name);
                    self.recovered.insert(name.clone());
                }
            }
            Some((step, trigger, Ending::Failed(reason))) => {
                let message = format!("repair step `{step}` failed for {name}: {reason}");
                report
                    .warn(Problem::warning(NOT_SERVICED, message).with_arg(arg::MACHINE, &**name));
                match trigger {
                    Trigger::Label => create_node_event(tick, plan, reason).await,
                    _ => drop(
                        self.failed
                            .insert(name.clone(), Failure::Step(reason.clone())),
                    ),
                }
            }
            None => {}
        }
    }

    /// Reports a blocker once. If it blocks a label's request, the node gets an event too, and the label stays.
    async fn report_blocker(&mut self, tick: Tick<'_>, plan: &MachinePlan) {
        let report = tick.report;
        let name = &plan.hostname;
        let decision = &plan.decision;
        let blocker = decision.blocker.as_ref();
        let Some(blocker) = blocker.filter(|blocker| **blocker != Blocker::NoPolicy) else {
            self.blockers.remove(name);
            return;
        };

        if decision.closes_request {
            self.failed
                .entry(name.clone())
                .or_insert_with(|| Failure::Blocked(blocker.clone()));
        }

        let kind = discriminant(blocker);
        if self.blockers.insert(name.clone(), kind) == Some(kind) {
            return;
        }

        let label = machine_label(name, &plan.pool);
        let is_labelled = matches!(plan.input.label, Label::Restart | Label::Replace);
        match blocker {
            Blocker::TooManyUnhealthy | Blocker::NotInService | Blocker::Paused => {}
            // The requested step of a healthy machine has failed, and has reported why.
            Blocker::NoStepLeft if !is_labelled && plan.input.health_failure.is_none() => {}
            Blocker::OtherController | Blocker::RetryAt(_) | Blocker::OutsideWindow(_) => {
                report.report_step(format!("{label}: repair delayed: {blocker}"));
            }
            _ if is_labelled => {
                let warning =
                    Problem::warning(NOT_SERVICED, format!("cannot repair {name}: {blocker}"));
                report.warn(
                    warning
                        .with_evidence("trigger", plan.reason())
                        .with_arg(arg::MACHINE, &**name),
                );
                create_node_event(tick, plan, &blocker.to_string()).await;
            }
            Blocker::MaxParallel { .. } => {
                report.report_step(format!("{label}: repair delayed: {blocker}"));
            }
            _ => report.report_step(format!("{label}: cannot be repaired: {blocker}")),
        }
    }
}

async fn create_node_event(tick: Tick<'_>, plan: &MachinePlan, message: &str) {
    let event = match plan.input.label {
        Label::Replace => NodeEvent::NotReplaced,
        _ => NodeEvent::NotRestarted,
    };
    event
        .create(tick.snapshot, &plan.input.system_id, message)
        .await;
}
