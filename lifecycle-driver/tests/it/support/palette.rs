//! A testbed, the example's document, and a driver over both.

use std::time::Duration;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use lifecycle_driver::{Driver, WatchOptions};
use testbed::{Testbed, TestbedBuilder};

use crate::support::scaled_time::{clock, maas};
use crate::support::simulated_time;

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

pub(crate) fn driver(testbed: &Testbed, maas_key: &str, palette_key: &str) -> Driver {
    without_account(testbed, maas_key, palette_key)
        .account_credentials(testbed.maas_url(), testbed.maas_api_key())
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

pub(crate) fn palette(bench: &Bench) -> palette_client::Client {
    palette_client::Client::builder(bench.testbed.palette_url())
        .api_key(bench.testbed.palette_api_key())
        .project(bench.testbed.palette().project_name())
        .no_rate_limits()
        .clock(clock(&bench.testbed))
        .build()
        .unwrap()
}
