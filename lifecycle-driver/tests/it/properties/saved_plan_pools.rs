//! Saved plans for machine pools: a run makes only the planned changes, or fails.

use lifecycle_core::{Code, Pct};
use lifecycle_driver::pools::{PoolDriver, PoolsDocument, ServiceOptions};
use lifecycle_driver::{PLAN_CHANGED, SavedPlan, TOO_MANY_LOST};
use sdk_transport::ErrorKind;
use serde_json::{Value, json};

use crate::support::fault_injection::fail_next_deploy;
use crate::support::pools_fixture::{allocated_hostnames, start_region, storage_pool};
use crate::support::request_history::write_requests;

async fn saved_plan_for(driver: &PoolDriver, file: &PoolsDocument) -> SavedPlan {
    let preview = driver.preview(file).await.unwrap();
    preview.agreement.unwrap()
}

#[tokio::test(start_paused = true)]
async fn saved_plan_does_not_release_machines_added_after_it_was_saved() {
    let (_testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(1, "a: 1")).await.unwrap();
    let agreement = saved_plan_for(&driver, &storage_pool(2, "a: 1")).await;
    assert_eq!((agreement.lost.len(), agreement.taken["storage"]), (0, 1));

    driver.apply(&storage_pool(5, "a: 1")).await.unwrap();
    let mine = driver.clone().plan(&agreement);
    let error = mine.apply(&storage_pool(2, "a: 1")).await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert!(error.to_string().contains("nothing was changed"), "{error}");
    assert_eq!(
        error.details().unwrap()["more"].as_array().unwrap().len(),
        3
    );
    assert_eq!(allocated_hostnames(&client).await.len(), 5);

    // A new plan includes the releases, and succeeds.
    let agreement = saved_plan_for(&driver, &storage_pool(2, "a: 1")).await;
    assert_eq!(agreement.machines_lost(), 3);
    let mine = driver.plan(&agreement);
    mine.apply(&storage_pool(2, "a: 1")).await.unwrap();
    assert_eq!(allocated_hostnames(&client).await.len(), 2);
}

/// The machines in the plan are gone, but this plan did not release them.
#[tokio::test(start_paused = true)]
async fn saved_plan_is_rejected_after_the_pools_are_recreated() {
    let (testbed, driver, _) = start_region().await;
    driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
    // Expand First starts each replacement with an allocation.
    let mut newer = storage_pool(2, "a: 2");
    newer.document.pools[0].rolling_update = lifecycle_core::Strategy::ExpandFirst;
    let agreement = saved_plan_for(&driver, &newer).await;
    driver.delete("lab").await.unwrap();
    driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
    testbed.history().clear();
    let error = driver.plan(&agreement).apply(&newer).await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert!(error.to_string().contains("nothing was changed"), "{error}");
    let sent = write_requests(&testbed);
    assert!(
        sent.iter().all(|it| it.query.contains("annotations")),
        "{sent:#?}"
    );
}

#[tokio::test(start_paused = true)]
async fn interrupted_apply_resumes_with_the_same_saved_plan() {
    let (testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
    let document = storage_pool(3, "a: 2");
    let preview = driver.preview(&document).await.unwrap();
    // The first planned machine fails to deploy, and another machine is allocated instead.
    let mut actions = preview.plan.steps.iter().flat_map(|step| &step.actions);
    let taking = actions.find(|action| action.verb.name() == "allocate");
    let unlucky = client.machine(taking.unwrap().verb.system_id().unwrap());
    let hostname = unlucky.get().await.unwrap().hostname;
    let _failure = fail_next_deploy(&testbed, &hostname);
    let agreement = preview.agreement.unwrap();
    assert_eq!((agreement.lost.len(), agreement.taken["storage"]), (2, 3));
    let driver = driver.plan(&agreement);
    for events in 1.. {
        let mut operation = driver.apply(&document);
        let mut count = 0;
        while count < events && operation.next().await.is_some() {
            count += 1;
        }
        if count == events {
            continue;
        }
        match operation.finish().await {
            Ok(_) => break,
            // A second machine may have timed out between two runs.
            Err(error) if error.code() == Code::Frozen.as_str() => {
                driver.resume("lab").await.unwrap();
            }
            Err(error) => panic!("{error}"),
        }
    }
    assert_eq!(allocated_hostnames(&client).await.len(), 3);
    // A plan for `apply` does not authorize a deletion.
    let error = driver.delete("lab").await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput, "{error}");
    assert!(testbed.leftovers().len() >= 3);
}

/// An operator removes one machine while another is being added.
#[tokio::test(start_paused = true)]
async fn machine_removal_missing_from_the_saved_plan_fails_the_apply() {
    let (_testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
    let before = allocated_hostnames(&client).await;
    let document = storage_pool(3, "a: 1");
    let agreement = saved_plan_for(&driver, &document).await;
    let mut apply = driver.clone().plan(&agreement).apply(&document);
    while let Some(event) = apply.next().await {
        if event.to_string().ends_with(": allocating") {
            break;
        }
    }
    let leaving = before.first().unwrap();
    driver.remove("lab", leaving).await.unwrap();
    let error = apply.finish().await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert!(error.to_string().contains(leaving), "{error}");
    assert!(
        allocated_hostnames(&client).await.is_superset(&before),
        "{error}"
    );
}

#[tokio::test(start_paused = true)]
async fn deletion_and_rolling_restart_enforce_their_saved_plans() {
    let (_testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(1, "a: 1")).await.unwrap();
    let deletion = driver.preview_delete("lab", None).await.unwrap();
    let options = ServiceOptions::new().allow_power_cut(true);
    let service = driver
        .preview_service(&storage_pool(1, "a: 1"), &options)
        .await;
    let service = service.unwrap().agreement.unwrap();
    assert_eq!(service.lost.len(), 1);

    driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
    let deleting = driver.clone().plan(&deletion.agreement.unwrap());
    let error = deleting.delete("lab").await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    let servicing = driver.clone().plan(&service);
    let error = servicing.service(&storage_pool(2, "a: 1"), &options).await;
    assert_eq!(error.unwrap_err().code(), PLAN_CHANGED);
    assert_eq!(allocated_hostnames(&client).await.len(), 2);

    let deletion = driver.preview_delete("lab", None).await.unwrap();
    assert_eq!(deletion.machines.len(), 2);
    let deleting = driver.plan(&deletion.agreement.unwrap());
    deleting.delete("lab").await.unwrap();
    assert!(allocated_hostnames(&client).await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn release_limit_blocks_a_change_that_replaces_the_whole_pool() {
    let (_testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(3, "a: 1")).await.unwrap();
    let mut wrong = storage_pool(3, "a: 2");
    wrong.document.max_lost = Some(Pct::Percent(67));
    let preview = driver.preview(&wrong).await.unwrap();
    assert!(
        preview.warnings.iter().any(|it| it.code == TOO_MANY_LOST),
        "{preview}"
    );
    let error = driver.apply(&wrong).await.unwrap_err();
    assert_eq!(error.code(), TOO_MANY_LOST, "{error}");
    assert!(error.message().contains("3 of 3"), "{error}");
    // The driver's limit overrides the limit in the document.
    let driver = driver.max_lost(Pct::Count(3));
    driver.apply(&wrong).await.unwrap();
    assert_eq!(allocated_hostnames(&client).await.len(), 3);
}

#[tokio::test(start_paused = true)]
async fn mismatched_or_tampered_saved_plan_is_rejected() {
    let (_testbed, driver, client) = start_region().await;
    let plan = saved_plan_for(&driver, &storage_pool(1, "a: 1")).await;
    let refused = async |plan: &SavedPlan, file: &PoolsDocument| {
        let error = driver.clone().plan(plan).apply(file).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::InvalidInput);
        error.message().to_owned()
    };
    let other = refused(&plan, &storage_pool(1, "a: 2")).await;
    assert!(
        other.contains("a different version of the document"),
        "{other}"
    );
    let edited = |pointer: &str, value: Value| -> SavedPlan {
        let mut plan = serde_json::to_value(&plan).unwrap();
        *plan.pointer_mut(pointer).unwrap() = value;
        serde_json::from_value(plan).unwrap()
    };
    let changed = refused(
        &edited("/taken/storage", json!(9)),
        &storage_pool(1, "a: 1"),
    )
    .await;
    assert!(changed.contains("was modified"), "{changed}");
    let newer = refused(&edited("/version", json!(2)), &storage_pool(1, "a: 1")).await;
    assert!(newer.contains("version 2"), "{newer}");
    assert!(allocated_hostnames(&client).await.is_empty());
}
