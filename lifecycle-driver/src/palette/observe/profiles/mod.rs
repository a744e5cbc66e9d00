//! Reads the profiles of a cluster, and selects the profile for each entry of a document.

mod kept_overrides;
pub(crate) mod patches;
pub(crate) mod pending_update;
pub(crate) mod versions;

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::try_join_all;
use lifecycle_core::Code;
use lifecycle_core::spec::{ClusterDocument, ProfileScope};
use palette_client::{
    Client, ClusterProfile, ClusterProfileFilter, ClusterProfileSummary, ClusterProfileTemplate,
};
use sdk_transport::{Error, ErrorKind, Secret, Suggestion, environment, message};

use self::kept_overrides::add_kept_overrides;
use self::patches::{expand_patches, without_masks};
use self::pending_update::find_removed_overrides;
use self::versions::unwritten_version_warning;
use self::versions::{ProfileVersion, list_versions, parse_version};
use super::profile_export::unmask_entry;
use crate::palette::context::{Context, PlannedProfile};
use crate::palette::store::cluster::{ClusterDetails, StoredCluster, Variable};
use crate::palette::store::managed_settings::ManagedSettings;
use crate::palette::store::ownership::Ownership;
use crate::palette::store::packs::{add_cidrs_to_pack_overrides, published_packs};
use crate::palette::store::packs::{desired_pack_values, same_pack_values};
use crate::palette::store::password_digest::{digest_masked_packs, password_key};
use crate::palette::store::profiles::scope_of;
use crate::palette::store::profiles::{
    AttachedProfile, ObservedProfiles, ProfileEntry, ResolvedProfile, profile_key,
};
use crate::plan::pinned_versions::PinnedProfile;
use crate::problem::{Problem, did_you_mean_hint, ignore_error_kinds, none_if_not_found};
use crate::warning_codes::UNPUBLISHED_CHANGES;

const UNREADABLE: &[ErrorKind] = &[ErrorKind::NotFound, ErrorKind::Forbidden];

pub(crate) async fn fetch_attached_profiles(
    palette: &Client,
    stored: &StoredCluster,
    details: &ClusterDetails,
) -> Result<Vec<AttachedProfile>, Error> {
    let sources = stored
        .profiles
        .iter()
        .map(|copy| fetch_source(palette, copy));
    let cluster = palette.cluster(&stored.uid);
    let (sources, notices) = tokio::try_join!(try_join_all(sources), cluster.update_notices())?;

    let attached = stored.profiles.iter().zip(sources).map(|(copy, source)| {
        let of_profile = |all: &Vec<Variable>| {
            all.iter()
                .filter(|variable| variable.profile_uid == copy.uid)
                .cloned()
                .collect()
        };
        let variables: Option<Vec<_>> = details.variables.as_ref().map(of_profile);
        let passwords: Vec<_> = copy
            .packs
            .iter()
            .map(|pack| password_key(&pack.name))
            .collect();
        let names = variables.iter().flatten().map(|variable| &variable.name);
        let names = names.chain(&passwords).map(String::as_str);
        AttachedProfile {
            cluster_uid: stored.uid.clone(),
            cluster_name: stored.name.clone(),
            has_pending_update: notices
                .has_update(copy, source.spec.published.as_ref().unwrap_or(copy)),
            applied: stored.applied_profiles.get(
                &profile_key(&source),
                names,
                &stored.record_labels,
            ),
            variables,
            copy: copy.clone(),
            source,
        }
    });

    Ok(attached.collect())
}

/// Reads the profile that a cluster copied. The copy stands in for a profile that the API key may not read.
async fn fetch_source(
    palette: &Client,
    copy: &ClusterProfileTemplate,
) -> Result<ClusterProfile, Error> {
    let source = ignore_error_kinds(UNREADABLE, palette.cluster_profile(&copy.uid).get().await)?;
    Ok(source.unwrap_or_else(|| {
        let mut source = ClusterProfile::default();
        source.metadata.uid.clone_from(&copy.uid);
        source.metadata.name.clone_from(&copy.name);
        source.spec.version.clone_from(&copy.profile_version);
        source.spec.published = Some(copy.clone());
        source
    }))
}

/// Selects a profile for each entry of the document. `attached` is empty for a new cluster.
pub(crate) async fn resolve_profiles(
    context: &Context,
    document: &ClusterDocument,
    attached: Vec<AttachedProfile>,
    record: Option<ManagedSettings>,
) -> Result<ObservedProfiles, Error> {
    let ownership = Ownership::new(record, &context.limits);
    let mut observed = ObservedProfiles {
        unlisted: attached,
        ..ObservedProfiles::default()
    };
    let mut catalog = Catalog {
        context,
        profiles: None,
    };

    for entry in ProfileEntry::list(document) {
        let attached = position_of_attached(&entry, document, &observed.unlisted);
        let attached = attached.map(|index| observed.unlisted.remove(index));
        match catalog.select_for_run(&entry, attached.as_ref()).await? {
            Ok(profile) => observed.resolved.push(
                Box::pin(resolve(
                    context, document, entry, profile, attached, &ownership,
                ))
                .await?,
            ),
            Err(problem) => observed.missing.push(problem),
        }
    }

    Ok(observed)
}

/// Finds the attached profile that an entry configures or replaces.
fn position_of_attached(
    entry: &ProfileEntry,
    document: &ClusterDocument,
    attached: &[AttachedProfile],
) -> Option<usize> {
    if !entry.is_addon() {
        return attached.iter().position(|profile| !profile.is_addon());
    }

    let desired = &entry.desired;
    let is_other_entry = |profile: &AttachedProfile| {
        let scope = Some(profile.scope());
        let mut addons = document.addon_profiles.iter();
        scope != desired.scope
            && addons.any(|addon| addon.name == profile.copy.name && addon.scope == scope)
    };

    let candidates = attached.iter().enumerate();
    let candidates = candidates.filter(|(_, profile)| {
        profile.is_addon() && has_name(profile, entry) && !is_other_entry(profile)
    });
    let best = candidates.min_by_key(|(_, profile)| {
        let is_other_version = desired.version.as_ref() != Some(&profile.copy.profile_version);
        (
            desired.scope != Some(profile.scope()),
            !profile.applied.attached,
            is_other_version,
            profile.scope(),
        )
    });
    best.map(|(index, _)| index)
}

/// A cluster's copy keeps its name when the profile is renamed.
fn has_name(attached: &AttachedProfile, entry: &ProfileEntry) -> bool {
    let names = [&attached.copy.name, &attached.source.metadata.name];
    entry
        .desired
        .name
        .as_ref()
        .is_some_and(|name| names.contains(&name))
}

fn is_version_of(attached: &AttachedProfile, entry: &ProfileEntry) -> bool {
    has_name(attached, entry)
        && entry
            .desired
            .scope
            .is_none_or(|scope| scope == attached.scope())
}

/// Returns the highest version of a profile that the documents of the set have.
fn latest_written<'a>(context: &'a Context, name: &str, scope: ProfileScope) -> Option<&'a str> {
    let written = context
        .written_profiles
        .iter()
        .filter(|written| written.metadata.name == name && scope_of(&written.metadata) == scope);
    written
        .map(|written| &*written.spec.version)
        .max_by_key(|version| parse_version(version))
}

/// Returns whether an entry without a version leaves the attached one.
fn follows_latest(context: &Context, entry: &ProfileEntry, attached: &AttachedProfile) -> bool {
    let is_applied_too =
        latest_written(context, &attached.source.metadata.name, attached.scope()).is_some();
    entry.follows_latest || is_applied_too || context.limits.follows_first_release()
}

/// Warns if the cluster stays on a version that the documents of the set have withdrawn.
fn check_version_is_written(
    context: &Context,
    entry: &ProfileEntry,
    profile: &ClusterProfile,
) -> Option<Problem> {
    let name = &profile.metadata.name;
    let version = &profile.spec.version;
    let latest = latest_written(context, name, scope_of(&profile.metadata))?;
    let is_selected = entry.desired.version.is_some() || entry.desired.uid.is_some();
    if is_selected || parse_version(latest) >= parse_version(version) {
        return None;
    }

    Some(unwritten_version_warning(
        &entry.path,
        name,
        version,
        latest,
    ))
}

/// Warns that a cluster gets the published content of a profile, and not its draft.
fn check_changes_are_published(entry: &ProfileEntry, profile: &ClusterProfile) -> Option<Problem> {
    // Validation rejects a version that was never published.
    if published_packs(profile).is_empty() || !profile.has_unpublished_changes() {
        return None;
    }
    let version = format!("{}@{}", profile.name(), profile.version());
    let message = format!(
        "cluster profile \"{version}\" has unpublished changes, which the cluster does not get"
    );
    let publish = Suggestion::call_on("cluster_profile(…)", "publish").for_object(&version);
    let warning = Problem::warning(UNPUBLISHED_CHANGES, message).with_path(&entry.path);
    Some(warning.hint(message!["to use them, publish the profile with ", publish]))
}

async fn resolve(
    context: &Context,
    document: &ClusterDocument,
    mut entry: ProfileEntry,
    mut profile: ClusterProfile,
    attached: Option<AttachedProfile>,
    ownership: &Ownership,
) -> Result<ResolvedProfile, Error> {
    let palette = &context.palette;
    let planned = find_planned(context, &profile.metadata.uid);
    let masks = unmask_entry(&mut entry, attached.as_ref());

    let same = attached
        .as_ref()
        .filter(|attached| attached.copy.uid == profile.metadata.uid);
    // Terraform can raise a profile's version in place. A document that names the new version asks for that update.
    let pending = same.filter(|attached| {
        let desired = entry.desired.version.as_ref();
        let current = &attached.copy.profile_version;
        attached.has_pending_update
            && desired.is_none_or(|version| version == current || current.is_empty())
    });

    let unpublished = check_changes_are_published(&entry, &profile).filter(|_| planned.is_none());
    let mut removed_overrides = Vec::new();
    if let Some(pending) = pending {
        removed_overrides = Box::pin(find_removed_overrides(
            context,
            document,
            entry.clone(),
            pending,
            ownership,
        ))
        .await?;
        profile.spec.published = Some(pending.copy.clone());
    }

    let editable = without_masks(&profile, &context.written_profiles);
    let mut value_problems =
        expand_patches(context, &mut entry, &editable, attached.as_ref()).await?;
    // The cluster's copy already has the overrides, so warnings about their differences from it would be false.
    value_problems.retain(|problem| problem.is_error() || pending.is_none());
    value_problems.extend(check_version_is_written(context, &entry, &profile));
    value_problems.extend(unpublished);
    value_problems.extend(masks);

    let definitions = match same {
        Some(same) => same.variables.clone(),
        None => {
            let defined = match planned {
                Some(planned) => planned.variables.clone(),
                None => {
                    palette
                        .cluster_profile(&profile.metadata.uid)
                        .variables()
                        .await?
                }
            };
            Some(defined.into_iter().map(Variable::from).collect())
        }
    };

    let named_packs: BTreeSet<_> = entry
        .desired
        .packs
        .iter()
        .map(|own| own.name.clone())
        .collect();
    let mut without_kept = entry.clone();
    if let Some(attached) = attached.as_ref().filter(|_| pending.is_none()) {
        value_problems
            .extend(add_kept_overrides(palette, &mut entry, &profile, attached, ownership).await?);
    }
    let variables = attached
        .iter()
        .flat_map(|attached| &attached.variables)
        .chain(&definitions)
        .flatten();
    let variables: Vec<&Variable> = variables.collect();
    let add_ranges = |entry: &mut ProfileEntry| {
        add_ranges(entry, document, &editable, attached.as_ref(), &variables)
    };
    add_ranges(&mut without_kept);
    value_problems.extend(add_ranges(&mut entry));

    // An override that has only the document's ranges is not another client's.
    let kept_packs = published_packs(&profile).iter().filter(|pack| {
        let [with, without] =
            [&entry, &without_kept].map(|entry| desired_pack_values(pack, Some(&entry.desired)));
        !same_pack_values(with, without)
    });
    let kept_packs = kept_packs.map(|pack| pack.name.clone()).collect();

    let manifests = if same.is_none() && planned.is_none() {
        ignore_error_kinds(
            UNREADABLE,
            Box::pin(read_manifests(palette, &profile)).await,
        )?
    } else {
        None
    };

    Ok(ResolvedProfile {
        password_digests: same
            .map(|same| {
                digest_masked_packs(&entry.desired, &named_packs, &same.cluster_uid, &same.copy)
            })
            .unwrap_or_default(),
        named_packs,
        kept_packs,
        ownership: ownership.clone(),
        manifests,
        secrets: read_secrets(palette, &entry),
        skips_pending_update: pending.is_some(),
        removed_overrides,
        is_planned: planned.is_some(),
        assumes_secrets: context.assumes_secrets,
        is_repave_required: None,
        value_problems,
        entry,
        profile,
        definitions,
        attached,
    })
}

/// Copies the document's ranges into the cluster profile. Warns if the cluster lacks an address family of the profile.
fn add_ranges(
    entry: &mut ProfileEntry,
    document: &ClusterDocument,
    profile: &ClusterProfile,
    attached: Option<&AttachedProfile>,
    variables: &[&Variable],
) -> Option<Problem> {
    if entry.is_addon() {
        return None;
    }
    let own = entry.desired.variables.clone();
    let mut values: Vec<_> = own
        .iter()
        .map(|(name, value)| (&**name, &**value))
        .collect();
    for variable in variables {
        values.push((&variable.name, variable.effective_value()));
    }

    let running = attached.map(|attached| &*attached.copy.packs);
    add_cidrs_to_pack_overrides(&mut entry.desired, &document.network, profile, running, &values).then(|| {
        let message = "the Kubernetes pack has a dual-stack range, but the cluster keeps the one range in `network`";
        Problem::new(Code::LeftOut, "/network", message).hint("to get both address families, create a new cluster")
    })
}

async fn read_manifests(palette: &Client, profile: &ClusterProfile) -> Result<Vec<String>, Error> {
    let handle = palette.cluster_profile(&profile.metadata.uid);
    let packs = published_packs(profile).iter();
    let manifests = try_join_all(packs.map(|pack| handle.published_manifests(pack))).await?;
    Ok(manifests
        .into_iter()
        .flatten()
        .filter_map(|manifest| manifest.content)
        .collect())
}

fn find_planned<'a>(context: &'a Context, uid: &str) -> Option<&'a PlannedProfile> {
    context
        .planned_profiles
        .iter()
        .find(|planned| planned.profile.metadata.uid == uid)
}

fn read_secrets(palette: &Client, entry: &ProfileEntry) -> BTreeMap<String, Secret> {
    let secrets = entry
        .desired
        .secret_variables
        .iter()
        .filter_map(|(name, source)| {
            let secret =
                Secret::from(environment::text(&source.env).filter(|text| !text.is_empty())?);
            palette.redact(&secret);
            Some((name.clone(), secret))
        });
    secrets.collect()
}

/// The profiles that a project can use. They are listed at most once, when they are first needed.
struct Catalog<'a> {
    context: &'a Context,
    profiles: Option<Vec<ClusterProfileSummary>>,
}

impl Catalog<'_> {
    /// Like [`Self::select`], but keeps the version that the run has selected first.
    async fn select_for_run(
        &mut self,
        entry: &ProfileEntry,
        attached: Option<&AttachedProfile>,
    ) -> Result<Result<ClusterProfile, Problem>, Error> {
        let versions = &self.context.limits.versions;
        let Some(pinned) = versions.profile(&entry.path) else {
            let selected = self.select(entry, attached, None).await?;
            if let Ok(profile) = &selected {
                let pinned = PinnedProfile {
                    version: profile.spec.version.clone(),
                    uid: profile.metadata.uid.clone(),
                };
                versions.pin_profile(&entry.path, pinned);
            }
            return Ok(selected);
        };

        // A later run of the same document may have installed a newer version, and an entry without one never goes back.
        let newer = attached
            .filter(|attached| is_version_of(attached, entry))
            .map(|attached| &attached.copy.profile_version)
            .filter(|version| parse_version(version) > parse_version(&pinned.version));
        let mut entry = entry.clone();
        entry
            .desired
            .version
            .get_or_insert_with(|| newer.unwrap_or(&pinned.version).clone());
        self.select(&entry, attached, Some(&pinned.uid)).await
    }

    /// Returns the profile that an entry selects. The inner error explains why there is none.
    async fn select(
        &mut self,
        entry: &ProfileEntry,
        attached: Option<&AttachedProfile>,
        preferred_uid: Option<&str>,
    ) -> Result<Result<ClusterProfile, Problem>, Error> {
        let context = self.context;
        let desired = &entry.desired;
        let palette = &context.palette;
        if let Some(uid) = &desired.uid {
            let found = none_if_not_found(palette.cluster_profile(uid).get().await)?;
            let message = format!("cluster profile \"{uid}\" not found");
            let problem = Problem::new(Code::NotFound, "/cluster_profile/uid", message);
            return Ok(
                found.ok_or(problem.hint("correct the UID, or select the profile by `name`"))
            );
        }

        let current = attached.filter(|attached| is_version_of(attached, entry));
        let is_selected = |attached: &&AttachedProfile| match &desired.version {
            Some(version) => *version == attached.copy.profile_version,
            None => !follows_latest(context, entry, attached),
        };
        if let Some(current) = current.filter(is_selected) {
            return Ok(Ok(current.source.clone()));
        }

        let scope = desired.scope.or(current.map(AttachedProfile::scope));
        let all = self.list().await?;
        let mut versions = list_versions(all, desired.name.as_deref().unwrap_or_default());
        versions.sort_by_key(|listed| Some(listed.uid) != preferred_uid);
        let oldest = current.and_then(|attached| parse_version(&attached.copy.profile_version));
        // After a revert, Palette still has the version that the documents have dropped.
        let is_withdrawn = |listed: &ProfileVersion<'_>| {
            let latest = latest_written(
                context,
                desired.name.as_deref().unwrap_or_default(),
                listed.scope,
            );
            latest.is_some_and(|latest| listed.parsed > parse_version(latest))
        };
        let is_candidate = |listed: &&ProfileVersion<'_>| {
            let is_selected = match &desired.version {
                Some(version) => version == listed.text,
                None => !listed.is_prerelease() && listed.parsed >= oldest && !is_withdrawn(listed),
            };
            is_selected && scope.is_none_or(|scope| scope == listed.scope)
        };

        let mut draft = None;
        for candidate in versions.iter().filter(is_candidate) {
            let profile = match find_planned(context, candidate.uid) {
                Some(planned) => planned.profile.clone(),
                None => palette.cluster_profile(candidate.uid).get().await?,
            };
            if !published_packs(&profile).is_empty() {
                return Ok(Ok(profile));
            }
            draft.get_or_insert(profile);
        }

        // A cluster stays on a pre-release until a later version is published. Validation rejects a draft.
        if desired.version.is_none()
            && let Some(current) = current
        {
            return Ok(Ok(current.source.clone()));
        }
        Ok(draft.ok_or_else(|| missing_profile_problem(entry, scope, &versions, all)))
    }

    async fn list(&mut self) -> Result<&[ClusterProfileSummary], Error> {
        if self.profiles.is_none() {
            let pages = self
                .context
                .palette
                .cluster_profiles()
                .list(&ClusterProfileFilter::default());
            let mut profiles = pages.collect_all().await?.complete()?;
            for PlannedProfile { profile, .. } in &self.context.planned_profiles {
                let mut summary = ClusterProfileSummary::default();
                summary.metadata.clone_from(&profile.metadata);
                summary.spec.version.clone_from(&profile.spec.version);
                profiles.push(summary);
            }
            self.profiles = Some(profiles);
        }
        Ok(self.profiles.as_deref().unwrap_or_default())
    }
}

fn missing_profile_problem(
    entry: &ProfileEntry,
    scope: Option<ProfileScope>,
    versions: &[ProfileVersion<'_>],
    all: &[ClusterProfileSummary],
) -> Problem {
    let name = entry.desired.name.as_deref().unwrap_or_default();
    let version = entry.desired.version.as_deref();
    let problem = |field: &str, fault: &str| {
        let message = format!("{} \"{name}\" {fault}", entry.noun());
        Problem::new(Code::NotFound, format!("{}/{field}", entry.path), message)
    };

    if versions.is_empty() {
        let names = all.iter().map(|profile| profile.metadata.name.as_str());
        return problem("name", "not found").hint(did_you_mean_hint(name, names));
    }

    let (inside, outside): (Vec<_>, Vec<_>) = versions
        .iter()
        .partition(|listed| scope.is_none_or(|scope| scope == listed.scope));
    let in_other_scope = outside
        .iter()
        .find(|listed| inside.is_empty() || version == Some(listed.text));
    if let Some((scope, other)) = scope.zip(in_other_scope) {
        let version = version.map_or_else(String::new, |version| format!("version {version} "));
        let hint = format!(
            "set `scope: {0}` to use the {0}'s profile of that name",
            other.scope
        );
        return problem("scope", &format!("{version}not found in the {scope} scope")).hint(hint);
    }

    let known: Vec<&str> = inside.iter().map(|listed| listed.text).collect();
    match version {
        Some(version) => problem("version", &format!("has no version {version}"))
            .hint(did_you_mean_hint(version, known)),
        None => problem("version", "has only pre-release versions")
            .hint(format!("set `version` to one of: {}", known.join(", "))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn profile_versions_follow_semantic_order() {
        let ascending = [
            "latest",
            "v1.2",
            "1.9.0",
            "1.9.1.develop",
            "1.10.0",
            "2.0.0-rc.2",
            "2.0.0-rc.10",
            "2.0.0",
        ];
        for pair in ascending.windows(2) {
            assert!(parse_version(pair[0]) < parse_version(pair[1]), "{pair:?}");
        }
    }
}
