//! Keeps the hosts, their kubelets and the pods of the Kubernetes cluster up to date with the simulated machines.

use std::collections::BTreeMap;

use bytes::Bytes;
use http::{Request, Response};
use serde_json::{Value, json};
use testbed::kubernetes::{Cluster, is_ready};
use testbed::maas::MachineSummary;
use testbed::{Region, SimClock};

use super::host::{Ailment, Holder, Host};
use super::steps::{Kubernetes, Start};
use crate::differences::items;

/// Kubernetes notices after this time that a kubelet has stopped.
const NODE_GRACE_MS: i64 = 40_000;
const STARTUP_TAINT: &str = "node.cilium.io/agent-not-ready";
const REPELLING_TAINTS: [&str; 3] = [
    "node.kubernetes.io/disk-pressure",
    "node.kubernetes.io/memory-pressure",
    "startup-taint.cluster-autoscaler.kubernetes.io/gpu",
];

pub(super) struct Hosts {
    region: Region,
    pub(super) clock: SimClock,
    kubernetes: Kubernetes,
    pub(super) all: Vec<Host>,
    pub(super) cluster: Cluster,
    /// When each kubelet was last running, by system ID.
    heartbeats: BTreeMap<String, i64>,
    pub(super) synced_ms: i64,
    termination_ms: i64,
    /// When each evicted pod is gone, by its namespace and name.
    terminating: BTreeMap<String, i64>,
    /// The number of future installations whose application does not start.
    pub(super) broken_applications: usize,
    /// The number of coming deployments whose network plugin fails.
    pub(super) broken_networks: usize,
    /// The number of coming deployments whose Node keeps one of `REPELLING_TAINTS`.
    pub(super) tainted_nodes: usize,
    has_balancer: bool,
    /// The system ID of the machine that the current step prefers.
    pub(super) aim: Option<String>,
}

impl Hosts {
    pub(super) fn new(region: Region, clock: SimClock, start: &Start) -> Self {
        let hosts = region.machines().into_iter().map(|machine| Host {
            is_preexisting: machine.owner.is_some(),
            machine,
            ..Host::default()
        });
        Self {
            all: hosts.collect(),
            cluster: Cluster::new("1.34.3"),
            heartbeats: BTreeMap::new(),
            synced_ms: 0,
            termination_ms: start.termination_seconds * 1000,
            terminating: BTreeMap::new(),
            broken_applications: 0,
            broken_networks: 0,
            tainted_nodes: 0,
            has_balancer: start.hook_seconds.is_some(),
            aim: None,
            region,
            clock,
            kubernetes: start.kubernetes,
        }
    }

    pub(super) fn has_kubernetes(&self) -> bool {
        self.kubernetes != Kubernetes::None
    }

    pub(super) fn get(&self, system_id: &str) -> &Host {
        self.all.iter().find(|it| it.id() == system_id).unwrap()
    }

    pub(super) fn get_mut(&mut self, system_id: &str) -> &mut Host {
        self.all.iter_mut().find(|it| it.id() == system_id).unwrap()
    }

    pub(super) fn members(&self) -> impl Iterator<Item = &Host> {
        self.all.iter().filter(|it| it.is_member())
    }

    /// Returns the host with this index among those that match. The index wraps around.
    pub(super) fn pick(&self, index: usize, matches: impl Fn(&Host) -> bool) -> Option<Host> {
        let found = Vec::from_iter(self.all.iter().filter(|it| matches(it)));
        let aimed = found
            .iter()
            .position(|it| self.aim.as_deref() == Some(it.id()));
        Some(found[aimed.or(index.checked_rem(found.len()))?].clone())
    }

    /// Returns the Node that the host's kubelet has registered.
    pub(super) fn node(&self, host: &Host) -> Option<&Value> {
        self.cluster
            .nodes
            .get(&host.node_name)
            .filter(|_| host.registered_boot.is_some())
    }

    pub(super) fn host_of_node(&self, name: &str) -> Option<&Host> {
        self.all
            .iter()
            .find(|it| it.node_name == name && it.registered_boot.is_some())
    }

    pub(super) fn web_pods_on(&self, host: &Host) -> usize {
        let pods = self.cluster.web_pods();
        pods.filter(|pod| pod["spec"]["nodeName"] == *host.node_name)
            .count()
    }

    /// Serves a request to Kubernetes. An evicted pod stays on its node while it terminates.
    pub(super) fn respond(&mut self, request: Request<Bytes>) -> Response<Bytes> {
        let (parts, body) = request.into_parts();
        let path = parts.uri.path();
        let evicted = path
            .strip_suffix("/eviction")
            .and_then(|it| it.strip_prefix("/api/v1/namespaces/"));
        let key = evicted
            .map(|it| it.replace("/pods/", "/"))
            .filter(|_| self.termination_ms > 0);
        let pod = key
            .as_ref()
            .and_then(|it| self.cluster.pods.get(it))
            .cloned();

        let response = self.cluster.respond(path, &parts, &body);
        if let Some((key, mut pod)) = key.zip(pod).filter(|_| response.status().is_success()) {
            // This is the end of its grace period.
            let deadline =
                self.clock.now() + jiff::SignedDuration::from_millis(self.termination_ms);
            pod["metadata"]["deletionTimestamp"] = deadline.to_string().into();
            self.terminating
                .entry(key.clone())
                .or_insert(self.synced_ms + self.termination_ms);
            self.cluster.pods.insert(key, pod);
        }
        response
    }

    /// Cures a host. Its kubelet starts again.
    pub(super) fn cure(&mut self, system_id: &str) {
        let host = self.get_mut(system_id);
        if host.ailment.take().is_some() {
            host.registered_boot = host.registered_boot.map(|_| u32::MAX);
        }
    }

    /// Brings the hosts and their nodes up to date with the simulated machines.
    ///
    /// Returns the system IDs of the machines that someone else has allocated since the last call.
    pub(super) fn sync(&mut self, now_ms: i64) -> Vec<String> {
        self.synced_ms = now_ms;
        let epoch_ms = self.clock.now_millis();
        let mut machines = BTreeMap::from_iter(
            self.region
                .machines()
                .into_iter()
                .map(|it| (it.system_id.clone(), it)),
        );
        // MAAS composes a VM for an allocation that no machine matches, and deletes it on release.
        let composed = Vec::from_iter(
            machines
                .values()
                .filter(|it| self.all.iter().all(|host| host.id() != it.system_id)),
        );
        self.all.extend(composed.into_iter().map(|it| Host {
            machine: it.clone(),
            holder: Holder::Pools,
            ..Host::default()
        }));

        let mut taken = Vec::new();
        for host in &mut self.all {
            if host.is_serving() {
                host.down_since_ms = now_ms;
            } else {
                host.serving_since_ms = now_ms;
            }
            let (installation, node_name) = (host.installation, host.node_name.clone());
            let machine = machines
                .remove(host.id())
                .unwrap_or_else(|| deleted(&host.machine));
            let before = std::mem::replace(&mut host.machine, machine);

            taken.extend(host.update_holder(&before).then(|| host.id().to_owned()));
            host.update_system(&before, epoch_ms);
            host.update_past(now_ms);
            if host.installation != installation {
                host.ailment = (self.broken_applications > 0).then_some(Ailment::ApplicationBroken);
                self.broken_applications = self.broken_applications.saturating_sub(1);
                host.lacks_network = self.broken_networks > 0;
                self.broken_networks = self.broken_networks.saturating_sub(1);
                host.is_tainted = self.tainted_nodes > 0;
                self.tainted_nodes = self.tainted_nodes.saturating_sub(1);
                host.is_out_of_balancer = self.has_balancer && host.holder == Holder::Pools;
                host.awaits_after_deploy = host.is_out_of_balancer;
                // The node of the earlier installation stays behind.
                host.registered_boot
                    .take()
                    .inspect(|_| self.cluster.mark_unreachable(&node_name));
            }
        }

        self.terminating.retain(|_, gone_ms| *gone_ms > now_ms);
        self.cluster.pods.retain(|key, pod| {
            pod["metadata"]["deletionTimestamp"].is_null() || self.terminating.contains_key(key)
        });
        if self.has_kubernetes() {
            (0..self.all.len()).for_each(|index| self.run_kubelet(index, now_ms));
            self.balance_pods();
        }
        taken
    }

    fn run_kubelet(&mut self, index: usize, now_ms: i64) {
        let host = &mut self.all[index];
        let name = &host.node_name;
        if !host.is_up || !matches!(host.holder, Holder::Nobody | Holder::Pools) {
            let is_overdue = self
                .heartbeats
                .get(name)
                .is_some_and(|at| now_ms - at >= NODE_GRACE_MS);
            if is_overdue && self.heartbeats.remove(name).is_some() {
                self.cluster.mark_unreachable(name);
            }
            return;
        }
        self.heartbeats.insert(name.clone(), now_ms);
        if host.registered_boot.replace(host.machine.starts) == Some(host.machine.starts) {
            return;
        }
        self.cluster.register_node(name, &host.machine.system_id);
        let node = self.cluster.nodes.get_mut(name).unwrap();
        node["status"]["addresses"] = addresses(name, &host.addresses);
        if host.ailment == Some(Ailment::KubeletBroken) {
            node["status"]["conditions"][0] =
                json!({"type": "Ready", "status": "False", "reason": "KubeletNotReady"});
        }
        // Network plugins report their failure in one of two ways.
        if host.lacks_network && index.is_multiple_of(2) {
            node["spec"]["taints"] = json!([{"key": STARTUP_TAINT, "effect": "NoSchedule"}]);
        } else if host.lacks_network {
            let conditions = node["status"]["conditions"].as_array_mut().unwrap();
            conditions.push(json!({"type": "NetworkUnavailable", "status": "True"}));
        }
        if host.is_tainted {
            let key = REPELLING_TAINTS[index % REPELLING_TAINTS.len()];
            let mut taints = Vec::from_iter(items(&node["spec"]["taints"]).cloned());
            taints.retain(|it| it["key"] != key);
            taints.push(json!({"key": key, "effect": "NoSchedule"}));
            node["spec"]["taints"] = taints.into();
        }
        host.registered_ms = now_ms;
        if self.kubernetes == Kubernetes::WithAddresses {
            node["spec"].as_object_mut().unwrap().remove("providerID");
        }
    }

    /// Keeps one pod of `shop/web` on every schedulable node.
    fn balance_pods(&mut self) {
        let takes_pods = |node: &Value| is_ready(node) && node["spec"]["unschedulable"] != true;
        let empty = self
            .all
            .iter()
            .filter(|it| !it.repels_pods())
            .filter(|it| self.node(it).is_some_and(takes_pods) && self.web_pods_on(it) == 0);
        for _ in 0..empty.count() {
            self.cluster.add_web_pod();
        }

        // The fake scheduler ignores taints and conditions, so return such pods to Pending.
        for host in self.all.iter().filter(|it| it.repels_pods()) {
            let pods = self
                .cluster
                .pods
                .values_mut()
                .filter(|it| it["metadata"]["namespace"] == "shop");
            for pod in pods.filter(|it| it["spec"]["nodeName"] == *host.node_name) {
                pod["spec"]["nodeName"] = Value::Null;
            }
        }
    }

    /// Lets every Node take pods again.
    pub(super) fn repair_nodes(&mut self) {
        (self.broken_networks, self.tainted_nodes) = (0, 0);
        for host in &mut self.all {
            (host.lacks_network, host.is_tainted) = (false, false);
        }
        for node in self.cluster.nodes.values_mut() {
            if let Some(Value::Array(taints)) = node.pointer_mut("/spec/taints") {
                taints.retain(|it| it["key"] != STARTUP_TAINT);
                taints.retain(|it| REPELLING_TAINTS.iter().all(|key| it["key"] != *key));
            }
            node["status"]["conditions"]
                .as_array_mut()
                .unwrap()
                .truncate(1);
        }
    }

    /// Deletes the Nodes of retired machines that a text names. Returns whether there were any.
    pub(super) fn delete_stale_nodes_named_in(&mut self, text: &str) -> bool {
        let count = self.cluster.nodes.len();
        self.cluster
            .nodes
            .retain(|name, _| !(name.starts_with("retired-") && text.contains(&**name)));
        self.cluster.nodes.len() < count
    }

    /// Adds an unreachable Node without a machine, unless the name is taken. Returns whether it did.
    pub(super) fn add_stale_node(&mut self, name: &str, ip_addresses: &[String]) -> bool {
        if !self.has_kubernetes() || self.cluster.nodes.contains_key(name) {
            return false;
        }
        self.cluster.register_node(name, "");
        self.cluster.mark_unreachable(name);
        let node = self.cluster.nodes.get_mut(name).unwrap();
        node["spec"] = json!({});
        node["status"]["addresses"] = addresses(name, ip_addresses);
        true
    }
}

fn deleted(machine: &MachineSummary) -> MachineSummary {
    let mut deleted = MachineSummary::default();
    deleted.system_id.clone_from(&machine.system_id);
    deleted.hostname.clone_from(&machine.hostname);
    deleted.status = "Deleted".to_owned();
    deleted.power_state = "off".to_owned();
    deleted
}

fn addresses(hostname: &str, ip_addresses: &[String]) -> Value {
    let internal = ip_addresses
        .iter()
        .map(|it| json!({"type": "InternalIP", "address": it}));
    internal
        .chain([json!({"type": "Hostname", "address": hostname})])
        .collect()
}
