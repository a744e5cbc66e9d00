//! Helpers to poll until a condition holds and to retry a single request.

use std::convert::Infallible;
use std::ops::ControlFlow;

use lifecycle_core::Millis;
use sdk_transport::{Clock, Error, ErrorKind, Suggestion::Retry, deadline, message};

use super::options::is_transient;
use super::outage::MAX_UNREACHABLE_MS;
use super::reporter::Reporter;
use super::{Awaited, MAX_CONSECUTIVE_FAILURES, Next, Reconciler, Requeue, reconcile};
use crate::WatchOptions;

/// The reason why a poll is repeated.
#[derive(Default)]
pub(crate) struct Wait {
    /// The progress line, which is reported once unless it is empty.
    line: String,
    awaited: Option<Awaited>,
}

impl Wait {
    pub(crate) fn new(line: String, awaited: Awaited) -> Self {
        let awaited = Some(awaited);
        Self { line, awaited }
    }

    /// For a wait whose progress line already says what the user can do.
    pub(crate) const fn explained(line: String) -> Self {
        Self {
            line,
            awaited: None,
        }
    }
}

/// Calls `poll` until it breaks with a value or fails.
pub(crate) async fn poll_until<T: Send, F>(
    clock: &Clock,
    options: &WatchOptions,
    report: &Reporter,
    poll: impl FnMut() -> F + Send,
) -> Result<T, Error>
where
    F: Future<Output = Result<ControlFlow<T, Wait>, Error>> + Send,
{
    let mut wait = PollReconciler {
        poll,
        report,
        last_response_ms: report.now_ms(),
        result: None,
        reason: Wait::default(),
        reported_reason: String::new(),
    };
    Box::pin(reconcile(&mut wait, clock, options, report)).await?;
    let missing = || Error::new(ErrorKind::Internal, "polling ended without a result");
    wait.result.ok_or_else(missing)
}

struct PollReconciler<'a, T, L> {
    poll: L,
    report: &'a Reporter,
    last_response_ms: Millis,
    result: Option<T>,
    reason: Wait,
    reported_reason: String,
}

impl<T: Send, L, F> Reconciler for PollReconciler<'_, T, L>
where
    L: FnMut() -> F + Send,
    F: Future<Output = Result<ControlFlow<T, Wait>, Error>> + Send,
{
    type Observation = ControlFlow<T, Wait>;
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<Self::Observation, Error> {
        let observation = (self.poll)().await?;
        self.last_response_ms = report.now_ms();
        Ok(observation)
    }

    fn plan(&mut self, observation: Self::Observation) -> Result<Next<Infallible>, Error> {
        Ok(match observation {
            ControlFlow::Break(result) => {
                self.result = Some(result);
                Next::Done
            }
            ControlFlow::Continue(reason) => {
                self.reason = reason;
                Next::Wait
            }
        })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }

    fn is_transient(&self, error: &Error) -> bool {
        is_transient(error)
            && self.report.now_ms().saturating_sub(self.last_response_ms) < MAX_UNREACHABLE_MS
    }

    fn may_poll_less_often(&self) -> bool {
        true
    }

    fn report_waiting(&mut self, report: &Reporter) {
        let line = &self.reason.line;
        if !line.is_empty() && self.reported_reason != *line {
            report.report_step(line.clone());
            self.reported_reason.clone_from(line);
        }
    }

    fn awaited(&self) -> Option<Awaited> {
        self.reason.awaited.clone()
    }

    fn timeout_error(&self) -> Error {
        Error::new(ErrorKind::Timeout, "the operation timed out")
            .with_evidence("last status", &self.reason.line)
            .with_hint(message!["repeat ", Retry, " to resume"])
    }
}

/// Repeats a request after each poll interval while `should_retry` holds, at most [`MAX_CONSECUTIVE_FAILURES`] times.
pub(crate) async fn retry<T, F: Future<Output = Result<T, Error>>>(
    clock: &Clock,
    options: &WatchOptions,
    report: Option<&Reporter>,
    should_retry: fn(&Result<T, Error>) -> bool,
    request: impl FnMut() -> F,
) -> Result<T, Error> {
    retry_with_limit(
        MAX_CONSECUTIVE_FAILURES,
        clock,
        options,
        report,
        should_retry,
        request,
    )
    .await
}

pub(crate) async fn retry_with_limit<T, F: Future<Output = Result<T, Error>>>(
    max_retries: u32,
    clock: &Clock,
    options: &WatchOptions,
    report: Option<&Reporter>,
    should_retry: fn(&Result<T, Error>) -> bool,
    mut request: impl FnMut() -> F,
) -> Result<T, Error> {
    for _ in 0..max_retries {
        let outcome = request().await;
        if !should_retry(&outcome) || deadline::ends_waiting() {
            return outcome;
        }
        if let (Err(error), Some(report)) = (&outcome, report) {
            report.report_poll_failure(error);
        }
        deadline::shorten(clock.sleep(deadline::limit_sleep(options.poll_interval()))).await;
    }
    request().await
}
