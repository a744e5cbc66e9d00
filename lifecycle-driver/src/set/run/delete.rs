//! Deletes several resources: plans the deletions, has them reviewed, gives the verdict and runs them.

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use sdk_transport::Error;

use super::RunObserver;
use super::runner::{DocumentResult, Work, limit_planning, run_documents};
use crate::any::{AnyOutcome, DocumentKind};
use crate::gate::Effect;
use crate::set::deletion::{
    DeletionTarget, PlannedDeletions, is_gone, plan_deletions, refuse_blocked_deletions,
};
use crate::set::documents::label_resources;
use crate::set::schedule::{Footprint, Lock, ScheduleOptions};
use crate::set::shared_clusters::{Drainer, lock_drained_clusters};
use crate::{DeletionPreview, Operation, SavedPlan, WatchOptions};

/// Shows the plans of a deletion, and decides whether it starts.
#[async_trait]
pub trait DeletionReviewer: RunObserver {
    /// The reason why a deletion does not start.
    type Exit;

    /// Gets the preview of each target, and returns for each whether it is to be deleted. The positions that the
    /// observer gets count only those.
    ///
    /// # Errors
    /// The deletion must not start.
    async fn select(
        &mut self,
        targets: &[DeletionTarget],
        previews: &[Result<DeletionPreview, Error>],
    ) -> Result<Vec<bool>, Self::Exit>;

    /// Called if no selected target is blocked.
    ///
    /// # Errors
    /// The deletion must not start.
    async fn approve(
        &mut self,
        selected: &[DeletionTarget],
    ) -> Result<DeletionApproval, Self::Exit>;
}

/// The result of a review.
#[derive(Clone, Debug)]
pub enum DeletionApproval {
    /// Nobody was asked, so the plans are still current.
    Automatic,
    /// The saved plan of each selected target, which its deletion must not exceed.
    Saved(Vec<SavedPlan>),
    /// The user has approved the plans, and the deletions must not exceed them.
    Confirmed,
}

/// A run that deletes resources.
#[derive(Clone, Debug)]
pub struct DeletionRun {
    /// The resources, in the order of deletion.
    pub targets: Vec<DeletionTarget>,
    /// The reason for force deleting Palette clusters. Such a deletion follows no plan.
    pub force: Option<String>,
    /// Whether the reviewer gets previews. Only a forced deletion can do without.
    pub has_previews: bool,
    /// How the deletions share the run.
    pub schedule: ScheduleOptions,
}

impl DeletionRun {
    /// Has the plans reviewed, and then deletes the selected targets. Returns each of them with its result.
    ///
    /// # Errors
    /// Those of the reviewer.
    pub async fn review_and_run<R: DeletionReviewer>(
        mut self,
        reviewer: &mut R,
    ) -> Result<Vec<(DeletionTarget, Result<AnyOutcome, Error>)>, R::Exit> {
        let is_single = self.targets.len() == 1;
        let mut planned = PlannedDeletions::default();
        if self.has_previews {
            planned = self.plan().await;
        }
        let selection = reviewer.select(&self.targets, &planned.previews).await?;
        self.keep_selected(&mut planned, &selection);

        let is_blocked = |preview: &Result<DeletionPreview, Error>| {
            !preview.as_ref().is_ok_and(DeletionPreview::feasible)
        };
        let has_blocker = !is_single && planned.previews.iter().any(is_blocked);
        if self.force.is_none() && (has_blocker || self.needs_maas(&planned)) {
            if let Err(refusals) = refuse_blocked_deletions(&self.targets, planned.previews) {
                return Ok(self
                    .targets
                    .into_iter()
                    .zip(refusals.into_iter().map(Err))
                    .collect());
            }
            planned = self.plan().await;
        }

        let approval = reviewer.approve(&self.targets).await?;
        let results = self.judge_and_run(planned, approval, reviewer).await;
        Ok(self.targets.into_iter().zip(results).collect())
    }

    /// Returns whether the gate will refuse a deletion for lack of MAAS, so that a prompt would be in vain.
    fn needs_maas(&self, planned: &PlannedDeletions) -> bool {
        self.targets
            .iter()
            .zip(&planned.previews)
            .any(|(target, preview)| {
                let is_accepted = target.driver.limits().accepts_unknown_maas;
                saved_plan(preview).is_some_and(|plan| {
                    Effect::new(plan.decode())
                        .check_unknown_maas(is_accepted)
                        .is_err()
                })
            })
    }

    fn plan(&self) -> BoxFuture<'_, PlannedDeletions> {
        Box::pin(limit_planning(
            self.targets.first().map(|target| &target.driver),
            plan_deletions(&self.targets),
        ))
    }

    fn keep_selected(&mut self, planned: &mut PlannedDeletions, selection: &[bool]) {
        fn retain<T>(items: &mut Vec<T>, selection: &[bool]) {
            let mut selection = selection.iter();
            items.retain(|_| selection.next() == Some(&true));
        }
        retain(&mut self.targets, selection);
        retain(&mut planned.previews, selection);
        retain(&mut planned.dependencies, selection);

        let new_position = |old: &usize| {
            selection[..*old]
                .iter()
                .filter(|is_selected| **is_selected)
                .count()
        };
        for dependencies in &mut planned.dependencies {
            let selected = dependencies.iter().filter(|old| selection[**old]);
            *dependencies = selected.map(new_position).collect();
        }
    }

    fn judge_and_run<'a>(
        &'a mut self,
        mut planned: PlannedDeletions,
        approval: DeletionApproval,
        observer: &'a mut dyn RunObserver,
    ) -> BoxFuture<'a, Vec<DocumentResult>> {
        Box::pin(async move {
            // The operation of a single target asks the gate itself.
            let has_verdict = self.force.is_none() && self.targets.len() > 1;
            match approval {
                DeletionApproval::Saved(plans) => self.bind(plans.iter().map(Some)),
                DeletionApproval::Confirmed if self.force.is_none() => {
                    self.bind(planned.previews.iter().map(saved_plan));
                    if has_verdict {
                        planned = self.plan().await;
                    }
                }
                DeletionApproval::Confirmed | DeletionApproval::Automatic => {}
            }

            let footprints = limit_planning(
                self.targets.first().map(|target| &target.driver),
                self.footprints(&planned),
            )
            .await;
            if has_verdict
                && let Err(refusals) = refuse_blocked_deletions(&self.targets, planned.previews)
            {
                return refusals.into_iter().map(Err).collect();
            }
            let Some(first) = self.targets.first() else {
                return Vec::new();
            };
            let clock = first.driver.clock();
            run_documents(&*self, footprints, self.schedule, None, clock, observer).await
        })
    }

    fn bind<'a>(&mut self, plans: impl Iterator<Item = Option<&'a SavedPlan>>) {
        for (target, plan) in self.targets.iter_mut().zip(plans) {
            target.driver = target.driver.clone().with_limits(plan, None);
        }
    }

    async fn footprints(&self, planned: &PlannedDeletions) -> Vec<Footprint> {
        let resources = self.targets.iter().map(|target| {
            let full_name = target
                .profile
                .as_ref()
                .map_or_else(|| target.name.clone(), ToString::to_string);
            (target.name.clone(), (target.kind, full_name))
        });

        let mut footprints = Vec::new();
        let mut drainers = Vec::new();
        let labels = label_resources(&resources.collect::<Vec<_>>());
        for (index, (target, name)) in self.targets.iter().zip(labels).enumerate() {
            let gateways = (target.kind == DocumentKind::Gateway).then_some(Lock::Gateways);

            footprints.push(Footprint {
                name,
                locks: gateways.into_iter().collect(),
                dependencies: planned.dependencies.get(index).cloned().unwrap_or_default(),
                ..Footprint::default()
            });
            drainers.push(Drainer {
                index,
                name: &target.name,
                kind: target.kind,
                document: target.document.as_ref(),
                driver: &target.driver,
            });
        }

        if self.schedule.is_concurrent() {
            lock_drained_clusters(&mut footprints, &drainers).await;
        }
        footprints
    }
}

fn saved_plan(preview: &Result<DeletionPreview, Error>) -> Option<&SavedPlan> {
    preview.as_ref().ok()?.agreement.as_ref()
}

impl Work for DeletionRun {
    fn verb(&self) -> &'static str {
        "deleted"
    }

    fn start(
        &self,
        index: usize,
        _: &[Option<DocumentResult>],
    ) -> Result<Operation<AnyOutcome>, Error> {
        let target = &self.targets[index];
        match &self.force {
            Some(reason) => target.force_delete(reason),
            None => target.delete(),
        }
    }

    /// Another process may have deleted a target since the preview. A forced deletion always leaves its machines.
    fn tolerates(&self, result: &DocumentResult) -> bool {
        result
            .as_ref()
            .map_or_else(is_gone, |_| self.force.is_some())
    }

    fn watch(&self, index: usize) -> &WatchOptions {
        self.targets[index].driver.watch_options()
    }

    fn file(&self, index: usize) -> Option<&str> {
        Some(&self.targets[index].document.as_ref()?.file)
    }
}
