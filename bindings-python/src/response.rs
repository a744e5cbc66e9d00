//! Response metadata, and the raw responses that `client.call()` returns.

use std::collections::BTreeMap;

use bytes::Bytes;
use pyo3::{prelude::*, types::PyBytes};

use crate::{
    data::{IntoPython, to_python},
    error::to_py_err,
};

/// The status, headers and timing of an HTTP response, with secrets redacted.
#[pyclass(frozen, eq, module = "palette_maas")]
#[derive(PartialEq)]
pub(crate) struct ResponseMeta {
    operation: String,
    status: u16,
    headers: BTreeMap<String, String>,
    attempts: u32,
    elapsed: f64,
}

impl From<sdk_transport::ResponseMeta> for ResponseMeta {
    fn from(head: sdk_transport::ResponseMeta) -> Self {
        Self {
            operation: head.operation,
            status: head.status,
            headers: head.headers,
            attempts: head.attempts,
            elapsed: head.elapsed.as_secs_f64(),
        }
    }
}

#[pymethods]
impl ResponseMeta {
    /// Returns the attributes as a dict.
    fn to_dict<'py>(slf: &Bound<'py, Self>) -> PyResult<Bound<'py, PyAny>> {
        crate::data::attributes_to_dict(
            slf.as_any(),
            &["operation", "status", "headers", "attempts", "elapsed"],
        )
    }

    /// The name of the operation that sent the request, such as `machine.deploy`.
    #[getter]
    fn operation(&self) -> &str {
        &self.operation
    }

    /// The HTTP status.
    #[getter]
    fn status(&self) -> u16 {
        self.status
    }

    /// The response headers, with lowercase names.
    #[getter]
    fn headers<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        to_python(py, &self.headers)
    }

    /// Number of attempts up to and including this response.
    #[getter]
    fn attempts(&self) -> u32 {
        self.attempts
    }

    /// Seconds from the start of this attempt until the response headers arrived.
    #[getter]
    fn elapsed(&self) -> f64 {
        self.elapsed
    }

    fn __repr__(&self) -> String {
        format!(
            "ResponseMeta(operation='{}', status={}, attempts={})",
            self.operation, self.status, self.attempts
        )
    }
}

/// Records the status and headers of each response. Attach it with `client.with_response_log(log)`.
#[pyclass(frozen, module = "palette_maas")]
#[derive(Default)]
pub(crate) struct ResponseLog(pub(crate) sdk_transport::ResponseLog);

#[pymethods]
impl ResponseLog {
    #[new]
    fn new() -> Self {
        Self::default()
    }

    /// The most recent response, or `None` if no response has arrived yet.
    #[getter]
    fn last(&self) -> Option<ResponseMeta> {
        self.0.last().map(ResponseMeta::from)
    }

    /// All responses in order of arrival, including responses to attempts that were retried.
    #[getter]
    fn all(&self) -> Vec<ResponseMeta> {
        self.0.all().into_iter().map(ResponseMeta::from).collect()
    }

    fn __repr__(&self) -> String {
        format!("<ResponseLog of {}>", self.0.all().len())
    }
}

/// The raw response from `client.call()`. Its `repr` omits the body, which may contain secrets.
#[pyclass(frozen, module = "palette_maas")]
pub(crate) struct Response {
    status: u16,
    headers: BTreeMap<String, String>,
    attempts: u32,
    body: Bytes,
}

impl Response {
    pub(crate) fn new(answer: http::Response<Bytes>, log: &sdk_transport::ResponseLog) -> Self {
        let status = answer.status().as_u16();
        let (headers, attempts) = log
            .last()
            .map(|head| (head.headers, head.attempts))
            .unwrap_or_default();
        Self {
            status,
            headers,
            attempts,
            body: answer.into_body(),
        }
    }

    fn body_as_utf8(&self) -> PyResult<&str> {
        std::str::from_utf8(&self.body).map_err(|error| {
            to_py_err(&sdk_transport::Error::decode(format!(
                "the response body is not valid UTF-8: {error}"
            )))
        })
    }
}

#[pymethods]
impl Response {
    /// Returns the attributes as a dict.
    fn to_dict<'py>(slf: &Bound<'py, Self>) -> PyResult<Bound<'py, PyAny>> {
        crate::data::attributes_to_dict(slf.as_any(), &["status", "headers", "attempts", "body"])
    }

    /// The HTTP status.
    #[getter]
    fn status(&self) -> u16 {
        self.status
    }

    /// The response headers, with lowercase names and with secrets redacted.
    #[getter]
    fn headers<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        to_python(py, &self.headers)
    }

    /// Number of attempts that the request took.
    #[getter]
    fn attempts(&self) -> u32 {
        self.attempts
    }

    /// The raw response body.
    #[getter]
    fn body<'py>(&self, py: Python<'py>) -> Bound<'py, PyBytes> {
        PyBytes::new(py, &self.body)
    }

    /// Returns the response body as text.
    fn text(&self) -> PyResult<&str> {
        self.body_as_utf8()
    }

    /// Parses the response body as JSON.
    fn json<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        let value: serde_json::Value =
            serde_json::from_str(self.body_as_utf8()?).map_err(|error| {
                to_py_err(&sdk_transport::Error::decode(format!(
                    "the response body is not valid JSON: {error}"
                )))
            })?;
        to_python(py, &value)
    }

    fn __repr__(&self) -> String {
        format!(
            "Response(status={}, attempts={}, {} bytes)",
            self.status,
            self.attempts,
            self.body.len()
        )
    }
}

impl IntoPython for Response {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        Ok(Bound::new(py, self)?.into_any())
    }
}
