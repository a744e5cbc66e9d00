//! The labels, taints and field managers by which other projects mark a Node.

use super::core_v1::{Node, Taint};

const CONTROL_PLANE_LABELS: [&str; 4] = [
    // kubeadm (`markcontrolplane.go`), and K3s (`pkg/util/labels.go`), on which RKE2 builds.
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/master",
    // The only role of a dedicated etcd node of K3s or RKE2.
    "node-role.kubernetes.io/etcd",
    // MicroK8s (`default-args/kubelet`). `join --worker` replaces it.
    "node.kubernetes.io/microk8s-controlplane",
];

/// A controller removes these taints once it has set the Node up.
const STARTUP_TAINTS: [&str; 9] = [
    "node.kubernetes.io/not-ready",
    "node.kubernetes.io/unreachable",
    "node.kubernetes.io/network-unavailable",
    "node.cloudprovider.kubernetes.io/uninitialized",
    "node.cluster.x-k8s.io/uninitialized",
    "node.cilium.io/agent-not-ready",
    "ignore-taint.cluster-autoscaler.kubernetes.io/cilium-agent-not-ready",
    "cni.istio.io/not-ready",
    "aci-containers-host/unavailable",
];
/// The taints of the node readiness controller.
const READINESS_PREFIX: &str = "readiness.k8s.io/";

/// The other taints by which Kubernetes itself keeps pods off a Node. That of a cordon follows `spec.unschedulable`.
const CONDITION_TAINTS: [&str; 5] = [
    "node.kubernetes.io/disk-pressure",
    "node.kubernetes.io/memory-pressure",
    "node.kubernetes.io/pid-pressure",
    "node.kubernetes.io/out-of-service",
    "node.cloudprovider.kubernetes.io/shutdown",
];
/// The cluster autoscaler counts a Node with such a taint as not started (`taints.go`).
const AUTOSCALER_STARTUP_PREFIXES: [&str; 2] = [
    "startup-taint.cluster-autoscaler.kubernetes.io/",
    "ignore-taint.cluster-autoscaler.kubernetes.io/",
];

/// Programs that write their own state to a Node. Tools that apply a user's settings, such as Argo CD, are not among them.
const CONTROLLERS: [&str; 15] = [
    "calico-node",
    "cilium-agent",
    "cilium-operator-generic",
    "cluster-autoscaler",
    "driver-manager",
    "flanneld",
    "gpu-operator",
    "k3s-supervisor",
    "kube-ovn-controller",
    "kubeadm",
    "kured",
    "longhorn-manager",
    "nfd-master",
    "nvidia-mig-manager",
    "rke2-supervisor",
];

pub(crate) fn is_control_plane(node: &Node) -> bool {
    CONTROL_PLANE_LABELS
        .iter()
        .any(|label| node.metadata.labels.contains_key(*label))
}

pub(crate) fn is_startup_taint(taint: &Taint) -> bool {
    STARTUP_TAINTS.contains(&&*taint.key) || taint.key.starts_with(READINESS_PREFIX)
}

/// Returns why a Node cannot take pods yet, even if it is Ready.
pub(crate) fn startup_obstacle(node: &Node) -> Option<String> {
    let name = &node.metadata.name;
    let mut conditions = node.status.conditions.iter();
    if conditions
        .any(|condition| condition.kind == "NetworkUnavailable" && condition.status == "True")
    {
        return Some(format!("node {name} has the condition NetworkUnavailable"));
    }

    let mut taints = node.spec.taints.iter();
    let taint =
        taints.find(|taint| is_startup_taint(taint) && taint.effect != "PreferNoSchedule")?;
    Some(format!(
        "node {name} still has the start-up taint {}",
        taint.key
    ))
}

/// Returns which taint keeps pods off a Node, other than a cordon's and those that a user has set on purpose.
pub(crate) fn find_blocking_taint(node: &Node) -> Option<&Taint> {
    let is_no_users_choice = |taint: &Taint| {
        let mut prefixes = AUTOSCALER_STARTUP_PREFIXES.iter();
        is_startup_taint(taint)
            || CONDITION_TAINTS.contains(&&*taint.key)
            || prefixes.any(|prefix| taint.key.starts_with(prefix))
    };
    let mut taints = node.spec.taints.iter();
    taints.find(|taint| is_no_users_choice(taint) && taint.effect != "PreferNoSchedule")
}

pub(crate) fn is_controller(field_manager: &str) -> bool {
    // K3s and RKE2 append the hostname.
    let program = field_manager.split('@').next().unwrap_or_default();
    CONTROLLERS.contains(&program)
}

/// Returns the user's value of a label that NVIDIA's GPU operator has paused, which is empty if it had the default.
///
/// Some versions write the label with kubectl, so only the value shows its origin.
pub(crate) fn value_before_gpu_pause<'a>(key: &str, value: &'a str) -> Option<&'a str> {
    let (earlier, _) = value
        .split_once("paused-for-")
        .filter(|_| key.starts_with("nvidia.com/"))?;
    Some(earlier.trim_end_matches('_'))
}
