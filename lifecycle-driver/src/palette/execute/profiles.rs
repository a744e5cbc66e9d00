//! The requests that attach, upgrade, configure and detach profiles. They follow Spectro Cloud's Terraform provider.

use std::ops::ControlFlow;

use lifecycle_core::Millis;
use palette_client::{
    ApplyAction, ClusterHandle, ClusterProfile, ClusterProfileTemplate, ProfileValuesOptions,
    ProfilesOptions,
};
use sdk_transport::{Error, ErrorKind};

use super::sender::UpdateSender;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::plan::diff::ReplacedNodes;
use crate::palette::plan::profiles::compare::ProfileComparison;
use crate::palette::plan::profiles::requests::{
    profile_options_with_manifests, record_after_update, record_before_update,
    record_during_update, variable_values,
};
use crate::palette::store::cluster::{ClusterState, cluster_to_status};
use crate::palette::store::profile_annotation::{ProfileRecord, store_applied_profile};
use crate::palette::store::profiles::{
    ObservedProfiles, ProfileUpdate, ResolvedProfile, profile_key,
};
use crate::problem::none_if_not_found;
use crate::reconcile::{Awaited, Reporter, Wait, poll_until, without_timeout};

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
    profiles: &ObservedProfiles,
    report: &Reporter,
) -> Result<(), Error> {
    for resolved in &profiles.resolved {
        let record = record_after_update(resolved);
        if record != ProfileRecord::default() {
            store_applied_profile(cluster, &profile_key(&resolved.profile), record, report).await?;
        }
    }
    Ok(())
}

/// Makes the profile at `path` in the document match its entry.
pub(crate) async fn update_profile(sender: &UpdateSender<'_>, path: &str) -> Result<(), Error> {
    let Some(resolved) = sender.diff.profiles.at(path) else {
        return Ok(());
    };

    let comparison = ProfileComparison::new(resolved);
    let update = &comparison.update;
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

    let cluster = sender.cluster();
    let key = profile_key(profile);
    let before = record_before_update(resolved);
    let after = record_after_update(resolved);
    let has_record = before != after || after != ProfileRecord::default();
    if has_record {
        store_applied_profile(
            &cluster,
            &key,
            record_during_update(&before, &after),
            sender.report,
        )
        .await?;
    }

    let mut variables = variable_values(resolved, update);
    variables.retain(|variable| update.changed_variables.contains(&variable.name));
    if update.needs_profile_request {
        send_profile(sender, resolved, update).await?;
        let replaces = comparison
            .replaced_by_variables()
            .max(comparison.replaced_by_packs.clone());
        wait_until_agent_has_profile(sender, replaces != ReplacedNodes::Nothing).await?;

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

    if !variables.is_empty() {
        let values = ProfileValuesOptions::new()
            .profile_uid(resolved.uid())
            .variables(variables);
        sender.permit.update_variables(&cluster, &[values]).await?;
    }

    if has_record {
        store_applied_profile(&cluster, &key, after, sender.report).await?;
        if let Some(replaced) = resolved
            .attached
            .as_ref()
            .map(|attached| profile_key(&attached.source))
            .filter(|replaced| *replaced != key)
        {
            store_applied_profile(&cluster, &replaced, ProfileRecord::default(), sender.report)
                .await?;
        }
    }

    Ok(())
}

async fn send_profile(
    sender: &UpdateSender<'_>,
    resolved: &ResolvedProfile,
    update: &ProfileUpdate,
) -> Result<(), Error> {
    let context = sender.context;
    let diff = sender.diff;
    let profile =
        profile_options_with_manifests(&context.palette, diff.uid(), resolved, update).await?;
    let replaced = resolved
        .attached
        .as_ref()
        .map(|attached| &attached.copy.uid);
    // Resolving the cluster's notifications would dismiss the pending updates of its other profiles.
    let others_are_current = diff
        .profiles
        .attached()
        .all(|attached| !attached.has_pending_update || Some(&attached.copy.uid) == replaced);

    sender
        .cluster()
        .store_baselines(&[published_copy(&resolved.profile)])
        .await?;

    let options = ProfilesOptions::new(profile)
        .apply(ApplyAction::Now)
        .resolve_notification(replaced.is_some() && others_are_current);
    match sender
        .permit
        .update_profiles(&sender.cluster(), &options)
        .await
    {
        Err(error) if error.kind() == ErrorKind::OutcomeUnknown => {
            let stored = fetch_cluster(context, diff.uid()).await?;
            if stored
                .profiles
                .iter()
                .any(|profile| profile.uid == resolved.uid())
            {
                return Ok(());
            }
            Err(error
                .with_evidence("current state", "the cluster does not have the new profile")
                .with_hint("apply the document again"))
        }
        sent => sent,
    }
}

/// Detaches the add-on profile with this key if it is still attached, and removes its record.
pub(crate) async fn detach_profile(sender: &UpdateSender<'_>, key: &str) -> Result<(), Error> {
    let cluster = sender.cluster();
    let unlisted = &sender.diff.profiles.unlisted;
    if let Some(profile) = unlisted
        .iter()
        .find(|profile| profile_key(&profile.source) == key)
    {
        let step = format!(
            "{} (cluster): detaching add-on profile {}",
            sender.document.name, profile.copy.name
        );
        sender.announce_step(step).await?;
        none_if_not_found(
            sender
                .permit
                .remove_profiles(&cluster, std::slice::from_ref(&profile.copy.uid))
                .await,
        )?;
    }
    store_applied_profile(&cluster, key, ProfileRecord::default(), sender.report).await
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
