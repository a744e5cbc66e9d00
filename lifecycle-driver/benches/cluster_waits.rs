//! Prints the requests of long cluster and gateway operations with default options, each with its target.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, missing_docs)]

mod limits;
#[path = "../tests/it/support/simulated_time.rs"]
#[expect(dead_code, reason = "the tests use the rest")]
mod simulated_time;
#[path = "../tests/it/support/virtual_network.rs"]
mod virtual_network;
#[path = "../tests/it/support/waiting_load.rs"]
mod waiting_load;

use std::process::ExitCode;

use lifecycle_driver::WatchOptions;

use self::limits::Limits;
use self::waiting_load::{Lab, Load};

#[tokio::main]
async fn main() -> ExitCode {
    let limits = &mut Limits::default();
    let [creation, upgrade, deletion] = Lab::start(WatchOptions::new()).await.cluster_loads().await;
    report(limits, "cluster creation", &creation);
    limits.check("  requests", creation.requests, 700);
    report(limits, "cluster upgrade", &upgrade);
    limits.check("  requests", upgrade.requests, 1500);
    report(limits, "cluster deletion with erasure", &deletion);

    let [creation, upgrade, deletion] = Lab::start(WatchOptions::new()).await.gateway_loads().await;
    report(limits, "gateway installation", &creation);
    report(limits, "gateway upgrade", &upgrade);
    report(limits, "gateway deletion with erasure", &deletion);
    limits.exit_code()
}

fn report(limits: &mut Limits, operation: &str, load: &Load) {
    println!(
        "{operation}: {} requests in {} min",
        load.requests,
        load.duration.as_secs() / 60
    );
    limits.check(
        "  seconds until a node is reported",
        load.longest_gap.as_secs(),
        60,
    );
}
