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
    "readOnly",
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

/// The operations that Palette 4.10 has removed, and that the simulator offers as an older Palette does.
const REMOVED: [(&str, &str); 3] = [
    ("/v1/auth/refresh/{token}", "get"),
    ("/v1/spectroclusters/{uid}/assets/kubeconfig", "get"),
    ("/v1/users/summary", "post"),
];

/// Returns the vendor's document for Palette 4.10, with the removed operations and their types.
fn vendor_document(folder: &Path) -> Value {
    let [mut document, older, more] = [
        "palette-4.10.json",
        "palette-maas-subset.json",
        "palette-maas-subset-more.json",
    ]
    .map(|name| read(&folder.join("palette").join(name)))
    .map(|text| text.parse::<Value>().unwrap());

    for part in [&older, &more] {
        for (path, method) in REMOVED
            .into_iter()
            .filter(|(path, _)| part["paths"][path].is_object())
        {
            let item = &mut document["paths"][path];
            item[method] = part["paths"][path][method].clone();
            item["parameters"] = part["paths"][path]["parameters"].clone();
        }
        for (name, schema) in object_entries(&part["definitions"]) {
            if document["definitions"][name].is_null() {
                document["definitions"][name] = schema.clone();
            }
        }
    }

    // The vendor requires a field that these types do not have.
    for name in [
        "v1SpectroMaasClusterEntity",
        "v1SpectroVirtualClusterEntity",
    ] {
        let spec = &mut document["definitions"][name]["properties"]["spec"];
        assert!(spec["properties"]["cloudType"].is_null());
        spec["required"]
            .as_array_mut()
            .unwrap()
            .retain(|field| field != "cloudType");
    }

    // The vendor declares an object, but a JSON Patch can set any value.
    document["definitions"]["v1HttpPatch"]["properties"]["value"] = json!({});
    document
}

/// Returns the vendor's entries that the simulator describes.
fn restrict_to(ours: &Value, vendor: &Value) -> Value {
    object_entries(ours)
        .map(|(name, _)| (name, vendor[name].clone()))
        .collect()
}

fn normalize_schema(schema: &Value) -> Value {
    let mut schema = schema.clone();
    edit_schemas(&mut schema, &|schema| {
        schema.retain(|keyword, _| !OMITTED_KEYWORDS.contains(&keyword.as_str()));
        // `true` is the default.
        schema.retain(|keyword, value| keyword != "x-omitempty" || *value == false);
        if schema.get("type") == Some(&json!("file")) && !schema.contains_key("in") {
            schema.extend([
                ("type".into(), json!("string")),
                ("format".into(), json!("binary")),
            ]);
        }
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
    assert_conforms("operations", &ours, &restrict_to(&ours, &vendor));
}

#[test]
#[ignore = "needs VENDOR_SPECS"]
fn types_match_the_palette_specification() {
    let folder = vendor_folder();
    let ours = normalize_types(&Palette::specification());
    let vendor = normalize_types(&vendor_document(&folder));
    assert_conforms("types", &ours, &restrict_to(&ours, &vendor));
}
