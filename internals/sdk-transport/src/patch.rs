//! A field in an update request, which can be kept, set or cleared.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The change to one field in an update request: keep it, set it or clear it.
///
/// In JSON, Python and Node, an omitted field is kept, `null` clears it, and any other value sets it, even an empty
/// value. Use it with `#[serde(default, skip_serializing_if = "Patch::is_keep")]`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Patch<T> {
    /// Keep the current value. The field is not sent.
    #[default]
    Keep,
    /// Set the field to this value.
    Set(T),
    /// Clear the field's value on the server.
    Clear,
}

impl<T> Patch<T> {
    /// Returns whether this is [`Patch::Keep`], which means that the field is not sent.
    pub const fn is_keep(&self) -> bool {
        matches!(self, Self::Keep)
    }

    /// Converts `&Patch<T>` to `Patch<&T>`.
    pub const fn as_ref(&self) -> Patch<&T> {
        match self {
            Self::Keep => Patch::Keep,
            Self::Set(value) => Patch::Set(value),
            Self::Clear => Patch::Clear,
        }
    }
}

impl<T> From<T> for Patch<T> {
    fn from(value: T) -> Self {
        Self::Set(value)
    }
}

impl From<&str> for Patch<String> {
    fn from(text: &str) -> Self {
        Self::Set(text.to_owned())
    }
}

impl<T: Serialize> Serialize for Patch<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Keep | Self::Clear => serializer.serialize_none(),
            Self::Set(value) => value.serialize(serializer),
        }
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Patch<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Option::deserialize(deserializer)?.map_or(Self::Clear, Self::Set))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Update {
        #[serde(default, skip_serializing_if = "Patch::is_keep")]
        name: Patch<String>,
    }

    #[test]
    fn absent_null_and_empty_round_trip_as_distinct_values() {
        for (json, expected) in [
            ("{}", Patch::Keep),
            (r#"{"name":null}"#, Patch::Clear),
            (r#"{"name":""}"#, Patch::Set(String::new())),
        ] {
            let update: Update = serde_json::from_str(json).unwrap();
            assert_eq!(update.name, expected);
            assert_eq!(serde_json::to_string(&update).unwrap(), json);
        }
    }
}
