//! Cluster summaries, as shown on the Palette dashboard.

use jiff::Timestamp;
use sdk_transport::definition::{model, open_enum};

use crate::{
    AddOnService, ApiEndpoint, ApplyStatus, Architecture, ClusterState, Condition, Health,
    LoadBalancerService, Metadata, PackStatus, PendingNotifications, Reference, RepaveSummary,
    Upgrade,
};

/// A dashboard overview of a cluster. Mirrors `v1SpectroClusterUidSummary`.
#[model(
    key = "metadata/uid",
    names(crate::Cluster),
    also(deleted_at = "metadata/deletion_timestamp")
)]
pub struct ClusterOverview {
    /// The cluster's metadata, including its name, UID and labels.
    pub metadata: Metadata,
    /// The specification of the cluster.
    pub spec: ClusterOverviewSpec,
    /// The current status of the cluster.
    pub status: ClusterOverviewStatus,
}

impl ClusterOverview {
    /// Returns whether the cluster is both running and healthy.
    pub fn is_running_and_healthy(&self) -> bool {
        self.status.state == Some(ClusterState::Running)
            && self.status.health.as_ref().is_some_and(Health::is_healthy)
    }
}

/// The cloud configuration, cloud account and profiles in a cluster overview. Mirrors the `spec` of
/// `v1SpectroClusterUidSummary`.
#[model]
pub struct ClusterOverviewSpec {
    /// A summary of the cloud configuration and node pools.
    pub cloud_config: Option<CloudConfigSummary>,
    /// The cloud account that the cluster uses.
    #[wire("cloudaccount")]
    pub cloud_account: Option<Reference>,
    /// The profiles attached to the cluster.
    #[wire("clusterProfileTemplates")]
    pub profiles: Vec<ProfileSummary>,
    /// The CPU architectures of the cluster's nodes.
    #[wire("archTypes")]
    pub architectures: Vec<Architecture>,
    /// The infrastructure profile of the cluster.
    #[wire("clusterProfileTemplate")]
    pub profile: Option<ProfileSummary>,
}

/// A summary of a cluster's cloud configuration and node pools. Mirrors `v1CloudConfigMeta`.
#[model(names(crate::CloudConfig))]
pub struct CloudConfigSummary {
    /// The UID of the cloud configuration.
    pub uid: String,
    /// The cloud type, such as `maas`.
    pub cloud_type: String,
    /// The node pools of the cluster.
    #[wire("machinePools")]
    pub node_pools: Vec<NodePoolSummary>,
    /// The hybrid node pools, whose nodes are provided by other clusters.
    #[wire("hybridMachinePools")]
    pub hybrid_node_pools: Vec<NodePoolSummary>,
}

/// A summary of a node pool. Mirrors `v1MachinePoolMeta`.
#[model]
pub struct NodePoolSummary {
    /// Whether the node pool is the cluster's control plane.
    pub is_control_plane: bool,
    /// The desired number of nodes in the pool.
    pub size: u32,
    /// The number of healthy nodes in the pool.
    pub healthy: u32,
    /// The number of nodes in maintenance mode.
    pub maintenance_mode: u32,
    /// The pool's labels.
    pub labels: Vec<String>,
    /// The cloud type, such as `maas` or `all`.
    pub cloud_type: String,
    /// The pool's own infrastructure profile, if it has one.
    #[wire("infraProfileTemplate")]
    pub infra_profile: Option<ProfileSummary>,
}

/// A summary of a profile that is attached to a cluster. Mirrors `v1ClusterProfileTemplateMeta`.
#[model(names(crate::ClusterProfile))]
pub struct ProfileSummary {
    /// The UID of the cluster profile.
    pub uid: String,
    /// The name of the cluster profile.
    pub name: String,
    /// The profile type, such as `cluster`, `infra` or `add-on`.
    #[wire("type")]
    pub kind: String,
    /// A revision counter. For the profile's version, such as `1.1.0`, call the cluster's `get` or `profiles`, and read
    /// `profile_version`.
    pub version: i32,
    /// The packs in the profile.
    pub packs: Vec<crate::Pack>,
    /// The cloud type, such as `maas` or `all`.
    pub cloud_type: String,
    /// The scope that owns the profile, such as `project`, `tenant` or `system`.
    pub scope: String,
}

/// The status and health in a cluster overview. Mirrors `v1SpectroClusterUidStatusSummary`.
#[model]
pub struct ClusterOverviewStatus {
    /// The lifecycle state of the cluster.
    pub state: Option<ClusterState>,
    /// The health of the cluster. Absent while the cluster is being provisioned.
    pub health: Option<Health>,
    /// The Kubernetes version and the availability of kubeconfigs.
    pub kube_meta: Option<KubeMeta>,
    /// The conditions that track the cluster's provisioning.
    pub conditions: Vec<Condition>,
    /// The installation status of each pack.
    pub packs: Vec<PackStatus>,
    /// The endpoints of the cluster's Kubernetes API server.
    pub api_endpoints: Vec<ApiEndpoint>,
    /// Shows whether an update is waiting for approval.
    pub notifications: Option<PendingNotifications>,
    /// When the cluster's creation was aborted, if it was.
    pub abort_timestamp: Option<Timestamp>,
    /// The services that the cluster's add-ons expose.
    pub add_on_services: Vec<AddOnService>,
    /// The import status, for an imported cluster.
    #[wire("clusterImport")]
    pub import_status: Option<ClusterImport>,
    /// The accumulated cost of the cluster.
    pub cost: Option<ResourceCost>,
    /// The FIPS compliance of the cluster.
    pub fips: Option<ClusterFips>,
    /// The hourly cost of the cluster.
    pub hourly_rate: Option<ResourceCost>,
    /// The geographic location of the cluster.
    pub location: Option<ClusterCoordinates>,
    /// The CPU and memory usage of the cluster.
    pub metrics: Option<ClusterMetrics>,
    /// The load balancer services that the cluster exposes.
    pub services: Vec<LoadBalancerService>,
    /// Shows whether a profile change is waiting to be applied.
    pub spc_apply: Option<ApplyStatus>,
    /// The upgrade history of the cluster.
    pub upgrades: Vec<Upgrade>,
    /// The virtual clusters on this cluster or, for a virtual cluster, its host cluster.
    #[wire("virtual")]
    pub virtual_clusters: Option<VirtualClusters>,
    /// The workspaces that the cluster belongs to.
    pub workspaces: Vec<Reference>,
}

/// The Kubernetes version of a cluster and the availability of its kubeconfigs. Mirrors `v1KubeMeta`.
#[model]
pub struct KubeMeta {
    /// The cluster's Kubernetes version.
    pub kubernetes_version: String,
    /// Whether the admin kubeconfig is available.
    pub has_kube_config: bool,
    /// Whether the client (user) kubeconfig is available.
    pub has_kube_config_client: bool,
    /// Whether a manifest is available for the cluster.
    pub has_manifest: bool,
}

/// A summary of a cluster, as returned by list calls. Mirrors `v1SpectroClusterSummary`.
#[model(
    key = "metadata/uid",
    names(crate::Cluster),
    also(deleted_at = "metadata/deletion_timestamp")
)]
pub struct ClusterSummary {
    /// The cluster's metadata, including its name, UID and labels.
    pub metadata: Metadata,
    /// The specification of the cluster.
    #[wire("specSummary")]
    pub spec: ClusterSummarySpec,
    /// The current status of the cluster.
    pub status: ClusterSummaryStatus,
}

/// The cloud configuration, project and profiles in a cluster summary. Mirrors the `specSummary` of
/// `v1SpectroClusterSummary`.
#[model]
pub struct ClusterSummarySpec {
    /// A summary of the cloud configuration and node pools.
    pub cloud_config: Option<CloudConfigSummary>,
    /// The cloud account that the cluster uses.
    pub cloud_account_meta: Option<Reference>,
    /// The project that contains the cluster.
    pub project_meta: Option<Reference>,
    /// The profiles attached to the cluster.
    #[wire("clusterProfileTemplates")]
    pub profiles: Vec<ProfileSummary>,
    /// The CPU architectures of the cluster's nodes.
    #[wire("archTypes")]
    pub architectures: Vec<Architecture>,
    /// The cluster's time zone and cluster group.
    #[wire("clusterConfig")]
    pub settings: Option<ClusterSettingsSummary>,
    /// The infrastructure profile of the cluster.
    #[wire("clusterProfileTemplate")]
    pub profile: Option<ProfileSummary>,
}

/// The status and health in a cluster summary. Mirrors the `status` of `v1SpectroClusterSummary`.
#[model]
pub struct ClusterSummaryStatus {
    /// The lifecycle state of the cluster.
    pub state: Option<ClusterState>,
    /// The health of the cluster.
    pub health: Option<Health>,
    /// The repave status, which shows whether a repave is waiting for approval.
    pub repave: Option<RepaveSummary>,
    /// Shows whether an update is waiting for approval.
    pub notifications: Option<PendingNotifications>,
    /// The import status, for an imported cluster.
    #[wire("clusterImport")]
    pub import_status: Option<ClusterImport>,
    /// The accumulated cost of the cluster.
    pub cost: Option<ResourceCost>,
    /// The FIPS compliance of the cluster.
    pub fips: Option<ClusterFips>,
    /// The hourly cost of the cluster.
    pub hourly_rate: Option<ResourceCost>,
    /// The geographic location of the cluster.
    pub location: Option<ClusterCoordinates>,
    /// The CPU and memory usage of the cluster.
    pub metrics: Option<ClusterMetrics>,
    /// The virtual clusters on this cluster or, for a virtual cluster, its host cluster.
    #[wire("virtual")]
    pub virtual_clusters: Option<VirtualClusters>,
}

/// The time zone and cluster group in a cluster summary. Mirrors `v1ClusterConfigResponse`.
#[model]
pub struct ClusterSettingsSummary {
    /// The cluster group that the cluster belongs to.
    #[wire("hostClusterConfig")]
    pub host_cluster: Option<HostClusterSummary>,
    /// The time zone, such as `Europe/Berlin`.
    pub timezone: String,
}

/// The cluster group in a cluster summary. Mirrors `v1HostClusterConfigResponse`.
#[model]
pub struct HostClusterSummary {
    /// The cluster group that the cluster belongs to.
    pub cluster_group: Option<Reference>,
}

/// The geographic location in a cluster summary. Mirrors `v1ClusterMetaSpecLocation`.
#[model]
pub struct ClusterCoordinates {
    /// The cluster's latitude and longitude, in degrees.
    pub coordinates: Vec<f64>,
    /// The code of the country where the cluster is located.
    pub country_code: String,
    /// The name of the country where the cluster is located.
    pub country_name: String,
    /// The code of the geographic region where the cluster is located.
    pub region_code: String,
    /// The name of the geographic region where the cluster is located.
    pub region_name: String,
}

/// The import status of a cluster. Mirrors `v1ClusterImport`.
#[model]
pub struct ClusterImport {
    /// The command or URL that imports the cluster.
    #[sensitive]
    pub import_link: String,
    /// Whether the cluster was created outside Palette.
    pub is_brownfield: bool,
    /// The state of the import, as a free-form string from Palette.
    pub state: String,
}

/// The FIPS compliance of a cluster or profile. Mirrors `v1ClusterFips`.
#[model]
pub struct ClusterFips {
    /// The cluster's level of FIPS compliance.
    pub mode: Option<FipsMode>,
}

/// A level of FIPS compliance. Mirrors `v1ClusterFipsMode`.
#[open_enum]
pub enum FipsMode {
    /// All components are FIPS-compliant.
    Full = "full",
    /// No components are FIPS-compliant.
    None = "none",
    /// Some components are FIPS-compliant.
    Partial = "partial",
    /// The FIPS compliance is unknown.
    Unknown = "unknown",
}

/// The CPU and memory usage of a cluster. Mirrors `v1SpectroClusterMetrics`.
#[model]
pub struct ClusterMetrics {
    /// The cluster's CPU usage.
    pub cpu: Option<ResourceMetrics>,
    /// The cluster's memory usage.
    pub memory: Option<ResourceMetrics>,
}

/// Usage metrics for one resource, such as CPU or memory. Mirrors `v1ComputeMetrics`.
#[model]
pub struct ResourceMetrics {
    /// When the metrics were last updated.
    pub last_updated_time: Option<Timestamp>,
    /// The sum of the Kubernetes CPU or memory limits in the cluster.
    pub limit: f64,
    /// The sum of the Kubernetes CPU or memory requests in the cluster.
    pub request: f64,
    /// The cluster's total CPU or memory capacity, in `unit`.
    pub total: f64,
    /// The unit in which the CPU or memory figures are given.
    pub unit: String,
    /// The amount of CPU or memory in use, in `unit`.
    pub usage: f64,
}

/// The cost of a resource. Mirrors `v1ResourceCost`.
#[model]
pub struct ResourceCost {
    /// The cost of the cluster's cloud infrastructure.
    pub cloud: Option<CloudCost>,
    /// The cluster's total cost per hour.
    pub total: f64,
}

/// A cloud infrastructure cost, split into compute and storage. Mirrors `v1CloudCost`.
#[model]
pub struct CloudCost {
    /// The cluster's compute cost per hour.
    pub compute: f64,
    /// The cluster's storage cost per hour.
    pub storage: f64,
    /// The cluster's total cloud cost per hour.
    pub total: f64,
}

/// The virtual clusters on a host cluster, or the host of a virtual cluster. Mirrors `v1Virtual`.
#[model]
pub struct VirtualClusters {
    /// The application deployments on the virtual cluster.
    pub app_deployments: Vec<Reference>,
    /// The cluster group that the cluster belongs to.
    pub cluster_group: Option<Reference>,
    /// The host cluster, if this is a virtual cluster.
    pub host_cluster: Option<Reference>,
    /// Shows whether the virtual cluster is running or paused.
    pub lifecycle_status: Option<LifecycleStatus>,
    /// The state of the virtual cluster, as a free-form string from Palette.
    pub state: String,
    /// The virtual clusters that run on this cluster.
    pub virtual_clusters: Vec<Reference>,
}

/// The pause status of a virtual cluster. Mirrors `v1LifecycleStatus`.
#[model]
pub struct LifecycleStatus {
    /// A human-readable message about the cluster's lifecycle status.
    #[wire("msg")]
    pub message: String,
    /// The lifecycle state: `Pausing`, `Paused`, `Resuming`, `Running` or `Error`.
    #[wire("status")]
    pub state: String,
}
