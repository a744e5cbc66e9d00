//! The warning that a cluster's own health check could replace a machine before a repair step finishes.

use lifecycle_core::repair::{Policy, Step, first_preempted_step};
use lifecycle_core::spec::Repair;

/// Restarts after 5 minutes, power-cycles after 20 minutes, and replaces after an hour.
fn escalating_policy() -> Policy {
    Policy {
        repair: Some(Repair::new().restart_after_s(300).power_cycle_after_s(1200)),
        replace_after_s: Some(3600),
        ..Policy::default()
    }
}

#[test]
fn suspendable_health_check_preempts_the_first_step_not_due_before_its_timeout() {
    let preempted = |timeout_s| first_preempted_step(&escalating_policy(), false, timeout_s, true);
    assert_eq!(preempted(300), Some(Step::Restart));
    assert_eq!(preempted(301), Some(Step::PowerCycle));
    assert_eq!(preempted(3600), Some(Step::Replace));
    assert_eq!(preempted(3601), None);
}

#[test]
fn unsuspended_health_check_preempts_a_step_during_shutdown_and_boot() {
    let preempted = |timeout_s| first_preempted_step(&escalating_policy(), false, timeout_s, false);
    assert_eq!(preempted(600), Some(Step::Restart));
    assert_eq!(preempted(300 + 40 * 60), Some(Step::Restart));
    assert_eq!(preempted(300 + 40 * 60 + 1), Some(Step::PowerCycle));
}

#[test]
fn requested_restart_is_preempted_only_by_a_check_that_keeps_running() {
    let policy = Policy::default();
    assert_eq!(
        first_preempted_step(&policy, true, 600, false),
        Some(Step::Restart)
    );
    assert_eq!(first_preempted_step(&policy, true, 600, true), None);
}

#[test]
fn replacement_without_a_repair_policy_is_not_a_repair_step() {
    let policy = Policy {
        repair: None,
        ..escalating_policy()
    };
    assert_eq!(first_preempted_step(&policy, false, 600, false), None);
}
