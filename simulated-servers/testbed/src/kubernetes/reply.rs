//! Kubernetes list responses and error responses.

use bytes::Bytes;
use http::{HeaderValue, Response, StatusCode, header};
use serde_json::{Value, json};

pub(super) fn json_response(status: u16, body: &Value) -> Response<Bytes> {
    let mut response = Response::new(Bytes::from(body.to_string()));
    *response.status_mut() =
        StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let kind = HeaderValue::from_static("application/json");
    response.headers_mut().insert(header::CONTENT_TYPE, kind);
    response
}

/// Builds a list object, such as a `NodeList`.
pub(super) fn list_json(kind: &str, items: &[&Value]) -> Value {
    let version = match kind {
        "PodDisruptionBudget" => "policy/v1",
        _ => "v1",
    };
    json!({"kind": format!("{kind}List"), "apiVersion": version, "metadata": {"resourceVersion": "1"}, "items": items})
}

/// `Status` of a request that failed.
#[derive(Debug)]
pub struct Failure {
    status: u16,
    reason: &'static str,
    message: String,
    details: Value,
}

impl Failure {
    /// Creates a failure with an HTTP status and a Kubernetes reason, such as `NotFound`.
    pub fn new(status: u16, reason: &'static str, message: impl Into<String>) -> Self {
        let message = message.into();
        Self {
            status,
            reason,
            message,
            details: json!({}),
        }
    }

    pub(super) fn with_cause(mut self, reason: &str, message: &str) -> Self {
        self.details = json!({"causes": [{"reason": reason, "message": message}]});
        self
    }

    pub(super) fn unknown_resource() -> Self {
        Self::new(
            404,
            "NotFound",
            "the server could not find the requested resource",
        )
    }

    pub(super) fn not_found(resource: &str, name: &str) -> Self {
        Self::new(404, "NotFound", format!("{resource} \"{name}\" not found"))
    }

    pub(crate) fn unavailable(why: &str) -> Self {
        Self::new(503, "ServiceUnavailable", why)
    }

    pub(crate) fn not_simulated(method: &str, path: &[&str]) -> Self {
        let path = path.join("/");
        let message = format!(
            "the simulated cluster serves only nodes and its built-in pods, not {method} /{path}"
        );
        Self::new(405, "MethodNotAllowed", message)
    }

    /// Returns the HTTP response.
    #[must_use]
    pub fn into_response(self) -> Response<Bytes> {
        let Self {
            status,
            reason,
            message,
            details,
        } = self;
        let body = json!({
            "kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "reason": reason, "message": message, "details": details, "code": status,
        });
        json_response(status, &body)
    }
}
