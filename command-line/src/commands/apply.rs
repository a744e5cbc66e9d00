//! `palette-maas apply`: shows all plans, prompts once, applies each document and prints the results.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use clap::Args;
use lifecycle_core::Pct;
use lifecycle_driver::any::{AnyDocument, AnyDriver, AnyOutcome, AnyPreview};
use lifecycle_driver::{Agreement, ApplyOptions};
use sdk_transport::Error;

use crate::commands::plan::{
    self, PlanArguments, fetch_status_if_exists, format_preview, preview_document,
};
use crate::commands::pools::{self, HookArgs};
use crate::context::driver_selection::BackendArgs;
use crate::context::target_endpoints::TargetEndpoints;
use crate::input::documents::DocumentArgs;
use crate::input::gateway_dependencies::GatewaysInRun;
use crate::input::inapplicable_options::{self, OptionScope};
use crate::input::saved_plan::PlanFileArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::metrics;
use crate::output::apply_report::RunReport;
use crate::output::document_results::{self, DocumentResult, format_document_heading};
use crate::output::format::Format;
use crate::output::progress::{LogArgs, run_with_progress_and_event_callback};
use crate::output::prompt_for_plan_approval;

const DEFAULT_GATEWAY_MANIFEST: &str = "gateway-manifest.yaml";

#[derive(Args, Debug, Default)]
pub(crate) struct ApplyArguments {
    #[command(flatten)]
    files: DocumentArgs,
    /// Do not ask first
    #[arg(short, long)]
    yes: bool,
    #[command(flatten)]
    plan: PlanFileArgs,
    /// Only show what would be done, as `plan` does
    #[arg(long, conflicts_with_all = ["plan", "watch"])]
    dry_run: bool,
    /// Do not begin if more machines in use would be lost: so many, or a share such as 20%; before `max_lost` of a document
    #[arg(long, value_name = "COUNT")]
    max_lost: Option<Pct>,
    /// Approve that nodes of a cluster or a gateway are replaced; `--yes` alone does not
    #[arg(long)]
    approve_repave: bool,
    /// Keep machine pools as described until Ctrl-C, also after the file has changed
    #[arg(long)]
    watch: bool,
    /// With `--watch`: serve /metrics for Prometheus and /healthz there, such as 127.0.0.1:9090
    #[arg(long, value_name = "ADDRESS", requires = "watch", value_parser = metrics::parse_listen_address)]
    listen: Option<SocketAddr>,
    #[command(flatten)]
    hooks: HookArgs,
    /// Begin although something is missing, such as machines, and let Palette wait for it
    #[arg(long)]
    despite_blockers: bool,
    /// Write a page that shows how it went, node by node
    #[arg(long, value_name = "FILE")]
    report: Option<PathBuf>,
    /// Of a gateway: where the manifest is written that registers it [default: gateway-manifest.yaml]
    #[arg(long, value_name = "FILE")]
    manifest: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

/// A document and the driver that applies it.
struct ApplyJob {
    document: AnyDocument,
    driver: AnyDriver,
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: ApplyArguments,
) -> Result<(), ExitReason> {
    if arguments.dry_run {
        let ApplyArguments { files, backend, .. } = arguments;
        return plan::run(invocation, PlanArguments::new(files, backend)).await;
    }
    let documents = arguments.files.read_documents()?;
    arguments.reject_options_without_effect(&documents)?;
    apply_documents(invocation, arguments, documents).await
}

pub(crate) async fn apply_documents(
    invocation: &Invocation,
    arguments: ApplyArguments,
    documents: Vec<AnyDocument>,
) -> Result<(), ExitReason> {
    if let Some(address) = arguments.listen {
        invocation.serve_metrics(address).await?;
    }
    let gateways = GatewaysInRun::new(&documents);
    let mut jobs = Vec::new();
    for document in documents {
        let driver = invocation
            .create_driver_for_apply(&arguments.backend, &document)
            .await?;
        let driver = pools::add_shell_hooks_to_pool_driver(driver, &arguments.hooks);
        let driver = driver.with_limits(None, arguments.max_lost);
        jobs.push(ApplyJob { document, driver });
    }
    let mut approval_state =
        show_plans_and_get_approval(invocation, &jobs, &gateways, &arguments, false).await?;
    let mut report = RunReport::create(arguments.report.clone())?;
    if let (true, [job]) = (arguments.watch, &*jobs) {
        report.record_document_start(job.document.name(), None);
        return pools::reconcile_continuously(invocation, &job.driver, &job.document, report).await;
    }
    loop {
        let applied =
            run_apply_jobs(invocation, &jobs, &approval_state, &arguments, &mut report).await;
        if !approval_state.was_prompted
            || !document_results::log_plans_changed_since_approval(&applied)
        {
            drop(report);
            return document_results::print_results(invocation, applied, 0);
        }
        approval_state =
            show_plans_and_get_approval(invocation, &jobs, &gateways, &arguments, true).await?;
    }
}

async fn run_apply_jobs(
    invocation: &Invocation,
    jobs: &[ApplyJob],
    approval_state: &Approval,
    arguments: &ApplyArguments,
    report: &mut RunReport,
) -> Vec<DocumentResult<AnyOutcome>> {
    let options = ApplyOptions::new()
        .approve_repave(arguments.approve_repave || approval_state.approves_repave)
        .despite_blockers(arguments.despite_blockers);
    let manifest = arguments.manifest.as_deref();
    let manifest = manifest.unwrap_or(Path::new(DEFAULT_GATEWAY_MANIFEST));
    let mut applied = Vec::new();
    for (index, job) in jobs.iter().enumerate() {
        if jobs.len() > 1 {
            log_lines!("\n{}", format_document_heading(&job.document));
        }
        let plan = approval_state.plans.get(index).and_then(Option::as_ref);
        let outcome = job
            .apply(invocation, plan, &options, manifest, report)
            .await;
        if let (Err(error), true) = (&outcome, jobs.len() > 1) {
            log_lines!("palette-maas: {error}");
        }
        applied.push(DocumentResult::new(&job.document, outcome));
    }
    applied
}

impl ApplyJob {
    async fn apply(
        &self,
        invocation: &Invocation,
        plan: Option<&Agreement>,
        options: &ApplyOptions,
        manifest: &Path,
        report: &mut RunReport,
    ) -> Result<AnyOutcome, Error> {
        let Self { document, driver } = self;
        let before = match report.is_enabled() {
            true => fetch_status_if_exists(driver, document).await?,
            false => None,
        };
        report.record_document_start(document.name(), before);
        let driver = driver.clone().with_limits(plan, None);
        let applying = driver.apply(document, options, manifest)?;
        let applied = run_with_progress_and_event_callback(invocation, applying, |event| {
            report.record_event(event);
        })
        .await;
        report.record_document_result(match &applied {
            Ok(applied) => applied.to_string(),
            Err(error) => error.to_string(),
        });
        applied
    }
}

impl ApplyArguments {
    /// Returns the arguments for applying a document that was generated from a running cluster.
    pub(crate) fn for_generated_document(yes: bool, backend: BackendArgs) -> Self {
        Self {
            yes,
            backend,
            ..Self::default()
        }
    }

    /// Rejects options that would have no effect.
    fn reject_options_without_effect(&self, documents: &[AnyDocument]) -> Result<(), Error> {
        let given = [
            ("--watch", self.watch, OptionScope::Pools),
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
                "--despite-blockers",
                self.despite_blockers,
                OptionScope::ClustersAndGateways,
            ),
            ("--manifest", self.manifest.is_some(), OptionScope::Gateways),
            self.backend.first_given_backend_flag(),
        ];
        inapplicable_options::reject_inapplicable_options(&given, documents.iter().map(Some))?;
        if self.watch && self.plan.has_plan_file() {
            let error = Error::invalid_input("`--watch` goes on after a plan is carried out");
            return Err(error.with_hint(
                "leave `--plan` out; `--max-lost` limits what each change of the document costs",
            ));
        }
        if self.watch && documents.len() > 1 {
            let error = Error::invalid_input("`--watch` keeps the machine pools of one document");
            return Err(error.with_hint("start it once for each of them"));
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
    /// The approved plan of each document. Empty if the run is not limited to a plan.
    plans: Vec<Option<Agreement>>,
}

/// Shows the plans and prompts for approval, or reads the approved plans from `--plan`.
async fn show_plans_and_get_approval(
    invocation: &Invocation,
    jobs: &[ApplyJob],
    gateways: &GatewaysInRun,
    arguments: &ApplyArguments,
    is_repeat: bool,
) -> Result<Approval, ExitReason> {
    let mut targets = TargetEndpoints::default();
    let names: Vec<&str> = jobs.iter().map(|job| job.document.name()).collect();
    if let Some(plans) = arguments.plan.read_saved_plans(&names)? {
        for ApplyJob { document, driver } in jobs {
            targets.add_driver_endpoints(invocation, &arguments.backend, driver, Some(document))?;
        }
        log!("{}", targets.format_heading());
        return Ok(Approval {
            plans: plans.into_iter().map(Some).collect(),
            ..Approval::default()
        });
    }
    let mut previews = Vec::new();
    for ApplyJob { document, driver } in jobs {
        targets.add_driver_endpoints(invocation, &arguments.backend, driver, Some(document))?;
        let preview = match preview_document(driver, document, gateways).await {
            Err(error) if jobs.len() == 1 => return Err(error.into()),
            preview => preview,
        };
        preview
            .iter()
            .for_each(|preview| targets.add_palette_project_from_preview(preview));
        previews.push(preview);
    }
    log!("{}", targets.format_heading());
    for (job, preview) in jobs.iter().zip(&mut previews) {
        if jobs.len() > 1 {
            log!("{}", format_document_heading(&job.document));
        }
        match preview {
            Ok(preview) => {
                targets.remove_redundant_project_from_preview(preview);
                let show_all = invocation.output.format == Some(Format::Wide);
                log_lines!("{}", format_preview(preview, show_all));
                if let AnyPreview::PoolsPreview(preview) = preview {
                    invocation.remember_printed_plan_warnings(&preview.warnings);
                }
            }
            Err(error) => log_lines!("palette-maas: {error}"),
        }
        if jobs.len() > 1 {
            log!("");
        }
    }
    let planned = || previews.iter().flatten();
    let is_feasible = planned().filter(|preview| preview.feasible()).count() == jobs.len();
    // `--despite-blockers` and `--watch` wait for missing resources.
    if !is_feasible && !arguments.despite_blockers && !arguments.watch {
        if jobs.len() > 1 {
            log!("Nothing was changed: mend what cannot be done, or leave it out.");
        }
        return Err(ExitReason::Exit(1));
    }
    if arguments.yes || !planned().any(AnyPreview::has_work) {
        return Ok(Approval::default());
    }
    let needs_approval = planned().any(AnyPreview::needs_approval);
    let approval = match needs_approval {
        true => ", and approve that nodes are replaced",
        false => "",
    };
    let question = format!("Do this {targets}{approval}?");
    prompt_for_plan_approval(&question, is_repeat).await?;
    let plans = planned()
        .map(|preview| preview.agreement().cloned())
        .collect();
    Ok(Approval {
        approves_repave: needs_approval,
        was_prompted: true,
        plans: if arguments.watch { Vec::new() } else { plans },
    })
}
