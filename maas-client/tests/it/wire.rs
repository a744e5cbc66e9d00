//! Tests HTTP behaviour against a mock server with canned responses.

#![allow(clippy::unwrap_used)]

use std::{collections::BTreeSet, time::Duration};

use maas_client::{
    AllocateOptions, Client, ClientBuilder, Clock, DeployOptions, ErrorKind, MachineFilter,
    MachineUpdate, NodeStatus, PowerParameters, ReleaseOptions, ResponseLog, RetryPolicy,
    WaitOptions,
};
use serde_json::json;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpListener,
};
use wiremock::{
    Mock, MockServer, Request, Respond, ResponseTemplate,
    matchers::{any, body_string, header, header_exists, method, path, query_param},
};

const SECRET: &str = "topSecretTopSecret0123456789";

fn client_builder(url: &str) -> ClientBuilder {
    Client::builder(url)
        .api_key(
            format!("consumerKey0:tokenKey0123:{SECRET}")
                .parse()
                .unwrap(),
        )
        .retry(RetryPolicy::default().base_delay(Duration::from_millis(1)))
}

pub(crate) async fn start_mock_server() -> (MockServer, Client) {
    let server = MockServer::start().await;
    let client = client_builder(&format!("{}/MAAS", server.uri()))
        .build()
        .unwrap();
    (server, client)
}

/// Returns responses in sequence, then repeats the last one.
struct ResponseSequence(std::sync::Mutex<Vec<ResponseTemplate>>);

impl Respond for ResponseSequence {
    fn respond(&self, _: &Request) -> ResponseTemplate {
        let mut responses = self.0.lock().unwrap();
        if responses.len() > 1 {
            responses.remove(0)
        } else {
            responses[0].clone()
        }
    }
}

fn response_sequence(responses: impl Into<Vec<ResponseTemplate>>) -> ResponseSequence {
    ResponseSequence(std::sync::Mutex::new(responses.into()))
}

fn response_with_status(status: u16) -> ResponseTemplate {
    ResponseTemplate::new(status)
}

fn oauth_parameter(request: &Request, name: &str) -> String {
    let header = request.headers["authorization"].to_str().unwrap();
    let (_, after) = header.split_once(&format!("{name}=\"")).unwrap();
    after.split('"').next().unwrap().to_owned()
}

#[tokio::test]
async fn each_attempt_is_signed_afresh_and_retry_after_is_honoured() {
    let (server, client) = start_mock_server().await;
    let busy = response_with_status(409)
        .insert_header("Retry-After", "1")
        .set_body_raw(
            "<html><head><title>Conflict error</title></head></html>",
            "text/html",
        );
    Mock::given(method("POST"))
        .and(path("/MAAS/api/2.0/machines/"))
        .and(query_param("op", "allocate"))
        .and(body_string("agent_name=c1&cpu_count=8&mem=32768&zone=az1"))
        .respond_with(response_sequence([
            busy.clone(),
            busy,
            response_with_status(200).set_body_json(json!({"system_id": "p77gwg"})),
        ]))
        .mount(&server)
        .await;
    let started = std::time::Instant::now();
    let options = AllocateOptions::new()
        .min_cpu(8)
        .min_memory_mib(32_768)
        .zone("az1")
        .agent_name("c1");
    let machine = client.machines().allocate(&options).await.unwrap();
    assert_eq!(machine.system_id, "p77gwg");
    assert!(
        started.elapsed() >= Duration::from_secs(2),
        "{:?}",
        started.elapsed()
    );
    let requests = server.received_requests().await.unwrap();
    let nonces: BTreeSet<_> = requests
        .iter()
        .map(|request| oauth_parameter(request, "oauth_nonce"))
        .collect();
    // The first request checks for maintenance mode.
    assert_eq!((requests.len(), nonces.len()), (4, 4));
}

#[tokio::test]
async fn database_conflict_is_retried_but_state_conflict_is_not() {
    let (server, client) = start_mock_server().await;
    Mock::given(path("/MAAS/api/2.0/machines/a/"))
        .respond_with(
            response_with_status(409)
                .insert_header("Retry-After", "0")
                .set_body_raw("<html></html>", "text/html"),
        )
        .expect(4)
        .mount(&server)
        .await;
    Mock::given(path("/MAAS/api/2.0/machines/b/"))
        .respond_with(
            response_with_status(409)
                .set_body_string("Can't deploy a machine that is in the 'Deployed' state"),
        )
        .expect(1)
        .mount(&server)
        .await;
    let error = client
        .machine("a")
        .deploy(&DeployOptions::new())
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.attempts()),
        (ErrorKind::Unavailable, 4)
    );
    let error = client
        .machine("b")
        .deploy(&DeployOptions::new())
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.attempts()),
        (ErrorKind::StateConflict, 1)
    );
    assert!(error.message().contains("'Deployed' state"), "{error}");
}

#[tokio::test]
async fn gateway_timeout_retries_get_and_reports_unknown_outcome_for_post() {
    let (server, client) = start_mock_server().await;
    Mock::given(any())
        .respond_with(response_with_status(504).set_body_raw(
            "<html><title>504 Gateway Time-out</title></html>",
            "text/html",
        ))
        .mount(&server)
        .await;
    let error = client
        .machines()
        .allocate(
            &AllocateOptions::new()
                .agent_name("c1")
                .not_tags("maintenance"),
        )
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.attempts()),
        (ErrorKind::OutcomeUnknown, 1)
    );
    assert!(
        error.hint().unwrap().contains("agent name \"c1\""),
        "{error}"
    );
    let error = client.machine("a").get().await.unwrap_err();
    assert_eq!(
        (error.kind(), error.attempts()),
        (ErrorKind::Unavailable, 4)
    );
    assert!(
        error.message().contains("504 Gateway Time-out") && !error.message().contains('<'),
        "{error}"
    );
}

#[tokio::test]
async fn post_is_not_retried_after_503_without_retry_after() {
    let (server, client) = start_mock_server().await;
    Mock::given(any())
        .respond_with(
            response_with_status(503)
                .set_body_string("No rack controllers can access the BMC of node node24"),
        )
        .expect(1)
        .mount(&server)
        .await;
    let error = client
        .machine("a")
        .deploy(&DeployOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Unavailable);
    assert!(error.message().contains("node24"));
}

/// Envoy, Traefik, Caddy and HAProxy each send a different error body.
#[tokio::test]
async fn get_is_retried_regardless_of_proxy_error_body() {
    for status in [502, 503, 504] {
        for body in [
            "no healthy upstream",
            "no available server\n",
            "",
            "<html><body><h1>503 Service Unavailable</h1></body></html>",
            "{\"message\": \"no route\"}",
        ] {
            let (server, client) = start_mock_server().await;
            let away = response_with_status(status).set_body_string(body);
            let back = response_with_status(200).set_body_json(json!([]));
            Mock::given(method("GET"))
                .respond_with(response_sequence([away.clone(), away, back]))
                .expect(3)
                .mount(&server)
                .await;
            let list = client.machines().list(&MachineFilter::new()).await;
            assert!(list.is_ok(), "{status} {body:?}: {list:?}");
        }
    }
}

#[tokio::test]
async fn a_redirect_is_not_followed_and_names_the_url_to_configure() {
    let (server, client) = start_mock_server().await;
    Mock::given(method("POST"))
        .respond_with(response_with_status(301).insert_header(
            "Location",
            "https://maas.example.com:5443/MAAS/api/2.0/machines/?op=allocate",
        ))
        .expect(1)
        .mount(&server)
        .await;
    let error = client
        .machines()
        .allocate(&AllocateOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Redirected);
    assert!(
        error
            .hint()
            .unwrap()
            .contains("`https://maas.example.com:5443/MAAS`"),
        "{error}"
    );
}

fn expired_timestamp_response(server_now: i64) -> ResponseTemplate {
    response_with_status(401).set_body_raw(
        format!("Authorization Error: 'Expired timestamp: given 1 and now {server_now} has a greater difference than threshold 300'"),
        "text/html",
    )
}

#[tokio::test]
async fn clock_skew_is_corrected_once_for_all_calls() {
    let server = MockServer::start().await;
    let clock = Clock::manual("2026-11-22T09:00:00Z".parse().unwrap());
    let now = clock.now().as_second();
    let client = client_builder(&server.uri())
        .wall_clock(clock)
        .build()
        .unwrap();
    Mock::given(path("/MAAS/api/2.0/zones/"))
        .respond_with(response_sequence([
            expired_timestamp_response(now + 4000),
            response_with_status(200).set_body_json(json!([])),
        ]))
        .mount(&server)
        .await;
    client.zones().list().await.unwrap();
    client.zones().list().await.unwrap();
    let times: Vec<i64> = server
        .received_requests()
        .await
        .unwrap()
        .iter()
        .map(|request| oauth_parameter(request, "oauth_timestamp").parse().unwrap())
        .collect();
    assert_eq!(times, [now, now + 4000, now + 4000]);
}

#[tokio::test]
async fn persistent_timestamp_rejection_fails_with_clock_skew() {
    let (server, client) = start_mock_server().await;
    Mock::given(any())
        .respond_with(expired_timestamp_response(4_000_000_000))
        .expect(2)
        .mount(&server)
        .await;
    let error = client.zones().list().await.unwrap_err();
    assert_eq!((error.kind(), error.attempts()), (ErrorKind::ClockSkew, 2));
    assert!(error.hint().unwrap().contains("clock"), "{error}");
}

#[tokio::test]
async fn unauthorized_error_keeps_reason_and_omits_secrets() {
    let (server, client) = start_mock_server().await;
    let body = "Authorization Error: 'Invalid signature. Expected signature base string: &anotherRealSecret00'";
    Mock::given(any())
        .respond_with(response_with_status(401).set_body_raw(body, "text/html"))
        .mount(&server)
        .await;
    let error = client.whoami().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Unauthorized);
    assert!(error.message().contains("third part"));
    let shown = format!("{error} {error:?} {client:?}");
    for secret in ["anotherRealSecret00", SECRET, "tokenKey0123"] {
        assert!(!shown.contains(secret), "{shown}");
    }
}

#[tokio::test]
async fn secret_echoed_by_maas_is_redacted() {
    let (server, client) = start_mock_server().await;
    Mock::given(any())
        .respond_with(
            response_with_status(500)
                .insert_header("X-Echo", SECRET)
                .set_body_string(format!("KeyError: '{SECRET}'")),
        )
        .mount(&server)
        .await;
    let log = ResponseLog::default();
    let error = client
        .with_response_log(log.clone())
        .machine(SECRET)
        .lock(None)
        .await
        .unwrap_err();
    let shown = format!("{error} {error:?} {log:?}");
    assert!(!shown.contains(SECRET) && shown.contains("***"), "{shown}");
}

#[tokio::test]
async fn sent_and_received_passwords_are_redacted_from_later_errors() {
    let (server, client) = start_mock_server().await;
    Mock::given(method("GET"))
        .respond_with(
            response_with_status(200).set_body_json(json!({"power_pass": "readPassword1"})),
        )
        .mount(&server)
        .await;
    Mock::given(method("PUT"))
        .respond_with(response_with_status(400).set_body_json(
            json!({"power_parameters": ["sentPassword1 is too short, readPassword1 was better"]}),
        ))
        .mount(&server)
        .await;
    let machine = client.machine("p77gwg");
    let read = machine.power_parameters().await.unwrap();
    assert_eq!(read.expose("power_pass"), Some("readPassword1"));
    let sent = PowerParameters::new().with("power_pass", "sentPassword1");
    let error = machine
        .update(&MachineUpdate::new().power_parameters(sent))
        .await
        .unwrap_err();
    let shown = format!("{read:?} {error} {error:?}");
    assert!(
        !shown.contains("Password1") && shown.contains("too short"),
        "{shown}"
    );
}

#[tokio::test]
async fn version_is_requested_without_credentials() {
    let (server, client) = start_mock_server().await;
    Mock::given(path("/MAAS/api/2.0/version/"))
        .respond_with(
            response_with_status(200)
                .set_body_json(json!({"version": "3.7.3", "subversion": "", "capabilities": []})),
        )
        .mount(&server)
        .await;
    assert_eq!(client.version().await.unwrap().major_minor(), Some((3, 7)));
    assert!(
        !server.received_requests().await.unwrap()[0]
            .headers
            .contains_key("authorization")
    );
}

#[tokio::test]
async fn user_data_is_sent_as_base64_and_never_printed() {
    let (server, client) = start_mock_server().await;
    Mock::given(body_string(
        "distro_series=jammy&user_data=I2Nsb3VkLWNvbmZpZwp0b2tlbjogw7w%3D",
    ))
    .and(header("content-type", "application/x-www-form-urlencoded"))
    .and(header_exists("user-agent"))
    .respond_with(response_with_status(200).set_body_json(json!({"status": 9})))
    .mount(&server)
    .await;
    let options = DeployOptions::new()
        .distro_series("jammy")
        .user_data("#cloud-config\ntoken: ü");
    assert!(!format!("{options:?}").contains("token"));
    let machine = client.machine("a").deploy(&options).await.unwrap();
    assert_eq!(machine.status, NodeStatus::Deploying);
}

/// Starts a raw TCP server. Each connection reads a request, writes the next scripted response, and closes.
async fn scripted_tcp_server(script: Vec<&'static str>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/MAAS", listener.local_addr().unwrap());
    tokio::spawn(async move {
        for bytes in script {
            let (mut socket, _) = listener.accept().await.unwrap();
            let mut buffer = [0; 8192];
            let _ = socket.read(&mut buffer).await.unwrap();
            socket.write_all(bytes.as_bytes()).await.unwrap();
            socket.shutdown().await.unwrap();
        }
    });
    url
}

const TRUNCATED_RESPONSE: &str = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 400\r\n\r\n[{\"system_id\": \"p77";
const COMPLETE_RESPONSE: &str = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 25\r\n\r\n[{\"system_id\": \"p77gwg\"}]";

#[tokio::test]
async fn truncated_list_response_is_retried() {
    let url = scripted_tcp_server(vec![TRUNCATED_RESPONSE, COMPLETE_RESPONSE]).await;
    let client = client_builder(&url).build().unwrap();
    let list = client.machines().list(&MachineFilter::new()).await.unwrap();
    assert_eq!(
        (
            list.len(),
            list[0].system_id.as_str(),
            list.unreadable().len()
        ),
        (1, "p77gwg", 0)
    );
}

#[tokio::test]
async fn stalled_error_body_does_not_block_the_caller() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/MAAS", listener.local_addr().unwrap());
    tokio::spawn(async move {
        let mut open = Vec::new();
        while let Ok((mut socket, _)) = listener.accept().await {
            let _ = socket.read(&mut [0; 8192]).await;
            let response =
                b"HTTP/1.1 500 Internal Server Error\r\nContent-Length: 400\r\n\r\nTraceb";
            socket.write_all(response).await.unwrap();
            open.push(socket);
        }
    });
    let client = client_builder(&url)
        .timeout(Duration::from_millis(300))
        .build()
        .unwrap();
    let filter = MachineFilter::new();
    let machines = client.machines();
    let list = tokio::time::timeout(Duration::from_secs(20), machines.list(&filter));
    let error = list.await.unwrap().unwrap_err();
    assert_eq!(
        (error.kind(), error.status()),
        (ErrorKind::ServerError, Some(500))
    );
}

#[tokio::test]
async fn truncated_allocate_or_release_response_has_unknown_outcome() {
    let url = scripted_tcp_server(vec![TRUNCATED_RESPONSE]).await;
    let client = client_builder(&url).build().unwrap();
    let error = client
        .machines()
        .allocate(&AllocateOptions::new().not_tags("maintenance"))
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.attempts()),
        (ErrorKind::OutcomeUnknown, 1)
    );

    // A release is not retried, because another user may have allocated the machine by then.
    let url = scripted_tcp_server(vec![TRUNCATED_RESPONSE]).await;
    let client = client_builder(&url).build().unwrap();
    let error = client
        .machine("p77gwg")
        .release(&ReleaseOptions::new())
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.attempts()),
        (ErrorKind::OutcomeUnknown, 1)
    );
}

#[tokio::test]
async fn closed_port_fails_with_connection_error() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/MAAS", listener.local_addr().unwrap());
    drop(listener);
    let client = client_builder(&url).build().unwrap();
    let error = client
        .machines()
        .allocate(&AllocateOptions::new())
        .await
        .unwrap_err();
    assert_eq!((error.kind(), error.attempts()), (ErrorKind::Connect, 4));
}

fn machine_response(status: NodeStatus) -> ResponseTemplate {
    response_with_status(200).set_body_json(json!({
        "system_id": "a", "status": status.number(), "status_name": status.label(),
        "status_message": null, "error_description": "",
    }))
}

async fn server_with_statuses(statuses: &[NodeStatus]) -> (MockServer, Client) {
    let server = MockServer::start().await;
    let clock = Clock::manual("2026-11-22T09:00:00Z".parse().unwrap());
    let client = client_builder(&server.uri()).clock(clock).build().unwrap();
    Mock::given(path("/MAAS/api/2.0/machines/a/"))
        .respond_with(response_sequence(
            statuses
                .iter()
                .map(|&status| machine_response(status))
                .collect::<Vec<_>>(),
        ))
        .mount(&server)
        .await;
    let events = json!({"count": 1, "events": [{"id": 7, "type": "Node installation failure", "description": "no DHCP answer"}]});
    Mock::given(path("/MAAS/api/2.0/events/"))
        .and(query_param("op", "query"))
        .and(query_param("id", "a"))
        .respond_with(response_with_status(200).set_body_json(events))
        .mount(&server)
        .await;
    (server, client)
}

#[tokio::test]
async fn wait_returns_the_deployed_machine() {
    let (_server, client) = server_with_statuses(&[
        NodeStatus::Allocated,
        NodeStatus::Deploying,
        NodeStatus::Deployed,
    ])
    .await;
    let machine = client
        .machine("a")
        .wait_deployed(&WaitOptions::new())
        .await
        .unwrap();
    assert_eq!(machine.status, NodeStatus::Deployed);
}

#[tokio::test]
async fn disk_erasing_extends_only_the_default_release_timeout() {
    let erasing = [NodeStatus::DiskErasing; 10];
    let states = [&[NodeStatus::Releasing], &erasing[..], &[NodeStatus::Ready]].concat();
    let hour = Duration::from_secs(3600);
    let hourly = WaitOptions::new().delays(hour, hour);
    let (_server, client) = server_with_statuses(&states).await;
    let machine = client.machine("a").wait_released(&hourly).await.unwrap();
    assert_eq!(machine.unwrap().status, NodeStatus::Ready);

    let (_server, client) = server_with_statuses(&states).await;
    let in_a_hurry = hourly.timeout(3 * hour);
    let error = client
        .machine("a")
        .wait_released(&in_a_hurry)
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout);
}

#[tokio::test]
async fn failed_wait_includes_reason_from_maas() {
    let (_server, client) =
        server_with_statuses(&[NodeStatus::Deploying, NodeStatus::FailedDeployment]).await;
    let error = client
        .machine("a")
        .wait_deployed(&WaitOptions::new())
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.operation()),
        (ErrorKind::FailedState, Some("machine.wait"))
    );
    assert!(
        error
            .to_string()
            .contains("Failed deployment; cause: Node installation failure: no DHCP answer"),
        "{error}"
    );
}

#[tokio::test]
async fn wait_timeout_reports_last_status() {
    let (_server, client) = server_with_statuses(&[NodeStatus::Deploying]).await;
    let options = WaitOptions::new().timeout(Duration::from_secs(2400));
    let error = client
        .machine("a")
        .wait_deployed(&options)
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout);
    assert!(error.message().contains("Deploying"), "{error}");
}

#[tokio::test]
async fn machine_deleted_during_release_counts_as_released() {
    let server = MockServer::start().await;
    let client = client_builder(&server.uri())
        .clock(Clock::manual("2026-11-22T09:00:00Z".parse().unwrap()))
        .build()
        .unwrap();
    let gone = response_with_status(404).set_body_string("No Machine matches the given query.");
    Mock::given(path("/MAAS/api/2.0/machines/a/"))
        .respond_with(response_sequence([
            machine_response(NodeStatus::Releasing),
            gone,
        ]))
        .mount(&server)
        .await;
    assert_eq!(
        client
            .machine("a")
            .wait_released(&WaitOptions::new())
            .await
            .unwrap(),
        None
    );
}

#[tokio::test]
async fn multiple_constraint_values_are_rejected_for_old_maas_versions() {
    let (server, client) = start_mock_server().await;
    Mock::given(path("/MAAS/api/2.0/version/"))
        .respond_with(
            response_with_status(200)
                .set_body_json(json!({"version": "3.2.9", "subversion": "", "capabilities": []})),
        )
        .mount(&server)
        .await;
    Mock::given(path("/MAAS/api/2.0/machines/"))
        .respond_with(response_with_status(200).set_body_json(json!([])))
        .mount(&server)
        .await;
    let machines = client.machines();
    let one = MachineFilter::new().status([NodeStatus::Ready]).zone(["a"]);
    assert!(machines.list(&one).await.unwrap().is_empty());
    let error = machines
        .allocate(&AllocateOptions::new().zone(["a", "b"]))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::ServerTooOld);
    assert!(
        error.message().contains("several values for `zone`"),
        "{error}"
    );
}
