//! `palette-maas apply`: shows all plans, prompts once, applies each document and prints the results.

mod front_end;
mod review;

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use lifecycle_core::Pct;
use lifecycle_driver::RunOptions;
use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::stepwise::{ApplyRun, plan_members};
use sdk_transport::Error;

use self::front_end::FrontEnd;
use self::review::Review;
use crate::commands::hooks::{self, HookArgs};
use crate::commands::plan::{self, PlanArguments};
use crate::commands::pools;
use crate::commands::service_machines::parse_timeout;
use crate::context::driver_selection::{BackendArgs, BootstrapArgs};
use crate::help::APPROVAL_OPTIONS;
use crate::input::allowed_risks::AllowArgs;
use crate::input::documents::DocumentArgs;
use crate::input::inapplicable_options::{self, OptionScope};
use crate::input::saved_plan::PlanFileArgs;
use crate::input::schedule::ScheduleArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::metrics;
use crate::output::apply_report::RunReport;
use crate::output::document_results::{self, DocumentResult, is_human_readable_format};
use crate::output::progress::LogArgs;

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
    /// Approve replacing cluster or gateway nodes, and removing a worker pool that has nodes; `--yes` alone does not approve this
    #[arg(long, help_heading = APPROVAL_OPTIONS)]
    approve_repave: bool,
    #[command(flatten)]
    allow: AllowArgs,
    #[command(flatten)]
    schedule: ScheduleArgs,
    /// Also remove the settings and worker pools of a Palette cluster or gateway that no document has set
    #[arg(long, help_heading = CLUSTER_OPTIONS)]
    prune: bool,
    /// Start even if Palette's validation fails, or the free machines are too few or unsuitable. Safety checks still apply
    #[arg(long, help_heading = CLUSTER_OPTIONS)]
    ignore_blockers: bool,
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
        dry_run.prune = arguments.prune;
        dry_run.allow = arguments.allow;
        dry_run.schedule = arguments.schedule;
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
    mut arguments: ApplyArguments,
    mut documents: Vec<AnyDocument>,
) -> Result<(), ExitReason> {
    let reviewed = arguments.plan.read(|plan| {
        arguments.schedule.fail_fast |= plan.is_fail_fast();
        plan.arrange(&mut documents)
    })?;
    if let Some(address) = arguments.listen {
        invocation.serve_metrics(address).await?;
    }

    let options = arguments.to_options();
    let configure = |driver| {
        hooks::add_shell_hooks_to_pool_driver(driver, &arguments.hooks).with_defaults(&options)
    };
    let jobs = invocation
        .create_set_members(&arguments.backend, documents, configure)
        .await?;

    let mut review = Review::new(invocation, &arguments, &jobs, reviewed);
    if let (true, [job]) = (arguments.watch, &*jobs) {
        review
            .show_and_approve(plan_members(&jobs).await.into_previews(), None)
            .await?;
        let mut report = RunReport::create(arguments.report.clone())?;
        report.record_document_start(0, job.document.name(), None);
        return pools::reconcile_continuously(invocation, &job.driver, &job.document, report).await;
    }

    let run = ApplyRun {
        members: review.members(),
        schedule: arguments.schedule.to_options(),
    };
    let mut front_end = FrontEnd::new(review);
    loop {
        let results = run.clone().review_and_run(&mut front_end).await?;
        let results = jobs.iter().zip(results);
        let mut applied: Vec<_> = results
            .map(|(job, result)| DocumentResult::new(&job.document, result))
            .collect();
        if front_end.review.was_prompted
            && document_results::log_plans_changed_since_approval(&applied)
        {
            continue;
        }

        if is_human_readable_format(invocation) {
            front_end.review.remove_shown_warnings(&mut applied);
        }
        // This writes the report.
        drop(front_end);
        return document_results::print_results(invocation, applied, arguments.files.shape(), 0);
    }
}

impl ApplyArguments {
    fn to_options(&self) -> RunOptions {
        let mut options = self.bootstrap.to_options();
        options.max_lost = self.max_lost;
        options.timeout = self.timeout;
        options.manifest.clone_from(&self.manifest);
        options
            .approve_repave(self.approve_repave)
            .ignore_blockers(self.ignore_blockers)
            .ignore_windows(self.ignore_windows)
            .prune(self.prune)
            .allow(self.allow.risks())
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
                self.ignore_blockers,
                OptionScope::AllButPools,
            ),
            ("--prune", self.prune, OptionScope::AllButPools),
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
