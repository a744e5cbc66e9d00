//! Formats pack values for plans. Plans are posted in reviews, so a value that may be secret is hidden.

use crate::secrets::{
    has_token, is_command_name, is_credential_name, is_secret_name, may_contain_secret,
    precedes_password,
};
use crate::value::{Value, quote_if_needed};

const HIDDEN: &str = "(hidden)";
const MAX_DISPLAY_CHARS: usize = 80;
/// The keys that identify an entry of a list.
const IDENTIFYING_KEYS: [&str; 5] = ["name", "targetPath", "path", "mountPath", "image"];

/// Formats one value of a patch. `keys` lead to the value.
#[must_use]
pub fn display_patch_value(keys: &[String], value: &serde_json::Value) -> String {
    format_redacted(keys, &Value::from_json(value), None)
}

/// Formats a value. A long list omits the first entries if `other` starts with them too.
pub(crate) fn format_redacted(keys: &[String], value: &Value, other: Option<&Value>) -> String {
    let Value::List(items) = value else {
        return if is_secret(keys, value) {
            HIDDEN.to_owned()
        } else {
            shorten(value.to_flow_yaml())
        };
    };

    let entries = format_entries(keys, items);
    if !entries.is_empty() && entries.iter().all(|entry| entry == HIDDEN) {
        return HIDDEN.to_owned();
    }

    let shared = match other {
        Some(Value::List(other)) => items.iter().zip(other).take_while(|(a, b)| a == b).count(),
        _ => 0,
    };
    let whole = format!("[{}]", entries.join(", "));
    match shared {
        _ if whole.chars().count() <= MAX_DISPLAY_CHARS => whole,
        _ if shared == items.len() => format!("(a list of {shared})"),
        0 => format!("[{}]", shorten(entries.join(", "))),
        _ => format!(
            "[({shared} unchanged), {}]",
            shorten(entries[shared..].join(", "))
        ),
    }
}

/// Returns a short name for each entry of a list.
pub(crate) fn name_entries(keys: &[String], items: &[Value]) -> Vec<String> {
    let entries = items.iter().zip(format_entries(keys, items)).enumerate();
    let names = entries.map(|(index, (item, text))| match identity(item) {
        _ if text == HIDDEN => format!("entry {}", index + 1),
        Some((_, name)) => name.to_owned(),
        None => text,
    });
    names.map(shorten).collect()
}

pub(crate) fn shorten(text: String) -> String {
    match text.char_indices().nth(MAX_DISPLAY_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

fn is_secret(keys: &[String], value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Literal(text) if text == "true" || text == "false" => false,
        // For a short literal, check only its own key: the replica count of `external-secrets` is not a secret.
        Value::Literal(text) if text.len() < 4 => {
            keys.last().is_some_and(|key| is_secret_name(key))
        }
        _ => keys.iter().any(|key| is_secret_name(key)) || may_contain_secret(value),
    }
}

fn format_entries(keys: &[String], items: &[Value]) -> Vec<String> {
    let key = keys.last().map_or("", String::as_str);
    let holds_credentials = keys.iter().any(|key| is_credential_name(key));
    // `command` lists a program and its arguments, and `preKubeadmCommands` lists command lines.
    let starts_command = |index: usize| {
        is_command_name(key) && (index == 0 || key.to_lowercase().ends_with("commands"))
    };

    let entries = items.iter().enumerate().map(|(index, item)| {
        let is_password = items[..index].last().is_some_and(precedes_password);
        match (item, identity(item)) {
            _ if holds_credentials || is_password => HIDDEN.to_owned(),
            _ if !is_secret(keys, item) => item.to_flow_yaml(),
            (Value::Text(text), _) if is_option(text) => quote_if_needed(text),
            (Value::Text(text), _) if starts_command(index) => format_command(text),
            (_, Some((key, name))) => format!("{{{key}: {}, {HIDDEN}}}", quote_if_needed(name)),
            _ => HIDDEN.to_owned(),
        }
    });
    entries.collect()
}

/// Shows a program and its leading options. Any other argument may be a password.
fn format_command(line: &str) -> String {
    let mut words: Vec<_> = line.split_whitespace().collect();
    if !words.first().is_some_and(|word| is_plain_name(word)) {
        return HIDDEN.to_owned();
    }

    let is_argument =
        |pair: &[&str]| !is_option(pair[1]) || precedes_password(&Value::Text(pair[0].to_owned()));
    if let Some(last_shown) = words.windows(2).position(is_argument) {
        words.truncate(last_shown + 1);
        words.push(HIDDEN);
    }
    quote_if_needed(&words.join(" "))
}

/// Returns whether a word is an option without its argument, such as `-v` or `--system`.
fn is_option(word: &str) -> bool {
    match word.strip_prefix("--") {
        Some(name) => name
            .chars()
            .all(|letter| letter.is_ascii_lowercase() || letter == '-'),
        None => word.starts_with('-') && word.len() == 2,
    }
}

fn is_plain_name(text: &str) -> bool {
    text.chars()
        .all(|letter| letter.is_ascii_alphanumeric() || "-_./".contains(letter))
        && !has_token(text)
}

fn identity(entry: &Value) -> Option<(&'static str, &str)> {
    IDENTIFYING_KEYS
        .into_iter()
        .find_map(|key| match entry.as_map()?.get(key)? {
            Value::Text(name) if is_plain_name(name) => Some((key, &**name)),
            _ => None,
        })
}
