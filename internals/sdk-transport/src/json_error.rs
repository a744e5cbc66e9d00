//! The path and the reason of a JSON deserialization error.

use serde::de::DeserializeSeed;
use serde_path_to_error::Track;

/// Deserializes `json` again to find the path of the invalid value, such as `items[3].size`. The path of the whole
/// text is `.`.
///
/// Tracking allocates for every key, which is why the first attempt runs without it.
pub(crate) fn find_error_path<'de>(json: &'de [u8], seed: impl DeserializeSeed<'de>) -> String {
    let mut track = Track::new();
    let mut deserializer = serde_json::Deserializer::from_slice(json);
    drop(seed.deserialize(serde_path_to_error::Deserializer::new(
        &mut deserializer,
        &mut track,
    )));
    let path = track.path().to_string();
    // If the JSON is truncated inside an object, the last path segment has no key.
    match path.trim_end_matches('?').trim_end_matches('.') {
        "" => ".".to_owned(),
        path => path.to_owned(),
    }
}

/// The message of an error. Only syntax errors keep their line and column.
pub(crate) fn error_reason(error: &serde_json::Error) -> String {
    let message = error.to_string();
    if message.starts_with("recursion limit exceeded") {
        return "the nesting exceeds the limit of 128 levels".to_owned();
    }
    let position = format!(" at line {} column {}", error.line(), error.column());
    match message.strip_suffix(&position) {
        Some(reason) if error.is_data() => reason.to_owned(),
        _ => message,
    }
}
