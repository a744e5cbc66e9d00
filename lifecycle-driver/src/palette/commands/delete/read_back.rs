//! Finds out which resources of a failed operation still exist.

use crate::deletion::{
    DeletedCluster, DeletionBackend, DeletionPreview, DeletionReconciler, Leftover,
    leftover_dns_names, with_erasure_if_planned,
};
use crate::gate::{Consent, Permit, Progress, Proposal};
use crate::inventory::region_erasure::ERASE_ON_RELEASE_SETTING;
use crate::inventory::vm_hosts::check_no_guest_vms;
use crate::inventory::{is_being_released, is_free};
use crate::palette::commands::create::{CREATED_FOR_LABEL, find_resource_uid};
use crate::palette::context::Context;
use crate::palette::observe::cluster::{ClusterMatch, fetch_cluster, find_cluster};
use crate::palette::observe::inventory::list_cloud_accounts;
use crate::palette::observe::project::{
    find_cluster_and_project, find_cluster_or_fail, select_project_for_new_cluster,
    try_scope_to_cluster_project,
};
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::optional_routes::none_if_unavailable;
use crate::palette::plan::awaited::CHECK_PALETTE;
use crate::palette::plan::effects::{cleanup_effect, deletion_effect, to_affected_resource};
use crate::palette::plan::maintenance::read_protections;
use crate::palette::store::cluster::{ClusterState, StoredCluster, is_palette_not_found_error};
use crate::problem::{Problem, ignore_error_kinds, none_if_not_found, plan_rejection_to_error};
use crate::reconcile::{Awaited, Reporter, Supervisor};
use crate::status::planning_input::EngineInput;
use crate::status::{Status, count};
use crate::{Created, EventKind, Operation, Resource, ResourceKind, SavedPlan};
use lifecycle_core::{
    Code, FORCE_DELETE_AFTER_MS, Millis, Request, Role, State, admit, moment_text,
};
use sdk_transport::{Error, ErrorKind, Suggestion, message};
use std::collections::BTreeSet;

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
    // A virtual machine is deleted, not released.
    let Some(machine) = none_if_not_found(maas.machine(system_id).get().await)? else {
        return Ok(true);
    };
    let status = crate::inventory::convert_machine_status(machine.status);
    let lost = resource.holder.as_ref().is_some_and(|holder| {
        holder.has_owner_changed(machine.owner.as_deref(), &machine.workload_annotations)
    });
    Ok(lost || is_free(status) || is_being_released(status))
}
