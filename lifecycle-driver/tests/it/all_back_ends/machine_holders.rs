//! What holds each machine, and which machines are orphans.

use std::collections::BTreeSet;

use lifecycle_driver::pools::AdoptOptions;
use lifecycle_driver::{ApplyOptions, Driver, HolderKind, MachineHolders};
use maas_client::MachineUpdate;
use testbed::palette::GatewayState;
use testbed::{Fault, FaultKind};

use crate::support::fake_management_cluster::start_one_worker_cluster_with_paused_clock;
use crate::support::fault_injection::inject_fault;
use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};
use crate::support::sample_documents::example_cluster;
use crate::support::simulated_time::palette_driver;

fn held_by(holders: &MachineHolders, kind: HolderKind) -> BTreeSet<String> {
    holders
        .machines
        .iter()
        .filter(|it| it.holder == kind)
        .map(|it| it.system_id.clone())
        .collect()
}

/// Also returns the system IDs of the cluster's nodes.
async fn start_cluster() -> (PoolsFixture, Driver, BTreeSet<String>) {
    let lab = PoolsFixture::start().await;
    let driver = palette_driver(&lab.testbed);
    driver
        .apply(&example_cluster().0, &ApplyOptions::new())
        .await
        .unwrap();
    let nodes = driver.nodes("edge-lab").await.unwrap();
    assert!(
        nodes
            .iter()
            .all(|it| it.system_id == Some(lab.system_id(&it.name)))
    );
    (
        lab,
        driver,
        nodes.into_iter().filter_map(|it| it.system_id).collect(),
    )
}

#[tokio::test]
async fn holder_is_unknown_unless_its_source_was_read() {
    let (lab, driver, nodes) = start_cluster().await;
    lab.admin
        .apply(&lab_document(1, "jammy", ""))
        .await
        .unwrap();
    let by_hand = lab.system_id(&lab.deploy_by_hand(1, "admin", "").await[0]);
    let holders = driver.machine_holders().await.unwrap();
    assert_eq!(
        held_by(&holders, HolderKind::PaletteCluster),
        nodes,
        "{holders}"
    );
    assert_eq!(held_by(&holders, HolderKind::MachinePool).len(), 1);
    assert!(
        held_by(&holders, HolderKind::None).contains(&by_hand),
        "{holders}"
    );
    assert_eq!(
        held_by(
            &lab.admin.machine_holders().await.unwrap(),
            HolderKind::Unknown
        ),
        nodes
    );

    let options = AdoptOptions::new()
        .machines(Vec::from_iter(nodes.clone()))
        .ignore_agent_name(true);
    let preview = lab
        .admin
        .preview_adopt(&lab_document(6, "jammy", ""), &options)
        .await
        .unwrap();
    assert_eq!(
        preview
            .blockers
            .iter()
            .filter(|it| it.message.contains("node of a cluster"))
            .count(),
        5,
        "{preview}"
    );

    let _outage = inject_fault(
        &lab.testbed,
        Fault::new("GET", "/v1/cloudconfigs/*", FaultKind::Refuse),
    );
    let holders = driver.machine_holders().await.unwrap();
    assert!(
        held_by(&holders, HolderKind::Unknown).is_superset(&nodes) && !holders.warnings.is_empty()
    );
    assert!(held_by(&holders, HolderKind::None).is_empty());
}

#[tokio::test]
async fn machines_of_a_force_deleted_cluster_are_orphans_until_they_are_redeployed() {
    let (lab, driver, mut nodes) = start_cluster().await;
    let worker = driver
        .status("edge-lab")
        .await
        .unwrap()
        .pool("workers")
        .next()
        .unwrap()
        .system_id
        .clone()
        .unwrap();
    lab.deploy_by_hand(1, "admin", "").await;
    lab.testbed
        .palette()
        .set_gateway_state(GatewayState::Stopped);
    driver
        .clone()
        .timeout(HOUR / 3)
        .delete("edge-lab")
        .await
        .unwrap_err();
    assert!(
        driver
            .machine_holders()
            .await
            .unwrap()
            .machines
            .iter()
            .all(|it| !it.orphan)
    );
    driver.force_delete("edge-lab", "stuck").await.unwrap();
    for id in &nodes {
        // Only the simulator writes these annotations.
        let cleared = ["palette-cluster", "palette-node", "palette-pool"]
            .map(|key| (key.to_owned(), String::new()));
        lab.maas
            .machine(id)
            .set_workload_annotations(&cleared.into())
            .await
            .unwrap();
    }
    assert_eq!(
        held_by(
            &driver.machine_holders().await.unwrap(),
            HolderKind::DeletedCluster
        ),
        nodes
    );
    assert_eq!(
        held_by(
            &lab.admin.machine_holders().await.unwrap(),
            HolderKind::Unknown
        ),
        nodes
    );

    let region = lab.testbed.region();
    region.release(&worker, false).unwrap();
    lab.testbed.clock().advance(HOUR).await;
    region.allocate(&worker, "admin", "script").unwrap();
    region.deploy(&worker, "").unwrap();
    nodes.remove(&worker);
    assert_eq!(
        held_by(
            &driver.machine_holders().await.unwrap(),
            HolderKind::DeletedCluster
        ),
        nodes
    );
}

async fn first_worker(driver: &Driver, cluster: &str) -> lifecycle_driver::ObservedNode {
    let status = driver.status(cluster).await.unwrap();
    status.pool("workers").next().unwrap().clone()
}

async fn rename(lab: &PoolsFixture, system_id: &str, hostname: &str) {
    let update = MachineUpdate::new().hostname(hostname);
    lab.maas.machine(system_id).update(&update).await.unwrap();
}

#[tokio::test]
async fn renamed_worker_of_a_running_cluster_is_never_an_orphan() {
    let lab = PoolsFixture::start().await;
    let driver = palette_driver(&lab.testbed);
    for name in ["gone", "live"] {
        let mut document = example_cluster().0;
        document.name = name.to_owned();
        (document.control_plane.size, document.workers[0].size) = (1, 1);
        driver.apply(&document, &ApplyOptions::new()).await.unwrap();
    }
    let (left, running) = (
        first_worker(&driver, "gone").await,
        first_worker(&driver, "live").await,
    );
    let (left_id, running_id) = (left.system_id.unwrap(), running.system_id.unwrap());
    lab.testbed
        .palette()
        .set_gateway_state(GatewayState::Stopped);
    driver
        .clone()
        .timeout(HOUR / 3)
        .delete("gone")
        .await
        .unwrap_err();
    driver.force_delete("gone", "stuck").await.unwrap();
    lab.testbed
        .palette()
        .set_gateway_state(GatewayState::Running);
    let holders_of_workers = async || {
        let machines = driver.machine_holders().await.unwrap().machines;
        [&running_id, &left_id].map(|id| {
            let machine = machines.iter().find(|it| it.system_id == *id).unwrap();
            assert_eq!(
                machine.release_command.is_some(),
                machine.holder == HolderKind::DeletedCluster
            );
            machine.holder
        })
    };
    let identified = [HolderKind::PaletteCluster, HolderKind::DeletedCluster];

    rename(&lab, &running_id, "moved").await;
    assert_eq!(holders_of_workers().await, identified);
    rename(&lab, &left_id, &running.name).await;
    assert_eq!(holders_of_workers().await, identified);

    // Without the provider's swap size, the address alone does not identify the node.
    let update = MachineUpdate::new().swap_size(1 << 30);
    lab.maas.machine(&running_id).update(&update).await.unwrap();
    assert_eq!(holders_of_workers().await, [HolderKind::Unknown; 2]);
    let options = AdoptOptions::new()
        .machines(["moved"])
        .ignore_agent_name(true);
    let adopter = lab.admin.clone().with_palette(driver.clone());
    let preview = adopter
        .preview_adopt(&lab_document(1, "jammy", ""), &options)
        .await
        .unwrap();
    assert!(preview.to_string().contains("could be node"), "{preview}");
}

#[tokio::test]
async fn cluster_operations_follow_a_renamed_machine() {
    let (lab, driver, nodes) = start_cluster().await;
    let worker = first_worker(&driver, "edge-lab").await;
    let id = worker.system_id.clone().unwrap();
    let other = lab.system_id(&lab.deploy_by_hand(1, "admin", "").await[0]);
    rename(&lab, &id, "moved").await;
    rename(&lab, &other, &worker.name).await;
    assert_eq!(
        first_worker(&driver, "edge-lab").await.system_id,
        Some(id.clone())
    );

    let moved = lifecycle_core::MachineSet::Machine("moved".to_owned());
    lab.admin.begin_maintenance(&moved).await.unwrap();
    let error = driver.delete("edge-lab").await.unwrap_err();
    assert_eq!(error.code(), "E_IN_MAINTENANCE", "{error}");
    lab.admin.end_maintenance(&moved).await.unwrap();

    let deleted = driver.delete("edge-lab").await.unwrap();
    assert_eq!(
        BTreeSet::from_iter(deleted.machines.into_iter().map(|it| it.system_id)),
        nodes
    );
    assert_eq!(deleted.leftovers, []);
}

#[tokio::test]
async fn cluster_api_cluster_holds_its_machines() {
    let (management, _, hostname) = start_one_worker_cluster_with_paused_clock().await;
    let holders = management.driver.machine_holders().await.unwrap();
    let worker = holders
        .machines
        .iter()
        .find(|it| it.hostname == hostname)
        .unwrap();
    assert_eq!(
        (worker.holder, worker.holder_name.as_deref()),
        (HolderKind::ClusterApiCluster, Some("edge"))
    );
    let nodes = management.driver.nodes("edge").await.unwrap();
    assert!(
        nodes
            .iter()
            .any(|it| it.system_id.as_ref() == Some(&worker.system_id))
    );
}
