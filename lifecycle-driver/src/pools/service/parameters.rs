//! Parameters of testing scripts, without their secrets.
//!
//! Annotations and saved plans identify a `service` call by its parameters. Secret values are replaced with a mask
//! and not with a hash, because a hash of a password can be guessed offline.

use std::borrow::Cow;
use std::collections::BTreeMap;

use maas_client::Script;
use sdk_transport::redact::{MASK, names_secret};
use url::Url;

/// Values by script name and parameter name.
pub(super) type Parameters = BTreeMap<String, BTreeMap<String, String>>;

/// Masks passwords, and the credentials and query strings of URLs.
pub(super) fn masked(parameters: &Parameters, scripts: &[Script]) -> Parameters {
    let mut masked = parameters.clone();
    for (name, value) in masked.values_mut().flatten() {
        *value = match is_secret(name, scripts) {
            true => MASK.to_owned(),
            false => without_credentials(value).into_owned(),
        };
    }
    masked
}

/// Returns the values that are secret as a whole.
pub(super) fn secrets<'a>(
    parameters: &'a Parameters,
    scripts: &'a [Script],
) -> impl Iterator<Item = &'a str> {
    let all = parameters.values().flatten();
    all.filter(|(name, _)| is_secret(name, scripts))
        .map(|(_, value)| &**value)
}

/// Returns whether two sets of parameters can belong to the same call. Either set may be masked.
pub(super) fn agree(one: &Parameters, other: &Parameters) -> bool {
    let is_same = |one: &str, other: &str| {
        one == MASK || other == MASK || without_credentials(one) == without_credentials(other)
    };
    let values_agree = |(one, other): (&BTreeMap<String, String>, &BTreeMap<String, String>)| {
        let mut values = one.values().zip(other.values());
        one.keys().eq(other.keys()) && values.all(|(one, other)| is_same(one, other))
    };
    one.keys().eq(other.keys()) && one.values().zip(other.values()).all(values_agree)
}

/// Looks at all scripts, so that a password stays secret if its script name is misspelled.
fn is_secret(name: &str, scripts: &[Script]) -> bool {
    let mut declarations = scripts
        .iter()
        .filter_map(|script| script.parameters.get(name));
    names_secret(name) || declarations.any(|declaration| declaration["type"] == "password")
}

fn without_credentials(value: &str) -> Cow<'_, str> {
    let Some(mut url) = Url::parse(value).ok().filter(Url::has_host) else {
        return value.into();
    };
    if url.username().is_empty() && url.password().is_none() && url.query().is_none() {
        return value.into();
    }
    // Both calls fail only for URLs that cannot hold credentials.
    let _ = (url.set_password(None), url.set_username(""));
    url.set_query(None);
    String::from(url).into()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn parameters(version: &str) -> Parameters {
        let values = json!({"fw": {
            "login": "hunter2", "api_token": "hunter3", "version": version,
            "image": "https://ada:hunter4@files.test/fw.bin?signature=hunter5",
        }});
        serde_json::from_value(values).unwrap()
    }

    #[test]
    fn masked_parameters_identify_the_call_without_its_secrets() {
        let script = json!({"name": "fw", "parameters": {"login": {"type": "password"}}});
        let masked = masked(
            &parameters("2.19"),
            &[serde_json::from_value(script).unwrap()],
        );
        assert!(!format!("{masked:?}").contains("hunter"), "{masked:?}");
        assert_eq!(masked["fw"]["image"], "https://files.test/fw.bin");
        assert!(agree(&masked, &parameters("2.19")) && agree(&parameters("2.19"), &masked));
        assert!(!agree(&masked, &parameters("2.20")) && !agree(&masked, &Parameters::new()));
    }
}
