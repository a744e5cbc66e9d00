//! Fixture that runs Cluster API's real controllers. See `tests/management-cluster/README.md`.

use std::path::PathBuf;
use std::process::{Command, Output};
use std::time::Duration;

use lifecycle_driver::{ClusterApiDriver, Driver, ManagementCluster, WatchOptions};
use serde_json::{Value, json};
use testbed::Testbed;
use tokio::sync::{Mutex, MutexGuard};

use crate::support::running_clock::maas_client;

/// Simulated seconds per real second.
const SPEED: f64 = 600.0;

/// Only one management cluster can run at a time, because its processes and files are shared.
static ONE_AT_A_TIME: Mutex<()> = Mutex::const_new(());

/// A management cluster whose provider uses a simulated region.
pub(crate) struct RealManagementCluster {
    pub(crate) testbed: Testbed,
    pub(crate) kubeconfig: PathBuf,
    _lock: MutexGuard<'static, ()>,
}

fn run_script(arguments: &[&str]) -> Output {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/management-cluster");
    let mut command = Command::new(format!("{folder}/management-cluster"));
    command.args(arguments).output().unwrap()
}

fn stdout_text(output: &Output) -> String {
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{stderr}");
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}

impl RealManagementCluster {
    pub(crate) async fn start() -> Self {
        let lock = ONE_AT_A_TIME.lock().await;
        let testbed = Testbed::builder()
            .speed(SPEED)
            .machines(80)
            .start()
            .await
            .unwrap();
        let (url, key) = (testbed.maas_url(), testbed.maas_api_key().to_owned());
        let started = tokio::task::spawn_blocking(move || {
            // A failed test may have left processes running.
            stdout_text(&run_script(&["stop"]));
            stdout_text(&run_script(&[
                "start",
                "--maas-url",
                &url,
                "--maas-api-key",
                &key,
            ]))
        });
        let started = started.await.unwrap();
        let kubeconfig = started.strip_prefix("KUBECONFIG=").unwrap().into();
        Self {
            testbed,
            kubeconfig,
            _lock: lock,
        }
    }

    /// A driver for this namespace, which polls once per real second.
    pub(crate) fn driver(&self, namespace: &str) -> ClusterApiDriver {
        let management = ManagementCluster::new()
            .kubeconfig(&self.kubeconfig)
            .namespace(namespace);
        let key = self.testbed.maas_api_key().to_owned();
        let watch = WatchOptions::new()
            .interval(Duration::from_secs_f64(SPEED))
            .timeout(Duration::from_secs(60 * 24 * 3600));
        let driver = Driver::cluster_api(management, maas_client(&self.testbed, &key));
        driver.unwrap().watch(watch)
    }

    /// Sends a request to the management cluster's API server.
    pub(crate) async fn call(&self, method: &str, path: &str, body: Option<Value>) -> Value {
        self.call_cluster(None, method, path, body).await
    }

    /// Sends a request to the workload cluster `NAMESPACE-NAME`, or to the management cluster if `cluster` is `None`.
    pub(crate) async fn call_cluster(
        &self,
        cluster: Option<&str>,
        method: &str,
        path: &str,
        body: Option<Value>,
    ) -> Value {
        let mut arguments = vec!["call".to_owned(), method.to_owned(), path.to_owned()];
        arguments.extend(body.map(|body| body.to_string()));
        arguments.extend(cluster.map(|cluster| format!("--cluster={cluster}")));
        let response = tokio::task::spawn_blocking(move || {
            let arguments: Vec<&str> = arguments.iter().map(|it| &**it).collect();
            stdout_text(&run_script(&arguments))
        });
        serde_json::from_str(&response.await.unwrap()).unwrap()
    }

    /// Creates a namespace. After deletion, it keeps terminating until its finalizers are removed.
    pub(crate) async fn create_namespace(&self, name: &str, finalizers: Value) {
        let namespace = json!({"metadata": {"name": name, "finalizers": finalizers}});
        let path = "/api/v1/namespaces";
        self.call("POST", path, Some(namespace)).await;
    }

    /// Creates an object under another field manager.
    pub(crate) async fn create_as(&self, manager: &str, object: Value) {
        let text = |pointer| object.pointer(pointer).and_then(Value::as_str).unwrap();
        let api = text("/apiVersion");
        let plural = text("/kind").to_lowercase() + "s";
        let namespace = text("/metadata/namespace");
        let path = format!("/apis/{api}/namespaces/{namespace}/{plural}?fieldManager={manager}");
        self.call("POST", &path, Some(object)).await;
    }

    /// The names of all objects of a kind in a namespace.
    pub(crate) async fn list_names(&self, api: &str, namespace: &str, kind: &str) -> Vec<String> {
        let path = format!("/apis/{api}/namespaces/{namespace}/{kind}");
        let list = self.call("GET", &path, None).await;
        let items = list["items"].as_array().unwrap().iter();
        let names = items.map(|it| it["metadata"]["name"].as_str().unwrap().to_owned());
        names.collect()
    }

    /// Makes `part` of a node fail, which is `etcd` or `node`.
    pub(crate) async fn fail(&self, part: &str, cluster: &str, node: &str) {
        let arguments = ["fail", part, cluster, node].map(str::to_owned);
        let failed = tokio::task::spawn_blocking(move || {
            stdout_text(&run_script(&arguments.each_ref().map(String::as_str)))
        });
        failed.await.unwrap();
    }

    /// Stops a controller, and starts it again after `pause` seconds.
    pub(crate) async fn restart(&self, controller: &str, pause: &str) {
        let (controller, pause) = (controller.to_owned(), pause.to_owned());
        let restarted = tokio::task::spawn_blocking(move || {
            stdout_text(&run_script(&["restart", &controller, "--pause", &pause]))
        });
        restarted.await.unwrap();
    }
}

impl Drop for RealManagementCluster {
    fn drop(&mut self) {
        run_script(&["stop"]);
    }
}
