//! What carries a cluster or pools of machines out, as the loop of `follow` sees it.

pub(crate) mod event;
pub(crate) mod operation;
pub(crate) mod options;
pub(crate) mod poll;

use std::future::Future;

use sdk_transport::{Clock, Error, ErrorKind};

use self::operation::Reporter;
use self::options::{WatchOptions, is_transient};

/// When it is looked at again after something was sent.
pub(crate) enum Requeue {
    /// At once: more may follow.
    Now,
    /// After a pause.
    AfterInterval,
}

/// What comes next.
pub(crate) enum Next<S> {
    /// This has to be sent.
    Execute(S),
    /// The servers go on by themselves.
    Wait,
    /// All is as wanted.
    Done,
}

/// One operation on one cluster. Each step follows from what is there: what this value keeps between two polls may be lost, so that any program can go on
/// where another one ended, and several may work at the same time.
pub(crate) trait Reconciler: Send {
    /// What one poll shows.
    type Observation: Send;
    /// What can be sent.
    type Step: Send;

    /// Looks at what is there, and reports what is new.
    fn observe(
        &mut self,
        report: &Reporter,
    ) -> impl Future<Output = Result<Self::Observation, Error>> + Send;

    /// What follows from that.
    ///
    /// # Errors
    /// Why it will never be as wanted.
    fn plan(&mut self, seen: Self::Observation) -> Result<Next<Self::Step>, Error>;

    /// Sends it. Each step can be repeated.
    fn execute(
        &mut self,
        step: Self::Step,
        report: &Reporter,
    ) -> impl Future<Output = Result<Requeue, Error>> + Send;

    /// Whether looking again may help after this error.
    fn is_transient(&self, error: &Error) -> bool {
        is_transient(error)
    }

    /// Pauses between two polls.
    fn sleep(
        &mut self,
        clock: &Clock,
        options: &WatchOptions,
        _: &Reporter,
    ) -> impl Future<Output = ()> + Send {
        clock.sleep(options.poll_interval())
    }

    /// Percent, what is done and how much there is; nothing for what has no end. A hundred percent are reported at the end alone.
    fn progress(&self) -> Option<(u8, u32, u32)> {
        None
    }

    /// Says what is waited for, once for each step.
    fn report_waiting(&mut self, _: &Reporter) {}

    /// The error of an operation that takes too long: what it waits for. What has no end never does.
    fn timeout_error(&self) -> Error {
        Error::new(ErrorKind::Timeout, "it takes too long")
    }
}

/// So many steps in a row may fail for a passing reason, or because somebody else was quicker.
pub(crate) const MAX_CONSECUTIVE_FAILURES: u32 = 5;

/// How often in a row a step may fail like this. A refusal may mean that somebody else was quicker: another look says what is left to do.
fn allowed_failures(error: &Error, may_pass: bool) -> u32 {
    match error.kind() {
        _ if may_pass => MAX_CONSECUTIVE_FAILURES,
        _ if error.status().is_none() => 0,
        ErrorKind::AlreadyExists | ErrorKind::NotFound | ErrorKind::StateConflict => {
            MAX_CONSECUTIVE_FAILURES
        }
        // The servers say the same of what was never possible.
        ErrorKind::BadRequest => 1,
        _ => 0,
    }
}

/// Goes on until all is as wanted.
///
/// # Errors
/// Those of the backend that do not pass; [`Timeout`](ErrorKind::Timeout) with what is waited for.
pub(crate) async fn reconcile<B: Reconciler>(
    backend: &mut B,
    clock: &Clock,
    options: &WatchOptions,
    report: &Reporter,
) -> Result<(), Error> {
    let mut reported = (0, 0, 0);
    let mut failures = 0;
    let mut has_begun = false;
    loop {
        let failure = match backend.observe(report).await {
            Ok(seen) => {
                let next = backend.plan(seen)?;
                has_begun |= !matches!(next, Next::Execute(_));
                // What there is before anything is sent is no progress.
                let progress = backend.progress().filter(|_| has_begun);
                if let Some((percent, done, total)) = progress {
                    let percent = match next {
                        Next::Done => 100,
                        Next::Execute(_) | Next::Wait => percent.min(99),
                    };
                    report.progress(&mut reported, (percent, done, total));
                }
                match next {
                    Next::Done => return Ok(()),
                    Next::Wait => {
                        backend.report_waiting(report);
                        None
                    }
                    Next::Execute(step) => match backend.execute(step, report).await {
                        Ok(then) => {
                            has_begun = true;
                            failures = 0;
                            match then {
                                Requeue::Now => continue,
                                Requeue::AfterInterval => None,
                            }
                        }
                        Err(error) => {
                            failures += 1;
                            // A step that has waited until the end says what for.
                            let is_over =
                                error.kind() == ErrorKind::Timeout && report.is_timed_out(options);
                            if is_over
                                || failures > allowed_failures(&error, backend.is_transient(&error))
                            {
                                return Err(error);
                            }
                            Some(error)
                        }
                    },
                }
            }
            Err(error) if backend.is_transient(&error) => Some(error),
            Err(error) => return Err(error),
        };
        if let Some(error) = failure {
            report.poll_failed(&error);
        }
        if report.is_timed_out(options) {
            return Err(backend.timeout_error());
        }
        backend.sleep(clock, options, report).await;
    }
}
