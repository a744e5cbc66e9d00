//! [`Operation`], a stream of events that ends in a result, and the reporter through which its work emits them.

use std::collections::BTreeSet;
use std::fmt;
use std::future::{Future, IntoFuture};
use std::io::Write;
use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::task::{Context, Poll};
use std::time::Duration;

use futures_util::{Stream, StreamExt};
use jiff::Timestamp;
use lifecycle_core::{Millis, ms_of};
use sdk_transport::text::OneLine;
use sdk_transport::{Clock, Error, ErrorKind, Suggestion};
use serde_json::{Map, Value, json};
use tokio::sync::mpsc;
use tracing::Instrument;

use super::stall::{Awaited, StallTimer};
use crate::progress::{Detail, ProgressLog};
use crate::{Created, Event, EventKind, Problem, Resource, WatchOptions};

/// The `tracing` target of operations.
pub(super) const TRACE_TARGET: &str = "palette_maas::operation";

type Work<T> = Pin<Box<dyn Future<Output = Result<T, Error>> + Send>>;

/// A long-running driver operation, such as an apply or a delete.
///
/// Read its progress events with [`Operation::next`] or as a [`Stream`], then get its result with
/// [`Operation::finish`]. If you do not need the events, `.await` it. The stream of events also ends if the operation
/// fails, so give [`Operation::updates`] to code that cannot call `finish`.
///
/// The operation only makes progress while it is polled, so you can still prevent a step that an event announces.
/// Dropping it stops it immediately. [`Operation::remainder`] lists the resources that would be left behind.
///
/// ```
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver, sdk_transport::Error}; }
/// use palette_maas::Error;
/// use palette_maas::driver::{ApplyOptions, ClusterFile, Driver};
///
/// async fn apply_with_progress(driver: Driver) -> Result<(), Error> {
///     let cluster = ClusterFile::read("cluster.yaml")?;
///     let mut operation = driver.apply(&cluster, &ApplyOptions::new());
///     while let Some(event) = operation.next().await {
///         println!("{event}");
///     }
///     println!("{}", operation.finish().await?);
///     Ok(())
/// }
/// # #[tokio::main]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// #     std::env::set_current_dir("../examples")?;
/// #     let bed = testbed::Testbed::builder().virtual_time(true).healthy(true).start().await?;
/// #     let (now, timer) = (bed.clock(), bed.clock());
/// #     let clock = sdk_transport::Clock::new(move || now.now(), move |duration| {
/// #         let timer = timer.clone();
/// #         async move { timer.sleep(duration).await }
/// #     });
/// #     let maas = maas_client::Client::builder(bed.maas_url()).api_key(bed.maas_api_key().parse()?);
/// #     let palette = palette_client::Client::builder(bed.palette_url()).api_key(bed.palette_api_key());
/// #     let palette = palette.project("Default").clock(clock.clone()).build()?;
/// #     let maas = maas.clock(clock).build()?;
/// #     Ok(apply_with_progress(Driver::new(maas, palette).account_api_key(bed.maas_api_key())).await?)
/// # }
/// ```
#[must_use = "an operation does nothing unless it is polled"]
pub struct Operation<T> {
    work: Option<Work<T>>,
    outcome: Option<Result<T, Error>>,
    events: mpsc::UnboundedReceiver<Event>,
    remainder: Arc<Mutex<SharedRemainder>>,
    has_waited: Arc<AtomicBool>,
}

/// The resources and work that an operation leaves behind if it is stopped now.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub struct Remainder {
    /// Resources that the operation created, or may have created by a request with an unknown outcome.
    pub created: Created,
    /// The work that MAAS, Palette or Cluster API continues, and how to wait for it. Absent before the first request.
    pub goes_on: Option<String>,
}

/// One line for each resource with how to remove it, and one for the work that continues. Empty if nothing remains.
impl fmt::Display for Remainder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.created.fmt(f)?;
        let Some(goes_on) = &self.goes_on else {
            return Ok(());
        };
        let line = if self.created.is_empty() { "" } else { "\n" };
        write!(f, "{line}{}", OneLine(goes_on))
    }
}

impl<T> Operation<T> {
    pub(crate) fn start<F, W>(action: &'static str, clock: Clock, work: F) -> Self
    where
        F: FnOnce(Reporter) -> W,
        W: Future<Output = Result<T, Error>> + Send + 'static,
    {
        let (sender, events) = mpsc::unbounded_channel();
        let remainder = Arc::new(Mutex::new(SharedRemainder::default()));
        let has_waited = Arc::default();
        let reporter = Reporter {
            action,
            clock,
            has_waited: Arc::clone(&has_waited),
            started: Arc::default(),
            eta_ms: Arc::default(),
            has_polled: Arc::default(),
            stall_timer: Arc::default(),
            sender,
            remainder: Arc::clone(&remainder),
        };

        let starter = reporter.clone();
        let work = Box::pin(work(reporter));
        let shared = Arc::clone(&remainder);
        let wrapped = async move {
            starter.started_ms();
            let span = tracing::info_span!(target: TRACE_TARGET, "operation", action);
            let work = work.instrument(span.clone());
            let outcome = starter.clock.hold_while_polled(work).await;
            let result = outcome.as_ref().map_or_else(Error::code, |_| "ok");
            tracing::info!(target: TRACE_TARGET, parent: &span, result, "operation ended");

            // The event stream ends with the last reporter, so one must outlive work that reports nothing.
            drop(starter);
            lock_remainder(&shared).own.goes_on = None;
            lock_remainder(&shared).cordoned.clear();
            outcome.map_err(|error| {
                add_created_resources_to_error(error, &lock_remainder(&shared).own.created)
            })
        };

        Self {
            work: Some(Box::pin(wrapped)),
            outcome: None,
            events,
            remainder,
            has_waited,
        }
    }

    /// Returns whether the operation has had to wait for its next poll.
    pub(crate) fn has_waited(&self) -> bool {
        self.has_waited.load(Ordering::Relaxed)
    }

    pub(crate) fn has_executed(&self) -> bool {
        lock_remainder(&self.remainder).has_executed
    }

    /// Returns the resources that the operation created, or may have created by a request with an unknown outcome.
    #[must_use]
    pub fn created(&self) -> Created {
        self.remainder().created
    }

    /// Returns what the operation leaves behind if it is stopped now.
    #[must_use]
    pub fn remainder(&self) -> Remainder {
        lock_remainder(&self.remainder).total()
    }

    /// Returns a function that yields the current [`Operation::remainder`] without borrowing the operation.
    pub fn remainder_handle(&self) -> impl Fn() -> Remainder + Send + Sync + 'static {
        let remainder = Arc::clone(&self.remainder);
        move || lock_remainder(&remainder).total()
    }

    /// Former name of [`Operation::remainder`].
    #[doc(hidden)]
    #[must_use]
    pub fn left(&self) -> Remainder {
        self.remainder()
    }

    /// Former name of [`Operation::remainder_handle`].
    #[doc(hidden)]
    pub fn ledger(&self) -> impl Fn() -> Remainder + Send + Sync + 'static {
        self.remainder_handle()
    }

    /// Returns the next event, or `None` when the operation has ended.
    pub async fn next(&mut self) -> Option<Event> {
        StreamExt::next(self).await
    }

    /// Runs the operation to completion, and prints its progress to standard error as the CLI does.
    ///
    /// # Errors
    /// See [`Operation::finish`].
    pub async fn show_progress(mut self) -> Result<T, Error> {
        let mut log = ProgressLog::new(Detail::Normal);
        while let Some(event) = self.next().await {
            if let Some(line) = log.timed_line(&event) {
                // A closed pipe must not stop a rollout.
                let _ = writeln!(std::io::stderr(), "{line}");
            }
        }
        self.finish().await
    }

    /// Runs the operation to completion and returns its result. Discards unread events.
    ///
    /// # Errors
    /// The error of the operation. Its details list the resources that exist after the failure under `created`.
    pub async fn finish(mut self) -> Result<T, Error> {
        while self.next().await.is_some() {}
        self.outcome.take().unwrap_or_else(|| {
            Err(Error::new(
                ErrorKind::Internal,
                "the operation ended without a result",
            ))
        })
    }
}

/// The remainder of an operation, and that of the operations which it is running.
#[derive(Default)]
struct SharedRemainder {
    own: Remainder,
    /// Whether a step may have changed something.
    has_executed: bool,
    /// The names of the Kubernetes nodes that palette-maas has cordoned.
    cordoned: BTreeSet<String>,
    nested: Option<Box<dyn Fn() -> Remainder + Send>>,
}

impl SharedRemainder {
    fn total(&self) -> Remainder {
        let mut total = self.own.clone();
        if let Some(cordons) = self.describe_cordons() {
            total.goes_on = Some(match total.goes_on {
                Some(work) => format!("{cordons}; {work}"),
                None => cordons,
            });
        }

        if let Some(nested) = &self.nested {
            let nested = nested();
            total.created.put_all(nested.created.resources().to_vec());
            total.goes_on = nested.goes_on;
        }
        total
    }

    fn describe_cordons(&self) -> Option<String> {
        let names: Vec<&str> = self.cordoned.iter().map(String::as_str).collect();
        match names[..] {
            [] => None,
            [name] => Some(format!("node {name} stays cordoned")),
            _ => Some(format!("nodes {} stay cordoned", names.join(", "))),
        }
    }
}

fn lock_remainder(remainder: &Mutex<SharedRemainder>) -> MutexGuard<'_, SharedRemainder> {
    remainder.lock().unwrap_or_else(PoisonError::into_inner)
}

fn add_created_resources_to_error(error: Error, created: &Created) -> Error {
    if created.is_empty() {
        return error;
    }
    let mut details = match error.details() {
        Some(Value::Object(details)) => details.clone(),
        Some(other) => [("answer".to_owned(), other.clone())].into_iter().collect(),
        None => Map::new(),
    };
    details.insert("created".to_owned(), json!(created));
    error.with_details(Value::Object(details))
}

impl<T: 'static> Operation<T> {
    pub(crate) fn map<U: 'static>(self, into: fn(T) -> Result<U, Error>) -> Operation<U> {
        Operation {
            work: self
                .work
                .map(|work| -> Work<U> { Box::pin(async move { into(work.await?) }) }),
            outcome: self.outcome.map(|outcome| into(outcome?)),
            events: self.events,
            remainder: self.remainder,
            has_waited: self.has_waited,
        }
    }

    /// Stops after `timeout` even during a request, so this suits only an operation that makes no writes.
    pub(crate) fn cut_off_after(mut self, timeout: Option<Duration>) -> Self {
        if let Some(timeout) = timeout {
            let error = Error::new(
                ErrorKind::Timeout,
                format!("the call did not finish within {timeout:?}"),
            )
            .with_hint("raise the timeout");
            self.work = self.work.map(|work| -> Work<T> {
                Box::pin(async move {
                    tokio::time::timeout(timeout, work)
                        .await
                        .map_err(|_| error)?
                })
            });
        }
        self
    }

    pub(crate) fn into_json(self) -> Operation<String>
    where
        T: serde::Serialize,
    {
        self.map(|result| {
            serde_json::to_string(&result)
                .map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
        })
    }
}

impl<T> fmt::Debug for Operation<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Operation")
            .field("ended", &self.work.is_none())
            .field("created", &self.created())
            .finish_non_exhaustive()
    }
}

// The result is only moved, never pinned.
impl<T> Unpin for Operation<T> {}

impl<T> Stream for Operation<T> {
    type Item = Event;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Event>> {
        if let Ok(event) = self.events.try_recv() {
            return Poll::Ready(Some(event));
        }
        if let Some(work) = &mut self.work
            && let Poll::Ready(outcome) = work.as_mut().poll(cx)
        {
            self.outcome = Some(outcome);
            self.work = None;
        }
        match self.events.poll_recv(cx) {
            Poll::Ready(Some(event)) => Poll::Ready(Some(event)),
            Poll::Ready(None) => Poll::Ready(None),
            Poll::Pending if self.work.is_none() => Poll::Ready(None),
            Poll::Pending => Poll::Pending,
        }
    }
}

impl<T: Send + 'static> IntoFuture for Operation<T> {
    type Output = Result<T, Error>;
    type IntoFuture = Pin<Box<dyn Future<Output = Self::Output> + Send>>;

    fn into_future(self) -> Self::IntoFuture {
        Box::pin(self.finish())
    }
}

/// A reading of the local clock, without correction for skew.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LocalTimestamp(Timestamp);

/// The handle through which an operation emits events, records created resources and tracks its time.
#[derive(Clone)]
pub(crate) struct Reporter {
    /// The name of the driver method that has started the operation.
    action: &'static str,
    clock: Clock,
    started: Arc<OnceLock<LocalTimestamp>>,
    eta_ms: Arc<Mutex<Option<Millis>>>,
    has_polled: Arc<AtomicBool>,
    has_waited: Arc<AtomicBool>,
    stall_timer: Arc<Mutex<StallTimer>>,
    sender: mpsc::UnboundedSender<Event>,
    remainder: Arc<Mutex<SharedRemainder>>,
}

impl Reporter {
    /// Returns the call that resumes the creation or update of a cluster or gateway. Only a call that was itself the approval
    /// to replace nodes is resumed by such a call. `create` cannot be repeated.
    pub(crate) fn resuming_call(&self) -> Suggestion {
        match self.action {
            "update" => Suggestion::Update,
            "install_gateway" => Suggestion::InstallGateway,
            _ => Suggestion::Apply,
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
        self.clock.put_right(timestamp.0).as_millisecond()
    }

    fn started_ms(&self) -> Millis {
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
        if limit_ms == WatchOptions::default().timeout_ms {
            limit_ms = limit_ms.max(planned_ms.max(0).unsigned_abs().saturating_mul(2));
        }
        Duration::from_millis(limit_ms.saturating_sub(self.elapsed_ms()))
    }

    pub(crate) fn is_timed_out(&self, options: &WatchOptions) -> bool {
        self.time_left(options).is_zero()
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
        let is_stalled = self.lock_stall_timer().fire(self.now_ms());
        if is_stalled && let Some(awaited) = awaited() {
            self.warn(awaited.to_warning());
        }
    }

    fn send(&self, event: Event) {
        self.lock_stall_timer().record(&event.kind, event.at_ms);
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

    /// Runs another operation as a part of this one. If it fails, its resources remain in this operation's remainder.
    pub(crate) async fn run_nested<T>(&self, mut operation: Operation<T>) -> Result<T, Error> {
        self.set_nested_remainder(operation.remainder_handle());
        while let Some(event) = operation.next().await {
            self.forward(event).await;
        }

        if operation.has_executed() {
            self.mark_executing();
        }
        let created = operation.created();
        self.clear_nested_remainder();
        operation.finish().await.inspect_err(|_| {
            self.update_created_resources(|own| own.put_all(created.resources().to_vec()));
        })
    }

    /// Passes on the event of a nested operation.
    pub(crate) async fn forward(&self, event: Event) {
        let _ = self.sender.send(event);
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

#[cfg(test)]
mod tests {

    use super::*;

    fn test_clock() -> Clock {
        Clock::manual(jiff::Timestamp::from_second(1_770_000_000).unwrap())
    }

    #[tokio::test]
    async fn events_arrive_in_order_before_the_result() {
        let clock = test_clock();
        let pace = clock.clone();
        let mut operation = Operation::start("test", clock, move |report| async move {
            for n in 0..3 {
                report.report_step(n.to_string());
                pace.sleep(Duration::from_secs(1)).await;
                tokio::task::yield_now().await;
            }
            Ok(7)
        });
        let mut received = Vec::new();
        while let Some(event) = operation.next().await {
            received.push((event.at_ms, event.kind));
        }
        assert_eq!(received.len(), 3);
        assert_eq!(received[2].0 - received[0].0, 2000);
        assert_eq!(operation.finish().await.unwrap(), 7);
    }

    #[tokio::test]
    async fn created_resources_include_a_resource_whose_creation_is_unconfirmed() {
        let resource = Resource::cluster("prod", None);
        let pending = resource.clone();
        let mut operation =
            Operation::<()>::start("test", test_clock(), move |report| async move {
                report.add_pending_resource(&pending);
                report.report_step("sending");
                std::future::pending().await
            });
        operation.next().await;
        assert_eq!(operation.created().resources(), [resource]);
    }

    #[tokio::test]
    async fn awaiting_a_failed_operation_returns_its_error() {
        let operation = Operation::<()>::start("test", test_clock(), |report| async move {
            report.report_step("begin");
            Err(Error::new(ErrorKind::Forbidden, "no"))
        });
        assert_eq!(operation.await.unwrap_err().kind(), ErrorKind::Forbidden);
    }
}
