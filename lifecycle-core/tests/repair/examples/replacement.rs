//! A machine that leaves its pool, until it is marked Broken.

use lifecycle_core::repair::{
    Action, Blocker, Membership, Outcome, Phase, Retirement, State, Step, Trigger,
};

use super::{Case, MINUTE_MS, RETURN, failed};

fn leaving(step: Step, membership: Membership, for_ms: i64) -> Case {
    Case::repairing(step, Phase::Leaving, for_ms).machine(|machine| machine.membership = membership)
}

fn retiring(stage: Retirement) -> Case {
    Case::unhealthy()
        .off()
        .machine(|machine| machine.membership = Membership::Retiring(stage))
}

fn managed(case: Case) -> Case {
    case.pool(|pool| pool.policy.is_managed = true)
}

#[track_caller]
fn assert_pending(case: &Case, expected: bool) {
    let machine = &case.0.machines[0];
    assert_eq!(case.decide().is_pending, expected, "{machine:?}");
}

#[test]
fn replacement_powers_its_machine_off_only_to_fence_it() {
    let case = Case::repairing(Step::Replace, Phase::PoweringOff, 0);
    assert_eq!(case.action(), Some(Action::RemoveFromPool));
    assert_eq!(case.with_fencing().action(), Some(Action::CutPower));
}

#[test]
fn removal_is_requested_until_it_has_succeeded() {
    for membership in [Membership::Leaving, Membership::Joining] {
        let case = leaving(Step::Redeploy, membership, 0);
        assert_eq!(case.action(), Some(Action::RemoveFromPool));
        assert_eq!(
            case.after(Action::RemoveFromPool, Outcome::Done).action(),
            None
        );
    }
}

#[test]
fn one_shot_run_leaves_a_removed_machine_to_the_rollout() {
    let redeployed = || leaving(Step::Redeploy, Membership::Leaving, 0);
    for (case, is_pending) in [
        (redeployed(), true),
        (
            redeployed().after(Action::RemoveFromPool, Outcome::Running),
            true,
        ),
        (
            redeployed().after(Action::RemoveFromPool, Outcome::Done),
            false,
        ),
        (leaving(Step::Redeploy, Membership::ReleaseFailed, 0), true),
        (leaving(Step::Replace, Membership::ReleaseFailed, 0), false),
        (Case::repairing(Step::Restart, Phase::Booting, 0), true),
    ] {
        assert_pending(&case, is_pending);
    }
}

#[test]
fn redeployment_whose_release_fails_for_15_minutes_becomes_a_replacement() {
    let step = |for_ms| {
        leaving(Step::Redeploy, Membership::ReleaseFailed, for_ms)
            .decide()
            .incident
            .leaving_step()
    };
    assert_eq!(step(15 * MINUTE_MS - 1), Some(Step::Redeploy));
    assert_eq!(step(15 * MINUTE_MS), Some(Step::Replace));
}

#[test]
fn recovery_cancels_a_replacement_unless_a_cluster_performs_it() {
    let recovered = Case::healthy().in_step(Step::Replace, Trigger::Policy, Phase::Leaving, 0);
    assert!(matches!(recovered.phase(), Some(Phase::Finishing(_))));
    assert_ne!(managed(recovered.clone()).action(), Some(RETURN));
    assert_eq!(managed(recovered).phase(), Some(Phase::Leaving));
}

#[test]
fn replaced_machine_is_released_reserved_powered_off_and_marked_broken() {
    let running =
        retiring(Retirement::Reserved).machine(|machine| machine.power = lifecycle_core::Power::On);
    for (case, action, step) in [
        (
            retiring(Retirement::NotReleased),
            Some(Action::Release),
            Some(Step::Release),
        ),
        (retiring(Retirement::Releasing), None, None),
        (
            retiring(Retirement::Free),
            Some(Action::Reserve),
            Some(Step::MarkBroken),
        ),
        (running, Some(Action::CutPower), Some(Step::MarkBroken)),
        (
            retiring(Retirement::Reserved),
            Some(Action::MarkBroken),
            Some(Step::MarkBroken),
        ),
        (retiring(Retirement::Finished), Some(Action::Forget), None),
        (
            retiring(Retirement::Free)
                .machine(|machine| machine.protection = Some(Blocker::Locked)),
            None,
            None,
        ),
        (
            retiring(Retirement::Free).pool(|pool| pool.policy.service_step = Some(Step::Restart)),
            None,
            None,
        ),
    ] {
        let decision = case.decide();
        assert_eq!(
            (decision.action, decision.next.map(|next| next.step)),
            (action, step)
        );
    }
}

#[test]
fn cluster_is_asked_once_to_release_a_replaced_worker() {
    let replaced = managed(leaving(
        Step::Replace,
        Membership::Retiring(Retirement::NotReleased),
        0,
    ));
    let decision = replaced.decide();
    assert_eq!(
        (decision.action, decision.state),
        (Some(Action::RemoveFromPool), State::InRepair)
    );
    assert_eq!(decision.next.unwrap().step, Step::Replace);

    assert_eq!(
        replaced
            .after(Action::RemoveFromPool, Outcome::Done)
            .action(),
        None
    );
    assert_eq!(managed(retiring(Retirement::NotReleased)).action(), None);
}

#[test]
fn one_shot_run_tries_a_stuck_machine_once() {
    for (case, is_pending) in [
        (retiring(Retirement::NotReleased), true),
        (
            retiring(Retirement::NotReleased).after(Action::Release, Outcome::Running),
            true,
        ),
        (
            retiring(Retirement::NotReleased).after(Action::Release, failed()),
            false,
        ),
        (
            retiring(Retirement::Free).after(Action::Reserve, Outcome::Done),
            true,
        ),
    ] {
        assert_pending(&case, is_pending);
    }
}

#[test]
fn retiring_machine_keeps_its_incident_and_names_its_blocker() {
    let locked =
        retiring(Retirement::Free).machine(|machine| machine.protection = Some(Blocker::Locked));
    assert_eq!(locked.decide().blocker, Some(Blocker::Locked));
    for case in [locked.clone(), locked.without_nodes()] {
        assert!(case.decide().system_id == "m0" && !case.needs_write());
    }
}
