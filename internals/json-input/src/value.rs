//! Deserializes a `Value` through its text, with the messages of `serde_json::from_value`.

use alloc::{format, string::String, string::ToString};

use serde::{Deserialize, de::DeserializeOwned};
use serde_json::{Error, Value};

use crate::locate::{expects_enum, locate, message_without_position};
use crate::path::Path;
use crate::{Check, check};

/// The reason why a value is invalid, and its path.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ValueError {
    /// The path of the invalid value.
    pub path: Path,
    /// Serde's message.
    pub message: String,
}

/// Deserializes a value. An integer may be written as `1.0`, as in JSON Schema.
///
/// # Errors
/// Fails if the value is not a valid `T`.
pub fn from_value<T: DeserializeOwned>(value: &Value) -> Result<T, ValueError> {
    let text = value.to_string();
    serde_json::from_str(&text).or_else(|error| {
        // Only invalid input is converted, so that free-form values keep their type.
        let mut converted = value.clone();
        if convert_whole_numbers(&mut converted) {
            return from_value(&converted);
        }
        Err(explain(value, &text, &error, check::<T>))
    })
}

/// Replaces each float that has no fraction with an integer. Returns whether there was one.
fn convert_whole_numbers(value: &mut Value) -> bool {
    /// Larger floats skip integers.
    const MAX_EXACT: f64 = 9.0e15;
    let convert_all = |found: bool, child: &mut Value| convert_whole_numbers(child) || found;
    match value {
        Value::Array(items) => items.iter_mut().fold(false, convert_all),
        Value::Object(fields) => fields.values_mut().fold(false, convert_all),
        Value::Number(number) if number.is_f64() => {
            let whole = number
                .as_f64()
                .filter(|float| float % 1.0 == 0.0 && float.abs() < MAX_EXACT);
            whole
                .inspect(|float| *value = Value::from(*float as i64))
                .is_some()
        }
        _ => false,
    }
}

/// Rejects every value, to get the message that any enum gives for a value of the wrong shape.
#[derive(Deserialize)]
enum AnyEnum {}

/// In text, an enum of the wrong shape and an array that is too long are syntax errors. A value has no syntax.
fn explain(document: &Value, text: &str, error: &Error, check: Check) -> ValueError {
    let place = locate(text, error, check);

    for (depth, start) in place.starts.iter().enumerate() {
        let path = Path(place.path.0.iter().take(depth).cloned().collect());
        let value = document.pointer(&path.to_pointer()).unwrap_or(document);
        let has_enum_shape =
            value.is_string() || value.as_object().is_some_and(|fields| fields.len() == 1);
        if !has_enum_shape && expects_enum(&text[..*start], check) {
            let Err(error) = AnyEnum::deserialize(value);
            let message = error.to_string();
            return ValueError { path, message };
        }
    }

    let path = place.path;
    let message = match document.pointer(&path.to_pointer()) {
        Some(Value::Array(items)) if error.is_syntax() => {
            let length = items.len();
            format!("invalid length {length}, expected fewer elements in array")
        }
        _ => message_without_position(error),
    };
    ValueError { path, message }
}
