//! What `check` says of documents of every kind, whether what they describe exists or not.

use std::path::Path;

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::any::{AnyDocument, AnyDriver};
use lifecycle_driver::pools::PoolDriver;
use lifecycle_driver::{
    ApplyOptions, Check, CheckName, CheckOutcome, Driver, EventKind, ManagementCluster, Preflight,
    Problem, ResourceKind, Unfinished,
};
use sdk_transport::ErrorKind;
use serde_json::json;

use crate::support::documents::{EXAMPLE, document};
use crate::support::events::told;
use crate::support::palette::{Bench, bench};
use crate::support::requests::changes;
use crate::support::scaled_time::maas;

const POOLS: &str = include_str!("../../../../examples/pools.yaml");
const GATEWAY: &str = include_str!("../../../../examples/gateway.yaml");

fn plan(preflight: &Preflight) -> &Check {
    let plan = preflight.check(CheckName::Plan);
    plan.unwrap_or_else(|| panic!("{preflight}"))
}

fn errors(preflight: &Preflight) -> Vec<&Problem> {
    let problems = preflight.problems();
    problems.filter(|problem| problem.is_error()).collect()
}

async fn created(bench: &Bench) -> ClusterDocument {
    let (document, _) = document();
    crate::support::palette::created(bench, &document).await;
    document
}

/// The place of a text in the example.
fn line_of(text: &str) -> usize {
    let line = EXAMPLE.lines().position(|line| line.contains(text));
    line.unwrap() + 1
}

#[tokio::test(flavor = "multi_thread")]
async fn a_new_cluster_is_checked_as_before_its_creation() {
    let bench = bench().await;
    let (document, positions) = document();
    let found = bench.driver.check((&document, &positions)).await;
    assert!(found.ok && found.addresses.is_some(), "{found}");
    assert_eq!(plan(&found).summary, "edge-lab will be created");
    let mut large = document.clone();
    large.workers[0].size = 20;
    let found = bench.driver.check((&large, &positions)).await;
    let [missing] = errors(&found)[..] else {
        panic!("{found}");
    };
    assert_eq!(missing.code, "E_CAPACITY", "once, and not again as a plan");
    let text = missing.to_string();
    assert!(
        text.contains("would make virtual machines on lxdhost, virshhost"),
        "{text}"
    );
    assert_eq!(plan(&found).outcome, CheckOutcome::Skipped, "{found}");
    assert_eq!(changes(&bench.testbed), Vec::<String>::new());
}

#[tokio::test(flavor = "multi_thread")]
async fn of_a_running_cluster_only_what_keeps_it_from_changing_is_an_error() {
    let bench = bench().await;
    let document = created(&bench).await;
    let sent = changes(&bench.testbed).len();
    let found = bench.driver.check(&document).await;
    assert!(found.ok, "{found}");
    assert_eq!(plan(&found).summary, "edge-lab is as described");

    let mut larger = document.clone();
    larger.workers[0].size += 1;
    let found = bench.driver.check(&larger).await;
    assert!(found.ok, "{found}");
    assert_eq!(plan(&found).summary, "No node of edge-lab will be replaced");
    larger.workers[0].size = 20;
    let found = bench.driver.check(&larger).await;
    let codes: Vec<&str> = errors(&found).iter().map(|it| &*it.code).collect();
    assert_eq!(codes, ["E_CAPACITY"], "{found}");

    let text = EXAMPLE.replace("domain: lab.test", "domain: other.test");
    let elsewhere = AnyDocument::parse(&text, "cluster.yaml").unwrap();
    let found = bench.driver.check(&elsewhere.cluster().unwrap()).await;
    let [refused] = errors(&found)[..] else {
        panic!("{found}");
    };
    let line = refused.position.map(|position| position.line as usize);
    assert_eq!(line, Some(line_of("domain: lab.test")), "{refused}");
    assert_eq!(changes(&bench.testbed).len(), sent, "nothing is changed");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cluster_that_is_still_being_created_is_not_as_described_yet() {
    let bench = bench().await;
    bench.testbed.clock().set_speed(100.0).unwrap();
    let (document, _) = document();
    let mut creation = bench.driver.apply(&document, &ApplyOptions::new());
    while let Some(event) = creation.next().await {
        if matches!(&event.kind, EventKind::Created { resource } if resource.kind == ResourceKind::Cluster)
        {
            break;
        }
    }
    let preview = bench.driver.preview(&document).await.unwrap();
    assert_eq!(preview.unfinished, Some(Unfinished::Creation), "{preview}");
    assert!(preview.feasible && preview.has_work() && !preview.is_new);
    let text = preview.to_string();
    assert!(
        text.starts_with("edge-lab is still being created; it takes about "),
        "{text}"
    );
    assert!(bench.driver.check(&document).await.ok);
    bench.testbed.clock().set_speed(1500.0).unwrap();
    creation.finish().await.unwrap();
    let preview = bench.driver.preview(&document).await.unwrap();
    assert!(!preview.has_work(), "{preview}");
}

/// A pool with another name is another pool. It needs machines before the old one gives its back.
#[tokio::test(flavor = "multi_thread")]
async fn a_pool_that_takes_the_place_of_another_one_needs_machines_beside_it() {
    let bench = bench().await;
    let mut document = created(&bench).await;
    document.workers[0].name = "renamed".to_owned();
    let found = bench.driver.check(&document).await;
    let [missing] = errors(&found)[..] else {
        panic!("{found}");
    };
    let found = (missing.code.as_str(), missing.path.as_str());
    assert_eq!(found, ("E_CAPACITY", "/workers/0"), "{missing}");
    let (refused, _) = told(bench.driver.apply(&document, &ApplyOptions::new())).await;
    assert_eq!(refused.unwrap_err().code(), "E_CAPACITY");
}

fn management(server: &str, folder: &std::path::Path) -> ManagementCluster {
    let file = folder.join("management.kubeconfig");
    let text = json!({
        "current-context": "lab",
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "admin"}}],
        "clusters": [{"name": "lab", "cluster": {"server": server}}],
        "users": [{"name": "admin", "user": {"token": "a-token"}}],
    });
    std::fs::write(&file, text.to_string()).unwrap();
    ManagementCluster::new().kubeconfig(file)
}

#[tokio::test(flavor = "multi_thread")]
async fn without_a_management_cluster_maas_is_checked_and_the_rest_is_skipped() {
    let bench = bench().await;
    let (mut document, _) = document();
    document.managed_by = ManagedBy::ClusterApi;
    let folder = tempfile::tempdir().unwrap();
    let maas = maas(&bench.testbed, bench.testbed.maas_api_key());
    // Nobody listens there.
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    drop(listener);
    let driver = Driver::cluster_api(management(&address, folder.path()), maas).unwrap();
    let found = driver.check(&document).await;
    let machines = found.check(CheckName::Machines).unwrap();
    assert!(
        machines.summary.contains("workers in zone default need 1"),
        "{found}"
    );
    let skipped = plan(&found);
    assert_eq!(skipped.outcome, CheckOutcome::Skipped, "{found}");
    assert!(
        skipped
            .summary
            .starts_with("no management cluster was asked: "),
        "{found}"
    );
    assert!(found.ok, "{found}");
    document.image = Some("ubuntu/none".to_owned());
    assert!(!driver.check(&document).await.ok);
}

#[tokio::test(flavor = "multi_thread")]
async fn each_document_has_the_driver_that_carries_it_out() {
    let bench = bench().await;
    let clusters = AnyDriver::Clusters(Box::new(bench.driver.clone()));
    let client = maas(&bench.testbed, bench.testbed.maas_api_key());
    let pools = AnyDriver::Pools(Box::new(PoolDriver::new(client)));
    for (text, who, driver, other) in [
        (EXAMPLE, ManagedBy::Palette, &clusters, &pools),
        (GATEWAY, ManagedBy::Palette, &clusters, &pools),
        (POOLS, ManagedBy::Engine, &pools, &clusters),
    ] {
        let document = AnyDocument::parse(text, "document.yaml").unwrap();
        assert_eq!(document.managed_by(), who);
        let found = driver.check(&document).await.unwrap();
        assert!(!found.checks.is_empty(), "{found}");
        let refused = other.check(&document).await.unwrap_err();
        assert_eq!(refused.kind(), ErrorKind::InvalidInput, "{refused}");
        assert!(refused.message().starts_with(document.name()), "{refused}");
    }
    let pools_of = AnyDocument::parse(POOLS, "pools.yaml").unwrap();
    assert!(pools.check(&pools_of).await.unwrap().ok);
    assert_eq!(changes(&bench.testbed), Vec::<String>::new());
}

#[tokio::test(flavor = "multi_thread")]
async fn nobody_takes_a_cluster_of_the_engine_for_one_of_palette() {
    let bench = bench().await;
    let driver = AnyDriver::Clusters(Box::new(bench.driver.clone()));
    for text in [EXAMPLE, GATEWAY] {
        let text = text.replace(
            "https://console.spectrocloud.com",
            &bench.testbed.palette_url(),
        );
        let text = format!("{text}\nmanaged_by: engine\n");
        let document = AnyDocument::parse(&text, "document.yaml").unwrap();
        let found = driver.check(&document).await.unwrap().to_string();
        assert!(found.contains("straight on MAAS"), "{found}");
        let applying = driver.apply(&document, &ApplyOptions::new(), Path::new("unused.yaml"));
        let error = applying.unwrap().await.unwrap_err();
        assert!(error.message().contains("straight on MAAS"), "{error}");
    }
    let document =
        AnyDocument::parse(&format!("{EXAMPLE}\nmanaged_by: engine\n"), "document.yaml").unwrap();
    let preview = driver.preview(&document).await.unwrap().to_string();
    assert!(preview.contains("cluster_api"), "{preview}");
    assert_eq!(changes(&bench.testbed), Vec::<String>::new());
}
