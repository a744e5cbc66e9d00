//! Measures the load on MAAS from waiting for 50 deployments, compared with polling each machine every 5 s.
//!
//! The request costs are from a real MAAS 3.7.3: 100 ms to read a machine, 10 ms to query events.
#![allow(clippy::unwrap_used, missing_docs)]

use std::time::Duration;

use futures_util::future::join_all;
use maas_client::{Client, Clock, DeployOptions, MachineFilter, NodeStatus, WaitOptions};
use testbed::{Testbed, maas::Timings};

const MACHINE_COUNT: usize = 50;
/// The duration of a typical deployment.
const DEPLOY_DURATION: Duration = Duration::from_secs(600);

#[tokio::main]
async fn main() {
    let mut timings = Timings::default();
    timings.deploy = DEPLOY_DURATION;
    timings.spread = 0.0;
    let testbed = Testbed::builder()
        .speed(60.0)
        .healthy(true)
        .machines(200)
        .timings(timings)
        .start()
        .await
        .unwrap();
    let (now, sleep) = (testbed.clock(), testbed.clock());
    let clock = Clock::new(
        move || now.now(),
        move |duration| {
            let sleep = sleep.clone();
            async move { sleep.sleep(duration).await }
        },
    );
    let maas = Client::builder(testbed.maas_url())
        .api_key(testbed.maas_api_key().parse().unwrap())
        .clock(clock)
        .build()
        .unwrap();
    let ready = MachineFilter::new().status(NodeStatus::Ready);
    let machines = maas.machines().list(&ready).await.unwrap().into_items();
    let machines: Vec<_> = machines
        .iter()
        .take(MACHINE_COUNT)
        .map(|machine| maas.machine(machine))
        .collect();
    for machine in &machines {
        machine.deploy(&DeployOptions::new()).await.unwrap();
    }
    testbed.history().clear();
    let began = testbed.clock().now();
    let wait = WaitOptions::new();
    let ends = join_all(machines.iter().map(|machine| machine.wait_deployed(&wait))).await;
    assert!(ends.iter().all(Result::is_ok));
    let took = testbed.clock().now().duration_since(began).as_secs_f64();
    let (mut looks, mut events) = (0, 0);
    for request in testbed.history().requests() {
        if request.path.contains("/events/") {
            events += 1;
        } else {
            looks += 1;
        }
    }
    let cost = f64::from(looks) * 0.1 + f64::from(events) * 0.01;
    let polled = MACHINE_COUNT as f64 * (took / 5.0) * 0.1;
    println!(
        "waiting for {MACHINE_COUNT} machines: {looks} looks and {events} questions for events cost the region {cost:.1} s; looking at \
         each every 5 s costs {polled:.1} s: 1/{:.0} (target 1/10)",
        polled / cost
    );
    assert!(cost * 10.0 <= polled);
    testbed.stop().await;
}
