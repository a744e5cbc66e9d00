//! The callbacks with which `delete` drives the library's runner.

use async_trait::async_trait;
use lifecycle_driver::any::{AnyDriver, AnyOutcome, DocumentKind as Kind};
use lifecycle_driver::stepwise::{
    DeletionApproval, DeletionReviewer, DeletionTarget, RunObserver, RunState, is_missing,
};
use lifecycle_driver::{DeletionPreview, Event, Status};
use sdk_transport::{Error, ErrorKind, Report};

use super::targets::is_gone;
use super::{DeleteArguments, build_view, to_document_result};
use crate::context::target_endpoints::TargetEndpoints;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::DocumentResult;
use crate::output::format::OutputArgs;
use crate::output::node_table;
use crate::output::plan_text::log_plan;
use crate::output::run_log::RunLog;
use crate::output::{Attempt, prompt_for_plan_approval};

pub(super) struct FrontEnd<'a> {
    invocation: &'a Invocation,
    arguments: &'a DeleteArguments,
    /// The status of each target, until the plans are shown.
    statuses: Vec<Result<Status, Error>>,
    skips_missing: bool,
    attempt: Attempt,
    shown: ShownPlans,
    /// Whether no target was blocked.
    has_asked_for_approval: bool,
    log: RunLog<'a>,
}

impl<'a> FrontEnd<'a> {
    pub(super) fn new(
        invocation: &'a Invocation,
        arguments: &'a DeleteArguments,
        statuses: Vec<Result<Status, Error>>,
        skips_missing: bool,
        attempt: Attempt,
    ) -> Self {
        Self {
            invocation,
            arguments,
            statuses,
            skips_missing,
            attempt,
            shown: ShownPlans::default(),
            has_asked_for_approval: false,
            log: RunLog::new(invocation, arguments.schedule.to_options()),
        }
    }

    /// Returns the errors of the missing targets that are not skipped, unless a blocker matters more.
    pub(super) fn into_failures(mut self) -> Vec<DocumentResult<AnyOutcome>> {
        self.shown.failures.retain(|_| self.has_asked_for_approval);
        self.shown.failures
    }
}

#[async_trait]
impl DeletionReviewer for FrontEnd<'_> {
    type Exit = ExitReason;

    async fn select(
        &mut self,
        targets: &[DeletionTarget],
        previews: &[Result<DeletionPreview, Error>],
    ) -> Result<Vec<bool>, ExitReason> {
        let statuses = std::mem::take(&mut self.statuses);
        self.shown = show_plans(
            self.invocation,
            self.arguments,
            targets,
            previews,
            statuses,
            self.skips_missing,
        )
        .await?;
        Ok(self.shown.selection.clone())
    }

    async fn approve(
        &mut self,
        selected: &[DeletionTarget],
    ) -> Result<DeletionApproval, ExitReason> {
        self.has_asked_for_approval = true;
        let saved = self
            .arguments
            .plan
            .read(|plan| plan.for_deletion(selected, &self.shown.missing))?;
        if let Some(saved) = saved {
            return Ok(DeletionApproval::Saved(saved));
        }
        if self.arguments.yes || selected.is_empty() {
            return Ok(DeletionApproval::Automatic);
        }

        let prompt = self
            .arguments
            .confirmation_prompt(selected, &self.shown.endpoints);
        prompt_for_plan_approval(&prompt, self.attempt).await?;
        Ok(DeletionApproval::Confirmed)
    }
}

#[async_trait]
impl RunObserver for FrontEnd<'_> {
    fn begin(&mut self, state: RunState) {
        // A saved plan already skips the targets that are gone.
        let options: &[&str] = if self.arguments.plan.has_plan_file() {
            &[]
        } else {
            &["--ignore-not-found"]
        };
        self.log.begin(state, options);
    }

    async fn start_document(&mut self, index: usize, _: Option<u32>) -> Result<(), Error> {
        self.log.start_document(index, None, 0);
        Ok(())
    }

    async fn report(&mut self, index: usize, event: Event) {
        self.log.show(index, &event);
    }

    async fn end_document(&mut self, index: usize, result: &Result<AnyOutcome, Error>) {
        self.log.end_document(index, result);
    }
}

/// The targets, after their plans have been shown.
#[derive(Default)]
struct ShownPlans {
    /// Whether each target is to be deleted.
    selection: Vec<bool>,
    missing: Vec<DeletionTarget>,
    /// The errors of the missing targets that are not skipped.
    failures: Vec<DocumentResult<AnyOutcome>>,
    endpoints: TargetEndpoints,
}

impl ShownPlans {
    fn skip(&mut self, target: &DeletionTarget) {
        self.selection.push(false);
        self.missing.push(target.clone());
    }
}

async fn show_plans(
    invocation: &Invocation,
    arguments: &DeleteArguments,
    targets: &[DeletionTarget],
    previews: &[Result<DeletionPreview, Error>],
    statuses: Vec<Result<Status, Error>>,
    skips_missing: bool,
) -> Result<ShownPlans, Error> {
    let is_single = targets.len() == 1;
    let mut shown = ShownPlans::default();
    for (index, (target, status)) in targets.iter().zip(statuses).enumerate() {
        let is_deleted = status.as_ref().is_err_and(is_gone);
        let has_plan = arguments.force.is_none() || is_deleted;
        let preview = previews.get(index).filter(|_| has_plan);
        let heading = describe_target(
            invocation,
            arguments,
            target,
            status.is_ok(),
            &mut shown.endpoints,
        )
        .await?;
        let feasible = preview
            .into_iter()
            .flatten()
            .find(|preview| preview.feasible());

        match (feasible, status) {
            (Some(preview), _) => {
                log_plan(&build_view(
                    target,
                    invocation,
                    &arguments.backend,
                    preview,
                )?);
                if is_deleted {
                    log!(
                        "\"{}\" is already deleted, but left resources behind.",
                        target.name
                    );
                }
            }
            // A document has a status even if its pools do not exist.
            (None, Ok(_)) if skips_missing && preview.is_some_and(is_missing) => {
                if !is_single {
                    log!("{heading}: not found");
                }
                shown.skip(target);
                continue;
            }
            (None, Ok(_)) if target.profile.is_some() => log_lines!("{heading}: in use\n"),
            (None, Ok(status)) => {
                let nodes = node_table::render(&status, &OutputArgs::default())?;
                log_lines!("{heading}\n\n{}", nodes.trim_end());
                log!("");
            }
            (None, Err(error)) if is_deleted => {
                if !is_single {
                    log!("{heading}: not found");
                }
                let error = arguments.explain_missing(invocation, target, error).await;
                if !skips_missing {
                    shown.failures.push(to_document_result(target, Err(error)));
                } else if !is_gone(&error) {
                    let warning = Report::warning("", error.message());
                    log_lines!("{}", warning.with_hint(error.hint().unwrap_or_default()));
                }
                shown.skip(target);
                continue;
            }
            (None, Err(error))
                if target.profile.is_some() && error.kind() == ErrorKind::InvalidInput =>
            {
                return Err(error);
            }
            // A cluster that was just created, or whose gateway is gone, can still be deleted.
            (None, Err(error)) => {
                let message = format!("cannot read the status of \"{}\"", target.name);
                let warning = Report::warning("", message).with_evidence("cause", error.message());
                log_lines!("{heading}\n\n{warning}");
                log!("");
            }
        }
        shown.selection.push(true);
    }
    Ok(shown)
}

/// Returns the heading of a target, and adds its endpoints to `all`.
async fn describe_target(
    invocation: &Invocation,
    arguments: &DeleteArguments,
    target: &DeletionTarget,
    exists: bool,
    all: &mut TargetEndpoints,
) -> Result<String, Error> {
    let project = match (&target.driver, target.kind) {
        (AnyDriver::Clusters(driver), Kind::Cluster) if exists => {
            driver.place_of(&target.name).await.ok().flatten()
        }
        _ => None,
    };

    let mut own = TargetEndpoints::default();
    for endpoints in [&mut own, all] {
        let document = target.document.as_ref();
        endpoints.add_driver_endpoints(invocation, &arguments.backend, &target.driver, document)?;
        endpoints.add_palette_project(project.clone());
    }
    Ok(own.format_heading(target.kind.title(), &target.name))
}
