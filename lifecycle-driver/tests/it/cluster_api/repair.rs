//! Repair of Cluster API workers that are unreachable or have a repair label on their node.

use std::time::Duration;

use lifecycle_core::spec::Repair;
use lifecycle_driver::pools::RepairOptions;
use serde_json::Value;

use crate::support::event_collection::run_with_events;
use crate::support::fake_management_cluster::start_cluster_with_one_worker;
use crate::support::request_history::shut_down_hook;

fn options_with_policy(repair: Repair) -> RepairOptions {
    RepairOptions::new().allowed(repair)
}

#[tokio::test(flavor = "multi_thread")]
async fn unreachable_worker_is_restarted_and_its_pause_annotation_is_removed() {
    let (management, kubernetes, worker) = start_cluster_with_one_worker().await;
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

#[tokio::test(flavor = "multi_thread")]
async fn terminate_node_label_replaces_the_worker_and_marks_it_broken() {
    let (management, kubernetes, worker) = start_cluster_with_one_worker().await;
    {
        let mut state = kubernetes.state();
        let node = state.nodes.get_mut(&worker).unwrap();
        node["metadata"]["labels"]["nke.nvidia.com/terminate"] = "requested-by-nvsentinel".into();
    }
    let region = management.testbed.region();
    let id = region.machine_named(&worker).unwrap().system_id;
    let (pool, machines) = (region.machine(&id).unwrap().pool, || {
        let objects = management.objects.lock().unwrap();
        let of_server = |it: &&Value| it["kind"] == "MaasMachine" && it["spec"]["systemID"] == *id;
        objects.all.values().filter(of_server).count()
    });
    let workers = management
        .driver
        .workers("edge")
        .shut_down(shut_down_hook(&management.testbed));
    let mut watching = options_with_policy(Repair::new());
    watching.watch = true;
    let mut repair = workers.repair(&watching);
    let mut log = String::new();
    let deadline = tokio::time::sleep(Duration::from_secs(60));
    tokio::pin!(deadline);
    let mut is_released = false;
    loop {
        let machine = region.machine(&id).unwrap();
        if machine.status == "Broken" && machine.pool == pool {
            break;
        }
        // Release the machine, as the provider would.
        if machines() == 0 && !is_released {
            assert!(
                machine.pool.starts_with("palette-maas-repairs_"),
                "{machine:?}"
            );
            region.release(&id, false).unwrap();
            is_released = true;
        }
        let pause = tokio::time::sleep(Duration::from_millis(20));
        tokio::select! {
            event = repair.next() => match event {
                Some(event) => log.push_str(&format!("{event}\n")),
                None => panic!("{log}: {:?}", repair.finish().await),
            },
            () = pause => {}
            () = &mut deadline => panic!("{log}: {machine:?}"),
        }
    }
    assert!(is_released, "{log}");
}

#[tokio::test(flavor = "multi_thread")]
async fn preview_warns_if_a_machine_health_check_would_fire_before_the_repair() {
    let (management, ..) = start_cluster_with_one_worker().await;
    let workers = management.driver.workers("edge");
    for (after_s, is_late) in [(600, false), (7200, true)] {
        let options = options_with_policy(Repair::new().restart_after_s(after_s));
        let preview = workers.preview_repair(&options).await.unwrap().to_string();
        let warning = "W_REPLACED: the health check of edge replaces a silent server after 60 min";
        assert_eq!(preview.contains(warning), is_late, "{preview}");
    }
}
