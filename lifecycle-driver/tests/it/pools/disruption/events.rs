//! Kubernetes Events tell the cluster's users why a node is out of service.

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};

use crate::support::workers_fixture::WorkersFixture;

fn reasons(lab: &WorkersFixture) -> Vec<String> {
    lab.kubernetes
        .state()
        .events
        .iter()
        .map(|it| it["reason"].as_str().unwrap().to_owned())
        .collect()
}

#[tokio::test]
async fn restart_reports_each_transition_once() {
    let lab = WorkersFixture::start(1, "").await;
    lab.driver()
        .service(&lab.file, &ServiceOptions::new())
        .await
        .unwrap();
    assert_eq!(
        reasons(&lab),
        ["DrainStarted", "Restarting", "BackInService"]
    );
}

#[tokio::test]
async fn blocked_drain_is_reported_once() {
    let lab = WorkersFixture::start(2, "").await;
    lab.add_pods(true);
    lab.driver()
        .apply(&lab.edited(1, "jammy"))
        .await
        .unwrap_err();
    assert_eq!(reasons(&lab), ["DrainStarted", "DrainBlocked"]);
}

#[tokio::test]
async fn fence_is_reported() {
    let lab = WorkersFixture::start(1, "repair: {restart_after_s: 60, fence: true}").await;
    lab.hang(&lab.names[0]);
    lab.driver()
        .repair(&lab.file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(reasons(&lab), ["Restarting", "Fenced", "BackInService"]);
}

#[tokio::test]
async fn rejected_event_stops_nothing() {
    let lab = WorkersFixture::start(1, "").await;
    lab.kubernetes
        .state()
        .forbidden
        .extend(["create events".to_owned()]);
    let boots = lab.boots()[0];
    lab.driver()
        .service(&lab.file, &ServiceOptions::new())
        .await
        .unwrap();
    assert_eq!((lab.boots()[0], reasons(&lab).len()), (boots + 1, 0));
}
