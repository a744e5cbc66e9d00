//! Options that every client shares.

use std::{fmt, sync::Arc, time::Duration};

use http::{HeaderMap, HeaderName, HeaderValue, header};

use crate::{Clock, Error, Proxy, RetryPolicy, TlsOptions, Transport};

/// The default timeout for one attempt.
pub(super) const CALL_TIMEOUT: Duration = Duration::from_secs(120);

/// The default idle timeout while a list is streamed.
pub(super) const LIST_IDLE_TIMEOUT: Duration = Duration::from_secs(300);

/// Size limits for responses.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Limits {
    /// Maximum size of a response that is read into memory at once, in bytes after decompression. Default: 64 MiB.
    pub max_body: usize,
    /// Maximum size of one element of a streamed list, in bytes. Default: 16 MiB.
    pub max_element: usize,
    /// Maximum number of elements in one list, over all its pages. Default 200,000.
    pub max_list_elements: usize,
    /// Maximum total size of a list across all its pages, in bytes after decompression and without indentation.
    /// Default: 1 GiB.
    pub max_list_bytes: usize,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            max_body: 64 << 20,
            max_element: 16 << 20,
            max_list_elements: 200_000,
            max_list_bytes: 1 << 30,
        }
    }
}

/// Connection options that apply to both the MAAS client and the Palette client.
#[derive(Clone)]
#[non_exhaustive]
pub struct ClientOptions {
    /// The retry policy. Default: 4 attempts within 90 seconds.
    pub retry: RetryPolicy,
    /// Size limits for responses. See [`Limits`].
    pub limits: Limits,
    /// Timeout for one attempt, from sending the request to receiving the last byte. Default: 2 minutes.
    ///
    /// For a streamed list, this is the maximum time without receiving data, and the whole list can take six times as
    /// long. The default for lists is 5 minutes, because MAAS spends 25 ms on each machine before it sends the first.
    ///
    /// A call that is queued because of [`max_in_flight`](Self::max_in_flight) fails if no other request finishes
    /// within this time. Retries have their own limit; see [`RetryPolicy`].
    pub timeout: Option<Duration>,
    /// Timeout for establishing a connection. Default: 10 seconds.
    pub connect_timeout: Duration,
    /// Maximum number of concurrent requests, across all clones of the client. Default: 8.
    pub max_in_flight: usize,
    /// The programming language to report in the `User-Agent` header. Default: `rust`.
    pub language: String,
    /// The application name to add to the `User-Agent` header, such as `provisioner/1.2`.
    pub application: Option<String>,
    /// Extra headers to send with every request, for example for tracing.
    pub headers: HeaderMap,
    /// TLS settings: trusted CAs and the client certificate.
    pub tls: TlsOptions,
    /// The proxy to send requests through.
    pub proxy: Proxy,
    /// The clock used for polling and waiting.
    pub clock: Clock,
    /// The clock used for retries and request signatures.
    pub wall_clock: Clock,
    /// A custom transport to use instead of the network, for example in tests.
    pub transport: Option<Arc<dyn Transport>>,
    /// Innermost first.
    #[doc(hidden)]
    pub transport_wrappers: Vec<TransportWrapper>,
}

type TransportWrapper = Arc<dyn Fn(Arc<dyn Transport>) -> Arc<dyn Transport> + Send + Sync>;

impl Default for ClientOptions {
    fn default() -> Self {
        Self {
            retry: RetryPolicy::default(),
            limits: Limits::default(),
            timeout: None,
            connect_timeout: Duration::from_secs(10),
            max_in_flight: 8,
            language: "rust".to_owned(),
            application: None,
            headers: HeaderMap::new(),
            tls: TlsOptions::default(),
            proxy: Proxy::default(),
            clock: Clock::system(),
            wall_clock: Clock::system(),
            transport: None,
            transport_wrappers: Vec::new(),
        }
    }
}

impl ClientOptions {
    /// Adds a header to every request.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if the name or value is malformed, or if the client sets this
    /// header itself.
    pub fn add_header(&mut self, name: &str, value: &str) -> Result<(), Error> {
        let header = HeaderName::try_from(name).map_err(|_| {
            Error::invalid_input(format!("`{name}` is not a valid HTTP header name"))
        })?;
        if matches!(
            header,
            header::AUTHORIZATION
                | header::HOST
                | header::CONTENT_LENGTH
                | header::CONTENT_TYPE
                | header::TRANSFER_ENCODING
        ) {
            return Err(Error::invalid_input(format!(
                "cannot override the `{name}` header, which the client sets"
            )));
        }
        let value = HeaderValue::try_from(value).map_err(|_| {
            Error::invalid_input(format!(
                "the value of the `{name}` header contains invalid characters"
            ))
        })?;
        self.headers.insert(header, value);
        Ok(())
    }
}

impl fmt::Debug for ClientOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ClientOptions")
            .field("retry", &self.retry)
            .field("limits", &self.limits)
            .field("timeout", &self.timeout)
            .field("max_in_flight", &self.max_in_flight)
            .field("tls", &self.tls)
            .finish_non_exhaustive()
    }
}
