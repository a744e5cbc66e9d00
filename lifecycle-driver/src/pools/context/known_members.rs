//! The members that a command has found.
//!
//! A member can lose its agent name and its tags. Unless its system ID is known, only a list of all machines in use finds
//! it then. A command makes that search at most once.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

#[derive(Debug, Default)]
struct Found {
    system_ids: BTreeSet<String>,
    has_searched: bool,
}

type FoundByDocument = BTreeMap<String, Found>;

/// The system IDs by document name. Clones share them. The default remembers nothing.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownMembers(Option<Arc<Mutex<FoundByDocument>>>);

impl KnownMembers {
    /// Returns an empty record, unless this one belongs to a command already.
    pub(crate) fn for_command(&self) -> Self {
        Self(Some(self.0.clone().unwrap_or_default()))
    }

    fn lock(&self) -> Option<MutexGuard<'_, FoundByDocument>> {
        Some(
            self.0
                .as_ref()?
                .lock()
                .unwrap_or_else(PoisonError::into_inner),
        )
    }

    /// Returns `None` before the first read.
    pub(crate) fn system_ids(&self, name: &str) -> Option<BTreeSet<String>> {
        Some(self.lock()?.get(name)?.system_ids.clone())
    }

    pub(crate) fn has_searched(&self, name: &str) -> bool {
        self.lock()
            .is_some_and(|documents| documents.get(name).is_some_and(|known| known.has_searched))
    }

    pub(crate) fn add(&self, name: &str, system_ids: BTreeSet<String>, source: MemberSource) {
        if let Some(mut documents) = self.lock() {
            let found = documents.entry(name.to_owned()).or_default();
            found.system_ids.extend(system_ids);
            found.has_searched |= source == MemberSource::Search;
        }
    }

    /// Makes the next read the first one.
    pub(crate) fn forget(&self) {
        if let Some(mut documents) = self.lock() {
            documents.clear();
        }
    }
}

/// How a command found members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MemberSource {
    /// An ordinary read, which may miss members.
    Read,
    /// A search, which the command need not repeat.
    Search,
}
