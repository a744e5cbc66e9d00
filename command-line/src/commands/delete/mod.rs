//! `palette-maas delete`: shows the plans, prompts once, and deletes the clusters, gateways and machine pools.

mod front_end;
mod targets;

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_driver::any::{AnyOutcome, DocumentKind as Kind};
use lifecycle_driver::stepwise::has_succeeded;
use lifecycle_driver::stepwise::{
    DeletionRun, DeletionTarget, PlanFile, is_missing, preview_deletions,
};
use lifecycle_driver::{DeletionPreview, PlanView};
use sdk_transport::Error;

use self::front_end::FrontEnd;
use self::targets::{is_gone, reject_unresolved_targets};
use crate::commands::plan::set_target;
use crate::context::driver_selection::BackendArgs;
use crate::context::target_endpoints::TargetEndpoints;
use crate::help::APPROVAL_OPTIONS;
use crate::input::allowed_risks::AllowArgs;
use crate::input::deletion_operands::RequestedDeletion;
use crate::input::documents::FilenameArgs;
use crate::input::saved_plan::{PlanFileArgs, PlanOutputArgs};
use crate::input::schedule::ScheduleArgs;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::Attempt;
use crate::output::document_results::{self, DocumentResult, Shape};
use crate::output::plans::{print_plans, shows_all};
use crate::output::progress::LogArgs;

const DELETION: &str = "Deletion options";

#[derive(Args, Debug)]
pub(crate) struct DeleteArguments {
    /// Names or documents of clusters, gateways, machine pools or cluster profiles. KIND/NAME gives the kind of one name
    #[arg(value_name = "NAME|FILE", required_unless_present = "filename", value_parser = NonEmptyStringValueParser::new())]
    name: Vec<String>,
    /// Skip targets that do not exist
    #[arg(long, help_heading = DELETION)]
    ignore_not_found: bool,
    /// Force delete a Palette cluster whose deletion is stuck. Its machines are listed, but not released
    #[arg(long, value_name = "REASON", conflicts_with = "concurrency", help_heading = DELETION)]
    force: Option<String>,
    /// Machine pools: run CMD before releasing an in-use machine, with MACHINE_NAME, MACHINE_ADDRESSES, MACHINE_POOL and MACHINE_ID in its environment
    #[arg(long, value_name = "CMD", help_heading = DELETION)]
    before_release: Option<String>,
    /// Skip the confirmation prompt
    #[arg(short, long, help_heading = APPROVAL_OPTIONS)]
    yes: bool,
    /// Show the plan without deleting anything
    #[arg(long, help_heading = APPROVAL_OPTIONS)]
    dry_run: bool,
    #[command(flatten)]
    allow: AllowArgs,
    #[command(flatten)]
    plan: PlanFileArgs,
    #[command(flatten)]
    output: PlanOutputArgs,
    #[command(flatten)]
    schedule: ScheduleArgs,
    #[command(flatten)]
    filename_args: FilenameArgs,
    #[command(flatten)]
    wait: TimeoutArgs,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: DeleteArguments,
) -> Result<(), ExitReason> {
    let file = arguments.output.prepare()?;
    let requested = arguments.requested_deletions(invocation).await?;
    let shape = arguments.output_shape(requested.len());
    if arguments.dry_run || file.is_some() {
        return print_dry_run(invocation, &arguments, requested, file, shape).await;
    }
    let mut attempt = Attempt::First;
    while let Some((deleted, is_complete)) =
        delete_targets(invocation, &arguments, &requested, attempt).await?
    {
        let was_prompted = !arguments.yes && !arguments.plan.has_plan_file();
        if !was_prompted || !document_results::log_plans_changed_since_approval(&deleted) {
            return document_results::print_results(
                invocation,
                deleted,
                shape,
                u8::from(!is_complete),
            );
        }
        attempt = Attempt::AfterPlanChange;
    }
    if requested.len() > 1 {
        log!("Nothing to delete.");
    }
    if document_results::prints_list(invocation, shape) {
        return document_results::print_results::<AnyOutcome>(invocation, Vec::new(), shape, 0);
    }
    Ok(())
}

/// Implements `--dry-run` and `--out`.
async fn print_dry_run(
    invocation: &Invocation,
    arguments: &DeleteArguments,
    requested: Vec<RequestedDeletion>,
    file: Option<PlanFile>,
    shape: Shape,
) -> Result<(), ExitReason> {
    let mut targets = Vec::new();
    for requested in requested {
        targets.push(
            arguments
                .resolve_deletion_target(invocation, requested)
                .await?
                .0,
        );
    }

    let mut previews = Vec::new();
    let mut views = Vec::new();
    for (target, preview) in targets.iter().zip(preview_deletions(&targets).await) {
        if arguments.ignore_not_found && is_missing(&preview) {
            continue;
        }
        let preview = match preview {
            Err(error) if is_gone(&error) => {
                Err(arguments.explain_missing(invocation, target, error).await)
            }
            preview => preview,
        };
        if let Ok(preview) = &preview {
            views.push(build_view(target, invocation, &arguments.backend, preview)?);
        }
        previews.push(to_document_result(target, preview));
    }

    let is_feasible = |entry: &DocumentResult<DeletionPreview>| {
        entry.result.as_ref().is_ok_and(DeletionPreview::feasible)
    };
    let all_feasible = previews.iter().all(is_feasible);
    if all_feasible && let Some(file) = file {
        file.save(&previews)?;
    }
    print_plans(
        invocation,
        previews,
        &views,
        None,
        shape,
        u8::from(!all_feasible),
    )
}

type DeletionResults = (Vec<DocumentResult<AnyOutcome>>, bool);

/// Deletes the targets, and returns the results and whether everything is gone. Returns `None` if `--ignore-not-found`
/// leaves nothing to report.
async fn delete_targets(
    invocation: &Invocation,
    arguments: &DeleteArguments,
    requested: &[RequestedDeletion],
    attempt: Attempt,
) -> Result<Option<DeletionResults>, ExitReason> {
    let is_single = requested.len() == 1;
    let mut found = Vec::new();
    for requested in requested.iter().cloned() {
        found.push(
            arguments
                .resolve_deletion_target(invocation, requested)
                .await?,
        );
    }

    // After a changed plan or an interruption, an earlier attempt may have deleted some of the targets.
    let is_resumed =
        arguments.plan.has_plan_file() || (!is_single && attempt == Attempt::AfterPlanChange);
    let skips_missing = arguments.ignore_not_found || is_resumed;
    if !is_single
        && let Some(failures) =
            reject_unresolved_targets(invocation, arguments, &found, skips_missing).await
    {
        return Ok(Some((failures, false)));
    }

    let (targets, statuses): (Vec<_>, Vec<_>) = found.into_iter().unzip();
    let run = DeletionRun {
        targets,
        force: arguments.force.clone(),
        // A forced deletion follows no plan, but may find leftovers.
        has_previews: arguments.force.is_none()
            || statuses
                .iter()
                .any(|status| status.as_ref().is_err_and(is_gone)),
        schedule: arguments.schedule.to_options(),
    };
    let mut front_end = FrontEnd::new(invocation, arguments, statuses, skips_missing, attempt);
    let results = run.review_and_run(&mut front_end).await?;

    let mut deleted = front_end.into_failures();
    let mut is_complete = true;
    for (target, outcome) in results {
        if skips_missing && outcome.as_ref().is_err_and(is_gone) {
            continue;
        }
        is_complete &= has_succeeded(&outcome);
        deleted.push(to_document_result(&target, outcome));
    }
    Ok((!deleted.is_empty()).then_some((deleted, is_complete)))
}

impl DeleteArguments {
    fn confirmation_prompt(
        &self,
        resources: &[DeletionTarget],
        targets: &TargetEndpoints,
    ) -> String {
        let names = resources
            .iter()
            .map(|resource| format!("\"{}\"", resource.name));
        let names = names.collect::<Vec<_>>().join(", ");
        let their = if resources.len() == 1 { "its" } else { "their" };
        if self.force.is_some() {
            format!("Force delete {names} {targets}, without releasing {their} machines?")
        } else if resources.iter().all(|resource| resource.profile.is_some()) {
            format!("Delete {names} {targets}?")
        } else if resources
            .iter()
            .all(|resource| resource.kind == Kind::Pools)
        {
            format!("Release all machines of {names} {targets}?")
        } else {
            format!("Delete {names} {targets}, and release {their} machines?")
        }
    }
}

fn build_view(
    target: &DeletionTarget,
    invocation: &Invocation,
    backend: &BackendArgs,
    preview: &DeletionPreview,
) -> Result<PlanView, Error> {
    let mut view = preview.view(shows_all(invocation));
    set_target(
        &mut view,
        invocation,
        backend,
        &target.driver,
        target.document.as_ref(),
    )?;
    if matches!(target.kind, Kind::Gateway | Kind::Profile) {
        view.kind = target.kind.title();
    }
    Ok(view)
}

fn to_document_result<T>(target: &DeletionTarget, result: Result<T, Error>) -> DocumentResult<T> {
    DocumentResult {
        name: target.name.clone(),
        kind: Some(target.kind),
        heading: target.heading(),
        result,
    }
}
