//! The cluster annotation that records which roles documents have granted.

use std::collections::{BTreeMap, BTreeSet};

use palette_client::ClusterHandle;
use sdk_transport::Error;
use serde::{Deserialize, Serialize};

pub(crate) const BINDINGS_ANNOTATION: &str = "palette-maas/role-bindings";

/// The annotation's value: the IDs of the grants that documents have added.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AddedBindings(pub(crate) BTreeSet<String>);

impl AddedBindings {
    pub(crate) fn from_annotations(annotations: &BTreeMap<String, String>) -> Option<Self> {
        serde_json::from_str(annotations.get(BINDINGS_ANNOTATION)?).ok()
    }

    pub(crate) fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// An empty record is written too, because a missing one means that Palette has dropped it.
    pub(crate) async fn store(&self, cluster: &ClusterHandle) -> Result<(), Error> {
        cluster
            .set_own_annotation(BINDINGS_ANNOTATION, Some(&self.to_json()))
            .await
    }
}
