//! Decides from a name whether its value may be shown or logged. Every crate asks here.

use alloc::string::String;

/// What a name says about its value. The later variants are more certain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Secrecy {
    /// Nothing suggests a secret.
    Plain,
    /// The value often carries a credential, as for `extraEnvs` and `command`. Plans hide it.
    Carrier,
    /// The name mentions a credential, as `token-of-agent` does. The value is not copied to a log.
    Possible,
    /// The name ends in a credential, as `db_pwd` does. The value is masked even in requested output.
    Credential,
}

/// A last word with one of these endings names a credential.
const CREDENTIAL_WORDS: [&str; 15] = [
    "authorization",
    "credentials",
    "dsn",
    "jwt",
    "key",
    "pass",
    "passcode",
    "passphrase",
    "passwd",
    "password",
    "psk",
    "pw",
    "pwd",
    "secret",
    "token",
];
/// Add new parts here, not to the lists of `in_stored_digests`.
const FURTHER_PARTS: [&str; 3] = ["cert", "login", "private"];
const FURTHER_HARMLESS_PARTS: [&str; 3] = ["cert-manager", "certmanager", "certsans"];

/// Classifies the name of a field, an option, a parameter or an annotation.
#[must_use]
pub fn classify(name: &str) -> Secrecy {
    let rest = without_parts(name, &FURTHER_HARMLESS_PARTS);
    if names_credential(name) {
        Secrecy::Credential
    } else if FURTHER_PARTS.iter().any(|part| rest.contains(part)) {
        Secrecy::Possible
    } else {
        in_stored_digests(name)
    }
}

/// Whether the name is a [`Secrecy::Credential`]. This allocates nothing, so it suits every field of a large response.
#[must_use]
pub fn names_credential(name: &str) -> bool {
    let name = name
        .trim_end_matches(|character: char| character.is_ascii_digit())
        .as_bytes();
    let ends_with = |word: &&str| {
        name[name.len().saturating_sub(word.len())..].eq_ignore_ascii_case(word.as_bytes())
    };
    CREDENTIAL_WORDS.iter().any(ends_with) && !HARMLESS_PARTS.iter().any(ends_with)
}

/// Whether a field only names a Kubernetes Secret, an entry or a label, as in `existingSecret: web-admin`.
///
/// Charts use `secretKey` and `registrySecret` both for names and for credentials, so these do not count.
#[must_use]
pub fn is_reference(name: &str, value: &str) -> bool {
    const KINDS_OF_SECRET: [&str; 11] = [
        "cert",
        "certificate",
        "config",
        "credential",
        "env",
        "envvar",
        "privatekey",
        "pull",
        "script",
        "ssl",
        "tls",
    ];
    const KINDS_OF_KEY: [&str; 10] = [
        "annotation",
        "category",
        "configmap",
        "label",
        "password",
        "passwordsecret",
        "selector",
        "taint",
        "user",
        "username",
    ];

    let letters = name.chars().filter(char::is_ascii_alphabetic);
    let name = letters.collect::<String>().to_ascii_lowercase();
    let refers_to = |noun: &str, kinds: &[&str]| {
        name.strip_suffix(noun).is_some_and(|start| {
            let singular = start.strip_suffix('s').unwrap_or(start);
            kinds
                .iter()
                .any(|kind| start.ends_with(kind) || singular.ends_with(kind))
        })
    };
    let is_existing_secret = name
        .split_once("existing")
        .is_some_and(|(_, rest)| rest.contains("secret"));

    is_readable_name(value)
        && (is_existing_secret
            || refers_to("secret", &KINDS_OF_SECRET)
            || refers_to("key", &KINDS_OF_KEY))
}

/// A generated credential is longer than a word, or mixes capitals, small letters and digits.
fn is_readable_name(value: &str) -> bool {
    value.split(['-', '_', '.', '/']).all(|word| {
        let has = |class: fn(&u8) -> bool| word.as_bytes().iter().any(class);
        let is_mixed = has(u8::is_ascii_uppercase) && has(u8::is_ascii_lowercase);
        let is_generated =
            word.len() >= 24 || (has(u8::is_ascii_digit) && (is_mixed || word.len() >= 12));
        !is_generated && word.bytes().all(|byte| byte.is_ascii_alphanumeric())
    })
}

/// Whether a value in a comment only illustrates a credential, as `my-password` and `xxx` do.
#[must_use]
pub fn is_example(value: &str) -> bool {
    let lowercase = value.to_lowercase();
    let describes_itself = ["key", "pass", "secret", "token", "xxx"]
        .iter()
        .any(|word| lowercase.contains(word));
    describes_itself
        && !value.contains(|character: char| character.is_ascii_digit())
        && value.split([' ', '$', '<', '>']).all(is_readable_name)
}

/// Classifies a name for the digests of profile documents, at most as [`Secrecy::Possible`].
///
/// These words are a stored format: with other ones, an unchanged profile would count as edited.
#[must_use]
pub fn in_stored_digests(name: &str) -> Secrecy {
    // A name with one of these parts is that of a credential, such as `dbpass` and `authkey`.
    const CREDENTIAL_PARTS: [&str; 12] = [
        "pass", "pwd", "secret", "token", "cred", "key", "auth", "bearer", "cookie", "licens",
        "licenc", "jwt",
    ];
    // These are too short to count inside a word, but they do at its end, as in `bindpw`.
    const CREDENTIAL_ENDINGS: [&str; 5] = ["pw", "pin", "psk", "salt", "dsn"];
    // Settings that often carry a credential.
    const CARRIER_WORDS: [&str; 7] = [
        "header",
        "connection",
        "connectionstring",
        "community",
        "webhook",
        "hook",
        "env",
    ];

    let rest = without_parts(name, &HARMLESS_PARTS);
    let has_ending = |word: &str| {
        CREDENTIAL_ENDINGS
            .iter()
            .any(|ending| word.ends_with(ending))
    };
    if CREDENTIAL_PARTS.iter().any(|part| rest.contains(part)) || has_word(name, has_ending) {
        Secrecy::Possible
    } else if is_command_name(name) || has_word(name, |word| CARRIER_WORDS.contains(&word)) {
        Secrecy::Carrier
    } else {
        Secrecy::Plain
    }
}

/// Common names that contain a credential's part by chance. Stored digests depend on this list.
const HARMLESS_PARTS: [&str; 13] = [
    "passthrough",
    "bypass",
    "passive",
    "compass",
    "keycloak",
    "keyboard",
    "keystone",
    "valkey",
    "monkey",
    "topologykey",
    "authentik",
    "authelia",
    "oauth2-proxy",
];

/// Whether the value is a command line. Stored digests depend on these words.
#[must_use]
pub fn is_command_name(name: &str) -> bool {
    has_word(name, |word| {
        ["command", "cmd", "runcmd", "bootcmd", "script"].contains(&word)
    })
}

/// Whether the fingerprint of a saved `service` plan omits this script parameter. These words are a stored format.
#[must_use]
pub fn is_masked_in_service_plans(name: &str) -> bool {
    let last = name.rsplit(['-', '_', '.']).next().unwrap_or(name);
    [
        "apikey",
        "credentials",
        "key",
        "pass",
        "passphrase",
        "passwd",
        "password",
        "pw",
        "secret",
        "token",
    ]
    .iter()
    .any(|word| word.eq_ignore_ascii_case(last))
}

fn without_parts(name: &str, parts: &[&str]) -> String {
    parts
        .iter()
        .fold(name.to_lowercase(), |name, part| name.replace(part, " "))
}

/// Returns whether a word of a name, such as `extra` or `env` in `extraEnvs`, matches.
fn has_word(name: &str, matches: impl Fn(&str) -> bool) -> bool {
    let mut spaced = String::new();
    for character in name.chars() {
        if character.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(character);
    }
    spaced
        .to_lowercase()
        .split(|letter: char| !letter.is_alphabetic())
        .any(|word| matches(word.trim_end_matches('s')))
}

#[cfg(test)]
mod tests {
    use super::Secrecy::{Carrier, Credential, Plain, Possible};
    use super::*;

    #[test]
    fn names_are_classified_for_output_and_for_stored_digests() {
        for (names, shown, stored) in [
            (
                "password DB_PASSWORD password2 power_pass dbpass db_pwd bindpw fw.pw vpn_psk sentry_dsn",
                Credential,
                Possible,
            ),
            (
                "--api-key apikey apiToken clientSecret passphrase credentials Authorization jwt key",
                Credential,
                Possible,
            ),
            (
                "token-of-agent secretName key_file ssh_keys show-secrets licence cookie salt sim_pin auth",
                Possible,
                Possible,
            ),
            ("certName tls_cert login private_note", Possible, Plain),
            (
                "env extraEnvs headers webhook community preKubeadmCommands runcmd",
                Carrier,
                Carrier,
            ),
            (
                "team replicas power_user bypass gpuPassthrough keycloak topologyKey cert-manager certSANs",
                Plain,
                Plain,
            ),
        ] {
            for name in names.split(' ') {
                assert_eq!(
                    (classify(name), in_stored_digests(name)),
                    (shown, stored),
                    "{name}"
                );
            }
        }
    }
}
