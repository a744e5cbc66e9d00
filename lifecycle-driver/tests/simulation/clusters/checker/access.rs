//! A cluster's namespaces, role bindings and taints, keyed so that each one is a setting of its own.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};
use testbed::palette::ClusterSummary;

use super::wanted::{Settings, by_taint_key};
use crate::differences::{entries, items};

/// Identifies one role for one subject.
fn grant_key(namespace: &Value, role: [&Value; 2], subject: [&Value; 3]) -> String {
    let words = [namespace].into_iter().chain(role).chain(subject);
    let words: Vec<&str> = words
        .map(|word| word.as_str().unwrap_or_default())
        .collect();
    words.join(" ")
}

/// Replaces the two lists in the cluster's `resources`, and the taints of its pools.
pub(super) fn with_keyed_resources(mut cluster: ClusterSummary) -> ClusterSummary {
    let resources = &mut cluster.settings["resources"];
    let mut namespaces = Map::new();
    for namespace in items(&resources["namespaces"]) {
        let name = namespace["metadata"]["name"].as_str().unwrap();
        let quota = &namespace["spec"]["resourceAllocation"];
        let settings = json!({
            "exists": true, "cpu_cores": number(&quota["cpuCores"]), "memory_mib": number(&quota["memoryMiB"]),
            "gpu_limit": number(&quota["gpuConfig"]["limit"]),
        });
        namespaces.insert(name.to_owned(), settings);
    }

    let mut grants = Map::new();
    for binding in items(&resources["rbacs"]).flat_map(|set| items(&set["spec"]["bindings"])) {
        let role = [&binding["role"]["kind"], &binding["role"]["name"]];
        for subject in items(&binding["subjects"]) {
            let subject = ["type", "name", "namespace"].map(|field| &subject[field]);
            grants.insert(grant_key(&binding["namespace"], role, subject), true.into());
        }
    }

    *resources = json!({"namespaces": namespaces, "grants": grants});
    for pool in cluster.settings["pools"]
        .as_object_mut()
        .unwrap()
        .values_mut()
    {
        pool["config"]["taints"] = by_taint_key(&pool["config"]["taints"]);
    }
    cluster
}

/// Gives equal numbers the same form. Zero and -1 mean no limit.
fn number(value: &Value) -> Value {
    json!(value.as_f64().filter(|number| *number > 0.0))
}

/// No document names the removal of a namespace.
pub(super) fn add_namespaces(wanted: &mut Settings, document: &Value, stored: &Value) {
    let listed = items(&document["namespaces"]).map(|it| (it["name"].as_str().unwrap(), it));
    let unlisted =
        entries(&stored["resources"]["namespaces"]).map(|(name, _)| (&**name, &Value::Null));
    for (name, namespace) in BTreeMap::from_iter(unlisted.chain(listed)) {
        let path = format!("resources/namespaces/{name}");
        if !namespace.is_null() {
            wanted.set(&format!("{path}/exists"), "namespaces", &true.into());
        }
        for limit in ["cpu_cores", "memory_mib", "gpu_limit"] {
            wanted.set(
                &format!("{path}/{limit}"),
                "namespaces",
                &number(&namespace[limit]),
            );
            wanted.last().is_named = !namespace[limit].is_null();
        }
    }
}

pub(super) fn add_grants(wanted: &mut Settings, document: &Value, stored: &Value) {
    let mut grants = Map::new();
    let default_kind = json!("ClusterRole");
    for binding in items(&document["role_bindings"]) {
        let role = [
            binding.get("role_kind").unwrap_or(&default_kind),
            &binding["role"],
        ];
        for subject in items(&binding["subjects"]) {
            let subject = ["kind", "name", "namespace"].map(|field| &subject[field]);
            grants.insert(grant_key(&binding["namespace"], role, subject), true.into());
        }
    }

    wanted.set_entries("resources/grants", "role_bindings", &grants.into(), stored);
}
