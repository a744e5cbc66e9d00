//! Who has set the `out-of-service` taint of a Node.
//!
//! An annotation records the time of the driver's taint. The taint has that time too, so an annotation that has outlived
//! its taint does not claim a user's.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::kubernetes::core_v1::{Node, Taint};

/// Declares a node shut down, so that Kubernetes moves its pods and volumes.
const OUT_OF_SERVICE: &str = "node.kubernetes.io/out-of-service";
/// Holds a [`Marker`], as JSON.
pub(crate) const FENCED: &str = "palette-maas.fenced";

#[derive(Serialize, Deserialize)]
pub(crate) struct Marker {
    /// In whole seconds, as Kubernetes stores the time of a taint.
    pub(crate) at: Timestamp,
    pub(crate) boot_id: String,
}

impl Marker {
    /// Returns the marker of a Node that has the driver's taint.
    pub(crate) fn of(node: &Node) -> Option<Self> {
        let marker: Self = serde_json::from_str(node.metadata.annotations.get(FENCED)?).ok()?;
        node.spec.taints.contains(&marker.taint()).then_some(marker)
    }

    pub(crate) fn taint(&self) -> Taint {
        Taint {
            key: OUT_OF_SERVICE.to_owned(),
            value: "nodeshutdown".to_owned(),
            effect: "NoExecute".to_owned(),
            time_added: Some(self.at.to_string()),
        }
    }
}

pub(crate) fn has_foreign_taint(node: &Node) -> bool {
    let mut taints = node
        .spec
        .taints
        .iter()
        .filter(|taint| taint.key == OUT_OF_SERVICE);
    taints.any(|taint| Marker::of(node).is_none_or(|marker| marker.taint() != *taint))
}
