//! Normalizes JSON responses for the language bindings, using the type metadata.
//!
//! The output equals what serde would produce from the typed value, so callers only need a JSON parser:
//!
//! - Every field is present, under the name that all languages use.
//! - `null` in a required field becomes an empty value.
//! - Integers have no fraction, and enum values use their display label.
//! - In list elements, long fields come last, so that reading a name does not scan a whole machine.

use std::{fmt, marker::PhantomData};

use serde::{
    Deserialize, Deserializer,
    de::{self, DeserializeSeed, IgnoredAny, MapAccess, SeqAccess, Unexpected, Visitor},
};
use serde_json::{Value, value::RawValue};

use super::{
    model::{BorrowedName, single_field_object},
    schema::{Choices, Type},
};
use crate::{Error, lenient, redact::MASK};

/// Go's zero time, which stands for an unset timestamp.
pub(crate) const UNSET_TIME: &str = "0001-01-01T00:00:00";

/// Converts a float without a fraction, so that `700000.0` is written as `700000`. Floats are exact only up to 2^53.
pub(super) fn to_integer(value: f64) -> Option<i64> {
    (value.fract() == 0.0 && value.abs() < 9.0e15).then_some(value as i64)
}

/// Normalizes a JSON response according to its type.
///
/// Secret fields are masked. If the whole response is a secret, it stays in plain text and the language binding wraps
/// it.
///
/// # Errors
/// [`Decode`](crate::ErrorKind::Decode), with the path of the invalid value.
pub fn normal(kind: &Type, text: &[u8]) -> Result<String, Error> {
    let kind = match kind {
        Type::Secret => &Type::Text,
        Type::Secrets => &Type::Json,
        kind => kind,
    };
    normalize_json(kind, text, FieldOrder::AsReceived).map_err(|error| {
        lenient::body_decode_error(
            text,
            Normalizer {
                kind,
                out: &mut Vec::new(),
                field_order: FieldOrder::AsReceived,
            },
            error,
        )
    })
}

/// Like [`normal()`], for element `index` of the list at `path` in the response.
///
/// # Errors
/// [`Decode`](crate::ErrorKind::Decode), with the element's path.
pub fn normal_element(
    kind: &Type,
    path: &str,
    index: usize,
    text: &[u8],
) -> Result<Box<str>, Error> {
    // Copy to an exact-size allocation. Shrinking the buffer of thousands of elements would fragment the heap.
    normalize_json(kind, text, FieldOrder::ObjectListsLast)
        .map(|element| element.as_str().into())
        .map_err(|error| {
            let seed = Normalizer {
                kind,
                out: &mut Vec::new(),
                field_order: FieldOrder::ObjectListsLast,
            };
            lenient::element_decode_error(path, index, text, seed, error)
        })
}

/// The order in which an object's fields are written.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FieldOrder {
    AsReceived,
    /// Lists of objects follow the other fields.
    ObjectListsLast,
}

fn normalize_json(
    kind: &Type,
    text: &[u8],
    field_order: FieldOrder,
) -> Result<String, serde_json::Error> {
    let mut out = Vec::with_capacity(text.len() + text.len() / 4);
    let mut deserializer = serde_json::Deserializer::from_str(lenient::validate_utf8(text)?);
    Normalizer {
        kind,
        out: &mut out,
        field_order,
    }
    .deserialize(&mut deserializer)?;
    deserializer.end()?;
    String::from_utf8(out).map_err(|_| de::Error::custom("invalid UTF-8"))
}

/// Returns the part of a JSON text at a path such as `a/b/c`, or `None` if the path does not exist.
///
/// # Errors
/// [`Decode`](crate::ErrorKind::Decode) if the text is not JSON.
pub fn part<'a>(text: &'a [u8], path: &str) -> Result<Option<&'a [u8]>, Error> {
    let mut found = text;
    for name in path.split('/').filter(|name| !name.is_empty()) {
        if found.trim_ascii() == b"null" {
            return Ok(None);
        }
        let mut value: Option<&RawValue> = None;
        let mut deserializer = serde_json::Deserializer::from_slice(found);
        let searched = deserializer.deserialize_map(FieldFinder {
            name,
            found: &mut value,
        });
        match (value, searched) {
            (Some(value), _) => found = value.get().as_bytes(),
            (None, Ok(())) => return Ok(None),
            (None, Err(error)) => {
                return Err(lenient::body_decode_error(
                    text,
                    PhantomData::<IgnoredAny>,
                    error,
                ));
            }
        }
    }
    Ok(Some(found))
}

/// Finds one field, without parsing the rest of the object.
struct FieldFinder<'a, 'de> {
    name: &'a str,
    found: &'a mut Option<&'de RawValue>,
}

impl<'de> Visitor<'de> for FieldFinder<'_, 'de> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        while let Some(BorrowedName(name)) = map.next_key()? {
            if name == self.name {
                *self.found = Some(map.next_value()?);
                return Ok(());
            }
            map.next_value::<IgnoredAny>()?;
        }
        Ok(())
    }
}

/// Writes one value in normalized form. Deserializing returns whether the value was present.
struct Normalizer<'a> {
    kind: &'a Type,
    out: &'a mut Vec<u8>,
    /// Does not apply to nested objects.
    field_order: FieldOrder,
}

impl<'a> Normalizer<'a> {
    /// Creates a normalizer for a nested value.
    fn for_nested_value(kind: &'a Type, out: &'a mut Vec<u8>) -> Self {
        Self {
            kind,
            out,
            field_order: FieldOrder::AsReceived,
        }
    }

    fn write_value<T: serde::Serialize + ?Sized, E: de::Error>(self, value: &T) -> Result<bool, E> {
        serde_json::to_writer(self.out, value).map_err(E::custom)?;
        Ok(true)
    }

    /// Writes the default value, and returns `false` because the value was absent.
    fn write_default<E>(self) -> Result<bool, E> {
        defaults(self.kind, self.out);
        Ok(false)
    }

    fn write_integer<E: de::Error>(self, value: i128) -> Result<bool, E> {
        match self.kind.required().0 {
            Type::Count if value < 0 => Err(E::custom(format!("{value} is out of range"))),
            Type::Integer | Type::Count | Type::Number | Type::Duration | Type::Json => {
                // Formatting 128 bits is much slower.
                match i64::try_from(value) {
                    Ok(value) => self.write_value(&value),
                    Err(_) => self.write_value(&value),
                }
            }
            Type::Choice(choices) => self.write_enum_label(choices(), value),
            Type::Text => Err(E::invalid_type(Unexpected::Other("number"), &"text")),
            _ => Err(E::custom(format!(
                "expected {}, found the number {value}",
                self.kind.describe()
            ))),
        }
    }

    fn write_enum_label<E: de::Error>(self, choices: &Choices, number: i128) -> Result<bool, E> {
        match i64::try_from(number)
            .ok()
            .and_then(|number| choices.numbered(number))
        {
            Some(choice) => self.write_value(choice.label),
            None => self.write_value(&number),
        }
    }
}

impl<'de> DeserializeSeed<'de> for Normalizer<'_> {
    type Value = bool;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<bool, D::Error> {
        // The `type` field selects the record, and can be anywhere in the object.
        if let Type::OneOf(records) = self.kind.required().0 {
            let value = Value::deserialize(from)?;
            let tag = value["type"].as_str().unwrap_or_default();
            let found = records.iter().find(|(name, _)| *name == tag);
            return match found.or(records.last()) {
                Some((_, record)) if !value.is_null() => Normalizer {
                    kind: &Type::Record(*record),
                    ..self
                }
                .deserialize(value)
                .map_err(de::Error::custom),
                _ => self.write_default(),
            };
        }
        from.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Normalizer<'_> {
    type Value = bool;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind.describe())
    }

    fn visit_unit<E>(self) -> Result<bool, E> {
        self.write_default()
    }

    fn visit_bool<E: de::Error>(self, value: bool) -> Result<bool, E> {
        match self.kind.required().0 {
            Type::Boolean | Type::Json => self.write_value(&value),
            _ => Err(E::invalid_type(Unexpected::Bool(value), &self)),
        }
    }

    fn visit_i64<E: de::Error>(self, value: i64) -> Result<bool, E> {
        self.write_integer(value.into())
    }

    fn visit_u64<E: de::Error>(self, value: u64) -> Result<bool, E> {
        self.write_integer(value.into())
    }

    fn visit_f64<E: de::Error>(self, value: f64) -> Result<bool, E> {
        match (self.kind.required().0, to_integer(value)) {
            (_, Some(whole)) => self.write_integer(whole.into()),
            (Type::Json | Type::Number | Type::Duration, None) => self.write_value(&value),
            _ => Err(E::invalid_value(Unexpected::Float(value), &self)),
        }
    }

    /// A borrowed string had no escapes in the response, so it needs none in the output.
    fn visit_borrowed_str<E: de::Error>(self, text: &'de str) -> Result<bool, E> {
        match self.kind.required().0 {
            Type::Text | Type::Key | Type::Json | Type::Bytes | Type::CommaList => {
                self.out.push(b'"');
                self.out.extend_from_slice(text.as_bytes());
                self.out.push(b'"');
                Ok(true)
            }
            _ => self.visit_str(text),
        }
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<bool, E> {
        let (kind, optional) = self.kind.required();
        match kind {
            Type::Secret if optional || !text.is_empty() => self.write_value(MASK),
            Type::Time if optional && (text.is_empty() || text.starts_with(UNSET_TIME)) => {
                self.write_value(&())
            }
            Type::Time => match lenient::time(text) {
                Some(time) => self.write_value(&time),
                None => Err(E::invalid_value(Unexpected::Str(text), &"a timestamp")),
            },
            Type::Text | Type::Key | Type::Json | Type::Bytes | Type::Secret | Type::CommaList => {
                self.write_value(text)
            }
            Type::Choice(choices) => {
                let choices = choices();
                let numbered = choices.values.iter().any(|choice| choice.number.is_some());
                let found = match choices.values.iter().find(|choice| choice.name == text) {
                    None if numbered => choices.find(text),
                    exact => exact,
                };
                match found {
                    Some(choice) => self.write_value(choice.label),
                    None if numbered => {
                        Err(E::invalid_value(Unexpected::Str(text), &"a known name"))
                    }
                    None => self.write_value(text),
                }
            }
            Type::Integer | Type::Count | Type::Number if text.is_empty() => self.write_default(),
            Type::Number => match text.parse::<f64>() {
                Ok(number) => self.visit_f64(number),
                Err(_) => Err(E::invalid_value(Unexpected::Str(text), &self)),
            },
            Type::Integer | Type::Count => match text.parse::<i128>() {
                Ok(number) => self.write_integer(number),
                Err(_) => Err(E::invalid_value(Unexpected::Str(text), &self)),
            },
            Type::Record(record) => match record().text {
                Some(field) => self
                    .deserialize(single_field_object(field, text))
                    .map_err(E::custom),
                None => Err(E::invalid_type(Unexpected::Str(text), &self)),
            },
            Type::Map(_) if text.is_empty() => {
                self.out.extend_from_slice(b"{}");
                Ok(true)
            }
            _ => Err(E::invalid_type(Unexpected::Str(text), &self)),
        }
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<bool, A::Error> {
        let element = match self.kind.required().0 {
            Type::Json => &Type::Json,
            Type::List(inner) | Type::Elements(inner) | Type::Pages(inner) => inner,
            _ => return Err(de::Error::invalid_type(Unexpected::Seq, &self)),
        };
        let out = self.out;
        out.push(b'[');
        let start = out.len();
        loop {
            let before = out.len();
            if before > start {
                out.push(b',');
            }
            let written = list.next_element_seed(Normalizer::for_nested_value(element, out))?;
            // Skip `null` elements in a typed list.
            let is_kept =
                written.is_some_and(|has_value| has_value || matches!(element, Type::Json));
            if !is_kept {
                out.truncate(before);
            }
            if written.is_none() {
                break;
            }
        }
        out.push(b']');
        Ok(true)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<bool, A::Error> {
        let (record, value) = match self.kind.required().0 {
            Type::Record(record) => (Some(record()), &Type::Json),
            Type::Json => (None, &Type::Json),
            Type::Map(inner) => (None, *inner),
            Type::Secrets => (None, &Type::Secret),
            _ => return Err(de::Error::invalid_type(Unexpected::Map, &self)),
        };
        let fields = record.map_or(&[][..], |record| record.fields);
        let place = |name: &str| record.and_then(|record| record.place(name));

        let out = self.out;
        out.push(b'{');
        let start = out.len();
        let defers_lists = self.field_order == FieldOrder::ObjectListsLast;
        let mut object_lists = Vec::with_capacity(if defers_lists { out.capacity() } else { 0 });

        let mut present = 0_u128;
        while let Some(BorrowedName(name)) = map.next_key()? {
            match place(&name) {
                Some(index) => {
                    present |= 1 << index;
                    let kind = &fields[index].kind;
                    let (out, start) = if defers_lists && is_object_list(kind) {
                        (&mut object_lists, 0)
                    } else {
                        (&mut *out, start)
                    };
                    write_field_name(out, start, fields[index].name);
                    map.next_value_seed(Normalizer::for_nested_value(kind, out))?;
                }
                None => {
                    write_separator(out, start);
                    serde_json::to_writer(&mut *out, &name).map_err(de::Error::custom)?;
                    out.push(b':');
                    map.next_value_seed(Normalizer::for_nested_value(value, out))?;
                }
            }
        }

        for (index, field) in fields.iter().enumerate() {
            if present & (1 << index) == 0 {
                write_field_name(out, start, field.name);
                defaults(&field.kind, out);
            }
        }

        if !object_lists.is_empty() {
            write_separator(out, start);
            out.append(&mut object_lists);
        }
        out.push(b'}');
        Ok(true)
    }
}

/// Returns whether the field is a list of objects, which can be large enough to be worth writing last.
fn is_object_list(kind: &Type) -> bool {
    matches!(kind.required().0, Type::List(inner) if inner.is_object())
}

/// Starts the next field of an object. The name is an identifier, so it needs no escaping.
fn write_field_name(out: &mut Vec<u8>, start: usize, name: &str) {
    write_separator(out, start);
    out.push(b'"');
    out.extend_from_slice(name.as_bytes());
    out.extend_from_slice(b"\":");
}

fn write_separator(out: &mut Vec<u8>, start: usize) {
    if out.len() > start {
        out.push(b',');
    }
}

/// Writes the default JSON value of a type, for fields that the server omitted.
pub fn defaults(kind: &Type, out: &mut Vec<u8>) {
    match kind {
        Type::Boolean => out.extend_from_slice(b"false"),
        Type::Integer | Type::Count | Type::Number | Type::Duration => out.push(b'0'),
        Type::Text | Type::Key | Type::Bytes | Type::CommaList => {
            out.extend_from_slice(b"\"\"");
        }
        Type::Secret => {
            let _ = serde_json::to_writer(out, MASK);
        }
        Type::List(_) | Type::Elements(_) | Type::Pages(_) => out.extend_from_slice(b"[]"),
        Type::Map(_) | Type::Secrets => out.extend_from_slice(b"{}"),
        Type::Record(record) => {
            out.push(b'{');
            let start = out.len();
            for field in record().fields {
                write_field_name(out, start, field.name);
                defaults(&field.kind, out);
            }
            out.push(b'}');
        }
        Type::OneOf(records) => {
            if let Some((_, record)) = records.last() {
                defaults(&Type::Record(*record), out);
            }
        }
        Type::Choice(choices) => {
            let _ = serde_json::to_writer(out, &choices().default);
        }
        Type::Nothing
        | Type::Time
        | Type::Json
        | Type::Wait
        | Type::Optional(_)
        | Type::Patch(_) => out.extend_from_slice(b"null"),
    }
}
