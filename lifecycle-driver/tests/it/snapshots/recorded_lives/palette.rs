//! The life of a cluster through Palette.

use std::sync::Arc;
use std::time::Duration;

use lifecycle_driver::{ApplyOptions, EventKind};
use testbed::{Fault, FaultKind};

use super::record::Record;
use super::{deploying, is_step, seldom, small};
use crate::support::faults::inject_fault;
use crate::support::simulated_time::{builder, driver};

const CREATES: &str = "/v1/spectroclusters/maas";
const MACHINES: &str = "/MAAS/api/2.0/machines/";

fn status(status: u16) -> FaultKind {
    FaultKind::Status {
        status,
        retry_after: None,
        body: None,
    }
}

fn waits(event: &EventKind) -> Option<()> {
    is_step(event, "waiting until edge-lab is as described")
}

pub(super) async fn life() -> String {
    let testbed = builder().start().await.unwrap();
    let driver = driver(&testbed).watch(seldom());
    let region = testbed.region();
    let asks = ApplyOptions::new();
    let approved = ApplyOptions::new().approve_repave(true);
    let mut record = Record::new(&testbed, Arc::default());
    let mut cluster = small();

    record.begin("More machines than there are");
    let mut large = small();
    large.workers[0].size = 70;
    record.answer("preview", driver.preview(&large).await);
    record.end(driver.apply(&large, &asks)).await;

    record.begin("Creation: an answer gets lost, a machine fails, and MAAS is away for a while");
    record.answer("preview", driver.preview(&cluster).await);
    let _lost_response = inject_fault(
        &testbed,
        Fault::new("POST", CREATES, status(504))
            .deed_done()
            .times(1),
    );
    let mut creating = driver.apply(&cluster, &asks);
    let machine = record.until(&mut creating, deploying).await;
    region
        .fail_deployment(&machine, "the disk is gone")
        .unwrap();
    let _outage = inject_fault(
        &testbed,
        Fault::new("GET", MACHINES, status(503)).after(2).times(12),
    );
    record.end(creating).await;

    record.begin("The same again");
    record.answer("preview", driver.preview(&cluster).await);
    record.end(driver.apply(&cluster, &asks)).await;

    record.begin("Another profile, which nobody has approved");
    cluster.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    cluster.kubernetes_version = "1.33.4".parse().ok();
    record.answer("preview", driver.preview(&cluster).await);
    record.end(driver.apply(&cluster, &asks)).await;

    record.begin("Approved, with too little time");
    let hasty = seldom().timeout(Duration::from_secs(600));
    let hasty = driver.clone().watch(hasty);
    record.end(hasty.apply(&cluster, &approved)).await;

    record.begin("Another run goes on");
    record.answer("preview", driver.preview(&cluster).await);
    record.end(driver.apply(&cluster, &asks)).await;

    record.begin("Somebody else changes the same pool");
    let before = cluster.clone();
    cluster.workers[0].size = 2;
    let mut growing = driver.apply(&cluster, &asks);
    record.until(&mut growing, waits).await;
    let mut shrinking = driver.apply(&before, &asks);
    record.until(&mut shrinking, waits).await;
    drop(shrinking);
    record.end(growing).await;

    record.begin("Others take the machines that are needed");
    cluster.workers[0].size = 3;
    let mut growing = driver.apply(&cluster, &asks);
    record
        .until(&mut growing, |event| is_step(event, "changing the pool"))
        .await;
    let mut free = region.machines();
    free.retain(|machine| machine.status == "Ready");
    for machine in &free {
        region.allocate(&machine.system_id, "user1", "").unwrap();
    }
    record.end(growing).await;
    for machine in &free {
        region.release(&machine.system_id, false).unwrap();
    }

    record.begin("Somebody deletes it meanwhile");
    let mut growing = driver.apply(&cluster, &asks);
    record.until(&mut growing, waits).await;
    let mut deleting = driver.delete(&cluster.name);
    let begins = |event: &EventKind| {
        let begins = matches!(event, EventKind::State { state, .. } if state == "Deleting");
        begins.then_some(())
    };
    record.until(&mut deleting, begins).await;
    record.end(growing).await;
    record.end(deleting).await;
    record.text()
}
