//! Workers whose cluster also has stale or duplicate Nodes.

use lifecycle_core::spec::{KubernetesWorkers, Repair};
use lifecycle_driver::pools::{AdoptOptions, PoolsDocument, RepairOptions, ServiceOptions};
use maas_client::NodeStatus;
use serde_json::{Value, json};
use tempfile::TempDir;
use testbed::maas::MachineSummary;

use crate::support::event_collection::{format_events, pause_at_event, run_with_events};
use crate::support::fake_kubernetes::{FakeKubernetes, State};
use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};

/// Sorts before every hostname, so Kubernetes lists it first.
const EXTRA_NODE: &str = "extra";

struct Cluster {
    lab: PoolsFixture,
    kubernetes: FakeKubernetes,
    folder: TempDir,
}

impl Cluster {
    /// Calls `after_joining` whenever a deployed machine has registered its Node.
    async fn start(after_joining: fn(&mut State, &MachineSummary)) -> Self {
        Self::on(PoolsFixture::start().await, after_joining).await
    }

    async fn on(lab: PoolsFixture, after_joining: fn(&mut State, &MachineSummary)) -> Self {
        for machine in lab.maas.machines().list(&Default::default()).await.unwrap() {
            // Restarts and repairs would skip a machine without power control for that reason.
            if machine.power_type == "manual" && machine.status == NodeStatus::Ready {
                let region = lab.testbed.region();
                region.allocate(&machine.system_id, "user1", "").unwrap();
            }
        }
        let (kubernetes, folder) = (FakeKubernetes::start().await, tempfile::tempdir().unwrap());
        kubernetes.write_kubeconfig(&folder.path().join("workers.kubeconfig"));
        let (region, cluster) = (lab.testbed.region(), kubernetes.clone());
        let mut changes = region.subscribe();
        tokio::spawn(async move {
            while let Ok(change) = changes.recv().await {
                let machine = region.machine(&change.system_id).unwrap();
                let mut state = cluster.state();
                if change.to == "Deployed" && machine.hostname.starts_with("node") {
                    state.register_node(&machine.hostname, &machine.system_id);
                    after_joining(&mut state, &machine);
                } else if change.from == "Deployed" {
                    state.mark_unreachable(&machine.hostname);
                }
            }
        });
        Self {
            lab,
            kubernetes,
            folder,
        }
    }

    fn document(&self, size: u32, series: &str) -> PoolsDocument {
        let mut file = lab_document(size, series, "rolling_update: contract_first");
        file.document.kubernetes = Some(KubernetesWorkers::new("workers.kubeconfig"));
        let path = self.folder.path().join("pools.yaml");
        PoolsDocument::new(file.document, file.positions, path.to_str().unwrap())
    }

    async fn members(&self) -> Vec<String> {
        self.lab.deployed_by("admin").await.into_keys().collect()
    }

    /// Deploys three workers, and gives the first a second Node. Returns its hostname.
    async fn deploy_with_one_duplicate(&self) -> String {
        self.lab
            .admin
            .apply(&self.document(3, "jammy"))
            .await
            .unwrap();
        let hostname = self.members().await.remove(0);
        let machine = self.lab.testbed.region().machine_named(&hostname).unwrap();
        register_twice(&mut self.kubernetes.state(), &machine);
        self.lab.testbed.history().clear();
        hostname
    }

    /// Checks that the machine has kept running, and that both of its Nodes still accept pods.
    fn assert_untouched(&self, hostname: &str) {
        let system_id = self.lab.system_id(hostname);
        for request in self.lab.testbed.history().requests() {
            let is_harmless = request.method == "GET" || request.query.contains("annotations");
            assert!(
                is_harmless || !request.path.contains(&system_id),
                "{request:?}"
            );
        }
        let state = self.kubernetes.state();
        for name in [hostname, EXTRA_NODE] {
            assert_ne!(state.nodes[name]["spec"]["unschedulable"], true, "{name}");
        }
    }
}

fn ambiguity(hostname: &str) -> String {
    format!("ambiguously matched to Kubernetes nodes {EXTRA_NODE}, {hostname}")
}

fn register_twice(state: &mut State, machine: &MachineSummary) {
    state.register_node(EXTRA_NODE, &machine.system_id);
}

/// Removes the provider ID, as `kubeadm join` sets none, and adds a retired machine's Node with the same address.
fn reuse_address(state: &mut State, machine: &MachineSummary) {
    let retired = format!("{EXTRA_NODE}-{}", machine.hostname);
    state.register_node(&retired, "");
    state.mark_unreachable(&retired);
    for name in [&machine.hostname, &retired] {
        let node = state.nodes.get_mut(name).unwrap();
        node["spec"]["providerID"] = "".into();
        node["status"]["addresses"] =
            json!([{"type": "InternalIP", "address": machine.ip_addresses[0]}]);
    }
}

#[tokio::test]
async fn machine_with_a_reused_address_is_drained_through_its_own_node() {
    let cluster = Cluster::start(reuse_address).await;
    let driver = &cluster.lab.admin;
    driver.apply(&cluster.document(2, "jammy")).await.unwrap();
    assert_eq!(cluster.lab.count_requests("release"), 0);
    let retired_nodes = || -> Vec<Value> {
        let mut nodes = cluster.kubernetes.state().nodes.clone();
        nodes.retain(|name, _| name.starts_with(EXTRA_NODE));
        nodes.into_values().collect()
    };
    let before = retired_nodes();
    assert_eq!(before.len(), 2);
    assert!(
        before
            .iter()
            .all(|it| it["metadata"]["annotations"] == json!({}))
    );
    for _ in 0..2 {
        cluster.kubernetes.state().add_web_pod();
    }

    driver.apply(&cluster.document(1, "jammy")).await.unwrap();
    assert_eq!(retired_nodes(), before);
    let state = cluster.kubernetes.state();
    assert_eq!(
        (
            state.evicted_pods.len(),
            state.lost.len(),
            state.nodes.len()
        ),
        (1, 0, 3)
    );
}

#[tokio::test]
async fn stale_node_with_a_members_annotation_does_not_get_the_current_node_deleted() {
    let cluster = Cluster::start(|_, _| {}).await;
    let file = cluster.document(1, "jammy");
    cluster.lab.admin.apply(&file).await.unwrap();
    let hostname = cluster.members().await.remove(0);
    {
        let mut state = cluster.kubernetes.state();
        let mut stale = state.nodes[&hostname].clone();
        (stale["metadata"]["name"], stale["spec"]) = (EXTRA_NODE.into(), json!({}));
        state.nodes.insert(EXTRA_NODE.to_owned(), stale);
        state.mark_unreachable(EXTRA_NODE);
    }
    cluster.lab.testbed.history().clear();
    cluster.lab.admin.apply(&file).await.unwrap();
    cluster.assert_untouched(&hostname);

    cluster.lab.admin.destroy(&file).await.unwrap();
    assert_eq!(cluster.kubernetes.state().nodes.len(), 0);
}

#[tokio::test]
async fn rolling_update_skips_only_the_ambiguous_machine_until_the_hint_is_followed() {
    let cluster = Cluster::start(|_, _| {}).await;
    let hostname = cluster.deploy_with_one_duplicate().await;
    let (driver, update) = (&cluster.lab.admin, cluster.document(3, "noble"));
    let preview = driver.preview(&update).await.unwrap();
    assert_eq!(preview.releases, cluster.members().await[1..], "{preview}");
    let preview = preview.to_string();
    assert!(preview.contains(&ambiguity(&hostname)), "{preview}");
    assert!(preview.contains("`kubectl delete node`"), "{preview}");

    let applied = driver.apply(&update).await.unwrap().to_string();
    assert!(applied.contains(&ambiguity(&hostname)), "{applied}");
    assert_eq!(cluster.lab.count_requests("release"), 2);
    cluster.assert_untouched(&hostname);

    cluster.kubernetes.state().nodes.remove(EXTRA_NODE);
    driver.apply(&update).await.unwrap();
    assert_eq!(cluster.lab.count_requests("release"), 3);
}

#[tokio::test]
async fn deletion_releases_all_machines_but_the_ambiguous_one() {
    let cluster = Cluster::start(|_, _| {}).await;
    let hostname = cluster.deploy_with_one_duplicate().await;
    let deletion = cluster.lab.admin.destroy(&cluster.document(3, "jammy"));
    let error = deletion.await.unwrap_err().to_string();
    assert!(error.contains(&ambiguity(&hostname)), "{error}");
    cluster.assert_untouched(&hostname);
    assert_eq!(cluster.members().await, [&*hostname]);

    let file = cluster.document(0, "jammy");
    let preview = cluster.lab.admin.preview(&file).await.unwrap();
    assert!(!preview.feasible, "{preview}");
    cluster.kubernetes.state().nodes.remove(EXTRA_NODE);
    let released = cluster.lab.admin.destroy(&file).await.unwrap();
    assert_eq!(released.machines, [hostname]);
}

#[tokio::test]
async fn removed_machine_is_not_released_while_it_is_ambiguous() {
    let cluster = Cluster::start(|_, _| {}).await;
    let hostname = cluster.deploy_with_one_duplicate().await;
    cluster.lab.admin.remove("lab", &hostname).await.unwrap();
    let mut watch = cluster.lab.admin.reconcile(cluster.document(3, "jammy"));
    let log = cluster.lab.run_for(&mut watch, 2 * HOUR).await;
    assert!(log.contains(&ambiguity(&hostname)), "{log}");
    cluster.assert_untouched(&hostname);
}

#[tokio::test]
async fn new_ambiguous_machine_is_not_replaced_for_never_joining() {
    let cluster = Cluster::start(register_twice).await;
    let file = cluster.document(1, "jammy");
    let (applied, events) = run_with_events(cluster.lab.admin.apply(&file)).await;
    let (error, log) = (applied.unwrap_err(), format_events(&events));
    let requests = ["allocate", "release"].map(|op| cluster.lab.count_requests(op));
    assert_eq!(
        (error.code(), requests),
        ("E_STUCK", [1, 0]),
        "{error}\n{log}"
    );
    let hostname = cluster.members().await.remove(0);
    assert!(error.to_string().contains(&ambiguity(&hostname)), "{error}");

    cluster.kubernetes.state().nodes.remove(EXTRA_NODE);
    let applied = cluster.lab.admin.apply(&file).await.unwrap();
    assert_eq!(applied.look.nodes[0].name, hostname);
}

#[tokio::test]
async fn repair_does_not_restart_or_replace_an_ambiguous_machine() {
    let cluster = Cluster::start(|_, _| {}).await;
    let hostname = cluster.deploy_with_one_duplicate().await;
    let mut file = cluster.document(3, "jammy");
    let pool = &mut file.document.pools[0];
    pool.repair = Some(Repair::new().restart_after_s(60).power_cycle_after_s(120));
    pool.ready.replace_after_s = Some(600);
    let options = RepairOptions::new().machines([hostname.clone()]);
    let error = cluster.lab.admin.repair(&file, &options).await.unwrap_err();
    assert!(error.to_string().contains(&ambiguity(&hostname)), "{error}");
    cluster.assert_untouched(&hostname);

    // Both Nodes report that they are NotReady, with and without a repair policy.
    for name in [&*hostname, EXTRA_NODE] {
        let mut state = cluster.kubernetes.state();
        state.nodes.get_mut(name).unwrap()["status"]["conditions"][0]["status"] = "False".into();
    }
    for repair in [file.document.pools[0].repair.take(), None] {
        file.document.pools[0].repair = repair;
        let mut watch = cluster.lab.admin.reconcile(file.clone());
        let log = cluster.lab.run_for(&mut watch, 2 * HOUR).await;
        assert!(
            log.contains(&format!("not ready: {}", ambiguity(&hostname))),
            "{log}"
        );
        cluster.assert_untouched(&hostname);
        assert_eq!(cluster.lab.count_requests("allocate"), 0);
    }
}

#[tokio::test]
async fn rolling_restart_skips_only_the_ambiguous_machine() {
    let cluster = Cluster::start(|_, _| {}).await;
    let hostname = cluster.deploy_with_one_duplicate().await;
    let (file, options) = (
        cluster.document(3, "jammy"),
        ServiceOptions::new().allow_power_cut(true),
    );
    let preview = cluster
        .lab
        .admin
        .preview_service(&file, &options)
        .await
        .unwrap();
    assert_eq!(preview.machines, cluster.members().await[1..], "{preview}");
    let skipped = format!("skipping {hostname}: it is {}", ambiguity(&hostname));
    assert!(
        preview.blockers.is_empty() && preview.to_string().contains(&skipped),
        "{preview}"
    );
}

#[tokio::test(start_paused = true)]
async fn machine_that_becomes_ambiguous_during_a_rolling_restart_stays_on() {
    let cluster = Cluster::on(PoolsFixture::start_running().await, |_, _| {}).await;
    let file = cluster.document(1, "jammy");
    cluster.lab.admin.apply(&file).await.unwrap();
    let hostname = cluster.members().await.remove(0);
    let kubernetes = cluster.kubernetes.clone();
    let driver = cluster.lab.admin.clone().before_service(move |machine| {
        kubernetes.state().register_node(EXTRA_NODE, &machine.uid);
        async { Ok(()) }
    });
    cluster.lab.testbed.history().clear();
    let options = ServiceOptions::new().allow_power_cut(true);
    let error = driver.service(&file, &options).await.unwrap_err();
    let refusal = format!("cannot drain {hostname}: it is {}", ambiguity(&hostname));
    assert_eq!(error.message(), refusal);
    cluster.assert_untouched(&hostname);
}

#[tokio::test]
async fn repair_that_an_ambiguity_cancels_leaves_no_cordon() {
    let cluster = Cluster::start(|_, _| {}).await;
    let mut file = cluster.document(1, "jammy");
    file.document.pools[0].repair =
        Some(Repair::new().restart_after_s(60).power_cycle_after_s(120));
    cluster.lab.admin.apply(&file).await.unwrap();
    let hostname = cluster.members().await.remove(0);
    cluster.kubernetes.state().add_web_pod();
    cluster.kubernetes.state().min_available = 1;
    cluster.lab.testbed.history().clear();
    let options = RepairOptions::new().machines([hostname.clone()]);
    let mut repair = cluster.lab.admin.repair(&file, &options);
    pause_at_event(&mut repair, "draining: disruption budget").await;
    assert_eq!(
        cluster.kubernetes.state().nodes[&hostname]["spec"]["unschedulable"],
        true
    );

    let system_id = cluster.lab.system_id(&hostname);
    cluster
        .kubernetes
        .state()
        .register_node(EXTRA_NODE, &system_id);
    let log = cluster.lab.run_for(&mut repair, HOUR).await;
    assert!(log.contains(&ambiguity(&hostname)), "{log}");
    cluster.assert_untouched(&hostname);
    assert_eq!(cluster.kubernetes.state().evicted_pods.len(), 0);
}

#[tokio::test]
async fn ambiguous_machine_is_not_adopted() {
    let cluster = Cluster::start(register_twice).await;
    let hostnames = cluster.lab.deploy_by_hand(1, "admin", "").await;
    let (file, options) = (
        cluster.document(1, "jammy"),
        AdoptOptions::new().machines(hostnames.clone()),
    );
    let error = cluster.lab.admin.adopt(&file, &options).await.unwrap_err();
    assert_eq!(error.code(), "E_NOT_ADOPTABLE");
    assert!(
        error.to_string().contains(&ambiguity(&hostnames[0])),
        "{error}"
    );

    cluster.kubernetes.state().nodes.remove(EXTRA_NODE);
    cluster.lab.admin.adopt(&file, &options).await.unwrap();
    assert_eq!(cluster.members().await, hostnames);
}
