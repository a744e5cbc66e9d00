//! Runs a call for a blocking or an asyncio caller.
//!
//! In both cases the Rust future runs on the runtime's threads. Work that touches the caller's Python objects is posted
//! back to the caller's thread or event loop. As a result, a callback can call the client again, an exception in a
//! callback ends the call, and Ctrl-C works.

use std::{
    panic::AssertUnwindSafe,
    sync::{
        Arc, Mutex, OnceLock, PoisonError,
        mpsc::{RecvTimeoutError, channel},
    },
    time::Duration,
};

use futures_util::{FutureExt, future::BoxFuture};
use pyo3::{exceptions::PyRuntimeError, prelude::*, sync::PyOnceLock};
use sdk_transport::{ChangeLog, Error, warning};
use tokio::task::AbortHandle;

use crate::user_code;
use crate::{
    data::IntoPython,
    error::to_py_err,
    logging,
    runtime::{enter_python, runtime},
};

/// How often a blocking call checks for Ctrl-C.
const SIGNAL_CHECK_INTERVAL: Duration = Duration::from_millis(50);

/// Work to run on the caller's thread or event loop. If it returns an awaitable, that is awaited before the next job.
type CallerJob = Box<dyn FnOnce(Python<'_>) -> PyResult<Option<Py<PyAny>>> + Send>;
type PostJobFn = dyn Fn(CallerJob) + Send + Sync;

/// The channel through which a call reports progress. It is inactive until the call starts.
#[derive(Clone, Default)]
pub(crate) struct ProgressChannel(Arc<Mutex<Option<Arc<PostJobFn>>>>);

impl ProgressChannel {
    pub(crate) fn report_wait_progress(
        &self,
        callback: &Arc<Py<PyAny>>,
        report: &sdk_transport::WaitProgress,
    ) {
        let callback = Arc::clone(callback);
        let report = report.clone();
        self.post_job(Box::new(move |py| {
            let answer = user_code::call(callback.bind(py), (WaitProgress::from(report),), None)?;
            let is_awaitable = answer.hasattr("__await__")?;
            Ok(is_awaitable.then(|| answer.unbind()))
        }));
    }

    /// Runs the job on the caller's thread or event loop. An exception from the job ends the call.
    pub(crate) fn run_on_caller(
        &self,
        job: impl FnOnce(Python<'_>) -> PyResult<()> + Send + 'static,
    ) {
        self.post_job(Box::new(move |py| job(py).map(|()| None)));
    }

    fn post_job(&self, job: CallerJob) {
        let post = self
            .0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone();
        if let Some(post) = post {
            post(job);
        }
    }

    fn set_job_sender(&self, post: Arc<PostJobFn>) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(post);
    }
}

/// A progress report, sent after each poll while a call waits for a state.
#[pyclass(frozen, eq, get_all, module = "palette_maas")]
#[derive(PartialEq)]
pub(crate) struct WaitProgress {
    /// A description of what the call is waiting for.
    subject: String,
    /// The observed state, or the error message if this poll failed and will be retried.
    state: String,
    /// Whether the state has changed since the previous poll.
    changed: bool,
    /// Number of polls so far, including this poll.
    looks: u32,
    /// Seconds since the wait started, measured on the client's clock.
    elapsed: f64,
}

impl From<sdk_transport::WaitProgress> for WaitProgress {
    fn from(report: sdk_transport::WaitProgress) -> Self {
        Self {
            subject: report.subject,
            state: report.state,
            changed: report.changed,
            looks: report.looks,
            elapsed: report.elapsed.as_secs_f64(),
        }
    }
}

#[pymethods]
impl WaitProgress {
    /// Returns the attributes as a dict.
    fn to_dict<'py>(slf: &Bound<'py, Self>) -> PyResult<Bound<'py, PyAny>> {
        crate::data::attributes_to_dict(
            slf.as_any(),
            &["subject", "state", "changed", "looks", "elapsed"],
        )
    }

    fn __repr__(&self) -> String {
        format!(
            "WaitProgress({}: {}, poll {}, {:.0} s)",
            self.subject, self.state, self.looks, self.elapsed
        )
    }
}

/// A deferred conversion of a result to Python, which runs on the caller's thread.
pub(crate) type DeferredResult = Box<dyn FnOnce(Python<'_>) -> PyResult<Py<PyAny>> + Send>;

/// Interrupts a call, and returns an error that describes the changes it has made, if any.
type InterruptFn = Box<dyn Fn() -> Option<Error> + Send + Sync>;

/// A message to a blocking caller. Jobs and the result share one channel, so the result always arrives last.
enum CallerMessage {
    Job(CallerJob),
    Ended(Result<DeferredResult, Error>),
}

/// A call that is ready to run but has not started.
pub(crate) struct PreparedCall {
    future: BoxFuture<'static, Result<DeferredResult, Error>>,
    progress: ProgressChannel,
    interrupt: InterruptFn,
}

impl PreparedCall {
    /// Prepares a call that forwards its traces to the named Python logger and its warnings to `warnings`.
    pub(crate) fn with_logging<T, F>(
        py: Python<'_>,
        logger: &str,
        progress: ProgressChannel,
        future: F,
    ) -> PyResult<Self>
    where
        T: IntoPython + Send + 'static,
        F: Future<Output = Result<T, Error>> + Send + 'static,
    {
        let call = Self::new(progress, future);
        let logged = logging::forward_traces(py, logger, &call.progress, call.future)?;
        Ok(Self {
            future: forward_warnings(&call.progress, logged),
            progress: call.progress,
            interrupt: call.interrupt,
        })
    }

    /// Tracks the call's changes in `changes`. If the call is interrupted, `interrupted` describes them to the caller.
    pub(crate) fn with_change_tracking(
        self,
        changes: ChangeLog,
        interrupted: impl Fn(&ChangeLog) -> Option<Error> + Send + Sync + 'static,
    ) -> Self {
        let log = changes.clone();
        let future = self.future;
        Self {
            future: Box::pin(async move {
                let ended = future.await;
                // The call's own error already describes the changes.
                if ended.is_err() {
                    log.clear();
                }
                ended
            }),
            progress: self.progress,
            interrupt: Box::new(move || interrupted(&changes)),
        }
    }

    pub(crate) fn new<T, F>(progress: ProgressChannel, future: F) -> Self
    where
        T: IntoPython + Send + 'static,
        F: Future<Output = Result<T, Error>> + Send + 'static,
    {
        let future = async move {
            let value = future.await?;
            Ok(
                Box::new(move |py: Python<'_>| value.into_python(py).map(Bound::unbind))
                    as DeferredResult,
            )
        };
        Self {
            future: Box::pin(future),
            progress,
            interrupt: Box::new(|| None),
        }
    }

    /// Runs the call and blocks until it finishes, with the GIL released.
    pub(crate) fn run_blocking(self, py: Python<'_>) -> PyResult<Py<PyAny>> {
        let (sender, messages) = channel();
        let messages = Mutex::new(messages);
        let to_caller = sender.clone();
        // Sending fails only if the caller is gone.
        let post = move |job| drop(to_caller.send(CallerMessage::Job(job)));
        self.progress.set_job_sender(Arc::new(post));

        let future = self.future;
        let interrupt = self.interrupt;
        let run = |job: CallerJob| match job(py)? {
            None => Ok(()),
            Some(awaitable) => Err(awaitable_callback_error(py, &awaitable)),
        };
        let interrupted = |error: PyErr| {
            let left = interrupt().map(|left| left.to_string());
            left.map_or(Ok(()), |left| add_interruption_note(py, &error, &left))
                .err()
                .unwrap_or(error)
        };

        let task = runtime()?.spawn(async move {
            let ended = catch_panic(future).await;
            drop(sender.send(CallerMessage::Ended(ended)));
        });
        let _task = AbortOnDrop(task.abort_handle());

        loop {
            let message = py.detach(|| {
                messages
                    .lock()
                    .unwrap_or_else(PoisonError::into_inner)
                    .recv_timeout(SIGNAL_CHECK_INTERVAL)
            });
            match message {
                Ok(CallerMessage::Job(job)) => run(job).map_err(interrupted)?,
                Ok(CallerMessage::Ended(ended)) => return result_to_python(py, ended),
                Err(RecvTimeoutError::Timeout) => py.check_signals().map_err(interrupted)?,
                Err(RecvTimeoutError::Disconnected) => return Err(missing_result_error()),
            }
        }
    }

    /// Returns a coroutine that runs the call when awaited.
    ///
    /// `pyo3-async-runtimes` is not used for three reasons. `create_task` rejects its futures, they start before they
    /// are awaited, and a forked child cannot replace its runtime.
    pub(crate) fn into_coroutine(self, py: Python<'_>) -> PyResult<Py<PyAny>> {
        static DRIVE: PyOnceLock<Py<PyAny>> = PyOnceLock::new();
        let drive = DRIVE.import(py, "palette_maas._coroutine", "drive")?;
        let call = AwaitedCall {
            prepared: Mutex::new(Some(self)),
            task: Mutex::new(None),
            interrupt: OnceLock::new(),
        };
        Ok(drive.call1((call,))?.unbind())
    }
}

/// A coroutine that returns `value` immediately.
pub(crate) fn ready_coroutine(py: Python<'_>, value: Py<PyAny>) -> PyResult<Py<PyAny>> {
    static DONE: PyOnceLock<Py<PyAny>> = PyOnceLock::new();
    let done = DONE.import(py, "palette_maas._coroutine", "done")?;
    Ok(done.call1((value,))?.unbind())
}

/// Builds the error for a callback that returns an awaitable during a blocking call, which has no event loop.
fn awaitable_callback_error(py: Python<'_>, awaitable: &Py<PyAny>) -> PyErr {
    // Otherwise Python would also warn that it was never awaited.
    let _ = awaitable.call_method0(py, "close");
    to_py_err(
        &Error::invalid_input(
            "a callback returned a coroutine, which a blocking call cannot await",
        )
        .with_hint("pass a regular function, or use an `AsyncClient`"),
    )
}

/// Turns a panic into a result, so that the caller does not wait forever.
async fn catch_panic(
    call: BoxFuture<'static, Result<DeferredResult, Error>>,
) -> Result<DeferredResult, Error> {
    let ended = AssertUnwindSafe(call).catch_unwind().await;
    ended.unwrap_or_else(|_| Ok(Box::new(|_| Err(missing_result_error()))))
}

fn missing_result_error() -> PyErr {
    PyRuntimeError::new_err("the call ended without a result")
}

fn result_to_python(py: Python<'_>, ended: Result<DeferredResult, Error>) -> PyResult<Py<PyAny>> {
    match ended {
        Ok(answer) => answer(py),
        Err(error) => Err(to_py_err(&error)),
    }
}

/// Forwards the call's warnings to Python on the caller's thread. If warnings are configured as errors, the call ends.
fn forward_warnings<T: Send + 'static>(
    progress: &ProgressChannel,
    call: BoxFuture<'static, T>,
) -> BoxFuture<'static, T> {
    let progress = progress.clone();
    let on_warning = move |message: &str| {
        let message = message.to_owned();
        progress.run_on_caller(move |py| {
            static WARN: PyOnceLock<Py<PyAny>> = PyOnceLock::new();
            let warn = WARN.import(py, "palette_maas._warning", "warn")?;
            user_code::call(warn, (message,), None)?;
            Ok(())
        });
    };
    Box::pin(warning::heard(on_warning, call))
}

/// Adds a note about an interrupted call's possible side effects to the exception that interrupted it.
fn add_interruption_note(py: Python<'_>, error: &PyErr, left: &str) -> PyResult<()> {
    static EXPLAIN: PyOnceLock<Py<PyAny>> = PyOnceLock::new();
    let explain = EXPLAIN.import(py, "palette_maas._interrupted", "explain")?;
    explain.call1((error.value(py), left, false))?;
    Ok(())
}

struct AbortOnDrop(AbortHandle);

impl Drop for AbortOnDrop {
    fn drop(&mut self) {
        self.0.abort();
    }
}

/// Connects a Python coroutine to a call on the Rust runtime. `palette_maas/_coroutine.py` drives it.
#[pyclass(frozen, module = "palette_maas._native")]
pub(crate) struct AwaitedCall {
    prepared: Mutex<Option<PreparedCall>>,
    task: Mutex<Option<AbortHandle>>,
    interrupt: OnceLock<InterruptFn>,
}

/// A job to run in the caller's event loop.
#[pyclass(frozen, module = "palette_maas._native")]
pub(crate) struct AwaitedJob(Mutex<Option<CallerJob>>);

#[pymethods]
impl AwaitedJob {
    fn __call__(&self, py: Python<'_>) -> PyResult<Option<Py<PyAny>>> {
        let job = self.0.lock().unwrap_or_else(PoisonError::into_inner).take();
        job.map_or(Ok(None), |job| job(py))
    }
}

#[pymethods]
impl AwaitedCall {
    /// Starts the call. `post(job)` schedules a job in the event loop, and `settle(value)` delivers the result.
    fn start(&self, post: Py<PyAny>, settle: Py<PyAny>) -> PyResult<()> {
        let Some(prepared) = self
            .prepared
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .take()
        else {
            return Err(PyRuntimeError::new_err("the call has already started"));
        };

        let post: Arc<PostJobFn> = Arc::new(move |job| {
            enter_python(|py| {
                // The event loop may be closed.
                let _ = Py::new(py, AwaitedJob(Mutex::new(Some(job))))
                    .and_then(|job| post.call1(py, (job,)));
            });
        });
        prepared.progress.set_job_sender(Arc::clone(&post));

        let future = prepared.future;
        let _ = self.interrupt.set(prepared.interrupt);
        let task = runtime()?.spawn(async move {
            let ended = catch_panic(future).await;
            post(Box::new(move |py| {
                let value = result_to_python(py, ended)?;
                settle.call1(py, (value,))?;
                Ok(None)
            }));
        });
        *self.task.lock().unwrap_or_else(PoisonError::into_inner) = Some(task.abort_handle());
        Ok(())
    }

    /// Stops the call from making further changes, and describes any resources that it may have left behind.
    fn interrupt(&self) -> Option<String> {
        let left = self.interrupt.get().and_then(|interrupt| interrupt());
        left.map(|left| left.to_string())
    }

    /// Cancels the call.
    fn cancel(&self) {
        if let Some(task) = self
            .task
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .take()
        {
            task.abort();
        }
    }
}
