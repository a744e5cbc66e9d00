//! `kubectl` requests to simulated clusters. See `Node`, `Pod`, `Eviction` and `Table` in the Kubernetes API reference.

use super::console::PaletteClient;
use reqwest::{Method, StatusCode};
use serde_json::{Value, json};

/// A Kubernetes client, configured from a kubeconfig.
struct Kubectl {
    http: reqwest::Client,
    server: String,
    token: String,
    accept: &'static str,
}

impl Kubectl {
    async fn for_cluster(console: &PaletteClient, cluster: &str) -> Self {
        let path = format!("/v1/spectroclusters/{cluster}/assets/adminKubeconfig");
        let config = console.get(&path).await;
        let mut words = config.as_str().expect("YAML").split_whitespace();
        let mut after = |name| words.find(|word| *word == name).and_then(|_| words.next());
        let server = after("server:").expect("server").to_owned();
        let token = after("token:").expect("token").to_owned();
        let http = reqwest::Client::builder().no_proxy();
        Self {
            http: http.build().expect("client"),
            server,
            token,
            accept: "application/json",
        }
    }

    async fn send(&self, method: Method, path: &str, body: &Value) -> (StatusCode, Value) {
        let request = self.http.request(method, format!("{}{path}", self.server));
        let request = request.bearer_auth(&self.token).body(body.to_string());
        let request = request.header("Accept", self.accept);
        let answer = request.send().await.expect("answer");
        (answer.status(), answer.json().await.expect("JSON"))
    }

    async fn get(&self, path: &str) -> Value {
        let (status, body) = self.send(Method::GET, path, &Value::Null).await;
        assert_eq!(status, 200, "{path}: {body}");
        body
    }

    async fn list_names(&self, path: &str) -> Vec<String> {
        let list = self.get(path).await;
        let items = list["items"].as_array().expect("items").iter();
        let names = items.map(|it| it["metadata"]["name"].as_str().expect("name").to_owned());
        names.collect()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_are_cordoned_drained_and_started_again() {
    let console = PaletteClient::start(1500.0).await;
    let uid = console.create_healthy_cluster("demo", 1, 2).await;
    let kubectl = Kubectl::for_cluster(&console, &uid).await;
    let workers = "/api/v1/nodes?labelSelector=!node-role.kubernetes.io/control-plane";
    let workers = kubectl.list_names(workers).await;
    assert_eq!(workers.len(), 2);

    // Follow the steps of `kubectl drain`.
    let (worker, other) = (&workers[0], &workers[1]);
    let node = format!("/api/v1/nodes/{worker}");
    let cordon = json!({"spec": {"unschedulable": true}});
    kubectl.send(Method::PATCH, &node, &cordon).await;
    assert_eq!(kubectl.get(&node).await["spec"]["unschedulable"], true);
    let on = |node: &str| format!("/api/v1/pods?fieldSelector=spec.nodeName%3D{node}");
    let dns = |pods: Vec<String>| pods.into_iter().filter(|it| it.starts_with("coredns"));
    for pod in dns(kubectl.list_names(&on(worker)).await) {
        let path = format!("/api/v1/namespaces/kube-system/pods/{pod}");
        let (status, _) = kubectl
            .send(Method::POST, &format!("{path}/eviction"), &json!({}))
            .await;
        assert_eq!(status, 201);
        let (status, body) = kubectl.send(Method::GET, &path, &Value::Null).await;
        assert_eq!(
            (status.as_u16(), &body["reason"]),
            (404, &json!("NotFound"))
        );
    }
    assert_eq!(dns(kubectl.list_names(&on(worker)).await).count(), 0);
    let all = kubectl
        .list_names("/api/v1/namespaces/kube-system/pods")
        .await;
    assert_eq!(dns(all).count(), 2);
    let uncordon = json!({"spec": {"unschedulable": null}});
    kubectl.send(Method::PATCH, &node, &uncordon).await;
    assert!(
        kubectl.get(&node).await["spec"]
            .get("unschedulable")
            .is_none()
    );

    let ready = |node: &Value| node["status"]["conditions"][0]["status"].clone();
    let region = console.testbed.region();
    let machine = region.machine_named(other).expect("machine").system_id;
    let node = format!("/api/v1/nodes/{other}");
    let before = kubectl.get(&node).await;
    region.set_power(&machine, false).expect("power");
    assert_eq!(ready(&kubectl.get(&node).await), "Unknown");
    region.set_power(&machine, true).expect("power");
    let after = kubectl.get(&node).await;
    assert_eq!(ready(&after), "True");
    let boot = |node: &Value| node["status"]["nodeInfo"]["bootID"].clone();
    assert_ne!(boot(&before), boot(&after));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn kubeconfig_works_until_the_cluster_is_deleted() {
    let console = PaletteClient::start(1500.0).await;
    let uid = console.create_healthy_cluster("demo", 1, 0).await;
    let mut kubectl = Kubectl::for_cluster(&console, &uid).await;
    let token = std::mem::replace(&mut kubectl.token, "another".to_owned());
    let (status, _) = kubectl.send(Method::GET, "/version", &Value::Null).await;
    assert_eq!(status, 401);
    kubectl.token = token;

    kubectl.accept = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";
    let nodes = kubectl.get("/api/v1/nodes").await;
    let columns = nodes["columnDefinitions"].as_array().expect("columns");
    let columns = columns.iter().filter(|it| it["priority"] == 0);
    let columns: Vec<&str> = columns.filter_map(|it| it["name"].as_str()).collect();
    assert_eq!(columns, ["Name", "Status", "Roles", "Age", "Version"]);
    let cells = &nodes["rows"][0]["cells"];
    assert_eq!(
        (&cells[1], &cells[2]),
        (&json!("Ready"), &json!("control-plane"))
    );

    let path = format!("/v1/spectroclusters/{uid}");
    console.send_ok(Method::DELETE, &path, None).await;
    let (status, _) = kubectl.send(Method::GET, "/version", &Value::Null).await;
    assert_eq!(status, 503);
}
