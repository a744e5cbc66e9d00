//! Converts plain values between Python and Rust.

use std::time::Duration;

use base64::{Engine, engine::general_purpose::STANDARD};
use jiff::Timestamp;
use pyo3::{
    IntoPyObjectExt,
    prelude::*,
    types::{PyBool, PyByteArray, PyBytes, PyDateTime, PyDelta, PyInt, PyMapping, PyString},
};
use sdk_transport::{
    Error,
    input::{self, Quoting},
};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Map, Value, json};

use crate::expansion::{MAX_DEPTH, check_expansion, is_builtin_container};
use crate::{error::to_py_err, model::Model, secret::Secret};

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

/// Converts a Python value to JSON without coercing types. `place` names the value in errors.
///
/// Bytes become `{"base64": …}`, timestamps become strings, and durations become seconds.
pub(crate) fn python_to_json(value: &Bound<'_, PyAny>, place: &str) -> PyResult<Value> {
    convert_to_json(value, place, 0, Model::to_json_value)
}

/// Like `python_to_json`, but converts models with the `model` function.
fn convert_to_json(
    value: &Bound<'_, PyAny>,
    place: &str,
    depth: usize,
    model: fn(&Model) -> PyResult<Value>,
) -> PyResult<Value> {
    check_expansion(value)?;
    convert_checked(value, place, depth, model)
}

/// Converts a value that has passed [`check_expansion`].
fn convert_checked(
    value: &Bound<'_, PyAny>,
    place: &str,
    depth: usize,
    model: fn(&Model) -> PyResult<Value>,
) -> PyResult<Value> {
    let refuse = |what: &str| {
        let place = if place.is_empty() {
            String::new()
        } else {
            format!("`{place}`: ")
        };
        to_py_err(&Error::invalid_input(format!("{place}{what}")))
    };

    if depth > MAX_DEPTH {
        return Err(refuse("the value is nested too deeply or contains itself"));
    }

    if value.is_none() {
        return Ok(Value::Null);
    }
    if let Ok(flag) = value.cast::<PyBool>() {
        return Ok(flag.is_true().into());
    }
    if let Ok(text) = value.cast::<PyString>() {
        return match text.to_str() {
            Ok(text) => Ok(text.into()),
            Err(_) => Err(refuse(
                "the string contains surrogates, which are not valid Unicode",
            )),
        };
    }
    if let Ok(bytes) = value.cast::<PyBytes>() {
        return Ok(bytes_to_base64_json(bytes.as_bytes()));
    }
    if let Ok(bytes) = value.cast::<PyByteArray>() {
        return Ok(bytes_to_base64_json(&bytes.to_vec()));
    }

    if let Ok(found) = value.cast::<Model>() {
        return model(found.get());
    }
    if let Ok(secret) = value.cast::<Secret>() {
        return convert_to_json(secret.get().value(value.py()), place, depth + 1, model);
    }

    let convert_part = if is_builtin_container(value) {
        convert_checked
    } else {
        convert_to_json
    };
    if let Ok(mapping) = value.cast::<PyMapping>() {
        let mut object = Map::new();
        for pair in mapping.items()? {
            let (name, value): (Bound<'_, PyAny>, Bound<'_, PyAny>) = pair.extract()?;
            if value.cast::<Unsaid>().is_ok() {
                continue;
            }
            let Ok(name) = name.extract::<String>() else {
                return Err(refuse(&format!(
                    "dict keys must be str, not {}",
                    type_name(&name)
                )));
            };

            let within = if place.is_empty() {
                name.clone()
            } else {
                format!("{place}.{name}")
            };
            let value = convert_part(&value, &within, depth + 1, model)?;
            object.insert(name, value);
        }
        return Ok(object.into());
    }

    // Accept any iterable, such as a list, set or generator.
    if let Ok(elements) = value.try_iter() {
        let mut list = Vec::new();
        for (index, element) in elements.enumerate() {
            let within = format!("{place}[{index}]");
            list.push(convert_part(&element?, &within, depth + 1, model)?);
        }
        return Ok(list.into());
    }

    if value.cast::<PyDateTime>().is_ok() {
        return Ok(value.call_method0("isoformat")?.extract::<String>()?.into());
    }
    if value.cast::<PyDelta>().is_ok() {
        let seconds: f64 = value.call_method0("total_seconds")?.extract()?;
        return Ok(seconds.into());
    }
    if value.hasattr("__fspath__")? {
        return convert_to_json(&value.call_method0("__fspath__")?, place, depth + 1, model);
    }

    // This includes other numeric types, such as NumPy's.
    if let Ok(number) = value.extract::<i64>() {
        return Ok(number.into());
    }
    if let Ok(number) = value.extract::<u64>() {
        return Ok(number.into());
    }
    if value.cast::<PyInt>().is_ok() {
        return Err(refuse("the number does not fit in 64 bits"));
    }
    match value.extract::<f64>() {
        Ok(number) => match serde_json::Number::from_f64(number) {
            Some(number) => Ok(number.into()),
            None => Err(refuse("the number must be finite")),
        },
        Err(_) => Err(refuse(&format!(
            "expected a JSON-compatible value, not {}",
            type_name(value)
        ))),
    }
}

fn bytes_to_base64_json(bytes: &[u8]) -> Value {
    json!({"base64": STANDARD.encode(bytes)})
}

/// The name of a value's type.
pub(crate) fn type_name(value: &Bound<'_, PyAny>) -> String {
    value
        .get_type()
        .name()
        .map_or_else(|_| "an unknown type".to_owned(), |name| name.to_string())
}

/// Converts one call argument to JSON, replacing models with references to them.
pub(crate) fn argument_to_json(value: &Bound<'_, PyAny>, name: &str) -> PyResult<Value> {
    convert_to_json(value, name, 0, Model::to_reference_json)
}

/// Converts all keyword arguments to JSON, replacing models with references to them.
pub(crate) fn kwargs_to_json(arguments: &Bound<'_, PyAny>) -> PyResult<Map<String, Value>> {
    match argument_to_json(arguments, "")? {
        Value::Object(mut arguments) => {
            arguments.values_mut().for_each(convert_whole_float);
            Ok(arguments)
        }
        _ => Err(to_py_err(&Error::invalid_input(
            "arguments must be passed by keyword",
        ))),
    }
}

/// pandas reads counts as floats. Nested values keep their type, because they can be free-form data.
fn convert_whole_float(value: &mut Value) {
    let float = value.as_f64().filter(|_| value.is_f64());
    if let Some(whole) = float.and_then(|number| number.to_string().parse::<i64>().ok()) {
        *value = whole.into();
    }
}

/// Deserializes a Python value. Errors give the path of the invalid value, and suggest a name for an unknown field.
pub(crate) fn from_python<T: DeserializeOwned>(
    root: &str,
    value: &Bound<'_, PyAny>,
    quoting: Quoting,
) -> PyResult<T> {
    input::from_value(root, &python_to_json(value, root)?, quoting)
        .map_err(|error| to_py_err(&error))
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
