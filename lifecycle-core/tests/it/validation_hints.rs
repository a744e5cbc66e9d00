//! Follows each validation hint that names a field or value, and checks that the finding disappears.
use lifecycle_core::Finding;
use lifecycle_core::spec::tree::Node;
use lifecycle_core::spec::{ClusterDocument, GatewayDocument, PoolsDocument};
use serde_json::{Value, json};

/// Applies changes, given as an object of JSON pointers and values. `null` removes a field.
fn apply_changes(document: &mut Value, changes: &str) {
    let changes: Value = changes.parse().unwrap();
    for (pointer, value) in changes.as_object().unwrap() {
        let (parent, name) = pointer.rsplit_once('/').unwrap();
        let parent = document
            .pointer_mut(parent)
            .unwrap()
            .as_object_mut()
            .unwrap();
        match value {
            Value::Null => parent.remove(name),
            value => parent.insert(name.to_owned(), value.clone()),
        };
    }
}

/// Each case has the changes that cause a finding, a part of its hint, and the changes that follow the hint.
fn assert_hints_work(valid: &Value, check: fn(&Node) -> Vec<Finding>, cases: &[[&str; 3]]) {
    assert_eq!(check(&Node::from_json(valid)), []);
    let mut failures = Vec::new();
    for [mistake, hint, fix] in cases {
        let mut document = valid.clone();
        apply_changes(&mut document, mistake);
        let before = check(&Node::from_json(&document));
        if !before.iter().any(|finding| finding.hint.contains(hint)) {
            failures.push(format!("{mistake} has no hint {hint:?}: {before:?}"));
        }
        apply_changes(&mut document, fix);
        let after = check(&Node::from_json(&document));
        if !after.is_empty() {
            failures.push(format!("{fix} does not fix {mistake}: {after:?}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Returns a function that reads and validates a document of the given type.
macro_rules! checker {
    ($document:ty) => {
        |node| match <$document>::read(node) {
            Ok(document) => document.check(),
            Err(findings) => findings.into_iter().map(|finding| finding.item).collect(),
        }
    };
}

#[rustfmt::skip]
const CLUSTER_CASES: &[[&str; 3]] = &[
    [r#"{"/cloud_account": null}"#, "add `cloud_account:`", r#"{"/cloud_account": {"name": "lab", "gateway": "gateway"}}"#],
    [r#"{"/kubernetes_version": "1.33"}"#, r#""1.33.4""#, r#"{"/kubernetes_version": "1.33.4"}"#],
    [r#"{"/cluster_profile": {}}"#, "add `name:`", r#"{"/cluster_profile/name": "infra"}"#],
    [r#"{"/cluster_profile": {"name": "a", "uid": "b"}}"#, "remove `name` or `uid`", r#"{"/cluster_profile/uid": null}"#],
    [r#"{"/cluster_profile": {"uid": "b", "version": "1.0.0"}}"#, "remove `version`", r#"{"/cluster_profile/version": null}"#],
    [r#"{"/control_plane/size": 0}"#, "set `size` to 1", r#"{"/control_plane/size": 1}"#],
    [r#"{"/control_plane/size": 4}"#, "such as 3", r#"{"/control_plane/size": 3}"#],
    [r#"{"/control_plane/size": 9}"#, "set `size` to 5", r#"{"/control_plane/size": 5}"#],
    [r#"{"/control_plane/size": 7}"#, "`allow_large_control_plane: true`", r#"{"/control_plane/allow_large_control_plane": true}"#],
    [r#"{"/control_plane/size": 1, "/control_plane/rolling_update": "contract_first"}"#, "use `expand_first`", r#"{"/control_plane/rolling_update": "expand_first"}"#],
    [r#"{"/control_plane/size": 1, "/control_plane/rolling_update": "contract_first"}"#, "increase the size to 3", r#"{"/control_plane/size": 3}"#],
    [r#"{"/control_plane/max_parallel": 2}"#, "remove it from the control plane", r#"{"/control_plane/max_parallel": null}"#],
    [r#"{"/workers/0/max_parallel": 0}"#, "set it to 1", r#"{"/workers/0/max_parallel": 1}"#],
    [r#"{"/managed_by": "engine", "/workers/0/rolling_update": {"custom": {"max_surge": 2, "max_unavailable": 0}}}"#, "set `max_parallel` to 2", r#"{"/workers/0/max_parallel": 2}"#],
    [r#"{"/workers/0/rolling_update": {"custom": {"max_surge": 0, "max_unavailable": 0}}}"#, "set `max_surge` or `max_unavailable` to at least 1", r#"{"/workers/0/rolling_update/custom/max_surge": 1}"#],
    [r#"{"/workers/0/min_size": 3}"#, "set both fields", r#"{"/workers/0/max_size": 5}"#],
    [r#"{"/workers/0/min_size": 3, "/workers/0/max_size": 2}"#, "increase `max_size`", r#"{"/workers/0/max_size": 3}"#],
    [r#"{"/managed_by": "engine", "/workers/0/min_size": 3, "/workers/0/max_size": 5}"#, "remove `min_size` and `max_size`", r#"{"/workers/0/min_size": null, "/workers/0/max_size": null}"#],
    [r#"{"/managed_by": "engine", "/workers/0/remove_first": ["node1"]}"#, "remove `remove_first`", r#"{"/workers/0/remove_first": null}"#],
    [r#"{"/workers/0/machines/min_memory_mib": 16}"#, "set `min_memory_mib: 16384`", r#"{"/workers/0/machines/min_memory_mib": 16384}"#],
    [r#"{"/workers/0/machines/min_memory_gb": 16}"#, "`min_memory_mib: 16384`", r#"{"/workers/0/machines/min_memory_gb": null, "/workers/0/machines/min_memory_mib": 16384}"#],
    [r#"{"/workers/0/in_memory": true}"#, "set `managed_by: cluster_api`", r#"{"/managed_by": "cluster_api"}"#],
    [r#"{"/managed_by": "cluster_api", "/workers/0/in_memory": true, "/workers/0/machines/min_memory_mib": 4096}"#, "set `min_memory_mib` to at least 16384", r#"{"/workers/0/machines/min_memory_mib": 16384}"#],
    [r#"{"/managed_by": "cluster_api", "/workers/0/in_memory": true, "/workers/0/on_vm_hosts": true}"#, "remove `in_memory` or `on_vm_hosts`", r#"{"/workers/0/in_memory": null}"#],
    [r#"{"/vm_hosts": true, "/control_plane/on_vm_hosts": true}"#, "remove `vm_hosts` or `on_vm_hosts`", r#"{"/vm_hosts": null}"#],
    [r#"{"/update_order": ["cp"]}"#, "list only worker pools: w", r#"{"/update_order": ["w"]}"#],
    [r#"{"/update_order": ["w"], "/workers": []}"#, "remove `update_order`", r#"{"/update_order": null}"#],
    [r#"{"/network/machine_subnet": "192.168.10.0/24"}"#, "set `network.pod_cidr` to an unused range, such as 10.244.0.0/16", r#"{"/network/pod_cidr": "10.244.0.0/16"}"#],
    [r#"{"/network/pod_cidr": "10.244.3.0/16"}"#, "use 10.244.0.0/16", r#"{"/network/pod_cidr": "10.244.0.0/16"}"#],
    [r#"{"/network/pod_cidr": "10.244.0.0/23"}"#, "increase `network.node_mask`", r#"{"/network/node_mask": 26}"#],
    [r#"{"/network/pod_cidr": "10.244.0.0/23"}"#, "use a larger pod CIDR", r#"{"/network/pod_cidr": "10.244.0.0/16"}"#],
    [r#"{"/network/pod_cidr": "10.244.0.0/16", "/network/node_mask": 64}"#, "set `node_mask` to 24", r#"{"/network/node_mask": 24}"#],
    [r#"{"/network/service_cidr": "10.96.0.0/30"}"#, "such as 10.96.0.0/12", r#"{"/network/service_cidr": "10.96.0.0/12"}"#],
];

#[test]
fn cluster_hints_remove_their_findings() {
    let machines = json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 32768});
    let valid = json!({
        "schema_version": 1, "name": "edge", "domain": "lab.test", "managed_by": "palette", "network": {},
        "cluster_profile": {"name": "infra"}, "cloud_account": {"name": "lab", "gateway": "gateway"},
        "control_plane": {"size": 3, "machines": machines},
        "workers": [{"name": "w", "size": 3, "machines": machines}],
    });
    assert_hints_work(&valid, checker!(ClusterDocument), CLUSTER_CASES);
}

#[rustfmt::skip]
const GATEWAY_CASES: &[[&str; 3]] = &[
    [r#"{"/size": 2}"#, "or to 3", r#"{"/size": 3}"#],
    [r#"{"/managed_by": "cluster_api"}"#, "remove `managed_by`", r#"{"/managed_by": null}"#],
    [r#"{"/machines/min_cpu": 2}"#, "`min_cpu: 4`", r#"{"/machines/min_cpu": 4}"#],
    [r#"{"/machines/min_memory_mib": 4096}"#, "`min_memory_mib: 8192`", r#"{"/machines/min_memory_mib": 8192}"#],
    [r#"{"/machines/min_disk_gb": 59}"#, "`min_disk_gb: 65`", r#"{"/machines/min_disk_gb": 65}"#],
    [r#"{"/machines/min_disk_gb": 60}"#, "`min_disk_gb: 65`", r#"{"/machines/min_disk_gb": 65}"#],
    [r#"{"/machines/min_disk_gb": 64}"#, "`min_disk_gb: 65`", r#"{"/machines/min_disk_gb": 65}"#],
    [r#"{"/proxy/no_proxy": []}"#, r#"add "lab.test" to `proxy.no_proxy`"#, r#"{"/proxy/no_proxy": ["lab.test"]}"#],
    [r#"{"/network": {"pod_cidr": "10.244.0.0/16"}}"#, r#"add "10.244.0.0/16" to `proxy.no_proxy`"#, r#"{"/proxy/no_proxy": ["lab.test", "10.244.0.0/16"]}"#],
    [r#"{"/maas": {"url": "http://lab.test:5240/MAAS", "api_key": "a:b:c"}}"#, "`{env: NAME}`", r#"{"/maas/api_key": {"env": "NAME"}}"#],
    [r#"{"/maas": {"url": "http://lab.test:5240", "api_key": "prompt"}}"#, ":5240/MAAS", r#"{"/maas/url": "http://lab.test:5240/MAAS"}"#],
];

#[test]
fn gateway_hints_remove_their_findings() {
    let proxy = "http://proxy.lab.test:3128";
    let valid = json!({
        "schema_version": 1, "name": "g", "domain": "lab.test", "size": 1,
        "machines": {"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": 65},
        "proxy": {"http_proxy": proxy, "https_proxy": proxy, "no_proxy": ["lab.test"]},
    });
    assert_hints_work(&valid, checker!(GatewayDocument), GATEWAY_CASES);
}

#[rustfmt::skip]
const POOLS_CASES: &[[&str; 3]] = &[
    [r#"{"/max_concurrent_deploys": 0}"#, "set it to 1 or more", r#"{"/max_concurrent_deploys": 1}"#],
    [r#"{"/pools/0/max_parallel": 0}"#, "set it to 1", r#"{"/pools/0/max_parallel": 1}"#],
    [r#"{"/pools/0/rolling_update": {"custom": {"max_surge": 0, "max_unavailable": 2}}}"#, "set `max_parallel` to 2", r#"{"/pools/0/max_parallel": 2}"#],
    [r#"{"/pools/0/same_machine": true}"#, "set `rolling_update: contract_first`", r#"{"/pools/0/rolling_update": "contract_first"}"#],
    [r#"{"/pools/0/keep_disks": ["sdb"]}"#, "set `same_machine: true` and `rolling_update: contract_first`", r#"{"/pools/0/same_machine": true, "/pools/0/rolling_update": "contract_first"}"#],
    [r#"{"/pools/0/keep_disks": ["sdb"], "/pools/0/same_machine": true, "/pools/0/rolling_update": "contract_first", "/pools/0/in_memory": true}"#, "remove `keep_disks`", r#"{"/pools/0/keep_disks": null}"#],
    [r#"{"/pools/0/keep_disks": ["sdb"], "/pools/0/same_machine": true, "/pools/0/rolling_update": "contract_first", "/pools/0/erase": "secure"}"#, "remove `erase` or `keep_disks`", r#"{"/pools/0/erase": null}"#],
    [r#"{"/pools/0/min_size": 1}"#, "add `max_size`", r#"{"/pools/0/max_size": 5}"#],
    [r#"{"/pools/0/max_size": 5}"#, "add `min_size`", r#"{"/pools/0/min_size": 1}"#],
    [r#"{"/pools/0/min_size": 0, "/pools/0/max_size": 5}"#, "set `min_size` to 1 or more", r#"{"/pools/0/min_size": 1}"#],
    [r#"{"/pools/0/min_size": 3, "/pools/0/max_size": 2}"#, "set `max_size` to at least `min_size`", r#"{"/pools/0/max_size": 3}"#],
    [r#"{"/pools/0/repair": {"test_after_s": 3600}}"#, "`tests: [smartctl-validate]`", r#"{"/pools/0/repair/tests": ["smartctl-validate"]}"#],
    [r#"{"/pools/0/repair": {"tests": ["smartctl-validate"]}}"#, "set `test_after_s`", r#"{"/pools/0/repair/test_after_s": 3600}"#],
    [r#"{"/pools/0/repair": {"restart_after_s": 600, "power_cycle_after_s": 600}}"#, "greater than 600", r#"{"/pools/0/repair/power_cycle_after_s": 601}"#],
    [r#"{"/pools/0/repair": {"restart_after_s": 600, "restart_label": "reboot"}}"#, "`example.com/reboot=requested`", r#"{"/pools/0/repair/restart_label": "example.com/reboot=requested"}"#],
];

#[test]
fn machine_pool_hints_remove_their_findings() {
    let valid = json!({
        "schema_version": 1, "name": "web",
        "pools": [{"name": "w", "size": 3, "image": "ubuntu/noble", "machines": {}}],
    });
    assert_hints_work(&valid, checker!(PoolsDocument), POOLS_CASES);
}
