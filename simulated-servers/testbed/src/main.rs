//! Starts the simulated MAAS and Palette servers and prints their URLs.

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Parser;
use futures_util::FutureExt;
use jiff::Timestamp;
use serde_json::{Map, Value};
use testbed::Testbed;
use tracing_subscriber::{filter::Targets, layer::SubscriberExt, util::SubscriberInitExt};

/// Run a simulated MAAS region and Palette on loopback, with a simulated clock.
///
/// Prints the URLs and API keys as `NAME=value` lines, then runs until you press Ctrl-C. The control API is at /_testbed/ on the same port.
#[derive(Parser)]
#[command(
    version,
    after_help = "Exit status: 0 after Ctrl-C, 1 if the servers could not start, 2 for a usage error."
)]
struct Arguments {
    /// Port on 127.0.0.1; 0 selects a free port
    #[arg(long, default_value_t = 0)]
    port: u16,
    /// Simulated seconds per real second
    #[arg(long, default_value_t = 1.0)]
    speed: f64,
    /// Advance the clock only while the clients wait, and skip those waits
    #[arg(long, conflicts_with = "speed")]
    virtual_time: bool,
    /// Seed for all random values
    #[arg(long, default_value_t = 0)]
    seed: u64,
    /// Simulated start time, such as 2026-01-01T00:00:00Z [default: now]
    #[arg(long)]
    start: Option<Timestamp>,
    /// Minimum number of machines; the region is filled with copies of the recorded machines
    #[arg(long, default_value_t = 0)]
    machines: usize,
    /// JSON file with additional MAAS objects, keyed by API path: {"zones/": [{"name": "attic"}]}
    #[arg(long)]
    objects: Option<PathBuf>,
    /// Start without the recorded faults: all machines work, the rack controller can serve DHCP, a boot source exists, and each zone has a spare for a control plane
    #[arg(long)]
    healthy: bool,
    /// Make Palette do everything that public sources say of a real one
    #[arg(long)]
    strict: bool,
    /// MAAS version to simulate: 2.9, 3.2, 3.4 to 3.8, or 4.0
    #[arg(long, default_value = "3.7", value_name = "VERSION")]
    maas_version: String,
    /// Start with the simulated clock paused
    #[arg(long)]
    paused: bool,
    /// Serve HTTPS with a generated CA, whose file is printed as SSL_CERT_FILE
    #[arg(long)]
    tls: bool,
}

/// Reads the file of `--objects`, which may have up to 32 MiB.
fn read_objects(path: &Path) -> io::Result<Map<String, Value>> {
    const LIMIT: u64 = 32 << 20;
    let mut file = File::open(path)?.take(LIMIT + 1);
    let mut bytes = Vec::new();
    file.read_to_end(&mut bytes)?;
    if file.limit() == 0 {
        return Err(io::Error::other("the file exceeds the limit of 32 MiB"));
    }

    let (text, _, has_errors) = encoding_rs::UTF_8.decode(&bytes);
    if has_errors {
        return Err(io::Error::other("the file is not valid UTF-8"));
    }
    Ok(serde_json::from_str(&text)?)
}

#[tokio::main]
async fn main() -> ExitCode {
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

    let mut builder = Testbed::builder()
        .port(arguments.port)
        .speed(arguments.speed)
        .virtual_time(arguments.virtual_time)
        .seed(arguments.seed)
        .machines(arguments.machines)
        .healthy(arguments.healthy)
        .maas_version(arguments.maas_version)
        .paused(arguments.paused);
    if arguments.strict {
        builder = builder.strict(true);
    }
    if arguments.tls {
        builder = builder.tls();
    }
    if let Some(start) = arguments.start {
        builder = builder.start_time(start);
    }

    if let Some(file) = &arguments.objects {
        match read_objects(file) {
            Ok(objects) => {
                let objects = objects.iter();
                builder =
                    builder.objects(objects.map(|(path, list)| (path.as_str(), list.clone())));
            }
            Err(error) => {
                eprintln!("testbed: cannot read {}: {error}", file.display());
                return ExitCode::FAILURE;
            }
        }
    }

    let testbed = match builder.start().await {
        Ok(testbed) => testbed,
        Err(error) => {
            eprintln!("testbed: {error}");
            return ExitCode::FAILURE;
        }
    };

    let mut interrupted = Box::pin(tokio::signal::ctrl_c());
    // Poll once to install the signal handler, because a process that reads the output may interrupt immediately.
    let early = (&mut interrupted).now_or_never();

    println!("MAAS_URL={}", testbed.maas_url());
    println!("MAAS_API_KEY={}", testbed.maas_api_key());
    println!("MAAS_USER_API_KEY={}", testbed.maas_user_api_key());
    println!("PALETTE_URL={}", testbed.palette_url());
    println!("PALETTE_PROJECT={}", testbed.palette().project_name());
    for (name, value) in testbed.describe()["palette"]
        .as_object()
        .into_iter()
        .flatten()
    {
        // The URL is already printed above.
        if name != "url"
            && let Some(value) = value.as_str()
        {
            println!("PALETTE_{}={value}", name.to_uppercase());
        }
    }
    match testbed.environment() {
        Ok(variables) => {
            // The other variables are already printed above.
            let files = ["PALETTE_MAAS_SIMULATED_CLOCK", "SSL_CERT_FILE"];
            let is_new = |(name, value): &&(&str, String)| files.contains(name) || value.is_empty();
            for (name, value) in variables.iter().filter(is_new) {
                println!("{name}={value}");
            }
        }
        Err(error) => {
            eprintln!("testbed: {error}");
            return ExitCode::FAILURE;
        }
    }
    eprintln!(
        "Control: {}/_testbed/. Ctrl-C stops.",
        testbed.palette_url()
    );

    let ended = match early {
        Some(ended) => ended,
        None => tokio::select! {
            ended = interrupted => ended,
            () = testbed.asked_to_stop() => Ok(()),
        },
    };
    if let Err(error) = ended {
        eprintln!("testbed: cannot wait for Ctrl-C: {error}");
        return ExitCode::FAILURE;
    }

    testbed.stop().await;
    ExitCode::SUCCESS
}
