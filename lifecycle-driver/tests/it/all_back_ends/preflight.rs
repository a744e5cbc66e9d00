//! `check` for every kind of document, before and after its resources exist.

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

use crate::support::event_collection::run_with_events;
use crate::support::palette_fixture::{PaletteFixture, start_palette};
use crate::support::request_history::write_summaries;
use crate::support::running_clock::maas_client;
use crate::support::sample_documents::{EXAMPLE, example_cluster};

const POOLS: &str = include_str!("../../../../examples/pools.yaml");
const GATEWAY: &str = include_str!("../../../../examples/gateway.yaml");

fn find_plan_check(preflight: &Preflight) -> &Check {
    let plan = preflight.check(CheckName::Plan);
    plan.unwrap_or_else(|| panic!("{preflight}"))
}

fn error_problems(preflight: &Preflight) -> Vec<&Problem> {
    let problems = preflight.problems();
    problems.filter(|problem| problem.is_error()).collect()
}

async fn create_example_cluster(fixture: &PaletteFixture) -> ClusterDocument {
    let (document, _) = example_cluster();
    crate::support::palette_fixture::create_cluster(fixture, &document).await;
    document
}

/// The 1-based number of the first line of the example that contains `text`.
fn example_line_number(text: &str) -> usize {
    let line = EXAMPLE.lines().position(|line| line.contains(text));
    line.unwrap() + 1
}

#[tokio::test(start_paused = true)]
async fn new_cluster_gets_the_creation_preflight_checks() {
    let fixture = start_palette().await;
    let (document, positions) = example_cluster();
    let found = fixture.driver.check((&document, &positions)).await;
    assert!(found.ok && found.addresses.is_some(), "{found}");
    assert_eq!(
        find_plan_check(&found).summary,
        "5 nodes to add, 0 to replace, 0 to remove"
    );
    let mut large = document.clone();
    large.workers[0].size = 20;
    let found = fixture.driver.check((&large, &positions)).await;
    let [missing] = error_problems(&found)[..] else {
        panic!("{found}");
    };
    assert_eq!(missing.code, "E_CAPACITY", "once, and not again as a plan");
    let text = missing.to_string();
    assert!(
        text.contains("would compose VMs on lxdhost, virshhost"),
        "{text}"
    );
    assert_eq!(
        find_plan_check(&found).outcome,
        CheckOutcome::Skipped,
        "{found}"
    );
    assert_eq!(write_summaries(&fixture.testbed), Vec::<String>::new());
}

#[tokio::test(start_paused = true)]
async fn running_cluster_fails_preflight_only_for_problems_that_block_the_update() {
    let fixture = start_palette().await;
    let document = create_example_cluster(&fixture).await;
    let sent = write_summaries(&fixture.testbed).len();
    let found = fixture.driver.check(&document).await;
    assert!(found.ok, "{found}");
    assert_eq!(
        find_plan_check(&found).summary,
        "no changes, already up to date"
    );

    let mut larger = document.clone();
    larger.workers[0].size += 1;
    let found = fixture.driver.check(&larger).await;
    assert!(found.ok, "{found}");
    assert_eq!(
        find_plan_check(&found).summary,
        "1 node to add, 0 to replace, 0 to remove"
    );
    larger.workers[0].size = 20;
    let found = fixture.driver.check(&larger).await;
    let codes: Vec<&str> = error_problems(&found).iter().map(|it| &*it.code).collect();
    assert_eq!(codes, ["E_CAPACITY"], "{found}");

    let text = EXAMPLE.replace("domain: lab.test", "domain: other.test");
    let elsewhere = AnyDocument::parse(&text, "cluster.yaml").unwrap();
    let found = fixture.driver.check(&elsewhere.cluster().unwrap()).await;
    let [refused] = error_problems(&found)[..] else {
        panic!("{found}");
    };
    let line = refused.position.map(|position| position.line as usize);
    assert_eq!(
        line,
        Some(example_line_number("domain: lab.test")),
        "{refused}"
    );
    assert_eq!(
        write_summaries(&fixture.testbed).len(),
        sent,
        "`check` must not write"
    );
}

#[tokio::test(start_paused = true)]
async fn cluster_that_is_still_provisioning_is_not_reported_as_up_to_date() {
    let fixture = start_palette().await;
    fixture.testbed.clock().set_speed(100.0).unwrap();
    let (document, _) = example_cluster();
    let mut creation = fixture.driver.apply(&document, &ApplyOptions::new());
    while let Some(event) = creation.next().await {
        if matches!(&event.kind, EventKind::Created { resource } if resource.kind == ResourceKind::Cluster)
        {
            break;
        }
    }
    // A new cluster takes a moment to appear in searches.
    fixture
        .testbed
        .clock()
        .sleep(std::time::Duration::from_secs(10))
        .await;
    let preview = fixture.driver.preview(&document).await.unwrap();
    assert_eq!(preview.unfinished, Some(Unfinished::Creation), "{preview}");
    assert!(preview.feasible && preview.has_work() && !preview.is_new);
    let text = preview.to_string();
    assert!(
        text.contains("Creation is still in progress") && text.contains("Estimated time: "),
        "{text}"
    );
    assert!(fixture.driver.check(&document).await.ok);
    fixture.testbed.clock().set_speed(1500.0).unwrap();
    creation.finish().await.unwrap();
    let preview = fixture.driver.preview(&document).await.unwrap();
    assert!(!preview.has_work(), "{preview}");
}

/// A renamed pool is a new pool, which needs machines before the old pool releases any.
#[tokio::test(start_paused = true)]
async fn renaming_a_pool_requires_free_machines_for_the_whole_new_pool() {
    let fixture = start_palette().await;
    let mut document = create_example_cluster(&fixture).await;
    document.workers[0].name = "renamed".to_owned();
    let found = fixture.driver.check(&document).await;
    let [missing] = error_problems(&found)[..] else {
        panic!("{found}");
    };
    let found = (missing.code.as_str(), missing.path.as_str());
    assert_eq!(found, ("E_CAPACITY", "/workers/0"), "{missing}");
    let (refused, _) = run_with_events(fixture.driver.apply(&document, &ApplyOptions::new())).await;
    assert_eq!(refused.unwrap_err().code(), "E_CAPACITY");
}

fn management_cluster_at(server: &str, folder: &std::path::Path) -> ManagementCluster {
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

#[tokio::test(start_paused = true)]
async fn maas_checks_still_run_if_the_management_cluster_is_unreachable() {
    let fixture = start_palette().await;
    let (mut document, _) = example_cluster();
    document.managed_by = ManagedBy::ClusterApi;
    let folder = tempfile::tempdir().unwrap();
    let maas = maas_client(&fixture.testbed, fixture.testbed.maas_api_key());
    // A loopback address with no listener.
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    drop(listener);
    let driver = Driver::cluster_api(management_cluster_at(&address, folder.path()), maas).unwrap();
    let found = driver.check(&document).await;
    let machines = found.check(CheckName::Machines).unwrap();
    assert!(
        machines.summary.contains("workers in zone default: need 1"),
        "{found}"
    );
    let skipped = find_plan_check(&found);
    assert_eq!(skipped.outcome, CheckOutcome::Skipped, "{found}");
    assert!(
        skipped
            .summary
            .starts_with("no management cluster is available: "),
        "{found}"
    );
    assert!(found.ok, "{found}");
    document.image = Some("ubuntu/none".to_owned());
    assert!(!driver.check(&document).await.ok);
}

#[tokio::test(start_paused = true)]
async fn each_driver_rejects_documents_of_another_back_end() {
    let fixture = start_palette().await;
    let clusters = AnyDriver::Clusters(Box::new(fixture.driver.clone()));
    let client = maas_client(&fixture.testbed, fixture.testbed.maas_api_key());
    let pools = AnyDriver::Pools(Box::new(PoolDriver::new(client)));
    for (text, managed_by, driver, other) in [
        (EXAMPLE, ManagedBy::Palette, &clusters, &pools),
        (GATEWAY, ManagedBy::Palette, &clusters, &pools),
        (POOLS, ManagedBy::Engine, &pools, &clusters),
    ] {
        let document = AnyDocument::parse(text, "document.yaml").unwrap();
        assert_eq!(document.managed_by(), managed_by);
        let found = driver.check(&document).await.unwrap();
        assert!(!found.checks.is_empty(), "{found}");
        let refused = other.check(&document).await.unwrap_err();
        assert_eq!(refused.kind(), ErrorKind::InvalidInput, "{refused}");
        assert!(
            refused
                .message()
                .contains(&format!("\"{}\"", document.name())),
            "{refused}"
        );
    }
    let pools_of = AnyDocument::parse(POOLS, "pools.yaml").unwrap();
    assert!(pools.check(&pools_of).await.unwrap().ok);
    assert_eq!(write_summaries(&fixture.testbed), Vec::<String>::new());
}

#[tokio::test(start_paused = true)]
async fn palette_driver_rejects_documents_meant_for_direct_maas_management() {
    let fixture = start_palette().await;
    let driver = AnyDriver::Clusters(Box::new(fixture.driver.clone()));
    for text in [EXAMPLE, GATEWAY] {
        let text = text.replace(
            "https://palette.example.com",
            &fixture.testbed.palette_url(),
        );
        let text = format!("{text}\nmanaged_by: engine\n");
        let document = AnyDocument::parse(&text, "document.yaml").unwrap();
        let found = driver.check(&document).await.unwrap().to_string();
        assert!(
            found.contains("`managed_by: engine` cannot be applied"),
            "{found}"
        );
        let applying = driver.apply(&document, &ApplyOptions::new());
        let error = applying.unwrap().await.unwrap_err();
        assert!(
            error
                .message()
                .contains("`managed_by: engine` cannot be applied"),
            "{error}"
        );
    }
    let document =
        AnyDocument::parse(&format!("{EXAMPLE}\nmanaged_by: engine\n"), "document.yaml").unwrap();
    let preview = driver.preview(&document).await.unwrap().to_string();
    assert!(preview.contains("cluster_api"), "{preview}");
    assert_eq!(write_summaries(&fixture.testbed), Vec::<String>::new());
}
