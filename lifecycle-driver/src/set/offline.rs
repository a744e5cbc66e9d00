//! Plans the change between two sets without any server.

use std::collections::BTreeMap;

use lifecycle_core::IsCancelled;
use sdk_transport::Error;

use super::documents::{DocumentSet, identity};
use super::followed_profiles::ProfileDocuments;
use super::results::{DocumentPreview, SetPreview};
use crate::Problem;
use crate::any::AnyDocument;
use crate::any::Described;
use crate::any::offline_preview::OfflinePreview;
use crate::plan::loss_limit::SetLimit;
use crate::plan::operation_plan::PoolTurnover;
use lifecycle_core::Pct;

/// A document and its earlier version.
#[derive(Clone, Debug)]
pub struct Versions {
    /// The latest version.
    pub document: AnyDocument,
    /// Absent for a new or removed document.
    pub earlier: Option<AnyDocument>,
    /// Whether `document` has no new version.
    pub is_removed: bool,
}

/// Pairs documents by kind and name. With `lists_removed`, the earlier documents without a new version follow.
#[must_use]
pub fn pair_versions(
    earlier: &[AnyDocument],
    documents: Vec<AnyDocument>,
    lists_removed: bool,
) -> Vec<Versions> {
    let mut by_name: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (index, document) in earlier.iter().enumerate() {
        by_name
            .entry((document.kind(), document.name()))
            .or_default()
            .push(index);
    }

    let mut is_removed = vec![lists_removed; earlier.len()];
    let mut versions = Vec::new();
    for document in documents {
        // A new version of a profile is compared with the last earlier one.
        let candidates = by_name
            .get(&(document.kind(), document.name()))
            .cloned()
            .unwrap_or_default();
        let found = candidates
            .into_iter()
            .max_by_key(|index| identity(&earlier[*index]) == identity(&document));
        if let Some(index) = found {
            is_removed[index] = false;
        }
        versions.push(Versions {
            earlier: found.map(|index| earlier[index].clone()),
            document,
            is_removed: false,
        });
    }

    let removed = earlier
        .iter()
        .zip(is_removed)
        .filter(|(_, is_removed)| *is_removed);
    versions.extend(removed.map(|(document, _)| Versions {
        document: document.clone(),
        earlier: None,
        is_removed: true,
    }));
    versions
}

/// Plans each change with the spare machines that the earlier changes leave. `max_lost` limits all changes together, in
/// place of the documents' own limits.
#[must_use]
pub fn preview_versions(
    versions: &[Versions],
    mut spare_machines: Option<u32>,
    max_lost: Option<Pct>,
    is_cancelled: IsCancelled<'_>,
) -> Vec<Result<OfflinePreview, Error>> {
    let profiles = ProfileDocuments::new(
        versions.iter().filter_map(Versions::before),
        versions
            .iter()
            .filter(|pair| !pair.is_removed)
            .map(|pair| &pair.document),
    );

    let mut previews = Vec::new();
    for pair in versions {
        let preview = preview_pair(
            pair,
            &profiles,
            spare_machines,
            max_lost.is_some(),
            is_cancelled,
        );
        if let Some(preview) = preview.as_ref().ok().filter(|preview| preview.feasible) {
            spare_machines = spare_machines.map(|spares| count_spares_after(preview, spares));
        }
        previews.push(preview.map_err(|error| error.in_file(&pair.document.file)));
    }

    if let Some(max_lost) = max_lost {
        check_total_losses(versions, &mut previews, max_lost);
    }
    previews
}

impl Versions {
    fn before(&self) -> Option<&AnyDocument> {
        if self.is_removed {
            Some(&self.document)
        } else {
            self.earlier.as_ref()
        }
    }
}

fn preview_pair(
    pair: &Versions,
    profiles: &ProfileDocuments,
    spare_machines: Option<u32>,
    has_common_limit: bool,
    is_cancelled: IsCancelled<'_>,
) -> Result<OfflinePreview, Error> {
    if pair.is_removed {
        return Ok(OfflinePreview::removed(&pair.document));
    }
    let Some(mut before) = pair.earlier.clone() else {
        return OfflinePreview::new(None, &pair.document, spare_machines, is_cancelled);
    };

    let mut after = pair.document.clone();
    let followed = profiles.followed_by(&before, &after);
    for profile in &followed {
        profile.pin_versions(&mut before, &mut after);
    }
    if has_common_limit {
        remove_max_lost(&mut before);
        remove_max_lost(&mut after);
    }

    let mut preview = OfflinePreview::new(Some(&before), &after, spare_machines, is_cancelled)?;
    for profile in &followed {
        profile.add_to(&mut preview);
    }
    Ok(preview)
}

fn remove_max_lost(document: &mut AnyDocument) {
    match &mut document.described {
        Described::Cluster(cluster) => cluster.max_lost = None,
        Described::Pools(pools) => pools.max_lost = None,
        Described::Gateway(_) | Described::Profile(_) => {}
    }
}

/// Blocks the last document that adds to a total above the limit.
fn check_total_losses(
    versions: &[Versions],
    previews: &mut [Result<OfflinePreview, Error>],
    max_lost: Pct,
) {
    let limit = SetLimit::new(max_lost);
    for (index, (pair, preview)) in versions.iter().zip(&*previews).enumerate() {
        let Ok(preview) = preview else { continue };
        let in_use = pair.earlier.as_ref().map_or(0, count_machines);
        let released: usize = PoolTurnover::of_plan(&preview.plan)
            .values()
            .map(|pool| pool.leaving)
            .sum();
        limit.share_for_planning(index).record(
            &preview.name,
            u32::try_from(released).unwrap_or(u32::MAX),
            in_use,
        );
    }

    if let Err(error) = limit.check("applying this change will fail")
        && let Some(index) = limit.documents_with_losses().pop()
        && let Ok(preview) = &mut previews[index]
    {
        preview.blockers.push(Problem::from_error(&error));
        preview.feasible = false;
    }
}

pub(super) fn count_machines(document: &AnyDocument) -> u32 {
    match &document.described {
        Described::Cluster(cluster) => cluster.plan().pools().map(|pool| pool.size).sum(),
        Described::Pools(pools) => pools.pools.iter().map(|pool| pool.size).sum(),
        Described::Gateway(gateway) => gateway.size,
        Described::Profile(_) => 0,
    }
}

fn count_spares_after(preview: &OfflinePreview, spares: u32) -> u32 {
    let pools = PoolTurnover::of_plan(&preview.plan);
    let released: usize = pools.values().map(|pool| pool.leaving).sum();
    let allocated: usize = pools.values().map(|pool| pool.joining).sum();
    let left = (spares as usize)
        .saturating_add(released)
        .saturating_sub(allocated);
    u32::try_from(left).unwrap_or(u32::MAX)
}

pub(crate) fn preview_change(
    earlier: &DocumentSet,
    documents: &DocumentSet,
    spare_machines: Option<u32>,
    is_cancelled: IsCancelled<'_>,
) -> Result<SetPreview, Error> {
    let versions = pair_versions(earlier.documents(), documents.documents().to_vec(), true);
    let previews = preview_versions(&versions, spare_machines, None, is_cancelled);
    let previews = versions.iter().zip(previews);
    previews
        .map(|(versions, preview)| Ok(DocumentPreview::offline(&versions.document, preview?)))
        .collect::<Result<_, _>>()
        .map(SetPreview::new)
}

impl DocumentSet {
    /// Plans the change from `earlier` to this set without any server, as `palette-maas plan --from` does.
    ///
    /// `spare_machines` is the number of free machines that all documents share. Default: as many as the change needs.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if a file that a document refers to cannot be read.
    pub fn plan_change_from(
        &self,
        earlier: &Self,
        spare_machines: Option<u32>,
    ) -> Result<SetPreview, Error> {
        preview_change(earlier, self, spare_machines, &|| false)
    }
}
