//! The loop that runs ticks until the pools are up to date.
//!
//! A tick observes, plans, persists its state and executes the plan.

use lifecycle_core::ms_of;
use lifecycle_core::repair::BOOT_GRACE_MS;
use sdk_transport::{Clock, Error, ErrorKind, Suggestion::Retry, deadline, message};

use super::recovery::recover;
use super::repair::reconciler::{end_own_steps, end_steps_after_deadline};
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::{OTHER_CLUSTER, STUCK};
use crate::pools::context::{Context, is_worth_retrying};
use crate::pools::execute::join_attempts::JOIN_HINT;
use crate::pools::execute::nodes::cordon_report::list_cordoned_nodes;
use crate::pools::execute::release::{give_up_drain_leases, release_machines_of_deleted_pools};
use crate::pools::execute::repair::state::Repairs;
use crate::pools::execute::state::ReconcileState;
use crate::pools::execute::sync::observe_and_sync;
use crate::pools::execute::{execute_plan, persist_state};
use crate::pools::observe::pause::suspension_hint;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::TickPlan;
use crate::reconcile::denials::is_missing_right;
use crate::reconcile::{Next, Reconciler, Reporter, Requeue, reconcile};
use crate::{Problem, WatchOptions};

/// An operation fails as stuck after this many consecutive ticks without progress.
const MAX_IDLE_TICKS: u32 = 3;
/// The machines are read after this many poll intervals, even without an event.
const MAX_QUIET_INTERVALS: u32 = 6;
/// How often events are polled in one interval while a machine is returning to its `same_machine` pool.
const EVENT_CHECKS_PER_INTERVAL: u32 = 20;

/// Sleeps until the next tick, while hooks and repairs run. If only MAAS has work to do, its events end the sleep.
pub(crate) async fn sleep_until_next_poll(
    ctx: &Context,
    is_waiting_for_maas: bool,
    state: &mut ReconcileState,
    report: &Reporter,
) {
    // Any MAAS user can allocate a returning machine as soon as it is Ready, so check for that often.
    let awaits_redeploy = state.progress.awaits_redeploy();
    let checks = if awaits_redeploy {
        EVENT_CHECKS_PER_INTERVAL
    } else {
        1
    };

    for _ in 0..MAX_QUIET_INTERVALS {
        let repairs = &state.repairs.latest;
        let has_work = state.has_pending_work(report.now_ms()) || repairs.is_pending();
        let must_poll = has_work || !is_waiting_for_maas;
        for _ in 0..checks {
            let interval = state
                .readiness
                .limit_poll_interval(ctx.watch.poll_interval())
                / checks;
            let sleep = state.repairs.sleep(&ctx.clock, interval);
            state.hooks.run_hooks_during_sleep(sleep, report).await;

            if (must_poll && !awaits_redeploy) || deadline::ends_waiting() {
                return;
            }

            let changed = state.observer.cache.poll_events(&ctx.maas).await;
            let mut members = state.progress.last_status().machines.iter();
            if changed.map_or(true, |ids| {
                members.any(|member| ids.contains(&member.system_id))
            }) {
                return;
            }
        }

        if must_poll {
            return;
        }
    }
}

/// Reconciles machine pools with a fixed desired state, for `apply`, `delete` and a single `repair`.
pub(crate) struct PoolsReconciler<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    state: ReconcileState,
    last_plan: Option<Box<TickPlan>>,
    idle_ticks: u32,
}

impl<'a> PoolsReconciler<'a> {
    pub(crate) fn new(ctx: &'a Context, desired: &'a DesiredState, state: ReconcileState) -> Self {
        Self {
            ctx,
            desired,
            state,
            last_plan: None,
            idle_ticks: 0,
        }
    }

    /// Runs until the desired state is reached, and returns the last plan.
    pub(crate) async fn run(&mut self, report: &Reporter) -> Result<Box<TickPlan>, Error> {
        let ctx = self.ctx;
        let desired = self.desired;
        let outcome = Box::pin(reconcile(self, &ctx.clock, &ctx.watch, report)).await;
        let outcome = outcome
            .map_err(|error| self.state.progress.add_failures(error))
            .map_err(|error| self.state.repairs.latest.add_machines_out_of_service(error));

        if outcome.is_err() && self.state.lease.are_pools_deleted_by_other() {
            let lease = &mut self.state.lease;
            let releases = &mut self.state.releases;
            let cleanup = release_machines_of_deleted_pools(ctx, desired, lease, releases, report);
            if let Err(error) = Box::pin(cleanup).await {
                report.report_poll_failure(&error);
            }
        }

        if deadline::has_passed()
            && let Err(error) = outcome
        {
            return Err(end_steps_after_deadline(
                error,
                ctx,
                desired,
                &mut self.state.repairs,
                report,
            )
            .await);
        }

        // After any other error, the time is up or MAAS cannot be used.
        if outcome.as_ref().is_err_and(|error| {
            matches!(error.kind(), ErrorKind::Refused | ErrorKind::FailedState)
                || is_missing_right(error)
        }) {
            let repairs = std::mem::take(&mut self.state.repairs);
            Box::pin(end_own_steps(ctx, desired, repairs, report)).await;

            let leases = give_up_drain_leases(ctx, &desired.spec.id, &mut self.state.lease, report);
            if let Err(error) = Box::pin(leases).await {
                report.report_poll_failure(&error);
            }
        }

        if outcome.as_ref().is_err_and(is_missing_right) {
            Box::pin(recover(ctx, desired, report)).await;
        }

        outcome?;
        let mut plan = self.last_plan.take().ok_or_else(|| self.timeout_error())?;
        let state = &mut self.state;
        Box::pin(execute_plan(ctx, desired, &mut plan, state, report)).await?;
        Ok(plan)
    }

    /// Returns the warnings about the new Nodes that take no pods.
    pub(crate) fn into_node_warnings(self) -> Vec<Problem> {
        self.state.unusable_nodes
    }

    pub(crate) async fn repair(mut self, report: &Reporter) -> Result<Repairs, Error> {
        self.run(report).await?;
        Ok(self.state.repairs)
    }
}

impl Reconciler for PoolsReconciler<'_> {
    type Observation = Box<Snapshot>;
    type Step = Box<TickPlan>;

    async fn before_observe(&mut self, _: &Reporter) -> Result<(), Error> {
        self.last_plan = None;
        Ok(())
    }

    async fn observe(&mut self, report: &Reporter) -> Result<Box<Snapshot>, Error> {
        Box::pin(observe_and_sync(
            self.ctx,
            self.desired,
            &mut self.state,
            report,
        ))
        .await
    }

    fn plan(&mut self, observation: Box<Snapshot>) -> Result<Next<Self::Step>, Error> {
        let plan = self.state.plan(self.ctx, self.desired, *observation);
        if plan.is_done {
            self.last_plan = Some(plan);
            return Ok(Next::Done);
        }
        Ok(Next::Execute(plan))
    }

    async fn after_plan(
        &mut self,
        next: Next<Self::Step>,
        report: &Reporter,
    ) -> Result<Next<Self::Step>, Error> {
        // If persisting fails, the final plan is dropped, so that the next tick starts without waiting for events.
        let final_plan = self.last_plan.take();
        if let (Next::Execute(plan), _) | (_, Some(plan)) = (&next, &final_plan) {
            let state = &mut self.state;
            Box::pin(persist_state(self.ctx, self.desired, plan, state, report)).await?;
        }
        self.last_plan = final_plan;
        Ok(next)
    }

    async fn execute(&mut self, mut plan: Self::Step, report: &Reporter) -> Result<Requeue, Error> {
        let ctx = self.ctx;
        let desired = self.desired;
        let state = &mut self.state;
        Box::pin(execute_plan(ctx, desired, &mut plan, state, report)).await?;

        // A repair would wait forever for a replacement that cannot be deployed.
        let is_blocked = desired.purpose.is_repair()
            && plan.deploy_error.is_some()
            && !state.repairs.latest.is_step_in_progress();
        let drift = if plan.is_paused {
            None
        } else {
            state.drift.to_error(&desired.spec.id)
        };
        let error = drift.or_else(|| state.take_blocking_error(&mut plan));
        if let Some(error) = error
            && (is_blocked || !plan.is_progressing)
        {
            return Err(error);
        }

        let now = plan.status.at_ms;
        let hold_ms = ms_of(ctx.policy.cancel_hold_s);
        let is_waiting = plan.is_progressing || state.memory.is_backing_off(now, hold_ms);
        self.idle_ticks = if is_waiting { 0 } else { self.idle_ticks + 1 };
        if is_waiting && !plan.is_progressing {
            for reason in state.waiting_reasons(&plan.decision, &plan.snapshot) {
                if state.reported.insert_if_new(reason.clone()) {
                    report.report_step(format!("waiting: {reason}"));
                }
            }
        }

        let is_idle = !is_waiting && plan.actions.is_empty();
        if is_idle && let Some(window) = &plan.awaited_window {
            return Err(window.to_error(&desired.spec.id));
        }

        if self.idle_ticks + 1 == MAX_IDLE_TICKS {
            // Give up only after a complete read.
            state.observer.cache.invalidate();
        }
        if self.idle_ticks >= MAX_IDLE_TICKS {
            return Err(stuck_error(&desired.spec.id, &plan, state));
        }

        self.last_plan = Some(plan);
        Ok(Requeue::AfterInterval)
    }

    fn is_transient(&self, error: &Error) -> bool {
        // A machine that was marked fixed has no Node until it has booted. It may be the only member.
        let is_booting = self
            .state
            .powered_on_ms
            .is_some_and(|at_ms| self.ctx.now_ms() - at_ms < BOOT_GRACE_MS);
        is_worth_retrying(error)
            || is_booting && error.code() == OTHER_CLUSTER
            || self.state.repairs.latest.must_outlast(error)
    }

    fn describe_decision(&self, next: &Next<Self::Step>) -> String {
        self.state.describe_decision(next)
    }

    async fn sleep(&mut self, _: &Clock, _: &WatchOptions, report: &Reporter) {
        let plan = self.last_plan.as_deref();
        let state = &mut self.state;
        let is_waiting = plan.is_some_and(TickPlan::is_waiting_for_maas);
        Box::pin(sleep_until_next_poll(self.ctx, is_waiting, state, report)).await;
    }

    fn progress(&self) -> Option<(u8, u32, u32)> {
        self.state.progress.progress(&self.desired.spec)
    }

    fn timeout_error(&self) -> Error {
        let name = &self.desired.spec.id;
        let message = format!("timed out waiting for machine pools \"{name}\"");
        let nodes = self
            .state
            .progress
            .last_status()
            .nodes
            .iter()
            .filter(|node| !node.ready);
        let waiting: Vec<_> = nodes
            .map(|node| format!("{} ({})", node.name, node.state))
            .collect();
        let mut error =
            Error::new(ErrorKind::Timeout, message).with_evidence("not ready", waiting.join(", "));
        // While machines are in progress, the other steps only wait for their turn.
        if let Some(plan) = self.last_plan.as_ref().filter(|plan| !plan.is_progressing) {
            error = with_causes(error, plan, &self.state);
        }
        let error = with_waits(error, &self.state);
        if self.state.join_attempts.has_failures() {
            return error.with_hint(message![JOIN_HINT, "; then repeat ", Retry]);
        }
        error.with_hint(message!["repeat ", Retry, " to resume"])
    }
}

fn with_causes(error: Error, plan: &TickPlan, state: &ReconcileState) -> Error {
    let reasons = state.waiting_reasons(&plan.decision, &plan.snapshot);
    reasons
        .into_iter()
        .fold(error, |error, reason| error.with_evidence("cause", reason))
}

/// Adds what only the driver knows: hooks, ready checks, pods and the machines that have failed to join.
fn with_waits(error: Error, state: &ReconcileState) -> Error {
    let waits = state
        .hooks
        .waiting_reasons()
        .chain(state.awaited.iter().cloned());
    let error = waits.fold(error, |error, reason| {
        error.with_evidence("waiting", reason)
    });
    state
        .join_attempts
        .add_causes(state.repairs.actions.add_waits(error))
}

fn stuck_error(name: &str, plan: &TickPlan, state: &ReconcileState) -> Error {
    let message = format!("machine pools \"{name}\" are blocked and need intervention");
    let mut error = with_waits(
        with_causes(Error::refused(STUCK, message), plan, state),
        state,
    );
    let cordoned: Vec<String> = plan
        .snapshot
        .workers
        .iter()
        .flat_map(list_cordoned_nodes)
        .collect();
    if !cordoned.is_empty() {
        error = error.with_evidence("still cordoned", cordoned.join(", "));
    }

    if plan.is_update_suspended() {
        return error.with_hint(suspension_hint(name));
    }
    if state.drains.has_unreachable_node() {
        let hint = "set `on_drain_deadline: force` for the pool to delete the pods, then repeat ";
        return error
            .with_evidence(
                "note",
                "an unreachable node cannot confirm that its pods have terminated",
            )
            .with_hint(message![hint, Retry]);
    }
    error.with_hint(message!["fix the cause, then repeat ", Retry])
}
