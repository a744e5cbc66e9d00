//! Scheduling of the service jobs of one call, within `max_parallel` and the call's timeout.

use std::future::pending;
use std::ops::ControlFlow;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use futures_util::future::join_all;
use futures_util::stream::{FuturesUnordered, StreamExt};
use lifecycle_core::spec::ReadyCheck;
use lifecycle_core::{Millis, ms_of};
use sdk_transport::{Error, ErrorKind};

use super::annotation::{Note, SERVICE, is_under_way};
use super::job::ServiceJob;
use super::options::{ServiceOptions, ServicedPools};
use super::preflight::{Waiting, describe_unavailable, plan_service, unavailable_reason};
use super::{ServiceRun, resume_hint};
use crate::WatchOptions;
use crate::plan::agreement::plan_changed_error;
use crate::pools::codes::NOT_SERVICED;
use crate::pools::context::Context;
use crate::pools::desired::DesiredState;
use crate::pools::observe::{read_snapshot_with_nodes, to_progress};
use crate::pools::readiness::unready_reason_for;
use crate::pools::snapshot::Snapshot;
use crate::pools::store::lease::ActiveController;
use crate::problem::problems_to_error;
use crate::reconcile::operation::Reporter;
use crate::status::count;

pub(super) async fn run_service(
    ctx: &Context,
    desired: &DesiredState,
    options: &ServiceOptions,
    report: &Reporter,
) -> Result<ServicedPools, Error> {
    let name = desired.spec.id.clone();
    report.step(format!("looking at the servers of {name}"));
    let began = report.local_timestamp();
    let mut work = plan_service(ctx, desired, options).await?;
    let began = report.corrected_ms(began);
    let Some(needed) = work.preview.agreement.take() else {
        return Err(problems_to_error(&work.preview.blockers));
    };
    ctx.limits.check(&needed, 0, None)?;
    let agreed = ctx.limits.agreement.as_ref();
    let more = agreed.map_or_else(Vec::new, |agreed| agreed.describe_excess(&needed));
    if !more.is_empty() {
        // The plan exceeds the approved plan, so only finish the machines that are already out of service.
        work.turns.retain(|server| server.begun.is_some());
    }
    for problem in &work.preview.warnings {
        report.warn(problem.clone());
    }
    if let Some(manager) = &desired.manager {
        for system_id in &work.stranded {
            manager.set_remediation_hold(&name, system_id, None).await?;
        }
    }
    report.set_resume_hint(resume_hint(desired));
    let mut machines = [&*work.preview.done, &*work.preview.machines].concat();
    let own = ActiveController::register(began);
    let service = ServiceRun {
        ctx,
        desired,
        options,
        job: work.job,
        is_silent: false,
        report,
        program: own.id.to_string(),
        out: Mutex::default(),
    };
    let (done, most_s) = (count(work.preview.done.iter()), work.preview.most_s);
    let left_out = run_jobs(&service, work.turns, done, most_s).await?;
    machines.retain(|hostname| !left_out.contains(hostname));
    if !more.is_empty() {
        let outcome = "no other server was touched";
        return Err(plan_changed_error(&name, &more, outcome));
    }
    clear_finished(&service, &machines).await?;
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
    waiting: Vec<Waiting>,
    done: u32,
    most_s: u32,
) -> Result<Vec<String>, Error> {
    let begun = waiting.iter().filter(|server| server.begun.is_some());
    for server in begun {
        service.note_out(&server.hostname, true);
    }
    tokio::select! {
        biased;
        () = wait_for_timeout(service, most_s) => Err(timeout_error(service)),
        ended = schedule_jobs(service, waiting, done) => ended,
    }
}

/// Completes when the call times out. The default timeout is extended to at least twice the planned duration.
async fn wait_for_timeout(service: &ServiceRun<'_>, most_s: u32) {
    let mut watch = service.ctx.watch.clone();
    if watch.timeout_ms == WatchOptions::default().timeout_ms {
        let planned_ms = u64::from(most_s) * 1000;
        watch.timeout_ms = watch.timeout_ms.max(planned_ms * 2);
    }
    let timeout = Duration::from_millis(watch.timeout_ms);
    let pause = watch.poll_interval().min(timeout);
    while !service.report.is_timed_out(&watch) {
        service.ctx.clock.sleep(pause).await;
    }
}

fn timeout_error(service: &ServiceRun<'_>) -> Error {
    let out = service.out.lock().unwrap_or_else(PoisonError::into_inner);
    let names: Vec<&str> = out.iter().map(|hostname| &**hostname).collect();
    let now = match &*names {
        [] => "none is out of service now".to_owned(),
        [name] => format!("{name} is out of service"),
        names => format!("{} are out of service", names.join(", ")),
    };
    let name = &service.desired.spec.id;
    let message = format!("the time is over before all servers of {name} had their turn: {now}");
    Error::new(ErrorKind::Timeout, message).with_hint("the same call goes on")
}

async fn schedule_jobs(
    service: &ServiceRun<'_>,
    waiting: Vec<Waiting>,
    mut done: u32,
) -> Result<Vec<String>, Error> {
    let mut total = done + count(waiting.iter());
    let mut waiting = waiting.into_iter().peekable();
    let mut turns = FuturesUnordered::new();
    let mut under_way: Vec<String> = Vec::new();
    let mut paused_until_ms = 0;
    let (mut left_out, mut failure) = (Vec::new(), None);
    let mut told = (0, 0, 0);
    loop {
        let has_room = failure.is_none() && turns.len() < service.options.at_once();
        let next = if has_room { waiting.peek() } else { None };
        if next.is_none() && turns.is_empty() {
            return failure.map_or(Ok(left_out), Err);
        }
        tokio::select! {
            biased;
            Some((system_id, outcome)) = turns.next() => {
                under_way.retain(|id| *id != system_id);
                if let Err(error) = outcome {
                    failure.get_or_insert(error);
                    continue;
                }
                done += 1;
                service.report.progress(&mut told, to_progress(done, total));
                paused_until_ms = service.report.now_ms() + ms_of(service.options.between_s);
            }
            may_leave = wait_for_slot(service, next, &under_way, paused_until_ms) => {
                match (may_leave, waiting.next()) {
                    (Ok(None), Some(Waiting { system_id, hostname, begun })) => {
                        under_way.push(system_id.clone());
                        let turn = ServiceJob::new(service, system_id, hostname);
                        turns.push(async move { (turn.system_id.clone(), turn.run(begun).await) });
                    }
                    (Ok(Some(why)), Some(Waiting { hostname, .. })) => {
                        service.report.step(format!("{hostname} is left out: {why}"));
                        left_out.push(hostname);
                        total -= 1;
                    }
                    (may_leave, _) => failure = may_leave.err(),
                }
            }
        }
    }
}

/// Waits until `next` may start, or forever if it is `None`. Returns a reason if the machine must be skipped.
async fn wait_for_slot(
    service: &ServiceRun<'_>,
    next: Option<&Waiting>,
    under_way: &[String],
    paused_until_ms: Millis,
) -> Result<Option<String>, Error> {
    let Some(next) = next else {
        return pending().await;
    };
    // The machine is already out of service, so resuming it costs no availability.
    if next.begun.is_some() {
        return Ok(None);
    }
    let pause_ms = paused_until_ms.saturating_sub(service.report.now_ms());
    let pause = Duration::from_millis(pause_ms.max(0).unsigned_abs());
    service.ctx.clock.sleep(pause).await;
    wait_for_others(service, next, under_way).await
}

/// Removes the annotations of finished machines, so that the next identical call starts from the beginning.
async fn clear_finished(service: &ServiceRun<'_>, hostnames: &[String]) -> Result<(), Error> {
    let snapshot = service.read_snapshot().await?;
    for (machine, _) in snapshot.members() {
        let note = Note::read(&machine.workload_annotations);
        // Another controller may have started a different job on the machine.
        if hostnames.contains(&machine.hostname)
            && note.is_some_and(|note| note.job.is_same_as(&service.job))
        {
            let marks = vec![(SERVICE, String::new())];
            service.ctx.annotate(&machine.system_id, marks).await?;
        }
    }
    Ok(())
}

/// Returns the reason to skip a machine that has left its pool or become unavailable since the call started.
fn claimed_reason(service: &ServiceRun<'_>, snapshot: &Snapshot, next: &Waiting) -> Option<String> {
    let Some((machine, owner)) = snapshot.member(&next.system_id) else {
        return Some(format!("it does not belong to {} any more", snapshot.name));
    };
    let is_taken = is_under_way(&machine.workload_annotations);
    let why_away = unavailable_reason(snapshot, machine, owner, service.options);
    why_away.or_else(|| is_taken.then(|| "the same call of another program has it".to_owned()))
}

/// Waits until a slot is free and the other machines are ready. Returns a reason if `next` must be skipped.
async fn wait_for_others(
    service: &ServiceRun<'_>,
    next: &Waiting,
    under_way: &[String],
) -> Result<Option<String>, Error> {
    let since_ms = AtomicI64::new(service.report.now_ms());
    let look = async || {
        let snapshot = read_snapshot_with_nodes(service.ctx, service.desired).await?;
        if let Some(why) = claimed_reason(service, &snapshot, next) {
            return Ok(ControlFlow::Break(Some(why)));
        }
        let now_ms = service.report.now_ms();
        let (pool, why) = match find_obstacle(service, &snapshot, next, under_way).await {
            Missing::Nothing => return Ok(ControlFlow::Break(None)),
            // A slot frees up when a job finishes, however long that takes, so the deadline restarts.
            Missing::Room => {
                since_ms.store(now_ms, Ordering::Relaxed);
                return Ok(ControlFlow::Continue(String::new()));
            }
            Missing::Server(pool, why) => (pool, why),
        };
        let ready = service.desired.templates.get(&pool).map(|it| &it.ready);
        let within_s = ready.unwrap_or(&ReadyCheck::default()).within_s;
        if now_ms.saturating_sub(since_ms.load(Ordering::Relaxed)) >= ms_of(within_s) {
            let message = format!("no further server is taken out of service: {why}");
            return Err(Error::refused(NOT_SERVICED, message)
                .with_hint("mend that, or put the server into maintenance and let one more be away with `max_parallel`; the same call goes on"));
        }
        let why = format!("waiting before the next server: {why}");
        Ok(ControlFlow::Continue(why))
    };
    service.until(look).await
}

async fn find_obstacle(
    service: &ServiceRun<'_>,
    snapshot: &Snapshot,
    next: &Waiting,
    under_way: &[String],
) -> Missing {
    let (mut others, mut away) = (Vec::new(), Vec::new());
    for (machine, owner) in snapshot.members() {
        let id = &machine.system_id;
        if *id == next.system_id || under_way.contains(id) {
            continue;
        }
        match unavailable_reason(snapshot, machine, owner, service.options) {
            Some(why) => away.push(describe_unavailable(machine, &why)),
            None => others.push((machine, owner)),
        }
    }
    let others = others.into_iter().map(|(machine, owner)| async move {
        let unready = unready_reason_for(service.ctx, service.desired, snapshot, machine, owner);
        Some((machine, owner, unready.await?))
    });
    let unready = join_all(others).await.into_iter().flatten().next();
    let at_once = service.options.at_once();
    match (&snapshot.cluster.busy_reason, unready) {
        (Some(why), _) => Missing::Server(String::new(), why.clone()),
        (None, Some((machine, owner, why))) => {
            let pool = owner.pool.clone().unwrap_or_default();
            let why = format!("{} of {pool}: {why}", machine.hostname);
            Missing::Server(pool, why)
        }
        (None, None) if away.len() >= at_once => {
            let why = format!("away already: {}", away.join(", "));
            Missing::Server(String::new(), why)
        }
        (None, None) if away.len() + under_way.len() >= at_once => Missing::Room,
        (None, None) => Missing::Nothing,
    }
}

/// The condition that prevents the next machine from being taken out of service.
enum Missing {
    Nothing,
    /// All slots are in use, at least one of them by a running job of this call.
    Room,
    /// Another machine or the cluster is not ready: the pool (empty if none applies) and the reason.
    Server(String, String),
}
