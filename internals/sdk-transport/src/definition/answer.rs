//! The untyped result of a call, for the language bindings.

use std::{collections::BTreeMap, io};

use base64::{Engine, engine::general_purpose::STANDARD};
use serde::Serialize;
use serde_json::{
    Map, Value,
    ser::{CompactFormatter, Formatter, Serializer},
};

use super::normalize::to_integer;
use crate::{Error, ErrorKind, List, Page, Secret};

/// The result of a call as JSON text, for the language bindings.
///
/// The text is [normalized](super::normal()): every field is present, under the name that all languages use.
#[derive(Debug)]
pub enum Answer {
    /// A result that is a single JSON value, as text.
    Value(String),
    /// A result that is a list, as its separate elements.
    Elements {
        /// The elements that were decoded successfully.
        items: Vec<Box<str>>,
        /// One error for each element that could not be decoded.
        unreadable: Vec<Error>,
        /// The token of the next page, if there is one.
        next: Option<String>,
    },
}

impl Answer {
    /// Creates a list result, with the token of the next page if there is one.
    pub fn elements(mut list: List<Box<str>>, next: Option<String>) -> Self {
        Self::Elements {
            unreadable: list.take_unreadable(),
            items: list.into_items(),
            next,
        }
    }

    /// Serializes a value as the result of an API call.
    ///
    /// # Errors
    /// [`Internal`](ErrorKind::Internal) if the value cannot be serialized.
    pub fn of<T: Serialize + ?Sized>(value: &T) -> Result<Self, Error> {
        to_json_text(value).map(Self::Value)
    }
}

fn to_json_text<T: Serialize + ?Sized>(value: &T) -> Result<String, Error> {
    let failed = |error: String| Error::new(ErrorKind::Internal, error);
    let mut text = Vec::with_capacity(128);
    value
        .serialize(&mut Serializer::with_formatter(
            &mut text,
            WholeNumberFormatter,
        ))
        .map_err(|error| failed(error.to_string()))?;
    String::from_utf8(text).map_err(|error| failed(error.to_string()))
}

/// Writes 700000.0 as `700000`, like [`normal`](super::normal()), so that every call serializes an object identically.
struct WholeNumberFormatter;

impl Formatter for WholeNumberFormatter {
    fn write_f64<W: io::Write + ?Sized>(&mut self, to: &mut W, value: f64) -> io::Result<()> {
        match to_integer(value) {
            Some(to_integer) => CompactFormatter.write_i64(to, to_integer),
            None => CompactFormatter.write_f64(to, value),
        }
    }
}

/// Converts the return value of a hand-written call to an [`Answer`].
pub trait Answered {
    /// Serializes the value as JSON text.
    ///
    /// # Errors
    /// [`Internal`](ErrorKind::Internal) if the value cannot be serialized.
    fn answer(self) -> Result<Answer, Error>;
}

/// Implements `Answered` for types that implement `Serialize`.
#[doc(hidden)]
#[macro_export]
macro_rules! answered {
    ($($rust:ty),*) => {
        $(impl $crate::definition::Answered for $rust {
            #[inline]
            fn answer(self) -> Result<$crate::definition::Answer, $crate::Error> {
                $crate::definition::Answer::of(&self)
            }
        })*
    };
}

answered!(
    (),
    bool,
    i64,
    u32,
    u64,
    f64,
    String,
    Value,
    Map<String, Value>,
    BTreeMap<String, String>
);

impl<T: super::Model + Serialize> Answered for T {
    fn answer(self) -> Result<Answer, Error> {
        Answer::of(&self)
    }
}

impl<T: Serialize> Answered for Option<T> {
    fn answer(self) -> Result<Answer, Error> {
        Answer::of(&self)
    }
}

impl<T: Serialize> Answered for Vec<T> {
    fn answer(self) -> Result<Answer, Error> {
        Answer::of(&self)
    }
}

/// Serializes the secret in plain text. The language binding wraps the value as a secret again.
impl Answered for Secret {
    fn answer(self) -> Result<Answer, Error> {
        Answer::of(self.expose())
    }
}

/// Serializes the bytes as a base64 string.
impl Answered for bytes::Bytes {
    fn answer(self) -> Result<Answer, Error> {
        Answer::of(&STANDARD.encode(self))
    }
}

impl<T: Serialize> Answered for Page<T> {
    fn answer(self) -> Result<Answer, Error> {
        let mut items = Vec::new();
        let mut unreadable = Vec::new();
        for item in self.items {
            match item {
                Ok(item) => items.push(to_json_text(&item)?.into_boxed_str()),
                Err(error) => unreadable.push(error),
            }
        }
        Ok(Answer::Elements {
            items,
            unreadable,
            next: self.next,
        })
    }
}

impl<T: Serialize> Answered for List<T> {
    fn answer(mut self) -> Result<Answer, Error> {
        Ok(Answer::Elements {
            unreadable: self.take_unreadable(),
            items: self
                .iter()
                .map(|item| to_json_text(item).map(String::into_boxed_str))
                .collect::<Result<_, _>>()?,
            next: None,
        })
    }
}
