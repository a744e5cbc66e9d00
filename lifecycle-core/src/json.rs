//! Reads the engine's input from JSON, with errors that locate the invalid field.
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::model::sanitize_for_display;
use crate::prelude::*;
use crate::spec::closest_known_name;
use crate::{ClusterSpec, Code, PcgSpec, Refusal, World, canonical_json};

/// Field names that are reserved for future features and reported as unsupported.
const RESERVED_FIELDS: [&str; 14] = [
    "delete_hint",
    "ip_address",
    "ip_addresses",
    "ip_reservations",
    "locale",
    "maintenance_window",
    "maintenance_windows",
    "partition",
    "promote_learners",
    "static_ip",
    "static_ips",
    "static_ip_pool",
    "upgrade_path",
    "worst_single_failure",
];

/// Deserializes an engine type from JSON, with errors that locate the invalid field.
///
/// ```
/// use lifecycle_core::{Code, Desired, read_json};
///
/// let text = r#"{"clusters": [{"id": "prod", "requested_ms": 0, "control_plan": null}]}"#;
/// let refusal = read_json::<Desired>(text).unwrap_err();
///
/// assert_eq!(refusal.code, Code::UnknownField);
/// assert_eq!(refusal.args["path"], "/clusters/0/control_plan");
/// assert_eq!(refusal.hint, "did you mean `control_plane`?");
/// ```
///
/// # Errors
/// The `path` argument of the error is a JSON pointer to the invalid value. The code is one of:
///
/// - [`Code::UnknownField`] for an unknown field, with the closest known name as a hint.
/// - [`Code::Unsupported`] for a field that is reserved for a future feature.
/// - [`Code::Required`], [`Code::Type`] or [`Code::Invalid`] for a missing field, wrong type or invalid value.
/// - [`Code::DuplicateField`] for a repeated field.
/// - [`Code::Syntax`] for text that is not JSON. This error has no `path`.
pub fn read_json<T: DeserializeOwned>(text: &str) -> Result<T, Refusal> {
    serde_json::from_str(text).map_err(|error| {
        let Ok(value) = serde_json::from_str::<Value>(text) else {
            let refusal = Refusal::new(
                Code::Syntax,
                format!("the input is not valid JSON: {error}"),
            );
            return refusal.hint("correct the syntax at that line and column");
        };
        let (path, message) = locate_deserialize_error::<T>(text, &value)
            .unwrap_or_else(|| (String::new(), message_without_position(&error)));
        deserialize_error_refusal(path, &message)
    })
}

/// Checks whether `value` fails to deserialize as `T` because of an unknown or unsupported field.
///
/// Returns a [`Code::UnknownField`] or [`Code::Unsupported`] error in that case, and `None` otherwise. Use it if you
/// deserialize values yourself and report other errors in your own way.
#[must_use]
pub fn unknown_field<T: DeserializeOwned>(value: &Value) -> Option<Refusal> {
    let (path, message) = locate_deserialize_error::<T>(&value.to_string(), value)?;
    unknown_field_refusal(&path, &message)
}

/// Returns the JSON pointer and the message of the error that deserializing `text` gives. `value` is the parsed `text`.
fn locate_deserialize_error<T: DeserializeOwned>(
    text: &str,
    value: &Value,
) -> Option<(String, String)> {
    let whole = first_error_with_path::<T>(text)?;
    // A request is a tagged enum, which serde buffers without paths, so its parts are checked separately.
    let in_part = value.get("kind").and_then(|_| {
        locate_error_in_field::<ClusterSpec>(value, "cluster")
            .or_else(|| locate_error_in_field::<PcgSpec>(value, "pcg"))
    });
    in_part.or(Some(whole))
}

fn locate_error_in_field<T: DeserializeOwned>(
    value: &Value,
    name: &str,
) -> Option<(String, String)> {
    let (path, message) = first_error_with_path::<T>(&value.get(name)?.to_string())?;
    Some((format!("/{name}{path}"), message))
}

fn first_error_with_path<T: DeserializeOwned>(text: &str) -> Option<(String, String)> {
    let error = serde_json::from_str::<T>(text).err()?;
    let path = json_input::error_path::<T>(text, &error);
    Some((path.to_pointer(), message_without_position(&error)))
}

/// The message of an error in valid JSON, without the line and column.
fn message_without_position(error: &serde_json::Error) -> String {
    match json_input::message_without_position(error).as_str() {
        // serde_json reports a number or a list in place of an enum as a syntax error.
        "expected value" => "invalid type: expected a string".to_owned(),
        reason => reason.to_owned(),
    }
}

fn deserialize_error_refusal(path: String, message: &str) -> Refusal {
    if let Some(refusal) = unknown_field_refusal(&path, message) {
        return refusal;
    }
    let (code, hint) = if message.starts_with("missing field") {
        (Code::Required, "add the missing field")
    } else if message.starts_with("duplicate field") {
        (Code::DuplicateField, "remove the duplicate field")
    } else if message.starts_with("invalid type") {
        (Code::Type, "use a value of the expected type")
    } else {
        (Code::Invalid, "use a valid value for this field")
    };
    let at = if path.is_empty() { "" } else { ": " };
    let refusal = Refusal::new(code, format!("{path}{at}{message}"));
    refusal.hint(hint).with_arg(arg::PATH, path)
}

/// Converts serde's "unknown field" message to `E_UNKNOWN_FIELD` or `E_UNSUPPORTED`.
fn unknown_field_refusal(path: &str, message: &str) -> Option<Refusal> {
    let (_, rest) = message.split_once("unknown field `")?;
    // Search from the end, because the field name can contain any text.
    let (name, known) = rest
        .rsplit_once("`, expected ")
        .or_else(|| rest.rsplit_once("`, there are no "))?;
    let known: Vec<&str> = known.split('`').skip(1).step_by(2).collect();
    let shown = sanitize_for_display(name);

    // The path inside a tagged value lacks the field name, so append it.
    let path = match path.rsplit('/').next() {
        Some(last) if last == escape_pointer_token(name) => path.to_owned(),
        _ => format!("{path}/{}", escape_pointer_token(name)),
    };

    let (code, message, hint) = if RESERVED_FIELDS.contains(&name) {
        let message = format!("{path}: field `{shown}` is not supported yet");
        (Code::Unsupported, message, "remove the field".to_owned())
    } else {
        let hint = match closest_known_name(name, &known) {
            Some(near) => format!("did you mean `{near}`?"),
            None if known.is_empty() => "remove the field".to_owned(),
            None => format!("use one of these fields: {}", known.join(", ")),
        };
        let message = format!("{path}: unknown field `{shown}`");
        (Code::UnknownField, message, hint)
    };

    let args = facts! {"field": shown, PATH: path};
    Some(Refusal::new(code, message).hint(hint).args(args))
}

/// Runs [`decide`](crate::decide()) on JSON text, for the Node.js binding. A controller calls it at every poll, and only
/// this crate's copy of the parser is optimised for speed.
///
/// # Errors
/// Fails like [`read_json`] if the input is invalid.
#[doc(hidden)]
pub fn decide_from_text(world: &str) -> Result<String, Refusal> {
    let decision = crate::decide(&read_json::<World>(world)?);
    canonical_json(&decision).map_err(|error| Refusal::new(Code::Invalid, error.to_string()))
}
