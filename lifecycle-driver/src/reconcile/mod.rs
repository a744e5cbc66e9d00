//! The reconcile loop that drives every operation, and the [`Reconciler`] trait that back ends implement.
//!
//! The loop owns the poll interval, the timeout, retries and progress events.

pub(crate) mod decision_log;
pub(crate) mod denials;
pub(crate) mod event;
pub(crate) mod operation;
pub(crate) mod options;
pub(crate) mod outage;
pub(crate) mod poll;
pub(crate) mod remainder;
pub(crate) mod reporter;
pub(crate) mod stall;
mod supervisor;
pub(crate) mod updates;

pub(crate) use self::options::{is_transient, without_timeout};
pub(crate) use self::poll::{Wait, poll_until, retry, retry_with_limit};
pub(crate) use self::reporter::Reporter;
pub(crate) use self::stall::Awaited;
pub(crate) use self::supervisor::Supervisor;

use std::future::ready;

use sdk_transport::{Clock, Error, ErrorKind, deadline};

use self::decision_log::log_decision;
use self::denials::Denials;
use self::options::WatchOptions;
use self::outage::Outage;

/// Maximum number of consecutive steps that may fail with a transient error or a conflict.
pub(crate) const MAX_CONSECUTIVE_FAILURES: u32 = 5;

/// Builds a large future outside the caller's stack frame.
///
/// A debug build keeps two copies of each awaited future in the frame of the function that awaits it, and one even with
/// `Box::pin`. Those frames add up while a request is polled.
pub(crate) fn on_heap<F: Future>(build: impl FnOnce() -> F) -> std::pin::Pin<Box<F>> {
    Box::pin(build())
}

pub(crate) enum Next<S> {
    Execute(S),
    /// The servers are making progress without further requests.
    Wait,
    /// The desired state is reached.
    Done,
}

impl<S> Next<S> {
    const fn name(&self) -> &'static str {
        match self {
            Self::Execute(_) => "execute",
            Self::Wait => "wait",
            Self::Done => "done",
        }
    }
}

pub(crate) enum Requeue {
    Now,
    AfterInterval,
}

/// One operation on one cluster or one set of machine pools.
///
/// Each iteration of [`reconcile`] runs the phases `observe`, `sync`, `plan` and `execute`. The hooks `before_observe`
/// and `after_plan` exist for writes whose order matters to concurrent controllers.
///
/// Every step follows from the observed state. A reconciler's own state may be lost at any time, so another process
/// must be able to resume the operation, or to run it concurrently.
pub(crate) trait Reconciler: Send {
    type Observation: Send;
    type Step: Send;

    /// Makes writes that the next observation must reflect. Errors are handled like those of `observe`.
    fn before_observe(&mut self, _: &Reporter) -> impl Future<Output = Result<(), Error>> + Send {
        ready(Ok(()))
    }

    /// Reads the current state and reports changes. Transient errors are retried until the timeout.
    ///
    /// It makes no writes, unless it includes the `sync` phase because the completed observation has its own type.
    fn observe(
        &mut self,
        report: &Reporter,
    ) -> impl Future<Output = Result<Self::Observation, Error>> + Send;

    /// Renews leases and recovers annotations. Returns the observation to plan with, which it may amend or replace.
    /// Errors are handled like those of `observe`.
    fn sync(
        &mut self,
        observation: Self::Observation,
        _: &Reporter,
    ) -> impl Future<Output = Result<Self::Observation, Error>> + Send {
        ready(Ok(observation))
    }

    /// Decides what to do next. Performs no I/O.
    ///
    /// # Errors
    /// The desired state can never be reached. This ends the operation.
    fn plan(&mut self, observation: Self::Observation) -> Result<Next<Self::Step>, Error>;

    /// Persists state that planning produced, before any step runs and even if there is no step. Returns the decision
    /// to act on, which it may amend. Errors are handled like those of `observe`.
    fn after_plan(
        &mut self,
        next: Next<Self::Step>,
        _: &Reporter,
    ) -> impl Future<Output = Result<Next<Self::Step>, Error>> + Send {
        ready(Ok(next))
    }

    /// Executes a step, which must be safe to repeat. It may fail at most [`MAX_CONSECUTIVE_FAILURES`] times in a row.
    fn execute(
        &mut self,
        step: Self::Step,
        report: &Reporter,
    ) -> impl Future<Output = Result<Requeue, Error>> + Send;

    fn is_transient(&self, error: &Error) -> bool {
        is_transient(error)
    }

    /// Called after [`Next::Wait`]. Returns whether nothing is urgent, so that a long wait may poll less often. If so, the
    /// loop sleeps itself instead of calling `sleep`.
    fn may_poll_less_often(&self) -> bool {
        false
    }

    fn sleep(
        &mut self,
        clock: &Clock,
        options: &WatchOptions,
        _: &Reporter,
    ) -> impl Future<Output = ()> + Send {
        clock.sleep(deadline::limit_sleep(options.poll_interval()))
    }

    /// Returns `(percent, done, total)`, or `None` for an operation without an end. The loop reports 100 percent only
    /// on completion.
    fn progress(&self) -> Option<(u8, u32, u32)> {
        None
    }

    /// Describes a decision for the debug log.
    fn describe_decision(&self, _: &Next<Self::Step>) -> String {
        self.awaited()
            .map(|awaited| awaited.to_warning().message)
            .unwrap_or_default()
    }

    /// Called after [`Next::Wait`], to report what the operation is waiting for, once for each reason.
    fn report_waiting(&mut self, _: &Reporter) {}

    /// Returns what the operation is waiting for, which the loop reports if the wait makes no progress. `None` if the
    /// reconciler explains its stalls itself.
    fn awaited(&self) -> Option<Awaited> {
        None
    }

    /// Returns the error for a timeout, which should say what the operation was waiting for.
    fn timeout_error(&self) -> Error {
        Error::new(ErrorKind::Timeout, "the operation timed out")
    }
}

/// Runs a reconciler until it reaches the desired state.
///
/// # Errors
/// Permanent errors of the reconciler, a step that fails too often, and [`Timeout`](ErrorKind::Timeout).
pub(crate) async fn reconcile<R: Reconciler>(
    reconciler: &mut R,
    clock: &Clock,
    options: &WatchOptions,
    report: &Reporter,
) -> Result<(), Error> {
    let mut reported = (0, 0, 0);
    let mut failures = 0;
    let mut has_started = false;
    let mut denials = Denials::default();
    let mut is_first_poll = true;
    let mut outage = Outage::new(report.now_ms());
    let mut waiting_since_ms = None;
    let mut has_slept = false;
    // What the last complete iteration has waited for. A deadline may cut the final one short.
    let mut last_wait = None;

    loop {
        let planned = match run_observation_phases(reconciler, report).await {
            Ok(observation) => {
                let next = reconciler.plan(observation)?;
                reconciler.after_plan(next, report).await
            }
            Err(error) => Err(error),
        };

        // A denial at the start means that the user lacks a permission.
        let has_polled = !std::mem::take(&mut is_first_poll);
        let may_be_restarting = !matches!(planned, Ok(Next::Execute(_)))
            && denials.tolerates(planned.as_ref().err())
            && has_polled;

        if let Ok(next) = &planned {
            log_decision(next.name(), || reconciler.describe_decision(next));
            report.mark_first_poll_done();
            outage = Outage::new(report.now_ms());
            // The state before the first step does not count as progress.
            has_started |= !matches!(next, Next::Execute(_));
            if has_started && let Some((percent, done, total)) = reconciler.progress() {
                let percent = match next {
                    Next::Done => 100,
                    Next::Execute(_) | Next::Wait => percent.min(99),
                };
                report.report_progress(&mut reported, (percent, done, total));
            }
        }

        let is_waiting = matches!(planned, Ok(Next::Wait));
        match planned {
            Ok(Next::Done) => return Ok(()),
            Ok(Next::Wait) => {
                last_wait = None;
                reconciler.report_waiting(report);
                report.warn_if_stalled(|| reconciler.awaited());
            }
            // A timeout of zero still sends the changes that need no wait.
            Ok(Next::Execute(_))
                if deadline::has_passed() || (has_slept && report.is_timed_out(options)) => {}
            Ok(Next::Execute(step)) => {
                report.mark_executing();
                last_wait = None;
                waiting_since_ms = None;
                let result = reconciler.execute(step, report).await;
                let may_be_restarting = denials.tolerates(result.as_ref().err());
                match result {
                    Ok(requeue) => {
                        has_started = true;
                        failures = 0;
                        if matches!(requeue, Requeue::Now) {
                            continue;
                        }
                    }
                    Err(error) if reporter::is_postponement(&error) => continue,
                    Err(error) if may_be_restarting => report.report_poll_failure(&error),
                    Err(error) => {
                        failures += 1;
                        // A step that waited until the deadline has the more specific timeout error.
                        let timed_out =
                            error.kind() == ErrorKind::Timeout && report.is_timed_out(options);
                        if timed_out
                            || failures
                                > retry_limit_for_error(&error, reconciler.is_transient(&error))
                        {
                            return Err(error);
                        }
                        report.report_poll_failure(&error);
                    }
                }
            }
            Err(error) if deadline::has_caused(&error) => {}
            Err(error) if may_be_restarting || reconciler.is_transient(&error) => {
                report.report_poll_failure(&error);
                outage.record(error);
            }
            Err(error) => return Err(error),
        }

        if report.is_timed_out(options) {
            let current = reconciler.timeout_error();
            let fuller = last_wait
                .filter(|earlier: &Error| earlier.evidence().len() > current.evidence().len());
            return Err(outage
                .timeout_error(report.now_ms())
                .or(fuller)
                .unwrap_or(current));
        }

        report.mark_waiting();
        has_slept = true;
        last_wait.get_or_insert_with(|| reconciler.timeout_error());
        if is_waiting && reconciler.may_poll_less_often() {
            let now_ms = report.now_ms();
            let interval =
                options.poll_interval_after(now_ms - *waiting_since_ms.get_or_insert(now_ms));
            let interval = deadline::limit_sleep(interval.min(report.time_left(options)));
            deadline::shorten(clock.sleep(interval)).await;
        } else {
            deadline::shorten(Box::pin(reconciler.sleep(clock, options, report))).await;
        }
    }
}

async fn run_observation_phases<R: Reconciler>(
    reconciler: &mut R,
    report: &Reporter,
) -> Result<R::Observation, Error> {
    reconciler.before_observe(report).await?;
    let observation = reconciler.observe(report).await?;
    reconciler.sync(observation, report).await
}

/// Returns how many consecutive times a step may fail with this error.
///
/// A rejection can mean that another controller acted first. The next observation then shows what remains to be done.
fn retry_limit_for_error(error: &Error, is_transient: bool) -> u32 {
    match error.kind() {
        _ if is_transient => MAX_CONSECUTIVE_FAILURES,
        _ if error.status().is_none() => 0,
        ErrorKind::AlreadyExists | ErrorKind::NotFound | ErrorKind::StateConflict => {
            MAX_CONSECUTIVE_FAILURES
        }
        // The servers use this status both for a lost race and for a request that can never succeed.
        ErrorKind::BadRequest => 1,
        _ => 0,
    }
}
