//! Builds HTTP requests without any I/O.

use bytes::Bytes;
use http::{HeaderValue, Method, header};
use sdk_transport::{
    Call, Error,
    definition::{Definition, Operation, Request, Right, Type},
    multipart,
};
use serde_json::Value;
use url::Url;

use crate::client::PROJECT_HEADER;

/// Marks a request that is sent without credentials.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Anonymous;

/// A body and its content type.
pub(crate) type Body = (String, Bytes);

pub(crate) fn json_body(value: &Value) -> Body {
    ("application/json".to_owned(), value.to_string().into())
}

/// Builds the call for a defined operation, addressed to `base` and scoped to `project`.
pub(crate) fn build_call(
    base: &Url,
    definition: &Definition,
    operation: &Operation,
    request: Request,
    project: Option<&str>,
) -> Result<Call, Error> {
    let method = Method::from_bytes(operation.method.as_bytes()).unwrap_or_default();
    let body = match (request.files, request.body) {
        (Some(files), _) => {
            let (content_type, bytes) = multipart(&[], &files);
            Some((content_type, bytes.into()))
        }
        // A call that has only path arguments sends no body.
        (None, Some(body)) if body.is_empty() && has_only_path_arguments(definition, operation) => {
            None
        }
        // A list body is stored under the empty name.
        (None, body) => {
            body.map(|mut body| json_body(&body.remove("").unwrap_or(Value::Object(body))))
        }
    };

    let mut http_request =
        build_http_request(base, method, &request.path, &request.query, body, project)
            .map_err(|error| error.with_operation(definition.name))?;
    if matches!(definition.answer, Type::Bytes) {
        // If JSON is also accepted, Palette describes the download instead of sending it.
        let bytes = HeaderValue::from_static("application/octet-stream");
        http_request.headers_mut().insert(header::ACCEPT, bytes);
    }
    if operation.right == Right::Anybody {
        http_request.extensions_mut().insert(Anonymous);
    }

    Ok(Call::new(definition.name, operation.path, http_request)
        .idempotent(operation.idempotent)
        .reads(operation.reads))
}

fn has_only_path_arguments(definition: &Definition, operation: &Operation) -> bool {
    let mut arguments = definition.arguments.iter();
    arguments.all(|argument| operation.path.contains(&format!("{{{}}}", argument.name)))
}

/// Builds a request for a path like `/v1/users/info`, which is escaped already.
pub(crate) fn build_http_request(
    base: &Url,
    method: Method,
    path: &str,
    query: &[(String, String)],
    body: Option<Body>,
    project: Option<&str>,
) -> Result<http::Request<Bytes>, Error> {
    if !path.starts_with('/') {
        return Err(Error::invalid_input(format!(
            "the path `{path}` must start with `/`, as in `/v1/users/info`"
        )));
    }

    let mut url = base.clone();
    let prefix = base.path().trim_end_matches('/').to_owned();
    let (path, inline_query) = path.split_once('?').unwrap_or((path, ""));
    url.set_path(&format!("{prefix}{path}"));
    url.set_query((!inline_query.is_empty()).then_some(inline_query));
    if !query.is_empty() {
        url.query_pairs_mut().extend_pairs(query);
    }

    let mut request = http::Request::builder()
        .method(method)
        .uri(url.as_str())
        .header(header::ACCEPT, "application/json, application/octet-stream");
    if let Some(project) = project {
        let value = HeaderValue::try_from(project).map_err(|_| {
            Error::invalid_input(
                "the project UID contains characters that are not valid in an HTTP header",
            )
        })?;
        request = request.header(PROJECT_HEADER, value);
    }

    let bytes = match body {
        Some((content_type, bytes)) => {
            request = request.header(header::CONTENT_TYPE, content_type);
            bytes
        }
        None => Bytes::new(),
    };
    request.body(bytes).map_err(|error| {
        Error::invalid_input(format!("invalid request path `{path}`")).with_source(error)
    })
}
