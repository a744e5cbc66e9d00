//! How values are checked against the definitions of Palette's published specification.

use jsonschema::Draft;
use serde_json::{Map, Value, json};
use testbed::palette::Palette;

type Definitions = Map<String, Value>;

/// Keywords that do not affect validation.
const ANNOTATION_KEYWORDS: &[&str] = &["default", "description", "example", "title"];
const VALIDATED_KEYWORDS: &[&str] = &[
    "$ref",
    "additionalProperties",
    "enum",
    "exclusiveMinimum",
    "format",
    "items",
    "maximum",
    "minLength",
    "minimum",
    "properties",
    "required",
    "type",
    "uniqueItems",
];

fn published_definitions() -> Definitions {
    Palette::specification()["definitions"]
        .as_object()
        .unwrap()
        .clone()
}

/// Expresses the simulator's rules in plain JSON Schema: no unknown fields, and nullable arrays and optional fields.
fn strict_schema(schema: &Value) -> Value {
    let mut hard = Map::new();
    for (keyword, value) in schema.as_object().unwrap() {
        assert!(
            VALIDATED_KEYWORDS.contains(&&**keyword)
                || ANNOTATION_KEYWORDS.contains(&&**keyword)
                || keyword.starts_with("x-"),
            "{keyword} is not checked"
        );
        let value = match (&**keyword, value) {
            ("properties", Value::Object(fields)) => {
                let fields = fields.iter();
                let required = &schema["required"];
                let is_required = |name: &str| {
                    required
                        .as_array()
                        .is_some_and(|all| all.contains(&json!(name)))
                };
                fields
                    .map(|(name, field)| match strict_schema(field) {
                        // Palette's server takes `null` for a missing value, even if the specification gives it no type.
                        hard if is_required(name) && field["type"] != "array" => (
                            name.clone(),
                            json!({"allOf": [{"not": {"type": "null"}}, hard]}),
                        ),
                        hard if is_required(name) => (name.clone(), hard),
                        hard => (name.clone(), json!({"anyOf": [{"type": "null"}, hard]})),
                    })
                    .collect()
            }
            ("items" | "additionalProperties", Value::Object(_)) => strict_schema(value),
            ("type", kind) if kind == "array" => json!(["array", "null"]),
            _ => value.clone(),
        };
        hard.insert(keyword.clone(), value);
    }
    if hard.contains_key("properties") {
        hard.entry("additionalProperties").or_insert(json!(false));
    }
    Value::Object(hard)
}

/// Builds a valid value. With `is_full` it has all fields, but nested values have only their required fields.
fn sample_value(all: &Definitions, schema: &Value, is_full: bool) -> Value {
    if let Some(path) = schema["$ref"].as_str() {
        return sample_value(all, &all[path.rsplit('/').next().unwrap()], is_full);
    }
    if let Some(values) = schema["enum"].as_array() {
        return values[0].clone();
    }
    match schema["type"].as_str() {
        Some("array") if is_full => json!([sample_value(all, &schema["items"], false)]),
        Some("array") => json!([]),
        Some("boolean") => json!(true),
        Some("integer" | "number") => schema["maximum"].as_i64().unwrap_or(40).into(),
        Some("string") if schema["format"] == "date-time" => json!("2026-02-02T02:40:00Z"),
        Some("string") => json!("a"),
        _ => {
            let required = schema["required"].as_array().cloned().unwrap_or_default();
            let fields = schema["properties"].as_object().into_iter().flatten();
            fields
                .filter(|(name, _)| is_full || required.iter().any(|known| known == *name))
                .map(|(name, field)| (name.clone(), sample_value(all, field, false)))
                .collect()
        }
    }
}

/// Returns variants of a value that each differ in one place.
fn mutated_values(value: &Value) -> Vec<Value> {
    let mut all = vec![
        json!(null),
        json!(true),
        json!(-7),
        json!(1.5),
        json!(1e9),
        json!("x"),
        json!([1, 1]),
        json!({"x": 1}),
    ];
    match value {
        Value::Object(fields) => {
            for (name, field) in fields {
                let mut without = fields.clone();
                without.remove(name);
                all.push(without.into());
                for other in mutated_values(field) {
                    let mut with = fields.clone();
                    with.insert(name.clone(), other);
                    all.push(with.into());
                }
            }
            let mut more = fields.clone();
            more.insert("misspelt".to_owned(), json!(1));
            all.push(more.into());
        }
        Value::Array(items) => {
            all.push([&items[..], items].concat().into());
            for item in items.iter().flat_map(mutated_values) {
                all.push(json!([item]));
            }
        }
        _ => {}
    }
    all
}

#[test]
fn validation_agrees_with_a_full_json_schema_validator() {
    let all = published_definitions();
    let hard: Map<_, _> = all
        .iter()
        .map(|(n, s)| (n.clone(), strict_schema(s)))
        .collect();
    let fields: Map<_, _> = all
        .keys()
        .map(|name| {
            (
                name.clone(),
                json!({"$ref": format!("#/definitions/{name}")}),
            )
        })
        .collect();
    let validator = jsonschema::options()
        .with_draft(Draft::Draft4)
        .build(&json!({"definitions": hard, "properties": fields}))
        .unwrap();
    let (mut right, mut wrong) = (0, 0);
    for (name, schema) in &all {
        let whole = sample_value(&all, schema, true);
        for value in mutated_values(&whole).into_iter().chain([whole]) {
            let found = Palette::check_value(name, &value);
            let is_valid = validator.is_valid(&json!({name: value}));
            assert_eq!(found.is_empty(), is_valid, "{name}: {value}: {found:?}");
            *(if is_valid { &mut right } else { &mut wrong }) += 1;
        }
    }
    assert!(right > 1000 && wrong > 1000, "{right} right, {wrong} wrong");
}
