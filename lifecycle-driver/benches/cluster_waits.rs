//! Prints the requests of long cluster and gateway operations with default options, each with its target.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, missing_docs)]

#[path = "../tests/it/support/simulated_time.rs"]
#[expect(dead_code, reason = "the tests use the rest")]
mod simulated_time;
#[path = "../tests/it/support/virtual_network.rs"]
mod virtual_network;
#[path = "../tests/it/support/waiting_load.rs"]
mod waiting_load;

use lifecycle_driver::WatchOptions;

use self::waiting_load::{Lab, Load};

#[tokio::main]
async fn main() {
    let [creation, upgrade, deletion] = Lab::start(WatchOptions::new()).await.cluster_loads().await;
    print("cluster creation (target: 700 requests)", &creation);
    print("cluster upgrade (target: 1,500 requests)", &upgrade);
    print("cluster deletion with erasure", &deletion);

    let [creation, upgrade, deletion] = Lab::start(WatchOptions::new()).await.gateway_loads().await;
    print("gateway installation", &creation);
    print("gateway upgrade", &upgrade);
    print("gateway deletion with erasure", &deletion);
}

fn print(operation: &str, load: &Load) {
    println!(
        "{operation}: {} requests in {} min; nodes are reported within {} s, target 60",
        load.requests,
        load.duration.as_secs() / 60,
        load.longest_gap.as_secs()
    );
}
