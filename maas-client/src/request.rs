//! Builds HTTP requests as plain values, without any I/O.

use std::fmt;

use bytes::Bytes;
use http::{HeaderValue, Method, header};
use sdk_transport::{
    Call, Error,
    definition::{BytesAs, Definition, Operation, Request, Right},
    multipart,
};
use url::Url;

use crate::{form::Fields, ignored_options::by_request};

/// Marks a request that is sent without credentials.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Anonymous;

/// Builds the HTTP call that sends this request to the API base URL `base`.
pub(crate) fn build_call(
    base: &Url,
    definition: &Definition,
    operation: &Operation,
    mut request: Request,
) -> Result<Call, Error> {
    by_request::correct(definition.name, &mut request)
        .map_err(|error| error.with_operation(definition.name))?;

    let method = Method::from_bytes(operation.method.as_bytes()).unwrap_or_default();
    let op = operation.op.map(|op| ("op".to_owned(), op.to_owned()));
    let query: Fields = op.into_iter().chain(request.query).collect();

    let form = request.body.map(|body| Fields::from_values(&body));
    let body = match (form, request.files) {
        (_, Some(files)) if operation.bytes == BytesAs::Body => {
            let bytes = files.into_iter().map(|(_, bytes)| bytes).next();
            Some(Body::Raw {
                content_type: "application/octet-stream".to_owned(),
                bytes: bytes.unwrap_or_default().into(),
            })
        }
        (Some(form), Some(files)) if !files.is_empty() => {
            let (content_type, bytes) = multipart(form.pairs(), &files);
            Some(Body::Raw {
                content_type,
                bytes: bytes.into(),
            })
        }
        (form, _) => form.map(Body::Form),
    };

    let mut sent = build_http_request(base, &method, &request.path, &query, body)
        .map_err(|error| error.with_operation(definition.name))?;
    if operation.right == Right::Anybody {
        sent.extensions_mut().insert(Anonymous);
    }
    Ok(Call::new(definition.name, operation.path, sent)
        .idempotent(operation.idempotent)
        .reads(operation.reads))
}

/// The request body for [`Client::call`](crate::Client::call).
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Body {
    /// A form (`application/x-www-form-urlencoded`). Almost all MAAS operations take a form.
    Form(Fields),
    /// A raw body with an explicit content type.
    Raw {
        /// The content type, such as `application/octet-stream`.
        content_type: String,
        /// The raw bytes of the request body.
        bytes: Bytes,
    },
}

/// Formats the request body without its content, which may contain secrets.
impl fmt::Debug for Body {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Form(fields) => f.debug_tuple("Form").field(fields).finish(),
            Self::Raw {
                content_type,
                bytes,
            } => write!(f, "Raw({content_type}, {} bytes)", bytes.len()),
        }
    }
}

/// Builds a request for a path below the API's base.
pub(crate) fn build_http_request(
    base: &Url,
    method: &Method,
    path: &str,
    query: &Fields,
    body: Option<Body>,
) -> Result<http::Request<Bytes>, Error> {
    let mut uri = format!("{base}{path}");
    if !query.is_empty() {
        uri.push(if uri.contains('?') { '&' } else { '?' });
        uri.push_str(&query.encode());
    }

    let mut request = http::Request::builder().method(method.clone()).uri(&uri);
    let bytes = match body {
        None => Bytes::new(),
        // MAAS ignores a body without a content type, so set one even for an empty form.
        Some(Body::Form(fields)) => {
            request = request.header(
                header::CONTENT_TYPE,
                HeaderValue::from_static("application/x-www-form-urlencoded"),
            );
            fields.encode().into()
        }
        Some(Body::Raw {
            content_type,
            bytes,
        }) => {
            request = request.header(header::CONTENT_TYPE, content_type);
            bytes
        }
    };

    request
        .body(bytes)
        .map_err(|error| Error::invalid_input(format!("invalid request path `{path}`: {error}")))
}
