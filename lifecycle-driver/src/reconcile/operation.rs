//! [`Operation`], a stream of events that ends in a result.

use std::fmt;
use std::future::{Future, IntoFuture};
use std::io::Write;
use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll};

use futures_util::{Stream, StreamExt};
use sdk_transport::slots::UnreadEvents;
use sdk_transport::{Error, ErrorKind};
use tokio::sync::mpsc;

use super::remainder::{
    Remainder, SharedRemainder, add_created_resources_to_error, lock_remainder,
};
use super::reporter::Reporter;
use super::supervisor::Supervisor;
use crate::progress::{Detail, ProgressLog};
use crate::{Created, Event};

type Work<T> = Pin<Box<dyn Future<Output = Result<T, Error>> + Send>>;

/// A result with a list of warnings.
pub(crate) trait HasWarnings {
    fn warnings_mut(&mut self) -> &mut Vec<crate::Problem>;
}

/// A long-running driver operation, such as an apply or a delete.
///
/// Read its progress events with [`Operation::next`] or as a [`Stream`], then get its result with
/// [`Operation::finish`]. If you do not need the events, `.await` it. The stream of events also ends if the operation
/// fails, so give [`Operation::updates`] to code that cannot call `finish`.
///
/// Functions that need a [`Future`], such as `tokio::spawn` and `try_join_all`, take `operation.finish()`.
///
/// The operation only makes progress while it is polled, so you can still prevent a step that an event announces.
/// Dropping it stops it immediately. [`Operation::remainder`] lists the resources that would be left behind.
///
/// ```
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver, sdk_transport::Error}; }
/// use palette_maas::Error;
/// use palette_maas::driver::{ApplyOptions, ClusterDocument, Driver};
///
/// async fn apply_with_progress(driver: Driver) -> Result<(), Error> {
///     let cluster = ClusterDocument::read("cluster.yaml")?;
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
/// #     Ok(apply_with_progress(Driver::new(maas, palette).maas_api_key(bed.maas_api_key())).await?)
/// # }
/// ```
#[must_use = "an operation does nothing unless it is polled"]
pub struct Operation<T> {
    work: Option<Work<T>>,
    outcome: Option<Result<T, Error>>,
    events: mpsc::UnboundedReceiver<Event>,
    remainder: Arc<Mutex<SharedRemainder>>,
    has_waited: Arc<AtomicBool>,
    has_started: bool,
    unread: UnreadEvents,
}

impl<T> Operation<T> {
    pub(crate) fn start<F, W>(supervisor: Supervisor, work: F) -> Self
    where
        F: FnOnce(Reporter) -> W,
        W: Future<Output = Result<T, Error>> + Send + 'static,
        T: Send + 'static,
    {
        let (sender, events) = mpsc::unbounded_channel();
        let reporter = Reporter::new(supervisor.clock.clone(), sender);
        let remainder = Arc::clone(&reporter.remainder);
        let has_waited = Arc::clone(&reporter.has_waited);
        let unread = reporter.unread.clone();

        let starter = reporter.clone();
        let work = Box::pin(work(reporter));
        let shared = Arc::clone(&remainder);
        let wrapped = async move {
            starter.started_ms();
            let writes = lock_remainder(&shared)
                .writes
                .get_or_insert_default()
                .clone();
            let outcome = writes.scope(supervisor.run(work)).await;

            // The event stream ends with the last reporter, so one must outlive work that reports nothing.
            drop(starter);
            lock_remainder(&shared).writes = None;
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
            has_started: false,
            unread,
        }
    }

    /// Like [`Self::start`], for a result that gets every warning of the run.
    pub(crate) fn start_keeping_warnings<F, W>(supervisor: Supervisor, work: F) -> Self
    where
        F: FnOnce(Reporter) -> W,
        W: Future<Output = Result<T, Error>> + Send + 'static,
        T: HasWarnings + Send + 'static,
    {
        Self::start(supervisor, |report| {
            let shared = Arc::clone(&report.remainder);
            let work = Box::pin(work(report));
            async move {
                let mut result = work.await?;
                *result.warnings_mut() = std::mem::take(&mut lock_remainder(&shared).warnings);
                Ok(result)
            }
        })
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

impl<T: 'static> Operation<T> {
    /// Lets `recover` turn the operation's error into a result.
    #[doc(hidden)]
    pub fn or_else(
        mut self,
        recover: impl FnOnce(Error) -> Result<T, Error> + Send + 'static,
    ) -> Self {
        if let Some(work) = self.work.take() {
            self.work = Some(Box::pin(async move { work.await.or_else(recover) }));
        } else {
            self.outcome = self.outcome.take().map(|outcome| outcome.or_else(recover));
        }
        self
    }

    pub(crate) fn map<U: 'static>(self, into: fn(T) -> Result<U, Error>) -> Operation<U> {
        Operation {
            work: self
                .work
                .map(|work| -> Work<U> { Box::pin(async move { into(work.await?) }) }),
            outcome: self.outcome.map(|outcome| into(outcome?)),
            events: self.events,
            remainder: self.remainder,
            has_waited: self.has_waited,
            has_started: self.has_started,
            unread: self.unread,
        }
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
        if !self.has_started {
            return f.write_str("Operation (not started; await it, or read its events)");
        }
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
        self.has_started = true;
        let Self { work, unread, .. } = &mut *self;
        if let Some(work) = work
            && let Poll::Ready(outcome) = unread.poll_with(|| work.as_mut().poll(cx))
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

impl<T> Operation<T> {
    /// Runs this operation as a part of another. If it fails, its resources remain in that operation's remainder.
    pub(crate) async fn run_within(mut self, report: &Reporter) -> Result<T, Error> {
        report.set_nested_remainder(self.remainder_handle());
        while let Some(event) = self.next().await {
            report.forward(event).await;
        }

        if self.has_executed() {
            report.mark_executing();
        }
        let created = self.created();
        report.clear_nested_remainder();
        self.finish().await.inspect_err(|_| {
            report.update_created_resources(|own| own.put_all(created.resources().to_vec()));
        })
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use sdk_transport::Clock;

    use super::*;
    use crate::Resource;

    fn test_clock() -> Clock {
        Clock::manual(jiff::Timestamp::from_second(1_770_000_000).unwrap())
    }

    #[tokio::test]
    async fn events_arrive_in_order_before_the_result() {
        let clock = test_clock();
        let pace = clock.clone();
        let mut operation = Operation::start(
            Supervisor::new("test", "lab", &clock),
            move |report| async move {
                for n in 0..3 {
                    report.report_step(n.to_string());
                    pace.sleep(Duration::from_secs(1)).await;
                    tokio::task::yield_now().await;
                }
                Ok(7)
            },
        );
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
        let mut operation = Operation::<()>::start(
            Supervisor::new("test", "lab", &test_clock()),
            move |report| async move {
                report.add_pending_resource(&pending);
                report.report_step("sending");
                std::future::pending().await
            },
        );
        operation.next().await;
        assert_eq!(operation.created().resources(), [resource]);
    }

    #[tokio::test]
    async fn awaiting_a_failed_operation_returns_its_error() {
        let operation = Operation::<()>::start(
            Supervisor::new("test", "lab", &test_clock()),
            |report| async move {
                report.report_step("begin");
                Err(Error::new(ErrorKind::Forbidden, "no"))
            },
        );
        assert_eq!(operation.await.unwrap_err().kind(), ErrorKind::Forbidden);
    }
}
