//! Behavior that users have reported for a real Palette. Each is a rule of the simulator.

use std::time::Duration;

use lifecycle_driver::ApplyOptions;
use sdk_transport::environment::Environment;
use serde_json::{Value, json};
use testbed::palette::GatewayState;

use crate::support::profiles_fixture::{
    ProfilesFixture, assert_contains, call, gateway_with, nginx,
};
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::run_until;

const HOUR: Duration = Duration::from_secs(3600);

async fn running_cluster(rule: &str) -> ProfilesFixture {
    let lab = ProfilesFixture::start().await;
    lab.set_rules(json!({rule: true}));
    lab.apply().await.unwrap();
    lab.testbed.history().clear();
    lab
}

fn environment() -> Environment {
    Environment::new([("TOKEN".to_owned(), "p@ss word".to_owned())].into())
}

#[tokio::test]
async fn status_and_plan_need_neither_events_nor_the_ready_field() {
    let lab = running_cluster("omits_node_ready").await;
    assert_eq!(
        lab.driver
            .status("shop")
            .await
            .unwrap()
            .nodes
            .iter()
            .filter(|it| it.ready)
            .count(),
        2
    );
    assert_contains(lab.plan().await, &["already up to date"]);
    assert!(
        lab.testbed
            .history()
            .requests()
            .iter()
            .all(|it| !it.path.starts_with("/v1/events"))
    );
}

#[tokio::test]
async fn requests_name_every_pack() {
    let mut lab = running_cluster("removes_unnamed_packs").await;
    lab.fields["cluster_profile"]["packs"] =
        json!([{"name": "cni-calico", "patch": {"pack": {"namespace": "cni"}}}]);
    assert_eq!(lab.apply().await.unwrap().changes.len(), 1);
    assert_eq!(
        lab.profiles().await["maas-infra"]["packs"]
            .as_object()
            .unwrap()
            .len(),
        4
    );
}

#[tokio::test]
async fn listed_profile_without_an_update_is_not_accepted() {
    let lab = running_cluster("lists_profiles_without_updates").await;
    assert_eq!(
        lab.palette
            .cluster("shop")
            .apply_profile_updates()
            .await
            .unwrap(),
        0
    );
    assert_eq!(
        lab.palette.gateway("maas-gateway").updates().await.unwrap(),
        []
    );
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test]
async fn edit_for_which_palette_replaces_no_node_needs_no_approval() {
    let mut lab = running_cluster("repaves_only_for_node_values").await;
    lab.fields["cluster_profile"]["packs"] =
        json!([{"name": "kubernetes", "patch": {"clientConfig": {"scope": "email"}}}]);
    assert!(!lab.apply().await.unwrap().changes[0].replaces_nodes());
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn deletion_names_the_repave_that_stalls_it() {
    let lab = running_cluster("repave_stalls_deletion").await;
    let versions = lab.testbed.palette().profile_versions();
    lab.attach(json!({"uid": versions[1].1, "replaceWithProfile": versions[0].1}))
        .await;
    assert_contains(
        lab.driver
            .clone()
            .timeout(HOUR)
            .delete("shop")
            .await
            .unwrap_err(),
        &["pending repave"],
    );
    lab.call("PATCH", "/repave/approve", Value::Null).await;
    assert_eq!(lab.driver.delete("shop").await.unwrap().leftovers, []);
}

#[tokio::test]
async fn masked_default_does_not_block_an_upgrade() {
    let mut lab = running_cluster("masks_defaults").await;
    for (version, tag) in [("1.0.0", "1.12.3"), ("1.1.0", "1.13.1")] {
        let uid = lab.publish(&format!("ingress@{version}"), nginx(tag)).await;
        let variables = json!({"variables": [{"name": "token", "isSensitive": true, "required": true, "defaultValue": "shared"}]});
        call(
            &lab.palette,
            "PUT",
            &format!("/v1/clusterprofiles/{uid}/variables"),
            variables,
        )
        .await;
        lab.fields["addon_profiles"] = json!([{"name": "ingress", "version": version}]);
        lab.apply().await.unwrap();
        assert!(
            lab.testbed
                .history()
                .requests()
                .iter()
                .all(|it| !it.body.contains(palette_client::MASK))
        );
        assert_eq!(
            lab.profiles().await["ingress"]["packs"]["nginx"]["tag"],
            tag
        );
    }
}

#[tokio::test]
async fn merged_or_dropped_annotations_cause_no_further_writes() {
    for annotations in ["merge", "drop"] {
        let mut lab = ProfilesFixture::start().await;
        lab.set_rules(json!({"annotations": annotations}));
        lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
        for (version, server) in [(1, "a.test"), (2, "b.test")] {
            lab.fields["addon_profiles"] = json!([{"name": "ingress", "variables": {"token": {"env": "TOKEN", "version": version}}}]);
            (lab.fields["ntp_servers"], lab.fields["tags"]) = (json!([server]), json!([server]));
            assert_contains(
                lab.plan().await,
                &[&format!("secret variable token version {version}")],
            );
            let apply = async {
                lab.driver
                    .apply(&lab.document(), &ApplyOptions::new().approve_repave(true))
                    .await
            };
            environment().during(apply).await.unwrap();
            lab.assert_up_to_date().await;
        }
        lab.fields["ntp_servers"] = json!(["c.test"]);
        lab.assert_refused("APPROVAL_NEEDED").await;
    }
}

#[tokio::test]
async fn gateway_gets_its_proxy_or_is_not_installed() {
    let (lab, folder) = (ProfilesFixture::start().await, tempfile::tempdir().unwrap());
    let url = "http://proxy.test:3128";
    let gateway = gateway_with(
        json!({"proxy": {"http_proxy": url, "https_proxy": url, "no_proxy": ["lab.test", "10.0.0.0/8"], "user": "me", "password": {"env": "TOKEN"}}}),
    );
    let install = || {
        environment().during(async {
            lab.driver
                .clone()
                .gateway_manifest(folder.path().join("manifest.yaml"))
                .apply(&gateway, &ApplyOptions::new())
                .await
        })
    };
    lab.set_rules(json!({"gateways_have_proxy_values": false}));
    let problems = ["cannot set `proxy`", "cannot read `proxy.password`"];
    assert_contains(lab.driver.check(&gateway).await, &problems);
    assert_contains(lab.driver.preview(&gateway).await.unwrap(), &problems);
    assert_contains(install().await.unwrap_err(), &problems[..1]);
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);

    lab.set_rules(json!({}));
    install().await.unwrap();
    assert_contains(
        lab.pack_values("north", "ubuntu-maas"),
        &["http://me:p%40ss%20word@proxy.test:3128"],
    );
    assert_eq!(lab.driver.preview(&gateway).await.unwrap().warnings, []);
}

#[tokio::test]
async fn new_cluster_waits_for_the_upgrade_of_its_gateway() {
    let lab = ProfilesFixture::start().await;
    lab.testbed
        .palette()
        .set_gateway_state(GatewayState::Upgrading);
    assert_contains(lab.plan().await, &["is being upgraded", "2 nodes to add"]);
    let mut run = lab.driver.apply(&lab.document(), &ApplyOptions::new());
    run_until(&lab.testbed, &mut run, HOUR, || {
        lab.testbed
            .history()
            .count("GET", &lab.testbed.palette_gateway_uid())
            > 3
    })
    .await;
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
    lab.testbed
        .palette()
        .set_gateway_state(GatewayState::Running);
    assert!(run.await.unwrap().is_new);
}
