//! The state of one CLI invocation, its signal handling and its exit status.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use lifecycle_driver::{MAAS_UNCHECKED, Problem};
use sdk_transport::sent_writes::SentWrites;
use sdk_transport::{Error, Report};
use tokio::sync::watch;

use crate::args::GlobalArgs;
use crate::context::api_clients::{ApiConfig, SelectedProject};
use crate::context::server_options::DocumentProjects;
use crate::metrics::{self, Metrics};
use crate::output::{Output, describe_writes};

/// The reason why a command returns early.
#[derive(Debug)]
pub(crate) enum ExitReason {
    /// The command failed with an error that has not been printed yet.
    Failed(Error),
    /// Exit with this status. Any message has already been printed.
    Exit(u8),
}

impl From<Error> for ExitReason {
    fn from(error: Error) -> Self {
        Self::Failed(error)
    }
}

/// Describes what remains if the command is interrupted now, or returns `None` if nothing does.
type InterruptReport = Box<dyn Fn() -> Option<String> + Send>;

pub(crate) struct Invocation {
    pub(crate) output: Output,
    pub(crate) global_args: GlobalArgs,
    pub(crate) project: SelectedProject,
    pub(crate) document_projects: DocumentProjects,
    /// The command that starts this CLI.
    pub(crate) self_command: Vec<OsString>,
    /// The arguments as they were typed, without the program.
    arguments: Vec<OsString>,
    pub(crate) is_verbose: bool,
    interrupt_report: Mutex<Option<InterruptReport>>,
    api_config: OnceLock<Arc<ApiConfig>>,
    metrics: OnceLock<Arc<Metrics>>,
    /// The messages of the warnings that a plan has printed and that its run has not reported yet.
    printed_warnings: Mutex<BTreeSet<String>>,
    listed_skipped_checks: Mutex<BTreeSet<String>>,
}

impl Invocation {
    pub(crate) fn new(
        self_command: Vec<OsString>,
        global_args: GlobalArgs,
        is_verbose: bool,
    ) -> Self {
        Self {
            output: Output::new(global_args.output_args.clone()),
            project: Arc::new(
                global_args
                    .project
                    .clone()
                    .map_or_else(OnceLock::new, OnceLock::from),
            ),
            document_projects: DocumentProjects::default(),
            global_args,
            self_command,
            arguments: Vec::new(),
            is_verbose,
            interrupt_report: Mutex::new(None),
            api_config: OnceLock::new(),
            metrics: OnceLock::new(),
            printed_warnings: Mutex::default(),
            listed_skipped_checks: Mutex::default(),
        }
    }

    pub(crate) fn with_arguments(mut self, arguments: &[OsString]) -> Self {
        self.arguments = arguments.to_vec();
        self
    }

    /// Returns the command line of this invocation, with those of `options` that it lacks.
    pub(crate) fn format_own_command(&self, options: &[&str]) -> String {
        let typed = self
            .arguments
            .iter()
            .map(|word| word.to_string_lossy().into_owned());
        let mut words: Vec<String> = ["palette-maas".to_owned()]
            .into_iter()
            .chain(typed)
            .collect();
        for option in options {
            if !words.iter().any(|word| word == option) {
                let end_of_options = words.iter().position(|word| word == "--");
                words.insert(end_of_options.unwrap_or(words.len()), (*option).to_owned());
            }
        }
        sdk_transport::suggestion::shell_words(&words)
    }

    /// Records the warnings of a plan that was just printed, so that its run does not repeat them.
    pub(crate) fn remember_printed_plan_warnings(&self, warnings: &[Problem]) {
        let mut printed = self
            .printed_warnings
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let others = warnings.iter().filter(|it| it.code != MAAS_UNCHECKED);
        printed.extend(others.map(|warning| warning.message.clone()));
    }

    /// Whether this warning lists the same skipped checks as an earlier one, which may be that of another document.
    pub(crate) fn repeats_skipped_checks(&self, warning: &Problem) -> bool {
        let mut listed = self
            .listed_skipped_checks
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        warning.code == MAAS_UNCHECKED && !listed.insert(format!("{:?}", warning.evidence))
    }

    /// Whether a plan has printed this warning. A later occurrence counts as new.
    pub(crate) fn take_duplicate_of_plan_warning(&self, warning: &Problem) -> bool {
        let mut printed = self
            .printed_warnings
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        printed.remove(&warning.message) || self.repeats_skipped_checks(warning)
    }

    /// Starts serving `/metrics` and `/healthz`.
    pub(crate) async fn serve_metrics(&self, address: SocketAddr) -> Result<(), Error> {
        let _ = self
            .metrics
            .set(metrics::start_metrics_server(address).await?);
        Ok(())
    }

    /// Returns the metrics if `--listen` was given.
    pub(crate) fn metrics(&self) -> Option<&Arc<Metrics>> {
        self.metrics.get()
    }

    /// Sets the function that describes what remains after an interruption.
    pub(crate) fn set_interrupt_message_callback(
        &self,
        interrupt_report: impl Fn() -> Option<String> + Send + 'static,
    ) {
        *self
            .interrupt_report
            .lock()
            .unwrap_or_else(PoisonError::into_inner) = Some(Box::new(interrupt_report));
    }

    pub(crate) fn resolve_api_config(&self) -> Result<Arc<ApiConfig>, Error> {
        if let Some(config) = self.api_config.get() {
            return Ok(Arc::clone(config));
        }

        let config = ApiConfig::from_profile_or_env(self.global_args.profile.as_deref())?;
        let config = Arc::new(
            config
                .with_project(self.project.clone())
                .with_flags(&self.global_args),
        );
        Ok(Arc::clone(self.api_config.get_or_init(|| config)))
    }

    /// Runs `work` until it finishes or a shutdown signal arrives, and returns the exit code.
    pub(crate) async fn run(&self, work: impl Future<Output = Result<(), ExitReason>>) -> u8 {
        let mut interrupt = Interrupt::listen();
        let warned = sdk_transport::warning::heard(
            |warning| log_lines!("{}", Report::warning("", warning)),
            work,
        );
        let writes = SentWrites::default();
        let result = tokio::select! {
            result = writes.scope(Box::pin(warned)) => result,
            () = interrupt.wait() => {
                let interrupt_report = self.interrupt_report.lock().unwrap_or_else(PoisonError::into_inner);
                match interrupt_report.as_ref().and_then(|interrupt_report| interrupt_report()) {
                    Some(interrupt_report) => log_lines!("\nInterrupted. Current state:\n{interrupt_report}"),
                    None => log_lines!("\nInterrupted. {}", describe_writes(writes.count() > 0)),
                }
                return 130;
            }
        };
        match result {
            Ok(()) => 0,
            Err(ExitReason::Exit(code)) => code,
            Err(ExitReason::Failed(error)) => {
                log_lines!("{}", error.report());
                1
            }
        }
    }
}

/// Listens for Ctrl-C, SIGTERM and SIGHUP. A signal that arrives before [`Interrupt::wait`] is not lost.
pub(crate) struct Interrupt(watch::Receiver<bool>);

impl Interrupt {
    /// Installs the signal handlers.
    pub(crate) fn listen() -> Self {
        let (sender, receiver) = watch::channel(false);
        let mut signalled = Box::pin(wait_for_shutdown_signal());
        // The first poll installs the handlers, before anything else runs.
        let ended = futures_util::FutureExt::now_or_never(&mut signalled);
        tokio::spawn(async move {
            if ended.is_none() {
                signalled.await;
            }
            let _ = sender.send(true);
        });
        Self(receiver)
    }

    /// Waits for a shutdown signal.
    pub(crate) async fn wait(&mut self) {
        if self.0.wait_for(|signalled| *signalled).await.is_err() {
            std::future::pending::<()>().await;
        }
    }
}

#[cfg(unix)]
async fn wait_for_shutdown_signal() {
    use tokio::signal::unix::{SignalKind, signal};

    let next = async |kind: Option<SignalKind>| match kind.map(signal) {
        Some(Ok(mut signals)) => _ = signals.recv().await,
        _ => std::future::pending().await,
    };
    tokio::select! {
        _ = tokio::signal::ctrl_c() => {}
        () = next(Some(SignalKind::terminate())) => {}
        () = next(should_handle_sighup().then(SignalKind::hangup)) => {}
    }
}

/// Whether to install a SIGHUP handler. `nohup` ignores the signal, and a handler would undo that. If the signal mask
/// cannot be read, the default action applies.
#[cfg(unix)]
fn should_handle_sighup() -> bool {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let ignored = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    let ignored = ignored.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok());
    ignored.is_some_and(|mask| mask & 1 == 0)
}

/// Also handles Ctrl-Break, which other processes use because they cannot send Ctrl-C to a single process.
#[cfg(windows)]
async fn wait_for_shutdown_signal() {
    use tokio::signal::windows::{ctrl_break, ctrl_c, ctrl_close};

    let (Ok(mut pressed), Ok(mut cancelled), Ok(mut closed)) =
        (ctrl_c(), ctrl_break(), ctrl_close())
    else {
        return std::future::pending().await;
    };
    tokio::select! {
        _ = pressed.recv() => {}
        _ = cancelled.recv() => {}
        _ = closed.recv() => {}
    }
}
