//! Fills a preview from the gate's verdict, so that a plan shows what a run will be told.

use sdk_transport::Error;

use super::proposal::Proposal;
use crate::inventory::usage::Usage;
use crate::plan::safety_limits::OperationLimits;
use crate::remaining::text::unfinished_replacement_warnings;
use crate::remaining::{WorkKind, of_kind};
use crate::warning_codes::MAAS_UNCHECKED;
use crate::{ClusterPreview, Problem};

/// A preview, and the proposal that it shows.
pub(crate) struct Assessment<P> {
    pub(crate) preview: P,
    pub(crate) proposal: Proposal,
    pub(crate) usage: Usage,
}

impl<P> Assessment<P> {
    pub(crate) fn new(preview: P, proposal: Proposal) -> Self {
        Self {
            preview,
            proposal,
            usage: Usage::default(),
        }
    }

    pub(crate) fn map_preview<Q: From<P>>(self) -> Assessment<Q> {
        Assessment {
            preview: self.preview.into(),
            proposal: self.proposal,
            usage: self.usage,
        }
    }
}

impl Assessment<ClusterPreview> {
    /// Sets every field of the preview that follows from the effect or the verdict.
    pub(crate) fn of_cluster(
        mut preview: ClusterPreview,
        proposal: Proposal,
        limits: &OperationLimits,
    ) -> Self {
        let verdict = proposal.review(limits);
        preview.feasible = verdict.is_feasible();
        preview.needs_approval = verdict.needs_approval();
        preview.replaces = proposal.effect.replaced_nodes();
        preview.removes = proposal.effect.removed_nodes();
        let remaining = of_kind(&preview.remaining, WorkKind::ReplaceNode);
        for node in remaining.filter(|node| node.is_open()) {
            if !preview.replaces.contains(&node.name) {
                preview.replaces.push(node.name.clone());
            }
        }
        preview.in_use = proposal.in_use;
        preview.agreement = preview.feasible.then(|| proposal.effect.to_saved_plan());
        proposal.effect.hide_revisions(&mut preview.plan);
        preview.blockers = verdict.blockers;
        // The run itself waits for a successor.
        let left = preview.remaining.iter();
        let left = left.filter(|it| it.kind != crate::WorkKind::AddSuccessor);
        let unfinished = unfinished_replacement_warnings(left);
        preview.warnings.extend(unfinished);
        preview.warnings.extend(verdict.limit_warning);
        preview.warnings.extend(proposal.unchecked_warning());
        preview.warnings.extend(
            verdict
                .unknown_maas
                .map(|error| Problem::from_error(&error).into_warning()),
        );
        Self::new(preview, proposal)
    }

    /// Returns the preview as `check` shows it.
    pub(crate) fn into_checked_preview(mut self) -> ClusterPreview {
        let warnings = &mut self.preview.warnings;
        if warnings.iter().all(|it| it.code != MAAS_UNCHECKED) {
            warnings.extend(self.proposal.protections.hidden_nodes_warning());
        }
        self.preview
    }

    /// Returns the assessment of a change that cannot even be planned.
    pub(crate) fn rejected(name: &str, error: Error) -> Self {
        let proposal = Proposal::rejected(name, error);
        Self::of_cluster(
            ClusterPreview::empty(name),
            proposal,
            &OperationLimits::default(),
        )
    }
}
