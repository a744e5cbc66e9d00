//! The interface between a client and the network.

use std::{error::Error as StdError, fmt, pin::Pin};

pub use async_trait::async_trait;
pub use bytes::Bytes;
use futures_util::Stream;
pub use http::{Request, Response};

/// A streamed response body.
pub type BodyStream = Pin<Box<dyn Stream<Item = Result<Bytes, TransportError>> + Send>>;

/// Sends one HTTP request and returns the response as soon as its headers arrive. Redirects are not followed.
///
/// [`ReqwestTransport`](crate::ReqwestTransport) uses the network. [`RecordedTransport`](crate::RecordedTransport)
/// serves recorded responses, so that you can test your code without a server.
#[async_trait]
pub trait Transport: Send + Sync + 'static {
    /// Sends one signed request.
    ///
    /// # Errors
    /// A [`TransportError`], whose kind shows whether the request may have been sent.
    async fn send(
        &self,
        request: http::Request<Bytes>,
    ) -> Result<http::Response<BodyStream>, TransportError>;
}

/// The stage at which a request failed without a complete response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TransportErrorKind {
    /// The connection could not be opened, so the request was not sent.
    Connect,
    /// The TLS handshake failed: nothing was sent, and trying again will not help.
    Tls,
    /// The connection broke after the request may have been sent.
    Broken,
    /// The transport does not support this request.
    Refused,
}

/// A network-level failure that prevented a complete response.
#[derive(Debug)]
pub struct TransportError {
    kind: TransportErrorKind,
    message: String,
    source: Option<Box<dyn StdError + Send + Sync>>,
}

impl TransportError {
    /// Creates a transport error.
    pub fn new(kind: TransportErrorKind, message: impl Into<String>) -> Self {
        Self {
            kind,
            message: message.into(),
            source: None,
        }
    }

    /// Sets the underlying error.
    #[must_use]
    pub fn with_source(mut self, source: impl Into<Box<dyn StdError + Send + Sync>>) -> Self {
        self.source = Some(source.into());
        self
    }

    /// Returns the stage at which the request failed.
    pub fn kind(&self) -> TransportErrorKind {
        self.kind
    }
}

impl fmt::Display for TransportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl StdError for TransportError {
    fn source(&self) -> Option<&(dyn StdError + 'static)> {
        self.source
            .as_deref()
            .map(|source| source as &(dyn StdError + 'static))
    }
}
