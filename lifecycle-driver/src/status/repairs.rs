//! The repair state of machines, as the status of a cluster or machine pools shows it.

use call_definitions::data;
use lifecycle_core::Millis;
use lifecycle_core::repair::{self, Incident, Membership, State};
use maas_client::Machine;

/// The machine's [`Incident`], as JSON.
pub(crate) const REPAIR: &str = "palette-maas.repair";

/// A machine that is unhealthy, in repair or stuck.
#[data(Eq)]
pub struct RepairStatus {
    /// The machine's hostname.
    pub name: String,
    /// The pool that the machine belongs or belonged to.
    pub pool: String,
    /// `unhealthy`, `in_repair`, or `stuck` if a replaced machine cannot be released.
    pub state: State,
    /// The reason why the machine is unhealthy or was replaced. Empty for a requested restart.
    pub reason: String,
}

/// Returns an empty incident if the annotation is missing or unreadable.
pub(crate) fn stored_incident(machine: &Machine) -> Incident {
    let text = machine.workload_annotations.get(REPAIR);
    text.and_then(|text| serde_json::from_str(text).ok())
        .unwrap_or_default()
}

/// Returns the result of the last recorded health check, for a caller that cannot run the checks itself.
pub(crate) fn recorded_health_failure(machine: &Machine) -> Option<String> {
    let incident = stored_incident(machine);
    incident.is_open().then_some(incident.reason)
}

/// Returns the state that the repair state machine gives a machine, unless it is healthy.
pub(crate) fn repair_status(
    (machine, pool): (&Machine, &str),
    membership: Membership,
    health_failure: Option<String>,
    now_ms: Millis,
) -> Option<RepairStatus> {
    let incident = stored_incident(machine);
    let reason = health_failure
        .clone()
        .unwrap_or_else(|| incident.reason.clone());
    let machines = vec![repair::Machine {
        membership,
        health_failure,
        incident,
        ..Default::default()
    }];
    let input = repair::Pool {
        now_ms,
        observed_ms: now_ms,
        machines,
        ..Default::default()
    };
    let state = repair::decide(&input).machines.first()?.state;
    let (name, pool) = (machine.hostname.clone(), pool.to_owned());
    (state != State::Healthy).then_some(RepairStatus {
        name,
        pool,
        state,
        reason,
    })
}
