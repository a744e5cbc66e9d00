//! What `apply` would do with a cluster in Palette, whether it exists or not.

use futures_util::future::BoxFuture;
use lifecycle_core::{Code, Plan, PreviewOptions, preview};
use sdk_transport::Error;

use super::create::CreationPlan;
use super::driver::Driver;
use super::reconciler::UpdateReconciler;
use super::repave::Approval;
use crate::deletion::being_deleted_error;
use crate::plan::preview::worker_outage_s;
use crate::plan::{located_blockers, render};
use crate::problem::{plan_blockers, problems_from_error};
use crate::{ClusterPreview, DocumentRef, Preflight, Problem, Unfinished};

impl CreationPlan {
    /// The same for those who ask.
    pub(crate) fn preview(self, name: &str) -> Result<ClusterPreview, Error> {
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
        source: DocumentRef<'a>,
    ) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        Box::pin(async move {
            let name = source.name();
            let (driver, found) = self.located(name).await?;
            let mut preview = match found {
                Some(found) if found.state == "Deleting" => ClusterPreview {
                    blockers: vec![Problem::from_error(&being_deleted_error(name))],
                    ..ClusterPreview::empty(name)
                },
                Some(found) => driver.preview_change(source, &found.uid).await?,
                None => {
                    let (document, positions) = source.into_owned();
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

    pub(crate) async fn preview_change(
        &self,
        source: DocumentRef<'_>,
        uid: &str,
    ) -> Result<ClusterPreview, Error> {
        let checked = self.check_update(source, uid).await?;
        let diff = checked.diff;
        let is_over =
            UpdateReconciler::new(self, source, &diff, Approval::default()).is_complete(&diff.look);
        let mut result = ClusterPreview {
            changes: diff.changes.to_changes(),
            unfinished: match diff.is_being_created() {
                true => Some(Unfinished::Creation),
                false => (diff.changes.steps.is_empty() && !is_over).then_some(Unfinished::Change),
            },
            ..ClusterPreview::empty(source.name())
        };
        match checked.outcome {
            Ok(update) => {
                // The spare machines that an earlier operation found may be in use by what it has begun.
                if !diff.resumes_approved_repave() {
                    result.blockers = located_blockers(source, &update.plan);
                }
                result.warnings = update.warnings;
                if let Some(problem) = diff.maintenance_blocker() {
                    result.warnings.retain(|it| it.code != problem.code);
                    result.blockers.push(problem);
                }
                result.plan = update.plan;
                result.needs_approval = self.needs_approval(&diff).await?;
            }
            // `apply` waits for the cluster first.
            Err(error) if error.code() == Code::UpdateWhileProvisioning.as_str() => {
                let problem = Problem::from_error(&error).into_warning();
                let hint = "`apply` waits until it runs, and changes it then";
                result.warnings.push(problem.hint(hint));
                result.plan = preview(&diff.world, None, &PreviewOptions::default());
                result.needs_approval = self.needs_approval(&diff).await?;
            }
            Err(error) => {
                result.blockers = problems_from_error(&error);
                return Ok(result);
            }
        }
        result.replaces = diff.replaced_nodes();
        result.warn_of_reallocation(source.document(), &diff.look.nodes);
        result.in_use = diff.count_nodes_in_use();
        result.agreement = Some(self.needed_for(source.document(), &diff));
        let limit = source.document().max_lost;
        let too_many = self
            .limits
            .limit_warning(result.agreement.as_ref(), result.in_use, limit);
        result.warnings.extend(too_many);
        result.without_workers_s = worker_outage_s(source.document(), &result.plan);
        Ok(result)
    }
}

impl Driver {
    /// Checks every prerequisite of [`Driver::apply`] and reports all findings together. Changes nothing.
    ///
    /// For a new cluster, it checks what the creation needs. For an existing cluster, it checks whether the update is
    /// possible.
    ///
    /// ```no_run
    /// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
    /// # async fn example(driver: lifecycle_driver::Driver) -> Result<(), sdk_transport::Error> {
    /// use palette_maas::driver::ClusterFile;
    ///
    /// let cluster = ClusterFile::read("cluster.yaml")?;
    /// let report = driver.check(&cluster).await;
    /// println!("{report}");
    /// report.into_result()?;
    /// # Ok(()) }
    /// ```
    ///
    /// This method never fails: a read error is reported as a finding. Use [`Driver::preflight`] if the cluster must
    /// not exist yet.
    pub async fn check<'a>(&self, document: impl Into<DocumentRef<'a>>) -> Preflight {
        self.check_of(document.into()).await
    }

    fn check_of<'a>(&'a self, source: DocumentRef<'a>) -> BoxFuture<'a, Preflight> {
        Box::pin(async move {
            let (document, positions) = source.into_owned();
            let driver = self.for_check(&document.name).await;
            let creation = driver.creation(&document, &positions).await;
            let preflight = creation.preflight.clone();
            let preview = match &creation.planned {
                Ok((.., palette)) if matches!(palette.cluster, Ok(Some(_))) => {
                    self.preview(source).await
                }
                _ => creation.preview(&document.name),
            };
            preflight.with_plan(preview)
        })
    }
}
