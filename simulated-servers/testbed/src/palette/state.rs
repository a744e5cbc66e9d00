//! The state of the simulated Palette. One lock protects it for all requests and clock steps.

use std::collections::BTreeMap;
use std::sync::Arc;

use lifecycle_core::{Memory, Planner};
use serde_json::{Map, Value, json};

use super::access::audit;
use super::access::session::Sessions;
use super::access::tenant::{Tenant, UidGenerator};
use super::api::call::Call;
use super::api::rate_limit::RateLimiter;
use super::api::reply::ApiError;
use super::clusters::cluster::Cluster;
use super::controllers::node::Node;
use super::gateways::account::Account;
use super::gateways::gateway;
use super::gateways::gateway::Gateway;
use super::objects::edge_host::EdgeHost;
use super::objects::object::Object;
use super::profiles::profile::Profile;
use super::rules::Rules;
use crate::maas::MachineSummary;

/// The complete state of the simulated Palette.
#[derive(Clone)]
pub(crate) struct State {
    /// The simulated time of the current request or step.
    pub(crate) now_ms: i64,
    pub(crate) started_ms: i64,
    /// The testbed's base URL, `http://127.0.0.1:PORT`.
    pub(crate) origin: Arc<str>,
    /// The CA certificate for `origin`, in PEM format.
    pub(crate) authority: Option<Arc<str>>,
    pub(crate) uids: UidGenerator,
    /// Generates request IDs. Separate from `uids`, so that reads do not change the UIDs of later objects.
    pub(crate) references: UidGenerator,
    pub(crate) tenant: Tenant,
    pub(crate) sessions: Sessions,
    pub(crate) gateways: Vec<Gateway>,
    pub(crate) profiles: Vec<Profile>,
    pub(crate) accounts: Vec<Account>,
    pub(crate) clusters: Vec<Cluster>,
    pub(crate) nodes: Vec<Node>,
    /// Edge hosts by UID.
    pub(crate) edge_hosts: BTreeMap<String, EdgeHost>,
    /// Objects that are only stored and returned.
    pub(crate) objects: Vec<Object>,
    /// Singleton objects, by path.
    pub(crate) documents: BTreeMap<String, Value>,
    /// The contents of registries that clients add: versions by pack or chart name, oldest first.
    pub(crate) added_packs: BTreeMap<String, Vec<String>>,
    /// The pack versions that imported profiles have added to the built-in registry.
    pub(crate) imported_packs: Vec<super::profiles::pack::Pack>,
    pub(crate) audits: Vec<audit::AuditRecord>,
    pub(crate) planner: Planner,
    pub(crate) memory: Memory,
    pub(crate) rules: Rules,
    pub(crate) limits: RateLimiter,
    /// When the next step is due.
    pub(crate) next_due_ms: Option<i64>,
}

impl State {
    /// Creates the initial state from the region's `machines`.
    pub(crate) fn new(
        seed: u64,
        now_ms: i64,
        origin: Arc<str>,
        planner: Planner,
        machines: &[MachineSummary],
    ) -> Self {
        let mut uids = UidGenerator::new(seed);
        let tenant = Tenant::new(&mut uids);
        let mut state = Self {
            now_ms,
            started_ms: now_ms,
            origin,
            authority: None,
            references: UidGenerator::new(!seed),
            sessions: Sessions::default(),
            gateways: Vec::new(),
            profiles: Profile::builtin_profiles(&mut uids),
            accounts: Vec::new(),
            clusters: Vec::new(),
            nodes: Vec::new(),
            edge_hosts: BTreeMap::new(),
            objects: Vec::new(),
            documents: BTreeMap::new(),
            added_packs: BTreeMap::new(),
            imported_packs: Vec::new(),
            audits: Vec::new(),
            planner,
            memory: Memory::default(),
            rules: Rules::default(),
            limits: RateLimiter::default(),
            next_due_ms: None,
            tenant,
            uids,
        };

        super::access::tenant::add_builtins(&mut state);
        gateway::add_builtins(&mut state, machines);
        state
    }

    /// Returns the current time in Palette's format.
    pub(crate) fn formatted_now(&self) -> String {
        format_time(self.now_ms)
    }

    /// Builds the `metadata` of a project or tenant resource.
    pub(crate) fn resource_metadata_json(
        &self,
        project: Option<&str>,
        name: &str,
        uid: &str,
        created_ms: i64,
        modified_ms: i64,
    ) -> Value {
        json!({
            "name": name, "uid": uid, "labels": {}, "annotations": self.tenant.scope_annotations(project),
            "creationTimestamp": format_time(created_ms), "lastModifiedTimestamp": format_time(modified_ms),
        })
    }

    /// Adds the labels and annotations that a user has given.
    pub(crate) fn add_labels_and_annotations(
        &self,
        metadata: &mut Value,
        given: &Map<String, Value>,
    ) {
        if let Some(labels) = given.get("labels") {
            metadata["labels"] = labels.clone();
        }
        if let Some(annotations) = given.get("annotations") {
            super::objects::object::merge_objects(&mut metadata["annotations"], annotations);
        }
    }

    /// Whether a resource is visible in the request's scope. `project` is `None` for a tenant resource, which may be
    /// shared with all projects.
    pub(crate) fn is_in_scope(&self, call: &Call, project: Option<&str>, is_shared: bool) -> bool {
        project == call.project.as_deref() || project.is_none() && is_shared
    }

    /// Returns the name of the resource with this UID.
    pub(crate) fn resource_name(&self, uid: &str) -> Option<String> {
        let objects = self
            .objects
            .iter()
            .map(|object| (&object.uid, object.name()));
        let clusters = self
            .clusters
            .iter()
            .map(|cluster| (&cluster.uid, cluster.name.as_str()));
        let profiles = self
            .profiles
            .iter()
            .map(|profile| (&profile.uid, profile.name.as_str()));
        let accounts = self
            .accounts
            .iter()
            .map(|account| (&account.uid, account.name.as_str()));
        let mut all = objects.chain(clusters).chain(profiles).chain(accounts);
        all.find(|(known, _)| *known == uid)
            .map(|(_, name)| name.to_owned())
    }

    /// Returns a resource's project, or `Some(None)` for tenant scope. Returns `None` if no scoped resource has this
    /// UID.
    pub(crate) fn owning_project(&self, uid: &str) -> Option<Option<&str>> {
        let clusters = self.clusters.iter().filter(|cluster| !cluster.is_gateway);
        let clusters = clusters.flat_map(|cluster| {
            [
                (&cluster.uid, &cluster.project),
                (&cluster.config_uid, &cluster.project),
            ]
        });
        let profiles = self
            .profiles
            .iter()
            .map(|profile| (&profile.uid, &profile.project));
        let accounts = self
            .accounts
            .iter()
            .map(|account| (&account.uid, &account.project));
        let objects = self
            .objects
            .iter()
            .filter(|object| object.belongs_to_projects());
        let objects = objects.map(|object| (&object.uid, &object.project));
        let mut all = clusters.chain(profiles).chain(accounts).chain(objects);
        all.find(|(known, _)| *known == uid)
            .map(|(_, project)| project.as_deref())
    }

    pub(crate) fn cluster(&self, uid: &str) -> Result<&Cluster, ApiError> {
        let found = self.clusters.iter().find(|cluster| cluster.uid == uid);
        found.ok_or_else(|| ApiError::not_found("spectrocluster", uid))
    }

    pub(crate) fn cluster_mut(&mut self, uid: &str) -> Result<&mut Cluster, ApiError> {
        let found = self.clusters.iter_mut().find(|cluster| cluster.uid == uid);
        found.ok_or_else(|| ApiError::not_found("spectrocluster", uid))
    }

    /// The cluster that has this cloud config.
    pub(crate) fn cluster_of_config(&self, config_uid: &str) -> Result<&Cluster, ApiError> {
        let found = self
            .clusters
            .iter()
            .find(|cluster| cluster.config_uid == config_uid);
        found.ok_or_else(|| ApiError::not_found("cloudconfig", config_uid))
    }

    pub(crate) fn profile(&self, uid: &str) -> Result<&Profile, ApiError> {
        let found = self.profiles.iter().find(|profile| profile.uid == uid);
        found.ok_or_else(|| ApiError::not_found("clusterprofile", uid))
    }

    pub(crate) fn account(&self, uid: &str) -> Result<&Account, ApiError> {
        let found = self.accounts.iter().find(|account| account.uid == uid);
        found.ok_or_else(|| ApiError::not_found("cloudaccount", uid))
    }
}

/// Formats a Unix time in milliseconds as Palette does: UTC with millisecond precision.
pub(crate) fn format_time(ms: i64) -> String {
    let at = jiff::Timestamp::from_millisecond(ms).unwrap_or(jiff::Timestamp::MAX);
    format!("{at:.3}")
}

/// Returns a JSON string field, or an empty string if it is missing.
pub(crate) fn string_field<'v>(value: &'v Value, name: &str) -> &'v str {
    value[name].as_str().unwrap_or_default()
}

/// Returns the elements of a JSON array, or an empty slice for other types.
pub(crate) fn array_items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Returns an FNV-1a hash, which is stable across runs.
pub(crate) fn digest(content: &str) -> String {
    let hash = content
        .bytes()
        .fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3)
        });
    format!("{hash:016x}")
}
