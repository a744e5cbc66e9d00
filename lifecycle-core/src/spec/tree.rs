//! Syntax tree of a document: values with their line and column.
//!
//! The engine does not parse document text. The driver or a language binding builds this tree, and methods such as
//! [`ClusterDocument::read`](super::ClusterDocument::read) use its positions to locate each mistake.

use core::fmt;

use crate::prelude::*;

/// A line and column in a source text.
#[data(exhaustive, Copy, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    /// Line number, starting at 1.
    pub line: u32,
    /// Column number in characters, starting at 1.
    pub column: u32,
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.line, self.column)
    }
}

/// A value in a document, with its position in the source text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// Position at which the value starts. `None` if the value was not parsed from text.
    pub position: Option<Position>,
    /// The parsed value.
    pub value: Value,
}

/// A YAML or JSON value in a document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// A null value, such as `tags:` with nothing after the colon.
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// An integer.
    Integer(i64),
    /// The source text of a number that is fractional or too large for an integer. No document field accepts such a
    /// number.
    Number(String),
    /// A string.
    String(String),
    /// A list of values.
    List(Vec<Node>),
    /// A mapping, with its entries in source order.
    Map(Vec<Entry>),
}

/// One `key: value` entry of a [`Value::Map`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The entry's key.
    pub key: String,
    /// Position at which the key starts, if known.
    pub key_position: Option<Position>,
    /// The entry's value.
    pub value: Node,
}

impl Value {
    /// Returns the name of the value's type for error messages, such as `a string` or `a list`.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Null => "null",
            Self::Bool(_) => "a boolean",
            Self::Integer(_) => "an integer",
            Self::Number(_) => "a decimal or out-of-range number",
            Self::String(_) => "a string",
            Self::List(_) => "a list",
            Self::Map(_) => "a mapping",
        }
    }

    fn is_container(&self) -> bool {
        matches!(self, Self::List(_) | Self::Map(_))
    }
}

impl Node {
    /// Accepts `1.0` too, as the documents' JSON Schemas do.
    pub(super) fn to_integer(&self) -> Option<i64> {
        match &self.value {
            Value::Integer(integer) => Some(*integer),
            Value::Number(text) => text.strip_suffix(".0")?.parse().ok(),
            _ => None,
        }
    }

    /// Creates a node that has no source position.
    #[must_use]
    pub fn new(value: Value) -> Self {
        Self {
            position: None,
            value,
        }
    }

    /// Builds a tree from a JSON value. The nodes have no source positions.
    #[must_use]
    pub fn from_json(json: &serde_json::Value) -> Self {
        use serde_json::Value as Json;
        Self::new(match json {
            Json::Null => Value::Null,
            Json::Bool(b) => Value::Bool(*b),
            Json::Number(n) => n
                .as_i64()
                .map_or_else(|| Value::Number(n.to_string()), Value::Integer),
            Json::String(s) => Value::String(s.clone()),
            Json::Array(items) => Value::List(items.iter().map(Self::from_json).collect()),
            Json::Object(fields) => Value::Map(
                fields
                    .iter()
                    .map(|(key, value)| Entry {
                        key: key.clone(),
                        key_position: None,
                        value: Self::from_json(value),
                    })
                    .collect(),
            ),
        })
    }

    /// Converts the tree to a JSON value, for example to validate it against a JSON Schema.
    #[must_use]
    pub fn to_json(&self) -> serde_json::Value {
        use serde_json::Value as Json;
        match &self.value {
            Value::Null => Json::Null,
            Value::Bool(b) => Json::Bool(*b),
            Value::Integer(n) => Json::from(*n),
            Value::Number(text) => {
                serde_json::from_str(text).unwrap_or_else(|_| Json::String(text.clone()))
            }
            Value::String(s) => Json::String(s.clone()),
            Value::List(items) => Json::Array(items.iter().map(Self::to_json).collect()),
            Value::Map(entries) => Json::Object(
                entries
                    .iter()
                    .map(|e| (e.key.clone(), e.value.to_json()))
                    .collect(),
            ),
        }
    }
}

/// Writes the entries of a mapping in their order.
impl serde::Serialize for Node {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.value {
            Value::List(items) => serializer.collect_seq(items),
            Value::Map(entries) => {
                serializer.collect_map(entries.iter().map(|entry| (&entry.key, &entry.value)))
            }
            _ => self.to_json().serialize(serializer),
        }
    }
}

/// Index of the source positions in a document, keyed by JSON pointer (such as `/control_plane/size`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Positions {
    of_values: BTreeMap<String, Position>,
    of_empty_keys: BTreeMap<String, Position>,
}

impl Positions {
    /// Indexes every value in the tree. A scalar is located at its value, and a list or mapping at its key.
    #[must_use]
    pub fn of(root: &Node) -> Self {
        let mut positions = Self::default();
        positions.collect_positions(root, root.position, &mut String::new());
        positions
    }

    fn collect_positions(&mut self, node: &Node, position: Option<Position>, path: &mut String) {
        if let Some(position) = position {
            self.of_values.insert(path.clone(), position);
        }

        let length = path.len();
        match &node.value {
            Value::List(items) => {
                for (index, item) in items.iter().enumerate() {
                    push_pointer_token(path, &index.to_string());
                    self.collect_positions(item, item.position, path);
                    path.truncate(length);
                }
            }
            Value::Map(entries) => {
                for entry in entries {
                    push_pointer_token(path, super::canonical_name(path, &entry.key));
                    if let (Value::Null, Some(position)) = (&entry.value.value, entry.key_position)
                    {
                        self.of_empty_keys.insert(path.clone(), position);
                    }
                    let position = if entry.value.value.is_container() {
                        entry.key_position
                    } else {
                        entry.value.position
                    };
                    self.collect_positions(&entry.value, position, path);
                    path.truncate(length);
                }
            }
            _ => {}
        }
    }

    /// Returns the pointer and the position of each key that the text writes without a value.
    #[doc(hidden)]
    pub fn empty_keys(&self) -> impl Iterator<Item = (&str, Position)> {
        let keys = self.of_empty_keys.iter();
        keys.map(|(pointer, position)| (&**pointer, *position))
    }

    /// Forgets the empty keys that `values` have too. There, null is a program's way to omit a field.
    #[doc(hidden)]
    pub fn forget_empty_keys_of(&mut self, values: &serde_json::Value) {
        self.of_empty_keys
            .retain(|pointer, _| values.pointer(pointer).is_none());
    }

    /// Returns the position of the value at `pointer`. If the document omits that value, returns the position of its
    /// nearest parent.
    #[must_use]
    pub fn locate(&self, pointer: &str) -> Option<Position> {
        let mut pointer = pointer;
        loop {
            if let Some(position) = self.of_values.get(pointer) {
                return Some(*position);
            }
            pointer = &pointer[..pointer.rfind('/')?];
        }
    }
}

/// Appends one reference token to a JSON pointer (RFC 6901).
pub(crate) fn push_pointer_token(pointer: &mut String, token: &str) {
    pointer.push('/');
    for c in token.chars() {
        match c {
            '~' => pointer.push_str("~0"),
            '/' => pointer.push_str("~1"),
            c => pointer.push(c),
        }
    }
}
