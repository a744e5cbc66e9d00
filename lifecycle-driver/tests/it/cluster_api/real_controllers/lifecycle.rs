//! Cluster lifecycle scenarios against Cluster API's real controllers.

use std::collections::BTreeSet;
use std::io::Write as _;
use std::time::Duration;

use lifecycle_core::spec::{ClusterDocument, KubernetesWorkers};
use lifecycle_driver::pools::ServiceOptions;
use lifecycle_driver::{APPROVAL_NEEDED, AppliedCluster, ApplyOptions, ClusterApiDriver};
use maas_client::{MachineFilter, NodeStatus, UploadOptions};
use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use crate::support::event_collection::{format_events, run_with_events};
use crate::support::pools_fixture::{allocated_hostnames, driver_and_client, storage_pool};
use crate::support::real_management_cluster::RealManagementCluster;
use crate::support::request_history::{assert_no_power_cuts, shut_down_hook};
use crate::support::running_clock::maas_client;
use crate::support::sample_documents::small_cluster_api_cluster;

async fn apply(driver: &ClusterApiDriver, document: &ClusterDocument) -> AppliedCluster {
    driver.apply(document, &ApplyOptions::new()).await.unwrap()
}

/// Applies a change that replaces machines, after checking that it requires approval.
async fn apply_with_approval(
    driver: &ClusterApiDriver,
    document: &ClusterDocument,
) -> AppliedCluster {
    let refused = driver.apply(document, &ApplyOptions::new()).await;
    assert_eq!(refused.unwrap_err().code(), APPROVAL_NEEDED);
    let approved = ApplyOptions::new().approve_repave(true);
    driver.apply(document, &approved).await.unwrap()
}

fn ready_node_uids(cluster: &AppliedCluster) -> BTreeSet<String> {
    let nodes = cluster.look.nodes.iter();
    assert!(nodes.clone().all(|node| node.ready), "{cluster}");
    nodes.map(|node| node.uid.clone()).collect()
}

/// Creates, reapplies, scales up, rolls, upgrades across several minor versions, and deletes a cluster.
async fn check_full_lifecycle(management: &RealManagementCluster) {
    let driver = management.driver("life");
    let key = management.testbed.maas_api_key().to_owned();
    let maas = maas_client(&management.testbed, &key);
    let mut image = tempfile::NamedTempFile::new().unwrap();
    for name in ["custom/u-2204-0-k-1335-0", "custom/u-2204-0-k-1341-0"] {
        image.write_all(name.as_bytes()).unwrap();
        let path = image.path().to_str().unwrap();
        let (images, options) = (maas.boot_resources(), UploadOptions::new());
        let uploaded = images.upload(name, "amd64/generic", path, &options);
        uploaded.await.unwrap();
    }
    let mut wanted = small_cluster_api_cluster("edge", 2);
    let addon = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "plugin", "namespace": "default"}});
    wanted.addons = vec![format!("---\n{addon}\n")];
    let preview = driver.preview(&wanted).await.unwrap();
    assert!(
        preview.is_new && preview.plan.duration_p50_s > 600,
        "{preview}"
    );
    let created = apply(&driver, &wanted).await;
    assert!(created.is_new && created.look.is_running_and_healthy());
    let first = ready_node_uids(&created);
    assert_eq!(first.len(), 3);

    let path =
        "/apis/addons.cluster.x-k8s.io/v1beta2/namespaces/life/clusterresourcesetbindings/edge";
    let binding = management.call("GET", path, None).await;
    let applied = binding.pointer("/spec/bindings/0/resources/0/applied");
    assert_eq!(applied, Some(&json!(true)), "{binding}");

    // Neither the same document nor the output of `describe` changes anything.
    for same in [wanted.clone(), driver.describe("edge").await.unwrap()] {
        let preview = driver.preview(&same).await.unwrap();
        assert!(preview.feasible && preview.changes.is_empty(), "{preview}");
        assert_eq!(ready_node_uids(&apply(&driver, &same).await), first);
    }

    wanted.workers[0].size = 3;
    let mut canary = wanted.workers[0].clone();
    (canary.name, canary.size) = ("canary".to_owned(), 1);
    wanted.workers.push(canary);
    wanted.update_order = vec!["canary".to_owned()];
    let preview = driver.preview(&wanted).await.unwrap();
    assert!(preview.replaces.is_empty(), "{preview}");
    let grown = apply(&driver, &wanted).await;
    assert!(ready_node_uids(&grown).is_superset(&first) && grown.look.nodes.len() == 5);

    // A new worker template replaces the workers, but not the control plane.
    wanted.workers[0].machines.min_cpu += 1;
    let preview = driver.preview(&wanted).await.unwrap();
    assert_eq!(preview.replaces.len(), 3, "{preview}");
    assert!(preview.plan.duration_p50_s > 600, "{preview}");
    let rolled = ready_node_uids(&apply_with_approval(&driver, &wanted).await);
    assert_eq!(rolled.intersection(&ready_node_uids(&grown)).count(), 2);

    // An upgrade by two minor versions passes through the intermediate version.
    wanted.kubernetes_version = "1.34.1".parse().ok();
    wanted.image = Some("custom/u-2204-0-k-1341-0".to_owned());
    let approved = ApplyOptions::new().approve_repave(true);
    let (upgraded, events) = run_with_events(driver.apply(&wanted, &approved)).await;
    let upgraded = upgraded.unwrap();
    assert!(ready_node_uids(&upgraded).is_disjoint(&rolled));
    let steps = format_events(&events);
    let order = [
        "replacing control plane nodes (Kubernetes 1.33.5)",
        "replacing control plane nodes (Kubernetes 1.34.1)",
        "updating workers for pool canary (Kubernetes 1.34.1)",
        "updating workers for pool workers (Kubernetes 1.34.1)",
    ];
    let places = order.map(|step| steps.find(step).expect(step));
    assert!(places.is_sorted(), "{steps}");
    let current = driver.describe("edge").await.unwrap();
    assert_eq!(current.kubernetes_version, wanted.kubernetes_version);

    // Scaling down removes the node in `remove_first`.
    let mut nodes = upgraded.look.nodes.iter();
    let named = nodes.rfind(|node| node.pool == "workers").unwrap();
    (wanted.workers[0].size, wanted.workers[0].remove_first) = (2, vec![named.name.clone()]);
    let preview = driver.preview(&wanted).await.unwrap().to_string();
    assert!(
        preview.contains(&format!("remove {}", named.name)),
        "{preview}"
    );
    let smaller = ready_node_uids(&apply(&driver, &wanted).await);
    assert!(smaller.len() == 4 && !smaller.contains(&named.uid));

    let kubeconfig = driver.kubeconfig("edge").await.unwrap();
    assert!(kubeconfig.expose().contains("server: https://127.0.0.1"));
    let deleted = driver.delete("edge").await.unwrap();
    assert!(deleted.leftovers.is_empty(), "{deleted}");
    assert!(deleted.machines.iter().all(|machine| machine.back));
    let kinds = ("infrastructure.cluster.x-k8s.io/v1beta1", "maasmachines");
    assert!(
        management
            .list_names(kinds.0, "life", kinds.1)
            .await
            .is_empty()
    );
    let error = driver.delete("edge").await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
}

/// Without a free machine, `apply` waits and reports the reason. It can be resumed after an interruption.
async fn check_wait_for_free_machine(management: &RealManagementCluster) {
    let driver = management.driver("spare");
    let mut wanted = small_cluster_api_cluster("large", 1);
    wanted.workers[0].machines.min_cpu = 500;
    let error = error_message(driver.apply(&wanted, &ApplyOptions::new()).await);
    assert!(
        error.contains(r#"not enough machines for pool "workers": need 1, found 0"#),
        "{error}"
    );
    let mut waiting = driver.apply(&wanted, &ApplyOptions::new().ignore_blockers(true));
    let mut last_event = String::new();
    while !last_event.contains(
        r#"no machine with 500 CPUs and 8192 MiB memory is available in resource pool "default""#,
    ) {
        last_event = waiting.next().await.expect("it waits").to_string();
    }
    let remaining = waiting.remainder().to_string();
    assert!(
        remaining.contains("rollout of large in the background; run `apply` again"),
        "{remaining}"
    );
    drop(waiting);
    // Lowering the requirements replaces the Machine that was never allocated.
    wanted.workers[0].machines.min_cpu = 2;
    let applied = apply(&driver, &wanted).await;
    assert!(!applied.is_new);
    assert_eq!(ready_node_uids(&applied).len(), 2);
    driver.delete("large").await.unwrap();
}

/// A missing image would make the provider allocate and release machines forever, so nothing is applied.
async fn check_missing_image_is_rejected(management: &RealManagementCluster) {
    let driver = management.driver("image");
    let mut wanted = small_cluster_api_cluster("blind", 1);
    wanted.image = Some("ubuntu/jamy".to_owned());
    let error = driver.apply(&wanted, &ApplyOptions::new()).await;
    let error = error.unwrap_err();
    assert!(
        error
            .to_string()
            .contains(r#"image "ubuntu/jamy" is not available in MAAS"#),
        "{error}"
    );
    assert!(
        error
            .to_string()
            .contains(r#"did you mean "ubuntu/jammy"?"#),
        "{error}"
    );
    assert!(
        management
            .list_names("cluster.x-k8s.io/v1beta2", "image", "clusters")
            .await
            .is_empty()
    );
}

/// Writes of a controller's kinds fail while it restarts, and are retried.
async fn check_controller_restart_is_survived(management: &RealManagementCluster) {
    let driver = management.driver("restart");
    let wanted = small_cluster_api_cluster("patient", 1);
    let (applied, ()) = tokio::join!(
        driver.apply(&wanted, &ApplyOptions::new()),
        management.restart("controlplane", "5"),
    );
    assert_eq!(ready_node_uids(&applied.unwrap()).len(), 2);
    driver.delete("patient").await.unwrap();
}

fn error_message(outcome: Result<AppliedCluster, Error>) -> String {
    outcome.unwrap_err().to_string()
}

/// Fields and clusters of other field managers are neither overwritten nor deleted.
async fn check_foreign_objects_are_untouched(management: &RealManagementCluster) {
    let driver = management.driver("others");
    let mut wanted = small_cluster_api_cluster("shared", 1);
    apply(&driver, &wanted).await;
    let path = "/apis/cluster.x-k8s.io/v1beta2/namespaces/others";
    let pool = format!("{path}/machinedeployments/shared-workers?fieldManager=other-tool");
    let change = json!({"spec": {"replicas": 2}});
    management.call("PATCH", &pool, Some(change)).await;
    wanted.workers[0].size = 3;
    let error = error_message(driver.apply(&wanted, &ApplyOptions::new()).await);
    assert!(
        error.contains(r#"cannot apply MachineDeployment "shared-workers""#)
            && error.contains("fields: spec.replicas; owned by: other-tool"),
        "{error}"
    );

    let reference =
        |group: &str, kind: &str| json!({"apiGroup": group, "kind": kind, "name": "other"});
    let cluster = json!({
        "apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": {"name": "other"},
        "spec": {
            "infrastructureRef": reference("infrastructure.cluster.x-k8s.io", "MaasCluster"),
            "controlPlaneRef": reference("controlplane.cluster.x-k8s.io", "KubeadmControlPlane"),
        },
    });
    management
        .call("POST", &format!("{path}/clusters"), Some(cluster))
        .await;
    let error = error_message(
        driver
            .apply(&small_cluster_api_cluster("other", 1), &ApplyOptions::new())
            .await,
    );
    assert!(
        error.contains(r#"cluster "other" already exists in namespace "others""#),
        "{error}"
    );
    let error = driver.delete("other").await.unwrap_err();
    assert!(
        error
            .to_string()
            .contains("was not created by palette-maas"),
        "{error}"
    );
    driver.delete("shared").await.unwrap();
}

/// Creates a cluster as Argo CD would from manifests in a repository.
async fn create_as_argo_cd(management: &RealManagementCluster) -> ClusterDocument {
    let mut wanted = small_cluster_api_cluster("kept", 0);
    wanted.workers.clear();
    management.create_namespace("followed", json!([])).await;
    let options = cluster_api::Options::new().namespace("followed");
    let manifests = cluster_api::manifests(&wanted, &options).unwrap();
    for object in manifests.objects {
        management.create_as("argocd-controller", object).await;
    }
    wanted
}

/// A cluster that Argo CD manages is neither deleted nor overwritten.
async fn check_argo_cd_cluster_is_untouched(
    management: &RealManagementCluster,
    mut wanted: ClusterDocument,
) {
    let driver = management.driver("followed");
    let error = driver.delete("kept").await.unwrap_err().to_string();
    assert!(
        error.contains(r#"cluster "kept": Argo CD manages it"#),
        "{error}"
    );
    let applied = apply(&driver, &wanted).await;
    assert!(!applied.is_new && applied.changes.is_empty(), "{applied}");
    wanted.control_plane.machines.min_cpu += 1;
    let error = error_message(driver.apply(&wanted, &ApplyOptions::new()).await);
    let conflict = "fields: spec.machineTemplate.spec.infrastructureRef.name";
    assert!(error.contains(conflict), "{error}");
    assert!(error.contains("owned by: argocd-controller"), "{error}");
    // Once the Cluster object is deleted externally, `delete` waits for its machines.
    let path = "/apis/cluster.x-k8s.io/v1beta2/namespaces/followed/clusters/kept";
    management.call("DELETE", path, None).await;
    let deleted = driver.delete("kept").await.unwrap();
    assert!(deleted.leftovers.is_empty(), "{deleted}");
}

/// Nothing is applied to a terminating namespace.
async fn check_terminating_namespace_is_rejected(management: &RealManagementCluster) {
    let finalizers = json!(["example.com/waits"]);
    management.create_namespace("going", finalizers).await;
    let path = "/api/v1/namespaces/going";
    management.call("DELETE", path, None).await;
    let driver = management.driver("going");
    let error = error_message(
        driver
            .apply(&small_cluster_api_cluster("late", 1), &ApplyOptions::new())
            .await,
    );
    assert!(
        error.contains(r#"namespace "going" is being deleted"#),
        "{error}"
    );
    let clusters = management.list_names("cluster.x-k8s.io/v1beta2", "going", "clusters");
    assert!(clusters.await.is_empty());
}

/// Nodes of machine pools are cordoned, drained and deleted on a real API server.
async fn check_machine_pool_drain(management: &RealManagementCluster) {
    let (driver, client) = driver_and_client(&management.testbed);
    let workers = |size: u32| {
        let mut file = storage_pool(size, "a: 1");
        file.document.kubernetes = Some(KubernetesWorkers {
            kubeconfig: management.kubeconfig.display().to_string(),
            context: None,
        });
        file.document.pools[0].ready.within_s = 10_000_000;
        file
    };
    let joining = async {
        loop {
            let Some(host) = allocated_hostnames(&client).await.into_iter().next() else {
                tokio::time::sleep(Duration::from_millis(200)).await;
                continue;
            };
            let ready = json!([{"type": "Ready", "status": "True"}]);
            let node = json!({"metadata": {"name": host}, "status": {"conditions": ready}});
            management.call("POST", "/api/v1/nodes", Some(node)).await;
            let pod = json!({
                "metadata": {"name": "ended"}, "status": {"phase": "Succeeded"},
                "spec": {"nodeName": host, "containers": [{"name": "ended"}]},
            });
            let pods = "/api/v1/namespaces/default/pods";
            management.call("POST", pods, Some(pod)).await;
            return host;
        }
    };
    let one = workers(1);
    let (applied, host) = tokio::join!(driver.apply(&one), joining);
    applied.unwrap();
    let path = format!("/api/v1/nodes/{host}");
    let node = management.call("GET", &path, None).await;
    let annotations = node["metadata"]["annotations"].to_string();
    assert!(annotations.contains("lab/storage/"), "{node}");
    let (applied, events) = run_with_events(driver.apply(&workers(0))).await;
    applied.unwrap();
    let events = format_events(&events);
    let drained = format!("{host} (storage): draining");
    assert!(events.contains(&drained), "{events}");
    let nodes = management.call("GET", "/api/v1/nodes", None).await;
    assert_eq!(nodes["items"], json!([]));
}

/// Serviced workers are not replaced, although they are down for longer than their health check allows.
async fn check_serviced_workers_are_not_replaced(management: &RealManagementCluster) {
    let driver = management.driver("tended");
    let before = ready_node_uids(&apply(&driver, &small_cluster_api_cluster("tended", 2)).await);
    let path = "/apis/cluster.x-k8s.io/v1beta2/namespaces/tended/machinehealthchecks";
    let lost = ["False", "Unknown"]
        .map(|status| json!({"type": "Ready", "status": status, "timeoutSeconds": 1}));
    let change = json!({"spec": {"checks": {"unhealthyNodeConditions": lost}}});
    let path = format!("{path}/tended-workers");
    management.call("PATCH", &path, Some(change)).await;

    let workers = driver.workers("tended");
    let workers = workers.shut_down(shut_down_hook(&management.testbed));
    let restart = ServiceOptions::new();
    management.testbed.history().clear();
    let preview = workers.preview_service(&restart).await.unwrap();
    assert!(
        preview.feasible() && preview.machines.len() == 2,
        "{preview}"
    );
    let restarted = workers.service(&restart).await.unwrap();
    assert_eq!(restarted.machines, preview.machines);

    let region = management.testbed.region();
    let (first, message) = (&preview.machines[0], "bit 3 is stuck");
    region.fail_test(first, "memtester", message, Some(2));
    let test = ServiceOptions::new().tests(["memtester"]);
    for _ in 0..2 {
        let error = workers.service(&test).await.unwrap_err().to_string();
        assert!(error.contains(message), "{error}");
    }
    // Leave the machine out of service for a while, so that the controllers could react to it.
    tokio::time::sleep(Duration::from_secs(5)).await;
    let (tested, events) = run_with_events(workers.service(&test)).await;
    assert_eq!(
        tested.unwrap().machines.len(),
        2,
        "{}",
        format_events(&events)
    );
    let after = driver.status("tended").await.unwrap();
    let after: BTreeSet<String> = after.nodes.iter().map(|node| node.uid.clone()).collect();
    assert_eq!(after, before, "{}", format_events(&events));
    let path = "/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/tended/maasmachines";
    let remaining = management.call("GET", path, None).await.to_string();
    assert!(
        !remaining.contains("cluster.x-k8s.io/paused"),
        "{remaining}"
    );

    // If a Machine is deleted while it is serviced, `service` stops before the next machine.
    let path = "/apis/cluster.x-k8s.io/v1beta2/namespaces/tended/machines";
    let mut service = workers.service(&restart);
    while let Some(event) = service.next().await {
        if event
            .to_string()
            .contains(&format!("{first} (workers): restarting"))
        {
            let look = driver.status("tended").await.unwrap();
            let node = look.nodes.iter().find(|node| node.name == *first);
            let machines = management.call("GET", path, None).await;
            let mut machines = machines["items"].as_array().unwrap().iter();
            let machine = machines.find(|it| it["metadata"]["uid"] == node.unwrap().uid);
            let name = machine.unwrap()["metadata"]["name"].as_str().unwrap();
            let machine = format!("{path}/{name}");
            management.call("DELETE", &machine, None).await;
        }
    }
    let error = service.finish().await.unwrap_err().to_string();
    let expected = format!(r#"cluster "tended" replaced {first} while it was out of service"#);
    assert!(error.contains(&expected), "{error}");
    // `service` can start again only after the replacement is ready.
    for _ in 0..120 {
        let look = driver.status("tended").await.unwrap();
        let ready = look.nodes.iter().filter(|node| node.ready);
        let ready: BTreeSet<String> = ready.map(|node| node.uid.clone()).collect();
        if look.nodes.len() == 3 && ready.len() == 3 && ready != before {
            break;
        }
        tokio::time::sleep(Duration::from_secs(1)).await;
    }

    // Deleting the cluster also releases a machine that failed its tests.
    let restarted = workers.service(&restart).await.unwrap();
    let first = &restarted.machines[0];
    region.fail_test(first, "memtester", message, None);
    workers.service(&test).await.unwrap_err();
    assert_no_power_cuts(&management.testbed);
    let deleted = driver.delete("tended").await.unwrap();
    assert!(deleted.leftovers.is_empty(), "{deleted}");
    region.pass_tests(first);
}

/// Hostnames of the allocated, deploying and deployed machines.
async fn hostnames_in_use(maas: &maas_client::Client) -> BTreeSet<String> {
    let used = [
        NodeStatus::Allocated,
        NodeStatus::Deploying,
        NodeStatus::Deployed,
    ];
    let used = MachineFilter::new().status(used);
    let machines = maas.machines().list(&used).await.unwrap();
    machines.iter().map(|it| it.hostname.clone()).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn cluster_lifecycle_scenarios_pass_with_the_real_controllers() {
    let management = RealManagementCluster::start().await;
    let key = management.testbed.maas_api_key().to_owned();
    let maas = maas_client(&management.testbed, &key);
    let before = hostnames_in_use(&maas).await;
    // Do this first, because writes fail while another scenario restarts a controller.
    let followed = create_as_argo_cd(&management).await;
    tokio::join!(
        check_full_lifecycle(&management),
        check_wait_for_free_machine(&management),
        check_missing_image_is_rejected(&management),
        check_controller_restart_is_survived(&management),
        check_foreign_objects_are_untouched(&management),
        check_argo_cd_cluster_is_untouched(&management, followed),
        check_terminating_namespace_is_rejected(&management),
        check_machine_pool_drain(&management),
    );
    // Run this alone: one hour takes six seconds here, and the fake provider needs several seconds when it has many
    // machines.
    check_serviced_workers_are_not_replaced(&management).await;
    assert_eq!(hostnames_in_use(&maas).await, before);
}
