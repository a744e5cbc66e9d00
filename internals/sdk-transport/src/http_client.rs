//! The HTTP client that the MAAS and Palette clients share.

mod change_log;
mod classify;
mod options;
mod read_cache;
mod response_log;
mod sending;
mod server_time;
mod service;
mod tls_hints;

use std::{
    borrow::Cow,
    fmt,
    sync::{Arc, atomic::AtomicU64},
    time::Duration,
};

use ::url::Url;
use bytes::Bytes;
use http::{HeaderValue, Response, StatusCode};
use serde::de::DeserializeOwned;
use tokio::sync::Semaphore;

pub use change_log::ChangeLog;
pub use options::{ClientOptions, Limits};
pub use read_cache::ReadCache;
pub use response_log::{ResponseLog, ResponseMeta};
pub use service::{Call, Failure, Retryability, Service};

use crate::per_process::PerProcess;
use crate::{
    Clock, Error, List, Redactor, Secret, Transport, WaitOptions, Waiter, lenient,
    route::ProxyServer,
};
use classify::outcome_unknown_error;
use options::{CALL_TIMEOUT, LIST_IDLE_TIMEOUT};
use sending::{BufferedBody, ElementReceiver, ListEvent, ListListener};
use server_time::ServerTime;

/// Sends API requests with retries, limits and redaction. Clones share connections, limits and the known secrets.
#[derive(Clone)]
pub struct HttpClient {
    shared: Arc<SharedState>,
    redactor: Redactor,
    timeout: Option<Duration>,
    logs: Vec<ResponseLog>,
    changes: Vec<ChangeLog>,
    cache: Option<ReadCache>,
}

struct SharedState {
    service: Arc<dyn Service>,
    transport: Arc<dyn Transport>,
    origin: Url,
    proxy: Option<ProxyServer>,
    /// Whether the user has named CA certificates, in the options or in the environment.
    has_own_ca: bool,
    permits: PerProcess<Arc<Semaphore>>,
    /// The number of permits granted so far, which shows whether the queue is moving.
    permits_granted: AtomicU64,
    server_time: ServerTime,
    user_agent: HeaderValue,
    options: ClientOptions,
}

impl HttpClient {
    /// Creates a client that sends requests only to the origin of `base`.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) or [`Tls`](crate::ErrorKind::Tls) if the options are invalid.
    pub fn new(
        service: Arc<dyn Service>,
        base: &Url,
        redactor: Redactor,
        mut options: ClientOptions,
    ) -> Result<Self, Error> {
        crate::in_process::apply(base, &mut options);
        options.timeout = crate::request_timeout::current().or(options.timeout);

        let mut user_agent = format!(
            "palette-maas/{} ({})",
            env!("CARGO_PKG_VERSION"),
            options.language
        );
        if let Some(application) = &options.application {
            user_agent = format!("{user_agent} {application}");
        }
        let user_agent_value = HeaderValue::try_from(&user_agent).map_err(|_| {
            Error::invalid_input(
                "the application name contains characters that are not valid in an HTTP header",
            )
        })?;

        if options.max_in_flight == 0 {
            return Err(Error::invalid_input("`max_in_flight` must be at least 1"));
        }
        for (name, time) in [
            ("timeout", options.timeout),
            ("connect_timeout", Some(options.connect_timeout)),
        ] {
            if time.is_some_and(|time| time.is_zero()) {
                return Err(Error::invalid_input(format!(
                    "`{name}` must be greater than 0"
                )));
            }
        }

        let (transport, proxy) = match &options.transport {
            Some(transport) => (Arc::clone(transport), None),
            None => {
                let proxy = ProxyServer::select(&options.proxy, base)?;
                (
                    network_transport(base, proxy.as_ref(), &options, &user_agent)?,
                    proxy,
                )
            }
        };
        let transport = options
            .transport_wrappers
            .iter()
            .fold(transport, |inner, wrap| wrap(inner));

        Ok(Self {
            redactor,
            shared: Arc::new(SharedState {
                service,
                transport,
                origin: base.clone(),
                proxy,
                has_own_ca: options.tls.has_own_ca(),
                permits: PerProcess::default(),
                permits_granted: AtomicU64::new(0),
                server_time: ServerTime::default(),
                user_agent: user_agent_value,
                options,
            }),
            timeout: None,
            logs: Vec::new(),
            changes: Vec::new(),
            cache: None,
        })
    }

    /// Returns a copy of the client with a different [`timeout`](ClientOptions::timeout).
    #[must_use]
    pub fn with_timeout(&self, timeout: Duration) -> Self {
        Self {
            timeout: Some(timeout),
            ..self.clone()
        }
    }

    /// Returns a copy of the client that records the status and headers of each response in `log`, in addition to any
    /// existing logs.
    #[must_use]
    pub fn with_response_log(&self, log: ResponseLog) -> Self {
        let mut client = self.clone();
        client.logs.push(log);
        client
    }

    /// Returns a copy of the client that records no response.
    #[must_use]
    pub fn without_response_logs(&self) -> Self {
        let mut client = self.clone();
        client.logs.clear();
        client
    }

    /// Returns a copy of the client that records its mutating requests in `log`, in addition to any existing logs.
    #[must_use]
    pub fn with_change_log(&self, log: ChangeLog) -> Self {
        let mut client = self.clone();
        client.changes.push(log);
        client
    }

    /// Returns a client whose requests are in no change log, for a call that cleans up after an interruption itself.
    #[doc(hidden)]
    #[must_use]
    pub fn without_change_logs(&self) -> Self {
        let mut client = self.clone();
        client.changes.clear();
        client
    }

    /// Returns a copy of the client that takes the responses to repeated GET requests from `cache`.
    #[doc(hidden)]
    #[must_use]
    pub fn with_read_cache(&self, cache: ReadCache) -> Self {
        Self {
            cache: Some(cache),
            ..self.clone()
        }
    }

    /// Returns the proxy that the requests go through.
    #[doc(hidden)]
    pub fn proxy(&self) -> Option<&ProxyServer> {
        self.shared.proxy.as_ref()
    }

    /// The size limits for responses.
    pub fn limits(&self) -> &Limits {
        &self.shared.options.limits
    }

    /// Returns the clock used for polling and waiting.
    pub fn clock(&self) -> &Clock {
        &self.shared.options.clock
    }

    /// Returns the polling clock, corrected to the server's time from its responses.
    ///
    /// Use it for timestamps that processes on different hosts compare, such as those in annotations.
    #[must_use]
    pub fn server_clock(&self) -> Clock {
        let shared = Arc::clone(&self.shared);
        self.clock()
            .with_skew_correction(move |moment| shared.server_time.to_server_time(moment))
    }

    /// Returns the clock used for request signatures and retries.
    pub fn wall_clock(&self) -> &Clock {
        &self.shared.options.wall_clock
    }

    /// Registers a secret to redact from everything that the client stores or prints.
    pub fn learn_secret(&self, secret: &Secret) {
        self.redactor.learn(secret.expose());
    }

    /// Returns a copy of the client that also redacts this secret. Other copies are unaffected.
    ///
    /// Use it for a potentially large secret that belongs to one call.
    #[must_use]
    pub fn knowing(&self, secret: &str) -> Self {
        Self {
            redactor: self.redactor.knowing(secret),
            ..self.clone()
        }
    }

    /// Creates a waiter that uses this client's clock and redacts secrets from its progress reports.
    pub fn waiter<'a>(&'a self, options: &'a WaitOptions, subject: String) -> Waiter<'a> {
        Waiter::new(self.clock(), options, subject).redactor(self.redactor.clone())
    }

    /// Returns the redactor that holds this client's secrets.
    pub fn redactor(&self) -> &Redactor {
        &self.redactor
    }

    /// Sends a request and reads the entire response.
    ///
    /// If a DELETE is retried after an unknown outcome and finds nothing, the earlier attempt succeeded, so this
    /// returns status 204.
    ///
    /// # Errors
    /// Any error kind, except the kinds that only waiters and lifecycle rules produce.
    pub async fn execute(&self, call: &Call) -> Result<Response<Bytes>, Error> {
        let mut buffer = BufferedBody::new(self.limits().clone());
        let timeouts = self.timeouts(call);
        let head = self
            .send_unless_cached(&self.with_redacted_names(call), timeouts, &mut buffer)
            .await?;
        Ok(head.map(|()| buffer.body.freeze()))
    }

    /// Sends a request and decodes its JSON response.
    ///
    /// # Errors
    /// The same errors as [`HttpClient::execute`], and [`Decode`](crate::ErrorKind::Decode) with the JSON path.
    pub async fn json<T: DeserializeOwned>(&self, call: &Call) -> Result<T, Error> {
        let response = self.execute(call).await?;
        lenient::decode(response.body())
            .map_err(|error| self.response_error(call, &error, response.status()))
    }

    /// Sends a request whose response is a JSON array, and decodes the elements as they arrive.
    ///
    /// # Errors
    /// The same errors as [`HttpClient::execute`]. An element that cannot be decoded is reported in
    /// [`List::unreadable`].
    pub async fn elements<T: DeserializeOwned + Send>(
        &self,
        call: &Call,
    ) -> Result<List<T>, Error> {
        self.elements_with(call, |index, element| {
            lenient::decode_element("", index, element)
        })
        .await
    }

    /// Like [`HttpClient::elements`], but decodes each element with `read`, which receives the index and the JSON text.
    ///
    /// If the response is cut off and the request is retried, `read` sees the same elements again. The list contains
    /// each element once.
    ///
    /// # Errors
    /// The same errors as [`HttpClient::execute`]. An error from `read` is reported in [`List::unreadable`], except
    /// that [`TooLarge`](crate::ErrorKind::TooLarge) fails the call.
    pub async fn elements_with<T: Send>(
        &self,
        call: &Call,
        mut read: impl FnMut(usize, &[u8]) -> Result<T, Error> + Send,
    ) -> Result<List<T>, Error> {
        let mut items = Vec::new();
        let mut listener = |event: ListEvent<'_>| {
            match event {
                ListEvent::Start => items.clear(),
                ListEvent::Element(index, element) => items.push(read(index, element)?),
            }
            Ok(())
        };
        let unreadable = self.stream_list(call, &mut listener).await?;
        if let Some(first) = unreadable.first() {
            let operation = &call.operation;
            let count = unreadable.len();
            tracing::warn!(
                "{operation}: skipped unreadable list items ({count} in total): {first}"
            );
        }
        Ok(List::new(items, unreadable))
    }

    /// Reports each element of a list, and returns the errors for those that could not be decoded.
    async fn stream_list(
        &self,
        call: &Call,
        listener: &mut ListListener<'_>,
    ) -> Result<Vec<Error>, Error> {
        let mut elements = ElementReceiver::new(self.limits(), listener);
        let timeouts = self.list_timeouts(call);
        let head = self
            .send_unless_cached(&self.with_redacted_names(call), timeouts, &mut elements)
            .await?;
        let about = |error| self.response_error(call, error, head.status()).about_item();
        Ok(elements.unreadable.iter().map(about).collect())
    }

    /// Returns the call with names that are safe for errors and traces. The name of a raw call contains the caller's
    /// path.
    fn with_redacted_names<'a>(&self, call: &'a Call) -> Cow<'a, Call> {
        let operation = self.redactor.clean(&call.operation);
        let template = self.redactor.clean(&call.template);
        if matches!(
            (&operation, &template),
            (Cow::Borrowed(_), Cow::Borrowed(_))
        ) {
            return Cow::Borrowed(call);
        }
        Cow::Owned(Call {
            operation: Cow::Owned(operation.into_owned()),
            template: Cow::Owned(template.into_owned()),
            ..call.clone()
        })
    }

    fn timeouts(&self, call: &Call) -> Timeouts {
        let total = self.configured_timeout(call).unwrap_or(CALL_TIMEOUT);
        Timeouts { idle: total, total }
    }

    fn list_timeouts(&self, call: &Call) -> Timeouts {
        let idle = self.configured_timeout(call).unwrap_or(LIST_IDLE_TIMEOUT);
        Timeouts {
            idle,
            total: idle.saturating_mul(6),
        }
    }

    fn configured_timeout(&self, call: &Call) -> Option<Duration> {
        call.timeout
            .or(self.timeout)
            .or(self.shared.options.timeout)
    }

    /// Adds the operation name and a hint about the URL to the decoding error of a successful response, and redacts
    /// secrets.
    pub fn unreadable(&self, operation: &str, error: &Error) -> Error {
        let clean = |text: &str| self.redactor.clean(text).into_owned();
        let completed =
            Error::new(error.kind(), clean(error.message())).with_operation(clean(operation));
        match error.hint() {
            Some(_) => {
                let origin = self.shared.origin.origin().ascii_serialization();
                let url_hint = self.shared.service.url_hint();
                completed
                    .with_evidence("server", clean(&origin))
                    .with_hint(url_hint)
            }
            None => completed,
        }
    }

    /// Like [`Self::unreadable`], for the response to a request that may have changed something.
    pub fn unreadable_after_write(&self, operation: &str, error: &Error) -> Error {
        outcome_unknown_error(self.unreadable(operation, error), 1)
    }

    fn response_error(&self, call: &Call, error: &Error, status: StatusCode) -> Error {
        let error = self
            .unreadable(&call.operation, error)
            .with_status(status.as_u16())
            .with_attempts(1);
        // The request succeeded, so the change took effect even though the response is unreadable.
        if call.idempotent {
            error
        } else {
            outcome_unknown_error(error, 1)
        }
    }
}

/// How long one attempt may take.
#[derive(Clone, Copy, Debug)]
struct Timeouts {
    /// Maximum time without progress, either from the server or in the queue for a permit.
    idle: Duration,
    /// Maximum time from sending the request to receiving the last byte.
    total: Duration,
}

impl fmt::Debug for HttpClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("HttpClient")
            .field("origin", &self.shared.origin.origin().ascii_serialization())
            .finish_non_exhaustive()
    }
}
#[cfg(feature = "reqwest")]
fn network_transport(
    origin: &Url,
    proxy: Option<&ProxyServer>,
    options: &ClientOptions,
    user_agent: &str,
) -> Result<Arc<dyn Transport>, Error> {
    use crate::reqwest_transport::{ReqwestOptions, ReqwestTransport};

    Ok(Arc::new(ReqwestTransport::new(&ReqwestOptions {
        origin,
        tls: &options.tls,
        proxy,
        connect_timeout: options.connect_timeout,
        user_agent,
    })?))
}

#[cfg(not(feature = "reqwest"))]
fn network_transport(
    _: &Url,
    _: Option<&ProxyServer>,
    _: &ClientOptions,
    _: &str,
) -> Result<Arc<dyn Transport>, Error> {
    Err(
        Error::invalid_input("this build has no HTTP transport").with_hint(
            "enable the Cargo feature `ring` or `aws-lc-rs`, or pass a `transport` to the client",
        ),
    )
}
