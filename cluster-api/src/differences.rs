//! Warnings for manifest fields that are lost on import, found by comparing the input with regenerated manifests.

use lifecycle_core::{Code, Finding};
use serde_json::Value;

use crate::flux::SUBSTITUTE_ANNOTATION;
use crate::names::{APPROVED_ANNOTATION, POOL_LABEL};
use crate::objects::called;

/// Fields that only link objects, or that controllers fill in.
const CONNECTIONS: [&str; 8] = [
    "/apiVersion",
    "/kind",
    "/status",
    "/spec/selector",
    "/spec/controlPlaneEndpoint",
    "/spec/controlPlaneRef",
    "/spec/infrastructureRef",
    "/spec/machineTemplate/spec/infrastructureRef",
];

/// Default values of Cluster API, kubeadm and the MAAS provider.
const DEFAULTS: [(&str, &str); 9] = [
    ("/spec/clusterNetwork/serviceDomain", "cluster.local"),
    ("/spec/clusterNetwork/apiServerPort", "6443"),
    ("/spec/kubeadmConfigSpec/format", "cloud-config"),
    ("/spec/template/spec/format", "cloud-config"),
    ("/spec/deletion/order", "Random"),
    ("/spec/rollout/strategy/type", "RollingUpdate"),
    ("/spec/lxdConfig/storageBackend", "zfs"),
    ("/spec/lxdConfig/storageSize", "50"),
    ("/spec/lxdConfig/skipNetworkUpdate", "true"),
];

/// Reports each field of `given` that is missing or different in `ours`.
pub(crate) fn unheld(given: &Value, ours: &Value) -> Vec<Finding> {
    let mut places = Vec::new();
    compare(given, Some(ours), "", &mut places);
    let finding = |place: String| {
        let field = place
            .trim_start_matches('/')
            .replace('/', ".")
            .replace("~1", "/");
        let message = format!("{}: {field} has no place in a document", called(given));
        Finding::new(Code::LeftOut, "", message)
            .hint("keep it beside the document, for instance as a patch of Kustomize")
            .arg("object", called(given))
            .arg("field", place)
    };
    places.into_iter().map(finding).collect()
}

/// Reports an object that a document cannot express at all.
pub(crate) fn foreign(object: &Value) -> Finding {
    let message = format!("{} has no place in a document", called(object));
    Finding::new(Code::LeftOut, "", message)
        .hint("keep it beside the document")
        .arg("object", called(object))
}

fn compare(given: &Value, ours: Option<&Value>, path: &str, places: &mut Vec<String>) {
    if says_nothing(given) || CONNECTIONS.contains(&path) || ours == Some(given) {
        return;
    }
    let plain = given
        .as_str()
        .map_or_else(|| given.to_string(), str::to_owned);
    if DEFAULTS.contains(&(path, plain.as_str())) {
        return;
    }
    // Each label is somebody's own, also where ours has none.
    let is_metadata = ["/metadata", "/labels", "/annotations"]
        .iter()
        .any(|end| path.ends_with(end));
    match (given, ours) {
        (Value::Object(fields), ours) if is_metadata || ours.is_some_and(Value::is_object) => {
            for (name, value) in fields {
                let path = format!("{path}/{}", name.replace('~', "~0").replace('/', "~1"));
                if is_metadata_of_others(&path, name) || is_connection(name, value) {
                    continue;
                }
                compare(value, ours.and_then(|ours| ours.get(name)), &path, places);
            }
        }
        _ if path.ends_with("/preKubeadmCommands") => {
            let commands = given.as_array().into_iter().flatten();
            let mut commands = commands.filter_map(Value::as_str);
            if !commands.all(prepares_kubeadm) {
                places.push(path.to_owned());
            }
        }
        _ => places.push(path.to_owned()),
    }
}

/// Returns whether a value is null, false, 0 or empty, which the CRDs treat like a missing field.
fn says_nothing(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Bool(value) => !value,
        Value::Number(number) => number.as_i64() == Some(0),
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.values().all(says_nothing),
    }
}

/// Returns whether a metadata field is system-managed. Only custom labels and annotations count as user data.
fn is_metadata_of_others(path: &str, name: &str) -> bool {
    let parent = path.rsplit_once('/').map_or("", |(parent, _)| parent);
    match parent.rsplit('/').next() {
        Some("metadata") => !matches!(name, "labels" | "annotations"),
        Some("labels" | "annotations") if parent.contains("/metadata/") => {
            let domain = name.split('/').next().unwrap_or_default();
            let is_ours = [POOL_LABEL, APPROVED_ANNOTATION, SUBSTITUTE_ANNOTATION].contains(&name);
            is_ours || domain.ends_with("k8s.io") || domain.ends_with("kubernetes.io")
        }
        _ => false,
    }
}

fn is_connection(name: &str, value: &Value) -> bool {
    let is_reference = value.get("kind").is_some() && value.get("name").is_some();
    is_reference && matches!(name, "configRef" | "infrastructureRef" | "controlPlaneRef")
}

/// Returns whether a command waits for containerd or disables swap. Generated manifests always include such commands.
fn prepares_kubeadm(command: &str) -> bool {
    let known = ["containerd.sock", "swapoff", "/etc/fstab"];
    known.iter().any(|known| command.contains(known))
}
