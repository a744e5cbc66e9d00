//! Tests the driver's read calls against a Palette instance, and prints each result.
//!
//! Reads `PALETTE_URL`, `PALETTE_API_KEY` and optionally `PALETTE_PROJECT`. Read-only unless you pass `--cluster`.

mod change;
mod record;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;
use lifecycle_driver::Driver;
use lifecycle_driver::doctor::{Calls, read_palette};
use palette_client::{Client, ClientBuilder, Error};

use crate::change::ChangeTest;
use crate::record::Recorder;

/// Test the main API calls against the Palette in `PALETTE_URL` and `PALETTE_API_KEY`. Read-only without `--cluster`.
#[derive(Parser)]
#[command(
    after_help = "Set PALETTE_PROJECT unless the key is bound to a project.\n\
                  Exit codes: 0 all calls succeeded, 1 some failed, 2 wrong usage, 130 stopped by Ctrl-C."
)]
struct Arguments {
    /// Add a node and a label to a worker pool of this cluster, then restore it. Requires MAAS_URL and MAAS_API_KEY
    #[arg(long, value_name = "NAME", group = "subject")]
    cluster: Option<String>,
    /// Also replace all nodes of that pool, twice
    #[arg(long, requires = "cluster")]
    replace_nodes: bool,
    /// Record the nodes of this cluster while you change it in Palette, until Ctrl-C
    #[arg(long, value_name = "NAME", group = "subject")]
    watch: Option<String>,
    /// Save an anonymized recording of the node changes. With --cluster, writes one file per change, such as a-grow.json for a.json
    #[arg(long, value_name = "FILE", requires = "subject")]
    record: Option<PathBuf>,
}

/// Prefixes an error with its subject.
fn prefix_error(subject: &str, error: &Error) -> Error {
    let named = Error::invalid_input(format!("{subject}: {}", error.message()));
    match error.hint() {
        Some(hint) => named.with_hint(hint),
        None => named,
    }
}

/// Creates the Palette client, and a MAAS client if a cluster will be changed.
fn build_clients(arguments: &Arguments) -> Result<(Client, Option<maas_client::Client>), Error> {
    let palette = ClientBuilder::from_env()?.build();
    let palette =
        palette.map_err(|error| prefix_error("PALETTE_URL or PALETTE_API_KEY", &error))?;
    if arguments.cluster.is_none() {
        return Ok((palette, None));
    }
    let maas = maas_client::Client::from_env();
    let maas = maas.map_err(|error| prefix_error("--cluster also needs MAAS", &error))?;
    Ok((palette, Some(maas)))
}

/// Records a cluster until Ctrl-C, or until it is deleted.
async fn record_cluster(
    palette: &Client,
    name: &str,
    record: Option<PathBuf>,
) -> Result<(), Error> {
    let uid = palette.clusters().find(name).await?.metadata.uid;
    let about = "What happened to the nodes of a cluster that Palette manages.";
    let mut recorder = Recorder::start_recording(palette, &uid, record, about).await?;
    println!("recording {name} until Ctrl-C; change the cluster now");
    tokio::select! {
        () = recorder.poll_until_deleted(|line| println!("{line}")) => println!("{name} is deleted"),
        _ = tokio::signal::ctrl_c() => {}
    }
    Ok(())
}

/// Runs the requested changes or recording. Returns `false` after Ctrl-C.
async fn change_or_record_cluster(
    arguments: Arguments,
    palette: Client,
    maas: Option<maas_client::Client>,
    table: &mut Calls,
) -> bool {
    if let (Some(cluster), Some(maas)) = (arguments.cluster, maas) {
        let trial = ChangeTest {
            driver: Driver::new(maas, palette.clone()),
            palette,
            cluster,
            may_replace_nodes: arguments.replace_nodes,
            record: arguments.record,
        };
        return trial.run(table).await;
    }
    if let Some(name) = &arguments.watch {
        let watched = record_cluster(&palette, name, arguments.record);
        table.make("watch", watched).await;
    }
    true
}

#[tokio::main]
async fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let (palette, maas) = match build_clients(&arguments) {
        Ok(clients) => clients,
        Err(error) => {
            eprintln!("{error}");
            return ExitCode::from(2);
        }
    };
    let mut table = examples::table();
    let name = arguments.cluster.as_deref().or(arguments.watch.as_deref());
    println!("Palette at {}", palette.base_url());
    let read = read_palette(&palette, name, &mut table).await;
    if let Some(cluster) = &read {
        println!("finished testing the cluster {cluster}");
    }
    let is_found = read.is_some() || name.is_none() && !table.is_cut_off();
    let is_finished =
        !is_found || change_or_record_cluster(arguments, palette, maas, &mut table).await;
    let all_succeeded = examples::end(&table);
    if is_finished {
        ExitCode::from(u8::from(!all_succeeded))
    } else {
        ExitCode::from(130)
    }
}
