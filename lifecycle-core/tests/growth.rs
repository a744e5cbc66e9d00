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
    let factor = measure::factor(MAX_GROWTH_FACTOR, ROUND, || run(&small), || run(&large));
    println!("{name:<30} {n:>6} ×4: ×{factor:.2}");
    assert!(
        factor <= MAX_GROWTH_FACTOR,
        "{name}: four times {n} takes {factor:.2} times as long"
    );
}

/// Runs the measurements sequentially, because parallel runs would share CPU caches.
#[test]
fn run_time_is_not_quadratic() {
    decide_grows_with_the_fleet();
    the_sweep_over_ranges_grows_with_their_number();
    preview_grows_with_the_pool();
}

fn check_decide_growth() {
    let run = |w: &lifecycle_core::World| drop(decide(w));
    let pool = |n: usize| u32::try_from(n).unwrap();
    grows("converged", 400, worlds::converged, run);
    grows("every cluster rolling", 400, worlds::rolling, run);
    grows("rolling, no spare", 400, worlds::short, run);
    grows("deleting", 400, worlds::deleting, run);
    grows("queued", 400, worlds::queued, run);
    grows("one huge pool", 2000, |n| worlds::huge_pool(pool(n)), run);
    grows(
        "one huge pool, short",
        2000,
        |n| worlds::huge_pool_short(pool(n)),
        run,
    );
    grows("selection", 500, |n| worlds::selection(4 * n, n), run);
}

fn check_network_plan_growth() {
    let sweep = |n: usize| worlds::ranges(u32::try_from(n).unwrap());
    grows("ranges", 4000, sweep, |input| drop(plan_network(input)));
}

fn check_preview_growth() {
    let pool = |n: usize| worlds::huge_pool(u32::try_from(n).unwrap());
    let options = PreviewOptions {
        alternatives: false,
        ..PreviewOptions::default()
    };
    grows("preview", 100, pool, |w| {
        assert!(preview(w, None, &options).feasible)
    });
}
