//! Passes the machines of one call to the repair state machine in order, and reports what it decides.
//!
//! The state machine decides whether a machine may go down, and runs every phase of its step. The first failure stops
//! the call, after the steps in progress have ended.

use std::collections::{BTreeSet, VecDeque};
use std::convert::Infallible;

use lifecycle_core::repair::{
    Availability, BOOT_GRACE_MS, Blocker, Ending, LEASE_MS, Membership, Phase,
};
use lifecycle_core::spec::ReadyCheck;
use lifecycle_core::{Millis, duration_text, ms_of};
use sdk_transport::deadline::{self, WRITE_GRACE};
use sdk_transport::{Clock, Error};

use super::failures::{
    handle_failed_tests, has_failed_tests, other_process_error, replaced_error,
    reserve_released_ips, step_error, timeout_error, waited_too_long_error, with_resume_hint,
};
use super::options::ServiceOptions;
use super::preflight::{PendingJob, ServicePlan};
use super::skip_reasons::{describe_unavailable_machines, find_skip_reason};
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::execute::auto_ips::reserve_unassigned_ips;
use crate::pools::execute::progress::to_progress;
use crate::pools::execute::repair::execute_service_steps;
use crate::pools::execute::repair::state::Repairs;
use crate::pools::execute::tick::Tick;
use crate::pools::observe::nodes::ambiguity::find_ambiguity;
use crate::pools::observe::pause::paused_error;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::{Observer, Scope};
use crate::pools::plan::repairs::MachinePlan;
use crate::pools::plan::windows::AwaitedWindow;
use crate::pools::store::service_annotation::{self, JobSpec};
use crate::reconcile::{Next, Reconciler, Reporter, Requeue, is_transient, reconcile};
use crate::status::{count, machine_label};
use crate::{Problem, WatchOptions};

/// A machine whose turn has come.
struct Job {
    machine: PendingJob,
    /// Whether it has a stored step of this job. Otherwise it is waiting to start.
    has_step: bool,
    waiting_since_ms: Millis,
    /// The times at which another controller has been seen to renew its lease.
    other_renewals: BTreeSet<Millis>,
    last_message: String,
}

/// The way in which a job leaves the run.
enum Exit {
    Done,
    Skipped(String),
    Failed(Error),
}

pub(crate) struct ServiceRun<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    options: &'a ServiceOptions,
    report: &'a Reporter,
    spec: JobSpec,
    observer: Box<Observer>,
    repairs: Repairs,
    queue: VecDeque<PendingJob>,
    jobs: Vec<Job>,
    /// The system IDs of the machines that have had a step. A cancelled step can leave a power-on to wait for.
    touched: BTreeSet<String>,
    /// The system IDs of the machines that have failed their tests.
    failed_tests: Vec<String>,
    /// The hostnames of the machines that became unavailable before their turn.
    skipped: Vec<String>,
    done: u32,
    last_progress: (u8, u32, u32),
    /// The end of the wait between two machines.
    next_start_ms: Millis,
    failure: Option<Error>,
}

impl<'a> ServiceRun<'a> {
    pub(crate) fn new(
        ctx: &'a Context,
        desired: &'a DesiredState,
        options: &'a ServiceOptions,
        plan: ServicePlan,
        report: &'a Reporter,
    ) -> Self {
        Self {
            ctx,
            desired,
            options,
            report,
            repairs: Repairs::for_service(options.to_settings(&plan.job)),
            spec: plan.job,
            observer: Observer::new(Scope::Members),
            queue: plan.pending.into(),
            jobs: Vec::new(),
            touched: BTreeSet::new(),
            failed_tests: Vec::new(),
            skipped: Vec::new(),
            done: count(plan.preview.done.iter()),
            last_progress: (0, 0, 0),
            next_start_ms: 0,
            failure: None,
        }
    }

    /// Runs all jobs, and returns the hostnames of the machines that were skipped.
    pub(crate) async fn finish(mut self, watch: &WatchOptions) -> Result<Vec<String>, Error> {
        let Self { ctx, report, .. } = self;
        let outcome = Box::pin(reconcile(&mut self, &ctx.clock, watch, report)).await;
        if deadline::has_passed() {
            // Only a hook can take longer.
            tokio::time::timeout(WRITE_GRACE, self.repairs.actions.drain())
                .await
                .ok();
        }
        for system_id in &self.failed_tests {
            if let Err(error) = Box::pin(reserve_released_ips(ctx, system_id, report)).await {
                report.warn(Problem::from_error(&error));
            }
        }
        let outcome = self.failure.map_or(outcome, Err);
        outcome.map_err(|error| self.repairs.latest.add_machines_out_of_service(error))?;
        Ok(self.skipped)
    }

    /// Ends the jobs that cannot go on, and adds those whose turn has come.
    async fn update_jobs(&mut self, snapshot: &Snapshot) -> Result<(), Error> {
        if let Some(denial) = self.repairs.actions.denied.values().next() {
            self.failure.get_or_insert_with(|| denial.clone());
        }

        let mut index = 0;
        while index < self.jobs.len() || self.admit_next_job(snapshot.at_ms) {
            match self.check_job(index, snapshot).await? {
                Some(exit) => self.end_job(index, exit),
                None => index += 1,
            }
        }
        if self.failure.is_some() {
            self.jobs.retain(|job| job.has_step);
        }
        let may_start = snapshot.at_ms >= self.next_start_ms;
        let requested = self.jobs.iter().filter(|job| job.has_step || may_start);
        self.repairs
            .request_service(requested.map(|job| job.machine.system_id.clone()).collect());
        Ok(())
    }

    /// Interrupted machines are out of service already. Of the others, only one waits at a time, which keeps the order.
    fn admit_next_job(&mut self, now_ms: Millis) -> bool {
        let has_room = self.failure.is_none()
            && self.jobs.len() < self.options.parallelism()
            && self.jobs.iter().all(|job| job.has_step);
        let is_due = self
            .queue
            .front()
            .is_some_and(|next| next.is_resumed || has_room);
        let Some(machine) = is_due.then(|| self.queue.pop_front()).flatten() else {
            return false;
        };
        self.jobs.push(Job {
            has_step: machine.is_resumed,
            machine,
            waiting_since_ms: now_ms,
            other_renewals: BTreeSet::new(),
            last_message: String::new(),
        });
        true
    }

    /// Compares a job with its machine's annotation, which other controllers write too.
    async fn check_job(
        &mut self,
        index: usize,
        snapshot: &Snapshot,
    ) -> Result<Option<Exit>, Error> {
        let job = &mut self.jobs[index];
        let PendingJob {
            system_id,
            hostname,
            ..
        } = &job.machine;

        let member = snapshot.member(system_id).map(|(machine, _)| machine);
        let record = member.and_then(|member| member.job.as_ref());
        let phase = record
            .filter(|record| record.belongs_to(&self.spec))
            .map(|record| record.phase);
        let member =
            member.filter(|member| snapshot.pool_membership_state(member) != Membership::Releasing);

        let Some(machine) = member else {
            if !job.has_step {
                return Ok(Some(Exit::Skipped(format!(
                    "no longer a member of \"{}\"",
                    snapshot.name
                ))));
            }

            let manager = self.desired.manager.as_ref();
            if let Some(manager) = manager {
                manager
                    .set_remediation_pause(&snapshot.name, system_id, None)
                    .await?;
            }

            let error = match self.repairs.take_action_error(system_id) {
                Some(error) if manager.is_none() => error,
                _ => replaced_error(snapshot, hostname, manager.is_some()),
            };
            return Ok(Some(Exit::Failed(error)));
        };

        job.has_step = phase.is_some();
        Ok(match phase {
            Some(service_annotation::Phase::Done) => Some(Exit::Done),
            Some(_) => None,
            None => find_skip_reason(snapshot, machine, &self.spec).map(Exit::Skipped),
        })
    }

    fn end_job(&mut self, index: usize, exit: Exit) {
        let machine = self.jobs.remove(index).machine;
        match exit {
            Exit::Done => {
                self.done += 1;
                let total = self.done + count(self.queue.iter()) + count(self.jobs.iter());
                self.report
                    .report_progress(&mut self.last_progress, to_progress(self.done, total));
                self.next_start_ms = self.report.now_ms() + ms_of(self.options.between_s);
            }
            Exit::Skipped(reason) => {
                self.report
                    .report_step(format!("{}: skipped: {reason}", machine.label));
                self.skipped.push(machine.hostname);
            }
            Exit::Failed(error) => drop(self.failure.get_or_insert(error)),
        }
    }

    /// Reports the stored decision for a job, and returns how it ends the job.
    async fn follow_decision(
        &mut self,
        index: usize,
        plan: &MachinePlan,
        snapshot: &Snapshot,
    ) -> Option<Exit> {
        let decision = &plan.decision;
        let hostname = &plan.hostname;
        let id = &plan.input.system_id;
        let job = &mut self.jobs[index];
        job.has_step = decision.incident.service_attempt().is_some();
        if job.has_step && decision.blocker.is_none() {
            self.touched.insert(id.clone());
        }

        let waiting_since_ms = std::mem::replace(&mut job.waiting_since_ms, snapshot.at_ms);
        let message = match (&decision.ended, &decision.blocker) {
            (Some((_, _, Ending::Recovered)), _) => {
                self.report
                    .report_step(format!("{}: back in service", job.machine.label));
                return Some(Exit::Done);
            }
            (Some((_, _, Ending::Failed(reason))), _) => {
                return Some(Exit::Failed(self.step_error(plan, reason, snapshot).await));
            }
            (Some((_, _, Ending::Cancelled(reason))), _) => match find_ambiguity(snapshot, id) {
                Some(ambiguity) => return Some(Exit::Failed(ambiguity.to_error())),
                None => format!("cancelled: {reason}"),
            },
            (_, Some(Blocker::Paused)) => return Some(Exit::Failed(paused_error(snapshot))),
            (_, Some(Blocker::OutsideWindow(opens_ms))) => {
                let window = AwaitedWindow::new(
                    self.ctx.calendar(self.desired.document.as_ref()),
                    *opens_ms,
                )?;
                return Some(Exit::Failed(window.to_error(&snapshot.name)));
            }
            (_, Some(Blocker::OtherController)) => {
                if !job.machine.is_resumed {
                    return Some(Exit::Skipped(
                        "being restarted or tested by another process".to_owned(),
                    ));
                }
                // Any deployment can take a freed address during the wait. The step reports an address that is lost.
                if let Some(machine) = snapshot.machine(id) {
                    drop(Box::pin(reserve_unassigned_ips(self.ctx, machine, self.report)).await);
                }

                let attempt = decision.incident.attempt.as_ref()?;
                job.other_renewals.insert(attempt.renewed_ms);
                // One renewal may have been in flight when that process stopped.
                if job.other_renewals.len() > 2 {
                    return Some(Exit::Failed(other_process_error(hostname, &attempt.holder)));
                }
                let lease = duration_text(u32::try_from(LEASE_MS / 1000).unwrap_or(u32::MAX));
                format!("waiting for another process's lease to expire, within {lease}")
            }
            (_, Some(blocker)) if decision.closes_request => {
                return Some(if job.has_step {
                    Exit::Failed(step_error(hostname, &blocker.to_string()))
                } else {
                    Exit::Skipped(blocker.to_string())
                });
            }
            (_, Some(blocker)) => {
                let (pool, reason) = self.describe_wait(blocker, snapshot)?;
                let ready = self
                    .desired
                    .templates
                    .get(&pool)
                    .map(|template| &template.ready);
                let within_s = ready.unwrap_or(&ReadyCheck::default()).within_s;
                if snapshot.at_ms - waiting_since_ms >= ms_of(within_s) {
                    return Some(Exit::Failed(waited_too_long_error(hostname, &reason)));
                }

                self.jobs[index].waiting_since_ms = waiting_since_ms;
                format!("waiting to start: {reason}")
            }
            (None, None) => describe_boot(plan)?,
        };

        let job = &mut self.jobs[index];
        if job.last_message != message {
            self.report
                .report_step(format!("{}: {message}", job.machine.label));
            job.last_message = message;
        }
        None
    }

    async fn step_error(&mut self, plan: &MachinePlan, reason: &str, snapshot: &Snapshot) -> Error {
        let id = &plan.input.system_id;
        let mut error = self.repairs.take_action_error(id);
        if let Some(machine) = snapshot.machine(id)
            && has_failed_tests(plan)
        {
            self.failed_tests.push(id.clone());
            error = Box::pin(handle_failed_tests(self.ctx, machine)).await;
        }
        match error {
            Some(error) if error.hint().is_some() => error,
            Some(error) => with_resume_hint(error, &plan.hostname),
            None => step_error(&plan.hostname, reason),
        }
    }

    /// Returns the pool whose deadline applies, and the reason for the wait. Returns `None` while a step of this call
    /// uses up the limit, because that wait ends by itself.
    fn describe_wait(&self, blocker: &Blocker, snapshot: &Snapshot) -> Option<(String, String)> {
        let plans = &self.repairs.latest;
        if let Blocker::MaxParallel { unavailable, limit } = *blocker {
            let own = count(self.jobs.iter().filter(|job| job.has_step));
            let machines = describe_unavailable_machines(snapshot, plans).join(", ");
            let reason = format!("too many machines are unavailable: {machines}");
            return (unavailable.saturating_sub(own) >= limit).then(|| (String::new(), reason));
        }
        if let Some(reason) = &snapshot.cluster.busy_reason {
            return Some((String::new(), reason.clone()));
        }
        let mut others = plans
            .machines
            .iter()
            .filter(|plan| plan.input.requested_ms.is_none());
        let unhealthy =
            others.find(|plan| plan.decision.availability == Availability::Unhealthy)?;
        let label = machine_label(&unhealthy.hostname, &unhealthy.pool);
        Some((
            unhealthy.pool.clone(),
            format!("{label} is not ready: {}", unhealthy.reason()),
        ))
    }

    /// Executes the latest decisions, and ends the jobs that they end.
    async fn execute_steps(&mut self, snapshot: &Snapshot) -> Result<(), Error> {
        let Self {
            ctx,
            desired,
            report,
            ..
        } = *self;
        let tick = Tick::new(ctx, desired, snapshot, report);
        let mut stored = Vec::new();
        // A failure is stored only once, so the stored decisions are followed even if a later request has failed.
        let outcome = Box::pin(execute_service_steps(tick, &mut self.repairs, &mut stored)).await;
        for plan in stored {
            let mut jobs = self.jobs.iter();
            if let Some(index) = jobs.position(|job| job.machine.system_id == plan.input.system_id)
                && let Some(exit) = Box::pin(self.follow_decision(index, &plan, snapshot)).await
            {
                self.end_job(index, exit);
            }
        }
        outcome?;
        self.repairs.wait_briefly_for_actions().await
    }

    fn is_finished(&self) -> bool {
        let mut plans = self.repairs.latest.machines.iter();
        self.jobs.is_empty()
            && (self.queue.is_empty() || self.failure.is_some())
            && !plans.any(|plan| {
                plan.decision.is_pending && self.touched.contains(&plan.input.system_id)
            })
    }
}

/// Describes what a machine that has been powered on is waiting for.
fn describe_boot(plan: &MachinePlan) -> Option<String> {
    let attempt = plan.decision.incident.attempt.as_ref();
    attempt.filter(|attempt| attempt.phase == Phase::Booting)?;
    Some(match &plan.input.health_failure {
        Some(reason) => format!("not ready: {reason}"),
        None if plan.input.has_readiness_check => {
            "not ready: the node has not rebooted yet".to_owned()
        }
        None => {
            let time = duration_text(u32::try_from(BOOT_GRACE_MS / 1000).unwrap_or(u32::MAX));
            format!("waiting {time} for boot (no ready check is configured)")
        }
    })
}

impl Reconciler for ServiceRun<'_> {
    type Observation = Box<Snapshot>;
    type Step = Infallible;

    async fn observe(&mut self, _: &Reporter) -> Result<Box<Snapshot>, Error> {
        self.observer.observe(self.ctx, self.desired).await
    }

    /// The steps run here, because their errors are retried until the timeout and do not count as failed steps.
    async fn sync(
        &mut self,
        mut snapshot: Box<Snapshot>,
        _: &Reporter,
    ) -> Result<Box<Snapshot>, Error> {
        let Self { ctx, desired, .. } = *self;
        if !snapshot.are_nodes_unknown() {
            Box::pin(self.update_jobs(&snapshot)).await?;
        }
        self.repairs
            .refresh_plan(ctx, desired, &mut snapshot)
            .await?;
        Box::pin(self.execute_steps(&snapshot)).await?;
        snapshot.require_nodes()?;
        Ok(snapshot)
    }

    fn plan(&mut self, _: Box<Snapshot>) -> Result<Next<Infallible>, Error> {
        Ok(if self.is_finished() {
            Next::Done
        } else {
            Next::Wait
        })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }

    fn is_transient(&self, error: &Error) -> bool {
        is_transient(error) || self.repairs.latest.must_outlast(error)
    }

    fn describe_decision(&self, _: &Next<Self::Step>) -> String {
        self.repairs.latest.summary()
    }

    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, _: &Reporter) {
        self.repairs.sleep(clock, options.poll_interval()).await;
    }

    fn timeout_error(&self) -> Error {
        let jobs = self.jobs.iter().filter(|job| job.has_step);
        let resumed = self.queue.iter().filter(|pending| pending.is_resumed);
        let machines = jobs.map(|job| &job.machine).chain(resumed);
        let hostnames: Vec<_> = machines.map(|machine| &*machine.hostname).collect();
        self.repairs
            .actions
            .add_waits(timeout_error(&self.desired.spec.id, &hostnames))
    }
}
