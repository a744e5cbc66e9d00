//! Applies a machine pools document once.

use std::fmt;

use call_definitions::data;
use futures_util::future::BoxFuture;
use lifecycle_core::{Code, duration_text};
use sdk_transport::{Error, ErrorKind, Suggestion::Retry, write_escaped};

use super::outage::give_up_after_restoring;
use super::preflight::{check_preconditions, resolve_images_and_sizes};
use super::preview::view::PoolsPreview;
use super::preview::{Alternatives, preview_with_options};
use super::reconciler::PoolsReconciler;
use crate::plan::format_count;
use crate::plan::text::append_reports;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsFile;
use crate::pools::context::error_codes::OUTSIDE_WINDOW;
use crate::pools::context::purpose::Purpose;
use crate::pools::execute::state::ReconcileState;
use crate::pools::observe::members::read_snapshot;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::release_limit::plan_without_repairs;
use crate::pools::plan::saved_plan::SavedPlanDrift;
use crate::pools::plan::skipped_machines::skipped_machine_warnings;
use crate::pools::plan::user_data::check_user_data_size;
use crate::problem::problems_to_error;
use crate::reconcile::{Reporter, retry};
use crate::{Problem, Purpose as PlanPurpose, Status, TOO_MANY_LOST};

/// The result of applying a machine pools document.
#[data]
pub struct AppliedPools {
    /// The name of the document.
    pub name: String,
    /// The duration of the operation, in seconds.
    pub duration_s: u32,
    /// The final status of the machines.
    pub look: Status,
    /// Warnings about machines that were skipped because they are locked or in maintenance.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub warnings: Vec<Problem>,
}

impl fmt::Display for AppliedPools {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let machines = format_count(self.look.nodes.len(), "machine");
        let time = duration_text(self.duration_s);
        write_escaped!(f, "{} is up to date after {time}: {machines}", self.name)?;
        append_reports(f, &self.warnings)
    }
}

pub(crate) async fn run_apply(
    ctx: &Context,
    file: &PoolsFile,
    purpose: &Purpose,
    report: &Reporter,
) -> Result<AppliedPools, Error> {
    let ctx = &ctx.for_command();
    let file = &*resolve_images_and_sizes(ctx, file).await?;
    check_user_data_size(file)?;
    let desired = DesiredState::from_file(file, purpose.clone())?;
    let name = &desired.spec.id;

    report.report_step(format!("{name}: reading machines from MAAS"));
    // A controller that starts after this time with a different document takes precedence.
    let started = report.local_timestamp();
    let mut state = ReconcileState::default();
    let (preview, snapshot) = preflight_and_preview(ctx, file, &desired, report).await?;

    state
        .lease
        .set_start_time(report.to_server_time_ms(started));
    state.progress.set_initial_machines(&snapshot);
    state.candidates.follow_plan(name, &preview.plan);
    state.drift = check_limits(ctx, file, purpose, &preview, &snapshot)?;

    // The limit has been checked above, as it applies to this purpose. A pause or a closed window ends the run with
    // its own error.
    let warnings = preview.warnings.into_iter();
    for problem in warnings.filter(|warning| {
        ![TOO_MANY_LOST, Code::Paused.as_str(), OUTSIDE_WINDOW].contains(&&*warning.code)
    }) {
        state.reported.warn(problem, report);
    }

    if preview
        .plan
        .schedule
        .is_none_or(|it| it.waits_until_ms.is_none())
    {
        report.set_eta(preview.plan.duration_p50_s);
    }
    report.set_resume_hint(format!(
        "machines of \"{name}\" may still be deploying or releasing: repeat {Retry} to resume"
    ));

    let mut reconciler = PoolsReconciler::new(ctx, &desired, state);
    let last = reconciler.run(report).await?;
    Ok(AppliedPools {
        name: name.clone(),
        duration_s: report.duration_s(),
        look: last.status,
        warnings: skipped_machine_warnings(&last.decision),
    })
}

/// Fails if the plan is blocked, or exceeds `max_lost`. Returns how it differs from the saved plan.
fn check_limits(
    ctx: &Context,
    file: &PoolsFile,
    purpose: &Purpose,
    preview: &PoolsPreview,
    snapshot: &Snapshot,
) -> Result<SavedPlanDrift, Error> {
    let needed = match &preview.agreement {
        Some(needed) if preview.feasible => needed.clone(),
        _ => return Err(problems_to_error(&preview.blockers)),
    };
    let needed = needed.with_operation_kind(match purpose {
        Purpose::Delete => PlanPurpose::Delete,
        _ => PlanPurpose::Apply,
    });
    ctx.limits.check_saved_plan(&needed)?;

    // A deletion releases all machines, so the document's limit does not apply.
    let limit = if purpose.applies_document() {
        file.document.max_lost
    } else {
        None
    };
    let counted = plan_without_repairs(&needed, snapshot);
    ctx.limits.check_max_lost(&counted, preview.in_use, limit)?;
    Ok(SavedPlanDrift::compare(
        ctx.limits.agreement.as_deref(),
        &needed,
        snapshot,
    ))
}

/// Fails if [`run_apply`] would refuse to start, or would fail with `PLAN_CHANGED`. Makes no writes.
pub(crate) async fn authorize_apply(
    ctx: &Context,
    file: &PoolsFile,
    preview: &PoolsPreview,
) -> Result<(), Error> {
    let name = &file.document.name;
    let snapshot = read_snapshot(ctx, name).await?;
    let drift = check_limits(ctx, file, &Purpose::Apply, preview, &snapshot)?;
    drift.to_error(name).map_or(Ok(()), Err)
}

/// Checks the preconditions, and returns the plan and the members. Retries while the region is restarting.
async fn preflight_and_preview(
    ctx: &Context,
    file: &PoolsFile,
    desired: &DesiredState,
    report: &Reporter,
) -> Result<(PoolsPreview, Snapshot), Error> {
    let purpose = &desired.purpose;
    let is_unavailable = |result: &Result<_, Error>| {
        let error = result.as_ref().err();
        error.is_some_and(|error: &Error| error.kind() == ErrorKind::Unavailable)
    };

    let attempt = || -> BoxFuture<'_, _> {
        Box::pin(async {
            let snapshot = check_preconditions(ctx, file, purpose).await?;
            match preview_with_options(ctx, file, purpose, Alternatives::Skip, &[]).await {
                Ok(preview) => Ok((preview, snapshot)),
                Err(error) => {
                    Err(Box::pin(give_up_after_restoring(error, ctx, desired, &[], report)).await)
                }
            }
        })
    };

    let (clock, watch) = (&ctx.clock, &ctx.watch);
    retry(clock, watch, Some(report), is_unavailable, attempt).await
}
