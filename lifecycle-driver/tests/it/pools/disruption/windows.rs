//! Healthy machines go down only during a maintenance window. The clock starts on Monday 2 March 2026 at 10:00 UTC.

use jiff::Timestamp;
use lifecycle_driver::pools::{PoolsDocument, RepairOptions, ServiceOptions};
use serde_json::json;

use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::HOUR;
use crate::support::workers_fixture::WorkersFixture;

const OPENING: &str = "2026-03-02T13:00:00Z";

/// Deploys the pool, and then adds a daily window of five minutes to its document.
async fn start(size: u32, fields: &str) -> WorkersFixture {
    let mut lab = WorkersFixture::start(size, fields).await;
    let windows = json!([{"start": "14:00", "duration_s": 300, "time_zone": "Europe/Berlin"}]);
    lab.file.document.maintenance_windows = serde_json::from_value(windows).unwrap();
    lab
}

fn opening() -> Timestamp {
    OPENING.parse().unwrap()
}

async fn advance_to_opening(lab: &WorkersFixture) {
    let clock = lab.testbed.clock();
    clock
        .advance(opening().duration_since(clock.now()).unsigned_abs())
        .await;
}

fn count_first_members(lab: &WorkersFixture) -> usize {
    lab.names
        .iter()
        .filter(|it| lab.machine(it).status == "Deployed")
        .count()
}

#[tokio::test]
async fn growth_and_deletion_need_no_window() {
    let lab = start(1, "").await;
    let boots = lab.boots();
    lab.driver().apply(&lab.edited(2, "jammy")).await.unwrap();
    assert_eq!(
        (lab.kubernetes.state().nodes.len(), lab.boots()),
        (2, boots)
    );
    lab.driver().destroy(&lab.file).await.unwrap();
    assert_eq!(count_first_members(&lab), 0);
}

#[tokio::test]
async fn single_run_names_the_next_window_unless_it_ignores_windows() {
    for (size, series) in [(1, "jammy"), (2, "noble")] {
        let lab = start(2, "").await;
        let file = lab.edited(size, series);
        let error = lab.driver().apply(&file).await.unwrap_err();
        assert_eq!(error.code(), "E_OUTSIDE_WINDOW", "{error}");
        assert!(error.to_string().contains("14:00"), "{error}");
        assert_eq!(
            (count_first_members(&lab), lab.cordoned_nodes().len()),
            (2, 0)
        );
        let status = lab.driver().status_with_checks(&file).await.unwrap();
        assert_eq!(status.next_window_ms, Some(opening().as_millisecond()));
        lab.driver()
            .ignore_windows(true)
            .apply(&file)
            .await
            .unwrap();
        let status = lab.driver().status_with_checks(&file).await.unwrap();
        assert_eq!(status.next_window_ms, None);
    }
}

#[tokio::test]
async fn watch_waits_for_the_window() {
    let lab = start(2, "").await;
    let mut watch = lab.driver().reconcile(lab.edited(1, "jammy"));
    let log = lab
        .run_until(&mut watch, || !lab.cordoned_nodes().is_empty())
        .await;
    let late_s = lab
        .testbed
        .clock()
        .now()
        .duration_since(opening())
        .as_secs();
    assert!((0..300).contains(&late_s), "{late_s}: {log}");
    assert!(log.contains("next maintenance window"), "{log}");
}

#[tokio::test]
async fn rollout_takes_the_windows_that_the_plan_counts() {
    let lab = start(3, "rolling_update: contract_first").await;
    let file = lab.edited(3, "noble");
    let preview = lab.driver().preview(&file).await.unwrap().to_string();
    assert!(
        preview.contains("needs 3 windows; ends Wed 4 Mar, about 14:"),
        "{preview}"
    );
    let clock = lab.testbed.clock();
    for day in 0..3 {
        clock
            .advance(
                (opening() + 24 * day * HOUR)
                    .duration_since(clock.now())
                    .unsigned_abs(),
            )
            .await;
        let result = lab.driver().apply(&file).await;
        assert_eq!(result.is_ok(), day == 2, "{day}: {result:?}");
        // The machine that went down has been replaced, although the window has closed.
        assert_eq!(lab.kubernetes.state().nodes.len(), 3);
    }
}

#[tokio::test]
async fn drain_that_outlasts_the_window_is_cancelled_and_never_forced() {
    for is_restart in [false, true] {
        let lab = start(2, "on_drain_deadline: force").await;
        lab.add_pods(true);
        let (pods, boots) = (lab.kubernetes.state().pods.clone(), lab.boots());
        advance_to_opening(&lab).await;
        let error = if is_restart {
            lab.driver()
                .service(&lab.file, &ServiceOptions::new())
                .await
                .unwrap_err()
        } else {
            lab.driver()
                .apply(&lab.edited(1, "jammy"))
                .await
                .unwrap_err()
        };
        assert_eq!(error.code(), "E_OUTSIDE_WINDOW", "{error}");
        assert!(lab.testbed.clock().now() >= opening() + HOUR / 4);
        assert_eq!((lab.cordoned_nodes().len(), lab.boots()), (0, boots));
        assert_eq!(lab.kubernetes.state().pods, pods);
    }
}

#[tokio::test]
async fn machine_that_returns_from_a_cancelled_drain_waits_for_the_next_window() {
    for (size, series) in [(1, "jammy"), (2, "noble")] {
        let lab = start(2, "rolling_update: contract_first").await;
        lab.add_pods(true);
        advance_to_opening(&lab).await;
        let driver = lab.driver().after_deploy(lab.slow_hook(HOUR / 12, |_| ()));
        let mut run = driver.apply(&lab.edited(size, series));
        let log = lab.run_for(&mut run, 2 * HOUR).await;
        assert_eq!(log.matches("selected for release").count(), 1, "{log}");
        assert_eq!(run.await.unwrap_err().code(), "E_OUTSIDE_WINDOW");
        for name in &lab.names {
            assert!(
                !lab.machine(name)
                    .annotations
                    .contains_key("palette-maas.rejoining"),
                "{log}"
            );
        }
    }
}

#[tokio::test]
async fn rolling_restart_and_restart_label_wait() {
    let lab = start(2, "repair: {}").await;
    let boots = lab.boots();
    let error = lab
        .driver()
        .service(&lab.file, &ServiceOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.code(), "E_OUTSIDE_WINDOW", "{error}");
    lab.request_restart(&lab.names[0]);
    let error = lab
        .driver()
        .repair(&lab.file, &RepairOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.code(), "E_OUTSIDE_WINDOW", "{error}");
    assert_eq!(lab.boots(), boots);
    advance_to_opening(&lab).await;
    lab.driver()
        .repair(&lab.file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(lab.boots(), [boots[0] + 1, boots[1]]);
}

#[tokio::test]
async fn unhealthy_or_named_machine_is_repaired_at_once() {
    let lab = start(3, "repair: {restart_after_s: 60}").await;
    let boots = lab.boots();
    lab.hang(&lab.names[0]);
    for options in [
        RepairOptions::new(),
        RepairOptions::new().machines([&lab.names[1]]),
    ] {
        lab.driver().repair(&lab.file, &options).await.unwrap();
    }
    assert_eq!(lab.boots(), [boots[0] + 1, boots[1] + 1, boots[2]]);
    assert!(lab.testbed.clock().now() < opening());
}

#[tokio::test]
async fn invalid_window_is_reported_at_its_line() {
    let lab = WorkersFixture::start(1, "").await;
    let window = "\n  - days: [Saturday, SUN]\n    start: 22:00\n    duration_s: 60\n    time_zone: Europe/Berlin";
    let check = async |windows: &str| {
        let text = format!(
            "name: other\npools: [{{name: a, size: 1, image: ubuntu/jammy}}]\nmaintenance_windows: {windows}\n"
        );
        lab.driver()
            .apply(&PoolsDocument::parse(&text, "pools.yaml")?)
            .await
    };
    for (valid, invalid, line) in [
        (window, "[]", 3),
        ("SUN", "Sonntag", 4),
        ("Saturday, SUN", "", 4),
        ("22:00", "25:00", 5),
        ("60", "0", 6),
        ("Berlin", "Berln", 7),
    ] {
        let error = check(&window.replace(valid, invalid))
            .await
            .unwrap_err()
            .to_string();
        assert!(error.contains(&format!("{line}:")), "{invalid}: {error}");
    }
    check(window).await.unwrap();
}

repeat_with_adopted_members!(
    single_run_names_the_next_window_unless_it_ignores_windows,
    drain_that_outlasts_the_window_is_cancelled_and_never_forced,
);
