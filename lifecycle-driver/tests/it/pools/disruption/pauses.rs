//! A pause stops new disruptions, and no power-on or uncordon.

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};

use crate::support::event_collection::pause_at_event;
use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};
use crate::support::workers_fixture::{RESTART_LABEL, WorkersFixture};

#[tokio::test]
async fn watch_powers_a_machine_on_during_a_pause_and_starts_the_next_only_afterwards() {
    let lab = WorkersFixture::start(2, "repair: {}").await;
    lab.names.iter().for_each(|it| lab.request_restart(it));
    let (driver, boots) = (lab.driver(), lab.boots());
    let restarts = || lab.boots().iter().sum::<u32>() - boots.iter().sum::<u32>();
    let mut watch = driver.reconcile(lab.file.clone());
    pause_at_event(&mut watch, "shutting down").await;
    driver.pause("lab").await.unwrap();
    let log = lab.run_for(&mut watch, 2 * HOUR).await;
    assert!(restarts() == 1 && log.contains("E_PAUSED"), "{log}");
    assert!(
        !lab.names
            .iter()
            .any(|it| lab.is_off(it) || lab.is_cordoned(it)),
        "{log}"
    );

    driver.resume("lab").await.unwrap();
    let is_labelled =
        |name: &String| lab.node(name)["metadata"]["labels"][RESTART_LABEL].is_string();
    lab.run_until(&mut watch, || !lab.names.iter().any(is_labelled))
        .await;
    assert_eq!(restarts(), 2);
}

#[tokio::test]
async fn run_that_starts_during_a_pause_finishes_the_interrupted_restart_and_fails() {
    for command in ["apply", "repair", "service"] {
        let lab = WorkersFixture::start(2, "").await;
        let (driver, name, boots) = (lab.driver(), &lab.names[0], lab.boots());
        let (restart, request) = (ServiceOptions::new(), RepairOptions::new().machines([name]));
        match command {
            "service" => {
                pause_at_event(&mut driver.service(&lab.file, &restart), "powering on").await
            }
            _ => pause_at_event(&mut driver.repair(&lab.file, &request), "powering on").await,
        };
        driver.pause("lab").await.unwrap();
        let error = match command {
            "apply" => driver.apply(&lab.edited(3, "noble")).await.unwrap_err(),
            "repair" => driver
                .repair(&lab.file, &RepairOptions::new())
                .await
                .unwrap_err(),
            _ => driver.service(&lab.file, &restart).await.unwrap_err(),
        };
        assert_eq!(error.code(), "E_PAUSED", "{command}: {error}");
        assert_eq!(lab.boots(), [boots[0] + 1, boots[1]], "{command}");
        assert_eq!(lab.cordoned_nodes(), Vec::<String>::new(), "{command}");
        assert_eq!(driver.status("lab").await.unwrap().nodes.len(), 2);
    }
}

#[tokio::test]
async fn pause_during_a_hook_or_a_drain_returns_the_machine_to_service() {
    for (command, event) in [
        ("service", "taking out of service"),
        ("service", "draining"),
        ("repair", "draining"),
        ("apply", "still draining"),
    ] {
        let lab = WorkersFixture::start(2, "").await;
        lab.add_pods(true);
        let (driver, boots) = (
            lab.driver()
                .before_service(lab.slow_hook(HOUR / 12, |_| {})),
            lab.boots(),
        );
        let pause = async || {
            driver.pause("lab").await.unwrap();
        };
        let error = match command {
            "service" => {
                let mut service = driver.service(&lab.file, &ServiceOptions::new());
                pause_at_event(&mut service, event).await;
                pause().await;
                service.await.unwrap_err()
            }
            "repair" => {
                let mut repair =
                    driver.repair(&lab.file, &RepairOptions::new().machines([&lab.names[0]]));
                pause_at_event(&mut repair, event).await;
                pause().await;
                repair.await.unwrap_err()
            }
            _ => {
                let mut apply = driver.apply(&lab.edited(1, "jammy"));
                pause_at_event(&mut apply, event).await;
                pause().await;
                apply.await.unwrap_err()
            }
        };
        assert_eq!(error.code(), "E_PAUSED", "{command}, {event}: {error}");
        assert_eq!(
            lab.cordoned_nodes(),
            Vec::<String>::new(),
            "{command}, {event}"
        );
        assert!(
            lab.boots() == boots
                && lab
                    .names
                    .iter()
                    .all(|it| lab.machine(it).status == "Deployed")
        );
    }
}

#[tokio::test]
async fn paused_workers_are_drained_and_deleted() {
    let lab = WorkersFixture::start(2, "").await;
    let driver = lab.driver();
    driver.pause("lab").await.unwrap();
    assert_eq!(driver.destroy(&lab.file).await.unwrap().machines.len(), 2);
    assert!(lab.kubernetes.state().nodes.is_empty());
}

/// No machine can hold the annotation while the only member is being released.
#[tokio::test]
async fn pause_during_the_release_of_the_only_member_lasts_until_resume() {
    let lab = PoolsFixture::start().await;
    let fields = "same_machine: true, rolling_update: contract_first";
    lab.admin
        .apply(&lab_document(1, "jammy", fields))
        .await
        .unwrap();
    let updated = lab_document(1, "noble", fields);
    let mut apply = lab.admin.apply(&updated);
    let is_releasing = || lab.count_requests("release") == 1;
    crate::support::simulated_time::run_until(&lab.testbed, &mut apply, HOUR, is_releasing).await;
    lab.admin.pause("lab").await.unwrap();
    assert_eq!(apply.await.unwrap_err().code(), "E_PAUSED");
    assert_eq!(
        lab.admin.apply(&updated).await.unwrap_err().code(),
        "E_PAUSED"
    );
    lab.admin.resume("lab").await.unwrap();
    lab.admin.apply(&updated).await.unwrap();
}

repeat_with_adopted_members!(
    watch_powers_a_machine_on_during_a_pause_and_starts_the_next_only_afterwards,
    run_that_starts_during_a_pause_finishes_the_interrupted_restart_and_fails,
    pause_during_a_hook_or_a_drain_returns_the_machine_to_service,
    paused_workers_are_drained_and_deleted,
);
