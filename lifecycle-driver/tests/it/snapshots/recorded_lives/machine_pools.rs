//! The life of machine pools.

use std::sync::Arc;
use std::time::Duration;

use lifecycle_driver::pools::PoolDriver;
use testbed::{Fault, FaultKind};

use super::record::Record;
use super::{deploying, seldom};
use crate::support::faults::inject_fault;
use crate::support::pools::pools;
use crate::support::simulated_time::{builder, maas};

pub(super) async fn life() -> String {
    let testbed = builder().start().await.unwrap();
    let driver = PoolDriver::new(maas(&testbed)).watch(seldom());
    let mut record = Record::new(&testbed, Arc::default());

    record.begin("More machines than there are");
    record.end(driver.apply(&pools(70, "a: 1"))).await;

    record.begin("Creation: an answer gets lost, and a machine fails");
    record.answer("preview", driver.preview(&pools(2, "a: 1")).await);
    let lost = FaultKind::Status {
        status: 504,
        retry_after: None,
        body: None,
    };
    let lost = Fault::new("POST", "/MAAS/api/2.0/machines/", lost).op("allocate");
    let _fault = inject_fault(&testbed, lost.deed_done().times(1));
    let mut creating = driver.apply(&pools(2, "a: 1"));
    let machine = record.until(&mut creating, deploying).await;
    let region = testbed.region();
    region
        .fail_deployment(&machine, "the disk is gone")
        .unwrap();
    record.end(creating).await;

    record.begin("The same again");
    record.answer("preview", driver.preview(&pools(2, "a: 1")).await);
    record.end(driver.apply(&pools(2, "a: 1"))).await;

    record.begin("Another text for the machines, with too little time");
    record.answer("preview", driver.preview(&pools(2, "a: 2")).await);
    let hasty = seldom().timeout(Duration::from_secs(300));
    let hasty = driver.clone().watch(hasty);
    record.end(hasty.apply(&pools(2, "a: 2"))).await;

    record.begin("Another run goes on");
    record.end(driver.apply(&pools(2, "a: 2"))).await;

    record.begin("A smaller pool");
    record.answer("preview", driver.preview(&pools(1, "a: 2")).await);
    record.end(driver.apply(&pools(1, "a: 2"))).await;

    record.begin("Deletion");
    record.end(driver.delete("lab")).await;
    record.text()
}
