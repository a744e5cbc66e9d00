//! Import of handwritten manifests and of objects exported from an API server.

use cluster_api::{Options, document};
use lifecycle_core::Strategy;
use lifecycle_core::spec::ClusterDocument;
use serde_json::{Value, json};

use crate::common::{document_with, generate_manifests};

/// Returns manifests with names, settings and kinds that this crate would not generate.
fn handwritten_manifests() -> Vec<Value> {
    let reference = |group: &str, kind: &str, name: &str| json!({"apiGroup": format!("{group}.cluster.x-k8s.io"), "kind": kind, "name": name});
    let machines = |name: &str, spec: Value| {
        json!({
            "apiVersion": "infrastructure.cluster.x-k8s.io/v1beta1", "kind": "MaasMachineTemplate",
            "metadata": {"name": name}, "spec": {"template": {"spec": spec}},
        })
    };
    let node = json!({
        "name": "{{ v1.local_hostname }}",
        "kubeletExtraArgs": [{"name": "event-qps", "value": "0"}],
    });
    vec![
        json!({
            "apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": {"name": "hand", "labels": {"team": "a"}},
            "spec": {
                "clusterNetwork": {"pods": {"cidrBlocks": ["10.244.0.0/16"]}, "serviceDomain": "cluster.local"},
                "controlPlaneRef": reference("controlplane", "KubeadmControlPlane", "hand-cp"),
                "infrastructureRef": reference("infrastructure", "MaasCluster", "hand"),
            },
        }),
        json!({
            "apiVersion": "infrastructure.cluster.x-k8s.io/v1beta1", "kind": "MaasCluster", "metadata": {"name": "hand"},
            "spec": {"dnsDomain": "lab.test", "failureDomains": ["a"]},
        }),
        machines(
            "cp",
            json!({"image": "custom/u", "minCPU": 4, "minMemory": 8192, "resourcePool": "prod"}),
        ),
        json!({
            "apiVersion": "controlplane.cluster.x-k8s.io/v1beta2", "kind": "KubeadmControlPlane", "metadata": {"name": "hand-cp"},
            "spec": {
                "replicas": 3, "version": "v1.33.5",
                "machineTemplate": {"spec": {"infrastructureRef": reference("infrastructure", "MaasMachineTemplate", "cp")}},
                "kubeadmConfigSpec": {
                    "clusterConfiguration": {"apiServer": {"extraArgs": [{"name": "anonymous-auth", "value": "true"}]}},
                    "initConfiguration": {"nodeRegistration": node},
                    "joinConfiguration": {"nodeRegistration": node, "controlPlane": {}},
                    "preKubeadmCommands": ["swapoff -a", "echo ${HOSTNAME}"],
                },
            },
        }),
        machines(
            "md",
            json!({"image": "custom/u", "minCPU": 8, "minMemory": 16384, "minDiskSize": 100, "failureDomain": "b"}),
        ),
        json!({
            "apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "MachineDeployment", "metadata": {"name": "hand-md-0"},
            "spec": {
                "clusterName": "hand", "selector": {"matchLabels": {"a": "b"}},
                "template": {"spec": {
                    "clusterName": "hand", "version": "v1.33.5",
                    "bootstrap": {"configRef": reference("bootstrap", "KubeadmConfigTemplate", "md")},
                    "infrastructureRef": reference("infrastructure", "MaasMachineTemplate", "md"),
                }},
            },
        }),
        json!({
            "apiVersion": "bootstrap.cluster.x-k8s.io/v1beta2", "kind": "KubeadmConfigTemplate", "metadata": {"name": "md"},
            "spec": {"template": {"spec": {"joinConfiguration": {"nodeRegistration": node}}}},
        }),
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "clusters"}}),
    ]
}

#[test]
fn handwritten_manifests_import_with_warnings_for_unsupported_fields() {
    let read = document(&handwritten_manifests()).unwrap();
    let found = &read.document;
    assert_eq!((found.name.as_str(), found.control_plane.size), ("hand", 3));
    assert_eq!(found.control_plane.machines.availability_zones, ["a"]);
    let pool = &found.workers[0];
    assert_eq!(
        (pool.name.as_str(), pool.size, pool.machines.min_cpu),
        ("md-0", 1, 8)
    );
    assert_eq!(pool.machines.availability_zones, ["b"]);
    let left: Vec<String> = read
        .warnings
        .iter()
        .map(|warning| {
            format!(
                "{} {}",
                warning.args["object"].as_str().unwrap(),
                warning
                    .args
                    .get("field")
                    .and_then(Value::as_str)
                    .unwrap_or("")
            )
        })
        .collect();
    let expected = [
        "Cluster hand /metadata/labels/team",
        "KubeadmControlPlane hand-cp /spec/kubeadmConfigSpec/clusterConfiguration",
        "KubeadmControlPlane hand-cp /spec/kubeadmConfigSpec/initConfiguration/nodeRegistration/kubeletExtraArgs",
        "KubeadmControlPlane hand-cp /spec/kubeadmConfigSpec/joinConfiguration/nodeRegistration/kubeletExtraArgs",
        "KubeadmControlPlane hand-cp /spec/kubeadmConfigSpec/preKubeadmCommands",
        "MaasMachineTemplate md /spec/template/spec/failureDomain",
        "MaasMachineTemplate md /spec/template/spec/minDiskSize",
        "KubeadmConfigTemplate md /spec/template/spec/joinConfiguration/nodeRegistration/kubeletExtraArgs",
        "Namespace clusters ",
    ];
    assert_eq!(left, expected);
}

/// Applying a document to handwritten manifests changes only the edited fields.
#[test]
fn adopted_manifests_keep_unedited_fields() {
    let given = handwritten_manifests();
    let mut imported = document(&given).unwrap().document;
    let written = |document: &ClusterDocument| {
        let options = Options::new().earlier(given.clone());
        let manifests = cluster_api::manifests(document, &options).unwrap();
        manifests.objects
    };
    let find = |objects: &[Value], kind: &str, name: &str| {
        let mut objects = objects.iter();
        let found = objects.find(|it| it["kind"] == kind && it["metadata"]["name"] == name);
        found.cloned().unwrap_or_else(|| panic!("no {kind} {name}"))
    };
    for object in written(&imported) {
        let name = object["metadata"]["name"].as_str().unwrap();
        let same = find(&given, object["kind"].as_str().unwrap(), name);
        assert_eq!(object["spec"], same["spec"]);
        assert_eq!(object["metadata"]["labels"], same["metadata"]["labels"]);
    }

    imported.workers[0].machines.min_cpu = 9;
    imported.kubernetes_version = Some("1.33.6".parse().unwrap());
    imported.control_plane.size = 5;
    let changed = written(&imported);
    let control_plane = find(&changed, "KubeadmControlPlane", "hand-cp");
    let mut expected = find(&given, "KubeadmControlPlane", "hand-cp");
    expected["spec"]["version"] = json!("v1.33.6");
    expected["spec"]["replicas"] = json!(5);
    assert_eq!(control_plane["spec"], expected["spec"]);
    let deployment = find(&changed, "MachineDeployment", "hand-md-0");
    let machines = &deployment["spec"]["template"]["spec"]["infrastructureRef"]["name"];
    let machines = find(&changed, "MaasMachineTemplate", machines.as_str().unwrap());
    assert_ne!(
        machines["metadata"]["name"], "md",
        "nobody may change a template"
    );
    let mut expected = find(&given, "MaasMachineTemplate", "md");
    expected["spec"]["template"]["spec"]["minCPU"] = json!(9);
    assert_eq!(machines["spec"], expected["spec"]);
}

/// Covers the provider's LXD settings for both VM hosts and VMs.
#[test]
fn vm_and_vm_host_settings_are_imported_and_generated() {
    let mut given = handwritten_manifests();
    given[1]["spec"]["lxdConfig"] = json!({"enabled": true, "storageBackend": "zfs", "storageSize": "50", "skipNetworkUpdate": true});
    let virtual_machine = json!({"enabled": true, "vmConfig": {"diskSize": 80, "autoStart": true}});
    given[4]["spec"]["template"]["spec"]["lxd"] = virtual_machine.clone();
    let read = document(&given).unwrap();
    assert!(read.document.vm_hosts);
    let pool = &read.document.workers[0];
    // The provider uses the larger of `minDiskSize` and `diskSize`.
    assert_eq!((pool.on_vm_hosts, pool.machines.min_disk_gb), (true, 100));
    let named: Vec<String> = read.warnings.iter().map(ToString::to_string).collect();
    assert!(
        named.iter().all(|it| !it.contains("lxdConfig")),
        "{named:#?}"
    );
    let manifests = generate_manifests(&read.document);
    let template = manifests
        .objects
        .iter()
        .rfind(|it| it["kind"] == "MaasMachineTemplate");
    let lxd = &template.unwrap()["spec"]["template"]["spec"]["lxd"];
    assert_eq!(lxd["vmConfig"], json!({"diskSize": 100, "autoStart": true}));
}

#[test]
fn import_ignores_fields_added_by_the_api_server() {
    let wanted = document_with(&[]);
    let mut objects = generate_manifests(&wanted).objects;
    for object in &mut objects {
        object["metadata"]["uid"] = json!("0d80e426");
        object["metadata"]["annotations"]["kubectl.kubernetes.io/last-applied-configuration"] =
            json!("{}");
        object["metadata"]["labels"]["cluster.x-k8s.io/cluster-name"] = json!("edge");
        object["status"] = json!({"conditions": [{"type": "Ready"}]});
        if object["kind"] == "Cluster" {
            object["spec"]["controlPlaneEndpoint"] =
                json!({"host": "edge-x1y2z3.lab.test", "port": 6443});
        }
    }
    let list = json!({"apiVersion": "v1", "kind": "List", "items": objects});
    let read = document(&[list]).unwrap();
    assert_eq!(read.document, wanted);
    assert_eq!(read.warnings, []);
}

#[test]
fn import_rejects_incomplete_or_unsupported_manifests() {
    let refused = |objects: &[Value]| document(objects).unwrap_err().to_string();
    assert!(refused(&[]).contains("no Cluster"));
    let without = |kind: &str| -> Vec<Value> {
        handwritten_manifests()
            .into_iter()
            .filter(|object| object["kind"] != kind)
            .collect()
    };
    assert!(
        refused(&without("MaasCluster"))
            .contains("MaasCluster hand, which is not in the manifests")
    );
    assert!(refused(&without("KubeadmConfigTemplate")).contains("KubeadmConfigTemplate md"));

    let mut twice = handwritten_manifests();
    twice.push(json!({"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": {"name": "other"}}));
    assert!(refused(&twice).contains("more than one Cluster: hand, other"));

    let mut old = handwritten_manifests();
    old[3]["apiVersion"] = json!("controlplane.cluster.x-k8s.io/v1alpha4");
    assert!(refused(&old).contains("only v1beta1 and v1beta2 are supported"));

    let topology = json!({
        "apiVersion": "cluster.x-k8s.io/v1beta1", "kind": "Cluster", "metadata": {"name": "lab"},
        "spec": {"topology": {"class": "maas", "version": "v1.31.6"}},
    });
    assert!(refused(&[topology]).contains("Cluster lab uses ClusterClass maas"));

    let mut template = handwritten_manifests();
    template[3]["spec"]["replicas"] = json!("${CONTROL_PLANE_MACHINE_COUNT}");
    template[1]["spec"]["dnsDomain"] = json!("${DNS_DOMAIN:=maas}");
    assert!(
        refused(&template)
            .contains("unsubstituted variables: CONTROL_PLANE_MACHINE_COUNT, DNS_DOMAIN")
    );
}

/// The expected values follow the conversion in `internal/api` of Cluster API v1.13.
#[test]
fn v1beta1_manifests_keep_their_settings_on_import() {
    let reference = |group: &str, kind: &str, name: &str| json!({"apiVersion": format!("{group}.cluster.x-k8s.io/v1beta1"), "kind": kind, "name": name, "namespace": "default"});
    let node =
        json!({"name": "{{ v1.local_hostname }}", "kubeletExtraArgs": {"node-labels": "tier=gpu"}});
    let machines = |name: &str| {
        json!({
            "apiVersion": "infrastructure.cluster.x-k8s.io/v1beta1", "kind": "MaasMachineTemplate", "metadata": {"name": name},
            "spec": {"template": {"spec": {"image": "custom/u", "minCPU": 4, "minMemory": 8192}}},
        })
    };
    let given = [
        json!({
            "apiVersion": "cluster.x-k8s.io/v1beta1", "kind": "Cluster", "metadata": {"name": "gpu"},
            "spec": {
                "clusterNetwork": {"pods": {"cidrBlocks": ["192.168.0.0/16"]}},
                "controlPlaneRef": reference("controlplane", "KubeadmControlPlane", "gpu-cp"),
                "infrastructureRef": reference("infrastructure", "MaasCluster", "gpu"),
            },
        }),
        json!({"apiVersion": "infrastructure.cluster.x-k8s.io/v1beta1", "kind": "MaasCluster", "metadata": {"name": "gpu"}, "spec": {"dnsDomain": "lab.test"}}),
        machines("cp"),
        json!({
            "apiVersion": "controlplane.cluster.x-k8s.io/v1beta1", "kind": "KubeadmControlPlane", "metadata": {"name": "gpu-cp"},
            "spec": {
                "replicas": 3, "version": "v1.31.6", "rolloutStrategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0}},
                "machineTemplate": {"infrastructureRef": reference("infrastructure", "MaasMachineTemplate", "cp"), "nodeDrainTimeout": "10m0s"},
                "kubeadmConfigSpec": {
                    "clusterConfiguration": {"controllerManager": {"extraArgs": {"node-cidr-mask-size": "25"}}},
                    "initConfiguration": {"nodeRegistration": node}, "joinConfiguration": {"nodeRegistration": node},
                },
            },
        }),
        machines("md"),
        json!({
            "apiVersion": "cluster.x-k8s.io/v1beta1", "kind": "MachineDeployment", "metadata": {"name": "gpu-md-0"},
            "spec": {
                "clusterName": "gpu", "replicas": 2, "minReadySeconds": 30, "strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 2}},
                "template": {"spec": {
                    "clusterName": "gpu", "version": "v1.31.6", "nodeDrainTimeout": "1h",
                    "bootstrap": {"configRef": reference("bootstrap", "KubeadmConfigTemplate", "md")},
                    "infrastructureRef": reference("infrastructure", "MaasMachineTemplate", "md"),
                }},
            },
        }),
        json!({
            "apiVersion": "bootstrap.cluster.x-k8s.io/v1beta1", "kind": "KubeadmConfigTemplate", "metadata": {"name": "md"},
            "spec": {"template": {"spec": {"joinConfiguration": {"nodeRegistration": node}}}},
        }),
    ];
    let read = document(&given).unwrap().document;
    let (control_plane, pool) = (&read.control_plane, &read.workers[0]);
    assert_eq!(control_plane.drain_deadline_s, 600);
    assert_eq!(control_plane.rolling_update, Strategy::ContractFirst);
    assert_eq!(control_plane.labels["tier"], "gpu");
    assert_eq!(read.network.node_mask, Some(25));
    assert_eq!(
        (
            pool.drain_deadline_s,
            pool.node_repave_interval_s,
            pool.max_parallel
        ),
        (3600, 30, 2)
    );
    // v1beta2 rejects a namespace in a reference.
    let again = cluster_api::manifests(&read, &Options::default().earlier(given)).unwrap();
    let again = again
        .objects
        .iter()
        .find(|it| it["kind"] == "MachineDeployment");
    assert_eq!(
        again.unwrap()["spec"]["template"]["spec"]["infrastructureRef"],
        json!({"apiGroup": "infrastructure.cluster.x-k8s.io", "kind": "MaasMachineTemplate", "name": "md"})
    );
    // The input has no health checks, so none are generated.
    let written = cluster_api::manifests(&read, &Options::default()).unwrap();
    assert!(
        written
            .objects
            .iter()
            .all(|object| object["kind"] != "MachineHealthCheck")
    );
}
