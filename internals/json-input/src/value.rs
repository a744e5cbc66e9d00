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

/// Deserializes a value.
///
/// # Errors
/// Fails if the value is not a valid `T`.
pub fn from_value<T: DeserializeOwned>(value: &Value) -> Result<T, ValueError> {
    let text = value.to_string();
    serde_json::from_str(&text).map_err(|error| explain(value, &text, &error, check::<T>))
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
