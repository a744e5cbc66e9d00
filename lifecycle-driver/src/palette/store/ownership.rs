//! The rule for a setting that a cluster has and its document omits. Performs no I/O.
//!
//! As in `kubectl apply`, the setting is removed if an earlier document has set it, and is kept otherwise.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::fingerprint;
use serde::Serialize;

use super::managed_settings::{ManagedSettings, RecordEdit};
use crate::plan::safety_limits::OperationLimits;

/// What decides about the omitted settings of one cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ownership {
    pub(crate) record: Option<ManagedSettings>,
    prunes: bool,
    /// Whether the run follows a saved plan of release 0.1.0, which it must do as that plan showed it.
    pub(crate) follows_first_release: bool,
}

/// A setting that the cluster has, and that the document omits.
pub(crate) struct Omitted {
    name: String,
    is_prunable: bool,
    was_set: Option<bool>,
}

impl Omitted {
    pub(crate) const fn new(name: String) -> Self {
        Self {
            name,
            is_prunable: false,
            was_set: None,
        }
    }

    /// Lets `prune` remove the setting, even if no document has set it.
    pub(crate) const fn prunable_if(mut self, is_prunable: bool) -> Self {
        self.is_prunable = is_prunable;
        self
    }

    /// Adds whether a document has set it, according to another record.
    pub(crate) const fn known_as_set(mut self, was_set: bool) -> Self {
        self.was_set = Some(was_set);
        self
    }
}

impl Ownership {
    pub(crate) fn new(record: Option<ManagedSettings>, limits: &OperationLimits) -> Self {
        Self {
            record,
            prunes: limits.prunes(),
            follows_first_release: limits.follows_first_release(),
        }
    }

    pub(crate) fn was_set(&self, setting: &Omitted) -> bool {
        setting.was_set == Some(true)
            || self
                .record
                .iter()
                .any(|record| record.contains(&setting.name))
    }

    pub(crate) fn removes(&self, setting: &Omitted) -> bool {
        self.was_set(setting) || (self.prunes && setting.is_prunable)
    }

    /// Returns whether to remove the setting, and adds it to `omissions`.
    pub(crate) fn decide(&self, setting: Omitted, omissions: &mut Omissions) -> bool {
        if self.removes(&setting) {
            let was_set = self.was_set(&setting);
            omissions.unremoved.extend(was_set.then_some(setting.name));
            return true;
        }
        self.keep(setting, omissions);
        false
    }

    pub(crate) fn keep(&self, setting: Omitted, omissions: &mut Omissions) {
        if self.record.is_none() && setting.was_set.is_none() {
            omissions
                .of_unknown_origin
                .insert(setting.name.clone(), setting.is_prunable);
        }
        omissions.kept.insert(setting.name);
    }
}

/// The names of the settings in one comparison, by what the document says about them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Omissions {
    pub(crate) named: BTreeSet<String>,
    /// Those that an earlier document has set, and that the cluster still has.
    pub(crate) unremoved: BTreeSet<String>,
    /// The prefixes of those that cannot be read.
    pub(crate) unread: Vec<String>,
    /// Those that stay as they are, because no document has set them.
    pub(crate) kept: BTreeSet<String>,
    /// The kept settings that a document may have set before there was a record, and whether `prune` removes each.
    pub(crate) of_unknown_origin: BTreeMap<String, bool>,
    /// The fingerprint of each kept setting whose change replaces nodes.
    pub(crate) node_settings: BTreeMap<String, String>,
}

impl Omissions {
    pub(crate) fn extend(&mut self, other: Self) {
        self.named.extend(other.named);
        self.unremoved.extend(other.unremoved);
        self.unread.extend(other.unread);
        self.kept.extend(other.kept);
        self.of_unknown_origin.extend(other.of_unknown_origin);
        self.node_settings.extend(other.node_settings);
    }

    pub(crate) fn add_node_setting(&mut self, name: String, value: &impl Serialize) {
        self.node_settings.insert(name, fingerprint(value));
    }

    /// Returns the edit that must precede a write, so that no interruption leaves a setting without its name.
    pub(crate) fn edit_before_write(&self) -> RecordEdit {
        RecordEdit::entering(&self.named | &self.unremoved)
    }

    /// Returns the edit that ends a run. Only the names in `known` can leave, because others are a concurrent run's.
    pub(crate) fn edit_after_run(&self, known: &ManagedSettings) -> RecordEdit {
        let mut edit = self.edit_before_write();
        edit.leaving = known.except(&edit.entering, &self.unread);
        edit
    }
}
