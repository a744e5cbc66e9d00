//! `palette-maas pools adopt` and `palette-maas pools disown`.

use std::path::PathBuf;

use clap::Args;
use lifecycle_driver::pools::{AdoptOptions, PoolDriver, PoolsDocument};

use crate::context::api_clients::ApiConfig;
use crate::input::documents::{
    log_validation_problems, parse_name_or_document_file_argument, read_file_or_stdin,
};
use crate::invocation::{ExitReason, Invocation};
use crate::output::plans::{print_plan, shows_all};

const SELECTION_OPTIONS: &str = "Machine selection options";

/// Filters for deployed machines.
#[derive(Args, Debug)]
pub(crate) struct DeployedMachineArgs {
    /// Select the deployed machines with this MAAS tag; repeat it to require several tags
    #[arg(long, alias = "tags", value_name = "NAME", help_heading = SELECTION_OPTIONS)]
    tag: Vec<String>,
    /// Select the deployed machines in this availability zone
    #[arg(long, value_name = "NAME", help_heading = SELECTION_OPTIONS)]
    zone: Option<String>,
    /// Select the deployed machines in this MAAS resource pool
    #[arg(long, value_name = "NAME", help_heading = SELECTION_OPTIONS)]
    resource_pool: Option<String>,
    /// Accept machines that have a MAAS agent name, which usually means that another tool manages them
    #[arg(long, help_heading = SELECTION_OPTIONS)]
    ignore_agent_name: bool,
}

impl DeployedMachineArgs {
    pub(crate) fn into_options(self) -> AdoptOptions {
        let mut options = AdoptOptions::new()
            .tags(self.tag)
            .ignore_agent_name(self.ignore_agent_name);
        options.zone = self.zone;
        options.resource_pool = self.resource_pool;
        options
    }
}

#[derive(Args, Debug)]
pub(crate) struct AdoptArguments {
    /// Machine pools document (`-` for standard input)
    file: PathBuf,
    /// Hostnames or system IDs of the machines
    #[arg(value_name = "MACHINE")]
    machines: Vec<String>,
    /// Pool that the machines join [default: the document's only pool]
    #[arg(long, value_name = "NAME")]
    pool: Option<String>,
    /// Adopt even if the next `apply` would then release or redeploy a machine
    #[arg(long)]
    allow_replacement: bool,
    /// Show the plan, and change nothing
    #[arg(long)]
    dry_run: bool,
    /// Has no effect, because this command never prompts
    #[arg(short, long, hide = true)]
    yes: bool,
    #[command(flatten)]
    filters: DeployedMachineArgs,
}

#[derive(Args, Debug)]
pub(crate) struct DisownArguments {
    /// Name of the machine pools, or their document
    #[arg(value_name = "NAME|FILE")]
    name: String,
    /// Hostnames or system IDs of the machines
    #[arg(value_name = "MACHINE", required = true)]
    machines: Vec<String>,
    /// Show the plan, and change nothing
    #[arg(long)]
    dry_run: bool,
    /// Has no effect, because this command never prompts
    #[arg(short, long, hide = true)]
    yes: bool,
}

/// Returns a driver that also asks Palette which machines are in use, if Palette is configured.
pub(super) fn adoption_driver(servers: &ApiConfig) -> Result<PoolDriver, sdk_transport::Error> {
    let driver = lifecycle_driver::pools::for_one_command(&PoolDriver::new(servers.maas_client()?));
    Ok(if servers.has_palette_url() {
        driver.with_palette(servers.palette_driver()?)
    } else {
        driver
    })
}

pub(crate) async fn adopt(
    invocation: &Invocation,
    arguments: AdoptArguments,
) -> Result<(), ExitReason> {
    let (text, file) = read_file_or_stdin(&arguments.file)?;
    let document = PoolsDocument::parse(&text, &file)?;
    log_validation_problems(&file, document.warnings.iter().cloned());
    let mut options = arguments
        .filters
        .into_options()
        .allow_replacement(arguments.allow_replacement);
    options.pool = arguments.pool;
    options.machines = Some(arguments.machines).filter(|names| !names.is_empty());
    let driver = adoption_driver(&*invocation.resolve_api_config()?)?;
    if arguments.dry_run {
        let preview = driver.preview_adopt(&document, &options).await?;
        let mut view = preview.view(shows_all(invocation));
        let code = u8::from(!preview.feasible);
        view.problems_mut()
            .iter_mut()
            .for_each(|problem| problem.set_file(&file));
        return print_plan(invocation, preview, view, code);
    }
    invocation
        .output
        .print_value(&document.name, &driver.adopt(&document, &options).await?)
}

pub(crate) async fn disown(
    invocation: &Invocation,
    driver: &PoolDriver,
    arguments: DisownArguments,
) -> Result<(), ExitReason> {
    let name = match parse_name_or_document_file_argument(&arguments.name)? {
        (_, Some(document)) => document.pools()?.document.name,
        (name, None) => name,
    };
    if arguments.dry_run {
        let preview = driver.preview_disown(&name, arguments.machines).await?;
        let view = preview.view(shows_all(invocation));
        let code = u8::from(!preview.feasible);
        return print_plan(invocation, preview, view, code);
    }
    invocation
        .output
        .print_value(&name, &driver.disown(&name, arguments.machines).await?)
}
