//! Template names depend only on the content, and are stable across releases.

use cluster_api::Options;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Node;
use serde_json::{Value, json};

use crate::common::{document_with, generate_manifests, objects_of_kind};

fn template_names_with(changes: &[(&str, Value)]) -> Vec<String> {
    let manifests = generate_manifests(&document_with(changes));
    let templates = ["MaasMachineTemplate", "KubeadmConfigTemplate"];
    let templates = templates
        .iter()
        .flat_map(|kind| objects_of_kind(&manifests, kind));
    let name = |template: &Value| template["metadata"]["name"].as_str().map(str::to_owned);
    templates.filter_map(name).collect()
}

/// If this test fails, an upgrade would replace every machine of every cluster. Restore the previous template content.
#[test]
fn template_names_are_stable_across_releases() {
    let least = [
        "edge-control-plane-cfea0503",
        "edge-w-cfea0503",
        "edge-w-180d9fff",
    ];
    assert_eq!(template_names_with(&[]), least);
    let everything = template_names_with(&[
        ("/ssh_keys", json!(["ssh-ed25519 AAAA anna@laptop"])),
        ("/ntp_servers", json!(["ntp.ubuntu.com"])),
        ("/workers/0/machines/tags", json!(["gpu"])),
        ("/workers/0/labels", json!({"tier": "a", "zone": "b"})),
        (
            "/workers/0/taints",
            json!([{"key": "gpu", "value": "yes", "effect": "NoSchedule"}]),
        ),
    ]);
    assert_eq!(everything[1..], ["edge-w-d745a85c", "edge-w-76853b7e"]);
}

/// Returns the template names and the control plane's kubeadm config. A change to either replaces machines.
fn template_names_and_kubeadm_config(document: &ClusterDocument) -> Option<Value> {
    let manifests = cluster_api::manifests(document, &Options::new()).ok()?;
    let templates = ["MaasMachineTemplate", "KubeadmConfigTemplate"];
    let templates = templates
        .iter()
        .flat_map(|kind| objects_of_kind(&manifests, kind));
    let names: Vec<&Value> = templates.map(|it| &it["metadata"]["name"]).collect();
    let control_plane = objects_of_kind(&manifests, "KubeadmControlPlane");
    let settings = &control_plane[0]["spec"]["kubeadmConfigSpec"];
    Some(json!({"templates": names, "control_plane": settings}))
}

/// If this test fails, an upgrade would replace the machines of clusters that are applied with Argo, Flux or `kubectl`.
#[test]
fn stored_documents_generate_the_same_templates_as_earlier_releases() {
    let text = include_str!("../../../tests/fixtures/stored-revisions/revisions.json");
    let stored: Value = serde_json::from_str(text).unwrap();
    let clusters = stored["clusters"].as_array().unwrap();
    // A document that the earlier release refused has no templates to preserve.
    let rendered: Vec<_> = clusters
        .iter()
        .filter(|it| !it["manifests"].is_null())
        .collect();
    assert_eq!(rendered.len(), 9);
    for stored in rendered {
        let document = ClusterDocument::read(&Node::from_json(&stored["document"])).unwrap();
        let found = template_names_and_kubeadm_config(&document).unwrap_or_default();
        assert_eq!(found, stored["manifests"], "{}", document.name);
    }
}

#[test]
fn image_change_renames_templates_and_revert_restores_the_names() {
    let image = [("/image", json!("custom/u-2404-0-k-1335-0"))];
    assert_ne!(template_names_with(&image)[0], template_names_with(&[])[0]);
    assert_ne!(template_names_with(&image)[1], template_names_with(&[])[1]);
    assert_eq!(
        template_names_with(&image)[2],
        template_names_with(&[])[2],
        "kubeadm's settings are as before"
    );
    assert_eq!(
        template_names_with(&[("/image", json!("custom/u-2204-0-k-1335-0"))]),
        template_names_with(&[])
    );
}

#[test]
fn in_place_changes_keep_template_names() {
    let in_place = [
        ("/workers/0/size", json!(5)),
        ("/workers/0/max_unhealthy", json!(1)),
        (
            "/workers/0/labels",
            json!({"node.cluster.x-k8s.io/tier": "a"}),
        ),
        ("/control_plane/size", json!(3)),
        ("/description", json!("text")),
    ];
    for change in in_place {
        assert_eq!(
            template_names_with(std::slice::from_ref(&change)),
            template_names_with(&[]),
            "{change:?}"
        );
    }
    let replacing = ("/workers/0/labels", json!({"tier": "a"}));
    assert_ne!(template_names_with(&[replacing]), template_names_with(&[]));
}
