//! Runs many clusters concurrently with injected faults. Afterwards, Palette and MAAS must agree, with no leftovers.
//!
//! The test runs a few clusters by default. `PROVE=1` runs a hundred, so use a release build with it.
#![allow(clippy::expect_used)] // Clippy does not treat test helpers as test code.

use std::time::{Duration, Instant};

use reqwest::{Client, Method};
use serde_json::{Value, json};
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind, Testbed};

struct RetryingPaletteClient {
    testbed: Testbed,
    http: Client,
}

impl RetryingPaletteClient {
    /// Retries until a response is unaffected by faults, and returns its status and body.
    async fn send(&self, method: &Method, path: &str, body: Option<&Value>) -> (u16, Value) {
        loop {
            let mut request = self
                .http
                .request(
                    method.clone(),
                    format!("{}{path}", self.testbed.palette_url()),
                )
                .header("ApiKey", self.testbed.palette_api_key())
                .header("ProjectUid", self.testbed.palette_project_uid());
            if let Some(body) = body {
                request = request.json(body);
            }
            // An injected fault gives a plain-text response or no response.
            let Ok(answer) = request.send().await else {
                continue;
            };
            let status = answer.status().as_u16();
            match answer.bytes().await {
                Ok(text) if text.is_empty() => return (status, Value::Null),
                Ok(text) => {
                    if let Ok(body) = serde_json::from_slice(&text) {
                        return (status, body);
                    }
                }
                Err(_) => {}
            }
        }
    }

    /// Creates a cluster and returns its UID, even if the response to a successful attempt was lost.
    async fn create_cluster(&self, body: &Value) -> String {
        let (status, answer) = self
            .send(&Method::POST, "/v1/spectroclusters/maas", Some(body))
            .await;
        if status == 201 {
            return answer["uid"].as_str().expect("uid").to_owned();
        }
        assert_eq!(answer["code"], "ClusterNameAlreadyExists", "{answer}");
        let all = self
            .send(&Method::GET, "/v1/dashboard/spectroclusters/metadata", None)
            .await;
        let all = all.1["items"].as_array().expect("items").clone();
        let found = all.iter().find(|it| it["name"] == body["metadata"]["name"]);
        found.expect("cluster")["uid"]
            .as_str()
            .expect("uid")
            .to_owned()
    }

    async fn cluster_state(&self, uid: &str) -> String {
        let path = format!("/v1/spectroclusters/{uid}/status");
        let (_, status) = self.send(&Method::GET, &path, None).await;
        status["status"]["state"]
            .as_str()
            .expect("state")
            .to_owned()
    }

    /// Waits until all clusters reach a state, and asserts on each poll that Palette and MAAS agree.
    async fn wait_for_state(&self, uids: &[String], wanted: &str) {
        let started = Instant::now();
        for uid in uids {
            while self.cluster_state(uid).await != wanted {
                assert_eq!(self.testbed.palette().contradictions(), [""; 0]);
                assert!(
                    started.elapsed() < Duration::from_secs(1200),
                    "{uid} is not {wanted}"
                );
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        }
    }
}

/// The resource pools that the machines and clusters are spread across.
const RESOURCE_POOLS: [&str; 3] = ["default", "pool-a", "pool-b"];

fn pool_body(name: &str, size: usize, is_control_plane: bool, resource_pool: &str) -> Value {
    let label = if is_control_plane {
        "control-plane"
    } else {
        "worker"
    };
    json!({
        "poolConfig": {"name": name, "size": size, "isControlPlane": is_control_plane, "labels": [label]},
        "cloudConfig": {"resourcePool": resource_pool, "instanceType": {"minCPU": 1, "minMemInMB": 2048}},
    })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn concurrent_cluster_lifecycles_leak_no_resources() {
    let count = if std::env::var_os("PROVE").is_some() {
        100
    } else {
        6
    };
    let testbed = Testbed::builder()
        .seed(11)
        .speed(600.0)
        .healthy(true)
        .machines(count * 6 + 40)
        .start()
        .await
        .expect("testbed");
    let _installed = rustls::crypto::ring::default_provider().install_default();
    let http = Client::builder().no_proxy().build().expect("client");
    let console = RetryingPaletteClient { testbed, http };
    let account = json!({
        "metadata": {"name": "soak", "annotations": {"overlordUid": console.testbed.palette_gateway_uid()}},
        "spec": {"apiEndpoint": console.testbed.maas_url(), "apiKey": console.testbed.maas_api_key()},
    });
    let (_, account) = console
        .send(&Method::POST, "/v1/cloudaccounts/maas", Some(&account))
        .await;
    let account = account["uid"].as_str().expect("uid").to_owned();

    let faults = console.testbed.faults();
    let unavailable = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: None,
    };
    faults.inject(Fault::new("GET", "/v1/*", unavailable).probability(0.05));
    faults.inject(
        Fault::new("POST", "/v1/spectroclusters/maas", FaultKind::Refuse)
            .deed_done()
            .probability(0.1),
    );
    for (path, method, trouble, seconds) in [
        (
            "/v1/spectroclusters/maas",
            "POST",
            Trouble::FailedDeployments,
            1800,
        ),
        (
            "/v1/spectroclusters/*",
            "DELETE",
            Trouble::ExpiredCredentials,
            900,
        ),
        (
            "/v1/spectroclusters/*",
            "DELETE",
            Trouble::StuckDeletion,
            900,
        ),
        (
            "/v1/spectroclusters/*/status",
            "GET",
            Trouble::GatewayRestarting,
            300,
        ),
    ] {
        let seconds = Some(seconds);
        let fault = Fault::new(method, path, FaultKind::Trouble { trouble, seconds });
        let probability = if method == "GET" { 0.001 } else { 0.1 };
        faults.inject(fault.probability(probability));
    }

    let versions = console.testbed.palette().profile_versions();
    let mut clusters = Vec::new();
    for number in 0..count {
        let size = if number % 10 == 0 { 3 } else { 1 };
        let from = RESOURCE_POOLS[number % RESOURCE_POOLS.len()];
        let body = json!({
            "metadata": {"name": format!("soak-{number}")},
            "spec": {
                "cloudAccountUid": account, "cloudConfig": {"domain": "maas"}, "profiles": [{"uid": versions[0].1}],
                "machinepoolconfig": [pool_body("control-plane", size, true, from), pool_body("workers", 1 + number % 2, false, from)],
            },
        });
        clusters.push(console.create_cluster(&body).await);
    }
    // Abort a fifth of the clusters during provisioning.
    let (aborted, kept) = clusters.split_at(count / 5);
    tokio::time::sleep(Duration::from_millis(200)).await;
    for uid in aborted {
        console
            .send(&Method::DELETE, &format!("/v1/spectroclusters/{uid}"), None)
            .await;
    }
    console.wait_for_state(kept, "Running").await;
    // Upgrade Kubernetes on every second cluster, which replaces its nodes.
    let change = json!({"profiles": [{"uid": versions[1].1, "replaceWithProfile": versions[0].1}]});
    for uid in kept.iter().step_by(2) {
        let path = format!("/v1/spectroclusters/{uid}");
        let (status, answer) = console
            .send(&Method::PATCH, &format!("{path}/profiles"), Some(&change))
            .await;
        assert_eq!(status, 204, "{answer}");
        console
            .send(&Method::PATCH, &format!("{path}/repave/approve"), None)
            .await;
    }
    console
        .testbed
        .clock()
        .sleep(Duration::from_secs(1800))
        .await;
    for uid in kept {
        console
            .send(&Method::DELETE, &format!("/v1/spectroclusters/{uid}"), None)
            .await;
    }
    console.wait_for_state(&clusters, "Deleted").await;
    faults.clear();
    console
        .send(
            &Method::DELETE,
            &format!("/v1/cloudaccounts/maas/{account}"),
            None,
        )
        .await;
    assert_eq!(console.testbed.palette().contradictions(), [""; 0]);
    assert_eq!(console.testbed.leftovers(), []);
}
