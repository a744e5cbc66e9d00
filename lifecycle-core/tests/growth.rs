//! Checks that run time is not quadratic: a fleet four times as large takes about four times as long. Measures this
//! thread's CPU time, and uses the best of several rounds.
#![allow(clippy::unwrap_used)]

#[path = "../benches/worlds/mod.rs"]
mod worlds;

#[path = "../benches/measure/mod.rs"]
mod measure;

use std::time::Duration;

use lifecycle_core::{PreviewOptions, decide, plan_network, preview};

/// Quadratic growth gives a factor of 16. Linear code stays below this limit despite sorting, cache misses and noise.
const MAX_GROWTH_FACTOR: f64 = 12.0;

const MIN_ROUND_TIME: Duration = Duration::from_millis(60);

fn assert_subquadratic<T>(name: &str, n: usize, make: impl Fn(usize) -> T, run: impl Fn(&T)) {
    let (small, large) = (make(n), make(4 * n));
    let factor = measure::run_time_ratio(MIN_ROUND_TIME, || run(&small), || run(&large));
    println!("{name:<30} {n:>6} ×4: ×{factor:.2}");
    assert!(
        factor <= MAX_GROWTH_FACTOR,
        "{name}: four times {n} takes {factor:.2} times as long"
    );
}

/// Runs the measurements sequentially, because parallel runs would share CPU caches.
#[test]
#[ignore = "measures time, so `make prove` runs it with nothing else running"]
fn run_time_is_not_quadratic() {
    check_decide_growth();
    check_network_plan_growth();
    check_preview_growth();
}

fn check_decide_growth() {
    let run = |w: &lifecycle_core::World| drop(decide(w));
    let pool = |n: usize| u32::try_from(n).unwrap();
    assert_subquadratic("converged", 400, worlds::converged_fleet, run);
    assert_subquadratic("every cluster rolling", 400, worlds::updating_fleet, run);
    assert_subquadratic("rolling, no spare", 400, worlds::fleet_without_spares, run);
    assert_subquadratic("deleting", 400, worlds::deleting_fleet, run);
    assert_subquadratic("queued", 400, worlds::queued_fleet, run);
    assert_subquadratic("one huge pool", 2000, |n| worlds::huge_pool(pool(n)), run);
    assert_subquadratic(
        "one huge pool, short",
        2000,
        |n| worlds::huge_pool_with_shortage(pool(n)),
        run,
    );
    assert_subquadratic(
        "selection",
        500,
        |n| worlds::machine_selection_world(4 * n, n),
        run,
    );
}

fn check_network_plan_growth() {
    let sweep = |n: usize| worlds::network_with_ranges(u32::try_from(n).unwrap());
    assert_subquadratic("ranges", 4000, sweep, |input| drop(plan_network(input)));
}

fn check_preview_growth() {
    let pool = |n: usize| worlds::huge_pool(u32::try_from(n).unwrap());
    let mut options = PreviewOptions::default();
    options.alternatives = false;
    assert_subquadratic("preview", 100, pool, |w| {
        assert!(preview(w, None, &options).feasible);
    });
}
