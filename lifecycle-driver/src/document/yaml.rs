//! Parses YAML into a tree with positions, and splits streams into documents.
//!
//! Uses the parser's events instead of its loader, which silently keeps the last of two duplicate keys and expands
//! aliases without a limit.

use std::borrow::Cow;
use std::collections::{HashMap, HashSet};

use lifecycle_core::spec::tree::{Entry, Node, Position, Value};
use saphyr::Scalar;
use saphyr_parser::{Event, Parser, ScalarStyle};
use sdk_transport::file::size_text;

use super::error_hints::strip_markdown_fence;
use super::size_limits::{Limits, SyntaxError, marker_to_position, syntax_error};
use super::{error_hints, size_limits};

const DOCUMENT_LIMITS: Limits = Limits {
    bytes: 1 << 20,
    depth: 32,
    values: 20_000,
    alias_copies: 20_000,
    documents: 1,
    hint: "check that this file is a cluster, profile, gateway or machine pool document",
};

/// Limits for Kubernetes manifests, whose CRDs are long and deeply nested.
const MANIFEST_LIMITS: Limits = Limits {
    bytes: 32 << 20,
    depth: 100,
    values: 2_000_000,
    alias_copies: 200_000,
    documents: 10_000,
    hint: "split it into several files",
};

const GENERATED_FILE_LIMITS: Limits = Limits {
    documents: 1,
    ..MANIFEST_LIMITS
};

/// A sequence or mapping whose end has not been parsed yet.
struct OpenCollection {
    position: Position,
    anchor: usize,
    content: Content,
}

enum Content {
    List(Vec<Node>),
    /// The entries so far, and the key that is waiting for its value.
    Map(Vec<Entry>, Option<(String, Position)>),
}

struct TreeBuilder {
    limits: Limits,
    open: Vec<OpenCollection>,
    anchors: HashMap<usize, Value>,
    /// The number of values that an alias of each anchor copies. Computed at the first anchor.
    alias_copies: Option<HashMap<usize, usize>>,
    values: usize,
    roots: Vec<Node>,
}

pub(super) fn parse_document(text: &str) -> Result<Node, SyntaxError> {
    let init = sdk_transport::Suggestion::command(["init", "cluster"]);
    parse_single_doc(
        text,
        DOCUMENT_LIMITS,
        &format!("generate a document with `{init}`"),
    )
}

pub(super) fn parse_generated_file(text: &str) -> Result<Node, SyntaxError> {
    parse_single_doc(text, GENERATED_FILE_LIMITS, "")
}

fn parse_single_doc(text: &str, limits: Limits, hint_if_empty: &str) -> Result<Node, SyntaxError> {
    let start = Some(Position { line: 1, column: 1 });
    let root = parse_limited_stream(text, limits)?.pop();
    root.ok_or_else(|| syntax_error(start, "the document is empty", hint_if_empty))
}

pub(super) fn parse_manifest_stream(text: &str) -> Result<Vec<Node>, SyntaxError> {
    parse_limited_stream(text, MANIFEST_LIMITS)
}

fn parse_limited_stream(text: &str, limits: Limits) -> Result<Vec<Node>, SyntaxError> {
    if text.len() > limits.bytes {
        let size = text.len();
        let limit = size_text(limits.bytes);
        let message = format!("the file has {size} bytes, which exceeds the limit of {limit}");
        return Err(syntax_error(None, message, limits.hint));
    }

    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let text = error_hints::strip_markdown_fence(text);

    let mut builder = TreeBuilder {
        limits,
        open: Vec::new(),
        anchors: HashMap::new(),
        alias_copies: None,
        values: 0,
        roots: Vec::new(),
    };
    for event in Parser::new_from_str(&text) {
        let (event, span) = event.map_err(|error| {
            let message = format!("invalid YAML: {}", error.info());
            let error = syntax_error(Some(marker_to_position(error.marker())), message, "");
            error_hints::explain_syntax_error(&text, error)
        })?;

        if builder.alias_copies.is_none() && has_yaml_anchor(&event) {
            builder.alias_copies = Some(size_limits::measure_alias_expansion(&text, limits)?);
        }
        let read = builder.handle_parser_event(event, marker_to_position(&span.start));
        read.map_err(|error| error_hints::explain_value_error(&text, error))?;
    }

    Ok(builder.roots)
}

impl TreeBuilder {
    fn handle_parser_event(&mut self, event: Event<'_>, at: Position) -> Result<(), SyntaxError> {
        match event {
            Event::DocumentStart(_) if self.roots.len() >= self.limits.documents => {
                Err(self.limits.too_many_documents_error(Some(at)))
            }
            Event::DocumentStart(_)
            | Event::DocumentEnd
            | Event::Nothing
            | Event::StreamStart
            | Event::StreamEnd => Ok(()),
            Event::SequenceStart(anchor, _) => {
                self.begin_collection(anchor, at, Content::List(Vec::new()))
            }
            Event::MappingStart(anchor, _) => {
                self.begin_collection(anchor, at, Content::Map(Vec::new(), None))
            }
            Event::SequenceEnd | Event::MappingEnd => self.end_collection(),
            Event::Scalar(text, style, anchor, tag) => {
                let is_unquoted = style == ScalarStyle::Plain && tag.is_none();
                let value = match self.pack_edit_field() {
                    Some(field) if is_unquoted => self.parse_pack_scalar(&text, field, at)?,
                    _ => parse_scalar(&text, style, tag.as_ref(), at)?,
                };
                self.add_value(value, anchor, at)
            }
            Event::Alias(anchor) => {
                let Some(value) = self.anchors.get(&anchor).cloned() else {
                    let message = "this alias refers to a value that contains it";
                    return Err(syntax_error(
                        Some(at),
                        message,
                        "replace the alias with a literal value",
                    ));
                };

                let copied = self
                    .alias_copies
                    .as_ref()
                    .and_then(|copies| copies.get(&anchor));
                self.values += copied.copied().unwrap_or_default();
                self.add_value(value, 0, at)
            }
        }
    }

    /// Returns `patch` or `append` if the next scalar is in that field of a pack.
    fn pack_edit_field(&self) -> Option<&str> {
        let keys = self.open.iter().filter_map(|open| match &open.content {
            Content::Map(_, Some((key, _))) => Some(key.as_str()),
            _ => None,
        });
        keys.skip_while(|key| *key != "packs")
            .nth(1)
            .filter(|key| ["patch", "append"].contains(key))
    }

    /// Parses an unquoted scalar that goes into a pack's values, where a number must keep its spelling.
    fn parse_pack_scalar(
        &self,
        text: &str,
        field: &str,
        at: Position,
    ) -> Result<Value, SyntaxError> {
        let is_key = self
            .open
            .last()
            .is_some_and(|container| matches!(container.content, Content::Map(_, None)));
        if !is_key && is_ambiguous_scalar(text) {
            let message = format!("this unquoted value in `{field}` is ambiguous");
            let hint = "put a string in quotes, write a boolean as `true` or `false`, or write a number without extra zeros";
            return Err(syntax_error(Some(at), message, hint));
        }

        if !pack_values::is_respelled_by_json(text) {
            parse_scalar(text, ScalarStyle::Plain, None, at)
        } else if is_key {
            Ok(Value::String(text.to_owned()))
        } else {
            Ok(Node::from_json(&serde_json::json!({pack_values::NUMBER_KEY: text})).value)
        }
    }

    fn begin_collection(
        &mut self,
        anchor: usize,
        position: Position,
        content: Content,
    ) -> Result<(), SyntaxError> {
        if self.open.len() >= self.limits.depth {
            return Err(self.limits.nesting_too_deep_error(Some(position)));
        }
        // A collection cannot be a mapping key.
        if let Some(Content::Map(_, None)) = self.open.last().map(|open| &open.content) {
            return Err(syntax_error(
                Some(position),
                "a mapping key must be a string, not a list or mapping",
                "",
            ));
        }
        self.open.push(OpenCollection {
            position,
            anchor,
            content,
        });
        Ok(())
    }

    fn end_collection(&mut self) -> Result<(), SyntaxError> {
        let Some(closed) = self.open.pop() else {
            return Ok(());
        };
        let value = match closed.content {
            Content::List(items) => Value::List(items),
            Content::Map(entries, _) => Value::Map(resolve_merge_keys(entries)?),
        };
        self.add_value(value, closed.anchor, closed.position)
    }

    fn add_value(&mut self, value: Value, anchor: usize, at: Position) -> Result<(), SyntaxError> {
        self.values = self.values.saturating_add(1);
        if self.values > self.limits.values {
            let Limits { values, hint, .. } = self.limits;
            let message =
                format!("the document has more than {values} values after expanding aliases");
            return Err(syntax_error(Some(at), message, hint));
        }

        let copied = self.alias_copies.as_ref();
        if copied.is_some_and(|copied| copied.contains_key(&anchor)) {
            self.anchors.insert(anchor, value.clone());
        }

        let position = Some(at);
        let node = Node { position, value };
        match self.open.last_mut().map(|open| &mut open.content) {
            None => self.roots.push(node),
            Some(Content::List(items)) => items.push(node),
            Some(Content::Map(entries, key)) => match key.take() {
                Some((name, key_position)) => entries.push(Entry {
                    key: name,
                    key_position: Some(key_position),
                    value: node,
                }),
                None => {
                    let name = scalar_to_mapping_key(&node).ok_or_else(|| {
                        syntax_error(
                            Some(at),
                            "a mapping key must be a string, not a list or mapping",
                            "",
                        )
                    })?;
                    *key = Some((name, at));
                }
            },
        }

        Ok(())
    }
}

/// Resolves `<<: *base`. The mapping's own entries take precedence, then those of the first base.
fn resolve_merge_keys(entries: Vec<Entry>) -> Result<Vec<Entry>, SyntaxError> {
    if entries.iter().all(|entry| entry.key != "<<") {
        return Ok(entries);
    }

    let (merges, mut explicit): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(|entry| entry.key == "<<");
    let mut known: HashSet<String> = explicit.iter().map(|entry| entry.key.clone()).collect();

    for merge in merges {
        let at = merge.value.position;
        let bases = match merge.value.value {
            Value::List(bases) => bases.into_iter().map(|base| base.value).collect(),
            base => vec![base],
        };
        for base in bases {
            let Value::Map(base) = base else {
                let hint = "write `<<: *name`, where `&name` marks a mapping";
                return Err(syntax_error(
                    at,
                    "the merge key `<<` requires a mapping",
                    hint,
                ));
            };
            let is_new = |entry: &Entry| known.insert(entry.key.clone());
            explicit.extend(base.into_iter().filter(is_new));
        }
    }

    Ok(explicit)
}

/// Helm reads `yes` as true and `0644` as octal, unlike YAML 1.2. Both read the version `1.10` as 1.1.
fn is_ambiguous_scalar(text: &str) -> bool {
    let is_digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let loses_zero = match text.split_once('.') {
        Some((whole, fraction)) => {
            is_digits(whole) && is_digits(fraction) && fraction.len() > 1 && fraction.ends_with('0')
        }
        None => text.strip_prefix('0').is_some_and(is_digits),
    };
    loses_zero
        || ["yes", "no", "on", "off"]
            .iter()
            .any(|word| text.eq_ignore_ascii_case(word))
}

fn scalar_to_mapping_key(node: &Node) -> Option<String> {
    match &node.value {
        Value::Null => Some("null".to_owned()),
        Value::Bool(b) => Some(b.to_string()),
        Value::Integer(n) => Some(n.to_string()),
        Value::Number(text) | Value::String(text) => Some(text.clone()),
        Value::List(_) | Value::Map(_) => None,
    }
}

fn parse_scalar(
    text: &str,
    style: ScalarStyle,
    tag: Option<&Cow<'_, saphyr::Tag>>,
    at: Position,
) -> Result<Value, SyntaxError> {
    if tag.is_none() && style == ScalarStyle::Plain {
        if error_hints::starts_or_ends_with_unicode_space(text) {
            let message = "the value starts or ends with an invisible character";
            return Err(syntax_error(Some(at), message, ""));
        }
        match text {
            "True" | "TRUE" => return Ok(Value::Bool(true)),
            "False" | "FALSE" => return Ok(Value::Bool(false)),
            _ => {}
        }
    }

    let tag = tag.map(|tag| Cow::Owned(saphyr::Tag::clone(tag)));
    match Scalar::parse_from_cow_and_metadata(text.into(), style, tag.as_ref()) {
        Some(Scalar::Null) => Ok(Value::Null),
        Some(Scalar::Boolean(b)) => Ok(Value::Bool(b)),
        Some(Scalar::Integer(n)) => Ok(Value::Integer(n)),
        Some(Scalar::FloatingPoint(_)) => Ok(Value::Number(text.to_owned())),
        Some(Scalar::String(text)) => Ok(Value::String(text.into_owned())),
        None => Err(syntax_error(
            Some(at),
            "the value does not match its YAML type tag",
            "remove the tag",
        )),
    }
}

fn has_yaml_anchor(event: &Event<'_>) -> bool {
    match event {
        Event::SequenceStart(anchor, _)
        | Event::MappingStart(anchor, _)
        | Event::Scalar(_, _, anchor, _) => *anchor > 0,
        _ => false,
    }
}

const MAX_DOCUMENTS: usize = 1_000;

/// Maximum size of a file with several documents.
const MAX_BYTES: usize = 8 << 20;

/// Maximum number of lines in a file with several documents. Each document is padded with the lines before it.
const MAX_LINES: usize = 100_000;

/// Returns the text of each document, padded with blank lines so that positions refer to the whole text.
pub(super) fn split_documents(text: &str) -> Result<Vec<Cow<'_, str>>, SyntaxError> {
    let whole = strip_markdown_fence(text.strip_prefix('\u{feff}').unwrap_or(text));
    let mut parts = Vec::new();
    let mut begin = 0;
    let mut end = 0;
    // Lines before the first marker, such as directives, belong to the document that follows.
    let mut in_document = false;

    for line in whole.split_inclusive('\n') {
        let begins = is_document_marker(line, "---");
        if begins && in_document {
            parts.push(begin..end);
            begin = end;
        }

        end += line.len();
        in_document = begins || in_document || line_has_content(line);
        if is_document_marker(line, "...") {
            parts.push(begin..end);
            begin = end;
            in_document = false;
        }
    }

    parts.push(begin..end);
    parts.retain(|part| whole[part.clone()].lines().any(line_has_content));
    if parts.is_empty() {
        return Ok(vec![Cow::Borrowed(text)]);
    }

    check_file_size(&whole, parts.len())?;
    let mut lines_before = 0;
    let mut counted_to = 0;
    let padded = parts.into_iter().map(|part| {
        lines_before += whole[counted_to..part.start].matches('\n').count();
        counted_to = part.start;
        Cow::Owned("\n".repeat(lines_before) + &whole[part])
    });
    Ok(padded.collect())
}

fn check_file_size(text: &str, documents: usize) -> Result<(), SyntaxError> {
    let limit = match documents {
        // The parser has the limits for a single document.
        1 => return Ok(()),
        _ if documents > MAX_DOCUMENTS => format!("{MAX_DOCUMENTS} documents"),
        _ if text.len() > MAX_BYTES => size_text(MAX_BYTES),
        _ if text.lines().count() > MAX_LINES => format!("{MAX_LINES} lines"),
        _ => return Ok(()),
    };
    let message = format!("the file exceeds the limit of {limit}");
    let error = syntax_error(None, message, "split it into several files");
    Err(error)
}

/// YAML treats `---` and `...` at the start of a line as markers everywhere, even inside a scalar.
fn is_document_marker(line: &str, marker: &str) -> bool {
    let rest = line.strip_prefix(marker);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(char::is_whitespace))
}

pub(super) fn line_has_content(line: &str) -> bool {
    let markers = ["---", "..."];
    let rest = markers
        .iter()
        .find(|marker| is_document_marker(line, marker));
    let rest = rest.map_or(line, |_| &line[3..]).trim_start();
    !rest.is_empty() && !rest.starts_with('#') && !line.starts_with('%')
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn documents_split_from_one_file_keep_their_original_line_numbers() {
        let text =
            "\u{feff}# two\n---\na: 1\n--- # empty\n---\r\nb: |\n  ---\n  c\n...\n--- {d: 2}\n";
        let texts = split_documents(text).unwrap();
        let lines = |text: &str| text.lines().take_while(|line| line.is_empty()).count();
        let begins: Vec<usize> = texts.iter().map(|text| lines(text)).collect();
        assert_eq!(begins, [0, 4, 9], "{texts:?}");
        assert!(texts[1].ends_with("  ---\n  c\n...\n"), "{texts:?}");
    }

    #[test]
    fn oversized_file_error_states_the_size_limit() {
        let documents = |count: usize| "---\na: 1\n".repeat(count);
        assert_eq!(split_documents(&documents(1_000)).unwrap().len(), 1_000);
        for (text, limit) in [
            (documents(20_000), "1000 documents"),
            ("\n".repeat(MAX_LINES) + &documents(2), "100000 lines"),
            (documents(2) + &"#".repeat(MAX_BYTES), "8 MiB"),
        ] {
            let error = split_documents(&text).unwrap_err().item.message;
            assert!(error.contains(limit), "{error}");
        }
    }

    #[test]
    fn single_document_is_not_split() {
        let directive = "%YAML 1.2\n# one\n---\na: 1\n  # more\n";
        for text in ["", "# nothing", "a: 1", directive] {
            assert_eq!(split_documents(text).unwrap(), [text]);
        }
        assert_eq!(
            split_documents("a: 1\n---\n# nothing\n").unwrap(),
            ["a: 1\n"]
        );
        assert_eq!(split_documents("---\n---\na: 1").unwrap(), ["\n---\na: 1"]);
        assert_eq!(split_documents("```yaml\na: 1\n```").unwrap(), ["\na: 1\n"]);
    }
}
