//! Pods: their creation, scheduling, eviction and deletion.

use serde_json::{Value, json};

use super::{Cluster, Failure, check_uid_precondition, is_ready, new_object};

impl Cluster {
    pub(super) fn pod(&self, namespace: &str, name: &str) -> Result<&Value, Failure> {
        let pod = self.pods.get(&format!("{namespace}/{name}"));
        pod.ok_or_else(|| Failure::not_found("pods", name))
    }

    /// Adds a pod whose controller has this kind and name. Without a node, the pod is pending.
    pub(crate) fn add_pod(
        &mut self,
        namespace: &str,
        name: &str,
        (kind, owner): (&str, &str),
        node: Option<&str>,
    ) -> &mut Value {
        let mut pod = new_object("Pod", namespace, name, self.next_serial());
        let version = if kind == "Node" { "v1" } else { "apps/v1" };
        pod["metadata"]["ownerReferences"] = json!([{"apiVersion": version, "kind": kind, "name": owner, "uid": owner, "controller": true}]);
        if kind == "Node" {
            pod["metadata"]["annotations"]["kubernetes.io/config.mirror"] = name.into();
        }
        pod["spec"]["containers"] = json!([{"name": "main", "image": "main"}]);
        pod["status"]["phase"] = "Pending".into();
        if let Some(node) = node {
            bind_to_node(&mut pod, node);
        }
        let stored = self.pods.entry(format!("{namespace}/{name}")).or_default();
        *stored = pod;
        stored
    }

    /// Binds each pending pod to the schedulable node that has the fewest pods.
    pub fn schedule_pods(&mut self) {
        let pending = self
            .pods
            .iter()
            .filter(|(_, pod)| pod["status"]["phase"] == "Pending");
        for key in pending.map(|(key, _)| key.clone()).collect::<Vec<_>>() {
            let nodes = self.nodes.iter();
            let nodes =
                nodes.filter(|(_, node)| is_ready(node) && node["spec"]["unschedulable"] != true);
            let load = |name: &&String| {
                self.pods
                    .values()
                    .filter(|pod| pod["spec"]["nodeName"] == **name)
                    .count()
            };
            let node = nodes.map(|(name, _)| name).min_by_key(load);
            if let Some((node, pod)) = node.zip(self.pods.get_mut(&key)) {
                bind_to_node(pod, node);
            }
        }
    }

    /// Handles an eviction as `pkg/registry/core/pod/storage/eviction.go` in Kubernetes does.
    pub(super) fn evict_pod(
        &mut self,
        namespace: &str,
        name: &str,
        options: &Value,
    ) -> Result<(u16, Value), Failure> {
        check_uid_precondition(self.pod(namespace, name)?, options)?;
        let key = format!("{namespace}/{name}");
        let mut status = json!({"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success", "code": 201});
        if let Some(cause) = self.budget_violation(namespace) {
            let message = "Cannot evict pod as it would violate the pod's disruption budget.";
            let failure = Failure::new(429, "TooManyRequests", message);
            return Err(failure.with_cause("DisruptionBudget", &cause));
        }
        if self.pod_with_two_budgets.as_ref() == Some(&key) {
            status["status"] = "Failure".into();
            status["code"] = 500.into();
            status["message"] =
                "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.".into();
            return Ok((201, status));
        }
        self.terminate_pod(&key);
        self.evicted_pods.push(key);
        Ok((201, status))
    }

    pub(super) fn delete_pod(
        &mut self,
        namespace: &str,
        name: &str,
        options: &Value,
    ) -> Result<Value, Failure> {
        let pod = self.pod(namespace, name)?.clone();
        check_uid_precondition(&pod, options)?;
        self.deleted += 1;
        self.terminate_pod(&format!("{namespace}/{name}"));
        Ok(pod)
    }

    /// Deletes the pods of a node that is not Ready and is tainted as out of service, unless they have a finalizer or
    /// tolerate every taint. Its volumes stay attached until a test detaches them.
    pub(super) fn clear_out_of_service_node(&mut self, node: &Value) {
        let mut taints = node["spec"]["taints"].as_array().into_iter().flatten();
        if is_ready(node) || taints.all(|taint| taint["key"] != "node.kubernetes.io/out-of-service")
        {
            return;
        }
        let leaving = self.pods.iter().filter(|(_, pod)| {
            pod["spec"]["nodeName"] == node["metadata"]["name"]
                && pod["metadata"]["finalizers"].is_null()
                && pod["spec"]["tolerations"] != json!([{"operator": "Exists"}])
        });
        for key in leaving.map(|(key, _)| key.clone()).collect::<Vec<_>>() {
            self.terminate_pod(&key);
        }
    }

    fn terminate_pod(&mut self, key: &str) {
        if let Some(pod) = self.pods.remove(key) {
            self.replace_pod(key, &pod);
        }
    }

    /// Returns the DaemonSet of existing pods. `kubectl drain` reads it to check that they will be recreated.
    pub(super) fn daemon_set(&self, namespace: &str, name: &str) -> Result<Value, Failure> {
        let is_owned = |pod: &Value| {
            let owner = &pod["metadata"]["ownerReferences"][0];
            pod["metadata"]["namespace"] == namespace
                && owner["kind"] == "DaemonSet"
                && owner["name"] == name
        };
        if !self.pods.values().any(is_owned) {
            return Err(Failure::not_found("daemonsets.apps", name));
        }
        let mut set = new_object("DaemonSet", namespace, name, 0);
        set["apiVersion"] = "apps/v1".into();
        Ok(set)
    }
}

fn bind_to_node(pod: &mut Value, node: &str) {
    pod["spec"]["nodeName"] = node.into();
    pod["status"]["phase"] = "Running".into();
}
