//! A rolling restart that was killed after it had claimed `node02`, and before the drain.

use lifecycle_driver::pools::ServiceOptions;

use super::fixture::load_workers;
use crate::support::request_history::assert_no_power_cuts;
use crate::support::workers_fixture::WorkersFixture;

fn has_service_annotation(lab: &WorkersFixture) -> bool {
    let mut machines = lab.names.iter().map(|it| lab.machine(it));
    machines.any(|it| it.annotations.contains_key("palette-maas.service"))
}

#[tokio::test]
async fn next_service_run_takes_over_the_stored_claim() {
    let lab = load_workers("service-claimed").await;
    let boots = lab.boots();

    let serviced = lab
        .driver()
        .service(&lab.file, &ServiceOptions::new())
        .await;
    assert_eq!(serviced.unwrap().machines, lab.names);
    assert_eq!(lab.boots(), [boots[0] + 1, boots[1] + 1]);
    assert_eq!(lab.cordoned_nodes(), [""; 0]);
    assert!(!has_service_annotation(&lab));
    assert_no_power_cuts(&lab.testbed);
}

#[tokio::test]
async fn stored_claim_delays_a_scale_down_until_it_expires() {
    let lab = load_workers("service-claimed").await;
    let (start, boots) = (lab.testbed.clock().now(), lab.boots());

    let mut apply = lab.driver().apply(&lab.edited(1, "jammy"));
    let log = lab
        .run_until(&mut apply, || !lab.cordoned_nodes().is_empty())
        .await;
    // The claim lasts five minutes, and began just before the recording.
    let waited = lab.testbed.clock().now().duration_since(start);
    assert!(waited.as_mins() >= 4, "{waited}: {log}");

    assert_eq!(apply.await.unwrap().look.nodes.len(), 1);
    assert_eq!(lab.boots(), boots);
    assert!(!has_service_annotation(&lab));
}
