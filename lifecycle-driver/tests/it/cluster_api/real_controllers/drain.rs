//! Comparison of the drain in `service` with the drain that Cluster API's real controllers perform before a release.

use std::collections::BTreeSet;
use std::time::Duration;

use lifecycle_core::OnDrainDeadline;
use lifecycle_driver::ApplyOptions;
use lifecycle_driver::pools::ServiceOptions;
use serde_json::{Value, json};

use crate::support::event_collection::{format_events, run_with_events};
use crate::support::real_management_cluster::RealManagementCluster;
use crate::support::request_history::shut_down_hook;
use crate::support::sample_documents::small_cluster_api_cluster;

/// Cluster API checks a drain only every 20 seconds.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(120);
const PODS: &str = "/api/v1/namespaces/shop/pods";
const BUDGETS: &str = "/apis/policy/v1/namespaces/shop/poddisruptionbudgets";
const ATTACHMENTS: &str = "/apis/storage.k8s.io/v1/volumeattachments";

/// One worker of the cluster `drained` in the namespace `lab`.
struct Worker<'m> {
    management: &'m RealManagementCluster,
    hostname: String,
}

/// `MachineDrainRule` specs, by name.
fn drain_rules() -> Vec<(&'static str, Value)> {
    let of = |app: &str| json!([{"selector": {"matchLabels": {"app": app}}}]);
    let mut of_shop = of("batch");
    of_shop[0]["namespaceSelector"] = json!({"matchLabels": {"team": "web"}});
    let of_control_plane = json!({"matchExpressions": [{"key": "cluster.x-k8s.io/control-plane", "operator": "Exists"}]});
    vec![
        (
            "a-agents",
            json!({"drain": {"behavior": "Skip"}, "pods": of("agent")}),
        ),
        (
            "b-batch",
            json!({"drain": {"behavior": "WaitCompleted"}, "pods": of_shop}),
        ),
        (
            "c-databases",
            json!({"drain": {"behavior": "Drain", "order": 5}, "pods": of("db")}),
        ),
        (
            "d-databases",
            json!({"drain": {"behavior": "Skip"}, "pods": of("db")}),
        ),
        (
            "e-others",
            json!({"drain": {"behavior": "Skip"}, "machines": [{"selector": of_control_plane}]}),
        ),
    ]
}

impl Worker<'_> {
    async fn call(&self, method: &str, path: &str, body: Option<Value>) -> Value {
        let cluster = Some("lab-drained");
        self.management
            .call_cluster(cluster, method, path, body)
            .await
    }

    /// Creates a running pod on the worker, with an optional drain label and volume claim.
    async fn create_pod(&self, app: &str, label: Option<&str>, claim: Option<&str>) {
        let mut labels = json!({"app": app});
        if let Some(label) = label {
            labels["cluster.x-k8s.io/drain"] = label.into();
        }
        let volumes = claim
            .map(|claim| json!({"name": "data", "persistentVolumeClaim": {"claimName": claim}}));
        let pod = json!({
            "metadata": {"name": app, "labels": labels}, "status": {"phase": "Running"},
            "spec": {"nodeName": self.hostname, "containers": [{"name": app}], "volumes": Vec::from_iter(volumes)},
        });
        self.call("POST", PODS, Some(pod)).await;
    }

    /// Creates pods of every kind, two disruption budgets for one pod, and two volumes. One volume belongs to a pod
    /// that is not evicted.
    async fn create_workloads(&self) {
        self.create_pod("agent", None, None).await;
        self.create_pod("daemon", Some("skip"), Some("of-daemon"))
            .await;
        self.create_pod("api", None, None).await;
        self.create_pod("web", None, None).await;
        self.create_pod("batch", None, None).await;
        self.create_pod("report", Some("wait-completed"), None)
            .await;
        self.create_pod("db", None, Some("of-db")).await;
        for name in ["one", "two"] {
            let selector = json!({"matchLabels": {"app": "web"}});
            let budget = json!({"metadata": {"name": name}, "spec": {"selector": selector}, "status": {"disruptionsAllowed": 1}});
            self.call("POST", BUDGETS, Some(budget)).await;
        }
        let mut attached = Vec::new();
        for claim in ["of-daemon", "of-db"] {
            let source = json!({"persistentVolumeName": claim});
            let attachment = json!({
                "metadata": {"name": claim}, "status": {"attached": true},
                "spec": {"attacher": "disks", "nodeName": self.hostname, "source": source},
            });
            self.call("POST", ATTACHMENTS, Some(attachment)).await;
            attached.push(
                json!({"name": format!("kubernetes.io/csi/disks^{claim}"), "devicePath": ""}),
            );
        }
        self.set_attached_volumes(json!(attached)).await;
    }

    async fn set_attached_volumes(&self, volumes: Value) {
        let path = format!("/api/v1/nodes/{}", self.hostname);
        let change = json!({"status": {"volumesAttached": volumes}});
        self.call("PATCH", &path, Some(change)).await;
    }

    /// Waits until only the `expected` pods remain, and fails if any of them is evicted.
    async fn wait_for_remaining_pods(&self, expected: &[&str]) {
        let began = std::time::Instant::now();
        loop {
            let pods = self.call("GET", PODS, None).await;
            let pods = pods["items"].as_array().unwrap().iter();
            let names = pods.map(|pod| pod["metadata"]["name"].as_str().unwrap().to_owned());
            let names: BTreeSet<String> = names.collect();
            let is_kept = expected.iter().all(|name| names.contains(*name));
            assert!(is_kept, "{expected:?} should be there: {names:?}");
            if names.len() == expected.len() {
                return;
            }
            assert!(
                began.elapsed() < DRAIN_TIMEOUT,
                "{names:?}, and not {expected:?}"
            );
            tokio::time::sleep(Duration::from_millis(300)).await;
        }
    }

    /// Removes the obstacles to eviction one by one. Afterwards only a volume blocks the drain.
    async fn unblock_evictions(&self) {
        self.wait_for_remaining_pods(&["agent", "batch", "daemon", "db", "report", "web"])
            .await;
        for pod in ["batch", "report"] {
            self.call("DELETE", &format!("{PODS}/{pod}"), None).await;
        }
        // The database has a later drain order, so it waits for `web`.
        tokio::time::sleep(Duration::from_secs(4)).await;
        self.wait_for_remaining_pods(&["agent", "daemon", "db", "web"])
            .await;
        self.call("DELETE", &format!("{BUDGETS}/two"), None).await;
        self.wait_for_remaining_pods(&["agent", "daemon"]).await;
    }

    async fn detach_database_volume(&self) {
        self.set_attached_volumes(
            json!([{"name": "kubernetes.io/csi/disks^of-daemon", "devicePath": ""}]),
        )
        .await;
        self.call("DELETE", &format!("{ATTACHMENTS}/of-db"), None)
            .await;
    }

    async fn boot_id(&self) -> Value {
        let node = self
            .call("GET", &format!("/api/v1/nodes/{}", self.hostname), None)
            .await;
        node["status"]["nodeInfo"]["bootID"].clone()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn rolling_restart_drains_pods_in_the_same_order_as_the_real_controllers() {
    let management = RealManagementCluster::start().await;
    let driver = management.driver("lab");
    let mut wanted = small_cluster_api_cluster("drained", 1);
    // One hour of driver time takes six seconds. Every Cluster API drain deadline forces pod deletion.
    let pool = &mut wanted.workers[0];
    (pool.drain_deadline_s, pool.on_drain_deadline) = (10_000_000, OnDrainDeadline::Force);
    let applied = driver.apply(&wanted, &ApplyOptions::new()).await.unwrap();
    let api = "/apis/cluster.x-k8s.io/v1beta2/namespaces/lab";
    for (name, spec) in drain_rules() {
        let rule = json!({"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "MachineDrainRule", "metadata": {"name": name}, "spec": spec});
        management
            .call("POST", &format!("{api}/machinedrainrules"), Some(rule))
            .await;
    }
    let mut nodes = applied.look.nodes.iter();
    let node = nodes.find(|node| node.pool != "control-plane").unwrap();
    let worker = Worker {
        management: &management,
        hostname: node.name.clone(),
    };
    let namespace = json!({"metadata": {"name": "shop", "labels": {"team": "web"}}});
    worker
        .call("POST", "/api/v1/namespaces", Some(namespace))
        .await;
    for claim in ["of-daemon", "of-db"] {
        let of = json!({"kind": "PersistentVolumeClaim", "namespace": "shop", "name": claim});
        let csi = json!({"driver": "disks", "volumeHandle": claim});
        let volume = json!({"metadata": {"name": claim}, "spec": {"claimRef": of, "csi": csi}});
        worker
            .call("POST", "/api/v1/persistentvolumes", Some(volume))
            .await;
    }

    worker.create_workloads().await;
    let before = worker.boot_id().await;
    let workers = driver.workers("drained");
    let workers = workers.shut_down(shut_down_hook(&management.testbed));
    let service = run_with_events(workers.service(&ServiceOptions::new()));
    let helping = async {
        worker.unblock_evictions().await;
        // Wait for enough polls that a premature restart would have happened.
        tokio::time::sleep(Duration::from_secs(4)).await;
        assert_eq!(worker.boot_id().await, before, "it keeps its power");
        worker.detach_database_volume().await;
    };
    let ((serviced, events), ()) = tokio::join!(service, helping);
    let events = format_events(&events);
    println!("{events}");
    assert_eq!(
        serviced.unwrap().machines,
        std::slice::from_ref(&worker.hostname),
        "{events}"
    );
    assert_ne!(worker.boot_id().await, before, "{events}");
    for expected in [
        "more than one PodDisruptionBudget",
        "the MachineDrainRule b-batch",
        "1 volume is still attached",
    ] {
        assert!(events.contains(expected), "{expected}: {events}");
    }

    // Repeat the scenario, this time with Cluster API draining and releasing the machine.
    for path in [PODS, BUDGETS, ATTACHMENTS] {
        worker.call("DELETE", path, None).await;
    }
    worker.create_workloads().await;
    let machines = management
        .call("GET", &format!("{api}/machines"), None)
        .await;
    let mut machines = machines["items"].as_array().unwrap().iter();
    let machine = machines.find(|it| it["status"]["nodeRef"]["name"] == *worker.hostname);
    let name = machine.unwrap()["metadata"]["name"].as_str().unwrap();
    let path = format!("{api}/machines/{name}");
    management.call("DELETE", &path, None).await;
    worker.unblock_evictions().await;
    loop {
        let machine = management.call("GET", &path, None).await;
        if machine.to_string().contains("WaitingForVolumeDetach") {
            break;
        }
        tokio::time::sleep(Duration::from_millis(300)).await;
    }
    worker.detach_database_volume().await;
    let deleted = driver.delete("drained").await.unwrap();
    assert!(deleted.leftovers.is_empty(), "{deleted}");
}
