//! The disruption rule: whether a machine may be taken out of service now.
//!
//! Rolling updates, scale-downs, repairs and rolling restarts all call [`check`] before they drain a machine. Each
//! operation passes its own limit, and counts the machines in its own scope. The rule is never applied to a power-on or
//! to the removal of a cordon.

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
pub(crate) struct Others {
    pub(crate) in_progress: u32,
    pub(crate) held: u32,
    pub(crate) cordoned: u32,
    pub(crate) unhealthy: u32,
}

impl Others {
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
pub(crate) struct Budget {
    pub(crate) is_paused: bool,
    /// Zero counts as one.
    pub(crate) max_parallel: u32,
    pub(crate) reserve: Reserve,
}

/// The capacity that must remain when a working machine is taken out of service.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Reserve {
    /// For rolling updates and scale-downs, whose pools can have surplus machines. `available` includes the candidate.
    MinAvailable { available: u32, minimum: u32 },
    /// For repairs: every unavailable machine counts towards `max_parallel`.
    MaxUnavailable,
    /// For rolling restarts: like `MaxUnavailable`, and no other machine may be unhealthy.
    AllHealthy,
}

/// The reason why a machine must stay in service for now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Denial {
    Paused,
    MaxParallel { unavailable: u32, limit: u32 },
    TooFewAvailable,
    OthersUnhealthy,
}

/// Checks that the `candidate` may be taken out of service now.
pub(crate) fn check(candidate: Availability, others: Others, budget: Budget) -> Result<(), Denial> {
    if budget.is_paused {
        return Err(Denial::Paused);
    }
    // An unhealthy machine is unavailable already. If idle machines counted, two dead ones would block each other.
    let is_working = candidate != Availability::Unhealthy;
    // The same holds for two cordoned machines, because monitoring tools cordon a node before they request its restart.
    let cordoned = match candidate {
        Availability::Cordoned => 0,
        _ => others.cordoned,
    };
    let idle = match budget.reserve {
        Reserve::MaxUnavailable if is_working => others.held + cordoned + others.unhealthy,
        Reserve::AllHealthy if is_working => others.held + cordoned,
        _ => 0,
    };
    let unavailable = others.in_progress.saturating_add(idle);
    let limit = budget.max_parallel.max(1);
    if unavailable >= limit {
        return Err(Denial::MaxParallel { unavailable, limit });
    }
    match budget.reserve {
        _ if !is_working => Ok(()),
        Reserve::MinAvailable { available, minimum } if available.saturating_sub(1) < minimum => {
            Err(Denial::TooFewAvailable)
        }
        Reserve::AllHealthy if others.unhealthy > 0 => Err(Denial::OthersUnhealthy),
        _ => Ok(()),
    }
}
