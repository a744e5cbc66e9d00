//! The decisions of the repair state machine in one tick, together with the observation that led to them.

use std::collections::BTreeMap;

use lifecycle_core::repair::{self, Blocker, Incident, MachineDecision, Phase};
use lifecycle_core::{Millis, Power};
use maas_client::NodeStatus;
use sdk_transport::Error;

use crate::Problem;
use crate::plan::text::format_names;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::LEFT_ALONE;
use crate::pools::observe::nodes::is_kubernetes_error;
use crate::pools::observe::repair::RepairInputs;
use crate::pools::observe::snapshot::Snapshot;
use crate::status::count;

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
    /// Runs the state machine.
    pub(crate) fn new(snapshot: &Snapshot, inputs: RepairInputs) -> Self {
        let mut plan = Self::default();
        for (scope, input) in &inputs {
            let repair::Decision {
                machines,
                too_many_unhealthy,
            } = repair::decide(input);
            if !too_many_unhealthy.is_empty() {
                plan.too_many_unhealthy
                    .insert(scope.clone(), too_many_unhealthy);
            }

            for (machine, decision) in input.machines.iter().zip(machines) {
                let owner = snapshot.owners.get(&machine.system_id);
                let found = snapshot.member_or_replaced(&machine.system_id);
                plan.machines.push(MachinePlan {
                    hostname: found
                        .map(|machine| machine.hostname.clone())
                        .unwrap_or_default(),
                    pool: owner
                        .and_then(|owner| owner.pool.as_ref())
                        .unwrap_or(scope)
                        .clone(),
                    scope: scope.clone(),
                    input: machine.clone(),
                    decision,
                });
            }
        }

        let outage = snapshot
            .are_nodes_unknown()
            .then(|| plan.find_machines_out_of_service(snapshot));
        Self {
            inputs,
            outage,
            ..plan
        }
    }

    fn find_machines_out_of_service(&self, snapshot: &Snapshot) -> OutOfService {
        let mut found = OutOfService::default();
        for plan in &self.machines {
            let incident = &plan.decision.incident;
            let has_begun_step = incident
                .attempt
                .as_ref()
                .is_some_and(|attempt| attempt.phase != Phase::Claimed);
            let is_drained = snapshot
                .machine(&plan.input.system_id)
                .is_some_and(|machine| {
                    machine.status == NodeStatus::Deployed && machine.leaving.is_set()
                });

            if plan.input.power == Power::Off && (has_begun_step || incident.shutdown.is_some()) {
                found.off.push(plan.hostname.clone());
            } else if has_begun_step || is_drained {
                found.cordoned.push(plan.hostname.clone());
            }
        }
        found
    }

    /// Returns the actions of this tick, in one line.
    pub(crate) fn summary(&self) -> String {
        let actions: Vec<String> = self
            .machines
            .iter()
            .filter_map(|plan| Some(format!("{}: {:?}", plan.hostname, plan.decision.action?)))
            .collect();
        format!("repair actions: [{}]", actions.join("; "))
    }

    /// Whether Kubernetes cannot be read, and a machine is still to be powered on.
    pub(crate) fn is_restoring_service(&self) -> bool {
        self.outage.is_some() && self.is_pending()
    }

    /// Whether an operation must continue after this error, however permanent it is.
    pub(crate) fn must_outlast(&self, error: &Error) -> bool {
        is_kubernetes_error(error) && self.is_restoring_service()
    }

    /// Names the machines that an operation leaves out of service, if it gives up while Kubernetes cannot be read.
    pub(crate) fn add_machines_out_of_service(&self, mut error: Error) -> Error {
        let Some(OutOfService { off, cordoned }) = &self.outage else {
            return error;
        };
        for (label, hostnames) in [("left powered off", off), ("may be cordoned", cordoned)] {
            if !hostnames.is_empty() {
                error = error.with_evidence(label, hostnames.join(", "));
            }
        }
        error
    }

    pub(crate) fn machine(&self, system_id: &str) -> Option<&MachinePlan> {
        self.machines
            .iter()
            .find(|plan| plan.input.system_id == system_id)
    }

    /// Whether a step begins, ends or changes its phase in this tick, so that the engine's view is out of date.
    pub(crate) fn is_step_changing(&self, system_id: &str) -> bool {
        let phase = |incident: &Incident| {
            incident
                .attempt
                .clone()
                .map(|attempt| (attempt.step, attempt.phase))
        };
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
        let plans = plans.filter(|plan| plan.has_incident_changed() || plan.decision.is_pending);
        plans.map(|plan| &plan.input.system_id)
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

    /// Whether a recovery must continue. It does not wait for the steps of a running controller.
    pub(crate) fn is_ending_own_step(&self) -> bool {
        let mut decisions = self.machines.iter().map(|plan| &plan.decision);
        decisions.any(|decision| {
            decision.is_pending && decision.blocker != Some(Blocker::OtherController)
        })
    }

    /// Whether a step is in progress, as opposed to being due later.
    pub(crate) fn is_step_in_progress(&self) -> bool {
        self.machines.iter().any(|MachinePlan { decision, .. }| {
            let attempt = decision.incident.attempt.as_ref();
            let has_attempt = attempt.is_some_and(|attempt| attempt.phase != Phase::Leaving);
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
        let stored = Some(&incident.reason).filter(|reason| !reason.is_empty());
        let observed = self.input.health_failure.as_ref();
        // The repair's own power-off is not the fault.
        let is_off_by_repair = incident.shutdown.is_some() && self.input.power == Power::Off;
        let reason = if is_off_by_repair {
            stored.or(observed)
        } else {
            observed.or(stored)
        };
        match (self.input.label, reason) {
            (repair::Label::Replace, _) => "replacement requested by a node label".to_owned(),
            (repair::Label::Restart, _) => "restart requested by a node label".to_owned(),
            (_, Some(reason)) => reason.clone(),
            (_, None) => "repair requested".to_owned(),
        }
    }
}

/// Returns how many machines the pools with a repair policy lack. A repair allocates them.
pub(crate) fn count_missing_machines(desired: &DesiredState, snapshot: &Snapshot) -> u32 {
    let pools = desired.spec.pools();
    let repaired_pools = pools.filter(|pool| desired.has_policy_for(&pool.id));
    let missing = repaired_pools.map(|pool| {
        let members = snapshot.pool_members(&pool.id);
        let staying = members.filter(|member| !member.removed.is_set());
        pool.size.saturating_sub(count(staying))
    });
    missing.sum()
}

pub(crate) fn too_many_unhealthy_warnings(repairs: &RepairPlan) -> Vec<Problem> {
    let warnings = repairs.too_many_unhealthy.iter().map(|(pool, ids)| {
        let members = || repairs.machines.iter().filter(|plan| plan.pool == *pool);
        let unhealthy = members().filter(|plan| ids.contains(&plan.input.system_id));
        let mut names: Vec<String> = unhealthy.map(|plan| plan.hostname.clone()).collect();
        names.sort_unstable();
        let count = names.len();
        let total = members().count();
        let message = format!(
            "pool \"{pool}\" has too many unhealthy machines ({count} of {total}), \
             so none is repaired"
        );
        Problem::warning(LEFT_ALONE, message)
            .with_evidence("unhealthy", format_names(&names))
            .hint("check for a shared cause such as a network outage, or raise `max_unhealthy`")
    });
    warnings.collect()
}
