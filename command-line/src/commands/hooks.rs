//! Runs the user's hooks as shell commands.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

use clap::Args;
use lifecycle_driver::ObservedNode;
use lifecycle_driver::any::AnyDriver;
use sdk_transport::Error;

use crate::help::HOOK_OPTIONS;

/// How much of a hook's standard error is searched for its last line.
const MAX_TAIL_BYTES: u64 = 64 << 10;

/// Ctrl-C in a terminal also reaches the hook, which needs a moment to exit.
const EXIT_GRACE: Duration = Duration::from_millis(200);

/// Shell commands that run for individual machines of a pool.
#[derive(Args, Clone, Debug, Default)]
pub(crate) struct HookArgs {
    /// Machine pools: run CMD before releasing an in-use machine, with MACHINE_NAME, MACHINE_ADDRESSES, MACHINE_POOL and MACHINE_ID in its environment
    #[arg(long, value_name = "CMD", help_heading = HOOK_OPTIONS)]
    pub(crate) before_release: Option<String>,
    /// Machine pools: run CMD after deploying a machine, with the same environment variables
    #[arg(long, value_name = "CMD", help_heading = HOOK_OPTIONS)]
    pub(crate) after_deploy: Option<String>,
}

/// Adds the hooks to a machine pool driver. Other drivers are returned unchanged.
pub(crate) fn add_shell_hooks_to_pool_driver(driver: AnyDriver, hooks: &HookArgs) -> AnyDriver {
    let AnyDriver::Pools(mut pools) = driver else {
        return driver;
    };
    if let Some(command) = hooks.before_release.clone() {
        *pools = pools.before_release(move |machine| run_shell_hook(command.clone(), machine));
    }
    if let Some(command) = hooks.after_deploy.clone() {
        *pools = pools.after_deploy(move |machine| run_shell_hook(command.clone(), machine));
    }
    AnyDriver::Pools(pools)
}

/// The program of a hook command, for errors. Its arguments and variable assignments may contain secrets.
fn redact_hook_command_arguments(command: &str) -> String {
    let is_plain = |character: char| character.is_alphanumeric() || "/\\.:_-~".contains(character);
    let command = command.trim();
    let program = command.split_whitespace().next().unwrap_or_default();
    if !program.chars().all(is_plain) {
        "…".to_owned()
    } else if program == command {
        program.to_owned()
    } else {
        format!("{program} …")
    }
}

/// Builds a command that runs a user's command line in the system shell.
#[cfg(unix)]
fn build_system_shell_command(command: &str) -> Command {
    let mut shell = Command::new("sh");
    shell.args(["-c", command]);
    shell
}

/// `cmd` does not support `\"`. With `/S`, it takes everything between the first and the last quote literally.
#[cfg(windows)]
fn build_system_shell_command(command: &str) -> Command {
    use std::os::windows::process::CommandExt;

    let mut shell = Command::new("cmd");
    shell.raw_arg(format!("/D /S /C \"{command}\""));
    shell
}

/// Names the process of a hook if the run ends first. Stopping it halfway could leave a machine half drained.
struct RunningHook {
    description: String,
    process_id: u32,
    /// Disconnects when the process has exited.
    exited: mpsc::Receiver<()>,
}

impl Drop for RunningHook {
    fn drop(&mut self) {
        if self.exited.recv_timeout(EXIT_GRACE) == Err(RecvTimeoutError::Timeout) {
            log!(
                "The hook {} is still running as process {}. Wait for it or stop it before you repeat the command, which runs it again.",
                self.description,
                self.process_id
            );
        }
    }
}

fn read_last_line(mut file: File) -> io::Result<String> {
    let start = file.metadata()?.len().saturating_sub(MAX_TAIL_BYTES);
    file.seek(SeekFrom::Start(start))?;
    let mut tail = Vec::new();
    file.take(MAX_TAIL_BYTES).read_to_end(&mut tail)?;
    let text = String::from_utf8_lossy(&tail);
    Ok(text.lines().next_back().unwrap_or_default().to_owned())
}

/// Returns when the command itself exits, with the last line of its standard error.
///
/// Standard error is a file without a name. A pipe would stay open while a background process has it, and would kill
/// that process once it is closed. Without a temporary folder, as in a read-only container, the output is discarded.
async fn run_to_exit(
    mut command: Command,
    description: String,
) -> io::Result<(ExitStatus, String)> {
    let errors = tempfile::Builder::new().append(true).tempfile();
    let errors = errors.map(tempfile::NamedTempFile::into_file).ok();
    let stderr = errors.as_ref().map(File::try_clone).transpose()?;
    let mut child = command
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(stderr.map_or_else(Stdio::null, Stdio::from))
        .spawn()?;

    let (running, exited) = mpsc::channel();
    let _hook = RunningHook {
        description,
        process_id: child.id(),
        exited,
    };
    let wait = move || {
        let status = child.wait()?;
        drop(running);
        let last_line = errors.map(read_last_line).transpose()?;
        Ok((status, last_line.unwrap_or_default()))
    };
    tokio::task::spawn_blocking(wait).await?
}

/// Runs a hook in a shell, with the machine's details in environment variables.
pub(crate) async fn run_shell_hook(command: String, machine: ObservedNode) -> Result<(), Error> {
    let mut process = build_system_shell_command(&command);
    process
        .env("MACHINE_NAME", &machine.name)
        .env("MACHINE_ADDRESSES", machine.addresses.join(" "))
        .env("MACHINE_POOL", machine.pool)
        .env("MACHINE_ID", machine.uid);
    let command = redact_hook_command_arguments(&command);
    let reason = match run_to_exit(process, format!("`{command}` for {}", machine.name)).await {
        Ok((status, _)) if status.success() => return Ok(()),
        Ok((status, last)) if last.is_empty() => format!("`{command}` failed ({status})"),
        Ok((status, last)) => format!("`{command}` failed ({status}): {last}"),
        Err(error) => format!("cannot run `{command}`: {error}"),
    };
    Err(Error::refused("E_HOOK_FAILED", reason))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[cfg(unix)]
    #[tokio::test]
    async fn last_line_of_long_hook_output_is_kept() {
        let command = "yes | head -c 1000000 >&2; echo last >&2; exit 3";
        let run = run_to_exit(build_system_shell_command(command), String::new());
        let (status, last) = run.await.unwrap();
        assert_eq!((status.code(), &*last), (Some(3), "last"));
    }

    #[test]
    fn hook_errors_omit_command_arguments_and_env_variables() {
        for (command, shown) in [
            ("./drain.sh", "./drain.sh"),
            ("curl -u admin:hunter2 localhost", "curl …"),
            ("TOKEN=hunter2 ./drain.sh", "…"),
        ] {
            assert_eq!(redact_hook_command_arguments(command), shown);
        }
    }
}
