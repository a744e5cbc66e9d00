//! Accepting the update of a profile keeps the overrides of clusters and gateways.

use lifecycle_driver::ApplyOptions;
use palette_client::{ClusterProfileTemplate, PackUpdatesOptions};
use serde_json::{Value, json};

use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, gateway_with};
use crate::support::request_history::write_summaries;

fn packs(values: &str) -> Value {
    json!([{"name": "nginx", "tag": "1.12.3", "values": values}])
}

/// Creates a cluster that overrides `replicas`, and returns the UID of its add-on profile.
async fn cluster_with_override() -> (ProfilesFixture, String) {
    let mut lab = ProfilesFixture::start().await;
    let uid = lab
        .publish("ingress@1.0.0", packs("replicas: 1\nimage: a\n"))
        .await;
    lab.fields["addon_profiles"] =
        json!([{"name": "ingress", "packs": [{"name": "nginx", "patch": {"replicas": 3}}]}]);
    lab.apply().await.unwrap();
    (lab, uid)
}

#[tokio::test]
async fn every_call_that_accepts_an_update_keeps_the_overrides() {
    let (lab, uid) = cluster_with_override().await;
    let cluster = lab.palette.cluster("shop");
    for call in ["all", "listed", "unnamed"] {
        lab.edit_in_place(&uid, packs(&format!("# new\nreplicas: 1\nimage: {call}\n")))
            .await;
        let updates = cluster.profile_updates().await.unwrap();
        let listed = PackUpdatesOptions::new()
            .profiles(updates.iter().map(ClusterProfileTemplate::to_update));
        match call {
            "all" => assert_eq!(cluster.apply_profile_updates().await.unwrap(), 1),
            "listed" => cluster.update_packs(&listed).await.unwrap(),
            _ => cluster
                .update_packs(&PackUpdatesOptions::new())
                .await
                .unwrap(),
        }
        assert_eq!(
            lab.pack_values("shop", "nginx"),
            format!("# new\nreplicas: 3\nimage: {call}\n")
        );
        lab.assert_up_to_date().await;
    }
}

#[tokio::test]
async fn override_that_cannot_be_kept_fails_before_any_write() {
    let (lab, uid) = cluster_with_override().await;
    for (values, reason) in [
        ("replicas: 2\nimage: a\n", "both change `replicas`"),
        ("replicas: 1\npassword: x\n", "masks a password"),
    ] {
        lab.edit_in_place(&uid, packs(values)).await;
        lab.testbed.history().clear();
        assert_contains(
            lab.palette
                .cluster("shop")
                .apply_profile_updates()
                .await
                .unwrap_err(),
            &[reason],
        );
        assert_eq!(write_summaries(&lab.testbed), [""; 0]);
    }
}

#[tokio::test]
async fn profile_that_another_tool_attached_gets_the_update_and_keeps_its_manifests() {
    let lab = ProfilesFixture::start().await;
    let version = |name: &str| json!([{"name": "nginx", "tag": "1.12.3", "values": format!("image: {name}\n"), "manifests": [{"name": "class", "content": name}]}]);
    let uid = lab.publish("ingress@1.0.0", version("old")).await;
    lab.apply().await.unwrap();
    let manifests =
        json!([{"name": "class", "content": "old"}, {"name": "routes", "content": "mine"}]);
    lab.attach(json!({"uid": uid, "packValues": [{"name": "nginx", "manifests": manifests}]}))
        .await;
    for name in ["new", "newer"] {
        lab.edit_in_place(&uid, version(name)).await;
        lab.palette
            .cluster("shop")
            .apply_profile_updates()
            .await
            .unwrap();
        let expected = json!({"tag": "1.12.3", "values": format!("image: {name}\n"), "manifests": {"class": name, "routes": "mine"}});
        assert_eq!(lab.profiles().await["ingress"]["packs"]["nginx"], expected);
    }
}

#[tokio::test]
async fn gateway_upgrade_keeps_its_ranges_and_its_proxy() {
    for annotations in ["replace", "drop"] {
        let (lab, folder) = (ProfilesFixture::start().await, tempfile::tempdir().unwrap());
        lab.set_rules(json!({"annotations": annotations, "removes_unnamed_packs": true}));
        let proxy = json!({"http_proxy": "http://proxy.test", "https_proxy": "http://proxy.test", "no_proxy": ["lab.test", "10.0.0.0/8"]});
        let gateway =
            gateway_with(json!({"network": {"pod_cidr": "10.201.0.0/16"}, "proxy": proxy}));
        lab.driver
            .clone()
            .gateway_manifest(folder.path().join("manifest.yaml"))
            .apply(&gateway, &ApplyOptions::new())
            .await
            .unwrap();
        lab.testbed.palette().offer_gateway_upgrade();
        assert_eq!(
            lab.palette.gateway("north").apply_updates().await.unwrap(),
            1
        );
        assert_contains(
            lab.pack_values("north", "kubernetes"),
            &["10.201.0.0/16", "VersionTLS13"],
        );
        assert_contains(
            lab.pack_values("north", "ubuntu-maas"),
            &["http://proxy.test"],
        );
        assert_contains(lab.pack_values("north", "cni-calico"), &["calico"]);
    }
}
