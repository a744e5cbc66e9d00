//! The entries of a saved plan for the profiles of a cluster. Performs no I/O.
//!
//! No entry has a pack value or the value of a variable, because either may be secret.

use lifecycle_core::spec::pack_values;
use serde_json::json;

use super::compare::ProfileComparison;
use super::{ProfileEntry, ResolvedProfile};
use crate::palette::sections::packs::published_packs;
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::{CHANGED, CONTENT, KNOWN_AFTER_APPLY, PlannedSettings, keyed_digest};

/// Returns the path of a profile in a saved plan. Unlike its JSON pointer, it names an add-on profile.
fn settings_path(entry: &ProfileEntry) -> String {
    let name = escape_pointer(entry.desired.name.as_deref().unwrap_or_default());
    match (entry.is_addon(), entry.desired.scope) {
        (false, _) => "cluster_profile".to_owned(),
        (true, None) => format!("addon_profiles/{name}"),
        (true, Some(scope)) => format!("addon_profiles/{scope}/{name}"),
    }
}

/// Returns the versions of the selected profile and its packs.
pub(crate) fn resolved_versions(resolved: &ResolvedProfile) -> PlannedSettings {
    let (path, profile) = (settings_path(&resolved.entry), &resolved.profile);
    let mut settings = PlannedSettings::default();
    let version = format!("{} {}", profile.metadata.name, profile.spec.version);
    settings.set(format!("{path}/version"), version);

    let packs = published_packs(profile).iter();
    for pack in packs.filter(|it| !it.resolved_version().is_empty()) {
        let name = escape_pointer(&pack.name);
        settings.set(
            format!("{path}/packs/{name}/version"),
            pack.resolved_version(),
        );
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
    for change in &comparison.value_changes {
        let [pack, path] = [&change.pack, &change.path].map(|it| escape_pointer(it));
        own.set(format!("packs/{pack}/values/{path}"), CHANGED);
    }
    if comparison.update.needs_profile_request {
        own.set(CONTENT, content_digest(resolved));
    }

    let mut settings = resolved_versions(resolved);
    settings.extend_below(&settings_path(&resolved.entry), own);
    settings
}

/// Palette allows editing a version in place, and another scope can have a profile with the same name and version.
fn content_digest(resolved: &ResolvedProfile) -> String {
    if resolved.is_planned {
        return KNOWN_AFTER_APPLY.to_owned();
    }

    let packs = published_packs(&resolved.profile).iter().map(|pack| {
        let manifests = Vec::from_iter(pack.manifests.iter().map(|it| &it.name));
        json!([
            pack.name,
            pack.pack_uid,
            pack_values(&pack.values),
            manifests
        ])
    });
    let variables = resolved.definitions.iter().flatten();
    let variables = variables.map(|it| json!([it.name, it.default]));
    let content = json!([Vec::from_iter(packs), Vec::from_iter(variables)]);
    keyed_digest(resolved.uid(), &content.to_string())
}
