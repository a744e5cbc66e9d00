//! Forwards the traces of API calls and driver operations to Python's `logging`.

use std::sync::{Arc, OnceLock};

use futures_util::future::BoxFuture;
use pyo3::{exceptions::PyException, prelude::*, types::PyDict};
use sdk_transport::record::{self, Record};
use tracing::{Dispatch, Level, instrument::WithSubscriber};

use crate::call::ProgressChannel;
use crate::user_code;

/// The value of Python's `logging.DEBUG`.
const DEBUG: u8 = 10;

fn python_level(level: &str) -> u8 {
    match level {
        "error" => 40,
        "warn" => 30,
        "info" => 20,
        _ => DEBUG,
    }
}

tokio::task_local! {
    /// Receives the records of the current call.
    static LISTENER: Box<dyn Fn(Record) + Send>;
}

/// Returns the subscriber for the most verbose level that the logger handles, if there is one.
///
/// All calls share the subscribers, because the span of an operation outlives the call that has opened it.
fn select_subscriber(logger: &Bound<'_, PyAny>) -> PyResult<Option<Dispatch>> {
    const LEVELS: [(&str, Level); 3] = [
        ("debug", Level::TRACE),
        ("info", Level::INFO),
        ("warn", Level::WARN),
    ];
    static SUBSCRIBERS: [OnceLock<Dispatch>; 3] = [const { OnceLock::new() }; 3];

    // Without a handler, Python would print each warning to standard error.
    if !logger.call_method0("hasHandlers")?.is_truthy()? {
        return Ok(None);
    }
    for ((name, level), subscriber) in LEVELS.into_iter().zip(&SUBSCRIBERS) {
        if logger
            .call_method1("isEnabledFor", (python_level(name),))?
            .is_truthy()?
        {
            return Ok(Some(
                subscriber
                    .get_or_init(|| record::tell_up_to(level, notify_listener))
                    .clone(),
            ));
        }
    }
    Ok(None)
}

/// Work that is dropped after its call has ended has no listener.
fn notify_listener(record: Record) {
    LISTENER.try_with(|listener| listener(record)).ok();
}

/// Forwards the call's traces to the named logger only.
///
/// Records are logged on the caller's thread or event loop, never on a runtime thread.
pub(crate) fn forward_traces<T: Send + 'static>(
    py: Python<'_>,
    logger: &str,
    progress: &ProgressChannel,
    call: BoxFuture<'static, T>,
) -> PyResult<BoxFuture<'static, T>> {
    let logger = py.import("logging")?.call_method1("getLogger", (logger,))?;
    let Some(subscriber) = select_subscriber(&logger)? else {
        return Ok(call);
    };

    let logger = Arc::new(logger.unbind());
    let progress = progress.clone();
    let listener = Box::new(move |record| {
        let logger = Arc::clone(&logger);
        progress.run_on_caller(move |py| {
            match log_record(logger.bind(py), &record) {
                // A logger that fails must not fail a call that may have changed something.
                Err(error) if error.is_instance_of::<PyException>(py) => {
                    error.write_unraisable(py, None);
                    Ok(())
                }
                result => result,
            }
        });
    });
    Ok(Box::pin(
        LISTENER.scope(listener, call.with_subscriber(subscriber)),
    ))
}

fn log_record(logger: &Bound<'_, PyAny>, record: &Record) -> PyResult<()> {
    let py = logger.py();
    let keywords = PyDict::new(py);
    keywords.set_item("extra", pythonize::pythonize(py, &record.fields)?)?;
    // Skip the method and its decorator, to reach the caller's frame.
    keywords.set_item("stacklevel", 3)?;
    let arguments = (python_level(record.level), "%s", record.to_string());
    user_code::call(&logger.getattr("log")?, arguments, Some(&keywords))?;
    Ok(())
}
