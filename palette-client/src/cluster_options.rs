//! Options for creating a cluster, changing its profiles and listing clusters.

use std::collections::BTreeMap;

use sdk_transport::definition::{Problem, open_enum, options, put};
use serde_json::{Map, Value, json};

use crate::{
    BackupPolicy, CloudAccount, Cluster, NodePoolOptions, OsPatchPolicy, ProfileOptions,
    ScanPolicy,
    cluster::{ApplyAction, ClusterType},
    metadata::labels_from_tags,
};

/// The configuration of a new MAAS cluster.
///
/// A cluster needs a cloud account, a MAAS DNS domain, an infrastructure profile and a control plane pool. Pass the
/// options to [`Clusters::validate`](crate::Clusters::validate) or [`Clusters::create`](crate::Clusters::create).
///
/// Mirrors `v1SpectroMaasClusterEntity`.
///
/// ```
/// # mod palette_maas { pub use palette_client as palette; }
/// use palette_maas::palette::{ClusterOptions, NodePoolOptions, ProfileOptions};
///
/// # let (account_uid, profile_uid) = ("6650d1cb0e5a3e2f4b7f0a10", "6650d1cb0e5a3e2f4b7f0a11");
/// let options = ClusterOptions::new("edge-lab", account_uid, "maas.example.com")
///     .profiles([ProfileOptions::new(profile_uid)])
///     .node_pools([
///         NodePoolOptions::control_plane_pool("control-plane", 3, "default").min_cpu(4),
///         NodePoolOptions::worker_pool("workers", 2, "default").min_cpu(4),
///     ]);
/// ```
#[options(new = false)]
pub struct ClusterOptions {
    /// The name of the cluster. Must be unique within its project.
    #[wire("metadata/name")]
    pub name: String,
    /// The labels of the cluster. The Palette console shows the label `env` with the value `prod` as the tag
    /// `env:prod`. A label with the value `spectro__tag` appears as a tag with only its name.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The annotations of the cluster.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The UID of the cloud account to use.
    #[of(CloudAccount)]
    #[wire("spec/cloudAccountUid")]
    pub cloud_account_uid: String,
    /// The cluster profiles: one infrastructure profile and any add-on profiles. Give each as `name@version`, or with
    /// its options.
    #[wire("spec/profiles")]
    pub profiles: Vec<ProfileOptions>,
    /// The node pools. One of them must be the control plane pool.
    #[wire("spec/machinepoolconfig")]
    pub node_pools: Vec<NodePoolOptions>,
    /// The MAAS DNS domain. Cannot be changed after the cluster is created.
    #[wire("spec/cloudConfig/domain")]
    pub domain: String,
    /// NTP servers that override those in the OS image.
    #[wire("spec/cloudConfig/ntpServers")]
    pub ntp_servers: Vec<String>,
    /// The SSH public keys to install for the `spectro` user on each node.
    #[wire("spec/cloudConfig/sshKeys")]
    pub ssh_keys: Vec<String>,
    /// Whether nodes get static IP addresses. If true, every node pool needs a `network`.
    #[wire("spec/cloudConfig/staticIp")]
    pub static_ip: bool,
    /// Whether to set up the nodes as hosts for LXD virtual machines.
    #[wire("spec/cloudConfig/enableLxdVm")]
    pub enable_lxd_vm: bool,
    /// The UID of a cluster template to use instead of `profiles`. Requires `timezone`.
    #[wire("spec/clusterTemplate/uid")]
    #[of(crate::ClusterTemplate)]
    pub template_uid: Option<String>,
    /// How Palette manages the cluster. Default: `PureManage`.
    #[wire("spec/clusterType")]
    pub cluster_type: Option<ClusterType>,
    /// The schedule and content of backups.
    #[wire("spec/policies/backupPolicy")]
    pub backup_policy: Option<BackupPolicy>,
    /// The schedule of compliance scans.
    #[wire("spec/policies/scanPolicy")]
    pub scan_policy: Option<ScanPolicy>,
    /// The OS patching schedule for the nodes.
    #[wire("spec/clusterConfig/machineManagementConfig/osPatchConfig")]
    pub os_patch_policy: Option<OsPatchPolicy>,
    /// How long a control plane node can be `NotReady` before it is replaced, such as `10m`.
    #[wire("spec/clusterConfig/controlPlaneHealthCheckTimeout")]
    pub control_plane_health_check_timeout: Option<String>,
    /// Whether to update worker pools in parallel. Default: one pool at a time.
    #[wire("spec/clusterConfig/updateWorkerPoolsInParallel")]
    pub update_worker_pools_in_parallel: Option<bool>,
    /// The cluster's time zone, such as `Europe/Berlin`.
    #[wire("spec/clusterConfig/timezone")]
    pub timezone: Option<String>,
    /// Whether Palette's management of the cluster is paused.
    #[wire("spec/clusterConfig/lifecycleConfig/pause")]
    pub pause: Option<bool>,
    /// Free-form text to store with the cluster.
    #[wire("spec/clusterConfig/clusterMetaAttribute")]
    pub meta_attribute: Option<String>,
    /// The geographic location of the cluster.
    #[wire("spec/clusterConfig/location")]
    pub location: Option<Location>,
    /// The settings for hosting virtual clusters on this cluster.
    #[wire("spec/clusterConfig/hostClusterConfig")]
    pub host_cluster: Option<HostClusterOptions>,
    /// The cluster's OpenShift or HyperShift settings.
    #[wire("spec/clusterConfig/hyperShiftConfig")]
    pub hyper_shift: Option<HyperShiftOptions>,
    /// The resource quotas for the cluster's namespaces.
    #[wire("spec/clusterConfig/resources/namespaces")]
    pub namespaces: Vec<NamespaceOptions>,
    /// The Kubernetes role bindings to create on the cluster.
    #[wire("spec/clusterConfig/resources/rbacs")]
    pub rbacs: Vec<RbacOptions>,
}

impl ClusterOptions {
    /// Creates options for a cluster with the given name, cloud account and MAAS DNS domain.
    pub fn new(
        name: impl Into<String>,
        cloud_account_uid: impl Into<String>,
        domain: impl Into<String>,
    ) -> Self {
        Self::default()
            .name(name)
            .cloud_account_uid(cloud_account_uid)
            .domain(domain)
    }

    /// Adds tags, written as `key:value` or `key`, to the cluster's labels.
    #[must_use]
    pub fn tags(mut self, tags: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        self.labels.extend(labels_from_tags(tags));
        self
    }
}

/// The geographic location of a cluster. Mirrors `v1ClusterLocation`.
#[options]
pub struct Location {
    /// The code of the country where the cluster is located.
    #[wire("countryCode")]
    pub country_code: Option<String>,
    /// The name of the country where the cluster is located.
    #[wire("countryName")]
    pub country_name: Option<String>,
    /// The code of the geographic region where the cluster is located.
    #[wire("regionCode")]
    pub region_code: Option<String>,
    /// The name of the geographic region where the cluster is located.
    #[wire("regionName")]
    pub region_name: Option<String>,
    /// The latitude of the cluster's location, in degrees.
    #[wire("geoLoc/latitude")]
    pub latitude: Option<f64>,
    /// The longitude of the cluster's location, in degrees.
    #[wire("geoLoc/longitude")]
    pub longitude: Option<f64>,
}

/// How virtual clusters are exposed on their host cluster. Mirrors `v1HostClusterEndpoint.type`.
#[open_enum]
pub enum HostEndpointType {
    /// The host cluster exposes its virtual clusters through an ingress.
    Ingress = "Ingress",
    /// The host cluster exposes its virtual clusters through a load balancer.
    LoadBalancer = "LoadBalancer",
}

/// The settings for hosting virtual clusters on a cluster. Mirrors `v1HostClusterConfig`.
#[options(partial)]
pub struct HostClusterOptions {
    /// Whether the cluster can host virtual clusters.
    #[wire("isHostCluster")]
    pub enabled: bool,
    /// How virtual clusters are exposed: through an ingress or a load balancer.
    #[wire("clusterEndpoint/type")]
    pub endpoint_type: Option<HostEndpointType>,
    /// The hostname of the ingress that exposes the virtual clusters.
    #[wire("clusterEndpoint/config/ingressConfig/host")]
    pub ingress_host: Option<String>,
    /// The port of the ingress that exposes the virtual clusters.
    #[wire("clusterEndpoint/config/ingressConfig/port")]
    pub ingress_port: Option<u32>,
    /// The external IP addresses of the load balancer.
    #[wire("clusterEndpoint/config/loadBalancerConfig/externalIPs")]
    pub external_ips: Vec<String>,
    /// The external traffic policy of the load balancer.
    #[wire("clusterEndpoint/config/loadBalancerConfig/externalTrafficPolicy")]
    pub external_traffic_policy: Option<String>,
    /// The source CIDRs that are allowed to reach the load balancer.
    #[wire("clusterEndpoint/config/loadBalancerConfig/loadBalancerSourceRanges")]
    pub source_ranges: Vec<String>,
}

/// The role of a cluster in a HyperShift deployment. Mirrors `v1ClusterDeploymentType`.
#[open_enum]
pub enum DeploymentType {
    /// The cluster hosts the control planes of other clusters.
    HyperShift = "hypershift",
    /// The cluster's control plane is hosted on another cluster.
    OpenShift = "openshift",
}

/// The OpenShift or HyperShift settings of a cluster. Mirrors `v1HyperShiftConfig`.
#[options]
pub struct HyperShiftOptions {
    /// The cluster's role: a HyperShift host or a hosted OpenShift cluster.
    #[wire("clusterDeploymentType")]
    pub deployment_type: Option<DeploymentType>,
    /// The UID of the cluster that hosts the control plane. Required for `openshift`.
    #[of(Cluster)]
    #[wire("hostClusterUid")]
    pub host_cluster_uid: Option<String>,
}

/// The resource quota for a namespace. Mirrors `v1ClusterNamespaceResourceInputEntity`.
#[options(partial)]
pub struct NamespaceOptions {
    /// The namespace name, or a regular expression if `is_regex` is set.
    #[wire("metadata/name")]
    pub name: String,
    /// Whether the namespace's name is a regular expression.
    #[wire("spec/isRegex")]
    pub is_regex: bool,
    /// Maximum number of CPU cores that the namespace can use.
    #[wire("spec/resourceAllocation/cpuCores")]
    pub cpu_cores: Option<f64>,
    /// Maximum memory that the namespace can use, in MiB.
    #[wire("spec/resourceAllocation/memoryMiB")]
    pub memory_mib: Option<f64>,
    /// Maximum number of GPUs that the namespace can use. -1 means no limit.
    #[wire("spec/resourceAllocation/gpuConfig/limit")]
    pub gpu_limit: Option<i32>,
}

/// A named set of Kubernetes role bindings. Mirrors `v1ClusterRbacInputEntity`.
#[options(partial)]
pub struct RbacOptions {
    /// The name of the set of role bindings.
    #[wire("metadata/name")]
    pub name: Option<String>,
    /// The role bindings in the set.
    #[wire("spec/bindings")]
    pub bindings: Vec<RoleBindingOptions>,
}

/// The kind of a Kubernetes role binding. Mirrors `v1ClusterRbacBinding.type`.
#[open_enum]
pub enum BindingType {
    /// Grants the role within one namespace.
    RoleBinding = "RoleBinding",
    /// Grants the role across the whole cluster.
    ClusterRoleBinding = "ClusterRoleBinding",
}

/// The kind of a Kubernetes role. Mirrors `v1ClusterRoleRef.kind`.
#[open_enum]
pub enum RoleKind {
    /// A Kubernetes Role, which applies in one namespace.
    Role = "Role",
    /// A Kubernetes ClusterRole, which is not tied to a namespace.
    ClusterRole = "ClusterRole",
}

/// The kind of subject in a Kubernetes role binding. Mirrors `v1ClusterRbacSubjects.type`.
#[open_enum]
pub enum SubjectType {
    /// A Kubernetes user.
    User = "User",
    /// A Kubernetes group.
    Group = "Group",
    /// A Kubernetes service account.
    ServiceAccount = "ServiceAccount",
}

/// A Kubernetes role binding, which grants a role to subjects. Mirrors `v1ClusterRbacBinding`.
#[options]
pub struct RoleBindingOptions {
    /// The kind of binding: `RoleBinding` or `ClusterRoleBinding`.
    #[wire("type")]
    pub kind: Option<BindingType>,
    /// The namespace that a `RoleBinding` applies to.
    pub namespace: Option<String>,
    /// The kind of role: `Role` or `ClusterRole`.
    #[wire("role/kind")]
    pub role_kind: Option<RoleKind>,
    /// The name of the Kubernetes role to grant.
    #[wire("role/name")]
    pub role_name: Option<String>,
    /// The users, groups and service accounts that are granted the role.
    pub subjects: Vec<SubjectOptions>,
}

/// A subject of a role binding: a user, group or service account. Mirrors `v1ClusterRbacSubjects`.
#[options]
pub struct SubjectOptions {
    /// The kind of subject: user, group or service account.
    #[wire("type")]
    pub kind: Option<SubjectType>,
    /// The name of the user, group or service account.
    pub name: Option<String>,
    /// The namespace of the service account.
    pub namespace: Option<String>,
}

/// A change to the profiles attached to a cluster. Mirrors `v1SpectroClusterProfiles`.
#[options(new = false, finish = require_profile)]
pub struct ProfilesOptions {
    /// The profiles to attach or update. Required.
    pub profiles: Vec<ProfileOptions>,
    /// When to apply the change. Default: immediately.
    #[wire("spcApplySettings/actionType")]
    pub apply: Option<ApplyAction>,
    /// Whether to mark the notification for this update as resolved. Default: false.
    #[wire("?resolveNotification")]
    pub resolve_notification: Option<bool>,
}

pub(crate) fn require_profile(
    given: &Map<String, Value>,
    _: &mut Map<String, Value>,
) -> Result<(), Problem> {
    let profiles = given.get("profiles").and_then(Value::as_array);
    if profiles.is_none_or(Vec::is_empty) {
        return Err(Problem::new(
            "profiles",
            "must contain at least one profile",
        ));
    }
    Ok(())
}

impl ProfilesOptions {
    /// Creates options that contain a single profile.
    pub fn new(profile: ProfileOptions) -> Self {
        Self::default().profiles([profile])
    }
}

/// A filter for listing clusters. A cluster must match every field that you set. Mirrors `v1SearchFilterSummarySpec`.
#[options(filter, finish = build_search_filter)]
pub struct ClusterFilter {
    /// Only clusters with exactly this name.
    #[wire("filter/name")]
    pub name: Option<String>,
    /// Only clusters whose name contains this text.
    #[wire("filter/nameContains")]
    pub name_contains: Option<String>,
    /// Only clusters in one of these states.
    #[wire("filter/state")]
    pub state: Option<Vec<crate::ClusterState>>,
    /// Only clusters that have all of these tags, each written as `key:value` or `key`.
    #[wire("filter/tags")]
    pub tags: Option<Vec<String>>,
    /// Only clusters of this cloud type, such as `maas`.
    #[wire("filter/cloud")]
    pub cloud: Option<String>,
    /// Whether to list deleted clusters instead of existing ones.
    #[wire("filter/deleted")]
    pub deleted: Option<bool>,
    /// Whether to list virtual clusters instead of regular ones.
    #[wire("filter/nested")]
    pub nested: Option<bool>,
}

/// Converts the filter's fields to Palette's search filter syntax.
fn build_search_filter(
    _given: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    // The body has the fields in Palette's spelling, and each list as a list.
    let filter = body.remove("filter").unwrap_or_default();
    let string_condition = |property: &str, operator: &str, values: Value| {
        json!({"property": property, "type": "string", "condition": {"string": {
            "operator": operator, "negation": false, "match": {"conjunction": "or", "values": values}}}})
    };
    let deleted_condition = |value: bool| json!({"property": "isDeleted", "type": "bool", "condition": {"bool": {"value": value}}});

    let mut conditions = Vec::new();
    for (field, property, operator) in [
        ("name", "clusterName", "eq"),
        ("nameContains", "clusterName", "contains"),
        ("cloud", "environment", "eq"),
    ] {
        conditions.extend(
            filter
                .get(field)
                .map(|value| string_condition(property, operator, json!([value]))),
        );
    }
    if let Some(is_nested) = filter["nested"].as_bool() {
        let mut condition = string_condition("environment", "eq", json!(["nested"]));
        condition["condition"]["string"]["negation"] = json!(!is_nested);
        conditions.push(condition);
    }
    conditions.extend(filter["deleted"].as_bool().map(deleted_condition));
    conditions.extend(
        filter
            .get("state")
            .map(|states| string_condition("clusterState", "eq", states.clone())),
    );
    for tag in filter["tags"].as_array().into_iter().flatten() {
        conditions.push(string_condition("tags", "eq", json!([tag])));
    }
    if conditions.is_empty() {
        return Ok(());
    }

    let mut groups = vec![json!({"conjunction": "and", "filters": conditions})];
    let wants_deleted = filter["state"]
        .as_array()
        .is_some_and(|states| states.contains(&json!("Deleted")));
    if wants_deleted && filter["deleted"].is_null() {
        // A search that does not mention `isDeleted` may omit deleted clusters.
        let either = [true, false].map(deleted_condition);
        groups.push(json!({"conjunction": "or", "filters": either}));
    }

    put(body, "filter/conjunction", "and".into());
    put(body, "filter/filterGroups", groups.into());
    Ok(())
}
