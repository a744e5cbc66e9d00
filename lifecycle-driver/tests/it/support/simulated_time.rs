//! Testbed and clients whose time advances only while the driver sleeps. A simulated day takes only as long as its
//! requests, and load on the test host has no effect.

use std::future::poll_fn;
use std::pin::pin;
use std::task::Poll;
use std::time::Duration;

use lifecycle_driver::{Driver, Operation, WatchOptions};
use sdk_transport::{Clock, RetryPolicy};
use testbed::{Testbed, TestbedBuilder, Timings};

use super::virtual_network::{direct_transport, maas_builder, palette_builder};

const OPERATION_TIMEOUT: Duration = Duration::from_secs(5 * 3600);
const POLL_INTERVAL: Duration = Duration::from_secs(60);
pub(crate) const RARE_POLL_INTERVAL: Duration = Duration::from_secs(300);

/// A testbed with short deployments, so that fewer polls are needed. Machines that are faulty in the recorded inventory
/// are healthy here.
pub(crate) fn testbed_builder() -> TestbedBuilder {
    let mut timings = Timings::default();
    timings.deploy = Duration::from_secs(240);
    let began = "2026-03-02T10:00:00Z".parse().unwrap();
    let builder = Testbed::builder().paused(true).start_time(began).seed(5);
    let builder = builder.healthy(true).timings(timings);
    builder.machines(60)
}

/// A clock that advances when the client sleeps.
pub(crate) fn advancing_clock(testbed: &Testbed) -> Clock {
    let (now, sleep) = (testbed.clock(), testbed.clock());
    Clock::new(
        move || now.now(),
        move |time| {
            let sleep = sleep.clone();
            async move { sleep.advance(time).await }
        },
    )
}

pub(crate) fn watch_options() -> WatchOptions {
    WatchOptions::new()
        .interval(POLL_INTERVAL)
        .timeout(OPERATION_TIMEOUT)
}

/// For operations whose intermediate states do not matter to the test. The number of polls determines its CPU time.
pub(crate) fn rare_polls() -> WatchOptions {
    watch_options().interval(RARE_POLL_INTERVAL)
}

pub(crate) fn maas_client(testbed: &Testbed) -> maas_client::Client {
    maas_client_with_key(testbed, testbed.maas_api_key())
}

pub(crate) fn maas_client_with_key(testbed: &Testbed, key: &str) -> maas_client::Client {
    let client = maas_builder(testbed).shared_transport(direct_transport(testbed));
    let client = client.api_key(key.parse().unwrap());
    let client = client
        .clock(advancing_clock(testbed))
        .retry(immediate_retries());
    client.build().unwrap()
}

/// The random part of a retry delay would advance the simulated clock, and change the times in snapshots.
fn immediate_retries() -> RetryPolicy {
    RetryPolicy::default().base_delay(Duration::ZERO)
}

pub(crate) fn palette_client(testbed: &Testbed) -> palette_client::Client {
    let client = palette_builder(testbed).shared_transport(direct_transport(testbed));
    let client = client.api_key(testbed.palette_api_key());
    let client = client.project(testbed.palette().project_name());
    let client = client.no_rate_limits().clock(advancing_clock(testbed));
    let client = client.retry(immediate_retries());
    client.build().unwrap()
}

pub(crate) fn palette_driver(testbed: &Testbed) -> Driver {
    Driver::new(maas_client(testbed), palette_client(testbed))
        .account_credentials(testbed.maas_url(), testbed.maas_api_key())
        .watch(rare_polls())
}

/// Polls an operation until it ends, `condition` holds or this much simulated time has passed. Returns its events, one
/// per line.
pub(crate) async fn run_until<T>(
    testbed: &Testbed,
    operation: &mut Operation<T>,
    time: Duration,
    condition: impl Fn() -> bool,
) -> String {
    let (clock, mut log) = (testbed.clock(), String::new());
    let deadline = clock.now() + time;
    loop {
        let mut next = pin!(operation.next());
        let event = poll_fn(|context| {
            if condition() || clock.now() >= deadline {
                Poll::Ready(None)
            } else {
                next.as_mut().poll(context)
            }
        });
        match event.await {
            Some(event) => log += &format!("{event}\n"),
            None => return log,
        }
    }
}
