//! What `apply` would do with a cluster in Palette, whether it exists or not.

use futures_util::future::BoxFuture;
use lifecycle_core::{Code, Plan, PreviewOptions, preview};
use sdk_transport::Error;

use super::Driver;
use super::create::Creation;
use super::repave::Approval;
use super::rollout::UpdateRollout;
use crate::deletion::being_deleted_error;
use crate::plan::preview::worker_outage_s;
use crate::plan::{located_blockers, render};
use crate::problem::{plan_blockers, problems_from_error};
use crate::{ClusterPreview, DocumentRef, Problem, Unfinished};

impl Creation {
    /// The same for those who ask.
    pub(super) fn preview(self, name: &str) -> Result<ClusterPreview, Error> {
        let (refusal, plan, _) = self.planned?;
        let problems = self.preflight.problems().cloned();
        let (mut blockers, warnings): (Vec<Problem>, Vec<Problem>) =
            problems.partition(Problem::is_error);
        if let Some(refusal) = refusal.filter(|_| blockers.is_empty()) {
            blockers = problems_from_error(&refusal);
        }
        if blockers.is_empty() {
            blockers = plan_blockers(&plan);
        }
        Ok(ClusterPreview {
            is_new: true,
            feasible: blockers.is_empty(),
            blockers,
            warnings,
            plan,
            ..ClusterPreview::empty(name)
        })
    }
}

impl Driver {
    /// The same plan for people: each action is a sentence with the host names that they know, and bookkeeping is left out.
    ///
    /// # Errors
    /// Those of the client of MAAS, which knows the host names.
    pub fn plan_in_words<'a>(&'a self, plan: &'a Plan) -> BoxFuture<'a, Result<Plan, Error>> {
        Box::pin(render::describe_plan(plan, &self.maas))
    }

    /// Returns the plan for [`Driver::apply`], without changing anything.
    ///
    /// The result shows whether the change is feasible, which nodes it replaces, and whether that needs approval.
    ///
    /// ```no_run
    /// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
    /// # async fn example(driver: lifecycle_driver::Driver, document: lifecycle_core::spec::ClusterDocument) -> Result<(), sdk_transport::Error> {
    /// use palette_maas::driver::ApplyOptions;
    ///
    /// let preview = driver.preview(&document).await?;
    /// if preview.feasible && preview.replaces.is_empty() {
    ///     driver.apply(&document, &ApplyOptions::new()).await?;
    /// }
    /// # Ok(()) }
    /// ```
    ///
    /// # Errors
    /// Any error from the MAAS or Palette client. Problems that would prevent the change are not errors; they are in
    /// [`ClusterPreview::blockers`].
    pub async fn preview<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
    ) -> Result<ClusterPreview, Error> {
        self.preview_of(document.into()).await
    }

    /// What is boxed and takes no type of the caller's is compiled here, and not once more in each crate that awaits it.
    fn preview_of<'a>(
        &'a self,
        written: DocumentRef<'a>,
    ) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        Box::pin(async move {
            let name = written.name();
            let (driver, found) = self.located(name).await?;
            let mut preview = match found {
                Some(found) if found.state == "Deleting" => ClusterPreview {
                    blockers: vec![Problem::from_error(&being_deleted_error(name))],
                    ..ClusterPreview::empty(name)
                },
                Some(found) => driver.preview_change(written, &found.uid).await?,
                None => {
                    let (document, positions) = written.into_owned();
                    let mut preview = driver.creation(&document, &positions).await.preview(name)?;
                    preview.agreement = Some(driver.needed_for_new(&document));
                    preview
                }
            };
            preview.project = driver.project.name().map(str::to_owned);
            preview.feasible = preview.blockers.is_empty();
            preview.agreement = preview.agreement.filter(|_| preview.feasible);
            Ok(preview)
        })
    }

    pub(super) async fn preview_change(
        &self,
        written: DocumentRef<'_>,
        uid: &str,
    ) -> Result<ClusterPreview, Error> {
        let checked = self.check_update(written, uid).await?;
        let planned_update = checked.planned_update;
        let is_over = UpdateRollout::new(self, written, &planned_update, Approval::default())
            .is_over(&planned_update.look);
        let mut answer = ClusterPreview {
            changes: planned_update.changes.list(),
            unfinished: match planned_update.is_being_created() {
                true => Some(Unfinished::Creation),
                false => (planned_update.changes.steps.is_empty() && !is_over)
                    .then_some(Unfinished::Change),
            },
            ..ClusterPreview::empty(written.name())
        };
        match checked.outcome {
            Ok(update) => {
                // The spare machines that an earlier operation found may be in use by what it has begun.
                if !planned_update.is_begun() {
                    answer.blockers = located_blockers(written, &update.plan);
                }
                answer.warnings = update.warnings;
                if let Some(problem) = planned_update.keeps_from_applying() {
                    answer.warnings.retain(|it| it.code != problem.code);
                    answer.blockers.push(problem);
                }
                answer.plan = update.plan;
                answer.needs_approval = self.needs_approval(&planned_update).await?;
            }
            // `apply` waits for the cluster first.
            Err(error) if error.code() == Code::UpdateWhileProvisioning.as_str() => {
                let problem = Problem::from_error(&error).into_warning();
                let then = "`apply` waits until it runs, and changes it then";
                answer.warnings.push(problem.hint(then));
                answer.plan = preview(&planned_update.world, None, &PreviewOptions::default());
                answer.needs_approval = self.needs_approval(&planned_update).await?;
            }
            Err(error) => {
                answer.blockers = problems_from_error(&error);
                return Ok(answer);
            }
        }
        answer.replaces = planned_update.replaced_nodes();
        answer.warn_of_reallocation(written.document(), &planned_update.look.nodes);
        answer.in_use = planned_update.in_use();
        answer.agreement = Some(self.needed_for(written.document(), &planned_update));
        let limit = written.document().max_lost;
        let too_many = self
            .limits
            .limit_warning(answer.agreement.as_ref(), answer.in_use, limit);
        answer.warnings.extend(too_many);
        answer.without_workers_s = worker_outage_s(written.document(), &answer.plan);
        Ok(answer)
    }
}
