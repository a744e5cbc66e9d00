//! Workspaces: namespaces across several clusters in a project, with shared quotas, role bindings and backups.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, List,
    definition::{Problem, calls, model, options},
};
use serde_json::{Map, Value, json};

use crate::{
    Cluster, GpuLimit, Metadata, MetadataOptions, NamespaceResources, Rbac, RbacOptions, Reference,
    WorkspaceBackupConfig, WorkspaceBackupPolicy, reading::require_found,
};

/// A summary of a workspace, as returned by list calls. Mirrors `v1DashboardWorkspace`.
#[model(key = "metadata/uid", names(Workspace))]
pub struct WorkspaceSummary {
    /// The workspace's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the workspace.
    pub spec: WorkspaceSummarySpec,
    /// The current status of the workspace.
    pub status: WorkspaceSummaryStatus,
}

/// The settings of a workspace, as shown in a summary of the workspace. Mirrors `v1DashboardWorkspaceSpec`.
#[model]
pub struct WorkspaceSummarySpec {
    /// The clusters in the workspace.
    #[wire("clusterRefs")]
    pub clusters: Vec<Reference>,
    /// The names of the workspace's namespaces.
    pub namespaces: Vec<String>,
    /// The resource quota for all namespaces in the workspace combined.
    pub quota: Option<WorkspaceSummaryQuota>,
}

/// The resource quota in a workspace summary. Mirrors `v1DashboardWorkspaceQuota`.
#[model]
pub struct WorkspaceSummaryQuota {
    /// The CPU, memory and GPU limits.
    #[wire("resourceAllocation")]
    pub resources: Option<WorkspaceSummaryResources>,
}

/// The CPU, memory and GPU limits in a workspace summary. Mirrors `v1DashboardWorkspaceQuotaResourceAllocation`.
#[model]
pub struct WorkspaceSummaryResources {
    /// Maximum number of CPU cores that the workspace can use.
    pub cpu: f64,
    /// The limit on the GPUs that the workspace can use.
    #[wire("gpuConfig")]
    pub gpu: Option<GpuLimit>,
    /// Maximum memory that the workspace can use, in MiB.
    pub memory: f64,
}

/// The resource usage of a workspace. Mirrors `v1DashboardWorkspaceStatus`.
#[model]
pub struct WorkspaceSummaryStatus {
    /// The resource usage of each namespace.
    pub namespaces: Vec<WorkspaceNamespaceUsage>,
    /// The combined resource usage of all namespaces.
    pub total: Option<WorkspaceUsage>,
}

/// The resource usage of one namespace in a workspace. Mirrors `v1DashboardWorkspaceNamespaceAllocation`.
#[model]
pub struct WorkspaceNamespaceUsage {
    /// The name of the namespace.
    pub name: String,
    /// The namespace's combined resource usage across all clusters.
    pub total: Option<WorkspaceUsage>,
}

/// The CPU and memory usage of a workspace or namespace. Mirrors `v1DashboardWorkspaceAllocation`.
#[model]
pub struct WorkspaceUsage {
    /// The workspace's CPU usage.
    pub cpu: Option<AllocatedResource>,
    /// The workspace's memory usage.
    pub memory: Option<AllocatedResource>,
}

/// The allocated and used amounts of one resource. Mirrors `v1DashboardWorkspaceResourceAllocation`.
#[model]
pub struct AllocatedResource {
    /// The amount of CPU or memory that is allocated.
    pub allocated: f64,
    /// The amount of CPU or memory that is in use.
    #[wire("usage")]
    pub used: f64,
}

/// A workspace: namespaces across several clusters, with shared quotas, role bindings and backups. Mirrors
/// `v1Workspace`.
#[model(key = "metadata/uid")]
pub struct Workspace {
    /// The workspace's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the workspace.
    pub spec: WorkspaceSpec,
    /// The current status of the workspace.
    pub status: WorkspaceStatus,
}

/// The specification of a workspace. Mirrors `v1WorkspaceSpec`.
#[model]
pub struct WorkspaceSpec {
    /// The clusters in the workspace.
    #[wire("clusterRefs")]
    pub clusters: Vec<WorkspaceCluster>,
    /// The namespaces in the workspace.
    #[wire("clusterNamespaces")]
    pub namespaces: Vec<WorkspaceNamespace>,
    /// The workspace's Kubernetes role bindings.
    #[wire("clusterRbacs")]
    pub rbacs: Vec<Rbac>,
    /// The policies of the workspace, such as scheduled backups.
    pub policies: Option<WorkspacePolicies>,
    /// The resource quota for all namespaces in the workspace combined.
    pub quota: Option<WorkspaceQuota>,
}

/// A reference to a cluster in a workspace or cluster group. Mirrors `v1WorkspaceClusterRef` and
/// `v1ClusterGroupClusterRef`.
#[model(key = "uid", names(Cluster))]
pub struct WorkspaceCluster {
    /// The UID of a cluster in the workspace.
    #[wire("clusterUid")]
    pub uid: String,
    /// The name of a cluster in the workspace.
    #[wire("clusterName")]
    pub name: String,
}

/// A namespace of a workspace. Mirrors `v1WorkspaceClusterNamespace`.
#[model(key = "name")]
pub struct WorkspaceNamespace {
    /// The namespace name, or a regular expression if `is_regex` is set.
    pub name: String,
    /// Whether the name is a regular expression.
    pub is_regex: bool,
    /// The container images that are not allowed in the namespace.
    pub image: Option<WorkspaceImages>,
    /// The resource quotas of the namespace.
    #[wire("namespaceResourceAllocation")]
    pub resources: Option<WorkspaceNamespaceResources>,
}

/// The container images that are not allowed in a namespace. Mirrors `v1WorkspaceNamespaceImage`.
#[model]
pub struct WorkspaceImages {
    /// The container images that are not allowed to run, such as `nginx:latest`.
    #[wire("blackListedImages")]
    pub denied: Vec<String>,
}

/// The resource quotas of a namespace in a workspace. Mirrors `v1WorkspaceNamespaceResourceAllocation`.
#[model]
pub struct WorkspaceNamespaceResources {
    /// The quotas for specific clusters, which override the default.
    #[wire("clusterResourceAllocations")]
    pub clusters: Vec<WorkspaceClusterResources>,
    /// The default quota, for clusters that have no specific quota.
    #[wire("defaultResourceAllocation")]
    pub default: Option<NamespaceResources>,
}

/// The resource quota of a namespace on one cluster. Mirrors `v1ClusterResourceAllocation`.
#[model]
pub struct WorkspaceClusterResources {
    /// The UID of the cluster that the resource limits apply to.
    pub cluster_uid: String,
    /// The CPU, memory and GPU limits.
    #[wire("resourceAllocation")]
    pub resources: Option<NamespaceResources>,
}

/// The policies of a workspace. Mirrors `v1WorkspacePolicies`.
#[model]
pub struct WorkspacePolicies {
    /// The backup policy of the workspace.
    #[wire("backupPolicy")]
    pub backup: Option<WorkspaceBackupConfig>,
}

/// The resource quota for all namespaces in a workspace combined. Mirrors `v1WorkspaceQuota`.
#[model]
pub struct WorkspaceQuota {
    /// The CPU, memory and GPU limits. 0 means no limit.
    #[wire("resourceAllocation")]
    pub resources: Option<NamespaceResources>,
}

/// The errors from applying a workspace to its clusters. Mirrors `v1WorkspaceStatus`.
#[model]
pub struct WorkspaceStatus {
    /// The errors that occurred in the workspace's clusters.
    pub errors: Vec<WorkspaceError>,
}

/// An error from applying a workspace resource to a cluster. Mirrors `v1WorkspaceError`.
#[model]
pub struct WorkspaceError {
    /// The UID of the cluster in which the error occurred.
    pub cluster_uid: String,
    /// A human-readable description of the error.
    #[wire("msg")]
    pub message: String,
    /// The name of the resource that failed.
    pub name: String,
    /// The type of the resource that failed.
    pub resource_type: String,
}

/// Settings for a new workspace. Mirrors `v1WorkspaceEntity`.
#[options]
pub struct WorkspaceOptions {
    /// The annotations of the workspace. The `description` annotation holds its description.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the workspace. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the workspace.
    #[wire("metadata/name")]
    pub name: String,
    /// The clusters in the workspace.
    #[wire("spec/clusterRefs")]
    pub clusters: Vec<WorkspaceClusterOptions>,
    /// The namespaces in the workspace.
    #[wire("spec/clusterNamespaces")]
    pub namespaces: Vec<WorkspaceNamespaceOptions>,
    /// The workspace's Kubernetes role bindings.
    #[wire("spec/clusterRbacs")]
    pub rbacs: Vec<RbacOptions>,
    /// The schedule and content of the workspace's backups.
    #[wire("spec/policies/backupPolicy")]
    pub backup_policy: Option<WorkspaceBackupPolicy>,
    /// Maximum number of CPU cores for all namespaces combined. Default: no limit.
    #[wire("spec/quota/resourceAllocation/cpuCores")]
    pub cpu_cores: Option<f64>,
    /// Maximum memory for all namespaces combined, in MiB. Default: no limit.
    #[wire("spec/quota/resourceAllocation/memoryMiB")]
    pub memory_mib: Option<f64>,
    /// Maximum number of GPUs for all namespaces combined. Default: no limit.
    #[wire("spec/quota/resourceAllocation/gpuConfig/limit")]
    pub gpu_limit: Option<i32>,
}

/// A cluster of a workspace. Mirrors `v1WorkspaceClusterRef`.
#[options(reference = "uid")]
pub struct WorkspaceClusterOptions {
    /// The UID of a cluster in the workspace.
    #[of(Cluster)]
    #[wire("clusterUid")]
    pub uid: String,
    /// The name of a cluster in the workspace.
    #[wire("clusterName")]
    pub name: Option<String>,
}

/// A namespace of a workspace. Mirrors `v1WorkspaceClusterNamespace`.
#[options]
pub struct WorkspaceNamespaceOptions {
    /// The namespace name, or a regular expression if `is_regex` is set.
    pub name: String,
    /// Whether the name is a regular expression.
    #[wire("isRegex")]
    pub is_regex: bool,
    /// The container images that are not allowed in the namespace, such as `nginx:latest`.
    #[wire("image/blackListedImages")]
    pub denied_images: Vec<String>,
    /// Maximum number of CPU cores on each cluster.
    #[wire("namespaceResourceAllocation/defaultResourceAllocation/cpuCores")]
    pub cpu_cores: Option<f64>,
    /// Maximum memory on each cluster, in MiB.
    #[wire("namespaceResourceAllocation/defaultResourceAllocation/memoryMiB")]
    pub memory_mib: Option<f64>,
    /// Maximum number of GPUs on each cluster.
    #[wire("namespaceResourceAllocation/defaultResourceAllocation/gpuConfig/limit")]
    pub gpu_limit: Option<i32>,
    /// The quotas for specific clusters, which override the defaults.
    #[wire("namespaceResourceAllocation/clusterResourceAllocations")]
    pub clusters: Vec<WorkspaceClusterLimits>,
}

/// The resource quota of a namespace on one cluster. Mirrors `v1ClusterResourceAllocation`.
#[options]
pub struct WorkspaceClusterLimits {
    /// The UID of the cluster that the resource limits apply to.
    #[of(Cluster)]
    #[wire("clusterUid")]
    pub uid: String,
    /// Maximum number of CPU cores to use in this cluster.
    #[wire("resourceAllocation/cpuCores")]
    pub cpu_cores: Option<f64>,
    /// Maximum memory to use in this cluster, in MiB.
    #[wire("resourceAllocation/memoryMiB")]
    pub memory_mib: Option<f64>,
    /// Maximum number of GPUs to use in this cluster.
    #[wire("resourceAllocation/gpuConfig/limit")]
    pub gpu_limit: Option<i32>,
}

/// The desired clusters, namespaces and quotas of a workspace. Mirrors `v1WorkspaceClusterNamespacesEntity`.
#[options(finish = always_send_lists, partial)]
pub struct UpdateWorkspace {
    /// The complete list of clusters. An empty list removes all clusters from the workspace.
    #[wire("clusterRefs")]
    pub clusters: Vec<WorkspaceClusterOptions>,
    /// The complete list of namespaces. An empty list removes all namespaces from the workspace.
    #[wire("clusterNamespaces")]
    pub namespaces: Vec<WorkspaceNamespaceOptions>,
    /// Maximum number of CPU cores for all namespaces combined. Default: no limit.
    #[wire("quota/resourceAllocation/cpuCores")]
    pub cpu_cores: Option<f64>,
    /// Maximum memory for all namespaces combined, in MiB. Default: no limit.
    #[wire("quota/resourceAllocation/memoryMiB")]
    pub memory_mib: Option<f64>,
    /// Maximum number of GPUs for all namespaces combined. Default: no limit.
    #[wire("quota/resourceAllocation/gpuConfig/limit")]
    pub gpu_limit: Option<i32>,
}

/// Empty lists are sent too, because they replace the stored lists.
fn always_send_lists(_: &Map<String, Value>, body: &mut Map<String, Value>) -> Result<(), Problem> {
    for list in ["clusterRefs", "clusterNamespaces"] {
        body.entry(list).or_insert_with(|| json!([]));
    }
    Ok(())
}

/// Manages the workspaces of a project.
#[calls(workspaces, noun = "workspace")]
impl Workspaces {
    /// Lists all workspaces.
    ///
    /// Calls `GET /v1/dashboard/workspaces`.
    #[get("/v1/dashboard/workspaces")]
    pub async fn list(&self) -> Result<List<WorkspaceSummary>, Error>;

    /// Finds a workspace by exact name.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if your API key cannot see a workspace with this name.
    pub async fn find(&self, name: &str) -> Result<Workspace, Error> {
        let found = self.list().await?.complete()?;
        let mut found = found.iter().map(|workspace| &workspace.metadata);
        let found = found.find(|metadata| metadata.name == name);
        self.get(&require_found(found, "workspace", name)?.uid)
            .await
    }

    /// Gets a workspace.
    ///
    /// Calls `GET /v1/workspaces/{uid}`.
    #[get("/v1/workspaces/{uid}")]
    pub async fn get(&self, #[of(Workspace)] uid: &str) -> Result<Workspace, Error>;

    /// Creates a workspace and returns its UID.
    ///
    /// Calls `POST /v1/workspaces`.
    #[post("/v1/workspaces", answer = "uid")]
    pub async fn create(&self, options: &WorkspaceOptions) -> Result<String, Error>;

    /// Updates a workspace's clusters, namespaces and quotas.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/workspaces/{uid}/clusterNamespaces`.
    #[put("/v1/workspaces/{uid}/clusterNamespaces")]
    pub async fn update(
        &self,
        #[of(Workspace)] uid: &str,
        options: &UpdateWorkspace,
    ) -> Result<(), Error>;

    /// Updates a workspace's name, labels and annotations.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/workspaces/{uid}/meta`.
    #[put("/v1/workspaces/{uid}/meta")]
    pub async fn update_metadata(
        &self,
        #[of(Workspace)] uid: &str,
        options: &MetadataOptions,
    ) -> Result<(), Error>;

    /// Deletes a workspace. Its namespaces are kept on the clusters.
    ///
    /// Calls `DELETE /v1/workspaces/{uid}`.
    #[delete("/v1/workspaces/{uid}")]
    pub async fn delete(&self, #[of(Workspace)] uid: &str) -> Result<(), Error>;

    /// Adds role bindings to all clusters of a workspace and returns their UID.
    ///
    /// Calls `POST /v1/workspaces/{uid}/clusterRbacs`.
    #[post("/v1/workspaces/{uid}/clusterRbacs", answer = "uid")]
    pub async fn create_rbac(
        &self,
        #[of(Workspace)] uid: &str,
        options: &RbacOptions,
    ) -> Result<String, Error>;

    /// Updates a set of role bindings in a workspace.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.
    #[put("/v1/workspaces/{uid}/clusterRbacs/{rbac}")]
    pub async fn update_rbac(
        &self,
        #[of(Workspace)] uid: &str,
        #[of(Rbac)] rbac: &str,
        options: &RbacOptions,
    ) -> Result<(), Error>;

    /// Deletes a set of role bindings from a workspace.
    ///
    /// Calls `DELETE /v1/workspaces/{uid}/clusterRbacs/{clusterRbacUid}`.
    #[delete("/v1/workspaces/{uid}/clusterRbacs/{rbac}")]
    pub async fn delete_rbac(
        &self,
        #[of(Workspace)] uid: &str,
        #[of(Rbac)] rbac: &str,
    ) -> Result<(), Error>;
}
