//! A preview omits the idle nodes of large pools. Its steps must be those of `decide` on the complete world.

use lifecycle_core::{
    Action, Change, ClusterSpec, Erase, MachineStatus, Millis, OnNoSpare, Pace, PoolSpec,
    PreviewOptions, RolloutOptions, Simulation, State, Strategy, World, decide, plan_rollout,
    preview, preview_cancellable, running_world,
};
use proptest::prelude::*;

/// Runs the engine on the complete world. Returns `None` if the cluster does not reach its desired state.
fn simulate_complete_world(world: &World) -> Option<Vec<(Millis, Vec<Action>)>> {
    let (mut simulation, mut steps) = (Simulation::new(world.clone(), Pace::P50), Vec::new());
    let mut idle_decisions = 0;
    while idle_decisions < 300 {
        let decision = decide(&simulation.world);
        simulation.world.memory = decision.memory;
        if !decision.actions.is_empty() {
            for action in &decision.actions {
                simulation.execute(action);
            }
            steps.push((simulation.world.now_ms, decision.actions));
            idle_decisions = 0;
        } else if decision.status.clusters["lab"].state == State::Running {
            return Some(steps);
        } else {
            let next = [simulation.next_effect_ms(), decision.next_wakeup_ms];
            simulation.advance(next.into_iter().flatten().min()?);
            idle_decisions += 1;
        }
    }
    None
}

prop_compose! {
    /// A pool before and after a change.
    fn pool_change(name: &'static str, sizes: std::ops::Range<u32>)(
        size in sizes.clone(),
        to in prop::option::of(sizes),
        revision in prop::sample::select(&["r1", "r2", "r2"][..]),
        strategy in prop::sample::select(&[Strategy::ExpandFirst, Strategy::ContractFirst][..]),
        max_parallel in prop::sample::select(&[1_u32, 1, 2, 3, 12][..]),
        zones in 0..4_usize,
    ) -> (PoolSpec, PoolSpec) {
        let pool = PoolSpec::worker(name, size).revision("r1").strategy(strategy).max_parallel(max_parallel);
        let pool = pool.azs(["a", "b", "c"].into_iter().take(zones));
        (pool.clone(), literal!(PoolSpec { size: to.unwrap_or(size), ..pool.revision(revision) }))
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(if std::env::var_os("PROVE").is_some() { 1000 } else { 24 }))]

    #[test]
    fn preview_has_the_steps_of_the_complete_world(
        large in pool_change("large", 24..50),
        small in prop::collection::vec(pool_change("small", 0..9), 1..6),
        max_pools_rolling in 1..3_u32,
        max_concurrent_deploys in prop::sample::select(&[2_u32, 10][..]),
        is_ordered: bool,
        spare_machines in prop_oneof![0..4_u32, 0..50_u32],
        locked in prop::option::of(0..24_usize),
    ) {
        let (mut before, mut after): (Vec<_>, Vec<_>) = small.into_iter().chain([large]).unzip();
        for (index, pool) in before.iter_mut().enumerate().chain(after.iter_mut().enumerate()) {
            pool.id = format!("p{}-{}", index * 3 % 7, pool.id);
        }
        let update_order = Vec::from_iter(is_ordered.then(|| after[1].id.clone()));
        let cluster = literal!(ClusterSpec { workers: before, update_order, ..ClusterSpec::new("lab") });
        let mut world = running_world(&cluster).spare_machines(spare_machines).build().unwrap();
        world.desired.clusters[0].workers = after;
        world.policy.max_pools_rolling = max_pools_rolling;
        world.policy.max_concurrent_deploys = max_concurrent_deploys;
        if let Some(index) = locked {
            world.observed.machines[index].locked = true;
        }
        let plan = preview(&world, None, &literal!(PreviewOptions { alternatives: false, ..PreviewOptions::default() }));
        let expected = simulate_complete_world(&world);
        prop_assert_eq!(plan.feasible, expected.is_some());
        if let Some(expected) = expected {
            for (step, (at_ms, actions)) in plan.steps.iter().zip(&expected) {
                prop_assert_eq!((step.at_ms, &step.actions), (*at_ms, actions));
            }
            prop_assert_eq!(plan.steps.len(), expected.len());
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(if std::env::var_os("PROVE").is_some() { 2000 } else { 48 }))]

    #[test]
    fn alternative_with_a_spare_machine_has_the_totals_of_such_a_world(
        large in pool_change("large", 24..30),
        small in prop::option::of(pool_change("small", 0..6)),
        control_plane in prop::option::of(prop::sample::select(&[1_u32, 3][..])),
        expands in prop::bool::weighted(0.8),
        on_no_spare in prop::sample::select(&[OnNoSpare::Wait, OnNoSpare::FallbackContract][..]),
        erase in prop::sample::select(&[Erase::None, Erase::Secure][..]),
        max_pools_rolling in 1..3_u32,
        spare_machines in prop_oneof![0..4_u32, 0..16_u32],
    ) {
        let (mut before, mut after): (Vec<_>, Vec<_>) = [large].into_iter().chain(small).unzip();
        for pool in before.iter_mut().chain(&mut after) {
            pool.azs.clear();
            (pool.on_no_spare, pool.erase) = (on_no_spare, erase);
            if expands {
                pool.strategy = Strategy::ExpandFirst;
            }
        }
        let control_plane = control_plane.map(|size| PoolSpec::control_plane("cp", size));
        let cluster = literal!(ClusterSpec { workers: before, control_plane, ..ClusterSpec::new("lab") });
        let mut world = running_world(&cluster).spare_machines(spare_machines).build().unwrap();
        let desired = &mut world.desired.clusters[0];
        desired.workers = after;
        if let Some(pool) = &mut desired.control_plane {
            pool.revision = "new".to_owned();
        }
        world.policy.max_pools_rolling = max_pools_rolling;

        let alternatives = preview(&world, None, &PreviewOptions::default()).alternatives;
        if let Some(reported) = alternatives.iter().find(|it| it.change == Change::OneMoreSpare) {
            let mut spare = world.observed.machines[0].clone();
            (spare.system_id, spare.status, spare.owner) = ("one-more".to_owned(), MachineStatus::Ready, None);
            world.observed.machines.push(spare);
            let plan = preview(&world, None, &literal!(PreviewOptions { alternatives: false, ..PreviewOptions::default() }));
            prop_assert_eq!(
                (reported.feasible, reported.duration_p50_s, &reported.peak_machines, &reported.min_available),
                (plan.feasible, plan.duration_p50_s, &plan.peak_machines, &plan.min_available)
            );
        }
    }
}

#[test]
fn rollout_that_never_lacks_a_machine_is_not_simulated_again_with_one_more() {
    let cluster = ClusterSpec::new("lab").worker(PoolSpec::worker("workers", 30));
    let mut world = running_world(&cluster).spare_machines(1).build().unwrap();
    world.desired.clusters[0].workers[0].revision = "new".to_owned();
    let [without, with] = [false, true].map(|alternatives| {
        let decisions = std::cell::Cell::new(0);
        let options = literal!(PreviewOptions {
            alternatives,
            ..PreviewOptions::default()
        });
        let plan = preview_cancellable(&world, None, &options, &|| {
            decisions.set(decisions.get() + 1);
            false
        });
        assert!(plan.feasible);
        decisions.get()
    });
    // Two simulations give the plan, and a third gives the other strategy.
    assert!(4 * with < 7 * without, "{with} and {without}");
}

#[test]
fn rollout_may_have_more_steps_than_the_default_limit() {
    let plan = plan_rollout(2500, &RolloutOptions::new()).unwrap();
    assert!(plan.feasible, "{:?}", plan.blockers);
    assert!(plan.steps.len() > PreviewOptions::default().max_steps as usize);
    assert_eq!(
        (plan.total_peak_machines, plan.total_min_available),
        (2501, 2500)
    );
}

#[test]
fn cancelled_preview_stops_at_the_next_decision() {
    let cluster = ClusterSpec::new("lab").worker(PoolSpec::worker("workers", 100));
    let mut world = running_world(&cluster).spare_machines(1).build().unwrap();
    world.desired.clusters[0].workers[0].revision = "new".to_owned();
    let checks = std::cell::Cell::new(0);
    let plan = preview_cancellable(&world, None, &PreviewOptions::default(), &|| {
        checks.replace(checks.get() + 1) >= 10
    });
    assert!(!plan.feasible && plan.steps.len() <= 10 && plan.alternatives.is_empty());
}
