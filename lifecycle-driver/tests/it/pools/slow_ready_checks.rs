//! Ready checks that take so long that the driver reads MAAS again before it plans.

use std::collections::BTreeSet;
use std::time::Duration;

use lifecycle_core::spec::KubernetesWorkers;
use lifecycle_driver::pools::PoolsDocument;

use crate::support::fake_kubernetes::FakeKubernetes;
use crate::support::pools_fixture::{PoolsFixture, allocated_hostnames, storage_pool};
use crate::support::simulated_time::watch_options;

#[tokio::test]
async fn node_is_deleted_if_its_release_ends_during_the_ready_checks() {
    let fixture = PoolsFixture::start().await;
    let kubernetes = FakeKubernetes::start().await;
    kubernetes.sync_with_deployments(&fixture.testbed);
    let folder = tempfile::tempdir().unwrap();
    kubernetes.write_kubeconfig(&folder.path().join("workers.kubeconfig"));
    let mut file = storage_pool(3, "a: 1");
    file.document.kubernetes = Some(KubernetesWorkers::new("workers.kubeconfig"));
    let path = folder.path().join("pools.yaml");
    let mut file = PoolsDocument::new(file.document, file.positions, path.to_str().unwrap());
    fixture.admin.apply(&file).await.unwrap();

    // The short interval lets a tick begin while the machine is still Releasing.
    let options = watch_options().interval(Duration::from_secs(1));
    let clock = fixture.testbed.clock();
    let driver = fixture.admin.clone().watch(options).is_ready(move |_| {
        let clock = clock.clone();
        async move {
            clock.advance(Duration::from_secs(120)).await;
            Ok(true)
        }
    });
    file.document.pools[0].size = 1;
    driver.apply(&file).await.unwrap();
    let nodes: BTreeSet<String> = kubernetes.state().nodes.keys().cloned().collect();
    assert_eq!(nodes, allocated_hostnames(&fixture.maas).await);
}
