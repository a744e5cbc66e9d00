//! Mistakes in the YAML of a cloud-config. For one of them cloud-init leaves out all of it: users, keys and packages.
//!
//! cloud-init reads with PyYAML, which knows YAML 1.1 and takes a tab only in comments and in quoted or block texts. Where the parser of this
//! crate is stricter than that, nothing is reported.

use std::{collections::HashMap, ops::Range};

use saphyr_parser::{Event, Parser, ScalarStyle, ScanError, Span, Tag};

/// The top-level YAML type that cloud-init expects.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Top {
    /// `#cloud-config`.
    Names,
    /// `#cloud-config-archive`.
    List,
}

/// An error and its line. It quotes no content, because a cloud-config can contain passwords.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Mistake {
    /// From 1.
    pub(super) line: usize,
    pub(super) what: &'static str,
}

const TAB: &str = "YAML requires spaces instead of tabs";
const CONTROL: &str = "YAML does not allow control characters";
const TEMPLATE: &str = "unexpanded template placeholder; replace it, or make `## template: jinja` the first line so that cloud-init expands it";
const MERGE: &str = "unresolved Git merge conflict marker";
const COLON: &str = "missing space after a colon";
const QUOTE: &str = "unterminated quote";
const TEXT_AT_TOP: &str = "expected a mapping such as `packages: [htop]`, found a string";
const OTHER: &str = "invalid YAML; check the indentation, brackets and quotes";

/// Parser messages, and their explanations for users.
const CAUSES: [(&str, &str); 7] = [
    (
        "unknown escape character",
        "invalid escape sequence in double quotes; use single quotes",
    ),
    (
        "trailing content after",
        "unexpected text after a closing quote; quote the whole value",
    ),
    ("quoted scalar", QUOTE),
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
    ("", OTHER),
];
/// Errors that this parser reports for input that PyYAML accepts.
const STRICTER: [&str; 5] = [
    "invalid indentation",
    "invalid indentation in flow construct",
    "tab cannot be used as indentation",
    "comments must be separated from other tokens by whitespace",
    "plain scalar cannot start with '-' followed by ,[]{}",
];
/// The parser's error for a quoted string with outdented continuation lines, which PyYAML also accepts.
const OUTDENTED_QUOTE: &str = "invalid indentation in quoted scalar";
/// Maximum number of such strings to tolerate.
const OUTDENTED_QUOTES: usize = 50;
/// The types that PyYAML knows by name.
const TYPES: [&str; 12] = [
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
pub(super) fn mistake(text: &str, top: Top) -> Option<Mistake> {
    let mut letters: Vec<char> = text.chars().collect();
    for _ in 0..OUTDENTED_QUOTES {
        let mut reader = Reader::new(top);
        let (index, what) = match reader.read(&letters) {
            Ok(()) => (usize::MAX, None),
            Err(Stop::Mistake(index, what)) => (index, Some(what)),
            Err(Stop::Stricter(index)) => (index, None),
            Err(Stop::OutdentedQuote(start)) => {
                if let Some(end) = closing_quote(&letters, start) {
                    let breaks = letters[start..end].iter_mut();
                    breaks
                        .filter(|letter| **letter == '\n')
                        .for_each(|letter| *letter = ' ');
                    continue;
                }
                (start, Some(QUOTE))
            }
        };
        let odd = odd_character(&letters, &reader.texts, index);
        let line = |index: usize| 1 + text.chars().take(index).filter(|l| *l == '\n').count();
        if let Some((index, what)) = odd {
            let line = line(index);
            return Some(Mistake { line, what });
        }
        return what.map(|what| explained(text, line(index), what));
    }
    None
}

/// Why reading ended before the text did, with the index of the character.
enum Stop {
    Mistake(usize, &'static str),
    Stricter(usize),
    OutdentedQuote(usize),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Text,
    Nothing,
    List,
    Mapping,
}

/// An unfinished list or mapping.
struct Open {
    kind: Kind,
    /// In a mapping: the name was read, its value was not.
    has_name: bool,
    /// The name is `<<`, whose value has to be a mapping, or several.
    merges: bool,
}

struct Reader {
    top: Top,
    documents: usize,
    open: Vec<Open>,
    anchors: HashMap<usize, Kind>,
    /// Quoted and block texts.
    texts: Vec<Range<usize>>,
}

impl Reader {
    fn new(top: Top) -> Self {
        Self {
            top,
            documents: 0,
            open: Vec::new(),
            anchors: HashMap::new(),
            texts: Vec::new(),
        }
    }

    fn read(&mut self, letters: &[char]) -> Result<(), Stop> {
        let mut read_to = 0;
        for event in Parser::new_from_iter(letters.iter().copied()) {
            let (event, span) = event.map_err(|error| stop(&error, read_to))?;
            read_to = span.end.index();
            if let Event::Scalar(_, style, ..) = event
                && style != ScalarStyle::Plain
            {
                self.texts.push(extent(letters, style, span));
            }
            if let Some(what) = self.on(&event) {
                return Err(Stop::Mistake(span.start.index(), what));
            }
        }
        Ok(())
    }

    fn on(&mut self, event: &Event<'_>) -> Option<&'static str> {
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
                let kind = self.anchors.get(anchor).copied().unwrap_or(Kind::Text);
                return self.place(kind, false);
            }
            Event::Scalar(text, style, anchor, tag) => {
                let is_plain = *style == ScalarStyle::Plain && tag.is_none();
                if is_plain && text == "=" {
                    return Some("a bare `=` is reserved in YAML; quote it");
                }
                merges = is_plain && text == "<<";
                let is_nothing = is_plain && ["", "~", "null", "Null", "NULL"].contains(&&**text);
                let kind = if is_nothing {
                    Kind::Nothing
                } else {
                    Kind::Text
                };
                (kind, *anchor, tag)
            }
            Event::SequenceStart(anchor, tag) => (Kind::List, *anchor, tag),
            Event::MappingStart(anchor, tag) => (Kind::Mapping, *anchor, tag),
            _ => return None,
        };
        if tag.as_deref().is_some_and(|tag| !is_known(tag)) {
            return Some("cloud-init does not support this YAML tag (`!…`)");
        }
        if anchor > 0 {
            self.anchors.insert(anchor, kind);
        }
        let mistake = self.place(kind, merges);
        if matches!(kind, Kind::List | Kind::Mapping) {
            self.open.push(Open {
                kind,
                has_name: false,
                merges: false,
            });
        }
        mistake
    }

    /// Adds a value at the current position. Returns the reason if it is not allowed there.
    fn place(&mut self, kind: Kind, merges: bool) -> Option<&'static str> {
        let is_single = matches!(kind, Kind::Text | Kind::Nothing);
        let Some(open) = self.open.last_mut() else {
            return match (self.top, kind) {
                (_, Kind::Nothing) | (Top::Names, Kind::Mapping) | (Top::List, Kind::List) => None,
                (Top::Names, Kind::List) => {
                    Some("expected a mapping such as `packages: [htop]`, found a list")
                }
                (Top::Names, _) => Some(TEXT_AT_TOP),
                (Top::List, _) => Some("a cloud-config archive must be a list"),
            };
        };
        if open.kind == Kind::List {
            return None;
        }
        open.has_name = !open.has_name;
        if open.has_name {
            open.merges = merges;
            return (!is_single).then_some(
                "expected a key, found a list or mapping; quote text that contains brackets or braces",
            );
        }
        (open.merges && is_single).then_some("`<<` requires an alias of a mapping, such as `*base`")
    }
}

fn stop(error: &ScanError, read_to: usize) -> Stop {
    let (info, index) = (error.info(), error.marker().index());
    if info == OUTDENTED_QUOTE {
        return Stop::OutdentedQuote(index);
    }
    if STRICTER.contains(&info) {
        return Stop::Stricter(read_to);
    }
    let cause = CAUSES.iter().find(|(part, _)| info.contains(part));
    Stop::Mistake(index, cause.map_or(OTHER, |(_, what)| what))
}

fn is_known(tag: &Tag) -> bool {
    (tag.handle.is_empty() && tag.suffix == "!")
        || tag.is_yaml_core_schema() && TYPES.contains(&tag.suffix.as_str())
}

/// The span of a quoted or block scalar. The parser includes the whitespace after a closing quote.
fn extent(letters: &[char], style: ScalarStyle, span: Span) -> Range<usize> {
    let (start, end) = (span.start.index(), span.end.index().min(letters.len()));
    if matches!(style, ScalarStyle::Literal | ScalarStyle::Folded) {
        return start..end;
    }
    let quote = |letter: &char| matches!(letter, '\'' | '"');
    let length = letters[start.min(end)..end].iter().rposition(quote);
    start..start + length.unwrap_or_default()
}

/// The index of the closing quote of the string that starts at `start`.
fn closing_quote(letters: &[char], start: usize) -> Option<usize> {
    let quote = *letters.get(start)?;
    let mut index = start + 1;
    loop {
        match *letters.get(index)? {
            '\\' if quote == '"' => index += 1,
            letter if letter == quote => {
                if quote == '"' || letters.get(index + 1) != Some(&quote) {
                    return Some(index);
                }
                index += 1;
            }
            _ => {}
        }
        index += 1;
    }
}

/// The first character up to `end` that PyYAML does not take where it is.
fn odd_character(
    letters: &[char],
    texts: &[Range<usize>],
    end: usize,
) -> Option<(usize, &'static str)> {
    let (mut is_comment, mut before) = (false, '\n');
    let mut texts = texts.iter().peekable();
    for (index, &letter) in letters.iter().enumerate() {
        while texts.next_if(|text| text.end <= index).is_some() {}
        let is_text = texts.peek().is_some_and(|text| text.contains(&index));
        match letter {
            '\n' => is_comment = false,
            '#' if !is_text && before.is_whitespace() => is_comment = true,
            '\t' if !is_text && !is_comment && index <= end => return Some((index, TAB)),
            '\t' | '\r' | '\u{85}' => {}
            _ if letter.is_control() || matches!(letter, '\u{fffe}' | '\u{ffff}') => {
                return Some((index, CONTROL));
            }
            _ => {}
        }
        before = letter;
    }
    None
}

/// Finds the root cause of an error, which the parser often reports on a later line.
fn explained(text: &str, line: usize, what: &'static str) -> Mistake {
    let is_mark = |line: &str| line.starts_with("<<<<<<< ") || line.starts_with(">>>>>>> ");
    if let Some((_, line)) = text.lines().zip(1..).find(|(line, _)| is_mark(line)) {
        return Mistake { line, what: MERGE };
    }
    let mut near: Vec<(&str, usize)> = text.lines().zip(1..).take(line).collect();
    near.retain(|(line, _)| !line.trim().is_empty() && !line.trim_start().starts_with('#'));
    let find = |is_cause: fn(&str) -> bool| {
        let mut near = near.iter().rev().take(2);
        near.find(|(line, _)| is_cause(line)).map(|(_, line)| *line)
    };
    if let Some(line) = find(|line| line.contains("{{") || line.contains("{%")) {
        return Mistake {
            line,
            what: TEMPLATE,
        };
    }
    if let Some(line) = find(lacks_space) {
        return Mistake { line, what: COLON };
    }
    let last = near.last().map_or(line, |(_, last)| line.min(*last));
    Mistake { line: last, what }
}

/// Whether a line starts like `name:value`.
fn lacks_space(line: &str) -> bool {
    let line = line.trim_start_matches([' ', '-']);
    let is_part = |letter: char| letter.is_alphanumeric() || "_-.".contains(letter);
    line.split_once(':').is_some_and(|(name, value)| {
        name.starts_with(char::is_alphabetic)
            && name.chars().all(is_part)
            && !value.is_empty()
            && !value.starts_with([' ', '/'])
    })
}
