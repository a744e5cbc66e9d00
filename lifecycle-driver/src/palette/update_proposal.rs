//! Turns the plan of an update into the gate's input, for previews and runs alike.

use lifecycle_core::Code;
use sdk_transport::Error;

use super::context::Context;
use super::diff::{ClusterDiff, PendingRepave};
use super::plan::{
    UpdatePlan, UpdatePreview, blocked_plan_error, blockers_with_source_positions,
    check_key_for_update, locate,
};
use super::repave::{palette_requires_approval, repave_of};
use crate::gate::{Progress, Proposal, Protections};
use crate::problem::problems_to_error;
use crate::{DocumentRef, Problem};

pub(super) struct ProposedUpdate {
    pub(super) diff: ClusterDiff,
    /// An error if the update is rejected, or must wait until Palette has created the cluster.
    pub(super) outcome: Result<UpdatePreview, Error>,
    pub(super) proposal: Proposal,
}

pub(super) fn waits_for_creation(error: &Error) -> bool {
    error.code() == Code::UpdateWhileProvisioning.as_str()
}

/// Returns the protections of the cluster's machines, with the positions in the document.
pub(super) fn locate_protections(diff: &ClusterDiff, source: DocumentRef<'_>) -> Protections {
    let reservations = diff.protections.reservations.iter().cloned();
    Protections {
        reservations: reservations
            .map(|problem| locate(problem, source))
            .collect(),
        ..diff.protections.clone()
    }
}

impl ProposedUpdate {
    pub(super) fn new(plan: UpdatePlan, source: DocumentRef<'_>) -> Self {
        let UpdatePlan {
            diff,
            outcome,
            shortage,
            ..
        } = plan;

        let mut proposal = Proposal::new(diff.effect.clone());
        proposal.protections = locate_protections(&diff, source);
        proposal.in_use = diff.count_nodes_in_use();
        proposal.max_lost = source.document.max_lost;
        proposal.repave = Some(repave_of(&diff));
        proposal.progress = progress_of(&diff);

        let outcome = match outcome {
            Ok(preview) => {
                // A replacement in progress may be using the spare machines, which is not a blocker.
                let starts_change = !preview.changes.is_empty() && !diff.resumes_approved_repave();
                let blockers = blockers_with_source_positions(source, &preview.plan);
                let blocked = blocked_plan_error(&blockers).filter(|_| starts_change);
                if let Some(error) = shortage.or(blocked) {
                    proposal.reject_unless_waived(error);
                }
                Ok(preview)
            }
            Err(error) if waits_for_creation(&error) => {
                proposal.progress = Progress::AwaitsCreation;
                Err(error)
            }
            Err(error) => {
                proposal.reject(error);
                Err(problems_to_error(&proposal.blockers))
            }
        };

        Self {
            diff,
            outcome,
            proposal,
        }
    }

    pub(super) fn is_rejected(&self) -> bool {
        !self.proposal.blockers.is_empty()
    }

    /// Tests the key of the cloud account. Adds a blocker, or returns a warning.
    pub(super) async fn check_key(
        &mut self,
        context: &Context,
        source: DocumentRef<'_>,
    ) -> Option<Problem> {
        let problem = locate(check_key_for_update(context, &self.diff).await?, source);
        if !problem.is_error() {
            return Some(problem);
        }
        self.proposal.waivable.push(problem);
        None
    }

    /// Asks Palette whether it will hold the change for approval, if the verdict can depend on that.
    pub(super) async fn check_repave(&mut self, context: &Context) -> Result<(), Error> {
        let replaces_nodes = self.proposal.effect.replaces_nodes();
        if let Some(repave) = &mut self.proposal.repave
            && !repave.is_approved_earlier
            && (!replaces_nodes || repave.is_profile_change_only)
        {
            repave.is_held_by_palette = palette_requires_approval(context, &self.diff).await?;
        }
        Ok(())
    }
}

fn progress_of(diff: &ClusterDiff) -> Progress {
    let approves_repave = matches!(
        diff.changes.pending_repave,
        PendingRepave::AwaitsApproval(_)
    );
    if diff.changes.steps.is_empty() && !approves_repave {
        Progress::Idle
    } else if diff.resumes_approved_repave() {
        Progress::resumed(diff.pool_sizes(), &diff.status)
    } else {
        Progress::Fresh
    }
}
