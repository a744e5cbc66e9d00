//! Destinations for decoded values. Each type exposes its slots, and [`decode`](super::decode) fills them with shared
//! code.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::{Extra, Record};
use crate::Secret;

/// A type that can be decoded from a response.
pub trait Readable: Sized {
    /// Returns the empty value to decode into.
    fn blank() -> Self;

    /// Returns the slot that the decoder writes to.
    fn slot(&mut self) -> Slot<'_>;
}

/// The destination of one decoded value. Unless a variant says otherwise, `null` leaves the value empty.
pub enum Slot<'a> {
    /// True or false.
    Boolean(&'a mut bool),
    /// A string.
    Text(&'a mut String),
    /// A secret string, which is never included in errors.
    Secret(&'a mut Secret),
    /// An integer. Also accepts `42.0` and `"42"`.
    Integer(&'a mut dyn Integer),
    /// A floating-point number. Also accepts a numeric string.
    Number(&'a mut f64),
    /// A timestamp. `null` is an error unless the field is optional.
    Time(&'a mut Timestamp),
    /// Any JSON value.
    Json(&'a mut Value),
    /// An object with any fields.
    Object(&'a mut Extra),
    /// A model with the fields of the given record.
    Model(&'static Record, &'a mut dyn Fields),
    /// A list. `null` elements are skipped.
    List(&'a mut dyn Elements),
    /// A map with string keys. An empty string decodes as an empty map.
    Map(&'a mut dyn Pairs),
    /// An optional value. It is `None` for `null`, for `""` in a number or timestamp, and for Go's zero time.
    Optional(&'a mut dyn Optional),
    /// A type that parses its own JSON representation.
    Other(&'a mut dyn FromValue),
    /// Like `Other`, but `null` is accepted only if the field is optional.
    Required(&'a mut dyn FromValue),
}

impl Slot<'_> {
    /// Reborrows the slot with a shorter lifetime, so that it can be used again afterwards.
    pub(super) fn reborrow(&mut self) -> Slot<'_> {
        match self {
            Self::Boolean(value) => Slot::Boolean(value),
            Self::Text(value) => Slot::Text(value),
            Self::Secret(value) => Slot::Secret(value),
            Self::Integer(value) => Slot::Integer(&mut **value),
            Self::Number(value) => Slot::Number(value),
            Self::Time(value) => Slot::Time(value),
            Self::Json(value) => Slot::Json(value),
            Self::Object(value) => Slot::Object(value),
            Self::List(value) => Slot::List(&mut **value),
            Self::Map(value) => Slot::Map(&mut **value),
            Self::Optional(value) => Slot::Optional(&mut **value),
            Self::Other(value) => Slot::Other(&mut **value),
            Self::Required(value) => Slot::Required(&mut **value),
            Self::Model(record, fields) => Slot::Model(record, &mut **fields),
        }
    }
}

/// An integer of any width that the decoder can set.
#[doc(hidden)]
pub trait Integer {
    /// Sets the value. Returns false if it is out of range for the type.
    fn set(&mut self, value: i128) -> bool;
}

impl<T: TryFrom<i128>> Integer for T {
    fn set(&mut self, value: i128) -> bool {
        Self::try_from(value).map(|value| *self = value).is_ok()
    }
}

/// Gives the decoder access to the fields of a model.
pub trait Fields {
    /// Returns the slot of the field at `index`. The index after the last field is the [`Object`](Slot::Object) for
    /// unrecognized fields.
    fn field(&mut self, index: usize) -> Slot<'_>;
}

/// A list that the decoder can append to.
pub trait Elements {
    /// Appends an empty element and returns its slot.
    fn add(&mut self) -> Slot<'_>;

    /// Signals that the list is complete.
    fn end(&mut self);
}

/// A map that the decoder can insert into.
pub trait Pairs {
    /// Inserts an empty value under `name` and returns its slot.
    fn add(&mut self, name: String) -> Slot<'_>;
}

/// An optional value that the decoder can set or clear.
pub trait Optional {
    /// Sets the option to an empty value and returns its slot.
    fn add(&mut self) -> Slot<'_>;

    /// Sets the option to `None`.
    fn clear(&mut self);
}

/// A type that parses itself from a JSON value.
#[doc(hidden)]
pub trait FromValue {
    /// Parses and stores the value.
    ///
    /// # Errors
    /// Fails if the value is not valid for the type.
    fn set(&mut self, value: Value) -> Result<(), serde_json::Error>;
}

impl<T: DeserializeOwned> FromValue for T {
    fn set(&mut self, value: Value) -> Result<(), serde_json::Error> {
        Self::deserialize(value).map(|value| *self = value)
    }
}

/// Implements `Readable` for types that implement `Default`, using the given [`Slot`] variant.
#[doc(hidden)]
#[macro_export]
macro_rules! readable {
    ($($rust:ty => $slot:ident),* $(,)?) => {
        $(impl $crate::definition::Readable for $rust {
            fn blank() -> Self {
                Self::default()
            }

            fn slot(&mut self) -> $crate::definition::Slot<'_> {
                $crate::definition::Slot::$slot(self)
            }
        })*
    };
}

readable! {
    bool => Boolean,
    String => Text,
    i32 => Integer,
    i64 => Integer,
    u16 => Integer,
    u32 => Integer,
    u64 => Integer,
    f64 => Number,
    Timestamp => Time,
    Value => Json,
    Extra => Object,
    Secret => Secret,
}

impl<T: Readable> Readable for Box<T> {
    fn blank() -> Self {
        Self::new(T::blank())
    }

    fn slot(&mut self) -> Slot<'_> {
        T::slot(self)
    }
}

impl<T: Readable> Readable for Option<T> {
    fn blank() -> Self {
        None
    }

    fn slot(&mut self) -> Slot<'_> {
        Slot::Optional(self)
    }
}

impl<T: Readable> Optional for Option<T> {
    fn add(&mut self) -> Slot<'_> {
        self.insert(T::blank()).slot()
    }

    fn clear(&mut self) {
        *self = None;
    }
}

impl<T: Readable> Readable for Vec<T> {
    fn blank() -> Self {
        Self::new()
    }

    fn slot(&mut self) -> Slot<'_> {
        self.clear();
        Slot::List(self)
    }
}

/// Keeps no spare capacity. Machines hold many short lists, so spare capacity would be a third of their memory.
impl<T: Readable> Elements for Vec<T> {
    fn add(&mut self) -> Slot<'_> {
        let at = self.len();
        if at == 0 {
            self.reserve_exact(1);
        }
        self.push(T::blank());
        self[at].slot()
    }

    fn end(&mut self) {
        self.shrink_to_fit();
    }
}

impl<T: Readable> Readable for BTreeMap<String, T> {
    fn blank() -> Self {
        Self::new()
    }

    fn slot(&mut self) -> Slot<'_> {
        self.clear();
        Slot::Map(self)
    }
}

impl<T: Readable> Pairs for BTreeMap<String, T> {
    fn add(&mut self, name: String) -> Slot<'_> {
        self.remove(&name);
        self.entry(name).or_insert_with(T::blank).slot()
    }
}
