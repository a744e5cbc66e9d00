//! Examples of the disruption rule: which other machines delay a repair or a rolling restart.

use lifecycle_core::repair::{
    Attempt, Blocker, Incident, Machine, Membership, Phase, Policy, Pool, Step, Trigger, decide,
};

#[derive(Clone, Copy, Debug)]
enum MachineKind {
    Healthy,
    Unhealthy,
    Cordoned,
    Locked,
    InMaintenance,
    Leaving,
    InService,
    /// A rolling restart has failed on the machine.
    Halted,
}

use MachineKind::*;

const REPAIR_MODE: Option<Step> = None;
const ROLLING_RESTART_MODE: Option<Step> = Some(Step::Restart);

fn machine(system_id: &str, kind: MachineKind) -> Machine {
    let mut machine = Machine {
        system_id: system_id.into(),
        ..Machine::default()
    };
    let step = |holder| Incident {
        attempt: Some(Attempt {
            phase: Phase::Draining,
            ..Attempt::new(Step::Restart, Trigger::Service, holder, 0)
        }),
        ..Incident::default()
    };
    match kind {
        Healthy => {}
        Unhealthy => machine.health_failure = Some("down".into()),
        Cordoned => machine.is_cordoned_by_user = true,
        Locked => machine.protection = Some(Blocker::Locked),
        InMaintenance => machine.protection = Some(Blocker::InMaintenance),
        Leaving => machine.membership = Membership::Leaving,
        InService => machine.incident = step("other"),
        Halted => machine.incident = step(""),
    }
    machine
}

/// Returns a pool of two in which the restart of the first machine is requested.
fn two_machine_pool(
    service_step: Option<Step>,
    candidate: MachineKind,
    other: MachineKind,
    max_parallel: u32,
) -> Pool {
    let candidate = Machine {
        requested_ms: Some(0),
        ..machine("a", candidate)
    };
    Pool {
        controller: "own".into(),
        policy: Policy {
            service_step,
            max_parallel,
            ..Policy::default()
        },
        machines: vec![candidate, machine("b", other)],
        ..Pool::default()
    }
}

fn restart_blocker(pool: &Pool) -> Option<Blocker> {
    let decision = decide(pool).machines.remove(0);
    assert_eq!(
        decision.incident.attempt.is_some(),
        decision.blocker.is_none()
    );
    decision.blocker
}

const MAX_PARALLEL_BLOCKER: Option<Blocker> = Some(Blocker::MaxParallel {
    unavailable: 1,
    limit: 1,
});

#[test]
fn every_unavailable_machine_delays_the_restart_of_a_healthy_machine() {
    for other in [Cordoned, Locked, InMaintenance, Leaving, InService, Halted] {
        for operation in [REPAIR_MODE, ROLLING_RESTART_MODE] {
            assert_eq!(
                restart_blocker(&two_machine_pool(operation, Healthy, other, 1)),
                MAX_PARALLEL_BLOCKER,
                "{other:?}"
            );
            assert_eq!(
                restart_blocker(&two_machine_pool(operation, Healthy, other, 2)),
                None,
                "{other:?}"
            );
        }
    }
    assert_eq!(
        restart_blocker(&two_machine_pool(REPAIR_MODE, Healthy, Unhealthy, 1)),
        MAX_PARALLEL_BLOCKER
    );
}

#[test]
fn only_work_in_progress_delays_the_repair_of_an_unhealthy_machine() {
    for other in [Unhealthy, Cordoned, Locked, InMaintenance, Halted] {
        assert_eq!(
            restart_blocker(&two_machine_pool(REPAIR_MODE, Unhealthy, other, 1)),
            None,
            "{other:?}"
        );
    }
    for other in [Leaving, InService] {
        assert_eq!(
            restart_blocker(&two_machine_pool(REPAIR_MODE, Unhealthy, other, 1)),
            MAX_PARALLEL_BLOCKER,
            "{other:?}"
        );
    }
}

#[test]
fn cordoned_machines_do_not_block_each_other() {
    assert_eq!(
        restart_blocker(&two_machine_pool(REPAIR_MODE, Cordoned, Cordoned, 1)),
        None
    );
    assert_eq!(
        restart_blocker(&two_machine_pool(REPAIR_MODE, Cordoned, Unhealthy, 1)),
        MAX_PARALLEL_BLOCKER
    );
}

#[test]
fn rolling_restart_waits_for_an_unhealthy_machine_or_a_busy_cluster_despite_a_free_slot() {
    let waits = Some(Blocker::OthersUnhealthy);
    assert_eq!(
        restart_blocker(&two_machine_pool(
            ROLLING_RESTART_MODE,
            Healthy,
            Unhealthy,
            5
        )),
        waits
    );
    let busy = Pool {
        is_cluster_busy: true,
        ..two_machine_pool(ROLLING_RESTART_MODE, Healthy, Healthy, 5)
    };
    assert_eq!(restart_blocker(&busy), waits);
}

#[test]
fn pause_stops_every_new_step() {
    for operation in [REPAIR_MODE, ROLLING_RESTART_MODE] {
        for candidate in [Healthy, Cordoned, Unhealthy] {
            let paused = Pool {
                is_paused: true,
                ..two_machine_pool(operation, candidate, Healthy, 5)
            };
            assert_eq!(restart_blocker(&paused), Some(Blocker::Paused));
        }
    }
}
