//! The system pods that `kubeadm` and a CNI plugin create. They are recreated when they terminate.

use serde_json::{Value, json};

use super::super::state::{digest, format_time, string_field};
use crate::kubernetes::{Cluster, is_ready};

const NAMESPACE: &str = "kube-system";
const DAEMON_SETS: [&str; 2] = ["cilium", "kube-proxy"];
/// The static pods that run on each control plane node.
const STATIC_PODS: [&str; 4] = [
    "etcd",
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
];
const DNS_APP: &str = "coredns";
const DNS_REPLICAS: usize = 2;

/// Does the work of the controllers, the scheduler and the kubelets.
pub(super) fn reconcile(cluster: &mut Cluster) {
    let nodes = cluster.nodes.clone();
    // A pod is deleted with its node, even if a new node has the same name.
    cluster.pods.retain(|_, pod| {
        let created =
            |object: &Value| string_field(&object["metadata"], "creationTimestamp").to_owned();
        let started = pod["status"]["startTime"].as_str();
        let node = nodes.get(string_field(&pod["spec"], "nodeName"));
        pod["spec"]["nodeName"].is_null()
            || node.is_some_and(|node| started.is_none_or(|at| *created(node) <= *at))
    });

    for (name, node) in &nodes {
        for app in DAEMON_SETS {
            if count_pods(cluster, app, Some(name)) == 0 {
                let pod = generate_name(cluster, app);
                create_system_pod(cluster, app, &pod, ("DaemonSet", app), Some(name));
            }
        }
        let is_control_plane =
            node["metadata"]["labels"]["node-role.kubernetes.io/control-plane"].is_string();
        for app in STATIC_PODS {
            if is_control_plane && count_pods(cluster, app, Some(name)) == 0 {
                create_system_pod(
                    cluster,
                    app,
                    &format!("{app}-{name}"),
                    ("Node", name),
                    Some(name),
                );
            }
        }
    }

    for _ in count_pods(cluster, DNS_APP, None)..DNS_REPLICAS {
        let pod = generate_name(cluster, DNS_APP);
        create_system_pod(cluster, DNS_APP, &pod, ("ReplicaSet", DNS_APP), None);
    }

    cluster.schedule_pods();
    for pod in cluster.pods.values_mut() {
        let node = nodes.get(string_field(&pod["spec"], "nodeName"));
        update_status(pod, node, cluster.now_ms);
    }
}

fn count_pods(cluster: &Cluster, app: &str, node: Option<&str>) -> usize {
    let pods = cluster
        .pods
        .values()
        .filter(|pod| pod["metadata"]["labels"]["k8s-app"] == app);
    pods.filter(|pod| node.is_none_or(|node| pod["spec"]["nodeName"] == node))
        .count()
}

fn generate_name(cluster: &mut Cluster, app: &str) -> String {
    let suffix = digest(&format!("{app} {}", cluster.next_serial()));
    format!("{app}-{}", &suffix[11..])
}

fn create_system_pod(
    cluster: &mut Cluster,
    app: &str,
    name: &str,
    owner: (&str, &str),
    node: Option<&str>,
) {
    let now = format_time(cluster.now_ms);
    let pod = cluster.add_pod(NAMESPACE, name, owner, node);
    pod["metadata"]["creationTimestamp"] = now.into();
    pod["metadata"]["labels"]["k8s-app"] = app.into();
    pod["spec"]["containers"] = json!([{"name": app, "image": app}]);
}

fn update_status(pod: &mut Value, node: Option<&Value>, now_ms: i64) {
    let is_ready = node.is_some_and(is_ready);
    let app = pod["metadata"]["labels"]["k8s-app"].clone();
    let status = &mut pod["status"];
    status["conditions"] =
        json!([{"type": "Ready", "status": if is_ready { "True" } else { "False" }}]);
    status["containerStatuses"] =
        json!([{"name": app, "image": app, "imageID": "", "ready": is_ready, "restartCount": 0}]);
    if let Some(node) = node {
        status["hostIP"] = node["status"]["addresses"][1]["address"].clone();
        if status["startTime"].is_null() {
            status["startTime"] = format_time(now_ms).into();
        }
    }
}
