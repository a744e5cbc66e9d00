//! Builds the profile part of requests, and asks Palette whether it would cause a repave.

use palette_client::{
    Client, ClusterOptions, ManifestOptions, ProfileOptions, RepaveCheck, Variable,
};
use sdk_transport::Error;

use super::compare::ProfileComparison;
use super::duplicates::takes_any_pack;
use crate::palette::store::packs::published_packs;
use crate::palette::store::password_digest::is_password_key;
use crate::palette::store::profile_annotation::{
    AppliedProfiles, AppliedSecret, PROFILES_ANNOTATION, ProfileRecord,
};
use crate::palette::store::profiles::{
    CLUSTER_PROFILE, ObservedProfiles, ProfileUpdate, ResolvedProfile, profile_key,
};

pub(crate) fn add_profiles_to_request(profiles: &ObservedProfiles, options: &mut ClusterOptions) {
    let mut applied = AppliedProfiles::default();
    for resolved in &profiles.resolved {
        let update = ProfileComparison::new(resolved).update;
        options.profiles.push(profile_options(resolved, &update));
        applied.set(
            &profile_key(&resolved.profile),
            record_after_update(resolved, &update),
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

pub(crate) fn variable_values(resolved: &ResolvedProfile, update: &ProfileUpdate) -> Vec<Variable> {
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

/// Asks Palette whether the update of the cluster profile replaces nodes. Returns `None` if the request cannot be built.
pub(crate) async fn check_repave(
    palette: &Client,
    cluster_uid: &str,
    profiles: &ObservedProfiles,
) -> Result<Option<bool>, Error> {
    let resolved = profiles.at(CLUSTER_PROFILE);
    let Some(resolved) = resolved.filter(|resolved| !takes_any_pack(profiles, resolved)) else {
        return Ok(None);
    };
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

pub(crate) fn record_before_update(resolved: &ResolvedProfile) -> ProfileRecord {
    resolved
        .attached
        .as_ref()
        .map(|attached| attached.applied.clone())
        .unwrap_or_default()
}

/// A digest of pack values is added only for the passwords that Palette is known to mask.
pub(crate) fn record_after_update(
    resolved: &ResolvedProfile,
    update: &ProfileUpdate,
) -> ProfileRecord {
    let mut record = record_before_update(resolved);
    let desired = &resolved.entry.desired;
    record.secrets.retain(|name, _| {
        let is_replaced = if is_password_key(name) {
            update.needs_profile_request
        } else {
            update.variables.contains_key(name)
        };
        !is_replaced
    });
    for (name, secret) in &desired.secret_variables {
        let sent = AppliedSecret {
            env: secret.env.clone(),
            version: Some(secret.version),
        };
        record.secrets.insert(name.clone(), sent);
    }
    if update.needs_profile_request {
        record.add_password_digests(&resolved.password_digests);
    }
    record
}

/// Returns a record that is correct whether or not the update takes effect, in case the process is killed.
pub(crate) fn record_during_update(before: &ProfileRecord, after: &ProfileRecord) -> ProfileRecord {
    let mut record = before.clone();
    for (name, secret) in &mut record.secrets {
        let sent = after.secrets.get(name);
        if sent.is_none() || (is_password_key(name) && sent != Some(secret)) {
            secret.version = None;
        }
    }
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
