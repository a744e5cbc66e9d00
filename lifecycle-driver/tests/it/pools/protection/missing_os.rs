//! Machines that MAAS shows as Deployed without an OS: after `deployed=true`, `mark_fixed` or a failed release.

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};

use super::fixture::{DataPool, KEEP, assert_contains, document, named};
use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::HOUR;

const REPAIR: &str =
    "repair: {restart_after_s: 120, power_cycle_after_s: 300}, ready: {replace_after_s: 900}";

async fn mark_broken_and_fixed(pool: &DataPool, host: &str) {
    let handle = pool.handle(host);
    handle.mark_broken(None).await.unwrap();
    pool.testbed.clock().advance(HOUR).await;
    let fixed = handle.mark_fixed(None).await.unwrap();
    assert_eq!((&*fixed.status_name, &*fixed.osystem), ("Deployed", ""));
}

async fn assert_powered_on_and_kept(pool: &DataPool, host: &str) {
    let machine = pool.machine(host).await;
    assert_eq!(
        (&*machine.status_name, machine.power_state.as_str()),
        ("Deployed", "on")
    );
    assert_eq!(pool.count_requests("release"), 0);
}

#[tokio::test]
async fn update_resumes_after_a_failed_release() {
    let pool = DataPool::start(1, KEEP).await;
    let (region, update) = (pool.testbed.region(), document(1, "noble", KEEP));
    region.lose_power_controller(&pool.hosts[0], true);
    assert_contains(
        pool.admin.apply(&update).await.unwrap_err(),
        "cannot release",
    );
    region.lose_power_controller(&pool.hosts[0], false);
    pool.new_driver().apply(&update).await.unwrap();
    pool.assert_updated_in_place(&pool.hosts).await;
}

#[tokio::test]
async fn plan_names_the_changed_setting_once_if_one_machine_has_no_os() {
    let pool = DataPool::start(2, KEEP).await;
    mark_broken_and_fixed(&pool, &pool.hosts[0]).await;
    pool.admin.apply(&document(2, "jammy", KEEP)).await.unwrap();

    let preview = pool
        .admin
        .preview(&document(2, "noble", KEEP))
        .await
        .unwrap();
    assert_eq!(
        preview.plan.pools[0].replaced_because,
        Some(vec!["image".to_owned()])
    );
}

#[tokio::test]
async fn fixed_machine_is_powered_on_restarted_and_updated_in_place() {
    for repairs in [false, true] {
        let fields = format!("{KEEP}, {}", if repairs { REPAIR } else { "" });
        let pool = DataPool::start(2, &fields).await;
        let (host, file) = (&pool.hosts[0], document(2, "jammy", &fields));
        mark_broken_and_fixed(&pool, host).await;
        if repairs {
            drop(
                pool.admin
                    .repair(&file, &RepairOptions::new())
                    .await
                    .unwrap(),
            );
        } else {
            drop(pool.admin.apply(&file).await.unwrap());
        }
        assert_powered_on_and_kept(&pool, host).await;

        let restart = ServiceOptions::new().allow_power_cut(true);
        let preview = pool.admin.preview_service(&file, &restart).await.unwrap();
        assert!(preview.feasible(), "{preview}");
        let test = restart.tests(["smartctl-validate"]);
        let preview = pool.admin.preview_service(&file, &test).await.unwrap();
        assert_contains(preview, "MAAS has no record of its OS");

        pool.admin
            .apply(&document(2, "noble", &fields))
            .await
            .unwrap();
        pool.assert_updated_in_place(&pool.hosts).await;
    }
}

#[tokio::test]
async fn enlisted_server_that_is_off_is_powered_on() {
    let same_machine = "rolling_update: contract_first, same_machine: true";
    for fields in [REPAIR, "", same_machine] {
        let pool = DataPool::empty().await;
        let file = document(1, "jammy", fields);
        pool.enlist_running_server("legacy").await;
        pool.admin.adopt(&file, &named("legacy")).await.unwrap();
        pool.testbed.region().shut_down("legacy").unwrap();
        pool.testbed.clock().advance(HOUR).await;
        if fields == REPAIR {
            drop(
                pool.admin
                    .repair(&file, &RepairOptions::new())
                    .await
                    .unwrap(),
            );
        } else {
            drop(pool.admin.apply(&file).await.unwrap());
        }
        assert_powered_on_and_kept(&pool, "legacy").await;
    }
}

#[tokio::test]
async fn test_that_needs_the_missing_record_does_not_escalate_to_a_replacement() {
    let fields =
        "repair: {test_after_s: 120, tests: [smartctl-validate]}, ready: {replace_after_s: 900}";
    let pool = DataPool::start(3, fields).await;
    let file = document(3, "jammy", fields);
    mark_broken_and_fixed(&pool, &pool.hosts[0]).await;
    let preview = pool
        .admin
        .preview_repair(&file, &RepairOptions::new())
        .await
        .unwrap();
    assert_contains(preview, "MAAS does not know the machine's operating system");
    pool.admin
        .repair(&file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(pool.members().await, pool.hosts);
}

#[tokio::test]
async fn machine_that_would_be_installed_by_a_power_on_is_reported() {
    let pool = DataPool::start(1, "in_memory: true").await;
    mark_broken_and_fixed(&pool, &pool.hosts[0]).await;
    let error = pool
        .admin
        .apply(&document(1, "jammy", "in_memory: true"))
        .await
        .unwrap_err();
    assert_contains(error, "powering it on would install an OS in memory");
    assert_eq!(
        pool.count_requests("power_on") + pool.count_requests("release"),
        0
    );
}

repeat_with_adopted_members!(
    update_resumes_after_a_failed_release,
    fixed_machine_is_powered_on_restarted_and_updated_in_place,
    test_that_needs_the_missing_record_does_not_escalate_to_a_replacement,
);
