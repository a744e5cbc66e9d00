//! Decisions that depend on a stored incident: an incident without its newer fields, and the 24-hour history.

use lifecycle_core::repair::{
    Action, Blocker, Incident, Label, Machine, MachineDecision, Policy, Pool, Step, decide,
};
use lifecycle_core::spec::{Repair, RepairStep};
use lifecycle_core::{Millis, Power};
use serde_json::{Value, json};

use crate::{DAY_MS, MINUTE_MS};

const NOW_MS: Millis = 1_800_000_000_000;
const HOUR_AGO_MS: Millis = NOW_MS - 60 * MINUTE_MS;

fn unhealthy_machine(annotation: Value) -> Machine {
    Machine {
        health_failure: Some("port 22 is closed".into()),
        power: Power::On,
        incident: serde_json::from_value(annotation).unwrap(),
        ..Machine::default()
    }
}

/// Decides with a policy that restarts after 10 minutes, power-cycles after 20 and replaces after 30.
fn decide_for(machine: Machine) -> MachineDecision {
    let policy = Policy {
        repair: Some(Repair::new().restart_after_s(600).power_cycle_after_s(1200)),
        replace_after_s: Some(1800),
        ..Policy::default()
    };
    let pool = Pool {
        now_ms: NOW_MS,
        observed_ms: NOW_MS,
        policy,
        machines: vec![machine],
        ..Pool::default()
    };
    decide(&pool).machines.remove(0)
}

/// Returns the next step, and the minutes until it is due.
fn next_step(decision: &MachineDecision) -> (Step, Millis) {
    let next = decision.next.unwrap();
    (next.step, (next.due_ms.unwrap() - NOW_MS) / MINUTE_MS)
}

#[test]
fn annotation_of_an_earlier_release_is_read_whole() {
    let text = r#"{"since_ms":1,"tried":{"restart":2,"power_cycle":3,"test":4},"installed_ms":5,"asked":[6,"id"]}"#;
    let expected = Incident {
        since_ms: Some(1),
        tried: [
            (RepairStep::Restart, 2),
            (RepairStep::PowerCycle, 3),
            (RepairStep::Test, 4),
        ]
        .into(),
        redeployed_ms: Some(5),
        label_restart: Some((6, "id".into())),
        ..Incident::default()
    };
    assert_eq!(serde_json::from_str::<Incident>(text).unwrap(), expected);
    assert_eq!(serde_json::to_string(&expected).unwrap(), text);
}

#[test]
fn incident_of_an_earlier_release_waits_for_the_first_step_again() {
    let decision = decide_for(unhealthy_machine(json!({"since_ms": HOUR_AGO_MS})));
    assert_eq!(next_step(&decision), (Step::Restart, 10));
    assert_eq!(decision.incident.since_ms, Some(NOW_MS));
}

#[test]
fn step_that_an_earlier_release_tried_is_skipped_after_a_full_wait() {
    let annotation = json!({"since_ms": HOUR_AGO_MS, "tried": {"restart": HOUR_AGO_MS}});
    assert_eq!(
        next_step(&decide_for(unhealthy_machine(annotation))),
        (Step::PowerCycle, 20)
    );
}

#[test]
fn label_restart_of_an_earlier_release_is_not_repeated_within_an_hour() {
    let machine = Machine {
        label: Label::Restart,
        boot_id: Some("boot-id".into()),
        ..unhealthy_machine(json!({"asked": [NOW_MS - MINUTE_MS, "boot-id"]}))
    };
    assert_eq!(
        decide_for(machine).blocker,
        Some(Blocker::RetryAt(NOW_MS + 59 * MINUTE_MS))
    );
}

#[test]
fn step_is_allowed_again_after_24_hours() {
    let next_after = |age_ms: Millis| {
        let annotation = json!({"tried": {"restart": NOW_MS - age_ms}});
        next_step(&decide_for(unhealthy_machine(annotation))).0
    };
    assert_eq!(next_after(DAY_MS - 1), Step::PowerCycle);
    assert_eq!(next_after(DAY_MS), Step::Restart);
}

#[test]
fn times_far_in_the_future_neither_skip_a_step_nor_shorten_its_wait() {
    let future_ms = NOW_MS + 365 * DAY_MS;
    let annotation = json!({
        "since_ms": future_ms, "checked_ms": future_ms, "counted_ms": DAY_MS, "tried": {"restart": future_ms},
    });
    assert_eq!(
        next_step(&decide_for(unhealthy_machine(annotation))),
        (Step::Restart, 10)
    );
}

#[test]
fn late_power_on_precedes_a_replacement_that_is_due() {
    let annotation = json!({
        "since_ms": HOUR_AGO_MS, "checked_ms": NOW_MS - MINUTE_MS, "counted_ms": 59 * MINUTE_MS,
        "tried": {"restart": HOUR_AGO_MS, "power_cycle": HOUR_AGO_MS},
        "shutdown": {"step": "power_cycle", "trigger": "policy", "at_ms": HOUR_AGO_MS, "is_accepted": true},
    });
    let decision = decide_for(Machine {
        power: Power::Off,
        ..unhealthy_machine(annotation)
    });
    assert_eq!(
        (decision.action, next_step(&decision)),
        (Some(Action::PowerOn), (Step::PowerOn, 0))
    );
    assert_eq!(decision.incident.attempt, None);
}
