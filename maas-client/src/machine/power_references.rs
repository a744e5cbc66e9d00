//! References to environment variables in power parameters, which keep a BMC's password out of files.

use sdk_transport::{Error, environment};
use serde_json::Value;

/// Replaces a reference with the variable's value. Any other text, number or list stays unchanged.
pub(super) fn resolve(parameter: &str, value: &mut Value) -> Result<(), Error> {
    let variable = match &*value {
        Value::String(text) => text.strip_prefix("env:"),
        Value::Object(fields) => {
            let variable = fields
                .get("env")
                .and_then(Value::as_str)
                .filter(|_| fields.len() == 1);
            Some(variable.ok_or_else(|| {
                Error::invalid_input(format!(
                    "power parameter `{parameter}` is a mapping, but not a reference"
                ))
                .with_hint("write `{env: NAME}` to read an environment variable")
            })?)
        }
        _ => None,
    };
    let Some(variable) = variable.map(str::trim) else {
        return Ok(());
    };

    let text = environment::text(variable).unwrap_or_default();
    let text = text.trim_start_matches('\u{feff}').trim();
    if text.is_empty() {
        return Err(unset_variable_error(parameter, variable));
    }
    *value = text.into();
    Ok(())
}

fn unset_variable_error(parameter: &str, variable: &str) -> Error {
    // Any other text may be the password itself, given by mistake.
    let is_name = variable
        .chars()
        .all(|letter| matches!(letter, 'A'..='Z' | '0'..='9' | '_'));
    let origin = if is_name {
        format!("environment variable {variable}")
    } else {
        "the given environment variable".to_owned()
    };
    Error::invalid_input(format!(
        "cannot read power parameter `{parameter}`: {origin} is not set or empty"
    ))
    .with_hint("set the variable, and export it")
}
