//! Simulated servers whose time passes only while the program under test waits: a day takes as long as its requests, and a busy machine changes nothing.

use std::fmt::Write as _;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::Duration;

use lifecycle_driver::{Driver, WatchOptions};
use sdk_transport::{Clock, RetryPolicy};
use testbed::{Testbed, TestbedBuilder, Timings};

/// The longest an operation may take.
const LONGEST: Duration = Duration::from_secs(5 * 3600);
/// The time between two polls.
const INTERVAL: Duration = Duration::from_secs(60);

/// Servers on which a machine is deployed within minutes, so that fewer polls are needed. The recorded machines that fail are repaired.
pub(crate) fn builder() -> TestbedBuilder {
    let mut timings = Timings::default();
    timings.deploy = Duration::from_secs(240);
    let began = "2026-03-02T10:00:00Z".parse().unwrap();
    let builder = Testbed::builder().paused(true).start_time(began).seed(5);
    let builder = builder.healthy(true).timings(timings);
    builder.machines(60)
}

/// Whoever sleeps by this clock moves it.
pub(crate) fn clock(testbed: &Testbed) -> Clock {
    let (now, sleep) = (testbed.clock(), testbed.clock());
    Clock::new(
        move || now.now(),
        move |time| {
            let sleep = sleep.clone();
            async move { sleep.advance(time).await }
        },
    )
}

pub(crate) fn watch() -> WatchOptions {
    WatchOptions::new().interval(INTERVAL).timeout(LONGEST)
}

pub(crate) fn maas(testbed: &Testbed) -> maas_client::Client {
    maas_with_key(testbed, testbed.maas_api_key())
}

pub(crate) fn maas_with_key(testbed: &Testbed, key: &str) -> maas_client::Client {
    let client = maas_client::Client::builder(testbed.maas_url());
    let client = client.api_key(key.parse().unwrap());
    let client = client.clock(clock(testbed)).retry(at_once());
    client.build().unwrap()
}

/// Pauses before another attempt take real time.
fn at_once() -> RetryPolicy {
    RetryPolicy::default().base_delay(Duration::from_millis(1))
}

pub(crate) fn palette(testbed: &Testbed) -> palette_client::Client {
    let client = palette_client::Client::builder(testbed.palette_url());
    let client = client.api_key(testbed.palette_api_key());
    let client = client.project(testbed.palette().project_name());
    let client = client.no_rate_limits().clock(clock(testbed));
    let client = client.retry(at_once());
    client.build().unwrap()
}

pub(crate) fn driver(testbed: &Testbed) -> Driver {
    Driver::new(maas(testbed), palette(testbed))
        .account_credentials(testbed.maas_url(), testbed.maas_api_key())
        .watch(watch())
}

/// Runs a test for each case, as many at a time as there are processors, and gives the results in the order of the cases. A test may leave something to the
/// next one of its thread.
pub(crate) fn side_by_side<C: Sync, S: Default, R: Send>(
    cases: &[C],
    test: impl AsyncFn(&mut S, &C) -> R + Sync,
) -> Vec<R> {
    let next = AtomicUsize::new(0);
    let work = || {
        let mut runtime = tokio::runtime::Builder::new_current_thread();
        let runtime = runtime.enable_all().build().unwrap();
        let (mut left, mut results) = (S::default(), Vec::new());
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            let Some(case) = cases.get(number) else {
                drop(left);
                return results;
            };
            results.push((number, runtime.block_on(test(&mut left, case))));
        }
    };
    let threads = thread::available_parallelism().map_or(2, NonZero::get);
    let mut results: Vec<(usize, R)> = thread::scope(|scope| {
        let threads: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        let results = threads.into_iter().map(|it| it.join().unwrap());
        results.flatten().collect()
    });
    results.sort_by_key(|(number, _)| *number);
    results.into_iter().map(|(_, result)| result).collect()
}

/// Any number, always the same for the same.
pub(crate) fn random(of: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    of.hash(&mut hasher);
    hasher.finish()
}

/// Compares what fails with the list of what is known to fail: by the name of the case, and with what happens. Both have to agree.
pub(crate) fn check_failures(
    found: impl IntoIterator<Item = (String, Result<(), String>)>,
    known: &[(&str, &str)],
) {
    let mut wrong = String::new();
    let mut names = Vec::new();
    for (name, outcome) in found {
        let known = known.iter().find(|(it, _)| *it == name);
        match (&outcome, known) {
            (Ok(()), None) => {}
            (Err(happens), Some((_, expected))) if happens.contains(expected) => {}
            (Err(happens), Some((_, expected))) => {
                writeln!(
                    wrong,
                    "{name}: {happens}\n    and not, as listed: {expected}"
                )
                .unwrap();
            }
            (Err(happens), None) => writeln!(wrong, "{name}: {happens}").unwrap(),
            (Ok(()), Some(_)) => {
                writeln!(wrong, "{name} works now: take it off the list").unwrap();
            }
        }
        names.push(name);
    }
    for (name, _) in known.iter().filter(|(it, _)| {
        std::env::var_os("EDIT").is_none() && !names.iter().any(|name| name == it)
    }) {
        writeln!(wrong, "{name} is listed, and no such case exists").unwrap();
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}
