//! Errors for kubeconfigs that do not lead to a usable management cluster. Mock responses follow the Kubernetes API
//! reference.

use std::path::Path;

use lifecycle_driver::{Driver, ManagementCluster};
use sdk_transport::{Error, ErrorKind};
use serde_json::{Value, json};
use wiremock::matchers::{any, header, path};
use wiremock::{Mock, MockServer, ResponseTemplate};

/// Calls `describe` against this API server, and returns the error.
async fn error_from_describe(server: &MockServer) -> Error {
    error_from_describe_as_user(server, json!({"token": "a-token"})).await
}

/// Calls `describe` with `user` as the kubeconfig's user entry, and returns the error.
async fn error_from_describe_as_user(server: &MockServer, user: Value) -> Error {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("management.kubeconfig");
    let text = json!({
        "current-context": "lab",
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "admin"}}],
        "clusters": [{"name": "lab", "cluster": {"server": server.uri()}}],
        "users": [{"name": "admin", "user": user}],
    });
    std::fs::write(&file, text.to_string()).unwrap();
    driver_for_kubeconfig(&file)
        .unwrap()
        .describe("edge")
        .await
        .unwrap_err()
}

fn driver_for_kubeconfig(kubeconfig: &Path) -> Result<lifecycle_driver::ClusterApiDriver, Error> {
    // No request is sent to this address.
    let maas = maas_client::Client::builder("http://127.0.0.1:9/MAAS");
    let maas = maas.api_key("a:b:c".parse().unwrap()).build().unwrap();
    Driver::cluster_api(ManagementCluster::new().kubeconfig(kubeconfig), maas)
}

fn status_response(code: u16, reason: &str) -> ResponseTemplate {
    let body = json!({"kind": "Status", "status": "Failure", "reason": reason, "message": reason, "code": code});
    ResponseTemplate::new(code).set_body_json(body)
}

#[tokio::test]
async fn expired_credentials_error_names_the_kubeconfig() {
    let server = MockServer::start().await;
    let response = status_response(401, "Unauthorized");
    Mock::given(any())
        .respond_with(response)
        .mount(&server)
        .await;
    let error = error_from_describe(&server).await;
    assert_eq!(error.kind(), ErrorKind::Unauthorized);
    let text = error.to_string();
    assert!(
        text.contains("management.kubeconfig; they have expired"),
        "{text}"
    );
}

#[tokio::test]
async fn missing_cluster_api_is_distinguished_from_an_outdated_version() {
    let server = MockServer::start().await;
    let nothing = status_response(404, "NotFound");
    Mock::given(any())
        .respond_with(nothing)
        .with_priority(9)
        .mount(&server)
        .await;
    let error = error_from_describe(&server).await;
    assert_eq!(error.kind(), ErrorKind::NotFound);
    let text = error.to_string();
    assert!(
        text.contains("is not installed in the management cluster"),
        "{text}"
    );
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
    let error = error_from_describe(&server).await;
    assert_eq!(error.kind(), ErrorKind::ServerTooOld);
    let text = error.to_string();
    assert!(
        text.contains("x-k8s.io/v1beta2") && text.contains("served versions: v1beta1"),
        "{text}"
    );
}

#[test]
fn missing_kubeconfig_is_rejected_before_any_request() {
    let error = driver_for_kubeconfig(Path::new("/nowhere/kubeconfig")).unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput);
    assert!(error.to_string().contains("/nowhere/kubeconfig"), "{error}");
}

/// A kubeconfig user whose exec plugin is this shell script. The script receives the cluster information.
#[cfg(unix)]
fn exec_plugin_user(text: &str) -> Value {
    json!({"exec": {
        "apiVersion": "client.authentication.k8s.io/v1", "command": "sh", "args": ["-c", text], "env": [{"name": "AUDIENCE", "value": "lab"}],
        "installHint": "install the login of the lab", "interactiveMode": "IfAvailable", "provideClusterInfo": true,
    }})
}

#[cfg(unix)]
#[tokio::test]
async fn exec_plugin_is_run_again_when_its_token_is_rejected() {
    let server = MockServer::start().await;
    let count = tempfile::NamedTempFile::new().unwrap();
    let count = count.path().display();
    let first = Mock::given(header("authorization", "Bearer lab-token-1"));
    let refused = first.respond_with(status_response(401, "Unauthorized"));
    refused.with_priority(1).mount(&server).await;
    let nothing = status_response(404, "NotFound");
    Mock::given(any())
        .respond_with(nothing)
        .mount(&server)
        .await;
    let user = exec_plugin_user(&format!(
        r#"echo "$KUBERNETES_EXEC_INFO" >> {count}
        echo '{{"kind": "ExecCredential", "status": {{"token": "'$AUDIENCE-token-$(wc -l < {count} | tr -d ' ')'"}}}}'"#
    ));
    let error = error_from_describe_as_user(&server, user).await;
    assert!(error.to_string().contains("clusterctl init"), "{error}");
    let exec_requests = std::fs::read_to_string(count.to_string()).unwrap();
    let exec_requests: Vec<Value> = exec_requests
        .lines()
        .map(|it| it.parse().unwrap())
        .collect();
    let calls = server.received_requests().await.unwrap().len();
    assert!(
        (2..calls).contains(&exec_requests.len()),
        "{exec_requests:?}"
    );
    // The request matches the one that kubectl 1.32 sends.
    let cluster = json!({"server": server.uri(), "config": null});
    let spec = json!({"interactive": false, "cluster": cluster});
    let expected = json!({"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "spec": spec});
    assert_eq!(exec_requests[0], expected);
}

#[cfg(unix)]
#[tokio::test]
async fn exec_plugin_failure_is_explained_without_leaking_its_output() {
    let server = MockServer::start().await;
    for (text, expected) in [
        (
            "echo one >&2; echo 'your session has ended' >&2; exit 3",
            "failed: your session has ended",
        ),
        ("exit 3", "failed: exit status: 3"),
        (
            "echo secret-but-no-json",
            "did not return an `ExecCredential`",
        ),
        (
            "echo '{\"status\": {}}'",
            "returned neither a token nor a certificate",
        ),
        (
            "echo '{\"status\": {\"clientCertificateData\": \"PEM\"}}'",
            "only one of the client certificate and its key",
        ),
        (
            "echo '{\"status\": {\"clientCertificateData\": \"a secret\", \"clientKeyData\": \"a secret\"}}'",
            "returned an invalid certificate",
        ),
    ] {
        let error = error_from_describe_as_user(&server, exec_plugin_user(text)).await;
        let text = error.to_string();
        assert!(
            text.contains(expected) && text.contains("a terminal"),
            "{text}"
        );
        assert!(!text.contains("secret"), "{text}");
    }
    let mut missing = exec_plugin_user("");
    missing["exec"]["command"] = "./login-of-the-lab".into();
    let error = error_from_describe_as_user(&server, missing)
        .await
        .to_string();
    assert!(error.contains("install the login of the lab"), "{error}");
    assert!(server.received_requests().await.unwrap().is_empty());
}
