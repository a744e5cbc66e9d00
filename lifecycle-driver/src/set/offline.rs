//! Plans the change between two sets without any server.

use std::collections::BTreeMap;

use lifecycle_core::IsCancelled;
use sdk_transport::Error;

use super::documents::{DocumentSet, identity};
use super::results::{DocumentPreview, SetPreview};
use crate::any::AnyDocument;
use crate::any::offline_preview::OfflinePreview;
use crate::plan::saved_plan::PoolTurnover;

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
            .max_by_key(|it| identity(&earlier[*it]) == identity(&document));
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
    versions.extend(removed.map(|(it, _)| Versions {
        document: it.clone(),
        earlier: None,
        is_removed: true,
    }));
    versions
}

/// Plans each change with the spare machines that the earlier changes leave.
#[must_use]
pub fn preview_versions(
    versions: &[Versions],
    mut spare_machines: Option<u32>,
    is_cancelled: IsCancelled<'_>,
) -> Vec<Result<OfflinePreview, Error>> {
    let previews = versions.iter().map(|it| {
        if it.is_removed {
            return Ok(OfflinePreview::removed(&it.document));
        }
        let preview = OfflinePreview::new(
            it.earlier.as_ref(),
            &it.document,
            spare_machines,
            is_cancelled,
        );
        let preview = preview.map_err(|error| error.in_file(&it.document.file))?;
        if preview.feasible {
            spare_machines = spare_machines.map(|spares| count_spares_after(&preview, spares));
        }
        Ok(preview)
    });
    previews.collect()
}

fn count_spares_after(preview: &OfflinePreview, spares: u32) -> u32 {
    let pools = PoolTurnover::of_plan(&preview.plan);
    let released: usize = pools.values().map(|it| it.leaving).sum();
    let allocated: usize = pools.values().map(|it| it.joining).sum();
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
    let previews = preview_versions(&versions, spare_machines, is_cancelled);
    let previews = versions.iter().zip(previews);
    previews
        .map(|(it, preview)| Ok(DocumentPreview::offline(&it.document, preview?)))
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
