//! Saved plans for machine pools: a run makes only the planned changes, or fails.

use std::collections::BTreeMap;

use lifecycle_core::{Code, Pct};
use lifecycle_driver::pools::{PoolDriver, PoolsFile, ServiceOptions};
use lifecycle_driver::{Agreement, PLAN_CHANGED, TOO_MANY_LOST};
use maas_client::{Client, MachineFilter, NodeStatus};
use proptest::prelude::*;
use sdk_transport::ErrorKind;
use serde_json::{Value, json};

use crate::support::case_runners::check_async_property;
use crate::support::fault_injection::fail_next_deploy;
use crate::support::pools_fixture::{allocated_hostnames, start_region, storage_pool};
use crate::support::request_history::{write_requests, write_summaries};

async fn saved_plan_for(driver: &PoolDriver, file: &PoolsFile) -> Agreement {
    let preview = driver.preview(file).await.unwrap();
    preview.agreement.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn saved_plan_does_not_release_machines_added_after_it_was_saved() {
    let (_testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(1, "a: 1")).await.unwrap();
    let agreement = saved_plan_for(&driver, &storage_pool(2, "a: 1")).await;
    assert_eq!((agreement.lost.len(), agreement.taken["storage"]), (0, 1));

    driver.apply(&storage_pool(5, "a: 1")).await.unwrap();
    let mine = driver.clone().agreed(&agreement);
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
    let mine = driver.agreed(&agreement);
    mine.apply(&storage_pool(2, "a: 1")).await.unwrap();
    assert_eq!(allocated_hostnames(&client).await.len(), 2);
}

/// The machines in the plan are gone, but this plan did not release them.
#[tokio::test(flavor = "multi_thread")]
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
    let error = driver.agreed(&agreement).apply(&newer).await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert!(error.to_string().contains("nothing was changed"), "{error}");
    let sent = write_requests(&testbed);
    assert!(
        sent.iter().all(|it| it.query.contains("annotations")),
        "{sent:#?}"
    );
}

#[tokio::test(flavor = "multi_thread")]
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
    let driver = driver.agreed(&agreement);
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
#[tokio::test(flavor = "multi_thread")]
async fn machine_removal_missing_from_the_saved_plan_fails_the_apply() {
    let (_testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
    let before = allocated_hostnames(&client).await;
    let document = storage_pool(3, "a: 1");
    let agreement = saved_plan_for(&driver, &document).await;
    let mut apply = driver.clone().agreed(&agreement).apply(&document);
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

#[tokio::test(flavor = "multi_thread")]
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
    let deleting = driver.clone().agreed(&deletion.agreement.unwrap());
    let error = deleting.delete("lab").await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    let servicing = driver.clone().agreed(&service);
    let error = servicing.service(&storage_pool(2, "a: 1"), &options).await;
    assert_eq!(error.unwrap_err().code(), PLAN_CHANGED);
    assert_eq!(allocated_hostnames(&client).await.len(), 2);

    let deletion = driver.preview_delete("lab", None).await.unwrap();
    assert_eq!(deletion.machines.len(), 2);
    let deleting = driver.agreed(&deletion.agreement.unwrap());
    deleting.delete("lab").await.unwrap();
    assert!(allocated_hostnames(&client).await.is_empty());
}

#[tokio::test(flavor = "multi_thread")]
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

#[tokio::test(flavor = "multi_thread")]
async fn mismatched_or_tampered_saved_plan_is_rejected() {
    let (_testbed, driver, client) = start_region().await;
    let plan = saved_plan_for(&driver, &storage_pool(1, "a: 1")).await;
    let refused = async |plan: &Agreement, file: &PoolsFile| {
        let error = driver.clone().agreed(plan).apply(file).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::InvalidInput);
        error.message().to_owned()
    };
    let other = refused(&plan, &storage_pool(1, "a: 2")).await;
    assert!(
        other.contains("a different version of the document"),
        "{other}"
    );
    let edited = |pointer: &str, value: Value| -> Agreement {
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

/// The installation ID of each deployed machine, by system ID.
async fn deployed_installations(client: &Client) -> BTreeMap<String, Option<i64>> {
    let deployed = MachineFilter::new().status([NodeStatus::Deployed]);
    let machines = client.machines().list(&deployed).await.unwrap();
    let machines = machines.iter();
    machines
        .map(|it| (it.system_id.clone(), it.current_installation_result_id))
        .collect()
}

/// An action of another user between saving a plan and applying it.
#[derive(Clone, Debug)]
enum Interference {
    Applies { size: u32, text: u32 },
    DeletesAndApplies { size: u32 },
    Breaks { machine: usize },
    Nothing,
}

fn concurrent_change_strategy() -> impl Strategy<Value = Interference> {
    prop_oneof![
        (0..5_u32, 1..4_u32).prop_map(|(size, text)| Interference::Applies { size, text }),
        (1..4_u32).prop_map(|size| Interference::DeletesAndApplies { size }),
        (0..3_usize).prop_map(|machine| Interference::Breaks { machine }),
        Just(Interference::Nothing),
    ]
}

#[test]
fn allocations_and_releases_never_exceed_the_saved_plan() {
    let sizes = (1..4_u32, 0..5_u32, 1..3_u32);
    check_async_property(
        12,
        (sizes, concurrent_change_strategy()),
        async |((before, size, text), interference)| {
            assert_apply_stays_within_plan(before, size, text, &interference).await;
        },
    );
}

#[test]
fn rolling_restart_touches_only_the_machines_in_the_saved_plan() {
    check_async_property(
        6,
        (1..4_u32, concurrent_change_strategy()),
        async |(before, interference)| {
            let (testbed, driver, client) = start_region().await;
            let file = storage_pool(before, "a: 1");
            driver.apply(&file).await.unwrap();
            let options = ServiceOptions::new().allow_power_cut(true);
            let plan = driver.preview_service(&file, &options).await.unwrap();
            let plan = plan.agreement.unwrap();
            make_concurrent_change(&driver, &client, &interference).await;
            let sent = write_summaries(&testbed).len();
            let servicing = driver.agreed(&plan).service(&file, &options).await;
            for change in &write_summaries(&testbed)[sent..] {
                let mut named = plan.lost.iter();
                let is_named = named.any(|it| change.contains(&format!("/machines/{}/", it.uid)));
                assert!(is_named, "{change}: {servicing:?}");
            }
        },
    );
}

async fn make_concurrent_change(driver: &PoolDriver, client: &Client, interference: &Interference) {
    match interference {
        Interference::Applies { size, text } => {
            let theirs = storage_pool(*size, &format!("a: {text}"));
            driver.apply(&theirs).await.unwrap();
        }
        Interference::DeletesAndApplies { size } => {
            driver.delete("lab").await.unwrap();
            driver.apply(&storage_pool(*size, "a: 1")).await.unwrap();
        }
        Interference::Breaks { machine } => {
            let members = MachineFilter::new().agent_name(["palette-maas.lab"]);
            let members = client.machines().list(&members).await.unwrap();
            let broken = client.machine(&members[machine % members.len()].system_id);
            broken.mark_broken(None).await.unwrap();
        }
        Interference::Nothing => {}
    }
}

async fn assert_apply_stays_within_plan(
    before: u32,
    size: u32,
    text: u32,
    interference: &Interference,
) {
    let (_testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(before, "a: 1")).await.unwrap();
    let wanted = storage_pool(size, &format!("a: {text}"));
    let agreement = saved_plan_for(&driver, &wanted).await;
    make_concurrent_change(&driver, &client, interference).await;
    let initial = deployed_installations(&client).await;
    let outcome = driver.clone().agreed(&agreement).apply(&wanted).await;
    let now = deployed_installations(&client).await;
    let named = |id: &String| {
        let mut lost = agreement.lost.iter();
        lost.any(|it| it.uid == *id && it.installation == initial[id])
    };
    for (id, installation) in &initial {
        let stays = now.get(id) == Some(installation);
        assert!(stays || named(id), "{id} is lost: {outcome:?}");
    }
    let taken = now
        .iter()
        .filter(|(id, it)| initial.get(*id) != Some(*it))
        .count();
    let agreed: u32 = agreement.taken.values().sum();
    assert!(
        taken <= agreed as usize,
        "{taken} are taken instead of {agreed}: {outcome:?}"
    );
    match outcome {
        Ok(_) => assert_eq!(allocated_hostnames(&client).await.len(), size as usize),
        Err(error) => assert_eq!(error.code(), PLAN_CHANGED, "{error}"),
    }
}
