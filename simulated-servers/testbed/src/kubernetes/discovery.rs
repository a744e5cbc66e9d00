//! The discovery endpoints, which `kubectl` queries first.

use serde_json::{Value, json};

use super::Failure;

/// Returns the server's version, or a list of its API groups or resources.
pub(super) fn discovery_document(path: &[&str], version: &str) -> Result<Value, Failure> {
    let group = |name: &str| {
        let version = json!({"groupVersion": format!("{name}/v1"), "version": "v1"});
        json!({"name": name, "versions": [version], "preferredVersion": version})
    };
    let resource = |name: &str, kind: &str, is_namespaced: bool, verbs: &[&str]| {
        let singular = kind.to_lowercase();
        json!({"name": name, "singularName": singular, "namespaced": is_namespaced, "kind": kind, "verbs": verbs})
    };
    let resources = |version: &str, resources: Value| json!({"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": version, "resources": resources});

    Ok(match path {
        ["version"] => {
            let mut numbers = version.split('.');
            let mut number = || numbers.next().unwrap_or_default();
            json!({"major": number(), "minor": number(), "gitVersion": format!("v{version}"), "platform": "linux/amd64"})
        }
        ["api"] => json!({"kind": "APIVersions", "versions": ["v1"]}),
        ["apis"] => {
            json!({"kind": "APIGroupList", "apiVersion": "v1", "groups": [group("policy"), group("apps")]})
        }
        ["api", "v1"] => {
            let mut nodes = resource("nodes", "Node", false, &["get", "list", "patch"]);
            nodes["shortNames"] = json!(["no"]);
            let mut pods = resource("pods", "Pod", true, &["delete", "get", "list"]);
            pods["shortNames"] = json!(["po"]);
            let mut eviction = resource("pods/eviction", "Eviction", true, &["create"]);
            eviction["group"] = "policy".into();
            eviction["version"] = "v1".into();
            resources("v1", json!([nodes, pods, eviction]))
        }
        ["apis", "apps", "v1"] => resources(
            "apps/v1",
            json!([resource("daemonsets", "DaemonSet", true, &["get"])]),
        ),
        ["apis", "policy", "v1"] => resources("policy/v1", json!([])),
        _ => return Err(Failure::unknown_resource()),
    })
}
