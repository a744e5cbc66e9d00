//! The comment of a release that carries a Node's labels, annotations and taints through a redeployment.

use maas_client::ReleaseOptions;
use serde_json::Value;

use super::fixture::{load_workers, read_field};
use crate::support::pools_fixture::HOUR;

const NAME: &str = "01e37fc1/redeployed-node";

#[tokio::test]
async fn resumed_redeployment_restores_the_stored_node_settings() {
    let lab = load_workers(NAME).await;
    let system_id: String = read_field(NAME, "/machines/0/system_id");

    let region = lab.testbed.region();
    region
        .allocate(&system_id, "admin", "palette-maas.lab")
        .unwrap();
    let release = ReleaseOptions::new().comment(read_field::<String>(NAME, "/release_comment"));
    let machine = lab.maas.machine(&system_id);
    machine.release(&release).await.unwrap();
    lab.testbed.clock().advance(HOUR).await;

    lab.driver().apply(&lab.file).await.unwrap();
    assert_eq!(lab.machine("node02").distro_series, "noble");
    let node = lab.node("node02");
    let expected: Value = read_field(NAME, "/restored_node");
    for field in ["/metadata/labels", "/metadata/annotations", "/spec/taints"] {
        let stored = expected.pointer(field).unwrap();
        assert_eq!(node.pointer(field), Some(stored), "{field}");
    }
}
