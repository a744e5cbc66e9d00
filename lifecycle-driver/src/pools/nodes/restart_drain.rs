//! Drains the Node of a machine that a repair or a rolling restart is about to power off.

use std::collections::BTreeSet;

use lifecycle_core::Millis;
use sdk_transport::Error;

use super::workers::{Worker, Workers};
use super::{drain_deadline_ms, forces_drain_after_timeout};
use crate::kubernetes::core_v1::Pod;
use crate::kubernetes::drain::{self, PodRules};
use crate::plan::render::join_names_truncated;
use crate::pools::desired_state::DesiredState;
use crate::pools::snapshot::Snapshot;

const MAX_LISTED_PODS: usize = 5;

/// The UIDs of the pods that a Node had when it was cordoned. Pods that arrive later tolerate the cordon.
pub(crate) type InitialPods = BTreeSet<String>;

/// The reason why a drain has not finished.
pub(crate) struct DrainWait {
    pub(crate) reason: String,
    /// What a user can do about it.
    pub(crate) hint: &'static str,
    pub(crate) is_late: bool,
    /// Whether an eviction was rejected.
    pub(crate) is_blocked: bool,
}

pub(crate) async fn load_drain_rules(
    snapshot: &Snapshot,
    workers: &Workers,
    system_id: &str,
) -> Result<PodRules, Error> {
    let worker = snapshot.cluster.find_worker(system_id);
    PodRules::load(&workers.api, worker.map_or(&[], |it| &it.drain_rules)).await
}

/// The Node of one member, with its current pods.
pub(crate) struct RestartDrain<'a> {
    workers: &'a Workers,
    /// Its pods are those that must leave.
    worker: Worker,
    staying: Vec<Pod>,
    is_forced: bool,
    deadline_ms: Millis,
    now_ms: Millis,
}

impl<'a> RestartDrain<'a> {
    /// Reads the pods of a member's Node, if it has one. Sets `initial_pods` if they are absent.
    pub(crate) async fn read(
        snapshot: &'a Snapshot,
        desired: &DesiredState,
        system_id: &str,
        initial_pods: &mut Option<InitialPods>,
    ) -> Result<Option<Self>, Error> {
        let (Some(workers), Some(owner)) = (&snapshot.workers, snapshot.owners.get(system_id))
        else {
            return Ok(None);
        };
        let Some(worker) = workers.by_machine.get(system_id) else {
            return Ok(None);
        };
        let is_forced = forces_drain_after_timeout(desired.document.as_ref(), owner);
        let pods = workers.api.list_pods_on_node(&worker.node).await?;
        let rules = load_drain_rules(snapshot, workers, system_id).await?;
        let uids = || pods.iter().map(|pod| pod.metadata.uid.clone()).collect();
        let initial_pods = initial_pods.get_or_insert_with(uids);
        let (pods, staying) = pods.into_iter().partition(|pod: &Pod| {
            rules.blocks_drain(pod, !is_forced, snapshot.at_ms)
                && initial_pods.contains(&pod.metadata.uid)
        });
        let pool = owner.pool.as_deref().and_then(|it| desired.spec.pool(it));
        Ok(Some(Self {
            workers,
            worker: Worker {
                id: worker.id.clone(),
                node: worker.node.clone(),
                cordon: worker.cordon,
                is_leaving: true,
                pods,
                rules,
                volumes: 0,
            },
            staying,
            is_forced,
            deadline_ms: drain_deadline_ms(pool.map(|it| it.drain_deadline_s)),
            now_ms: snapshot.at_ms,
        }))
    }

    pub(crate) const fn has_pods_to_evict(&self) -> bool {
        !self.worker.pods.is_empty()
    }

    /// Evicts the next pods of a drain that began at `since_ms`. Returns `None` once the Node is drained.
    pub(crate) async fn advance(&self, since_ms: Millis) -> Result<Option<DrainWait>, Error> {
        let (workers, worker) = (self.workers, &self.worker);
        let is_overdue = self.now_ms.saturating_sub(since_ms) >= self.deadline_ms;
        if !self.has_pods_to_evict() {
            // A volume that stays attached does not cancel the restart.
            let volumes = match is_overdue {
                true => 0,
                false => {
                    drain::count_volumes_to_detach(&workers.api, &worker.node, &self.staying)
                        .await?
                }
            };
            return Ok((volumes > 0).then(|| DrainWait {
                reason: drain::describe_attached_volumes(volumes),
                hint: "",
                is_late: false,
                is_blocked: false,
            }));
        }
        let blocker = workers
            .evict_pods(worker, is_overdue && self.is_forced)
            .await?;
        let is_blocked = blocker.is_some();
        let (reason, hint) = match blocker {
            Some(blocker) if blocker.is_disruption_budget() => (
                blocker.describe(),
                "make room for the pods on other nodes, or relax their PodDisruptionBudget",
            ),
            Some(blocker) => (
                blocker.describe(),
                "remove the cause, or move these pods yourself",
            ),
            None => {
                let names = Vec::from_iter(worker.pods.iter().map(|it| it.metadata.full_name()));
                let names = join_names_truncated(&names, MAX_LISTED_PODS);
                (
                    format!("waiting for {names} to terminate"),
                    "check the finalizers and the termination grace period of these pods",
                )
            }
        };
        Ok(Some(DrainWait {
            reason,
            hint,
            is_late: is_overdue && !self.is_forced,
            is_blocked,
        }))
    }
}
