//! Canonical JSON serialization.
use serde::Serialize;

use crate::prelude::*;

/// Serializes a value to canonical JSON, so that equal values give identical bytes.
///
/// Keys are sorted, and there is no whitespace. The engine's types contain no floats, and its input types omit fields
/// that have their default value.
///
/// # Errors
/// Fails only if the value's `Serialize` implementation fails, which never happens for the types of this crate.
pub fn canonical_json<T: Serialize + ?Sized>(value: &T) -> Result<String, serde_json::Error> {
    // Converting to a `Value` sorts the keys: its map is a BTreeMap, because the workspace keeps `preserve_order` off.
    serde_json::to_string(&serde_json::to_value(value)?)
}
