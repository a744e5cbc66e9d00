//! A JSON tree that borrows its names and strings. A `Value` allocates each of them, which costs more than parsing.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fmt;

use serde::de::{MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Number, Value};

/// The fields of an object. Each name occurs once.
pub(crate) type Fields<'a> = Vec<(Cow<'a, str>, JsonTree<'a>)>;

/// A JSON value. Like a `Value`, it is parsed with sorted fields, and keeps the last of a repeated field.
#[derive(Clone, PartialEq)]
pub enum JsonTree<'a> {
    /// `null`.
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// A number.
    Number(Number),
    /// A string.
    Text(Cow<'a, str>),
    /// An array.
    List(Vec<Self>),
    /// An object.
    Object(Fields<'a>),
}

impl<'a> JsonTree<'a> {
    /// Returns a field, if this is an object that has it.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&Self> {
        let Self::Object(fields) = self else {
            return None;
        };
        let field = fields.iter().find(|(own, _)| own == name);
        field.map(|(_, value)| value)
    }

    pub(crate) fn get_mut(&mut self, name: &str) -> Option<&mut Self> {
        let Self::Object(fields) = self else {
            return None;
        };
        let field = fields.iter_mut().find(|(own, _)| own == name);
        field.map(|(_, value)| value)
    }

    /// Returns the string, if this is one.
    #[must_use]
    pub fn as_str(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            _ => None,
        }
    }

    /// Adds or replaces a field, if this is an object.
    pub fn insert(&mut self, name: &'a str, value: Self) {
        if let Self::Object(fields) = self {
            fields.push((name.into(), value));
            sort_fields(fields);
        }
    }

    /// Removes all other fields, if this is an object.
    pub fn retain(&mut self, names: &BTreeSet<String>) {
        if let Self::Object(fields) = self {
            fields.retain(|(name, _)| names.contains(&**name));
        }
    }

    /// Borrows from a `Value`.
    #[must_use]
    pub fn from_value(value: &'a Value) -> Self {
        match value {
            Value::Null => Self::Null,
            Value::Bool(flag) => Self::Bool(*flag),
            Value::Number(number) => Self::Number(number.clone()),
            Value::String(text) => Self::Text(text.into()),
            Value::Array(values) => Self::List(values.iter().map(Self::from_value).collect()),
            Value::Object(fields) => Self::Object(
                fields
                    .iter()
                    .map(|(name, value)| (name.into(), Self::from_value(value)))
                    .collect(),
            ),
        }
    }

    /// Returns a copy that borrows nothing.
    #[must_use]
    pub fn to_value(&self) -> Value {
        match self {
            Self::Null => Value::Null,
            Self::Bool(flag) => Value::Bool(*flag),
            Self::Number(number) => Value::Number(number.clone()),
            Self::Text(text) => Value::from(&**text),
            Self::List(values) => values.iter().map(Self::to_value).collect(),
            Self::Object(fields) => fields
                .iter()
                .map(|(name, value)| (&**name, value.to_value()))
                .collect(),
        }
    }
}

fn sort_fields(fields: &mut Fields<'_>) {
    if !fields.is_sorted_by(|(one, _), (next, _)| one < next) {
        fields.reverse();
        fields.sort_by(|(one, _), (other, _)| one.cmp(other));
        fields.dedup_by(|(one, _), (other, _)| one == other);
    }
}

impl Serialize for JsonTree<'_> {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Null => out.serialize_unit(),
            Self::Bool(flag) => flag.serialize(out),
            Self::Number(number) => number.serialize(out),
            Self::Text(text) => text.serialize(out),
            Self::List(values) => values.serialize(out),
            Self::Object(fields) => {
                out.collect_map(fields.iter().map(|field| (&field.0, &field.1)))
            }
        }
    }
}

impl<'a> Deserialize<'a> for JsonTree<'a> {
    fn deserialize<D: Deserializer<'a>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_any(TreeVisitor)
    }
}

/// serde borrows a `Cow` only in a field.
#[derive(Deserialize)]
struct FieldName<'a>(#[serde(borrow)] Cow<'a, str>);

struct TreeVisitor;

impl<'a> Visitor<'a> for TreeVisitor {
    type Value = JsonTree<'a>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Self::Value, E> {
        Ok(JsonTree::Null)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Self::Value, E> {
        Ok(JsonTree::Bool(flag))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Self::Value, E> {
        Ok(JsonTree::Number(number.into()))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Self::Value, E> {
        Ok(JsonTree::Number(number.into()))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Self::Value, E> {
        Ok(Number::from_f64(number).map_or(JsonTree::Null, JsonTree::Number))
    }

    fn visit_borrowed_str<E>(self, text: &'a str) -> Result<Self::Value, E> {
        Ok(JsonTree::Text(text.into()))
    }

    fn visit_str<E>(self, text: &str) -> Result<Self::Value, E> {
        Ok(JsonTree::Text(text.to_owned().into()))
    }

    fn visit_seq<A: SeqAccess<'a>>(self, mut list: A) -> Result<Self::Value, A::Error> {
        let mut values = Vec::new();
        while let Some(value) = list.next_element()? {
            values.push(value);
        }
        Ok(JsonTree::List(values))
    }

    fn visit_map<A: MapAccess<'a>>(self, mut object: A) -> Result<Self::Value, A::Error> {
        /// Most objects of an API fit, so that few vectors grow.
        const USUAL_FIELDS: usize = 16;
        let mut fields = Vec::with_capacity(USUAL_FIELDS);
        while let Some((FieldName(name), value)) = object.next_entry()? {
            fields.push((name, value));
        }
        sort_fields(&mut fields);
        Ok(JsonTree::Object(fields))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tree_is_printed_like_a_value() {
        let text = r#"{"z": [1, -2, 2.50, 1e3, 18446744073709551615, null, true, {}, []],
            "a\"\u00e9": "line\nbreak", "twice": 1, "b": {"y": "", "x": "\u001b"}, "twice": 2}"#;
        let value: Value = text.parse().expect("it is JSON");
        let tree: JsonTree<'_> = serde_json::from_str(text).expect("it is JSON");

        let printed = serde_json::to_string_pretty(&tree).expect("it has only JSON");
        assert_eq!(printed, format!("{value:#}"));
        assert_eq!(tree.to_value(), value);
        assert!(JsonTree::from_value(&value) == tree);
    }

    #[test]
    fn inserted_field_replaces_its_namesake_and_keeps_the_order() {
        let mut tree: JsonTree<'_> = serde_json::from_str(r#"{"a": 1, "c": 3}"#).expect("JSON");
        tree.insert("b", JsonTree::Null);
        tree.insert("a", JsonTree::Bool(true));
        let printed = serde_json::to_string(&tree).expect("it has only JSON");
        assert_eq!(printed, r#"{"a":true,"b":null,"c":3}"#);
    }
}
