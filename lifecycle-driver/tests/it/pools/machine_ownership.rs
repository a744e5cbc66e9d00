//! Machines of another MAAS user are never members, whatever their agent name and annotations say.

use std::future::ready;
use std::sync::{Arc, Mutex};

use lifecycle_driver::ObservedNode;
use lifecycle_driver::pools::{PoolDriver, RepairOptions, ServiceOptions};
use sdk_transport::ErrorKind;

use crate::support::event_collection::pause_at_event;
use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};
use crate::support::request_history::write_summaries;

/// Adds every hook to a driver. The list collects the hostnames for which any of them is called.
fn with_hooks(driver: &PoolDriver) -> (PoolDriver, Arc<Mutex<Vec<String>>>) {
    let called = Arc::new(Mutex::new(Vec::new()));
    let hook = || {
        let called = called.clone();
        move |machine: ObservedNode| {
            called.lock().unwrap().push(machine.name);
            ready(Ok(()))
        }
    };
    let is_ready = hook();
    let driver = driver.clone().is_ready(move |machine| {
        drop(is_ready(machine));
        ready(Ok(true))
    });
    let driver = driver.before_release(hook()).after_deploy(hook());
    let driver = driver.before_service(hook()).after_service(hook());
    (driver, called)
}

#[tokio::test]
async fn continuous_reconcile_skips_another_users_machines_with_a_single_warning() {
    let fixture = PoolsFixture::start().await;
    let file = lab_document(2, "jammy", "min_size: 1, max_size: 4");
    let mut watch = fixture.admin.reconcile(file.clone());
    fixture.run_for(&mut watch, HOUR).await;
    let own = fixture.deployed_by("admin").await;
    assert_eq!(own.len(), 2);

    fixture.user.apply(&file).await.unwrap();
    let mut events = fixture.run_for(&mut watch, HOUR).await;
    fixture.user.scale("lab", None, 3).await.unwrap();
    fixture.user.apply(&file).await.unwrap();
    fixture.user.pause("lab").await.unwrap();
    let theirs = fixture.deployed_by("user1").await;
    events += &fixture.run_for(&mut watch, HOUR).await;

    assert_eq!(fixture.deployed_by("admin").await, own, "{events}");
    assert_eq!(fixture.deployed_by("user1").await, theirs, "{events}");
    assert_eq!(theirs.len(), 3);
    assert_eq!(events.lines().count(), 1, "{events}");
    assert!(events.contains("W_OTHER_USER"), "{events}");
}

#[tokio::test(start_paused = true)]
async fn pool_operations_affect_only_the_calling_users_machines() {
    let fixture = PoolsFixture::start_running().await;
    let file = lab_document(2, "jammy", "");
    fixture.admin.apply(&file).await.unwrap();
    fixture
        .user
        .apply(&lab_document(3, "noble", ""))
        .await
        .unwrap();
    let (own, theirs) = (
        fixture.deployed_by("admin").await,
        fixture.deployed_by("user1").await,
    );
    let (admin, called) = with_hooks(&fixture.admin);

    let preview = admin.preview(&file).await.unwrap();
    assert!(preview.feasible && preview.steps.is_empty(), "{preview}");
    assert_eq!(preview.warnings[0].code, "W_OTHER_USER");
    assert_eq!(admin.status("lab").await.unwrap().nodes.len(), 2);
    assert_eq!(admin.list().await.unwrap()["lab"].nodes.len(), 2);
    assert_eq!(admin.describe("lab").await.unwrap().pools[0].size, 2);
    let restart = ServiceOptions::new().allow_power_cut(true);
    let serviced = admin.service(&file, &restart).await.unwrap();
    assert!(serviced.machines.iter().eq(own.keys()), "{serviced}");
    admin.apply(&lab_document(2, "noble", "")).await.unwrap();
    admin.delete("lab").await.unwrap();

    assert!(fixture.deployed_by("admin").await.is_empty());
    assert_eq!(fixture.deployed_by("user1").await, theirs);
    let called = called.lock().unwrap();
    assert!(!called.is_empty() && called.iter().all(|name| !theirs.contains_key(name)));
}

#[tokio::test]
async fn maas_admin_can_read_but_not_change_another_users_pools() {
    let fixture = PoolsFixture::start().await;
    let file = lab_document(2, "jammy", "min_size: 1, max_size: 4");
    fixture.user.apply(&file).await.unwrap();
    let theirs = fixture.deployed_by("user1").await;
    let first = theirs.keys().next().unwrap();
    let (admin, called) = with_hooks(&fixture.admin);
    fixture.testbed.history().clear();

    assert_eq!(admin.get("lab").await.unwrap().nodes.len(), 2);
    assert_eq!(admin.list().await.unwrap()["lab"].nodes.len(), 2);
    assert_eq!(admin.describe("lab").await.unwrap().pools[0].size, 2);
    let restart = ServiceOptions::new().allow_power_cut(true);
    let repair = RepairOptions::new().machines([first]);
    let preview = admin.preview_repair(&file, &repair).await.unwrap();
    assert_eq!(preview.machines.len(), 1, "{preview}");
    for error in [
        admin.apply(&file).await.unwrap_err(),
        admin.service(&file, &restart).await.unwrap_err(),
        admin.repair(&file, &repair).await.unwrap_err(),
        admin.delete("lab").await.unwrap_err(),
        admin.scale("lab", None, 1).await.unwrap_err(),
        admin.remove("lab", first).await.unwrap_err(),
        admin.pause("lab").await.unwrap_err(),
    ] {
        assert_eq!(error.code(), ErrorKind::Forbidden.code(), "{error}");
        assert!(error.to_string().contains("owned by user1: "), "{error}");
    }
    assert_eq!(write_summaries(&fixture.testbed), Vec::<String>::new());
    assert_eq!(*called.lock().unwrap(), Vec::<String>::new());
}

/// The other user gets the machine between the decision and the request, and copies its annotations exactly.
#[tokio::test(start_paused = true)]
async fn machine_that_changes_owner_during_an_operation_is_not_modified() {
    for (step, is_service) in [(": releasing", false), ("restarting", true)] {
        let fixture = PoolsFixture::start_running().await;
        let file = lab_document(2, "jammy", "");
        fixture.admin.apply(&file).await.unwrap();
        let restart = ServiceOptions::new().allow_power_cut(true);
        let mut shrink = fixture.admin.apply(&lab_document(1, "jammy", ""));
        let mut service = fixture.admin.service(&file, &restart);
        let event = if is_service {
            pause_at_event(&mut service, step).await
        } else {
            pause_at_event(&mut shrink, step).await
        };
        let region = fixture.testbed.region();
        let mut machines = region.machines().into_iter();
        let before = machines
            .find(|machine| event.contains(&machine.hostname))
            .unwrap();
        let id = &before.system_id;
        region.release(id, false).unwrap();
        fixture.testbed.clock().advance(HOUR).await;
        region.allocate(id, "user1", &before.agent_name).unwrap();
        region.deploy(id, "jammy").unwrap();
        let annotations = before.annotations.iter();
        let annotations = annotations.map(|(key, value)| (&**key, &**value));
        region.annotate(id, annotations).unwrap();
        fixture.testbed.clock().advance(HOUR).await;
        let theirs = region.machine(id).unwrap();

        if is_service {
            let error = service.finish().await.unwrap_err();
            assert!(
                error
                    .message()
                    .contains("its owner in MAAS changed to user1"),
                "{error}"
            );
        } else {
            shrink.finish().await.unwrap();
        }
        assert_eq!(region.machine(id).unwrap(), theirs, "{step}");
    }
}

/// With one machine and Contract First, the caller owns no member for a moment.
#[tokio::test]
async fn another_user_cannot_stop_a_rollout_that_has_started() {
    let fixture = PoolsFixture::start().await;
    let contract_first = "rolling_update: contract_first";
    let old = lab_document(1, "jammy", contract_first);
    fixture.admin.apply(&old).await.unwrap();
    let first = fixture.deployed_by("admin").await.pop_first().unwrap().0;
    let mut rollout = fixture
        .admin
        .apply(&lab_document(1, "noble", contract_first));
    pause_at_event(&mut rollout, ": selected for release").await;

    // The user deletes pools on the machine that the rollout has seen, which leaves a release comment that claims a
    // deletion.
    fixture
        .testbed
        .region()
        .release(&fixture.system_id(&first), false)
        .unwrap();
    fixture.testbed.clock().advance(HOUR).await;
    fixture
        .user
        .apply(&lab_document(3, "jammy", ""))
        .await
        .unwrap();
    assert!(fixture.deployed_by("user1").await.contains_key(&first));
    fixture.user.delete("lab").await.unwrap();
    fixture.user.apply(&old).await.unwrap();
    let theirs = fixture.deployed_by("user1").await;

    rollout.finish().await.unwrap();
    assert_eq!(fixture.deployed_by("admin").await.len(), 1);
    assert_eq!(fixture.deployed_by("user1").await, theirs);
}
