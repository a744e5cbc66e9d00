//! The order and timing of repair steps.

use lifecycle_core::MachineSet;
use lifecycle_core::spec::Repair;
use lifecycle_driver::pools::RepairOptions;
use maas_client::{TestOptions, WaitOptions};
use sdk_transport::ErrorKind;

use super::fixture::{MINUTE, RepairFixture, pool_with_repair_policy, restart_then_power_cycle};
use crate::support::event_collection::run_with_events;
use crate::support::member_origin::{create_pools, repeat_with_adopted_members};
use crate::support::pools_fixture::{HOUR, allocated_hostnames, storage_pool};
use crate::support::request_history::write_summaries;

#[tokio::test]
async fn unreachable_machine_is_restarted_then_power_cycled() {
    let lab = RepairFixture::start().await;
    let file = pool_with_repair_policy(4, restart_then_power_cycle(), None);
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let members = lab.hostnames();
    for (starts, expected) in [(1, "restarting"), (2, "forcing power off")] {
        let name = &members[starts as usize];
        lab.make_unreachable(name, starts);
        let preview = lab
            .driver
            .preview_repair(&file, &RepairOptions::new())
            .await
            .unwrap();
        assert_eq!(preview.machines.len(), 1, "{preview}");
        assert_eq!(preview.machines[0].next.as_deref(), Some("restart"));
        let (repaired, events) =
            run_with_events(lab.driver.repair(&file, &RepairOptions::new())).await;
        let repaired = repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
        assert_eq!(repaired.machines.join(" "), *name, "{events:#?}");
        let text = format!("{events:?}");
        assert!(
            text.contains(&format!("{name} (storage): {expected}")),
            "{events:#?}"
        );
    }
    assert_eq!(lab.hostnames(), members);
}

#[tokio::test]
async fn without_a_repair_policy_only_explicitly_requested_machines_are_repaired() {
    let lab = RepairFixture::start().await;
    let file = storage_pool(4, "a: 1");
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let members = lab.hostnames();
    lab.make_unreachable(&members[1], 1);
    lab.testbed.history().clear();
    let (repaired, events) = run_with_events(lab.driver.repair(&file, &RepairOptions::new())).await;
    assert!(repaired.unwrap().machines.is_empty(), "{events:#?}");
    assert!(format!("{events:?}").contains("no repair policy"));
    assert_eq!(write_summaries(&lab.testbed), Vec::<String>::new());

    // Naming a machine authorizes its repair.
    let named = RepairOptions::new().machines([&*members[1]]);
    let (repaired, events) = run_with_events(lab.driver.repair(&file, &named)).await;
    let repaired = repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    assert_eq!(repaired.machines.join(" "), members[1], "{events:#?}");
    let unknown = RepairOptions::new().machines(["node99"]);
    let error = lab.driver.repair(&file, &unknown).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound, "{error}");
}

/// `apply` would power one machine on, replace another, and allocate two more.
#[tokio::test]
async fn repair_without_a_policy_changes_no_machine() {
    let lab = RepairFixture::start().await;
    let mut file = storage_pool(4, "a: 1");
    file.document.pools[0].ready.replace_after_s = Some(600);
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let names = lab.hostnames();
    lab.make_unreachable(&names[0], 100);
    lab.power_off(&names[1]);
    file.document.pools[0].size = 6;
    lab.testbed.history().clear();
    let repaired = lab
        .driver
        .repair(&file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(repaired.silent, names[..2], "{repaired}");
    let watch = lab.driver.repair(&file, &RepairOptions::new().watch(true));
    let log = lab.run_for(watch, 4 * HOUR).await;
    assert_eq!(lab.machine_operations(), Vec::<String>::new(), "{log}");
}

/// Naming a machine allows a restart even if the policy does not, but never allows a replacement.
#[tokio::test]
async fn manual_repair_restarts_the_machine_but_never_replaces_it() {
    let lab = RepairFixture::start().await;
    let file = pool_with_repair_policy(4, Repair::new(), Some(100_000));
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let names = lab.hostnames();
    let named = RepairOptions::new()
        .machines([&*names[1]])
        .allow_power_cut(true);
    let repaired = lab.driver.repair(&file, &named).await.unwrap();
    assert_eq!(repaired.machines.join(" "), names[1]);
    lab.make_unreachable(&names[1], 100);
    let mut repair = lab.driver.repair(&file, &named);
    let mut log = String::new();
    while let Some(event) = repair.next().await {
        log.push_str(&format!("{event}\n"));
        if log.contains("every allowed repair step has been tried") {
            break;
        }
    }
    assert!(
        log.contains("forcing power off") && !log.contains("replacing"),
        "{log}"
    );
    assert_eq!(lab.hostnames(), names);
}

/// The error says why the machine cannot be repaired.
#[tokio::test]
async fn manual_repair_rejects_a_machine_in_maintenance_or_without_power_control() {
    let lab = RepairFixture::start().await;
    let file = storage_pool(4, "a: 1");
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let names = lab.hostnames();
    let named = RepairOptions::new()
        .machines([&*names[1]])
        .allow_power_cut(true);
    let maintained = MachineSet::Machine(names[1].clone());
    lab.driver.begin_maintenance(&maintained).await.unwrap();
    let error = lab.driver.repair(&file, &named).await.unwrap_err();
    assert!(
        error.to_string().contains("the machine is in maintenance"),
        "{error}"
    );
    lab.driver.end_maintenance(&maintained).await.unwrap();
    let repaired = lab.driver.repair(&file, &named).await.unwrap();
    assert_eq!(repaired.machines.join(" "), names[1]);
    let by_hand = allocated_hostnames(&lab.client)
        .await
        .into_iter()
        .find(|it| !names.contains(it));
    let by_hand = RepairOptions::new().machines(by_hand);
    let error = lab.driver.repair(&file, &by_hand).await.unwrap_err();
    assert!(error.to_string().contains("no power control"), "{error}");
    assert!(
        lab.testbed
            .region()
            .machines()
            .iter()
            .all(|it| it.status != "Broken" || it.owner.is_none())
    );
}

#[tokio::test]
async fn repair_policy_with_a_destructive_hardware_test_is_rejected_before_any_step() {
    let lab = RepairFixture::start().await;
    create_pools(&lab.testbed, &lab.driver, &storage_pool(4, "a: 1")).await;
    lab.make_unreachable(&lab.hostnames()[1], 100);
    let destructive = restart_then_power_cycle()
        .test_after_s(7200)
        .tests(["badblocks-destructive"]);
    let file = pool_with_repair_policy(4, destructive, None);
    lab.testbed.history().clear();
    let error = lab
        .driver
        .repair(&file, &RepairOptions::new())
        .await
        .unwrap_err();
    assert!(error.message().contains("badblocks-destructive"), "{error}");
    assert_eq!(lab.machine_operations(), Vec::<String>::new());
}

#[tokio::test]
async fn repair_delay_starts_again_when_a_pool_wide_outage_ends() {
    let (lab, file, slowest) =
        RepairFixture::start_with_pool(restart_then_power_cycle(), Some(4000)).await;
    let names = lab.hostnames();
    names
        .iter()
        .for_each(|name| lab.make_unreachable(name, 100));
    lab.testbed.history().clear();
    let mut watch = lab.driver.reconcile(file);
    let mut log = lab.run_for::<()>(&mut watch, 2 * HOUR).await;
    names
        .iter()
        .filter(|name| **name != slowest)
        .for_each(|name| lab.make_reachable(name));
    log += &lab.run_for::<()>(&mut watch, 8 * MINUTE).await;
    assert_eq!(lab.machine_operations(), Vec::<String>::new(), "{log}");
    log += &lab.run_for::<()>(&mut watch, 8 * MINUTE).await;
    assert_eq!(
        lab.machine_operations(),
        ["op=power_off", "op=power_on"],
        "{log}"
    );
}

#[tokio::test]
async fn hardware_test_failure_outside_a_repair_does_not_hasten_replacement() {
    let (lab, file, name) =
        RepairFixture::start_with_pool(Repair::new().restart_after_s(600), Some(3600)).await;
    lab.testbed
        .region()
        .fail_test(&name, "memtester", "bit 3 is stuck\n", None);
    let machine = lab.client.machine(&lab.machine(&name).system_id);
    machine
        .test(&TestOptions::new().testing_scripts(["memtester"]))
        .await
        .unwrap();
    machine.wait_tested(&WaitOptions::new()).await.unwrap_err();
    assert_eq!(
        lab.next_step(&file, &name).await.as_deref(),
        Some("replace")
    );
    let mut repair = lab.driver.repair(&file, &RepairOptions::new());
    let log = lab.run_until(&mut repair, 59 * MINUTE, || false).await;
    assert_eq!(lab.machine(&name).status, "Failed testing", "{log}");
    assert_eq!(repair.finish().await.unwrap().replaced, [&*name]);
    assert_eq!(lab.machine(&name).status, "Broken");
}

#[tokio::test]
async fn machine_that_passes_its_repair_tests_is_powered_on() {
    let policy = Repair::new().test_after_s(60).tests(["memtester"]);
    let (lab, file, name) = RepairFixture::start_with_pool(policy, None).await;
    lab.make_unreachable(&name, 1);
    lab.testbed.history().clear();
    let (repaired, log) = lab.repair(&file).await;
    assert_eq!(repaired.machines, [&*name], "{log}");
    assert_eq!(
        lab.machine_operations(),
        ["op=power_off", "op=test", "op=power_on"],
        "{log}"
    );
}

#[tokio::test]
async fn machine_that_fails_its_repair_tests_stays_off() {
    let policy = Repair::new().test_after_s(60).tests(["memtester"]);
    let (lab, file, name) = RepairFixture::start_with_pool(policy, None).await;
    lab.make_unreachable(&name, 100);
    lab.testbed
        .region()
        .fail_test(&name, "memtester", "bit 3 is stuck\n", None);
    let error = lab
        .driver
        .repair(&file, &RepairOptions::new())
        .await
        .unwrap_err();
    assert!(error.message().contains("memtester"), "{error}");
    let machine = lab.machine(&name);
    assert_eq!(
        (&*machine.status, &*machine.power_state),
        ("Failed testing", "off")
    );
}

#[tokio::test]
async fn machine_is_powered_on_if_its_shutdown_finishes_after_the_repair_step_timeout() {
    let (lab, file, _) =
        RepairFixture::start_with_pool(Repair::new().restart_after_s(60), None).await;
    let name = lab.hostname_without_ipmi().await;
    lab.make_unreachable(&name, 1);
    let driver = lab.driver.clone().shut_down(|_| async { Ok(()) });
    let mut repair = driver.repair(&file, &RepairOptions::new());
    let log = lab.run_until(&mut repair, 40 * MINUTE, || false).await;
    assert!(
        log.contains("the machine is still powered on after 10m"),
        "{log}"
    );
    lab.testbed.region().shut_down(&name).unwrap();
    assert_eq!(repair.finish().await.unwrap().machines, [&*name]);
    assert_eq!(lab.machine(&name).power_state, "on");
}

#[tokio::test]
async fn one_shot_apply_does_not_replace_a_machine_whose_pool_has_a_repair_policy() {
    let (lab, file, name) =
        RepairFixture::start_with_pool(Repair::new().restart_after_s(60), Some(120)).await;
    lab.make_unreachable(&name, 100);
    lab.testbed.history().clear();
    assert_eq!(lab.driver.apply(&file).await.unwrap_err().code(), "E_STUCK");
    assert_eq!(lab.machine_operations(), Vec::<String>::new());
}

#[tokio::test]
async fn machine_that_does_not_recover_is_replaced_by_following_the_hint() {
    let (lab, file, name) =
        RepairFixture::start_with_pool(Repair::new().restart_after_s(60), None).await;
    lab.make_unreachable(&name, 100);
    let error = lab
        .driver
        .repair(&file, &RepairOptions::new())
        .await
        .unwrap_err();
    assert!(error.hint().unwrap().contains("remove("), "{error}");

    lab.driver.remove("lab", &name).await.unwrap();
    let (_, log) = lab.repair(&file).await;
    let members = allocated_hostnames(&lab.client).await;
    assert!(members.len() == 4 && !members.contains(&name), "{log}");
}

#[tokio::test]
async fn second_failure_within_a_day_names_the_24_hour_rule() {
    let (lab, file, name) =
        RepairFixture::start_with_pool(Repair::new().restart_after_s(60), None).await;
    let mut watch = lab.driver.repair(&file, &RepairOptions::new().watch(true));
    lab.make_unreachable(&name, 1);
    let mut log = lab.run_until(&mut watch, HOUR, || false).await;
    lab.make_unreachable(&name, 1);
    log += &lab.run_until(&mut watch, HOUR, || false).await;
    assert!(log.contains("at most once in 24 hours"), "{log}");
}

#[tokio::test]
async fn idle_watch_names_the_machine_that_it_cannot_repair() {
    let (lab, file, name) =
        RepairFixture::start_with_pool(Repair::new().restart_after_s(60), None).await;
    lab.make_unreachable(&name, 100);
    let mut watch = lab.driver.repair(&file, &RepairOptions::new().watch(true));
    let idle = loop {
        let event = watch.next().await.unwrap();
        if event.up_to_date {
            break event;
        }
    };
    assert_eq!(idle.unhealthy, [name]);
}

repeat_with_adopted_members!(
    unreachable_machine_is_restarted_then_power_cycled,
    without_a_repair_policy_only_explicitly_requested_machines_are_repaired,
    repair_without_a_policy_changes_no_machine,
    manual_repair_restarts_the_machine_but_never_replaces_it,
    repair_policy_with_a_destructive_hardware_test_is_rejected_before_any_step,
    repair_delay_starts_again_when_a_pool_wide_outage_ends,
    hardware_test_failure_outside_a_repair_does_not_hasten_replacement,
    machine_that_passes_its_repair_tests_is_powered_on,
    machine_that_fails_its_repair_tests_stays_off,
    machine_is_powered_on_if_its_shutdown_finishes_after_the_repair_step_timeout,
    one_shot_apply_does_not_replace_a_machine_whose_pool_has_a_repair_policy,
    machine_that_does_not_recover_is_replaced_by_following_the_hint,
    second_failure_within_a_day_names_the_24_hour_rule,
    idle_watch_names_the_machine_that_it_cannot_repair,
);
