//! `same_machine` pools and `keep_disks`.

use std::time::Duration;

use lifecycle_core::Erase;
use lifecycle_driver::WatchOptions;
use maas_client::{
    Client, CommissionOptions, CreateBlockDevice, CreateTag, Machine, MachineFilter, MachineUpdate,
    NodeStatus, StorageLayout, UpdateBlockDevice, UpdateTag, UpdateTagNodes, WaitOptions,
};
use testbed::{Fault, FaultKind, Testbed};

use crate::support::event_collection::read_events_until;
use crate::support::fault_injection::inject_fault;
use crate::support::pools_fixture::{
    allocated_hostnames, create_store_resource_pool, disk_preserving_pool, driver_and_client,
    start_region, storage_pool,
};

/// The tag that reserves machines for the pool.
const TAG: &str = "palette-maas_lab_storage";

async fn add_disk(client: &Client, machine: &Machine, name: &str, serial: &str) {
    let options = CreateBlockDevice::new().model("M").serial(serial);
    let disks = client.block_devices(&machine.system_id);
    disks
        .create(name, 500_000_000_000, 512, &options)
        .await
        .unwrap();
}

async fn commission(client: &Client, machine: &Machine) {
    let handle = client.machine(&machine.system_id);
    handle.commission(&CommissionOptions::new()).await.unwrap();
    handle.wait_ready(&WaitOptions::new()).await.unwrap();
}

/// Renames the disks of a machine, as a different kernel might.
async fn rename_disks(client: &Client, machine: &Machine, names: &[(&str, &str)]) {
    let disks = client.block_devices(&machine.system_id);
    let now = client.machine(&machine.system_id).get().await.unwrap();
    let id = |name: &str| {
        let mut all = now.physicalblockdevice_set.iter();
        all.find(|disk| disk.name == name).unwrap().id
    };
    let changes: Vec<(i64, &str)> = names.iter().map(|(old, new)| (id(old), *new)).collect();
    for (id, _) in &changes {
        let options = UpdateBlockDevice::new().name(format!("was-{id}"));
        disks.update(*id, &options).await.unwrap();
    }
    for (id, new) in changes {
        let options = UpdateBlockDevice::new().name(new);
        disks.update(id, &options).await.unwrap();
    }
}

/// Whether the disk with this serial number still holds its data.
fn disk_data_survived(testbed: &Testbed, machine: &Machine, serial: &str) -> bool {
    let disks = testbed.region().disks(&machine.hostname).unwrap();
    disks
        .iter()
        .find(|it| it.serial == serial)
        .unwrap()
        .survived
}

#[tokio::test(start_paused = true)]
async fn preserved_disk_is_identified_by_serial_number_after_renaming() {
    let (testbed, driver, client) = start_region().await;
    let machines = create_store_resource_pool(&client, 1).await;
    let machine = &machines[0];
    add_disk(&client, machine, "sdc", "S-DATA").await;
    add_disk(&client, machine, "sdd", "S-OTHER").await;
    driver
        .apply(&disk_preserving_pool(1, "a: 1", "sdc"))
        .await
        .unwrap();
    // A user edits the tag's comment.
    let comment = client.tags().get(TAG).await.unwrap().comment;
    assert!(comment.contains("s-data"), "{comment}");
    let options = UpdateTag::new().comment(format!("Ask Ada first. {comment}"));
    client.tags().update(TAG, &options).await.unwrap();
    testbed.region().fill_disks(&machine.hostname).unwrap();

    // Test first while the pool exists, then after it has been deleted.
    for text in ["a: 2", "a: 3"] {
        let id = &machine.system_id;
        if text == "a: 3" {
            driver.delete("lab").await.unwrap();
            assert!(client.tags().get(TAG).await.is_err());
        } else {
            testbed.region().release(id, false).unwrap();
            let wait = WaitOptions::new();
            client.machine(id).wait_released(&wait).await.unwrap();
        }
        commission(&client, machine).await;
        let now = client.machine(id).get().await.unwrap();
        let mut disks = now.physicalblockdevice_set.iter();
        let is_data = |serial: &Option<String>| serial.as_deref() == Some("S-DATA");
        let data = disks.find(|disk| is_data(&disk.serial)).unwrap();
        let other = if data.name == "sdc" { "sdd" } else { "sdc" };
        rename_disks(
            &client,
            machine,
            &[(&data.name, other), (other, &data.name)],
        )
        .await;
        driver
            .apply(&disk_preserving_pool(1, text, "sdc"))
            .await
            .unwrap();
        assert!(disk_data_survived(&testbed, machine, "S-DATA"), "{text}");
        assert!(!disk_data_survived(&testbed, machine, "S-OTHER"), "{text}");
        let comment = client.tags().get(TAG).await.unwrap().comment;
        assert_eq!(comment.contains("Ask Ada first."), text == "a: 2");
    }
    driver.delete("lab").await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn disks_that_cannot_be_identified_uniquely_are_not_erased() {
    let (testbed, driver, client) = start_region().await;
    let machines = create_store_resource_pool(&client, 1).await;
    let machine = &machines[0];
    // These disks have no serial numbers, so the preserved disk cannot be identified after recommissioning.
    driver
        .apply(&disk_preserving_pool(1, "a: 1", "sdb"))
        .await
        .unwrap();
    testbed.region().fill_disks(&machine.hostname).unwrap();
    driver
        .apply(&disk_preserving_pool(1, "a: 2", "sdb"))
        .await
        .unwrap();
    driver.delete("lab").await.unwrap();
    commission(&client, machine).await;
    let document = disk_preserving_pool(1, "a: 3", "sdb");
    let preview = driver.preview(&document).await.unwrap();
    assert!(!preview.feasible, "{preview}");
    let error = driver.apply(&document).await.unwrap_err();
    assert!(error.to_string().contains("cannot identify sdb"), "{error}");
    let disks = testbed.region().disks(&machine.hostname).unwrap();
    assert!(disks.iter().any(|disk| disk.name == "sdb" && disk.survived));

    // Two disks with the same serial number.
    let machines = add_machines_to_store_resource_pool(&client, 1).await;
    for name in ["sdc", "sdd"] {
        add_disk(&client, &machines[0], name, "S-TWIN").await;
    }
    let error = driver
        .apply(&disk_preserving_pool(1, "a: 1", "sdc"))
        .await
        .unwrap_err();
    assert!(
        error.to_string().contains("cannot distinguish the disks"),
        "{error}"
    );
    assert!(allocated_hostnames(&client).await.is_empty());
}

/// Moves `count` more free machines into the resource pool `store`.
async fn add_machines_to_store_resource_pool(client: &Client, count: usize) -> Vec<Machine> {
    let free = MachineFilter::new()
        .status([NodeStatus::Ready])
        .pool(["pool-a"]);
    let free = client.machines().list(&free).await.unwrap();
    let free: Vec<Machine> = free.into_items().into_iter().take(count).collect();
    for machine in &free {
        let options = MachineUpdate::new().pool("store");
        let machine = client.machine(&machine.system_id);
        machine.update(&options).await.unwrap();
    }
    free
}

/// The pool's stored tag records no disks, and MAAS has no record of the preserved disk.
#[tokio::test(start_paused = true)]
async fn pool_created_by_an_older_version_without_disk_annotations_keeps_its_disks() {
    let (testbed, driver, client) = start_region().await;
    let machines = create_store_resource_pool(&client, 2).await;
    for machine in &machines {
        add_disk(&client, machine, "sdc", "S-DATA").await;
    }
    driver
        .apply(&disk_preserving_pool(2, "a: 1", "sdc"))
        .await
        .unwrap();
    let comment = "These machines belong to a pool, and come back to it";
    let options = UpdateTag::new().comment(comment);
    client.tags().update(TAG, &options).await.unwrap();
    for machine in &machines {
        testbed.region().fill_disks(&machine.hostname).unwrap();
    }
    let preview = driver
        .preview(&disk_preserving_pool(2, "a: 2", "sdc"))
        .await
        .unwrap();
    let warning = format!("{}: MAAS does not list sdc", machines[0].hostname);
    assert!(format!("{preview:#}").contains(&warning), "{preview:#}");
    assert!(
        preview.to_string().contains("would wipe sda, sdb"),
        "{preview}"
    );
    driver
        .apply(&disk_preserving_pool(2, "a: 2", "sdc"))
        .await
        .unwrap();
    // Commissioning finds the disk again, under another name.
    let machine = &machines[0];
    testbed.region().release(&machine.system_id, false).unwrap();
    let handle = client.machine(&machine.system_id);
    handle.wait_released(&WaitOptions::new()).await.unwrap();
    commission(&client, machine).await;
    rename_disks(&client, machine, &[("sdb", "sdc"), ("sdc", "sdb")]).await;
    driver
        .apply(&disk_preserving_pool(2, "a: 3", "sdc"))
        .await
        .unwrap();
    for machine in &machines {
        assert!(
            disk_data_survived(&testbed, machine, "S-DATA"),
            "{}",
            machine.hostname
        );
    }
}

#[tokio::test(start_paused = true)]
async fn misspelled_name_of_a_disk_to_keep_is_rejected_before_redeployment() {
    let (testbed, driver, client) = start_region().await;
    let machine = &create_store_resource_pool(&client, 1).await[0];
    add_disk(&client, machine, "sdc", "S-DATA").await;
    let mut first = disk_preserving_pool(1, "a: 1", "sdc");
    first.document.pools[0].keep_disks.clear();
    driver.apply(&first).await.unwrap();
    testbed.region().fill_disks(&machine.hostname).unwrap();

    let misspelt = disk_preserving_pool(1, "a: 2", "scd");
    let error = driver.apply(&misspelt).await.unwrap_err();
    assert!(
        error
            .to_string()
            .contains(r#"disk "scd" in `keep_disks` not found"#),
        "{error}"
    );
    read_events_until(
        &mut driver.reconcile(misspelt),
        r#"disk "scd" in `keep_disks` not found"#,
    )
    .await;
    driver
        .apply(&disk_preserving_pool(1, "a: 2", "sdc"))
        .await
        .unwrap();
    assert!(disk_data_survived(&testbed, machine, "S-DATA"));
}

#[tokio::test(start_paused = true)]
async fn invalid_list_of_disks_to_keep_is_rejected_without_leftover_resources() {
    let (testbed, driver, client) = start_region().await;
    create_store_resource_pool(&client, 1).await;
    for (disk, expected) in [
        ("sda", "the OS is installed on it"),
        ("sdz", r#"disk "sdz" in `keep_disks` not found"#),
    ] {
        let document = disk_preserving_pool(1, "a: 1", disk);
        let preview = driver.preview(&document).await.unwrap();
        assert!(
            !preview.feasible && preview.to_string().contains(expected),
            "{preview}"
        );
        let error = driver.apply(&document).await.unwrap_err();
        assert!(error.to_string().contains(expected), "{error}");
        assert!(client.tags().get(TAG).await.is_err());
    }
    let document = disk_preserving_pool(1, "a: 1", "sdb");
    driver.apply(&document).await.unwrap();
    // A machine that could not be redeployed is not released.
    let replaced = disk_preserving_pool(1, "a: 2", "sdz");
    let preview = driver.preview(&replaced).await.unwrap();
    assert!(
        preview
            .to_string()
            .contains(r#"disk "sdz" in `keep_disks` not found"#),
        "{preview}"
    );
    assert!(!preview.feasible && driver.apply(&replaced).await.is_err());
    assert_eq!(allocated_hostnames(&client).await.len(), 1);
    driver.delete("lab").await.unwrap();
    let leftovers = testbed.leftovers();
    assert!(
        leftovers.iter().all(|it| it.name == "store"),
        "{leftovers:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn preview_warns_once_that_redeployment_briefly_unallocates_machines() {
    let (_testbed, driver, client) = start_region().await;
    create_store_resource_pool(&client, 2).await;
    let mut file = disk_preserving_pool(1, "a: 1", "sdb");
    let mut second = file.document.pools[0].clone();
    "more".clone_into(&mut second.name);
    file.document.pools.push(second);
    let preview = driver.preview(&file).await.unwrap().to_string();
    assert_eq!(
        preview.matches("that no other user allocates from").count(),
        1,
        "{preview}"
    );
    let preview = driver
        .preview(&storage_pool(1, "a: 1"))
        .await
        .unwrap()
        .to_string();
    assert!(
        !preview.contains("that no other user allocates from"),
        "{preview}"
    );
}

#[tokio::test(start_paused = true)]
async fn machine_tagged_for_another_pool_is_not_allocated() {
    let (_testbed, driver, client) = start_region().await;
    let machines = create_store_resource_pool(&client, 2).await;
    let theirs = "palette-maas_ceph_osd";
    let tags = client.tags();
    tags.create(theirs, &CreateTag::new()).await.unwrap();
    let options = UpdateTagNodes::new().add([machines[0].system_id.clone()]);
    tags.update_nodes(theirs, &options).await.unwrap();
    let mut document = storage_pool(2, "a: 1");
    "store".clone_into(&mut document.document.pools[0].machines.resource_pool);
    let error = driver.apply(&document).await.unwrap_err();
    assert!(error.to_string().contains(theirs), "{error}");
    document.document.pools[0].size = 1;
    driver.apply(&document).await.unwrap();
    assert!(
        allocated_hostnames(&client)
            .await
            .contains(&machines[1].hostname)
    );
}

#[tokio::test(start_paused = true)]
async fn undeployable_machine_is_skipped_for_another_candidate() {
    // The driver tries the refused machine in only one of the two runs.
    let mut fired = 0;
    for refused in 0..2 {
        let (testbed, driver, client) = start_region().await;
        let machines = create_store_resource_pool(&client, 2).await;
        let (odd, fine) = (&machines[refused], &machines[1 - refused]);
        let layout = StorageLayout::Blank;
        let handle = client.machine(&odd.system_id);
        handle
            .set_storage_layout(layout, &Default::default())
            .await
            .unwrap();
        let mut document = storage_pool(1, "a: 1");
        "store".clone_into(&mut document.document.pools[0].machines.resource_pool);
        driver.apply(&document).await.unwrap();
        assert!(allocated_hostnames(&client).await.contains(&fine.hostname));
        assert_eq!(handle.get().await.unwrap().status, NodeStatus::Ready);

        // MAAS can also reject a deployment that passed the driver's checks.
        driver.delete("lab").await.unwrap();
        let refusal = FaultKind::Status {
            status: 400,
            retry_after: None,
            body: Some("{\"storage\": [\"not like this\"]}".to_owned()),
        };
        let layout = StorageLayout::Flat;
        handle
            .set_storage_layout(layout, &Default::default())
            .await
            .unwrap();
        let path = format!("*/machines/{}/", odd.system_id);
        let refusal = Fault::new("POST", &path, refusal).op("deploy");
        testbed.faults().inject(refusal);
        let mut log = Vec::new();
        let mut operation = driver.apply(&document);
        while let Some(event) = operation.next().await {
            log.push(event.to_string());
        }
        operation.finish().await.unwrap();
        assert!(allocated_hostnames(&client).await.contains(&fine.hostname));
        assert_eq!(handle.get().await.unwrap().status, NodeStatus::Ready);
        let refusals = log.iter().filter(|it| it.contains("not like this"));
        assert!(refusals.count() <= 1, "{log:#?}");
        fired += testbed.faults().list()[0].happened;
    }
    assert!(fired > 0, "the fault never fired");
}

#[tokio::test(start_paused = true)]
async fn machine_allocated_by_another_client_is_not_redeployed_or_erased() {
    let (testbed, driver, client) = start_region().await;
    let machines = create_store_resource_pool(&client, 2).await;
    let slow = Fault::new("POST", "*/machines/", FaultKind::Delay { ms: 700 });
    let _fault = inject_fault(&testbed, slow.op("allocate").times(1));
    let document = disk_preserving_pool(1, "a: 1", "sdb");
    let running = tokio::spawn(async move { driver.apply(&document).await });
    // The driver has just removed the disk from MAAS. The machine is Ready, and another client of the same user
    // allocates it first.
    let taken = loop {
        let mut all = testbed.region().machines().into_iter();
        let forgot = |name: &str| {
            let disks = testbed.region().disks(name).unwrap();
            disks.iter().any(|disk| !disk.known)
        };
        if let Some(machine) = all.find(|machine| forgot(&machine.hostname)) {
            break machine;
        }
        tokio::time::sleep(Duration::from_millis(1)).await;
    };
    let region = testbed.region();
    region
        .allocate(&taken.system_id, "admin", "theirs")
        .unwrap();
    running.await.unwrap().unwrap();
    let theirs = client.machine(&taken.system_id).get().await.unwrap();
    assert_eq!(theirs.status, NodeStatus::Allocated);
    assert!(!theirs.tag_names.contains(&TAG.to_owned()));
    let disks = theirs.physicalblockdevice_set.iter();
    let disks: Vec<&str> = disks.map(|disk| &*disk.name).collect();
    assert!(
        disks.contains(&"sdb"),
        "the other client's machine lost a disk"
    );
    let other = machines.iter().find(|it| it.system_id != taken.system_id);
    assert!(
        allocated_hostnames(&client)
            .await
            .contains(&other.unwrap().hostname)
    );
}

#[tokio::test(start_paused = true)]
async fn secure_erase_is_rejected_if_maas_settings_would_make_it_a_quick_erase() {
    let (_testbed, driver, client) = start_region().await;
    let mut document = storage_pool(1, "a: 1");
    document.document.pools[0].erase = Erase::Secure;
    let settings = client.configuration();
    let set = |name: &'static str, value: bool| settings.set(name, value.into());
    set("disk_erase_with_quick_erase", true).await.unwrap();
    assert!(driver.preview(&document).await.unwrap().feasible);
    set("enable_disk_erasing_on_release", true).await.unwrap();
    let preview = driver.preview(&document).await.unwrap();
    let error = driver.apply(&document).await.unwrap_err();
    for text in [preview.to_string(), error.to_string()] {
        assert!(text.contains("disk_erase_with_quick_erase"), "{text}");
    }
    assert!(!preview.feasible && allocated_hostnames(&client).await.is_empty());
    set("disk_erase_with_quick_erase", false).await.unwrap();
    assert!(driver.preview(&document).await.unwrap().feasible);
}

/// A machine that is redeployed stays Ready only briefly, whatever the poll interval.
#[tokio::test(start_paused = true)]
async fn machine_released_for_redeployment_is_reallocated_without_waiting_for_the_next_poll() {
    let testbed = Testbed::builder().speed(1000.0).start().await.unwrap();
    let (driver, client) = driver_and_client(&testbed);
    let rarely = WatchOptions::new().interval(Duration::from_secs(600));
    let driver = driver.watch(rarely);
    let machines = create_store_resource_pool(&client, 2).await;
    driver
        .apply(&disk_preserving_pool(2, "a: 1", "sdb"))
        .await
        .unwrap();
    let mut changes = testbed.region().subscribe();
    driver
        .apply(&disk_preserving_pool(2, "a: 2", "sdb"))
        .await
        .unwrap();
    let mut ready = std::collections::BTreeMap::new();
    let mut waited = Vec::new();
    while let Ok(change) = changes.try_recv() {
        if change.to == "Ready" {
            ready.insert(change.system_id, change.at_ms);
        } else if let Some(since) = ready.remove(&change.system_id) {
            waited.push(change.at_ms - since);
        }
    }
    assert_eq!(waited.len(), 2);
    // The poll interval is ten minutes.
    assert!(waited.iter().all(|ms| *ms < 300_000), "{waited:?}");
    assert_eq!(allocated_hostnames(&client).await.len(), machines.len());
}

/// A free machine must not replace one that the other controller is about to redeploy.
#[tokio::test(start_paused = true)]
async fn concurrent_controllers_redeploy_only_the_pools_own_machines() {
    for seed in 1..3 {
        let testbed = Testbed::builder().speed(1000.0).seed(seed).start();
        let testbed = testbed.await.unwrap();
        let (driver, client) = driver_and_client(&testbed);
        let document = |text: &str| {
            let mut file = disk_preserving_pool(3, text, "sdb");
            "pool-a".clone_into(&mut file.document.pools[0].machines.resource_pool);
            file
        };
        driver.apply(&document("a: 1")).await.unwrap();
        let own = allocated_hostnames(&client).await;
        let slow = Fault::new("GET", "*/machines/", FaultKind::Delay { ms: 40 });
        let _fault = inject_fault(&testbed, slow.probability(0.5));
        let mut changes = testbed.region().subscribe();
        let (one, other) = (document("a: 2"), document("a: 2"));
        let (driver_of_other, _) = driver_and_client(&testbed);
        let (one, other) = tokio::join!(driver.apply(&one), driver_of_other.apply(&other));
        one.unwrap();
        other.unwrap();
        let region = testbed.region();
        while let Ok(change) = changes.try_recv() {
            let machine = region.machine(&change.system_id).unwrap();
            let is_installed = change.to == "Deploying";
            assert!(
                !is_installed || own.contains(&machine.hostname),
                "seed {seed}"
            );
        }
        assert_eq!(allocated_hostnames(&client).await, own, "seed {seed}");
    }
}
