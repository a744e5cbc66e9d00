//! Restarts and repairs of the machines that a user names.

use lifecycle_driver::PoolDriver;
use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use sdk_transport::ErrorKind;

use crate::support::event_collection::{format_events, pause_at_event, run_with_events};
use crate::support::request_history::{assert_no_power_cuts, power_cut_hostnames};
use crate::support::simulated_time::{maas_client, watch_options};
use crate::support::workers_fixture::WorkersFixture;

#[tokio::test]
async fn only_the_named_machine_is_drained_and_restarted() {
    let lab = WorkersFixture::start(3, "").await;
    lab.add_pods(false);
    let mut boots = lab.boots();

    let system_id = lab.machine(&lab.names[1]).system_id;
    let options = ServiceOptions::new().machines([system_id]);
    let serviced = lab.driver().service(&lab.file, &options).await.unwrap();

    boots[1] += 1;
    assert_eq!(serviced.machines, lab.names[1..2]);
    assert_eq!(lab.boots(), boots);
    assert_eq!(lab.cordoned_nodes(), Vec::<String>::new());
    lab.assert_no_lost_pod();
    assert_no_power_cuts(&lab.testbed);
}

#[tokio::test]
async fn named_machine_is_restarted_although_an_interrupted_rolling_restart_has_finished_it() {
    let lab = WorkersFixture::start(3, "").await;
    let mut interrupted = lab
        .driver()
        .service(&lab.file, &ServiceOptions::new().between_s(3600_u32));
    pause_at_event(&mut interrupted, "back in service").await;
    drop(interrupted);
    let mut boots = lab.boots();

    let options = ServiceOptions::new().machines([&lab.names[0]]);
    lab.driver().service(&lab.file, &options).await.unwrap();

    boots[0] += 1;
    assert_eq!(lab.boots(), boots);
}

#[tokio::test]
async fn named_machine_that_cannot_be_restarted_is_an_error() {
    let lab = WorkersFixture::start(3, "").await;
    let locked = lab.machine(&lab.names[0]).system_id;
    lab.maas.machine(&locked).lock(None).await.unwrap();
    let boots = lab.boots();

    for (name, kind, expected) in [
        (&*lab.names[0], ErrorKind::Refused, "locked in MAAS"),
        (
            &*lab.names[1],
            ErrorKind::Refused,
            "limit of 1 unavailable machine",
        ),
        ("node99", ErrorKind::NotFound, "node99 is not in \"lab\""),
    ] {
        let options = ServiceOptions::new().machines([name]);
        let error = lab.driver().service(&lab.file, &options).await.unwrap_err();
        assert_eq!(error.kind(), kind, "{error}");
        assert!(error.to_string().contains(expected), "{error}");
    }
    assert_eq!(lab.boots(), boots);
}

#[tokio::test]
async fn repair_needs_consent_exactly_if_it_cuts_the_power() {
    let lab = WorkersFixture::start(3, "").await;
    let without_hook = PoolDriver::new(maas_client(&lab.testbed)).watch(watch_options());

    let mut cuts = 0;
    for driver in [lab.driver(), without_hook] {
        for name in &lab.names {
            lab.testbed.history().clear();
            let options = RepairOptions::new().machines([name]);
            let is_refused = driver.preview_repair(&lab.file, &options).await.is_err();
            let options = options.allow_power_cut(true);
            let preview = driver.preview_repair(&lab.file, &options).await.unwrap();
            let (result, events) = run_with_events(driver.repair(&lab.file, &options)).await;
            result.unwrap();

            let log = format_events(&events);
            let is_cut = power_cut_hostnames(&lab.testbed).contains(name);
            assert_eq!(
                preview.to_string().contains("W_POWER_CUT"),
                is_cut,
                "{preview}"
            );
            assert_eq!(log.contains("W_POWER_CUT"), is_cut, "{log}");
            assert_eq!(log.contains("shutting down"), !is_cut, "{log}");
            assert_eq!(is_refused, is_cut, "{name}");
            cuts += usize::from(is_cut);
        }
    }
    assert!(cuts > 0);
}
