//! Rewrites the arguments of an API command to the canonical names and order that clap expects.
//!
//! Positional arguments can also be given as options, such as `--hostname node09`. Values are not changed.

use std::collections::BTreeMap;
use std::ffi::OsString;

use sdk_transport::definition::{Field, Type};

use crate::api::call_names::canonicalize_subcommand_names;
use crate::api::{ApiCommands, aliases, list_api_call_arguments, maas_cli_syntax};

/// An error in the arguments of an API command.
pub(crate) struct UsageError {
    /// The words that name the command.
    pub(crate) call: Vec<OsString>,
    pub(crate) message: String,
}

/// Returns the canonical form of the arguments after `maas` or `palette`.
pub(crate) fn normalize_api_arguments(
    words: Vec<OsString>,
    known: &ApiCommands,
) -> Result<Vec<OsString>, UsageError> {
    if let Some(word) = words.first()
        && (word == "login" || word == "logout")
    {
        return Err(UsageError {
            call: Vec::new(),
            message: format!(
                "`{0}` is a top-level command: run `palette-maas {0}`, or use MAAS_URL and MAAS_API_KEY",
                word.to_string_lossy()
            ),
        });
    }

    let (mut normalized, call) =
        canonicalize_subcommand_names(aliases::expand_api_aliases(words, known), known);
    let Some((call, names)) = call else {
        return Ok(normalized);
    };

    let values = normalized.split_off(names);
    let arguments = list_api_call_arguments(call);
    // With `--help`, the other arguments are ignored.
    if ends_with_help_flag(&values, &arguments) {
        normalized.push("--help".into());
        return Ok(normalized);
    }

    let values = maas_cli_syntax::convert_extra_positional_to_option(values, &arguments, call);
    let values = maas_cli_syntax::convert_key_value_pairs_to_options(values, call, &arguments);
    match values.and_then(|values| convert_options_to_positionals(values, &arguments)) {
        Ok(values) => normalized.extend(values),
        Err(message) => {
            return Err(UsageError {
                call: normalized,
                message,
            });
        }
    }
    Ok(normalized)
}

/// Whether the last word is `--help` and is not the value of an option.
fn ends_with_help_flag(words: &[OsString], arguments: &[(&'static Field, bool)]) -> bool {
    let Some((last, before)) = words.split_last() else {
        return false;
    };
    let before = before.last().and_then(|word| word.to_str());
    let has_value = before.is_some_and(|word| option_consumes_next_argument(word, arguments));
    last == "--help" && !has_value
}

/// Moves positional arguments that were given as options into their positions. Without any, the words are unchanged.
fn convert_options_to_positionals(
    words: Vec<OsString>,
    arguments: &[(&'static Field, bool)],
) -> Result<Vec<OsString>, String> {
    let positions: Vec<&Field> = arguments
        .iter()
        .filter(|(_, is_positional)| *is_positional)
        .map(|(field, _)| *field)
        .collect();

    let mut named: BTreeMap<usize, Vec<OsString>> = BTreeMap::new();
    let mut options = Vec::new();
    let mut others = Vec::new();
    let mut rest = words.iter().cloned();
    while let Some(word) = rest.next() {
        let text = word.to_string_lossy();
        if text == "--" {
            others.extend(rest.by_ref());
            break;
        }
        let Some(option) = text.strip_prefix('-').filter(|text| !text.is_empty()) else {
            others.push(word);
            continue;
        };

        let (name, value) = match option.split_once('=') {
            Some((name, value)) => (name, Some(OsString::from(value))),
            None => (option, None),
        };
        let name = name.trim_start_matches('-').replace('-', "_");
        match positions.iter().position(|field| field.name == name) {
            Some(place) => {
                let value = value.or_else(|| rest.next());
                named.entry(place).or_default().extend(value);
            }
            None => {
                let has_value = value.is_none() && option_takes_value(&name, arguments);
                options.push(word);
                options.extend(has_value.then(|| rest.next()).flatten());
            }
        }
    }
    if named.is_empty() {
        return Ok(words);
    }

    let mut others = others.into_iter();
    let mut values = Vec::new();
    for (place, field) in positions.iter().enumerate() {
        match (named.remove(&place), others.next()) {
            (Some(named), other) => {
                values.extend(named);
                others = other
                    .into_iter()
                    .chain(others)
                    .collect::<Vec<_>>()
                    .into_iter();
            }
            (None, Some(other)) => values.push(other),
            (None, None) if field.kind.required().1 => values.push(OsString::new()),
            (None, None) => {
                let name = field.name.to_uppercase();
                return Err(format!(
                    "the following required arguments were not provided: <{name}>"
                ));
            }
        }
    }

    values.extend(others);
    options.push("--".into());
    options.extend(values);
    Ok(options)
}

pub(crate) fn option_consumes_next_argument(
    word: &str,
    arguments: &[(&'static Field, bool)],
) -> bool {
    let option = word
        .strip_prefix('-')
        .filter(|option| !option.contains('='));
    option.is_some_and(|option| {
        let name = option.trim_start_matches('-').replace('-', "_");
        option_takes_value(&name, arguments)
    })
}

/// Whether the option with this name takes a value.
fn option_takes_value(name: &str, arguments: &[(&'static Field, bool)]) -> bool {
    let is_flag = [
        "h",
        "help",
        "no_headers",
        "show_secrets",
        "ignore_not_found",
        "tenant",
        "without_maas",
        "y",
        "yes",
        "auto_approve",
    ]
    .contains(&name);
    let mut fields = arguments.iter().map(|(field, _)| field);
    let field = fields.find(|field| field.name == name);
    !is_flag && field.is_none_or(|field| !matches!(field.kind.required().0, Type::Boolean))
}
