//! Waits for one state by the loop of `follow`, and repeats one request as often as that repeats a step.

use std::convert::Infallible;
use std::ops::ControlFlow;

use lifecycle_core::Millis;
use sdk_transport::{Clock, Error, ErrorKind};

use crate::WatchOptions;
use crate::backend::{Backend, Next, Then};
use crate::follow::{MOST_FAILURES, may_pass, reconcile};
use crate::operation::Reporter;

/// Nobody waits longer than this for servers that do not answer at all.
const SILENT_MS: Millis = 3_600_000;

/// Looks until there is what is waited for. A look that goes on says why, which is told once unless it is empty; one that gives up has an error.
pub(crate) async fn until<T: Send, F>(
    clock: &Clock,
    options: &WatchOptions,
    report: &Reporter,
    look: impl FnMut() -> F + Send,
) -> Result<T, Error>
where
    F: Future<Output = Result<ControlFlow<T, String>, Error>> + Send,
{
    let mut wait = Wait {
        look,
        report,
        answered_ms: report.now_ms(),
        found: None,
        why: String::new(),
        told: String::new(),
    };
    Box::pin(reconcile(&mut wait, clock, options, report)).await?;
    let missing = || Error::new(ErrorKind::Internal, "a wait has ended without its result");
    wait.found.ok_or_else(missing)
}

struct Wait<'a, T, L> {
    look: L,
    report: &'a Reporter,
    /// When a look was answered last.
    answered_ms: Millis,
    found: Option<T>,
    why: String,
    told: String,
}

impl<T: Send, L, F> Backend for Wait<'_, T, L>
where
    L: FnMut() -> F + Send,
    F: Future<Output = Result<ControlFlow<T, String>, Error>> + Send,
{
    type Seen = ControlFlow<T, String>;
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<Self::Seen, Error> {
        let seen = (self.look)().await?;
        self.answered_ms = report.now_ms();
        Ok(seen)
    }

    fn next(&mut self, seen: Self::Seen) -> Result<Next<Infallible>, Error> {
        Ok(match seen {
            ControlFlow::Break(found) => {
                self.found = Some(found);
                Next::Done
            }
            ControlFlow::Continue(why) => {
                self.why = why;
                Next::Wait
            }
        })
    }

    async fn send(&mut self, step: Infallible, _: &Reporter) -> Result<Then, Error> {
        match step {}
    }

    fn may_pass(&self, error: &Error) -> bool {
        may_pass(error) && self.report.now_ms().saturating_sub(self.answered_ms) < SILENT_MS
    }

    fn wait(&mut self, report: &Reporter) {
        if !self.why.is_empty() && self.told != self.why {
            report.step(self.why.clone());
            self.told.clone_from(&self.why);
        }
    }

    fn late(&self) -> Error {
        let message = format!("the time is over: {}", self.why);
        Error::new(ErrorKind::Timeout, message).with_hint("the same call goes on")
    }
}

/// Sends one request again after a pause while its outcome asks for that, as often as a step of an operation may fail in a row.
pub(crate) async fn repeat<T, F: Future<Output = Result<T, Error>>>(
    clock: &Clock,
    options: &WatchOptions,
    report: Option<&Reporter>,
    is_passing: fn(&Result<T, Error>) -> bool,
    request: impl FnMut() -> F,
) -> Result<T, Error> {
    repeat_for(MOST_FAILURES, clock, options, report, is_passing, request).await
}

/// The same for so many pauses.
pub(crate) async fn repeat_for<T, F: Future<Output = Result<T, Error>>>(
    pauses: u32,
    clock: &Clock,
    options: &WatchOptions,
    report: Option<&Reporter>,
    is_passing: fn(&Result<T, Error>) -> bool,
    mut request: impl FnMut() -> F,
) -> Result<T, Error> {
    for _ in 0..pauses {
        let outcome = request().await;
        if !is_passing(&outcome) {
            return outcome;
        }
        if let (Err(error), Some(report)) = (&outcome, report) {
            report.look_failed(error);
        }
        clock.sleep(options.pause()).await;
    }
    request().await
}
