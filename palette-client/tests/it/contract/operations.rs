//! Generates sample arguments for every client operation from its definition.

use palette_client::{
    CALLS,
    definition::{Definition, Field, Operation, Type},
};
use serde_json::{Map, Value, json};

/// One operation with its minimal and its complete arguments, keyed by the client's argument names.
///
/// Strings that start with `text` are free text, which tests may replace with any value.
pub(crate) struct OperationSample {
    pub(crate) call: &'static Definition,
    pub(crate) operation: &'static Operation,
    pub(crate) least: Value,
    pub(crate) everything: Value,
}

pub(crate) fn operation_samples() -> Vec<OperationSample> {
    let mut exercises = Vec::new();
    for block in CALLS {
        let of_class = CALLS.iter().filter(|other| other.class == block.class);
        let keys: Vec<_> = of_class.flat_map(|other| other.keys).collect();
        for entry in block.calls {
            let call = &entry.definition;
            let Some(operation) = &call.operation else {
                continue;
            };
            let fields = || keys.iter().copied().chain(call.fields());
            let everything: Map<_, _> = fields()
                .map(|field| sample_field(field, complete_value))
                .collect();
            exercises.push(OperationSample {
                call,
                operation,
                least: minimal_arguments(call, operation, fields(), &everything),
                everything: everything.into(),
            });
        }
    }
    exercises
}

fn sample_field(field: &Field, value: fn(&Type) -> Value) -> (String, Value) {
    let value = match field.name {
        // The content of an exported file.
        "profile" if matches!(field.kind, Type::Json) => json!({"metadata": {"name": "text"}}),
        _ => value(&field.kind),
    };
    (field.name.to_owned(), value)
}

fn is_required(field: &&Field) -> bool {
    !matches!(
        field.kind,
        Type::Optional(_) | Type::Patch(_) | Type::Map(_) | Type::Boolean
    )
}

/// Returns the minimal accepted arguments. Some required fields are found only through the call's validation errors.
fn minimal_arguments<'a>(
    call: &Definition,
    operation: &Operation,
    fields: impl Iterator<Item = &'a Field>,
    everything: &Map<String, Value>,
) -> Value {
    let is_argument = |field: &&Field| {
        call.arguments
            .iter()
            .any(|argument| argument.name == field.name)
    };
    let mut args: Map<_, _> = fields
        .filter(|field| {
            is_required(field) && (is_argument(field) || !matches!(field.kind, Type::List(_)))
                || matches!(field.kind, Type::Boolean) && is_argument(field)
        })
        .map(|field| sample_field(field, minimal_value))
        .collect();
    while let Err(error) = call.request(operation, args.clone().into()) {
        let missing = error.message().split('`').nth(1).unwrap_or_default();
        let value = everything.get(missing).unwrap_or_else(|| panic!("{error}"));
        assert!(
            args.insert(missing.to_owned(), value.clone()).is_none(),
            "{error}"
        );
    }
    args.into()
}

fn sample_scalar(kind: &Type) -> Value {
    match kind {
        Type::Boolean => json!(true),
        Type::Integer | Type::Count => json!(15),
        Type::Number => json!(1.5),
        Type::Time => json!("2026-01-02T03:04:05Z"),
        Type::Choice(choices) => json!(choices().values.iter().take(2).next_back().unwrap().label),
        Type::Secret => json!("text secret"),
        // Raw JSON is sent verbatim. This sample is a JSON Patch operation for a cloud account.
        Type::Json => json!({"op": "add", "path": "text", "value": {}}),
        _ => json!("text"),
    }
}

fn minimal_value(kind: &Type) -> Value {
    match kind.required().0 {
        Type::Record(record) => {
            let fields = record().fields.iter().filter(is_required);
            let fields = fields.filter(|field| !matches!(field.kind, Type::List(_)));
            fields
                .map(|field| sample_field(field, minimal_value))
                .collect()
        }
        Type::List(inner) => json!([minimal_value(inner)]),
        other => sample_scalar(other),
    }
}

fn complete_value(kind: &Type) -> Value {
    match kind.required().0 {
        Type::Record(record) => {
            let fields = record().fields.iter();
            fields
                .map(|field| sample_field(field, complete_value))
                .collect()
        }
        Type::List(inner) => json!([complete_value(inner)]),
        Type::Map(inner) => json!({"text/key": complete_value(inner)}),
        other => sample_scalar(other),
    }
}
