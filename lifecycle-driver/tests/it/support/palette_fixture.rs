//! Fixture for Palette tests: a testbed, a driver and a client.

use lifecycle_driver::ApplyOptions;
use std::time::Duration;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::Driver;
use testbed::{Testbed, TestbedBuilder};

use crate::support::running_clock::{maas_client, scaled_clock};
use crate::support::shared_set_up::start_after;
use crate::support::simulated_time;
use crate::support::virtual_network::palette_builder;

pub(crate) struct PaletteFixture {
    pub(crate) testbed: Testbed,
    pub(crate) driver: Driver,
}

/// Runs the clock fast enough that a deployment takes a fraction of a second.
pub(crate) async fn start_palette() -> PaletteFixture {
    start_palette_with(Testbed::builder()).await
}

pub(crate) async fn start_palette_with(builder: TestbedBuilder) -> PaletteFixture {
    fixture_on(with_fast_clock(builder).start().await.unwrap())
}

/// Starts with a running cluster that matches the document.
pub(crate) async fn start_palette_with_cluster(document: &ClusterDocument) -> PaletteFixture {
    start_cluster_on(Testbed::builder(), document).await
}

/// Like [`start_palette_with_cluster`], with a spare for the control plane in each zone.
pub(crate) async fn start_palette_with_spares(document: &ClusterDocument) -> PaletteFixture {
    start_cluster_on(Testbed::builder().healthy(true), document).await
}

async fn start_cluster_on(builder: TestbedBuilder, document: &ClusterDocument) -> PaletteFixture {
    let builder = with_fast_clock(builder);
    fixture_on(
        start_after(builder, document, async |testbed| {
            create_on(testbed, document).await;
        })
        .await,
    )
}

/// Makes the simulator replace nodes for a pool's overrides, as Palette's documentation says and plans assume.
pub(crate) fn repave_for_overrides(testbed: &Testbed) {
    let mut rules = testbed.palette().rules();
    rules.repaves_for_overrides = true;
    testbed.palette().set_rules(rules);
}

fn with_fast_clock(builder: TestbedBuilder) -> TestbedBuilder {
    builder.speed(1500.0).seed(5)
}

fn fixture_on(testbed: Testbed) -> PaletteFixture {
    let key = testbed.maas_api_key().to_owned();
    let palette = testbed.palette_api_key();
    let driver = driver_with_keys(&testbed, &key, &palette);
    PaletteFixture { testbed, driver }
}

pub(crate) fn driver_with_keys(testbed: &Testbed, maas_key: &str, palette_key: &str) -> Driver {
    driver_without_account_credentials(testbed, maas_key, palette_key)
        .account_credentials(testbed.maas_url(), testbed.maas_api_key())
}

/// A driver without the MAAS credentials for a cloud account.
pub(crate) fn driver_without_account_credentials(
    testbed: &Testbed,
    maas_key: &str,
    palette_key: &str,
) -> Driver {
    let maas = maas_client(testbed, maas_key);
    let palette = palette_builder(testbed)
        .api_key(palette_key)
        .project(testbed.palette().project_name())
        .no_rate_limits()
        .clock(scaled_clock(testbed))
        .build()
        .unwrap();
    Driver::new(maas, palette).interval(simulated_time::RARE_POLL_INTERVAL)
}

/// Creates a cluster as test setup. The clock jumps from one poll to the next, which is faster than waiting.
pub(crate) async fn create_cluster(fixture: &PaletteFixture, document: &ClusterDocument) {
    create_on(&fixture.testbed, document).await;
}

async fn create_on(testbed: &Testbed, document: &ClusterDocument) {
    let seldom = simulated_time::watch_options().interval(Duration::from_secs(900));
    let driver = simulated_time::palette_driver(testbed).watch(seldom);
    let created = driver.apply(document, &ApplyOptions::new());
    created.await.unwrap();
}

pub(crate) fn project_client(fixture: &PaletteFixture) -> palette_client::Client {
    palette_builder(&fixture.testbed)
        .api_key(fixture.testbed.palette_api_key())
        .project(fixture.testbed.palette().project_name())
        .no_rate_limits()
        .clock(scaled_clock(&fixture.testbed))
        .build()
        .unwrap()
}
