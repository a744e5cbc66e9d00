//! Starts an operation by name for the bindings.

use std::path::PathBuf;

use sdk_transport::Error;
use serde::Deserialize;
use serde_json::Value;

use super::documents::{DocumentArg, WatchSource, parse_request};
use super::size::Size;
use super::target::{Resolved, Target};
use crate::any::{AnyDriver, DocumentKind};
use crate::pools::{HookReplies, HookedOperation, PoolsSource, RepairOptions, ServiceOptions};
use crate::{ApplyOptions, Operation, ReplaceOptions};

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum OperationRequest {
    Apply(DocumentArg, ApplyOptions, #[serde(default)] Option<PathBuf>),
    // Draining workers needs the document, not only the name.
    Delete(Target),
    Replace(Target, ReplaceOptions),
    Scale(Target, Option<String>, Size),
    // Palette clusters and gateways.
    ResizeGateway(Target, Size),
    DeleteGateway(Target),
    UpgradeGateway(Target, ApplyOptions),
    DeleteProfile(Target),
    Abort(Target),
    ForceDelete(Target, String),
    // Machine pools.
    Reconcile(WatchSource),
    // Machine pools, or the workers of a cluster.
    Service(Target, ServiceOptions),
    Repair(Target, RepairOptions),
    PreviewRepair(Target, RepairOptions),
}

pub(super) fn start_operation(
    driver: &AnyDriver,
    name: &str,
    arguments: Value,
    hooks: &[String],
) -> Result<HookedOperation, Error> {
    let call_name = format!("`{name}`");
    let request = parse_request(name, arguments)?;
    let (operation, requests, replies) = match (driver, request) {
        (_, OperationRequest::Service(target, options)) => {
            let (targets, requests, replies) = target.machines(driver)?.forward_hooks(hooks)?;
            (targets.service(&options).into_json(), requests, replies)
        }
        (_, OperationRequest::Repair(target, options)) => {
            let (targets, requests, replies) = target.machines(driver)?.forward_hooks(hooks)?;
            (targets.repair(&options).into_json(), requests, replies)
        }
        (_, OperationRequest::PreviewRepair(target, options)) => {
            let (targets, requests, replies) = target.machines(driver)?.forward_hooks(hooks)?;

            (
                targets.start_repair_preview(options).into_json(),
                requests,
                replies,
            )
        }
        (AnyDriver::Pools(driver), request) => {
            let (driver, requests, replies) = driver.as_ref().clone().forward_hooks(hooks)?;
            let driver = AnyDriver::Pools(Box::new(driver));
            (dispatch(&driver, &call_name, request)?, requests, replies)
        }
        (_, request) => {
            let operation = dispatch(driver, &call_name, request)?;
            let replies = HookReplies::default();
            return Ok(HookedOperation::new(operation, None, replies));
        }
    };

    Ok(HookedOperation::new(operation, Some(requests), replies))
}

fn dispatch(
    driver: &AnyDriver,
    call_name: &str,
    request: OperationRequest,
) -> Result<Operation<String>, Error> {
    let palette = || driver.palette(call_name);
    Ok(match request {
        OperationRequest::Apply(source, options, manifest) => {
            let manifest = manifest.unwrap_or_else(|| driver.gateway_manifest());
            let document = source.parse_for_driver(driver)?;
            driver.apply(&document, &options, &manifest)?.into_json()
        }
        OperationRequest::Delete(target) => match target.kind(driver)? {
            DocumentKind::Gateway => {
                dispatch(driver, "a gateway", OperationRequest::DeleteGateway(target))?
            }
            DocumentKind::Profile => dispatch(
                driver,
                "a cluster profile",
                OperationRequest::DeleteProfile(target),
            )?,
            DocumentKind::Cluster | DocumentKind::Pools => {
                let Resolved { name, driver } = target.resolve(driver)?;
                driver
                    .delete(&name, target.pools_document(&driver)?.as_ref())?
                    .into_json()
            }
        },
        OperationRequest::Replace(target, options) => {
            let Resolved { name, driver } = target.resolve(driver)?;
            driver.replace(&name, &options)?.into_json()
        }
        OperationRequest::Scale(target, pool, Size(size)) => {
            let Resolved { name, driver } = target.resolve(driver)?;
            driver.scale(&name, pool.as_deref(), size)?.into_json()
        }
        OperationRequest::ResizeGateway(target, Size(size)) => {
            let Resolved { name, driver } = target.resolve_as(DocumentKind::Gateway, driver)?;
            driver
                .palette(call_name)?
                .resize_gateway(&name, size)
                .into_json()
        }
        OperationRequest::DeleteProfile(target) => {
            palette()?.delete_profile(target.profile()?).into_json()
        }
        OperationRequest::DeleteGateway(target) => {
            let Resolved { name, driver } = target.resolve_as(DocumentKind::Gateway, driver)?;
            driver.palette(call_name)?.delete_gateway(&name).into_json()
        }
        OperationRequest::UpgradeGateway(target, options) => {
            let Resolved { name, driver } = target.resolve_as(DocumentKind::Gateway, driver)?;
            driver
                .palette(call_name)?
                .upgrade_gateway(&name, &options)
                .into_json()
        }
        OperationRequest::Abort(target) => {
            let Resolved { name, driver } = target.resolve(driver)?;
            match &driver {
                // Cluster API has no separate abort.
                AnyDriver::ClusterApi(driver) => driver.delete(&name).into_json(),
                _ => driver.palette(call_name)?.abort(&name).into_json(),
            }
        }
        OperationRequest::ForceDelete(target, reason) => {
            let Resolved { name, driver } = target.resolve(driver)?;
            driver
                .palette(call_name)?
                .force_delete(&name, &reason)
                .into_json()
        }
        OperationRequest::Service(target, options) => {
            target.machines(driver)?.service(&options).into_json()
        }
        OperationRequest::Repair(target, options) => {
            target.machines(driver)?.repair(&options).into_json()
        }
        OperationRequest::PreviewRepair(target, options) => target
            .machines(driver)?
            .start_repair_preview(options)
            .into_json(),
        OperationRequest::Reconcile(source) => {
            let source: PoolsSource = match source {
                WatchSource::File(path) => path.into(),
                WatchSource::Document(source) => source.parse_for_driver(driver)?.pools()?.into(),
            };
            driver.pools(call_name)?.reconcile(source).into_json()
        }
    })
}
