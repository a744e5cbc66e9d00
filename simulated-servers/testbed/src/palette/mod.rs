//! The simulated Palette.
//!
//! It serves the operations that clusters on MAAS need, and validates every request against Palette's published API
//! specification. It builds clusters from the machines of the simulated MAAS region. Nodes are replaced in simulated
//! time, as the Cluster API controllers would replace them.
//!
//! It handles every path under `/v1`, and serves each cluster's Kubernetes API under `/kubernetes/{uid}`. Requests pass
//! through the testbed's history and faults first. `GET` and `PUT /_testbed/palette` read and change the test settings:
//!
//! ```text
//! {"gateway": "running|upgrading|stopped", "gateway_upgrade": true, "planner": "cluster_api|engine",
//!  "rate_limits": true, "session_seconds": 60, "rules": {…}, "packs": {"redis": ["19.0.1"]}}
//! ```
//!
//! The initial state contains:
//!
//! - One tenant, with one project and one user for each role.
//! - One gateway, with its cloud account and its cluster.
//! - One cluster profile in two versions.
//! - A pack registry and a backup location.
//!
//! Create everything else through the API. Clusters go through Palette's documented states, and their machines go
//! through MAAS's states. Where Palette's behavior is undocumented or its sources conflict, [`Rules`] selects the
//! behavior.

mod access;
mod api;
mod api_server;
mod catalog;
mod clusters;
mod controllers;
mod gateways;
mod inspection;
mod objects;
mod profiles;
mod rules;
mod snapshot;
mod specification;
mod state;
mod trouble;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

#[doc(hidden)]
pub use self::inspection::{ClusterSummary, NodeSummary};
use bytes::Bytes;
use http::Response;
use http::request::Parts;
pub use lifecycle_core::Planner;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

pub use self::access::user::PaletteUser;
use self::access::{tenant, user};
use self::api::reply::ApiError;
pub use self::api::route::PublishedOperation;
use self::api::{call, reply, request_checks, route};
use self::clusters::cluster::Cluster;
pub use self::clusters::schedule::next_run;
use self::gateways::gateway;
pub use self::gateways::gateway::GatewayState;
use self::profiles::profile;
pub use self::rules::{
    AnnotationUpdates, DiskSize, GatewayReads, GatewayResize, NodeDeletion, Rules,
};
#[doc(hidden)]
pub use self::snapshot::Snapshot;
use self::specification::{spec, swagger};
use self::state::State;
pub(crate) use self::trouble::InjectedTrouble;
pub use self::trouble::Trouble;
use crate::maas::Region;
use crate::{Leftover, SimClock, Testbed};
use testbed_maas::Notice;

/// The simulated Palette version.
pub(crate) const VERSION: &str = "4.9.40";
/// Maximum size of a request body, in bytes.
const BODY_LIMIT: usize = 16 * 1024 * 1024;

/// The dependencies of the simulated Palette.
#[derive(Clone)]
pub(crate) struct PaletteContext {
    /// The in-process MAAS region.
    pub(crate) region: Region,
    /// Simulated time for every timer and every timestamp in a body.
    pub(crate) clock: SimClock,
    /// The seed for all random values.
    pub(crate) seed: u64,
    /// `http://127.0.0.1:PORT`, for links in bodies.
    pub(crate) origin: Arc<str>,
    /// The CA certificate for `origin`, in PEM format.
    pub(crate) authority: Option<Arc<str>>,
    /// The rules at the start and after a reset.
    pub(crate) rules: Rules,
    /// Tracks background tasks, so that stopping the testbed waits for them.
    pub(crate) tasks: TaskTracker,
    /// Stops the background tasks when cancelled.
    pub(crate) stop: CancellationToken,
}

/// The simulated Palette. Clones share the same state.
#[derive(Clone)]
pub struct Palette {
    inner: Arc<Inner>,
}

struct Inner {
    region: Region,
    clock: SimClock,
    seed: u64,
    origin: Arc<str>,
    initial_rules: Rules,
    state: Mutex<State>,
    changed: Arc<Notice>,
}

impl std::fmt::Debug for Palette {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Palette")
            .field("origin", &self.inner.origin)
            .finish_non_exhaustive()
    }
}

impl Palette {
    pub(crate) fn new(context: PaletteContext) -> Self {
        let PaletteContext {
            region,
            clock,
            seed,
            origin,
            authority,
            rules,
            tasks,
            stop,
        } = context;
        let mut state = State::new(
            seed,
            clock.now_millis(),
            Arc::clone(&origin),
            Planner::ClusterApi,
            &region.machines(),
        );
        state.authority = authority;
        state.rules = rules;
        gateway::disable_builtin_swap(&state, &region);

        let changed = Arc::new(Notice::new(clock.clone()));
        let palette = Self {
            inner: Arc::new(Inner {
                region,
                clock,
                seed,
                origin,
                initial_rules: rules,
                state: Mutex::new(state),
                changed,
            }),
        };

        let background = palette.clone();
        tasks.spawn(async move {
            tokio::select! {
                () = stop.cancelled() => {}
                () = background.run_reconcile_loop() => {}
            }
        });
        palette
    }

    /// Reconciles whenever a timer is due, a machine changes, or a request changes the state.
    async fn run_reconcile_loop(&self) {
        let inner = &self.inner;
        inner.region.tell_of_changes(Arc::clone(&inner.changed));
        let mut held = None;
        loop {
            let notification = inner.changed.take();
            let due = self
                .reconcile_once()
                .map(|due_ms| due_ms.saturating_mul(1000));
            let timer = due.map(|due| inner.clock.timer_at_micros(due));
            // Hold the clock at the due time until the next step has run and registered its timer.
            drop(held.replace(due.map(|due| inner.clock.hold_at_micros(due))));
            drop(notification);
            let timer = async {
                match timer {
                    Some(timer) => timer.await,
                    None => std::future::pending().await,
                }
            };
            tokio::select! {
                () = timer => {}
                () = inner.changed.given() => {}
            }
        }
    }

    fn reconcile_once(&self) -> Option<i64> {
        let mut state = self.lock_state();
        state.process_due_work(&self.inner.region, self.inner.clock.now_millis());
        state.next_due_ms
    }

    fn lock_state(&self) -> MutexGuard<'_, State> {
        self.inner
            .state
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    /// Handles a request whose path starts with `/v1`.
    pub(crate) fn handle_api_request(&self, parts: &Parts, body: &Bytes) -> Response<Bytes> {
        if parts.uri.path() == "/v1/mgmt/app/version" && parts.method == http::Method::GET {
            return version_response(&parts.headers);
        }
        if body.len() > BODY_LIMIT {
            return ApiError::router_error(413, "the body is too large").into_response("");
        }
        let inner = &self.inner;
        let mut state = self.lock_state();
        let now_ms = inner.clock.now_millis();
        if state.next_due_ms.is_some_and(|due_ms| due_ms <= now_ms) {
            state.process_due_work(&inner.region, now_ms);
        }
        state.now_ms = state.now_ms.max(now_ms);
        state.limits.skipped = inner.clock.skipped();
        let (response, has_changed) =
            request_checks::handle_request(&mut state, &inner.region, parts, body);
        drop(state);
        if has_changed {
            inner.changed.give();
        }
        response
    }

    /// Handles a request for a cluster's Kubernetes API.
    pub(crate) fn handle_kubernetes_request(&self, parts: &Parts, body: &Bytes) -> Response<Bytes> {
        // Step first, because the region sends no notification of power changes.
        self.reconcile_once();
        api_server::handle_request(&mut self.lock_state(), &self.inner.region, parts, body)
    }

    /// Applies settings at runtime. Changes nothing if a rule is invalid.
    pub(crate) fn apply_settings(&self, settings: &Settings) -> serde_json::Result<()> {
        if let Some(changes) = &settings.rules {
            self.set_rules(self.inner.initial_rules.with_changes(changes)?);
        }
        if let Some(gateway) = settings.gateway {
            self.set_gateway_state(gateway);
        }
        if let Some(planner) = settings.planner {
            self.set_planner(planner);
        }
        if let Some(on) = settings.rate_limits {
            self.set_rate_limits(on);
        }
        if settings.gateway_upgrade == Some(true) {
            self.offer_gateway_upgrade();
        }
        if let Some(seconds) = settings.session_seconds {
            self.set_session_lifetime(Some(std::time::Duration::from_secs(seconds)));
        }
        if let Some(packs) = &settings.packs {
            self.set_packs(packs.clone());
        }
        Ok(())
    }

    /// Returns the Palette section of `GET /_testbed/`.
    pub(crate) fn control_info_json(&self) -> Value {
        let state = self.lock_state();
        let profiles: Vec<Value> = state
            .profiles
            .iter()
            .map(|p| json!({"name": p.name, "version": p.version, "uid": p.uid}))
            .collect();
        json!({
            "url": &*self.inner.origin, "api_key": state.tenant.api_key,
            "project": {"name": tenant::DEFAULT_PROJECT_NAME, "uid": state.tenant.project_uid},
            "gateway": state.gateways.first().map(|it| json!({"name": it.name, "uid": it.uid, "state": it.injected})),
            "profiles": profiles, "backup_location": {"name": tenant::BACKUP_LOCATION_NAME, "uid": state.tenant.location_uid},
            "planner": state.planner, "rate_limits": state.limits.is_on, "rules": state.rules, "packs": state.added_packs, "users": user::builtin_users(&state),
        })
    }

    /// Lists the remaining clusters, accounts and other resources that were created after startup.
    pub(crate) fn leftovers(&self) -> Vec<Leftover> {
        let state = self.lock_state();
        let is_new = |created_ms: i64| created_ms >= state.started_ms;
        let clusters = state
            .clusters
            .iter()
            .filter(|cluster| is_new(cluster.created_ms))
            .filter(|cluster| !cluster.is_deleted() || !cluster.orphans.is_empty())
            .map(|cluster| {
                let detail = if cluster.is_deleted() {
                    format!(
                        "force deleted, left in MAAS: {}",
                        cluster.orphans.join(", ")
                    )
                } else {
                    cluster.state().to_owned()
                };
                Leftover::new("cluster", &cluster.uid, &cluster.name, &detail)
            });

        let rest =
            |kind: &str, uid: &str, name: &str| Leftover::new(kind, uid, name, "not deleted");
        let accounts = state.accounts.iter().filter(|account| !account.is_builtin);
        let accounts = accounts.map(|account| rest("cloud_account", &account.uid, &account.name));
        let gateways = state
            .gateways
            .iter()
            .skip_while(|gateway| gateway.is_builtin());
        let gateways = gateways.filter(|gateway| state.gateway(&gateway.uid).is_ok());
        let gateways = gateways.map(|gateway| rest("gateway", &gateway.uid, &gateway.name));
        let profiles = state.profiles.iter().filter(|profile| !profile.is_builtin);
        let profiles = profiles.map(|profile| rest("cluster_profile", &profile.uid, &profile.name));
        let objects = state.objects.iter().filter(|object| !object.is_builtin);
        let objects = objects.map(|object| rest(object.kind_name, &object.uid, object.name()));

        let all = clusters.chain(accounts).chain(gateways);
        all.chain(profiles).chain(objects).collect()
    }

    /// Lists the inconsistencies between Palette's and MAAS's records of each machine. Empty if there are none.
    #[must_use]
    pub fn contradictions(&self) -> Vec<String> {
        let mut state = self.lock_state();
        state.now_ms = state.now_ms.max(self.inner.clock.now_millis());
        let mut machines = self.inner.region.machines();
        machines.extend(state.edge_machines());
        state.find_mismatches_with_maas(&machines)
    }

    /// Resets Palette and the region to their initial state.
    pub(crate) fn reset_with_region(&self) {
        let inner = &self.inner;
        let mut state = self.lock_state();
        // The lock keeps an old cluster from allocating a machine in the new region.
        inner.region.reset();
        let planner = state.planner;
        let authority = state.authority.take();
        *state = State::new(
            inner.seed,
            inner.clock.now_millis(),
            Arc::clone(&inner.origin),
            planner,
            &inner.region.machines(),
        );
        state.authority = authority;
        state.rules = inner.initial_rules;
        gateway::disable_builtin_swap(&state, &inner.region);
        drop(state);
        inner.changed.give();
    }

    /// Returns the Palette API key, which is sent in the `ApiKey` header.
    #[must_use]
    pub fn api_key(&self) -> String {
        self.lock_state().tenant.api_key.clone()
    }

    /// Returns the project's UID, which is sent in the `ProjectUid` header.
    #[must_use]
    pub fn project_uid(&self) -> String {
        self.lock_state().tenant.project_uid.clone()
    }

    /// Returns the name of the simulated Palette's default project.
    #[must_use]
    pub fn project_name(&self) -> &'static str {
        tenant::DEFAULT_PROJECT_NAME
    }

    /// Returns the UID of the built-in private cloud gateway, or an empty string if the gateway was deleted.
    #[must_use]
    pub fn gateway_uid(&self) -> String {
        let state = self.lock_state();
        let first = state.gateways.first();
        first.map_or_else(String::new, |gateway| gateway.uid.clone())
    }

    /// The name of the private cloud gateway.
    #[must_use]
    pub fn gateway_name(&self) -> &'static str {
        gateway::BUILTIN_NAME
    }

    /// The name of the cluster profile.
    #[must_use]
    pub fn profile_name(&self) -> &'static str {
        profile::BUILTIN_NAME
    }

    /// Returns the versions of the built-in cluster profile with their UIDs, oldest first.
    #[must_use]
    pub fn profile_versions(&self) -> Vec<(String, String)> {
        let state = self.lock_state();
        let versions = state
            .profiles
            .iter()
            .filter(|profile| profile.name == profile::BUILTIN_NAME);
        versions
            .map(|profile| (profile.version.clone(), profile.uid.clone()))
            .collect()
    }

    /// Returns the UID of the built-in backup location.
    #[must_use]
    pub fn backup_location_uid(&self) -> String {
        self.lock_state().tenant.location_uid.clone()
    }

    /// Returns the state of the gateway.
    #[must_use]
    pub fn gateway_state(&self) -> GatewayState {
        let state = self.lock_state();
        state
            .gateways
            .first()
            .map_or_else(GatewayState::default, |gateway| gateway.injected)
    }

    /// Sets the state of the gateway. While it is not running, new clusters stay Pending and deletions do not proceed.
    pub fn set_gateway_state(&self, gateway: GatewayState) {
        if let Some(first) = self.lock_state().gateways.first_mut() {
            first.injected = gateway;
            first.injected_until_ms = None;
        }
        self.inner.changed.give();
    }

    /// Publishes a new gateway version, so that every gateway reports an available upgrade.
    pub fn offer_gateway_upgrade(&self) {
        self.lock_state().offer_gateway_upgrade();
    }

    /// Simulates applying a gateway's manifest to its bootstrap cluster. Returns whether Palette recognizes the
    /// manifest.
    pub fn apply_manifest(&self, manifest: &str) -> bool {
        let mut state = self.lock_state();
        state.now_ms = state.now_ms.max(self.inner.clock.now_millis());
        state.register_gateway(manifest)
    }

    /// Adds a virtual cluster to the project and returns its UID. A virtual cluster has no machines.
    pub fn add_virtual_cluster(&self, name: &str) -> String {
        let mut state = self.lock_state();
        let now_ms = self.inner.clock.now_millis();
        let cluster = Cluster {
            uid: state.uids.next(),
            config_uid: state.uids.next(),
            name: name.to_owned(),
            project: Some(state.tenant.project_uid.clone()),
            created_ms: now_ms,
            modified_ms: now_ms,
            provisioned_ms: Some(now_ms),
            is_started: true,
            is_initialized: true,
            is_dormant: true,
            is_nested: true,
            ..Cluster::default()
        };
        let uid = cluster.uid.clone();
        state.clusters.push(cluster);
        uid
    }

    /// Returns the settings that control undocumented Palette behavior.
    #[must_use]
    pub fn rules(&self) -> Rules {
        self.lock_state().rules
    }

    /// Changes the settings that control undocumented Palette behavior.
    pub fn set_rules(&self, rules: Rules) {
        let mut state = self.lock_state();
        state.rules = rules;
        state
            .profiles
            .iter_mut()
            .for_each(|profile| profile.set_proxy_values(rules.gateways_have_proxy_values));
    }

    /// Sets the packs and charts that user-added registries contain after a sync, as a map from name to versions.
    ///
    /// The simulator never contacts a registry's URL, so such registries are empty until you call this method.
    pub fn set_packs(&self, mut packs: BTreeMap<String, Vec<String>>) {
        for versions in packs.values_mut() {
            versions.sort_by_key(|version| call::version_numbers(version));
        }
        self.lock_state().added_packs = packs;
    }

    /// Sets the lifetime of new login sessions, in both real and simulated time. `None` uses the tenant's setting.
    pub fn set_session_lifetime(&self, lifetime: Option<std::time::Duration>) {
        let lifetime =
            lifetime.map(|lifetime| i64::try_from(lifetime.as_secs()).unwrap_or(i64::MAX));
        self.lock_state().sessions.lifetime_s = lifetime;
    }

    /// Expires all login sessions.
    pub fn end_sessions(&self) {
        self.lock_state().end_sessions();
    }

    /// Lists the operations in Palette's API specification that apply to clusters on MAAS, and whether each is
    /// simulated.
    #[must_use]
    pub fn operations() -> Vec<PublishedOperation> {
        route::operations()
    }

    /// Selects the rules for replacing and scaling nodes: Cluster API's (the default, as in Palette) or the engine's.
    pub fn set_planner(&self, planner: Planner) {
        self.lock_state().planner = planner;
        self.inner.changed.give();
    }

    /// Enables or disables Palette's documented rate limits.
    ///
    /// They are disabled by default, because clients poll much more often when simulated time runs fast.
    pub fn set_rate_limits(&self, on: bool) {
        self.lock_state().limits.is_on = on;
    }

    /// Validates a response against Palette's API specification, and returns the violations. For use in tests.
    #[must_use]
    pub fn check_answer(
        method: &str,
        path: &str,
        status: u16,
        body: Option<&Value>,
    ) -> Vec<String> {
        spec::Spec::published().check_response(method, path, status, body)
    }

    /// Returns the parts of Palette's API specification that apply to clusters on MAAS, as a Swagger 2.0 document.
    ///
    /// The document has the operations, parameters and schemas, but no documentation, tags or code generator hints.
    #[must_use]
    pub fn specification() -> Value {
        swagger::build_document()
    }

    /// Validates a value against a schema in Palette's API specification, such as `v1MaasClusterEntity`, and returns
    /// the violations.
    #[must_use]
    pub fn check_value(definition: &str, value: &Value) -> Vec<String> {
        spec::Spec::published().check_value(definition, value)
    }
}

impl Testbed {
    /// Returns the Palette API key, which is sent in the `ApiKey` header.
    #[must_use]
    pub fn palette_api_key(&self) -> String {
        self.palette().api_key()
    }

    /// Returns the simulated Palette users, one per role.
    #[must_use]
    pub fn palette_users(&self) -> Vec<PaletteUser> {
        user::builtin_users(&self.palette().lock_state())
    }

    /// Returns the UID of the simulated Palette project, `Default`.
    #[must_use]
    pub fn palette_project_uid(&self) -> String {
        self.palette().project_uid()
    }

    /// Returns the UID of the simulated private cloud gateway.
    #[must_use]
    pub fn palette_gateway_uid(&self) -> String {
        self.palette().gateway_uid()
    }
}

/// Responds with the Palette version. This endpoint is not in the specification, and rejects requests with credentials.
fn version_response(headers: &http::HeaderMap) -> Response<Bytes> {
    if headers.contains_key("ApiKey") || headers.contains_key("Authorization") {
        let message = "the request has no credentials";
        return ApiError::forbidden_by_rule("InternalServerError", message).into_response("");
    }
    reply::Reply::ok(json!({"version": {"installedVersion": VERSION}})).into_response(None)
}

/// Palette settings that can change at runtime.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Settings {
    gateway: Option<GatewayState>,
    planner: Option<Planner>,
    rate_limits: Option<bool>,
    /// Offers an upgrade of the gateways.
    gateway_upgrade: Option<bool>,
    /// The session lifetime, in seconds.
    session_seconds: Option<u64>,
    /// The rules that differ from those at the start.
    rules: Option<serde_json::Map<String, Value>>,
    /// The available versions, by pack or chart name.
    packs: Option<BTreeMap<String, Vec<String>>>,
}
