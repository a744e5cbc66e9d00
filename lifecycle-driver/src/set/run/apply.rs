//! Applies a set: plans it, has it reviewed, gives the verdict and runs the documents.

use std::collections::BTreeSet;

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use sdk_transport::Error;

use super::RunObserver;
use super::erasure::after_erasure;
use super::runner::{DocumentResult, Work, limit_planning, run_documents};
use crate::any::{AnyOutcome, AnyPreview};
use crate::inventory::cache::MachineListCache;
use crate::inventory::forecast::Forecast;
use crate::set::documents::{label_documents, uses_profile};
use crate::set::footprints::PlannedMember;
use crate::set::planned_set::{AdmittedMember, PlannedSet, plan_members, read_footprint};
use crate::set::planner::SetMember;
use crate::set::schedule::{Footprint, RunEstimate, Schedule, ScheduleOptions};
use crate::set::shortages::Scarcity;
use crate::set::survey::Surveyor;
use crate::{Operation, SavedPlan, WatchOptions};

/// Shows the plans of a run, and decides whether it starts.
#[async_trait]
pub trait ApplyReviewer: RunObserver {
    /// The reason why a run does not start.
    type Exit;

    /// Gets the preview of each document, and the estimate of a concurrent run.
    ///
    /// # Errors
    /// The run must not start.
    async fn review(
        &mut self,
        previews: Vec<Result<AnyPreview, Error>>,
        estimate: Option<RunEstimate>,
    ) -> Result<ApplyApproval, Self::Exit>;
}

/// The result of a review.
#[derive(Clone, Debug)]
pub enum ApplyApproval {
    /// Nobody was asked, so the plans are still current.
    Automatic,
    /// The user has approved the plans, including the replacement of nodes. The run must not exceed them.
    Confirmed {
        /// The plan of each document, if it is feasible.
        plans: Vec<Option<SavedPlan>>,
        /// Whether the user was asked about replacing nodes.
        approves_repave: bool,
    },
}

/// A run that applies documents.
#[derive(Clone, Debug)]
pub struct ApplyRun {
    /// The documents in order, each with its driver.
    pub members: Vec<SetMember>,
    /// How the documents share the run.
    pub schedule: ScheduleOptions,
}

impl ApplyRun {
    /// Has the plans reviewed, and then applies the documents. Returns the result of each.
    ///
    /// # Errors
    /// Those of the reviewer.
    pub async fn review_and_run<R: ApplyReviewer>(
        mut self,
        reviewer: &mut R,
    ) -> Result<Vec<Result<AnyOutcome, Error>>, R::Exit> {
        self.bind_options();
        let planned = self.plan().await;
        let estimate = planned.estimate(self.schedule).await;
        let (previews, mut planned) = planned.split();

        if let ApplyApproval::Confirmed {
            plans,
            approves_repave,
        } = reviewer.review(previews, estimate).await?
        {
            for (member, plan) in self.members.iter_mut().zip(plans) {
                member.driver = member.driver.clone().with_limits(plan.as_ref(), None);
                member.driver.run_mut().consent.approves_repave |= approves_repave;
            }
            planned = None;
        }
        Ok(self.judge_and_run(planned, reviewer).await)
    }

    /// Applies the documents without a review. Returns the result of each.
    pub(crate) async fn run(mut self, observer: &mut dyn RunObserver) -> Vec<DocumentResult> {
        self.bind_options();
        self.judge_and_run(None, observer).await
    }

    /// Gives every driver the options of the run. A plan keeps its own copies of the drivers, so this comes first.
    fn bind_options(&mut self) {
        for member in &mut self.members {
            let limits = member.driver.limits_mut();
            limits.fails_fast |= self.schedule.fail_fast;
            limits.versions.enable();
        }
    }

    fn plan(&self) -> BoxFuture<'_, PlannedSet> {
        Box::pin(limit_planning(
            self.members.first().map(|member| &member.driver),
            plan_members(&self.members),
        ))
    }

    fn judge_and_run(
        self,
        planned: Option<PlannedSet>,
        observer: &mut dyn RunObserver,
    ) -> BoxFuture<'_, Vec<DocumentResult>> {
        Box::pin(async move {
            let mut members = match self.judge(planned).await {
                Ok(members) => members,
                Err(refusals) => return self.restore(refusals, observer).await,
            };
            let Some(first) = self.members.first() else {
                return Vec::new();
            };

            let clock = first.driver.clock();
            let footprints: Vec<Footprint> = members
                .iter()
                .map(|admitted| admitted.footprint.clone())
                .collect();
            let schedule = Schedule::new(footprints.clone(), self.schedule);
            let cache = (members.len() > 1).then(MachineListCache::enabled);
            for (index, admitted) in members.iter_mut().enumerate() {
                if let Some(cache) = &cache {
                    admitted.member.driver.share_machine_lists(cache);
                }
                admitted.member.driver.limits_mut().is_canary = schedule.is_canary(index);
            }

            let surveyor = Surveyor::new(&self.members, &footprints);
            let work = Applying {
                run: &self,
                members,
            };
            run_documents(&work, footprints, self.schedule, surveyor, clock, observer).await
        })
    }

    async fn judge(&self, planned: Option<PlannedSet>) -> Result<Vec<AdmittedMember>, Vec<Error>> {
        // The operation of a single document asks the gate itself.
        if let [member] = &*self.members {
            let mut bound = member.clone();
            bound.driver.limits_mut().opening_plan =
                planned.and_then(|planned| planned.opening_plan(0));
            return Ok(vec![AdmittedMember {
                member: bound,
                footprint: Footprint {
                    name: member.document.name().to_owned(),
                    ..Footprint::default()
                },
                replacements: None,
                scarcity: Scarcity::default(),
                owners: BTreeSet::new(),
            }]);
        }

        let planned = match planned {
            Some(planned) => planned,
            None => self.plan().await,
        };
        let driver = self.members.first().map(|member| &member.driver);
        limit_planning(driver, planned.judge()).await
    }

    /// Ends the interrupted steps of the machine pools in a set that was refused.
    async fn restore(
        &self,
        refusals: Vec<Error>,
        observer: &mut dyn RunObserver,
    ) -> Vec<DocumentResult> {
        let labels = label_documents(self.members.iter().map(|member| &member.document));
        let mut results = Vec::new();
        for (index, (member, refusal)) in self.members.iter().zip(refusals).enumerate() {
            let restored = async {
                let mut operation = member.restore_after_failed_plan(refusal)?;
                while let Some(mut event) = operation.next().await {
                    event.document = Some(labels[index].clone());
                    observer.report(index, event).await;
                }
                operation.finish().await
            };
            let Err(error) = restored.await;
            results.push(Err(error));
        }
        results
    }
}

struct Applying<'a> {
    run: &'a ApplyRun,
    members: Vec<AdmittedMember>,
}

impl Applying<'_> {
    /// Without its new profile version, a cluster could get another version than the plan showed.
    fn check_profiles_applied(
        &self,
        member: &SetMember,
        results: &[Option<DocumentResult>],
    ) -> Result<(), Error> {
        let ended = self.run.members.iter().zip(results);
        let failed = ended.filter(|(_, result)| matches!(result, Some(Err(_))));
        let mut failed = failed.map(|(other, _)| &other.document);
        let Some(profile) = failed.find(|other| uses_profile(&member.document, other)) else {
            return Ok(());
        };

        let message = format!(
            "\"{}\" was not applied, because cluster profile \"{}\" failed",
            member.document.name(),
            profile.name()
        );
        Err(Error::invalid_input(message)
            .with_hint("fix that error, and apply the documents again"))
    }
}

impl Work for Applying<'_> {
    fn verb(&self) -> &'static str {
        "applied"
    }

    fn start(
        &self,
        index: usize,
        results: &[Option<DocumentResult>],
    ) -> Result<Operation<AnyOutcome>, Error> {
        let admitted = &self.members[index];
        let SetMember { document, driver } = &admitted.member;
        self.check_profiles_applied(&admitted.member, results)?;

        let operation = driver.start_document(document)?;
        Ok(after_erasure(admitted, operation))
    }

    fn count_replacements(&self, index: usize) -> Option<u32> {
        self.members[index].replacements
    }

    fn replan(&self, index: usize) -> BoxFuture<'_, Option<Footprint>> {
        Box::pin(async move {
            let member = &self.members[index].member;
            let forecast = Forecast::enabled();
            let driver = member.driver.clone().with_forecast(&forecast);
            let assessment = &driver.assess(&member.document).await.ok()?;
            Some(read_footprint(PlannedMember { member, assessment }, &driver, &forecast).await)
        })
    }

    fn watch(&self, index: usize) -> &WatchOptions {
        self.members[index].member.driver.watch_options()
    }

    fn file(&self, index: usize) -> Option<&str> {
        Some(&self.members[index].member.document.file)
    }
}
