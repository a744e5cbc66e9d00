//! Parses values as Helm does: aliases and merge keys are resolved, and the last duplicate key wins.

use std::collections::BTreeMap;

use saphyr_parser::{Event, Parser, ScalarStyle, StrInput};

use crate::value::{Map, Value};
use crate::{Error, macros};

const MAX_DEPTH: usize = 100;
/// Maximum size of the tree, which nested aliases could make exponential.
const MAX_BYTES: usize = 64 << 20;

pub(crate) fn parse(text: &str) -> Result<Map, Error> {
    Ok(parse_mappings(text, 1)?.pop().unwrap_or_default())
}

/// Checks that a text is empty, consists of YAML mappings, or is a template whose structure only Palette can know.
///
/// # Errors
/// [`Error::Unreadable`].
pub fn check_syntax(text: &str) -> Result<(), Error> {
    if macros::is_template(text) {
        return Ok(());
    }
    parse_mappings(text, usize::MAX).map(drop)
}

fn parse_mappings(text: &str, max_count: usize) -> Result<Vec<Map>, Error> {
    let text = macros::replace_with_placeholders(text.trim_start_matches('\u{feff}'));
    let mut reader = Reader {
        parser: Parser::new_from_str(&text),
        anchors: BTreeMap::new(),
        line: 1,
        bytes: 0,
    };

    let mut mappings = Vec::new();
    while let Some(document) = reader.next_value(0)? {
        match document {
            Value::Null => {}
            Value::Map(map) if mappings.len() < max_count => mappings.push(map),
            Value::Map(_) => return Err(reader.error_at_current_line("expected one YAML mapping")),
            _ => return Err(reader.error_at_current_line("expected a YAML mapping")),
        }
    }
    Ok(mappings)
}

struct Reader<'a> {
    parser: Parser<'a, StrInput<'a>>,
    /// The value of each YAML anchor and its size in bytes, by anchor ID.
    anchors: BTreeMap<usize, (Value, usize)>,
    line: usize,
    bytes: usize,
}

impl<'a> Reader<'a> {
    fn error_at_current_line(&self, reason: &str) -> Error {
        Error::Unreadable {
            line: self.line,
            reason: reason.to_owned(),
        }
    }

    fn next_event(&mut self) -> Result<Event<'a>, Error> {
        for parsed in self.parser.by_ref() {
            let (event, span) = parsed.map_err(|error| Error::Unreadable {
                line: error.marker().line(),
                reason: error.info().to_owned(),
            })?;
            self.line = span.start.line();
            if !matches!(
                event,
                Event::StreamStart | Event::DocumentStart(_) | Event::DocumentEnd
            ) {
                return Ok(event);
            }
        }
        Ok(Event::StreamEnd)
    }

    /// Returns `None` at the end of a collection or of the text.
    fn next_value(&mut self, depth: usize) -> Result<Option<Value>, Error> {
        if depth > MAX_DEPTH || self.bytes > MAX_BYTES {
            return Err(self.error_at_current_line("the values are too large or too deeply nested"));
        }

        let bytes_before = self.bytes;
        self.bytes += size_of::<Value>();
        let (anchor, value) = match self.next_event()? {
            Event::Scalar(text, style, anchor, tag) => {
                self.bytes += text.len();
                (
                    anchor,
                    parse_scalar(&text, style, tag.is_some_and(|tag| tag.suffix == "str")),
                )
            }
            Event::SequenceStart(anchor, _) => {
                let items = std::iter::from_fn(|| self.next_value(depth + 1).transpose());
                (anchor, Value::List(items.collect::<Result<_, _>>()?))
            }
            Event::MappingStart(anchor, _) => (anchor, Value::Map(self.read_map(depth + 1)?)),
            Event::Alias(anchor) => {
                let (value, bytes) = self.anchors.get(&anchor).ok_or_else(|| {
                    self.error_at_current_line("an alias refers to a value that contains it")
                })?;
                self.bytes += bytes;
                (0, value.clone())
            }
            _ => return Ok(None),
        };

        if anchor > 0 {
            self.anchors
                .insert(anchor, (value.clone(), self.bytes - bytes_before));
        }
        Ok(Some(value))
    }

    fn read_map(&mut self, depth: usize) -> Result<Map, Error> {
        let mut map = Map::new();
        while let Some(key) = self.next_value(depth)? {
            let (Value::Literal(key) | Value::Text(key)) = key else {
                return Err(self.error_at_current_line("a key is not a string"));
            };
            map.insert(key, self.next_value(depth)?.unwrap_or(Value::Null));
        }
        let bases = match map.remove("<<") {
            Some(Value::List(bases)) => bases,
            base => base.into_iter().collect::<Vec<_>>(),
        };
        for (key, value) in bases.iter().filter_map(Value::as_map).flatten() {
            map.entry(key.clone()).or_insert_with(|| value.clone());
        }
        Ok(map)
    }
}

pub(crate) fn parse_scalar(text: &str, style: ScalarStyle, is_tagged_as_string: bool) -> Value {
    let text = macros::restore_placeholders(text, |original| match style {
        ScalarStyle::DoubleQuoted => {
            serde_json::from_str(&format!("\"{original}\"")).unwrap_or(original)
        }
        ScalarStyle::SingleQuoted => original.replace("''", "'"),
        _ => original,
    });
    if style == ScalarStyle::Plain && !is_tagged_as_string {
        Value::from_unquoted(text)
    } else {
        Value::Text(text)
    }
}
