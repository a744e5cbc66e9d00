//! Builds the `palette_maas.List` that API calls return.

use pyo3::{prelude::*, types::PyList};
use sdk_transport::{Error, definition::Type};

use crate::{error::build_exception, model::JsonSlice};

/// Creates a list from items of one type, given as normalized JSON text. A model decodes its fields on access.
pub(crate) fn new_list<'py>(
    py: Python<'py>,
    kind: Type,
    items: Vec<Box<str>>,
    unreadable: &[Error],
) -> PyResult<Bound<'py, PyAny>> {
    let models = PyList::empty(py);
    let errors = PyList::empty(py);
    for item in items {
        models.append(JsonSlice::from(item).to_python_object(py, &kind)?)?;
    }
    for error in unreadable {
        errors.append(build_exception(py, error)?)?;
    }
    py.import("palette_maas._list")?
        .call_method1("List", (models, errors))
}
