//! A cluster's namespaces and role bindings, keyed so that each namespace and each grant is a setting of its own.

use serde_json::{Map, Value, json};
use testbed::palette::ClusterSummary;

use super::wanted::Settings;
use crate::clusters::other_people::OWN_KEY;
use crate::differences::{entries, items};

/// Identifies one role for one subject.
fn grant_key(namespace: &Value, role: [&Value; 2], subject: [&Value; 3]) -> String {
    let words = [namespace].into_iter().chain(role).chain(subject);
    let words: Vec<&str> = words
        .map(|word| word.as_str().unwrap_or_default())
        .collect();
    words.join(" ")
}

/// Replaces the two lists in the cluster's `resources`.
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
    cluster
}

/// Gives equal numbers the same form. Zero means no limit.
fn number(value: &Value) -> Value {
    json!(value.as_f64().filter(|number| *number != 0.0))
}

/// No document names the removal of a namespace, or a quota that it omits.
pub(super) fn add_namespaces(wanted: &mut Settings, document: &Value) {
    for namespace in items(&document["namespaces"]) {
        let path = format!(
            "resources/namespaces/{}",
            namespace["name"].as_str().unwrap()
        );
        wanted.set(&format!("{path}/exists"), "namespaces", &true.into());
        for (limit, value) in entries(namespace).filter(|(_, value)| value.is_number()) {
            wanted.set(&format!("{path}/{limit}"), "namespaces", &number(value));
        }
    }
}

/// A document with `role_bindings` revokes the grants of earlier documents, and never those of other people.
pub(super) fn add_grants(wanted: &mut Settings, document: &Value, stored: &Value) {
    if document["role_bindings"].is_null() {
        return;
    }

    let mut grants = Map::new();
    for (key, _) in
        entries(&stored["resources"]["grants"]).filter(|(key, _)| !key.contains(OWN_KEY))
    {
        grants.insert(key.clone(), Value::Null);
    }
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

    for (key, value) in &grants {
        wanted.set(&format!("resources/grants/{key}"), "role_bindings", value);
    }
}
