//! Decides whether an update may start although MAAS lacks the document's `image`. Performs no I/O.
//!
//! Palette deploys the image of the profile's OS pack. The document's `image` is only the user's name for it.

use lifecycle_core::spec::ClusterDocument;
use palette_client::{Pack, PackLayer, RepaveReason};

use crate::Problem;
use crate::palette::context::Context;
use crate::palette::store::packs::{
    find_pack_by_layer, pack_ubuntu_release, published_packs, ubuntu_release_of_image,
};
use crate::palette::store::profiles::{CLUSTER_PROFILE, ObservedProfiles};

/// Returns the OS pack that the update attaches, or that a pending repave with these reasons rolls out.
pub(super) fn find_new_os_pack<'p>(
    profiles: &'p ObservedProfiles,
    repave_reasons: &[RepaveReason],
) -> Option<&'p Pack> {
    let resolved = profiles.at(CLUSTER_PROFILE)?;
    let pack = find_pack_by_layer(published_packs(&resolved.profile), &PackLayer::Os)?;

    let attached = resolved.attached.as_ref();
    let current = attached.and_then(|attached| attached.pack(&pack.name));
    let is_attached = current.is_some_and(|current| current.has_version_of(pack));
    let mut awaited = repave_reasons.iter().flat_map(|reason| &reason.pack);
    let is_pending = awaited.any(|change| {
        let versions = change.current.as_ref().zip(change.target.as_ref());
        versions.is_some_and(|(old, new)| new.name == pack.name && !old.has_version_of(new))
    });
    (!is_attached || is_pending).then_some(pack)
}

/// Takes the errors of the image check, for a change that deploys nodes.
///
/// They block the change only if the new nodes are certain to need that image.
pub(super) fn judge_missing_image(
    context: &Context,
    document: &ClusterDocument,
    new_os_pack: Option<&Pack>,
    problems: Vec<Problem>,
) -> impl Iterator<Item = Problem> {
    let named = document.image.as_deref().and_then(ubuntu_release_of_image);
    let is_needed = named.is_some() && named == new_os_pack.and_then(pack_ubuntu_release);

    problems.into_iter().map(move |problem| {
        if is_needed && problem.path == "/image" {
            let problem =
                problem.hint("import or upload the image into MAAS, and wait until it is complete");
            context.overridable(problem)
        } else {
            problem.into_warning()
        }
    })
}
