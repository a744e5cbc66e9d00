//! Pools whose generated objects would have the same name.

use lifecycle_driver::ApplyOptions;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::sample_documents::small_cluster_api_cluster;

#[test]
fn pool_cannot_have_the_name_of_another_pools_zone() {
    let mut document = small_cluster_api_cluster("edge", 2);
    document.workers.push(document.workers[0].clone());
    document.workers[0].name = "web".to_owned();
    document.workers[0].machines.availability_zones = vec!["east".to_owned(), "west".to_owned()];
    document.workers[1].name = "web-east".to_owned();

    let refused = cluster_api::manifests(&document, &Default::default()).unwrap_err();
    assert_eq!(refused.findings[0].path, "/workers/1/name");
    assert_eq!(
        refused.findings[0].message,
        r#"pool "web" in zone "east" and pool "web-east" would both be MachineDeployment edge-web-east"#
    );

    document.workers[1].name = "web-north".to_owned();
    cluster_api::manifests(&document, &Default::default()).unwrap();
}

#[tokio::test(start_paused = true)]
async fn cluster_cannot_take_over_the_objects_of_another_cluster() {
    let (mut first, mut second) = (
        small_cluster_api_cluster("edge", 1),
        small_cluster_api_cluster("edge-a", 1),
    );
    first.workers[0].name = "a-b".to_owned();
    second.workers[0].name = "b".to_owned();
    let management = FakeManagementCluster::start_with_cluster(&first).await;

    let error = management
        .driver
        .apply(&second, &ApplyOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.code(), "E_NAME_TAKEN", "{error}");
    assert!(
        error
            .to_string()
            .contains(r#""edge-a-b" already belongs to cluster "edge""#),
        "{error}"
    );
    assert!(
        management
            .driver
            .preview(&first)
            .await
            .unwrap()
            .changes
            .is_empty()
    );
}
