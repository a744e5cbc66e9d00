//! The Kubernetes Nodes of pool members.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Drain, DrainBy, DrainState, Millis, Node};
use sdk_transport::Error;

use super::ambiguous_match::Ambiguity;
use crate::kubernetes::ApiServer;
use crate::kubernetes::conventions::{find_blocking_taint, startup_obstacle};
use crate::kubernetes::core_v1::{self, Pod};
use crate::kubernetes::drain::PodRules;
use crate::pools::store::member::Member;
use crate::pools::store::node::cordon::Cordon;
use crate::pools::store::node::fence_marker::has_foreign_taint;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DrainBlocker {
    /// `pdb namespace/name`, or an error message.
    pub(crate) cause: String,
    pub(crate) pods: Vec<String>,
    /// Whether the kubelet is unreachable, so that pod termination is never confirmed.
    pub(crate) is_unreachable: bool,
}

impl DrainBlocker {
    pub(crate) fn is_disruption_budget(&self) -> bool {
        self.cause.starts_with("pdb ")
    }

    pub(crate) fn describe(&self) -> String {
        let pods = self.pods.join(", ");
        match self.cause.strip_prefix("pdb ") {
            Some(budget) => format!("disruption budget {budget} blocks the eviction of {pods}"),
            None => format!("cannot evict {pods}: {}", self.cause),
        }
    }
}

pub(crate) struct Workers {
    pub(crate) api: ApiServer,
    pub(crate) by_machine: BTreeMap<String, Worker>,
    /// The members whose Node is uncertain, by system ID. They are not in `by_machine`.
    pub(crate) ambiguous: BTreeMap<String, Ambiguity>,
    /// Nodes whose machines have been released, in the engine's form and in that of Kubernetes.
    pub(crate) left_over: Vec<(Node, core_v1::Node)>,
}

fn not_ready_text(node_name: &str) -> String {
    format!("node {node_name} is NotReady")
}

impl Workers {
    /// Ignores pods that were scheduled after the cordon. They tolerate it, so they would return after every eviction.
    pub(crate) fn ignore_pods_scheduled_after_cordon(
        &mut self,
        initial_pods: &mut BTreeMap<String, BTreeSet<String>>,
    ) {
        for (system_id, worker) in &mut self.by_machine {
            if !(worker.cordon == Some(Cordon::ForRelease) && worker.is_leaving) {
                initial_pods.remove(system_id);
                continue;
            }
            let uids = worker.pods.iter().map(|pod| pod.metadata.uid.clone());
            let entry = initial_pods.entry(system_id.clone());
            let first = entry.or_insert_with(|| uids.collect());
            worker.pods.retain(|pod| first.contains(&pod.metadata.uid));
        }
    }

    /// Fails if it is uncertain which Node to drain for a machine.
    pub(crate) fn check_unambiguous(&self, system_id: &str) -> Result<(), Error> {
        let ambiguity = self.ambiguous.get(system_id);
        ambiguity.map_or(Ok(()), |ambiguity| Err(ambiguity.to_error()))
    }

    /// Returns a member's Node, or all candidates if the match is ambiguous.
    pub(crate) fn possible_nodes(&self, system_id: &str) -> &[core_v1::Node] {
        match (
            self.by_machine.get(system_id),
            self.ambiguous.get(system_id),
        ) {
            (Some(worker), _) => std::slice::from_ref(&worker.node),
            (None, Some(ambiguity)) => &ambiguity.candidates,
            (None, None) => &[],
        }
    }

    pub(crate) fn not_ready_reason(&self, machine: &Member) -> Option<String> {
        let system_id = &machine.system_id;
        if let Some(ambiguity) = self.ambiguous.get(system_id) {
            return (!ambiguity.is_serving).then(|| ambiguity.state());
        }
        let Some(worker) = self.by_machine.get(system_id) else {
            return Some("not registered as a Kubernetes node".to_owned());
        };
        if worker.node.is_ready().is_true() {
            // Network plugins taint running nodes too while they restart, which is no reason for a repair.
            return startup_obstacle(&worker.node).filter(|_| !machine.joined.is_set());
        }
        let text = not_ready_text(&worker.node.metadata.name);
        Some(match worker.node.ready_condition() {
            Some(ready) if !ready.message.is_empty() => format!("{text}: {}", ready.message),
            _ => text,
        })
    }

    /// Returns why a Node is not set up yet, although it is Ready.
    pub(crate) fn startup_obstacle(&self, system_id: &str) -> Option<String> {
        let node = &self.by_machine.get(system_id)?.node;
        startup_obstacle(node).filter(|_| node.is_ready().is_true())
    }

    /// Returns why Kubernetes schedules no pods on a Ready Node. The driver's own cordon does not count.
    pub(crate) fn scheduling_obstacle(&self, system_id: &str) -> Option<String> {
        let Worker { node, cordon, .. } = self.by_machine.get(system_id)?;
        let name = &node.metadata.name;
        if !node.is_ready().is_true() {
            None
        } else if *cordon == Some(Cordon::ByUser) {
            Some(format!("node {name} is cordoned"))
        } else {
            let taint = find_blocking_taint(node)?;
            Some(format!("node {name} has the taint {}", taint.key))
        }
    }

    /// Whether a member's Node is Ready, although `reason` is that it was not.
    pub(crate) fn has_recovered_from(&self, system_id: &str, reason: &str) -> bool {
        self.by_machine
            .get(system_id)
            .is_some_and(|Worker { node, .. }| {
                node.is_ready().is_true()
                    && reason.starts_with(&not_ready_text(&node.metadata.name))
            })
    }

    /// Returns the members that had a Node when the Nodes were listed.
    pub(crate) fn system_ids(&self) -> impl Iterator<Item = &str> {
        self.by_machine.keys().map(String::as_str)
    }

    pub(crate) fn has_node(&self, system_id: &str) -> bool {
        self.by_machine.contains_key(system_id)
    }

    /// Whether a member has a Node that is not known to be older than `since_ms`.
    pub(crate) fn has_node_created_since(&self, system_id: &str, since_ms: Option<Millis>) -> bool {
        self.by_machine.get(system_id).is_some_and(|worker| {
            let created = worker.node.metadata.creation_timestamp;
            created
                .zip(since_ms)
                .is_none_or(|(created, since_ms)| created.as_millisecond() >= since_ms)
        })
    }

    pub(crate) fn is_node_ready(&self, system_id: &str) -> bool {
        let worker = self.by_machine.get(system_id);
        worker.is_some_and(|worker| worker.node.is_ready().is_true())
    }

    /// Whether a user has cordoned the Node, or has tainted it as out of service.
    pub(crate) fn is_cordoned_by_user(&self, system_id: &str) -> bool {
        let worker = self.by_machine.get(system_id);
        worker.is_some_and(|worker| {
            worker.cordon == Some(Cordon::ByUser) || has_foreign_taint(&worker.node)
        })
    }

    pub(crate) fn is_schedulable(&self, system_id: &str) -> bool {
        self.by_machine
            .get(system_id)
            .is_some_and(|worker| !worker.node.spec.unschedulable)
    }

    pub(crate) fn drain_status(
        &self,
        system_id: &str,
        since: Millis,
        blocked: Option<&DrainBlocker>,
    ) -> Drain {
        let worker = self.by_machine.get(system_id);
        let pods = worker.map_or(0, |worker| worker.pods.len());
        // Until the Node is cordoned, new pods can arrive.
        let is_empty = worker.is_none_or(|worker| {
            worker.node.spec.unschedulable && pods == 0 && worker.volumes == 0
        });

        let mut drain = Drain::default();
        drain.by = DrainBy::Engine;
        drain.started_ms = Some(since);
        drain.pods_left = u32::try_from(pods).unwrap_or(u32::MAX);
        if is_empty {
            drain.state = DrainState::Done;
        } else if let Some(blocked) = blocked {
            drain.state = DrainState::Blocked;
            drain.blocker = Some(blocked.cause.clone());
            drain.pods.clone_from(&blocked.pods);
        }
        drain
    }

    /// Returns the Nodes without a member. The engine deletes them once nothing can run there.
    pub(crate) fn orphaned_nodes(&self) -> impl Iterator<Item = Node> {
        self.left_over.iter().map(|(node, _)| node.clone())
    }

    pub(crate) fn find_node(&self, id: &str) -> Option<&core_v1::Node> {
        let left_over = self
            .left_over
            .iter()
            .map(|(worker, node)| (&worker.id, node));
        let workers = self
            .by_machine
            .values()
            .map(|worker| (&worker.id, &worker.node));
        let mut all = workers.chain(left_over);
        all.find(|(node_id, _)| *node_id == id)
            .map(|(_, node)| node)
    }

    pub(crate) fn kubernetes_node_name(&self, id: &str) -> Option<&str> {
        self.find_node(id).map(|node| &*node.metadata.name)
    }

    pub(crate) fn boot_id(&self, system_id: &str) -> Option<String> {
        let worker = self.by_machine.get(system_id)?;
        let boot_id = &worker.node.status.node_info.boot_id;
        Some(boot_id.clone()).filter(|boot_id| !boot_id.is_empty())
    }

    pub(crate) fn node_label(&self, system_id: &str, key: &str) -> Option<&str> {
        let worker = self.by_machine.get(system_id)?;
        worker.node.metadata.labels.get(key).map(|value| &**value)
    }
}

pub(crate) struct Worker {
    /// The engine's name for the node.
    pub(crate) id: String,
    pub(crate) node: core_v1::Node,
    pub(crate) cordon: Option<Cordon>,
    /// Whether the machine is being drained. Pods are read only then.
    pub(crate) is_leaving: bool,
    /// The pods that must leave before the release.
    pub(crate) pods: Vec<Pod>,
    pub(crate) rules: PodRules,
    /// The number of volumes that must then be detached.
    pub(crate) volumes: usize,
}
