//! The entries of a saved plan for the profiles of a cluster. Performs no I/O.
//!
//! Pack values and the values of variables may be secret, so an entry has at most their digest.

use lifecycle_core::spec::pack_values;
use serde_json::json;

use super::compare::ProfileComparison;
use crate::palette::store::packs::published_packs;
use crate::palette::store::profiles::{ProfileEntry, ResolvedProfile};
use crate::plan::digest::keyed_json_digest;
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::{CONTENT, KNOWN_AFTER_APPLY, MANIFESTS, NOT_SET, PlannedSettings};

/// Returns the path of a profile in a saved plan. Unlike its JSON pointer, it names an add-on profile.
pub(crate) fn settings_path(entry: &ProfileEntry) -> String {
    let name = escape_pointer(entry.desired.name.as_deref().unwrap_or_default());
    match (entry.is_addon(), entry.desired.scope) {
        (false, _) => "cluster_profile".to_owned(),
        (true, None) => format!("addon_profiles/{name}"),
        (true, Some(scope)) => format!("addon_profiles/{scope}/{name}"),
    }
}

/// Returns the versions of the selected profile and its packs, and those that the cluster has.
pub(crate) fn resolved_versions(resolved: &ResolvedProfile) -> PlannedSettings {
    let path = settings_path(&resolved.entry);
    let profile = &resolved.profile;
    let attached = resolved.attached.as_ref();

    let mut settings = PlannedSettings::default();
    let earlier = attached
        .map(|attached| format!("{} {}", attached.copy.name, attached.copy.profile_version));
    let version = format!("{} {}", profile.metadata.name, profile.spec.version);
    settings.change(
        format!("{path}/version"),
        earlier.as_deref().unwrap_or(NOT_SET),
        version,
    );

    let packs = published_packs(profile).iter();
    for pack in packs.filter(|pack| !pack.resolved_version().is_empty()) {
        let path = format!("{path}/packs/{}/version", escape_pointer(&pack.name));
        let version = pack.resolved_version();
        let earlier = match attached.and_then(|attached| attached.pack(&pack.name)) {
            // A response may have only the tag, such as `1.33.x`.
            Some(current) if current.has_version_of(pack) => version,
            Some(current) => current.resolved_version(),
            None => NOT_SET,
        };
        settings.change(path, earlier, version);
    }
    settings
}

/// Returns everything that the requests for one profile change. It is empty if the profile is up to date.
pub(crate) fn profile_settings(
    resolved: &ResolvedProfile,
    comparison: &ProfileComparison<'_>,
) -> PlannedSettings {
    if !comparison.update.needs_profile_request && comparison.details.is_empty() {
        return PlannedSettings::default();
    }

    let mut own = comparison.settings.clone();
    if comparison.update.needs_profile_request {
        own.set(CONTENT, content_digest(resolved));
    }

    let mut settings = resolved_versions(resolved);
    let path = settings_path(&resolved.entry);
    settings.extend_below(&path, own);

    let mut packs = published_packs(&resolved.profile).iter();
    if !resolved.is_attached()
        && (resolved.is_planned || packs.any(|pack| !pack.manifests.is_empty()))
    {
        let digest = resolved
            .manifests
            .as_ref()
            .map(|texts| keyed_json_digest(resolved.uid(), &texts));
        settings.set(
            format!("{path}{MANIFESTS}"),
            digest.as_deref().unwrap_or(KNOWN_AFTER_APPLY),
        );
    }
    settings
}

/// Palette allows editing a version in place, and another scope can have a profile with the same name and version.
fn content_digest(resolved: &ResolvedProfile) -> String {
    if resolved.is_planned {
        return KNOWN_AFTER_APPLY.to_owned();
    }

    let packs = published_packs(&resolved.profile).iter().map(|pack| {
        let manifests: Vec<_> = pack
            .manifests
            .iter()
            .map(|manifest| &manifest.name)
            .collect();
        json!([
            pack.name,
            pack.pack_uid,
            pack_values(&pack.values),
            manifests
        ])
    });
    let variables = resolved.definitions.iter().flatten();
    let variables = variables.map(|variable| json!([variable.name, variable.default]));
    let content = json!([packs.collect::<Vec<_>>(), variables.collect::<Vec<_>>()]);
    keyed_json_digest(resolved.uid(), &content)
}
