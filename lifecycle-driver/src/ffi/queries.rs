//! Runs a call that has no events, for the bindings.

use palette_client::Kubeconfig;
use sdk_transport::Error;

use super::call::{Call, unknown_method};
use super::documents::{DocumentArg, to_json};
use super::target::Resolved;
use crate::any::AnyDriver;
use crate::any::DocumentKind::{self, Cluster, Gateway, Pools, Profile};
use crate::manifests::check;
use crate::palette::gateway::vendor_installers;
use crate::{DeletionPreview, PoolDriver, Status};

pub(super) async fn run_query(call: Call) -> Result<String, Error> {
    let (call, driver) = (&call, &call.driver);
    let quoted_name = call.quoted_name();
    let kind = || call.target()?.kind(driver);

    match (call.method.name, &call.set) {
        ("check", Some(set)) => {
            let driver = driver.clone().with_defaults(&call.options);
            to_json(&driver.check_set(set).await?)
        }
        ("preview", Some(set)) => to_json(&driver.preview_set(set, &call.options).await?),
        ("preview_delete", Some(set)) => {
            let driver = driver.clone().with_defaults(&call.options);
            to_json(&driver.preview_delete_set(set).await?)
        }

        ("check", _) => to_json(&driver.check(&call.document()?).await?),
        ("preview", _) => to_json(&driver.preview(&call.document()?).await?),
        ("preview_delete", _) => to_json(&preview_deletion(call, kind()?).await?),
        ("status", _) => to_json(&read_status(call, kind()?).await?),
        ("nodes", _) => to_json(&read_status(call, kind()?).await?.nodes),
        ("describe", _) => describe(call, kind()?).await,
        ("machine_holders", _) => to_json(&driver.machine_holders().await?),
        ("begin_maintenance", _) => to_json(&driver.begin_maintenance(&call.machine_set()?).await?),
        ("end_maintenance", _) => to_json(&driver.end_maintenance(&call.machine_set()?).await?),
        ("preview_service", _) => {
            // No hook is called, but the preview depends on which hooks exist.
            let targets = call.target()?.machines(driver)?;
            let (targets, _requests, _replies) = targets.forward_hooks(&call.hooks)?;
            to_json(&targets.preview_service(&call.service_options()?).await?)
        }

        ("kubeconfig", _) => to_json(&read_kubeconfig(call).await?.expose()),
        ("preview_replace", _) => {
            let Resolved { name, driver } = call.resolve_with_limit()?;
            to_json(&driver.preview_replace(&name, &call.own_options()?).await?)
        }
        ("preview_scale", _) => {
            let Resolved { name, driver } = call.resolve_with_limit()?;
            let (pool, size): (Option<String>, _) = (call.get("pool")?, call.get("size")?);
            to_json(&driver.preview_scale(&name, pool.as_deref(), size).await?)
        }
        ("observe", _) => {
            let (name, palette) = call.in_palette(Cluster)?;
            let document = match call.target()?.document(Cluster)? {
                Some(document) => document.cluster()?.document,
                None => palette.describe(&name).await?,
            };
            to_json(&Box::pin(palette.observe(&document)).await?)
        }
        ("read_back", _) => {
            let palette = driver.palette(&quoted_name)?;
            to_json(&palette.read_back(&call.get("created")?).await?)
        }
        ("describe_profile", _) => describe(call, Profile).await,

        ("gateway_status", _) => to_json(&read_status(call, Gateway).await?),
        ("describe_gateway", _) => describe(call, Gateway).await,
        ("preview_delete_gateway", _) => to_json(&preview_deletion(call, Gateway).await?),
        ("preview_upgrade_gateway", _) => {
            let (name, palette) = call.in_palette(Gateway)?;
            to_json(&palette.preview_upgrade_gateway(&name).await?)
        }
        ("preview_resize_gateway", _) => {
            let ((name, palette), size) = (call.in_palette(Gateway)?, call.get("size")?);
            to_json(&palette.preview_resize_gateway(&name, size).await?)
        }
        ("gateway_question", _) => {
            let palette = driver.palette(&quoted_name)?;
            to_json(&palette.gateway_question(&call.get("answers")?).await?)
        }
        ("vendor_installers", _) => {
            let (gateway, _) = call.target_as::<DocumentArg>()?.parse_gateway()?;
            to_json(&vendor_installers(&gateway).map(|installer| installer.to_string()))
        }
        _ => Box::pin(run_pools_query(call, driver.pools(&quoted_name)?)).await,
    }
}

async fn run_pools_query(call: &Call, pools: &PoolDriver) -> Result<String, Error> {
    let name = || call.resolve().map(|resolved| resolved.name);
    let file = || call.document()?.pools();
    let machine = || call.get::<String>("machine");
    let machines = || call.get::<Vec<String>>("machines");

    match call.method.name {
        "list" => to_json(&pools.list().await?),
        "get" => to_json(&pools.get(&name()?).await?),
        "adopt" => to_json(&pools.adopt(&file()?, &call.own_options()?).await?),
        "preview_adopt" => to_json(&pools.preview_adopt(&file()?, &call.own_options()?).await?),
        "disown" => to_json(&pools.disown(&name()?, machines()?).await?),
        "preview_disown" => to_json(&pools.preview_disown(&name()?, machines()?).await?),
        "remove" => to_json(&pools.remove(&name()?, &machine()?).await?),
        "readmit" => to_json(&pools.readmit(&name()?, &machine()?).await?),
        "pause" => to_json(&pools.pause(&name()?).await?),
        "resume" => to_json(&pools.resume(&name()?).await?),
        "scale" => {
            let (pool, size): (Option<String>, _) = (call.get("pool")?, call.get("size")?);
            to_json(&pools.scale(&name()?, pool.as_deref(), size).await?)
        }
        "check_manifests" => {
            let cluster = call.target_as::<DocumentArg>()?.parse_cluster()?;
            to_json(&check(&pools.context.maas, &cluster, &cluster.positions).await)
        }
        name => Err(unknown_method(name)),
    }
}

async fn describe(call: &Call, kind: DocumentKind) -> Result<String, Error> {
    let shows_secrets = call.get("show_secrets")?;
    match kind {
        Profile => {
            let palette = call.driver.palette(&call.quoted_name())?.clone();
            let palette = palette.show_secrets(shows_secrets);
            let profile = palette.describe_profile(call.target()?.profile()?).await?;
            to_json(&profile.document)
        }
        Gateway => {
            let (name, palette) = call.in_palette(Gateway)?;
            to_json(&palette.describe_gateway(&name).await?)
        }
        Cluster if call.get("patches")? => {
            let (name, palette) = call.in_palette(Cluster)?;
            let palette = palette.show_secrets(shows_secrets);
            to_json(&palette.describe_with_patches(&name).await?)
        }
        Cluster | Pools => {
            let Resolved { name, driver } = call.resolve()?;
            match driver.show_secrets(shows_secrets) {
                AnyDriver::Pools(pools) => to_json(&pools.describe(&name).await?),
                driver => to_json(&driver.describe(&name).await?),
            }
        }
    }
}

async fn preview_deletion(call: &Call, kind: DocumentKind) -> Result<DeletionPreview, Error> {
    match kind {
        Gateway => {
            let (name, palette) = call.in_palette(Gateway)?;
            palette.preview_delete_gateway(&name).await
        }
        Profile => {
            let (_, palette) = call.in_palette(Profile)?;
            let profile = call.target()?.profile()?;
            palette.preview_delete_profile(profile).await
        }
        Cluster | Pools => {
            let Resolved { name, driver } = call.resolve()?;
            let document = call.target()?.pools_document(&driver)?;
            driver.preview_delete(&name, document.as_ref()).await
        }
    }
}

async fn read_status(call: &Call, kind: DocumentKind) -> Result<Status, Error> {
    if kind == Gateway {
        let (name, palette) = call.in_palette(Gateway)?;
        return palette.gateway_status(&name).await;
    }

    let Resolved { name, driver } = call.resolve()?;
    // MAAS does not store maintenance windows, so only the document can tell whether work is waiting for one.
    if let AnyDriver::Pools(pools) = &driver
        && call.target()?.has_field("maintenance_windows")
    {
        return Box::pin(pools.status_with_checks(&call.document()?.pools()?)).await;
    }
    driver.status(&name).await
}

pub(super) async fn read_kubeconfig(call: &Call) -> Result<Kubeconfig, Error> {
    let Resolved { name, driver } = call.resolve()?;
    driver.kubeconfig(&name).await
}
