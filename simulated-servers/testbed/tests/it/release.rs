//! Releasing machines and marking them Broken or fixed, while the BMC works.
//!
//! Each test names the function of MAAS 3.7.3 that it follows. `Node` is in `src/maasserver/models/node.py`.

use serde_json::json;

use crate::common::MaasClient;
use crate::machine_fixture::{HOSTNAME, Machine};

/// Follows MAAS's `Node._release` and `Node._finalize_release`.
#[tokio::test]
async fn release_keeps_owner_and_annotations_until_the_power_is_off() {
    let machine = Machine::new_deployed().await;
    machine.post_operation("release", "").await;
    machine
        .post_operation("set_workload_annotations", "step=last")
        .await;
    let releasing = json!({
        "status_name": "Releasing", "owner": "admin", "agent_name": "", "osystem": "",
        "workload_annotations": {"role": "web", "step": "last"},
    });
    machine.assert_fields(releasing).await;
    machine.advance_clock(120).await;
    let ready = json!({"status_name": "Ready", "owner": null, "workload_annotations": {}, "power_state": "off"});
    machine.assert_fields(ready).await;
    assert_eq!(
        machine
            .try_post_operation("set_workload_annotations", "a=b")
            .await
            .0,
        409
    );
    assert_eq!(machine.count_erased_disks(), 0);
}

/// `Node.start_releasing` makes no exception for a machine that was never deployed.
#[tokio::test]
async fn erase_on_release_setting_applies_to_an_undeployed_machine() {
    let machine = Machine::new_allocated().await;
    machine.enable_erasing_on_release().await;
    assert_eq!(
        machine.post_operation("release", "").await["status_name"],
        "Disk erasing"
    );
    machine.advance_clock(7200).await;
    machine
        .assert_fields(json!({"status_name": "Ready", "power_state": "off"}))
        .await;
    assert_eq!(machine.count_erased_disks(), 2);
}

/// `MachinesHandler.release` calls `Node.start_releasing`.
#[tokio::test]
async fn erase_on_release_setting_applies_to_bulk_release() {
    let machine = Machine::new_deployed().await;
    machine.enable_erasing_on_release().await;
    let form = format!("machines={}", machine.id);
    machine.maas.post_json("machines/?op=release", &form).await;
    let erasing = json!({"status_name": "Disk erasing", "agent_name": "pool", "osystem": "ubuntu"});
    machine.assert_fields(erasing).await;
}

/// `ReleaseForm.clean` and `Node.start_releasing` each add `wipe-disks`, so the list has two entries.
#[tokio::test]
async fn explicit_erase_with_erase_on_release_enabled_shows_status_releasing() {
    let machine = Machine::new_deployed().await;
    machine.enable_erasing_on_release().await;
    machine.post_operation("release", "quick_erase=true").await;
    machine.advance_clock(1800).await;
    machine
        .assert_fields(json!({"status_name": "Releasing", "agent_name": "pool"}))
        .await;
    machine.advance_clock(3600).await;
    machine.assert_fields(json!({"status_name": "Ready"})).await;
    assert_eq!(machine.count_erased_disks(), 2);
}

/// `Node._register_request_event`, and the `owner` filter of `EventsHandler.query`.
#[tokio::test]
async fn allocate_release_and_erase_events_record_user_and_comment() {
    for (form, event) in [
        ("", "User releasing node"),
        ("&erase=true", "User erasing disk"),
    ] {
        let machine = Machine::new_deployed().await;
        machine
            .post_operation("release", &format!("comment=bad+fan{form}"))
            .await;
        machine.advance_clock(7200).await;
        machine.assert_fields(json!({"status_name": "Ready"})).await;
        let expected = [
            "User acquiring node: (admin) - for the pool",
            "User starting deployment: (admin)",
            &format!("{event}: (admin) - bad fan"),
        ];
        assert_eq!(machine.events_by_user("admin").await, expected);
        assert!(machine.events_by_user("user1").await.is_empty());
    }
}

/// `WorkloadAnnotationsMixin.set_workload_annotations` needs the edit permission, which a lock removes.
#[tokio::test]
async fn locked_machine_rejects_annotations() {
    let machine = Machine::new_deployed().await;
    machine.post_operation("lock", "").await;
    assert_eq!(
        machine
            .try_post_operation("set_workload_annotations", "role=db")
            .await
            .0,
        403
    );
    machine
        .assert_fields(json!({"workload_annotations": {"role": "web"}}))
        .await;
}

/// `Node.mark_broken` calls `_release`, not `start_releasing`, and `update_power_state` frees only Releasing machines.
#[tokio::test]
async fn mark_broken_powers_off_a_running_machine_and_keeps_its_owner_and_disks() {
    let machine = Machine::new_deployed().await;
    machine.enable_erasing_on_release().await;
    let address = machine.read_fields().await["ip_addresses"][0].clone();
    machine.post_operation("mark_broken", "comment=smoke").await;
    machine.advance_clock(7200).await;
    let addresses = machine.read_fields().await["ip_addresses"].clone();
    assert!(!addresses.as_array().unwrap().contains(&address));
    let broken = json!({
        "status_name": "Broken", "power_state": "off", "owner": "admin", "workload_annotations": {"role": "web"},
        "agent_name": "", "osystem": "", "error_description": "smoke",
    });
    machine.assert_fields(broken).await;
    assert_eq!(machine.count_erased_disks(), 0);
    machine.post_operation("mark_fixed", "").await;
    let fixed = json!({"status_name": "Deployed", "owner": "admin", "power_state": "off", "error_description": ""});
    machine.assert_fields(fixed).await;
}

/// `Node._finalize_release` removes the owner, but `pre_save_update_status` still stores Deployed.
#[tokio::test]
async fn powered_off_deployed_machine_is_deployed_without_owner_after_mark_fixed() {
    let machine = Machine::new_deployed().await;
    machine.post_operation("power_off", "").await;
    machine.post_operation("mark_broken", "").await;
    machine
        .assert_fields(json!({"status_name": "Broken", "owner": null, "workload_annotations": {}}))
        .await;
    machine.post_operation("mark_fixed", "").await;
    machine
        .assert_fields(json!({"status_name": "Deployed", "owner": null}))
        .await;
}

/// Follows MAAS's `Node.mark_fixed`.
#[tokio::test]
async fn machine_that_was_released_before_mark_broken_is_ready_after_mark_fixed() {
    let machine = Machine::new_deployed().await;
    machine.post_operation("release", "").await;
    machine.advance_clock(120).await;
    machine
        .maas
        .post_json(
            "machines/?op=allocate",
            &format!("system_id={}", machine.id),
        )
        .await;
    machine.post_operation("mark_broken", "comment=smoke").await;
    machine
        .assert_fields(
            json!({"status_name": "Broken", "owner": null, "error_description": "smoke"}),
        )
        .await;
    machine.post_operation("mark_fixed", "").await;
    machine
        .assert_fields(json!({"status_name": "Ready", "owner": null}))
        .await;
}

/// Testing is not in `RELEASABLE_STATUSES`, and `pre_save_update_status` never stores it as the previous status.
#[tokio::test]
async fn mark_broken_during_tests_neither_releases_nor_powers_off() {
    let machine = Machine::new_deployed().await;
    machine
        .post_operation("test", "testing_scripts=memtester")
        .await;
    machine.post_operation("mark_broken", "").await;
    machine.advance_clock(60).await;
    let broken = json!({"status_name": "Broken", "power_state": "on", "agent_name": "pool", "osystem": "ubuntu"});
    machine.assert_fields(broken).await;
    assert_eq!(
        machine.post_operation("mark_fixed", "").await["status_name"],
        "Deployed"
    );
}

/// `Node.mark_fixed` and `clear_owner_when_status_changes_to_new_or_ready` do not call `_finalize_release`.
#[tokio::test]
async fn machine_that_failed_its_tests_is_ready_with_old_annotations_after_mark_fixed() {
    let machine = Machine::new_deployed().await;
    machine
        .testbed
        .region()
        .fail_test(HOSTNAME, "memtester", "bad bit", None);
    machine
        .post_operation("test", "testing_scripts=memtester")
        .await;
    machine.advance_clock(900).await;
    machine.post_operation("mark_broken", "").await;
    machine.post_operation("mark_fixed", "").await;
    let ready = json!({
        "status_name": "Ready", "owner": null, "agent_name": "pool", "workload_annotations": {"role": "web"},
    });
    machine.assert_fields(ready).await;
}

/// Follows MAAS's `MachineHandler.mark_broken`.
#[tokio::test]
async fn only_the_owner_may_mark_a_machine_broken() {
    let machine = Machine::new_allocated().await;
    machine.post_operation("release", "").await;
    assert_eq!(machine.try_post_operation("mark_broken", "").await.0, 403);
    let user = MaasClient::with_key(&machine.testbed, machine.testbed.maas_user_api_key());
    user.post_json("machines/?op=allocate", &format!("name={HOSTNAME}"))
        .await;
    assert_eq!(machine.try_post_operation("mark_broken", "").await.0, 403);
    assert_eq!(
        user.post_json(&machine.operation_path("mark_broken"), "")
            .await["status_name"],
        "Broken"
    );
}
