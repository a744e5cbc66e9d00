//! A pool of Kubernetes workers in a region whose clock advances only while a driver sleeps.

use std::collections::BTreeMap;
use std::future::Future;
use std::pin::Pin;
use std::time::Duration;

use lifecycle_driver::pools::{PoolDriver, PoolsDocument};
use lifecycle_driver::{ObservedNode, Operation};
use maas_client::{AllocateOptions, Client, MachineFilter, NodeStatus};
use sdk_transport::Error;
use serde_json::Value;
use tempfile::TempDir;
use testbed::Testbed;
use testbed::maas::MachineSummary;

use super::fake_kubernetes::FakeKubernetes;
use super::member_origin::create_pools;
use super::pools_fixture::HOUR;
use super::request_history::shut_down_hook;
use super::simulated_time::{maas_client, rare_polls, run_until, testbed_builder, watch_options};
use super::stored_data::StoredPools;

pub(crate) const RESTART_LABEL: &str = "nke.nvidia.com/reboot";

type HookResult = Pin<Box<dyn Future<Output = Result<(), Error>> + Send>>;

pub(crate) struct WorkersFixture {
    pub(crate) testbed: Testbed,
    pub(crate) maas: Client,
    pub(crate) kubernetes: FakeKubernetes,
    pub(crate) file: PoolsDocument,
    /// The hostnames of the first members, sorted.
    pub(crate) names: Vec<String>,
    _folder: TempDir,
}

impl WorkersFixture {
    /// Deploys the pool `web` with these additional fields. Every machine has power control.
    pub(crate) async fn start(size: u32, fields: &str) -> Self {
        let testbed = testbed_builder().start().await.unwrap();
        let maas = maas_client(&testbed);
        let free = MachineFilter::new().status([NodeStatus::Ready]);
        for machine in maas.machines().list(&free).await.unwrap() {
            if machine.power_type == "manual" {
                let options = AllocateOptions::new().system_id([machine.system_id]);
                maas.machines().allocate(&options).await.unwrap();
            }
        }
        let kubernetes = FakeKubernetes::start().await;
        kubernetes.sync_with_deployments(&testbed);
        kubernetes.sync_with_power_state(&testbed);
        let folder = tempfile::tempdir().unwrap();
        kubernetes.write_kubeconfig(&folder.path().join("workers.kubeconfig"));
        let pool = format!("{{name: web, size: {size}, image: ubuntu/jammy, {fields}}}");
        let text = format!(
            "name: lab\nkubernetes: {{kubeconfig: workers.kubeconfig}}\npools:\n  - {pool}\n"
        );
        let path = folder.path().join("pools.yaml");
        let mut fixture = Self {
            file: PoolsDocument::parse(&text, path.to_str().unwrap()).unwrap(),
            names: Vec::new(),
            testbed,
            maas,
            kubernetes,
            _folder: folder,
        };
        let driver = fixture.driver().watch(rare_polls());
        create_pools(&fixture.testbed, &driver, &fixture.file).await;
        fixture.names = fixture.kubernetes.state().nodes.keys().cloned().collect();
        fixture.testbed.history().clear();
        fixture
    }

    /// Loads the machines and Node objects of a fixture.
    pub(crate) async fn load(stored: &StoredPools, nodes: BTreeMap<String, Value>) -> Self {
        let lab = stored.load().await;
        let kubernetes = FakeKubernetes::start().await;
        kubernetes.state().nodes = nodes;
        kubernetes.sync_with_deployments(&lab.testbed);
        kubernetes.sync_with_power_state(&lab.testbed);

        let folder = tempfile::tempdir().unwrap();
        kubernetes.write_kubeconfig(&folder.path().join("workers.kubeconfig"));
        let path = folder.path().join("pools.yaml");
        Self {
            file: PoolsDocument::parse(&stored.document, path.to_str().unwrap()).unwrap(),
            names: stored.hostnames(),
            testbed: lab.testbed,
            maas: lab.maas,
            kubernetes,
            _folder: folder,
        }
    }

    /// Returns a new driver that can shut down every machine gracefully.
    pub(crate) fn driver(&self) -> PoolDriver {
        let driver = PoolDriver::new(maas_client(&self.testbed));
        driver
            .watch(watch_options().timeout(12 * HOUR))
            .shut_down(shut_down_hook(&self.testbed))
    }

    /// Returns a hook that calls `effect` with the hostname, and then takes this much simulated time.
    pub(crate) fn slow_hook<F>(
        &self,
        time: Duration,
        effect: F,
    ) -> impl Fn(ObservedNode) -> HookResult + use<F>
    where
        F: Fn(&str) + Send + Sync + 'static,
    {
        let clock = self.testbed.clock();
        move |machine| {
            effect(&machine.name);
            let clock = clock.clone();
            Box::pin(async move {
                clock.sleep(time).await;
                Ok(())
            })
        }
    }

    /// Returns the document with another size or image.
    pub(crate) fn edited(&self, size: u32, series: &str) -> PoolsDocument {
        let mut file = self.file.clone();
        let pool = &mut file.document.pools[0];
        pool.size = size;
        pool.image = format!("ubuntu/{series}");
        file
    }

    pub(crate) fn machine(&self, hostname: &str) -> MachineSummary {
        self.testbed.region().machine_named(hostname).unwrap()
    }

    /// Returns how often each of the first members has booted.
    pub(crate) fn boots(&self) -> Vec<u32> {
        self.names
            .iter()
            .map(|it| self.machine(it).starts)
            .collect()
    }

    pub(crate) fn is_off(&self, hostname: &str) -> bool {
        self.machine(hostname).power_state == "off"
    }

    pub(crate) fn node(&self, hostname: &str) -> Value {
        self.kubernetes.state().nodes[hostname].clone()
    }

    pub(crate) fn edit_node(&self, hostname: &str, edit: impl FnOnce(&mut Value)) {
        edit(self.kubernetes.state().nodes.get_mut(hostname).unwrap());
    }

    pub(crate) fn is_cordoned(&self, hostname: &str) -> bool {
        self.node(hostname)["spec"]["unschedulable"] == true
    }

    pub(crate) fn cordoned_nodes(&self) -> Vec<String> {
        let names = Vec::from_iter(self.kubernetes.state().nodes.keys().cloned());
        names
            .into_iter()
            .filter(|it| self.is_cordoned(it))
            .collect()
    }

    /// Cordons or uncordons a node, as `kubectl` does.
    pub(crate) fn set_cordoned(&self, hostname: &str, is_cordoned: bool) {
        self.edit_node(hostname, |node| {
            node["spec"]["unschedulable"] = is_cordoned.into();
        });
    }

    /// Makes a node unreachable until its machine reboots.
    pub(crate) fn hang(&self, hostname: &str) {
        let mut state = self.kubernetes.state();
        state.hung.insert(hostname.to_owned());
        state.mark_unreachable(hostname);
    }

    /// Makes a node unreachable, however often its machine reboots.
    pub(crate) fn keep_node_unready(&self, hostname: &str) {
        self.hang(hostname);
        self.kubernetes.state().broken.insert(hostname.to_owned());
    }

    pub(crate) fn request_restart(&self, hostname: &str) {
        self.edit_node(hostname, |node| {
            node["metadata"]["labels"][RESTART_LABEL] = "requested-by-nvsentinel".into();
        });
    }

    /// Runs one pod on each schedulable node. With `are_protected`, a disruption budget allows no eviction.
    pub(crate) fn add_pods(&self, are_protected: bool) {
        let mut state = self.kubernetes.state();
        (0..state.nodes.len()).for_each(|_| state.add_web_pod());
        state.min_available = if are_protected { usize::MAX } else { 0 };
    }

    /// Checks that no pod went down with its machine.
    pub(crate) fn assert_no_lost_pod(&self) {
        assert_eq!(self.kubernetes.state().lost, Vec::<String>::new());
    }

    /// Runs an operation until `condition` holds, which must happen within six hours. Returns the events.
    pub(crate) async fn run_until<T>(
        &self,
        operation: &mut Operation<T>,
        condition: impl Fn() -> bool,
    ) -> String {
        let log = run_until(&self.testbed, operation, 6 * HOUR, &condition).await;
        assert!(condition(), "{log}");
        log
    }

    /// Runs an operation until it ends or this much time has passed. Returns the events.
    pub(crate) async fn run_for<T>(&self, operation: &mut Operation<T>, time: Duration) -> String {
        run_until(&self.testbed, operation, time, || false).await
    }
}
