//! What was seen of pools, as the world that the engine judges.

use std::collections::BTreeMap;

use lifecycle_core::{
    ClusterObs, ClusterSpec, Desired, Drain, DrainBy, DrainState, Exclusion, Millis, Node, Owner,
    Timings, Tri, World,
};
use maas_client::{Machine, NodeStatus};

use super::driver::PoolDriver;
use super::nodes::Workers;
use super::repair::BROKEN;
use super::snapshot::{Seen, is_running};
use super::state::BetweenPolls;
use super::store::annotations::{
    COMPLETE, CREATED, JOINED, LEAVING, REMOVED, RESUMED, REVISION, STARTED, moment,
};
use super::unready::Unready;
use crate::inventory::to_engine_machine;

/// So long a machine that was removed is not taken again.
pub(super) const REMOVED_FOR_MS: Millis = 7 * 86_400_000;

/// Why a machine leaves that an operator has removed from its pool.
const TAKEN_OUT: &str = "an operator has removed it";

/// Why a machine is noted to leave.
fn taken_out(notes: &BTreeMap<String, String>) -> String {
    notes
        .get(BROKEN)
        .map_or_else(|| TAKEN_OUT.to_owned(), Clone::clone)
}

/// Why a machine leaves that its host has waited for long enough.
fn not_ready(unready: &Unready) -> String {
    format!("it is not ready: {}", unready.why)
}

impl Seen {
    pub(super) fn world(
        &self,
        driver: &PoolDriver,
        spec: ClusterSpec,
        kept: &BetweenPolls,
    ) -> World {
        let mut world = World::new(self.at_ms);
        world.policy = driver.policy.clone();
        if self.workers.is_some() {
            let (timings, usual) = (&mut world.policy.timings, Timings::default());
            (timings.join, timings.drain) = (usual.join, usual.drain);
        }
        world.memory = kept.memory.clone();
        for machine in &self.machines {
            let mut shown = to_engine_machine(machine);
            shown.owner = self.owners.get(&machine.system_id).cloned();
            if shown.owner.is_some() {
                shown.excluded = self.exclusion(machine);
            }
            world.observed.machines.push(shown);
        }
        let nodes = self
            .ours()
            .filter_map(|(machine, owner)| self.node(machine, owner, kept));
        let left_over = self.workers.iter().flat_map(Workers::left_over);
        world.observed.nodes = nodes.chain(left_over).collect();
        let mut record: ClusterObs = kept.record.clone();
        // Without any machine nothing was begun, and a resource pool may have none.
        record.initialized = !self.machines.is_empty();
        record.provisioned_ms = record.provisioned_ms.or(self.moments(COMPLETE).min());
        world.observed.clusters.insert(spec.id.clone(), record);
        let spec = ClusterSpec {
            resumed_ms: self.moments(RESUMED).max(),
            ..spec
        };
        world.desired = Desired {
            clusters: vec![spec],
            ..Desired::default()
        };
        world
    }

    /// Why these pools do not take a machine again that is to leave them.
    fn exclusion(&self, machine: &Machine) -> Option<Exclusion> {
        let exclusion = |why: String, since: Millis| Exclusion {
            why,
            until_ms: since.saturating_add(REMOVED_FOR_MS),
        };
        if let Some(since) = moment(&machine.workload_annotations, REMOVED) {
            return Some(exclusion(taken_out(&machine.workload_annotations), since));
        }
        let unready = self.unready.get(&machine.system_id);
        let unready = unready.filter(|it| it.is_exchanged(self.at_ms))?;
        Some(exclusion(not_ready(unready), self.at_ms))
    }

    fn node(&self, machine: &Machine, owner: &Owner, kept: &BetweenPolls) -> Option<Node> {
        let marks = &machine.workload_annotations;
        let mut node = Node::new(&self.name, owner.pool.as_ref()?, owner.node.as_ref()?);
        let shown = to_engine_machine(machine);
        node.system_id = Some(machine.system_id.clone());
        let unready = self.unready.get(&machine.system_id);
        let given_up = unready.filter(|it| it.is_given_up(self.at_ms));
        node.must_go = if marks.contains_key(REMOVED) {
            Some(taken_out(marks))
        } else {
            given_up.map(not_ready)
        };
        node.revision = marks.get(REVISION).cloned();
        node.joined_ms = moment(marks, JOINED);
        // What has joined is replaced, not given up.
        let is_new = node.joined_ms.is_none();
        node.failed = if !is_new {
            None
        } else if kept.is_refused(&machine.system_id) {
            Some("MAAS refuses to deploy it".to_owned())
        } else {
            unready.filter(|it| it.is_late(self.at_ms)).map(not_ready)
        };
        // Between the allocation and the deployment programs can have ended: that is no time in which a new machine should have been ready.
        let since = node.joined_ms.map_or(STARTED, |_| CREATED);
        node.created_ms = moment(marks, since).unwrap_or(self.at_ms);
        node.zone = Some(shown.zone);
        let workers = self.workers.as_ref();
        let has_node = || workers.is_some_and(|it| it.has(&machine.system_id));
        // Without Kubernetes nothing of it is left to be deleted once its machine goes.
        node.object = !shown.status.is_returning() || has_node();
        node.ready = Tri::from(is_running(machine) && unready.is_none());
        // How long these may take is known here, not to the engine: an allocated machine waits for the next poll, not the other way round.
        let waits = || "its deployment has not begun".to_owned();
        let is_allocated = shown.status.is_allocated();
        let is_off = machine.status == NodeStatus::Deployed && !is_running(machine);
        let is_repaired = is_off && !is_new && kept.repairs.decides_about_power(&node.pool);
        node.unready = unready
            .map(|it| it.why.clone())
            .or_else(|| is_allocated.then(waits))
            .or_else(|| is_repaired.then(|| "it is off".to_owned()));
        let since = unready.map(|it| it.since_ms).or(node.joined_ms);
        node.ready_since_ms = Some(since.unwrap_or(node.created_ms));
        if kept.hooks.is_refused(&machine.system_id, self.at_ms) {
            node.must_stay = Some("kept for now, because before_release has failed".to_owned());
        } else if let Some(since) = moment(marks, LEAVING) {
            node.cordoned = true;
            let done = || Drain {
                by: DrainBy::Engine,
                state: DrainState::Done,
                started_ms: Some(since),
                ..Drain::default()
            };
            let held_up = kept.held_up.get(&machine.system_id);
            let drain = workers.map(|it| it.drain(&machine.system_id, since, held_up));
            node.drain = drain.unwrap_or_else(done);
        } else {
            node.cordoned = workers.is_some_and(|it| it.is_cordoned(&machine.system_id));
        }
        Some(node)
    }
}
