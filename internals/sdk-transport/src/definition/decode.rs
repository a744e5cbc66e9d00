//! Leniently decodes responses into a [`Slot`], accepting `null` for an empty value and `42.0` or `"42"` for an
//! integer.
//!
//! This code is not generic over the model type. Separate code for each model would more than double the size of the
//! Palette client.

use std::fmt;

use jiff::Timestamp;
use serde::{
    Deserialize, Deserializer,
    de::{self, DeserializeSeed, MapAccess, SeqAccess, Unexpected, Visitor},
};
use serde_json::Value;

use super::{
    Record,
    model::{BorrowedName, single_field_object},
    normalize::UNSET_TIME,
    slot::{Elements, Fields, Optional, Pairs, Readable, Slot},
};
use crate::{Error, lenient};

/// Decodes a JSON response body into a slot.
///
/// # Errors
/// [`Decode`](crate::ErrorKind::Decode), with the JSON path of the invalid value.
pub fn read_answer(body: &[u8], mut slot: Slot<'_>) -> Result<(), Error> {
    deserialize_json(body, slot.reborrow())
        .map_err(|error| lenient::body_decode_error(body, slot, error))
}

/// Decodes element `index` of the list at `path` in the response.
///
/// # Errors
/// [`Decode`](crate::ErrorKind::Decode), with the element's path.
pub fn read_element<T: Readable>(path: &str, index: usize, text: &[u8]) -> Result<T, Error> {
    fn decode_element_into(
        path: &str,
        index: usize,
        text: &[u8],
        mut slot: Slot<'_>,
    ) -> Result<(), Error> {
        deserialize_json(text, NonNullSlot(slot.reborrow())).map_err(|error| {
            lenient::element_decode_error(path, index, text, NonNullSlot(slot), error)
        })
    }
    let mut element = T::blank();
    decode_element_into(path, index, text, element.slot())?;
    Ok(element)
}

/// Deserializes a model from an object.
///
/// # Errors
/// Fails if the input is not an object, or a field has an invalid value.
pub fn read_model<'de, D: Deserializer<'de>, T: Readable>(from: D) -> Result<T, D::Error> {
    let mut model = T::blank();
    NonNullSlot(model.slot()).deserialize(from)?;
    Ok(model)
}

fn deserialize_json<'de>(
    text: &'de [u8],
    seed: impl DeserializeSeed<'de>,
) -> serde_json::Result<()> {
    let mut from = serde_json::Deserializer::from_str(lenient::validate_utf8(text)?);
    seed.deserialize(&mut from)?;
    from.end()
}

impl<'de> DeserializeSeed<'de> for Slot<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<(), D::Error> {
        match self {
            Self::Time(_) | Self::Required(_) => NonNullSlot(self).deserialize(from).map(drop),
            Self::Optional(inner) => from.deserialize_option(NullableSlot::Optional(inner)),
            slot => from.deserialize_option(NullableSlot::Empty(slot)),
        }
    }
}

/// A destination for a value that may be `null`.
enum NullableSlot<'a> {
    /// `null` leaves the slot empty.
    Empty(Slot<'a>),
    Optional(&'a mut dyn Optional),
    /// `null` adds no element to the list.
    Element(&'a mut dyn Elements),
}

impl<'de> DeserializeSeed<'de> for NullableSlot<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<(), D::Error> {
        from.deserialize_option(self)
    }
}

impl<'de> Visitor<'de> for NullableSlot<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value or null")
    }

    fn visit_none<E>(self) -> Result<(), E> {
        if let Self::Optional(optional) = self {
            optional.clear();
        }
        Ok(())
    }

    fn visit_unit<E: de::Error>(self) -> Result<(), E> {
        self.visit_none()
    }

    fn visit_some<D: Deserializer<'de>>(self, from: D) -> Result<(), D::Error> {
        match self {
            Self::Empty(slot) => NonNullSlot(slot).deserialize(from).map(drop),
            Self::Element(list) => NonNullSlot(list.add()).deserialize(from).map(drop),
            Self::Optional(optional) => {
                let is_present = match optional.add() {
                    Slot::Time(time) => {
                        parse_optional_timestamp(time, &String::deserialize(from)?)?
                    }
                    slot => NonNullSlot(slot).deserialize(from)?,
                };
                if !is_present {
                    optional.clear();
                }
                Ok(())
            }
        }
    }
}

/// A slot whose value is not `null`. Deserializing returns `false` if a number was the empty string.
struct NonNullSlot<'a>(Slot<'a>);

impl<'de> DeserializeSeed<'de> for NonNullSlot<'_> {
    type Value = bool;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<bool, D::Error> {
        match self.0 {
            Slot::Boolean(value) => *value = bool::deserialize(from)?,
            Slot::Text(text) => *text = String::deserialize(from)?,
            Slot::Secret(secret) => *secret = Deserialize::deserialize(from)?,
            Slot::Integer(integer) => match lenient::optional_integer(from)? {
                Some(value) if integer.set(value) => {}
                Some(value) => return Err(de::Error::custom(format!("{value} is out of range"))),
                None => return Ok(false),
            },
            Slot::Number(number) => match lenient::optional_number(from)? {
                Some(value) => *number = value,
                None => return Ok(false),
            },
            Slot::Time(time) => *time = parse_timestamp(&String::deserialize(from)?)?,
            Slot::Json(value) => *value = Value::deserialize(from)?,
            Slot::Object(object) => *object = Deserialize::deserialize(from)?,
            Slot::Model(record, fields) if record.text.is_some() => {
                from.deserialize_any(ModelVisitor(record, fields))?;
            }
            Slot::Model(record, fields) => from.deserialize_map(ModelVisitor(record, fields))?,
            Slot::List(list) => from.deserialize_seq(ListVisitor(list))?,
            Slot::Map(pairs) => from.deserialize_any(MapVisitor(pairs))?,
            Slot::Optional(inner) => NullableSlot::Optional(inner).deserialize(from)?,
            Slot::Other(other) | Slot::Required(other) => {
                let value = Value::deserialize(from)?;
                other.set(value).map_err(de::Error::custom)?;
            }
        }
        Ok(true)
    }
}

fn parse_timestamp<E: de::Error>(text: &str) -> Result<Timestamp, E> {
    lenient::time(text).ok_or_else(|| E::invalid_value(Unexpected::Str(text), &"a timestamp"))
}

fn parse_optional_timestamp<E: de::Error>(time: &mut Timestamp, text: &str) -> Result<bool, E> {
    let is_set = !text.is_empty() && !text.starts_with(UNSET_TIME);
    if is_set {
        *time = parse_timestamp(text)?;
    }
    Ok(is_set)
}

struct ModelVisitor<'a>(&'static Record, &'a mut dyn Fields);

impl<'de> Visitor<'de> for ModelVisitor<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "struct {}", self.0.name)
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<(), E> {
        match self.0.text {
            Some(field) => single_field_object(field, text)
                .deserialize_map(self)
                .map_err(E::custom),
            None => Err(E::invalid_type(Unexpected::Str(text), &self)),
        }
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        let Self(record, fields) = self;
        while let Some(BorrowedName(name)) = map.next_key()? {
            if let Some(index) = record.place(&name) {
                map.next_value_seed(fields.field(index))?;
            } else if let Slot::Object(extra) = fields.field(record.fields.len()) {
                extra.insert(name.into_owned(), map.next_value()?);
            }
        }
        Ok(())
    }
}

struct ListVisitor<'a>(&'a mut dyn Elements);

impl<'de> Visitor<'de> for ListVisitor<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a sequence")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<(), A::Error> {
        while list
            .next_element_seed(NullableSlot::Element(self.0))?
            .is_some()
        {}
        self.0.end();
        Ok(())
    }
}

struct MapVisitor<'a>(&'a mut dyn Pairs);

impl<'de> Visitor<'de> for MapVisitor<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<(), E> {
        if text.is_empty() {
            Ok(())
        } else {
            Err(E::invalid_type(Unexpected::Str(text), &self))
        }
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        while let Some(name) = map.next_key()? {
            map.next_value_seed(self.0.add(name))?;
        }
        Ok(())
    }
}
