//! The limits on repairs: `max_unhealthy`, `max_parallel` and protected machines.

use std::collections::BTreeSet;

use lifecycle_core::spec::Repair;
use lifecycle_core::{Pct, Strategy};
use lifecycle_driver::pools::RepairOptions;
use testbed::{Fault, FaultKind};

use super::fixture::{RepairFixture, pool_with_repair_policy, restart_then_power_cycle};
use crate::support::fault_injection::inject_fault;
use crate::support::member_origin::{create_pools, is_lab_member, repeat_with_adopted_members};
use crate::support::pools_fixture::{HOUR, create_store_resource_pool};

#[tokio::test]
async fn no_machine_is_repaired_if_too_many_are_unhealthy() {
    let (lab, file, _) =
        RepairFixture::start_with_pool(restart_then_power_cycle(), Some(10_000)).await;
    lab.hostnames()[..3]
        .iter()
        .for_each(|name| lab.make_unreachable(name, 1));
    lab.testbed.history().clear();
    let log = lab
        .run_for(lab.driver.reconcile(file.clone()), 6 * HOUR)
        .await;
    assert!(
        log.contains(r#"pool "storage" has too many unhealthy machines"#),
        "{log}"
    );
    let error = lab
        .driver
        .repair(&file, &RepairOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.code(), "E_STUCK", "{error}");
    assert_eq!(lab.machine_operations(), Vec::<String>::new(), "{log}");
}

/// Its virtual machines would go down with it.
#[tokio::test]
async fn unreachable_vm_host_is_neither_restarted_nor_replaced() {
    let (lab, file, name) =
        RepairFixture::start_with_pool(restart_then_power_cycle(), Some(10_000)).await;
    let host = serde_json::json!([{"id": 1, "name": name, "host": {"system_id": lab.machine(&name).system_id}}]);
    let hosts = FaultKind::Status {
        status: 200,
        retry_after: None,
        body: Some(host.to_string()),
    };
    let _fault = inject_fault(
        &lab.testbed,
        Fault::new("GET", "/MAAS/api/2.0/vm-hosts/", hosts),
    );
    lab.make_unreachable(&name, 1);
    lab.testbed.history().clear();
    let log = lab.run_for(lab.driver.reconcile(file), 4 * HOUR).await;
    assert!(log.contains("the machine is a VM host"), "{log}");
    assert_eq!(lab.machine_operations(), Vec::<String>::new(), "{log}");
}

#[tokio::test]
async fn powered_off_machines_count_as_unhealthy() {
    let lab = RepairFixture::start().await;
    let file = pool_with_repair_policy(4, restart_then_power_cycle(), None);
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let names = lab.hostnames();
    names[..3].iter().for_each(|name| lab.power_off(name));
    lab.testbed.history().clear();
    let preview = lab
        .driver
        .preview_repair(&file, &RepairOptions::new())
        .await;
    let preview = preview.unwrap().to_string();
    assert!(
        preview.contains(
            r#"pool "storage" has too many unhealthy machines (3 of 4), so none is repaired"#
        ),
        "{preview}"
    );
    let log = lab
        .run_for(lab.driver.reconcile(file.clone()), 4 * HOUR)
        .await;
    assert_eq!(lab.machine_operations(), Vec::<String>::new(), "{log}");

    for name in &names[1..3] {
        let machine = lab.testbed.region().machine_named(name).unwrap();
        lab.testbed
            .region()
            .set_power(&machine.system_id, true)
            .unwrap();
    }
    let repaired = lab
        .driver
        .repair(&file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(repaired.machines, names[..1]);
    assert_eq!(lab.hostnames(), names);
}

/// Two machines are unreachable, and only one may be out of service at a time.
#[tokio::test]
async fn concurrent_repairs_stay_within_the_unavailability_limit() {
    let lab = RepairFixture::start().await;
    let file = pool_with_repair_policy(
        4,
        restart_then_power_cycle().max_unhealthy(Pct::Percent(100)),
        None,
    );
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let names = lab.hostnames();
    for name in &names[..2] {
        lab.make_unreachable(name, 1);
    }
    let mut repair = lab.driver.repair(&file, &RepairOptions::new());
    let (mut unavailable, mut peak) = (BTreeSet::new(), 0);
    while let Some(event) = repair.next().await {
        let event = event.to_string();
        for name in &names {
            if event.contains(&format!("{name} (storage): taking out of service")) {
                unavailable.insert(name);
            } else if event.contains(&format!("{name} (storage): back in service")) {
                unavailable.remove(name);
            }
        }
        peak = peak.max(unavailable.len());
    }
    assert_eq!(repair.finish().await.unwrap().machines, names[..2]);
    assert_eq!(peak, 1);
}

/// The drain of the removed machine waits for the unhealthy machine, which must not wait for that drain in turn.
#[tokio::test]
async fn removed_machine_that_cannot_be_drained_yet_does_not_block_a_repair() {
    let (lab, file, name) = RepairFixture::start_with_pool(restart_then_power_cycle(), None).await;
    let members = || -> BTreeSet<String> {
        let machines = lab.testbed.region().machines().into_iter();
        machines
            .filter(is_lab_member)
            .map(|machine| machine.hostname)
            .collect()
    };
    let before = members();
    let removed = lab.hostnames().remove(0);
    lab.driver.remove("lab", &removed).await.unwrap();
    lab.make_unreachable(&name, 1);

    let (repaired, log) = lab.repair(&file).await;
    let is_changed = |hostname: &String| *hostname == name || !before.contains(hostname);
    let changed: Vec<String> = members().into_iter().filter(is_changed).collect();
    assert_eq!(
        (&repaired.machines, &repaired.replaced),
        (&changed, &vec![removed.clone()]),
        "{log}"
    );
    assert_eq!(lab.machine(&removed).status, "Ready", "{log}");
}

#[tokio::test]
async fn replacement_without_a_spare_machine_ends_the_run_and_blocks_no_other_repair() {
    let lab = RepairFixture::start().await;
    create_store_resource_pool(&lab.client, 3).await;
    let policy = Repair::new()
        .restart_after_s(60)
        .max_unhealthy(Pct::Percent(100));
    let mut file = pool_with_repair_policy(3, policy, Some(120));
    let pool = &mut file.document.pools[0];
    (pool.machines.resource_pool, pool.rolling_update) =
        ("store".to_owned(), Strategy::ExpandFirst);
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let names = lab.hostnames();
    lab.make_unreachable(&names[0], 100);
    let error = lab
        .driver
        .repair(&file, &RepairOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.code(), "E_STUCK", "{error}");
    lab.power_off(&names[1]);
    let log = lab.run_for(lab.driver.reconcile(file), HOUR).await;
    assert_eq!(lab.machine(&names[1]).power_state, "on", "{log}");
}

repeat_with_adopted_members!(
    no_machine_is_repaired_if_too_many_are_unhealthy,
    unreachable_vm_host_is_neither_restarted_nor_replaced,
    powered_off_machines_count_as_unhealthy,
    concurrent_repairs_stay_within_the_unavailability_limit,
    removed_machine_that_cannot_be_drained_yet_does_not_block_a_repair,
    replacement_without_a_spare_machine_ends_the_run_and_blocks_no_other_repair,
);
