//! Changes that another client makes while `apply` runs.

use lifecycle_driver::ApplyOptions;
use sdk_transport::ErrorKind;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::sample_documents::edge_cluster;

#[tokio::test(start_paused = true)]
async fn creation_keeps_a_pool_that_another_client_adds() {
    let document = edge_cluster();
    let mut extended = document.clone();
    let mut extra = document.workers[0].clone();
    extra.name = "extra".parse().unwrap();
    extended.workers.push(extra);
    let other = FakeManagementCluster::start_with_cluster(&extended).await;
    let mut added = other.objects.lock().unwrap().all.clone();
    added.retain(|(_, name), _| name.contains("extra"));
    assert!(added.keys().any(|(kind, _)| kind == "MachineDeployment"));

    let management = FakeManagementCluster::start(document.image.as_deref().unwrap()).await;
    let objects = || management.objects.lock().unwrap();
    let mut creation = management.driver.apply(&document, &ApplyOptions::new());
    while objects().machines().is_empty() {
        creation.next().await.unwrap();
    }
    objects().all.extend(added.clone());

    let error = creation.await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::StateConflict, "{error}");
    assert!(error.to_string().contains("extra"), "{error}");
    assert!(added.keys().all(|key| objects().all.contains_key(key)));
}
