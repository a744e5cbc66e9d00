//! Rolling restarts and rolling hardware tests.
//!
//! Each machine is a request to the repair state machine, which stores its progress in an annotation. Repeating an
//! interrupted call therefore resumes it.

pub(crate) mod failures;
pub(crate) mod options;
pub(crate) mod outage;
pub(crate) mod preflight;
pub(crate) mod run;
pub(crate) mod skip_reasons;
pub(crate) mod test_scripts;

use std::ops::ControlFlow;

use self::outage::{give_up_after_deadline, give_up_after_resuming};
use sdk_transport::{Error, deadline};

use self::options::{ServiceOptions, ServicedPools};
use self::preflight::plan_restarts_or_tests;
use self::run::ServiceRun;
use super::repair::resume_hint;
use crate::WatchOptions;
use crate::plan::operation_plan::plan_changed_error;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::observe::read_snapshot_with_nodes;
use crate::pools::store::service_annotation::{JobSpec, Phase};
use crate::pools::store::transitions;
use crate::reconcile::{Reporter, poll_until, without_timeout};

pub(crate) async fn run_restarts_or_tests(
    ctx: &Context,
    desired: &DesiredState,
    options: &ServiceOptions,
    report: &Reporter,
) -> Result<ServicedPools, Error> {
    let name = desired.spec.id.clone();
    report.report_step(format!("{name}: checking machines"));
    let planned = plan_restarts_or_tests(ctx, desired, options).await;
    let admitted =
        planned.and_then(|(plan, proposal)| Ok((plan, proposal.admit_to_finish(&ctx.limits)?)));
    let (mut plan, admission) = match admitted {
        Ok(admitted) => admitted,
        Err(error) => {
            return Err(
                Box::pin(give_up_after_resuming(error, ctx, desired, options, report)).await,
            );
        }
    };
    let ctx = &ctx.with_permit(admission.permit);

    let excess = admission.unplanned;
    if !excess.is_empty() {
        // The plan exceeds the approved plan, so only finish the machines that are already out of service.
        plan.pending.retain(|pending| pending.is_resumed);
    }

    for problem in &plan.preview.warnings {
        report.warn(problem.clone());
    }

    if let Some(manager) = &desired.manager {
        for system_id in &plan.stranded {
            manager
                .set_remediation_pause(&name, system_id, None)
                .await?;
        }
    }

    report.set_resume_hint(resume_hint(desired));
    let mut machines = [&*plan.preview.done, &*plan.preview.machines].concat();
    let job = plan.job.clone();
    let watch = with_planned_timeout(&ctx.watch, plan.preview.most_s);
    let run = ServiceRun::new(ctx, desired, options, plan, report);
    let skipped = match Box::pin(run.finish(&watch)).await {
        Ok(skipped) => skipped,
        Err(error) => {
            return Err(give_up_after_deadline(error, ctx, desired, options, report).await);
        }
    };
    machines.retain(|hostname| !skipped.contains(hostname));

    if !excess.is_empty() {
        let outcome = "no further machine was restarted or tested";
        return Err(plan_changed_error(&name, &excess, outcome));
    }
    if machines.is_empty() && !skipped.is_empty() {
        return Err(failures::all_skipped_error(&name, &skipped));
    }

    deadline::clean_up(Box::pin(clear_finished_jobs(
        ctx, desired, &job, &machines, report,
    )))
    .await?;
    Ok(ServicedPools {
        warnings: Vec::new(),
        name,
        machines,
        duration_s: report.duration_s(),
    })
}

/// Extends the default timeout to at least twice the planned duration.
fn with_planned_timeout(watch: &WatchOptions, planned_s: u32) -> WatchOptions {
    let mut watch = watch.clone();
    if watch.chosen_timeout().is_none() {
        watch.timeout_ms = watch.timeout_ms.max(u64::from(planned_s) * 2000);
    }
    watch
}

/// Removes the annotations of finished machines, so that the next identical call starts from the beginning.
async fn clear_finished_jobs(
    ctx: &Context,
    desired: &DesiredState,
    job: &JobSpec,
    hostnames: &[String],
    report: &Reporter,
) -> Result<(), Error> {
    let read = async || {
        Ok(ControlFlow::Break(
            read_snapshot_with_nodes(ctx, desired).await?,
        ))
    };
    let snapshot = poll_until(&ctx.clock, &without_timeout(&ctx.watch), report, read).await?;

    for machine in snapshot.member_machines().filter(|member| !member.locked) {
        let record = machine.job.as_ref();
        // Another controller may have started on the machine again.
        let is_finished =
            record.is_some_and(|record| record.phase == Phase::Done && record.job.is_same_as(job));
        if is_finished && hostnames.contains(&machine.hostname) {
            ctx.annotate_machine(&machine.system_id, transitions::end_job())
                .await?;
        }
    }

    Ok(())
}
