//! Property tests: random documents generate valid manifests, and importing those restores the document.

use cluster_api::{document, to_yaml};
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Node;
use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use serde_json::{Map, Value, json};

use crate::common::generate_manifests;
use crate::definitions::validation_errors;

/// Generates strings that YAML parsers misread unless they are quoted or escaped.
fn ambiguous_strings() -> impl Strategy<Value = String> {
    let words = [
        "yes",
        "1.30",
        "0x1F",
        "null",
        "012",
        "1_000",
        "1e3",
        "12:30:45",
        "on",
        "~",
        "a: b",
        "# no",
        "- x",
        "{{ x }}",
        "%",
        "@",
        "'",
        "\"",
        "\\n",
        " both ",
        "a\r\nb",
        "\ta",
        "a\n\nb\n\n",
        "é✓🦀",
        "\u{2028}",
        "\u{85}",
    ];
    prop_oneof![select(words.to_vec()).prop_map(str::to_owned), "\\PC{1,20}"]
}

/// Generates label values.
fn arbitrary_label_value() -> impl Strategy<Value = String> {
    let words = [
        "yes", "1.30", "0x1F", "null", "012", "1_000", "1e3", "on", "", "a-b",
    ];
    select(words.to_vec()).prop_map(str::to_owned)
}

fn arbitrary_labels() -> impl Strategy<Value = Value> {
    let keys = [
        "tier",
        "example.com/tier",
        "node.cluster.x-k8s.io/tier",
        "node-role.kubernetes.io/worker",
        "topology.kubernetes.io/region",
    ];
    btree_map(select(keys.to_vec()), arbitrary_label_value(), 0..4).prop_map(|labels| json!(labels))
}

fn arbitrary_taints() -> impl Strategy<Value = Value> {
    let keys = subsequence(vec!["gpu", "example.com/for", "no"], 0..=2);
    let taint = |key: &str, value: &Option<String>| {
        let mut taint = json!({"key": key, "effect": "NoSchedule"});
        if let Some(value) = value.as_ref().filter(|value| !value.is_empty()) {
            taint["value"] = json!(value);
        }
        taint
    };
    (keys, option::of(arbitrary_label_value()))
        .prop_map(move |(keys, value)| keys.into_iter().map(|key| taint(key, &value)).collect())
}

fn arbitrary_machine_requirements() -> impl Strategy<Value = Value> {
    let zones = ["default", "zone-a", "Rack 1", "yes", "zone-b"];
    let zones = subsequence(zones.to_vec(), 0..=4).prop_shuffle();
    let tags = vec(select(&["gpu", "on"][..]), 0..=1);
    (zones, tags, 1..64_u32, 1024..65_536_u32, select(&["default", "012"][..])).prop_map(
        |(zones, tags, cpu, memory, pool)| {
            json!({
                "resource_pool": pool, "availability_zones": zones, "min_cpu": cpu, "min_memory_mib": memory, "tags": tags,
            })
        },
    )
}

/// Generates the drain deadline settings.
fn arbitrary_drain_settings() -> impl Strategy<Value = Value> {
    prop_oneof![
        Just(json!({})),
        (1..5000_u32)
            .prop_map(|seconds| json!({"drain_deadline_s": seconds, "on_drain_deadline": "force"})),
    ]
}

/// Generates rolling update settings for a pool of the given size.
fn arbitrary_rollout_settings(size: u32) -> impl Strategy<Value = Value> {
    let custom = |surge: Value, unavailable: Value, parallel: u32| {
        json!({
            "rolling_update": {"custom": {"max_surge": surge, "max_unavailable": unavailable}}, "max_parallel": parallel.max(1),
        })
    };
    prop_oneof![
        (1..5_u32).prop_map(|count| json!({"max_parallel": count})),
        (1..5_u32)
            .prop_map(|count| json!({"max_parallel": count, "rolling_update": "contract_first"})),
        (1..5_u32, 1..5_u32).prop_map(move |(surge, less)| custom(
            json!(surge),
            json!(less),
            surge.max(less)
        )),
        (1..90_u32).prop_map(move |percent| {
            let surge = (percent * size).div_ceil(100);
            custom(json!(format!("{percent}%")), json!(0), surge)
        }),
        Just(json!({"skip_update": true})),
    ]
}

fn arbitrary_pool_size() -> impl Strategy<Value = Value> {
    prop_oneof![
        (0..40_u32).prop_map(|size| json!({ "size": size })),
        (0..9_u32, 1..30_u32).prop_map(|(least, more)| {
            json!({"size": least, "min_size": least, "max_size": least + more})
        }),
    ]
}

fn merge_objects(parts: &[Value]) -> Value {
    let fields = parts.iter().filter_map(Value::as_object).flatten();
    let fields = fields.map(|(name, value)| (name.clone(), value.clone()));
    Value::Object(fields.collect::<Map<_, _>>())
}

/// Generates a VM disk size in GB, or `None` for bare metal.
fn arbitrary_vm_disk_size() -> impl Strategy<Value = Option<u32>> {
    option::weighted(0.3, 1..500_u32)
}

/// Turns the pool into a VM pool if a disk size is given.
fn with_vm_disk(mut pool: Value, disk: Option<u32>) -> Value {
    if let Some(disk) = disk {
        pool["on_vm_hosts"] = json!(true);
        pool["machines"]["min_disk_gb"] = json!(disk);
    }
    pool
}

fn arbitrary_worker_pool() -> impl Strategy<Value = Value> {
    let unhealthy = prop_oneof![Just(json!(2)), Just(json!("30%"))];
    let others = (
        arbitrary_labels(),
        arbitrary_taints(),
        unhealthy,
        0..300_u32,
    );
    let sized = arbitrary_pool_size().prop_flat_map(|size| {
        let nodes = size["size"]
            .as_u64()
            .and_then(|size| u32::try_from(size).ok());
        (
            arbitrary_rollout_settings(nodes.unwrap_or_default()),
            Just(size),
        )
    });
    (arbitrary_machine_requirements(), arbitrary_drain_settings(), sized, others, arbitrary_vm_disk_size()).prop_map(
        |(machines, drain, (rollout, size), (labels, taints, unhealthy, interval), disk)| {
            let own = json!({
                "machines": machines, "labels": labels, "taints": taints, "max_unhealthy": unhealthy,
                "node_repave_interval_s": interval,
            });
            with_vm_disk(merge_objects(&[own, drain, rollout, size]), disk)
        },
    )
}

fn arbitrary_control_plane() -> impl Strategy<Value = Value> {
    let sizes = select(
        &[
            (1, "expand_first"),
            (3, "contract_first"),
            (5, "expand_first"),
        ][..],
    );
    (arbitrary_machine_requirements(), arbitrary_drain_settings(), sizes, arbitrary_labels(), arbitrary_taints(), any::<bool>(), arbitrary_vm_disk_size()).prop_map(
        |(machines, drain, (size, rule), labels, taints, allows, disk)| {
            let own = json!({
                "size": size, "machines": machines, "rolling_update": rule, "labels": labels, "taints": taints,
                "allow_workloads": allows,
            });
            with_vm_disk(merge_objects(&[own, drain]), disk)
        },
    )
}

fn control_plane_size(document: &Value) -> u64 {
    document["control_plane"]["size"].as_u64().unwrap_or(0)
}

fn arbitrary_cluster_document() -> impl Strategy<Value = ClusterDocument> {
    let pool_names = subsequence(
        vec![
            "gpu",
            "no",
            "workers",
            "a-very-long-name-of-a-pool-that-says-what-it-is-good-for",
        ],
        0..=3,
    );
    let name = "[a-z]([a-z0-9-]{0,54}[a-z0-9])?";
    let addon = (ambiguous_strings(), ambiguous_strings()).prop_map(|(a, b)| format!("a{a}\nb{b}"));
    let texts = (
        option::of(ambiguous_strings()),
        vec(ambiguous_strings(), 0..3),
        vec(addon, 0..3),
        vec(Just("ssh-ed25519 AAAA: #no"), 0..2),
        vec(Just("ntp.ubuntu.com"), 0..2),
        option::of(20..28_u8),
    );
    (name, arbitrary_control_plane(), pool_names, vec(arbitrary_worker_pool(), 3), texts).prop_map(
        |(name, control_plane, names, workers, (description, tags, addons, keys, ntp, mask))| {
            let mut workers = workers;
            for (worker, name) in workers.iter_mut().zip(&names) {
                worker["name"] = json!(name);
            }
            workers.truncate(names.len());
            let mut network = json!({"pod_cidr": "10.128.0.0/9", "service_cidr": "10.96.0.0/12"});
            if let Some(mask) = mask {
                network["node_mask"] = json!(mask);
            }
            let mut fields = json!({
                "schema_version": 1, "name": name, "managed_by": "cluster_api", "domain": "lab.test", "tags": tags,
                "image": "custom/u-2204-0-k-1335-0", "kubernetes_version": "1.33.5", "ssh_keys": keys, "ntp_servers": ntp,
                "network": network, "control_plane": control_plane, "workers": workers, "addons": addons,
            });
            if fields["control_plane"]["on_vm_hosts"].is_null() {
                fields["vm_hosts"] = json!(control_plane_size(&fields) > 1);
            }
            if let Some(description) = description {
                fields["description"] = json!(description);
            }
            ClusterDocument::read(&Node::from_json(&fields)).unwrap_or_else(|faults| panic!("{faults:?}"))
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn documents_round_trip_through_valid_manifests(wanted in arbitrary_cluster_document()) {
        let manifests = generate_manifests(&wanted);
        prop_assert_eq!(validation_errors(&manifests.objects), Vec::<String>::new());
        let read = document(&manifests.objects).unwrap();
        prop_assert_eq!(&read.warnings, &[]);
        prop_assert_eq!(&read.document, &wanted);
    }

    #[test]
    fn ambiguous_strings_round_trip_through_yaml(texts in vec(ambiguous_strings(), 1..5)) {
        let object = json!({"list": texts, "nested": [[1, texts], {"a": texts[0], "b": {}, "c": []}], texts[0].clone(): true});
        let yaml = to_yaml(&[object.clone(), object.clone()]);
        prop_assert_eq!(crate::yaml::parse_yaml_documents(&yaml), vec![object.clone(), object], "{}", yaml);
    }
}
