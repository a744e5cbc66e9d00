//! The native client for both MAAS and Palette. `invoke` dispatches every call by name.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::{pin::pin, sync::Arc};

use base64::{Engine, engine::general_purpose::STANDARD};
use futures_util::future::{Either, pending, select};
use maas_client::{AnyCall, Fields, Method};
use palette_client::invoke_and_warn;
use pyo3::{
    prelude::*,
    types::{PyBytes, PyDict},
};
use sdk_transport::unstable::{PerProcess, read_only};
use sdk_transport::{
    ChangeLog, Error, ErrorKind, Page, Pager, Settings,
    definition::{
        Answer, Api, CallArgs, Type, find, interrupted, invoke, key_of, key_of_object, method_hints,
    },
    input::Quoting,
};
use serde::Deserialize;
use serde_json::Value;
use tokio::sync::watch;

use crate::{
    arguments::{argument_to_json, kwargs_to_json, python_to_json},
    call::{PreparedCall, ProgressChannel},
    data::{IntoPython, extract_duration, extract_string, type_name},
    error::to_py_err,
    hints::blocking_name,
    list::new_list,
    model::{JsonSlice, Model},
    pages::Pages,
    response::{Response, ResponseLog},
    secret::Secret,
    test_isolation::{Provenance, refusal},
    testbed::{self, TestbedClock},
};

#[derive(Clone)]
pub(crate) enum ApiClient {
    Maas(maas_client::Client),
    Palette(palette_client::Client),
}

/// Evaluates an expression with the inner client, whether it is a MAAS or a Palette client.
macro_rules! with_client {
    ($server:expr, $client:ident => $done:expr) => {
        match $server {
            ApiClient::Maas($client) => $done,
            ApiClient::Palette($client) => $done,
        }
    };
}

/// Like `with_client!`, for an expression that returns a new client of the same type.
macro_rules! map_client {
    ($server:expr, $client:ident => $done:expr) => {
        match $server {
            ApiClient::Maas($client) => ApiClient::Maas($done),
            ApiClient::Palette($client) => ApiClient::Palette($done),
        }
    };
}

/// A connection to a MAAS or Palette server. Calls block, or return coroutines if `awaited` is set.
#[pyclass(frozen, module = "palette_maas._native")]
pub(crate) struct Client {
    /// Only threads that are attached to Python take this lock, so no thread holds it at a fork.
    server: Mutex<Option<ApiClient>>,
    pub(crate) provenance: Provenance,
    is_maas: bool,
    awaited: bool,
    /// Whether the client is closed. Shared with all clients derived from this client.
    closed: Arc<Closed>,
}

#[derive(Default)]
struct Closed {
    is_set: AtomicBool,
    /// Wakes the calls in progress, which belong to one process.
    signal: PerProcess<watch::Sender<bool>>,
}

impl Client {
    fn lock_server(&self) -> MutexGuard<'_, Option<ApiClient>> {
        self.server.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn open_new(server: ApiClient, awaited: bool, is_from_environment: bool) -> Self {
        let origin =
            with_client!(&server, client => client.base_url().origin().ascii_serialization());
        let mut client = Self::open(server, awaited);
        if is_from_environment {
            client.provenance = Provenance::of_environment(&origin);
        }
        client
    }

    fn open(server: ApiClient, awaited: bool) -> Self {
        Self {
            is_maas: matches!(server, ApiClient::Maas(_)),
            server: Mutex::new(Some(server)),
            provenance: Provenance::default(),
            awaited,
            closed: Arc::default(),
        }
    }

    /// Creates a derived client for the same server. Closing either client closes both.
    fn derive_client(&self, server: ApiClient) -> Self {
        Self {
            closed: Arc::clone(&self.closed),
            provenance: self.provenance,
            ..Self::open(server, self.awaited)
        }
    }

    pub(crate) fn api_client(&self) -> PyResult<ApiClient> {
        let mut server = self.lock_server();
        if self.closed.is_set.load(Ordering::SeqCst) {
            server.take();
        }
        server.clone().ok_or_else(|| {
            to_py_err(
                &Error::invalid_input("the client is closed").with_hint("create a new client"),
            )
        })
    }

    fn api_client_with_timeout(&self, timeout: Option<&Bound<'_, PyAny>>) -> PyResult<ApiClient> {
        let server = self.api_client()?;
        Ok(match timeout {
            Some(timeout) => {
                let timeout = extract_duration("timeout", timeout)?;
                map_client!(server, client => client.with_timeout(timeout))
            }
            None => server,
        })
    }

    /// Runs the named API method, or returns a coroutine for it. `call` records its changes in the log that it
    /// receives.
    pub(crate) fn run_call<T, F>(
        &self,
        py: Python<'_>,
        name: &str,
        server: &ApiClient,
        progress: ProgressChannel,
        call: impl FnOnce(ChangeLog) -> F,
    ) -> PyResult<Py<PyAny>>
    where
        T: IntoPython + Send + 'static,
        F: Future<Output = Result<T, Error>> + Send + 'static,
    {
        let changes = ChangeLog::default();
        let is_maas = matches!(server, ApiClient::Maas(_));
        let called: Arc<str> = name.into();
        let interrupted = move |changes: &ChangeLog| {
            if is_maas {
                interrupted::<maas_client::Client>(&called, changes)
            } else {
                interrupted::<palette_client::Client>(&called, changes)
            }
        };

        let logger = match server {
            ApiClient::Maas(_) => "palette_maas.maas",
            ApiClient::Palette(_) => "palette_maas.palette",
        };
        let call = self.cancel_on_close(name, call(changes.clone()), {
            let interrupted = interrupted.clone();
            let changes = changes.clone();
            move || interrupted(&changes)
        });
        let call = if self.provenance.is_replaced() {
            Either::Left(read_only(refusal, call))
        } else {
            Either::Right(call)
        };
        let call = PreparedCall::with_logging(py, logger, progress, call)?
            .with_change_tracking(changes, interrupted);

        if self.awaited {
            call.into_coroutine(py)
        } else {
            call.run_blocking(py)
        }
    }
}

impl Client {
    /// Cancels the call when the client is closed. A single request still completes; waits, watches and multi-request
    /// calls stop.
    fn cancel_on_close<T, C, I>(
        &self,
        name: &str,
        call: C,
        interrupted: I,
    ) -> impl Future<Output = Result<T, Error>> + use<T, C, I>
    where
        C: Future<Output = Result<T, Error>>,
        I: Fn() -> Option<Error>,
    {
        let is_one_request = if self.is_maas {
            is_one_request::<maas_client::Client>(name)
        } else {
            is_one_request::<palette_client::Client>(name)
        };
        let mut closed = self.closed.signal.get().subscribe();
        async move {
            let closed = async {
                // Dropping the client does not close it.
                if is_one_request || closed.wait_for(|closed| *closed).await.is_err() {
                    pending::<()>().await;
                }
            };
            match select(pin!(call), pin!(closed)).await {
                Either::Left((answer, _)) => answer,
                Either::Right(_) => Err(interrupted()
                    .unwrap_or_else(|| Error::new(ErrorKind::Cancelled, "the client was closed"))),
            }
        }
    }
}

/// Whether the call sends exactly one request. A paginated list, for which `name` is empty, may send several.
fn is_one_request<A: Api>(name: &str) -> bool {
    match find::<A>(name) {
        Ok((_, entry)) => entry.by_hand.is_none(),
        Err(_) => !name.is_empty(),
    }
}

/// A response and its type, before conversion to Python.
struct TypedResponse(Type, Answer);

impl IntoPython for TypedResponse {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        match self.1 {
            Answer::Value(text) => {
                let value = JsonSlice::from(text.into_boxed_str()).to_python_object(py, &self.0)?;
                match self.0.required().0 {
                    Type::Secret | Type::Secrets if !value.is_none() => {
                        Ok(Bound::new(py, Secret::new(value.unbind()))?.into_any())
                    }
                    Type::Bytes => {
                        let bytes = STANDARD.decode(value.extract::<String>()?);
                        Ok(PyBytes::new(py, &bytes.unwrap_or_default()).into_any())
                    }
                    _ => Ok(value),
                }
            }
            Answer::Elements {
                items, unreadable, ..
            } => {
                let (Type::Elements(kind) | Type::Pages(kind) | Type::List(kind)) = self.0 else {
                    return Err(to_py_err(&Error::new(
                        ErrorKind::Internal,
                        "expected a single value, but the response is a list",
                    )));
                };
                new_list(py, *kind, items, &unreadable)
            }
        }
    }
}

fn parse_settings(
    settings: &Bound<'_, PyDict>,
    clock: Option<&Bound<'_, PyAny>>,
    from_environment: bool,
) -> PyResult<(Settings, Option<sdk_transport::Clock>)> {
    let mut given = kwargs_to_json(settings)?;
    given.retain(|_, value| !value.is_null());
    let clock = match clock.map(|clock| (clock, clock.cast::<TestbedClock>())) {
        None => from_environment.then(testbed::environment_clock).flatten(),
        Some((_, Ok(clock))) => Some(clock.get().client_clock()),
        Some((clock, Err(_))) => {
            return Err(to_py_err(&Error::invalid_input(format!(
                "`clock`: expected `testbed.clock`, not {}",
                type_name(clock)
            ))));
        }
    };
    let settings = Settings::taken(CallArgs::from(given)).map_err(|error| to_py_err(&error))?;
    Ok((settings, clock))
}

/// Reads the URL and API key arguments. A client without a key must log in first.
fn extract_url_and_key(
    url: &Bound<'_, PyAny>,
    key: &Bound<'_, PyAny>,
) -> PyResult<(String, Option<String>)> {
    let key = key
        .cast::<Secret>()
        .map_or(key, |secret| secret.get().value(key.py()));
    let key = (!key.is_none())
        .then(|| extract_string("api_key", key))
        .transpose()?;
    Ok((extract_string("url", url)?, key))
}

/// The CA bundle variables that Python's `requests` reads. The standard `SSL_CERT_FILE` is always honored too.
const CA_VARIABLES: &[&str] = &["REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"];

/// Applies the settings that the MAAS and Palette client builders share.
macro_rules! build {
    ($builder:expr, $settings:expr, $clock:expr) => {{
        let mut builder = $builder
            .language("python")
            .settings($settings)?
            .ca_variables(CA_VARIABLES);
        if let Some(clock) = $clock {
            builder = builder.clock(clock);
        }
        builder.build()
    }};
}

#[pymethods]
impl Client {
    /// Creates a MAAS client. Without a URL and API key, reads them from the environment.
    #[staticmethod]
    #[pyo3(signature = (server, settings, clock, awaited))]
    fn maas(
        server: Option<(Bound<'_, PyAny>, Bound<'_, PyAny>)>,
        settings: &Bound<'_, PyDict>,
        clock: Option<&Bound<'_, PyAny>>,
        awaited: bool,
    ) -> PyResult<Self> {
        let server = server
            .map(|(url, key)| extract_url_and_key(&url, &key))
            .transpose()?;
        let is_from_environment = server.is_none();
        let (settings, clock) = self::parse_settings(settings, clock, is_from_environment)?;
        let client = || {
            let builder = match server {
                Some((url, Some(key))) => maas_client::Client::builder(url).api_key(key.parse()?),
                Some((url, None)) => maas_client::Client::builder(url),
                None => maas_client::ClientBuilder::from_env()?,
            };
            build!(builder, settings, clock)
        };
        let client = client().map_err(|error| to_py_err(&error))?;
        Ok(Self::open_new(
            ApiClient::Maas(client),
            awaited,
            is_from_environment,
        ))
    }

    /// Creates a Palette client. Without a URL and API key, reads them from the environment.
    #[staticmethod]
    #[pyo3(signature = (server, settings, clock, awaited, project))]
    fn palette(
        server: Option<(Bound<'_, PyAny>, Bound<'_, PyAny>)>,
        settings: &Bound<'_, PyDict>,
        clock: Option<&Bound<'_, PyAny>>,
        awaited: bool,
        project: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Self> {
        let server = server
            .map(|(url, key)| extract_url_and_key(&url, &key))
            .transpose()?;
        let project = project.map(extract_project).transpose()?;
        let is_from_environment = server.is_none();
        let (settings, clock) = self::parse_settings(settings, clock, is_from_environment)?;

        let client = || {
            let mut builder = match server {
                Some((url, Some(key))) => palette_client::Client::builder(url).api_key(key),
                Some((url, None)) => palette_client::Client::builder(url),
                None => palette_client::ClientBuilder::from_env()?,
            };
            if let Some(project) = project {
                builder = builder.project(project);
            }
            // The simulator needs no rate limit.
            if clock.is_some() {
                builder = builder.no_rate_limits();
            }
            build!(builder, settings, clock)
        };

        let client = client().map_err(|error| to_py_err(&error))?;
        Ok(Self::open_new(
            ApiClient::Palette(client),
            awaited,
            is_from_environment,
        ))
    }

    /// The base URL of the API.
    #[getter]
    fn base_url(&self) -> PyResult<String> {
        Ok(with_client!(self.api_client()?, client => client.base_url().to_string()))
    }

    /// Calls an API method by name, such as `MachineHandle.deploy`.
    #[pyo3(signature = (name, arguments, timeout=None, on_progress=None))]
    fn invoke(
        &self,
        py: Python<'_>,
        name: String,
        arguments: &Bound<'_, PyAny>,
        timeout: Option<&Bound<'_, PyAny>>,
        on_progress: Option<Bound<'_, PyAny>>,
    ) -> PyResult<Py<PyAny>> {
        let mut values = self::kwargs_to_json(arguments)?;
        // This call rejects an empty filter. An explicit `ANY` becomes a condition that excludes nothing.
        if name == "Machines.apply_each" && crate::data::has_any(arguments)? {
            values.entry("not_tags").or_insert(Value::Array(Vec::new()));
        }
        let mut given = CallArgs::from(values);

        let progress = ProgressChannel::default();
        if let Some(callback) = on_progress {
            if !callback.is_callable() {
                return Err(to_py_err(&Error::invalid_input(
                    "`on_progress` must be callable",
                )));
            }
            let inspect = py.import("inspect")?;
            let is_coroutine = inspect.call_method1("iscoroutinefunction", (&callback,))?;
            if !self.awaited && is_coroutine.is_truthy()? {
                return Err(to_py_err(&Error::invalid_input(
                    "`on_progress` is a coroutine function, which requires an `AsyncClient`",
                )));
            }

            let progress = progress.clone();
            let callback = Arc::new(callback.unbind());
            given.progress = Some(Arc::new(move |update| {
                progress.report_wait_progress(&callback, update);
            }));
        }

        let server = self.api_client_with_timeout(timeout)?;
        let kind = with_client!(&server, client => response_type(client, &name))
            .map_err(|error| to_py_err(&error))?;
        let called = name.clone();
        let caller = server.clone();
        self.run_call(py, &called, &server, progress, |changes| async move {
            let answer = match caller {
                ApiClient::Maas(client) => {
                    invoke(client.with_change_log(changes), &name, given).await
                }
                ApiClient::Palette(client) => {
                    invoke_and_warn(client.with_change_log(changes), &name, given).await
                }
            }?;
            Ok(TypedResponse(kind, answer))
        })
    }

    /// Returns a copy of the client for one handle, which resolves the handle's name only once.
    fn for_handle(&self) -> PyResult<Self> {
        let server = map_client!(self.api_client()?, client => client.for_handle());
        Ok(self.derive_client(server))
    }

    /// Returns a copy of the client that stays open when this one is closed.
    fn for_cleanup(&self) -> PyResult<Self> {
        Ok(Self::open(self.api_client()?, self.awaited))
    }

    /// Extracts a handle's key from an argument, which is either the key itself or the object that has the key.
    fn key(&self, definition: &str, name: &str, value: &Bound<'_, PyAny>) -> PyResult<String> {
        let given = argument_to_json(value, name)?;
        if !matches!(
            given,
            Value::String(_) | Value::Number(_) | Value::Object(_)
        ) {
            return Err(to_py_err(&Error::invalid_input(format!(
                "`{name}`: expected an ID, a name or an object from a response, not {}",
                type_name(value)
            ))));
        }
        let key = if self.is_maas {
            key_of::<maas_client::Client>(definition, name, given)
        } else {
            key_of::<palette_client::Client>(definition, name, given)
        };
        match key.map_err(|error| to_py_err(&error))? {
            Value::String(key) => Ok(key),
            key => Ok(key.to_string()),
        }
    }

    /// Suggests the correct call if a related class, rather than this class, has the method.
    fn elsewhere(&self, class: &str, function: &str) -> Option<String> {
        let class = blocking_name(class);
        if self.is_maas {
            method_hints::suggest_for_class::<maas_client::Client>(class, function)
        } else {
            method_hints::suggest_for_class::<palette_client::Client>(class, function)
        }
    }

    /// Starts iterating over a paginated list.
    #[pyo3(signature = (name, arguments, timeout=None))]
    fn pages(
        slf: &Bound<'_, Self>,
        name: String,
        arguments: &Bound<'_, PyAny>,
        timeout: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Pages> {
        let given = CallArgs::from(self::kwargs_to_json(arguments)?);
        let server = slf.get().api_client_with_timeout(timeout)?;
        let kind = with_client!(&server, client => response_type(client, &name))
            .map_err(|error| to_py_err(&error))?;

        let pager_server = server.clone();
        let pager = move |page| {
            let server = pager_server.clone();
            let name = name.clone();
            let mut given = given.clone();
            given.page = page;
            async move {
                match with_client!(server, client => invoke(client, &name, given).await)? {
                    Answer::Elements {
                        items,
                        unreadable,
                        next,
                    } => Ok(Page {
                        items: items
                            .into_iter()
                            .map(Ok)
                            .chain(unreadable.into_iter().map(Err))
                            .collect(),
                        next,
                    }),
                    Answer::Value(_) => Err(Error::new(
                        ErrorKind::Internal,
                        "expected a list, but the response is a single value",
                    )),
                }
            }
        };

        Ok(Pages::new(
            slf.clone().unbind(),
            server,
            kind,
            Pager::new(pager),
        ))
    }

    /// Sends a raw request to any API endpoint.
    fn call(
        &self,
        py: Python<'_>,
        method: &Bound<'_, PyAny>,
        path: &Bound<'_, PyAny>,
        content: &Bound<'_, PyAny>,
        timeout: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Py<PyAny>> {
        let method = extract_string("method", method)?;
        let path = extract_string("path", path)?;

        let Value::Object(mut content) = python_to_json(content, "")? else {
            return Err(to_py_err(&Error::invalid_input(
                "arguments must be passed by keyword",
            )));
        };
        content.retain(|_, value| !value.is_null());

        let server = self.api_client_with_timeout(timeout)?;
        let method = Method::from_bytes(method.as_bytes()).map_err(|_| {
            to_py_err(
                &Error::invalid_input("`method` must be an HTTP method, such as GET")
                    .with_operation("call"),
            )
        })?;

        let named = |error: Error| error.with_operation("call");
        match server.clone() {
            ApiClient::Maas(client) => {
                let call = |changes| async move {
                    let content: AnyCall =
                        sdk_transport::input::from_value("", &content.into(), Quoting::Never)?;
                    let (query, body) = content.into_parts()?;

                    let log = sdk_transport::ResponseLog::default();
                    let client = client
                        .with_response_log(log.clone())
                        .with_change_log(changes);
                    let answer = client.call(method, &path, &query, body).await?;
                    Ok(Response::new(answer, &log))
                };
                let call = |changes| async move { call(changes).await.map_err(named) };
                self.run_call(py, "Client.call", &server, ProgressChannel::default(), call)
            }
            ApiClient::Palette(client) => {
                let call = |changes| async move {
                    let content: JsonCall =
                        sdk_transport::input::from_value("", &content.into(), Quoting::Never)?;
                    let query = content.query.pairs();
                    let query: Vec<_> = query
                        .iter()
                        .map(|(name, value)| (&**name, &**value))
                        .collect();

                    let client = client.with_change_log(changes);
                    client.call(method, &path, &query, content.body).await
                };
                self.run_call(py, "Client.call", &server, ProgressChannel::default(), call)
            }
        }
    }

    /// Returns a client that records the status and headers of each response in `log`.
    fn with_response_log(&self, log: &Bound<'_, ResponseLog>) -> PyResult<Self> {
        let log = &log.get().0;
        let server =
            map_client!(self.api_client()?, client => client.with_response_log(log.clone()));
        Ok(self.derive_client(server))
    }

    /// Returns a Palette client scoped to a project, or to the tenant if no project is given.
    fn scoped(&self, project: Option<&Bound<'_, PyAny>>) -> PyResult<Self> {
        let project = project.map(extract_project).transpose()?;
        let server = match (self.api_client()?, project) {
            (ApiClient::Palette(client), Some(project)) => {
                ApiClient::Palette(client.project(project))
            }
            (ApiClient::Palette(client), None) => ApiClient::Palette(client.tenant()),
            (maas, _) => maas,
        };
        Ok(self.derive_client(server))
    }

    /// Closes the client's connections.
    fn close(&self) {
        self.closed.is_set.store(true, Ordering::SeqCst);
        self.closed.signal.get().send_replace(true);
        self.lock_server().take();
    }
}

/// Extracts a project's name or UID, which may be given as the project itself.
fn extract_project(project: &Bound<'_, PyAny>) -> PyResult<String> {
    if !project.is_instance_of::<Model>() {
        return extract_string("project", project);
    }
    let uid =
        key_of_object::<palette_client::Project>("project", argument_to_json(project, "project")?);
    let uid = uid.map_err(|error| to_py_err(&error))?;
    Ok(uid.as_str().unwrap_or_default().to_owned())
}

/// The query and body of a raw Palette request.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct JsonCall {
    query: Fields,
    body: Option<Value>,
}

fn response_type<A: Api>(_: &A, name: &str) -> Result<Type, Error> {
    Ok(find::<A>(name)?.1.definition.answer)
}
