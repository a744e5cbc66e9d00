//! Helpers for finding and checking objects in input manifests.

use std::collections::BTreeSet;

use lifecycle_core::{Code, Finding};
use serde_json::Value;

use crate::flux::is_substitution_disabled;

/// Returns the string at a JSON pointer in an object.
pub(crate) fn string_at<'v>(object: &'v Value, pointer: &str) -> Option<&'v str> {
    object.pointer(pointer)?.as_str()
}

pub(crate) fn name_of(object: &Value) -> &str {
    string_at(object, "/metadata/name").unwrap_or_default()
}

pub(crate) fn kind_of(object: &Value) -> &str {
    string_at(object, "/kind").unwrap_or_default()
}

/// Returns an object's API group, without the version.
fn api_group_of(object: &Value) -> &str {
    let version = string_at(object, "/apiVersion").unwrap_or_default();
    version.split_once('/').map_or("", |(group, _)| group)
}

/// Returns all objects, flattening any `List` such as `kubectl get -o yaml` prints.
pub(crate) fn flatten_lists(objects: &[Value]) -> Vec<&Value> {
    let each = objects.iter().flat_map(|object| {
        match object.pointer("/items").and_then(Value::as_array) {
            Some(items) if kind_of(object).ends_with("List") => items.iter().collect(),
            _ => vec![object],
        }
    });
    each.filter(|object| !object.is_null()).collect()
}

/// Finds an object by kind and name.
pub(crate) fn find_object<'v>(objects: &[&'v Value], kind: &str, name: &str) -> Option<&'v Value> {
    let mut objects = objects.iter().copied();
    objects.find(|object| kind_of(object) == kind && name_of(object) == name)
}

/// Reports Cluster API objects with an unsupported API version. Convert `v1beta1` objects before calling this.
pub(crate) fn check_api_versions(objects: &[&Value]) -> Vec<Finding> {
    let is_old = |object: &&&Value| {
        let group = api_group_of(object);
        group.ends_with("cluster.x-k8s.io")
            && group != "infrastructure.cluster.x-k8s.io"
            && string_at(object, "/apiVersion")
                .is_some_and(|version| !version.ends_with("/v1beta2"))
    };
    let outdated = objects.iter().filter(is_old);
    outdated
        .map(|object| {
            let version = string_at(object, "/apiVersion").unwrap_or_default();
            let message = format!(
                "{} uses {version}, but only v1beta1 and v1beta2 are supported",
                display_name(object)
            );
            let hint = "export the object from an up-to-date management cluster with `kubectl get -o yaml`";
            Finding::new(Code::Unsupported, "", message).hint(hint)
        })
        .collect()
}

/// Returns an object's kind and name for messages, such as `KubeadmControlPlane edge-control-plane`.
pub(crate) fn display_name(object: &Value) -> String {
    format!("{} {}", kind_of(object), name_of(object))
}

/// Reports unsubstituted template variables, except in scripts and data.
pub(crate) fn check_unsubstituted_variables(objects: &[&Value]) -> Option<Finding> {
    let mut names = BTreeSet::new();
    for object in objects
        .iter()
        .filter(|object| !is_substitution_disabled(object))
    {
        collect_variable_names(object, &mut names);
    }
    if names.is_empty() {
        return None;
    }
    let names: Vec<String> = names.into_iter().collect();
    let message = format!(
        "the manifests contain unsubstituted variables: {}",
        names.join(", ")
    );
    let hint = "substitute the variables with `clusterctl generate yaml` or `envsubst`";
    let finding = Finding::new(Code::Invalid, "", message).hint(hint);
    Some(finding.arg("variables", names))
}

fn collect_variable_names(value: &Value, names: &mut BTreeSet<String>) {
    // In these fields, `${…}` is a shell variable or literal data.
    const SCRIPT_AND_DATA_FIELDS: [&str; 7] = [
        "preKubeadmCommands",
        "postKubeadmCommands",
        "bootCommands",
        "files",
        "data",
        "stringData",
        "status",
    ];
    match value {
        Value::String(text) => names.extend(variable_names(text)),
        Value::Array(items) => items
            .iter()
            .for_each(|item| collect_variable_names(item, names)),
        Value::Object(fields) => {
            let fields = fields
                .iter()
                .filter(|(name, _)| !SCRIPT_AND_DATA_FIELDS.contains(&name.as_str()));
            fields.for_each(|(_, value)| collect_variable_names(value, names));
        }
        _ => {}
    }
}

/// Returns the variable names in `${NAME}` and `${NAME:=default}` expressions.
fn variable_names(text: &str) -> impl Iterator<Item = String> {
    let starts = text.split("${").skip(1);
    let names = starts.filter_map(|rest| rest.split_once('}').map(|(name, _)| name.trim()));
    let word = |name: &str| {
        let is_letter = |c: &char| c.is_ascii_alphanumeric() || *c == '_';
        name.chars().take_while(is_letter).collect::<String>()
    };
    names.map(word).filter(|name| !name.is_empty())
}
