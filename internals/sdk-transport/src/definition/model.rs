//! Serializes response models, and deserializes call options.

use std::{borrow::Cow, fmt};

use serde::{
    Deserialize, Deserializer, Serialize, Serializer,
    de::{self, Visitor},
    ser::SerializeMap,
};
use serde_json::{Map, Value};

use super::schema::{Field, Type};
use super::{Choices, Record, Recorded};
use crate::input;

/// The fields of a response that this version of the SDK does not recognize.
pub type Extra = Map<String, Value>;

/// A struct that an API response is decoded into.
pub trait Model: Recorded + Default {
    /// Serializes the fields under the names that all languages use.
    ///
    /// # Errors
    /// Any error from the serializer.
    fn write<S: SerializeMap>(&self, to: &mut S) -> Result<(), S::Error>;

    /// Returns the response fields that this version does not recognize.
    fn extra(&self) -> &Extra;
}

/// Serializes fields in sequence, and stops at the first error.
pub struct WriteFields<'t, S: SerializeMap> {
    to: &'t mut S,
    failed: Option<S::Error>,
}

impl<'t, S: SerializeMap> WriteFields<'t, S> {
    /// Creates a writer that adds fields to the given map.
    pub fn new(to: &'t mut S) -> Self {
        Self { to, failed: None }
    }

    /// Serializes one field of a model. Does nothing if serializing an earlier field failed.
    pub fn put<T: Serialize>(&mut self, name: &'static str, value: &T) {
        if self.failed.is_none() {
            self.failed = self.to.serialize_entry(name, value).err();
        }
    }

    /// Finishes writing the fields.
    ///
    /// # Errors
    /// The error of the first field that failed.
    pub fn end(self) -> Result<(), S::Error> {
        self.failed.map_or(Ok(()), Err)
    }
}

/// A name that borrows from the JSON input if possible.
pub(crate) struct BorrowedName<'de>(pub(crate) Cow<'de, str>);

impl<'de> Deserialize<'de> for BorrowedName<'de> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct Text;
        impl<'de> Visitor<'de> for Text {
            type Value = BorrowedName<'de>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("text")
            }

            fn visit_borrowed_str<E>(self, text: &'de str) -> Result<Self::Value, E> {
                Ok(BorrowedName(Cow::Borrowed(text)))
            }

            fn visit_str<E>(self, text: &str) -> Result<Self::Value, E> {
                Ok(BorrowedName(Cow::Owned(text.to_owned())))
            }
        }
        from.deserialize_str(Text)
    }
}

/// Builds a JSON object with a single string field.
pub(super) fn single_field_object(field: &str, text: &str) -> Value {
    Value::Object(Map::from_iter([(field.to_owned(), text.into())]))
}

/// Serializes a model as an object.
///
/// # Errors
/// Any error from the serializer.
pub fn write_model<S: Serializer, T: Model>(model: &T, to: S) -> Result<S::Ok, S::Error> {
    let mut map = to.serialize_map(None)?;
    model.write(&mut map)?;
    for (name, value) in model.extra() {
        map.serialize_entry(name, value)?;
    }
    map.end()
}

/// A struct that holds the optional arguments of an API call.
pub trait Options: Recorded + Default {
    /// Sets the named field from JSON. Returns false if there is no such field.
    ///
    /// # Errors
    /// Fails if the value is not valid for the field.
    fn set(&mut self, name: &str, value: Value) -> Result<bool, serde_json::Error>;
}

/// Sets an option by name. Returns `false` if there is no such option.
pub(super) type SetOptionFn<'a> = &'a mut dyn FnMut(&str, Value) -> Result<bool, serde_json::Error>;

/// Deserializes an options struct from an object.
///
/// # Errors
/// Fails if the input is not an object, a value is invalid, or a field is unknown. The error for an unknown field lists
/// the valid names.
pub fn read_options<'de, D: Deserializer<'de>, T: Options>(from: D) -> Result<T, D::Error> {
    let mut options = T::default();
    let fields = Map::deserialize(from)?;
    // `fill` is not generic, so it is compiled only once for all option types.
    set_options(fields, T::record(), &mut |name, value| {
        options.set(name, value)
    })
    .map_err(de::Error::custom)?;
    Ok(options)
}

fn set_options(
    fields: Map<String, Value>,
    record: &Record,
    set: SetOptionFn<'_>,
) -> Result<(), String> {
    for (name, value) in fields {
        let value = match record.fields.iter().find(|field| field.name == name) {
            Some(field) => respell(field, value),
            None => value,
        };
        if !set(&name, value).map_err(|error| format!("`{name}`: {error}"))? {
            let known: Vec<_> = record.fields.iter().map(|field| field.name).collect();
            return Err(unknown_field_message(&name, &known));
        }
    }
    Ok(())
}

/// Converts another spelling of a value to the JSON type of its field, such as the size `500M` to a number.
pub(super) fn respell(field: &Field, value: Value) -> Value {
    let Some(spell) = field.spelt else {
        return value;
    };
    match (field.kind.required().0, &value) {
        (Type::Count, Value::String(text)) => spell(text).parse::<u64>().map_or(value, Value::from),
        (Type::Choice(_), Value::Number(number)) => spell(&number.to_string()).into(),
        _ => value,
    }
}

fn unknown_field_message(name: &str, known: &[&str]) -> String {
    let error = input::unknown(name, known);
    format!("{}; {}", error.message(), error.hint().unwrap_or_default())
}

/// Deserializes an enum's number from the number, the name or the label.
///
/// # Errors
/// Fails if the name is unknown.
pub fn read_number<'de, D: Deserializer<'de>>(choices: &Choices, from: D) -> Result<i64, D::Error> {
    match Value::deserialize(from)? {
        Value::String(name) => match choices.find(&name).and_then(|choice| choice.number) {
            Some(number) => Ok(number),
            None => {
                let known: Vec<_> = choices.values.iter().map(|choice| choice.name).collect();
                Err(de::Error::custom(unknown_field_message(&name, &known)))
            }
        },
        other => other
            .as_i64()
            .ok_or_else(|| de::Error::custom("expected a number or a name")),
    }
}

/// Deserializes the name of an enum value.
///
/// # Errors
/// Fails if the input is not a string.
pub fn read_name<'de, D: Deserializer<'de>>(from: D) -> Result<Cow<'de, str>, D::Error> {
    BorrowedName::deserialize(from).map(|BorrowedName(name)| name)
}
