//! The deadline of an operation or a wait, which limits every request that it sends.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use tokio::time::{Instant, timeout};

use crate::clock::format_duration;
use crate::{Clock, Error, ErrorKind, Suggestion, message};

/// The time for the last poll, which starts at the deadline.
const READ_GRACE: Duration = Duration::from_secs(1);
/// The time for the response to a write that is in flight at the deadline.
pub const WRITE_GRACE: Duration = Duration::from_secs(30);
/// The additional time in which [`clean_up`] may send requests.
pub const CLEANUP_GRACE: Duration = Duration::from_secs(120);
/// A clean-up stops this much earlier, so that its last read still ends within its time.
const CLEANUP_MARGIN: Duration = Duration::from_secs(3);

tokio::task_local! {
    /// The deadlines of the current call and of the calls around it.
    static DEADLINES: Vec<Deadline>;
}

/// The end of a timeout. Clones share their state.
#[derive(Clone, Debug)]
pub struct Deadline {
    clock: Clock,
    started: (Duration, Instant),
    timeout: Duration,
    has_cut: Arc<AtomicBool>,
    lost_write: Arc<OnceLock<String>>,
}

impl Deadline {
    /// Starts a timeout. Zero means "check once", which limits no request.
    pub fn after(timeout: Duration, clock: &Clock) -> Self {
        Self {
            clock: clock.clone(),
            started: (clock.passed(), Instant::now()),
            timeout: if timeout.is_zero() {
                Duration::MAX
            } else {
                timeout
            },
            has_cut: Arc::default(),
            lost_write: Arc::default(),
        }
    }

    /// Runs `work` under this deadline, and under those of the caller.
    pub async fn scope<F: Future>(&self, work: F) -> F::Output {
        let mut deadlines = current();
        deadlines.push(self.clone());
        DEADLINES.scope(deadlines, work).await
    }

    /// Returns whether this deadline has ended or prevented a request.
    pub fn has_cut(&self) -> bool {
        self.has_cut.load(Ordering::Relaxed)
    }

    /// Returns the name of a write whose outcome was still unknown when its time ended.
    pub fn lost_write(&self) -> Option<&str> {
        self.lost_write.get().map(String::as_str)
    }

    /// Returns when `grace` has passed after the deadline.
    pub async fn passed_by(&self, grace: Duration) {
        while !self.time_left(grace).is_zero() {
            tokio::time::sleep(self.time_left(grace)).await;
        }
    }

    /// Returns the error for a request that has come too late.
    pub fn to_error(&self) -> Error {
        Error::new(
            ErrorKind::Timeout,
            format!("timed out after {}", format_duration(self.timeout)),
        )
        .with_hint(message![
            "check that the server responds, or repeat ",
            Suggestion::Retry,
            " with a higher timeout"
        ])
    }

    /// A simulated clock may race or stand still during a request, so the time must also have passed in reality.
    fn time_left(&self, grace: Duration) -> Duration {
        let (on_clock, in_reality) = self.started;
        let mut elapsed = in_reality.elapsed();
        if !self.has_cut() {
            elapsed = elapsed.min(self.clock.passed().saturating_sub(on_clock));
        }
        self.timeout.saturating_add(grace).saturating_sub(elapsed)
    }

    fn cut(&self) -> Error {
        self.has_cut.store(true, Ordering::Relaxed);
        self.to_error()
    }
}

fn current() -> Vec<Deadline> {
    DEADLINES.try_with(Clone::clone).unwrap_or_default()
}

fn earliest(grace: Duration) -> Option<(Duration, Deadline)> {
    let deadlines = current()
        .into_iter()
        .map(|deadline| (deadline.time_left(grace), deadline));
    deadlines.min_by_key(|(left, _)| *left)
}

/// Returns whether the current call may begin no further change.
pub fn has_passed() -> bool {
    earliest(Duration::ZERO).is_some_and(|(left, _)| left.is_zero())
}

/// Returns whether an error says only that the time is up.
pub fn has_caused(error: &Error) -> bool {
    error.kind() == ErrorKind::Timeout && has_passed()
}

/// Runs requests that must follow an earlier write, even after the deadline.
pub async fn clean_up<F: Future>(work: F) -> F::Output {
    let extended = current().into_iter().map(|deadline| Deadline {
        started: (deadline.clock.passed(), Instant::now()),
        timeout: deadline
            .time_left(Duration::ZERO)
            .saturating_add(CLEANUP_GRACE)
            .saturating_sub(CLEANUP_MARGIN),
        has_cut: Arc::new(AtomicBool::new(deadline.has_cut())),
        ..deadline
    });
    DEADLINES.scope(extended.collect(), work).await
}

/// Returns the time until the earliest deadline, by its own clock alone.
fn time_left_on_clock() -> Option<Duration> {
    let left = current().into_iter().map(|deadline| {
        let elapsed = deadline.clock.passed().saturating_sub(deadline.started.0);
        deadline.timeout.saturating_sub(elapsed)
    });
    left.min()
}

/// Returns whether the time for waiting is over. In virtual time, this is true long before [`has_passed`].
pub fn ends_waiting() -> bool {
    has_passed() || time_left_on_clock() == Some(Duration::ZERO)
}

/// Limits a sleep so that it ends at the deadline. Virtual time would otherwise jump over the deadline.
pub fn limit_sleep(duration: Duration) -> Duration {
    // After the deadline, a loop must not spin.
    let left = time_left_on_clock().filter(|left| !left.is_zero());
    left.map_or(duration, |left| duration.min(left))
}

/// Runs a delay, and ends it early at the deadline in real time.
pub async fn shorten(delay: impl Future<Output = ()>) {
    let Some((_, deadline)) = earliest(Duration::ZERO) else {
        return delay.await;
    };
    tokio::select! {
        biased;
        () = delay => {}
        () = deadline.passed_by(Duration::ZERO) => {}
    }
}

pub(crate) fn record_lost_write(name: &str) {
    for deadline in current() {
        deadline.lost_write.get_or_init(|| name.to_owned());
    }
}

pub(crate) fn check_may_write() -> Result<(), Error> {
    match earliest(Duration::ZERO) {
        Some((Duration::ZERO, deadline)) => Err(deadline.cut()),
        _ => Ok(()),
    }
}

/// Runs something that changes nothing, such as a read or a delay, unless the deadline passes first.
///
/// # Errors
/// [`Timeout`](ErrorKind::Timeout), which is not retryable.
pub async fn limit_read<F: Future>(read: F) -> Result<F::Output, Error> {
    limit(READ_GRACE, read).await
}

pub(crate) async fn limit_request<F: Future>(
    is_read: bool,
    request: F,
) -> Result<F::Output, Error> {
    limit(if is_read { READ_GRACE } else { WRITE_GRACE }, request).await
}

async fn limit<F: Future>(grace: Duration, work: F) -> Result<F::Output, Error> {
    match earliest(grace) {
        None => Ok(work.await),
        Some((Duration::ZERO, deadline)) => Err(deadline.cut()),
        Some((left, deadline)) => timeout(left, work).await.map_err(|_| deadline.cut()),
    }
}
