//! The requests that attach, upgrade, configure and detach profiles. They follow Spectro Cloud's Terraform provider.

use std::ops::ControlFlow;

use lifecycle_core::Millis;
use maas_client::Method;
use palette_client::{
    ApplyAction, Client, ClusterOptions, ManifestOptions, Pack, ProfileOptions,
    ProfileValuesOptions, ProfilesOptions, Variable,
};
use sdk_transport::{Error, ErrorKind};
use serde_json::Value;

use super::annotation::{
    AppliedProfile, AppliedProfiles, AppliedSecret, PROFILES_ANNOTATION, store_applied_profile,
};
use super::compare::{ProfileComparison, pack_request};
use super::{ObservedProfiles, ProfileUpdate, ResolvedProfile, profile_key};
use crate::palette::diff::{ReplacedNodes, UpdateSender};
use crate::palette::sections::packs::published_packs;
use crate::palette::stored_cluster::{
    ClusterState, cluster_to_status, fetch_cluster, string_or_empty,
};
use crate::problem::none_if_not_found;
use crate::reconcile::{poll_until, without_timeout};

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
    let mut options = ProfileOptions::new(resolved.uid())
        .packs(update.packs.clone())
        .variables(variable_values(resolved, update));
    options.replaces = resolved
        .attached
        .as_ref()
        .map(|it| it.copy.uid.clone())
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
            .filter(|it| !it.manifests.is_empty())
        else {
            continue;
        };
        let mut manifests = fetch_cluster_manifests(palette, cluster_uid, current).await?;
        if !keeps_version {
            // The new version's manifests replace those that the cluster inherited from the old version.
            let inherited = fetch_published_manifests(
                palette,
                &attached.copy.uid,
                attached.source_pack(&pack.name),
            )
            .await?;
            let is_inherited = |own: &ManifestOptions| {
                inherited.iter().any(|it| {
                    it.name == own.name
                        && (it.content == own.content || attached.has_pending_update)
                })
            };
            manifests.retain(|own| !is_inherited(own));
            if manifests.is_empty() {
                continue;
            }
            let mut published =
                fetch_published_manifests(palette, resolved.uid(), Some(pack)).await?;
            published.retain(|it| manifests.iter().all(|own| own.name != it.name));
            manifests.splice(0..0, published);
        }
        match options.packs.iter_mut().find(|it| it.name == pack.name) {
            Some(listed) => listed.manifests = manifests,
            None => options.packs.push(pack_request(pack).manifests(manifests)),
        }
    }
    Ok(options)
}

/// Reads the contents of the manifests in a cluster's copy of a pack. The client has no typed call for them.
pub(crate) async fn fetch_cluster_manifests(
    palette: &Client,
    cluster_uid: &str,
    pack: &Pack,
) -> Result<Vec<ManifestOptions>, Error> {
    let path = format!("/v1/spectroclusters/{cluster_uid}/profiles/packs/manifests");
    let response = palette.call(Method::GET, &path, &[], None).await?;
    let packs = items(&response["profiles"]).flat_map(|it| items(&it["spec"]["packs"]));
    let all: Vec<&Value> = packs
        .flat_map(|it| items(&it["spec"]["manifests"]))
        .collect();
    let manifests = pack.manifests.iter().map(|manifest| {
        let found = all
            .iter()
            .find(|it| it["uid"] == *manifest.uid)
            .ok_or_else(|| {
                let message = format!(
                    "Palette did not return manifest \"{}\" of pack \"{}\"",
                    manifest.name, pack.name
                );
                Error::decode(message).with_hint(
                    "change this profile in the Palette UI, so that the manifest is kept",
                )
            })?;
        Ok(ManifestOptions::new()
            .name(&manifest.name)
            .uid(&manifest.uid)
            .content(string_or_empty(&found["content"])))
    });
    manifests.collect()
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

async fn fetch_published_manifests(
    palette: &Client,
    profile_uid: &str,
    pack: Option<&Pack>,
) -> Result<Vec<ManifestOptions>, Error> {
    let Some(pack) = pack.filter(|pack| !pack.manifests.is_empty()) else {
        return Ok(Vec::new());
    };
    let manifests = palette
        .cluster_profile(profile_uid)
        .manifests(&pack.name)
        .await?
        .complete()?;
    let manifests = manifests.into_iter().filter_map(|it| {
        Some(
            ManifestOptions::new()
                .name(it.metadata.name)
                .content(it.spec.published?.content),
        )
    });
    Ok(manifests.collect())
}

fn record_before_update(resolved: &ResolvedProfile) -> AppliedProfile {
    resolved
        .attached
        .as_ref()
        .map(|it| it.applied.clone())
        .unwrap_or_default()
}

fn record_after_update(resolved: &ResolvedProfile) -> AppliedProfile {
    let (mut record, desired) = (record_before_update(resolved), &resolved.entry.desired);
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
fn record_during_update(before: &AppliedProfile, after: &AppliedProfile) -> AppliedProfile {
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
    let (update, profile) = (&comparison.update, &resolved.profile);
    let (name, version, noun) = (
        &profile.metadata.name,
        &profile.spec.version,
        resolved.entry.noun(),
    );
    let step = match (&resolved.attached, update.needs_profile_request) {
        (None, _) => format!("attaching {noun} {name} {version}"),
        (Some(_), true) => format!("updating the {noun} to {name} {version}"),
        (Some(_), false) => format!("updating the variables of {noun} {name}"),
    };
    sender
        .announce_step(format!("{} (cluster): {step}", sender.document.name))
        .await;

    let (cluster, key) = (sender.cluster(), profile_key(profile));
    let (before, after) = (
        record_before_update(resolved),
        record_after_update(resolved),
    );
    let has_record = before != after || after != AppliedProfile::default();
    if has_record {
        store_applied_profile(&cluster, &key, record_during_update(&before, &after)).await?;
    }
    let mut variables = variable_values(resolved, update);
    variables.retain(|it| update.changed_variables.contains(&it.name));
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
                .any(|it| it.name == name && it.is_immutable)
        };
        variables.retain(|it| resolved.secrets.contains_key(&it.name) && !is_immutable(&it.name));
    }
    if !variables.is_empty() {
        let values = ProfileValuesOptions::new()
            .profile_uid(resolved.uid())
            .variables(variables);
        sender.permit.update_variables(&cluster, &[values]).await?;
    }
    if has_record {
        store_applied_profile(&cluster, &key, after).await?;
        if let Some(replaced) = resolved
            .attached
            .as_ref()
            .map(|it| profile_key(&it.source))
            .filter(|it| *it != key)
        {
            store_applied_profile(&cluster, &replaced, AppliedProfile::default()).await?;
        }
    }
    Ok(())
}

async fn send_profile(
    sender: &UpdateSender<'_>,
    resolved: &ResolvedProfile,
    update: &ProfileUpdate,
) -> Result<(), Error> {
    let (context, diff) = (sender.context, sender.diff);
    let profile =
        profile_options_with_manifests(&context.palette, diff.uid(), resolved, update).await?;
    let replaced = resolved.attached.as_ref().map(|it| &it.copy.uid);
    // Resolving the cluster's notifications would dismiss the pending updates of its other profiles.
    let others_are_current = diff
        .profiles
        .attached()
        .all(|it| !it.has_pending_update || Some(&it.copy.uid) == replaced);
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
            if stored.profiles.iter().any(|it| it.uid == resolved.uid()) {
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
    let (cluster, unlisted) = (sender.cluster(), &sender.diff.profiles.unlisted);
    if let Some(profile) = unlisted.iter().find(|it| profile_key(&it.source) == key) {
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
    store_applied_profile(&cluster, key, AppliedProfile::default()).await
}

/// Waits until the cluster's agent has the change and Palette has requested any repave. Until then the cluster appears
/// up to date. Returns early if a repave is pending or the cluster is not running.
async fn wait_until_agent_has_profile(
    sender: &UpdateSender<'_>,
    replaces_nodes: bool,
) -> Result<(), Error> {
    let (context, report) = (sender.context, sender.report);
    let (name, start_ms) = (&sender.document.name, context.now_ms());
    let check = async || {
        let cluster = sender.cluster().get().await?;
        let waited_ms = context.now_ms().saturating_sub(start_ms);
        let may_request_repave = replaces_nodes && waited_ms < REPAVE_REQUEST_DELAY_MS;
        let status = cluster.status.as_ref();
        let apply = status.and_then(|status| status.spc_apply.as_ref());
        let look = cluster_to_status(&cluster, start_ms);
        let is_downloaded = apply.is_none_or(|apply| apply.can_be_applied);
        if ClusterState::from_status(&look) != ClusterState::Running
            || look.repave_pending
            || (is_downloaded && !may_request_repave)
        {
            return Ok(ControlFlow::Break(Ok(())));
        }
        if report.is_timed_out(&context.watch) {
            let message =
                format!("timed out waiting for cluster \"{name}\" to download the profile change");
            let hint = "check in Palette that the cluster's agent is connected, then apply the document again";
            let error = Error::new(ErrorKind::Timeout, message).with_hint(hint);
            return Ok(ControlFlow::Break(Err(error)));
        }
        let message = format!(
            "{name} (cluster): waiting for the Palette agent to download the profile change"
        );
        Ok(ControlFlow::Continue(message))
    };
    let options = without_timeout(&context.watch);
    poll_until(&context.clock, &options, report, check).await?
}
