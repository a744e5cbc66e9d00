//! Conditions that block the release of a machine, and recovery from interrupted releases.

use std::time::Duration;

use lifecycle_core::MachineSet;
use lifecycle_driver::IN_MAINTENANCE;
use lifecycle_driver::pools::{PoolDriver, PoolsDocument};
use maas_client::Client;
use testbed::{Fault, FaultKind, Testbed};

use crate::support::event_collection::run_with_events;
use crate::support::fault_injection::inject_fault;
use crate::support::member_origin::{create_pools, repeat_with_adopted_members};
use crate::support::pools_fixture::{
    allocated_hostnames, create_store_resource_pool, disk_preserving_pool, start_region,
    storage_pool,
};
use crate::support::simulated_time;

const SETTING: &str = "enable_disk_erasing_on_release";

async fn set_erase_on_release(client: &Client, erase: bool) {
    let settings = client.configuration();
    settings.set(SETTING, erase.into()).await.unwrap();
}

/// A pool of three machines whose disk `sdb` holds data.
async fn start_pool_with_data() -> (Testbed, PoolDriver, Client) {
    let (testbed, driver, client) = start_region().await;
    let machines = create_store_resource_pool(&client, 3).await;
    create_pools(&testbed, &driver, &disk_preserving_pool(3, "a: 1", "sdb")).await;
    for machine in &machines {
        testbed.region().fill_disks(&machine.hostname).unwrap();
    }
    (testbed, driver, client)
}

fn preserved_disks_survived(testbed: &Testbed) -> bool {
    let region = testbed.region();
    let machines = region.machines().into_iter();
    let mut disks = machines.flat_map(|it| region.disks(&it.hostname).unwrap());
    // The preserved disks are the ones that MAAS has no record of.
    disks.all(|disk| disk.known || disk.survived)
}

#[tokio::test(start_paused = true)]
async fn release_is_blocked_while_maas_would_erase_preserved_disks() {
    let (testbed, driver, client) = start_pool_with_data().await;
    let mut changes = testbed.region().subscribe();
    let mut rollout = driver.apply(&disk_preserving_pool(3, "a: 2", "sdb"));
    let mut is_on = false;
    while let Some(event) = rollout.next().await {
        if !is_on && event.to_string().ends_with(": ready") {
            is_on = true;
            set_erase_on_release(&client, true).await;
        }
    }
    assert!(is_on);
    let error = rollout.finish().await.unwrap_err();
    let deletion = driver.delete("lab").await.unwrap_err();
    for error in [error, deletion] {
        assert!(
            error
                .message()
                .contains(r#"would erase the disks in `keep_disks` of pool "storage""#),
            "{error}"
        );
        assert!(error.hint().unwrap().contains(SETTING), "{error}");
    }
    let mut watch = driver.reconcile(disk_preserving_pool(3, "a: 2", "sdb"));
    while let Some(event) = watch.next().await {
        if event
            .to_string()
            .contains(r#"would erase the disks in `keep_disks` of pool "storage""#)
        {
            break;
        }
    }
    drop(watch);
    while let Ok(change) = changes.try_recv() {
        assert_ne!(change.to, "Disk erasing");
    }
    assert!(preserved_disks_survived(&testbed));

    set_erase_on_release(&client, false).await;
    driver
        .apply(&disk_preserving_pool(3, "a: 2", "sdb"))
        .await
        .unwrap();
    driver.delete("lab").await.unwrap();
    assert!(preserved_disks_survived(&testbed));
}

/// The setting can change between the check and the release, and the driver cannot close that window.
#[tokio::test(start_paused = true)]
async fn unexpected_disk_erasure_is_aborted() {
    let (testbed, driver, client) = start_pool_with_data().await;
    set_erase_on_release(&client, true).await;
    let not_yet = FaultKind::Status {
        status: 200,
        retry_after: None,
        body: Some("false".to_owned()),
    };
    let stale_setting = Fault::new("GET", "*/maas/", not_yet);
    let fault = inject_fault(&testbed, stale_setting);
    let mut changes = testbed.region().subscribe();
    // Erasure starts only after the machine has booted, so slow the clock enough to abort it.
    testbed.clock().set_speed(20.0).unwrap();
    let error = driver.delete("lab").await.unwrap_err();
    assert!(error.hint().unwrap().contains(SETTING), "{error}");
    assert_eq!(changes.recv().await.unwrap().to, "Disk erasing");
    assert_eq!(changes.recv().await.unwrap().to, "Failed disk erasing");
    assert!(preserved_disks_survived(&testbed));

    testbed.clock().set_speed(3000.0).unwrap();
    drop(fault);
    set_erase_on_release(&client, false).await;
    driver.delete("lab").await.unwrap();
    assert!(allocated_hostnames(&client).await.is_empty() && preserved_disks_survived(&testbed));
}

#[tokio::test(start_paused = true)]
async fn delete_does_not_release_a_machine_in_maintenance() {
    let (testbed, driver, client) = start_region().await;
    create_pools(&testbed, &driver, &storage_pool(2, "a: 1")).await;
    let machines = allocated_hostnames(&client).await;
    let worked_on = machines.first().unwrap();
    let set = MachineSet::Machine(worked_on.clone());
    driver.begin_maintenance(&set).await.unwrap();
    for file in [None, Some(storage_pool(2, "a: 1"))] {
        let deletion = match &file {
            Some(file) => driver.destroy(file),
            None => driver.delete("lab"),
        };
        let error = deletion.await.unwrap_err();
        assert_eq!(error.code(), IN_MAINTENANCE);
        assert!(error.to_string().contains(&**worked_on), "{error}");
        assert_eq!(
            allocated_hostnames(&client).await,
            machines,
            "no machine may be released"
        );
    }
    driver.end_maintenance(&set).await.unwrap();

    // If maintenance begins after the deletion has started, the other machines are released.
    let mut deletion = driver.delete("lab");
    deletion.next().await.unwrap();
    driver.begin_maintenance(&set).await.unwrap();
    while deletion.next().await.is_some() {}
    let error = deletion.finish().await.unwrap_err().to_string();
    assert!(error.contains(&**worked_on), "{error}");
    assert_eq!(
        allocated_hostnames(&client)
            .await
            .iter()
            .collect::<Vec<_>>(),
        [worked_on]
    );
    driver.end_maintenance(&set).await.unwrap();
    driver.delete("lab").await.unwrap();
    assert!(allocated_hostnames(&client).await.is_empty());
}

fn redeploy_in_place_pool() -> PoolsDocument {
    let mut file = storage_pool(2, "a: 1");
    file.document.pools[0].same_machine = true;
    file
}

#[tokio::test(start_paused = true)]
async fn repeated_delete_removes_the_maas_tag_left_by_a_killed_delete() {
    let (testbed, driver, client) = start_region().await;
    for has_document in [false, true] {
        create_pools(&testbed, &driver, &redeploy_in_place_pool()).await;
        let own = allocated_hostnames(&client).await;
        let has_any = |status: &str| {
            let machines = testbed.region().machines().into_iter();
            let mut held = machines.filter(|it| own.contains(&it.hostname));
            held.any(|it| it.status == status)
        };
        // Run slowly enough to kill the deletion while MAAS powers the machines off.
        testbed.clock().set_speed(20.0).unwrap();
        let killed = driver.clone();
        let deletion = tokio::spawn(async move { killed.delete("lab").await });
        while has_any("Deployed") {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        deletion.abort();
        assert!(deletion.await.is_err() && has_any("Releasing"));
        testbed.clock().set_speed(3000.0).unwrap();
        while has_any("Releasing") {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        assert!(!testbed.leftovers().is_empty(), "a tag reserves them");
        let again = if has_document {
            driver.destroy(&redeploy_in_place_pool()).await
        } else {
            driver.delete("lab").await
        };
        assert!(again.unwrap().machines.is_empty());
        assert!(testbed.leftovers().is_empty(), "{:?}", testbed.leftovers());
        driver.delete("lab").await.unwrap_err();
    }
}

/// MAAS returns this error if the BMC is unreachable (`_stop` in `models/node.py`), and leaves the machine unchanged.
#[tokio::test]
async fn persistent_release_failure_is_reported_promptly() {
    let testbed = Testbed::builder().paused(true).start().await.unwrap();
    let client = simulated_time::maas_client(&testbed);
    let driver = PoolDriver::new(client.clone()).watch(simulated_time::watch_options());
    driver.apply(&storage_pool(3, "a: 1")).await.unwrap();
    let machines = allocated_hostnames(&client).await;
    let stays = machines.first().unwrap();
    let system_id = testbed.region().machine_named(stays).unwrap().system_id;
    let reason = "No rack controllers can access the BMC of node";
    let refusal = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: Some(format!("{reason} {stays}")),
    };
    let path = format!("*/machines/{system_id}/");
    let fault = inject_fault(&testbed, Fault::new("POST", &path, refusal).op("release"));
    let began = testbed.clock().now();
    let (outcome, events) = run_with_events(driver.delete("lab")).await;
    let took = testbed.clock().now().duration_since(began);
    let error = outcome.unwrap_err().to_string();
    assert!(
        error.contains(reason) && error.contains(&**stays),
        "{error}"
    );
    assert!(took.as_secs() < 3600, "{took:#}");
    let tries = events
        .iter()
        .filter(|event| event.to_string() == format!("{stays} (storage): releasing"));
    assert!((1..10).contains(&tries.count()));
    assert_eq!(
        allocated_hostnames(&client)
            .await
            .iter()
            .collect::<Vec<_>>(),
        [stays]
    );

    drop(fault);
    driver.delete("lab").await.unwrap();
    assert!(allocated_hostnames(&client).await.is_empty());
}

/// The annotations of a member stay in MAAS until its release has succeeded, so the pools need no other record.
#[tokio::test(start_paused = true)]
async fn repeated_delete_names_the_machine_whose_release_has_failed() {
    let (testbed, driver, client) = start_region().await;
    create_pools(&testbed, &driver, &storage_pool(1, "a: 1")).await;
    let stuck = allocated_hostnames(&client)
        .await
        .into_iter()
        .next()
        .unwrap();
    testbed.region().fail_power_actions(&stuck, true);

    let driver = driver.watch(simulated_time::watch_options().timeout(Duration::from_secs(1800)));
    for _ in 0..2 {
        let error = driver.delete("lab").await.unwrap_err().to_string();
        assert!(error.contains(&stuck), "{error}");
    }
}

repeat_with_adopted_members!(
    release_is_blocked_while_maas_would_erase_preserved_disks,
    unexpected_disk_erasure_is_aborted,
    delete_does_not_release_a_machine_in_maintenance,
    repeated_delete_removes_the_maas_tag_left_by_a_killed_delete,
);
