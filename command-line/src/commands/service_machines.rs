//! `palette-maas service`: rolling restarts and hardware tests.

use std::collections::BTreeMap;

use clap::builder::NonEmptyStringValueParser;
use clap::{ArgGroup, Args};
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::pools::{Servers, ServiceOptions};
use lifecycle_driver::{PLAN_CHANGED, PlanView};
use sdk_transport::Error;

use crate::api::argument_values::parse_duration;
use crate::commands::pools::run_shell_hook;
use crate::context::driver_selection::BackendArgs;
use crate::context::target_endpoints::TargetEndpoints;
use crate::input::documents::parse_name_or_document_file_argument;
use crate::input::saved_plan::PlanFileArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::plan_text::log_plan;
use crate::output::plans::{print_plan, shows_all};
use crate::output::progress::{LogArgs, run_with_progress};
use crate::output::prompt_for_plan_approval;

#[derive(Args, Debug)]
#[command(group(ArgGroup::new("what").required(true).args(["reboot", "test"])))]
pub(crate) struct ServiceArguments {
    /// The document of machine pools, or a cluster whose workers are meant
    #[arg(value_name = "FILE|CLUSTER", value_parser = NonEmptyStringValueParser::new())]
    name: String,
    /// Restart the servers
    #[arg(long, alias = "restart")]
    reboot: bool,
    /// Run this testing script of MAAS on them, by its name or a tag; as often as there are scripts
    #[arg(long, value_name = "SCRIPT")]
    test: Vec<String>,
    /// What a script takes, such as `firmware-r740.version=2.19`
    #[arg(long, value_name = "SCRIPT.NAME=VALUE", requires = "test", value_parser = parse_test_script_parameter)]
    parameter: Vec<(String, String, String)>,
    /// Only the servers of this pool; as often as there are pools
    #[arg(long, value_name = "NAME")]
    pool: Vec<String>,
    /// So many servers may be away at the same time, with those that are locked or in maintenance
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..))]
    max_parallel: u32,
    /// The pause after each server, such as `10m`
    #[arg(long, value_name = "TIME", value_parser = parse_seconds, default_value = "0s")]
    between: u32,
    /// Only servers that have not passed the tests for this time, such as `30d`
    #[arg(long, value_name = "TIME", value_parser = parse_seconds, requires = "test")]
    older_than: Option<u32>,
    /// Run this before a server is taken out of service; it finds MACHINE_NAME, MACHINE_ADDRESSES, MACHINE_POOL and MACHINE_ID
    #[arg(long, value_name = "COMMAND")]
    before: Option<String>,
    /// Run this in the same way once it is in service again
    #[arg(long, value_name = "COMMAND")]
    after: Option<String>,
    /// Run this in the same way to have a drained server shut down that MAAS cannot ask, such as `ssh "$MACHINE_NAME" sudo poweroff`
    #[arg(long, value_name = "COMMAND")]
    shut_down: Option<String>,
    /// Let servers lose their power while their systems run, where MAAS cannot have these shut down and `--shut-down` does not
    #[arg(long)]
    allow_power_cut: bool,
    /// Only show what would be done; `-o json` writes it for `--plan`
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    plan: PlanFileArgs,
    /// Do not ask first
    #[arg(short, long)]
    yes: bool,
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
    parts.ok_or_else(|| "write it like `firmware-r740.version=2.19`".to_owned())
}

pub(crate) fn parse_seconds(text: &str) -> Result<u32, String> {
    let seconds = parse_duration(text).and_then(|duration| u32::try_from(duration.as_secs()).ok());
    seconds.ok_or_else(|| "write it like `90s`, `10m`, `2h` or `30d`".to_owned())
}

impl ServiceArguments {
    /// Adds the `--shut-down` hook, if it was given.
    fn with_shutdown_hook(&self, servers: Servers) -> Servers {
        match self.shut_down.clone() {
            Some(command) => {
                servers.shut_down(move |machine| run_shell_hook(command.clone(), machine))
            }
            None => servers,
        }
    }

    fn to_service_options(&self) -> ServiceOptions {
        let mut options = ServiceOptions::new().tests(self.test.clone());
        for (script, name, value) in &self.parameter {
            let values: &mut BTreeMap<_, _> = options.parameters.entry(script.clone()).or_default();
            values.insert(name.clone(), value.clone());
        }
        options.pools.clone_from(&self.pool);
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

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: ServiceArguments,
) -> Result<(), ExitReason> {
    let (name, document) = parse_name_or_document_file_argument(&arguments.name)?;
    let (backend, options) = (&arguments.backend, arguments.to_service_options());
    let document = document.as_ref();
    let preview = async |driver: &AnyDriver| {
        let servers = arguments.with_shutdown_hook(driver.servers(&name, document)?);
        servers.preview_service(&options).await
    };
    let (driver, preview) = invocation
        .run_with_matching_driver(backend, (&name, document), preview)
        .await?;
    let targets = resolve_target_endpoints(invocation, backend, &driver, &name).await?;
    let mut servers = arguments.with_shutdown_hook(driver.servers(&name, document)?);
    if let Some(command) = arguments.before.clone() {
        servers = servers.before_service(move |machine| run_shell_hook(command.clone(), machine));
    }
    if let Some(command) = arguments.after.clone() {
        servers = servers.after_service(move |machine| run_shell_hook(command.clone(), machine));
    }
    let on_targets = |mut view: PlanView| {
        view.endpoints = targets.names();
        view
    };
    let shows_all = shows_all(invocation);
    if arguments.dry_run {
        let (view, code) = (
            on_targets(preview.view(shows_all)),
            u8::from(!preview.feasible()),
        );
        return print_plan(invocation, preview, view, code);
    }
    if let Some(plans) = arguments.plan.read_saved_plans(&[&name])? {
        for saved in &plans {
            log_plan(&on_targets(PlanView::of_saved_plan(saved, shows_all)));
        }
        let servers = plans.iter().fold(servers, Servers::agreed);
        let serviced = run_with_progress(invocation, servers.service(&options)).await?;
        return invocation.output.print_value(&serviced.name, &serviced);
    }
    let (mut preview, mut is_repeat) = (preview, false);
    loop {
        invocation.remember_printed_plan_warnings(&preview.warnings);
        log_plan(&on_targets(preview.view(shows_all)));
        if !preview.feasible() {
            return Err(ExitReason::Exit(1));
        }
        let needs_confirmation = !arguments.yes && !preview.machines.is_empty();
        let agreement = preview.agreement.iter().filter(|_| needs_confirmation);
        let agreed = agreement.fold(servers.clone(), Servers::agreed);
        if needs_confirmation {
            let question = format!("Service these servers {targets}?");
            prompt_for_plan_approval(&question, is_repeat).await?;
        }
        match run_with_progress(invocation, agreed.service(&options)).await {
            Err(error) if needs_confirmation && error.code() == PLAN_CHANGED => {
                log_lines!("✗ {error}\n\nThis is how it is now.");
                preview = servers.preview_service(&options).await?;
                is_repeat = true;
            }
            serviced => {
                let serviced = serviced?;
                return invocation.output.print_value(&serviced.name, &serviced);
            }
        }
    }
}
