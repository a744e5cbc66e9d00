//! The upgrade of a gateway has a plan, passes the gate and can be resumed.

use lifecycle_core::{MachineSet, Pct};
use lifecycle_driver::any::{AnyDocument, AnyDriver};
use lifecycle_driver::{
    ApplyOptions, Driver, EventKind, IN_MAINTENANCE, MAAS_UNCHECKED, ObservedNode, PLAN_CHANGED,
    PoolDriver, TOO_MANY_LOST,
};
use serde_json::json;

use crate::support::event_collection::{pause_at_event, run_with_events};
use crate::support::profiles_fixture::{ProfilesFixture, gateway_with};
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::{maas_client, watch_options};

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
    // The only write removes the record of the rollout.
    let writes = write_summaries(&lab.testbed);
    assert!(
        matches!(&*writes, [only] if only.ends_with("/metadata")),
        "{writes:?}"
    );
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

#[tokio::test]
async fn upgrade_with_palette_alone_needs_a_choice_and_reports_its_progress() {
    let (lab, _) = start_with_offer(3).await;
    let driver = Driver::from_palette(lab.palette.clone()).watch(watch_options());
    let refused = driver.upgrade_gateway("north", &ApplyOptions::new()).await;
    assert_eq!(refused.unwrap_err().code(), "MAAS_NEEDED");

    let driver = driver.without_maas(true);
    let (upgraded, events) =
        run_with_events(driver.upgrade_gateway("north", &ApplyOptions::new())).await;
    assert!(
        upgraded
            .unwrap()
            .warnings
            .iter()
            .any(|warning| warning.code == MAAS_UNCHECKED)
    );

    let mut replaced = Vec::from_iter(events.iter().filter_map(|event| match event {
        EventKind::Progress { done, total: 3, .. } => Some(*done),
        _ => None,
    }));
    replaced.dedup();
    assert_eq!(replaced, [0, 1, 2, 3]);
}

#[tokio::test]
async fn no_plan_of_a_gateway_recommends_contract_first() {
    let (lab, _) = start_with_offer(3).await;
    let region = lab.testbed.region();
    for machine in region
        .machines()
        .iter()
        .filter(|machine| machine.status == "Ready")
    {
        region.allocate(&machine.system_id, "user1", "").unwrap();
    }
    let mut edited = gateway_with(json!({"ntp_servers": ["ntp.lab.test"]}));
    edited.size = 3;

    for preview in [
        lab.driver.preview_upgrade_gateway("north").await,
        lab.driver.preview(&edited).await,
    ] {
        let text = json!(preview.unwrap()).to_string().to_lowercase();
        assert!(text.contains("no spare machine"), "{text}");
        assert!(
            !text.contains("contract") && !text.contains("other_strategy"),
            "{text}"
        );
    }
}

#[tokio::test]
async fn deletion_by_document_needs_the_installers_key_only_for_another_palette() {
    let (lab, _) = start_with_offer(1).await;
    let driver = AnyDriver::Clusters(Box::new(lab.driver.clone()));
    let [own, other] = [&*lab.testbed.palette_url(), "http://127.0.0.1:1"].map(|url| {
        let gateway = gateway_with(
            json!({"palette": {"url": url, "api_key": {"env": "UNSET_INSTALLER_KEY"}}}),
        );
        AnyDocument::parse(&json!(gateway).to_string(), "gateway.yaml").unwrap()
    });

    let error = driver
        .preview_delete("north", Some(&other))
        .await
        .unwrap_err();
    assert!(error.to_string().contains("UNSET_INSTALLER_KEY"), "{error}");
    driver.delete("north", Some(&own)).unwrap().await.unwrap();
    assert!(lab.palette.gateways().find("north").await.is_err());
}
