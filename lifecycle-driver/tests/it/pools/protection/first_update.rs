//! Adoptions and plans say what the first update would do to a machine.

use maas_client::{CreateBlockDevice, CreateRaid, MachineUpdate, RaidLevel};

use super::fixture::{DataPool, KEEP, assert_contains, document, named};
use crate::support::pools_fixture::HOUR;
use crate::support::simulated_time::run_until;

/// Adds a disk to the Ready machine `node03`, and returns its ID.
async fn add_disk(pool: &DataPool, name: &str) -> i64 {
    let options = CreateBlockDevice::new().model("M").serial(name);
    let disks = pool.maas.block_devices(pool.system_id("node03"));
    let created = disks.create(name, 500_000_000_000, 512, &options);
    created.await.unwrap().id
}

async fn mount(pool: &DataPool, device: &str, path: &str) {
    let disks = pool.maas.block_devices(pool.system_id("node03"));
    disks
        .format(device, "ext4", &Default::default())
        .await
        .unwrap();
    disks.mount(device, path, None).await.unwrap();
}

#[tokio::test]
async fn data_at_risk_is_named_until_the_first_update() {
    let pool = DataPool::empty().await;
    add_disk(&pool, "sdc").await;
    let mirror = [add_disk(&pool, "sdd").await, add_disk(&pool, "sde").await];
    let raids = pool.maas.raids(pool.system_id("node03"));
    let options = CreateRaid::new().name("md0").block_devices(mirror);
    raids.create(RaidLevel::Raid1, &options).await.unwrap();
    for (device, path) in [
        ("sdb", "/srv/data"),
        ("sdc", "/srv/logs"),
        ("md0", "/srv/mirror"),
    ] {
        mount(&pool, device, path).await;
    }
    pool.deploy("node03", "").await;

    let on_raid = document(1, "jammy", &KEEP.replace("sdb", "sdd"));
    let error = pool
        .admin
        .adopt(&on_raid, &named("node03"))
        .await
        .unwrap_err();
    assert_contains(&error, "part of another storage device");
    assert_contains(error.hint().unwrap(), "remove the disk from `keep_disks`");

    let adopted = pool
        .admin
        .adopt(&document(1, "jammy", KEEP), &named("node03"))
        .await;
    let update = document(1, "noble", KEEP);
    let preview = pool.admin.preview(&update).await.unwrap();
    for text in [adopted.unwrap().to_string(), preview.to_string()] {
        assert_contains(
            &text,
            "keeps the data on sdb (/srv/data), but no longer mounts it",
        );
        assert_contains(&text, "does not keep the data on sdc (/srv/logs) [");
        assert_contains(&text, "cannot keep the data on md0 (/srv/mirror) [");
    }
    let error = pool.admin.apply(&update).await.unwrap_err();
    assert_eq!(error.code(), "E_DATA_LOSS", "{error}");
    let allowed = pool.admin.clone().allow([lifecycle_driver::Risk::DataLoss]);
    allowed.apply(&update).await.unwrap();
    let preview = pool
        .admin
        .preview(&document(1, "jammy", KEEP))
        .await
        .unwrap();
    assert_eq!(preview.warnings, []);
}

#[tokio::test]
async fn vm_host_is_never_released_and_gets_no_replacement() {
    let pool = DataPool::empty().await;
    for host in ["node03", "node05"] {
        pool.deploy(host, "").await;
    }
    let region = pool.testbed.region();
    region
        .make_vm_host(&pool.system_id("node03"), "lxd1")
        .unwrap();
    let cause = "cannot release node03: it is a VM host";
    let both = named("node03").machines(["node03", "node05"]);
    assert_contains(
        pool.admin
            .adopt(&document(2, "jammy", ""), &both)
            .await
            .unwrap(),
        cause,
    );

    // A scale-down takes the other machine, although the VM host would be first.
    pool.admin.apply(&document(1, "jammy", "")).await.unwrap();
    assert_eq!(pool.members().await, ["node03"]);
    pool.testbed.history().clear();
    let update = document(1, "noble", "");
    let preview = pool.admin.preview(&update).await.unwrap();
    assert!(!preview.feasible, "{preview}");
    assert_contains(pool.admin.apply(&update).await.unwrap_err(), cause);
    assert_contains(pool.admin.delete("lab").await.unwrap_err(), cause);
    let mut watch = pool.admin.reconcile(update.clone());
    assert_contains(
        run_until(&pool.testbed, &mut watch, HOUR, || false).await,
        cause,
    );
    assert_eq!(
        pool.count_requests("allocate") + pool.count_requests("release"),
        0
    );

    drop(watch);
    region.end_vm_host(&pool.system_id("node03")).unwrap();
    pool.admin.apply(&update).await.unwrap();
}

#[tokio::test]
async fn server_with_unreported_hardware_is_adopted_but_not_redeployed() {
    let same_machine = "rolling_update: contract_first, same_machine: true";
    for (fields, has_cpus) in [(same_machine, false), (same_machine, true), (KEEP, false)] {
        let pool = DataPool::empty().await;
        pool.enlist_running_server("legacy").await;
        if has_cpus {
            let update = MachineUpdate::new().cpu_count(8_u32);
            pool.handle("legacy").update(&update).await.unwrap();
        }
        let (file, cause) = (
            document(1, "jammy", fields),
            "cannot redeploy legacy: MAAS has not commissioned it",
        );
        assert_contains(
            pool.admin.adopt(&file, &named("legacy")).await.unwrap(),
            cause,
        );
        assert!(pool.admin.preview(&file).await.unwrap().steps.is_empty());
        let update = document(1, "noble", fields);
        assert_contains(pool.admin.apply(&update).await.unwrap_err(), cause);
        let mut watch = pool.admin.reconcile(update);
        assert_contains(
            run_until(&pool.testbed, &mut watch, HOUR, || false).await,
            cause,
        );
        assert_eq!(pool.count_requests("release"), 0);
    }
}

#[tokio::test]
async fn server_with_unreported_hardware_can_be_replaced_or_deleted() {
    let same_machine = "rolling_update: contract_first, same_machine: true";
    for fields in ["rolling_update: contract_first", same_machine] {
        let pool = DataPool::empty().await;
        pool.enlist_running_server("legacy").await;
        pool.admin
            .adopt(&document(1, "jammy", fields), &named("legacy"))
            .await
            .unwrap();
        if fields == same_machine {
            drop(pool.admin.delete("lab").await.unwrap());
        } else {
            drop(
                pool.admin
                    .apply(&document(1, "noble", fields))
                    .await
                    .unwrap(),
            );
        }
        assert_eq!(pool.machine("legacy").await.status_name, "New");
    }
}
