//! The one path of a command that changes a single target: print its plan, prompt, bind the plan, and run.

use std::fmt::Display;

use clap::Args;
use lifecycle_driver::any::AnyPreview;
use lifecycle_driver::{Operation, PLAN_CHANGED, PlanView, SavedPlan};
use sdk_transport::Error;
use serde::Serialize;

use crate::help::APPROVAL_OPTIONS;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::is_human_readable_format;
use crate::output::plan_text::log_plan;
use crate::output::plans::{fail_if_maas_is_needed, omit_need_for_maas, print_plan};
use crate::output::progress::run_with_progress;
use crate::output::{Attempt, prompt_for_plan_approval};

#[derive(Args, Clone, Copy, Debug)]
pub(crate) struct ApprovalArgs {
    /// Skip the confirmation prompt
    #[arg(short, long, help_heading = APPROVAL_OPTIONS)]
    pub(crate) yes: bool,
    /// Show the plan without changing anything
    #[arg(long, help_heading = APPROVAL_OPTIONS)]
    pub(crate) dry_run: bool,
}

/// A plan as the user reviews it.
pub(crate) struct Review {
    pub(crate) view: PlanView,
    pub(crate) is_feasible: bool,
    pub(crate) plan: Option<SavedPlan>,
    /// `None` if the run needs no confirmation.
    pub(crate) prompt: Option<String>,
    /// The error with which the run is known to fail, which makes a prompt pointless.
    pub(crate) refusal: Option<Error>,
}

impl Review {
    pub(crate) fn of(preview: &AnyPreview, view: PlanView, prompt: Option<&str>) -> Self {
        Self {
            view,
            is_feasible: preview.feasible(),
            plan: preview.agreement().cloned(),
            prompt: prompt.map(str::to_owned),
            refusal: fail_if_maas_is_needed(preview).err(),
        }
    }
}

/// What differs between the commands.
pub(crate) trait Change {
    type Preview: Serialize + Display;
    type Outcome;

    /// Whether the run needs its plan as the approval. Otherwise only a plan that the user has confirmed limits it.
    const NEEDS_PLAN: bool = false;

    async fn preview(&self) -> Result<Self::Preview, Error>;

    fn review(&self, preview: &Self::Preview) -> Result<Review, Error>;

    fn start(&self, plan: Option<&SavedPlan>) -> Result<Operation<Self::Outcome>, Error>;

    /// Called if a run that was no dry run ends because its plan is blocked.
    async fn after_blocked_plan(&self) {}
}

/// Returns `None` after a dry run. Plans again if the plan changes after the user has confirmed it.
pub(crate) async fn review_and_run<C: Change>(
    invocation: &Invocation,
    approval: ApprovalArgs,
    change: &C,
    mut preview: C::Preview,
) -> Result<Option<C::Outcome>, ExitReason> {
    let mut attempt = Attempt::First;
    loop {
        let mut review = change.review(&preview)?;
        if approval.dry_run {
            let code = u8::from(!review.is_feasible);
            return print_plan(invocation, preview, review.view, code).map(|()| None);
        }

        omit_need_for_maas(&mut review.view);
        log_plan(&review.view);
        invocation.remember_printed_plan_warnings(review.view.problems_mut());
        if !review.is_feasible {
            change.after_blocked_plan().await;
            if !is_human_readable_format(invocation) {
                print_plan(invocation, preview, review.view, 0)?;
            }
            return Err(ExitReason::Exit(1));
        }

        let prompt = review.prompt.filter(|_| !approval.yes);
        if let Some(prompt) = &prompt {
            review.refusal.map_or(Ok(()), Err)?;
            prompt_for_plan_approval(prompt, attempt).await?;
        }

        let plan = review.plan.filter(|_| C::NEEDS_PLAN || prompt.is_some());
        match Box::pin(run_with_progress(invocation, change.start(plan.as_ref())?)).await {
            Err(error) if prompt.is_some() && error.code() == PLAN_CHANGED => {
                log_lines!(
                    "{}\n\nThe plan has changed. Review the new plan:",
                    error.report()
                );
                preview = Box::pin(change.preview()).await?;
                attempt = Attempt::AfterPlanChange;
            }
            outcome => return Ok(Some(outcome?)),
        }
    }
}
