//! The system pods that `kubeadm` and a CNI plugin create. They are scheduled on eligible nodes and recreated when they
//! terminate.

use serde_json::{Value, json};

use super::super::state::{digest, text, time};
use super::node::uid_of;
use super::reply::Failure;

/// Where all of them run.
pub(super) const NAMESPACE: &str = "kube-system";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Owner {
    /// On each node.
    DaemonSet,
    /// On each node of the control plane, from a file there.
    Node,
    /// Two of them, on any nodes.
    ReplicaSet,
}

const APPS: [(&str, Owner); 7] = [
    ("cilium", Owner::DaemonSet),
    ("coredns", Owner::ReplicaSet),
    ("etcd", Owner::Node),
    ("kube-apiserver", Owner::Node),
    ("kube-controller-manager", Owner::Node),
    ("kube-proxy", Owner::DaemonSet),
    ("kube-scheduler", Owner::Node),
];

#[derive(Clone, Debug)]
struct Pod {
    name: String,
    app: &'static str,
    owner: Owner,
    /// The uid of its node; none takes it as long as it is empty.
    node: String,
    since_ms: i64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Pods {
    all: Vec<Pod>,
    /// How many there have been.
    count: usize,
}

fn uid(object: &Value) -> &str {
    text(&object["metadata"], "uid")
}

impl Pods {
    /// Lets the controllers and the scheduler do their work.
    pub(super) fn follow(&mut self, nodes: &[Value], now_ms: i64) {
        let is_there =
            |pod: &Pod| pod.node.is_empty() || nodes.iter().any(|it| uid(it) == pod.node);
        self.all.retain(is_there);
        for (app, owner) in APPS {
            if owner == Owner::ReplicaSet {
                while self.all.iter().filter(|pod| pod.app == app).count() < 2 {
                    self.start(app, owner, None, now_ms);
                }
                continue;
            }
            for node in nodes {
                let is_on = |pod: &Pod| pod.app == app && pod.node == uid(node);
                let leads =
                    node["metadata"]["labels"]["node-role.kubernetes.io/control-plane"].is_string();
                if (leads || owner == Owner::DaemonSet) && !self.all.iter().any(is_on) {
                    self.start(app, owner, Some(node), now_ms);
                }
            }
        }
        let takes_pods = |node: &&Value| {
            node["spec"]["unschedulable"] != true
                && node["status"]["conditions"][0]["status"] == "True"
        };
        for at in 0..self.all.len() {
            if self.all[at].node.is_empty() {
                let load =
                    |node: &&Value| self.all.iter().filter(|pod| pod.node == uid(node)).count();
                let node = nodes.iter().filter(takes_pods).min_by_key(load);
                self.all[at].node = node.map(uid).unwrap_or_default().to_owned();
            }
        }
    }

    fn start(&mut self, app: &'static str, owner: Owner, node: Option<&Value>, now_ms: i64) {
        self.count += 1;
        let name = match (owner, node) {
            (Owner::Node, Some(node)) => text(&node["metadata"], "name").to_owned(),
            _ => digest(&format!("{app} {}", self.count))[11..].to_owned(),
        };
        self.all.push(Pod {
            name: format!("{app}-{name}"),
            app,
            owner,
            node: node.map(uid).unwrap_or_default().to_owned(),
            since_ms: now_ms,
        });
    }

    fn place(&self, name: &str) -> Result<usize, Failure> {
        let found = self.all.iter().position(|pod| pod.name == name);
        found.ok_or_else(|| Failure::not_found("pods", name))
    }

    pub(super) fn objects(&self, nodes: &[Value]) -> Vec<Value> {
        self.all.iter().map(|pod| pod.object(nodes)).collect()
    }

    pub(super) fn object(&self, name: &str, nodes: &[Value]) -> Result<Value, Failure> {
        Ok(self.all[self.place(name)?].object(nodes))
    }

    /// Ends a pod, if it is the one that `DeleteOptions` mean, and answers with it as it was.
    pub(super) fn end(
        &mut self,
        name: &str,
        options: &Value,
        nodes: &[Value],
    ) -> Result<Value, Failure> {
        let at = self.place(name)?;
        let object = self.all[at].object(nodes);
        let meant = &options["preconditions"]["uid"];
        if !meant.is_null() && *meant != object["metadata"]["uid"] {
            let message = "the UID in the precondition does not match the UID in record";
            return Err(Failure::new(409, "Conflict", message));
        }
        self.all.remove(at);
        Ok(object)
    }
}

impl Pod {
    /// `Pod`
    fn object(&self, nodes: &[Value]) -> Value {
        let node = nodes.iter().find(|it| uid(it) == self.node);
        let is_ready = node.is_some_and(|it| it["status"]["conditions"][0]["status"] == "True");
        let (kind, version, owner) = match self.owner {
            Owner::DaemonSet => ("DaemonSet", "apps/v1", self.app),
            Owner::Node => (
                "Node",
                "v1",
                node.map_or("", |it| text(&it["metadata"], "name")),
            ),
            Owner::ReplicaSet => ("ReplicaSet", "apps/v1", self.app),
        };
        let mut pod = json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {
                "name": self.name, "namespace": NAMESPACE, "uid": uid_of(&format!("{}{}", self.name, self.since_ms)), "annotations": {},
                "creationTimestamp": time(self.since_ms), "labels": {"k8s-app": self.app},
                "ownerReferences": [{"apiVersion": version, "kind": kind, "name": owner, "uid": uid_of(owner), "controller": true}],
            },
            "spec": {"containers": [{"name": self.app, "image": self.app}]},
            "status": {
                "phase": if node.is_some() { "Running" } else { "Pending" },
                "conditions": [{"type": "Ready", "status": if is_ready { "True" } else { "False" }}],
                "containerStatuses": [{"name": self.app, "image": self.app, "imageID": "", "ready": is_ready, "restartCount": 0}],
            },
        });
        if let Some(node) = node {
            pod["spec"]["nodeName"] = node["metadata"]["name"].clone();
            pod["status"]["hostIP"] = node["status"]["addresses"][1]["address"].clone();
        }
        if self.owner == Owner::Node {
            pod["metadata"]["annotations"]["kubernetes.io/config.mirror"] =
                digest(&self.name).into();
        }
        pod
    }
}

/// Returns a `DaemonSet`. A drain uses it to check that the pods will be recreated.
pub(super) fn daemon_set(name: &str) -> Result<Value, Failure> {
    if !APPS.contains(&(name, Owner::DaemonSet)) {
        return Err(Failure::not_found("daemonsets.apps", name));
    }
    Ok(json!({
        "apiVersion": "apps/v1", "kind": "DaemonSet",
        "metadata": {"name": name, "namespace": NAMESPACE, "uid": uid_of(name)},
    }))
}
