//! The fields of a document's JSON Schema.

use std::collections::BTreeSet;

use serde_json::Value;

pub(crate) fn schema_field_paths(schema: &str) -> BTreeSet<String> {
    let schema: Value = serde_json::from_str(schema).unwrap();
    let mut found = BTreeSet::new();
    collect_field_paths(&schema, &schema, "", &mut found);
    // The loader records where a document came from. That is no setting of the document.
    found.remove("/$file");
    found
}

/// Collects the JSON pointers of all fields below `schema`, with `*` for list indices. A map or a list of scalars is
/// one field.
fn collect_field_paths(root: &Value, schema: &Value, path: &str, found: &mut BTreeSet<String>) {
    if let Some(name) = schema["$ref"].as_str() {
        let definition = root.pointer(name.trim_start_matches('#')).unwrap();
        return collect_field_paths(root, definition, path, found);
    }
    let before = found.len();
    for choice in ["anyOf", "oneOf"]
        .iter()
        .filter_map(|of| schema[of].as_array())
        .flatten()
        .filter(|choice| choice["type"] != "null")
    {
        collect_field_paths(root, choice, path, found);
    }
    for (name, field) in schema["properties"].as_object().into_iter().flatten() {
        collect_field_paths(root, field, &format!("{path}/{name}"), found);
    }
    if schema["items"].is_object() {
        let mut items = BTreeSet::new();
        collect_field_paths(root, &schema["items"], &format!("{path}/*"), &mut items);
        items.remove(&format!("{path}/*"));
        found.extend(items);
    }
    if found.len() == before {
        found.insert(path.to_owned());
    }
}
