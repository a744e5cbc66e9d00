//! Sends the request for each changed section of a document.

use lifecycle_core::spec::ScanPolicy as ScanDocument;
use palette_client::{ClusterHandle, ComponentUpgrades, RbacsOptions, labels_from_tags};
use sdk_transport::Error;

use super::deletion_protection::store_protection;
use super::node_pools::upsert_pool;
use super::profiles::{detach_profile, update_profile};
use super::sender::UpdateSender;
use crate::palette::observe::collections::{fetch_namespaces, fetch_role_bindings};
use crate::palette::plan::diff::UpdateRequest;
use crate::palette::plan::sections::namespaces::{new_namespace, with_limits};
use crate::palette::plan::sections::schedules::{find_backup_location, to_backup_policy};
use crate::palette::store::grant::GrantChanges;
use crate::palette::store::profiles::CLUSTER_PROFILE;
use crate::palette::store::role_bindings::Bindings;
use crate::palette::store::schedules::{to_os_patch_policy, to_scan_policy};

/// Sends one change. Each request sets its whole section, so it is safe to repeat.
pub(crate) async fn send_update_request(
    sender: &UpdateSender<'_>,
    request: &UpdateRequest,
) -> Result<(), Error> {
    match request {
        UpdateRequest::Metadata => send_metadata_update(sender).await,
        UpdateRequest::Patching | UpdateRequest::Scans | UpdateRequest::Backups => {
            send_schedule_update(sender, request).await
        }
        UpdateRequest::Access => send_ssh_and_ntp_update(sender).await,
        UpdateRequest::TimeZone => send_time_zone_update(sender).await,
        UpdateRequest::AgentUpgrades => {
            sender
                .announce_update("the setting for agent upgrades")
                .await?;
            send_agent_upgrades(&sender.cluster(), sender.document.pause_agent_upgrades).await
        }
        UpdateRequest::DeletionProtection => {
            sender.announce_update("the deletion protection").await?;
            let protects = sender.document.deletion_protection;
            Box::pin(store_protection(
                sender.context,
                &sender.diff.stored.uid,
                protects,
            ))
            .await
        }
        UpdateRequest::Namespaces(names) => Box::pin(send_namespaces(sender, names)).await,
        UpdateRequest::RoleBindings(changes) => Box::pin(send_role_bindings(sender, changes)).await,
        UpdateRequest::Pool(pool) => upsert_pool(sender, pool).await,
        UpdateRequest::Profile | UpdateRequest::Variables => {
            update_profile(sender, CLUSTER_PROFILE).await
        }
        UpdateRequest::AddonProfile(path) | UpdateRequest::AddonVariables(path) => {
            update_profile(sender, path).await
        }
        UpdateRequest::DetachProfile(key) => detach_profile(sender, key).await,
        UpdateRequest::RemovePool => Ok(()),
    }
}

async fn send_time_zone_update(sender: &UpdateSender<'_>) -> Result<(), Error> {
    let Some(zone) = &sender.document.time_zone else {
        return Ok(());
    };
    sender.announce_update("the time zone").await?;
    sender.cluster().set_timezone(zone).await
}

pub(crate) async fn send_agent_upgrades(
    cluster: &ClusterHandle,
    are_paused: Option<bool>,
) -> Result<(), Error> {
    let upgrades = match are_paused {
        Some(true) => ComponentUpgrades::Locked,
        Some(false) => ComponentUpgrades::Unlocked,
        None => return Ok(()),
    };
    cluster.set_component_upgrades(upgrades).await
}

async fn send_metadata_update(sender: &UpdateSender<'_>) -> Result<(), Error> {
    let document = sender.document;
    sender.announce_update("tags and description").await?;
    let cluster = sender.cluster();
    let stored = &sender.diff.stored;
    let desired = labels_from_tags(&document.tags);
    if desired != stored.labels {
        // The request replaces all tags, including records and those that another client has set since the plan.
        let mut metadata = cluster.get().await?.metadata;
        metadata
            .labels
            .retain(|key, _| desired.contains_key(key) || !stored.labels.contains_key(key));
        metadata.labels.extend(
            desired
                .into_iter()
                .filter(|(key, value)| stored.labels.get(key) != Some(value)),
        );
        cluster.set_tags(&metadata.tags()).await?;
    }
    let description = document.description.as_deref().unwrap_or_default();
    if description != stored.description {
        cluster.set_description(description).await?;
    }
    Ok(())
}

/// Uses one request, because changing SSH keys or NTP servers replaces every node.
async fn send_ssh_and_ntp_update(sender: &UpdateSender<'_>) -> Result<(), Error> {
    let document = sender.document;
    let palette = &sender.context.palette;
    let config = palette.cloud_config(&sender.diff.stored.config_uid);
    let current = config.get().await?.spec.cluster_config;
    let setting = if current.enable_lxd_vm == document.vm_hosts {
        "SSH keys and NTP servers"
    } else {
        "the VM host setting"
    };
    sender.announce_update(setting).await?;
    let options = current.to_options();
    let options = options
        .ssh_keys(&document.ssh_keys)
        .ntp_servers(&document.ntp_servers)
        .enable_lxd_vm(document.vm_hosts);
    sender.permit.update_config(&config, &options).await
}

/// Adds or updates the namespaces with these names.
async fn send_namespaces(sender: &UpdateSender<'_>, names: &[String]) -> Result<(), Error> {
    sender.announce_update("namespaces").await?;
    // Another client may have added a namespace since the plan.
    let existing = fetch_namespaces(&sender.context.palette, &sender.diff.stored).await?;
    let desired = sender.document.namespaces.iter().flatten();

    let changed = desired
        .filter(|desired| names.contains(&desired.name))
        .map(|desired| {
            match existing
                .iter()
                .find(|current| current.metadata.name == desired.name)
            {
                Some(current) => with_limits(current.to_options(), desired),
                None => new_namespace(desired),
            }
        });
    let cluster = sender.cluster();
    sender
        .permit
        .upsert_namespaces(&cluster, &existing, changed.collect())
        .await
}

async fn send_role_bindings(
    sender: &UpdateSender<'_>,
    changes: &GrantChanges,
) -> Result<(), Error> {
    sender.announce_update("role bindings").await?;
    let stored = &sender.diff.stored;

    // The request replaces all bindings, so they are read directly before it.
    let sets = fetch_role_bindings(&sender.context.palette, stored).await?;
    let mut bindings = Bindings::new(&sets, stored);
    for grant in &changes.revoked {
        bindings.revoke(grant);
    }
    for grant in &changes.granted - &bindings.grants(|_| true) {
        bindings.grant(&grant);
    }
    let options = RbacsOptions::default().rbacs(bindings.into_options());
    sender
        .permit
        .replace_role_bindings(&sender.cluster(), &options)
        .await
}

async fn send_schedule_update(
    sender: &UpdateSender<'_>,
    request: &UpdateRequest,
) -> Result<(), Error> {
    let cluster = sender.cluster();
    let features = &sender.document.features;
    match request {
        UpdateRequest::Patching => {
            sender.announce_update("the OS patching schedule").await?;
            let policy = features.machine_management.clone().unwrap_or_default();
            let mut options = to_os_patch_policy(&policy);
            // Keep a one-time patch that is still to come. Documents cannot schedule one.
            let once_after = sender
                .diff
                .stored
                .settings
                .os_patch_config()
                .and_then(|config| config.once_after);
            options.once_after = once_after.filter(|time| *time > sender.context.clock.now());
            sender.permit.set_os_patch_policy(&cluster, &options).await
        }
        UpdateRequest::Scans => {
            sender.announce_update("the scan schedule").await?;
            let none = ScanDocument::default();
            let policy = features.scan_policy.as_ref().unwrap_or(&none);
            cluster.set_scan_policy(&to_scan_policy(policy)).await
        }
        _ => {
            sender.announce_update("the backup schedule").await?;
            match &features.backup_policy {
                Some(policy) => {
                    let location = find_backup_location(policy, &sender.diff.locations);
                    cluster
                        .set_backup_policy(&to_backup_policy(policy, location))
                        .await
                }
                None => cluster.remove_backup_policy().await,
            }
        }
    }
}
