//! Comparison of the descriptions in `spec/` with Spectro Cloud's Swagger document. Needs `VENDOR_SPECS`.

use std::path::Path;

use serde_json::{Map, Value, json};
use testbed::palette::Palette;

use crate::vendor_specs::{assert_conforms, edit_schemas, read, vendor_folder};

/// Schema keywords that the descriptions omit, because neither the simulator nor a test reads them.
const OMITTED_KEYWORDS: &[&str] = &[
    "collectionFormat",
    "description",
    "example",
    "x-go-name",
    "x-kubernetes-list-map-keys",
    "x-kubernetes-list-type",
    "x-kubernetes-patch-merge-key",
    "x-kubernetes-patch-strategy",
    "x-nullable",
    "x-order",
];

fn object_entries(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

/// Merges the two parts of the vendor's document, including the fields that later Palette versions added.
fn vendor_document(folder: &Path) -> Value {
    let [mut document, more] = ["palette-maas-subset.json", "palette-maas-subset-more.json"]
        .map(|name| read(&folder.join("palette").join(name)))
        .map(|text| text.parse::<Value>().unwrap());
    for section in ["paths", "definitions"] {
        for (name, value) in object_entries(&more[section]) {
            document[section][name] = value.clone();
        }
    }
    for (definition, fields) in object_entries(&more["x-newer-properties"]) {
        for (name, schema) in object_entries(fields) {
            document["definitions"][definition]["properties"][name] = schema.clone();
        }
    }
    // The vendor declares an object, but a JSON Patch can set any value.
    document["definitions"]["v1HttpPatch"]["properties"]["value"] = json!({});
    document
}

fn normalize_schema(schema: &Value) -> Value {
    let mut schema = schema.clone();
    edit_schemas(&mut schema, &|schema| {
        schema.retain(|keyword, _| !OMITTED_KEYWORDS.contains(&keyword.as_str()));
        // `true` is the default.
        schema.retain(|keyword, value| keyword != "x-omitempty" || *value == false);
        // A reference overrides the type beside it.
        if schema.contains_key("$ref") {
            schema.remove("type");
        }
    });
    schema
}

fn normalize_types(document: &Value) -> Value {
    object_entries(&document["definitions"])
        .map(|(name, schema)| (name, normalize_schema(schema)))
        .collect()
}

/// Returns the ID, parameters and responses of each operation, keyed by method and path.
fn normalize_operations(document: &Value) -> Value {
    let mut operations = Map::new();
    for (template, item) in object_entries(&document["paths"]) {
        for (method, operation) in object_entries(item).filter(|(key, _)| *key != "parameters") {
            let parameters = [&item["parameters"], &operation["parameters"]];
            let parameters = parameters.into_iter().filter_map(Value::as_array).flatten();
            let mut facts = json!({"id": operation["operationId"]});
            let mut query_order = Vec::new();
            for parameter in parameters {
                let location = parameter["in"].as_str().unwrap();
                let name = parameter["name"].as_str().unwrap();
                if location == "body" {
                    facts["body"] = normalize_schema(&parameter["schema"]);
                } else {
                    facts[location][name] = normalize_schema(parameter);
                }
                if location == "query" {
                    query_order.push(name);
                }
            }
            // The error for an unknown query parameter lists the known ones in this order.
            facts["query_order"] = query_order.into();
            for (status, response) in object_entries(&operation["responses"]) {
                facts[status] = json!({
                    "schema": normalize_schema(&response["schema"]),
                    "audited": response["headers"]["AuditUid"].is_object(),
                });
            }
            operations.insert(format!("{method} {template}"), facts);
        }
    }
    operations.into()
}

#[test]
#[ignore = "needs VENDOR_SPECS"]
fn operations_match_the_palette_specification() {
    let folder = vendor_folder();
    let ours = normalize_operations(&Palette::specification());
    let vendor = normalize_operations(&vendor_document(&folder));
    assert_conforms("operations", &ours, &vendor);
}

#[test]
#[ignore = "needs VENDOR_SPECS"]
fn types_match_the_palette_specification() {
    let folder = vendor_folder();
    let ours = normalize_types(&Palette::specification());
    let vendor = normalize_types(&vendor_document(&folder));
    assert_conforms("types", &ours, &vendor);
}
