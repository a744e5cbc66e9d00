//! Applies a machine pools document once.

use std::fmt;

use call_definitions::data;
use futures_util::future::BoxFuture;
use lifecycle_core::{Code, duration_text};
use sdk_transport::{Error, ErrorKind, Suggestion::Retry, write_escaped};

use super::preflight::{check_preconditions, resolve_images_and_sizes};
use super::preview::view::PoolsPreview;
use super::preview::{Alternatives, assess_with_options};
use super::reconciler::PoolsReconciler;
use super::recovery::give_up_after_recovery;
use crate::gate::Admission;
use crate::plan::format_count;
use crate::plan::text::append_reports;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::error_codes::OUTSIDE_WINDOW;
use crate::pools::context::purpose::Purpose;
use crate::pools::execute::state::ReconcileState;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::saved_plan::SavedPlanDrift;
use crate::pools::plan::skipped_machines::{describe_outdated_member, skipped_machine_warnings};
use crate::pools::plan::user_data::check_user_data_size;
use crate::reconcile::{Reporter, retry};
use crate::{Problem, Status, TOO_MANY_LOST};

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
        let outdated: Vec<String> = self
            .warnings
            .iter()
            .filter_map(describe_outdated_member)
            .collect();
        if outdated.is_empty() {
            write_escaped!(f, "{} is up to date after {time}: {machines}", self.name)?;
            return append_reports(f, &self.warnings);
        }

        for warning in &self.warnings {
            writeln!(f, "{}", warning.report())?;
        }
        let outdated = outdated.join(", ");
        write_escaped!(
            f,
            "{} is partly updated after {time}: {machines}; still outdated: {outdated}",
            self.name
        )
    }
}

pub(crate) async fn run_apply(
    ctx: &Context,
    file: &PoolsDocument,
    purpose: &Purpose,
    report: &Reporter,
) -> Result<AppliedPools, Error> {
    let ctx = &ctx.for_command();
    let file = &*resolve_images_and_sizes(ctx, file).await?;
    let desired = DesiredState::from_file(file, purpose.clone())?;
    let name = &desired.spec.id;

    report.report_step(format!("{name}: reading machines from MAAS"));
    // A controller that starts after this time with a different document takes precedence.
    let started = report.local_timestamp();
    let mut state = ReconcileState::default();
    let (preview, snapshot, admission) = match admit_apply(ctx, file, &desired, report).await {
        Ok(admitted) => admitted,
        Err(error) if error.kind() == ErrorKind::Unavailable => return Err(error),
        Err(error) => return Err(give_up_after_recovery(error, ctx, &desired, &[], report).await),
    };
    let ctx = &ctx.with_permit(admission.permit);

    state
        .lease
        .set_start_time(report.to_server_time_ms(started));
    state.lease.set_opening_documents(&snapshot);
    state.progress.set_initial_machines(&snapshot);
    state.candidates.follow_plan(name, &preview.plan);
    state.drift = SavedPlanDrift::new(admission.unplanned);

    // The gate has checked the limit. A pause or a closed window ends the run with its own error.
    let warnings = preview.warnings.into_iter();
    for problem in warnings.filter(|warning| {
        ![TOO_MANY_LOST, Code::Paused.as_str(), OUTSIDE_WINDOW].contains(&&*warning.code)
    }) {
        state.reported.warn(problem, report);
    }

    if preview
        .plan
        .schedule
        .is_none_or(|schedule| schedule.waits_until_ms.is_none())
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
        warnings: [
            skipped_machine_warnings(&last.decision),
            reconciler.into_node_warnings(),
        ]
        .concat(),
    })
}

/// Checks the preconditions and passes the gate. Returns the plan and the members too. Retries while the region is
/// restarting.
async fn admit_apply(
    ctx: &Context,
    file: &PoolsDocument,
    desired: &DesiredState,
    report: &Reporter,
) -> Result<(PoolsPreview, Snapshot, Admission), Error> {
    check_user_data_size(file)?;
    let purpose = &desired.purpose;
    let is_unavailable = |result: &Result<_, Error>| {
        let error = result.as_ref().err();
        error.is_some_and(|error: &Error| error.kind() == ErrorKind::Unavailable)
    };

    let attempt = || -> BoxFuture<'_, _> {
        Box::pin(async {
            let snapshot = check_preconditions(ctx, file, purpose).await?;
            match assess_with_options(ctx, file, purpose, Alternatives::Skip, &[]).await {
                Ok(assessed) => Ok((assessed, snapshot)),
                // A machine that is off must not wait for the last retry.
                Err(error) if error.kind() == ErrorKind::Unavailable => {
                    Err(give_up_after_recovery(error, ctx, desired, &[], report).await)
                }
                Err(error) => Err(error),
            }
        })
    };
    let (assessed, snapshot) = retry(
        &ctx.clock,
        &ctx.watch,
        Some(report),
        is_unavailable,
        attempt,
    )
    .await?;

    let admission = assessed.proposal.admit_to_finish(&ctx.limits)?;
    Ok((assessed.preview, snapshot, admission))
}
