//! `palette-maas replace`: replaces nodes of a cluster, one at a time.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_core::Pct;
use lifecycle_driver::ReplaceOptions;
use lifecycle_driver::any::{AnyDriver, AnyPreview};

use crate::commands::plan::set_target;
use crate::context::driver_selection::BackendArgs;
use crate::help::APPROVAL_OPTIONS;
use crate::input::documents::parse_name_or_document_file_argument;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::plan_text::log_plan;
use crate::output::plans::{fail_if_maas_is_needed, omit_need_for_maas, print_plan, shows_all};
use crate::output::progress::{LogArgs, run_with_progress};
use crate::output::{Attempt, prompt_for_plan_approval};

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
    #[arg(short, long, alias = "approve-repave", help_heading = APPROVAL_OPTIONS)]
    yes: bool,
    /// Show the plan without changing anything
    #[arg(long, help_heading = APPROVAL_OPTIONS)]
    dry_run: bool,
    /// Fail if more than COUNT nodes would be replaced. Accepts a number or a percentage
    #[arg(long, value_name = "COUNT", help_heading = APPROVAL_OPTIONS)]
    max_lost: Option<Pct>,
    #[command(flatten)]
    wait: TimeoutArgs,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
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

    let limited = |driver: &AnyDriver| driver.clone().with_limits(None, arguments.max_lost);
    let preview = async |driver: &AnyDriver| limited(driver).preview_replace(name, &options).await;
    let (driver, preview) = invocation
        .run_with_matching_driver(backend, (name, document.as_ref()), preview)
        .await?;
    let has_nodes = !preview.replaces.is_empty();

    let preview = AnyPreview::from(preview);
    let mut view = preview.view(shows_all(invocation));
    set_target(&mut view, invocation, backend, &driver, None)?;
    // The command has no other purpose, so its confirmation is the approval.
    view.needs_approval = false;
    if arguments.dry_run || !preview.feasible() {
        let code = u8::from(!preview.feasible());
        return print_plan(invocation, preview, view, code);
    }
    omit_need_for_maas(&mut view);
    log_plan(&view);

    if has_nodes && !arguments.yes {
        fail_if_maas_is_needed(&preview)?;
        prompt_for_plan_approval("Replace these nodes?", Attempt::First).await?;
    }

    // The plan approves exactly the nodes that were shown.
    let driver = limited(&driver).with_limits(preview.agreement(), None);
    let replacing = arguments.wait.limit(driver).replace(name, &options)?;
    let replaced = run_with_progress(invocation, replacing).await?;
    invocation.output.print_value(name, &replaced)
}
