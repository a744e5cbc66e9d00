//! Polls until a state is reached, using an injectable clock.

use std::{fmt, future::Future, sync::Arc, time::Duration};

use serde::Serialize;
use tokio_util::sync::CancellationToken;

use crate::deadline::Deadline;
use crate::{Clock, Error, ErrorKind, Redactor, clock::format_duration};

/// How long a server may answer with something else, such as a maintenance page, before a wait fails.
const MAX_UNREADABLE: Duration = Duration::from_secs(3600);

/// The result of polling an object once while waiting for it to reach a state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Observation<T> {
    /// The target state was reached.
    Reached(T),
    /// The target state has not been reached yet.
    Pending {
        /// The current state, as the server names it.
        state: String,
    },
    /// The object is in a state from which it cannot reach the target state.
    Failed {
        /// The current state, as the server names it.
        state: String,
        /// The reason for the failure, as the server reports it.
        reason: String,
    },
}

/// A progress report, sent after each poll of a wait.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct WaitProgress {
    /// A description of the target state, such as `machine p77gwg deployed`.
    pub subject: String,
    /// The observed state, or the error message if this poll failed and will be retried.
    pub state: String,
    /// Whether the state has changed since the previous poll.
    pub changed: bool,
    /// Number of polls so far, including the current poll.
    pub looks: u32,
    /// Time since the wait started, measured on the waiter's clock.
    #[serde(rename = "elapsed_ms", serialize_with = "serialize_as_millis")]
    pub elapsed: Duration,
}

fn serialize_as_millis<S: serde::Serializer>(
    duration: &Duration,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_u64(u64::try_from(duration.as_millis()).unwrap_or(u64::MAX))
}

type OnProgress = Arc<dyn Fn(&WaitProgress) + Send + Sync>;

/// The timeout, polling interval and progress callback of a wait.
///
/// ```
/// # mod palette_maas { pub use sdk_transport::WaitOptions; }
/// use std::time::Duration;
///
/// use palette_maas::WaitOptions;
///
/// let options = WaitOptions::new()
///     .timeout(Duration::from_secs(40 * 60))
///     .on_progress(|progress| println!("{} after {:?}", progress.state, progress.elapsed));
/// ```
///
/// Pass the options as the last argument of a wait method: `machine.wait_deployed(&options).await?`.
#[derive(Clone)]
#[non_exhaustive]
pub struct WaitOptions {
    /// Maximum time to wait, on the waiter's clock. Zero polls once.
    ///
    /// Default: 1 hour, or longer for operations that usually take longer.
    pub timeout: Option<Duration>,
    /// The delay after the first poll. It grows by 50% after each poll that finds no change. Default: 5 seconds.
    pub min_delay: Duration,
    /// Maximum delay between polls. Default: 30 seconds.
    pub max_delay: Duration,
    /// A token that cancels the wait.
    pub cancel: Option<CancellationToken>,
    /// A callback that runs after each poll.
    pub on_progress: Option<OnProgress>,
}

impl Default for WaitOptions {
    fn default() -> Self {
        Self {
            timeout: None,
            min_delay: Duration::from_secs(5),
            max_delay: Duration::from_secs(30),
            cancel: None,
            on_progress: None,
        }
    }
}

impl WaitOptions {
    /// Returns the default options for a wait.
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets the maximum time to wait.
    #[must_use]
    pub fn timeout(mut self, timeout: Duration) -> Self {
        self.timeout = Some(timeout);
        self
    }

    /// Sets the minimum and maximum delay between polls.
    #[must_use]
    pub fn delays(mut self, min: Duration, max: Duration) -> Self {
        self.min_delay = min;
        self.max_delay = max.max(min);
        self
    }

    /// Ends the wait with [`Cancelled`](ErrorKind::Cancelled) once the token is cancelled. Dropping the future works too.
    #[must_use]
    pub fn cancel(mut self, token: CancellationToken) -> Self {
        self.cancel = Some(token);
        self
    }

    /// Calls `listener` after each poll.
    #[must_use]
    pub fn on_progress(mut self, listener: impl Fn(&WaitProgress) + Send + Sync + 'static) -> Self {
        self.on_progress = Some(Arc::new(listener));
        self
    }
}

impl fmt::Debug for WaitOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("WaitOptions")
            .field("timeout", &self.timeout)
            .field("min_delay", &self.min_delay)
            .field("max_delay", &self.max_delay)
            .finish_non_exhaustive()
    }
}

/// Maximum age of the last observation when a wait times out.
const MAX_OBSERVATION_AGE: Duration = Duration::from_secs(1);

/// Polls until a target state is reached.
///
/// A wait ends in one of four ways:
///
/// - It returns the value when the target state is reached.
/// - It fails with [`FailedState`](ErrorKind::FailedState) and the server's reason.
/// - It fails with [`Timeout`](ErrorKind::Timeout) and the last observed state.
/// - It fails with [`Cancelled`](ErrorKind::Cancelled).
///
/// If a poll fails with a retryable error, the error is reported as progress and polling continues. Any other error
/// ends the wait.
#[derive(Debug)]
pub struct Waiter<'a> {
    clock: &'a Clock,
    options: &'a WaitOptions,
    subject: String,
    /// The phrase that follows "waiting for" in errors.
    goal: String,
    redactor: Redactor,
    usual: Duration,
}

impl<'a> Waiter<'a> {
    /// Creates a waiter. `subject` describes the target state, such as `machine p77gwg deployed`.
    pub fn new(clock: &'a Clock, options: &'a WaitOptions, subject: impl Into<String>) -> Self {
        let subject = subject.into();
        Self {
            clock,
            options,
            goal: subject.clone(),
            subject,
            redactor: Redactor::new(),
            usual: Duration::from_secs(3600),
        }
    }

    /// Sets the phrase that follows "waiting for" in errors, such as `machine p77gwg to be deployed`. Default: the
    /// subject.
    #[must_use]
    pub fn waiting_for(mut self, goal: impl Into<String>) -> Self {
        self.goal = goal.into();
        self
    }

    /// Sets the default timeout, which applies if the options have no timeout.
    #[must_use]
    pub fn usual(mut self, timeout: Duration) -> Self {
        self.usual = timeout;
        self
    }

    /// Sets the redactor that removes secrets from reported states and reasons.
    #[must_use]
    pub fn redactor(mut self, redactor: Redactor) -> Self {
        self.redactor = redactor;
        self
    }

    /// Calls `poll` repeatedly until the wait ends.
    ///
    /// # Errors
    /// See [`Waiter`].
    pub async fn wait<T, F, R>(&self, poll: F) -> Result<T, Error>
    where
        F: FnMut() -> R,
        R: Future<Output = Result<Observation<T>, Error>>,
    {
        let polling = Box::pin(self.poll_until_done(poll));
        self.clock.hold_while_polled(polling).await
    }

    async fn poll_until_done<T, F, R>(&self, mut poll: F) -> Result<T, Error>
    where
        F: FnMut() -> R,
        R: Future<Output = Result<Observation<T>, Error>>,
    {
        let timeout = self.options.timeout.unwrap_or(self.usual);
        let start = self.clock.passed();
        let deadline = Deadline::after(timeout, self.clock);
        let mut last: Option<String> = None;
        let mut delay = self.options.min_delay;
        let mut looks = 0_u32;
        let mut last_readable = start;

        loop {
            let poll_started = self.clock.passed().saturating_sub(start);
            let seen = self
                .run_unless_cancelled(deadline.scope(Box::pin(poll())))
                .await?;
            looks = looks.saturating_add(1);
            if !seen.as_ref().is_err_and(Error::is_unreadable_response) {
                last_readable = self.clock.passed();
            }
            let is_outage = last.is_some()
                && self.clock.passed().saturating_sub(last_readable) < MAX_UNREADABLE;
            let state = match seen {
                Ok(Observation::Reached(value)) => return Ok(value),
                Ok(Observation::Failed { state, reason }) => {
                    let mut message = format!(
                        "failed while waiting for {}: the state is {state}",
                        self.goal
                    );
                    // Some APIs repeat the state as the reason.
                    if !reason.is_empty() && reason != state {
                        message.push_str(": ");
                        message.push_str(&reason);
                    }
                    return Err(Error::new(
                        ErrorKind::FailedState,
                        self.redactor.clean(&message),
                    ));
                }
                Ok(Observation::Pending { state }) => self.redactor.clean(&state).into_owned(),
                Err(error) if deadline.has_cut() && error.kind() == ErrorKind::Timeout => {
                    let timed_out =
                        self.timeout_error(timeout, last.as_deref().unwrap_or("unknown"));
                    let unanswered = timed_out
                        .with_evidence("unfinished request", error.operation().unwrap_or_default());
                    return Err(error
                        .evidence()
                        .iter()
                        .fold(unanswered, |all, (label, value)| {
                            all.with_evidence(label, value.clone())
                        }));
                }
                Err(error) if error.is_retryable() => error.to_string(),
                // At the first poll, the URL is probably wrong.
                Err(error) if error.is_unreadable_response() && is_outage => error.to_string(),
                Err(error) => return Err(error),
            };

            let elapsed = self.clock.passed().saturating_sub(start);
            let changed = last.as_deref() != Some(&state);
            if let Some(listener) = &self.options.on_progress {
                listener(&WaitProgress {
                    subject: crate::text::into_one_line(self.subject.clone()),
                    state: crate::text::into_one_line(state.clone()),
                    changed,
                    looks,
                    elapsed,
                });
            }

            // The clock can jump during a poll, especially in a simulation. The observation is then too old to time out
            // on.
            let is_fresh = poll_started >= timeout
                || elapsed.saturating_sub(poll_started) < MAX_OBSERVATION_AGE;
            if deadline.has_cut() || (elapsed >= timeout && is_fresh) {
                return Err(self.timeout_error(timeout, &state));
            }

            delay = if changed {
                self.options.min_delay
            } else {
                (delay + delay / 2).min(self.options.max_delay)
            };
            last = Some(state);
            // Jitter keeps concurrent waiters from polling in step. The last poll happens exactly at the deadline.
            let jittered = delay.mul_f64(0.9 + 0.2 * fastrand::f64());
            let left = timeout.saturating_sub(elapsed);
            self.run_unless_cancelled(self.clock.sleep(jittered.min(left)))
                .await?;
        }
    }

    fn timeout_error(&self, timeout: Duration, state: &str) -> Error {
        let timeout = format_duration(timeout);
        Error::new(
            ErrorKind::Timeout,
            format!(
                "timed out after {timeout} waiting for {}; last state: {state}",
                self.goal
            ),
        )
    }

    async fn run_unless_cancelled<T>(&self, future: impl Future<Output = T>) -> Result<T, Error> {
        let Some(token) = &self.options.cancel else {
            return Ok(future.await);
        };
        tokio::select! {
            biased;
            () = token.cancelled() => Err(Error::new(ErrorKind::Cancelled, format!("cancelled while waiting for {}", self.goal))),
            value = future => Ok(value),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use jiff::Timestamp;

    use super::*;

    fn manual_clock() -> Clock {
        Clock::manual(Timestamp::from_second(1_770_000_000).unwrap())
    }

    fn pending_observation(state: &str) -> Result<Observation<u8>, Error> {
        Ok(Observation::Pending {
            state: state.into(),
        })
    }

    async fn wait_with_observations(
        options: &WaitOptions,
        looks: Vec<Result<Observation<u8>, Error>>,
    ) -> Result<u8, Error> {
        let clock = manual_clock();
        let looks = Mutex::new(looks.into_iter());
        Waiter::new(&clock, options, "the thing")
            .wait(|| {
                let next = looks.lock().unwrap().next();
                async { next.unwrap_or_else(|| pending_observation("Deploying")) }
            })
            .await
    }

    #[tokio::test]
    async fn success_failure_timeout_and_cancellation_are_distinct() {
        let options = WaitOptions::default();
        let reached = wait_with_observations(
            &options,
            vec![pending_observation("a"), Ok(Observation::Reached(7))],
        )
        .await;
        assert_eq!(reached.unwrap(), 7);

        let failed = Observation::Failed {
            state: "Failed deployment".into(),
            reason: "no DHCP answer".into(),
        };
        let error = wait_with_observations(&options, vec![pending_observation("a"), Ok(failed)])
            .await
            .unwrap_err();
        assert_eq!(error.kind(), ErrorKind::FailedState);
        assert!(error.message().contains("no DHCP answer"));

        let error = wait_with_observations(&options, vec![]).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Timeout);
        assert_eq!(
            error.message(),
            "timed out after 1h waiting for the thing; last state: Deploying"
        );

        let failure = Observation::Failed {
            state: "Ready".into(),
            reason: "Ready".into(),
        };
        let error = wait_with_observations(&options, vec![Ok(failure)])
            .await
            .unwrap_err();
        assert_eq!(
            error.message(),
            "failed while waiting for the thing: the state is Ready"
        );

        let token = CancellationToken::new();
        token.cancel();
        let error = wait_with_observations(&WaitOptions::default().cancel(token), vec![])
            .await
            .unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Cancelled);
    }

    #[tokio::test]
    async fn zero_timeout_polls_once() {
        let options = WaitOptions::default().timeout(Duration::ZERO);
        let reached = wait_with_observations(&options, vec![Ok(Observation::Reached(7))]).await;
        assert_eq!(reached.unwrap(), 7);
        let later = vec![
            pending_observation("Deploying"),
            Ok(Observation::Reached(7)),
        ];
        let error = wait_with_observations(&options, later).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Timeout);
        assert!(error.message().ends_with("last state: Deploying"));
    }

    #[tokio::test]
    async fn clock_jump_during_a_poll_does_not_cause_a_timeout() {
        let clock = manual_clock();
        let options = WaitOptions::default().timeout(Duration::from_secs(600));
        let began = clock.now();
        let done = Waiter::new(&clock, &options, "the thing")
            .wait(|| async {
                // The five-minute operation is complete after the jump, but this response was produced before it.
                let seen = clock.since(began);
                clock.sleep(Duration::from_secs(7200)).await;
                if seen >= Duration::from_secs(300) {
                    Ok(Observation::Reached(7))
                } else {
                    pending_observation("Deploying")
                }
            })
            .await;
        assert_eq!(done.unwrap(), 7);
    }

    #[tokio::test]
    async fn transient_error_is_reported_and_permanent_error_ends_the_wait() {
        let states = Arc::new(Mutex::new(Vec::new()));
        let reported = states.clone();
        let options = WaitOptions::default()
            .on_progress(move |progress| reported.lock().unwrap().push(progress.state.clone()));
        let looks = vec![
            Err(Error::new(ErrorKind::Unavailable, "busy")),
            Err(Error::new(ErrorKind::Forbidden, "no")),
        ];
        let error = wait_with_observations(&options, looks).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Forbidden);
        assert_eq!(*states.lock().unwrap(), ["UNAVAILABLE: busy"]);
    }

    #[tokio::test]
    async fn delays_grow_to_the_limit_and_the_last_poll_is_at_the_deadline() {
        let clock = manual_clock();
        let start = clock.now();
        let times = Mutex::new(Vec::new());
        let options = WaitOptions::default().timeout(Duration::from_secs(600));
        let error = Waiter::new(&clock, &options, "the thing")
            .wait(|| {
                times.lock().unwrap().push(clock.since(start));
                async { pending_observation("x") }
            })
            .await
            .unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Timeout);
        let times = times.into_inner().unwrap();
        assert_eq!(*times.last().unwrap(), Duration::from_secs(600));
        assert!(times.len() < 40, "{} polls", times.len());
        for pair in times.windows(2) {
            assert!(pair[1] - pair[0] <= Duration::from_secs(33));
        }
    }
}
