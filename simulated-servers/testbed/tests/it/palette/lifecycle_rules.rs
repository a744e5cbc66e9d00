//! Palette's rules for node pools, cluster profiles, cloud accounts and gateways.

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use testbed::palette::Rules;

use super::console::{PaletteClient, pool_body};

const CLOCK_SPEED: f64 = 1500.0;
const CLUSTERS: &str = "/v1/spectroclusters/maas";

async fn create(console: &PaletteClient, path: &str, body: Value) -> String {
    let created = console.send_ok(Method::POST, path, Some(body)).await;
    created["uid"].as_str().expect("uid").to_owned()
}

async fn assert_rejected(
    console: &PaletteClient,
    method: Method,
    path: &str,
    body: Value,
    reason: &str,
) {
    let (_, _, message) = console.send_expecting_error(method, path, Some(body)).await;
    assert!(message.contains(reason), "{reason}: {message}");
}

async fn advance_minutes(console: &PaletteClient, minutes: u64) {
    for _ in 0..minutes {
        console
            .testbed
            .clock()
            .advance(Duration::from_secs(60))
            .await;
    }
}

#[tokio::test]
async fn invalid_pool_settings_are_rejected() {
    let console = PaletteClient::start(1.0).await;
    let account = console.create_account().await;
    let scale_in = json!({"type": "RollingUpdateScaleIn"});
    let incomplete = json!({"type": "OverrideScaling", "maxSurge": "1"});
    let zero = json!({"type": "OverrideScaling", "maxSurge": "0", "maxUnavailable": "0"});
    let (control_plane, workers) = (0_usize, 1_usize);

    for (pool, field, value, reason) in [
        (control_plane, "updateStrategy", scale_in, "at least 3"),
        (
            control_plane,
            "nodeRepaveInterval",
            json!(60),
            "worker pools only",
        ),
        (control_plane, "labels", json!(["worker"]), "must contain"),
        (workers, "labels", json!(["control-plane"]), "must contain"),
        (workers, "updateStrategy", incomplete, "maxUnavailable"),
        (workers, "updateStrategy", zero, "cannot both be 0"),
        (workers, "maxSize", json!(1), "must be between"),
    ] {
        let mut body = console.cluster_body("demo", &account, 1, 2);
        let config = &mut body["spec"]["machinepoolconfig"][pool]["poolConfig"];
        config["minSize"] = json!(1);
        config[field] = value;
        assert_rejected(&console, Method::POST, CLUSTERS, body, reason).await;
    }

    let mut body = console.cluster_body("demo", &account, 1, 2);
    body["spec"]["machinepoolconfig"][workers]["cloudConfig"] =
        json!({"instanceType": {"minCPU": 1}});
    assert_rejected(&console, Method::POST, CLUSTERS, body, "resourcePool").await;
}

#[tokio::test]
async fn cost_estimate_lists_the_requested_pools() {
    let console = PaletteClient::start(1.0).await;
    let body = json!({"machinepoolconfig": [pool_body("workers", 2, false)]});
    let path = format!("{CLUSTERS}/rate");
    let rate = console.send_ok(Method::POST, &path, Some(body)).await;
    assert_eq!(rate["machinePools"][0]["nodesCount"], 2);
}

#[tokio::test]
async fn provisioning_starts_with_one_control_plane_node() {
    let console = PaletteClient::start(1.0).await;
    console.testbed.clock().pause();
    let account = console.create_account().await;
    let body = console.cluster_body("demo", &account, 3, 2);
    let uid = create(&console, CLUSTERS, body).await;
    let config = console.config_uid(&uid).await;

    let mut control_plane = Vec::new();
    for _ in 0..30 {
        advance_minutes(&console, 1).await;
        control_plane = console.list_pool_machines(&config, "control-plane").await;
        if !control_plane.is_empty() {
            break;
        }
    }
    let workers = console.list_pool_machines(&config, "workers").await;
    assert_eq!((control_plane.len(), workers.len()), (1, 0));
}

#[tokio::test]
async fn repave_expands_first_by_default_and_waits_for_the_repave_interval() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let uid = console.create_healthy_cluster("demo", 1, 1).await;
    let config = console.config_uid(&uid).await;
    console.testbed.clock().pause();
    // The old worker counts as available only once it has also been Ready for the interval.
    advance_minutes(&console, 120).await;
    let old = console.list_pool_machines(&config, "workers").await;

    let mut pool = pool_body("workers", 1, false);
    pool["poolConfig"]["updateStrategy"] = json!({});
    pool["poolConfig"]["nodeRepaveInterval"] = json!(7200);
    pool["cloudConfig"]["instanceType"]["minCPU"] = json!(2);
    let path = format!("/v1/cloudconfigs/maas/{config}/machinePools/workers");
    console.send_ok(Method::PUT, &path, Some(pool)).await;

    advance_minutes(&console, 110).await;
    let workers = console.list_pool_machines(&config, "workers").await;
    let states = workers.iter().map(|it| &it["status"]["instanceState"]);
    assert_eq!(states.collect::<Vec<_>>(), ["Running"; 2]);

    advance_minutes(&console, 120).await;
    let workers = console.list_pool_machines(&config, "workers").await;
    assert_eq!(workers.len(), 1);
    assert_ne!(workers[0]["metadata"]["uid"], old[0]["metadata"]["uid"]);
}

#[tokio::test]
async fn dns_domain_cannot_change() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let uid = console.create_healthy_cluster("demo", 1, 0).await;
    let config = console.config_uid(&uid).await;
    let path = format!("/v1/cloudconfigs/maas/{config}/clusterConfig");
    let body = json!({"clusterConfig": {"domain": "lab.test"}});
    assert_rejected(&console, Method::PUT, &path, body, "cannot be changed").await;
}

#[tokio::test]
async fn control_plane_is_tainted_unless_it_runs_workloads() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let uid = console.create_healthy_cluster("demo", 1, 0).await;
    let config = console.config_uid(&uid).await;
    let path = format!("/v1/spectroclusters/{uid}/assets/adminKubeconfig");
    let kubeconfig = console.get(&path).await;
    let field = |name: &str| {
        let words = kubeconfig.as_str().expect("YAML").split_whitespace();
        let value = words.skip_while(|word| *word != name).nth(1);
        value.expect("field").to_owned()
    };
    let http = reqwest::Client::builder()
        .no_proxy()
        .build()
        .expect("client");

    let path = format!("/v1/cloudconfigs/maas/{config}/machinePools/control-plane");
    for runs_workloads in [false, true] {
        let mut pool = pool_body("control-plane", 1, true);
        pool["poolConfig"]["useControlPlaneAsWorker"] = json!(runs_workloads);
        console.send_ok(Method::PUT, &path, Some(pool)).await;

        let request = http.get(format!("{}/api/v1/nodes", field("server:")));
        let response = request.bearer_auth(field("token:")).send().await;
        let nodes: Value = response.expect("response").json().await.expect("JSON");
        let is_tainted = nodes["items"][0]["spec"]["taints"][0]["effect"] == "NoSchedule";
        assert_eq!(is_tainted, !runs_workloads, "{nodes}");
    }
}

#[tokio::test]
async fn patch_adds_a_second_profile_version_and_put_drops_omitted_profiles() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let uid = console.create_healthy_cluster("demo", 1, 0).await;
    let path = format!("/v1/spectroclusters/{uid}/profiles");
    for (version, pack, tag, status) in [
        ("1.0.0", "nginx", "1.13.1", 204),
        ("2.0.0", "prometheus-operator", "75.9.0", 204),
        // A cluster can have each pack only once.
        ("3.0.0", "nginx", "1.12.3", 500),
    ] {
        let template = json!({"type": "add-on", "packs": [{"name": pack, "tag": tag}]});
        let body = json!({"metadata": {"name": "web"}, "spec": {"version": version, "template": template}});
        let profile = create(&console, "/v1/clusterprofiles", body).await;
        let publish = format!("/v1/clusterprofiles/{profile}/publish");
        console.send_ok(Method::PATCH, &publish, None).await;
        let body = json!({"profiles": [{"uid": profile}]});
        assert_eq!(
            console.send(Method::PATCH, &path, Some(body)).await.0,
            status
        );
    }
    let attached = console.get(&path).await;
    assert_eq!(attached["profiles"].as_array().map(Vec::len), Some(3));

    let body = json!({"profiles": [{"uid": console.profile_version_uid("1.0.0")}]});
    console.send_ok(Method::PUT, &path, Some(body)).await;
    let attached = console.get(&path).await;
    assert_eq!(attached["profiles"].as_array().map(Vec::len), Some(1));
}

#[tokio::test]
async fn credentials_are_validated_without_a_gateway() {
    let console = PaletteClient::start(1.0).await;
    let path = "/v1/clouds/maas/account/validate";
    let valid = console.account_body(console.testbed.maas_api_key())["spec"].clone();
    console.send_ok(Method::POST, path, Some(valid)).await;
    let invalid = console.account_body("a:b:c")["spec"].clone();
    assert_rejected(&console, Method::POST, path, invalid, "does not accept").await;
}

#[tokio::test]
async fn gateway_cannot_shrink_if_the_rules_forbid_it() {
    let mut console = PaletteClient::start(1.0).await;
    console.project = None;
    let mut rules = Rules::default();
    rules.gateways_shrink = false;
    console.testbed.palette().set_rules(rules);

    let uid = console.testbed.palette_gateway_uid();
    let path = format!("/v1/overlords/maas/{uid}/cloudconfig");
    let mut body = json!({
        "size": 3, "clusterConfig": {"domain": "maas"},
        "machineConfig": {"azs": ["default"], "resourcePool": "default", "instanceType": {"minCPU": 4, "minMemInMB": 8192}},
    });
    console
        .send_ok(Method::PUT, &path, Some(body.clone()))
        .await;
    body["size"] = json!(1);
    assert_rejected(&console, Method::PUT, &path, body, "cannot be scaled down").await;
}
