//! Promise 7 for omitted settings: who has set what, according to the history and not to the driver's record.

use std::collections::BTreeSet;

use serde_json::Value;

use super::wanted::{Setting, wanted_settings};
use crate::clusters::documents::Subject;
use crate::differences::Difference;

/// The authors of the settings of one cluster.
#[derive(Clone, Default)]
pub(super) struct Authors {
    /// What a document has named since the last undisturbed `apply`, or in that one.
    named: BTreeSet<Vec<String>>,
    /// What another person has changed last.
    foreign: BTreeSet<Vec<String>>,
}

impl Authors {
    pub(super) fn record_document(&mut self, subject: Subject, document: &Value, stored: &Value) {
        let wanted = wanted_settings(subject, document, stored).into_iter();
        self.named
            .extend(wanted.filter(|it| it.is_named).map(|it| it.path));
    }

    pub(super) fn record_finished_apply(
        &mut self,
        subject: Subject,
        document: &Value,
        stored: &Value,
    ) {
        self.named.clear();
        self.record_document(subject, document, stored);
    }

    pub(super) fn record_changes(&mut self, changes: &[Difference], is_foreign: bool) {
        for change in changes {
            if is_foreign {
                self.foreign.insert(change.path.clone());
            } else {
                self.foreign.remove(&change.path);
            }
        }
    }

    pub(super) fn has_named(&self, path: &[impl AsRef<str>]) -> bool {
        let path = Vec::from_iter(path.iter().map(|it| it.as_ref().to_owned()));
        self.named.iter().any(|it| it.starts_with(&path))
    }

    pub(super) fn may_write(&self, setting: &Setting, prunes: bool) -> bool {
        setting.is_named || self.has_named(&setting.path) || prunes && setting.is_prunable
    }

    pub(super) fn must_match(&self, setting: &Setting, prunes: bool) -> bool {
        let is_foreign = self.foreign.iter().any(|it| it.starts_with(&setting.path));
        setting.is_named || !is_foreign || prunes && setting.is_prunable
    }
}
