//! Clusters that were made from hand-written manifests. The real controllers' tests cover field managers.

use lifecycle_driver::ApplyOptions;
use serde_json::{Value, json};

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::sample_documents::edge_cluster;
use lifecycle_core::Version;

const KUBELET_ARGUMENTS: &str =
    "/spec/template/spec/joinConfiguration/nodeRegistration/kubeletExtraArgs";

fn remove_own_labels(value: &mut Value) {
    if let Value::Object(fields) = value {
        fields.retain(|name, _| !name.starts_with("palette-maas/"));
        fields.values_mut().for_each(remove_own_labels);
    }
}

/// Starts a cluster whose objects have their own names, no labels of palette-maas, and a kubelet argument.
async fn start_foreign_cluster(control_plane: &str) -> FakeManagementCluster {
    let mut document = edge_cluster();
    document.workers[0].labels.clear();
    let management = FakeManagementCluster::start("ubuntu/jammy").await;
    let generated = cluster_api::manifests(&document, &cluster_api::Options::new()).unwrap();

    let mut objects = management.objects.lock().unwrap();
    let mut text = json!(generated.objects).to_string();
    for template in generated
        .objects
        .iter()
        .filter(|object| object["kind"].as_str().unwrap().ends_with("Template"))
    {
        let name = template["metadata"]["name"].as_str().unwrap();
        text = text.replace(name, &format!("{}-own", name.rsplit_once('-').unwrap().0));
    }
    let text = text.replace("\"edge-control-plane\"", &format!("\"{control_plane}\""));

    for mut object in serde_json::from_str::<Vec<Value>>(&text).unwrap() {
        remove_own_labels(&mut object);
        object["metadata"]["labels"]["cluster.x-k8s.io/cluster-name"] = "edge".into();
        object["metadata"]["managedFields"] = json!([{"manager": "kubectl-client-side-apply"}]);
        if object["kind"] == "KubeadmConfigTemplate" {
            let registration =
                &mut object["spec"]["template"]["spec"]["joinConfiguration"]["nodeRegistration"];
            registration["kubeletExtraArgs"] = json!([{"name": "max-pods", "value": "250"}]);
        }
        let key = ["/kind", "/metadata/name"]
            .map(|field| object.pointer(field).unwrap().as_str().unwrap().to_owned());
        if key[0] != "MachineHealthCheck" {
            objects.put(key.into(), &object, false);
        }
    }
    drop(objects);
    management
}

#[tokio::test]
async fn taking_over_replaces_nothing_and_a_later_change_keeps_unknown_fields() {
    for control_plane in ["edge-control-plane", "edge-masters"] {
        let management = start_foreign_cluster(control_plane).await;
        let driver = &management.driver;
        let machines = || management.objects.lock().unwrap().machines();
        let before = machines();

        let mut document = driver.describe("edge").await.unwrap();
        let preview = driver.preview(&document).await.unwrap();
        assert!(preview.feasible && preview.changes.is_empty(), "{preview}");
        driver.apply(&document, &ApplyOptions::new()).await.unwrap();
        assert_eq!(machines(), before);

        document.workers[0]
            .labels
            .insert("lab.test/tier".to_owned(), "gold".to_owned());
        management
            .to_change(document)
            .verify_protections()
            .await
            .unwrap();
        let objects = management.objects.lock().unwrap();
        let deployment = &objects.all[&("MachineDeployment".to_owned(), "edge-workers".to_owned())];
        let name = deployment["spec"]["template"]["spec"]["bootstrap"]["configRef"]["name"]
            .as_str()
            .unwrap();
        let template = &objects.all[&("KubeadmConfigTemplate".to_owned(), name.to_owned())];
        let arguments = template.pointer(KUBELET_ARGUMENTS).unwrap().to_string();
        assert!(
            arguments.contains("max-pods") && arguments.contains("gold"),
            "{arguments}"
        );
    }
}

#[tokio::test]
async fn other_document_for_a_cluster_with_its_own_names_is_refused() {
    let management = start_foreign_cluster("edge-masters").await;
    let mut document = edge_cluster();
    document.workers[0].size = 5;

    let error = management
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.code(), "E_NAME_TAKEN", "{error}");
    assert!(management.objects.lock().unwrap().written.is_empty());
}

#[tokio::test]
async fn upgrade_reaches_the_workers_after_the_control_plane() {
    let management = start_foreign_cluster("edge-control-plane")
        .await
        .with_gradual_controllers();
    let mut document = management.driver.describe("edge").await.unwrap();
    management
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();

    let image = "custom/u-2204-0-k-1335-0";
    management.upload_image(image).await;
    document.image = Some(image.to_owned());
    document.kubernetes_version = Some(Version::new(1, 33, 5));
    document.ntp_servers = vec!["ntp.other.test".to_owned()];
    management
        .to_change(document)
        .verify_resumed_plan()
        .await
        .unwrap();

    let objects = management.objects.lock().unwrap();
    let workers = &objects.all[&("MachineDeployment".to_owned(), "edge-workers".to_owned())]["spec"]
        ["template"]["spec"];
    let template = workers["infrastructureRef"]["name"].as_str().unwrap();
    let template = &objects.all[&("MaasMachineTemplate".to_owned(), template.to_owned())];
    assert_eq!(workers["version"], "v1.33.5");
    assert_eq!(template["spec"]["template"]["spec"]["image"], image);

    let kubeadm = workers["bootstrap"]["configRef"]["name"].as_str().unwrap();
    let kubeadm =
        objects.all[&("KubeadmConfigTemplate".to_owned(), kubeadm.to_owned())].to_string();
    assert!(
        kubeadm.contains("ntp.other.test") && kubeadm.contains("max-pods"),
        "{kubeadm}"
    );
}

#[tokio::test]
async fn pool_of_another_tool_is_not_doubled_by_a_change_of_zones() {
    let management = start_foreign_cluster("edge-control-plane").await;
    let mut document = management.driver.describe("edge").await.unwrap();
    document.workers[0].machines.availability_zones = vec!["zone-a".to_owned()];

    let preview = management.driver.preview(&document).await.unwrap();
    assert!(
        preview.blockers[0].message.contains("cannot move pool"),
        "{preview}"
    );
    assert!(
        preview.blockers[0].hint.contains("kubectl patch"),
        "{preview}"
    );
}

#[tokio::test]
async fn pool_moves_to_a_zone_with_its_own_templates() {
    let management = start_foreign_cluster("edge-control-plane")
        .await
        .with_gradual_controllers();
    let mut document = management.driver.describe("edge").await.unwrap();
    let key = ("MachineDeployment".to_owned(), "edge-workers".to_owned());
    management
        .objects
        .lock()
        .unwrap()
        .all
        .get_mut(&key)
        .unwrap()["metadata"]["managedFields"] = json!([{"manager": "palette-maas"}]);

    document.workers[0].machines.availability_zones = vec!["zone-a".to_owned()];
    management
        .to_change(document)
        .verify_interruptions()
        .await
        .unwrap();

    let objects = management.objects.lock().unwrap();
    let moved = &objects.all[&(
        "MachineDeployment".to_owned(),
        "edge-workers-zone-a".to_owned(),
    )];
    let kubeadm = &moved["spec"]["template"]["spec"]["bootstrap"]["configRef"]["name"];
    assert_eq!(kubeadm, "edge-workers-own");
}

#[tokio::test]
async fn zone_of_an_imported_template_does_not_override_the_document() {
    for zones in [&["zone-b"][..], &["zone-a", "zone-b"]] {
        let management = start_foreign_cluster("edge-control-plane").await;
        let driver = &management.driver;
        for ((kind, name), object) in &mut management.objects.lock().unwrap().all {
            match kind.as_str() {
                _ if !name.starts_with("edge-workers") => {}
                "MaasMachineTemplate" => {
                    object["spec"]["template"]["spec"]["failureDomain"] = "zone-a".into();
                }
                "MaasMachine" => object["spec"]["failureDomain"] = "zone-a".into(),
                _ => {}
            }
        }
        let mut document = driver.describe("edge").await.unwrap();
        assert!(!driver.preview(&document).await.unwrap().has_work());
        let approved = ApplyOptions::new().approve_repave(true);
        document.workers[0].size += 1;
        driver.apply(&document, &approved).await.unwrap();

        document.workers[0].machines.availability_zones =
            zones.iter().map(ToString::to_string).collect();
        for _ in 0..2 {
            let applied = driver.apply(&document, &approved).await.unwrap();
            let used: std::collections::BTreeSet<_> = applied
                .look
                .pool("workers")
                .filter_map(|node| node.zone.as_deref())
                .collect();
            assert_eq!(Vec::from_iter(used), zones);
            assert!(!driver.preview(&document).await.unwrap().has_work());
            document.workers[0].machines.min_cpu -= 1;
        }
    }
}
