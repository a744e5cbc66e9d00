//! Pools that are kept as described.

use std::time::Duration;

use lifecycle_driver::pools::PoolsSource;
use maas_client::MachineFilter;
use testbed::{Fault, FaultKind};

use crate::support::events::until;
use crate::support::faults::inject_fault;
use crate::support::pools::{held, pools, region};

#[tokio::test(flavor = "multi_thread")]
async fn pools_are_kept_as_the_file_says() {
    let (testbed, driver, client) = region().await;
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("pools.yaml");
    let write = |size: u32| {
        let text = lifecycle_driver::document::write(&pools(size, "a: 1").document).unwrap();
        std::fs::write(&file, text).unwrap();
    };
    write(2);
    let mut watch = driver.keep(PoolsSource::File(file.clone()));
    until(&mut watch, "all is as described: 2 machines").await;

    // A machine that is taken away is replaced.
    let machine = held(&client).await.pop_first().unwrap();
    let found = testbed.region().machine_named(&machine).unwrap();
    testbed.region().release(&found.system_id, false).unwrap();
    until(&mut watch, &format!("{machine} of storage is gone")).await;
    until(&mut watch, "all is as described: 2 machines").await;

    write(3);
    until(&mut watch, "lab is described anew").await;
    until(&mut watch, "all is as described: 3 machines").await;
    std::fs::write(&file, "pools: none").unwrap();
    let told = until(&mut watch, "nothing is changed by it").await;
    assert!(told.concat().contains("pools.yaml"), "{told:?}");
    write(2);
    until(&mut watch, "all is as described: 2 machines").await;
    drop(watch);
    assert_eq!(held(&client).await.len(), 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn it_costs_little_at_rest_and_survives_a_region_that_is_gone() {
    let (testbed, driver, client) = region().await;
    let clock = testbed.clock();
    let mut watch = driver.keep(pools(1, "a: 1"));
    until(&mut watch, "all is as described").await;
    testbed.history().clear();
    let began = clock.now();
    let rest = clock.sleep(Duration::from_secs(3600));
    let watching = async {
        let event = watch.next().await;
        panic!("nothing happens at rest: {event:?}")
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
    let told = until(&mut watch, "it is tried again").await;
    assert_eq!(told.len(), 1, "{told:?}");
    let ten_minutes = clock.sleep(Duration::from_secs(600));
    tokio::select! { () = ten_minutes => {}, event = watch.next() => panic!("said once: {event:?}") }
    drop(fault);
    let told = until(&mut watch, "it goes on").await;
    assert_eq!(told.len(), 1, "{told:?}");
    let all = client.machines().list(&MachineFilter::new()).await.unwrap();
    assert!(!all.is_empty());
}
