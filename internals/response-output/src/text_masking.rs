//! Masks the credentials inside a text, such as pack values or a manifest, and keeps the rest as it is.
//!
//! The text is scanned and not parsed, because it can be a template, a script or a fragment.

use std::cell::RefCell;
use std::collections::HashMap;

use sdk_transport::redact::{self, TEXT_MASK};
use sdk_transport::text::secret_names::{is_example, is_reference};

const QUOTES: [char; 2] = ['"', '\''];
/// A shorter value of a field named `key` is a label's key, as in a toleration.
const MIN_KEY_BYTES: usize = 64;

/// Remembers the result for each name, because a long list repeats a few hundred names millions of times.
pub(super) fn names_secret(name: &str) -> bool {
    const MAX_REMEMBERED: usize = 10_000;
    thread_local! {
        static KNOWN: RefCell<HashMap<Box<str>, bool>> = RefCell::default();
    }

    KNOWN.with_borrow_mut(|known| {
        if let Some(is_secret) = known.get(name) {
            return *is_secret;
        }
        let is_secret = redact::names_secret(name);
        if known.len() < MAX_REMEMBERED {
            known.insert(name.into(), is_secret);
        }
        is_secret
    })
}

/// Whether `value` is a credential, and not a switch, a reference or a mask.
pub(super) fn is_credential(name: &str, value: &str) -> bool {
    if !names_secret(name) {
        return false;
    }

    let is_label_key = name == "key" && value.len() < MIN_KEY_BYTES && !starts_block(value);
    let is_public = value.starts_with("ssh-") || value.starts_with("ecdsa-");
    let is_placeholder = ["true", "false", "null", "~", "[]"].contains(&value)
        || value.starts_with('{')
        || value.starts_with("-$(<")
        || value.chars().all(|character| character == '*');

    !is_placeholder
        && !is_label_key
        && !is_public
        && !is_reference(name, value)
        && !is_variable(value)
        && !is_file_path(value)
}

/// Matches `${NAME}` and `$(NAME)`. A default value could be a credential, unless it is another expansion.
fn is_variable(value: &str) -> bool {
    let Some(inner) = value.strip_prefix("${").or(value.strip_prefix("$(")) else {
        return false;
    };
    let rest = inner.trim_start_matches(|character: char| {
        character.is_ascii_alphanumeric() || character == '_'
    });
    ["}", ")"].contains(&rest) || rest.starts_with(":-$(<")
}

fn is_file_path(value: &str) -> bool {
    value.starts_with('/')
        && [".json", ".key", ".pem"]
            .iter()
            .any(|extension| value.ends_with(extension))
}

fn is_comment(line: &str) -> bool {
    line.trim_start().starts_with('#')
}

fn starts_block(value: &str) -> bool {
    value.starts_with(['|', '>'])
}

pub(super) fn mask_credentials(text: &str) -> String {
    let has_secret_object = text
        .lines()
        .any(|line| !is_comment(line) && line.contains("kind: Secret"));
    let mut masked = String::with_capacity(text.len());
    // Lines that are indented further than this are secret.
    let mut secret_block = None;
    let mut last_name = "";

    for line in text.split_inclusive('\n') {
        let content = line.trim();
        let indent = line.len() - line.trim_start().len();
        if content.is_empty() {
            masked.push_str(line);
            continue;
        }
        if secret_block.is_some_and(|block| indent > block) {
            masked.push_str(&line.replacen(content, TEXT_MASK, 1));
            continue;
        }

        let entry = line.trim_start_matches([' ', '-']);
        let opens_block = !is_comment(line)
            && entry.split_once(':').is_some_and(|(name, value)| {
                let name = name.trim_matches(QUOTES);
                let value = value.trim();
                (starts_block(value) && is_credential(name, value))
                    || (has_secret_object && ["data", "stringData"].contains(&name))
            });
        secret_block = opens_block.then(|| line.len() - entry.len());

        match line.split_once('{').filter(|_| opens_block) {
            Some((start, _)) => masked.extend([start, TEXT_MASK, "\n"]),
            None if opens_block => masked.push_str(line),
            None => mask_line(line, &mut last_name, &mut masked),
        }
    }
    masked
}

/// Masks each `NAME: VALUE` and `NAME=VALUE`. A field `value` has the name that the last field `name` gave it.
fn mask_line<'a>(line: &'a str, last_name: &mut &'a str, masked: &mut String) {
    let is_in_name = |character: char| character.is_alphanumeric() || "-_./".contains(character);
    let mut is_flow = false;
    let mut rest = line;

    while let Some(at) = rest.find([':', '=']) {
        let quoted_name = rest[..at].trim_end_matches(['"', '\'', '\\', ' ']);
        let before = quoted_name.trim_end_matches(is_in_name);
        let name = &quoted_name[before.len()..];
        is_flow |= before.contains('{');
        // In a sentence such as `invalid token: expired`, the name follows a word.
        let is_prose =
            rest[at..].starts_with(':') && before.trim_end().ends_with(char::is_alphabetic);

        let after = rest[at + 1..].trim_start_matches([' ', '\\']);
        let quote = after.chars().next().filter(|first| QUOTES.contains(first));
        let start = &after[usize::from(quote.is_some())..];
        masked.push_str(&rest[..rest.len() - start.len()]);
        rest = start;

        let name = if name == "value" && !before.ends_with('$') {
            *last_name
        } else {
            name
        };
        if is_prose
            || (name != "name" && !names_secret(name))
            || (quote.is_none() && start.starts_with('#'))
        {
            continue;
        }

        let value = value_at(start, quote, is_flow);
        let is_documentation =
            is_comment(line) && (["|", "|-"].contains(&value) || is_example(value));
        if name == "name" {
            *last_name = value;
        } else if is_credential(name, value) && !is_documentation {
            masked.push_str(TEXT_MASK);
            rest = &start[value.len()..];
        }
    }
    masked.push_str(rest);
}

/// Returns the value at the start of `text`. In doubt, it extends to the end of the line.
fn value_at(text: &str, quote: Option<char>, is_flow: bool) -> &str {
    let end = match quote {
        Some(quote) => text.match_indices(quote).map(|(at, _)| at).find(|at| {
            let (before, after) = (&text[..*at], &text[at + 1..]);
            !before.ends_with(['\\', quote]) && !after.starts_with(quote)
        }),
        None if is_flow => text.find([',', '}']),
        None => text.find(" #"),
    };
    text[..end.unwrap_or(text.len())].trim_end()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_secrets_and_examples_stay_visible() {
        for text in [
            "existingSecret: web-admin",
            "imagePullSecret: regcred",
            "labelKey: example.com/team",
            "tlsSecret: \"shop.example-tls\"",
            "extraEnvVarsSecret: shop-env",
            "existingSecretAdminPasswordKey: ADMIN_PASSWORD",
            "{userKey: db-user, passwordKey: db-password}",
            "password: ${DB_PASSWORD}",
            "--token=$(TOKEN)",
            r#"DB_PASSWORD="${DB_PASSWORD:-$(< "$FILE")}" backup"#,
            "name: db-secret\n{{ range $name, $value := .Data }}",
            "APP_CREDENTIALS: /etc/app/account.json",
            "# password: your-password\n# token: <API token>\n# privateKey: |\n  port: 1\n",
            "# kind: Secret\ndata:\n  size: 8Gi\n",
        ] {
            assert_eq!(mask_credentials(text), text);
        }
    }

    #[test]
    fn credentials_that_resemble_a_name_or_an_example_are_masked() {
        for text in [
            "clientSecret: web-admin",
            "secretKey: tulip",
            "existingPassword: tulip",
            "userKey: uQ7rzpo4DXghDmr9",
            "imagePullSecret: eyJhdXRocyI6e319==",
            "tlsSecret: |\n  tulip",
            "password: your-password",
            "password: ${DB_PASSWORD:-tulip}",
            "password: $tulip",
            "# password: tulip",
            "# password: secret2024",
        ] {
            assert!(mask_credentials(text).contains(TEXT_MASK), "{text}");
        }
    }

    #[test]
    fn only_the_credentials_of_a_text_are_masked() {
        for text in [
            "db:\r\n  password: § # rotated\r\n  user: app\r\n",
            "{user: app, db_pwd: §, port: 1}",
            r#"{"apiToken":"§","größe":"1"}"#,
            "args:\n- --bindpw=§\n- '--user=app'\n",
            "env:\n- name: DB_PASSWORD\n  value: '§'\n- name: MODE\n  value: fast\n",
            "- key: |\n    §\n\n    §\n  port: 1\n",
            "kind: Secret\nstringData:\n  §\ntype: Opaque\n",
            "tolerations: [{key: dedicated}]\npassword: \"\"\ntoken: '{{.spectro.var.token}}'\npw: '********'\n",
            "invalid token: expired",
        ] {
            assert_eq!(
                mask_credentials(&text.replace('§', "tulip 7")),
                text.replace('§', TEXT_MASK)
            );
        }
    }
}
