//! The record of `deletion_protection` on a cluster: an annotation, or a label if Palette drops annotations.

use cluster_api::PROTECTION_ANNOTATION;
use palette_client::Metadata;

pub(crate) const PROTECTION_LABEL: &str = "palette-maas-deletion-protection";
pub(crate) const PROTECTED: &str = "true";

pub(crate) fn is_protected(metadata: &Metadata) -> bool {
    let annotation = metadata.annotations.get(PROTECTION_ANNOTATION);
    annotation.is_some_and(|text| text == PROTECTED)
        || metadata.labels.contains_key(PROTECTION_LABEL)
}
