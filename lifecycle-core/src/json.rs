//! JSON entry points of the engine. They return canonical JSON, so the output is identical in every language binding.
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::model::sanitize_for_display;
use crate::prelude::*;
use crate::spec::closest_known_name;
use crate::{
    ClusterSpec, Code, Desired, NetworkInput, PcgSpec, PreviewOptions, Refusal, Request, World,
    canonical_json,
};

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
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{Code, Desired, read_json};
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

fn to_canonical_json<T: Serialize + ?Sized>(value: &T) -> Result<String, Refusal> {
    canonical_json(value).map_err(|error| Refusal::new(Code::Invalid, error.to_string()))
}

/// Validates a desired state, as [`validate`](crate::validate()) does, but with JSON text. Takes a [`Desired`] and
/// returns a list of [`Finding`](crate::Finding).
///
/// # Errors
/// Fails like [`read_json`] if the input is invalid.
#[doc(hidden)]
pub fn validate_json(desired: &str) -> Result<String, Refusal> {
    to_canonical_json(&crate::validate(&read_json::<Desired>(desired)?))
}

/// Checks whether a request is allowed, as [`admit`](crate::admit()) does, but with JSON text. Takes a [`Request`] and a
/// [`World`], and returns an [`Admission`](crate::Admission).
///
/// # Errors
/// Fails like [`read_json`] if the input is invalid, and like `admit` if the request is rejected.
#[doc(hidden)]
pub fn admit_json(request: &str, world: &str) -> Result<String, Refusal> {
    let request: Request = read_json(request)?;
    to_canonical_json(&crate::admit(&request, &read_json(world)?)?)
}

/// Returns the next actions, as [`decide`](crate::decide()) does, but with JSON text. Takes a [`World`] and returns a
/// [`Decision`](crate::Decision).
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{Code, decide_json};
///
/// let decision = decide_json(r#"{"now_ms": 1770000000000}"#)?;
/// assert!(decision.starts_with(r#"{"actions":[]"#));
///
/// let refusal = decide_json(r#"{"now_ms": 1, "desired": {"partition": 3}}"#).unwrap_err();
/// assert_eq!(refusal.code, Code::Unsupported);
/// assert_eq!(refusal.args["field"], "partition");
/// # Ok::<(), palette_maas::lifecycle::Refusal>(())
/// ```
///
/// # Errors
/// Fails like [`read_json`] if the input is invalid.
#[doc(hidden)]
pub fn decide_json(world: &str) -> Result<String, Refusal> {
    to_canonical_json(&crate::decide(&read_json::<World>(world)?))
}

/// Plans a request, as [`preview`](crate::preview()) does, but with JSON text. Takes a [`World`], a [`Request`] and
/// [`PreviewOptions`], and returns a [`Plan`](crate::Plan).
///
/// # Errors
/// Fails like [`read_json`] if the input is invalid. A rejected request is not an error: it appears in the plan's
/// `blockers`.
#[doc(hidden)]
pub fn preview_json(
    world: &str,
    request: Option<&str>,
    options: Option<&str>,
) -> Result<String, Refusal> {
    let request: Option<Request> = request.map(read_json).transpose()?;
    let options: Option<PreviewOptions> = options.map(read_json).transpose()?;
    let world = read_json(world)?;
    let options = options.unwrap_or_default();
    to_canonical_json(&crate::preview(&world, request.as_ref(), &options))
}

/// Calculates the IP addresses needed, as [`plan_network`](crate::plan_network) does, but with JSON text. Takes a
/// [`NetworkInput`] and returns a [`NetworkPlan`](crate::NetworkPlan).
///
/// # Errors
/// Fails like [`read_json`] if the input is invalid.
#[doc(hidden)]
pub fn plan_network_json(input: &str) -> Result<String, Refusal> {
    to_canonical_json(&crate::plan_network(&read_json::<NetworkInput>(input)?))
}
