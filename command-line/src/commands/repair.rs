//! `palette-maas repair`: restarts, power-cycles or replaces unreachable machines.

use std::net::SocketAddr;

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_core::spec::Repair;
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::pools::{
    InterruptedWork, PoolDriver, RepairOptions, RepairPreview, RepairedMachines, ServiceTargets,
    restore_after_failed_plan,
};
use lifecycle_driver::{Operation, SavedPlan};
use sdk_transport::{Error, ErrorKind};

use crate::commands::review::{ApprovalArgs, Change, Review, review_and_run};
use crate::commands::service_machines::{parse_seconds, with_shutdown_hook};
use crate::context::driver_selection::BackendArgs;
use crate::help::HOOK_OPTIONS;
use crate::input::allowed_risks::AllowArgs;
use crate::input::documents::{may_be_hostname, parse_name_or_document_file_argument};
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::metrics;
use crate::output::plans::shows_all;
use crate::output::progress::{LogArgs, finish_restoring, run_with_progress};

const REPAIR: &str = "Repair options";
const POLICY: &str = "Policy options";

#[derive(Args, Debug)]
pub(crate) struct RepairArguments {
    /// Machine pool document, cluster name (to repair its workers), or hostname of a pool machine to repair now
    #[arg(value_name = "FILE|CLUSTER|HOSTNAME", value_parser = NonEmptyStringValueParser::new())]
    name: String,
    /// Repair this machine now, even if it is healthy (repeatable)
    #[arg(long, value_name = "HOSTNAME", help_heading = REPAIR)]
    machine: Vec<String>,
    /// Keep monitoring and repairing machines, without prompts, until you press Ctrl-C
    #[arg(long, conflicts_with_all = ["machine", "dry_run", "timeout"], help_heading = REPAIR)]
    watch: bool,
    /// With --watch, serve Prometheus /metrics and /healthz at ADDRESS, such as 127.0.0.1:9090
    #[arg(long, value_name = "ADDRESS", requires = "watch", value_parser = metrics::parse_listen_address, help_heading = REPAIR)]
    listen: Option<SocketAddr>,
    /// List unhealthy machines and the next repair step, without changing anything
    #[arg(long, help_heading = REPAIR)]
    dry_run: bool,
    /// Cut the power of a healthy machine that you name, if neither MAAS nor --shut-down can shut it down gracefully
    #[arg(long, help_heading = REPAIR)]
    allow_power_cut: bool,
    /// Obey restart labels even outside the document's `maintenance_windows`
    #[arg(long, help_heading = REPAIR)]
    ignore_windows: bool,
    /// Skip the confirmation prompt
    #[arg(short, long, help_heading = REPAIR)]
    yes: bool,
    #[command(flatten)]
    allow: AllowArgs,
    /// Restart a machine after it has been unreachable for TIME, such as 10m
    #[arg(long, value_name = "TIME", value_parser = parse_seconds, help_heading = POLICY)]
    restart_after: Option<u32>,
    /// Power-cycle a machine after it has been unreachable for TIME
    #[arg(long, value_name = "TIME", value_parser = parse_seconds, help_heading = POLICY)]
    power_cycle_after: Option<u32>,
    /// Restart or replace a machine when a label on its node requests it
    #[arg(long, help_heading = POLICY)]
    on_request: bool,
    /// Run CMD to shut down a machine that MAAS cannot shut down gracefully, such as `ssh "$MACHINE_NAME" sudo poweroff`
    #[arg(long, value_name = "CMD", help_heading = HOOK_OPTIONS)]
    shut_down: Option<String>,
    #[command(flatten)]
    wait: TimeoutArgs,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

/// Returns the machines of the machine pool document that owns `hostname`, or `None` if no document owns it.
async fn find_pools_that_own_hostname(
    invocation: &Invocation,
    hostname: &str,
    wait: TimeoutArgs,
) -> Result<Option<ServiceTargets>, Error> {
    // A user who only has access to a cluster has no MAAS API key.
    let Ok(maas) = invocation
        .resolve_api_config()
        .and_then(|servers| servers.maas_client())
    else {
        return Ok(None);
    };
    let driver = wait
        .timeout
        .into_iter()
        .fold(PoolDriver::new(maas), PoolDriver::timeout);
    match driver.servers_around(hostname).await {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        servers => servers.map(Some),
    }
}

struct Repairs<'a> {
    invocation: &'a Invocation,
    servers: &'a ServiceTargets,
    options: &'a RepairOptions,
}

impl Change for Repairs<'_> {
    type Preview = RepairPreview;
    type Outcome = RepairedMachines;

    async fn preview(&self) -> Result<RepairPreview, Error> {
        self.servers.preview_repair(self.options).await
    }

    fn review(&self, preview: &RepairPreview) -> Result<Review, Error> {
        let names = self.options.machines.join(", ");
        let prompt = format!("Restart {names}, and power-cycle if the restart does not help?");
        Ok(Review {
            view: preview.view(shows_all(self.invocation)),
            is_feasible: true,
            plan: None,
            // Repairs that the policy allows need no confirmation; explicitly named machines do.
            prompt: (!names.is_empty()).then_some(prompt),
            refusal: None,
        })
    }

    fn start(&self, _: Option<&SavedPlan>) -> Result<Operation<RepairedMachines>, Error> {
        Ok(self.servers.repair(self.options))
    }
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: RepairArguments,
) -> Result<(), ExitReason> {
    if let Some(address) = arguments.listen {
        invocation.serve_metrics(address).await?;
    }

    let (name, document) = if may_be_hostname(&arguments.name) {
        (arguments.name, None)
    } else {
        parse_name_or_document_file_argument(&arguments.name)?
    };
    let document = document.as_ref();

    let mut options = RepairOptions::new().machines(arguments.machine);
    options.watch = arguments.watch;
    options.allow_power_cut = arguments.allow_power_cut;
    let mut allowed = Repair::new();
    allowed.restart_after_s = arguments.restart_after;
    allowed.power_cycle_after_s = arguments.power_cycle_after;
    options.allowed = (allowed != Repair::new() || arguments.on_request).then_some(allowed);

    let found = match document {
        Some(_) => None,
        None => find_pools_that_own_hostname(invocation, &name, arguments.wait).await?,
    };
    let (servers, preview) = if let Some(servers) = found {
        let servers = servers.allow(arguments.allow.risks());
        let servers = with_shutdown_hook(servers, arguments.shut_down.as_ref());
        options.machines.push(name);
        let preview = servers.preview_repair(&options).await?;
        if let Some(metrics) = invocation.metrics() {
            let driver = PoolDriver::new(invocation.resolve_api_config()?.maas_client()?);
            metrics.select_machines_to_count(
                &AnyDriver::Pools(Box::new(driver)),
                &preview.name,
                None,
            );
        }
        (servers, preview)
    } else {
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
        let preview_repair = async |driver: &AnyDriver| {
            let servers = servers_of(driver)?;
            match servers.preview_repair(&options).await {
                Err(error) if !arguments.dry_run => {
                    let work = InterruptedWork::Repair(options.clone());
                    Err(finish_restoring(
                        invocation,
                        restore_after_failed_plan(&servers, work, error),
                    )
                    .await)
                }
                preview => preview,
            }
        };
        let named = invocation.run_with_matching_driver(
            &arguments.backend,
            (&name, document),
            preview_repair,
        );
        let may_be_worker = document.is_none() && options.machines.is_empty();
        let (driver, preview) = named.await.map_err(|error| match error.kind() {
            ErrorKind::NotFound if may_be_worker => error.with_hint(format!(
                "to repair a cluster worker, run `{}`",
                command!("repair", "CLUSTER", "--machine", name)
            )),
            _ => error,
        })?;

        if let Some(metrics) = invocation.metrics() {
            metrics.select_machines_to_count(&driver, &name, document);
        }
        (servers_of(&driver)?, preview)
    };

    let repairs = Repairs {
        invocation,
        servers: &servers,
        options: &options,
    };
    let approval = ApprovalArgs {
        yes: arguments.yes,
        dry_run: arguments.dry_run,
    };
    let repaired = if options.watch {
        Some(run_with_progress(invocation, repairs.start(None)?).await?)
    } else {
        review_and_run(invocation, approval, &repairs, preview).await?
    };
    repaired.map_or(Ok(()), |it| invocation.output.print_value(&it.name, &it))
}
