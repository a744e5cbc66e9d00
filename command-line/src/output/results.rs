//! What comes of several documents at once: the answer of one as it is, of several as a list.

use std::fmt::{Display, Formatter, Result as FormatResult};

use lifecycle_driver::PLAN_CHANGED;
use lifecycle_driver::any::AnyDocument;
use sdk_transport::Error;
use sdk_transport::text::{OneLine, into_one_line};
use serde::{Serialize, Serializer};
use serde_json::json;

use crate::input::documents::kind;
use crate::output::format::Format;
use crate::output::{as_commands, harmless};
use crate::session::{Session, Stop};

/// What came of one document: its answer, or why there is none.
pub(crate) struct Answer<T> {
    pub(crate) name: String,
    /// What was asked about, where several answers of many lines stand one below the other.
    pub(crate) heading: String,
    pub(crate) result: Result<T, Error>,
}

impl<T> Answer<T> {
    pub(crate) fn of(document: &AnyDocument, result: Result<T, Error>) -> Self {
        Self {
            name: document.name().to_owned(),
            heading: heading(document),
            result,
        }
    }
}

/// Whether something was left undone because it is no longer what somebody was shown. Says what, before the new plan.
pub(crate) fn say_changed<T: Display>(answers: &[Answer<T>]) -> bool {
    let mut is_changed = false;
    for answer in answers {
        if matches!(&answer.result, Err(error) if error.code() == PLAN_CHANGED) {
            say_lines!("{answer}");
            is_changed = true;
        }
    }
    if is_changed {
        say_lines!("\nThis is how it is now.");
    }
    is_changed
}

/// What a document describes and where it stands.
pub(crate) fn heading(document: &AnyDocument) -> String {
    into_one_line(format!(
        "{}: {} {}",
        document.file,
        kind(document),
        document.name()
    ))
}

impl<T: Serialize> Serialize for Answer<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut value = match &self.result {
            Ok(answer) => serde_json::to_value(answer).map_err(serde::ser::Error::custom)?,
            Err(error) => {
                let (code, message, hint) = (error.code(), error.message(), error.hint());
                json!({"error": {"code": code, "message": message, "hint": hint}})
            }
        };
        // Some answers are about one thing only, which does not need a name there.
        if value.get("name").is_none() {
            value["name"] = json!(self.name);
        }
        value.serialize(serializer)
    }
}

impl<T: Display> Display for Answer<T> {
    fn fmt(&self, f: &mut Formatter<'_>) -> FormatResult {
        match &self.result {
            Ok(answer) => answer.fmt(f),
            Err(error) => write!(f, "✗ {}: {error}", OneLine(&self.name)),
        }
    }
}

/// Writes what came of each document, and ends with this exit code, or with 1 if one has failed, whoever read the answer.
///
/// # Errors
/// A single failure as it is; [`Stop::Exit`] with the code.
pub(crate) fn write<T: Serialize + Display>(
    session: &Session,
    mut answers: Vec<Answer<T>>,
    code: u8,
) -> Result<(), Stop> {
    if answers.len() == 1 {
        let Answer { name, result, .. } = answers.remove(0);
        return ended(session.output.value(&name, &result?), code);
    }
    let has_failed = answers.iter().any(|answer| answer.result.is_err());
    let written = write_all(session, &answers);
    ended(written, if has_failed { 1 } else { code })
}

/// The end of a command whose answer was written.
pub(crate) fn ended(written: Result<(), Stop>, code: u8) -> Result<(), Stop> {
    match written {
        Ok(()) | Err(Stop::Exit(_)) if code != 0 => Err(Stop::Exit(code)),
        written => written,
    }
}

fn write_all<T: Serialize + Display>(session: &Session, answers: &[Answer<T>]) -> Result<(), Stop> {
    let output = &session.output;
    match output.format {
        None | Some(Format::Table | Format::Wide) => {
            let texts = answers
                .iter()
                .map(|it| harmless(output.words(it).trim_end()));
            let mut texts: Vec<String> = texts.collect();
            let is_long = texts.iter().any(|text| text.contains('\n'));
            if is_long {
                for (text, answer) in texts.iter_mut().zip(answers) {
                    *text = format!("{}\n{text}", answer.heading);
                }
            }
            let gap = if is_long { "\n\n" } else { "\n" };
            output.text(&as_commands(&texts.join(gap)))
        }
        Some(Format::Name) => {
            let done = answers.iter().filter(|answer| answer.result.is_ok());
            output.lines(done.map(|answer| answer.name.clone()))
        }
        Some(format) => output.data(format, &answers),
    }
}

/// Whether the answer is read by people, not by a program.
pub(crate) fn is_for_people(session: &Session) -> bool {
    matches!(
        session.output.format,
        None | Some(Format::Table | Format::Wide)
    )
}
