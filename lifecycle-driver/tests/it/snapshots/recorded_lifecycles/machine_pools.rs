//! Lifecycle of machine pools.

use std::sync::Arc;
use std::time::Duration;

use lifecycle_driver::pools::PoolDriver;
use testbed::{Fault, FaultKind};

use super::transcript::Transcript;
use super::{match_deploying, slow_polling};
use crate::support::fault_injection::inject_fault;
use crate::support::pools_fixture::storage_pool;
use crate::support::simulated_time::{maas_client, testbed_builder};

pub(super) async fn record_lifecycle() -> String {
    let testbed = testbed_builder().start().await.unwrap();
    let driver = PoolDriver::new(maas_client(&testbed)).watch(slow_polling());
    let mut transcript = Transcript::new(&testbed, Arc::default());

    transcript.begin_section("Not enough machines");
    transcript
        .record_to_end(driver.apply(&storage_pool(70, "a: 1")))
        .await;

    transcript.begin_section("Creation: a lost response and a failed deployment");
    transcript.record_result("preview", driver.preview(&storage_pool(2, "a: 1")).await);
    let lost = FaultKind::Status {
        status: 504,
        retry_after: None,
        body: None,
    };
    let lost = Fault::new("POST", "/MAAS/api/2.0/machines/", lost).op("allocate");
    let _fault = inject_fault(&testbed, lost.deed_done().times(1));
    let mut creating = driver.apply(&storage_pool(2, "a: 1"));
    let machine = transcript
        .record_until(&mut creating, match_deploying)
        .await;
    let region = testbed.region();
    region
        .fail_deployment(&machine, "the disk is gone")
        .unwrap();
    transcript.record_to_end(creating).await;

    transcript.begin_section("Unchanged document");
    transcript.record_result("preview", driver.preview(&storage_pool(2, "a: 1")).await);
    transcript
        .record_to_end(driver.apply(&storage_pool(2, "a: 1")))
        .await;

    transcript.begin_section("New user data, with too little time");
    transcript.record_result("preview", driver.preview(&storage_pool(2, "a: 2")).await);
    let hasty = slow_polling().timeout(Duration::from_secs(300));
    let hasty = driver.clone().watch(hasty);
    transcript
        .record_to_end(hasty.apply(&storage_pool(2, "a: 2")))
        .await;

    transcript.begin_section("The next run resumes");
    transcript
        .record_to_end(driver.apply(&storage_pool(2, "a: 2")))
        .await;

    transcript.begin_section("A smaller pool");
    transcript.record_result("preview", driver.preview(&storage_pool(1, "a: 2")).await);
    transcript
        .record_to_end(driver.apply(&storage_pool(1, "a: 2")))
        .await;

    transcript.begin_section("Deletion");
    transcript.record_to_end(driver.delete("lab")).await;
    transcript.into_text()
}
