//! Sample cluster documents, and the fields of document schemas.

use std::collections::BTreeSet;

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use lifecycle_driver::document::read_cluster;
use serde_json::Value;

pub(crate) const EXAMPLE: &str = include_str!("../../../../examples/cluster.yaml");

pub(crate) fn example_cluster() -> (ClusterDocument, Positions) {
    read_cluster(EXAMPLE).unwrap()
}

/// The example document with the first occurrence of `from` replaced.
pub(crate) fn example_cluster_with(from: &str, to: &str) -> (ClusterDocument, Positions) {
    assert!(EXAMPLE.contains(from), "{from}");
    read_cluster(&EXAMPLE.replacen(from, to, 1)).unwrap()
}

/// A Cluster API cluster with one control plane node, whose pools share the same machine requirements.
pub(crate) fn small_cluster_api_cluster(name: &str, workers: u32) -> ClusterDocument {
    let (mut small, _) = example_cluster();
    small.name = name.to_owned();
    small.managed_by = ManagedBy::ClusterApi;
    small.control_plane.size = 1;
    small.control_plane.machines.availability_zones.clear();
    let pool = &mut small.workers[0];
    pool.size = workers;
    pool.machines = small.control_plane.machines.clone();
    small
}

pub(crate) fn edge_cluster() -> ClusterDocument {
    let (mut edge, _) = example_cluster();
    edge.name = "edge".to_owned();
    edge.managed_by = ManagedBy::ClusterApi;
    edge.control_plane.size = 1;
    edge.control_plane.machines.availability_zones.clear();
    edge.workers[0].machines = edge.control_plane.machines.clone();
    edge
}

pub(crate) fn schema_field_paths(schema: &str) -> BTreeSet<String> {
    let schema: Value = serde_json::from_str(schema).unwrap();
    let mut found = BTreeSet::new();
    collect_field_paths(&schema, &schema, "", &mut found);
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
