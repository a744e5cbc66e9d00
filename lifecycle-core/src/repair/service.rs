//! How the steps of a rolling restart differ from repairs.
//!
//! Such a step never escalates and has no daily limit. If it fails after its drain, the machine stays out of service
//! and the attempt stays stored without a lease, until another request resumes it.

use super::decision::Step;
use super::incident::{Attempt, Ending, Phase};
use super::input::{Machine, Tests};
use super::timing::{POWER_OFF_TIMEOUT_MS, is_within_duration};
use crate::Millis;

/// Returns the phase at which a failed step is resumed, or `None` if the machine returns to service instead.
pub(super) fn phase_after_failure(phase: &Phase) -> Option<Phase> {
    match phase {
        Phase::Claimed | Phase::Draining | Phase::Leaving => None,
        Phase::PoweringOff
        | Phase::ShuttingDown
        | Phase::Fencing
        | Phase::StartingTests
        | Phase::Testing => Some(Phase::PoweringOff),
        Phase::PoweringOn | Phase::Booting => Some(Phase::PoweringOn),
        Phase::Finishing(_) => Some(phase.clone()),
    }
}

/// Returns the phase that begins again when a controller takes a step over, so that the failures and timeouts of an
/// earlier run do not stop this one. `None` continues the stored phase.
pub(super) fn phase_after_takeover(
    attempt: &Attempt,
    machine: &Machine,
    now_ms: Millis,
) -> Option<Phase> {
    let has_ended = machine.tests_ended_ms >= Some(attempt.phase_ms);
    match &attempt.phase {
        Phase::Claimed | Phase::Draining | Phase::Booting => Some(attempt.phase.clone()),
        Phase::ShuttingDown
            if !is_within_duration(attempt.phase_ms, POWER_OFF_TIMEOUT_MS, now_ms) =>
        {
            Some(Phase::PoweringOff)
        }
        Phase::StartingTests if has_ended && has_failed_tests(machine) => Some(Phase::PoweringOff),
        Phase::Testing if has_failed_tests(machine) => Some(Phase::PoweringOff),
        Phase::Finishing(Ending::Failed(reason)) => {
            Some(Phase::Finishing(Ending::Cancelled(reason.clone())))
        }
        _ => None,
    }
}

/// Whether the machine's latest tests have ended without passing.
pub(super) fn has_failed_tests(machine: &Machine) -> bool {
    match machine.tests {
        Tests::Running => false,
        Tests::Failed => true,
        Tests::Idle => machine.has_failed_latest_tests,
    }
}

/// Maximum time for a machine to power off. A healthy system can take long to stop its workloads.
pub(super) const fn power_off_timeout_ms(step: Step) -> Millis {
    match step {
        Step::Test => 30 * 60_000,
        _ => 60 * 60_000,
    }
}

/// Maximum time for a machine to become ready after its power-on. A firmware update can lengthen the boot.
pub(super) const BOOT_TIMEOUT_MS: Millis = 60 * 60_000;
