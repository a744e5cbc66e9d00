//! Describes why a rolling restart skips a machine, or waits for it.

use lifecycle_core::repair::{Availability, Membership};
use maas_client::{Machine, NodeStatus, PowerState};

use crate::pools::repair::observation::machine_skip_reason;
use crate::pools::repair::plan::RepairPlan;
use crate::pools::snapshot::Snapshot;
use crate::pools::store::service_annotation::{JobProgress, JobSpec, is_restart_or_test_running};
use crate::status::repairs::repair_incident;

/// Returns the reason why a call with this job must not begin or resume a step on a member.
pub(super) fn find_skip_reason(
    snapshot: &Snapshot,
    machine: &Machine,
    job: &JobSpec,
) -> Option<String> {
    let annotations = &machine.workload_annotations;
    let is_resumed = is_restart_or_test_running(annotations)
        && JobProgress::parse(annotations).is_some_and(|it| it.job.is_same_as(job));
    let is_tagged = snapshot.tagged_for_maintenance.contains(&machine.system_id);
    if is_resumed && !machine.locked && !is_tagged {
        return machine_skip_reason(snapshot, machine);
    }
    let reason =
        describe_hold(snapshot, machine).or_else(|| machine_skip_reason(snapshot, machine));
    reason.or_else(|| {
        let reason = match snapshot.pool_membership_state(machine) {
            _ if machine.status != NodeStatus::Deployed => return None,
            Membership::InService => {
                let is_off = machine.power_state == PowerState::Off;
                (is_off && snapshot.is_cordoned_by_user(&machine.system_id))
                    .then_some("cordoned and powered off")?
            }
            Membership::Joining | Membership::FailedToJoin => "it has not joined its pool yet",
            _ => "it is being removed from its pool",
        };
        Some(reason.to_owned())
    })
}

/// Names the user's setting or the operation that has a member out of service.
fn describe_hold(snapshot: &Snapshot, machine: &Machine) -> Option<String> {
    let annotations = &machine.workload_annotations;
    Some(if machine.locked {
        "locked in MAAS".to_owned()
    } else if snapshot.tagged_for_maintenance.contains(&machine.system_id) {
        "in maintenance".to_owned()
    } else if repair_incident(machine).attempt.is_some() {
        "under repair".to_owned()
    } else if is_restart_or_test_running(annotations) {
        let tests = JobProgress::parse(annotations).map(|record| record.job.tests.join(", "));
        match tests.as_deref() {
            None => "taken out of service by a newer version of palette-maas".to_owned(),
            Some("") => "out of service for another rolling restart".to_owned(),
            Some(tests) => format!("out of service for another test run: {tests}"),
        }
    } else {
        return None;
    })
}

/// Lists the machines that count towards `max_parallel`, each with its reason.
pub(super) fn describe_unavailable_machines(snapshot: &Snapshot, plan: &RepairPlan) -> Vec<String> {
    let unavailable = plan.machines.iter().filter_map(|plan| {
        let machine = snapshot.member_or_replaced(&plan.input.system_id)?;
        let fallback = match plan.decision.availability {
            Availability::Available | Availability::Unhealthy => return None,
            _ if plan.input.membership != Membership::InService => "being removed".to_owned(),
            _ if plan.input.is_cordoned_by_user => "cordoned".to_owned(),
            _ => format!("MAAS status is {}", machine.status_name),
        };
        let reason = describe_hold(snapshot, machine).unwrap_or(fallback);
        Some(format!("{} ({reason})", machine.hostname))
    });
    unavailable.collect()
}
