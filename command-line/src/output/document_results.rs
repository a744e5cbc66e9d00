//! Prints the results of a command for one or more documents. Several results are printed as a list.

use std::fmt::{Display, Formatter, Result as FormatResult};
use std::path::Path;

use lifecycle_driver::any::{AnyDocument, DocumentKind};
use lifecycle_driver::{NOT_STARTED, PLAN_CHANGED};
use sdk_transport::Error;
use serde::{Serialize, Serializer};
use serde_json::json;

use crate::invocation::{ExitReason, Invocation};
use crate::output::escape_control_chars;
use crate::output::format::Format;

/// The form of a command's data. It follows from the arguments, so that a script can rely on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    /// One result is printed as it is, and several as a list.
    OneOrList,
    List,
}

impl Shape {
    /// A directory and several operands give a list.
    pub(crate) fn of_operands(operands: impl IntoIterator<Item: AsRef<Path>>) -> Self {
        let mut operands = operands.into_iter();
        match (operands.next(), operands.next()) {
            (Some(only), None) if !only.as_ref().is_dir() => Self::OneOrList,
            _ => Self::List,
        }
    }
}

/// The result of a command for one document.
pub(crate) struct DocumentResult<T> {
    pub(crate) name: String,
    pub(crate) kind: Option<DocumentKind>,
    /// Identifies the document when several multi-line results are printed.
    pub(crate) heading: String,
    pub(crate) result: Result<T, Error>,
}

impl<T> DocumentResult<T> {
    pub(crate) fn new(document: &AnyDocument, result: Result<T, Error>) -> Self {
        Self {
            name: document.name().to_owned(),
            kind: Some(document.kind()),
            heading: document.heading(),
            result: result.map_err(|error| error.in_file(&document.file)),
        }
    }
}

/// Logs the results that failed because their plan changed after approval, and returns whether there were any.
pub(crate) fn log_plans_changed_since_approval<T: Display>(results: &[DocumentResult<T>]) -> bool {
    let mut is_changed = false;
    for outcome in results {
        if matches!(&outcome.result, Err(error) if error.code() == PLAN_CHANGED) {
            log_lines!("{outcome}");
            is_changed = true;
        }
    }
    if is_changed {
        log_lines!("\nThe plan has changed. Review the new plan:");
    }
    is_changed
}

impl<T: Serialize> Serialize for DocumentResult<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut value = match &self.result {
            Ok(outcome) => serde_json::to_value(outcome).map_err(serde::ser::Error::custom)?,
            Err(error) => {
                let code = error.code();
                let message = error.message();
                let hint = error.hint();
                json!({"error": {"code": code, "message": message, "hint": hint}})
            }
        };
        // Some result types have no name field.
        if value.get("name").is_none() {
            value["name"] = json!(self.name);
        }
        if let Some(kind) = self.kind.filter(|_| value.get("kind").is_none()) {
            value["kind"] = json!(kind);
        }
        value.serialize(serializer)
    }
}

impl<T: Display> Display for DocumentResult<T> {
    fn fmt(&self, f: &mut Formatter<'_>) -> FormatResult {
        match &self.result {
            Ok(outcome) => outcome.fmt(f),
            // Only the error of the refused document needs attention.
            Err(error) if error.code() == NOT_STARTED => f.write_str(error.message()),
            Err(error) => write!(f, "{}", error.report()),
        }
    }
}

/// Prints the results and exits with `code`, or with 1 if any result is an error, even if standard output is closed.
///
/// # Errors
/// The error of the only result, or [`ExitReason::Exit`] with a nonzero exit code.
pub(crate) fn print_results<T: Serialize + Display>(
    invocation: &Invocation,
    mut results: Vec<DocumentResult<T>>,
    shape: Shape,
    code: u8,
) -> Result<(), ExitReason> {
    if results.len() == 1 && !prints_list(invocation, shape) {
        let DocumentResult { name, result, .. } = results.remove(0);
        return combine_print_result_with_exit_code(
            invocation.output.print_value(&name, &result?),
            code,
        );
    }
    let has_failed = results.iter().any(|outcome| outcome.result.is_err());
    let written = print_result_list(invocation, &results);
    combine_print_result_with_exit_code(written, if has_failed { 1 } else { code })
}

/// Whether the output is a list, however many results there are.
pub(crate) fn prints_list(invocation: &Invocation, shape: Shape) -> bool {
    shape == Shape::List && matches!(invocation.output.format, Some(Format::Json | Format::Yaml))
}

/// Applies a nonzero exit code after printing, unless the write failed with an error.
pub(crate) fn combine_print_result_with_exit_code(
    written: Result<(), ExitReason>,
    code: u8,
) -> Result<(), ExitReason> {
    match written {
        Ok(()) | Err(ExitReason::Exit(_)) if code != 0 => Err(ExitReason::Exit(code)),
        written => written,
    }
}

fn print_result_list<T: Serialize + Display>(
    invocation: &Invocation,
    results: &[DocumentResult<T>],
) -> Result<(), ExitReason> {
    let output = &invocation.output;
    match output.format {
        None | Some(Format::Table | Format::Wide) => {
            let texts = results
                .iter()
                .map(|entry| escape_control_chars(output.format_as_text(entry).trim_end()));
            let mut texts: Vec<String> = texts.collect();
            let is_multiline = texts.iter().any(|text| text.contains('\n'))
                || results.iter().any(|outcome| outcome.result.is_err());
            if is_multiline {
                for (text, outcome) in texts.iter_mut().zip(results) {
                    *text = format!("{}\n{text}", outcome.heading);
                }
            }
            let gap = if is_multiline { "\n\n" } else { "\n" };
            output.print_report(&texts.join(gap))
        }
        Some(Format::Name) => {
            let done = results.iter().filter(|outcome| outcome.result.is_ok());
            output.print_lines(done.map(|outcome| outcome.name.clone()))
        }
        Some(format) => output.print_serialized(format, &results),
    }
}

/// Whether the output format is a table and not data for a script.
pub(crate) fn is_human_readable_format(invocation: &Invocation) -> bool {
    matches!(
        invocation.output.format,
        None | Some(Format::Table | Format::Wide)
    )
}
