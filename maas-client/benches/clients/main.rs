//! Compares the MAAS clients with plain JSON and with python-libmaas, on one large machine list and on many small calls.
//!
//! Fails if a ratio within this run misses its target. Requires Linux and the packages that `make bench` installs.
#![allow(clippy::unwrap_used, clippy::expect_used, missing_docs)]

mod region;
mod with_maas_client;

use std::collections::BTreeMap;
use std::process::{Command, ExitCode, Stdio};

use region::MockRegion;
use serde::{Deserialize, Serialize};
use tokio::runtime::Runtime;

const MACHINE_COUNT: usize = 5_000;
const ROUNDS: usize = 3;
const API_KEY: &str = "consumer:token:secret";
const ZONE_COUNT: usize = 3;

/// The measurements that a client process reports.
#[derive(Clone, Copy, Deserialize, Serialize)]
struct Cost {
    /// The number of valid items that the client received.
    count: usize,
    wall: f64,
    processor: f64,
    peak_kib: u64,
}

impl Cost {
    /// Takes the minimum of each measurement, because noise can only increase it.
    fn min_per_measurement(self, other: Self) -> Self {
        Self {
            count: self.count,
            wall: self.wall.min(other.wall),
            processor: self.processor.min(other.processor),
            peak_kib: self.peak_kib.min(other.peak_kib),
        }
    }
}

/// A process that lists all machines.
struct Lister {
    name: &'static str,
    /// The variable that holds its command, and the task that it gets.
    command: (&'static str, &'static str),
    /// The name of the lister to compare with.
    baseline: &'static str,
    /// The maximum ratios of CPU time and peak memory.
    target: Option<[f64; 2]>,
}

const REQUESTS: &str = "requests and json";
const URLLIB: &str = "urllib and json";
const FETCH: &str = "fetch";
const LIBMAAS: &str = "python-libmaas 0.6.8";

#[rustfmt::skip]
const LISTERS: [Lister; 12] = [
    Lister { name: REQUESTS, command: ("BENCH_PYTHON", "requests"), baseline: REQUESTS, target: None },
    Lister { name: "Python", command: ("BENCH_PYTHON", "machines"), baseline: REQUESTS, target: Some([0.6, 0.25]) },
    Lister { name: URLLIB, command: ("BENCH_PYTHON", "urllib"), baseline: URLLIB, target: None },
    Lister { name: "Python, to_dict()", command: ("BENCH_PYTHON", "dicts"), baseline: URLLIB, target: Some([1.1, 1.0]) },
    Lister { name: "CLI, table", command: ("BENCH_PYTHON", "table"), baseline: REQUESTS, target: Some([0.75, 0.3]) },
    Lister { name: "CLI, -o json", command: ("BENCH_PYTHON", "json"), baseline: URLLIB, target: Some([0.8, 0.5]) },
    Lister { name: "Rust", command: ("", "machines"), baseline: REQUESTS, target: None },
    Lister { name: "Rust, summaries", command: ("", "summaries"), baseline: REQUESTS, target: None },
    Lister { name: FETCH, command: ("BENCH_NODE", "fetch"), baseline: FETCH, target: None },
    Lister { name: "Node.js", command: ("BENCH_NODE", "machines"), baseline: FETCH, target: Some([1.3, 0.6]) },
    Lister { name: LIBMAAS, command: ("BENCH_LIBMAAS", "machines"), baseline: LIBMAAS, target: None },
    Lister { name: "Python", command: ("BENCH_PYTHON", "machines"), baseline: LIBMAAS, target: None },
];

fn main() -> ExitCode {
    let runtime = Runtime::new().unwrap();
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    if let [task, url, key, numbers @ ..] = &arguments[..] {
        let cost = runtime.block_on(with_maas_client::measure_task(task, url, key, numbers));
        println!("{}", serde_json::to_string(&cost).unwrap());
        return ExitCode::SUCCESS;
    }

    let region = runtime.block_on(MockRegion::start(MACHINE_COUNT));
    let lists_are_cheap = bench_machine_list(&region);
    bench_small_calls(&region);
    let reuses_connections = bench_connection_reuse(&region);
    ExitCode::from(u8::from(!lists_are_cheap || !reuses_connections))
}

fn command_from_env(variable: &str) -> String {
    std::env::var(variable).unwrap_or_else(|_| panic!("{variable} names a command: run make bench"))
}

fn current_executable() -> String {
    std::env::current_exe()
        .unwrap()
        .to_str()
        .unwrap()
        .to_owned()
}

/// Runs a client task in a separate process.
fn run_client(command: &str, task: &str, region: &MockRegion, numbers: &[usize]) -> Cost {
    let mut words = command.split_whitespace();
    let out = Command::new(words.next().unwrap())
        .args(words)
        .args([task, &region.url, API_KEY])
        .args(numbers.iter().map(ToString::to_string))
        .stderr(Stdio::inherit())
        .output()
        .unwrap();
    assert!(out.status.success(), "{command} {task} failed");
    serde_json::from_slice(&out.stdout).unwrap()
}

/// Returns whether every lister meets its target.
fn bench_machine_list(region: &MockRegion) -> bool {
    let mut costs: BTreeMap<&str, Cost> = BTreeMap::new();
    for lister in (0..ROUNDS).flat_map(|_| &LISTERS) {
        let command = match lister.command.0 {
            "" => current_executable(),
            variable => command_from_env(variable),
        };
        let cost = run_client(&command, lister.command.1, region, &[]);
        assert_eq!(cost.count, MACHINE_COUNT, "{}", lister.name);
        let best = costs.entry(lister.name).or_insert(cost);
        *best = best.min_per_measurement(cost);
    }

    println!(
        "\nList {MACHINE_COUNT} machines: CPU time and peak memory, each with its ratio to the baseline"
    );
    let mut are_met = true;
    for lister in &LISTERS {
        let (cost, baseline) = (costs[lister.name], costs[lister.baseline]);
        let time = cost.processor / baseline.processor;
        let memory = cost.peak_kib as f64 / baseline.peak_kib as f64;
        let is_met = lister
            .target
            .is_none_or(|[max_time, max_memory]| time <= max_time && memory <= max_memory);
        let target = lister
            .target
            .map(|[time, memory]| format!(", at most {time} and {memory}"));
        println!(
            "{:<22} {:>6.2} s {time:>5.2} {:>6} MiB {memory:>5.2} of {}{}{}",
            lister.name,
            cost.processor,
            cost.peak_kib / 1024,
            lister.baseline,
            target.unwrap_or_default(),
            missed_target_label(is_met),
        );
        are_met &= is_met;
    }
    are_met
}

fn missed_target_label(ok: bool) -> &'static str {
    if ok { "" } else { "   MISSED" }
}

/// Measures the throughput of small GET requests with a concurrency of 16.
fn bench_small_calls(region: &MockRegion) {
    const CALLS: usize = 1_600;
    let per_second = |command: &str| {
        let cost = run_client(command, "zones", region, &[CALLS, 16]);
        assert_eq!(cost.count, CALLS * ZONE_COUNT);
        CALLS as f64 / cost.wall
    };
    let (libmaas, this) = (command_from_env("BENCH_LIBMAAS"), current_executable());
    let (mut peer, mut ours) = (0_f64, 0_f64);
    for _ in 0..ROUNDS {
        peer = peer.max(per_second(&libmaas));
        ours = ours.max(per_second(&this));
    }
    println!(
        "\nSmall GETs per second, 16 at once: python-libmaas {peer:.0}, maas-client {ours:.0}: ×{:.1}",
        ours / peer
    );
}

/// Checks that sequential calls reuse a connection. hyper opens a second connection if the first is not yet back in its
/// pool when the next call starts. After that, one of the two is always idle.
fn bench_connection_reuse(region: &MockRegion) -> bool {
    const CALLS: usize = 1_000;
    const MAX_CONNECTIONS: usize = 2;
    let before = region.connection_count();
    let cost = run_client(&current_executable(), "zones", region, &[CALLS, 1]);
    assert_eq!(cost.count, CALLS * ZONE_COUNT);
    let opened = region.connection_count() - before;
    let ok = opened <= MAX_CONNECTIONS;
    println!(
        "Connections that maas-client opens for {CALLS} calls one after another: {opened}, at most {MAX_CONNECTIONS}{}",
        missed_target_label(ok)
    );

    ok
}
