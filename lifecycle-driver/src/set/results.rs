//! The results of checking, previewing, applying and deleting a set of documents.

use std::fmt;

use call_definitions::data;
use sdk_transport::Error;
use serde_json::json;

use super::plan_file::save_preview;
use super::saved_plans::SetPlan;
use super::schedule::RunEstimate;
use crate::any::offline_preview::OfflinePreview;
use crate::any::{AnyDocument, AnyOutcome, AnyPreview, DocumentKind, format_heading};
use crate::gateway::InstalledGateway;
use crate::pools::{AppliedPools, PoolsPreview, ReleasedPools};
use crate::{
    AppliedCluster, AppliedProfile, ClusterPreview, DeletedCluster, DeletedProfile,
    DeletionPreview, PlanView, Preflight, Problem, ProfilePreview, SavedPlan,
};
use std::path::Path;

/// The results of checking a set of documents.
#[data]
#[non_exhaustive]
pub struct SetCheck {
    /// Whether no check of any document found an error.
    pub ok: bool,
    /// The results for each document, in the order in which they are applied.
    pub documents: Vec<DocumentCheck>,
}

/// The results of checking one document of a set.
#[data]
#[non_exhaustive]
pub struct DocumentCheck {
    /// The name of the document.
    pub name: String,
    /// The kind of the document.
    pub kind: DocumentKind,
    /// The file that the document was read from.
    pub file: String,
    /// The checks and their findings.
    pub preflight: Preflight,
}

impl fmt::Display for SetCheck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let texts = self.documents.iter().map(|document| {
            let checks = document
                .preflight
                .clone()
                .in_file(&document.file)
                .to_string();
            format!(
                "{}\n{}",
                format_heading(&document.file, document.kind, &document.name),
                checks.trim_end()
            )
        });
        f.write_str(&texts.collect::<Vec<_>>().join("\n\n"))
    }
}

/// The plan for a set of documents. Pass it to the run as its saved plan, or store it as JSON.
#[data]
#[non_exhaustive]
pub struct SetPreview {
    /// Whether the run can start, which means that no document has a blocker.
    pub feasible: bool,
    /// Whether the run has anything to do, or is blocked.
    pub has_changes: bool,
    /// Whether a document replaces cluster or gateway nodes, and needs approval for that.
    pub needs_approval: bool,
    /// The estimated time of the whole run in seconds, if every step takes its median time.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub duration_p50_s: u32,
    /// The estimated time of the whole run in seconds, if every step takes its 90th-percentile time.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub duration_p90_s: u32,
    /// The largest number of documents that are expected to run at once. Present for a `concurrency` above 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub most_at_once: Option<u32>,
    /// Whether the plan was made with `fail_fast`. Applying the saved plan then uses that option too.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub fail_fast: bool,
    /// The clusters that must succeed before others get the same change.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub canaries: Vec<String>,
    /// The plan of each document, in the order of the run.
    pub documents: Vec<DocumentPreview>,
}

/// The plan for one document of a set. One of the last five fields has its details.
#[data]
#[non_exhaustive]
pub struct DocumentPreview {
    /// The name of the document.
    pub name: String,
    /// The kind of the document.
    pub kind: DocumentKind,
    /// The file that the document was read from.
    pub file: String,
    /// Whether the run has anything to do for this document, or the document is blocked.
    pub has_changes: bool,
    /// Problems of this document that prevent the whole run.
    pub blockers: Vec<Problem>,
    /// The plan to save and approve. Absent if there are blockers, and in an offline plan.
    pub agreement: Option<SavedPlan>,
    /// The preview of applying a cluster or gateway.
    pub cluster: Option<ClusterPreview>,
    /// The preview of applying machine pools.
    pub pools: Option<PoolsPreview>,
    /// The preview of applying a cluster profile.
    pub profile: Option<ProfilePreview>,
    /// The preview of a deletion.
    pub deletion: Option<DeletionPreview>,
    /// The change from the earlier version of the document, in an offline plan.
    pub offline: Option<OfflinePreview>,
}

impl SetPreview {
    pub(super) fn new(documents: Vec<DocumentPreview>) -> Self {
        let mut clusters = documents
            .iter()
            .filter_map(|document| document.cluster.as_ref());
        let views: Vec<PlanView> = documents
            .iter()
            .map(|document| document.view(false))
            .collect();
        let [duration_p50_s, duration_p90_s] = PlanView::serial_duration_s(&views);
        Self {
            duration_p50_s,
            duration_p90_s,
            most_at_once: None,
            fail_fast: false,
            canaries: Vec::new(),
            needs_approval: clusters.any(|cluster| cluster.needs_approval),
            feasible: documents
                .iter()
                .all(|document| document.blockers.is_empty()),
            has_changes: documents.iter().any(|document| document.has_changes),
            documents,
        }
    }

    pub(super) fn with_estimate(mut self, estimate: Option<RunEstimate>) -> Self {
        if let Some(estimate) = estimate {
            [self.duration_p50_s, self.duration_p90_s] = estimate.duration_s;
            self.most_at_once = estimate.most_at_once;
            self.canaries = estimate.canaries;
        }
        self
    }

    /// Returns the plan to pass to [`SetOptions::plan`](crate::SetOptions).
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if a document is blocked, and for an offline plan.
    pub fn saved_plan(&self) -> Result<SetPlan, Error> {
        SetPlan::from_feasible_previews(&json!(self), "preview")
    }

    /// Saves the plan as JSON, for [`SetPlan::read`] or `palette-maas apply --plan`.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file exists and is not a saved plan, if it cannot
    /// be written, or if [`SetPreview::saved_plan`] fails. An earlier plan in the file is removed even then.
    pub fn save(&self, path: impl AsRef<Path>) -> Result<(), Error> {
        save_preview(&json!(self), path.as_ref())
    }

    /// Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        match self.views_and_totals(false) {
            (views, _) if views.is_empty() => "**Plan:** no changes.\n".to_owned(),
            (views, totals) => crate::plan::markdown::to_markdown(&views, &totals),
        }
    }

    fn views_and_totals(&self, shows_all: bool) -> (Vec<PlanView>, Vec<crate::Line>) {
        let documents = self.documents.iter();
        let views: Vec<PlanView> = documents.map(|document| document.view(shows_all)).collect();
        let estimate = RunEstimate {
            duration_s: [self.duration_p50_s, self.duration_p90_s],
            most_at_once: self.most_at_once,
            canaries: self.canaries.clone(),
            starts_s: Vec::new(),
        };
        let totals = PlanView::totals_of_set(&views, 0, Some(&estimate));
        (views, totals)
    }
}

/// Shows the plan of each document, and their totals. `{:#}` adds details and shortens no list.
impl fmt::Display for SetPreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (views, totals) = self.views_and_totals(f.alternate());
        let totals: String = totals
            .iter()
            .map(|line| format!("{}{}{}\n", line.label, line.columns, line.text))
            .collect();

        let mut parts: Vec<String> = views.iter().map(PlanView::to_string).collect();
        parts.extend(Some(totals).filter(|totals| !totals.is_empty()));
        let text = parts.join("\n");
        f.write_str(if text.is_empty() {
            "Plan: no changes.\n"
        } else {
            &text
        })
    }
}

impl DocumentPreview {
    fn empty(document: &AnyDocument) -> Self {
        Self {
            name: document.name().to_owned(),
            kind: document.kind(),
            file: document.file.clone(),
            has_changes: true,
            blockers: Vec::new(),
            agreement: None,
            cluster: None,
            pools: None,
            profile: None,
            deletion: None,
            offline: None,
        }
    }

    pub(super) fn apply(document: &AnyDocument, mut preview: AnyPreview) -> Self {
        let mut entry = Self {
            has_changes: preview.has_work() || !preview.feasible(),
            blockers: preview.problems_mut().0.clone(),
            agreement: preview.agreement().cloned(),
            ..Self::empty(document)
        };
        match preview {
            AnyPreview::ClusterPreview(preview) => entry.cluster = Some(*preview),
            AnyPreview::PoolsPreview(preview) => entry.pools = Some(*preview),
            AnyPreview::ProfilePreview(preview) => entry.profile = Some(*preview),
        }
        entry
    }

    pub(super) fn deletion(document: &AnyDocument, preview: DeletionPreview) -> Self {
        Self {
            blockers: preview.blockers.clone(),
            agreement: preview.agreement.clone(),
            deletion: Some(preview),
            ..Self::empty(document)
        }
    }

    pub(super) fn offline(document: &AnyDocument, preview: OfflinePreview) -> Self {
        Self {
            has_changes: preview.has_work() || !preview.blockers.is_empty(),
            blockers: preview.blockers.clone(),
            offline: Some(preview),
            ..Self::empty(document)
        }
    }

    fn view(&self, shows_all: bool) -> PlanView {
        let views = [
            self.cluster.as_ref().map(|preview| preview.view(shows_all)),
            self.pools.as_ref().map(|preview| preview.view(shows_all)),
            self.profile.as_ref().map(|preview| preview.view(shows_all)),
            self.deletion
                .as_ref()
                .map(|preview| preview.view(shows_all)),
            self.offline.as_ref().map(|preview| preview.view(shows_all)),
        ];
        let mut view = views.into_iter().flatten().next().unwrap_or_default();
        view.kind = self.kind.title();
        for problem in view.problems_mut() {
            problem.set_file(&self.file);
        }
        view
    }
}

/// The result of applying or deleting a set of documents.
#[data]
#[non_exhaustive]
pub struct SetOutcome {
    /// The result for each document, in the order of the run. A deletion omits the documents that did not exist.
    pub documents: Vec<DocumentOutcome>,
    /// The duration of the run in seconds, on the driver's clock.
    pub duration_s: u32,
}

/// The result for one document of a set. One of the optional fields is set.
#[data]
#[non_exhaustive]
pub struct DocumentOutcome {
    /// The name of the document.
    pub name: String,
    /// The kind of the document.
    pub kind: DocumentKind,
    /// The file that the document was read from.
    pub file: String,
    /// The result of applying a cluster.
    pub cluster: Option<AppliedCluster>,
    /// The result of applying a gateway.
    pub gateway: Option<InstalledGateway>,
    /// The result of applying machine pools.
    pub pools: Option<AppliedPools>,
    /// The result of applying a cluster profile.
    pub profile: Option<AppliedProfile>,
    /// The result of deleting a cluster or gateway.
    pub deleted_cluster: Option<DeletedCluster>,
    /// The result of deleting machine pools.
    pub released_pools: Option<ReleasedPools>,
    /// The result of deleting a cluster profile.
    pub deleted_profile: Option<DeletedProfile>,
}

impl DocumentOutcome {
    pub(super) fn new(document: &AnyDocument, outcome: Option<AnyOutcome>) -> Self {
        let mut entry = Self {
            name: document.name().to_owned(),
            kind: document.kind(),
            file: document.file.clone(),
            cluster: None,
            gateway: None,
            pools: None,
            profile: None,
            deleted_cluster: None,
            released_pools: None,
            deleted_profile: None,
        };

        match outcome {
            Some(AnyOutcome::AppliedCluster(it)) => entry.cluster = Some(*it),
            Some(AnyOutcome::InstalledGateway(it)) => entry.gateway = Some(*it),
            Some(AnyOutcome::AppliedPools(it)) => entry.pools = Some(*it),
            Some(AnyOutcome::AppliedProfile(it)) => entry.profile = Some(*it),
            Some(AnyOutcome::DeletedCluster(it)) => entry.deleted_cluster = Some(*it),
            Some(AnyOutcome::ReleasedPools(it)) => entry.released_pools = Some(*it),
            Some(AnyOutcome::DeletedProfile(it)) => entry.deleted_profile = Some(*it),
            None => {}
        }
        entry
    }
}

/// Shows the result of each document.
impl fmt::Display for SetOutcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let texts = self.documents.iter().flat_map(|document| {
            [
                document.cluster.as_ref().map(ToString::to_string),
                document.gateway.as_ref().map(ToString::to_string),
                document.pools.as_ref().map(ToString::to_string),
                document.profile.as_ref().map(ToString::to_string),
                document.deleted_cluster.as_ref().map(ToString::to_string),
                document.released_pools.as_ref().map(ToString::to_string),
                document.deleted_profile.as_ref().map(ToString::to_string),
            ]
        });
        f.write_str(&texts.flatten().collect::<Vec<_>>().join("\n"))
    }
}
