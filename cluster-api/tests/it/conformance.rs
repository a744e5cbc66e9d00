//! Comparison of the described kinds, generated CRDs and generated manifests with the vendors' schemas. Needs
//! `VENDOR_SPECS`.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::{Value, json};

use crate::common::stored_manifests;
use crate::kinds::{generated_crds, manifest_kinds};
use crate::vendor_specs::{assert_conforms, edit_schemas, read, vendor_folder};

/// Returns the vendor's `apiVersion` and the schema of `spec` for a kind.
fn load_vendor_schema(folder: &Path, name: &str) -> Value {
    let text = read(&folder.join(format!("cluster-api/{name}.json")));
    text.parse().unwrap()
}

/// Removes the fields that our schema does not list. A field that the vendor requires stays in `required`.
fn retain_described_fields(vendor: &mut Value, ours: &Value) {
    if let Some(Value::Object(fields)) = vendor.get_mut("properties") {
        fields.retain(|name, _| ours["properties"].get(name).is_some());
        for (name, field) in fields {
            retain_described_fields(field, &ours["properties"][name]);
        }
    }
    if let Some(items) = vendor.get_mut("items") {
        retain_described_fields(items, &ours["items"]);
    }
}

fn normalize_schema(schema: &mut Value) {
    edit_schemas(schema, &|schema| {
        // The vendors' schema files have no default values. The test that compares the CRDs checks the defaults.
        schema.remove("default");
        if let Some(Value::Array(required)) = schema.get_mut("required") {
            required.sort_by_key(Value::to_string);
        }
        if schema.get("anyOf") == Some(&json!([{"type": "integer"}, {"type": "string"}])) {
            schema.remove("anyOf");
            schema.insert("type".to_owned(), json!(["integer", "string"]));
        }
    });
}

#[test]
#[ignore = "needs VENDOR_SPECS"]
fn described_fields_match_the_vendor_schemas() {
    let folder = vendor_folder();
    let kinds = manifest_kinds();
    assert_eq!(kinds.len(), 7);
    for kind in kinds {
        let mut ours = json!({"apiVersion": kind.api_version, "spec": kind.strict_spec_schema()});
        let mut vendor = load_vendor_schema(&folder, &kind.name);
        retain_described_fields(&mut vendor["spec"], &ours["spec"]);
        normalize_schema(&mut ours["spec"]);
        normalize_schema(&mut vendor["spec"]);
        assert_conforms(&kind.name, &ours, &vendor);
    }
}

#[test]
#[ignore = "needs VENDOR_SPECS"]
fn generated_crds_match_the_provider_crds_except_for_documentation() {
    let folder = vendor_folder();
    let crds = generated_crds();
    let files = std::fs::read_dir(folder.join("maas-provider")).expect("VENDOR_SPECS");
    assert_eq!(crds.len(), files.count());
    for crd in crds {
        let group = crd["spec"]["group"].as_str().unwrap();
        let plural = crd["spec"]["names"]["plural"].as_str().unwrap();
        let text = read(&folder.join(format!("maas-provider/{group}_{plural}.yaml")));
        let mut vendor = crate::yaml::parse_yaml_documents(&text).remove(0);
        // The only annotation names the version of the vendor's generator.
        vendor["metadata"]
            .as_object_mut()
            .unwrap()
            .remove("annotations");
        for version in vendor["spec"]["versions"].as_array_mut().unwrap() {
            edit_schemas(&mut version["schema"]["openAPIV3Schema"], &|schema| {
                schema.remove("description");
            });
        }
        assert_conforms(
            plural,
            &crd["spec"]["versions"][0],
            &vendor["spec"]["versions"][0],
        );
        assert_conforms(plural, &crd, &vendor);
    }
}

#[test]
#[ignore = "needs VENDOR_SPECS"]
fn generated_manifests_are_valid_for_the_vendor_schemas() {
    let folder = vendor_folder();
    let mut unchecked: BTreeSet<String> =
        manifest_kinds().into_iter().map(|kind| kind.name).collect();
    let objects = stored_manifests().concat();
    for name in unchecked.clone() {
        let vendor = load_vendor_schema(&folder, &name);
        let validator = jsonschema::validator_for(&vendor["spec"]).unwrap();
        for object in objects.iter().filter(|object| object["kind"] == name) {
            assert_eq!(object["apiVersion"], vendor["apiVersion"]);
            if let Err(error) = validator.validate(&object["spec"]) {
                panic!("{name}: spec{}: {error}", error.instance_path());
            }
            unchecked.remove(&name);
        }
    }
    assert!(unchecked.is_empty(), "no manifest has {unchecked:?}");
}
