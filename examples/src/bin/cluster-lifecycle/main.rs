//! The life of a bare-metal cluster from its description to its deletion, against simulated servers or real ones.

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
use crate::servers::{Addresses, Servers};
use crate::show::Show;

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
    /// Simulated seconds per second; 1 is real time [default: 1000]
    #[arg(long, value_name = "N", value_parser = speed)]
    speed: Option<f64>,
}

fn speed(text: &str) -> Result<f64, String> {
    match text.parse::<f64>() {
        Ok(speed) if speed.is_finite() && speed > 0.0 => Ok(speed),
        _ => Err("expected a positive number, such as 1 or 1000".to_owned()),
    }
}

/// Why the program ends otherwise than well.
#[derive(Debug)]
pub(crate) enum Stop {
    /// What the user gave cannot be used: exit 2.
    Usage(String),
    /// It failed: exit 1.
    Failed(sdk_transport::Error),
    /// It failed for a reason that was shown already: exit 1.
    Shown,
    /// Ctrl-C: exit 130.
    Interrupted,
}

impl From<sdk_transport::Error> for Stop {
    fn from(error: sdk_transport::Error) -> Self {
        Self::Failed(error)
    }
}

#[tokio::main]
async fn main() -> ExitCode {
    let interrupt = Interrupt::listen();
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
    let show = Show::new(arguments.json);
    let (outcome, exit) = match run(&arguments, &show, &interrupt).await {
        Ok(()) => ("done", 0),
        Err(Stop::Usage(message)) => {
            show.complain(&message);
            ("wrong_usage", 2)
        }
        Err(Stop::Failed(error)) => {
            show.failed(&error);
            ("failed", 1)
        }
        Err(Stop::Shown) => ("failed", 1),
        Err(Stop::Interrupted) => ("interrupted", 130),
    };
    show.ended(outcome, exit);
    ExitCode::from(exit)
}

async fn run(arguments: &Arguments, show: &Show, interrupt: &Interrupt) -> Result<(), Stop> {
    let untouched = |stop| {
        if matches!(stop, Stop::Interrupted) {
            show.headline("Stopped. Nothing was changed.");
        }
        stop
    };
    let addresses = Addresses::from_env().map_err(Stop::Usage)?;
    let document = story::Script::read(arguments.document.as_deref(), show)?;
    if let Some(real) = &addresses
        && !arguments.dry_run
        && !arguments.yes
    {
        let asked = interrupt.or(confirm(real, document.name())).await;
        asked.map_err(untouched)?;
    }
    let servers = interrupt
        .or(Servers::open(addresses, arguments, interrupt.clone()))
        .await
        .map_err(untouched)?;
    let result = if arguments.dry_run {
        let run = interrupt.or(dry_run::run(&servers, &document, show)).await;
        run.map_err(untouched)
    } else {
        story::tell(&servers, &document, show).await
    };
    servers.close().await;
    result
}

/// Asks before real servers are changed.
async fn confirm(real: &Addresses, cluster: &str) -> Result<(), Stop> {
    let what = format!(
        "This creates, upgrades and deletes the cluster {cluster} on MAAS {} and Palette {}.",
        real.maas_url, real.palette_url
    );
    if !std::io::stdin().is_terminal() || !std::io::stderr().is_terminal() {
        return Err(Stop::Usage(format!(
            "{what} Cannot prompt without a terminal: pass --yes to continue, or --dry-run to preview"
        )));
    }
    match ask(&format!("{what} Continue?")).await? {
        true => Ok(()),
        false => Err(Stop::Usage("nothing was changed".to_owned())),
    }
}

/// Asks on the terminal; everything but yes is no.
pub(crate) async fn ask(question: &str) -> Result<bool, Stop> {
    eprint!("{question} [y/N] ");
    let (sender, asked) = tokio::sync::oneshot::channel();
    // A thread of its own: the program can end while it waits for the answer.
    std::thread::spawn(move || {
        let mut answer = String::new();
        let read = std::io::stderr()
            .flush()
            .and_then(|()| std::io::stdin().read_line(&mut answer));
        let _ = sender.send(read.map(|_| answer));
    });
    match asked.await {
        Ok(Ok(answer)) => Ok(matches!(
            answer.trim().to_ascii_lowercase().as_str(),
            "y" | "yes"
        )),
        Ok(Err(error)) => Err(Stop::Usage(format!("cannot read your reply: {error}"))),
        Err(_) => Ok(false),
    }
}
