//! `palette-maas delete`: shows the plans, prompts once, and deletes the clusters, gateways and machine pools.

mod targets;

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_driver::any::{AnyDriver, AnyOutcome, DocumentKind as Kind};
use lifecycle_driver::stepwise::{
    DeletionTarget, SetRun, is_missing, preview_deletions, refuse_blocked_deletions,
};
use lifecycle_driver::{DeletionPreview, PlanView, SavedPlan, Status};
use sdk_transport::{Error, ErrorKind, Report};

use self::targets::{is_gone, reject_unresolved_targets};
use crate::commands::plan::set_target;
use crate::context::driver_selection::BackendArgs;
use crate::context::target_endpoints::TargetEndpoints;
use crate::help::APPROVAL_OPTIONS;
use crate::input::deletion_operands::RequestedDeletion;
use crate::input::documents::FilenameArgs;
use crate::input::saved_plan::PlanFileArgs;
use crate::input::saved_plan::PlanOutputArgs;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::{self, DocumentResult};
use crate::output::format::OutputArgs;
use crate::output::node_table::NodeTable;
use crate::output::plan_text::log_plan;
use crate::output::plans::{print_plans, shows_all};
use crate::output::progress::{LogArgs, run_with_progress};
use crate::output::{Attempt, prompt_for_plan_approval};
use lifecycle_driver::stepwise::PlanFile;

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
    #[arg(long, value_name = "REASON", help_heading = DELETION)]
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
    plan: PlanFileArgs,
    #[command(flatten)]
    output: PlanOutputArgs,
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
    if arguments.dry_run || file.is_some() {
        return print_dry_run(invocation, &arguments, requested, file).await;
    }
    let mut attempt = Attempt::First;
    while let Some((deleted, is_complete)) =
        delete_targets(invocation, &arguments, &requested, attempt).await?
    {
        let was_prompted = !arguments.yes && !arguments.plan.has_plan_file();
        if !was_prompted || !document_results::log_plans_changed_since_approval(&deleted) {
            return document_results::print_results(invocation, deleted, u8::from(!is_complete));
        }
        attempt = Attempt::AfterPlanChange;
    }
    Ok(())
}

/// Implements `--dry-run` and `--out`.
async fn print_dry_run(
    invocation: &Invocation,
    arguments: &DeleteArguments,
    requested: Vec<RequestedDeletion>,
    file: Option<PlanFile>,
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

    let (mut previews, mut views) = (Vec::new(), Vec::new());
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
    print_plans(invocation, previews, &views, u8::from(!all_feasible))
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

    let mut shown = show_plans(invocation, arguments, found, skips_missing).await?;
    let mut deleted = std::mem::take(&mut shown.failures);
    let (mut targets, previews): (Vec<_>, Vec<_>) = shown.existing.into_iter().unzip();
    let plans = Vec::from_iter(
        previews
            .iter()
            .map(|it| it.as_ref()?.as_ref().ok()?.agreement.clone()),
    );

    if !is_single
        && arguments.force.is_none()
        && let Err(refusals) =
            refuse_blocked_deletions(&targets, previews.into_iter().flatten().collect())
    {
        return Ok(Some((to_refusals(&targets, refusals), false)));
    }

    let saved = arguments
        .plan
        .read(|plan| plan.for_deletion(&targets, &shown.missing))?;
    if let Some(saved) = saved {
        bind_plans(&mut targets, saved.into_iter().map(Some));
    } else if !arguments.yes && !targets.is_empty() {
        if arguments.force.is_none() {
            bind_plans(&mut targets, plans.into_iter());
        }
        let prompt = arguments.confirmation_prompt(&targets, &shown.endpoints);
        prompt_for_plan_approval(&prompt, attempt).await?;
    }

    let mut is_complete = true;
    for (target, outcome) in targets
        .iter()
        .zip(run_deletions(invocation, arguments, &targets).await)
    {
        if skips_missing && outcome.as_ref().is_err_and(is_gone) {
            continue;
        }
        is_complete &= outcome.as_ref().is_ok_and(AnyOutcome::is_complete);
        deleted.push(to_document_result(target, outcome));
    }
    Ok((!deleted.is_empty()).then_some((deleted, is_complete)))
}

fn bind_plans(targets: &mut [DeletionTarget], plans: impl Iterator<Item = Option<SavedPlan>>) {
    for (target, plan) in targets.iter_mut().zip(plans) {
        target.driver = target.driver.clone().with_limits(plan.as_ref(), None);
    }
}

fn to_refusals(
    targets: &[DeletionTarget],
    refusals: Vec<Error>,
) -> Vec<DocumentResult<AnyOutcome>> {
    let refusals = targets.iter().zip(refusals);
    refusals
        .map(|(target, error)| to_document_result(target, Err(error)))
        .collect()
}

/// Returns one result for each target.
async fn run_deletions(
    invocation: &Invocation,
    arguments: &DeleteArguments,
    targets: &[DeletionTarget],
) -> Vec<Result<AnyOutcome, Error>> {
    let mut outcomes = Vec::new();
    if let Some(reason) = &arguments.force {
        for target in targets {
            outcomes.push(force_delete(invocation, target, reason).await);
        }
        return outcomes;
    }

    let mut run = match SetRun::delete(targets.to_vec()).await {
        Ok(run) => run,
        Err(refusals) => return refusals.into_iter().map(Err).collect(),
    };
    while let Some(step) = run.next_step() {
        let outcome = match step.operation {
            Ok(operation) => run_with_progress(invocation, operation).await,
            Err(error) => Err(error),
        };
        run.record(&outcome);
        outcomes.push(outcome);
    }
    outcomes
}

async fn force_delete(
    invocation: &Invocation,
    target: &DeletionTarget,
    reason: &str,
) -> Result<AnyOutcome, Error> {
    let operation = target
        .driver
        .palette("`--force`")?
        .force_delete(&target.name, reason);
    Ok(run_with_progress(invocation, operation).await?.into())
}

/// The targets, after their plans have been shown.
#[derive(Default)]
struct ShownPlans {
    /// Each with its preview, unless the deletion is forced.
    existing: Vec<(DeletionTarget, Option<Result<DeletionPreview, Error>>)>,
    missing: Vec<DeletionTarget>,
    /// The errors of the missing targets that are not skipped.
    failures: Vec<DocumentResult<AnyOutcome>>,
    endpoints: TargetEndpoints,
}

async fn show_plans(
    invocation: &Invocation,
    arguments: &DeleteArguments,
    found: Vec<(DeletionTarget, Result<Status, Error>)>,
    skips_missing: bool,
) -> Result<ShownPlans, Error> {
    let (targets, statuses): (Vec<_>, Vec<_>) = found.into_iter().unzip();
    let is_single = targets.len() == 1;
    // A forced deletion follows no plan, but may find leftovers.
    let has_plans =
        arguments.force.is_none() || statuses.iter().any(|it| it.as_ref().is_err_and(is_gone));
    let previews = match has_plans {
        true => preview_deletions(&targets).await,
        false => Vec::new(),
    };

    let (mut shown, mut previews) = (ShownPlans::default(), previews.into_iter());
    for (target, status) in targets.into_iter().zip(statuses) {
        let is_deleted = status.as_ref().is_err_and(is_gone);
        let has_plan = arguments.force.is_none() || is_deleted;
        let preview = previews.next().filter(|_| has_plan);
        let heading = describe_target(
            invocation,
            arguments,
            &target,
            status.is_ok(),
            &mut shown.endpoints,
        )
        .await?;
        let feasible = preview.iter().flatten().find(|it| it.feasible());

        match (feasible, status) {
            (Some(preview), _) => {
                log_plan(&build_view(
                    &target,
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
            (None, Ok(_)) if skips_missing && preview.as_ref().is_some_and(is_missing) => {
                if !is_single {
                    log!("{heading}: not found");
                }
                shown.missing.push(target);
                continue;
            }
            (None, Ok(_)) if target.profile.is_some() => log_lines!("{heading}: in use\n"),
            (None, Ok(status)) => {
                let nodes = NodeTable::new(&target.driver, &target.name, &status);
                let nodes = nodes.render(&OutputArgs::default())?;
                log_lines!("{heading}\n\n{}", nodes.trim_end());
                log!("");
            }
            (None, Err(error)) if is_deleted => {
                if !is_single {
                    log!("{heading}: not found");
                }
                let error = arguments.explain_missing(invocation, &target, error).await;
                if !skips_missing {
                    shown.failures.push(to_document_result(&target, Err(error)));
                } else if !is_gone(&error) {
                    let warning = Report::warning("", error.message());
                    log_lines!("{}", warning.with_hint(error.hint().unwrap_or_default()));
                }
                shown.missing.push(target);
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
        shown.existing.push((target, preview));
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
        } else if resources.iter().all(|it| it.profile.is_some()) {
            format!("Delete {names} {targets}?")
        } else if resources.iter().all(|it| it.kind == Kind::Pools) {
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
    let heading = match &target.document {
        Some(document) => document.heading(),
        None => format!("{} {}", target.kind.title().to_lowercase(), target.name),
    };
    DocumentResult {
        name: target.name.clone(),
        heading,
        result,
    }
}
