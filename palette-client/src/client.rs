//! The Palette client, its builder and its project scope.

use std::{fmt, sync::Arc, time::Duration};

use async_trait::async_trait;
use bytes::Bytes;
use http::{HeaderName, HeaderValue, Method, Request as HttpRequest, Response};
use jiff::Timestamp;
use sdk_transport::slots::SharedCache;
use sdk_transport::{
    Call, ChangeLog, ClientOptions, Clock, Error, ErrorKind, Failure, HttpClient, Limits, List,
    Page, Pager, Redactor, ResponseLog, Secret, Service, Suggestion, WaitOptions, Waiter,
    definition::{
        Answer, Answered, Api, Block, CallArgs, Definition, LookUp, NameCache, NameResolver,
        Operation, Readable, Record, Type, normal, normal_element, part, read_answer, read_element,
    },
    lenient, message,
    url::parse_base,
};
use serde_json::Value;

use url::Url;

use crate::local_fields::LocalFields;
use crate::{
    budget::RateLimiter,
    cursor::Cursor,
    failure, reading,
    request::{self, Anonymous},
    session::Credentials,
};

pub(crate) const PROJECT_HEADER: HeaderName = HeaderName::from_static("projectuid");
pub(crate) const API_KEY_HEADER: HeaderName = HeaderName::from_static("apikey");
/// The API's maximum page size, which is also its default.
const PAGE_SIZE: &str = "50";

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
    pub(crate) credentials: Arc<Credentials>,
    name_cache: NameCache,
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
        lenient::decode(response.body()).map_err(|error| self.http.unreadable("call", &error))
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

    /// Sends a call. Returns `None` if the response is known to be empty.
    async fn send_resolving_names(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<Option<Response<Bytes>>, Error> {
        let Some(operation) = &definition.operation else {
            return Err(Error::new(
                ErrorKind::Internal,
                "the call has no HTTP request defined",
            ));
        };

        let mut resolver = NameResolver::new(self, definition, args).await?;
        loop {
            let response = self.send_once(definition, operation, resolver.take()).await;
            if resolver.is_named(self, &response).await? {
                continue;
            }

            return match response {
                Err(error) => {
                    let error = resolver.explained(self, error).await;
                    Err(
                        if error.kind() == ErrorKind::NotFound && !operation.tenant {
                            self.explain_other_scope(&resolver, error).await
                        } else {
                            error
                        },
                    )
                }
                response => response,
            };
        }
    }

    async fn send_once(
        &self,
        definition: &'static Definition,
        operation: &'static Operation,
        args: CallArgs,
    ) -> Result<Option<Response<Bytes>>, Error> {
        let Some(mut request) = definition.request(operation, args)? else {
            return Ok(None);
        };
        for secret in request.secrets.drain(..) {
            self.http.learn_secret(&secret);
        }
        let build = |project: Option<&str>| {
            request::build_call(&self.base, definition, operation, request.clone(), project)
        };
        let response = if reads_gateways(operation) {
            Box::pin(self.send_in_either_scope(definition, build)).await
        } else {
            self.send_scoped(&self.http, operation.tenant, build).await
        };
        response
            .map(Some)
            .map_err(|error| error.with_operation(definition.name))
    }

    /// Gateways belong to the tenant, but a project role may read them only in its project. Spectro Cloud's Terraform
    /// provider sends the project too.
    async fn send_in_either_scope(
        &self,
        definition: &'static Definition,
        build: impl Fn(Option<&str>) -> Result<Call, Error>,
    ) -> Result<Response<Bytes>, Error> {
        let first = self.send_scoped(&self.http, false, &build).await;
        let other_scope = match (&self.scope, &self.former_project) {
            (Scope::Project(_), _) => Scope::Tenant,
            (Scope::Tenant, Some(project)) => Scope::Project(Arc::clone(project)),
            (Scope::Tenant, None) => return first,
        };

        let is_denied =
            |error: &Error| matches!(error.kind(), ErrorKind::Forbidden | ErrorKind::Scope);
        let is_hidden = match &first {
            Ok(response) => {
                matches!(definition.answer, Type::Elements(_))
                    && reading::parse_raw_page(response.body())
                        .is_ok_and(|page| page.items.is_empty())
            }
            Err(error) => is_denied(error) || error.kind() == ErrorKind::NotFound,
        };
        if !is_hidden {
            return first;
        }

        let other = Self {
            scope: other_scope,
            ..self.clone()
        };
        match other.send_scoped(&self.http, false, &build).await {
            Err(error) if is_denied(&error) => first,
            second => second,
        }
    }

    /// Sends a call in the client's scope. If the session token is rejected, renews it and retries once.
    async fn send_scoped(
        &self,
        http: &HttpClient,
        tenant: bool,
        build: impl Fn(Option<&str>) -> Result<Call, Error>,
    ) -> Result<Response<Bytes>, Error> {
        // Validate the request before resolving the project name.
        let call = build(None)?;
        let call = match &self.scope {
            Scope::Project(_) if !tenant => build(self.project_uid().await?.as_deref())?,
            _ => call,
        };
        if call.request.extensions().get::<Anonymous>().is_some() {
            return http.execute(&call).await;
        }
        // Boxed because a renewal calls this function recursively.
        let token = Box::pin(self.ensure_fresh_token(None)).await?;
        match http.execute(&call).await {
            Err(error) if token.is_some() && error.kind() == ErrorKind::Unauthorized => {
                Box::pin(self.ensure_fresh_token(token.as_ref())).await?;
                http.execute(&call).await
            }
            response => response,
        }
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

    /// Decodes the relevant part of a response. `None` is decoded as an empty list.
    fn decode_response<T>(
        &self,
        definition: &'static Definition,
        response: Option<&Response<Bytes>>,
        read: impl FnOnce(&[u8]) -> Result<T, Error>,
    ) -> Result<T, Error> {
        let body = response.map_or(&b"[]"[..], |response| response.body());
        let json_path = definition
            .operation
            .as_ref()
            .and_then(|operation| operation.answer);
        json_path
            .map_or(Ok(Some(body)), |path| part(body, path))
            .and_then(|part| read(part.unwrap_or(b"null")))
            .map_err(|error| self.http.unreadable(definition.name, &error))
    }

    pub(crate) async fn json<T: Readable>(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<T, Error> {
        let response = self.send_resolving_names(definition, args).await?;
        let mut value = T::blank();
        let read = |text: &[u8]| read_answer(text, value.slot());
        self.decode_response(definition, response.as_ref(), read)?;
        Ok(value)
    }

    /// Sends a call and discards the response body.
    pub(crate) async fn done(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<(), Error> {
        self.send_resolving_names(definition, args).await.map(drop)
    }

    /// Sends a call and returns the raw response body.
    pub(crate) async fn bytes(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<Bytes, Error> {
        let response = self.send_resolving_names(definition, args).await?;
        Ok(response.map(Response::into_body).unwrap_or_default())
    }

    async fn fetch_and_decode_page<T>(
        &self,
        definition: &'static Definition,
        mut args: CallArgs,
        token: Option<String>,
        mut read: impl FnMut(usize, &[u8]) -> Result<T, Error>,
        size_of: fn(&T) -> usize,
    ) -> Result<Page<T>, Error> {
        let local = LocalFields::of_call(definition, &args);
        local.adapt_request(definition, &mut args);

        let states = args
            .values()
            .get("state")
            .filter(|_| token.is_none())
            .cloned();
        let mut cursor = Cursor::parse(token);
        let response = self
            .request_page(definition, args, cursor.token.clone())
            .await?;
        let Some(response) = response else {
            return Ok(Page {
                items: Vec::new(),
                next: None,
            });
        };

        let unreadable = |error| self.http.unreadable(definition.name, &error);
        let page = reading::parse_raw_page(response.body()).map_err(unreadable)?;
        let texts = page.items.iter().map(|item| item.get());
        for warning in crate::local_fields::unknown_state_warnings(states.as_ref(), texts) {
            sdk_transport::warning::warn(&warning);
        }

        let is_only_page = cursor.token.is_none() && page.next.is_none();
        let repeated = if is_only_page {
            Vec::new()
        } else {
            cursor.find_repeated(page.items.iter().map(|item| item.get()))
        };

        let limits = self.http.limits();
        let size = &mut cursor.size;
        size.add_page(
            response.body(),
            page.items.len(),
            page.next.is_some(),
            limits,
        )
        .map_err(unreadable)?;

        let mut items = Vec::with_capacity(page.items.len());
        for (index, item) in page.items.iter().enumerate() {
            let Some(item) = local
                .adapt_item(item.get())
                .filter(|_| !repeated.contains(&index))
            else {
                continue;
            };
            let item = read(index, item.as_bytes()).map_err(unreadable);
            size.add_decoded(item.as_ref().map_or(0, size_of), limits)
                .map_err(unreadable)?;
            items.push(item);
        }

        items.truncate(local.remaining_after(cursor.returned));
        cursor.returned += items.len();

        let next = page
            .next
            .filter(|_| local.remaining_after(cursor.returned) > 0);
        let next = next.map(|next| cursor.advance(next)).transpose();
        Ok(Page {
            items,
            next: next.map_err(unreadable)?,
        })
    }

    /// Requests one page of a list. `token` is Palette's `continue` token, or `None` for the first page.
    async fn request_page(
        &self,
        definition: &'static Definition,
        mut args: CallArgs,
        token: Option<String>,
    ) -> Result<Option<Response<Bytes>>, Error> {
        if matches!(definition.answer, Type::Pages(_)) {
            args.query.push(("limit".to_owned(), PAGE_SIZE.to_owned()));
            args.query
                .extend(token.map(|token| ("continue".to_owned(), token)));
        }
        self.send_resolving_names(definition, args).await
    }

    pub(crate) async fn elements<T: Readable>(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<List<T>, Error> {
        let page = self
            .fetch_and_decode_page(definition, args, None, decode_item, size_of_val)
            .await?;
        Ok(page.items.into_iter().collect())
    }

    /// Returns a pager that fetches pages on demand.
    pub(crate) fn pages<T: Readable + Send + 'static>(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Pager<T> {
        let client = self.clone();
        Pager::new(move |token| {
            let client = client.clone();
            let args = args.clone();
            async move {
                client
                    .fetch_and_decode_page(definition, args, token, decode_item, size_of_val)
                    .await
            }
        })
    }
}

/// Whether the request lists or gets gateways, or tests a MAAS API key through one.
fn reads_gateways(operation: &Operation) -> bool {
    matches!(
        (operation.method, operation.path),
        ("GET", "/v1/overlords" | "/v1/overlords/{uid}")
            | ("POST", "/v1/overlords/maas/{uid}/account/validate")
    )
}

fn decode_item<T: Readable>(index: usize, text: &[u8]) -> Result<T, Error> {
    read_element("items", index, text)
}

impl Api for Client {
    const BLOCKS: &'static [&'static Block<Self>] = crate::CALLS;

    fn is_key(key: &str, text: &str) -> bool {
        key != "uid" || is_uid(text)
    }

    fn remembered(&self) -> &NameCache {
        &self.name_cache
    }

    fn look_up<'a>(&'a self, record: &'static Record, names: &'a [String]) -> Option<LookUp<'a>> {
        match record.name {
            "Cluster" => Some(Box::pin(self.resolve_cluster_names(names))),
            "ClusterProfile" => Some(Box::pin(self.resolve_profile_names(names))),
            _ => None,
        }
    }

    async fn send(&self, call: &'static Definition, mut args: CallArgs) -> Result<Answer, Error> {
        match call.answer {
            Type::Nothing => {
                self.done(call, args).await?;
                Answer::of(&())
            }
            Type::Elements(kind) | Type::Pages(kind) => {
                let token = args.page.take();
                let read = |index, text: &[u8]| normal_element(kind, "items", index, text);
                let page = self
                    .fetch_and_decode_page(call, args, token, read, |json| json.len())
                    .await?;
                let next = page.next;
                Ok(Answer::elements(page.items.into_iter().collect(), next))
            }
            Type::Bytes => self.bytes(call, args).await?.answer(),
            _ => {
                let response = self.send_resolving_names(call, args).await?;
                self.decode_response(call, response.as_ref(), |body| normal(&call.answer, body))
                    .map(Answer::Value)
            }
        }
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

/// A builder for a Palette [`Client`].
///
/// ```
/// # mod palette_maas { pub use palette_client as palette; }
/// # fn main() -> Result<(), palette_client::Error> {
/// use std::time::Duration;
///
/// let palette = palette_maas::palette::Client::builder("https://api.spectrocloud.com")
///     .api_key("my-api-key")
///     .project("Default")
///     .timeout(Duration::from_secs(30))
///     .build()?;
/// # Ok(())
/// # }
/// ```
#[derive(Clone)]
pub struct ClientBuilder {
    url: String,
    api_key: Option<Secret>,
    project: Option<String>,
    rate_limits: bool,
    options: ClientOptions,
}

impl ClientBuilder {
    /// Creates a builder from `PALETTE_URL`, `PALETTE_API_KEY` and the optional `PALETTE_PROJECT` (a name or UID).
    ///
    /// `SPECTROCLOUD_HOST` and `SPECTROCLOUD_APIKEY` are accepted as aliases. A host without a scheme uses `https://`.
    ///
    /// # Errors
    /// [`InvalidInput`](ErrorKind::InvalidInput) if a required variable is missing. The error names the variable.
    pub fn from_env() -> Result<Self, Error> {
        Self::from_vars(sdk_transport::environment::text)
    }

    /// Creates a builder from the same variables as [`ClientBuilder::from_env`], but reads them through `var` instead
    /// of the process environment.
    ///
    /// # Errors
    /// The same errors as [`ClientBuilder::from_env`].
    pub fn from_vars(var: impl Fn(&str) -> Option<String>) -> Result<Self, Error> {
        // An empty variable was probably meant to select another server, so do not fall back to its alias.
        let is_absent = |name: &str| var(name).is_none();
        let var = |name: &str| var(name).filter(|value| !value.trim().is_empty());

        let alias_of = |name: &str, alias: &str| {
            let value = var(alias)?;
            is_absent(name).then_some(value)
        };

        let host = || {
            let host = alias_of("PALETTE_URL", "SPECTROCLOUD_HOST");
            host.map(|host| {
                if host.contains("://") {
                    host
                } else {
                    format!("https://{}", host.trim())
                }
            })
        };
        let url = var("PALETTE_URL").or_else(host);
        let fallback_key = || alias_of("PALETTE_API_KEY", "SPECTROCLOUD_APIKEY");
        let key = var("PALETTE_API_KEY").or_else(fallback_key);

        match (url, key) {
            (Some(url), Some(key)) => {
                // A malformed address is reported when the client is built.
                let clock = match parse_base(&url) {
                    Ok(base) => sdk_transport::simulated_clock(&base, var)?,
                    Err(_) => None,
                };
                let mut builder = Client::builder(url).api_key(key);
                builder.project = var("PALETTE_PROJECT");
                Ok(match clock {
                    // The simulator has no rate limit.
                    Some(clock) => builder.clock(clock).no_rate_limits(),
                    None => builder,
                })
            }
            (url, key) => {
                let missing: Vec<_> = [
                    url.is_none().then_some("PALETTE_URL"),
                    key.is_none().then_some("PALETTE_API_KEY"),
                ]
                .into_iter()
                .flatten()
                .collect();
                Err(Error::invalid_input(format!(
                    "missing from the environment: {}",
                    missing.join(" and ")
                ))
                .with_hint(
                    "set PALETTE_URL (such as `https://api.spectrocloud.com`) and PALETTE_API_KEY",
                ))
            }
        }
    }

    /// Sets the API key, which is sent in the `ApiKey` header. Without a key, call [`Client::log_in`] before any other
    /// call.
    #[must_use]
    pub fn api_key(mut self, key: impl Into<Secret>) -> Self {
        self.api_key = Some(key.into());
        self
    }

    /// Scopes the client to a project, given by name or UID. See [`Client::project`]. Default: tenant scope.
    #[must_use]
    pub fn project(mut self, name_or_uid: impl Into<String>) -> Self {
        self.project = Some(name_or_uid.into());
        self
    }

    sdk_transport::shared_settings!();

    /// Disables client-side throttling to Palette's published rate limits. Use it for installations that have no rate
    /// limits.
    #[must_use]
    pub fn no_rate_limits(mut self) -> Self {
        self.rate_limits = false;
        self
    }

    /// Builds the client. Does not send a request.
    ///
    /// # Errors
    /// [`InvalidInput`](ErrorKind::InvalidInput) if an option is malformed; the error names the option.
    /// [`Tls`](ErrorKind::Tls) if the certificates cannot be loaded.
    pub fn build(self) -> Result<Client, Error> {
        for name in ["ApiKey", "Authorization", "ProjectUid"] {
            if self.options.headers.contains_key(name) {
                return Err(Error::invalid_input(format!(
                    "cannot override the `{name}` header, which the client sets"
                )));
            }
        }

        let mut base = parse_base(&self.url)?;
        // API paths already start with `/v1`, so remove it from the base URL.
        if let Some(prefix) = base.path().strip_suffix("v1/") {
            let prefix = prefix.to_owned();
            base.set_path(&prefix);
        }

        let credentials = match &self.api_key {
            Some(key) => Credentials::from_api_key(api_key_header(key)?),
            None => Credentials::default(),
        };
        let credentials = Arc::new(credentials);

        if self.project.as_deref().is_some_and(str::is_empty) {
            return Err(Error::invalid_input("the project name is empty"));
        }

        let redactor = Redactor::new();
        if let Some(key) = &self.api_key {
            redactor.learn(key.expose());
        }
        let service = PaletteService {
            credentials: Arc::clone(&credentials),
            base_path_len: base.path().trim_end_matches('/').len(),
            rate_limiter: self.rate_limits.then(RateLimiter::default),
            clock: self.options.clock.for_delays(&self.options.wall_clock),
        };
        let http = HttpClient::new(Arc::new(service), &base, redactor, self.options)?;

        Ok(Client {
            former_project: None,
            http,
            base: Arc::new(base),
            credentials,
            name_cache: NameCache::default(),
            scope: match self.project {
                Some(project) => Scope::Project(Arc::new(ProjectScope::new(project))),
                None => Scope::Tenant,
            },
        })
    }
}

/// Omits the URL, which has not been validated yet and may contain a password.
impl fmt::Debug for ClientBuilder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ClientBuilder")
            .field("api_key", &self.api_key)
            .field("project", &self.project)
            .field("options", &self.options)
            .finish_non_exhaustive()
    }
}

fn api_key_header(key: &Secret) -> Result<HeaderValue, Error> {
    let text = key.expose().trim();
    if text.is_empty() {
        return Err(Error::invalid_input("the API key is empty"));
    }
    if !text.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(Error::invalid_input(
            "the API key contains whitespace or non-ASCII characters; copy it again from Palette",
        ));
    }
    let mut header = HeaderValue::try_from(text).map_err(|_| {
        Error::invalid_input("the API key contains characters that are not valid in an HTTP header")
    })?;
    header.set_sensitive(true);
    Ok(header)
}

/// Authenticates Palette requests and classifies their errors.
struct PaletteService {
    credentials: Arc<Credentials>,
    /// Length of the path before `/v1`.
    base_path_len: usize,
    rate_limiter: Option<RateLimiter>,
    clock: Clock,
}

#[async_trait]
impl Service for PaletteService {
    // The default retries then take at least 11 seconds. The strictest limit is one profile export in ten seconds.
    fn rate_limit_backoff(&self) -> u32 {
        16
    }

    async fn authorize(&self, request: &mut HttpRequest<Bytes>) -> Result<(), Error> {
        if let Some(limiter) = &self.rate_limiter {
            let path = request
                .uri()
                .path()
                .get(self.base_path_len..)
                .unwrap_or_default();
            limiter.acquire(&self.clock, path).await;
        }
        if request.extensions().get::<Anonymous>().is_none() {
            let (name, value) = self.credentials.auth_header()?;
            request.headers_mut().insert(name, value);
        }
        Ok(())
    }

    fn failure(&self, call: &Call, response: &Response<Bytes>) -> Failure {
        failure::classify(call, response)
    }

    fn url_hint(&self) -> &'static str {
        "use the Palette URL without `/v1`, such as `https://api.spectrocloud.com`"
    }

    fn redirect_hint(&self, target: &str) -> String {
        match target.split_once("/v1/") {
            Some((origin, _)) if origin.starts_with("http") => {
                format!("set the Palette URL to `{origin}`")
            }
            _ => "check that the URL points to Palette and omits `/v1`, such as `https://api.spectrocloud.com`"
                .to_owned(),
        }
    }
}
