//! What public sources say of a real Palette, under both values of the simulator's rules.

use lifecycle_core::Pct;
use lifecycle_driver::ApplyOptions;
use palette_client::NodePoolUpdate;
use serde_json::json;

use crate::support::palette_fixture::driver_with_keys;
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};
use crate::support::simulated_time::testbed_builder;

fn driver_with_palette_role(testbed: &testbed::Testbed, role: &str) -> lifecycle_driver::Driver {
    let user = testbed
        .palette_users()
        .into_iter()
        .find(|user| user.role == role);
    driver_with_keys(testbed, testbed.maas_api_key(), &user.unwrap().api_key)
}

async fn start(is_strict: bool) -> ProfilesFixture {
    let mut lab =
        ProfilesFixture::start_with(testbed_builder().machines(120).strict(is_strict)).await;
    for pool in ["/control_plane", "/workers/0"] {
        lab.fields.pointer_mut(pool).unwrap()["machines"]["availability_zones"] =
            json!(["default"]);
    }
    lab
}

#[tokio::test]
async fn plans_count_the_nodes_of_an_autoscaled_pool() {
    for is_strict in [false, true] {
        let mut lab = start(is_strict).await;
        lab.fields["workers"][0]["min_size"] = 1.into();
        lab.fields["workers"][0]["max_size"] = 6.into();
        lab.apply().await.unwrap();
        let cluster = lab.palette.cluster("shop");
        cluster
            .update_node_pool("workers", &NodePoolUpdate::new().size(4))
            .await
            .unwrap();
        lab.testbed
            .clock()
            .advance(std::time::Duration::from_secs(3600))
            .await;
        let nodes = lab.driver.nodes("shop").await.unwrap();
        assert_eq!(nodes.len(), 5);

        lab.fields["workers"][0]["labels"] = json!({"team": "shop"});
        lab.fields["workers"][0]["remove_first"] = json!([nodes.last().unwrap().name]);
        let limited = lab.driver.clone().max_lost(Pct::Count(0));
        limited
            .apply(&lab.document(), &ApplyOptions::new())
            .await
            .unwrap();
        assert_eq!(lab.driver.nodes("shop").await.unwrap(), nodes);

        lab.fields["cluster_profile"]["version"] = "1.1.0".into();
        assert_contains(
            lab.plan().await,
            &["0 nodes to add, 5 to replace, 0 to remove"],
        );
        let approved = ApplyOptions::new().approve_repave(true);
        let upgraded = lab.driver.apply(&lab.document(), &approved).await.unwrap();
        assert_eq!(upgraded.look.nodes.len(), 5);

        lab.fields["workers"][0]["max_size"] = 3.into();
        assert_contains(lab.plan().await, &["0 to replace, 1 to remove"]);
        assert_eq!(lab.apply().await.unwrap().look.nodes.len(), 4);
    }
}

#[tokio::test]
async fn check_warns_of_each_limit_and_palettes_validation_decides() {
    let often = json!({"machine_management": {"schedule": "*/10 * * * *"}});
    for (pointer, key, value, expected) in [
        ("", "name", json!("ab"), "3 to 33"),
        ("", "name", json!("a".repeat(34)), "3 to 33"),
        ("/workers/0", "size", json!(0), "size 0"),
        ("", "features", often, "once an hour"),
    ] {
        for is_strict in [false, true] {
            let mut lab = start(is_strict).await;
            lab.fields["control_plane"]["allow_workloads"] = true.into();
            lab.fields.pointer_mut(pointer).unwrap()[key] = value.clone();
            let checked = lab.driver.check(&lab.document()).await;
            assert_contains(&checked, &["Palette may reject", expected]);
            assert!(checked.ok || is_strict, "{checked}");
            assert_eq!(lab.apply().await.is_err(), is_strict, "{checked}");
        }
    }
}

#[tokio::test]
async fn rejected_size_0_deletes_no_node() {
    let mut lab = start(true).await;
    lab.fields["control_plane"]["allow_workloads"] = true.into();
    let nodes = lab.apply().await.unwrap().look.nodes;
    let worker = nodes.iter().find(|node| node.pool == "workers").unwrap();
    lab.fields["workers"][0]["size"] = 0.into();
    lab.fields["workers"][0]["remove_first"] = json!([worker.name]);

    assert_contains(lab.plan().await, &["may reject size 0"]);
    assert_contains(lab.apply().await.unwrap_err(), &["must be positive"]);
    assert_eq!(lab.driver.nodes("shop").await.unwrap(), nodes);
}

#[tokio::test]
async fn denied_admin_kubeconfig_names_its_permission_and_the_alternative() {
    let lab = start(true).await;
    lab.apply().await.unwrap();
    driver_with_palette_role(&lab.testbed, "Project Admin")
        .kubeconfig("shop")
        .await
        .unwrap();
    for role in ["Project Editor", "Project Viewer"] {
        let error = driver_with_palette_role(&lab.testbed, role)
            .kubeconfig("shop")
            .await
            .unwrap_err();
        assert_contains(
            error,
            &["cluster.adminKubeconfigDownload", "OIDC kubeconfig"],
        );
    }
}

#[tokio::test]
async fn plan_warns_once_a_skipping_pool_can_be_too_far_behind() {
    let mut lab = start(true).await;
    lab.fields["workers"][0]["skip_update"] = true.into();
    lab.apply().await.unwrap();

    for upgrades in 0..=3 {
        lab.fields["cluster_profile"]["version"] = "1.1.0".into();
        assert_eq!(
            lab.plan().await.contains("minor versions behind"),
            upgrades == 3,
            "{upgrades}"
        );
        lab.fields["cluster_profile"]["version"] = "1.0.0".into();
        lab.fields["ntp_servers"] = json!([format!("ntp{upgrades}.lab.test")]);
        lab.driver
            .apply(&lab.document(), &ApplyOptions::new().approve_repave(true))
            .await
            .unwrap();
    }
}

#[tokio::test]
async fn label_that_palette_repaves_for_leaves_no_unreported_work() {
    let mut lab = start(false).await;
    lab.set_rules(json!({"repaves_for_node_labels": true}));
    let before = lab.apply().await.unwrap().look.nodes;
    lab.fields["workers"][0]["labels"] = json!({"team": "shop"});
    lab.apply().await.unwrap();

    let after = lab.apply().await.unwrap().look.nodes;
    let kept = after
        .iter()
        .filter(|node| before.iter().any(|old| old.uid == node.uid));
    assert_eq!((after.len(), kept.count()), (2, 1));
}
