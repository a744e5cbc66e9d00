//! Selection of the next step: by the policy, by a node label, or for a machine that a user named.

use super::decision::{Blocker, Step};
use super::incident::{Incident, Trigger};
use super::input::{Machine, Policy, Tests};
use super::timing::{BOOT_TIMEOUT_MS, POWER_OFF_TIMEOUT_MS};
use crate::{Millis, ms_of};

/// Returns the configured steps in order, each with the counted time after which it is due.
fn configured_steps(policy: &Policy) -> impl Iterator<Item = (Step, Millis)> {
    let steps = policy.repair.iter().flat_map(|repair| {
        let redeploy_after_s = if policy.redeploys_first {
            policy.replace_after_s
        } else {
            None
        };
        [
            (Step::Restart, repair.restart_after_s),
            (Step::PowerCycle, repair.power_cycle_after_s),
            (Step::Test, repair.test_after_s),
            (Step::Redeploy, redeploy_after_s),
            (Step::Replace, policy.replace_after_s),
        ]
    });
    steps.filter_map(|(step, after_s)| Some((step, ms_of(after_s?))))
}

/// Returns the reason why a step cannot work on this machine.
pub(super) fn impossible_step_reason(
    policy: &Policy,
    machine: &Machine,
    incident: &Incident,
    (step, trigger): (Step, Trigger),
) -> Option<Blocker> {
    let has_failed_tests = incident.has_failed_tests || machine.tests == Tests::Failed;
    let power_blocker = machine.restart_blocker.clone();

    match step {
        Step::Restart | Step::PowerCycle => {
            let may_cut_power = policy
                .repair
                .as_ref()
                .is_some_and(|repair| repair.power_cycle_after_s.is_some());
            let needs_permission =
                trigger == Trigger::Label && machine.is_healthy() && !machine.can_shut_down;
            power_blocker
                .or_else(|| has_failed_tests.then_some(Blocker::FailedTests))
                .or_else(|| {
                    (needs_permission && !may_cut_power).then_some(Blocker::NoGracefulShutdown)
                })
        }
        Step::Test => power_blocker.or_else(|| machine.test_blocker.clone()),
        Step::Redeploy if incident.has_failed_tests => Some(Blocker::FailedTests),
        Step::Redeploy => machine.replace_blocker.clone().or(power_blocker),
        Step::Replace => machine.replace_blocker.clone(),
        Step::PowerOn | Step::Release | Step::MarkBroken => None,
    }
}

/// Returns the first configured step that is possible and has not been tried today, with the time until it is due.
///
/// The policy's delays increase from step to step, so the delay of a skipped step still applies.
pub(super) fn next_automatic_step(
    policy: &Policy,
    machine: &Machine,
    incident: &Incident,
) -> Result<(Step, Millis), Blocker> {
    let mut blocker = Blocker::NoStepLeft;
    let mut has_tried_a_step = false;

    for (step, after_ms) in configured_steps(policy) {
        if incident.last_tried_ms(step).is_some() {
            has_tried_a_step = true;
            continue;
        }
        match impossible_step_reason(policy, machine, incident, (step, Trigger::Policy)) {
            // A step that was skipped for lack of a record in MAAS is no evidence against the machine.
            Some(Blocker::UnknownSystem) if !has_tried_a_step => {
                return Err(Blocker::UnknownSystem);
            }
            Some(reason) => blocker = reason,
            None => {
                let remaining_ms = after_ms.saturating_sub(incident.counted_ms);
                return Ok((step, remaining_ms.max(incident.boot_wait_ms).max(0)));
            }
        }
    }

    Err(blocker)
}

/// Returns the next step for a machine that a user named at `requested_ms`. Earlier attempts are ignored, and the
/// machine is never replaced.
pub(super) fn next_requested_step(incident: &Incident, requested_ms: Millis) -> Option<Step> {
    let mut steps = [Step::Restart, Step::PowerCycle].into_iter();
    steps.find(|step| incident.last_tried_ms(*step) < Some(requested_ms))
}

/// Returns the first step that a cluster's own health check could preempt by replacing the machine.
///
/// `timeout_s` is the timeout of that check, and `is_suspended_during_steps` says whether a step in progress suspends
/// it. With `is_requested`, a restart that begins immediately counts as the first step.
#[must_use]
pub fn first_preempted_step(
    policy: &Policy,
    is_requested: bool,
    timeout_s: u32,
    is_suspended_during_steps: bool,
) -> Option<Step> {
    let exposed_ms = if is_suspended_during_steps {
        0
    } else {
        POWER_OFF_TIMEOUT_MS + BOOT_TIMEOUT_MS
    };
    let requested = is_requested.then_some((Step::Restart, 0));
    let mut steps = requested.into_iter().chain(configured_steps(policy));
    let preempted = steps.find(|(_, after_ms)| after_ms + exposed_ms >= ms_of(timeout_s));
    preempted.map(|(step, _)| step)
}
