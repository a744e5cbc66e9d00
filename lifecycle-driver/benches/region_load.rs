//! Prints the number of machines that operations make MAAS serialize, each with its target.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, missing_docs)]

mod limits;
#[path = "../tests/it/support/region_load.rs"]
mod region_load;
#[path = "../tests/it/support/simulated_time.rs"]
mod simulated_time;
#[path = "../tests/it/support/virtual_network.rs"]
mod virtual_network;

use std::process::ExitCode;
use std::time::{Duration, Instant};

use lifecycle_driver::PoolDriver;

use self::limits::Limits;

#[tokio::main]
async fn main() -> ExitCode {
    let mut limits = Limits::default();
    let mut smallest_creation = None;
    for region in [50, 500, 2000] {
        println!("machines serialized in a region of {region}");
        let load = region_load::idle_watch_load(region).await;
        limits.check("  per hour of an idle `repair --watch`", load, 400);
        let (loads, unmanaged) = region_load::complete_pool_load(region).await;
        println!("  pool of one beside {unmanaged} deployed machines: {loads:?}");
        let (load, involved) = region_load::cluster_creation_load(region).await;
        println!(
            "  creation of a Palette cluster, with {involved} machines in its resource pools: {load}"
        );
        // The polls of the cluster's own machines cost the same in every region, so the lists are the difference.
        let (base_load, base_involved) = *smallest_creation.get_or_insert((load, involved));
        if involved > base_involved {
            let lists = load
                .saturating_sub(base_load)
                .div_ceil(involved - base_involved);
            limits.check("  lists of its resource pools", lists, 3);
        }
    }

    let load = region_load::rollout_load(500).await;
    limits.check(
        "machines per hour of a rollout in a pool of 500",
        load,
        3000,
    );
    Box::pin(roll_large_pool(5000)).await;
    limits.exit_code()
}

/// Plans a new image for a pool, one machine at a time, and applies the first hour of that plan.
async fn roll_large_pool(size: usize) {
    const HOUR: Duration = Duration::from_secs(3600);
    let testbed = simulated_time::testbed_builder()
        .machines(size * 6 / 5)
        .start()
        .await
        .unwrap();
    let driver = PoolDriver::new(simulated_time::maas_client(&testbed)).interval(HOUR / 12);
    let [old, new] = ["jammy", "noble"].map(|series| {
        let mut document = region_load::large_pool(size, series);
        document.pools[0].machines.resource_pool.clear();
        document
    });
    driver.apply(&old).await.unwrap();
    let started = Instant::now();
    let preview = driver.preview(&new).await.unwrap();
    println!(
        "plan that replaces {} machines: {:.1?}, including the simulated MAAS",
        preview.releases.len(),
        started.elapsed()
    );
    let mut rollout = driver.plan(&preview.agreement.unwrap()).apply(&new);
    let events = simulated_time::run_until(&testbed, &mut rollout, HOUR, || false).await;
    println!(
        "its first hour released {} machines",
        events.matches(": releasing").count()
    );
}
