//! Which controller may act on a step, and when.

use lifecycle_core::repair::{
    Action, Blocker, CLAIM_SETTLE_MS, LEASE_MS, Outcome, Phase, Step, Trigger,
};

use super::{Case, MINUTE_MS, NOW_MS};

fn powering_on() -> Case {
    Case::repairing(Step::Restart, Phase::PoweringOn, MINUTE_MS).off()
}

#[test]
fn step_of_another_controller_is_left_alone_until_its_lease_expires() {
    let leased = powering_on()
        .leased_by_other(LEASE_MS - 1)
        .machine(|machine| machine.installation = Some(1));
    assert_eq!(leased.decide().blocker, Some(Blocker::OtherController));
    assert!(leased.action().is_none() && !leased.needs_write());

    let taken = powering_on().leased_by_other(LEASE_MS).decide();
    let attempt = taken.incident.attempt.unwrap();
    assert_eq!((&*attempt.holder, attempt.is_reclaimed), ("first", false));
    assert_eq!(
        (taken.action, taken.check_at_ms),
        (None, Some(NOW_MS + CLAIM_SETTLE_MS))
    );
}

#[test]
fn one_shot_run_waits_for_another_controller_only_if_it_wants_the_result() {
    let leased = || Case::repairing(Step::Restart, Phase::Booting, 0).leased_by_other(0);
    assert!(leased().decide().is_pending);
    assert!(leased().without_policy().requested().decide().is_pending);
    assert!(!leased().without_policy().decide().is_pending);

    assert!(leased().without_nodes().off().decide().is_pending);
    assert!(!leased().without_nodes().decide().is_pending);
}

#[test]
fn controller_acts_once_an_observation_has_confirmed_its_claim() {
    let claimed = |age_ms| powering_on().attempt(|attempt| attempt.claimed_ms = NOW_MS - age_ms);
    assert_eq!(claimed(CLAIM_SETTLE_MS - 1).action(), None);

    let settled = claimed(CLAIM_SETTLE_MS).decide();
    assert_eq!(
        (settled.action, settled.check_at_ms),
        (Some(Action::PowerOn), None)
    );

    let slow_observation = claimed(0).pool(|pool| pool.observed_ms -= MINUTE_MS);
    assert_eq!(slow_observation.action(), None);
}

#[test]
fn expired_own_lease_is_confirmed_again_but_not_twice() {
    let expired = powering_on().attempt(|attempt| attempt.renewed_ms = NOW_MS - LEASE_MS);
    let first = expired.decide();
    assert!(first.action.is_none() && first.incident.attempt.unwrap().is_reclaimed);

    let second = expired
        .attempt(|attempt| attempt.is_reclaimed = true)
        .decide();
    assert_eq!(second.action, Some(Action::PowerOn));
    assert!(!second.incident.attempt.unwrap().is_reclaimed);
}

#[test]
fn lease_is_stored_once_a_minute() {
    let renewed = |age_ms| {
        Case::repairing(Step::Restart, Phase::Booting, 0)
            .attempt(|attempt| attempt.renewed_ms = NOW_MS - age_ms)
    };
    assert!(!renewed(MINUTE_MS - 1).needs_write());
    assert!(renewed(MINUTE_MS).needs_write());
}

#[test]
fn running_action_is_not_repeated() {
    let decision = powering_on()
        .after(Action::PowerOn, Outcome::Running)
        .decide();
    assert_eq!((decision.action, decision.is_pending), (None, true));
}

#[test]
fn repair_drops_only_an_abandoned_claim_of_a_rolling_restart() {
    let claimed = |phase| {
        Case::healthy()
            .in_step(Step::Restart, Trigger::Service, phase, 0)
            .machine(|machine| machine.installation = Some(1))
    };
    assert_eq!(
        claimed(Phase::Claimed).leased_by_other(LEASE_MS).phase(),
        None
    );

    assert!(!claimed(Phase::Claimed).leased_by_other(0).needs_write());
    assert!(
        !claimed(Phase::Draining)
            .leased_by_other(LEASE_MS)
            .needs_write()
    );
    let own = claimed(Phase::Claimed).attempt(|attempt| attempt.renewed_ms -= LEASE_MS);
    assert!(!own.needs_write());
}
