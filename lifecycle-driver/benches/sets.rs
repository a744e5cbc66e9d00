//! Prints the load and the simulated time of directories, each with its target.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, missing_docs)]

#[path = "../tests/it/support/fleet.rs"]
#[expect(dead_code, reason = "the tests use the rest")]
mod fleet;
#[path = "../tests/it/support/virtual_network.rs"]
#[expect(dead_code, reason = "the tests use the rest")]
mod virtual_network;

use std::process::ExitCode;
use std::time::Duration;

use lifecycle_core::duration_text;
use lifecycle_driver::SetOptions;

#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn main() -> ExitCode {
    let [plan, apply] = Box::pin(fleet::requests_per_further_cluster()).await;
    println!(
        "requests for each further unchanged cluster: plan {plan}, target 20; apply {apply}, target 60"
    );

    let serialized = Box::pin(fleet::other_peoples_machines_serialized()).await;
    println!(
        "other people's deployed machines serialized for up-to-date pools: {serialized}, target 0"
    );

    let are_counts_met = Box::pin(check_listed_machines()).await;

    let staged = SetOptions::new().concurrency(5_u32).fail_fast(true);
    let [_, serial] = Box::pin(fleet::upgrade(20, 4, 10, SetOptions::new())).await;
    let [estimate, concurrent] = Box::pin(fleet::upgrade(20, 4, 10, staged)).await;
    println!(
        "upgrade of 20 clusters of five nodes with ten spares: {} one at a time, {} with `--concurrency 5 --fail-fast`",
        duration_text(serial),
        duration_text(concurrent)
    );
    println!(
        "that is {}% of the serial time, target 30%, and {}% of the estimate, target 80% to 120%",
        100 * concurrent / serial,
        100 * concurrent / estimate
    );

    let (_, seconds) = Box::pin(fleet::upgrade_with_failing_canary()).await;
    println!(
        "a canary whose deployments fail is reported after {}, target 1h30m",
        duration_text(seconds)
    );

    ExitCode::from(u8::from(!are_counts_met))
}

/// Returns whether the load on MAAS meets its targets.
async fn check_listed_machines() -> bool {
    const HOUR: Duration = Duration::from_secs(3600);
    let unchanged = Box::pin(fleet::unchanged_apply_load(100)).await;
    println!("machines listed by an unchanged apply of 100 clusters: {unchanged}, at most 1500");

    let few = Box::pin(fleet::upgrade_load(10, None, 24 * HOUR)).await;
    let many = Box::pin(fleet::upgrade_load(30, None, 24 * HOUR)).await;
    println!(
        "machines listed by an upgrade of 10 and 30 workers: {few} and {many}, at most 3.5 times as many"
    );

    let lists = Box::pin(fleet::upgrade_load(59, None, HOUR))
        .await
        .div_ceil(60);
    println!("full lists of a cluster of 60 in the first hour of an upgrade: {lists}, at most 15");
    unchanged <= 1500 && many * 10 <= few * 35 && lists <= 15
}
