//! The benchmarks of §4 of the specification. Prints each time next to its target. Asserts the large fleet's memory
//! use, and that doubling the fleet takes at most 2.3 times the instructions. `languages` times the bindings.
//!
//! Each row runs in its own process, so that heap state from other rows has no effect. `cargo bench --bench engine --
//! B1 B7` runs only those rows.
#![allow(clippy::unwrap_used, clippy::cast_precision_loss)]

mod measure;
mod worlds;

use std::process::{Command, ExitCode};
use std::time::Duration;

use lifecycle_core::{
    ManagedBy, PreviewOptions, RolloutOptions, World, canonical_json, decide, plan_network,
    plan_rollout, preview,
};

const MAX_GROWTH_FACTOR: f64 = 2.3;
const MAX_SELECTION_GROWTH_FACTOR: f64 = 2.1;
const MAX_MEMORY_MIB: f64 = 150.0;

/// A benchmark's name and function. The function returns `false` if a limit is exceeded.
type Benchmark = (&'static str, fn() -> bool);

const BENCHMARKS: [Benchmark; 18] = [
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
    ("growth-converged", || GROWTH[0].check()),
    ("growth-rolling", || GROWTH[1].check()),
    ("growth-short", || GROWTH[2].check()),
    ("growth-pool", || GROWTH[3].check()),
    ("growth-pool-short", || GROWTH[4].check()),
    ("growth-selection", || GROWTH[5].check()),
    ("growth-ranges", || GROWTH[6].check()),
];

/// A computation whose cost must grow about linearly.
///
/// A CPU cache holds a greater share of the smaller input, so the growth of the time depends on the host and is only
/// printed. The limit applies to the instructions.
struct Growth {
    shape: &'static str,
    size: u32,
    limit: f64,
    /// Builds the input of a size, and returns the computation.
    prepare: fn(u32) -> Box<dyn Fn()>,
}

const GROWTH: [Growth; 7] = [
    Growth::new("converged", 5000, |n| {
        decision(worlds::converged_fleet(n as usize))
    }),
    Growth::new("every cluster rolling", 5000, |n| {
        decision(worlds::updating_fleet(n as usize))
    }),
    Growth::new("rolling, no spare", 5000, |n| {
        decision(worlds::fleet_without_spares(n as usize))
    }),
    Growth::new("one huge pool", 60_000, |n| decision(worlds::huge_pool(n))),
    Growth::new("one huge pool, short", 60_000, |n| {
        decision(worlds::huge_pool_with_shortage(n))
    }),
    Growth {
        limit: MAX_SELECTION_GROWTH_FACTOR,
        ..Growth::new("selection", 20_000, |n| {
            decision(worlds::machine_selection_world(4 * n as usize, n as usize))
        })
    },
    Growth::new("ranges", 50_000, |n| {
        let ranges = worlds::network_with_ranges(n);
        Box::new(move || drop(plan_network(&ranges)))
    }),
];

fn decision(world: World) -> Box<dyn Fn()> {
    // A fleet above the size limits gets an empty decision, which would pass any limit.
    Box::new(move || assert!(!decide(&world).status.clusters.is_empty()))
}

impl Growth {
    const fn new(shape: &'static str, size: u32, prepare: fn(u32) -> Box<dyn Fn()>) -> Self {
        Self {
            shape,
            size,
            limit: MAX_GROWTH_FACTOR,
            prepare,
        }
    }

    /// Returns whether twice the size stays within the limit.
    fn check(&self) -> bool {
        let Self { shape, limit, .. } = *self;
        let sizes = [self.size, 2 * self.size];
        let [small, large] = sizes.map(self.prepare);
        let time = measure::run_time_ratio(Duration::from_millis(150), small, large);
        let [small, large] = sizes.map(|size| measure::count_instructions(shape, size) as f64);
        let instructions = large / small;

        let ok = instructions <= limit;
        println!(
            "     {shape:<45} {:>9}      time ×{time:.2}, instructions ×{instructions:.2}, at most ×{limit}{}",
            format!("{} ×2", self.size),
            if ok { "" } else { "   OVER LIMIT" }
        );
        ok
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
    let mut options = PreviewOptions::default();
    options.alternatives = false;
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
    if measure::serve_counted_run(|shape, size| {
        let growth = GROWTH.iter().find(|growth| growth.shape == shape).unwrap();
        (growth.prepare)(size)
    }) {
        return ExitCode::SUCCESS;
    }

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
