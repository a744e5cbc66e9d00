//! Runs a query by name for the bindings.

use lifecycle_core::MachineSet;
use palette_client::Kubeconfig;
use sdk_transport::Error;
use serde::Deserialize;
use serde_json::Value;

use super::documents::{DocumentArg, parse_request, to_json};
use super::size::Size;
use super::target::{Resolved, Target};
use crate::any::{AnyDriver, DocumentKind};
use crate::manifests::check;
use crate::palette::gateway::{GatewayAnswers, vendor_installers};
use crate::pools::{AdoptOptions, RepairOptions, ServiceOptions};
use crate::{Created, DeletionPreview, ReplaceOptions, Status};

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Query {
    Check(DocumentArg),
    Preview(DocumentArg),

    PreviewDelete(Target),
    Status(Target),
    Describe(Target),
    Kubeconfig(Target),
    PreviewReplace(Target, ReplaceOptions),
    PreviewScale(Target, Option<String>, Size),
    MachineHolders,
    BeginMaintenance(MachineSet),
    EndMaintenance(MachineSet),
    // Palette clusters and gateways.
    DescribeWithPatches(Target),
    DescribeProfile(Target),
    Observe(Target),
    ReadBack(Created),
    PreviewDeleteGateway(Target),
    PreviewUpgradeGateway(Target),
    PreviewResizeGateway(Target, Size),
    GatewayStatus(Target),
    DescribeGateway(Target),
    GatewayQuestion(GatewayAnswers),
    VendorInstallers(DocumentArg),
    // Machine pools, or the workers of a cluster.
    PreviewService(Target, ServiceOptions, #[serde(default)] Vec<String>),
    PreviewRepair(Target, RepairOptions),
    // Machine pools.
    List,
    Get(Target),
    StatusOfDocument(DocumentArg),
    Adopt(DocumentArg, AdoptOptions),
    PreviewAdopt(DocumentArg, AdoptOptions),
    Disown(Target, Vec<String>),
    PreviewDisown(Target, Vec<String>),
    Remove(Target, String),
    Readmit(Target, String),
    Pause(Target),
    Resume(Target),
    Scale(Target, Option<String>, u32),
    CheckManifests(DocumentArg),
}

/// Returns whether the query or operation called `name` changes nothing. An unknown name counts as a change.
#[must_use]
pub fn only_reads(name: &str) -> bool {
    const VERBS: [&str; 8] = [
        "check", "describe", "get", "list", "observe", "preview", "read", "status",
    ];
    const OTHERS: [&str; 5] = [
        "gateway_question",
        "gateway_status",
        "kubeconfig",
        "machine_holders",
        "vendor_installers",
    ];
    OTHERS.contains(&name)
        || name
            .split('_')
            .next()
            .is_some_and(|verb| VERBS.contains(&verb))
}

pub(super) async fn run_query(
    driver: &AnyDriver,
    name: &str,
    arguments: Value,
) -> Result<String, Error> {
    let query = parse_request(name, arguments)?;
    let call_name = format!("`{name}`");
    let palette = || driver.palette(&call_name);
    let pools = || driver.pools(&call_name);

    match query {
        Query::Check(source) => to_json(&driver.check(&source.parse_for_driver(driver)?).await?),
        Query::Preview(source) => {
            to_json(&driver.preview(&source.parse_for_driver(driver)?).await?)
        }
        Query::PreviewDelete(target) => {
            to_json(&preview_deletion(driver, &target, target.kind(driver)?).await?)
        }
        Query::Status(target) => to_json(&read_status(driver, &target).await?),
        Query::Describe(target) => {
            let Resolved { name, driver } = target.resolve(driver)?;
            match &driver {
                AnyDriver::Pools(driver) => to_json(&driver.describe(&name).await?),
                _ => to_json(&driver.describe(&name).await?),
            }
        }
        Query::DescribeWithPatches(target) => {
            let Resolved { name, driver } = target.resolve(driver)?;
            to_json(
                &driver
                    .palette(&call_name)?
                    .describe_with_patches(&name)
                    .await?,
            )
        }
        Query::DescribeProfile(target) => to_json(
            &palette()?
                .describe_profile(target.profile()?)
                .await?
                .document,
        ),
        Query::Kubeconfig(target) => to_json(&read_kubeconfig(driver, &target).await?.expose()),
        Query::PreviewReplace(target, options) => {
            let Resolved { name, driver } = target.resolve(driver)?;
            to_json(&driver.preview_replace(&name, &options).await?)
        }
        Query::Observe(target) => {
            let Resolved { name, driver } = target.resolve(driver)?;
            let palette = driver.palette(&call_name)?;
            let document = match target.document(DocumentKind::Cluster)? {
                Some(document) => document.cluster()?.document,
                None => palette.describe(&name).await?,
            };
            to_json(&palette.observe(&document).await?)
        }
        Query::ReadBack(created) => to_json(&palette()?.read_back(&created).await?),
        Query::PreviewDeleteGateway(target) => {
            to_json(&preview_deletion(driver, &target, DocumentKind::Gateway).await?)
        }
        Query::PreviewUpgradeGateway(target) => {
            let Resolved { name, driver } = target.resolve_as(DocumentKind::Gateway, driver)?;
            to_json(
                &driver
                    .palette(&call_name)?
                    .preview_upgrade_gateway(&name)
                    .await?,
            )
        }
        Query::PreviewScale(target, pool, Size(size)) => {
            let Resolved { name, driver } = target.resolve(driver)?;
            to_json(&driver.preview_scale(&name, pool.as_deref(), size).await?)
        }
        Query::PreviewResizeGateway(target, Size(size)) => {
            let Resolved { name, driver } = target.resolve_as(DocumentKind::Gateway, driver)?;
            to_json(
                &driver
                    .palette(&call_name)?
                    .preview_resize_gateway(&name, size)
                    .await?,
            )
        }
        Query::GatewayStatus(target) => {
            let Resolved { name, driver } = target.resolve_as(DocumentKind::Gateway, driver)?;
            to_json(&driver.palette(&call_name)?.gateway_status(&name).await?)
        }
        Query::DescribeGateway(target) => {
            let Resolved { name, driver } = target.resolve_as(DocumentKind::Gateway, driver)?;
            to_json(&driver.palette(&call_name)?.describe_gateway(&name).await?)
        }
        Query::GatewayQuestion(answers) => to_json(&palette()?.gateway_question(&answers).await?),
        Query::VendorInstallers(source) => {
            let installers = vendor_installers(&source.parse_gateway()?.0);
            to_json(&installers.map(|installer| installer.to_string()))
        }
        Query::MachineHolders => to_json(&match driver {
            AnyDriver::Clusters(driver) => driver.machine_holders().await?,
            AnyDriver::ClusterApi(driver) => driver.machine_holders().await?,
            AnyDriver::Pools(driver) => driver.machine_holders().await?,
        }),
        Query::Adopt(source, options) => to_json(
            &pools()?
                .adopt(&source.parse_for_driver(driver)?.pools()?, &options)
                .await?,
        ),
        Query::PreviewAdopt(source, options) => to_json(
            &pools()?
                .preview_adopt(&source.parse_for_driver(driver)?.pools()?, &options)
                .await?,
        ),
        Query::Disown(target, machines) => to_json(
            &pools()?
                .disown(&target.resolve(driver)?.name, machines)
                .await?,
        ),
        Query::PreviewDisown(target, machines) => to_json(
            &pools()?
                .preview_disown(&target.resolve(driver)?.name, machines)
                .await?,
        ),
        Query::List => to_json(&pools()?.list().await?),
        Query::StatusOfDocument(source) => {
            let file = source.parse_for_driver(driver)?.pools()?;
            to_json(&pools()?.status_with_checks(&file).await?)
        }
        Query::Get(target) => to_json(&pools()?.get(&target.resolve(driver)?.name).await?),
        Query::Remove(target, machine) => to_json(
            &pools()?
                .remove(&target.resolve(driver)?.name, &machine)
                .await?,
        ),
        Query::Readmit(target, machine) => to_json(
            &pools()?
                .readmit(&target.resolve(driver)?.name, &machine)
                .await?,
        ),
        Query::BeginMaintenance(set) => to_json(&match driver {
            AnyDriver::Clusters(driver) => driver.begin_maintenance(&set).await?,
            AnyDriver::ClusterApi(driver) => driver.begin_maintenance(&set).await?,
            AnyDriver::Pools(driver) => driver.begin_maintenance(&set).await?,
        }),
        Query::EndMaintenance(set) => to_json(&match driver {
            AnyDriver::Clusters(driver) => driver.end_maintenance(&set).await?,
            AnyDriver::ClusterApi(driver) => driver.end_maintenance(&set).await?,
            AnyDriver::Pools(driver) => driver.end_maintenance(&set).await?,
        }),
        Query::Pause(target) => to_json(&pools()?.pause(&target.resolve(driver)?.name).await?),
        Query::Resume(target) => to_json(&pools()?.resume(&target.resolve(driver)?.name).await?),
        Query::Scale(target, pool, size) => to_json(
            &pools()?
                .scale(&target.resolve(driver)?.name, pool.as_deref(), size)
                .await?,
        ),
        Query::PreviewService(target, options, hooks) => {
            // No hook is called, but the preview depends on which hooks exist.
            let (servers, _hook_requests, _hook_replies) =
                target.machines(driver)?.forward_hooks(&hooks)?;
            to_json(&servers.preview_service(&options).await?)
        }
        Query::PreviewRepair(target, options) => {
            to_json(&target.machines(driver)?.preview_repair(&options).await?)
        }
        Query::CheckManifests(source) => {
            let cluster = source.parse_cluster()?;
            to_json(&check(&pools()?.context.maas, &cluster, &cluster.positions).await)
        }
    }
}

async fn preview_deletion(
    driver: &AnyDriver,
    target: &Target,
    kind: DocumentKind,
) -> Result<DeletionPreview, Error> {
    let Resolved { name, driver } = target.resolve_as(kind, driver)?;
    match kind {
        DocumentKind::Gateway => {
            driver
                .palette("a gateway")?
                .preview_delete_gateway(&name)
                .await
        }
        DocumentKind::Profile => {
            driver
                .palette("a cluster profile")?
                .preview_delete_profile(target.profile()?)
                .await
        }
        DocumentKind::Cluster | DocumentKind::Pools => {
            driver
                .preview_delete(&name, target.pools_document(&driver)?.as_ref())
                .await
        }
    }
}

async fn read_status(driver: &AnyDriver, target: &Target) -> Result<Status, Error> {
    if target.kind(driver)? == DocumentKind::Gateway {
        let Resolved { name, driver } = target.resolve_as(DocumentKind::Gateway, driver)?;
        return driver.palette("a gateway")?.gateway_status(&name).await;
    }

    let Resolved { name, driver } = target.resolve(driver)?;
    driver.status(&name).await
}

pub(super) async fn read_kubeconfig(
    driver: &AnyDriver,
    target: &Target,
) -> Result<Kubeconfig, Error> {
    let Resolved { name, driver } = target.resolve(driver)?;
    driver.kubeconfig(&name).await
}
