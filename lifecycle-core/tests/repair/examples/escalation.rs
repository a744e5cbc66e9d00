//! The steps that a policy skips.

use lifecycle_core::repair::{Blocker, Step, Tests};
use lifecycle_core::spec::{Repair, RepairStep};

use super::{Case, NOW_MS};

fn next_step(case: &Case) -> Result<Step, Blocker> {
    let decision = case.decide();
    decision
        .next
        .map(|next| next.step)
        .ok_or_else(|| decision.blocker.unwrap())
}

#[test]
fn machine_with_failed_tests_is_not_restarted_or_redeployed() {
    let redeploying = Case::unhealthy().pool(|pool| pool.policy.redeploys_first = true);
    let by_user = redeploying
        .clone()
        .machine(|machine| machine.tests = Tests::Failed);
    assert_eq!(next_step(&by_user.requested()), Err(Blocker::FailedTests));

    let by_repair = redeploying.machine(|machine| machine.incident.has_failed_tests = true);
    assert_eq!(next_step(&by_repair), Ok(Step::Replace));
}

#[test]
fn machine_that_cannot_be_tested_is_replaced_only_after_another_step_has_failed() {
    let untestable = |repair| {
        Case::unhealthy()
            .pool(|pool| pool.policy.repair = Some(repair))
            .machine(|machine| machine.test_blocker = Some(Blocker::UnknownSystem))
    };
    assert_eq!(
        next_step(&untestable(Repair::new().test_after_s(600))),
        Err(Blocker::UnknownSystem)
    );

    let restarted =
        untestable(Repair::new().restart_after_s(300).test_after_s(600)).machine(|machine| {
            machine.incident.tried.insert(RepairStep::Restart, NOW_MS);
        });
    assert_eq!(next_step(&restarted), Ok(Step::Replace));
}
