//! An injectable [`Clock`], which provides the current time and sleeping for polling and retries.

use std::{
    cell::RefCell,
    fmt,
    future::{Future, poll_fn},
    pin::{Pin, pin},
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use jiff::Timestamp;

type SleepFuture = Pin<Box<dyn Future<Output = ()> + Send>>;
type NowFn = dyn Fn() -> Timestamp + Send + Sync;
type SleepFn = dyn Fn(Duration) -> SleepFuture + Send + Sync;
type ElapsedFn = dyn Fn() -> Duration + Send + Sync;
type CorrectSkewFn = dyn Fn(Timestamp) -> Timestamp + Send + Sync;
type HoldFn = dyn Fn() -> Box<dyn Send + Sync> + Send + Sync;

thread_local! {
    /// Holds the clock of the future that [`Clock::hold_while_polled`] is polling on this thread.
    static CURRENT_HOLD: RefCell<Option<Arc<HoldFn>>> = const { RefCell::new(None) };
}

/// Stops the simulator's virtual time until it is dropped. It has no effect on any other clock.
///
/// Virtual time jumps ahead as soon as a client sleeps, so work that goes on beside a sleep must hold the clock.
#[doc(hidden)]
#[must_use = "the clock is held only until this value is dropped"]
#[non_exhaustive]
pub struct Hold {
    _guard: Option<Box<dyn Send + Sync>>,
}

impl Hold {
    /// Holds the clock of the operation or wait that is running, if there is one.
    pub fn current() -> Self {
        Self {
            _guard: CURRENT_HOLD.with_borrow(|current| current.as_ref().map(|hold| hold())),
        }
    }
}

/// Makes a clock the current one of this thread, and holds it.
struct Entered {
    outer: Option<Arc<HoldFn>>,
    _hold: Hold,
}

impl Drop for Entered {
    fn drop(&mut self) {
        CURRENT_HOLD.set(self.outer.take());
    }
}

/// The source of time for polling and waiting. Cheap to clone.
///
/// [`Clock::system`] uses real time. A simulation supplies its own time with [`Clock::new`]. [`Clock::manual`] never
/// really sleeps and is meant for tests.
#[derive(Clone)]
pub struct Clock {
    now: Arc<NowFn>,
    sleep: Arc<SleepFn>,
    /// An optional source of elapsed time that is independent of the wall clock.
    passed: Option<Arc<ElapsedFn>>,
    correct_skew: Option<Arc<CorrectSkewFn>>,
    /// Only a clock that runs in virtual time can be held.
    hold: Option<Arc<HoldFn>>,
}

impl Clock {
    /// Returns a clock that uses the system time and the async runtime's timer.
    pub fn system() -> Self {
        // The host's clock can be adjusted during a wait, and a test can pause the timer.
        let began = tokio::time::Instant::now();
        Self {
            passed: Some(Arc::new(move || began.elapsed())),
            ..Self::new(Timestamp::now, tokio::time::sleep)
        }
    }

    /// Creates a clock from two functions. `sleep` returns a future that completes when the given time has passed on
    /// this clock.
    pub fn new<N, S, F>(now: N, sleep: S) -> Self
    where
        N: Fn() -> Timestamp + Send + Sync + 'static,
        S: Fn(Duration) -> F + Send + Sync + 'static,
        F: Future<Output = ()> + Send + 'static,
    {
        Self {
            now: Arc::new(now),
            sleep: Arc::new(move |duration| Box::pin(sleep(duration))),
            passed: None,
            correct_skew: None,
            hold: None,
        }
    }

    /// Marks this clock as one that runs in virtual time. `hold` returns a guard that stops that time.
    #[doc(hidden)]
    #[must_use]
    pub fn in_virtual_time<G>(mut self, hold: impl Fn() -> G + Send + Sync + 'static) -> Self
    where
        G: Send + Sync + 'static,
    {
        self.hold = Some(Arc::new(move || Box::new(hold())));
        self
    }

    /// Returns a clock that follows this one, and in a forked child process the one that `open` returns there.
    #[doc(hidden)]
    #[must_use]
    pub fn reopened_after_fork(self, open: impl Fn() -> Self + Send + Sync + 'static) -> Self {
        let is_virtual = self.hold.is_some();
        let clocks = crate::per_process::PerProcess::new(self);
        let current = Arc::new(move || clocks.get_or_init(&open).clone());
        let (reading, sleeping) = (Arc::clone(&current), Arc::clone(&current));

        let clock = Self::new(
            move || reading().now(),
            move |duration| (sleeping().sleep)(duration),
        );
        if is_virtual {
            clock.in_virtual_time(move || current().hold.map(|hold| hold()))
        } else {
            clock
        }
    }

    /// Holds this clock. If it does not run in virtual time, holds that of the running operation instead.
    pub(crate) fn hold(&self) -> Hold {
        match &self.hold {
            Some(hold) => Hold {
                _guard: Some(hold()),
            },
            None => Hold::current(),
        }
    }

    /// Runs `work`, and holds the clock while it computes. Inside it, [`Hold::current`] holds this clock.
    #[doc(hidden)]
    pub async fn hold_while_polled<F: Future>(&self, work: F) -> F::Output {
        let mut work = pin!(work);
        poll_fn(|context| {
            let _entered = self.enter();
            work.as_mut().poll(context)
        })
        .await
    }

    fn enter(&self) -> Option<Entered> {
        let hold = self.hold.clone()?;
        Some(Entered {
            _hold: self.hold(),
            outer: CURRENT_HOLD.replace(Some(hold)),
        })
    }

    /// Returns the clock for delays that are measured on `wall_clock`, such as those before a retry.
    ///
    /// Virtual time skips them as it does other waits. They still end in real time, because the clock may be paused.
    #[doc(hidden)]
    #[must_use]
    pub fn for_delays(&self, wall_clock: &Self) -> Self {
        if self.hold.is_none() {
            return wall_clock.clone();
        }

        let began = self.now();
        let clocks = Arc::new((self.clone(), wall_clock.clone()));
        let sleeping = Arc::clone(&clocks);
        Self::new(
            move || {
                let (simulated, wall) = &*clocks;
                let now = wall.now().saturating_add(simulated.since(began));
                now.unwrap_or(Timestamp::MAX)
            },
            move |delay| {
                let clocks = Arc::clone(&sleeping);
                async move {
                    let (simulated, wall) = &*clocks;
                    tokio::select! {
                        () = simulated.sleep(delay) => {}
                        () = wall.sleep(delay) => {}
                    }
                }
            },
        )
    }

    /// Returns this clock with a skew correction. The correction may change after the clock is created.
    pub(crate) fn with_skew_correction(
        &self,
        correct_skew: impl Fn(Timestamp) -> Timestamp + Send + Sync + 'static,
    ) -> Self {
        Self {
            correct_skew: Some(Arc::new(correct_skew)),
            ..self.clone()
        }
    }

    /// Creates a test clock that starts at `start`. Each sleep advances the clock instantly instead of waiting.
    pub fn manual(start: Timestamp) -> Self {
        let time = Arc::new(Mutex::new(start));
        let ahead = Arc::clone(&time);
        Self::new(
            move || *time.lock().unwrap_or_else(PoisonError::into_inner),
            move |duration| {
                let mut now = ahead.lock().unwrap_or_else(PoisonError::into_inner);
                *now = now.saturating_add(duration).unwrap_or(Timestamp::MAX);
                std::future::ready(())
            },
        )
    }

    /// Returns the current time.
    pub fn now(&self) -> Timestamp {
        self.correct_skew(self.uncorrected())
    }

    /// Returns the host's current time, without the correction for clock skew against the server.
    ///
    /// Store this value if the skew may still change while you measure. Convert it later with [`Clock::correct_skew`].
    pub fn uncorrected(&self) -> Timestamp {
        (self.now)()
    }

    /// Corrects a timestamp from the host's clock by the latest known clock skew.
    pub fn correct_skew(&self, timestamp: Timestamp) -> Timestamp {
        let correct_skew = self.correct_skew.as_ref();
        correct_skew.map_or(timestamp, |correct_skew| correct_skew(timestamp))
    }

    /// Sleeps until `duration` has passed on this clock.
    pub async fn sleep(&self, duration: Duration) {
        (self.sleep)(duration).await;
    }

    /// Returns a monotonic time since an arbitrary starting point.
    ///
    /// Subtract two readings to measure a duration that is unaffected by changes to the host's clock.
    pub fn passed(&self) -> Duration {
        match &self.passed {
            Some(passed) => passed(),
            None => Duration::try_from(self.uncorrected().duration_since(Timestamp::UNIX_EPOCH))
                .unwrap_or_default(),
        }
    }

    /// The time since `start`; zero if the clock went backwards.
    pub fn since(&self, start: Timestamp) -> Duration {
        Duration::try_from(self.now().duration_since(start)).unwrap_or_default()
    }
}

impl Default for Clock {
    fn default() -> Self {
        Self::system()
    }
}

impl fmt::Debug for Clock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Clock").field("now", &self.now()).finish()
    }
}

/// Formats a duration for display: `300ms`, `1.5s`, `2m`, `1h30m`.
pub fn format_duration(span: Duration) -> String {
    let seconds = span.as_secs();
    if seconds == 0 {
        return format!("{}ms", span.as_micros() as f64 / 1000.0);
    }
    let hours = seconds / 3600;
    let minutes = seconds / 60 % 60;
    let rest = (seconds % 60 * 1000 + u64::from(span.subsec_millis())) as f64 / 1000.0;
    let parts = [
        (hours > 0).then(|| format!("{hours}h")),
        (minutes > 0).then(|| format!("{minutes}m")),
        (rest > 0.0).then(|| format!("{rest}s")),
    ];
    parts.into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_use_compact_units() {
        for (ms, words) in [
            (0, "0ms"),
            (300, "300ms"),
            (1_500, "1.5s"),
            (120_000, "2m"),
            (90_000, "1m30s"),
            (5_400_000, "1h30m"),
            (86_400_000, "24h"),
        ] {
            assert_eq!(format_duration(Duration::from_millis(ms)), words);
        }
    }

    #[tokio::test]
    async fn a_manual_clock_jumps_instead_of_sleeping() {
        let start = Timestamp::from_second(1_770_000_000).unwrap();
        let clock = Clock::manual(start);
        clock.sleep(Duration::from_secs(3600)).await;
        assert_eq!(clock.since(start), Duration::from_secs(3600));
        assert_eq!(clock.since(clock.now()), Duration::ZERO);
    }
}
