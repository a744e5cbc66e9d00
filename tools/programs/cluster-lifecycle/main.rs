//! Demo that creates, upgrades and deletes a bare-metal cluster on the simulator, or on a real MAAS and Palette.

mod dry_run;
mod interrupt;
mod servers;
mod show;
mod story;

use std::io::{IsTerminal, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;
use tracing_subscriber::{filter::Targets, layer::SubscriberExt, util::SubscriberInitExt};

use crate::interrupt::Interrupt;
use crate::servers::{ConnectionSettings, Servers};
use crate::show::Reporter;

/// Check, create, upgrade and delete a bare-metal cluster
///
/// By default, the demo starts a simulated MAAS region and Palette on loopback. To use real ones, set
/// MAAS_URL, MAAS_API_KEY, PALETTE_URL, PALETTE_API_KEY and, unless the key is bound to a project, PALETTE_PROJECT.
#[derive(Debug, Parser)]
#[command(
    version,
    after_help = "MAAS_API_URL, SPECTROCLOUD_HOST and SPECTROCLOUD_APIKEY are accepted as aliases.\n\
                  Exit status: 0 on success, 1 on failure, 2 for a usage error or an invalid document, 130 after Ctrl-C."
)]
pub(crate) struct Arguments {
    /// Cluster document to apply [default: examples/cluster.yaml]
    #[arg(long, value_name = "FILE")]
    document: Option<PathBuf>,
    /// Do not prompt before changing a real MAAS and Palette
    #[arg(long)]
    yes: bool,
    /// Print the write requests instead of sending them
    #[arg(long)]
    dry_run: bool,
    /// Print events as JSON lines
    #[arg(long)]
    json: bool,
    /// Simulated seconds per second; 1 is real time [default: skip all waits]
    #[arg(long, value_name = "N", value_parser = parse_speed)]
    speed: Option<f64>,
}

fn parse_speed(text: &str) -> Result<f64, String> {
    match text.parse::<f64>() {
        Ok(speed) if speed.is_finite() && speed > 0.0 => Ok(speed),
        _ => Err("expected a positive number, such as 1 or 1000".to_owned()),
    }
}

/// The reason for a nonzero exit status.
#[derive(Debug)]
pub(crate) enum ExitReason {
    /// Invalid user input: exit status 2.
    Usage(String),
    /// An operation failed: exit status 1.
    Failed(sdk_transport::Error),
    /// An operation failed, and the error was already printed: exit status 1.
    AlreadyReported,
    /// Ctrl-C: exit 130.
    Interrupted,
}

impl From<sdk_transport::Error> for ExitReason {
    fn from(error: sdk_transport::Error) -> Self {
        Self::Failed(error)
    }
}

#[tokio::main]
async fn main() -> ExitCode {
    let interrupt = Interrupt::install_handler();
    let arguments = Arguments::parse();
    let filter: Targets = std::env::var("RUST_LOG")
        .as_deref()
        .unwrap_or("error")
        .parse()
        .unwrap_or_default();
    tracing_subscriber::registry()
        .with(filter)
        .with(tracing_subscriber::fmt::layer().with_writer(std::io::stderr))
        .init();
    let show = Reporter::new(arguments.json);
    let (outcome, exit) = match run(&arguments, &show, &interrupt).await {
        Ok(()) => ("done", 0),
        Err(ExitReason::Usage(message)) => {
            show.print_error(&message);
            ("wrong_usage", 2)
        }
        Err(ExitReason::Failed(error)) => {
            show.print_operation_error(&error);
            ("failed", 1)
        }
        Err(ExitReason::AlreadyReported) => ("failed", 1),
        Err(ExitReason::Interrupted) => ("interrupted", 130),
    };
    show.print_exit_event(outcome, exit);
    ExitCode::from(exit)
}

async fn run(
    arguments: &Arguments,
    show: &Reporter,
    interrupt: &Interrupt,
) -> Result<(), ExitReason> {
    let untouched = |stop| {
        if matches!(stop, ExitReason::Interrupted) {
            show.print_headline("Stopped. Nothing was changed.");
        }
        stop
    };

    let addresses = ConnectionSettings::from_env().map_err(ExitReason::Usage)?;
    let document = story::ClusterInput::read(arguments.document.as_deref(), show)?;
    if let Some(real) = &addresses
        && !arguments.dry_run
        && !arguments.yes
    {
        let confirmed = interrupt
            .run_cancellable(confirm_real_changes(real, document.name()))
            .await;
        confirmed.map_err(untouched)?;
    }

    let servers = interrupt
        .run_cancellable(Servers::connect_or_simulate(
            addresses,
            arguments,
            interrupt.clone(),
        ))
        .await
        .map_err(untouched)?;

    let result = if arguments.dry_run {
        let run = interrupt
            .run_cancellable(dry_run::print_write_requests(&servers, &document, show))
            .await;
        run.map_err(untouched)
    } else {
        story::run_demo(&servers, &document, show).await
    };
    servers.stop_testbed().await;
    result
}

/// Prompts for confirmation before changing a real MAAS and Palette.
async fn confirm_real_changes(real: &ConnectionSettings, cluster: &str) -> Result<(), ExitReason> {
    let what = format!(
        "This creates, upgrades and deletes the cluster {cluster} on MAAS {} and Palette {}.",
        real.maas_url, real.palette_url
    );
    if !std::io::stdin().is_terminal() || !std::io::stderr().is_terminal() {
        return Err(ExitReason::Usage(format!(
            "{what} Cannot prompt without a terminal: pass --yes to continue, or --dry-run to preview"
        )));
    }
    if prompt_yes_no(&format!("{what} Continue?")).await? {
        Ok(())
    } else {
        Err(ExitReason::Usage("nothing was changed".to_owned()))
    }
}

/// Prompts in the terminal. Returns `true` only for `y` or `yes`.
pub(crate) async fn prompt_yes_no(question: &str) -> Result<bool, ExitReason> {
    eprint!("{question} [y/N] ");
    let (sender, receiver) = tokio::sync::oneshot::channel();
    // Read on a separate thread, so that the process can exit while it waits for input.
    std::thread::spawn(move || {
        let mut answer = String::new();
        let read = std::io::stderr()
            .flush()
            .and_then(|()| std::io::stdin().read_line(&mut answer));
        let _ = sender.send(read.map(|_| answer));
    });
    match receiver.await {
        Ok(Ok(answer)) => Ok(matches!(
            answer.trim().to_ascii_lowercase().as_str(),
            "y" | "yes"
        )),
        Ok(Err(error)) => Err(ExitReason::Usage(format!(
            "cannot read your reply: {error}"
        ))),
        Err(_) => Ok(false),
    }
}
