//! Administrative commands for machine pools: remove, readmit, maintenance, pause and scale.

use lifecycle_core::MachineSet;
use lifecycle_driver::pools::PoolsDocument;
use lifecycle_driver::{EventKind, WatchOptions};
use maas_client::MachineFilter;
use sdk_transport::ErrorKind;

use crate::support::event_collection::run_with_events;
use crate::support::member_origin::{create_pools, repeat_with_adopted_members};
use crate::support::pools_fixture::{
    allocated_hostnames, driver_and_client_with_key, lab_document, start_region, storage_pool,
};

fn redeploy_in_place_pool(size: u32, text: &str) -> PoolsDocument {
    let mut file = storage_pool(size, text);
    file.document.pools[0].same_machine = true;
    file
}

#[tokio::test(start_paused = true)]
async fn manually_removed_machine_stays_out_of_the_pool_until_readmitted() {
    for document in [
        storage_pool as fn(u32, &str) -> PoolsDocument,
        redeploy_in_place_pool,
    ] {
        let (testbed, driver, client) = start_region().await;
        let file = document(2, "a: 1");
        create_pools(&testbed, &driver, &file).await;
        let before = allocated_hostnames(&client).await;
        let leaves = before.first().unwrap();
        driver.remove("lab", leaves).await.unwrap();
        assert_eq!(allocated_hostnames(&client).await, before, "apply does it");
        let preview = driver.preview(&file).await.unwrap();
        assert_eq!(preview.releases, [&**leaves], "{preview}");
        driver.apply(&file).await.unwrap();
        let after = allocated_hostnames(&client).await;
        assert!(after.len() == 2 && !after.contains(leaves), "{after:?}");
        // A later run also excludes the machine.
        driver.apply(&document(3, "a: 1")).await.unwrap();
        assert!(!allocated_hostnames(&client).await.contains(leaves));
        let error = driver.remove("lab", leaves).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::NotFound);
        assert!(error.to_string().contains(after.first().unwrap()));

        // The machine is excluded even if it is the only candidate, until it is readmitted.
        let others = testbed.region().machines();
        let others = others
            .iter()
            .filter(|it| it.hostname != **leaves && it.status == "Ready");
        for machine in others {
            let set = MachineSet::Machine(machine.hostname.clone());
            driver.begin_maintenance(&set).await.unwrap();
        }
        let file = document(4, "a: 1");
        let preview = driver.preview(&file).await.unwrap();
        assert!(preview.plan.duration_p50_s > 6 * 86_400, "{preview}");
        let error = driver.apply(&file).await.unwrap_err().to_string();
        let reason = "1 machine is excluded (an operator has removed it)";
        assert!(error.contains(reason), "{error}");
        let error = driver.readmit("other", leaves).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::NotFound);
        driver.readmit("lab", leaves).await.unwrap();
        driver.apply(&file).await.unwrap();
        assert!(allocated_hostnames(&client).await.contains(leaves));
        let in_maintenance = MachineSet::Tag("maintenance".to_owned());
        driver.end_maintenance(&in_maintenance).await.unwrap();
        driver.delete("lab").await.unwrap();
        assert!(testbed.leftovers().is_empty(), "{:?}", testbed.leftovers());
    }
}

#[tokio::test(start_paused = true)]
async fn machine_in_maintenance_is_neither_replaced_nor_allocated() {
    let (testbed, driver, client) = start_region().await;
    let storage_pool = |size: u32, text: &str| {
        let mut file = storage_pool(size, text);
        file.document.pools[0].max_parallel = 2;
        file
    };
    create_pools(&testbed, &driver, &storage_pool(3, "a: 1")).await;
    let first = allocated_hostnames(&client).await;
    let machine = first.first().unwrap().clone();
    let set = MachineSet::Machine(machine.clone());
    assert_eq!(driver.begin_maintenance(&set).await.unwrap(), [&*machine]);
    let found = testbed.region().machine_named(&machine).unwrap();
    testbed.region().set_power(&found.system_id, false).unwrap();
    driver.apply(&storage_pool(3, "a: 2")).await.unwrap();
    let of_machine = MachineFilter::new().hostname([machine.clone()]);
    let user_data = || async {
        let found = client.machines().list(&of_machine).await.unwrap();
        found[0].workload_annotations["palette-maas.revision"].clone()
    };
    let old = user_data().await;
    assert!(allocated_hostnames(&client).await.contains(&machine));

    assert_eq!(driver.end_maintenance(&set).await.unwrap(), [&*machine]);
    driver.apply(&storage_pool(3, "a: 2")).await.unwrap();
    assert!(!allocated_hostnames(&client).await.contains(&machine) || user_data().await != old);
    driver.delete("lab").await.unwrap();

    // Free machines in maintenance are not allocated.
    let tag = MachineSet::Tag("nowhere".to_owned());
    assert!(driver.begin_maintenance(&tag).await.is_err());
    for machine in &first {
        let set = MachineSet::Machine(machine.clone());
        driver.begin_maintenance(&set).await.unwrap();
    }
    driver.apply(&storage_pool(1, "a: 1")).await.unwrap();
    assert!(allocated_hostnames(&client).await.is_disjoint(&first));
}

#[tokio::test(start_paused = true)]
async fn pausing_pools_blocks_new_and_running_applies() {
    let (testbed, driver, client) = start_region().await;
    // Pause first without machines, then with machines.
    for size in [1, 2] {
        driver.pause("lab").await.unwrap();
        testbed.history().clear();
        let error = driver.apply(&storage_pool(size, "a: 1")).await.unwrap_err();
        assert_eq!(error.code(), "E_PAUSED", "{error}");
        assert!(error.hint().unwrap().contains("resume("), "{error}");
        let requests = testbed.history().requests();
        assert!(requests.iter().all(|it| it.method == "GET"), "{requests:?}");
        driver.resume("lab").await.unwrap();
        driver.apply(&storage_pool(size, "a: 1")).await.unwrap();
        assert_eq!(allocated_hostnames(&client).await.len(), size as usize);
    }
    // Pausing also stops an `apply` that is in progress.
    let mut operation = driver.apply(&storage_pool(2, "a: 2"));
    while matches!(operation.next().await.unwrap().kind, EventKind::Step { .. }) {}
    driver.pause("lab").await.unwrap();
    let error = operation.finish().await.unwrap_err();
    assert_eq!(error.code(), "E_PAUSED", "{error}");
    driver.delete("lab").await.unwrap();
}

/// An admin can release another user's machines, but MAAS accepts workload annotations only from the owner.
#[tokio::test(start_paused = true)]
async fn pools_of_another_user_cannot_be_paused_or_changed() {
    let (testbed, admin, _) = start_region().await;
    let (owner, client) = driver_and_client_with_key(&testbed, testbed.maas_user_api_key());
    owner.apply(&storage_pool(2, "a: 1")).await.unwrap();
    let before = allocated_hostnames(&client).await;
    testbed.history().clear();
    for refused in [
        admin.pause("lab").await,
        admin.resume("lab").await,
        admin.remove("lab", before.first().unwrap()).await,
        admin.readmit("lab", before.first().unwrap()).await,
        admin.apply(&storage_pool(3, "a: 2")).await.map(drop),
        admin.delete("lab").await.map(drop),
    ] {
        let error = refused.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Forbidden, "{error}");
        assert!(
            error.to_string().contains(before.first().unwrap()),
            "{error}"
        );
        assert!(
            error.hint().unwrap().contains("API key of user1"),
            "{error}"
        );
    }
    let preview = admin.preview(&storage_pool(3, "a: 2")).await.unwrap();
    assert!(
        !preview.feasible && preview.to_string().contains("user1"),
        "{preview}"
    );
    let requests = testbed.history().requests();
    assert!(requests.iter().all(|it| it.method == "GET"), "{requests:?}");
    owner.apply(&storage_pool(3, "a: 1")).await.unwrap();
    owner.delete("lab").await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn rollout_skips_a_locked_machine_with_a_warning() {
    let (testbed, driver, client) = start_region().await;
    create_pools(&testbed, &driver, &storage_pool(3, "a: 1")).await;
    let name = allocated_hostnames(&client).await.first().unwrap().clone();
    let id = testbed.region().machine_named(&name).unwrap().system_id;
    let machine = client.machine(&id);
    machine.lock(None).await.unwrap();

    driver.pause("lab").await.unwrap();
    assert_eq!(
        driver
            .apply(&storage_pool(4, "a: 1"))
            .await
            .unwrap_err()
            .code(),
        "E_PAUSED"
    );
    driver.resume("lab").await.unwrap();

    // A rollout and a scale-down both skip the locked machine, and report it.
    for (size, text) in [(3, "a: 2"), (1, "a: 2")] {
        let file = storage_pool(size, text);
        let preview = driver.preview(&file).await.unwrap();
        assert!(preview.feasible, "{preview}");
        assert!(!preview.releases.contains(&name), "{preview}");
        let (applied, events) = run_with_events(driver.apply(&file)).await;
        let applied = applied.unwrap().to_string();
        let output = events.iter().map(ToString::to_string).collect::<Vec<_>>();
        for output in [preview.to_string(), applied, output.join("\n")] {
            assert!(
                output.contains(&name) && output.contains("locked"),
                "{output}"
            );
        }
        let now = allocated_hostnames(&client).await;
        assert!(now.len() == size as usize && now.contains(&name), "{now:?}");
    }

    for refused in [
        driver.remove("lab", &name).await,
        driver.pause("lab").await,
        driver.delete("lab").await.map(drop),
    ] {
        let error = refused.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Forbidden, "{error}");
        assert!(error.message().contains(&name), "{error}");
        assert!(
            error.hint().unwrap().contains(&format!("unlock {id}")),
            "{error}"
        );
    }
    machine.unlock(None).await.unwrap();

    // The pause stays in effect if its annotation cannot be removed.
    driver.pause("lab").await.unwrap();
    machine.lock(None).await.unwrap();
    let error = driver.resume("lab").await.unwrap_err();
    assert!(error.message().contains("cannot resume"), "{error}");
    machine.unlock(None).await.unwrap();
    driver.resume("lab").await.unwrap();
    driver.apply(&storage_pool(1, "a: 2")).await.unwrap();
    driver.delete("lab").await.unwrap();
    assert!(testbed.leftovers().is_empty(), "{:?}", testbed.leftovers());
}

#[tokio::test(start_paused = true)]
async fn concurrent_applies_of_one_document_converge() {
    let (testbed, driver, client) = start_region().await;
    let other = driver
        .clone()
        .watch(WatchOptions::new().interval(std::time::Duration::from_secs(37)));
    for text in ["a: 1", "a: 2"] {
        let file = storage_pool(3, text);
        let (one, two) = tokio::join!(
            run_with_events(driver.apply(&file)),
            run_with_events(other.apply(&file))
        );
        one.0.unwrap();
        two.0.unwrap();
        let mentions_other = |kind: &EventKind| {
            kind.to_string()
                .contains(r#"another process is also managing "lab""#)
        };
        assert!(one.1.iter().chain(&two.1).any(mentions_other));
        assert_eq!(allocated_hostnames(&client).await.len(), 3);
    }
    driver.delete("lab").await.unwrap();
    assert!(testbed.leftovers().is_empty(), "{:?}", testbed.leftovers());
}

#[tokio::test(start_paused = true)]
async fn conflicting_documents_with_one_name_are_detected() {
    let (testbed, driver, client) = start_region().await;
    create_pools(&testbed, &driver, &storage_pool(2, "a: 1")).await;
    let before = allocated_hostnames(&client).await;
    let mut other = storage_pool(1, "a: 1");
    other.document.pools[0].name = "compute".to_owned();
    let error = driver.apply(&other).await.unwrap_err();
    assert_eq!(error.code(), "E_NOT_MENTIONED", "{error}");
    assert!(error.hint().unwrap().contains("size: 0"));
    assert_eq!(allocated_hostnames(&client).await, before);
    // To remove a pool deliberately, keep it in the document with size 0.
    let mut both = other.clone();
    both.document
        .pools
        .extend(storage_pool(0, "a: 1").document.pools);
    driver.apply(&both).await.unwrap();
    assert!(
        allocated_hostnames(&client).await.is_disjoint(&before)
            || allocated_hostnames(&client).await.len() == 1
    );
    driver.apply(&other).await.unwrap();
    driver.delete("lab").await.unwrap();

    // The controller that started first yields.
    let mut first = driver.apply(&storage_pool(3, "a: 1"));
    while let Some(event) = first.next().await {
        if event.to_string().contains("deploying") {
            break;
        }
    }
    let (text_1, text_2) = (storage_pool(3, "a: 1"), storage_pool(3, "a: 2"));
    let (first, second) = tokio::join!(first.finish(), driver.apply(&text_2));
    assert_eq!(first.unwrap_err().code(), "E_OTHER_DOCUMENT");
    second.unwrap();
    assert!(!driver.preview(&text_1).await.unwrap().releases.is_empty());
    assert!(driver.preview(&text_2).await.unwrap().releases.is_empty());
}

#[tokio::test(start_paused = true)]
async fn machine_that_failed_deployment_is_not_reallocated_by_the_next_run() {
    let (testbed, driver, client) = start_region().await;
    create_pools(&testbed, &driver, &storage_pool(1, "a: 1")).await;
    for machine in testbed.region().machines() {
        testbed
            .region()
            .fail_next_deploy(&machine.hostname, "a broken disk");
    }
    let mut operation = driver.apply(&storage_pool(2, "a: 1"));
    let mut failed = None;
    while let Some(event) = operation.next().await {
        let text = event.to_string();
        if let EventKind::Machine { hostname, to, .. } = &event.kind
            && to == "Failed deployment"
        {
            failed = Some(hostname.clone());
        }
        if text.ends_with(": releasing") {
            break;
        }
    }
    drop(operation);
    let failed = failed.unwrap();
    let mut next = driver.apply(&storage_pool(2, "a: 1"));
    while let Some(event) = next.next().await {
        let text = event.to_string();
        assert!(
            !text.contains(&format!("{failed} (storage): allocating")),
            "{text}"
        );
        if text.ends_with(": allocating") {
            break;
        }
    }
    drop(next);
    let failed = testbed.region().machine_named(&failed).unwrap().system_id;
    let members = MachineFilter::new().agent_name(["palette-maas.lab".to_owned()]);
    let members = client.machines().list(&members).await.unwrap();
    let annotations = members.iter().map(|machine| &machine.workload_annotations);
    let mut annotations =
        annotations.filter_map(|annotations| annotations.get("palette-maas.memory"));
    assert!(annotations.any(|note| note.contains(&failed)));
}

/// Rescue mode means that a person is working on the machine, so `apply` must not wait a day for it to end.
#[tokio::test(start_paused = true)]
async fn apply_reports_a_machine_in_rescue_mode_instead_of_waiting_for_it() {
    let (testbed, driver, client) = start_region().await;
    create_pools(&testbed, &driver, &storage_pool(2, "a: 1")).await;
    let machine = driver.status("lab").await.unwrap().nodes[0].clone();
    let handle = client.machine(&machine.uid);
    handle.rescue_mode().await.unwrap();
    let began = testbed.clock().now();
    let ended = driver.apply(&storage_pool(2, "a: 2")).await;
    let output = ended.map_or_else(|error| error.to_string(), |done| format!("{done:?}"));
    assert!(
        output.contains(&machine.name) && output.contains("maintenance"),
        "{output}"
    );
    let passed = testbed.clock().now().duration_since(began);
    assert!(passed.as_hours() < 12, "{passed}");
    let status = handle.get().await.unwrap().status_name;
    assert!(status.ends_with("escue mode"), "{status}");
}

/// The size is stored in MAAS, and applies until the size in the document changes.
#[tokio::test(start_paused = true)]
async fn scale_command_overrides_the_pool_size_without_editing_the_document() {
    let (testbed, driver, client) = start_region().await;
    let bounded = |size: u32| {
        let mut file = storage_pool(size, "a: 1");
        let pool = &mut file.document.pools[0];
        (pool.min_size, pool.max_size) = (Some(1), Some(4));
        file
    };
    create_pools(&testbed, &driver, &storage_pool(2, "a: 1")).await;
    let error = driver.scale("lab", None, 3).await.unwrap_err();
    assert!(error.hint().unwrap().contains("add both fields"), "{error}");

    driver.apply(&bounded(2)).await.unwrap();
    let error = driver.scale("lab", None, 5).await.unwrap_err().to_string();
    assert!(error.contains("the allowed size is 1 to 4"), "{error}");
    let pool = driver.scale("lab", None, 3).await.unwrap();
    assert_eq!(pool, bounded(2).document.pools[0].name);
    // The override survives the replacement of every machine that stores it.
    for file in [bounded(2), {
        let mut file = bounded(2);
        file.document.pools[0].user_data = Some("#cloud-config\nb: 1\n".to_owned());
        file
    }] {
        driver.apply(&file).await.unwrap();
        assert_eq!(allocated_hostnames(&client).await.len(), 3);
    }
    driver.apply(&bounded(4)).await.unwrap();
    assert_eq!(allocated_hostnames(&client).await.len(), 4);
    let described = driver.describe("lab").await.unwrap();
    assert_eq!(described.pools[0].bounds(), Some((1, 4)));
    let error = driver.scale("lab", Some("other"), 1).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound, "{error}");
    driver.scale("lab", Some(&pool), 1).await.unwrap();
    let mut watch = driver.reconcile(bounded(4));
    let mut until = async |machines: usize| {
        while allocated_hostnames(&client).await.len() != machines {
            watch.next().await.unwrap();
        }
    };
    until(1).await;
    driver.scale("lab", Some(&pool), 2).await.unwrap();
    until(2).await;
}

repeat_with_adopted_members!(
    manually_removed_machine_stays_out_of_the_pool_until_readmitted,
    machine_in_maintenance_is_neither_replaced_nor_allocated,
    rollout_skips_a_locked_machine_with_a_warning,
    conflicting_documents_with_one_name_are_detected,
    apply_reports_a_machine_in_rescue_mode_instead_of_waiting_for_it,
    scale_command_overrides_the_pool_size_without_editing_the_document,
);

#[tokio::test]
async fn deleting_a_document_refuses_pools_that_it_does_not_list() {
    let (_testbed, driver, client) = start_region().await;
    let mut file = lab_document(1, "jammy", "");
    driver.apply(&file).await.unwrap();
    let before = allocated_hostnames(&client).await;
    "batch".clone_into(&mut file.document.pools[0].name);

    let error = driver.destroy(&file).await.unwrap_err();
    assert!(
        error.to_string().contains("omits pools of \"lab\""),
        "{error}"
    );
    assert_eq!(allocated_hostnames(&client).await, before);
    assert_eq!(driver.delete("lab").await.unwrap().machines.len(), 1);
}
