//! In virtual time, the simulator's clock advances only while every client waits.

use std::time::Duration;

use maas_client::{AllocateOptions, Client, ClientBuilder, DeployOptions};
use sdk_transport::{Clock, ErrorKind, WaitOptions};
use testbed::{Fault, FaultKind, Testbed, TestbedError};

const MINUTE: Duration = Duration::from_secs(60);
/// Long enough for a clock that wrongly runs to be seen.
const REAL_PAUSE: Duration = Duration::from_millis(200);

async fn start() -> Testbed {
    let builder = Testbed::builder().virtual_time(true).healthy(true);
    builder.start().await.unwrap()
}

/// Returns a client that follows the clock as another process does.
fn client(testbed: &Testbed) -> Client {
    let variables = testbed.environment().unwrap();
    let read = |name: &str| {
        let found = variables.iter().find(|(known, _)| *known == name);
        found.map(|(_, value)| value.clone())
    };
    ClientBuilder::from_vars(read).unwrap().build().unwrap()
}

fn unavailable(retry_after: u64) -> Fault {
    let status = FaultKind::Status {
        status: 503,
        retry_after: Some(retry_after),
        body: None,
    };
    Fault::new("GET", "*/zones/", status).times(1)
}

async fn start_deployment(maas: &Client) -> maas_client::MachineHandle {
    let machine = maas.machines().allocate(&AllocateOptions::new()).await;
    let machine = maas.machine(machine.unwrap().system_id);
    machine.deploy(&DeployOptions::new()).await.unwrap();
    machine
}

#[tokio::test]
async fn clock_stands_still_until_a_client_waits() {
    let testbed = start().await;
    let maas = client(&testbed);
    let began = testbed.clock().now();

    // The deployment has timers, but those alone do not advance the clock.
    let machine = start_deployment(&maas).await;
    tokio::time::sleep(REAL_PAUSE).await;
    assert_eq!(testbed.clock().now(), began);

    maas.clock().sleep(MINUTE).await;
    assert_eq!(testbed.clock().now(), began + MINUTE);
    assert_eq!(maas.clock().now(), began + MINUTE);

    machine.wait_deployed(&WaitOptions::new()).await.unwrap();
    assert!(maas.clock().since(began) > 5 * MINUTE);
}

/// Sleeps three times, and returns the minutes after `began` at which the work after each sleep has ended.
async fn wake_times(clock: Clock, began: jiff::Timestamp, minutes: u32) -> Vec<u64> {
    let mut times = Vec::new();
    for _ in 0..3 {
        clock.sleep(minutes * MINUTE).await;
        std::thread::sleep(Duration::from_millis(20));
        times.push(clock.since(began).as_secs() / 60);
    }
    times
}

#[tokio::test(flavor = "multi_thread")]
async fn clock_advances_to_the_earliest_deadline_only_when_all_are_waiting() {
    let testbed = start().await;
    let began = testbed.clock().now();
    let spawn = |minutes| {
        let clock = client(&testbed).clock().clone();
        let work = wake_times(clock.clone(), began, minutes);
        tokio::spawn(async move { clock.hold_while_polled(work).await })
    };

    // Both tasks start their first wait at the same simulated time.
    testbed.clock().pause();
    let tasks = [spawn(2), spawn(3)];
    tokio::time::sleep(5 * REAL_PAUSE).await;
    testbed.clock().resume();

    let times = futures_util::future::try_join_all(tasks).await.unwrap();
    assert_eq!(times, [[2, 4, 6], [3, 6, 9]]);
}

#[tokio::test]
async fn request_in_flight_holds_the_clock_for_another_waiter() {
    let testbed = start().await;
    let maas = client(&testbed);
    let began = testbed.clock().now();
    let delay = FaultKind::Delay { ms: 300 };
    testbed
        .faults()
        .inject(Fault::new("GET", "*/zones/", delay));

    let request = async {
        maas.zones().list().await.unwrap();
        testbed.clock().now()
    };
    let both = async { tokio::join!(request, maas.clock().sleep(MINUTE)) };
    let (responded, ()) = maas.clock().hold_while_polled(both).await;

    assert_eq!(responded, began);
    assert_eq!(testbed.clock().now(), began + MINUTE);
}

#[tokio::test]
async fn client_that_never_finishes_its_work_does_not_stop_the_others() {
    let testbed = start().await;
    let clock = testbed.clock();
    let began = clock.now();

    let _hold = clock.hold();
    for _ in 0..100 {
        clock.sleep(MINUTE).await;
    }
    assert_eq!(clock.now(), began + 100 * MINUTE);
}

#[tokio::test]
async fn pause_stops_waits_but_not_retries() {
    let testbed = start().await;
    let maas = client(&testbed);
    let began = testbed.clock().now();
    testbed.clock().pause();

    let wait = tokio::time::timeout(REAL_PAUSE, maas.clock().sleep(MINUTE));
    assert!(wait.await.is_err());
    testbed.faults().inject(unavailable(1));
    maas.zones().list().await.unwrap();
    assert_eq!(testbed.clock().now(), began);
}

#[tokio::test]
async fn delay_before_a_retry_passes_in_virtual_time() {
    let testbed = start().await;
    let maas = client(&testbed);
    let began = testbed.clock().now();

    testbed.faults().inject(unavailable(20));
    maas.zones().list().await.unwrap();
    assert!(maas.clock().since(began) >= Duration::from_secs(20));
}

#[tokio::test]
async fn waits_time_out_after_the_simulator_has_stopped() {
    let testbed = start().await;
    let maas = client(&testbed);
    let machine = start_deployment(&maas).await;
    let clock = testbed.clock();
    testbed.stop().await;

    let options = WaitOptions::new().timeout(10 * MINUTE);
    let error = machine.wait_deployed(&options).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");

    let began = clock.now();
    clock.sleep(MINUTE).await;
    assert_eq!(clock.now(), began + MINUTE);
}

#[tokio::test]
async fn speed_is_refused_at_the_start_and_ends_virtual_time_later() {
    let both = Testbed::builder().virtual_time(true).speed(10.0);
    let error = both.start().await.unwrap_err();
    assert!(matches!(error, TestbedError::SpeedInVirtualTime(_)));

    let testbed = start().await;
    let maas = client(&testbed);
    let began = testbed.clock().now();
    testbed.clock().set_speed(1000.0).unwrap();
    tokio::time::sleep(REAL_PAUSE).await;
    assert!(maas.clock().since(began) >= 1000 * REAL_PAUSE);
}
