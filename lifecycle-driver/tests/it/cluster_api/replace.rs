//! Replacing chosen nodes of a Cluster API cluster.

use std::time::Duration;

use lifecycle_driver::{APPROVAL_NEEDED, ReplaceOptions};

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
