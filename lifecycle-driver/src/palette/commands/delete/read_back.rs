//! Finds out which resources of a failed operation still exist.

use std::collections::BTreeSet;

use sdk_transport::Error;

use super::observe_before_deletion;
use crate::denied_reads::is_denial;
use crate::inventory::{is_being_released, is_free};
use crate::palette::commands::create::find_resource_uid;
use crate::palette::context::Context;
use crate::palette::observe::project::{find_cluster_and_project, select_project_for_new_cluster};
use crate::{Created, Resource, ResourceKind};

pub(crate) async fn drop_already_deleted_resources(
    context: &Context,
    created: &Created,
) -> Result<Created, Error> {
    let scoped = match created.get(ResourceKind::Cluster) {
        Some(cluster) => find_cluster_and_project(context, &cluster.name).await?.0,
        None => select_project_for_new_cluster(context).await?,
    };

    let mut exists = Created::default();
    let mut released = BTreeSet::new();
    for resource in created.resources() {
        let Some(uid) = find_resource_uid(&scoped, resource).await? else {
            continue;
        };

        match resource.kind {
            ResourceKind::Cluster => {
                let (_, watch) = observe_before_deletion(&scoped, &resource.name, &uid).await?;
                for machine in &watch.last.machines {
                    if machine.back {
                        released.insert(machine.system_id.clone());
                    } else {
                        exists.put(watch.machine_as_created_resource(machine));
                    }
                }
            }
            ResourceKind::Machine
                if released.contains(&uid)
                    || is_machine_released(&scoped, resource, &uid).await? =>
            {
                continue;
            }
            _ => {}
        }

        let mut found = resource.clone();
        found.uid = Some(uid);
        exists.put(found);
    }

    Ok(exists)
}

/// Returns whether the machine is free, is being released, or now has another owner.
async fn is_machine_released(
    context: &Context,
    resource: &Resource,
    system_id: &str,
) -> Result<bool, Error> {
    let Some(maas) = context.maas.client() else {
        return Ok(false);
    };
    let machine = match maas.machine(system_id).get().await {
        // A virtual machine is deleted, not released.
        Err(error) if maas_client::is_gone(&error) => return Ok(true),
        // The machine is hidden, and its user may still be the cluster.
        Err(error) if is_denial(&error) => return Ok(false),
        machine => machine?,
    };
    let status = crate::inventory::convert_machine_status(machine.status);
    let lost = resource.holder.as_ref().is_some_and(|holder| {
        holder.has_owner_changed(machine.owner.as_deref(), &machine.workload_annotations)
    });
    Ok(lost || is_free(status) || is_being_released(status))
}
