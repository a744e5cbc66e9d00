//! Random fleets with random requests and faults. The invariants must hold at every step, and the fleet must converge
//! in time once the faults stop. `make test` runs fixed cases. `PROVE=1` runs many more, from the seed in
//! `PROPTEST_RNG_SEED`.
#![allow(clippy::unwrap_used, unreachable_pub)]

mod event;
mod fleet;
mod shape;

use crate::common::is_exhaustive_run;
use event::Event;
use fleet::Fleet;
use lifecycle_core::{OnNoSpare, Pct, Strategy as Rollout};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use shape::{ClusterShape, FleetShape, PoolShape};

fn arbitrary_pool(sizes: std::ops::RangeInclusive<u32>) -> impl Strategy<Value = PoolShape> {
    let strategy = prop_oneof![
        3 => Just(Rollout::ExpandFirst),
        3 => Just(Rollout::ContractFirst),
        1 => prop_oneof![Just((0, 1)), Just((1, 0)), Just((1, 1))].prop_map(|(surge, down)| Rollout::Custom {
            max_surge: Pct::Count(surge),
            max_unavailable: Pct::Count(down),
        }),
    ];
    let on_no_spare =
        prop_oneof![2 => Just(OnNoSpare::Wait), 1 => Just(OnNoSpare::FallbackContract)];
    (
        sizes,
        strategy,
        on_no_spare,
        1..=3_u32,
        0..=3_usize,
        any::<bool>(),
    )
        .prop_map(
            |(size, strategy, on_no_spare, max_parallel, zones, wide)| PoolShape {
                size,
                strategy,
                on_no_spare,
                max_parallel,
                zones,
                wide,
            },
        )
}

fn arbitrary_cluster(most: u32) -> impl Strategy<Value = ClusterShape> {
    let cp = (
        arbitrary_pool(1..=1),
        prop_oneof![1 => Just(0_u32), 2 => Just(1), 6 => Just(3), 1 => Just(5)],
    )
        .prop_map(|(p, size)| PoolShape { size, ..p });
    (
        cp,
        vec(arbitrary_pool(0..=most), 0..=2),
        0..=9_u8,
        proptest::option::of(0..2_usize),
        prop_oneof![3 => Just(true), 1 => Just(false)],
        any::<bool>(),
    )
        .prop_map(|(cp, mut workers, priority, behind, running, rolls)| {
            if cp.size == 0 && workers.is_empty() {
                workers.push(PoolShape {
                    size: 2,
                    ..cp.clone()
                });
            }
            ClusterShape {
                cp,
                workers,
                priority,
                behind,
                running,
                rolls,
            }
        })
}

fn arbitrary_fleet(
    clusters: std::ops::RangeInclusive<usize>,
    most: u32,
) -> impl Strategy<Value = FleetShape> {
    (
        vec(arbitrary_cluster(most), clusters),
        vec(prop_oneof![Just(1_u32), Just(3)], 0..=2),
        0..=8_u32,
        proptest::option::of(0..=6_u32),
        1..=2_u32,
        any::<bool>(),
    )
        .prop_map(
            |(clusters, gateways, spares, addresses, pools_rolling, leases_held)| FleetShape {
                clusters,
                gateways,
                spares,
                addresses,
                pools_rolling,
                leases_held,
            },
        )
}

fn arbitrary_event() -> impl Strategy<Value = Event> {
    let k = any::<u16>;
    prop_oneof![
        4 => k().prop_map(Event::Fails),
        2 => k().prop_map(Event::KubeletFails),
        2 => k().prop_map(Event::PowerFails),
        4 => k().prop_map(Event::Heals),
        3 => k().prop_map(Event::DeployFails),
        1 => k().prop_map(Event::ReleaseFails),
        2 => k().prop_map(Event::Blind),
        3 => Just(Event::Sees),
        1 => k().prop_map(Event::Locks),
        1 => k().prop_map(Event::Cordons),
        1 => k().prop_map(Event::Maintains),
        1 => Just(Event::Unlocks),
        1 => k().prop_map(Event::Taken),
        2 => k().prop_map(Event::Spare),
        1 => Just(Event::Forgets),
        1 => k().prop_map(Event::LosesJournal),
        1 => (1..=90_u8).prop_map(Event::SetBack),
        1 => Just(Event::SetRight),
        3 => (1..=4_u8).prop_map(Event::Stale),
        1 => (1..=8_u8).prop_map(Event::Sleeps),
        1 => k().prop_map(Event::Delete),
        1 => k().prop_map(Event::Abort),
        1 => k().prop_map(Event::Force),
        1 => k().prop_map(Event::Pause),
        2 => k().prop_map(Event::Resume),
        2 => k().prop_map(Event::Revise),
        1 => k().prop_map(Event::Upgrade),
        2 => (k(), k()).prop_map(|(a, b)| Event::Resize(a, b)),
        1 => (k(), k()).prop_map(|(a, b)| Event::ResizeCp(a, b)),
        1 => k().prop_map(Event::Create),
        1 => k().prop_map(Event::GatewayGrows),
        1 => k().prop_map(Event::GatewayUpgrades),
        1 => k().prop_map(Event::GatewayDelete),
    ]
}

/// Generates events, each with the number of steps that precede it.
fn arbitrary_script(events: std::ops::Range<usize>) -> impl Strategy<Value = Vec<(u8, Event)>> {
    vec((0..24_u8, arbitrary_event()), events)
}

/// Returns the p90 duration of a node's whole lifecycle, in milliseconds.
fn node_lifecycle_p90_ms(fleet: &Fleet) -> i64 {
    let t = &fleet.sim.world.policy.timings;
    let steps = [
        t.allocate, t.deploy, t.join, t.settle, t.drain, t.remove, t.release,
    ];
    steps.iter().map(|s| i64::from(s.p90_s) * 1000).sum()
}

/// Maximum number of decisions during fault injection.
const MAX_STEPS: usize = 2000;

/// Runs the script, stops the faults, and asserts that the fleet converges in time.
fn run_script(shape: &FleetShape, script: &[(u8, Event)]) {
    let mut fleet = Fleet::new(shape);
    let mut steps = 0;
    let mut most = fleet.node_count();
    for (gap, event) in script {
        for _ in 0..*gap {
            steps += 1;
            if !fleet.step() {
                break;
            }
        }
        if steps > MAX_STEPS {
            break;
        }
        fleet.apply_event(*event);
        most = most.max(fleet.node_count());
    }
    fleet.stop_faults();
    fleet.cancelled_drains.clear();
    let start = fleet.sim.world.now_ms;
    let nodes = fleet.node_count();
    let bound = 3 * i64::try_from(nodes).unwrap() * node_lifecycle_p90_ms(&fleet);
    loop {
        steps += 1;
        let moves = fleet.step();
        let took = fleet.sim.world.now_ms - start;
        if fleet.has_converged() {
            if is_exhaustive_run() {
                println!(
                    "{most} nodes, {steps} steps, converged after {} s of at most {} s",
                    took / 1000,
                    bound / 1000
                );
            }
            return;
        }
        let often = fleet.cancelled_drains.iter().find(|(_, n)| **n > 1);
        assert!(often.is_none(), "L2 back and forth: {often:?}");
        assert!(
            moves,
            "L1 nothing moves any more: {}",
            fleet.describe_unconverged()
        );
        assert!(
            took <= bound,
            "L1 not at its end after {} s: {}",
            bound / 1000,
            fleet.describe_unconverged()
        );
    }
}

fn expanding_pool(size: u32, wide: bool) -> PoolShape {
    PoolShape {
        size,
        strategy: Rollout::ExpandFirst,
        on_no_spare: OnNoSpare::Wait,
        max_parallel: 1,
        zones: 0,
        wide,
    }
}

fn running_cluster(cp: PoolShape, workers: Vec<PoolShape>, rolls: bool) -> ClusterShape {
    ClusterShape {
        cp,
        workers,
        priority: 0,
        behind: None,
        running: true,
        rolls,
    }
}

fn fleet_of(clusters: Vec<ClusterShape>, spares: u32) -> FleetShape {
    FleetShape {
        clusters,
        gateways: Vec::new(),
        spares,
        addresses: None,
        pools_rolling: 1,
        leases_held: false,
    }
}

/// A lock delays the release of an old control-plane node that has left etcd. The node is cordoned after the workers
/// were upgraded.
#[test]
fn upgrade_finishes_after_a_removed_control_plane_node_is_cordoned() {
    let pool = |size, strategy, zones, wide| PoolShape {
        size,
        strategy,
        on_no_spare: OnNoSpare::Wait,
        max_parallel: 1,
        zones,
        wide,
    };
    let cluster = |cp, running| ClusterShape {
        cp,
        workers: Vec::new(),
        priority: 0,
        behind: None,
        running,
        rolls: running,
    };
    let rolling = || cluster(pool(3, Rollout::ContractFirst, 1, true), true);
    let shape = FleetShape {
        clusters: vec![
            cluster(pool(3, Rollout::ExpandFirst, 0, true), false),
            ClusterShape {
                priority: 1,
                behind: Some(0),
                ..rolling()
            },
            ClusterShape {
                workers: vec![pool(2, Rollout::ExpandFirst, 2, false)],
                ..rolling()
            },
        ],
        gateways: vec![3],
        spares: 7,
        addresses: None,
        pools_rolling: 1,
        leases_held: false,
    };
    let script = [
        (18, Event::Spare(0)),
        (5, Event::Unlocks),
        (4, Event::Resize(8058, 0)),
        (13, Event::Upgrade(1163)),
        (12, Event::GatewayDelete(59966)),
        (18, Event::Resize(24649, 49833)),
        (21, Event::Locks(46237)),
        (21, Event::Spare(12088)),
        (17, Event::Abort(30713)),
        (11, Event::Fails(29833)),
        (4, Event::GatewayUpgrades(63589)),
        (22, Event::Cordons(51125)),
        (12, Event::Upgrade(24023)),
    ];
    run_script(&shape, &script);
}

/// The clock jumps forward during a rollout, so the pool seems to have made no progress when its next node is due.
#[test]
fn rollout_is_not_suspended_by_the_decision_that_drains_its_next_node() {
    let pool = |size, strategy, max_parallel| PoolShape {
        size,
        strategy,
        on_no_spare: OnNoSpare::Wait,
        max_parallel,
        zones: 0,
        wide: false,
    };
    let cluster = |cp, workers| running_cluster(cp, workers, false);
    let falling_back = PoolShape {
        on_no_spare: OnNoSpare::FallbackContract,
        ..pool(3, Rollout::ExpandFirst, 1)
    };
    let contracting = [1, 2].map(|max_parallel| pool(4, Rollout::ContractFirst, max_parallel));
    let shape = FleetShape {
        clusters: vec![
            cluster(
                pool(1, Rollout::ExpandFirst, 1),
                vec![pool(2, Rollout::ExpandFirst, 1)],
            ),
            cluster(falling_back, contracting.into()),
        ],
        gateways: Vec::new(),
        spares: 0,
        addresses: None,
        pools_rolling: 2,
        leases_held: false,
    };
    let script = [
        (0, Event::Cordons(8760)),
        (0, Event::SetBack(71)),
        (0, Event::Revise(50507)),
        (19, Event::Resume(0)),
        (4, Event::SetBack(85)),
        (14, Event::Sees),
        (10, Event::GatewayGrows(102)),
    ];
    run_script(&shape, &script);
}

/// The clock jumps forward, so the time limit for progress expires just as the new node joins.
#[test]
fn rollout_is_not_suspended_by_the_decision_that_records_a_join() {
    let cluster = || running_cluster(expanding_pool(1, false), Vec::new(), false);
    let shape = fleet_of(vec![cluster(), cluster()], 1);
    let script = [
        (0, Event::Blind(23834)),
        (0, Event::SetBack(138)),
        (0, Event::Revise(16153)),
        (1, Event::Fails(0)),
    ];
    run_script(&shape, &script);
}

/// A lock delays the release of a former etcd member, and the breaker opens while etcd cannot be read.
#[test]
fn circuit_breaker_does_not_return_a_node_that_has_left_etcd() {
    let control_plane = PoolShape {
        strategy: Rollout::ContractFirst,
        ..expanding_pool(3, true)
    };
    let cluster = running_cluster(control_plane, vec![expanding_pool(3, false)], true);
    let shape = fleet_of(vec![cluster], 4);
    let script = [
        (5, Event::ResizeCp(0, 0)),
        (10, Event::Heals(0)),
        (1, Event::Locks(62280)),
        (6, Event::Taken(0)),
        (3, Event::PowerFails(3059)),
        (9, Event::GatewayGrows(0)),
        (7, Event::DeployFails(55)),
        (6, Event::Blind(27424)),
        (18, Event::Cordons(36271)),
        (2, Event::Fails(61076)),
        (18, Event::PowerFails(2335)),
        (5, Event::Sees),
        (3, Event::Locks(42434)),
        (4, Event::Sees),
        (7, Event::Taken(47281)),
    ];
    run_script(&shape, &script);
}

#[test]
fn node_that_loses_power_during_its_drain_for_maintenance_frees_its_slot() {
    let clusters = vec![
        running_cluster(
            expanding_pool(3, true),
            vec![expanding_pool(1, false)],
            false,
        ),
        running_cluster(
            expanding_pool(3, false),
            vec![expanding_pool(4, false)],
            true,
        ),
        running_cluster(expanding_pool(3, false), Vec::new(), false),
    ];
    let shape = FleetShape {
        gateways: vec![1, 1],
        ..fleet_of(clusters, 2)
    };
    let script = [
        (0, Event::KubeletFails(2485)),
        (17, Event::Stale(3)),
        (16, Event::Resume(0)),
        (18, Event::Maintains(49894)),
        (1, Event::PowerFails(27974)),
        (3, Event::Fails(0)),
    ];
    run_script(&shape, &script);
}

fn proptest_settings(cases: u32, proving: u32) -> ProptestConfig {
    let proves = is_exhaustive_run();
    ProptestConfig {
        cases: if proves { proving } else { cases },
        rng_seed: if proves {
            ProptestConfig::default().rng_seed
        } else {
            RngSeed::Fixed(20_260_601)
        },
        failure_persistence: None,
        max_shrink_iters: 300,
        ..ProptestConfig::default()
    }
}

proptest! {
    #![proptest_config(proptest_settings(60, 20_000))]

    #[test]
    fn small_fleets_keep_invariants_and_converge(shape in arbitrary_fleet(1..=3, 4), script in arbitrary_script(0..30)) {
        run_script(&shape, &script);
    }
}

proptest! {
    #![proptest_config(proptest_settings(1, 100))]

    #[test]
    fn large_fleets_keep_invariants_and_converge(shape in arbitrary_fleet(8..=20, 14), script in arbitrary_script(140..220)) {
        run_script(&shape.truncate_to_node_limit(), &script);
    }
}
