//! The loop of every operation: look, take the next step, look again. It has the pauses, the time limits, failed polls and the progress.

use sdk_transport::{Clock, Error, ErrorKind};

use crate::backend::{Next, Reconciler, Requeue};
use crate::operation::Reporter;
use crate::watch_options::WatchOptions;

pub(crate) use crate::watch_options::{is_transient, without_timeout};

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
