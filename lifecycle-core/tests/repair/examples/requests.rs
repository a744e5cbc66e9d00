//! Repairs that a user or a label requests.

use lifecycle_core::repair::{
    Blocker, Ending, Label, Machine, Membership, Phase, Step, Trigger, decide,
};
use lifecycle_core::spec::RepairStep;

use super::{Case, Edit, HOUR_MS, NOW_MS, attempt, fail};

fn labelled(label: Label) -> Case {
    Case::healthy().machine(|machine| machine.label = label)
}

#[test]
fn request_gets_the_free_slot_before_an_older_incident() {
    let requests: [fn(&mut Machine); 2] = [
        |machine| machine.label = Label::Restart,
        |machine| machine.requested_ms = Some(NOW_MS),
    ];
    for request in requests {
        let case = Case::unhealthy()
            .machine(|machine| machine.incident.counted_ms = HOUR_MS)
            .neighbour(fail)
            .neighbour(request);
        let machines = decide(&case.0).machines;
        assert!(machines[1].incident.attempt.is_some());
        assert_eq!(
            machines[0].blocker.as_ref().unwrap().to_string(),
            "1 other machine is unavailable, and `max_parallel` is 1"
        );
    }
}

#[test]
fn step_that_began_with_the_request_counts_as_tried() {
    let tried = |age_ms| {
        let case = Case::unhealthy().machine(|machine| {
            machine.requested_ms = Some(NOW_MS);
            machine
                .incident
                .tried
                .insert(RepairStep::Restart, NOW_MS - age_ms);
        });
        case.decide().next.unwrap().step.to_string()
    };
    assert_eq!([tried(1), tried(0)], ["restart", "power_cycle"]);
}

#[test]
fn one_shot_run_waits_for_a_slot_if_work_will_free_it_or_a_user_has_asked() {
    let held: Edit =
        |case| case.neighbour(|machine| machine.protection = Some(Blocker::InMaintenance));
    let busy = |phase| {
        labelled(Label::Restart).neighbour(|machine| {
            machine.incident.attempt = Some(attempt(Step::Restart, Trigger::User, phase, 0));
        })
    };

    for (case, is_pending) in [
        (held(labelled(Label::Restart)), false),
        (held(Case::healthy().requested()), true),
        (busy(Phase::Booting), true),
        (busy(Phase::Claimed), true),
    ] {
        let decision = case.decide();
        assert!(matches!(
            decision.blocker,
            Some(Blocker::MaxParallel { .. })
        ));
        assert_eq!(decision.is_pending, is_pending);
    }
}

#[test]
fn late_success_of_a_labelled_restart_only_removes_the_label() {
    let restarted = labelled(Label::Restart)
        .machine(|machine| machine.incident.label_restart = Some((NOW_MS, "old".to_owned())));
    assert_eq!(
        restarted.clone().rebooted().phase(),
        Some(Phase::Finishing(Ending::Recovered))
    );

    for case in [restarted.clone(), restarted.rebooted().machine(fail)] {
        assert_eq!(
            case.decide().blocker,
            Some(Blocker::RetryAt(NOW_MS + HOUR_MS))
        );
    }
}

#[test]
fn replace_label_of_a_leaving_machine_is_no_blocker() {
    assert_eq!(
        labelled(Label::Replace).decide().next.unwrap().step,
        Step::Replace
    );
    assert_eq!(
        labelled(Label::Replace)
            .machine(|machine| machine.membership = Membership::Leaving)
            .decide()
            .blocker,
        None
    );
}

#[test]
fn blocker_is_reported_only_for_a_machine_that_needs_a_step() {
    let blocker = |case: Case| {
        case.machine(|machine| machine.protection = Some(Blocker::Locked))
            .decide()
            .blocker
    };
    assert_eq!(blocker(Case::healthy()), None);
    for case in [
        Case::unhealthy(),
        labelled(Label::Restart),
        Case::healthy().requested(),
    ] {
        assert_eq!(blocker(case), Some(Blocker::Locked));
    }
}

#[test]
fn step_records_the_current_failure_unless_the_repair_has_caused_it() {
    let reason = |case: Case| {
        case.requested()
            .machine(|machine| machine.health_failure = Some("is off".to_owned()))
            .decide()
            .incident
            .reason
    };
    let shut_down = || Case::unhealthy().shut_down_by(Trigger::Policy, |_| {});
    assert_eq!(reason(Case::unhealthy().off()), "is off");
    assert_eq!(reason(shut_down()), "is off");
    assert_eq!(reason(shut_down().off()), "NotReady");
    assert_eq!(
        reason(Case::healthy().pool(|pool| pool.policy.service_step = Some(Step::Restart))),
        ""
    );
}
