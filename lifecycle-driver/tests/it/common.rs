//! A testbed, the example's document, and a driver over both.
#![allow(dead_code, clippy::unwrap_used)] // each test program uses a part of it

use std::future::{Ready, ready};
use std::time::Duration;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use lifecycle_driver::document::read_cluster;
use lifecycle_driver::{Driver, EventKind, NodeSeen, Operation, WatchOptions};
use sdk_transport::{Clock, Error};
use testbed::{SeenRequest, Testbed, TestbedBuilder};

use crate::simulated_time;

pub(crate) const EXAMPLE: &str = include_str!("../../../examples/cluster.yaml");

pub(crate) struct Bench {
    pub(crate) testbed: Testbed,
    pub(crate) driver: Driver,
}

/// Fast enough that a deployment passes in a blink.
pub(crate) async fn bench() -> Bench {
    bench_of(Testbed::builder()).await
}

pub(crate) async fn bench_of(builder: TestbedBuilder) -> Bench {
    let testbed = builder.speed(1500.0).seed(5).start().await.unwrap();
    let key = testbed.maas_api_key().to_owned();
    let palette = testbed.palette_api_key();
    let driver = driver(&testbed, &key, &palette);
    Bench { testbed, driver }
}

pub(crate) fn clock(testbed: &Testbed) -> Clock {
    let (now, sleep) = (testbed.clock(), testbed.clock());
    Clock::new(
        move || now.now(),
        move |time| {
            let sleep = sleep.clone();
            async move { sleep.sleep(time).await }
        },
    )
}

pub(crate) fn driver(testbed: &Testbed, maas_key: &str, palette_key: &str) -> Driver {
    without_account(testbed, maas_key, palette_key)
        .account_credentials(testbed.maas_url(), testbed.maas_api_key())
}

pub(crate) fn maas(testbed: &Testbed, key: &str) -> maas_client::Client {
    maas_client::Client::builder(testbed.maas_url())
        .api_key(key.parse().unwrap())
        .clock(clock(testbed))
        .build()
        .unwrap()
}

/// A driver that does not know with which key a gateway reaches MAAS.
pub(crate) fn without_account(testbed: &Testbed, maas_key: &str, palette_key: &str) -> Driver {
    let maas = maas(testbed, maas_key);
    let palette = palette_client::Client::builder(testbed.palette_url())
        .api_key(palette_key)
        .project(testbed.palette().project_name())
        .no_rate_limits()
        .clock(clock(testbed))
        .build()
        .unwrap();
    Driver::new(maas, palette).watch(WatchOptions::new().interval(Duration::from_secs(20)))
}

/// A cluster that runs before a test begins. Nobody watches it come: the clock jumps from one poll to the next.
pub(crate) async fn created(bench: &Bench, document: &ClusterDocument) {
    let seldom = simulated_time::watch().interval(Duration::from_secs(900));
    let driver = simulated_time::driver(&bench.testbed).watch(seldom);
    let created = driver.create(document, &Positions::default());
    created.await.unwrap();
}

pub(crate) fn document() -> (ClusterDocument, Positions) {
    read_cluster(EXAMPLE).unwrap()
}

/// The example with one place changed.
pub(crate) fn changed(from: &str, to: &str) -> (ClusterDocument, Positions) {
    assert!(EXAMPLE.contains(from), "{from}");
    read_cluster(&EXAMPLE.replacen(from, to, 1)).unwrap()
}

/// Runs an operation and keeps what it told.
pub(crate) async fn told<T>(mut operation: Operation<T>) -> (Result<T, Error>, Vec<EventKind>) {
    let mut events = Vec::new();
    while let Some(event) = operation.next().await {
        events.push(event.kind);
    }
    (operation.finish().await, events)
}

/// Shuts systems down from inside, as a hook of a program does by `ssh … poweroff`.
pub(crate) fn powers_off(
    testbed: &Testbed,
) -> impl Fn(NodeSeen) -> Ready<Result<(), Error>> + Send + Sync + 'static {
    let region = testbed.region();
    move |machine| {
        region.shut_down(&machine.name).unwrap();
        ready(Ok(()))
    }
}

/// The host names of machines whose running systems have lost their power.
pub(crate) fn power_cuts(testbed: &Testbed) -> Vec<String> {
    let requests = testbed.history().requests().into_iter();
    requests.filter_map(|request| request.power_cut).collect()
}

/// Whoever services servers has their systems shut down first.
pub(crate) fn check_power(testbed: &Testbed) {
    assert_eq!(power_cuts(testbed), Vec::<String>::new());
}

/// Requests that changed, or tried to change, something.
pub(crate) fn changing(testbed: &Testbed) -> Vec<SeenRequest> {
    let reads = [
        "/search",
        "/validate",
        "/dashboard/clusterprofiles",
        "/validate/repave",
    ];
    let mut requests = testbed.history().requests();
    requests
        .retain(|seen| seen.method != "GET" && !reads.iter().any(|end| seen.path.ends_with(end)));
    requests
}

/// The same in short.
pub(crate) fn changes(testbed: &Testbed) -> Vec<String> {
    let requests = changing(testbed).into_iter();
    requests
        .map(|seen| format!("{} {}", seen.method, seen.path))
        .collect()
}
