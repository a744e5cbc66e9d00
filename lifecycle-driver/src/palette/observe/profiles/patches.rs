//! Turns the pack edits in a cluster document into complete pack values, which is all that later steps see.

use palette_client::{ClusterProfile, PackType, has_masked_value};
use sdk_transport::Error;

use crate::Problem;
use crate::palette::context::Context;
use crate::palette::store::packs::{published_packs, same_pack_values};
use crate::palette::store::profile_values::ValuesEntry;
use crate::palette::store::profiles::{AttachedProfile, ProfileEntry, profile_key};
use crate::preflight::ignored_fields::replace_warnings;

/// Takes the masked passwords of a published profile from its document, if that is among `written`.
pub(crate) fn without_masks(
    profile: &ClusterProfile,
    written: &[ClusterProfile],
) -> ClusterProfile {
    let mut profile = profile.clone();
    let is_same_version = |other: &&ClusterProfile| {
        profile_key(other) == profile_key(&profile) && other.spec.version == profile.spec.version
    };
    let written = written
        .iter()
        .find(is_same_version)
        .map_or(&[][..], published_packs);

    let packs = profile
        .spec
        .published
        .iter_mut()
        .flat_map(|published| &mut published.packs);
    for pack in packs.filter(|pack| has_masked_value(&pack.values)) {
        let own = written.iter().find(|own| own.name == pack.name);
        if let Some(own) = own.filter(|own| same_pack_values(&own.values, &pack.values)) {
            pack.values.clone_from(&own.values);
        }
    }
    profile
}

/// Replaces the `presets`, `patch` and `append` of each pack with the values that they give on the selected profile.
pub(crate) async fn expand_patches(
    context: &Context,
    entry: &mut ProfileEntry,
    profile: &ClusterProfile,
    attached: Option<&AttachedProfile>,
) -> Result<Vec<Problem>, Error> {
    let replaced = attached.filter(|attached| attached.copy.uid != profile.metadata.uid);
    let mut problems = Vec::new();
    for (index, own) in entry.desired.packs.iter_mut().enumerate() {
        let presets = std::mem::take(&mut own.presets);
        let (patch, append) = (own.patch.take(), own.append.take());
        // The comparison reports an unknown pack.
        let Some(pack) = published_packs(profile)
            .iter()
            .find(|pack| pack.name == own.name)
        else {
            continue;
        };

        let mut pack = pack.clone();
        if !presets.is_empty() {
            pack.presets = context.palette.pack_presets(&pack).await?;
        }

        let values = ValuesEntry {
            path: format!("{}/packs/{index}", entry.path),
            pack: &pack,
            stored: attached
                .and_then(|attached| attached.pack(&pack.name))
                .map_or("", |stored| &stored.values),
            values: own.values.as_deref().filter(|values| !values.is_empty()),
            presets: &presets,
            patch: patch.as_ref(),
            append: append.as_ref(),
        };
        problems.extend(replaced.and_then(|old| {
            values.outdated_values_warning(
                &old.source_pack(&pack.name)?.values,
                &old.copy.profile_version,
            )
        }));

        match (values.values, values.first_edit()) {
            (None, None) => {}
            // The edit alone would replace the values that the response omits.
            (None, Some(field))
                if pack.values.is_empty() && pack.kind != Some(PackType::Manifest) =>
            {
                problems.push(values.edit_error(field, "Palette does not return its values"));
            }
            _ => {
                let refusal = values.mostly_dropped_keys_error().filter(|_| {
                    !context.ignores_validation && !context.limits.follows_first_release()
                });
                own.values = Some(values.evaluate(&mut problems));
                replace_warnings(
                    &mut problems,
                    Vec::from_iter(refusal.map(|problem| context.overridable(problem))),
                );
            }
        }
    }
    Ok(problems)
}
