//! Serves a [`BootstrapCluster`] over HTTP.

use std::path::Path;
use std::sync::{Arc, Mutex};

use serde_json::json;
use wiremock::{Mock, MockServer, Request, ResponseTemplate, matchers::any};

use super::bootstrap_cluster::{BootstrapCluster, write_kubeconfig};
use super::profiles_fixture::ProfilesFixture;

/// Starts the server, and makes the fixture's driver install gateways through it. The kubeconfig is saved in `folder`.
pub(crate) async fn serve_bootstrap_cluster(
    lab: &mut ProfilesFixture,
    folder: &Path,
) -> (MockServer, Arc<Mutex<BootstrapCluster>>) {
    let server = MockServer::start().await;
    lab.set_rules(json!({"applies_manifests": false}));
    let kubeconfig = write_kubeconfig(folder, &server.uri(), &["kind-lab"]);
    lab.driver = lab.driver.clone().bootstrap_kubeconfig(kubeconfig);

    let cluster = Arc::new(Mutex::new(BootstrapCluster::default()));
    let shared = cluster.clone();
    let palette = lab.testbed.palette();
    let respond = move |request: &Request| {
        let body = shared
            .lock()
            .unwrap()
            .respond(&palette, request.url.path(), &request.body);
        ResponseTemplate::new(if body.is_some() { 200 } else { 404 }).set_body_json(body)
    };
    Mock::given(any())
        .respond_with(respond)
        .mount(&server)
        .await;
    (server, cluster)
}
