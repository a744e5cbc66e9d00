//! [`PlannedSet`]: the plans of all documents, from which the previews, the estimate and the verdict follow.

use std::collections::BTreeSet;
use std::sync::Arc;

use lifecycle_core::{Erase, Timings};
use maas_client::region_may_erase;
use sdk_transport::Error;

use super::documents::{label_documents, list_dependencies};
use super::footprints::PlannedMember;
use super::planner::{SetMember, SetPlanner, assess_members};
use super::schedule::{Footprint, RunEstimate, ScheduleOptions};
use super::shared_clusters::{Drainer, lock_drained_clusters};
use super::shortages::Scarcity;
use super::survey::Surveyor;
use super::verdict::refuse_all;
use crate::Problem;
use crate::any::{AnyDriver, AnyPreview};
use crate::gate::{Assessment, Effect};
use crate::inventory::forecast::Forecast;
use crate::inventory::region_erasure::expected_erasure;
use crate::plan::text::outcome_so_far;
use crate::progress::count_planned_replacements;

/// The plans of the documents of a set. It holds cached responses, so drop it when the run starts.
pub struct PlannedSet {
    planner: SetPlanner,
    assessments: Vec<Result<Assessment<AnyPreview>, Error>>,
}

/// Plans each document, and counts its losses towards the limit of the set.
pub async fn plan_members(members: &[SetMember]) -> PlannedSet {
    let (planner, assessments) = assess_members(members).await;
    PlannedSet {
        planner,
        assessments,
    }
}

impl std::fmt::Debug for PlannedSet {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("PlannedSet").finish_non_exhaustive()
    }
}

/// A document that has passed the verdict.
pub(super) struct AdmittedMember {
    /// Its driver has its share of the limit.
    pub(super) member: SetMember,
    pub(super) footprint: Footprint,
    pub(super) replacements: Option<u32>,
    /// The shortage of machines that its plan has shown.
    pub(super) scarcity: Scarcity,
    /// The MAAS users whose released machines it may wait for.
    pub(super) owners: BTreeSet<String>,
}

impl PlannedSet {
    /// Returns the preview of each document.
    #[must_use]
    pub fn into_previews(self) -> Vec<Result<AnyPreview, Error>> {
        self.split().0
    }

    /// Returns the previews, and the plans again unless one of them is an error.
    pub(super) fn split(self) -> (Vec<Result<AnyPreview, Error>>, Option<Self>) {
        let warning = self.limit_warning();
        let mut previews = Vec::new();
        let mut assessments = Vec::new();
        for assessed in self.assessments {
            previews.push(assessed.map(|assessed| {
                let preview = assessed.preview.clone();
                assessments.push(Ok(assessed));
                preview
            }));
        }

        if let Some((index, warning)) = warning
            && let Ok(preview) = &mut previews[index]
        {
            preview.problems_mut().1.push(warning);
        }
        let is_complete = assessments.len() == previews.len();
        (
            previews,
            is_complete.then(|| Self {
                planner: self.planner,
                assessments,
            }),
        )
    }

    /// Returns what the document at `index` would do, if it could be planned.
    pub(super) fn opening_plan(&self, index: usize) -> Option<Arc<Effect>> {
        let proposal = &self.assessments[index].as_ref().ok()?.proposal;
        Some(Arc::new(proposal.effect.clone()))
    }

    /// Returns a warning if the documents together exceed the limit, with the last document that adds to the total.
    fn limit_warning(&self) -> Option<(usize, Problem)> {
        let limit = self.planner.limit.as_ref()?;
        let error = limit.check("applying this plan will fail").err()?;
        let index = limit.documents_with_losses().pop()?;
        Some((index, Problem::from_error(&error).into_warning()))
    }

    /// Estimates the time of the run. Returns `None` if that is the sum of the documents' times, or they cannot run.
    pub async fn estimate(&self, options: ScheduleOptions) -> Option<RunEstimate> {
        let planned = self.planned_members()?;
        if planned.len() < 2
            || planned
                .iter()
                .any(|planned| !planned.assessment.preview.feasible())
        {
            return None;
        }

        // The plan of machine pools includes their last erasure.
        let releases_nodes = |planned: &PlannedMember<'_>| planned.is_cluster() && planned.drains();
        let releasing = planned
            .iter()
            .position(releases_nodes)
            .map(|index| self.planner.driver(index));
        let erase = match releasing.as_ref().and_then(|driver| driver.maas()) {
            Some(maas) => expected_erasure(maas).await,
            None => Erase::None,
        };
        let is_plain = options == ScheduleOptions::default() && erase == Erase::None;
        if is_plain && !planned.iter().any(|planned| planned.may_need_canary()) {
            return None;
        }

        let mut footprints = self.footprints(&planned).await;
        for (footprint, _) in footprints
            .iter_mut()
            .zip(&planned)
            .filter(|(_, planned)| releases_nodes(planned))
        {
            let sizes = footprint
                .leaving
                .iter()
                .map(|machine| machine.disk_gb.iter().sum::<u32>());
            let time = Timings::default().erase(erase, sizes.max().unwrap_or(0));
            footprint.erasure_s = [time.p50_s, time.p90_s];
        }

        // As in a run, nothing counts as free if MAAS cannot be read.
        let capacity = match Surveyor::new(&self.planner.members, &footprints) {
            Some(mut surveyor) => surveyor.survey(&[]).await.unwrap_or_default(),
            None => Default::default(),
        };
        let estimate = RunEstimate::new(&footprints, options, &capacity);
        (!is_plain || !estimate.canaries.is_empty()).then_some(estimate)
    }

    fn planned_members(&self) -> Option<Vec<PlannedMember<'_>>> {
        let pairs = self.planner.members.iter().zip(&self.assessments);
        let planned = pairs.map(|(member, assessed)| {
            let assessment = assessed.as_ref().ok()?;
            Some(PlannedMember { member, assessment })
        });
        planned.collect()
    }

    async fn footprints(&self, planned: &[PlannedMember<'_>]) -> Vec<Footprint> {
        let documents = planned.iter().map(|planned| &planned.member.document);
        let labels = label_documents(documents.clone()).into_iter();
        let labels = labels.zip(list_dependencies(documents));

        let mut footprints = Vec::new();
        for (index, (own, (name, dependencies))) in planned.iter().zip(labels).enumerate() {
            footprints.push(Footprint {
                name,
                dependencies,
                ..read_footprint(*own, &self.planner.driver(index), &self.planner.forecast).await
            });
        }

        let draining = planned
            .iter()
            .enumerate()
            .filter(|(_, planned)| planned.drains());
        let drainers = draining.map(|(index, planned)| {
            let SetMember { document, driver } = planned.member;
            Drainer {
                index,
                name: document.name(),
                kind: document.kind(),
                document: Some(document),
                driver,
            }
        });
        lock_drained_clusters(&mut footprints, &drainers.collect::<Vec<_>>()).await;
        footprints
    }

    /// Asks the gate about each document, and gives each its share of the limit.
    ///
    /// # Errors
    /// One error for each document, if any of them would not start.
    pub(super) async fn judge(mut self) -> Result<Vec<AdmittedMember>, Vec<Error>> {
        for index in 0..self.assessments.len() {
            self.planner.members[index].driver.limits_mut().opening_plan = self.opening_plan(index);
        }

        let footprints = match self.planned_members() {
            Some(planned) => self.footprints(&planned).await,
            None => Vec::new(),
        };
        let mut owners = BTreeSet::new();
        if let Some(index) = footprints
            .iter()
            .position(|footprint| !footprint.needs.is_empty())
            && let Some(maas) = self.planner.driver(index).maas()
        {
            owners = self.planner.forecast.owners(maas).await.unwrap_or_default();
        }
        let Self {
            planner,
            assessments,
        } = self;

        let mut previews = Vec::new();
        let mut refusals = Vec::new();
        for (index, assessed) in assessments.into_iter().enumerate() {
            let driver = planner.driver(index);
            let admitted = assessed.and_then(|assessed| {
                previews.push(assessed.preview);
                let admitted = assessed.proposal.admit(driver.limits(), driver.consent());
                admitted.map_err(|error| error.in_file(&planner.members[index].document.file))
            });
            refusals.push(admitted.err());
        }

        if let Some(limit) = &planner.limit {
            for index in limit.documents_with_losses() {
                let exceeded = limit.check(outcome_so_far()).err();
                refusals[index] = refusals[index].take().or(exceeded);
            }
        }
        let names: Vec<&str> = planner
            .members
            .iter()
            .map(|member| member.document.name())
            .collect();
        refuse_all(&names, refusals, "applied")?;

        let members = planner
            .members
            .into_iter()
            .zip(footprints)
            .zip(previews)
            .enumerate();
        let admitted = members.map(|(index, ((mut member, footprint), preview))| {
            planner.profiles.reveal_values(&mut member.driver);
            member.driver.limits_mut().share = planner
                .limit
                .as_ref()
                .map(|limit| limit.share_for_run(index));
            AdmittedMember {
                member,
                footprint,
                replacements: preview.agreement().map(count_planned_replacements),
                scarcity: Scarcity::of_preview(&preview),
                owners: owners.clone(),
            }
        });
        Ok(admitted.collect())
    }
}

/// A machine that cannot be read counts as one that does not return, and an unknown region as one that erases disks.
pub(super) async fn read_footprint(
    planned: PlannedMember<'_>,
    driver: &AnyDriver,
    forecast: &Forecast,
) -> Footprint {
    let Some(maas) = driver.maas() else {
        // The free machines and addresses are unknown, so they delay no document.
        return Footprint {
            needs: Vec::new(),
            addresses: Default::default(),
            ..planned.to_footprint(&[], false)
        };
    };
    let departing = planned.departing_machines();
    let machines = forecast
        .find_machines(maas, &departing)
        .await
        .unwrap_or_default();

    let replaces = !departing.is_empty() && planned.allocates();
    let region_erases = replaces && region_may_erase(maas).await.unwrap_or(true);
    planned.to_footprint(&machines, region_erases)
}
