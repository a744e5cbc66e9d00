//! Cluster groups: sets of host clusters on which users create virtual clusters.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, List,
    definition::{Problem, calls, model, open_enum, options, put},
};
use serde_json::{Map, Value, json};

use crate::{
    Cluster, ClusterProfileTemplate, HostClusterEndpointConfig, HostEndpointType, Metadata,
    MetadataOptions, ProfileOptions, ProfileSummary, Reference, WorkspaceCluster,
    feature::always_send_list, reading::require_found,
};

/// The Kubernetes distribution that virtual clusters run. Mirrors `v1ClusterKubernetesDistroType`.
#[open_enum]
pub enum KubernetesDistribution {
    /// The K3s distribution.
    K3s = "k3s",
    /// Upstream CNCF Kubernetes.
    Cncf = "cncf_k8s",
    /// The generic vCluster distribution.
    VCluster = "vcluster-generic",
}

/// The type of a cluster group. Mirrors `v1ClusterGroupSpec.type`.
#[open_enum]
pub enum ClusterGroupType {
    /// A group of clusters that host virtual clusters.
    HostCluster = "hostCluster",
}

/// A summary of a cluster group, as returned by list calls. Mirrors `v1ClusterGroupSummary`.
#[model(key = "metadata/uid", names(ClusterGroup))]
pub struct ClusterGroupSummary {
    /// The cluster group's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the cluster group.
    pub spec: ClusterGroupSummarySpec,
}

/// The settings of a cluster group, as shown in a summary of the group. Mirrors `v1ClusterGroupSummarySpec`.
#[model]
pub struct ClusterGroupSummarySpec {
    /// The profiles that are applied to virtual clusters in the group.
    #[wire("clusterProfileTemplates")]
    pub profiles: Vec<ProfileSummary>,
    /// How virtual clusters are exposed: through an ingress or a load balancer.
    pub endpoint_type: Option<HostEndpointType>,
    /// The host clusters in the group.
    pub host_clusters: Vec<Reference>,
    /// The number of host clusters in the group.
    pub host_clusters_count: i64,
    /// The Kubernetes distribution that virtual clusters run.
    #[wire("kubernetesDistroType")]
    pub distribution: Option<KubernetesDistribution>,
    /// The scope that owns the cluster group: `project`, `tenant` or `system`.
    pub scope: String,
    /// The number of virtual clusters in the group.
    pub virtual_clusters_count: i64,
}

/// The name, UID and scope of a cluster group. Mirrors `v1ObjectScopeEntity`.
#[model(key = "uid", names(ClusterGroup))]
pub struct ClusterGroupName {
    /// The name of the cluster group.
    pub name: String,
    /// The scope that owns the cluster group: `project`, `tenant` or `system`.
    pub scope: String,
    /// The UID of the cluster group.
    pub uid: String,
}

/// A cluster group: a set of host clusters on which users create virtual clusters. Mirrors `v1ClusterGroup`.
#[model(key = "metadata/uid")]
pub struct ClusterGroup {
    /// The cluster group's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the cluster group.
    pub spec: ClusterGroupSpec,
    /// The current status of the cluster group.
    pub status: ClusterGroupStatus,
}

/// The specification of a cluster group. Mirrors `v1ClusterGroupSpec`.
#[model]
pub struct ClusterGroupSpec {
    /// The profiles that are applied to virtual clusters in the group.
    #[wire("clusterProfileTemplates")]
    pub profiles: Vec<ClusterProfileTemplate>,
    /// The host clusters in the group.
    #[wire("clusterRefs")]
    pub clusters: Vec<WorkspaceCluster>,
    /// The settings for virtual clusters in the group.
    #[wire("clustersConfig")]
    pub config: Option<ClusterGroupConfig>,
    /// The type of the cluster group.
    #[wire("type")]
    pub kind: Option<ClusterGroupType>,
}

/// The settings for the virtual clusters in a cluster group. Mirrors `v1ClusterGroupClustersConfig`.
#[model]
pub struct ClusterGroupConfig {
    /// How virtual clusters are exposed: through an ingress or a load balancer.
    pub endpoint_type: Option<HostEndpointType>,
    /// The endpoint settings for each host cluster.
    #[wire("hostClustersConfig")]
    pub hosts: Vec<ClusterGroupHost>,
    /// The Kubernetes distribution that virtual clusters run.
    #[wire("kubernetesDistroType")]
    pub distribution: Option<KubernetesDistribution>,
    /// The resource limits for each virtual cluster.
    #[wire("limitConfig")]
    pub limits: Option<ClusterGroupLimits>,
    /// The values for the vCluster Helm chart, as YAML.
    #[sensitive]
    pub values: String,
}

/// The endpoint settings for the virtual clusters on one host cluster. Mirrors `v1ClusterGroupHostClusterConfig`.
#[model]
pub struct ClusterGroupHost {
    /// The UID of the host cluster.
    pub cluster_uid: String,
    /// The ingress or load balancer that exposes the virtual clusters.
    #[wire("endpointConfig")]
    pub endpoint: Option<HostClusterEndpointConfig>,
}

/// The resource limits for a virtual cluster. Mirrors `v1ClusterGroupLimitConfig`.
#[model]
pub struct ClusterGroupLimits {
    /// The CPU limit for each virtual cluster, in millicores.
    pub cpu_milli_core: i64,
    /// The memory limit for each virtual cluster, in MiB.
    #[wire("memoryMiB")]
    pub memory_mib: i64,
    /// The oversubscription of the host clusters, in percent.
    pub over_subscription: i64,
    /// The storage limit for each virtual cluster, in GiB.
    #[wire("storageGiB")]
    pub storage_gib: i64,
}

/// The status of a cluster group. Mirrors `v1ClusterGroupStatus`.
#[model]
pub struct ClusterGroupStatus {
    /// Whether the cluster group is active and can be used.
    pub is_active: bool,
}

/// Settings for a new cluster group. Mirrors `v1ClusterGroupEntity`.
#[options(finish = add_type_and_cluster_refs)]
pub struct ClusterGroupOptions {
    /// The annotations of the cluster group. The `description` annotation holds its description.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the cluster group. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the cluster group.
    #[wire("metadata/name")]
    pub name: String,
    /// The add-on profiles to apply to virtual clusters in the group.
    #[wire("spec/profiles")]
    pub profiles: Vec<ProfileOptions>,
    /// The host clusters in the group.
    #[wire("spec/clustersConfig/hostClustersConfig")]
    pub hosts: Vec<ClusterGroupHostOptions>,
    /// How virtual clusters are exposed: through an ingress or a load balancer.
    #[wire("spec/clustersConfig/endpointType")]
    pub endpoint_type: Option<HostEndpointType>,
    /// The Kubernetes distribution that virtual clusters run. Default: K3s.
    #[wire("spec/clustersConfig/kubernetesDistroType")]
    pub distribution: Option<KubernetesDistribution>,
    /// The CPU limit for each virtual cluster, in millicores.
    #[wire("spec/clustersConfig/limitConfig/cpuMilliCore")]
    pub cpu_milli_core: Option<u32>,
    /// The memory limit for each virtual cluster, in MiB.
    #[wire("spec/clustersConfig/limitConfig/memoryMiB")]
    pub memory_mib: Option<u32>,
    /// The storage limit for each virtual cluster, in GiB.
    #[wire("spec/clustersConfig/limitConfig/storageGiB")]
    pub storage_gib: Option<u32>,
    /// The allowed oversubscription of the host clusters, in percent.
    #[wire("spec/clustersConfig/limitConfig/overSubscription")]
    pub over_subscription: Option<u32>,
    /// The values for the vCluster Helm chart, as YAML.
    #[wire("spec/clustersConfig/values")]
    #[sensitive]
    pub values: Option<String>,
}

/// The host clusters and virtual cluster settings of a cluster group. Mirrors `v1ClusterGroupHostClusterEntity`.
#[options(finish = add_cluster_refs, partial)]
pub struct UpdateClusterGroup {
    /// The host clusters in the group.
    #[wire("clustersConfig/hostClustersConfig")]
    pub hosts: Vec<ClusterGroupHostOptions>,
    /// How virtual clusters are exposed: through an ingress or a load balancer.
    #[wire("clustersConfig/endpointType")]
    pub endpoint_type: Option<HostEndpointType>,
    /// The Kubernetes distribution that virtual clusters run. Default: K3s.
    #[wire("clustersConfig/kubernetesDistroType")]
    pub distribution: Option<KubernetesDistribution>,
    /// The CPU limit for each virtual cluster, in millicores.
    #[wire("clustersConfig/limitConfig/cpuMilliCore")]
    pub cpu_milli_core: Option<u32>,
    /// The memory limit for each virtual cluster, in MiB.
    #[wire("clustersConfig/limitConfig/memoryMiB")]
    pub memory_mib: Option<u32>,
    /// The storage limit for each virtual cluster, in GiB.
    #[wire("clustersConfig/limitConfig/storageGiB")]
    pub storage_gib: Option<u32>,
    /// The allowed oversubscription of the host clusters, in percent.
    #[wire("clustersConfig/limitConfig/overSubscription")]
    pub over_subscription: Option<u32>,
    /// The values for the vCluster Helm chart, as YAML.
    #[wire("clustersConfig/values")]
    #[sensitive]
    pub values: Option<String>,
}

/// A host cluster in a cluster group, with its endpoint settings. Mirrors `v1ClusterGroupHostClusterConfig`.
#[options(reference = "uid")]
pub struct ClusterGroupHostOptions {
    /// The UID of the host cluster.
    #[of(Cluster)]
    #[wire("clusterUid")]
    pub uid: String,
    /// The ingress hostname, such as `*.dev.example.com`.
    #[wire("endpointConfig/ingressConfig/host")]
    pub ingress_host: Option<String>,
    /// The port of the host cluster's ingress.
    #[wire("endpointConfig/ingressConfig/port")]
    pub ingress_port: Option<u32>,
    /// The external IP addresses of the load balancer.
    #[wire("endpointConfig/loadBalancerConfig/externalIPs")]
    pub external_ips: Vec<String>,
    /// The external traffic policy of the load balancer.
    #[wire("endpointConfig/loadBalancerConfig/externalTrafficPolicy")]
    pub external_traffic_policy: Option<String>,
    /// The source CIDRs that are allowed to reach the load balancer.
    #[wire("endpointConfig/loadBalancerConfig/loadBalancerSourceRanges")]
    pub source_ranges: Vec<String>,
}

fn add_type_and_cluster_refs(
    args: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    put(body, "spec/type", "hostCluster".into());
    match body.get_mut("spec") {
        Some(Value::Object(spec)) => add_cluster_refs(args, spec),
        _ => Ok(()),
    }
}

/// Adds `clusterRefs`. Palette expects the host clusters there as well as in `hostClustersConfig`.
fn add_cluster_refs(_: &Map<String, Value>, body: &mut Map<String, Value>) -> Result<(), Problem> {
    let hosts = body.get("clustersConfig");
    let hosts = hosts.and_then(|config| config["hostClustersConfig"].as_array());
    let clusters = hosts.into_iter().flatten();
    let clusters = clusters.map(|host| json!({"clusterUid": host["clusterUid"]}));
    let clusters: Value = clusters.collect();
    body.insert("clusterRefs".to_owned(), clusters);
    Ok(())
}

always_send_list!(profiles);

/// The profiles to apply to the virtual clusters in a cluster group. Mirrors `v1SpectroClusterProfiles`.
#[options(finish = profiles)]
pub struct ClusterGroupProfilesOptions {
    /// The complete list of profiles. An empty list removes all profiles.
    pub profiles: Vec<ProfileOptions>,
}

/// Manages cluster groups.
#[calls(cluster_groups, noun = "cluster_group")]
impl ClusterGroups {
    /// Lists all cluster groups.
    ///
    /// Calls `GET /v1/clustergroups/hostCluster`.
    #[get("/v1/clustergroups/hostCluster", answer = "summaries")]
    pub async fn list(&self) -> Result<Vec<ClusterGroupSummary>, Error>;

    /// Lists only the names and UIDs of all cluster groups.
    ///
    /// Calls `GET /v1/clustergroups/hostCluster/metadata`.
    #[get("/v1/clustergroups/hostCluster/metadata")]
    pub async fn names(&self) -> Result<List<ClusterGroupName>, Error>;

    /// Finds a cluster group by exact name.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if your API key cannot see a cluster group with this name.
    pub async fn find(&self, name: &str) -> Result<ClusterGroup, Error> {
        let found = self.names().await?.complete()?;
        let found = found.iter().find(|group| group.name == name);
        self.get(&require_found(found, "cluster_group", name)?.uid)
            .await
    }

    /// Gets a cluster group.
    ///
    /// Calls `GET /v1/clustergroups/{uid}`.
    #[get("/v1/clustergroups/{uid}")]
    pub async fn get(&self, #[of(ClusterGroup)] uid: &str) -> Result<ClusterGroup, Error>;

    /// Creates a cluster group and returns its UID.
    ///
    /// Calls `POST /v1/clustergroups`.
    #[post("/v1/clustergroups", answer = "uid")]
    pub async fn create(&self, options: &ClusterGroupOptions) -> Result<String, Error>;

    /// Updates a cluster group's host clusters and virtual cluster settings.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/clustergroups/{uid}/hostCluster`.
    #[put("/v1/clustergroups/{uid}/hostCluster")]
    pub async fn update(
        &self,
        #[of(ClusterGroup)] uid: &str,
        options: &UpdateClusterGroup,
    ) -> Result<(), Error>;

    /// Updates a group's name, labels and annotations.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/clustergroups/{uid}/meta`.
    #[put("/v1/clustergroups/{uid}/meta")]
    pub async fn update_metadata(
        &self,
        #[of(ClusterGroup)] uid: &str,
        options: &MetadataOptions,
    ) -> Result<(), Error>;

    /// Replaces the profiles that are applied to a group's virtual clusters.
    ///
    /// To keep a value, read it with [`ClusterGroups::get`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/clustergroups/{uid}/profiles`.
    #[replaces]
    #[put("/v1/clustergroups/{uid}/profiles")]
    pub async fn replace_profiles(
        &self,
        #[of(ClusterGroup)] uid: &str,
        options: &ClusterGroupProfilesOptions,
    ) -> Result<(), Error>;

    /// Deletes a cluster group. Its host clusters are not deleted.
    ///
    /// Calls `DELETE /v1/clustergroups/{uid}`.
    #[delete("/v1/clustergroups/{uid}")]
    pub async fn delete(&self, #[of(ClusterGroup)] uid: &str) -> Result<(), Error>;
}
