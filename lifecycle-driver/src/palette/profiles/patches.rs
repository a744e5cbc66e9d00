//! Turns the patches in a cluster document into complete pack values, which is all that later steps see.

use lifecycle_core::spec::PackOverride;
use palette_client::{ClusterProfile, PackType};

use super::values::ValuesEntry;
use super::{AttachedProfile, ProfileEntry};
use crate::Problem;
use crate::palette::sections::packs::published_packs;

/// Replaces each patch of an entry with the values that it gives on the selected profile.
pub(super) fn expand_patches(
    entry: &mut ProfileEntry,
    profile: &ClusterProfile,
    attached: Option<&AttachedProfile>,
) -> Vec<Problem> {
    let patches = std::mem::take(&mut entry.desired.patches);
    for name in patches.keys() {
        if entry.desired.packs.iter().all(|it| it.name != *name) {
            entry.desired.packs.push(PackOverride::new(name, ""));
        }
    }

    let replaced = attached.filter(|it| it.copy.uid != profile.metadata.uid);
    let mut problems = Vec::new();
    for (index, own) in entry.desired.packs.iter_mut().enumerate() {
        // The comparison reports an unknown pack.
        let Some(pack) = published_packs(profile)
            .iter()
            .find(|it| it.name == own.name)
        else {
            continue;
        };

        let values = ValuesEntry {
            path: format!("{}/packs/{index}", entry.path),
            pack: &pack.name,
            defaults: &pack.values,
            values: Some(&*own.values).filter(|it| !it.is_empty()),
            patch: patches.get(&own.name),
        };
        problems.extend(replaced.and_then(|old| {
            values.outdated_values_warning(
                &old.source_pack(&pack.name)?.values,
                &old.copy.profile_version,
            )
        }));

        match (values.values, values.patch) {
            (None, None) => {}
            // The patch alone would replace the values that the response omits.
            (None, Some(_)) if pack.values.is_empty() && pack.kind != Some(PackType::Manifest) => {
                problems.push(values.patch_error("Palette does not return its values"));
            }
            _ => own.values = values.evaluate(&mut problems),
        }
    }

    problems
}
