//! Detection of unhealthy and unavailable machines in a pool.

use lifecycle_core::Millis;
use maas_client::{Machine, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use super::policy::{RepairNote, RepairPolicy};
use super::state::Repairs;
use crate::Problem;
use crate::pools::observe::Tick;
use crate::pools::readiness::unready_reason_for;
use crate::pools::service::annotation::is_under_way;
use crate::pools::service::repair::repair_left;
use crate::pools::store::annotations::{JOINED, LEAVING, REMOVED, REPAIR, parse_comment};
use crate::pools::store::ownership::{RELEASE_STATUSES, is_running};
use crate::pools::store::{RELEASE_EVENT, annotate_if_owned, last_own_event};
use crate::problem::tolerate;
use crate::status::count;

/// A machine that fails its ready checks, was requested by hostname, or has an interrupted repair.
#[derive(Clone)]
pub(super) struct Silent<'s> {
    pub(super) machine: &'s Machine,
    pub(super) why: String,
    pub(super) since_ms: Millis,
    /// Whether the user requested its repair, which applies even if the machine is healthy.
    pub(super) is_named: bool,
    pub(super) is_silent: bool,
    pub(super) note: RepairNote,
}

#[derive(Default)]
pub(super) struct Unhealthy<'s> {
    pub(super) silent: Vec<Silent<'s>>,
    /// Machines that are still not ready after a redeployment, with the reason.
    pub(super) in_vain: Vec<(&'s Machine, String)>,
    /// Number of machines that are being removed, serviced or repaired.
    pub(super) moving: u32,
    /// Number of machines that are locked or in maintenance.
    resting: u32,
    /// Number of in-use machines.
    total: u32,
}

impl Unhealthy<'_> {
    /// Counts a machine as in progress instead of unhealthy.
    pub(super) fn leaves(&mut self, system_id: &str) {
        self.silent.retain(|it| it.machine.system_id != system_id);
        self.moving += 1;
    }

    pub(super) fn others(&self, system_id: &str) -> u32 {
        let silent = self.silent.iter().filter(|it| it.is_silent);
        let silent = silent.filter(|it| it.machine.system_id != system_id);
        self.moving + self.resting + count(silent)
    }

    /// Returns a warning if more machines are unreachable than `max_unhealthy` allows.
    pub(super) fn too_many(&self, care: &RepairPolicy) -> Option<Problem> {
        let silent = self.silent.iter().filter(|it| it.is_silent);
        let names: Vec<&str> = silent.map(|it| &*it.machine.hostname).collect();
        care.too_many(&names, self.total)
    }
}

/// Checks the machines of a pool, and annotates each unhealthy machine with the time of first detection.
pub(super) async fn find_unhealthy<'s>(
    tick: Tick<'s>,
    repairs: &mut Repairs,
    care: &RepairPolicy,
) -> Result<Unhealthy<'s>, Error> {
    let (desired, snapshot, report) = (tick.desired, tick.snapshot, tick.report);
    let mut found = Unhealthy::default();
    for (machine, owner) in snapshot.members() {
        let (id, notes) = (&machine.system_id, &machine.workload_annotations);
        let is_in_use = notes.contains_key(JOINED) && !RELEASE_STATUSES.contains(&machine.status);
        if owner.pool.as_ref() != Some(&care.pool) {
            continue;
        }
        if !is_in_use {
            let why = format!("it is {}", machine.status_name);
            repairs.give_up(&machine.hostname, &why);
            repairs.installed_anew.remove(id);
            if let Some(why) = failed_redeployment_reason(tick, care, machine).await? {
                found.in_vain.push((machine, why));
            }
            continue;
        }
        found.total += 1;
        let is_left = !repairs.is_at(id) && repair_left(machine, snapshot.at_ms).is_some();
        let is_moving = notes.contains_key(LEAVING)
            || notes.contains_key(REMOVED)
            || repairs.is_at(id)
            || repairs.to_be_marked.contains_key(id)
            || is_under_way(notes);
        if is_moving && !is_left {
            found.moving += 1;
            continue;
        }
        if machine.locked || !is_left && snapshot.is_in_maintenance(machine) {
            found.resting += 1;
            let why = "it is locked, or somebody works on it";
            repairs.give_up(&machine.hostname, why);
            continue;
        }
        let why = match snapshot.unready.get(id) {
            Some(unready) => Some(unready.reason.clone()),
            None if !is_running(machine) || desired.document.is_none() => {
                unready_reason_for(tick.ctx, desired, snapshot, machine, owner).await
            }
            None => None,
        };
        let is_named = repairs.named.contains(&machine.hostname);
        if care.only_named && !is_named {
            continue;
        }
        let mut note = RepairNote::of(machine).fresh(snapshot.at_ms);
        let is_silent = why.is_some();
        let why = why
            .or_else(|| is_left.then(|| "it was being repaired".to_owned()))
            .or_else(|| is_named.then(|| "somebody wants it repaired".to_owned()));
        let Some(why) = why else {
            repairs.given_up.remove(&machine.hostname);
            if note.since_ms.take().is_some() {
                report.step(format!("{} answers again", machine.hostname));
                // A step of this operation worked, although only after its timeout.
                if note.tried.values().max() >= repairs.began_ms.as_ref() {
                    repairs.back.insert(machine.hostname.clone());
                }
                save_repair_annotation(tick, machine, &note).await?;
            }
            continue;
        };
        let since_ms = match note.since_ms {
            Some(since_ms) => since_ms,
            None => {
                note = previous_attempts(tick, machine).await?.unwrap_or(note);
                note.since_ms = Some(snapshot.at_ms);
                save_repair_annotation(tick, machine, &note).await?;
                snapshot.at_ms
            }
        };
        found.silent.push(Silent {
            machine,
            why,
            since_ms,
            is_named,
            is_silent,
            note,
        });
    }
    found.silent.sort_by_key(|it| it.since_ms);
    Ok(found)
}

/// Returns the reason why a machine that a repair redeployed is still unusable.
async fn failed_redeployment_reason(
    tick: Tick<'_>,
    care: &RepairPolicy,
    machine: &Machine,
) -> Result<Option<String>, Error> {
    let unready = tick.snapshot.unready.get(&machine.system_id);
    let why = match unready.filter(|it| it.is_overdue(tick.snapshot.at_ms)) {
        Some(unready) => unready.reason.clone(),
        None if machine.status == NodeStatus::FailedDeployment => {
            "its installation has failed".to_owned()
        }
        None => return Ok(None),
    };
    let is_set_aside = machine.workload_annotations.contains_key(REMOVED);
    if !care.stays_same || care.replace_after_s.is_none() || is_set_aside {
        return Ok(None);
    }
    let tried = previous_attempts(tick, machine).await?;
    Ok(tried.and_then(|note| note.installed_ms).map(|_| why))
}

/// Reads the repair history from the comment of the machine's last release, unless the machine has the annotation.
async fn previous_attempts(tick: Tick<'_>, machine: &Machine) -> Result<Option<RepairNote>, Error> {
    if machine.workload_annotations.contains_key(REPAIR) {
        return Ok(None);
    }
    let event = last_own_event(tick.ctx, &machine.system_id, RELEASE_EVENT).await?;
    let text = event.and_then(|event| parse_comment(&event.description, REPAIR));
    let note: Option<RepairNote> = text.and_then(|text| serde_json::from_str(&text).ok());
    Ok(note.map(|note| note.fresh(tick.snapshot.at_ms)))
}

/// Writes the repair history. Workers of managed clusters have no owner annotation, so their ownership is not checked.
pub(super) async fn save_repair_annotation(
    tick: Tick<'_>,
    machine: &Machine,
    note: &RepairNote,
) -> Result<(), Error> {
    let marks = vec![note.written()];
    if tick.desired.manager.is_none() {
        return annotate_if_owned(tick.ctx, tick.snapshot, machine, marks).await;
    }
    let marked = tick.ctx.annotate(&machine.system_id, marks).await;
    // The cluster may have released the machine in the meantime.
    tolerate(&[ErrorKind::StateConflict], marked).map(drop)
}
