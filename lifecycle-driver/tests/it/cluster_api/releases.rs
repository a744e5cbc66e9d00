//! A repeated deletion, or a repeated removal of a pool, still knows the machines of the first run.

use std::time::Duration;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::ApplyOptions;
use sdk_transport::ErrorKind;

use crate::support::event_collection::{format_events, pause_at_event, run_with_events};
use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::profiles_fixture::assert_contains;
use crate::support::sample_documents::edge_cluster;
use crate::support::simulated_time::rare_polls;

const HOUR: Duration = Duration::from_secs(3600);

/// The fake controllers never touch MAAS, so a machine that a test deploys stays deployed.
struct Lab {
    management: FakeManagementCluster,
    /// The document without the pool `old`.
    document: ClusterDocument,
    /// The deployed machine of the pool `old`.
    hostname: String,
    system_id: String,
}

impl Lab {
    async fn start() -> Self {
        let document = edge_cluster();
        let mut before = document.clone();
        let mut old = before.workers[0].clone();
        (old.name, old.size) = ("old".to_owned(), 1);
        before.workers.push(old);

        let management = FakeManagementCluster::start_with_cluster(&before).await;
        let status = management.driver.status("edge").await.unwrap();
        let node = status.pool("old").next().unwrap().clone();
        let lab = Self {
            management,
            document,
            hostname: node.name,
            system_id: node.system_id.unwrap(),
        };
        lab.deploy().await;
        lab
    }

    async fn deploy(&self) {
        let region = self.management.testbed.region();
        region.allocate(&self.system_id, "admin", "").unwrap();
        region.deploy(&self.system_id, "").unwrap();
        self.management.testbed.clock().advance(HOUR).await;
    }

    /// Releases the machine, and deploys it again with the same MAAS user.
    async fn reuse(&self) {
        let region = self.management.testbed.region();
        region.release(&self.system_id, false).unwrap();
        self.management.testbed.clock().advance(HOUR).await;
        self.deploy().await;
    }

    async fn interrupt_deletion(&self) {
        let mut deletion = self.management.driver.delete("edge");
        pause_at_event(&mut deletion, "Deleted").await;
    }

    fn has_record(&self) -> bool {
        let objects = self.management.objects.lock().unwrap();
        let mut objects = objects.all.values();
        objects.any(|it| it["metadata"]["annotations"]["palette-maas/releasing"].is_string())
    }
}

#[tokio::test]
async fn machine_of_a_removed_pool_is_awaited_until_its_release() {
    let lab = Lab::start().await;
    let driver = lab.management.driver.clone();
    let driver = driver.watch(rare_polls().timeout(HOUR / 2));
    let refused = driver.apply(&lab.document, &ApplyOptions::new()).await;
    assert_eq!(refused.unwrap_err().code(), "APPROVAL_NEEDED");
    // The second run resumes the approved removal.
    for approves in [true, false] {
        let error = driver
            .apply(&lab.document, &ApplyOptions::new().approve_repave(approves))
            .await
            .unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
        assert_contains(error, &[&lab.hostname]);
    }

    let preview = driver.preview(&lab.document).await.unwrap();
    assert!(preview.has_changes(), "{preview}");
    assert_contains(preview, &[&lab.hostname]);
    let machines = driver.status("edge").await.unwrap().machines;
    assert!(
        machines
            .iter()
            .any(|it| it.hostname == lab.hostname && !it.back)
    );

    lab.reuse().await;
    assert!(!driver.preview(&lab.document).await.unwrap().has_changes());
    driver
        .apply(&lab.document, &ApplyOptions::new())
        .await
        .unwrap();
    assert!(!lab.has_record());
}

#[tokio::test]
async fn repeated_delete_names_the_machine_that_a_deleted_cluster_has_left() {
    let lab = Lab::start().await;
    lab.interrupt_deletion().await;

    let driver = &lab.management.driver;
    assert!(driver.preview_delete("edge").await.unwrap().feasible());
    let error = driver.delete("edge").await.unwrap_err();
    let deleted = lifecycle_driver::DeletedCluster::from_error(error).unwrap();
    let leftovers = deleted.leftovers.iter().map(|it| &it.resource.name);
    assert_eq!(Vec::from_iter(leftovers), [&lab.hostname]);

    assert!(!lab.has_record());
    let error = driver.delete("edge").await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
}

#[tokio::test]
async fn repeated_delete_ignores_a_machine_that_the_same_maas_user_has_reused() {
    let lab = Lab::start().await;
    lab.interrupt_deletion().await;
    lab.reuse().await;

    let deleted = lab.management.driver.delete("edge").await.unwrap();
    assert_eq!((deleted.duration_s, &*deleted.leftovers), (0, &[][..]));
    let mut machines = deleted.machines.iter();
    assert!(machines.any(|it| it.hostname == lab.hostname && it.back));
}

#[tokio::test]
async fn deletion_that_another_tool_has_begun_is_not_verified() {
    let lab = Lab::start().await;
    let key = ("Cluster".to_owned(), "edge".to_owned());
    let deleting = serde_json::json!({"metadata": {"deletionTimestamp": "2026-03-02T10:00:00Z"}});
    lab.management
        .objects
        .lock()
        .unwrap()
        .put(key, &deleting, false);

    let (deleted, events) = run_with_events(lab.management.driver.delete("edge")).await;
    assert_contains(format_events(&events), &["W_RELEASE_UNVERIFIED"]);
    assert_contains(
        lifecycle_driver::DeletedCluster::from_error(deleted.unwrap_err()).unwrap(),
        &["the release of its machines was not verified"],
    );
}
