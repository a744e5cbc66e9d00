//! The saved plans for the upgrade of a gateway, and of a cluster with an autoscaled pool.

use lifecycle_driver::{ApplyOptions, ObservedNode, PLAN_CHANGED, SavedPlan, document};

use super::fixture::{edit_plan, read_field, read_plan};
use crate::support::profiles_fixture::ProfilesFixture;

/// Gives the plan the UIDs of this simulator. Each pool had one node.
fn for_nodes(plan: SavedPlan, uid: &str, nodes: &[ObservedNode]) -> SavedPlan {
    edit_plan(plan, |plan| {
        plan.uid = Some(uid.to_owned());
        for lost in &mut plan.lost {
            let node = nodes
                .iter()
                .find(|node| Some(&node.pool) == lost.pool.as_ref())
                .unwrap();
            lost.name.clone_from(&node.name);
            lost.uid.clone_from(&node.uid);
        }
    })
}

#[tokio::test]
async fn stored_plan_upgrades_only_the_gateway_node_that_it_names() {
    const NAME: &str = "a4b558b9/saved-plan-gateway-upgrade";
    let lab = ProfilesFixture::start().await;
    let folder = tempfile::tempdir().unwrap();
    let driver = lab
        .driver
        .clone()
        .gateway_manifest(folder.path().join("manifest.yaml"));
    let (gateway, _) = document::read_gateway(&read_field::<String>(NAME, "/document")).unwrap();
    let options = ApplyOptions::new();
    let uid = driver.apply(&gateway, &options).await.unwrap().uid;
    let before = driver.gateway_status("north").await.unwrap().nodes;
    lab.testbed.palette().offer_gateway_upgrade();

    let plan = for_nodes(read_plan(NAME, &lab.testbed), &uid, &before);
    let other = edit_plan(plan.clone(), |plan| plan.lost[0].uid.push('0'));
    let refused = driver
        .clone()
        .plan(&other)
        .upgrade_gateway("north", &options)
        .await;
    assert_eq!(refused.unwrap_err().code(), PLAN_CHANGED);

    let upgraded = driver
        .plan(&plan)
        .upgrade_gateway("north", &options)
        .await
        .unwrap();
    assert_ne!(upgraded.look.nodes[0].uid, before[0].uid);
}

#[tokio::test]
async fn stored_plan_covers_a_node_that_the_autoscaler_has_added() {
    const NAME: &str = "a4b558b9/saved-plan-autoscaled-pool";
    let mut lab = ProfilesFixture::start().await;
    lab.fields = read_field(NAME, "/applied_document");
    let created = lab.apply().await.unwrap();
    let plan = for_nodes(
        read_plan(NAME, &lab.testbed),
        &created.uid,
        &created.look.nodes,
    );

    let cluster = lab.palette.cluster(&created.uid).get().await.unwrap();
    let pool = lab
        .palette
        .node_pool(cluster.cloud_config_uid().unwrap(), "workers");
    let mut grown = pool.get().await.unwrap();
    grown.size = 2;
    pool.update(&grown.to_options()).await.unwrap();
    lab.testbed
        .clock()
        .advance(crate::support::pools_fixture::HOUR)
        .await;

    lab.fields = read_field(NAME, "/document");
    lab.driver = lab.driver.clone().plan(&plan);
    let upgraded = lab.apply().await.unwrap().look;
    assert_eq!(upgraded.pool("workers").count(), 2);
    assert_eq!(upgraded.kubernetes_version.as_deref(), Some("1.33.4"));
}
