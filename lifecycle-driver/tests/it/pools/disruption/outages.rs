//! While Kubernetes cannot be read, machines are powered on again, nothing is disrupted, and no time counts as unready.

use std::time::Duration;

use lifecycle_driver::Operation;
use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use sdk_transport::{Error, ErrorKind};

use crate::support::pools_fixture::HOUR;
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::watch_options;
use crate::support::workers_fixture::WorkersFixture;

const MINUTE: Duration = Duration::from_secs(60);
const RESTART: &str = "repair: {restart_after_s: 60, power_cycle_after_s: 600}";
const FENCE: &str = "repair: {restart_after_s: 60, fence: true}";
const FENCED_REPLACEMENT: &str =
    "repair: {restart_after_s: 60, fence: true}, ready: {replace_after_s: 120}";

#[derive(Clone, Copy, Debug)]
enum Outage {
    Unavailable,
    TokenExpired,
}

const OUTAGES: [Outage; 2] = [Outage::Unavailable, Outage::TokenExpired];

fn set_outage(lab: &WorkersFixture, outage: Outage, is_active: bool) {
    let mut state = lab.kubernetes.state();
    match outage {
        Outage::Unavailable => state.is_down = is_active,
        Outage::TokenExpired => state.is_expired = is_active,
    }
}

fn count_requests(lab: &WorkersFixture, op: &str) -> usize {
    let requests = lab.testbed.history().requests().into_iter();
    requests.filter(|it| it.query == format!("op={op}")).count()
}

/// Starts the outage as soon as the first member is off, and checks that it is on again within ten minutes.
async fn assert_powered_on<T>(lab: &WorkersFixture, run: &mut Operation<T>, outage: Outage) {
    let name = &lab.names[0];
    lab.run_until(run, || lab.is_off(name)).await;
    set_outage(lab, outage, true);

    let log = lab.run_for(run, 10 * MINUTE).await;
    assert!(!lab.is_off(name), "{outage:?}\n{log}");
    assert_eq!(count_requests(lab, "release"), 0, "{outage:?}\n{log}");
}

#[tokio::test]
async fn every_kind_of_repair_powers_its_machine_on() {
    for policy in [RESTART, FENCE] {
        for outage in OUTAGES {
            for is_watch in [false, true] {
                let lab = WorkersFixture::start(3, policy).await;
                lab.hang(&lab.names[0]);
                // Only a fence keeps a machine off until its volume has moved.
                lab.kubernetes.state().attach_volume("data", &lab.names[0]);

                let options = RepairOptions::new().watch(is_watch);
                let mut run = lab.driver().repair(&lab.file, &options);
                assert_powered_on(&lab, &mut run, outage).await;
            }
        }
    }
}

#[tokio::test]
async fn fenced_replacement_is_cancelled_and_powers_its_machine_on() {
    let lab = WorkersFixture::start(3, FENCED_REPLACEMENT).await;
    let name = &lab.names[0];
    lab.keep_node_unready(name);
    lab.kubernetes.state().attach_volume("data", name);

    // The restart comes first, and does not help.
    let mut run = lab.driver().repair(&lab.file, &RepairOptions::new());
    lab.run_until(&mut run, || lab.is_off(name)).await;
    lab.run_until(&mut run, || !lab.is_off(name)).await;
    assert_powered_on(&lab, &mut run, Outage::Unavailable).await;
}

#[tokio::test]
async fn rolling_restart_powers_its_machine_on_and_takes_no_other_down() {
    for outage in OUTAGES {
        let lab = WorkersFixture::start(3, "").await;
        let boots = lab.boots();
        let driver = lab.driver().watch(watch_options().timeout(HOUR / 2));
        let mut run = driver.service(&lab.file, &ServiceOptions::new());
        assert_powered_on(&lab, &mut run, outage).await;

        lab.run_for(&mut run, HOUR).await;
        let error = run.finish().await.unwrap_err().to_string();
        let expected = format!("may be cordoned: {}", lab.names[0]);
        assert!(error.contains(&expected), "{outage:?}: {error}");
        assert_eq!(lab.boots()[1..], boots[1..]);
    }
}

#[tokio::test]
async fn repair_that_starts_during_an_outage_powers_on_what_an_interrupted_run_left_off() {
    for is_watch in [false, true] {
        let lab = WorkersFixture::start(3, FENCE).await;
        let name = &lab.names[0];
        lab.hang(name);
        let mut interrupted = lab.driver().repair(&lab.file, &RepairOptions::new());
        lab.run_until(&mut interrupted, || lab.is_off(name)).await;
        drop(interrupted);
        set_outage(&lab, Outage::TokenExpired, true);

        let options = RepairOptions::new().watch(is_watch);
        let mut run = lab.driver().repair(&lab.file, &options);
        let log = lab.run_for(&mut run, HOUR / 2).await;
        assert!(!lab.is_off(name), "{log}");
    }
}

#[tokio::test]
async fn repair_ends_after_the_outage_without_another_step() {
    let lab = WorkersFixture::start(3, RESTART).await;
    lab.hang(&lab.names[0]);
    let mut run = lab.driver().repair(&lab.file, &RepairOptions::new());
    assert_powered_on(&lab, &mut run, Outage::Unavailable).await;
    lab.run_for(&mut run, HOUR).await;

    set_outage(&lab, Outage::Unavailable, false);
    assert_eq!(run.await.unwrap().machines, lab.names[..1]);
    assert_eq!(count_requests(&lab, "power_on"), 1);
    assert_eq!(lab.cordoned_nodes(), Vec::<String>::new());
}

#[tokio::test]
async fn outage_starts_no_repair() {
    let lab = WorkersFixture::start(3, "repair: {restart_after_s: 600}").await;
    let boots = lab.boots();
    lab.hang(&lab.names[0]);
    let mut watch = lab.driver().reconcile(&lab.file);
    lab.run_for(&mut watch, 3 * MINUTE).await;

    set_outage(&lab, Outage::Unavailable, true);
    lab.run_for(&mut watch, 6 * MINUTE).await;
    lab.testbed.history().clear();
    lab.run_for(&mut watch, HOUR).await;
    assert_eq!(write_summaries(&lab.testbed), Vec::<String>::new());
    assert_eq!(lab.boots(), boots);
}

#[tokio::test]
async fn time_without_a_check_does_not_count_towards_a_replacement() {
    // The count restarts after the long outage, and pauses during the short one.
    for outage in [65 * MINUTE, 9 * MINUTE] {
        let lab = WorkersFixture::start(3, "ready: {replace_after_s: 1200}").await;
        lab.hang(&lab.names[0]);
        let mut watch = lab.driver().reconcile(&lab.file);
        lab.run_for(&mut watch, 8 * MINUTE).await;

        set_outage(&lab, Outage::Unavailable, true);
        lab.run_for(&mut watch, outage).await;
        set_outage(&lab, Outage::Unavailable, false);
        let log = lab.run_for(&mut watch, 10 * MINUTE).await;
        assert_eq!(count_requests(&lab, "allocate"), 0, "{log}");
        assert_eq!(lab.cordoned_nodes(), Vec::<String>::new(), "{log}");

        lab.run_until(&mut watch, || count_requests(&lab, "release") == 1)
            .await;
    }
}

#[tokio::test]
async fn time_during_a_pause_does_not_count_towards_a_replacement() {
    let lab = WorkersFixture::start(3, "ready: {replace_after_s: 1200}").await;
    lab.hang(&lab.names[0]);
    let mut watch = lab.driver().reconcile(&lab.file);
    lab.run_for(&mut watch, 5 * MINUTE).await;

    lab.driver().pause("lab").await.unwrap();
    lab.run_for(&mut watch, HOUR).await;
    lab.driver().resume("lab").await.unwrap();
    let log = lab.run_for(&mut watch, 10 * MINUTE).await;
    assert_eq!(count_requests(&lab, "allocate"), 0, "{log}");
    assert_eq!(lab.cordoned_nodes(), Vec::<String>::new(), "{log}");

    lab.run_until(&mut watch, || count_requests(&lab, "release") == 1)
        .await;
}

#[tokio::test]
async fn apply_that_starts_during_an_outage_powers_on_what_a_repair_left_off() {
    for outage in OUTAGES {
        let lab = WorkersFixture::start(3, FENCE).await;
        let name = &lab.names[0];
        lab.hang(name);
        let mut interrupted = lab.driver().repair(&lab.file, &RepairOptions::new());
        lab.run_until(&mut interrupted, || lab.is_off(name)).await;
        drop(interrupted);

        set_outage(&lab, outage, true);
        let driver = lab.driver().watch(watch_options().timeout(HOUR));
        let error = driver.apply(&lab.file).await.unwrap_err().to_string();

        assert!(!lab.is_off(name), "{outage:?}: {error}");
        assert!(
            error.contains(&format!("may be cordoned: {name}")),
            "{outage:?}: {error}"
        );
    }
}

#[tokio::test]
async fn rolling_restart_that_resumes_during_an_outage_powers_its_machine_on() {
    for outage in OUTAGES {
        let lab = WorkersFixture::start(3, "").await;
        let (name, boots) = (&lab.names[0], lab.boots());
        let mut interrupted = lab.driver().service(&lab.file, &ServiceOptions::new());
        lab.run_until(&mut interrupted, || lab.is_off(name)).await;
        drop(interrupted);

        set_outage(&lab, outage, true);
        let error = lab
            .driver()
            .service(&lab.file, &ServiceOptions::new())
            .await
            .unwrap_err()
            .to_string();

        assert!(!lab.is_off(name), "{outage:?}: {error}");
        assert!(
            error.contains(&format!("may be cordoned: {name}")),
            "{outage:?}: {error}"
        );
        assert_eq!(lab.boots()[1..], boots[1..]);
    }
}

#[tokio::test]
async fn ready_check_without_a_result_disrupts_no_machine() {
    for policy in [RESTART, "ready: {replace_after_s: 120}"] {
        let lab = WorkersFixture::start(3, policy).await;
        let (name, boots) = (lab.names[0].clone(), lab.boots());
        let driver = lab.driver().is_ready(move |machine| {
            std::future::ready(if machine.name == name {
                Err(Error::new(ErrorKind::Unavailable, "monitoring is down"))
            } else {
                Ok(true)
            })
        });

        let mut watch = driver.reconcile(&lab.file);
        let log = lab.run_for(&mut watch, HOUR).await;
        assert!(log.contains("monitoring is down"), "{log}");
        assert_eq!(count_requests(&lab, "allocate"), 0, "{log}");
        assert_eq!(lab.boots(), boots, "{log}");

        // The Node's condition still counts.
        lab.hang(&lab.names[0]);
        lab.run_until(&mut watch, || {
            count_requests(&lab, "power_off") + count_requests(&lab, "release") > 0
        })
        .await;
    }
}

#[tokio::test]
async fn time_during_a_mass_failure_does_not_count_towards_a_replacement() {
    let lab = WorkersFixture::start(4, "ready: {replace_after_s: 1200}").await;
    let region = lab.testbed.region();
    // With free machines, the pool would grow during the failure, and release its surplus afterwards.
    let mut spares = region.machines();
    spares.retain(|it| region.allocate(&it.system_id, "admin", "other").is_ok());

    for name in &lab.names[..3] {
        lab.hang(name);
    }
    let mut watch = lab.driver().reconcile(&lab.file);
    let mut log = lab.run_for(&mut watch, HOUR).await;

    lab.kubernetes
        .state()
        .hung
        .retain(|name| *name == lab.names[0]);
    log += &lab.run_for(&mut watch, 11 * MINUTE).await;
    for spare in spares {
        region.release(&spare.system_id, false).unwrap();
    }
    log += &lab.run_for(&mut watch, 5 * MINUTE).await;

    assert_eq!(count_requests(&lab, "allocate"), 0, "{log}");
    assert_eq!(lab.cordoned_nodes(), Vec::<String>::new(), "{log}");
    lab.run_until(&mut watch, || count_requests(&lab, "release") == 1)
        .await;
}

#[tokio::test]
async fn repair_outlasts_a_restarted_api_server_but_not_a_revoked_role() {
    for (denied_for, succeeds) in [(MINUTE, true), (HOUR, false)] {
        let lab = WorkersFixture::start(3, RESTART).await;
        lab.hang(&lab.names[0]);
        let mut run = lab.driver().repair(&lab.file, &RepairOptions::new());
        assert_powered_on(&lab, &mut run, Outage::Unavailable).await;

        lab.kubernetes.state().is_loading_roles = true;
        set_outage(&lab, Outage::Unavailable, false);
        let log = lab.run_for(&mut run, denied_for).await;
        lab.kubernetes.state().is_loading_roles = false;

        assert_eq!(run.await.is_ok(), succeeds, "{log}");
    }
}
