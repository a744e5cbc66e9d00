//! The requests that attach, upgrade, configure and detach profiles. They follow Spectro Cloud's Terraform provider.

use std::ops::ControlFlow;

use lifecycle_core::Millis;
use palette_client::{
    ApplyAction, Cluster, ClusterHandle, ClusterProfile, ClusterProfileTemplate,
    ProfileValuesOptions, ProfilesOptions,
};
use sdk_transport::{Error, ErrorKind};

use super::sender::UpdateSender;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::plan::diff::ReplacedNodes;
use crate::palette::plan::profiles::compare::ProfileComparison;
use crate::palette::plan::profiles::duplicates::profiles_of_request;
use crate::palette::plan::profiles::requests::{
    profile_options_with_manifests, record_after_update, record_before_update,
    record_during_update, variable_values,
};
use crate::palette::store::cluster::{ClusterState, cluster_to_status};
use crate::palette::store::password_digest::digest_masked_packs;
use crate::palette::store::profile_annotation::{ProfileRecord, store_applied_profile};
use crate::palette::store::profiles::{
    ObservedProfiles, ProfileUpdate, ResolvedProfile, profile_key,
};
use crate::problem::none_if_not_found;
use crate::reconcile::{Awaited, Wait, poll_until, without_timeout};

/// Palette may take this long after a profile change to request a repave.
const REPAVE_REQUEST_DELAY_MS: Millis = 30_000;

/// Returns a profile as a cluster copies it.
pub(crate) fn published_copy(profile: &ClusterProfile) -> ClusterProfileTemplate {
    let mut copy = profile.spec.published.clone().unwrap_or_default();
    copy.uid.clone_from(&profile.metadata.uid);
    copy
}

/// Checks that a new cluster has the records of its create request, and stores those that Palette has dropped.
pub(crate) async fn confirm_records(
    cluster: &ClusterHandle,
    created: &Cluster,
    profiles: &ObservedProfiles,
) -> Result<(), Error> {
    for resolved in &profiles.resolved {
        store_final_record(
            cluster,
            Some(created),
            resolved,
            &ProfileComparison::new(resolved).update,
        )
        .await?;
    }
    Ok(())
}

/// Records what a profile has received. Only the `updated` cluster shows which packs have passwords that Palette masks.
async fn store_final_record(
    cluster: &ClusterHandle,
    updated: Option<&Cluster>,
    resolved: &ResolvedProfile,
    update: &ProfileUpdate,
) -> Result<(), Error> {
    let before = record_before_update(resolved);
    let mut after = record_after_update(resolved, update);
    if let Some(Cluster { metadata, spec, .. }) = updated {
        for copy in spec
            .profiles
            .iter()
            .filter(|copy| copy.uid == resolved.uid())
        {
            after.add_password_digests(&digest_masked_packs(
                &resolved.entry.desired,
                &resolved.named_packs,
                &metadata.uid,
                copy,
            ));
        }
    }
    if before.secrets.is_empty() && after.secrets.is_empty() {
        return Ok(());
    }

    let key = profile_key(&resolved.profile);
    store_applied_profile(cluster, &key, &before, &after).await?;
    let replaced = resolved
        .attached
        .as_ref()
        .map(|attached| profile_key(&attached.source));
    if let Some(replaced) = replaced.filter(|replaced| *replaced != key) {
        store_applied_profile(cluster, &replaced, &before, &ProfileRecord::default()).await?;
    }
    Ok(())
}

/// Makes the profile at `path` in the document match its entry, together with the profiles that give up a pack to it.
pub(crate) async fn update_profile(sender: &UpdateSender<'_>, path: &str) -> Result<(), Error> {
    let mut group = Vec::new();
    for resolved in profiles_of_request(&sender.diff.profiles, path) {
        let comparison = ProfileComparison::new(resolved);
        announce_profile(sender, resolved, &comparison.update).await?;
        group.push((resolved, comparison));
    }

    let cluster = sender.cluster();
    let mut updated = None;
    if group
        .iter()
        .any(|(_, comparison)| comparison.update.needs_profile_request)
    {
        send_profiles(sender, &group).await?;
        let replaces_nodes = group.iter().any(|(_, comparison)| {
            comparison
                .replaced_by_variables()
                .max(comparison.replaced_by_packs.clone())
                != ReplacedNodes::Nothing
        });
        wait_until_agent_has_profile(sender, replaces_nodes).await?;
        if group
            .iter()
            .any(|(resolved, _)| !resolved.named_packs.is_empty())
        {
            updated = Some(Box::new(Box::pin(cluster.get()).await?));
        }
    }

    for (resolved, comparison) in &group {
        send_variables(sender, resolved, &comparison.update).await?;
        store_final_record(&cluster, updated.as_deref(), resolved, &comparison.update).await?;
    }
    Ok(())
}

/// Reports the step, and marks the secrets that it sends as unconfirmed.
async fn announce_profile(
    sender: &UpdateSender<'_>,
    resolved: &ResolvedProfile,
    update: &ProfileUpdate,
) -> Result<(), Error> {
    let profile = &resolved.profile;
    let name = &profile.metadata.name;
    let version = &profile.spec.version;
    let noun = resolved.entry.noun();
    let step = match (&resolved.attached, update.needs_profile_request) {
        (None, _) => format!("attaching {noun} {name} {version}"),
        (Some(_), true) => format!("updating the {noun} to {name} {version}"),
        (Some(_), false) => format!("updating the variables of {noun} {name}"),
    };
    sender
        .announce_step(format!("{} (cluster): {step}", sender.document.name))
        .await?;

    let before = record_before_update(resolved);
    let during = record_during_update(&before, &record_after_update(resolved, update));
    if during.secrets.is_empty() {
        return Ok(());
    }
    store_applied_profile(&sender.cluster(), &profile_key(profile), &before, &during).await
}

async fn send_variables(
    sender: &UpdateSender<'_>,
    resolved: &ResolvedProfile,
    update: &ProfileUpdate,
) -> Result<(), Error> {
    let mut variables = variable_values(resolved, update);
    variables.retain(|variable| update.changed_variables.contains(&variable.name));
    if update.needs_profile_request {
        // The Terraform provider repeats the variables here. The next comparison does so if needed, except for secrets.
        let definitions = resolved.definitions.as_deref().unwrap_or_default();
        let is_immutable = |name: &str| {
            definitions
                .iter()
                .any(|definition| definition.name == name && definition.is_immutable)
        };
        variables.retain(|variable| {
            resolved.secrets.contains_key(&variable.name) && !is_immutable(&variable.name)
        });
    }
    if variables.is_empty() {
        return Ok(());
    }

    let values = ProfileValuesOptions::new()
        .profile_uid(resolved.uid())
        .variables(variables);
    sender
        .permit
        .update_variables(&sender.cluster(), &[values])
        .await
}

async fn send_profiles(
    sender: &UpdateSender<'_>,
    group: &[(&ResolvedProfile, ProfileComparison<'_>)],
) -> Result<(), Error> {
    let context = sender.context;
    let diff = sender.diff;
    let mut options = ProfilesOptions::default().apply(ApplyAction::Now);
    let mut replaced = Vec::new();
    let mut copies = Vec::new();
    for (resolved, comparison) in group {
        let profile = profile_options_with_manifests(
            &context.palette,
            diff.uid(),
            resolved,
            &comparison.update,
        );
        options.profiles.push(profile.await?);
        replaced.extend(
            resolved
                .attached
                .as_ref()
                .map(|attached| &attached.copy.uid),
        );
        copies.push(published_copy(&resolved.profile));
    }

    // Resolving the cluster's notifications would dismiss the pending updates of its other profiles.
    let others_are_current = diff
        .profiles
        .attached()
        .all(|attached| !attached.has_pending_update || replaced.contains(&&attached.copy.uid));
    let options = options.resolve_notification(!replaced.is_empty() && others_are_current);
    sender.cluster().store_baselines(&copies).await?;

    match sender
        .permit
        .update_profiles(&sender.cluster(), &options)
        .await
    {
        Err(error) if error.kind() == ErrorKind::OutcomeUnknown => {
            let stored = fetch_cluster(context, diff.uid()).await?;
            let has_profile = |copy: &ClusterProfileTemplate| {
                stored
                    .profiles
                    .iter()
                    .any(|profile| profile.uid == copy.uid)
            };
            // No read shows whether a password has arrived.
            let sends_password = group
                .iter()
                .any(|(resolved, _)| !resolved.password_digests.is_empty());
            if copies.iter().all(has_profile) && !sends_password {
                return Ok(());
            }
            Err(error
                .with_evidence("current state", "the cluster does not have the new profile")
                .with_hint("apply the document again"))
        }
        sent => sent,
    }
}

/// Detaches the add-on profile with this key, and removes the record of its secrets.
pub(crate) async fn detach_profile(sender: &UpdateSender<'_>, key: &str) -> Result<(), Error> {
    let mut unlisted = sender.diff.profiles.unlisted.iter();
    let Some(profile) = unlisted.find(|profile| profile_key(&profile.source) == key) else {
        return Ok(());
    };

    let step = format!(
        "{} (cluster): detaching add-on profile {}",
        sender.document.name, profile.copy.name
    );
    sender.announce_step(step).await?;
    let cluster = sender.cluster();
    let uids = std::slice::from_ref(&profile.copy.uid);
    none_if_not_found(sender.permit.remove_profiles(&cluster, uids).await)?;
    store_applied_profile(&cluster, key, &profile.applied, &ProfileRecord::default()).await
}

/// Waits until the cluster's agent has the change and Palette has requested any repave. Until then the cluster appears
/// up to date. Returns early if a repave is pending or the cluster is not running.
async fn wait_until_agent_has_profile(
    sender: &UpdateSender<'_>,
    replaces_nodes: bool,
) -> Result<(), Error> {
    let context = sender.context;
    let report = sender.report;
    let name = &sender.document.name;
    let start_ms = context.now_ms();

    let check = async || {
        let cluster = sender.cluster().get().await?;
        let waited_ms = context.now_ms().saturating_sub(start_ms);
        let may_request_repave = replaces_nodes && waited_ms < REPAVE_REQUEST_DELAY_MS;
        let apply = cluster
            .status
            .as_ref()
            .and_then(|status| status.spc_apply.as_ref());
        let status = cluster_to_status(&cluster, start_ms);
        let is_downloaded = apply.is_none_or(|apply| apply.can_be_applied);
        let is_running = ClusterState::from_status(&status) == ClusterState::Running;
        let is_settled = is_downloaded && !may_request_repave;
        if !is_running || status.repave_pending || is_settled {
            return Ok(ControlFlow::Break(Ok(())));
        }

        let hint = "check in Palette that the cluster's agent is connected";
        let cluster = format!("cluster \"{name}\"");
        let awaited = Awaited::new("status.spcApply.canBeApplied", &cluster, "be true", hint);
        if report.is_timed_out(&context.watch) {
            let message = format!("timed out waiting for {cluster} to download the profile change");
            let error = Error::new(ErrorKind::Timeout, message)
                .with_hint(format!("{hint}, then apply the document again"));
            return Ok(ControlFlow::Break(Err(awaited.add_to_error(error))));
        }

        let line = format!(
            "{name} (cluster): waiting for the Palette agent to download the profile change"
        );
        Ok(ControlFlow::Continue(Wait::new(line, awaited)))
    };

    let options = without_timeout(&context.watch);
    poll_until(&context.clock, &options, report, check).await?
}
