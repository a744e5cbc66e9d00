//! The MAAS client and its builder.

use std::{
    collections::{HashMap, HashSet},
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
    Call, ChangeLog, ClientOptions, Clock, Error, ErrorKind, HttpClient, List, Message, Redactor,
    ResponseLog, Suggestion, WaitOptions, Waiter,
    definition::{
        Answer, Answered, Api, Block, CallArgs, Definition, LookUp, NameCache, NameResolver,
        Readable, Record, Type, normal, normal_element, part, read_answer, read_element,
    },
    lenient,
    list_size::ListSize,
    message,
    redact::gives_access,
};
use serde::de::DeserializeOwned;
use serde_json::{Value, value::RawValue};
use url::Url;

use crate::{
    ApiKey,
    address::parse_api_base_url,
    auth::MaasService,
    compatibility::{self, Feature, Requirement},
    failure::is_gone,
    feed::StatusChangeFeed,
    form::Fields,
    ignored_options::{by_lookup, by_response},
    machine::{Machine, NoMatchCache, ReservedTagCache, WatchState},
    missing_nodes,
    node_names::{self, SYSTEM_ID_FIELD, looks_like_system_id},
    request::{self, Anonymous, Body, build_http_request},
    version::VersionCache,
};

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

    /// Former name of [`Client::redact`].
    #[doc(hidden)]
    pub fn cleaned(&self, text: &str) -> String {
        self.redact(text)
    }

    /// Sends an unsigned login request. The login endpoint is outside the API base path.
    pub(crate) async fn send_login_request(&self, form: Fields) -> Result<Bytes, Error> {
        let outside = self
            .base
            .join("../../accounts/")
            .map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))?;
        let mut request = build_http_request(
            &outside,
            &Method::POST,
            "authenticate/",
            &Fields::new(),
            Some(Body::Form(form)),
        )?;
        request.extensions_mut().insert(Anonymous);
        let call = Call::new("api_key.log_in", "accounts/authenticate/", request);
        self.http.execute(&call).await.map(Response::into_body)
    }

    /// Builds the request for a call, and a client that redacts its secrets. `None` if the response is known to be
    /// empty.
    async fn prepare_call(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<Option<(HttpClient, Call)>, Error> {
        let Some(operation) = &definition.operation else {
            return Err(Error::new(
                ErrorKind::Internal,
                "the call has no HTTP request defined",
            ));
        };

        let limits =
            definition.limits(|name| given.values().get(name).is_some_and(|v| !v.is_null()));
        let requirement = Requirement::of(definition, &given);
        let Some(mut request) = definition.request(operation, given)? else {
            return Ok(None);
        };

        let with_operation = |error: Error| error.with_operation(definition.name);
        if let Some(requirement) = requirement {
            requirement
                .check(self.server_version().await?)
                .map_err(with_operation)?;
        }
        if !limits.is_empty()
            && let Some(server) = self
                .server_version()
                .await
                .unwrap_or_default()
                .major_minor()
        {
            compatibility::check_version_support(&limits, server).map_err(with_operation)?;
            if self.warns_of_removals {
                compatibility::warn_of_upcoming_removal(definition.name, &limits, server);
            }
        }

        for secret in request.secrets.drain(..) {
            self.http.learn_secret(&secret);
        }
        let http = match request.confidential.take() {
            Some(secret) => self.http.knowing(secret.expose()),
            None => self.http.clone(),
        };

        let call = request::build_call(&self.base, definition, operation, request)?;
        Ok(Some((http, call)))
    }

    /// Sends a call, and returns the request along with the response. `None` if the response is known to be empty.
    async fn execute(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<Option<(HttpClient, Call, Result<Response<Bytes>, Error>)>, Error> {
        let mut resolver = NameResolver::new(self, definition, given).await?;
        loop {
            let Some((http, call)) = self.prepare_call(definition, resolver.take()).await? else {
                return Ok(None);
            };
            let answer = http.execute(&call).await;
            if resolver.is_named(self, &answer).await? {
                continue;
            }
            let answer = match answer {
                // Deleting an object that does not exist is not an error.
                Err(error) if call.request.method() != Method::DELETE => {
                    Err(resolver.explained(self, error).await)
                }
                answer => answer,
            };
            return Ok(Some((http, call, answer)));
        }
    }

    /// Sends a call that returns a list. If MAAS would use only one value of a filter, sends a request for each value.
    async fn execute_list<T: Send>(
        &self,
        definition: &'static Definition,
        given: CallArgs,
        read: impl Fn(usize, &[u8]) -> Result<T, Error> + Send + Sync,
    ) -> Result<List<T>, Error> {
        #[derive(serde::Deserialize)]
        struct NodeKey {
            system_id: String,
        }

        // Single values are right for every version, including one that cannot be read now.
        let must_split = compatibility::has_multi_value_filter(definition, &given)
            && !self
                .has_feature(Feature::MultiValueFilters)
                .await
                .unwrap_or(false);
        let requests = if must_split {
            // An error names the position of an invalid value among all values.
            let mut resolver = NameResolver::new(self, definition, given.clone()).await?;
            if let Some(operation) = &definition.operation {
                definition.request(operation, resolver.take())?;
            }
            compatibility::split_filters(&given)
        } else {
            vec![given]
        };
        let read_with_key = |index, text: &[u8]| {
            let key = must_split.then(|| serde_json::from_slice::<NodeKey>(text).ok());
            Ok((key.flatten(), read(index, text)?))
        };

        let mut items = Vec::new();
        let mut unreadable = Vec::new();
        // A node that changes between two requests can be in both responses.
        let mut seen = HashSet::new();
        for request in requests {
            let list = self
                .request_list(definition, request, read_with_key)
                .await?;
            unreadable.extend_from_slice(list.unreadable());

            let new = list.into_items().into_iter().filter_map(|(key, item)| {
                key.is_none_or(|key| seen.insert(key.system_id))
                    .then_some(item)
            });
            // Collecting reuses the memory of the response, which can be large.
            if items.is_empty() {
                items = new.collect();
            } else {
                items.extend(new);
            }
        }
        Ok(List::new(items, unreadable))
    }

    async fn request_list<T: Send>(
        &self,
        definition: &'static Definition,
        given: CallArgs,
        read: impl Fn(usize, &[u8]) -> Result<T, Error> + Send + Sync,
    ) -> Result<List<T>, Error> {
        let mut resolver = NameResolver::new(self, definition, given).await?;
        loop {
            let Some((http, call)) = self.prepare_call(definition, resolver.take()).await? else {
                return Ok(List::default());
            };
            let answer = http.elements_with(&call, &read).await;
            if resolver.is_named(self, &answer).await? {
                continue;
            }
            return match answer {
                // MAAS fails to list the partitions of a disk that has never had any.
                Err(error) if error.message().starts_with("PartitionTable matching query") => {
                    Ok(List::default())
                }
                Err(error) => Err(resolver.explained(self, error).await),
                answer => answer,
            };
        }
    }

    pub(crate) async fn json<T: Readable + Send>(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<T, Error> {
        let mut answer = T::blank();
        let mut read = |text: &[u8]| read_answer(text, answer.slot());
        self.send_and_parse(definition, given, &mut read).await?;
        Ok(answer)
    }

    /// Passes the JSON response of a call to `read`.
    async fn send_and_parse(
        &self,
        definition: &'static Definition,
        given: CallArgs,
        read: &mut (dyn FnMut(&[u8]) -> Result<(), Error> + Send),
    ) -> Result<(), Error> {
        let Some(operation) = &definition.operation else {
            return Err(Error::new(
                ErrorKind::Internal,
                "the call has no HTTP request defined",
            ));
        };

        if definition.name == "subnet.delete" {
            Box::pin(by_lookup::check_subnet_deletion(self, &given)).await?;
        }

        let unverified = by_response::options_to_verify(definition.name, given.values());
        let (http, call, answer) = match self.execute(definition, given).await {
            Ok(Some(sent)) => sent,
            Ok(None) => return read(b"[]"),
            // The name matches no object, so there is nothing to delete.
            Err(error) if operation.method == "DELETE" && is_gone(&error) => {
                return read(b"false");
            }
            Err(error) => return Err(error),
        };

        let body = match (answer, operation.already) {
            // A delete call returns whether the object existed.
            (Ok(_), _) if operation.method == "DELETE" => Bytes::from_static(b"true"),
            (Err(error), _) if operation.method == "DELETE" && is_gone(&error) => {
                Bytes::from_static(b"false")
            }
            (Err(error), Some(wanted)) if matches!(error.status(), Some(400 | 404 | 409)) => {
                match self.get_if_in_requested_state(&http, &call, wanted).await {
                    Some(object) => object,
                    None => return Err(error),
                }
            }
            (answer, _) => answer?.into_body(),
        };

        if !unverified.is_empty() {
            Box::pin(by_response::verify(self, &unverified, &body)).await;
        }
        if matches!(definition.answer, Type::Secrets) {
            // Register the secrets for redaction, because a later error may quote them.
            self.register_response_secrets(&serde_json::from_slice(&body).unwrap_or_default());
        }

        let selected = match operation.answer {
            Some(selected) => part(&body, selected).map(|part| part.unwrap_or(b"null")),
            None => Ok(&body[..]),
        };
        selected
            .and_then(read)
            .map_err(|error| http.unreadable(definition.name, &error))
    }

    /// Returns the unparsed response.
    async fn send_for_raw_json(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<Box<RawValue>, Error> {
        let mut raw = Box::default();
        let mut read = |text: &[u8]| lenient::decode(text).map(|decoded| raw = decoded);
        self.send_and_parse(definition, given, &mut read).await?;
        Ok(raw)
    }

    fn register_response_secrets(&self, answer: &Value) {
        for (name, value) in answer.as_object().into_iter().flatten() {
            match value {
                Value::String(secret) if gives_access(name) => {
                    self.register_secret(&sdk_transport::Secret::new(secret.as_str()));
                }
                inner => self.register_response_secrets(inner),
            }
        }
    }

    /// Returns the target of a rejected call if it is already in the requested state, such as `locked=true`, marked as
    /// unchanged.
    async fn get_if_in_requested_state(
        &self,
        http: &HttpClient,
        call: &Call,
        wanted: &str,
    ) -> Option<Bytes> {
        let (place, values) = wanted.split_once('=')?;
        let uri = call.request.uri().to_string();
        let url = uri.split('?').next()?;
        let path = url.strip_prefix(self.base.as_str())?;
        let get_request =
            build_http_request(&self.base, &Method::GET, path, &Fields::new(), None).ok()?;
        let get_request =
            Call::new(call.operation.clone(), call.template.clone(), get_request).idempotent(true);
        let answer = http.execute(&get_request).await.ok()?;
        let mut object: Value = serde_json::from_slice(answer.body()).ok()?;
        let found = object.pointer(&format!("/{place}"));
        let found = match found {
            None => "null".to_owned(),
            Some(Value::String(text)) => text.clone(),
            Some(other) => other.to_string(),
        };
        if !values.split('|').any(|value| value == found) {
            return None;
        }
        object["unchanged"] = true.into();
        serde_json::to_vec(&object).ok().map(Bytes::from)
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

    /// Sends a call whose response is not JSON.
    pub(crate) async fn bytes(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<Bytes, Error> {
        match self.execute(definition, given).await? {
            Some((_, _, answer)) => answer.map(Response::into_body),
            None => Ok(Bytes::new()),
        }
    }

    pub(crate) async fn elements<T: Readable + Send>(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<List<T>, Error> {
        let read = |index, text: &[u8]| read_element("", index, text);
        self.execute_list(definition, given, read).await
    }

    /// Like `elements`, but deserializes into a type that the caller chooses.
    pub(crate) async fn elements_as<T: DeserializeOwned + Send>(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<List<T>, Error> {
        let read = |index, text: &[u8]| lenient::decode_element("", index, text);
        self.execute_list(definition, given, read).await
    }

    /// Sends a call and discards the response body.
    pub(crate) async fn done(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<(), Error> {
        let named = missing_nodes::system_ids_in_arguments(definition, given.values());
        match self.execute(definition, given).await? {
            Some((_, _, answer)) => match answer {
                Err(error) if missing_nodes::is_unknown_nodes_error(&error) => {
                    Err(Box::pin(missing_nodes::add_missing_nodes_hint(self, &named, error)).await)
                }
                answer => answer.map(drop),
            },
            None => Ok(()),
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

impl Api for Client {
    const BLOCKS: &'static [&'static Block<Self>] = crate::CALLS;

    async fn send(&self, call: &'static Definition, given: CallArgs) -> Result<Answer, Error> {
        match call.answer {
            Type::Nothing => {
                self.done(call, given).await?;
                Answer::of(&())
            }
            // Return the secrets unmasked. The caller masks them again.
            Type::Secrets => {
                let raw = self.send_for_raw_json(call, given).await?;
                Ok(Answer::Value(raw.get().to_owned()))
            }
            Type::Bytes => Answered::answer(self.bytes(call, given).await?),
            Type::Elements(element) => {
                let size = Mutex::new(ListSize::default());
                let read = |index, text: &[u8]| {
                    let mut size = size.lock().unwrap_or_else(PoisonError::into_inner);
                    // A retry starts the list again.
                    if index == 0 {
                        *size = ListSize::default();
                    }
                    let json = normal_element(element, "", index, text)?;
                    size.add_decoded(json.len(), self.http.limits())?;
                    Ok(json)
                };
                let list = self.execute_list(call, given, read).await?;
                Ok(Answer::elements(list, None))
            }
            _ => {
                let raw = self.send_for_raw_json(call, given).await?;
                normal(&call.answer, raw.get().as_bytes())
                    .map(Answer::Value)
                    .map_err(|error| self.http.unreadable(call.name, &error))
            }
        }
    }

    fn is_key(key: &str, text: &str) -> bool {
        match key {
            SYSTEM_ID_FIELD => node_names::may_be_system_id(text),
            "token_key" => crate::api_key::looks_like_token_key(text),
            "discovery_id" => crate::discovery::looks_like_discovery_id(text),
            _ => true,
        }
    }

    fn reads_like_name(text: &str) -> bool {
        looks_like_system_id(text)
    }

    fn is_about_key(error: &Error) -> bool {
        let kinds = [
            "Machine",
            "Node",
            "Device",
            "RackController",
            "RegionController",
        ];
        let subject = error.message().strip_prefix("No ");
        missing_nodes::is_unknown_nodes_error(error)
            // MAAS 2.9 does not say what is missing.
            || error.message() == "Not Found"
|| error.message().starts_with("Unknown machine(s)")
            || error.message().ends_with("objects match the given query.")
            || subject.is_some_and(|subject| {
                kinds
                    .iter()
                    .any(|kind| subject.starts_with(&format!("{kind} matches")))
            })
    }

    fn remembered(&self) -> &NameCache {
        &self.remembered
    }

    fn without_cached_names(&self) -> Self {
        self.for_handle()
    }

    fn look_up<'a>(&'a self, record: &'static Record, names: &'a [String]) -> Option<LookUp<'a>> {
        (record.key == Some(SYSTEM_ID_FIELD))
            .then(|| Box::pin(node_names::look_up_hostnames(self, names)) as LookUp<'a>)
    }

    fn numbers_may_be_names(&self) -> bool {
        self.for_people
    }

    fn names_similar(&self, record: &'static Record) -> bool {
        self.for_people || record.key != Some(SYSTEM_ID_FIELD)
    }

    fn where_to_look(operation: &str) -> Option<Message> {
        (operation == "machine.allocate").then(|| {
            message![
                "before you retry, check whether a machine was allocated: run ",
                Suggestion::call_on("machines", "list"),
                " and filter by ",
                Suggestion::argument("agent_name"),
                " or `owner`"
            ]
        })
    }
}

impl fmt::Debug for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Client")
            .field("base", &self.base.as_str())
            .finish_non_exhaustive()
    }
}

/// A builder for a MAAS [`Client`].
///
/// ```
/// # mod palette_maas { pub use maas_client as maas; }
/// # fn main() -> Result<(), maas_client::Error> {
/// use std::time::Duration;
///
/// let maas = palette_maas::maas::Client::builder("http://10.11.12.13:5240/MAAS")
///     .api_key("consumer:token:secret".parse()?)
///     .application("provisioner/1.2")
///     .timeout(Duration::from_secs(30))
///     .build()?;
/// # Ok(())
/// # }
/// ```
#[derive(Clone)]
#[must_use]
pub struct ClientBuilder {
    url: String,
    key: Option<ApiKey>,
    options: ClientOptions,
}

impl ClientBuilder {
    /// Creates a builder with the URL and API key from the environment. See [`Client::from_env`].
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if a variable is missing or malformed. The error names the
    /// variable.
    pub fn from_env() -> Result<Self, Error> {
        Self::from_vars(sdk_transport::environment::text)
    }

    /// Creates a builder from the same variables as [`ClientBuilder::from_env`], but reads them through `lookup`
    /// instead of the process environment.
    ///
    /// # Errors
    /// The same errors as [`ClientBuilder::from_env`].
    pub fn from_vars(lookup: impl Fn(&str) -> Option<String>) -> Result<Self, Error> {
        let read = |name: &'static str| {
            lookup(name)
                .filter(|value| !value.trim().is_empty())
                .map(|value| (name, value))
        };

        // An empty `MAAS_URL` was probably meant to select another server, so do not fall back to `MAAS_API_URL`.
        let second = || {
            let url = read("MAAS_API_URL")?;
            lookup("MAAS_URL").is_none().then_some(url)
        };
        let url = read("MAAS_URL").or_else(second);
        let key = read("MAAS_API_KEY");

        let missing: Vec<_> = [("MAAS_URL", url.is_none()), ("MAAS_API_KEY", key.is_none())]
            .into_iter()
            .filter_map(|(name, missing)| missing.then_some(name))
            .collect();
        let (Some((url_name, url)), Some((key_name, key))) = (url, key) else {
            let are = if missing.len() == 1 { "is" } else { "are" };
            return Err(Error::invalid_input(format!(
                "{} {are} not set",
                missing.join(" and ")
            )));
        };

        let named = |name: &str, error: Error| {
            let message = format!("{name}: {}", error.message());
            let renamed = Error::invalid_input(message);
            match error.hint() {
                Some(hint) => renamed.with_hint(hint),
                None => renamed,
            }
        };
        let base = parse_api_base_url(&url).map_err(|error| named(url_name, error))?;
        let key = key.parse().map_err(|error| named(key_name, error))?;

        let builder = Client::builder(url).api_key(key);
        Ok(match sdk_transport::simulated_clock(&base, lookup)? {
            Some(clock) => builder.clock(clock),
            None => builder,
        })
    }

    /// Sets the API key. Use `.parse()?` to convert a string. Without a key, only anonymous calls such as
    /// [`Client::log_in`] work.
    pub fn api_key(mut self, key: ApiKey) -> Self {
        self.key = Some(key);
        self
    }

    sdk_transport::shared_settings!();

    /// Builds the client. Does not send a request.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if the URL is malformed or the options are invalid.
    pub fn build(self) -> Result<Client, Error> {
        let base = parse_api_base_url(&self.url)?;
        let redactor = Redactor::new();
        if let Some(key) = &self.key {
            for part in [&key.secret, &key.token, &key.consumer] {
                redactor.learn(part.expose());
            }
        }
        let service = Arc::new(MaasService::new(self.key, self.options.wall_clock.clone()));
        let http = HttpClient::new(service, &base, redactor, self.options)?;
        Ok(Client {
            http,
            base: Arc::new(base),
            version: Arc::default(),
            feed: Arc::default(),
            watches: Arc::default(),
            no_match_cache: Arc::default(),
            reserved_tags: Arc::default(),
            remembered: NameCache::default(),
            for_people: false,
            warns_of_removals: true,
        })
    }
}

/// Omits the URL, which has not been validated yet and may contain a password.
impl fmt::Debug for ClientBuilder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ClientBuilder")
            .field("key", &self.key)
            .field("options", &self.options)
            .finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn client_from_vars(pairs: &[(&str, &str)]) -> Result<Client, Error> {
        let lookup = |name: &str| {
            pairs
                .iter()
                .find(|(key, _)| *key == name)
                .map(|(_, value)| (*value).to_owned())
        };
        ClientBuilder::from_vars(lookup)?.build()
    }

    #[test]
    fn url_is_read_from_either_environment_variable() {
        for name in ["MAAS_URL", "MAAS_API_URL"] {
            let client = client_from_vars(&[
                (name, "http://h:5240/MAAS"),
                ("MAAS_API_KEY", "aaaa:bbbb:cccc\n"),
            ])
            .unwrap();
            assert_eq!(client.base_url().as_str(), "http://h:5240/MAAS/api/2.0/");
        }
    }

    #[test]
    fn error_names_missing_or_malformed_variable() {
        for (pairs, part) in [
            (
                &[("MAAS_URL", "http://h/MAAS")][..],
                "MAAS_API_KEY is not set",
            ),
            (&[("MAAS_API_KEY", "aaaa:bbbb:cccc")], "MAAS_URL is not set"),
            (
                &[("MAAS_URL", " ")],
                "MAAS_URL and MAAS_API_KEY are not set",
            ),
            (
                &[("MAAS_URL", "h:5240"), ("MAAS_API_KEY", "a:b:c")],
                "MAAS_URL: ",
            ),
            (
                &[("MAAS_API_URL", "ftp://h"), ("MAAS_API_KEY", "a:b:c")],
                "MAAS_API_URL: ",
            ),
            (
                &[("MAAS_URL", "http://h"), ("MAAS_API_KEY", "a:b")],
                "MAAS_API_KEY: the API key has 2 parts",
            ),
        ] {
            let error = client_from_vars(pairs).unwrap_err();
            assert!(error.message().contains(part), "{error}");
        }
    }
}
