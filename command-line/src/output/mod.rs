//! Terminal input and output. Results go to standard output; logs and prompts go to standard error.

pub(crate) mod api_response;
pub(crate) mod apply_report;
pub(crate) mod columns;
pub(crate) mod document_results;
pub(crate) mod format;
pub(crate) mod hints;
pub(crate) mod html_report;
pub(crate) mod jsonpath;
pub(crate) mod node_table;
pub(crate) mod plan_text;
pub(crate) mod plans;
pub(crate) mod progress;
pub(crate) mod run_log;
pub(crate) mod shell_exports;
pub(crate) mod table;
pub(crate) mod watch;
mod wrapping;

use std::borrow::Cow;
use std::fmt::Display;
use std::io::{BufRead, ErrorKind, IsTerminal, Read, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use console::Term;
use jiff::Timestamp;
use lifecycle_driver::{Event, document};
use response_output::mask_url_passwords;
use sdk_transport::Error;
use sdk_transport::definition::Type;
use sdk_transport::sent_writes::has_written;
use sdk_transport::text::{into_one_line, needs_escape, one_line};
use serde::Serialize;
use serde_json::{Value, json};
use tokio::time::timeout;

use self::wrapping::wrap_for;
use crate::input::argument_masking;
use crate::invocation::ExitReason;
use format::{Format, OutputArgs};
use table::{TableWriter, extract_object_name};

pub(crate) struct Output {
    pub(crate) format: Option<Format>,
    pub(crate) output_args: OutputArgs,
}

impl Output {
    pub(crate) fn new(output_args: OutputArgs) -> Self {
        Self {
            format: output_args.format(),
            output_args,
        }
    }

    /// Writes bytes to standard output. A closed pipe ends the command with status 0.
    pub(crate) fn write(&self, bytes: &[u8]) -> Result<(), ExitReason> {
        let mut out = std::io::stdout().lock();
        match out.write_all(bytes).and_then(|()| out.flush()) {
            Ok(()) => Ok(()),
            Err(error) if error.kind() == ErrorKind::BrokenPipe => Err(ExitReason::Exit(0)),
            Err(error) => {
                let message = format!("cannot write to standard output: {error}");
                let hint = "free up disk space, or redirect the output elsewhere";
                Err(Error::invalid_input(message).with_hint(hint).into())
            }
        }
    }

    /// Prints text with exactly one trailing line break.
    pub(crate) fn print_text(&self, text: &str) -> Result<(), ExitReason> {
        let text = format!("{}\n", text.trim_end_matches('\n'));
        self.write_text(&text)
    }

    fn write_text(&self, text: &str) -> Result<(), ExitReason> {
        self.write(escape_control_chars_on_terminal(text).as_bytes())
    }

    /// Prints text that is meant for people. On a terminal, it is wrapped at words.
    pub(crate) fn print_report(&self, text: &str) -> Result<(), ExitReason> {
        self.print_text(&wrap_for(
            &Term::stdout(),
            escape_control_chars_on_terminal(text).into_owned(),
        ))
    }

    /// Writes each item as exactly one line, with line breaks and control characters escaped.
    pub(crate) fn print_lines(
        &self,
        lines: impl Iterator<Item = String>,
    ) -> Result<(), ExitReason> {
        let text: String = lines.map(|line| into_one_line(line) + "\n").collect();
        self.write(text.as_bytes())
    }

    /// Prints rows with columns such as `NAME:.name,STATE:.state`. JSON and YAML contain the complete rows.
    pub(crate) fn print_table(
        &self,
        columns: &str,
        mut rows: Vec<Value>,
    ) -> Result<(), ExitReason> {
        let mut table_writer = TableWriter::new(
            &self.output_args,
            &columns::parse_column_specs(columns)?,
            &Type::Json,
        )?;
        table_writer.sort(&mut rows);
        match self.format {
            Some(format) if format.includes_all_fields() => self.print_serialized(format, &rows),
            Some(Format::Name) => self.print_lines(rows.iter().filter_map(extract_object_name)),
            _ => self.print_text(&table_writer.render(&rows)),
        }
    }

    /// Formats a value with `Display`. `-o wide` selects the alternate form, which does not abbreviate.
    pub(crate) fn format_as_text(&self, value: &impl Display) -> String {
        match self.format {
            Some(Format::Wide) => format!("{value:#}"),
            _ => value.to_string(),
        }
    }

    /// Prints a value as text, as its name or as data, depending on the output format.
    pub(crate) fn print_value<T: Serialize + Display>(
        &self,
        name: &str,
        value: &T,
    ) -> Result<(), ExitReason> {
        match self.format {
            None | Some(Format::Table | Format::Wide) => {
                self.print_report(&self.format_as_text(value))
            }
            Some(Format::Name) => self.print_text(&one_line(name)),
            Some(format) => self.print_serialized(format, value),
        }
    }

    /// Serializes a value and prints it in `format`.
    pub(crate) fn print_serialized(
        &self,
        format: Format,
        value: &impl Serialize,
    ) -> Result<(), ExitReason> {
        let encode_error = |error: serde_json::Error| Error::decode(error.to_string());
        match format {
            Format::Yaml => self.print_text(&document::write(value)?),
            Format::Html | Format::Markdown => {
                let error = Error::invalid_input("only plans can be printed as HTML or Markdown");
                Err(error.with_hint("use `-o json` or `-o yaml`").into())
            }
            Format::Wide | Format::Csv | Format::CustomColumns => {
                let rows = match serde_json::to_value(value).map_err(encode_error)? {
                    Value::Array(rows) => rows,
                    row => vec![row],
                };
                let fields = rows
                    .first()
                    .and_then(Value::as_object)
                    .into_iter()
                    .flatten();
                let fields: Vec<String> = fields.map(|(name, _)| format!("['{name}']")).collect();
                self.print_table(&fields.join(","), rows)
            }
            Format::Table | Format::Name | Format::Json => {
                self.print_text(&serde_json::to_string_pretty(value).map_err(encode_error)?)
            }
        }
    }
}

/// Whether `--log-format json` is set. It is global because the whole process shares standard error.
static JSON_LOGS: AtomicBool = AtomicBool::new(false);

pub(crate) fn enable_json_logs() {
    JSON_LOGS.store(true, Ordering::Relaxed);
}

pub(crate) fn are_json_logs_enabled() -> bool {
    JSON_LOGS.load(Ordering::Relaxed)
}

/// Masks secrets that were given as arguments, and passwords in URLs.
pub(crate) fn mask_secrets(text: &str) -> String {
    let text: &str = &argument_masking::mask_registered_secrets(text);
    mask_url_passwords(text).unwrap_or_else(|| text.to_owned())
}

/// Writes a message to standard error, with secrets masked. Write errors are ignored.
pub(crate) fn write_log(text: &str) {
    let shown = &mask_secrets(text);
    let shown = if !are_json_logs_enabled() {
        wrap_for(&Term::stderr(), escape_control_chars(shown))
    } else if shown.trim().is_empty() {
        return;
    } else {
        json!({"time": Timestamp::now(), "message": shown.trim()}).to_string()
    };
    drop(writeln!(std::io::stderr(), "{shown}"));
}

/// Writes an event to standard error as JSON, with its time and message.
pub(crate) fn log_event(event: &Event) {
    let mut fields = serde_json::to_value(event).unwrap_or_default();
    let at = Timestamp::from_millisecond(event.at_ms).unwrap_or_default();
    fields["time"] = json!(at);
    fields["message"] = event.kind.to_string().into();
    drop(writeln!(std::io::stderr(), "{fields}"));
}

/// Escapes control characters if standard output is a terminal. Pipes get the text unchanged.
fn escape_control_chars_on_terminal(text: &str) -> Cow<'_, str> {
    if std::io::stdout().is_terminal() {
        escape_control_chars(text).into()
    } else {
        text.into()
    }
}

pub(crate) fn can_prompt() -> bool {
    std::io::stdin().is_terminal() && std::io::stderr().is_terminal()
}

/// Says what a command that ends early has done.
pub(crate) const fn describe_writes(has_written: bool) -> &'static str {
    if has_written {
        "The changes that were already requested remain."
    } else {
        "Nothing was changed."
    }
}

/// Prompts for confirmation. Any reply other than `y` or `yes` exits with status 1.
pub(crate) async fn prompt_for_confirmation(prompt: &str) -> Result<(), ExitReason> {
    if !can_prompt() {
        let error = Error::invalid_input("cannot prompt for confirmation without a terminal");
        return Err(error
            .with_hint("add `--yes` to proceed without a prompt")
            .into());
    }
    let reply = prompt_for_line(&format!("{prompt} [y/N] ")).await?;
    match reply.trim().to_ascii_lowercase().as_str() {
        "y" | "yes" => Ok(()),
        _ => {
            log!("Cancelled. {}", describe_writes(has_written()));
            Err(ExitReason::Exit(1))
        }
    }
}

/// Maximum time to wait at a repeated prompt. The user may have left after confirming the first one.
const RECONFIRM_TIMEOUT: Duration = Duration::from_secs(300);

/// Whether the user has already approved an earlier version of a plan.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Attempt {
    First,
    /// The plan changed after its approval.
    AfterPlanChange,
}

/// Prompts for approval of a plan.
pub(crate) async fn prompt_for_plan_approval(
    prompt: &str,
    attempt: Attempt,
) -> Result<(), ExitReason> {
    if attempt == Attempt::First {
        return prompt_for_confirmation(prompt).await;
    }
    match timeout(RECONFIRM_TIMEOUT, prompt_for_confirmation(prompt)).await {
        Ok(confirmed) => confirmed,
        Err(_) => {
            log_lines!("\nThe prompt timed out. No further changes were made.");
            Err(ExitReason::Exit(1))
        }
    }
}

/// Maximum length of the reply to a prompt.
const MAX_REPLY_BYTES: usize = 1 << 20;

pub(crate) async fn prompt_for_line(prompt: &str) -> Result<String, ExitReason> {
    let _ = write!(
        std::io::stderr(),
        "{}",
        wrap_for(&Term::stderr(), into_one_line(prompt.to_owned()))
    );
    read_stdin_on_background_thread(|| {
        let mut reply = String::new();
        let mut input = std::io::stdin().lock().take(MAX_REPLY_BYTES as u64);
        match input.read_line(&mut reply)? {
            MAX_REPLY_BYTES => Err(sdk_transport::file::too_large(MAX_REPLY_BYTES)),
            _ => Ok(reply),
        }
    })
    .await
}

/// Prompts for a secret without echoing it.
pub(crate) async fn prompt_for_secret(prompt: &str) -> Result<String, ExitReason> {
    let _ = write!(std::io::stderr(), "{prompt}");
    read_stdin_on_background_thread(|| console::Term::stderr().read_secure_line()).await
}

/// Runs a blocking read on its own thread, so that the process can exit while it waits for input.
async fn read_stdin_on_background_thread(
    read: impl FnOnce() -> std::io::Result<String> + Send + 'static,
) -> Result<String, ExitReason> {
    let (sender, receiver) = tokio::sync::oneshot::channel();
    std::thread::spawn(move || sender.send(read()));
    match receiver.await {
        Ok(Ok(reply)) => Ok(reply),
        Ok(Err(error)) => {
            Err(Error::invalid_input(format!("cannot read from standard input: {error}")).into())
        }
        Err(_) => Err(ExitReason::Exit(1)),
    }
}

/// Escapes control characters other than line breaks, so that untrusted text cannot control the terminal.
pub(crate) fn escape_control_chars(text: &str) -> String {
    let visible = |character: char| {
        if needs_escape(character) && character != '\n' {
            character.escape_default().collect()
        } else {
            character.to_string()
        }
    };
    text.chars().map(visible).collect()
}
