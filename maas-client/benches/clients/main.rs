//! Compares the MAAS clients with python-libmaas on one large machine list and on many small calls.
//!
//! Prints the ratios within this run next to their targets. The only assertion is that each client returned every item.
//! Requires Linux, the built packages and python-libmaas: `make bench` provides them and passes the commands.
#![allow(clippy::unwrap_used, clippy::expect_used, missing_docs)]

mod region;
mod with_maas_client;

use std::process::{Command, Stdio};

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

/// A client that lists all machines and reads four fields of each.
struct BenchmarkedClient {
    name: &'static str,
    command: String,
    /// Target improvement factors over python-libmaas, as (CPU time, peak memory).
    target: (f64, f64),
}

fn main() {
    let runtime = Runtime::new().unwrap();
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    if let [task, url, key, numbers @ ..] = &arguments[..] {
        let cost = runtime.block_on(with_maas_client::measure_task(task, url, key, numbers));
        println!("{}", serde_json::to_string(&cost).unwrap());
        return;
    }
    let region = runtime.block_on(MockRegion::start(MACHINE_COUNT));
    bench_machine_list(&region);
    bench_small_calls(&region);
    bench_connection_reuse(&region);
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

fn bench_machine_list(region: &MockRegion) {
    let lister = |name, command, target| BenchmarkedClient {
        name,
        command,
        target,
    };
    let listers = [
        lister(
            "python-libmaas 0.6.8",
            command_from_env("BENCH_LIBMAAS"),
            (1.0, 1.0),
        ),
        lister("maas-client, machines", current_executable(), (8.0, 4.0)),
        lister("maas-client, summaries", current_executable(), (12.0, 5.0)),
        lister(
            "palette_maas in Python",
            command_from_env("BENCH_PYTHON"),
            (10.0, 8.0),
        ),
        lister(
            "palette-maas in Node",
            command_from_env("BENCH_NODE"),
            (6.0, 4.0),
        ),
    ];
    let round = || {
        listers.each_ref().map(|lister| {
            let task = if lister.name.ends_with("summaries") {
                "summaries"
            } else {
                "machines"
            };
            let cost = run_client(&lister.command, task, region, &[]);
            assert_eq!(cost.count, MACHINE_COUNT, "{}", lister.name);
            cost
        })
    };
    let mut costs = round();
    for _ in 1..ROUNDS {
        let more = round();
        costs = std::array::from_fn(|index| costs[index].min_per_measurement(more[index]));
    }

    println!(
        "\nList {MACHINE_COUNT} machines         wall  processor                      peak memory"
    );
    let peer = costs[0];
    for (lister, cost) in listers.iter().zip(&costs) {
        let faster = peer.processor / cost.processor;
        let smaller = peer.peak_kib as f64 / cost.peak_kib as f64;
        let (least_faster, least_smaller) = lister.target;
        let ok = faster >= least_faster && smaller >= least_smaller;
        println!(
            "{:<24} {:>6.2} s   {:>6.2} s  1/{faster:<4.1} (≤ 1/{least_faster})   {:>6} MiB  1/{smaller:<4.1} (≤ 1/{least_smaller}){}",
            lister.name,
            cost.wall,
            cost.processor,
            cost.peak_kib / 1024,
            missed_target_label(ok),
        );
    }
}

fn missed_target_label(ok: bool) -> &'static str {
    if ok { "" } else { "   MISSED" }
}

/// Measures the throughput of small GET requests with a concurrency of 16.
fn bench_small_calls(region: &MockRegion) {
    const CALLS: usize = 1_600;
    const TARGET_SPEEDUP: f64 = 8.0;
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
    let ok = ours >= TARGET_SPEEDUP * peer;
    println!(
        "\nSmall GETs per second, 16 at once: python-libmaas {peer:.0}, maas-client {ours:.0}: ×{:.1}, at least ×{TARGET_SPEEDUP}{}",
        ours / peer,
        missed_target_label(ok)
    );
}

/// Checks that sequential calls reuse a connection. hyper opens a second connection if the first is not yet back in its
/// pool when the next call starts. After that, one of the two is always idle.
fn bench_connection_reuse(region: &MockRegion) {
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
}
