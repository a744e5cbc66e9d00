//! Machine pools and the cloud config that holds them.

use lifecycle_core::spec::reserved_for;
use lifecycle_core::{Pct, PoolRole, PoolSpec, Strategy, Taint, Version};
use serde_json::{Map, Value, json};

use super::cluster::Cluster;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::controllers::health_check::HealthCheck;
use crate::palette::controllers::node::Node;
use crate::palette::controllers::repave::ConfigPart;
use crate::palette::gateways::gateway;
use crate::palette::objects::edge_host;
use crate::palette::profiles::profile::Profile;
use crate::palette::rules::{ADDED_LABEL, DiskSize, GatewayResize, Rules};
use crate::palette::state::{State, array_items, digest, string_field};

/// A machine pool as the client sent it: `v1MachinePoolConfigEntity` and `v1MaasMachinePoolCloudConfigEntity`.
#[derive(Clone, Debug)]
pub(crate) struct Pool {
    pub(crate) name: String,
    pub(crate) size: u32,
    pub(crate) is_control_plane: bool,
    config: Value,
    cloud: Value,
    /// The node revision and Kubernetes version that the pool keeps while it skips upgrades.
    held: Option<(String, Option<Version>)>,
    /// The rules at the last request, which say what is part of the node revision.
    rules: Rules,
}

impl Pool {
    /// Parses a pool from a request. `place` is the field path for errors.
    pub(crate) fn from_request_json(
        body: &Value,
        place: &str,
        rules: Rules,
    ) -> Result<Self, ApiError> {
        let config = &body["poolConfig"];
        let cloud = &body["cloudConfig"];
        let wrong = |message: String| {
            ApiError::new(400, "InvalidMachinePoolConfig", format!("{place}{message}"))
        };

        if config.is_null() {
            return Err(wrong("poolConfig: is required".to_owned()));
        }
        let name = string_field(config, "name");
        if !lifecycle_core::is_id(name) {
            return Err(wrong(format!(
                "poolConfig.name: '{name}' must contain only lowercase letters, digits and '-'"
            )));
        }

        let is_control_plane = config["isControlPlane"] == true;
        let size = u32::try_from(config["size"].as_i64().unwrap_or(-1))
            .map_err(|_| wrong("poolConfig.size: must not be negative".to_owned()))?;
        if is_control_plane && size % 2 == 0 {
            return Err(wrong(format!(
                "poolConfig.size: control plane pool '{name}' cannot have {size} nodes: replicas cannot be an even number when etcd is stacked"
            )));
        }

        let label = if is_control_plane {
            "control-plane"
        } else {
            "worker"
        };
        if !array_items(&config["labels"])
            .iter()
            .any(|known| known == label)
        {
            return Err(wrong(format!("poolConfig.labels: must contain '{label}'")));
        }
        if is_control_plane && config["nodeRepaveInterval"].as_i64().unwrap_or(0) != 0 {
            return Err(wrong(
                "poolConfig.nodeRepaveInterval: is for worker pools only".to_owned(),
            ));
        }

        let mut pool = Self {
            name: name.to_owned(),
            size,
            is_control_plane,
            config: config.clone(),
            cloud: cloud.clone(),
            held: None,
            rules,
        };

        let strategy = pool.strategy().map_err(wrong)?;
        if is_control_plane && strategy == Strategy::ContractFirst && size < 3 {
            return Err(wrong(
                "poolConfig.updateStrategy: scale-in needs at least 3 control plane nodes"
                    .to_owned(),
            ));
        }
        if is_control_plane && matches!(strategy, Strategy::Custom { .. }) {
            return Err(wrong(
                "poolConfig.updateStrategy: OverrideScaling is for worker pools only".to_owned(),
            ));
        }

        let bound = |name: &str| config[name].as_i64().filter(|bound| *bound > 0);
        if let (Some(least), Some(most)) = (bound("minSize"), bound("maxSize"))
            && !(least..=most).contains(&i64::from(size))
        {
            return Err(wrong(format!(
                "poolConfig.size: {size} must be between minSize {least} and maxSize {most}"
            )));
        }
        if rules.rejects_empty_pools && size == 0 && pool.autoscaling_bounds().is_none() {
            return Err(wrong("poolConfig.size: must be positive".to_owned()));
        }
        if pool.instance_type_field("minCPU") == 0 && pool.edge_hosts().is_empty() {
            return Err(ApiError::new(
                400,
                "MachinePoolWithMinCpuRequired",
                format!("{place}cloudConfig.instanceType.minCPU: must be at least 1"),
            ));
        }

        pool.apply_storage_rules(rules);
        Ok(pool)
    }

    fn apply_storage_rules(&mut self, rules: Rules) {
        if let Some(instance) = self
            .cloud
            .get_mut("instanceType")
            .and_then(Value::as_object_mut)
        {
            match rules.disk_size {
                DiskSize::Keep => {}
                DiskSize::Drop => drop(instance.remove("minDiskSizeInGB")),
                DiskSize::Default => {
                    instance.entry("minDiskSizeInGB").or_insert(60.into());
                }
            }
        }
        if rules.stores_fixed_bounds && self.autoscaling_bounds().is_none() {
            self.config["minSize"] = self.size.into();
            self.config["maxSize"] = self.size.into();
        }
        if rules.adds_labels {
            self.config["additionalLabels"][ADDED_LABEL.0] = ADDED_LABEL.1.into();
        }
    }

    fn autoscaling_bounds(&self) -> Option<(u32, u32)> {
        let bound =
            |name: &str| u32::try_from(self.config[name].as_u64().unwrap_or(0)).unwrap_or(0);
        Some((bound("minSize"), bound("maxSize"))).filter(|(min, max)| min < max)
    }

    /// Returns the size that responses show.
    fn reported_size(&self, rules: Rules) -> u32 {
        let bounds = self
            .autoscaling_bounds()
            .filter(|_| rules.autoscaled_size_stays);
        bounds.map_or(self.size, |(min, _)| min)
    }

    /// Keeps the autoscaler's number of nodes if the request repeats the reported size. Any other size stands for a
    /// decision of the autoscaler.
    fn keep_autoscaled_size(&mut self, old: &Self, rules: Rules) {
        if let Some((min, max)) = self.autoscaling_bounds()
            && self.size == old.reported_size(rules).clamp(min, max)
        {
            self.size = old.size.clamp(min, max);
            self.config["size"] = self.size.into();
        }
    }

    /// Returns the Kubernetes version of a pool that has skipped an upgrade.
    pub(crate) fn held_version(&self) -> Option<Version> {
        self.held.as_ref()?.1
    }

    /// Rejects a new pool of MAAS machines without zones, if the rules require them.
    pub(crate) fn check_zones(&self, rules: Rules) -> Result<(), ApiError> {
        let has_zones = !array_items(&self.cloud["azs"]).is_empty();
        if has_zones || !rules.requires_zones || !self.edge_hosts().is_empty() {
            return Ok(());
        }
        let message = format!(
            "cloudConfig.azs: machine pool '{}' needs an availability zone",
            self.name
        );
        Err(ApiError::new(400, "InvalidMachinePoolConfig", message))
    }

    fn strategy(&self) -> Result<Strategy, String> {
        let strategy = &self.config["updateStrategy"];
        match string_field(strategy, "type") {
            "RollingUpdateScaleIn" => Ok(Strategy::ContractFirst),
            "OverrideScaling" => {
                let part = |name: &str| {
                    let value: Pct = string_field(strategy, name).parse().map_err(|_| {
                        format!(
                            "poolConfig.updateStrategy.{name}: must be a number or a percentage"
                        )
                    })?;
                    Ok::<_, String>(value)
                };
                let max_surge = part("maxSurge")?;
                let max_unavailable = part("maxUnavailable")?;
                if max_surge.is_zero() && max_unavailable.is_zero() {
                    return Err(
                        "poolConfig.updateStrategy: maxSurge and maxUnavailable cannot both be 0"
                            .to_owned(),
                    );
                }
                Ok(Strategy::Custom {
                    max_surge,
                    max_unavailable,
                })
            }
            _ => Ok(Strategy::ExpandFirst),
        }
    }

    fn instance_type_field(&self, name: &str) -> u32 {
        let value = self.cloud["instanceType"][name].as_i64().unwrap_or(0);
        u32::try_from(value).unwrap_or(0)
    }

    fn string_list(value: &Value) -> Vec<String> {
        array_items(value)
            .iter()
            .filter_map(Value::as_str)
            .map(str::to_owned)
            .collect()
    }

    fn arch(&self) -> &str {
        match string_field(&self.config["machinePoolProperties"], "archType") {
            "" => "amd64",
            arch => arch,
        }
    }

    /// Whether the pool skips Kubernetes upgrades.
    fn skips_upgrades(&self) -> bool {
        self.config["skipK8sUpgrade"] == "enabled" && !self.is_control_plane
    }

    /// Pins the node revision and version, if the pool skips upgrades.
    pub(crate) fn pin_if_skipping_upgrades(&mut self, revision: &str, version: Option<Version>) {
        if self.skips_upgrades() {
            self.held.get_or_insert((revision.to_owned(), version));
        }
    }

    /// Returns the labels for the pool's nodes.
    pub(crate) fn node_labels(&self) -> Map<String, Value> {
        let labels = self.config["additionalLabels"].as_object();
        labels.cloned().unwrap_or_default()
    }

    /// Returns the taints for the pool's nodes.
    pub(crate) fn taints(&self) -> &[Value] {
        array_items(&self.config["taints"])
    }

    /// Whether the control plane nodes also run workloads.
    pub(crate) fn runs_workloads(&self) -> bool {
        self.config["useControlPlaneAsWorker"] == true
    }

    /// Returns the pool's health check, including overrides.
    pub(crate) fn health_check(&self) -> HealthCheck {
        HealthCheck::from_yaml_overrides(string_field(
            &self.config,
            "overrideHealthCheckConfiguration",
        ))
    }

    /// Whether the pool's machines are composed on VM hosts.
    pub(crate) fn uses_vms(&self) -> bool {
        self.cloud["useLxdVm"] == true
    }

    /// The pool's edge hosts, as `v1EdgeNativeMachinePoolHostEntity`. A pool of MAAS machines has none.
    pub(crate) fn edge_hosts(&self) -> &[Value] {
        array_items(&self.cloud["edgeHosts"])
    }

    pub(crate) fn has_edge_host(&self, uid: &str) -> bool {
        self.edge_hosts().iter().any(|host| host["hostUid"] == uid)
    }

    /// Returns the resource pool to allocate from. Each pool of edge hosts has a private resource pool.
    pub(crate) fn resource_pool(&self, cluster: &Cluster) -> String {
        match string_field(&self.cloud, "resourcePool") {
            _ if cluster.is_on_edge => format!("{}/{}", cluster.uid, self.name),
            // An empty string matches machines in all resource pools.
            pool => pool.to_owned(),
        }
    }

    /// Returns the IP pool that provides the nodes' addresses.
    pub(crate) fn ip_pool(&self) -> Option<&str> {
        self.cloud["network"]["parentPoolUid"].as_str()
    }

    /// Returns everything that a client has set.
    pub(crate) fn settings(&self) -> Value {
        json!({"size": self.size, "config": self.config, "cloud": self.cloud})
    }

    /// Returns a digest of the pool settings that affect the node revision.
    fn node_template_digest(&self) -> String {
        let cloud = &self.cloud;
        let mut template = vec![
            cloud["instanceType"].clone(),
            cloud["resourcePool"].clone(),
            // An empty list and a missing list are the same.
            array_items(&cloud["azs"]).into(),
            array_items(&cloud["tags"]).into(),
            self.arch().into(),
        ];
        template.extend(self.uses_vms().then_some(Value::Bool(true)));
        let overrides = [
            "overrideHealthCheckConfiguration",
            "overrideKubeadmConfiguration",
        ];
        let overrides = overrides.map(|name| string_field(&self.config, name));
        if self.rules.repaves_for_overrides && overrides != ["", ""] {
            template.push(json!(overrides));
        }
        if self.rules.repaves_for_node_labels {
            let settings = ["additionalLabels", "additionalAnnotations", "taints"]
                .map(|name| &self.config[name]);
            let is_set = |value: &&Value| ![json!(null), json!({}), json!([])].contains(value);
            template.extend(settings.into_iter().filter(is_set).cloned());
        }
        digest(&Value::from(template).to_string())
    }

    /// Converts the pool to the planner's type.
    pub(crate) fn to_pool_spec(&self, cluster: &Cluster) -> PoolSpec {
        let role = if self.is_control_plane {
            PoolRole::ControlPlane
        } else {
            PoolRole::Worker
        };

        let template = self.node_template_digest();
        let config = cluster_config_digest(cluster);
        let revision = |profile: &str, template: &str, config: &str| {
            format!("{profile}-{template}-{}", &config[..8])
        };

        let infra = cluster.infra_profile();
        let profile = infra.map(Profile::node_revision).unwrap_or_default();
        let profile = profile.digest_for_role(self.is_control_plane).to_owned();
        let version = infra.and_then(|profile| profile.pack_for_layer("k8s")?.tag.parse().ok());
        let (profile, version) = self.held.clone().unwrap_or((profile, version));

        let mut spec = PoolSpec::new(&self.name, role, self.size)
            .revision(revision(&profile, &template, &config))
            .strategy(if cluster.is_on_edge {
                // An edge pool has no spare hosts to expand into.
                Strategy::ContractFirst
            } else {
                self.strategy().unwrap_or_default()
            })
            .resource_pool(self.resource_pool(cluster))
            .azs(Self::string_list(&self.cloud["azs"]))
            .minimum(
                self.instance_type_field("minCPU").max(1),
                self.instance_type_field("minMemInMB"),
                self.instance_type_field("minDiskSizeInGB"),
            );
        spec.k8s_version = version;

        let repave = &cluster.repave;
        let approved = repave
            .approved_revision_and_version()
            .filter(|_| self.held.is_none());
        if approved.is_some() || repave.has_pending_config_change() {
            let (profile, version) = approved.map_or((&*profile, version), |(it, version)| {
                (it.digest_for_role(self.is_control_plane), *version)
            });
            let approved_template = repave.approved_digest(&ConfigPart::Pool(self.name.clone()));
            let approved_config = repave.approved_digest(&ConfigPart::ClusterConfig);
            spec.approved_revision = Some(revision(
                profile,
                approved_template.unwrap_or(&template),
                approved_config.unwrap_or(&config),
            ));
            spec.approved_k8s_version = version;
        }

        spec.arch = Some(format!("{}/generic", self.arch()));
        spec.reservation = reserved_for(&self.name, self.uses_vms());
        spec.tags = Self::string_list(&self.cloud["tags"]);
        if !self.is_control_plane {
            spec.node_repave_interval_s = self.config["nodeRepaveInterval"]
                .as_u64()
                .and_then(|s| u32::try_from(s).ok())
                .unwrap_or(0);
        }
        spec.taints = self
            .taints()
            .iter()
            .map(|taint| {
                let field = |name| string_field(taint, name);
                Taint::new(field("key"), field("value"), field("effect"))
            })
            .collect();
        spec.inplace_revision = Some(digest(
            &json!([self.config["additionalLabels"], self.config["taints"]]).to_string(),
        ));
        spec.allow_workloads = self.is_control_plane && self.runs_workloads();
        spec
    }

    /// Builds the flat form that responses use: `v1MaasMachinePoolConfig` or `v1EdgeNativeMachinePoolConfig`.
    fn to_json(&self, state: &State) -> Value {
        let mut json = json!({
            "name": self.name, "size": self.reported_size(state.rules), "isControlPlane": self.is_control_plane,
            "useControlPlaneAsWorker": self.runs_workloads(), "useLxdVm": self.uses_vms(),
            "instanceType": self.cloud["instanceType"], "resourcePool": string_field(&self.cloud, "resourcePool"),
            "machinePoolProperties": {"archType": self.arch()}, "hosts": edge_host::pool_hosts_json(state, self),
        });

        for (from, name) in [
            (&self.cloud, "azs"),
            (&self.cloud, "tags"),
            (&self.config, "labels"),
            (&self.config, "taints"),
        ] {
            json[name] = Value::from(array_items(&from[name]).to_vec());
        }
        for (name, value) in self.config.as_object().into_iter().flatten() {
            if json.get(name).is_none() && !value.is_null() {
                json[name] = value.clone();
            }
        }

        let network = &self.cloud["network"];
        if !network.is_null() {
            json["network"] = json!({
                "networkName": network["networkName"], "staticIp": network["staticIp"] == true,
                "parentPoolRef": {"kind": "ippool", "name": "", "uid": self.ip_pool().unwrap_or_default()},
            });
        }
        if json.get("updateStrategy").is_none() {
            json["updateStrategy"] = json!({"type": "RollingUpdateScaleOut"});
        }
        json
    }

    /// Builds the JSON for Palette's `v1MachinePoolMeta` schema.
    pub(crate) fn meta_json(&self, cluster: &Cluster, state: &State) -> Value {
        let healthy = state
            .nodes
            .iter()
            .filter(|n| n.cluster == cluster.uid && n.pool == self.name && n.is_ready())
            .count();
        let in_maintenance = state
            .nodes
            .iter()
            .filter(|n| n.cluster == cluster.uid && n.pool == self.name && n.is_in_maintenance());
        json!({
            "cloudType": cluster.cloud_type(), "healthy": healthy, "isControlPlane": self.is_control_plane, "size": self.size,
            "maintenanceMode": in_maintenance.count(),
            "labels": array_items(&self.config["labels"]),
        })
    }
}

/// Returns a digest of the SSH keys and NTP servers, which affect the revision of every node.
fn cluster_config_digest(cluster: &Cluster) -> String {
    let settings = ["sshKeys", "ntpServers"].map(|name| array_items(&cluster.cloud_config[name]));
    digest(&json!(settings).to_string())
}

/// Checks the pools of one cluster together.
pub(crate) fn validate_cluster_pools(
    state: &State,
    cluster: &str,
    pools: &[Pool],
) -> Result<(), ApiError> {
    let wrong = |message: String| Err(ApiError::new(400, "InvalidMachinePoolConfig", message));
    let control_planes = pools.iter().filter(|pool| pool.is_control_plane).count();
    if control_planes != 1 {
        return wrong(format!(
            "machinepoolconfig: a cluster must have exactly one control plane pool, not {control_planes}"
        ));
    }
    for (at, pool) in pools.iter().enumerate() {
        if pools[..at].iter().any(|other| other.name == pool.name) {
            return wrong(format!(
                "machinepoolconfig[{at}].poolConfig.name: '{}' is listed twice",
                pool.name
            ));
        }
    }
    edge_host::check_pool_hosts(state, cluster, pools)
}

/// `GET /v1/cloudconfigs/maas/{configUid}` and its `edge-native` equivalent
pub(crate) fn get_cloud_config(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster_of_config(call.path_param("configUid"))?;
    let mut account_ref = json!({"kind": "maas", "uid": cluster.account_uid});
    if !state.rules.omits_account_name {
        let account = state.account(&cluster.account_uid);
        account_ref["name"] = account.map_or("", |account| account.name.as_str()).into();
    }

    let name = format!("{}-cloudconfig", cluster.name);
    let config = json!({
        "apiVersion": "cluster.spectrocloud.com/v1alpha1", "kind": cluster.cloud_type(),
        "metadata": state.resource_metadata_json(cluster.project.as_deref(), &name, &cluster.config_uid, cluster.created_ms, cluster.modified_ms),
        "spec": {
            "cloudAccountRef": account_ref, "clusterConfig": cluster.cloud_config,
            "machinePoolConfig": cluster.pools.iter().map(|pool| pool.to_json(state)).collect::<Vec<_>>(),
        },
        "status": {"conditions": [], "isAddonLayer": false, "useCapiImage": false},
    });
    call.shaped_reply(state, &config)
}

/// Handles `PUT /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.
pub(crate) fn update(state: &mut State, call: &Call) -> HandlerResult {
    let now_ms = state.now_ms;
    let rules = state.rules;
    let cluster = state.cluster_of_config(call.path_param("configUid"))?;
    cluster.ensure_updatable()?;
    if cluster.is_gateway && rules.gateway_resize == GatewayResize::CloudConfig {
        let message = "To resize a gateway, update its cloud configuration";
        return Err(ApiError::forbidden_by_rule("OperationForbidden", message));
    }
    let name = call.path_param("machinePoolName");
    let Some(at) = cluster.pools.iter().position(|pool| pool.name == name) else {
        return Err(ApiError::not_found("machinepool", name));
    };

    let mut fresh = Pool::from_request_json(&call.body, "", rules)?;
    let old = &cluster.pools[at];
    fresh.keep_autoscaled_size(old, rules);
    fresh.held = if fresh.skips_upgrades() {
        old.held.clone()
    } else {
        None
    };
    if fresh.name != old.name || fresh.is_control_plane != old.is_control_plane {
        return Err(ApiError::new(
            400,
            "InvalidMachinePoolConfig",
            "poolConfig: name and isControlPlane cannot be changed",
        ));
    }
    if cluster.is_gateway {
        gateway::check_resize(&rules, cluster, &fresh)?;
    } else if fresh.is_control_plane && fresh.size < old.size {
        let message = format!(
            "poolConfig.size: the control plane cannot be scaled down from {} to {}",
            old.size, fresh.size
        );
        return Err(ApiError::new(400, "InvalidMachinePoolConfig", message));
    }

    let old_digest = old.node_template_digest();
    let cluster_uid = cluster.uid.clone();
    let mut pools = cluster.pools.clone();
    pools[at] = fresh.clone();
    validate_cluster_pools(state, &cluster_uid, &pools)?;

    if !fresh.edge_hosts().is_empty() {
        let of_pool = |node: &&mut Node| node.cluster == cluster_uid && node.pool == fresh.name;
        for node in state.nodes.iter_mut().filter(of_pool) {
            if !fresh.has_edge_host(&node.system_id) {
                node.revision = Some(Node::REPLACE_REVISION.to_owned());
            }
        }
    }

    let cluster = state.cluster_mut(&cluster_uid)?;
    let part = ConfigPart::Pool(name.to_owned());
    let new_digest = fresh.node_template_digest();
    cluster.request_repave(part, old_digest, &new_digest, rules, now_ms);
    cluster.record_event(
        now_ms,
        "Normal",
        "MachinePoolUpdated",
        format!("machine pool '{name}' was updated, size {}", fresh.size),
    );
    cluster.pools = pools;
    cluster.modified_ms = now_ms;
    cluster.is_dormant = false;
    Ok(Reply::no_content())
}

/// Handles `POST /v1/cloudconfigs/maas/{configUid}/machinePools`.
pub(crate) fn create(state: &mut State, call: &Call) -> HandlerResult {
    let now_ms = state.now_ms;
    let cluster = state.cluster_of_config(call.path_param("configUid"))?;
    cluster.ensure_updatable()?;
    let cluster_uid = cluster.uid.clone();
    let mut pools = cluster.pools.clone();
    let pool = Pool::from_request_json(&call.body, "", state.rules)?;
    pool.check_zones(state.rules)?;
    pools.push(pool);
    validate_cluster_pools(state, &cluster_uid, &pools)?;
    let uid = state.uids.next();
    let cluster = state.cluster_mut(&cluster_uid)?;
    cluster.pools = pools;
    cluster.modified_ms = now_ms;
    Ok(Reply::created(&uid))
}

/// `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`: drains and releases the pool's nodes.
pub(crate) fn delete(state: &mut State, call: &Call) -> HandlerResult {
    let now_ms = state.now_ms;
    let cluster_uid = state
        .cluster_of_config(call.path_param("configUid"))?
        .uid
        .clone();
    let cluster = state.cluster_mut(&cluster_uid)?;
    cluster.ensure_updatable()?;
    let name = call.path_param("machinePoolName");
    let found = cluster.pools.iter().find(|pool| pool.name == name);
    let pool = found.ok_or_else(|| ApiError::not_found("machinepool", name))?;
    if pool.is_control_plane {
        let message = format!("machine pool '{name}' is the control plane and cannot be deleted");
        return Err(ApiError::forbidden_by_rule(
            "InvalidMachinePoolConfig",
            message,
        ));
    }
    cluster.pools.retain(|pool| pool.name != name);
    cluster.cancel_pool_repave(name, now_ms);
    cluster.modified_ms = now_ms;
    let message = format!("machine pool '{name}' is being deleted");
    cluster.record_event(now_ms, "Normal", "MachinePoolDeleting", message);
    Ok(Reply::no_content())
}

/// `PUT /v1/cloudconfigs/maas/{configUid}/clusterConfig`: changing the SSH keys or NTP servers replaces every node.
pub(crate) fn update_config(state: &mut State, call: &Call) -> HandlerResult {
    let now_ms = state.now_ms;
    let rules = state.rules;
    let cluster_uid = state
        .cluster_of_config(call.path_param("configUid"))?
        .uid
        .clone();
    let cluster = state.cluster_mut(&cluster_uid)?;
    cluster.ensure_updatable()?;

    let fresh = &call.body["clusterConfig"];
    if fresh["domain"] != cluster.cloud_config["domain"] {
        let message = "clusterConfig.domain: the DNS domain of a cluster cannot be changed";
        return Err(ApiError::forbidden_by_rule(
            "ClusterUpdateNotAllowed",
            message,
        ));
    }

    let old_digest = cluster_config_digest(cluster);
    cluster.cloud_config = fresh.clone();
    cluster.modified_ms = now_ms;
    let part = ConfigPart::ClusterConfig;
    let new_digest = cluster_config_digest(cluster);
    cluster.request_repave(part, old_digest, &new_digest, rules, now_ms);
    Ok(Reply::no_content())
}
