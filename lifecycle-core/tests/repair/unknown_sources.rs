//! Invariants of the decision that a controller would make if a source could not be read in the current state.

use lifecycle_core::Power;
use lifecycle_core::repair::{
    Action, Machine, MachineDecision, Membership, Phase, Pool, Trigger, decide,
};

pub(crate) fn check(pool: &Pool) {
    check_without_nodes(pool);
    check_without_ready_checks(pool);
}

fn assert_no_new_disruption(machine: &Machine, decision: &MachineDecision) {
    let (before, after) = (&machine.incident, &decision.incident);
    let disrupts = matches!(
        decision.action,
        Some(Action::TakeOutOfService { .. } | Action::ShutDown | Action::CutPower | Action::Fence)
    );
    let starts_step = before.attempt.is_none() && after.attempt.is_some();
    assert!(
        !disrupts && !starts_step && after.counted_ms <= before.counted_ms,
        "{machine:#?}\n{decision:#?}"
    );
}

fn check_without_nodes(pool: &Pool) {
    let unknown = Pool {
        are_nodes_unknown: true,
        ..pool.clone()
    };
    let decisions = decide(&unknown)
        .machines
        .into_iter()
        .zip(decide(pool).machines);
    for (machine, (decision, with_nodes)) in pool.machines.iter().zip(decisions) {
        assert_no_new_disruption(machine, &decision);
        assert!(!decision.removes_fence && decision.action != Some(Action::Release));
        assert!(
            machine.incident.leaving_step().is_some() || decision.incident.leaving_step().is_none()
        );

        // A fence keeps its machine off until its timeout.
        let is_fencing = decision
            .incident
            .attempt
            .as_ref()
            .is_some_and(|it| it.phase == Phase::Fencing);
        if with_nodes.action == Some(Action::PowerOn) && !is_fencing {
            assert_eq!(decision.action, with_nodes.action, "{machine:#?}");
        }
    }
}

fn check_without_ready_checks(pool: &Pool) {
    let mut unknown = pool.clone();
    for machine in &mut unknown.machines {
        machine.is_health_unknown = machine.power == Power::On
            && machine.membership == Membership::InService
            && machine.health_failure.is_some();
    }
    for (machine, decision) in unknown.machines.iter().zip(decide(&unknown).machines) {
        let is_requested = decision
            .incident
            .attempt
            .as_ref()
            .is_some_and(|it| it.trigger != Trigger::Policy);
        if machine.is_health_unknown && !is_requested {
            assert_no_new_disruption(machine, &decision);
        }
    }
}
