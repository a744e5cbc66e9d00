//! What a command does after it has been refused: it ends the steps that an interrupted run has begun.
//!
//! It powers machines on, uncordons their nodes, removes their fences and hides the kept disks of released machines.
//! None of that needs a verdict, and its [`RecoveryPermit`](crate::gate::RecoveryPermit) allows nothing else.

use futures_util::future::BoxFuture;
use sdk_transport::deadline::{self, CLEANUP_GRACE};
use sdk_transport::{Error, ErrorKind, sent_writes};

use super::outage::give_up_after_restoring;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::{Context, ReportOnce};
use crate::pools::execute::protection::tags::hide_disks_of_released_machines;
use crate::pools::execute::release::cancel_abandoned_drains;
use crate::pools::execute::repair::execute_repairs;
use crate::pools::execute::repair::state::Repairs;
use crate::pools::execute::tick::Tick;
use crate::pools::observe::nodes::is_kubernetes_error;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::{Observer, Scope};
use crate::pools::store::member::Member;
use crate::reconcile::Reporter;

/// Returns whether the driver itself has refused to start, so that MAAS is still usable.
pub(crate) fn is_refusal(error: &Error) -> bool {
    let is_local = error.status().is_none() && !is_kubernetes_error(error);
    is_local
        && matches!(
            error.kind(),
            ErrorKind::Refused
                | ErrorKind::InvalidInput
                | ErrorKind::Forbidden
                | ErrorKind::NotFound
                | ErrorKind::NoMatchingMachine
                | ErrorKind::ServerTooOld
        )
}

pub(crate) fn needs_recovery(error: &Error) -> bool {
    is_refusal(error) || is_kubernetes_error(error)
}

/// Ends the interrupted steps, and returns `error`. `requested` are the machines that a repair was asked for.
pub(crate) fn give_up_after_recovery<'a>(
    error: Error,
    ctx: &'a Context,
    desired: &'a DesiredState,
    requested: &'a [String],
    report: &'a Reporter,
) -> BoxFuture<'a, Error> {
    Box::pin(async move {
        if !is_refusal(&error) {
            return give_up_after_restoring(error, ctx, desired, requested, report).await;
        }

        let repairs = recover(ctx, desired, report).await;
        repairs.latest.add_machines_out_of_service(error)
    })
}

/// Ends the interrupted steps, and returns their last state.
pub(crate) async fn recover(ctx: &Context, desired: &DesiredState, report: &Reporter) -> Repairs {
    let mut repairs = Repairs::default();
    while recover_once(ctx, desired, &mut repairs, report).await && !report.is_timed_out(&ctx.watch)
    {
        deadline::shorten(repairs.sleep(&ctx.clock, ctx.watch.poll_interval())).await;
    }
    repairs
}

/// Runs one tick of the recovery, and reports its failure. Returns whether another tick is needed.
pub(crate) async fn recover_once(
    ctx: &Context,
    desired: &DesiredState,
    repairs: &mut Repairs,
    report: &Reporter,
) -> bool {
    repairs.observer.is_recovering = true;
    let outcome = Box::pin(run_tick(&ctx.for_recovery(), desired, repairs, report)).await;
    repairs.observer.is_recovering = false;

    outcome.unwrap_or_else(|failure| {
        report.report_poll_failure(&failure);
        false
    })
}

async fn run_tick(
    ctx: &Context,
    desired: &DesiredState,
    repairs: &mut Repairs,
    report: &Reporter,
) -> Result<bool, Error> {
    let mut snapshot =
        observe_for_recovery(ctx, desired, &mut Observer::new(Scope::Members)).await?;
    if snapshot.other_owner_error().is_some() {
        return Ok(false);
    }
    if desired.manager.is_none() {
        hide_disks_of_released_machines(ctx, &snapshot.name).await?;
    }
    if !snapshot.member_machines().any(Member::is_disrupted) {
        return Ok(false);
    }

    repairs.refresh_plan(ctx, desired, &mut snapshot).await?;
    let tick = Tick::new(ctx, desired, &snapshot, report);
    cancel_abandoned_drains(tick).await?;
    Box::pin(execute_repairs(tick, repairs, &mut ReportOnce::default())).await?;
    Ok(repairs.latest.is_ending_own_step())
}

/// Reads the members and, if one is disrupted, their health. A kubeconfig that is refused counts as an outage.
pub(crate) async fn observe_for_recovery(
    ctx: &Context,
    desired: &DesiredState,
    observer: &mut Observer,
) -> Result<Box<Snapshot>, Error> {
    let mut snapshot = Box::new(Box::pin(observer.read_machines(ctx, desired)).await?);
    if !snapshot.member_machines().any(Member::is_disrupted) {
        return Ok(snapshot);
    }

    match Box::pin(observer.read_health(ctx, desired, &mut snapshot)).await {
        Err(error) if is_refusal(&error) => {
            observer.observe_during_outage(ctx, desired, &error).await
        }
        outcome => outcome.map(|()| snapshot),
    }
}
/// Returns the context in which to end the steps that a deadline has interrupted, if there can be any.
pub(crate) fn context_after_deadline(ctx: &Context) -> Option<Context> {
    (deadline::has_passed() && sent_writes::has_written()).then(|| {
        let mut ctx = ctx.clone();
        let timeout = ctx.watch.chosen_timeout().unwrap_or_default();
        ctx.watch = ctx.watch.clone().timeout(timeout + CLEANUP_GRACE);
        ctx
    })
}
