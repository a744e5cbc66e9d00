//! The handle through which the work of an operation reports its progress.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use lifecycle_core::{Code, Millis, ms_of};
use sdk_transport::slots::{UnreadEvents, yield_to_reader};
use sdk_transport::{Clock, Error, deadline};
use tokio::sync::mpsc;

use super::remainder::{Remainder, SharedRemainder, lock_remainder};
use super::stall::{Awaited, StallTimer};
use crate::{Created, Event, EventKind, Problem, Resource, WatchOptions};

/// The `tracing` target of operations.
pub(super) const TRACE_TARGET: &str = "palette_maas::operation";

/// A request is built again if its announcement has waited this long for its reader.
const MAX_READER_DELAY: Duration = Duration::from_secs(5);

/// A watch can warn for months.
const MAX_KEPT_WARNINGS: usize = 100;

const POSTPONED: &str = "the step was postponed";

pub(super) fn is_postponement(error: &Error) -> bool {
    error.message() == POSTPONED
}

/// A reading of the local clock, without correction for skew.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LocalTimestamp(Timestamp);

/// The handle through which an operation emits events, records created resources and tracks its time.
#[derive(Clone)]
pub(crate) struct Reporter {
    clock: Clock,
    started: Arc<OnceLock<LocalTimestamp>>,
    eta_ms: Arc<Mutex<Option<Millis>>>,
    has_polled: Arc<AtomicBool>,
    /// The steps that were announced, and then postponed.
    postponed_steps: Arc<Mutex<BTreeSet<String>>>,
    pub(super) has_waited: Arc<AtomicBool>,
    stall_timer: Arc<Mutex<StallTimer>>,
    sender: mpsc::UnboundedSender<Event>,
    pub(super) unread: UnreadEvents,
    pub(super) remainder: Arc<Mutex<SharedRemainder>>,
}

impl Reporter {
    pub(super) fn new(clock: Clock, sender: mpsc::UnboundedSender<Event>) -> Self {
        Self {
            clock,
            started: Arc::default(),
            eta_ms: Arc::default(),
            has_polled: Arc::default(),
            postponed_steps: Arc::default(),
            has_waited: Arc::default(),
            stall_timer: Arc::default(),
            sender,
            unread: UnreadEvents::default(),
            remainder: Arc::default(),
        }
    }

    pub(crate) fn now_ms(&self) -> Millis {
        self.clock.now().as_millisecond()
    }

    /// Reads the local clock, for a time that is converted later, once the skew to the server is known.
    pub(crate) fn local_timestamp(&self) -> LocalTimestamp {
        LocalTimestamp(self.clock.uncorrected())
    }

    pub(crate) fn to_server_time_ms(&self, timestamp: LocalTimestamp) -> Millis {
        self.clock.correct_skew(timestamp.0).as_millisecond()
    }

    pub(super) fn started_ms(&self) -> Millis {
        self.to_server_time_ms(*self.started.get_or_init(|| self.local_timestamp()))
    }

    fn elapsed_ms(&self) -> u64 {
        let elapsed_ms = self.now_ms().saturating_sub(self.started_ms());
        u64::try_from(elapsed_ms).unwrap_or(0)
    }

    pub(crate) fn duration_s(&self) -> u32 {
        u32::try_from(self.elapsed_ms() / 1000).unwrap_or(u32::MAX)
    }

    pub(crate) fn set_eta(&self, seconds: u32) {
        let end_ms = self.now_ms().saturating_add(ms_of(seconds));
        *self.eta_ms.lock().unwrap_or_else(PoisonError::into_inner) = Some(end_ms);
    }

    pub(crate) fn clear_eta(&self) {
        *self.eta_ms.lock().unwrap_or_else(PoisonError::into_inner) = None;
    }

    /// Returns the time until the whole operation times out. The default timeout grows to twice the estimated duration.
    pub(crate) fn time_left(&self, options: &WatchOptions) -> Duration {
        let started_ms = self.started_ms();
        let end_ms = *self.eta_ms.lock().unwrap_or_else(PoisonError::into_inner);
        let planned_ms = end_ms.map_or(0, |end_ms| end_ms.saturating_sub(started_ms));
        let mut limit_ms = options.timeout_ms;
        if options.chosen_timeout().is_none() {
            limit_ms = limit_ms.max(planned_ms.max(0).unsigned_abs().saturating_mul(2));
        }
        Duration::from_millis(limit_ms.saturating_sub(self.elapsed_ms()))
    }

    pub(crate) fn is_timed_out(&self, options: &WatchOptions) -> bool {
        self.time_left(options).is_zero() || deadline::has_passed()
    }

    pub(super) fn mark_first_poll_done(&self) {
        self.has_polled.store(true, Ordering::Relaxed);
    }

    pub(super) fn mark_waiting(&self) {
        self.has_waited.store(true, Ordering::Relaxed);
    }

    pub(super) fn mark_executing(&self) {
        lock_remainder(&self.remainder).has_executed = true;
    }

    pub(crate) fn emit(&self, kind: EventKind) {
        // A node that is ready in the first poll has not changed its state.
        let is_detail = matches!(kind, EventKind::Node { ready: true, .. })
            && !self.has_polled.load(Ordering::Relaxed);
        self.send(Event {
            is_detail,
            ..self.new_event(kind)
        });
    }

    /// Emits the step that has [`Event::up_to_date`] set.
    pub(crate) fn report_up_to_date(&self, message: String, unhealthy: Vec<String>) {
        self.send(Event {
            up_to_date: true,
            unhealthy,
            ..self.new_event(EventKind::Step { message })
        });
    }

    fn lock_stall_timer(&self) -> MutexGuard<'_, StallTimer> {
        self.stall_timer
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the time since the operation last made progress.
    pub(crate) fn quiet_ms(&self) -> Millis {
        self.lock_stall_timer().quiet_ms(self.now_ms())
    }

    pub(super) fn warn_if_stalled(&self, awaited: impl FnOnce() -> Option<Awaited>) {
        let now_ms = self.now_ms();
        if !self.lock_stall_timer().is_due(now_ms) {
            return;
        }

        let awaited = awaited();
        let is_stalled = self.lock_stall_timer().fire(now_ms, awaited.as_ref());
        if is_stalled && let Some(awaited) = awaited {
            self.warn(awaited.to_warning());
        }
    }

    fn send(&self, event: Event) {
        self.lock_stall_timer().record(&event.kind, event.at_ms);
        if let EventKind::Warning { problem } = &event.kind {
            let kept = &mut lock_remainder(&self.remainder).warnings;
            if kept.len() < MAX_KEPT_WARNINGS && !kept.contains(problem) {
                kept.push(problem.clone());
            }
        }
        match &event.kind {
            kind @ (EventKind::Warning { .. } | EventKind::LookFailed { .. }) => {
                tracing::warn!(target: TRACE_TARGET, "{kind}");
            }
            kind @ (EventKind::Step { .. }
            | EventKind::Created { .. }
            | EventKind::Removed { .. }
            | EventKind::Node { .. })
                if !event.is_detail =>
            {
                tracing::info!(target: TRACE_TARGET, "{kind}");
            }
            kind => tracing::debug!(target: TRACE_TARGET, "{kind}"),
        }
        // Sending fails only if the operation is being dropped.
        let _ = self.sender.send(event);
        self.unread.add();
    }

    fn new_event(&self, kind: EventKind) -> Event {
        let at_ms = self.now_ms();
        let end_ms = *self.eta_ms.lock().unwrap_or_else(PoisonError::into_inner);
        let left_ms = end_ms.map(|end_ms| end_ms.saturating_sub(at_ms));
        Event {
            // There is no estimate once the ETA has passed.
            left_s: left_ms
                .filter(|left_ms| *left_ms > 0)
                .and_then(|left_ms| u32::try_from(left_ms / 1000).ok()),
            ..Event::new(at_ms, kind)
        }
    }

    /// Emits a progress event if it differs from `reported`. The percentage never decreases.
    pub(crate) fn report_progress(
        &self,
        reported: &mut (u8, u32, u32),
        (percent, done, total): (u8, u32, u32),
    ) {
        let percent = reported.0.max(percent);
        if *reported != (percent, done, total) {
            *reported = (percent, done, total);
            self.emit(EventKind::Progress {
                percent,
                done,
                total,
            });
        }
    }

    pub(crate) fn warn(&self, problem: Problem) {
        self.emit(EventKind::Warning { problem });
    }

    pub(crate) fn report_poll_failure(&self, error: &Error) {
        // No poll follows, and the operation's own error reports the timeout.
        if deadline::has_caused(error) {
            return;
        }
        self.emit(EventKind::LookFailed {
            code: error.code().to_owned(),
            message: error.to_string(),
        });
    }

    pub(crate) fn report_step(&self, message: impl Into<String>) {
        self.emit(EventKind::Step {
            message: message.into(),
        });
    }

    /// Reports a step and yields, so that the consumer receives the event before the change is made.
    pub(crate) async fn announce_step(&self, message: impl Into<String>) {
        self.report_step(message);
        tokio::task::yield_now().await;
    }

    /// Like [`Reporter::announce_step`], for a request that was built from an earlier read.
    ///
    /// # Errors
    /// The reader was slow. The reconcile loop then reads again, and the same step is not announced a second time.
    pub(crate) async fn announce_prepared_step(&self, message: String) -> Result<(), Error> {
        if !self.is_postponed(&message) {
            self.report_step(&message);
        }
        let outcome = self.check_reader_keeps_up().await;
        if outcome.is_err() {
            self.lock_postponed_steps().insert(message);
        }
        outcome
    }

    /// Hands the events so far to the reader, and postpones the step if that takes long.
    pub(crate) async fn check_reader_keeps_up(&self) -> Result<(), Error> {
        let started = self.clock.now();
        yield_to_reader().await;
        if self.clock.since(started) >= MAX_READER_DELAY {
            return Err(Error::refused(Code::StaleInput.as_str(), POSTPONED));
        }
        Ok(())
    }

    pub(crate) fn is_postponed(&self, step: &str) -> bool {
        self.lock_postponed_steps().contains(step)
    }

    fn lock_postponed_steps(&self) -> MutexGuard<'_, BTreeSet<String>> {
        self.postponed_steps
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    /// Like [`Reporter::report_step`], for a step whose result gets its own event.
    pub(crate) fn report_minor_step(&self, message: String) {
        self.emit_detail(EventKind::Step { message });
    }

    /// Emits an event that the CLI shows only with `--verbose`.
    pub(crate) fn emit_detail(&self, kind: EventKind) {
        self.send(Event {
            is_detail: true,
            ..self.new_event(kind)
        });
    }

    /// Like [`Reporter::announce_step`], for a step whose result gets its own event.
    pub(crate) async fn announce_minor_step(&self, message: String) {
        self.report_minor_step(message);
        tokio::task::yield_now().await;
    }

    /// Passes on the event of a nested operation.
    pub(crate) async fn forward(&self, event: Event) {
        let _ = self.sender.send(event);
        self.unread.add();
        // The consumer must receive an announced step before the change is made.
        tokio::task::yield_now().await;
    }

    pub(crate) fn set_nested_remainder(&self, remainder: impl Fn() -> Remainder + Send + 'static) {
        lock_remainder(&self.remainder).nested = Some(Box::new(remainder));
    }

    pub(crate) fn clear_nested_remainder(&self) {
        lock_remainder(&self.remainder).nested = None;
    }

    /// Records which nodes stay cordoned if the operation is stopped.
    pub(crate) fn update_cordoned_nodes(&self, update: impl FnOnce(&mut BTreeSet<String>)) {
        update(&mut lock_remainder(&self.remainder).cordoned);
    }

    /// Records the work that continues if the operation is stopped, and how to resume.
    pub(crate) fn set_resume_hint(&self, hint: impl Into<String>) {
        lock_remainder(&self.remainder).own.goes_on = Some(hint.into());
    }

    /// Records a resource before the request that creates it is sent.
    pub(crate) fn add_pending_resource(&self, resource: &Resource) {
        self.update_created_resources(|created| created.put(resource.clone()));
    }

    pub(crate) fn add_created_resource(&self, resource: Resource) {
        self.update_created_resources(|created| created.put(resource.clone()));
        self.emit(EventKind::Created { resource });
    }

    pub(crate) fn report_reused_resource(&self, resource: Resource) {
        self.emit(EventKind::Reused { resource });
    }

    pub(crate) fn mark_resource_removed(&self, resource: &Resource) {
        self.forget_uncreated_resource(resource);
        self.emit(EventKind::Removed {
            resource: resource.clone(),
        });
    }

    pub(crate) fn forget_uncreated_resource(&self, resource: &Resource) {
        self.update_created_resources(|created| created.remove(resource));
    }

    pub(crate) fn created(&self) -> Created {
        lock_remainder(&self.remainder).own.created.clone()
    }

    pub(crate) fn update_created_resources(&self, change: impl FnOnce(&mut Created)) {
        change(&mut lock_remainder(&self.remainder).own.created);
    }
}
