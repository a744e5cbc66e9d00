//! Tests of zone distribution, autoscaler annotations and addon packaging.

use cluster_api::{Options, document, zone_sizes};
use serde_json::{Value, json};

use crate::common::{document_with, generate_manifests, objects_of_kind};

/// Returns the replica count of each zone's MachineDeployment.
fn replicas_by_zone(size: u32, zones: &[&str]) -> Vec<(String, u64)> {
    let changes = [
        ("/workers/0/size", json!(size)),
        ("/workers/0/machines/availability_zones", json!(zones)),
    ];
    let manifests = generate_manifests(&document_with(&changes));
    let mut nodes: Vec<(String, u64)> = objects_of_kind(&manifests, "MachineDeployment")
        .into_iter()
        .map(|group| {
            let zone = &group["spec"]["template"]["spec"]["failureDomain"];
            let name = &group["metadata"]["name"];
            (
                format!("{} {}", name.as_str().unwrap(), zone.as_str().unwrap()),
                group["spec"]["replicas"].as_u64().unwrap(),
            )
        })
        .collect();
    nodes.sort();
    nodes
}

#[test]
fn adding_a_node_changes_only_one_zone() {
    for size in 0..12 {
        let (before, after) = (
            replicas_by_zone(size, &["a", "b", "c"]),
            replicas_by_zone(size + 1, &["a", "b", "c"]),
        );
        let changed = before
            .iter()
            .zip(&after)
            .filter(|(before, after)| before != after);
        assert_eq!(changed.count(), 1, "{before:?} {after:?}");
        assert_eq!(
            after.iter().map(|(_, nodes)| nodes).sum::<u64>(),
            u64::from(size) + 1
        );
        assert_eq!(
            after,
            replicas_by_zone(size + 1, &["c", "a", "b"]),
            "the order of zones says nothing"
        );
    }
    assert_eq!(zone_sizes(5, &["b".to_owned(), "a".to_owned()]), [2, 3]);
}

#[test]
fn adding_a_zone_keeps_the_existing_machine_deployment() {
    assert_eq!(
        replicas_by_zone(2, &["a"])[0].0,
        replicas_by_zone(4, &["a", "b"])[0].0
    );
}

#[test]
fn autoscaled_pool_has_size_annotations_and_no_replicas() {
    let bounds = [
        ("/workers/0/size", json!(2)),
        ("/workers/0/min_size", json!(2)),
        ("/workers/0/max_size", json!(7)),
        ("/workers/0/machines/availability_zones", json!(["a", "b"])),
    ];
    let manifests = generate_manifests(&document_with(&bounds));
    let groups = objects_of_kind(&manifests, "MachineDeployment");
    let most = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size";
    let most: Vec<&Value> = groups
        .iter()
        .map(|group| &group["metadata"]["annotations"][most])
        .collect();
    assert_eq!(most, ["4", "3"]);
    assert!(
        groups
            .iter()
            .all(|group| group["spec"].get("replicas").is_none())
    );
}

/// Without these annotations, the autoscaler assumes that a new node has no labels or taints.
#[test]
fn empty_autoscaled_pool_has_capacity_annotations() {
    let taints = json!([
        {"key": "gpu", "value": "yes", "effect": "NoSchedule"},
        {"key": "dear", "effect": "NoExecute"},
    ]);
    let mut changes = vec![
        ("/workers/0/size", json!(0)),
        ("/workers/0/min_size", json!(0)),
        ("/workers/0/max_size", json!(4)),
    ];
    let known = |changes: &[(&str, Value)]| {
        let manifests = generate_manifests(&document_with(changes));
        let annotations =
            &objects_of_kind(&manifests, "MachineDeployment")[0]["metadata"]["annotations"];
        let names = ["cpu", "memory", "ephemeral-disk", "labels", "taints"];
        names.map(|name| {
            let name = format!("capacity.cluster-autoscaler.kubernetes.io/{name}");
            annotations
                .get(name)
                .and_then(Value::as_str)
                .map(str::to_owned)
        })
    };
    let some = |text: &str| Some(text.to_owned());
    assert_eq!(
        known(&changes),
        [some("4"), some("8192Mi"), None, None, None]
    );
    let labels = json!({"node-restriction.kubernetes.io/kind": "gpu", "tier": "a"});
    changes.extend([
        ("/workers/0/labels", labels),
        ("/workers/0/taints", taints),
        ("/workers/0/machines/min_disk_gb", json!(500)),
        ("/workers/0/machines/tags", json!(["gpu"])),
    ]);
    let expected = [
        some("4"),
        some("8192Mi"),
        some("500G"),
        some("node-restriction.kubernetes.io/kind=gpu,tier=a"),
        some("gpu=yes:NoSchedule,dear:NoExecute"),
    ];
    assert_eq!(known(&changes), expected);
}

#[test]
fn flux_substitution_is_disabled_for_objects_with_variables() {
    let script = "kind: ConfigMap\napiVersion: v1\nmetadata: {name: cni}\ndata: {run: 'echo ${NODE_IP:-none}'}\n";
    let wanted = document_with(&[
        ("/addons/0", json!(script)),
        ("/description", json!("made by $$ of ${TEAM}")),
    ]);
    let written = generate_manifests(&wanted);
    let marked = written.objects.iter().filter(|object| {
        let annotations = &object["metadata"]["annotations"];
        annotations["kustomize.toolkit.fluxcd.io/substitute"] == "disabled"
    });
    let marked: Vec<&Value> = marked.map(|object| &object["kind"]).collect();
    assert_eq!(marked, ["ConfigMap", "Cluster"]);
    let read = document(&written.objects).unwrap();
    assert_eq!((read.document, read.warnings), (wanted, Vec::new()));
}

#[test]
fn large_addons_are_split_to_fit_kubectl_apply() {
    let object = |index: usize, length: usize| {
        format!(
            "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: part-{index}\ndata:\n  text: {}\n",
            "x".repeat(length)
        )
    };
    let objects: Vec<String> = (0..12).map(|index| object(index, 60_000)).collect();
    let addon = objects.join("---\n");
    let wanted = document_with(&[("/addons/0", json!(addon))]);
    let written = generate_manifests(&wanted);
    let parts = objects_of_kind(&written, "ConfigMap");
    assert!(parts.len() > 2);
    // `kubectl apply` copies each object into an annotation of at most 256 KiB.
    assert!(parts.iter().all(|part| part.to_string().len() < 262_144));
    assert_eq!(document(&written.objects).unwrap().document, wanted);

    let large = generate_manifests(&document_with(&[("/addons/0", json!(object(0, 400_000)))]));
    assert!(large.warnings[0].hint.contains("--server-side"));
    let too_large = document_with(&[("/addons/0", json!(object(0, 1_100_000)))]);
    let refused = cluster_api::manifests(&too_large, &Options::new()).unwrap_err();
    assert_eq!(refused.findings[0].path, "/addons/0");
}

#[test]
fn addons_containing_secrets_are_stored_in_secrets() {
    let addon = "apiVersion: v1\nkind: Secret\nmetadata: {name: pull}\n";
    let written = generate_manifests(&document_with(&[("/addons/0", json!(addon))]));
    let secret = objects_of_kind(&written, "Secret")[0];
    assert_eq!(secret["type"], "addons.cluster.x-k8s.io/resource-set");
    // The API server returns base64 `data` instead of `stringData`.
    let mut objects = written.objects.clone();
    let held = objects
        .iter_mut()
        .find(|object| object["kind"] == "Secret")
        .unwrap();
    held["stringData"] = Value::Null;
    held["data"] = json!({"addon-1.yaml": "YXBpVmVyc2lvbjogdjEKa2luZDogU2VjcmV0Cm1ldGFkYXRhOiB7bmFtZTogcHVsbH0K"});
    assert_eq!(document(&objects).unwrap().document.addons, [addon]);

    let kind_of = |addon: &str| {
        let written = generate_manifests(&document_with(&[("/addons/0", json!(addon))]));
        let set = objects_of_kind(&written, "ClusterResourceSet")[0];
        set["spec"]["resources"][0]["kind"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    for secret in [
        "apiVersion: v1\nkind:   'Secret'  # for the registry\n",
        "{\n  \"apiVersion\": \"v1\", \"kind\": \"Secret\"\n}\n",
        "---\n{apiVersion: v1, kind: Secret}\n",
        "kind: Namespace\n---\n? kind\n: !!str Secret\n",
        "kind: List\nitems:\n- {kind: Namespace}\n- kind: Secret\n",
        "kind: SecretList\nitems:\n- kind: \"\\x53ecret\"\n",
        "kind: Secret\nno: yaml: at all\n",
    ] {
        assert_eq!(kind_of(secret), "Secret", "{secret}");
    }
    for other in [
        "kind: Deployment\nspec:\n  kind: Secret\n",
        "kind: ConfigMap\ndata:\n  text: |\n    kind: Secret\n",
    ] {
        assert_eq!(kind_of(other), "ConfigMap", "{other}");
    }
}
