//! Approval of machine replacement in Cluster API clusters.

use lifecycle_core::ManagedBy;
use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::document::write;
use lifecycle_driver::{APPROVAL_NEEDED, ApplyOptions, EventKind};
use serde_json::{Value, json};

use crate::support::event_collection::run_with_events;
use crate::support::fake_management_cluster::{FakeManagementCluster, Objects};
use crate::support::sample_documents::edge_cluster;

const APPROVAL_ANNOTATION: &str = "/metadata/annotations/palette-maas~1approved";

#[tokio::test(start_paused = true)]
async fn machine_replacement_requires_approval() {
    let mut wanted = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&wanted).await;
    let (driver, objects) = (&management.driver, &management.objects);
    let before = objects.lock().unwrap().machines();
    let preview = driver.preview(&wanted).await.unwrap();
    assert!(
        preview.changes.is_empty() && !preview.needs_approval,
        "{preview}"
    );

    wanted.workers[0].machines.min_cpu += 1;
    let preview = driver.preview(&wanted).await.unwrap();
    assert!(
        preview.needs_approval && preview.replaces.len() == 2,
        "{preview}"
    );
    let text = preview.to_string();
    let (heading, changes) = text.split_once('\n').unwrap();
    assert!(
        heading.starts_with("Cluster edge (Cluster API, namespace lab; MAAS "),
        "{text}"
    );
    insta::assert_snapshot!("replacement_plan", changes);
    for options in [
        ApplyOptions::new(),
        ApplyOptions::new().wait_for_approval(true),
    ] {
        let error = driver.apply(&wanted, &options).await.unwrap_err();
        assert_eq!(error.code(), APPROVAL_NEEDED, "{error}");
        assert_eq!(
            error.details().unwrap()["replaces"],
            json!(preview.replaces)
        );
        assert!(error.to_string().contains("`approve_repave`"), "{error}");
    }
    assert_eq!(objects.lock().unwrap().written, Vec::<Value>::new());
    assert_eq!(objects.lock().unwrap().machines(), before);

    // A change that replaces no machine needs no approval.
    let mut described = edge_cluster();
    described.description = Some("Machines of the lab".to_owned());
    driver
        .apply(&described, &ApplyOptions::new())
        .await
        .unwrap();
    assert_eq!(objects.lock().unwrap().machines(), before);
}

/// The output of `describe` is serialized and parsed again, as it would be through a file.
#[tokio::test(start_paused = true)]
async fn plan_for_an_exported_cluster_document_has_no_changes() {
    let management = FakeManagementCluster::start_with_cluster(&edge_cluster()).await;
    let driver = &management.driver;
    let described = write(&driver.describe("edge").await.unwrap()).unwrap();
    let described = AnyDocument::parse(&described, "edge.yaml").unwrap();
    assert_eq!(described.managed_by(), ManagedBy::ClusterApi);
    let preview = driver.preview(&described.cluster().unwrap()).await.unwrap();
    assert!(preview.feasible && !preview.has_work(), "{preview}");
}

/// The update is interrupted after each of its events in turn.
#[tokio::test(start_paused = true)]
async fn interrupted_approved_update_resumes_without_a_second_approval() {
    let mut wanted = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&wanted).await;
    let (driver, objects) = (&management.driver, &management.objects);
    let before = objects.lock().unwrap().machines();
    wanted.control_plane.machines.min_cpu += 1;
    wanted.workers[0].machines.min_cpu += 1;
    let mut options = ApplyOptions::new().approve_repave(true);
    let mut events = 1;
    loop {
        let mut apply = driver.apply(&wanted, &options);
        let mut count = 0;
        while count < events && apply.next().await.is_some() {
            count += 1;
        }
        if count < events {
            apply.finish().await.unwrap();
            break;
        }
        drop(apply);
        events += 1;
        if !objects.lock().unwrap().written.is_empty() {
            options = ApplyOptions::new();
        }
    }
    assert_eq!(options.approve_repave, None, "it was stopped at least once");
    let now = objects.lock().unwrap().machines();
    assert!(now.is_disjoint(&before), "{now:?}");

    // The next change needs a new approval.
    let approval = |objects: &Objects| {
        let mut all = objects.all.values();
        all.find_map(|it| it.pointer(APPROVAL_ANNOTATION).cloned())
    };
    assert_eq!(approval(&objects.lock().unwrap()), None);
    let (applied, events) =
        run_with_events(driver.apply(&edge_cluster(), &ApplyOptions::new())).await;
    assert_eq!(applied.unwrap_err().code(), APPROVAL_NEEDED);
    assert!(!events.iter().any(|it| matches!(it, EventKind::Node { .. })));
}
