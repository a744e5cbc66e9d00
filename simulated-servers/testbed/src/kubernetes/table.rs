//! `Table`: the columns that `kubectl get` prints.

use serde_json::{Value, json};

/// The column names, and the number of default columns. The remaining columns are for `-o wide`.
const NODE_COLUMNS: (&[&str], usize) = (
    &[
        "Name",
        "Status",
        "Roles",
        "Age",
        "Version",
        "Internal-IP",
        "OS-Image",
        "Kernel-Version",
        "Container-Runtime",
    ],
    5,
);
const POD_COLUMNS: (&[&str], usize) = (&["Name", "Ready", "Status", "Restarts", "Age", "Node"], 5);

/// Converts an object or list to a table. Kinds without columns are returned unchanged.
pub(super) fn to_table(body: Value, now_ms: i64) -> Value {
    let objects = match body.get("items") {
        Some(list) => array_items(list),
        None => std::slice::from_ref(&body),
    };
    let ((columns, narrow), cells): (_, fn(&Value, &str) -> Value) =
        match string_field(&body, "kind") {
            "Node" | "NodeList" => (NODE_COLUMNS, node_cells),
            "Pod" | "PodList" => (POD_COLUMNS, pod_cells),
            _ => return body,
        };
    let columns = columns.iter().enumerate().map(|(at, name)| {
        json!({"name": name, "type": "string", "format": if at == 0 { "name" } else { "" }, "description": "", "priority": i32::from(at >= narrow)})
    });
    let rows = objects.iter().map(|object| {
        let since = string_field(&object["metadata"], "creationTimestamp").parse::<jiff::Timestamp>();
        let age_ms = since.map_or(0, |since| now_ms - since.as_millisecond());
        let named = json!({"kind": "PartialObjectMetadata", "apiVersion": "meta.k8s.io/v1", "metadata": object["metadata"]});
        json!({"cells": cells(object, &format_age(age_ms)), "object": named})
    });
    json!({
        "kind": "Table", "apiVersion": "meta.k8s.io/v1", "metadata": {"resourceVersion": "1"},
        "columnDefinitions": columns.collect::<Vec<_>>(), "rows": rows.collect::<Vec<_>>(),
    })
}

/// Formats an age in the largest unit that gives a value of at least 2.
fn format_age(ms: i64) -> String {
    let seconds = ms / 1000;
    match seconds {
        172_800.. => format!("{}d", seconds / 86_400),
        7_200.. => format!("{}h", seconds / 3_600),
        120.. => format!("{}m", seconds / 60),
        _ => format!("{seconds}s"),
    }
}

fn node_cells(node: &Value, age: &str) -> Value {
    let mut status = match string_field(&node["status"]["conditions"][0], "status") {
        "True" => "Ready".to_owned(),
        _ => "NotReady".to_owned(),
    };
    if node["spec"]["unschedulable"] == true {
        status.push_str(",SchedulingDisabled");
    }

    let labels = node["metadata"]["labels"].as_object();
    let names = labels.into_iter().flat_map(|labels| labels.keys());
    let roles: Vec<&str> = names
        .filter_map(|name| name.strip_prefix("node-role.kubernetes.io/"))
        .collect();
    let roles = match &*roles {
        [] => "<none>".to_owned(),
        roles => roles.join(","),
    };

    let info = &node["status"]["nodeInfo"];
    json!([
        node["metadata"]["name"],
        status,
        roles,
        age,
        info["kubeletVersion"],
        node["status"]["addresses"][1]["address"],
        info["osImage"],
        info["kernelVersion"],
        info["containerRuntimeVersion"],
    ])
}

fn pod_cells(pod: &Value, age: &str) -> Value {
    let state = &pod["status"]["containerStatuses"][0];
    let ready = if state["ready"] == true { "1/1" } else { "0/1" };
    json!([
        pod["metadata"]["name"],
        ready,
        pod["status"]["phase"],
        "0",
        age,
        pod["spec"]["nodeName"]
    ])
}

fn string_field<'v>(value: &'v Value, name: &str) -> &'v str {
    value[name].as_str().unwrap_or_default()
}

fn array_items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}
