//! Maintenance mode holds a Machine, and its end removes only that hold.

use lifecycle_core::MachineSet;
use lifecycle_driver::pools::PoolDriver;
use maas_client::MachineUpdate;
use sdk_transport::warning::heard;
use serde_json::{Value, json};

use crate::support::fake_management_cluster::start_one_worker_cluster_with_paused_clock;
use crate::support::profiles_fixture::assert_contains;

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
