//! The preview and the results of the profile operations.

use std::fmt;

use call_definitions::data;
use lifecycle_core::{PackValueChange, Plan};
use sdk_transport::write_escaped;

use crate::plan::line::LineKind;
use crate::plan::render::{PlanView, display_as_plan};
use crate::reconcile::operation::HasWarnings;
use crate::{Problem, SavedPlan};

/// The changes that applying a cluster profile document would make.
#[data]
#[non_exhaustive]
pub struct ProfilePreview {
    /// The name of the profile.
    pub name: String,
    /// The version in the document.
    pub version: String,
    /// Whether this version is not published yet.
    pub is_new: bool,
    /// Whether the document can be applied, which means that `blockers` is empty.
    pub feasible: bool,
    /// The published version that `changes` refer to. For a new version, it is the previous one.
    pub compared_with: Option<String>,
    /// The packs, manifests, variables and settings that differ.
    pub changes: Vec<ProfileChange>,
    /// The pack values that differ. A new pack is compared with its defaults.
    pub pack_values: Vec<PackValueChange>,
    /// Problems that prevent applying the document.
    pub blockers: Vec<Problem>,
    /// Problems that do not prevent applying the document.
    pub warnings: Vec<Problem>,
    /// The plan to save and approve. Absent if the document cannot be applied.
    pub agreement: Option<SavedPlan>,
}

/// One difference between a cluster profile and its document.
#[data(Eq)]
#[non_exhaustive]
pub struct ProfileChange {
    /// What happens to the subject.
    pub action: ProfileAction,
    /// What differs, such as `pack kubernetes`.
    pub subject: String,
    /// How it differs, such as `1.32.8 → 1.33.4`.
    pub detail: String,
}

/// What a [`ProfileChange`] does.
#[data(Copy, Eq)]
#[non_exhaustive]
pub enum ProfileAction {
    /// The profile gains the subject.
    Add,
    /// The subject changes.
    Update,
    /// The profile loses the subject.
    Remove,
}

impl ProfilePreview {
    /// Returns whether `apply` has anything to do, or is blocked.
    #[must_use]
    pub fn has_changes(&self) -> bool {
        self.has_work() || !self.blockers.is_empty()
    }

    /// Returns whether `apply` has anything to do.
    #[must_use]
    pub fn has_work(&self) -> bool {
        self.is_new || !self.changes.is_empty()
    }

    pub(crate) fn view(&self, shows_all: bool) -> PlanView {
        let mut view = PlanView::new(
            &format!("{} {}", self.name, self.version),
            self.agreement.as_ref(),
            shows_all,
        );
        view.kind = "Cluster profile";

        for ProfileChange {
            action,
            subject,
            detail,
        } in &self.changes
        {
            let kind = match action {
                ProfileAction::Add => LineKind::Add,
                ProfileAction::Update => LineKind::Update,
                ProfileAction::Remove => LineKind::Remove,
            };
            view.add_row(kind, subject.clone(), detail.clone());
        }
        view.add_pack_values(&self.pack_values);

        if self.is_new
            && let Some(previous) = &self.compared_with
        {
            view.notes.push(format!(
                "Compared with version {previous}, which stays as it is."
            ));
        }

        let summary = match (self.is_new, self.has_work()) {
            (true, _) => "publish a new version",
            (false, true) => "edit this version and publish it",
            (false, false) => "no changes, already up to date",
        };
        summary.clone_into(&mut view.summary);
        view.with_problems(&self.blockers, &self.warnings, &Plan::default())
    }
}

display_as_plan!(ProfilePreview);

/// The result of applying a cluster profile document.
#[data(Eq)]
#[non_exhaustive]
pub struct AppliedProfile {
    /// The name of the profile.
    pub name: String,
    /// The published version.
    pub version: String,
    /// The UID of this version in Palette.
    pub uid: String,
    /// Whether this operation published the version for the first time.
    pub is_new: bool,
    /// The changes that were made. For a new version, the differences from the previous one.
    pub changes: Vec<ProfileChange>,
    /// The warnings that the operation has reported, up to 100.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
}

impl HasWarnings for AppliedProfile {
    fn warnings_mut(&mut self) -> &mut Vec<Problem> {
        &mut self.warnings
    }
}

impl fmt::Display for AppliedProfile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let state = if self.is_new || !self.changes.is_empty() {
            "published"
        } else {
            "up to date"
        };
        write_escaped!(
            f,
            "cluster profile {} {} is {state}",
            self.name,
            self.version
        )
    }
}

/// The result of deleting one version of a cluster profile.
#[data(Eq)]
#[non_exhaustive]
pub struct DeletedProfile {
    /// The name of the profile.
    pub name: String,
    /// The deleted version.
    pub version: String,
    /// The UID that the version had.
    pub uid: String,
    /// The warnings that the operation has reported, up to 100.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
}

impl HasWarnings for DeletedProfile {
    fn warnings_mut(&mut self) -> &mut Vec<Problem> {
        &mut self.warnings
    }
}

impl fmt::Display for DeletedProfile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(
            f,
            "cluster profile {} {} was deleted",
            self.name,
            self.version
        )
    }
}
