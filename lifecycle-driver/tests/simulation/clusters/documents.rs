//! The user's cluster and gateway documents, and random edits of them.

use lifecycle_core::spec::tree::Node;
use lifecycle_core::spec::{ClusterDocument, GatewayDocument};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::edits::{Edit, Field, set};

pub(super) const ACCOUNT: &str = "shop-account";
pub(super) const WORKERS: &str = "workers";
pub(super) const INFRA_PROFILE: &str = "maas-infra";
pub(super) const LATEST_INFRA: &str = "1.1.0";
/// The add-on profile that the documents name.
pub(super) const ADD_ON: &str = "ingress";
const PROXY: &str = "http://proxy.lab.test:3128";
/// Has most keys of the pack `cni-calico`.
const CALICO_VALUES: &str = "\
pack:
  namespace: kube-system
manifests:
  calico:
    encapsulationType: CALICO_IPV4POOL_VXLAN
    encapsulationMode: Always
    vethMtu: 1400
    logLevel: info
";
pub(super) const KEY: &str = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIZyxwvutsrqponmlkjihgfedcba9876543210FEDCBA operator@lab.test";

/// What a document describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Subject {
    Cluster,
    Gateway,
}

impl Subject {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Cluster => "shop",
            Self::Gateway => "shop-gateway",
        }
    }
}

pub(super) fn any_machine() -> Value {
    json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": 65})
}

pub(super) fn first_cluster(gateway: &str) -> Value {
    json!({
        "name": Subject::Cluster.name(),
        "domain": "lab.test",
        "cluster_profile": {"name": "maas-infra", "version": "1.0.0"},
        "cloud_account": {"name": ACCOUNT, "gateway": gateway},
        "control_plane": {"size": 1, "machines": any_machine()},
        "workers": [{"name": WORKERS, "size": 2, "machines": any_machine()}],
    })
}

pub(super) fn first_gateway() -> Value {
    json!({"name": Subject::Gateway.name(), "domain": "lab.test", "size": 1, "machines": any_machine()})
}

pub(super) fn parse_cluster(document: &Value) -> Option<ClusterDocument> {
    ClusterDocument::read(&Node::from_json(document)).ok()
}

pub(super) fn parse_gateway(document: &Value) -> Option<GatewayDocument> {
    GatewayDocument::read(&Node::from_json(document)).ok()
}

fn below<const N: usize>(parent: &str, fields: [(&str, u32, Value); N]) -> Vec<Field> {
    fields
        .map(|(name, weight, values)| (format!("{parent}/{name}"), weight, values))
        .into()
}

fn machine_fields(parent: &str) -> Vec<Field> {
    let fields = [
        ("arch", 1, json!(["amd64", null])),
        (
            "availability_zones",
            2,
            json!([["zone-a", "default"], null]),
        ),
        ("min_cpu", 6, json!([4, 6])),
        ("min_disk_gb", 1, json!([65, 100])),
        ("min_memory_mib", 2, json!([8192, 10_000])),
        ("resource_pool", 1, json!(["default", "pool-a"])),
        ("tags", 1, json!([["ssd"], null, null])),
    ];
    below(&format!("{parent}/machines"), fields)
}

fn pool_fields(pool: &str) -> Vec<Field> {
    let fields = [
        (
            "annotations",
            2,
            json!([{"lab.test/owner": "shop"}, {}, null]),
        ),
        (
            "health_check_override",
            2,
            json!(["maxUnhealthy: 100%\n", "", null]),
        ),
        ("labels", 2, json!([{"lab.test/tier": "gold"}, null])),
        ("on_no_spare", 1, json!(["refuse", "wait"])),
        ("rolling_update", 2, json!(["contract_first", null])),
        ("taints/*/effect", 1, json!(["PreferNoSchedule"])),
        ("taints/*/key", 1, json!(["lab.test/slow"])),
        ("taints/*/value", 1, json!(["no"])),
    ];
    [below(pool, fields), machine_fields(pool)].concat()
}

/// The fields of a pool that Palette ignores.
fn ignored_fields(pool: &str) -> Vec<Field> {
    let fields = [
        ("drain_deadline_s", 1, json!([60])),
        ("erase", 1, json!(["quick"])),
        ("machines/spread_by", 1, json!(["rack-"])),
        ("max_unhealthy", 1, json!([1])),
        ("on_drain_deadline", 1, json!(["force"])),
    ];
    below(pool, fields)
}

fn network_fields() -> Vec<Field> {
    let fields = [
        ("machine_subnet", 1, json!(["10.10.0.0/24"])),
        ("node_mask", 1, json!([25])),
        ("pod_cidr", 1, json!(["10.200.0.0/16"])),
        ("routable_pods", 1, json!([true])),
        ("service_cidr", 1, json!(["10.112.0.0/12"])),
        ("vip", 1, json!(["10.10.0.250"])),
    ];
    below("/network", fields)
}

fn patching_fields(parent: &str) -> Vec<Field> {
    let fields = [
        ("patch_on_boot", 1, json!([true, false])),
        ("reboot_if_required", 1, json!([true, false])),
        ("schedule", 1, json!(["0 3 * * 0", null])),
    ];
    below(&format!("{parent}/machine_management"), fields)
}

fn access_fields() -> Vec<Field> {
    let fields = [
        ("namespaces/*/cpu_cores", 2, json!([2, 0.5, 0, null])),
        ("namespaces/*/gpu_limit", 1, json!([1, 2, null])),
        ("namespaces/*/memory_mib", 1, json!([4096, 0, null])),
        ("namespaces/*/name", 3, json!(["shop", "web"])),
        ("role_bindings/*/namespace", 1, json!(["shop", "web"])),
        ("role_bindings/*/role", 4, json!(["view", "edit", null])),
        ("role_bindings/*/role_kind", 1, json!(["Role", null])),
        (
            "role_bindings/*/subjects/*/kind",
            1,
            json!(["User", "Group"]),
        ),
        (
            "role_bindings/*/subjects/*/name",
            1,
            json!(["sales", "support"]),
        ),
        (
            "role_bindings/*/subjects/1/namespace",
            1,
            json!(["shop", "web"]),
        ),
        ("role_bindings/*/subjects/*/namespace", 1, json!([null])),
    ];
    below("", fields)
}

/// The fields that a running cluster can change.
pub(super) fn cluster_fields() -> Vec<Field> {
    let calico = |key: &str, value: &str| json!({"manifests": {"calico": {key: value}}});
    let kubeadm = |section: &str| json!({"kubeadmconfig": {section: {"v": "high"}}});
    let fields = [
        ("addon_profiles/*/name", 2, json!(["ingress", null])),
        ("addon_profiles/*/packs/*/name", 1, json!(["nginx"])),
        (
            "addon_profiles/*/packs/*/values",
            2,
            json!(["replicas: 2\n", "replicas: 3\n"]),
        ),
        (
            "addon_profiles/*/packs/*/patch",
            2,
            json!([{"replicas": 4}, {"charts": {"ingress-nginx": {"affinity": null}}}, null]),
        ),
        (
            "addon_profiles/*/packs/*/presets",
            2,
            json!([["host-network"], null]),
        ),
        (
            "addon_profiles/*/packs/*/append",
            2,
            json!([{"args": ["fast"]}, null]),
        ),
        (
            "cluster_profile/packs/*/presets",
            3,
            json!([["cross-subnet"], null]),
        ),
        (
            "cluster_profile/packs/*/append",
            2,
            json!([{"peers": ["east"]}, null]),
        ),
        (
            "cluster_profile/packs/1/append",
            3,
            json!([{"kubeadmconfig": {"preKubeadmCommands": ["sync"]}}, null]),
        ),
        ("addon_profiles/*/scope", 1, json!(["tenant", null])),
        (
            "addon_profiles/*/variables",
            1,
            json!([{"region": "east"}, null]),
        ),
        (
            "addon_profiles/*/version",
            8,
            json!(["1.0.0", "2.0.0", "2.0.0", "3.0.0"]),
        ),
        ("cluster_profile/packs/*/name", 1, json!(["cni-calico"])),
        (
            "cluster_profile/packs/*/patch",
            10,
            json!([calico("logLevel", "debug"), calico("vethMtu", "auto")]),
        ),
        (
            "cluster_profile/packs/1/patch",
            8,
            json!([kubeadm("scheduler"), kubeadm("kubeletExtraArgs"), {"clientConfig": {"scope": "email"}}]),
        ),
        (
            "cluster_profile/packs/*/values",
            3,
            json!([CALICO_VALUES, CALICO_VALUES.replace("1400", "9000")]),
        ),
        ("cluster_profile/scope", 1, json!(["tenant", null])),
        (
            "cluster_profile/variables",
            2,
            json!([{"region": "east"}, {"region": "west"}]),
        ),
        (
            "cluster_profile/version",
            12,
            json!([LATEST_INFRA, LATEST_INFRA, "latest", null]),
        ),
        ("control_plane/allow_large_control_plane", 1, json!([true])),
        ("control_plane/allow_workloads", 1, json!([true, false])),
        ("control_plane/size", 4, json!([3, 3, 3, 1])),
        ("description", 1, json!(["Checkout", null])),
        (
            "features/backup_policy/include_all_disks",
            1,
            json!([true, false]),
        ),
        (
            "features/backup_policy/include_cluster_resources",
            1,
            json!(["always", "auto"]),
        ),
        (
            "features/backup_policy/location",
            1,
            json!(["backup-store", null]),
        ),
        (
            "features/backup_policy/namespaces",
            1,
            json!([["default"], null]),
        ),
        ("features/backup_policy/prefix", 1, json!(["nightly", null])),
        ("features/backup_policy/schedule", 1, json!(["0 4 * * *"])),
        ("features/backup_policy/ttl_hours", 1, json!([24])),
        (
            "features/scan_policy/kube_bench/schedule",
            1,
            json!(["0 1 * * 1"]),
        ),
        (
            "features/scan_policy/kube_hunter/schedule",
            1,
            json!(["0 1 * * 2"]),
        ),
        (
            "features/scan_policy/sonobuoy/schedule",
            1,
            json!(["0 1 1 * *"]),
        ),
        ("deletion_protection", 3, json!([true, null])),
        ("max_lost", 8, json!([0, 1, "50%", null, null])),
        ("ntp_servers", 5, json!([["ntp.lab.test"], null])),
        ("pause_agent_upgrades", 2, json!([true, false, null])),
        ("project", 1, json!(["Default", null])),
        ("ssh_keys", 8, json!([[KEY], null])),
        ("tags", 3, json!([["team:shop"], null])),
        ("time_zone", 2, json!(["Europe/Berlin", "Asia/Tokyo", null])),
        ("update_order", 2, json!([[WORKERS], null])),
        (
            "workers/*/kubeadm_override",
            3,
            json!(["preKubeadmCommands: [sync]\n", "", null]),
        ),
        ("workers/*/max_parallel", 1, json!([2, null])),
        ("workers/*/max_size", 2, json!([3, null])),
        ("workers/*/min_size", 2, json!([1, null])),
        ("workers/*/name", 6, json!([WORKERS, "batch", null])),
        (
            "workers/*/node_repave_interval_s",
            4,
            json!([30, 300, 1800, null]),
        ),
        (
            "workers/*/remove_first",
            4,
            json!([
                ["node02", "node03", "node09", "node11", "node13"],
                ["node07", "node12", "node17", "node22"],
                null
            ]),
        ),
        (
            "workers/*/rolling_update/custom/max_surge",
            1,
            json!([0, 1]),
        ),
        (
            "workers/*/rolling_update/custom/max_unavailable",
            1,
            json!([0, 1]),
        ),
        ("workers/*/size", 24, json!([1, 1, 2, 2, 3])),
        ("workers/*/skip_update", 4, json!([true, null])),
    ];
    [
        below("", fields),
        access_fields(),
        pool_fields("/control_plane"),
        pool_fields("/workers/*"),
        patching_fields("/features"),
    ]
    .concat()
}

/// The fields that are fixed when the cluster is created or that Palette ignores, and the values that this region cannot provide.
pub(super) fn fixed_cluster_fields() -> Vec<Field> {
    let fields = [
        ("addon_profiles/*/packs/*/tag", 1, json!(["1.12.3"])),
        (
            "addons",
            1,
            json!([["apiVersion: v1\nkind: ConfigMap\nmetadata: {name: cni}\n"]]),
        ),
        ("cloud_account/gateway", 1, json!(["missing"])),
        (
            "cloud_account/maas_url",
            1,
            json!(["http://maas.lab.test:5240/MAAS"]),
        ),
        ("cloud_account/name", 1, json!(["second-account"])),
        ("cluster_profile/name", 1, json!(["missing"])),
        ("cluster_profile/packs/*/tag", 1, json!(["3.29.0"])),
        ("cluster_profile/packs/*/values", 1, json!(["mtu: 1400\n"])),
        ("control_plane/in_memory", 1, json!([true])),
        ("control_plane/name", 1, json!(["masters"])),
        ("control_plane/on_vm_hosts", 1, json!([true])),
        (
            "control_plane/rolling_update/custom/max_surge",
            1,
            json!([1]),
        ),
        (
            "control_plane/rolling_update/custom/max_unavailable",
            1,
            json!([1]),
        ),
        ("domain", 1, json!(["maas"])),
        ("image", 1, json!(["ubuntu/noble"])),
        ("kubernetes_version", 1, json!(["1.33.4"])),
        ("managed_by", 1, json!(["engine"])),
        ("vm_hosts", 1, json!([true])),
        ("workers/*/in_memory", 1, json!([true])),
        ("workers/*/on_vm_hosts", 1, json!([true])),
        ("workers/*/size", 2, json!([50])),
    ];
    [
        below("", fields),
        network_fields(),
        ignored_fields("/control_plane"),
        ignored_fields("/workers/*"),
    ]
    .concat()
}

/// The fields that become pack values when a gateway is installed.
pub(super) fn gateway_pack_fields() -> Vec<Field> {
    below(
        "",
        [
            ("network/pod_cidr", 3, json!(["10.200.0.0/16"])),
            ("proxy/http_proxy", 1, json!([PROXY])),
            ("proxy/https_proxy", 1, json!([PROXY])),
            (
                "proxy/no_proxy",
                1,
                json!([["lab.test", "maas", "10.0.0.0/8"]]),
            ),
        ],
    )
}

pub(super) fn gateway_fields() -> Vec<Field> {
    let fields = [
        ("deletion_protection", 2, json!([true, null])),
        ("description", 1, json!(["Rack 12"])),
        ("domain", 1, json!(["lab.test", "maas"])),
        ("kubernetes_version", 1, json!(["1.32.8", null])),
        ("machines/spread_by", 1, json!(["rack-", null])),
        ("managed_by", 1, json!(["palette", null])),
        ("node_affinity", 1, json!([true, null])),
        ("ntp_servers", 6, json!([["ntp.lab.test"], null])),
        ("on_no_spare", 1, json!(["refuse", "wait"])),
        ("project", 1, json!(["Default", null])),
        ("size", 12, json!([3, 3, 1])),
        ("ssh_keys", 8, json!([[KEY], null])),
    ];
    [
        below("", fields),
        machine_fields(""),
        gateway_pack_fields(),
        network_fields(),
        patching_fields(""),
    ]
    .concat()
}

/// Returns the document after an edit and the edits that it requires, or `None` if the result is invalid.
pub(super) fn edited(subject: Subject, document: &Value, edit: &Edit) -> Option<Value> {
    let mut json = document.clone();
    let path = Vec::from_iter(edit.field.split('/'));
    // These fields identify their object, so removing them removes it.
    match (path.as_slice(), &edit.to) {
        (["workers", "1", "name"], Value::Null) => {
            json["workers"].as_array_mut().unwrap().truncate(1);
        }
        (["addon_profiles", _, "name"], Value::Null) => json["addon_profiles"] = json!([]),
        (["role_bindings", _, "role"], Value::Null) => json["role_bindings"] = json!([]),
        (["features", "backup_policy", "location"], Value::Null) => {
            set(&mut json, &path[..2], &Value::Null);
        }
        _ => {
            if !edit.to.is_null() {
                add_required_fields(&mut json, &path);
            }
            set(&mut json, &path, &edit.to);
        }
    }
    if let (["workers", index, "min_size" | "max_size"], Value::Null) = (path.as_slice(), &edit.to)
    {
        for bound in ["min_size", "max_size"] {
            set(&mut json, &["workers", index, bound], &Value::Null);
        }
    }
    let is_valid = match subject {
        Subject::Cluster => parse_cluster(&json).is_some(),
        Subject::Gateway => parse_gateway(&json).is_some(),
    };
    is_valid.then_some(json)
}

/// Creates the objects on the path to a field, with their required fields.
fn add_required_fields(json: &mut Value, path: &[&str]) {
    if let (["workers", "1", ..], Some(pools)) = (path, json["workers"].as_array().cloned())
        && pools.len() == 1
    {
        json["workers"] =
            json!([pools[0], {"name": "canary", "size": 1, "machines": any_machine()}]);
    }
    for end in 1..=path.len() {
        let (parent, name) = (&path[..end - 1], path[end - 1]);
        let defaults = match (parent, name) {
            (_, "addon_profiles") => json!({name: [{"name": "ingress", "version": "1.0.0"}]}),
            (["addon_profiles", ..], "packs") => {
                json!({name: [{"name": "nginx", "values": "replicas: 1\n"}]})
            }
            (_, "packs") => {
                json!({name: [{"name": "cni-calico", "patch": {}}, {"name": "kubernetes", "patch": {}}]})
            }
            ([], "namespaces") => json!({name: [{"name": "shop"}]}),
            (_, "role_bindings") => {
                let subjects = json!([
                    {"kind": "Group", "name": "sales"},
                    {"kind": "ServiceAccount", "name": "deployer", "namespace": "shop"},
                ]);
                json!({name: [{"role": "view", "namespace": "shop", "subjects": subjects}]})
            }
            (_, "proxy") => {
                json!({name: {"http_proxy": PROXY, "https_proxy": PROXY, "no_proxy": ["lab.test", "10.0.0.0/8"]}})
            }
            (_, "backup_policy") => {
                json!({name: {"location": "backup-store", "schedule": "0 2 * * *"}})
            }
            (_, "taints") => {
                json!({name: [{"key": "lab.test/dear", "value": "yes", "effect": "PreferNoSchedule"}]})
            }
            (_, "rolling_update") if end < path.len() => {
                json!({name: {"custom": {"max_surge": 1, "max_unavailable": 1}}})
            }
            (_, "min_size" | "max_size") => json!({"min_size": 1, "max_size": 3}),
            _ => continue,
        };
        for (name, value) in defaults.as_object().unwrap() {
            let field = [parent, &[name]].concat();
            let existing = json.pointer(&format!("/{}", field.join("/")));
            if existing.is_none_or(|it| it.is_string() || *it == json!([])) {
                set(json, &field, value);
            }
        }
    }
}
