//! Converts JSON text to dicts and lists, without a tree in between.

use std::borrow::Cow;
use std::sync::Mutex;

use pyo3::{
    IntoPyObjectExt,
    prelude::*,
    types::{PyDict, PyList, PyString},
};
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};

use crate::model::{FieldNameSeed, decode_error};

/// Users' keys and values must not grow the cache without limit.
const MAX_SHAPES: usize = 256;
const MAX_CACHED_KEYS: usize = 256;
const STRING_SLOTS: usize = 1024;
const MAX_CACHED_BYTES: usize = 64;

/// Keys are sorted, and interned so that a long list stores each only once.
pub(crate) fn parse_plain_data<'py>(py: Python<'py>, text: &str) -> PyResult<Bound<'py, PyAny>> {
    static CACHE: Mutex<Cache> = Mutex::new(Cache::EMPTY);
    // A finalizer can run in the middle of a conversion, and let in another thread. Waiting for the lock could deadlock.
    let (mut shared, mut own) = (CACHE.try_lock(), Cache::EMPTY);
    let mut converter = Converter {
        py,
        cache: shared.as_deref_mut().unwrap_or(&mut own),
        keys: Vec::new(),
        values: Vec::new(),
    };

    let mut json = serde_json::Deserializer::from_str(text);
    converter.deserialize(&mut json).map_err(decode_error)
}

/// What the objects of a long list have in common.
struct Cache {
    shapes: Vec<Shape>,
    /// The last short value with each hash. The garbage collector visits every value, which is faster if they are shared.
    strings: Vec<Option<(Box<str>, Py<PyString>)>>,
}

impl Cache {
    const EMPTY: Self = Self {
        shapes: Vec::new(),
        strings: Vec::new(),
    };

    fn string<'py>(&mut self, py: Python<'py>, text: &str) -> Bound<'py, PyString> {
        if text.len() > MAX_CACHED_BYTES {
            return PyString::new(py, text);
        }
        if self.strings.is_empty() {
            self.strings.resize_with(STRING_SLOTS, || None);
        }

        let hash = text.bytes().fold(0_usize, |hash, byte| {
            hash.wrapping_mul(31).wrapping_add(byte.into())
        });
        match &mut self.strings[hash % STRING_SLOTS] {
            Some((known, string)) if **known == *text => string.bind(py).clone(),
            slot => {
                let string = PyString::new(py, text);
                *slot = Some((text.into(), string.clone().unbind()));
                string
            }
        }
    }

    fn dict<'py>(
        &mut self,
        py: Python<'py>,
        keys: &[Cow<'_, str>],
        values: &[Bound<'py, PyAny>],
    ) -> PyResult<Bound<'py, PyDict>> {
        if let Some(shape) = self.shapes.iter().find(|shape| shape.has_keys(keys)) {
            return shape.fill(py, values);
        }

        let shape = Shape::new(py, keys)?;
        let dict = shape.fill(py, values);
        if self.shapes.len() == MAX_SHAPES {
            self.shapes.clear();
        }
        if keys.len() <= MAX_CACHED_KEYS {
            self.shapes.push(shape);
        }
        dict
    }
}

/// The keys that many objects have in common. They are sorted and interned only once.
struct Shape {
    /// In the order of the text.
    keys: Vec<(Box<str>, Py<PyString>)>,
    /// Has the keys in sorted order. A copy of it needs no resizing.
    template: Py<PyDict>,
}

impl Shape {
    fn new(py: Python<'_>, keys: &[Cow<'_, str>]) -> PyResult<Self> {
        let intern = |key: &Cow<'_, str>| (key.as_ref().into(), PyString::intern(py, key).unbind());
        let keys: Vec<(Box<str>, _)> = keys.iter().map(intern).collect();
        let mut sorted: Vec<_> = keys.iter().collect();
        sorted.sort_by_key(|(text, _)| text);

        let template = PyDict::new(py);
        for (_, key) in sorted {
            template.set_item(key, py.None())?;
        }
        Ok(Self {
            keys,
            template: template.unbind(),
        })
    }

    fn has_keys(&self, keys: &[Cow<'_, str>]) -> bool {
        self.keys.len() == keys.len()
            && self
                .keys
                .iter()
                .zip(keys)
                .all(|((own, _), key)| **own == **key)
    }

    fn fill<'py>(
        &self,
        py: Python<'py>,
        values: &[Bound<'py, PyAny>],
    ) -> PyResult<Bound<'py, PyDict>> {
        let dict = self.template.bind(py).copy()?;
        for ((_, key), value) in self.keys.iter().zip(values) {
            dict.set_item(key.bind(py), value)?;
        }
        Ok(dict)
    }
}

struct Converter<'a, 'de, 'py> {
    py: Python<'py>,
    cache: &'a mut Cache,
    /// The entries of the objects that have begun and not ended, innermost last.
    keys: Vec<Cow<'de, str>>,
    values: Vec<Bound<'py, PyAny>>,
}

impl<'py> Converter<'_, '_, 'py> {
    fn convert<E: Error>(&self, value: impl IntoPyObject<'py>) -> Result<Bound<'py, PyAny>, E> {
        value.into_bound_py_any(self.py).map_err(E::custom)
    }
}

impl<'de, 'py> DeserializeSeed<'de> for &mut Converter<'_, 'de, 'py> {
    type Value = Bound<'py, PyAny>;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Self::Value, D::Error> {
        from.deserialize_any(self)
    }
}

impl<'de, 'py> Visitor<'de> for &mut Converter<'_, 'de, 'py> {
    type Value = Bound<'py, PyAny>;

    fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E: Error>(self) -> Result<Self::Value, E> {
        self.convert(self.py.None())
    }

    fn visit_bool<E: Error>(self, value: bool) -> Result<Self::Value, E> {
        self.convert(value)
    }

    fn visit_i64<E: Error>(self, value: i64) -> Result<Self::Value, E> {
        self.convert(value)
    }

    fn visit_u64<E: Error>(self, value: u64) -> Result<Self::Value, E> {
        self.convert(value)
    }

    fn visit_f64<E: Error>(self, value: f64) -> Result<Self::Value, E> {
        self.convert(value)
    }

    fn visit_str<E: Error>(self, value: &str) -> Result<Self::Value, E> {
        Ok(self.cache.string(self.py, value).into_any())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Self::Value, A::Error> {
        let list = PyList::empty(self.py);
        while let Some(item) = items.next_element_seed(&mut *self)? {
            list.append(item).map_err(A::Error::custom)?;
        }
        Ok(list.into_any())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let start = self.keys.len();
        while let Some(key) = map.next_key_seed(FieldNameSeed)? {
            let value = map.next_value_seed(&mut *self)?;
            self.keys.push(key);
            self.values.push(value);
        }

        let dict = self
            .cache
            .dict(self.py, &self.keys[start..], &self.values[start..]);
        self.keys.truncate(start);
        self.values.truncate(start);
        dict.map(Bound::into_any).map_err(A::Error::custom)
    }
}
