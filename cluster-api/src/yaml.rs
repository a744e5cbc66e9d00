//! YAML output that parses identically under YAML 1.1 (`kubectl`, PyYAML) and YAML 1.2.
//!
//! It is implemented as a `serde_json` formatter, so fields keep their order.

use std::fmt::Write as _;
use std::io::{Result, Write};

use serde::Serialize;
use serde::ser::Error as _;
use serde_json::Value;
use serde_json::ser::{CharEscape, CompactFormatter, Formatter, Serializer};

/// Serializes objects to multi-document YAML, separated by `---`.
#[must_use]
pub fn to_yaml(objects: &[Value]) -> String {
    // Serializing a JSON value cannot fail.
    let texts = objects
        .iter()
        .map(|object| yaml_of(object).unwrap_or_default());
    texts.collect::<Vec<_>>().join("---\n")
}

/// Serializes a value to YAML, preserving field order. Strings are quoted wherever a YAML 1.1 or 1.2 parser could
/// misread them.
///
/// ```
/// # mod palette_maas { pub use ::cluster_api; pub use lifecycle_core as lifecycle; }
/// use palette_maas::cluster_api::yaml_of;
///
/// let labels = serde_json::json!({"release": "1.30", "tier": "edge"});
/// assert_eq!(yaml_of(&labels)?, "release: \"1.30\"\ntier: edge\n");
/// # Ok::<(), serde_json::Error>(())
/// ```
///
/// # Errors
/// Fails if the value cannot be represented in JSON, such as a map whose keys are not strings.
pub fn yaml_of(value: &impl Serialize) -> serde_json::Result<String> {
    let mut text = Vec::new();
    value.serialize(&mut Serializer::with_formatter(
        &mut text,
        YamlFormatter::default(),
    ))?;
    String::from_utf8(text).map_err(serde_json::Error::custom)
}

/// The token that precedes the next value on its line.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum PrecedingToken {
    #[default]
    Nothing,
    Dash,
    Name,
}

/// A sequence or mapping that is still being written.
struct OpenCollection {
    /// Column at which its entries start.
    column: usize,
    is_empty: bool,
}

#[derive(Default)]
struct YamlFormatter {
    open: Vec<OpenCollection>,
    before: PrecedingToken,
    is_key: bool,
    /// The string that is currently being collected.
    text: Option<String>,
}

impl YamlFormatter {
    fn current_indent(&self) -> usize {
        self.open.last().map_or(0, |open| open.column)
    }

    fn begin_collection(&mut self, column_below_name: usize) {
        let column = match self.before {
            PrecedingToken::Nothing => 0,
            PrecedingToken::Dash => self.current_indent() + 2,
            PrecedingToken::Name => self.current_indent() + column_below_name,
        };
        self.open.push(OpenCollection {
            column,
            is_empty: true,
        });
    }

    fn end_collection<W: ?Sized + Write>(&mut self, to: &mut W, empty: &str) -> Result<()> {
        match self.open.pop() {
            Some(OpenCollection { is_empty: true, .. }) => self.write_scalar_line(to, empty),
            _ => Ok(()),
        }
    }

    /// Writes the indentation for the next entry of a sequence or mapping.
    fn write_entry_indent<W: ?Sized + Write>(&mut self, to: &mut W) -> Result<()> {
        let column = self.current_indent();
        let is_first = self
            .open
            .last_mut()
            .is_some_and(|open| std::mem::take(&mut open.is_empty));
        match self.before {
            PrecedingToken::Dash if is_first => return Ok(()),
            PrecedingToken::Name if is_first => to.write_all(b"\n")?,
            _ => {}
        }
        write!(to, "{:column$}", "")
    }

    /// Writes a scalar and ends the line.
    fn write_scalar_line<W: ?Sized + Write>(&mut self, to: &mut W, value: &str) -> Result<()> {
        let space = if self.before == PrecedingToken::Name {
            " "
        } else {
            ""
        };
        writeln!(to, "{space}{value}")
    }

    /// Writes a number, or appends it to the current key.
    fn write_number_or_key<W: ?Sized + Write>(&mut self, to: &mut W, digits: &[u8]) -> Result<()> {
        let digits = String::from_utf8_lossy(digits);
        match &mut self.text {
            Some(text) => text.push_str(&digits),
            None => return self.write_scalar_line(to, &format_number(&digits)),
        }
        Ok(())
    }
}

macro_rules! numbers {
    ($($write:ident: $kind:ty),*) => {
        $(fn $write<W: ?Sized + Write>(&mut self, to: &mut W, value: $kind) -> Result<()> {
            let mut digits = Vec::new();
            CompactFormatter.$write(&mut digits, value)?;
            self.write_number_or_key(to, &digits)
        })*
    };
}

impl Formatter for YamlFormatter {
    numbers!(
        write_bool: bool, write_i8: i8, write_i16: i16, write_i32: i32, write_i64: i64, write_i128: i128,
        write_u8: u8, write_u16: u16, write_u32: u32, write_u64: u64, write_u128: u128, write_f32: f32, write_f64: f64,
        write_number_str: &str
    );

    fn write_null<W: ?Sized + Write>(&mut self, to: &mut W) -> Result<()> {
        self.write_scalar_line(to, "null")
    }

    fn begin_string<W: ?Sized + Write>(&mut self, _: &mut W) -> Result<()> {
        self.text = Some(String::new());
        Ok(())
    }

    fn write_string_fragment<W: ?Sized + Write>(&mut self, _: &mut W, part: &str) -> Result<()> {
        self.text.get_or_insert_default().push_str(part);
        Ok(())
    }

    fn write_char_escape<W: ?Sized + Write>(&mut self, _: &mut W, it: CharEscape) -> Result<()> {
        self.text.get_or_insert_default().push(match it {
            CharEscape::Quote => '"',
            CharEscape::ReverseSolidus => '\\',
            CharEscape::Solidus => '/',
            CharEscape::Backspace => '\u{8}',
            CharEscape::FormFeed => '\u{c}',
            CharEscape::LineFeed => '\n',
            CharEscape::CarriageReturn => '\r',
            CharEscape::Tab => '\t',
            CharEscape::AsciiControl(byte) => char::from(byte),
        });
        Ok(())
    }

    fn end_string<W: ?Sized + Write>(&mut self, to: &mut W) -> Result<()> {
        let text = self.text.take().unwrap_or_default();
        if self.is_key {
            let name = format_inline_string(&text);
            if name.len() < MAX_KEY_LENGTH {
                return write!(to, "{name}:");
            }
            return write!(to, "? {name}\n{:1$}:", "", self.current_indent());
        }
        if can_be_literal_block(&text) {
            return self
                .write_scalar_line(to, &format_literal_block(&text, self.current_indent() + 2));
        }
        self.write_scalar_line(to, &format_inline_string(&text))
    }

    fn begin_array<W: ?Sized + Write>(&mut self, _: &mut W) -> Result<()> {
        self.begin_collection(0);
        Ok(())
    }

    fn begin_array_value<W: ?Sized + Write>(&mut self, to: &mut W, _: bool) -> Result<()> {
        self.write_entry_indent(to)?;
        self.before = PrecedingToken::Dash;
        to.write_all(b"- ")
    }

    fn end_array<W: ?Sized + Write>(&mut self, to: &mut W) -> Result<()> {
        self.end_collection(to, "[]")
    }

    fn begin_object<W: ?Sized + Write>(&mut self, _: &mut W) -> Result<()> {
        self.begin_collection(2);
        Ok(())
    }

    fn begin_object_key<W: ?Sized + Write>(&mut self, to: &mut W, _: bool) -> Result<()> {
        self.is_key = true;
        self.write_entry_indent(to)
    }

    fn end_object_key<W: ?Sized + Write>(&mut self, _: &mut W) -> Result<()> {
        self.is_key = false;
        self.before = PrecedingToken::Name;
        Ok(())
    }

    fn begin_object_value<W: ?Sized + Write>(&mut self, _: &mut W) -> Result<()> {
        Ok(())
    }

    fn end_object<W: ?Sized + Write>(&mut self, to: &mut W) -> Result<()> {
        self.end_collection(to, "{}")
    }
}

/// Maximum length of an implicit key. YAML parsers look at most 1024 characters ahead for the colon.
const MAX_KEY_LENGTH: usize = 1000;

/// Formats a number for YAML 1.1, which requires a decimal point and a signed exponent in scientific notation.
fn format_number(digits: &str) -> String {
    let Some((value, exponent)) = digits.split_once('e') else {
        return digits.to_owned();
    };
    // `true` and `false` also contain an `e`.
    if !value.ends_with(|last: char| last.is_ascii_digit()) {
        return digits.to_owned();
    }
    let point = if value.contains('.') { "" } else { ".0" };
    let sign = if exponent.starts_with(['-', '+']) {
        ""
    } else {
        "+"
    };
    format!("{value}{point}e{sign}{exponent}")
}

/// Formats a multi-line string as a literal block (`|`), without the final line break.
fn format_literal_block(text: &str, column: usize) -> String {
    let body = text.trim_end_matches('\n');
    let mut block = String::from(match text.len() - body.len() {
        0 => "|-",
        1 => "|",
        _ => "|+",
    });
    for line in text.strip_suffix('\n').unwrap_or(text).split('\n') {
        block.push('\n');
        if !line.is_empty() {
            block.extend(std::iter::repeat_n(' ', column));
            block.push_str(line);
        }
    }
    block
}

/// Returns whether a string can be a literal block: it has several lines, no leading whitespace and no special
/// characters.
fn can_be_literal_block(text: &str) -> bool {
    let is_plain = |c: char| c == '\n' || c == '\t' || !needs_escaping(c);
    text.trim_end_matches('\n').contains('\n')
        && !text.starts_with([' ', '\t', '\n'])
        && text.chars().all(is_plain)
}

/// Returns whether a character must be escaped: control characters, Unicode line separators and noncharacters.
fn needs_escaping(c: char) -> bool {
    c.is_control()
        || matches!(
            c,
            '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}'
        )
}

/// Formats a string on one line, with quotes unless every parser reads it as a string without them.
fn format_inline_string(text: &str) -> String {
    if is_safe_unquoted(text) {
        return text.to_owned();
    }
    let mut quoted = String::from("\"");
    for c in text.chars() {
        match c {
            '"' => quoted.push_str("\\\""),
            '\\' => quoted.push_str("\\\\"),
            '\n' => quoted.push_str("\\n"),
            '\t' => quoted.push_str("\\t"),
            '\r' => quoted.push_str("\\r"),
            c if needs_escaping(c) => drop(write!(quoted, "\\u{:04x}", u32::from(c))),
            c => quoted.push(c),
        }
    }
    quoted + "\""
}

/// Returns whether a string is safe without quotes: no parser reads it as syntax, a number, a boolean or a timestamp.
fn is_safe_unquoted(text: &str) -> bool {
    const RESERVED_WORDS: [&str; 9] = ["y", "n", "yes", "no", "on", "off", "true", "false", "null"];
    let is_allowed = |c: char| c.is_alphanumeric() || " .-_/:@+=%()".contains(c);
    // These characters never occur in a YAML number or timestamp.
    let is_non_numeric = |c: char| {
        let occurs_in_numbers = "abcdefoptxz".contains(c.to_ascii_lowercase());
        c == '/' || c == '%' || c.is_alphabetic() && !occurs_in_numbers
    };
    let has_safe_start = match text.chars().next() {
        Some('0'..='9') => text.contains(is_non_numeric),
        // Some parsers read `e1` as a number.
        Some('e' | 'E') => text.len() == 1 || text[1..].contains(|c: char| c.is_alphabetic()),
        Some(first) => first == '/' || first.is_alphabetic(),
        None => false,
    };
    has_safe_start
        && text.chars().all(is_allowed)
        && !text.contains(": ")
        && !text.ends_with([' ', ':'])
        && !RESERVED_WORDS.contains(&text.to_ascii_lowercase().as_str())
}
