//! Updates the node pool of a gateway. Palette documents two routes for this, and may accept only one of them.

use palette_client::{
    ClusterSettings, GatewayConfigOptions, NodePoolOptions, OsPatchPolicy, PackOptions,
    ProfileOptions,
};
use sdk_transport::{Error, ErrorKind};

use crate::gate::Permit;
use crate::palette::context::Context;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::observe::inventory::list_gateways;
use crate::palette::plan::gateway_pool::{USE_PALETTE_UI, find_setting_that_would_be_lost};
use crate::palette::store::cluster::StoredCluster;
use crate::warning_codes::SINGLE_ROUTE;

/// Sends the pool, or else the gateway's whole cloud configuration with that pool.
pub(crate) async fn update_gateway_pool(
    context: &Context,
    permit: Permit,
    stored: &StoredCluster,
    pool: &NodePoolOptions,
) -> Result<(), Error> {
    let handle = context.palette.node_pool(&stored.config_uid, &pool.name);
    let refusal = match permit.update_pool(&handle, pool).await {
        Err(error) if is_refusal(&error) => error,
        sent => return sent,
    };

    // An earlier request of the same update may have changed the SSH keys.
    let stored = fetch_cluster(context, &stored.uid).await?;
    if let Some(setting) = find_setting_that_would_be_lost(&stored, &pool.tags) {
        let reason = format!("not tried, because it would remove the gateway's {setting}");
        return Err(refusal
            .with_evidence("cloud configuration route", reason)
            .with_rule(SINGLE_ROUTE)
            .with_hint(USE_PALETTE_UI));
    }

    let gateways = list_gateways(&context.palette).await?;
    let mut gateways = gateways.iter();
    let Some(gateway) = gateways.find(|gateway| gateway.spec.spectro_cluster_uid == stored.uid)
    else {
        return Err(refusal);
    };
    let gateway = context.palette.gateway(&gateway.metadata.uid);
    let sent = permit
        .update_gateway(&gateway, &cloud_config(&stored, pool))
        .await;
    sent.map_err(|error| error.with_evidence("node pool route", refusal.message()))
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
fn cloud_config(stored: &StoredCluster, pool: &NodePoolOptions) -> GatewayConfigOptions {
    let profiles = stored.profiles.iter().map(|profile| {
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

    let config = &stored.config;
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

    let management = stored.settings.machine_management.as_ref();
    if let Some(patching) = management.and_then(|management| management.os_patch_config.as_ref()) {
        let mut policy = OsPatchPolicy::default()
            .on_boot(patching.on_boot)
            .reboot_if_required(patching.reboot_if_required);
        policy.schedule = Some(patching.schedule.clone()).filter(|schedule| !schedule.is_empty());
        options.settings = Some(ClusterSettings::default().os_patch_policy(policy));
    }
    options
}
