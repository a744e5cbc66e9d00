//! Conversion of `v1beta1` manifests to `v1beta2`.
//!
//! Fields that have no `v1beta2` equivalent stay in place, so that the import reports them.

use serde_json::{Map, Value, json};

use crate::objects::{kind_of, string_at};

/// kubeadm argument fields that are maps in `v1beta1` and lists in `v1beta2`.
const KUBEADM_ARGUMENT_FIELDS: [&str; 6] = [
    "/clusterConfiguration/apiServer/extraArgs",
    "/clusterConfiguration/controllerManager/extraArgs",
    "/clusterConfiguration/scheduler/extraArgs",
    "/clusterConfiguration/etcd/local/extraArgs",
    "/initConfiguration/nodeRegistration/kubeletExtraArgs",
    "/joinConfiguration/nodeRegistration/kubeletExtraArgs",
];

/// Converts a `v1beta1` Cluster API object to `v1beta2`, and returns any other object unchanged.
pub(crate) fn to_v1beta2(object: &Value) -> Value {
    let mut object = object.clone();
    let version = string_at(&object, "/apiVersion").unwrap_or_default();
    let Some(group) = version.strip_suffix("cluster.x-k8s.io/v1beta1") else {
        return object;
    };
    if group == "infrastructure." {
        return object;
    }
    object["apiVersion"] = format!("{group}cluster.x-k8s.io/v1beta2").into();
    convert_references(&mut object);
    match kind_of(&object) {
        "KubeadmControlPlane" => convert_control_plane(&mut object),
        "MachineDeployment" => convert_machine_deployment(&mut object),
        "MachineHealthCheck" => convert_health_check(&mut object),
        "KubeadmConfigTemplate" => convert_kubeadm_args(object.pointer_mut("/spec/template/spec")),
        _ => {}
    }
    object
}

/// Reduces object references to an API group, kind and name.
fn convert_references(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            for (name, field) in fields.iter_mut() {
                let version = string_at(field, "/apiVersion").map(str::to_owned);
                if let (true, Some(version), Some(reference)) =
                    (name.ends_with("Ref"), version, field.as_object_mut())
                {
                    let group = version.split('/').next().unwrap_or_default();
                    reference.retain(|part, _| part == "kind" || part == "name");
                    reference.insert("apiGroup".to_owned(), group.into());
                }
                convert_references(field);
            }
        }
        Value::Array(items) => items.iter_mut().for_each(convert_references),
        _ => {}
    }
}

fn convert_control_plane(object: &mut Value) {
    move_field(object, "/spec/rolloutStrategy", "/spec/rollout/strategy");
    let template = "/spec/machineTemplate";
    let reference = format!("{template}/infrastructureRef");
    move_field(
        object,
        &reference,
        &format!("{template}/spec/infrastructureRef"),
    );
    convert_deletion_timeouts(object, template, &format!("{template}/spec"));
    convert_kubeadm_args(object.pointer_mut("/spec/kubeadmConfigSpec"));
}

fn convert_machine_deployment(object: &mut Value) {
    let machine = "/spec/template/spec";
    move_field(object, "/spec/strategy", "/spec/rollout/strategy");
    let ready = format!("{machine}/minReadySeconds");
    move_field(object, "/spec/minReadySeconds", &ready);
    convert_deletion_timeouts(object, machine, machine);
}

fn convert_deletion_timeouts(object: &mut Value, from: &str, to: &str) {
    for name in [
        "nodeDrainTimeout",
        "nodeVolumeDetachTimeout",
        "nodeDeletionTimeout",
    ] {
        let to = format!("{to}/deletion/{name}Seconds");
        move_duration(object, &format!("{from}/{name}"), &to);
    }
}

fn convert_health_check(object: &mut Value) {
    let limit = "/spec/remediation/triggerIf/unhealthyLessThanOrEqualTo";
    move_field(object, "/spec/maxUnhealthy", limit);
    let startup = "/spec/checks/nodeStartupTimeoutSeconds";
    move_duration(object, "/spec/nodeStartupTimeout", startup);
    let conditions = "/spec/checks/unhealthyNodeConditions";
    move_field(object, "/spec/unhealthyConditions", conditions);
    let conditions = object.pointer_mut(conditions).and_then(Value::as_array_mut);
    for condition in conditions.into_iter().flatten() {
        move_duration(condition, "/timeout", "/timeoutSeconds");
    }
}

fn convert_kubeadm_args(settings: Option<&mut Value>) {
    let Some(settings) = settings else { return };
    for target in KUBEADM_ARGUMENT_FIELDS {
        if let Some(arguments) = settings.pointer_mut(target)
            && let Value::Object(map) = arguments
        {
            let each = map
                .iter()
                .map(|(name, value)| json!({"name": name, "value": value}));
            *arguments = each.collect();
        }
    }
}

/// Moves a field to another path, if it is present.
fn move_field(object: &mut Value, from: &str, to: &str) {
    let Some((group, name)) = from.rsplit_once('/') else {
        return;
    };
    let group = object.pointer_mut(group).and_then(Value::as_object_mut);
    let Some(value) = group.and_then(|group| group.remove(name)) else {
        return;
    };
    let mut target = object;
    for part in to.split('/').skip(1) {
        if !target.is_object() {
            *target = Value::Object(Map::new());
        }
        target = &mut target[part];
    }
    *target = value;
}

/// Moves a duration field, and converts a value such as `10m0s` to seconds. A value that cannot be parsed stays in
/// place.
fn move_duration(object: &mut Value, from: &str, to: &str) {
    if let Some(seconds) = string_at(object, from).and_then(parse_duration_seconds) {
        move_field(object, from, to);
        if let Some(length) = object.pointer_mut(to) {
            *length = seconds.into();
        }
    }
}

/// Parses a Go duration of whole seconds, such as `1h30m`.
fn parse_duration_seconds(length: &str) -> Option<u64> {
    // Go needs no unit for zero.
    let length = if length == "0" { "0s" } else { length };
    let duration = length.parse::<jiff::SignedDuration>().ok()?;
    u64::try_from(duration.as_secs())
        .ok()
        .filter(|_| duration.subsec_nanos() == 0)
}
