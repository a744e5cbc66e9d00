//! The adopted members that a driver has seen.
//!
//! An adopted member may have any agent name, so without its tag only a list of all machines in use finds it. That list
//! is expensive, and is therefore not repeated for every read.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use lifecycle_core::Millis;

const SEARCH_INTERVAL_MS: Millis = 3_600_000;

#[derive(Debug, Default)]
struct Seen {
    system_ids: BTreeSet<String>,
    searched_ms: Option<Millis>,
}

/// The adopted members by document name. Clones share them.
#[derive(Clone, Debug, Default)]
pub(crate) struct AdoptedMembers(Arc<Mutex<BTreeMap<String, Seen>>>);

impl AdoptedMembers {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<String, Seen>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn system_ids(&self, name: &str) -> BTreeSet<String> {
        let documents = self.lock();
        let seen = documents.get(name);
        seen.map(|seen| seen.system_ids.clone()).unwrap_or_default()
    }

    /// Adds the machines that were `found`, and forgets those that are `gone`.
    pub(crate) fn update(&self, name: &str, found: BTreeSet<String>, gone: &BTreeSet<String>) {
        let mut documents = self.lock();
        let seen = documents.entry(name.to_owned()).or_default();
        seen.system_ids
            .retain(|system_id| !gone.contains(system_id));
        seen.system_ids.extend(found);
    }

    pub(crate) fn is_search_due(&self, name: &str, now_ms: Millis) -> bool {
        let searched_ms = self.lock().get(name).and_then(|seen| seen.searched_ms);
        searched_ms.is_none_or(|at_ms| now_ms - at_ms >= SEARCH_INTERVAL_MS)
    }

    pub(crate) fn mark_searched(&self, name: &str, now_ms: Millis) {
        self.lock().entry(name.to_owned()).or_default().searched_ms = Some(now_ms);
    }
}
