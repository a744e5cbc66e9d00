//! Shows the plans of `apply`, and gets their approval.

use lifecycle_driver::any::{AnyOutcome, AnyPreview};
use lifecycle_driver::pools::{LEFT_ALONE, OUTSIDE_WINDOW};
use lifecycle_driver::progress::count_planned_replacements;
use lifecycle_driver::stepwise::{ApplyApproval, ReviewedPlan, RunEstimate, SetMember};
use lifecycle_driver::{PlanView, Problem, TOO_MANY_LOST};
use sdk_transport::Error;
use sdk_transport::sent_writes::has_written;

use super::ApplyArguments;
use crate::commands::plan::{build_view, set_target};
use crate::input::documents::log_document_warnings;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::DocumentResult;
use crate::output::plan_text::{log_plan, log_totals};
use crate::output::plans::{fail_if_maas_is_needed, omit_need_for_maas, shows_all};
use crate::output::progress::{blocked_plan_error, finish_restoring};
use crate::output::{Attempt, can_prompt, describe_writes, prompt_for_plan_approval};

type Previews = Vec<Result<AnyPreview, Error>>;

pub(super) struct Review<'a> {
    pub(super) invocation: &'a Invocation,
    pub(super) arguments: &'a ApplyArguments,
    pub(super) jobs: &'a [SetMember],
    /// The plans from `--plan`.
    saved: Option<Vec<ReviewedPlan>>,
    /// Whether the user was prompted, and can therefore be prompted again if a plan changes.
    pub(super) was_prompted: bool,
    /// The number of nodes that each document has still to replace, if it is known.
    pub(super) replacements: Vec<Option<u32>>,
    shown_warnings: Vec<Problem>,
}

impl<'a> Review<'a> {
    pub(super) const fn new(
        invocation: &'a Invocation,
        arguments: &'a ApplyArguments,
        jobs: &'a [SetMember],
        saved: Option<Vec<ReviewedPlan>>,
    ) -> Self {
        Self {
            invocation,
            arguments,
            jobs,
            saved,
            was_prompted: false,
            replacements: Vec::new(),
            shown_warnings: Vec::new(),
        }
    }

    /// Returns the documents, each restricted to its saved plan.
    pub(super) fn members(&self) -> Vec<SetMember> {
        let mut members = self.jobs.to_vec();
        for (member, plan) in members.iter_mut().zip(self.saved.iter().flatten()) {
            member.driver = member.driver.clone().with_limits(Some(&plan.saved), None);
        }
        members
    }

    pub(super) fn remove_shown_warnings(&self, applied: &mut [DocumentResult<AnyOutcome>]) {
        for outcome in applied
            .iter_mut()
            .filter_map(|entry| entry.result.as_mut().ok())
        {
            let warnings = match outcome {
                AnyOutcome::AppliedCluster(cluster) => &mut cluster.warnings,
                AnyOutcome::AppliedPools(pools) => &mut pools.warnings,
                _ => continue,
            };
            warnings.retain(|warning| {
                let mut shown = self.shown_warnings.iter();
                // The result's last line names these members.
                warning.code == LEFT_ALONE || shown.all(|shown| shown.message != warning.message)
            });
        }
    }

    pub(super) async fn show_and_approve(
        &mut self,
        previews: Previews,
        estimate: Option<&RunEstimate>,
    ) -> Result<ApplyApproval, ExitReason> {
        let plans = previews.iter().enumerate().map(|(index, preview)| {
            let saved = self.saved.as_ref().map(|plans| &plans[index].saved);
            preview
                .as_ref()
                .ok()
                .and_then(AnyPreview::agreement)
                .or(saved)
        });
        self.replacements = plans
            .map(|plan| plan.map(count_planned_replacements))
            .collect();

        if let Some(saved) = &self.saved {
            self.shown_warnings = self.show_saved_plans(saved, &previews, estimate).await?;
            return Ok(ApplyApproval::Automatic);
        }

        let mut previews = self.restore_unplanned(previews).await;
        if let Some(Err(error)) =
            previews.pop_if(|preview| self.jobs.len() == 1 && preview.is_err())
        {
            return Err(error.into());
        }
        self.remove_outdated_warnings(&mut previews);
        self.shown_warnings = self.show_plans(&previews, estimate).await?;
        self.stop_if_blocked(&previews).await?;
        self.approve(&previews).await
    }

    /// Shows the plans from `--plan` as they were reviewed, and marks the parts that are done. Returns their warnings.
    ///
    /// The run reports the errors in `current`.
    async fn show_saved_plans(
        &self,
        plans: &[ReviewedPlan],
        current: &Previews,
        estimate: Option<&RunEstimate>,
    ) -> Result<Vec<Problem>, Error> {
        let invocation = self.invocation;
        let backend = &self.arguments.backend;
        let mut warnings = Vec::new();
        let mut views = Vec::new();
        for ((SetMember { document, driver }, plan), current) in
            self.jobs.iter().zip(plans).zip(current)
        {
            let mut view = if let Some(preview) = &plan.preview {
                build_view(invocation, backend, driver, document, preview).await?
            } else {
                let mut view = PlanView::of_saved_plan(&plan.saved, shows_all(invocation));
                set_target(&mut view, invocation, backend, driver, Some(document))?;
                view
            };
            // Applying a saved plan approves the replacements in it.
            view.needs_approval = false;

            if let Ok(current) = current {
                plan.mark_progress(&mut view, current, shows_all(invocation));
            }
            log_document_warnings(document, view.problems_mut());
            omit_need_for_maas(&mut view);
            log_plan(&view);

            warnings.extend_from_slice(view.problems_mut());
            views.push(view);
        }

        log_totals(&views, 0, estimate);
        invocation.remember_printed_plan_warnings(&warnings);
        Ok(warnings)
    }

    /// Ends the interrupted steps of the machine pools that cannot be planned.
    async fn restore_unplanned(&self, previews: Previews) -> Previews {
        let mut restored = Vec::new();
        for (job, preview) in self.jobs.iter().zip(previews) {
            restored.push(match preview {
                Err(error) => {
                    log_document_warnings(&job.document, &[]);
                    Err(
                        finish_restoring(self.invocation, job.restore_after_failed_plan(error))
                            .await,
                    )
                }
                preview => preview,
            });
        }
        restored
    }

    fn remove_outdated_warnings(&self, previews: &mut Previews) {
        let outdated = match self.arguments {
            // A watch waits for the window.
            ApplyArguments { watch: true, .. } => OUTSIDE_WINDOW,
            // The run starts at once, and reports an exceeded limit as its error.
            ApplyArguments { yes: true, .. } => TOO_MANY_LOST,
            _ => return,
        };
        for preview in previews.iter_mut().flatten() {
            let is_shown_as_error = !preview.feasible() && outdated == TOO_MANY_LOST;
            let warnings = match preview {
                _ if is_shown_as_error => continue,
                AnyPreview::ClusterPreview(preview) => &mut preview.warnings,
                AnyPreview::PoolsPreview(preview) => &mut preview.warnings,
                _ => continue,
            };
            warnings.retain(|warning| warning.code != outdated);
        }
    }

    /// Returns the warnings that it has shown.
    async fn show_plans(
        &self,
        previews: &Previews,
        estimate: Option<&RunEstimate>,
    ) -> Result<Vec<Problem>, Error> {
        let arguments = self.arguments;
        let mut warnings = Vec::new();
        let mut views = Vec::new();
        for (SetMember { document, driver }, preview) in self.jobs.iter().zip(previews) {
            let preview = match preview {
                Ok(preview) => preview,
                Err(error) => {
                    log_lines!("{}\n{}\n", document.heading(), error.report());
                    continue;
                }
            };

            let mut view = build_view(
                self.invocation,
                &arguments.backend,
                driver,
                document,
                preview,
            )
            .await?;
            // The prompt asks for this approval too.
            view.needs_approval &= !arguments.approve_repave && (arguments.yes || !can_prompt());
            log_document_warnings(document, view.problems_mut());
            warnings.extend_from_slice(&document.warnings);

            omit_need_for_maas(&mut view);
            log_plan(&view);
            warnings.extend_from_slice(match preview {
                AnyPreview::ClusterPreview(preview) => &preview.warnings,
                AnyPreview::PoolsPreview(preview) => &preview.warnings,
                AnyPreview::ProfilePreview(preview) => &preview.warnings,
                _ => &[],
            });
            views.push(view);
        }

        log_totals(&views, self.jobs.len() - views.len(), estimate);
        self.invocation.remember_printed_plan_warnings(&warnings);
        Ok(warnings)
    }

    async fn stop_if_blocked(&self, previews: &Previews) -> Result<(), ExitReason> {
        let is_feasible = previews
            .iter()
            .all(|preview| preview.as_ref().is_ok_and(AnyPreview::feasible));
        let waits_for_resources = self.arguments.ignore_blockers || self.arguments.watch;
        if is_feasible || waits_for_resources {
            return Ok(());
        }

        for (job, preview) in self.jobs.iter().zip(previews) {
            if preview.is_ok() {
                finish_restoring(
                    self.invocation,
                    job.restore_after_failed_plan(blocked_plan_error()),
                )
                .await;
            }
        }
        if self.jobs.len() > 1 {
            log!(
                "{} Fix the errors above, or omit the documents that have errors.",
                describe_writes(has_written())
            );
        }
        Err(ExitReason::Exit(1))
    }

    async fn approve(&mut self, previews: &Previews) -> Result<ApplyApproval, ExitReason> {
        let attempt = if self.was_prompted {
            Attempt::AfterPlanChange
        } else {
            Attempt::First
        };
        self.was_prompted =
            !self.arguments.yes && previews.iter().flatten().any(AnyPreview::has_work);
        if !self.was_prompted {
            return Ok(ApplyApproval::Automatic);
        }

        previews
            .iter()
            .flatten()
            .try_for_each(fail_if_maas_is_needed)?;

        let approves_repave = previews.iter().flatten().any(AnyPreview::needs_approval);
        let replaces_nodes = previews.iter().flatten().any(|preview| {
            matches!(preview, AnyPreview::ClusterPreview(cluster) if !cluster.replaces.is_empty())
        });
        let prompt = if approves_repave && !replaces_nodes {
            "Apply these changes and approve removing pools?"
        } else if approves_repave {
            "Apply these changes and approve replacing nodes?"
        } else {
            "Apply these changes?"
        };
        prompt_for_plan_approval(prompt, attempt).await?;

        let plans = previews
            .iter()
            .map(|preview| preview.as_ref().ok()?.agreement().cloned());
        Ok(ApplyApproval::Confirmed {
            plans: plans.collect(),
            approves_repave,
        })
    }
}
