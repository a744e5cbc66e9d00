//! Simulated servers for a shell.

use std::ffi::{OsStr, OsString};
use std::io::{BufRead, BufReader, Read};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use clap::Args;
use clap::error::ContextKind;
use sdk_transport::Error;
use testbed::maas::SavedRegion;
use testbed::{Testbed, TestbedError};
use url::{Host, Url};

use crate::output::Output;
use crate::servers::{Servers, VARIABLES, environment};
use crate::session::{Session, Stop};
use crate::shell::Shell;

#[derive(Args, Debug)]
pub(crate) struct SimulateArguments {
    /// Simulated seconds per second
    #[arg(
        long,
        default_value_t = 1.0,
        value_name = "N",
        allow_negative_numbers = true
    )]
    speed: f64,
    /// Port on 127.0.0.1; 0 takes any free one
    #[arg(long, default_value_t = 0)]
    port: u16,
    /// Seed of everything random
    #[arg(long, default_value_t = 0)]
    seed: u64,
    /// So many machines, at most 25000: copies of the recorded ones fill the region up
    #[arg(long, default_value_t = 0, value_name = "COUNT")]
    machines: usize,
    /// Begin with the region that `twin save` has written
    #[arg(long, value_name = "FILE")]
    like: Option<PathBuf>,
    /// Serve HTTPS with a certificate of its own authority
    #[arg(long)]
    tls: bool,
    /// The shell that reads the variables
    #[arg(long, value_enum, default_value_t = Shell::usual())]
    pub(crate) shell: Shell,
    /// Go on in the background, until `simulate --stop`
    #[arg(long, conflicts_with = "stop")]
    background: bool,
    /// Stop the servers that MAAS_URL or PALETTE_URL names
    #[arg(long)]
    pub(crate) stop: bool,
}

/// Writes the first line, after which a shell knows no servers: whatever ends the start, `eval` never leaves it with those that it had before.
pub(crate) fn forget_servers(output: &Output, shell: Shell) -> Result<(), Stop> {
    output.text(&shell.forget(&VARIABLES, "PALETTE_MAAS_PROFILE"))
}

/// Whether servers were to be started by what cannot be understood.
pub(crate) fn is_meant(words: &[OsString], error: &clap::Error) -> bool {
    let is_there = |wanted: &str| words.iter().any(|word| word == wanted);
    let similar = error.get(ContextKind::SuggestedSubcommand);
    let is_similar = similar.is_some_and(|names| names.to_string().contains("simulate"));
    error.use_stderr() && (is_there("simulate") || is_similar) && !is_there("--stop")
}

pub(crate) async fn run(session: &Session, arguments: SimulateArguments) -> Result<(), Stop> {
    if arguments.stop {
        return stop().await;
    }
    if arguments.background {
        return begin(session, &arguments).await;
    }
    let mut builder = Testbed::builder()
        .port(arguments.port)
        .speed(arguments.speed)
        .seed(arguments.seed)
        .machines(arguments.machines)
        .healthy(true);
    if arguments.tls {
        builder = builder.tls();
    }
    if let Some(file) = &arguments.like {
        builder = builder.like_saved(region(file)?);
    }
    let failed = |error: testbed::TestbedError| Error::invalid_input(error.to_string());
    let testbed = builder.start().await.map_err(failed)?;
    let mut lines = String::new();
    for (name, value) in testbed.environment().map_err(failed)? {
        lines.push_str(&(arguments.shell.set(name, &value) + "\n"));
    }
    lines.push_str(arguments.shell.comment());
    lines.push_str(" Ctrl-C or `palette-maas simulate --stop` ends the servers");
    session.output.text(&lines)?;
    testbed.asked_to_stop().await;
    testbed.stop().await;
    Ok(())
}

/// What `twin save` has written.
fn region(file: &Path) -> Result<SavedRegion, Error> {
    let unreadable = |why: String| {
        let message = format!("cannot read {}: {why}", file.display());
        Error::invalid_input(message)
    };
    let text = std::fs::read(file).map_err(|error| unreadable(error.to_string()))?;
    SavedRegion::read(&text).map_err(|error| match error {
        TestbedError::NewerRegion(_) => unreadable(error.to_string()),
        error => {
            unreadable(error.to_string()).with_hint("`palette-maas twin save FILE` writes one")
        }
    })
}

#[cfg(windows)]
const CREATE_NEW_PROCESS_GROUP: u32 = 0x200;

/// Starts this program again, and leaves it running once it has said where its servers are.
async fn begin(session: &Session, arguments: &SimulateArguments) -> Result<(), Stop> {
    let Some((program, first)) = session.program.split_first() else {
        return Err(Error::invalid_input("nobody knows how this program starts").into());
    };
    let mut command = Command::new(program);
    command
        .args(first)
        .arg("simulate")
        .args(["--speed", &arguments.speed.to_string()])
        .args(["--port", &arguments.port.to_string()])
        .args(["--seed", &arguments.seed.to_string()])
        .args(["--machines", &arguments.machines.to_string()])
        .args(["--shell", arguments.shell.name()])
        .args(arguments.tls.then_some("--tls"))
        .args(
            arguments
                .like
                .iter()
                .flat_map(|file| [OsStr::new("--like"), file.as_os_str()]),
        )
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    // A Ctrl-C in this terminal is not for it.
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    #[cfg(windows)]
    std::os::windows::process::CommandExt::creation_flags(&mut command, CREATE_NEW_PROCESS_GROUP);
    let failed = |why: String| Error::invalid_input(format!("the servers do not start: {why}"));
    let mut child = command.spawn().map_err(|error| failed(error.to_string()))?;
    let (out, err) = (child.stdout.take(), child.stderr.take());
    let mut starting = Starting(Some(child));
    let end = arguments.shell.comment();
    let said = tokio::task::spawn_blocking(move || said(out, err, end)).await;
    match said.unwrap_or_else(|error| Err(error.to_string())) {
        Ok(lines) => {
            starting.0 = None;
            session.output.text(&lines)
        }
        Err(why) => Err(failed(why).into()),
    }
}

/// Servers that are being started: whoever stops that, stops them.
struct Starting(Option<Child>);

impl Drop for Starting {
    fn drop(&mut self) {
        if let Some(child) = &mut self.0 {
            drop(child.kill().and_then(|()| child.wait()));
        }
    }
}

/// The lines that name the servers once they run, up to one that begins with `end`; else why they do not.
fn said(out: Option<impl Read>, err: Option<impl Read>, end: &str) -> Result<String, String> {
    let mut lines = String::new();
    // The first one was written here already.
    let said = out.into_iter().flat_map(|out| BufReader::new(out).lines());
    for line in said.skip(1) {
        let line = line.map_err(|error| error.to_string())?;
        if line.starts_with(end) {
            return Ok(lines + end + " `palette-maas simulate --stop` ends the servers");
        }
        lines.push_str(&line);
        lines.push('\n');
    }
    let mut why = String::new();
    if let Some(mut err) = err {
        let read = err.read_to_string(&mut why);
        read.map_err(|error| error.to_string())?;
    }
    let why = why.trim().trim_start_matches("palette-maas: ");
    Err(if why.is_empty() {
        "they were stopped"
    } else {
        why
    }
    .to_owned())
}

async fn stop() -> Result<(), Stop> {
    let urls = ["PALETTE_URL", "MAAS_URL"];
    let url = urls.iter().find_map(|name| environment(name));
    let url = url.ok_or_else(|| {
        Error::invalid_input("nothing says which servers")
            .with_hint("set the variables that `palette-maas simulate` has printed")
    })?;
    let server = Url::parse(url.trim()).ok().filter(is_here);
    let mut server = server.ok_or_else(|| {
        Error::invalid_input(format!("{url} names no simulated servers"))
            .with_hint("set the variables that `palette-maas simulate` has printed")
    })?;
    // Both are behind one port, whose controls ask for no key.
    server.set_path("");
    let variables = [
        ("PALETTE_URL", server.as_str()),
        ("PALETTE_API_KEY", "none"),
    ];
    let variables = variables.map(|(name, value)| (name.to_owned(), value.to_owned()));
    let palette = Servers::of(variables.into()).palette()?.tenant();
    palette
        .call(http::Method::POST, "/_testbed/stop", &[], None)
        .await?;
    Ok(())
}

/// Simulated servers are on this machine only.
fn is_here(url: &Url) -> bool {
    match url.host() {
        Some(Host::Ipv4(address)) => address.is_loopback(),
        Some(Host::Ipv6(address)) => address.is_loopback(),
        Some(Host::Domain(name)) => name == "localhost",
        None => false,
    }
}
