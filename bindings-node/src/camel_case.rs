//! Accepts the options of API calls in camel case.

use sdk_transport::Error;
use sdk_transport::definition::{Field, Type};
use serde_json::{Map, Value};

pub(crate) fn to_camel_case(name: &str) -> String {
    let mut parts = name.split('_');
    let mut camel: String = parts.next().into_iter().collect();
    for part in parts {
        let mut letters = part.chars();
        camel.extend(letters.next().map(|letter| letter.to_ascii_uppercase()));
        camel.push_str(letters.as_str());
    }
    camel
}

/// Gives options their declared names, at any depth. The keys of maps are data, and stay as they are.
pub(crate) fn restore_declared_names(
    fields: impl Iterator<Item = &'static Field>,
    given: &mut Map<String, Value>,
) -> Result<(), Error> {
    for field in fields {
        restore_name(field.name, given)?;
        if matches!(field.kind.required().0, Type::Duration) {
            restore_name(&format!("{}_ms", field.name), given)?;
        }
        if let Some(value) = given.get_mut(field.name) {
            restore_nested_names(&field.kind, value)?;
        }
    }
    Ok(())
}

fn restore_nested_names(kind: &Type, value: &mut Value) -> Result<(), Error> {
    match (kind.required().0, value) {
        (Type::List(element), Value::Array(values)) => values
            .iter_mut()
            .try_for_each(|value| restore_nested_names(element, value)),
        (Type::List(element), value) => restore_nested_names(element, value),
        (Type::Record(record), Value::Object(given)) => {
            restore_declared_names(record().fields.iter(), given)
        }
        _ => Ok(()),
    }
}

fn restore_name(name: &str, given: &mut Map<String, Value>) -> Result<(), Error> {
    let camel = to_camel_case(name);
    if camel != name
        && let Some(value) = given.remove(&camel)
        && given.insert(name.to_owned(), value).is_some()
    {
        let error = Error::invalid_input(format!("`{camel}` and `{name}` cannot both be set"));
        return Err(error.with_hint(format!("pass only `{camel}`")));
    }
    Ok(())
}
