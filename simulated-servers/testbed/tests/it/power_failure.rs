//! Requests for a machine whose BMC fails.
//!
//! Each test names the function of MAAS 3.7.3 that it follows. `Node` is in `src/maasserver/models/node.py`.

use serde_json::json;

use crate::machine_fixture::{HOSTNAME, Machine};

/// The two ways in which a BMC fails.
#[derive(Clone, Copy)]
enum BmcFault {
    /// No rack controller can access it.
    Unreachable,
    /// It does not respond to its rack controller.
    Unresponsive,
}

/// Each fault with its HTTP status, and the power state that a failed request leaves on a running machine.
const BMC_FAULT_CASES: [(BmcFault, u16, &str); 2] = [
    (BmcFault::Unreachable, 503, "unknown"),
    (BmcFault::Unresponsive, 500, "on"),
];

fn set_fault(machine: &Machine, fault: BmcFault, is_active: bool) {
    let region = machine.testbed.region();
    match fault {
        BmcFault::Unreachable => region.lose_power_controller(HOSTNAME, is_active),
        BmcFault::Unresponsive => region.fail_power_actions(HOSTNAME, is_active),
    }
}

async fn deployed_machine_with_fault(fault: BmcFault) -> Machine {
    let machine = Machine::new_deployed().await;
    set_fault(&machine, fault, true);
    machine
}

/// The errback in `Node._release` restores only the status.
#[tokio::test]
async fn failed_release_or_mark_broken_leaves_the_machine_deployed_without_agent_name() {
    for (op, error_description) in [("release", ""), ("mark_broken", "smoke")] {
        for (fault, status, _) in BMC_FAULT_CASES {
            let machine = deployed_machine_with_fault(fault).await;
            let addresses = machine.read_fields().await["ip_addresses"].clone();
            assert_eq!(
                machine.try_post_operation(op, "comment=smoke").await.0,
                status,
                "{op}"
            );
            machine.advance_clock(3600).await;
            let expected = json!({
                "status_name": "Deployed", "agent_name": "", "osystem": "", "distro_series": "", "owner": "admin",
                "workload_annotations": {"role": "web"}, "error_description": error_description,
                "ip_addresses": addresses,
            });
            machine.assert_fields(expected).await;
            let events = machine.events_by_user("admin").await;
            assert!(
                events
                    .iter()
                    .any(|event| event.ends_with("(admin) - smoke")),
                "{events:?}"
            );
            machine
                .post_operation("set_workload_annotations", "stuck=yes")
                .await;
        }
    }
}

/// `Node._release` powers off every machine whose stored power state is not `off`.
#[tokio::test]
async fn release_succeeds_once_the_bmc_works_again() {
    for (fault, status, _) in BMC_FAULT_CASES {
        let machine = deployed_machine_with_fault(fault).await;
        machine.advance_clock(600).await;
        assert_eq!(machine.try_post_operation("release", "").await.0, status);
        set_fault(&machine, fault, false);
        assert_eq!(
            machine.post_operation("release", "").await["status_name"],
            "Releasing"
        );
        machine.advance_clock(120).await;
        machine
            .assert_fields(json!({"status_name": "Ready", "power_state": "off"}))
            .await;
    }
}

/// `Node._release` does not call `_stop` if the stored power state is `off`.
#[tokio::test]
async fn powered_off_machine_is_released_or_marked_broken_without_its_bmc() {
    for (op, status) in [("release", "Ready"), ("mark_broken", "Broken")] {
        let machine = Machine::new_deployed().await;
        machine.post_operation("power_off", "").await;
        set_fault(&machine, BmcFault::Unreachable, true);
        machine.post_operation(op, "").await;
        machine
            .assert_fields(json!({"status_name": status, "owner": null}))
            .await;
    }
}

/// `Node._start_bmc_unavailable` cannot go from Disk erasing to Deployed, and `start_releasing` sets the failed status.
#[tokio::test]
async fn erase_that_cannot_start_responds_with_409_and_leaves_failed_disk_erasing() {
    for (fault, status, _) in BMC_FAULT_CASES {
        let machine = deployed_machine_with_fault(fault).await;
        machine.enable_erasing_on_release().await;
        let response = machine.try_post_operation("release", "").await;
        assert_eq!(
            response,
            (
                409,
                "Invalid transition: Disk erasing -> Deployed.".to_owned()
            )
        );
        machine
            .post_operation("set_workload_annotations", "stuck=yes")
            .await;
        // A retry can restore the old status, so it reports the power error.
        assert_eq!(machine.try_post_operation("release", "").await.0, status);
        machine.advance_clock(7200).await;
        let expected = json!({
            "status_name": "Failed disk erasing", "agent_name": "pool", "osystem": "ubuntu", "owner": "admin",
            "workload_annotations": {"role": "web", "stuck": "yes"}, "error_description": "",
        });
        machine.assert_fields(expected).await;
        assert_eq!(machine.count_erased_disks(), 0);
    }
}

/// Follows MAAS's `failed_status` in `Node.start_releasing`.
#[tokio::test]
async fn release_scripts_that_cannot_start_leave_releasing_failed() {
    let machine = deployed_machine_with_fault(BmcFault::Unreachable).await;
    machine.enable_erasing_on_release().await;
    assert_eq!(
        machine.try_post_operation("release", "erase=true").await.0,
        503
    );
    machine
        .post_operation("set_workload_annotations", "stuck=yes")
        .await;
    machine
        .assert_fields(
            json!({"status_name": "Releasing failed", "agent_name": "pool", "owner": "admin"}),
        )
        .await;
}

/// `Node._power_control_node`, and `_start_bmc_unavailable` for the tests.
#[tokio::test]
async fn power_actions_and_tests_fail_and_leave_the_deployment_running() {
    for (fault, status, power_state) in BMC_FAULT_CASES {
        for (op, form) in [
            ("power_on", ""),
            ("power_off", ""),
            ("test", "testing_scripts=memtester"),
        ] {
            let machine = deployed_machine_with_fault(fault).await;
            assert_eq!(machine.try_post_operation(op, form).await.0, status, "{op}");
            let expected = json!({
                "status_name": "Deployed", "power_state": power_state, "agent_name": "pool", "osystem": "ubuntu",
            });
            machine.assert_fields(expected).await;
            let hardware = machine.testbed.region().machine(&machine.id).unwrap();
            assert_eq!(hardware.power_state, "on", "{op}");
        }
    }
}

/// Follows MAAS's `Node.power_query`.
#[tokio::test]
async fn power_query_fails_while_the_bmc_is_faulty() {
    for (fault, status, power_state) in BMC_FAULT_CASES {
        let machine = deployed_machine_with_fault(fault).await;
        assert_eq!(machine.query_power_status().await, status);
        machine
            .assert_fields(json!({"power_state": power_state}))
            .await;
    }
}

/// Follows MAAS's `power_query_failure` in `src/provisioningserver/rpc/power.py`.
#[tokio::test]
async fn periodic_query_stores_error_until_the_bmc_responds_again() {
    let machine = deployed_machine_with_fault(BmcFault::Unresponsive).await;
    machine.advance_clock(300).await;
    machine.assert_fields(json!({"power_state": "error"})).await;
    set_fault(&machine, BmcFault::Unresponsive, false);
    machine.advance_clock(300).await;
    machine.assert_fields(json!({"power_state": "on"})).await;
}

/// `Node.start_testing` never boots the test system.
#[tokio::test]
async fn destructive_test_that_cannot_start_keeps_the_disks() {
    let machine = Machine::new_allocated().await;
    set_fault(&machine, BmcFault::Unreachable, true);
    assert_eq!(
        machine
            .try_post_operation("test", "testing_scripts=fio")
            .await
            .0,
        503
    );
    let disks = machine.testbed.region().disks(HOSTNAME).unwrap();
    assert!(disks.iter().all(|disk| disk.survived));
}

/// `Node.get_effective_power_info`: MAAS never powers a `manual` machine on or off.
#[tokio::test]
async fn manual_machine_is_released_without_a_bmc() {
    let machine = deployed_machine_with_fault(BmcFault::Unreachable).await;
    machine
        .maas
        .put_json(&format!("machines/{}/", machine.id), "power_type=manual")
        .await;
    assert_eq!(
        machine.post_operation("release", "").await["status_name"],
        "Ready"
    );
}

/// The simulated Palette retries after every status change, so a retry that changed the status would never end.
#[tokio::test]
async fn repeated_in_process_release_fails_without_a_status_change() {
    let machine = deployed_machine_with_fault(BmcFault::Unreachable).await;
    let region = machine.testbed.region();
    region.release(&machine.id, false).unwrap_err();
    let changes = region.subscribe();
    region.release(&machine.id, false).unwrap_err();
    assert!(changes.is_empty());
}
