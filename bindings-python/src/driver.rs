//! Bindings for the driver, which creates, updates and deletes clusters and reports progress events.

use std::{pin::pin, sync::Arc};

use futures_util::future::{Either, select};
use lifecycle_driver::{
    ManagementCluster, Remainder, WatchOptions, document,
    ffi::{self, AnyDriver, Limits},
    pools::{HookReplies, HookedOperation, OperationItem, PoolDriver},
};
use pyo3::prelude::*;
use sdk_transport::{Error, ErrorKind, input::Quoting};
use serde_json::{Value, json};
use tokio::sync::{Mutex, watch};

use crate::{
    call::{PreparedCall, ProgressChannel},
    client::{ApiClient, Client},
    data::{IntoPython, extract_string, from_python, python_to_json, to_python},
    error::to_py_err,
    runtime::ProcessLocal,
    secret::Secret,
};

/// The Python logger for the API calls that an operation makes.
const LOGGER: &str = "palette_maas.driver";

/// A result in JSON text.
struct JsonText(String);

impl IntoPython for JsonText {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        let value: Value = serde_json::from_str(&self.0)
            .map_err(|error| to_py_err(&Error::decode(error.to_string())))?;
        to_python(py, &value)
    }
}

impl IntoPython for palette_client::Kubeconfig {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        let text = self.expose().into_pyobject(py)?.into_any().unbind();
        Ok(Bound::new(py, Secret::new(text))?.into_any())
    }
}

/// The next item of an operation, and the line that the CLI prints for it.
#[derive(Default)]
struct NextItem {
    item: Option<OperationItem>,
    line: Option<String>,
}

/// Converts to an event with a `progress_line`, or to a hook request (`{"question": …}`).
impl IntoPython for NextItem {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        match self.item {
            Some(OperationItem::Question(question)) => {
                to_python(py, &json!({ "question": question }))
            }
            Some(OperationItem::Event(event)) => {
                let event = to_python(py, &event)?;
                event.set_item("progress_line", self.line)?;
                Ok(event)
            }
            None => Ok(py.None().into_bound(py)),
        }
    }
}

/// Runs the call, or returns a coroutine for it.
fn run_call<T: IntoPython + Send + 'static>(
    py: Python<'_>,
    awaited: bool,
    call: impl Future<Output = Result<T, Error>> + Send + 'static,
) -> PyResult<Py<PyAny>> {
    let call = PreparedCall::with_logging(py, LOGGER, ProgressChannel::default(), call)?;
    if awaited {
        call.into_coroutine(py)
    } else {
        call.run_blocking(py)
    }
}

/// A driver for MAAS and Palette, or for MAAS alone (machine pools). Methods return coroutines if `awaited` is set.
#[pyclass(frozen, module = "palette_maas._native")]
pub(crate) struct Driver {
    driver: ProcessLocal<AnyDriver>,
    awaited: bool,
}

impl Driver {
    fn require_driver(&self) -> PyResult<AnyDriver> {
        let driver = self.driver.lock().map_err(|error| to_py_err(&error))?;
        driver
            .clone()
            .ok_or_else(|| to_py_err(&Error::invalid_input("the driver is closed")))
    }
}

#[pymethods]
impl Driver {
    #[new]
    #[pyo3(signature = (maas, palette, awaited, watch, endpoint, key, bootstrap_kubeconfig = None))]
    fn new(
        maas: &Client,
        palette: Option<&Client>,
        awaited: bool,
        watch: &Bound<'_, PyAny>,
        endpoint: Option<String>,
        key: Option<String>,
        bootstrap_kubeconfig: Option<std::path::PathBuf>,
    ) -> PyResult<Self> {
        let watch: WatchOptions = from_python("", watch, Quoting::Plain)?;

        let palette = palette.map(Client::api_client).transpose()?;
        let (maas, palette) = match (maas.api_client()?, palette) {
            (ApiClient::Maas(maas), None) => {
                let driver = AnyDriver::Pools(Box::new(PoolDriver::new(maas).watch(watch)));
                return Ok(Self {
                    driver: ProcessLocal::new("driver", driver),
                    awaited,
                });
            }
            (maas, Some(palette)) => (maas, palette),
            (ApiClient::Palette(_), None) => {
                return Err(to_py_err(&Error::invalid_input(
                    "`PoolDriver` requires a MAAS client",
                )));
            }
        };
        let (ApiClient::Maas(maas), ApiClient::Palette(palette)) = (maas, palette) else {
            return Err(to_py_err(&Error::invalid_input(
                "expected a MAAS client and a Palette client, in this order",
            )));
        };

        let driver = lifecycle_driver::Driver::new(maas, palette).watch(watch);
        let driver = match (endpoint, key) {
            (Some(endpoint), Some(key)) => driver.account_credentials(endpoint, key),
            (None, Some(key)) => driver.account_api_key(key),
            (_, None) => driver,
        };
        let driver = match bootstrap_kubeconfig {
            Some(path) => driver.bootstrap_kubeconfig(path),
            None => driver,
        };
        Ok(Self {
            driver: ProcessLocal::new("driver", AnyDriver::Clusters(Box::new(driver))),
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
        let ApiClient::Maas(maas) = maas.api_client()? else {
            let error = Error::invalid_input("`maas`: expected a MAAS client");
            return Err(to_py_err(&error));
        };
        let driver = lifecycle_driver::Driver::cluster_api(management, maas);
        let driver = driver.map_err(|error| to_py_err(&error))?.watch(watch);
        Ok(Self {
            driver: ProcessLocal::new("driver", AnyDriver::ClusterApi(Box::new(driver))),
            awaited,
        })
    }

    /// Calls a driver method that returns a single result, such as `check` or `preview`, by name.
    fn ask(&self, py: Python<'_>, name: String, given: &Bound<'_, PyAny>) -> PyResult<Py<PyAny>> {
        let driver = self.require_driver()?;
        let given = python_to_json(given, "")?;
        run_call(py, self.awaited, async move {
            driver.ask(&name, given).await.map(JsonText)
        })
    }

    /// Returns the kubeconfig of the named cluster.
    fn kubeconfig(&self, py: Python<'_>, cluster: &Bound<'_, PyAny>) -> PyResult<Py<PyAny>> {
        let cluster = python_to_json(cluster, "")?;
        let driver = self.require_driver()?;
        run_call(py, self.awaited, async move {
            ffi::read_kubeconfig(&driver, cluster).await
        })
    }

    /// Starts an operation by name.
    ///
    /// `hooks` names the hooks that the caller provides. `limits` holds `timeout_ms`, `plan` and `max_lost`.
    #[pyo3(signature = (name, given, hooks = Vec::new(), limits = None))]
    #[allow(clippy::needless_pass_by_value, reason = "PyO3 passes lists by value")]
    fn start(
        &self,
        name: &str,
        given: &Bound<'_, PyAny>,
        hooks: Vec<String>,
        limits: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Operation> {
        let mut driver = self.require_driver()?;
        if let Some(limits) = limits {
            let limits: Limits = from_python("", limits, Quoting::Plain)?;
            driver = driver.limited(&limits).map_err(|error| to_py_err(&error))?;
        }
        let operation = driver
            .start(name, python_to_json(given, "")?, &hooks)
            .map_err(|error| to_py_err(&error))?;
        let left = Box::new(operation.operation().remainder_handle());
        let answers = operation.answers();
        let run = OperationState {
            operation: Some(operation),
            outcome: None,
        };
        Ok(Operation {
            left,
            answers,
            work: ProcessLocal::new("operation", Arc::new(Mutex::new(run))),
            stopped: watch::Sender::new(false),
        })
    }
}

type SharedOperationState = Arc<Mutex<OperationState>>;

/// A running operation, or its outcome once it has finished. Several threads or tasks may wait for the outcome.
struct OperationState {
    operation: Option<HookedOperation>,
    outcome: Option<Outcome>,
}

/// The result of an operation in JSON text, or its error.
#[derive(Clone)]
struct Outcome(Arc<Result<String, Error>>);

impl IntoPython for Outcome {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        let text = self.0.as_ref().as_ref().map_err(to_py_err)?;
        JsonText(text.clone()).into_python(py)
    }
}

/// A running driver operation. It only makes progress while a blocking or asyncio caller waits for an event or the
/// result.
#[pyclass(frozen, module = "palette_maas._native")]
pub(crate) struct Operation {
    work: ProcessLocal<SharedOperationState>,
    answers: HookReplies,
    left: Box<dyn Fn() -> Remainder + Send + Sync>,
    /// Signals to a caller waiting for the next event that the operation was stopped.
    stopped: watch::Sender<bool>,
}

impl Operation {
    fn shared_state(&self) -> PyResult<SharedOperationState> {
        let work = self.work.lock().map_err(|error| to_py_err(&error))?;
        work.clone()
            .ok_or_else(|| to_py_err(&Error::invalid_input("the operation was stopped")))
    }
}

#[pymethods]
impl Operation {
    /// Reports the result of a hook call: the error message if the hook failed, or whether the machine is ready.
    #[pyo3(signature = (question, failure, ready = true))]
    fn answer(&self, question: u32, failure: Option<String>, ready: bool) {
        self.answers.give(question, failure.map_or(Ok(ready), Err));
    }

    /// Returns the next event, a hook request (`{"question": …}`), or `None` when the operation has finished.
    fn next(&self, py: Python<'_>, awaited: bool) -> PyResult<Py<PyAny>> {
        let work = self.shared_state()?;
        let mut stopped = self.stopped.subscribe();
        run_call(py, awaited, async move {
            let next = async {
                let mut work = work.lock().await;
                let Some(operation) = work.operation.as_mut() else {
                    return NextItem::default();
                };
                let item = operation.next().await;
                let line = match &item {
                    Some(OperationItem::Event(event)) => operation.progress_line(event),
                    _ => None,
                };
                NextItem { item, line }
            };
            let stopped = stopped.wait_for(|stopped| *stopped);
            Ok(match select(pin!(next), pin!(stopped)).await {
                Either::Left((event, _)) => event,
                Either::Right(_) => NextItem::default(),
            })
        })
    }

    /// Runs the operation to completion and returns its result. Later calls return the same result.
    fn finish(&self, py: Python<'_>, awaited: bool) -> PyResult<Py<PyAny>> {
        let work = self.shared_state()?;
        run_call(py, awaited, async move {
            let mut work = work.lock().await;
            // If this call is cancelled, the operation remains available for the next call.
            if let Some(operation) = work.operation.as_mut() {
                while operation.next().await.is_some() {}
            }
            if let Some(operation) = work.operation.take() {
                work.outcome = Some(Outcome(Arc::new(operation.finish().await)));
            }
            let outcome = work.outcome.clone();
            outcome.ok_or_else(|| Error::new(ErrorKind::Cancelled, "the operation was stopped"))
        })
    }

    /// The resources that this operation has created so far.
    ///
    /// Includes resources that may exist because the outcome of a request is unknown.
    #[getter]
    fn created<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        to_python(py, &(self.left)().created)
    }

    /// Describes the resources that would be left behind if the operation stopped now. Empty if there are none.
    fn left(&self) -> String {
        (self.left)().to_string()
    }

    /// Stops the operation without rolling anything back.
    fn stop(&self) {
        self.work.take();
        self.stopped.send_replace(true);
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
