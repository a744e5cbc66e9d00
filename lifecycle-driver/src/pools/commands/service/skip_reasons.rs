//! Describes why a rolling restart skips a machine, or waits for it.

use lifecycle_core::repair::{Availability, Membership};
use maas_client::{NodeStatus, PowerState};

use crate::pools::observe::repair::machine::machine_skip_reason;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::repairs::RepairPlan;
use crate::pools::store::member::Member;
use crate::pools::store::service_annotation::JobSpec;

/// Returns the reason why a call with this job must not begin or resume a step on a member.
pub(crate) fn find_skip_reason(
    snapshot: &Snapshot,
    machine: &Member,
    job: &JobSpec,
) -> Option<String> {
    let is_resumed = machine.is_being_serviced()
        && machine
            .job
            .as_ref()
            .is_some_and(|record| record.job.is_same_as(job));
    let is_tagged = machine.is_in_maintenance;
    if is_resumed && !machine.locked && !is_tagged {
        return machine_skip_reason(snapshot, machine);
    }

    let reason = describe_hold(machine).or_else(|| machine_skip_reason(snapshot, machine));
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
fn describe_hold(machine: &Member) -> Option<String> {
    Some(if machine.locked {
        "locked in MAAS".to_owned()
    } else if machine.is_in_maintenance {
        "in maintenance".to_owned()
    } else if machine.repair.attempt.is_some() {
        "under repair".to_owned()
    } else if machine.is_being_serviced() {
        let tests = machine
            .job
            .as_ref()
            .map(|record| record.job.tests.join(", "));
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
pub(crate) fn describe_unavailable_machines(snapshot: &Snapshot, plan: &RepairPlan) -> Vec<String> {
    let unavailable = plan.machines.iter().filter_map(|plan| {
        let machine = snapshot.member_or_replaced(&plan.input.system_id)?;
        let fallback = match plan.decision.availability {
            Availability::Available | Availability::Unhealthy => return None,
            _ if plan.input.membership != Membership::InService => "being removed".to_owned(),
            _ if plan.input.is_cordoned_by_user => "cordoned".to_owned(),
            _ => format!("MAAS status is {}", machine.status_name),
        };
        let reason = describe_hold(machine).unwrap_or(fallback);
        Some(format!("{} ({reason})", machine.hostname))
    });
    unavailable.collect()
}
