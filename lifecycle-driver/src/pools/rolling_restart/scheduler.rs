//! Scheduling of the service jobs of one call, within `max_parallel` and the call's timeout.

use std::future::pending;
use std::ops::ControlFlow;
use std::sync::Mutex;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use futures_util::future::join_all;
use futures_util::stream::{FuturesUnordered, StreamExt};
use lifecycle_core::spec::ReadyCheck;
use lifecycle_core::{Millis, ms_of};
use sdk_transport::{Error, ErrorKind, Suggestion, Suggestion::Retry, message};

use super::annotation::{JobProgress, is_restart_or_test_running};
use super::job::ServiceJob;
use super::options::{ServiceOptions, ServicedPools};
use super::preflight::{
    PendingJob, format_unavailable_machine, machine_unavailable_reason, plan_restarts_or_tests,
};
use super::{ServiceRun, clear_job_annotation, resume_hint};
use crate::WatchOptions;
use crate::plan::saved_plan::plan_changed_error;
use crate::pools::context::Context;
use crate::pools::desired_state::DesiredState;
use crate::pools::error_codes::NOT_SERVICED;
use crate::pools::nodes::ambiguity::find_ambiguity;
use crate::pools::nodes::ambiguous_match::Ambiguity;
use crate::pools::observe::{read_snapshot_with_nodes, to_progress};
use crate::pools::readiness::machine_unready_reason;
use crate::pools::repair::end_incidents_of_healthy_machines;
use crate::pools::snapshot::Snapshot;
use crate::pools::store::lease::ActiveController;
use crate::problem::problems_to_error;
use crate::reconcile::Reporter;
use crate::status::count;

pub(super) async fn run_restarts_or_tests(
    ctx: &Context,
    desired: &DesiredState,
    options: &ServiceOptions,
    report: &Reporter,
) -> Result<ServicedPools, Error> {
    let name = desired.spec.id.clone();
    report.report_step(format!("{name}: checking machines"));
    let started = report.local_timestamp();
    let mut plan = plan_restarts_or_tests(ctx, desired, options).await?;
    let started = report.to_server_time_ms(started);
    let Some(needed) = plan.preview.agreement.take() else {
        return Err(problems_to_error(&plan.preview.blockers));
    };
    ctx.limits.check(&needed, 0, None)?;
    let approved = ctx.limits.agreement.as_ref();
    let excess = approved.map_or_else(Vec::new, |approved| {
        approved.describe_unplanned_changes(&needed)
    });
    if !excess.is_empty() {
        // The plan exceeds the approved plan, so only finish the machines that are already out of service.
        plan.pending.retain(|pending| pending.previous.is_some());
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
    let own = ActiveController::register(started);
    let service = ServiceRun {
        ctx,
        desired,
        options,
        job: plan.job,
        report,
        holder: own.id.to_string(),
        out_of_service: Mutex::default(),
    };
    let done = count(plan.preview.done.iter());
    let skipped = run_jobs(&service, plan.pending, done, plan.preview.most_s).await?;
    machines.retain(|hostname| !skipped.contains(hostname));
    if !excess.is_empty() {
        let outcome = "no further machine was restarted or tested";
        return Err(plan_changed_error(&name, &excess, outcome));
    }
    clear_finished_job_annotations(&service, &machines).await?;
    Ok(ServicedPools {
        name,
        machines,
        duration_s: report.duration_s(),
    })
}

/// Runs all pending jobs, and returns the hostnames of the machines that were skipped because they became unavailable.
/// `done` counts the machines that earlier calls finished, and `max_duration_s` is the plan's estimate.
///
/// # Errors
/// Returns the first job error once the running jobs have finished, or [`Timeout`](ErrorKind::Timeout).
async fn run_jobs(
    service: &ServiceRun<'_>,
    queue: Vec<PendingJob>,
    done: u32,
    max_duration_s: u32,
) -> Result<Vec<String>, Error> {
    for pending in queue.iter().filter(|pending| pending.previous.is_some()) {
        service.set_out_of_service(&pending.hostname, true);
    }
    tokio::select! {
        biased;
        () = wait_for_timeout(service, max_duration_s) => Err(timeout_error(service)),
        result = schedule_jobs(service, queue, done) => result,
    }
}

/// Completes when the call times out. The default timeout is extended to at least twice the planned duration.
async fn wait_for_timeout(service: &ServiceRun<'_>, max_duration_s: u32) {
    let mut watch = service.ctx.watch.clone();
    if watch.timeout_ms == WatchOptions::default().timeout_ms {
        let planned_ms = u64::from(max_duration_s) * 1000;
        watch.timeout_ms = watch.timeout_ms.max(planned_ms * 2);
    }
    let timeout = Duration::from_millis(watch.timeout_ms);
    let pause = watch.poll_interval().min(timeout);
    while !service.report.is_timed_out(&watch) {
        service.ctx.clock.sleep(pause).await;
    }
}

fn timeout_error(service: &ServiceRun<'_>) -> Error {
    let out_of_service = service.out_of_service_hostnames();
    let names: Vec<&str> = out_of_service.iter().map(|hostname| &**hostname).collect();
    let name = &service.desired.spec.id;
    let message = format!("timed out before all machines of \"{name}\" were restarted or tested");
    Error::new(ErrorKind::Timeout, message)
        .with_evidence(
            "out of service",
            if names.is_empty() {
                "none".to_owned()
            } else {
                names.join(", ")
            },
        )
        .with_hint(message!["repeat ", Retry, " to resume"])
}

async fn schedule_jobs(
    service: &ServiceRun<'_>,
    queue: Vec<PendingJob>,
    mut done: u32,
) -> Result<Vec<String>, Error> {
    let mut total = done + count(queue.iter());
    let mut queue = queue.into_iter().peekable();
    let mut jobs = FuturesUnordered::new();
    let mut running_ids: Vec<String> = Vec::new();
    let mut paused_until_ms = 0;
    let (mut skipped, mut failure) = (Vec::new(), None);
    let mut last_progress = (0, 0, 0);
    loop {
        let has_slot = failure.is_none() && jobs.len() < service.options.parallelism();
        let next = if has_slot { queue.peek() } else { None };
        if next.is_none() && jobs.is_empty() {
            return failure.map_or(Ok(skipped), Err);
        }
        tokio::select! {
            biased;
            Some((system_id, outcome)) = jobs.next() => {
                running_ids.retain(|id| *id != system_id);
                if let Err(error) = outcome {
                    failure.get_or_insert(error);
                    continue;
                }
                done += 1;
                service.report.report_progress(&mut last_progress, to_progress(done, total));
                paused_until_ms = service.report.now_ms() + ms_of(service.options.between_s);
            }
            slot = wait_for_parallel_slot(service, next, &running_ids, paused_until_ms) => {
                match (slot, queue.next()) {
                    (Ok(None), Some(pending)) => {
                        running_ids.push(pending.system_id.clone());
                        let job = ServiceJob::new(service, &pending);
                        jobs.push(async move { (pending.system_id, job.run(pending.previous).await) });
                    }
                    (Ok(Some(reason)), Some(PendingJob { hostname, label, .. })) => {
                        service.report.report_step(format!("{label}: skipped: {reason}"));
                        skipped.push(hostname);
                        total -= 1;
                    }
                    (slot, _) => failure = slot.err(),
                }
            }
        }
    }
}

/// Waits until `next` may start, or forever if it is `None`. Returns a reason if the machine must be skipped.
async fn wait_for_parallel_slot(
    service: &ServiceRun<'_>,
    next: Option<&PendingJob>,
    running_ids: &[String],
    paused_until_ms: Millis,
) -> Result<Option<String>, Error> {
    let Some(next) = next else {
        return pending().await;
    };
    // The machine is already out of service, so resuming it costs no availability.
    if next.previous.is_some() {
        return Ok(None);
    }
    let pause_ms = paused_until_ms.saturating_sub(service.report.now_ms());
    let pause = Duration::from_millis(pause_ms.max(0).unsigned_abs());
    service.ctx.clock.sleep(pause).await;
    wait_for_other_machines_ready(service, next, running_ids).await
}

/// Removes the annotations of finished machines, so that the next identical call starts from the beginning.
async fn clear_finished_job_annotations(
    service: &ServiceRun<'_>,
    hostnames: &[String],
) -> Result<(), Error> {
    let mut snapshot = service.read_snapshot().await?;
    Box::pin(end_incidents_of_healthy_machines(
        service.ctx,
        service.desired,
        &mut snapshot,
        service.report,
    ))
    .await?;
    for (machine, _) in snapshot.members() {
        let record = JobProgress::parse(&machine.workload_annotations);
        // Another controller may have started a different job on the machine.
        if hostnames.contains(&machine.hostname)
            && record.is_some_and(|record| record.job.is_same_as(&service.job))
        {
            clear_job_annotation(service.ctx, &machine.system_id).await?;
        }
    }
    Ok(())
}

/// Returns the reason to skip a machine that has left its pool or become unavailable since the call started.
fn find_new_reason_to_skip_machine(
    service: &ServiceRun<'_>,
    snapshot: &Snapshot,
    next: &PendingJob,
) -> Option<String> {
    let Some((machine, owner)) = snapshot.member(&next.system_id) else {
        return Some(format!("no longer a member of \"{}\"", snapshot.name));
    };
    let is_claimed = is_restart_or_test_running(&machine.workload_annotations);
    let reason = machine_unavailable_reason(snapshot, machine, owner, service.options);
    let reason =
        reason.or_else(|| find_ambiguity(snapshot, &next.system_id).map(Ambiguity::reason));
    reason.or_else(|| is_claimed.then(|| "being restarted or tested by another process".to_owned()))
}

/// Waits until a slot is free and the other machines are ready. Returns a reason if `next` must be skipped.
async fn wait_for_other_machines_ready(
    service: &ServiceRun<'_>,
    next: &PendingJob,
    running_ids: &[String],
) -> Result<Option<String>, Error> {
    let since_ms = AtomicI64::new(service.report.now_ms());
    let poll = async || {
        let snapshot = read_snapshot_with_nodes(service.ctx, service.desired).await?;
        if let Some(reason) = find_new_reason_to_skip_machine(service, &snapshot, next) {
            return Ok(ControlFlow::Break(Some(reason)));
        }
        let now_ms = service.report.now_ms();
        let (pool, reason) =
            match find_reason_to_delay_restart(service, &snapshot, next, running_ids).await {
                DelayReason::None => return Ok(ControlFlow::Break(None)),
                // A slot frees up when a job finishes, however long that takes, so the deadline restarts.
                DelayReason::NoFreeSlot => {
                    since_ms.store(now_ms, Ordering::Relaxed);
                    return Ok(ControlFlow::Continue(String::new()));
                }
                DelayReason::NotReady(pool, reason) => (pool, reason),
            };
        let ready = service.desired.templates.get(&pool).map(|it| &it.ready);
        let within_s = ready.unwrap_or(&ReadyCheck::default()).within_s;
        if now_ms.saturating_sub(since_ms.load(Ordering::Relaxed)) >= ms_of(within_s) {
            let message = format!("cannot take {} out of service safely", next.hostname);
            let hint = message![
                "fix the cause, or put the unhealthy machine into maintenance and raise ",
                Suggestion::Option("max_parallel"),
                "; then repeat ",
                Retry
            ];
            return Err(Error::refused(NOT_SERVICED, message)
                .with_evidence("cause", reason)
                .with_hint(hint));
        }
        Ok(ControlFlow::Continue(format!(
            "{}: waiting to start: {reason}",
            next.label
        )))
    };
    service.poll_until(poll).await
}

async fn find_reason_to_delay_restart(
    service: &ServiceRun<'_>,
    snapshot: &Snapshot,
    next: &PendingJob,
    running_ids: &[String],
) -> DelayReason {
    let (mut others, mut unavailable) = (Vec::new(), Vec::new());
    for (machine, owner) in snapshot.members() {
        let id = &machine.system_id;
        if *id == next.system_id || running_ids.contains(id) {
            continue;
        }
        match machine_unavailable_reason(snapshot, machine, owner, service.options) {
            Some(reason) => unavailable.push(format_unavailable_machine(machine, &reason)),
            None => others.push((machine, owner)),
        }
    }
    let others = others.into_iter().map(|(machine, owner)| async move {
        let unready =
            machine_unready_reason(service.ctx, service.desired, snapshot, machine, owner);
        Some((machine, owner, unready.await?))
    });
    let unready = join_all(others).await.into_iter().flatten().next();
    let slots = service.options.parallelism();
    match (&snapshot.cluster.busy_reason, unready) {
        (Some(reason), _) => DelayReason::NotReady(String::new(), reason.clone()),
        (None, Some((machine, owner, reason))) => {
            let pool = owner.pool.clone().unwrap_or_default();
            let reason = format!("{} is not ready: {reason}", snapshot.label(machine));
            DelayReason::NotReady(pool, reason)
        }
        (None, None) if unavailable.len() >= slots => {
            let reason = format!(
                "too many machines are unavailable: {}",
                unavailable.join(", ")
            );
            DelayReason::NotReady(String::new(), reason)
        }
        (None, None) if unavailable.len() + running_ids.len() >= slots => DelayReason::NoFreeSlot,
        (None, None) => DelayReason::None,
    }
}

/// The condition that prevents the next machine from being taken out of service.
enum DelayReason {
    None,
    /// All slots are in use, at least one of them by a running job of this call.
    NoFreeSlot,
    /// Another machine or the cluster is not ready: the pool (empty if none applies) and the reason.
    NotReady(String, String),
}
