//! Locates deserialization errors in JSON, with one compiled deserializer for each type.
//!
//! Serde compiles a type's deserializer again for each source: text, a `Value`, and path tracking around either. This
//! crate uses only the deserializer for text. It stops at the first invalid token, so the shortest prefix of the text
//! that repeats an error ends at the invalid value.

#![no_std]

extern crate alloc;

mod locate;
mod path;
mod tokens;
mod value;

pub use locate::{error_path, message_without_position};
pub use path::Path;
pub use value::{ValueError, from_value};

/// Deserializes text as some type, and returns only the error.
type Check = fn(&str) -> Option<serde_json::Error>;

fn check<T: serde::de::DeserializeOwned>(text: &str) -> Option<serde_json::Error> {
    serde_json::from_str::<T>(text).err()
}
