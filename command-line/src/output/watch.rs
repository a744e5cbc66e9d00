//! Output for `--watch`: appends one line for each change, so that it also works in a pipe.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::tz::TimeZone;
use lifecycle_driver::progress::{Detail, ProgressLog};
use lifecycle_driver::{EventKind, Operation};
use sdk_transport::text::one_line;
use sdk_transport::{Clock, Error};
use serde::Serialize;
use serde_json::{Value, json};

use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::is_human_readable_format;
use crate::output::escape_control_chars;
use crate::output::format::Format;

/// The time between two polls of a list, on the API's clock.
const POLL_INTERVAL: Duration = Duration::from_secs(20);

/// Prints the events of an operation until it ends or standard output is closed.
pub(crate) async fn print_events_until_stdout_closes(
    invocation: &Invocation,
    operation: Operation<()>,
    detail: Detail,
) -> Result<(), ExitReason> {
    run_until_stdout_closes(print_operation_events(invocation, operation, detail)).await
}

async fn print_operation_events(
    invocation: &Invocation,
    mut operation: Operation<()>,
    detail: Detail,
) -> Result<(), ExitReason> {
    let mut log = ProgressLog::new(detail);
    while let Some(event) = operation.next().await {
        // JSON and YAML have every event, except for the repeated failures of one outage.
        let is_data = !is_human_readable_format(invocation)
            && !matches!(event.kind, EventKind::LookFailed { .. });
        let text = log.line(&event).map(|line| line.with_time(&event));
        if text.is_some() || is_data {
            print_watched_change(invocation, &text.unwrap_or_default(), &event)?;
        }
    }
    Ok(operation.finish().await?)
}

/// One item of a watched list.
pub(crate) struct WatchLine {
    name: String,
    text: String,
    value: Value,
}

impl WatchLine {
    pub(crate) fn new(name: &str, text: String, value: &impl Serialize) -> Self {
        Self {
            name: name.to_owned(),
            text,
            value: json!(value),
        }
    }
}

/// Polls a list and prints each item that is new, changed or gone, until standard output is closed.
pub(crate) async fn watch_list_until_stdout_closes(
    invocation: &Invocation,
    clock: &Clock,
    lines: impl AsyncFn() -> Result<Vec<WatchLine>, Error>,
) -> Result<(), ExitReason> {
    let polling = Box::pin(poll_and_print_list_changes(invocation, clock, lines));
    run_until_stdout_closes(clock.hold_while_polled(polling)).await
}

async fn poll_and_print_list_changes(
    invocation: &Invocation,
    clock: &Clock,
    lines: impl AsyncFn() -> Result<Vec<WatchLine>, Error>,
) -> Result<(), ExitReason> {
    let mut known: BTreeMap<String, Value> = BTreeMap::new();
    let mut has_failed = false;
    loop {
        let now = clock.now().to_zoned(TimeZone::system());
        let time = now.strftime("%H:%M:%S");
        match lines().await {
            Ok(lines) => {
                has_failed = false;
                let mut before = std::mem::take(&mut known);
                for WatchLine { name, text, value } in lines {
                    if before.remove(&name).as_ref() != Some(&value) {
                        print_watched_change(
                            invocation,
                            &one_line(&format!("{time} {name}: {text}")),
                            &value,
                        )?;
                    }
                    known.insert(name, value);
                }

                for (name, mut value) in before {
                    value["state"] = json!("Gone");
                    print_watched_change(
                        invocation,
                        &one_line(&format!("{time} {name}: deleted")),
                        &value,
                    )?;
                }
            }
            Err(error) if !error.is_retryable() => return Err(error.into()),
            Err(error) => {
                if !std::mem::replace(&mut has_failed, true) {
                    log_lines!("{time} retrying after {error}");
                }
            }
        }

        clock.sleep(POLL_INTERVAL).await;
    }
}

/// Prints one change as a line of text, a line of JSON or a YAML document.
fn print_watched_change(
    invocation: &Invocation,
    text: &str,
    value: &impl Serialize,
) -> Result<(), ExitReason> {
    match invocation.output.format {
        Some(Format::Json) => {
            let line = serde_json::to_string(value);
            let line = line.map_err(|error| Error::decode(error.to_string()))?;
            invocation.output.print_text(&line)
        }
        None | Some(Format::Table | Format::Wide) => {
            invocation.output.print_report(&escape_control_chars(text))
        }
        Some(Format::Yaml) => {
            invocation.output.print_text("---")?;
            invocation.output.print_serialized(Format::Yaml, value)
        }
        Some(_) => {
            let error = Error::invalid_input("`--watch` supports only text, JSON and YAML output");
            Err(error
                .with_hint("use `-o json` or `-o yaml`, or omit `-o`")
                .into())
        }
    }
}

/// Runs `work` until it finishes or standard output is closed. A reader such as `grep -m1` exits before the next write.
pub(crate) async fn run_until_stdout_closes(
    work: impl Future<Output = Result<(), ExitReason>>,
) -> Result<(), ExitReason> {
    tokio::select! {
        result = work => result,
        () = wait_for_stdout_to_close() => Ok(()),
    }
}

/// Never completes if the system does not report closure, as for regular files.
#[cfg(unix)]
async fn wait_for_stdout_to_close() {
    use std::os::fd::AsFd;

    use tokio::io::{Interest, unix::AsyncFd};

    let output = std::io::stdout().as_fd().try_clone_to_owned();
    #[allow(
        deprecated,
        reason = "the replacement is `unsafe` because a borrowed descriptor may be closed, but this descriptor is owned"
    )]
    let output = output.and_then(|output| AsyncFd::with_interest(output, Interest::WRITABLE));
    if let Ok(output) = output {
        while let Ok(mut ready) = output.writable().await {
            if ready.ready().is_write_closed() {
                return;
            }
            ready.clear_ready();
        }
    }
    std::future::pending::<()>().await;
}

#[cfg(not(unix))]
async fn wait_for_stdout_to_close() {
    std::future::pending::<()>().await;
}
