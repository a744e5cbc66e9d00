//! Unattended installation of a gateway through a bootstrap cluster.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use lifecycle_driver::{ApplyOptions, DocumentSet, PLAN_CHANGED, SetOptions};
use serde_json::json;
use tempfile::TempDir;
use wiremock::MockServer;

use crate::support::bootstrap_cluster::{BootstrapCluster, write_kubeconfig};
use crate::support::bootstrap_server::serve_bootstrap_cluster;
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, gateway_with};
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::watch_options;

struct Site {
    lab: ProfilesFixture,
    cluster: Arc<Mutex<BootstrapCluster>>,
    server: MockServer,
    folder: TempDir,
    /// A gateway, a profile, and a cluster that uses both.
    documents: DocumentSet,
}

async fn start() -> Site {
    let mut lab = ProfilesFixture::start().await;
    let folder = tempfile::tempdir().unwrap();
    let (server, cluster) = serve_bootstrap_cluster(&mut lab, folder.path()).await;

    let mut gateway = gateway_with(json!({}));
    gateway.machines.min_disk_gb = 0;
    lab.fields["cluster_profile"] = json!({"name": "base", "version": "1.0.0"});
    lab.fields["cloud_account"] = json!({"name": "shop", "gateway": "north"});
    let texts = [
        json!(gateway).to_string(),
        include_str!("../../../../examples/profile.yaml").to_owned(),
        lab.fields.to_string(),
    ];
    for (index, text) in texts.iter().enumerate() {
        std::fs::write(folder.path().join(format!("{index}.yaml")), text).unwrap();
    }
    Site {
        documents: DocumentSet::read([folder.path()]).unwrap(),
        lab,
        cluster,
        server,
        folder,
    }
}

#[tokio::test]
async fn site_is_built_by_one_call_after_a_failed_registration() {
    let site = start().await;
    let (driver, options) = (&site.lab.driver, SetOptions::new());
    assert_contains(
        driver.preview_set(&site.documents, &options).await.unwrap(),
        &["kind-lab", &site.server.uri()],
    );

    site.cluster.lock().unwrap().lacks_image = true;
    let impatient = driver
        .clone()
        .watch(watch_options().timeout(Duration::from_secs(600)));
    let error = impatient
        .apply_set(&site.documents, &options)
        .await
        .unwrap_err()
        .to_string();
    assert_contains(&error, &["jet-system/jet-1 is Pending (ImagePullBackOff"]);

    let objects = site.cluster.lock().unwrap().objects.clone();
    let code = objects
        .values()
        .find_map(|it| it["data"]["pairingCode"].as_str())
        .unwrap();
    assert!(!error.contains(code), "{error}");
    assert_contains(json!(objects), &["\"defaultMode\":420"]);

    site.cluster.lock().unwrap().lacks_image = false;
    driver.apply_set(&site.documents, &options).await.unwrap();
    assert_eq!(site.cluster.lock().unwrap().objects, objects);

    // The temporary cluster is no longer needed.
    std::fs::remove_file(site.folder.path().join("bootstrap.kubeconfig")).unwrap();
    site.lab.testbed.history().clear();
    driver.apply_set(&site.documents, &options).await.unwrap();
    assert_eq!(write_summaries(&site.lab.testbed), [""; 0]);
}

#[tokio::test]
async fn only_the_checked_cluster_gets_the_manifest() {
    let site = start().await;
    let (driver, gateway) = (&site.lab.driver, gateway_with(json!({})));
    let plan = driver.preview(&gateway).await.unwrap().agreement.unwrap();

    for (contexts, denies_access, expected) in [
        (
            &["kind-lab", "production"][..],
            false,
            "exactly one context",
        ),
        (&["production"], false, PLAN_CHANGED),
        (&["kind-lab"], true, "create namespaces"),
    ] {
        write_kubeconfig(site.folder.path(), &site.server.uri(), contexts);
        site.cluster.lock().unwrap().denies_access = denies_access;
        let run = driver
            .clone()
            .plan(&plan)
            .apply(&gateway, &ApplyOptions::new());
        assert_contains(run.await.unwrap_err(), &[expected]);
    }
    assert!(site.cluster.lock().unwrap().objects.is_empty());
    assert_eq!(write_summaries(&site.lab.testbed), [""; 0]);
}
