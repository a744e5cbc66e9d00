//! What a command does if Kubernetes cannot be read before its first tick.

use sdk_transport::{Error, deadline};

use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::{Context, ReportOnce};
use crate::pools::execute::repair::execute_repairs;
use crate::pools::execute::repair::state::Repairs;
use crate::pools::execute::tick::Tick;
use crate::pools::observe::nodes::is_kubernetes_error;
use crate::pools::observe::{Observer, Scope};
use crate::reconcile::Reporter;

/// Runs one tick of the steps that need only MAAS, if `error` means that Kubernetes cannot be read. Returns `error`, so a
/// further failure is only reported.
pub(crate) async fn restore_service_after(
    error: Error,
    ctx: &Context,
    desired: &DesiredState,
    repairs: &mut Repairs,
    report: &Reporter,
) -> Error {
    if !is_kubernetes_error(&error) {
        return error;
    }

    let ctx = &ctx.for_recovery();
    let restore = async {
        let mut snapshot = Observer::new(Scope::Members)
            .observe_during_outage(ctx, desired, &error)
            .await?;
        repairs.refresh_plan(ctx, desired, &mut snapshot).await?;

        let tick = Tick::new(ctx, desired, &snapshot, report);
        Box::pin(execute_repairs(tick, repairs, &mut ReportOnce::default())).await
    };
    match Box::pin(restore).await {
        // Cluster API lists the workers of a cluster, so they can be unknown too.
        Err(failure) if !is_kubernetes_error(&failure) => report.report_poll_failure(&failure),
        _ => {}
    }
    error
}

/// Powers on the machines that an interrupted repair has left off. Returns `error` with the names of those that remain out
/// of service.
pub(crate) async fn give_up_after_restoring(
    mut error: Error,
    ctx: &Context,
    desired: &DesiredState,
    requested: &[String],
    report: &Reporter,
) -> Error {
    let mut repairs = Repairs::with_requests(requested);
    loop {
        error = restore_service_after(error, ctx, desired, &mut repairs, report).await;
        if !repairs.latest.is_restoring_service() || report.is_timed_out(&ctx.watch) {
            return repairs.latest.add_machines_out_of_service(error);
        }
        deadline::shorten(repairs.sleep(&ctx.clock, ctx.watch.poll_interval())).await;
    }
}
