//! `palette-maas gateway resize`: grows a gateway without its document.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_driver::any::{AnyDriver, AnyOutcome, AnyPreview, DocumentKind};
use lifecycle_driver::{AppliedCluster, Driver, Operation, PlanView, SavedPlan};
use sdk_transport::Error;

use crate::commands::plan::set_target;
use crate::commands::review::{ApprovalArgs, Change, Review, review_and_run};
use crate::context::driver_selection::BackendArgs;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::plans::shows_all;
use crate::output::progress::LogArgs;

#[derive(Args, Debug)]
pub(crate) struct ResizeArguments {
    /// Name or UID of the gateway
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    name: String,
    /// New number of nodes: 1 or 3
    size: u32,
    #[command(flatten)]
    approval: ApprovalArgs,
    #[command(flatten)]
    wait: TimeoutArgs,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
}

struct Resize<'a> {
    invocation: &'a Invocation,
    driver: Driver,
    name: &'a str,
    size: u32,
}

impl Change for Resize<'_> {
    type Preview = AnyPreview;
    type Outcome = AppliedCluster;

    const NEEDS_PLAN: bool = true;

    async fn preview(&self) -> Result<AnyPreview, Error> {
        Ok(self
            .driver
            .preview_resize_gateway(self.name, self.size)
            .await?
            .into())
    }

    fn review(&self, preview: &AnyPreview) -> Result<Review, Error> {
        let view = build_gateway_view(self.invocation, &self.driver, preview)?;
        let prompt = "Resize the gateway? It cannot shrink again.";
        Ok(Review::of(
            preview,
            view,
            preview.has_work().then_some(prompt),
        ))
    }

    fn start(&self, plan: Option<&SavedPlan>) -> Result<Operation<AppliedCluster>, Error> {
        let driver = plan.into_iter().fold(self.driver.clone(), Driver::plan);
        Ok(driver.resize_gateway(self.name, self.size))
    }
}

pub(super) async fn run(
    invocation: &Invocation,
    arguments: ResizeArguments,
) -> Result<(), ExitReason> {
    let config = invocation.resolve_api_config()?;
    let name = &super::resolve_gateway_name(&config.palette_client()?, &arguments.name).await?;
    let size = arguments.size;
    let resize = Resize {
        invocation,
        driver: arguments.wait.limit_palette(config.palette_driver()?),
        name,
        size,
    };
    let preview = resize.preview().await?;
    let has_work = preview.has_work();
    let Some(resized) = review_and_run(invocation, arguments.approval, &resize, preview).await?
    else {
        return Ok(());
    };

    invocation
        .output
        .print_value(name, &AnyOutcome::from(resized))?;
    if has_work {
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
