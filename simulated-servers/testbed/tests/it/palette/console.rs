//! A plain HTTP client for the simulated Palette. It validates every response against the published specification.

use std::time::{Duration, Instant};

use reqwest::Method;
use serde_json::{Value, json};
use testbed::Testbed;
use testbed::palette::Palette;

/// A testbed and a client for its Palette.
pub(crate) struct PaletteClient {
    pub(crate) testbed: Testbed,
    http: reqwest::Client,
    pub(crate) api_key: Option<String>,
    /// A session token, sent instead of an API key.
    pub(crate) token: Option<String>,
    pub(crate) project: Option<String>,
}

impl PaletteClient {
    pub(crate) async fn start(speed: f64) -> Self {
        let testbed = Testbed::builder()
            .speed(speed)
            .seed(7)
            .start()
            .await
            .expect("testbed");
        Self::for_testbed(testbed)
    }

    pub(crate) fn for_testbed(testbed: Testbed) -> Self {
        // Fails harmlessly if another test in this process has already installed the provider.
        let _installed = rustls::crypto::ring::default_provider().install_default();
        let http = reqwest::Client::builder()
            .no_proxy()
            .build()
            .expect("client");
        let (api_key, project) = (
            Some(testbed.palette_api_key()),
            Some(testbed.palette_project_uid()),
        );
        Self {
            testbed,
            http,
            api_key,
            token: None,
            project,
        }
    }

    /// Sends a request, and asserts that the response matches the specification.
    pub(crate) async fn send(
        &self,
        method: Method,
        path: &str,
        body: Option<Value>,
    ) -> (u16, Value) {
        let mut request = self.http.request(
            method.clone(),
            format!("{}{path}", self.testbed.palette_url()),
        );
        if let Some(key) = &self.api_key {
            request = request.header("ApiKey", key);
        }
        if let Some(token) = &self.token {
            request = request.header("Authorization", token);
        }
        if let Some(project) = &self.project {
            request = request.header("ProjectUid", project);
        }
        if let Some(body) = body {
            request = request
                .header("content-type", "application/json")
                .body(body.to_string());
        }
        let response = request.send().await.expect("answer");
        let contradictions = self.testbed.palette().contradictions();
        assert_eq!(contradictions, [""; 0], "after {method} {path}");
        let status = response.status().as_u16();
        let is_json = response
            .headers()
            .get("content-type")
            .is_some_and(|kind| kind == "application/json");
        let text = response.text().await.expect("body");
        let body = match (text.is_empty(), is_json) {
            (true, _) => None,
            (_, true) => Some(serde_json::from_str(&text).expect("JSON")),
            _ => Some(Value::String(text)),
        };
        if !matches!(status, 404 | 405)
            || body.as_ref().is_some_and(|body| body["code"].is_string())
        {
            let path = path.split('?').next().expect("path");
            let wrong = Palette::check_answer(method.as_str(), path, status, body.as_ref());
            assert!(
                wrong.is_empty(),
                "{method} {path} {status}: {wrong:?}\n{body:?}"
            );
        }
        (status, body.unwrap_or_default())
    }

    pub(crate) async fn get(&self, path: &str) -> Value {
        let (status, body) = self.send(Method::GET, path, None).await;
        assert_eq!(status, 200, "GET {path}: {body}");
        body
    }

    /// Sends a request, asserts success, and returns the response body.
    pub(crate) async fn send_ok(&self, method: Method, path: &str, body: Option<Value>) -> Value {
        let (status, answer) = self.send(method.clone(), path, body).await;
        assert!(status < 300, "{method} {path}: {status} {answer}");
        answer
    }

    /// Sends a request that must fail, and returns the status, error code and message.
    pub(crate) async fn send_expecting_error(
        &self,
        method: Method,
        path: &str,
        body: Option<Value>,
    ) -> (u16, String, String) {
        let (status, answer) = self.send(method.clone(), path, body).await;
        assert!(
            status >= 400,
            "{method} {path} was accepted: {status} {answer}"
        );
        let code = answer["code"]
            .as_str()
            .map_or_else(|| answer["code"].to_string(), str::to_owned);
        (
            status,
            code,
            answer["message"].as_str().unwrap_or_default().to_owned(),
        )
    }

    /// Creates a cloud account for the region, and returns its UID.
    pub(crate) async fn create_account(&self) -> String {
        let body = self.account_body(self.testbed.maas_api_key());
        self.send_ok(Method::POST, "/v1/cloudaccounts/maas", Some(body))
            .await["uid"]
            .as_str()
            .expect("uid")
            .to_owned()
    }

    pub(crate) fn account_body(&self, api_key: &str) -> Value {
        json!({
            "metadata": {"name": "lab", "annotations": {"overlordUid": self.testbed.palette_gateway_uid()}},
            "spec": {"apiEndpoint": self.testbed.maas_url(), "apiKey": api_key},
        })
    }

    /// The uid of a version of the profile.
    pub(crate) fn profile_version_uid(&self, version: &str) -> String {
        let versions = self.testbed.palette().profile_versions();
        versions
            .into_iter()
            .find(|(known, _)| known == version)
            .expect("version")
            .1
    }

    /// Builds the request body for a cluster with machines from the resource pool `default`.
    pub(crate) fn cluster_body(
        &self,
        name: &str,
        account: &str,
        control_plane: u32,
        workers: u32,
    ) -> Value {
        json!({
            "metadata": {"name": name, "labels": {"team": "a"}},
            "spec": {
                "cloudAccountUid": account, "cloudConfig": {"domain": "maas"}, "profiles": [{"uid": self.profile_version_uid("1.0.0")}],
                "machinepoolconfig": [pool_body("control-plane", control_plane, true), pool_body("workers", workers, false)],
                "policies": {"scanPolicy": {"kubeBench": {"schedule": {"scheduledRunTime": "0 1 * * *"}}}},
            },
        })
    }

    /// Polls until the predicate is true. `what` describes it in the timeout message.
    pub(crate) async fn wait_until(
        &self,
        what: &str,
        mut predicate: impl AsyncFnMut(&Self) -> bool,
    ) {
        let started = Instant::now();
        while !predicate(self).await {
            assert!(
                started.elapsed() < Duration::from_secs(60),
                "waited in vain: {what}"
            );
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    }

    pub(crate) async fn cluster_state(&self, uid: &str) -> String {
        let status = self.get(&format!("/v1/spectroclusters/{uid}/status")).await;
        status["status"]["state"]
            .as_str()
            .expect("state")
            .to_owned()
    }

    pub(crate) async fn cluster_overview(&self, uid: &str) -> Value {
        self.get(&format!("/v1/dashboard/spectroclusters/{uid}/overview"))
            .await
    }

    /// Creates a cluster and waits until it is Running and healthy.
    pub(crate) async fn create_healthy_cluster(
        &self,
        name: &str,
        control_plane: u32,
        workers: u32,
    ) -> String {
        let account = self.create_account().await;
        let body = self.cluster_body(name, &account, control_plane, workers);
        let uid = self
            .send_ok(Method::POST, "/v1/spectroclusters/maas", Some(body))
            .await["uid"]
            .as_str()
            .expect("uid")
            .to_owned();
        self.wait_until_healthy(&uid).await;
        uid
    }

    pub(crate) async fn wait_until_healthy(&self, uid: &str) {
        self.wait_until("Running and healthy", async |console| {
            let status = console.cluster_overview(uid).await["status"].clone();
            status["state"] == "Running" && status["health"]["state"] == "Healthy"
        })
        .await;
    }

    pub(crate) async fn list_pool_machines(&self, config: &str, pool: &str) -> Vec<Value> {
        let list = self
            .get(&format!(
                "/v1/cloudconfigs/maas/{config}/machinePools/{pool}/machines?limit=50"
            ))
            .await;
        list["items"].as_array().expect("items").clone()
    }

    pub(crate) async fn config_uid(&self, uid: &str) -> String {
        let cluster = self.get(&format!("/v1/spectroclusters/{uid}")).await;
        cluster["spec"]["cloudConfigRef"]["uid"]
            .as_str()
            .expect("uid")
            .to_owned()
    }
}

/// Builds the request body for a machine pool.
pub(crate) fn pool_body(name: &str, size: u32, is_control_plane: bool) -> Value {
    json!({
        "poolConfig": {
            "name": name, "size": size, "isControlPlane": is_control_plane,
            "labels": [if is_control_plane { "control-plane" } else { "worker" }],
            "updateStrategy": {"type": "RollingUpdateScaleOut"},
        },
        "cloudConfig": {"resourcePool": "default", "azs": [], "instanceType": {"minCPU": 1, "minMemInMB": 2048}, "tags": []},
    })
}
