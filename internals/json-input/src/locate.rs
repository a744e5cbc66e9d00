//! Finds the path of an error in JSON text.

use alloc::{format, string::String, string::ToString, vec::Vec};

use serde::de::DeserializeOwned;
use serde_json::{Error, Value};

use crate::path::{Path, Segment};
use crate::tokens::{Place, tokens};
use crate::{Check, check};

/// Returns the path of the invalid value. `error` is the result of deserializing `text` as `T`.
#[must_use]
pub fn error_path<T: DeserializeOwned>(text: &str, error: &Error) -> Path {
    syntax_error_path(text, error).unwrap_or_else(|| locate(text, error, check::<T>).path)
}

/// Returns the message of an error without its line and column.
#[must_use]
pub fn message_without_position(error: &Error) -> String {
    let message = error.to_string();
    let position = format!(" at line {} column {}", error.line(), error.column());
    message.strip_suffix(&position).unwrap_or(&message).into()
}

/// Returns `None` unless every type would have failed with this error.
fn syntax_error_path(text: &str, error: &Error) -> Option<Path> {
    if error.is_data() || check::<Value>(text)?.to_string() != error.to_string() {
        return None;
    }

    let mut deserializer = serde_json::Deserializer::from_str(text);
    let Err(tracked) = serde_path_to_error::deserialize::<_, Value>(&mut deserializer) else {
        return Some(Path::default());
    };
    let segments = tracked.path().iter().filter_map(|segment| match segment {
        serde_path_to_error::Segment::Seq { index } => Some(Segment::Index(*index)),
        serde_path_to_error::Segment::Map { key } => Some(Segment::Key(key.clone())),
        _ => None,
    });
    Some(Path(segments.collect()))
}

/// Finds the last token that the deserializer needed in order to fail.
pub(crate) fn locate(text: &str, error: &Error, check: Check) -> Place {
    let message = message_without_position(error);
    let repeats = |end: usize| {
        check(&text[..end]).is_some_and(|error| message_without_position(&error) == message)
    };

    // The reported position is at the invalid token, or shortly after it.
    let reported = reported_offset(text, error);
    let read = tokens(text).take_while(|token| token.start <= reported);
    let ends: Vec<_> = read.map(|token| token.end).collect();
    let shorter = ends.iter().rev().skip(1).take_while(|end| repeats(**end));
    let end = shorter.last().or(ends.last()).copied().unwrap_or_default();

    // An unknown field has its own path. A repeated field or an unknown variant is a fault of its object.
    let mut place = Place::at_end_of(&text[..end]);
    if let Some(object) = place.object_of_key()
        && (message.starts_with("duplicate field") || expects_enum(&text[..object], check))
    {
        place.path.0.pop();
    }
    place
}

fn reported_offset(text: &str, error: &Error) -> usize {
    // An error has no position if it was raised after the whole document had been read.
    let Some(earlier_lines) = error.line().checked_sub(1) else {
        return text.len();
    };
    let lines = text.split_inclusive('\n').take(earlier_lines);
    lines.map(str::len).sum::<usize>() + error.column()
}

/// Whether the value after `prefix` is an enum. Only there does `serde_json` report a number as a syntax error.
pub(crate) fn expects_enum(prefix: &str, check: Check) -> bool {
    let error = check(&format!("{prefix}0"));
    error.is_some_and(|error| message_without_position(&error) == "expected value")
}
