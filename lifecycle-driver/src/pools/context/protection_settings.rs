//! The settings of a document that protect members.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Erase;
use lifecycle_core::spec::PoolsDocument;

#[derive(Clone, Debug, Default)]
pub(crate) struct Settings {
    /// The name of the document.
    pub(crate) name: String,
    /// Empty if the operation has no document.
    pub(crate) pools: BTreeMap<String, PoolSettings>,
    /// Whether a setting that the document lacks is removed. Only `apply` does that, and its plan warns first. For all
    /// other operations, the document adds to the stored protection.
    pub(crate) replaces_stored: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct PoolSettings {
    pub(crate) same_machine: bool,
    pub(crate) erase: Erase,
    pub(crate) keep_disks: BTreeSet<String>,
}

impl PoolSettings {
    pub(crate) fn erases(&self) -> bool {
        self.erase != Erase::None
    }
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
                erase: pool.erase,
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

    /// Returns a pool's `erase`, or `None` if the document does not have the pool.
    pub(crate) fn erase_of(&self, pool: &str) -> Option<Erase> {
        self.pools.get(pool).map(|settings| settings.erase)
    }
}
