//! Continuous reconciliation of machine pools.

use std::time::Duration;

use lifecycle_driver::pools::PoolsSource;
use maas_client::MachineFilter;
use testbed::{Fault, FaultKind};

use crate::support::event_collection::read_events_until;
use crate::support::fault_injection::inject_fault;
use crate::support::pools_fixture::{allocated_hostnames, start_region, storage_pool};

#[tokio::test(start_paused = true)]
async fn continuous_reconcile_converges_after_machines_or_the_document_change() {
    let (testbed, driver, client) = start_region().await;
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("pools.yaml");
    let write = |size: u32| {
        let text = lifecycle_driver::document::write(&storage_pool(size, "a: 1").document).unwrap();
        std::fs::write(&file, text).unwrap();
    };
    write(2);
    let mut watch = driver.reconcile(PoolsSource::File(file.clone()));
    read_events_until(&mut watch, "all is as described: 2 machines").await;

    // A machine that is released externally is replaced.
    let machine = allocated_hostnames(&client).await.pop_first().unwrap();
    let found = testbed.region().machine_named(&machine).unwrap();
    testbed.region().release(&found.system_id, false).unwrap();
    read_events_until(&mut watch, &format!("{machine} (storage): removed")).await;
    read_events_until(&mut watch, "all is as described: 2 machines").await;

    write(3);
    read_events_until(&mut watch, "lab: reloaded the changed document").await;
    read_events_until(&mut watch, "all is as described: 3 machines").await;
    std::fs::write(&file, "pools: none").unwrap();
    let events = read_events_until(&mut watch, "keeping the previous document").await;
    assert!(events.concat().contains("pools.yaml"), "{events:?}");
    write(2);
    read_events_until(&mut watch, "all is as described: 2 machines").await;
    drop(watch);
    assert_eq!(allocated_hostnames(&client).await.len(), 2);
}

#[tokio::test(start_paused = true)]
async fn idle_continuous_reconcile_stays_quiet_even_across_a_maas_outage() {
    let (testbed, driver, client) = start_region().await;
    let clock = testbed.clock();
    let mut watch = driver.reconcile(storage_pool(1, "a: 1"));
    read_events_until(&mut watch, "all is as described").await;
    testbed.history().clear();
    let began = clock.now();
    let rest = clock.sleep(Duration::from_secs(3600));
    let watching = async {
        let event = watch.next().await;
        panic!("event while idle: {event:?}")
    };
    tokio::select! { () = rest => {}, () = watching => {} }
    let passed = clock.now().duration_since(began).as_secs();
    let requests = testbed.history().requests();
    let full = requests
        .iter()
        .filter(|it| it.path.ends_with("/machines/"))
        .count();
    let cheap = i64::try_from(requests.len() - full).unwrap();
    assert!(
        cheap <= passed / 30 + 1 && full <= 40,
        "{cheap} and {full} in {passed} s"
    );

    let gone = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: None,
    };
    let fault = inject_fault(&testbed, Fault::new("*", "*", gone));
    let events = read_events_until(&mut watch, "retrying automatically").await;
    assert_eq!(events.len(), 1, "{events:?}");
    let ten_minutes = clock.sleep(Duration::from_secs(600));
    tokio::select! { () = ten_minutes => {}, event = watch.next() => panic!("reported twice: {event:?}") }
    drop(fault);
    let events = read_events_until(&mut watch, "recovered from the error").await;
    assert_eq!(events.len(), 1, "{events:?}");
    let all = client.machines().list(&MachineFilter::new()).await.unwrap();
    assert!(!all.is_empty());
}
