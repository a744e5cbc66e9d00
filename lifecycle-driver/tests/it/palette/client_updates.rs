//! The Palette client's calls on a cluster that `apply` has created.

use palette_client::{
    Client, ErrorKind, MaasConfigOptions, NodePoolOptions, OsPatchPolicy, ProfileOptions,
    ProfilesOptions, ScanPolicy, Variable, WaitOptions,
};
use serde_json::{Value, json};

use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, nginx, publish_profile};
use crate::support::request_history::write_requests;

async fn described(lab: &ProfilesFixture) -> Value {
    json!(lab.driver.describe("shop").await.unwrap())
}

async fn with_ingress(variables: Value) -> ProfilesFixture {
    let mut lab = ProfilesFixture::start().await;
    lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    lab.publish("ingress@1.1.0", nginx("1.13.1")).await;
    lab.apply().await.unwrap();
    let packs = json!([{"name": "nginx", "values": "replicas: 3\n"}]);
    lab.fields["addon_profiles"] =
        json!([{"name": "ingress", "version": "1.0.0", "packs": packs, "variables": variables}]);
    lab.apply().await.unwrap();
    lab
}

#[tokio::test]
async fn updates_keep_omitted_settings_and_clear_empty_ones() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["ntp_servers"] = json!(["ntp.lab.test"]);
    lab.fields["workers"][0]["taints"] = json!([{"key": "db", "effect": "NoSchedule"}]);
    lab.fields["features"] = json!({"machine_management": {"schedule": "0 2 * * 0"}, "scan_policy": {"kube_bench": {"schedule": "0 1 * * *"}}});
    lab.apply().await.unwrap();

    let cluster = lab.palette.cluster("shop");
    let pool = lab.palette.node_pool("shop", "workers");
    let config = lab.palette.cloud_config("shop");
    cluster
        .set_os_patch_policy(&OsPatchPolicy::new().on_boot(true))
        .await
        .unwrap();
    cluster
        .set_scan_policy(&ScanPolicy::new().kube_hunter("0 4 * * *"))
        .await
        .unwrap();
    pool.update(&NodePoolOptions::new().size(2)).await.unwrap();
    config
        .update(&MaasConfigOptions::new().domain("lab.test"))
        .await
        .unwrap();
    assert_contains(
        described(&lab).await,
        &[
            "0 2 * * 0",
            "0 1 * * *",
            "0 4 * * *",
            "NoSchedule",
            "ntp.lab.test",
        ],
    );

    cluster
        .set_os_patch_policy(&OsPatchPolicy::new().on_boot(false))
        .await
        .unwrap();
    let stored = cluster.get().await.unwrap().spec.cluster_config;
    let patching = stored.os_patch_config().unwrap();
    assert_eq!(
        (patching.on_boot, &*patching.schedule),
        (false, "0 2 * * 0")
    );

    pool.update(&NodePoolOptions::new().taints(Vec::<palette_client::TaintOptions>::new()))
        .await
        .unwrap();
    let stored = pool.get().await.unwrap();
    assert_eq!((stored.size, stored.taints.len()), (2, 0));
}

#[tokio::test]
async fn another_version_upgrades_a_profile_with_its_variables_and_overrides() {
    let lab = with_ingress(json!({"region": "east"})).await;
    let upgrade = ProfilesOptions::new(ProfileOptions::new("ingress@1.1.0"));
    lab.palette
        .cluster("shop")
        .update_profiles(&upgrade)
        .await
        .unwrap();

    let state = &lab.profiles().await["ingress"];
    let pack = &state["packs"]["nginx"];
    assert_eq!(
        json!([pack["tag"], pack["values"], state["variables"]["region"]]),
        json!(["1.13.1", "replicas: 3\n", "east"])
    );
}

#[tokio::test]
async fn namesake_of_another_scope_is_attached_beside_a_profile() {
    let lab = with_ingress(json!({})).await;
    let packs =
        json!([{"name": "site", "type": "manifest", "values": "banner: '******** Hi ********'\n"}]);
    let namesake = publish_profile(&lab.palette.tenant(), "ingress@2.0.0", packs).await;
    let cluster = lab.palette.cluster("shop");
    let request = ProfilesOptions::new(ProfileOptions::new(&namesake));
    cluster.update_profiles(&request).await.unwrap();

    let stored = cluster.get().await.unwrap();
    let attached = stored.profiles().iter().filter(|it| it.name == "ingress");
    let versions = Vec::from_iter(attached.map(|it| &it.profile_version));
    assert_eq!(versions, ["1.0.0", "2.0.0"]);
}

#[tokio::test]
async fn upgrade_that_would_lose_a_masked_variable_fails_first() {
    let lab = with_ingress(json!({"token": "a long token"})).await;
    let cluster = lab.palette.cluster("shop");
    let profile = ProfileOptions::new("ingress@1.1.0");
    lab.testbed.history().clear();
    let error = cluster
        .update_profiles(&ProfilesOptions::new(profile.clone()))
        .await
        .unwrap_err();
    assert_contains(error, &["pass \"token\""]);
    assert_eq!(write_requests(&lab.testbed).len(), 0);

    let profile = profile.variables([Variable::new().name("token").value("a long token")]);
    cluster
        .update_profiles(&ProfilesOptions::new(profile))
        .await
        .unwrap();
}

#[tokio::test]
async fn healthy_cluster_has_all_of_its_nodes() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let cluster = lab.palette.cluster("shop");
    cluster.scale_node_pool("workers", 3).await.unwrap();
    cluster
        .wait_running_and_healthy(&WaitOptions::new())
        .await
        .unwrap();

    let nodes = lab.driver.nodes("shop").await.unwrap();
    assert_eq!(nodes.iter().filter(|node| node.ready).count(), 4);
}

#[tokio::test]
async fn client_without_a_project_reaches_the_cluster_in_the_only_project() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let client = Client::builder(lab.testbed.palette_url()).api_key(lab.testbed.palette_api_key());
    let client = client.no_rate_limits().build().unwrap();

    client
        .cluster("shop")
        .set_description("found")
        .await
        .unwrap();
    assert_eq!(
        client
            .node_pool("shop", "workers")
            .get()
            .await
            .unwrap()
            .size,
        1
    );
    let error = client.tenant().cluster("shop").get().await.unwrap_err();
    assert!(
        matches!(
            error.kind(),
            ErrorKind::NotFound | ErrorKind::Scope | ErrorKind::Forbidden
        ),
        "{error}"
    );
}
