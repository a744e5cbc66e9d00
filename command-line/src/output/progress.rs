//! Reports the progress of an operation, with a progress bar on a terminal and with log lines elsewhere.

use std::io::IsTerminal;
use std::sync::Arc;
use std::time::Duration;

use clap::{Args, ValueEnum};
use console::{StyledObject, style};
use indicatif::{ProgressBar, ProgressStyle};
use lifecycle_core::duration_text;
use lifecycle_driver::{
    Event, EventKind, NodeEventState, Operation, Remainder, Resource, ResourceKind,
};
use sdk_transport::text::into_one_line;
use sdk_transport::{Error, record};
use tracing::instrument::WithSubscriber;

use crate::invocation::Invocation;
use crate::output;

/// Options that control logging.
#[derive(Args, Clone, Copy, Debug, Default)]
pub(crate) struct LogArgs {
    /// Tell every change of every machine, not only when a node is ready or gone
    #[arg(short, long)]
    pub(crate) verbose: bool,
    /// How messages are written: lines for people, or one JSON object each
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

/// Like [`run_with_progress`], but also passes each event to `on_event`.
pub(crate) async fn run_with_progress_and_event_callback<T>(
    invocation: &Invocation,
    mut operation: Operation<T>,
    mut on_event: impl FnMut(Event),
) -> Result<T, Error> {
    let remainder = operation.remainder_handle();
    invocation.set_interrupt_message_callback(move || describe_leftover_resources(&remainder()));
    let is_json = output::are_json_logs_enabled();
    let bar = (supports_progress_bar() && !is_json).then(new_progress_bar);
    let metrics = invocation.metrics();
    let calls = metrics.map(|metrics| {
        let metrics = Arc::clone(metrics);
        record::tell(move |record| metrics.record_api_call(&record))
    });
    let mut tenths = 0;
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
        match (&bar, &event.kind) {
            _ if !invocation.is_verbose && is_verbose_only_event(&event) => {}
            _ if is_json => output::log_event(&event),
            (_, EventKind::Warning { problem })
                if invocation.take_duplicate_of_plan_warning(problem) => {}
            (Some(bar), _) => show_event_on_progress_bar(bar, &event),
            // Log progress only once for every 10 percent.
            (None, EventKind::Progress { percent, .. }) if percent / 10 == tenths => {}
            (None, kind) => {
                if let EventKind::Progress { percent, .. } = kind {
                    tenths = percent / 10;
                }
                log_lines!("{event}");
            }
        }
        on_event(event);
    }
    if let Some(bar) = bar {
        bar.finish_and_clear();
    }
    operation.finish().await
}

/// Whether an event is shown only with `--verbose`, such as an intermediate state of a node.
fn is_verbose_only_event(event: &Event) -> bool {
    match &event.kind {
        EventKind::Machine { reason, .. } => reason.is_none(),
        EventKind::Node { state, ready, .. } => {
            !ready && NodeEventState::from_name(state) != NodeEventState::Gone
        }
        EventKind::Created { resource }
        | EventKind::Reused { resource }
        | EventKind::Removed { resource } => resource.kind == ResourceKind::Machine,
        EventKind::PaletteEvent { severity, .. } => {
            let severity = severity.to_lowercase();
            !["error", "warning"].contains(&&*severity)
        }
        _ => event.is_detail,
    }
}

fn supports_progress_bar() -> bool {
    let is_dumb = std::env::var_os("TERM").is_some_and(|terminal| terminal == "dumb");
    std::io::stderr().is_terminal() && !is_dumb
}

fn new_progress_bar() -> ProgressBar {
    let bar = ProgressBar::new(100);
    let template = "{spinner:.cyan} {bar:24.cyan/dim} {percent:>3} %  {wide_msg}";
    if let Ok(style) = ProgressStyle::with_template(template) {
        bar.set_style(style.progress_chars("━╸─"));
    }
    bar.enable_steady_tick(Duration::from_millis(100));
    bar
}

/// Updates the bar for a progress event, and prints other events above it.
fn show_event_on_progress_bar(bar: &ProgressBar, event: &Event) {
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
        return bar.set_message(format!("{done} of {total}{left}"));
    }
    let (symbol, description) = event.kind.symbol_and_description();
    let time = event.format_local_time();
    let parts = [
        time.map(|time| style(time).for_stderr().dim().to_string()),
        symbol.map(|symbol| color_event_symbol(symbol).to_string()),
        Some(description),
    ];
    bar.println(parts.into_iter().flatten().collect::<Vec<_>>().join(" "));
}

fn color_event_symbol(symbol: char) -> StyledObject<char> {
    let plain = style(symbol).for_stderr();
    match symbol {
        '+' | '✓' | '●' => plain.green(),
        '!' | '◌' | '≠' | '?' => plain.yellow(),
        '-' => plain.red(),
        '▸' => plain.cyan(),
        _ => plain.dim(),
    }
}

/// Describes what an interrupted operation leaves behind, with a command for each resource. Returns `None` if it leaves
/// nothing.
pub(crate) fn describe_leftover_resources(remainder: &Remainder) -> Option<String> {
    let resources = remainder.created.resources().iter();
    let resources =
        resources.map(|resource| format!("{resource}: {}", hint_for_leftover_resource(resource)));
    let lines: Vec<String> = resources
        .chain(remainder.goes_on.clone())
        .map(into_one_line)
        .collect();
    (!lines.is_empty()).then(|| lines.join("\n"))
}

fn hint_for_leftover_resource(resource: &Resource) -> String {
    let Resource { name, uid, .. } = resource;
    let through = match resource.namespace {
        Some(_) => " --through cluster-api",
        None => "",
    };
    match (resource.kind, uid) {
        (ResourceKind::Cluster, Some(_)) => {
            format!("`palette-maas delete {name}{through}` gives it back with its machines")
        }
        (ResourceKind::Cluster, None) => {
            format!("`palette-maas status {name}{through}` says whether it is there")
        }
        (ResourceKind::CloudAccount, _) => format!(
            "`palette-maas palette cloud-accounts delete {name}` removes it, once no cluster uses it"
        ),
        (ResourceKind::Gateway, _) => {
            format!("`palette-maas gateway delete {name}` removes it, once no cluster needs it")
        }
        _ => resource.how_to_remove(),
    }
}
