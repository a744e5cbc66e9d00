//! Formats pack values for plans. Plans are posted in reviews, so a value that may be secret is hidden.

use crate::value::Value;

const HIDDEN: &str = "(hidden)";
const MAX_DISPLAY_CHARS: usize = 80;
/// A run of this many letters and digits may be a token.
const MIN_TOKEN_CHARS: usize = 16;
const SECRET_FRAGMENTS: [&str; 8] = [
    "passw",
    "passphrase",
    "secret",
    "token",
    "credential",
    "apikey",
    "accesskey",
    "privatekey",
];
/// Commands and environment variables often carry credentials.
const SECRET_WORDS: [&str; 22] = [
    "pass",
    "pwd",
    "pw",
    "pin",
    "psk",
    "key",
    "auth",
    "bearer",
    "header",
    "cookie",
    "cred",
    "salt",
    "dsn",
    "connection",
    "community",
    "license",
    "webhook",
    "hook",
    "env",
    "command",
    "cmd",
    "script",
];

/// Formats one value of a patch. `keys` lead to the value.
#[must_use]
pub fn display_patch_value(keys: &[String], value: &serde_json::Value) -> String {
    format_redacted(keys, &Value::from_json(value))
}

pub(crate) fn format_redacted(keys: &[String], value: &Value) -> String {
    let is_secret = match value {
        Value::Null => false,
        Value::Literal(text) if text == "true" || text == "false" => false,
        // For a short literal, check only its own key: the replica count of `external-secrets` is not a secret.
        Value::Literal(text) if text.len() < 4 => {
            keys.last().is_some_and(|key| is_secret_name(key))
        }
        _ => keys.iter().any(|key| is_secret_name(key)) || may_contain_secret(value),
    };
    let text = value.to_flow_yaml();
    match value {
        _ if is_secret => HIDDEN.to_owned(),
        _ if text.chars().count() <= MAX_DISPLAY_CHARS => text,
        Value::List(items) => format!("(a list of {})", items.len()),
        _ => text.chars().take(MAX_DISPLAY_CHARS).chain(['…']).collect(),
    }
}

fn may_contain_secret(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Literal(text) | Value::Text(text) => {
            let is_token = |run: &str| {
                run.len() >= MIN_TOKEN_CHARS
                    && (run.contains(char::is_numeric) || run.len() >= 2 * MIN_TOKEN_CHARS)
            };
            let mut runs = text.split(|it: char| !it.is_ascii_alphanumeric());
            let is_uuid = text.len() >= 2 * MIN_TOKEN_CHARS
                && text.chars().all(|it| it.is_ascii_hexdigit() || it == '-');
            text.contains(['\n', '@', '?']) || is_secret_name(text) || runs.any(is_token) || is_uuid
        }
        Value::List(items) => items.iter().any(may_contain_secret),
        Value::Map(map) => map
            .iter()
            .any(|(key, it)| is_secret_name(key) || may_contain_secret(it)),
    }
}

fn is_secret_name(name: &str) -> bool {
    let lowercase = name.to_lowercase();
    let mut spaced = String::new();
    for character in name.chars() {
        if character.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(character);
    }
    let is_secret = |word: &str| {
        SECRET_WORDS.contains(&word) || SECRET_WORDS.contains(&word.trim_end_matches('s'))
    };
    SECRET_FRAGMENTS.iter().any(|it| lowercase.contains(it))
        || spaced
            .to_lowercase()
            .split(|it: char| !it.is_alphabetic())
            .any(is_secret)
}
