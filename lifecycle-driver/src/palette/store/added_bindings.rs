//! The cluster annotation in which release 0.1.0 recorded which roles its documents had granted.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

pub(crate) const BINDINGS_ANNOTATION: &str = "palette-maas/role-bindings";

/// The annotation's value: the IDs of the grants.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub(crate) struct AddedBindings(pub(crate) BTreeSet<String>);

impl AddedBindings {
    pub(crate) fn from_annotations(annotations: &BTreeMap<String, String>) -> Option<Self> {
        serde_json::from_str(annotations.get(BINDINGS_ANNOTATION)?).ok()
    }
}
