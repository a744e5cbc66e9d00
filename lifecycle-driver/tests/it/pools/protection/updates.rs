//! A member that stays is redeployed in place with its data.

use lifecycle_core::MachineSet;

use super::fixture::{DataPool, KEEP, TAG, assert_contains, document};
use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::HOUR;
use crate::support::simulated_time::run_until;

#[tokio::test]
async fn settings_protect_a_running_pool_in_the_edit_that_adds_them() {
    let pool = DataPool::start(3, "").await;
    let update = document(3, "noble", KEEP);
    let preview = pool.admin.preview(&update).await.unwrap();
    assert_contains(preview, &format!("redeploy {}", pool.hosts.join(", ")));
    pool.admin.apply(&update).await.unwrap();
    assert_eq!(pool.members().await, pool.hosts);
    pool.assert_updated_in_place(&pool.hosts).await;
}

#[tokio::test]
async fn settings_are_stored_without_a_redeployment_even_if_a_member_is_locked() {
    let pool = DataPool::start(3, "").await;
    pool.handle(&pool.hosts[0]).lock(None).await.unwrap();
    let before = pool.deployed_by("admin").await;
    pool.admin.apply(&document(3, "jammy", KEEP)).await.unwrap();
    assert_eq!(pool.deployed_by("admin").await, before);
    assert_eq!(pool.maas.tags().machines(TAG).await.unwrap().len(), 3);
    let described = pool.new_driver().describe("lab").await.unwrap();
    assert!(described.pools[0].same_machine);
    assert_eq!(described.pools[0].keep_disks, ["sdb"]);

    pool.handle(&pool.hosts[0]).unlock(None).await.unwrap();
    pool.new_driver().delete("lab").await.unwrap();
    for host in &pool.hosts {
        pool.assert_data_survives_next_deployment(host).await;
    }
}

#[tokio::test]
async fn locked_member_does_not_unprotect_the_others() {
    let pool = DataPool::start(3, KEEP).await;
    pool.handle(&pool.hosts[0]).lock(None).await.unwrap();
    pool.admin.apply(&document(3, "noble", KEEP)).await.unwrap();
    assert_eq!(pool.members().await, pool.hosts);
    pool.assert_updated_in_place(&pool.hosts[1..]).await;
}

#[tokio::test]
async fn member_in_maintenance_does_not_unprotect_the_others() {
    let fields = format!("{KEEP}, max_parallel: 2");
    let pool = DataPool::start(3, &fields).await;
    let first = MachineSet::Machine(pool.hosts[0].clone());
    pool.admin.begin_maintenance(&first).await.unwrap();
    pool.admin
        .apply(&document(3, "noble", &fields))
        .await
        .unwrap();
    assert_eq!(pool.members().await, pool.hosts);
    pool.assert_updated_in_place(&pool.hosts[1..]).await;
}

#[tokio::test]
async fn update_with_a_new_size_keeps_the_machines_that_its_plan_names() {
    for (size, max_parallel) in [(6, 1), (6, 3), (2, 1), (2, 3), (3, 2), (1, 4)] {
        let fields = format!("{KEEP}, max_parallel: {max_parallel}");
        let pool = DataPool::start(4, &fields).await;
        let update = document(size, "noble", &fields);
        let preview = pool.admin.preview(&update).await.unwrap();
        pool.admin.apply(&update).await.unwrap();
        let members = pool.members().await;
        assert_eq!(members.len(), size as usize);
        let hosts = pool.hosts.iter().cloned();
        let (stayed, left): (Vec<_>, Vec<_>) = hosts.partition(|it| members.contains(it));
        assert_eq!(stayed.len(), size.min(4) as usize, "{preview}");
        assert_contains(&preview, &format!("redeploy {} (", stayed.join(", ")));
        pool.assert_updated_in_place(&stayed).await;
        for host in &left {
            pool.assert_data_survives_next_deployment(host).await;
        }
    }
}

#[tokio::test]
async fn removal_during_an_update_replaces_only_the_removed_member() {
    let pool = DataPool::start(3, KEEP).await;
    pool.admin.remove("lab", &pool.hosts[1]).await.unwrap();
    let update = document(3, "noble", KEEP);
    let stayed = [pool.hosts[0].clone(), pool.hosts[2].clone()];
    let preview = pool.admin.preview(&update).await.unwrap();
    assert_contains(preview, &format!("redeploy {};", stayed.join(", ")));
    pool.admin.apply(&update).await.unwrap();
    pool.assert_updated_in_place(&stayed).await;
    pool.assert_data_survives_next_deployment(&pool.hosts[1])
        .await;
}

#[tokio::test]
async fn failed_deployment_of_a_new_machine_does_not_displace_a_member() {
    let fields = format!("{KEEP}, max_parallel: 2");
    let pool = DataPool::start(2, &fields).await;
    let update = document(3, "noble", &fields);
    let region = pool.testbed.region();
    let mut apply = pool.admin.apply(&update);
    let newcomer = || {
        let mut machines = region.machines().into_iter();
        machines
            .find(|it| it.agent_name == "palette-maas.lab" && !pool.hosts.contains(&it.hostname))
    };
    run_until(&pool.testbed, &mut apply, HOUR, || newcomer().is_some()).await;
    region.fail_next_deploy(&newcomer().unwrap().hostname, "a cable was loose");
    apply.await.unwrap();
    assert_eq!(pool.members().await.len(), 3);
    pool.assert_updated_in_place(&pool.hosts).await;
}

#[tokio::test]
async fn deleted_pool_tag_loses_no_protection() {
    let pool = DataPool::start(2, KEEP).await;
    pool.maas.tags().delete(TAG).await.unwrap();
    pool.set_region_erases(true).await;
    assert_contains(
        pool.new_driver().delete("lab").await.unwrap_err(),
        "would erase",
    );
    pool.set_region_erases(false).await;
    pool.admin.apply(&document(2, "noble", KEEP)).await.unwrap();
    assert_eq!(pool.members().await, pool.hosts);
    pool.assert_updated_in_place(&pool.hosts).await;
}

#[tokio::test]
async fn removing_the_settings_warns_and_removes_the_protection() {
    let pool = DataPool::start(2, KEEP).await;
    let without_disks = document(
        2,
        "jammy",
        "rolling_update: contract_first, same_machine: true",
    );
    let preview = pool.admin.preview(&without_disks).await.unwrap();
    assert_contains(
        preview,
        "pool \"web\" will no longer keep the data on sdb [W_PROTECTION_REMOVED]",
    );
    let plain = document(2, "jammy", "");
    let preview = pool.admin.preview(&plain).await.unwrap();
    assert_contains(
        preview,
        "will no longer keep its machines or the data on sdb",
    );

    pool.admin.apply(&plain).await.unwrap();
    assert_eq!(pool.admin.preview(&plain).await.unwrap().warnings, []);
    assert!(pool.maas.tags().machines(TAG).await.unwrap().is_empty());
    assert!(!pool.admin.describe("lab").await.unwrap().pools[0].same_machine);
    pool.set_region_erases(true).await;
    pool.new_driver().delete("lab").await.unwrap();
    assert!(!pool.hosts.iter().any(|it| pool.has_data(it)));
}

#[tokio::test]
async fn settings_can_be_removed_and_added_again() {
    let pool = DataPool::start(2, KEEP).await;
    pool.admin.apply(&document(2, "jammy", "")).await.unwrap();
    pool.admin.apply(&document(2, "noble", KEEP)).await.unwrap();
    assert_eq!(pool.members().await, pool.hosts);
    pool.assert_updated_in_place(&pool.hosts).await;
}

#[tokio::test]
async fn misspelled_disk_is_reported_at_once_and_stops_every_release() {
    let pool = DataPool::start(2, "").await;
    let misspelled = KEEP.replace("sdb", "sbd");
    let cause = "disk \"sbd\" in `keep_disks` not found";
    let stored = document(2, "jammy", &misspelled);
    assert_contains(pool.admin.preview(&stored).await.unwrap(), cause);
    pool.admin.apply(&stored).await.unwrap();
    for file in [
        document(2, "noble", &misspelled),
        document(1, "jammy", &misspelled),
    ] {
        assert_contains(pool.admin.apply(&file).await.unwrap_err(), cause);
    }
    assert_contains(pool.new_driver().delete("lab").await.unwrap_err(), cause);
    assert_eq!(pool.count_requests("release"), 0);

    let corrected = document(2, "noble", KEEP);
    let preview = pool.admin.preview(&corrected).await.unwrap();
    assert!(!preview.to_string().contains("sbd"), "{preview}");
    pool.admin.apply(&corrected).await.unwrap();
    pool.assert_updated_in_place(&pool.hosts).await;
}

repeat_with_adopted_members!(
    settings_protect_a_running_pool_in_the_edit_that_adds_them,
    settings_are_stored_without_a_redeployment_even_if_a_member_is_locked,
    locked_member_does_not_unprotect_the_others,
    member_in_maintenance_does_not_unprotect_the_others,
    update_with_a_new_size_keeps_the_machines_that_its_plan_names,
    removal_during_an_update_replaces_only_the_removed_member,
    failed_deployment_of_a_new_machine_does_not_displace_a_member,
    deleted_pool_tag_loses_no_protection,
    removing_the_settings_warns_and_removes_the_protection,
    settings_can_be_removed_and_added_again,
    misspelled_disk_is_reported_at_once_and_stops_every_release,
);
