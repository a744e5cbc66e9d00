//! The place of each value in YAML text, as byte offsets.

use saphyr_parser::{Event, Marker, Parser, ScalarStyle, Span, StrInput};

use crate::parse::parse_scalar;
use crate::value::Value;

pub(crate) struct Node {
    pub(crate) start: usize,
    /// The end of the value's last character. Comments and blank lines that follow are not part of a value.
    pub(crate) end: usize,
    /// Whether the value is a collection in brackets, such as `{a: 1}`.
    pub(crate) is_flow: bool,
    pub(crate) content: Content,
}

pub(crate) enum Content {
    Scalar(Value),
    Alias,
    List(Vec<Node>),
    Map(Vec<Entry>),
}

pub(crate) struct Entry {
    pub(crate) key: String,
    pub(crate) start: usize,
    pub(crate) key_end: usize,
    pub(crate) value: Node,
}

/// Returns the first mapping of a text that has been parsed before, which has limited its depth.
pub(crate) fn locate_root(text: &str) -> Option<Node> {
    let offsets = text.char_indices().map(|(offset, _)| offset);
    let mut locator = Locator {
        text,
        parser: Parser::new_from_str(text),
        offsets: offsets.collect(),
        position: 0,
    };
    std::iter::from_fn(|| locator.next_node()).find(|node| matches!(node.content, Content::Map(_)))
}

/// Returns the start of the line that contains `offset`.
pub(crate) fn line_start(text: &str, offset: usize) -> usize {
    text[..offset].rfind('\n').map_or(0, |newline| newline + 1)
}

/// Returns the start of the line after the one that contains `offset`.
pub(crate) fn next_line(text: &str, offset: usize) -> usize {
    text[offset..]
        .find('\n')
        .map_or(text.len(), |newline| offset + newline + 1)
}

/// Returns the first offset from `offset` that is neither white space nor in a comment.
pub(crate) fn next_token(text: &str, mut offset: usize) -> usize {
    loop {
        offset = text.len() - text[offset..].trim_start().len();
        if !text[offset..].starts_with('#') {
            return offset;
        }
        offset = next_line(text, offset);
    }
}

/// Skips the `:` or `-` that introduces a value, and the value's anchor.
pub(crate) fn skip_indicator(text: &str, offset: usize) -> usize {
    let Some(rest) = text[next_token(text, offset)..].strip_prefix([':', '-']) else {
        return offset;
    };
    let is_in_name = |letter: char| !letter.is_whitespace() && !",]}".contains(letter);
    let anchor = rest.trim_start_matches(' ').strip_prefix('&');
    text.len()
        - anchor
            .map_or(rest, |anchor| anchor.trim_start_matches(is_in_name))
            .len()
}

struct Locator<'a> {
    text: &'a str,
    parser: Parser<'a, StrInput<'a>>,
    /// The byte offset of each character. The parser counts characters.
    offsets: Vec<usize>,
    /// The end of the last value that was read.
    position: usize,
}

impl Locator<'_> {
    fn offset(&self, marker: Marker) -> usize {
        self.offsets
            .get(marker.index())
            .copied()
            .unwrap_or(self.text.len())
    }

    /// Returns `None` at the end of a collection or of the text.
    fn next_node(&mut self) -> Option<Node> {
        let mut events = self.parser.by_ref().map_while(Result::ok);
        let (event, span) = events.find(|(event, _)| {
            !matches!(
                event,
                Event::StreamStart | Event::DocumentStart(_) | Event::DocumentEnd
            )
        })?;
        let start = self.offset(span.start);

        let is_collection = matches!(event, Event::SequenceStart(..) | Event::MappingStart(..));
        let is_flow =
            is_collection && !span.is_empty() && self.text[start..].starts_with(['[', '{']);
        if is_flow {
            self.position = start + 1;
        }

        let content = match event {
            Event::Scalar(value, style, ..) => {
                self.position = self.scalar_end(&value, style, span);
                Content::Scalar(parse_scalar(&value, style, false))
            }
            Event::Alias(_) => {
                self.position = self.offset(span.end);
                Content::Alias
            }
            Event::SequenceStart(..) => {
                Content::List(std::iter::from_fn(|| self.next_node()).collect())
            }
            Event::MappingStart(..) => {
                Content::Map(std::iter::from_fn(|| self.next_entry()).collect())
            }
            _ => return None,
        };

        if is_flow {
            self.skip_closing_bracket();
        }
        Some(Node {
            start,
            end: self.position,
            is_flow,
            content,
        })
    }

    fn next_entry(&mut self) -> Option<Entry> {
        let node = self.next_node()?;
        let key = match node.content {
            Content::Scalar(Value::Literal(key) | Value::Text(key)) => key,
            _ => String::new(),
        };
        Some(Entry {
            key,
            start: node.start,
            key_end: node.end,
            value: self.next_node()?,
        })
    }

    fn skip_closing_bracket(&mut self) {
        let mut offset = next_token(self.text, self.position);
        if self.text[offset..].starts_with(',') {
            offset = next_token(self.text, offset + 1);
        }
        if self.text[offset..].starts_with([']', '}']) {
            self.position = offset + 1;
        }
    }

    /// The parser's span can include what follows a scalar.
    fn scalar_end(&self, value: &str, style: ScalarStyle, span: Span) -> usize {
        let text = self.text;
        let start = self.offset(span.start);
        let end = self.offset(span.end);
        match style {
            ScalarStyle::Plain if value.is_empty() => skip_indicator(text, self.position),
            ScalarStyle::Plain => end,
            ScalarStyle::SingleQuoted | ScalarStyle::DoubleQuoted => {
                start + quoted_length(&text[start..])
            }
            // With `|+`, the blank lines that follow are part of the value.
            _ if value.ends_with("\n\n") => line_start(text, end).saturating_sub(1),
            _ => text[..end].trim_end().len(),
        }
    }
}

/// Returns the length of the quoted scalar at the start of `text`.
fn quoted_length(text: &str) -> usize {
    let bytes = text.as_bytes();
    let mut offset = 1;
    while offset < bytes.len() {
        match (bytes[0], &bytes[offset..]) {
            (b'"', [b'\\', ..]) | (b'\'', [b'\'', b'\'', ..]) => offset += 2,
            (quote, [byte, ..]) if quote == *byte => return offset + 1,
            _ => offset += 1,
        }
    }
    bytes.len()
}
