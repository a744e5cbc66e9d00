//! How the driver's time for `check` and `plan` grows with the number of documents and machines.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, missing_docs)]

#[path = "../tests/it/support/fleet.rs"]
#[expect(dead_code, reason = "the tests use the rest")]
mod fleet;
mod limits;
mod stopwatch;
#[path = "../tests/it/support/virtual_network.rs"]
mod virtual_network;

use std::process::ExitCode;
use std::time::Duration;

use lifecycle_driver::stepwise::{
    ScheduleOptions, estimate_offline, pair_versions, preview_versions,
};
use lifecycle_driver::{DocumentSet, Driver, SetOptions};
use serde_json::Value;

use self::fleet::{Fleet, clusters, pools, to_set};
use self::limits::Limits;
use self::stopwatch::{Stopwatch, TimedTransport};
use self::virtual_network::direct_transport;

const WORKERS: u32 = 1;
/// The nodes of a cluster, and a spare.
const MACHINES_PER_DOCUMENT: usize = WORKERS as usize + 2;
const ROUNDS: usize = 2;
const TARGET: f64 = 11.0;
/// Above the target, because the speed of a busy host varies.
const MAX_GROWTH: f64 = 15.0;
/// A plan that allocates machines examines all free ones, and so misses the target.
const MAX_GROWTH_WITH_ALLOCATIONS: f64 = 35.0;

/// A fleet, and a driver whose requests count as the simulator's time.
struct TimedFleet {
    fleet: Fleet,
    count: usize,
    driver: Driver,
    simulator: Stopwatch,
}

impl TimedFleet {
    async fn start(count: usize) -> Self {
        let fleet = Fleet::start(MACHINES_PER_DOCUMENT * count).await;
        let (testbed, simulator) = (&fleet.testbed, Stopwatch::default());
        let transport = || TimedTransport(direct_transport(testbed), simulator.clone());

        let maas = maas_client::Client::builder(testbed.maas_url())
            .api_key(testbed.maas_api_key().parse().unwrap())
            .clock(fleet.maas.clock().clone());
        let palette = palette_client::Client::builder(testbed.palette_url())
            .api_key(testbed.palette_api_key())
            .project(testbed.palette().project_name())
            .no_rate_limits()
            .clock(fleet.maas.clock().clone());
        let driver = Driver::new(
            maas.transport(transport()).build().unwrap(),
            palette.transport(transport()).build().unwrap(),
        );
        Self {
            driver: driver.account_credentials(testbed.maas_url(), testbed.maas_api_key()),
            fleet,
            count,
            simulator,
        }
    }

    /// Applies one cluster, and repeats its request for the others. `apply` would list the machines for each.
    async fn create_clusters(&self) {
        const PATH: &str = "/v1/spectroclusters/maas";
        let Fleet {
            testbed, palette, ..
        } = &self.fleet;
        testbed.history().clear();
        self.fleet.create(&clusters(1, WORKERS, "1.0.0")).await;
        let mut requests = testbed.history().requests().into_iter();
        let creation = requests.find(|request| request.path == PATH).unwrap();

        let mut body: Value = serde_json::from_str(&creation.body).unwrap();
        for number in 1..self.count {
            body["metadata"]["name"] = format!("c{number}").into();
            let created = palette.call(http::Method::POST, PATH, &[], Some(body.clone()));
            created.await.unwrap();
        }
        // After a jump, the simulator's controllers handle all nodes in one round.
        while testbed
            .palette()
            .clusters()
            .iter()
            .any(|it| it.state != "Running")
        {
            tokio::time::advance(Duration::from_secs(300)).await;
            tokio::task::yield_now().await;
        }
    }

    /// Returns the driver's seconds for `check` and for `plan`.
    async fn measure(&self, set: &DocumentSet) -> [f64; 2] {
        let total = Stopwatch::default();
        let checked = total.time(self.driver.check_set(set)).await;
        assert!(checked.unwrap().ok);
        let check = total.take() - self.simulator.take();

        let options = SetOptions::new();
        let planned = total.time(self.driver.preview_set(set, &options)).await;
        assert!(planned.unwrap().feasible);
        [check, total.take() - self.simulator.take()]
    }
}

#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn main() -> ExitCode {
    let limits = &mut Limits::default();
    for concurrency in [1, 5] {
        compare_offline(limits, concurrency).await;
    }

    let fleets = [TimedFleet::start(20).await, TimedFleet::start(200).await];
    let current = |count| clusters(count, WORKERS, "1.0.0");
    let new_pools = |count| {
        let names = (0..count).map(|number| format!("p{number}"));
        Vec::from_iter(names.map(|name| pools(&name, WORKERS + 1, "jammy")))
    };
    compare(
        limits,
        &fleets,
        "new machine pools",
        new_pools,
        MAX_GROWTH_WITH_ALLOCATIONS,
    )
    .await;
    compare(
        limits,
        &fleets,
        "new clusters",
        current,
        MAX_GROWTH_WITH_ALLOCATIONS,
    )
    .await;

    for timed in &fleets {
        Box::pin(timed.create_clusters()).await;
    }
    compare(limits, &fleets, "unchanged clusters", current, MAX_GROWTH).await;
    let upgraded = |count| clusters(count, WORKERS, "1.1.0");
    compare(
        limits,
        &fleets,
        "upgraded clusters",
        upgraded,
        MAX_GROWTH_WITH_ALLOCATIONS,
    )
    .await;
    limits.exit_code()
}

async fn compare(
    limits: &mut Limits,
    fleets: &[TimedFleet; 2],
    subject: &str,
    documents: impl Fn(usize) -> Vec<Value>,
    limit: f64,
) {
    let [mut check, mut plan] = [[f64::MAX; 2]; 2];
    for (size, timed) in (0..ROUNDS).flat_map(|_| fleets.iter().enumerate()) {
        let seconds = timed.measure(&to_set(&documents(timed.count))).await;
        check[size] = check[size].min(seconds[0]);
        plan[size] = plan[size].min(seconds[1]);
    }
    report(
        limits,
        &format!("check of 20 and 200 {subject}"),
        check,
        limit,
    );
    report(
        limits,
        &format!("plan of 20 and 200 {subject}"),
        plan,
        limit,
    );
}

async fn compare_offline(limits: &mut Limits, concurrency: u32) {
    let options = ScheduleOptions {
        concurrency: concurrency.try_into().unwrap(),
        fail_fast: false,
    };
    let mut best = [f64::MAX; 2];
    for (size, count) in (0..ROUNDS).flat_map(|_| [100, 1000].into_iter().enumerate()) {
        let [before, after] = ["1.0.0", "1.1.0"].map(|version| clusters(count, WORKERS, version));
        let stopwatch = Stopwatch::default();
        stopwatch
            .time(async { plan_offline(&before, &after, options) })
            .await;
        best[size] = best[size].min(stopwatch.take());
    }
    let subject = format!("offline plan of 100 and 1,000 upgrades, {concurrency} at once");
    report(limits, &subject, best, MAX_GROWTH);
}

/// Does what `plan --from` does, except for printing.
fn plan_offline(before: &[Value], after: &[Value], options: ScheduleOptions) {
    let after = to_set(after).into_iter().collect();
    let versions = pair_versions(to_set(before).documents(), after, true);
    let previews = preview_versions(&versions, None, None, &|| false);
    let estimate = estimate_offline(&versions, &previews, None, options);
    assert!(estimate.is_some());
}

fn report(limits: &mut Limits, subject: &str, [few, many]: [f64; 2], limit: f64) {
    let figure = format!("{subject}: {few:.2} s and {many:.2} s; target {TARGET}, ratio");
    limits.check(&figure, (10.0 * many / few).round() / 10.0, limit);
}
