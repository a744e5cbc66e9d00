//! Converts Python arguments to JSON, without coercing types.
//!
//! Bytes become `{"base64": …}`, timestamps become strings, and durations become seconds.

use std::cell::Cell;
use std::fmt;

use base64::{Engine, engine::general_purpose::STANDARD};
use pyo3::prelude::*;
use pyo3::types::{
    PyBool, PyByteArray, PyBytes, PyDateTime, PyDelta, PyDict, PyFloat, PyInt, PyIterator, PyList,
    PyMapping, PyString,
};
use sdk_transport::Error;
use sdk_transport::input::{self, Quoting};
use serde::de::DeserializeOwned;
use serde::ser::{Error as _, SerializeMap, SerializeSeq};
use serde::{Serialize, Serializer};
use serde_json::{Map, Value, json};

use crate::data::{Unsaid, type_name};
use crate::error::to_py_err;
use crate::expansion::{DeferredCheck, MAX_DEPTH, is_builtin_container};
use crate::model::{Model, decode_error};
use crate::secret::Secret;

/// Converts a Python value to JSON. `place` names the value in errors.
pub(crate) fn python_to_json(value: &Bound<'_, PyAny>, place: &str) -> PyResult<Value> {
    convert(value, place, Model::to_json_value, |part| {
        serde_json::to_value(part)
    })
}

/// Converts one call argument to JSON, replacing models with references to them.
pub(crate) fn argument_to_json(value: &Bound<'_, PyAny>, name: &str) -> PyResult<Value> {
    convert(value, name, Model::to_reference_json, |part| {
        serde_json::to_value(part)
    })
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
    let text = convert(value, root, Model::to_json_value, |part| {
        serde_json::to_string(part)
    })?;
    // Only the explanation of an error needs a tree, which costs more than the rest together.
    serde_json::from_str(&text).or_else(|_| {
        let tree = serde_json::from_str(&text).map_err(decode_error)?;
        input::from_value(root, &tree, quoting).map_err(|error| to_py_err(&error))
    })
}

fn convert<T>(
    value: &Bound<'_, PyAny>,
    place: &str,
    convert_model: fn(&Model) -> PyResult<Value>,
    write: fn(&Part<'_, '_>) -> serde_json::Result<T>,
) -> PyResult<T> {
    let conversion = Conversion {
        convert_model,
        converted: Cell::new(0),
        exception: Cell::new(None),
    };
    let root = Part {
        value,
        place: Place::Root(place),
        depth: 0,
        size_check: None,
        conversion: &conversion,
    };
    write(&root).map_err(|error| {
        let exception = conversion.exception.take();
        exception.unwrap_or_else(|| decode_error(error))
    })
}

struct Conversion {
    convert_model: fn(&Model) -> PyResult<Value>,
    /// The number of values so far.
    converted: Cell<usize>,
    /// The exception that has ended the conversion. A serializer's error can hold only text.
    exception: Cell<Option<PyErr>>,
}

/// The path of a value, which is formatted only for an error.
#[derive(Clone, Copy)]
enum Place<'a> {
    Root(&'a str),
    Key(&'a Self, &'a str),
    Index(&'a Self, usize),
}

impl fmt::Display for Place<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Root(name) | Self::Key(Self::Root(""), name) => f.write_str(name),
            Self::Key(parent, name) => write!(f, "{parent}.{name}"),
            Self::Index(parent, index) => write!(f, "{parent}[{index}]"),
        }
    }
}

/// An argument, or a value within one.
struct Part<'a, 'py> {
    value: &'a Bound<'py, PyAny>,
    place: Place<'a>,
    depth: usize,
    /// The check of an enclosing value that covers this one.
    size_check: Option<&'a DeferredCheck<'a, 'py>>,
    conversion: &'a Conversion,
}

/// What a Python value is in JSON.
enum Shape<'a, 'py> {
    Json(Value),
    Text(&'a str),
    Entries(Vec<(Bound<'py, PyAny>, Bound<'py, PyAny>)>),
    Elements(Bound<'py, PyIterator>),
    /// The value that it wraps.
    Inner(Bound<'py, PyAny>),
}

impl<'a, 'py> Part<'a, 'py> {
    fn shape(&self) -> PyResult<Shape<'a, 'py>> {
        let value = self.value;
        if self.depth > MAX_DEPTH {
            return Err(self.refuse("the value is nested too deeply or contains itself"));
        }

        if let Ok(text) = value.cast::<PyString>() {
            let invalid = "the string contains surrogates, which are not valid Unicode";
            let text = text.to_str().map_err(|_| self.refuse(invalid))?;
            return Ok(Shape::Text(text));
        }
        if value.is_none() {
            return Ok(Shape::Json(Value::Null));
        }
        if let Ok(flag) = value.cast_exact::<PyBool>() {
            return Ok(Shape::Json(flag.is_true().into()));
        }
        if value.is_exact_instance_of::<PyInt>() || value.is_exact_instance_of::<PyFloat>() {
            return self.to_number().map(Shape::Json);
        }
        if let Ok(dict) = value.cast_exact::<PyDict>() {
            // Converting a value can run code that changes the dict.
            return Ok(Shape::Entries(dict.iter().collect()));
        }
        if value.is_exact_instance_of::<PyList>() {
            return value.try_iter().map(Shape::Elements);
        }
        self.shape_of_object()
    }

    /// Handles the types that `json.loads` does not return. Their checks are slower.
    fn shape_of_object(&self) -> PyResult<Shape<'a, 'py>> {
        let value = self.value;
        let base64 = |bytes: &[u8]| Shape::Json(json!({"base64": STANDARD.encode(bytes)}));
        if let Ok(bytes) = value.cast::<PyBytes>() {
            return Ok(base64(bytes.as_bytes()));
        }
        if let Ok(bytes) = value.cast::<PyByteArray>() {
            return Ok(base64(&bytes.to_vec()));
        }
        if let Ok(model) = value.cast::<Model>() {
            return (self.conversion.convert_model)(model.get()).map(Shape::Json);
        }
        if let Ok(secret) = value.cast::<Secret>() {
            return Ok(Shape::Inner(secret.get().value(value.py()).clone()));
        }

        if let Ok(mapping) = value.cast::<PyMapping>() {
            return mapping.items()?.extract().map(Shape::Entries);
        }
        // Accept any iterable, such as a tuple, set or generator.
        if let Ok(elements) = value.try_iter() {
            return Ok(Shape::Elements(elements));
        }

        if value.cast::<PyDateTime>().is_ok() {
            let text: String = value.call_method0("isoformat")?.extract()?;
            return Ok(Shape::Json(text.into()));
        }
        if value.cast::<PyDelta>().is_ok() {
            let seconds: f64 = value.call_method0("total_seconds")?.extract()?;
            return Ok(Shape::Json(seconds.into()));
        }
        if value.hasattr("__fspath__")? {
            return value.call_method0("__fspath__").map(Shape::Inner);
        }
        // This includes other numeric types, such as NumPy's.
        self.to_number().map(Shape::Json)
    }

    fn to_number(&self) -> PyResult<Value> {
        let value = self.value;
        if let Ok(number) = value.extract::<i64>() {
            return Ok(number.into());
        }
        if let Ok(number) = value.extract::<u64>() {
            return Ok(number.into());
        }
        if value.cast::<PyInt>().is_ok() {
            return Err(self.refuse("the number does not fit in 64 bits"));
        }

        let number = value.extract::<f64>().map_err(|_| {
            let found = type_name(value);
            self.refuse(&format!("expected a JSON-compatible value, not {found}"))
        })?;
        let number = serde_json::Number::from_f64(number).map(Value::Number);
        number.ok_or_else(|| self.refuse("the number must be finite"))
    }

    fn key<'k>(&self, key: &'k Bound<'py, PyAny>) -> PyResult<&'k str> {
        let text = key.cast::<PyString>().ok();
        text.and_then(|text| text.to_str().ok())
            .ok_or_else(|| self.refuse(&format!("dict keys must be str, not {}", type_name(key))))
    }

    fn refuse(&self, what: &str) -> PyErr {
        let place = self.place.to_string();
        let message = if place.is_empty() {
            what.to_owned()
        } else {
            format!("`{place}`: {what}")
        };
        to_py_err(&Error::invalid_input(message))
    }
}

impl Serialize for Part<'_, '_> {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        let fail = |exception| {
            self.conversion.exception.set(Some(exception));
            S::Error::custom("Python raised an exception")
        };
        let own_check = DeferredCheck::new(self.value);
        let size_check = self.size_check.unwrap_or(&own_check);
        let counted = size_check.count(self.value, &self.conversion.converted);
        counted.map_err(fail)?;
        let parts = || Part {
            depth: self.depth + 1,
            size_check: is_builtin_container(self.value).then_some(size_check),
            ..*self
        };

        match self.shape().map_err(fail)? {
            Shape::Json(value) => value.serialize(out),
            Shape::Text(text) => out.serialize_str(text),
            Shape::Inner(ref value) => Part { value, ..parts() }.serialize(out),
            Shape::Entries(entries) => {
                let (mut object, parts) = (out.serialize_map(None)?, parts());
                for (key, value) in &entries {
                    if !value.is_exact_instance_of::<Unsaid>() {
                        let key = self.key(key).map_err(fail)?;
                        let place = Place::Key(&self.place, key);
                        object.serialize_entry(
                            key,
                            &Part {
                                value,
                                place,
                                ..parts
                            },
                        )?;
                    }
                }
                object.end()
            }
            Shape::Elements(elements) => {
                let (mut list, parts) = (out.serialize_seq(None)?, parts());
                for (index, element) in elements.enumerate() {
                    let value = &element.map_err(fail)?;
                    let place = Place::Index(&self.place, index);
                    list.serialize_element(&Part {
                        value,
                        place,
                        ..parts
                    })?;
                }
                list.end()
            }
        }
    }
}
