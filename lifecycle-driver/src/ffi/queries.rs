//! Runs a query by name for the bindings.

use lifecycle_core::MachineSet;
use sdk_transport::Error;
use serde::Deserialize;
use serde_json::Value;

use super::documents::{DocumentArg, Target, parse_request, to_json};
use crate::Created;
use crate::any::AnyDriver;
use crate::manifests::check;
use crate::palette::gateway::{GatewayAnswers, vendor_installers};
use crate::pools::{AdoptOptions, RepairOptions, ServiceOptions};

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Query {
    Check(DocumentArg),
    Preview(DocumentArg),
    PreviewDelete(Target),
    Status(String),
    Describe(String),
    Kubeconfig(String),
    MachineHolders,
    // Palette clusters and gateways.
    DescribeWithPatches(String),
    DescribeProfile(Target),
    Preflight(DocumentArg),
    PreviewUpdate(DocumentArg),
    Observe(Target),
    ReadBack(Created),
    PreflightGateway(DocumentArg),
    PreviewDeleteGateway(String),
    GatewayQuestion(GatewayAnswers),
    VendorInstallers(DocumentArg),
    // Machine pools, or the workers of a cluster.
    PreviewService(Target, ServiceOptions, #[serde(default)] Vec<String>),
    PreviewRepair(Target, RepairOptions),
    // Machine pools.
    List,
    Get(String),
    StatusOfDocument(DocumentArg),
    Adopt(DocumentArg, AdoptOptions),
    PreviewAdopt(DocumentArg, AdoptOptions),
    Disown(String, Vec<String>),
    PreviewDisown(String, Vec<String>),
    Remove(String, String),
    Readmit(String, String),
    BeginMaintenance(MachineSet),
    EndMaintenance(MachineSet),
    Pause(String),
    Resume(String),
    Scale(String, Option<String>, u32),
    CheckManifests(DocumentArg),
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
            let (name, document) = target.resolve(driver)?;
            to_json(&driver.preview_delete(&name, document.as_ref()).await?)
        }
        Query::Status(name) => to_json(&driver.status(&name).await?),
        Query::Describe(name) => match driver {
            AnyDriver::Pools(driver) => to_json(&driver.describe(&name).await?),
            _ => to_json(&driver.describe(&name).await?),
        },
        Query::DescribeWithPatches(name) => {
            to_json(&palette()?.describe_with_patches(&name).await?)
        }
        Query::DescribeProfile(target) => to_json(
            &palette()?
                .describe_profile(target.profile()?)
                .await?
                .document,
        ),
        Query::Kubeconfig(cluster) => to_json(&driver.kubeconfig(&cluster).await?.expose()),
        Query::Preflight(source) => {
            let cluster = source.parse_cluster()?;
            to_json(&palette()?.preflight(&cluster, &cluster.positions).await)
        }
        Query::PreviewUpdate(source) => {
            to_json(&palette()?.preview_update(&source.parse_cluster()?).await?)
        }
        Query::Observe(Target::Name(cluster)) => {
            let document = driver.describe(&cluster).await?;
            to_json(&palette()?.observe(&document).await?)
        }
        Query::Observe(Target::Document(source)) => {
            to_json(&palette()?.observe(&*source.parse_cluster()?).await?)
        }
        Query::ReadBack(created) => to_json(&palette()?.read_back(&created).await?),
        Query::PreflightGateway(source) => {
            let (gateway, positions) = source.parse_gateway()?;
            to_json(&palette()?.preflight_gateway(&gateway, &positions).await)
        }
        Query::PreviewDeleteGateway(gateway) => {
            to_json(&palette()?.preview_delete_gateway(&gateway).await?)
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
        Query::Disown(name, machines) => to_json(&pools()?.disown(&name, machines).await?),
        Query::PreviewDisown(name, machines) => {
            to_json(&pools()?.preview_disown(&name, machines).await?)
        }
        Query::List => to_json(&pools()?.list().await?),
        Query::StatusOfDocument(source) => {
            let file = source.parse_for_driver(driver)?.pools()?;
            to_json(&pools()?.status_with_checks(&file).await?)
        }
        Query::Get(name) => to_json(&pools()?.get(&name).await?),
        Query::Remove(name, machine) => to_json(&pools()?.remove(&name, &machine).await?),
        Query::Readmit(name, machine) => to_json(&pools()?.readmit(&name, &machine).await?),
        Query::BeginMaintenance(set) => to_json(&pools()?.begin_maintenance(&set).await?),
        Query::EndMaintenance(set) => to_json(&pools()?.end_maintenance(&set).await?),
        Query::Pause(name) => to_json(&pools()?.pause(&name).await?),
        Query::Resume(name) => to_json(&pools()?.resume(&name).await?),
        Query::Scale(name, pool, size) => {
            to_json(&pools()?.scale(&name, pool.as_deref(), size).await?)
        }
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
