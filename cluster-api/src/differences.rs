//! Warnings for manifest fields that are lost on import, found by comparing the input with regenerated manifests.

use lifecycle_core::{Code, Finding};
use serde_json::Value;

use crate::flux::SUBSTITUTE_ANNOTATION;
use crate::names::{
    APPROVED_ANNOTATION, EARLIER_FIELDS_ANNOTATION, IGNORED_ANNOTATION, POOL_LABEL,
};
use crate::objects::display_name;

/// Fields that only link objects, or that controllers fill in.
const IGNORED_FIELDS: [&str; 8] = [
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

/// Reports each field of `given` that is missing or different in `generated`.
pub(crate) fn report_unsupported_fields(given: &Value, generated: &Value) -> Vec<Finding> {
    let mut paths = Vec::new();
    collect_differing_paths(given, Some(generated), "", &mut paths);
    // The document keeps the percentage that a limit of one node stands for.
    let percent = generated["metadata"]["annotations"].get(crate::health_limit::LIMIT_ANNOTATION);
    paths.retain(|path| {
        !path.ends_with("/unhealthyLessThanOrEqualTo") || given.pointer(path) != percent
    });

    let finding = |path: String| {
        let field = path
            .trim_start_matches('/')
            .replace('/', ".")
            .replace("~1", "/");
        let message = format!(
            "ignoring `{field}` of {}: cluster documents do not support this field",
            display_name(given)
        );
        Finding::new(Code::LeftOut, "", message)
            .hint("add the field to the generated manifests, for example with a Kustomize patch")
            .arg("object", display_name(given))
            .arg("field", path)
    };
    paths.into_iter().map(finding).collect()
}

/// Reports an object that a document cannot express at all.
pub(crate) fn unsupported_object_finding(object: &Value) -> Finding {
    let message = format!(
        "ignoring {}: cluster documents do not support this object",
        display_name(object)
    );
    Finding::new(Code::LeftOut, "", message)
        .hint("keep the object in a separate manifest, and apply it with `kubectl`")
        .arg("object", display_name(object))
}

fn collect_differing_paths(
    given: &Value,
    generated: Option<&Value>,
    path: &str,
    paths: &mut Vec<String>,
) {
    if is_unset(given) || IGNORED_FIELDS.contains(&path) || generated == Some(given) {
        return;
    }
    let plain = given
        .as_str()
        .map_or_else(|| given.to_string(), str::to_owned);
    if DEFAULTS.contains(&(path, plain.as_str())) {
        return;
    }

    // Report labels and annotations individually, even if the generated object has none.
    let is_metadata = ["/metadata", "/labels", "/annotations"]
        .iter()
        .any(|end| path.ends_with(end));
    match (given, generated) {
        (Value::Object(fields), generated)
            if is_metadata || generated.is_some_and(Value::is_object) =>
        {
            for (name, value) in fields {
                let path = format!("{path}/{}", name.replace('~', "~0").replace('/', "~1"));
                if is_system_metadata(&path, name) || is_object_reference(name, value) {
                    continue;
                }
                collect_differing_paths(
                    value,
                    generated.and_then(|generated| generated.get(name)),
                    &path,
                    paths,
                );
            }
        }
        _ if path.ends_with("/preKubeadmCommands") => {
            let commands = given.as_array().into_iter().flatten();
            let mut commands = commands.filter_map(Value::as_str);
            if !commands.all(is_standard_pre_kubeadm_command) {
                paths.push(path.to_owned());
            }
        }
        _ => paths.push(path.to_owned()),
    }
}

/// Returns whether a value is null, false, 0 or empty, which the CRDs treat like a missing field.
fn is_unset(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Bool(value) => !value,
        Value::Number(number) => number.as_i64() == Some(0),
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.values().all(is_unset),
    }
}

/// Returns whether a metadata field is system-managed. Only custom labels and annotations count as user data.
fn is_system_metadata(path: &str, name: &str) -> bool {
    let parent = path.rsplit_once('/').map_or("", |(parent, _)| parent);
    match parent.rsplit('/').next() {
        Some("metadata") => !matches!(name, "labels" | "annotations"),
        Some("labels" | "annotations") if parent.contains("/metadata/") => {
            let domain = name.split('/').next().unwrap_or_default();
            let is_ours = [
                POOL_LABEL,
                APPROVED_ANNOTATION,
                EARLIER_FIELDS_ANNOTATION,
                IGNORED_ANNOTATION,
                SUBSTITUTE_ANNOTATION,
            ]
            .contains(&name);
            is_ours || domain.ends_with("k8s.io") || domain.ends_with("kubernetes.io")
        }
        _ => false,
    }
}

fn is_object_reference(name: &str, value: &Value) -> bool {
    let is_reference = value.get("kind").is_some() && value.get("name").is_some();
    is_reference && matches!(name, "configRef" | "infrastructureRef" | "controlPlaneRef")
}

/// Returns whether a command waits for containerd or disables swap. Generated manifests always include such commands.
fn is_standard_pre_kubeadm_command(command: &str) -> bool {
    let known = ["containerd.sock", "swapoff", "/etc/fstab"];
    known.iter().any(|known| command.contains(known))
}
