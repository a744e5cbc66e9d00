//! How the cost of a plan grows with the number of machines, for fleets of different shapes.
#![allow(clippy::unwrap_used, clippy::cast_precision_loss)]

mod measure;

use std::process::ExitCode;
use std::time::Duration;

use lifecycle_core::{
    ClusterSpec, Pct, PoolSpec, PreviewOptions, Request, Role, Strategy, plan_change, preview,
    running_world,
};

/// For ten times the machines.
const MAX_GROWTH_FACTOR: f64 = 15.0;
const ONE_POOL_DELETION: &str = "deletion of one pool";

fn cluster_with_pools(count: u32, pool: impl Fn(String) -> PoolSpec) -> ClusterSpec {
    (0..count).fold(ClusterSpec::new("lab"), |cluster, index| {
        cluster.worker(pool(format!("rack{index}")))
    })
}

fn plain(count: u32, size: u32) -> ClusterSpec {
    cluster_with_pools(count, |name| PoolSpec::worker(name, size))
}

fn update_plan(before: ClusterSpec) -> impl FnMut() {
    let mut after = before.clone();
    for pool in &mut after.workers {
        pool.revision = "new".to_owned();
    }
    move || assert!(plan_change(&before, &after, None).unwrap().feasible)
}

fn deletion_plan(shape: &str, machines: u32) -> impl FnMut() + use<> {
    let cluster = match shape {
        ONE_POOL_DELETION => plain(1, machines),
        _ => plain(machines / 10, 10),
    };
    let world = running_world(&cluster).build().unwrap();
    let request = Request::delete("lab", Role::ProjectAdmin);
    let options = PreviewOptions::sized_for(&world, Some(&request));
    move || assert!(preview(&world, Some(&request), &options).feasible)
}

/// Returns whether the ratio meets its target.
fn check_time_ratio(shape: &str, [first, second]: [impl FnMut(); 2], target: f64) -> bool {
    let least = Duration::from_millis(100);
    let [first, second] = measure::best_pair_seconds(least, first, second);
    let ratio = second / first;
    let verdict = if ratio <= target { "" } else { "   missed" };
    println!("{shape:<48} {first:>7.3} s {second:>7.3} s   ×{ratio:.1}, target ×{target}{verdict}");
    ratio <= target
}

fn check_growth<F: FnMut()>(shape: &str, machines: u32, plan: impl Fn(u32) -> F) -> bool {
    check_time_ratio(
        &format!("{shape}: {machines} and {}", 10 * machines),
        [machines, 10 * machines].map(plan),
        MAX_GROWTH_FACTOR,
    )
}

/// A small deletion fits a CPU cache and a large one does not, so the limit applies to the instructions.
fn check_deletion_growth(shape: &str) -> bool {
    let sizes = [500, 5000];
    let [small, large] = sizes.map(|size| deletion_plan(shape, size));
    let time = measure::run_time_ratio(Duration::from_millis(100), small, large);
    let [small, large] = sizes.map(|size| measure::count_instructions(shape, size) as f64);
    let ratio = large / small;

    let is_met = ratio <= MAX_GROWTH_FACTOR;
    let verdict = if is_met { "" } else { "   missed" };
    println!(
        "{shape}: {sizes:?}   time ×{time:.1}, instructions ×{ratio:.1}, target ×{MAX_GROWTH_FACTOR}{verdict}"
    );
    is_met
}

fn main() -> ExitCode {
    if measure::serve_counted_run(deletion_plan) {
        return ExitCode::SUCCESS;
    }

    let mut are_met = true;
    for machines in [40, 400] {
        are_met &= check_growth("pools of ten", machines, |size| {
            update_plan(plain(size / 10, 10))
        });
    }
    are_met &= check_growth("pools of ten, each in its zone", 100, |size| {
        update_plan(cluster_with_pools(size / 10, |name| {
            PoolSpec::worker(&name, 10).azs([name])
        }))
    });
    let surge = Strategy::Custom {
        max_surge: Pct::Percent(25),
        max_unavailable: Pct::Count(0),
    };
    are_met &= check_growth("25% surge", 100, |size| {
        update_plan(cluster_with_pools(1, |name| {
            PoolSpec::worker(name, size)
                .strategy(surge)
                .max_parallel(size / 4)
        }))
    });
    are_met &= check_growth("30 zones", 100, |size| {
        update_plan(cluster_with_pools(1, |name| {
            PoolSpec::worker(name, size).azs((0..30).map(|it| format!("z{it}")))
        }))
    });
    are_met &= check_deletion_growth(ONE_POOL_DELETION);
    are_met &= check_deletion_growth("deletion of pools of ten");
    are_met &= check_time_ratio(
        "5000 machines: one pool and 100 pools",
        [update_plan(plain(1, 5000)), update_plan(plain(100, 50))],
        3.0,
    );
    ExitCode::from(u8::from(!are_met))
}
