//! A line for each change as it happens, also into a pipe: nothing is drawn anew.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::tz::TimeZone;
use lifecycle_driver::{EventKind, Operation};
use sdk_transport::text::one_line;
use sdk_transport::{Clock, Error};
use serde::Serialize;
use serde_json::{Value, json};

use crate::output::format::Format;
use crate::output::harmless;
use crate::session::{Session, Stop};

/// The time between two looks at a list, on the servers' clock.
const PAUSE: Duration = Duration::from_secs(20);

/// Writes what happens until the operation ends, or nobody reads it.
pub(crate) async fn watch_one(session: &Session, following: Operation<()>) -> Result<(), Stop> {
    while_read(write_events(session, following)).await
}

async fn write_events(session: &Session, mut following: Operation<()>) -> Result<(), Stop> {
    let mut last_failure = None;
    while let Some(event) = following.next().await {
        // An outage is one change, however often it is asked.
        if let EventKind::LookFailed { message, .. } = &event.kind {
            if last_failure.replace(message.clone()).as_ref() == Some(message) {
                continue;
            }
        } else {
            last_failure = None;
        }
        write(session, &event.to_string(), &event)?;
    }
    Ok(following.finish().await?)
}

/// Something in a list that is watched.
pub(crate) struct Line {
    name: String,
    text: String,
    value: Value,
}

impl Line {
    pub(crate) fn new(name: &str, text: String, value: &impl Serialize) -> Self {
        Self {
            name: name.to_owned(),
            text,
            value: json!(value),
        }
    }
}

/// Writes each line of a list, and again when it changes, until the program is stopped or nobody reads it.
pub(crate) async fn watch_lines(
    session: &Session,
    clock: &Clock,
    lines: impl AsyncFn() -> Result<Vec<Line>, Error>,
) -> Result<(), Stop> {
    while_read(write_changes(session, clock, lines)).await
}

async fn write_changes(
    session: &Session,
    clock: &Clock,
    lines: impl AsyncFn() -> Result<Vec<Line>, Error>,
) -> Result<(), Stop> {
    let mut known: BTreeMap<String, Value> = BTreeMap::new();
    let mut has_failed = false;
    loop {
        let now = clock.now().to_zoned(TimeZone::system());
        let time = now.strftime("%H:%M:%S%:z");
        match lines().await {
            Ok(lines) => {
                has_failed = false;
                let mut before = std::mem::take(&mut known);
                for Line { name, text, value } in lines {
                    if before.remove(&name).as_ref() != Some(&value) {
                        write(
                            session,
                            &one_line(&format!("{time} {name}: {text}")),
                            &value,
                        )?;
                    }
                    known.insert(name, value);
                }
                for (name, mut value) in before {
                    value["state"] = json!("Gone");
                    write(
                        session,
                        &one_line(&format!("{time} {name} is gone")),
                        &value,
                    )?;
                }
            }
            Err(error) if !error.is_retryable() => return Err(error.into()),
            Err(error) => {
                if !std::mem::replace(&mut has_failed, true) {
                    say_lines!("{time} {error}; it is tried again");
                }
            }
        }
        clock.sleep(PAUSE).await;
    }
}

/// Writes one change: a line of words, or its fields on one line of JSON.
fn write(session: &Session, text: &str, value: &impl Serialize) -> Result<(), Stop> {
    match session.output.format {
        Some(Format::Json) => {
            let line = serde_json::to_string(value);
            let line = line.map_err(|error| Error::decode(error.to_string()))?;
            session.output.text(&line)
        }
        None | Some(Format::Table | Format::Wide) => session.output.text(&harmless(text)),
        Some(Format::Yaml) => {
            session.output.text("---")?;
            session.output.data(Format::Yaml, value)
        }
        Some(_) => {
            let error = Error::invalid_input("changes are written as text, JSON or YAML");
            Err(error.with_hint("take `-o json`, or leave it out").into())
        }
    }
}

/// Works until the end, or until nobody reads standard output any more.
pub(crate) async fn while_read(work: impl Future<Output = Result<(), Stop>>) -> Result<(), Stop> {
    tokio::select! {
        ended = work => ended,
        () = gone() => Ok(()),
    }
}

/// Never ends where the system does not tell, as for files.
#[cfg(unix)]
async fn gone() {
    use std::os::fd::AsFd;

    use tokio::io::{Interest, unix::AsyncFd};

    let output = std::io::stdout().as_fd().try_clone_to_owned();
    #[allow(
        deprecated,
        reason = "its successor is `unsafe`, for descriptors that somebody else may close: this one is owned"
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
async fn gone() {
    std::future::pending::<()>().await;
}
