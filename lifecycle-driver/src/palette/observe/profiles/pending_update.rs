//! Finds the overrides that have left a document while its cluster has a pending profile update.
//!
//! Palette no longer has the values that the cluster copied, so the cluster's copy stands in for the profile. That copy
//! includes the overrides, and a comparison with it cannot show that one has been removed.

use lifecycle_core::spec::ClusterDocument;
use sdk_transport::Error;

use super::patches::expand_patches;
use crate::palette::context::Context;
use crate::palette::store::ownership::Ownership;
use crate::palette::store::packs::{add_cidrs_to_pack_overrides, desired_pack_values};
use crate::palette::store::profiles::{AttachedProfile, ProfileEntry};

/// Describes the overrides that `apply` would remove if the update were accepted first.
pub(crate) async fn find_removed_overrides(
    context: &Context,
    document: &ClusterDocument,
    mut entry: ProfileEntry,
    attached: &AttachedProfile,
    ownership: &Ownership,
) -> Result<Vec<String>, Error> {
    let Some(offered) = &attached.source.spec.published else {
        return Ok(Vec::new());
    };

    let named: Vec<_> = entry
        .desired
        .packs
        .iter()
        .map(|own| own.name.clone())
        .collect();
    expand_patches(context, &mut entry, &attached.source, Some(attached)).await?;
    if !entry.is_addon() {
        add_cidrs_to_pack_overrides(
            &mut entry.desired,
            &document.network,
            &attached.source,
            Some(&attached.copy.packs),
            &[],
        );
    }

    let managed = offered.packs.iter().filter(|pack| {
        named.contains(&pack.name) || ownership.removes(&attached.omitted_pack(&pack.name))
    });
    let wanted: Vec<_> = managed
        .map(|pack| (&*pack.name, desired_pack_values(pack, Some(&entry.desired))))
        .collect();
    context
        .palette
        .cluster(&attached.cluster_uid)
        .describe_unwanted_overrides(offered, &attached.copy, &wanted)
        .await
}
