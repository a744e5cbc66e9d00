//! Creation, rolling update and deletion of machine pools.

use std::collections::BTreeSet;

use lifecycle_driver::pools::{PoolsDocument, RepairOptions};
use maas_client::{CreateResourcePool, MachineFilter, NodeStatus, StorageLayout, UploadOptions};
use sdk_transport::ErrorKind;

use crate::support::event_collection::read_events_until;
use crate::support::member_origin::{create_pools, repeat_with_adopted_members};
use crate::support::pools_fixture::{
    allocated_hostnames, allocated_machines, start_region, storage_pool,
};
use crate::support::request_history::write_summaries;

#[tokio::test(start_paused = true)]
async fn pool_is_created_updated_scaled_down_and_deleted() {
    let (testbed, driver, client) = start_region().await;
    let preview = driver.preview(&storage_pool(3, "a: 1")).await.unwrap();
    assert!(preview.feasible && preview.releases.is_empty(), "{preview}");
    assert!(allocated_hostnames(&client).await.is_empty());

    create_pools(&testbed, &driver, &storage_pool(3, "a: 1")).await;
    let first = allocated_hostnames(&client).await;
    assert_eq!(first.len(), 3);
    let again = driver.preview(&storage_pool(3, "a: 1")).await.unwrap();
    assert!(again.plan.steps.is_empty(), "{again}");

    // New user data replaces all machines, one at a time.
    let preview = driver.preview(&storage_pool(3, "a: 2")).await.unwrap();
    assert_eq!(
        preview.releases.iter().cloned().collect::<BTreeSet<_>>(),
        first
    );
    let mut rollout = driver.apply(&storage_pool(3, "a: 2"));
    while rollout.next().await.is_some() {
        let mut deployed = allocated_machines(&client).await;
        deployed.retain(|it| it.status == NodeStatus::Deployed);
        assert!(deployed.len() >= 2, "one at a time");
    }
    rollout.finish().await.unwrap();

    driver.apply(&storage_pool(1, "a: 2")).await.unwrap();
    assert_eq!(allocated_hostnames(&client).await.len(), 1);
    driver.delete("lab").await.unwrap();
    assert!(allocated_hostnames(&client).await.is_empty());
    assert!(testbed.leftovers().is_empty());
    let gone = driver.delete("lab").await.unwrap_err();
    assert_eq!(gone.kind(), ErrorKind::NotFound);
}

#[tokio::test(start_paused = true)]
async fn interrupted_apply_resumes_without_allocating_twice() {
    let (testbed, driver, client) = start_region().await;
    // Each run starts without state, and is interrupted one event later than the previous run.
    let mut events = 0;
    for document in [storage_pool(2, "a: 1"), storage_pool(3, "a: 2")] {
        loop {
            events += 1;
            let mut operation = driver.apply(&document);
            let mut count = 0;
            while count < events && operation.next().await.is_some() {
                count += 1;
            }
            for left in operation.created().resources() {
                let how = left.how_to_remove();
                assert!(how.contains(r#"in use by machine pools "lab""#), "{how}");
                assert!(
                    !how.contains('`'),
                    "suggests a command for an in-use machine: {how}"
                );
            }
            assert!(
                allocated_hostnames(&client).await.len() <= 3,
                "too many machines were allocated"
            );
            if count < events {
                operation.finish().await.unwrap();
                break;
            }
        }
        events = 0;
    }
    assert_eq!(allocated_hostnames(&client).await.len(), 3);
    driver.delete("lab").await.unwrap();
    assert!(testbed.leftovers().is_empty(), "{:?}", testbed.leftovers());
}

#[tokio::test(start_paused = true)]
async fn in_place_update_redeploys_the_same_machines_without_erasing_data_disks() {
    let (testbed, driver, client) = start_region().await;
    let document = |text: &str, size: u32| {
        let mut file = storage_pool(size, text);
        let pool = &mut file.document.pools[0];
        pool.same_machine = true;
        pool.keep_disks = vec!["sdb".to_owned()];
        file
    };
    create_pools(&testbed, &driver, &document("a: 1", 2)).await;
    let first = allocated_hostnames(&client).await;
    for machine in &first {
        testbed.region().fill_disks(machine).unwrap();
    }
    driver.apply(&document("a: 2", 2)).await.unwrap();
    assert_eq!(allocated_hostnames(&client).await, first);
    for machine in &first {
        let disks = testbed.region().disks(machine).unwrap();
        let survived = |name: &str| {
            disks
                .iter()
                .find(|disk| disk.name == name)
                .unwrap()
                .survived
        };
        assert!(!survived("sda") && survived("sdb"), "{disks:?}");
    }
    // A machine that is released permanently loses the pool's tag.
    driver.apply(&document("a: 2", 1)).await.unwrap();
    let tag = client
        .tags()
        .machines("palette-maas_lab_storage")
        .await
        .unwrap();
    assert_eq!(tag.len(), 1);
    driver.delete("lab").await.unwrap();
    assert!(testbed.leftovers().is_empty(), "{:?}", testbed.leftovers());

    let mut wrong = document("a: 1", 1);
    wrong.document.pools[0].keep_disks = vec!["sdz".to_owned()];
    let error = driver.apply(&wrong).await.unwrap_err();
    assert!(
        error
            .to_string()
            .contains(r#"disk "sdz" in `keep_disks` not found"#),
        "{error}"
    );
    assert!(allocated_hostnames(&client).await.is_empty());

    // Disks cannot be preserved if MAAS erases every released machine.
    let setting = "enable_disk_erasing_on_release";
    client
        .configuration()
        .set(setting, true.into())
        .await
        .unwrap();
    let error = driver.apply(&document("a: 1", 1)).await.unwrap_err();
    assert!(error.to_string().contains(setting), "{error}");
}

#[tokio::test(start_paused = true)]
async fn delete_erases_disks_as_configured() {
    let (testbed, driver, client) = start_region().await;
    let mut file = storage_pool(1, "a: 1");
    file.document.pools[0].erase = lifecycle_core::Erase::Quick;
    create_pools(&testbed, &driver, &file).await;
    let machine = allocated_hostnames(&client).await.pop_first().unwrap();
    testbed.region().fill_disks(&machine).unwrap();
    driver.delete("lab").await.unwrap();
    let disks = testbed.region().disks(&machine).unwrap();
    assert!(disks.iter().all(|disk| !disk.survived), "{disks:?}");
}

#[tokio::test(start_paused = true)]
async fn infeasible_pool_is_rejected_before_allocation() {
    let (testbed, driver, client) = start_region().await;
    let error = driver.apply(&storage_pool(30, "a: 1")).await.unwrap_err();
    assert_eq!(error.code(), "E_CAPACITY");
    assert!(allocated_hostnames(&client).await.is_empty());
    let (resource_pools, empty) = (client.resource_pools(), CreateResourcePool::new());
    let pool = resource_pools.create("empty", &empty).await.unwrap();
    let mut nowhere = storage_pool(1, "a: 1");
    nowhere.document.pools[0].machines.resource_pool = "empty".to_owned();
    let error = driver.apply(&nowhere).await.unwrap_err();
    assert_eq!(error.code(), "E_CAPACITY", "{error}");
    resource_pools.delete(pool.id).await.unwrap();
    let mut unknown = storage_pool(1, "a: 1");
    unknown.document.pools[0].image = "ubuntu/warty".to_owned();
    let error = driver.apply(&unknown).await.unwrap_err();
    assert!(error.to_string().contains("ubuntu/jammy"), "{error}");
    assert!(testbed.leftovers().is_empty());
    let wrong = "schema_version: 1\nname: lab\npools: [{name: a, size: 1, imgae: x}]\n";
    let error = PoolsDocument::parse(wrong, "pools.yaml").unwrap_err();
    assert!(error.to_string().contains("image"), "{error}");
}

#[tokio::test(start_paused = true)]
async fn pool_deployed_in_memory_accepts_machines_without_a_storage_layout() {
    let (_testbed, driver, client) = start_region().await;
    let free = MachineFilter::new().status([NodeStatus::Ready]);
    for machine in client.machines().list(&free).await.unwrap() {
        let (machine, options) = (client.machine(&machine), Default::default());
        let blank = machine.set_storage_layout(StorageLayout::Blank, &options);
        blank.await.unwrap();
    }
    let mut file = storage_pool(1, "a: 1");
    let mut diskless = file.document.pools[0].clone();
    (diskless.name, diskless.in_memory) = ("diskless".to_owned(), true);
    file.document.pools.push(diskless);
    assert_eq!(driver.apply(&file).await.unwrap_err().code(), "E_CAPACITY");

    file.document.pools[0].size = 0;
    driver.apply(&file).await.unwrap();
    assert_eq!(allocated_hostnames(&client).await.len(), 1);
}

#[tokio::test(start_paused = true)]
async fn repair_allocates_no_spare_machine_that_cannot_run_the_pools_image() {
    let (testbed, driver, client) = start_region().await;
    let image = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&image, "an image").unwrap();
    let (images, path) = (client.boot_resources(), image.path().to_str().unwrap());
    let options = UploadOptions::new();
    let uploaded = images.upload("custom/for-arm", "arm64/generic", path, &options);
    uploaded.await.unwrap();
    // The first pool has no repair policy, so a repair hides it from the engine.
    let text = "schema_version: 1\nname: lab\npools:
  - {name: db, size: 0, image: ubuntu/jammy}
  - {name: web, size: 1, image: ubuntu/jammy, machines: {arch: amd64/generic}, repair: {restart_after_s: 600}}";
    let mut file = PoolsDocument::parse(text, "pools.yaml").unwrap();
    let member = driver.apply(&file).await.unwrap().look.nodes.remove(0).name;
    driver.remove("lab", &member).await.unwrap();
    testbed.history().clear();

    file.document.pools[1].image = "custom/for-arm".to_owned();
    let mut repair = driver.repair(&file, &RepairOptions::new().watch(true));
    read_events_until(&mut repair, r#"no image "custom/for-arm" for amd64"#).await;
    let mut requests = testbed.history().requests().into_iter();
    assert!(!requests.any(|request| request.query == "op=allocate"));
}

#[tokio::test(start_paused = true)]
async fn image_for_the_wrong_architecture_releases_no_machine() {
    for same_machine in [false, true] {
        let (testbed, driver, client) = start_region().await;
        let image = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&image, "an image").unwrap();
        let (images, path) = (client.boot_resources(), image.path().to_str().unwrap());
        let options = UploadOptions::new();
        let uploaded = images.upload("custom/for-arm", "arm64/generic", path, &options);
        uploaded.await.unwrap();
        let mut file = storage_pool(2, "a: 1");
        file.document.pools[0].same_machine = same_machine;
        file.document.pools[0].machines.arch = Some("amd64/generic".to_owned());
        create_pools(&testbed, &driver, &file).await;
        let first = allocated_hostnames(&client).await;
        testbed.history().clear();

        file.document.pools[0].image = "custom/for-arm".to_owned();
        let preview = driver.preview(&file).await.unwrap();
        assert!(!preview.feasible, "{preview}");
        let refusal = driver.apply(&file).await.unwrap_err().to_string();
        assert!(
            refusal.contains(r#"no image "custom/for-arm" for amd64"#),
            "{refusal}"
        );
        assert!(
            refusal.contains("no matching machine is free")
                && refusal.contains("cannot be redeployed"),
            "{refusal}"
        );
        assert_eq!(write_summaries(&testbed), [""; 0]);

        // A watch, which runs no preview, releases no machine either.
        let mut watch = driver.reconcile(file);
        let events = read_events_until(&mut watch, r#"no image "custom/for-arm" for amd64"#).await;
        assert!(
            events.concat().contains("cannot be redeployed"),
            "{events:?}"
        );
        assert_eq!(allocated_hostnames(&client).await, first);
    }
}

/// One YAML error makes cloud-init ignore all user data, which would lock every user out.
#[tokio::test(start_paused = true)]
async fn invalid_cloud_config_replaces_no_machine() {
    let (testbed, driver, client) = start_region().await;
    create_pools(&testbed, &driver, &storage_pool(2, "a: 1")).await;
    let before = allocated_hostnames(&client).await;
    let broken = storage_pool(2, "packages:[jq]");
    let preview = driver.preview(&broken).await.unwrap();
    let expected = r#"`user_data` of pool "storage" has an error on line 2"#;
    assert!(
        !preview.feasible && preview.to_string().contains(expected),
        "{preview}"
    );
    let error = driver.apply(&broken).await.unwrap_err();
    assert!(error.message().contains(expected), "{error}");
    let mut watch = driver.reconcile(broken.clone());
    while !watch.next().await.unwrap().to_string().contains(expected) {}
    drop(watch);
    assert_eq!(allocated_hostnames(&client).await, before);

    // Unknown formats may be meant for another first-boot system, so they only cause a warning.
    let mut other = storage_pool(2, "a: 1");
    other.document.pools[0].user_data = Some("for another program\nof a first boot\n".to_owned());
    let preview = driver.preview(&other).await.unwrap();
    assert!(preview.feasible, "{preview}");
    let warned = preview
        .warnings
        .iter()
        .any(|it| it.message.contains("cloud-init will ignore it"));
    assert!(warned, "{preview}");
    driver.apply(&other).await.unwrap();
    driver.apply(&other).await.unwrap();
    driver.delete("lab").await.unwrap();
    assert!(testbed.leftovers().is_empty());
}

#[tokio::test(start_paused = true)]
async fn preview_names_the_user_who_allocated_the_existing_machines() {
    let (testbed, driver, _) = start_region().await;
    let file = storage_pool(2, "a: 1");
    assert_eq!(driver.preview(&file).await.unwrap().got_by, None);
    create_pools(&testbed, &driver, &file).await;
    // Another person uses the same document name.
    let preview = driver.preview(&storage_pool(1, "a: 2")).await.unwrap();
    let got_by = preview.got_by.as_ref().unwrap();
    assert!(
        got_by.starts_with("lab already has 2 machines, allocated by admin from "),
        "{got_by}"
    );
    let check = driver.check(&storage_pool(1, "a: 2")).await;
    for expected in [preview.to_string(), check.to_string()] {
        assert!(expected.contains(&**got_by), "{expected}");
    }
}

repeat_with_adopted_members!(
    pool_is_created_updated_scaled_down_and_deleted,
    in_place_update_redeploys_the_same_machines_without_erasing_data_disks,
    delete_erases_disks_as_configured,
    image_for_the_wrong_architecture_releases_no_machine,
    invalid_cloud_config_replaces_no_machine,
);

#[tokio::test(start_paused = true)]
async fn update_without_a_spare_machine_suggests_contract_first() {
    let (_testbed, driver, client) = start_region().await;
    driver.apply(&storage_pool(2, "a: 1")).await.unwrap();
    let constraints = maas_client::AllocateOptions::new().pool("pool-a");
    while client.machines().allocate(&constraints).await.is_ok() {}

    for (size, is_suggested) in [(2, true), (3, false)] {
        let mut file = storage_pool(size, "a: 2");
        file.document.pools[0].rolling_update = lifecycle_core::Strategy::ExpandFirst;
        let preview = driver.preview(&file).await.unwrap();
        let hint = &preview.blockers[0].hint;
        assert_eq!(hint.contains("contract_first"), is_suggested, "{preview}");
    }
}
