//! The Kubernetes kinds that `tests/fixtures/kinds` describes, and the CRDs that are generated from them.

use std::process::Command;

use serde_json::{Map, Value, json};

use crate::vendor_specs::edit_schemas;

#[path = "../../../simulated-servers/testbed/src/palette/specification/description.rs"]
mod description;

const CLUSTER_API_KINDS: &str = include_str!("../../../tests/fixtures/kinds/cluster-api.txt");
const MAAS_PROVIDER_KINDS: &str = include_str!("../../../tests/fixtures/kinds/maas-provider.txt");

pub(crate) struct Kind {
    pub(crate) name: String,
    pub(crate) api_version: String,
    /// JSON Schema of the object's `spec` and `status`, without references.
    schema: Value,
}

impl Kind {
    /// Returns the schema of `spec`, changed to reject unknown fields like strict field validation.
    pub(crate) fn strict_spec_schema(&self) -> Value {
        let mut spec = self.schema["properties"]["spec"].clone();
        edit_schemas(&mut spec, &|schema| {
            if schema.contains_key("properties") {
                schema.insert("additionalProperties".to_owned(), json!(false));
            }
        });
        spec
    }
}

/// Returns the kinds that occur in generated manifests. Only controllers create a `MaasMachine`.
pub(crate) fn manifest_kinds() -> Vec<Kind> {
    let kinds = [CLUSTER_API_KINDS, MAAS_PROVIDER_KINDS]
        .into_iter()
        .flat_map(parse_kinds);
    kinds.filter(|kind| kind.name != "MaasMachine").collect()
}

fn parse_kinds(text: &str) -> Vec<Kind> {
    let definitions = description::to_definitions(&description::parse(text).unwrap()).unwrap();
    let inline_reference = |schema: &mut Map<String, Value>| {
        while let Some(Value::String(reference)) = schema.remove("$ref") {
            let name = reference.trim_start_matches("#/definitions/");
            let target = definitions.get(name).and_then(Value::as_object);
            schema.extend(
                target
                    .unwrap_or_else(|| panic!("unknown type {name}"))
                    .clone(),
            );
        }
    };
    let kinds = definitions.iter().filter_map(|(key, schema)| {
        let (api_version, name) = key.split_once(' ')?;
        let mut schema = schema.clone();
        edit_schemas(&mut schema, &inline_reference);
        Some(Kind {
            name: name.to_owned(),
            api_version: api_version.to_owned(),
            schema,
        })
    });
    kinds.collect()
}

/// Returns the MAAS provider's CRDs, as the test management cluster generates them.
pub(crate) fn generated_crds() -> Vec<Value> {
    let script = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../tests/management-cluster/crds.py"
    );
    let output = Command::new("python3")
        .arg(script)
        .output()
        .expect("python3");
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    serde_json::from_slice(&output.stdout).unwrap()
}

/// The management cluster parses the description in Python, and must agree with the Rust parser.
#[test]
fn generated_crds_have_the_described_schemas() {
    let (crds, kinds) = (generated_crds(), parse_kinds(MAAS_PROVIDER_KINDS));
    assert_eq!((crds.len(), kinds.len()), (3, 3));
    for (crd, mut kind) in crds.iter().zip(kinds) {
        let fields = &mut kind.schema["properties"];
        fields["apiVersion"] = json!({"type": "string"});
        fields["kind"] = json!({"type": "string"});
        fields["metadata"] = json!({"type": "object"});
        assert_eq!(crd["spec"]["names"]["kind"], kind.name);
        assert_eq!(
            crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"],
            kind.schema
        );
    }
}
