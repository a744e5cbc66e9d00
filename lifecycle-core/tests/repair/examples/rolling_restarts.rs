//! How the steps of a rolling restart or rolling hardware tests differ from repairs.

use lifecycle_core::Opening;
use lifecycle_core::repair::{
    Action, Blocker, Ending, LEASE_MS, Label, Phase, Step, Tests, Trigger,
};

use super::{Case, DRAIN, HOUR_MS, MINUTE_MS, NOW_MS, RETURN, fail, failed};

/// Returns the phase at which a failed step waits for the next request, if it does.
fn halted_at(case: &Case) -> Option<Phase> {
    let decision = case.decide();
    let attempt = decision.incident.attempt?;
    (attempt.holder.is_empty() && decision.closes_request).then_some(attempt.phase)
}

fn with_window_until(case: Case, end_ms: i64) -> Case {
    case.pool(|pool| pool.maintenance_windows = Some(vec![Opening::new(NOW_MS - HOUR_MS, end_ms)]))
}

#[test]
fn step_that_fails_after_its_drain_keeps_the_machine_out_of_service() {
    let restarting = |phase| Case::rolling(Step::Restart, phase, 0);
    let finishing = Phase::Finishing(Ending::Recovered);
    for (case, phase) in [
        (restarting(Phase::Draining).after(DRAIN, failed()), None),
        (
            restarting(Phase::PoweringOff).after(Action::ShutDown, failed()),
            Some(Phase::PoweringOff),
        ),
        (
            restarting(Phase::PoweringOn)
                .off()
                .after(Action::PowerOn, failed()),
            Some(Phase::PoweringOn),
        ),
        (
            restarting(finishing.clone()).after(RETURN, failed()),
            Some(finishing),
        ),
    ] {
        assert_eq!(halted_at(&case), phase);
    }
}

#[test]
fn healthy_system_gets_an_hour_to_shut_down_and_half_an_hour_before_tests() {
    for (step, timeout_ms) in [(Step::Restart, HOUR_MS), (Step::Test, 30 * MINUTE_MS)] {
        assert_eq!(
            halted_at(&Case::rolling(step, Phase::ShuttingDown, timeout_ms - 1)),
            None
        );
        assert_eq!(
            halted_at(&Case::rolling(step, Phase::ShuttingDown, timeout_ms)),
            Some(Phase::PoweringOff)
        );
    }
}

#[test]
fn failed_tests_halt_the_step_even_if_their_result_is_overridden() {
    let testing = || Case::rolling(Step::Test, Phase::Testing, 0).off();
    assert_eq!(testing().action(), Some(Action::PowerOn));

    let overridden = testing().machine(|machine| machine.has_failed_latest_tests = true);
    assert_eq!(halted_at(&overridden), Some(Phase::PoweringOff));
}

#[test]
fn installed_system_is_shut_down_before_tests_but_the_test_system_is_not() {
    let in_test_system = |case: Case| case.machine(|machine| machine.tests = Tests::Failed);
    let powering_off = |step| Case::rolling(step, Phase::PoweringOff, 0);
    assert_eq!(powering_off(Step::Test).action(), Some(Action::ShutDown));
    assert_eq!(
        in_test_system(powering_off(Step::Test)).action(),
        Some(Action::StartTests)
    );
    assert_eq!(
        in_test_system(powering_off(Step::Restart)).action(),
        Some(RETURN)
    );

    let starting = Case::rolling(Step::Test, Phase::StartingTests, 0);
    assert_eq!(starting.action(), Some(DRAIN));
    assert_eq!(starting.off().action(), Some(Action::StartTests));
}

#[test]
fn takeover_forgets_the_failures_and_timeouts_of_the_earlier_run() {
    let stopped =
        |phase, for_ms| Case::rolling(Step::Test, phase, for_ms).leased_by_other(LEASE_MS);
    let tested = |phase, age_ms, has_failed| {
        stopped(phase, HOUR_MS).machine(|machine| {
            (machine.tests_ended_ms, machine.has_failed_latest_tests) =
                (Some(NOW_MS - age_ms), has_failed);
        })
    };
    let reason = || "refused".to_owned();

    for (case, restarted) in [
        (stopped(Phase::Booting, HOUR_MS), Some(Phase::Booting)),
        (
            stopped(Phase::ShuttingDown, HOUR_MS),
            Some(Phase::PoweringOff),
        ),
        (stopped(Phase::ShuttingDown, MINUTE_MS), None),
        (
            tested(Phase::StartingTests, 0, true),
            Some(Phase::PoweringOff),
        ),
        (tested(Phase::StartingTests, 0, false), None),
        (tested(Phase::StartingTests, 2 * HOUR_MS, true), None),
        (tested(Phase::Testing, 0, true), Some(Phase::PoweringOff)),
        (tested(Phase::Testing, 0, false), None),
        (
            stopped(Phase::Finishing(Ending::Failed(reason())), HOUR_MS),
            Some(Phase::Finishing(Ending::Cancelled(reason()))),
        ),
    ] {
        let attempt = case.decide().incident.attempt.unwrap();
        assert_eq!(
            (attempt.phase_ms == NOW_MS).then_some(attempt.phase),
            restarted
        );
    }
}

#[test]
fn restart_of_a_healthy_machine_waits_for_a_window_unless_a_user_names_it() {
    let closed = with_window_until(Case::healthy(), NOW_MS);
    let rolling = closed
        .clone()
        .requested()
        .pool(|pool| pool.policy.service_step = Some(Step::Restart));
    let labelled = closed
        .clone()
        .machine(|machine| machine.label = Label::Restart);
    for case in [rolling, labelled] {
        assert_eq!(case.decide().blocker, Some(Blocker::OutsideWindow(None)));
    }
    assert_eq!(
        closed.requested().decide().next.unwrap().trigger,
        Trigger::User
    );
}

#[test]
fn drain_outlasts_its_window_only_if_the_node_was_cordoned_in_time() {
    let draining = |end_ms| {
        with_window_until(
            Case::rolling(Step::Restart, Phase::Draining, MINUTE_MS),
            end_ms,
        )
    };
    let outcome = |case: Case| (case.action(), case.decide().is_overrunning);
    assert_eq!(outcome(draining(NOW_MS + 1)), (Some(DRAIN), false));
    assert_eq!(outcome(draining(NOW_MS)), (Some(DRAIN), true));
    assert!(!draining(NOW_MS).machine(fail).decide().is_overrunning);

    let uncordoned = draining(NOW_MS).machine(|machine| machine.is_schedulable = true);
    assert_eq!(outcome(uncordoned), (Some(RETURN), false));
}
