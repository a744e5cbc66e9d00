//! Repairs unhealthy machines: observes them, and executes the decisions of [`lifecycle_core::repair`].
//!
//! The rollout engine takes part in one step: it drains and releases a machine that is redeployed or replaced.

pub(crate) mod options;
pub(crate) mod preview;
pub(crate) mod reconciler;

use lifecycle_core::Severity;
use lifecycle_core::repair::{Blocker, Membership, State};
use sdk_transport::{Error, ErrorKind, Suggestion, Suggestion::Retry, message};

use self::options::{RepairOptions, RepairPreview, RepairedMachines};
use self::preview::{plan_next_repair_steps, to_preview};
use self::reconciler::{RepairReconciler, end_steps_after_deadline};
use super::reconciler::PoolsReconciler;
use super::recovery::give_up_after_recovery;
use super::watch::run_continuously;
use crate::calendar::Calendar;
use crate::gate::{Consent, Proposal};
use crate::plan::format_count;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::error_codes::STUCK;
use crate::pools::context::{Context, ReportOnce};
use crate::pools::execute::repair::actions::DRAIN_TIMED_OUT;
use crate::pools::execute::repair::state::{Failure, Repairs};
use crate::pools::execute::state::ReconcileState;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::{Observer, Scope};
use crate::pools::plan::repairs::{MachinePlan, too_many_unhealthy_warnings};
use crate::pools::plan::windows::AwaitedWindow;
use crate::problem::problems_to_error;
use crate::reconcile::{Reporter, reconcile, without_timeout};

pub(crate) async fn preview_repairs(
    ctx: &Context,
    desired: &DesiredState,
    options: &RepairOptions,
) -> Result<RepairPreview, Error> {
    let mut snapshot = Box::pin(Observer::new(Scope::Members).read_machines(ctx, desired))
        .await?
        .or_other_users_pools();
    let repairs = Box::pin(plan_next_repair_steps(ctx, desired, &mut snapshot, options)).await?;
    Ok(to_preview(ctx, desired, &snapshot, &repairs))
}

/// Repairs once, or continuously with [`RepairOptions::watch`]. `file` is absent if no document describes the machines.
pub(crate) async fn run_repair(
    ctx: &Context,
    desired: &DesiredState,
    file: Option<&PoolsDocument>,
    options: &RepairOptions,
    report: &Reporter,
) -> Result<RepairedMachines, Error> {
    if options.watch
        && let Some(file) = file
    {
        if !options.machines.is_empty() {
            Box::pin(preview_repairs(ctx, desired, options)).await?;
        }
        report.set_resume_hint(resume_hint(desired));
        let repairs = Repairs::with_requests(&options.machines);
        run_continuously(
            ctx,
            &file.clone().into(),
            desired.purpose.clone(),
            repairs,
            report,
        )
        .await?;
        return summarize_repairs_or_fail(desired, &Repairs::default(), report);
    }

    report.report_step(format!("{}: checking machine health", desired.spec.id));
    let mut observer = Observer::new(Scope::Members);
    let mut snapshot = Box::pin(observer.read_machines(ctx, desired)).await?;
    let mut proposal = Proposal::open_ended(&desired.spec.id);
    if let Err(error) = snapshot.check_owner("cannot repair the machine pools") {
        proposal.reject(error);
    }
    let ctx = &ctx.with_permit(proposal.admit(&ctx.limits, Consent::NONE)?);

    let mut repairs =
        match Box::pin(plan_next_repair_steps(ctx, desired, &mut snapshot, options)).await {
            Ok(repairs) => repairs,
            Err(error) => {
                return Err(
                    give_up_after_recovery(error, ctx, desired, &options.machines, report).await,
                );
            }
        };

    report.report_step(describe_examination(desired, &snapshot));
    let mut reported = ReportOnce::default();
    let preview = to_preview(ctx, desired, &snapshot, &repairs);
    for warning in preview.warnings {
        reported.warn(warning, report);
    }
    for machine in preview
        .machines
        .iter()
        .filter(|machine| machine.next.is_none())
    {
        report.report_step(machine.to_string());
    }

    let is_leaving = |plan: &MachinePlan| plan.input.membership != Membership::InService;
    let has_work = repairs.latest.is_pending()
        || preview.allocations > 0
        || repairs.latest.machines.iter().any(is_leaving);
    report.set_resume_hint(resume_hint(desired));

    if desired.document.is_some() && has_work {
        let state = ReconcileState {
            reported,
            ..ReconcileState::with_repairs(repairs)
        };
        repairs = Box::pin(PoolsReconciler::new(ctx, desired, state).repair(report)).await?;
    } else {
        let mut reconciler = RepairReconciler {
            ctx,
            desired: desired.clone(),
            observer,
            repairs,
            reported,
        };
        let watch = if options.watch {
            without_timeout(&ctx.watch)
        } else {
            ctx.watch.clone()
        };

        let outcome = Box::pin(reconcile(&mut reconciler, &ctx.clock, &watch, report)).await;
        repairs = reconciler.repairs;
        if let Err(error) = outcome {
            let error = repairs.latest.add_machines_out_of_service(error);
            return Err(end_steps_after_deadline(error, ctx, desired, &mut repairs, report).await);
        }
    }

    summarize_repairs_or_fail(desired, &repairs, report)
}

fn describe_examination(desired: &DesiredState, snapshot: &Snapshot) -> String {
    let name = &desired.spec.id;
    let count = snapshot.member_machines().count();
    match desired.manager {
        Some(_) => {
            let workers = format_count(count, "worker machine");
            format!("{name}: examined {workers}; the control plane is not repaired")
        }
        None => format!("{name}: examined {}", format_count(count, "machine")),
    }
}

/// Fails if a machine is still unhealthy after a step of this run, or if too many machines are unhealthy.
fn summarize_repairs_or_fail(
    desired: &DesiredState,
    repairs: &Repairs,
    report: &Reporter,
) -> Result<RepairedMachines, Error> {
    if let Some((hostname, failure)) = repairs.progress.failed.first_key_value() {
        return Err(repair_error(desired, hostname, failure));
    }

    if desired.manager.is_none()
        && let Some(mut problem) = too_many_unhealthy_warnings(&repairs.latest).pop()
    {
        problem.code = STUCK.to_owned();
        problem.severity = Severity::Error;
        return Err(problems_to_error(&[problem]));
    }

    let calendar = desired.document.as_ref().and_then(Calendar::of);
    if let Some(window) = AwaitedWindow::new(calendar, repairs.latest.awaited_window_ms()) {
        return Err(window.to_error(&desired.spec.id));
    }

    let hostnames_in = |state: State| {
        let plans = repairs
            .latest
            .machines
            .iter()
            .filter(|plan| plan.decision.state == state);
        let mut hostnames: Vec<String> = plans.map(|plan| plan.hostname.clone()).collect();
        hostnames.sort();
        hostnames
    };
    let progress = &repairs.progress;
    let healthy = hostnames_in(State::Healthy);
    let mut machines = progress.recovered.clone();
    machines.extend(
        healthy
            .into_iter()
            .filter(|hostname| progress.started.contains(hostname)),
    );

    Ok(RepairedMachines {
        warnings: Vec::new(),
        name: desired.spec.id.clone(),
        machines: machines.into_iter().collect(),
        replaced: progress.replaced.iter().cloned().collect(),
        silent: hostnames_in(State::Unhealthy),
        stuck: hostnames_in(State::Stuck),
        duration_s: report.duration_s(),
    })
}

fn repair_error(desired: &DesiredState, hostname: &str, failure: &Failure) -> Error {
    let remedy = match failure {
        Failure::Blocked(Blocker::Locked) => Some("unlock the machine"),
        Failure::Blocked(Blocker::InMaintenance) => Some("take the machine out of maintenance"),
        Failure::Blocked(Blocker::Cordoned) => Some("uncordon the node"),
        Failure::Blocked(Blocker::BeingServiced) => Some("let its `service` run finish"),
        Failure::Step(reason) if reason.starts_with(DRAIN_TIMED_OUT) => {
            Some("move the node's pods, or relax their PodDisruptionBudget")
        }
        Failure::Blocked(_) | Failure::Step(_) => None,
    };
    let hint = match (remedy, &desired.manager) {
        (Some(remedy), _) => message![format!("{remedy}, then repeat "), Retry],
        (None, Some(_)) => message![
            "check the machine's console, or replace its node with ",
            crate::cluster_worker_access::suggest_replacement(&desired.spec.id, hostname)
        ],
        (None, None) => message![
            "check the machine's console, or replace the machine with ",
            Suggestion::call_on("driver", "remove")
        ],
    };

    let reason = match failure {
        Failure::Step(reason) => reason.clone(),
        Failure::Blocked(blocker) => blocker.to_string(),
    };
    let message = format!("cannot repair {hostname}: {reason}");
    Error::new(ErrorKind::FailedState, message).with_hint(hint)
}

pub(crate) fn resume_hint(desired: &DesiredState) -> String {
    let name = &desired.spec.id;
    format!("machines of \"{name}\" may still be out of service: repeat {Retry} to resume")
}
