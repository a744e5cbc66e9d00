//! Bindings for the driver, which creates, updates and deletes clusters and reports progress events.

use std::time::Duration;

use lifecycle_driver::{
    ManagementCluster, WatchOptions, document,
    ffi::{self, AnyDriver},
    pools::PoolDriver,
};
use pyo3::prelude::*;
use sdk_transport::{Error, ErrorKind, input::Quoting};

use crate::{
    arguments::{from_python, python_to_json},
    client::{ApiClient, Client},
    data::{IntoPython, extract_duration, extract_string},
    error::to_py_err,
    operation::{JsonText, Operation, run_call},
    secret::Secret,
    test_isolation::Provenance,
};

impl IntoPython for palette_client::Kubeconfig {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        let text = self.expose().into_pyobject(py)?.into_any().unbind();
        Ok(Bound::new(py, Secret::new(text))?.into_any())
    }
}

/// A driver for MAAS and Palette, or for MAAS alone (machine pools). Methods return coroutines if `awaited` is set.
#[pyclass(frozen, module = "palette_maas._native")]
pub(crate) struct Driver {
    backend: AnyDriver,
    provenance: Provenance,
    awaited: bool,
}

impl Driver {
    /// Returns the provenance that decides whether the query or operation called `name` may run.
    fn provenance_for(&self, name: &str) -> Provenance {
        if ffi::only_reads(name) {
            Provenance::default()
        } else {
            self.provenance
        }
    }

    fn run_query<T: IntoPython + Send + 'static>(
        &self,
        py: Python<'_>,
        name: &str,
        timeout: Option<&Bound<'_, PyAny>>,
        query: impl Future<Output = Result<T, Error>> + Send + 'static,
    ) -> PyResult<Py<PyAny>> {
        self.provenance_for(name)
            .check_may_write()
            .map_err(|error| to_py_err(&error))?;
        let Some(timeout) = timeout else {
            return run_call(py, self.awaited, query);
        };

        let timeout = extract_duration("timeout", timeout)?;
        let error = timeout_error(name, timeout);
        run_call(py, self.awaited, async move {
            tokio::time::timeout(timeout, query)
                .await
                .map_err(|_| error)?
        })
    }
}

fn timeout_error(name: &str, timeout: Duration) -> Error {
    let message = format!("`{name}` did not finish within {timeout:?}");
    Error::new(ErrorKind::Timeout, message).with_hint(if ffi::only_reads(name) {
        "raise `timeout`"
    } else {
        "the call may have made a part of its changes; repeat it with a higher `timeout`"
    })
}

#[pymethods]
impl Driver {
    #[new]
    #[pyo3(signature = (maas, palette, awaited, watch, endpoint, key, bootstrap_kubeconfig = None, without_maas = false))]
    #[expect(
        clippy::too_many_arguments,
        reason = "the arguments of the Python constructor"
    )]
    fn new(
        maas: Option<&Client>,
        palette: Option<&Client>,
        awaited: bool,
        watch: &Bound<'_, PyAny>,
        endpoint: Option<String>,
        key: Option<String>,
        bootstrap_kubeconfig: Option<std::path::PathBuf>,
        without_maas: bool,
    ) -> PyResult<Self> {
        let watch: WatchOptions = from_python("", watch, Quoting::Plain)?;

        let [first, second] = [maas, palette]
            .map(|client| client.map(|client| client.provenance).unwrap_or_default());
        let provenance = first.and(second);
        let palette = palette.map(Client::api_client).transpose()?;
        let driver = match (maas.map(Client::api_client).transpose()?, palette) {
            (Some(ApiClient::Maas(maas)), Some(ApiClient::Palette(palette))) => {
                lifecycle_driver::Driver::new(maas, palette)
            }
            (None, Some(ApiClient::Palette(palette))) => {
                lifecycle_driver::Driver::from_palette(palette)
            }
            (Some(ApiClient::Maas(maas)), None) => {
                let driver = AnyDriver::Pools(Box::new(PoolDriver::new(maas).watch(watch)));
                return Ok(Self {
                    backend: driver,
                    provenance,
                    awaited,
                });
            }
            (_, None) => {
                return Err(to_py_err(&Error::invalid_input(
                    "`PoolDriver` requires a MAAS client",
                )));
            }
            (_, Some(_)) => {
                return Err(to_py_err(&Error::invalid_input(
                    "expected a MAAS client and a Palette client, in this order",
                )));
            }
        };

        let driver = driver.watch(watch).without_maas(without_maas);
        let driver = match (endpoint, key) {
            (Some(endpoint), Some(key)) => driver.account_credentials(endpoint, key),
            (None, Some(key)) => driver.maas_api_key(key),
            (_, None) => driver,
        };
        let driver = match bootstrap_kubeconfig {
            Some(path) => driver.bootstrap_kubeconfig(path),
            None => driver,
        };
        Ok(Self {
            backend: AnyDriver::Clusters(Box::new(driver)),
            provenance,
            awaited,
        })
    }

    /// Creates a driver from a MAAS client and a Cluster API management cluster.
    #[staticmethod]
    fn cluster_api(
        maas: &Client,
        awaited: bool,
        watch: &Bound<'_, PyAny>,
        management: &Bound<'_, PyAny>,
    ) -> PyResult<Self> {
        let watch: WatchOptions = from_python("", watch, Quoting::Plain)?;
        let management: ManagementCluster = from_python("", management, Quoting::Plain)?;
        let provenance = maas.provenance;
        let ApiClient::Maas(maas) = maas.api_client()? else {
            let error = Error::invalid_input("`maas`: expected a MAAS client");
            return Err(to_py_err(&error));
        };
        let driver = lifecycle_driver::Driver::cluster_api(management, maas);
        let driver = driver.map_err(|error| to_py_err(&error))?.watch(watch);
        Ok(Self {
            backend: AnyDriver::ClusterApi(Box::new(driver)),
            provenance,
            awaited,
        })
    }

    /// Calls a driver method that returns a single result, such as `check` or `preview`, by name.
    #[pyo3(signature = (name, given, timeout = None))]
    fn ask(
        &self,
        py: Python<'_>,
        name: &str,
        given: &Bound<'_, PyAny>,
        timeout: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Py<PyAny>> {
        let driver = self.backend.clone();
        let given = python_to_json(given, "")?;
        let query = name.to_owned();
        self.run_query(py, name, timeout, async move {
            driver.ask(&query, given).await.map(JsonText)
        })
    }

    /// Returns the kubeconfig of a cluster.
    #[pyo3(signature = (given, timeout = None))]
    fn kubeconfig(
        &self,
        py: Python<'_>,
        given: &Bound<'_, PyAny>,
        timeout: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Py<PyAny>> {
        let driver = self.backend.clone();
        let given = python_to_json(given, "")?;
        self.run_query(py, "kubeconfig", timeout, async move {
            ffi::read_kubeconfig(&driver, given).await
        })
    }

    /// Starts an operation by name.
    fn start(&self, name: &str, given: &Bound<'_, PyAny>) -> PyResult<Operation> {
        let operation = self.backend.start(name, &python_to_json(given, "")?);
        let operation = operation.map_err(|error| to_py_err(&error))?;
        Ok(Operation::new(operation, self.provenance_for(name)))
    }
}

/// Decodes the bytes of a document file, detecting the text encodings that editors commonly use.
#[pyfunction]
pub(crate) fn document_text(bytes: &[u8], file: &str) -> PyResult<String> {
    document::decode(bytes, file).map_err(|error| to_py_err(&error))
}

/// Parses a document of the given kind from YAML, and returns its fields and warnings.
#[pyfunction]
pub(crate) fn read_document<'py>(
    py: Python<'py>,
    kind: &str,
    source: &Bound<'_, PyAny>,
    file: &str,
) -> PyResult<Bound<'py, PyAny>> {
    let source = extract_string("text", source)?;
    let read = py
        .detach(|| ffi::read_document(kind, &source, file))
        .map_err(|error| to_py_err(&error))?;
    JsonText(read).into_python(py)
}

/// Serializes the fields of a document to YAML.
#[pyfunction]
pub(crate) fn write_document(kind: &str, fields: &Bound<'_, PyAny>) -> PyResult<String> {
    ffi::write_document(kind, &python_to_json(fields, "")?).map_err(|error| to_py_err(&error))
}

/// Converts a document to Cluster API manifests, or manifests to a document. The result includes warnings.
#[pyfunction]
pub(crate) fn cluster_api<'py>(
    py: Python<'py>,
    name: &str,
    given: &Bound<'_, PyAny>,
) -> PyResult<Bound<'py, PyAny>> {
    let given = python_to_json(given, "")?;
    let answer = py
        .detach(|| ffi::cluster_api(name, given))
        .map_err(|error| to_py_err(&error))?;
    JsonText(answer).into_python(py)
}

/// Formats a value of the named type for display, as Rust does. Returns `None` if the type has no text form.
#[pyfunction]
pub(crate) fn in_words(kind: &str, value: &Bound<'_, PyAny>) -> PyResult<Option<String>> {
    ffi::format_value(kind, python_to_json(value, "")?).map_err(|error| to_py_err(&error))
}
