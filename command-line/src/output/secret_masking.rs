//! Masks secrets in API responses and passwords in URLs.

use maas_client::PowerParameters;
use sdk_transport::definition::{Record, Type};
use serde_json::{Value, json};

const MASK: &str = "***";

/// Replaces the secrets in a value of type `kind` with asterisks.
pub(crate) fn mask_secrets(kind: &Type, value: &mut Value) {
    let by_record = |record: &Record, value: &mut Value| {
        for field in record.fields {
            if let Some(value) = value.get_mut(field.name) {
                mask_secrets(&field.kind, value);
            }
        }
    };

    match (kind.required().0, value) {
        (_, Value::Null) => {}
        (Type::Secret, value) => *value = json!(MASK),
        (Type::Secrets, Value::Object(parameters)) => {
            for (name, value) in parameters {
                // The power parameters of several machines are nested under their system IDs.
                if value.is_object() {
                    mask_secrets(kind, value);
                } else if PowerParameters::is_secret(name) {
                    *value = json!(MASK);
                }
                mask_url_passwords_in_json(value);
            }
        }
        (Type::List(kind) | Type::Elements(kind) | Type::Pages(kind), Value::Array(values)) => {
            values
                .iter_mut()
                .for_each(|value| mask_secrets(kind, value));
        }
        (Type::Map(kind), Value::Object(values)) => {
            values
                .values_mut()
                .for_each(|value| mask_secrets(kind, value));
        }
        (Type::Record(record), value) => by_record(record(), value),
        (Type::OneOf(records), value) => {
            for (_, record) in *records {
                by_record(record(), value);
            }
        }
        (_, value) => mask_url_passwords_in_json(value),
    }
}

/// Masks URL passwords in every string of a JSON value.
fn mask_url_passwords_in_json(value: &mut Value) {
    match value {
        Value::String(text) => {
            if let Some(hidden) = mask_url_passwords(text) {
                *text = hidden;
            }
        }
        Value::Array(values) => values.iter_mut().for_each(mask_url_passwords_in_json),
        Value::Object(fields) => fields.values_mut().for_each(mask_url_passwords_in_json),
        _ => {}
    }
}

/// Masks the passwords in URLs, as in `http://user:***@proxy`. Returns `None` if the text is unchanged.
pub(crate) fn mask_url_passwords(text: &str) -> Option<String> {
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
    use super::*;

    #[test]
    fn secrets_in_responses_are_masked() {
        let (_, entry) =
            sdk_transport::definition::find::<palette_client::Client>("CloudAccounts.list")
                .expect("it is known");
        let mut listed = json!([{"metadata": {"name": "lab"}, "spec": {"api_key": "a:b:c"}}]);
        mask_secrets(&entry.definition.answer, &mut listed);
        assert!(!listed.to_string().contains("a:b:c"), "{listed}");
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
