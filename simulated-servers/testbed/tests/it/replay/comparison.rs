//! Compares a response with its recording.

use std::collections::{BTreeSet, HashMap};

use serde_json::Value;

use super::ids::IdMap;
use super::recording::Recording;

/// The response headers that are compared, because clients may read them.
const COMPARED_HEADERS: [&str; 8] = [
    "content-type",
    "vary",
    "x-maas-api-hash",
    "x-frame-options",
    "allow",
    "location",
    "www-authenticate",
    "retry-after",
];
/// Lists in arbitrary database order, and the field that identifies their items.
pub(crate) const UNORDERED_LISTS: [(&str, &str); 2] = [
    ("machines-accept-all", "hostname"),
    ("get-installation-results_", "id"),
];

/// Sorts the choices in an error message, because MAAS prints them in random order.
pub(crate) fn sorted_choices(text: &str) -> Option<Value> {
    let (before, choices) = text.split_once("valid storage_layout.  It should be one of: ")?;
    let mut choices: Vec<&str> = choices.trim_end_matches('.').split(", ").collect();
    choices.sort_unstable();
    Some(format!("{before}{}", choices.join(", ")).into())
}

/// Masks nondeterministic values: IDs of script results, events (keeping their gaps) and objects that commissioning
/// recreates, random strings and elapsed times.
pub(crate) fn normalise(value: &mut Value) {
    let newest = value["events"][0]["id"].as_u64();
    normalise_inner(value, newest);
}

pub(crate) fn normalise_inner(value: &mut Value, newest_event: Option<u64>) {
    let relative = |number: u64| {
        newest_event.map(|newest| format!("newest minus {}", newest.abs_diff(number)))
    };
    match value {
        Value::Object(object) => {
            let is_event = object.contains_key("level") && object.contains_key("node");
            let is_new = object.get("type").is_some_and(|kind| kind == "partition")
                || object.contains_key("mode");
            for (key, inner) in object {
                let is_result = key.starts_with("current_") && key.ends_with("_result_id");
                match key.as_str() {
                    _ if is_result && inner.is_number() => *inner = "a number".into(),
                    "created" | "updated" | "started" | "ended" | "last_ping" | "runtime"
                        if inner.as_str().is_some_and(|text| !text.is_empty()) =>
                    {
                        *inner = "a time".into();
                    }
                    "starttime" | "endtime" if inner.is_number() => *inner = "a time".into(),
                    "uuid" if inner.is_string() => *inner = "random".into(),
                    "id" if is_event => {
                        *inner = inner.as_u64().and_then(relative).into();
                    }
                    "id" | "resource_uri" if is_new => *inner = "recreated".into(),
                    "next_uri" | "prev_uri" => {
                        if let Some((before, number)) =
                            inner.as_str().and_then(|uri| uri.rsplit_once('='))
                            && let Some(relative) = number.parse().ok().and_then(relative)
                        {
                            *inner = format!("{before}={relative}").into();
                        }
                    }
                    _ => normalise_inner(inner, newest_event),
                }
            }
        }
        Value::Array(list) => list
            .iter_mut()
            .for_each(|inner| normalise_inner(inner, newest_event)),
        Value::String(text) => {
            if let Some(sorted) = sorted_choices(text) {
                *value = sorted;
            }
        }
        _ => {}
    }
}

/// Masks Unix timestamps, which depend on the recording date.
pub(crate) fn mask_timestamps(text: &str) -> String {
    let mut out = String::new();
    let mut digits = String::new();
    for c in text.chars().chain(['\0']) {
        if c.is_ascii_digit() {
            digits.push(c);
            continue;
        }
        out.push_str(if digits.len() >= 10 {
            "a time"
        } else {
            &digits
        });
        digits.clear();
        out.push(c);
    }
    out
}

/// Appends the differences between two JSON values to `out`.
pub(crate) fn collect_differences(
    path: &str,
    expected: &Value,
    found: &Value,
    out: &mut Vec<String>,
) {
    match (expected, found) {
        (Value::Object(expected), Value::Object(found)) => {
            for key in expected.keys().chain(found.keys()).collect::<BTreeSet<_>>() {
                let missing = Value::from("(missing)");
                let inner = format!("{path}.{key}");
                collect_differences(
                    &inner,
                    expected.get(key).unwrap_or(&missing),
                    found.get(key).unwrap_or(&missing),
                    out,
                );
            }
        }
        (Value::Array(expected), Value::Array(found)) if expected.len() == found.len() => {
            for (index, (expected, found)) in expected.iter().zip(found).enumerate() {
                collect_differences(&format!("{path}[{index}]"), expected, found, out);
            }
        }
        _ if expected == found => {}
        (Value::Number(a), Value::Number(b)) if a.as_f64() == b.as_f64() => {}
        _ => {
            let short = |value: &Value| value.to_string().chars().take(160).collect::<String>();
            out.push(format!(
                "{path}: recorded {}, found {}",
                short(expected),
                short(found)
            ));
        }
    }
}

pub(crate) struct ActualResponse {
    pub(crate) status: u16,
    pub(crate) headers: HashMap<String, String>,
    pub(crate) body: Vec<u8>,
}

pub(crate) fn compare(recording: &Recording, answer: &ActualResponse, ids: &IdMap) -> Vec<String> {
    let expected = &recording.response;
    let mut out = Vec::new();
    let text = ids.to_recorded(&String::from_utf8_lossy(&answer.body));
    if expected["status"] != answer.status {
        let start: String = text.chars().take(200).collect();
        return vec![format!(
            "status: recorded {}, found {}: {start}",
            expected["status"], answer.status
        )];
    }
    for header in COMPARED_HEADERS {
        let recorded = expected["headers"][header].as_str();
        let found = answer.headers.get(header).map(String::as_str);
        if recorded != found {
            out.push(format!("{header}: recorded {recorded:?}, found {found:?}"));
        }
    }
    if let Some(json) = expected.get("json") {
        let mut found: Value = serde_json::from_str(&text).unwrap_or(Value::String(text));
        let mut json = json.clone();
        for value in [&mut json, &mut found] {
            normalise(value);
            if let Some((_, key)) = UNORDERED_LISTS
                .iter()
                .find(|(name, _)| *name == recording.name)
            {
                let list = value.as_array_mut().expect("a list");
                list.sort_by_key(|item| {
                    (item[key].as_u64(), item[key].as_str().map(str::to_owned))
                });
            }
        }
        collect_differences("", &json, &found, &mut out);
    } else if let Some(recorded) = expected["text"].as_str()
        && mask_timestamps(recorded) != mask_timestamps(&text)
    {
        out.push(format!("text: recorded {recorded:?}, found {text:?}"));
    }
    out
}
