//! The loop that runs repair steps without the rollout engine.

use std::convert::Infallible;

use lifecycle_core::repair::Trigger;
use sdk_transport::{Clock, Error, ErrorKind, Suggestion::Retry, message};

use super::execute::execute_repairs;
use super::state::{Repairs, observe_and_plan};
use crate::WatchOptions;
use crate::pools::context::{Context, ReportOnce};
use crate::pools::desired_state::DesiredState;
use crate::pools::observe::{Tick, read_snapshot_with_nodes};
use crate::pools::pause::{is_paused, paused_error};
use crate::pools::snapshot::Snapshot;
use crate::pools::store::read_member;
use crate::reconcile::{Next, Reconciler, Reporter, Requeue, is_transient, reconcile};

/// Repairs without the rollout engine: the workers of a cluster, or machine pools that need no machine deployed.
pub(crate) struct RepairReconciler<'a> {
    pub(crate) ctx: &'a Context,
    /// A cluster's pools are updated at each tick, because a watch can outlive them.
    pub(crate) desired: DesiredState,
    pub(crate) repairs: Repairs,
    pub(crate) reported: ReportOnce,
}

impl RepairReconciler<'_> {
    async fn observe_with_nodes(&mut self) -> Result<Box<Snapshot>, Error> {
        let (ctx, desired, repairs) = (self.ctx, &mut self.desired, &mut self.repairs);
        let mut snapshot = Box::new(Box::pin(read_snapshot_with_nodes(ctx, desired)).await?);
        if desired.manager.is_some() {
            desired.spec.workers = snapshot.cluster.to_pool_specs();
        }

        Box::pin(observe_and_plan(ctx, desired, &mut snapshot, repairs)).await?;
        Ok(snapshot)
    }
}

impl Reconciler for RepairReconciler<'_> {
    type Observation = Box<Snapshot>;
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<Box<Snapshot>, Error> {
        let result = Box::pin(self.observe_with_nodes()).await;
        if let Err(error) = &result {
            self.repairs
                .restore_service_after(error, self.ctx, &self.desired, report)
                .await;
        }
        result
    }

    /// Repairs run here, because their errors are retried until the timeout and do not count as failed steps.
    async fn sync(
        &mut self,
        snapshot: Box<Snapshot>,
        report: &Reporter,
    ) -> Result<Box<Snapshot>, Error> {
        let tick = Tick::new(self.ctx, &self.desired, &snapshot, report);
        Box::pin(resume_remediation_of_deleted_workers(tick)).await?;
        Box::pin(execute_repairs(tick, &mut self.repairs, &mut self.reported)).await?;
        Ok(snapshot)
    }

    fn plan(&mut self, snapshot: Box<Snapshot>) -> Result<Next<Infallible>, Error> {
        if self.desired.purpose.is_continuous() || self.repairs.latest.is_pending() {
            return Ok(Next::Wait);
        }
        match is_paused(&self.desired, &snapshot) {
            true => Err(paused_error(&snapshot)),
            false => Ok(Next::Done),
        }
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }

    /// Continuous repair runs unattended, so it retries after any error.
    fn is_transient(&self, error: &Error) -> bool {
        self.desired.purpose.is_continuous()
            || is_transient(error)
            || self.repairs.must_outlast(error)
    }

    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, _: &Reporter) {
        self.repairs.sleep(clock, options.poll_interval()).await;
    }

    fn timeout_error(&self) -> Error {
        let name = &self.desired.spec.id;
        let message = format!("timed out waiting for the repair of \"{name}\"");
        Error::new(ErrorKind::Timeout, message).with_hint(message!["repeat ", Retry, " to resume"])
    }
}

/// Lets the cluster release workers that it deleted during a repair step.
async fn resume_remediation_of_deleted_workers(tick: Tick<'_>) -> Result<(), Error> {
    let Some(manager) = &tick.desired.manager else {
        return Ok(());
    };
    let workers = &tick.snapshot.cluster.workers;
    for worker in workers.iter().filter(|it| it.is_stranded) {
        let machine = read_member(tick.ctx, &worker.system_id).await?;
        let attempt = machine.incident.attempt.as_ref();
        if attempt.is_some_and(|it| it.trigger != Trigger::Service) || !machine.is_being_serviced()
        {
            manager
                .set_remediation_pause(&tick.snapshot.name, &worker.system_id, None)
                .await?;
        }
    }
    Ok(())
}

/// Ends the steps of an operation that has failed, as a pause does, so that no machine stays drained or powered off.
pub(crate) async fn end_own_steps(
    ctx: &Context,
    desired: &DesiredState,
    mut repairs: Repairs,
    report: &Reporter,
) {
    let mut pending = repairs
        .latest
        .machines
        .iter()
        .filter(|it| it.decision.is_pending);
    if !pending.any(|it| repairs.holds_step(&it.decision.incident)) {
        return;
    }
    repairs.is_stopping = true;
    let mut reconciler = RepairReconciler {
        ctx,
        desired: desired.clone(),
        repairs,
        reported: ReportOnce::default(),
    };
    if let Err(error) = Box::pin(reconcile(&mut reconciler, &ctx.clock, &ctx.watch, report)).await {
        report.report_poll_failure(&error);
    }
}
