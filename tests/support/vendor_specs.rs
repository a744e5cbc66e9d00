//! Helpers of the conformance tests, which compare the project's API descriptions with the vendors' files.

use std::path::{Path, PathBuf};

use serde_json::Value;

/// Returns the folder that `VENDOR_SPECS` names, which may be relative to the repository.
pub(crate) fn vendor_folder() -> PathBuf {
    let folder = std::env::var_os("VENDOR_SPECS")
        .expect("set VENDOR_SPECS to the folder of the vendors' files");
    let repository = Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .find(|ancestor| ancestor.join("Cargo.lock").exists());
    repository.unwrap().join(folder)
}

/// Reads a vendor's file. A missing file fails the test.
pub(crate) fn read(path: &Path) -> String {
    std::fs::read_to_string(path)
        .unwrap_or_else(|error| panic!("VENDOR_SPECS: cannot read {}: {error}", path.display()))
}

/// Calls `edit` on a JSON Schema, then on every schema that is nested in it.
pub(crate) fn edit_schemas(
    schema: &mut Value,
    edit: &impl Fn(&mut serde_json::Map<String, Value>),
) {
    let Value::Object(schema) = schema else {
        return;
    };
    edit(schema);
    for (keyword, value) in schema {
        match (keyword.as_str(), value) {
            ("properties", Value::Object(fields)) => {
                for field in fields.values_mut() {
                    edit_schemas(field, edit);
                }
            }
            ("items" | "additionalProperties", nested) => edit_schemas(nested, edit),
            _ => {}
        }
    }
}

/// Fails with the location of every difference between two values.
#[track_caller]
pub(crate) fn assert_conforms(name: &str, ours: &Value, vendor: &Value) {
    let differences = differences(name, ours, vendor);
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

fn differences(path: &str, ours: &Value, vendor: &Value) -> Vec<String> {
    match (ours, vendor) {
        _ if ours == vendor => Vec::new(),
        (Value::Object(our_fields), Value::Object(vendor_fields)) => {
            let vendor_only = vendor_fields
                .keys()
                .filter(|key| !our_fields.contains_key(*key));
            (our_fields.keys().chain(vendor_only))
                .flat_map(|key| differences(&format!("{path}/{key}"), &ours[key], &vendor[key]))
                .collect()
        }
        _ => vec![format!("{path}: we have {ours}, the vendor has {vendor}")],
    }
}
