//! How each machine counts towards `max_parallel` and `max_unhealthy`.

use lifecycle_core::repair::Availability::{Available, Held, InProgress, Unhealthy};
use lifecycle_core::repair::Membership::{
    FailedToJoin, InService, Joining, Leaving, Releasing, Retiring,
};
use lifecycle_core::repair::{Blocker, Machine, Phase, Retirement, Step, Trigger, decide};

use super::{Case, Edit, HOUR_MS, MINUTE_MS, NOW_MS, attempt, fail};

#[test]
fn availability_says_whether_a_machine_will_return_by_itself() {
    let plain: Edit = |case| case;
    let locked: Edit = |case| case.machine(|machine| machine.protection = Some(Blocker::Locked));
    let replaced: Edit = |case| case.in_step(Step::Replace, Trigger::Policy, Phase::Leaving, 0);
    let rolling: Edit = |case| case.pool(|pool| pool.policy.service_step = Some(Step::Restart));
    let managed: Edit = |case| case.pool(|pool| pool.policy.is_managed = true);
    let undrained = |for_ms| {
        Case::unhealthy().machine(|machine| machine.awaiting_drain_ms = Some(NOW_MS - for_ms))
    };
    let unhealthy = Case::unhealthy;

    let table = [
        (InService, plain(unhealthy()), Unhealthy),
        (
            InService,
            unhealthy().machine(|machine| machine.protection = Some(Blocker::BeingServiced)),
            InProgress,
        ),
        (Joining, plain(unhealthy()), Available),
        (Joining, rolling(unhealthy()), Unhealthy),
        (Joining, rolling(Case::healthy()), Available),
        (
            Joining,
            unhealthy().machine(|machine| machine.incident.redeployed_ms = Some(NOW_MS)),
            InProgress,
        ),
        (Releasing, replaced(unhealthy()), Available),
        (FailedToJoin, locked(unhealthy()), Available),
        (FailedToJoin, replaced(unhealthy()), InProgress),
        (FailedToJoin, locked(replaced(unhealthy())), Held),
        (Leaving, undrained(20 * MINUTE_MS - 1), InProgress),
        (Leaving, undrained(20 * MINUTE_MS), Held),
        (
            Retiring(Retirement::NotReleased),
            managed(replaced(unhealthy())),
            InProgress,
        ),
        (
            Retiring(Retirement::NotReleased),
            rolling(replaced(unhealthy())),
            Available,
        ),
        (
            Retiring(Retirement::Free),
            managed(replaced(unhealthy())),
            Available,
        ),
    ];
    for (row, (membership, case, expected)) in table.into_iter().enumerate() {
        let decision = case
            .machine(|machine| machine.membership = membership)
            .decide();
        assert_eq!(decision.availability, expected, "row {row}");
    }
}

#[test]
fn earlier_of_two_claims_keeps_the_slot() {
    let claimed = |own_age_ms| {
        let other = attempt(
            Step::Restart,
            Trigger::Policy,
            Phase::Claimed,
            2 * MINUTE_MS,
        );
        Case::repairing(Step::Restart, Phase::Claimed, own_age_ms)
            .machine(|machine| machine.incident.counted_ms = HOUR_MS)
            .neighbour(fail)
            .neighbour(|machine| machine.incident.attempt = Some(other))
    };
    assert_eq!(claimed(3 * MINUTE_MS).phase(), Some(Phase::Draining));
    assert_eq!(claimed(MINUTE_MS).phase(), None);
}

#[test]
fn machines_whose_state_a_user_explains_do_not_count_towards_max_unhealthy() {
    let five = Case::healthy().pool(|pool| pool.machines[..5].iter_mut().for_each(fail));
    assert_eq!(
        decide(&five.0).too_many_unhealthy,
        ["m0", "m1", "m2", "m3", "m4"]
    );

    let explanations: [fn(&mut Machine); 3] = [
        |machine| machine.is_cordoned_by_user = true,
        |machine| machine.protection = Some(Blocker::InMaintenance),
        |machine| {
            machine.incident.attempt =
                Some(attempt(Step::Restart, Trigger::User, Phase::Booting, 0));
        },
    ];
    for explain in explanations {
        assert_eq!(
            decide(&five.clone().machine(explain).0).too_many_unhealthy,
            [""; 0]
        );
    }
}
