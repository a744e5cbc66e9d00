//! The deadline and the log record that every operation has, whatever its work does.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_util::future::BoxFuture;
use sdk_transport::Suggestion::Retry;
use sdk_transport::deadline::{CLEANUP_GRACE, Deadline, WRITE_GRACE};
use sdk_transport::text::{OneLine, one_line};
use sdk_transport::{Clock, Error, ErrorKind, message, sent_writes};
use tokio::time::sleep;
use tracing::{Instrument, Span};

use super::options::WatchOptions;
use super::reporter::TRACE_TARGET;

/// The time in which work that has written nothing may end with its own, more specific timeout error.
const EXIT_GRACE: Duration = Duration::from_secs(2);

tokio::task_local! {
    static CURRENT: Arc<Running>;
}

/// The operation that is running, as the operations inside it see it.
struct Running {
    action: &'static str,
    document: String,
    /// Whether an operation inside this one has logged its failure.
    has_nested_failure: AtomicBool,
}

/// Runs the work of one operation.
pub(crate) struct Supervisor {
    /// The name of the driver method that has started the operation.
    pub(super) action: &'static str,
    document: String,
    pub(crate) clock: Clock,
    timeout: Option<Duration>,
    logs_failure: bool,
    refusal: Option<Error>,
}

impl Supervisor {
    /// For an operation without a deadline: one that never ends, or that only runs others.
    pub(crate) fn new(action: &'static str, document: &str, clock: &Clock) -> Self {
        Self {
            action,
            document: document.to_owned(),
            clock: clock.clone(),
            timeout: None,
            logs_failure: true,
            refusal: None,
        }
    }

    pub(crate) fn limited_by(self, options: &WatchOptions) -> Self {
        self.with_timeout(options.chosen_timeout())
    }

    pub(crate) fn with_timeout(self, timeout: Option<Duration>) -> Self {
        Self { timeout, ..self }
    }

    /// Makes the operation fail before its work begins, unless it is a part of another one.
    pub(crate) fn refusing(self, refusal: Option<Error>) -> Self {
        Self { refusal, ..self }
    }

    /// For work that only hands back an error of its caller.
    pub(crate) fn without_failure_log(self) -> Self {
        Self {
            logs_failure: false,
            ..self
        }
    }

    pub(super) async fn run<T>(self, work: BoxFuture<'_, Result<T, Error>>) -> Result<T, Error> {
        let is_outermost = CURRENT.try_with(|_| ()).is_err();
        if let Some(refusal) = self.refusal.clone().filter(|_| is_outermost) {
            return Err(refusal);
        }

        let span = self.new_span();
        let running = Arc::new(Running {
            action: self.action,
            document: self.document.clone(),
            has_nested_failure: AtomicBool::new(false),
        });
        let work = CURRENT.scope(Arc::clone(&running), self.limit(work));
        let outcome = self
            .clock
            .hold_while_polled(Box::pin(work.instrument(span.clone())))
            .await;

        span.in_scope(|| self.log_end(outcome.as_ref().err(), &running.has_nested_failure));
        outcome
    }

    /// The runner and the back end share one span for a document.
    fn new_span(&self) -> Span {
        let is_same =
            |outer: &Arc<Running>| outer.action == self.action && outer.document == self.document;
        if CURRENT.try_with(is_same) == Ok(true) {
            return Span::none();
        }

        // At a lower level, a subscriber that takes only warnings would get them without these fields.
        let document = one_line(&self.document);
        tracing::warn_span!(target: TRACE_TARGET, "operation", action = self.action, document = &*document)
    }

    async fn limit<T>(&self, work: BoxFuture<'_, Result<T, Error>>) -> Result<T, Error> {
        let Some(timeout) = self.timeout else {
            return work.await;
        };
        let deadline = Deadline::after(timeout, &self.clock);
        tokio::select! {
            biased;
            outcome = deadline.scope(work) => outcome.map_err(|error| attribute_to_deadline(error, &deadline)),
            () = wait_for_end_of_grace(&deadline) => Err(deadline.to_error()),
        }
    }

    fn log_end(&self, error: Option<&Error>, has_nested_failure: &AtomicBool) {
        // An operation inside another one on the same document is only a stage of it.
        let outer = CURRENT.try_with(Arc::clone).ok();
        if outer
            .as_ref()
            .is_none_or(|outer| outer.document != self.document)
        {
            let result = error.map_or("ok", Error::code);
            tracing::info!(target: TRACE_TARGET, result, "operation ended");
        }
        let Some(error) = error.filter(|_| self.logs_failure) else {
            return;
        };

        if !has_nested_failure.load(Ordering::Relaxed) {
            let document = OneLine(&self.document);
            tracing::warn!(target: TRACE_TARGET, "{document}: {} failed: {}", self.action, OneLine(error.to_string()));
        }
        if let Some(outer) = outer {
            outer.has_nested_failure.store(true, Ordering::Relaxed);
        }
    }
}

/// Bounds the work that waits for something other than a request, such as a hook.
async fn wait_for_end_of_grace(deadline: &Deadline) {
    deadline.passed_by(Duration::ZERO).await;
    sleep(EXIT_GRACE).await;
    if sent_writes::has_written() {
        sleep(WRITE_GRACE + CLEANUP_GRACE).await;
    }
}

/// A check whose read was cut off may report anything, such as a missing resource.
fn attribute_to_deadline(error: Error, deadline: &Deadline) -> Error {
    if !deadline.has_cut() || error.kind() == ErrorKind::OutcomeUnknown {
        return error;
    }
    if let Some(write) = deadline.lost_write() {
        let message = format!(
            "the request may or may not have taken effect: {write} had no response at the timeout"
        );
        let unknown = Error::new(ErrorKind::OutcomeUnknown, message).with_hint(message![
            "repeat ",
            Retry,
            " to resume"
        ]);
        return error
            .evidence()
            .iter()
            .fold(unknown, |unknown, (label, value)| {
                unknown.with_evidence(label, value.clone())
            });
    }

    let is_from_checks = error
        .details()
        .is_some_and(|details| details.get("problems").is_some());
    if error.kind() == ErrorKind::Timeout && !is_from_checks {
        return error;
    }
    if is_from_checks {
        return deadline.to_error();
    }
    deadline
        .to_error()
        .with_evidence("last error", error.to_string())
}
