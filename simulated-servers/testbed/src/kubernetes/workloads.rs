//! Sample workloads for tests of drains: the deployment `shop/web` with its disruption budget, system pods and volumes.

use serde_json::{Value, json};

use super::{Cluster, is_ready, new_object};

const SHOP_NAMESPACE: &str = "shop";
const SYSTEM_NAMESPACE: &str = "kube-system";

impl Cluster {
    /// Adds a DaemonSet pod and a static pod, which no drain evicts.
    pub(super) fn add_node_pods(&mut self, node: &str) {
        self.add_pod(
            SYSTEM_NAMESPACE,
            &format!("agent-{node}"),
            ("DaemonSet", "agent"),
            Some(node),
        );
        self.add_pod(
            SYSTEM_NAMESPACE,
            &format!("proxy-{node}"),
            ("Node", node),
            Some(node),
        );
    }

    /// Adds a `kube-system` pod to a node, with an optional Cluster API drain label. Returns `namespace/name`.
    ///
    /// A pod with the name `operator` tolerates every taint, so it returns to its node after each eviction.
    pub fn add_system_pod(&mut self, name: &str, node: &str, drain: Option<&str>) -> String {
        let name = format!("{name}-{}", self.next_serial());
        let pod = self.add_pod(
            SYSTEM_NAMESPACE,
            &name,
            ("ReplicaSet", "system"),
            Some(node),
        );
        if let Some(drain) = drain {
            pod["metadata"]["labels"]["cluster.x-k8s.io/drain"] = drain.into();
        }
        format!("{SYSTEM_NAMESPACE}/{name}")
    }

    /// Adds a pod to `shop/web`.
    pub fn add_web_pod(&mut self) {
        let name = format!("web-{}", self.next_serial());
        self.add_pod(SHOP_NAMESPACE, &name, ("ReplicaSet", "web"), None);
        self.schedule_pods();
    }

    /// Returns the pods of `shop/web`.
    pub fn web_pods(&self) -> impl Iterator<Item = &Value> {
        self.pods
            .values()
            .filter(|pod| pod["metadata"]["namespace"] == SHOP_NAMESPACE)
    }

    /// Returns the number of `shop/web` pods on Ready nodes.
    #[must_use]
    pub fn count_running_web_pods(&self) -> usize {
        let nodes = self
            .web_pods()
            .filter_map(|pod| self.nodes.get(pod["spec"]["nodeName"].as_str()?));
        nodes.filter(|node| is_ready(node)).count()
    }

    /// Attaches a CSI volume to a node, for a claim in `kube-system`.
    pub fn attach_volume(&mut self, claim: &str, node: &str) {
        let mut volume = new_object("PersistentVolume", "", &format!("pv-{claim}"), 0);
        volume["spec"] = json!({
            "csi": {"driver": "disks", "volumeHandle": claim},
            "claimRef": {"kind": "PersistentVolumeClaim", "namespace": SYSTEM_NAMESPACE, "name": claim},
        });
        let mut attachment = new_object("VolumeAttachment", "", &format!("csi-{claim}"), 0);
        let source = json!({"persistentVolumeName": volume["metadata"]["name"]});
        attachment["spec"] = json!({"attacher": "disks", "nodeName": node, "source": source});
        attachment["status"] = json!({"attached": true});
        self.volumes.push(volume);
        self.attachments.push(attachment);
        if let Some(node) = self.nodes.get_mut(node) {
            let attached = &mut node["status"]["volumesAttached"];
            let mut volumes = attached.as_array().cloned().unwrap_or_default();
            volumes.push(
                json!({"name": format!("kubernetes.io/csi/disks^{claim}"), "devicePath": ""}),
            );
            *attached = volumes.into();
        }
    }

    /// Starts the replacement of a terminated pod, as its controller would.
    pub(super) fn replace_pod(&mut self, key: &str, pod: &Value) {
        if pod["metadata"]["namespace"] == SHOP_NAMESPACE {
            self.add_web_pod();
        } else if key.starts_with("kube-system/operator-")
            && let Some(node) = pod["spec"]["nodeName"].as_str()
        {
            self.add_system_pod("operator", node, None);
        }
    }

    /// Returns the disruption budget of `shop/web`, if the cluster runs that deployment.
    pub(super) fn web_disruption_budget(&self) -> Option<Value> {
        self.web_pods().next()?;
        let running = self.count_running_web_pods();
        let mut budget = new_object("PodDisruptionBudget", SHOP_NAMESPACE, "web", 0);
        budget["apiVersion"] = "policy/v1".into();
        budget["spec"] = json!({"selector": {}, "minAvailable": self.min_available});
        budget["status"] = json!({
            "disruptionsAllowed": running.saturating_sub(self.min_available),
            "expectedPods": running,
            "desiredHealthy": self.min_available,
        });
        Some(budget)
    }

    /// Returns why a disruption budget forbids evicting a pod in this namespace.
    pub(super) fn budget_violation(&self, namespace: &str) -> Option<String> {
        let needed = self.min_available;
        let running = self.count_running_web_pods();
        // A minimum of 0 stands for no budget.
        (namespace == SHOP_NAMESPACE && needed > 0 && running <= needed).then(|| {
            format!(
                "The disruption budget web needs {needed} healthy pods and has {running} currently"
            )
        })
    }
}
