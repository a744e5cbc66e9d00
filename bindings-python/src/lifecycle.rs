//! Bindings for the lifecycle engine.

use std::cell::{Cell, OnceCell};
use std::time::{Duration, Instant};

use lifecycle_core::{IsCancelled, Refusal, unknown_field};
use pyo3::prelude::*;
use sdk_transport::{Error, input::Quoting};
use serde::de::DeserializeOwned;

use crate::{
    arguments::{from_python, python_to_json},
    data::to_python,
    error::to_py_err,
};

/// Reads an argument. An unknown or unsupported field raises `RefusedError`, and any other fault `InvalidInputError`.
fn read_argument<T: DeserializeOwned>(name: &str, value: &Bound<'_, PyAny>) -> PyResult<T> {
    from_python(name, value, Quoting::Plain).map_err(|error| {
        let value = python_to_json(value, name).ok();
        let refusal = value.and_then(|value| unknown_field::<T>(&value));
        refusal.map_or(error, |refusal| to_py_err(&refusal_to_error(&refusal)))
    })
}

/// Converts an engine refusal to an error, in the same way as the other language bindings.
fn refusal_to_error(refusal: &Refusal) -> Error {
    let error = Error::refused(refusal.code.as_str(), &refusal.message)
        .with_retry_after(refusal.retry_after_ms.map(Duration::from_millis))
        .with_details(refusal.args.clone().into_iter().collect());
    if refusal.hint.is_empty() {
        error
    } else {
        error.with_hint(&refusal.hint)
    }
}

/// Runs a computation without the GIL. If a signal handler raises an exception, cancels it and returns that exception.
fn run_interruptible<T: Send>(
    py: Python<'_>,
    compute: impl FnOnce(IsCancelled<'_>) -> T + Send,
) -> PyResult<T> {
    const SIGNAL_CHECK_INTERVAL: Duration = Duration::from_millis(50);
    py.detach(|| {
        let checked = Cell::new(Instant::now());
        let exception = OnceCell::new();
        let result = compute(&|| {
            if exception.get().is_none() && checked.get().elapsed() >= SIGNAL_CHECK_INTERVAL {
                if let Some(error) = Python::try_attach(|py| py.check_signals().err()).flatten() {
                    exception.get_or_init(|| error);
                }
                checked.set(Instant::now());
            }
            exception.get().is_some()
        });
        exception.into_inner().map_or(Ok(result), Err)
    })
}

/// Calls one of the engine's short calls by name, and returns its result as JSON text.
#[pyfunction]
fn call_engine(py: Python<'_>, name: &str, arguments: &Bound<'_, PyAny>) -> PyResult<String> {
    let arguments = python_to_json(arguments, "")?
        .as_object()
        .cloned()
        .unwrap_or_default();
    run_interruptible(py, |is_cancelled| {
        lifecycle_driver::ffi::call_engine(name, arguments, is_cancelled)
    })?
    .map_err(|error| to_py_err(&error))
}

/// Returns the next actions for a cluster's current state (`world`), the reasons, and when to call again.
#[pyfunction]
fn decide<'py>(py: Python<'py>, world: &Bound<'_, PyAny>) -> PyResult<Bound<'py, PyAny>> {
    let world = read_argument("world", world)?;
    to_python(py, &py.detach(|| lifecycle_core::decide(&world)))
}

/// Validates a desired state on its own, without the observed state, and returns any errors and warnings.
#[pyfunction]
fn validate<'py>(py: Python<'py>, desired: &Bound<'_, PyAny>) -> PyResult<Bound<'py, PyAny>> {
    let desired = read_argument("desired", desired)?;
    to_python(py, &py.detach(|| lifecycle_core::validate(&desired)))
}

/// Checks whether a request is allowed in the cluster's current state (`world`).
///
/// Raises `RefusedError` if it is not. `code` gives the reason (`E_…`), and `details` has the related data.
#[pyfunction]
fn admit<'py>(
    py: Python<'py>,
    request: &Bound<'_, PyAny>,
    world: &Bound<'_, PyAny>,
) -> PyResult<Bound<'py, PyAny>> {
    let request = read_argument("request", request)?;
    let world = read_argument("world", world)?;
    let admitted = py.detach(|| lifecycle_core::admit(&request, &world));
    let admission = admitted.map_err(|refusal| to_py_err(&refusal_to_error(&refusal)))?;
    to_python(py, &admission)
}

/// Returns the step-by-step plan for a request, without running it.
///
/// If you omit the request, returns the plan for the changes that are already in progress.
#[pyfunction]
#[pyo3(signature = (world, request=None, options=None))]
fn preview<'py>(
    py: Python<'py>,
    world: &Bound<'_, PyAny>,
    request: Option<&Bound<'_, PyAny>>,
    options: Option<&Bound<'_, PyAny>>,
) -> PyResult<Bound<'py, PyAny>> {
    let world = read_argument("world", world)?;
    let request = request
        .map(|value| read_argument("request", value))
        .transpose()?;
    let options = options
        .map(|value| read_argument("options", value))
        .transpose()?
        .unwrap_or_default();
    let plan = run_interruptible(py, |is_cancelled| {
        lifecycle_core::preview_cancellable(&world, request.as_ref(), &options, is_cancelled)
    })?;
    to_python(py, &plan)
}

/// Calculates how many IP addresses are needed, and finds overlapping address ranges.
#[pyfunction]
fn plan_network<'py>(py: Python<'py>, input: &Bound<'_, PyAny>) -> PyResult<Bound<'py, PyAny>> {
    let input = read_argument("input", input)?;
    to_python(py, &py.detach(|| lifecycle_core::plan_network(&input)))
}

/// Reports whether changing the document from `before` to `after` replaces nodes, and why, for each pool.
#[pyfunction]
fn rebuilds<'py>(
    py: Python<'py>,
    before: &Bound<'_, PyAny>,
    after: &Bound<'_, PyAny>,
) -> PyResult<Bound<'py, PyAny>> {
    let before = read_argument("before", before)?;
    let after = read_argument("after", after)?;
    to_python(
        py,
        &py.detach(|| lifecycle_core::spec::rebuilds(&before, &after)),
    )
}

/// Adds the functions to the Python module.
pub(crate) fn register(module: &Bound<'_, PyModule>) -> PyResult<()> {
    module.add_function(wrap_pyfunction!(admit, module)?)?;
    module.add_function(wrap_pyfunction!(call_engine, module)?)?;
    module.add_function(wrap_pyfunction!(decide, module)?)?;
    module.add_function(wrap_pyfunction!(plan_network, module)?)?;
    module.add_function(wrap_pyfunction!(preview, module)?)?;
    module.add_function(wrap_pyfunction!(rebuilds, module)?)?;
    module.add_function(wrap_pyfunction!(validate, module)?)
}
