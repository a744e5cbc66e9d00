//! A step from its drain to its return to service, and the power-on that a power-off obliges it to.

use lifecycle_core::Power;
use lifecycle_core::repair::{
    Action, BOOT_GRACE_MS, Blocker, Ending, Label, Membership, Outcome, POWER_OFF_TIMEOUT_MS,
    Phase, Step, Tests, Trigger,
};
use lifecycle_core::spec::RepairStep;

use super::{Case, DAY_MS, DRAIN, Edit, MINUTE_MS, NOW_MS, RETURN, failed};

fn restarting(phase: Phase) -> Case {
    Case::healthy()
        .requested()
        .drained()
        .in_step(Step::Restart, Trigger::User, phase, 0)
}

fn testing(phase: Phase) -> Case {
    Case::repairing(Step::Test, phase, MINUTE_MS)
}

#[test]
fn machine_is_not_powered_off_while_it_has_or_accepts_pods() {
    let edits: [Edit; 2] = [
        |case| case.machine(|machine| machine.is_schedulable = true),
        |case| case.machine(|machine| machine.has_pods_to_evict = true),
    ];
    for case in [
        restarting(Phase::Draining).after(DRAIN, Outcome::Done),
        restarting(Phase::PoweringOff),
    ] {
        assert_eq!(case.action(), Some(Action::ShutDown));
        for edit in edits {
            assert_eq!(edit(case.clone()).action(), Some(DRAIN));
        }
    }
}

#[test]
fn step_is_cancelled_if_its_policy_or_its_machine_leaves() {
    let case = Case::repairing(Step::PowerCycle, Phase::PoweringOff, 0);
    assert_eq!(case.action(), Some(Action::CutPower));
    assert_eq!(case.clone().without_policy().action(), Some(RETURN));
    assert_eq!(
        case.machine(|machine| machine.membership = Membership::Leaving)
            .action(),
        Some(RETURN)
    );
}

#[test]
fn reboot_completes_a_restart_but_not_the_power_off_of_a_test() {
    for phase in [Phase::PoweringOff, Phase::ShuttingDown] {
        assert_eq!(restarting(phase).rebooted().action(), Some(RETURN));
    }
    assert_eq!(
        testing(Phase::PoweringOff).rebooted().phase(),
        Some(Phase::Draining)
    );
    assert_eq!(
        testing(Phase::ShuttingDown).rebooted().phase(),
        Some(Phase::ShuttingDown)
    );
}

#[test]
fn shutdown_record_follows_the_power_off_and_ends_when_the_machine_runs() {
    let record = |case: Case| {
        case.shut_down_by(Trigger::User, |_| {})
            .decide()
            .incident
            .shutdown
    };
    assert!(
        record(restarting(Phase::PoweringOff).after(Action::ShutDown, Outcome::Done))
            .unwrap()
            .is_accepted
    );

    let off = record(restarting(Phase::ShuttingDown).off()).unwrap();
    assert!(off.is_complete && off.has_tried_power_on);

    assert!(
        record(
            restarting(Phase::PoweringOn)
                .off()
                .after(Action::PowerOn, Outcome::Done)
        )
        .is_some()
    );
    assert!(record(restarting(Phase::Booting).off()).is_some());
    assert_eq!(record(restarting(Phase::PoweringOn)), None);
    assert_eq!(record(restarting(Phase::Booting)), None);
}

#[test]
fn machine_that_stays_on_fails_the_step() {
    let phase = |for_ms| {
        Case::repairing(Step::Restart, Phase::ShuttingDown, for_ms)
            .phase()
            .unwrap()
    };
    assert_eq!(phase(POWER_OFF_TIMEOUT_MS - 1), Phase::ShuttingDown);

    let reason = "the machine is still powered on after 10m".to_owned();
    assert_eq!(
        phase(POWER_OFF_TIMEOUT_MS),
        Phase::Finishing(Ending::Failed(reason))
    );
}

#[test]
fn only_a_failed_power_off_is_recorded_as_a_failure_to_fence() {
    let failure = |case: Case| case.with_fencing().decide().incident.fence.failure;
    let cutting =
        Case::repairing(Step::PowerCycle, Phase::PoweringOff, 0).after(Action::CutPower, failed());
    assert!(failure(cutting).unwrap().ends_with("refused"));

    let starting = Case::repairing(Step::PowerCycle, Phase::PoweringOn, 0)
        .off()
        .after(Action::PowerOn, failed());
    assert_eq!(failure(starting), None);
}

#[test]
fn tests_start_only_on_a_machine_that_runs_no_pods() {
    let serving = testing(Phase::StartingTests).machine(|machine| machine.is_node_ready = true);
    assert_eq!(serving.action(), Some(DRAIN));
    assert_eq!(serving.clone().drained().action(), Some(Action::StartTests));
    assert_eq!(serving.off().action(), Some(Action::StartTests));

    let failed_before =
        testing(Phase::PoweringOff).machine(|machine| machine.tests = Tests::Failed);
    assert_eq!(failed_before.action(), Some(Action::CutPower));
}

#[test]
fn error_is_ignored_if_the_tests_have_started() {
    let refused = testing(Phase::StartingTests)
        .off()
        .after(Action::StartTests, failed());
    assert_eq!(refused.action(), Some(RETURN));
    assert_eq!(
        refused
            .machine(|machine| machine.tests = Tests::Running)
            .phase(),
        Some(Phase::Testing)
    );
}

#[test]
fn test_system_gets_five_minutes_to_power_off() {
    let ended = |age_ms| {
        testing(Phase::Testing).machine(|machine| machine.tests_ended_ms = Some(NOW_MS - age_ms))
    };
    assert_eq!(ended(5 * MINUTE_MS - 1).phase(), Some(Phase::Testing));
    assert_eq!(ended(5 * MINUTE_MS).phase(), Some(Phase::Booting));
    assert_eq!(ended(0).off().action(), Some(Action::PowerOn));

    let failed = ended(0)
        .off()
        .machine(|machine| machine.tests = Tests::Failed)
        .decide();
    assert!(failed.incident.has_failed_tests);
}

#[test]
fn machine_returns_to_service_once_it_is_healthy_after_its_boot() {
    let booting = || restarting(Phase::Booting);
    assert_eq!(booting().action(), None);
    assert_eq!(booting().rebooted().action(), Some(RETURN));
    assert_eq!(
        booting().attempt(|attempt| attempt.boot_id = None).action(),
        Some(RETURN)
    );
    assert_eq!(booting().rebooted().machine(super::fail).action(), None);

    let unchecked = booting().machine(|machine| machine.has_readiness_check = false);
    assert_eq!(unchecked.action(), None);
    assert_eq!(
        unchecked
            .attempt(|attempt| attempt.phase_ms -= BOOT_GRACE_MS)
            .action(),
        Some(RETURN)
    );
}

#[test]
fn label_is_removed_only_after_the_restart_that_it_requested_has_worked() {
    let action = |trigger, ending| {
        Case::healthy()
            .in_step(Step::Restart, trigger, Phase::Finishing(ending), 0)
            .action()
    };
    assert_eq!(
        action(Trigger::Label, Ending::Recovered),
        Some(Action::ReturnToService { remove_label: true })
    );
    assert_eq!(
        action(Trigger::Label, Ending::Failed(String::new())),
        Some(RETURN)
    );
    assert_eq!(action(Trigger::Policy, Ending::Recovered), Some(RETURN));
}

#[test]
fn failed_return_to_service_is_repeated() {
    let case = restarting(Phase::Finishing(Ending::Recovered)).after(RETURN, failed());
    assert_eq!(case.action(), Some(RETURN));
}

#[test]
fn machine_that_goes_off_after_its_step_has_ended_is_powered_on() {
    let late = Case::unhealthy().shut_down_by(Trigger::Policy, |_| {});
    assert!(!late.decide().incident.shutdown.unwrap().is_complete);

    let decision = late.clone().off().rebooted().decide();
    assert_eq!(decision.action, Some(Action::PowerOn));
    assert!(decision.incident.shutdown.unwrap().is_complete);

    assert_eq!(late.rebooted().decide().incident.shutdown, None);
}

#[test]
fn shutdown_is_forgotten_after_a_healthy_day_or_after_failed_tests() {
    let ignored =
        Case::healthy().shut_down_by(Trigger::User, |shutdown| shutdown.at_ms = NOW_MS - DAY_MS);
    assert_eq!(ignored.decide().incident.shutdown, None);

    let faulty = Case::unhealthy()
        .shut_down_by(Trigger::Policy, |_| {})
        .machine(|machine| {
            (machine.power, machine.tests) = (Power::Off, Tests::Failed);
        });
    assert_eq!(
        (faulty.action(), faulty.decide().incident.shutdown),
        (None, None)
    );
}

#[test]
fn cordoned_machine_is_powered_on_only_if_a_request_has_left_it_off() {
    let cordoned = |is_accepted, has_tried_power_on| {
        Case::unhealthy()
            .off()
            .machine(|machine| machine.is_cordoned_by_user = true)
            .shut_down_by(Trigger::User, |shutdown| {
                (shutdown.is_accepted, shutdown.has_tried_power_on) =
                    (is_accepted, has_tried_power_on);
            })
    };
    assert_eq!(cordoned(true, false).action(), Some(Action::PowerOn));
    assert_eq!(cordoned(true, true).action(), None);
    assert_eq!(cordoned(false, false).action(), None);

    let labelled = cordoned(true, true).machine(|machine| {
        machine.label = Label::Restart;
        machine.incident.label_restart = Some((NOW_MS, "old".to_owned()));
    });
    assert_eq!(
        (labelled.action(), labelled.decide().blocker),
        (Some(Action::PowerOn), None)
    );

    let exhausted = cordoned(true, true).requested().machine(|machine| {
        machine.incident.tried = [
            (RepairStep::Restart, NOW_MS),
            (RepairStep::PowerCycle, NOW_MS),
        ]
        .into();
    });
    assert_eq!(
        (exhausted.action(), exhausted.decide().blocker),
        (Some(Action::PowerOn), Some(Blocker::NoStepLeft))
    );
}
