//! `palette-maas service`: rolling restarts and hardware tests.

use std::collections::BTreeMap;

use clap::builder::NonEmptyStringValueParser;
use clap::{ArgGroup, Args};
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::pools::{
    InterruptedWork, ServiceOptions, ServicePreview, ServiceTargets, ServicedPools,
    restore_after_failed_plan,
};
use lifecycle_driver::{Operation, PlanView, SavedPlan};
use sdk_transport::Error;

use crate::api::argument_values::parse_duration;
use crate::commands::hooks::run_shell_hook;
use crate::commands::review::{ApprovalArgs, Change, Review, review_and_run};
use crate::context::driver_selection::BackendArgs;
use crate::context::target_endpoints::TargetEndpoints;
use crate::help::HOOK_OPTIONS;
use crate::input::allowed_risks::AllowArgs;
use crate::input::documents::parse_name_or_document_file_argument;
use crate::input::saved_plan::PlanFileArgs;
use crate::input::saved_plan::PlanOutputArgs;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::plan_text::log_plan;
use crate::output::plans::shows_all;
use crate::output::progress::{LogArgs, blocked_plan_error, finish_restoring, run_with_progress};
use sdk_transport::ErrorKind;

const ACTION: &str = "Action options";
const ROLLOUT: &str = "Rollout options";

#[derive(Args, Debug)]
#[command(group(ArgGroup::new("action").required(true).args(["reboot", "test"])))]
pub(crate) struct ServiceArguments {
    /// Machine pool document, or the name of a cluster to service its workers
    #[arg(value_name = "FILE|CLUSTER", value_parser = NonEmptyStringValueParser::new())]
    name: String,
    /// Restart the machines
    #[arg(long, alias = "restart", help_heading = ACTION)]
    reboot: bool,
    /// Run the MAAS testing script with this name or tag (repeatable)
    #[arg(long, value_name = "SCRIPT", help_heading = ACTION)]
    test: Vec<String>,
    /// Pass a parameter to a `--test` script, in the form SCRIPT.PARAMETER=VALUE (repeatable)
    #[arg(long, value_name = "KEY=VALUE", requires = "test", value_parser = parse_test_script_parameter, help_heading = ACTION)]
    parameter: Vec<(String, String, String)>,
    /// Service only this pool (repeatable)
    #[arg(long, value_name = "NAME", help_heading = ROLLOUT)]
    pool: Vec<String>,
    /// Service only this machine (repeatable)
    #[arg(long, value_name = "HOSTNAME", help_heading = ROLLOUT)]
    machine: Vec<String>,
    /// Maximum number of unavailable machines, including machines that are locked or in maintenance
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..), help_heading = ROLLOUT)]
    max_parallel: u32,
    /// Time to wait after each machine, such as 10m
    #[arg(long, value_name = "TIME", value_parser = parse_seconds, default_value = "0s", help_heading = ROLLOUT)]
    between: u32,
    /// Skip machines that passed the tests within TIME, such as 30d
    #[arg(long, value_name = "TIME", value_parser = parse_seconds, requires = "test", help_heading = ROLLOUT)]
    older_than: Option<u32>,
    /// Cut the power of running machines that neither MAAS nor --shut-down can shut down gracefully
    #[arg(long, help_heading = ROLLOUT)]
    allow_power_cut: bool,
    /// Take machines out of service even outside the document's `maintenance_windows`
    #[arg(long, help_heading = ROLLOUT)]
    ignore_windows: bool,
    /// Run CMD before each machine is taken out of service
    #[arg(long, value_name = "CMD", help_heading = HOOK_OPTIONS)]
    before: Option<String>,
    /// Run CMD after each machine is back in service
    #[arg(long, value_name = "CMD", help_heading = HOOK_OPTIONS)]
    after: Option<String>,
    /// Run CMD to shut down a machine that MAAS cannot shut down gracefully, such as `ssh "$MACHINE_NAME" sudo poweroff`
    #[arg(long, value_name = "CMD", help_heading = HOOK_OPTIONS)]
    shut_down: Option<String>,
    #[command(flatten)]
    approval: ApprovalArgs,
    #[command(flatten)]
    allow: AllowArgs,
    #[command(flatten)]
    plan: PlanFileArgs,
    #[command(flatten)]
    output: PlanOutputArgs,
    #[command(flatten)]
    wait: TimeoutArgs,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

fn parse_test_script_parameter(text: &str) -> Result<(String, String, String), String> {
    let parts = text.split_once('=').and_then(|(name, value)| {
        let (script, name) = name.rsplit_once('.')?;
        Some((script.to_owned(), name.to_owned(), value.to_owned()))
    });
    parts.ok_or_else(|| {
        "expected SCRIPT.NAME=VALUE, such as `firmware-r740.version=2.19`".to_owned()
    })
}

pub(crate) fn parse_seconds(text: &str) -> Result<u32, String> {
    let seconds = parse_duration(text).and_then(|duration| u32::try_from(duration.as_secs()).ok());
    seconds.ok_or_else(|| "expected a duration such as `90s`, `10m`, `2h` or `30d`".to_owned())
}

pub(crate) fn parse_timeout(text: &str) -> Result<std::time::Duration, String> {
    match parse_seconds(text)? {
        0 => Err("the timeout must be at least 1s".to_owned()),
        seconds => Ok(std::time::Duration::from_secs(seconds.into())),
    }
}

/// Adds the `--shut-down` hook, if it was given.
pub(crate) fn with_shutdown_hook(
    servers: ServiceTargets,
    command: Option<&String>,
) -> ServiceTargets {
    match command.cloned() {
        Some(command) => servers.shut_down(move |machine| run_shell_hook(command.clone(), machine)),
        None => servers,
    }
}

impl ServiceArguments {
    fn to_service_options(&self) -> ServiceOptions {
        let mut options = ServiceOptions::new().tests(self.test.clone());
        for (script, name, value) in &self.parameter {
            let values: &mut BTreeMap<_, _> = options.parameters.entry(script.clone()).or_default();
            values.insert(name.clone(), value.clone());
        }
        options.pools = (!self.pool.is_empty()).then(|| self.pool.clone());
        options.machines = (!self.machine.is_empty()).then(|| self.machine.clone());
        options.max_parallel = Some(self.max_parallel);
        options.between_s = self.between;
        options.older_than_s = self.older_than;
        options.allow_power_cut = self.allow_power_cut;
        options
    }
}

/// Returns the endpoints and the Palette project for the heading and the prompt.
async fn resolve_target_endpoints(
    invocation: &Invocation,
    backend: &BackendArgs,
    driver: &AnyDriver,
    name: &str,
) -> Result<TargetEndpoints, Error> {
    let mut targets = TargetEndpoints::default();
    targets.add_driver_endpoints(invocation, backend, driver, None)?;
    if let AnyDriver::Clusters(driver) = driver {
        // The API key may not be allowed to see the project.
        targets.add_palette_project(driver.place_of(name).await.ok().flatten());
    }
    Ok(targets)
}

struct Service<'a> {
    invocation: &'a Invocation,
    servers: ServiceTargets,
    options: &'a ServiceOptions,
    targets: TargetEndpoints,
}

impl Change for Service<'_> {
    type Preview = ServicePreview;
    type Outcome = ServicedPools;

    async fn preview(&self) -> Result<ServicePreview, Error> {
        self.servers.preview_service(self.options).await
    }

    fn review(&self, preview: &ServicePreview) -> Result<Review, Error> {
        let mut view = preview.view(shows_all(self.invocation));
        view.endpoints = self.targets.names();

        let action = if self.options.tests.is_empty() {
            "Restart"
        } else {
            "Test"
        };
        let prompt = match preview.machines.len() {
            0 => None,
            1 => Some(format!("{action} 1 machine {}?", self.targets)),
            count => Some(format!("{action} {count} machines {}?", self.targets)),
        };
        Ok(Review {
            view,
            is_feasible: preview.feasible(),
            plan: preview.agreement.clone(),
            prompt,
            refusal: None,
        })
    }

    fn start(&self, plan: Option<&SavedPlan>) -> Result<Operation<ServicedPools>, Error> {
        let servers = plan
            .into_iter()
            .fold(self.servers.clone(), ServiceTargets::plan);
        Ok(servers.service(self.options))
    }

    async fn after_blocked_plan(&self) {
        let work = InterruptedWork::Service(self.options.clone());
        let restoring = restore_after_failed_plan(&self.servers, work, blocked_plan_error());
        finish_restoring(self.invocation, restoring).await;
    }
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: ServiceArguments,
) -> Result<(), ExitReason> {
    let file = arguments.output.prepare()?;
    let mut approval = arguments.approval;
    approval.dry_run |= file.is_some();

    let (name, document) = parse_name_or_document_file_argument(&arguments.name)?;
    let backend = &arguments.backend;
    let options = arguments.to_service_options();
    let document = document.as_ref();

    let servers_of = |driver: &AnyDriver| {
        let options = arguments
            .wait
            .to_options()
            .ignore_windows(arguments.ignore_windows);
        let driver = driver.clone().with_defaults(&options);
        let servers = driver
            .allow(arguments.allow.risks())
            .servers(&name, document)?;
        Ok::<_, Error>(with_shutdown_hook(servers, arguments.shut_down.as_ref()))
    };
    let preview = async |driver: &AnyDriver| {
        let servers = servers_of(driver)?;
        match servers.preview_service(&options).await {
            Err(error) if !approval.dry_run => {
                let work = InterruptedWork::Service(options.clone());
                Err(
                    finish_restoring(invocation, restore_after_failed_plan(&servers, work, error))
                        .await,
                )
            }
            preview => preview,
        }
    };
    let (driver, preview) = invocation
        .run_with_matching_driver(backend, (&name, document), preview)
        .await
        .map_err(|error| match error.kind() {
            ErrorKind::NotFound if document.is_none() && options.machines.is_none() => {
                error.with_hint(format!(
                    "pass a document or the name of a cluster; if {name} is a machine, pass its document and `--machine {name}`"
                ))
            }
            _ => error,
        })?;
    let targets = resolve_target_endpoints(invocation, backend, &driver, &name).await?;

    let mut servers = servers_of(&driver)?;
    if let Some(command) = arguments.before.clone() {
        servers = servers.before_service(move |machine| run_shell_hook(command.clone(), machine));
    }
    if let Some(command) = arguments.after.clone() {
        servers = servers.after_service(move |machine| run_shell_hook(command.clone(), machine));
    }

    if let Some(file) = file.filter(|_| preview.feasible()) {
        file.save(&[&preview])?;
    }
    let serviced = if !approval.dry_run
        && let Some(plans) = arguments.plan.read_saved_plans(&[&name])?
    {
        for saved in &plans {
            let mut view = PlanView::of_saved_plan(saved, shows_all(invocation));
            view.endpoints = targets.names();
            log_plan(&view);
        }
        let servers = plans.iter().fold(servers, ServiceTargets::plan);
        Some(run_with_progress(invocation, servers.service(&options)).await?)
    } else {
        let service = Service {
            invocation,
            servers,
            options: &options,
            targets,
        };
        review_and_run(invocation, approval, &service, preview).await?
    };
    serviced.map_or(Ok(()), |it| invocation.output.print_value(&it.name, &it))
}
