//! Request sequences of the vendor's Go and TypeScript SDKs.

use super::console::PaletteClient;
use reqwest::Method;
use serde_json::{Value, json};

const CLOCK_SPEED: f64 = 1500.0;

fn expect_string(value: &Value) -> String {
    value.as_str().expect("text").to_owned()
}

/// The filter that both SDKs use to find a cluster by name. Go omits `false` values.
fn cluster_name_filter(name: &str) -> Value {
    json!({"filter": {"conjunction": "and", "filterGroups": [
        {"conjunction": "and", "filters": [
            {"condition": {"string": {"match": {"conjunction": "or", "values": ["nested"]}, "negation": true, "operator": "eq"}}, "property": "environment", "type": "string"},
            {"condition": {"bool": {}}, "property": "isDeleted", "type": "bool"},
        ]},
        {"conjunction": "and", "filters": [
            {"condition": {"string": {"match": {"conjunction": "or", "values": [name]}, "operator": "eq"}}, "property": "clusterName", "type": "string"},
        ]},
    ]}, "sort": null})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn go_sdk_logs_in_then_finds_updates_and_deletes_a_cluster() {
    let mut console = PaletteClient::start(CLOCK_SPEED).await;
    let users = console.testbed.describe()["palette"]["users"].clone();
    console.api_key = None;
    let project = console.project.take();
    let login = json!({"emailId": users[0]["email"], "password": users[0]["password"]});
    let token = console
        .send_ok(Method::POST, "/v1/auth/authenticate", Some(login))
        .await;
    assert_eq!(token["isMfa"], false);
    console.token = Some(expect_string(&token["Authorization"]));
    console.get("/v1/dashboard/projects/metadata").await;
    console.get("/v1/users").await;
    console.project = project;

    let cluster = console.create_healthy_cluster("c1", 1, 2).await;
    let found = console
        .send_ok(
            Method::POST,
            "/v1/dashboard/spectroclusters/search",
            Some(cluster_name_filter("c1")),
        )
        .await;
    assert_eq!(found["items"].as_array().map(Vec::len), Some(1));
    assert_eq!(found["items"][0]["metadata"]["uid"], cluster.as_str());
    assert_eq!(found["listmeta"]["continue"], "");
    let config = console.config_uid(&cluster).await;
    for machine in console.list_pool_machines(&config, "workers").await {
        assert!(machine["status"]["maintenanceStatus"].is_object());
    }
    // The SDK requests events without a project.
    let project = console.project.take();
    console
        .get(&format!("/v1/events/components/spectrocluster/{cluster}"))
        .await;
    console
        .get(&format!("/v1/notifications/spectrocluster/{cluster}"))
        .await;
    console.project = project;
    let path = format!("/v1/spectroclusters/{cluster}");
    console.get(&path).await;
    console.testbed.clock().pause();
    console.send_ok(Method::DELETE, &path, None).await;
    let (status, _, message) = console
        .send_expecting_error(Method::DELETE, &format!("{path}?forceDelete=true"), None)
        .await;
    assert_eq!(status, 500);
    assert!(message.contains("15 minutes"), "{message}");
    console.testbed.clock().resume();
    console
        .wait_until("Deleted", async |console| {
            console.cluster_state(&cluster).await == "Deleted"
        })
        .await;
    let found = console
        .send_ok(
            Method::POST,
            "/v1/dashboard/spectroclusters/search",
            Some(cluster_name_filter("c1")),
        )
        .await;
    assert_eq!(found["items"], json!([]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn typescript_sdk_validates_a_cluster_before_creating_it() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let account = console.create_account().await;
    let good = console.cluster_body("c1", &account, 1, 1);
    let validate = "/v1/spectroclusters/maas/validate";
    let answer = console
        .send_ok(Method::POST, validate, Some(good.clone()))
        .await;
    assert_eq!(answer["machinePools"]["results"], json!([]));

    // `validate` detects everything that `create` rejects, either in its results or with an error status.
    let pools = good["spec"]["machinepoolconfig"].clone();
    let pack = json!({"uid": console.profile_version_uid("1.0.0"), "packValues": [{"name": "nothing", "values": "a: 1"}]});
    let invalid_edits = [
        ("/spec/machinepoolconfig", json!([pools[1]])),
        ("/spec/profiles", json!([])),
        ("/spec/profiles/0", pack),
        ("/metadata/name", json!("BAD NAME")),
        ("/spec/machinepoolconfig/0/poolConfig/size", json!(2)),
        (
            "/spec/machinepoolconfig/1/cloudConfig/instanceType/minCPU",
            json!(0),
        ),
        ("/spec/cloudAccountUid", json!("nothing")),
        ("/spec/cloudConfig/domain", json!("")),
        (
            "/spec/policies",
            json!({"backupPolicy": {"backupLocationUid": "nowhere"}}),
        ),
    ];
    for (what, mutations) in invalid_edits {
        let mut body = good.clone();
        *body.pointer_mut(what).expect("field") = mutations;
        let (status, answer) = console
            .send(Method::POST, validate, Some(body.clone()))
            .await;
        let said = answer.to_string();
        assert!(
            status >= 400 || said.contains("\"code\""),
            "{what} was not found: {said}"
        );
        console
            .send_expecting_error(Method::POST, "/v1/spectroclusters/maas", Some(body))
            .await;
    }
    let uid = console
        .send_ok(Method::POST, "/v1/spectroclusters/maas", Some(good))
        .await;
    console
        .wait_until_healthy(&expect_string(&uid["uid"]))
        .await;
}
