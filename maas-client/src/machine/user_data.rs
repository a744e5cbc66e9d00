//! User data for a machine's first boot.

use std::fmt;

use base64::{Engine, engine::general_purpose::STANDARD};
use sdk_transport::{
    Suggestion,
    definition::{Described, Problem, ToArg, Type, taken},
    redact::MASK,
    warning::warn,
};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Map, Value, json};

use super::user_data_problems;

/// User data for cloud-init or another first-boot tool. Prints and serializes as `***` because it may contain join tokens.
///
/// Provide plain text or bytes. The client base64-encodes the data when it sends the request.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct UserData(Vec<u8>);

impl UserData {
    /// Returns the raw bytes, which may contain secrets.
    pub fn expose(&self) -> &[u8] {
        &self.0
    }
}

/// Checks the user data among the options of a call.
pub(super) fn validate_in_options(
    given: &Map<String, Value>,
    _: &mut Map<String, Value>,
) -> Result<(), Problem> {
    let find = |name: &str| given.get(name).filter(|value| !value.is_null());
    let plain = find("user_data");
    let encoded = find("user_data_base64");
    if plain.is_some() && encoded.is_some() {
        return Err(Problem::new(
            "user_data_base64",
            format!(
                "cannot be combined with {}",
                Suggestion::argument("user_data")
            ),
        ));
    }

    let plain = plain.and_then(|value| UserData::deserialize(value).ok());
    let encoded = encoded.and_then(|value| STANDARD.decode(value.as_str()?.trim()).ok());
    for (name, data) in [
        ("user_data", plain.map(|data| data.0)),
        ("user_data_base64", encoded),
    ] {
        let error = data.as_deref().and_then(|data| match str::from_utf8(data) {
            Ok(text) => super::user_data_error(text),
            Err(_) => super::user_data_size_error(data),
        });
        if let Some(error) = error {
            return Err(Problem::new(name, error));
        }
        for problem in data.map(user_data_problems).unwrap_or_default() {
            warn(&format!("`{name}` {problem}"));
        }
    }
    Ok(())
}

impl From<Vec<u8>> for UserData {
    fn from(bytes: Vec<u8>) -> Self {
        Self(bytes)
    }
}

impl From<&str> for UserData {
    fn from(text: &str) -> Self {
        Self(text.into())
    }
}

impl From<String> for UserData {
    fn from(text: String) -> Self {
        Self(text.into())
    }
}

impl From<&String> for UserData {
    fn from(text: &String) -> Self {
        text.as_str().into()
    }
}

impl fmt::Debug for UserData {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "*** ({} bytes)", self.0.len())
    }
}

/// Serializes the data as `***`.
impl Serialize for UserData {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(MASK)
    }
}

/// Deserializes from a string or from `{"base64": "…"}`.
impl<'de> Deserialize<'de> for UserData {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match Value::deserialize(deserializer)? {
            Value::String(text) if text == MASK => Err(serde::de::Error::custom(
                "found the mask `***` in place of user data; store the result of `expose`",
            )),
            Value::String(text) => Ok(text.into()),
            value => value["base64"]
                .as_str()
                .and_then(|encoded| STANDARD.decode(encoded).ok())
                .map(Self)
                .ok_or_else(|| serde::de::Error::custom("expected text or bytes")),
        }
    }
}

impl Described for UserData {
    const TYPE: Type = Type::Bytes;
}

impl ToArg for UserData {
    fn give(&self) -> Option<Value> {
        Some(match std::str::from_utf8(&self.0) {
            Ok(text) => text.into(),
            Err(_) => json!({ "base64": STANDARD.encode(&self.0) }),
        })
    }
}

taken!(UserData);
