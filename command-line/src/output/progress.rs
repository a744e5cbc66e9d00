//! Reports the progress of an operation, with a progress bar on a terminal and with log lines elsewhere.

use std::convert::Infallible;
use std::io::IsTerminal;
use std::sync::Arc;
use std::time::Duration;

use clap::{Args, ValueEnum};
use console::style;
use indicatif::{MultiProgress, ProgressBar, ProgressStyle};
use lifecycle_core::duration_text;
use lifecycle_driver::progress::{Detail, Line, ProgressLog, Tone};
use lifecycle_driver::{Event, EventKind, Operation, Remainder, Resource, ResourceKind};
use sdk_transport::text::into_one_line;
use sdk_transport::{Error, record};
use tracing::instrument::WithSubscriber;

use crate::invocation::Invocation;
use crate::output;

/// Options that control logging.
#[derive(Args, Clone, Copy, Debug, Default)]
pub(crate) struct LogArgs {
    /// Also show cluster conditions, MAAS status changes and percentages
    #[arg(short, long)]
    pub(crate) verbose: bool,
    /// Format of the log on standard error
    #[arg(long, value_name = "FORMAT", value_enum, default_value_t)]
    pub(crate) log_format: LogFormat,
}

/// How messages on standard error are written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum LogFormat {
    #[default]
    Text,
    Json,
}

/// Runs an operation and reports its events. After an interruption, the invocation lists the resources that remain.
pub(crate) async fn run_with_progress<T>(
    invocation: &Invocation,
    operation: Operation<T>,
) -> Result<T, Error> {
    run_with_progress_and_event_callback(invocation, operation, |_| ()).await
}

/// Stands for the blockers that a plan has already shown.
pub(crate) fn blocked_plan_error() -> Error {
    Error::refused(lifecycle_driver::NOT_STARTED, "the plan is blocked")
}

/// Runs the operation that restores service after a failed plan, if there is one. Returns the error to report.
pub(crate) async fn finish_restoring(
    invocation: &Invocation,
    restoring: Result<Operation<Infallible>, Error>,
) -> Error {
    let Err(error) = async { run_with_progress(invocation, restoring?).await }.await;
    error
}

/// Like [`run_with_progress`], but also passes each event to `on_event`.
pub(crate) async fn run_with_progress_and_event_callback<T>(
    invocation: &Invocation,
    mut operation: Operation<T>,
    mut on_event: impl FnMut(Event),
) -> Result<T, Error> {
    let remainder = operation.remainder_handle();
    invocation.set_interrupt_message_callback(move || describe_leftover_resources(&remainder()));

    let metrics = invocation.metrics();
    let calls = metrics.map(|metrics| {
        let metrics = Arc::clone(metrics);
        record::tell(move |record| metrics.record_api_call(&record))
    });
    let screen = Screen::new();
    let mut progress = Progress::new(invocation, 0);
    progress.add_bar(&screen);

    loop {
        let next = operation.next();
        let next = match &calls {
            Some(calls) => next.with_subscriber(calls.clone()).await,
            None => next.await,
        };
        let Some(event) = next else { break };

        if let Some(metrics) = metrics {
            metrics.record_event(&event);
        }
        progress.show(invocation, &screen, &event, None);
        on_event(event);
    }

    progress.remove_bar(&screen);
    operation.finish().await
}

/// Standard error, with the progress bars below the log if it is a terminal.
pub(crate) struct Screen(Option<MultiProgress>);

impl Screen {
    pub(crate) fn new() -> Self {
        Self((supports_progress_bar() && !output::are_json_logs_enabled()).then(MultiProgress::new))
    }

    /// Calls `write`, which logs something, while the bars are hidden.
    pub(crate) fn above_bars(&self, write: impl FnOnce()) {
        match &self.0 {
            Some(bars) => bars.suspend(write),
            None => write(),
        }
    }
}

/// The log and the progress bar of one operation.
pub(crate) struct Progress {
    log: ProgressLog,
    bar: Option<ProgressBar>,
}

impl Progress {
    pub(crate) fn new(invocation: &Invocation, planned_replacements: u32) -> Self {
        let detail = if invocation.is_verbose {
            Detail::Verbose
        } else {
            Detail::Normal
        };
        Self {
            log: ProgressLog::new(detail).with_planned_replacements(planned_replacements),
            bar: None,
        }
    }

    pub(crate) fn add_bar(&mut self, screen: &Screen) {
        self.bar = screen
            .0
            .as_ref()
            .map(|bars| start_progress_bar(bars.add(ProgressBar::new(100))));
    }

    /// Puts a name in front of the bar, padded to `width`.
    pub(crate) fn label_bar(&self, label: &str, width: usize) {
        if let Some(bar) = &self.bar {
            bar.set_prefix(format!("{:width$} ", into_one_line(label.to_owned())));
        }
    }

    pub(crate) fn remove_bar(&mut self, screen: &Screen) {
        if let (Some(bar), Some(bars)) = (self.bar.take(), &screen.0) {
            bar.finish_and_clear();
            bars.remove(&bar);
        }
    }

    /// Logs an event, or moves the bar. `label` starts each line.
    pub(crate) fn show(
        &mut self,
        invocation: &Invocation,
        screen: &Screen,
        event: &Event,
        label: Option<&str>,
    ) {
        if output::are_json_logs_enabled() {
            return output::log_event(event);
        }

        let line = self.log.unnamed_line(event).map(|line| match label {
            Some(label) => line.for_document(label),
            None => line,
        });
        match (&self.bar, &event.kind, line) {
            (_, EventKind::Warning { problem }, _)
                if invocation.take_duplicate_of_plan_warning(problem) => {}
            (Some(bar), EventKind::Progress { .. }, _) => update_progress_bar(bar, event),
            (_, _, None) => {}
            // Only the event itself has the remaining time.
            (None, EventKind::Progress { .. }, Some(_)) => {
                let mut event = event.clone();
                event.document = label.map(str::to_owned);
                screen.above_bars(|| log!("{event}"));
            }
            (_, _, Some(line)) => match &screen.0 {
                Some(bars) => {
                    let text = output::wrapping::wrap_for(
                        &console::Term::stderr(),
                        style_line(event, line),
                    );
                    // A closed terminal must not stop a rollout.
                    let _ = bars.println(text);
                }
                None => log_lines!("{}", line.with_time(event)),
            },
        }
    }
}

fn supports_progress_bar() -> bool {
    let is_dumb = std::env::var_os("TERM").is_some_and(|terminal| terminal == "dumb");
    std::io::stderr().is_terminal() && !is_dumb
}

fn start_progress_bar(bar: ProgressBar) -> ProgressBar {
    let template = "{spinner:.cyan} {prefix}{bar:24.cyan/dim} {percent:>3}%  {wide_msg}";
    if let Ok(style) = ProgressStyle::with_template(template) {
        bar.set_style(style.progress_chars("━╸─"));
    }
    bar.enable_steady_tick(Duration::from_millis(100));
    bar
}

fn update_progress_bar(bar: &ProgressBar, event: &Event) {
    if let EventKind::Progress {
        percent,
        done,
        total,
    } = &event.kind
    {
        bar.set_position(u64::from(*percent));
        let left = event.left_s.map_or_else(String::new, |seconds| {
            format!(", about {} left", duration_text(seconds))
        });
        bar.set_message(format!("{done} of {total}{left}"));
    }
}

fn style_line(event: &Event, line: Line) -> String {
    let time = style(event.format_local_time().unwrap_or_default()).for_stderr();
    let text = style(line.text).for_stderr();
    let text = match line.tone {
        Tone::Success => text.green(),
        Tone::Warning => text.yellow(),
        Tone::Dim => text.dim(),
        _ => text,
    };
    format!("{} {text}", time.dim())
}

/// Describes what an interrupted operation leaves behind, with a command for each resource. Returns `None` if it leaves
/// nothing.
pub(crate) fn describe_leftover_resources(remainder: &Remainder) -> Option<String> {
    let resources = remainder.created.resources().iter();
    let resources = resources.map(|resource| {
        format!(
            "{resource}: {}",
            hint_for_leftover_resource(resource, remainder.created.is_in_tenant())
        )
    });
    let lines: Vec<String> = resources
        .chain(remainder.goes_on.clone())
        .map(into_one_line)
        .collect();
    (!lines.is_empty()).then(|| lines.join("\n"))
}

fn hint_for_leftover_resource(resource: &Resource, is_in_tenant: bool) -> String {
    let Resource { name, uid, .. } = resource;
    let for_cluster = |command: &str| match &resource.namespace {
        Some(namespace) => command!(
            command,
            name,
            "--backend",
            "cluster-api",
            "--namespace",
            namespace
        ),
        None => command!(command, name),
    };

    match (resource.kind, uid) {
        (ResourceKind::Cluster, Some(_)) => {
            format!(
                "to delete it and release its machines, run `{}`",
                for_cluster("delete")
            )
        }
        (ResourceKind::Cluster, None) => {
            format!(
                "to check whether it exists, run `{}`",
                for_cluster("status")
            )
        }
        (ResourceKind::CloudAccount, _) => format!(
            "to delete it once no cluster uses it, run `{}`",
            if is_in_tenant {
                command!("palette", "cloud-accounts", "delete", name, "--tenant")
            } else {
                command!("palette", "cloud-accounts", "delete", name)
            }
        ),
        (ResourceKind::Gateway, uid) => {
            // The installation may have renamed the gateway since it registered.
            let name = uid.as_ref().unwrap_or(name);
            format!(
                "to delete it once no cluster uses it, run `{}`",
                command!("gateway", "delete", name)
            )
        }
        _ => resource.how_to_remove(),
    }
}
