//! A repair that was killed while `node02` was off and fenced, with a volume still attached.

use jiff::Timestamp;
use lifecycle_driver::pools::RepairOptions;
use serde_json::json;

use super::fixture::load_workers;

#[tokio::test]
async fn stored_fence_waits_for_the_volume_and_ends_after_one_reboot() {
    let lab = load_workers("fence-in-progress").await;
    let taints = || lab.node("node02")["spec"]["taints"].clone();
    let (stored_taints, boots) = (taints(), lab.boots());
    let (user_taint, fence) = (&stored_taints[0], &stored_taints[1]);
    let fenced_at: Timestamp = fence["timeAdded"].as_str().unwrap().parse().unwrap();

    let mut repair = lab.driver().repair(&lab.file, &RepairOptions::new());
    let log = lab.run_until(&mut repair, || !lab.is_off("node02")).await;
    let fenced_for = lab.testbed.clock().now().duration_since(fenced_at);
    assert!(fenced_for.as_mins() >= 5, "{fenced_for}: {log}");
    assert!(
        log.contains("not all of its pods and volumes have moved"),
        "{log}"
    );
    assert_eq!(taints(), stored_taints);

    assert_eq!(repair.await.unwrap().machines, ["node02"]);
    assert_eq!(taints(), json!([user_taint]));
    assert!(lab.node("node02")["metadata"]["annotations"]["palette-maas.fenced"].is_null());
    assert_eq!(lab.boots(), [boots[0] + 1, boots[1], boots[2]]);
}
