//! The upgrade of a gateway has a plan, passes the gate and can be resumed.

use lifecycle_core::{MachineSet, Pct};
use lifecycle_driver::{
    ApplyOptions, Driver, IN_MAINTENANCE, ObservedNode, PLAN_CHANGED, PoolDriver, TOO_MANY_LOST,
};
use serde_json::json;

use crate::support::event_collection::pause_at_event;
use crate::support::profiles_fixture::{ProfilesFixture, gateway_with};
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::maas_client;

/// Installs the gateway `north` or changes its size, and returns its nodes.
async fn install(lab: &ProfilesFixture, size: u32) -> Vec<ObservedNode> {
    let folder = tempfile::tempdir().unwrap();
    let driver = lab
        .driver
        .clone()
        .gateway_manifest(folder.path().join("manifest.yaml"));
    let mut gateway = gateway_with(json!({}));
    gateway.size = size;
    driver.apply(&gateway, &ApplyOptions::new()).await.unwrap();
    driver.gateway_status("north").await.unwrap().nodes
}

async fn start_with_offer(size: u32) -> (ProfilesFixture, Vec<ObservedNode>) {
    let lab = ProfilesFixture::start().await;
    let nodes = install(&lab, size).await;
    lab.testbed.palette().offer_gateway_upgrade();
    (lab, nodes)
}

async fn assert_refused(
    lab: &ProfilesFixture,
    driver: &Driver,
    options: &ApplyOptions,
    code: &str,
) {
    lab.testbed.history().clear();
    let error = driver.upgrade_gateway("north", options).await.unwrap_err();
    assert_eq!(error.code(), code, "{error}");
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test]
async fn interrupted_upgrade_replaces_each_planned_node_once() {
    let (lab, before) = start_with_offer(3).await;
    let preview = lab.driver.preview_upgrade_gateway("north").await.unwrap();
    assert_eq!(preview.replaces.len(), 3, "{preview}");
    let driver = lab.driver.clone().plan(&preview.agreement.unwrap());
    let options = ApplyOptions::new();

    pause_at_event(
        &mut driver.upgrade_gateway("north", &options),
        "waiting for the upgrade",
    )
    .await;
    assert!(
        driver
            .preview_upgrade_gateway("north")
            .await
            .unwrap()
            .unfinished
            .is_some()
    );

    lab.testbed.history().clear();
    let after = driver
        .upgrade_gateway("north", &options)
        .await
        .unwrap()
        .look
        .nodes;
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
    assert_eq!(after.len(), 3);
    assert!(
        after
            .iter()
            .all(|node| node.ready && before.iter().all(|old| old.uid != node.uid))
    );
    assert!(
        !driver
            .preview_upgrade_gateway("north")
            .await
            .unwrap()
            .has_work()
    );
}

#[tokio::test]
async fn no_option_passes_maintenance_a_lock_a_limit_or_an_outdated_plan() {
    let (lab, nodes) = start_with_offer(1).await;
    let everything = ApplyOptions::new()
        .approve_repave(true)
        .ignore_blockers(true);
    let maas = maas_client(&lab.testbed);
    let hostname = &nodes[0].name;

    let pools = PoolDriver::new(maas.clone());
    let machine = MachineSet::Machine(hostname.clone());
    pools.begin_maintenance(&machine).await.unwrap();
    assert_refused(&lab, &lab.driver, &everything, IN_MAINTENANCE).await;
    pools.end_maintenance(&machine).await.unwrap();

    maas.machine(hostname).lock(None).await.unwrap();
    assert_refused(&lab, &lab.driver, &everything, "FORBIDDEN").await;
    maas.machine(hostname).unlock(None).await.unwrap();

    assert_refused(
        &lab,
        &lab.driver.clone().max_lost(Pct::Count(0)),
        &everything,
        TOO_MANY_LOST,
    )
    .await;

    let plan = lab
        .driver
        .preview_upgrade_gateway("north")
        .await
        .unwrap()
        .agreement
        .unwrap();
    install(&lab, 3).await;
    assert_refused(
        &lab,
        &lab.driver.clone().plan(&plan),
        &everything,
        PLAN_CHANGED,
    )
    .await;
}

#[tokio::test]
async fn upgrade_without_a_spare_machine_starts_only_on_request_and_says_why_it_waits() {
    let (lab, _) = start_with_offer(1).await;
    let region = lab.testbed.region();
    for machine in region
        .machines()
        .iter()
        .filter(|machine| machine.status == "Ready")
    {
        region.allocate(&machine.system_id, "admin", "").unwrap();
    }

    assert_refused(&lab, &lab.driver, &ApplyOptions::new(), "E_CAPACITY").await;
    let mut upgrade = lab
        .driver
        .upgrade_gateway("north", &ApplyOptions::new().ignore_blockers(true));
    pause_at_event(&mut upgrade, "not enough machines").await;
    pause_at_event(&mut upgrade, "waiting for the upgrade").await;
}
