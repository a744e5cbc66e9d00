//! A sample edit for each field of a cluster document.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Node;
use lifecycle_driver::document::read_tree;
use serde_json::{Value, json};

use crate::support::profiles_fixture::{example_addon, whole_kubernetes_values};
use crate::support::sample_documents::EXAMPLE;
use crate::support::schema_fields::schema_field_paths;

pub(crate) fn cluster_schema_fields() -> BTreeSet<String> {
    schema_field_paths(include_str!(
        "../../../../lifecycle-core/schemas/cluster-document.json"
    ))
}

pub(crate) fn set_at_pointer(document: &mut Value, pointer: &str, value: Value) {
    let (parent, name) = pointer.rsplit_once('/').unwrap();
    let parent = document.pointer_mut(parent).expect(pointer);
    match parent {
        Value::Array(items) => items[name.parse::<usize>().unwrap()] = value,
        parent => parent[name] = value,
    }
}

pub(crate) fn parse_cluster(json: &Value) -> ClusterDocument {
    ClusterDocument::read(&Node::from_json(json)).unwrap_or_else(|findings| panic!("{findings:?}"))
}

/// The example, with a value in every field that an edit could clear.
pub(crate) fn full_document() -> Value {
    let mut document = read_tree(EXAMPLE).unwrap().to_json();
    let taints = json!([{"key": "lab.test/dear", "value": "yes", "effect": "PreferNoSchedule"}]);
    for (pointer, value) in [
        ("/cluster_profile/variables", json!({"region": "west"})),
        ("/control_plane/size", json!(1)),
        ("/control_plane/taints", taints.clone()),
        ("/workers/0/taints", taints),
        ("/features/machine_management/patch_on_boot", json!(true)),
        ("/features/backup_policy/prefix", json!("nightly")),
        (
            "/features/backup_policy/include_cluster_resources",
            json!("always"),
        ),
    ] {
        set_at_pointer(&mut document, pointer, value);
    }
    document
}

/// A value for `namespaces` that sets every field.
pub(crate) fn example_namespaces() -> Value {
    json!([{"name": "shop", "cpu_cores": 2.5, "memory_mib": 4096, "gpu_limit": 1}])
}

/// A value for `role_bindings` that sets every field.
pub(crate) fn example_role_bindings() -> Value {
    let subject = json!({"kind": "ServiceAccount", "name": "deployer", "namespace": "shop"});
    json!([{"role": "release", "role_kind": "Role", "namespace": "shop", "subjects": [subject]}])
}

/// A new value for `field`, and the other changes that it requires. Pointers of pool fields are relative to the pool.
fn sample_change(document: &Value, field: &str, profile_uid: &str) -> Vec<(&'static str, Value)> {
    let schedule = || json!("30 4 * * *");
    let newer = ("/kubernetes_version", json!("1.33.4"));
    let pool = field
        .strip_prefix("/control_plane/")
        .or_else(|| field.strip_prefix("/workers/*/"));
    if let Some(field) = pool {
        return vec![match field {
            // There are few spare machines for a second pool.
            "name" => return vec![("name", json!("another")), ("size", json!(1))],
            "size" => ("size", json!(3)),
            "min_size" => return vec![("min_size", json!(1)), ("max_size", json!(4))],
            "remove_first" => return vec![("remove_first", json!(["node01"])), ("size", json!(1))],
            "max_size" => return vec![("min_size", json!(2)), ("max_size", json!(3))],
            "machines/resource_pool" => ("machines/resource_pool", json!("pool-b")),
            "machines/availability_zones" => {
                ("machines/availability_zones", json!(["zone-a", "zone-b"]))
            }
            "machines/spread_by" => ("machines/spread_by", json!("rack-")),
            "machines/min_cpu" => ("machines/min_cpu", json!(2)),
            "machines/min_memory_mib" => ("machines/min_memory_mib", json!(4096)),
            "machines/min_disk_gb" => ("machines/min_disk_gb", json!(50)),
            "machines/arch" => ("machines/arch", json!("arm64")),
            "machines/tags" => ("machines/tags", json!(["virtual"])),
            "rolling_update" => {
                return vec![
                    ("rolling_update", json!("contract_first")),
                    ("size", json!(3)),
                ];
            }
            "rolling_update/custom/max_surge" | "rolling_update/custom/max_unavailable" => (
                "rolling_update",
                json!({"custom": {"max_surge": 1, "max_unavailable": 1}}),
            ),
            "on_no_spare" => ("on_no_spare", json!("refuse")),
            "drain_deadline_s" => ("drain_deadline_s", json!(60)),
            "on_drain_deadline" => ("on_drain_deadline", json!("force")),
            "erase" => ("erase", json!("quick")),
            "in_memory" => ("in_memory", json!(true)),
            "on_vm_hosts" => ("on_vm_hosts", json!(true)),
            "labels" => ("labels", json!({"lab.test/tier": "gold"})),
            "annotations" => ("annotations", json!({"lab.test/owner": "shop"})),
            "health_check_override" => ("health_check_override", json!("maxUnhealthy: 1\n")),
            "kubeadm_override" => ("kubeadm_override", json!("preKubeadmCommands: [sync]\n")),
            "taints/*/key" => ("taints/0/key", json!("lab.test/cheap")),
            "taints/*/value" => ("taints/0/value", json!("no")),
            "taints/*/effect" => ("taints/0/effect", json!("NoSchedule")),
            "allow_workloads" => ("allow_workloads", json!(true)),
            "allow_large_control_plane" => ("allow_large_control_plane", json!(true)),
            "max_parallel" => ("max_parallel", json!(2)),
            "node_repave_interval_s" => ("node_repave_interval_s", json!(30)),
            "skip_update" => ("skip_update", json!(true)),
            "max_unhealthy" => ("max_unhealthy", json!(1)),
            _ => panic!("{field}: say how to edit it"),
        }];
    }
    match field {
        "/name" => vec![("/name", json!("another"))],
        "/description" => vec![("/description", Value::Null)],
        "/tags" => vec![("/tags", json!(["env:lab"]))],
        "/managed_by" => vec![("/managed_by", json!("engine"))],
        "/cluster_profile/name" => vec![("/cluster_profile/name", json!("another"))],
        "/cluster_profile/uid" => vec![
            ("/cluster_profile/uid", json!(profile_uid)),
            ("/cluster_profile/name", Value::Null),
            ("/cluster_profile/version", Value::Null),
            newer,
        ],
        "/cluster_profile/version" => vec![("/cluster_profile/version", json!("1.1.0")), newer],
        "/cluster_profile/packs/*/name" => {
            vec![("/cluster_profile/packs/0/name", json!("cni-calico"))]
        }
        "/cluster_profile/packs/*/tag" => vec![("/cluster_profile/packs/0/tag", json!("1.32.9"))],
        "/cluster_profile/packs/*/presets" => {
            let is_calico = document["cluster_profile"]["packs"][0]["name"] == "cni-calico";
            let preset = if is_calico { "always" } else { "dense" };
            vec![("/cluster_profile/packs/0/presets", json!([preset]))]
        }
        "/cluster_profile/packs/*/append" => vec![(
            "/cluster_profile/packs/0/append",
            json!({"kubeadmconfig": {"preKubeadmCommands": ["sync"]}}),
        )],
        "/cluster_profile/packs/*/patch" => vec![(
            "/cluster_profile/packs/0/patch",
            json!({"pack": {"more": 1}}),
        )],
        "/cluster_profile/packs/*/values" => vec![(
            "/cluster_profile/packs/0/values",
            json!(whole_kubernetes_values("more: 1\n")),
        )],
        "/cluster_profile/variables" => {
            vec![("/cluster_profile/variables", json!({"region": "east"}))]
        }
        "/cluster_profile/scope" => vec![("/cluster_profile/scope", json!("project"))],
        "/cluster_profile/secret_variables" => vec![(
            "/cluster_profile/secret_variables",
            json!({"token": {"env": "PATH"}}),
        )],
        "/addon_profiles/*/packs/*/tag" => vec![("/addon_profiles", example_addon("1.12.3"))],
        _ if field.starts_with("/addon_profiles") => {
            vec![("/addon_profiles", example_addon("1.13.1"))]
        }
        "/cloud_account/name" => vec![("/cloud_account/name", json!("another"))],
        "/cloud_account/gateway" => vec![("/cloud_account/gateway", json!("another"))],
        "/cloud_account/maas_url" => vec![(
            "/cloud_account/maas_url",
            json!("http://maas.lab.test:5240/MAAS"),
        )],
        "/pause_agent_upgrades" => vec![("/pause_agent_upgrades", json!(true))],
        "/deletion_protection" => vec![("/deletion_protection", json!(true))],
        "/project" => vec![("/project", json!("Default"))],
        "/time_zone" => vec![("/time_zone", json!("Europe/Berlin"))],
        _ if field.starts_with("/namespaces") => vec![("/namespaces", example_namespaces())],
        _ if field.starts_with("/role_bindings") => {
            vec![("/role_bindings", example_role_bindings())]
        }
        "/update_order" => vec![
            ("/update_order", json!(["workers"])),
            ("/cluster_profile/version", json!("1.1.0")),
            newer,
        ],
        "/max_lost" => vec![
            ("/max_lost", json!("100%")),
            ("/cluster_profile/version", json!("1.1.0")),
            newer,
        ],
        "/domain" => vec![("/domain", json!("maas"))],
        "/image" => vec![("/image", json!("ubuntu/noble"))],
        "/kubernetes_version" => vec![newer],
        "/addons" => vec![("/addons", json!(["cni.yaml"]))],
        "/ssh_keys" => vec![("/ssh_keys", json!([]))],
        "/vm_hosts" => vec![("/vm_hosts", json!(true))],
        "/ntp_servers" => vec![("/ntp_servers", json!(["ntp.lab.test"]))],
        "/network/machine_subnet" => vec![("/network/machine_subnet", json!("10.20.0.0/24"))],
        "/network/pod_cidr" => vec![("/network/pod_cidr", json!("10.200.0.0/16"))],
        "/network/service_cidr" => vec![("/network/service_cidr", json!("10.112.0.0/12"))],
        "/network/vip" => vec![("/network/vip", json!("10.10.0.250"))],
        "/network/node_mask" => vec![("/network/node_mask", json!(25))],
        "/network/routable_pods" => vec![("/network/routable_pods", json!(true))],
        "/features/machine_management/schedule" => {
            vec![("/features/machine_management/schedule", schedule())]
        }
        "/features/machine_management/patch_on_boot" => {
            vec![("/features/machine_management/patch_on_boot", json!(false))]
        }
        "/features/machine_management/reboot_if_required" => vec![(
            "/features/machine_management/reboot_if_required",
            json!(false),
        )],
        "/features/scan_policy/kube_bench/schedule" => {
            vec![("/features/scan_policy/kube_bench/schedule", schedule())]
        }
        "/features/scan_policy/kube_hunter/schedule" => {
            vec![("/features/scan_policy/kube_hunter", Value::Null)]
        }
        "/features/scan_policy/sonobuoy/schedule" => {
            vec![("/features/scan_policy/sonobuoy/schedule", schedule())]
        }
        "/features/backup_policy/location" => {
            vec![("/features/backup_policy/location", json!("another"))]
        }
        "/features/backup_policy/schedule" => {
            vec![("/features/backup_policy/schedule", schedule())]
        }
        "/features/backup_policy/prefix" => vec![("/features/backup_policy/prefix", Value::Null)],
        "/features/backup_policy/ttl_hours" => {
            vec![("/features/backup_policy/ttl_hours", json!(24))]
        }
        "/features/backup_policy/namespaces" => {
            vec![("/features/backup_policy/namespaces", json!([]))]
        }
        "/features/backup_policy/include_all_disks" => {
            vec![("/features/backup_policy/include_all_disks", json!(false))]
        }
        "/features/backup_policy/include_cluster_resources" => vec![(
            "/features/backup_policy/include_cluster_resources",
            json!("auto"),
        )],
        _ => panic!("{field}: say how to edit it"),
    }
}

pub(crate) fn with_changed_field(
    document: &Value,
    field: &str,
    profile_uid: &str,
) -> ClusterDocument {
    let pool = ["/control_plane/", "/workers/*/"]
        .into_iter()
        .find(|pool| field.starts_with(pool));
    let place = pool.unwrap_or_default().replace('*', "0");
    let mut document = document.clone();
    if field.starts_with("/features") && document["features"].is_null() {
        document["features"] = full_document()["features"].take();
    }
    for (pointer, value) in sample_change(&document, field, profile_uid) {
        set_at_pointer(&mut document, &format!("{place}{pointer}"), value);
    }
    parse_cluster(&document)
}
