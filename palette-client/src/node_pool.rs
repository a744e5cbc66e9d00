//! Node pools. The Palette API calls them machine pools. Responses are flat, but requests are split into a cloud part
//! and a pool part.

use std::collections::BTreeMap;

use jiff::Timestamp;
use sdk_transport::{
    Error, ErrorKind,
    definition::{Problem, calls, model, open_enum, options, put},
};
use serde_json::{Map, Value, json};

use crate::keeping::overlay;
use crate::{CloudConfig, CloudConfigHandle, Cluster, IpRange, NameServers, Reference};
use sdk_transport::definition::GivenFields;

/// The rolling update strategy of a node pool. Mirrors `v1UpdateStrategy.type`.
#[open_enum]
pub enum UpdateStrategyType {
    /// Expand First: adds a new node before removing an old one. Requires a spare machine.
    ExpandFirst = "RollingUpdateScaleOut",
    /// Contract First: removes an old node before adding a new one.
    ContractFirst = "RollingUpdateScaleIn",
    /// A custom strategy that uses `max_surge` and `max_unavailable`.
    Custom = "OverrideScaling",
}

/// The effect of a Kubernetes taint. Mirrors `v1Taint.effect`.
#[open_enum]
pub enum TaintEffect {
    /// New pods are not scheduled on the node unless they tolerate the taint.
    NoSchedule = "NoSchedule",
    /// The scheduler avoids the node for pods that do not tolerate the taint.
    PreferNoSchedule = "PreferNoSchedule",
    /// Pods that do not tolerate the taint are evicted and are not scheduled on the node.
    NoExecute = "NoExecute",
}

/// A CPU architecture. Mirrors `v1ArchType`.
#[open_enum]
pub enum Architecture {
    /// The 64-bit x86 architecture.
    Amd64 = "amd64",
    /// The 64-bit ARM architecture.
    Arm64 = "arm64",
}

/// Whether a worker pool skips Kubernetes upgrades. Mirrors `skipK8sUpgrade`.
#[open_enum]
pub enum SkipKubernetesUpgrade {
    /// The pool keeps its current Kubernetes version.
    Enabled = "enabled",
    /// The pool is upgraded together with the control plane.
    Disabled = "disabled",
}

/// The current configuration of a node pool: a group of nodes with the same role and machine requirements. Mirrors
/// `v1MaasMachinePoolConfig`.
#[model(key = "name")]
pub struct NodePool {
    /// The name of the node pool. Unique within the cluster.
    pub name: String,
    /// The desired number of nodes in the pool.
    pub size: u32,
    /// Minimum number of nodes when autoscaling.
    pub min_size: Option<u32>,
    /// Maximum number of nodes when autoscaling.
    pub max_size: Option<u32>,
    /// Whether this is the control plane pool.
    pub is_control_plane: bool,
    /// Whether control plane nodes also run workloads.
    #[wire("useControlPlaneAsWorker")]
    pub workers_on_control_plane: bool,
    /// The labels of the pool itself (not of its nodes), such as `control-plane` or `worker`.
    pub labels: Vec<String>,
    /// The minimum CPU, memory and disk for each machine.
    pub instance_type: InstanceType,
    /// The MAAS resource pool to allocate machines from.
    pub resource_pool: String,
    /// The MAAS availability zones to allocate machines from.
    pub azs: Vec<String>,
    /// The MAAS tags that each machine must have. All must match.
    pub tags: Vec<String>,
    /// Whether the nodes are LXD virtual machines.
    pub use_lxd_vm: bool,
    /// The network settings, for nodes with static IP addresses.
    pub network: Option<NodePoolNetwork>,
    /// The pool's rolling update strategy.
    pub update_strategy: Option<UpdateStrategy>,
    /// How long a new node must be ready before the next node is replaced, in seconds.
    pub node_repave_interval: Option<u32>,
    /// Whether the pool skips Kubernetes upgrades.
    #[wire("skipK8sUpgrade")]
    pub skip_kubernetes_upgrade: Option<SkipKubernetesUpgrade>,
    /// The Kubernetes taints to apply to the nodes.
    pub taints: Vec<Taint>,
    /// The Kubernetes labels to apply to the nodes.
    pub additional_labels: BTreeMap<String, String>,
    /// The Kubernetes annotations to apply to the nodes.
    pub additional_annotations: BTreeMap<String, String>,
    /// Additional tags for the pool's cloud resources.
    pub additional_tags: BTreeMap<String, String>,
    /// The properties of the pool's machines, such as the CPU architecture.
    pub machine_pool_properties: Option<NodePoolProperties>,
    /// YAML that overrides the kubeadm settings of the Kubernetes pack.
    #[sensitive]
    pub override_kubeadm_configuration: Option<String>,
    /// YAML that overrides Cluster API settings.
    #[wire("overrideClusterAPIConfig")]
    #[sensitive]
    pub cluster_api_configuration: Option<String>,
    /// YAML that overrides the machine health check settings.
    #[wire("overrideHealthCheckConfiguration")]
    pub health_check_configuration: Option<String>,
}

/// The minimum CPU, memory and disk that a machine must have. Mirrors `v1MaasInstanceType`.
#[model]
pub struct InstanceType {
    /// Minimum number of CPU cores in each machine.
    #[wire("minCPU")]
    pub min_cpu: Option<u32>,
    /// Minimum memory of each machine, in MiB.
    #[wire("minMemInMB")]
    pub min_memory_mib: Option<u32>,
    /// Minimum disk size of each machine, in GiB.
    #[wire("minDiskSizeInGB")]
    pub min_disk_gib: Option<u32>,
}

/// The rolling update strategy of a node pool, with its limits. Mirrors `v1UpdateStrategy`.
#[model]
pub struct UpdateStrategy {
    /// The rolling update strategy: Expand First, Contract First or custom.
    #[wire("type")]
    pub kind: Option<UpdateStrategyType>,
    /// Maximum number or percentage of extra nodes during an update. `Custom` strategy only.
    pub max_surge: Option<String>,
    /// Maximum number or percentage of unavailable nodes during an update. `Custom` strategy only.
    pub max_unavailable: Option<String>,
}

/// A Kubernetes node taint. Mirrors `v1Taint`.
#[model]
pub struct Taint {
    /// The key of the taint.
    pub key: String,
    /// The value of the taint.
    pub value: String,
    /// The effect of the taint on pods that do not tolerate it.
    pub effect: Option<TaintEffect>,
    /// When the taint was added.
    pub time_added: Option<Timestamp>,
}

/// Properties of a pool's machines. Mirrors `v1MachinePoolProperties`.
#[model]
pub struct NodePoolProperties {
    /// The CPU architecture of the machines.
    pub arch_type: Option<Architecture>,
}

/// The network settings of a node pool with static IP addresses. Mirrors `v1MaasNetworkConfig`.
#[model]
pub struct NodePoolNetwork {
    /// The name of the network that the pool's nodes use.
    pub network_name: String,
    /// The IP pool that provides the addresses.
    pub parent_pool_ref: Option<Reference>,
    /// Whether nodes get static IP addresses.
    pub static_ip: bool,
    /// The IP address ranges and network settings for the pool's nodes.
    pub ip_pool: Option<NetworkAddresses>,
}

/// The address ranges and network settings for the nodes of a pool. Mirrors `v1IPPool`.
#[model]
pub struct NetworkAddresses {
    /// The IP address of the network's default gateway.
    pub gateway: String,
    /// The DNS servers for the nodes.
    pub nameserver: Option<NameServers>,
    /// The IP address ranges of the pool's network.
    pub pools: Vec<IpRange>,
    /// The network prefix length, such as 24.
    pub prefix: u32,
    /// The UID of the IP pool.
    pub uid: String,
}

/// The desired configuration of a node pool.
///
/// Create the options for a control plane pool or a worker pool, and then add machine requirements and an update
/// strategy.
///
/// Mirrors `v1MaasMachinePoolConfigEntity`.
///
/// ```
/// # mod palette_maas { pub use palette_client as palette; }
/// use palette_maas::palette::{NodePoolOptions, UpdateStrategyType};
///
/// let workers = NodePoolOptions::worker_pool("workers", 3, "default")
///     .min_cpu(8)
///     .zones(["az1", "az2"])
///     .update_strategy(UpdateStrategyType::ContractFirst);
/// ```
#[options(finish = require_size_and_add_defaults, partial)]
pub struct NodePoolOptions {
    /// The name of the node pool. Unique within the cluster.
    #[wire("poolConfig/name")]
    pub name: String,
    /// The number of nodes in the pool. Required.
    #[wire("poolConfig/size")]
    pub size: Option<u32>,
    /// Minimum number of nodes when autoscaling.
    #[wire("poolConfig/minSize")]
    pub min_size: Option<u32>,
    /// Maximum number of nodes when autoscaling.
    #[wire("poolConfig/maxSize")]
    pub max_size: Option<u32>,
    /// Whether this is the control plane pool.
    #[wire("poolConfig/isControlPlane")]
    pub control_plane: bool,
    /// Whether control plane nodes also run workloads. Ignored for worker pools.
    #[wire("poolConfig/useControlPlaneAsWorker")]
    pub workers_on_control_plane: bool,
    /// The labels of the pool itself (not of its nodes). Default: `control-plane` or `worker`.
    #[wire("poolConfig/labels")]
    pub labels: Vec<String>,
    /// Minimum number of CPU cores for each machine.
    #[wire("cloudConfig/instanceType/minCPU")]
    pub min_cpu: Option<u32>,
    /// Minimum memory for each machine, in MiB.
    #[wire("cloudConfig/instanceType/minMemInMB")]
    pub min_memory_mib: Option<u32>,
    /// Minimum disk size for each machine, in GiB.
    #[wire("cloudConfig/instanceType/minDiskSizeInGB")]
    pub min_disk_gib: Option<u32>,
    /// The MAAS resource pool to allocate machines from. An empty string means any resource pool.
    #[wire("cloudConfig/resourcePool")]
    #[written(encode_resource_pool)]
    pub resource_pool: String,
    /// The MAAS availability zones to allocate machines from.
    #[wire("cloudConfig/azs")]
    pub zones: Vec<String>,
    /// The MAAS tags that each machine must have. All must match.
    #[wire("cloudConfig/tags")]
    pub tags: Vec<String>,
    /// Whether the nodes are LXD virtual machines.
    #[wire("cloudConfig/useLxdVm")]
    pub use_lxd_vm: bool,
    /// The network settings, for nodes with static IP addresses.
    #[wire("cloudConfig/network")]
    pub network: Option<NodePoolNetworkOptions>,
    /// The rolling update strategy, such as `expand_first` or `contract_first`. Default: Expand First.
    #[wire("poolConfig/updateStrategy/type")]
    pub update_strategy: Option<UpdateStrategyType>,
    /// Maximum number or percentage of extra nodes during an update. `Custom` strategy only.
    #[wire("poolConfig/updateStrategy/maxSurge")]
    pub max_surge: Option<String>,
    /// Maximum number or percentage of unavailable nodes during an update. `Custom` strategy only.
    #[wire("poolConfig/updateStrategy/maxUnavailable")]
    pub max_unavailable: Option<String>,
    /// How long a new node must be ready before the next node is replaced, in seconds. Worker pools only.
    #[wire("poolConfig/nodeRepaveInterval")]
    pub node_repave_interval: Option<u32>,
    /// Whether the pool skips Kubernetes upgrades. Worker pools only.
    #[wire("poolConfig/skipK8sUpgrade")]
    pub skip_kubernetes_upgrade: Option<SkipKubernetesUpgrade>,
    /// The Kubernetes taints to apply to the nodes.
    #[wire("poolConfig/taints")]
    pub taints: Vec<TaintOptions>,
    /// The Kubernetes labels to apply to the nodes.
    #[wire("poolConfig/additionalLabels")]
    pub node_labels: BTreeMap<String, String>,
    /// The Kubernetes annotations to apply to the nodes. Support on MAAS depends on the Palette version.
    #[wire("poolConfig/additionalAnnotations")]
    pub node_annotations: BTreeMap<String, String>,
    /// Additional tags for the pool's cloud resources.
    #[wire("poolConfig/additionalTags")]
    pub resource_tags: BTreeMap<String, String>,
    /// The CPU architecture of the machines. Default: `amd64`.
    #[wire("poolConfig/machinePoolProperties/archType")]
    pub architecture: Option<Architecture>,
    /// YAML that overrides the kubeadm settings of the Kubernetes pack. Worker pools only. Support on MAAS depends on
    /// the Palette version.
    #[wire("poolConfig/overrideKubeadmConfiguration")]
    #[sensitive]
    pub kubeadm_configuration: Option<String>,
    /// YAML that overrides Cluster API settings. Requires a recent Palette version.
    #[wire("poolConfig/overrideClusterAPIConfig")]
    #[sensitive]
    pub cluster_api_configuration: Option<String>,
    /// YAML that overrides the machine health check settings. Requires a recent Palette version.
    #[wire("poolConfig/overrideHealthCheckConfiguration")]
    pub health_check_configuration: Option<String>,
}

/// Accepts any string, including the empty string, which Palette treats as "any resource pool".
fn encode_resource_pool(pool: &Value) -> Result<String, String> {
    let name = pool.as_str().ok_or("expected text")?;
    Ok(name.to_owned())
}

fn require_size_and_add_defaults(
    args: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    let is_missing = |name: &str| args.get(name).is_none_or(Value::is_null);
    if is_missing("size") {
        return Err(Problem::new("size", "is required"));
    }
    let labels = args.get("labels").and_then(Value::as_array);
    if labels.is_none_or(Vec::is_empty) {
        let label = match args.get("control_plane") {
            Some(Value::Bool(true)) => "control-plane",
            _ => "worker",
        };
        put(body, "poolConfig/labels", json!([label]));
    }
    if ["min_cpu", "min_memory_mib", "min_disk_gib"]
        .into_iter()
        .all(is_missing)
    {
        put(body, "cloudConfig/instanceType", json!({}));
    }
    Ok(())
}

/// The network settings of a node pool with static IP addresses. Mirrors `v1MaasNetworkConfigEntity`.
#[options]
pub struct NodePoolNetworkOptions {
    /// The name of the network that the pool's nodes use.
    #[wire("networkName")]
    pub name: String,
    /// The UID of the gateway's IP pool that provides the addresses.
    #[wire("parentPoolUid")]
    pub ip_pool_uid: Option<String>,
    /// Whether nodes get static IP addresses.
    #[wire("staticIp")]
    pub static_ip: bool,
}

/// A Kubernetes node taint. Mirrors `v1Taint`.
#[options]
pub struct TaintOptions {
    /// The key of the taint.
    pub key: String,
    /// The value of the taint.
    pub value: Option<String>,
    /// The effect of the taint on pods that do not tolerate it.
    pub effect: Option<TaintEffect>,
    /// When the taint was added.
    #[wire("timeAdded")]
    pub time_added: Option<Timestamp>,
}

impl NodePoolOptions {
    /// Creates options for a control plane pool.
    pub fn control_plane_pool(
        name: impl Into<String>,
        size: u32,
        resource_pool: impl Into<String>,
    ) -> Self {
        Self::worker_pool(name, size, resource_pool).control_plane(true)
    }

    /// Creates options for a worker pool. Palette also requires [`min_cpu`](Self::min_cpu).
    pub fn worker_pool(
        name: impl Into<String>,
        size: u32,
        resource_pool: impl Into<String>,
    ) -> Self {
        Self::default()
            .name(name)
            .size(size)
            .resource_pool(resource_pool)
    }
}

impl NodePool {
    /// Returns the pool with another size. Bounds that equal the size mean no autoscaling, so they follow it.
    #[doc(hidden)]
    #[must_use]
    pub fn resized(mut self, size: u32) -> Self {
        if self.size > 0 && [self.min_size, self.max_size] == [Some(self.size); 2] {
            self.min_size = Some(size);
            self.max_size = Some(size);
        }
        self.size = size;
        self
    }

    /// Converts the pool to options that you can modify and send as an update.
    ///
    /// An update replaces the whole pool, so the options include every field, even those that this library does not
    /// model.
    pub fn to_options(&self) -> NodePoolOptions {
        let strategy = self.update_strategy.clone().unwrap_or_default();
        let mut options = NodePoolOptions {
            name: self.name.clone(),
            size: Some(self.size),
            min_size: self.min_size,
            max_size: self.max_size,
            control_plane: self.is_control_plane,
            workers_on_control_plane: self.workers_on_control_plane,
            labels: self.labels.clone(),
            min_cpu: self.instance_type.min_cpu,
            min_memory_mib: self.instance_type.min_memory_mib,
            min_disk_gib: self.instance_type.min_disk_gib,
            resource_pool: self.resource_pool.clone(),
            zones: self.azs.clone(),
            tags: self.tags.clone(),
            use_lxd_vm: self.use_lxd_vm,
            network: self.network.as_ref().map(NodePoolNetwork::to_options),
            update_strategy: strategy.kind,
            max_surge: strategy.max_surge,
            max_unavailable: strategy.max_unavailable,
            node_repave_interval: self.node_repave_interval,
            skip_kubernetes_upgrade: self.skip_kubernetes_upgrade.clone(),
            taints: self.taints.iter().map(Taint::to_options).collect(),
            node_labels: self.additional_labels.clone(),
            node_annotations: self.additional_annotations.clone(),
            resource_tags: self.additional_tags.clone(),
            architecture: self
                .machine_pool_properties
                .as_ref()
                .and_then(|properties| properties.arch_type.clone()),
            kubeadm_configuration: self.override_kubeadm_configuration.clone(),
            cluster_api_configuration: self.cluster_api_configuration.clone(),
            health_check_configuration: self.health_check_configuration.clone(),
            given: GivenFields::ALL,
            ..NodePoolOptions::default()
        };

        let properties = self
            .machine_pool_properties
            .as_ref()
            .map(|properties| &properties.extra);
        for (half, extra) in [
            ("poolConfig", Some(&self.extra)),
            ("cloudConfig/instanceType", Some(&self.instance_type.extra)),
            ("poolConfig/updateStrategy", Some(&strategy.extra)),
            ("poolConfig/machinePoolProperties", properties),
        ] {
            for (key, value) in extra.into_iter().flatten() {
                options
                    .extra
                    .insert(format!("{half}/{}", escape_segment(key)), value.clone());
            }
        }
        options
    }
}

impl NodePoolNetwork {
    fn to_options(&self) -> NodePoolNetworkOptions {
        // Palette manages the addresses, so send only the reference to their IP pool.
        NodePoolNetworkOptions {
            name: self.network_name.clone(),
            ip_pool_uid: self.parent_pool_ref.as_ref().map(|pool| pool.uid.clone()),
            static_ip: self.static_ip,
            extra: escape_keys(&self.extra),
        }
    }
}

impl Taint {
    fn to_options(&self) -> TaintOptions {
        TaintOptions {
            key: self.key.clone(),
            value: Some(self.value.clone()).filter(|value| !value.is_empty()),
            effect: self.effect.clone(),
            time_added: self.time_added,
            extra: escape_keys(&self.extra),
        }
    }
}

/// Escapes one segment of a request field path, as in a JSON pointer.
fn escape_segment(key: &str) -> String {
    key.replace('~', "~0").replace('/', "~1")
}

fn escape_keys(extra: &Map<String, Value>) -> BTreeMap<String, Value> {
    extra
        .iter()
        .map(|(key, value)| (escape_segment(key), value.clone()))
        .collect()
}

impl CloudConfigHandle {
    /// Returns a handle for the node pool with this name.
    pub fn node_pool(&self, name: impl Into<String>) -> NodePoolHandle {
        NodePoolHandle {
            client: self.client.clone(),
            cloud_config_uid: self.uid.clone(),
            ..self.client.node_pool("", name)
        }
    }
}

impl NodePoolHandle {
    pub(crate) fn cloud_config(&self) -> CloudConfigHandle {
        CloudConfigHandle {
            client: self.client.clone(),
            uid: self.cloud_config_uid.clone(),
        }
    }
}

/// Operates on one node pool, identified by its cluster and its name.
///
/// Pass the cluster, its name or its UID, or the UID of its cloud configuration.
/// Use the handle to resize, update or delete the pool, and to list, cordon or delete its machines.
///
/// ```no_run
/// # async fn example(palette: palette_client::Client) -> Result<(), palette_client::Error> {
/// let workers = palette.node_pool("edge-lab", "workers");
/// workers.resize(5).await?;
/// # Ok(())
/// # }
/// ```
#[calls(node_pool(#[of(CloudConfig, Cluster)] cloud_config_uid, #[of(NodePool)] pool), noun = "node_pool")]
impl NodePoolHandle {
    /// Gets the node pool. It is read from the cloud configuration, because the API has no endpoint for a single pool.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if the cluster has no such pool.
    pub async fn get(&self) -> Result<NodePool, Error> {
        let name = self.pool.resolve(&self.client).await?;
        let mut pools = self.cloud_config().node_pools().await?;
        match pools.iter().position(|pool| pool.name == *name) {
            Some(index) => Ok(pools.swap_remove(index)),
            None => {
                let names: Vec<_> = pools.iter().map(|pool| pool.name.as_str()).collect();
                Err(Error::new(
                    ErrorKind::NotFound,
                    format!(
                        "node pool \"{name}\" not found; the cluster's node pools are: {}",
                        names.join(", ")
                    ),
                )
                .with_operation("node_pool.get"))
            }
        }
    }

    /// Updates the node pool. The settings that you omit keep their values. A change to the machines' requirements replaces
    /// the pool's nodes.
    ///
    /// Calls `PUT /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) while the cluster is being provisioned.
    pub async fn update(&self, options: &NodePoolOptions) -> Result<(), Error> {
        if self.client.sends_whole_objects {
            return self.send_pool(options).await;
        }
        let stored = self.get().await?;
        let stored = match options.size {
            Some(size) => stored.resized(size),
            None => stored,
        };
        self.send_pool(&overlay(stored.to_options(), options)?)
            .await
    }

    #[put(
        "/v1/cloudconfigs/maas/{cloud_config_uid}/machinePools/{pool}",
        called = "update"
    )]
    pub(crate) async fn send_pool(&self, options: &NodePoolOptions) -> Result<(), Error>;

    /// Deletes the node pool and releases its machines. The control plane pool cannot be deleted.
    ///
    /// Calls `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.
    #[delete("/v1/cloudconfigs/maas/{cloud_config_uid}/machinePools/{pool}")]
    pub async fn delete(&self) -> Result<(), Error>;

    /// Scales the node pool to `size` nodes without changing other settings. A minimum and a maximum that both equal
    /// the old size follow it. Returns before the nodes change; wait with
    /// [`ClusterHandle::wait_nodes`](crate::ClusterHandle::wait_nodes).
    ///
    /// # Errors
    /// The same errors as [`NodePoolHandle::get`] and [`NodePoolHandle::update`].
    pub async fn resize(&self, size: u32) -> Result<(), Error> {
        let pool = self.get().await?;
        self.send_pool(&pool.resized(size).to_options()).await
    }
}
