//! A member that leaves keeps its data: it is not erased, and its kept disks are hidden from the next deployment.

use lifecycle_driver::pools::RepairOptions;
use maas_client::{CommissionOptions, WaitOptions};

use super::fixture::{DataPool, KEEP, assert_contains, document, named};
use crate::support::event_collection::{format_events, run_with_events};
use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::HOUR;
use crate::support::refusals::Refusal;
use crate::support::request_history::{count_writes, write_requests};
use crate::support::simulated_time::run_until;

#[tokio::test]
async fn scale_down_removal_and_deletion_hide_the_kept_disks() {
    let pool = DataPool::start(3, KEEP).await;
    let smaller = document(2, "jammy", KEEP);
    pool.admin.apply(&smaller).await.unwrap();
    let members = pool.members().await;
    let surplus = pool.hosts.iter().find(|it| !members.contains(it)).unwrap();
    pool.assert_data_survives_next_deployment(surplus).await;
    pool.admin.remove("lab", &members[0]).await.unwrap();
    pool.admin.apply(&smaller).await.unwrap();
    pool.assert_data_survives_next_deployment(&members[0]).await;
    pool.new_driver().delete("lab").await.unwrap();
    pool.assert_data_survives_next_deployment(&members[1]).await;
}

#[tokio::test]
async fn refused_command_hides_the_disks_that_an_interrupted_run_left_visible() {
    for refusal in Refusal::ALL {
        // MAAS still lists the disks of members that are older than `keep_disks`.
        let pool = DataPool::start(3, "rolling_update: contract_first").await;
        let smaller = document(2, "jammy", KEEP);
        let is_releasing = || pool.count_requests("release") == 1;
        run_until(
            &pool.testbed,
            &mut pool.new_driver().apply(&smaller),
            HOUR,
            is_releasing,
        )
        .await;
        pool.testbed.clock().advance(HOUR).await;

        let members = pool.members().await;
        let released = pool
            .hosts
            .iter()
            .find(|host| !members.contains(host))
            .unwrap();
        let is_visible = async || {
            let disks = pool
                .maas
                .block_devices(pool.system_id(released))
                .list()
                .await
                .unwrap();
            disks.iter().any(|disk| disk.name == "sdb")
        };
        assert!(is_visible().await);

        refusal
            .provoke(pool.new_driver(), &pool.maas, &smaller, &members[0])
            .await;
        assert!(!is_visible().await, "{refusal:?}");
    }
}

#[tokio::test]
async fn replacement_by_a_repair_hides_the_kept_disks() {
    let fields =
        format!("{KEEP}, repair: {{restart_after_s: 300}}, ready: {{replace_after_s: 900}}");
    let pool = DataPool::start(3, &fields).await;
    let (dead, file) = (pool.hosts[0].clone(), document(3, "jammy", &fields));
    let name = dead.clone();
    let driver = pool
        .new_driver()
        .is_ready(move |it| std::future::ready(Ok(it.name != name)));
    driver.repair(&file, &RepairOptions::new()).await.unwrap();
    assert_eq!(pool.machine(&dead).await.status_name, "Broken");
    pool.handle(&dead).mark_fixed(None).await.unwrap();
    pool.assert_data_survives_next_deployment(&dead).await;
}

#[tokio::test]
async fn deletion_is_refused_while_the_region_erases_disks() {
    let pool = DataPool::start(2, KEEP).await;
    pool.set_region_erases(true).await;
    pool.testbed.history().clear();
    let driver = pool.new_driver();
    // Only `apply` removes the protection.
    let files = [document(2, "jammy", KEEP), document(2, "jammy", "")];
    for file in [None, Some(&files[0]), Some(&files[1])] {
        let preview = driver.preview_delete("lab", file).await.unwrap();
        assert_contains(&preview.blockers[0], "would erase");
        let deletion = file.map_or_else(|| driver.delete("lab"), |it| driver.destroy(it));
        assert_contains(deletion.await.unwrap_err(), "would erase");
    }
    assert_eq!(write_requests(&pool.testbed), []);
}

#[tokio::test]
async fn deletion_uses_the_document_if_nothing_is_stored() {
    let pool = DataPool::start(2, "").await;
    let file = document(2, "jammy", KEEP);
    pool.set_region_erases(true).await;
    assert_contains(pool.admin.destroy(&file).await.unwrap_err(), "would erase");
    pool.set_region_erases(false).await;
    pool.admin.destroy(&file).await.unwrap();
    for host in &pool.hosts {
        pool.assert_data_survives_next_deployment(host).await;
    }
}

#[tokio::test]
async fn earlier_erase_setting_does_not_outlive_its_removal() {
    for fields in [KEEP, ""] {
        let pool = DataPool::start(1, "erase: quick").await;
        pool.admin
            .apply(&document(1, "jammy", fields))
            .await
            .unwrap();
        pool.new_driver().delete("lab").await.unwrap();
        assert!(pool.has_data(&pool.hosts[0]), "{fields}");
    }
}

#[tokio::test]
async fn kept_disks_are_hidden_after_an_interruption_at_any_write() {
    for deletes in [true, false] {
        for writes in 1.. {
            let pool = DataPool::start(1, KEEP).await;
            let empty = document(0, "jammy", KEEP);
            pool.testbed.history().clear();
            let is_stopped = || count_writes(&pool.testbed) >= writes;
            if deletes {
                run_until(
                    &pool.testbed,
                    &mut pool.admin.delete("lab"),
                    HOUR,
                    is_stopped,
                )
                .await
            } else {
                run_until(
                    &pool.testbed,
                    &mut pool.admin.apply(&empty),
                    HOUR,
                    is_stopped,
                )
                .await
            };
            if !is_stopped() {
                assert!(writes > 4);
                break;
            }
            pool.testbed.clock().advance(HOUR).await;
            if deletes {
                // The first run may have finished with its last write.
                drop(pool.new_driver().delete("lab").await);
            } else {
                drop(pool.new_driver().apply(&empty).await.unwrap());
            }
            pool.assert_data_survives_next_deployment(&pool.hosts[0])
                .await;
        }
    }
}

#[tokio::test]
async fn disks_that_a_user_recommissions_after_their_departure_stay_listed() {
    let pool = DataPool::start(2, KEEP).await;
    let smaller = document(1, "jammy", KEEP);
    pool.admin.apply(&smaller).await.unwrap();
    let members = pool.members().await;
    let left = pool.hosts.iter().find(|it| !members.contains(it)).unwrap();
    let handle = pool.handle(left);
    handle.commission(&CommissionOptions::new()).await.unwrap();
    handle.wait_ready(&WaitOptions::new()).await.unwrap();
    pool.admin.apply(&smaller).await.unwrap();
    pool.admin.delete("lab").await.unwrap();
    assert_eq!(pool.machine(left).await.physicalblockdevice_set.len(), 2);
}

#[tokio::test]
async fn disks_that_cannot_be_hidden_in_time_are_reported() {
    let pool = DataPool::empty().await;
    pool.deploy("node03", "").await;
    pool.admin
        .adopt(&document(1, "jammy", KEEP), &named("node03"))
        .await
        .unwrap();
    let is_released = || pool.count_requests("release") > 0;
    run_until(
        &pool.testbed,
        &mut pool.admin.delete("lab"),
        HOUR,
        is_released,
    )
    .await;
    pool.testbed.clock().advance(HOUR).await;
    let region = pool.testbed.region();
    region
        .allocate(&pool.system_id("node03"), "user1", "")
        .unwrap();
    let (deleted, events) = run_with_events(pool.admin.delete("lab")).await;
    deleted.unwrap();
    let log = format_events(&events);
    assert_contains(&log, "cannot hide sdb of node03 from its next deployment");
    assert_eq!(log.matches("cannot hide").count(), 1, "{log}");
}

#[tokio::test]
async fn member_without_its_kept_disk_stops_no_other_member() {
    let pool = DataPool::empty().await;
    let id = pool.system_id("node05");
    pool.maas.block_devices(&id).delete("sdb").await.unwrap();
    for host in ["node03", "node05"] {
        pool.deploy(host, "").await;
        pool.admin
            .adopt(&document(2, "jammy", ""), &named(host))
            .await
            .unwrap();
    }
    let cause = "cannot release node05: disk \"sdb\" in `keep_disks` not found";
    let update = document(2, "noble", KEEP);
    let preview = pool.admin.preview(&update).await.unwrap();
    assert_eq!(preview.releases, ["node03"]);
    assert_contains(&preview, cause);
    assert_contains(&preview, "the run makes all other changes, and then fails");
    assert_contains(pool.admin.apply(&update).await.unwrap_err(), cause);
    pool.assert_updated_in_place(&["node03".to_owned()]).await;
    assert!(!pool.admin.preview(&update).await.unwrap().feasible);

    assert_contains(pool.new_driver().delete("lab").await.unwrap_err(), cause);
    assert_eq!(pool.members().await, ["node05"]);
    pool.assert_data_survives_next_deployment("node03").await;
    pool.admin
        .disown("lab", &["node05".to_owned()])
        .await
        .unwrap();
    pool.admin.delete("lab").await.unwrap();
    assert_eq!(pool.machine("node05").await.distro_series, "jammy");
}

repeat_with_adopted_members!(
    scale_down_removal_and_deletion_hide_the_kept_disks,
    replacement_by_a_repair_hides_the_kept_disks,
    deletion_is_refused_while_the_region_erases_disks,
    deletion_uses_the_document_if_nothing_is_stored,
    earlier_erase_setting_does_not_outlive_its_removal,
    kept_disks_are_hidden_after_an_interruption_at_any_write,
    disks_that_a_user_recommissions_after_their_departure_stay_listed,
);
