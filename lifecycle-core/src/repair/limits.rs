//! The limits that apply to a pool as a whole: `max_unhealthy` and `max_parallel`.

use super::decision::{Blocker, Step};
use super::incident::Phase;
use super::input::{Machine, Membership, Pool};
use super::retirement::is_draining_in_cluster;
use super::timing::{AWAITING_DRAIN_MS, is_within};
use crate::Millis;
use crate::prelude::*;

/// The machines of a pool that count towards its limits, by system ID.
pub(super) struct Limits<'a> {
    max_parallel: u32,
    /// Empty unless there are more than `max_unhealthy`.
    too_many_unhealthy: Vec<&'a str>,
    /// Machines that a step, a rollout or a rolling restart has out of service.
    in_progress: BTreeSet<&'a str>,
    /// Machines whose step is claimed and has not begun, each with the time of its claim.
    claims: BTreeMap<&'a str, Millis>,
    /// Other machines that are unhealthy, locked, in maintenance or have long been waiting for their drain.
    idle_unavailable: BTreeSet<&'a str>,
}

impl<'a> Limits<'a> {
    pub(super) fn new(pool: &'a Pool) -> Self {
        let mut limits = Self {
            max_parallel: pool.policy.max_parallel.max(1),
            too_many_unhealthy: find_too_many_unhealthy(pool),
            in_progress: BTreeSet::new(),
            claims: BTreeMap::new(),
            idle_unavailable: BTreeSet::new(),
        };
        for machine in &pool.machines {
            let (id, attempt) = (&*machine.system_id, machine.incident.attempt.as_ref());
            let is_serviced = machine.protection == Some(Blocker::BeingServiced);
            let is_drain_overdue = machine
                .awaiting_drain_ms
                .is_some_and(|at_ms| !is_within(at_ms, AWAITING_DRAIN_MS, pool.now_ms));
            match (&machine.membership, attempt) {
                (Membership::Retiring(_), _) if is_draining_in_cluster(pool, machine) => {
                    limits.in_progress.insert(id);
                }
                // A locked machine accepts no writes, so its step cannot end.
                (Membership::InService | Membership::Leaving, _)
                | (Membership::FailedToJoin, Some(_))
                    if machine.protection == Some(Blocker::Locked) =>
                {
                    limits.idle_unavailable.insert(id);
                }
                (Membership::Releasing | Membership::Joining, _)
                    if is_being_redeployed(machine) =>
                {
                    limits.in_progress.insert(id);
                }
                (Membership::Leaving | Membership::FailedToJoin, _) if is_drain_overdue => {
                    limits.idle_unavailable.insert(id);
                }
                (Membership::InService, _) if is_serviced => drop(limits.in_progress.insert(id)),
                (Membership::InService, Some(attempt)) if attempt.phase == Phase::Claimed => {
                    limits.claims.insert(id, attempt.phase_ms);
                }
                (Membership::InService | Membership::FailedToJoin, Some(_))
                | (Membership::Leaving, _) => {
                    limits.in_progress.insert(id);
                }
                (Membership::InService, None)
                    if !machine.is_healthy() || is_in_manual_use(machine) =>
                {
                    limits.idle_unavailable.insert(id);
                }
                _ => {}
            }
        }
        limits
    }

    pub(super) const fn has_too_many_unhealthy(&self) -> bool {
        !self.too_many_unhealthy.is_empty()
    }

    pub(super) fn into_too_many_unhealthy(self) -> Vec<String> {
        self.too_many_unhealthy
            .into_iter()
            .map(str::to_owned)
            .collect()
    }

    /// Whether work is in progress that frees a slot when it ends.
    pub(super) fn has_work_in_progress(&self) -> bool {
        !self.in_progress.is_empty() || !self.claims.is_empty()
    }

    /// Returns a blocker if `max_parallel` leaves no slot for this machine. Of two claims, the earlier one wins.
    pub(super) fn slot_blocker(&self, machine: &Machine) -> Option<Blocker> {
        let id = &*machine.system_id;
        let own_claim = self.claims.get(id).map(|at_ms| (at_ms, id));
        let is_earlier =
            |(other, at_ms): &(&&str, &Millis)| own_claim.is_none_or(|own| (*at_ms, **other) < own);
        let count_others = |ids: &BTreeSet<&str>| ids.len() - usize::from(ids.contains(id));
        let mut unavailable =
            count_others(&self.in_progress) + self.claims.iter().filter(is_earlier).count();
        // An unhealthy machine is unavailable already, so only work in progress can delay its repair.
        if machine.is_healthy() {
            unavailable += count_others(&self.idle_unavailable);
        }
        let (unavailable, limit) = (to_u32(unavailable), self.max_parallel);
        (unavailable >= limit).then_some(Blocker::MaxParallel { unavailable, limit })
    }

    pub(super) fn take_slot(&mut self, machine: &'a Machine, now_ms: Millis) {
        self.idle_unavailable.remove(&*machine.system_id);
        self.claims.insert(&machine.system_id, now_ms);
    }
}

/// Whether a repair has caused the release or deployment of this machine.
fn is_being_redeployed(machine: &Machine) -> bool {
    match machine.membership {
        Membership::Joining => machine.incident.redeployed_ms.is_some(),
        _ => machine.incident.leaving_step() == Some(Step::Redeploy),
    }
}

/// Whether a user or another operation is working on the machine.
const fn is_in_manual_use(machine: &Machine) -> bool {
    matches!(
        machine.protection,
        Some(
            Blocker::Locked | Blocker::InMaintenance | Blocker::BeingServiced | Blocker::Status(_)
        )
    )
}

/// Returns the unhealthy machines if they exceed `max_unhealthy`. A machine does not count if a user's work or a
/// requested step explains its state.
fn find_too_many_unhealthy(pool: &Pool) -> Vec<&str> {
    let Some(repair) = &pool.policy.repair else {
        return Vec::new();
    };
    let is_member =
        |it: &&Machine| matches!(it.membership, Membership::InService | Membership::Leaving);
    let members = pool.machines.iter().filter(is_member);
    let limit = repair
        .max_unhealthy
        .down(to_u32(members.clone().count()))
        .max(1);
    let unhealthy = members.filter(|machine| {
        let attempt = machine.incident.attempt.as_ref();
        let is_requested = attempt.is_some_and(|attempt| attempt.trigger.is_request());
        let is_explained = is_requested || machine.is_cordoned_by_user || is_in_manual_use(machine);
        !machine.is_healthy() && !is_explained
    });
    let mut ids: Vec<&str> = unhealthy.map(|machine| &*machine.system_id).collect();
    ids.sort_unstable();
    if ids.len() > to_usize(limit) {
        ids
    } else {
        Vec::new()
    }
}
