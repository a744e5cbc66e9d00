//! Gateway changes whose effect in Palette is unknown: the route of a resize, and what a reset does.

use lifecycle_driver::ApplyOptions;
use std::time::Duration;

use lifecycle_core::spec::GatewayDocument;
use lifecycle_driver::EventKind;
use palette_client::{CloudAccountOptions, MaasCredentials};
use serde_json::{Value, json};

use crate::support::event_collection::{format_events, run_with_events};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, gateway_with};

async fn install(rules: Value, fields: Value) -> ProfilesFixture {
    let lab = ProfilesFixture::start().await;
    lab.set_rules(rules);
    let folder = tempfile::tempdir().unwrap();
    let manifest = folder.path().join("manifest.yaml");
    lab.driver
        .clone()
        .gateway_manifest(manifest)
        .apply(&gateway_with(fields), &ApplyOptions::new())
        .await
        .unwrap();
    lab
}

fn settings(lab: &ProfilesFixture) -> Value {
    let mut clusters = lab.testbed.palette().clusters().into_iter();
    clusters
        .find(|cluster| cluster.name == "north")
        .unwrap()
        .settings
}

#[tokio::test]
async fn resize_through_the_cloud_configuration_changes_only_the_size() {
    let proxy = "http://proxy.lab.test:3128";
    let fields = json!({
        "network": {"pod_cidr": "10.200.0.0/16"}, "ntp_servers": ["ntp.lab.test"],
        "proxy": {"http_proxy": proxy, "https_proxy": proxy, "no_proxy": ["lab.test", "10.0.0.0/8"]},
        "machine_management": {"schedule": "0 3 * * 0"},
    });
    let lab = install(
        json!({"gateway_resize": "cloud_config", "adds_labels": true}),
        fields,
    )
    .await;
    let before = settings(&lab);
    let first_node = lab
        .driver
        .gateway_status("north")
        .await
        .unwrap()
        .nodes
        .remove(0);

    let nodes = lab
        .driver
        .resize_gateway("north", 3)
        .await
        .unwrap()
        .look
        .nodes;
    assert_eq!(nodes.len(), 3);
    assert!(
        nodes.iter().any(|node| node.uid == first_node.uid),
        "{nodes:?}"
    );
    let after = settings(&lab);
    for part in ["profiles", "cloud", "config"] {
        assert_eq!(after[part], before[part], "{part}");
    }
}

#[tokio::test]
async fn deletion_finishes_15_minutes_after_a_reset_without_effect() {
    let lab = install(json!({"reset_keeps_cluster": true}), json!({})).await;
    let (deleted, events) = run_with_events(lab.driver.delete_gateway("north")).await;
    let deleted = lifecycle_driver::DeletedCluster::from_error(deleted.unwrap_err()).unwrap();
    assert!((900..1200).contains(&deleted.duration_s), "{deleted}");
    assert_eq!(deleted.leftovers.len(), 1, "{deleted}");
    let warning = events
        .iter()
        .find(|event| matches!(event, EventKind::Warning { .. }));
    assert_contains(
        warning.unwrap(),
        &["the reset has not released the machines"],
    );
    assert!(lab.palette.gateways().find("north").await.is_err());
}

#[tokio::test]
async fn deletion_that_has_begun_is_awaited_beyond_15_minutes() {
    let lab = install(json!({"erases_disks": true}), json!({})).await;
    let deleted = lab.driver.delete_gateway("north").await.unwrap();
    assert!(deleted.duration_s > 900, "{deleted}");
    assert_eq!(deleted.leftovers, []);
}

#[tokio::test]
async fn edit_of_the_maas_section_is_refused() {
    let mut lab = ProfilesFixture::start().await;
    lab.driver = lab.driver.maas_api_key(lab.testbed.maas_api_key());
    let maas = json!({"url": lab.testbed.maas_url(), "api_key": {"env": "MAAS_API_KEY"}, "share_with_projects": true});
    let folder = tempfile::tempdir().unwrap();
    let installed = gateway_with(json!({"maas": maas}));
    let manifest = folder.path().join("manifest.yaml");
    lab.driver
        .clone()
        .gateway_manifest(manifest)
        .apply(&installed, &ApplyOptions::new())
        .await
        .unwrap();

    let refused_fields = async |gateway: &GatewayDocument| {
        let preview = lab.driver.preview(gateway).await.unwrap();
        let paths = preview.blockers.into_iter().map(|blocker| blocker.path);
        paths
            .filter(|path| path.starts_with("/maas/"))
            .collect::<Vec<_>>()
    };
    assert_eq!(refused_fields(&installed).await, [""; 0]);

    let omitted = json!({"url": maas["url"], "api_key": maas["api_key"]});
    assert_eq!(
        refused_fields(&gateway_with(json!({"maas": omitted}))).await,
        [""; 0]
    );

    let maas = json!({"url": lab.testbed.palette_url() + "/other/MAAS", "api_key": maas["api_key"],  "preferred_subnets": ["10.10.0.0/24"]});
    let mut edited = gateway_with(json!({"maas": maas}));
    edited
        .written_defaults
        .insert("/maas/share_with_projects", false);
    let fields = refused_fields(&edited).await;
    assert_eq!(
        fields,
        [
            "/maas/preferred_subnets",
            "/maas/share_with_projects",
            "/maas/url"
        ]
    );
}

#[tokio::test]
async fn deletion_names_the_timeout_that_it_needs_and_the_accounts_that_remain() {
    let lab = install(json!({"reset_keeps_cluster": true}), json!({})).await;
    let credentials = MaasCredentials::new(lab.testbed.maas_url(), lab.testbed.maas_api_key());
    let account = CloudAccountOptions::new("shop", "north", credentials);
    lab.palette.cloud_accounts().create(&account).await.unwrap();
    let delete = |minutes: u64| {
        lab.driver
            .clone()
            .timeout(Duration::from_secs(minutes * 60))
            .delete_gateway("north")
    };

    assert_contains(
        delete(10).await.unwrap_err(),
        &["a timeout of at least 20 minutes"],
    );
    let (deleted, events) = run_with_events(delete(20)).await;
    assert_eq!(deleted.unwrap_err().code(), "E_LEFTOVERS");
    let log = format_events(&events);
    assert_eq!(
        log.matches("refers to the deleted gateway").count(),
        1,
        "{log}"
    );
    assert_contains(log, &["cloud account \"shop\" remains"]);
}

#[tokio::test]
async fn plan_says_that_an_omitted_proxy_stays() {
    let url = "http://proxy.lab.test:3128";
    let proxy =
        json!({"http_proxy": url, "https_proxy": url, "no_proxy": ["lab.test", "10.0.0.0/8"]});
    let lab = install(json!({}), json!({"proxy": proxy})).await;
    let preview = lab.driver.preview(&gateway_with(json!({}))).await.unwrap();
    assert!(preview.feasible, "{preview}");
    assert_contains(preview, &["keeps its proxy"]);
}
