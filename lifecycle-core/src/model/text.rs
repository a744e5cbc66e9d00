//! Text helpers for messages.
use core::fmt::Display;

use serde::Serialize;
use serde_json::Value;

use crate::prelude::*;

/// Formats a count with the singular or plural noun, such as `1 machine` or `2 machines`.
pub(crate) fn count_with_noun<N: Copy + Display + PartialEq + From<u8>>(
    n: N,
    one: &str,
    more: &str,
) -> String {
    let noun = if n == N::from(1) { one } else { more };
    format!("{n} {noun}")
}

/// Returns the JSON name of an enum variant.
pub(crate) fn json_name(of: &impl Serialize) -> String {
    match serde_json::to_value(of) {
        Ok(Value::String(name)) => name,
        _ => String::new(),
    }
}
