//! Secret values that are masked when printed.

use pyo3::{prelude::*, types::PyType};

/// A secret value, such as a kubeconfig. It prints as `***`; call `expose()` to read it.
#[pyclass(frozen, module = "palette_maas")]
pub(crate) struct Secret(Py<PyAny>);

impl Secret {
    pub(crate) fn new(value: Py<PyAny>) -> Self {
        Self(value)
    }

    pub(crate) fn value<'py>(&self, py: Python<'py>) -> &Bound<'py, PyAny> {
        self.0.bind(py)
    }
}

#[pymethods]
impl Secret {
    /// Returns the secret in plain text. Do not log or store the result.
    fn expose(&self, py: Python<'_>) -> Py<PyAny> {
        self.0.clone_ref(py)
    }

    fn __repr__(&self) -> &'static str {
        "Secret(***; read it with expose())"
    }

    fn __str__(&self) -> &'static str {
        "***"
    }

    /// Returns the schema that pydantic uses to validate and serialize this type.
    #[classmethod]
    fn __get_pydantic_core_schema__<'py>(
        cls: &Bound<'py, PyType>,
        _source: &Bound<'py, PyAny>,
        _handler: &Bound<'py, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let module = cls.py().import("palette_maas._pydantic")?;
        module.call_method1("of_secret", (cls,))
    }

    #[classmethod]
    #[pyo3(signature = (item, /))]
    fn __class_getitem__(cls: &Bound<'_, PyType>, item: &Bound<'_, PyAny>) -> PyResult<Py<PyAny>> {
        crate::model::generic_alias(cls, item)
    }
}
