//! An interrupted rolling restart is finished from a service annotation that has only a `phase`.
//!
//! That format is recorded in `tests/fixtures/stored-data-fb5407d9/service-interrupted.json`. It marks a cordon with
//! an empty value.

use lifecycle_driver::pools::ServiceOptions;
use maas_client::TestOptions;
use serde_json::{Value, json};

use crate::support::event_collection::pause_at_event;
use crate::support::pools_fixture::HOUR;
use crate::support::workers_fixture::WorkersFixture;

const SERVICE: &str = "palette-maas.service";

fn annotate_as_earlier_release(
    lab: &WorkersFixture,
    hostname: &str,
    phase: &str,
    tests: &[String],
) {
    let now_ms = lab.testbed.clock().now_millis();
    let mut record = json!({"phase": phase, "since_ms": now_ms, "by": format!("{now_ms} admin-host/20919.99870164.1"), "renewed_ms": now_ms});
    if !tests.is_empty() {
        record["tests"] = json!(tests);
    }
    if phase == "working" {
        record["boot_id"] = lab.node(hostname)["status"]["nodeInfo"]["bootID"].clone();
    }
    let id = lab.machine(hostname).system_id;
    lab.testbed
        .region()
        .annotate(&id, [(SERVICE, &*record.to_string())])
        .unwrap();
    if phase != "done" {
        lab.set_cordoned(hostname, true);
        lab.edit_node(hostname, |node| {
            node["metadata"]["annotations"][SERVICE] = "".into();
        });
    }
}

#[tokio::test]
async fn every_stored_phase_is_finished() {
    let restart = ServiceOptions::new();
    let tests = ServiceOptions::new().tests(["memtester"]);
    // The last column has the number of power-ons and of test runs that are left.
    for (options, phase, state, expected) in [
        (&restart, "draining", "on", [1, 0]),
        (&restart, "working", "on", [1, 0]),
        (&restart, "working", "off", [1, 0]),
        (&restart, "working", "rebooted", [0, 0]),
        (&tests, "draining", "on", [1, 1]),
        (&tests, "working", "on", [1, 1]),
        (&tests, "working", "off", [1, 1]),
        (&tests, "working", "tested", [1, 0]),
        (&tests, "working", "failed", [1, 1]),
    ] {
        let lab = WorkersFixture::start(2, "").await;
        let (region, clock) = (lab.testbed.region(), lab.testbed.clock());
        let (name, id) = (&lab.names[1], lab.machine(&lab.names[1]).system_id);
        annotate_as_earlier_release(&lab, &lab.names[0], "done", &options.tests);
        annotate_as_earlier_release(&lab, name, phase, &options.tests);
        if state != "on" {
            region.set_power(&id, false).unwrap();
        }
        match state {
            "rebooted" => drop(region.set_power(&id, true).unwrap()),
            "tested" | "failed" => {
                if state == "failed" {
                    region.fail_test(name, "memtester", "bad bit", Some(1));
                }
                let scripts = TestOptions::new().testing_scripts(["memtester"]);
                lab.maas.machine(&id).test(&scripts).await.unwrap();
                clock.advance(HOUR).await;
            }
            _ => {}
        }
        lab.testbed.history().clear();

        let case = format!("{:?}, {phase}, {state}", options.tests);
        let serviced = lab.driver().service(&lab.file, options).await;
        assert_eq!(
            serviced
                .unwrap_or_else(|it| panic!("{case}: {it}"))
                .machines,
            lab.names
        );
        let requests = lab.testbed.history().requests();
        let count = |op| requests.iter().filter(|it| it.query == op).count();
        assert_eq!(["op=power_on", "op=test"].map(count), expected, "{case}");
        assert!(!lab.is_off(name) && !lab.is_cordoned(name), "{case}");
        assert!(
            lab.names
                .iter()
                .all(|it| !lab.machine(it).annotations.contains_key(SERVICE))
        );
    }
}

#[tokio::test]
async fn annotations_keep_the_fields_and_values_that_earlier_releases_read() {
    let lab = WorkersFixture::start(1, "").await;
    let mut service = lab.driver().service(&lab.file, &ServiceOptions::new());
    let read = |key| -> Value {
        let annotations = lab.machine(&lab.names[0]).annotations;
        annotations
            .get(key)
            .map(|it| serde_json::from_str(it).unwrap())
            .unwrap_or_default()
    };
    for (event, phase) in [
        ("taking out of service", "draining"),
        ("powering on", "working"),
    ] {
        pause_at_event(&mut service, event).await;
        let record = read(SERVICE);
        assert_eq!(record["phase"], phase);
        assert!(
            record["by"].is_string()
                && record["since_ms"].is_i64()
                && record["renewed_ms"].is_i64()
        );
    }
    let incident = read("palette-maas.repair");
    assert!(
        incident["attempt"].is_null() && incident["shutdown"]["trigger"] == "user",
        "{incident}"
    );
}
