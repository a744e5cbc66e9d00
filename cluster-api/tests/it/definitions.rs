//! Validation of generated objects against their schemas and the admission webhooks' rules.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use jsonschema::Validator;
use serde_json::{Value, json};

use crate::kinds::manifest_kinds;

/// The `apiVersion` of each kind, and the validator of its `spec`.
static VALIDATORS_BY_KIND: LazyLock<BTreeMap<String, (String, Validator)>> = LazyLock::new(|| {
    let described = manifest_kinds().into_iter().map(|kind| {
        let spec = jsonschema::validator_for(&kind.strict_spec_schema()).unwrap();
        (kind.name, (kind.api_version, spec))
    });
    described
        .chain([cluster_resource_set_validator()])
        .collect()
});

/// Returns a ClusterResourceSet schema, based on the Cluster API documentation.
fn cluster_resource_set_validator() -> (String, (String, Validator)) {
    let resource = json!({
        "type": "object", "additionalProperties": false, "required": ["kind", "name"],
        "properties": {"kind": {"enum": ["ConfigMap", "Secret"]}, "name": {"type": "string", "minLength": 1}},
    });
    let spec = json!({
        "type": "object", "additionalProperties": false, "required": ["clusterSelector"],
        "properties": {
            "clusterSelector": {"type": "object", "minProperties": 1},
            "resources": {"type": "array", "maxItems": 100, "items": resource},
            "strategy": {"enum": ["ApplyOnce", "Reconcile"]},
        },
    });
    let version = "addons.cluster.x-k8s.io/v1beta2".to_owned();
    (
        "ClusterResourceSet".to_owned(),
        (version, jsonschema::validator_for(&spec).unwrap()),
    )
}

/// Returns the problems that would make the API server or a webhook reject the objects, or a controller wait forever.
pub(crate) fn validation_errors(objects: &[Value]) -> Vec<String> {
    let mut faults = Vec::new();
    let mut names = Vec::new();
    for object in objects {
        let kind = object["kind"].as_str().unwrap();
        let name = object["metadata"]["name"].as_str().unwrap();
        let called = format!("{kind} {name}");
        let mut fault = |what: String| faults.push(format!("{called}: {what}"));
        if !is_valid_object_name(name) {
            fault("is no name".to_owned());
        }
        if names.contains(&called) {
            fault("is there twice".to_owned());
        }
        let labels = object["metadata"]["labels"]
            .as_object()
            .into_iter()
            .flatten();
        for (key, value) in labels {
            if !value.as_str().is_some_and(is_label_value) {
                fault(format!("label {key} is {value}"));
            }
        }
        match (VALIDATORS_BY_KIND.get(kind), kind) {
            (Some((version, spec)), _) => {
                if object["apiVersion"] != *version {
                    fault(format!("is of {}", object["apiVersion"]));
                }
                for error in spec.iter_errors(&object["spec"]) {
                    fault(format!("spec{}: {error}", error.instance_path()));
                }
            }
            (None, "ConfigMap" | "Secret") => {
                if object.to_string().len() > 1 << 20 {
                    fault("is larger than 1 MiB".to_owned());
                }
            }
            _ => fault("is of an unknown kind".to_owned()),
        }
        let rollout = &object["spec"]["rollout"]["strategy"]["rollingUpdate"];
        if kind == "MachineDeployment" && rollout["maxSurge"] == 0 && rollout["maxUnavailable"] == 0
        {
            fault("can replace nothing".to_owned());
        }
        if kind == "KubeadmControlPlane" {
            let replicas = object["spec"]["replicas"].as_u64().unwrap();
            if replicas % 2 == 0 || (rollout["maxSurge"] == 0 && replicas < 3) {
                fault(format!("{replicas} replicas"));
            }
        }
        if kind == "MachineDeployment"
            && object["spec"]["clusterName"] != object["spec"]["template"]["spec"]["clusterName"]
        {
            fault("names two clusters".to_owned());
        }
        names.push(called);
    }
    for object in objects {
        for_each_reference(object, &mut |kind, name| {
            if !names.contains(&format!("{kind} {name}")) {
                faults.push(format!("{kind} {name} is referred to, and not there"));
            }
        });
    }
    faults
}

/// Calls `found` for each `{kind, name}` reference in a value.
fn for_each_reference(value: &Value, found: &mut impl FnMut(&str, &str)) {
    match value {
        Value::Object(fields) => {
            if let (Some(Value::String(kind)), Some(Value::String(name))) =
                (fields.get("kind"), fields.get("name"))
            {
                found(kind, name);
            }
            fields
                .values()
                .for_each(|value| for_each_reference(value, found));
        }
        Value::Array(items) => items
            .iter()
            .for_each(|item| for_each_reference(item, found)),
        _ => {}
    }
}

fn is_valid_object_name(name: &str) -> bool {
    let is_letter = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    name.len() <= 253
        && name.starts_with(is_letter)
        && name.ends_with(is_letter)
        && name.chars().all(|c| is_letter(c) || c == '-')
}

fn is_label_value(value: &str) -> bool {
    let ends = |c: char| c.is_ascii_alphanumeric();
    value.is_empty()
        || value.len() <= 63
            && value.starts_with(ends)
            && value.ends_with(ends)
            && value.chars().all(|c| ends(c) || "-_.".contains(c))
}

#[test]
fn schema_validation_reports_unknown_fields() {
    let mut objects = crate::common::generate_manifests(&crate::common::document_with(&[])).objects;
    assert_eq!(validation_errors(&objects), [""; 0]);
    objects[0]["spec"]["dnsDomian"] = json!("lab.test");
    let found = validation_errors(&objects);
    assert!(found[0].contains("dnsDomian"), "{found:?}");
}

#[test]
fn stored_documents_generate_only_described_fields() {
    for objects in crate::common::stored_manifests() {
        assert_eq!(validation_errors(&objects), [""; 0]);
    }
}
