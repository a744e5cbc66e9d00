//! Builds Palette's success responses and its two error formats.

use bytes::Bytes;
use http::{HeaderValue, Response, StatusCode, header};
use serde_json::{Value, json};

/// A response from a handler.
#[derive(Debug)]
pub(crate) struct Reply {
    pub(crate) status: u16,
    content: ReplyBody,
}

#[derive(Debug)]
enum ReplyBody {
    None,
    Json(Value),
    File { name: String, bytes: Vec<u8> },
}

/// The result of a handler.
pub(crate) type HandlerResult = Result<Reply, ApiError>;

impl Reply {
    /// 200 with a body.
    pub(crate) fn ok(body: Value) -> Self {
        Self {
            status: 200,
            content: ReplyBody::Json(body),
        }
    }

    /// 201 Created, with the UID of the new resource.
    pub(crate) fn created(uid: &str) -> Self {
        Self {
            status: 201,
            content: ReplyBody::Json(json!({"uid": uid})),
        }
    }

    /// 204 No Content.
    pub(crate) fn no_content() -> Self {
        Self {
            status: 204,
            content: ReplyBody::None,
        }
    }

    /// 202 Accepted.
    pub(crate) fn accepted() -> Self {
        Self {
            status: 202,
            content: ReplyBody::None,
        }
    }

    /// 200 with a file.
    pub(crate) fn file(name: &str, bytes: impl Into<Vec<u8>>) -> Self {
        Self {
            status: 200,
            content: ReplyBody::File {
                name: name.to_owned(),
                bytes: bytes.into(),
            },
        }
    }

    /// The body if it is JSON.
    pub(crate) fn json_body(&self) -> Option<&Value> {
        match &self.content {
            ReplyBody::Json(body) => Some(body),
            _ => None,
        }
    }

    /// Returns the mutable body, if it is JSON.
    pub(crate) fn json_body_mut(&mut self) -> Option<&mut Value> {
        match &mut self.content {
            ReplyBody::Json(body) => Some(body),
            _ => None,
        }
    }

    pub(crate) fn into_response(self, audit_uid: Option<&str>) -> Response<Bytes> {
        let (body, kind) = match &self.content {
            ReplyBody::None => (Bytes::new(), None),
            ReplyBody::Json(value) => (Bytes::from(value.to_string()), Some("application/json")),
            ReplyBody::File { bytes, .. } => {
                (Bytes::from(bytes.clone()), Some("application/octet-stream"))
            }
        };
        let mut response = Response::new(body);
        *response.status_mut() =
            StatusCode::from_u16(self.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let headers = response.headers_mut();
        if let Some(kind) = kind {
            headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(kind));
        }
        if let ReplyBody::File { name, .. } = &self.content
            && let Ok(value) = HeaderValue::from_str(&format!("attachment; filename={name}"))
        {
            headers.insert(header::CONTENT_DISPOSITION, value);
        }
        if let Some(Ok(uid)) = audit_uid.map(HeaderValue::from_str) {
            headers.insert("AuditUid", uid);
        }
        response
    }
}

/// An error response with a code and a message.
#[derive(Debug)]
pub(crate) struct ApiError {
    pub(crate) status: u16,
    code: ErrorCode,
    pub(crate) message: String,
}

/// Palette's own errors have string codes. Router and schema errors have numeric codes.
#[derive(Debug)]
enum ErrorCode {
    Word(&'static str),
    Number(u16),
}

impl ApiError {
    pub(crate) fn new(status: u16, code: &'static str, message: impl Into<String>) -> Self {
        Self {
            status,
            code: ErrorCode::Word(code),
            message: message.into(),
        }
    }

    /// A router error, which occurs before any Palette handler runs.
    pub(crate) fn router_error(status: u16, message: impl Into<String>) -> Self {
        Self {
            status,
            code: ErrorCode::Number(status),
            message: message.into(),
        }
    }

    /// Returns the string code, or an empty string for a numeric code.
    pub(crate) fn string_code(&self) -> &'static str {
        match self.code {
            ErrorCode::Word(word) => word,
            ErrorCode::Number(_) => "",
        }
    }

    /// Whether the error has this string code.
    pub(crate) fn has_code(&self, word: &str) -> bool {
        self.string_code() == word
    }

    /// 400: the request violates the specification or Palette's rules.
    pub(crate) fn invalid(message: impl Into<String>) -> Self {
        Self::new(400, "InvalidRequest", message)
    }

    /// 500, which Palette uses for violations of its business rules.
    pub(crate) fn forbidden_by_rule(code: &'static str, message: impl Into<String>) -> Self {
        Self::new(500, code, message)
    }

    /// 500: the resource is still in use.
    pub(crate) fn in_use(kind: &str, name: &str, users: &[String]) -> Self {
        let message = format!("{kind} '{name}' is in use by {}", users.join(", "));
        Self::new(500, "DeletionResourceInUseError", message)
    }

    /// 422: the request violates the schema. The code identifies the rule.
    pub(crate) fn schema_violation(
        violation: &crate::palette::specification::schema::Violation,
    ) -> Self {
        Self {
            status: 422,
            code: ErrorCode::Number(violation.code),
            message: violation.text.clone(),
        }
    }

    /// 404: no resource has this UID.
    pub(crate) fn not_found(kind: &str, uid: &str) -> Self {
        Self::new(
            404,
            "ResourceNotFound",
            format!("Resource '{kind}' with uid '{uid}' was not found"),
        )
    }

    pub(crate) fn into_response(self, reference: &str) -> Response<Bytes> {
        let body = match self.code {
            ErrorCode::Word(code) => {
                json!({"code": code, "message": self.message, "ref": reference, "details": {}})
            }
            ErrorCode::Number(code) => json!({"code": code, "message": self.message}),
        };
        let reply = Reply {
            status: self.status,
            content: ReplyBody::Json(body),
        };
        reply.into_response(None)
    }
}
