//! The native base class of all models, backed by the JSON text of the response.
//!
//! A field is converted to a Python object on access. Nested models share their parent's text.

use std::{
    cmp::Ordering,
    collections::BTreeSet,
    ops::Range,
    sync::{Arc, Mutex, PoisonError},
};

use jiff::Timestamp;
use pyo3::{
    IntoPyObjectExt,
    basic::CompareOp,
    exceptions::{PyAttributeError, PyTypeError},
    prelude::*,
    sync::PyOnceLock,
    types::{PyDict, PyList, PyModule, PyString, PyTuple, PyType},
};
use sdk_transport::definition::method_hints::suggest_for_model;
use sdk_transport::{
    Error,
    definition::{Api, CallArgs, Field, KIND, Record, Type, normal, part, put},
};
use serde::{
    Deserializer,
    de::{DeserializeSeed, MapAccess, Visitor},
};
use serde_json::{Map, Value, value::RawValue};

use crate::{
    arguments::python_to_json,
    data::{to_datetime, to_python},
    error::to_py_err,
    places::FieldRanges,
    plain_data::parse_plain_data,
};

/// A function that returns a model's field definitions.
pub(crate) type RecordFn = fn() -> &'static Record;

/// A slice of a response's normalized JSON text that holds one value.
#[derive(Clone)]
pub(crate) struct JsonSlice {
    text: Arc<Box<str>>,
    range: Range<usize>,
}

impl From<Box<str>> for JsonSlice {
    fn from(text: Box<str>) -> Self {
        Self {
            range: 0..text.len(),
            text: Arc::new(text),
        }
    }
}

impl JsonSlice {
    pub(crate) fn text(&self) -> &str {
        self.text.get(self.range.clone()).unwrap_or_default()
    }

    /// Returns the slice for a value that is nested in this slice.
    fn subslice(&self, inner: &RawValue) -> Self {
        let inner = inner.get();
        let start = inner.as_ptr() as usize - self.text.as_ptr() as usize;
        Self {
            text: Arc::clone(&self.text),
            range: start..start + inner.len(),
        }
    }

    fn parse_value(&self) -> PyResult<Value> {
        serde_json::from_str(self.text()).map_err(decode_error)
    }

    /// Converts this slice to a Python object of the given type.
    pub(crate) fn to_python_object<'py>(
        &self,
        py: Python<'py>,
        kind: &Type,
    ) -> PyResult<Bound<'py, PyAny>> {
        let text = self.text();
        if text == "null" {
            return Ok(py.None().into_bound(py));
        }
        match kind {
            Type::Optional(inner) | Type::Patch(inner) => self.to_python_object(py, inner),
            Type::Integer | Type::Count => match text.parse::<i64>() {
                Ok(number) => number.into_bound_py_any(py),
                Err(_) => to_python(py, &self.parse_value()?),
            },
            Type::Time => {
                let time: Timestamp = serde_json::from_str(text).map_err(decode_error)?;
                to_datetime(py, time)
            }
            Type::List(inner) | Type::Elements(inner) | Type::Pages(inner) => {
                let list = PyList::empty(py);
                let elements: Vec<&RawValue> = serde_json::from_str(text).map_err(decode_error)?;
                for element in elements {
                    list.append(self.subslice(element).to_python_object(py, inner)?)?;
                }
                Ok(list.into_any())
            }
            Type::Map(inner) => {
                let dict = PyDict::new(py);
                self.for_each_field(|name, value| {
                    dict.set_item(name, self.subslice(value).to_python_object(py, inner)?)
                })?;
                Ok(dict.into_any())
            }
            Type::Record(record) => self.clone().into_model(py, *record),
            Type::OneOf(records) => {
                // The API's `type` is named `kind` in a normalized response.
                let kind = part(text.as_bytes(), "kind").map_err(|error| to_py_err(&error))?;
                let kind = kind.and_then(|kind| serde_json::from_slice::<String>(kind).ok());
                let found = records
                    .iter()
                    .find(|(name, _)| kind.as_deref() == Some(*name))
                    .or(records.last());
                match found {
                    Some((_, record)) => self.clone().into_model(py, *record),
                    None => to_python(py, &self.parse_value()?),
                }
            }
            _ => to_python(py, &self.parse_value()?),
        }
    }

    fn into_model<'py>(self, py: Python<'py>, record: RecordFn) -> PyResult<Bound<'py, PyAny>> {
        let class = import_client_package(py, record().module)?.getattr(record().name)?;
        class.call1((Model::new(record, self),))
    }

    /// Calls `visit` for each field of a JSON object.
    fn for_each_field(&self, visit: impl FnMut(&str, &RawValue) -> PyResult<()>) -> PyResult<()> {
        struct FieldVisitor<F>(F);
        impl<'de, F: FnMut(&str, &RawValue) -> PyResult<()>> Visitor<'de> for FieldVisitor<F> {
            type Value = PyResult<()>;

            fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str("an object")
            }

            fn visit_map<A: MapAccess<'de>>(
                mut self,
                mut map: A,
            ) -> Result<PyResult<()>, A::Error> {
                while let Some(name) = map.next_key_seed(FieldNameSeed)? {
                    let value: &RawValue = map.next_value()?;
                    if let Err(error) = self.0(&name, value) {
                        return Ok(Err(error));
                    }
                }
                Ok(Ok(()))
            }
        }
        serde_json::Deserializer::from_str(self.text())
            .deserialize_map(FieldVisitor(visit))
            .map_err(decode_error)?
    }
}

/// Deserializes a field name, borrowing from the JSON text when possible.
pub(crate) struct FieldNameSeed;

impl<'de> DeserializeSeed<'de> for FieldNameSeed {
    type Value = std::borrow::Cow<'de, str>;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Self::Value, D::Error> {
        struct Text;
        impl<'de> Visitor<'de> for Text {
            type Value = std::borrow::Cow<'de, str>;

            fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str("text")
            }

            fn visit_borrowed_str<E>(self, text: &'de str) -> Result<Self::Value, E> {
                Ok(text.into())
            }

            fn visit_str<E>(self, text: &str) -> Result<Self::Value, E> {
                Ok(text.to_owned().into())
            }
        }
        from.deserialize_str(Text)
    }
}

/// Builds the error for unparsable JSON. Responses are normalized on arrival, so this indicates a bug in the package.
pub(crate) fn decode_error(error: serde_json::Error) -> PyErr {
    to_py_err(&Error::decode("could not decode the response").with_source(error))
}

/// Returns the Python package that corresponds to a Rust client module.
fn import_client_package<'py>(
    py: Python<'py>,
    module: &str,
) -> PyResult<&'py Bound<'py, PyModule>> {
    static MAAS: PyOnceLock<Py<PyModule>> = PyOnceLock::new();
    static PALETTE: PyOnceLock<Py<PyModule>> = PyOnceLock::new();
    let (cell, name) = if module.starts_with("maas") {
        (&MAAS, "palette_maas.maas")
    } else {
        (&PALETTE, "palette_maas.palette")
    };
    let package = cell.get_or_try_init(py, || py.import(name).map(Bound::unbind))?;
    Ok(package.bind(py))
}

/// Builds the generic alias `Class[item]`, for use in Python type annotations.
pub(crate) fn generic_alias(
    class: &Bound<'_, PyType>,
    item: &Bound<'_, PyAny>,
) -> PyResult<Py<PyAny>> {
    let alias = class.py().import("types")?.getattr("GenericAlias")?;
    Ok(alias.call1((class, item))?.unbind())
}

/// An immutable object from an API response. `palette_maas/_model.py` adds the pure-Python methods.
#[pyclass(frozen, subclass, module = "palette_maas._native")]
pub(crate) struct Model {
    record: RecordFn,
    part: JsonSlice,
    places: Mutex<FieldRanges>,
    /// Cache of the list and model fields that have been converted, by field index.
    read: Mutex<Vec<(usize, Py<PyAny>)>>,
}

impl Model {
    fn new(record: RecordFn, part: JsonSlice) -> Self {
        Self {
            record,
            part,
            places: Mutex::default(),
            read: Mutex::default(),
        }
    }

    /// Returns the JSON text of the field at this index.
    fn field_json(&self, index: usize) -> PyResult<JsonSlice> {
        let mut places = self.places.lock().unwrap_or_else(PoisonError::into_inner);
        let found = places.find_field_range(self.part.text(), (self.record)(), index)?;
        let start = self.part.range.start;
        Ok(JsonSlice {
            text: Arc::clone(&self.part.text),
            range: start + found.start..start + found.end,
        })
    }

    fn cached_field<'py>(&self, py: Python<'py>, index: usize) -> Option<Bound<'py, PyAny>> {
        let all = self.read.lock().unwrap_or_else(PoisonError::into_inner);
        let (_, cached) = all.iter().find(|(place, _)| *place == index)?;
        Some(cached.bind(py).clone())
    }

    fn equals(this: &Bound<'_, Self>, other: &Bound<'_, Self>) -> PyResult<bool> {
        if !this.get_type().is(other.get_type()) {
            return Ok(false);
        }
        let this = this.get();
        let other = other.get();
        let own = &this.part;
        let theirs = &other.part;
        Ok(own.text() == theirs.text()
            || this.key_json()? == other.key_json()?
                && own.parse_value()? == theirs.parse_value()?)
    }

    /// Returns the JSON text of the field that uniquely identifies the object, if the model has such a field.
    fn key_json(&self) -> PyResult<Option<String>> {
        let record = (self.record)();
        let mut fields = record.fields.iter();
        let index = fields.position(|field| record.key == Some(field.name));
        let key = index.map(|index| self.field_json(index)).transpose()?;
        Ok(key.map(|key| key.text().to_owned()))
    }

    /// Returns all fields as JSON.
    pub(crate) fn to_json_value(&self) -> PyResult<Value> {
        self.part.parse_value()
    }

    /// Returns a reference to this object for use as an argument: its kinds, key and numeric fields. An object without
    /// a key is returned whole.
    pub(crate) fn to_reference_json(&self) -> PyResult<Value> {
        let record = (self.record)();
        let mut reference = Map::from_iter([(KIND.to_owned(), record.kinds().into())]);
        let Some(key) = record.key else {
            if let Value::Object(mut whole) = self.to_json_value()? {
                reference.append(&mut whole);
            }
            return Ok(reference.into());
        };
        let number = record.tag.map(|(_, number)| number);
        for path in ["id", key].into_iter().chain(number) {
            let found =
                part(self.part.text().as_bytes(), path).map_err(|error| to_py_err(&error))?;
            if let Some(found) = found {
                put(
                    &mut reference,
                    path,
                    serde_json::from_slice(found).map_err(decode_error)?,
                );
            }
        }
        Ok(reference.into())
    }
}

/// Whether to cache a field of this type, because it is immutable and slow to convert.
fn should_cache(kind: &Type) -> bool {
    let is_model = |kind: &Type| matches!(kind.required().0, Type::Record(_) | Type::OneOf(_));
    match kind.required().0 {
        Type::List(inner) => is_model(inner),
        own => is_model(own),
    }
}

#[pymethods]
impl Model {
    /// Creates an instance of a generated model class.
    #[new]
    fn of(model: &Bound<'_, PyAny>) -> PyResult<Self> {
        match model.cast::<Self>() {
            Ok(model) => Ok(Self::new(model.get().record, model.get().part.clone())),
            Err(_) => Err(PyTypeError::new_err(
                "models cannot be constructed directly; use from_dict()",
            )),
        }
    }

    /// Returns the value of the named field.
    fn _get<'py>(&self, py: Python<'py>, name: &str) -> PyResult<Bound<'py, PyAny>> {
        let known = (self.record)().fields;
        let Some(index) = known.iter().position(|field| field.name == name) else {
            let property = maas_client::properties::find((self.record)().name, name)
                .or_else(|| palette_client::properties::find((self.record)().name, name));
            let property = property
                .ok_or_else(|| PyAttributeError::new_err(format!("unknown field {name}")))?;
            let value = property
                .read(self.part.text())
                .map_err(|error| to_py_err(&error))?;
            return JsonSlice::from(value.into_boxed_str()).to_python_object(py, &property.kind);
        };

        let read = || {
            self.field_json(index)?
                .to_python_object(py, &known[index].kind)
        };
        if !should_cache(&known[index].kind) {
            return read();
        }

        let value = match self.cached_field(py, index) {
            Some(cached) => cached,
            None => {
                let value = read()?;
                let mut all = self.read.lock().unwrap_or_else(PoisonError::into_inner);
                all.push((index, value.clone().unbind()));
                value
            }
        };

        // Return a copy, so that the caller cannot modify the cached list.
        match value.cast::<PyList>() {
            Ok(list) => Ok(list.get_slice(0, list.len()).into_any()),
            Err(_) => Ok(value),
        }
    }

    /// Returns the object's name, if the name is its unique key.
    fn _name(&self) -> PyResult<Option<String>> {
        if (self.record)().key != Some("name") {
            return Ok(None);
        }
        let name = part(self.part.text().as_bytes(), "name").map_err(|error| to_py_err(&error))?;
        name.map(|name| serde_json::from_slice(name).map_err(decode_error))
            .transpose()
    }

    /// Returns what to use instead of an attribute that the model lacks, such as a method of its handle.
    fn _advice(&self, name: &str) -> Option<String> {
        let record = (self.record)();
        let call = if record.module.starts_with("maas") {
            suggest_for_model::<maas_client::Client>(record, name)
        } else if let Some(advice) = palette_client::guesses::for_attribute(record, name) {
            return Some(advice.to_string());
        } else {
            suggest_for_model::<palette_client::Client>(record, name)
        };
        Some(format!("use {}", call?))
    }

    /// The names of the fields that may grant access.
    fn _sensitive_names(&self) -> Vec<&'static str> {
        let fields = (self.record)().fields.iter();
        fields
            .filter(|field| field.sensitive)
            .map(|field| field.name)
            .collect()
    }

    /// The names of all fields.
    fn _names(&self) -> Vec<&'static str> {
        (self.record)()
            .fields
            .iter()
            .map(|field| field.name)
            .collect()
    }

    /// Response fields that this version of the package does not recognize, unchanged.
    #[getter]
    fn extra<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyDict>> {
        let known = (self.record)().fields;
        let extra = PyDict::new(py);
        self.part.for_each_field(|name, value| {
            if known.iter().all(|field| field.name != name) {
                extra.set_item(
                    name,
                    to_python(py, &self.part.subslice(value).parse_value()?)?,
                )?;
            }
            Ok(())
        })?;
        Ok(extra)
    }

    /// Returns all fields as a JSON-serializable dict. Timestamps become strings and nested models become dicts.
    fn to_dict<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        parse_plain_data(py, self.part.text())
    }

    /// Returns all fields as JSON text.
    fn to_json(&self) -> &str {
        self.part.text()
    }

    /// Creates a model from a dict, such as the result of `to_dict()`.
    #[classmethod]
    fn from_dict<'py>(
        cls: &Bound<'py, PyType>,
        fields: &Bound<'py, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        Self::from_json(cls, &python_to_json(fields, "")?.to_string())
    }

    /// Creates a model from JSON text.
    #[classmethod]
    fn from_json<'py>(cls: &Bound<'py, PyType>, text: &str) -> PyResult<Bound<'py, PyAny>> {
        let Some(record) = record_of_class(cls)? else {
            return Err(PyTypeError::new_err(format!(
                "{} is not a model class",
                cls.name()?
            )));
        };
        let text =
            normal(&Type::Record(record), text.as_bytes()).map_err(|error| to_py_err(&error))?;
        cls.call1((Self::new(record, text.into_boxed_str().into()),))
    }

    /// Compares models by their fields. A model that is identified by name also equals its name and sorts by it.
    fn __richcmp__<'py>(
        slf: &Bound<'py, Self>,
        other: &Bound<'py, PyAny>,
        operator: CompareOp,
    ) -> PyResult<Bound<'py, PyAny>> {
        let py = slf.py();
        let model = other.cast::<Self>();
        let text = other.cast::<PyString>();
        if let (CompareOp::Eq | CompareOp::Ne, Ok(model)) = (operator, &model) {
            let order = if Self::equals(slf, model)? {
                Ordering::Equal
            } else {
                Ordering::Less
            };
            return operator.matches(order).into_bound_py_any(py);
        }
        let theirs = match (model, text) {
            (Ok(model), _) => model.get()._name()?,
            (_, Ok(text)) => Some(text.to_string()),
            _ => None,
        };
        match (slf.get()._name()?, theirs) {
            (Some(own), Some(theirs)) => operator.matches(own.cmp(&theirs)).into_bound_py_any(py),
            _ => Ok(py.NotImplemented().into_bound(py)),
        }
    }

    /// Hashes the model's key, so that equal objects have equal hashes.
    fn __hash__(slf: &Bound<'_, Self>) -> PyResult<isize> {
        if let Some(name) = slf.get()._name()? {
            return name.into_bound_py_any(slf.py())?.hash();
        }
        if (slf.get().record)().key.is_none() {
            return Err(PyTypeError::new_err(format!(
                "unhashable type: '{}'",
                slf.get_type().name()?
            )));
        }
        let reference = slf.get().to_reference_json()?.to_string();
        reference.into_bound_py_any(slf.py())?.hash()
    }

    fn __copy__(slf: Py<Self>) -> Py<Self> {
        slf
    }

    fn __deepcopy__(slf: Py<Self>, _memo: &Bound<'_, PyAny>) -> Py<Self> {
        slf
    }

    fn __reduce__<'py>(
        slf: &Bound<'py, Self>,
    ) -> PyResult<(Bound<'py, PyAny>, Bound<'py, PyTuple>)> {
        let text = PyTuple::new(slf.py(), [slf.get().to_json()])?;
        Ok((slf.get_type().getattr("from_json")?, text))
    }
}

/// Returns the field definitions of a generated model class.
fn record_of_class(class: &Bound<'_, PyType>) -> PyResult<Option<RecordFn>> {
    let module = class.module()?.to_string();
    let name = class.name()?.to_string();
    Ok(if module.starts_with("palette_maas.maas.") {
        find_record::<maas_client::Client>(&name)
    } else {
        find_record::<palette_client::Client>(&name)
    })
}

/// Searches the response types of all calls for the named record.
fn find_record<A: Api>(name: &str) -> Option<RecordFn> {
    let calls = A::BLOCKS.iter().flat_map(|block| block.calls);
    let mut open: Vec<Type> = calls.map(|entry| entry.definition.answer).collect();
    let mut seen = BTreeSet::new();
    while let Some(kind) = open.pop() {
        match kind {
            Type::Optional(inner)
            | Type::Patch(inner)
            | Type::List(inner)
            | Type::Elements(inner)
            | Type::Pages(inner)
            | Type::Map(inner) => open.push(*inner),
            Type::OneOf(records) => {
                open.extend(records.iter().map(|(_, record)| Type::Record(*record)));
            }
            Type::Record(record) if record().name == name => return Some(record),
            Type::Record(record) if seen.insert(record().name) => {
                open.extend(record().fields.iter().map(|field: &Field| field.kind));
            }
            _ => {}
        }
    }
    None
}

/// Returns the update options that match a Palette node pool's current settings. An update replaces the whole pool.
#[pyfunction]
pub(crate) fn node_pool_options<'py>(
    py: Python<'py>,
    pool: &Bound<'py, Model>,
) -> PyResult<Bound<'py, PyAny>> {
    let pool: palette_client::NodePool =
        serde_json::from_str(pool.get().part.text()).map_err(decode_error)?;
    let mut options = CallArgs::new();
    options.put("options", &pool.to_options());
    to_python(py, options.values())
}
