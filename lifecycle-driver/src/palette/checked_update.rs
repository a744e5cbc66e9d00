//! What an update would do with a cluster, before anything is sent.

use lifecycle_core::spec::document_path;
use lifecycle_core::{Code, Plan, Request, admit};
use sdk_transport::Error;

use super::planned_update::PlannedUpdate;
use super::updated::UpdatePreview;
use super::{Driver, gateway, turns};
use crate::plan::plan_update;
use crate::problem::{plan_blockers, problems_to_error, refusal_to_error};
use crate::{DocumentRef, Problem};

/// How often a cluster is looked at before it is judged, if the answers come too late.
const LOOKS_BEFORE: u32 = 3;

/// A cluster beside its document, and what an update would do with it.
pub(crate) struct CheckedUpdate {
    pub(crate) planned_update: PlannedUpdate,
    /// What comes before, one after the other: see [`turns`].
    pub(crate) turns: Vec<PlannedUpdate>,
    /// Refused if it cannot be carried out.
    pub(crate) outcome: Result<UpdatePreview, Error>,
}

impl CheckedUpdate {
    /// The cluster beside what it is to be after a turn, the last of which is the document itself.
    pub(crate) fn into_turn(self, turn: usize) -> PlannedUpdate {
        let mut turns = self.turns.into_iter();
        turns.nth(turn).unwrap_or(self.planned_update)
    }
}

impl Driver {
    /// The cluster as it is and what an update would do; looks again if the answers took so long that they are too old by now.
    pub(crate) async fn check_update(
        &self,
        written: DocumentRef<'_>,
        uid: &str,
    ) -> Result<CheckedUpdate, Error> {
        let stale = Code::StaleInput.as_str();
        let document = written.document;
        let mut looks = 1;
        loop {
            // On the heap, as what is carried out: not everybody's stack has room for it.
            let found = Box::pin(self.found(document, uid)).await?;
            let again = (!document.update_order.is_empty()).then(|| found.clone());
            let planned_update = self.beside(found, document);
            let outcome = self.judge_update(&planned_update, written);
            if looks < LOOKS_BEFORE && matches!(&outcome, Err(error) if error.code() == stale) {
                looks += 1;
                continue;
            }
            let turns = turns::before(document, &planned_update.changes).into_iter();
            let turns = again.map_or_else(Vec::new, |found| {
                let turns = turns.map(|turn| self.beside(found.clone(), &turn));
                turns.collect()
            });
            return Ok(CheckedUpdate {
                planned_update,
                turns,
                outcome,
            });
        }
    }

    fn judge_update(
        &self,
        planned_update: &PlannedUpdate,
        written: DocumentRef<'_>,
    ) -> Result<UpdatePreview, Error> {
        let located = |mut problem: Problem| {
            if gateway::is_gateway(written.document) {
                gateway::place(&mut problem);
            }
            written.locate(problem)
        };
        let problems = planned_update.changes.problems.iter().cloned();
        let (errors, mut warnings): (Vec<Problem>, Vec<Problem>) =
            problems.map(located).partition(Problem::is_error);
        if !errors.is_empty() {
            return Err(problems_to_error(&errors));
        }
        if planned_update.is_being_created() && !planned_update.changes.steps.is_empty() {
            // The engine corrects a cluster that is being created; Palette does not.
            let message = format!("Palette is still creating {}", planned_update.present.name);
            return Err(
                Error::refused(Code::UpdateWhileProvisioning.as_str(), message)
                    .with_hint("wait until it runs, or abort it and create it as it should be"),
            );
        }
        let request = Request::update(planned_update.target.clone());
        let admission = admit(&request, &planned_update.world).map_err(refusal_to_error)?;
        warnings.extend(admission.warnings.into_iter().map(|mut finding| {
            finding.path = document_path(&finding.path);
            located(finding.into())
        }));
        Ok(UpdatePreview {
            changes: planned_update.changes.list(),
            needs_approval: false,
            warnings,
            plan: plan_update(&planned_update.world, planned_update.target.clone()),
        })
    }
}

/// Nothing, or why the plan can never end by itself.
pub(super) fn unblocked(plan: &Plan) -> Result<(), Error> {
    let blockers = plan_blockers(plan);
    if blockers.is_empty() {
        return Ok(());
    }
    Err(problems_to_error(&blockers).with_hint(
        "nothing was changed; remove the cause, or begin with `despite_blockers` and let Palette wait",
    ))
}
