//! Finds YAML errors in a cloud-config. One error makes cloud-init ignore the whole file, including users, keys and
//! packages.
//!
//! cloud-init uses PyYAML, which implements YAML 1.1 and allows tabs only in comments and in quoted or block scalars.
//! Input that only this crate's stricter parser rejects is not reported.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use core::ops::Range;

use saphyr_parser::{Event, Parser, ScalarStyle, ScanError, Span, Tag};

/// The top-level YAML type that cloud-init expects.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RootType {
    /// A mapping, for `#cloud-config`.
    Mapping,
    /// A list, for `#cloud-config-archive`.
    List,
}

/// An error and its line. It quotes no content, because a cloud-config can contain passwords.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct YamlError {
    /// The one-based line number.
    pub(super) line: usize,
    pub(super) what: &'static str,
}

const TAB_ERROR: &str = "YAML requires spaces instead of tabs";
const CONTROL_CHARACTER_ERROR: &str = "YAML does not allow control characters";
const TEMPLATE_ERROR: &str = "unexpanded template placeholder; replace it, or make `## template: jinja` the first line so that cloud-init expands it";
const MERGE_CONFLICT_ERROR: &str = "unresolved Git merge conflict marker";
const COLON_ERROR: &str = "missing space after a colon";
const QUOTE_ERROR: &str = "unterminated quote";
const STRING_ROOT_ERROR: &str = "expected a mapping such as `packages: [htop]`, found a string";
const GENERIC_ERROR: &str = "invalid YAML; check the indentation, brackets and quotes";

/// Parser messages, and their explanations for users.
const ERROR_EXPLANATIONS: [(&str, &str); 7] = [
    (
        "unknown escape character",
        "invalid escape sequence in double quotes; use single quotes",
    ),
    (
        "trailing content after",
        "unexpected text after a closing quote; quote the whole value",
    ),
    ("quoted scalar", QUOTE_ERROR),
    (
        "unexpected character",
        "a value starts with a reserved character such as `@`, `%` or a backtick; quote the value",
    ),
    (
        "unknown anchor",
        "a value starts with `*`, which YAML reads as an alias; quote the value",
    ),
    (
        "mapping values are not allowed",
        "unexpected colon; check the indentation, and quote values that contain a colon",
    ),
    ("", GENERIC_ERROR),
];
/// Errors that this parser reports for input that PyYAML accepts.
const ERRORS_PYYAML_ACCEPTS: [&str; 5] = [
    "invalid indentation",
    "invalid indentation in flow construct",
    "tab cannot be used as indentation",
    "comments must be separated from other tokens by whitespace",
    "plain scalar cannot start with '-' followed by ,[]{}",
];
/// The parser's error for a quoted string with outdented continuation lines, which PyYAML also accepts.
const OUTDENTED_QUOTE: &str = "invalid indentation in quoted scalar";
/// Maximum number of quoted strings with outdented continuation lines to tolerate.
const MAX_OUTDENTED_QUOTES: usize = 50;
/// The YAML type tags that PyYAML supports.
const KNOWN_TAGS: [&str; 12] = [
    "null",
    "bool",
    "int",
    "float",
    "binary",
    "timestamp",
    "omap",
    "pairs",
    "set",
    "str",
    "seq",
    "map",
];

/// Returns the first error that would make cloud-init ignore all of `text`.
pub(super) fn find_yaml_error(text: &str, top: RootType) -> Option<YamlError> {
    let mut characters: Vec<char> = text.chars().collect();
    for _ in 0..MAX_OUTDENTED_QUOTES {
        let mut reader = YamlChecker::new(top);
        let (index, what) = match reader.check_yaml(&characters) {
            Ok(()) => (usize::MAX, None),
            Err(StopReason::YamlError(index, what)) => (index, Some(what)),
            Err(StopReason::Stricter(index)) => (index, None),
            Err(StopReason::OutdentedQuote(start)) => {
                if let Some(end) = find_closing_quote(&characters, start) {
                    let breaks = characters[start..end].iter_mut();
                    breaks
                        .filter(|character| **character == '\n')
                        .for_each(|character| *character = ' ');
                    continue;
                }
                (start, Some(QUOTE_ERROR))
            }
        };
        let odd = find_invalid_character(&characters, &reader.scalar_spans, index);
        let line = |index: usize| 1 + text.chars().take(index).filter(|l| *l == '\n').count();
        if let Some((index, what)) = odd {
            let line = line(index);
            return Some(YamlError { line, what });
        }
        return what.map(|what| find_root_cause(text, line(index), what));
    }
    None
}

/// Why parsing stopped early, with the character index.
enum StopReason {
    YamlError(usize, &'static str),
    Stricter(usize),
    OutdentedQuote(usize),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum NodeKind {
    Text,
    Null,
    List,
    Mapping,
}

/// An unfinished list or mapping.
struct OpenCollection {
    kind: NodeKind,
    /// Whether a mapping key has been read and its value is still pending.
    has_key: bool,
    /// Whether the key is `<<`, whose value must be a mapping or a list of mappings.
    merges: bool,
}

struct YamlChecker {
    top: RootType,
    documents: usize,
    open: Vec<OpenCollection>,
    anchors: BTreeMap<usize, NodeKind>,
    /// The spans of quoted and block scalars.
    scalar_spans: Vec<Range<usize>>,
}

impl YamlChecker {
    fn new(top: RootType) -> Self {
        Self {
            top,
            documents: 0,
            open: Vec::new(),
            anchors: BTreeMap::new(),
            scalar_spans: Vec::new(),
        }
    }

    fn check_yaml(&mut self, characters: &[char]) -> Result<(), StopReason> {
        let mut read_to = 0;
        for event in Parser::new_from_iter(characters.iter().copied()) {
            let (event, span) = event.map_err(|error| stop_reason(&error, read_to))?;
            read_to = span.end.index();
            if let Event::Scalar(_, style, ..) = event
                && style != ScalarStyle::Plain
            {
                self.scalar_spans.push(scalar_span(characters, style, span));
            }
            if let Some(what) = self.handle_event(&event) {
                return Err(StopReason::YamlError(span.start.index(), what));
            }
        }
        Ok(())
    }

    fn handle_event(&mut self, event: &Event<'_>) -> Option<&'static str> {
        let mut merges = false;
        let (kind, anchor, tag) = match event {
            Event::DocumentStart(_) => {
                self.documents += 1;
                return (self.documents > 1).then_some("cloud-init accepts only one YAML document");
            }
            Event::SequenceEnd | Event::MappingEnd => {
                self.open.pop();
                return None;
            }
            Event::Alias(anchor) => {
                let kind = self.anchors.get(anchor).copied().unwrap_or(NodeKind::Text);
                return self.add_value(kind, false);
            }
            Event::Scalar(text, style, anchor, tag) => {
                let is_plain = *style == ScalarStyle::Plain && tag.is_none();
                if is_plain && text == "=" {
                    return Some("a bare `=` is reserved in YAML; quote it");
                }
                merges = is_plain && text == "<<";
                let is_nothing = is_plain && ["", "~", "null", "Null", "NULL"].contains(&&**text);
                let kind = if is_nothing {
                    NodeKind::Null
                } else {
                    NodeKind::Text
                };
                (kind, *anchor, tag)
            }
            Event::SequenceStart(anchor, tag) => (NodeKind::List, *anchor, tag),
            Event::MappingStart(anchor, tag) => (NodeKind::Mapping, *anchor, tag),
            _ => return None,
        };

        if tag.as_deref().is_some_and(|tag| !is_known_tag(tag)) {
            return Some("cloud-init does not support this YAML tag (`!…`)");
        }

        if anchor > 0 {
            self.anchors.insert(anchor, kind);
        }
        let mistake = self.add_value(kind, merges);
        if matches!(kind, NodeKind::List | NodeKind::Mapping) {
            self.open.push(OpenCollection {
                kind,
                has_key: false,
                merges: false,
            });
        }
        mistake
    }

    /// Adds a value at the current position. Returns the reason if it is not allowed there.
    fn add_value(&mut self, kind: NodeKind, merges: bool) -> Option<&'static str> {
        let is_single = matches!(kind, NodeKind::Text | NodeKind::Null);
        let Some(open) = self.open.last_mut() else {
            return match (self.top, kind) {
                (_, NodeKind::Null)
                | (RootType::Mapping, NodeKind::Mapping)
                | (RootType::List, NodeKind::List) => None,
                (RootType::Mapping, NodeKind::List) => {
                    Some("expected a mapping such as `packages: [htop]`, found a list")
                }
                (RootType::Mapping, _) => Some(STRING_ROOT_ERROR),
                (RootType::List, _) => Some("a cloud-config archive must be a list"),
            };
        };
        if open.kind == NodeKind::List {
            return None;
        }
        open.has_key = !open.has_key;
        if open.has_key {
            open.merges = merges;
            return (!is_single).then_some(
                "expected a key, found a list or mapping; quote text that contains brackets or braces",
            );
        }
        (open.merges && is_single).then_some("`<<` requires an alias of a mapping, such as `*base`")
    }
}

fn stop_reason(error: &ScanError, read_to: usize) -> StopReason {
    let info = error.info();
    let index = error.marker().index();
    if info == OUTDENTED_QUOTE {
        return StopReason::OutdentedQuote(index);
    }
    if ERRORS_PYYAML_ACCEPTS.contains(&info) {
        return StopReason::Stricter(read_to);
    }
    let cause = ERROR_EXPLANATIONS
        .iter()
        .find(|(part, _)| info.contains(part));
    StopReason::YamlError(index, cause.map_or(GENERIC_ERROR, |(_, what)| what))
}

fn is_known_tag(tag: &Tag) -> bool {
    (tag.handle.is_empty() && tag.suffix == "!")
        || tag.is_yaml_core_schema() && KNOWN_TAGS.contains(&tag.suffix.as_str())
}

/// The span of a quoted or block scalar. The parser includes the whitespace after a closing quote.
fn scalar_span(characters: &[char], style: ScalarStyle, span: Span) -> Range<usize> {
    let start = span.start.index();
    let end = span.end.index().min(characters.len());
    if matches!(style, ScalarStyle::Literal | ScalarStyle::Folded) {
        return start..end;
    }
    let quote = |character: &char| matches!(character, '\'' | '"');
    let length = characters[start.min(end)..end].iter().rposition(quote);
    start..start + length.unwrap_or_default()
}

/// The index of the closing quote of the string that starts at `start`.
fn find_closing_quote(characters: &[char], start: usize) -> Option<usize> {
    let quote = *characters.get(start)?;
    let mut index = start + 1;
    loop {
        match *characters.get(index)? {
            '\\' if quote == '"' => index += 1,
            character if character == quote => {
                if quote == '"' || characters.get(index + 1) != Some(&quote) {
                    return Some(index);
                }
                index += 1;
            }
            _ => {}
        }
        index += 1;
    }
}

/// Finds the first character that PyYAML rejects: a control character, or a misplaced tab up to `end`.
fn find_invalid_character(
    characters: &[char],
    scalar_spans: &[Range<usize>],
    end: usize,
) -> Option<(usize, &'static str)> {
    let mut is_comment = false;
    let mut before = '\n';
    let mut scalar_spans = scalar_spans.iter().peekable();
    for (index, &character) in characters.iter().enumerate() {
        while scalar_spans.next_if(|text| text.end <= index).is_some() {}
        let is_text = scalar_spans
            .peek()
            .is_some_and(|text| text.contains(&index));
        match character {
            '\n' => is_comment = false,
            '#' if !is_text && before.is_whitespace() => is_comment = true,
            '\t' if !is_text && !is_comment && index <= end => return Some((index, TAB_ERROR)),
            '\t' | '\r' | '\u{85}' => {}
            _ if character.is_control() || matches!(character, '\u{fffe}' | '\u{ffff}') => {
                return Some((index, CONTROL_CHARACTER_ERROR));
            }
            _ => {}
        }
        before = character;
    }
    None
}

/// Finds the root cause of an error, which the parser often reports on a later line.
fn find_root_cause(text: &str, line: usize, what: &'static str) -> YamlError {
    let is_mark = |line: &str| line.starts_with("<<<<<<< ") || line.starts_with(">>>>>>> ");
    if let Some((_, line)) = text.lines().zip(1..).find(|(line, _)| is_mark(line)) {
        return YamlError {
            line,
            what: MERGE_CONFLICT_ERROR,
        };
    }
    let mut near: Vec<(&str, usize)> = text.lines().zip(1..).take(line).collect();
    near.retain(|(line, _)| !line.trim().is_empty() && !line.trim_start().starts_with('#'));
    let find = |is_cause: fn(&str) -> bool| {
        let mut near = near.iter().rev().take(2);
        near.find(|(line, _)| is_cause(line)).map(|(_, line)| *line)
    };
    if let Some(line) = find(|line| line.contains("{{") || line.contains("{%")) {
        return YamlError {
            line,
            what: TEMPLATE_ERROR,
        };
    }
    if let Some(line) = find(lacks_space_after_colon) {
        return YamlError {
            line,
            what: COLON_ERROR,
        };
    }
    let last = near.last().map_or(line, |(_, last)| line.min(*last));
    YamlError { line: last, what }
}

/// Whether a line starts like `name:value`.
fn lacks_space_after_colon(line: &str) -> bool {
    let line = line.trim_start_matches([' ', '-']);
    let is_part = |character: char| character.is_alphanumeric() || "_-.".contains(character);
    line.split_once(':').is_some_and(|(name, value)| {
        name.starts_with(char::is_alphabetic)
            && name.chars().all(is_part)
            && !value.is_empty()
            && !value.starts_with([' ', '/'])
    })
}
