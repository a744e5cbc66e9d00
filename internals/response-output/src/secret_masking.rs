//! Masks secrets in API responses and passwords in URLs.

use maas_client::PowerParameters;
use memchr::memchr2;
use sdk_transport::Error;
use sdk_transport::definition::{Field, Record, Type};
use sdk_transport::redact::{MASK, TEXT_MASK};
use serde_json::Value;

use super::JsonTree;
use super::text_masking::{is_credential, mask_credentials, names_secret};

/// The fields with a link that grants access.
const ACCESS_LINKS: [&str; 3] = ["activation_link", "anon_resource_uri", "import_link"];

/// Masks the secrets in a response of type `kind`.
pub fn mask_secrets(kind: &Type, value: &mut JsonTree<'_>) {
    mask_declared_secrets(kind, value);

    // A response without a model is the file or setting that the user has asked for.
    let is_export = matches!(kind.required().0, Type::Text | Type::Json);
    mask_undeclared_secrets(value, is_export);
}

/// Masks the credentials in a part of a document, as [`mask_secrets`] does in a response. Every mask is [`TEXT_MASK`].
pub fn mask_document_secrets(value: &mut Value) {
    fn unify_masks(value: &mut Value, original: &Value) {
        match (value, original) {
            (Value::String(text), Value::String(original)) if text != original => {
                *text = text.replace(&format!(":{MASK}@"), &format!(":{TEXT_MASK}@"));
            }
            (Value::Array(values), Value::Array(originals)) => {
                values
                    .iter_mut()
                    .zip(originals)
                    .for_each(|(value, original)| unify_masks(value, original));
            }
            (Value::Object(fields), original) => {
                for (name, value) in fields {
                    // A patch can have a password of digits, which a response has only in a text.
                    if value.is_number() && is_credential(name, &value.to_string()) {
                        *value = TEXT_MASK.into();
                    }
                    unify_masks(value, &original[name]);
                }
            }
            _ => {}
        }
    }

    let original = value.take();
    *value = without_undeclared_secrets(&original);
    unify_masks(value, &original);
}

fn without_undeclared_secrets(value: &Value) -> Value {
    let mut tree = JsonTree::from_value(value);
    mask_undeclared_secrets(&mut tree, false);
    tree.to_value()
}

/// Masks the values whose type says that they are secret.
fn mask_declared_secrets(kind: &Type, value: &mut JsonTree<'_>) {
    let by_record = |record: &Record, value: &mut JsonTree<'_>| {
        // Most fields are plain values, and a long list has millions of them.
        let may_be_secret = |field: &&Field| match field.kind.required().0 {
            Type::Text => ACCESS_LINKS.contains(&field.name),
            Type::Boolean | Type::Integer | Type::Count | Type::Number => false,
            _ => true,
        };
        for field in record.fields.iter().filter(may_be_secret) {
            match value.get_mut(field.name) {
                Some(JsonTree::Text(link))
                    if ACCESS_LINKS.contains(&field.name) && !link.is_empty() =>
                {
                    *link = MASK.into();
                }
                Some(value) => mask_declared_secrets(&field.kind, value),
                None => {}
            }
        }
    };

    match (kind.required().0, value) {
        (Type::Secret, value) if *value != JsonTree::Null => *value = JsonTree::Text(MASK.into()),
        (Type::Secrets, JsonTree::Object(parameters)) => {
            for (name, value) in parameters {
                // The power parameters of several machines are nested under their system IDs.
                if matches!(value, JsonTree::Object(_)) {
                    mask_declared_secrets(kind, value);
                } else if PowerParameters::is_secret(name) {
                    *value = JsonTree::Text(MASK.into());
                }
            }
        }
        (Type::List(kind) | Type::Elements(kind) | Type::Pages(kind), JsonTree::List(values)) => {
            values
                .iter_mut()
                .for_each(|value| mask_declared_secrets(kind, value));
        }
        (Type::Map(kind), JsonTree::Object(values)) => {
            values
                .iter_mut()
                .for_each(|(_, value)| mask_declared_secrets(kind, value));
        }
        (Type::Record(record), value) => by_record(record(), value),
        (Type::OneOf(records), value) => {
            for (_, record) in *records {
                by_record(record(), value);
            }
        }
        _ => {}
    }
}

/// Masks passwords in URLs and, except in an export, every value whose name says that it is a credential.
fn mask_undeclared_secrets(value: &mut JsonTree<'_>, is_export: bool) {
    let holds_credential = !is_export && has_credential_value(value);
    match value {
        JsonTree::Text(text) if memchr2(b':', b'=', text.as_bytes()).is_some() => {
            if !is_export && let Some(masked) = mask_embedded_json(text) {
                *text = masked.into();
                return;
            }

            if let Some(hidden) = mask_url_passwords(text) {
                // Pack values can be pasted into a document, so they get the mask that every client refuses.
                *text = if hidden.contains('\n') {
                    hidden
                        .replace(&format!(":{MASK}@"), &format!(":{TEXT_MASK}@"))
                        .into()
                } else {
                    hidden.into()
                };
            }
            if !is_export {
                *text = mask_credentials(text).into();
            }
        }
        JsonTree::List(values) => values
            .iter_mut()
            .for_each(|value| mask_undeclared_secrets(value, is_export)),
        JsonTree::Object(fields) => {
            for (name, value) in fields {
                if matches!(
                    value,
                    JsonTree::Null | JsonTree::Bool(_) | JsonTree::Number(_)
                ) {
                    continue;
                }
                if !is_export {
                    let is_own_value = holds_credential && VALUE_FIELDS.contains(&&**name);
                    mask_named_value(if is_own_value { "password" } else { name }, value);
                }
                mask_undeclared_secrets(value, is_export);
            }
        }
        _ => {}
    }
}

/// Whether an object says that its value is a credential.
fn has_credential_value(object: &JsonTree<'_>) -> bool {
    let text = |name| object.get(name).and_then(JsonTree::as_str);
    text("name").is_some_and(names_secret)
        || object.get("is_sensitive") == Some(&JsonTree::Bool(true))
        || text("type") == Some("password")
}

/// The fields that say whether an object's value is secret. A row needs them until it is masked.
pub const SECRECY_FIELDS: [&str; 3] = ["name", "is_sensitive", "type"];

/// The fields that hold the value of a variable, a macro or a script parameter.
const VALUE_FIELDS: [&str; 3] = ["value", "default", "default_value"];

fn mask_named_value(name: &str, value: &mut JsonTree<'_>) {
    match value {
        JsonTree::Text(text) if is_credential(name, text) => *text = TEXT_MASK.into(),
        JsonTree::Object(fields) => {
            let own = fields
                .iter_mut()
                .filter(|(field, _)| VALUE_FIELDS.contains(&&**field));
            own.for_each(|(_, value)| mask_named_value(name, value));
        }
        _ => {}
    }
}

/// Returns `None` unless the text is a JSON object or list.
fn mask_embedded_json(text: &str) -> Option<String> {
    let original: Value = text.starts_with(['{', '[']).then(|| text.parse().ok())??;
    let masked = without_undeclared_secrets(&original);
    Some(if masked == original {
        text.to_owned()
    } else {
        masked.to_string()
    })
}

/// Rejects an argument with a URL whose password the CLI has masked.
pub fn reject_masked_urls(argument: &Value) -> Result<(), Error> {
    match argument {
        Value::String(text) if text.contains("://") && text.contains(&format!(":{MASK}@")) => {
            Err(Error::invalid_input(format!(
                "a URL has the mask `{MASK}` in place of its password"
            ))
            .with_hint("restore the password, or print the value again with `--show-secrets`"))
        }
        Value::Array(values) => values.iter().try_for_each(reject_masked_urls),
        Value::Object(fields) => fields.values().try_for_each(reject_masked_urls),
        _ => Ok(()),
    }
}

/// Masks the passwords in URLs, as in `http://user:***@proxy`. Returns `None` if the text is unchanged.
pub fn mask_url_passwords(text: &str) -> Option<String> {
    let mut hidden = String::new();
    let mut rest = text;
    while let Some(at) = rest.find("://") {
        let (before, after) = rest.split_at(at + 3);
        hidden.push_str(before);
        // A password can contain any character that does not end the authority.
        let end = after
            .find(|character: char| character.is_whitespace() || "/?#\"'<>`".contains(character));
        let (authority, after) = after.split_at(end.unwrap_or(after.len()));
        let password = authority.rsplit_once('@').and_then(|(user, host)| {
            let (user, _) = user.split_once(':')?;
            Some(format!("{user}:{MASK}@{host}"))
        });
        hidden.push_str(password.as_deref().unwrap_or(authority));
        rest = after;
    }
    hidden.push_str(rest);
    (hidden != text).then_some(hidden)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn to_masked_text(kind: &Type, value: &Value) -> String {
        let mut tree = JsonTree::from_value(value);
        mask_secrets(kind, &mut tree);
        tree.to_value().to_string()
    }

    #[test]
    fn secrets_in_responses_are_masked() {
        let (_, entry) =
            sdk_transport::definition::find::<palette_client::Client>("CloudAccounts.list")
                .expect("it is known");
        let listed = json!([{"metadata": {"name": "lab"}, "spec": {"api_key": "a:b:c"}}]);
        let listed = to_masked_text(&entry.definition.answer, &listed);
        assert!(!listed.contains("a:b:c"), "{listed}");
    }

    #[test]
    fn pack_values_in_a_notification_are_masked() {
        let values = "db:\n  password: tulip\n  url: postgres://app:tulip@db/shop\n";
        let notification = json!({"action": {"events": {"web": {"values": values, "pack": json!({"values": values}).to_string()}}}});
        let notification = to_masked_text(
            &<palette_client::Notification as sdk_transport::definition::Described>::TYPE,
            &notification,
        );
        assert_eq!(notification.matches(TEXT_MASK).count(), 4, "{notification}");
    }

    #[test]
    fn masked_url_is_refused_as_an_argument() {
        let url = "http://eve:tulip@proxy:3128/";
        assert!(reject_masked_urls(&json!([url])).is_ok());
        assert!(reject_masked_urls(&json!([mask_url_passwords(url)])).is_err());
    }

    #[test]
    fn passwords_in_urls_are_masked() {
        for (text, shown) in [
            (
                "http://eve:pa:ss@proxy:3128/",
                Some("http://eve:***@proxy:3128/"),
            ),
            (
                "see qemu+ssh://root:a@b@10.0.0.1/system and http://x",
                Some("see qemu+ssh://root:***@10.0.0.1/system and http://x"),
            ),
            ("http://proxy:3128/a@b", None),
            ("https://eve@host/", None),
        ] {
            assert_eq!(mask_url_passwords(text).as_deref(), shown, "{text}");
        }
    }
}
