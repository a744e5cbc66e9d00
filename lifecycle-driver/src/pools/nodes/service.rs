//! Nodes of servers that are out of service for a while.

use std::collections::BTreeSet;

use lifecycle_core::{Millis, ms_of};
use sdk_transport::Error;
use serde_json::{Map, Value, json};

use super::{Worker, Workers, forces};
use crate::kubernetes::core_v1::Pod;
use crate::kubernetes::drain::{self, PodRules};
use crate::pools::desired::PoolsGoal;
use crate::pools::snapshot::Seen;

/// What keeps a server in service.
pub(in crate::pools) struct Staying {
    pub(in crate::pools) why: String,
    /// Whether the time to leave is over.
    pub(in crate::pools) is_late: bool,
}

impl Workers {
    /// The disruption budgets that let no pod go now.
    pub(in crate::pools) async fn strict_budgets(&self) -> Result<Vec<String>, Error> {
        self.api.list_blocking_budgets().await
    }

    /// What Kubernetes knows the last start of a machine by.
    pub(in crate::pools) fn boot_id(&self, system_id: &str) -> Option<String> {
        let worker = self.by_machine.get(system_id)?;
        let boot_id = &worker.node.status.node_info.boot_id;
        Some(boot_id.clone()).filter(|it| !it.is_empty())
    }

    /// Cordons a node and notes that under `key`, or ends that. One that a person has cordoned stays so.
    pub(in crate::pools) async fn set_out(
        &self,
        system_id: &str,
        key: &str,
        is_out: bool,
    ) -> Result<(), Error> {
        let Some(Worker { node, .. }) = self.by_machine.get(system_id) else {
            return Ok(());
        };
        let is_noted = node.metadata.annotations.contains_key(key);
        let is_as_asked = if is_out {
            node.spec.unschedulable
        } else {
            !is_noted
        };
        if is_as_asked {
            return Ok(());
        }
        let value = |value: Value| if is_out { value } else { Value::Null };
        let annotations = Map::from_iter([(key.to_owned(), value("".into()))]);
        let change = json!({
            "metadata": {"annotations": annotations},
            "spec": {"unschedulable": value(true.into())},
        });
        self.api.patch_node(node, &change).await
    }
}

impl Seen {
    /// What Cluster API's rules say of the pods on a machine; they have to be read before.
    pub(super) async fn rules_for(
        &self,
        workers: &Workers,
        system_id: &str,
    ) -> Result<PodRules, Error> {
        let worker = self.cluster.worker(system_id);
        PodRules::load(&workers.api, worker.map_or(&[], |it| &it.drain_rules)).await
    }

    /// Has the pods leave a server that is out of service since then, and says what stays. `found` has the uids of the pods that were there first: those that
    /// come to a cordoned node are not waited for.
    pub(in crate::pools) async fn what_stays(
        &self,
        goal: &PoolsGoal,
        system_id: &str,
        since_ms: Millis,
        found: &mut Option<BTreeSet<String>>,
    ) -> Result<Option<Staying>, Error> {
        let Some(workers) = &self.workers else {
            return Ok(None);
        };
        let (Some(worker), Some(owner)) = (
            workers.by_machine.get(system_id),
            self.owners.get(system_id),
        ) else {
            return Ok(None);
        };
        let is_forced = forces(goal.document.as_ref(), owner);
        let pods = workers.api.list_pods_on(&worker.node).await?;
        let rules = self.rules_for(workers, system_id).await?;
        let uids = || pods.iter().map(|pod| pod.metadata.uid.clone()).collect();
        let found = found.get_or_insert_with(uids);
        let leaves = |pod: &Pod| {
            rules.blocks_drain(pod, !is_forced, self.at_ms) && found.contains(&pod.metadata.uid)
        };
        let (pods, staying): (Vec<Pod>, Vec<Pod>) = pods.into_iter().partition(leaves);
        let pool = owner.pool.as_deref().and_then(|pool| goal.spec.pool(pool));
        let deadline_ms = pool.map_or(0, |pool| ms_of(pool.drain_deadline_s));
        let is_over = self.at_ms.saturating_sub(since_ms) >= deadline_ms;
        let count = pods.len();
        if count == 0 {
            // A volume that does not come off is no reason to keep a server in service.
            let volumes = match is_over {
                true => 0,
                false => {
                    drain::count_volumes_to_detach(&workers.api, &worker.node, &staying).await?
                }
            };
            return Ok((volumes > 0).then(|| Staying {
                why: drain::describe_attached_volumes(volumes),
                is_late: false,
            }));
        }
        let worker = Worker {
            id: worker.id.clone(),
            node: worker.node.clone(),
            is_leaving: true,
            pods,
            rules,
            volumes: 0,
        };
        let held_up = workers.empty(&worker, is_over && is_forced).await?;
        Ok(Some(Staying {
            why: match held_up {
                Some(held_up) => held_up.in_words(),
                None if count == 1 => "a pod is still leaving".to_owned(),
                None => format!("{count} pods are still leaving"),
            },
            is_late: is_over && !is_forced,
        }))
    }
}
