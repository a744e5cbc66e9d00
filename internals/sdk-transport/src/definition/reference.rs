//! Lets callers pass an object instead of its key. Checks the object's type and selects the right key.
//!
//! The language bindings tag each response object with its types, in the [`KIND`] field. An untagged object, such as
//! `{"name": "default"}`, is matched by its fields.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value, json};

use super::{
    block::{Api, find_block},
    request::{ArgPath, describe_value, to_parameter_text},
    schema::{Field, Record, RecordOf, Type},
};
use crate::{Error, ErrorKind};

/// The name of the field that holds an object's [type tags](Record::kinds).
pub const KIND: &str = "$palette_maas_kind";

/// The kind of a generic reference, such as `{"uid": …, "name": …}`, which can refer to any type of object.
const ANY_KIND: &str = "*";

impl Record {
    /// Returns the record's name qualified with its crate, because two APIs may both define a `Machine`.
    fn full_name(&self) -> String {
        let api = self.module.split("::").next().unwrap_or_default();
        format!("{api}::{}", self.name)
    }

    /// Returns the record's type tags: its own type first, then the other types that it can be passed as.
    ///
    /// A tag with an underscore is a key that implies a type. For example, any object with a `system_id` refers to a
    /// node.
    pub fn kinds(&self) -> Vec<String> {
        let mut kinds = vec![self.full_name()];
        if self.names_any {
            kinds.push(ANY_KIND.to_owned());
        }
        kinds.extend(self.names.iter().map(|record| record().full_name()));
        if self.names.is_empty() {
            let fields = self.fields.iter().map(|field| field.name);
            let keys = match self.key {
                Some(key) => vec![key],
                None => fields.collect(),
            };
            let distinctive = keys.into_iter().filter(|key| key.contains('_'));
            kinds.extend(distinctive.map(str::to_owned));
        }
        kinds
    }

    /// Returns whether an object tagged with `kinds` can identify an instance of this record.
    pub(super) fn accepts_any_kind_of<'a>(&self, mut kinds: impl Iterator<Item = &'a str>) -> bool {
        // Palette's models of MAAS objects have a prefix, as in `MaasZone`.
        let shown = format!("::Maas{}", self.name);
        kinds.any(|kind| {
            kind == ANY_KIND
                || kind == self.full_name()
                || Some(kind) == self.key
                || kind.ends_with(&shown)
        })
    }

    /// Returns whether an object of type `other` can be passed where this record's key is expected.
    pub fn takes(&self, other: &Self) -> bool {
        self.accepts_any_kind_of(other.kinds().iter().map(String::as_str))
    }

    /// Returns the path of the key to use for a field of the given type.
    pub fn key_for(&self, kind: &Type) -> &'static str {
        match kind.element_type() {
            Type::Key => self.tag.map_or("id", |(_, number)| number),
            Type::Integer | Type::Count => "id",
            _ => self.key.unwrap_or("id"),
        }
    }
}

/// Returns the type name of a tagged object, such as `Zone`.
pub(super) fn tagged_type_name(object: &Map<String, Value>) -> Option<&str> {
    let full = object.get(KIND)?.get(0)?.as_str()?;
    full.rsplit("::").next()
}

/// Replaces objects by the keys that a field of this type takes, also within lists.
///
/// # Errors
/// [`InvalidInput`](ErrorKind::InvalidInput) if an object has the wrong type or lacks the required key.
pub(super) fn objects_to_keys(
    expected: &[RecordOf],
    kind: &Type,
    value: Value,
    place: &ArgPath<'_>,
) -> Result<Value, Error> {
    let object = match value {
        Value::Array(values) => {
            let values = values.into_iter().enumerate();
            return values
                .map(|(index, value)| {
                    objects_to_keys(expected, kind, value, &ArgPath::Index(place, index))
                })
                .collect();
        }
        Value::Object(object) => object,
        plain => return Ok(plain),
    };

    let Some(first) = expected.first().map(|record| record()) else {
        return Ok(object.into());
    };
    let wanted = || {
        let names: Vec<_> = expected
            .iter()
            .map(|record| with_article(record().name))
            .collect();
        match names.split_last() {
            Some((last, [])) => format!("expected {last}"),
            Some((last, others)) => format!("expected {} or {last}", others.join(", ")),
            None => String::new(),
        }
    };

    if let Some(kinds) = object.get(KIND).and_then(Value::as_array) {
        let kinds = || kinds.iter().filter_map(Value::as_str);
        if !expected
            .iter()
            .any(|record| record().accepts_any_kind_of(kinds()))
        {
            let given = with_article(tagged_type_name(&object).unwrap_or_default());
            return Err(place.invalid_argument_error(format!("is {given}; {}", wanted())));
        }
    }

    let key = first.key_for(kind);
    let object = Value::Object(object);
    // References and nested objects store the same key at a different path.
    let last = key.rsplit('/').next().unwrap_or(key);
    let places = [key.to_owned(), last.to_owned(), format!("metadata/{key}")];
    let found = places
        .iter()
        .filter_map(|place| object.pointer(&format!("/{place}")))
        .find(|found| !found.is_null());

    match (found, kind.element_type()) {
        (None, _) => {
            Err(place.invalid_argument_error(format!("is an object without `{key}`; {}", wanted())))
        }
        (Some(Value::Number(number)), Type::Text) => Ok(number.to_string().into()),
        (Some(found), _) => Ok(found.clone()),
    }
}

pub(super) fn with_article(name: &str) -> String {
    let article = if name.starts_with(['A', 'E', 'I', 'O']) {
        "an"
    } else {
        "a"
    };
    format!("{article} {name}")
}

/// Replaces objects with their keys in all key fields, at any depth.
///
/// # Errors
/// [`InvalidInput`](ErrorKind::InvalidInput) if an object has the wrong type or lacks the required key.
pub(super) fn replace_objects_in_fields(
    fields: impl Iterator<Item = &'static Field>,
    given: &mut Map<String, Value>,
    place: &ArgPath<'_>,
) -> Result<(), Error> {
    for field in fields {
        if let Some(value) = given.get_mut(field.name) {
            let place = ArgPath::Name(place, field.name);
            *value = if field.of.is_empty() {
                replace_nested_objects(&field.kind, value.take(), &place)?
            } else {
                objects_to_keys(field.of, &field.kind, value.take(), &place)?
            };
        }
    }
    Ok(())
}

fn replace_nested_objects(kind: &Type, value: Value, place: &ArgPath<'_>) -> Result<Value, Error> {
    match (kind.required().0, value) {
        (Type::Record(record), Value::Object(mut object)) if record().input.is_some() => {
            replace_objects_in_fields(record().fields.iter(), &mut object, place)?;
            Ok(unmarked(object.into()))
        }
        (Type::List(inner), Value::Array(values)) => {
            let values = values.into_iter().enumerate();
            values
                .map(|(index, value)| {
                    replace_nested_objects(inner, value, &ArgPath::Index(place, index))
                })
                .collect()
        }
        // Accept a single value in place of a list.
        (Type::List(inner), one) => replace_nested_objects(inner, one, place),
        (_, value) => Ok(unmarked(value)),
    }
}

/// Removes the type tags from the objects in a value.
pub fn unmarked(value: Value) -> Value {
    match value {
        Value::Object(mut object) => {
            object.remove(KIND);
            let fields = object.into_iter();
            Value::Object(
                fields
                    .map(|(name, value)| (name, unmarked(value)))
                    .collect(),
            )
        }
        Value::Array(values) => values.into_iter().map(unmarked).collect(),
        plain => plain,
    }
}

/// Extracts a handle's key, such as the `system_id` of a `MachineHandle`, from a key or an object.
///
/// # Errors
/// Fails if the value is an object of the wrong type, an object without that key, or not a valid key.
pub fn key_of<A: Api>(class: &str, name: &str, given: Value) -> Result<Value, Error> {
    let field = find_block::<A>(class)
        .and_then(|block| block.keys.iter().find(|key| key.name == name))
        .ok_or_else(|| Error::new(ErrorKind::Internal, format!("{class} has no key `{name}`")))?;
    let place = ArgPath::Name(&ArgPath::Root, name);
    let key = objects_to_keys(field.of, &field.kind, given, &place)?;
    let is_valid_key = match (field.kind.element_type(), &key) {
        (Type::Integer | Type::Count, Value::String(digits)) => digits.parse::<i64>().is_ok(),
        (Type::Integer | Type::Count | Type::Key, Value::Number(number)) => !number.is_f64(),
        (_, Value::String(_)) => true,
        _ => false,
    };
    if !is_valid_key {
        let expected = field.kind.describe();
        return Err(place
            .invalid_argument_error(format!("must be {expected}, not {}", describe_value(&key))));
    }
    Ok(match field.kind {
        Type::Key => to_parameter_text(&key).into(),
        _ => key,
    })
}

/// Returns the key of an object of type `R`, for an argument that belongs to no call. Other values stay as they are.
///
/// # Errors
/// Fails if the value is an object of another type.
pub fn key_of_object<R: super::Recorded>(name: &str, given: Value) -> Result<Value, Error> {
    let place = ArgPath::Name(&ArgPath::Root, name);
    objects_to_keys(&[R::record], &Type::Text, given, &place)
}

/// Returns the type metadata of all responses, for languages that represent them as plain objects.
///
/// - `records` has each record's [type tags](Record::kinds), the record types of its fields, and its [field
///   aliases](Record::other_names) under `also`.
/// - `answers` has the record type that each call returns, keyed by names such as `Machines.get`.
///
/// If the record type depends on the object's `type` field, the value is a map from `type` to record. The empty key is
/// the fallback.
pub fn kinds<A: Api>() -> Value {
    let mut answers = BTreeMap::new();
    let mut records = BTreeMap::new();
    let mut pending = Vec::new();
    for block in A::BLOCKS {
        for entry in block.calls {
            let answer = &entry.definition.answer;
            if let Some(kind) = describe_record_type(answer, &mut pending) {
                answers.insert(
                    format!("{}.{}", block.class, entry.definition.function),
                    kind,
                );
            }
        }
    }

    let mut seen = BTreeSet::new();
    while let Some(record) = pending.pop() {
        if !seen.insert(record.name) {
            continue;
        }
        let mut fields = Map::new();
        for field in record.fields {
            if let Some(kind) = describe_record_type(&field.kind, &mut pending) {
                fields.insert(field.name.to_owned(), kind);
            }
        }
        records.insert(
            record.name,
            json!({
                "kinds": record.kinds(),
                "fields": fields,
                "also": record.other_names(),
            }),
        );
    }

    json!({ "answers": answers, "records": records })
}

fn describe_record_type(kind: &Type, pending: &mut Vec<&'static Record>) -> Option<Value> {
    match kind.element_type() {
        Type::Record(record) => {
            pending.push(record());
            Some(record().name.into())
        }
        Type::OneOf(records) => {
            pending.extend(records.iter().map(|(_, record)| record()));
            let mut names: Map<_, _> = records
                .iter()
                .map(|(tag, record)| ((*tag).to_owned(), record().name.into()))
                .collect();
            let last = records.last()?;
            names.insert(String::new(), last.1().name.into());
            Some(names.into())
        }
        _ => None,
    }
}
