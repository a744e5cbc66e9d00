//! The untyped arguments of a call, which Rust and the language bindings pass in the same form.

use std::{collections::BTreeMap, fmt, sync::Arc, time::Duration};

use base64::{Engine, engine::general_purpose::STANDARD};
use jiff::Timestamp;
use serde_json::{Map, Value, json};

use super::{Record, model::SetOptionFn};
use crate::{Error, Patch, Secret, Suggestion, WaitOptions, WaitProgress, message};

/// A callback that runs after each poll of a wait.
pub type Progress = Arc<dyn Fn(&WaitProgress) + Send + Sync>;

/// The arguments of one call, keyed by name, including the fields of its options.
#[derive(Clone, Default)]
pub struct CallArgs {
    values: Map<String, Value>,
    /// The callback to run after each poll, if the call waits.
    pub progress: Option<Progress>,
    /// The token of the page to fetch, if the call is paginated.
    pub page: Option<String>,
    /// Extra query parameters that the client adds.
    pub query: Vec<(String, String)>,
}

/// Shows only the names, because any value may be a secret.
impl fmt::Debug for CallArgs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.values.keys()).finish()
    }
}

impl From<Map<String, Value>> for CallArgs {
    fn from(values: Map<String, Value>) -> Self {
        Self {
            values,
            ..Self::default()
        }
    }
}

impl CallArgs {
    /// Creates an empty set of arguments.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds an argument. An options struct adds each of its fields.
    pub fn put<T: ToArg + ?Sized>(&mut self, name: &str, value: &T) {
        value.give_as(name, self);
    }

    /// Adds one field of an options struct. Nested options are stored as a single value.
    pub fn put_field<T: ToArg>(&mut self, name: &str, value: &T) {
        if let Some(value) = value.give() {
            self.values.insert(name.to_owned(), value);
        }
    }

    /// Adds each field of a JSON object as an argument.
    pub fn put_all(&mut self, object: Option<Value>) {
        if let Some(Value::Object(mut fields)) = object {
            self.values.append(&mut fields);
        }
    }

    /// Returns the named argument if it is a string.
    pub fn text(&self, name: &str) -> Option<&str> {
        self.values.get(name)?.as_str()
    }

    /// Removes and returns the named argument.
    pub fn remove(&mut self, name: &str) -> Option<Value> {
        self.values.remove(name)
    }

    /// Returns all arguments, keyed by name.
    pub fn values(&self) -> &Map<String, Value> {
        &self.values
    }

    pub(crate) fn values_mut(&mut self) -> &mut Map<String, Value> {
        &mut self.values
    }

    /// Converts the arguments to one JSON object.
    pub fn into_value(self) -> Value {
        Value::Object(self.values)
    }

    pub(crate) fn into_values(self) -> Map<String, Value> {
        self.values
    }
}

/// A Rust value that can be passed as a call argument. This is the only conversion that exposes secrets in plain text.
pub trait ToArg {
    /// Converts the value to JSON, or returns `None` if the value is unset.
    fn give(&self) -> Option<Value>;

    /// Adds the value to the arguments under this name.
    fn give_as(&self, name: &str, args: &mut CallArgs) {
        if let Some(value) = self.give() {
            args.values.insert(name.to_owned(), value);
        }
    }
}

macro_rules! to_arg_unchanged {
    ($($rust:ty),*) => {
        $(impl ToArg for $rust {
            fn give(&self) -> Option<Value> {
                Some(Value::from(self.clone()))
            }
        })*
    };
}

to_arg_unchanged!(bool, u16, i32, i64, u32, u64, f64, String, Value, Map<String, Value>);

impl ToArg for str {
    fn give(&self) -> Option<Value> {
        Some(self.into())
    }
}

impl ToArg for Secret {
    fn give(&self) -> Option<Value> {
        Some(self.expose().into())
    }
}

/// Converts the bytes to a JSON string if they are text, or to `{"base64": "…"}` if they are binary.
impl ToArg for bytes::Bytes {
    fn give(&self) -> Option<Value> {
        Some(match std::str::from_utf8(self) {
            Ok(text) => text.into(),
            Err(_) => json!({"base64": STANDARD.encode(self)}),
        })
    }
}

impl ToArg for super::Key {
    fn give(&self) -> Option<Value> {
        Some(self.as_str().into())
    }
}

impl ToArg for Duration {
    fn give(&self) -> Option<Value> {
        Some(self.as_secs_f64().into())
    }
}

impl FromArg for Duration {
    fn taken(value: Value) -> Result<Self, serde_json::Error> {
        let seconds: f64 = serde_json::from_value(value)?;
        Self::try_from_secs_f64(seconds)
            .map_err(|_| serde::de::Error::custom("expected a non-negative duration"))
    }
}

impl ToArg for Timestamp {
    fn give(&self) -> Option<Value> {
        Some(self.to_string().into())
    }
}

impl<T: ToArg + ?Sized> ToArg for &T {
    fn give(&self) -> Option<Value> {
        (*self).give()
    }

    fn give_as(&self, name: &str, args: &mut CallArgs) {
        (*self).give_as(name, args);
    }
}

impl<T: ToArg> ToArg for Option<T> {
    fn give(&self) -> Option<Value> {
        self.as_ref().and_then(T::give)
    }
}

impl<T: ToArg> ToArg for Patch<T> {
    fn give(&self) -> Option<Value> {
        match self {
            Self::Keep => None,
            Self::Set(value) => value.give(),
            Self::Clear => Some(Value::Null),
        }
    }
}

impl<T: ToArg> ToArg for [T] {
    fn give(&self) -> Option<Value> {
        Some(self.iter().filter_map(T::give).collect())
    }
}

impl<T: ToArg> ToArg for Vec<T> {
    fn give(&self) -> Option<Value> {
        self.as_slice().give()
    }
}

impl<T: ToArg> ToArg for BTreeMap<String, T> {
    fn give(&self) -> Option<Value> {
        let pairs = self
            .iter()
            .filter_map(|(name, value)| Some((name.clone(), value.give()?)));
        Some(Value::Object(pairs.collect()))
    }
}

/// A Rust value that can be parsed from the untyped arguments of a hand-written call.
pub trait FromArg: Sized {
    /// Parses the value from JSON.
    ///
    /// # Errors
    /// Fails if the JSON is not valid for the type.
    fn taken(value: Value) -> Result<Self, serde_json::Error>;

    /// Removes and parses the named argument.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput), with the argument's name, if the argument is invalid.
    fn take(args: &mut CallArgs, name: &str) -> Result<Self, Error> {
        let value = args.remove(name).unwrap_or_default();
        Self::taken(value).map_err(|error| {
            Error::invalid_input(message![Suggestion::argument(name), format!(": {error}")])
        })
    }
}

/// Parses a JSON value into a field of an options struct.
///
/// # Errors
/// Fails if the value is not valid for the field.
#[doc(hidden)]
pub fn take_field<T: FromArg>(field: &mut T, value: Value) -> Result<bool, serde_json::Error> {
    *field = T::taken(value)?;
    Ok(true)
}

/// Implements `FromArg` for types that implement `Deserialize`, so that hand-written calls can accept them.
#[doc(hidden)]
#[macro_export]
macro_rules! taken {
    ($($rust:ty),*) => {
        $(impl $crate::definition::FromArg for $rust {
            #[inline]
            fn taken(value: $crate::definition::Value) -> Result<Self, $crate::definition::JsonError> {
                $crate::definition::Deserialize::deserialize(value)
            }
        })*
    };
}

taken!(bool, u16, i32, i64, u32, u64, f64, String, Value, Map<String, Value>, Secret, Timestamp, super::Key);

/// Implements `FromArg` for options structs, whose fields are passed alongside the call's other arguments.
#[doc(hidden)]
#[macro_export]
macro_rules! taken_options {
    ($rust:ty) => {
        impl $crate::definition::Described for $rust {
            const TYPE: $crate::definition::Type =
                $crate::definition::Type::Record(<Self as $crate::definition::Recorded>::record);
        }

        impl $crate::definition::FromArg for $rust {
            #[inline]
            fn taken(
                value: $crate::definition::Value,
            ) -> Result<Self, $crate::definition::JsonError> {
                $crate::definition::read_options(value)
            }

            #[inline]
            fn take(
                args: &mut $crate::definition::CallArgs,
                _: &str,
            ) -> Result<Self, $crate::Error> {
                $crate::definition::take_options(args)
            }
        }
    };
}

/// Builds an options struct from the arguments that match its fields.
#[doc(hidden)]
pub fn take_options<T: super::Options>(args: &mut CallArgs) -> Result<T, Error> {
    let mut options = T::default();
    take_fields(args, T::record(), &mut |name, value| {
        options.set(name, value)
    })?;
    Ok(options)
}

fn take_fields(args: &mut CallArgs, record: &Record, set: SetOptionFn<'_>) -> Result<(), Error> {
    let fields = record.fields.iter().map(|field| {
        (
            field.name,
            matches!(field.kind, super::Type::Optional(_) | super::Type::Boolean),
        )
    });
    for (name, is_optional) in fields.chain([("extra", false)]) {
        // Null leaves an optional field at its default.
        if let Some(value) = args
            .remove(name)
            .filter(|value| !(is_optional && value.is_null()))
        {
            set(name, value).map_err(|error| {
                Error::invalid_input(message![Suggestion::argument(name), format!(": {error}")])
            })?;
        }
    }
    Ok(())
}

impl<T: FromArg> FromArg for Option<T> {
    fn taken(value: Value) -> Result<Self, serde_json::Error> {
        if value.is_null() {
            Ok(None)
        } else {
            T::taken(value).map(Some)
        }
    }
}

impl<T: FromArg> FromArg for Patch<T> {
    fn taken(value: Value) -> Result<Self, serde_json::Error> {
        Ok(Option::taken(value)?.map_or(Self::Clear, Self::Set))
    }
}

/// Accepts a single value in place of a list.
impl<T: FromArg> FromArg for Vec<T> {
    fn taken(value: Value) -> Result<Self, serde_json::Error> {
        match value {
            Value::Null => Ok(Self::new()),
            Value::Array(values) => values.into_iter().map(T::taken).collect(),
            one => Ok(vec![T::taken(one)?]),
        }
    }
}

impl<T: FromArg> FromArg for BTreeMap<String, T> {
    fn taken(value: Value) -> Result<Self, serde_json::Error> {
        let pairs: Option<Map<String, Value>> = serde::Deserialize::deserialize(value)?;
        pairs
            .unwrap_or_default()
            .into_iter()
            .map(|(name, value)| Ok((name, T::taken(value)?)))
            .collect()
    }
}

/// Durations are in seconds.
impl FromArg for WaitOptions {
    fn taken(value: Value) -> Result<Self, serde_json::Error> {
        let fields: Map<String, Value> = serde::Deserialize::deserialize(value)?;
        Self::take(&mut fields.into(), "").map_err(serde::de::Error::custom)
    }

    fn take(args: &mut CallArgs, _: &str) -> Result<Self, Error> {
        let mut options = Self::new();
        options.timeout = FromArg::take(args, "timeout")?;
        let delays = [
            ("min_delay", &mut options.min_delay),
            ("max_delay", &mut options.max_delay),
        ];
        for (name, delay) in delays {
            if let Some(value) = <Option<Duration> as FromArg>::take(args, name)? {
                *delay = value;
            }
        }
        options.on_progress = args.progress.take();
        Ok(options)
    }
}

/// Lets the setter of a list field accept either one element or several.
pub trait IntoMany<T> {
    /// Converts the value to a list of elements.
    fn into_many(self) -> Vec<T>;
}

impl<T> IntoMany<T> for T {
    fn into_many(self) -> Vec<T> {
        vec![self]
    }
}

impl<T> IntoMany<T> for Vec<T> {
    fn into_many(self) -> Vec<T> {
        self
    }
}

impl<T, const N: usize> IntoMany<T> for [T; N] {
    fn into_many(self) -> Vec<T> {
        self.into()
    }
}

macro_rules! strings {
    ($([$($generic:tt)*] $from:ty, $this:ident => $many:expr;)*) => {
        $(impl<$($generic)*> IntoMany<String> for $from {
            fn into_many(self) -> Vec<String> {
                let $this = self;
                $many
            }
        })*
    };
}

strings! {
    [] &str, text => vec![text.to_owned()];
    [] &String, text => vec![text.clone()];
    [] &[String], strings => strings.to_vec();
    [] &Vec<String>, strings => strings.clone();
    [] Vec<&str>, strings => strings.into_iter().map(str::to_owned).collect();
    [] &[&str], strings => strings.iter().map(|&text| text.to_owned()).collect();
    [const N: usize] [&str; N], strings => strings.map(str::to_owned).into();
    [const N: usize] &[&str; N], strings => strings.map(str::to_owned).into();
    [const N: usize] &[String; N], strings => strings.to_vec();
}
