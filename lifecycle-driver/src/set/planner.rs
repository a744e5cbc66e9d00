//! Plans the documents of a set in order, each against what the earlier ones will leave. Makes no writes.

use std::convert::Infallible;

use std::collections::BTreeSet;

use lifecycle_core::{Code, arg};
use sdk_transport::Error;

use super::documents::uses_profile;
use crate::Operation;
use crate::any::{AnyDocument, AnyDriver, AnyPreview, DocumentKind, PlannedProfiles};
use crate::gate::Assessment;
use crate::inventory::forecast::Forecast;
use crate::plan::loss_limit::SetLimit;
use crate::plan::text::format_names;
use crate::pools::{InterruptedWork, RepairOptions, restore_after_failed_plan};
use crate::{Preflight, Problem};

/// A document, and the driver that applies it with its saved plan and its limits.
#[derive(Clone, Debug)]
pub struct SetMember {
    /// The desired state.
    pub document: AnyDocument,
    /// The driver for its back end.
    pub driver: AnyDriver,
}

/// What the documents that have been planned provide to the next one.
pub(super) struct SetPlanner<'a> {
    members: &'a [SetMember],
    forecast: Forecast,
    pub(super) profiles: PlannedProfiles,
    /// The `max_lost` of the call, if there are several documents.
    pub(super) limit: Option<SetLimit>,
}

impl<'a> SetPlanner<'a> {
    pub(super) fn new(members: &'a [SetMember]) -> Self {
        let max_lost = members.iter().find_map(|it| it.driver.limits().max_lost);
        Self {
            members,
            forecast: Forecast::for_documents(members.len()),
            profiles: PlannedProfiles::default(),
            limit: if members.len() > 1 {
                max_lost.map(SetLimit::new)
            } else {
                None
            },
        }
    }

    /// Returns the driver that plans the document at `index`. Call [`Self::finish`] before planning the next one.
    pub(super) fn driver(&self, index: usize) -> AnyDriver {
        let driver = self.profiles.assume(&self.members[index].driver);
        let mut driver = driver.with_forecast(&self.forecast);
        driver.limits_mut().share = self.limit.as_ref().map(|it| it.share_for_planning(index));
        driver
    }

    /// Adds the effects of a document. Returns the machines that it allocates after an earlier document released them.
    pub(super) async fn finish(&mut self, index: usize) -> BTreeSet<String> {
        let SetMember { document, driver } = &self.members[index];
        if document.kind() == DocumentKind::Gateway {
            self.forecast.add_gateway(document.name());
        }
        if self
            .members
            .iter()
            .any(|it| uses_profile(&it.document, document))
        {
            self.profiles.add(driver, document).await;
        }
        self.forecast.commit(document.name())
    }

    /// Plans a document, and counts its losses towards the limit of the set.
    pub(super) async fn assess(&self, index: usize) -> Result<Assessment<AnyPreview>, Error> {
        let document = &self.members[index].document;
        let mut assessed = self.driver(index).assess(document).await?;
        let Assessment { preview, proposal } = &mut assessed;

        let shown = preview.problems_mut().0.iter_mut();
        for blocker in shown
            .chain(&mut proposal.blockers)
            .chain(&mut proposal.waivable)
        {
            self.explain_shortage(blocker).await;
        }

        if let Some(limit) = &self.limit {
            let may_start = proposal.blockers.is_empty();
            let lost = if may_start {
                proposal.effect.count_lost()
            } else {
                0
            };
            limit.record(index, document.name(), lost, proposal.in_use);
        }
        Ok(assessed)
    }

    /// A machine that an earlier document allocates still looks free in MAAS.
    async fn explain_shortage(&self, problem: &mut Problem) {
        let shortages = [Code::Capacity, Code::ContractWouldLoseCapacity].map(Code::as_str);
        if !shortages.contains(&&*problem.code) && !problem.args.has(arg::EXCLUDED_BY) {
            return;
        }
        let resource_pool = problem.args.read(arg::RESOURCE_POOL).unwrap_or_default();
        let allocated = self.forecast.describe_allocations(resource_pool).await;
        *problem = problem
            .clone()
            .with_evidence("already planned", format_names(&allocated));
    }

    /// Returns a warning if the documents together exceed the limit, with the last document that adds to the total.
    fn limit_warning(&self) -> Option<(usize, Problem)> {
        let limit = self.limit.as_ref()?;
        let error = limit.check("applying this plan will fail").err()?;
        let index = limit.documents_with_losses().pop()?;
        Some((index, Problem::from_error(&error).into_warning()))
    }
}

/// Checks each document.
pub async fn check_members(members: &[SetMember]) -> Vec<Result<Preflight, Error>> {
    let mut planner = SetPlanner::new(members);
    let mut checks = Vec::new();
    for (index, SetMember { document, .. }) in members.iter().enumerate() {
        let mut checked = planner.driver(index).check(document).await;
        let problems = checked.iter_mut().flat_map(|it| &mut it.checks);
        let problems = problems.flat_map(|it| &mut it.problems);
        for problem in Vec::from_iter(problems.filter(|it| it.is_error())) {
            planner.explain_shortage(problem).await;
        }

        checks.push(checked.map(|it| it.in_file(&document.file)));
        planner.finish(index).await;
    }
    checks
}

/// Previews each document.
pub async fn preview_members(members: &[SetMember]) -> Vec<Result<AnyPreview, Error>> {
    let mut planner = SetPlanner::new(members);
    let mut previews = Vec::new();
    for (index, member) in members.iter().enumerate() {
        let preview = planner.assess(index).await.map(|assessed| assessed.preview);
        previews.push(preview.map_err(|error| error.in_file(&member.document.file)));
        planner.finish(index).await;
    }

    if let Some((index, warning)) = planner.limit_warning()
        && let Ok(preview) = &mut previews[index]
    {
        preview.problems_mut().1.push(warning);
    }
    previews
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
