//! Classifies the error responses of Palette.

use http::{Response, StatusCode, header};
use sdk_transport::{Call, ErrorKind, Failure, Retryability, web_page};
use serde::Deserialize;
use serde_json::Value;

use crate::client::PROJECT_HEADER;

/// The header with the id of the server's audit entry.
const AUDIT_HEADER: &str = "auditUid";

/// An error response body. The code is a string in API errors and a number in router errors.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct ErrorBody {
    code: Value,
    message: Value,
    #[serde(rename = "ref")]
    reference: Value,
}

fn scalar_to_string(value: &Value) -> Option<String> {
    match value {
        Value::String(text) if !text.is_empty() => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

/// Classifies a response that is neither a success nor a redirect. A pure function of the call and the response.
pub(crate) fn classify<B: AsRef<[u8]>>(call: &Call, response: &Response<B>) -> Failure {
    let status = response.status();
    let bytes = response.body().as_ref();
    let body = serde_json::from_slice::<ErrorBody>(bytes).ok();
    let code = body.as_ref().and_then(|body| scalar_to_string(&body.code));
    let message = body
        .as_ref()
        .and_then(|body| scalar_to_string(&body.message));
    // An error from the router, before any operation runs, has the HTTP status as its code.
    let api_code = body
        .as_ref()
        .is_some_and(|body| body.code.is_string())
        .then(|| code.clone())
        .flatten();

    let is_outage = matches!(status.as_u16(), 502..=504);
    let (kind, retry) = match &api_code {
        // An idempotent call is safe to retry after HTTP 502 to 504, regardless of the code that a proxy reports.
        Some(code) if !(is_outage && call.idempotent) => {
            classify_by_code(code, message.as_deref().unwrap_or_default(), status)
        }
        _ => classify_by_status(status),
    };

    let mut failure = Failure::new(
        kind,
        message.unwrap_or_else(|| describe_unknown_response(status, bytes)),
    );
    failure.retry = retry;
    failure.server_code = code;
    failure.reference = body
        .as_ref()
        .and_then(|body| scalar_to_string(&body.reference))
        .or_else(|| {
            let audit = response.headers().get(AUDIT_HEADER)?;
            Some(audit.to_str().ok()?.to_owned())
        });

    let in_project = call.request.headers().contains_key(PROJECT_HEADER);
    refine_scope_failure(&mut failure, api_code.as_deref(), in_project);
    if failure.hint.is_none() {
        failure.hint = default_hint(&failure, api_code.is_some(), status, is_html(response))
            .map(str::to_owned);
    }
    failure
}

fn classify_by_code(code: &str, message: &str, status: StatusCode) -> (ErrorKind, Retryability) {
    let lower = message.to_ascii_lowercase();
    let has = |parts: &[&str]| parts.iter().any(|part| lower.contains(part));

    let kind = match code {
        "UnAuthorizedAccess" | "Unauthorized" | "InvalidToken" | "TokenExpired" => {
            ErrorKind::Unauthorized
        }
        "OperationForbidden"
        | "ResOperationForbidden"
        | "ResourceAccessDenied"
        | "AccessDenied"
        | "NoRolesAssociated"
        | "Forbidden" => ErrorKind::Forbidden,
        "ProjectNotFoundInTenant" | "ProjectUidIsNotEmpty" => ErrorKind::Scope,
        "TooManyRequests" => ErrorKind::RateLimited,
        "BackupNotConfigured" => ErrorKind::StateConflict,
        _ if is_about_pending_repave(message) => ErrorKind::StateConflict,
        code if code.ends_with("NotFound") => ErrorKind::NotFound,
        code if code.ends_with("TimeoutError") => ErrorKind::Unavailable,
        code if code.contains("Duplicate")
            || code.contains("AlreadyExist")
            || has(&["already exist", "duplicate", "already in use"]) =>
        {
            ErrorKind::AlreadyExists
        }
        // Gateways are reached through a message bus. Without a subscriber, the request had no effect.
        _ if lower.contains("no subscriber found") => ErrorKind::Unavailable,
        "InternalServerError" | "InternalError" | "ServerError" => classify_by_status(status).0,
        code if code.contains("Conflict")
            || code.contains("InvalidState")
            || code.ends_with("NotAllowed")
            || code.contains("InUse")
            || has(&[
                "cannot be updated",
                "cannot be deleted",
                "cannot update",
                "cannot delete",
                "can be force deleted",
                "force delete",
                "in progress",
                "in use",
                "is deleting",
                "being deleted",
                "still provisioning",
                "while ",
            ]) =>
        {
            ErrorKind::StateConflict
        }
        // A 500 with a specific code is a rejection, not a crash.
        _ if status == StatusCode::INTERNAL_SERVER_ERROR => ErrorKind::BadRequest,
        _ => classify_by_status(status).0,
    };

    let retry = match kind {
        ErrorKind::RateLimited => Retryability::NotCarriedOut,
        ErrorKind::Unavailable if lower.contains("no subscriber found") => {
            Retryability::NotCarriedOut
        }
        ErrorKind::Unavailable | ErrorKind::ServerError => Retryability::Unknown,
        _ => Retryability::Never,
    };
    (kind, retry)
}

/// Palette is reported to refuse every profile update while a repave awaits approval, under a general error code.
fn is_about_pending_repave(message: &str) -> bool {
    message.to_ascii_lowercase().contains("repave is pending")
}

/// Returns whether Palette's router lacks the request's route, as another version of Palette may. Its code is the status.
pub(crate) fn is_unknown_route(error: &sdk_transport::Error) -> bool {
    matches!(error.server_code(), Some("404" | "405"))
}

fn classify_by_status(status: StatusCode) -> (ErrorKind, Retryability) {
    match status.as_u16() {
        401 => (ErrorKind::Unauthorized, Retryability::Never),
        403 => (ErrorKind::Forbidden, Retryability::Never),
        404 => (ErrorKind::NotFound, Retryability::Never),
        409 => (ErrorKind::StateConflict, Retryability::Never),
        410 => (ErrorKind::Gone, Retryability::Never),
        429 => (ErrorKind::RateLimited, Retryability::NotCarriedOut),
        502..=504 => (ErrorKind::Unavailable, Retryability::Unknown),
        500.. => (ErrorKind::ServerError, Retryability::Unknown),
        _ => (ErrorKind::BadRequest, Retryability::Never),
    }
}

/// Distinguishes a missing permission from a missing project. Palette uses the same code for both.
fn refine_scope_failure(failure: &mut Failure, code: Option<&str>, in_project: bool) {
    let hint = match (code, in_project) {
        (Some("OperationForbidden" | "ResOperationForbidden"), false) => {
            failure.kind = ErrorKind::Scope;
            "if the object belongs to a project, set PALETTE_PROJECT or the client's `project`"
        }
        (Some("ProjectNotFoundInTenant"), _) => {
            "check that PALETTE_PROJECT or the client's `project` names a project that your API key can access"
        }
        (Some("ProjectUidIsNotEmpty"), _) => {
            "the object is tenant-scoped: unset PALETTE_PROJECT, or use the client's `tenant` scope"
        }
        (Some("AccessDenied"), _) => {
            "ask a tenant administrator for a role that allows this action"
        }
        (Some("NoRolesAssociated"), _) => {
            "ask a tenant administrator to assign you a role in this scope"
        }
        (Some("ResourceAccessDenied"), true) => {
            "check that your API key has access to this object in the selected project"
        }
        (Some("ResourceNotFound"), true) => {
            "check that the selected project exists and that the object belongs to it"
        }
        (Some("ResourceNotFound"), false) => {
            "check that the object still exists; if it belongs to a project, set PALETTE_PROJECT or the client's `project`"
        }
        _ => return,
    };
    failure.hint = Some(hint.to_owned());
}

fn default_hint(
    failure: &Failure,
    has_api_code: bool,
    status: StatusCode,
    html: bool,
) -> Option<&'static str> {
    match failure.kind {
        ErrorKind::Unauthorized => {
            Some("check that the API key or password is correct, active, and for this tenant")
        }
        ErrorKind::StateConflict if is_about_pending_repave(&failure.message) => Some(
            "approve the pending repave in the Palette UI or with the cluster's `approve_repave` call, which replaces nodes; then repeat this change",
        ),
        _ if html => Some(
            "check the Palette URL and any proxy, because the response was a web page instead of JSON",
        ),
        _ if has_api_code => None,
        _ if matches!(status.as_u16(), 404 | 405) => {
            Some("check the Palette URL, and that your Palette version supports this operation")
        }
        _ => None,
    }
}

fn is_html<B: AsRef<[u8]>>(response: &Response<B>) -> bool {
    let by_type = response
        .headers()
        .get(header::CONTENT_TYPE)
        .is_some_and(|kind| kind.as_bytes().starts_with(b"text/html"));
    by_type || web_page::is_web_page(response.body().as_ref())
}

/// Describes a response that does not come from Palette.
fn describe_unknown_response(status: StatusCode, body: &[u8]) -> String {
    let reason = status.canonical_reason().unwrap_or("an unknown status");
    match web_page::title(&String::from_utf8_lossy(body)) {
        Some(title) => format!("the server responded with {reason}: {title}"),
        None => format!("the server responded with {reason}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn classify_test_response(status: u16, body: &str, project: bool) -> Failure {
        let mut request = http::Request::builder()
            .uri("http://h/v1/x")
            .body(bytes::Bytes::new())
            .unwrap();
        if project {
            request
                .headers_mut()
                .insert(PROJECT_HEADER, http::HeaderValue::from_static("p"));
        }
        let response = Response::builder()
            .status(status)
            .body(body.to_owned())
            .unwrap();
        classify(&Call::new("x", "/v1/x", request), &response)
    }

    fn failure_with_code(status: u16, code: &str, message: &str) -> Failure {
        let body =
            serde_json::json!({"code": code, "message": message, "ref": "ref-1", "details": null});
        classify_test_response(status, &body.to_string(), true)
    }

    #[test]
    fn error_code_takes_precedence_over_http_status() {
        for (status, code, message, kind, retry) in [
            (
                404,
                "ResourceNotFound",
                "x",
                ErrorKind::NotFound,
                Retryability::Never,
            ),
            (
                500,
                "ResourceNotFound",
                "x",
                ErrorKind::NotFound,
                Retryability::Never,
            ),
            (
                400,
                "UserNotFound",
                "x",
                ErrorKind::NotFound,
                Retryability::Never,
            ),
            (
                401,
                "UnAuthorizedAccess",
                "x",
                ErrorKind::Unauthorized,
                Retryability::Never,
            ),
            (
                403,
                "OperationForbidden",
                "x",
                ErrorKind::Forbidden,
                Retryability::Never,
            ),
            (
                403,
                "ResourceAccessDenied",
                "x",
                ErrorKind::Forbidden,
                Retryability::Never,
            ),
            (
                400,
                "ProjectNotFoundInTenant",
                "x",
                ErrorKind::Scope,
                Retryability::Never,
            ),
            (
                429,
                "TooManyRequests",
                "x",
                ErrorKind::RateLimited,
                Retryability::NotCarriedOut,
            ),
            (
                409,
                "DuplicateClusterName",
                "x",
                ErrorKind::AlreadyExists,
                Retryability::Never,
            ),
            (
                500,
                "ClusterNameInvalid",
                "Cluster c1 already exists",
                ErrorKind::AlreadyExists,
                Retryability::Never,
            ),
            (
                500,
                "OperationFailed",
                "the cluster cannot be updated while Provisioning",
                ErrorKind::StateConflict,
                Retryability::Never,
            ),
            (
                500,
                "InvalidCloudAccount",
                "the endpoint is malformed",
                ErrorKind::BadRequest,
                Retryability::Never,
            ),
            (
                500,
                "InternalServerError",
                "x",
                ErrorKind::ServerError,
                Retryability::Unknown,
            ),
            (
                504,
                "ClusterFeatureTimeoutError",
                "x",
                ErrorKind::Unavailable,
                Retryability::Unknown,
            ),
            (
                500,
                "OperationFailed",
                "no subscriber found",
                ErrorKind::Unavailable,
                Retryability::NotCarriedOut,
            ),
            (
                500,
                "DeletionResourceInUseError",
                "x",
                ErrorKind::StateConflict,
                Retryability::Never,
            ),
            (
                500,
                "AccessDenied",
                "x",
                ErrorKind::Forbidden,
                Retryability::Never,
            ),
            (
                403,
                "ProjectUidIsNotEmpty",
                "x",
                ErrorKind::Scope,
                Retryability::Never,
            ),
            (
                422,
                "InvalidSortField",
                "x",
                ErrorKind::BadRequest,
                Retryability::Never,
            ),
        ] {
            let failure = failure_with_code(status, code, message);
            assert_eq!(
                (failure.kind, failure.retry),
                (kind, retry),
                "{status} {code} {message}"
            );
            assert_eq!(failure.server_code.as_deref(), Some(code));
            assert_eq!(failure.reference.as_deref(), Some("ref-1"));
        }
    }

    #[test]
    fn read_is_retryable_after_503_regardless_of_body() {
        let with_code = failure_with_code(
            503,
            "Unavailable",
            "no server is ready, try again in a while ",
        );
        let others = ["no available server", "", "{\"code\": \"NoRouteNotFound\"}"];
        for failure in others
            .map(|body| classify_test_response(503, body, true))
            .into_iter()
            .chain([with_code])
        {
            assert_eq!(failure.kind, ErrorKind::Unavailable, "{}", failure.message);
            assert_eq!(failure.retry, Retryability::Unknown, "{}", failure.message);
        }
    }

    #[test]
    fn forbidden_operation_without_project_is_a_scope_error() {
        let body =
            r#"{"code":"OperationForbidden","message":"Operation 'cluster.get' is forbidden"}"#;
        let without = classify_test_response(403, body, false);
        assert_eq!(without.kind, ErrorKind::Scope);
        assert!(without.hint.unwrap().contains("PALETTE_PROJECT"));
        assert_eq!(
            classify_test_response(403, body, true).kind,
            ErrorKind::Forbidden
        );
    }

    #[test]
    fn router_errors_and_html_pages_are_classified_by_status() {
        let router = classify_test_response(
            405,
            r#"{"code":405,"message":"method PUT is not allowed, but [PATCH] are"}"#,
            true,
        );
        assert_eq!(router.kind, ErrorKind::BadRequest);
        assert_eq!(router.server_code.as_deref(), Some("405"));
        assert!(router.message.contains("[PATCH]"));

        let page = classify_test_response(
            502,
            "<html><head><title>502 Bad Gateway</title></head></html>",
            true,
        );
        assert_eq!(page.kind, ErrorKind::Unavailable);
        assert_eq!(page.retry, Retryability::Unknown);
        assert!(page.message.contains("502 Bad Gateway"), "{}", page.message);
        assert!(page.hint.unwrap().contains("web page"));

        let empty = classify_test_response(500, "", true);
        assert_eq!(empty.kind, ErrorKind::ServerError);
        assert_eq!(
            classify_test_response(404, "[]", true).kind,
            ErrorKind::NotFound
        );
    }

    proptest::proptest! {
        /// Every response gets a message. Only rate limiting or a missing subscriber proves that a request had no effect.
        #[test]
        fn arbitrary_response_is_classified_without_panic(status in 400_u16..600, body in ".{0,200}", code in "[A-Za-z]{0,20}") {
            for body in [body.clone(), serde_json::json!({"code": code, "message": body}).to_string()] {
                let failure = classify_test_response(status, &body, true);
                proptest::prop_assert!(!failure.message.is_empty());
                if failure.retry == Retryability::NotCarriedOut {
                    proptest::prop_assert!(failure.kind == ErrorKind::RateLimited || body.contains("no subscriber found"));
                }
            }
        }
    }
}
