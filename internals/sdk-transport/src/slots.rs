//! Request slots and locks that a suspended caller cannot keep.
//!
//! A future runs only while it is polled. If the body of a loop over events calls the same client, that call must not
//! wait for something that the suspended operation holds. Two rules ensure this:
//!
//! 1. While an event is [unread](UnreadEvents), its operation starts no request and takes no lock.
//! 2. A future that could continue, but is not polled, loses its slot or lock within a second. This covers the requests
//!    that were already in flight, and a `select!` that has taken another branch.

use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::sync::atomic::{AtomicBool, AtomicU8, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, Wake, Waker, ready};
use std::time::Duration;

use futures_util::task::AtomicWaker;
use tokio::sync::{AcquireError, OwnedSemaphorePermit, Semaphore};
use tokio::task::AbortHandle;

use crate::per_process::PerProcess;
use crate::{Error, deadline};

/// A future counts as suspended if two successive checks find it woken.
const CHECK_INTERVAL: Duration = Duration::from_millis(500);

const POLLED: u8 = 0;
const WOKEN: u8 = 1;
const OVERDUE: u8 = 2;

tokio::task_local! {
    static UNREAD: UnreadEvents;
}

/// Whether an operation has emitted an event during its current poll.
#[derive(Clone, Debug, Default)]
pub struct UnreadEvents(Arc<AtomicBool>);

impl UnreadEvents {
    /// Records an event.
    pub fn add(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    /// Polls an operation whose earlier events have all been read.
    pub fn poll_with<T>(&self, poll: impl FnOnce() -> T) -> T {
        self.0.store(false, Ordering::Relaxed);
        UNREAD.sync_scope(self.clone(), poll)
    }
}

/// Returns once the current operation's events have been read.
pub async fn yield_to_reader() {
    poll_fn(|context| {
        if UNREAD.try_with(|unread| unread.0.load(Ordering::Relaxed)) != Ok(true) {
            return Poll::Ready(());
        }
        context.waker().wake_by_ref();
        Poll::Pending
    })
    .await;
}

type Acquisition = Pin<Box<dyn Future<Output = Result<OwnedSemaphorePermit, AcquireError>> + Send>>;

#[derive(Default)]
struct Holdings {
    /// A place in the queue counts too, because the semaphore assigns it the next permit.
    queued: Option<Acquisition>,
    guards: Vec<Box<dyn Send>>,
}

/// What a future holds for as long as it is polled.
#[derive(Default)]
pub(crate) struct Tenure {
    holdings: Mutex<Holdings>,
    state: AtomicU8,
    task: AtomicWaker,
}

impl Wake for Tenure {
    fn wake(self: Arc<Self>) {
        self.state.fetch_max(WOKEN, Ordering::Relaxed);
        self.task.wake();
    }
}

impl Tenure {
    /// Runs `work`, which uses this tenure, and then releases everything.
    pub(crate) async fn supervise<F: Future>(self: &Arc<Self>, work: F) -> F::Output {
        let mut supervision = Supervision {
            tenure: self,
            watchdog: None,
        };
        let waker = Waker::from(Arc::clone(self));
        let mut work = pin!(work);
        poll_fn(|context| {
            self.task.register(context.waker());
            self.state.store(POLLED, Ordering::Relaxed);
            let polled = work.as_mut().poll(&mut Context::from_waker(&waker));
            if polled.is_pending() {
                supervision.start_watchdog();
            }
            polled
        })
        .await
    }

    pub(crate) async fn acquire(&self, slots: &Arc<Semaphore>) {
        poll_fn(|context| {
            let mut holdings = self.lock();
            let queued = holdings
                .queued
                .get_or_insert_with(|| Box::pin(Arc::clone(slots).acquire_owned()));
            let permit = ready!(queued.as_mut().poll(context));
            holdings.queued = None;
            holdings.guards.push(Box::new(permit));
            Poll::Ready(())
        })
        .await;
    }

    pub(crate) fn keep(&self, guard: impl Send + 'static) {
        self.lock().guards.push(Box::new(guard));
    }

    async fn release_when_suspended(self: Arc<Self>) {
        loop {
            tokio::time::sleep(CHECK_INTERVAL).await;
            let before =
                self.state
                    .compare_exchange(WOKEN, OVERDUE, Ordering::Relaxed, Ordering::Relaxed);
            if before == Err(OVERDUE) {
                self.release();
            }
        }
    }

    fn release(&self) {
        // Dropping a permit wakes other tasks, so it happens outside the lock.
        let holdings = std::mem::take(&mut *self.lock());
        if holdings.queued.is_some() {
            self.task.wake();
        }
    }

    fn lock(&self) -> MutexGuard<'_, Holdings> {
        self.holdings.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

struct Supervision<'a> {
    tenure: &'a Arc<Tenure>,
    watchdog: Option<AbortHandle>,
}

impl Supervision<'_> {
    fn start_watchdog(&mut self) {
        let start =
            || tokio::spawn(Arc::clone(self.tenure).release_when_suspended()).abort_handle();
        self.watchdog.get_or_insert_with(start);
    }
}

impl Drop for Supervision<'_> {
    fn drop(&mut self) {
        if let Some(watchdog) = &self.watchdog {
            watchdog.abort();
        }
        self.tenure.release();
    }
}

/// A cached value, and a lock that lets concurrent calls share the request which refreshes it.
///
/// The lock only saves requests: if its holder is suspended, another call proceeds. A forked process starts afresh.
#[derive(Debug, Default)]
pub struct SharedCache<T> {
    turn: PerProcess<Arc<Semaphore>>,
    value: PerProcess<Mutex<T>>,
}

impl<T: Default> SharedCache<T> {
    /// Runs `work` after the earlier callers.
    ///
    /// # Errors
    /// The error of `work`, or a timeout if the caller's deadline passes before its turn.
    pub async fn in_turn<R>(
        &self,
        work: impl Future<Output = Result<R, Error>>,
    ) -> Result<R, Error> {
        yield_to_reader().await;
        let turn = self.turn.get_or_init(|| Arc::new(Semaphore::new(1)));
        let tenure = Arc::<Tenure>::default();
        Box::pin(tenure.supervise(async {
            deadline::limit_read(tenure.acquire(turn)).await?;
            work.await
        }))
        .await
    }

    /// Returns the value, whose guard cannot be held across an `await` in a `Send` future.
    pub fn value(&self) -> MutexGuard<'_, T> {
        self.value
            .get()
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }
}

impl<T: Clone> SharedCache<Option<T>> {
    /// Returns the value, and reads it if it is unknown.
    ///
    /// # Errors
    /// Those of [`Self::in_turn`]. They are not cached.
    pub async fn get_or_read(
        &self,
        read: impl Future<Output = Result<T, Error>>,
    ) -> Result<T, Error> {
        let cached = || self.value().clone();
        if let Some(value) = cached() {
            return Ok(value);
        }
        self.in_turn(async {
            if let Some(value) = cached() {
                return Ok(value);
            }
            let value = read.await?;
            Ok(self.value().get_or_insert(value).clone())
        })
        .await
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;
    use tokio::time::{Instant, sleep};

    use super::*;

    async fn read_slowly(cache: &SharedCache<Option<u64>>, seconds: u64) -> u64 {
        let read = sleep(Duration::from_secs(seconds)).map(|()| Ok(seconds));
        cache.get_or_read(read).await.unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn slow_holder_keeps_its_turn() {
        let cache = SharedCache::default();
        assert_eq!(
            tokio::join!(read_slowly(&cache, 60), read_slowly(&cache, 1)),
            (60, 60)
        );
    }

    #[tokio::test(start_paused = true)]
    async fn suspended_holder_and_waiter_lose_their_turns_and_can_resume() {
        let cache = SharedCache::default();
        let mut suspended = [1, 2].map(|seconds| Box::pin(read_slowly(&cache, seconds)));
        for call in &mut suspended {
            assert_eq!(call.now_or_never(), None);
        }

        let started = Instant::now();
        assert_eq!(read_slowly(&cache, 3).await, 3);
        assert!(started.elapsed() <= Duration::from_secs(6));
        for call in suspended {
            assert_eq!(call.await, 3);
        }
    }
}
