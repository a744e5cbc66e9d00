//! The kubeadm bootstrap configuration of the nodes.

use std::collections::BTreeMap;

use lifecycle_core::Taint;
use lifecycle_core::spec::{
    ClusterDocument, ControlPlaneDocument, WorkerPoolDocument, is_synchronised,
};
use serde_json::{Value, json};

use crate::names::object_without_empty_fields;

/// The taint that keeps workloads off a control plane.
pub(crate) const CONTROL_PLANE_TAINT: &str = "node-role.kubernetes.io/control-plane";
/// The kubelet argument that sets a node's labels at registration.
pub(crate) const NODE_LABELS_ARG: &str = "node-labels";
/// The controller manager argument that sets the size of each node's pod CIDR block.
pub(crate) const NODE_CIDR_MASK_ARG: &str = "node-cidr-mask-size";
/// cloud-init's name for the image's default user, which keeps its settings from the image.
pub(crate) const DEFAULT_USER: &str = "default";

/// Template for the node name. It must equal the MAAS hostname, which the provider uses to find the node.
const HOSTNAME_TEMPLATE: &str = "{{ v1.local_hostname }}";

/// Commands that run before kubeadm: wait for containerd, and disable swap, which the kubelet rejects. The wait has a
/// timeout, so that kubeadm can report a missing containerd.
const PRE_KUBEADM_COMMANDS: [&str; 3] = [
    "timeout 300 sh -c 'until [ -S /var/run/containerd/containerd.sock ]; do sleep 1; done'",
    "swapoff -a",
    r"sed -i '/[[:space:]]swap[[:space:]]/d' /etc/fstab",
];

pub(crate) fn control_plane_config(
    document: &ClusterDocument,
    pool: &ControlPlaneDocument,
) -> Value {
    let own = json!({"key": CONTROL_PLANE_TAINT, "effect": "NoSchedule"});
    let others = pool
        .taints
        .iter()
        .filter(|taint| taint.key != CONTROL_PLANE_TAINT);
    let mut taints: Vec<Value> = others.map(taint_to_json).collect();
    let taints = match (pool.allow_workloads, taints.is_empty()) {
        // kubeadm adds the control plane taint by default.
        (false, true) => None,
        (true, _) => Some(json!(taints)),
        (false, false) => {
            taints.insert(0, own);
            Some(json!(taints))
        }
    };
    let registration = build_node_registration(&pool.labels, taints);

    let mask = document.network.node_mask.map(|mask| {
        json!({"controllerManager": {"extraArgs": [{"name": NODE_CIDR_MASK_ARG, "value": mask.to_string()}]}})
    });
    let mut settings = common_config(document);
    if let Some(configuration) = mask {
        settings["clusterConfiguration"] = configuration;
    }
    settings["initConfiguration"] = json!({ "nodeRegistration": registration });
    settings["joinConfiguration"] = json!({ "nodeRegistration": registration });
    settings
}

pub(crate) fn worker_config(document: &ClusterDocument, pool: &WorkerPoolDocument) -> Value {
    let taints: Vec<Value> = pool.taints.iter().map(taint_to_json).collect();
    let taints = (!taints.is_empty()).then(|| json!(taints));
    let mut settings = common_config(document);
    settings["joinConfiguration"] =
        json!({ "nodeRegistration": build_node_registration(&pool.labels, taints) });
    settings
}

fn common_config(document: &ClusterDocument) -> Value {
    let ntp = &document.ntp_servers;
    let keys = &document.ssh_keys;
    object_without_empty_fields([
        (
            "ntp",
            (!ntp.is_empty()).then(|| json!({"enabled": true, "servers": ntp})),
        ),
        ("preKubeadmCommands", Some(json!(PRE_KUBEADM_COMMANDS))),
        (
            "users",
            (!keys.is_empty()).then(|| json!([{"name": DEFAULT_USER, "sshAuthorizedKeys": keys}])),
        ),
    ])
}

fn build_node_registration(labels: &BTreeMap<String, String>, taints: Option<Value>) -> Value {
    let own = labels.iter().filter(|(key, _)| !is_synchronised(key));
    let own: Vec<String> = own.map(|(key, value)| format!("{key}={value}")).collect();
    let arguments =
        (!own.is_empty()).then(|| json!([{"name": NODE_LABELS_ARG, "value": own.join(",")}]));
    object_without_empty_fields([
        ("kubeletExtraArgs", arguments),
        ("name", Some(json!(HOSTNAME_TEMPLATE))),
        ("taints", taints),
    ])
}

fn taint_to_json(taint: &Taint) -> Value {
    let value = taint.value.as_ref().filter(|value| !value.is_empty());
    object_without_empty_fields([
        ("key", Some(json!(taint.key))),
        ("value", value.map(|value| json!(value))),
        ("effect", Some(json!(taint.effect))),
    ])
}

/// Returns the DNS prefix of a label key.
pub(crate) fn label_key_prefix(key: &str) -> &str {
    key.split_once('/').map_or("", |(domain, _)| domain)
}

fn is_domain_or_subdomain(domain: &str, parent: &str) -> bool {
    let rest = domain.strip_suffix(parent);
    rest.is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

/// Returns whether the kubelet fails to start with this label. Nodes may not assign most Kubernetes-reserved labels to
/// themselves. The rule is that of `IsKubeletLabel` in `k8s.io/kubelet`.
pub(crate) fn is_refused_by_kubelet(key: &str) -> bool {
    const KUBELET_ALLOWED_LABELS: [&str; 11] = [
        "kubernetes.io/hostname",
        "kubernetes.io/arch",
        "kubernetes.io/os",
        "beta.kubernetes.io/instance-type",
        "beta.kubernetes.io/os",
        "beta.kubernetes.io/arch",
        "node.kubernetes.io/instance-type",
        "failure-domain.beta.kubernetes.io/region",
        "failure-domain.beta.kubernetes.io/zone",
        "topology.kubernetes.io/region",
        "topology.kubernetes.io/zone",
    ];
    let domain = label_key_prefix(key);
    let is_own =
        is_domain_or_subdomain(domain, "kubernetes.io") || is_domain_or_subdomain(domain, "k8s.io");
    let is_for_nodes = is_domain_or_subdomain(domain, "node.kubernetes.io")
        || is_domain_or_subdomain(domain, "kubelet.kubernetes.io");
    is_own && !is_synchronised(key) && !is_for_nodes && !KUBELET_ALLOWED_LABELS.contains(&key)
}
