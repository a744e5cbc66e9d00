//! HTTP-level tests: retries, lost responses, redirects, paging and secret redaction.

#![allow(clippy::unwrap_used)]

use std::time::Duration;

use palette_client::{
    Client, CloudAccountOptions, ClusterOptions, ErrorKind, MaasCredentials, NodePoolOptions,
    ResponseLog, RetryPolicy,
};
use serde_json::{Value, json};
use wiremock::{
    Mock, MockServer, ResponseTemplate,
    matchers::{body_partial_json, header, method, path, query_param},
};

const PALETTE_KEY: &str = "marked-palette-key";
const MAAS_KEY: &str = "marked:maas:secret";
const PROJECT_UID: &str = "6650d1cb0e5a3e2f4b7f0a11";

fn client_for_server(server: &MockServer) -> Client {
    Client::builder(server.uri())
        .api_key(PALETTE_KEY)
        .project(PROJECT_UID)
        .retry(RetryPolicy::default().base_delay(Duration::from_millis(1)))
        .timeout(Duration::from_millis(500))
        .build()
        .unwrap()
}

fn cluster_options() -> ClusterOptions {
    ClusterOptions::new("c1", "account", "maas")
        .node_pools([NodePoolOptions::control_plane_pool("cp", 1, "default")])
}

#[tokio::test]
async fn create_is_retried_after_429() {
    let server = MockServer::start().await;
    let create = || Mock::given(method("POST")).and(path("/v1/spectroclusters/maas"));
    create()
        .respond_with(
            ResponseTemplate::new(429)
                .set_body_json(json!({"code": "TooManyRequests", "message": "slow down"})),
        )
        .up_to_n_times(1)
        .expect(1)
        .mount(&server)
        .await;
    create()
        .and(header("ApiKey", PALETTE_KEY))
        .and(header("ProjectUid", PROJECT_UID))
        .respond_with(ResponseTemplate::new(201).set_body_json(json!({"uid": "u1"})))
        .expect(1)
        .mount(&server)
        .await;
    let log = ResponseLog::default();
    let client = client_for_server(&server).with_response_log(log.clone());
    assert_eq!(
        client.clusters().create(&cluster_options()).await.unwrap(),
        "u1"
    );
    assert_eq!(log.last().unwrap().attempts, 2);
}

#[tokio::test]
async fn http_500_with_error_code_is_classified_by_code_and_not_retried() {
    let server = MockServer::start().await;
    Mock::given(method("GET"))
        .respond_with(ResponseTemplate::new(500).set_body_json(
            json!({"code": "ResourceNotFound", "message": "no cluster u1", "ref": "ref-7"}),
        ))
        .expect(1)
        .mount(&server)
        .await;
    let error = client_for_server(&server)
        .cluster("u1")
        .get()
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
    assert_eq!(error.server_code(), Some("ResourceNotFound"));
    assert_eq!(error.reference(), Some("ref-7"));
    assert_eq!(error.operation(), Some("cluster.get"));
    assert_eq!(error.status(), Some(500));
    assert_eq!(error.attempts(), 1);
}

#[tokio::test]
async fn get_is_retried_after_proxy_502_and_reports_page_title() {
    let server = MockServer::start().await;
    Mock::given(method("GET"))
        .respond_with(
            ResponseTemplate::new(502)
                .set_body_raw("<html><title>502 Bad Gateway</title></html>", "text/html"),
        )
        .expect(4)
        .mount(&server)
        .await;
    let error = client_for_server(&server).whoami().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Unavailable);
    assert_eq!(error.attempts(), 4);
    assert!(error.to_string().contains("502 Bad Gateway"), "{error}");
    assert!(error.hint().unwrap().contains("web page"), "{error}");
}

#[tokio::test]
async fn timed_out_create_is_not_retried() {
    let server = MockServer::start().await;
    Mock::given(method("POST"))
        .respond_with(
            ResponseTemplate::new(201)
                .set_body_json(json!({"uid": "u1"}))
                .set_delay(Duration::from_secs(5)),
        )
        .expect(1)
        .mount(&server)
        .await;
    let error = client_for_server(&server)
        .clusters()
        .create(&cluster_options())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::OutcomeUnknown);
    assert!(!error.is_retryable());
}

#[tokio::test]
async fn search_post_is_retried_after_503() {
    let server = MockServer::start().await;
    let search = || Mock::given(method("POST")).and(path("/v1/dashboard/spectroclusters/search"));
    search()
        .respond_with(ResponseTemplate::new(503))
        .up_to_n_times(1)
        .mount(&server)
        .await;
    search()
        .respond_with(ResponseTemplate::new(200).set_body_json(json!({"items": null})))
        .mount(&server)
        .await;
    let error = client_for_server(&server)
        .clusters()
        .find("c1")
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound, "{error}");
    // Spectro Cloud's own clients also exclude virtual and deleted clusters.
    let requests = server.received_requests().await.unwrap();
    let body: Value = serde_json::from_slice(&requests[0].body).unwrap();
    let string_condition = |property: &str, value: &str, negation: bool| {
        json!({"property": property, "type": "string", "condition": {"string": {
            "operator": "eq", "negation": negation, "match": {"conjunction": "or", "values": [value]}}}})
    };
    let is_deleted =
        json!({"property": "isDeleted", "type": "bool", "condition": {"bool": {"value": false}}});
    let filters = json!([
        string_condition("clusterName", "c1", false),
        string_condition("environment", "nested", true),
        is_deleted
    ]);
    assert_eq!(body["filter"]["filterGroups"][0]["filters"], filters);
}

#[tokio::test]
async fn retried_delete_treats_404_as_success() {
    let server = MockServer::start().await;
    let delete = || Mock::given(method("DELETE")).and(path("/v1/spectroclusters/u1"));
    delete()
        .respond_with(ResponseTemplate::new(504))
        .up_to_n_times(1)
        .mount(&server)
        .await;
    delete()
        .respond_with(
            ResponseTemplate::new(404)
                .set_body_json(json!({"code": "ResourceNotFound", "message": "gone"})),
        )
        .mount(&server)
        .await;
    client_for_server(&server)
        .cluster("u1")
        .delete()
        .await
        .unwrap();
    let error = client_for_server(&server)
        .cluster("u1")
        .delete()
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
}

#[tokio::test]
async fn redirect_fails_and_reports_the_target() {
    let server = MockServer::start().await;
    Mock::given(method("POST"))
        .respond_with(
            ResponseTemplate::new(301).insert_header("Location", "https://elsewhere.example/"),
        )
        .expect(1)
        .mount(&server)
        .await;
    let error = client_for_server(&server)
        .clusters()
        .create(&cluster_options())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Redirected);
    assert!(error.to_string().contains("elsewhere.example"), "{error}");
}

#[tokio::test]
async fn errors_redact_secrets() {
    let server = MockServer::start().await;
    let echo = json!({"code": "InvalidAccount", "message": format!("bad {MAAS_KEY} for {PALETTE_KEY}"),
                      "details": {"apiKey": MAAS_KEY, "key": PALETTE_KEY}});
    for status in [400, 401, 404, 500] {
        server.reset().await;
        Mock::given(method("POST"))
            .respond_with(ResponseTemplate::new(status).set_body_json(&echo))
            .mount(&server)
            .await;
        let credentials = MaasCredentials::new("http://maas:5240/MAAS", MAAS_KEY);
        let client = client_for_server(&server);
        let errors = [
            client
                .gateway("g1")
                .validate_account(&credentials)
                .await
                .unwrap_err(),
            client
                .cloud_accounts()
                .create(&CloudAccountOptions::new("a", "g1", credentials.clone()))
                .await
                .unwrap_err(),
        ];
        for error in errors {
            let shown = format!(
                "{error} {error:?} {:?} {client:?} {credentials:?}",
                error.body()
            );
            assert!(!shown.contains("marked"), "{shown}");
        }
    }
}

#[tokio::test]
async fn decode_error_names_the_field_and_redacts_secrets() {
    let server = MockServer::start().await;
    Mock::given(method("GET"))
        .respond_with(
            ResponseTemplate::new(200).set_body_json(json!({"metadata": {"uid": {"x": 1}}})),
        )
        .up_to_n_times(1)
        .mount(&server)
        .await;
    let error = client_for_server(&server)
        .cluster("u1")
        .get()
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Decode);
    assert!(error.message().contains("metadata.uid"), "{error}");
    assert_eq!(error.operation(), Some("cluster.get"));
    Mock::given(method("GET"))
        .respond_with(ResponseTemplate::new(200).set_body_json(json!({"metadata": PALETTE_KEY})))
        .mount(&server)
        .await;
    let error = client_for_server(&server)
        .cluster("u1")
        .get()
        .await
        .unwrap_err();
    assert!(!format!("{error:?}").contains("marked"), "{error:?}");
}

#[tokio::test]
async fn list_fetches_all_pages_and_reports_invalid_items_separately() {
    let server = MockServer::start().await;
    let list = || {
        Mock::given(method("GET"))
            .and(path("/v1/cloudaccounts/maas"))
            .and(query_param("limit", "50"))
    };
    list()
        .and(query_param("continue", "t2"))
        .respond_with(ResponseTemplate::new(200).set_body_json(
            json!({"items": [{"metadata": {"name": "c"}}], "listmeta": {"continue": "", "count": 999}}),
        ))
        .expect(1)
        .mount(&server)
        .await;
    list()
        .respond_with(ResponseTemplate::new(200).set_body_json(
            json!({"items": [{"metadata": {"name": "a"}}, {"metadata": 7}], "listmeta": {"continue": "t2"}}),
        ))
        .expect(1)
        .mount(&server)
        .await;
    let all = client_for_server(&server)
        .cloud_accounts()
        .list(&Default::default())
        .collect_all()
        .await
        .unwrap();
    let names: Vec<_> = all
        .iter()
        .map(|account| account.metadata.name.as_str())
        .collect();
    assert_eq!(names, ["a", "c"]);
    assert!(all.unreadable()[0].message().contains("items[1].metadata"));
}

#[tokio::test]
async fn project_name_is_resolved_once_and_omitted_from_tenant_requests() {
    let server = MockServer::start().await;
    Mock::given(path("/v1/dashboard/projects/metadata"))
        .and(query_param("name", "lab"))
        .respond_with(ResponseTemplate::new(200).set_body_json(
            json!({"items": [{"metadata": {"name": "lab-2", "uid": "no"}}, {"metadata": {"name": "lab", "uid": PROJECT_UID}}]}),
        ))
        .expect(1)
        .mount(&server)
        .await;
    Mock::given(path("/v1/spectroclusters/6650d1cb0e5a3e2f4b7f0c01"))
        .and(header("ProjectUid", PROJECT_UID))
        .respond_with(ResponseTemplate::new(200).set_body_json(json!({})))
        .expect(2)
        .mount(&server)
        .await;
    Mock::given(path("/v1/overlords/6650d1cb0e5a3e2f4b7f0c01/reset"))
        .respond_with(ResponseTemplate::new(200).set_body_json(json!({})))
        .mount(&server)
        .await;
    let lab = client_for_server(&server).project("lab");
    lab.cluster("6650d1cb0e5a3e2f4b7f0c01").get().await.unwrap();
    lab.cluster("6650d1cb0e5a3e2f4b7f0c01").get().await.unwrap();
    lab.gateway("6650d1cb0e5a3e2f4b7f0c01")
        .reset()
        .await
        .unwrap();
    for request in server.received_requests().await.unwrap() {
        let has_project_header = request.headers.contains_key("projectuid");
        assert_eq!(
            has_project_header,
            request.url.path() == "/v1/spectroclusters/6650d1cb0e5a3e2f4b7f0c01"
        );
    }
    server.reset().await;
    Mock::given(path("/v1/dashboard/projects/metadata"))
        .respond_with(ResponseTemplate::new(200).set_body_json(json!({"items": null})))
        .mount(&server)
        .await;
    let error = client_for_server(&server)
        .project("nowhere")
        .cluster("6650d1cb0e5a3e2f4b7f0c01")
        .get()
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Scope);
    assert!(error.message().contains("\"nowhere\" not found"), "{error}");
}

#[tokio::test]
async fn node_pool_resize_preserves_unknown_fields() {
    let server = MockServer::start().await;
    Mock::given(method("GET"))
        .and(path("/v1/cloudconfigs/maas/cc1"))
        .respond_with(ResponseTemplate::new(200).set_body_json(json!({"spec": {"machinePoolConfig": [{
            "name": "workers", "size": 2, "resourcePool": "rp", "azs": null, "labels": ["worker"],
            "instanceType": {"minCPU": 4, "gpus": 1}, "overrideHealthCheckConfiguration": "a: 1",
            "updateStrategy": {"type": "SomethingNew"}, "taints": [{"key": "k", "effect": "NoExecute"}]}]}})))
        .mount(&server)
        .await;
    Mock::given(method("PUT"))
        .and(path("/v1/cloudconfigs/maas/cc1/machinePools/workers"))
        .and(body_partial_json(json!({
            "poolConfig": {"size": 3, "labels": ["worker"], "overrideHealthCheckConfiguration": "a: 1",
                           "updateStrategy": {"type": "SomethingNew"},
                           "taints": [{"key": "k", "effect": "NoExecute"}]},
            "cloudConfig": {"resourcePool": "rp", "instanceType": {"minCPU": 4, "gpus": 1}}})))
        .respond_with(ResponseTemplate::new(204))
        .expect(1)
        .mount(&server)
        .await;
    client_for_server(&server)
        .node_pool("cc1", "workers")
        .resize(3)
        .await
        .unwrap();
    let error = client_for_server(&server)
        .node_pool("cc1", "nowhere")
        .resize(3)
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
    assert!(
        error.message().contains("node pools are: workers"),
        "{error}"
    );
}

#[tokio::test]
async fn default_retries_outlast_the_limit_on_profile_exports() {
    let server = MockServer::start().await;
    let first_request = std::sync::OnceLock::new();
    Mock::given(method("GET"))
        .respond_with(move |_: &wiremock::Request| {
            let is_limited = first_request.get_or_init(std::time::Instant::now).elapsed()
                < Duration::from_secs(10);
            ResponseTemplate::new(if is_limited { 429 } else { 200 }).set_body_json(json!({}))
        })
        .mount(&server)
        .await;

    let client = Client::builder(server.uri())
        .api_key(PALETTE_KEY)
        .project(PROJECT_UID)
        .build()
        .unwrap();
    client
        .cluster_profile(PROJECT_UID)
        .export(None)
        .await
        .unwrap();
    assert!(server.received_requests().await.unwrap().len() > 1);
}

#[tokio::test]
async fn disabled_pack_is_named_as_such() {
    let server = MockServer::start().await;
    let ok = |body| ResponseTemplate::new(200).set_body_json(body);
    let families =
        json!({"items": [{"spec": {"name": "nginx", "registries": [{"uid": PROJECT_UID}]}}]});
    Mock::given(method("POST"))
        .respond_with(ok(families))
        .mount(&server)
        .await;
    Mock::given(wiremock::matchers::query_param("states", "disabled"))
        .respond_with(ok(json!({"tags": [{"tag": "1.13.1"}]})))
        .mount(&server)
        .await;
    Mock::given(method("GET"))
        .respond_with(ok(json!({})))
        .mount(&server)
        .await;

    let error = client_for_server(&server)
        .find_pack("nginx", "1.13.1", None, "maas")
        .await
        .unwrap_err();
    assert!(error.message().contains("is disabled"), "{error}");
}

#[test]
fn listed_cluster_falls_back_on_its_infrastructure_profile() {
    let profile = json!({"packs": [{"name": "kubernetes", "layer": "k8s", "tag": "1.32.8", "version": "1.32.8"}]});
    let listed: palette_client::ClusterSummary =
        serde_json::from_value(json!({"specSummary": {"clusterProfileTemplate": profile}}))
            .unwrap();
    assert_eq!(listed.kubernetes_version(), Some("1.32.8"));
}

/// Lists 120 events, newest first. Three more arrive after the first page.
async fn start_growing_event_log() -> MockServer {
    let count = std::sync::atomic::AtomicUsize::new(120);
    let respond = move |request: &wiremock::Request| {
        let mut query = request.url.query_pairs();
        let start = query.find(|(name, _)| name == "offset" || name == "continue");
        let start: usize = start.map_or(0, |(_, value)| value.parse().unwrap());
        let total = count.swap(123, std::sync::atomic::Ordering::SeqCst);
        let items = (0..total)
            .rev()
            .skip(start)
            .take(50)
            .map(|it| json!({"metadata": {"uid": format!("e{it}")}}));
        let next = Some(start + 50)
            .filter(|next| *next < total)
            .map(|next| next.to_string());
        ResponseTemplate::new(200)
            .set_body_json(json!({"items": Vec::from_iter(items), "listmeta": {"continue": next}}))
    };
    let server = MockServer::start().await;
    Mock::given(method("GET"))
        .respond_with(respond)
        .mount(&server)
        .await;
    server
}

#[tokio::test]
async fn item_that_moves_to_the_next_page_is_returned_once() {
    use futures_util::StreamExt;

    for follows in [false, true] {
        let server = start_growing_event_log().await;
        let cluster = client_for_server(&server).cluster(PROJECT_UID);
        let events = if follows {
            cluster.follow_events()
        } else {
            cluster.events(&Default::default())
        };
        let mut uids: Vec<_> = events
            .take(120)
            .map(|it| it.unwrap().metadata.uid)
            .collect()
            .await;
        uids.sort();
        uids.dedup();
        assert_eq!(uids.len(), 120, "{follows}");
    }
}
