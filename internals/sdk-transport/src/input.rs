//! Parses user input from the language bindings. Errors give the path of the invalid value and suggest corrections.
//!
//! Errors never include an option's value, because any option could contain a secret by mistake.

use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::Value;

use crate::{Error, Message, Suggestion, json_error, message, text::without_value};

/// Whether error messages can include the invalid value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quoting {
    /// Never include the value, because it may be a secret.
    Never,
    /// Include the value. Use this for input that cannot contain secrets, such as the engine's documents.
    Plain,
}

/// Parses JSON text. `root` is the name of the value in error messages.
///
/// # Errors
/// [`InvalidInput`](crate::ErrorKind::InvalidInput), built by [`refused`].
pub fn from_json<T: DeserializeOwned>(
    root: &str,
    text: &str,
    quoting: Quoting,
) -> Result<T, Error> {
    serde_json::from_str(text).map_err(|error| {
        let path = json_input::error_path::<T>(text, &error).to_string();
        refused(root, &path, &reason_for(text, &error), quoting, &[])
    })
}

fn reason_for(text: &str, error: &serde_json::Error) -> String {
    let reason = json_error::error_reason(error);
    // serde_json reports a number or a list in place of an enum as a syntax error.
    if reason.starts_with("expected value") && serde_json::from_str::<IgnoredAny>(text).is_ok() {
        return "expected text".to_owned();
    }
    reason
}

/// Like [`from_json`], for a value that is already parsed.
///
/// # Errors
/// [`InvalidInput`](crate::ErrorKind::InvalidInput), built by [`refused`].
#[doc(hidden)]
pub fn from_value<T: DeserializeOwned>(
    root: &str,
    value: &Value,
    quoting: Quoting,
) -> Result<T, Error> {
    json_input::from_value(value)
        .map_err(|error| refused(root, &error.path.to_string(), &error.message, quoting, &[]))
}

/// Builds the error for a value at `path` under `root` that serde rejected with `message`.
///
/// For an unknown field, the error suggests a similar name from serde's known fields and from `also_known`.
pub fn refused(
    root: &str,
    path: &str,
    message: &str,
    quoting: Quoting,
    also_known: &[&str],
) -> Error {
    let place = match (root, path) {
        (_, "." | "" | "?") => root.to_owned(),
        ("", path) => path.to_owned(),
        (root, path) if path.starts_with('[') => format!("{root}{path}"),
        (root, path) => format!("{root}.{path}"),
    };

    if let Some((name, known)) = parse_unknown_name(message, "unknown field `") {
        let within = place
            .strip_suffix(name)
            .map_or(place.as_str(), |rest| rest.trim_end_matches('.'));
        let error = unknown(name, &[known.as_slice(), also_known].concat());
        return if within.is_empty() {
            error
        } else {
            Error::invalid_input(format!("{within}: {}", error.message()))
                .with_hint(error.hint().unwrap_or_default())
        };
    }

    let (message, hint) = match parse_unknown_name(message, "unknown variant `") {
        // A near miss of a known name is not a secret.
        Some((name, known)) => match (nearest_name(name, &known), quoting) {
            (Some(nearest), _) => (
                format!("unknown value `{name}`"),
                Some(format!("did you mean `{nearest}`?")),
            ),
            (None, Quoting::Plain) => (
                format!(
                    "unknown value `{name}`, expected one of: {}",
                    known.join(", ")
                ),
                None,
            ),
            (None, Quoting::Never) => (format!("expected one of {}", known.join(", ")), None),
        },
        None => (rewrite_serde_error(message, quoting), None),
    };

    let error = if place.is_empty() {
        Error::invalid_input(message)
    } else {
        Error::invalid_input(message![
            Suggestion::argument(place),
            format!(": {message}")
        ])
    };
    match hint {
        Some(hint) => error.with_hint(hint),
        None => error,
    }
}

/// Builds the error for an unknown option, and suggests a similar name from `known`.
pub fn unknown(name: &str, known: &[&str]) -> Error {
    unknown_among(name, known, &[])
}

/// Like [`unknown`], but also recognizes aliases. `others` holds pairs of an alias and the known name.
pub fn unknown_among(name: &str, known: &[&str], others: &[(&str, &str)]) -> Error {
    unknown_spelled(name, known, others, Message::from)
}

/// Like [`unknown_among`], but shows each known name as `spell` returns it.
pub(crate) fn unknown_spelled<'a>(
    name: &str,
    known: &[&'a str],
    others: &[(&str, &'a str)],
    spell: impl Fn(&'a str) -> Message,
) -> Error {
    let hint = match (suggest_name(name, known, others), known.split_first()) {
        (Some(meant), _) => message!["did you mean `", spell(meant), "`?"],
        (None, None) => "remove it, because no options are accepted here".into(),
        (None, Some((first, rest))) => {
            let start = message!["use one of: ", spell(first)];
            rest.iter()
                .fold(start, |hint, name| message![hint, ", ", spell(name)])
        }
    };
    Error::invalid_input(format!("unknown field `{}`", without_value(name))).with_hint(hint)
}

/// Returns the known name that the user probably meant.
pub(crate) fn suggest_name<'a>(
    given: &str,
    known: &[&'a str],
    others: &[(&str, &'a str)],
) -> Option<&'a str> {
    let name = to_snake_case(given);
    let is_known = |meant: &&str| known.contains(meant);
    let same = known
        .iter()
        .copied()
        .find(|known| to_snake_case(known) == name);
    let by_alias = || {
        let mut others = others.iter();
        let other = others
            .find(|(other, _)| to_snake_case(other.rsplit('/').next().unwrap_or(other)) == name);
        other.map(|(_, known)| *known).filter(is_known)
    };
    // Match by suffix, for example to suggest `pool` for `resource_pool`.
    let shorter = || {
        let mut known = known.iter().copied();
        known.find(|known| {
            name.strip_suffix(&to_snake_case(known))
                .is_some_and(|before| before.ends_with('_'))
        })
    };
    same.or_else(by_alias)
        .or_else(|| nearest_name(given, known).or_else(|| nearest_name(&name, known)))
        .or_else(shorter)
}

/// Converts a name such as `approveRepave` to `approve_repave`.
fn to_snake_case(name: &str) -> String {
    let mut text = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() {
            text.push('_');
        }
        text.push(letter.to_ascii_lowercase());
    }
    text
}

/// Returns the known name with the smallest edit distance, if it is close enough to be a typo.
pub(crate) fn nearest_name<'a>(name: &str, known: &[&'a str]) -> Option<&'a str> {
    known
        .iter()
        .map(|known| {
            let same = name.chars().zip(known.chars());
            let same = same.take_while(|(given, known)| given == known).count();
            (
                distance_of_start(name, known),
                std::cmp::Reverse(same),
                *known,
            )
        })
        .filter(|(distance, _, known)| *distance <= known.len().div_ceil(3))
        .min()
        .map(|(_, _, nearest)| nearest)
}

/// Compares only the start of a long name, because the cost is the product of both lengths.
fn distance_of_start(name: &str, known: &str) -> usize {
    const MAX_COMPARED_CHARS: usize = 256;
    untrusted_text::spelling::edit_distance(
        &name.chars().take(MAX_COMPARED_CHARS).collect::<String>(),
        known,
    )
}

/// The known names, the most similar first.
pub(crate) fn sort_by_similarity<'a>(
    name: &str,
    known: impl Iterator<Item = &'a str>,
) -> Vec<&'a str> {
    let mut known: Vec<&str> = known.collect();
    known.sort_by_cached_key(|known| distance_of_start(name, known));
    known
}

/// Extracts the unknown name and the expected names from a serde error.
fn parse_unknown_name<'a>(message: &'a str, before: &str) -> Option<(&'a str, Vec<&'a str>)> {
    let (_, rest) = message.split_once(before)?;
    // Split from the end, because the name may contain the separator.
    let (name, known) = rest
        .rsplit_once("`, expected ")
        .or_else(|| rest.rsplit_once("`, there are no "))?;
    Some((name, known.split('`').skip(1).step_by(2).collect()))
}

/// Rewrites a serde type error without Rust terms.
fn rewrite_serde_error(message: &str, quoting: Quoting) -> String {
    if message.contains("did not match any variant of untagged enum") {
        return "expected a value of another type".to_owned();
    }
    if let Some(field) = message.strip_prefix("missing field ") {
        return format!("{field} is missing");
    }

    let (before, rest, of_wrong_type) = match (
        message.split_once("invalid type: "),
        message.split_once("invalid value: "),
    ) {
        (Some((before, rest)), _) => (before, rest, true),
        (None, Some((before, rest))) => (before, rest, false),
        (None, None) => return message.to_owned(),
    };
    // Split from the end, because the value may contain the separator.
    let Some((found, expected)) = rest.rsplit_once(", expected ") else {
        return format!("{before}invalid value");
    };
    let (expected, position) = match expected.find(" at line ") {
        Some(at) => expected.split_at(at),
        None => (expected, ""),
    };

    let (kind, value) = found.split_at(found.find(['"', '`']).unwrap_or(found.len()));
    let found = match quoting {
        Quoting::Plain if !value.is_empty() => format!(", not {}", value.trim_matches('`')),
        _ if of_wrong_type => format!(", not {}", neutral_type_name(kind.trim())),
        _ => String::new(),
    };
    format!(
        "{before}expected {}{found}{position}",
        neutral_type_name(expected)
    )
}

/// Returns a language-neutral name for a serde type.
fn neutral_type_name(name: &str) -> &str {
    match name {
        "u8" => "an integer from 0 to 255",
        "u16" => "an integer from 0 to 65535",
        "u32" => "an integer from 0 to 4294967295",
        "u64" | "usize" => "a non-negative integer",
        "i8" | "i16" | "i32" | "i64" | "isize" | "integer" => "an integer",
        "f32" | "f64" => "a number",
        "floating point" => "a decimal number",
        "a boolean" | "boolean" => "true or false",
        "a string" | "string" => "text",
        "a sequence" | "sequence" => "a list",
        "a map" | "map" => "an object",
        "unit value" => "null",
        name if name.starts_with("struct ") => "an object",
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde::Deserialize;

    use super::*;

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "snake_case")]
    enum Mode {
        Hard,
        Soft,
    }

    #[derive(Debug, Deserialize)]
    #[serde(untagged)]
    enum Size {
        Number(#[expect(dead_code, reason = "only reading it matters")] u32),
        Name(#[expect(dead_code, reason = "only reading it matters")] String),
    }

    #[derive(Debug, Deserialize)]
    struct Disk {
        #[expect(dead_code, reason = "only reading it matters")]
        name: String,
    }

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields, default)]
    #[derive(Default)]
    struct Options {
        count: Option<u8>,
        flag: Option<bool>,
        list: Vec<u32>,
        mode: Option<Mode>,
        deep: Option<Box<Options>>,
        size: Option<Size>,
        disk: Option<Disk>,
    }

    fn parse_error_for(json: &serde_json::Value) -> Error {
        from_json::<Options>("", &json.to_string(), Quoting::Never).unwrap_err()
    }

    #[test]
    fn errors_report_the_path_and_the_reason() {
        use serde_json::json;
        for (json, expected_message) in [
            (
                json!({"cuont": 1}),
                "unknown field `cuont`; did you mean `count`?",
            ),
            (json!({"flag:hunter2": null}), "unknown field `flag:***`"),
            (
                json!({"zzz": 1}),
                "use one of: count, flag, list, mode, deep, size, disk",
            ),
            (
                json!({"deep": {"flog": true}}),
                "deep: unknown field `flog`; did you mean `flag`?",
            ),
            (
                json!({"count": "x"}),
                "`count`: expected an integer from 0 to 255, not text",
            ),
            (
                json!({"count": 300}),
                "`count`: expected an integer from 0 to 255",
            ),
            (
                json!({"list": [1, "x"]}),
                "`list[1]`: expected an integer from 0 to 4294967295, not text",
            ),
            (
                json!({"mode": "hrad"}),
                "`mode`: unknown value `hrad`; did you mean `hard`?",
            ),
            (
                json!({"mode": "loud"}),
                "`mode`: expected one of hard, soft",
            ),
            (json!(3), "expected an object, not an integer"),
        ] {
            let error = parse_error_for(&json).to_string();
            assert!(error.contains(expected_message), "{error}");
        }
    }

    #[test]
    fn plain_quoting_includes_the_invalid_value() {
        for (text, expected_message) in [
            (
                r#"{"mode": "loud"}"#,
                "`w.mode`: unknown value `loud`, expected one of: hard, soft",
            ),
            (
                r#"{"count": "x"}"#,
                "`w.count`: expected an integer from 0 to 255, not \"x\"",
            ),
            (
                r#"{"count": 300}"#,
                "`w.count`: expected an integer from 0 to 255, not 300",
            ),
            (
                r#"{"size": true}"#,
                "`w.size`: expected a value of another type",
            ),
            (r#"{"disk": {}}"#, "`w.disk`: `name` is missing"),
        ] {
            let error = from_json::<Options>("w", text, Quoting::Plain).unwrap_err();
            assert_eq!(error.message(), expected_message);
        }
    }

    #[test]
    fn malformed_json_is_rejected() {
        for text in ["", "{", "{} {}"] {
            assert!(
                from_json::<Options>("options", text, Quoting::Never).is_err(),
                "{text}"
            );
        }
    }

    proptest! {
        #[test]
        fn errors_omit_values_when_quoting_is_disabled(value in "[ -~é\n]{0,12}Zq7Mark[ -~\"`,\\\\]{0,12}(, expected )?[a-z]{0,5}") {
            for field in ["count", "flag", "list", "mode", "deep"] {
                let error = parse_error_for(&serde_json::json!({field: value}));
                let shown = format!("{error} {error:?}");
                prop_assert!(!shown.contains("Zq7Mark"), "{}", shown);
                prop_assert!(shown.contains(field));
            }
        }
    }
}
