//! Describes one member to the engine.

use lifecycle_core::{Drain, DrainBy, DrainState, Millis, Node, Owner, Tri};
use maas_client::NodeStatus;

use super::drains::has_workloads;
use super::history::{History, Horizon};
use super::skipped_machines::has_pending_step;
use super::successors::may_still_be_starting;
use crate::inventory::{convert_machine_status, machine_from_maas};
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::hooks::Hook;
use crate::pools::observe::nodes::ambiguity::find_ambiguity;
use crate::pools::observe::ready_checks::AWAITS_HOOK;
use crate::pools::observe::revision::effective_revision;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::unready::Unready;
use crate::pools::store::lease::is_lease_alive;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{is_rejoining, is_running, power_on_obstacle};

pub(crate) struct NodeInput<'a> {
    pub(crate) desired: &'a DesiredState,
    pub(crate) snapshot: &'a Snapshot,
    pub(crate) history: History<'a>,
    pub(crate) horizon: Horizon<'a>,
    pub(crate) machine: &'a Member,
    /// Whether the caller has a `before_release` hook.
    pub(crate) has_release_hook: bool,
    pub(crate) is_unusable_successor: bool,
}

impl NodeInput<'_> {
    /// Returns `None` if the machine's allocation was interrupted before it got a pool.
    pub(crate) fn to_node(&self, owner: &Owner) -> Option<Node> {
        let Self {
            desired,
            snapshot,
            machine,
            ..
        } = *self;
        let observed = machine_from_maas(machine);
        let has_node = snapshot
            .workers
            .as_ref()
            .is_some_and(|workers| workers.has_node(&machine.system_id));

        let mut node = Node::new(&snapshot.name, owner.pool.as_ref()?, owner.node.as_ref()?);
        node.system_id = Some(machine.system_id.clone());
        node.revision = effective_revision(machine, desired).map(str::to_owned);
        node.joined_ms = machine.joined.at_ms();
        node.zone = Some(observed.zone);
        // Without Kubernetes, a released machine leaves no Node to delete.
        node.object = !observed.status.is_returning() || has_node;

        node.must_go = self.reason_to_replace();
        node.failed = self.reason_for_failed_creation();
        node.must_stay = self.reason_to_keep();
        node.out_of_service = self.reason_for_absence().map(str::to_owned);
        self.add_readiness(&mut node);
        self.add_facts(&mut node, owner);
        self.add_drain(&mut node);
        Some(node)
    }

    fn is_new(&self) -> bool {
        self.machine.joined.at_ms().is_none()
    }

    fn unready(&self) -> Option<&Unready> {
        self.snapshot.unready.get(&self.machine.system_id)
    }

    /// A machine whose Node is uncertain may be ready, so its deadlines do not apply.
    fn unready_with_deadline(&self) -> Option<&Unready> {
        match find_ambiguity(self.snapshot, &self.machine.system_id) {
            Some(_) => None,
            None => self.unready(),
        }
    }

    fn reason_to_replace(&self) -> Option<String> {
        let machine = self.machine;
        if machine.removed.is_set() {
            Some(machine.removal_reason())
        } else if machine.repair.leaving_step().is_some() {
            Some(machine.repair.reason.clone())
        } else {
            self.unready_with_deadline()
                .filter(|unready| unready.must_be_replaced())
                .map(Unready::describe)
        }
    }

    fn reason_for_failed_creation(&self) -> Option<String> {
        if !self.is_new() {
            None
        } else if self
            .history
            .candidates
            .has_given_up_deploying(&self.machine.system_id)
        {
            Some("MAAS refuses to deploy it".to_owned())
        } else {
            self.unready_with_deadline()
                .filter(|unready| unready.is_overdue(self.snapshot.at_ms))
                .map(Unready::describe)
        }
    }

    fn reason_to_keep(&self) -> Option<String> {
        let id = &self.machine.system_id;
        if let Some(ambiguity) = find_ambiguity(self.snapshot, id) {
            Some(ambiguity.state())
        } else if self.is_new() && self.machine.is_out_of_service() {
            // The engine respects the tag only after a node has joined.
            Some("tagged for maintenance in MAAS".to_owned())
        } else {
            None
        }
    }

    fn reason_for_absence(&self) -> Option<&'static str> {
        let machine = self.machine;
        let now_ms = self.snapshot.at_ms;
        if matches!(self.horizon, Horizon::Preview) && has_pending_step(machine, now_ms) {
            None
        } else if machine.repair.is_out_of_service() {
            Some("being repaired")
        } else {
            machine
                .is_being_serviced()
                .then(|| service_reason(machine, now_ms))
        }
    }

    /// Whether `before_release` may have run for a machine whose lock now prevents both its release and its return.
    fn is_locked_out_of_service(&self) -> bool {
        let machine = self.machine;
        machine.locked
            && self.has_release_hook
            && (machine.leaving.is_set() || machine.has_cancelled_release)
    }

    fn add_readiness(&self, node: &mut Node) {
        let machine = self.machine;
        let unready = self.unready();
        let is_healthy = is_running(machine) && unready.is_none();

        // A new machine's deadline starts at its deployment, because no controller may have run since its allocation.
        // A ready machine has no deadline. It needs its final age, by which a plan selects the machines to remove.
        let since = if self.is_new() && !is_healthy {
            machine.started
        } else {
            machine.created
        };
        node.created_ms = since.at_ms().unwrap_or(self.snapshot.at_ms);

        node.rejoining = is_healthy && self.snapshot.has_ready_results && is_rejoining(machine);
        node.ready = Tri::from(is_healthy && !node.rejoining && !self.is_locked_out_of_service());
        node.unready = self.reason_to_wait(node);
        let changed_ms = unready.map(|unready| unready.since_ms).or(node.joined_ms);
        node.ready_since_ms = Some(changed_ms.unwrap_or(node.created_ms));
    }

    /// Returns why the machine is not ready, if the deadline is the driver's and not the engine's.
    fn reason_to_wait(&self, node: &Node) -> Option<String> {
        let machine = self.machine;
        let is_off = machine.status == NodeStatus::Deployed && !is_running(machine);
        let has_address_conflict = self.history.address_conflicts.contains(&machine.system_id);
        let obstacle = power_on_obstacle(machine)
            .or(has_address_conflict.then_some("its IP address is in use elsewhere"));

        Some(if let Some(unready) = self.unready() {
            unready.reason.clone()
        } else if convert_machine_status(machine.status).is_allocated() {
            "its deployment has not begun".to_owned()
        } else if machine.has_failed_repair_tests() {
            "it has failed its hardware tests".to_owned()
        } else if self.is_locked_out_of_service() {
            "it was locked after its release had begun".to_owned()
        } else if node.rejoining {
            AWAITS_HOOK.to_owned()
        } else if is_off && let Some(obstacle) = obstacle {
            format!("it is off, and {obstacle}")
        } else if is_off && !self.is_new() && self.desired.repairs_powered_off_machines(&node.pool)
        {
            "it is off".to_owned()
        } else {
            return None;
        })
    }

    fn add_facts(&self, node: &mut Node, owner: &Owner) {
        let Self {
            desired,
            snapshot,
            machine,
            ..
        } = *self;
        let id = &machine.system_id;
        let facts = &mut node.facts;
        facts.release_held = node.must_stay.is_some();
        facts.failed_tests = machine.has_failed_repair_tests();
        facts.has_workloads = has_workloads(desired, snapshot, machine, owner);
        facts.is_empty = !facts.has_workloads;
        facts.can_boot = Tri::from(power_on_obstacle(machine).is_none());
        // A removal is an explicit request, which overrides a cordon.
        facts.cordoned_by_operator = snapshot.is_cordoned_by_user(id) && !machine.removed.is_set();
        let is_expected_to_start = || {
            matches!(self.horizon, Horizon::Preview)
                && may_still_be_starting(desired, snapshot, machine)
        };
        facts.unusable = self.is_unusable_successor && !is_expected_to_start();

        let Horizon::Tick(repairs) = self.horizon else {
            return;
        };
        let hooks = self.history.hooks;
        // No machine returns to a pool that is being deleted.
        let may_return =
            !desired.purpose.is_deletion() && desired.templates.contains_key(&node.pool);
        facts.claimed = desired.purpose.applies_document()
            && machine.status == NodeStatus::Deployed
            && machine.has_service_claim();
        facts.changing = repairs.is_step_changing(id);
        facts.hook_running = hooks.is_running(Hook::AfterDeploy, id);
        facts.hook_due = node.rejoining && may_return && !hooks.has_failed(Hook::AfterDeploy, id);
    }

    fn add_drain(&self, node: &mut Node) {
        if node.must_stay.is_some() {
            return;
        }

        // The engine follows only the drains of nodes that have joined, and MAAS cannot cancel that of a locked machine.
        let machine = self.machine;
        let id = &self.machine.system_id;
        let can_be_drained = !self.is_new() && !machine.locked;
        node.cordoned = node.facts.cordoned_by_operator;
        if can_be_drained && let Some(since_ms) = machine.drain_started_ms() {
            node.cordoned = true;
            node.drain = match &self.snapshot.workers {
                Some(workers) => {
                    workers.drain_status(id, since_ms, self.history.blocked_drains.get(id))
                }
                None => {
                    let mut drain = Drain::default();
                    drain.by = DrainBy::Engine;
                    drain.state = DrainState::Done;
                    drain.started_ms = Some(since_ms);
                    drain
                }
            };
        }
    }
}

fn service_reason(machine: &Member, now_ms: Millis) -> &'static str {
    match machine.job.as_ref() {
        Some(job) if !is_lease_alive(&job.holder, job.renewed_ms, now_ms) => {
            "being restarted or tested by a `service` run that has stopped and must be repeated"
        }
        _ => "being restarted or tested",
    }
}
