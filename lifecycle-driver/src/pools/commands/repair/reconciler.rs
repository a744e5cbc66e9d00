//! The loop that runs repair steps without the rollout engine.

use std::convert::Infallible;

use lifecycle_core::repair::Trigger;
use sdk_transport::{Clock, Error, ErrorKind, Suggestion::Retry, deadline, message};

use crate::WatchOptions;
use crate::pools::commands::recovery::context_after_deadline;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::{Context, ReportOnce};
use crate::pools::execute::repair::execute_repairs;
use crate::pools::execute::repair::state::Repairs;
use crate::pools::execute::tick::Tick;
use crate::pools::observe::pause::{is_paused, paused_error};
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::{Observer, Scope};
use crate::pools::store::read_member;
use crate::reconcile::{Next, Reconciler, Reporter, Requeue, is_transient, reconcile};

/// Repairs without the rollout engine: the workers of a cluster, or machine pools that need no machine deployed.
pub(crate) struct RepairReconciler<'a> {
    pub(crate) ctx: &'a Context,
    /// A cluster's pools are updated at each tick, because a watch can outlive them.
    pub(crate) desired: DesiredState,
    pub(crate) observer: Box<Observer>,
    pub(crate) repairs: Repairs,
    pub(crate) reported: ReportOnce,
}

impl Reconciler for RepairReconciler<'_> {
    type Observation = Box<Snapshot>;
    type Step = Infallible;

    async fn observe(&mut self, _: &Reporter) -> Result<Box<Snapshot>, Error> {
        let ctx = self.ctx;
        let desired = &mut self.desired;
        let mut snapshot = self.observer.observe(ctx, desired).await?;
        if desired.manager.is_some() {
            desired.spec.workers = snapshot.cluster.to_pool_specs();
        }
        self.repairs
            .refresh_plan(ctx, desired, &mut snapshot)
            .await?;
        Ok(snapshot)
    }

    /// Repairs run here, because their errors are retried until the timeout and do not count as failed steps.
    async fn sync(
        &mut self,
        mut snapshot: Box<Snapshot>,
        report: &Reporter,
    ) -> Result<Box<Snapshot>, Error> {
        for warning in snapshot.cluster.unmanaged_node_warnings(&snapshot.name) {
            self.reported.warn(warning, report);
        }

        let tick = Tick::new(self.ctx, &self.desired, &snapshot, report);
        if !snapshot.are_nodes_unknown() {
            Box::pin(resume_remediation_of_deleted_workers(tick)).await?;
        }
        Box::pin(execute_repairs(tick, &mut self.repairs, &mut self.reported)).await?;
        snapshot.require_nodes()?;
        Ok(snapshot)
    }

    fn plan(&mut self, snapshot: Box<Snapshot>) -> Result<Next<Infallible>, Error> {
        if self.desired.purpose.is_continuous() || self.repairs.latest.is_pending() {
            return Ok(Next::Wait);
        }
        if is_paused(&self.desired, &snapshot) {
            Err(paused_error(&snapshot))
        } else {
            Ok(Next::Done)
        }
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }

    /// Continuous repair runs unattended, so it retries after any error.
    fn is_transient(&self, error: &Error) -> bool {
        self.desired.purpose.is_continuous()
            || is_transient(error)
            || self.repairs.latest.must_outlast(error)
    }

    fn describe_decision(&self, _: &Next<Self::Step>) -> String {
        self.repairs.latest.summary()
    }

    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, _: &Reporter) {
        self.repairs.sleep(clock, options.poll_interval()).await;
    }

    fn timeout_error(&self) -> Error {
        let name = &self.desired.spec.id;
        let message = format!("timed out waiting for the repair of \"{name}\"");
        self.repairs
            .actions
            .add_waits(Error::new(ErrorKind::Timeout, message))
            .with_hint(message!["repeat ", Retry, " to resume"])
    }
}

/// Lets the cluster release workers that it deleted during a repair step.
async fn resume_remediation_of_deleted_workers(tick: Tick<'_>) -> Result<(), Error> {
    let Some(manager) = &tick.desired.manager else {
        return Ok(());
    };
    let workers = &tick.snapshot.cluster.workers;
    for worker in workers.iter().filter(|worker| worker.is_stranded) {
        let machine = read_member(tick.ctx, &worker.system_id).await?;
        let attempt = machine.incident.attempt.as_ref();
        if attempt.is_some_and(|attempt| attempt.trigger != Trigger::Service)
            || !machine.is_being_serviced()
        {
            manager
                .set_remediation_pause(&tick.snapshot.name, &worker.system_id, None)
                .await?;
        }
    }
    Ok(())
}

/// Ends the steps of an operation that has failed, as a pause does, so that no machine stays drained or powered off.
/// Returns the hostnames of the machines whose steps it could not end.
pub(crate) async fn end_own_steps(
    ctx: &Context,
    desired: &DesiredState,
    mut repairs: Repairs,
    report: &Reporter,
) -> Vec<String> {
    if list_own_steps(&repairs).is_empty() {
        return Vec::new();
    }

    repairs.observer.is_stopping = true;
    let mut reconciler = RepairReconciler {
        ctx,
        desired: desired.clone(),
        observer: Observer::new(Scope::Members),
        repairs,
        reported: ReportOnce::default(),
    };
    if let Err(error) = Box::pin(reconcile(&mut reconciler, &ctx.clock, &ctx.watch, report)).await {
        report.report_poll_failure(&error);
    }
    list_own_steps(&reconciler.repairs)
}

fn list_own_steps(repairs: &Repairs) -> Vec<String> {
    let plans = repairs.latest.machines.iter();
    let own = plans.filter(|plan| {
        plan.decision.is_pending && repairs.observer.holds_step(&plan.decision.incident)
    });
    own.map(|plan| plan.hostname.clone()).collect()
}
/// Powers on and uncordons the machines whose steps a deadline has interrupted.
pub(crate) async fn end_steps_after_deadline(
    error: Error,
    ctx: &Context,
    desired: &DesiredState,
    repairs: &mut Repairs,
    report: &Reporter,
) -> Error {
    let Some(ctx) = context_after_deadline(ctx) else {
        return error;
    };
    let ending = Box::pin(end_own_steps(
        &ctx,
        desired,
        std::mem::take(repairs),
        report,
    ));
    error.with_evidence(
        "may be out of service",
        deadline::clean_up(ending).await.join(", "),
    )
}
