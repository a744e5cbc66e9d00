//! The cluster model, and calls that create and delete clusters. The options for a new cluster are in
//! `cluster_options`.

use jiff::Timestamp;
use sdk_transport::{
    Error, Pager,
    definition::{calls, model, open_enum},
};

use crate::reading::require_found;
use crate::{
    ClusterConfig, ClusterFilter, ClusterFips, ClusterImport, ClusterLocation, ClusterOptions,
    ClusterOverview, ClusterProblem, ClusterProfileTemplate, ClusterRate, ClusterRateOptions,
    ClusterSummary, ClusterValidation, Condition, Metadata, Reference, RepaveState,
    VirtualClusters,
};

/// The lifecycle state of a cluster.
///
/// A Running cluster is not necessarily healthy. Check [`Health`](crate::Health) in the cluster overview.
///
/// Mirrors `v1ClusterState`.
#[open_enum]
pub enum ClusterState {
    /// The cluster was accepted, but provisioning has not started, for example because its gateway is busy.
    Pending = "Pending",
    /// The cluster is being provisioned.
    Provisioning = "Provisioning",
    /// The cluster has been provisioned.
    Running = "Running",
    /// The cluster is being deleted.
    Deleting = "Deleting",
    /// The cluster has been deleted. Palette keeps its record for some time.
    Deleted = "Deleted",
    /// The cluster is in an error state.
    Error = "Error",
    /// The cluster is being imported.
    Importing = "Importing",
    /// The cluster's Palette agent is not reporting.
    Unknown = "Unknown",
}

/// How Palette manages a cluster. The `Alloy…` values appear only in responses.
///
/// Mirrors `v1ClusterType`.
#[open_enum]
pub enum ClusterType {
    /// Palette provisioned the cluster and manages it.
    PureManage = "PureManage",
    /// Palette is attached to a cluster that it did not provision.
    PureAttach = "PureAttach",
    /// An imported cluster that Palette only monitors.
    AlloyMonitor = "AlloyMonitor",
    /// An imported cluster on which Palette manages add-ons.
    AlloyAssist = "AlloyAssist",
    /// An imported cluster that Palette fully manages.
    AlloyExtend = "AlloyExtend",
}

/// When Palette applies a profile change. Mirrors `v1SpcApplySettings.actionType`.
#[open_enum]
pub enum ApplyAction {
    /// Download and install the cluster profile change immediately.
    Now = "DownloadAndInstall",
    /// Defer the cluster profile change until you explicitly apply it.
    Later = "DownloadAndInstallLater",
}

/// A Kubernetes cluster that Palette manages.
///
/// `spec` holds the desired state and `status` the observed state. This is a snapshot from the time of the request. To
/// act on the cluster, use [`ClusterHandle`].
///
/// Mirrors `v1SpectroCluster`.
///
/// ```no_run
/// # mod palette_maas { pub use palette_client as palette; }
/// # async fn example(palette: palette_client::Client) -> Result<(), palette_client::Error> {
/// use palette_maas::palette::ClusterState;
///
/// let cluster = palette.clusters().get("edge-lab").await?;
/// if cluster.state() == Some(&ClusterState::Running) {
///     println!("{} has {} profiles", cluster.metadata.name, cluster.spec.profiles.len());
/// }
/// # Ok(())
/// # }
/// ```
#[model(key = "metadata/uid", also(deleted_at = "metadata/deletion_timestamp"))]
pub struct Cluster {
    /// The API version of the resource's schema.
    pub api_version: String,
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The cluster's metadata, including its name, UID and labels. The `overlordUid` annotation identifies its gateway.
    pub metadata: Metadata,
    /// The desired state of the cluster.
    pub spec: ClusterSpec,
    /// The observed state of the cluster. Briefly absent right after creation.
    pub status: Option<ClusterStatus>,
}

impl Cluster {
    /// Returns the lifecycle state of the cluster. Briefly `None` right after creation.
    pub fn state(&self) -> Option<&ClusterState> {
        self.status.as_ref()?.state.as_ref()
    }

    /// Returns the UID of the cluster's cloud configuration, for use with
    /// [`Client::cloud_config`](crate::Client::cloud_config).
    pub fn cloud_config_uid(&self) -> Option<&str> {
        self.spec
            .cloud_config_ref
            .as_ref()
            .map(|reference| reference.uid.as_str())
    }

    /// Returns the conditions that track the cluster's provisioning.
    pub fn conditions(&self) -> &[Condition] {
        self.status
            .as_ref()
            .map_or(&[], |status| status.conditions.as_slice())
    }
}

/// The desired state of a cluster. Mirrors `v1SpectroClusterSpec`.
#[model]
pub struct ClusterSpec {
    /// A reference to the cluster's cloud configuration.
    pub cloud_config_ref: Option<Reference>,
    /// The cloud type, which is `maas` for MAAS clusters.
    pub cloud_type: String,
    /// How Palette manages the cluster.
    pub cluster_type: Option<ClusterType>,
    /// The attached cluster profiles, as copied at the time they were attached.
    #[wire("clusterProfileTemplates")]
    pub profiles: Vec<ClusterProfileTemplate>,
    /// The management settings, such as OS patching, time zone, location and namespaces.
    pub cluster_config: ClusterConfig,
    /// The cluster template that the cluster was created from.
    #[wire("clusterTemplate")]
    pub template: Option<TemplateReference>,
}

/// The observed state of a cluster. Mirrors `v1SpectroClusterStatus`.
#[model]
pub struct ClusterStatus {
    /// The lifecycle state of the cluster.
    pub state: Option<ClusterState>,
    /// The conditions that track the cluster's provisioning.
    pub conditions: Vec<Condition>,
    /// The installation status of each pack.
    pub packs: Vec<PackStatus>,
    /// The endpoints of the cluster's Kubernetes API server.
    pub api_endpoints: Vec<ApiEndpoint>,
    /// The repave status, which shows whether a repave is waiting for approval.
    pub repave: Option<RepaveSummary>,
    /// Shows whether a profile change is waiting to be applied.
    pub spc_apply: Option<ApplyStatus>,
    /// The load balancer services that the cluster exposes.
    pub services: Vec<LoadBalancerService>,
    /// The upgrade history of the cluster.
    pub upgrades: Vec<Upgrade>,
    /// When the cluster's creation was aborted, if it was.
    pub abort_timestamp: Option<Timestamp>,
    /// The services that the cluster's add-ons expose.
    pub add_on_services: Vec<AddOnService>,
    /// The import status, for an imported cluster.
    #[wire("clusterImport")]
    pub import_status: Option<ClusterImport>,
    /// The FIPS compliance of the cluster.
    pub fips: Option<ClusterFips>,
    /// The geographic location of the cluster.
    pub location: Option<ClusterLocation>,
    /// The status of the cluster's profiles.
    pub profile_status: Option<ClusterProfileStatusSummary>,
    /// The virtual clusters on this cluster or, for a virtual cluster, its host cluster.
    #[wire("virtual")]
    pub virtual_clusters: Option<VirtualClusters>,
}

/// The installation status of a pack on a cluster. Mirrors `v1ClusterPackStatus`.
#[model]
pub struct PackStatus {
    /// The name of the pack.
    pub name: String,
    /// The version of the pack.
    pub version: String,
    /// The UID of the profile that contains the pack.
    pub profile_uid: String,
    /// The pack type, such as `spectro` or `helm`.
    #[wire("type")]
    pub kind: String,
    /// The condition that shows whether the pack is ready.
    pub condition: Option<Condition>,
    /// When installation of the pack started.
    pub start_time: Option<Timestamp>,
    /// When installation of the pack finished.
    pub end_time: Option<Timestamp>,
    /// The load balancer services that the pack exposes.
    pub services: Vec<LoadBalancerService>,
    /// The status of the pack's manifests.
    pub manifests: Vec<PackManifestStatus>,
}

/// The endpoint of a Kubernetes API server. Mirrors `v1APIEndpoint`.
#[model]
pub struct ApiEndpoint {
    /// The hostname or IP address of the API server.
    pub host: String,
    /// The port of the API server.
    pub port: u16,
}

/// The repave status of a cluster. Mirrors `v1ClusterRepaveStatus`.
#[model]
pub struct RepaveSummary {
    /// The approval state of the repave.
    pub state: Option<RepaveState>,
}

/// The status of a pending profile change on a cluster. Mirrors `v1SpcApply`.
#[model]
pub struct ApplyStatus {
    /// Whether the cluster profile change is applied immediately or deferred.
    pub action_type: Option<ApplyAction>,
    /// Whether the cluster profile change is ready to be applied.
    pub can_be_applied: bool,
    /// When a profile change was last applied.
    pub patch_applied_time: Option<Timestamp>,
    /// When the profile change was last modified.
    pub last_modified_time: Option<Timestamp>,
    /// The digest of the custom resource definitions (CRDs).
    pub crd_digest: String,
    /// The hash of all profiles on the cluster.
    pub spc_hash: String,
    /// The hash of the infrastructure profile.
    pub spc_infra_hash: String,
}

/// A load balancer service on a cluster. Mirrors `v1LoadBalancerService`.
#[model]
pub struct LoadBalancerService {
    /// The name of the Kubernetes load balancer service.
    pub name: String,
    /// The hostname or IP address of the service.
    pub host: String,
    /// The ports that the service exposes.
    pub ports: Vec<ServicePort>,
}

/// A port that a service exposes. Mirrors `v1ServicePort`.
#[model]
pub struct ServicePort {
    /// The port on which the service listens.
    pub port: u16,
    /// The protocol of the port, such as TCP.
    pub protocol: String,
}

/// An entry in a cluster's upgrade history. Mirrors `v1Upgrades`.
#[model]
pub struct Upgrade {
    /// The reasons why the cluster was upgraded.
    pub reason: Vec<String>,
    /// When the cluster was upgraded.
    pub timestamp: Option<Timestamp>,
}

/// A service that an add-on exposes. Mirrors `v1SpectroClusterAddOnService`.
#[model]
pub struct AddOnService {
    /// The endpoint of the add-on service.
    pub endpoint: String,
    /// The name of the add-on service.
    pub name: String,
}

/// The status of one manifest in a pack. Mirrors `v1ClusterPackManifestStatus`.
#[model]
pub struct PackManifestStatus {
    /// The condition that shows the state of the manifest.
    pub condition: Option<Condition>,
    /// The name of the manifest.
    pub name: String,
    /// The UID of the manifest.
    pub uid: String,
}

/// The status of a cluster's profiles. Mirrors `v1ProfileStatus`.
#[model]
pub struct ClusterProfileStatusSummary {
    /// Whether the pack values contain user-defined macros.
    pub has_user_macros: bool,
}

/// A reference to the cluster template that a cluster was created from. Mirrors `v1SpectroClusterTemplateRef`.
#[model(names(crate::ClusterTemplate))]
pub struct TemplateReference {
    /// The UID of the cluster template's project.
    pub project_uid: String,
    /// The UID of the cluster template.
    pub uid: String,
}

/// Lists, validates, creates and imports clusters.
///
/// To act on one existing cluster, use [`ClusterHandle`].
///
/// ```no_run
/// # mod palette_maas { pub use palette_client as palette; }
/// # async fn example(palette: palette_client::Client) -> Result<(), palette_client::Error> {
/// use palette_maas::palette::ClusterFilter;
///
/// let filter = ClusterFilter::new().name_contains("edge");
/// for cluster in palette.clusters().list(&filter).collect_all().await? {
///     println!("{}", cluster.metadata.name);
/// }
/// # Ok(())
/// # }
/// ```
#[calls(clusters, noun = "cluster")]
impl Clusters {
    /// Lists the clusters that match the filter, one page at a time.
    ///
    /// Calls `POST /v1/dashboard/spectroclusters/search`.
    #[post("/v1/dashboard/spectroclusters/search", reading)]
    pub fn list(&self, filter: &ClusterFilter) -> Pager<ClusterSummary>;

    /// Gets a cluster by UID or name.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}`.
    #[get("/v1/spectroclusters/{uid}")]
    pub async fn get(&self, #[of(Cluster)] uid: &str) -> Result<Cluster, Error>;

    /// Finds a cluster by exact name. Deleted clusters and virtual clusters are ignored.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if your API key cannot see a cluster with this name.
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if several clusters have the name, for example in different
    /// projects.
    pub async fn find(&self, name: &str) -> Result<ClusterSummary, Error> {
        require_found(
            self.client.find_cluster_by_name(name).await?,
            "cluster",
            name,
        )
    }

    /// Checks whether a name is available for a new cluster.
    ///
    /// Calls `GET /v1/spectroclusters/validate/name`.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) or [`BadRequest`](crate::ErrorKind::BadRequest), with the
    /// reason from Palette, if the name cannot be used.
    #[get("/v1/spectroclusters/validate/name")]
    pub async fn validate_name(&self, name: &str) -> Result<(), Error>;

    /// Validates a cluster without creating it. Returns the problems that Palette found, or an empty list if the
    /// cluster can be created.
    ///
    /// Calls `POST /v1/spectroclusters/maas/validate`.
    ///
    /// # Errors
    /// Fails if Palette cannot validate the request at all, for example because the cloud account does not exist.
    pub async fn validate(&self, options: &ClusterOptions) -> Result<Vec<ClusterProblem>, Error> {
        Ok(self.validation(options).await?.into_problems())
    }

    #[post("/v1/spectroclusters/maas/validate", reading, called = "validate")]
    async fn validation(&self, options: &ClusterOptions) -> Result<ClusterValidation, Error>;

    /// Creates a cluster and returns its UID. Use [`ClusterHandle::wait_running_and_healthy`] to wait for provisioning.
    ///
    /// Calls `POST /v1/spectroclusters/maas`.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if the name is in use.
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if Palette rejects the options.
    #[post("/v1/spectroclusters/maas", answer = "uid")]
    pub async fn create(&self, options: &ClusterOptions) -> Result<String, Error>;

    /// Estimates the hourly cost of a cluster. Covers the machines and disks of clouds that have pricing data.
    ///
    /// Calls `POST /v1/spectroclusters/maas/rate`.
    #[post("/v1/spectroclusters/maas/rate", reading)]
    pub async fn rate(&self, options: &ClusterRateOptions) -> Result<ClusterRate, Error>;
}

/// Operates on one cluster, identified by UID or name.
///
/// Use the handle to read the cluster's state, change its profiles and settings, download kubeconfigs, and delete it.
/// Creating the handle does not send a request.
///
/// ```no_run
/// # async fn example(palette: palette_client::Client) -> Result<(), palette_client::Error> {
/// let cluster = palette.cluster("edge-lab");
/// println!("{:?}", cluster.state().await?);
/// for node in cluster.nodes().await? {
///     println!("{}", node.metadata.name);
/// }
/// # Ok(())
/// # }
/// ```
#[calls(cluster(#[of(Cluster)] uid), noun = "cluster")]
impl ClusterHandle {
    /// Gets the cluster.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the cluster does not exist.
    #[get("/v1/spectroclusters/{uid}")]
    pub async fn get(&self) -> Result<Cluster, Error>;

    /// Gets only the lifecycle state of the cluster. This is the cheapest status request. Briefly returns `None` right
    /// after creation.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/status`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the cluster does not exist.
    #[get("/v1/spectroclusters/{uid}/status", answer = "status/state")]
    pub async fn state(&self) -> Result<Option<ClusterState>, Error>;

    /// Gets the console's summary of the cluster. Use [`ClusterHandle::get`] instead for the whole cluster.
    ///
    /// Calls `GET /v1/dashboard/spectroclusters/{uid}`.
    #[get("/v1/dashboard/spectroclusters/{uid}")]
    pub async fn summary(&self) -> Result<ClusterOverview, Error>;

    /// Gets the console's summary with the cluster's health. Use [`ClusterHandle::get`] for everything else.
    ///
    /// Calls `GET /v1/dashboard/spectroclusters/{uid}/overview`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the cluster does not exist.
    #[get("/v1/dashboard/spectroclusters/{uid}/overview")]
    pub async fn overview(&self) -> Result<ClusterOverview, Error>;

    /// Deletes the cluster and releases its machines. The driver's `delete` also protects machines in maintenance,
    /// waits for the release, deletes a cloud account that it created, and reports leftovers.
    ///
    /// The cluster's gateway must be running. If the cluster is still being provisioned, this aborts provisioning. Use
    /// [`ClusterHandle::wait_deleted`] to wait for the result.
    ///
    /// Calls `DELETE /v1/spectroclusters/{uid}`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the cluster does not exist.
    #[delete("/v1/spectroclusters/{uid}")]
    pub async fn delete(&self) -> Result<(), Error>;

    /// Force-deletes a cluster whose deletion is stuck. Its machines and IP addresses are not released, so you must
    /// clean them up manually. The driver's `force_delete` also lists those leftovers, with their cleanup commands.
    ///
    /// Palette allows this only after the cluster has been in the `Deleting` state for 15 minutes.
    ///
    /// Calls `DELETE /v1/spectroclusters/{uid}`.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) or [`BadRequest`](crate::ErrorKind::BadRequest) if the
    /// cluster has not been deleting for long enough. The error names the rule, `E_FORCE_TOO_EARLY` or
    /// `E_FORCE_NOT_DELETING`.
    pub async fn force_delete(&self) -> Result<(), Error> {
        match self.send_force_delete().await {
            Err(error) => Err(crate::lifecycle_rules::explain_force_delete(self, error).await),
            deleted => deleted,
        }
    }

    #[delete("/v1/spectroclusters/{uid}?forceDelete=true", called = "force_delete")]
    async fn send_force_delete(&self) -> Result<(), Error>;
}
