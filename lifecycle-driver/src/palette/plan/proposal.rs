//! Turns the plan of an update into the gate's input, for previews and runs alike.

use lifecycle_core::Code;
use sdk_transport::Error;

use super::diff::{ClusterDiff, PendingRepave, UpdateRequest};
use super::profiles::requests::check_repave;
use super::update::{
    PlannedChanges, UpdatePlan, blocked_plan_error, blockers_with_source_positions,
    check_key_for_update, locate,
};
use crate::gate::{Progress, Proposal, Protections, Repave};
use crate::palette::context::Context;
use crate::palette::optional_routes::none_if_unavailable;
use crate::palette::store::profiles::CLUSTER_PROFILE;
use crate::problem::problems_to_error;
use crate::{DocumentRef, Problem};

pub(crate) struct ProposedUpdate {
    pub(crate) diff: ClusterDiff,
    /// An error if the update is rejected, or must wait until Palette has created the cluster.
    pub(crate) outcome: Result<PlannedChanges, Error>,
    pub(crate) proposal: Proposal,
}

pub(crate) fn waits_for_creation(error: &Error) -> bool {
    error.code() == Code::UpdateWhileProvisioning.as_str()
}

/// Returns the protections of the cluster's machines, with the positions in the document.
pub(crate) fn locate_protections(diff: &ClusterDiff, source: DocumentRef<'_>) -> Protections {
    let reservations = diff.protections.reservations.iter().cloned();
    Protections {
        reservations: reservations
            .map(|problem| locate(problem, source))
            .collect(),
        ..diff.protections.clone()
    }
}

impl ProposedUpdate {
    pub(crate) fn new(plan: UpdatePlan, source: DocumentRef<'_>) -> Self {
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
                if starts_change {
                    let unsent = diff.unsent_constraints.iter().cloned();
                    proposal.add_findings(unsent.map(|problem| locate(problem, source)));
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

    pub(crate) fn is_rejected(&self) -> bool {
        !self.proposal.blockers.is_empty() || !self.proposal.effect.masks.is_empty()
    }

    /// Tests the key of the cloud account. Adds a blocker, or returns a warning.
    pub(crate) async fn check_key(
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
    pub(crate) async fn check_repave(&mut self, context: &Context) -> Result<(), Error> {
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

/// Returns what the diff itself says about approval. Whether Palette holds the change takes a request.
pub(crate) fn repave_of(diff: &ClusterDiff) -> Repave {
    Repave {
        is_approved_earlier: diff.is_replacement_approved(&diff.approval_targets()),
        is_held_by_palette: false,
        is_profile_change_only: diff.changes.only_profile_replaces_nodes(),
    }
}

/// Returns whether Palette will ask for repave approval. Only Palette can determine that for a new change.
pub(crate) async fn palette_requires_approval(
    context: &Context,
    diff: &ClusterDiff,
) -> Result<bool, Error> {
    let changes = &diff.changes;
    match changes.pending_repave {
        PendingRepave::AwaitsApproval(_) => return Ok(true),
        PendingRepave::Reverted => return Ok(false),
        PendingRepave::None => {}
    }

    let mut steps = changes.steps.iter();
    let may_repave = steps.any(|step| match step.request {
        UpdateRequest::Profile => true,
        UpdateRequest::Variables => step.change.replaces_nodes(),
        _ => false,
    });
    let is_valid = !changes.problems.iter().any(crate::Problem::is_error);
    if !may_repave || !is_valid {
        return Ok(false);
    }
    let Some(resolved) = diff.profiles.at(CLUSTER_PROFILE) else {
        return Ok(false);
    };

    if let Some(is_required) = resolved.is_repave_required {
        return Ok(is_required);
    }
    // Without a result from Palette's repave check, the user must approve the replacement in advance.
    let is_required =
        none_if_unavailable(check_repave(&context.palette, diff.uid(), &diff.profiles).await)?;
    Ok(is_required.flatten().unwrap_or(false))
}
