//! A kept disk on a machine that another pool, or `borrow`, could erase.

use lifecycle_driver::pools::PoolsDocument;
use maas_client::{CommissionOptions, DeployAny, MachineFilter, MachineUpdate};
use sdk_transport::{Error, WaitOptions};

use super::fixture::{DataPool, KEEP, assert_contains};
use crate::support::pools_fixture::lab_document;

/// The pool `web` keeps a disk. The pool `ci` competes with it for the only machine in the resource pool.
fn two_pools(web: u32, ci: u32, ci_fields: &str) -> PoolsDocument {
    let pool = |size, fields| {
        lab_document(
            size,
            "jammy",
            &format!("machines: {{resource_pool: lone}}, {fields}"),
        )
    };
    let (mut file, mut other) = (pool(web, KEEP), pool(ci, ci_fields));
    other.document.pools[0].name = "ci".to_owned();
    file.document.pools.append(&mut other.document.pools);
    file
}

async fn start() -> (DataPool, String) {
    let pool = DataPool::start(1, KEEP).await;
    let host = pool.hosts[0].clone();
    pool.maas
        .resource_pools()
        .create("lone", &Default::default())
        .await
        .unwrap();
    pool.handle(&host)
        .update(&MachineUpdate::new().pool("lone"))
        .await
        .unwrap();
    (pool, host)
}

#[tokio::test(start_paused = true)]
async fn erasing_pool_skips_a_machine_with_a_kept_disk_until_it_is_commissioned() {
    let (pool, host) = start().await;
    let mut erasing = two_pools(0, 1, "erase: quick");
    let assert_blocked = async |file: &PoolsDocument| {
        let error = pool.new_driver().apply(file).await.unwrap_err();
        assert_contains(error, r#"would destroy sdb, which pool "lab/web" keeps"#);
    };

    // The machine is a member, then free, and then its record moves to its description.
    assert_blocked(&erasing).await;
    pool.new_driver().apply(&two_pools(0, 0, "")).await.unwrap();
    assert_blocked(&erasing).await;
    pool.new_driver().delete("lab").await.unwrap();
    erasing.document.name = "other".to_owned();
    assert_blocked(&erasing).await;
    assert!(pool.has_data(&host));

    pool.handle(&host)
        .commission(&CommissionOptions::new().wait(true))
        .await
        .unwrap();
    pool.new_driver().apply(&erasing).await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn member_with_another_pools_disk_is_not_erased_until_the_disk_is_given_up() {
    let (pool, host) = start().await;
    for file in [
        two_pools(0, 0, ""),
        two_pools(0, 1, ""),
        two_pools(0, 1, "erase: quick"),
    ] {
        pool.new_driver().apply(&file).await.unwrap();
    }

    for error in [
        pool.new_driver()
            .apply(&two_pools(0, 0, "erase: quick"))
            .await
            .unwrap_err(),
        pool.new_driver().delete("lab").await.unwrap_err(),
    ] {
        assert_eq!(error.code(), "E_NOT_RELEASABLE", "{error}");
        assert_contains(error, "to give the data up");
    }
    assert!(pool.has_data(&host));

    let mut given_up = two_pools(0, 1, "erase: quick");
    given_up.document.pools[0].keep_disks.clear();
    pool.new_driver().apply(&given_up).await.unwrap();
    pool.new_driver().delete("lab").await.unwrap();
    assert!(!pool.has_data(&host));
}

#[tokio::test(start_paused = true)]
async fn region_that_erases_every_machine_never_gets_a_kept_disk_from_a_pool_or_borrow() {
    let (pool, host) = start().await;
    pool.new_driver().delete("lab").await.unwrap();
    let (machines, wait) = (pool.maas.machines(), WaitOptions::new());
    let wanted = DeployAny::new().machines(MachineFilter::new().hostname(&*host));
    let enable_erasing = async |_| {
        pool.set_region_erases(true).await;
        Ok::<(), Error>(())
    };

    pool.set_region_erases(true).await;
    let mut other = two_pools(0, 1, "");
    other.document.pools.remove(0);
    assert_contains(
        pool.new_driver().apply(&other).await.unwrap_err(),
        "would destroy sdb",
    );
    let skipped = machines.borrow(1, &wanted, &wait, enable_erasing).await;
    assert_contains(skipped.unwrap_err(), "would destroy sdb");

    pool.set_region_erases(false).await;
    let held = machines.borrow(1, &wanted, &wait, enable_erasing).await;
    assert_contains(held.unwrap_err(), "MAAS would erase sdb");
    assert_eq!(pool.machine(&host).await.status_name, "Deployed");
    assert!(pool.has_data(&host));
}
