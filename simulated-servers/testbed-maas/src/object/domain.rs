//! DNS domains.

use serde_json::{Value, json};

use super::field::{EmptyValuePolicy, Field, FieldType};
use super::kind::{Kind, Permission, RenderContext, collection_op, object_op};
use super::kinds::DNS_RESOURCE;
use super::{ObjectDraft, object_response};
use crate::call::Call;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static DOMAIN: Kind = Kind {
    keys: &["id", "name"],
    change: Permission::AdminAfterLookup,
    fields: &[
        Field::text("name")
            .required()
            .max_length(256)
            .with_validator(name_errors)
            .unique("Name"),
        Field::of_type("authoritative", FieldType::NullableFlag).default("true"),
        Field::number("ttl", 1, 604_800).when_empty(EmptyValuePolicy::Null),
    ],
    fixed: r#"{"resource_record_count": 0, "is_default": false}"#,
    operations: &[
        collection_op("POST", "set_serial", Permission::Admin, set_serial),
        object_op(
            "POST",
            "set_default",
            Permission::AdminAfterLookup,
            set_default,
        ),
    ],
    check: validate_domain,
    delete,
    ..Kind::new("domains/", &["domains/{id}/"], "Domain", "Domain")
};

/// Validates a domain name, first as a whole and then by label.
pub(crate) fn name_errors(name: &str) -> Vec<String> {
    let mut validation_errors = Vec::new();
    let allowed = |c: char| c.is_ascii_alphanumeric() || c == '-';
    if name.len() > 255 {
        validation_errors.push("Domain name length cannot exceed 255 characters.".to_owned());
    } else if !name.chars().all(|c| allowed(c) || c == '.') {
        validation_errors.push("Domain name contains invalid characters.".to_owned());
    }

    let labels: Vec<&str> = name.strip_suffix('.').unwrap_or(name).split('.').collect();
    let bad = |label: &&&str| !label.chars().all(allowed);
    let has_loose_end =
        |label: &&str| label.is_empty() || label.starts_with('-') || label.ends_with('-');
    if validation_errors.is_empty() && labels.iter().any(has_loose_end) {
        validation_errors.push(format!("Invalid domain name: {name}."));
    }

    if let Some(label) = labels.iter().find(bad) {
        validation_errors.push(format!("Label contains disallowed characters: '{label}'."));
    } else if let Some(label) = labels
        .iter()
        .find(|label| label.starts_with('-') || label.ends_with('-'))
    {
        validation_errors.push(format!("Label cannot start or end with hyphen: '{label}'."));
    } else if let Some(label) = labels.iter().find(|label| label.len() > 63) {
        validation_errors.push(format!(
            "Label is too long: '{label}'. Maximum allowed is 63 characters."
        ));
    } else if labels.contains(&"") {
        validation_errors.push("DNS name contains an empty label.".to_owned());
    }

    validation_errors
}

/// Strips a trailing dot, and rejects forwarders on an authoritative domain.
pub(crate) fn validate_domain(_state: &State, draft: &mut ObjectDraft) {
    if let Some(name) = draft
        .text_field("name")
        .strip_suffix('.')
        .map(str::to_owned)
    {
        draft.object["name"] = name.into();
    }
    let servers = draft.submitted_value("forward_dns_servers");
    if draft.object["authoritative"] == true && servers.is_some_and(|text| !text.is_empty()) {
        let message = "a domain cannot be both authoritative and have forward dns servers";
        draft.reject("__all__", message);
    }
}

pub(crate) fn delete(state: &mut State, domain: &Value) -> Result<(), Reply> {
    if domain["is_default"] == true {
        return Err(Reply::error(
            400,
            "This domain is the default domain, it cannot be deleted.",
        ));
    }
    let resources: Vec<String> = state
        .objects_of(&DNS_RESOURCE)
        .iter()
        .filter(|resource| resource["domain"]["id"] == domain["id"])
        .map(|resource| {
            let name = resource["name"].as_str().unwrap_or_default();
            format!("<DNSResource: name={name}>")
        })
        .collect();
    if !resources.is_empty() {
        let resources = resources.join(", ");
        return Err(Reply::error(
            500,
            &format!(
                "(\"Cannot delete some instances of model 'Domain' because they are referenced through protected foreign keys: 'DNSResource.domain'.\", {{{resources}}})"
            ),
        ));
    }
    Ok(())
}

/// `op=set_default`
fn set_default(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    for other in 0..state.objects_of(&DOMAIN).len() {
        let mut domain = state.objects_of(&DOMAIN)[other].clone();
        let is_default = other == at;
        if domain["is_default"] != is_default {
            domain["is_default"] = is_default.into();
            state.replace_object(&DOMAIN, other, domain);
        }
    }
    Ok(object_response(state, &DOMAIN, at, RenderContext::Saved))
}

/// Handles `op=set_serial`. The serial number is not stored, because no response includes it.
fn set_serial(_state: &mut State, call: &Call) -> HandlerResult {
    const MAX_SERIAL: i64 = (1 << 32) - 1;
    let message = match call.form.get("serial").map(str::parse::<i64>) {
        None => "Missing parameter".to_owned(),
        Some(Err(_)) => "Expected a serial number".to_owned(),
        Some(Ok(serial)) if serial == 0 || serial > MAX_SERIAL => {
            format!("Expected a serial number between 1 and {MAX_SERIAL}")
        }
        Some(Ok(_)) => return Ok(Reply::json(&Value::Null)),
    };
    Err(Reply::form_errors(&json!({ "serial": message })))
}
