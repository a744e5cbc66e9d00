//! The list that API calls return. Items are converted to Python objects on access.

use std::sync::{
    Arc,
    atomic::{AtomicUsize, Ordering},
};

use pyo3::{
    exceptions::PyIndexError,
    prelude::*,
    types::{PyList, PySlice, PyTuple, PyType},
};
use sdk_transport::definition::Type;

use crate::{error::exception, model::Part};

/// How many items `repr` shows of a long list, and the maximum length of a list that is shown in full.
const SHOWN: usize = 5;
const SHORT: usize = 10;

struct Items {
    kind: Type,
    parts: Vec<Part>,
}

impl Items {
    fn get<'py>(&self, py: Python<'py>, index: usize) -> PyResult<Bound<'py, PyAny>> {
        match self.parts.get(index) {
            Some(part) => part.read(py, &self.kind),
            None => Err(PyIndexError::new_err("list index out of range")),
        }
    }
}

/// The sequence of items that a list call returns.
///
/// An item that cannot be decoded is omitted. `unreadable` has an error for each omitted item, with its position and
/// the reason.
#[pyclass(frozen, sequence, module = "palette_maas")]
pub(crate) struct List {
    items: Arc<Items>,
    unreadable: Py<PyList>,
}

impl List {
    /// Creates a list from items of one type, given as normalized JSON text.
    pub(crate) fn new(
        py: Python<'_>,
        kind: Type,
        items: Vec<Box<str>>,
        unreadable: &[sdk_transport::Error],
    ) -> PyResult<Self> {
        let errors = PyList::empty(py);
        for error in unreadable {
            errors.append(exception(py, error)?)?;
        }
        let parts = items.into_iter().map(Part::from).collect();
        Ok(Self {
            items: Arc::new(Items { kind, parts }),
            unreadable: errors.unbind(),
        })
    }

    fn to_list<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyList>> {
        let list = PyList::empty(py);
        for index in 0..self.__len__() {
            list.append(self.items.get(py, index)?)?;
        }
        Ok(list)
    }
}

#[pymethods]
impl List {
    fn __len__(&self) -> usize {
        self.items.parts.len()
    }

    fn __getitem__<'py>(
        &self,
        py: Python<'py>,
        index: &Bound<'py, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let len = isize::try_from(self.__len__())?;
        if let Ok(slice) = index.cast::<PySlice>() {
            let range = slice.indices(len)?;
            let list = PyList::empty(py);
            let mut at = range.start;
            for _ in 0..range.slicelength {
                list.append(self.items.get(py, usize::try_from(at)?)?)?;
                at += range.step;
            }
            return Ok(list.into_any());
        }
        let at: isize = index.extract()?;
        let at = if at < 0 { at + len } else { at };
        match usize::try_from(at) {
            Ok(at) => self.items.get(py, at),
            Err(_) => Err(PyIndexError::new_err("list index out of range")),
        }
    }

    fn __iter__(&self) -> ListIterator {
        ListIterator {
            items: Arc::clone(&self.items),
            next: AtomicUsize::new(0),
        }
    }

    fn __contains__(&self, py: Python<'_>, item: &Bound<'_, PyAny>) -> PyResult<bool> {
        self.to_list(py)?.contains(item)
    }

    fn __eq__(&self, py: Python<'_>, other: &Bound<'_, PyAny>) -> PyResult<bool> {
        let other = match (other.cast::<Self>(), other.cast::<PyList>()) {
            (Ok(other), _) => other.get().to_list(py)?,
            (_, Ok(other)) => other.clone(),
            _ => return Ok(false),
        };
        self.to_list(py)?.eq(other)
    }

    fn __concat__<'py>(
        &self,
        py: Python<'py>,
        other: &Bound<'py, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let list = self.to_list(py)?;
        list.call_method1("extend", (other,))?;
        Ok(list.into_any())
    }

    fn __repr__(&self, py: Python<'_>) -> PyResult<String> {
        let count = self.__len__();
        let shown = if count > SHORT { SHOWN } else { count };
        let mut parts = Vec::new();
        for index in 0..shown {
            parts.push(self.items.get(py, index)?.repr()?.to_string());
        }
        if shown < count {
            parts.push(format!("… {count} in all"));
        }
        let unreadable = self.unreadable.bind(py).len();
        if unreadable > 0 {
            parts.push(format!("… {unreadable} unreadable"));
        }
        Ok(format!("[{}]", parts.join(", ")))
    }

    /// Returns the index of the first item that equals `value`.
    fn index(&self, py: Python<'_>, value: &Bound<'_, PyAny>) -> PyResult<usize> {
        self.to_list(py)?.index(value)
    }

    /// Returns the number of items that equal `value`.
    fn count(&self, py: Python<'_>, value: &Bound<'_, PyAny>) -> PyResult<usize> {
        let count = self.to_list(py)?.call_method1("count", (value,))?;
        count.extract()
    }

    /// One error for each item in the response that could not be decoded.
    #[getter]
    fn unreadable<'py>(&self, py: Python<'py>) -> Bound<'py, PyList> {
        self.unreadable.bind(py).clone()
    }

    /// Pickles as a plain list of its elements.
    fn __reduce__<'py>(
        &self,
        py: Python<'py>,
    ) -> PyResult<(Bound<'py, PyType>, Bound<'py, PyTuple>)> {
        let elements = PyTuple::new(py, [self.to_list(py)?])?;
        Ok((py.get_type::<PyList>(), elements))
    }

    /// Returns the schema that pydantic uses to validate and serialize this type.
    #[classmethod]
    fn __get_pydantic_core_schema__<'py>(
        cls: &Bound<'py, PyType>,
        source: &Bound<'py, PyAny>,
        handler: &Bound<'py, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let module = cls.py().import("palette_maas._pydantic")?;
        module.call_method1("of_list", (source, handler))
    }

    #[classmethod]
    #[pyo3(signature = (item, /))]
    fn __class_getitem__(cls: &Bound<'_, PyType>, item: &Bound<'_, PyAny>) -> PyResult<Py<PyAny>> {
        crate::model::generic(cls, item)
    }
}

/// An iterator over a list.
#[pyclass(frozen, module = "palette_maas._native")]
pub(crate) struct ListIterator {
    items: Arc<Items>,
    next: AtomicUsize,
}

#[pymethods]
impl ListIterator {
    fn __iter__(slf: Py<Self>) -> Py<Self> {
        slf
    }

    fn __next__<'py>(&self, py: Python<'py>) -> PyResult<Option<Bound<'py, PyAny>>> {
        let index = self.next.fetch_add(1, Ordering::Relaxed);
        if index < self.items.parts.len() {
            self.items.get(py, index).map(Some)
        } else {
            Ok(None)
        }
    }
}
