//! Generators for documents that set every field that affects how machines are built.

use proptest::collection::btree_map;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use serde_json::{Value, json};

fn shuffled_subset(items: &'static [&'static str]) -> impl Strategy<Value = Vec<&'static str>> {
    subsequence(items, 0..=items.len()).prop_shuffle()
}

fn machine_requirements() -> impl Strategy<Value = Value> {
    let zones = shuffled_subset(&["default", "zone-a", "zone-b"]);
    (zones, 1..64_u32, 1..64_u32, subsequence(vec!["gpu", "ssd"], 0..=1)).prop_map(|(zones, cpu, gib, tags)| {
        json!({
            "resource_pool": "default", "availability_zones": zones, "min_cpu": cpu, "min_memory_mib": gib * 1024, "tags": tags,
        })
    })
}

fn labels_and_taints() -> impl Strategy<Value = (Value, Value)> {
    let keys = vec!["lab.test/tier", "node.cluster.x-k8s.io/tier", "tier"];
    let labels = btree_map(select(keys), select(&["yes", "1.30", "012"][..]), 0..3);
    let taints = shuffled_subset(&["lab.test/gpu", "dear", "slow"]);
    (labels, taints).prop_map(|(labels, taints)| {
        let taints = taints.into_iter();
        let taints = taints.map(|key| json!({"key": key, "value": "yes", "effect": "NoSchedule"}));
        (json!(labels), taints.collect())
    })
}

/// The YAML values of a pack.
fn pack_values() -> impl Strategy<Value = String> {
    let mode = select(&["true", "\"true\"", "null", "1480", "1.5", "text"][..]);
    (mode, 1..9000_u32, any::<bool>()).prop_map(|(mode, mtu, audits)| {
        format!(
            "pack:\n  mode: {mode}\n  mtu: {mtu}\n  ranges: [10.1.0.0/16, 10.2.0.0/16]\nkubeadmconfig:\n  apiServer:\n    extraArgs: \
             {{profiling: \"{audits}\"}}\n  preKubeadmCommands:\n  - swapoff -a\n"
        )
    })
}

/// A cluster document that is valid for both Palette and Cluster API.
pub(crate) fn cluster_documents() -> impl Strategy<Value = Value> {
    let keys = shuffled_subset(&["ssh-ed25519 AAAA", "ssh-rsa BBBB", "ssh-ed25519 CCCC"]);
    let servers = shuffled_subset(&["ntp1.lab.test", "ntp2.lab.test", "10.0.0.1"]);
    let packs = (pack_values(), pack_values());
    let pool = || (machine_requirements(), labels_and_taints());
    (keys, servers, packs, pool(), pool(), any::<bool>()).prop_map(
        |(keys, servers, (kubernetes, network), control_plane, workers, allows)| {
            json!({
                "schema_version": 1, "name": "edge", "domain": "lab.test", "image": "custom/u-2204-0-k-1335-0", "kubernetes_version": "1.33.5",
                "cluster_profile": {
                    "name": "infra", "version": "1.0.0", "variables": {"region": "west", "tier": "1"},
                    "packs": [{"name": "kubernetes", "values": kubernetes}, {"name": "cni", "values": network}],
                },
                "cloud_account": {"name": "lab", "gateway": "gateway"},
                "ssh_keys": keys, "ntp_servers": servers, "network": {"pod_cidr": "10.244.0.0/16", "node_mask": 25},
                "control_plane": {
                    "size": 3, "machines": control_plane.0, "labels": control_plane.1.0, "taints": control_plane.1.1, "allow_workloads": allows,
                },
                "workers": [{"name": "workers", "size": 4, "machines": workers.0, "labels": workers.1.0, "taints": workers.1.1}],
                "addons": ["kind: Namespace\napiVersion: v1\nmetadata: {name: cni}\n"],
            })
        },
    )
}

/// A machine pools document with inline user data.
pub(crate) fn pools_documents() -> impl Strategy<Value = Value> {
    let text = select(
        &[
            "#cloud-config\npackages: [jq]\n",
            "#!/bin/sh\nset -e\n\necho ready\n",
            "#cloud-config\nruncmd:\n- |\n  echo 'a: b'\n",
        ][..],
    );
    (machine_requirements(), text, 0..9_u32).prop_map(|(machines, text, size)| {
        json!({
            "schema_version": 1, "name": "lab",
            "pools": [
                {"name": "web", "size": size, "machines": machines, "image": "ubuntu/noble", "user_data": text},
                {"name": "plain", "size": 1, "image": "ubuntu/jammy"},
            ],
        })
    })
}
