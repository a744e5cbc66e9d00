//! Pairs each document with its earlier version, by kind and name.

use lifecycle_driver::any::AnyDocument;

use super::documents::{document_kind_name, profile_selector};

pub(crate) struct Versions {
    pub(crate) document: AnyDocument,
    pub(crate) earlier: Option<AnyDocument>,
    /// Whether `document` has no new version.
    pub(crate) is_removed: bool,
}

/// With `lists_removed`, the earlier documents without a new version follow the others.
pub(super) fn pair_versions(
    earlier: &[AnyDocument],
    documents: Vec<AnyDocument>,
    lists_removed: bool,
) -> Vec<Versions> {
    let mut is_removed = vec![lists_removed; earlier.len()];
    let mut versions = Vec::new();
    for document in documents {
        let candidates = earlier.iter().zip(&mut is_removed).filter(|(it, _)| {
            it.name() == document.name() && document_kind_name(it) == document_kind_name(&document)
        });
        let found =
            candidates.max_by_key(|(it, _)| profile_selector(it) == profile_selector(&document));
        let earlier = found.map(|(it, is_removed)| {
            *is_removed = false;
            it.clone()
        });
        versions.push(Versions {
            document,
            earlier,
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
