//! Escaping for untrusted text, such as names and server responses, in line-oriented output.

#![cfg_attr(not(test), no_std)]

extern crate alloc;

#[doc(hidden)]
pub mod secret_names;
#[doc(hidden)]
pub mod spelling;

use alloc::{borrow::Cow, format, string::String, string::ToString};
use core::fmt::{self, Display, Write};

/// Returns the width of a table's column, for cells of these widths.
///
/// A very long cell overflows its column. Otherwise it would be repeated as padding in every row.
#[doc(hidden)]
pub fn column_width(cell_widths: impl IntoIterator<Item = usize>) -> usize {
    const MAX_WIDTH: usize = 200;
    let widths = cell_widths.into_iter().filter(|width| *width <= MAX_WIDTH);
    widths.max().unwrap_or(0)
}

/// Returns whether a character can start a new line, control a terminal or reorder the displayed text.
#[must_use]
pub fn needs_escape(character: char) -> bool {
    let is_separator = matches!(character, '\u{2028}' | '\u{2029}');
    let is_bidi_control = matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    character.is_control() && character != '\t' || is_separator || is_bidi_control
}

/// Replaces line breaks and control characters with escapes such as `\n` and `\u{1b}`.
///
/// Backslashes are kept, so escaping the result again does not change it.
#[must_use]
pub fn one_line(text: &str) -> Cow<'_, str> {
    if text.contains(needs_escape) {
        Cow::Owned(OneLine(text).to_string())
    } else {
        Cow::Borrowed(text)
    }
}

/// Like [`one_line`], but reuses the string if it needs no escapes.
#[must_use]
pub fn into_one_line(text: String) -> String {
    match one_line(&text) {
        Cow::Owned(escaped) => escaped,
        Cow::Borrowed(_) => text,
    }
}

/// Omits the middle of a text that is longer than `max_bytes`, such as a message that quotes a huge value.
#[must_use]
pub fn shorten(text: String, max_bytes: usize) -> String {
    if text.len() <= max_bytes {
        return text;
    }

    let boundary = |offset: usize| {
        (0..=offset)
            .rfind(|index| text.is_char_boundary(*index))
            .unwrap_or(0)
    };
    format!(
        "{}…{}",
        &text[..boundary(max_bytes / 4)],
        &text[boundary(text.len() - max_bytes / 4)..]
    )
}

/// Returns the part of a rejected name that an error can repeat.
///
/// A mistyped pair such as `power_pass:hunter2` is read as one name, so everything after `:` or `=` is masked.
#[must_use]
pub fn without_value(name: &str) -> Cow<'_, str> {
    match name.split_inclusive([':', '=']).next() {
        Some(key) if key.len() < name.len() => Cow::Owned(format!("{key}***")),
        _ => Cow::Borrowed(name),
    }
}

/// Displays a value with the escapes of [`one_line`].
#[derive(Clone, Copy, Debug)]
pub struct OneLine<T>(pub T);

impl<T: Display> Display for OneLine<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if f.alternate() {
            write!(EscapingWriter(f), "{:#}", self.0)
        } else {
            write!(EscapingWriter(f), "{}", self.0)
        }
    }
}

struct EscapingWriter<'a>(&'a mut dyn Write);

impl Write for EscapingWriter<'_> {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        text.chars().try_for_each(|character| {
            if needs_escape(character) {
                write!(self.0, "{}", character.escape_default())
            } else {
                self.0.write_char(character)
            }
        })
    }
}

/// Like `write!`, but escapes line breaks and control characters.
#[macro_export]
macro_rules! write_escaped {
    ($out:expr, $($format:tt)+) => {
        ::core::write!($out, "{}", $crate::OneLine(::core::format_args!($($format)+)))
    };
}

/// Like `writeln!`, but always writes exactly one line: line breaks in the arguments are escaped.
#[macro_export]
macro_rules! write_line {
    ($out:expr, $($format:tt)+) => {
        ::core::writeln!($out, "{}", $crate::OneLine(::core::format_args!($($format)+)))
    };
}
