//! Runs the `palette-maas` binary, with pipes or in a pseudo-terminal.

use std::net::TcpListener;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::Duration;

use tempfile::TempDir;
use testbed::{Testbed, TestbedBuilder, Timings};

/// A testbed in virtual time. Its deployments are short, so that fewer polls are needed.
pub(crate) fn testbed_builder() -> TestbedBuilder {
    let mut timings = Timings::default();
    timings.deploy = Duration::from_secs(240);
    Testbed::builder().virtual_time(true).timings(timings)
}

/// Returns a port for `--listen`. It is below the ephemeral range, so no other test's socket can take it first.
pub(crate) fn unused_port() -> u16 {
    static TAKEN: AtomicU16 = AtomicU16::new(0);
    let first = 20_000 + u16::try_from(std::process::id() % 100).unwrap() * 100;
    loop {
        let port = first + TAKEN.fetch_add(1, Ordering::Relaxed);
        if TcpListener::bind(("127.0.0.1", port)).is_ok() {
            return port;
        }
    }
}

/// Builds a CLI command that runs in `folder`, with no endpoints configured.
pub(crate) fn cli(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_palette-maas"));
    command.args(arguments).current_dir(folder);
    for name in [
        "MAAS_URL",
        "MAAS_API_URL",
        "MAAS_API_KEY",
        "PALETTE_URL",
        "PALETTE_API_KEY",
        "PALETTE_PROJECT",
        "SPECTROCLOUD_HOST",
        "SPECTROCLOUD_APIKEY",
        "PALETTE_MAAS_PROFILE",
    ] {
        command.env_remove(name);
    }
    command
        .env("XDG_CONFIG_HOME", folder)
        .env("KUBECONFIG", folder.join("management.kubeconfig"))
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    command
}

/// Builds a CLI command that runs in `folder` and uses the testbed.
pub(crate) fn cli_for(testbed: &Testbed, folder: &Path, arguments: &[&str]) -> Command {
    let mut command = cli(folder, arguments);
    command.envs(testbed.environment().unwrap());
    command
}

/// Returns the exit code, standard output and standard error.
pub(crate) fn parse_output(output: &Output) -> (i32, String, String) {
    let text = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).unwrap();
    (
        output.status.code().unwrap(),
        text(&output.stdout),
        text(&output.stderr),
    )
}

/// Runs a command on a blocking thread, so that the testbed keeps serving requests.
pub(crate) async fn run(mut command: Command) -> (i32, String, String) {
    let ended = tokio::task::spawn_blocking(move || command.output().unwrap());
    parse_output(&ended.await.unwrap())
}

/// Returns the arguments of the `palette-maas` command in the last line that has one.
#[track_caller]
pub(crate) fn hinted_command(output: &str) -> String {
    let (_, command) = output.rsplit_once("`palette-maas ").expect(output);
    command.split('`').next().unwrap().to_owned()
}

/// A testbed in virtual time, and a folder in which command lines run against it. Arguments are separated by single spaces.
pub(crate) struct Shell {
    pub(crate) testbed: Testbed,
    pub(crate) folder: TempDir,
}

impl Shell {
    pub(crate) async fn start() -> Self {
        Self::start_from(testbed_builder()).await
    }

    /// Deployments take their usual time, so a command is far from its end when a signal arrives.
    #[cfg(unix)]
    pub(crate) async fn start_for_signals() -> Self {
        Self::start_from(Testbed::builder().virtual_time(true)).await
    }

    async fn start_from(builder: TestbedBuilder) -> Self {
        Self {
            testbed: builder.healthy(true).start().await.unwrap(),
            folder: tempfile::tempdir().unwrap(),
        }
    }

    pub(crate) fn command(&self, line: &str) -> Command {
        let arguments: Vec<&str> = line.split(' ').collect();
        cli_for(&self.testbed, self.folder.path(), &arguments)
    }

    /// Asserts that a command succeeds. Returns its standard error, followed by its standard output.
    pub(crate) async fn succeed(&self, line: &str) -> String {
        self.run_expecting(0, line).await
    }

    /// Asserts that a command exits with status 1. Returns its standard error, followed by its standard output.
    pub(crate) async fn fail(&self, line: &str) -> String {
        self.run_expecting(1, line).await
    }

    async fn run_expecting(&self, expected: i32, line: &str) -> String {
        let (code, out, err) = run(self.command(line)).await;
        assert_eq!(code, expected, "{line}: {err}{out}");
        err + &out
    }

    pub(crate) fn read(&self, file: &str) -> String {
        std::fs::read_to_string(self.folder.path().join(file)).unwrap()
    }

    pub(crate) fn write(&self, file: &str, text: &str) {
        std::fs::write(self.folder.path().join(file), text).unwrap();
    }

    /// Writes `pools.yaml`, which describes the machine pools `lab` with the pool `web`.
    pub(crate) fn write_pools(&self, size: u32, release: &str) {
        let pool = format!("{{name: web, size: {size}, image: ubuntu/{release}}}");
        self.write("pools.yaml", &format!("name: lab\npools:\n  - {pool}\n"));
    }
}

/// Runs a command in a pseudo-terminal, and types each reply after its prompt appears. Returns the exit code and the
/// transcript.
#[cfg(unix)]
pub(crate) async fn run_in_terminal(
    command: Command,
    answers: Vec<(&'static str, String)>,
) -> (i32, String) {
    let answers = answers.into_iter();
    let answers = answers.map(|(prompt, answer)| (prompt, Box::new(|| answer) as Reply));
    run_in_terminal_with(command, answers.collect()).await
}

/// Runs when a prompt appears, and returns the text to type.
pub(crate) type Reply = Box<dyn FnOnce() -> String + Send>;

/// Like [`run_in_terminal`], with replies that can have side effects.
#[cfg(unix)]
pub(crate) async fn run_in_terminal_with(
    mut command: Command,
    answers: Vec<(&'static str, Reply)>,
) -> (i32, String) {
    use std::io::{Read, Write};

    use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
    let controller = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).unwrap();
    grantpt(&controller).unwrap();
    unlockpt(&controller).unwrap();
    let name = ptsname(&controller, Vec::new()).unwrap();
    let open_terminal = move || {
        let mut options = std::fs::File::options();
        let terminal = options.read(true).write(true).open(name.to_str().unwrap());
        terminal.unwrap()
    };
    command
        .stdin(open_terminal())
        .stdout(open_terminal())
        .stderr(open_terminal());
    let interact = move || {
        let mut child = command.spawn().unwrap();
        // Reading ends only when no process has the terminal open.
        drop(command);
        let mut terminal = std::fs::File::from(controller);
        let (mut transcript, mut done) = (Vec::new(), 0);
        let mut answers = answers.into_iter().peekable();
        let mut piece = [0; 1024];
        while let Ok(length @ 1..) = terminal.read(&mut piece) {
            transcript.extend_from_slice(&piece[..length]);
            let text = String::from_utf8_lossy(&transcript[done..]).into_owned();
            if let Some((prompt, answer)) = answers.next_if(|(prompt, _)| text.contains(prompt)) {
                done = transcript.len();
                // Input that arrives before echo is disabled is discarded.
                while prompt.contains("API key") && !is_echo_disabled(open_terminal()) {
                    std::thread::sleep(Duration::from_millis(10));
                }
                writeln!(terminal, "{}", answer()).unwrap();
            }
        }
        let code = child.wait().unwrap().code().unwrap();
        (code, String::from_utf8_lossy(&transcript).into_owned())
    };
    tokio::task::spawn_blocking(interact).await.unwrap()
}

#[cfg(unix)]
fn is_echo_disabled(terminal: std::fs::File) -> bool {
    let settings = Command::new("stty").arg("-a").stdin(terminal).output();
    let settings = String::from_utf8(settings.unwrap().stdout).unwrap();
    settings.split_whitespace().any(|word| word == "-echo")
}

/// Sends Ctrl-C once a log line contains `until`. Returns the exit code and the rest of the log.
#[cfg(unix)]
pub(crate) async fn send_ctrl_c_after_log_line(
    command: Command,
    until: &'static str,
) -> (Option<i32>, String) {
    send_signal_after_log_line(command, until, rustix::process::Signal::INT).await
}

/// Like [`send_ctrl_c_after_log_line`], with any signal.
#[cfg(unix)]
pub(crate) async fn send_signal_after_log_line(
    mut command: Command,
    until: &'static str,
    signal: rustix::process::Signal,
) -> (Option<i32>, String) {
    use std::io::{BufRead, BufReader};

    let ended = tokio::task::spawn_blocking(move || {
        let mut child = command.spawn().unwrap();
        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
        let begun = lines.find(|line| line.as_ref().unwrap().contains(until));
        assert!(begun.is_some());
        let process = rustix::process::Pid::from_child(&child);
        rustix::process::kill_process(process, signal).unwrap();
        let rest: Vec<String> = lines.map(Result::unwrap).collect();
        (child.wait().unwrap().code(), rest.join("\n"))
    });
    ended.await.unwrap()
}
