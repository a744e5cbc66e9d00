//! What the real controllers make of an add-on, and of a machine in maintenance mode.

use std::time::Duration;

use lifecycle_core::MachineSet;
use lifecycle_driver::ApplyOptions;
use serde_json::json;

use crate::cluster_api::addons::addon;
use crate::support::profiles_fixture::assert_contains;
use crate::support::real_management_cluster::RealManagementCluster;
use crate::support::running_clock::maas_client;
use crate::support::sample_documents::small_cluster_api_cluster;

const API: &str = "/apis/cluster.x-k8s.io/v1beta2/namespaces/lab";

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn rejected_addon_fails_the_apply_with_the_real_controllers() {
    let management = RealManagementCluster::start().await;
    let driver = management.driver("lab");
    let mut document = small_cluster_api_cluster("edge", 1);
    document.addons = vec![addon("ConfigMap", "old"), addon("Secret", "key")];
    driver.apply(&document, &ApplyOptions::new()).await.unwrap();

    document.addons[0] = addon("NoSuchKind", "new");
    let error = driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap_err();
    assert_contains(&error, &["rejected an add-on", "NoSuchKind"]);

    document.addons[0] = addon("ConfigMap", "new");
    let applied = driver.apply(&document, &ApplyOptions::new()).await.unwrap();
    assert!(!applied.to_string().contains("cannot confirm"), "{applied}");
    let installed = management
        .call_cluster(
            Some("lab-edge"),
            "GET",
            "/api/v1/namespaces/kube-system/configmaps/new",
            None,
        )
        .await;
    assert_eq!(installed["metadata"]["name"], "new");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn machine_in_maintenance_stays_off_and_in_its_cluster_with_the_real_controllers() {
    let management = RealManagementCluster::start().await;
    let applied = management
        .driver("lab")
        .apply(&small_cluster_api_cluster("edge", 1), &ApplyOptions::new())
        .await
        .unwrap();
    let node = applied.look.pool("workers").next().unwrap();
    let maas = maas_client(&management.testbed, management.testbed.maas_api_key());
    let machine = maas.machine(node.system_id.as_ref().unwrap());

    // The hold is found in any namespace.
    let driver = management.driver("default");
    let selected = MachineSet::Machine(node.name.clone());
    driver.begin_maintenance(&selected).await.unwrap();
    machine.power_off(&Default::default()).await.unwrap();

    // This health check finds a node unhealthy whatever its state.
    let conditions = ["True", "False", "Unknown"]
        .map(|status| json!({"type": "Ready", "status": status, "timeoutSeconds": 1}));
    let impatient = json!({"spec": {"checks": {"unhealthyNodeConditions": conditions}}});
    management
        .call(
            "PATCH",
            &format!("{API}/machinehealthchecks/edge-workers"),
            Some(impatient),
        )
        .await;
    let is_kept = async || {
        let machines = management
            .call("GET", &format!("{API}/machines"), None)
            .await;
        machines["items"].as_array().unwrap().iter().any(|item| {
            item["metadata"]["uid"] == *node.uid && item["metadata"]["deletionTimestamp"].is_null()
        })
    };

    tokio::time::sleep(Duration::from_secs(25)).await;
    assert_eq!(
        machine.get().await.unwrap().power_state,
        maas_client::PowerState::Off
    );
    assert!(is_kept().await);

    driver.end_maintenance(&selected).await.unwrap();
    let remediation = async {
        while is_kept().await {
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(90), remediation)
        .await
        .unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn holding_one_of_three_nodes_stops_remediation_by_the_real_controllers() {
    let management = RealManagementCluster::start().await;
    let driver = management.driver("lab");
    let document = small_cluster_api_cluster("edge", 3);
    let applied = driver.apply(&document, &ApplyOptions::new()).await.unwrap();
    let wait_for_counts = async |expected: [u64; 2]| {
        for _ in 0..60 {
            let path = format!("{API}/machinehealthchecks/edge-workers");
            let status = management.call("GET", &path, None).await["status"].take();
            let counts = ["expectedMachines", "remediationsAllowed"]
                .map(|it| status[it].as_u64().unwrap_or_default());
            if counts == expected {
                return;
            }
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
        panic!("the health check never reported {expected:?}");
    };
    wait_for_counts([3, 1]).await;

    let node = applied.look.pool("workers").next().unwrap();
    let selected = MachineSet::Machine(node.name.clone());
    let (sender, warnings) = std::sync::mpsc::channel();
    let listener = move |warning: &str| sender.send(warning.to_owned()).unwrap();
    sdk_transport::warning::heard(listener, driver.begin_maintenance(&selected))
        .await
        .unwrap();
    assert!(
        warnings
            .try_iter()
            .any(|it| it.contains("rounds down to 0"))
    );
    wait_for_counts([2, 0]).await;
}
