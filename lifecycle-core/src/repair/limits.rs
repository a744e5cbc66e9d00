//! The limits that apply to a pool as a whole: `max_unhealthy`, and the counts for the disruption rule.

use super::decision::{Blocker, Step};
use super::incident::Phase;
use super::input::{Machine, Membership, Pool};
use super::retirement::is_draining_in_cluster;
use super::timing::{AWAITING_DRAIN_MS, is_within_duration};
use crate::Millis;
use crate::disruption::{
    self, Availability, CapacityReserve, DisruptionBudget, DisruptionDenial, UnavailableCounts,
    WindowState,
};
use crate::prelude::*;

/// How the disruption rule treats the machine that a step takes out of service.
#[derive(Clone, Copy)]
enum Health {
    /// The step reduces the pool's capacity, so every limit applies.
    Working,
    /// The machine counts as unavailable already.
    Unhealthy,
}

/// The machines of a pool that count towards its limits, by system ID.
pub(super) struct Limits<'a> {
    pool: &'a Pool,
    /// Empty unless there are more than `max_unhealthy`.
    too_many_unhealthy: Vec<&'a str>,
    /// Machines whose step is claimed and has not begun, each with the time of its claim.
    claims: BTreeMap<&'a str, Millis>,
    /// The machines that are not available. A claim alone does not count, because it may yield to an earlier one.
    unavailable: BTreeMap<&'a str, Availability>,
    /// The totals of `unavailable`, and the machines that the pool lacks.
    totals: UnavailableCounts,
}

impl<'a> Limits<'a> {
    pub(super) fn new(pool: &'a Pool) -> Self {
        let mut limits = Self {
            pool,
            too_many_unhealthy: find_too_many_unhealthy(pool),
            claims: BTreeMap::new(),
            unavailable: BTreeMap::new(),
            totals: UnavailableCounts::default(),
        };

        let mut present = 0;
        let mut in_transit = 0;
        for machine in &pool.machines {
            let id = &*machine.system_id;
            let mut availability = classify_availability(pool, machine);
            let attempt = machine.incident.attempt.as_ref();
            let claim = attempt.filter(|attempt| {
                attempt.phase == Phase::Claimed
                    && machine.membership == Membership::InService
                    && availability == Availability::InProgress
            });
            if let Some(claim) = claim {
                limits.claims.insert(id, claim.phase_ms);
                availability = classify_idle_member(machine);
            }

            if let Some(count) = limits.totals.count_mut(availability) {
                *count += 1;
                limits.unavailable.insert(id, availability);
            }

            match machine.membership {
                Membership::Joining | Membership::Releasing
                    if availability == Availability::Available =>
                {
                    in_transit += 1;
                }
                Membership::Retiring(_) => {}
                _ => present += 1,
            }
        }

        // A Contract First update has taken these machines out of service, and has not replaced them yet.
        limits.totals.held += pool.policy.size.saturating_sub(present).min(in_transit);
        limits.totals.unhealthy +=
            u32::from(pool.is_cluster_busy && pool.policy.service_step.is_some());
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
        self.totals.in_progress > 0 || !self.claims.is_empty()
    }

    pub(super) fn availability(&self, machine: &Machine) -> Availability {
        classify_availability(self.pool, machine)
    }

    /// Returns the reason why a step must not begin on this machine. Of two claims, the earlier one wins.
    pub(super) fn start_blocker(&self, machine: &Machine, window: WindowState) -> Option<Blocker> {
        let id = &*machine.system_id;
        let own_claim = self.claims.get(id).map(|at_ms| (at_ms, id));
        let is_earlier =
            |(other, at_ms): &(&&str, &Millis)| own_claim.is_none_or(|own| (*at_ms, **other) < own);
        let mut others = self.count_other_unavailable(machine);
        for (earlier, _) in self.claims.iter().filter(is_earlier) {
            self.subtract_from_counts(earlier, &mut others);
            others.in_progress += 1;
        }
        // A rolling restart keeps all of its limits for a machine that it finds unhealthy.
        let is_working = machine.is_healthy() || self.pool.policy.service_step.is_some();
        let health = if is_working {
            Health::Working
        } else {
            Health::Unhealthy
        };
        self.disruption_blocker(machine, health, others, window)
    }

    /// Returns the reason why a step that has begun must not power this machine off. A hook or a drain can take hours.
    ///
    /// Claims do not count, because they yield to this step. An unhealthy machine keeps the slot that it has.
    pub(super) fn shutdown_blocker(
        &self,
        machine: &Machine,
        window: WindowState,
    ) -> Option<Blocker> {
        if machine.is_healthy() {
            self.disruption_blocker(
                machine,
                Health::Working,
                self.count_other_unavailable(machine),
                window,
            )
        } else {
            self.pause_blocker(machine)
        }
    }

    /// Applies the disruption rule to a machine that needs no slot.
    pub(super) fn pause_blocker(&self, machine: &Machine) -> Option<Blocker> {
        self.disruption_blocker(
            machine,
            Health::Unhealthy,
            UnavailableCounts::default(),
            WindowState::Open,
        )
    }

    fn count_other_unavailable(&self, machine: &Machine) -> UnavailableCounts {
        let mut others = self.totals;
        self.subtract_from_counts(&machine.system_id, &mut others);
        others
    }

    fn subtract_from_counts(&self, system_id: &str, others: &mut UnavailableCounts) {
        let availability = self.unavailable.get(system_id);
        if let Some(count) = availability.and_then(|availability| others.count_mut(*availability)) {
            *count = count.saturating_sub(1);
        }
    }

    fn disruption_blocker(
        &self,
        machine: &Machine,
        health: Health,
        others: UnavailableCounts,
        window: WindowState,
    ) -> Option<Blocker> {
        let policy = &self.pool.policy;
        let candidate = match health {
            Health::Unhealthy => Availability::Unhealthy,
            Health::Working if machine.is_cordoned_by_user => Availability::Cordoned,
            Health::Working => Availability::Available,
        };
        let budget = DisruptionBudget {
            is_paused: self.pool.is_paused,
            window,
            max_parallel: policy.max_parallel,
            reserve: match policy.service_step {
                Some(_) => CapacityReserve::AllHealthy,
                None => CapacityReserve::MaxUnavailable,
            },
        };

        Some(
            match disruption::check_disruption_allowed(candidate, others, budget).err()? {
                DisruptionDenial::Paused => Blocker::Paused,
                DisruptionDenial::OutsideWindow(next_ms) => Blocker::OutsideWindow(next_ms),
                DisruptionDenial::MaxParallel { unavailable, limit } => {
                    Blocker::MaxParallel { unavailable, limit }
                }
                DisruptionDenial::OthersUnhealthy | DisruptionDenial::TooFewAvailable => {
                    Blocker::OthersUnhealthy
                }
            },
        )
    }

    pub(super) fn take_slot(&mut self, machine: &'a Machine, now_ms: Millis) {
        self.claims.insert(&machine.system_id, now_ms);
    }
}

fn classify_availability(pool: &Pool, machine: &Machine) -> Availability {
    use Membership::{FailedToJoin, InService, Joining, Leaving, Releasing, Retiring};
    let has_attempt = machine.incident.attempt.is_some();
    let is_drain_overdue = machine
        .awaiting_drain_ms
        .is_some_and(|at_ms| !is_within_duration(at_ms, AWAITING_DRAIN_MS, pool.now_ms));
    let service = machine.incident.service_attempt();
    let is_locked = machine.protection == Some(Blocker::Locked);

    match machine.membership {
        Retiring(_) if is_draining_in_cluster(pool, machine) => Availability::InProgress,
        Retiring(_) => Availability::Available,
        // A locked machine accepts no writes, so its step cannot end.
        InService | Leaving if is_locked => Availability::Held,
        FailedToJoin if is_locked && has_attempt => Availability::Held,
        Releasing | Joining if is_being_redeployed(machine) => Availability::InProgress,
        Leaving | FailedToJoin if is_drain_overdue => Availability::Held,
        // Only another rolling restart can resume this step, and the user may never start one.
        InService if service.is_some_and(|attempt| !pool.is_leased(attempt)) => Availability::Held,
        InService if machine.protection == Some(Blocker::BeingServiced) => Availability::InProgress,
        InService | FailedToJoin if has_attempt => Availability::InProgress,
        Leaving => Availability::InProgress,
        InService => classify_idle_member(machine),
        // A rolling restart also waits for machines that are being deployed or released.
        _ if pool.policy.service_step.is_some() && !machine.is_healthy() => Availability::Unhealthy,
        _ => Availability::Available,
    }
}

/// Classifies a member that is in service, regardless of any step.
fn classify_idle_member(machine: &Machine) -> Availability {
    match (machine.is_healthy(), machine.is_cordoned_by_user) {
        _ if is_in_manual_use(machine) => Availability::Held,
        // A user who has cordoned an unhealthy machine is working on it.
        (false, true) => Availability::Held,
        (false, false) => Availability::Unhealthy,
        (true, true) => Availability::Cordoned,
        (true, false) => Availability::Available,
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

    let is_member = |machine: &&Machine| {
        matches!(
            machine.membership,
            Membership::InService | Membership::Leaving
        )
    };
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
