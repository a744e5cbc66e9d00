//! Output schemas require every field, so that callers can read a list without checking that it exists.
#![cfg(feature = "schema")]
#![allow(clippy::unwrap_used)]

use lifecycle_core::{
    Admission, CapacityReport, Decision, Finding, NetworkPlan, Plan, Refusal, World,
    canonical_json, decide,
};
use schemars::schema_for;
use serde_json::{Value, json};

/// Types that are also input, and omit fields to stay small.
const TYPES_ALSO_USED_AS_INPUT: &[&str] = &["Desired", "Memory", "Guard"];

/// Collects the optional fields, except for nullable fields.
fn collect_optional_fields(place: &str, schema: &Value, all: &Value, found: &mut Vec<String>) {
    if !schema.is_object() {
        return;
    }
    if let Some(reference) = schema["$ref"].as_str() {
        let name = reference.rsplit('/').next().unwrap();
        if !TYPES_ALSO_USED_AS_INPUT.contains(&name) {
            collect_optional_fields(name, &all["$defs"][name], all, found);
        }
    }
    let required = schema["required"].as_array().cloned().unwrap_or_default();
    for (name, field) in schema["properties"].as_object().into_iter().flatten() {
        let nullable = field["type"]
            .as_array()
            .is_some_and(|t| t.contains(&json!("null")))
            || field["anyOf"]
                .as_array()
                .is_some_and(|t| t.contains(&json!({"type": "null"})));
        if !nullable && !required.contains(&json!(name)) {
            found.push(format!("{place}.{name}"));
        }
        collect_optional_fields(&format!("{place}.{name}"), field, all, found);
    }
    for part in ["oneOf", "anyOf"] {
        for schema in schema[part].as_array().into_iter().flatten() {
            collect_optional_fields(place, schema, all, found);
        }
    }
    for part in ["items", "additionalProperties"] {
        collect_optional_fields(place, &schema[part], all, found);
    }
}

#[test]
fn output_schemas_require_every_non_nullable_field() {
    let mut found = Vec::new();
    for schema in [
        schema_for!(Decision),
        schema_for!(Plan),
        schema_for!(Admission),
        schema_for!(NetworkPlan),
        schema_for!(CapacityReport),
        schema_for!(Finding),
        schema_for!(Refusal),
    ] {
        let schema = schema.to_value();
        collect_optional_fields(
            schema["title"].as_str().unwrap(),
            &schema,
            &schema,
            &mut found,
        );
    }
    assert!(found.is_empty(), "may be absent: {found:?}");
}

#[test]
fn empty_decision_has_all_lists_and_minimal_memory() {
    let decision = decide(&World::new(7));
    assert_eq!(
        canonical_json(&decision).unwrap(),
        r#"{"actions":[],"diagnostics":[],"explain":[],"memory":{"clock_hwm_ms":7},"status":{"clusters":{},"pcgs":{}}}"#
    );
}
