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
    match_step(
        event,
        "edge-lab (cluster): waiting for the update to finish",
    )
}

pub(super) async fn record_lifecycle() -> String {
    let testbed = testbed_builder().start().await.unwrap();
    let driver = palette_driver(&testbed).watch(slow_polling());
    let region = testbed.region();
    let unapproved = ApplyOptions::new();
    let approved = ApplyOptions::new().approve_repave(true);
    let mut transcript = Transcript::new(&testbed, Arc::default());
    let mut cluster = small_cluster();

    transcript.begin_section("Not enough machines");
    let mut large = small_cluster();
    large.workers[0].size = 70;
    transcript.record_result("preview", driver.preview(&large).await);
    transcript
        .record_to_end(driver.apply(&large, &unapproved))
        .await;

    transcript.begin_section("Creation: a lost response, a failed deployment and a MAAS outage");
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

    transcript.begin_section("Unchanged document");
    transcript.record_result("preview", driver.preview(&cluster).await);
    transcript
        .record_to_end(driver.apply(&cluster, &unapproved))
        .await;

    transcript.begin_section("New profile version without approval");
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

    transcript.begin_section("The next run resumes");
    transcript.record_result("preview", driver.preview(&cluster).await);
    transcript
        .record_to_end(driver.apply(&cluster, &unapproved))
        .await;

    transcript.begin_section("Another client changes the same pool");
    let before = cluster.clone();
    cluster.workers[0].size = 2;
    let mut growing = driver.apply(&cluster, &unapproved);
    transcript.record_until(&mut growing, match_waiting).await;
    let mut shrinking = driver.apply(&before, &unapproved);
    transcript.record_until(&mut shrinking, match_waiting).await;
    drop(shrinking);
    transcript.record_to_end(growing).await;

    transcript.begin_section("Another user allocates the required machines");
    cluster.workers[0].size = 3;
    let mut growing = driver.apply(&cluster, &unapproved);
    transcript
        .record_until(&mut growing, |event| {
            match_step(event, "workers (pool): updating")
        })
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

    transcript.begin_section("Another client deletes the cluster during an update");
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
