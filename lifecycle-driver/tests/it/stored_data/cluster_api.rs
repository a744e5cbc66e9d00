//! Saved plans and interrupted operations of a Cluster API cluster.

use std::time::Duration;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{ApplyOptions, ReplaceOptions, ResourceKind};
use maas_client::{CreateResourcePool, MachineUpdate};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::fixture::{move_plan, read_field};
use crate::support::fake_management_cluster::start_one_worker_cluster_with_paused_clock;
use crate::support::simulated_time::run_until;

fn stored<T: DeserializeOwned>(pointer: &str) -> T {
    read_field("5c567af5/cluster-api", pointer)
}

fn keep_out(worker: &str) -> ReplaceOptions {
    ReplaceOptions::new()
        .nodes([worker])
        .keep_out("failed DIMM")
}

#[tokio::test]
async fn stored_plans_approve_their_operations() {
    for purpose in ["apply", "replace", "delete"] {
        let (management, _kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
        let testbed = &management.testbed;
        let plan = move_plan(stored(&format!("/plans/{purpose}")), testbed);
        let driver = management.driver.clone().plan(&plan);
        let machines = || management.objects.lock().unwrap().machines();
        let before = machines();

        let (time, never) = (Duration::from_secs(300), || false);
        let document: ClusterDocument = stored("/document");
        let options = ApplyOptions::new();
        let log = match purpose {
            "apply" => {
                run_until(testbed, &mut driver.apply(&document, &options), time, never).await
            }
            "replace" => {
                run_until(
                    testbed,
                    &mut driver.replace("edge", &keep_out(&worker)),
                    time,
                    never,
                )
                .await
            }
            _ => run_until(testbed, &mut driver.delete("edge"), time, never).await,
        };

        let removed = before.difference(&machines()).count();
        let expected = if purpose == "delete" { before.len() } else { 1 };
        assert_eq!(removed, expected, "{purpose}: {log}");
    }
}

#[tokio::test]
async fn interrupted_replacement_keeps_the_machine_out_and_spares_its_successor() {
    let (management, _kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    assert_eq!(worker, stored::<String>("/interrupted_replace/hostname"));
    let (maas, testbed) = (management.maas(), &management.testbed);
    let original = testbed.region().machine_named(&worker).unwrap();

    let pool: String = stored("/interrupted_replace/resource_pool/name");
    let description: String = stored("/interrupted_replace/resource_pool/description");
    let options = CreateResourcePool::new().description(description);
    maas.resource_pools().create(&pool, &options).await.unwrap();
    let moved = MachineUpdate::new().pool(&pool);
    maas.machine(&worker).update(&moved).await.unwrap();
    let machines = {
        let mut objects = management.objects.lock().unwrap();
        for key in stored::<Vec<(String, String)>>("/interrupted_replace/deleted_objects") {
            objects.all.remove(&key).unwrap();
        }
        let annotations: Value = stored("/interrupted_replace/cluster_annotations");
        let patch = json!({"metadata": {"annotations": annotations}});
        objects.put(("Cluster".to_owned(), "edge".to_owned()), &patch, false);
        objects.machines()
    };
    // Release the machine, as the provider would.
    testbed
        .region()
        .release(&original.system_id, false)
        .unwrap();

    let options = keep_out(&worker).approve_repave(true);
    let replaced = management.driver.replace("edge", &options).await.unwrap();

    assert_eq!(replaced.kept_out, [&*worker]);
    let machine = testbed.region().machine_named(&worker).unwrap();
    assert_eq!((&*machine.status, machine.pool), ("Broken", original.pool));
    let objects = management.objects.lock().unwrap();
    assert_eq!(objects.machines(), machines);
    assert!(
        !json!(Vec::from_iter(objects.all.values()))
            .to_string()
            .contains("palette-maas/replacing")
    );
}

#[tokio::test]
async fn interrupted_deletion_still_names_the_machines_that_stay_deployed() {
    let (management, _kubernetes, _) = start_one_worker_cluster_with_paused_clock().await;
    let nodes = management.driver.nodes("edge").await.unwrap();
    let mut hostnames = Vec::from_iter(nodes.into_iter().map(|node| node.name));
    hostnames.sort();
    {
        let mut objects = management.objects.lock().unwrap();
        objects.all.clear();
        for object in stored::<Vec<Value>>("/interrupted_deletion/objects") {
            let name = object["metadata"]["name"].as_str().unwrap().to_owned();
            objects.all.insert(("ConfigMap".to_owned(), name), object);
        }
    }

    let error = management.driver.delete("edge").await.unwrap_err();
    let deleted = lifecycle_driver::DeletedCluster::from_error(error).unwrap();
    let resources = deleted.leftovers.into_iter().map(|it| it.resource);
    let machines = resources.filter(|it| it.kind == ResourceKind::Machine);
    let mut left = Vec::from_iter(machines.map(|it| it.name));
    left.sort();
    assert_eq!(left, hostnames);
}
