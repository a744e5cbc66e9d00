//! The disruption rule: whether a machine may be taken out of service now.
//!
//! Rolling updates, scale-downs, repairs and rolling restarts all call [`check_disruption_allowed`] before they drain a
//! machine. Each operation passes its own limit, and counts the machines in its own scope. The rule is never applied to
//! a power-on or to the removal of a cordon or a fence.

use crate::{Millis, Opening};

/// How a machine counts towards the limits on disruptions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Availability {
    /// The machine is in service, or does not count towards any limit.
    #[default]
    Available,
    /// An operation is repairing, restarting, testing or removing the machine, or has claimed it.
    InProgress,
    /// The machine is locked, in maintenance, or held by work that has stopped.
    Held,
    /// A user has cordoned the machine's node, or has tainted it as out of service.
    Cordoned,
    /// The machine fails its health check.
    Unhealthy,
}

/// The numbers of other machines in the operation's scope that are not available.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct UnavailableCounts {
    pub(crate) in_progress: u32,
    pub(crate) held: u32,
    pub(crate) cordoned: u32,
    pub(crate) unhealthy: u32,
}

impl UnavailableCounts {
    /// Returns the count for this kind of machine, unless it is available.
    pub(crate) const fn count_mut(&mut self, availability: Availability) -> Option<&mut u32> {
        match availability {
            Availability::Available => None,
            Availability::InProgress => Some(&mut self.in_progress),
            Availability::Held => Some(&mut self.held),
            Availability::Cordoned => Some(&mut self.cordoned),
            Availability::Unhealthy => Some(&mut self.unhealthy),
        }
    }
}

/// The limits of one operation.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DisruptionBudget {
    pub(crate) is_paused: bool,
    pub(crate) window: WindowState,
    /// A limit of 0 is treated as 1.
    pub(crate) max_parallel: u32,
    pub(crate) reserve: CapacityReserve,
}

/// The state of the maintenance windows for one machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WindowState {
    /// A window is open, or no window applies.
    Open,
    /// The window has closed during the machine's drain, which may continue but must not be forced.
    Overrun,
    /// No maintenance window is open. The value is the start of the next window.
    Closed(Option<Millis>),
}

impl WindowState {
    /// Returns the state for a machine whose drain has not begun.
    pub(crate) fn before_drain(openings: Option<&[Opening]>, now_ms: Millis) -> Self {
        match openings.map(|openings| first_opening_after(openings, now_ms)) {
            Some(next_ms) if next_ms.is_none_or(|at_ms| at_ms > now_ms) => Self::Closed(next_ms),
            _ => Self::Open,
        }
    }

    /// Returns the state for a machine whose drain began at `since_ms` and may take `deadline_ms`.
    pub(crate) fn during_drain(
        openings: Option<&[Opening]>,
        now_ms: Millis,
        since_ms: Millis,
        deadline_ms: Millis,
    ) -> Self {
        let earliest_ms = now_ms.saturating_sub(deadline_ms);
        // A resumed drain has a new start time, so the window must be recent too.
        let was_open = openings
            .and_then(|openings| first_opening_after(openings, earliest_ms))
            .is_some_and(|at_ms| at_ms <= now_ms);
        match Self::before_drain(openings, now_ms) {
            Self::Closed(_) if was_open && since_ms > earliest_ms => Self::Overrun,
            window => window,
        }
    }

    /// Applies the part of [`check_disruption_allowed`] that depends on the time.
    pub(crate) const fn check_allows_disruption(
        self,
        is_working: bool,
    ) -> Result<(), DisruptionDenial> {
        match self {
            Self::Closed(next_ms) if is_working => Err(DisruptionDenial::OutsideWindow(next_ms)),
            _ => Ok(()),
        }
    }
}

/// Returns the start of the first window that has not ended at `at_ms`.
fn first_opening_after(openings: &[Opening], at_ms: Millis) -> Option<Millis> {
    let index = openings.partition_point(|opening| opening.end_ms <= at_ms);
    openings.get(index).map(|opening| opening.start_ms)
}

/// The capacity that must remain when a working machine is taken out of service.
#[derive(Clone, Copy, Debug)]
pub(crate) enum CapacityReserve {
    /// For rolling updates and scale-downs, whose pools can have surplus machines. `available` includes the candidate.
    MinAvailable { available: u32, minimum: u32 },
    /// For repairs: every unavailable machine counts towards `max_parallel`.
    MaxUnavailable,
    /// For rolling restarts: like `MaxUnavailable`, and no other machine may be unhealthy.
    AllHealthy,
}

/// The reason why a machine must stay in service for now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DisruptionDenial {
    Paused,
    /// No maintenance window is open. The value is the start of the next window.
    OutsideWindow(Option<Millis>),
    MaxParallel {
        unavailable: u32,
        limit: u32,
    },
    TooFewAvailable,
    OthersUnhealthy,
}

/// Checks that the `candidate` may be taken out of service now.
pub(crate) fn check_disruption_allowed(
    candidate: Availability,
    others: UnavailableCounts,
    budget: DisruptionBudget,
) -> Result<(), DisruptionDenial> {
    if budget.is_paused {
        return Err(DisruptionDenial::Paused);
    }

    // An unhealthy machine is unavailable already. If idle machines counted, two dead ones would block each other.
    let is_working = candidate != Availability::Unhealthy;
    budget.window.check_allows_disruption(is_working)?;

    // The same holds for two cordoned machines, because monitoring tools cordon a node before they request its restart.
    let cordoned = match candidate {
        Availability::Cordoned => 0,
        _ => others.cordoned,
    };
    let idle = match budget.reserve {
        CapacityReserve::MaxUnavailable if is_working => others.held + cordoned + others.unhealthy,
        CapacityReserve::AllHealthy if is_working => others.held + cordoned,
        _ => 0,
    };
    let unavailable = others.in_progress.saturating_add(idle);
    let limit = budget.max_parallel.max(1);
    if unavailable >= limit {
        return Err(DisruptionDenial::MaxParallel { unavailable, limit });
    }

    match budget.reserve {
        _ if !is_working => Ok(()),
        CapacityReserve::MinAvailable { available, minimum }
            if available.saturating_sub(1) < minimum =>
        {
            Err(DisruptionDenial::TooFewAvailable)
        }
        CapacityReserve::AllHealthy if others.unhealthy > 0 => {
            Err(DisruptionDenial::OthersUnhealthy)
        }
        _ => Ok(()),
    }
}
