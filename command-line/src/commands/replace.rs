//! `palette-maas replace`: replaces nodes of a cluster, one at a time.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_core::Pct;
use lifecycle_driver::any::{AnyDriver, AnyPreview};
use lifecycle_driver::{Operation, ReplaceOptions, ReplacedNodes, SavedPlan};
use sdk_transport::Error;

use crate::commands::plan::set_target;
use crate::commands::review::{ApprovalArgs, Change, Review, review_and_run};
use crate::context::driver_selection::BackendArgs;
use crate::help::APPROVAL_OPTIONS;
use crate::input::documents::parse_name_or_document_file_argument;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::plans::shows_all;
use crate::output::progress::LogArgs;

#[derive(Args, Debug)]
pub(crate) struct ReplaceArguments {
    /// Name or document of the cluster
    #[arg(value_name = "CLUSTER", value_parser = NonEmptyStringValueParser::new())]
    name: String,
    /// Nodes to replace, by hostname or system ID
    #[arg(value_name = "NODE", value_parser = NonEmptyStringValueParser::new())]
    nodes: Vec<String>,
    /// Replace all nodes of this pool
    #[arg(long, value_name = "POOL", value_parser = NonEmptyStringValueParser::new())]
    pool: Option<String>,
    /// Mark each machine Broken with this reason, so that it is not allocated again. Needs a MAAS admin API key and a spare
    #[arg(long, value_name = "REASON")]
    keep_out: Option<String>,
    /// Cancel the unfinished replacements of the cluster, and keep their remaining nodes
    #[arg(long)]
    cancel: bool,
    /// Approve the replacement, and skip the confirmation prompt
    #[arg(short, long, alias = "approve-repave", overrides_with = "yes", help_heading = APPROVAL_OPTIONS)]
    yes: bool,
    /// Show the plan without changing anything
    #[arg(long, help_heading = APPROVAL_OPTIONS)]
    dry_run: bool,
    /// Fail if more than COUNT nodes would be replaced. Accepts a number or a percentage; overrides `max_lost` in the document
    #[arg(long, value_name = "COUNT", help_heading = APPROVAL_OPTIONS)]
    max_lost: Option<Pct>,
    #[command(flatten)]
    wait: TimeoutArgs,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

struct Replacement<'a> {
    invocation: &'a Invocation,
    backend: &'a BackendArgs,
    driver: AnyDriver,
    name: &'a str,
    options: &'a ReplaceOptions,
}

impl Change for Replacement<'_> {
    type Preview = AnyPreview;
    type Outcome = ReplacedNodes;

    const NEEDS_PLAN: bool = true;

    async fn preview(&self) -> Result<AnyPreview, Error> {
        Ok(self
            .driver
            .preview_replace(self.name, self.options)
            .await?
            .into())
    }

    fn review(&self, preview: &AnyPreview) -> Result<Review, Error> {
        let mut view = preview.view(shows_all(self.invocation));
        set_target(&mut view, self.invocation, self.backend, &self.driver, None)?;
        // The command has no other purpose, so its confirmation is the approval.
        view.needs_approval = false;
        let is_new = matches!(preview, AnyPreview::ClusterPreview(it) if it.needs_approval);
        Ok(Review::of(
            preview,
            view,
            is_new.then_some("Replace these nodes?"),
        ))
    }

    fn start(&self, plan: Option<&SavedPlan>) -> Result<Operation<ReplacedNodes>, Error> {
        let driver = self.driver.clone().with_limits(plan, None);
        driver.replace(self.name, self.options)
    }
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: ReplaceArguments,
) -> Result<(), ExitReason> {
    let (name, document) = &parse_name_or_document_file_argument(&arguments.name)?;
    let backend = &arguments.backend;
    let mut options = ReplaceOptions::new()
        .nodes(arguments.nodes)
        .cancel(arguments.cancel);
    options.pool = arguments.pool;
    options.keep_out = arguments.keep_out;

    let max_lost = arguments
        .max_lost
        .or_else(|| document.as_ref()?.cluster().ok()?.max_lost);
    let replace_with = |driver: AnyDriver| Replacement {
        invocation,
        backend,
        driver: arguments.wait.limit(driver).with_limits(None, max_lost),
        name,
        options: &options,
    };
    let preview = async |driver: &AnyDriver| replace_with(driver.clone()).preview().await;
    let (driver, preview) = invocation
        .run_with_matching_driver(backend, (name, document.as_ref()), preview)
        .await?;

    let approval = ApprovalArgs {
        yes: arguments.yes,
        dry_run: arguments.dry_run,
    };
    let replaced = review_and_run(invocation, approval, &replace_with(driver), preview).await?;
    replaced.map_or(Ok(()), |it| invocation.output.print_value(name, &it))
}
