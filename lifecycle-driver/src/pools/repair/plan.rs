//! The decisions of the repair state machine in one tick, together with the observation that led to them.

use std::collections::BTreeMap;

use lifecycle_core::repair::{self, Blocker, Incident, MachineDecision, Phase};
use lifecycle_core::{Millis, Power};

/// The input of the state machine for each set of machines that shares a limit: a pool, or all pools in a rolling
/// restart.
pub(crate) type RepairInputs = BTreeMap<String, repair::Pool>;

#[derive(Default)]
pub(crate) struct RepairPlan {
    pub(crate) inputs: RepairInputs,
    pub(crate) machines: Vec<MachinePlan>,
    /// The system IDs of the unhealthy machines in each pool that exceeds `max_unhealthy`.
    pub(crate) too_many_unhealthy: BTreeMap<String, Vec<String>>,
    /// Present if the plan was made while Kubernetes could not be read.
    pub(crate) outage: Option<OutOfService>,
}

/// The hostnames of the machines that an operation could not return to service.
#[derive(Default)]
pub(crate) struct OutOfService {
    pub(crate) off: Vec<String>,
    pub(crate) cordoned: Vec<String>,
}

impl RepairPlan {
    pub(crate) fn machine(&self, system_id: &str) -> Option<&MachinePlan> {
        self.machines
            .iter()
            .find(|it| it.input.system_id == system_id)
    }

    /// Whether a step begins, ends or changes its phase in this tick, so that the engine's view is out of date.
    pub(crate) fn is_step_changing(&self, system_id: &str) -> bool {
        let phase = |incident: &Incident| incident.attempt.clone().map(|it| (it.step, it.phase));
        let plan = self.machine(system_id);
        plan.is_some_and(|plan| phase(&plan.input.incident) != phase(&plan.decision.incident))
    }

    /// Whether a step ends in this tick and leaves its machine unhealthy. The engine can act on it only in the next tick.
    pub(crate) fn ends_step_of_unhealthy_machine(&self) -> bool {
        self.machines.iter().any(
            |MachinePlan {
                 input, decision, ..
             }| {
                input.health_failure.is_some()
                    && input.incident.attempt.is_some()
                    && decision.incident.attempt.is_none()
            },
        )
    }

    /// Returns the system IDs of the machines whose repair annotation changes in this tick or soon.
    pub(crate) fn changing_machines(&self) -> impl Iterator<Item = &String> {
        let plans = self.machines.iter();
        let plans = plans.filter(|it| it.has_incident_changed() || it.decision.is_pending);
        plans.map(|it| &it.input.system_id)
    }

    /// Returns when the next maintenance window opens, if a restart is waiting for it.
    pub(crate) fn awaited_window_ms(&self) -> Option<Millis> {
        self.machines
            .iter()
            .find_map(|plan| match plan.decision.blocker {
                Some(Blocker::OutsideWindow(at_ms)) => at_ms,
                _ => None,
            })
    }

    /// Whether a one-shot run must continue.
    pub(crate) fn is_pending(&self) -> bool {
        self.machines.iter().any(|plan| plan.decision.is_pending)
    }

    /// Whether a step is in progress, as opposed to being due later.
    pub(crate) fn is_step_in_progress(&self) -> bool {
        self.machines.iter().any(|MachinePlan { decision, .. }| {
            let attempt = decision.incident.attempt.as_ref();
            let has_attempt = attempt.is_some_and(|it| it.phase != Phase::Leaving);
            decision.is_pending
                && (has_attempt || decision.action.is_some() || decision.next.is_none())
        })
    }

    /// Describes the machines that cannot progress without intervention.
    pub(crate) fn waiting_reasons(&self) -> impl Iterator<Item = String> {
        self.machines
            .iter()
            .filter_map(|plan| match &plan.decision.blocker {
                _ if plan.decision.state == repair::State::Stuck => Some(format!(
                    "{} was replaced but is not yet released and marked Broken",
                    plan.hostname
                )),
                None
                | Some(
                    Blocker::NoPolicy
                    | Blocker::OtherController
                    | Blocker::OutsideWindow(_)
                    | Blocker::MaxParallel { .. },
                ) => None,
                Some(blocker) => Some(format!("cannot repair {}: {blocker}", plan.hostname)),
            })
    }
}

/// The state machine's input and output for one machine.
#[derive(Clone)]
pub(crate) struct MachinePlan {
    pub(crate) hostname: String,
    pub(crate) pool: String,
    /// The key of its input in [`RepairInputs`].
    pub(crate) scope: String,
    pub(crate) input: repair::Machine,
    pub(crate) decision: MachineDecision,
}

impl MachinePlan {
    pub(crate) fn has_incident_changed(&self) -> bool {
        self.decision.incident != self.input.incident
    }

    /// The reason why the machine needs a repair.
    pub(crate) fn reason(&self) -> String {
        let incident = &self.decision.incident;
        let stored = Some(&incident.reason).filter(|it| !it.is_empty());
        let observed = self.input.health_failure.as_ref();
        // The repair's own power-off is not the fault.
        let is_off_by_repair = incident.shutdown.is_some() && self.input.power == Power::Off;
        let reason = match is_off_by_repair {
            true => stored.or(observed),
            false => observed.or(stored),
        };
        match (self.input.label, reason) {
            (repair::Label::Replace, _) => "replacement requested by a node label".to_owned(),
            (repair::Label::Restart, _) => "restart requested by a node label".to_owned(),
            (_, Some(reason)) => reason.clone(),
            (_, None) => "repair requested".to_owned(),
        }
    }
}
