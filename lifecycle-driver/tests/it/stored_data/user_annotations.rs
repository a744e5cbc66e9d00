//! The comment of a release that carries a member's workload annotations through a redeployment.

use maas_client::ReleaseOptions;

use super::fixture::{read, read_field};
use crate::support::pools_fixture::HOUR;
use crate::support::stored_data::StoredPools;

const NAME: &str = "57d45a7a/interrupted-redeployment";

#[tokio::test]
async fn resumed_redeployment_restores_the_stored_annotations() {
    let stored: StoredPools = read(NAME);
    let lab = stored.load().await;
    let region = lab.testbed.region();
    let system_id: String = read_field(NAME, "/machines/0/system_id");

    region
        .allocate(&system_id, "admin", "palette-maas.lab")
        .unwrap();
    let release = ReleaseOptions::new().comment(read_field::<String>(NAME, "/release_comment"));
    lab.maas
        .machine(&system_id)
        .release(&release)
        .await
        .unwrap();
    lab.testbed.clock().advance(HOUR).await;

    lab.admin.apply(&stored.document()).await.unwrap();
    let annotations = region.machine(&system_id).unwrap().annotations;
    assert_eq!(annotations["contact"], "on call db@example.com");
    assert_eq!(annotations["team"], "databases");
}
