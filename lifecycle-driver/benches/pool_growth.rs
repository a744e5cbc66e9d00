//! How the driver's time grows with the number of pools that it creates, with default options.
//!
//! Everything runs on one thread, so the simulator's share can be subtracted.
#![allow(clippy::unwrap_used, missing_docs)]

mod stopwatch;
#[path = "../tests/it/support/virtual_network.rs"]
#[expect(dead_code, reason = "the tests use the rest")]
mod virtual_network;

use std::process::ExitCode;
use std::time::Instant;

use lifecycle_driver::{PoolDriver, PoolsDocument};
use sdk_transport::Clock;
use serde_json::json;
use testbed::Testbed;

use self::stopwatch::{Stopwatch, TimedTransport};

const POOL_SIZE: usize = 3;
/// Spare machines, and machines of other users.
const OTHER_MACHINES: usize = 40;
const MAX_GROWTH: f64 = 15.0;

/// Returns the seconds that the driver and the simulator take.
async fn create(pools: usize) -> (f64, f64) {
    let builder = Testbed::builder().paused(true).healthy(true).seed(5);
    let testbed = builder
        .machines(OTHER_MACHINES + POOL_SIZE * pools)
        .start()
        .await
        .unwrap();
    let simulator = Stopwatch::default();
    let (now, timer, stopwatch) = (testbed.clock(), testbed.clock(), simulator.clone());
    let sleep = move |time| {
        let (timer, stopwatch) = (timer.clone(), stopwatch.clone());
        async move { stopwatch.time(timer.advance(time)).await }
    };
    let maas = maas_client::Client::builder(testbed.maas_url())
        .api_key(testbed.maas_api_key().parse().unwrap())
        .transport(TimedTransport(
            virtual_network::direct_transport(&testbed),
            simulator.clone(),
        ))
        .clock(Clock::new(move || now.now(), sleep));

    let pool = |number| json!({"name": format!("p{number}"), "size": POOL_SIZE, "image": "ubuntu/jammy", "machines": {"resource_pool": ""}});
    let document = json!({"name": "fleet", "pools": Vec::from_iter((0..pools).map(pool))});
    let document = PoolsDocument::parse(&document.to_string(), "pools.json").unwrap();

    let start = Instant::now();
    let applied = PoolDriver::new(maas.build().unwrap())
        .apply(&document)
        .await
        .unwrap();
    assert_eq!(applied.look.nodes.len(), POOL_SIZE * pools);
    let simulator = simulator.take();
    (start.elapsed().as_secs_f64() - simulator, simulator)
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    let mut best = [f64::MAX; 2];
    for _ in 0..2 {
        for (best, pools) in best.iter_mut().zip([5, 50]) {
            let (driver, simulator) = Box::pin(create(pools)).await;
            println!("creation of {pools} pools: driver {driver:.2} s, simulator {simulator:.2} s");
            *best = best.min(driver);
        }
    }

    let growth = best[1] / best[0];
    println!("ten times the pools take the driver {growth:.1} times as long, at most {MAX_GROWTH}");
    ExitCode::from(u8::from(growth > MAX_GROWTH))
}
