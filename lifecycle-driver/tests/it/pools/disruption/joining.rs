//! When a worker counts, which nodes are no workers, and what a run says if no node joins.

use lifecycle_driver::pools::PoolDriver;
use sdk_transport::ErrorKind;
use serde_json::{Value, json};

use crate::support::event_collection::{format_events, run_with_events};
use crate::support::pools_fixture::{HOUR, lab_document};
use crate::support::simulated_time::{maas_client, testbed_builder, watch_options};
use crate::support::workers_fixture::WorkersFixture;

fn taints(key: &str) -> Value {
    json!([{"key": key, "effect": "NoSchedule"}])
}

/// Returns a driver that sees every new node with this taint.
fn with_tainted_nodes(lab: &WorkersFixture, key: &'static str) -> PoolDriver {
    let (kubernetes, old) = (lab.kubernetes.clone(), lab.names.clone());
    lab.driver().is_ready(move |machine| {
        let mut state = kubernetes.state();
        let is_ready = old.contains(&machine.name)
            || state.nodes.get_mut(&machine.name).is_some_and(|node| {
                std::mem::replace(&mut node["spec"]["taints"], taints(key)) == taints(key)
            });
        std::future::ready(Ok(is_ready))
    })
}

#[tokio::test]
async fn startup_taint_stops_an_update_before_any_release() {
    let lab = WorkersFixture::start(1, "ready: {within_s: 300}").await;
    let key = "node.cloudprovider.kubernetes.io/uninitialized";
    let error = with_tainted_nodes(&lab, key)
        .apply(&lab.edited(1, "noble"))
        .await
        .unwrap_err();
    assert!(error.to_string().contains(key), "{error}");
    assert_eq!(lab.machine(&lab.names[0]).status, "Deployed");
    assert!(!lab.is_cordoned(&lab.names[0]));
}

#[tokio::test]
async fn deliberate_taint_does_not_block_an_update() {
    let lab = WorkersFixture::start(1, "").await;
    with_tainted_nodes(&lab, "nvidia.com/gpu")
        .apply(&lab.edited(1, "noble"))
        .await
        .unwrap();
    assert_ne!(lab.machine(&lab.names[0]).status, "Deployed");
}

#[tokio::test]
async fn existing_node_is_not_replaced_for_a_startup_taint() {
    let lab = WorkersFixture::start(3, "ready: {replace_after_s: 60}").await;
    lab.edit_node(&lab.names[0], |node| {
        node["spec"]["taints"] = taints("node.cilium.io/agent-not-ready");
    });
    lab.driver().apply(&lab.file).await.unwrap();
    assert!(lab.kubernetes.state().nodes.keys().eq(&lab.names));
}

#[tokio::test]
async fn control_plane_and_etcd_nodes_are_never_released() {
    let lab = WorkersFixture::start(1, "").await;
    for label in [
        "node-role.kubernetes.io/control-plane",
        "node-role.kubernetes.io/master",
        "node-role.kubernetes.io/etcd",
        "node.kubernetes.io/microk8s-controlplane",
    ] {
        lab.edit_node(&lab.names[0], |node| {
            node["metadata"]["labels"] = json!({label: ""});
        });
        let error = lab
            .driver()
            .apply(&lab.edited(0, "jammy"))
            .await
            .unwrap_err();
        assert_eq!(error.code(), "E_UNSUPPORTED", "{label}");
        assert_eq!(
            lab.driver().destroy(&lab.file).await.unwrap_err().code(),
            "E_UNSUPPORTED",
            "{label}"
        );
        assert_eq!(lab.machine(&lab.names[0]).status, "Deployed");
    }
}

#[tokio::test]
async fn three_failed_attempts_give_one_warning_and_the_timeout_repeats_the_cause() {
    // The timeout falls after the third attempt, and before the delay between attempts ends the run as stuck.
    let builder = testbed_builder().timings(testbed::Timings::default());
    let testbed = builder.machines(300).start().await.unwrap();
    let driver = PoolDriver::new(maas_client(&testbed))
        .is_ready(|_| async { Ok(false) })
        .watch(watch_options().timeout(HOUR * 5 / 4));
    let (result, events) =
        run_with_events(driver.apply(&lab_document(1, "jammy", "ready: {within_s: 60}"))).await;

    let log = format_events(&events);
    assert_eq!(log.matches("3 successive attempts").count(), 1, "{log}");
    let error = result.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout);
    assert!(
        error
            .to_string()
            .contains("did not join: the `is_ready` hook returned false"),
        "{error}"
    );
    assert!(error.hint().unwrap().contains("join token"));
}

#[tokio::test]
async fn drivers_fail_fast_ends_the_run_at_the_third_failed_attempt() {
    let builder = testbed_builder().timings(testbed::Timings::default());
    let testbed = builder.machines(10).start().await.unwrap();
    let driver = PoolDriver::new(maas_client(&testbed))
        .is_ready(|_| async { Ok(false) })
        .watch(watch_options().timeout(HOUR * 5 / 4))
        .fail_fast(true);

    let error = driver
        .apply(&lab_document(1, "jammy", "ready: {within_s: 60}"))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FailedState, "{error}");
    assert!(
        error.to_string().contains("3 successive attempts"),
        "{error}"
    );
}
