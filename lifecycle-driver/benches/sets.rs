//! Prints the load and the simulated time of directories, each with its target.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, missing_docs)]

#[path = "../tests/it/support/fleet.rs"]
#[expect(dead_code, reason = "the tests use the rest")]
mod fleet;
mod limits;
#[path = "../tests/it/support/virtual_network.rs"]
#[expect(dead_code, reason = "the tests use the rest")]
mod virtual_network;

use std::process::ExitCode;
use std::time::Duration;

use lifecycle_core::duration_text;
use lifecycle_driver::SetOptions;

use self::limits::Limits;

#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn main() -> ExitCode {
    let limits = &mut Limits::default();
    let [plan, apply] = Box::pin(fleet::requests_per_further_cluster()).await;
    limits.check("requests to plan a further unchanged cluster", plan, 20);
    limits.check("requests to apply it", apply, 60);

    let chains = Box::pin(fleet::requests_in_sequence()).await;
    for (command, chain) in ["status --machines", "check", "plan"].iter().zip(chains) {
        let figure = format!("requests in sequence for `{command}` of ten clusters");
        limits.check(&figure, chain, 25);
    }

    Box::pin(check_listed_machines(limits)).await;

    let staged = SetOptions::new().concurrency(5_u32).fail_fast(true);
    let [_, serial] = Box::pin(fleet::upgrade(20, 4, 10, SetOptions::new())).await;
    let [estimate, concurrent] = Box::pin(fleet::upgrade(20, 4, 10, staged)).await;
    println!(
        "upgrade of 20 clusters of five nodes with ten spares: {} one at a time, {} with `--concurrency 5 --fail-fast`",
        duration_text(serial),
        duration_text(concurrent)
    );
    limits.check(
        "  percent of the serial time",
        100 * concurrent / serial,
        30,
    );
    limits.check(
        "  percent off the estimate",
        100 * concurrent.abs_diff(estimate) / estimate,
        20,
    );

    let (_, seconds) = Box::pin(fleet::upgrade_with_failing_canary()).await;
    limits.check(
        "minutes until a failing canary is reported",
        seconds / 60,
        90,
    );
    limits.exit_code()
}

async fn check_listed_machines(limits: &mut Limits) {
    const HOUR: Duration = Duration::from_secs(3600);
    let foreign = Box::pin(fleet::other_peoples_machines_serialized()).await;
    limits.check(
        "other people's deployed machines listed for up-to-date pools",
        foreign,
        0,
    );

    let unchanged = Box::pin(fleet::unchanged_apply_load(100)).await;
    limits.check(
        "machines listed by an unchanged apply of 100 clusters",
        unchanged,
        1500,
    );

    let few = Box::pin(fleet::upgrade_load(10, None, 24 * HOUR)).await;
    let many = Box::pin(fleet::upgrade_load(30, None, 24 * HOUR)).await;
    println!("machines listed by an upgrade of 10 workers: {few}");
    limits.check("  of 30 workers", many, few * 35 / 10);

    let listed = Box::pin(fleet::upgrade_load(59, None, HOUR)).await;
    limits.check(
        "full lists of a cluster of 60 in the first hour of an upgrade",
        listed.div_ceil(60),
        15,
    );
}
