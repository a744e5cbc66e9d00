//! `apply` changes what a document has set, and nothing else.

use std::collections::BTreeSet;

use lifecycle_driver::{APPROVAL_NEEDED, ApplyOptions, ClusterDocument, ClusterPreview, Edit};
use maas_client::MachineUpdate;
use serde_json::{Value, json};

use crate::support::field_edits::{
    cluster_schema_fields, example_namespaces, example_role_bindings, set_at_pointer,
};
use crate::support::profiles_fixture::{
    ProfilesFixture, assert_contains, example_addon, gateway_with, publish_example_profiles,
};
use crate::support::request_history::write_requests;
use crate::support::simulated_time::maas_client;

const RECORD: &str = "palette-maas/managed";
const KEY: &str = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIZyxwvutsrqponmlkjihgfedcba9876543210FEDCBA operator@lab.test";

/// The fields that a document cannot omit, that are no settings of the cluster, or that no other client sets.
const NOT_OPTIONAL: &str = "/deletion_protection /cluster_profile/name /cluster_profile/uid /cluster_profile/scope /cluster_profile/version /max_lost \
    /update_order /workers/*/remove_first /workers/*/name POOL/size POOL/machines/resource_pool POOL/machines/min_cpu \
    POOL/machines/min_memory_mib";

/// The simulator creates no cluster with these. `machine_choice_of_another_client_stays` covers them.
const SET_AFTERWARDS: &str = "POOL/on_vm_hosts POOL/machines/arch";

/// Returns the pointer of each optional setting, a value for it, and its name in a plan.
fn optional_settings() -> Vec<(String, Value, String)> {
    let scan = json!({"schedule": "0 1 * * 1"});
    let backups = json!({
        "location": "backup-store", "schedule": "0 2 * * *", "prefix": "nightly", "ttl_hours": 24, "namespaces": ["shop"],
        "include_all_disks": false, "include_cluster_resources": "always",
    });
    let calico =
        json!([{"name": "cni-calico", "patch": {"manifests": {"calico": {"vethMtu": 1400}}}}]);
    let mut settings = Vec::new();
    let mut add =
        |pointer: String, value: Value, name: String| settings.push((pointer, value, name));
    for (field, value, key) in [
        ("description", json!("Checkout"), ""),
        ("tags", json!(["team:shop"]), "/team"),
        ("time_zone", json!("Europe/Berlin"), ""),
        ("pause_agent_upgrades", json!(true), ""),
        ("ssh_keys", json!([KEY]), ""),
        ("ntp_servers", json!(["ntp.lab.test"]), ""),
        ("vm_hosts", json!(true), ""),
        ("namespaces", example_namespaces(), "/shop"),
        ("role_bindings", example_role_bindings(), "/Role release"),
        ("addon_profiles", example_addon("1.13.1"), "/tenant/ingress"),
        ("cluster_profile/packs", calico, "/cni-calico"),
        (
            "cluster_profile/variables",
            json!({"region": "west"}),
            "/region",
        ),
        (
            "features/machine_management/schedule",
            json!("0 3 * * 0"),
            "",
        ),
        ("features/machine_management/patch_on_boot", json!(true), ""),
        (
            "features/machine_management/reboot_if_required",
            json!(true),
            "",
        ),
        ("features/scan_policy/kube_bench", scan.clone(), ""),
        ("features/scan_policy/kube_hunter", scan.clone(), ""),
        ("features/scan_policy/sonobuoy", scan, ""),
        ("features/backup_policy", backups, ""),
    ] {
        add(format!("/{field}"), value, format!("{field}{key}"));
    }
    let secret = json!({"token": {"env": "PATH"}});
    add(
        "/cluster_profile/secret_variables".into(),
        secret,
        "cluster_profile/variables/token".into(),
    );

    let of_any_pool = [
        ("machines/availability_zones", json!(["default"]), ""),
        ("machines/min_disk_gb", json!(65), ""),
        ("machines/tags", json!(["ssd"]), ""),
        ("rolling_update", json!("contract_first"), ""),
        ("labels", json!({"tier": "gold"}), "/tier"),
        ("annotations", json!({"owner": "shop"}), "/owner"),
        (
            "taints",
            json!([{"key": "dear", "value": "yes", "effect": "PreferNoSchedule"}]),
            "/dear",
        ),
        ("health_check_override", json!("maxUnhealthy: 1\n"), ""),
    ];
    let of_control_plane = [("allow_workloads", json!(true), "")];
    let of_workers = [
        ("node_repave_interval_s", json!(30), ""),
        ("skip_update", json!(true), ""),
        (
            "kubeadm_override",
            json!("preKubeadmCommands: [sync]\n"),
            "",
        ),
    ];
    for (place, pool, own) in [
        ("/control_plane", "control-plane", &of_control_plane[..]),
        ("/workers/0", "workers", &of_workers),
    ] {
        for (field, value, key) in of_any_pool.iter().chain(own) {
            add(
                format!("{place}/{field}"),
                value.clone(),
                format!("pools/{pool}/{field}{key}"),
            );
        }
    }
    add(
        "/workers/0/max_size".into(),
        json!(3),
        "pools/workers/autoscaling".into(),
    );
    settings
}

/// Returns the fixture's document with all optional settings but the one at `omitted`.
fn with_settings(lab: &ProfilesFixture, omitted: &str) -> Value {
    let mut fields = lab.fields.clone();
    fields["features"] = json!({"machine_management": {}, "scan_policy": {}});
    for (pointer, value, _) in optional_settings().into_iter().filter(|it| it.0 != omitted) {
        set_at_pointer(&mut fields, &pointer, value);
    }
    if !fields["workers"][0]["max_size"].is_null() {
        fields["workers"][0]["min_size"] = 1.into();
    }
    fields
}

async fn start() -> ProfilesFixture {
    let mut lab = ProfilesFixture::start().await;
    publish_example_profiles(&lab.testbed).await;
    let maas = maas_client(&lab.testbed);
    for machine in lab
        .testbed
        .region()
        .machines()
        .iter()
        .filter(|it| it.status == "Ready" && it.architecture.starts_with("amd64"))
    {
        let handle = maas.machine(&machine.system_id);
        handle
            .update(&MachineUpdate::new().pool("default").zone("default"))
            .await
            .unwrap();
        handle.add_tag("ssd").await.unwrap();
    }
    lab.fields["control_plane"]["size"] = 3.into();
    lab
}

async fn preview(lab: &ProfilesFixture, fields: &Value) -> ClusterPreview {
    let document: ClusterDocument = fields.to_string().parse().unwrap();
    lab.driver.preview(&document).await.unwrap()
}

async fn apply_approved(lab: &ProfilesFixture, fields: &Value) {
    let document: ClusterDocument = fields.to_string().parse().unwrap();
    let options = ApplyOptions::new().approve_repave(true);
    lab.driver.apply(&document, &options).await.unwrap();
}

/// Returns a cluster's settings, without the driver's records.
async fn describe(lab: &ProfilesFixture) -> Value {
    json!(lab.driver.describe("shop").await.unwrap())
}

async fn replace_record(lab: &ProfilesFixture, record: Option<&str>) {
    for key in [RECORD, "palette-maas/profiles"] {
        let value = record.filter(|_| key == RECORD);
        lab.palette
            .cluster("shop")
            .set_own_annotation(key, value)
            .await
            .unwrap();
    }
}

/// Starts with a cluster whose optional settings another client has set.
async fn start_with_foreign_settings() -> ProfilesFixture {
    let lab = start().await;
    apply_approved(&lab, &with_settings(&lab, "")).await;
    replace_record(&lab, Some(r#"["pools/control-plane", "pools/workers"]"#)).await;
    lab
}

#[test]
fn every_field_that_an_update_applies_is_optional_or_not() {
    let expand = |list: &str| {
        ["/control_plane", "/workers/*"]
            .map(|pool| list.replace("POOL", pool))
            .join(" ")
    };
    let listed = expand(&format!(
        "{NOT_OPTIONAL} {SET_AFTERWARDS} /workers/*/min_size"
    ));
    let optional = optional_settings()
        .into_iter()
        .map(|it| it.0.replace("/0", "/*"));
    let known: BTreeSet<_> = optional
        .chain(listed.split_whitespace().map(str::to_owned))
        .collect();

    let mut missing = cluster_schema_fields();
    missing.retain(|field| {
        Edit::of(field) == Some(Edit::CarriedOut) && !known.iter().any(|it| field.starts_with(it))
    });
    assert!(
        missing.is_empty(),
        "add these to `optional_settings`: {missing:?}"
    );
}

#[tokio::test]
async fn named_setting_is_set_whoever_has_changed_it() {
    let lab = start().await;
    lab.apply().await.unwrap();
    let full = with_settings(&lab, "");
    let all = preview(&lab, &full).await.to_string();

    for (pointer, ..) in optional_settings() {
        assert_ne!(
            preview(&lab, &with_settings(&lab, &pointer))
                .await
                .to_string(),
            all,
            "{pointer}"
        );
    }
    apply_approved(&lab, &full).await;
    let plan = preview(&lab, &full).await;
    assert!(
        plan.changes.is_empty() && plan.not_managed.is_empty(),
        "{plan}"
    );
}

#[tokio::test]
async fn omitted_setting_of_an_earlier_document_is_reverted() {
    let lab = start().await;
    lab.apply().await.unwrap();
    let mut before = describe(&lab).await;
    apply_approved(&lab, &with_settings(&lab, "")).await;

    for (pointer, ..) in optional_settings() {
        let plan = preview(&lab, &with_settings(&lab, &pointer)).await;
        assert!(
            !plan.changes.is_empty() && plan.not_managed.is_empty(),
            "{pointer}: {plan}"
        );
    }
    assert_contains(
        lab.plan().await,
        &["namespace \"shop\" is not in the document"],
    );
    apply_approved(&lab, &lab.fields).await;

    before["namespaces"] = json!([{"name": "shop"}]);
    before["time_zone"] = "UTC".into();
    assert_eq!(describe(&lab).await, before);
    assert_eq!(
        preview(&lab, &lab.fields).await.not_managed,
        ["namespaces/shop"]
    );
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn omitted_setting_of_another_client_stays_through_an_upgrade() {
    let mut lab = start_with_foreign_settings().await;
    let plan = preview(&lab, &lab.fields).await;
    assert!(
        plan.feasible && plan.changes.is_empty() && plan.warnings.is_empty(),
        "{plan}"
    );
    for (pointer, _, name) in optional_settings() {
        assert!(
            plan.not_managed.iter().any(|it| it.starts_with(&name)),
            "{name}: {:?}",
            plan.not_managed
        );
        let plan = preview(&lab, &with_settings(&lab, &pointer)).await;
        let mut changes = plan.changes.iter().map(ToString::to_string);
        assert!(
            changes.all(|it| it == "secret variable token version 1 (in place)"),
            "{pointer}: {plan}"
        );
    }
    lab.assert_up_to_date().await;

    lab.fields["cluster_profile"]["secret_variables"] = json!({"token": {"env": "PATH"}});
    apply_approved(&lab, &lab.fields).await;
    let mut before = describe(&lab).await;
    lab.fields["cluster_profile"]["version"] = "1.1.0".into();
    lab.fields["tags"] = json!(["env:lab"]);
    lab.fields["workers"][0]["labels"] = json!({"zone": "a"});
    apply_approved(&lab, &lab.fields).await;

    let after = describe(&lab).await;
    assert_contains(lab.pack_values("shop", "cni-calico"), &["vethMtu: 1400"]);
    before["cluster_profile"]["version"] = "1.1.0".into();
    before["cluster_profile"]["packs"] = after["cluster_profile"]["packs"].clone();
    before["tags"] = json!(["env:lab", "team:shop"]);
    before["workers"][0]["labels"]["zone"] = "a".into();
    assert_eq!(after, before);
}

#[tokio::test]
async fn machine_choice_of_another_client_stays() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let update = palette_client::NodePoolUpdate::new()
        .architecture(palette_client::Architecture::Arm64)
        .use_lxd_vm(true);
    lab.palette
        .cluster("shop")
        .update_node_pool("workers", &update)
        .await
        .unwrap();
    let names = ["pools/workers/machines/arch", "pools/workers/on_vm_hosts"];

    let plan = preview(&lab, &lab.fields).await;
    assert!(
        plan.changes.is_empty() && plan.not_managed == names,
        "{plan}"
    );
    replace_record(&lab, Some(&json!(names).to_string())).await;
    let reverted = ["arch arm64 → amd64", "on_vm_hosts true → false"];
    assert_contains(lab.plan().await, &reverted);

    replace_record(&lab, Some("[]")).await;
    lab.fields["workers"][0]["on_vm_hosts"] = false.into();
    lab.fields["workers"][0]["machines"]["arch"] = "amd64".into();
    assert_contains(lab.plan().await, &reverted);
}

#[tokio::test]
async fn written_default_names_its_setting_also_after_to_yaml() {
    let mut lab = start_with_foreign_settings().await;
    lab.fields["ssh_keys"] = json!([]);
    lab.fields["workers"][0]["skip_update"] = false.into();
    let document: ClusterDocument = lab.fields.to_string().parse().unwrap();
    let written: ClusterDocument = document.to_yaml().unwrap().parse().unwrap();

    for document in [document, written] {
        let plan = lab.driver.preview(&document).await.unwrap();
        assert_eq!(plan.changes.len(), 2, "{plan}");
        assert_contains(plan, &["ssh_keys", "skip_update true → false"]);
    }
}

#[tokio::test]
async fn cluster_without_a_record_keeps_everything_and_warns_once() {
    let mut lab = ProfilesFixture::start().await;
    let mut earlier = lab.fields.clone();
    earlier["tags"] = json!(["team:shop", "env:lab"]);
    apply_approved(&lab, &earlier).await;
    replace_record(&lab, None).await;
    lab.fields["tags"] = json!(["team:shop"]);

    let plan = preview(&lab, &lab.fields).await;
    assert!(!plan.has_changes(), "{plan}");
    assert_contains(plan, &["has no record", "tags/env", "prune"]);
    assert_eq!(lab.apply().await.unwrap().changes, []);
    assert_eq!(preview(&lab, &lab.fields).await.warnings, []);

    lab.fields["tags"] = json!([]);
    lab.apply().await.unwrap();
    assert_eq!(describe(&lab).await["tags"], json!(["env:lab"]));
}

#[tokio::test]
async fn saved_plan_remembers_prune() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.palette
        .cluster("shop")
        .set_tags(&["env:lab".to_owned()])
        .await
        .unwrap();
    let (document, options) = (lab.document(), ApplyOptions::new());
    let pruning = lab.driver.clone().prune(true);
    let [keeps, prunes] = [
        lab.driver.preview(&document).await,
        pruning.preview(&document).await,
    ]
    .map(|it| it.unwrap().agreement.unwrap());

    lab.driver
        .clone()
        .plan(&keeps)
        .apply(&document, &options)
        .await
        .unwrap();
    let error = pruning
        .plan(&keeps)
        .apply(&document, &options)
        .await
        .unwrap_err();
    assert_eq!(error.code(), "PLAN_CHANGED");
    assert_eq!(describe(&lab).await["tags"], json!(["env:lab"]));

    lab.driver
        .clone()
        .plan(&prunes)
        .apply(&document, &options)
        .await
        .unwrap();
    assert_eq!(describe(&lab).await["tags"], Value::Null);
}

#[tokio::test]
async fn name_is_recorded_before_its_write_and_without_its_value() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.fields["workers"][0]["labels"] = json!({"tier": "platinum"});
    lab.apply().await.unwrap();

    let writes = write_requests(&lab.testbed);
    assert!(
        writes[0].body.contains("pools/workers/labels/tier")
            && !writes[0].body.contains("platinum"),
        "{writes:?}"
    );
    assert!(writes[1].body.contains("platinum"), "{writes:?}");
}

#[tokio::test]
async fn labels_hold_the_record_if_palette_drops_annotations() {
    let mut lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"annotations": "drop"}));
    lab.fields["tags"] = json!(["team:shop"]);
    lab.apply().await.unwrap();
    let cluster = lab.palette.cluster("shop");
    let tags = [
        cluster.get().await.unwrap().metadata.tags(),
        vec!["env:lab".to_owned()],
    ];
    cluster.set_tags(&tags.concat()).await.unwrap();
    lab.assert_up_to_date().await;

    lab.fields["tags"] = json!([]);
    lab.apply().await.unwrap();
    assert_eq!(describe(&lab).await["tags"], json!(["env:lab"]));
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn pool_is_removed_only_with_approval_and_only_if_a_document_had_it() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let pool = palette_client::NodePoolOptions::worker_pool("gpu", 1, "default")
        .min_cpu(2)
        .min_memory_mib(4096);
    lab.palette
        .cluster("shop")
        .add_node_pool(&pool)
        .await
        .unwrap();
    lab.fields["workers"] = json!([]);

    let plan = preview(&lab, &lab.fields).await;
    assert!(
        plan.needs_approval && plan.not_managed == ["pools/gpu"],
        "{plan}"
    );
    assert_contains(plan, &["Removing a pool requires"]);
    lab.assert_refused("removing pool \"workers\" of cluster \"shop\" requires approval")
        .await;
    assert_eq!(lab.apply().await.unwrap_err().code(), APPROVAL_NEEDED);

    apply_approved(&lab, &lab.fields).await;
    let workers = describe(&lab).await["workers"].take();
    assert_eq!(
        (workers[0]["name"].as_str(), workers.get(1)),
        (Some("gpu"), None)
    );
}

#[tokio::test]
async fn omitted_version_stays_and_latest_follows() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.fields["cluster_profile"] = json!({"name": "maas-infra"});
    lab.assert_up_to_date().await;

    lab.fields["cluster_profile"]["version"] = "latest".into();
    assert_contains(lab.plan().await, &["1.0.0 → 1.1.0"]);
}

#[tokio::test]
async fn conflict_with_an_unmanaged_override_blocks_the_upgrade() {
    let mut lab = ProfilesFixture::start().await;
    let nginx = |values: &str| json!([{"name": "nginx", "tag": "1.13.1", "values": values}]);
    let uid = lab
        .publish("ingress@1.0.0", nginx("replicas: 1\nport: 80\n"))
        .await;
    lab.publish("ingress@1.1.0", nginx("replicas: 1\nport: 8080\n"))
        .await;
    lab.publish("ingress@2.0.0", nginx("replicas: 2\nport: 8080\n"))
        .await;
    lab.apply().await.unwrap();
    lab.attach(json!({"uid": uid, "packValues": nginx("replicas: 7\nport: 80\n")}))
        .await;

    lab.fields["addon_profiles"] = json!([{"name": "ingress", "version": "1.1.0"}]);
    lab.apply().await.unwrap();
    assert_eq!(
        lab.pack_values("shop", "nginx"),
        "replicas: 7\nport: 8080\n"
    );

    lab.fields["addon_profiles"][0]["version"] = "2.0.0".into();
    lab.assert_refused("cannot carry the cluster's own values of pack \"nginx\"")
        .await;
}

#[tokio::test]
async fn gateway_keeps_what_another_client_has_set_and_reverts_its_own() {
    let (lab, folder) = (ProfilesFixture::start().await, tempfile::tempdir().unwrap());
    let driver = lab
        .driver
        .clone()
        .gateway_manifest(folder.path().join("manifest.yaml"));
    let scheduled = gateway_with(json!({"machine_management": {"schedule": "0 3 * * 0"}}));
    let uid = driver
        .apply(&scheduled, &ApplyOptions::new())
        .await
        .unwrap()
        .cluster_uid;
    let policy = palette_client::OsPatchPolicy::default()
        .schedule("0 3 * * 0")
        .on_boot(true);
    lab.palette
        .tenant()
        .cluster(&uid)
        .set_os_patch_policy(&policy)
        .await
        .unwrap();

    let plain = gateway_with(json!({}));
    let plan = driver.preview(&plain).await.unwrap();
    assert_eq!(
        plan.not_managed,
        ["features/machine_management/patch_on_boot"],
        "{plan}"
    );
    driver.apply(&plain, &ApplyOptions::new()).await.unwrap();
    let described = driver.describe_gateway("north").await.unwrap();
    assert_eq!(
        json!(described.machine_management),
        json!({"patch_on_boot": true})
    );
}
