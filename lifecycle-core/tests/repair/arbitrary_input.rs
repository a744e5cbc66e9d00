//! Properties of decisions for arbitrary pools, including stored values that no controller would write.

use std::fmt::Debug;

use lifecycle_core::repair::{
    Action, ActionReport, Attempt, Blocker, Ending, Incident, Label, Machine, Membership, Outcome,
    Phase, Policy, Pool, Retirement, Shutdown, Step, Tests, Trigger, decide,
};
use lifecycle_core::spec::{Repair, RepairStep};
use lifecycle_core::{Millis, Pct, Power};
use proptest::collection::{btree_map, vec};
use proptest::option::{of, weighted};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use crate::{DAY_MS, MINUTE_MS};

const NOW_MS: Millis = 1_800_000_000_000;

fn one_of<T: Clone + Debug + 'static>(values: &[T]) -> impl Strategy<Value = T> + use<T> {
    select(values.to_vec())
}

/// Half of the times are recent, so that the code behind each deadline is reached.
fn arbitrary_time() -> impl Strategy<Value = Millis> {
    let recent = [0, 1, 2, 4, 12, 40].map(|minutes| NOW_MS - minutes * MINUTE_MS);
    one_of(
        &[
            recent,
            [
                Millis::MIN,
                -1,
                0,
                NOW_MS + MINUTE_MS,
                NOW_MS + 2 * DAY_MS,
                Millis::MAX,
            ],
        ]
        .concat(),
    )
}

fn arbitrary_duration() -> impl Strategy<Value = Millis> {
    one_of(&[Millis::MIN, -1, 0, 0, MINUTE_MS, DAY_MS, Millis::MAX])
}

fn arbitrary_step_and_trigger() -> impl Strategy<Value = (Step, Trigger)> {
    use Step::*;
    let steps = [
        Restart, PowerCycle, Test, Redeploy, Replace, PowerOn, Release, MarkBroken,
    ];
    (
        one_of(&steps),
        one_of(&[
            Trigger::Policy,
            Trigger::Label,
            Trigger::User,
            Trigger::Service,
        ]),
    )
}

fn short_id() -> impl Strategy<Value = String> {
    one_of(&["", "a", "b"]).prop_map(str::to_owned)
}

fn arbitrary_phase() -> impl Strategy<Value = Phase> {
    use Phase::*;
    one_of(&[
        Claimed,
        Draining,
        PoweringOff,
        ShuttingDown,
        Fencing,
        StartingTests,
        Testing,
        PoweringOn,
        Booting,
        Leaving,
        Finishing(Ending::Recovered),
    ])
}

fn arbitrary_attempt() -> impl Strategy<Value = Attempt> {
    let parts = (
        arbitrary_step_and_trigger(),
        arbitrary_phase(),
        (arbitrary_time(), arbitrary_time(), arbitrary_time()),
        short_id(),
        of(short_id()),
        any::<bool>(),
    );
    parts.prop_map(
        |(
            (step, trigger),
            phase,
            (phase_ms, claimed_ms, renewed_ms),
            holder,
            boot_id,
            is_reclaimed,
        )| {
            Attempt {
                step,
                trigger,
                phase,
                phase_ms,
                holder,
                claimed_ms,
                renewed_ms,
                is_reclaimed,
                boot_id,
            }
        },
    )
}

fn arbitrary_shutdown() -> impl Strategy<Value = Shutdown> {
    let parts = (
        arbitrary_step_and_trigger(),
        arbitrary_time(),
        of(short_id()),
        any::<[bool; 3]>(),
    );
    parts.prop_map(
        |((step, trigger), at_ms, boot_id, [is_accepted, is_complete, has_tried_power_on])| {
            Shutdown {
                step,
                trigger,
                at_ms,
                boot_id,
                is_accepted,
                is_complete,
                has_tried_power_on,
            }
        },
    )
}

fn arbitrary_incident() -> impl Strategy<Value = Incident> {
    let tried = btree_map(
        one_of(&[
            RepairStep::Restart,
            RepairStep::PowerCycle,
            RepairStep::Test,
        ]),
        arbitrary_time(),
        0..3,
    );
    let times = (
        of(arbitrary_time()),
        of(arbitrary_time()),
        of(arbitrary_time()),
        of(arbitrary_time()),
        of((arbitrary_time(), short_id())),
    );
    let work = (
        weighted(0.3, arbitrary_shutdown()),
        weighted(0.4, arbitrary_attempt()),
    );
    let parts = (
        tried,
        times,
        (arbitrary_duration(), arbitrary_duration()),
        any::<[bool; 2]>(),
        weighted(0.2, 0..2_i64),
        work,
    );
    parts.prop_map(
        |(
            tried,
            times,
            (counted_ms, boot_wait_ms),
            [is_paused, has_failed_tests],
            installation,
            (shutdown, attempt),
        )| {
            let (since_ms, redeployed_ms, checked_ms, recovered_ms, label_restart) = times;
            Incident {
                since_ms,
                tried,
                redeployed_ms,
                label_restart,
                reason: String::new(),
                installation,
                counted_ms,
                checked_ms,
                is_paused,
                boot_wait_ms,
                has_failed_tests,
                recovered_ms,
                shutdown,
                attempt,
                ..Incident::default()
            }
        },
    )
}

fn arbitrary_membership() -> impl Strategy<Value = Membership> {
    use Membership::*;
    let others = [
        Joining,
        FailedToJoin,
        Leaving,
        Releasing,
        ReleaseFailed,
        Retiring(Retirement::NotReleased),
        Retiring(Retirement::Reserved),
    ];
    weighted(0.3, one_of(&others)).prop_map(Option::unwrap_or_default)
}

fn arbitrary_action_report() -> impl Strategy<Value = ActionReport> {
    use Action::*;
    let actions = [
        TakeOutOfService { drain: false },
        ShutDown,
        Fence,
        StartTests,
        PowerOn,
        RemoveFromPool,
        Release,
        MarkBroken,
    ];
    let outcomes = [
        Outcome::Running,
        Outcome::Incomplete,
        Outcome::Done,
        Outcome::Failed(String::new()),
    ];
    (one_of(&actions), arbitrary_time(), one_of(&outcomes)).prop_map(
        |(action, started_ms, outcome)| ActionReport {
            action,
            started_ms,
            outcome,
        },
    )
}

fn arbitrary_machine() -> impl Strategy<Value = Machine> {
    let hardware = (
        one_of(&[Power::On, Power::Off, Power::Error]),
        weighted(0.3, one_of(&[Tests::Running, Tests::Failed])),
        of(arbitrary_time()),
    );
    let node = (
        one_of(&[
            Label::Unknown,
            Label::Absent,
            Label::Restart,
            Label::Replace,
        ]),
        of(short_id()),
        any::<[bool; 3]>(),
    );
    let memory = (
        weighted(0.2, arbitrary_time()),
        of(arbitrary_action_report()),
    );
    let protection = weighted(0.1, one_of(&[Blocker::Locked, Blocker::InMaintenance]));
    let parts = (
        arbitrary_membership(),
        of(short_id()),
        hardware,
        node,
        memory,
        protection,
        arbitrary_incident(),
    );
    parts.prop_map(
        |(
            membership,
            health_failure,
            hardware,
            node,
            (requested_ms, last_action),
            protection,
            incident,
        )| {
            let (power, tests, tests_ended_ms) = hardware;
            let (label, boot_id, [has_readiness_check, can_shut_down, is_schedulable]) = node;
            Machine {
                membership,
                installation: Some(0),
                health_failure,
                has_readiness_check,
                power,
                tests: tests.unwrap_or_default(),
                tests_ended_ms,
                protection,
                can_shut_down,
                is_schedulable,
                boot_id,
                label,
                requested_ms,
                incident,
                last_action,
                ..Machine::default()
            }
        },
    )
}

fn arbitrary_policy() -> impl Strategy<Value = Policy> {
    let delay = || of(one_of(&[0, 60, u32::MAX]));
    let limits = (
        one_of(&[Pct::Count(0), Pct::Percent(40), Pct::Percent(u32::MAX)]),
        one_of(&[0, 1, 2, u32::MAX]),
    );
    let parts = (
        (delay(), delay(), delay()),
        delay(),
        limits,
        any::<[bool; 2]>(),
        prop::bool::weighted(0.8),
        (
            one_of(&[0, 3, u32::MAX]),
            weighted(0.2, one_of(&[Step::Restart, Step::Test])),
        ),
    );
    parts.prop_map(
        |(
            delays,
            replace_after_s,
            (max_unhealthy, max_parallel),
            [redeploys_first, is_managed],
            has_repair,
            (size, service_step),
        )| {
            let mut repair = Repair::new();
            (
                repair.restart_after_s,
                repair.power_cycle_after_s,
                repair.test_after_s,
            ) = delays;
            repair.max_unhealthy = max_unhealthy;
            Policy {
                repair: has_repair.then_some(repair),
                replace_after_s,
                redeploys_first,
                max_parallel,
                is_managed,
                size,
                service_step,
            }
        },
    )
}

fn arbitrary_pool() -> impl Strategy<Value = Pool> {
    (
        weighted(0.3, arbitrary_time()),
        prop::bool::weighted(0.1),
        arbitrary_policy(),
        vec(arbitrary_machine(), 1..5),
    )
        .prop_map(|(now_ms, is_paused, policy, mut machines)| {
            for (index, machine) in machines.iter_mut().enumerate() {
                machine.system_id = format!("m{index}");
            }
            let now_ms = now_ms.unwrap_or(NOW_MS);
            Pool {
                now_ms,
                observed_ms: now_ms,
                controller: "a".into(),
                is_paused,
                policy,
                machines,
                ..Pool::default()
            }
        })
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: if std::env::var_os("PROVE").is_some() { 50_000 } else { 1000 },
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn extreme_values_cause_no_panic_and_yield_a_storable_incident(pool in arbitrary_pool()) {
        let decision = decide(&pool);
        prop_assert_eq!(decision.machines.len(), pool.machines.len());
        for machine in decision.machines {
            let annotation = serde_json::to_string(&machine.incident).unwrap();
            prop_assert_eq!(serde_json::from_str::<Incident>(&annotation).unwrap(), machine.incident);
            prop_assert!(machine.blocker.is_none_or(|blocker| !blocker.to_string().is_empty()));
        }
    }

    #[test]
    fn unknown_nodes_start_no_step_count_no_time_and_disrupt_nothing(pool in arbitrary_pool()) {
        let pool = Pool { are_nodes_unknown: true, ..pool };
        for (machine, decision) in pool.machines.iter().zip(decide(&pool).machines) {
            let (before, after) = (&machine.incident, &decision.incident);
            let is_restoring = match decision.action {
                None | Some(Action::PowerOn) => true,
                Some(Action::StartTests) => machine.power == Power::Off || machine.tests == Tests::Failed,
                Some(_) => false,
            };
            prop_assert!(is_restoring, "{:?}", decision.action);
            prop_assert!(before.attempt.is_some() || after.attempt.is_none());
            prop_assert!(before.leaving_step().is_some() || after.leaving_step().is_none());
            prop_assert!([0, before.counted_ms].contains(&after.counted_ms));
        }
    }

    #[test]
    fn decision_does_not_depend_on_the_order_of_the_machines(
        (pool, machines) in arbitrary_pool().prop_flat_map(|pool| (Just(pool.clone()), Just(pool.machines).prop_shuffle())),
    ) {
        let expected = decide(&pool);
        let mut shuffled = decide(&Pool { machines, ..pool });
        shuffled.machines.sort_by(|a, b| a.system_id.cmp(&b.system_id));
        prop_assert_eq!(shuffled, expected);
    }
}
