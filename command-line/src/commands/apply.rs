//! `palette-maas apply`: shows all plans, prompts once, applies each document and prints the results.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use lifecycle_core::Pct;
use lifecycle_driver::any::{AnyDocument, AnyOutcome, AnyPreview};
use lifecycle_driver::pools::OUTSIDE_WINDOW;
use lifecycle_driver::progress::count_planned_replacements;
use lifecycle_driver::stepwise::{SetMember, SetRun, preview_members};
use lifecycle_driver::{ApplyOptions, Operation, PlanView, Problem, SavedPlan, TOO_MANY_LOST};
use sdk_transport::Error;

use crate::commands::plan::{self, PlanArguments, build_view, fetch_status_if_exists, set_target};
use crate::commands::pools::{self, HookArgs};
use crate::commands::service_machines::parse_timeout;
use crate::context::driver_selection::{BackendArgs, BootstrapArgs};
use crate::help::APPROVAL_OPTIONS;
use crate::input::documents::{DocumentArgs, log_document_warnings};
use crate::input::inapplicable_options::{self, OptionScope};
use crate::input::saved_plan::PlanFileArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::metrics;
use crate::output::apply_report::RunReport;
use crate::output::document_results::{self, DocumentResult, is_human_readable_format};
use crate::output::plan_text::{log_plan, log_totals};
use crate::output::plans::shows_all;
use crate::output::progress::{
    LogArgs, blocked_plan_error, finish_restoring, run_with_progress_and_event_callback,
};
use crate::output::{Attempt, can_prompt, prompt_for_plan_approval};
use lifecycle_driver::stepwise::ReviewedPlan;

const CLUSTER_OPTIONS: &str = "Cluster and gateway options";
const POOL_OPTIONS: &str = "Machine pool options";

#[derive(Args, Debug, Default)]
pub(crate) struct ApplyArguments {
    #[command(flatten)]
    files: DocumentArgs,
    /// Apply without prompting for confirmation
    #[arg(short, long, help_heading = APPROVAL_OPTIONS)]
    yes: bool,
    /// Show the plan without changing anything
    #[arg(long, conflicts_with_all = ["plan", "watch"], help_heading = APPROVAL_OPTIONS)]
    dry_run: bool,
    #[command(flatten)]
    plan: PlanFileArgs,
    /// Fail if the plan releases or redeploys more than COUNT in-use machines, such as 2 or 20%; overrides `max_lost` in the document
    #[arg(long, value_name = "COUNT", help_heading = APPROVAL_OPTIONS)]
    max_lost: Option<Pct>,
    /// Stop waiting for a document after TIME, such as 90m; run the command again to resume [default: 24h, or twice the planned time]
    #[arg(long, value_name = "TIME", value_parser = parse_timeout, conflicts_with = "watch")]
    timeout: Option<Duration>,
    /// Write an HTML report with a timeline of each node to FILE
    #[arg(long, value_name = "FILE")]
    report: Option<PathBuf>,
    /// Approve replacing cluster or gateway nodes; `--yes` alone does not approve this
    #[arg(long, help_heading = APPROVAL_OPTIONS)]
    approve_repave: bool,
    /// Start even if Palette's validation fails, or too few machines are free and the cluster must wait. Safety checks still apply
    #[arg(long = "ignore-blockers", alias = "despite-blockers", help_heading = CLUSTER_OPTIONS)]
    despite_blockers: bool,
    /// Where to save the Kubernetes manifest that you apply with kubectl to register a new gateway [default: gateway-manifest.yaml]
    #[arg(long, value_name = "FILE", conflicts_with = "bootstrap_kubeconfig", help_heading = CLUSTER_OPTIONS)]
    manifest: Option<PathBuf>,
    #[command(flatten)]
    bootstrap: BootstrapArgs,
    /// Take machines out of service even outside the document's `maintenance_windows`
    #[arg(long, help_heading = POOL_OPTIONS)]
    ignore_windows: bool,
    /// Reconcile continuously until interrupted, and reload the document when it changes
    #[arg(long, help_heading = POOL_OPTIONS)]
    watch: bool,
    /// With `--watch`, serve Prometheus /metrics and /healthz on this address, such as 127.0.0.1:9090
    #[arg(long, value_name = "ADDRESS", requires = "watch", value_parser = metrics::parse_listen_address, help_heading = POOL_OPTIONS)]
    listen: Option<SocketAddr>,
    #[command(flatten)]
    hooks: HookArgs,
    /// Whether the document was generated from a running cluster, so that its line numbers mean nothing to the user.
    #[arg(skip)]
    is_generated: bool,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: ApplyArguments,
) -> Result<(), ExitReason> {
    if arguments.dry_run {
        let mut dry_run = PlanArguments::new(arguments.files, arguments.backend);
        dry_run.approve_repave = arguments.approve_repave;
        dry_run.max_lost = arguments.max_lost;
        dry_run.bootstrap = arguments.bootstrap;
        dry_run.ignore_windows = arguments.ignore_windows;
        return plan::run(invocation, dry_run).await;
    }
    let documents = arguments.files.read_documents()?;
    arguments.reject_options_without_effect(&documents)?;
    apply_documents(invocation, arguments, documents).await
}

pub(crate) async fn apply_documents(
    invocation: &Invocation,
    arguments: ApplyArguments,
    mut documents: Vec<AnyDocument>,
) -> Result<(), ExitReason> {
    let reviewed = arguments.plan.read(|plan| plan.arrange(&mut documents))?;
    if let Some(address) = arguments.listen {
        invocation.serve_metrics(address).await?;
    }

    let configure = |driver| {
        let driver = pools::add_shell_hooks_to_pool_driver(driver, &arguments.hooks)
            .with_limits(None, arguments.max_lost)
            .ignore_windows(arguments.ignore_windows)
            .ignore_validation(arguments.despite_blockers)
            .with_bootstrap_kubeconfig(arguments.bootstrap.kubeconfig());
        match arguments.timeout {
            Some(timeout) => driver.timeout(timeout),
            None => driver,
        }
    };
    let jobs = invocation
        .create_set_members(&arguments.backend, documents, configure)
        .await?;

    let mut approval_state = match reviewed {
        Some(plans) => show_saved_plans(invocation, &jobs, &arguments, plans).await?,
        None => show_plans_and_get_approval(invocation, &jobs, &arguments, Attempt::First).await?,
    };
    let mut report = RunReport::create(arguments.report.clone())?;
    if let (true, [job]) = (arguments.watch, &*jobs) {
        report.record_document_start(job.document.name(), None);
        return pools::reconcile_continuously(invocation, &job.driver, &job.document, report).await;
    }

    loop {
        let mut applied =
            run_apply_jobs(invocation, &jobs, &approval_state, &arguments, &mut report).await;
        if !approval_state.was_prompted
            || !document_results::log_plans_changed_since_approval(&applied)
        {
            drop(report);
            if is_human_readable_format(invocation) {
                approval_state.remove_shown_warnings(&mut applied);
            }
            return document_results::print_results(invocation, applied, 0);
        }
        approval_state =
            show_plans_and_get_approval(invocation, &jobs, &arguments, Attempt::AfterPlanChange)
                .await?;
    }
}

async fn run_apply_jobs(
    invocation: &Invocation,
    jobs: &[SetMember],
    approval_state: &Approval,
    arguments: &ApplyArguments,
    report: &mut RunReport,
) -> Vec<DocumentResult<AnyOutcome>> {
    let options = ApplyOptions::new()
        .approve_repave(arguments.approve_repave || approval_state.approves_repave)
        .despite_blockers(arguments.despite_blockers);
    let manifest = arguments.manifest.as_deref();
    let manifest = manifest.unwrap_or(Path::new(lifecycle_driver::gateway::DEFAULT_MANIFEST));
    let members = jobs.iter().zip(&approval_state.plans).map(|(job, plan)| {
        let limit = if approval_state.is_limited_to_plans {
            plan.as_ref()
        } else {
            None
        };
        SetMember {
            document: job.document.clone(),
            driver: job.driver.clone().with_limits(limit, None),
        }
    });

    let mut run = match SetRun::apply(members.collect(), &options, manifest).await {
        Ok(run) => run,
        Err(refusals) => {
            let mut results = Vec::new();
            for (job, error) in jobs.iter().zip(refusals) {
                let error =
                    finish_restoring(invocation, job.restore_after_failed_plan(error)).await;
                results.push(DocumentResult::new(&job.document, Err(error)));
            }
            return results;
        }
    };

    let mut applied = Vec::new();
    while let Some(step) = run.next_step() {
        let job = &jobs[step.index];
        if jobs.len() > 1 {
            log_lines!("\n{}", job.document.heading());
        }

        let planned = approval_state.plans[step.index]
            .as_ref()
            .map(count_planned_replacements);
        let remaining = approval_state
            .remaining_replacements
            .get(step.index)
            .copied()
            .flatten();
        let replacements = step.planned_replacements.or(remaining).or(planned);

        let outcome = run_step(
            invocation,
            job,
            step.operation,
            replacements.unwrap_or(0),
            report,
        )
        .await;
        if let (Err(error), true) = (&outcome, jobs.len() > 1) {
            // The results report the error in full.
            log!("{}: failed [{}]", job.document.name(), error.code());
        }
        run.record(&outcome);
        applied.push(DocumentResult::new(&job.document, outcome));
    }
    applied
}

async fn run_step(
    invocation: &Invocation,
    SetMember { document, driver }: &SetMember,
    operation: Result<Operation<AnyOutcome>, Error>,
    planned_replacements: u32,
    report: &mut RunReport,
) -> Result<AnyOutcome, Error> {
    let operation = operation?;
    let before = match report.is_enabled() {
        true => fetch_status_if_exists(driver, document).await?,
        false => None,
    };
    report.record_document_start(document.name(), before);

    let record = |event| report.record_event(event);
    let applied =
        run_with_progress_and_event_callback(invocation, operation, planned_replacements, record)
            .await
            .map_err(|error| error.in_file(&document.file));
    report.record_document_result(match &applied {
        Ok(applied) => applied.to_string(),
        Err(error) => error.report().to_string(),
    });
    applied
}

impl ApplyArguments {
    /// Returns the arguments for applying a document that was generated from a running cluster.
    pub(crate) fn for_generated_document(
        yes: bool,
        timeout: Option<Duration>,
        backend: BackendArgs,
    ) -> Self {
        Self {
            yes,
            timeout,
            backend,
            is_generated: true,
            ..Self::default()
        }
    }

    /// Rejects options that would have no effect.
    fn reject_options_without_effect(&self, documents: &[AnyDocument]) -> Result<(), Error> {
        let given = [
            ("--watch", self.watch, OptionScope::Pools),
            ("--ignore-windows", self.ignore_windows, OptionScope::Pools),
            (
                "--before-release",
                self.hooks.before_release.is_some(),
                OptionScope::Pools,
            ),
            (
                "--after-deploy",
                self.hooks.after_deploy.is_some(),
                OptionScope::Pools,
            ),
            (
                "--ignore-blockers",
                self.despite_blockers,
                OptionScope::AllButPools,
            ),
            ("--manifest", self.manifest.is_some(), OptionScope::Gateways),
            self.bootstrap.flag(),
            self.backend.first_given_backend_flag(),
        ];
        inapplicable_options::reject_inapplicable_options(&given, documents.iter().map(Some))?;

        if self.watch && self.plan.has_plan_file() {
            let error = Error::invalid_input("`--watch` cannot be combined with `--plan`");
            return Err(error.with_hint(
                "omit `--plan`, and use `--max-lost` to limit how many machines each change may release",
            ));
        }
        if self.watch && documents.len() > 1 {
            let error = Error::invalid_input("`--watch` supports only one document at a time");
            return Err(error.with_hint(format!(
                "run a separate `{}` for each document",
                command!("apply", "--watch")
            )));
        }
        Ok(())
    }
}

/// The changes that the user has approved.
#[derive(Default)]
struct Approval {
    approves_repave: bool,
    /// Whether the user was prompted, and can therefore be prompted again if a plan changes.
    was_prompted: bool,
    /// The plan that was shown for each document, if it is feasible.
    plans: Vec<Option<SavedPlan>>,
    /// The number of nodes that each saved plan has still to replace, if it is known.
    remaining_replacements: Vec<Option<u32>>,
    /// Whether the run must fail if it needs more than `plans` contain.
    is_limited_to_plans: bool,
    /// The warnings that the plans have shown.
    shown_warnings: Vec<Problem>,
}

impl Approval {
    fn remove_shown_warnings(&self, applied: &mut [DocumentResult<AnyOutcome>]) {
        for outcome in applied.iter_mut().filter_map(|it| it.result.as_mut().ok()) {
            let warnings = match outcome {
                AnyOutcome::AppliedCluster(cluster) => &mut cluster.warnings,
                AnyOutcome::AppliedPools(pools) => &mut pools.warnings,
                _ => continue,
            };
            warnings.retain(|warning| {
                self.shown_warnings
                    .iter()
                    .all(|it| it.message != warning.message)
            });
        }
    }
}

/// Plans all documents. Machine pools that cannot be planned get their interrupted steps ended.
async fn preview_or_restore(
    invocation: &Invocation,
    jobs: &[SetMember],
) -> Vec<Result<AnyPreview, Error>> {
    let mut previews = Vec::new();
    for (job, preview) in jobs.iter().zip(preview_members(jobs).await) {
        previews.push(match preview {
            Err(error) => {
                log_document_warnings(&job.document, &[]);
                Err(finish_restoring(invocation, job.restore_after_failed_plan(error)).await)
            }
            preview => preview,
        });
    }
    previews
}

/// Shows the plans from `--plan` as they were reviewed, and marks the parts that are done.
async fn show_saved_plans(
    invocation: &Invocation,
    jobs: &[SetMember],
    arguments: &ApplyArguments,
    plans: Vec<ReviewedPlan>,
) -> Result<Approval, ExitReason> {
    let members = jobs.iter().zip(&plans).map(|(job, plan)| SetMember {
        document: job.document.clone(),
        driver: job.driver.clone().with_limits(Some(&plan.saved), None),
    });
    // The run reports the errors of planning.
    let current = preview_members(&members.collect::<Vec<_>>()).await;

    let mut approval = Approval {
        is_limited_to_plans: true,
        ..Approval::default()
    };
    let mut views = Vec::new();
    for ((SetMember { document, driver }, plan), current) in jobs.iter().zip(plans).zip(current) {
        let mut view = if let Some(preview) = &plan.preview {
            build_view(invocation, &arguments.backend, driver, document, preview).await?
        } else {
            let mut view = PlanView::of_saved_plan(&plan.saved, shows_all(invocation));
            set_target(
                &mut view,
                invocation,
                &arguments.backend,
                driver,
                Some(document),
            )?;
            view
        };
        // Applying a saved plan approves the replacements in it.
        view.needs_approval = false;

        let current = current.ok();
        if let Some(current) = &current {
            plan.mark_progress(&mut view, current, shows_all(invocation));
        }
        log_document_warnings(document, view.problems_mut());
        log_plan(&view);

        let rest = current.as_ref().and_then(AnyPreview::agreement);
        approval
            .remaining_replacements
            .push(rest.map(count_planned_replacements));
        approval
            .shown_warnings
            .extend_from_slice(view.problems_mut());
        approval.plans.push(Some(plan.saved));
        views.push(view);
    }

    log_totals(&views, 0);
    invocation.remember_printed_plan_warnings(&approval.shown_warnings);
    Ok(approval)
}

/// Shows the plans and prompts for approval.
async fn show_plans_and_get_approval(
    invocation: &Invocation,
    jobs: &[SetMember],
    arguments: &ApplyArguments,
    attempt: Attempt,
) -> Result<Approval, ExitReason> {
    let mut previews = preview_or_restore(invocation, jobs).await;
    if let Some(Err(error)) = previews.pop_if(|it| jobs.len() == 1 && it.is_err()) {
        return Err(error.into());
    }

    // The run starts at once, and reports an exceeded limit as its error.
    if arguments.yes && !arguments.watch {
        for preview in previews.iter_mut().flatten() {
            let warnings = match preview {
                AnyPreview::ClusterPreview(preview) if preview.feasible => &mut preview.warnings,
                AnyPreview::PoolsPreview(preview) if preview.feasible => &mut preview.warnings,
                _ => continue,
            };
            warnings.retain(|warning| warning.code != TOO_MANY_LOST);
        }
    }
    if arguments.watch {
        for preview in previews.iter_mut().flatten() {
            // A watch waits for the window.
            if let AnyPreview::PoolsPreview(preview) = preview {
                preview.warnings.retain(|it| it.code != OUTSIDE_WINDOW);
            }
        }
    }

    let mut shown_warnings = Vec::new();
    let mut views = Vec::new();
    for (SetMember { document, driver }, preview) in jobs.iter().zip(&previews) {
        let preview = match preview {
            Ok(preview) => preview,
            Err(error) => {
                log_lines!("{}\n{}\n", document.heading(), error.report());
                continue;
            }
        };

        let mut view =
            build_view(invocation, &arguments.backend, driver, document, preview).await?;
        // The prompt asks for this approval too.
        view.needs_approval &= !arguments.approve_repave && (arguments.yes || !can_prompt());
        if arguments.is_generated {
            for problem in view.problems_mut() {
                problem.position = None;
                problem.set_file("");
            }
            view.needs_approval = false;
        } else {
            log_document_warnings(document, view.problems_mut());
            shown_warnings.extend_from_slice(&document.warnings);
        }

        log_plan(&view);
        shown_warnings.extend_from_slice(match preview {
            AnyPreview::ClusterPreview(preview) => &preview.warnings,
            AnyPreview::PoolsPreview(preview) => &preview.warnings,
            AnyPreview::ProfilePreview(preview) => &preview.warnings,
            _ => &[],
        });
        views.push(view);
    }
    log_totals(&views, jobs.len() - views.len());
    invocation.remember_printed_plan_warnings(&shown_warnings);

    let planned = || previews.iter().flatten();
    let is_feasible = planned().filter(|preview| preview.feasible()).count() == jobs.len();
    let waits_for_resources = arguments.despite_blockers || arguments.watch;
    if !is_feasible && !waits_for_resources {
        for (job, _) in jobs
            .iter()
            .zip(&previews)
            .filter(|(_, preview)| preview.is_ok())
        {
            finish_restoring(
                invocation,
                job.restore_after_failed_plan(blocked_plan_error()),
            )
            .await;
        }
        if jobs.len() > 1 {
            log!(
                "Nothing was changed. Fix the errors above, or omit the documents that have errors."
            );
        }
        return Err(ExitReason::Exit(1));
    }

    let plans = previews.iter();
    let plans = plans
        .map(|preview| preview.as_ref().ok()?.agreement().cloned())
        .collect();
    if arguments.yes || !planned().any(AnyPreview::has_work) {
        return Ok(Approval {
            plans,
            shown_warnings,
            ..Approval::default()
        });
    }

    let needs_approval = planned().any(AnyPreview::needs_approval);
    let prompt = match needs_approval {
        true => "Apply these changes and approve replacing nodes?",
        false => "Apply these changes?",
    };
    prompt_for_plan_approval(prompt, attempt).await?;
    Ok(Approval {
        approves_repave: needs_approval,
        was_prompted: true,
        shown_warnings,
        plans,
        is_limited_to_plans: !arguments.watch,
        ..Approval::default()
    })
}
