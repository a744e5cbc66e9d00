//! Private Cloud Gateways (PCGs), which connect Palette to a MAAS region. The Palette API calls them overlords.

use std::time::Duration;

use sdk_transport::{
    Error, List, Observation, Secret, WaitOptions,
    call::Call,
    definition::{calls, model, options},
};

use crate::cloud_account::require_credentials;
use crate::lifecycle_rules::{check_gateway_size, check_gateway_unused, explain_gateway_deletion};
use crate::reading::require_found;
use crate::{
    ClusterFilter, ClusterProfile, ClusterProfileTemplate, ClusterSettings, ClusterState,
    ClusterSummary, Health, IpPool, MaasCredentials, Metadata, NodePoolNetworkOptions,
    ProfileOptions,
};

/// The state of a running gateway. Palette documents no other state.
const RUNNING: &str = "Running";

/// An upgrade replaces up to three nodes in turn, and may wait for MAAS to erase each released machine.
const RUNNING_TIMEOUT: Duration = Duration::from_secs(6 * 3600);

/// A Private Cloud Gateway (PCG), which connects Palette to a MAAS region. Mirrors `v1Overlord`.
#[model(key = "metadata/uid")]
pub struct Gateway {
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The gateway's metadata, including its name, UID and annotations.
    pub metadata: Metadata,
    /// The specification of the gateway.
    pub spec: GatewaySpec,
    /// The current status of the gateway.
    pub status: GatewayStatus,
}

impl Gateway {
    /// Returns whether the gateway's state is `Running`. Like Spectro Cloud's own client, this ignores the optional
    /// `is_active` and `is_ready`, and always counts the built-in gateway of a self-hosted Palette as running.
    pub fn is_running(&self) -> bool {
        self.metadata.name == "System Private Gateway" || self.status.state == RUNNING
    }

    /// Returns whether the gateway is being upgraded. Palette queues new clusters until the upgrade ends.
    pub fn is_upgrading(&self) -> bool {
        self.status.state.eq_ignore_ascii_case("Upgrading")
    }

    fn describe_status(&self) -> String {
        let status = &self.status;
        let mut parts = vec![match status.state.as_str() {
            "" => "no state yet",
            state => state,
        }];
        parts.extend((!status.is_active).then_some("not connected"));
        parts.extend((!status.is_ready).then_some("not ready"));
        let problems = status.health.iter().flat_map(|health| &health.conditions);
        parts.extend(problems.map(|problem| problem.message.as_str()));
        parts.join(", ")
    }
}

/// The specification of a gateway. Mirrors `v1OverloadSpec`.
#[model]
pub struct GatewaySpec {
    /// The UID of the gateway's own cloud account.
    pub cloud_account_uid: String,
    /// The UID of the cluster that the gateway runs on. Use it to read the gateway's events and profile updates.
    pub spectro_cluster_uid: String,
    /// The UID of the tenant that owns the gateway.
    pub tenant_uid: String,
    /// The IP address of the gateway.
    pub ip_address: String,
    /// The gateway's pools of static IP addresses.
    pub ip_pools: Vec<IpPool>,
    /// Whether the gateway runs on an existing cluster that the user provided.
    pub is_self_hosted: bool,
    /// Whether this is a system gateway, which belongs to Palette itself.
    pub is_system: bool,
}

/// The status of a gateway. Mirrors `v1OverloadStatus`.
#[model]
pub struct GatewayStatus {
    /// The state of the gateway, as a free-form string. `Running` is the only documented value.
    pub state: String,
    /// Whether the gateway is connected to Palette.
    pub is_active: bool,
    /// Whether the gateway is ready.
    pub is_ready: bool,
    /// The health of the cluster that the gateway runs on.
    pub health: Option<Health>,
    /// Shows whether an update is waiting for approval.
    pub notifications: Option<PendingNotifications>,
    /// The `kubectl` commands that install a self-hosted gateway on an existing cluster.
    #[sensitive]
    pub kubectl_commands: Vec<String>,
}

/// Shows whether a cluster or gateway has notifications that need attention. Mirrors `v1ClusterNotificationStatus`.
#[model]
pub struct PendingNotifications {
    /// Whether a notification is pending, for example about an update.
    pub is_available: bool,
    /// Whether cluster template variables are still waiting to be resolved.
    pub is_template_variable_resolution_pending: bool,
}

/// Settings for creating a gateway's own cloud account. Mirrors `v1OverlordMaasAccountCreate`.
#[options(finish = require_credentials)]
pub struct GatewayAccountOptions {
    /// `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
    #[omissible]
    #[wire("account")]
    pub credentials: MaasCredentials,
    /// The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass `credentials`.
    #[wire("account/apiEndpoint")]
    pub endpoint: Option<String>,
    /// The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
    #[wire("account/apiKey")]
    pub api_key: Option<Secret>,
    /// The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name.
    #[wire("account/preferredSubnets")]
    pub preferred_subnets: Vec<String>,
    /// The name of the cloud account. This is usually the gateway's name.
    pub name: String,
    /// Whether all projects can use the cloud account.
    #[wire("shareWithProjects")]
    pub share_with_projects: Option<bool>,
}

/// The fields to update on a gateway's own cloud account. Mirrors `v1OverlordMaasAccountEntity`.
#[options(finish = require_credentials, partial)]
pub struct UpdateGatewayAccount {
    /// `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
    #[omissible]
    #[wire("account")]
    pub credentials: MaasCredentials,
    /// The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass `credentials`.
    #[wire("account/apiEndpoint")]
    pub endpoint: Option<String>,
    /// The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
    #[wire("account/apiKey")]
    pub api_key: Option<Secret>,
    /// The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name.
    #[wire("account/preferredSubnets")]
    pub preferred_subnets: Vec<String>,
    /// Whether all projects can use the cloud account.
    #[wire("shareWithProjects")]
    pub share_with_projects: Option<bool>,
}

/// The configuration of the cluster that a gateway runs on. Mirrors `v1OverlordMaasCloudConfig`.
#[options(partial)]
pub struct GatewayConfigOptions {
    /// The MAAS DNS domain of the gateway's machines.
    #[wire("clusterConfig/domain")]
    pub domain: String,
    /// Whether to set up the nodes as hosts for LXD virtual machines.
    #[wire("clusterConfig/enableLxdVm")]
    pub enable_lxd_vm: Option<bool>,
    /// NTP servers that override those in the OS image.
    #[wire("clusterConfig/ntpServers")]
    pub ntp_servers: Vec<String>,
    /// The SSH public keys to install for the `spectro` user on each node.
    #[wire("clusterConfig/sshKeys")]
    pub ssh_keys: Vec<String>,
    /// Whether nodes get static IP addresses.
    #[wire("clusterConfig/staticIp")]
    pub static_ip: Option<bool>,
    /// YAML that overrides Cluster API settings. Requires a recent Palette version.
    #[wire("clusterConfig/overrideClusterAPIConfig")]
    #[sensitive]
    pub cluster_api_configuration: Option<String>,
    /// The gateway's profile (see [`GatewayHandle::cluster_profile`]) with your own values, such as proxies and the pod
    /// and service CIDRs.
    #[wire("clusterProfiles")]
    pub profiles: Vec<ProfileOptions>,
    /// The management settings of the gateway's cluster.
    #[wire("clusterSettings")]
    pub settings: Option<ClusterSettings>,
    /// The MAAS availability zones to allocate machines from.
    #[wire("machineConfig/azs")]
    pub zones: Vec<String>,
    /// Minimum number of CPU cores for each machine. A gateway needs 4.
    #[wire("machineConfig/instanceType/minCPU")]
    pub min_cpu: Option<u32>,
    /// Minimum disk size for each machine, in GiB. A gateway needs 60.
    #[wire("machineConfig/instanceType/minDiskSizeInGB")]
    pub min_disk_gib: Option<u32>,
    /// Minimum memory for each machine, in MiB. A gateway needs 8192.
    #[wire("machineConfig/instanceType/minMemInMB")]
    pub min_memory_mib: Option<u32>,
    /// The network settings, for nodes with static IP addresses.
    #[wire("machineConfig/network")]
    pub network: Option<NodePoolNetworkOptions>,
    /// The MAAS resource pool to allocate machines from.
    #[wire("machineConfig/resourcePool")]
    pub resource_pool: Option<String>,
    /// Whether the nodes are LXD virtual machines.
    #[wire("machineConfig/useLxdVm")]
    pub use_lxd_vm: Option<bool>,
    /// The number of nodes: 1 or 3. A gateway can scale up but not down.
    pub size: u32,
}

/// A filter for listing gateways. A gateway must match every field that you set.
#[options(filter)]
pub struct GatewayFilter {
    /// Only gateways with exactly this name.
    #[wire("-")]
    pub name: Option<String>,
    /// Only gateways in one of these states.
    #[wire("-")]
    pub state: Option<Vec<String>>,
    /// Only gateways that have all of these tags, each written as `key:value` or `key`.
    #[wire("-")]
    pub tags: Option<Vec<String>>,
}

/// Lists, registers and migrates the tenant's Private Cloud Gateways.
#[calls(gateways, noun = "gateway")]
impl Gateways {
    /// Lists all gateways. To filter them, use [`Gateways::list_matching`].
    pub fn list(&self) -> Call<List<Gateway>> {
        self.list_matching(&GatewayFilter::new())
    }

    /// Lists the gateways that match the filter.
    ///
    /// Calls `GET /v1/overlords`.
    #[get("/v1/overlords", tenant)]
    #[exported_as("list")]
    pub async fn list_matching(&self, filter: &GatewayFilter) -> Result<List<Gateway>, Error>;

    /// Gets a gateway by UID or name.
    ///
    /// Calls `GET /v1/overlords/{uid}`.
    #[get("/v1/overlords/{uid}", tenant)]
    pub async fn get(&self, #[of(Gateway)] uid: &str) -> Result<Gateway, Error>;

    /// Finds a gateway by exact name.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if your API key cannot see a gateway with this name.
    pub async fn find(&self, name: &str) -> Result<Gateway, Error> {
        let found = self.called(name).await?.complete()?;
        let mut found = found.into_iter();
        let found = found.find(|gateway| gateway.metadata.name == name);
        require_found(found, "gateway", name)
    }

    #[get("/v1/overlords", tenant, called = "find")]
    async fn called(&self, name: &str) -> Result<List<Gateway>, Error>;

    /// Gets a pairing code for registering a new gateway with the tenant. The code is a secret.
    ///
    /// Calls `GET /v1/overlords/pairing/code`.
    #[get(
        "/v1/overlords/pairing/code?cloudType=maas",
        tenant,
        answer = "pairingCode"
    )]
    pub async fn pairing_code(&self) -> Result<Secret, Error>;

    /// Gets the manifest that installs a gateway on a cluster. Apply it with `kubectl apply -f`. The YAML contains
    /// secrets.
    ///
    /// Calls `GET /v1/overlords/maas/manifest`.
    #[get("/v1/overlords/maas/manifest", tenant, answer = "manifest")]
    pub async fn manifest(
        &self,
        #[wire("pairingCode")] pairing_code: &Secret,
    ) -> Result<Secret, Error>;

    /// Registers a self-hosted gateway and returns the commands that install it on your cluster.
    ///
    /// Calls `POST /v1/pcg/selfHosted`.
    #[post("/v1/pcg/selfHosted", tenant)]
    pub async fn create_self_hosted(
        &self,
        options: &SelfHostedGatewayOptions,
    ) -> Result<SelfHostedGateway, Error>;

    /// Moves all clusters and cloud accounts from one gateway to another. This cannot be undone.
    ///
    /// Both gateways must be running and connected to the same MAAS.
    ///
    /// Calls `POST /v1/overlords/migrate`.
    #[post("/v1/overlords/migrate", tenant)]
    pub async fn migrate(
        &self,
        #[of(Gateway)]
        #[wire("sourceUid")]
        source: &str,
        #[of(Gateway)]
        #[wire("targetUid")]
        target: &str,
    ) -> Result<(), Error>;
}

/// Settings for a self-hosted gateway, which runs on an existing cluster. Mirrors `v1PcgSelfHostedParams`.
#[options]
pub struct SelfHostedGatewayOptions {
    /// The cloud type that the gateway serves, such as `maas`.
    #[wire("cloudType")]
    pub cloud_type: String,
    /// The gateway's name.
    pub name: String,
}

/// A newly registered self-hosted gateway, with its installation commands. Mirrors `v1PcgServiceKubectlCommands`.
#[model]
pub struct SelfHostedGateway {
    /// The `kubectl` commands that install the gateway on your cluster.
    #[sensitive]
    pub kubectl_commands: Vec<String>,
    /// The UID of the gateway.
    #[wire("overlordUid")]
    pub gateway_uid: String,
}

/// Operates on one Private Cloud Gateway, identified by UID or name.
///
/// Use the handle to configure, update and delete the gateway, and to validate MAAS credentials through it.
///
/// ```no_run
/// # async fn example(palette: palette_client::Client) -> Result<(), palette_client::Error> {
/// let gateway = palette.gateway("lab-gateway");
/// for cluster in gateway.clusters().await? {
///     println!("{} depends on this gateway", cluster.metadata.name);
/// }
/// # Ok(())
/// # }
/// ```
#[calls(gateway(#[of(Gateway)] uid), noun = "gateway")]
impl GatewayHandle {
    /// Gets the gateway.
    ///
    /// Calls `GET /v1/overlords/{uid}`.
    #[get("/v1/overlords/{uid}", tenant)]
    pub async fn get(&self) -> Result<Gateway, Error>;

    /// Renames the gateway.
    ///
    /// Calls `PUT /v1/overlords/{uid}/metadata`.
    #[put("/v1/overlords/{uid}/metadata", tenant, body = "metadata")]
    pub async fn rename(&self, name: &str) -> Result<(), Error>;

    /// Validates MAAS credentials through the gateway without saving them.
    ///
    /// Calls `POST /v1/overlords/maas/{uid}/account/validate`.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest), with the reason from the gateway, if MAAS rejects the credentials.
    #[post(
        "/v1/overlords/maas/{uid}/account/validate",
        reading,
        tenant,
        body = "account"
    )]
    pub async fn validate_account(&self, credentials: &MaasCredentials) -> Result<(), Error>;

    /// Creates the gateway's own cloud account and returns its UID.
    ///
    /// Calls `POST /v1/overlords/maas/{uid}/account`.
    #[post("/v1/overlords/maas/{uid}/account", tenant, answer = "uid")]
    pub async fn create_account(&self, options: &GatewayAccountOptions) -> Result<String, Error>;

    /// Updates the gateway's own cloud account.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/overlords/maas/{uid}/account`.
    #[put("/v1/overlords/maas/{uid}/account", tenant)]
    pub async fn update_account(&self, options: &UpdateGatewayAccount) -> Result<(), Error>;

    /// Gets the cluster profile for the gateway's cluster. Its pack values show the settings that you can override.
    ///
    /// Calls `GET /v1/overlords/maas/{uid}/clusterprofile`.
    #[get("/v1/overlords/maas/{uid}/clusterprofile", tenant)]
    pub async fn cluster_profile(&self) -> Result<ClusterProfile, Error>;

    /// Starts provisioning the gateway's cluster and returns its UID. Use [`GatewayHandle::wait_running`] to wait for
    /// the result.
    ///
    /// Calls `POST /v1/overlords/maas/{uid}/cloudconfig`.
    #[post("/v1/overlords/maas/{uid}/cloudconfig", tenant, answer = "uid")]
    pub async fn create_config(&self, options: &GatewayConfigOptions) -> Result<String, Error>;

    /// Updates the configuration of the gateway's cluster. Use it to retry after a failure. To scale from 1 to 3
    /// nodes, use [`GatewayHandle::resize`].
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/overlords/maas/{uid}/cloudconfig`.
    ///
    /// # Errors
    /// [`Forbidden`](crate::ErrorKind::Forbidden), with the rule `E_PCG_SHRINK`, if a running gateway would lose nodes.
    /// [`BadRequest`](crate::ErrorKind::BadRequest), with the rule `E_PCG_SIZE`, if the size is neither 1 nor 3.
    pub async fn update_config(&self, options: &GatewayConfigOptions) -> Result<(), Error> {
        let checked = check_gateway_size(self, options.size).await;
        checked.map_err(|error| error.with_operation("gateway.update_config"))?;
        if self.client.sends_whole_objects {
            return self.send_config(options).await;
        }
        let whole = self.complete_config(options).await;
        self.send_config(&whole.map_err(|error| error.with_operation("gateway.update_config"))?)
            .await
    }

    #[put(
        "/v1/overlords/maas/{uid}/cloudconfig",
        tenant,
        called = "update_config"
    )]
    async fn send_config(&self, options: &GatewayConfigOptions) -> Result<(), Error>;

    /// Resets the gateway so that it can be set up again. The gateway gives up all of its resources in MAAS.
    ///
    /// Calls `PUT /v1/overlords/{uid}/reset`.
    #[put("/v1/overlords/{uid}/reset", tenant)]
    pub async fn reset(&self) -> Result<(), Error>;

    /// Lists the clusters that depend on the gateway. Covers all projects that your API key can see.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if a MAAS cluster names no gateway, and its cloud account
    /// cannot be read.
    pub async fn clusters(&self) -> Result<Vec<ClusterSummary>, Error> {
        let uid = self.uid.resolve(&self.client).await?;
        let all = self.client.tenant().clusters();
        let all = all.list(&ClusterFilter::default()).collect_all().await?;

        let mut found = Vec::new();
        for cluster in all.complete()? {
            let is_listed = cluster.status.state != Some(ClusterState::Deleted);
            if is_listed && self.client.depends_on_gateway(&cluster, &uid).await? {
                found.push(cluster);
            }
        }

        // The search may include the cluster that runs the gateway, which belongs to no project.
        let is_in_tenant = |cluster: &ClusterSummary| cluster.owning_project_uid().is_none();
        if found.iter().any(is_in_tenant)
            && let Ok(gateway) = self.get().await
        {
            found.retain(|cluster| cluster.metadata.uid != gateway.spec.spectro_cluster_uid);
        }
        Ok(found)
    }

    /// Deletes the gateway if no clusters depend on it. The driver's `delete_gateway` also releases the gateway's own
    /// machines, and reports leftovers. After this call, you must release them in MAAS.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if clusters depend on the gateway. The error names them,
    /// and the rule `E_PCG_IN_USE`.
    pub async fn delete(&self) -> Result<(), Error> {
        let checked = self
            .clusters()
            .await
            .and_then(|clusters| check_gateway_unused(&clusters));
        checked.map_err(|error| error.with_operation("gateway.delete"))?;
        self.delete_in_use().await.map_err(explain_gateway_deletion)
    }

    /// Deletes the gateway even if clusters depend on it. Those clusters keep running, but Palette can no longer change
    /// them.
    ///
    /// Calls `DELETE /v1/overlords/{uid}`.
    #[delete("/v1/overlords/{uid}", tenant)]
    pub async fn delete_in_use(&self) -> Result<(), Error>;

    /// Lists the pending profile updates for the gateway's cluster. The list is empty if there are none.
    pub async fn updates(&self) -> Result<Vec<ClusterProfileTemplate>, Error> {
        match self.get().await?.spec.spectro_cluster_uid.as_str() {
            "" => Ok(Vec::new()),
            cluster => {
                self.client
                    .tenant()
                    .cluster(cluster)
                    .profile_updates()
                    .await
            }
        }
    }

    /// Approves the gateway's pending updates and returns their number. The gateway may be unavailable during the
    /// update, and new clusters wait until it is back. It keeps its own pack values, such as its ranges and its proxy.
    ///
    /// This call checks no machine. The driver's `upgrade_gateway` first checks for maintenance, locks and a spare machine.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict), before any change, if one of those values cannot be kept.
    pub async fn apply_updates(&self) -> Result<u32, Error> {
        match self.get().await?.spec.spectro_cluster_uid.as_str() {
            "" => Ok(0),
            cluster => {
                self.client
                    .tenant()
                    .cluster(cluster)
                    .apply_profile_updates()
                    .await
            }
        }
    }

    /// Waits until the gateway is running. The default timeout is 6 hours, which covers the upgrade of three nodes.
    /// This does not wait for the new nodes of a resize, because the gateway stays running; use
    /// [`ClusterHandle::wait_nodes`](crate::ClusterHandle::wait_nodes) on the gateway's cluster for those.
    ///
    /// # Errors
    /// [`Timeout`](crate::ErrorKind::Timeout), with the last observed state, if the wait times out.
    /// [`Cancelled`](crate::ErrorKind::Cancelled) if it is cancelled.
    pub async fn wait_running(&self, options: &WaitOptions) -> Result<Gateway, Error> {
        let subject = format!("{} running", self.uid.describe());
        let poll = || async {
            let gateway = self.get().await?;
            Ok(if gateway.is_running() {
                Observation::Reached(gateway)
            } else {
                Observation::Pending {
                    state: gateway.describe_status(),
                }
            })
        };
        self.client
            .waiter(options, subject)
            .usual(RUNNING_TIMEOUT)
            .waiting_for(format!("{} to be running", self.uid.describe()))
            .wait(poll)
            .await
    }
}
