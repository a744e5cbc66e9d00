//! One exception class per kind of error, all under `palette_maas.Error`.

use std::time::Duration;

use pyo3::{exceptions::PyOSError, prelude::*};
use sdk_transport::{Error, ErrorKind};

/// Returns the exception class for an error kind, from `palette_maas/errors.py`.
fn exception_class(py: Python<'_>, kind: ErrorKind) -> PyResult<Bound<'_, PyAny>> {
    let name = format!("{kind:?}");
    let ending = if name.ends_with("Error") { "" } else { "Error" };
    py.import("palette_maas.errors")?
        .getattr(format!("{name}{ending}"))
}

/// The exception for an error.
pub(crate) fn build_exception<'py>(py: Python<'py>, error: &Error) -> PyResult<Bound<'py, PyAny>> {
    let exception = exception_class(py, error.kind())?.call1((format!("{error:#}"),))?;
    exception.setattr("code", error.code())?;
    exception.setattr("message", error.message())?;
    exception.setattr("hint", error.hint())?;
    exception.setattr("operation", error.operation())?;
    exception.setattr("status", error.status())?;
    exception.setattr("attempts", error.attempts())?;
    exception.setattr("server_code", error.server_code())?;
    exception.setattr("reference", error.reference())?;
    exception.setattr("body", error.body())?;
    exception.setattr("fields", error.fields().clone())?;
    exception.setattr("details", pythonize::pythonize(py, &error.details())?)?;
    exception.setattr(
        "retry_after",
        error.retry_after().as_ref().map(Duration::as_secs_f64),
    )?;
    exception.setattr("retryable", error.is_retryable())?;
    if matches!(
        error.kind(),
        ErrorKind::Connect | ErrorKind::Tls | ErrorKind::Transport
    ) && let Some(source) = std::error::Error::source(error)
    {
        let cause = py.get_type::<PyOSError>().call1((source.to_string(),))?;
        exception.setattr("__cause__", cause)?;
    }
    Ok(exception)
}

/// The exception for an error, ready to be raised.
pub(crate) fn to_py_err(error: &Error) -> PyErr {
    Python::attach(|py| match build_exception(py, error) {
        Ok(exception) => PyErr::from_value(exception),
        Err(error) => error,
    })
}
