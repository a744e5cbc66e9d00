//! Forwards the traces of API calls to Python's `logging`.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use pyo3::{
    exceptions::PyException,
    prelude::*,
    types::{PyDict, PyTuple},
};
use sdk_transport::record::{self, Record};
use tracing::instrument::WithSubscriber;

use crate::call::ProgressChannel;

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

/// Forwards the call's traces to the named logger only. If the logger is disabled, the only cost is one level check.
///
/// Records are logged on the caller's thread or event loop, never on a runtime thread.
pub(crate) fn forward_traces<T: Send + 'static>(
    py: Python<'_>,
    logger: &str,
    progress: &ProgressChannel,
    call: BoxFuture<'static, T>,
) -> PyResult<BoxFuture<'static, T>> {
    let logger = py.import("logging")?.call_method1("getLogger", (logger,))?;
    if !logger
        .call_method1("isEnabledFor", (DEBUG,))?
        .extract::<bool>()?
    {
        return Ok(call);
    }

    let logger = Arc::new(logger.unbind());
    let progress = progress.clone();
    let dispatch = record::tell(move |record| {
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
    Ok(Box::pin(call.with_subscriber(dispatch)))
}

fn log_record(logger: &Bound<'_, PyAny>, record: &Record) -> PyResult<()> {
    let py = logger.py();
    let keywords = PyDict::new(py);
    keywords.set_item("extra", pythonize::pythonize(py, &record.fields)?)?;
    // Skip the method and its decorator, to reach the caller's frame.
    keywords.set_item("stacklevel", 3)?;
    let arguments: Bound<'_, PyTuple> =
        (python_level(record.level), "%s", record.to_string()).into_pyobject(py)?;
    logger.call_method("log", arguments, Some(&keywords))?;
    Ok(())
}
