//! What a driver for Cluster API says of a kubeconfig that does not lead to a management cluster. The answers have the shape of the API reference.

use std::path::Path;

use lifecycle_driver::{Driver, ManagementCluster};
use sdk_transport::{Error, ErrorKind};
use serde_json::{Value, json};
use wiremock::matchers::{any, header, path};
use wiremock::{Mock, MockServer, ResponseTemplate};

/// Asks for a cluster at this server.
async fn ask(server: &MockServer) -> Error {
    ask_as(server, json!({"token": "a-token"})).await
}

/// The same with these credentials.
async fn ask_as(server: &MockServer, user: Value) -> Error {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("management.kubeconfig");
    let text = json!({
        "current-context": "lab",
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "admin"}}],
        "clusters": [{"name": "lab", "cluster": {"server": server.uri()}}],
        "users": [{"name": "admin", "user": user}],
    });
    std::fs::write(&file, text.to_string()).unwrap();
    open(&file).unwrap().describe("edge").await.unwrap_err()
}

fn open(kubeconfig: &Path) -> Result<lifecycle_driver::ClusterApiDriver, Error> {
    // Nobody is asked there.
    let maas = maas_client::Client::builder("http://127.0.0.1:9/MAAS");
    let maas = maas.api_key("a:b:c".parse().unwrap()).build().unwrap();
    Driver::cluster_api(ManagementCluster::new().kubeconfig(kubeconfig), maas)
}

fn status(code: u16, reason: &str) -> ResponseTemplate {
    let body = json!({"kind": "Status", "status": "Failure", "reason": reason, "message": reason, "code": code});
    ResponseTemplate::new(code).set_body_json(body)
}

#[tokio::test]
async fn expired_credentials_are_named_with_their_file() {
    let server = MockServer::start().await;
    let answer = status(401, "Unauthorized");
    Mock::given(any()).respond_with(answer).mount(&server).await;
    let error = ask(&server).await;
    assert_eq!(error.kind(), ErrorKind::Unauthorized);
    let text = error.to_string();
    assert!(
        text.contains("management.kubeconfig have expired"),
        "{text}"
    );
}

#[tokio::test]
async fn a_cluster_without_cluster_api_is_told_from_one_with_an_old_version() {
    let server = MockServer::start().await;
    let nothing = status(404, "NotFound");
    Mock::given(any())
        .respond_with(nothing)
        .with_priority(9)
        .mount(&server)
        .await;
    let error = ask(&server).await;
    assert_eq!(error.kind(), ErrorKind::NotFound);
    let text = error.to_string();
    assert!(text.contains("has no "), "{text}");
    assert!(
        text.contains("clusterctl init --infrastructure maas"),
        "{text}"
    );

    for group in ["cluster", "controlplane.cluster", "bootstrap.cluster"] {
        let group = format!("{group}.x-k8s.io");
        let versions = json!({"kind": "APIGroup", "name": group, "versions": [{"groupVersion": "", "version": "v1beta1"}]});
        Mock::given(path(format!("/apis/{group}")))
            .respond_with(ResponseTemplate::new(200).set_body_json(versions))
            .mount(&server)
            .await;
    }
    let kinds = json!({"kind": "APIResourceList", "resources": [{"name": "maasclusters"}]});
    Mock::given(path("/apis/infrastructure.cluster.x-k8s.io/v1beta1"))
        .respond_with(ResponseTemplate::new(200).set_body_json(kinds))
        .mount(&server)
        .await;
    let error = ask(&server).await;
    assert_eq!(error.kind(), ErrorKind::ServerTooOld);
    let text = error.to_string();
    assert!(text.contains("as v1beta1, not as v1beta2"), "{text}");
}

#[test]
fn a_kubeconfig_that_is_none_is_refused_before_anything_is_sent() {
    let error = open(Path::new("/nowhere/kubeconfig")).unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput);
    assert!(error.to_string().contains("/nowhere/kubeconfig"), "{error}");
}

/// A user whose credentials this shell script writes, told which cluster it is.
#[cfg(unix)]
fn script(text: &str) -> Value {
    json!({"exec": {
        "apiVersion": "client.authentication.k8s.io/v1", "command": "sh", "args": ["-c", text], "env": [{"name": "AUDIENCE", "value": "lab"}],
        "installHint": "install the login of the lab", "interactiveMode": "IfAvailable", "provideClusterInfo": true,
    }})
}

#[cfg(unix)]
#[tokio::test]
async fn a_program_gives_the_token_and_another_one_when_that_is_refused() {
    let server = MockServer::start().await;
    let count = tempfile::NamedTempFile::new().unwrap();
    let count = count.path().display();
    let first = Mock::given(header("authorization", "Bearer lab-token-1"));
    let refused = first.respond_with(status(401, "Unauthorized"));
    refused.with_priority(1).mount(&server).await;
    let nothing = status(404, "NotFound");
    Mock::given(any())
        .respond_with(nothing)
        .mount(&server)
        .await;
    let user = script(&format!(
        r#"echo "$KUBERNETES_EXEC_INFO" >> {count}
        echo '{{"kind": "ExecCredential", "status": {{"token": "'$AUDIENCE-token-$(wc -l < {count} | tr -d ' ')'"}}}}'"#
    ));
    let error = ask_as(&server, user).await;
    assert!(error.to_string().contains("clusterctl init"), "{error}");
    let told = std::fs::read_to_string(count.to_string()).unwrap();
    let told: Vec<Value> = told.lines().map(|it| it.parse().unwrap()).collect();
    let calls = server.received_requests().await.unwrap().len();
    assert!((2..calls).contains(&told.len()), "{told:?}");
    // As kubectl 1.32 asks.
    let cluster = json!({"server": server.uri(), "config": null});
    let spec = json!({"interactive": false, "cluster": cluster});
    let asked = json!({"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "spec": spec});
    assert_eq!(told[0], asked);
}

#[cfg(unix)]
#[tokio::test]
async fn a_program_without_credentials_says_why() {
    let server = MockServer::start().await;
    for (text, expected) in [
        (
            "echo one >&2; echo 'your session has ended' >&2; exit 3",
            "failed: your session has ended",
        ),
        ("exit 3", "failed: exit status: 3"),
        ("echo secret-but-no-json", "wrote no `ExecCredential`"),
        (
            "echo '{\"status\": {}}'",
            "gave neither a token nor a certificate",
        ),
        (
            "echo '{\"status\": {\"clientCertificateData\": \"PEM\"}}'",
            "without its key",
        ),
        (
            "echo '{\"status\": {\"clientCertificateData\": \"a secret\", \"clientKeyData\": \"a secret\"}}'",
            "gave no usable certificate",
        ),
    ] {
        let error = ask_as(&server, script(text)).await;
        let text = error.to_string();
        assert!(
            text.contains(expected) && text.contains("a terminal"),
            "{text}"
        );
        assert!(!text.contains("secret"), "{text}");
    }
    let mut missing = script("");
    missing["exec"]["command"] = "./login-of-the-lab".into();
    let error = ask_as(&server, missing).await.to_string();
    assert!(error.contains("install the login of the lab"), "{error}");
    assert!(server.received_requests().await.unwrap().is_empty());
}
