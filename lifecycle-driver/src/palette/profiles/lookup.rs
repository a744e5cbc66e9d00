//! Reads the profiles of a cluster, and selects the profile for each entry of a document.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::try_join_all;
use lifecycle_core::Code;
use lifecycle_core::spec::{ClusterDocument, ProfileScope};
use palette_client::{
    Client, ClusterProfile, ClusterProfileFilter, ClusterProfileSummary, ClusterProfileTemplate,
    NotificationFilter,
};
use sdk_transport::{Error, ErrorKind, Secret, environment};
use semver::Version;

use super::{
    AttachedProfile, ObservedProfiles, ProfileEntry, ResolvedProfile, profile_key, scope_of,
};
use crate::palette::sections::packs::{
    add_cidrs_to_pack_overrides, describe_pack, published_packs,
};
use crate::palette::stored_cluster::{ClusterDetails, StoredCluster, Variable};
use crate::problem::{Problem, did_you_mean_hint, ignore_error_kinds, none_if_not_found};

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
    let (sources, events) = tokio::try_join!(
        try_join_all(sources),
        fetch_update_events(palette, &stored.uid)
    )?;
    let attached = stored.profiles.iter().zip(sources).map(|(copy, source)| {
        let of_profile = |all: &Vec<Variable>| {
            all.iter()
                .filter(|it| it.profile_uid == copy.uid)
                .cloned()
                .collect()
        };
        AttachedProfile {
            has_pending_update: is_behind(copy, &source)
                || events.iter().any(|text| text.contains(&copy.uid)),
            variables: details.variables.as_ref().map(of_profile),
            applied: stored
                .applied_profiles
                .0
                .get(&profile_key(&source))
                .cloned()
                .unwrap_or_default(),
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

/// Returns the keys and values of the events in the cluster's open notifications. They contain the UID of each edited
/// profile. `profileUpdates` is no substitute, because Palette lists profiles there even if they have no update.
async fn fetch_update_events(palette: &Client, uid: &str) -> Result<Vec<String>, Error> {
    let open = palette
        .cluster(uid)
        .notifications(&NotificationFilter::open());
    let open = ignore_error_kinds(UNREADABLE, open.collect_all().await)?;
    let actions = open
        .into_iter()
        .flat_map(sdk_transport::List::into_items)
        .filter_map(|it| it.action);
    let events = actions
        .filter(|action| !action.is_done)
        .flat_map(|action| action.events);
    Ok(events
        .flat_map(|(key, fields)| fields.into_values().chain([key]))
        .collect())
}

/// Detects a pending update even if its notification was dismissed.
fn is_behind(copy: &ClusterProfileTemplate, source: &ClusterProfile) -> bool {
    let packs = |profile: &ClusterProfileTemplate| {
        BTreeSet::from_iter(profile.packs.iter().map(describe_pack))
    };
    let published = source.spec.published.as_ref();
    published.is_some_and(|it| (1..it.version).contains(&copy.version) || packs(it) != packs(copy))
}

/// Selects a profile for each entry of the document. `attached` is empty for a new cluster.
pub(crate) async fn resolve_profiles(
    palette: &Client,
    document: &ClusterDocument,
    attached: Vec<AttachedProfile>,
) -> Result<ObservedProfiles, Error> {
    let mut observed = ObservedProfiles {
        unlisted: attached,
        ..ObservedProfiles::default()
    };
    let mut catalog = Catalog {
        palette,
        profiles: None,
    };
    for entry in ProfileEntry::list(document) {
        let attached = position_of_attached(&entry, document, &observed.unlisted);
        let attached = attached.map(|index| observed.unlisted.remove(index));
        match catalog.select(&entry, attached.as_ref()).await? {
            Ok(profile) => observed
                .resolved
                .push(resolve(palette, document, entry, profile, attached).await?),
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
        return attached.iter().position(|it| !it.is_addon());
    }
    let desired = &entry.desired;
    let is_other_entry = |profile: &AttachedProfile| {
        let (scope, mut addons) = (Some(profile.scope()), document.addon_profiles.iter());
        scope != desired.scope && addons.any(|it| it.name == profile.copy.name && it.scope == scope)
    };
    let candidates = attached.iter().enumerate();
    let candidates =
        candidates.filter(|(_, it)| it.is_addon() && has_name(it, entry) && !is_other_entry(it));
    let best = candidates.min_by_key(|(_, it)| {
        let is_other_version = desired.version.as_ref() != Some(&it.copy.profile_version);
        (
            desired.scope != Some(it.scope()),
            !it.applied.attached,
            is_other_version,
            it.scope(),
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

async fn resolve(
    palette: &Client,
    document: &ClusterDocument,
    mut entry: ProfileEntry,
    mut profile: ClusterProfile,
    attached: Option<AttachedProfile>,
) -> Result<ResolvedProfile, Error> {
    let same = attached
        .as_ref()
        .filter(|it| it.copy.uid == profile.metadata.uid);
    // Terraform can raise a profile's version in place. A document that names the new version asks for that update.
    let pending = same.filter(|it| {
        let (desired, current) = (entry.desired.version.as_ref(), &it.copy.profile_version);
        it.has_pending_update
            && desired.is_none_or(|version| version == current || current.is_empty())
    });
    if let Some(pending) = pending {
        profile.spec.published = Some(pending.copy.clone());
    }
    if !entry.is_addon() {
        entry.desired = add_cidrs_to_pack_overrides(document, &profile)
            .cluster_profile
            .unwrap_or_default();
    }
    let definitions = match same {
        Some(same) => same.variables.clone(),
        None => {
            let defined = palette
                .cluster_profile(&profile.metadata.uid)
                .variables()
                .await?;
            Some(defined.into_iter().map(Variable::from).collect())
        }
    };
    Ok(ResolvedProfile {
        secrets: read_secrets(palette, &entry),
        skips_pending_update: pending.is_some(),
        entry,
        profile,
        definitions,
        attached,
    })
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
    palette: &'a Client,
    profiles: Option<Vec<ClusterProfileSummary>>,
}

impl Catalog<'_> {
    /// Returns the profile that an entry selects. The inner error explains why there is none.
    async fn select(
        &mut self,
        entry: &ProfileEntry,
        attached: Option<&AttachedProfile>,
    ) -> Result<Result<ClusterProfile, Problem>, Error> {
        let (palette, desired) = (self.palette, &entry.desired);
        if let Some(uid) = &desired.uid {
            let found = none_if_not_found(palette.cluster_profile(uid).get().await)?;
            let message = format!("cluster profile \"{uid}\" not found");
            let problem = Problem::new(Code::NotFound, "/cluster_profile/uid", message);
            return Ok(
                found.ok_or(problem.hint("correct the UID, or select the profile by `name`"))
            );
        }
        let current = attached.filter(|it| {
            has_name(it, entry) && desired.scope.is_none_or(|scope| scope == it.scope())
        });
        if let Some(current) =
            current.filter(|it| desired.version.as_ref() == Some(&it.copy.profile_version))
        {
            return Ok(Ok(current.source.clone()));
        }
        let scope = desired.scope.or(current.map(AttachedProfile::scope));
        let all = self.list().await?;
        let versions = list_versions(all, desired.name.as_deref().unwrap_or_default());
        let oldest = current.and_then(|it| parse_version(&it.copy.profile_version));
        let is_candidate = |it: &&ProfileVersion<'_>| {
            let is_selected = match &desired.version {
                Some(version) => version == it.text,
                None => !it.is_prerelease() && it.parsed >= oldest,
            };
            is_selected && scope.is_none_or(|scope| scope == it.scope)
        };
        let mut draft = None;
        for candidate in versions.iter().filter(is_candidate) {
            let profile = palette.cluster_profile(candidate.uid).get().await?;
            if !published_packs(&profile).is_empty() {
                return Ok(Ok(profile));
            }
            draft.get_or_insert(profile);
        }
        // A cluster stays on a pre-release until a later version is published. Validation rejects a draft.
        let unchanged = current
            .filter(|_| desired.version.is_none())
            .map(|it| it.source.clone());
        Ok(unchanged
            .or(draft)
            .ok_or_else(|| missing_profile_problem(entry, scope, &versions, all)))
    }

    async fn list(&mut self) -> Result<&[ClusterProfileSummary], Error> {
        if self.profiles.is_none() {
            let pages = self
                .palette
                .cluster_profiles()
                .list(&ClusterProfileFilter::default());
            self.profiles = Some(pages.collect_all().await?.complete()?);
        }
        Ok(self.profiles.as_deref().unwrap_or_default())
    }
}

struct ProfileVersion<'a> {
    scope: ProfileScope,
    text: &'a str,
    parsed: Option<Version>,
    uid: &'a str,
}

impl ProfileVersion<'_> {
    fn is_prerelease(&self) -> bool {
        self.parsed
            .as_ref()
            .is_some_and(|version| !version.pre.is_empty())
    }
}

/// Lists the versions of all profiles with this name: the narrowest scope first, and in it the highest version first.
fn list_versions<'a>(all: &'a [ClusterProfileSummary], name: &str) -> Vec<ProfileVersion<'a>> {
    let mut versions = Vec::new();
    for profile in all.iter().filter(|profile| profile.metadata.name == name) {
        // Palette lists one version of each profile, which names the others.
        let others = profile
            .spec
            .versions
            .iter()
            .map(|it| (&it.version, &it.uid));
        let own = others.chain([(&profile.spec.version, &profile.metadata.uid)]);
        versions.extend(
            own.filter(|(_, uid)| !uid.is_empty())
                .map(|(text, uid)| ProfileVersion {
                    scope: scope_of(&profile.metadata),
                    parsed: parse_version(text),
                    text,
                    uid,
                }),
        );
    }
    versions.sort_by_key(|it| (it.scope, Reverse(it.parsed.clone()), it.uid));
    versions.dedup_by_key(|it| it.uid);
    versions
}

/// Parses a semantic version. Palette before 4.10 also accepts forms such as `v1.2` and `1.2.3.develop`.
fn parse_version(text: &str) -> Option<Version> {
    let text = text.trim_start_matches('v');
    let (numbers, suffix) = text.split_at(text.find(['-', '+']).unwrap_or(text.len()));
    let mut numbers = numbers.split('.').chain(["0", "0"]);
    let mut next = || numbers.next()?.parse::<u64>().ok();
    Version::parse(&format!("{}.{}.{}{suffix}", next()?, next()?, next()?)).ok()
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
        .partition(|it| scope.is_none_or(|scope| scope == it.scope));
    let elsewhere = outside
        .iter()
        .find(|it| inside.is_empty() || version == Some(it.text));
    if let Some((scope, other)) = scope.zip(elsewhere) {
        let version = version.map_or_else(String::new, |version| format!("version {version} "));
        let hint = format!(
            "set `scope: {0}` to use the {0}'s profile of that name",
            other.scope
        );
        return problem("scope", &format!("{version}not found in the {scope} scope")).hint(hint);
    }
    let known: Vec<&str> = inside.iter().map(|it| it.text).collect();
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
