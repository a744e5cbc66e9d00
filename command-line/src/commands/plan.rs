//! `palette-maas check` and `palette-maas plan`. Neither changes any infrastructure.

use std::path::{Path, PathBuf};

use clap::Args;
use lifecycle_core::Pct;
use lifecycle_driver::any::{AnyDocument, AnyDriver, AnyPreview};
use lifecycle_driver::ffi::run_cancellable;
use lifecycle_driver::stepwise::{
    PlanFile, SetMember, Versions, check_offline, estimate_offline, plan_members, preview_versions,
};
use lifecycle_driver::{PlanView, Preflight, Status, timed_steps};
use sdk_transport::{Error, ErrorKind};

use crate::commands::status::fetch_status;
use crate::context::driver_selection::{BackendArgs, BootstrapArgs};
use crate::context::target_endpoints::TargetEndpoints;
use crate::input::allowed_risks::AllowArgs;
use crate::input::documents::{DocumentArgs, log_document_warnings};
use crate::input::inapplicable_options;
use crate::input::schedule::ScheduleArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::{self, DocumentResult, is_human_readable_format};
use crate::output::format::Format;
use crate::output::html_report::{Section, Timeline, render_page, schedule_sections};
use crate::output::plan_text::Layout;
use crate::output::plans::{print_failure_comment, print_plans, shows_all};

#[derive(Args, Debug)]
pub(crate) struct CheckArguments {
    #[command(flatten)]
    files: DocumentArgs,
    /// Only validate the documents and the files that they name; needs no credentials or secrets
    #[arg(long, conflicts_with_all = ["allow", "backend", "management", "context", "namespace", "bootstrap_kubeconfig"])]
    offline: bool,
    #[command(flatten)]
    allow: AllowArgs,
    #[command(flatten)]
    pub(crate) bootstrap: BootstrapArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

#[derive(Args, Debug)]
pub(crate) struct PlanArguments {
    #[command(flatten)]
    files: DocumentArgs,
    /// Exit with status 2 if the plan has changes
    #[arg(long)]
    detailed_exitcode: bool,
    /// Save the plan to FILE for `apply --plan`; if planning fails, an older plan in FILE is removed
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Plan without the document's `maintenance_windows`
    #[arg(long, conflicts_with = "from")]
    pub(crate) ignore_windows: bool,
    /// Plan to remove the settings and worker pools that no document has set, too
    #[arg(long, conflicts_with = "from")]
    pub(crate) prune: bool,
    /// Compare with the documents in PATH instead of with the servers; needs no credentials
    #[arg(long, value_name = "PATH", conflicts_with_all = ["out", "allow", "backend", "management", "context", "namespace", "bootstrap_kubeconfig"], help_heading = "Offline options")]
    from: Option<PathBuf>,
    /// Number of free machines to assume with --from [default: as many as the change needs]
    #[arg(
        long,
        value_name = "COUNT",
        requires = "from",
        help_heading = "Offline options"
    )]
    spare_machines: Option<u32>,
    /// The `--approve-repave` of `apply --dry-run`.
    #[arg(skip)]
    pub(crate) approve_repave: bool,
    /// Check that the plan releases or redeploys at most COUNT in-use machines, such as 2 or 20%; overrides `max_lost` in the documents
    #[arg(long, value_name = "COUNT")]
    pub(crate) max_lost: Option<Pct>,
    #[command(flatten)]
    pub(crate) allow: AllowArgs,
    #[command(flatten)]
    pub(crate) schedule: ScheduleArgs,
    #[command(flatten)]
    pub(crate) bootstrap: BootstrapArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

impl PlanArguments {
    pub(crate) fn new(files: DocumentArgs, backend: BackendArgs) -> Self {
        Self {
            files,
            detailed_exitcode: false,
            out: None,
            from: None,
            spare_machines: None,
            approve_repave: false,
            max_lost: None,
            schedule: ScheduleArgs::default(),
            ignore_windows: false,
            prune: false,
            allow: AllowArgs::default(),
            bootstrap: BootstrapArgs::default(),
            backend,
        }
    }
}

pub(crate) async fn run_preflight_checks(
    invocation: &Invocation,
    arguments: CheckArguments,
) -> Result<(), ExitReason> {
    let documents = arguments.files.read_documents()?;
    let backend = &arguments.backend;
    inapplicable_options::reject_inapplicable_options(
        &[
            backend.first_given_backend_flag(),
            arguments.bootstrap.flag(),
        ],
        documents.iter().map(Some),
    )?;

    let checks = if arguments.offline {
        documents.iter().map(check_offline).map(Ok).collect()
    } else {
        invocation
            .run_preflights(backend, &arguments.bootstrap, &arguments.allow, &documents)
            .await
    };
    let mut is_ok = true;
    let mut found = Vec::new();
    for (document, checked) in documents.iter().zip(checks) {
        let shown: Vec<_> = if is_human_readable_format(invocation) {
            checked
                .iter()
                .flat_map(Preflight::problems)
                .cloned()
                .collect()
        } else {
            Vec::new()
        };
        log_document_warnings(document, &shown);
        is_ok &= checked.as_ref().is_ok_and(Preflight::is_ok);
        found.push(DocumentResult::new(document, checked));
    }
    document_results::print_results(invocation, found, arguments.files.shape(), u8::from(!is_ok))
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: PlanArguments,
) -> Result<(), ExitReason> {
    let planned = match &arguments.from {
        Some(from) => plan_offline(invocation, from, &arguments).await,
        None => plan_online(invocation, &arguments).await,
    };
    if let (Err(ExitReason::Failed(error)), Some(Format::Markdown)) =
        (&planned, invocation.output.format)
    {
        let paths = arguments.files.paths();
        let paths: Vec<_> = paths.iter().map(|path| path.to_string_lossy()).collect();
        // The command fails with the original error, even if its output is closed.
        print_failure_comment(invocation, &paths.join(" "), error).ok();
    }
    planned
}

async fn plan_online(invocation: &Invocation, arguments: &PlanArguments) -> Result<(), ExitReason> {
    let out = arguments
        .out
        .as_deref()
        .map(PlanFile::remove_previous_plan)
        .transpose()?;

    let documents = arguments.files.read_documents()?;
    let backend = &arguments.backend;
    inapplicable_options::reject_inapplicable_options(
        &[
            backend.first_given_backend_flag(),
            arguments.bootstrap.flag(),
        ],
        documents.iter().map(Some),
    )?;

    let mut options = arguments.bootstrap.to_options();
    options.max_lost = arguments.max_lost;
    let options = options
        .ignore_windows(arguments.ignore_windows)
        .prune(arguments.prune)
        .allow(arguments.allow.risks());
    let limited = |driver: AnyDriver| driver.with_defaults(&options).assuming_secrets();
    let members = invocation
        .create_set_members(backend, documents, limited)
        .await?;

    let plans = plan_members(&members).await;
    let estimate = plans.estimate(arguments.schedule.to_options()).await;

    let mut planned = Vec::new();
    let mut sections = Vec::new();
    let mut views = Vec::new();
    for (SetMember { document, driver }, preview) in members.iter().zip(plans.into_previews()) {
        let mut shown = Vec::new();
        if let Ok(preview) = &preview {
            let mut view = build_view(invocation, backend, driver, document, preview).await?;
            // Applying a saved plan approves the replacements in it.
            view.needs_approval &= !arguments.approve_repave && out.is_none();
            if invocation.output.format == Some(Format::Html) {
                sections.push(build_plan_html_section(driver, document, preview, &view).await?);
            }
            if is_human_readable_format(invocation) {
                shown = view.problems_mut().to_vec();
            }
            views.push(view);
        }
        log_document_warnings(document, &shown);
        planned.push(DocumentResult::new(document, preview));
    }

    let previews = || planned.iter().map(|outcome| outcome.result.as_ref());
    let is_feasible = previews().all(|result| result.is_ok_and(AnyPreview::feasible));
    let has_work = previews().any(|result| result.is_ok_and(AnyPreview::has_work));
    let code = exit_code(is_feasible, arguments.detailed_exitcode && has_work);
    if is_feasible && let Some(out) = out {
        if arguments.schedule.fail_fast {
            out.save_with_fail_fast(&planned)?;
        } else {
            out.save(&planned)?;
        }
    }

    match invocation.output.format {
        Some(Format::Html) if previews().all(|result| result.is_ok()) => {
            schedule_sections(&mut sections, estimate.as_ref());
            let totals =
                Layout::default().format(&PlanView::totals_of_set(&views, 0, estimate.as_ref()));
            document_results::combine_print_result_with_exit_code(
                invocation
                    .output
                    .print_text(&render_page(&sections, &totals)),
                code,
            )
        }
        _ => print_plans(
            invocation,
            planned,
            &views,
            estimate.as_ref(),
            arguments.files.shape(),
            code,
        ),
    }
}

const fn exit_code(is_feasible: bool, reports_changes: bool) -> u8 {
    match (is_feasible, reports_changes) {
        (false, _) => 1,
        (true, true) => 2,
        (true, false) => 0,
    }
}

/// Implements `plan --from`.
async fn plan_offline(
    invocation: &Invocation,
    from: &Path,
    arguments: &PlanArguments,
) -> Result<(), ExitReason> {
    if invocation.output.format == Some(Format::Html) {
        return Err(Error::invalid_input("`--from` does not support `-o html`")
            .with_hint("use `-o markdown`")
            .into());
    }

    let versions = arguments.files.read_versions(from)?;
    for it in versions.iter().filter(|version| !version.is_removed) {
        log_document_warnings(&it.document, &[]);
    }

    let spare_machines = arguments.spare_machines;
    let max_lost = arguments.max_lost;
    let schedule = arguments.schedule.to_options();
    let (versions, previews, estimate) = run_cancellable(move |is_cancelled| {
        let previews = preview_versions(&versions, spare_machines, max_lost, is_cancelled);
        let estimate = estimate_offline(&versions, &previews, spare_machines, schedule);
        (versions, previews, estimate)
    })
    .await?;

    let mut planned = Vec::new();
    let mut views = Vec::new();
    let mut is_feasible = true;
    let mut has_work = false;
    for (Versions { document, .. }, preview) in versions.iter().zip(previews) {
        is_feasible &= preview.as_ref().is_ok_and(|preview| preview.feasible);
        if let Ok(preview) = &preview {
            has_work |= preview.has_work();
            let mut view = preview.view(shows_all(invocation));
            view.kind = document.kind().title();
            view.problems_mut().iter_mut().for_each(|problem| {
                problem.set_file(&document.file);
                if problem.path.starts_with('/') {
                    problem.position = document.positions.locate(&problem.path);
                }
            });
            views.push(view);
        }
        planned.push(DocumentResult::new(document, preview));
    }

    print_plans(
        invocation,
        planned,
        &views,
        estimate.as_ref(),
        arguments.files.shape(),
        exit_code(is_feasible, arguments.detailed_exitcode && has_work),
    )
}

/// Returns the view of a preview, with the details that only the CLI knows: the endpoints and the document's file.
pub(crate) async fn build_view(
    invocation: &Invocation,
    backend: &BackendArgs,
    driver: &AnyDriver,
    document: &AnyDocument,
    preview: &AnyPreview,
) -> Result<PlanView, Error> {
    let format = invocation.output.format;
    let mut view = preview.view(shows_all(invocation) || format == Some(Format::Html));
    set_target(&mut view, invocation, backend, driver, Some(document))?;
    let is_pools = matches!(preview, AnyPreview::PoolsPreview(_));
    for problem in view.problems_mut() {
        problem.set_file(&document.file);
        // The warnings of machine pools have only a path.
        if is_pools && problem.path.starts_with('/') {
            problem.position = document.positions.locate(&problem.path);
        }
    }
    let shows_steps = matches!(format, Some(Format::Wide | Format::Markdown | Format::Html));
    if shows_steps && !is_pools && preview.feasible() {
        view.steps = timed_steps(preview.plan(), &driver.describe_plan(preview.plan()).await?);
    }
    Ok(view)
}

/// Names the endpoints of the driver in a view. A blocked plan does not contain them.
pub(crate) fn set_target(
    view: &mut PlanView,
    invocation: &Invocation,
    backend: &BackendArgs,
    driver: &AnyDriver,
    document: Option<&AnyDocument>,
) -> Result<(), Error> {
    let mut targets = TargetEndpoints::default();
    targets.add_driver_endpoints(invocation, backend, driver, document)?;
    view.endpoints = targets.names();
    view.retain_problems(|problem| !invocation.repeats_skipped_checks(problem));
    if document.is_some_and(|document| document.gateway().is_ok()) {
        view.kind = "Gateway";
    }
    if document.is_some_and(|document| document.profile().is_ok()) {
        view.kind = "Cluster profile";
        view.endpoints.truncate(1);
    }
    Ok(())
}

/// Returns the status before the document is applied, or `None` if the resource does not exist.
pub(crate) async fn fetch_status_if_exists(
    driver: &AnyDriver,
    document: &AnyDocument,
) -> Result<Option<Status>, Error> {
    if document.profile().is_ok() {
        return Ok(None);
    }
    match fetch_status(driver, document.name(), Some(document)).await {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        snapshot => snapshot.map(Some),
    }
}

async fn build_plan_html_section(
    driver: &AnyDriver,
    document: &AnyDocument,
    preview: &AnyPreview,
    view: &PlanView,
) -> Result<Section, Error> {
    let steps = driver.describe_plan(preview.plan()).await?;
    let before = fetch_status_if_exists(driver, document).await?;
    // The timeline shows the steps.
    let mut summary = view.clone();
    summary.steps.clear();
    Ok(Section {
        title: format!("Plan for {}", preview.name()),
        summary: summary.to_string().trim_end().to_owned(),
        timeline: Timeline::from_plan(preview.plan(), &steps, before.as_ref()),
    })
}
