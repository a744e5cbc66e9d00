//! Detection of unhealthy and unavailable machines in a pool.

use lifecycle_core::Millis;
use maas_client::{Machine, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use super::policy::{RepairHistory, RepairPolicy};
use super::state::Repairs;
use crate::pools::observe::Tick;
use crate::pools::readiness::machine_unready_reason;
use crate::pools::rolling_restart::annotation::is_restart_or_test_running;
use crate::pools::rolling_restart::repair_step::find_interrupted_repair;
use crate::pools::store::annotations::{JOINED, LEAVING, REMOVED, REPAIR, parse_event_comment};
use crate::pools::store::ownership::{RELEASE_STATUSES, is_running};
use crate::pools::store::{RELEASE_EVENT, annotate_if_owned, last_event_by_caller};
use crate::problem::{Problem, ignore_error_kinds};
use crate::status::count;

/// A machine that fails its ready checks, was requested by hostname, or has an interrupted repair.
#[derive(Clone)]
pub(super) struct UnhealthyMachine<'s> {
    pub(super) machine: &'s Machine,
    pub(super) reason: String,
    pub(super) since_ms: Millis,
    /// Whether the user requested its repair, which applies even if the machine is healthy.
    pub(super) is_requested: bool,
    pub(super) is_unreachable: bool,
    pub(super) history: RepairHistory,
}

#[derive(Default)]
pub(super) struct PoolHealth<'s> {
    pub(super) unhealthy: Vec<UnhealthyMachine<'s>>,
    /// Machines that are still not ready after a redeployment, with the reason.
    pub(super) failed_redeploys: Vec<(&'s Machine, String)>,
    /// Number of machines that are being removed, serviced or repaired.
    pub(super) in_progress: u32,
    /// Number of machines that are locked or in maintenance.
    in_maintenance: u32,
    /// Number of in-use machines.
    total: u32,
}

impl PoolHealth<'_> {
    pub(super) fn mark_in_progress(&mut self, system_id: &str) {
        let is_other = |it: &UnhealthyMachine<'_>| it.machine.system_id != system_id;
        self.unhealthy.retain(is_other);
        self.in_progress += 1;
    }

    pub(super) fn count_other_unavailable_nodes(&self, system_id: &str) -> u32 {
        let down = self.unhealthy.iter().filter(|it| it.is_unreachable);
        let down = down.filter(|it| it.machine.system_id != system_id);
        self.in_progress + self.in_maintenance + count(down)
    }

    pub(super) fn max_unhealthy_warning(&self, policy: &RepairPolicy) -> Option<Problem> {
        let down = self.unhealthy.iter().filter(|it| it.is_unreachable);
        let names: Vec<&str> = down.map(|it| &*it.machine.hostname).collect();
        policy.max_unhealthy_warning(&names, self.total)
    }
}

/// Checks the machines of a pool, and annotates each unhealthy machine with the time of first detection.
pub(super) async fn find_unhealthy_machines<'s>(
    tick: Tick<'s>,
    repairs: &mut Repairs,
    policy: &RepairPolicy,
) -> Result<PoolHealth<'s>, Error> {
    let (desired, snapshot, report) = (tick.desired, tick.snapshot, tick.report);
    let mut health = PoolHealth::default();
    for (machine, owner) in snapshot.members() {
        let (id, annotations) = (&machine.system_id, &machine.workload_annotations);
        if owner.pool.as_ref() != Some(&policy.pool) {
            continue;
        }
        if !annotations.contains_key(JOINED) || RELEASE_STATUSES.contains(&machine.status) {
            let reason = format!("it is {}", machine.status_name);
            repairs.abandon_manual_repair(&machine.hostname, &reason);
            repairs.redeploying.remove(id);
            if let Some(reason) = failed_redeployment_reason(tick, policy, machine).await? {
                health.failed_redeploys.push((machine, reason));
            }
            continue;
        }
        health.total += 1;
        let is_interrupted = !repairs.has_active_step(id)
            && find_interrupted_repair(machine, snapshot.at_ms).is_some();
        let is_in_progress = annotations.contains_key(LEAVING)
            || annotations.contains_key(REMOVED)
            || repairs.has_active_step(id)
            || repairs.to_mark_broken.contains_key(id)
            || is_restart_or_test_running(annotations);
        if is_in_progress && !is_interrupted {
            health.in_progress += 1;
            continue;
        }
        if machine.locked || !is_interrupted && snapshot.is_in_maintenance(machine) {
            health.in_maintenance += 1;
            let reason = "it is locked, or somebody works on it";
            repairs.abandon_manual_repair(&machine.hostname, reason);
            continue;
        }
        let reason = match snapshot.unready.get(id) {
            Some(unready) => Some(unready.reason.clone()),
            None if !is_running(machine) || desired.document.is_none() => {
                machine_unready_reason(tick.ctx, desired, snapshot, machine, owner).await
            }
            None => None,
        };
        let is_requested = repairs.requested.contains(&machine.hostname);
        if policy.only_requested && !is_requested {
            continue;
        }
        let mut history = RepairHistory::from_machine(machine).without_old_attempts(snapshot.at_ms);
        let is_unreachable = reason.is_some();
        let reason = reason
            .or_else(|| is_interrupted.then(|| "it was being repaired".to_owned()))
            .or_else(|| is_requested.then(|| "somebody wants it repaired".to_owned()));
        let Some(reason) = reason else {
            repairs.given_up.remove(&machine.hostname);
            if history.since_ms.take().is_some() {
                report.report_step(format!("{} answers again", machine.hostname));
                // A step of this operation worked, although only after its timeout.
                if history.tried.values().max() >= repairs.started_ms.as_ref() {
                    repairs.recovered.insert(machine.hostname.clone());
                }
                save_repair_annotation(tick, machine, &history).await?;
            }
            continue;
        };
        let since_ms = match history.since_ms {
            Some(since_ms) => since_ms,
            None => {
                history = restored_history(tick, machine).await?.unwrap_or(history);
                history.since_ms = Some(snapshot.at_ms);
                save_repair_annotation(tick, machine, &history).await?;
                snapshot.at_ms
            }
        };
        health.unhealthy.push(UnhealthyMachine {
            machine,
            reason,
            since_ms,
            is_requested,
            is_unreachable,
            history,
        });
    }
    health.unhealthy.sort_by_key(|it| it.since_ms);
    Ok(health)
}

async fn failed_redeployment_reason(
    tick: Tick<'_>,
    policy: &RepairPolicy,
    machine: &Machine,
) -> Result<Option<String>, Error> {
    let unready = tick.snapshot.unready.get(&machine.system_id);
    let reason = match unready.filter(|it| it.is_overdue(tick.snapshot.at_ms)) {
        Some(unready) => unready.reason.clone(),
        None if machine.status == NodeStatus::FailedDeployment => {
            "its installation has failed".to_owned()
        }
        None => return Ok(None),
    };
    let is_removed = machine.workload_annotations.contains_key(REMOVED);
    if !policy.is_same_machine || policy.replace_after_s.is_none() || is_removed {
        return Ok(None);
    }
    let history = restored_history(tick, machine).await?;
    Ok(history.and_then(|it| it.installed_ms).map(|_| reason))
}

/// Reads the repair history from the comment of the machine's last release, unless the machine has the annotation.
async fn restored_history(
    tick: Tick<'_>,
    machine: &Machine,
) -> Result<Option<RepairHistory>, Error> {
    if machine.workload_annotations.contains_key(REPAIR) {
        return Ok(None);
    }
    let event = last_event_by_caller(tick.ctx, &machine.system_id, RELEASE_EVENT).await?;
    let text = event.and_then(|event| parse_event_comment(&event.description, REPAIR));
    let history: Option<RepairHistory> = text.and_then(|text| serde_json::from_str(&text).ok());
    Ok(history.map(|history| history.without_old_attempts(tick.snapshot.at_ms)))
}

/// Writes the repair history. Workers of managed clusters have no owner annotation, so their ownership is not checked.
pub(super) async fn save_repair_annotation(
    tick: Tick<'_>,
    machine: &Machine,
    history: &RepairHistory,
) -> Result<(), Error> {
    let annotations = vec![history.to_annotation()];
    if tick.desired.manager.is_none() {
        return annotate_if_owned(tick.ctx, tick.snapshot, machine, annotations).await;
    }
    let marked = tick.ctx.annotate(&machine.system_id, annotations).await;
    // The cluster may have released the machine in the meantime.
    ignore_error_kinds(&[ErrorKind::StateConflict], marked).map(drop)
}
