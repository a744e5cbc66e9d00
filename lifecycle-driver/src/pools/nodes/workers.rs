//! The Nodes of machines that are workers of a Kubernetes cluster, as they were seen.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::join_all;
use lifecycle_core::{Drain, DrainBy, DrainState, Millis, Node, Tri};
use sdk_transport::{Error, ErrorKind};
use serde_json::{Map, Value, json};

use crate::kubernetes::core_v1::Pod;
use crate::kubernetes::drain::{PodAction, PodRules};
use crate::kubernetes::{ApiServer, core_v1};
use crate::pools::store::annotations::{LEAVING, NODE_ANNOTATION};

/// What keeps a node from being drained, and which pods that concerns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::pools) struct HeldUp {
    /// `pdb namespace/name`, or what went wrong.
    pub(super) blocker: String,
    pub(super) pods: Vec<String>,
    /// The kubelet does not answer: nobody confirms that a pod has ended.
    pub(in crate::pools) is_silent: bool,
}

/// The Nodes of some pools' machines.
pub(in crate::pools) struct Workers {
    pub(super) api: ApiServer,
    /// By system id.
    pub(super) by_machine: BTreeMap<String, Worker>,
    /// Nodes whose machines have been given back, as the engine sees them.
    pub(super) left_over: Vec<(Node, core_v1::Node)>,
}

pub(super) struct Worker {
    /// The engine's name for it.
    pub(super) id: String,
    pub(super) node: core_v1::Node,
    /// Whether its machine is noted to go. Only then its pods were read.
    pub(super) is_leaving: bool,
    /// What has to leave before the machine goes.
    pub(super) pods: Vec<Pod>,
    pub(super) rules: PodRules,
    /// So many volumes have to be detached then.
    pub(super) volumes: usize,
}

impl HeldUp {
    /// `the disruption budget shop/web keeps shop/web-0`.
    pub(super) fn in_words(&self) -> String {
        let pods = self.pods.join(", ");
        match self.blocker.strip_prefix("pdb ") {
            Some(budget) => format!("the disruption budget {budget} keeps {pods}"),
            None => format!("{} keeps {pods}", self.blocker),
        }
    }
}

impl core_v1::Node {
    /// Cordoned by this program or another of its kind, not by a person.
    pub(super) fn is_cordoned_here(&self) -> bool {
        self.spec.unschedulable && self.metadata.annotations.contains_key(LEAVING)
    }

    /// Whose it is, and whether it takes pods, as far as that has to change.
    pub(super) fn change(&self, owner: &str, leaves: bool, now: Millis) -> Option<Value> {
        let (mut annotations, mut spec) = (Map::new(), Map::new());
        if self
            .metadata
            .annotations
            .get(NODE_ANNOTATION)
            .map(|it| &**it)
            != Some(owner)
        {
            annotations.insert(NODE_ANNOTATION.to_owned(), owner.into());
        }
        if leaves && !self.spec.unschedulable {
            annotations.insert(LEAVING.to_owned(), now.to_string().into());
            spec.insert("unschedulable".to_owned(), true.into());
        } else if !leaves && self.is_cordoned_here() {
            annotations.insert(LEAVING.to_owned(), Value::Null);
            spec.insert("unschedulable".to_owned(), Value::Null);
        }
        if annotations.is_empty() {
            return None;
        }
        Some(json!({"metadata": {"annotations": annotations}, "spec": spec}))
    }
}

impl Workers {
    /// Leaves out pods that have come to a node after it was cordoned: those tolerate that, and would come again and again. `draining` has the uids of the
    /// pods that each node had first.
    pub(super) fn forget_newcomers(&mut self, draining: &mut BTreeMap<String, BTreeSet<String>>) {
        for (system_id, worker) in &mut self.by_machine {
            if !(worker.node.is_cordoned_here() && worker.is_leaving) {
                draining.remove(system_id);
                continue;
            }
            let uids = worker.pods.iter().map(|pod| pod.metadata.uid.clone());
            let first = draining
                .entry(system_id.clone())
                .or_insert_with(|| uids.collect());
            worker.pods.retain(|pod| first.contains(&pod.metadata.uid));
        }
    }

    /// Why Kubernetes does not count on a deployed machine yet, or any more.
    pub(in crate::pools) fn why_not_ready(&self, system_id: &str) -> Option<String> {
        let Some(worker) = self.by_machine.get(system_id) else {
            return Some("Kubernetes has no node for it".to_owned());
        };
        if worker.node.is_ready().is_true() {
            return None;
        }
        let name = &worker.node.metadata.name;
        Some(match worker.node.ready() {
            Some(ready) if !ready.message.is_empty() => {
                format!("the node {name} is not Ready: {}", ready.message)
            }
            _ => format!("the node {name} is not Ready"),
        })
    }

    pub(in crate::pools) fn has(&self, system_id: &str) -> bool {
        self.by_machine.contains_key(system_id)
    }

    /// Whether a person took the node out of service.
    pub(in crate::pools) fn is_cordoned(&self, system_id: &str) -> bool {
        let worker = self.by_machine.get(system_id);
        worker.is_some_and(|it| it.node.spec.unschedulable && !it.node.is_cordoned_here())
    }

    /// How far a machine is drained that is to go since then.
    pub(in crate::pools) fn drain(
        &self,
        system_id: &str,
        since: Millis,
        held_up: Option<&HeldUp>,
    ) -> Drain {
        let worker = self.by_machine.get(system_id);
        let pods = worker.map_or(0, |it| it.pods.len());
        // Before it is cordoned, the next pod may come at any time.
        let is_empty =
            worker.is_none_or(|it| it.node.spec.unschedulable && pods == 0 && it.volumes == 0);
        let drain = Drain {
            by: DrainBy::Engine,
            started_ms: Some(since),
            pods_left: u32::try_from(pods).unwrap_or(u32::MAX),
            ..Drain::default()
        };
        match held_up {
            _ if is_empty => Drain {
                state: DrainState::Done,
                ..drain
            },
            Some(held_up) => Drain {
                state: DrainState::Blocked,
                blocker: Some(held_up.blocker.clone()),
                pods: held_up.pods.clone(),
                ..drain
            },
            None => drain,
        }
    }

    /// Nodes without a machine of these pools, which the engine has deleted once nothing can run there.
    pub(in crate::pools) fn left_over(&self) -> impl Iterator<Item = Node> {
        self.left_over.iter().map(|(shown, _)| shown.clone())
    }

    pub(super) fn find(&self, id: &str) -> Option<&core_v1::Node> {
        let left_over = self.left_over.iter().map(|(shown, node)| (&shown.id, node));
        let workers = self.by_machine.values().map(|it| (&it.id, &it.node));
        let mut all = workers.chain(left_over);
        all.find(|(its, _)| *its == id).map(|(_, node)| node)
    }

    /// What Kubernetes calls a node of the engine.
    pub(in crate::pools) fn name(&self, id: &str) -> Option<&str> {
        self.find(id).map(|node| &*node.metadata.name)
    }

    /// Deletes the Node of a machine that was given back.
    pub(in crate::pools) async fn delete(&self, id: &str) -> Result<(), Error> {
        match self.find(id) {
            Some(node) => self.api.delete_node(node).await,
            None => Ok(()),
        }
    }

    /// Evicts what has to leave a node, or deletes it; what keeps some of it there.
    pub(super) async fn empty(
        &self,
        worker: &Worker,
        is_forced: bool,
    ) -> Result<Option<HeldUp>, Error> {
        let next = worker.rules.next_batch(&worker.pods).into_iter();
        let outcomes = next.map(|(pod, fate)| async move {
            let outcome = match fate {
                _ if is_forced => self.api.delete_pod(pod).await,
                PodAction::WaitCompleted(why) => {
                    let message = format!("{why}, which lets it run to its end,");
                    Err(Error::new(ErrorKind::StateConflict, message))
                }
                _ => self.api.evict(pod).await,
            };
            (pod, outcome)
        });
        let mut held_up: Option<HeldUp> = None;
        for (pod, outcome) in join_all(outcomes).await {
            let Err(error) = outcome else { continue };
            if error.kind() == ErrorKind::Unauthorized {
                return Err(error);
            }
            let blocker = match core_v1::blocking_budget(&error) {
                Some(name) => format!("pdb {}/{name}", pod.metadata.namespace),
                None => error.message().to_owned(),
            };
            let first = held_up.get_or_insert_with(|| HeldUp {
                blocker: blocker.clone(),
                pods: Vec::new(),
                is_silent: worker.node.is_ready() == Tri::Unknown,
            });
            if first.blocker == blocker {
                first.pods.push(pod.metadata.full_name());
            }
        }
        Ok(held_up)
    }
}
