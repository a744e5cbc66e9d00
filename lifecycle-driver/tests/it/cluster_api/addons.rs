//! An apply is done when the workload cluster has the add-ons.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::ApplyOptions;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::profiles_fixture::assert_contains;
use crate::support::sample_documents::edge_cluster;

pub(super) fn addon(kind: &str, name: &str) -> String {
    format!("apiVersion: v1\nkind: {kind}\nmetadata: {{name: {name}, namespace: kube-system}}\n")
}

fn with_addon(kind: &str, name: &str) -> ClusterDocument {
    let mut document = edge_cluster();
    document.addons = vec![addon(kind, name)];
    document
}

#[tokio::test]
async fn rejected_addon_fails_each_apply_until_it_is_corrected() {
    for kind in ["ConfigMap", "Secret"] {
        let management = FakeManagementCluster::start_with_cluster(&with_addon(kind, "old")).await;
        management.objects.lock().unwrap().rejected_addon_text = Some("bad");
        let (driver, clock) = (&management.driver, management.testbed.clock());
        let bad = with_addon(kind, "bad");

        for _ in 0..2 {
            let started = clock.now();
            let error = driver.apply(&bad, &ApplyOptions::new()).await.unwrap_err();
            assert_contains(&error, &["rejected an add-on", "edge-addons-1"]);
            assert!(clock.now().duration_since(started).as_secs() >= 300);
        }
        assert!(driver.preview(&bad).await.unwrap().has_work());
        let condition = driver
            .status("edge")
            .await
            .unwrap()
            .conditions
            .pop()
            .unwrap();
        assert_eq!(
            [condition.name, condition.status],
            ["AddonsApplied", "False"]
        );

        let applied = driver
            .apply(&with_addon(kind, "new"), &ApplyOptions::new())
            .await
            .unwrap();
        assert!(!applied.to_string().contains("cannot confirm"), "{applied}");
    }
}

#[tokio::test]
async fn result_that_is_outdated_or_forbidden_is_a_warning() {
    for is_forbidden in [false, true] {
        let management =
            FakeManagementCluster::start_with_cluster(&with_addon("ConfigMap", "old")).await;
        management.objects.lock().unwrap().ignores_addons = !is_forbidden;
        management.objects.lock().unwrap().forbidden_kind =
            is_forbidden.then_some("ClusterResourceSetBinding");

        let applied = management
            .driver
            .apply(&with_addon("ConfigMap", "new"), &ApplyOptions::new())
            .await;
        assert_contains(applied.unwrap(), &["cannot confirm"]);
    }
}

#[tokio::test]
async fn addons_that_kubectl_has_applied_are_described() {
    let document = with_addon("ConfigMap", "settings");
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    for ((_, name), object) in &mut management.objects.lock().unwrap().all {
        if name.starts_with("edge-addons") {
            object["metadata"]["labels"].take();
        }
    }

    assert_eq!(
        management.driver.describe("edge").await.unwrap().addons,
        document.addons
    );
    assert_contains(
        management.driver.preview(&edge_cluster()).await.unwrap(),
        &["does not uninstall"],
    );
}
