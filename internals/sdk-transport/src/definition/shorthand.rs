//! Lets a reference stand for the options that hold it: `"infra@1.0.0"` or a profile for `{"uid": …}`.

use serde_json::{Map, Value};

use super::{
    block::Api,
    reference::{KIND, tagged_type_name, with_article},
    request::ArgPath,
    schema::{Field, Record, Type},
};
use crate::Error;

/// Wraps each reference that is given in place of options, at any depth.
///
/// # Errors
/// [`InvalidInput`](crate::ErrorKind::InvalidInput) for an object that cannot stand for its options.
pub(super) fn expand_references<A: Api>(
    fields: impl Iterator<Item = &'static Field>,
    given: &mut Map<String, Value>,
    place: &ArgPath<'_>,
) -> Result<(), Error> {
    for field in fields {
        if let Type::Record(record) = field.kind.element_type()
            && record().input.is_some()
            && let Some(value) = given.get_mut(field.name)
        {
            expand::<A>(record(), value, &ArgPath::Name(place, field.name))?;
        }
    }
    Ok(())
}

fn expand<A: Api>(
    record: &'static Record,
    value: &mut Value,
    place: &ArgPath<'_>,
) -> Result<(), Error> {
    if let Value::Array(values) = value {
        let mut values = values.iter_mut().enumerate();
        return values.try_for_each(|(index, value)| {
            expand::<A>(record, value, &ArgPath::Index(place, index))
        });
    }

    // Some responses have just the fields of the options, and have always been valid as those.
    let model = value.as_object().and_then(tagged_type_name);
    let model = model.filter(|_| !is_valid_as_options(record, value));
    let has_settings = model.is_some_and(|model| A::MODELS_WITH_SETTINGS.contains(&model));
    if let Some(model) = model
        && let Some(reference) = find_field_that_takes(record, value)
        && (record.text.is_none() || has_settings)
    {
        let model = with_article(model);
        let hint = format!(
            "pass {{\"{}\": …}} with that object, and add the other settings that it needs",
            reference.name
        );
        return Err(place
            .invalid_argument_error(format!("is {model}; expected {}", record.name))
            .with_hint(hint));
    }

    // A copy of a response has lost its type tag, but no options have `metadata`.
    let is_reference = value.is_string() || model.is_some() || value.get("metadata").is_some();
    match (record.text, value) {
        (Some(field), value) if is_reference => {
            *value = Map::from_iter([(field.to_owned(), value.take())]).into();
            Ok(())
        }
        (_, Value::Object(given)) => expand_references::<A>(record.fields.iter(), given, place),
        _ => Ok(()),
    }
}

/// Returns the required reference of the options that accepts this response object.
fn find_field_that_takes(record: &'static Record, value: &Value) -> Option<&'static Field> {
    let kinds = value.get(KIND)?.as_array()?;
    let takes = |field: &&Field| {
        let mut accepted = field.of.iter();
        accepted.any(|of| of().accepts_any_kind_of(kinds.iter().filter_map(Value::as_str)))
    };
    record
        .fields
        .iter()
        .filter(|field| matches!(field.kind, Type::Text))
        .find(takes)
}

fn is_valid_as_options(record: &Record, value: &Value) -> bool {
    let mut names = value.as_object().into_iter().flat_map(Map::keys);
    names.all(|name| name == KIND || record.fields.iter().any(|field| field.name == name))
}
