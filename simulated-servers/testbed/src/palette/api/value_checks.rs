//! Rejects values that pass the schema but are meaningless, such as a schedule that never fires or an invalid location.

use lifecycle_core::spec::Schedule;
use serde_json::Value;

/// Describes the first invalid value in a body, including its field path.
pub(crate) fn find_invalid_value(place: &str, body: &Value) -> Option<String> {
    match body {
        Value::Object(fields) => fields.iter().find_map(|(name, value)| {
            let place = if place.is_empty() {
                name.clone()
            } else {
                format!("{place}.{name}")
            };
            let is_valid_value = match (name.as_str(), value) {
                ("schedule" | "scheduledRunTime", Value::String(text)) => {
                    text.is_empty() || Schedule::try_from(text.clone()).is_ok()
                }
                ("timezone", Value::String(text)) => text.is_empty() || is_timezone(text),
                ("latitude", Value::Number(angle)) => is_angle_in_range(angle, 90.0),
                ("longitude", Value::Number(angle)) => is_angle_in_range(angle, 180.0),
                _ => return find_invalid_value(&place, value),
            };
            (!is_valid_value).then(|| format!("{place}: {value} is not a valid {name}"))
        }),
        Value::Array(items) => {
            let mut items = items.iter().enumerate();
            items.find_map(|(index, item)| find_invalid_value(&format!("{place}[{index}]"), item))
        }
        _ => None,
    }
}

fn is_angle_in_range(angle: &serde_json::Number, most: f64) -> bool {
    angle.as_f64().is_some_and(|angle| angle.abs() <= most)
}

/// Accepts every name on systems without a time zone database.
fn is_timezone(name: &str) -> bool {
    let known = jiff::tz::db();
    known.get(name).is_ok() || known.available().next().is_none()
}
