//! A user's cordon or `out-of-service` taint stays, and counts towards `max_parallel`.

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use serde_json::json;

use crate::support::event_collection::pause_at_event;
use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::HOUR;
use crate::support::workers_fixture::WorkersFixture;

fn taint_out_of_service(lab: &WorkersFixture, hostname: &str) {
    lab.edit_node(hostname, |node| {
        let key = "node.kubernetes.io/out-of-service";
        node["spec"]["taints"] =
            json!([{"key": key, "value": "nodeshutdown", "effect": "NoExecute"}]);
    });
}

#[tokio::test]
async fn abandoned_drain_does_not_claim_a_later_cordon() {
    let lab = WorkersFixture::start(2, "drain_deadline_s: 120").await;
    lab.add_pods(true);
    let driver = lab.driver();
    driver.apply(&lab.edited(1, "jammy")).await.unwrap_err();
    let name = lab.cordoned_nodes().remove(0);
    lab.set_cordoned(&name, false);
    driver.apply(&lab.file).await.unwrap();
    lab.set_cordoned(&name, true);
    driver.apply(&lab.file).await.unwrap();
    assert!(lab.is_cordoned(&name));
}

#[tokio::test]
async fn marker_that_an_earlier_release_left_does_not_claim_a_cordon() {
    let lab = WorkersFixture::start(1, "").await;
    let (driver, name) = (lab.driver(), &lab.names[0]);
    for command in ["apply", "repair", "service"] {
        lab.set_cordoned(name, true);
        lab.edit_node(name, |node| {
            node["metadata"]["annotations"]["palette-maas.leaving"] = "1700000000000".into();
            node["metadata"]["annotations"]["palette-maas.service"] = "".into();
        });
        match command {
            "apply" => drop(driver.apply(&lab.file).await.unwrap()),
            "repair" => drop(
                driver
                    .repair(&lab.file, &RepairOptions::new().machines([name]))
                    .await
                    .unwrap(),
            ),
            _ => drop(
                driver
                    .service(&lab.file, &ServiceOptions::new())
                    .await
                    .unwrap(),
            ),
        }
        assert!(lab.is_cordoned(name), "{command}");
        let annotations = lab.node(name)["metadata"]["annotations"].to_string();
        assert!(
            !annotations.contains("leaving") && !annotations.contains("service"),
            "{annotations}"
        );
    }
}

#[tokio::test]
async fn interrupted_drain_is_uncordoned_days_later() {
    let lab = WorkersFixture::start(2, "").await;
    lab.add_pods(true);
    pause_at_event(
        &mut lab.driver().apply(&lab.edited(1, "jammy")),
        "still draining",
    )
    .await;
    lab.testbed.clock().advance(48 * HOUR).await;
    lab.driver().apply(&lab.file).await.unwrap();
    assert_eq!(lab.cordoned_nodes(), Vec::<String>::new());
}

#[tokio::test]
async fn cordoned_or_tainted_node_counts_as_unavailable_in_a_rolling_restart() {
    for is_tainted in [false, true] {
        let lab = WorkersFixture::start(2, "").await;
        let (driver, name) = (lab.driver(), &lab.names[1]);
        if is_tainted {
            taint_out_of_service(&lab, name);
        } else {
            lab.set_cordoned(name, true);
        }
        let spec = lab.node(name)["spec"].clone();
        let error = driver
            .service(&lab.file, &ServiceOptions::new())
            .await
            .unwrap_err();
        assert!(
            error
                .to_string()
                .contains(&format!("unavailable: {name} (cordoned)")),
            "{error}"
        );

        let two = ServiceOptions::new().max_parallel(2_u32);
        assert_eq!(
            driver.service(&lab.file, &two).await.unwrap().machines,
            lab.names
        );
        assert_eq!(lab.node(name)["spec"], spec);
    }
}

#[tokio::test]
async fn machine_that_a_user_has_tainted_and_powered_off_stays_off() {
    let lab = WorkersFixture::start(3, "repair: {restart_after_s: 300}").await;
    let (driver, name) = (lab.driver(), &lab.names[0]);
    lab.testbed
        .region()
        .set_power(&lab.machine(name).system_id, false)
        .unwrap();
    taint_out_of_service(&lab, name);
    lab.testbed.clock().advance(HOUR).await;
    let log = lab
        .run_for(&mut driver.reconcile(lab.file.clone()), HOUR)
        .await;
    let error = driver.apply(&lab.file).await.unwrap_err().to_string();
    assert_eq!(error.matches("it is cordoned").count(), 1, "{error}");
    let serviced = driver
        .service(&lab.file, &ServiceOptions::new().max_parallel(2_u32))
        .await;
    assert_eq!(serviced.unwrap().machines, lab.names[1..]);
    assert!(lab.is_off(name), "{log}");
}

#[tokio::test]
async fn cordoned_nodes_with_restart_labels_do_not_block_each_other() {
    let lab = WorkersFixture::start(3, "repair: {}").await;
    for name in &lab.names[..2] {
        lab.set_cordoned(name, true);
        lab.request_restart(name);
    }
    let repaired = lab
        .driver()
        .repair(&lab.file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(repaired.machines, lab.names[..2]);
    assert_eq!(lab.cordoned_nodes(), lab.names[..2]);
}

repeat_with_adopted_members!(
    abandoned_drain_does_not_claim_a_later_cordon,
    marker_that_an_earlier_release_left_does_not_claim_a_cordon,
    interrupted_drain_is_uncordoned_days_later,
    cordoned_or_tainted_node_counts_as_unavailable_in_a_rolling_restart,
    machine_that_a_user_has_tainted_and_powered_off_stays_off,
    cordoned_nodes_with_restart_labels_do_not_block_each_other,
);
