//! The annotations with which maintenance mode holds a node of Cluster API.

use std::collections::BTreeMap;

use lifecycle_core::MachineSet;
use maas_client::MachineUpdate;
use serde_json::{Value, json};

use super::fixture::read_field;
use crate::support::fake_management_cluster::start_one_worker_cluster_with_paused_clock;

#[tokio::test]
async fn end_of_maintenance_lifts_the_stored_hold() {
    let (management, _kubernetes, hostname) = start_one_worker_cluster_with_paused_clock().await;
    let as_node = MachineUpdate::new().extra("swap_size", "0");
    management
        .maas()
        .machine(&hostname)
        .update(&as_node)
        .await
        .unwrap();
    let machine = MachineSet::Machine(hostname);
    management.driver.begin_maintenance(&machine).await.unwrap();

    let stored: BTreeMap<String, BTreeMap<String, String>> =
        read_field("a4b558b9/cluster-api-hold", "/annotations");
    let key = |kind: &str| (kind.to_owned(), "edge-workers-2".to_owned());
    for (kind, annotations) in &stored {
        let patch = json!({"metadata": {"annotations": annotations}});
        management
            .objects
            .lock()
            .unwrap()
            .put(key(kind), &patch, false);
    }

    management.driver.end_maintenance(&machine).await.unwrap();
    let objects = management.objects.lock().unwrap();
    for (kind, annotations) in &stored {
        let (name, _) = annotations.first_key_value().unwrap();
        assert_eq!(
            objects.all[&key(kind)]["metadata"]["annotations"][name],
            Value::Null
        );
    }
}
