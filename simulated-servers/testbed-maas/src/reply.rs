//! Builds responses in MAAS's format. The headers depend on whether a handler or an exception produced the status.

use bytes::Bytes;
use http::{HeaderName, HeaderValue, Response, StatusCode, header};
use serde::Serialize;
use serde_json::Value;

/// The hash of the API's description in MAAS 3.7.3.
pub(crate) const API_HASH: &str = "36763f1444f05f8c565d0292aabefcaa9ece4369";

/// An HTTP response.
#[derive(Debug)]
pub(crate) struct Reply(pub(crate) Box<Response<Bytes>>);

/// A handler's result: a success response or an error response.
pub(crate) type HandlerResult = Result<Reply, Reply>;

const VARY_AUTH_AND_COOKIE: &str = "Authorization, Cookie";
const JSON_CONTENT_TYPE: &str = "application/json; charset=utf-8";
const TEXT_CONTENT_TYPE: &str = "text/plain";
const HTML_CONTENT_TYPE: &str = "text/html; charset=utf-8";
const UTF8_TEXT_CONTENT_TYPE: &str = "text/plain; charset=utf-8";

/// Whether a response has the `x-maas-api-hash` header.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ApiHash {
    Included,
    Omitted,
}

fn build(
    status: u16,
    content_type: &'static str,
    hash: ApiHash,
    vary: Option<&'static str>,
    body: Bytes,
) -> Reply {
    let mut response = Response::new(body);
    *response.status_mut() =
        StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let headers = response.headers_mut();
    headers.insert(header::SERVER, HeaderValue::from_static("nginx/1.22.1"));
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(content_type));
    if let Some(vary) = vary {
        headers.insert(header::VARY, HeaderValue::from_static(vary));
    }
    if hash == ApiHash::Included {
        headers.insert(
            HeaderName::from_static("x-maas-api-hash"),
            HeaderValue::from_static(API_HASH),
        );
    }
    headers.insert(
        HeaderName::from_static("x-frame-options"),
        HeaderValue::from_static("DENY"),
    );
    Reply(Box::new(response))
}

fn to_bytes(value: &impl Serialize) -> Bytes {
    serde_json::to_vec(value)
        .map(Bytes::from)
        .unwrap_or_default()
}

impl Reply {
    /// A 200 JSON response.
    pub(crate) fn json(value: &impl Serialize) -> Self {
        build(
            200,
            JSON_CONTENT_TYPE,
            ApiHash::Included,
            Some(VARY_AUTH_AND_COOKIE),
            to_bytes(value),
        )
    }

    /// A 200 response with already serialized JSON.
    pub(crate) fn serialized_json(text: Vec<u8>) -> Self {
        build(
            200,
            JSON_CONTENT_TYPE,
            ApiHash::Included,
            Some(VARY_AUTH_AND_COOKIE),
            text.into(),
        )
    }

    /// A JSON response with the given status.
    pub(crate) fn json_with_status(status: u16, value: &impl Serialize) -> Self {
        build(
            status,
            JSON_CONTENT_TYPE,
            ApiHash::Included,
            Some(VARY_AUTH_AND_COOKIE),
            to_bytes(value),
        )
    }

    /// A JSON response from an endpoint that needs no authentication.
    pub(crate) fn public_json(value: &impl Serialize) -> Self {
        build(
            200,
            JSON_CONTENT_TYPE,
            ApiHash::Included,
            Some("Authorization"),
            to_bytes(value),
        )
    }

    /// A plain-text response from a handler.
    pub(crate) fn plain_text(status: u16, text: &str) -> Self {
        build(
            status,
            TEXT_CONTENT_TYPE,
            ApiHash::Included,
            Some(VARY_AUTH_AND_COOKIE),
            Bytes::copy_from_slice(text.as_bytes()),
        )
    }

    /// A plain-text response from a handler, with `charset=utf-8`.
    pub(crate) fn plain_text_utf8(status: u16, text: &str) -> Self {
        let body = Bytes::copy_from_slice(text.as_bytes());
        build(
            status,
            UTF8_TEXT_CONTENT_TYPE,
            ApiHash::Included,
            Some(VARY_AUTH_AND_COOKIE),
            body,
        )
    }

    /// A response with the HTML content type.
    pub(crate) fn html(status: u16, body: impl Into<Bytes>) -> Self {
        build(
            status,
            HTML_CONTENT_TYPE,
            ApiHash::Included,
            Some(VARY_AUTH_AND_COOKIE),
            body.into(),
        )
    }

    /// A 200 response with the given content type.
    pub(crate) fn with_content_type(content_type: &'static str, body: Bytes) -> Self {
        build(
            200,
            content_type,
            ApiHash::Included,
            Some(VARY_AUTH_AND_COOKIE),
            body,
        )
    }

    /// 204 for a successful deletion.
    pub(crate) fn deleted() -> Self {
        Self::plain_text(204, "")
    }

    /// 404 of a look-up: `No Machine matches the given query.`
    pub(crate) fn not_found(kind: &str) -> Self {
        Self::plain_text(404, &format!("No {kind} matches the given query."))
    }

    /// 401 for a call without usable credentials.
    pub(crate) fn login_needed() -> Self {
        Self::plain_text(401, "Forbidden")
    }

    /// A plain-text error, as MAAS returns for an exception.
    pub(crate) fn error(status: u16, text: &str) -> Self {
        build(
            status,
            UTF8_TEXT_CONTENT_TYPE,
            ApiHash::Omitted,
            Some("Cookie"),
            Bytes::copy_from_slice(text.as_bytes()),
        )
    }

    /// 403 with an empty body, as for another user's machine.
    pub(crate) fn forbidden() -> Self {
        Self::error(403, "")
    }

    /// 403 for an admin-only operation.
    pub(crate) fn admin_only() -> Self {
        Self::error(403, "This method is reserved for admin users.")
    }

    /// The error when no rack controller is connected. It tells the client to retry in ten seconds.
    pub(crate) fn rack_unavailable(text: &str) -> Self {
        let mut reply = Self::error(503, text);
        reply
            .0
            .headers_mut()
            .insert(header::RETRY_AFTER, HeaderValue::from(10));
        reply
    }

    /// A failure after the request's own changes were committed; it bypasses the middleware that sets `Vary`.
    pub(crate) fn post_commit_error(status: u16, text: &str) -> Self {
        let mut reply = build(
            status,
            UTF8_TEXT_CONTENT_TYPE,
            ApiHash::Omitted,
            None,
            Bytes::copy_from_slice(text.as_bytes()),
        );
        reply.0.headers_mut().remove("x-frame-options");
        reply
    }

    /// 400 with messages by field.
    pub(crate) fn form_errors(errors: &Value) -> Self {
        build(
            400,
            JSON_CONTENT_TYPE,
            ApiHash::Omitted,
            Some("Cookie"),
            to_bytes(errors),
        )
    }

    /// 400 from model validation, whose content type differs from that of form errors.
    pub(crate) fn model_error(message: &str) -> Self {
        Self::model_field_error("__all__", message)
    }

    /// A model validation error with several messages.
    pub(crate) fn model_errors(messages: &[String]) -> Self {
        Self::model_field_errors("__all__", messages)
    }

    /// A model validation error for one field.
    pub(crate) fn model_field_error(field: &str, message: &str) -> Self {
        Self::model_field_errors(field, &[message])
    }

    /// A model validation error with several messages for one field.
    pub(crate) fn model_field_errors(field: &str, messages: &[impl Serialize]) -> Self {
        let body = to_bytes(&serde_json::json!({ field: messages }));
        build(
            400,
            "application/json",
            ApiHash::Omitted,
            Some("Cookie"),
            body,
        )
    }

    /// 400 with one message for one field.
    pub(crate) fn field_error(field: &str, message: &str) -> Self {
        Self::form_errors(&serde_json::json!({ field: [message] }))
    }

    /// 404 for a path that MAAS does not have.
    pub(crate) fn unknown_endpoint(path: &str) -> Self {
        build(
            404,
            UTF8_TEXT_CONTENT_TYPE,
            ApiHash::Omitted,
            None,
            Bytes::from(format!("Unknown API endpoint: {path}.")),
        )
    }

    /// 405 with the methods that are allowed.
    pub(crate) fn method_not_allowed(allow: &str) -> Self {
        let mut reply = build(
            405,
            HTML_CONTENT_TYPE,
            ApiHash::Included,
            Some(VARY_AUTH_AND_COOKIE),
            Bytes::new(),
        );
        if let Ok(allow) = HeaderValue::from_str(allow) {
            reply.0.headers_mut().insert(header::ALLOW, allow);
        }
        reply
    }

    /// 401 with the reason why the signature was not accepted.
    pub(crate) fn oauth_error(reason: &str) -> Self {
        let text = format!("Authorization Error: {reason}");
        let mut reply = build(
            401,
            HTML_CONTENT_TYPE,
            ApiHash::Omitted,
            Some("Cookie"),
            Bytes::from(text),
        );
        reply.0.headers_mut().insert(
            header::WWW_AUTHENTICATE,
            HeaderValue::from_static("OAuth realm=\"OAuth\""),
        );
        reply
    }

    /// 409 for a database transaction that failed after repeated retries. No other 409 has `Retry-After`.
    pub(crate) fn conflict() -> Self {
        let page = "<html><head><title>Error: Conflict Error</title></head><body><h2>Conflict error. Try your request again, as it will most likely succeed.</h2></body></html>";
        let body = Bytes::from_static(page.as_bytes());
        let mut reply = build(409, HTML_CONTENT_TYPE, ApiHash::Omitted, None, body);
        reply.0.headers_mut().remove("x-frame-options");
        reply
            .0
            .headers_mut()
            .insert(header::RETRY_AFTER, HeaderValue::from(5));
        reply
    }

    /// 302 to the user interface, which is where MAAS sends everything outside its API.
    pub(crate) fn redirect_to_ui(path: &str) -> Self {
        let mut reply = build(
            302,
            HTML_CONTENT_TYPE,
            ApiHash::Omitted,
            Some("Cookie"),
            Bytes::new(),
        );
        let headers = reply.0.headers_mut();
        headers.remove("x-frame-options");
        let next: String = url::form_urlencoded::byte_serialize(path.as_bytes()).collect();
        if let Ok(location) = HeaderValue::from_str(&format!("/MAAS/?next={next}")) {
            headers.insert(header::LOCATION, location);
        }
        reply
    }

    /// 410 for an API version that was retired.
    pub(crate) fn gone(text: &'static str) -> Self {
        build(
            410,
            TEXT_CONTENT_TYPE,
            ApiHash::Omitted,
            None,
            Bytes::from_static(text.as_bytes()),
        )
    }

    /// An error page from the nginx reverse proxy.
    pub(crate) fn nginx_error(status: u16, title: &str) -> Self {
        let page = format!(
            "<html>\r\n<head><title>{title}</title></head>\r\n<body>\r\n<center><h1>{title}</h1></center>\r\n<hr><center>nginx/1.22.1</center>\r\n</body>\r\n</html>\r\n"
        );
        let mut reply = build(
            status,
            "text/html",
            ApiHash::Omitted,
            None,
            Bytes::from(page),
        );
        reply.0.headers_mut().remove("x-frame-options");
        reply
    }

    /// 501 for a MAAS endpoint that the simulator does not implement.
    pub(crate) fn not_simulated(method: &str, path: &str, op: Option<&str>) -> Self {
        let op = op.map(|op| format!("?op={op}")).unwrap_or_default();
        Self::error(
            501,
            &format!("The testbed does not simulate {method} {path}{op}"),
        )
    }
}

impl Reply {
    /// A response from a view outside the API handlers. It is the same for all users, so it has no `Vary` header.
    pub(crate) fn non_api_text(content_type: &'static str, text: &str) -> Self {
        let body = Bytes::copy_from_slice(text.as_bytes());
        build(200, content_type, ApiHash::Omitted, None, body)
    }

    /// Wraps the body in a JSONP callback.
    pub(crate) fn with_jsonp_callback(mut self, callback: &str) -> Self {
        let body = self.0.body_mut();
        *body = Bytes::from([callback.as_bytes(), b"(", &body[..], b")"].concat());
        self
    }
}
