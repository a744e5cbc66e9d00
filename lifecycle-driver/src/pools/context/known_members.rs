//! The members that a command has found.
//!
//! A member can lose its agent name, and then only a list of all machines without one finds it. A command makes that
//! search once, and afterwards looks only for the members that it knows.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

type IdsByDocument = BTreeMap<String, BTreeSet<String>>;

/// The system IDs by document name. Clones share them. The default remembers nothing, so every read searches.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownMembers(Option<Arc<Mutex<IdsByDocument>>>);

impl KnownMembers {
    /// Returns an empty record, unless this one belongs to a command already.
    pub(crate) fn for_command(&self) -> Self {
        Self(Some(self.0.clone().unwrap_or_default()))
    }

    fn lock(&self) -> Option<MutexGuard<'_, IdsByDocument>> {
        Some(
            self.0
                .as_ref()?
                .lock()
                .unwrap_or_else(PoisonError::into_inner),
        )
    }

    /// Returns `None` if the region must be searched.
    pub(crate) fn system_ids(&self, name: &str) -> Option<BTreeSet<String>> {
        self.lock()?.get(name).cloned()
    }

    pub(crate) fn add(&self, name: &str, system_ids: BTreeSet<String>) {
        if let Some(mut documents) = self.lock() {
            documents
                .entry(name.to_owned())
                .or_default()
                .extend(system_ids);
        }
    }

    /// Makes the next read search the region again.
    pub(crate) fn forget(&self) {
        if let Some(mut documents) = self.lock() {
            documents.clear();
        }
    }
}
