//! The requests that attach, upgrade, configure and detach profiles. They follow Spectro Cloud's Terraform provider.

use std::ops::ControlFlow;

use lifecycle_core::Millis;
use palette_client::{
    ApplyAction, Client, ClusterHandle, ClusterOptions, ClusterProfile, ClusterProfileTemplate,
    ManifestOptions, ProfileOptions, ProfileValuesOptions, ProfilesOptions, RepaveCheck, Variable,
};
use sdk_transport::{Error, ErrorKind};

use super::annotation::{
    AppliedProfiles, AppliedSecret, PROFILES_ANNOTATION, ProfileRecord, store_applied_profile,
};
use super::compare::ProfileComparison;
use super::{ObservedProfiles, ProfileUpdate, ResolvedProfile, profile_key};
use crate::palette::diff::{ReplacedNodes, UpdateSender};
use crate::palette::sections::packs::published_packs;
use crate::palette::stored_cluster::{ClusterState, cluster_to_status, fetch_cluster};
use crate::problem::none_if_not_found;
use crate::reconcile::operation::Reporter;
use crate::reconcile::{Awaited, Wait, poll_until, without_timeout};

/// Palette may take this long after a profile change to request a repave.
const REPAVE_REQUEST_DELAY_MS: Millis = 30_000;

pub(crate) fn add_profiles_to_request(profiles: &ObservedProfiles, options: &mut ClusterOptions) {
    let mut applied = AppliedProfiles::default();
    for resolved in &profiles.resolved {
        let update = ProfileComparison::new(resolved).update;
        options.profiles.push(profile_options(resolved, &update));
        applied.set(
            &profile_key(&resolved.profile),
            record_after_update(resolved),
        );
    }
    if !applied.0.is_empty() {
        options
            .annotations
            .insert(PROFILES_ANNOTATION.to_owned(), applied.to_json());
    }
}

/// Builds the request for a profile, without the manifests that a cluster has attached to its packs.
pub(crate) fn profile_options(
    resolved: &ResolvedProfile,
    update: &ProfileUpdate,
) -> ProfileOptions {
    let packs = if update.names_packs {
        update.packs.clone()
    } else {
        Vec::new()
    };
    let mut options = ProfileOptions::new(resolved.uid())
        .packs(packs)
        .variables(variable_values(resolved, update));
    options.replaces = resolved
        .attached
        .as_ref()
        .map(|attached| attached.copy.uid.clone())
        .filter(|uid| uid != resolved.uid());
    options
}

fn variable_values(resolved: &ResolvedProfile, update: &ProfileUpdate) -> Vec<Variable> {
    let plain = update
        .variables
        .iter()
        .map(|(name, value)| (name, value.as_str()));
    let secrets = resolved
        .secrets
        .iter()
        .map(|(name, value)| (name, value.expose()));
    plain
        .chain(secrets)
        .map(|(name, value)| Variable::default().name(name).value(value))
        .collect()
}

/// Builds the request for a profile of an existing cluster. It repeats the cluster's own manifests, so that they stay.
pub(crate) async fn profile_options_with_manifests(
    palette: &Client,
    cluster_uid: &str,
    resolved: &ResolvedProfile,
    update: &ProfileUpdate,
) -> Result<ProfileOptions, Error> {
    let mut options = profile_options(resolved, update);
    let Some(attached) = &resolved.attached else {
        return Ok(options);
    };

    let keeps_version = resolved.is_attached() && !attached.has_pending_update;
    for pack in published_packs(&resolved.profile) {
        let Some(current) = attached
            .pack(&pack.name)
            .filter(|current| !current.manifests.is_empty())
        else {
            continue;
        };

        let mut manifests = palette.cluster(cluster_uid).pack_manifests(current).await?;
        if !keeps_version {
            // The new version's manifests replace those that the cluster inherited from the old version.
            let inherited = match attached.source_pack(&pack.name) {
                Some(source) => {
                    palette
                        .cluster_profile(&attached.copy.uid)
                        .published_manifests(source)
                        .await?
                }
                None => Vec::new(),
            };
            let is_inherited = |own: &ManifestOptions| {
                inherited.iter().any(|manifest| {
                    manifest.name == own.name
                        && (manifest.content == own.content || attached.has_pending_update)
                })
            };
            manifests.retain(|own| !is_inherited(own));
            if manifests.is_empty() {
                continue;
            }

            let mut published = palette
                .cluster_profile(resolved.uid())
                .published_manifests(pack)
                .await?;
            published.retain(|manifest| manifests.iter().all(|own| own.name != manifest.name));
            manifests.splice(0..0, published);
        }

        if options.packs.is_empty() {
            options.packs.clone_from(&update.packs);
        }
        if let Some(listed) = options
            .packs
            .iter_mut()
            .find(|listed| listed.name == pack.name)
        {
            listed.manifests = manifests;
        }
    }

    Ok(options)
}

/// Asks Palette whether the profile's update replaces nodes. Returns `None` if the request cannot be built.
pub(crate) async fn check_repave(
    palette: &Client,
    cluster_uid: &str,
    resolved: &ResolvedProfile,
) -> Result<Option<bool>, Error> {
    let comparison = ProfileComparison::new(resolved);
    if !comparison.can_build_profile_request()
        || comparison.problems.iter().any(crate::Problem::is_error)
    {
        return Ok(None);
    }
    let profile =
        profile_options_with_manifests(palette, cluster_uid, resolved, &comparison.update).await?;
    let check = RepaveCheck::default().profiles([profile]);
    Ok(Some(
        palette
            .cluster(cluster_uid)
            .validate_repave(&check)
            .await?
            .is_repave_required,
    ))
}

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

fn record_before_update(resolved: &ResolvedProfile) -> ProfileRecord {
    resolved
        .attached
        .as_ref()
        .map(|attached| attached.applied.clone())
        .unwrap_or_default()
}

fn record_after_update(resolved: &ResolvedProfile) -> ProfileRecord {
    let mut record = record_before_update(resolved);
    let desired = &resolved.entry.desired;
    record
        .secrets
        .retain(|name, _| !desired.variables.contains_key(name));
    for (name, secret) in &desired.secret_variables {
        record.secrets.insert(
            name.clone(),
            AppliedSecret {
                env: secret.env.clone(),
                version: Some(secret.version),
            },
        );
    }

    if resolved.entry.is_addon() {
        record.attached |= resolved.attached.is_none();
        record.variables = desired.variables.keys().cloned().collect();
        // A removed override cannot be reset until the pending update is accepted.
        if !resolved.skips_pending_update {
            record.packs.clear();
        }
        record
            .packs
            .extend(desired.packs.iter().map(|pack| pack.name.clone()));
    }

    record
}

/// Returns a record that is correct whether or not the update takes effect, in case the process is killed.
fn record_during_update(before: &ProfileRecord, after: &ProfileRecord) -> ProfileRecord {
    let mut record = before.clone();
    record.attached = after.attached;
    record.packs.extend(after.packs.iter().cloned());
    record.variables.extend(after.variables.iter().cloned());
    for (name, secret) in &after.secrets {
        record
            .secrets
            .entry(name.clone())
            .or_insert_with(|| AppliedSecret {
                version: None,
                ..secret.clone()
            });
    }
    record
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
        .await;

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
        sender.announce_step(step).await;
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
