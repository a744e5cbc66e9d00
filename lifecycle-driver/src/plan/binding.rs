//! The rule that a running document writes only the settings that its opening plan has shown. Performs no I/O.
//!
//! A back end compares the document with the server repeatedly, and writes a group of settings, such as a pool, in
//! one request. A group that differs only in settings that the plan lacks is not written. Any other
//! request must be within the plan.

use sdk_transport::Error;
use serde_json::Value;
use std::collections::BTreeMap;

use super::operation_plan::plan_changed_error;
use super::settings::{ADDED, PlannedSettings, REMOVED, is_below_any};
use super::text::{format_names, outcome_so_far};
use crate::Problem;
use crate::warning_codes::CONCURRENT_CHANGE;

/// Who has caused the differences in a group of settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Author {
    /// No setting differs, though a record may.
    Nobody,
    /// At least one of them is planned.
    ThisRun,
    OtherClient,
}

/// The settings of each pool that is to be removed, without a size that the autoscaler sets.
pub(crate) type Removals = BTreeMap<String, Value>;

/// The settings that a run may write.
#[derive(Clone, Debug, Default)]
pub(crate) struct Binding {
    opening: PlannedSettings,
    creates_target: bool,
    removals: Removals,
    /// Whether an object has just been created, so that a value which the document lacks is the server's default.
    pub(crate) expects_defaults: bool,
}

impl Binding {
    pub(crate) fn new(opening: &PlannedSettings, removals: Removals) -> Self {
        Self {
            removals,
            opening: opening.clone(),
            ..Self::default()
        }
    }

    /// For a run whose one request has sent the whole document.
    pub(crate) fn for_creation() -> Self {
        Self {
            creates_target: true,
            expects_defaults: true,
            ..Self::default()
        }
    }

    pub(crate) fn covers(&self, group: &[String]) -> bool {
        self.creates_target
            || self
                .opening
                .new
                .keys()
                .any(|path| is_below_any(path, group))
    }

    pub(crate) fn find_author(&self, needed: &PlannedSettings, group: &[String]) -> Author {
        let mut changes = needed
            .changes()
            .filter(|(path, _)| is_below_any(path, group))
            .peekable();
        if changes.peek().is_none() {
            Author::Nobody
        } else if changes.any(|(path, value)| self.is_planned(needed, path, value)) {
            Author::ThisRun
        } else {
            Author::OtherClient
        }
    }

    /// The plan for a new object shows every value that the document has for it.
    fn is_planned(&self, needed: &PlannedSettings, path: &str, value: &str) -> bool {
        if self.opening.changes().any(|(planned, _)| {
            planned == path || (value == ADDED && is_below_any(planned, &[path.to_owned()]))
        }) {
            return true;
        }
        let is_default = self.expects_defaults && needed.possible_defaults.contains(path);
        self.is_in_new_object(path) && (value != REMOVED || is_default)
    }

    fn is_in_new_object(&self, path: &str) -> bool {
        let mut parents = path
            .match_indices('/')
            .filter_map(|(end, _)| self.opening.new.get(&path[..end]));
        self.creates_target || parents.any(|value| value == ADDED)
    }

    /// Fails with `PLAN_CHANGED` if a request for `needed` would write a value that the plan has not shown.
    pub(crate) fn check(
        &self,
        name: &str,
        needed: &PlannedSettings,
        removals: &Removals,
    ) -> Result<(), Error> {
        let mut excess = needed.describe_changes_since(&self.opening, self.creates_target);
        for (pool, current) in removals {
            if self
                .removals
                .get(pool)
                .is_some_and(|planned| planned != current)
            {
                excess.push(format!(
                    "delete pool \"{pool}\", which was changed during the run"
                ));
            }
        }
        if excess.is_empty() {
            return Ok(());
        }
        Err(plan_changed_error(name, &excess, outcome_so_far()))
    }
}

/// Describes the settings that a run has left as another client has set them.
pub(crate) fn concurrent_change_warning(name: &str, left: &PlannedSettings) -> Option<Problem> {
    let settings: Vec<String> = left
        .describe_changes()
        .map(|(setting, _)| setting)
        .collect();
    let message =
        format!("\"{name}\" was changed during the run, and now differs from its document");
    (!settings.is_empty()).then(|| {
        Problem::warning(CONCURRENT_CHANGE, message)
            .with_evidence("left unchanged", format_names(&settings))
            .hint("add that change to the document, or create a new plan to see whether it can be reverted")
    })
}
