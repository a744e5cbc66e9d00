//! Finds the IDs among a call's arguments, and builds arguments around one of them.

use sdk_transport::definition::{Field, Type};
use serde_json::{Map, Value, json};

use crate::server::{NAME, NUMBER, text_id};

/// An argument, followed by the nested fields that lead to an ID.
pub(crate) type IdPath = Vec<&'static Field>;

fn element_type(kind: &Type) -> &Type {
    match kind.required().0 {
        Type::List(inner) => element_type(inner),
        other => other,
    }
}

/// Returns the ID of the server's object, or `None` if the API itself takes a name in this field.
pub(crate) fn id_for(field: &Field) -> Option<Value> {
    let record = field.of.first()?();
    match element_type(&field.kind) {
        Type::Integer | Type::Count | Type::Key => Some(NUMBER.into()),
        _ => text_id(record.key?).map(Value::from),
    }
}

/// Whether the client sends a name first, and its ID only if MAAS does not find the name.
pub(crate) fn is_resolved_by_maas(field: &Field) -> bool {
    matches!(element_type(&field.kind), Type::Key)
        && field.of.iter().all(|record| record().tag.is_none())
}

pub(crate) fn find_ids(fields: &[&'static Field]) -> Vec<IdPath> {
    let mut paths = Vec::new();
    for &field in fields {
        if id_for(field).is_some() {
            paths.push(vec![field]);
        } else if let Type::Record(record) = element_type(&field.kind)
            && record().input.is_some()
        {
            let nested = find_ids(&Vec::from_iter(record().fields));
            paths.extend(nested.into_iter().map(|path| [vec![field], path].concat()));
        }
    }
    paths
}

/// Returns the required arguments, with `value` at `path`.
pub(crate) fn build(
    fields: &[&'static Field],
    path: &[&'static Field],
    value: &Value,
) -> Map<String, Value> {
    let mut arguments = Map::new();
    for &field in fields {
        let rest = path
            .split_first()
            .filter(|(first, _)| first.name == field.name)
            .map(|(_, rest)| rest);
        // A node pool's size and an account's credentials are optional only in their types. An update cannot
        // read whether a gateway's account is shared.
        let is_optional = field.kind.required().1
            && field.wire != "poolConfig/size"
            && !["credentials", "share_with_projects"].contains(&field.name);
        if rest.is_none() && (is_optional || matches!(field.kind, Type::Wait)) {
            continue;
        }

        let element = match (rest, element_type(&field.kind)) {
            (Some([]), _) => value.clone(),
            (rest, Type::Record(record)) => build(
                &Vec::from_iter(record().fields),
                rest.unwrap_or_default(),
                value,
            )
            .into(),
            (_, kind) => id_for(field).unwrap_or_else(|| sample(field, kind)),
        };
        let is_list = matches!(field.kind.required().0, Type::List(_));
        arguments.insert(
            field.name.to_owned(),
            if is_list { json!([element]) } else { element },
        );
    }
    arguments
}

fn sample(field: &Field, kind: &Type) -> Value {
    match kind {
        Type::Boolean => true.into(),
        Type::Integer | Type::Count | Type::Number | Type::Key | Type::Duration => 3.into(),
        Type::Map(_) | Type::Secrets | Type::Json => json!({}),
        Type::Time => "2026-01-31T12:00:00Z".into(),
        Type::Choice(choices) => choices().values[0].name.into(),
        Type::Secret => "a-secret-value".into(),
        _ if field.name == "email" => "user@example.com".into(),
        _ => text_id(field.name).unwrap_or(NAME).into(),
    }
}
