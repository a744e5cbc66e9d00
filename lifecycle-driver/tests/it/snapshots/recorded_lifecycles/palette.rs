//! Lifecycle of a Palette cluster.

use std::sync::Arc;
use std::time::Duration;

use lifecycle_driver::{ApplyOptions, EventKind};
use testbed::{Fault, FaultKind};

use super::transcript::Transcript;
use super::{match_deploying, match_step, slow_polling, small_cluster};
use crate::support::fault_injection::inject_fault;
use crate::support::simulated_time::{palette_driver, testbed_builder};

const CREATES: &str = "/v1/spectroclusters/maas";
const MACHINES: &str = "/MAAS/api/2.0/machines/";

fn status_fault(status: u16) -> FaultKind {
    FaultKind::Status {
        status,
        retry_after: None,
        body: None,
    }
}

fn match_waiting(event: &EventKind) -> Option<()> {
    match_step(event, "waiting until edge-lab is as described")
}

pub(super) async fn record_lifecycle() -> String {
    let testbed = testbed_builder().start().await.unwrap();
    let driver = palette_driver(&testbed).watch(slow_polling());
    let region = testbed.region();
    let unapproved = ApplyOptions::new();
    let approved = ApplyOptions::new().approve_repave(true);
    let mut transcript = Transcript::new(&testbed, Arc::default());
    let mut cluster = small_cluster();

    transcript.begin_section("More machines than there are");
    let mut large = small_cluster();
    large.workers[0].size = 70;
    transcript.record_result("preview", driver.preview(&large).await);
    transcript
        .record_to_end(driver.apply(&large, &unapproved))
        .await;

    transcript.begin_section(
        "Creation: an answer gets lost, a machine fails, and MAAS is away for a while",
    );
    transcript.record_result("preview", driver.preview(&cluster).await);
    let _lost_response = inject_fault(
        &testbed,
        Fault::new("POST", CREATES, status_fault(504))
            .deed_done()
            .times(1),
    );
    let mut creating = driver.apply(&cluster, &unapproved);
    let machine = transcript
        .record_until(&mut creating, match_deploying)
        .await;
    region
        .fail_deployment(&machine, "the disk is gone")
        .unwrap();
    let _outage = inject_fault(
        &testbed,
        Fault::new("GET", MACHINES, status_fault(503))
            .after(2)
            .times(12),
    );
    transcript.record_to_end(creating).await;

    transcript.begin_section("The same again");
    transcript.record_result("preview", driver.preview(&cluster).await);
    transcript
        .record_to_end(driver.apply(&cluster, &unapproved))
        .await;

    transcript.begin_section("Another profile, which nobody has approved");
    cluster.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    cluster.kubernetes_version = "1.33.4".parse().ok();
    transcript.record_result("preview", driver.preview(&cluster).await);
    transcript
        .record_to_end(driver.apply(&cluster, &unapproved))
        .await;

    transcript.begin_section("Approved, with too little time");
    let hasty = slow_polling().timeout(Duration::from_secs(600));
    let hasty = driver.clone().watch(hasty);
    transcript
        .record_to_end(hasty.apply(&cluster, &approved))
        .await;

    transcript.begin_section("Another run goes on");
    transcript.record_result("preview", driver.preview(&cluster).await);
    transcript
        .record_to_end(driver.apply(&cluster, &unapproved))
        .await;

    transcript.begin_section("Somebody else changes the same pool");
    let before = cluster.clone();
    cluster.workers[0].size = 2;
    let mut growing = driver.apply(&cluster, &unapproved);
    transcript.record_until(&mut growing, match_waiting).await;
    let mut shrinking = driver.apply(&before, &unapproved);
    transcript.record_until(&mut shrinking, match_waiting).await;
    drop(shrinking);
    transcript.record_to_end(growing).await;

    transcript.begin_section("Others take the machines that are needed");
    cluster.workers[0].size = 3;
    let mut growing = driver.apply(&cluster, &unapproved);
    transcript
        .record_until(&mut growing, |event| match_step(event, "changing the pool"))
        .await;
    let mut free = region.machines();
    free.retain(|machine| machine.status == "Ready");
    for machine in &free {
        region.allocate(&machine.system_id, "user1", "").unwrap();
    }
    transcript.record_to_end(growing).await;
    for machine in &free {
        region.release(&machine.system_id, false).unwrap();
    }

    transcript.begin_section("Somebody deletes it meanwhile");
    let mut growing = driver.apply(&cluster, &unapproved);
    transcript.record_until(&mut growing, match_waiting).await;
    let mut deleting = driver.delete(&cluster.name);
    let begins = |event: &EventKind| {
        let begins = matches!(event, EventKind::State { state, .. } if state == "Deleting");
        begins.then_some(())
    };
    transcript.record_until(&mut deleting, begins).await;
    transcript.record_to_end(growing).await;
    transcript.record_to_end(deleting).await;
    transcript.into_text()
}
