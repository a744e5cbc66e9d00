//! Repair and health status of Cluster API workers that are unreachable or have a repair label on their node.

use std::time::Duration;

use lifecycle_core::spec::Repair;
use lifecycle_driver::pools::RepairOptions;
use serde_json::Value;

use crate::support::event_collection::run_with_events;
use crate::support::fake_kubernetes::FakeKubernetes;
use crate::support::fake_management_cluster::start_one_worker_cluster_with_paused_clock;
use crate::support::request_history::shut_down_hook;
use crate::support::simulated_time::run_until;
use crate::support::status_summary::{node_state, repair_states};

const MINUTE: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(3600);

fn options_with_policy(repair: Repair) -> RepairOptions {
    RepairOptions::new().allowed(repair)
}

fn watch_with_policy(repair: Repair) -> RepairOptions {
    let mut options = options_with_policy(repair);
    options.watch = true;
    options
}

fn request_replacement(kubernetes: &FakeKubernetes, worker: &str) {
    let mut state = kubernetes.state();
    let node = state.nodes.get_mut(worker).unwrap();
    node["metadata"]["labels"]["nke.nvidia.com/terminate"] = "requested-by-nvsentinel".into();
}

#[tokio::test]
async fn unreachable_worker_is_restarted_and_its_pause_annotation_is_removed() {
    let (management, kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    {
        let mut state = kubernetes.state();
        state.hung.insert(worker.clone());
        state.mark_unreachable(&worker);
    }
    let workers = management.driver.workers("edge");
    let nothing = workers.repair(&RepairOptions::new()).await.unwrap();
    assert!(nothing.machines.is_empty(), "{nothing}");
    let options = options_with_policy(Repair::new().restart_after_s(600).power_cycle_after_s(3600));
    let preview = workers.preview_repair(&options).await.unwrap();
    assert_eq!(
        preview.machines[0].next.as_deref(),
        Some("restart"),
        "{preview}"
    );
    let (repaired, events) = run_with_events(workers.repair(&options)).await;
    let repaired = repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    assert_eq!(repaired.machines.join(" "), worker, "{events:#?}");
    let objects = management.objects.lock().unwrap();
    let is_paused = |object: &&Value| {
        object["metadata"]["annotations"]
            .to_string()
            .contains("palette-maas ")
    };
    let is_paused: Vec<&Value> = objects.all.values().filter(is_paused).collect();
    assert!(is_paused.is_empty(), "{is_paused:#?}");
}

#[tokio::test]
async fn terminate_node_label_replaces_the_worker_and_marks_it_broken() {
    let (management, kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    request_replacement(&kubernetes, &worker);
    let region = management.testbed.region();
    let id = region.machine_named(&worker).unwrap().system_id;
    let (pool, machines) = (region.machine(&id).unwrap().pool, || {
        let objects = management.objects.lock().unwrap();
        let of_machine = |it: &&Value| it["kind"] == "MaasMachine" && it["spec"]["systemID"] == *id;
        objects.all.values().filter(of_machine).count()
    });
    let workers = management
        .driver
        .workers("edge")
        .shut_down(shut_down_hook(&management.testbed));
    let mut repair = workers.repair(&watch_with_policy(Repair::new()));
    let testbed = &management.testbed;
    let mut log = run_until(testbed, &mut repair, HOUR, || machines() == 0).await;
    let machine = region.machine(&id).unwrap();
    assert!(
        machine.pool.starts_with("palette-maas-repairs_"),
        "{machine:?}\n{log}"
    );
    // Release the machine, as the provider would.
    region.release(&id, false).unwrap();
    log += &run_until(testbed, &mut repair, HOUR, || false).await;
    let machine = region.machine(&id).unwrap();
    assert_eq!((&*machine.status, machine.pool), ("Broken", pool), "{log}");
}

#[tokio::test]
async fn preview_warns_if_a_machine_health_check_would_fire_before_the_repair() {
    let (management, ..) = start_one_worker_cluster_with_paused_clock().await;
    let workers = management.driver.workers("edge");
    for (after_s, is_late) in [(600, false), (7200, true)] {
        let options = options_with_policy(Repair::new().restart_after_s(after_s));
        let preview = workers.preview_repair(&options).await.unwrap().to_string();
        let warning = r#"the health check of "edge" replaces a machine after 1h,"#;
        assert_eq!(preview.contains(warning), is_late, "{preview}");
        assert_eq!(preview.contains("[W_REPLACED]"), is_late, "{preview}");
    }
}

#[tokio::test]
async fn status_shows_a_worker_whose_node_is_not_ready_as_unhealthy() {
    let (management, _kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    assert_eq!(management.driver.status("edge").await.unwrap().repairs, []);
    {
        let mut objects = management.objects.lock().unwrap();
        let machine = objects
            .all
            .values_mut()
            .find(|it| it["status"]["nodeRef"]["name"] == *worker);
        machine.unwrap()["status"]["conditions"] =
            serde_json::json!([{"type": "Ready", "status": "False"}]);
    }
    let status = management.driver.status("edge").await.unwrap();
    assert_eq!(repair_states(&status), [format!("{worker}: unhealthy")]);
    assert_eq!(node_state(&status, &worker), Some("NotReady"));
}

#[tokio::test]
async fn status_does_not_show_a_powered_off_worker_as_running() {
    let (management, _kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    let region = management.testbed.region();
    region
        .set_power(&region.machine_named(&worker).unwrap().system_id, false)
        .unwrap();
    let status = management.driver.status("edge").await.unwrap();
    assert_eq!(repair_states(&status), [format!("{worker}: unhealthy")]);
    assert_eq!(node_state(&status, &worker), Some("Unhealthy"));
}

#[tokio::test]
async fn status_shows_a_worker_with_an_open_incident_as_unhealthy_until_it_recovers() {
    let (management, kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    kubernetes.state().hung.insert(worker.clone());
    kubernetes.state().mark_unreachable(&worker);
    let options = watch_with_policy(Repair::new().power_cycle_after_s(600));
    let mut watch = management.driver.workers("edge").repair(&options);
    let mut log = run_until(&management.testbed, &mut watch, 5 * MINUTE, || false).await;
    let status = management.driver.status("edge").await.unwrap();
    assert_eq!(
        repair_states(&status),
        [format!("{worker}: unhealthy")],
        "{log}"
    );
    assert!(
        status.repairs[0].reason.contains("is NotReady"),
        "{status:#?}"
    );
    assert_eq!(node_state(&status, &worker), Some("Unhealthy"));

    log += &run_until(&management.testbed, &mut watch, 30 * MINUTE, || false).await;
    let status = management.driver.status("edge").await.unwrap();
    assert_eq!(status.repairs, [], "{log}");
    assert_eq!(node_state(&status, &worker), Some("Running"));
}

#[tokio::test]
async fn status_shows_a_replaced_worker_as_stuck_if_it_is_never_released() {
    let (management, kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    request_replacement(&kubernetes, &worker);
    let mut watch = management
        .driver
        .workers("edge")
        .repair(&watch_with_policy(Repair::new()));
    for (time, state) in [(10 * MINUTE, "in repair"), (3 * HOUR, "stuck")] {
        let log = run_until(&management.testbed, &mut watch, time, || false).await;
        let status = management.driver.status("edge").await.unwrap();
        assert_eq!(
            repair_states(&status),
            [format!("{worker}: {state}")],
            "{log}"
        );
        assert_eq!(
            status.repairs[0].reason,
            "replacement requested by a node label"
        );
        assert_eq!(node_state(&status, &worker), None);
    }
}

#[tokio::test]
async fn next_run_marks_a_worker_broken_that_an_interrupted_run_replaced() {
    let (management, kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    request_replacement(&kubernetes, &worker);
    let (testbed, workers) = (&management.testbed, management.driver.workers("edge"));
    let options = watch_with_policy(Repair::new());
    let mut log = run_until(testbed, &mut workers.repair(&options), 5 * MINUTE, || false).await;
    let region = testbed.region();
    let id = region.machine_named(&worker).unwrap().system_id;
    region.release(&id, false).unwrap();
    log += &run_until(testbed, &mut workers.repair(&options), HOUR, || false).await;
    assert_eq!(region.machine(&id).unwrap().status, "Broken", "{log}");
}

#[tokio::test]
async fn worker_is_powered_on_while_the_management_cluster_is_down() {
    let (management, kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    let testbed = &management.testbed;
    let is_off = || testbed.region().machine_named(&worker).unwrap().power_state == "off";
    kubernetes.state().hung.insert(worker.clone());
    kubernetes.state().mark_unreachable(&worker);

    let options = options_with_policy(Repair::new().power_cycle_after_s(60));
    let mut repair = management.driver.workers("edge").repair(&options);
    let mut log = run_until(testbed, &mut repair, HOUR, is_off).await;
    assert!(is_off(), "{log}");

    management.objects.lock().unwrap().is_down = true;
    log += &run_until(testbed, &mut repair, 10 * MINUTE, || false).await;
    assert!(!is_off(), "{log}");

    management.objects.lock().unwrap().is_down = false;
    assert_eq!(repair.await.unwrap().machines, [worker]);
}
