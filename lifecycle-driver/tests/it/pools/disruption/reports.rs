//! Results, status and warnings name the steps that were taken, and no cause that did not occur.

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};

use crate::support::pools_fixture::HOUR;
use crate::support::workers_fixture::WorkersFixture;

#[tokio::test]
async fn broken_machine_has_the_fault_as_its_reason_with_and_without_a_fence() {
    for fence in [false, true] {
        let fields = format!(
            "repair: {{restart_after_s: 60, fence: {fence}}}, ready: {{replace_after_s: 120}}"
        );
        let lab = WorkersFixture::start(3, &fields).await;
        lab.keep_node_unready(&lab.names[0]);
        let options = RepairOptions::new();
        lab.driver().repair(&lab.file, &options).await.unwrap();

        let id = lab.machine(&lab.names[0]).system_id;
        let machine = lab.maas.machine(&id).get().await.unwrap();
        assert_eq!(machine.status_name, "Broken");
        assert!(
            machine.error_description.contains("NotReady"),
            "{fence}: {}",
            machine.error_description
        );
    }
}

#[tokio::test]
async fn status_does_not_repeat_a_stored_failure_of_a_ready_node() {
    let lab = WorkersFixture::start(3, "repair: {power_cycle_after_s: 60, fence: true}").await;
    let name = &lab.names[0];
    lab.hang(name);
    let mut interrupted = lab.driver().repair(&lab.file, &RepairOptions::new());
    lab.run_until(&mut interrupted, || lab.is_off(name)).await;
    lab.run_until(&mut interrupted, || !lab.is_off(name)).await;
    drop(interrupted);
    lab.testbed.clock().advance(HOUR).await;

    let status = lab.driver().status_with_checks(&lab.file).await.unwrap();
    let reasons = Vec::from_iter(status.repairs.iter().map(|it| &*it.reason));
    assert_eq!(
        reasons,
        ["its node is Ready, but the repair has not ended (fenced)"]
    );
}

#[tokio::test]
async fn budget_is_mentioned_only_if_it_selects_a_pod_on_a_drained_node() {
    let lab = WorkersFixture::start(2, "").await;
    lab.add_pods(true);

    for has_pods in [true, false] {
        if !has_pods {
            for pod in lab.kubernetes.state().pods.values_mut() {
                pod["spec"]["nodeName"] = "node-of-another-pool".into();
            }
        }
        let options = ServiceOptions::new();
        let preview = lab.driver().preview_service(&lab.file, &options).await;
        let preview = preview.unwrap().to_string();
        assert_eq!(preview.contains("budget shop/web"), has_pods, "{preview}");
    }
}

#[tokio::test]
async fn rolling_restart_that_skips_every_machine_names_them() {
    let lab = WorkersFixture::start(1, "").await;
    let name = &lab.names[0];
    let (driver, options) = (lab.driver(), ServiceOptions::new());

    let (first, second) = tokio::join!(
        driver.service(&lab.file, &options).into_future(),
        driver.service(&lab.file, &options).into_future()
    );
    for result in [first, second] {
        let text = result.map_or_else(|it| it.to_string(), |it| it.to_string());
        assert!(text.contains(name), "{text}");
    }
}
