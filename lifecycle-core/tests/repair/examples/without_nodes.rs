//! What a step still does while Kubernetes cannot be read.

use lifecycle_core::repair::{
    Action, Fence, LEASE_MS, Outcome, POWER_OFF_TIMEOUT_MS, Phase, Step, Tests,
};

use super::{Case, HOUR_MS, MINUTE_MS};

fn blind(step: Step, phase: Phase, for_ms: i64) -> Case {
    Case::repairing(step, phase, for_ms).without_nodes()
}

#[test]
fn accepted_power_off_is_followed_but_never_times_out() {
    let powering_off = blind(Step::Restart, Phase::PoweringOff, 0);
    assert_eq!(
        (powering_off.action(), powering_off.phase()),
        (None, Some(Phase::PoweringOff))
    );
    assert_eq!(
        powering_off.after(Action::ShutDown, Outcome::Done).phase(),
        Some(Phase::ShuttingDown)
    );

    let overdue = blind(Step::Restart, Phase::ShuttingDown, HOUR_MS);
    assert_eq!(overdue.phase(), Some(Phase::ShuttingDown));
    assert_eq!(overdue.off().action(), Some(Action::PowerOn));
}

#[test]
fn tests_start_only_on_a_machine_that_is_off() {
    let starting = || blind(Step::Test, Phase::StartingTests, 0);
    assert_eq!(starting().action(), None);
    assert_eq!(starting().off().action(), Some(Action::StartTests));
    assert_eq!(
        starting()
            .machine(|machine| machine.tests = Tests::Running)
            .phase(),
        Some(Phase::Testing)
    );
}

#[test]
fn machine_stays_off_for_as_long_as_a_fence_could_last() {
    let fencing = |for_ms| blind(Step::PowerCycle, Phase::Fencing, for_ms);
    assert_eq!(fencing(0).off().action(), Some(Action::PowerOn));
    assert_eq!(
        fencing(0)
            .off()
            .machine(|machine| machine.incident.fence.is_set = true)
            .action(),
        None
    );

    assert_eq!(
        fencing(5 * MINUTE_MS - 1).off().with_fencing().action(),
        None
    );
    assert_eq!(
        fencing(5 * MINUTE_MS).off().with_fencing().action(),
        Some(Action::PowerOn)
    );
    assert_eq!(fencing(0).with_fencing().phase(), Some(Phase::Booting));
}

#[test]
fn fence_record_is_kept() {
    let case = Case::unhealthy()
        .machine(|machine| (machine.fence, machine.incident.fence.is_set) = (Fence::Absent, true));
    assert!(!case.decide().incident.fence.is_set);
    assert!(case.without_nodes().decide().incident.fence.is_set);
}

#[test]
fn one_shot_run_continues_only_until_the_power_on() {
    let taken_over = |phase, for_ms| blind(Step::Restart, phase, for_ms).leased_by_other(LEASE_MS);
    for (case, is_pending) in [
        (taken_over(Phase::PoweringOff, 0), false),
        (taken_over(Phase::PoweringOff, 0).off(), true),
        (
            taken_over(Phase::ShuttingDown, POWER_OFF_TIMEOUT_MS - 1),
            true,
        ),
        (taken_over(Phase::ShuttingDown, POWER_OFF_TIMEOUT_MS), false),
        (
            taken_over(Phase::ShuttingDown, POWER_OFF_TIMEOUT_MS).off(),
            true,
        ),
        (taken_over(Phase::Booting, 0), false),
        (taken_over(Phase::Booting, 0).off(), true),
    ] {
        assert_eq!(
            case.decide().is_pending,
            is_pending,
            "{:?}",
            case.0.machines[0]
        );
    }
}
