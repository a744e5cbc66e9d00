//! Recognizes the keys, values and arguments that may be secret. In doubt, they are.

pub(crate) use untrusted_text::secret_names::is_command_name;
use untrusted_text::secret_names::{Secrecy, classify, in_stored_digests};

use crate::value::{Map, Value};

/// A run of this many letters and digits may be a token.
const MIN_TOKEN_CHARS: usize = 16;
/// Options that take a password in common clients, although their names do not say so.
const PASSWORD_OPTIONS: [&str; 6] = ["-p", "-P", "-a", "-w", "-u", "--user"];

pub(crate) fn is_credential_name(name: &str) -> bool {
    classify(name) >= Secrecy::Possible
}

pub(crate) fn is_secret_name(name: &str) -> bool {
    classify(name) >= Secrecy::Carrier
}

fn is_omitted_from_digests(name: &str) -> bool {
    in_stored_digests(name) >= Secrecy::Possible
}

/// Returns whether the list entry after this one may be a password.
pub(crate) fn precedes_password(entry: &Value) -> bool {
    is_password_option(entry, classify)
}

fn is_password_option(entry: &Value, secrecy: fn(&str) -> Secrecy) -> bool {
    let Value::Text(text) = entry else {
        return false;
    };
    let has_argument = text.trim_end_matches('=').contains('=');
    PASSWORD_OPTIONS.contains(&&**text) || (secrecy(text) >= Secrecy::Carrier && !has_argument)
}

pub(crate) fn has_token(text: &str) -> bool {
    let is_token = |run: &str| {
        run.len() >= MIN_TOKEN_CHARS
            && (run.contains(char::is_numeric) || run.len() >= 2 * MIN_TOKEN_CHARS)
    };
    let is_uuid = text.len() >= 2 * MIN_TOKEN_CHARS
        && text
            .chars()
            .all(|letter| letter.is_ascii_hexdigit() || letter == '-');
    is_uuid
        || text
            .split(|letter: char| !letter.is_ascii_alphanumeric())
            .any(is_token)
}

pub(crate) fn may_contain_secret(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Literal(text) | Value::Text(text) => {
            let is_password_option = |word: &str| {
                PASSWORD_OPTIONS
                    .iter()
                    .any(|option| word.starts_with(option))
            };
            text.contains(['\n', '@', '?'])
                || text.starts_with("Basic ")
                || is_secret_name(text)
                || has_token(text)
                || text.split_whitespace().any(is_password_option)
        }
        Value::List(items) => items.iter().any(may_contain_secret),
        Value::Map(map) => map.iter().any(|(key, value)| {
            is_secret_name(key) || redact_key(key) != *key || may_contain_secret(value)
        }),
    }
}

/// Returns whether the commands in a text seem to pass a token or a password, as in `curl -u user:password`.
#[must_use]
pub fn has_secret_argument(text: &str) -> bool {
    let words: Vec<&str> = text.split_whitespace().collect();
    let is_secret = |pair: &[&str]| {
        let is_login =
            ["-u", "-U", "--user", "--proxy-user"].contains(&pair[0]) && pair[1].contains(':');
        let is_option = pair[0].starts_with("--") && classify(pair[0]) == Secrecy::Credential;
        is_login || is_option || pair == ["sshpass", "-p"] || ["Bearer", "Basic"].contains(&pair[0])
    };
    words.iter().any(|word| has_token(word)) || words.windows(2).any(is_secret)
}

/// Masks the part of a key that may be a value. Without a space, YAML reads `password:hunter2` as one key.
#[must_use]
pub fn redact_key(key: &str) -> String {
    let name = key
        .split_inclusive([':', '=', ' ', '\t'])
        .next()
        .unwrap_or_default();
    let rest = &key[name.len()..];

    // Keys such as `clusterPoolIPv4PodCIDRList` are as long as a token, but have few digits.
    let is_token = has_token(name) && name.matches(char::is_numeric).count() > 3;
    let is_port = rest.parse::<u16>().is_ok() && !is_secret_name(name);
    if is_token {
        "***".to_owned()
    } else if rest.is_empty() || is_port {
        key.to_owned()
    } else {
        format!("{name}***")
    }
}

/// Returns whether a new key without a value may be part of a password. YAML reads such a key in `password: {abc}` and
/// in `{password: a,bc}`. `entries` are those that were written together with the key.
pub(crate) fn may_split_password<'a>(
    parent: &[String],
    mut entries: impl Iterator<Item = (&'a String, &'a Value)>,
) -> bool {
    let is_password = |key: &String| classify(key) == Secrecy::Credential;
    parent.last().is_some_and(is_password) || entries.any(|(key, value)| is_credential(key, value))
}

pub(crate) fn is_credential(key: &str, value: &Value) -> bool {
    is_set(value) && is_credential_name(key)
}

fn is_set(value: &Value) -> bool {
    match value {
        Value::Literal(text) | Value::Text(text) => !matches!(&**text, "" | "true" | "false"),
        _ => false,
    }
}

/// Empties each credential, and moves its text to `taken`.
pub(crate) fn take_credentials(map: &mut Map, taken: &mut Vec<String>) {
    let names_credential =
        matches!(map.get("name"), Some(Value::Text(name)) if is_omitted_from_digests(name));
    for (key, value) in map {
        if (is_set(value) && is_omitted_from_digests(key)) || (names_credential && key == "value") {
            take_scalar(value, taken);
        }
        take_nested_credentials(value, taken);
    }
}

fn take_nested_credentials(value: &mut Value, taken: &mut Vec<String>) {
    match value {
        Value::Map(map) => take_credentials(map, taken),
        Value::List(items) => {
            let mut is_password = false;
            for item in items {
                if std::mem::replace(
                    &mut is_password,
                    is_password_option(item, in_stored_digests),
                ) {
                    take_scalar(item, taken);
                }
                take_nested_credentials(item, taken);
            }
        }
        _ => {}
    }
}

fn take_scalar(value: &mut Value, taken: &mut Vec<String>) {
    if let Value::Literal(text) | Value::Text(text) = value {
        taken.push(std::mem::take(text));
        *value = Value::Text(String::new());
    }
}

/// Returns the values in a normal form without their credentials, and the credentials.
#[must_use]
pub fn split_credentials(text: &str) -> (String, Vec<String>) {
    let mut taken = Vec::new();
    if let Ok(mut root) = crate::parse::parse(text) {
        take_credentials(&mut root, &mut taken);
        return (Value::Map(root).to_flow_yaml(), taken);
    }

    // A template has no tree, so its lines are read one by one.
    let lines = text.trim().lines().map(|line| match line.split_once(':') {
        Some((key, value)) if is_omitted_from_digests(key) => {
            taken.push(value.trim().trim_matches(['"', '\'']).to_owned());
            key
        }
        _ => line,
    });
    (lines.collect::<Vec<_>>().join("\n"), taken)
}
