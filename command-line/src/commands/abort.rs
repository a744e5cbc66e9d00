//! `palette-maas abort`: stops the provisioning of a Palette cluster.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_driver::DeletedCluster;
use lifecycle_driver::any::{AnyDriver, AnyOutcome};
use lifecycle_driver::stepwise::has_succeeded;

use crate::commands::plan::set_target;
use crate::context::driver_selection::BackendArgs;
use crate::help::APPROVAL_OPTIONS;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::{self, DocumentResult};
use crate::output::plan_text::log_plan;
use crate::output::plans::{print_plans, shows_all};
use crate::output::progress::{LogArgs, run_with_progress};
use crate::output::{Attempt, prompt_for_plan_approval};

#[derive(Args, Debug)]
pub(crate) struct AbortArguments {
    /// Name of the cluster
    #[arg(value_name = "CLUSTER", value_parser = NonEmptyStringValueParser::new())]
    name: String,
    /// Skip the confirmation prompt
    #[arg(short, long, help_heading = APPROVAL_OPTIONS)]
    yes: bool,
    /// Show the plan without changing anything
    #[arg(long, help_heading = APPROVAL_OPTIONS)]
    dry_run: bool,
    #[command(flatten)]
    wait: TimeoutArgs,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: AbortArguments,
) -> Result<(), ExitReason> {
    let name = &arguments.name;
    let driver = invocation.resolve_api_config()?.palette_driver()?;
    let any_driver = AnyDriver::Clusters(Box::new(driver.clone()));

    // The cluster can get more machines while the prompt is open, which changes the plan.
    let mut attempt = Attempt::First;
    loop {
        let preview = driver.preview_abort(name).await?;
        let mut view = preview.view(shows_all(invocation));
        set_target(
            &mut view,
            invocation,
            &BackendArgs::default(),
            &any_driver,
            None,
        )?;
        if arguments.dry_run || !preview.feasible() {
            let code = u8::from(!preview.feasible());
            return print_plans(
                invocation,
                vec![DocumentResult::named("cluster", name, Ok(preview))],
                &[view],
                code,
            );
        }
        log_plan(&view);

        let mut approved = arguments.wait.limit_palette(driver.clone());
        if !arguments.yes {
            let prompt = format!("Abort the provisioning of \"{name}\", and release its machines?");
            prompt_for_plan_approval(&prompt, attempt).await?;
            if let Some(plan) = &preview.agreement {
                approved = approved.plan(plan);
            }
        }

        let outcome = run_with_progress(
            invocation,
            approved.abort(name).or_else(DeletedCluster::from_error),
        )
        .await
        .map(AnyOutcome::from);
        let is_complete = has_succeeded(&outcome);
        let results = vec![DocumentResult::named("cluster", name, outcome)];
        if arguments.yes || !document_results::log_plans_changed_since_approval(&results) {
            return document_results::print_results(invocation, results, u8::from(!is_complete));
        }
        attempt = Attempt::AfterPlanChange;
    }
}
