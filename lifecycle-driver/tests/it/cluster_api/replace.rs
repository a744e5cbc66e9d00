//! Replacing chosen nodes of a Cluster API cluster.

use std::time::Duration;

use lifecycle_driver::{APPROVAL_NEEDED, ReplaceOptions, WorkKind};

use crate::support::fake_management_cluster::start_one_worker_cluster_with_paused_clock;
use crate::support::simulated_time::run_until;

#[tokio::test]
async fn worker_is_replaced_and_its_machine_is_kept_out() {
    let (management, _kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    let driver = &management.driver;
    let options = ReplaceOptions::new()
        .nodes([&worker])
        .keep_out("failed DIMM");
    assert_eq!(
        driver.replace("edge", &options).await.unwrap_err().code(),
        APPROVAL_NEEDED
    );

    let mut operation = driver.replace("edge", &options.approve_repave(true));
    let testbed = &management.testbed;
    run_until(testbed, &mut operation, Duration::from_secs(300), || false).await;
    // Release the machine, as the provider would.
    let machine = testbed.region().machine_named(&worker).unwrap();
    assert!(
        machine.pool.starts_with("palette-maas-replacing_"),
        "{machine:?}"
    );
    testbed.region().release(&machine.system_id, false).unwrap();
    run_until(testbed, &mut operation, Duration::from_secs(3600), || false).await;

    let replaced = operation.await.unwrap();
    assert_eq!(
        (replaced.replaced, replaced.kept_out),
        (vec![worker.clone()], vec![worker.clone()])
    );
    let machine = management.testbed.region().machine_named(&worker).unwrap();
    assert!(
        machine.status == "Broken" && !machine.pool.starts_with("palette-maas"),
        "{machine:?}"
    );

    let objects = management.objects.lock().unwrap();
    assert!(
        objects
            .all
            .values()
            .all(|object| !object.to_string().contains("palette-maas/replacing"))
    );
}

#[tokio::test]
async fn status_names_an_interrupted_replacement_until_it_is_canceled() {
    let (management, _kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    let (driver, testbed) = (&management.driver, &management.testbed);
    let options = ReplaceOptions::new()
        .nodes([&worker])
        .keep_out("failed DIMM");
    let mut operation = driver.replace("edge", &options.approve_repave(true));
    run_until(testbed, &mut operation, Duration::from_secs(300), || false).await;
    drop(operation);

    let remaining = driver.status("edge").await.unwrap().remaining;
    let item = remaining
        .iter()
        .find(|it| it.kind == WorkKind::KeepMachineOut);
    let command = format!("palette-maas replace edge {worker} --keep-out 'failed DIMM'");
    assert_eq!(item.unwrap().command, Some(command));

    let cancel = ReplaceOptions::new().cancel(true);
    driver.replace("edge", &cancel).await.unwrap();
    assert_eq!(driver.status("edge").await.unwrap().remaining, []);
    let pool = testbed.region().machine_named(&worker).unwrap().pool;
    assert!(!pool.starts_with("palette-maas"), "{pool}");
}

#[tokio::test]
async fn wait_for_a_leaving_node_names_its_dead_bmc() {
    let (management, _kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    let testbed = &management.testbed;
    testbed.region().lose_power_controller(&worker, true);
    for ((kind, _), object) in &mut management.objects.lock().unwrap().all {
        if kind == "Machine" && object["status"]["nodeRef"]["name"] == *worker {
            object["metadata"]["deletionTimestamp"] = testbed.clock().now().to_string().into();
        }
    }

    let driver = management.driver.clone().timeout(Duration::from_secs(1200));
    let options = ReplaceOptions::new().nodes([&worker]).approve_repave(true);
    let mut operation = driver.replace("edge", &options);
    run_until(testbed, &mut operation, Duration::from_secs(3600), || false).await;
    let error = operation.await.unwrap_err().to_string();
    assert!(error.contains(&format!("BMC of {worker}")), "{error}");
}
