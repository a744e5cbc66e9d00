//! Converts plain values between Python and Rust.

use std::time::Duration;

use jiff::Timestamp;
use pyo3::{IntoPyObjectExt, prelude::*, types::PyDelta};
use sdk_transport::Error;
use serde::Serialize;
use serde_json::Value;

use crate::error::to_py_err;

/// A value that can be converted to a Python object.
pub(crate) trait IntoPython {
    /// Converts the value to a Python object.
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>>;
}

impl IntoPython for () {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        Ok(py.None().into_bound(py))
    }
}

impl IntoPython for Value {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        to_python(py, &self)
    }
}

/// Converts a value to Python dicts, lists, strings and numbers.
pub(crate) fn to_python<'py, T: Serialize>(
    py: Python<'py>,
    value: &T,
) -> PyResult<Bound<'py, PyAny>> {
    Ok(pythonize::pythonize(py, value)?)
}

/// Converts a timestamp to a UTC `datetime`.
pub(crate) fn to_datetime(py: Python<'_>, time: Timestamp) -> PyResult<Bound<'_, PyAny>> {
    time.into_bound_py_any(py)
}

/// A sentinel for an omitted argument. As a filter it matches everything; in an update it keeps the current value.
#[pyclass(frozen, module = "palette_maas._native")]
pub(crate) struct Unsaid(pub(crate) &'static str);

/// Whether a value of the dictionary is `ANY`.
pub(crate) fn has_any(arguments: &Bound<'_, PyAny>) -> PyResult<bool> {
    let values = arguments.cast::<pyo3::types::PyDict>()?.values();
    Ok(values.iter().any(|value| {
        value
            .cast::<Unsaid>()
            .is_ok_and(|unsaid| unsaid.get().0 == "ANY")
    }))
}

#[pymethods]
impl Unsaid {
    fn __repr__(&self) -> &str {
        self.0
    }

    /// Keeps each sentinel a singleton when it is copied or pickled.
    fn __reduce__(&self) -> &str {
        self.0
    }
}

/// The name of a value's type.
pub(crate) fn type_name(value: &Bound<'_, PyAny>) -> String {
    value
        .get_type()
        .name()
        .map_or_else(|_| "an unknown type".to_owned(), |name| name.to_string())
}

/// Extracts a string argument.
pub(crate) fn extract_string(name: &str, value: &Bound<'_, PyAny>) -> PyResult<String> {
    value.extract().map_err(|_| {
        to_py_err(&Error::invalid_input(format!(
            "`{name}`: expected a str, not {}",
            type_name(value)
        )))
    })
}

/// Extracts a duration argument, given in seconds or as a timedelta.
pub(crate) fn extract_duration(name: &str, value: &Bound<'_, PyAny>) -> PyResult<Duration> {
    let seconds: f64 = if value.is_instance_of::<PyDelta>() {
        value.call_method0("total_seconds")?.extract()?
    } else {
        value.extract().map_err(|_| {
            to_py_err(&Error::invalid_input(format!(
                "`{name}` must be a number of seconds or a timedelta"
            )))
        })?
    };
    Duration::try_from_secs_f64(seconds).map_err(|_| {
        to_py_err(&Error::invalid_input(format!(
            "`{name}` must be 0 seconds or more, not {seconds}"
        )))
    })
}

/// Returns these attributes of an object as a dict.
pub(crate) fn attributes_to_dict<'py>(
    object: &Bound<'py, PyAny>,
    names: &[&str],
) -> PyResult<Bound<'py, PyAny>> {
    let fields = pyo3::types::PyDict::new(object.py());
    for name in names {
        fields.set_item(name, object.getattr(*name)?)?;
    }
    Ok(fields.into_any())
}
