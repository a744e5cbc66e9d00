//! Exports an installed gateway as a document.

use lifecycle_core::spec::{GatewayDocument, MaasAccess, Proxy, SecretSource, WorkerPoolDocument};
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind};

use super::installed_account::is_shared;
use super::network::read_installed_proxy;
use crate::palette::context::Context;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::optional_routes::none_if_unavailable;
use crate::palette::plan::sections::cluster_settings::read_pod_and_service_cidrs;
use crate::palette::store::node_pool_spec::pool_from_palette;
use crate::palette::store::schedules::os_patch_policy_to_document;

pub(crate) async fn export_gateway(
    context: &Context,
    name: &str,
) -> Result<GatewayDocument, Error> {
    let tenant = context.for_tenant();
    let without_nodes = || {
        let message =
            format!("cannot describe gateway \"{name}\": Palette manages no nodes for it");
        Error::new(ErrorKind::StateConflict, message)
            .with_hint("finish its installation; a self-hosted gateway has no document")
    };

    let gateway = tenant.palette.gateways().find(name).await?;
    if gateway.spec.spectro_cluster_uid.is_empty() {
        return Err(without_nodes());
    }
    let stored = fetch_cluster(&tenant, &gateway.spec.spectro_cluster_uid).await?;
    let pool = pool_from_palette(stored.pools.last().ok_or_else(without_nodes)?);
    let WorkerPoolDocument { size, machines, .. } = pool.document;

    let document = GatewayDocument {
        maas: Box::pin(export_account(&tenant, &stored.account.uid)).await?,
        deletion_protection: stored.has_deletion_protection,
        ssh_keys: stored.config.ssh_keys.clone(),
        ntp_servers: stored.config.ntp_servers.clone(),
        machine_management: os_patch_policy_to_document(&stored),
        proxy: read_installed_proxy(&stored),
        network: read_pod_and_service_cidrs(&stored),
        ..GatewayDocument::new(gateway.metadata.name, &stored.config.domain, size, machines)
    };

    if let Some(Proxy {
        password: Some(SecretSource::Env(variable)),
        ..
    }) = &document.proxy
    {
        warn(&format!(
            "the document omits the proxy's password, and reads it from {variable}"
        ));
    }
    Ok(document)
}

async fn export_account(tenant: &Context, uid: &str) -> Result<Option<MaasAccess>, Error> {
    let Some(account) = none_if_unavailable(tenant.palette.cloud_account(uid).get().await)? else {
        warn(
            "the document omits `maas`, because Palette does not return the gateway's cloud account",
        );
        return Ok(None);
    };

    let is_shared = is_shared(tenant, &account).await;
    if is_shared.is_none() {
        warn("the document omits `maas.share_with_projects`, which only a read in a project shows");
    }
    let subnets = account.spec.preferred_subnets.iter();
    Ok(Some(MaasAccess {
        share_with_projects: is_shared.unwrap_or_default(),
        preferred_subnets: subnets.filter_map(|subnet| subnet.parse().ok()).collect(),
        ..MaasAccess::new(
            &account.spec.api_endpoint,
            SecretSource::Env("MAAS_API_KEY".to_owned()),
        )
    }))
}
