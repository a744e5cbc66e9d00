//! The status of unhealthy machines, and the end of incidents.

use lifecycle_core::repair::State;
use lifecycle_driver::pools::{RepairOptions, ServiceOptions};

use super::fixture::{MINUTE, RepairFixture, restart_then_power_cycle};
use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::driver_and_client;

async fn repair_states(lab: &RepairFixture) -> Vec<(String, State)> {
    let repairs = lab.driver.status("lab").await.unwrap().repairs;
    repairs.into_iter().map(|it| (it.name, it.state)).collect()
}

#[tokio::test]
async fn unhealthy_machine_is_not_counted_as_running() {
    let (lab, file, name) = RepairFixture::start_with_pool(restart_then_power_cycle(), None).await;
    lab.make_unreachable(&name, 2);
    let mut watch = lab.driver.reconcile(file);
    for (minutes, state) in [(5, State::Unhealthy), (15, State::InRepair)] {
        let log = lab.run_for::<()>(&mut watch, minutes * MINUTE).await;
        assert_eq!(repair_states(&lab).await, [(name.clone(), state)], "{log}");
        let nodes = lab.driver.status("lab").await.unwrap().nodes;
        assert_eq!(nodes.iter().filter(|it| it.state == "Running").count(), 3);
    }
}

#[tokio::test]
async fn failure_resolved_during_apply_does_not_hasten_repair_of_the_next_failure() {
    let (lab, file, name) = RepairFixture::start_with_pool(restart_then_power_cycle(), None).await;
    lab.testbed.history().clear();
    for _ in 0..2 {
        lab.make_unreachable(&name, 1);
        lab.run_for(lab.driver.repair(&file, &RepairOptions::new()), 8 * MINUTE)
            .await;
        lab.make_reachable(&name);
        lab.driver.apply(&file).await.unwrap();
        assert_eq!(repair_states(&lab).await, []);
    }
    assert_eq!(lab.machine_operations(), Vec::<String>::new());
}

#[tokio::test(start_paused = true)]
async fn rolling_restart_closes_the_repair_incident_of_a_recovered_machine() {
    let (lab, file, name) = RepairFixture::start_with_pool(restart_then_power_cycle(), None).await;
    lab.make_unreachable(&name, 1);
    lab.run_for(lab.driver.reconcile(file.clone()), 5 * MINUTE)
        .await;
    lab.make_reachable(&name);
    assert_eq!(repair_states(&lab).await, [(name, State::Unhealthy)]);
    // `service` renews its lease on a timer, which needs a running clock.
    lab.testbed.clock().set_speed(3000.0).unwrap();
    lab.testbed.clock().resume();
    let driver = lab.with_ready_check(driver_and_client(&lab.testbed).0);
    driver
        .service(&file, &ServiceOptions::new().allow_power_cut(true))
        .await
        .unwrap();
    assert_eq!(repair_states(&lab).await, []);
}

#[tokio::test]
async fn status_with_checks_finds_an_unhealthy_machine_before_any_repair_has_run() {
    let (lab, file, name) = RepairFixture::start_with_pool(restart_then_power_cycle(), None).await;
    lab.make_unreachable(&name, 1);
    let status = lab.driver.status_with_checks(&file).await.unwrap();
    assert_eq!(
        (&status.repairs[0].name, status.repairs[0].state),
        (&name, State::Unhealthy)
    );
    assert_eq!(
        status
            .nodes
            .iter()
            .filter(|it| it.state == "Running")
            .count(),
        3
    );
}

#[tokio::test]
async fn machine_under_repair_is_not_reported_as_tagged_for_maintenance() {
    let (lab, mut file, name) =
        RepairFixture::start_with_pool(restart_then_power_cycle(), None).await;
    lab.make_unreachable(&name, 100);
    lab.run_for(lab.driver.reconcile(file.clone()), 20 * MINUTE)
        .await;
    assert_eq!(repair_states(&lab).await, [(name, State::InRepair)]);
    file.document.pools[0].image = "ubuntu/noble".to_owned();
    let preview = lab.driver.preview(&file).await.unwrap().to_string();
    assert!(
        preview.contains("being repaired") && !preview.contains("maintenance"),
        "{preview}"
    );
}

repeat_with_adopted_members!(
    unhealthy_machine_is_not_counted_as_running,
    failure_resolved_during_apply_does_not_hasten_repair_of_the_next_failure,
    rolling_restart_closes_the_repair_incident_of_a_recovered_machine,
    status_with_checks_finds_an_unhealthy_machine_before_any_repair_has_run,
    machine_under_repair_is_not_reported_as_tagged_for_maintenance,
);
