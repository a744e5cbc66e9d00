//! Node objects, as kubelets and clients change them.

use serde_json::{Value, json};

use super::patch::{apply_merge_patch, record_manager};
use super::{Cluster, Failure, check_uid_precondition, new_object};

/// Returns whether a Node object is Ready.
#[must_use]
pub fn is_ready(node: &Value) -> bool {
    node["status"]["conditions"][0]["status"] == "True"
}

impl Cluster {
    pub(super) fn node(&self, name: &str) -> Result<&Value, Failure> {
        self.nodes
            .get(name)
            .ok_or_else(|| Failure::not_found("nodes", name))
    }

    /// Registers a kubelet that has just booted. An existing node keeps its metadata and spec.
    pub fn register_node(&mut self, name: &str, system_id: &str) {
        let serial = self.next_serial();
        let node = self.nodes.entry(name.to_owned()).or_insert_with(|| {
            let mut node = new_object("Node", "", name, serial);
            node["spec"]["providerID"] = format!("maas:///default/{system_id}").into();
            node
        });
        node["metadata"]["resourceVersion"] = serial.to_string().into();
        node["status"] = json!({
            "conditions": [{"type": "Ready", "status": "True", "reason": "KubeletReady", "message": "kubelet is posting ready status"}],
            "addresses": [{"type": "Hostname", "address": name}],
            "nodeInfo": {"bootID": format!("boot-{serial}")},
        });
        self.add_node_pods(name);
        self.schedule_pods();
    }

    /// Records that a node's kubelet has stopped, and which pods went down with it.
    pub fn mark_unreachable(&mut self, name: &str) {
        let serial = self.next_serial();
        let Some(node) = self.nodes.get_mut(name) else {
            return;
        };
        node["metadata"]["resourceVersion"] = serial.to_string().into();
        node["status"]["conditions"] = json!([
            {"type": "Ready", "status": "Unknown", "reason": "NodeStatusUnknown", "message": "Kubelet stopped posting node status."}
        ]);
        let lost = self
            .web_pods()
            .filter(|pod| pod["spec"]["nodeName"] == name);
        let lost: Vec<_> = lost
            .map(|pod| format!("{} on {name}", pod["metadata"]["name"]))
            .collect();
        self.lost.extend(lost);
    }

    /// Applies a merge patch for the client `manager`, and returns the node.
    ///
    /// # Errors
    /// The node does not exist, or the patch names an outdated `resourceVersion`.
    pub fn patch_node(
        &mut self,
        name: &str,
        manager: &str,
        patch: &Value,
    ) -> Result<Value, Failure> {
        let mut node = self.node(name)?.clone();
        let expected = &patch["metadata"]["resourceVersion"];
        if !expected.is_null() && *expected != node["metadata"]["resourceVersion"] {
            let message = format!(
                "Operation cannot be fulfilled on nodes \"{name}\": the object has been modified; please apply your changes to the latest version and try again"
            );
            return Err(Failure::new(409, "Conflict", message));
        }
        record_manager(&mut node, manager, patch);
        apply_merge_patch(&mut node, patch);
        node["metadata"]["resourceVersion"] = self.next_serial().to_string().into();
        self.nodes.insert(name.to_owned(), node.clone());
        self.clear_out_of_service_node(&node);
        self.schedule_pods();
        Ok(node)
    }

    pub(super) fn delete_node(&mut self, name: &str, options: &Value) -> Result<Value, Failure> {
        let node = self.node(name)?.clone();
        check_uid_precondition(&node, options)?;
        self.nodes.remove(name);
        self.pods.retain(|_, pod| pod["spec"]["nodeName"] != name);
        Ok(node)
    }
}
