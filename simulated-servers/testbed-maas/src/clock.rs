//! The simulated clock, which can start at any time, run fast, be paused and be advanced manually.
//!
//! Timestamps in response bodies, the `Date` header, and all machine and cluster timers follow this clock. Request
//! signatures are checked against real time instead.
//!
//! A running clock follows Tokio's clock. If that is paused, simulated time passes only while every task is waiting.
//!
//! In *virtual time*, the clock follows its clients instead. It stands still until a client waits and none is working.
//! It then jumps from one deadline to the next, and stops at each until the task that waited for it has run.

use std::collections::{BTreeMap, BTreeSet};
use std::future::Future;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use jiff::Timestamp;
use tokio::sync::{Notify, watch};
use tokio::time::Instant;

use crate::TestbedError;

/// Maximum real time that [`SimClock::advance`] waits for a task to handle its due timer. A busy host can be slow.
const AWAITED_TIMER_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum real time to wait for a due timer that no task awaits yet.
const UNAWAITED_TIMER_TIMEOUT: Duration = Duration::from_millis(100);
/// Maximum real time for which working clients stop virtual time while another one waits. A client may never finish:
/// its caller may have suspended it, or it may depend on the one that waits.
const MAX_HOLD: Duration = Duration::from_secs(3);
/// The deadline of a client that is working. It has always passed.
const WORKING: i64 = i64::MIN;

/// The simulated clock. Clones are cheap, share the same time, and are safe to use from many tasks.
#[derive(Clone, Debug)]
pub struct SimClock {
    inner: Arc<ClockInner>,
}

#[derive(Debug)]
struct ClockInner {
    state: Mutex<State>,
    changed: watch::Sender<u64>,
    /// Signals that virtual time may be able to advance.
    may_advance: watch::Sender<()>,
}

/// A deadline in microseconds since the epoch, and an ID that makes it unique.
type Key = (i64, u64);

#[derive(Debug)]
struct State {
    /// Simulated microseconds since the epoch at `origin`.
    base: i64,
    origin: Instant,
    speed: f64,
    paused: bool,
    is_virtual: bool,
    /// The total of all jumps in virtual time.
    skipped: Duration,
    /// Whether each timer is being awaited.
    sleepers: BTreeMap<Key, bool>,
    /// What the clients wait for. A client whose deadline has passed is working.
    clients: BTreeSet<Key>,
    next_id: u64,
    /// The file from which other processes read the clock.
    file: Option<PathBuf>,
    /// The port at which other processes report their waits.
    port: Option<u16>,
}

/// What virtual time can do next.
enum Step {
    /// No client waits, or the clock is paused or runs at a speed.
    Idle,
    /// A client waits, but another client or a timer of the simulator has work to do first.
    Held,
    JumpTo(i64),
}

impl State {
    fn follows_real_time(&self) -> bool {
        !self.paused && !self.is_virtual
    }

    fn now(&self) -> i64 {
        if !self.follows_real_time() {
            return self.base;
        }
        self.base.saturating_add(seconds_to_micros(
            self.origin.elapsed().as_secs_f64() * self.speed,
        ))
    }

    fn reset_origin(&mut self, now: i64) {
        self.base = now;
        self.origin = Instant::now();
    }

    fn new_key(&mut self, deadline: i64) -> Key {
        self.next_id += 1;
        (deadline, self.next_id)
    }

    fn next_step(&self) -> Step {
        let now = self.now();
        let has_waiting_client = self.clients.last().is_some_and(|last| last.0 > now);
        if self.paused || !self.is_virtual || !has_waiting_client {
            return Step::Idle;
        }

        let deadlines = [self.clients.first(), self.sleepers.keys().next()];
        match deadlines.into_iter().flatten().min() {
            Some(&(deadline, _)) if deadline > now => Step::JumpTo(deadline),
            _ => Step::Held,
        }
    }

    /// Writes the mapping from real to simulated time. The file is replaced atomically, so reads are never partial.
    fn write_to(&self, file: &Path) -> std::io::Result<()> {
        let speed = if self.follows_real_time() {
            self.speed
        } else {
            0.0
        };
        let mut reading = serde_json::json!({
            "wall_us": Timestamp::now().as_microsecond(), "simulated_us": self.now(), "speed": speed,
        });
        if let Some(port) = self.port {
            reading["port"] = port.into();
        }

        let new = file.with_extension("new");
        std::fs::write(&new, reading.to_string())?;
        std::fs::rename(new, file)
    }
}

/// A guard that stops the clock from jumping past a deadline until the guard is dropped.
#[derive(Debug)]
pub struct Registration {
    clock: SimClock,
    key: Key,
}

impl Drop for Registration {
    fn drop(&mut self) {
        let mut state = self.clock.state();
        state.sleepers.remove(&self.key);
        state.clients.remove(&self.key);
        self.clock.wake_virtual_time(&state);
    }
}

impl SimClock {
    /// Creates a clock that starts at `start` and runs at `speed` simulated seconds per real second.
    ///
    /// # Errors
    /// [`TestbedError::InvalidSpeed`] if `speed` is not a positive finite number.
    pub fn new(start: Timestamp, speed: f64) -> Result<Self, TestbedError> {
        check_speed(speed)?;
        Ok(Self {
            inner: Arc::new(ClockInner {
                state: Mutex::new(State {
                    base: start.as_microsecond(),
                    origin: Instant::now(),
                    speed,
                    paused: false,
                    is_virtual: false,
                    skipped: Duration::ZERO,
                    sleepers: BTreeMap::new(),
                    clients: BTreeSet::new(),
                    next_id: 0,
                    file: None,
                    port: None,
                }),
                changed: watch::Sender::new(0),
                may_advance: watch::Sender::new(()),
            }),
        })
    }

    /// Switches to virtual time, and returns the task that advances it. Other processes report their waits at `port`.
    ///
    /// The task ends with the last clone of the clock, so that waits still time out after the servers have stopped.
    #[doc(hidden)]
    pub fn start_virtual_time(&self, port: Option<u16>) -> impl Future<Output = ()> + Send + use<> {
        self.update_state(|state| {
            state.is_virtual = true;
            state.port = port;
        });
        run_virtual_time(
            Arc::downgrade(&self.inner),
            self.inner.may_advance.subscribe(),
        )
    }

    /// Returns whether the clock runs in virtual time, in which it advances only while its clients wait.
    #[must_use]
    pub fn is_virtual(&self) -> bool {
        self.state().is_virtual
    }

    /// Returns the time that virtual time has spared the clients. Limits that run in real time add it.
    #[doc(hidden)]
    #[must_use]
    pub fn skipped(&self) -> Duration {
        self.state().skipped
    }

    /// Returns the current simulated time.
    #[must_use]
    pub fn now(&self) -> Timestamp {
        timestamp_from_micros(self.now_micros())
    }

    /// Returns the current simulated time in milliseconds since the Unix epoch.
    #[must_use]
    pub fn now_millis(&self) -> i64 {
        self.now_micros().div_euclid(1000)
    }

    /// Returns the current simulated time in microseconds since the Unix epoch.
    #[must_use]
    pub fn now_micros(&self) -> i64 {
        self.state().now()
    }

    /// Returns the clock's speed, in simulated seconds per real second.
    #[must_use]
    pub fn speed(&self) -> f64 {
        self.state().speed
    }

    /// Returns whether the clock is paused.
    #[must_use]
    pub fn is_paused(&self) -> bool {
        self.state().paused
    }

    /// Pauses the clock. While it is paused, only [`advance`](Self::advance) moves it.
    pub fn pause(&self) {
        self.update_state(|state| state.paused = true);
    }

    /// Resumes the clock after a pause.
    pub fn resume(&self) {
        self.update_state(|state| state.paused = false);
    }

    /// Sets the clock's speed, in simulated seconds per real second. This ends virtual time.
    ///
    /// # Errors
    /// [`TestbedError::InvalidSpeed`] if `speed` is not a positive finite number.
    pub fn set_speed(&self, speed: f64) -> Result<(), TestbedError> {
        check_speed(speed)?;
        self.update_state(|state| {
            state.speed = speed;
            state.is_virtual = false;
        });
        Ok(())
    }

    /// Writes the clock's state to a file and keeps the file up to date, so that other processes can share the clock.
    ///
    /// The file has three values. `wall_us` and `simulated_us` give the same instant in real and simulated time, in
    /// microseconds since the Unix epoch. `speed` is 0 while the clock is paused, and in virtual time.
    ///
    /// # Errors
    /// Fails if the file cannot be written.
    pub fn write_to(&self, file: PathBuf) -> std::io::Result<()> {
        let mut state = self.state();
        state.write_to(&file)?;
        state.file = Some(file);
        Ok(())
    }

    /// Waits for `duration` of simulated time. The timer runs from this call, not from the first poll.
    pub fn sleep(&self, duration: Duration) -> impl Future<Output = ()> + Send + use<> {
        self.sleep_until_micros(
            self.now_micros()
                .saturating_add(i64::try_from(duration.as_micros()).unwrap_or(i64::MAX)),
        )
    }

    /// Waits until the simulated time reaches `deadline`.
    pub fn sleep_until(&self, deadline: Timestamp) -> impl Future<Output = ()> + Send + 'static {
        self.sleep_until_micros(deadline.as_microsecond())
    }

    /// Waits until the simulated time reaches `deadline`, given in microseconds since the Unix epoch.
    pub fn sleep_until_micros(&self, deadline: i64) -> impl Future<Output = ()> + Send + use<> {
        let registration = self.register_timer(deadline, false);
        self.add_client(registration.key);
        Self::wait_for(registration)
    }

    /// Waits for a deadline of the simulator's own. Virtual time advances only for the waits of clients.
    #[doc(hidden)]
    pub fn timer_at_micros(&self, deadline: i64) -> impl Future<Output = ()> + Send + use<> {
        Self::wait_for(self.register_timer(deadline, false))
    }

    /// Records that a client waits for `deadline`. From then on, it counts as working until the guard is dropped.
    #[doc(hidden)]
    #[must_use]
    pub fn register_client(&self, deadline: i64) -> Registration {
        let key = self.state().new_key(deadline);
        self.add_client(key);
        Registration {
            clock: self.clone(),
            key,
        }
    }

    /// Records that a client is working, which stops virtual time until the guard is dropped.
    #[doc(hidden)]
    #[must_use]
    pub fn hold(&self) -> Registration {
        self.register_client(WORKING)
    }

    async fn wait_for(registration: Registration) {
        let deadline = registration.key.0;
        let clock = &registration.clock;
        if let Some(is_awaited) = clock.state().sleepers.get_mut(&registration.key) {
            *is_awaited = true;
        }
        let mut changed = clock.inner.changed.subscribe();
        loop {
            changed.mark_unchanged();
            let (due, wait) = clock.check_deadline(deadline);
            if due {
                return;
            }
            match wait {
                Some(wait) => {
                    let _either = tokio::time::timeout(wait, changed.changed()).await;
                }
                None => {
                    let _kept_alive_by_the_clock = changed.changed().await;
                }
            }
        }
    }

    /// Stops [`advance`](Self::advance) from passing `deadline` until the returned guard is dropped.
    ///
    /// `deadline` is in microseconds since the Unix epoch.
    #[must_use]
    pub fn hold_at_micros(&self, deadline: i64) -> Registration {
        self.register_timer(deadline, true)
    }

    /// Advances the clock by `duration`, firing timers in deadline order.
    ///
    /// Each timer fires at its own simulated time. Timers that are scheduled along the way also fire if they fall
    /// within `duration`.
    pub async fn advance(&self, duration: Duration) {
        let target = self
            .now_micros()
            .saturating_add(i64::try_from(duration.as_micros()).unwrap_or(i64::MAX));
        loop {
            let next = {
                let state = self.state();
                state
                    .sleepers
                    .first_key_value()
                    .map(|(timer, _)| *timer)
                    .filter(|(deadline, _)| *deadline <= target)
            };
            let Some(timer) = next else { break };
            self.jump_to(timer.0);
            self.wait_until_timer_handled(timer).await;
        }
        self.jump_to(target);
    }

    /// Resets the simulated time to `start`. The speed, the paused state and the deadlines of pending timers do not
    /// change.
    pub fn restart(&self, start: Timestamp) {
        self.update_state(|state| state.reset_origin(start.as_microsecond()));
    }

    fn jump_to(&self, instant: i64) {
        self.update_state(|state| {
            let now = state.now().max(instant);
            state.reset_origin(now);
        });
    }

    async fn wait_until_timer_handled(&self, timer: Key) {
        // Measure real time, because a paused Tokio clock would not advance during this loop.
        let started = std::time::Instant::now();
        loop {
            let is_awaited = self.state().sleepers.get(&timer).copied();
            let max_wait = match is_awaited {
                None => break,
                Some(true) => AWAITED_TIMER_TIMEOUT,
                Some(false) => UNAWAITED_TIMER_TIMEOUT,
            };
            if started.elapsed() > max_wait {
                self.state().sleepers.remove(&timer);
                break;
            }
            tokio::task::yield_now().await;
        }
        for _ in 0..32 {
            tokio::task::yield_now().await;
        }
    }

    fn register_timer(&self, deadline: i64, is_awaited: bool) -> Registration {
        let mut state = self.state();
        let key = state.new_key(deadline);
        state.sleepers.insert(key, is_awaited);
        drop(state);
        Registration {
            clock: self.clone(),
            key,
        }
    }

    fn add_client(&self, key: Key) {
        let mut state = self.state();
        state.clients.insert(key);
        self.wake_virtual_time(&state);
    }

    fn wake_virtual_time(&self, state: &State) {
        if !matches!(state.next_step(), Step::Idle) {
            self.inner.may_advance.send_replace(());
        }
    }

    /// Jumps to the next deadline if virtual time may advance. Returns the step that was due.
    fn take_step(&self) -> Step {
        let mut state = self.state();
        let step = state.next_step();
        if let Step::JumpTo(deadline) = step {
            let micros = deadline.abs_diff(state.now());
            state.skipped += Duration::from_micros(micros);
            state.reset_origin(deadline);
            self.publish(state);
        }
        step
    }

    /// Stops waiting for the clients and timers that are due.
    fn ignore_current_holds(&self) {
        let mut state = self.state();
        let now = state.now();
        state.clients.retain(|&(deadline, _)| deadline > now);
        state.sleepers.retain(|&(deadline, _), _| deadline > now);
    }

    /// Returns whether `deadline` has passed, and the real time that remains (`None` if real time does not move the
    /// clock).
    fn check_deadline(&self, deadline: i64) -> (bool, Option<Duration>) {
        let state = self.state();
        let left = deadline.saturating_sub(state.now());
        if left <= 0 {
            return (true, None);
        }
        if !state.follows_real_time() {
            return (false, None);
        }
        #[allow(clippy::cast_precision_loss)]
        let seconds = (left as f64 / 1e6 / state.speed).clamp(1e-6, 3600.0);
        (false, Some(Duration::from_secs_f64(seconds)))
    }

    fn update_state(&self, change: impl FnOnce(&mut State)) {
        let mut state = self.state();
        let now = state.now();
        state.reset_origin(now);
        change(&mut state);
        self.wake_virtual_time(&state);
        self.publish(state);
    }

    /// Tells other processes and sleeping tasks that the clock has changed.
    fn publish(&self, state: MutexGuard<'_, State>) {
        if let Some(file) = &state.file {
            // The write can fail because the file is removed when the servers stop.
            let _write_result = state.write_to(file);
        }
        drop(state);
        self.inner
            .changed
            .send_modify(|generation| *generation += 1);
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.inner
            .state
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }
}

async fn run_virtual_time(clock: Weak<ClockInner>, mut may_advance: watch::Receiver<()>) {
    let upgrade = || clock.upgrade().map(|inner| SimClock { inner });
    let mut held_since = None;
    loop {
        may_advance.mark_unchanged();
        match upgrade().map(|clock| clock.take_step()) {
            None => return,
            Some(Step::JumpTo(_)) => held_since = None,
            Some(Step::Idle) => {
                held_since = None;
                let _ends_with_the_clock = may_advance.changed().await;
            }
            Some(Step::Held) => {
                let limit = *held_since.get_or_insert_with(Instant::now) + MAX_HOLD;
                let _either = tokio::time::timeout_at(limit, may_advance.changed()).await;
                if Instant::now() >= limit
                    && let Some(clock) = upgrade()
                {
                    clock.ignore_current_holds();
                    held_since = None;
                }
            }
        }
    }
}

/// A wake-up signal for a background task. [`SimClock::advance`] waits until the task has handled the signal.
#[derive(Debug)]
pub struct Notice {
    clock: SimClock,
    given: Notify,
    /// Guards that hold the clock. `None` until the task first calls `take`.
    holds: Mutex<Option<Vec<Registration>>>,
}

impl Notice {
    /// Creates a signal for a task that uses this clock.
    #[must_use]
    pub fn new(clock: SimClock) -> Self {
        Self {
            clock,
            given: Notify::new(),
            holds: Mutex::default(),
        }
    }

    /// Wakes the background task.
    pub fn give(&self) {
        if let Some(holds) = &mut *self.lock_clock_guards() {
            holds.push(self.clock.hold_at_micros(self.clock.now_micros()));
        }
        self.given.notify_one();
    }

    /// Waits until [`give`](Self::give) is called.
    pub async fn given(&self) {
        self.given.notified().await;
    }

    /// Takes the guards that have held the clock since the task was woken.
    ///
    /// Drop them after the task has handled the signal and set its next timer.
    #[must_use]
    pub fn take(&self) -> Vec<Registration> {
        self.lock_clock_guards()
            .replace(Vec::new())
            .unwrap_or_default()
    }

    fn lock_clock_guards(&self) -> MutexGuard<'_, Option<Vec<Registration>>> {
        self.holds.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn check_speed(speed: f64) -> Result<(), TestbedError> {
    if speed.is_finite() && speed > 0.0 {
        Ok(())
    } else {
        Err(TestbedError::InvalidSpeed(speed))
    }
}

#[allow(clippy::cast_possible_truncation)]
fn seconds_to_micros(seconds: f64) -> i64 {
    (seconds * 1e6) as i64
}

/// The instant `micros` microseconds after the Unix epoch, clamped to what a timestamp can hold.
pub(crate) fn timestamp_from_micros(micros: i64) -> Timestamp {
    Timestamp::from_microsecond(micros).unwrap_or(if micros < 0 {
        Timestamp::MIN
    } else {
        Timestamp::MAX
    })
}
