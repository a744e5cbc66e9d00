//! The pods that must leave a Node before a restart or test.

use std::collections::BTreeSet;

use lifecycle_core::Millis;
use sdk_transport::Error;

use super::workers::{Worker, Workers};
use super::{drain_deadline_ms, forces_drain_after_timeout};
use crate::kubernetes::core_v1::Pod;
use crate::kubernetes::drain::PodRules;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::observe::snapshot::Snapshot;

/// The UIDs of the pods that a Node had when it was cordoned. Pods that arrive later tolerate the cordon.
pub(crate) type InitialPods = BTreeSet<String>;

pub(crate) async fn load_drain_rules(
    snapshot: &Snapshot,
    workers: &Workers,
    system_id: &str,
) -> Result<PodRules, Error> {
    let worker = snapshot.cluster.find_worker(system_id);
    PodRules::load(
        &workers.api,
        worker.map_or(&[], |worker| &worker.drain_rules),
    )
    .await
}

/// The Node of one member, with its current pods.
pub(crate) struct RestartDrain<'a> {
    pub(crate) workers: &'a Workers,
    /// Its pods are those that must leave.
    pub(crate) worker: Worker,
    pub(crate) staying: Vec<Pod>,
    pub(crate) is_forced: bool,
    pub(crate) deadline_ms: Millis,
    pub(crate) now_ms: Millis,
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

        let pool = owner
            .pool
            .as_deref()
            .and_then(|name| desired.spec.pool(name));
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
            deadline_ms: drain_deadline_ms(pool.map(|pool| pool.drain_deadline_s)),
            now_ms: snapshot.at_ms,
        }))
    }

    pub(crate) const fn has_pods_to_evict(&self) -> bool {
        !self.worker.pods.is_empty()
    }
}
