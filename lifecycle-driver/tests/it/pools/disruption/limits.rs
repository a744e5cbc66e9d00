//! `max_parallel` holds across operations, and while a hook runs.

use std::cell::RefCell;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use lifecycle_core::MachineSet;
use lifecycle_driver::pools::{PoolDriver, RepairOptions, ServiceOptions};
use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use crate::support::event_collection::{format_events, pause_at_event, run_with_events};
use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::{HOUR, lab_document};
use crate::support::simulated_time::{maas_client, run_until, testbed_builder, watch_options};
use crate::support::workers_fixture::WorkersFixture;

#[tokio::test]
async fn claim_is_stored_before_the_hook_runs() {
    let lab = WorkersFixture::start(1, "").await;
    let (region, seen) = (lab.testbed.region(), Arc::new(Mutex::new(Vec::new())));
    let record = |key: &'static str| {
        let (region, seen) = (region.clone(), seen.clone());
        move |machine: lifecycle_driver::ObservedNode| {
            let annotations = region.machine_named(&machine.name).unwrap().annotations;
            seen.lock()
                .unwrap()
                .push((key, annotations.contains_key(key)));
            async { Ok(()) }
        }
    };
    let driver = lab.driver().before_service(record("palette-maas.service"));
    driver
        .service(&lab.file, &ServiceOptions::new())
        .await
        .unwrap();
    let driver = lab.driver().before_release(record("palette-maas.leaving"));
    driver.destroy(&lab.file).await.unwrap();
    let expected = [
        ("palette-maas.service", true),
        ("palette-maas.leaving", true),
    ];
    assert_eq!(*seen.lock().unwrap(), expected);
}

#[tokio::test]
async fn last_healthy_machine_stays_on_if_the_other_fails_during_the_hook() {
    for is_service in [true, false] {
        let lab = WorkersFixture::start(2, "repair: {}").await;
        let (first, second) = (lab.names[0].clone(), lab.names[1].clone());
        let kubernetes = lab.kubernetes.clone();
        let driver = lab
            .driver()
            .before_service(lab.slow_hook(HOUR / 6, move |_| {
                let mut state = kubernetes.state();
                state.hung.insert(second.clone());
                state.mark_unreachable(&second);
            }));
        let boots = lab.boots();
        if is_service {
            let error = driver
                .service(&lab.file, &ServiceOptions::new())
                .await
                .unwrap_err();
            assert_eq!(
                error.message(),
                format!("cannot take {first} out of service safely")
            );
            assert!(error.to_string().contains("is NotReady"), "{error}");
        } else {
            lab.request_restart(&first);
            let log = lab
                .run_for(&mut driver.reconcile(lab.file.clone()), HOUR)
                .await;
            assert!(
                log.contains("cancelled: 1 other machine is unavailable"),
                "{log}"
            );
        }
        assert!(lab.boots() == boots && !lab.is_off(&first));
        assert_eq!(lab.cordoned_nodes(), Vec::<String>::new());
    }
}

#[tokio::test]
async fn machine_that_enters_maintenance_during_the_hook_is_skipped() {
    let lab = WorkersFixture::start(2, "").await;
    let driver = lab.driver().before_service(lab.slow_hook(HOUR / 6, |_| {}));
    let boots = lab.boots();
    let mut service = driver.service(&lab.file, &ServiceOptions::new().max_parallel(2_u32));
    pause_at_event(&mut service, "taking out of service").await;
    let first = MachineSet::Machine(lab.names[0].clone());
    driver.begin_maintenance(&first).await.unwrap();
    assert_eq!(service.finish().await.unwrap().machines, lab.names[1..]);
    assert_eq!(lab.boots(), [boots[0], boots[1] + 1]);
}

#[tokio::test]
async fn failed_machine_in_maintenance_is_not_resumed() {
    let lab = WorkersFixture::start(2, "").await;
    let (driver, name) = (lab.driver(), &lab.names[0]);
    lab.testbed
        .region()
        .fail_test(name, "memtester", "bad bit", None);
    let tests = ServiceOptions::new().tests(["memtester"]);
    driver.service(&lab.file, &tests).await.unwrap_err();
    driver
        .begin_maintenance(&MachineSet::Machine(name.clone()))
        .await
        .unwrap();
    let serviced = driver.service(&lab.file, &tests.max_parallel(2_u32)).await;
    assert_eq!(serviced.unwrap().machines, lab.names[1..]);
    assert!(lab.is_cordoned(name) && lab.is_off(name));
}

#[tokio::test]
async fn second_run_counts_a_machine_whose_hook_is_running() {
    let lab = WorkersFixture::start(2, "").await;
    let driver = lab.driver().before_service(lab.slow_hook(HOUR / 6, |_| {}));
    let mut first = driver.service(&lab.file, &ServiceOptions::new());
    pause_at_event(&mut first, "taking out of service").await;
    let tests = ServiceOptions::new().tests(["memtester"]);
    let error = lab.driver().service(&lab.file, &tests).await.unwrap_err();
    let expected = format!(
        "{} (out of service for another rolling restart)",
        lab.names[0]
    );
    assert!(error.to_string().contains(&expected), "{error}");

    let request = RepairOptions::new().machines([&lab.names[1]]);
    let preview = lab
        .driver()
        .preview_repair(&lab.file, &request)
        .await
        .unwrap();
    assert!(
        preview
            .to_string()
            .contains("1 other machine is unavailable"),
        "{preview}"
    );
    assert_eq!(first.finish().await.unwrap().machines, lab.names);
}

/// A synchronous Python hook blocks the whole operation, so that its lease expires.
#[tokio::test]
async fn hook_that_blocks_for_longer_than_the_lease_runs_once() {
    let lab = WorkersFixture::start(1, "").await;
    let (clock, calls) = (lab.testbed.clock(), Arc::new(Mutex::new(0)));
    let counter = calls.clone();
    let driver = lab.driver().before_service(move |_| {
        *counter.lock().unwrap() += 1;
        let clock = clock.clone();
        async move {
            clock.advance(HOUR / 6).await;
            Ok(())
        }
    });
    driver
        .service(&lab.file, &ServiceOptions::new())
        .await
        .unwrap();
    let request = RepairOptions::new().machines(lab.names.clone());
    driver.repair(&lab.file, &request).await.unwrap();
    assert_eq!(*calls.lock().unwrap(), 2);
}

#[tokio::test]
async fn max_parallel_machines_are_restarted_together() {
    let lab = WorkersFixture::start(5, "").await;
    // Each machine stays out of service until its hook has ended.
    let driver = lab.driver().after_service(lab.slow_hook(HOUR / 12, |_| {}));
    let mut service = driver.service(&lab.file, &ServiceOptions::new().max_parallel(2_u32));
    let is_out_of_service = |name: &&String| {
        let record = lab.machine(name).annotations.remove("palette-maas.service");
        record.is_some_and(|it| it.contains(r#""phase":"working""#))
    };
    let mut peak = 0;
    while service.next().await.is_some() {
        peak = peak.max(lab.names.iter().filter(is_out_of_service).count());
    }
    assert_eq!(service.finish().await.unwrap().machines, lab.names);
    assert_eq!(peak, 2);
}

#[tokio::test]
async fn rolling_restart_neither_obeys_nor_uses_up_the_daily_limit_of_repairs() {
    let lab = WorkersFixture::start(1, "repair: {restart_after_s: 300}").await;
    let (driver, boots) = (lab.driver(), lab.boots()[0]);
    for _ in 0..2 {
        driver
            .service(&lab.file, &ServiceOptions::new())
            .await
            .unwrap();
    }
    assert_eq!(lab.boots(), [boots + 2]);
    lab.kubernetes.state().hung.insert(lab.names[0].clone());
    lab.kubernetes.state().mark_unreachable(&lab.names[0]);
    let repaired = driver
        .repair(&lab.file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(repaired.machines, lab.names);
}

#[tokio::test]
async fn machine_that_a_failed_run_holds_does_not_block_the_repair_of_a_dead_machine() {
    let lab = WorkersFixture::start(3, "repair: {restart_after_s: 300}").await;
    let failing = lab
        .driver()
        .shut_down(|_| async { Err(Error::invalid_input("no route")) });
    let region = lab.testbed.region();
    region.fail_test(&lab.names[0], "memtester", "bad bit", None);
    let tests = ServiceOptions::new().tests(["memtester"]);
    failing.service(&lab.file, &tests).await.unwrap_err();
    lab.kubernetes.state().hung.insert(lab.names[1].clone());
    lab.kubernetes.state().mark_unreachable(&lab.names[1]);
    let repaired = lab
        .driver()
        .repair(&lab.file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(repaired.machines, lab.names[1..2]);
    assert!(lab.is_cordoned(&lab.names[0]));
}

#[tokio::test]
async fn failed_hook_stops_the_run_and_is_repeated_without_another_restart() {
    let lab = WorkersFixture::start(2, "").await;
    let (options, boots) = (ServiceOptions::new(), lab.boots());
    let fail = |_| async { Err(Error::invalid_input("the silence was refused")) };
    let error = lab
        .driver()
        .before_service(fail)
        .service(&lab.file, &options)
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput, "{error}");
    assert!(
        !lab.machine(&lab.names[0])
            .annotations
            .contains_key("palette-maas.service")
    );
    assert_eq!(lab.boots(), boots);

    let error = lab
        .driver()
        .after_service(fail)
        .service(&lab.file, &options)
        .await
        .unwrap_err();
    assert_eq!(error.message(), "the silence was refused");
    assert_eq!(lab.boots(), [boots[0] + 1, boots[1]]);
    lab.driver().service(&lab.file, &options).await.unwrap();
    assert_eq!(lab.boots(), [boots[0] + 1, boots[1] + 1]);
}

#[tokio::test]
async fn requested_restart_waits_while_an_update_has_the_pool_below_its_size() {
    let lab = WorkersFixture::start(2, "rolling_update: contract_first, repair: {}").await;
    let updated = lab.edited(2, "noble");
    let mut apply = lab.driver().apply(&updated);
    pause_at_event(&mut apply, "Allocated → Deploying").await;
    let remaining = lab
        .names
        .iter()
        .find(|it| lab.machine(it).status == "Deployed");
    let request = RepairOptions::new().machines([remaining.unwrap()]);
    let preview = lab
        .driver()
        .preview_repair(&updated, &request)
        .await
        .unwrap();
    assert!(
        preview
            .to_string()
            .contains("1 other machine is unavailable"),
        "{preview}"
    );
}

repeat_with_adopted_members!(
    claim_is_stored_before_the_hook_runs,
    last_healthy_machine_stays_on_if_the_other_fails_during_the_hook,
    machine_that_enters_maintenance_during_the_hook_is_skipped,
    failed_machine_in_maintenance_is_not_resumed,
    second_run_counts_a_machine_whose_hook_is_running,
    hook_that_blocks_for_longer_than_the_lease_runs_once,
    max_parallel_machines_are_restarted_together,
    rolling_restart_neither_obeys_nor_uses_up_the_daily_limit_of_repairs,
    machine_that_a_failed_run_holds_does_not_block_the_repair_of_a_dead_machine,
    failed_hook_stops_the_run_and_is_repeated_without_another_restart,
    requested_restart_waits_while_an_update_has_the_pool_below_its_size,
);

/// The machine loses power without an event in MAAS, in a pool that is too large to be read whole at each tick.
#[tokio::test]
async fn large_pool_counts_a_member_that_has_lost_power() {
    let testbed = testbed_builder().machines(110).start().await.unwrap();
    let (region, clock) = (testbed.region(), testbed.clock());
    let free = MachineFilter::new().status([NodeStatus::Ready]);
    for machine in maas_client(&testbed).machines().list(&free).await.unwrap() {
        if machine.power_type == "manual" {
            region.allocate(&machine.system_id, "user1", "").unwrap();
        }
    }
    let driver = PoolDriver::new(maas_client(&testbed)).watch(watch_options());
    let document = |series| {
        let fields = "machines: {resource_pool: ''}, max_parallel: 2, same_machine: true, rolling_update: contract_first";
        lab_document(34, series, fields)
    };
    let members = driver.apply(&document("jammy")).await.unwrap().look.nodes;

    let released = RefCell::new(Vec::<&String>::new());
    let dark = RefCell::new(None::<(String, jiff::Timestamp)>);
    let watch_releases = || {
        let (mut released, mut dark) = (released.borrow_mut(), dark.borrow_mut());
        let status = |name: &String| region.machine_named(name).unwrap().status;
        let mut names = members.iter().map(|it| &it.name);
        let Some(name) = names.find(|it| status(it) != "Deployed" && !released.contains(it)) else {
            return false;
        };

        if let Some((off, since)) = &*dark {
            let is_overlooked = region.machine_named(off).unwrap().power_state == "off"
                && clock.now().duration_since(*since).as_secs() > 330;
            let is_other_down = released.iter().any(|it| status(it) != "Deployed");
            assert!(
                !(is_overlooked && is_other_down),
                "{name} is a third machine"
            );
        }
        released.push(name);
        // One slow deployment makes the two redeployments end seven minutes apart.
        let seconds = if released.len() == 2 { 1320 } else { 900 };
        region.slow_deploy(name, Duration::from_secs(seconds));
        if released.len() == 3 {
            let other = members.iter().rfind(|it| !released.contains(&&it.name));
            let other = other.unwrap().name.clone();
            region.shut_down(&other).unwrap();
            *dark = Some((other, clock.now()));
        }
        released.len() == 5
    };
    let mut update = driver.apply(&document("noble"));
    let log = run_until(&testbed, &mut update, 2 * HOUR, watch_releases).await;
    assert_eq!(released.borrow().len(), 5, "{log}");
}

#[tokio::test]
async fn aborted_test_does_not_pass_and_is_repeated_by_the_next_run() {
    let lab = WorkersFixture::start(1, "").await;
    let name = &lab.names[0];
    let options = ServiceOptions::new().tests(["memtester"]);
    let mut service = lab.driver().service(&lab.file, &options);
    lab.run_until(&mut service, || lab.machine(name).status == "Testing")
        .await;
    let machine = lab.maas.machine(name);
    machine.abort(None).await.unwrap();

    let error = service.await.unwrap_err();
    assert!(error.to_string().contains("aborted"), "{error}");
    let (serviced, events) = run_with_events(lab.driver().service(&lab.file, &options)).await;
    assert_eq!(serviced.unwrap().machines, lab.names);
    assert!(
        format_events(&events).contains(": testing ("),
        "{events:#?}"
    );
}
