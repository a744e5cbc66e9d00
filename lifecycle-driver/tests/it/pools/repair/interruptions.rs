//! Repairs whose controllers are killed, run from a timer, or are upgraded.

use std::collections::BTreeMap;

use lifecycle_core::spec::Repair;
use lifecycle_driver::pools::RepairOptions;
use serde::Deserialize;
use testbed::maas::MachineSummary;
use testbed::{Fault, FaultKind};

use super::fixture::{MINUTE, RepairFixture, pool_with_repair_policy, restart_then_power_cycle};
use crate::support::fault_injection::inject_fault;
use crate::support::member_origin::{create_pools, repeat_with_adopted_members};
use crate::support::pools_fixture::{HOUR, allocated_hostnames};
use crate::support::request_history::count_writes;
use crate::support::simulated_time::testbed_builder;

/// Each controller is killed after one more write than the previous one, so every write is followed by a crash.
#[tokio::test]
async fn replacement_finishes_despite_crashes_between_its_writes() {
    let (lab, file, name) = RepairFixture::start_with_pool(Repair::new(), Some(60)).await;
    for writes in 1..=10 {
        let name = if writes == 1 {
            name.clone()
        } else {
            lab.hostnames().remove(0)
        };
        lab.make_unreachable(&name, 100);
        lab.testbed.history().clear();
        let mut repair = lab.driver.repair(&file, &RepairOptions::new());
        lab.run_until(&mut repair, HOUR, || count_writes(&lab.testbed) >= writes)
            .await;
        drop(repair);
        lab.testbed.clock().advance(10 * MINUTE).await;
        let (_, log) = lab.repair(&file).await;
        assert_eq!(lab.machine(&name).status, "Broken", "{writes}: {log}");
        assert_eq!(
            allocated_hostnames(&lab.client).await.len(),
            4,
            "{writes}: {log}"
        );
        lab.client
            .machine(&lab.machine(&name).system_id)
            .mark_fixed(None)
            .await
            .unwrap();
        lab.make_reachable(&name);
    }
}

#[tokio::test]
async fn restart_happens_once_despite_a_crash_after_any_write() {
    let (lab, file, name) =
        RepairFixture::start_with_pool(Repair::new().restart_after_s(60), None).await;
    for writes in 1..=11 {
        let starts = lab.machine(&name).starts;
        lab.make_unreachable(&name, 1);
        lab.testbed.history().clear();
        let mut repair = lab.driver.repair(&file, &RepairOptions::new());
        lab.run_until(&mut repair, HOUR, || count_writes(&lab.testbed) >= writes)
            .await;
        drop(repair);
        let (_, log) = lab.repair(&file).await;
        let machine = lab.machine(&name);
        assert_eq!(
            (machine.starts, &*machine.power_state),
            (starts + 1, "on"),
            "{writes}: {log}"
        );
        assert_eq!(
            lab.driver.status("lab").await.unwrap().repairs,
            [],
            "{writes}: {log}"
        );
        lab.testbed.clock().advance(25 * HOUR).await;
    }
}

#[tokio::test]
async fn repair_run_every_five_minutes_escalates_to_machine_replacement() {
    let policy = Repair::new().restart_after_s(600).power_cycle_after_s(1200);
    let (lab, file, name) = RepairFixture::start_with_pool(policy, Some(1800)).await;
    lab.make_unreachable(&name, 100);
    let mut log = String::new();
    for _ in 0..30 {
        log += &lab
            .run_for(
                lab.new_driver().repair(&file, &RepairOptions::new()),
                MINUTE,
            )
            .await;
        lab.testbed.clock().advance(4 * MINUTE).await;
    }
    let steps = ["restarting", "forcing power off", "replacing"]
        .map(|step| log.find(&format!("{name} (storage): {step}")));
    assert!(steps[0].is_some() && steps.is_sorted(), "{log}");
    assert_eq!(lab.machine(&name).status, "Broken", "{log}");
}

#[derive(Deserialize)]
struct StoredRepair {
    situation: String,
    /// The time at which the annotations were read.
    at_ms: i64,
    annotations: BTreeMap<String, String>,
}

#[tokio::test]
async fn repair_annotations_written_by_an_older_version_are_understood() {
    let text = include_str!("../../../../../tests/fixtures/repair-c788ab80/annotations.json");
    for stored in serde_json::from_str::<Vec<StoredRepair>>(text).unwrap() {
        let start = jiff::Timestamp::from_millisecond(stored.at_ms).unwrap();
        let lab = RepairFixture::on(
            testbed_builder()
                .machines(0)
                .start_time(start)
                .start()
                .await
                .unwrap(),
        );
        let file = pool_with_repair_policy(4, restart_then_power_cycle(), Some(4000));
        create_pools(&lab.testbed, &lab.driver, &file).await;
        let name = &lab.hostnames()[1];
        let annotations = stored
            .annotations
            .iter()
            .map(|(key, value)| (&**key, &**value));
        lab.testbed
            .region()
            .annotate(&lab.machine(name).system_id, annotations)
            .unwrap();
        let expected: &[&str] = match &*stored.situation {
            // The record has no evidence for its waiting time, or for the interrupted step.
            "waiting for the restart" | "restart claimed" => &["restarting"],
            // The once-a-day rule still applies.
            "restart failed" => &["forcing power off"],
            "powered off for the restart" => {
                lab.power_off(name);
                &["powering"]
            }
            "marked for replacement" => &[": marked Broken"],
            situation => panic!("{situation}"),
        };
        lab.make_unreachable(name, 1);
        let (_, log) = lab.repair(&file).await;
        let steps = ["restarting", "forcing power off", ": marked Broken"];
        let is_as_expected = |step: &&str| log.contains(step) == expected.contains(step);
        assert!(
            steps.iter().chain(expected).all(is_as_expected),
            "{}: {log}",
            stored.situation
        );
        assert!(
            !lab.machine(name)
                .annotations
                .contains_key("palette-maas.service"),
            "{log}"
        );
    }
}

/// Every four hours a machine hangs. Some BMCs and hardware tests fail, and every controller is killed after 50
/// minutes. `PROVE=1` simulates a month with 60 machines.
#[tokio::test]
async fn repair_soak_recovers_machines_or_marks_them_broken() {
    let (size, rounds, machines) = match std::env::var("PROVE") {
        // The faults use up 72 spare machines, and a third of the region is in the pool's resource pool.
        Ok(_) => (60, 180_u32, 450),
        Err(_) => (12, 12, 80),
    };
    let lab = RepairFixture::on(
        testbed_builder()
            .seed(7)
            .machines(machines)
            .start()
            .await
            .unwrap(),
    );
    let repair = Repair::new()
        .restart_after_s(300)
        .power_cycle_after_s(900)
        .test_after_s(1800)
        .tests(["memtester"]);
    let mut file = pool_with_repair_policy(size, repair, Some(5400));
    file.document.pools[0].machines = Default::default();
    file.document.pools[0].max_parallel = 3;
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let (region, clock) = (lab.testbed.region(), lab.testbed.clock());
    let before = region.machines();
    let count_free = || {
        region
            .machines()
            .iter()
            .filter(|it| it.status == "Ready")
            .count()
    };
    for round in 1..=rounds {
        let (members, free_before) = (lab.hostnames(), count_free());
        let victim = &members[round as usize * 7 % members.len()];
        // Every fifth machine never recovers and fails its tests. Every fourth machine has a dead BMC for a while.
        let is_beyond_repair = round.is_multiple_of(5);
        if is_beyond_repair {
            region.fail_test(victim, "memtester", "bit 3 is stuck\n", None);
        }
        region.lose_power_controller(victim, round.is_multiple_of(4));
        lab.make_unreachable(
            victim,
            if is_beyond_repair {
                1000
            } else {
                1 + round % 2
            },
        );
        let (end, mut log) = (clock.now() + 4 * HOUR, String::new());
        log += &lab
            .run_for(
                lab.new_driver().reconcile(file.clone()),
                (5 + round % 20) * MINUTE,
            )
            .await;
        while clock.now() < end {
            let started = clock.now();
            log += &lab
                .run_for(
                    lab.new_driver().repair(&file, &RepairOptions::new()),
                    50 * MINUTE,
                )
                .await;
            if clock.now() < started + 50 * MINUTE {
                break;
            }
        }
        region.lose_power_controller(victim, false);
        log += &lab.repair(&file).await.1;
        let status = lab.driver.status("lab").await.unwrap();
        assert_eq!(status.repairs, [], "{log}");
        assert_eq!(
            status.nodes.iter().filter(|node| node.ready).count(),
            size as usize,
            "{log}"
        );
        let is_replaced = !lab.hostnames().contains(victim);
        assert_eq!(
            count_free(),
            free_before - usize::from(is_replaced),
            "{log}"
        );
        if is_beyond_repair || is_replaced {
            let machine = lab.details(victim).await;
            assert!(
                machine.status_name == "Broken" && !machine.error_description.is_empty(),
                "{log}"
            );
        }
        clock
            .advance(
                end.duration_since(clock.now())
                    .try_into()
                    .unwrap_or_default(),
            )
            .await;
    }
    // Deployed machines that were never unreachable are untouched, both inside and outside the pools.
    let state = |it: &MachineSummary| (it.status.clone(), it.agent_name.clone(), it.starts);
    for then in before
        .iter()
        .filter(|it| it.status == "Deployed" && !lab.was_ever_unreachable(&it.hostname))
    {
        assert_eq!(
            state(&lab.machine(&then.hostname)),
            state(then),
            "{}",
            then.hostname
        );
    }
}

#[tokio::test]
async fn watch_continues_a_repair_action_while_it_backs_off_after_errors() {
    let (lab, file, name) = RepairFixture::start_with_pool(restart_then_power_cycle(), None).await;
    lab.make_unreachable(&name, 1);
    lab.power_off(&name);
    let mut watch = lab.driver.reconcile(file);
    crate::support::event_collection::pause_at_event(&mut watch, ": powering on").await;
    assert_eq!(lab.machine(&name).power_state, "off");

    let unavailable = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: None,
    };
    let _fault = inject_fault(
        &lab.testbed,
        Fault::new("GET", "/MAAS/api/2.0/machines/", unavailable),
    );
    let log = lab.run_for(watch, 10 * MINUTE).await;
    assert!(log.contains("retrying automatically"), "{log}");
    assert_eq!(lab.machine(&name).power_state, "on", "{log}");
}

repeat_with_adopted_members!(
    replacement_finishes_despite_crashes_between_its_writes,
    restart_happens_once_despite_a_crash_after_any_write,
    repair_run_every_five_minutes_escalates_to_machine_replacement,
    repair_annotations_written_by_an_older_version_are_understood,
    repair_soak_recovers_machines_or_marks_them_broken,
    watch_continues_a_repair_action_while_it_backs_off_after_errors,
);
