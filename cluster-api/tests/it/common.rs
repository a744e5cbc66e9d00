//! Shared test documents and helpers.

use cluster_api::{Manifests, Options};
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Node;
use serde_json::{Value, json};

/// Returns a minimal document that causes no warnings: one control plane node and one worker.
pub(crate) fn minimal_document_json() -> Value {
    let machines = json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192});
    json!({
        "schema_version": 1, "name": "edge", "managed_by": "cluster_api", "domain": "lab.test",
        "image": "custom/u-2204-0-k-1335-0", "kubernetes_version": "1.33.5",
        "network": {"pod_cidr": "10.244.0.0/16"},
        "control_plane": {"size": 1, "machines": machines},
        "workers": [{"name": "w", "size": 1, "machines": machines}],
        "addons": ["kind: Namespace\napiVersion: v1\nmetadata: {name: cni}\n"],
    })
}

/// Returns the minimal document with new values at the given JSON pointers. `null` unsets a field.
pub(crate) fn document_with(changes: &[(&str, Value)]) -> ClusterDocument {
    let mut fields = minimal_document_json();
    for (pointer, value) in changes {
        let (parent, name) = pointer.rsplit_once('/').unwrap();
        let parent = fields.pointer_mut(parent).unwrap();
        match parent {
            Value::Array(items) => items[name.parse::<usize>().unwrap()] = value.clone(),
            parent => parent[name] = value.clone(),
        }
    }
    ClusterDocument::read(&Node::from_json(&fields)).unwrap()
}

pub(crate) fn generate_manifests(document: &ClusterDocument) -> Manifests {
    cluster_api::manifests(document, &Options::new()).unwrap_or_else(|error| panic!("{error}"))
}

/// Returns the objects of the given kind.
pub(crate) fn objects_of_kind<'m>(manifests: &'m Manifests, kind: &str) -> Vec<&'m Value> {
    let objects = manifests.objects.iter();
    objects.filter(|object| object["kind"] == kind).collect()
}

/// Returns the objects of each stored document. Together, the documents use every field.
pub(crate) fn stored_manifests() -> Vec<Vec<Value>> {
    let text = include_str!("../../../tests/fixtures/stored-revisions/revisions.json");
    let stored: Value = text.parse().unwrap();
    let clusters = stored["clusters"].as_array().unwrap().iter();
    clusters
        .filter(|cluster| !cluster["manifests"].is_null())
        .map(|cluster| {
            let document = ClusterDocument::read(&Node::from_json(&cluster["document"])).unwrap();
            generate_manifests(&document).objects
        })
        .collect()
}
