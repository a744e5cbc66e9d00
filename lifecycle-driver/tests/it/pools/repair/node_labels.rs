//! Repairs of Kubernetes workers: requests by node label, and cordons.

use lifecycle_core::spec::{KubernetesWorkers, Repair};
use lifecycle_driver::pools::{PoolsDocument, RepairOptions};
use serde_json::Value;
use tempfile::TempDir;

use super::fixture::{MINUTE, RepairFixture, pool_with_repair_policy, restart_then_power_cycle};
use crate::support::fake_kubernetes::FakeKubernetes;
use crate::support::pools_fixture::HOUR;

const RESTART: &str = "nke.nvidia.com/reboot";
const REPLACE: &str = "nke.nvidia.com/terminate";

struct WorkerCluster {
    kubernetes: FakeKubernetes,
    _folder: TempDir,
}

async fn start_workers(repair: Repair) -> (RepairFixture, WorkerCluster, PoolsDocument) {
    let lab = RepairFixture::start().await;
    let kubernetes = FakeKubernetes::start().await;
    kubernetes.sync_with_deployments(&lab.testbed);
    kubernetes.sync_with_power_state(&lab.testbed);
    let folder = tempfile::tempdir().unwrap();
    kubernetes.write_kubeconfig(&folder.path().join("workers.kubeconfig"));
    let mut file = pool_with_repair_policy(4, repair, None);
    file.document.kubernetes = Some(KubernetesWorkers::new("workers.kubeconfig"));
    file.document.pools[0].drain_deadline_s = 3600;
    let path = folder.path().join("pools.yaml");
    let file = PoolsDocument::new(file.document, file.positions, path.to_str().unwrap());
    lab.driver.apply(&file).await.unwrap();
    (
        lab,
        WorkerCluster {
            kubernetes,
            _folder: folder,
        },
        file,
    )
}

impl WorkerCluster {
    fn edit_node(&self, hostname: &str, edit: impl FnOnce(&mut Value)) {
        edit(self.kubernetes.state().nodes.get_mut(hostname).unwrap());
    }

    fn set_request_label(&self, hostname: &str, key: &str) {
        self.edit_node(hostname, |node| {
            node["metadata"]["labels"][key] = "requested-by-nvsentinel".into();
        });
    }

    fn remove_labels(&self, hostname: &str) {
        self.edit_node(hostname, |node| {
            node["metadata"]["labels"] = serde_json::json!({});
        });
    }

    fn set_cordoned(&self, hostname: &str, is_cordoned: bool) {
        self.edit_node(hostname, |node| {
            node["spec"]["unschedulable"] = is_cordoned.into();
        });
    }

    fn is_cordoned(&self, hostname: &str) -> bool {
        self.kubernetes.state().nodes[hostname]["spec"]["unschedulable"] == true
    }

    /// Runs one pod on each node, with a disruption budget that allows no eviction.
    fn add_protected_pods(&self) {
        let mut state = self.kubernetes.state();
        (0..4).for_each(|_| state.add_web_pod());
        state.min_available = 4;
    }

    /// The value of the label `key` and the boot ID of a node.
    fn label_and_boot_id(&self, hostname: &str, key: &str) -> (Value, Value) {
        let state = self.kubernetes.state();
        let node = state.nodes.get(hostname).cloned().unwrap_or_default();
        let boot_id = node["status"]["nodeInfo"]["bootID"].clone();
        (node["metadata"]["labels"][key].clone(), boot_id)
    }
}

#[tokio::test]
async fn reboot_node_label_drains_and_restarts_the_node() {
    let (lab, cluster, file) = start_workers(Repair::new().power_cycle_after_s(1_000_000)).await;
    let name = &lab.hostnames()[1];
    let (_, before) = cluster.label_and_boot_id(name, RESTART);
    // While no pod can be evicted, the label stays and an event on the node gives the reason.
    for _ in 0..4 {
        cluster.kubernetes.state().add_web_pod();
    }
    cluster.kubernetes.state().min_available = 4;
    cluster.set_request_label(name, RESTART);
    let find_event = || {
        cluster
            .kubernetes
            .state()
            .events
            .iter()
            .find(|it| it["reason"] == "NotRestarted")
            .cloned()
    };
    let log = lab.watch_until(&file, || find_event().is_some()).await;
    let event = find_event().unwrap();
    assert_eq!(event["involvedObject"]["name"], **name, "{log}");
    let message = event["message"].as_str().unwrap();
    assert!(
        message.contains("disruption budget shop/web blocks"),
        "{message}"
    );
    let (label, boot_id) = cluster.label_and_boot_id(name, RESTART);
    assert!(label.is_string() && boot_id == before, "{log}");

    cluster.kubernetes.state().min_available = 1;
    let log = lab
        .watch_until(&file, || {
            cluster.label_and_boot_id(name, RESTART).0.is_null()
        })
        .await;
    let (_, after) = cluster.label_and_boot_id(name, RESTART);
    assert_ne!(after, before, "{log}");
    assert!(!log.contains("forcing power off"), "{log}");
    let state = cluster.kubernetes.state();
    assert!(state.nodes[name]["spec"]["unschedulable"].is_null() && state.lost.is_empty());
}

#[tokio::test]
async fn terminate_node_label_replaces_the_machine() {
    let (lab, cluster, file) = start_workers(Repair::new()).await;
    let name = &lab.hostnames()[1];
    for _ in 0..4 {
        cluster.kubernetes.state().add_web_pod();
    }
    cluster.kubernetes.state().min_available = 3;
    cluster.set_request_label(name, REPLACE);
    let region = lab.testbed.region();
    let is_replaced = || {
        let machines = region.machines();
        let members = machines
            .iter()
            .filter(|it| it.agent_name == "palette-maas.lab");
        let ready = members.filter(|it| it.status == "Deployed").count();
        ready == 4 && region.machine_named(name).unwrap().status == "Broken"
    };
    lab.watch_until(&file, is_replaced).await;
    let state = cluster.kubernetes.state();
    assert!(!state.nodes.contains_key(name) && state.lost.is_empty());
}

#[tokio::test]
async fn worker_is_not_restarted_without_a_kubeconfig_to_drain_it() {
    let (lab, _cluster, file) = start_workers(Repair::new()).await;
    let name = &lab.hostnames()[1];
    lab.testbed.history().clear();
    let servers = lab.driver.servers_around(name).await.unwrap();
    let named = RepairOptions::new()
        .machines([&**name])
        .allow_power_cut(true);
    let error = servers.repair(&named).await.unwrap_err();
    assert!(
        error.code() == "E_NO_DRAIN" && error.to_string().contains(&**name),
        "{error}"
    );
    assert_eq!(lab.machine_operations(), Vec::<String>::new());
    // Follow the hint.
    let repaired = lab.driver.repair(&file, &named).await.unwrap();
    assert_eq!(repaired.machines, [&**name]);
}

#[tokio::test]
async fn preview_lists_the_repair_steps_requested_by_node_labels() {
    let (lab, cluster, file) = start_workers(restart_then_power_cycle()).await;
    let name = &lab.hostnames()[1];
    for (key, step) in [(RESTART, "restart"), (REPLACE, "replace")] {
        cluster.set_request_label(name, key);
        assert_eq!(lab.next_step(&file, name).await.as_deref(), Some(step));
    }
}

/// NVSentinel cordons a node before it labels it.
#[tokio::test]
async fn cordoned_node_is_replaced_if_its_label_requests_it() {
    let (lab, cluster, file) = start_workers(Repair::new()).await;
    let name = &lab.hostnames()[1];
    cluster.set_cordoned(name, true);
    cluster.set_request_label(name, REPLACE);
    let (repaired, log) = lab.repair(&file).await;
    assert_eq!(repaired.replaced, [&**name], "{log}");
    assert_eq!(lab.machine(name).status, "Broken", "{log}");
    assert!(
        !cluster.kubernetes.state().nodes.contains_key(name),
        "{log}"
    );
}

#[tokio::test]
async fn machine_that_a_user_cordoned_and_shut_down_stays_off_until_it_is_uncordoned() {
    let (lab, cluster, file) = start_workers(restart_then_power_cycle()).await;
    let name = &lab.hostnames()[1];
    cluster.set_cordoned(name, true);
    lab.power_off(name);
    lab.testbed.history().clear();
    let log = lab
        .run_for(lab.driver.reconcile(file.clone()), 2 * HOUR)
        .await;
    assert_eq!(lab.repair(&file).await.0.silent, [&**name]);
    assert_eq!(lab.machine_operations(), Vec::<String>::new(), "{log}");
    cluster.set_cordoned(name, false);
    assert_eq!(lab.repair(&file).await.0.machines, [&**name]);
}

#[tokio::test]
async fn removing_the_node_label_cancels_the_repair_and_uncordons_the_node() {
    let (lab, cluster, file) = start_workers(restart_then_power_cycle()).await;
    let name = &lab.hostnames()[1];
    cluster.add_protected_pods();
    for key in [RESTART, REPLACE] {
        cluster.kubernetes.state().min_available = 4;
        cluster.set_request_label(name, key);
        lab.testbed.history().clear();
        let mut watch = lab.driver.reconcile(file.clone());
        let mut log = lab.run_for::<()>(&mut watch, 10 * MINUTE).await;
        assert!(cluster.is_cordoned(name), "{log}");
        cluster.remove_labels(name);
        log += &lab.run_for::<()>(&mut watch, 20 * MINUTE).await;
        assert!(
            !cluster.is_cordoned(name) && log.contains("withdrawn"),
            "{log}"
        );
        assert_eq!(lab.machine_operations(), Vec::<String>::new(), "{log}");
    }
}

#[tokio::test]
async fn impossible_restart_is_reported_once_and_evicts_no_pod() {
    let (lab, cluster, file) = start_workers(Repair::new().restart_after_s(600)).await;
    let name = &lab.hostname_without_ipmi().await;
    (0..4).for_each(|_| cluster.kubernetes.state().add_web_pod());
    cluster.set_request_label(name, RESTART);
    assert_eq!(lab.next_step(&file, name).await, None);
    lab.testbed.history().clear();
    let log = lab
        .run_for(lab.driver.reconcile(file.clone()), 2 * HOUR)
        .await;
    assert_eq!(log.matches("warning: cannot repair").count(), 1, "{log}");
    assert!(
        lab.repair(&file)
            .await
            .1
            .contains("cannot be shut down gracefully")
    );
    assert_eq!(cluster.kubernetes.state().evicted_pods.len(), 0);
    assert!(!cluster.is_cordoned(name) && lab.machine_operations().is_empty());
}

#[tokio::test]
async fn deletion_of_kubernetes_workers_fails_until_a_stuck_machine_is_released() {
    let (lab, cluster, file) = start_workers(Repair::new()).await;
    let name = &lab.hostnames()[1];
    lab.testbed.region().lose_power_controller(name, true);
    cluster.set_request_label(name, REPLACE);
    assert_eq!(lab.repair(&file).await.0.stuck, [&**name]);

    let error = lab.driver.destroy(&file).await.unwrap_err();
    assert!(
        error.code() == "E_STUCK" && error.message().contains(&**name),
        "{error}"
    );
    assert!(error.hint().unwrap().contains("BMC"), "{error}");
    lab.testbed.region().lose_power_controller(name, false);
    lab.driver.destroy(&file).await.unwrap();
    assert_eq!(lab.machine(name).status, "Broken");
}
