//! A Ready node is cordoned and drained before every shutdown and release.

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use sdk_transport::ErrorKind;

use crate::support::event_collection::pause_at_event;
use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::HOUR;
use crate::support::request_history::write_summaries;
use crate::support::workers_fixture::WorkersFixture;

#[tokio::test]
async fn repair_drains_a_ready_node_whose_machine_fails_its_ready_check() {
    for policy in ["restart_after_s: 300", "power_cycle_after_s: 300"] {
        let lab = WorkersFixture::start(3, &format!("repair: {{{policy}}}")).await;
        lab.add_pods(false);
        let (region, name) = (lab.testbed.region(), lab.names[0].clone());
        let boots = lab.boots()[0];
        let driver = lab.driver().is_ready(move |machine| {
            let has_restarted = region.machine_named(&name).unwrap().starts > boots;
            std::future::ready(Ok(machine.name != name || has_restarted))
        });
        let repaired = driver
            .repair(&lab.file, &RepairOptions::new())
            .await
            .unwrap();
        assert_eq!(repaired.machines, lab.names[..1]);
        assert_eq!(lab.kubernetes.state().evicted_pods.len(), 1);
        lab.assert_no_lost_pod();
    }
}

/// The operator uncordons the node after the interruption, and may cordon it again once it has pods.
#[tokio::test]
async fn resumed_run_drains_again_before_it_shuts_down() {
    let restart = ServiceOptions::new();
    let tests = ServiceOptions::new().tests(["memtester"]);
    for (options, event, cordons_again) in [
        (&restart, "restarting", false),
        (&restart, "restarting", true),
        (&tests, "shutting down", false),
        (&tests, "testing (memtester)", false),
    ] {
        let lab = WorkersFixture::start(2, "drain_deadline_s: 600").await;
        let name = &lab.names[0];
        pause_at_event(&mut lab.driver().service(&lab.file, options), event).await;
        if lab.is_off(name) {
            lab.testbed
                .region()
                .set_power(&lab.machine(name).system_id, true)
                .unwrap();
        }
        lab.testbed.clock().advance(24 * HOUR).await;
        lab.driver().status("lab").await.unwrap();
        lab.set_cordoned(name, false);
        lab.add_pods(true);
        lab.set_cordoned(name, cordons_again);

        let boots = lab.boots();
        let error = lab.driver().service(&lab.file, options).await.unwrap_err();
        assert!(
            error
                .to_string()
                .contains("disruption budget shop/web blocks"),
            "{event}: {error}"
        );
        assert!(lab.boots() == boots && !lab.is_off(name), "{event}");
        lab.assert_no_lost_pod();

        lab.kubernetes.state().min_available = 0;
        let serviced = lab.driver().service(&lab.file, options).await.unwrap();
        assert_eq!(serviced.machines, lab.names);
        lab.assert_no_lost_pod();
    }
}

#[tokio::test]
async fn new_machine_that_never_passes_its_ready_check_is_drained_before_its_release() {
    let lab = WorkersFixture::start(1, "ready: {within_s: 600}").await;
    let first = lab.names[0].clone();
    let driver = lab
        .driver()
        .is_ready(move |it| std::future::ready(Ok(it.name == first)));
    let mut apply = driver.apply(&lab.edited(2, "jammy"));
    lab.run_until(&mut apply, || lab.kubernetes.state().nodes.len() == 2)
        .await;
    // The fake kubelet restarts once after a deployment.
    lab.run_for(&mut apply, HOUR / 30).await;
    lab.add_pods(false);
    lab.run_until(&mut apply, || lab.kubernetes.state().nodes.len() == 1)
        .await;
    assert_eq!(lab.kubernetes.state().evicted_pods.len(), 1);
    lab.assert_no_lost_pod();
}

#[tokio::test]
async fn repeated_release_of_a_replaced_machine_drains_its_node_again() {
    let lab = WorkersFixture::start(2, "repair: {}").await;
    let (region, name) = (lab.testbed.region(), &lab.names[0]);
    region.fail_power_actions(name, true);
    lab.edit_node(name, |node| {
        node["metadata"]["labels"]["nke.nvidia.com/terminate"] = "requested-by-nvsentinel".into();
    });
    let repaired = lab
        .driver()
        .repair(&lab.file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(repaired.stuck, lab.names[..1]);

    lab.kubernetes
        .state()
        .register_node(name, &lab.machine(name).system_id);
    lab.set_cordoned(name, false);
    lab.add_pods(false);
    region.fail_power_actions(name, false);
    let mut watch = lab.driver().reconcile(lab.file.clone());
    lab.run_until(&mut watch, || lab.machine(name).status == "Broken")
        .await;
    assert_eq!(lab.kubernetes.state().evicted_pods.len(), 1);
    lab.assert_no_lost_pod();
}

#[tokio::test]
async fn rolling_restart_without_the_eviction_permission_changes_nothing() {
    let lab = WorkersFixture::start(2, "").await;
    lab.kubernetes
        .state()
        .forbidden
        .insert("create pods/eviction".to_owned());
    let error = lab
        .driver()
        .service(&lab.file, &ServiceOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.code(), ErrorKind::Forbidden.code(), "{error}");
    assert!(
        error.to_string().contains("missing: create pods/eviction"),
        "{error}"
    );
    assert_eq!(write_summaries(&lab.testbed), Vec::<String>::new());
    assert_eq!(lab.cordoned_nodes(), Vec::<String>::new());
}

#[tokio::test]
async fn blocked_drain_names_its_real_cause() {
    let lab = WorkersFixture::start(2, "drain_deadline_s: 600").await;
    let pod = lab
        .kubernetes
        .state()
        .add_system_pod("dns", &lab.names[0], None);
    lab.kubernetes.state().pod_with_two_budgets = Some(pod.clone());
    let error = lab
        .driver()
        .service(&lab.file, &ServiceOptions::new())
        .await
        .unwrap_err();
    let cause = format!("cannot evict {pod}: This pod has more than one PodDisruptionBudget");
    assert!(error.to_string().contains(&cause), "{error}");
    assert!(!error.hint().unwrap().contains("make room"), "{error}");
}

#[tokio::test]
async fn slow_hook_does_not_use_up_the_drain_deadline() {
    let lab = WorkersFixture::start(2, "drain_deadline_s: 600").await;
    lab.add_pods(false);
    let driver = lab.driver().before_service(lab.slow_hook(HOUR / 2, |_| {}));
    let serviced = driver
        .service(&lab.file, &ServiceOptions::new())
        .await
        .unwrap();
    assert_eq!(serviced.machines, lab.names);
    lab.assert_no_lost_pod();
}

repeat_with_adopted_members!(
    repair_drains_a_ready_node_whose_machine_fails_its_ready_check,
    resumed_run_drains_again_before_it_shuts_down,
    repeated_release_of_a_replaced_machine_drains_its_node_again,
    rolling_restart_without_the_eviction_permission_changes_nothing,
    blocked_drain_names_its_real_cause,
    slow_hook_does_not_use_up_the_drain_deadline,
);
