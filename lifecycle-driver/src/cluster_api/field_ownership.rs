//! Objects that another field manager has written, such as `kubectl`. Performs no I/O.
//!
//! Server-side apply neither changes nor removes a field that another manager owns.

use sdk_transport::{Error, Suggestion};
use serde_json::{Value, json};

use super::context::FIELD_MANAGER;
use super::object::{Object, is_worker_pool};
use crate::Problem;

/// Copies the selector of each existing MachineDeployment, with the labels that it selects.
///
/// Cluster API's webhook fills in an empty selector for the manager that has created the object. A selector is a single value,
/// so applying the empty one again would conflict with that manager.
pub(super) fn keep_selectors(objects: &mut [Object], existing: &[Object]) {
    for object in objects.iter_mut().filter(|object| is_worker_pool(object)) {
        let key = object.kind_and_name();
        let Some(existing) = existing.iter().find(|other| other.kind_and_name() == key) else {
            continue;
        };
        let Some(selector) = existing.0.pointer("/spec/selector") else {
            continue;
        };

        let labels = &existing.0["spec"]["template"]["metadata"]["labels"];
        for name in selector["matchLabels"]
            .as_object()
            .into_iter()
            .flat_map(|labels| labels.keys())
        {
            if let Some(value) = labels.get(name) {
                object.0["spec"]["template"]["metadata"]["labels"][name] = value.clone();
            }
        }
        object.0["spec"]["selector"] = selector.clone();
    }
}

/// Returns the blocker for a rejected dry run. For a conflict, its hint says how to take over the fields.
pub(super) fn explain_rejection(error: &Error, existing: Option<&Object>) -> Problem {
    let problem = Problem::from_error(error);
    let conflicts = error
        .details()
        .and_then(|details| details["conflicts"].as_array());
    let managers = conflicts
        .into_iter()
        .flatten()
        .filter_map(|conflict| conflict[1].as_str());
    let managers: Vec<&str> = managers.collect();

    match existing.and_then(|object| handover_command(object, &managers)) {
        Some(command) => problem.hint(format!(
            "make the change with that tool, or hand its fields over with `{command}`, which changes no setting and no node"
        )),
        None => problem,
    }
}

/// Returns the managers under which `kubectl` has written the object. Their fields stay when a document stops setting them.
pub(super) fn kubectl_managers(object: &Object) -> Vec<&str> {
    let mut managers = object.field_managers();
    managers.retain(|manager| manager.starts_with("kubectl"));
    managers
}

/// Returns a command that changes only `metadata.managedFields`, so that these managers own nothing afterwards.
pub(super) fn handover_command(object: &Object, managers: &[&str]) -> Option<Suggestion> {
    let entries = object.0.pointer("/metadata/managedFields")?.as_array()?;
    let is_own = |entry: &Value| entry["manager"] == FIELD_MANAGER && entry["operation"] == "Apply";
    let is_other = |entry: &Value| {
        managers.iter().any(|manager| entry["manager"] == *manager)
            && entry["subresource"] != "status"
            && !is_own(entry)
    };

    // Server-side apply removes a field only if the manager owned it before, so one entry is kept under our name.
    let inherited = entries
        .iter()
        .position(|entry| is_other(entry) && entry["subresource"].is_null())
        .filter(|_| !entries.iter().any(is_own));

    let mut operations = Vec::new();
    for (index, entry) in entries
        .iter()
        .enumerate()
        .rev()
        .filter(|(_, entry)| is_other(entry))
    {
        let path = format!("/metadata/managedFields/{index}");
        let manager = format!("{path}/manager");
        operations.push(json!({"op": "test", "path": manager, "value": entry["manager"]}));
        if Some(index) == inherited {
            let operation = format!("{path}/operation");
            operations.push(json!({"op": "replace", "path": manager, "value": FIELD_MANAGER}));
            operations.push(json!({"op": "replace", "path": operation, "value": "Apply"}));
        } else {
            operations.push(json!({"op": "remove", "path": path}));
        }
    }
    if operations.is_empty() {
        return None;
    }

    let kind = object.kind().to_lowercase();
    let namespace = object.str_at("/metadata/namespace");
    let patch = Value::from(operations).to_string();
    let arguments = [
        "patch",
        &kind,
        object.name(),
        "--namespace",
        namespace,
        "--type=json",
        "-p",
        &patch,
    ];
    Some(Suggestion::kubectl(arguments))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn operations(entries: &Value, managers: &[&str]) -> Vec<String> {
        let metadata = json!({"name": "edge", "managedFields": entries});
        let object = Object(json!({"kind": "Cluster", "metadata": metadata}));
        let Some(Suggestion::Kubectl(arguments)) = handover_command(&object, managers) else {
            return Vec::new();
        };
        let patch: Vec<Value> = serde_json::from_str(arguments.last().unwrap()).unwrap();
        let changes = patch.iter().filter(|operation| operation["op"] != "test");
        let text = |operation: &Value, name: &str| operation[name].as_str().unwrap().to_owned();
        changes
            .map(|change| text(change, "op") + " " + &text(change, "path"))
            .collect()
    }

    #[test]
    fn handover_changes_only_the_entries_of_the_conflicting_managers() {
        let kubectl = json!({"manager": "kubectl", "operation": "Update"});
        let controller = json!({"manager": "manager", "operation": "Update"});
        let own = json!({"manager": FIELD_MANAGER, "operation": "Apply"});

        assert_eq!(
            operations(&json!([controller, kubectl]), &["kubectl"]),
            [
                "replace /metadata/managedFields/1/manager",
                "replace /metadata/managedFields/1/operation"
            ]
        );
        assert_eq!(
            operations(&json!([own, kubectl, controller]), &["kubectl"]),
            ["remove /metadata/managedFields/1"]
        );
        assert_eq!(operations(&json!([own, controller]), &["kubectl"]), [""; 0]);
    }
}
