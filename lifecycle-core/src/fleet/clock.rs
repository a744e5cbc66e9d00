//! Force delete (rule 3.7): a monotonic clock for the 15-minute wait before a force delete.
use crate::prelude::*;
use crate::{Diagnostic, DiagnosticCode, FORCE_DELETE_AFTER_MS, Memory, Millis, Role, World};

use crate::fleet::Cluster;
use crate::fleet::state::has_valid_abort_request;

const DAY_MS: Millis = 86_400_000;

/// One reading of the monotonic clock.
#[derive(Clone, Debug)]
pub(crate) struct ClockReading {
    /// The later of the current time and the high-water mark.
    pub(crate) t: Millis,
    /// The high-water mark to store in memory.
    pub(crate) hwm: Millis,
    /// Whether the clock advanced by more than 24 hours in this call.
    pub(crate) jumped: bool,
    pub(crate) diagnostics: Vec<Diagnostic>,
}

/// Compares the current time with the stored high-water mark.
pub(crate) fn read_monotonic_clock(now: Millis, memory: &Memory) -> ClockReading {
    let mut diagnostics = Vec::new();
    let mut say = |code, later: Millis, earlier| {
        let by = facts! {"by_ms": later.saturating_sub(earlier)};
        diagnostics.push(Diagnostic::new(code, by));
    };

    let mut jumped = false;
    let hwm = match memory.clock_hwm_ms {
        Some(mark) if mark.saturating_sub(now) > DAY_MS => {
            say(DiagnosticCode::ClockHwmReset, mark, now);
            now
        }
        Some(mark) if now < mark => {
            say(DiagnosticCode::ClockWentBackwards, mark, now);
            mark
        }
        Some(mark) if now.saturating_sub(mark) > DAY_MS => {
            jumped = true;
            say(DiagnosticCode::ClockJumpedForward, now, mark);
            mark.saturating_add(DAY_MS)
        }
        _ => now,
    };

    ClockReading {
        t: now.max(hwm),
        hwm,
        jumped,
        diagnostics,
    }
}

/// Returns the time at which the cluster began Deleting or Aborting.
pub(crate) fn termination_start_ms(
    world: &World,
    cluster: &Cluster<'_>,
    clock: &ClockReading,
) -> Millis {
    let remembered = world.memory.clusters.get(cluster.id);
    let remembered = remembered.and_then(|m| m.terminating_since_ms);
    let record = cluster.record;
    let spec = cluster.spec;
    let aborted = record.abort_started_ms;
    let deleted = record.deletion_started_ms;
    let (observed, requested) = if has_valid_abort_request(cluster) {
        (aborted.or(deleted), spec.abort_requested_ms)
    } else {
        (deleted.or(aborted), spec.delete_requested_ms)
    };
    let at = remembered.or(observed).or(requested).unwrap_or(clock.t);
    // Compare with `t`, not the current time. If the caller's clock went back by hours, those hours would count as
    // elapsed and allow an immediate force delete.
    if at.saturating_sub(clock.t) > DAY_MS {
        clock.t
    } else {
        at
    }
}

/// Returns the time until a force delete is allowed, or 0 if it is allowed now.
pub(crate) fn ms_until_force_delete(
    world: &World,
    started_ms: Millis,
    clock: &ClockReading,
) -> u64 {
    let by_clock = force_delete_wait_left_ms(started_ms, clock.t);
    let by_server = if clock.jumped {
        force_delete_wait_left_ms(started_ms, world.observed.as_of_ms)
    } else {
        0
    };
    u64::try_from(by_clock.max(by_server)).unwrap_or(0)
}

/// Returns how much of the 15-minute wait remains at `at`, without overflowing.
pub(crate) fn force_delete_wait_left_ms(started_ms: Millis, at: Millis) -> Millis {
    let passed = at.saturating_sub(started_ms);
    FORCE_DELETE_AFTER_MS.saturating_sub(passed).max(0)
}

/// Returns whether the stored force delete is valid. A request that was made too early never takes effect.
pub(crate) fn is_force_delete_valid(cluster: &Cluster<'_>, started_ms: Millis) -> bool {
    cluster.spec.force_delete.as_ref().is_some_and(|request| {
        force_delete_wait_left_ms(started_ms, request.requested_ms) == 0
            && matches!(request.actor_role, Role::TenantAdmin | Role::ProjectAdmin)
    })
}
