//! The Palette client and its project scope.

mod builder;
mod by_name;
mod only_project;
mod send;
mod service;

use std::{fmt, sync::Arc, time::Duration};

use http::{HeaderName, Method};
use jiff::Timestamp;
use sdk_transport::slots::SharedCache;
use sdk_transport::{
    Call, ChangeLog, ClientOptions, Clock, Error, ErrorKind, HttpClient, Limits, ResponseLog,
    Secret, Suggestion, WaitOptions, Waiter, definition::NameCache, lenient, message,
};
use serde_json::Value;

use url::Url;

use crate::{
    request::{self},
    session::Credentials,
};

pub use self::builder::ClientBuilder;

pub(crate) const PROJECT_HEADER: HeaderName = HeaderName::from_static("projectuid");
pub(crate) const API_KEY_HEADER: HeaderName = HeaderName::from_static("apikey");

/// An async client for the Palette API.
///
/// Create a client with [`Client::from_env`] or [`Client::builder`]. Each Palette resource has an accessor, such as
/// [`Client::clusters`], and [`Client::cluster`] returns a handle for one cluster.
///
/// A client is scoped to either one project or the tenant, and its scope never changes. [`Client::project`] and
/// [`Client::tenant`] return a new client with a different scope.
///
/// Cloning a client is cheap. Clones share connections, request limits and rate limits.
///
/// ```no_run
/// # mod palette_maas { pub use palette_client as palette; }
/// # async fn example() -> Result<(), palette_client::Error> {
/// use palette_maas::palette::{Client, ClusterFilter};
///
/// let palette = Client::from_env()?.project("Default"); // Reads PALETTE_URL and PALETTE_API_KEY.
/// for cluster in palette.clusters().list(&ClusterFilter::new()).collect_all().await? {
///     println!("{}: {:?}", cluster.metadata.name, cluster.status.state);
/// }
/// # Ok(())
/// # }
/// ```
#[derive(Clone)]
pub struct Client {
    http: HttpClient,
    base: Arc<Url>,
    scope: Scope,
    /// The project of the client that [`Client::tenant`] was called on, in which gateways may still be readable.
    former_project: Option<Arc<ProjectScope>>,
    /// Present until a scope is selected.
    only_project: Option<Arc<only_project::OnlyProject>>,
    pub(crate) credentials: Arc<Credentials>,
    name_cache: NameCache,
    /// Whether an update sends only what it is given, and thereby resets the rest.
    pub(crate) sends_whole_objects: bool,
}

/// The project or tenant that a client's calls apply to.
#[derive(Clone)]
enum Scope {
    Tenant,
    Project(Arc<ProjectScope>),
}

struct ProjectScope {
    name_or_uid: String,
    uid: SharedCache<Option<String>>,
}

/// Palette UIDs are 24 hexadecimal digits.
fn is_uid(text: &str) -> bool {
    text.len() == 24 && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

impl ProjectScope {
    fn new(name_or_uid: String) -> Self {
        Self {
            name_or_uid,
            uid: SharedCache::default(),
        }
    }

    /// A value that is not a UID is a project name, which is resolved on first use.
    async fn uid(
        &self,
        lookup: impl Future<Output = Result<String, Error>>,
    ) -> Result<String, Error> {
        if is_uid(&self.name_or_uid) {
            return Ok(self.name_or_uid.clone());
        }
        self.uid.get_or_read(lookup).await
    }
}

impl Client {
    /// Returns a builder for a client that connects to `url`, such as `https://api.spectrocloud.com`.
    pub fn builder(url: impl Into<String>) -> ClientBuilder {
        ClientBuilder {
            url: url.into(),
            api_key: None,
            project: None,
            rate_limits: true,
            options: ClientOptions::default(),
        }
    }

    /// Creates a client from environment variables. See [`ClientBuilder::from_env`].
    ///
    /// # Errors
    /// [`InvalidInput`](ErrorKind::InvalidInput) if a variable is missing or malformed. The error names the variable.
    pub fn from_env() -> Result<Self, Error> {
        ClientBuilder::from_env()?.build()
    }

    /// Returns a client that is scoped to a project, given by name or UID (24 hexadecimal digits).
    ///
    /// A name is resolved once, on the first call. If the project does not exist, that call fails with
    /// [`Scope`](ErrorKind::Scope).
    #[must_use]
    pub fn project(&self, name_or_uid: impl Into<String>) -> Self {
        Self {
            scope: Scope::Project(Arc::new(ProjectScope::new(name_or_uid.into()))),
            ..self.clone()
        }
    }

    /// Returns the client's project, or else the one that [`Client::tenant`] has left.
    #[doc(hidden)]
    #[must_use]
    pub fn former_project(&self) -> Option<Self> {
        let project = self.tenant().former_project?;
        Some(Self {
            scope: Scope::Project(project),
            ..self.clone()
        })
    }

    /// Returns a client that is scoped to the tenant instead of a project.
    #[must_use]
    pub fn tenant(&self) -> Self {
        let former_project = match &self.scope {
            Scope::Project(project) => Some(Arc::clone(project)),
            Scope::Tenant => self.former_project.clone(),
        };
        Self {
            scope: Scope::Tenant,
            former_project,
            only_project: None,
            ..self.clone()
        }
    }

    /// Returns the project name or UID that the client is scoped to, or `None` for tenant scope.
    pub fn project_name_or_uid(&self) -> Option<&str> {
        match &self.scope {
            Scope::Tenant => None,
            Scope::Project(project) => Some(&project.name_or_uid),
        }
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

    /// Returns a copy of the client that records the status, headers (including `AuditUid`) and attempt count of each
    /// response in `log`.
    #[must_use]
    pub fn with_response_log(&self, log: ResponseLog) -> Self {
        Self {
            http: self.http.with_response_log(log),
            ..self.clone()
        }
    }

    /// Returns a copy of the client for reads that the caller has not asked for.
    pub(crate) fn without_response_logs(&self) -> Self {
        Self {
            http: self.http.without_response_logs(),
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

    /// Returns a copy of the client for use by one handle. The copy resolves the handle's name to a UID only once.
    #[doc(hidden)]
    #[must_use]
    pub fn for_handle(&self) -> Self {
        Self {
            name_cache: NameCache::of_handle(),
            ..self.clone()
        }
    }

    /// Sends a raw API request with the client's credentials, scope, retries and error handling. Use it for endpoints
    /// that have no method. Returns `Null` if the response has no body.
    pub async fn call(
        &self,
        method: Method,
        path: &str,
        query: &[(&str, &str)],
        body: Option<Value>,
    ) -> Result<Value, Error> {
        let name = format!("{method} {path}");
        let query: Vec<_> = query
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect();
        let build = |project: Option<&str>| {
            let body = body.as_ref().map(request::json_body);
            request::build_http_request(&self.base, method.clone(), path, &query, body, project)
                .map(|request| Call::new(name.clone(), path.to_owned(), request))
                .map_err(|error| error.with_operation(name.clone()))
        };
        let response = self.send_scoped(&self.http, false, build).await?;
        if response.body().is_empty() {
            return Ok(Value::Null);
        }
        lenient::decode(response.body()).map_err(|error| match method {
            Method::GET => self.http.unreadable("call", &error),
            _ => self.http.unreadable_after_write("call", &error),
        })
    }

    /// Returns the base URL of Palette, without the API version.
    pub fn base_url(&self) -> &Url {
        &self.base
    }

    /// Returns the clock that the `wait_*` methods use for polling and timeouts.
    pub fn clock(&self) -> &Clock {
        self.http.clock()
    }

    /// Returns a waiter that redacts the secrets known to this client.
    pub(crate) fn waiter<'a>(&'a self, options: &'a WaitOptions, subject: String) -> Waiter<'a> {
        self.http.waiter(options, subject)
    }

    /// Redacts a secret from all later errors, logs and traces of this client.
    #[doc(hidden)]
    pub fn redact(&self, secret: &Secret) {
        self.http.learn_secret(secret);
    }

    /// Returns the configured response size limits.
    pub(crate) fn limits(&self) -> &Limits {
        self.http.limits()
    }

    /// Returns the wall-clock time, which is used to check token expiry.
    pub(crate) fn now(&self) -> Timestamp {
        self.http.wall_clock().now()
    }

    /// Returns the UID of the client's project, or `None` in the tenant scope.
    pub(crate) async fn project_uid(&self) -> Result<Option<String>, Error> {
        let Scope::Project(project) = &self.scope else {
            return Ok(None);
        };
        let lookup = async {
            let projects = self.tenant().projects();
            // Boxed because the lookup calls this function recursively.
            let found = Box::pin(projects.find(&project.name_or_uid)).await;
            let found = found.map_err(|error| match (error.kind(), error.status()) {
                (ErrorKind::NotFound, None) => Error::new(ErrorKind::Scope, error.message())
                    .with_hint(message![
                        "check the project name, or pass its UID; list your projects with ",
                        Suggestion::GetRequest("/v1/dashboard/projects/metadata")
                    ]),
                _ => error,
            })?;
            Ok(found.metadata.uid)
        };
        project.uid(Box::pin(lookup)).await.map(Some)
    }
}

impl fmt::Debug for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let scope = match &self.scope {
            Scope::Tenant => "tenant",
            Scope::Project(project) => &project.name_or_uid,
        };
        f.debug_struct("Client")
            .field("url", &self.base.as_str())
            .field("scope", &scope)
            .finish_non_exhaustive()
    }
}

impl Client {
    /// Returns a client for a caller that reads each object itself, and removes a setting by omitting it.
    #[doc(hidden)]
    #[must_use]
    pub fn sending_whole_objects(mut self) -> Self {
        self.sends_whole_objects = true;
        self
    }
}
