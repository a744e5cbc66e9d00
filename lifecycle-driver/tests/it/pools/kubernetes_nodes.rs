//! Pools whose machines are workers of a Kubernetes cluster.

use std::collections::BTreeSet;
use std::process::Command;
use std::time::Duration;

use lifecycle_core::OnDrainDeadline;
use lifecycle_core::spec::KubernetesWorkers;
use lifecycle_driver::pools::{PoolDriver, PoolsFile, ServiceOptions};
use maas_client::Client;
use sdk_transport::ErrorKind;
use serde_json::{Value, json};
use tempfile::TempDir;
use testbed::{Fault, FaultKind, Testbed};

use crate::support::events::told;
use crate::support::fake_kubernetes::Kubernetes;
use crate::support::faults::inject_fault;
use crate::support::pools::{driver_with, held, pools, region};

struct Bench {
    testbed: Testbed,
    driver: PoolDriver,
    client: Client,
    kubernetes: Kubernetes,
    folder: TempDir,
}

async fn bench() -> Bench {
    let (testbed, driver, client) = region().await;
    let kubernetes = Kubernetes::start().await;
    kubernetes.follow(&testbed);
    let folder = tempfile::tempdir().unwrap();
    kubernetes.write_kubeconfig(&folder.path().join("workers.kubeconfig"));
    Bench {
        testbed,
        driver,
        client,
        kubernetes,
        folder,
    }
}

impl Bench {
    /// Each server is installed anew itself, one at a time.
    fn workers(&self, size: u32, text: &str) -> PoolsFile {
        let mut file = pools(size, text);
        file.document.kubernetes = Some(KubernetesWorkers {
            kubeconfig: "workers.kubeconfig".to_owned(),
            context: None,
        });
        let pool = &mut file.document.pools[0];
        pool.same_machine = true;
        // The region's clock runs 3,000 times as fast as that of the test.
        pool.drain_deadline_s = 1_000_000;
        pool.ready.within_s = 1_000_000;
        let path = self.folder.path().join("pools.yaml");
        PoolsFile::new(file.document, file.positions, path.to_str().unwrap())
    }

    /// All machines are nodes that take pods, and nothing else is.
    async fn check_nodes(&self) {
        let nodes = self.kubernetes.state().nodes.clone();
        let cordoned = |node: &&Value| node["spec"]["unschedulable"] == true;
        let cordoned: Vec<&Value> = nodes.values().filter(cordoned).collect();
        assert!(cordoned.is_empty(), "{cordoned:#?}");
        let nodes: BTreeSet<String> = nodes.into_keys().collect();
        assert_eq!(nodes, held(&self.client).await);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn workers_are_drained_before_they_are_installed_anew() {
    let bench = bench().await;
    bench.driver.apply(&bench.workers(3, "a: 1")).await.unwrap();
    let first = held(&bench.client).await;
    bench.check_nodes().await;
    for _ in 0..3 {
        bench.kubernetes.state().serve();
    }
    bench.kubernetes.state().least = 3;

    let mut rollout = bench.driver.apply(&bench.workers(3, "a: 2"));
    let mut blocked = Vec::new();
    while let Some(event) = rollout.next().await {
        let text = event.to_string();
        assert!(!text.contains("provisioning"), "it was complete once");
        if text.contains("not drained yet: the disruption budget shop/web keeps shop/web-") {
            blocked.push(text);
            let (kubernetes, clock) = (bench.kubernetes.clone(), bench.testbed.clock());
            tokio::spawn(async move {
                clock.sleep(Duration::from_secs(1800)).await;
                assert_eq!(kubernetes.state().evicted, 0);
                kubernetes.state().least = 2;
            });
        } else {
            let state = bench.kubernetes.state();
            assert!(state.serving() >= state.least, "{text}");
        }
    }
    rollout.finish().await.unwrap();
    assert_eq!(blocked.len(), 1, "{blocked:?}");
    assert_eq!(held(&bench.client).await, first);
    bench.check_nodes().await;
    {
        let state = bench.kubernetes.state();
        assert!(state.lost.is_empty(), "{:?}", state.lost);
        assert!(
            state.evicted >= 3 && state.deleted == 0,
            "{}",
            state.evicted
        );
    }

    // Fewer machines: their nodes go, too.
    bench.driver.apply(&bench.workers(1, "a: 2")).await.unwrap();
    bench.check_nodes().await;
    assert_eq!(bench.kubernetes.state().serving(), 3);
    bench.kubernetes.state().least = 0;
    bench.driver.apply(&bench.workers(0, "a: 2")).await.unwrap();
    assert!(held(&bench.client).await.is_empty());
    bench.check_nodes().await;
    assert!(bench.kubernetes.state().lost.is_empty());
}

#[tokio::test(flavor = "multi_thread")]
async fn nodes_are_drained_before_the_machines_of_a_document_are_given_back() {
    let bench = bench().await;
    let workers = bench.workers(2, "a: 1");
    bench.driver.apply(&workers).await.unwrap();
    let machines = held(&bench.client).await;
    bench.kubernetes.state().serve();
    bench.kubernetes.state().least = 1;

    // Nowhere is room for the only pod, so it keeps its node.
    let mut deletion = bench.driver.give_back(&workers);
    while let Some(event) = deletion.next().await {
        if event
            .to_string()
            .contains("the disruption budget shop/web keeps")
        {
            assert_eq!(bench.kubernetes.state().serving(), 1);
            bench.kubernetes.state().least = 0;
        }
    }
    let released = deletion.finish().await.unwrap();
    assert_eq!(
        released.machines.into_iter().collect::<BTreeSet<_>>(),
        machines
    );
    assert!(held(&bench.client).await.is_empty());
    bench.check_nodes().await;
    let state = bench.kubernetes.state();
    assert!(
        state.lost.is_empty() && state.evicted > 0,
        "{:?}",
        state.lost
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cluster_that_does_not_answer_for_an_hour_is_waited_for() {
    let bench = bench().await;
    bench.driver.apply(&bench.workers(2, "a: 1")).await.unwrap();
    bench.kubernetes.state().serve();
    let mut watch = bench.driver.keep(bench.workers(2, "a: 2"));
    let mut events = Vec::new();
    while let Some(event) = watch.next().await {
        events.push(event.to_string());
        let text = events.last().unwrap();
        if text.contains("cordoning") && !events.iter().any(|it| it.contains("tried again")) {
            bench.kubernetes.state().is_down = true;
            let (kubernetes, clock) = (bench.kubernetes.clone(), bench.testbed.clock());
            tokio::spawn(async move {
                clock.sleep(Duration::from_secs(3600)).await;
                kubernetes.state().is_down = false;
            });
        } else if text.contains("all is as described") {
            break;
        }
    }
    drop(watch);
    let failures = events.iter().filter(|it| it.contains("tried again"));
    assert!(failures.count() > 0, "{events:#?}");
    bench.check_nodes().await;
    assert!(bench.kubernetes.state().lost.is_empty());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_program_that_is_stopped_anywhere_leaves_no_node_cordoned() {
    let bench = bench().await;
    bench.driver.apply(&bench.workers(2, "a: 1")).await.unwrap();
    for _ in 0..2 {
        bench.kubernetes.state().serve();
    }
    bench.kubernetes.state().least = 1;
    // Each run ends one event later than the one before, and begins from nothing.
    for events in 1.. {
        let text = if events % 3 == 0 { "a: 1" } else { "a: 2" };
        let mut operation = bench.driver.apply(&bench.workers(2, text));
        let mut seen = 0;
        while seen < events && operation.next().await.is_some() {
            seen += 1;
        }
        if seen < events {
            operation.finish().await.unwrap();
            break;
        }
    }
    bench.check_nodes().await;
    let state = bench.kubernetes.state();
    assert!(state.lost.is_empty(), "{:?}", state.lost);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_drain_that_is_taken_back_uncordons() {
    let bench = bench().await;
    bench.driver.apply(&bench.workers(2, "a: 1")).await.unwrap();
    bench.kubernetes.state().serve();
    bench.kubernetes.state().least = 1;
    let mut rollout = bench.driver.apply(&bench.workers(2, "a: 2"));
    while let Some(event) = rollout.next().await {
        if event.to_string().contains("not drained yet") {
            break;
        }
    }
    drop(rollout);
    let (applied, events) = told(bench.driver.apply(&bench.workers(2, "a: 1"))).await;
    applied.unwrap();
    assert!(
        events
            .iter()
            .any(|it| it.to_string().contains("uncordoning")),
        "{events:?}"
    );
    bench.check_nodes().await;
    assert_eq!(bench.kubernetes.state().evicted, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn the_deadline_of_a_drain_overrules_a_budget_only_if_asked_to() {
    let bench = bench().await;
    let workers = |text: &str, on_drain_deadline| {
        let mut file = bench.workers(2, text);
        let pool = &mut file.document.pools[0];
        (pool.drain_deadline_s, pool.on_drain_deadline) = (60, on_drain_deadline);
        file
    };
    let waits = workers("a: 1", OnDrainDeadline::Wait);
    bench.driver.apply(&waits).await.unwrap();
    bench.kubernetes.state().serve();
    bench.kubernetes.state().least = 1;
    let waits = workers("a: 2", OnDrainDeadline::Wait);
    let mut rollout = bench.driver.apply(&waits);
    while rollout.next().await.is_some() {}
    let error = rollout.finish().await;
    let error = error.unwrap_err().to_string();
    let names = held(&bench.client).await;
    let is_told = |name: &String| {
        error.contains(&format!(
            "the drain of {name} is held up by pdb shop/web: shop/web-"
        ))
    };
    assert!(names.iter().any(is_told), "{error}");
    assert_eq!(bench.kubernetes.state().deleted, 0);

    let forces = workers("a: 2", OnDrainDeadline::Force);
    bench.driver.apply(&forces).await.unwrap();
    bench.check_nodes().await;
    assert!(bench.kubernetes.state().deleted > 0);
    assert!(bench.kubernetes.state().lost.is_empty());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_a_person_cordoned_is_left_alone() {
    let bench = bench().await;
    let workers = |text: &str| {
        let mut file = bench.workers(2, text);
        // One may be missing, and the other one is replaced.
        file.document.pools[0].max_parallel = 2;
        file
    };
    bench.driver.apply(&workers("a: 1")).await.unwrap();
    let name = held(&bench.client).await.pop_first().unwrap();
    let cordon = |it: bool| {
        bench.kubernetes.state().nodes.get_mut(&name).unwrap()["spec"]["unschedulable"] = it.into();
    };
    cordon(true);
    let (applied, events) = told(bench.driver.apply(&workers("a: 2"))).await;
    applied.unwrap();
    let events: Vec<String> = events.iter().map(ToString::to_string).collect();
    let is_told = |words: &str| events.iter().any(|event| event.contains(words));
    assert!(is_told(&format!("{name} is left alone")), "{events:#?}");
    assert!(!is_told(&format!("giving {name} back")), "{events:#?}");
    cordon(false);
    let preview = bench.driver.preview(&workers("a: 2")).await;
    assert_eq!(preview.unwrap().releases, [name]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cluster_that_cannot_be_used_is_refused_before_a_machine_is_taken() {
    let bench = bench().await;
    let refused = async |file: &PoolsFile, words: &[&str]| {
        let error = bench.driver.apply(file).await.unwrap_err();
        let text = format!("{error:?} {error}");
        for word in words {
            assert!(text.contains(word), "{word}: {text}");
        }
        assert!(held(&bench.client).await.is_empty(), "{text}");
        error
    };
    let file = bench.workers(1, "a: 1");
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
    refused(&other, &["has no context other", "it has lab"]).await;

    let known = std::fs::read_to_string(bench.folder.path().join("workers.kubeconfig")).unwrap();
    let changed = |from: &str, to: &str| {
        assert!(known.contains(from));
        std::fs::write(bench.folder.path().join("changed"), known.replace(from, to)).unwrap();
        naming("changed", None)
    };
    let program = changed("user: pools", "user: somebody");
    refused(&program, &["cannot run", "log-in", "service account"]).await;
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let nobody = listener.local_addr().unwrap().to_string();
    drop(listener);
    let server = known.split("server: http://").nth(1).unwrap();
    let server = server.lines().next().unwrap();
    let error = refused(&changed(server, &nobody), &["cannot connect to"]).await;
    assert_eq!(error.kind(), ErrorKind::Connect);

    bench.kubernetes.write_admin_conf(bench.folder.path()).await;
    let admin = naming("admin.conf", None);
    assert!(bench.driver.preview(&admin).await.unwrap().feasible);
    if cfg!(unix) {
        let program = naming("program.conf", None);
        assert!(bench.driver.preview(&program).await.unwrap().feasible);
    }
    bench.kubernetes.state().is_expired = true;
    refused(&file, &["have expired or were withdrawn"]).await;
    bench.kubernetes.state().is_expired = false;
    let forbidden = ["delete nodes", "create pods/eviction", "delete pods"];
    bench.kubernetes.state().forbidden = forbidden.map(str::to_owned).into();
    let words = [
        "may not delete nodes, create pods/eviction",
        "kubectl auth can-i",
    ];
    refused(&file, &words).await;
    bench.kubernetes.state().forbidden.clear();

    // A machine that joins as a control plane ends it.
    let label = "node-role.kubernetes.io/control-plane";
    bench.driver.apply(&file).await.unwrap();
    for node in bench.kubernetes.state().nodes.values_mut() {
        node["metadata"]["labels"][label] = "".into();
    }
    let error = bench
        .driver
        .apply(&bench.workers(1, "a: 2"))
        .await
        .unwrap_err();
    assert!(
        error.to_string().contains("runs a control plane"),
        "{error}"
    );
    assert_eq!(held(&bench.client).await.len(), 1);
}

/// The stand-in means by nodes, pods and evictions what Kubernetes does.
#[tokio::test(flavor = "multi_thread")]
async fn kubectl_drains_the_same_node() {
    let kubernetes = Kubernetes::start().await;
    let folder = tempfile::tempdir().unwrap();
    kubernetes.write_admin_conf(folder.path()).await;
    let file = folder.path().join("admin.conf");
    {
        let mut state = kubernetes.state();
        state.join("node-1", "abc001");
        state.serve();
        state.join("node-2", "abc002");
        state.least = 1;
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
    let Some(text) = run(drain).await else {
        eprintln!("there is no kubectl: nothing is compared");
        return;
    };
    assert!(text.contains("node/node-1 cordoned"), "{text}");
    assert!(
        text.contains("would violate the pod's disruption budget"),
        "{text}"
    );
    kubernetes.state().least = 0;
    let text = run(drain).await.unwrap();
    assert!(text.contains("node/node-1 drained"), "{text}");
    {
        let state = kubernetes.state();
        assert_eq!((state.evicted, state.serving()), (1, 1));
    }
    let text = run("uncordon node-1").await.unwrap();
    assert!(text.contains("node/node-1 uncordoned"), "{text}");
}

/// A kubeconfig's current context is whatever somebody has chosen last.
#[tokio::test(flavor = "multi_thread")]
async fn another_cluster_than_the_one_that_machines_have_joined_is_left_alone() {
    let bench = bench().await;
    bench.driver.apply(&bench.workers(2, "a: 1")).await.unwrap();
    bench.kubernetes.state().serve();
    let first = held(&bench.client).await;
    let nodes = bench.kubernetes.state().nodes.clone();
    let config = bench.folder.path().join("workers.kubeconfig");
    // It has nodes of the same names on other servers, or of other names.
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
            "its provider id is maas:///default/zz0000",
            by_provider_id as fn(&mut Value),
        ),
        ("its addresses are 172.31.9.1", by_address),
        ("has no node for any machine of lab", by_name),
    ];
    for (why, change) in cases {
        let other = Kubernetes::start().await;
        for (name, node) in &nodes {
            let mut node = node.clone();
            change(&mut node);
            other.state().nodes.insert(name.clone(), node);
        }
        other.write_kubeconfig(&config);
        let before = other.state().nodes.clone();
        let smaller = bench.workers(1, "a: 1");
        let preview = bench.driver.preview(&smaller).await.unwrap();
        assert!(
            !preview.feasible && preview.to_string().contains(why),
            "{preview}"
        );
        for refused in [
            bench.driver.apply(&smaller).await.unwrap_err(),
            bench.driver.give_back(&smaller).await.unwrap_err(),
        ] {
            assert_eq!(refused.code(), "E_OTHER_CLUSTER", "{refused}");
            assert!(refused.message().contains(why), "{refused}");
        }
        assert_eq!(other.state().nodes, before);
        assert_eq!(held(&bench.client).await, first);
    }
    // Without a provider id of MAAS a common address tells.
    for (name, node) in &mut bench.kubernetes.state().nodes {
        let machine = bench.testbed.region().machine_named(name).unwrap();
        let address = serde_json::json!({"type": "InternalIP", "address": machine.ip_addresses[0]});
        node["status"]["addresses"] = serde_json::json!([address]);
        node["spec"]["providerID"] = "".into();
    }
    bench.kubernetes.write_kubeconfig(&config);
    bench.driver.apply(&bench.workers(1, "a: 1")).await.unwrap();
    assert_eq!(held(&bench.client).await.len(), 1);
    assert!(bench.kubernetes.state().lost.is_empty());
}

/// `kubectl drain` waits for the pods that it finds, and Cluster API for what the label of a pod says.
#[tokio::test(flavor = "multi_thread")]
async fn a_drain_waits_for_the_pods_that_are_meant() {
    let bench = bench().await;
    bench.driver.apply(&bench.workers(1, "a: 1")).await.unwrap();
    let node = held(&bench.client).await.first().unwrap().clone();
    let (guarded, report, daemon) = {
        let mut state = bench.kubernetes.state();
        state.place("operator", &node, None);
        let guarded = state.place("guarded", &node, None);
        state.guarded_twice = Some(guarded.clone());
        let report = state.place("report", &node, Some("wait-completed"));
        (guarded, report, state.place("daemon", &node, Some("skip")))
    };
    {
        let mut state = bench.kubernetes.state();
        let typed = state.place("typed", &node, None);
        let pod = state.pods.get_mut(&typed).unwrap();
        pod["metadata"]["ownerReferences"] = serde_json::json!([]);
        pod["spec"]["volumes"] = serde_json::json!([{"name": "results", "emptyDir": {}}]);
        // One volume belongs to a pod that stays.
        let volume =
            serde_json::json!({"name": "data", "persistentVolumeClaim": {"claimName": "a"}});
        state.pods.get_mut(&daemon).unwrap()["spec"]["volumes"] = serde_json::json!([volume]);
        let attached = serde_json::json!([{"name": "csi^a"}, {"name": "csi^b"}]);
        state.nodes.get_mut(&node).unwrap()["status"]["volumesAttached"] = attached;
    }
    let preview = bench
        .driver
        .preview(&bench.workers(1, "a: 2"))
        .await
        .unwrap();
    let said = "end for good with their node: kube-system/typed-";
    assert!(preview.to_string().contains(said), "{preview}");
    assert!(preview.to_string().contains("`emptyDir`"), "{preview}");
    let mut rollout = bench.driver.apply(&bench.workers(1, "a: 2"));
    let (mut is_guarded, mut is_running, mut is_attached) = (true, true, true);
    while let Some(event) = rollout.next().await {
        let text = event.to_string();
        if text.contains("more than one PodDisruptionBudget") {
            assert!(text.contains(&guarded), "{text}");
            bench.kubernetes.state().guarded_twice = None;
            is_guarded = false;
        } else if text.contains("runs to its end") || text.contains("run to its end") {
            assert!(text.contains(&report), "{text}");
            let mut state = bench.kubernetes.state();
            state.pods.get_mut(&report).unwrap()["status"]["phase"] = "Succeeded".into();
            is_running = false;
        } else if text.contains("is drained, and a volume is still attached") {
            assert!(
                held(&bench.client).await.contains(&node),
                "it keeps its power"
            );
            let mut state = bench.kubernetes.state();
            state.nodes.get_mut(&node).unwrap()["status"]["volumesAttached"] =
                serde_json::json!([]);
            is_attached = false;
        }
    }
    rollout.finish().await.unwrap();
    assert!(!is_guarded && !is_running && !is_attached);
    let state = bench.kubernetes.state();
    assert!(state.left.contains(&guarded));
    assert!(!state.left.contains(&report) && !state.left.contains(&daemon));
    let operators = state.left.iter().filter(|pod| pod.contains("operator"));
    assert_eq!(operators.count(), 1, "it would come again and again");
}

/// Of two volumes one belongs to a pod that stays. The node forgets the other one before its driver has detached it.
#[tokio::test(flavor = "multi_thread")]
async fn a_server_keeps_its_power_until_drivers_have_detached_its_volumes() {
    let bench = bench().await;
    bench.driver.apply(&bench.workers(1, "a: 1")).await.unwrap();
    let node = held(&bench.client).await.first().unwrap().clone();
    {
        let mut state = bench.kubernetes.state();
        state.serve();
        let daemon = state.place("daemon", &node, Some("skip"));
        state.attach("of-daemon", &node);
        state.attach("of-database", &node);
        // This one is on a network, and never attached to a node.
        let volumes = ["of-daemon", "shared"].map(|claim| {
            serde_json::json!({"name": claim, "persistentVolumeClaim": {"claimName": claim}})
        });
        state.pods.get_mut(&daemon).unwrap()["spec"]["volumes"] = serde_json::json!(volumes);
        let mut shared = state.volumes[0].clone();
        shared["metadata"]["name"] = "pv-shared".into();
        shared["spec"] = serde_json::json!({"nfs": {}, "claimRef": {"namespace": "kube-system", "name": "shared"}});
        state.volumes.push(shared);
    }
    let mut rollout = bench.driver.apply(&bench.workers(1, "a: 2"));
    let mut has_waited = false;
    while let Some(event) = rollout.next().await {
        if event
            .to_string()
            .contains("is drained, and a volume is still attached")
        {
            has_waited = true;
            let mut state = bench.kubernetes.state();
            state.nodes.get_mut(&node).unwrap()["status"]["volumesAttached"] =
                serde_json::json!([]);
            let (kubernetes, region) = (bench.kubernetes.clone(), bench.testbed.region());
            let (clock, node) = (bench.testbed.clock(), node.clone());
            tokio::spawn(async move {
                clock.sleep(Duration::from_secs(1800)).await;
                assert_eq!(region.machine_named(&node).unwrap().status, "Deployed");
                kubernetes.state().attachments.clear();
            });
        }
        let is_attached = !bench.kubernetes.state().attachments.is_empty();
        let machine = bench.testbed.region().machine_named(&node).unwrap();
        assert!(machine.power_state == "on" || !is_attached, "{event}");
    }
    rollout.finish().await.unwrap();
    assert!(has_waited);
    let mut restart = ServiceOptions::new();
    restart.allow_power_cut = true;
    let workers = bench.workers(1, "a: 2");
    let preview = bench.driver.preview_service(&workers, &restart).await;
    assert!(preview.unwrap().feasible());
    let mut used = std::mem::take(&mut bench.kubernetes.state().used);
    // Everybody may ask that.
    used.remove("create authorization.k8s.io/selfsubjectaccessreviews");
    // Nothing was forced.
    used.insert("delete /pods".to_owned());
    assert_eq!(used, role_of_the_guide());
}

/// What the ClusterRole in the guide allows.
fn role_of_the_guide() -> BTreeSet<String> {
    let guide = include_str!("../../../../docs/guide/machine-pools.md");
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

#[tokio::test(flavor = "multi_thread")]
async fn whoever_may_not_read_volumes_is_warned_and_drains_by_their_number() {
    let bench = bench().await;
    bench.driver.apply(&bench.workers(1, "a: 1")).await.unwrap();
    let node = held(&bench.client).await.first().unwrap().clone();
    let warned = async || {
        let preview = bench.driver.preview(&bench.workers(1, "a: 2")).await;
        let preview = preview.unwrap();
        assert!(preview.feasible, "{preview}");
        let mut warnings = preview.warnings.iter();
        warnings.any(|it| it.message.contains("persistentvolumes") && it.code == "FORBIDDEN")
    };
    assert!(!warned().await);
    let kinds = ["list volumeattachments", "list persistentvolumes"];
    bench.kubernetes.state().forbidden = kinds.map(str::to_owned).into();
    assert!(warned().await);
    bench.kubernetes.state().attach("of-database", &node);
    let mut rollout = bench.driver.apply(&bench.workers(1, "a: 2"));
    let mut has_waited = false;
    while let Some(event) = rollout.next().await {
        if event.to_string().contains("a volume is still attached") {
            has_waited = true;
            let mut state = bench.kubernetes.state();
            state.nodes.get_mut(&node).unwrap()["status"]["volumesAttached"] =
                serde_json::json!([]);
        }
    }
    rollout.finish().await.unwrap();
    assert!(has_waited);
}

/// Nobody confirms that its pods have ended, and a budget refuses each eviction.
#[tokio::test(flavor = "multi_thread")]
async fn a_dead_server_behind_a_budget_is_reported_with_what_helps() {
    let bench = bench().await;
    let mut workers = bench.workers(1, "a: 1");
    let pool = &mut workers.document.pools[0];
    (pool.drain_deadline_s, pool.ready.within_s) = (3600, 3600);
    bench.driver.apply(&workers).await.unwrap();
    let node = held(&bench.client).await.first().unwrap().clone();
    {
        let mut state = bench.kubernetes.state();
        state.serve();
        state.least = 1;
        state.fall_silent(&node);
    }
    bench.driver.remove("lab", &node).await.unwrap();
    let error = bench.driver.apply(&workers).await.unwrap_err();
    assert!(
        error.hint().unwrap().contains("`on_drain_deadline: force`"),
        "{error}"
    );
}

/// A node can be cordoned before it is written on its machine that it leaves: its pods are no newcomers then.
#[tokio::test(flavor = "multi_thread")]
async fn no_pod_is_left_on_a_node_because_a_note_came_late() {
    let bench = bench().await;
    bench.driver.apply(&bench.workers(2, "a: 1")).await.unwrap();
    for _ in 0..4 {
        bench.kubernetes.state().serve();
    }
    let mut rollout = bench.driver.apply(&bench.workers(2, "a: 2"));
    let refused = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: Some("busy".to_owned()),
    };
    let refused = Fault::new("POST", "*/machines/*", refused).op("set_workload_annotations");
    let mut fault = None;
    while let Some(event) = rollout.next().await {
        let text = event.to_string();
        if text.contains("is next to go") && fault.is_none() {
            fault = Some(inject_fault(&bench.testbed, refused.clone().times(4)));
        }
    }
    rollout.finish().await.unwrap();
    assert!(fault.is_some());
    let state = bench.kubernetes.state();
    assert!(state.lost.is_empty(), "{:?}", state.lost);
}

#[tokio::test(flavor = "multi_thread")]
async fn unreachable_node_of_another_maas_user_is_not_deleted() {
    let bench = bench().await;
    let mut file = bench.workers(1, "a: 1");
    file.document.pools[0].same_machine = false;
    bench.driver.apply(&file).await.unwrap();
    let (user, _) = driver_with(&bench.testbed, bench.testbed.maas_user_api_key());
    let theirs = user.apply(&file).await.unwrap().look.nodes.remove(0).name;
    bench.kubernetes.state().fall_silent(&theirs);

    bench.driver.apply(&file).await.unwrap();
    assert!(bench.kubernetes.state().nodes.contains_key(&theirs));
}

#[tokio::test(flavor = "multi_thread")]
async fn node_is_matched_by_the_address_that_is_reserved_for_its_machine() {
    let bench = bench().await;
    let file = bench.workers(1, "a: 1");
    let worker = bench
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
    let machine = bench.client.machine(&worker.uid);
    machine
        .set_workload_annotations(&[reserved].into())
        .await
        .unwrap();
    {
        let mut state = bench.kubernetes.state();
        let node = state.nodes.get_mut(&worker.name).unwrap();
        node["spec"]["providerID"] = "".into();
        node["status"]["addresses"] = json!([{"type": "InternalIP", "address": "10.9.9.9"}]);
    }
    let applied = bench.driver.apply(&file).await.unwrap();
    assert!(applied.look.nodes[0].ready);
}
