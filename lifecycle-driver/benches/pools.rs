//! Benchmark of 50 and 200 pools of 12 machines: requests, time and memory, during creation and when idle. Set
//! `POOLS=10` for another number of pools.
//!
//! The simulated MAAS runs in the same process, so the figures include its time and memory.
#![allow(clippy::unwrap_used, missing_docs)]

mod limits;

use std::collections::BTreeMap;
use std::fmt::Write;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use lifecycle_driver::WatchOptions;
use lifecycle_driver::pools::{PoolDriver, PoolsDocument};
use maas_client::{Client, MachineFilter, NodeStatus};
use sdk_transport::Clock;
use testbed::Testbed;

use self::limits::Limits;

const SIZE: usize = 12;

/// Peak resident memory of this process, in MiB.
fn peak_memory_mib() -> usize {
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let line = status
        .lines()
        .find(|line| line.starts_with("VmHWM"))
        .unwrap();
    line.split_whitespace()
        .nth(1)
        .unwrap()
        .parse::<usize>()
        .unwrap()
        / 1024
}

/// The number of requests so far. The history keeps only the most recent requests, so its length would be too low.
fn count_requests(testbed: &Testbed) -> u64 {
    testbed
        .history()
        .requests()
        .last()
        .map_or(0, |request| request.id)
}

#[tokio::main]
async fn main() -> ExitCode {
    let mut limits = Limits::default();
    let requested = std::env::var("POOLS")
        .ok()
        .and_then(|pools| pools.parse().ok());
    for pools in requested.map_or(vec![50, 200], |pools| vec![pools]) {
        limits.check(
            "  requests of the unchanged document",
            measure(pools).await,
            19,
        );
    }
    limits.exit_code()
}

/// Returns the number of requests for the unchanged document.
async fn measure(pools: usize) -> u64 {
    let testbed = Testbed::builder()
        .machines(pools * SIZE + 100)
        .healthy(true)
        .start()
        .await
        .unwrap();
    testbed.clock().set_speed(600.0).unwrap();
    let (now, sleep) = (testbed.clock(), testbed.clock());
    let clock = Clock::new(
        move || now.now(),
        move |time| {
            let sleep = sleep.clone();
            async move { sleep.sleep(time).await }
        },
    );
    let client = Client::builder(testbed.maas_url())
        .api_key(testbed.maas_api_key().parse().unwrap())
        .clock(clock)
        .build()
        .unwrap();
    let ready = MachineFilter::new().status(NodeStatus::Ready);
    let mut free: BTreeMap<String, usize> = BTreeMap::new();
    for machine in &client.machines().list(&ready).await.unwrap() {
        *free
            .entry(machine.pool.clone().unwrap_or_default().name)
            .or_default() += 1;
    }
    let places = free
        .iter()
        .flat_map(|(name, machines)| std::iter::repeat_n(name, machines / SIZE));
    let mut text =
        "schema_version: 1\nname: fleet\nmax_concurrent_deploys: 100\npools:\n".to_owned();
    for (number, place) in places.take(pools).enumerate() {
        writeln!(text, "  - {{name: p{number}, size: {SIZE}, image: ubuntu/jammy, machines: {{resource_pool: {place}}}}}").unwrap();
    }

    // The clock also runs while this process computes, so a slow host would reach the default timeout.
    let options = WatchOptions::new()
        .interval(Duration::from_secs(300))
        .timeout(Duration::from_secs(7 * 24 * 3600));
    let driver = PoolDriver::new(client).watch(options);
    let file = PoolsDocument::parse(&text, "pools.yaml").unwrap();
    let mut requests = 0;
    for phase in ["creation", "unchanged document"] {
        let before = count_requests(&testbed);
        let began = Instant::now();
        let applied = driver.apply(&file).await.unwrap();
        assert_eq!(applied.look.nodes.len(), pools * SIZE);
        let took = began.elapsed().as_secs_f64();
        requests = count_requests(&testbed) - before;
        println!(
            "{pools} pools, {} machines, {phase}: {requests} requests, {took:.1} s, peak {} MiB",
            pools * SIZE,
            peak_memory_mib()
        );

        // At high speed, the client's cached MAAS version would expire while this process computes.
        if phase == "creation" {
            testbed.clock().set_speed(1.0).unwrap();
            driver.status("fleet").await.unwrap();
        }
    }
    testbed.stop().await;
    requests
}
