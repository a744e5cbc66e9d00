//! The differences between two texts of a pack's values, for plans and saved plans. Performs no I/O.

use std::collections::BTreeSet;

use lifecycle_core::PackValueChange;
use pack_values::{Change, Path, Values};
use palette_client::has_masked_value;

use crate::plan::pointer::escape_pointer;
use crate::plan::settings::PlannedSettings;

/// Returns `None` if either text cannot be read. A masked password equals any value.
fn list_changes(old: &str, new: &str) -> Option<Vec<Change>> {
    if old == new {
        return Some(Vec::new());
    }
    Some(
        Values::parse(old)
            .ok()?
            .changes_to(&Values::parse(new).ok()?),
    )
}

/// Returns the paths that differ, or `None` if either text cannot be read.
pub(crate) fn changed_paths(old: &str, new: &str) -> Option<Vec<Path>> {
    let changes = list_changes(old, new)?;
    Some(changes.iter().map(|change| change.path().clone()).collect())
}

/// One comparison of two texts, which can have thousands of lines.
pub(crate) struct ValuesDiff<'a> {
    pack: &'a str,
    old: &'a str,
    new: &'a str,
    changes: Vec<Change>,
}

impl<'a> ValuesDiff<'a> {
    /// Values that a response omits, or that cannot be parsed, have no single differences.
    pub(crate) fn new(pack: &'a str, old: &'a str, new: &'a str) -> Self {
        let are_known = !old.is_empty() && !new.is_empty();
        let changes = are_known.then(|| list_changes(old, new)).flatten();
        Self {
            pack,
            old,
            new,
            changes: changes.unwrap_or_default(),
        }
    }

    /// Lists the changes. Those that differ from `defaults` come first, because the user wrote them.
    pub(crate) fn list(&self, profile: &str, defaults: &str) -> Vec<PackValueChange> {
        let mut changes: Vec<_> = self.changes.iter().collect();
        if changes.len() > 1 && defaults != self.old {
            let overridden = changed_paths(defaults, self.new).unwrap_or_default();
            let overridden = BTreeSet::from_iter(overridden);
            changes.sort_by_cached_key(|change| !overridden.contains(change.path()));
        }

        let to_listed = |change: &Change| {
            let mut listed = PackValueChange::default();
            listed.profile = profile.to_owned();
            listed.pack = self.pack.to_owned();
            listed.path = change.path().to_string();
            [listed.old, listed.new] = change.displayed_values();
            listed
        };
        changes.into_iter().map(to_listed).collect()
    }

    /// Returns the entries of a saved plan for the values that change.
    pub(crate) fn to_settings(&self) -> PlannedSettings {
        let mut settings = PlannedSettings::default();
        let path = format!("packs/{}/values", escape_pointer(self.pack));
        for change in &self.changes {
            let path = format!("{path}/{}", escape_pointer(&change.path().to_string()));
            settings.change_secret(path, change.old_value_unless_masked());
        }
        settings
    }

    /// Returns the old values as a whole, if [`to_settings`](Self::to_settings) cannot bind them one by one.
    pub(crate) fn opaque_values(&self) -> Option<String> {
        let is_known = !self.old.is_empty() && !has_masked_value(self.old);
        (is_known && self.changes.is_empty()).then(|| lifecycle_core::spec::pack_values(self.old))
    }
}
