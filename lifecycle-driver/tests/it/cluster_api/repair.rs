//! Workers of Cluster API's clusters that do not answer, or that a label on their node asks for.

use std::time::Duration;

use lifecycle_core::spec::Repair;
use lifecycle_driver::pools::RepairOptions;
use serde_json::Value;

use crate::support::events::told;
use crate::support::fake_management_cluster::with_worker;
use crate::support::requests::powers_off;

fn allowed(repair: Repair) -> RepairOptions {
    RepairOptions::new().allowed(repair)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_silent_worker_is_restarted_while_its_cluster_is_held_off() {
    let (management, kubernetes, worker) = with_worker().await;
    {
        let mut state = kubernetes.state();
        state.hung.insert(worker.clone());
        state.fall_silent(&worker);
    }
    let workers = management.driver.workers("edge");
    let nothing = workers.repair(&RepairOptions::new()).await.unwrap();
    assert!(nothing.machines.is_empty(), "{nothing}");
    let options = allowed(Repair::new().restart_after_s(600).power_cycle_after_s(3600));
    let preview = workers.preview_repair(&options).await.unwrap();
    assert_eq!(
        preview.machines[0].next.as_deref(),
        Some("restart"),
        "{preview}"
    );
    let (repaired, events) = told(workers.repair(&options)).await;
    let repaired = repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    assert_eq!(repaired.machines.join(" "), worker, "{events:#?}");
    let objects = management.objects.lock().unwrap();
    let held = |object: &&Value| {
        object["metadata"]["annotations"]
            .to_string()
            .contains("palette-maas ")
    };
    let held: Vec<&Value> = objects.all.values().filter(held).collect();
    assert!(held.is_empty(), "{held:#?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn another_server_takes_the_place_of_a_worker_that_is_marked_as_broken() {
    let (management, kubernetes, worker) = with_worker().await;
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
        .shut_down(powers_off(&management.testbed));
    let mut watching = allowed(Repair::new());
    watching.watch = true;
    let mut repair = workers.repair(&watching);
    let mut told = String::new();
    let most = tokio::time::sleep(Duration::from_secs(60));
    tokio::pin!(most);
    let mut is_released = false;
    loop {
        let machine = region.machine(&id).unwrap();
        if machine.status == "Broken" && machine.pool == pool {
            break;
        }
        // What the provider does.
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
                Some(event) => told.push_str(&format!("{event}\n")),
                None => panic!("{told}: {:?}", repair.finish().await),
            },
            () = pause => {}
            () = &mut most => panic!("{told}: {machine:?}"),
        }
    }
    assert!(is_released, "{told}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_health_check_that_is_quicker_is_named() {
    let (management, ..) = with_worker().await;
    let workers = management.driver.workers("edge");
    for (after_s, is_late) in [(600, false), (7200, true)] {
        let options = allowed(Repair::new().restart_after_s(after_s));
        let preview = workers.preview_repair(&options).await.unwrap().to_string();
        let warning = "W_REPLACED: the health check of edge replaces a silent server after 60 min";
        assert_eq!(preview.contains(warning), is_late, "{preview}");
    }
}
