//! Updates the node pool of a gateway. Palette documents two routes for this, and may accept only one of them.

use sdk_transport::{Error, ErrorKind, definition::calls};

use crate::keeping::overlay;
use crate::lifecycle_rules::check_gateway_size;
use crate::{
    Cluster, ClusterProfileTemplate, ClusterSettings, GatewayConfigOptions, GatewayHandle,
    MaasConfig, NodePoolHandle, NodePoolOptions, OsPatchPolicy, PackOptions, ProfileOptions,
    has_masked_value,
};

#[calls(noun = "gateway", part = "pool")]
impl GatewayHandle {
    /// Scales the gateway from 1 node to 3, and keeps its other settings. Returns before the new nodes exist.
    ///
    /// To wait for them, call [`ClusterHandle::wait_nodes`](crate::ClusterHandle::wait_nodes) in the tenant scope, on
    /// the cluster in the gateway's `spec.spectro_cluster_uid`. This call does not check that MAAS has free machines.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden), with the rule `E_PCG_SHRINK`, if a running gateway would lose nodes.
    /// [`BadRequest`](ErrorKind::BadRequest), with the rule `E_PCG_SIZE`, if the size is neither 1 nor 3.
    /// [`StateConflict`](ErrorKind::StateConflict) if Palette manages no nodes for the gateway.
    pub async fn resize(&self, size: u32) -> Result<(), Error> {
        let without_nodes = || {
            let message = format!(
                "cannot resize {}: Palette manages no nodes for it",
                self.uid.describe()
            );
            Error::new(ErrorKind::StateConflict, message)
                .with_operation("gateway.resize")
                .with_hint("finish its installation first; a self-hosted gateway cannot be resized")
        };

        let cluster_uid = self.get().await?.spec.spectro_cluster_uid;
        let checked = check_gateway_size(self, size).await;
        checked.map_err(|error| error.with_operation("gateway.resize"))?;
        if cluster_uid.is_empty() {
            return Err(without_nodes());
        }

        let config = self
            .client
            .tenant()
            .cluster(&cluster_uid)
            .find_cloud_config()
            .await?;
        let pool = config.node_pools().await?.pop().ok_or_else(without_nodes)?;
        if pool.size == size {
            return Ok(());
        }
        let handle = config.node_pool(&pool.name);
        handle
            .update_in_gateway(&cluster_uid, &pool.resized(size).to_options())
            .await
    }
}

impl GatewayHandle {
    /// Returns the gateway's configuration with the options that the caller has set.
    pub(crate) async fn complete_config(
        &self,
        given: &GatewayConfigOptions,
    ) -> Result<GatewayConfigOptions, Error> {
        let cluster_uid = self.get().await?.spec.spectro_cluster_uid;
        if cluster_uid.is_empty() {
            return Ok(given.clone());
        }
        let handle = self.client.tenant().cluster(&cluster_uid);
        let cluster = handle.get().await?;
        let config = handle.find_cloud_config().await?.get().await?.spec;
        let Some(pool) = config.node_pools.last() else {
            return Ok(given.clone());
        };

        if !pool.tags.is_empty() {
            return Err(Error::invalid_input("cannot keep the gateway's machine tags, because this request has no field for them")
                .with_hint("update the node pool of the gateway's cluster instead"));
        }
        overlay(
            to_gateway_config(&cluster, &config.cluster_config, &pool.to_options()),
            given,
        )
    }
}

impl NodePoolHandle {
    /// Sends the pool of a gateway's cluster, or else the gateway's whole cloud configuration with that pool.
    #[doc(hidden)]
    pub async fn update_in_gateway(
        &self,
        cluster_uid: &str,
        pool: &NodePoolOptions,
    ) -> Result<(), Error> {
        let refusal = match self.send_pool(pool).await {
            Err(error) if is_refusal(&error) => error,
            sent => return sent,
        };

        let cluster = self.client.cluster(cluster_uid).get().await?;
        if let Some(setting) = find_setting_that_would_be_lost(cluster.profiles(), &pool.tags) {
            let reason = format!("not tried, because it would remove the gateway's {setting}");
            return Err(refusal
                .with_evidence("cloud configuration route", reason)
                .with_rule("W_PCG_SINGLE_ROUTE")
                .with_hint("change the gateway in the Palette UI"));
        }

        let gateways = self.client.gateways().list().await?.complete()?;
        let mut gateways = gateways.iter();
        let Some(gateway) =
            gateways.find(|gateway| gateway.spec.spectro_cluster_uid == cluster_uid)
        else {
            return Err(refusal);
        };

        let config = self.cloud_config().get().await?.spec.cluster_config;
        let options = to_gateway_config(&cluster, &config, pool);
        let sent = self
            .client
            .clone()
            .sending_whole_objects()
            .gateway(gateway.uid())
            .update_config(&options)
            .await;
        sent.map_err(|error| error.with_evidence("node pool route", refusal.message()))
    }
}

/// Returns a setting of a gateway that an update of its cloud configuration cannot repeat.
///
/// Only the refused route could have given the pool labels, annotations or taints, so any that it has are Palette's own.
pub fn find_setting_that_would_be_lost(
    profiles: &[ClusterProfileTemplate],
    machine_tags: &[String],
) -> Option<&'static str> {
    let mut packs = profiles.iter().flat_map(|profile| &profile.packs);
    let has_passwords = packs.any(|pack| has_masked_value(&pack.values));
    let settings = [
        ("machine tags", !machine_tags.is_empty()),
        ("masked passwords", has_passwords),
    ];
    let mut settings = settings.into_iter();
    settings.find_map(|(name, is_set)| is_set.then_some(name))
}

/// Returns whether Palette has answered, and has not carried out the request.
fn is_refusal(error: &Error) -> bool {
    let is_refused = matches!(
        error.kind(),
        ErrorKind::BadRequest
            | ErrorKind::Forbidden
            | ErrorKind::NotFound
            | ErrorKind::Scope
            | ErrorKind::StateConflict
    );
    is_refused && error.status().is_some()
}

/// The request replaces the configuration, so it repeats the gateway's pack values and settings.
fn to_gateway_config(
    cluster: &Cluster,
    config: &MaasConfig,
    pool: &NodePoolOptions,
) -> GatewayConfigOptions {
    let profiles = cluster.profiles().iter().map(|profile| {
        let packs = profile.packs.iter().map(|pack| {
            let mut options = PackOptions::default()
                .name(&pack.name)
                .tag(pack.requested_tag());
            options.kind.clone_from(&pack.kind);
            options.values = Some(pack.values.clone()).filter(|values| !values.is_empty());
            options
        });
        ProfileOptions::new(&profile.uid).packs(packs)
    });

    let mut options = GatewayConfigOptions::new()
        .domain(&config.domain)
        .ntp_servers(&config.ntp_servers)
        .ssh_keys(&config.ssh_keys)
        .profiles(profiles)
        .zones(&pool.zones)
        .resource_pool(&pool.resource_pool)
        .size(pool.size.unwrap_or_default());
    options.enable_lxd_vm = config.enable_lxd_vm.then_some(true);
    options.static_ip = config.static_ip.then_some(true);
    options
        .cluster_api_configuration
        .clone_from(&config.cluster_api_configuration);
    options.min_cpu = pool.min_cpu;
    options.min_memory_mib = pool.min_memory_mib;
    options.min_disk_gib = pool.min_disk_gib;
    options.network.clone_from(&pool.network);
    options.use_lxd_vm = pool.use_lxd_vm.then_some(true);

    if let Some(patching) = cluster.spec.cluster_config.os_patch_config() {
        let mut policy = OsPatchPolicy::default()
            .on_boot(patching.on_boot)
            .reboot_if_required(patching.reboot_if_required);
        policy.schedule = Some(patching.schedule.clone()).filter(|schedule| !schedule.is_empty());
        options.settings = Some(ClusterSettings::default().os_patch_policy(policy));
    }
    options
}
