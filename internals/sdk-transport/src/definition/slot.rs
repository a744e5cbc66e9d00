//! Where the parts of an answer are put. A type only says where; [`reading`](super::reading) fills it, with the same code for all types.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::{Extra, Record};
use crate::Secret;

/// A type that stands in what a server sends.
pub trait Readable: Sized {
    /// What is there before anything is read.
    fn blank() -> Self;

    /// Where it is read into.
    fn slot(&mut self) -> Slot<'_>;
}

/// The place of one value. Unless more is said, `null` leaves it empty.
pub enum Slot<'a> {
    /// True or false.
    Boolean(&'a mut bool),
    /// Text.
    Text(&'a mut String),
    /// Text that no error repeats.
    Secret(&'a mut Secret),
    /// Also from `42.0` or `"42"`.
    Integer(&'a mut dyn Integer),
    /// Also from text.
    Number(&'a mut f64),
    /// It must be there, unless it is optional.
    Time(&'a mut Timestamp),
    /// Anything.
    Json(&'a mut Value),
    /// An object with any fields.
    Object(&'a mut Extra),
    /// An object with these fields.
    Model(&'static Record, &'a mut dyn Fields),
    /// `null` among its elements is left out.
    List(&'a mut dyn Elements),
    /// Also empty from `""`.
    Map(&'a mut dyn Pairs),
    /// Nothing from `null`, from `""` for a number or a time, and from a time that Go never set.
    Optional(&'a mut dyn Optional),
    /// What has a grammar of its own.
    Other(&'a mut dyn FromValue),
    /// The same where `null` means something only if it is optional.
    Required(&'a mut dyn FromValue),
}

/// A whole number of any size.
#[doc(hidden)]
pub trait Integer {
    /// False if it is out of range.
    fn set(&mut self, value: i128) -> bool;
}

impl<T: TryFrom<i128>> Integer for T {
    fn set(&mut self, value: i128) -> bool {
        Self::try_from(value).map(|value| *self = value).is_ok()
    }
}

/// The fields of a model.
pub trait Fields {
    /// The field at this index of its record; behind the last one, the [`Object`](Slot::Object) of those without a name.
    fn field(&mut self, index: usize) -> Slot<'_>;
}

/// A list.
pub trait Elements {
    /// A new element.
    fn add(&mut self) -> Slot<'_>;

    /// No more come.
    fn end(&mut self);
}

/// Values by name.
pub trait Pairs {
    /// A new value.
    fn add(&mut self, name: String) -> Slot<'_>;
}

/// A value or nothing.
pub trait Optional {
    /// A new value.
    fn add(&mut self) -> Slot<'_>;

    /// Nothing.
    fn clear(&mut self);
}

/// What reads itself.
#[doc(hidden)]
pub trait FromValue {
    /// Takes the value.
    ///
    /// # Errors
    /// What makes no sense for the type.
    fn set(&mut self, value: Value) -> Result<(), serde_json::Error>;
}

impl<T: DeserializeOwned> FromValue for T {
    fn set(&mut self, value: Value) -> Result<(), serde_json::Error> {
        Self::deserialize(value).map(|value| *self = value)
    }
}

/// Makes types with `Default` readable into a kind of [`Slot`].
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

/// Thousands of machines hold many short lists, most of one element; what growing sets aside would be a third of their memory.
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
