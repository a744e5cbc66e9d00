//! The API-specific parts of the request loop: authentication, error parsing and the request itself.

use std::{borrow::Cow, collections::BTreeMap, time::Duration};

use async_trait::async_trait;
use bytes::Bytes;
use http::{Method, Request, Response};
use percent_encoding::percent_decode_str;

use crate::{Error, ErrorKind};

/// The API-specific behavior that the request loop needs: authentication and error parsing.
#[async_trait]
pub trait Service: Send + Sync + 'static {
    /// Adds credentials to a request. It is called for every attempt, so that a nonce or an outdated token is never
    /// reused.
    ///
    /// # Errors
    /// Fails if the request cannot be signed. The error ends the call.
    async fn authorize(&self, request: &mut Request<Bytes>) -> Result<(), Error>;

    /// Interprets an error response, which is any response that is not a success or a redirect.
    fn failure(&self, call: &Call, response: &Response<Bytes>) -> Failure;

    /// The factor by which the delays after HTTP 429 exceed those of other retries.
    #[doc(hidden)]
    fn rate_limit_backoff(&self) -> u32 {
        1
    }

    /// Returns a hint that describes the expected base URL, for use when a different service responds.
    fn url_hint(&self) -> &'static str {
        "check the server's URL"
    }

    /// Returns a hint on which base URL to configure when the server redirects to `target`.
    fn redirect_hint(&self, target: &str) -> String {
        format!(
            "use the server's direct URL, because the client does not follow redirects (redirected to {target})"
        )
    }
}

/// An error response, as interpreted by a [`Service`].
#[derive(Debug)]
#[non_exhaustive]
pub struct Failure {
    /// The kind of error to report for the failed request.
    pub kind: ErrorKind,
    /// A one-sentence description of the problem.
    pub message: String,
    /// A suggestion for fixing the problem.
    pub hint: Option<String>,
    /// The error code that the server returned.
    pub server_code: Option<String>,
    /// The server's reference ID for this response.
    pub reference: Option<String>,
    /// Validation messages for the rejected input fields, keyed by field name.
    pub fields: BTreeMap<String, Vec<String>>,
    /// Whether the request can be retried.
    pub retry: Retryability,
    /// Whether the body may be kept in the error (after redaction).
    pub keep_body: bool,
}

impl Failure {
    /// Creates a failure that is not retried and that keeps the response body.
    pub fn new(kind: ErrorKind, message: impl Into<String>) -> Self {
        Self {
            kind,
            message: message.into(),
            hint: None,
            server_code: None,
            reference: None,
            fields: BTreeMap::new(),
            retry: Retryability::Never,
            keep_body: true,
        }
    }
}

/// Whether a request can be retried after an error response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retryability {
    /// A retry would not change the result.
    Never,
    /// The response proves that the request had no effect, so any call can be retried.
    NotCarriedOut,
    /// The request may have taken effect, so only idempotent calls can be retried.
    Unknown,
    /// The service has fixed the cause, such as clock skew or an expired token. Retry immediately, but only once.
    Mended,
}

/// An unsigned HTTP request, with the metadata that the request loop needs.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Call {
    /// The operation's name in errors and traces, e.g. `machine.deploy`.
    pub operation: Cow<'static, str>,
    /// The request path with placeholders instead of IDs, for use in traces.
    pub template: Cow<'static, str>,
    /// The request, with an absolute URI.
    pub request: Request<Bytes>,
    /// Whether the request is safe to repeat. Default: true for all methods except POST and PATCH.
    pub idempotent: bool,
    /// Whether the request is read-only. Default: true for GET and HEAD.
    pub reads: bool,
    /// The timeout for this call, which overrides the client's [`timeout`](crate::ClientOptions::timeout).
    pub timeout: Option<Duration>,
}

impl Call {
    /// Creates a call. Its HTTP method determines whether it is idempotent.
    pub fn new(
        operation: impl Into<Cow<'static, str>>,
        template: impl Into<Cow<'static, str>>,
        request: Request<Bytes>,
    ) -> Self {
        let idempotent = !matches!(*request.method(), Method::POST | Method::PATCH);
        let reads = matches!(*request.method(), Method::GET | Method::HEAD);
        Self {
            operation: operation.into(),
            template: template.into(),
            request,
            idempotent,
            reads,
            timeout: None,
        }
    }

    /// The values of the path parameters, which identify the target object.
    pub(super) fn target_object(&self) -> String {
        let path = self.request.uri().path().trim_end_matches('/');
        let template = self.template.trim_end_matches('/');
        let parts = template.rsplit('/').zip(path.rsplit('/'));
        let named = parts.filter(|(name, _)| name.starts_with('{'));
        let mut named: Vec<&str> = named.map(|(_, value)| value).collect();
        named.reverse();
        let named = named.join("/");
        percent_decode_str(&named).decode_utf8_lossy().into_owned()
    }

    /// Sets whether the request is safe to repeat.
    #[must_use]
    pub fn idempotent(mut self, idempotent: bool) -> Self {
        self.idempotent = idempotent;
        self
    }

    /// Sets whether the request is read-only.
    #[must_use]
    pub fn reads(mut self, reads: bool) -> Self {
        self.reads = reads;
        self
    }

    /// Sets a timeout for this call, which overrides the client's [`timeout`](crate::ClientOptions::timeout).
    #[must_use]
    pub fn timeout(mut self, timeout: Duration) -> Self {
        self.timeout = Some(timeout);
        self
    }
}
