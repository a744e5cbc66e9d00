//! Classifies the error responses of MAAS.

use std::collections::BTreeMap;

use bytes::Bytes;
use http::{HeaderMap, Method, Response, header};
use sdk_transport::{Call, Error, ErrorKind, Failure, Retryability, Suggestion, web_page};
use serde_json::Value;

use crate::client::RAW_CALL_OPERATION;

/// Classifies an error response, based on this behaviour of a real MAAS:
///
/// * Form validation errors are a JSON object of lists. Other errors are plain text.
/// * A database conflict is an HTML 409 with `Retry-After`. A machine state conflict is a text 409 without it.
/// * A 401 body may contain the token secret.
pub(crate) fn classify(call: &Call, response: &Response<Bytes>) -> Failure {
    let body = ErrorBody::from_response(response);
    let status = response.status();
    let has_retry_after = response.headers().contains_key(header::RETRY_AFTER);

    match status.as_u16() {
        400 => classify_bad_request(&body),
        401 => classify_unauthorized(&body),
        403 => classify_forbidden(call, &body),
        404 => classify_not_found(call, response.headers(), &body),
        405 => body.to_failure(
            ErrorKind::BadRequest,
            &format!(
                "this MAAS endpoint does not support {} requests",
                call.request.method()
            ),
        ),
        409 => classify_conflict(&body, has_retry_after),
        410 => with_hint(
            body.to_failure(ErrorKind::Gone, "MAAS no longer provides this endpoint"),
            "check the MAAS release notes for a replacement",
        ),
        413 => with_hint(
            body.to_failure(ErrorKind::BadRequest, "the request is too large"),
            "keep the request under 10 MiB",
        ),
        414 => with_hint(
            body.to_failure(ErrorKind::BadRequest, "the request URL is too long"),
            "pass fewer values per call; the limit is about 250 system IDs",
        ),
        429 => with_retry(
            body.to_failure(ErrorKind::RateLimited, "too many requests"),
            Retryability::NotCarriedOut,
        ),
        503 if body.text().contains(POWER_ACTION_IN_PROGRESS) => with_hint(
            body.to_failure(
                ErrorKind::Unavailable,
                "another power action is in progress",
            ),
            "try again in a minute, when the rack controller has seen the earlier power action end",
        ),
        503 if has_retry_after => with_retry(
            body.to_failure(ErrorKind::Unavailable, "MAAS is temporarily unavailable"),
            Retryability::NotCarriedOut,
        ),
        503 => {
            let mut failure =
                body.to_failure(ErrorKind::Unavailable, "MAAS is temporarily unavailable");
            // MAAS explains its own 503 in plain text. A proxy's page does not say whether MAAS got the request.
            let is_from_proxy = body.text().is_empty();
            if is_from_proxy || (call.idempotent && !body.text().contains("rack controller")) {
                failure.retry = Retryability::Unknown;
            }
            failure
        }
        502 | 504 => with_retry(
            body.to_failure(
                ErrorKind::Unavailable,
                "a proxy received no response from MAAS",
            ),
            Retryability::Unknown,
        ),
        _ if status.is_server_error() => classify_server_error(&body),
        _ => body.to_failure(
            ErrorKind::BadRequest,
            &format!("MAAS rejected the request with status {status}"),
        ),
    }
}

pub(crate) const URL_HINT: &str =
    "check that the MAAS URL ends with `/MAAS` and includes any proxy path prefix";

const ADMINISTRATOR_HINT: &str = "use an administrator's API key";

/// Maximum message length, in characters. The error's body keeps the full text.
const MAX_MESSAGE_CHARS: usize = 500;

/// Collapses the text to one line and truncates it.
fn single_line(text: &str) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(MAX_MESSAGE_CHARS) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line.trim_end_matches('.').to_owned(),
    }
}

/// The parsed body of an error response.
enum ErrorBody {
    Empty,
    Text(String),
    Html(Option<String>),
    Form(BTreeMap<String, Vec<String>>),
}

impl ErrorBody {
    fn from_response(response: &Response<Bytes>) -> Self {
        let text = String::from_utf8_lossy(response.body());
        let text = text.trim();
        if text.is_empty() {
            return Self::Empty;
        }
        if text.starts_with('<') {
            return Self::Html(web_page::title(text));
        }
        match serde_json::from_str(text) {
            Ok(Value::Object(form)) => Self::Form(
                form.into_iter()
                    .map(|(field, messages)| (field, flatten_messages(messages)))
                    .collect(),
            ),
            Ok(Value::String(text)) => Self::Text(text),
            _ => Self::Text(text.to_owned()),
        }
    }

    fn text(&self) -> &str {
        match self {
            Self::Text(text) => text,
            _ => "",
        }
    }

    fn is_html(&self) -> bool {
        matches!(self, Self::Html(_))
    }

    /// Builds a failure with the message from MAAS, or with `otherwise` if there is none.
    fn to_failure(&self, kind: ErrorKind, otherwise: &str) -> Failure {
        let message = match self {
            Self::Empty | Self::Html(None) => otherwise.to_owned(),
            Self::Html(Some(title)) => format!("{otherwise}: {title}"),
            Self::Text(text) => single_line(text),
            Self::Form(fields) => {
                let reported: Vec<_> = fields
                    .iter()
                    .map(|(field, messages)| {
                        let messages = single_line(&messages.join(" "));
                        if field == "__all__" {
                            messages
                        } else {
                            format!("{}: {messages}", Suggestion::argument(field))
                        }
                    })
                    .collect();
                if reported.is_empty() {
                    otherwise.to_owned()
                } else {
                    reported.join("; ")
                }
            }
        };

        let mut failure = Failure::new(kind, message);
        if let Self::Form(fields) = self {
            failure.fields.clone_from(fields);
        }
        failure
    }
}

fn flatten_messages(messages: Value) -> Vec<String> {
    match messages {
        Value::Array(several) => several.into_iter().flat_map(flatten_messages).collect(),
        Value::String(text) => vec![text],
        other => vec![other.to_string()],
    }
}

fn with_hint(mut failure: Failure, hint: &str) -> Failure {
    failure.hint = Some(hint.to_owned());
    failure
}

fn with_retry(mut failure: Failure, retry: Retryability) -> Failure {
    failure.retry = retry;
    failure
}

/// Whether the message says that another object already has the name, MAC address or IP address.
fn is_duplicate_message(message: &str) -> bool {
    ["already exists", "already in use", "already been added"]
        .iter()
        .any(|part| message.contains(part))
}

fn classify_bad_request(body: &ErrorBody) -> Failure {
    if let ErrorBody::Form(fields) = body {
        if fields.is_empty() {
            return body.to_failure(
                ErrorKind::BadRequest,
                "MAAS could not parse the request body",
            );
        }
        if fields
            .values()
            .flatten()
            .any(|message| is_duplicate_message(message))
        {
            return body.to_failure(ErrorKind::AlreadyExists, "the object already exists");
        }
    }
    if is_duplicate_message(body.text()) {
        return body.to_failure(ErrorKind::AlreadyExists, "the object already exists");
    }
    let failure = body.to_failure(ErrorKind::BadRequest, "MAAS rejected the request");
    if body.text().starts_with("Unrecognised signature") {
        return with_hint(
            failure,
            "check that your MAAS version supports this operation and that an API key is set",
        );
    }
    failure
}

/// Reports only the reason, because the rest of the response may contain the key.
fn classify_unauthorized(body: &ErrorBody) -> Failure {
    let text = body.text();
    let (message, hint) = if text.contains("Nonce already used") {
        let mut failure = Failure::new(
            ErrorKind::Unauthorized,
            "MAAS rejected the request because its nonce was already used",
        );
        failure.keep_body = false;
        failure.retry = Retryability::Mended;
        return failure;
    } else if text.contains("Invalid API key") || text.contains("Invalid consumer") {
        (
            "MAAS does not recognize the first part of the API key (consumer key)",
            "check that the key belongs to this MAAS and has not been deleted",
        )
    } else if text.contains("Invalid access token") {
        (
            "MAAS does not recognize the second part of the API key (token key)",
            "check that the key belongs to this MAAS and has not been deleted",
        )
    } else if text.contains("Invalid signature") {
        (
            "the third part of the API key (token secret) is wrong",
            "copy the complete key again from the MAAS web UI",
        )
    } else if text == "Forbidden" {
        (
            "MAAS received no credentials",
            "check whether a proxy removes the `Authorization` header",
        )
    } else {
        (
            "MAAS rejected the API key",
            "copy the complete key again from the MAAS web UI",
        )
    };

    let mut failure = with_hint(Failure::new(ErrorKind::Unauthorized, message), hint);
    failure.keep_body = false;
    failure
}

fn classify_forbidden(call: &Call, body: &ErrorBody) -> Failure {
    let failure = body.to_failure(ErrorKind::Forbidden, "permission denied");
    match body {
        ErrorBody::Empty if call.operation.ends_with(".mark_broken") => with_hint(
            failure,
            "allocate the machine first, because only its owner can mark it as broken",
        ),
        ErrorBody::Empty if call.request.uri().path().contains("/machines/") => with_hint(
            failure,
            "unlock the machine if it is locked, or use the API key of its owner or an administrator",
        ),
        ErrorBody::Empty => with_hint(failure, ADMINISTRATOR_HINT),
        ErrorBody::Text(text) if text.contains("should have permission") => with_hint(
            failure,
            "ask a MAAS administrator to grant this entitlement to one of your groups",
        ),
        ErrorBody::Text(text)
            if text.contains("reserved for admin") || text.contains("Must be a superuser") =>
        {
            with_hint(failure, ADMINISTRATOR_HINT)
        }
        _ => failure,
    }
}

fn classify_not_found(call: &Call, headers: &HeaderMap, body: &ErrorBody) -> Failure {
    // MAAS responds with 404 to an address that another machine uses.
    if is_duplicate_message(body.text()) {
        return body.to_failure(ErrorKind::AlreadyExists, "the object already exists");
    }

    let text = body.text();
    let is_endpoint = text.starts_with(UNKNOWN_ENDPOINT_PREFIX);
    // List and version endpoints always exist, unlike a caller-supplied path. MAAS reports a missing object as `No Zone
    // matches the given query.`
    let names_object = ["No ", "File not found"]
        .iter()
        .any(|prefix| text.starts_with(prefix));
    let always_exists = *call.request.method() == Method::GET
        && call.operation != RAW_CALL_OPERATION
        && !call.template.contains('{');
    // A 404 from MAAS has a plain-text body, which may be empty.
    let is_from_maas = match body {
        ErrorBody::Text(text) => text != "404 page not found",
        ErrorBody::Empty => headers.contains_key(header::CONTENT_TYPE),
        ErrorBody::Html(_) | ErrorBody::Form(_) => false,
    };

    let lacks_api = always_exists && !is_endpoint && !names_object;
    if !is_from_maas || lacks_api {
        let url = call.request.uri().to_string();
        let server = url.split("/api/2.0").next().unwrap_or_default();
        let message = body.to_failure(ErrorKind::NotFound, "").message;
        let detail = message.trim_start_matches(": ");
        let separator = if detail.is_empty() { "" } else { ": " };
        let message = format!("{NOT_MAAS_MESSAGE_PREFIX}{server}{separator}{detail}");
        return with_hint(Failure::new(ErrorKind::NotFound, message), URL_HINT);
    }

    let failure = body.to_failure(ErrorKind::NotFound, "object not found");
    if !is_endpoint {
        failure
    } else if call.request.uri().path().ends_with('/') {
        with_hint(failure, URL_HINT)
    } else {
        with_hint(failure, "add a trailing slash to the path")
    }
}

/// The start of the MAAS response for an unknown path.
const UNKNOWN_ENDPOINT_PREFIX: &str = "Unknown API endpoint";
/// The start of the error message when the response does not come from MAAS.
const NOT_MAAS_MESSAGE_PREFIX: &str = "no MAAS API found at ";

/// Returns whether the error is a response from MAAS that the object does not exist. Returns `false` for a
/// [`NotFound`](ErrorKind::NotFound) error that comes from another server at a wrong URL.
#[must_use]
pub fn is_gone(error: &Error) -> bool {
    let is_path = [UNKNOWN_ENDPOINT_PREFIX, NOT_MAAS_MESSAGE_PREFIX]
        .iter()
        .any(|words| error.message().starts_with(words));
    error.kind() == ErrorKind::NotFound && !is_path
}

const POWER_ACTION_IN_PROGRESS: &str = "another action is already in progress";

/// Returns whether a rack controller has not yet seen the previous power action end, so that the request had no effect.
///
/// Up to MAAS 3.4, that can take half a minute after the BMC reports the new state.
#[must_use]
pub fn is_power_action_in_progress(error: &Error) -> bool {
    error.status() == Some(503) && error.message().contains(POWER_ACTION_IN_PROGRESS)
}

fn classify_conflict(body: &ErrorBody, has_retry_after: bool) -> Failure {
    // Older MAAS versions send the HTML page without `Retry-After`.
    if has_retry_after || body.is_html() {
        return with_retry(
            body.to_failure(
                ErrorKind::Unavailable,
                "the MAAS database is busy with conflicting changes",
            ),
            Retryability::NotCarriedOut,
        );
    }

    let text = body.text();
    let none = text.starts_with("No available machine")
        || text.starts_with("No machine") && text.contains("available");
    if none {
        let mut failure = body.to_failure(
            ErrorKind::NoMatchingMachine,
            "no available machine matches the constraints",
        );
        // Drop the second copy of the constraints that MAAS appends.
        if let Some(end) = failure.message.find(" (resolved to ") {
            failure.message.truncate(end);
        }
        return with_hint(failure, "relax the constraints, or add a matching machine");
    }

    body.to_failure(
        ErrorKind::StateConflict,
        "the object's current state does not allow this action",
    )
}

/// Classifies a 500, whose body is an exception message. MAAS has rolled back the transaction, and the cause may be
/// invalid input.
fn classify_server_error(body: &ErrorBody) -> Failure {
    let text = body.text();
    let kind = if is_duplicate_message(text) {
        ErrorKind::AlreadyExists
    } else if text.ends_with("matching query does not exist.") {
        ErrorKind::NotFound
    } else {
        ErrorKind::ServerError
    };
    let failure = body.to_failure(kind, "MAAS reported an internal error");

    for (part, hint) in [
        (
            "Unconfigured power type",
            "set the machine's power type and parameters first",
        ),
        (
            "Error determining BMC task queue",
            "check that a rack controller can reach the machine's BMC; the machine keeps its status",
        ),
        (
            "Invalid character in key name",
            "use only letters, digits, `.`, `-` and `_` in keys",
        ),
        (
            "has no attribute 'lists'",
            "send the arguments as form data instead of JSON",
        ),
        (
            "Unable to power control",
            "check the machine's power parameters",
        ),
    ] {
        if text.contains(part) {
            return with_hint(failure, hint);
        }
    }
    failure
}
