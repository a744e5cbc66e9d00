//! Test edits for every field of a cluster document, covering each way in which the field can change.

use lifecycle_core::spec::tree::Node;
use lifecycle_core::spec::{CLUSTER_FIELDS, ClusterDocument};
use lifecycle_driver::document::read_tree;
use serde_json::{Value, json};

use super::test_case;
use super::test_case::{Edit, Expected, apply_patch, field_patch, new_edit, set_field};
use crate::support::field_edits::{example_namespaces, example_role_bindings};
use crate::support::profiles_fixture::{example_addon, whole_kubernetes_values};
use crate::support::sample_documents::EXAMPLE;

pub(crate) fn parse_cluster(document: &Value) -> ClusterDocument {
    let read = ClusterDocument::read(&Node::from_json(document));
    read.unwrap_or_else(|findings| panic!("{findings:?}"))
}

/// The example with one control plane node, and a value in every field that an edit could clear.
pub(crate) fn full_document() -> Value {
    let mut document = read_tree(EXAMPLE).unwrap().to_json();
    let taints = json!([{"key": "lab.test/dear", "value": "yes", "effect": "PreferNoSchedule"}]);
    apply_patch(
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

/// Placeholder for the UID of the newer profile version, which the simulated Palette assigns.
pub(crate) const NEWER_PROFILE: &str = "uid of the newer version";

const KEY: &str =
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIZyxwvutsrqponmlkjihgfedcba9876543210FEDCBA new@colleague";

pub(crate) fn all_edits() -> Vec<Edit> {
    let mut all = top_level_edits();
    all.extend(profile_edits());
    all.extend(access_edits());
    all.extend(feature_edits());
    all.extend(control_plane_edits());
    all.extend(worker_edits());
    all
}

/// `palette::addon_profiles` tests the edits of an add-on profile that is already attached.
fn profile_edits() -> Vec<Edit> {
    let attach = |field, tag| {
        new_edit(
            field,
            "attached",
            json!({"/addon_profiles": example_addon(tag)}),
        )
    };
    vec![
        set_field("/cluster_profile/scope", "unchanged", json!("tenant")).expect_no_change(),
        set_field(
            "/cluster_profile/scope",
            "without the profile",
            json!("project"),
        )
        .expect_rejection(),
        set_field(
            "/cluster_profile/secret_variables",
            "added",
            json!({"token": {"env": "PATH"}}),
        ),
        attach("/addon_profiles/*/name", "1.13.1"),
        attach("/addon_profiles/*/version", "1.13.1"),
        attach("/addon_profiles/*/scope", "1.13.1"),
        attach("/addon_profiles/*/packs/*/name", "1.13.1"),
        attach("/addon_profiles/*/packs/*/tag", "1.12.3"),
        attach("/addon_profiles/*/packs/*/values", "1.13.1"),
        attach("/addon_profiles/*/variables", "1.13.1"),
        new_edit(
            "/addon_profiles/*/packs/*/presets",
            "attached",
            json!({"/addon_profiles": example_addon("1.13.1"), "/addon_profiles/0/packs/0/presets": ["host-network"]}),
        ),
        new_edit(
            "/addon_profiles/*/packs/*/append",
            "attached",
            json!({"/addon_profiles": example_addon("1.13.1"), "/addon_profiles/0/packs/0/append": {"args": ["fast"]}}),
        ),
        new_edit(
            "/cluster_profile/packs/*/presets",
            "selected",
            json!({"/cluster_profile/packs/0/presets": ["dense"]}),
        ),
        new_edit(
            "/cluster_profile/packs/*/append",
            "added",
            json!({"/cluster_profile/packs/0/append": {"kubeadmconfig": {"preKubeadmCommands": ["sync"]}}}),
        ),
        new_edit(
            "/addon_profiles/*/packs/*/patch",
            "attached",
            json!({"/addon_profiles": example_addon("1.13.1"), "/addon_profiles/0/packs/0/patch": {"replicas": 4}}),
        ),
        new_edit(
            "/cluster_profile/packs/*/patch",
            "changed",
            json!({"/cluster_profile/packs/0/patch": {"pack": {"more": 1}}}),
        ),
    ]
}

/// `count` combinations of two supported edits.
pub(crate) fn edit_pairs(count: usize) -> Vec<Edit> {
    let mut carried_out = all_edits();
    carried_out.retain(|edit| {
        let by_table = lifecycle_driver::Edit::of(&edit.field.replace('*', "0"));
        edit.expected == Expected::ByTable && by_table == Some(lifecycle_driver::Edit::CarriedOut)
    });
    test_case::combine_in_pairs(&carried_out, count)
}

fn newer_profile_patch() -> Value {
    json!({"/cluster_profile/version": "1.1.0", "/kubernetes_version": "1.33.4"})
}

/// A second worker pool.
fn canary_pool_patch() -> Value {
    let machines = json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192});
    json!({"/workers/1": {"name": "canary", "size": 1, "machines": machines}})
}

fn top_level_edits() -> Vec<Edit> {
    let newer = newer_profile_patch();
    let older = json!({"/cluster_profile/version": "1.0.0", "/kubernetes_version": "1.32.8"});
    let values = whole_kubernetes_values;
    let mut ordered = newer_profile_patch();
    ordered["/update_order"] = json!(["workers", "canary"]);
    let mut at_once = ordered.clone();
    at_once["/ssh_keys/1"] = json!(KEY);
    at_once["/workers/0/machines/min_cpu"] = json!(10);
    vec![
        set_field("/name", "changed", json!("another")),
        set_field("/description", "changed", json!("other machines")),
        set_field("/description", "removed", Value::Null),
        set_field("/tags", "changed", json!(["env:lab"])),
        set_field("/tags", "emptied", json!([])),
        set_field("/managed_by", "changed", json!("engine")),
        set_field("/cluster_profile/name", "unknown", json!("another")).expect_rejection(),
        new_edit(
            "/cluster_profile/uid",
            "newer version",
            json!({
                "/cluster_profile/uid": NEWER_PROFILE, "/cluster_profile/name": null, "/cluster_profile/version": null,
                "/kubernetes_version": "1.33.4",
            }),
        ),
        new_edit("/cluster_profile/version", "newer", newer.clone()),
        new_edit("/cluster_profile/version", "older", older)
            .created_with(newer)
            .expect_rejection(),
        new_edit(
            "/cluster_profile/packs/*/name",
            "another pack",
            json!({"/cluster_profile/packs/0": {"name": "cni-calico", "patch": {"more": 1}}}),
        ),
        new_edit(
            "/cluster_profile/packs/*/tag",
            "changed",
            json!({"/cluster_profile/packs/0/tag": "1.32.9"}),
        ),
        new_edit(
            "/cluster_profile/packs/*/values",
            "changed",
            json!({"/cluster_profile/packs/0/values": values("more: 1\n")}),
        ),
        new_edit(
            "/cluster_profile/packs/*/values",
            "written otherwise",
            json!({"/cluster_profile/packs/0/values": format!("# for the lab\n{}", values(""))}),
        )
        .created_with(json!({"/cluster_profile/packs/0/values": values("")}))
        .expect_no_change(),
        set_field(
            "/cluster_profile/variables",
            "changed",
            json!({"region": "east"}),
        ),
        set_field("/cloud_account/name", "changed", json!("another")),
        set_field("/cloud_account/gateway", "changed", json!("another")),
        set_field(
            "/cloud_account/maas_url",
            "changed",
            json!("http://maas.lab.test:5240/MAAS"),
        ),
        set_field("/pause_agent_upgrades", "set", json!(true)),
        set_field("/deletion_protection", "set", json!(true)),
        set_field("/project", "named", json!("Default")).expect_no_change(),
        set_field("/time_zone", "set", json!("Europe/Berlin")),
        set_field("/domain", "changed", json!("maas")),
        set_field("/image", "changed", json!("ubuntu/noble")),
        set_field("/kubernetes_version", "newer", json!("1.33.4")),
        new_edit("/ssh_keys", "added", json!({"/ssh_keys/1": KEY})),
        set_field("/ssh_keys", "emptied", json!([])),
        set_field("/ntp_servers", "changed", json!(["ntp.lab.test"])),
        set_field("/ntp_servers", "emptied", json!([])),
        set_field("/network/machine_subnet", "changed", json!("10.20.0.0/24")),
        set_field("/network/pod_cidr", "changed", json!("10.200.0.0/16")),
        set_field("/network/service_cidr", "changed", json!("10.112.0.0/12")),
        set_field("/network/vip", "set", json!("10.10.0.250")),
        set_field("/network/node_mask", "set", json!(25)),
        set_field("/network/routable_pods", "set", json!(true)),
        set_field(
            "/addons",
            "set",
            json!(["apiVersion: v1\nkind: ConfigMap\nmetadata: {name: cni}\n"]),
        ),
        set_field("/update_order", "alone", json!(["workers"])).expect_no_change(),
        set_field("/max_lost", "alone", json!("20%")).expect_no_change(),
        new_edit("/update_order", "with a newer profile", ordered)
            .created_with(canary_pool_patch()),
        new_edit(
            "/update_order",
            "with a newer profile, a key and other machines",
            at_once,
        )
        .created_with(canary_pool_patch()),
    ]
}

fn access_edits() -> Vec<Edit> {
    let existing =
        || json!({"/namespaces": example_namespaces(), "/role_bindings": example_role_bindings()});
    let change = |field, value| set_field(field, "changed", value).created_with(existing());
    let group = json!({"/role_bindings/0/subjects/0": {"kind": "Group", "name": "shop"}});
    vec![
        new_edit(
            "/namespaces/*/name",
            "added",
            json!({"/namespaces": example_namespaces()}),
        ),
        change("/namespaces/*/cpu_cores", json!(0.5)),
        set_field("/namespaces/*/cpu_cores", "unlimited", json!(0)).created_with(existing()),
        change("/namespaces/*/memory_mib", json!(8192)),
        change("/namespaces/*/gpu_limit", json!(2)),
        set_field("/namespaces/*/gpu_limit", "unlimited", json!(-1)).created_with(existing()),
        new_edit(
            "/role_bindings/*/role",
            "added",
            json!({"/role_bindings": example_role_bindings()}),
        ),
        new_edit(
            "/role_bindings/*/role",
            "emptied",
            json!({"/role_bindings": []}),
        )
        .created_with(existing()),
        change("/role_bindings/*/role_kind", json!("ClusterRole")),
        change("/role_bindings/*/namespace", json!("default")),
        new_edit("/role_bindings/*/subjects/*/kind", "changed", group).created_with(existing()),
        change("/role_bindings/*/subjects/*/name", json!("robot")),
        change("/role_bindings/*/subjects/*/namespace", json!("default")),
    ]
}

fn feature_edits() -> Vec<Edit> {
    let schedule = || json!("30 4 * * *");
    let (machines, scans, backup) = (
        "/features/machine_management",
        "/features/scan_policy",
        "/features/backup_policy",
    );
    let path_in = |part, name| field_path(part, name);
    vec![
        set_field(path_in(machines, "schedule"), "changed", schedule()),
        set_field(path_in(machines, "patch_on_boot"), "off", json!(false)),
        set_field(path_in(machines, "reboot_if_required"), "off", json!(false)),
        set_field(path_in(scans, "kube_bench/schedule"), "changed", schedule()),
        new_edit(
            path_in(scans, "kube_hunter/schedule"),
            "removed",
            json!({"/features/scan_policy/kube_hunter": null}),
        ),
        set_field(path_in(scans, "sonobuoy/schedule"), "changed", schedule()),
        set_field(path_in(backup, "location"), "unknown", json!("another")).expect_rejection(),
        new_edit(
            path_in(backup, "location"),
            "removed",
            json!({"/features/backup_policy": null}),
        ),
        set_field(path_in(backup, "schedule"), "changed", schedule()),
        set_field(path_in(backup, "prefix"), "removed", Value::Null),
        set_field(path_in(backup, "ttl_hours"), "changed", json!(24)),
        set_field(path_in(backup, "namespaces"), "emptied", json!([])),
        set_field(path_in(backup, "include_all_disks"), "off", json!(false)),
        set_field(
            path_in(backup, "include_cluster_resources"),
            "changed",
            json!("auto"),
        ),
    ]
}

/// The path of the field `name` in the section `part`, as listed in the field table.
fn field_path(part: &str, name: &str) -> &'static str {
    let wanted = format!("{part}/{name}");
    let field = CLUSTER_FIELDS.iter().find(|field| field.path == wanted);
    field.unwrap_or_else(|| panic!("no field {wanted}")).path
}

/// Edits of the fields that control plane and worker pools share.
fn common_pool_edits(pool: &str) -> Vec<Edit> {
    let set_field =
        |name: &str, variant: &str, value| set_field(field_path(pool, name), variant, value);
    // These resource pools also have matching machines.
    let other_pool = if pool == "/workers/*" {
        "default"
    } else {
        "pool-a"
    };
    vec![
        set_field("machines/resource_pool", "changed", json!(other_pool)),
        set_field(
            "machines/availability_zones",
            "changed",
            json!(["zone-a", "zone-b"]),
        ),
        set_field("machines/availability_zones", "emptied", json!([])),
        set_field("machines/spread_by", "set", json!("rack-")),
        set_field("machines/min_cpu", "more", json!(10)),
        set_field("machines/min_cpu", "less", json!(2)),
        set_field("machines/min_memory_mib", "more", json!(20_000)),
        set_field("machines/min_memory_mib", "less", json!(4096)),
        set_field("machines/min_disk_gb", "more", json!(90)).created_with(field_patch(
            &format!("{pool}/machines/min_disk_gb"),
            json!(50),
        )),
        set_field("machines/min_disk_gb", "less", json!(50)),
        set_field("machines/arch", "without such a machine", json!("arm64")).expect_rejection(),
        set_field("machines/tags", "set", json!(["ssd"])),
        set_field("on_no_spare", "changed", json!("refuse")),
        set_field("drain_deadline_s", "changed", json!(60)),
        set_field("on_drain_deadline", "changed", json!("force")),
        set_field("erase", "changed", json!("quick")),
        set_field("labels", "changed", json!({"lab.test/tier": "gold"})),
        set_field("labels", "emptied", json!({})),
        set_field("health_check_override", "set", json!("maxUnhealthy: 1\n")),
        set_field("annotations", "set", json!({"lab.test/owner": "shop"})),
        set_field(
            "labels",
            "with one without a value",
            json!({"lab.test/tier": "standard", "lab.test/spare": ""}),
        ),
        set_field("taints/*/key", "changed", json!("lab.test/cheap")),
        new_edit(
            field_path(pool, "taints/*/key"),
            "emptied",
            field_patch(&format!("{pool}/taints"), json!([])),
        ),
        set_field("taints/*/value", "changed", json!("no")),
        set_field("taints/*/effect", "changed", json!("NoSchedule")),
    ]
}

fn control_plane_edits() -> Vec<Edit> {
    let three = json!({"/control_plane/size": 3});
    let custom = |surge: u32, unavailable: u32| {
        let limits = json!({"max_surge": surge, "max_unavailable": unavailable});
        json!({"/control_plane/rolling_update": {"custom": limits}})
    };
    let mut all = common_pool_edits("/control_plane");
    all.extend([
        set_field("/control_plane/name", "changed", json!("masters")),
        new_edit("/control_plane/size", "1 to 3", three.clone()),
        set_field("/control_plane/size", "3 to 1", json!(1))
            .created_with(three.clone())
            .expect_rejection(),
        set_field(
            "/control_plane/rolling_update",
            "changed",
            json!("contract_first"),
        )
        .created_with(three),
        new_edit(
            "/control_plane/rolling_update/custom/max_surge",
            "set",
            custom(1, 0),
        ),
        new_edit(
            "/control_plane/rolling_update/custom/max_unavailable",
            "set",
            custom(0, 1),
        ),
        set_field("/control_plane/allow_workloads", "changed", json!(true)),
        set_field(
            "/control_plane/allow_large_control_plane",
            "set",
            json!(true),
        ),
    ]);
    all
}

fn worker_edits() -> Vec<Edit> {
    let scaled = json!({"/workers/0/min_size": 1, "/workers/0/max_size": 3});
    let not_scaled = json!({"/workers/0/min_size": null, "/workers/0/max_size": null});
    let skipping = || json!({"/workers/0/skip_update": true});
    let mut newer_but_skipped = newer_profile_patch();
    newer_but_skipped["/workers/0/skip_update"] = json!(true);
    let custom = |surge: u32, unavailable: u32| {
        let limits = json!({"max_surge": surge, "max_unavailable": unavailable});
        json!({"/workers/0/rolling_update": {"custom": limits}, "/workers/0/max_parallel": 2})
    };
    let mut all = common_pool_edits("/workers/*");
    all.extend([
        set_field(
            "/workers/*/kubeadm_override",
            "set",
            json!("preKubeadmCommands: [sync]\n"),
        ),
        set_field("/workers/*/name", "changed", json!("batch")),
        new_edit("/workers/*/name", "new pool", canary_pool_patch()),
        new_edit(
            "/workers/*/name",
            "removed pool",
            json!({"/workers/1": null}),
        )
        .created_with(canary_pool_patch()),
        set_field("/workers/*/size", "larger", json!(3)),
        set_field("/workers/*/size", "smaller", json!(1)),
        set_field("/workers/*/size", "to nothing", json!(0)),
        set_field("/workers/*/size", "more than MAAS has", json!(500)).expect_rejection(),
        new_edit("/workers/*/min_size", "set", scaled.clone()),
        set_field("/workers/*/min_size", "larger", json!(3)).created_with(scaled.clone()),
        new_edit("/workers/*/min_size", "removed", not_scaled).created_with(scaled.clone()),
        set_field("/workers/*/max_size", "larger", json!(4)).created_with(scaled),
        new_edit(
            "/workers/*/remove_first",
            "with a smaller size",
            json!({"/workers/0/remove_first": [WORKER_PLACEHOLDER], "/workers/0/size": 1}),
        ),
        set_field(
            "/workers/*/remove_first",
            "alone",
            json!([WORKER_PLACEHOLDER]),
        )
        .expect_no_change(),
        set_field(
            "/workers/*/rolling_update",
            "changed",
            json!("contract_first"),
        )
        .created_with(json!({"/workers/0/size": 3})),
        new_edit("/workers/*/rolling_update", "custom", custom(1, 0)),
        new_edit(
            "/workers/*/rolling_update/custom/max_surge",
            "changed",
            custom(2, 0),
        )
        .created_with(custom(1, 0)),
        new_edit(
            "/workers/*/rolling_update/custom/max_unavailable",
            "changed",
            custom(1, 1),
        )
        .created_with(custom(1, 0)),
        set_field("/workers/*/max_parallel", "changed", json!(2)),
        set_field("/workers/*/node_repave_interval_s", "changed", json!(30)),
        set_field("/workers/*/skip_update", "set", json!(true)),
        new_edit(
            "/workers/*/skip_update",
            "with a newer profile",
            newer_but_skipped,
        ),
        set_field("/workers/*/skip_update", "taken back", json!(false)).created_with(skipping()),
        set_field(
            "/workers/*/skip_update",
            "taken back after a newer profile",
            json!(false),
        )
        .created_with(skipping())
        .after_update(newer_profile_patch()),
        set_field("/workers/*/max_unhealthy", "changed", json!(1)),
        set_field("/workers/*/in_memory", "set", json!(true)),
        set_field("/control_plane/in_memory", "set", json!(true)),
        // No VM host has room for them.
        set_field("/workers/*/on_vm_hosts", "set", json!(true)).expect_rejection(),
        set_field("/control_plane/on_vm_hosts", "set", json!(true)).expect_rejection(),
        set_field("/vm_hosts", "set", json!(true)),
        set_field("/vm_hosts", "taken back", json!(false)).created_with(json!({"/vm_hosts": true})),
        set_field("/control_plane/max_unhealthy", "changed", json!(0)),
    ]);
    all
}

/// The ways to shrink, move or remove a pool. Its two workers are in the zones `default` and `zone-a`.
pub(crate) fn shrinking_edits() -> Vec<Edit> {
    const ZONES: &str = "/workers/*/machines/availability_zones";
    let zones = |size: u32, zones: &[&str]| json!({"/workers/0/size": size, "/workers/0/machines/availability_zones": zones});
    let rezone = |variant, before, after| new_edit(ZONES, variant, after).created_with(before);
    let resize = |variant, change| {
        new_edit("/workers/*/size", variant, change).created_with(zones(3, &["zone-a"]))
    };
    let bounds = json!({"/workers/0/size": 1, "/workers/0/min_size": 1, "/workers/0/max_size": 2});
    let with_canary = |variant, change| {
        new_edit("/workers/*/name", variant, change).created_with(canary_pool_patch())
    };

    vec![
        rezone(
            "one more",
            zones(2, &["zone-a"]),
            zones(2, &["zone-a", "default"]),
        ),
        rezone(
            "one more, with its nodes",
            zones(1, &["zone-a"]),
            zones(2, &["zone-a", "default"]),
        ),
        rezone("one less", json!({}), zones(2, &["zone-a"])),
        rezone(
            "one less, with its nodes",
            json!({}),
            zones(1, &["default"]),
        ),
        rezone(
            "one more, which takes the only node",
            zones(1, &["zone-a"]),
            zones(1, &["default", "zone-a"]),
        ),
        rezone("first one", zones(2, &[]), zones(2, &["zone-a"])),
        resize("smaller in one zone", json!({"/workers/0/size": 1})),
        resize(
            "smaller, with one node named",
            json!({"/workers/0/size": 2, "/workers/0/remove_first": [WORKER_PLACEHOLDER]}),
        ),
        resize(
            "smaller than named",
            json!({"/workers/0/size": 1, "/workers/0/remove_first": [WORKER_PLACEHOLDER]}),
        ),
        resize(
            "smaller, with other machines",
            json!({"/workers/0/size": 2, "/workers/0/machines/min_cpu": 2}),
        ),
        resize("above new bounds", bounds),
        set_field("/workers/*/size", "zero", json!(0)),
        set_field("/control_plane/size", "smaller", json!(1))
            .created_with(json!({"/control_plane/size": 3})),
        with_canary("removed", json!({"/workers/1": null})),
        with_canary("renamed", json!({"/workers/1/name": "batch"})),
    ]
}

/// Placeholder for the hostname of the second worker in name order.
pub(crate) const WORKER_PLACEHOLDER: &str = "a-worker";
