//! Private cloud gateways (`overlords` in the Palette API): pairing, configuration, their own cluster, and deletion.

use lifecycle_core::Tri;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::account;
use crate::maas::{MachineSummary, Region};
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::clusters::cluster::Cluster;
use crate::palette::clusters::cluster_profile;
use crate::palette::clusters::pool::Pool;
use crate::palette::controllers::node::Node;
use crate::palette::objects::object::merge_objects;
use crate::palette::profiles::profile;
use crate::palette::profiles::profile::Profile;
use crate::palette::rules::{GatewayResize, Rules};
use crate::palette::state::{State, string_field};

/// The state of the simulated gateway. Cluster creation and deletion wait while the gateway is not running.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum GatewayState {
    /// The gateway is running normally.
    #[default]
    Running,
    /// The gateway is upgrading to a new version.
    Upgrading,
    /// The gateway is stopped and does not respond.
    Stopped,
}

/// A gateway.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gateway {
    pub(crate) uid: String,
    pub(crate) name: String,
    pub(crate) metadata: Map<String, Value>,
    /// The code with which it was paired.
    pairing_code: String,
    /// When the gateway registers. `i64::MAX` until its manifest is applied.
    registers_ms: i64,
    /// The gateway's default cloud account.
    pub(crate) account_uid: String,
    /// The gateway's own cluster. Empty until the gateway is configured.
    pub(crate) cluster_uid: String,
    /// The state that a test has injected, and when it expires.
    pub(crate) injected: GatewayState,
    pub(crate) injected_until_ms: Option<i64>,
}

impl Gateway {
    /// Whether it is part of the simulator's initial state.
    pub(crate) fn is_builtin(&self) -> bool {
        self.pairing_code.is_empty()
    }
}

/// The name of the built-in gateway.
pub(crate) const BUILTIN_NAME: &str = "maas-gateway";
/// The node pool of a gateway's cluster.
const POOL_NAME: &str = "control-plane";
/// The recorded machine on which the first gateway runs.
const BUILTIN_HOSTNAME: &str = "static-deployed-admin";
/// Time from applying the manifest until the gateway registers.
const REGISTRATION_MS: i64 = 30_000;
/// See [`Rules::delays_gateway_cluster`].
const CLUSTER_UID_DELAY_MS: i64 = 120_000;

/// Adds the built-in gateway, with its account and single-node cluster.
pub(crate) fn add_builtins(state: &mut State, machines: &[MachineSummary]) {
    let uid = state.uids.next();
    let cluster_uid = state.uids.next();
    let account_uid = account::create_default(state, &uid, BUILTIN_NAME);
    state.gateways.push(Gateway {
        uid: uid.clone(),
        name: BUILTIN_NAME.to_owned(),
        account_uid: account_uid.clone(),
        cluster_uid: cluster_uid.clone(),
        ..Gateway::default()
    });

    let host = machines
        .iter()
        .find(|machine| machine.hostname == BUILTIN_HOSTNAME);
    // The other zones of its resource pool have arm64 machines, which Palette could choose for an upgrade.
    let config = json!({
        "size": 1, "clusterConfig": {"domain": "maas"},
        "machineConfig": {"resourcePool": host.map_or("default", |host| host.pool.as_str()), "azs": ["zone-a"]},
    });
    let Ok(mut cluster) = build_gateway_cluster(state, &uid, &config) else {
        return;
    };

    let long_ago = state.started_ms - 86_400_000;
    cluster.uid.clone_from(&cluster_uid);
    cluster.account_uid = account_uid;
    cluster.created_ms = long_ago;
    cluster.provisioned_ms = Some(long_ago);
    cluster.is_started = true;
    cluster.is_initialized = true;
    cluster.is_dormant = true;

    if let Some(host) = host {
        let spec = cluster.pools[0].to_pool_spec(&cluster);
        state.nodes.push(Node {
            uid: state.uids.next(),
            cluster: cluster_uid,
            pool: POOL_NAME.to_owned(),
            id: "gateway-0".to_owned(),
            is_control_plane: true,
            system_id: host.system_id.clone(),
            hostname: host.hostname.clone(),
            zone: host.zone.clone(),
            addresses: host.ip_addresses.clone(),
            revision: Some(spec.revision),
            k8s_version: spec.k8s_version,
            inplace_revision: spec.inplace_revision,
            created_ms: long_ago,
            joined_ms: Some(long_ago),
            deployed_ms: Some(long_ago),
            is_init: true,
            has_object: true,
            is_attached: true,
            needs_annotations: true,
            ready: Tri::True,
            ready_since_ms: Some(long_ago),
            member: Some(
                crate::palette::controllers::node::EtcdMembership::initial_member(&host.system_id),
            ),
            machine_status: host.status.clone(),
            machine_status_since_ms: long_ago,
            ..Node::default()
        });
    }

    state.clusters.push(cluster);
}

/// Sets the swap size of the built-in gateway's machine to 0, as the provider does for every node.
pub(crate) fn disable_builtin_swap(state: &State, region: &crate::maas::Region) {
    for node in &state.nodes {
        if let Err(error) = region.disable_swap(&node.system_id) {
            tracing::debug!(%error, "a gateway's machine changed unexpectedly");
        }
    }
}

/// Builds the gateway's own cluster from a `v1OverlordMaasCloudConfig`.
fn build_gateway_cluster(
    state: &mut State,
    gateway: &str,
    config: &Value,
) -> Result<Cluster, ApiError> {
    let size = config["size"].as_i64().unwrap_or(1);
    if ![1, 3].contains(&size) {
        return Err(ApiError::invalid(format!(
            "size: a gateway must have 1 or 3 nodes, not {size}"
        )));
    }
    if string_field(&config["clusterConfig"], "domain").is_empty() {
        return Err(ApiError::invalid("clusterConfig.domain: must not be empty"));
    }

    let pool = Pool::from_request_json(&gateway_pool_json(config, size), "", state.rules)?;
    let wanted = &config["clusterProfiles"][0];
    let mut profile = state.gateway_profile()?.clone();
    if !wanted.is_null() {
        let named = json!({"uid": profile.uid, "packValues": wanted["packValues"], "variables": wanted["variables"]});
        profile = cluster_profile::resolve_profile(state, &named, "clusterProfiles[0]")?;
    }

    let name = state.gateway(gateway)?.name.clone();
    Ok(Cluster {
        uid: state.uids.next(),
        config_uid: state.uids.next(),
        name,
        account_uid: state.gateway(gateway)?.account_uid.clone(),
        gateway_uid: Some(gateway.to_owned()),
        is_gateway: true,
        cloud_config: config["clusterConfig"].clone(),
        cluster_config: config["clusterSettings"].clone(),
        pools: vec![pool],
        profiles: vec![profile],
        created_ms: state.now_ms,
        modified_ms: state.now_ms,
        ..Cluster::default()
    })
}

/// Builds the pool of a gateway's cluster, in the format of a cluster request.
fn gateway_pool_json(config: &Value, size: i64) -> Value {
    let machine = &config["machineConfig"];
    let mut instance = json!({"minCPU": 4, "minMemInMB": 8192});
    merge_objects(&mut instance, &machine["instanceType"]);
    json!({
        "poolConfig": {
            "name": POOL_NAME, "size": size, "isControlPlane": true, "labels": ["control-plane"], "useControlPlaneAsWorker": true,
        },
        "cloudConfig": {
            "azs": machine["azs"], "resourcePool": machine["resourcePool"], "instanceType": instance, "tags": [],
            "network": machine["network"],
        },
    })
}

impl State {
    /// Finds a registered gateway by UID.
    pub(crate) fn gateway(&self, uid: &str) -> Result<&Gateway, ApiError> {
        let found = self.gateways.iter().find(|gateway| gateway.uid == uid);
        found
            .filter(|gateway| gateway.registers_ms <= self.now_ms)
            .ok_or_else(|| ApiError::not_found("overlord", uid))
    }

    fn gateway_mut(&mut self, uid: &str) -> Result<&mut Gateway, ApiError> {
        self.gateway(uid)?;
        let found = self.gateways.iter_mut().find(|gateway| gateway.uid == uid);
        found.ok_or_else(|| ApiError::not_found("overlord", uid))
    }

    /// Returns the read-only system profile for gateways.
    pub(crate) fn gateway_profile(&self) -> Result<&Profile, ApiError> {
        let found = self
            .profiles
            .iter()
            .find(|profile| profile.name == profile::GATEWAY_PROFILE_NAME);
        found.ok_or_else(|| ApiError::not_found("clusterprofile", profile::GATEWAY_PROFILE_NAME))
    }

    /// Returns the state that the gateway reports.
    pub(crate) fn gateway_state_name(&self, gateway: &Gateway) -> &'static str {
        let is_over = gateway
            .injected_until_ms
            .is_some_and(|at| at <= self.now_ms);
        match gateway.injected {
            GatewayState::Upgrading if !is_over => return "Upgrading",
            GatewayState::Stopped if !is_over => return "Error",
            _ => {}
        }
        let Ok(cluster) = self.cluster(&gateway.cluster_uid) else {
            return "Pending";
        };
        match cluster.state() {
            "Running" if self.has_outdated_nodes(cluster) => "Upgrading",
            word => word,
        }
    }

    /// Whether a cluster has nodes that are to be replaced.
    fn has_outdated_nodes(&self, cluster: &Cluster) -> bool {
        let wanted: Vec<_> = cluster
            .pools
            .iter()
            .map(|pool| pool.to_pool_spec(cluster).revision)
            .collect();
        let mut nodes = self.nodes.iter().filter(|node| node.cluster == cluster.uid);
        nodes.any(|node| {
            node.revision
                .as_ref()
                .is_some_and(|revision| !wanted.contains(revision))
        })
    }

    /// Whether the gateway is running. `true` without a gateway, because Palette then connects directly.
    pub(crate) fn is_gateway_running(&self, uid: Option<&str>) -> bool {
        uid.is_none_or(|uid| {
            self.gateway(uid)
                .is_ok_and(|gateway| self.gateway_state_name(gateway) == "Running")
        })
    }

    /// Fails if the request needs a gateway that is not running.
    pub(crate) fn ensure_gateway_running(&self, uid: Option<&str>) -> Result<(), ApiError> {
        let Some(uid) = uid else { return Ok(()) };
        let gateway = self.gateway(uid)?;
        if self.is_gateway_running(Some(uid)) {
            return Ok(());
        }
        let message = format!(
            "no subscriber found for private gateway '{}' (state {})",
            gateway.name,
            self.gateway_state_name(gateway)
        );
        Err(ApiError::new(500, "OperationFailed", message))
    }

    /// Returns the names of the clusters that use a gateway.
    fn clusters_using_gateway(&self, uid: &str) -> Vec<String> {
        let clusters = self.clusters.iter().filter(|cluster| {
            !cluster.is_gateway
                && !cluster.is_deleted()
                && cluster.gateway_uid.as_deref() == Some(uid)
        });
        clusters
            .map(|cluster| format!("cluster '{}'", cluster.name))
            .collect()
    }

    /// Registers the gateway that the manifest belongs to. Returns whether that gateway exists.
    pub(crate) fn register_gateway(&mut self, manifest: &str) -> bool {
        let now_ms = self.now_ms;
        let found = self.gateways.iter_mut().find(|gateway| {
            !gateway.pairing_code.is_empty() && manifest.contains(&gateway.pairing_code)
        });
        if let Some(gateway) = found {
            gateway.registers_ms = gateway.registers_ms.min(now_ms);
            return true;
        }
        false
    }

    /// Publishes a new revision of the gateway profile.
    pub(crate) fn offer_gateway_upgrade(&mut self) {
        let profiles = self.profiles.iter_mut();
        for profile in profiles.filter(|profile| profile.name == profile::GATEWAY_PROFILE_NAME) {
            profile.upgrade_kubernetes();
        }
    }

    fn gateway_json(&self, gateway: &Gateway) -> Value {
        let word = self.gateway_state_name(gateway);
        let is_running = word == "Running";
        let health = if word == "Error" {
            "UnHealthy"
        } else {
            "Healthy"
        };

        let created_ms = gateway.registers_ms.max(self.started_ms);
        let mut metadata =
            self.resource_metadata_json(None, &gateway.name, &gateway.uid, created_ms, created_ms);
        self.add_labels_and_annotations(&mut metadata, &gateway.metadata);

        let has_update = self
            .cluster(&gateway.cluster_uid)
            .is_ok_and(|cluster| !self.republished_profiles(cluster).is_empty());
        let pools = self
            .objects_of_kind("ippool")
            .filter(|pool| pool.parent == gateway.uid);
        let pools: Vec<Value> = pools
            .map(|pool| super::ip_pool::ip_pool_json(self, pool))
            .collect();

        let is_cluster_hidden = self.rules.delays_gateway_cluster
            && self
                .cluster(&gateway.cluster_uid)
                .is_ok_and(|cluster| self.now_ms < cluster.created_ms + CLUSTER_UID_DELAY_MS);
        let cluster_uid = if is_cluster_hidden {
            ""
        } else {
            &gateway.cluster_uid
        };
        let is_ready = is_running && !self.rules.omits_gateway_ready;

        json!({
            "kind": "overlord", "metadata": metadata,
            "spec": {
                "cloudAccountUid": gateway.account_uid, "ipAddress": "", "ipPools": pools, "isSelfHosted": false, "isSystem": false,
                "spectroClusterUid": cluster_uid, "tenantUid": self.tenant.uid,
            },
            "status": {
                "health": {"agentVersion": crate::palette::VERSION, "conditions": [], "lastHeartBeatTimestamp": self.formatted_now(), "state": health},
                "isActive": is_running, "isReady": is_ready, "kubectlCommands": [],
                "notifications": {"isAvailable": has_update, "isTemplateVariableResolutionPending": false},
                "state": word,
            },
        })
    }

    fn gateways_json(&self) -> Vec<Value> {
        let registered = self
            .gateways
            .iter()
            .filter(|gateway| gateway.registers_ms <= self.now_ms);
        registered
            .map(|gateway| self.gateway_json(gateway))
            .collect()
    }
}

/// Handles `GET /v1/overlords`.
pub(crate) fn list(state: &State, call: &Call) -> HandlerResult {
    let mut all = state.gateways_json();
    let name = call.query_param("name").filter(|name| !name.is_empty());
    all.retain(|gateway| name.is_none_or(|name| gateway["metadata"]["name"] == name));
    Ok(Reply::ok(json!({"items": all})))
}

/// Handles `POST /v1/dashboard/pcgs/search`.
pub(crate) fn search(state: &State, call: &Call) -> HandlerResult {
    Ok(Reply::ok(call.paginate(state.gateways_json())?))
}

/// Handles `GET /v1/overlords/{uid}`.
pub(crate) fn get_gateway(state: &State, call: &Call) -> HandlerResult {
    Ok(Reply::ok(
        state.gateway_json(state.gateway(call.path_param("uid"))?),
    ))
}

/// Handles `GET /v1/overlords/pairing/code`.
pub(crate) fn create_pairing_code(state: &mut State, call: &Call) -> HandlerResult {
    let cloud = call.query_param("cloudType").unwrap_or("maas");
    if cloud != "maas" {
        return Err(ApiError::invalid(format!(
            "cloudType: gateways for '{cloud}' are not simulated, only for 'maas'"
        )));
    }
    let code = state.uids.random_string(32);
    state.gateways.push(Gateway {
        uid: state.uids.next(),
        name: format!("maas-{}", code[..6].to_lowercase()),
        pairing_code: code.clone(),
        registers_ms: i64::MAX,
        ..Gateway::default()
    });
    Ok(Reply::ok(json!({"pairingCode": code})))
}

/// Handles `GET /v1/overlords/maas/manifest`.
pub(crate) fn download_manifest(state: &mut State, call: &Call) -> HandlerResult {
    let code = call.query_param("pairingCode").unwrap_or_default();
    let origin = state.origin.clone();
    let now_ms = state.now_ms;
    let is_applied = state.rules.applies_manifests;
    let mut template = include_str!("gateway-manifest.yaml").to_owned();
    if state.rules.omits_manifest_uid {
        template = template.replace("  overlordUid: @uid\n", "");
    }

    let mut gateways = state.gateways.iter_mut();
    let gateway = gateways
        .find(|gateway| !code.is_empty() && gateway.pairing_code == code)
        .ok_or_else(|| ApiError::new(404, "ResourceNotFound", "The pairing code is not known"))?;
    if is_applied {
        gateway.registers_ms = gateway.registers_ms.min(now_ms + REGISTRATION_MS);
    }
    let manifest = template
        .replace("@origin", &origin)
        .replace("@uid", &gateway.uid)
        .replace("@code", code);
    Ok(Reply::ok(json!({"manifest": manifest})))
}

/// Handles `POST /v1/overlords/maas/{uid}/account/validate`.
pub(crate) fn validate_account(state: &mut State, region: &Region, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let gateway = state.gateway(uid)?;
    // During setup, the gateway reaches MAAS from the installer's host.
    if !gateway.cluster_uid.is_empty() {
        state.ensure_gateway_running(Some(uid))?;
    }
    check_account(state, region, &call.body["account"])?;
    Ok(Reply::no_content())
}

fn check_account(state: &mut State, region: &Region, account: &Value) -> Result<String, ApiError> {
    if account.is_null() {
        return Err(ApiError::invalid("account: is required"));
    }
    let endpoint = string_field(account, "apiEndpoint");
    let key = string_field(account, "apiKey");
    account::verify_maas_api_key(state, region, endpoint, key)
}

/// `POST` and `PUT /v1/overlords/maas/{uid}/account`: sets the gateway's own account. A shared account is visible in
/// every project.
pub(crate) fn set_account(state: &mut State, region: &Region, call: &Call) -> HandlerResult {
    let gateway = state.gateway(call.path_param("uid"))?.clone();
    let user = check_account(state, region, &call.body["account"])?;
    let is_new = call.operation.method == "POST";
    match (is_new, state.account(&gateway.account_uid).is_ok()) {
        (true, true) => {
            let message = format!(
                "Private gateway '{}' already has a cloud account",
                gateway.name
            );
            return Err(ApiError::new(409, "CloudAccountAlreadyExists", message));
        }
        (false, false) => return Err(ApiError::not_found("cloudaccount", &gateway.uid)),
        _ => {}
    }

    let mut account_uid = gateway.account_uid.clone();
    if is_new {
        let name = match string_field(&call.body, "name") {
            "" => gateway.name.clone(),
            name => name.to_owned(),
        };
        let is_taken = |other: &Gateway| other.uid != gateway.uid && other.name == name;
        if state.gateways.iter().any(is_taken) {
            let message = format!("Private gateway with name '{name}' already exists");
            return Err(ApiError::new(409, "OverlordAlreadyExists", message));
        }
        account_uid = account::create_default(state, &gateway.uid, &name);
        let keeps_name = state.rules.keeps_gateway_name;
        let gateway = state.gateway_mut(&gateway.uid)?;
        gateway.account_uid.clone_from(&account_uid);
        if !keeps_name {
            gateway.name = name;
        }
    }

    let is_shared = call.body["shareWithProjects"] == true;
    let accounts = state.accounts.iter_mut();
    for account in accounts.filter(|account| account.uid == account_uid) {
        account.set_credentials(&call.body["account"], &user);
        account.is_shared = is_shared;
    }

    Ok(if is_new {
        Reply::created(&account_uid)
    } else {
        Reply::no_content()
    })
}

/// Handles `GET /v1/overlords/maas/{uid}/clusterprofile`.
pub(crate) fn get_cluster_profile(state: &State, call: &Call) -> HandlerResult {
    state.gateway(call.path_param("uid"))?;
    Ok(Reply::ok(state.gateway_profile()?.to_json(state)))
}

/// `POST` and `PUT /v1/overlords/maas/{uid}/cloudconfig`: builds the gateway's cluster, or resizes it.
pub(crate) fn set_cloud_config(state: &mut State, call: &Call) -> HandlerResult {
    let gateway = state.gateway(call.path_param("uid"))?.clone();
    state.account(&gateway.account_uid).map_err(|_| {
        let message = format!(
            "Private gateway '{}' has no cloud account yet",
            gateway.name
        );
        ApiError::forbidden_by_rule("InvalidOverlord", message)
    })?;

    let mut fresh = build_gateway_cluster(state, &gateway.uid, &call.body)?;
    let known = state.cluster(&gateway.cluster_uid);
    let known = known
        .ok()
        .filter(|cluster| cluster.terminating_since_ms().is_none());
    if let Some(known) = known {
        if call.operation.method == "POST" {
            let message = format!("Private gateway '{}' is already configured", gateway.name);
            return Err(ApiError::new(
                409,
                "OverlordCloudConfigAlreadyExists",
                message,
            ));
        }
        let uid = known.uid.clone();
        if state.rules.gateway_resize == GatewayResize::NodePool {
            return Err(ApiError::forbidden_by_rule(
                "OperationForbidden",
                "To resize a running gateway, update its node pool",
            ));
        }
        let pool = fresh.pools.remove(0);
        check_resize(&state.rules, known, &pool)?;

        let now_ms = state.now_ms;
        let cluster = state.cluster_mut(&uid)?;
        cluster.pools = vec![pool];
        cluster.modified_ms = now_ms;
        cluster.is_dormant = false;
        return Ok(Reply::no_content());
    }

    let uid = fresh.uid.clone();
    fresh.record_event(
        state.now_ms,
        "Normal",
        "ClusterCreated",
        format!(
            "the cluster of private gateway '{}' was created",
            gateway.name
        ),
    );
    state.clusters.push(fresh);
    state
        .gateway_mut(&gateway.uid)?
        .cluster_uid
        .clone_from(&uid);
    Ok(match call.operation.method {
        "POST" => Reply::created(&uid),
        _ => Reply::no_content(),
    })
}

/// Rejects an unsupported gateway size or scale-down.
pub(crate) fn check_resize(rules: &Rules, cluster: &Cluster, fresh: &Pool) -> Result<(), ApiError> {
    let old = cluster.pools.first().map_or(0, |pool| pool.size);
    if ![1, 3].contains(&fresh.size) {
        return Err(ApiError::invalid(format!(
            "size: a gateway must have 1 or 3 nodes, not {}",
            fresh.size
        )));
    }
    if fresh.size < old && !rules.gateways_shrink {
        return Err(ApiError::forbidden_by_rule(
            "OperationForbidden",
            "A gateway cannot be scaled down from 3 nodes to 1; delete and reinstall it",
        ));
    }
    Ok(())
}

/// Handles `PUT /v1/overlords/{uid}/metadata`.
pub(crate) fn update_metadata(state: &mut State, call: &Call) -> HandlerResult {
    let given = &call.body["metadata"];
    let name = string_field(given, "name");
    let is_taken = |other: &Gateway| other.uid != call.path_param("uid") && other.name == name;
    if state.gateways.iter().any(is_taken) {
        let message = format!("Private gateway with name '{name}' already exists");
        return Err(ApiError::new(409, "OverlordAlreadyExists", message));
    }
    let gateway = state.gateway_mut(call.path_param("uid"))?;
    if !name.is_empty() {
        name.clone_into(&mut gateway.name);
    }
    gateway.metadata = given.as_object().cloned().unwrap_or_default();
    Ok(Reply::no_content())
}

/// Fails if clusters still use the gateway.
fn ensure_unused(state: &State, gateway: &Gateway) -> Result<(), ApiError> {
    let users = state.clusters_using_gateway(&gateway.uid);
    if users.is_empty() || !state.rules.guards_gateways {
        return Ok(());
    }
    Err(ApiError::in_use("Private gateway", &gateway.name, &users))
}

/// Deletes the gateway's default account, unless a cluster uses it.
fn delete_unused_account(state: &mut State, uid: &str) {
    let mut clusters = state.clusters.iter();
    if !clusters
        .any(|cluster| !cluster.is_deleted() && !cluster.is_gateway && cluster.account_uid == uid)
    {
        state.accounts.retain(|account| account.uid != uid);
    }
}

/// `PUT /v1/overlords/{uid}/reset`: releases the gateway's resources, so that it can be configured again.
pub(crate) fn reset(state: &mut State, call: &Call) -> HandlerResult {
    let gateway = state.gateway(call.path_param("uid"))?.clone();
    ensure_unused(state, &gateway)?;
    if !state.rules.reset_keeps_cluster {
        let now_ms = state.now_ms;
        if let Ok(cluster) = state.cluster_mut(&gateway.cluster_uid) {
            cluster.is_dormant = false;
            cluster.request_deletion(now_ms);
        }
        state.gateway_mut(&gateway.uid)?.cluster_uid.clear();
    }
    Ok(Reply::ok(
        json!({"msg": format!("private gateway '{}' is reset", gateway.name)}),
    ))
}

/// `DELETE /v1/overlords/{uid}`: deletes the gateway without releasing its machines in MAAS.
pub(crate) fn delete(state: &mut State, call: &Call) -> HandlerResult {
    let gateway = state.gateway(call.path_param("uid"))?.clone();
    ensure_unused(state, &gateway)?;
    state
        .clusters
        .retain(|cluster| cluster.uid != gateway.cluster_uid);
    state
        .nodes
        .retain(|node| node.cluster != gateway.cluster_uid);
    state.gateways.retain(|known| known.uid != gateway.uid);
    state
        .objects
        .retain(|object| object.kind_name != "ippool" || object.parent != gateway.uid);
    delete_unused_account(state, &gateway.account_uid);
    let message = format!(
        "private gateway '{}' is deleted; its machines stay in MAAS",
        gateway.name
    );
    Ok(Reply::ok(json!({"msg": message})))
}

/// Handles `POST /v1/overlords/migrate`.
pub(crate) fn migrate(state: &mut State, call: &Call) -> HandlerResult {
    let source = string_field(&call.body, "sourceUid");
    let target = string_field(&call.body, "targetUid");
    if source == target {
        return Err(ApiError::invalid("targetUid: must differ from sourceUid"));
    }
    state.ensure_gateway_running(Some(source))?;
    state.ensure_gateway_running(Some(target))?;
    for cluster in state
        .clusters
        .iter_mut()
        .filter(|cluster| !cluster.is_gateway)
    {
        if cluster.gateway_uid.as_deref() == Some(source) {
            cluster.gateway_uid = Some(target.to_owned());
        }
    }
    for account in &mut state.accounts {
        account.migrate_gateway(source, target);
    }
    Ok(Reply::no_content())
}
