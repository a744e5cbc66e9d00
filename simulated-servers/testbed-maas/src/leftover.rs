//! Resources that a test did not clean up.

use serde::{Deserialize, Serialize};

/// A resource that a test did not clean up, such as an unreleased machine, a resource pool or a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Leftover {
    /// The type of resource, such as `machine`, `zone`, `resource_pool`, `subnet`, `cluster` or `cloud_account`.
    pub kind: String,
    /// The resource's ID in MAAS or Palette.
    pub id: String,
    /// The resource's name, such as a hostname.
    pub name: String,
    /// How the resource differs from the initial state.
    pub detail: String,
}

impl Leftover {
    /// Creates a leftover from the resource's type, ID and name, and a description of how it differs from the initial
    /// state.
    #[must_use]
    pub fn new(kind: &str, id: &str, name: &str, detail: &str) -> Self {
        Self {
            kind: kind.to_owned(),
            id: id.to_owned(),
            name: name.to_owned(),
            detail: detail.to_owned(),
        }
    }
}
