//! The settings of a document that protect members.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Erase;
use lifecycle_core::spec::PoolsDocument;

#[derive(Clone, Debug, Default)]
pub(crate) struct Settings {
    /// The name of the document.
    pub(super) name: String,
    /// Empty if the operation has no document.
    pub(super) pools: BTreeMap<String, PoolSettings>,
    /// Whether a setting that the document lacks is removed. Only `apply` does that, and its plan warns first. For all
    /// other operations, the document adds to the stored protection.
    pub(super) replaces_stored: bool,
}

#[derive(Clone, Debug)]
pub(super) struct PoolSettings {
    pub(super) same_machine: bool,
    pub(super) erases: bool,
    pub(super) keep_disks: BTreeSet<String>,
}

impl Settings {
    pub(crate) fn without_document(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            ..Self::default()
        }
    }

    pub(crate) fn from_document(document: &PoolsDocument) -> Self {
        let pools = document.pools.iter().map(|pool| {
            let settings = PoolSettings {
                same_machine: pool.same_machine,
                erases: pool.erase != Erase::None,
                keep_disks: pool.keep_disks.iter().cloned().collect(),
            };
            (pool.name.clone(), settings)
        });
        Self {
            pools: pools.collect(),
            ..Self::without_document(&document.name)
        }
    }

    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    /// Makes the document replace the stored protection.
    pub(crate) fn replace_stored(&mut self) {
        self.replaces_stored = true;
    }
}
