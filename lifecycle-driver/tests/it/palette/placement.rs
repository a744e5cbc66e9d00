//! Misspelled zones and resource pools without MAAS, and the document that corrects them.

use std::time::Duration;

use lifecycle_core::spec::GatewayDocument;
use lifecycle_driver::gateway::InstalledGateway;
use lifecycle_driver::{ApplyOptions, Driver};
use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use crate::support::event_collection::{format_events, run_with_events};
use crate::support::fault_injection::{forbid, inject_fault};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, gateway_with};
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::rare_polls;

const MINUTE: Duration = Duration::from_secs(60);

/// Creates the cluster `shop` and its cloud account. Returns the driver that has MAAS, and gives the fixture one without.
async fn start() -> (ProfilesFixture, Driver) {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let alone = Driver::from_palette(lab.palette.clone())
        .account_credentials(lab.testbed.maas_url(), lab.testbed.maas_api_key())
        .watch(rare_polls())
        .without_maas(true);
    let full = std::mem::replace(&mut lab.driver, alone);
    (lab, full)
}

fn stopping_after(driver: &Driver, minutes: u32) -> Driver {
    driver.clone().watch(rare_polls().timeout(minutes * MINUTE))
}

/// Starts to create the cluster `edge` with this control plane setting, and restores the document.
async fn start_wrong_creation(lab: &mut ProfilesFixture, field: &str, value: serde_json::Value) {
    lab.fields["name"] = json!("edge");
    let correct = lab.fields.clone();
    lab.fields["control_plane"]["machines"][field] = value;

    let options = ApplyOptions::new().ignore_blockers(true);
    let applied = stopping_after(&lab.driver, 5).apply(&lab.document(), &options);
    assert_eq!(applied.await.unwrap_err().kind(), ErrorKind::Timeout);
    lab.fields = correct;
}

#[tokio::test]
async fn misspelled_placement_of_a_new_cluster_is_caught_through_the_cloud_account() {
    let (mut lab, _) = start().await;
    lab.fields["name"] = json!("edge");
    lab.fields["control_plane"]["machines"]["resource_pool"] = json!("defualt");
    lab.fields["workers"][0]["machines"]["availability_zones"] = json!(["nowhere"]);

    let expected = [
        "resource pool \"defualt\" does not exist",
        "zone \"nowhere\" does not exist",
    ];
    assert_contains(lab.plan().await, &expected);
    lab.assert_refused(expected[0]).await;

    lab.fields["cloud_account"]["name"] = json!("new-account");
    assert_contains(lab.apply().await.unwrap_err(), &expected);
    assert_eq!(
        lab.testbed
            .palette()
            .clusters()
            .iter()
            .filter(|it| it.name == "edge")
            .count(),
        0
    );
}

#[tokio::test]
async fn only_a_new_or_changed_placement_blocks_an_update() {
    let (mut lab, _) = start().await;
    let mut extra = lab.fields["workers"][0].clone();
    extra["name"] = json!("extra");
    extra["machines"]["resource_pool"] = json!("defualt");
    lab.fields["workers"].as_array_mut().unwrap().push(extra);
    lab.assert_refused("resource pool \"defualt\" does not exist")
        .await;

    let options = ApplyOptions::new().ignore_blockers(true);
    let applied = stopping_after(&lab.driver, 5).apply(&lab.document(), &options);
    assert_eq!(applied.await.unwrap_err().kind(), ErrorKind::Timeout);

    lab.fields["description"] = json!("the shop");
    lab.testbed.history().clear();
    let preview = lab.driver.preview(&lab.document()).await.unwrap();
    assert_eq!(
        (preview.changes.len(), &*preview.blockers),
        (1, &[][..]),
        "{preview}"
    );
    assert_eq!(lab.testbed.history().count("GET", "/resourcePools"), 0);
}

#[tokio::test]
async fn unreadable_list_of_resource_pools_only_warns() {
    let (mut lab, _) = start().await;
    let path = "/v1/cloudaccounts/maas/*/properties/resourcePools";
    let _denied = inject_fault(&lab.testbed, forbid("GET", path));
    lab.fields["name"] = json!("edge");

    let applied = lab.driver.apply(&lab.document(), &ApplyOptions::new());
    let (applied, events) = run_with_events(applied).await;
    applied.unwrap();
    assert_contains(
        format_events(&events),
        &["cannot list the MAAS resource pools"],
    );
}

#[tokio::test]
async fn corrected_document_fails_at_once_and_its_hint_leads_to_a_running_cluster() {
    for (field, wrong) in [
        ("resource_pool", json!("defualt")),
        ("availability_zones", json!(["defualt"])),
    ] {
        let (mut lab, with_maas) = start().await;
        start_wrong_creation(&mut lab, field, wrong).await;

        for driver in [&lab.driver, &with_maas] {
            let plan = driver.preview(&lab.document()).await.unwrap().to_string();
            assert!(!plan.contains("no action is needed"), "{plan}");

            lab.testbed.history().clear();
            let options = ApplyOptions::new().approve_repave(true);
            let error = driver.apply(&lab.document(), &options).await.unwrap_err();
            assert_eq!(error.code(), "E_STUCK", "{error}");
            assert_contains(error, &["\"defualt\", which does not exist", "`abort`"]);
            assert_eq!(write_summaries(&lab.testbed), [""; 0]);
        }

        lab.driver.abort("edge").await.unwrap();
        lab.apply().await.unwrap();
    }
}

#[tokio::test]
async fn creation_that_can_end_is_awaited_and_then_moved_to_other_zones() {
    let (mut lab, _) = start().await;
    start_wrong_creation(&mut lab, "availability_zones", json!(["default"])).await;

    let options = ApplyOptions::new().approve_repave(true);
    let applied = lab.driver.apply(&lab.document(), &options).await.unwrap();
    assert_eq!(applied.changes.len(), 1, "{applied}");
    lab.assert_up_to_date().await;
}

async fn install(driver: &Driver, gateway: &GatewayDocument) -> Result<InstalledGateway, Error> {
    let folder = tempfile::tempdir().unwrap();
    let manifest = folder.path().join("manifest.yaml");
    driver
        .clone()
        .gateway_manifest(manifest)
        .apply(gateway, &ApplyOptions::new().approve_repave(true))
        .await
}

/// A gateway that is not running yet cannot list the resource pools.
#[tokio::test]
async fn corrected_gateway_stops_waiting_after_15_minutes_without_a_machine() {
    let (lab, _) = start().await;
    let correct = gateway_with(json!({}));
    let mut wrong = correct.clone();
    wrong.machines.resource_pool = "defualt".to_owned();
    let error = install(&stopping_after(&lab.driver, 5), &wrong).await;
    assert_eq!(error.unwrap_err().kind(), ErrorKind::Timeout);

    let began = lab.testbed.clock().now();
    let error = install(&lab.driver, &correct).await.unwrap_err();
    assert_eq!(error.code(), "E_STUCK", "{error}");
    assert_contains(error, &["has allocated no machine", "`delete_gateway`"]);
    let minutes = lab.testbed.clock().now().duration_since(began).as_mins();
    assert!((5..=30).contains(&minutes), "{minutes}");

    lab.driver.delete_gateway("north").await.unwrap();
    install(&lab.driver, &correct).await.unwrap();
}
