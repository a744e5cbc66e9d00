//! `palette-maas gateway resize`: grows a gateway without its document.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_driver::any::{AnyDriver, AnyOutcome, AnyPreview, DocumentKind};
use lifecycle_driver::{Driver, PlanView};
use sdk_transport::Error;

use crate::commands::plan::set_target;
use crate::context::driver_selection::BackendArgs;
use crate::help::APPROVAL_OPTIONS;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::DocumentResult;
use crate::output::plan_text::log_plan;
use crate::output::plans::{fail_if_maas_is_needed, omit_need_for_maas, print_plans, shows_all};
use crate::output::progress::{LogArgs, run_with_progress};
use crate::output::{Attempt, prompt_for_plan_approval};

#[derive(Args, Debug)]
pub(crate) struct ResizeArguments {
    /// Name or UID of the gateway
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    name: String,
    /// New number of nodes: 1 or 3
    size: u32,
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

pub(super) async fn run(
    invocation: &Invocation,
    arguments: ResizeArguments,
) -> Result<(), ExitReason> {
    let config = invocation.resolve_api_config()?;
    let name = &super::resolve_gateway_name(&config.palette_client()?, &arguments.name).await?;
    let mut driver = arguments.wait.limit_palette(config.palette_driver()?);
    let size = arguments.size;

    let preview = AnyPreview::from(driver.preview_resize_gateway(name, size).await?);
    let mut view = build_gateway_view(invocation, &driver, &preview)?;
    if arguments.dry_run || !preview.feasible() {
        let code = u8::from(!preview.feasible());
        return print_plans(
            invocation,
            vec![DocumentResult::named("gateway", name, Ok(preview))],
            &[view],
            code,
        );
    }
    omit_need_for_maas(&mut view);
    log_plan(&view);

    if preview.has_work() && !arguments.yes {
        fail_if_maas_is_needed(&preview)?;
        prompt_for_plan_approval(
            "Resize the gateway? It cannot shrink again.",
            Attempt::First,
        )
        .await?;
    }
    if let Some(plan) = preview.agreement() {
        driver = driver.plan(plan);
    }

    let resized = run_with_progress(invocation, driver.resize_gateway(name, size)).await?;
    invocation
        .output
        .print_value(name, &AnyOutcome::from(resized))?;
    if preview.has_work() {
        log!("Set `size: {size}` in your gateway document, or the next `apply` will fail.");
    }
    Ok(())
}

/// Returns the plan of a change to a gateway that has no document.
pub(super) fn build_gateway_view(
    invocation: &Invocation,
    driver: &Driver,
    preview: &AnyPreview,
) -> Result<PlanView, Error> {
    let mut view = preview.view(shows_all(invocation));
    let driver = AnyDriver::Clusters(Box::new(driver.clone()));
    set_target(
        &mut view,
        invocation,
        &BackendArgs::default(),
        &driver,
        None,
    )?;
    view.kind = DocumentKind::Gateway.title();
    Ok(view)
}
