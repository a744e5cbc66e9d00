//! Checks the field table against the actual effect of changing each field, for each back end.

use std::collections::BTreeSet;

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::{CLUSTER_FIELDS, ClusterDocument, Replaces, rebuilds};
use serde_json::{Value, json};

/// Returns a document with two worker pools and every field set.
fn complete_document(by: ManagedBy) -> Value {
    let text = include_str!("../../../tests/fixtures/stored-revisions/revisions.json");
    let stored: Value = serde_json::from_str(text).unwrap();
    let clusters = stored["clusters"].as_array().unwrap().iter();
    let mut named = clusters.map(|stored| &stored["document"]);
    let whole = named.find(|document| document["name"] == "every-field");
    let mut document = whole.unwrap().clone();
    document["managed_by"] = json!(by);
    let packs = json!([{"name": "nginx", "values": "a: 1"}]);
    document["addon_profiles"] =
        json!([{"name": "web", "version": "1.0.0", "packs": packs, "variables": {}}]);
    document["namespaces"] =
        json!([{"name": "shop", "cpu_cores": 2, "memory_mib": 512, "gpu_limit": 1}]);
    let subject = json!({"kind": "ServiceAccount", "name": "robot", "namespace": "shop"});
    document["role_bindings"] =
        json!([{"role": "view", "namespace": "shop", "subjects": [subject]}]);
    document
}

fn read_document(document: &Value) -> ClusterDocument {
    serde_json::from_value(document.clone()).unwrap_or_else(|error| panic!("{error}"))
}

/// Returns a value for the field that differs from `value`.
fn different_value(field: &str, value: &Value) -> Value {
    let name = field.rsplit('/').next().unwrap();
    match (name, value) {
        ("managed_by", _) => panic!("{field} changes the back end"),
        ("kubernetes_version", _) => json!("1.33.4"),
        ("ssh_keys", _) => json!(["ssh-ed25519 AAAA"]),
        ("machine_subnet" | "pod_cidr" | "service_cidr", _) => json!("10.77.0.0/16"),
        ("scope", _) => json!("tenant"),
        ("secret_variables", _) => json!({"token": {"env": "TOKEN"}}),
        ("maas_url", _) => json!("http://10.77.0.2:5240/MAAS"),
        ("time_zone", _) => json!("Europe/Berlin"),
        ("annotations", _) => json!({"lab.test/owner": "shop"}),
        ("health_check_override" | "kubeadm_override", _) => json!("key: value\n"),
        ("role_kind", _) => json!("Role"),
        ("kind", _) => json!("Group"),
        ("vip", _) => json!("10.77.0.1"),
        ("arch", _) => json!("arm64"),
        ("rolling_update", _) => json!("contract_first"),
        ("max_lost" | "max_surge" | "max_unavailable" | "max_unhealthy", _) => json!(7),
        ("on_no_spare", _) => json!("refuse"),
        ("on_drain_deadline", _) => json!("wait"),
        ("erase", _) => json!("secure"),
        ("effect", _) => json!("NoExecute"),
        ("schedule", _) => json!("7 7 * * *"),
        ("include_cluster_resources", _) => json!("always"),
        ("description" | "project" | "uid" | "tag" | "prefix" | "value" | "spread_by", _) => {
            json!("other")
        }
        ("min_size" | "max_size" | "min_disk_gb" | "node_repave_interval_s", _) => json!(700),
        (_, Value::Bool(value)) => json!(!value),
        (_, Value::Number(number)) => json!(number.as_u64().unwrap() + 1),
        (_, Value::Array(items)) => {
            json!(
                items
                    .iter()
                    .cloned()
                    .chain([json!("other")])
                    .collect::<Vec<_>>()
            )
        }
        (_, Value::Object(fields)) => {
            let mut fields = fields.clone();
            fields.insert("other".to_owned(), json!("other"));
            Value::Object(fields)
        }
        (_, Value::String(text)) => json!(format!("{text}-other")),
        (
            "addons" | "availability_zones" | "namespaces" | "presets" | "remove_first" | "tags",
            _,
        ) => {
            json!(["other"])
        }
        (_, Value::Null) => json!(true),
    }
}

fn with_field_changed(document: &Value, field: &str) -> ClusterDocument {
    let pointer = field.replace('*', "0");
    let mut document = document.clone();
    let value = different_value(field, document.pointer(&pointer).unwrap_or(&Value::Null));
    let (parent, name) = pointer.rsplit_once('/').unwrap();
    if let Some(strategy) = parent.strip_suffix("/custom") {
        let custom = json!({"max_surge": 1, "max_unavailable": 1});
        *document.pointer_mut(strategy).unwrap() = json!({ "custom": custom });
    }
    match document.pointer_mut(parent) {
        Some(parent) => parent[name] = value,
        None => panic!("{field}: the document has no {parent}"),
    }
    let edited = serde_json::from_value(document);
    edited.unwrap_or_else(|error| panic!("{field}: {error}; add a value to `different_value`"))
}

#[test]
fn field_changes_replace_the_nodes_in_the_field_table() {
    for by in [ManagedBy::Palette, ManagedBy::ClusterApi, ManagedBy::Engine] {
        let document = complete_document(by);
        let before = read_document(&document);
        for field in CLUSTER_FIELDS.iter().filter(|it| it.path != "/managed_by") {
            let after = with_field_changed(&document, field.path);
            assert_ne!(before, after, "{}", field.path);
            let replaced = rebuilds(&before, &after).into_iter();
            let replaced = replaced.filter(|pool| pool.replaced && pool.pool != "arm");
            let replaced: Vec<String> = replaced.map(|pool| pool.pool).collect();
            let is_of_workers = field.path.starts_with("/workers");
            let mut expected: Vec<&str> = match field.replaces(by) {
                Replaces::Nothing => vec![],
                Replaces::Pool if is_of_workers => vec!["workers"],
                Replaces::Pool | Replaces::ControlPlane => vec!["masters"],
                Replaces::All => vec!["masters", "workers"],
            };
            match field.path {
                "/workers/*/name" => expected = vec!["workers-other"],
                // The engine replaces no node for an added zone, and no back end replaces a node for `skip_update`.
                "/control_plane/machines/availability_zones"
                | "/workers/*/machines/availability_zones"
                    if by == ManagedBy::Engine =>
                {
                    expected.clear();
                }
                "/workers/*/skip_update" => expected.clear(),
                "/control_plane/name" if by != ManagedBy::ClusterApi => {
                    expected = vec!["masters-other"];
                }
                _ => {}
            }
            assert_eq!(replaced, expected, "{by:?} {}", field.path);
        }
    }
}

/// The engine compares revisions, and `rebuilds` compares fields. The two must agree.
#[test]
fn revisions_change_for_the_fields_that_replace_nodes() {
    let document = complete_document(ManagedBy::Engine);
    let before = read_document(&document).plan();
    for field in CLUSTER_FIELDS.iter().filter(|it| it.path != "/managed_by") {
        let after = with_field_changed(&document, field.path);
        let replaced = rebuilds(&read_document(&document), &after).into_iter();
        let replaced = replaced.filter(|pool| pool.replaced).map(|pool| pool.pool);
        let replaced: BTreeSet<String> = replaced.collect();
        let after = after.plan();
        let differs = after.pools().filter(|pool| {
            let before = before.pool(&pool.id);
            !pool.skip_update && before.is_none_or(|it| it.revision != pool.revision)
        });
        let differs: BTreeSet<String> = differs.map(|pool| pool.id.clone()).collect();
        assert_eq!(replaced, differs, "{}", field.path);
    }
}

#[test]
fn engine_replaces_machines_in_a_removed_zone() {
    let document = |zones: &[&str]| {
        let mut document = complete_document(ManagedBy::Engine);
        document["workers"][0]["machines"]["availability_zones"] = json!(zones);
        read_document(&document)
    };
    for (before, after, replaced) in [
        (&["a", "b"][..], &["b", "a"][..], false),
        (&["a"], &["a", "b"], false),
        (&["a", "b"], &["a"], true),
        (&["a"], &[], false),
        (&[], &["a"], true),
    ] {
        let found = rebuilds(&document(before), &document(after));
        assert_eq!(found[1].replaced, replaced, "{before:?} {after:?}");
    }
}
