//! Plans the documents of a set in order, each against what the earlier ones will leave. Makes no writes.

use std::collections::BTreeSet;
use std::convert::Infallible;

use futures_util::future::join_all;
use sdk_transport::Error;

use super::documents::{pools_of, uses_profile};
use super::shortages::{
    LateRelease, Scarcity, awaited_release_warning, is_shortage, name_earlier_allocations,
    name_fitting, name_later_releases,
};
use crate::any::{AnyDocument, AnyDriver, AnyPreview, DocumentKind, PlannedProfiles};
use crate::gate::Assessment;
use crate::inventory::forecast::Forecast;
use crate::plan::loss_limit::{LossLimit, SetLimit};
use crate::pools::{InterruptedWork, RepairOptions, restore_after_failed_plan};
use crate::{Operation, Preflight, Problem};

/// The number of documents that are planned at once. The clients still keep to their rate limits.
const MAX_AT_ONCE: usize = 16;

/// A document, and the driver that applies it with its saved plan and its limits.
#[derive(Clone, Debug)]
pub struct SetMember {
    /// The desired state.
    pub document: AnyDocument,
    /// The driver for its back end.
    pub driver: AnyDriver,
}

/// The result of planning or checking one document.
trait Findings {
    fn scarcity(&self) -> Scarcity;
    /// Returns the errors about missing machines, in every place that has them.
    fn shortages_mut(&mut self) -> Vec<&mut Problem>;
    fn warn(&mut self, warning: Problem);
}

impl Findings for Assessment<AnyPreview> {
    fn scarcity(&self) -> Scarcity {
        Scarcity::of_preview(&self.preview)
    }

    fn shortages_mut(&mut self) -> Vec<&mut Problem> {
        let shown = self.preview.problems_mut().0.iter_mut();
        let blockers = shown
            .chain(&mut self.proposal.blockers)
            .chain(&mut self.proposal.waivable);
        blockers.filter(|problem| is_shortage(problem)).collect()
    }

    fn warn(&mut self, warning: Problem) {
        self.preview.problems_mut().1.push(warning);
    }
}

impl Findings for Preflight {
    fn scarcity(&self) -> Scarcity {
        Scarcity::of_preflight(self)
    }

    fn shortages_mut(&mut self) -> Vec<&mut Problem> {
        let problems = self.checks.iter_mut().flat_map(|check| &mut check.problems);
        problems
            .filter(|problem| problem.is_error() && is_shortage(problem))
            .collect()
    }

    fn warn(&mut self, warning: Problem) {
        if let Some(check) = self.checks.last_mut() {
            check.problems.push(warning);
        }
    }
}

/// What the documents that have been planned provide to the next one.
pub(super) struct SetPlanner {
    pub(super) members: Vec<SetMember>,
    pub(super) forecast: Forecast,
    pub(super) profiles: PlannedProfiles,
    /// The `max_lost` of the call, or of the driver for machine pools, if there are several documents.
    pub(super) limit: Option<SetLimit>,
    /// The system IDs of the machines that each planned document frees.
    released: Vec<BTreeSet<String>>,
}

impl SetPlanner {
    fn new(members: &[SetMember]) -> Self {
        let max_lost = members
            .iter()
            .find_map(|member| member.driver.limits().max_lost);
        Self {
            members: members.to_vec(),
            forecast: Forecast::for_documents(members.len()),
            profiles: PlannedProfiles::default(),
            limit: max_lost.filter(|_| members.len() > 1).map(SetLimit::new),
            released: Vec::new(),
        }
    }

    /// Returns the driver that plans the document at `index`.
    pub(super) fn driver(&self, index: usize) -> AnyDriver {
        self.driver_with(index, &self.forecast)
    }

    fn driver_with(&self, index: usize, forecast: &Forecast) -> AnyDriver {
        let driver = self.profiles.assume(&self.members[index].driver);
        let mut driver = driver.with_forecast(forecast);
        driver.limits_mut().share = self
            .limit
            .as_ref()
            .map(|limit| limit.share_for_planning(index));
        driver
    }

    /// Calls `plan` for each document, against the effects of the earlier ones.
    ///
    /// Most documents of a fleet change nothing, so several are planned at once. The plans that follow one with an effect
    /// are made again.
    async fn plan_all<T: Findings, F: Future<Output = Result<T, Error>>>(
        &mut self,
        plan: impl Fn(AnyDriver, AnyDocument) -> F,
    ) -> Vec<Result<T, Error>> {
        let mut results = Vec::new();
        let mut at_once = MAX_AT_ONCE;
        while results.len() < self.members.len() {
            let drafts = self.next_drafts(results.len(), at_once);
            let plan_draft = |planner: &Self, (index, draft): &(usize, Forecast)| {
                plan(
                    planner.driver_with(*index, draft),
                    planner.members[*index].document.clone(),
                )
            };
            let firsts = drafts.iter().map(|draft| Box::pin(plan_draft(self, draft)));
            let firsts = join_all(firsts.collect::<Vec<_>>()).await;

            // After an effect, the next batches start small, so that at most half of all plans are wasted.
            at_once = MAX_AT_ONCE.min(2 * at_once);
            for (draft, first) in drafts.iter().zip(firsts) {
                let mut result = self
                    .await_releases(draft, first, || plan_draft(self, draft))
                    .await;
                if let Ok(findings) = &mut result {
                    for shortage in findings.shortages_mut() {
                        name_earlier_allocations(shortage, &self.forecast).await;
                    }
                }
                results.push(result);

                if self.finish(draft).await {
                    at_once = 1;
                    break;
                }
            }
        }

        for (index, result) in results.iter_mut().enumerate() {
            if let Ok(findings) = result {
                self.explain_order(index, findings).await;
            }
        }
        results
    }

    /// Returns the next documents to plan at once, each with its own forecast. A later kind can depend on an earlier one.
    fn next_drafts(&self, start: usize, at_once: usize) -> Vec<(usize, Forecast)> {
        let kind = self.members[start].document.kind();
        let members = self.members.iter().enumerate().skip(start).take(at_once);
        let members = members.take_while(|(_, member)| member.document.kind() == kind);
        members
            .map(|(index, _)| (index, self.forecast.draft()))
            .collect()
    }

    /// Counts the machines that MAAS is still releasing as free, if the document is short without them. An interrupted
    /// run leaves such machines.
    async fn await_releases<T: Findings, F: Future<Output = Result<T, Error>>>(
        &self,
        &(index, ref forecast): &(usize, Forecast),
        first: Result<T, Error>,
        plan: impl Fn() -> F,
    ) -> Result<T, Error> {
        let first = first?;
        if first.scarcity() == Scarcity::default() {
            return Ok(first);
        }
        let pools = pools_of(&self.members[index].document);
        let driver = self.driver(index);
        let Some(maas) = driver.maas() else {
            return Ok(first);
        };
        let releasing = forecast.releasing_machines(maas).await;
        let mut awaited = releasing.unwrap_or_default();
        awaited.retain(|machine| pools.iter().any(|pool| machine.fits(pool)));
        if awaited.is_empty() {
            return Ok(first);
        }

        let moves = forecast.await_releases(
            awaited
                .iter()
                .map(|machine| machine.system_id.clone())
                .collect(),
        );
        match plan().await {
            Ok(mut second) if second.scarcity() < first.scarcity() => {
                second.warn(awaited_release_warning(&name_fitting(&awaited, &pools)));
                Ok(second)
            }
            _ => {
                forecast.restore(moves);
                Ok(first)
            }
        }
    }

    /// Adds the effects of a document. Returns whether they can change the plan of a later document of its kind.
    async fn finish(&mut self, (index, draft): &(usize, Forecast)) -> bool {
        let mut has_effect = draft.moves_machines();
        let SetMember { document, driver } = &self.members[*index];
        if document.kind() == DocumentKind::Gateway {
            self.forecast.add_gateway(document.name());
        }
        let mut members = self.members.iter();
        if document.is_profile() && members.any(|member| uses_profile(&member.document, document)) {
            let driver = driver.clone().with_forecast(&self.forecast);
            has_effect |= self.profiles.add(&driver, document).await;
        }
        self.released.push(draft.commit(document.name()));
        has_effect
    }

    /// Names the later documents that free the machines which the document at `index` lacks.
    async fn explain_order(&self, index: usize, findings: &mut impl Findings) {
        if findings.shortages_mut().is_empty() {
            return;
        }

        let mut releases = Vec::new();
        for (later, system_ids) in self.members.iter().zip(&self.released).skip(index + 1) {
            let Some(maas) = later.driver.maas() else {
                continue;
            };
            let machines = self.forecast.find_machines(maas, system_ids).await;
            releases.push(LateRelease {
                document: later.document.heading(),
                machines: machines.unwrap_or_default(),
            });
        }

        let pools = pools_of(&self.members[index].document);
        for shortage in findings.shortages_mut() {
            name_later_releases(shortage, &pools, &releases);
        }
    }
}

/// Checks each document.
pub async fn check_members(members: &[SetMember]) -> Vec<Result<Preflight, Error>> {
    let check = |driver: AnyDriver, document: AnyDocument| async move {
        Ok(driver.check(&document).await?.in_file(&document.file))
    };
    SetPlanner::new(members).plan_all(check).await
}

/// Assesses each document, and records its losses in the limit of the set.
pub(super) async fn assess_members(
    members: &[SetMember],
) -> (SetPlanner, Vec<Result<Assessment<AnyPreview>, Error>>) {
    let mut planner = SetPlanner::new(members);
    let assess = |driver: AnyDriver, document: AnyDocument| async move {
        let assessed = driver.assess(&document).await;
        assessed.map_err(|error| error.in_file(&document.file))
    };
    let assessments = planner.plan_all(assess).await;

    for (index, (member, assessed)) in members.iter().zip(&assessments).enumerate() {
        if let Ok(Assessment { proposal, .. }) = assessed
            && let Some(LossLimit::Set(share)) = planner
                .driver(index)
                .limits()
                .effective_max_lost(proposal.max_lost)
        {
            let may_start = proposal.blockers.is_empty();
            let lost = if may_start {
                proposal.effect.count_lost()
            } else {
                0
            };
            share.record(member.document.name(), lost, proposal.in_use);
        }
    }
    (planner, assessments)
}

impl SetMember {
    /// Calls [`restore_after_failed_plan`] for an `apply` of machine pools.
    ///
    /// # Errors
    /// `error`, if there is nothing to restore.
    pub fn restore_after_failed_plan(&self, error: Error) -> Result<Operation<Infallible>, Error> {
        match (
            &self.driver,
            self.driver
                .servers(self.document.name(), Some(&self.document)),
        ) {
            (AnyDriver::Pools(_), Ok(targets)) => restore_after_failed_plan(
                &targets,
                InterruptedWork::Repair(RepairOptions::new()),
                error,
            ),
            _ => Err(error),
        }
    }
}
