//! When a node is fenced, and when its taint is removed.

use lifecycle_core::repair::{
    Action, ActionReport, Blocker, Fence, MachineDecision, Outcome, Phase, Pool, Step, Trigger,
    decide,
};
use lifecycle_core::spec::Repair;
use lifecycle_core::{Millis, Power};

use super::{Case, MINUTE_MS, NOW_MS};

const POLL_MS: Millis = 10_000;

type Edit = fn(&mut Pool);

/// A power cycle has powered the machine off this long ago, and its node has no taint yet.
fn dead_node(off_for_ms: Millis) -> Case {
    Case::repairing(Step::PowerCycle, Phase::Fencing, off_for_ms)
        .with_fencing()
        .drained()
        .off()
        .machine(|machine| machine.is_confirmed_off = true)
}

fn decide_after(off_for_ms: Millis, edit: impl FnOnce(&mut Pool)) -> MachineDecision {
    let mut pool = dead_node(off_for_ms).0;
    edit(&mut pool);
    decide(&pool).machines.remove(0)
}

fn report_fencing(pool: &mut Pool, outcome: Outcome) {
    pool.machines[0].last_action = Some(ActionReport {
        action: Action::Fence,
        started_ms: NOW_MS,
        outcome,
    });
}

fn taint(pool: &mut Pool, age_ms: Millis) {
    pool.machines[0].fence = Fence::Own {
        since_ms: NOW_MS - age_ms,
        has_rebooted: false,
    };
    pool.machines[0].fenced_workloads = vec!["pod".to_owned()];
}

#[test]
fn node_is_fenced_once_its_machine_is_confirmed_off_however_late() {
    for off_for_ms in [0, 10 * MINUTE_MS] {
        let decision = decide_after(off_for_ms, |_| {});
        assert_eq!(decision.action, Some(Action::Fence));
        assert_eq!(decision.check_at_ms, Some(NOW_MS + POLL_MS));
        assert_eq!(decision.incident.fence.blocker, None);
    }
}

#[test]
fn each_obstacle_prevents_fencing_and_is_named() {
    let obstacles: [(Edit, &str); 6] = [
        (
            |pool| pool.machines[0].fence = Fence::Foreign,
            "another client",
        ),
        (|pool| pool.machines[0].fence = Fence::NoNode, "no node"),
        (|pool| pool.machines[0].power = Power::Error, "BMC"),
        (
            |pool| pool.machines[0].protection = Some(Blocker::InMaintenance),
            "maintenance",
        ),
        (
            |pool| pool.machines[0].restart_blocker = Some(Blocker::VmHost),
            "VM host",
        ),
        (
            |pool| {
                for machine in &mut pool.machines {
                    machine.health_failure = Some("NotReady".to_owned());
                    machine.is_node_ready = false;
                }
            },
            "max_unhealthy",
        ),
    ];
    for (add_obstacle, reason) in obstacles {
        let decision = decide_after(0, add_obstacle);
        assert_ne!(decision.action, Some(Action::Fence), "{reason}");
        let blocker = decision.incident.fence.blocker.expect(reason);
        assert!(blocker.contains(reason), "{blocker}");
    }
}

#[test]
fn machine_is_powered_on_at_once_if_its_node_needs_no_fence() {
    let edits: [Edit; 4] = [
        |pool| pool.policy.repair = Some(Repair::default()),
        |pool| pool.policy.is_managed = true,
        |pool| pool.machines[0].is_node_ready = true,
        |pool| pool.machines[0].health_failure = None,
    ];
    for (index, edit) in edits.into_iter().enumerate() {
        let decision = decide_after(0, edit);
        assert_eq!(decision.action, Some(Action::PowerOn), "edit {index}");
        assert_eq!(decision.incident.fence, Default::default(), "edit {index}");
    }
}

#[test]
fn confirmation_of_the_power_off_is_awaited_for_two_minutes() {
    let unconfirmed: Edit = |pool| pool.machines[0].is_confirmed_off = false;
    for (off_for_ms, delay_ms) in [(0, 0), (2 * MINUTE_MS - 1, POLL_MS)] {
        let decision = decide_after(off_for_ms, unconfirmed);
        assert_eq!(decision.action, None);
        assert_eq!(decision.check_at_ms, Some(NOW_MS + delay_ms));
    }

    let decision = decide_after(2 * MINUTE_MS, unconfirmed);
    assert_eq!(decision.action, Some(Action::PowerOn));
    assert!(decision.incident.fence.failure.unwrap().contains("BMC"));
}

#[test]
fn failed_fencing_is_recorded_and_the_step_continues() {
    let retry = decide_after(MINUTE_MS, |pool| report_fencing(pool, Outcome::Incomplete));
    assert_eq!(retry.action, Some(Action::Fence));

    for (outcome, failure) in [
        (Outcome::Incomplete, "not accepted"),
        (Outcome::Done, "removed the taint"),
        (Outcome::Failed("forbidden".to_owned()), "forbidden"),
    ] {
        let decision = decide_after(2 * MINUTE_MS, |pool| report_fencing(pool, outcome));
        assert_eq!(decision.action, Some(Action::PowerOn), "{failure}");
        assert!(decision.incident.fence.failure.unwrap().contains(failure));
    }
}

#[test]
fn fenced_machine_stays_off_until_its_pods_leave_or_five_minutes_pass() {
    for (age_ms, delay_ms) in [(0, POLL_MS), (5 * MINUTE_MS - 1, 1)] {
        let decision = decide_after(age_ms, |pool| taint(pool, age_ms));
        assert_eq!((decision.action, decision.removes_fence), (None, false));
        assert_eq!(decision.check_at_ms, Some(NOW_MS + delay_ms));
        assert!(decision.incident.fence.is_set);
    }

    let timed_out = decide_after(5 * MINUTE_MS, |pool| taint(pool, 5 * MINUTE_MS));
    assert_eq!(timed_out.action, Some(Action::PowerOn));
    let emptied = decide_after(0, |pool| {
        taint(pool, 0);
        pool.machines[0].fenced_workloads.clear();
    });
    assert_eq!(emptied.action, Some(Action::PowerOn));
}

#[test]
fn only_the_repairs_own_taint_is_removed_from_a_running_node() {
    let own = |has_rebooted| Fence::Own {
        since_ms: NOW_MS,
        has_rebooted,
    };
    for (fence, is_ready, is_removed) in [
        (own(false), false, false),
        (own(true), false, true),
        (own(false), true, true),
        (Fence::Foreign, true, false),
    ] {
        let decision = decide_after(0, |pool| {
            pool.machines[0].fence = fence;
            pool.machines[0].is_node_ready = is_ready;
        });
        assert_eq!(decision.removes_fence, is_removed, "{fence:?}, {is_ready}");
    }
}

#[test]
fn one_shot_run_removes_a_taint_before_it_ends() {
    let fence = Fence::Own {
        since_ms: NOW_MS,
        has_rebooted: true,
    };
    assert!(
        Case::healthy()
            .machine(|machine| machine.fence = fence)
            .decide()
            .is_pending
    );
}

#[test]
fn node_that_was_healthy_until_its_requested_restart_is_not_fenced() {
    for (trigger, failed_after_ms, action) in [
        (Trigger::User, 1, Action::PowerOn),
        (Trigger::User, 0, Action::Fence),
        (Trigger::User, -1, Action::Fence),
        (Trigger::Policy, 1, Action::Fence),
    ] {
        let case = dead_node(0)
            .shut_down_by(trigger, |_| {})
            .machine(|machine| {
                let incident = &mut machine.incident;
                incident.since_ms = incident
                    .shutdown
                    .as_ref()
                    .map(|shutdown| shutdown.at_ms + failed_after_ms);
            });
        assert_eq!(
            case.action(),
            Some(action),
            "{trigger:?}, {failed_after_ms}"
        );
    }
}

#[test]
fn recorded_failure_is_cleared_once_no_fence_is_missing() {
    let tainted = dead_node(0).pool(|pool| taint(pool, 0));
    for (case, is_kept) in [
        (Case::unhealthy().with_fencing(), true),
        (Case::unhealthy().without_policy(), true),
        (Case::unhealthy(), false),
        (Case::healthy().without_policy(), false),
        (tainted, false),
    ] {
        let case =
            case.machine(|machine| machine.incident.fence.failure = Some("refused".to_owned()));
        assert_eq!(case.decide().incident.fence.failure.is_some(), is_kept);
    }
}
