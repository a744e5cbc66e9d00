//! Plans agree with what the provider and kubeadm make of a document.

use lifecycle_core::Version;
use lifecycle_driver::ApplyOptions;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::profiles_fixture::assert_contains;
use crate::support::sample_documents::edge_cluster;

#[tokio::test]
async fn new_address_range_or_domain_is_refused() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;

    document.network.pod_cidr = "10.200.0.0/16".parse().ok();
    let applied = management.driver.apply(&document, &ApplyOptions::new());
    assert_contains(
        applied.await.unwrap_err(),
        &["cannot change `network/pod_cidr`"],
    );

    document.domain = "maas".to_owned();
    let error = management
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap_err();
    assert_contains(&error, &["cannot change `domain`"]);
    assert!(management.objects.lock().unwrap().written.is_empty());
}

#[tokio::test]
async fn ignored_value_is_refused_unless_the_cluster_has_no_record() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    let apply = async |document: &_| {
        management
            .driver
            .apply(document, &ApplyOptions::new())
            .await
    };
    document.time_zone = Some("Europe/Berlin".to_owned());
    assert_contains(
        apply(&document).await.unwrap_err(),
        &["`time_zone` has no effect"],
    );

    for object in management.objects.lock().unwrap().all.values_mut() {
        if let Some(annotations) = object["metadata"]
            .get_mut("annotations")
            .and_then(|it| it.as_object_mut())
        {
            annotations.remove("palette-maas/ignored");
        }
    }
    for _ in 0..2 {
        assert_eq!(apply(&document).await.unwrap().changes, []);
    }
    document.time_zone = Some("Asia/Tokyo".to_owned());
    assert_contains(
        apply(&document).await.unwrap_err(),
        &["`time_zone` has no effect"],
    );
}

#[tokio::test]
async fn zone_move_keeps_the_pool_at_its_size() {
    let mut document = edge_cluster();
    document.workers[0].size = 2;
    document.workers[0].machines.availability_zones = vec!["zone-a".to_owned()];
    let management = FakeManagementCluster::start_in_region(&document, 120).await;

    document.workers[0]
        .machines
        .availability_zones
        .push("zone-b".to_owned());
    let preview = management.driver.preview(&document).await.unwrap();
    assert_eq!(preview.plan.min_available["edge/workers"], 2, "{preview}");
    assert!(!preview.to_string().contains("W_BELOW"), "{preview}");
    assert_contains(preview, &["namespace lab"]);
}

#[tokio::test]
async fn intermediate_image_has_the_operating_system_of_the_document() {
    let mut document = edge_cluster();
    document.image = Some("custom/u-2204-0-k-1335-0".to_owned());
    document.kubernetes_version = Some(Version::new(1, 33, 5));
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    management.upload_image("custom/rocky-92-0-k-1343-0").await;
    management.upload_image("custom/u-2204-0-k-1352-0").await;

    document.image = Some("u-2204-0-k-1352-0".to_owned());
    document.kubernetes_version = Some(Version::new(1, 35, 2));
    assert_contains(
        management.driver.preview(&document).await.unwrap(),
        &["none with this operating system"],
    );

    management.upload_image("custom/u-2204-0-k-1341-0").await;
    assert_contains(
        management.driver.preview(&document).await.unwrap(),
        &["by way of custom/u-2204-0-k-1341-0"],
    );
}

#[tokio::test]
async fn new_cluster_is_checked_with_its_dns_suffix_and_the_default_service_range() {
    let management = FakeManagementCluster::start("ubuntu/jammy").await;
    let mut document = edge_cluster();
    document.network.pod_cidr = "10.100.0.0/16".parse().ok();
    document.network.service_cidr = None;

    for (length, is_feasible) in [(56, true), (57, false)] {
        document.name = "e".repeat(length);
        let preview = management.driver.preview(&document).await.unwrap();
        assert_eq!(preview.feasible, is_feasible, "{preview}");
        assert!(
            preview
                .warnings
                .iter()
                .any(|warning| warning.message.contains("default service CIDR"))
        );
        assert_eq!(
            cluster_api::manifests(&document, &cluster_api::Options::new()).is_ok(),
            is_feasible
        );
    }
}

#[tokio::test]
async fn saved_replacement_of_an_autoscaled_pool_covers_an_added_node() {
    let mut document = edge_cluster();
    let pool = &mut document.workers[0];
    (pool.size, pool.min_size, pool.max_size) = (1, Some(1), Some(3));
    let management = FakeManagementCluster::start_with_cluster(&document).await;

    document.workers[0].machines.min_cpu -= 1;
    let preview = management.driver.preview(&document).await.unwrap();
    assert_contains(&preview, &["covers up to 3"]);
    let key = ("MachineDeployment".to_owned(), "edge-workers".to_owned());
    management.objects.lock().unwrap().put(
        key,
        &serde_json::json!({"spec": {"replicas": 2}}),
        false,
    );

    let driver = management.driver.clone().plan(&preview.agreement.unwrap());
    driver
        .apply(&document, &ApplyOptions::new().approve_repave(true))
        .await
        .unwrap();
    assert_eq!(management.objects.lock().unwrap().released.len(), 2);
}
