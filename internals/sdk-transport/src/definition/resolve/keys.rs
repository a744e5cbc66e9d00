//! Finds the keys among a call's arguments, and tells IDs from names by their form. Performs no I/O.

use std::borrow::Cow;

use serde_json::Value;

use crate::definition::{
    block::{Api, Definition, find_block},
    schema::{Field, Type},
};

/// Returns the class that declares the call.
pub(super) fn class_of<A: Api>(definition: &Definition) -> &'static str {
    let block = A::BLOCKS.iter().find(|block| {
        let mut calls = block.calls.iter();
        calls.any(|entry| std::ptr::eq(&entry.definition, definition))
    });
    block.map_or("", |block| block.class)
}

/// Returns the key fields of a handle. A collection has none.
pub(super) fn handle_keys<A: Api>(class: &str) -> &'static [Field] {
    find_block::<A>(class).map_or(&[], |block| block.keys)
}

/// Calls `visit` for each scalar in a key field, at any depth.
pub(super) fn visit_keys(
    field: &'static Field,
    value: &mut Value,
    visit: &mut dyn FnMut(&'static Field, &mut Value),
) {
    let kind = field.kind.required().0;
    match value {
        Value::Array(values) => values
            .iter_mut()
            .for_each(|value| visit_keys(field, value, visit)),
        value if !field.of.is_empty() => visit(field, value),
        Value::Object(object) => {
            if let Type::Record(record) = kind.element_type()
                && record().input.is_some()
            {
                for field in record().fields {
                    if let Some(value) = object.get_mut(field.name) {
                        visit_keys(field, value, visit);
                    }
                }
            }
        }
        _ => {}
    }
}

/// Returns whether the server accepts only a number for this field.
pub(super) fn requires_numeric_key(field: &Field) -> bool {
    match field.kind.element_type() {
        Type::Integer | Type::Count => true,
        Type::Key => field
            .of
            .first()
            .is_some_and(|record| record().tag.is_some()),
        _ => false,
    }
}

/// Returns whether a number that matches no key could be a tag, such as a VLAN's VID.
pub(super) fn may_be_tag(field: &Field, value: &Value) -> bool {
    let is_tagged = field.of.iter().any(|record| record().tag.is_some());
    is_tagged
        && matches!(field.kind.element_type(), Type::Integer | Type::Count)
        && key_text(value).is_some_and(|text| text.parse::<i64>().is_ok())
}

/// Returns a string or numeric key as text.
pub(super) fn key_text(value: &Value) -> Option<Cow<'_, str>> {
    match value {
        Value::String(text) => Some(text.into()),
        Value::Number(number) => Some(number.to_string().into()),
        _ => None,
    }
}

/// Returns whether the text has the form of this field's key.
pub(super) fn has_key_format<A: Api>(field: &Field, text: &str) -> bool {
    match field.kind.element_type() {
        _ if requires_numeric_key(field) => text.trim().parse::<i64>().is_ok(),
        Type::Text => {
            let key = field.of.first().and_then(|record| record().key);
            key.is_none_or(|key| A::is_key(key.rsplit('/').next().unwrap_or(key), text))
        }
        // For other field types, the server accepts a name as the key.
        _ => true,
    }
}

/// Returns whether the text is a name that the server is asked to find by itself.
pub(super) fn is_sent_as_name(field: &Field, text: &str) -> bool {
    matches!(field.kind.element_type(), Type::Key)
        && !requires_numeric_key(field)
        && text.trim().parse::<i64>().is_err()
}

/// Returns whether the text has the form of an ID that the server generates, such as a number or a UID.
pub(super) fn looks_like_id<A: Api>(field: &Field, text: &str) -> bool {
    match field.kind.element_type() {
        // Any text is a key if the object is identified by its name, as a tag is.
        Type::Text => has_key_format::<A>(field, text) && !has_key_format::<A>(field, ""),
        _ => text.trim().parse::<i64>().is_ok(),
    }
}

/// Returns whether the client resolves names in this field, or in a field below it.
pub(super) fn takes_names<A: Api>(field: &Field) -> bool {
    match field.kind.element_type() {
        _ if !field.of.is_empty() => !has_key_format::<A>(field, ""),
        Type::Record(record) if record().input.is_some() => {
            record().fields.iter().any(takes_names::<A>)
        }
        _ => false,
    }
}
