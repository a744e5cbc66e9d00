//! Answers on standard output; everything else goes to standard error.

pub(crate) mod columns;
pub(crate) mod format;
pub(crate) mod hints;
pub(crate) mod html;
pub(crate) mod jsonpath;
pub(crate) mod node_table;
pub(crate) mod progress;
pub(crate) mod response;
pub(crate) mod results;
pub(crate) mod run_report;
pub(crate) mod secrets;
pub(crate) mod shell;
pub(crate) mod table;
pub(crate) mod watch;

use std::fmt::Display;
use std::io::{BufRead, ErrorKind, IsTerminal, Read, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use jiff::Timestamp;
use lifecycle_driver::{Event, document};
use sdk_transport::Error;
use sdk_transport::definition::Type;
use sdk_transport::text::{into_one_line, needs_escape, one_line};
use serde::Serialize;
use serde_json::{Value, json};
use tokio::time::timeout;

use crate::input::secret_arguments;
use crate::session::Stop;
use format::{Format, Writing};
pub(crate) use hints::as_commands;
use secrets::without_passwords;
use table::{Listing, name};

pub(crate) struct Output {
    pub(crate) format: Option<Format>,
    pub(crate) writing: Writing,
}

impl Output {
    pub(crate) fn new(writing: Writing) -> Self {
        Self {
            format: writing.format(),
            writing,
        }
    }

    /// Writes the bytes. Whoever reads them may go away: then the rest is not wanted.
    pub(crate) fn write(&self, bytes: &[u8]) -> Result<(), Stop> {
        let mut out = std::io::stdout().lock();
        match out.write_all(bytes).and_then(|()| out.flush()) {
            Ok(()) => Ok(()),
            Err(error) if error.kind() == ErrorKind::BrokenPipe => Err(Stop::Exit(0)),
            Err(error) => {
                let message = format!("cannot write to standard output: {error}");
                let hint = "make room there, or write to another place";
                Err(Error::invalid_input(message).with_hint(hint).into())
            }
        }
    }

    /// Writes text as it is, with a line break at its end.
    pub(crate) fn text(&self, text: &str) -> Result<(), Stop> {
        let text = format!("{}\n", text.trim_end_matches('\n'));
        self.write(for_reader(&text).as_bytes())
    }

    /// Writes each item as exactly one line, with line breaks and control characters escaped.
    pub(crate) fn lines(&self, lines: impl Iterator<Item = String>) -> Result<(), Stop> {
        let text: String = lines.map(|line| into_one_line(line) + "\n").collect();
        self.write(text.as_bytes())
    }

    /// Writes a list that was made here, in columns such as `NAME:.name,STATE:.state`; programs get its rows.
    pub(crate) fn list(&self, columns: &str, mut rows: Vec<Value>) -> Result<(), Stop> {
        let mut listing = Listing::new(&self.writing, &columns::parse(columns)?, &Type::Json)?;
        listing.sort(&mut rows);
        match self.format {
            Some(format) if format.is_data() => self.data(format, &rows),
            Some(Format::Name) => self.lines(rows.iter().filter_map(name)),
            _ => self.text(&listing.text(&rows)),
        }
    }

    /// The words of a value; with `-o wide` also what they leave out where there is much.
    pub(crate) fn words(&self, value: &impl Display) -> String {
        match self.format {
            Some(Format::Wide) => format!("{value:#}"),
            _ => value.to_string(),
        }
    }

    /// Writes a value: its words for people, else its fields or its name.
    pub(crate) fn value<T: Serialize + Display>(&self, name: &str, value: &T) -> Result<(), Stop> {
        match self.format {
            None | Some(Format::Table | Format::Wide) => {
                self.text(&as_commands(&self.words(value)))
            }
            Some(Format::Name) => self.text(&one_line(name)),
            Some(format) => self.data(format, value),
        }
    }

    /// Writes the fields of a value.
    pub(crate) fn data(&self, format: Format, value: &impl Serialize) -> Result<(), Stop> {
        let refused = |error: serde_json::Error| Error::decode(error.to_string());
        match format {
            Format::Yaml => self.text(&document::write(value)?),
            Format::Html => {
                let error = Error::invalid_input("only `palette-maas plan` writes HTML");
                Err(error.with_hint("take json, yaml, name or table").into())
            }
            Format::Wide | Format::Csv | Format::CustomColumns => {
                let rows = match serde_json::to_value(value).map_err(refused)? {
                    Value::Array(rows) => rows,
                    row => vec![row],
                };
                let fields = rows
                    .first()
                    .and_then(Value::as_object)
                    .into_iter()
                    .flatten();
                let fields: Vec<String> = fields.map(|(name, _)| format!("['{name}']")).collect();
                self.list(&fields.join(","), rows)
            }
            Format::Table | Format::Name | Format::Json => {
                self.text(&serde_json::to_string_pretty(value).map_err(refused)?)
            }
        }
    }
}

/// Whether each message is an object: what a program writes into a log belongs to the whole process.
static JSON: AtomicBool = AtomicBool::new(false);

/// Writes messages as JSON from now on.
pub(crate) fn say_json() {
    JSON.store(true, Ordering::Relaxed);
}

pub(crate) fn is_json() -> bool {
    JSON.load(Ordering::Relaxed)
}

/// Writes a line to standard error, if anybody listens there.
pub(crate) fn say(text: &str) {
    let text = &secret_arguments::mask(text);
    let shown = without_passwords(text);
    let shown = as_commands(shown.as_deref().unwrap_or(text));
    let shown = match is_json() {
        true if shown.trim().is_empty() => return,
        true => json!({"time": Timestamp::now(), "message": shown.trim()}).to_string(),
        false => harmless(&shown),
    };
    drop(writeln!(std::io::stderr(), "{shown}"));
}

/// Writes an event with its fields, beside the words that people read.
pub(crate) fn say_event(event: &Event) {
    let mut fields = serde_json::to_value(event).unwrap_or_default();
    let at = Timestamp::from_millisecond(event.at_ms).unwrap_or_default();
    fields["time"] = json!(at);
    fields["message"] = as_commands(&event.kind.to_string()).into();
    drop(writeln!(std::io::stderr(), "{fields}"));
}

/// Text as it is for programs, and without characters that steer a terminal for people.
fn for_reader(text: &str) -> String {
    if std::io::stdout().is_terminal() {
        harmless(text)
    } else {
        text.to_owned()
    }
}

/// Whether there is a terminal to ask on.
pub(crate) fn can_ask() -> bool {
    std::io::stdin().is_terminal() && std::io::stderr().is_terminal()
}

/// Asks on the terminal; everything but yes is no.
pub(crate) async fn confirm(question: &str) -> Result<(), Stop> {
    if !can_ask() {
        let error = Error::invalid_input("there is no terminal to ask on");
        return Err(error.with_hint("add --yes if this is what you want").into());
    }
    let answer = line(&format!("{question} [y/N] ")).await?;
    match answer.trim().to_ascii_lowercase().as_str() {
        "y" | "yes" => Ok(()),
        _ => {
            say!("Nothing was changed.");
            Err(Stop::Exit(1))
        }
    }
}

/// So long a question stands that comes after an answered one: whoever said yes may have left.
const AGAIN: Duration = Duration::from_secs(300);

/// Asks; `is_again` if things are no longer as they were shown before an earlier question.
pub(crate) async fn confirm_now(question: &str, is_again: bool) -> Result<(), Stop> {
    if !is_again {
        return confirm(question).await;
    }
    match timeout(AGAIN, confirm(question)).await {
        Ok(answered) => answered,
        Err(_) => {
            say_lines!("\nNobody has answered: nothing more is changed.");
            Err(Stop::Exit(1))
        }
    }
}

/// Maximum length of the reply to a prompt.
const MAX_ANSWER_BYTES: usize = 1 << 20;

/// Asks for a line on the terminal.
pub(crate) async fn line(question: &str) -> Result<String, Stop> {
    let _ = write!(std::io::stderr(), "{}", one_line(question));
    read(|| {
        let mut answer = String::new();
        let mut input = std::io::stdin().lock().take(MAX_ANSWER_BYTES as u64);
        match input.read_line(&mut answer)? {
            MAX_ANSWER_BYTES => Err(sdk_transport::file::too_large(MAX_ANSWER_BYTES)),
            _ => Ok(answer),
        }
    })
    .await
}

/// Asks for a secret, which does not appear.
pub(crate) async fn secret(question: &str) -> Result<String, Stop> {
    let _ = write!(std::io::stderr(), "{question}");
    read(|| console::Term::stderr().read_secure_line()).await
}

/// Reads on a thread of its own: the program can end while it waits for the answer.
async fn read(
    answer: impl FnOnce() -> std::io::Result<String> + Send + 'static,
) -> Result<String, Stop> {
    let (sender, asked) = tokio::sync::oneshot::channel();
    std::thread::spawn(move || sender.send(answer()));
    match asked.await {
        Ok(Ok(answer)) => Ok(answer),
        Ok(Err(error)) => {
            Err(Error::invalid_input(format!("cannot read the answer: {error}")).into())
        }
        Err(_) => Err(Stop::Exit(1)),
    }
}

/// Text of servers and users for a terminal, without characters that would steer it.
pub(crate) fn harmless(text: &str) -> String {
    let visible = |letter: char| {
        if needs_escape(letter) && letter != '\n' {
            letter.escape_default().collect()
        } else {
            letter.to_string()
        }
    };
    text.chars().map(visible).collect()
}
