//! The user's directory: a profile, up to two clusters that use it, and two pools documents that want the same machines.
//!
//! It also holds the options of the pipeline that applies it, under `run`.

use lifecycle_driver::DocumentSet;
use lifecycle_driver::any::AnyDocument;
use serde_json::{Value, json};

use crate::edits::{Edit, Field, set};

pub(super) const CLUSTER: &str = "shop";
/// A cluster without workers. Its file is in the directory only if `with` has its key.
pub(super) const SECOND_CLUSTER: &str = "blog";
pub(super) const PROFILE: &str = "base";
/// The pools document whose machines keep a disk.
pub(super) const STORE: &str = "store";
pub(super) const KEPT_DISK: &str = "sdb";

/// The keys of the documents, in an order in which they cannot be applied.
const FILES: [&str; 5] = ["web", "cluster", SECOND_CLUSTER, STORE, "profile"];

pub(super) fn profile(version: &str, kubernetes: &str) -> Value {
    let packs = [
        ("ubuntu-maas", "22.04"),
        ("kubernetes", kubernetes),
        ("cni-cilium-oss", "1.17.6"),
        ("csi-rook-ceph-helm", "1.17.5"),
    ];
    let packs = packs.map(|(name, version)| json!({"name": name, "version": version}));
    json!({"name": PROFILE, "version": version, "packs": packs})
}

/// Returns the documents by key. A key in `omit` stands for a file that is not in the directory.
pub(super) fn first_directory(gateway: &str) -> Value {
    let machines = json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": 65});
    let pool = json!({"name": "main", "size": 1, "image": "ubuntu/jammy", "machines": {"resource_pool": "default"}});
    let mut data_pool = pool.clone();
    data_pool["keep_disks"] = json!([KEPT_DISK]);
    data_pool["same_machine"] = json!(true);
    data_pool["rolling_update"] = json!("contract_first");

    json!({
        "profile": profile("1.0.0", "1.32.8"),
        "cluster": {
            "name": CLUSTER,
            "domain": "lab.test",
            "cluster_profile": {"name": PROFILE},
            "cloud_account": {"name": "shop-account", "gateway": gateway},
            "control_plane": {"size": 1, "machines": machines},
            "workers": [{"name": "workers", "size": 1, "machines": machines}],
        },
        SECOND_CLUSTER: {
            "name": SECOND_CLUSTER,
            "domain": "lab.test",
            "cluster_profile": {"name": PROFILE},
            "cloud_account": {"name": "shop-account", "gateway": gateway},
            "control_plane": {"size": 1, "allow_workloads": true, "machines": machines},
            "workers": [],
        },
        "web": {"name": "web", "pools": [pool]},
        STORE: {"name": STORE, "pools": [data_pool]},
    })
}

/// The fields that decide which machines the documents need, and how they depend on each other.
pub(super) fn fields() -> Vec<Field> {
    let profiles = [
        ("1.0.0", "1.33.4"),
        ("1.1.0", "1.32.8"),
        ("1.2.0", "1.33.4"),
    ];
    let fields = [
        (
            "/cluster/cluster_profile/version",
            1,
            json!(["1.0.0", null]),
        ),
        ("/cluster/max_lost", 1, json!([0, null])),
        ("/cluster/ntp_servers", 1, json!([["ntp.lab.test"], null])),
        (
            "/cluster/workers/0/machines/min_memory_mib",
            2,
            json!([8000, 8192]),
        ),
        (
            "/cluster/workers/0/node_repave_interval_s",
            2,
            json!([300, 1800, null]),
        ),
        ("/cluster/workers/0/size", 4, json!([1, 2, 3])),
        ("/omit/cluster", 1, json!([true, null])),
        ("/omit/profile", 1, json!([true, null])),
        ("/omit/web", 1, json!([true, null])),
        (
            "/profile",
            3,
            json!(profiles.map(|(version, kubernetes)| profile(version, kubernetes))),
        ),
        ("/run/concurrency", 2, json!([2, 5, null])),
        ("/run/fail_fast", 1, json!([true, null])),
        (
            "/store/pools/0/image",
            4,
            json!(["ubuntu/jammy", "ubuntu/noble"]),
        ),
        ("/store/pools/0/size", 2, json!([1, 2])),
        ("/web/max_lost", 1, json!([0, null])),
        (
            "/web/pools/0/image",
            4,
            json!(["ubuntu/jammy", "ubuntu/noble"]),
        ),
        (
            "/web/pools/0/rolling_update",
            1,
            json!(["contract_first", null]),
        ),
        ("/web/pools/0/size", 4, json!([0, 1, 2, 3, 5])),
        ("/with/blog", 1, json!([true])),
    ];
    fields
        .map(|(name, weight, values)| (name.to_owned(), weight, values))
        .into()
}

pub(super) fn apply_edit(directory: &mut Value, edit: &Edit) {
    set(directory, &Vec::from_iter(edit.field.split('/')), &edit.to);
}

pub(super) fn has_file(directory: &Value, key: &str) -> bool {
    directory["omit"][key] != true && (key != SECOND_CLUSTER || directory["with"][key] == true)
}

/// Returns the key of the document with this name.
pub(super) fn key_of(name: &str) -> &str {
    if name == CLUSTER { "cluster" } else { name }
}

pub(super) fn to_set(directory: &Value) -> DocumentSet {
    let keys = FILES.into_iter().filter(|key| has_file(directory, key));
    let parse =
        |key| AnyDocument::parse(&directory[key].to_string(), &format!("{key}.json")).unwrap();
    DocumentSet::new(keys.map(parse)).unwrap()
}
