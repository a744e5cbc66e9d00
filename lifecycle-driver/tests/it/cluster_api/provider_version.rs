//! What a document may ask of the installed MAAS provider.

use lifecycle_driver::Problem;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::sample_documents::edge_cluster;

/// Version 0.8.0 is the first with maas-client-go 0.1.6, which sends all tags.
#[tokio::test]
async fn several_tags_need_a_provider_that_requests_them_all() {
    let mut document = edge_cluster();
    document.workers[0].machines.tags = vec!["gpu".into(), "nvme".into()];
    let management = FakeManagementCluster::start(document.image.as_deref().unwrap()).await;

    for (version, expected) in [
        (Some("v0.7.0"), (1, 0)),
        (Some("v0.8.0"), (0, 0)),
        (Some("v1.9.4"), (0, 1)),
        (None, (0, 1)),
    ] {
        management.objects.lock().unwrap().provider_version = version;
        let preview = management.driver.preview(&document).await.unwrap();
        let count = |problems: &[Problem]| {
            problems
                .iter()
                .filter(|it| it.message.contains("only the last"))
                .count()
        };
        assert_eq!(
            (count(&preview.blockers), count(&preview.warnings)),
            expected,
            "{version:?}"
        );
    }
}
