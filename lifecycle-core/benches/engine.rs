//! The benchmarks of §4 of the specification. Prints each time next to its target. Asserts the large fleet's memory
//! use, and that doubling the fleet takes at most 2.3 times as long in the same run. `languages` measures B10's ratios.
//!
//! Each row runs in its own process, so that heap state from other rows has no effect. `cargo bench --bench engine --
//! B1 B7` runs only those rows.
#![allow(clippy::unwrap_used, clippy::cast_precision_loss)]

mod measure;
mod worlds;

use std::process::{Command, ExitCode};
use std::time::Duration;

use lifecycle_core::{
    ManagedBy, NetworkInput, PreviewOptions, RolloutOptions, World, canonical_json, decide,
    plan_network, plan_rollout, preview,
};

const MAX_GROWTH_FACTOR: f64 = 2.3;
const MAX_SELECTION_GROWTH_FACTOR: f64 = 2.1;
const MAX_MEMORY_MIB: f64 = 150.0;

/// A benchmark's name and function. The function returns `false` if a limit is exceeded.
type Benchmark = (&'static str, fn() -> bool);

const BENCHMARKS: [Benchmark; 21] = [
    ("B3", bench_large_fleet),
    ("B1", || {
        let w = worlds::converged_fleet(1000);
        bench_decide("B1", "decide, converged, 1,000 × 10", 5.0, &w)
    }),
    ("B2", || {
        let w = worlds::updating_fleet(1000);
        let shape = "decide, every cluster rolling, 1,000 × 10";
        bench_decide("B2", shape, 25.0, &w)
    }),
    ("B4", || {
        let w = worlds::huge_pool(10_000);
        bench_decide("B4", "decide, one pool of 10,000", 10.0, &w)
    }),
    ("B6", || {
        bench_preview("B6", "preview, 50 nodes, p50 and p90", 5.0, 50)
    }),
    ("B7", || {
        let shape = "preview, 1,000 nodes, ten at a time";
        bench_preview("B7", shape, 250.0, 1000)
    }),
    ("B8", || {
        let ranges = worlds::network_with_ranges(100_000);
        measure_and_print("B8", "100,000 prefixes", 60.0, || {
            drop(plan_network(&ranges));
        })
    }),
    ("B9", || {
        let w = worlds::machine_selection_world(10_000, 500);
        bench_decide("B9", "10,000 machines, 500 demands", 30.0, &w)
    }),
    ("B10", bench_json_decide),
    ("growth-plan", || check_plan_growth(ManagedBy::Engine)),
    ("growth-plan-palette", || {
        check_plan_growth(ManagedBy::Palette)
    }),
    ("growth-converged", || {
        check_growth("converged", 5000, worlds::converged_fleet, run_decide)
    }),
    ("growth-rolling", || {
        check_growth(
            "every cluster rolling",
            5000,
            worlds::updating_fleet,
            run_decide,
        )
    }),
    ("growth-short", || {
        check_growth(
            "rolling, no spare",
            5000,
            worlds::fleet_without_spares,
            run_decide,
        )
    }),
    ("growth-pool-cached", || POOL.print_growth()),
    ("growth-pool", || POOL.check_growth()),
    ("growth-pool-short-cached", || SHORT_POOL.print_growth()),
    ("growth-pool-short", || SHORT_POOL.check_growth()),
    ("growth-selection-cached", || SELECTION.print_growth()),
    ("growth-selection", || SELECTION.check_growth()),
    ("growth-ranges", || {
        let ranges = |n: usize| worlds::network_with_ranges(u32::try_from(n).unwrap());
        let sweep = |i: &NetworkInput| drop(plan_network(i));
        check_growth("ranges", 50_000, ranges, sweep)
    }),
];

/// A decision that spends much of its time on cache misses.
///
/// At `size`, a large CPU cache holds a greater share of the smaller world, so the growth factor depends on the host and
/// is only printed. The limit is asserted at four times that size, where the time per item has levelled off.
struct MemoryBoundDecision {
    shape: &'static str,
    size: usize,
    limit: f64,
    make: fn(usize) -> World,
}

const POOL: MemoryBoundDecision = MemoryBoundDecision {
    shape: "one huge pool",
    size: 60_000,
    limit: MAX_GROWTH_FACTOR,
    make: |n| worlds::huge_pool(u32::try_from(n).unwrap()),
};

const SHORT_POOL: MemoryBoundDecision = MemoryBoundDecision {
    shape: "one huge pool, short",
    make: |n| worlds::huge_pool_with_shortage(u32::try_from(n).unwrap()),
    ..POOL
};

const SELECTION: MemoryBoundDecision = MemoryBoundDecision {
    shape: "selection",
    size: 20_000,
    limit: MAX_SELECTION_GROWTH_FACTOR,
    make: |n| worlds::machine_selection_world(4 * n, n),
};

impl MemoryBoundDecision {
    fn print_growth(&self) -> bool {
        let Self {
            shape,
            size,
            limit,
            make,
        } = *self;
        let factor = growth_factor(limit, size, make, run_decide);
        println!(
            "     {shape:<45} {:>9}      ×{factor:.2}, target ×{limit}{}",
            format!("{size} ×2"),
            if factor <= limit { "" } else { "   missed" }
        );
        true
    }

    fn check_growth(&self) -> bool {
        let make = |n| {
            let mut world = (self.make)(n);
            // These worlds exceed the default limits.
            world.policy.limits.nodes = u32::MAX;
            world.policy.limits.machines = u32::MAX;
            assert!(!decide(&world).actions.is_empty(), "nothing was planned");
            world
        };
        check_growth_at_most(self.limit, self.shape, 4 * self.size, make, run_decide)
    }
}

fn measure_and_print(name: &str, shape: &str, target: f64, run: impl FnMut()) -> bool {
    let ms = measure::best_run_seconds(4, Duration::from_millis(100), run) * 1000.0;
    println!(
        "{name:<4} {shape:<45} {ms:>9.1} ms   target {target:>5} ms{}",
        if ms <= target { "" } else { "   missed" }
    );
    true
}

fn run_decide(w: &World) {
    drop(decide(w));
}

fn bench_decide(name: &str, shape: &str, target: f64, w: &World) -> bool {
    measure_and_print(name, shape, target, || run_decide(w))
}

fn bench_preview(name: &str, shape: &str, target: f64, nodes: u32) -> bool {
    let w = worlds::huge_pool(nodes);
    let options = PreviewOptions {
        alternatives: false,
        ..PreviewOptions::default()
    };
    measure_and_print(name, shape, target, || drop(preview(&w, None, &options)))
}

fn bench_json_decide() -> bool {
    let text = canonical_json(&worlds::converged_fleet(1000)).unwrap();
    let shape = format!(
        "JSON in, decide, JSON out, {:.1} MB",
        text.len() as f64 / 1e6
    );
    measure_and_print("B10", &shape, 120.0, || {
        let w: World = serde_json::from_str(&text).unwrap();
        drop(canonical_json(&decide(&w)).unwrap());
    })
}

fn check_growth<T>(shape: &str, n: usize, make: impl Fn(usize) -> T, run: impl Fn(&T)) -> bool {
    check_growth_at_most(MAX_GROWTH_FACTOR, shape, n, make, run)
}

/// Returns the ratio of the times for sizes `2 * n` and `n`.
fn growth_factor<T>(limit: f64, n: usize, make: impl Fn(usize) -> T, run: impl Fn(&T)) -> f64 {
    let (small, large) = (make(n), make(2 * n));
    let least = Duration::from_millis(150);
    measure::run_time_ratio(limit, least, || run(&small), || run(&large))
}

/// Checks the growth factor. Both sizes must exceed the CPU caches, so that cache misses do not look like growth.
fn check_growth_at_most<T>(
    limit: f64,
    shape: &str,
    n: usize,
    make: impl Fn(usize) -> T,
    run: impl Fn(&T),
) -> bool {
    let factor = growth_factor(limit, n, make, run);
    let ok = factor <= limit;
    println!(
        "     {shape:<45} {:>9}      ×{factor:.2}, at most ×{limit}{}",
        format!("{n} ×2"),
        if ok { "" } else { "   OVER LIMIT" }
    );
    ok
}

/// Plans a rollout of 500 and of 5,000 nodes, one node at a time.
fn check_plan_growth(backend: ManagedBy) -> bool {
    const MAX_PLAN_GROWTH_FACTOR: f64 = 15.0;
    let options = RolloutOptions::new().backend(backend);
    let [small, large] = [500, 5000].map(|size| {
        measure::best_run_seconds(3, Duration::from_millis(150), || {
            assert!(plan_rollout(size, &options).unwrap().feasible);
        })
    });
    let (shape, factor) = (
        format!("rollout plan, {backend:?}: {small:.2} s, {large:.2} s"),
        large / small,
    );
    println!("     {shape:<45}   500 ×10      ×{factor:.2}, at most ×{MAX_PLAN_GROWTH_FACTOR}");
    factor <= MAX_PLAN_GROWTH_FACTOR
}

/// Returns this process's peak memory use, in MiB.
fn peak_memory_mib() -> Option<f64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find(|l| l.starts_with("VmHWM:"))?;
    let kib: f64 = line.split_whitespace().nth(1)?.parse().ok()?;
    Some(kib / 1024.0)
}

/// Runs B3 and B11. Returns `false` if the memory limit is exceeded.
fn bench_large_fleet() -> bool {
    let big = worlds::converged_fleet(10_000);
    let world = peak_memory_mib();
    drop(decide(&big));
    let peak = peak_memory_mib();
    bench_decide("B3", "decide, 10,000 × 10", 500.0, &big);
    let (Some(world), Some(peak)) = (world, peak) else {
        return true;
    };
    let ours = peak - world;
    println!(
        "B11  {:<45} {ours:>9.1} MiB  at most {MAX_MEMORY_MIB} MiB, beside the world's {world:.0} MiB",
        "memory of B3's decision"
    );
    ours <= MAX_MEMORY_MIB
}

/// Runs one benchmark in its own process.
fn run_in_own_process(name: &str) -> bool {
    let mut row = Command::new(std::env::current_exe().unwrap());
    if name.starts_with("growth") {
        // glibc would free and reallocate the memory of each large decision, which would distort the measured growth.
        for keep in ["MALLOC_TRIM_THRESHOLD_", "MALLOC_MMAP_THRESHOLD_"] {
            row.env(keep, "4000000000");
        }
    }
    row.arg(name).status().unwrap().success()
}

fn main() -> ExitCode {
    let named: Vec<String> = std::env::args()
        .skip(1)
        .filter(|a| !a.starts_with('-'))
        .collect();
    let failed: Vec<&str> = if let [one] = named.as_slice() {
        let mut rows = BENCHMARKS.iter().filter(|(name, _)| name == one);
        rows.find(|(_, run)| !run())
            .map(|r| r.0)
            .into_iter()
            .collect()
    } else {
        println!(
            "CPU time in milliseconds, best of four runs; growth factor when the fleet doubles"
        );
        let wanted = |name: &str| named.is_empty() || named.iter().any(|n| n == name);
        let rows = BENCHMARKS
            .iter()
            .map(|(name, _)| *name)
            .filter(|n| wanted(n));
        rows.filter(|name| !run_in_own_process(name)).collect()
    };
    if failed.is_empty() {
        return ExitCode::SUCCESS;
    }
    eprintln!("over the limit: {failed:?}");
    ExitCode::FAILURE
}
