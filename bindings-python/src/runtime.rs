//! The tokio runtime behind every call, one per process.

use std::{
    sync::{
        Mutex, MutexGuard, OnceLock, PoisonError,
        atomic::{AtomicBool, AtomicUsize, Ordering},
    },
    thread::sleep,
    time::Duration,
};

use pyo3::{exceptions::PyRuntimeError, prelude::*};
use sdk_transport::{Error, ErrorKind};
use tokio::runtime::{Builder, Runtime};

/// The runtime state of one process.
///
/// A forked child has none of its parent's threads, so it appends its own entry to a linked list. A lock is not used,
/// because a lock held by another thread during the fork would never be released.
struct ProcessRuntime {
    id: u32,
    runtime: Result<Runtime, String>,
    python_threads: PythonThreads,
    child: OnceLock<Box<ProcessRuntime>>,
}

/// Counts the runtime threads that are running Python code. Such a thread would crash the process during interpreter
/// shutdown.
#[derive(Default)]
struct PythonThreads {
    active: AtomicUsize,
    is_shutting_down: AtomicBool,
}

/// A guard that decrements the count when a runtime thread leaves Python, even after a panic.
struct PythonThreadGuard<'a>(&'a PythonThreads);

impl Drop for PythonThreadGuard<'_> {
    fn drop(&mut self) {
        self.0.active.fetch_sub(1, Ordering::SeqCst);
    }
}

static ROOT_PROCESS: OnceLock<Box<ProcessRuntime>> = OnceLock::new();

impl ProcessRuntime {
    fn start() -> Box<Self> {
        let runtime = Builder::new_multi_thread()
            .worker_threads(2)
            .thread_name("palette-maas")
            .enable_all()
            .build()
            .map_err(|error| error.to_string());
        Box::new(Self {
            id: std::process::id(),
            runtime,
            python_threads: PythonThreads::default(),
            child: OnceLock::new(),
        })
    }

    fn current() -> &'static Self {
        let mut process = ROOT_PROCESS.get_or_init(Self::start);
        while process.id != std::process::id() {
            process = process.child.get_or_init(Self::start);
        }
        process
    }
}

/// Runs Python code from a runtime thread, unless the interpreter is shutting down.
pub(crate) fn enter_python(act: impl FnOnce(Python<'_>)) {
    let python_threads = &ProcessRuntime::current().python_threads;
    python_threads.active.fetch_add(1, Ordering::SeqCst);
    let _guard = PythonThreadGuard(python_threads);
    if !python_threads.is_shutting_down.load(Ordering::SeqCst) {
        Python::attach(act);
    }
}

/// Blocks runtime threads from entering Python, and waits for running ones to leave. Python calls this at exit.
#[pyfunction]
pub(crate) fn end_visits(py: Python<'_>) {
    // A process that has made no call has no runtime threads to wait for.
    let mut process = ROOT_PROCESS.get();
    while let Some(other) = process.filter(|process| process.id != std::process::id()) {
        process = other.child.get();
    }
    let Some(process) = process else { return };
    process
        .python_threads
        .is_shutting_down
        .store(true, Ordering::SeqCst);
    py.detach(|| {
        for _ in 0..1000 {
            if process.python_threads.active.load(Ordering::SeqCst) == 0 {
                break;
            }
            sleep(Duration::from_millis(1));
        }
    });
}

/// The runtime of this process.
pub(crate) fn runtime() -> PyResult<&'static Runtime> {
    ProcessRuntime::current()
        .runtime
        .as_ref()
        .map_err(|error| PyRuntimeError::new_err(format!("cannot start threads: {error}")))
}

/// Holds a value with open connections, which only the process that created it can use.
pub(crate) struct ProcessLocal<T> {
    description: &'static str,
    owner_pid: u32,
    value: Mutex<Option<T>>,
}

impl<T> ProcessLocal<T> {
    pub(crate) fn new(description: &'static str, value: T) -> Self {
        Self {
            description,
            owner_pid: std::process::id(),
            value: Mutex::new(Some(value)),
        }
    }

    fn is_owner_process(&self) -> bool {
        self.owner_pid == std::process::id()
    }

    /// Locks the value, which is `None` after `take`. Fails in a forked child, where the connection threads do not
    /// exist.
    pub(crate) fn lock(&self) -> Result<MutexGuard<'_, Option<T>>, Error> {
        if self.is_owner_process() {
            return Ok(self.value.lock().unwrap_or_else(PoisonError::into_inner));
        }
        Err(Error::new(
            ErrorKind::InvalidInput,
            format!(
                "this {} was created in another process and cannot be used after a fork",
                self.description
            ),
        )
        .with_hint("create it in the child process, or start processes with the `spawn` method"))
    }

    /// Takes the value out. Returns `None` in a forked child, because the parent owns the value.
    pub(crate) fn take(&self) -> Option<T> {
        self.lock().ok()?.take()
    }
}

impl<T> Drop for ProcessLocal<T> {
    /// Leaks the value in a forked child. Closing connections there could deadlock on a lock held by a parent thread.
    fn drop(&mut self) {
        if !self.is_owner_process() {
            let value = self.value.get_mut().unwrap_or_else(PoisonError::into_inner);
            std::mem::forget(value.take());
        }
    }
}
