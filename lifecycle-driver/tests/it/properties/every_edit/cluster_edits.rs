//! Edits of every field of a cluster's document, each field in all ways in which it can change.

use lifecycle_core::spec::tree::Node;
use lifecycle_core::spec::{CLUSTER_FIELDS, ClusterDocument};
use lifecycle_driver::document::read_tree;
use serde_json::{Value, json};

use super::edit;
use super::edit::{Edit, Expected, change, edit, one, set};
use crate::support::documents::EXAMPLE;

pub(crate) fn read(document: &Value) -> ClusterDocument {
    let read = ClusterDocument::read(&Node::from_json(document));
    read.unwrap_or_else(|findings| panic!("{findings:?}"))
}

/// The example with one node of the control plane, and with something in every field that an edit could empty.
pub(crate) fn whole() -> Value {
    let mut document = read_tree(EXAMPLE).unwrap().to_json();
    let taints = json!([{"key": "lab.test/dear", "value": "yes", "effect": "PreferNoSchedule"}]);
    change(
        &mut document,
        &json!({
            "/cluster_profile/variables": {"region": "west"},
            "/control_plane/size": 1,
            "/control_plane/labels": {"lab.test/tier": "standard"},
            "/control_plane/taints": taints,
            "/workers/0/taints": taints,
            "/features/machine_management/patch_on_boot": true,
            "/features/backup_policy/prefix": "nightly",
            "/features/backup_policy/include_cluster_resources": "always",
        }),
    );
    document
}

/// Stands for the uid of the newer version of the profile, which the simulated Palette chooses.
pub(crate) const NEWER_PROFILE: &str = "uid of the newer version";

const KEY: &str =
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIZyxwvutsrqponmlkjihgfedcba9876543210FEDCBA new@colleague";

/// All edits.
pub(crate) fn all() -> Vec<Edit> {
    let mut all = of_the_cluster();
    all.extend(of_features());
    all.extend(of_the_control_plane());
    all.extend(of_workers());
    all
}

/// Two edits at once, of those that are carried out.
pub(crate) fn pairs(count: usize) -> Vec<Edit> {
    let mut carried_out = all();
    carried_out.retain(|edit| {
        let by_table = lifecycle_driver::Edit::of(&edit.field.replace('*', "0"));
        edit.expected == Expected::ByTable && by_table == Some(lifecycle_driver::Edit::CarriedOut)
    });
    edit::pairs(&carried_out, count)
}

fn newer_profile() -> Value {
    json!({"/cluster_profile/version": "1.1.0", "/kubernetes_version": "1.33.4"})
}

/// A second worker pool.
fn with_canary() -> Value {
    let machines = json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192});
    json!({"/workers/1": {"name": "canary", "size": 1, "machines": machines}})
}

fn of_the_cluster() -> Vec<Edit> {
    let newer = newer_profile();
    let older = json!({"/cluster_profile/version": "1.0.0", "/kubernetes_version": "1.32.8"});
    let values = |more: &str| {
        format!(
            "pack:\n  podCIDR: \"10.244.0.0/16\"\n  serviceClusterIpRange: \"10.96.0.0/12\"\n{more}"
        )
    };
    let mut ordered = newer_profile();
    ordered["/update_order"] = json!(["workers", "canary"]);
    let mut at_once = ordered.clone();
    at_once["/ssh_keys/1"] = json!(KEY);
    at_once["/workers/0/machines/min_cpu"] = json!(10);
    vec![
        set("/name", "changed", json!("another")),
        set("/description", "changed", json!("other machines")),
        set("/description", "removed", Value::Null),
        set("/tags", "changed", json!(["env:lab"])),
        set("/tags", "emptied", json!([])),
        set("/managed_by", "changed", json!("engine")),
        set("/cluster_profile/name", "unknown", json!("another")).refused(),
        edit(
            "/cluster_profile/uid",
            "newer version",
            json!({
                "/cluster_profile/uid": NEWER_PROFILE, "/cluster_profile/name": null, "/cluster_profile/version": null,
                "/kubernetes_version": "1.33.4",
            }),
        ),
        edit("/cluster_profile/version", "newer", newer.clone()),
        edit("/cluster_profile/version", "older", older)
            .of(newer)
            .refused(),
        edit(
            "/cluster_profile/packs/*/name",
            "another pack",
            json!({"/cluster_profile/packs/0": {"name": "cni-calico", "values": "more: 1\n"}}),
        ),
        edit(
            "/cluster_profile/packs/*/tag",
            "changed",
            json!({"/cluster_profile/packs/0/tag": "1.32.9"}),
        ),
        edit(
            "/cluster_profile/packs/*/values",
            "changed",
            json!({"/cluster_profile/packs/0/values": values("  more: 1\n")}),
        ),
        edit(
            "/cluster_profile/packs/*/values",
            "written otherwise",
            json!({"/cluster_profile/packs/0/values": format!("# for the lab\n{}", values(""))}),
        )
        .nothing(),
        set(
            "/cluster_profile/variables",
            "changed",
            json!({"region": "east"}),
        ),
        set("/cloud_account/name", "changed", json!("another")),
        set("/cloud_account/gateway", "changed", json!("another")),
        set("/domain", "changed", json!("maas")),
        set("/image", "changed", json!("ubuntu/noble")),
        set("/kubernetes_version", "newer", json!("1.33.4")),
        edit("/ssh_keys", "added", json!({"/ssh_keys/1": KEY})),
        set("/ssh_keys", "emptied", json!([])),
        set("/ntp_servers", "changed", json!(["ntp.lab.test"])),
        set("/ntp_servers", "emptied", json!([])),
        set("/network/machine_subnet", "changed", json!("10.20.0.0/24")),
        set("/network/pod_cidr", "changed", json!("10.200.0.0/16")),
        set("/network/service_cidr", "changed", json!("10.112.0.0/12")),
        set("/network/vip", "set", json!("10.10.0.250")),
        set("/network/node_mask", "set", json!(25)),
        set("/network/routable_pods", "set", json!(true)),
        set(
            "/addons",
            "set",
            json!(["apiVersion: v1\nkind: ConfigMap\nmetadata: {name: cni}\n"]),
        ),
        set("/update_order", "alone", json!(["workers"])).nothing(),
        set("/max_lost", "alone", json!("20%")).nothing(),
        edit("/update_order", "with a newer profile", ordered).of(with_canary()),
        edit(
            "/update_order",
            "with a newer profile, a key and other machines",
            at_once,
        )
        .of(with_canary()),
    ]
}

fn of_features() -> Vec<Edit> {
    let schedule = || json!("30 4 * * *");
    let (machines, scans, backup) = (
        "/features/machine_management",
        "/features/scan_policy",
        "/features/backup_policy",
    );
    let in_it = |part, name| field_of(part, name);
    vec![
        set(in_it(machines, "schedule"), "changed", schedule()),
        set(in_it(machines, "patch_on_boot"), "off", json!(false)),
        set(in_it(machines, "reboot_if_required"), "off", json!(false)),
        set(in_it(scans, "kube_bench/schedule"), "changed", schedule()),
        edit(
            in_it(scans, "kube_hunter/schedule"),
            "removed",
            json!({"/features/scan_policy/kube_hunter": null}),
        ),
        set(in_it(scans, "sonobuoy/schedule"), "changed", schedule()),
        set(in_it(backup, "location"), "unknown", json!("another")).refused(),
        edit(
            in_it(backup, "location"),
            "removed",
            json!({"/features/backup_policy": null}),
        ),
        set(in_it(backup, "schedule"), "changed", schedule()),
        set(in_it(backup, "prefix"), "removed", Value::Null),
        set(in_it(backup, "ttl_hours"), "changed", json!(24)),
        set(in_it(backup, "namespaces"), "emptied", json!([])),
        set(in_it(backup, "include_all_disks"), "off", json!(false)),
        set(
            in_it(backup, "include_cluster_resources"),
            "changed",
            json!("auto"),
        ),
    ]
}

/// The field of the table with this name within a part of the document.
fn field_of(part: &str, name: &str) -> &'static str {
    let wanted = format!("{part}/{name}");
    let field = CLUSTER_FIELDS.iter().find(|field| field.path == wanted);
    field.unwrap_or_else(|| panic!("no field {wanted}")).path
}

/// What the control plane has in common with workers.
fn of_pool(pool: &str) -> Vec<Edit> {
    let set = |name: &str, way: &str, value| set(field_of(pool, name), way, value);
    // These have such machines, too.
    let other_pool = if pool == "/workers/*" {
        "default"
    } else {
        "pool-b"
    };
    vec![
        set("machines/resource_pool", "changed", json!(other_pool)),
        set(
            "machines/availability_zones",
            "changed",
            json!(["zone-a", "zone-b"]),
        ),
        set("machines/availability_zones", "emptied", json!([])),
        set("machines/spread_by", "set", json!("rack-")),
        set("machines/min_cpu", "more", json!(10)),
        set("machines/min_cpu", "less", json!(2)),
        set("machines/min_memory_mib", "more", json!(20_000)),
        set("machines/min_memory_mib", "less", json!(4096)),
        set("machines/min_disk_gb", "more", json!(110)),
        set("machines/min_disk_gb", "less", json!(50)),
        set("machines/arch", "without such a machine", json!("arm64")).refused(),
        set("machines/tags", "set", json!(["ssd"])),
        set("on_no_spare", "changed", json!("refuse")),
        set("drain_deadline_s", "changed", json!(60)),
        set("on_drain_deadline", "changed", json!("force")),
        set("erase", "changed", json!("quick")),
        set("labels", "changed", json!({"lab.test/tier": "gold"})),
        set("labels", "emptied", json!({})),
        set(
            "labels",
            "with one without a value",
            json!({"lab.test/tier": "standard", "lab.test/spare": ""}),
        ),
        set("taints/*/key", "changed", json!("lab.test/cheap")),
        edit(
            field_of(pool, "taints/*/key"),
            "emptied",
            one(&format!("{pool}/taints"), json!([])),
        ),
        set("taints/*/value", "changed", json!("no")),
        set("taints/*/effect", "changed", json!("NoSchedule")),
    ]
}

fn of_the_control_plane() -> Vec<Edit> {
    let three = json!({"/control_plane/size": 3});
    let custom = |surge: u32, unavailable: u32| {
        let limits = json!({"max_surge": surge, "max_unavailable": unavailable});
        json!({"/control_plane/rolling_update": {"custom": limits}})
    };
    let mut all = of_pool("/control_plane");
    all.extend([
        set("/control_plane/name", "changed", json!("masters")),
        edit("/control_plane/size", "1 to 3", three.clone()),
        set("/control_plane/size", "3 to 1", json!(1))
            .of(three.clone())
            .refused(),
        set(
            "/control_plane/rolling_update",
            "changed",
            json!("contract_first"),
        )
        .of(three),
        edit(
            "/control_plane/rolling_update/custom/max_surge",
            "set",
            custom(1, 0),
        ),
        edit(
            "/control_plane/rolling_update/custom/max_unavailable",
            "set",
            custom(0, 1),
        ),
        set("/control_plane/allow_workloads", "changed", json!(true)),
        set(
            "/control_plane/allow_large_control_plane",
            "set",
            json!(true),
        ),
    ]);
    all
}

fn of_workers() -> Vec<Edit> {
    let scaled = json!({"/workers/0/min_size": 1, "/workers/0/max_size": 3});
    let not_scaled = json!({"/workers/0/min_size": null, "/workers/0/max_size": null});
    let skipping = || json!({"/workers/0/skip_update": true});
    let mut newer_but_skipped = newer_profile();
    newer_but_skipped["/workers/0/skip_update"] = json!(true);
    let custom = |surge: u32, unavailable: u32| {
        let limits = json!({"max_surge": surge, "max_unavailable": unavailable});
        json!({"/workers/0/rolling_update": {"custom": limits}, "/workers/0/max_parallel": 2})
    };
    let mut all = of_pool("/workers/*");
    all.extend([
        set("/workers/*/name", "changed", json!("batch")),
        edit("/workers/*/name", "new pool", with_canary()),
        edit(
            "/workers/*/name",
            "removed pool",
            json!({"/workers/1": null}),
        )
        .of(with_canary()),
        set("/workers/*/size", "larger", json!(3)),
        set("/workers/*/size", "smaller", json!(1)),
        set("/workers/*/size", "to nothing", json!(0)),
        set("/workers/*/size", "more than MAAS has", json!(500)).refused(),
        edit("/workers/*/min_size", "set", scaled.clone()),
        set("/workers/*/min_size", "larger", json!(3)).of(scaled.clone()),
        edit("/workers/*/min_size", "removed", not_scaled)
            .of(scaled.clone())
            .nothing(),
        set("/workers/*/max_size", "larger", json!(4)).of(scaled),
        edit(
            "/workers/*/remove_first",
            "with a smaller size",
            json!({"/workers/0/remove_first": [A_WORKER], "/workers/0/size": 1}),
        ),
        set("/workers/*/remove_first", "alone", json!([A_WORKER])).nothing(),
        set(
            "/workers/*/rolling_update",
            "changed",
            json!("contract_first"),
        )
        .of(json!({"/workers/0/size": 3})),
        edit("/workers/*/rolling_update", "custom", custom(1, 0)),
        edit(
            "/workers/*/rolling_update/custom/max_surge",
            "changed",
            custom(2, 0),
        )
        .of(custom(1, 0)),
        edit(
            "/workers/*/rolling_update/custom/max_unavailable",
            "changed",
            custom(1, 1),
        )
        .of(custom(1, 0)),
        set("/workers/*/max_parallel", "changed", json!(2)),
        set("/workers/*/node_repave_interval_s", "changed", json!(30)),
        set("/workers/*/skip_update", "set", json!(true)),
        edit(
            "/workers/*/skip_update",
            "with a newer profile",
            newer_but_skipped,
        ),
        set("/workers/*/skip_update", "taken back", json!(false)).of(skipping()),
        set(
            "/workers/*/skip_update",
            "taken back after a newer profile",
            json!(false),
        )
        .of(skipping())
        .after(newer_profile()),
        set("/workers/*/max_unhealthy", "changed", json!(1)),
        set("/workers/*/in_memory", "set", json!(true)),
        set("/control_plane/in_memory", "set", json!(true)),
        // No VM host has room for them.
        set("/workers/*/on_vm_hosts", "set", json!(true)).refused(),
        set("/control_plane/on_vm_hosts", "set", json!(true)).refused(),
        set("/vm_hosts", "set", json!(true)),
        set("/vm_hosts", "taken back", json!(false)).of(json!({"/vm_hosts": true})),
        set("/control_plane/max_unhealthy", "changed", json!(0)),
    ]);
    all
}

/// Stands for the host name of a worker, the second one by its name.
pub(crate) const A_WORKER: &str = "a-worker";
