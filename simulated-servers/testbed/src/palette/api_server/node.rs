//! `Node` objects: the labels and taints that Palette sets, and the status that the kubelet reports.

use serde_json::{Map, Value, json};

use super::super::state::{digest, format_time};
use crate::maas::Region;
use crate::palette::clusters::cluster::Cluster;
use crate::palette::controllers::node::Node;

/// Derives a UID in the Kubernetes format.
fn derive_kubernetes_uid(what: &str) -> String {
    let first = digest(what);
    let second = digest(&format!("{what}/"));
    format!(
        "{}-{}-4{}-a{}-{}",
        &first[..8],
        &first[8..12],
        &first[13..],
        &second[1..4],
        &second[4..]
    )
}

/// Builds the Kubernetes `Node` object for a Palette node.
pub(super) fn node_object(node: &Node, cluster: &Cluster, region: &Region, now_ms: i64) -> Value {
    let machine = region.machine(&node.system_id);
    let architecture = machine.as_ref().map_or("amd64", |machine| {
        machine.architecture.split('/').next().unwrap_or("amd64")
    });

    let pool = cluster.pools.iter().find(|pool| pool.name == node.pool);
    let mut labels = Map::new();
    let mut label = |name: &str, value: &str| labels.insert(name.to_owned(), value.into());
    label("kubernetes.io/arch", architecture);
    label("kubernetes.io/hostname", &node.hostname);
    label("kubernetes.io/os", "linux");
    label("topology.kubernetes.io/zone", &node.zone);
    let mut taints = pool.map_or_else(Vec::new, |pool| pool.taints().to_vec());
    if node.is_control_plane {
        let role = "node-role.kubernetes.io/control-plane";
        label(role, "");
        if pool.is_none_or(|pool| !pool.runs_workloads()) {
            taints.push(json!({"key": role, "effect": "NoSchedule"}));
        }
    }
    labels.extend(pool.map_or_else(Map::new, |pool| pool.node_labels().clone()));

    let (status, reason, message) = if node.is_ready() {
        ("True", "KubeletReady", "kubelet is posting ready status")
    } else {
        (
            "Unknown",
            "NodeStatusUnknown",
            "Kubelet stopped posting node status.",
        )
    };
    let since_ms = node.ready_since_ms.unwrap_or(node.created_ms);

    let mut addresses = vec![json!({"type": "Hostname", "address": node.hostname})];
    for address in &node.addresses {
        addresses.push(json!({"type": "InternalIP", "address": address}));
    }
    let version = node
        .k8s_version
        .map_or_else(String::new, |version| format!("v{version}"));
    let resources = machine.as_ref().map(
        |machine| json!({"cpu": machine.cpu_count.to_string(), "memory": format!("{}Mi", machine.memory_mib), "pods": "110"}),
    );
    let starts = machine.as_ref().map_or(0, |machine| machine.starts);

    json!({
        "apiVersion": "v1", "kind": "Node",
        "metadata": {
            "name": node.hostname, "uid": derive_kubernetes_uid(&node.uid), "resourceVersion": "0", "labels": labels, "annotations": {},
            "creationTimestamp": format_time(node.joined_ms.unwrap_or(node.created_ms)),
        },
        "spec": {"providerID": format!("maas:///{}/{}", node.zone, node.system_id), "taints": taints},
        "status": {
            "addresses": addresses, "allocatable": resources, "capacity": resources,
            "conditions": [{
                "type": "Ready", "status": status, "reason": reason, "message": message,
                "lastHeartbeatTime": format_time(now_ms), "lastTransitionTime": format_time(since_ms),
            }],
            "nodeInfo": {
                "architecture": architecture, "bootID": derive_kubernetes_uid(&format!("{} {starts}", node.uid)), "containerRuntimeVersion": "containerd://1.7.27",
                "kernelVersion": "6.8.0-60-generic", "kubeletVersion": version, "kubeProxyVersion": version, "machineID": digest(&node.system_id),
                "operatingSystem": "linux", "osImage": "Ubuntu 22.04.5 LTS", "systemUUID": derive_kubernetes_uid(&node.system_id),
            },
        },
    })
}
