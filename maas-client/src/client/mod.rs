//! The MAAS client, and the state that its clones share.

mod builder;
mod by_name;
mod send;

use std::{
    collections::HashMap,
    fmt,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use bytes::Bytes;
use http::{Method, Response};
use sdk_transport::{
    Call, ChangeLog, ClientOptions, Clock, Error, HttpClient, ResponseLog, WaitOptions, Waiter,
    definition::NameCache,
};
use url::Url;

use crate::{
    feed::StatusChangeFeed,
    form::Fields,
    machine::{Machine, NoMatchCache, ReservedTagCache, WatchState},
    request::{Body, build_http_request},
    version::VersionCache,
};

pub use self::builder::ClientBuilder;

/// The operation name for raw requests to a caller-supplied path.
pub(crate) const RAW_CALL_OPERATION: &str = "call";

/// An async client for one MAAS server.
///
/// Create a client with [`Client::from_env`] or [`Client::builder`]. Each MAAS resource has an accessor, such as
/// [`Client::machines`] or [`Client::subnets`], and [`Client::machine`] returns a handle for one machine. Use
/// [`Client::call`] for an endpoint that has no method.
///
/// Cloning a client is cheap. Clones share connections and request limits.
///
/// ```no_run
/// # mod palette_maas { pub use maas_client as maas; }
/// # async fn example() -> Result<(), maas_client::Error> {
/// use palette_maas::maas::{Client, MachineFilter, NodeStatus};
///
/// let maas = Client::from_env()?; // Reads MAAS_URL and MAAS_API_KEY.
/// let ready = MachineFilter::new().status(NodeStatus::Ready);
/// for machine in maas.machines().list(&ready).await? {
///     println!("{} has {} cores", machine.hostname, machine.cpu_count);
/// }
/// # Ok(())
/// # }
/// ```
#[derive(Clone)]
pub struct Client {
    http: HttpClient,
    base: Arc<Url>,
    /// The MAAS version, fetched on first use.
    version: Arc<VersionCache>,
    feed: Arc<StatusChangeFeed>,
    watches: Arc<WatchStore>,
    no_match_cache: Arc<NoMatchCache>,
    reserved_tags: Arc<ReservedTagCache>,
    remembered: NameCache,
    for_people: bool,
    warns_of_removals: bool,
    /// Whether the caller has read the machine, so that a call need not check its state again.
    pub(crate) trusts_state: bool,
}

/// The state of each watch between polls, keyed by its next-page token.
#[derive(Debug, Default)]
struct WatchStore {
    last: AtomicU64,
    by_token: Mutex<HashMap<String, WatchState>>,
}

impl Client {
    /// Returns a builder for a client that connects to `url`, such as `http://10.11.12.13:5240/MAAS`.
    ///
    /// The URL may also end in `/MAAS/` or `/MAAS/api/2.0/`, or be copied from the web UI. If it has no path, `/MAAS`
    /// is assumed.
    pub fn builder(url: impl Into<String>) -> ClientBuilder {
        ClientBuilder {
            url: url.into(),
            key: None,
            options: ClientOptions::default(),
        }
    }

    /// Creates a client from the `MAAS_URL` and `MAAS_API_KEY` environment variables. `MAAS_API_URL` is an alias for
    /// `MAAS_URL`.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if a variable is missing or malformed. The error names the
    /// variable.
    pub fn from_env() -> Result<Self, Error> {
        ClientBuilder::from_env()?.build()
    }

    /// Returns the base URL of the API, such as `http://10.11.12.13:5240/MAAS/api/2.0/`.
    pub fn base_url(&self) -> &Url {
        &self.base
    }

    /// Returns the clock that the `wait_*` methods use for polling and timeouts.
    pub fn clock(&self) -> &Clock {
        self.http.clock()
    }

    /// Returns the client's clock, adjusted to the time in MAAS's responses. Use it for timestamps that processes on
    /// different hosts compare.
    #[must_use]
    pub fn server_clock(&self) -> Clock {
        self.http.server_clock()
    }

    /// Returns a copy of the client with a different timeout for each request attempt.
    #[must_use]
    pub fn with_timeout(&self, timeout: Duration) -> Self {
        Self {
            http: self.http.with_timeout(timeout),
            ..self.clone()
        }
    }

    /// Returns a copy of the client that takes the responses to repeated GET requests from `cache`.
    #[doc(hidden)]
    #[must_use]
    pub fn with_read_cache(&self, cache: sdk_transport::ReadCache) -> Self {
        Self {
            http: self.http.with_read_cache(cache),
            ..self.clone()
        }
    }

    /// Returns the proxy that the requests go through.
    #[doc(hidden)]
    pub fn proxy(&self) -> Option<&sdk_transport::route::ProxyServer> {
        self.http.proxy()
    }

    /// Returns a copy of the client that records the headers, status and attempt count of each response in `log`.
    #[must_use]
    pub fn with_response_log(&self, log: ResponseLog) -> Self {
        Self {
            http: self.http.with_response_log(log),
            ..self.clone()
        }
    }

    /// Returns a copy of the client that records the changes it makes in `log`. Use it to find out what a cancelled
    /// call had already changed.
    #[must_use]
    pub fn with_change_log(&self, log: ChangeLog) -> Self {
        Self {
            http: self.http.with_change_log(log),
            ..self.clone()
        }
    }

    pub(crate) fn without_change_logs(&self) -> Self {
        Self {
            http: self.http.without_change_logs(),
            ..self.clone()
        }
    }

    /// Returns a copy of the client for use by one handle. The copy resolves the handle's name to an ID only once.
    #[doc(hidden)]
    #[must_use]
    pub fn for_handle(&self) -> Self {
        Self {
            remembered: NameCache::of_handle(),
            ..self.clone()
        }
    }

    /// Returns a copy of the client for interactive use. Its not-found errors suggest similar hostnames, which requires
    /// listing all machines.
    #[doc(hidden)]
    #[must_use]
    pub fn for_people(&self) -> Self {
        Self {
            for_people: true,
            ..self.clone()
        }
    }

    /// Sends a raw API request with the client's credentials, retries and error handling.
    ///
    /// `path` is relative to the API base URL and must keep its trailing slash, as in `zones/` or `machines/p77gwg/`.
    /// You can also pass a `resource_uri` from a response. Put the operation name in the `op` query parameter.
    ///
    /// If the outcome of a request is unknown, the client retries GET, PUT and DELETE, but not POST.
    ///
    /// ```no_run
    /// # mod palette_maas { pub use maas_client as maas; }
    /// # async fn example(maas: maas_client::Client) -> Result<(), maas_client::Error> {
    /// use palette_maas::maas::{Body, Fields, Method};
    ///
    /// let scripts = maas.call(Method::GET, "scripts/", &Fields::new().with("type", "testing"), None).await?;
    /// let tag = Body::Form(Fields::new().with("name", "gpu"));
    /// maas.call(Method::POST, "tags/", &Fields::new(), Some(tag)).await?;
    /// # Ok(())
    /// # }
    /// ```
    pub async fn call(
        &self,
        method: Method,
        path: &str,
        query: &Fields,
        body: Option<Body>,
    ) -> Result<Response<Bytes>, Error> {
        // A `resource_uri` does not include a proxy's path prefix.
        let path = match path.split_once("/api/2.0/") {
            Some((before, after)) if before.starts_with('/') => after,
            _ => path.trim_start_matches('/'),
        };
        let request = build_http_request(&self.base, &method, path, query, body)?;
        self.http
            .execute(&Call::new(RAW_CALL_OPERATION, path.to_owned(), request))
            .await
    }

    /// Masks this secret in all later errors and logs of the client.
    #[doc(hidden)]
    pub fn mask(&self, secret: &str) {
        self.http.redactor().learn(secret);
    }

    /// Returns `text` with all secrets that the client knows or recognizes redacted.
    #[doc(hidden)]
    pub fn redact(&self, text: &str) -> String {
        self.http.redactor().clean(text).into_owned()
    }

    pub(crate) fn version_cache(&self) -> &VersionCache {
        &self.version
    }

    /// Returns a client for calls that the user has not made, and whose removal from MAAS the caller handles.
    #[doc(hidden)]
    #[must_use]
    pub fn without_removal_warnings(&self) -> Self {
        Self {
            warns_of_removals: false,
            ..self.clone()
        }
    }

    pub(crate) fn feed(&self) -> &StatusChangeFeed {
        &self.feed
    }

    pub(crate) fn no_match_cache(&self) -> &NoMatchCache {
        &self.no_match_cache
    }

    pub(crate) fn reserved_tags(&self) -> &ReservedTagCache {
        &self.reserved_tags
    }

    /// Records a machine that is left behind if the call is interrupted.
    pub(crate) fn track_pending_cleanup(&self, machine: &Machine) {
        self.http.begins(&machine_label(machine));
    }

    /// Records that the machine needs no cleanup if the call is interrupted.
    pub(crate) fn clear_pending_cleanup(&self, machine: &Machine) {
        self.http.ended(&machine_label(machine));
    }

    /// Stores the state of a watch until its next poll, and returns the token to retrieve it.
    pub(crate) fn store_watch(&self, watched: WatchState) -> String {
        let name = self
            .watches
            .last
            .fetch_add(1, Ordering::Relaxed)
            .to_string();
        let mut by_token = self
            .watches
            .by_token
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        by_token.insert(name.clone(), watched);
        name
    }

    pub(crate) fn take_watch(&self, name: &str) -> Option<WatchState> {
        let mut by_token = self
            .watches
            .by_token
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        by_token.remove(name)
    }

    /// Creates a waiter that redacts this client's secrets.
    pub(crate) fn waiter<'a>(&'a self, options: &'a WaitOptions, subject: String) -> Waiter<'a> {
        self.http.waiter(options, subject)
    }

    /// Redacts the secret from everything that is stored or printed from now on.
    pub(crate) fn register_secret(&self, secret: &sdk_transport::Secret) {
        self.http.learn_secret(secret);
    }
}

/// Formats a machine as `node03 (p77gwg)`.
fn machine_label(machine: &Machine) -> String {
    format!("{} ({})", machine.hostname, machine.system_id)
}

impl fmt::Debug for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Client")
            .field("base", &self.base.as_str())
            .finish_non_exhaustive()
    }
}

impl Client {
    /// Returns a client for a caller that has just read the machine, and has chosen its options by that state.
    #[doc(hidden)]
    #[must_use]
    pub fn trusting_state(&self) -> Self {
        Self {
            trusts_state: true,
            ..self.clone()
        }
    }
}
