//! `palette-maas simulate`: starts and stops simulated MAAS and Palette servers.

mod background_process;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use clap::error::ContextKind;
use lifecycle_driver::stored_file::{self, Readers};
use sdk_transport::list_size::ListSize;
use sdk_transport::{Error, Limits};
use serde_json::json;
use testbed::maas::SavedRegion;
use testbed::{Testbed, TestbedError};
use url::{Host, Url};

use crate::context::api_clients::{ApiConfig, non_empty_env_var};
use crate::context::guarded_requests::request_simulator_stop;
use crate::invocation::{ExitReason, Invocation};
use crate::output::Output;
use crate::output::shell_exports::Shell;
use background_process::BackgroundProcess;

const SIMULATION: &str = "Simulation options";

#[derive(Args, Debug)]
pub(crate) struct SimulateArguments {
    /// Run the simulated clock N times as fast as real time
    #[arg(
        long,
        default_value_t = 1.0,
        value_name = "N",
        allow_negative_numbers = true,
        help_heading = SIMULATION
    )]
    speed: f64,
    /// Advance the simulated clock only while commands wait, and skip those waits
    #[arg(long, conflicts_with = "speed", help_heading = SIMULATION)]
    virtual_time: bool,
    /// Port to listen on at 127.0.0.1; 0 selects a free port
    #[arg(long, default_value_t = 0)]
    port: u16,
    /// Random seed, for reproducible runs
    #[arg(long, default_value_t = 0, value_name = "N", help_heading = SIMULATION)]
    seed: u64,
    /// Add machines until the region has COUNT (maximum: 25000)
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "COUNT", help_heading = SIMULATION)]
    machines: usize,
    /// MAAS version to simulate: 2.9, 3.2, 3.4 to 3.8, or 4.0
    #[arg(long, default_value = "3.7", value_name = "VERSION", help_heading = SIMULATION)]
    maas_version: String,
    /// Make Palette do everything that public sources say of a real one, which PALETTE_MAAS_SIMULATE_STRICT=1 does too
    #[arg(long, help_heading = SIMULATION)]
    strict: bool,
    /// Load a region snapshot that `twin save` wrote
    #[arg(long, value_name = "FILE", help_heading = SIMULATION)]
    like: Option<PathBuf>,
    /// Serve HTTPS, with a certificate from the simulator's own CA
    #[arg(long)]
    tls: bool,
    /// Shell syntax for the printed environment variables
    #[arg(long, value_enum, default_value_t = Shell::platform_default())]
    pub(crate) shell: Shell,
    /// Run in the background until `simulate --stop`
    #[arg(long, conflicts_with = "stop")]
    background: bool,
    /// Stop the simulator at PALETTE_URL or MAAS_URL
    #[arg(long)]
    pub(crate) stop: bool,
    /// File in which a background simulator reports its `StartupResult`
    #[arg(long, hide = true)]
    answer: Option<PathBuf>,
}

/// Maximum size of a region snapshot.
const MAX_SNAPSHOT_BYTES: usize = 1 << 30;

/// The environment variables that point to the simulator.
type Variables = Vec<(String, String)>;

/// What a background simulator reports to its parent: its variables, or an error message and its hint.
type StartupResult = Result<Variables, (String, String)>;

/// Prints a line that clears the endpoint variables. It comes first, so that `eval` never leaves the previous endpoints
/// active after a failed start.
pub(crate) fn print_command_to_unset_endpoint_variables(
    output: &Output,
    shell: Shell,
) -> Result<(), ExitReason> {
    let line =
        shell.format_unset_variables(&Testbed::SERVER_VARIABLES, &Testbed::CLEARED_VARIABLES);
    output.print_text(&line)
}

/// Whether a command line that clap has rejected was probably meant to start the simulator.
pub(crate) fn is_mistyped_simulator_start_command(words: &[OsString], error: &clap::Error) -> bool {
    let has_word = |wanted: &str| words.iter().any(|word| word == wanted);
    let similar = error.get(ContextKind::SuggestedSubcommand);
    let is_similar = similar.is_some_and(|names| names.to_string().contains("simulate"));
    error.use_stderr() && (has_word("simulate") || is_similar) && !has_word("--stop")
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: SimulateArguments,
) -> Result<(), ExitReason> {
    if arguments.stop {
        return stop_simulator().await;
    }
    if arguments.background {
        return start_in_background(invocation, &arguments).await;
    }

    let started = start_simulator(&arguments).await;
    if let Some(file) = &arguments.answer {
        let startup: StartupResult = match &started {
            Ok((_, variables)) => Ok(variables.clone()),
            Err(error) => Err((
                error.message().to_owned(),
                error.hint().unwrap_or_default().to_owned(),
            )),
        };
        let written =
            stored_file::replace(file, json!(startup).to_string().as_bytes(), Readers::Owner);
        written.map_err(|error| {
            Error::invalid_input(format!(
                "cannot report the simulator's status to the parent process: {error}"
            ))
        })?;
    }

    let (testbed, variables) = started?;
    let comment = "To stop the simulator, press Ctrl-C or run `palette-maas simulate --stop`";
    invocation
        .output
        .print_text(&format_shell_exports(arguments.shell, &variables, comment))?;

    testbed.asked_to_stop().await;
    testbed.stop().await;
    Ok(())
}

async fn start_simulator(arguments: &SimulateArguments) -> Result<(Testbed, Variables), Error> {
    let mut builder = Testbed::builder()
        .port(arguments.port)
        .speed(arguments.speed)
        .virtual_time(arguments.virtual_time)
        .seed(arguments.seed)
        .machines(arguments.machines)
        .maas_version(&arguments.maas_version)
        .healthy(true);
    if arguments.strict {
        builder = builder.strict(true);
    }
    if arguments.tls {
        builder = builder.tls();
    }
    if let Some(file) = &arguments.like {
        builder = builder.like_saved(read_region_snapshot(file)?);
    }
    let failed = |error: TestbedError| Error::invalid_input(error.to_string());
    let testbed = builder.start().await.map_err(failed)?;
    let variables = testbed.environment().map_err(failed)?.into_iter();
    // The first line of the output has removed the empty ones.
    let variables = variables
        .filter(|(_, value)| !value.is_empty())
        .map(|(name, value)| (name.to_owned(), value));
    Ok((testbed, variables.collect()))
}

/// Formats the variables as shell assignments, followed by a comment.
fn format_shell_exports(shell: Shell, variables: &Variables, comment: &str) -> String {
    let set = |(name, value): &(String, String)| shell.format_variable_export(name, value) + "\n";
    let lines: String = variables.iter().map(set).collect();
    format!("{lines}{} {comment}", shell.comment_prefix())
}

/// Reads a region snapshot that `twin save` has written.
fn read_region_snapshot(file: &Path) -> Result<SavedRegion, Error> {
    let unreadable = |reason: String| {
        let message = format!("cannot read region snapshot {}: {reason}", file.display());
        Error::invalid_input(message)
    };
    let text = sdk_transport::file::read_at_most(file, MAX_SNAPSHOT_BYTES);
    let hint = "check the path, or create a snapshot with `palette-maas twin save FILE`";
    let text = text.map_err(|error| unreadable(error.to_string()).with_hint(hint))?;
    let text = sdk_transport::file::decode(&text).map_err(|error| unreadable(error.to_string()))?;
    let text = text.as_bytes();
    // A snapshot consists of lists from MAAS, so it has their limits.
    let check = |text: &[u8], elements| {
        let checked = ListSize::default().add_page(text, elements, false, &Limits::default());
        checked.map_err(|error| unreadable(error.message().to_owned()))
    };
    check(text, 0)?;
    let region = SavedRegion::read(text).map_err(|error| match error {
        TestbedError::NewerRegion(_) => unreadable(error.to_string()),
        error => unreadable(error.to_string())
            .with_hint("create a snapshot with `palette-maas twin save FILE`"),
    })?;
    region
        .lists()
        .try_for_each(|(_, objects)| check(&[], objects.len()))?;
    Ok(region)
}

/// Runs this CLI as a child process, and detaches it once it has reported its endpoints.
async fn start_in_background(
    invocation: &Invocation,
    arguments: &SimulateArguments,
) -> Result<(), ExitReason> {
    let Some((program, first)) = invocation.self_command.split_first() else {
        return Err(Error::invalid_input(
            "cannot start a background process: the path of this CLI is unknown",
        )
        .with_hint("remove `--background`")
        .into());
    };

    let failed =
        |reason: String| Error::invalid_input(format!("cannot start the simulator: {reason}"));
    let folder = tempfile::tempdir().map_err(|error| failed(error.to_string()))?;
    let file = folder.path().join("answer.json");

    let clock = if arguments.virtual_time {
        "--virtual-time".to_owned()
    } else {
        format!("--speed={}", arguments.speed)
    };
    let options = [
        clock,
        format!("--port={}", arguments.port),
        format!("--seed={}", arguments.seed),
        format!("--machines={}", arguments.machines),
        format!("--maas-version={}", arguments.maas_version),
    ];
    let mut words = first.to_vec();
    words.extend(["simulate".into(), "--answer".into(), file.clone().into()]);
    words.extend(options.map(OsString::from));
    words.extend(arguments.strict.then(|| "--strict".into()));
    words.extend(arguments.tls.then(|| "--tls".into()));
    if let Some(like) = &arguments.like {
        words.extend(["--like".into(), like.into()]);
    }

    let mut simulator =
        BackgroundProcess::new(program, &words).map_err(|error| failed(error.to_string()))?;
    let startup: StartupResult = loop {
        let has_exited = simulator.has_exited();
        match std::fs::read(&file).map(|text| serde_json::from_slice(&text)) {
            Ok(Ok(startup)) => break startup,
            _ if has_exited => break Err(("its process exited".to_owned(), String::new())),
            _ => tokio::time::sleep(Duration::from_millis(5)).await,
        }
    };
    let variables = startup.map_err(|(reason, hint)| {
        if hint.is_empty() {
            failed(reason)
        } else {
            failed(reason).with_hint(hint)
        }
    })?;
    simulator.detach();

    let comment = "To stop the simulator, run `palette-maas simulate --stop`";
    invocation
        .output
        .print_text(&format_shell_exports(arguments.shell, &variables, comment))
}

async fn stop_simulator() -> Result<(), ExitReason> {
    let urls = ["PALETTE_URL", "MAAS_URL"];
    let url = urls.iter().find_map(|name| non_empty_env_var(name));
    let url = url.ok_or_else(|| {
        Error::invalid_input("cannot find the simulator: neither PALETTE_URL nor MAAS_URL is set")
            .with_hint("set the environment variables that `palette-maas simulate` printed")
    })?;
    let server = Url::parse(url.trim()).ok().filter(is_loopback_url);
    let mut server = server.ok_or_else(|| {
        Error::invalid_input(format!(
            "{url} is not a simulator: the simulator only listens on loopback"
        ))
        .with_hint("set the environment variables that `palette-maas simulate` printed")
    })?;
    // Both APIs share one port, and its control endpoints need no key.
    server.set_path("");
    let variables = [
        ("PALETTE_URL", server.as_str()),
        ("PALETTE_API_KEY", "none"),
    ];
    let variables = variables.map(|(name, value)| (name.to_owned(), value.to_owned()));
    let palette = ApiConfig::from_profile_variables(variables.into())
        .palette_client()?
        .tenant();
    request_simulator_stop(&palette).await?;
    Ok(())
}

/// The simulator listens on loopback only.
fn is_loopback_url(url: &Url) -> bool {
    match url.host() {
        Some(Host::Ipv4(address)) => address.is_loopback(),
        Some(Host::Ipv6(address)) => address.is_loopback(),
        Some(Host::Domain(name)) => name == "localhost",
        None => false,
    }
}
