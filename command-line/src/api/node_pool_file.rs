//! Lets a command that takes the options of a node pool read what `node-pool get` prints.

use palette_client::{NodePool, NodePoolOptions};
use sdk_transport::Error;
use sdk_transport::definition::{CallArgs, Field, Recorded};
use sdk_transport::redact::MASK;
use serde_json::{Map, Value};

pub(super) fn is_printed_pool(
    file: &Map<String, Value>,
    arguments: &[(&'static Field, bool)],
) -> bool {
    let is_argument = |field: &Field| arguments.iter().any(|(own, _)| own.name == field.name);
    file.contains_key("instance_type") && NodePoolOptions::record().fields.iter().all(is_argument)
}

/// Converts a printed node pool to options. The content of any other file stays as it is.
pub(super) fn to_options(
    file: Map<String, Value>,
    arguments: &[(&'static Field, bool)],
) -> Result<Map<String, Value>, Error> {
    if !is_printed_pool(&file, arguments) {
        return Ok(file);
    }

    if let Some((name, _)) = file.iter().find(|(_, value)| has_mask(value)) {
        let error = Error::invalid_input(format!(
            "`{name}` has a masked value, and the mask would replace it"
        ));
        return Err(error.with_hint("print the pool with `--show-secrets`"));
    }
    let pool: NodePool = serde_json::from_value(file.into())
        .map_err(|error| Error::invalid_input(format!("invalid node pool: {error}")))?;

    let mut options = CallArgs::new();
    options.put("options", &pool.to_options());
    Ok(options.values().clone())
}

fn has_mask(value: &Value) -> bool {
    match value {
        Value::String(text) => text == MASK,
        Value::Array(values) => values.iter().any(has_mask),
        Value::Object(fields) => fields.values().any(has_mask),
        _ => false,
    }
}
