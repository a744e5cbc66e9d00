//! The stored incident: when it opens, how its time counts, and when it is written.

use lifecycle_core::repair::{Blocker, Incident, MAX_CHECK_GAP_MS, Phase, State, Step, Trigger};

use super::{Case, HOUR_MS, MINUTE_MS, NOW_MS, attempt};

fn newly_unhealthy() -> Case {
    Case::unhealthy().machine(|machine| machine.incident = Incident::default())
}

fn checked(age_ms: i64) -> Case {
    Case::unhealthy().machine(|machine| machine.incident.checked_ms = Some(NOW_MS - age_ms))
}

fn paused(age_ms: i64, counted_ms: i64) -> Case {
    checked(age_ms)
        .pool(|pool| pool.is_paused = true)
        .machine(|machine| {
            (machine.incident.is_paused, machine.incident.counted_ms) = (true, counted_ms);
        })
}

#[test]
fn counted_time_is_stored_once_a_minute() {
    assert!(!checked(MINUTE_MS - 1).needs_write());
    assert_eq!(checked(MINUTE_MS).decide().incident.counted_ms, MINUTE_MS);
}

#[test]
fn paused_clock_is_stored_every_five_minutes_if_it_has_counted_anything() {
    assert!(!paused(5 * MINUTE_MS - 1, 1).needs_write());
    assert!(paused(5 * MINUTE_MS, 1).needs_write());
    assert!(!paused(HOUR_MS, 0).needs_write());
}

#[test]
fn count_starts_again_after_a_gap_between_checks() {
    assert_eq!(
        checked(MAX_CHECK_GAP_MS).decide().incident.counted_ms,
        MAX_CHECK_GAP_MS
    );

    let restarted = checked(MAX_CHECK_GAP_MS + 1).decide().incident;
    assert_eq!(
        (restarted.since_ms, restarted.counted_ms),
        (Some(NOW_MS), 0)
    );
}

#[test]
fn clock_stops_while_the_nodes_are_unknown() {
    let incident = checked(MINUTE_MS).without_nodes().decide().incident;
    assert_eq!((incident.is_paused, incident.counted_ms), (true, 0));
    assert!(!Case::healthy().without_nodes().needs_write());
}

#[test]
fn clock_of_a_machine_that_has_its_slot_runs_beside_another_step() {
    let case = Case::repairing(Step::Restart, Phase::Booting, 0).neighbour(|machine| {
        machine.incident.attempt = Some(attempt(Step::Restart, Trigger::User, Phase::Booting, 0));
    });
    assert!(!case.decide().incident.is_paused);
}

#[test]
fn incident_without_a_policy_only_says_since_when_a_running_machine_fails() {
    let opened = newly_unhealthy().without_policy().decide().incident;
    assert_eq!((opened.since_ms, opened.checked_ms), (Some(NOW_MS), None));

    assert!(!newly_unhealthy().without_policy().off().needs_write());
    assert!(!Case::unhealthy().without_policy().needs_write());
}

#[test]
fn rolling_restart_opens_no_incident() {
    let case = newly_unhealthy().pool(|pool| pool.policy.service_step = Some(Step::Restart));
    assert!(!case.needs_write());
}

#[test]
fn locked_machine_gets_no_write() {
    let case = Case::unhealthy().machine(|machine| machine.installation = Some(1));
    assert!(case.needs_write());
    assert!(
        !case
            .machine(|machine| machine.protection = Some(Blocker::Locked))
            .needs_write()
    );
}

#[test]
fn unfinished_work_is_tied_to_its_installation() {
    let installation = |case: Case| {
        case.machine(|machine| machine.installation = Some(7))
            .decide()
            .incident
            .installation
    };
    assert_eq!(installation(Case::healthy()), None);
    assert_eq!(
        installation(Case::healthy().shut_down_by(Trigger::User, |_| {})),
        Some(7)
    );
    assert_eq!(
        installation(Case::rolling(Step::Restart, Phase::Draining, 0)),
        Some(7)
    );
}

#[test]
fn bmc_is_queried_during_a_step_and_until_the_power_on() {
    for (case, is_out_of_service, needs_query) in [
        (Case::unhealthy(), false, false),
        (
            Case::repairing(Step::Restart, Phase::Draining, 0),
            true,
            true,
        ),
        (
            Case::repairing(Step::Replace, Phase::Leaving, 0),
            false,
            false,
        ),
        (
            Case::unhealthy().shut_down_by(Trigger::Policy, |_| {}),
            false,
            true,
        ),
    ] {
        let incident = &case.0.machines[0].incident;
        assert_eq!(
            (incident.is_out_of_service(), incident.needs_power_query()),
            (is_out_of_service, needs_query),
            "{incident:?}"
        );
    }
}

#[test]
fn only_a_repair_step_makes_the_state_in_repair() {
    let state = |case: Case| case.decide().state;
    assert_eq!(state(Case::unhealthy()), State::Unhealthy);
    assert_eq!(
        state(Case::rolling(Step::Restart, Phase::Draining, 0)),
        State::Healthy
    );
    assert_eq!(
        state(Case::repairing(Step::Restart, Phase::Booting, 0)).to_string(),
        "in repair"
    );
}
