//! Maintenance mode holds a Machine, and its end removes only that hold.

use std::time::Duration;

use lifecycle_core::MachineSet;
use lifecycle_driver::pools::PoolDriver;
use maas_client::MachineUpdate;
use sdk_transport::warning::heard;
use serde_json::{Value, json};

use crate::support::fake_management_cluster::{
    FakeManagementCluster, start_one_worker_cluster_with_paused_clock,
};
use crate::support::profiles_fixture::assert_contains;
use crate::support::sample_documents::edge_cluster;

const HOLDS: [(&str, &str); 2] = [
    ("MaasMachine", "cluster.x-k8s.io/paused"),
    ("Machine", "cluster.x-k8s.io/skip-remediation"),
];

#[tokio::test]
async fn hold_of_maintenance_mode_is_independent_of_other_holds() {
    let (management, _kubernetes, hostname) = start_one_worker_cluster_with_paused_clock().await;
    let system_id = management
        .testbed
        .region()
        .machine_named(&hostname)
        .unwrap()
        .system_id;
    management
        .maas()
        .machine(&system_id)
        .update(&MachineUpdate::new().extra("swap_size", "0"))
        .await
        .unwrap();
    let machine = MachineSet::Machine(hostname);

    let key = |kind: &str| (kind.to_owned(), "edge-workers-2".to_owned());
    let holds = || {
        HOLDS.map(|(kind, name)| {
            management.objects.lock().unwrap().all[&key(kind)]["metadata"]["annotations"][name]
                .clone()
        })
    };
    for (other, during) in [
        (Value::Null, "palette-maas/maintenance"),
        (
            json!("palette-maas 1 host/2.3"),
            "palette-maas/maintenance palette-maas 1 host/2.3",
        ),
        (json!("true"), "true"),
    ] {
        for (kind, name) in HOLDS {
            management.objects.lock().unwrap().put(
                key(kind),
                &json!({"metadata": {"annotations": {name: other}}}),
                false,
            );
        }

        management.driver.begin_maintenance(&machine).await.unwrap();
        assert_eq!(holds(), [during, during]);
        management.driver.end_maintenance(&machine).await.unwrap();
        assert_eq!(holds(), [other.clone(), other]);
    }

    let (sender, warnings) = std::sync::mpsc::channel();
    let listener = move |warning: &str| sender.send(warning.to_owned()).unwrap();
    let without_access = PoolDriver::new(management.maas());
    heard(listener, without_access.begin_maintenance(&machine))
        .await
        .unwrap();
    assert_contains(
        warnings.try_recv().unwrap(),
        &["can still power", "redeploy"],
    );
}

fn count_holds(management: &FakeManagementCluster) -> usize {
    let objects = management.objects.lock().unwrap();
    let is_held = |object: &&Value| {
        HOLDS
            .iter()
            .any(|(_, name)| object["metadata"]["annotations"][name].is_string())
    };
    objects.all.values().filter(is_held).count()
}

/// The machine has the default swap size, like a VM that the provider has composed.
#[tokio::test]
async fn hold_stays_until_the_machine_is_deployed_again() {
    let (management, _kubernetes, hostname) = start_one_worker_cluster_with_paused_clock().await;
    let (maas, clock) = (management.maas(), management.testbed.clock());
    let machine = maas.machine(&hostname);
    let selected = MachineSet::Machine(hostname.clone());
    management
        .driver
        .begin_maintenance(&selected)
        .await
        .unwrap();
    assert_eq!(count_holds(&management), 2);

    machine.rescue_mode().await.unwrap();
    clock.advance(Duration::from_secs(900)).await;
    let error = management
        .driver
        .end_maintenance(&selected)
        .await
        .unwrap_err();
    assert_contains(&error, &["Rescue mode", "would replace it"]);
    assert_eq!(count_holds(&management), 2);

    machine.exit_rescue_mode().await.unwrap();
    clock.advance(Duration::from_secs(900)).await;
    assert_eq!(
        management.driver.end_maintenance(&selected).await.unwrap(),
        [hostname]
    );
    assert_eq!(count_holds(&management), 0);
}

#[tokio::test]
async fn hold_warns_if_the_health_check_rounds_down_to_no_node() {
    for (size, limit, expected) in [(3, "40%", 1), (4, "40%", 0), (3, "1", 0)] {
        let mut document = edge_cluster();
        document.workers[0].size = size;
        document.workers[0].max_unhealthy = limit.parse().unwrap();
        let management = FakeManagementCluster::start_in_region(&document, 60).await;
        let status = management.driver.status("edge").await.unwrap();
        let node = status.pool("workers").next().unwrap();
        let system_id = node.system_id.clone().unwrap();
        management
            .testbed
            .region()
            .allocate(&system_id, "admin", "")
            .unwrap();
        let selected = MachineSet::Machine(system_id);

        let (sender, warnings) = std::sync::mpsc::channel();
        let listener = move |warning: &str| sender.send(warning.to_owned()).unwrap();
        heard(listener, management.driver.begin_maintenance(&selected))
            .await
            .unwrap();
        let found = warnings
            .try_iter()
            .filter(|it| it.contains("rounds down to 0"));
        assert_eq!(found.count(), expected, "{size}, {limit}");
    }
}
