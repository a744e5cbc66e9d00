//! `palette-maas repair`: restarts, power-cycles or replaces unreachable machines.

use std::net::SocketAddr;

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_core::spec::Repair;
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::pools::{PoolDriver, RepairOptions, Servers};
use sdk_transport::{Error, ErrorKind};

use crate::commands::service_machines::parse_seconds;
use crate::context::driver_selection::BackendArgs;
use crate::input::documents::parse_name_or_document_file_argument;
use crate::invocation::{ExitReason, Invocation};
use crate::metrics;
use crate::output::plan_text::log_plan;
use crate::output::plans::{print_plan, shows_all};
use crate::output::progress::{LogArgs, run_with_progress};
use crate::output::prompt_for_confirmation;

#[derive(Args, Debug)]
pub(crate) struct RepairArguments {
    /// The document of machine pools, a cluster whose workers are meant, or the host name of one server
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    name: String,
    /// Repair this server now, whatever it answers, by its host name; as often as there are servers
    #[arg(long, value_name = "NAME")]
    machine: Vec<String>,
    /// Without a document that says it: restart servers after so much silence, such as `10m`
    #[arg(long, value_name = "TIME", value_parser = parse_seconds)]
    restart_after: Option<u32>,
    /// In the same way, cut their power after a longer time
    #[arg(long, value_name = "TIME", value_parser = parse_seconds)]
    power_cycle_after: Option<u32>,
    /// Do what labels on nodes ask for, also without a document that allows it
    #[arg(long)]
    on_request: bool,
    /// Go on until Ctrl-C: nobody is asked, and only what the document allows is done
    #[arg(long, conflicts_with_all = ["machine", "dry_run"])]
    watch: bool,
    /// With `--watch`: serve /metrics for Prometheus and /healthz there, such as 127.0.0.1:9090
    #[arg(long, value_name = "ADDRESS", requires = "watch", value_parser = metrics::parse_listen_address)]
    listen: Option<SocketAddr>,
    /// Only show which servers do not answer, and what comes next
    #[arg(long)]
    dry_run: bool,
    /// Do not ask first
    #[arg(short, long)]
    yes: bool,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

/// Returns the machines of the machine pool document that owns `hostname`, or `None` if no document owns it.
async fn find_pools_that_own_hostname(
    invocation: &Invocation,
    hostname: &str,
) -> Result<Option<Servers>, Error> {
    // A user who only has access to a cluster has no MAAS API key.
    let Ok(maas) = invocation
        .resolve_api_config()
        .and_then(|servers| servers.maas_client())
    else {
        return Ok(None);
    };
    match PoolDriver::new(maas).servers_around(hostname).await {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        servers => servers.map(Some),
    }
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: RepairArguments,
) -> Result<(), ExitReason> {
    if let Some(address) = arguments.listen {
        invocation.serve_metrics(address).await?;
    }
    let (name, document) = parse_name_or_document_file_argument(&arguments.name)?;
    let document = document.as_ref();
    let mut options = RepairOptions::new().machines(arguments.machine);
    options.watch = arguments.watch;
    let mut allowed = Repair::new();
    allowed.restart_after_s = arguments.restart_after;
    allowed.power_cycle_after_s = arguments.power_cycle_after;
    options.allowed = (allowed != Repair::new() || arguments.on_request).then_some(allowed);
    let found = match document {
        Some(_) => None,
        None => find_pools_that_own_hostname(invocation, &name).await?,
    };
    let (servers, preview) = if let Some(servers) = found {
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
        let preview_repair = async |driver: &AnyDriver| {
            let servers = driver.servers(&name, document)?;
            servers.preview_repair(&options).await
        };
        let named = invocation.run_with_matching_driver(
            &arguments.backend,
            (&name, document),
            preview_repair,
        );
        let (driver, preview) =
            named.await.map_err(|error| {
                match (error.kind(), document) {
            (ErrorKind::NotFound, None) if options.machines.is_empty() => error.with_hint(format!(
                "if that is a worker of a cluster: `palette-maas repair CLUSTER --machine {name}`"
            )),
            _ => error,
        }
            })?;
        if let Some(metrics) = invocation.metrics() {
            metrics.select_machines_to_count(&driver, &name, document);
        }
        (driver.servers(&name, document)?, preview)
    };
    let view = preview.view(shows_all(invocation));
    if arguments.dry_run {
        return print_plan(invocation, preview, view, 0);
    }
    if !options.watch {
        log_plan(&view);
        invocation.remember_printed_plan_warnings(&preview.warnings);
    }
    // Repairs that the policy allows need no confirmation; explicitly named machines do.
    if !options.machines.is_empty() && !arguments.yes {
        let names = options.machines.join(", ");
        prompt_for_confirmation(&format!(
            "Restart {names}, and cut the power if that does not help?"
        ))
        .await?;
    }
    let repaired = run_with_progress(invocation, servers.repair(&options)).await?;
    invocation.output.print_value(&repaired.name, &repaired)
}
