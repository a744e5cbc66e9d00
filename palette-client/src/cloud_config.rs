//! Cloud configurations: the MAAS settings and node pools of a cluster.

use std::collections::BTreeMap;

use sdk_transport::{
    Error,
    definition::{calls, model, options},
};

use crate::{Cluster, Condition, Metadata, NodePool, NodePoolOptions, Reference};

/// The cloud configuration of a cluster, which holds its MAAS settings and node pools. Mirrors `v1MaasCloudConfig`.
#[model(key = "metadata/uid")]
pub struct CloudConfig {
    /// The API version of the resource's schema.
    pub api_version: String,
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The cloud configuration's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The cloud account, cluster-wide MAAS settings and node pools.
    pub spec: CloudConfigSpec,
    /// The cluster's provisioning status and node image.
    pub status: CloudConfigStatus,
}

/// The cloud account, cluster-wide MAAS settings and node pools of a cluster. Mirrors `v1MaasCloudConfigSpec`.
#[model]
pub struct CloudConfigSpec {
    /// The cloud account that the cluster uses.
    pub cloud_account_ref: Option<Reference>,
    /// The MAAS settings that apply to the whole cluster.
    pub cluster_config: MaasConfig,
    /// The node pools of the cluster.
    #[wire("machinePoolConfig")]
    pub node_pools: Vec<NodePool>,
}

/// The MAAS settings that apply to a whole cluster. Mirrors `v1MaasClusterConfig`.
#[model]
pub struct MaasConfig {
    /// The MAAS DNS domain. Cannot be changed after the cluster is created.
    pub domain: String,
    /// NTP servers that override those in the OS image.
    pub ntp_servers: Vec<String>,
    /// The SSH public keys to install for the `spectro` user on each node.
    pub ssh_keys: Vec<String>,
    /// Whether nodes get static IP addresses from an IP pool.
    pub static_ip: bool,
    /// Whether to set up the nodes as hosts for LXD virtual machines.
    pub enable_lxd_vm: bool,
    /// YAML that overrides Cluster API settings.
    #[wire("overrideClusterAPIConfig")]
    #[sensitive]
    pub cluster_api_configuration: Option<String>,
}

/// The desired MAAS settings for a whole cluster.  Mirrors `v1MaasClusterConfig`.
#[options(partial)]
pub struct MaasConfigOptions {
    /// The cluster's current MAAS DNS domain. It cannot be changed.
    pub domain: String,
    /// Whether to set up the nodes as hosts for LXD virtual machines.
    #[wire("enableLxdVm")]
    pub enable_lxd_vm: Option<bool>,
    /// NTP servers that override those in the OS image.
    #[wire("ntpServers")]
    pub ntp_servers: Vec<String>,
    /// The SSH public keys to install for the `spectro` user on each node.
    #[wire("sshKeys")]
    pub ssh_keys: Vec<String>,
    /// Whether nodes get static IP addresses from an IP pool.
    #[wire("staticIp")]
    pub static_ip: Option<bool>,
    /// YAML that overrides Cluster API settings. Requires a recent Palette version.
    #[wire("overrideClusterAPIConfig")]
    #[sensitive]
    pub cluster_api_configuration: Option<String>,
}

impl MaasConfig {
    /// Converts the current settings to options that you can modify and send as an update.
    pub fn to_options(&self) -> MaasConfigOptions {
        let mut options = MaasConfigOptions {
            domain: self.domain.clone(),
            ntp_servers: self.ntp_servers.clone(),
            ssh_keys: self.ssh_keys.clone(),
            static_ip: Some(self.static_ip),
            enable_lxd_vm: Some(self.enable_lxd_vm),
            cluster_api_configuration: self.cluster_api_configuration.clone(),
            ..MaasConfigOptions::default()
        };
        for (name, value) in &self.extra {
            options = options.extra(name.clone(), value.clone());
        }
        options
    }
}

/// The provisioning status and node image of a cloud configuration. Mirrors `v1MaasCloudConfigStatus`.
#[model]
pub struct CloudConfigStatus {
    /// The status conditions that track the cluster's provisioning.
    pub conditions: Vec<Condition>,
    /// The OS image of the nodes.
    pub node_image: Option<NodeImage>,
    /// The ID of the source image that the node image was built from.
    pub source_image_id: String,
    /// The digest of the Ansible role that built the node image.
    pub ansible_role_digest: String,
    /// Whether the node image includes add-on layers.
    pub is_addon_layer: bool,
    /// The digest of each Ansible role that built the node image.
    pub role_digest: BTreeMap<String, String>,
    /// Whether the nodes use a Cluster API image.
    #[wire("useCapiImage")]
    pub uses_capi_image: bool,
}

/// The OS image of a cluster's nodes. Mirrors `v1MaasImage`.
#[model]
pub struct NodeImage {
    /// The name of the node image.
    pub name: String,
    /// The state of the node image, as a free-form string from Palette.
    pub state: String,
}

/// Operates on a cluster's cloud configuration, which holds its MAAS settings and node pools.
///
/// Pass the cluster, its name or its UID, or the UID of the cloud configuration.
#[calls(cloud_config(#[of(CloudConfig, Cluster)] uid), noun = "cloud_config")]
impl CloudConfigHandle {
    /// Gets the cloud configuration.
    ///
    /// Calls `GET /v1/cloudconfigs/maas/{configUid}`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the cloud configuration does not exist.
    #[get("/v1/cloudconfigs/maas/{uid}")]
    pub async fn get(&self) -> Result<CloudConfig, Error>;

    /// Updates the cluster-wide settings, such as SSH keys and NTP servers. This repaves all nodes, one at a time.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/cloudconfigs/maas/{configUid}/clusterConfig`.
    #[put("/v1/cloudconfigs/maas/{uid}/clusterConfig", body = "clusterConfig")]
    pub async fn update(&self, options: &MaasConfigOptions) -> Result<(), Error>;

    /// Replaces the SSH keys of the `spectro` user. This repaves all nodes, one at a time.
    ///
    /// # Errors
    /// The same errors as [`CloudConfigHandle::get`] and [`CloudConfigHandle::update`].
    pub async fn set_ssh_keys(&self, keys: &[String]) -> Result<(), Error> {
        let current = self.get().await?.spec.cluster_config;
        self.update(&current.to_options().ssh_keys(keys)).await
    }

    /// Replaces the cluster's NTP servers. An empty list restores those in the OS image. This repaves all nodes, one at
    /// a time.
    ///
    /// # Errors
    /// The same errors as [`CloudConfigHandle::get`] and [`CloudConfigHandle::update`].
    pub async fn set_ntp_servers(&self, servers: &[String]) -> Result<(), Error> {
        let current = self.get().await?.spec.cluster_config;
        self.update(&current.to_options().ntp_servers(servers))
            .await
    }

    /// Adds a node pool and returns its UID.
    ///
    /// Calls `POST /v1/cloudconfigs/maas/{configUid}/machinePools`.
    #[post("/v1/cloudconfigs/maas/{uid}/machinePools", answer = "uid")]
    pub async fn create_node_pool(&self, options: &NodePoolOptions) -> Result<String, Error>;

    /// Lists the node pools in the cloud configuration.
    ///
    /// # Errors
    /// The same errors as [`CloudConfigHandle::get`].
    pub async fn node_pools(&self) -> Result<Vec<NodePool>, Error> {
        self.get().await.map(|config| config.spec.node_pools)
    }
}
