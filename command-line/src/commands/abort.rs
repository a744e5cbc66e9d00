//! `palette-maas abort`: stops the provisioning of a Palette cluster.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_driver::any::{AnyDriver, AnyOutcome};
use lifecycle_driver::{DeletedCluster, DeletionPreview, Driver, Operation, SavedPlan};
use sdk_transport::Error;

use crate::commands::plan::set_target;
use crate::commands::review::{ApprovalArgs, Change, Review, review_and_run};
use crate::context::driver_selection::BackendArgs;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::combine_print_result_with_exit_code;
use crate::output::plans::shows_all;
use crate::output::progress::LogArgs;

#[derive(Args, Debug)]
pub(crate) struct AbortArguments {
    /// Name of the cluster
    #[arg(value_name = "CLUSTER", value_parser = NonEmptyStringValueParser::new())]
    name: String,
    #[command(flatten)]
    approval: ApprovalArgs,
    #[command(flatten)]
    wait: TimeoutArgs,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
}

struct Abort<'a> {
    invocation: &'a Invocation,
    driver: Driver,
    name: &'a str,
}

impl Change for Abort<'_> {
    type Preview = DeletionPreview;
    type Outcome = DeletedCluster;

    async fn preview(&self) -> Result<DeletionPreview, Error> {
        self.driver.preview_abort(self.name).await
    }

    fn review(&self, preview: &DeletionPreview) -> Result<Review, Error> {
        let mut view = preview.view(shows_all(self.invocation));
        let driver = AnyDriver::Clusters(Box::new(self.driver.clone()));
        set_target(
            &mut view,
            self.invocation,
            &BackendArgs::default(),
            &driver,
            None,
        )?;
        let name = self.name;
        Ok(Review {
            view,
            is_feasible: preview.feasible(),
            plan: preview.agreement.clone(),
            prompt: Some(format!(
                "Abort the provisioning of \"{name}\", and release its machines?"
            )),
            refusal: None,
        })
    }

    fn start(&self, plan: Option<&SavedPlan>) -> Result<Operation<DeletedCluster>, Error> {
        let driver = plan.into_iter().fold(self.driver.clone(), Driver::plan);
        Ok(driver.abort(self.name).or_else(DeletedCluster::from_error))
    }
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: AbortArguments,
) -> Result<(), ExitReason> {
    let driver = invocation.resolve_api_config()?.palette_driver()?;
    let abort = Abort {
        invocation,
        driver: arguments.wait.limit_palette(driver),
        name: &arguments.name,
    };
    let preview = abort.preview().await?;
    let Some(deleted) = review_and_run(invocation, arguments.approval, &abort, preview).await?
    else {
        return Ok(());
    };

    let outcome = AnyOutcome::from(deleted);
    let printed = invocation.output.print_value(&arguments.name, &outcome);
    combine_print_result_with_exit_code(printed, u8::from(!outcome.is_complete()))
}
