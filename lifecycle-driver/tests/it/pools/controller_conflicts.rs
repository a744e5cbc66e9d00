//! Conflicts between controllers that share a MAAS API key. Reallocated machines are not touched, and competing
//! documents do not oscillate.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use lifecycle_driver::pools::{PoolDriver, PoolsDocument};
use lifecycle_driver::{Operation, WatchOptions};
use maas_client::{Client, MachineFilter};
use sdk_transport::{Clock, Error};
use testbed::{Fault, FaultKind, SeenRequest, Testbed};

use crate::support::fault_injection::inject_fault;
use crate::support::pools_fixture::{
    allocated_hostnames, driver_and_client, start_region, storage_pool,
};
use crate::support::virtual_network::maas_builder;

fn pool_with_image(size: u32, image: &str) -> PoolsDocument {
    let mut file = storage_pool(size, "a: 1");
    file.document.pools[0].image = format!("ubuntu/{image}");
    file
}

/// Reads events until one contains `needle`, and returns it. The announced step has not been executed yet.
async fn find_event<T>(operation: &mut Operation<T>, needle: &str) -> Option<String> {
    while let Some(event) = operation.next().await {
        let event = event.to_string();
        if event.contains(needle) {
            return Some(event);
        }
    }
    None
}

/// An announced step is dropped if another client allocates the machine before the event is consumed.
#[tokio::test(start_paused = true)]
async fn machine_just_reallocated_by_another_client_is_not_modified() {
    for act in [
        ": allocating",
        ": deploying",
        ": selected for release",
        ": releasing",
    ] {
        let (testbed, driver, client) = start_region().await;
        if act == ": selected for release" || act == ": releasing" {
            driver.apply(&pool_with_image(2, "jammy")).await.unwrap();
        }
        let _fault = (act == ": allocating").then(|| {
            let lost = Fault::new("POST", "*/machines/", FaultKind::Refuse);
            let lost = lost.op("allocate").deed_done().after(1).times(1);
            inject_fault(&testbed, lost)
        });
        let mut rollout = driver.apply(&pool_with_image(2, "noble"));
        let event = find_event(&mut rollout, act).await.unwrap();
        let machines = testbed.region().machines();
        let machine = machines.iter().find(|it| event.contains(&it.hostname));
        let id = machine.unwrap().system_id.clone();
        if act != ": allocating" {
            client
                .machine(&id)
                .release(&Default::default())
                .await
                .unwrap();
            let wait = client.machine(&id);
            wait.wait_ready(&Default::default()).await.unwrap();
        }
        let options = maas_client::AllocateOptions::new()
            .system_id([id.clone()])
            .agent_name("other-client");
        client.machines().allocate(&options).await.unwrap();
        let annotations = BTreeMap::from([("team".to_owned(), "other".to_owned())]);
        let machine = client.machine(&id);
        machine
            .set_workload_annotations(&annotations)
            .await
            .unwrap();
        rollout.finish().await.unwrap();
        let now = testbed.region().machine(&id).unwrap();
        assert_eq!(now.status, "Allocated", "{act}");
        assert_eq!(now.agent_name, "other-client", "{act}");
        assert_eq!(now.annotations, annotations, "{act}");
        assert_eq!(allocated_hostnames(&client).await.len(), 2);
    }
}

#[tokio::test(start_paused = true)]
async fn lost_annotations_are_restored_without_replacing_the_machine() {
    let (testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
    let before = allocated_hostnames(&client).await;
    let machine = testbed.region().machine_named(before.first().unwrap());
    let id = machine.unwrap().system_id;
    let handle = client.machine(&id);
    let everything = handle.get().await.unwrap().workload_annotations;
    let node = everything["palette-maas.node"].clone();
    let revision = everything["palette-maas.revision"].clone();
    let only_node = BTreeMap::from([("palette-maas.node".to_owned(), String::new())]);
    let all = everything.into_keys().map(|key| (key, String::new()));
    for lost in [only_node, all.collect()] {
        handle.set_workload_annotations(&lost).await.unwrap();
        let preview = driver.preview(&storage_pool(2, "a: 1")).await.unwrap();
        assert!(preview.releases.is_empty(), "{preview}");
        driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
        assert_eq!(allocated_hostnames(&client).await, before);
        // The annotations are recovered from the comment of the deployment event.
        let annotations = handle.get().await.unwrap().workload_annotations;
        assert_eq!(annotations["palette-maas.node"], node);
        assert_eq!(annotations["palette-maas.revision"], revision);
    }
    driver.delete("lab").await.unwrap();
    assert!(testbed.leftovers().is_empty(), "{:?}", testbed.leftovers());
}

/// Marking a machine as broken clears its agent name in MAAS, but keeps its operating system and owner.
#[tokio::test(start_paused = true)]
async fn machine_stays_in_its_pool_after_being_marked_broken_then_fixed() {
    let (_testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
    let node = driver.status("lab").await.unwrap().nodes[0].clone();
    let machine = client.machine(&node.uid);
    machine.mark_broken(Some("fan")).await.unwrap();
    machine.mark_fixed(None).await.unwrap();
    assert!(!allocated_hostnames(&client).await.contains(&node.name));
    let shown = driver.status("lab").await.unwrap().nodes;
    assert!(shown.iter().any(|it| it.uid == node.uid), "{shown:?}");
    driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
    assert_eq!(driver.status("lab").await.unwrap().nodes.len(), 2);
    driver.delete("lab").await.unwrap();
    let status = machine.get().await.unwrap().status_name;
    assert_eq!(status, "Ready");
}

async fn deployed_series(client: &Client) -> BTreeSet<String> {
    let members = MachineFilter::new().agent_name(["palette-maas.lab".to_owned()]);
    let machines = client.machines().list(&members).await.unwrap();
    machines.iter().map(|it| it.distro_series.clone()).collect()
}

/// The earlier controller yields, and the machines that it deployed are not mistaken for up-to-date ones.
#[tokio::test(start_paused = true)]
async fn most_recently_applied_document_wins_between_competing_controllers() {
    for pause in [0, 20, 45, 90] {
        let (testbed, first, client) = start_region().await;
        let (second, _) = driver_and_client(&testbed);
        let old = tokio::spawn(async move { first.apply(&pool_with_image(3, "jammy")).await });
        testbed.clock().sleep(Duration::from_secs(pause)).await;
        let new = tokio::spawn(async move {
            let applied = second.apply(&pool_with_image(3, "noble")).await;
            (second, applied.map(drop))
        });
        let (old, new) = (old.await.unwrap(), new.await.unwrap());
        let (second, _) = new;
        second.apply(&pool_with_image(3, "noble")).await.unwrap();
        let images = deployed_series(&client).await;
        assert_eq!(images, BTreeSet::from(["noble".to_owned()]), "{old:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn continuous_reconcilers_with_different_pool_sizes_do_not_oscillate() {
    let (testbed, first, client) = start_region().await;
    let (second, _) = driver_and_client(&testbed);
    let clock = testbed.clock();
    let watch = |driver: PoolDriver, size: u32| {
        tokio::spawn(async move {
            let mut watch = driver.reconcile(storage_pool(size, "a: 1"));
            while watch.next().await.is_some() {}
        })
    };
    let few = watch(first, 2);
    clock.sleep(Duration::from_secs(600)).await;
    let many = watch(second, 4);
    clock.sleep(Duration::from_secs(12 * 3600)).await;
    few.abort();
    many.abort();
    let requests = testbed.history().requests();
    let installed = requests.iter().filter(|it| it.query == "op=deploy");
    assert!(installed.count() <= 6);
    assert_eq!(
        allocated_hostnames(&client).await.len(),
        4,
        "the later controller wins"
    );
}

/// A driver whose clock is off by `minutes`.
fn driver_with_clock_skew(testbed: &Testbed, minutes: i64) -> PoolDriver {
    let (now, sleep) = (testbed.clock(), testbed.clock());
    let wrong = jiff::SignedDuration::from_mins(minutes);
    let clock = Clock::new(
        move || now.now() + wrong,
        move |time| {
            let sleep = sleep.clone();
            async move { sleep.sleep(time).await }
        },
    );
    let client = maas_builder(testbed)
        .api_key(testbed.maas_api_key().parse().unwrap())
        .clock(clock)
        .build()
        .unwrap();
    PoolDriver::new(client).watch(WatchOptions::new().interval(Duration::from_secs(100)))
}

#[tokio::test(start_paused = true)]
async fn clock_skew_between_controllers_causes_no_extra_deployments() {
    for minutes in [-300, -20, 60] {
        let testbed = Testbed::builder().speed(1000.0).healthy(true);
        let testbed = testbed.start().await.unwrap();
        let (driver, client) = driver_and_client(&testbed);
        for image in ["jammy", "noble"] {
            // A new driver has not measured its clock skew yet.
            let other = driver_with_clock_skew(&testbed, minutes);
            let file = pool_with_image(3, image);
            let (here, there) = tokio::join!(driver.apply(&file), other.apply(&file));
            here.unwrap();
            there.unwrap();
        }
        assert_eq!(allocated_hostnames(&client).await.len(), 3);
        let requests = testbed.history().requests();
        let is_done = |op: &str, it: &&SeenRequest| it.query == op && it.status == Some(200);
        let installed = requests.iter().filter(|it| is_done("op=deploy", it));
        assert_eq!(installed.count(), 6, "{minutes} minutes");
    }
}

/// Node names are unique, and only the controller that runs a machine's `before_release` hook releases it.
#[tokio::test(start_paused = true)]
async fn machine_is_not_released_while_another_controller_runs_its_hook() {
    // Run slowly enough for the controllers to renew their leases.
    let testbed = Testbed::builder().speed(500.0).start().await.unwrap();
    let (driver, client) = driver_and_client(&testbed);
    let (other, _) = driver_and_client(&testbed);
    let file = storage_pool(4, "a: 1");
    let (here, there) = tokio::join!(driver.apply(&file), other.apply(&file));
    here.unwrap();
    there.unwrap();
    let nodes = testbed.region().machines();
    let nodes = nodes
        .iter()
        .filter_map(|it| it.annotations.get("palette-maas.node"));
    assert_eq!(nodes.collect::<BTreeSet<_>>().len(), 4);

    let clock = testbed.clock();
    let (prepared, region) = (
        Arc::new(std::sync::Mutex::new(BTreeSet::new())),
        testbed.region(),
    );
    let done = prepared.clone();
    let slow = driver.before_release(move |machine| {
        let (clock, done, region) = (clock.clone(), done.clone(), region.clone());
        async move {
            clock.sleep(Duration::from_secs(1800)).await;
            let status = region.machine(&machine.uid).unwrap().status;
            assert_eq!(
                status, "Deployed",
                "{} is still being prepared",
                machine.name
            );
            done.lock().unwrap().insert(machine.uid);
            Ok::<(), Error>(())
        }
    });
    let file = storage_pool(2, "a: 1");
    let slow = slow.apply(&file);
    let late = async {
        testbed.clock().sleep(Duration::from_secs(300)).await;
        other.apply(&file).await
    };
    let (slow, late) = tokio::join!(slow, late);
    slow.unwrap();
    late.unwrap();
    assert!(!prepared.lock().unwrap().is_empty());
    assert_eq!(allocated_hostnames(&client).await.len(), 2);
}

#[tokio::test(start_paused = true)]
async fn apply_fails_when_the_pools_are_deleted_concurrently() {
    let (testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(3, "a: 1")).await.unwrap();
    let (other, _) = driver_and_client(&testbed);
    let mut rollout = driver.apply(&storage_pool(3, "a: 2"));
    find_event(&mut rollout, ": releasing").await.unwrap();
    // The rollout waits until it is polled again, so it cannot finish before the deletion has begun.
    let mut deletion = other.delete("lab");
    find_event(&mut deletion, ": releasing").await.unwrap();
    let (deleted, rollout) = tokio::join!(deletion.finish(), rollout.finish());
    let error = rollout.unwrap_err();
    assert_eq!(error.code(), "E_OTHER_DOCUMENT", "{error}");
    deleted.unwrap();
    assert!(allocated_hostnames(&client).await.is_empty());
    assert!(testbed.leftovers().is_empty(), "{:?}", testbed.leftovers());
}
