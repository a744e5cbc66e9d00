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
    // Another crate of the program may have turned on `preserve_order`.
    let mut value = serde_json::to_value(value)?;
    value.sort_all_objects();
    serde_json::to_string(&value)
}
