//! Examples of single decisions. The search shows that nothing unsafe happens; these show that the right thing does.

mod escalation;
mod fencing;
mod incidents;
mod leases;
mod limits;
mod power;
mod replacement;
mod requests;
mod rolling_restarts;
mod without_nodes;

use lifecycle_core::repair::{
    Action, ActionReport, Attempt, Fence, Machine, MachineDecision, Outcome, Phase, Pool, Shutdown,
    Step, Trigger, decide,
};
use lifecycle_core::spec::Repair;
use lifecycle_core::{Millis, Power};

use crate::{DAY_MS, DRAIN_DEADLINE_MS, MINUTE_MS};

const NOW_MS: Millis = 2 * DAY_MS;
const HOUR_MS: Millis = 60 * MINUTE_MS;

const DRAIN: Action = Action::TakeOutOfService { drain: true };
const RETURN: Action = Action::ReturnToService {
    remove_label: false,
};

type Edit = fn(Case) -> Case;

/// A pool of ten machines, as the controller `first` sees it. The examples are about its first machine.
#[derive(Clone)]
struct Case(Pool);

impl Case {
    /// The policy restarts after 5 minutes, power-cycles after 20 minutes, and replaces after an hour.
    fn healthy() -> Self {
        let healthy = |index| Machine {
            system_id: format!("m{index}"),
            power: Power::On,
            has_readiness_check: true,
            is_node_ready: true,
            is_schedulable: true,
            can_shut_down: true,
            drain_deadline_ms: DRAIN_DEADLINE_MS,
            boot_id: Some("old".to_owned()),
            fence: Fence::Absent,
            ..Machine::default()
        };
        let mut pool = Pool {
            now_ms: NOW_MS,
            observed_ms: NOW_MS,
            controller: "first".to_owned(),
            machines: (0..10).map(healthy).collect(),
            ..Pool::default()
        };
        pool.policy.size = 10;
        pool.policy.max_parallel = 1;
        pool.policy.repair = Some(Repair::new().restart_after_s(300).power_cycle_after_s(1200));
        pool.policy.replace_after_s = Some(3600);
        Self(pool)
    }

    /// The incident is five hours old, but none of that time has counted.
    fn unhealthy() -> Self {
        Self::healthy().machine(fail)
    }

    /// A rolling restart or hardware test has drained the machine, and has been in this phase for `for_ms`.
    fn rolling(step: Step, phase: Phase, for_ms: Millis) -> Self {
        Self::healthy()
            .pool(|pool| pool.policy.service_step = Some(step))
            .requested()
            .drained()
            .in_step(step, Trigger::Service, phase, for_ms)
    }

    /// The policy's step for an unhealthy machine has been in this phase for `for_ms`.
    fn repairing(step: Step, phase: Phase, for_ms: Millis) -> Self {
        Self::unhealthy().in_step(step, Trigger::Policy, phase, for_ms)
    }

    fn pool(mut self, edit: impl FnOnce(&mut Pool)) -> Self {
        edit(&mut self.0);
        self
    }

    fn machine(self, edit: impl FnOnce(&mut Machine)) -> Self {
        self.pool(|pool| edit(&mut pool.machines[0]))
    }

    fn neighbour(self, edit: impl FnOnce(&mut Machine)) -> Self {
        self.pool(|pool| edit(&mut pool.machines[1]))
    }

    fn attempt(self, edit: impl FnOnce(&mut Attempt)) -> Self {
        self.machine(|machine| edit(machine.incident.attempt.as_mut().unwrap()))
    }

    fn in_step(self, step: Step, trigger: Trigger, phase: Phase, for_ms: Millis) -> Self {
        self.machine(|machine| {
            machine.incident.attempt = Some(attempt(step, trigger, phase, for_ms));
        })
    }

    /// Another controller holds the lease, which it renewed `age_ms` ago.
    fn leased_by_other(self, age_ms: Millis) -> Self {
        self.attempt(|attempt| {
            (attempt.holder, attempt.renewed_ms) = ("second".to_owned(), NOW_MS - age_ms);
        })
    }

    fn after(self, action: Action, outcome: Outcome) -> Self {
        let report = ActionReport {
            action,
            started_ms: NOW_MS,
            outcome,
        };
        self.machine(|machine| machine.last_action = Some(report))
    }

    /// Adds the record of a power-off that began ten minutes ago.
    fn shut_down_by(self, trigger: Trigger, edit: impl FnOnce(&mut Shutdown)) -> Self {
        let mut shutdown = Shutdown {
            step: Step::Restart,
            trigger,
            at_ms: NOW_MS - 10 * MINUTE_MS,
            boot_id: Some("old".to_owned()),
            is_accepted: false,
            is_complete: false,
            has_tried_power_on: false,
        };
        edit(&mut shutdown);
        self.machine(|machine| machine.incident.shutdown = Some(shutdown))
    }

    fn requested(self) -> Self {
        self.machine(|machine| machine.requested_ms = Some(NOW_MS - 4 * HOUR_MS))
    }

    fn drained(self) -> Self {
        self.machine(|machine| machine.is_schedulable = false)
    }

    fn off(self) -> Self {
        self.machine(|machine| machine.power = Power::Off)
    }

    fn rebooted(self) -> Self {
        self.machine(|machine| machine.boot_id = Some("new".to_owned()))
    }

    fn with_fencing(self) -> Self {
        self.pool(|pool| pool.policy.repair.as_mut().unwrap().fence = true)
    }

    fn without_policy(self) -> Self {
        self.pool(|pool| pool.policy.repair = None)
    }

    fn without_nodes(self) -> Self {
        self.pool(|pool| pool.are_nodes_unknown = true)
    }

    fn decide(&self) -> MachineDecision {
        decide(&self.0).machines.remove(0)
    }

    fn action(&self) -> Option<Action> {
        self.decide().action
    }

    fn phase(&self) -> Option<Phase> {
        self.decide().incident.attempt.map(|attempt| attempt.phase)
    }

    fn needs_write(&self) -> bool {
        self.decide().incident != self.0.machines[0].incident
    }
}

fn fail(machine: &mut Machine) {
    machine.health_failure = Some("NotReady".to_owned());
    machine.is_node_ready = false;
    machine.incident.since_ms = Some(NOW_MS - 5 * HOUR_MS);
    machine.incident.checked_ms = Some(NOW_MS);
    machine.incident.reason = "NotReady".to_owned();
}

fn attempt(step: Step, trigger: Trigger, phase: Phase, for_ms: Millis) -> Attempt {
    let mut attempt = Attempt::new(step, trigger, "first", NOW_MS - 3 * HOUR_MS);
    attempt.phase = phase;
    attempt.phase_ms = NOW_MS - for_ms;
    attempt.renewed_ms = NOW_MS;
    attempt.boot_id = Some("old".to_owned());
    attempt
}

fn failed() -> Outcome {
    Outcome::Failed("refused".to_owned())
}
