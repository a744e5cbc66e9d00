//! Machine replacement: `rebuilds` agrees with the manifests, and cosmetic changes replace no machines.

use std::collections::BTreeSet;

use cluster_api::{Manifests, Options};
use lifecycle_core::spec::{ClusterDocument, rebuilds};
use serde_json::{Value, json};

use crate::common::{document_with, generate_manifests, objects_of_kind};

const SSH_KEY: &str = "ssh-ed25519 AAAA";

fn base_document_with(changes: &[(&str, Value)]) -> ClusterDocument {
    let taints = json!([
        {"key": "gpu", "value": "yes", "effect": "NoSchedule"},
        {"key": "dear", "effect": "NoSchedule"},
    ]);
    let mut all = vec![
        (
            "/ssh_keys",
            json!([format!("{SSH_KEY} anna@laptop"), "ssh-rsa BBBB"]),
        ),
        ("/ntp_servers", json!(["a.lab.test", "b.lab.test"])),
        ("/workers/0/taints", taints.clone()),
        ("/control_plane/taints", taints),
        (
            "/control_plane/machines/availability_zones",
            json!(["a", "b"]),
        ),
        (
            "/workers/0/labels",
            json!({"tier": "a", "node.cluster.x-k8s.io/tier": "a"}),
        ),
        ("/control_plane/labels", json!({"tier": "a"})),
    ];
    all.extend(changes.iter().cloned());
    document_with(&all)
}

/// Returns the pools whose machines Cluster API replaces because the version, zone, template or kubeadm config changed.
fn replaced_pools(before: &Manifests, after: &Manifests) -> BTreeSet<String> {
    let machine_inputs = |manifests: &Manifests| {
        let control_planes = objects_of_kind(manifests, "KubeadmControlPlane").into_iter();
        let control_planes = control_planes.map(|it| {
            let spec = &it["spec"];
            let reference = &spec["machineTemplate"]["spec"]["infrastructureRef"];
            (
                it,
                json!([spec["version"], spec["kubeadmConfigSpec"], reference]),
            )
        });
        let deployments = objects_of_kind(manifests, "MachineDeployment").into_iter();
        let deployments = deployments.map(|it| {
            let spec = &it["spec"]["template"]["spec"];
            let parts = ["version", "failureDomain", "bootstrap", "infrastructureRef"];
            (it, json!(parts.map(|part| &spec[part])))
        });
        let all = control_planes.chain(deployments);
        all.map(|(it, machine_inputs)| {
            let pool = it["metadata"]["labels"]["palette-maas/pool"]
                .as_str()
                .unwrap();
            (pool.to_owned(), machine_inputs.to_string())
        })
        .collect::<BTreeSet<_>>()
    };
    let (before, after) = (machine_inputs(before), machine_inputs(after));
    let differing = after.difference(&before);
    differing.map(|(pool, _)| pool.clone()).collect()
}

#[test]
fn rebuilds_predicts_the_pools_that_manifests_replace() {
    let before = base_document_with(&[]);
    let machines = |field: &str, value: Value| {
        ["/control_plane", "/workers/0"]
            .map(|pool| vec![(format!("{pool}/machines/{field}"), value.clone())])
    };
    let mut changes: Vec<Vec<(String, Value)>> = Vec::new();
    changes.extend(machines("resource_pool", json!("pool-a")));
    changes.extend(machines("availability_zones", json!(["b", "c"])));
    changes.extend(machines("min_cpu", json!(8)));
    changes.extend(machines("min_memory_mib", json!(16384)));
    changes.extend(machines("tags", json!(["gpu"])));
    changes.extend(
        ["/control_plane", "/workers/0"]
            .map(|pool| vec![(format!("{pool}/on_vm_hosts"), json!(true))]),
    );
    let single = [
        ("/image", json!("custom/u-2404-0-k-1335-0")),
        ("/ssh_keys", json!([SSH_KEY])),
        (
            "/ssh_keys",
            json!([format!("{SSH_KEY} anna@new-laptop"), "ssh-rsa BBBB"]),
        ),
        (
            "/ssh_keys",
            json!([format!("{SSH_KEY} anna@laptop\r\n"), "ssh-rsa BBBB"]),
        ),
        ("/ntp_servers", json!(["b.lab.test", "a.lab.test"])),
        ("/network/node_mask", json!(25)),
        ("/network/pod_cidr", json!("10.200.0.0/16")),
        ("/description", json!("text")),
        ("/control_plane/size", json!(3)),
        ("/control_plane/allow_workloads", json!(true)),
        ("/control_plane/taints", json!([])),
        ("/control_plane/labels", json!({"tier": "b"})),
        ("/control_plane/name", json!("masters")),
        ("/workers/0/size", json!(5)),
        ("/workers/0/max_unhealthy", json!(1)),
        ("/workers/0/drain_deadline_s", json!(1)),
        ("/workers/0/taints", json!([])),
        (
            "/workers/0/labels",
            json!({"tier": "a", "node.cluster.x-k8s.io/tier": "b"}),
        ),
        (
            "/workers/0/labels",
            json!({"tier": "b", "node.cluster.x-k8s.io/tier": "a"}),
        ),
        ("/workers/0/name", json!("others")),
    ];
    changes.extend(single.map(|(place, value)| vec![(place.to_owned(), value)]));
    for change in changes {
        let change: Vec<(&str, Value)> =
            change.iter().map(|(at, it)| (&**at, it.clone())).collect();
        let after = base_document_with(&change);
        let predicted = rebuilds(&before, &after).into_iter();
        let predicted = predicted.filter(|pool| pool.replaced).map(|pool| pool.pool);
        let mut happens = replaced_pools(&generate_manifests(&before), &generate_manifests(&after));
        if change[0].0 == "/control_plane/name" {
            // Renaming the control plane pool changes only a label.
            happens.clear();
        }
        assert_eq!(predicted.collect::<BTreeSet<_>>(), happens, "{change:?}");
    }
}

/// Returns an equivalent of [`base_document_with`] with different list order, whitespace and SSH key comments.
fn equivalent_document() -> ClusterDocument {
    let taints = json!([
        {"key": "dear", "effect": "NoSchedule"},
        {"key": "gpu", "value": "yes", "effect": "NoSchedule"},
    ]);
    base_document_with(&[
        (
            "/ssh_keys",
            json!(["ssh-rsa BBBB\r\n", format!("{SSH_KEY}  anna@new-laptop")]),
        ),
        ("/ntp_servers", json!(["b.lab.test", "a.lab.test"])),
        ("/workers/0/taints", taints.clone()),
        ("/control_plane/taints", taints),
        (
            "/control_plane/machines/availability_zones",
            json!(["b", "a"]),
        ),
    ])
}

#[test]
fn cosmetic_changes_replace_no_machines() {
    let in_use = generate_manifests(&base_document_with(&[]));
    let options = Options::new().earlier(in_use.objects.clone());
    let now = cluster_api::manifests(&equivalent_document(), &options).unwrap();
    assert_eq!(now.objects, in_use.objects);

    // Combined with cosmetic changes, a real change still replaces only its own pool.
    let mut larger = equivalent_document();
    larger.workers[0].machines.min_cpu = 8;
    let now = cluster_api::manifests(&larger, &options).unwrap();
    assert_eq!(replaced_pools(&in_use, &now), ["w".to_owned()].into());
    let templates = |manifests: &Manifests| -> Vec<Value> {
        let templates = objects_of_kind(manifests, "KubeadmConfigTemplate").into_iter();
        templates.cloned().collect()
    };
    assert_eq!(templates(&now), templates(&in_use));

    // Reverting to an equivalent document reuses the earlier template.
    let newer = generate_manifests(&base_document_with(&[("/ssh_keys", json!([SSH_KEY]))]));
    let both = newer.objects.into_iter().chain(templates(&in_use));
    let back =
        cluster_api::manifests(&equivalent_document(), &Options::new().earlier(both)).unwrap();
    assert_eq!(templates(&back), templates(&in_use));
}

/// The existing template has a user-chosen name and a default that the API server added.
#[test]
fn existing_template_keeps_its_custom_name() {
    let mut in_use = generate_manifests(&base_document_with(&[])).objects;
    let text = serde_json::to_string(&in_use).unwrap();
    for object in &mut in_use {
        if object["kind"] == "KubeadmConfigTemplate" {
            let name = object["metadata"]["name"].as_str().unwrap();
            let renamed = text.replace(name, "made-by-hand");
            let mut objects: Vec<Value> = serde_json::from_str(&renamed).unwrap();
            for object in objects
                .iter_mut()
                .filter(|it| it["kind"] == "KubeadmConfigTemplate")
            {
                object["spec"]["template"]["spec"]["format"] = json!("cloud-config");
            }
            let options = Options::new().earlier(objects);
            let now = cluster_api::manifests(&equivalent_document(), &options).unwrap();
            let kubeadm = objects_of_kind(&now, "KubeadmConfigTemplate");
            assert_eq!(kubeadm[0]["metadata"]["name"], "made-by-hand");
            let deployment =
                &objects_of_kind(&now, "MachineDeployment")[0]["spec"]["template"]["spec"];
            assert_eq!(deployment["bootstrap"]["configRef"]["name"], "made-by-hand");
            return;
        }
    }
    panic!("there is no such template");
}
