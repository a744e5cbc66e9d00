//! Machines that have left their pool, and that MAAS cannot release or mark Broken.

use lifecycle_core::MachineSet;
use lifecycle_core::spec::Repair;
use lifecycle_driver::pools::PoolsDocument;

use super::fixture::{MINUTE, RepairFixture};
use crate::support::member_origin::repeat_with_adopted_members;

/// Replaces a machine whose BMC is dead, and returns its hostname.
async fn start_with_stuck_machine() -> (RepairFixture, PoolsDocument, String) {
    let (lab, file, name) = RepairFixture::start_with_pool(Repair::new(), Some(60)).await;
    lab.make_unreachable(&name, 100);
    lab.testbed.region().lose_power_controller(&name, true);
    assert_eq!(lab.repair(&file).await.0.stuck, [&*name]);
    (lab, file, name)
}

#[tokio::test]
async fn saved_plan_allows_the_release_of_a_stuck_machine() {
    let (lab, file, name) = start_with_stuck_machine().await;
    lab.testbed.region().lose_power_controller(&name, false);
    let plan = lab.driver.preview(&file).await.unwrap().agreement.unwrap();
    lab.driver.clone().plan(&plan).apply(&file).await.unwrap();
    assert_eq!(lab.machine(&name).status, "Broken");
}

#[tokio::test]
async fn stuck_machine_in_maintenance_is_not_released() {
    let (lab, file, name) = start_with_stuck_machine().await;
    lab.driver
        .begin_maintenance(&MachineSet::Machine(name.clone()))
        .await
        .unwrap();
    lab.testbed.region().lose_power_controller(&name, false);
    assert_eq!(lab.repair(&file).await.0.stuck, [&*name]);
    assert_eq!(lab.machine(&name).status, "Deployed");
}

#[tokio::test]
async fn deletion_fails_until_a_stuck_machine_is_released() {
    let (lab, _, name) = start_with_stuck_machine().await;
    let error = lab.driver.delete("lab").await.unwrap_err();
    assert!(
        error.code() == "E_STUCK" && error.to_string().contains(&name),
        "{error}"
    );
    lab.testbed.region().lose_power_controller(&name, false);
    lab.driver.delete("lab").await.unwrap();
    assert_eq!(lab.machine(&name).status, "Broken");
}

#[tokio::test]
async fn removed_machine_with_a_dead_bmc_is_stuck_until_it_is_released() {
    let (lab, file, name) = RepairFixture::start_with_pool(Repair::new(), None).await;
    lab.testbed.region().lose_power_controller(&name, true);
    lab.driver.remove("lab", &name).await.unwrap();
    let (repaired, log) = lab.repair(&file).await;
    assert_eq!(repaired.stuck, [&*name], "{log}");
    let nodes = lab.driver.status("lab").await.unwrap().nodes;
    assert!(
        nodes.len() == 4 && nodes.iter().all(|node| node.ready && node.name != name),
        "{log}"
    );
    lab.testbed.region().lose_power_controller(&name, false);
    assert_eq!(lab.repair(&file).await.0.stuck, Vec::<String>::new());
    assert_eq!(lab.machine(&name).status, "Ready");
}

/// MAAS logs the request to mark the machine Broken even though it fails.
#[tokio::test]
async fn failed_marking_is_repeated_by_the_next_run() {
    let (lab, file, name) = RepairFixture::start_with_pool(Repair::new(), Some(60)).await;
    lab.make_unreachable(&name, 100);
    lab.watch_until(&file, || lab.machine(&name).status != "Deployed")
        .await;
    lab.testbed.clock().advance(10 * MINUTE).await;
    let (region, machine) = (
        lab.testbed.region(),
        lab.client.machine(&lab.machine(&name).system_id),
    );
    region.lose_power_controller(&name, true);
    machine.query_power_state().await.unwrap_err();
    let (repaired, log) = lab.repair(&file).await;
    assert_eq!(
        (repaired.stuck, &*lab.machine(&name).status),
        (vec![name.clone()], "Allocated"),
        "{log}"
    );
    region.lose_power_controller(&name, false);
    let (_, log) = lab.repair(&file).await;
    assert_eq!(lab.machine(&name).status, "Broken", "{log}");
}

repeat_with_adopted_members!(
    saved_plan_allows_the_release_of_a_stuck_machine,
    stuck_machine_in_maintenance_is_not_released,
    deletion_fails_until_a_stuck_machine_is_released,
    removed_machine_with_a_dead_bmc_is_stuck_until_it_is_released,
    failed_marking_is_repeated_by_the_next_run,
);
