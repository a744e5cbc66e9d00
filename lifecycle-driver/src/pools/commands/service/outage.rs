//! What a rolling restart or rolling test does if Kubernetes cannot be read before it starts.

use sdk_transport::Error;

use super::options::ServiceOptions;
use super::preflight::read_job;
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

/// Powers on the machines that an interrupted identical call has left off, if `error` means that Kubernetes cannot be read.
/// Returns `error` with the names of the machines that remain out of service.
pub(crate) async fn give_up_after_resuming(
    error: Error,
    ctx: &Context,
    desired: &DesiredState,
    options: &ServiceOptions,
    report: &Reporter,
) -> Error {
    if !is_kubernetes_error(&error) {
        return error;
    }
    let Ok((job, _)) = read_job(ctx, options).await else {
        return error;
    };

    let is_interrupted = |machine: &Member| {
        machine
            .job
            .as_ref()
            .is_some_and(|it| it.job.is_same_as(&job) && it.phase != Phase::Done)
    };
    let mut observer = Observer::new(Scope::Members);
    let mut repairs = Repairs::for_service(options.to_settings(&job));

    loop {
        let resume = async {
            let mut snapshot = observer.observe_during_outage(ctx, desired, &error).await?;
            let interrupted = snapshot
                .members()
                .filter(|(machine, owner)| is_interrupted(machine) && options.selects_pool(owner));
            repairs.request_service(interrupted.map(|(it, _)| it.system_id.clone()).collect());
            repairs.refresh_plan(ctx, desired, &mut snapshot).await?;

            let tick = Tick::new(ctx, desired, &snapshot, report);
            Box::pin(execute_service_steps(tick, &mut repairs, &mut Vec::new())).await
        };
        match Box::pin(resume).await {
            Err(failure) if !is_kubernetes_error(&failure) => report.report_poll_failure(&failure),
            _ => {}
        }

        if !repairs.latest.is_restoring_service() || report.is_timed_out(&ctx.watch) {
            return repairs.latest.add_machines_out_of_service(error);
        }
        repairs.sleep(&ctx.clock, ctx.watch.poll_interval()).await;
    }
}
