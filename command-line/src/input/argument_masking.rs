//! Command-line arguments that may be secrets, which no message repeats.

use std::ffi::OsString;
use std::sync::LazyLock;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use sdk_transport::Redactor;
use sdk_transport::redact::{MASK, names_secret};

use crate::api::file_arguments;

/// The characters that can separate a name from its value.
const SEPARATORS: [char; 3] = ['=', ':', ' '];

static ARGUMENT_SECRETS: LazyLock<Redactor> = LazyLock::new(Redactor::new);

/// Remembers the secrets among the arguments. A misplaced argument can end up in any error, including a server's.
pub(crate) fn register_secrets_for_masking(arguments: &[OsString]) {
    let arguments: Vec<&str> = arguments
        .iter()
        .filter_map(|argument| argument.to_str())
        .collect();
    find_secrets_in_arguments(&arguments)
        .into_iter()
        .for_each(|secret| ARGUMENT_SECRETS.learn(secret));
}

/// Masks the remembered secrets in a message.
pub(crate) fn mask_registered_secrets(message: &str) -> String {
    ARGUMENT_SECRETS.clean(message).into_owned()
}

/// Returns the part of a rejected argument that an error can repeat: everything up to the first separator.
pub(crate) fn mask_value_of_invalid_argument(argument: &str) -> String {
    let is_separator =
        |character: char| SEPARATORS.contains(&character) || character.is_whitespace();
    match argument.split_inclusive(is_separator).next() {
        Some(name)
            if name.len() < argument.len() && !is_non_secret_numeric_setting(argument, name) =>
        {
            format!("{name}{MASK}")
        }
        _ => argument.to_owned(),
    }
}

/// Returns whether the argument is a setting such as `mtu=9000`. `name` is its start, including the separator.
fn is_non_secret_numeric_setting(argument: &str, name: &str) -> bool {
    argument[name.len()..].parse::<u16>().is_ok() && find_secret_in_key_value(argument).is_none()
}

/// Returns the text of a usage error, without the values of arguments that clap could not place.
pub(crate) fn format_masked_usage_error(error: &clap::Error) -> String {
    let context = |kind| match error.get(kind) {
        Some(ContextValue::String(text)) => text.as_str(),
        _ => "",
    };
    let is_parameter = context(ContextKind::InvalidArg).starts_with("--parameter");
    let (typed, shown) = match error.kind() {
        ErrorKind::UnknownArgument => {
            let typed = context(ContextKind::InvalidArg);
            (typed, mask_value_of_invalid_argument(typed))
        }
        ErrorKind::InvalidSubcommand => {
            let typed = context(ContextKind::InvalidSubcommand);
            (typed, mask_value_of_invalid_argument(typed))
        }
        ErrorKind::ValueValidation if is_parameter => {
            (context(ContextKind::InvalidValue), MASK.to_owned())
        }
        _ => return error.to_string(),
    };
    error
        .to_string()
        .replace(&format!("'{typed}'"), &format!("'{shown}'"))
}

fn find_secrets_in_arguments<'a>(arguments: &[&'a str]) -> Vec<&'a str> {
    let inline = arguments
        .iter()
        .filter_map(|argument| find_secret_in_key_value(argument));
    let separate = arguments
        .windows(2)
        .filter(|pair| next_argument_is_secret(pair[0]) && !pair[1].starts_with("--"));
    let secrets = inline.chain(separate.map(|pair| pair[1]));
    // Errors must be able to name the variable or file that holds a secret.
    let is_reference = |value: &str| {
        value.starts_with("env:")
            || value.starts_with('@')
            || file_arguments::reject_file_name_without_at_sign(value).is_err()
    };
    secrets.filter(|value| !is_reference(value)).collect()
}

/// Finds the value in `power_pass:VALUE`, or in `--power-parameters=power_pass=VALUE`.
fn find_secret_in_key_value(argument: &str) -> Option<&str> {
    let (name, value) = argument.split_once(SEPARATORS)?;
    if is_secret_name(name) {
        return Some(value.trim_start());
    }
    let (inner_name, inner_value) = value.split_once(SEPARATORS)?;
    is_secret_name(inner_name).then_some(inner_value.trim_start())
}

/// Returns whether the next argument is a secret, as after `--password` or `power_pass:`.
fn next_argument_is_secret(argument: &str) -> bool {
    let name = argument.trim_end_matches(SEPARATORS);
    let name = name.rsplit('=').next().unwrap_or(name);
    // A word such as `api-key` is a command.
    let is_command = argument == name && !name.starts_with("--") && !name.contains(['_', '.']);
    !is_command && is_secret_name(name)
}

fn is_secret_name(name: &str) -> bool {
    let name = name.trim_start_matches('-').replace('-', "_");
    names_secret(&name) || ["user_data", "userdata", "cloud_init", "k_g"].contains(&&*name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secrets_are_detected_in_malformed_arguments() {
        for arguments in [
            &["power_pass:hunter2"][..],
            &["power_pass: hunter2"],
            &["power_pass", "hunter2"],
            &["power_pass=", "hunter2"],
            &["--power-parameters=power_pass:hunter2"],
            &["--power-parameters=power_pass", "hunter2"],
            &["--parameter", "fw.pw=hunter2"],
            &["--user-data", "hunter2"],
        ] {
            assert!(
                find_secrets_in_arguments(arguments).contains(&"hunter2"),
                "{arguments:?}"
            );
        }
        for arguments in [
            &["api-key", "list"][..],
            &["--password", "env:PASSWORD"],
            &["--user-data", "cloud.yaml"],
            &["--hostname", "node01", "zone=attic"],
        ] {
            assert!(
                find_secrets_in_arguments(arguments).is_empty(),
                "{arguments:?}"
            );
        }
    }
}
