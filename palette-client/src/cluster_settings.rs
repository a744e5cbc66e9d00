//! Cluster management settings, which you can set at creation or change individually later.

use std::collections::BTreeMap;

use jiff::Timestamp;
use sdk_transport::{
    Error,
    definition::{calls, model, open_enum, options},
};

use crate::{
    ClusterHandle, Clusters, DeploymentType, HostClusterOptions, HostEndpointType,
    HyperShiftOptions, Location, NamespaceOptions, OsPatchPolicy, RbacOptions, Reference,
    labels_from_tags,
};

/// The management settings of a cluster, such as OS patching, time zone and role bindings. Mirrors
/// `v1ClusterConfigEntity`.
#[options]
pub struct ClusterSettings {
    /// Free-form text to store with the cluster.
    #[wire("clusterMetaAttribute")]
    pub meta_attribute: Option<String>,
    /// How long a control plane node can be `NotReady` before it is replaced, such as `10m`.
    #[wire("controlPlaneHealthCheckTimeout")]
    pub control_plane_health_check_timeout: Option<String>,
    /// The settings for hosting virtual clusters on this cluster.
    #[wire("hostClusterConfig")]
    pub host_cluster: Option<HostClusterOptions>,
    /// The cluster's OpenShift or HyperShift settings.
    #[wire("hyperShiftConfig")]
    pub hyper_shift: Option<HyperShiftOptions>,
    /// Whether Palette's management of the cluster is paused.
    #[wire("lifecycleConfig/pause")]
    pub pause: Option<bool>,
    /// The geographic location of the cluster.
    pub location: Option<Location>,
    /// The OS patching schedule for the nodes.
    #[wire("machineManagementConfig/osPatchConfig")]
    pub os_patch_policy: Option<OsPatchPolicy>,
    /// The resource quotas for the cluster's namespaces.
    #[wire("resources/namespaces")]
    pub namespaces: Vec<NamespaceOptions>,
    /// The cluster's Kubernetes role bindings.
    #[wire("resources/rbacs")]
    pub rbacs: Vec<RbacOptions>,
    /// The time zone, such as `Europe/Berlin`.
    pub timezone: Option<String>,
    /// Whether worker pools are updated in parallel.
    #[wire("updateWorkerPoolsInParallel")]
    pub update_worker_pools_in_parallel: Option<bool>,
}

/// The management settings of a cluster, such as OS patching, time zone and role bindings. Mirrors `v1ClusterConfig`.
#[model]
pub struct ClusterConfig {
    /// Free-form text to store with the cluster.
    #[wire("clusterMetaAttribute")]
    pub meta_attribute: String,
    /// References to the cluster's role bindings.
    #[wire("clusterRbac")]
    pub rbacs: Vec<Reference>,
    /// References to the cluster's namespaces and role bindings.
    #[wire("clusterResources")]
    pub resources: Option<ClusterResources>,
    /// How long a control plane node can be `NotReady` before it is replaced, such as `10m`.
    pub control_plane_health_check_timeout: String,
    /// The settings for hosting virtual clusters on this cluster.
    #[wire("hostClusterConfig")]
    pub host_cluster: Option<HostClusterConfig>,
    /// The settings for hybrid node pools, whose nodes are provided by other clusters.
    #[wire("hybridClusterConfig")]
    pub hybrid: Option<HybridConfig>,
    /// The cluster's OpenShift or HyperShift settings.
    #[wire("hyperShiftConfig")]
    pub hyper_shift: Option<HyperShift>,
    /// Shows whether Palette's management of the cluster is paused.
    #[wire("lifecycleConfig")]
    pub lifecycle: Option<LifecycleConfig>,
    /// The machine health check settings, which decide when a node is unhealthy.
    #[wire("machineHealthConfig")]
    pub machine_health: Option<MachineHealthConfig>,
    /// The OS patching settings for the cluster's machines.
    #[wire("machineManagementConfig")]
    pub machine_management: Option<MachineManagement>,
    /// The time zone, such as `Europe/Berlin`.
    pub timezone: String,
    /// Whether worker pools are updated in parallel.
    pub update_worker_pools_in_parallel: bool,
}

impl ClusterConfig {
    /// Returns the OS patching schedule for the nodes, if one is set.
    pub fn os_patch_config(&self) -> Option<&OsPatchConfig> {
        self.machine_management.as_ref()?.os_patch_config.as_ref()
    }
}

/// The namespaces and role bindings of a cluster. Mirrors `v1ClusterResources`.
#[model]
pub struct ClusterResources {
    /// References to the cluster's namespaces.
    pub namespaces: Vec<Reference>,
    /// References to the cluster's role bindings.
    pub rbacs: Vec<Reference>,
}

/// The settings for hosting virtual clusters on a cluster. Mirrors `v1HostClusterConfig`.
#[model]
pub struct HostClusterConfig {
    /// How virtual clusters are exposed: through an ingress or a load balancer.
    #[wire("clusterEndpoint")]
    pub endpoint: Option<HostClusterEndpoint>,
    /// The cluster group that the cluster belongs to.
    pub cluster_group: Option<Reference>,
    /// The host cluster, if this is a virtual cluster.
    pub host_cluster: Option<Reference>,
    /// Whether the cluster can host virtual clusters.
    pub is_host_cluster: bool,
}

/// The endpoint that exposes virtual clusters. Mirrors `v1HostClusterEndpoint`.
#[model]
pub struct HostClusterEndpoint {
    /// The ingress or load balancer settings.
    pub config: Option<HostClusterEndpointConfig>,
    /// The endpoint type: ingress or load balancer.
    #[wire("type")]
    pub kind: Option<HostEndpointType>,
}

/// The ingress or load balancer settings that expose virtual clusters. Mirrors `v1HostClusterEndpointConfig`.
#[model]
pub struct HostClusterEndpointConfig {
    /// The settings of the ingress that exposes virtual clusters.
    #[wire("ingressConfig")]
    pub ingress: Option<Ingress>,
    /// The settings of the load balancer that exposes virtual clusters.
    #[wire("loadBalancerConfig")]
    pub load_balancer: Option<LoadBalancer>,
}

/// An ingress that exposes virtual clusters. Mirrors `v1IngressConfig`.
#[model]
pub struct Ingress {
    /// The hostname of the ingress that exposes virtual clusters.
    pub host: String,
    /// The port of the ingress that exposes virtual clusters.
    pub port: u32,
}

/// A load balancer that exposes virtual clusters. Mirrors `v1LoadBalancerConfig`.
#[model]
pub struct LoadBalancer {
    /// The external IP addresses of the load balancer.
    #[wire("externalIPs")]
    pub external_ips: Vec<String>,
    /// The external traffic policy of the load balancer.
    pub external_traffic_policy: String,
    /// The source CIDRs that are allowed to reach the load balancer.
    #[wire("loadBalancerSourceRanges")]
    pub source_ranges: Vec<String>,
}

/// The settings for hybrid node pools, whose nodes are provided by other clusters. Mirrors `v1HybridClusterConfig`.
#[model]
pub struct HybridConfig {
    /// The UID of the cluster.
    pub cluster_uid: String,
    /// Whether hybrid node pools are enabled.
    #[wire("enable")]
    pub is_enabled: bool,
    /// The clusters that provide the hybrid node pools.
    pub hybrid_machine_pool_cluster_refs: Vec<HybridCluster>,
}

/// A cluster that provides a hybrid node pool. Mirrors `v1HybridPoolClusterRef`.
#[model]
pub struct HybridCluster {
    /// The cloud type, such as `maas` or `all`.
    pub cloud_type: String,
    /// The UID of the cluster.
    pub uid: String,
}

/// The OpenShift or HyperShift settings of a cluster. Mirrors `v1HyperShiftConfig`.
#[model]
pub struct HyperShift {
    /// The cluster's role: a HyperShift host or a hosted OpenShift cluster.
    #[wire("clusterDeploymentType")]
    pub deployment_type: Option<DeploymentType>,
    /// The UID of the cluster that hosts the control plane.
    pub host_cluster_uid: String,
}

/// The pause setting of a cluster. Mirrors `v1LifecycleConfig`.
#[model]
pub struct LifecycleConfig {
    /// Whether Palette's management of the cluster is paused.
    #[wire("pause")]
    pub is_paused: bool,
}

/// The machine health check settings, which decide when a node is unhealthy. Mirrors `v1MachineHealthCheckConfig`.
#[model]
pub struct MachineHealthConfig {
    /// Maximum number or percentage of unhealthy nodes, such as `40%`. Above this limit, no nodes are replaced.
    #[wire("healthCheckMaxUnhealthy")]
    pub max_unhealthy: String,
    /// How long a node's network can be unavailable before the node is unhealthy, such as `10m`.
    #[wire("networkReadyHealthCheckDuration")]
    pub network_ready_timeout: String,
    /// How long a node can be `NotReady` before it is unhealthy, such as `10m`.
    #[wire("nodeReadyHealthCheckDuration")]
    pub node_ready_timeout: String,
}

/// The OS patching settings for a cluster's machines. Mirrors `v1MachineManagementConfig`.
#[model]
pub struct MachineManagement {
    /// The OS patching schedule for the nodes.
    pub os_patch_config: Option<OsPatchConfig>,
}

/// The OS patching schedule for the nodes. Mirrors `v1OsPatchConfig`.
#[model]
pub struct OsPatchConfig {
    /// The time after which to run a one-time patch.
    #[wire("onDemandPatchAfter")]
    pub once_after: Option<Timestamp>,
    /// Whether to patch a node when it first boots.
    #[wire("patchOnBoot")]
    pub on_boot: bool,
    /// Whether to reboot a node if a patch requires it.
    pub reboot_if_required: bool,
    /// The schedule, as a cron expression.
    pub schedule: String,
}

/// The geographic location of a cluster. Mirrors `v1ClusterLocation`.
#[model]
pub struct ClusterLocation {
    /// The code of the country where the cluster is located.
    pub country_code: String,
    /// The name of the country where the cluster is located.
    pub country_name: String,
    /// The cluster's latitude and longitude.
    #[wire("geoLoc")]
    pub coordinates: Option<Coordinates>,
    /// The code of the geographic region where the cluster is located.
    pub region_code: String,
    /// The name of the geographic region where the cluster is located.
    pub region_name: String,
}

/// A geographic position, as latitude and longitude. Mirrors `v1GeolocationLatlong`.
#[model]
pub struct Coordinates {
    /// The latitude of the cluster's location, in degrees.
    pub latitude: f64,
    /// The longitude of the cluster's location, in degrees.
    pub longitude: f64,
}

/// Whether Palette's own components on a cluster are upgraded automatically. Mirrors
/// `v1ClusterUpgradeSettingsEntity.spectroComponents`.
#[open_enum]
pub enum ComponentUpgrades {
    /// Automatic upgrades of Palette's components are paused.
    Locked = "lock",
    /// Automatic upgrades of Palette's components are enabled.
    Unlocked = "unlock",
}

/// The name, labels and annotations of a cluster. Mirrors `v1ObjectMetaInputEntity`.
#[options]
pub struct ClusterMetadataOptions {
    /// The complete set of annotations, including `description`. An empty map removes all annotations.
    pub annotations: Option<BTreeMap<String, String>>,
    /// The complete set of labels, which the Palette console shows as tags. An empty map removes all labels.
    pub labels: Option<BTreeMap<String, String>>,
    /// The name of the cluster.
    pub name: String,
}

#[calls(noun = "cluster", part = "settings")]
impl Clusters {
    /// Gets the default setting for automatic upgrades of Palette's components. Individual clusters can override it.
    ///
    /// Calls `GET /v1/spectroclusters/upgrade/settings`.
    #[get("/v1/spectroclusters/upgrade/settings", answer = "spectroComponents")]
    pub async fn default_component_upgrades(&self) -> Result<Option<ComponentUpgrades>, Error>;

    /// Sets the default for automatic upgrades of Palette's components. Individual clusters can override it.
    ///
    /// Calls `POST /v1/spectroclusters/upgrade/settings`.
    #[post("/v1/spectroclusters/upgrade/settings", idempotent)]
    pub async fn set_default_component_upgrades(
        &self,
        #[wire("spectroComponents")] upgrades: ComponentUpgrades,
    ) -> Result<(), Error>;
}

#[calls(noun = "cluster", part = "cluster_settings")]
impl ClusterHandle {
    /// Updates the cluster's name, labels and annotations. To change only tags or the description, use
    /// [`ClusterHandle::set_tags`] or [`ClusterHandle::set_description`].
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/metadata`.
    #[patch("/v1/spectroclusters/{uid}/metadata", body = "metadata", idempotent)]
    pub async fn update_metadata(&self, options: &ClusterMetadataOptions) -> Result<(), Error>;

    /// Replaces the cluster's tags. Write each tag as `key:value` or `key`.
    pub async fn set_tags(&self, tags: &[String]) -> Result<(), Error> {
        crate::check_tags(tags)?;
        let mut metadata = self.fetch_metadata_options().await?;
        metadata.labels = Some(labels_from_tags(tags));
        self.send_metadata(&metadata).await
    }

    /// Sets the cluster's description.
    pub async fn set_description(&self, text: &str) -> Result<(), Error> {
        let mut metadata = self.fetch_metadata_options().await?;
        let description = ("description".to_owned(), text.to_owned());
        metadata
            .annotations
            .get_or_insert_default()
            .extend([description]);
        self.send_metadata(&metadata).await
    }

    /// Sets the free-form text (meta attribute) that is stored with the cluster.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/clusterMetaAttribute`.
    #[patch("/v1/spectroclusters/{uid}/clusterConfig/clusterMetaAttribute")]
    pub async fn set_meta_attribute(
        &self,
        #[wire("clusterMetaAttribute")] text: &str,
    ) -> Result<(), Error>;

    /// Updates the geographic location of the cluster.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/spectroclusters/{uid}/location`.
    #[put("/v1/spectroclusters/{uid}/location", body = "location")]
    pub async fn set_location(&self, location: &Location) -> Result<(), Error>;

    /// Sets the time zone for all of the cluster's schedules, such as `Europe/Berlin`.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/timezone`.
    #[patch("/v1/spectroclusters/{uid}/clusterConfig/timezone")]
    pub async fn set_timezone(&self, timezone: &str) -> Result<(), Error>;

    /// Updates the OS patch policy: patches on a schedule, at first boot, or once.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/osPatch`.
    #[patch(
        "/v1/spectroclusters/{uid}/clusterConfig/osPatch",
        body = "osPatchConfig"
    )]
    pub async fn set_os_patch_policy(&self, policy: &OsPatchPolicy) -> Result<(), Error>;

    /// Updates the settings for hosting and exposing virtual clusters.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/hostCluster`.
    #[patch(
        "/v1/spectroclusters/{uid}/clusterConfig/hostCluster",
        body = "hostClusterConfig"
    )]
    pub async fn set_host_cluster(&self, options: &HostClusterOptions) -> Result<(), Error>;

    /// Sets whether a virtual cluster is paused.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/lifecycleConfig`.
    #[patch(
        "/v1/spectroclusters/{uid}/clusterConfig/lifecycleConfig",
        body = "lifecycleConfig"
    )]
    pub async fn set_paused(&self, #[wire("pause")] paused: bool) -> Result<(), Error>;

    /// Sets how long a control plane node can be `NotReady` before it is replaced, such as `10m`.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/controlPlaneHealthCheckTimeout`.
    #[patch("/v1/spectroclusters/{uid}/clusterConfig/controlPlaneHealthCheckTimeout")]
    pub async fn set_control_plane_health_check_timeout(
        &self,
        #[wire("controlPlaneHealthCheckTimeout")] duration: &str,
    ) -> Result<(), Error>;

    /// Sets whether Palette's components on the cluster are upgraded automatically.
    ///
    /// Calls `POST /v1/spectroclusters/{uid}/upgrade/settings`.
    #[post("/v1/spectroclusters/{uid}/upgrade/settings", idempotent)]
    pub async fn set_component_upgrades(
        &self,
        #[wire("spectroComponents")] upgrades: ComponentUpgrades,
    ) -> Result<(), Error>;
}

impl ClusterHandle {
    /// Sets the `palette-maas/…` annotation with this name. Omit `text` to remove the annotation. Tags and the
    /// description are not changed. If Palette merges annotations, a removed annotation stays with an empty value.
    pub async fn set_own_annotation(&self, name: &str, text: Option<&str>) -> Result<(), Error> {
        let mut metadata = self.fetch_metadata_options().await?;
        let annotations = metadata.annotations.get_or_insert_default();
        match text {
            Some(text) => annotations.insert(name.to_owned(), text.to_owned()),
            None => annotations.remove(name),
        };
        self.send_metadata(&metadata).await?;
        if text.is_some() {
            return Ok(());
        }
        let mut stored = self.fetch_metadata_options().await?;
        match stored
            .annotations
            .as_mut()
            .and_then(|annotations| annotations.get_mut(name))
        {
            Some(kept) if !kept.is_empty() => kept.clear(),
            _ => return Ok(()),
        }
        self.send_metadata(&stored).await
    }

    /// Sends metadata that has just been read and edited.
    pub(crate) async fn send_metadata(
        &self,
        metadata: &ClusterMetadataOptions,
    ) -> Result<(), Error> {
        let whole = Self {
            client: self.client.clone().sending_whole_objects(),
            uid: self.uid.clone(),
        };
        whole.update_metadata(metadata).await
    }

    /// Returns the metadata that an update must send again.
    pub(crate) async fn fetch_metadata_options(&self) -> Result<ClusterMetadataOptions, Error> {
        let current = self.get().await?.metadata;
        let mut annotations = current.annotations;
        annotations.retain(|name, _| !COMPUTED_ANNOTATIONS.contains(&name.as_str()));
        Ok(ClusterMetadataOptions {
            name: current.name,
            labels: Some(current.labels),
            annotations: Some(annotations).filter(|annotations| !annotations.is_empty()),
            ..ClusterMetadataOptions::default()
        })
    }
}

/// The annotations that Palette adds to each response. All others are sent back, so that an update cannot remove them.
pub const COMPUTED_ANNOTATIONS: [&str; 7] = [
    "overlordUid",
    "ownerUid",
    "permissions",
    "projectUid",
    "scope",
    "scopeVisibility",
    "tenantUid",
];
