//! Reads an argument whose absence means "no limit" or "all".

use serde::{Deserialize, Deserializer};

/// Rejects `null`, which comes from an unset variable and must not silently mean the same as an omitted argument.
pub(crate) fn deserialize<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
    argument: D,
) -> Result<Option<T>, D::Error> {
    T::deserialize(argument).map(Some)
}
