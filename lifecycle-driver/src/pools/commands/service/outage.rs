//! What a rolling restart or rolling test does if it is refused, or if Kubernetes cannot be read before it starts.

use sdk_transport::{Error, deadline};

use super::options::ServiceOptions;
use super::preflight::read_job;
use crate::pools::commands::recovery::{
    context_after_deadline, needs_recovery, observe_for_recovery,
};
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::execute::repair::execute_service_steps;
use crate::pools::execute::repair::state::Repairs;
use crate::pools::execute::tick::Tick;
use crate::pools::observe::nodes::is_kubernetes_error;
use crate::pools::observe::{Observer, Scope};
use crate::pools::store::member::Member;
use crate::pools::store::service_annotation::Phase;
use crate::reconcile::Reporter;

/// Ends the steps that an interrupted identical call has begun. If Kubernetes cannot be read, it can only power machines
/// on. Returns `error` with the names of the machines that remain out of service.
pub(crate) async fn give_up_after_resuming(
    error: Error,
    ctx: &Context,
    desired: &DesiredState,
    options: &ServiceOptions,
    report: &Reporter,
) -> Error {
    if !needs_recovery(&error) {
        return error;
    }
    Box::pin(end_interrupted_steps(error, ctx, desired, options, report)).await
}

/// Like [`give_up_after_resuming`], for the machines whose steps a deadline has interrupted.
pub(super) async fn give_up_after_deadline(
    error: Error,
    ctx: &Context,
    desired: &DesiredState,
    options: &ServiceOptions,
    report: &Reporter,
) -> Error {
    let Some(ctx) = context_after_deadline(ctx) else {
        return error;
    };
    deadline::clean_up(Box::pin(end_interrupted_steps(
        error, &ctx, desired, options, report,
    )))
    .await
}

async fn end_interrupted_steps(
    error: Error,
    ctx: &Context,
    desired: &DesiredState,
    options: &ServiceOptions,
    report: &Reporter,
) -> Error {
    let ctx = &ctx.for_recovery();
    let Ok((job, _)) = read_job(ctx, options).await else {
        return error;
    };

    let is_interrupted = |machine: &Member| {
        machine
            .job
            .as_ref()
            .is_some_and(|record| record.job.is_same_as(&job) && record.phase != Phase::Done)
    };
    let mut observer = Observer::new(Scope::Members);
    let mut repairs = Repairs::for_service(options.to_settings(&job));
    repairs.observer.is_recovering = !is_kubernetes_error(&error);

    loop {
        let resume = async {
            let mut snapshot = if is_kubernetes_error(&error) {
                observer.observe_during_outage(ctx, desired, &error).await?
            } else {
                observe_for_recovery(ctx, desired, &mut observer).await?
            };
            let interrupted = snapshot.members().filter(|(machine, owner)| {
                is_interrupted(machine) && options.selects(machine, owner)
            });
            repairs.request_service(
                interrupted
                    .map(|(member, _)| member.system_id.clone())
                    .collect(),
            );
            repairs.refresh_plan(ctx, desired, &mut snapshot).await?;

            let tick = Tick::new(ctx, desired, &snapshot, report);
            Box::pin(execute_service_steps(tick, &mut repairs, &mut Vec::new())).await
        };
        let outcome = Box::pin(resume).await;
        if let Err(failure) = &outcome
            && !is_kubernetes_error(failure)
        {
            report.report_poll_failure(failure);
        }

        let is_pending = if repairs.observer.is_recovering {
            outcome.is_ok() && repairs.latest.is_ending_own_step()
        } else {
            repairs.latest.is_restoring_service()
        };
        if !is_pending || report.is_timed_out(&ctx.watch) {
            return repairs.latest.add_machines_out_of_service(error);
        }
        deadline::shorten(repairs.sleep(&ctx.clock, ctx.watch.poll_interval())).await;
    }
}
