//! Bindings for the lifecycle engine, which take and return either dicts or JSON text.

use std::cell::{Cell, OnceCell};
use std::time::{Duration, Instant};

use lifecycle_core::{
    Desired, IsCancelled, NetworkInput, PreviewOptions, Refusal, Request, World, canonical_json,
    spec::ClusterDocument, unknown_field,
};
use pyo3::{exceptions::PyRuntimeError, prelude::*};
use sdk_transport::{
    Error,
    input::{self, Quoting},
};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;

use crate::{
    data::{extract_string, from_python, python_to_json, to_python},
    error::to_py_err,
};

/// The format of an engine function's arguments and results.
trait DataFormat {
    fn read<T: DeserializeOwned>(name: &str, value: &Bound<'_, PyAny>) -> PyResult<T>;
    fn write<T: Serialize>(py: Python<'_>, value: &T) -> PyResult<Py<PyAny>>;
}

/// Python dicts, lists, strings and integers.
struct PythonValueFormat;

impl DataFormat for PythonValueFormat {
    fn read<T: DeserializeOwned>(name: &str, value: &Bound<'_, PyAny>) -> PyResult<T> {
        from_python(name, value, Quoting::Plain).map_err(|error| {
            let value = python_to_json(value, name).ok();
            unknown_field_error::<T>(value).unwrap_or(error)
        })
    }

    fn write<T: Serialize>(py: Python<'_>, value: &T) -> PyResult<Py<PyAny>> {
        to_python(py, value).map(Bound::unbind)
    }
}

/// JSON text. Output is canonical JSON.
struct JsonTextFormat;

impl DataFormat for JsonTextFormat {
    fn read<T: DeserializeOwned>(name: &str, value: &Bound<'_, PyAny>) -> PyResult<T> {
        let text = extract_string(name, value)?;
        input::from_json(name, &text, Quoting::Plain).map_err(|error| {
            let value = serde_json::from_str(&text).ok();
            unknown_field_error::<T>(value).unwrap_or_else(|| to_py_err(&error))
        })
    }

    fn write<T: Serialize>(py: Python<'_>, value: &T) -> PyResult<Py<PyAny>> {
        let text =
            canonical_json(value).map_err(|error| PyRuntimeError::new_err(error.to_string()))?;
        Ok(text.into_pyobject(py)?.into_any().unbind())
    }
}

/// Returns a `RefusedError` if the value has an unknown or unsupported field. Other invalid values raise
/// `InvalidInputError`.
fn unknown_field_error<T: DeserializeOwned>(value: Option<Value>) -> Option<PyErr> {
    let refusal = unknown_field::<T>(&value?)?;
    Some(to_py_err(&refusal_to_error(&refusal)))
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
fn decide(py: Python<'_>, world: &Bound<'_, PyAny>) -> PyResult<Py<PyAny>> {
    let world = PythonValueFormat::read("world", world)?;
    PythonValueFormat::write(py, &py.detach(|| lifecycle_core::decide(&world)))
}

/// Returns a cluster's next actions as `decide` does, but takes JSON text and returns canonical JSON.
#[pyfunction]
fn decide_json(py: Python<'_>, world: &Bound<'_, PyAny>) -> PyResult<String> {
    let text = extract_string("world", world)?;
    // A controller calls this at every poll, and only the engine's copy of the parser is optimised for speed.
    let decision = py.detach(|| lifecycle_core::decide_json(&text));
    decision.map_err(|refusal| {
        let error = JsonTextFormat::read::<World>("world", world).err();
        error.unwrap_or_else(|| to_py_err(&refusal_to_error(&refusal)))
    })
}

/// Defines two Python functions for each engine function: one for values and one for JSON text.
macro_rules! functions {
    ($(
        $(#[doc = $doc:literal])*
        fn $name:ident, $json:ident($($arg:ident: $arg_type:ty),* $(; $($option:ident: $option_type:ty),*)?) = $body:expr;
    )*) => {
        $(functions!(@one PythonValueFormat, $name, $(#[doc = $doc])* ($($arg: $arg_type),*) ($($($option: $option_type),*)?) $body);)*
        $(functions!(@one JsonTextFormat, $json, $(#[doc = $doc])* ($($arg: $arg_type),*) ($($($option: $option_type),*)?) $body);)*

        /// Adds the functions to the Python module.
        pub(crate) fn register(module: &Bound<'_, PyModule>) -> PyResult<()> {
            $(
                module.add_function(wrap_pyfunction!($name, module)?)?;
                module.add_function(wrap_pyfunction!($json, module)?)?;
            )*
            module.add_function(wrap_pyfunction!(decide, module)?)?;
            module.add_function(wrap_pyfunction!(decide_json, module)?)?;
            module.add_function(wrap_pyfunction!(call_engine, module)?)
        }
    };
    (@one $form:ident, $name:ident, $(#[doc = $doc:literal])* ($($arg:ident: $arg_type:ty),*) ($($option:ident: $option_type:ty),*) $body:expr) => {
        $(#[doc = $doc])*
        #[pyfunction]
        #[pyo3(signature = ($($arg,)* $($option=None),*))]
        fn $name(
            py: Python<'_>,
            $($arg: &Bound<'_, PyAny>,)*
            $($option: Option<&Bound<'_, PyAny>>),*
        ) -> PyResult<Py<PyAny>> {
            $(let $arg: $arg_type = $form::read(stringify!($arg), $arg)?;)*
            $(let $option: Option<$option_type> =
                $option.map(|value| $form::read(stringify!($option), value)).transpose()?;)*
            let answer: Result<_, Error> = run_interruptible(py, $body)?;
            $form::write(py, &answer.map_err(|error| to_py_err(&error))?)
        }
    };
}

functions! {
    /// Validates a desired state on its own, without the observed state, and returns any errors and warnings.
    fn validate, validate_json(desired: Desired) = |_| Ok(lifecycle_core::validate(&desired));
    /// Checks whether a request is allowed in the cluster's current state (`world`).
    ///
    /// Raises `RefusedError` if it is not. `code` gives the reason (`E_…`), and `details` has the related data.
    fn admit, admit_json(request: Request, world: World) = |_| lifecycle_core::admit(&request, &world).map_err(|refusal| refusal_to_error(&refusal));
    /// Returns the step-by-step plan for a request, without running it.
    ///
    /// If you omit the request, returns the plan for the changes that are already in progress.
    fn preview, preview_json(world: World; request: Request, options: PreviewOptions) =
        |is_cancelled| Ok(lifecycle_core::preview_cancellable(&world, request.as_ref(), &options.unwrap_or_default(), is_cancelled));
    /// Calculates how many IP addresses are needed, and finds overlapping address ranges.
    fn plan_network, plan_network_json(input: NetworkInput) = |_| Ok(lifecycle_core::plan_network(&input));
    /// Reports whether changing the document from `before` to `after` replaces nodes, and why, for each pool.
    fn rebuilds, rebuilds_json(before: ClusterDocument, after: ClusterDocument) =
        |_| Ok(lifecycle_core::spec::rebuilds(&before, &after));
}
