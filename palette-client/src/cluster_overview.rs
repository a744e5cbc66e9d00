//! Clusters at a glance, as dashboards show them.

use jiff::Timestamp;
use sdk_transport::definition::{model, open_enum};

use crate::{
    AddOnService, ApiEndpoint, ApplyStatus, Architecture, ClusterState, Condition, Health,
    LoadBalancerService, Metadata, PackStatus, PendingNotifications, Reference, RepaveSummary,
    Upgrade,
};

/// A cluster at a glance. Mirrors `v1SpectroClusterUidSummary`.
#[model(
    key = "metadata/uid",
    names(crate::Cluster),
    also(state = "status/state")
)]
pub struct ClusterOverview {
    /// Name, uid, labels.
    pub metadata: Metadata,
    /// What it consists of.
    pub spec: ClusterOverviewSpec,
    /// How it is.
    pub status: ClusterOverviewStatus,
}

impl ClusterOverview {
    /// Whether it is running and healthy.
    pub fn is_running_and_healthy(&self) -> bool {
        self.status.state == Some(ClusterState::Running)
            && self.status.health.as_ref().is_some_and(Health::is_healthy)
    }
}

/// What a cluster consists of. Mirrors the `spec` of `v1SpectroClusterUidSummary`.
#[model]
pub struct ClusterOverviewSpec {
    /// Cloud and node pools.
    pub cloud_config: Option<CloudConfigSummary>,
    /// The cloud account.
    #[wire("cloudaccount")]
    pub cloud_account: Option<Reference>,
    /// The attached profiles.
    #[wire("clusterProfileTemplates")]
    pub profiles: Vec<ProfileSummary>,
    /// The architectures of its nodes.
    #[wire("archTypes")]
    pub architectures: Vec<Architecture>,
    /// The infrastructure's profile.
    #[wire("clusterProfileTemplate")]
    pub profile: Option<ProfileSummary>,
}

/// Cloud and node pools of a cluster. Mirrors `v1CloudConfigMeta`.
#[model(names(crate::CloudConfig))]
pub struct CloudConfigSummary {
    /// The cloud configuration's uid.
    pub uid: String,
    /// The cloud.
    pub cloud_type: String,
    /// The node pools.
    #[wire("machinePools")]
    pub node_pools: Vec<NodePoolSummary>,
    /// The node pools that other clusters lend.
    #[wire("hybridMachinePools")]
    pub hybrid_node_pools: Vec<NodePoolSummary>,
}

/// A node pool at a glance. Mirrors `v1MachinePoolMeta`.
#[model]
pub struct NodePoolSummary {
    /// Whether its nodes are the control plane.
    pub is_control_plane: bool,
    /// The nodes that it is to have.
    pub size: u32,
    /// The healthy ones.
    pub healthy: u32,
    /// Those in maintenance.
    pub maintenance_mode: u32,
    /// The pool's labels.
    pub labels: Vec<String>,
    /// The cloud, e.g. `maas` or `all`.
    pub cloud_type: String,
    /// The profile of its nodes, if it has one of its own.
    #[wire("infraProfileTemplate")]
    pub infra_profile: Option<ProfileSummary>,
}

/// A profile of a cluster at a glance. Mirrors `v1ClusterProfileTemplateMeta`.
#[model(names(crate::ClusterProfile))]
pub struct ProfileSummary {
    /// The uid.
    pub uid: String,
    /// The name.
    pub name: String,
    /// What it is for.
    #[wire("type")]
    pub kind: String,
    /// Counts the changes.
    pub version: i32,
    /// The packs.
    pub packs: Vec<crate::Pack>,
    /// The cloud, e.g. `maas` or `all`.
    pub cloud_type: String,
    /// Whom it belongs to.
    pub scope: String,
}

/// How a cluster is, with its health. Mirrors `v1SpectroClusterUidStatusSummary`.
#[model]
pub struct ClusterOverviewStatus {
    /// Where it is.
    pub state: Option<ClusterState>,
    /// How it feels; absent while it is being provisioned.
    pub health: Option<Health>,
    /// Versions and kubeconfigs.
    pub kube_meta: Option<KubeMeta>,
    /// The steps of its provisioning.
    pub conditions: Vec<Condition>,
    /// The state of each pack.
    pub packs: Vec<PackStatus>,
    /// Where its API server is.
    pub api_endpoints: Vec<ApiEndpoint>,
    /// Whether an update waits for approval.
    pub notifications: Option<PendingNotifications>,
    /// When its creation was aborted.
    pub abort_timestamp: Option<Timestamp>,
    /// Services of its add-ons.
    pub add_on_services: Vec<AddOnService>,
    /// How far its import is.
    #[wire("clusterImport")]
    pub import_status: Option<ClusterImport>,
    /// What it has cost.
    pub cost: Option<ResourceCost>,
    /// Whether it follows FIPS.
    pub fips: Option<ClusterFips>,
    /// What it costs per hour.
    pub hourly_rate: Option<ResourceCost>,
    /// Where it stands.
    pub location: Option<ClusterCoordinates>,
    /// What it uses.
    pub metrics: Option<ClusterMetrics>,
    /// Addresses of its services.
    pub services: Vec<LoadBalancerService>,
    /// Whether a change of profiles waits to be carried out.
    pub spc_apply: Option<ApplyStatus>,
    /// Past upgrades.
    pub upgrades: Vec<Upgrade>,
    /// Virtual clusters on it, or the cluster that it runs on.
    #[wire("virtual")]
    pub virtual_clusters: Option<VirtualClusters>,
    /// The workspaces that it belongs to.
    pub workspaces: Vec<Reference>,
}

/// Versions and kubeconfigs. Mirrors `v1KubeMeta`.
#[model]
pub struct KubeMeta {
    /// The version of Kubernetes.
    pub kubernetes_version: String,
    /// Whether the administrator's kubeconfig can be read.
    pub has_kube_config: bool,
    /// Whether the users' kubeconfig can be read.
    pub has_kube_config_client: bool,
    /// Whether there is a manifest.
    pub has_manifest: bool,
}

/// A cluster in a list. Mirrors `v1SpectroClusterSummary`.
#[model(
    key = "metadata/uid",
    names(crate::Cluster),
    also(state = "status/state")
)]
pub struct ClusterSummary {
    /// Name, uid, labels.
    pub metadata: Metadata,
    /// What it consists of.
    #[wire("specSummary")]
    pub spec: ClusterSummarySpec,
    /// How it is.
    pub status: ClusterSummaryStatus,
}

/// What a listed cluster consists of. Mirrors the `specSummary` of `v1SpectroClusterSummary`.
#[model]
pub struct ClusterSummarySpec {
    /// Cloud and node pools.
    pub cloud_config: Option<CloudConfigSummary>,
    /// The cloud account.
    pub cloud_account_meta: Option<Reference>,
    /// The project.
    pub project_meta: Option<Reference>,
    /// The attached profiles.
    #[wire("clusterProfileTemplates")]
    pub profiles: Vec<ProfileSummary>,
    /// The architectures of its nodes.
    #[wire("archTypes")]
    pub architectures: Vec<Architecture>,
    /// Settings.
    #[wire("clusterConfig")]
    pub settings: Option<ClusterSettingsSummary>,
    /// The infrastructure's profile.
    #[wire("clusterProfileTemplate")]
    pub profile: Option<ProfileSummary>,
}

/// How a listed cluster is. Mirrors the `status` of `v1SpectroClusterSummary`.
#[model]
pub struct ClusterSummaryStatus {
    /// Where it is.
    pub state: Option<ClusterState>,
    /// How it feels.
    pub health: Option<Health>,
    /// Whether a repave waits for approval.
    pub repave: Option<RepaveSummary>,
    /// Whether an update waits for approval.
    pub notifications: Option<PendingNotifications>,
    /// How far its import is.
    #[wire("clusterImport")]
    pub import_status: Option<ClusterImport>,
    /// What it has cost.
    pub cost: Option<ResourceCost>,
    /// Whether it follows FIPS.
    pub fips: Option<ClusterFips>,
    /// What it costs per hour.
    pub hourly_rate: Option<ResourceCost>,
    /// Where it stands.
    pub location: Option<ClusterCoordinates>,
    /// What it uses.
    pub metrics: Option<ClusterMetrics>,
    /// Virtual clusters on it, or the cluster that it runs on.
    #[wire("virtual")]
    pub virtual_clusters: Option<VirtualClusters>,
}

/// Settings of a listed cluster. Mirrors `v1ClusterConfigResponse`.
#[model]
pub struct ClusterSettingsSummary {
    /// The cluster group that it belongs to.
    #[wire("hostClusterConfig")]
    pub host_cluster: Option<HostClusterSummary>,
    /// The time zone, e.g. `Europe/Berlin`.
    pub timezone: String,
}

/// The cluster group of a listed cluster. Mirrors `v1HostClusterConfigResponse`.
#[model]
pub struct HostClusterSummary {
    /// The cluster group.
    pub cluster_group: Option<Reference>,
}

/// Where a listed cluster stands. Mirrors `v1ClusterMetaSpecLocation`.
#[model]
pub struct ClusterCoordinates {
    /// Latitude and longitude, in degrees.
    pub coordinates: Vec<f64>,
    /// The country's code.
    pub country_code: String,
    /// The country's name.
    pub country_name: String,
    /// The region's code.
    pub region_code: String,
    /// The region's name.
    pub region_name: String,
}

/// How far the import of a cluster is. Mirrors `v1ClusterImport`.
#[model]
pub struct ClusterImport {
    /// The command or the address that imports it.
    pub import_link: String,
    /// Whether it existed before Palette.
    pub is_brownfield: bool,
    /// Where it is; a free word.
    pub state: String,
}

/// Whether a cluster follows FIPS. Mirrors `v1ClusterFips`.
#[model]
pub struct ClusterFips {
    /// The mode.
    pub mode: Option<FipsMode>,
}

/// How far something follows FIPS. Mirrors `v1ClusterFipsMode`.
#[open_enum]
pub enum FipsMode {
    /// In every part.
    Full = "full",
    /// Not at all.
    None = "none",
    /// In some parts.
    Partial = "partial",
    /// Not known.
    Unknown = "unknown",
}

/// What a cluster uses. Mirrors `v1SpectroClusterMetrics`.
#[model]
pub struct ClusterMetrics {
    /// CPU.
    pub cpu: Option<ResourceMetrics>,
    /// Memory.
    pub memory: Option<ResourceMetrics>,
}

/// What is used of one resource. Mirrors `v1ComputeMetrics`.
#[model]
pub struct ResourceMetrics {
    /// When it was last measured.
    pub last_updated_time: Option<Timestamp>,
    /// The limit.
    pub limit: f64,
    /// What is asked for.
    pub request: f64,
    /// What there is.
    pub total: f64,
    /// The unit.
    pub unit: String,
    /// What is used.
    pub usage: f64,
}

/// What something costs. Mirrors `v1ResourceCost`.
#[model]
pub struct ResourceCost {
    /// What the cloud costs.
    pub cloud: Option<CloudCost>,
    /// All together, per hour.
    pub total: f64,
}

/// What the cloud costs. Mirrors `v1CloudCost`.
#[model]
pub struct CloudCost {
    /// Machines, per hour.
    pub compute: f64,
    /// Disks, per hour.
    pub storage: f64,
    /// All together, per hour.
    pub total: f64,
}

/// Virtual clusters on a cluster, or the cluster that a virtual one runs on. Mirrors `v1Virtual`.
#[model]
pub struct VirtualClusters {
    /// The applications.
    pub app_deployments: Vec<Reference>,
    /// The cluster group.
    pub cluster_group: Option<Reference>,
    /// The cluster that it runs on.
    pub host_cluster: Option<Reference>,
    /// Whether it is paused.
    pub lifecycle_status: Option<LifecycleStatus>,
    /// Where it is; a free word.
    pub state: String,
    /// The virtual clusters.
    pub virtual_clusters: Vec<Reference>,
}

/// Whether a virtual cluster is paused. Mirrors `v1LifecycleStatus`.
#[model]
pub struct LifecycleStatus {
    /// A sentence.
    #[wire("msg")]
    pub message: String,
    /// Where it is: `Pausing`, `Paused`, `Resuming`, `Running` or `Error`.
    #[wire("status")]
    pub state: String,
}
