//! Field-by-field document parser that reports all mistakes in one pass.

use core::fmt;

pub(crate) use call_definitions::{New, Read};
use serde::Serialize;
use untrusted_text::without_value;

use super::terraform_fields::equivalent_path;
use crate::model::sanitize_for_display;
use crate::prelude::*;

use super::tree::{Entry, Node, Position, Value, push_pointer_token};
use crate::{Code, Finding};

/// A value, usually a finding, together with the line and column that it refers to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Located<T> {
    /// Line and column in the source text. `None` if the document was not parsed from text.
    pub position: Option<Position>,
    /// The value, usually a finding, that refers to `position` in the document.
    pub item: T,
}

impl fmt::Display for Located<Finding> {
    /// Formats the finding as `12:5: E_UNKNOWN_FIELD: message (hint)`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(position) = self.position {
            write!(f, "{position}: ")?;
        }
        write!(f, "{}: {}", self.item.code, self.item.message)?;
        if !self.item.hint.is_empty() {
            write!(f, " ({})", self.item.hint)?;
        }
        Ok(())
    }
}

/// A type that can be parsed from a document. `None` means that a finding was recorded.
pub(crate) trait Read: Sized {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self>;
}

/// A function that parses one value.
pub(crate) type ReadFn<T> = fn(&Node, &str, &mut Reader) -> Option<T>;

/// Collects the findings of one document.
#[derive(Default)]
pub(crate) struct Reader {
    pub(crate) findings: Vec<Located<Finding>>,
}

impl Reader {
    pub(crate) fn report(
        &mut self,
        position: Option<Position>,
        code: Code,
        path: &str,
        message: String,
        hint: impl Into<String>,
    ) {
        let item = Finding::new(code, path, message).hint(hint);
        self.findings.push(Located { position, item });
    }

    /// Reports a type mismatch. The message omits the value, which may be a misplaced secret.
    pub(crate) fn report_wrong_type<T>(
        &mut self,
        node: &Node,
        path: &str,
        expected: &str,
    ) -> Option<T> {
        let hint = match &node.value {
            // YAML reads 1.30 as 1.3. A decimal number here is a version, not a secret, so it is safe to print.
            Value::Number(number) if expected.starts_with("a string") => {
                format!(
                    "put the value in quotes: \"{}\"",
                    sanitize_for_display(number)
                )
            }
            Value::Integer(_) | Value::Bool(_) if expected.starts_with("a string") => {
                "put the value in quotes".to_string()
            }
            Value::String(text)
                if expected == "an integer" && text.trim().parse::<i64>().is_ok() =>
            {
                format!("remove the quotes around {}", sanitize_for_display(text))
            }
            Value::String(text) if expected == "true or false" => {
                match text.to_lowercase().as_str() {
                    "yes" | "on" | "y" | "true" => "use `true`, without quotes".to_string(),
                    "no" | "off" | "n" | "false" => "use `false`, without quotes".to_string(),
                    _ => String::new(),
                }
            }
            _ => String::new(),
        };

        let name = field_name_from_path(path);
        let kind = node.value.kind();
        let message = format!("{name} must be {expected}, found {kind}");
        self.report(node.position, Code::Type, path, message, hint);
        None
    }

    /// Reports an invalid value. The message is the field name followed by `what`.
    pub(crate) fn report_invalid_value<T>(
        &mut self,
        node: &Node,
        path: &str,
        what: &str,
        hint: &str,
    ) -> Option<T> {
        let message = format!("{} {what}", field_name_from_path(path));
        self.report(node.position, Code::Invalid, path, message, hint);
        None
    }

    /// Starts parsing a mapping.
    pub(crate) fn fields<'n, 'r>(
        &'r mut self,
        node: &'n Node,
        path: &str,
    ) -> Option<Fields<'n, 'r>> {
        match &node.value {
            Value::Map(entries) => Some(Fields {
                reader: self,
                node,
                entries,
                path: path.to_string(),
                known: Vec::new(),
                missing: Vec::new(),
                refused: Vec::new(),
            }),
            _ => self.report_wrong_type(node, path, "a mapping"),
        }
    }

    /// Parses a string that must be one of `words`.
    pub(crate) fn one_of<T: Clone>(
        &mut self,
        node: &Node,
        path: &str,
        words: &[(&str, T)],
    ) -> Option<T> {
        let names: Vec<&str> = words.iter().map(|(name, _)| *name).collect();
        let Value::String(text) = &node.value else {
            return self.report_wrong_type(node, path, &format!("one of {}", names.join(", ")));
        };
        if let Some((_, value)) = words.iter().find(|(name, _)| name == text) {
            return Some(value.clone());
        }
        let hint = closest_known_name(text, &names).map(|near| format!("did you mean `{near}`?"));
        let what = format!("must be one of {}", names.join(", "));
        self.report_invalid_value(node, path, &what, &hint.unwrap_or_default())
    }
}

/// Parser for the fields of one mapping. Any field that the caller never requests is reported as unknown.
pub(crate) struct Fields<'n, 'r> {
    pub(crate) reader: &'r mut Reader,
    node: &'n Node,
    entries: &'n [Entry],
    path: String,
    known: Vec<&'static str>,
    missing: Vec<&'static str>,
    refused: Vec<&'static str>,
}

impl<'n> Fields<'n, '_> {
    /// Returns the first entry with this name.
    fn find_entry(&self, name: &str) -> Option<&'n Entry> {
        let mut entries = self.entries.iter();
        entries.find(|e| super::canonical_name(&self.path, &e.key) == name)
    }

    /// Returns whether the field is present and not null.
    pub(crate) fn has_field(&self, name: &str) -> bool {
        self.non_null_value(name).is_some()
    }

    /// Returns whether the key is present without a value.
    pub(crate) fn is_null(&self, name: &str) -> bool {
        self.find_entry(name).is_some() && !self.has_field(name)
    }

    /// Returns whether the field's value is the string `word`.
    pub(crate) fn has_value(&self, name: &str, word: &str) -> bool {
        matches!(self.non_null_value(name), Some(Value::String(text)) if text == word)
    }

    fn non_null_value(&self, name: &str) -> Option<&'n Value> {
        let value = &self.find_entry(name)?.value.value;
        Some(value).filter(|value| **value != Value::Null)
    }

    /// Marks the field as required.
    pub(crate) fn mark_required(&mut self, name: &'static str) {
        if !self.has_field(name) {
            self.missing.push(name);
        }
    }

    /// Reports a finding about the whole mapping. The message is prefixed with the mapping's name.
    pub(crate) fn report(&mut self, code: Code, message: &str, hint: &str) {
        let message = format!("{} {message}", field_name_from_path(&self.path));
        let position = self.node.position;
        self.reader
            .report(position, code, &self.path, message, hint);
    }

    /// Parses a required field.
    pub(crate) fn required<T>(&mut self, name: &'static str, read: ReadFn<T>) -> Option<T> {
        self.mark_required(name);
        self.optional(name, read)
    }

    /// Parses a field that may be missing or null.
    pub(crate) fn optional<T>(&mut self, name: &'static str, read: ReadFn<T>) -> Option<T> {
        self.known.push(name);
        let entry = self.find_entry(name)?;
        if entry.value.value == Value::Null {
            return None;
        }
        read(&entry.value, &self.path_of(name), self.reader)
    }

    /// Rejects a field with a specific message instead of reporting it as unknown.
    pub(crate) fn reject_field(&mut self, name: &'static str, message: &str, hint: &str) {
        self.refused.push(name);
        if let Some(entry) = self.entries.iter().find(|e| e.key == name) {
            let path = self.path_of(name);
            let message = message.to_owned();
            let position = entry.key_position;
            self.reader
                .report(position, Code::UnknownField, &path, message, hint);
        }
    }

    /// Rejects MAAS and Palette URLs and API keys, which belong in environment variables.
    pub(crate) fn refuse_secrets(&mut self) {
        for name in [
            "maas_api_key",
            "maas_url",
            "maas_endpoint",
            "palette_api_key",
            "palette_url",
            "api_key",
        ] {
            let message = format!("`{name}` is not allowed in a document");
            let hint = "remove it, and set MAAS_URL, MAAS_API_KEY, PALETTE_URL and PALETTE_API_KEY in the environment";
            self.reject_field(name, &message, hint);
        }
    }

    fn path_of(&self, name: &str) -> String {
        let mut path = self.path.clone();
        push_pointer_token(&mut path, name);
        path
    }

    /// Reports duplicate, unknown and missing fields. A missing field is not reported if an unknown field looks like a
    /// misspelling of it.
    pub(crate) fn finish(mut self) {
        let mut seen = BTreeSet::new();
        for entry in self.entries {
            let name = super::canonical_name(&self.path, &entry.key);
            let is_duplicate = !seen.insert(name);
            let name = &*without_value(name);
            let path = self.path_of(name);

            let (code, message, hint) = if is_duplicate {
                let message = format!("duplicate field {}", quote_for_message(name));
                (
                    Code::DuplicateField,
                    message,
                    "remove one of the two".to_owned(),
                )
            } else if self.path.is_empty() && name == super::SOURCE_FILE_FIELD {
                continue;
            } else if !self.known.contains(&name) && !self.refused.contains(&name) {
                let near = equivalent_path(name, &self.known)
                    .or_else(|| closest_known_name(name, &self.known));
                let hint = match near {
                    _ if name.contains(':') => "add a space after the colon".to_owned(),
                    Some(near) => format!("did you mean `{near}`?"),
                    None => format!("use one of these fields: {}", self.known.join(", ")),
                };
                let meant = near.and_then(|path| path.split('.').next());
                self.missing.retain(|missing| meant != Some(*missing));
                let message = format!("unknown field {}", quote_for_message(name));
                (Code::UnknownField, message, hint)
            } else {
                continue;
            };

            self.reader
                .report(entry.key_position, code, &path, message, hint);
        }

        for name in &self.missing {
            let (position, message, hint) = match self.find_entry(name) {
                Some(empty) => {
                    let message = format!("`{name}` has no value");
                    let hint = format!("add a value after `{name}:`");
                    (empty.key_position, message, hint)
                }
                None => {
                    let message = format!("`{name}` is required");
                    let hint = format!("add `{name}:`");
                    (self.node.position, message, hint)
                }
            };
            let path = self.path_of(name);
            self.reader
                .report(position, Code::Required, &path, message, hint);
        }
    }
}

impl Read for bool {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        match node.value {
            Value::Bool(b) => Some(b),
            _ => reader.report_wrong_type(node, path, "true or false"),
        }
    }
}

impl Read for String {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        match &node.value {
            Value::String(s) => Some(s.clone()),
            _ => reader.report_wrong_type(node, path, "a string"),
        }
    }
}

macro_rules! read_integer {
    ($($type:ty),*) => {$(
        impl Read for $type {
            fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
                let Some(n) = node.to_integer() else {
                    return reader.report_wrong_type(node, path, "an integer");
                };
                match Self::try_from(n) {
                    Ok(n) => Some(n),
                    Err(_) => reader.report_invalid_value(node, path, &format!("must be between {} and {}", Self::MIN, Self::MAX), ""),
                }
            }
        }
    )*};
}
read_integer!(u8, u32, i32);

impl<T: Read> Read for Vec<T> {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        read_list(node, path, reader, T::read)
    }
}

/// Parses every element of a list with `read`, continuing after errors.
pub(crate) fn read_list<T>(
    node: &Node,
    path: &str,
    reader: &mut Reader,
    read: ReadFn<T>,
) -> Option<Vec<T>> {
    let Value::List(items) = &node.value else {
        return reader.report_wrong_type(node, path, "a list");
    };
    let items = items.iter().enumerate();
    let read: Vec<Option<T>> = items
        .map(|(i, item)| read(item, &format!("{path}/{i}"), reader))
        .collect();
    read.into_iter().collect()
}

impl<T: Read> Read for BTreeMap<String, T> {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        let Value::Map(entries) = &node.value else {
            return reader.report_wrong_type(node, path, "a mapping");
        };

        let mut map = Self::new();
        let before = reader.findings.len();
        for entry in entries {
            let mut path = path.to_string();
            match entry.value.value {
                Value::Null => push_pointer_token(&mut path, &without_value(&entry.key)),
                _ => push_pointer_token(&mut path, &entry.key),
            }
            if let Some(value) = T::read(&entry.value, &path, reader)
                && map.insert(entry.key.clone(), value).is_some()
            {
                reader.report(
                    entry.key_position,
                    Code::DuplicateField,
                    &path,
                    format!(
                        "duplicate key {}",
                        quote_for_message(&without_value(&entry.key))
                    ),
                    "remove one of the two",
                );
            }
        }

        (reader.findings.len() == before).then_some(map)
    }
}

/// Returns a field's name for messages: the last part of its path, with the index for a list element.
pub(crate) fn field_name_from_path(path: &str) -> String {
    let tokens: Vec<&str> = path.split('/').skip(1).collect();
    match tokens.as_slice() {
        [] => "the document".to_string(),
        [.., list, index] if index.bytes().all(|b| b.is_ascii_digit()) => {
            format!("`{list}[{index}]`")
        }
        [.., name] => format!("`{}`", name.replace("~1", "/").replace("~0", "~")),
    }
}

/// Parses a string with `FromStr`.
pub(super) fn read_from_str<T: core::str::FromStr>(
    node: &Node,
    path: &str,
    reader: &mut Reader,
    what: &str,
    hint: &str,
) -> Option<T> {
    let value = String::read(node, path, reader)?.parse().ok();
    value.or_else(|| reader.report_invalid_value(node, path, &format!("is not {what}"), hint))
}

/// Quotes a name from the document, truncated and without control characters.
fn quote_for_message(name: &str) -> String {
    format!("`{}`", sanitize_for_display(name))
}

/// Returns the known name that is closest to a misspelled `name`.
pub(crate) fn closest_known_name<'a>(name: &str, known: &[&'a str]) -> Option<&'a str> {
    let name: String = name.chars().take(64).collect();
    let allowed = (name.chars().count() / 3).max(1);
    known
        .iter()
        .map(|known| {
            (
                untrusted_text::spelling::edit_distance(&name, known),
                *known,
            )
        })
        .filter(|(d, _)| *d <= allowed)
        .min()
        .map(|(_, k)| k)
}
