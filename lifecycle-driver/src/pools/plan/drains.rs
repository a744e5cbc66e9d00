//! Which Nodes the engine's actions leave draining, and which stay in service.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Action, Millis, Owner, Verb, World};

use crate::pools::context::desired_state::DesiredState;
use crate::pools::observe::nodes::{drain_deadline_ms, forces_drain_after_timeout};
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{RELEASE_STATUSES, is_released};

/// What happens to the members' Nodes in one tick, by system ID. The Nodes of released machines are in neither set.
#[derive(Default)]
pub(crate) struct NodePlan {
    /// The Nodes whose drain continues.
    pub(crate) draining: BTreeSet<String>,
    /// The Nodes that must not have the cordon of a release.
    pub(crate) staying: BTreeSet<String>,
}

impl NodePlan {
    pub(crate) fn new(
        snapshot: &Snapshot,
        world: &World,
        actions: &[Action],
        is_paused: bool,
    ) -> Self {
        let mut plan = Self::default();
        let Some(workers) = &snapshot.workers else {
            return plan;
        };
        let nodes: BTreeMap<_, _> = world
            .observed
            .nodes
            .iter()
            .map(|node| (&node.id, node))
            .collect();
        let verbs: BTreeMap<_, _> = actions
            .iter()
            .filter_map(|action| Some((action.node()?, &action.verb)))
            .collect();

        for (machine, owner) in snapshot
            .members()
            .filter(|(member, _)| !is_released(member) && workers.has_node(&member.system_id))
        {
            let Some(node) = &owner.node else { continue };
            // The engine does not check the drain of a node that a repair or restart holds, or whose pool is out of scope.
            let is_checked = nodes.get(node).is_some_and(|observed| {
                observed.out_of_service.is_none() || RELEASE_STATUSES.contains(&machine.status)
            });
            let is_held = is_paused || machine.locked || machine.is_in_maintenance;

            let set = match verbs.get(&**node) {
                Some(Verb::Release { .. }) => continue,
                Some(Verb::CancelDrain { .. }) => &mut plan.staying,
                _ if is_held || !machine.leaving.is_set() => &mut plan.staying,
                Some(Verb::Drain { .. }) => &mut plan.draining,
                _ if !machine.joined.is_set() => &mut plan.staying,
                _ if is_checked => &mut plan.draining,
                _ => continue,
            };
            set.insert(machine.system_id.clone());
        }
        plan
    }

    /// Adds the machines whose drain has just been recorded in MAAS. A Node is never cordoned before that.
    pub(crate) fn add_started_drains(&mut self, system_ids: BTreeSet<String>) {
        self.draining.extend(system_ids);
    }
}

/// The deadline of a departing machine's drain.
pub(crate) struct Deadline {
    pub(crate) has_passed: bool,
    /// Whether it has passed, and the pool has `on_drain_deadline: force`.
    pub(crate) is_forced: bool,
}

impl Deadline {
    pub(crate) fn new(
        desired: &DesiredState,
        machine: &Member,
        owner: &Owner,
        now_ms: Millis,
    ) -> Self {
        let since_ms = machine.drain_started_ms();
        let pool = owner
            .pool
            .as_deref()
            .and_then(|name| desired.spec.pool(name));
        let duration_ms = drain_deadline_ms(pool.map(|pool| pool.drain_deadline_s));
        let at_ms = since_ms.unwrap_or(now_ms).saturating_add(duration_ms);
        let has_passed = since_ms.is_some() && now_ms >= at_ms;
        Self {
            has_passed,
            is_forced: has_passed && forces_drain_after_timeout(desired.document.as_ref(), owner),
        }
    }
}

/// Whether a member's Node is Ready, and may have pods that a release would stop.
pub(crate) fn has_workloads(
    desired: &DesiredState,
    snapshot: &Snapshot,
    machine: &Member,
    owner: &Owner,
) -> bool {
    let worker = snapshot
        .workers
        .as_ref()
        .and_then(|workers| workers.by_machine.get(&machine.system_id));
    worker.is_some_and(|worker| {
        let is_drained = worker.is_leaving && worker.cordon.is_some() && worker.pods.is_empty();
        let is_forced = Deadline::new(desired, machine, owner, snapshot.at_ms).is_forced;
        worker.node.is_ready().is_true() && !is_released(machine) && !is_drained && !is_forced
    })
}

/// Whether the action only confirms a drain that MAAS records already. The engine is not told of the drains of machines
/// that have not joined.
pub(crate) fn continues_drain(snapshot: &Snapshot, action: &Action) -> bool {
    matches!(action.verb, Verb::Drain { .. })
        && snapshot
            .machine_for_action(action)
            .is_some_and(|machine| machine.leaving.is_set() && !machine.joined.is_set())
}
