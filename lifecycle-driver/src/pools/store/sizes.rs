//! The stored form of the sizes that `scale` sets.

use std::collections::BTreeMap;

use lifecycle_core::Millis;
use serde::{Deserialize, Serialize};

/// The bounds of a pool, and the size that `scale` has set.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub(crate) struct SizeOverride {
    pub(crate) min: u32,
    pub(crate) max: u32,
    /// The `size` in the document.
    #[serde(rename = "said")]
    pub(crate) document_size: u32,
    /// Absent if the document's size applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) size: Option<u32>,
    pub(crate) at_ms: Millis,
}

impl SizeOverride {
    /// An edit of `size` in the document cancels the override.
    pub(crate) const fn applies_to(&self, document_size: u32) -> bool {
        self.document_size == document_size
    }
}

/// By pool name.
pub(crate) type SizeOverrides = BTreeMap<String, SizeOverride>;

pub(crate) fn serialize_size_overrides(sizes: &SizeOverrides) -> String {
    if sizes.is_empty() {
        String::new()
    } else {
        serde_json::to_string(sizes).unwrap_or_default()
    }
}

/// Returns no entry if the text is unreadable.
pub(crate) fn parse_size_overrides(text: &str) -> SizeOverrides {
    serde_json::from_str(text).unwrap_or_default()
}
