//! Examples of the disruption rule: which other machines delay a repair or a rolling restart.

use lifecycle_core::repair::{
    Attempt, Blocker, Incident, Machine, Membership, Phase, Policy, Pool, Step, Trigger, decide,
};

#[derive(Clone, Copy, Debug)]
enum Kind {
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

use Kind::*;

const REPAIR: Option<Step> = None;
const SERVICE: Option<Step> = Some(Step::Restart);

fn machine(system_id: &str, kind: Kind) -> Machine {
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
fn pool(service_step: Option<Step>, candidate: Kind, other: Kind, max_parallel: u32) -> Pool {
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

fn blocker(pool: &Pool) -> Option<Blocker> {
    let decision = decide(pool).machines.remove(0);
    assert_eq!(
        decision.incident.attempt.is_some(),
        decision.blocker.is_none()
    );
    decision.blocker
}

const FULL: Option<Blocker> = Some(Blocker::MaxParallel {
    unavailable: 1,
    limit: 1,
});

#[test]
fn every_unavailable_machine_delays_the_restart_of_a_healthy_machine() {
    for other in [Cordoned, Locked, InMaintenance, Leaving, InService, Halted] {
        for operation in [REPAIR, SERVICE] {
            assert_eq!(
                blocker(&pool(operation, Healthy, other, 1)),
                FULL,
                "{other:?}"
            );
            assert_eq!(
                blocker(&pool(operation, Healthy, other, 2)),
                None,
                "{other:?}"
            );
        }
    }
    assert_eq!(blocker(&pool(REPAIR, Healthy, Unhealthy, 1)), FULL);
}

#[test]
fn only_work_in_progress_delays_the_repair_of_an_unhealthy_machine() {
    for other in [Unhealthy, Cordoned, Locked, InMaintenance, Halted] {
        assert_eq!(
            blocker(&pool(REPAIR, Unhealthy, other, 1)),
            None,
            "{other:?}"
        );
    }
    for other in [Leaving, InService] {
        assert_eq!(
            blocker(&pool(REPAIR, Unhealthy, other, 1)),
            FULL,
            "{other:?}"
        );
    }
}

#[test]
fn cordoned_machines_do_not_block_each_other() {
    assert_eq!(blocker(&pool(REPAIR, Cordoned, Cordoned, 1)), None);
    assert_eq!(blocker(&pool(REPAIR, Cordoned, Unhealthy, 1)), FULL);
}

#[test]
fn rolling_restart_waits_for_an_unhealthy_machine_or_a_busy_cluster_despite_a_free_slot() {
    let waits = Some(Blocker::OthersUnhealthy);
    assert_eq!(blocker(&pool(SERVICE, Healthy, Unhealthy, 5)), waits);
    let busy = Pool {
        is_cluster_busy: true,
        ..pool(SERVICE, Healthy, Healthy, 5)
    };
    assert_eq!(blocker(&busy), waits);
}

#[test]
fn pause_stops_every_new_step() {
    for operation in [REPAIR, SERVICE] {
        for candidate in [Healthy, Cordoned, Unhealthy] {
            let paused = Pool {
                is_paused: true,
                ..pool(operation, candidate, Healthy, 5)
            };
            assert_eq!(blocker(&paused), Some(Blocker::Paused));
        }
    }
}
