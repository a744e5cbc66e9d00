//! Pools whose machines are workers of a Kubernetes cluster.

use std::collections::BTreeSet;
use std::process::Command;

use std::time::Duration;

use lifecycle_core::OnDrainDeadline;
use lifecycle_core::spec::KubernetesWorkers;
use lifecycle_driver::pools::{PoolDriver, PoolsDocument, RepairOptions, ServiceOptions};
use maas_client::Client;
use sdk_transport::ErrorKind;

use serde_json::{Value, json};
use tempfile::TempDir;
use testbed::{Fault, FaultKind, Testbed};

use crate::support::event_collection::{format_events, run_with_events};
use crate::support::fake_kubernetes::FakeKubernetes;
use crate::support::fault_injection::inject_fault;
use crate::support::pools_fixture::{
    allocated_hostnames, driver_and_client_with_key, start_region, storage_pool,
};
use lifecycle_driver::Risk;

struct WorkersFixture {
    testbed: Testbed,
    driver: PoolDriver,
    client: Client,
    kubernetes: FakeKubernetes,
    folder: TempDir,
}

async fn start_workers_fixture() -> WorkersFixture {
    let (testbed, driver, client) = start_region().await;
    let kubernetes = FakeKubernetes::start().await;
    kubernetes.sync_with_deployments(&testbed);
    let folder = tempfile::tempdir().unwrap();
    kubernetes.write_kubeconfig(&folder.path().join("workers.kubeconfig"));
    WorkersFixture {
        testbed,
        driver,
        client,
        kubernetes,
        folder,
    }
}

impl WorkersFixture {
    /// A `same_machine` pool of workers, which are redeployed one at a time.
    fn workers_document(&self, size: u32, text: &str) -> PoolsDocument {
        let mut file = storage_pool(size, text);
        file.document.kubernetes = Some(KubernetesWorkers {
            kubeconfig: "workers.kubeconfig".to_owned(),
            context: None,
        });
        let pool = &mut file.document.pools[0];
        pool.same_machine = true;
        // The simulated clock runs 3,000 times faster than real time.
        pool.drain_deadline_s = 1_000_000;
        pool.ready.within_s = 1_000_000;
        let path = self.folder.path().join("pools.yaml");
        PoolsDocument::new(file.document, file.positions, path.to_str().unwrap())
    }

    /// Asserts that the nodes are exactly the pool's machines, and that none is cordoned.
    async fn assert_nodes_match_machines(&self) {
        let nodes = self.kubernetes.state().nodes.clone();
        let cordoned = |node: &&Value| node["spec"]["unschedulable"] == true;
        let cordoned: Vec<&Value> = nodes.values().filter(cordoned).collect();
        assert!(cordoned.is_empty(), "{cordoned:#?}");
        let nodes: BTreeSet<String> = nodes.into_keys().collect();
        assert_eq!(nodes, allocated_hostnames(&self.client).await);
    }
}

#[tokio::test(start_paused = true)]
async fn workers_are_drained_before_redeployment() {
    let fixture = start_workers_fixture().await;
    fixture
        .driver
        .apply(&fixture.workers_document(3, "a: 1"))
        .await
        .unwrap();
    let first = allocated_hostnames(&fixture.client).await;
    fixture.assert_nodes_match_machines().await;
    for _ in 0..3 {
        fixture.kubernetes.state().add_web_pod();
    }
    fixture.kubernetes.state().min_available = 3;

    let mut rollout = fixture.driver.apply(&fixture.workers_document(3, "a: 2"));
    let mut blocked = Vec::new();
    while let Some(event) = rollout.next().await {
        let text = event.to_string();
        assert!(
            !text.contains("provisioning"),
            "the pools were already provisioned"
        );
        if text
            .contains("still draining: disruption budget shop/web blocks the eviction of shop/web-")
        {
            blocked.push(text);
            let (kubernetes, clock) = (fixture.kubernetes.clone(), fixture.testbed.clock());
            tokio::spawn(async move {
                clock.sleep(Duration::from_secs(1800)).await;
                assert_eq!(kubernetes.state().evicted_pods.len(), 0);
                kubernetes.state().min_available = 2;
            });
        } else {
            let state = fixture.kubernetes.state();
            assert!(
                state.count_running_web_pods() >= state.min_available,
                "{text}"
            );
        }
    }
    rollout.finish().await.unwrap();
    assert_eq!(blocked.len(), 1, "{blocked:?}");
    assert_eq!(allocated_hostnames(&fixture.client).await, first);
    fixture.assert_nodes_match_machines().await;
    {
        let state = fixture.kubernetes.state();
        assert!(state.lost.is_empty(), "{:?}", state.lost);
        assert!(
            state.evicted_pods.len() >= 3 && state.deleted == 0,
            "{}",
            state.evicted_pods.len()
        );
    }

    // Scaling down also deletes the nodes.
    fixture
        .driver
        .apply(&fixture.workers_document(1, "a: 2"))
        .await
        .unwrap();
    fixture.assert_nodes_match_machines().await;
    assert_eq!(fixture.kubernetes.state().count_running_web_pods(), 3);
    fixture.kubernetes.state().min_available = 0;
    fixture
        .driver
        .apply(&fixture.workers_document(0, "a: 2"))
        .await
        .unwrap();
    assert!(allocated_hostnames(&fixture.client).await.is_empty());
    fixture.assert_nodes_match_machines().await;
    assert!(fixture.kubernetes.state().lost.is_empty());
}

#[tokio::test(start_paused = true)]
async fn nodes_are_drained_before_deletion_releases_their_machines() {
    let fixture = start_workers_fixture().await;
    let workers = fixture.workers_document(2, "a: 1");
    fixture.driver.apply(&workers).await.unwrap();
    let machines = allocated_hostnames(&fixture.client).await;
    fixture.kubernetes.state().add_web_pod();
    fixture.kubernetes.state().min_available = 1;

    // The only pod cannot move anywhere, so it blocks the drain of its node.
    let mut deletion = fixture.driver.destroy(&workers);
    while let Some(event) = deletion.next().await {
        if event
            .to_string()
            .contains("disruption budget shop/web blocks the eviction")
        {
            assert_eq!(fixture.kubernetes.state().count_running_web_pods(), 1);
            fixture.kubernetes.state().min_available = 0;
        }
    }
    let released = deletion.finish().await.unwrap();
    assert_eq!(
        released.machines.into_iter().collect::<BTreeSet<_>>(),
        machines
    );
    assert!(allocated_hostnames(&fixture.client).await.is_empty());
    fixture.assert_nodes_match_machines().await;
    let state = fixture.kubernetes.state();
    assert!(
        state.lost.is_empty() && !state.evicted_pods.is_empty(),
        "{:?}",
        state.lost
    );
}

#[tokio::test(start_paused = true)]
async fn continuous_reconcile_survives_an_api_server_outage() {
    let fixture = start_workers_fixture().await;
    fixture
        .driver
        .apply(&fixture.workers_document(2, "a: 1"))
        .await
        .unwrap();
    fixture.kubernetes.state().add_web_pod();
    let mut watch = fixture
        .driver
        .reconcile(fixture.workers_document(2, "a: 2"));
    let mut events = Vec::new();
    while let Some(event) = watch.next().await {
        events.push(event.to_string());
        let text = events.last().unwrap();
        if text.ends_with(": draining")
            && !events
                .iter()
                .any(|it| it.contains("retrying automatically"))
        {
            fixture.kubernetes.state().is_down = true;
            let (kubernetes, clock) = (fixture.kubernetes.clone(), fixture.testbed.clock());
            tokio::spawn(async move {
                clock.sleep(Duration::from_secs(3600)).await;
                kubernetes.state().is_down = false;
            });
        } else if event.up_to_date {
            break;
        }
    }
    drop(watch);
    let failures = events
        .iter()
        .filter(|it| it.contains("retrying automatically"));
    assert!(failures.count() > 0, "{events:#?}");
    fixture.assert_nodes_match_machines().await;
    assert!(fixture.kubernetes.state().lost.is_empty());
}

#[tokio::test(start_paused = true)]
async fn interrupted_apply_leaves_no_node_cordoned() {
    let fixture = start_workers_fixture().await;
    fixture
        .driver
        .apply(&fixture.workers_document(2, "a: 1"))
        .await
        .unwrap();
    for _ in 0..2 {
        fixture.kubernetes.state().add_web_pod();
    }
    fixture.kubernetes.state().min_available = 1;
    // Each run starts without state, and is interrupted one event later than the previous run.
    for events in 1.. {
        let text = if events % 3 == 0 { "a: 1" } else { "a: 2" };
        let mut operation = fixture.driver.apply(&fixture.workers_document(2, text));
        let mut count = 0;
        while count < events && operation.next().await.is_some() {
            count += 1;
        }
        if count < events {
            operation.finish().await.unwrap();
            break;
        }
    }
    fixture.assert_nodes_match_machines().await;
    let state = fixture.kubernetes.state();
    assert!(state.lost.is_empty(), "{:?}", state.lost);
}

#[tokio::test(start_paused = true)]
async fn reverted_rollout_uncordons_the_draining_node() {
    let fixture = start_workers_fixture().await;
    fixture
        .driver
        .apply(&fixture.workers_document(2, "a: 1"))
        .await
        .unwrap();
    fixture.kubernetes.state().add_web_pod();
    fixture.kubernetes.state().min_available = 1;
    let mut rollout = fixture.driver.apply(&fixture.workers_document(2, "a: 2"));
    while let Some(event) = rollout.next().await {
        if event.to_string().contains("still draining") {
            break;
        }
    }
    drop(rollout);
    let (applied, events) =
        run_with_events(fixture.driver.apply(&fixture.workers_document(2, "a: 1"))).await;
    applied.unwrap();
    assert!(
        events
            .iter()
            .any(|it| it.to_string().contains("uncordoning")),
        "{events:?}"
    );
    fixture.assert_nodes_match_machines().await;
    assert_eq!(fixture.kubernetes.state().evicted_pods.len(), 0);
}

#[tokio::test(start_paused = true)]
async fn expired_drain_timeout_overrides_a_disruption_budget_only_with_force() {
    let fixture = start_workers_fixture().await;
    let workers = |text: &str, on_drain_deadline| {
        let mut file = fixture.workers_document(2, text);
        let pool = &mut file.document.pools[0];
        (pool.drain_deadline_s, pool.on_drain_deadline) = (60, on_drain_deadline);
        file
    };
    let waits = workers("a: 1", OnDrainDeadline::Wait);
    fixture.driver.apply(&waits).await.unwrap();
    fixture.kubernetes.state().add_web_pod();
    fixture.kubernetes.state().min_available = 1;
    let waits = workers("a: 2", OnDrainDeadline::Wait);
    let mut rollout = fixture.driver.apply(&waits);
    while rollout.next().await.is_some() {}
    let error = rollout.finish().await;
    let error = error.unwrap_err().to_string();
    let names = allocated_hostnames(&fixture.client).await;
    let is_reported = |name: &String| {
        error.contains(&format!(
            "the drain of {name} is blocked by pdb shop/web: shop/web-"
        ))
    };
    assert!(names.iter().any(is_reported), "{error}");
    assert_eq!(fixture.kubernetes.state().deleted, 0);

    // The run says what it leaves, and the next one need not wait for its lease.
    let drained = names.iter().find(|name| is_reported(name)).unwrap();
    assert!(
        error.contains(&format!("still cordoned: {drained}")),
        "{error}"
    );
    let machine = fixture.client.machine(drained).get().await.unwrap();
    assert!(
        machine
            .workload_annotations
            .contains_key("palette-maas.leaving")
    );
    assert!(!machine.workload_annotations.contains_key("palette-maas.by"));

    let forces = workers("a: 2", OnDrainDeadline::Force);
    let (result, events) = run_with_events(fixture.driver.apply(&forces)).await;
    result.unwrap();
    assert!(format_events(&events).contains("the drain deadline has passed"));
    fixture.assert_nodes_match_machines().await;
    assert!(fixture.kubernetes.state().deleted > 0);
    assert!(fixture.kubernetes.state().lost.is_empty());
}

#[tokio::test(start_paused = true)]
async fn repair_whose_drain_is_blocked_does_not_blame_the_machine() {
    let fixture = start_workers_fixture().await;
    let mut file = fixture.workers_document(1, "a: 1");
    file.document.pools[0].drain_deadline_s = 60;
    fixture.driver.apply(&file).await.unwrap();
    fixture.kubernetes.state().add_web_pod();
    fixture.kubernetes.state().min_available = 1;

    let options = RepairOptions::new()
        .machines(allocated_hostnames(&fixture.client).await)
        .allow_power_cut(true);
    let (result, events) = run_with_events(fixture.driver.repair(&file, &options)).await;

    let error = result.unwrap_err();
    let hint = error.hint().unwrap();
    assert!(hint.contains("relax their PodDisruptionBudget"), "{error}");
    assert!(!format_events(&events).contains("24 hours"));
    fixture.assert_nodes_match_machines().await;
}

#[tokio::test(start_paused = true)]
async fn workers_are_released_without_a_kubeconfig_only_with_consent() {
    let fixture = start_workers_fixture().await;
    let file = fixture.workers_document(1, "a: 1");
    let driver = &fixture.driver;
    driver.apply(&file).await.unwrap();
    let before = allocated_hostnames(&fixture.client).await;

    let mut blind = fixture.workers_document(1, "a: 2");
    blind.document.kubernetes = None;
    let other_risk = driver.clone().allow([Risk::DataLoss]);
    for error in [
        driver.delete(&file.name).await.unwrap_err(),
        driver.apply(&blind).await.unwrap_err(),
        other_risk.delete(&file.name).await.unwrap_err(),
    ] {
        assert_eq!(error.code(), "E_NO_DRAIN", "{error}");
    }
    assert_eq!(allocated_hostnames(&fixture.client).await, before);
    let drained = driver
        .preview_delete(&file.name, Some(&file))
        .await
        .unwrap();
    assert!(
        drained.feasible() && drained.warnings.is_empty(),
        "{drained}"
    );

    // The saved plan carries the consent.
    let allowed = driver.clone().allow([Risk::NoDrain]);
    let plan = allowed.preview_delete(&file.name, None).await.unwrap();
    assert!(
        plan.warnings.iter().any(|it| it.code == "W_NOT_DRAINED"),
        "{plan}"
    );
    let planned = driver.clone().plan(&plan.agreement.unwrap());
    planned.delete(&file.name).await.unwrap();
    assert_eq!(allocated_hostnames(&fixture.client).await, BTreeSet::new());
}

#[tokio::test(start_paused = true)]
async fn rollout_skips_a_manually_cordoned_node() {
    let fixture = start_workers_fixture().await;
    let workers = |text: &str| {
        let mut file = fixture.workers_document(2, text);
        // The cordoned node counts as unavailable, so allow a second one for the rollout.
        file.document.pools[0].max_parallel = 2;
        file
    };
    fixture.driver.apply(&workers("a: 1")).await.unwrap();
    let name = allocated_hostnames(&fixture.client)
        .await
        .pop_first()
        .unwrap();
    let cordon = |it: bool| {
        fixture.kubernetes.state().nodes.get_mut(&name).unwrap()["spec"]["unschedulable"] =
            it.into();
    };
    cordon(true);
    let (applied, events) = run_with_events(fixture.driver.apply(&workers("a: 2"))).await;
    applied.unwrap();
    let events: Vec<String> = events.iter().map(ToString::to_string).collect();
    let is_reported = |needle: &str| events.iter().any(|event| event.contains(needle));
    assert!(
        is_reported(&format!("{name} (storage): cordoned by a user, skipped")),
        "{events:#?}"
    );
    for step in ["releasing", "starting redeployment"] {
        assert!(
            !is_reported(&format!("{name} (storage): {step}")),
            "{events:#?}"
        );
    }
    cordon(false);
    let preview = fixture.driver.preview(&workers("a: 2")).await;
    assert_eq!(preview.unwrap().releases, [name]);
}

/// Runs in real time, because it tests the driver's own TLS connections.
#[tokio::test(flavor = "multi_thread")]
async fn unusable_kubeconfig_or_cluster_is_rejected_before_allocation() {
    let fixture = start_workers_fixture().await;
    let refused = async |file: &PoolsDocument, needle: &[&str]| {
        let error = fixture.driver.apply(file).await.unwrap_err();
        let text = format!("{error:?} {error}");
        for word in needle {
            assert!(text.contains(word), "{word}: {text}");
        }
        assert!(
            allocated_hostnames(&fixture.client).await.is_empty(),
            "{text}"
        );
        error
    };
    let file = fixture.workers_document(1, "a: 1");
    let naming = |kubeconfig: &str, context: Option<&str>| {
        let mut file = file.clone();
        file.document.kubernetes = Some(KubernetesWorkers {
            kubeconfig: kubeconfig.to_owned(),
            context: context.map(str::to_owned),
        });
        file
    };
    refused(
        &naming("nowhere", None),
        &["cannot read the kubeconfig", "kubectl config view"],
    )
    .await;
    let other = naming("workers.kubeconfig", Some("other"));
    refused(&other, &[r#"context "other" not found"#, "use one of: lab"]).await;

    let known = std::fs::read_to_string(fixture.folder.path().join("workers.kubeconfig")).unwrap();
    let changed = |from: &str, to: &str| {
        assert!(known.contains(from));
        std::fs::write(
            fixture.folder.path().join("changed"),
            known.replace(from, to),
        )
        .unwrap();
        naming("changed", None)
    };
    let program = changed("user: pools", "user: plugin");
    refused(&program, &["cannot run", "log-in", "service account"]).await;
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let closed_address = listener.local_addr().unwrap().to_string();
    drop(listener);
    let server = known.split("server: http://").nth(1).unwrap();
    let server = server.lines().next().unwrap();
    let error = refused(&changed(server, &closed_address), &["cannot connect to"]).await;
    assert_eq!(error.kind(), ErrorKind::Connect);

    fixture
        .kubernetes
        .write_admin_conf(fixture.folder.path())
        .await;
    let admin = naming("admin.conf", None);
    assert!(fixture.driver.preview(&admin).await.unwrap().feasible);
    if cfg!(unix) {
        let program = naming("program.conf", None);
        assert!(fixture.driver.preview(&program).await.unwrap().feasible);
    }
    fixture.kubernetes.state().is_expired = true;
    refused(&file, &["have expired or were revoked"]).await;
    fixture.kubernetes.state().is_expired = false;
    let forbidden = ["delete nodes", "create pods/eviction", "delete pods"];
    fixture.kubernetes.state().forbidden = forbidden.map(str::to_owned).into();
    let needle = [
        "missing: delete nodes, create pods/eviction",
        "bind a ClusterRole",
    ];
    refused(&file, &needle).await;
    fixture.kubernetes.state().forbidden.clear();

    // A machine that joins as a control plane node stops the rollout.
    let label = "node-role.kubernetes.io/control-plane";
    fixture.driver.apply(&file).await.unwrap();
    for node in fixture.kubernetes.state().nodes.values_mut() {
        node["metadata"]["labels"][label] = "".into();
    }
    let error = fixture
        .driver
        .apply(&fixture.workers_document(1, "a: 2"))
        .await
        .unwrap_err();
    assert!(
        error.to_string().contains("is a control plane node"),
        "{error}"
    );
    assert_eq!(allocated_hostnames(&fixture.client).await.len(), 1);
}

/// Validates the fake cluster's nodes, pods and evictions against a real client.
#[tokio::test(start_paused = true)]
#[ignore = "needs kubectl"]
async fn kubectl_can_drain_a_node_of_the_fake_cluster() {
    let kubernetes = FakeKubernetes::start().await;
    let folder = tempfile::tempdir().unwrap();
    kubernetes.write_admin_conf(folder.path()).await;
    let file = folder.path().join("admin.conf");
    {
        let mut state = kubernetes.state();
        state.register_node("node-1", "abc001");
        state.add_web_pod();
        state.register_node("node-2", "abc002");
        state.min_available = 1;
    }
    let run = async |arguments: &str| {
        let mut command = Command::new("kubectl");
        command
            .env("HOME", folder.path())
            .env("KUBECONFIG", &file)
            .args(arguments.split(' '));
        let output = tokio::task::spawn_blocking(move || command.output()).await;
        let output = output.unwrap().ok()?;
        let text = [output.stdout, output.stderr].concat();
        Some(String::from_utf8_lossy(&text).into_owned())
    };
    let drain = "drain node-1 --ignore-daemonsets --timeout=2s";
    let text = run(drain).await.expect("kubectl is not installed");
    assert!(text.contains("node/node-1 cordoned"), "{text}");
    assert!(
        text.contains("would violate the pod's disruption budget"),
        "{text}"
    );
    kubernetes.state().min_available = 0;
    let text = run(drain).await.unwrap();
    assert!(text.contains("node/node-1 drained"), "{text}");
    {
        let state = kubernetes.state();
        assert_eq!(
            (state.evicted_pods.len(), state.count_running_web_pods()),
            (1, 1)
        );
    }
    let text = run("uncordon node-1").await.unwrap();
    assert!(text.contains("node/node-1 uncordoned"), "{text}");
}

/// The current context of a kubeconfig can change at any time.
#[tokio::test(start_paused = true)]
async fn kubeconfig_for_the_wrong_cluster_is_rejected() {
    let fixture = start_workers_fixture().await;
    fixture
        .driver
        .apply(&fixture.workers_document(2, "a: 1"))
        .await
        .unwrap();
    fixture.kubernetes.state().add_web_pod();
    let first = allocated_hostnames(&fixture.client).await;
    let nodes = fixture.kubernetes.state().nodes.clone();
    let config = fixture.folder.path().join("workers.kubeconfig");
    // The other cluster has nodes with the same names on other machines, or nodes with other names.
    let by_provider_id = |node: &mut Value| {
        node["spec"]["providerID"] = "maas:///default/zz0000".into();
    };
    let by_address = |node: &mut Value| {
        node["spec"]["providerID"] = "k3s://node".into();
        let address = serde_json::json!({"type": "InternalIP", "address": "172.31.9.1"});
        node["status"]["addresses"] = serde_json::json!([address]);
    };
    let by_name = |node: &mut Value| {
        node["spec"]["providerID"] = "maas:///default/zz0000".into();
        node["metadata"]["name"] = "elsewhere".into();
    };
    let cases = [
        (
            "provider ID maas:///default/zz0000",
            by_provider_id as fn(&mut Value),
        ),
        ("addresses 172.31.9.1", by_address),
        ("the cluster has no node for", by_name),
    ];
    for (reason, change) in cases {
        let other = FakeKubernetes::start().await;
        for (name, node) in &nodes {
            let mut node = node.clone();
            change(&mut node);
            other.state().nodes.insert(name.clone(), node);
        }
        other.write_kubeconfig(&config);
        let before = other.state().nodes.clone();
        let smaller = fixture.workers_document(1, "a: 1");
        let preview = fixture.driver.preview(&smaller).await.unwrap();
        assert!(
            !preview.feasible && preview.to_string().contains(reason),
            "{preview}"
        );
        for refused in [
            fixture.driver.apply(&smaller).await.unwrap_err(),
            fixture.driver.destroy(&smaller).await.unwrap_err(),
        ] {
            assert_eq!(refused.code(), "E_OTHER_CLUSTER", "{refused}");
            assert!(refused.to_string().contains(reason), "{refused}");
        }
        assert_eq!(other.state().nodes, before);
        assert_eq!(allocated_hostnames(&fixture.client).await, first);
    }
    // Without a MAAS provider ID, nodes are matched by IP address.
    for (name, node) in &mut fixture.kubernetes.state().nodes {
        let machine = fixture.testbed.region().machine_named(name).unwrap();
        let address = serde_json::json!({"type": "InternalIP", "address": machine.ip_addresses[0]});
        node["status"]["addresses"] = serde_json::json!([address]);
        node["spec"]["providerID"] = "".into();
    }
    fixture.kubernetes.write_kubeconfig(&config);
    fixture
        .driver
        .apply(&fixture.workers_document(1, "a: 1"))
        .await
        .unwrap();
    assert_eq!(allocated_hostnames(&fixture.client).await.len(), 1);
    assert!(fixture.kubernetes.state().lost.is_empty());
}

/// Like `kubectl drain`, the drain waits only for the pods that it found. Like Cluster API, it honors the drain label.
#[tokio::test(start_paused = true)]
async fn drain_honors_pod_labels_budgets_and_attached_volumes() {
    let fixture = start_workers_fixture().await;
    fixture
        .driver
        .apply(&fixture.workers_document(1, "a: 1"))
        .await
        .unwrap();
    let node = allocated_hostnames(&fixture.client)
        .await
        .first()
        .unwrap()
        .clone();
    let (guarded, report, daemon) = {
        let mut state = fixture.kubernetes.state();
        state.add_system_pod("operator", &node, None);
        let guarded = state.add_system_pod("guarded", &node, None);
        state.pod_with_two_budgets = Some(guarded.clone());
        let report = state.add_system_pod("report", &node, Some("wait-completed"));
        (
            guarded,
            report,
            state.add_system_pod("daemon", &node, Some("skip")),
        )
    };
    {
        let mut state = fixture.kubernetes.state();
        let typed = state.add_system_pod("typed", &node, None);
        let pod = state.pods.get_mut(&typed).unwrap();
        pod["metadata"]["ownerReferences"] = serde_json::json!([]);
        pod["spec"]["volumes"] = serde_json::json!([{"name": "results", "emptyDir": {}}]);
        // One volume belongs to a pod that is not evicted.
        let volume =
            serde_json::json!({"name": "data", "persistentVolumeClaim": {"claimName": "a"}});
        state.pods.get_mut(&daemon).unwrap()["spec"]["volumes"] = serde_json::json!([volume]);
        let attached = serde_json::json!([{"name": "csi^a"}, {"name": "csi^b"}]);
        state.nodes.get_mut(&node).unwrap()["status"]["volumesAttached"] = attached;
    }
    let preview = fixture
        .driver
        .preview(&fixture.workers_document(1, "a: 2"))
        .await
        .unwrap();
    let expected = "pods that have no controller [W_PODS_END]\n  pods: kube-system/typed-";
    assert!(preview.to_string().contains(expected), "{preview}");
    assert!(preview.to_string().contains("`emptyDir`"), "{preview}");
    let mut rollout = fixture.driver.apply(&fixture.workers_document(1, "a: 2"));
    let (mut is_guarded, mut is_running, mut is_attached) = (true, true, true);
    while let Some(event) = rollout.next().await {
        let text = event.to_string();
        if text.contains("more than one PodDisruptionBudget") {
            assert!(text.contains(&guarded), "{text}");
            fixture.kubernetes.state().pod_with_two_budgets = None;
            is_guarded = false;
        } else if text.contains("requires waiting for completion") {
            assert!(text.contains(&report), "{text}");
            let mut state = fixture.kubernetes.state();
            state.pods.get_mut(&report).unwrap()["status"]["phase"] = "Succeeded".into();
            is_running = false;
        } else if text.contains("still draining: 1 volume is still attached") {
            assert!(
                allocated_hostnames(&fixture.client).await.contains(&node),
                "released before its volume was detached"
            );
            let mut state = fixture.kubernetes.state();
            state.nodes.get_mut(&node).unwrap()["status"]["volumesAttached"] =
                serde_json::json!([]);
            is_attached = false;
        }
    }
    rollout.finish().await.unwrap();
    assert!(!is_guarded && !is_running && !is_attached);
    let state = fixture.kubernetes.state();
    assert!(state.evicted_pods.contains(&guarded));
    assert!(!state.evicted_pods.contains(&report) && !state.evicted_pods.contains(&daemon));
    let operators = state
        .evicted_pods
        .iter()
        .filter(|pod| pod.contains("operator"));
    assert_eq!(
        operators.count(),
        1,
        "recreated pods must not be evicted again"
    );
}

/// One of two volumes belongs to a pod that is not evicted. The node stops listing the other volume before its CSI
/// driver has detached it.
#[tokio::test(start_paused = true)]
async fn machine_stays_powered_until_its_volumes_are_detached() {
    let fixture = start_workers_fixture().await;
    fixture
        .driver
        .apply(&fixture.workers_document(1, "a: 1"))
        .await
        .unwrap();
    let node = allocated_hostnames(&fixture.client)
        .await
        .first()
        .unwrap()
        .clone();
    {
        let mut state = fixture.kubernetes.state();
        state.add_web_pod();
        let daemon = state.add_system_pod("daemon", &node, Some("skip"));
        state.attach_volume("of-daemon", &node);
        state.attach_volume("of-database", &node);
        // `shared` is a network volume, which is never attached to a node.
        let volumes = ["of-daemon", "shared"].map(|claim| {
            serde_json::json!({"name": claim, "persistentVolumeClaim": {"claimName": claim}})
        });
        state.pods.get_mut(&daemon).unwrap()["spec"]["volumes"] = serde_json::json!(volumes);
        let mut shared = state.volumes[0].clone();
        shared["metadata"]["name"] = "pv-shared".into();
        shared["spec"] = serde_json::json!({"nfs": {}, "claimRef": {"namespace": "kube-system", "name": "shared"}});
        state.volumes.push(shared);
    }
    let mut rollout = fixture.driver.apply(&fixture.workers_document(1, "a: 2"));
    let mut has_waited = false;
    while let Some(event) = rollout.next().await {
        if event
            .to_string()
            .contains("still draining: 1 volume is still attached")
        {
            has_waited = true;
            let mut state = fixture.kubernetes.state();
            state.nodes.get_mut(&node).unwrap()["status"]["volumesAttached"] =
                serde_json::json!([]);
            let (kubernetes, region) = (fixture.kubernetes.clone(), fixture.testbed.region());
            let (clock, node) = (fixture.testbed.clock(), node.clone());
            tokio::spawn(async move {
                clock.sleep(Duration::from_secs(1800)).await;
                assert_eq!(region.machine_named(&node).unwrap().status, "Deployed");
                kubernetes.state().attachments.clear();
            });
        }
        let is_attached = !fixture.kubernetes.state().attachments.is_empty();
        let machine = fixture.testbed.region().machine_named(&node).unwrap();
        assert!(machine.power_state == "on" || !is_attached, "{event}");
    }
    rollout.finish().await.unwrap();
    assert!(has_waited);
    let mut restart = ServiceOptions::new();
    restart.allow_power_cut = true;
    let workers = fixture.workers_document(1, "a: 2");
    let preview = fixture.driver.preview_service(&workers, &restart).await;
    assert!(preview.unwrap().feasible());
    let mut used = std::mem::take(&mut fixture.kubernetes.state().used_permissions);
    // Every user has this permission.
    used.remove("create authorization.k8s.io/selfsubjectaccessreviews");
    // Only a forced drain deletes pods, and this test forces none.
    used.insert("delete /pods".to_owned());
    assert_eq!(used, documented_permissions());
}

/// The permissions of the ClusterRole in the user guide.
fn documented_permissions() -> BTreeSet<String> {
    let guide = include_str!("../../../../docs/guide/kubernetes-workers.md");
    let list = |line: &str, name: &str| {
        let (_, rest) = line.split_once(&format!("{name}: [")).unwrap();
        let names = rest.split(']').next().unwrap().split(", ");
        let names = names.map(|name| name.trim_matches('"').to_owned());
        names.collect::<Vec<_>>()
    };
    let mut rights = BTreeSet::new();
    for line in guide.lines().filter(|line| line.contains("{apiGroups:")) {
        let group = list(line, "apiGroups").remove(0);
        for kind in list(line, "resources") {
            let verbs = list(line, "verbs").into_iter();
            rights.extend(verbs.map(|verb| format!("{verb} {group}/{kind}")));
        }
    }
    rights
}

#[tokio::test(start_paused = true)]
async fn drain_waits_for_volume_detachment_even_without_permission_to_list_volumes() {
    let fixture = start_workers_fixture().await;
    fixture
        .driver
        .apply(&fixture.workers_document(1, "a: 1"))
        .await
        .unwrap();
    let node = allocated_hostnames(&fixture.client)
        .await
        .first()
        .unwrap()
        .clone();
    let warned = async || {
        let preview = fixture
            .driver
            .preview(&fixture.workers_document(1, "a: 2"))
            .await;
        let preview = preview.unwrap();
        assert!(preview.feasible, "{preview}");
        let mut warnings = preview.warnings.iter();
        warnings.any(|it| it.to_string().contains("persistentvolumes") && it.code == "FORBIDDEN")
    };
    assert!(!warned().await);
    let kinds = ["list volumeattachments", "list persistentvolumes"];
    fixture.kubernetes.state().forbidden = kinds.map(str::to_owned).into();
    assert!(warned().await);
    fixture
        .kubernetes
        .state()
        .attach_volume("of-database", &node);
    let mut rollout = fixture.driver.apply(&fixture.workers_document(1, "a: 2"));
    let mut has_waited = false;
    while let Some(event) = rollout.next().await {
        if event.to_string().contains("1 volume is still attached") {
            has_waited = true;
            let mut state = fixture.kubernetes.state();
            state.nodes.get_mut(&node).unwrap()["status"]["volumesAttached"] =
                serde_json::json!([]);
        }
    }
    rollout.finish().await.unwrap();
    assert!(has_waited);
}

/// No kubelet confirms that the pods have ended, and a disruption budget refuses every eviction.
#[tokio::test(start_paused = true)]
async fn error_suggests_force_when_a_disruption_budget_blocks_draining_a_dead_node() {
    let fixture = start_workers_fixture().await;
    let mut workers = fixture.workers_document(1, "a: 1");
    let pool = &mut workers.document.pools[0];
    (pool.drain_deadline_s, pool.ready.within_s) = (3600, 3600);
    fixture.driver.apply(&workers).await.unwrap();
    let node = allocated_hostnames(&fixture.client)
        .await
        .first()
        .unwrap()
        .clone();
    {
        let mut state = fixture.kubernetes.state();
        state.add_web_pod();
        state.min_available = 1;
        state.mark_unreachable(&node);
    }
    fixture.driver.remove("lab", &node).await.unwrap();
    let error = fixture.driver.apply(&workers).await.unwrap_err();
    assert!(
        error.hint().unwrap().contains("`on_drain_deadline: force`"),
        "{error}"
    );
    // Follow the hint.
    let pool = &mut workers.document.pools[0];
    (pool.on_drain_deadline, pool.ready.within_s) = (OnDrainDeadline::Force, 1_000_000);
    fixture.driver.apply(&workers).await.unwrap();
    assert!(!allocated_hostnames(&fixture.client).await.contains(&node));
}

/// A node can be cordoned before its machine is annotated as leaving. Its pods must not then count as created after the
/// drain began.
#[tokio::test(start_paused = true)]
async fn all_pods_are_drained_even_if_maas_annotation_writes_fail_temporarily() {
    let fixture = start_workers_fixture().await;
    fixture
        .driver
        .apply(&fixture.workers_document(2, "a: 1"))
        .await
        .unwrap();
    for _ in 0..4 {
        fixture.kubernetes.state().add_web_pod();
    }
    let mut rollout = fixture.driver.apply(&fixture.workers_document(2, "a: 2"));
    let refused = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: Some("busy".to_owned()),
    };
    let refused = Fault::new("POST", "*/machines/*", refused).op("set_workload_annotations");
    let mut fault = None;
    while let Some(event) = rollout.next().await {
        let text = event.to_string();
        if text.contains(": selected for redeployment") && fault.is_none() {
            fault = Some(inject_fault(&fixture.testbed, refused.clone().times(4)));
        }
    }
    rollout.finish().await.unwrap();
    assert!(fault.is_some());
    let state = fixture.kubernetes.state();
    assert!(state.lost.is_empty(), "{:?}", state.lost);
}

#[tokio::test(start_paused = true)]
async fn unreachable_node_of_another_maas_user_is_not_deleted() {
    let fixture = start_workers_fixture().await;
    let mut file = fixture.workers_document(1, "a: 1");
    file.document.pools[0].same_machine = false;
    fixture.driver.apply(&file).await.unwrap();
    let (user, _) =
        driver_and_client_with_key(&fixture.testbed, fixture.testbed.maas_user_api_key());
    let theirs = user.apply(&file).await.unwrap().look.nodes.remove(0).name;
    fixture.kubernetes.state().mark_unreachable(&theirs);

    fixture.driver.apply(&file).await.unwrap();
    assert!(fixture.kubernetes.state().nodes.contains_key(&theirs));
}

#[tokio::test(start_paused = true)]
async fn node_is_matched_by_the_address_that_is_reserved_for_its_machine() {
    let fixture = start_workers_fixture().await;
    let file = fixture.workers_document(1, "a: 1");
    let worker = fixture
        .driver
        .apply(&file)
        .await
        .unwrap()
        .look
        .nodes
        .remove(0);
    let reserved = (
        "palette-maas.reserved-addresses".to_owned(),
        "10.9.9.9".to_owned(),
    );
    let machine = fixture.client.machine(&worker.uid);
    machine
        .set_workload_annotations(&[reserved].into())
        .await
        .unwrap();
    {
        let mut state = fixture.kubernetes.state();
        let node = state.nodes.get_mut(&worker.name).unwrap();
        node["spec"]["providerID"] = "".into();
        node["status"]["addresses"] = json!([{"type": "InternalIP", "address": "10.9.9.9"}]);
    }
    let applied = fixture.driver.apply(&file).await.unwrap();
    assert!(applied.look.nodes[0].ready);
}

#[tokio::test(start_paused = true)]
async fn setting_the_context_as_hinted_selects_the_right_cluster() {
    let fixture = start_workers_fixture().await;
    let mut file = fixture.workers_document(1, "a: 1");
    fixture.driver.apply(&file).await.unwrap();
    let (path, other) = (
        fixture.folder.path().join("workers.kubeconfig"),
        FakeKubernetes::start().await,
    );
    let server_of = |kubernetes: &FakeKubernetes| {
        kubernetes.write_kubeconfig(&path);
        let text = std::fs::read_to_string(&path).unwrap();
        let value = |key| {
            text.split(key)
                .nth(1)
                .unwrap()
                .lines()
                .next()
                .unwrap()
                .to_owned()
        };
        (value("server: "), value("token: "))
    };
    let ((right, token), (wrong, _)) = (server_of(&fixture.kubernetes), server_of(&other));
    let kubeconfig = json!({
        "current-context": "other",
        "contexts": [
            {"name": "lab", "context": {"cluster": "lab", "user": "pools"}},
            {"name": "other", "context": {"cluster": "other", "user": "pools"}},
        ],
        "clusters": [
            {"name": "lab", "cluster": {"server": right}},
            {"name": "other", "cluster": {"server": wrong}},
        ],
        "users": [{"name": "pools", "user": {"token": token}}],
    });
    std::fs::write(&path, kubeconfig.to_string()).unwrap();
    let error = fixture.driver.apply(&file).await.unwrap_err();
    assert!(
        error.hint().unwrap().contains("`kubernetes.context`"),
        "{error}"
    );

    file.document.kubernetes.as_mut().unwrap().context = Some("lab".to_owned());
    fixture.driver.apply(&file).await.unwrap();
}
