//! The tree of a pack's values, and its conversion to JSON and YAML.

use std::collections::BTreeMap;

use serde_json::Value as Json;

use crate::{MASK, number};

pub(crate) type Map = BTreeMap<String, Value>;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Value {
    Null,
    /// An unquoted scalar that may not be a string, such as `0644`, `yes` or a macro. It keeps its spelling, because
    /// YAML 1.1 and 1.2 read some of these differently.
    Literal(String),
    Text(String),
    List(Vec<Value>),
    Map(Map),
}

/// Whether two texts, such as embedded configuration files, differ only where one has a mask.
fn is_same_masked_text(one: &str, other: &str) -> bool {
    let is_same_line =
        |(a, b): (&str, &str)| a == b || is_masked_form(a, b) || is_masked_form(b, a);
    let mut lines = one.split('\n').zip(other.split('\n'));
    one.matches('\n').count() == other.matches('\n').count() && lines.all(is_same_line)
}

/// Whether `masked` is `line` with masks in place of some values. A mask may add quotes.
fn is_masked_form(masked: &str, line: &str) -> bool {
    let parts: Vec<&str> = masked
        .split(MASK)
        .map(|part| part.trim_matches(['"', '\'']))
        .collect();
    let [first, middle @ .., last] = parts.as_slice() else {
        return false;
    };

    let line = line.trim_matches(['"', '\'']);
    let between = line
        .strip_prefix(first)
        .and_then(|rest| rest.strip_suffix(last));
    let rest = between.and_then(|between| {
        middle
            .iter()
            .try_fold(between, |rest, part| Some(rest.split_once(part)?.1))
    });
    rest.is_some()
}

impl Value {
    pub(crate) fn from_unquoted(text: String) -> Self {
        let digits = text.trim_start_matches(['-', '+']).replace('_', "");
        let is_number =
            digits.parse::<f64>().is_ok() || digits.starts_with("0x") || digits.starts_with("0o");
        match &*text.to_ascii_lowercase() {
            "" | "~" | "null" => Self::Null,
            word @ ("true" | "false") => Self::Literal(word.to_owned()),
            "y" | "n" | "yes" | "no" | "on" | "off" | ".inf" | "-.inf" | "+.inf" | ".nan" => {
                Self::Literal(text)
            }
            _ if is_number || text.starts_with("{{") => Self::Literal(text),
            _ => Self::Text(text),
        }
    }

    pub(crate) fn from_json(json: &Json) -> Self {
        match json {
            Json::Null => Self::Null,
            Json::Bool(_) | Json::Number(_) => Self::Literal(json.to_string()),
            Json::String(text) => Self::Text(text.clone()),
            Json::Array(items) => Self::List(items.iter().map(Self::from_json).collect()),
            Json::Object(fields) => match number::spelling(fields) {
                Some(text) => Self::Literal(text.to_owned()),
                None => Self::Map(
                    fields
                        .iter()
                        .map(|(key, value)| (key.clone(), Self::from_json(value)))
                        .collect(),
                ),
            },
        }
    }

    /// Returns `None` if JSON cannot express a literal.
    pub(crate) fn to_json(&self) -> Option<Json> {
        match self {
            Self::Null => Some(Json::Null),
            Self::Literal(text) => serde_json::from_str(text).ok(),
            Self::Text(text) => Some(text.as_str().into()),
            Self::List(items) => items.iter().map(Self::to_json).collect(),
            Self::Map(map) => map
                .iter()
                .map(|(key, value)| Some((key, value.to_json()?)))
                .collect(),
        }
    }

    pub(crate) const fn as_map(&self) -> Option<&Map> {
        match self {
            Self::Map(map) => Some(map),
            _ => None,
        }
    }

    /// Whether the values are equal, treating Palette's password mask as equal to any value.
    pub(crate) fn equals_ignoring_masks(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Text(text), _) | (_, Self::Text(text)) if text == MASK => true,
            (Self::Text(a), Self::Text(b)) => a == b || is_same_masked_text(a, b),
            (Self::Literal(a), Self::Literal(b)) => a == b || number::is_same_number(a, b),
            (Self::List(a), Self::List(b)) => {
                a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.equals_ignoring_masks(b))
            }
            (Self::Map(a), Self::Map(b)) => {
                a.keys().eq(b.keys())
                    && a.values()
                        .zip(b.values())
                        .all(|(a, b)| a.equals_ignoring_masks(b))
            }
            _ => self == other,
        }
    }

    /// Returns YAML on one line. Stored hashes depend on this text.
    pub(crate) fn to_flow_yaml(&self) -> String {
        self.to_flow_yaml_with(quote_if_needed)
    }

    pub(crate) fn to_flow_yaml_with(&self, quote: fn(&str) -> String) -> String {
        let format = |value: &Self| value.to_flow_yaml_with(quote);
        match self {
            Self::Null => "null".to_owned(),
            Self::Literal(text) => text.clone(),
            Self::Text(text) => quote(text),
            Self::List(items) => {
                format!(
                    "[{}]",
                    items.iter().map(format).collect::<Vec<_>>().join(", ")
                )
            }
            Self::Map(map) => {
                let entries = map
                    .iter()
                    .map(|(key, value)| format!("{}: {}", quote(key), format(value)));
                format!("{{{}}}", entries.collect::<Vec<_>>().join(", "))
            }
        }
    }
}

pub(crate) fn needs_escape(character: char) -> bool {
    character.is_control()
        || matches!(
            character,
            '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}'
        )
}

/// Quotes a string unless every YAML parser reads it as a string.
pub(crate) fn quote_if_needed(text: &str) -> String {
    let is_word = text.starts_with(|letter: char| letter.is_ascii_alphabetic() || letter == '/')
        && text
            .chars()
            .all(|letter| letter.is_ascii_alphanumeric() || "-_./".contains(letter));
    if is_word && matches!(Value::from_unquoted(text.to_owned()), Value::Text(_)) {
        return text.to_owned();
    }
    // Palette expands a macro before it parses the YAML, so the quotes in a macro must not be escaped.
    if text.contains(['"', '\\']) && !text.contains(needs_escape) {
        return format!("'{}'", text.replace('\'', "''"));
    }
    let escape = |letter: char| {
        if needs_escape(letter) {
            format!("\\u{:04x}", u32::from(letter))
        } else {
            letter.to_string()
        }
    };
    Json::from(text).to_string().chars().map(escape).collect()
}
