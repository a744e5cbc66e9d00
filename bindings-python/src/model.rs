//! What servers sent: one native class for all models, over the answer's text.
//!
//! A field becomes a Python object when it is touched. What lies within a model shares its text.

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
use sdk_transport::{
    Error,
    definition::{Api, Field, Given, KIND, Record, Type, normal, part, put},
};
use serde::{
    Deserializer,
    de::{DeserializeSeed, MapAccess, Visitor},
};
use serde_json::{Map, Value, value::RawValue};

use crate::{
    data::{datetime, plain, plain_data},
    elsewhere,
    error::raise,
    places::Places,
};

/// The description of a model.
pub(crate) type Described = fn() -> &'static Record;

/// A value within an answer's text, which is in normal form.
#[derive(Clone)]
pub(crate) struct Part {
    text: Arc<Box<str>>,
    range: Range<usize>,
}

impl From<Box<str>> for Part {
    fn from(text: Box<str>) -> Self {
        Self {
            range: 0..text.len(),
            text: Arc::new(text),
        }
    }
}

impl Part {
    pub(crate) fn text(&self) -> &str {
        self.text.get(self.range.clone()).unwrap_or_default()
    }

    /// A part of this part's own text.
    fn within(&self, inner: &RawValue) -> Self {
        let inner = inner.get();
        let start = inner.as_ptr() as usize - self.text.as_ptr() as usize;
        Self {
            text: Arc::clone(&self.text),
            range: start..start + inner.len(),
        }
    }

    fn value(&self) -> PyResult<Value> {
        serde_json::from_str(self.text()).map_err(unreadable)
    }

    /// The Python object of a value of this type.
    pub(crate) fn read<'py>(&self, py: Python<'py>, kind: &Type) -> PyResult<Bound<'py, PyAny>> {
        let text = self.text();
        if text == "null" {
            return Ok(py.None().into_bound(py));
        }
        match kind {
            Type::Optional(inner) | Type::Patch(inner) => self.read(py, inner),
            Type::Integer | Type::Count => match text.parse::<i64>() {
                Ok(number) => number.into_bound_py_any(py),
                Err(_) => plain(py, &self.value()?),
            },
            Type::Time => {
                let time: Timestamp = serde_json::from_str(text).map_err(unreadable)?;
                datetime(py, time)
            }
            Type::List(inner) | Type::Elements(inner) | Type::Pages(inner) => {
                let list = PyList::empty(py);
                let elements: Vec<&RawValue> = serde_json::from_str(text).map_err(unreadable)?;
                for element in elements {
                    list.append(self.within(element).read(py, inner)?)?;
                }
                Ok(list.into_any())
            }
            Type::Map(inner) => {
                let dict = PyDict::new(py);
                self.each(|name, value| dict.set_item(name, self.within(value).read(py, inner)?))?;
                Ok(dict.into_any())
            }
            Type::Record(record) => self.clone().model(py, *record),
            Type::OneOf(records) => {
                let kind = part(text.as_bytes(), "type").map_err(|error| raise(&error))?;
                let kind = kind.and_then(|kind| serde_json::from_slice::<String>(kind).ok());
                let found = records
                    .iter()
                    .find(|(name, _)| kind.as_deref() == Some(*name))
                    .or(records.last());
                match found {
                    Some((_, record)) => self.clone().model(py, *record),
                    None => plain(py, &self.value()?),
                }
            }
            _ => plain(py, &self.value()?),
        }
    }

    fn model<'py>(self, py: Python<'py>, record: Described) -> PyResult<Bound<'py, PyAny>> {
        let class = package(py, record().module)?.getattr(record().name)?;
        class.call1((Model::new(record, self),))
    }

    /// Goes through the fields of an object.
    fn each(&self, see: impl FnMut(&str, &RawValue) -> PyResult<()>) -> PyResult<()> {
        struct Fields<F>(F);
        impl<'de, F: FnMut(&str, &RawValue) -> PyResult<()>> Visitor<'de> for Fields<F> {
            type Value = PyResult<()>;

            fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str("an object")
            }

            fn visit_map<A: MapAccess<'de>>(
                mut self,
                mut map: A,
            ) -> Result<PyResult<()>, A::Error> {
                while let Some(name) = map.next_key_seed(Name)? {
                    let value: &RawValue = map.next_value()?;
                    if let Err(error) = self.0(&name, value) {
                        return Ok(Err(error));
                    }
                }
                Ok(Ok(()))
            }
        }
        serde_json::Deserializer::from_str(self.text())
            .deserialize_map(Fields(see))
            .map_err(unreadable)?
    }
}

/// A name that is borrowed from the text where it can be.
struct Name;

impl<'de> DeserializeSeed<'de> for Name {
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

/// Answers are put into normal form when they arrive, so this is a fault of the package.
pub(crate) fn unreadable(error: serde_json::Error) -> PyErr {
    raise(&Error::decode("the answer cannot be read").with_source(error))
}

/// The Python package of a Rust module's API.
fn package<'py>(py: Python<'py>, module: &str) -> PyResult<&'py Bound<'py, PyModule>> {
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

/// `Class[item]`, for annotations.
pub(crate) fn generic(class: &Bound<'_, PyType>, item: &Bound<'_, PyAny>) -> PyResult<Py<PyAny>> {
    let alias = class.py().import("types")?.getattr("GenericAlias")?;
    Ok(alias.call1((class, item))?.unbind())
}

/// What a server sent. It never changes; `palette_maas/_model.py` adds what needs no Rust.
#[pyclass(frozen, subclass, module = "palette_maas._native")]
pub(crate) struct Model {
    record: Described,
    part: Part,
    places: Mutex<Places>,
    /// The lists and models among the fields that were read already, by their places in the record.
    read: Mutex<Vec<(usize, Py<PyAny>)>>,
}

impl Model {
    fn new(record: Described, part: Part) -> Self {
        Self {
            record,
            part,
            places: Mutex::default(),
            read: Mutex::default(),
        }
    }

    /// The text of the record's field at this place.
    fn field(&self, index: usize) -> PyResult<Part> {
        let mut places = self.places.lock().unwrap_or_else(PoisonError::into_inner);
        let found = places.find(self.part.text(), (self.record)(), index)?;
        let start = self.part.range.start;
        Ok(Part {
            text: Arc::clone(&self.part.text),
            range: start + found.start..start + found.end,
        })
    }

    fn kept<'py>(&self, py: Python<'py>, index: usize) -> Option<Bound<'py, PyAny>> {
        let all = self.read.lock().unwrap_or_else(PoisonError::into_inner);
        let (_, kept) = all.iter().find(|(place, _)| *place == index)?;
        Some(kept.bind(py).clone())
    }

    fn equals(this: &Bound<'_, Self>, other: &Bound<'_, Self>) -> PyResult<bool> {
        if !this.get_type().is(other.get_type()) {
            return Ok(false);
        }
        let (this, other) = (this.get(), other.get());
        let (own, theirs) = (&this.part, &other.part);
        Ok(own.text() == theirs.text()
            || this.key()? == other.key()? && own.value()? == theirs.value()?)
    }

    /// The text of the field that is the key, if it is one: other keys, other objects.
    fn key(&self) -> PyResult<Option<String>> {
        let record = (self.record)();
        let mut fields = record.fields.iter();
        let index = fields.position(|field| record.key == Some(field.name));
        let key = index.map(|index| self.field(index)).transpose()?;
        Ok(key.map(|key| key.text().to_owned()))
    }

    /// All fields.
    pub(crate) fn whole(&self) -> PyResult<Value> {
        self.part.value()
    }

    /// What refers to this object in a call: its kinds, its key and its numbers. What has no key comes whole.
    pub(crate) fn reference(&self) -> PyResult<Value> {
        let record = (self.record)();
        let mut reference = Map::from_iter([(KIND.to_owned(), record.kinds().into())]);
        let Some(key) = record.key else {
            if let Value::Object(mut whole) = self.whole()? {
                reference.append(&mut whole);
            }
            return Ok(reference.into());
        };
        let number = record.tag.map(|(_, number)| number);
        for path in ["id", key].into_iter().chain(number) {
            let found = part(self.part.text().as_bytes(), path).map_err(|error| raise(&error))?;
            if let Some(found) = found {
                put(
                    &mut reference,
                    path,
                    serde_json::from_slice(found).map_err(unreadable)?,
                );
            }
        }
        Ok(reference.into())
    }
}

/// Whether reading a field anew takes long, and its parts never change.
fn is_worth_keeping(kind: &Type) -> bool {
    let is_model = |kind: &Type| matches!(kind.required().0, Type::Record(_) | Type::OneOf(_));
    match kind.required().0 {
        Type::List(inner) => is_model(inner),
        own => is_model(own),
    }
}

#[pymethods]
impl Model {
    /// Makes an object of a generated class.
    #[new]
    fn of(model: &Bound<'_, PyAny>) -> PyResult<Self> {
        match model.cast::<Self>() {
            Ok(model) => Ok(Self::new(model.get().record, model.get().part.clone())),
            Err(_) => Err(PyTypeError::new_err(
                "models come out of answers; from_dict() makes one of plain data",
            )),
        }
    }

    /// The field of this name.
    fn _get<'py>(&self, py: Python<'py>, name: &str) -> PyResult<Bound<'py, PyAny>> {
        let known = (self.record)().fields;
        let Some(index) = known.iter().position(|field| field.name == name) else {
            return Err(PyAttributeError::new_err(format!(
                "there is no field {name}"
            )));
        };
        let read = || self.field(index)?.read(py, &known[index].kind);
        if !is_worth_keeping(&known[index].kind) {
            return read();
        }
        let value = match self.kept(py, index) {
            Some(kept) => kept,
            None => {
                let value = read()?;
                let mut all = self.read.lock().unwrap_or_else(PoisonError::into_inner);
                all.push((index, value.clone().unbind()));
                value
            }
        };
        // The program may change its list, but not this object.
        match value.cast::<PyList>() {
            Ok(list) => Ok(list.get_slice(0, list.len()).into_any()),
            Err(_) => Ok(value),
        }
    }

    /// The name, if it is the key: whoever says the name means this object.
    fn _name(&self) -> PyResult<Option<String>> {
        if (self.record)().key != Some("name") {
            return Ok(None);
        }
        let name = part(self.part.text().as_bytes(), "name").map_err(|error| raise(&error))?;
        name.map(|name| serde_json::from_slice(name).map_err(unreadable))
            .transpose()
    }

    /// How a call of this name is written that is about this object.
    fn _elsewhere(&self, function: &str) -> Option<String> {
        let record = (self.record)();
        if record.module.starts_with("maas") {
            elsewhere::of_object::<maas_client::Client>(record, function)
        } else {
            elsewhere::of_object::<palette_client::Client>(record, function)
        }
    }

    /// The names of all fields.
    fn _names(&self) -> Vec<&'static str> {
        (self.record)()
            .fields
            .iter()
            .map(|field| field.name)
            .collect()
    }

    /// Fields that this version does not know, as they came.
    #[getter]
    fn extra<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyDict>> {
        let known = (self.record)().fields;
        let extra = PyDict::new(py);
        self.part.each(|name, value| {
            if known.iter().all(|field| field.name != name) {
                extra.set_item(name, plain(py, &self.part.within(value).value()?)?)?;
            }
            Ok(())
        })?;
        Ok(extra)
    }

    /// All fields as plain data, which `json.dumps` takes: times are text, models dicts.
    fn to_dict<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        plain(py, &self.part.value()?)
    }

    /// The same as JSON text.
    fn to_json(&self) -> &str {
        self.part.text()
    }

    /// Makes a model of plain data, such as `to_dict()` gives.
    #[classmethod]
    fn from_dict<'py>(
        cls: &Bound<'py, PyType>,
        fields: &Bound<'py, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        Self::from_json(cls, &plain_data(fields, "")?.to_string())
    }

    /// Makes a model of JSON text.
    #[classmethod]
    fn from_json<'py>(cls: &Bound<'py, PyType>, text: &str) -> PyResult<Bound<'py, PyAny>> {
        let Some(record) = described(cls)? else {
            return Err(PyTypeError::new_err(format!("{} is no model", cls.name()?)));
        };
        let text = normal(&Type::Record(record), text.as_bytes()).map_err(|error| raise(&error))?;
        cls.call1((Self::new(record, text.into_boxed_str().into()),))
    }

    /// Objects with the same fields are equal. What is known by its name also equals it, and is sorted by it.
    fn __richcmp__<'py>(
        slf: &Bound<'py, Self>,
        other: &Bound<'py, PyAny>,
        operator: CompareOp,
    ) -> PyResult<Bound<'py, PyAny>> {
        let py = slf.py();
        let (model, text) = (other.cast::<Self>(), other.cast::<PyString>());
        if let (CompareOp::Eq | CompareOp::Ne, Ok(model)) = (operator, &model) {
            let order = match Self::equals(slf, model)? {
                true => Ordering::Equal,
                false => Ordering::Less,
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

    /// That of its key: equal objects have the same.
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
        let reference = slf.get().reference()?.to_string();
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

/// The description of a generated class.
fn described(class: &Bound<'_, PyType>) -> PyResult<Option<Described>> {
    let (module, name) = (class.module()?.to_string(), class.name()?.to_string());
    Ok(if module.starts_with("palette_maas.maas.") {
        search::<maas_client::Client>(&name)
    } else {
        search::<palette_client::Client>(&name)
    })
}

/// Goes through all answers for the record of this name.
fn search<A: Api>(name: &str) -> Option<Described> {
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

/// The options that leave a node pool of Palette as it is: an update replaces the whole pool.
#[pyfunction]
pub(crate) fn node_pool_options<'py>(
    py: Python<'py>,
    pool: &Bound<'py, Model>,
) -> PyResult<Bound<'py, PyAny>> {
    let pool: palette_client::NodePool =
        serde_json::from_str(pool.get().part.text()).map_err(unreadable)?;
    let mut options = Given::new();
    options.put("options", &pool.to_options());
    plain(py, options.values())
}
