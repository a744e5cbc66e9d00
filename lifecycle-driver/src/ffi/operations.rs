//! Starts an operation for the bindings.

use sdk_transport::Error;

use super::call::{Call, unknown_method};
use super::documents::WatchSource;
use super::target::Resolved;
use crate::any::{AnyDriver, DocumentKind};
use crate::pools::{HookReplies, HookedOperation, PoolsSource};
use crate::set::pool_driver_like;
use crate::{Operation, RunOptions};

pub(super) fn start_operation(mut call: Call) -> Result<HookedOperation, Error> {
    if let name @ ("service" | "repair" | "preview_repair") = call.method.name {
        let targets = call.target()?.machines(&call.driver)?;
        let (targets, requests, replies) = targets.forward_hooks(&call.hooks)?;
        let operation = match name {
            "service" => targets.service(&call.service_options()?).into_json(),
            "repair" => targets.repair(&call.own_options()?).into_json(),
            _ => targets
                .start_repair_preview(call.own_options()?)
                .into_json(),
        };
        return Ok(HookedOperation::new(operation, Some(requests), replies));
    }

    // Of the other operations, only those on machine pools call hooks.
    let has_pools = call.set.is_some() || matches!(call.driver, AnyDriver::Pools(_));
    let Some(pools) = pool_driver_like(&call.driver).ok().filter(|_| has_pools) else {
        let replies = HookReplies::default();
        return Ok(HookedOperation::new(dispatch(&call)?, None, replies));
    };
    let (pools, requests, replies) = pools.forward_hooks(&call.hooks)?;
    if call.set.is_some() {
        call.options.pool_driver = Some(pools);
    } else {
        call.driver = pools.into();
    }
    let operation = dispatch(&call)?;
    Ok(HookedOperation::new(operation, Some(requests), replies))
}

fn dispatch(call: &Call) -> Result<Operation<String>, Error> {
    use DocumentKind::{Cluster, Gateway, Profile};

    let driver = &call.driver;
    let is = |kind| Ok::<_, Error>(call.target()?.kind(driver)? == kind);
    Ok(match (call.method.name, &call.set) {
        ("apply", Some(set)) => driver.apply_set(set, &call.options).into_json(),
        ("delete", Some(set)) => driver.delete_set(set, &call.options).into_json(),
        ("apply", None) => {
            let applied = driver.apply(&call.document()?, &RunOptions::new())?;
            applied.into_json()
        }
        (name @ ("delete" | "delete_profile"), None) if name != "delete" || is(Profile)? => {
            let palette = driver.palette("deleting a cluster profile")?;
            let profile = call.target()?.profile()?;
            palette.delete_profile(profile).into_json()
        }
        (name @ ("delete" | "delete_gateway"), None) if name != "delete" || is(Gateway)? => {
            let (name, palette) = call.in_palette(Gateway)?;
            palette.delete_gateway(&name).into_json()
        }
        ("delete" | "destroy", None) => {
            let Resolved { name, driver } = call.resolve()?;
            let document = call.target()?.pools_document(&driver)?;
            driver.delete(&name, document.as_ref())?.into_json()
        }
        ("abort", None) => {
            let Resolved { name, driver } = call.resolve()?;
            driver.abort(&name)?.into_json()
        }
        ("force_delete", None) => {
            let (name, palette) = call.in_palette(Cluster)?;
            let reason: String = call.get("reason")?;
            palette.force_delete(&name, &reason).into_json()
        }
        ("replace", None) => {
            let Resolved { name, driver } = call.resolve_with_limit()?;
            driver.replace(&name, &call.own_options()?)?.into_json()
        }
        ("scale", None) => {
            let Resolved { name, driver } = call.resolve_with_limit()?;
            let (pool, size): (Option<String>, _) = (call.get("pool")?, call.get("size")?);
            driver.scale(&name, pool.as_deref(), size)?.into_json()
        }
        ("resize_gateway", None) => {
            let (name, palette) = call.in_palette(Gateway)?;
            palette.resize_gateway(&name, call.get("size")?).into_json()
        }
        ("upgrade_gateway", None) => {
            let (name, palette) = call.in_palette(Gateway)?;
            let upgraded = palette.upgrade_gateway(&name, &RunOptions::new());
            upgraded.into_json()
        }
        ("reconcile", None) => {
            let source: PoolsSource = match call.target_as()? {
                WatchSource::File(path) => path.into(),
                WatchSource::Document(source) => source.parse_for_driver(driver)?.pools()?.into(),
            };
            driver.pools("`reconcile`")?.reconcile(source).into_json()
        }
        (name, _) => return Err(unknown_method(name)),
    })
}
