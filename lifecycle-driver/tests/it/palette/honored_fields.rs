//! A field is honored or refused, and a document accepts what Palette accepts.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ignored_fields::ignored_fields;
use lifecycle_core::spec::{CLUSTER_FIELDS, EditEffect};
use lifecycle_driver::{ApplyOptions, ClusterDocument};
use palette_client::{NodePoolUpdate, UpdateStrategyType};
use serde_json::{Value, json};

use crate::support::fleet::{clusters, to_set};
use crate::support::profiles_fixture::{
    ProfilesFixture, assert_contains, gateway_with, infra_packs, nginx,
};
use crate::support::request_history::write_requests;

/// The fields without an effect that only select, check or describe something.
const ONLY_READ: &str = "/name /project /schema_version /managed_by /image /network/vip /network/node_mask /network/routable_pods \
    /network/machine_subnet allow_large_control_plane on_no_spare max_parallel /cluster_profile /cloud_account \
    /machines/arch /machines/min_disk_gb /max_lost /update_order remove_first";

#[test]
fn every_field_without_an_effect_is_refused_or_only_read() {
    for back_end in [ManagedBy::Palette, ManagedBy::ClusterApi] {
        let fields = CLUSTER_FIELDS
            .iter()
            .filter(|field| matches!(field.effect(back_end), EditEffect::NoEffect(_)));
        let refused = ignored_fields(back_end)
            .iter()
            .map(|field| field.path.trim_start_matches("POOL"));
        let known: Vec<_> = refused.chain(ONLY_READ.split_whitespace()).collect();
        let silent = fields
            .map(|field| field.path)
            .filter(|path| !known.iter().any(|it| path.contains(it)));
        assert_eq!(silent.collect::<Vec<_>>(), [""; 0], "{back_end:?}");
    }
}

#[tokio::test]
async fn ignored_value_is_refused_when_it_is_new() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["workers"][0]["max_unhealthy"] = 0.into();
    lab.assert_refused("`max_unhealthy` of pool \"workers\" has no effect")
        .await;
    lab.fields["workers"][0]
        .as_object_mut()
        .unwrap()
        .remove("max_unhealthy");
    lab.fields["workers"][0]["size"] = 2.into();
    lab.apply().await.unwrap();

    lab.fields["workers"][0]["erase"] = "secure".into();
    lab.assert_refused("`erase` of pool \"workers\" has no effect")
        .await;

    // Without a record, the document may have had the value all along.
    lab.palette
        .cluster("shop")
        .set_own_annotation("palette-maas/managed", None)
        .await
        .unwrap();
    lab.apply().await.unwrap();
    lab.assert_up_to_date().await;
    lab.fields["workers"][0]["size"] = 1.into();
    lab.assert_refused("`erase` of pool \"workers\" has no effect")
        .await;
    lab.fields["workers"][0]["size"] = 3.into();
    lab.apply().await.unwrap();
    lab.fields["workers"][0]["erase"] = "quick".into();
    lab.assert_refused("`erase` of pool \"workers\" has no effect")
        .await;
}

#[test]
fn offline_plan_refuses_an_ignored_erasure_only_for_a_release() {
    let with_workers = |size| {
        let mut documents = clusters(1, size, "1.0.0");
        documents[0]["workers"][0]["erase"] = "quick".into();
        to_set(&documents)
    };
    let plan = |size| with_workers(size).plan_change_from(&with_workers(2), None);
    assert!(plan(3).unwrap().feasible);
    assert_contains(
        plan(1).unwrap(),
        &["`erase` of pool \"workers\" has no effect"],
    );
}

#[tokio::test]
async fn gateway_refuses_what_only_the_installer_can_set() {
    let lab = ProfilesFixture::start().await;
    let gateway = gateway_with(json!({"ubuntu_pro_token": {"env": "PATH"}}));
    let error = lab
        .driver
        .apply(&gateway, &ApplyOptions::new())
        .await
        .unwrap_err();

    assert_contains(error, &["`ubuntu_pro_token` has no effect", "installer"]);
    assert!(write_requests(&lab.testbed).is_empty());
}

#[tokio::test]
async fn allocation_is_blocked_while_a_free_machine_is_too_small() {
    let mut lab = ProfilesFixture::start().await;
    let machines = lab.testbed.region().machines();
    let free = machines
        .iter()
        .filter(|it| it.status == "Ready" && it.pool == "default");
    let largest = free
        .map(|it| it.boot_disk_bytes / 1_000_000_000)
        .max()
        .unwrap();
    lab.fields["workers"][0]["machines"]["min_disk_gb"] = largest.into();
    lab.assert_refused("despite `min_disk_gb`").await;

    let anyway = ApplyOptions::new().ignore_blockers(true);
    lab.driver.apply(&lab.document(), &anyway).await.unwrap();
    lab.fields["tags"] = json!(["team:shop"]);
    lab.apply().await.unwrap();

    let scale = lab.driver.preview_scale("shop", None, 2).await.unwrap();
    assert_eq!(scale.blockers[0].code, "E_UNSENT_CONSTRAINT", "{scale}");
    lab.fields["workers"][0]["size"] = 2.into();
    lab.assert_refused("despite `min_disk_gb`").await;
}

#[tokio::test]
async fn key_without_a_value_stops_apply_but_not_delete() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let mut fields = lab.fields.clone();
    fields["workers"].take();
    let document: ClusterDocument = fields.to_string().parse().unwrap();

    let options = ApplyOptions::new().approve_repave(true);
    let error = lab.driver.apply(&document, &options).await.unwrap_err();
    assert_eq!(error.code(), "E_EMPTY_VALUE", "{error}");
    lab.driver.delete(&document.name).await.unwrap();
}

async fn set_password(lab: &mut ProfilesFixture, pack: &str, password: &str) {
    lab.fields["cluster_profile"]["packs"] =
        json!([{"name": pack, "patch": {"login": {"password": password}}}]);
    let options = ApplyOptions::new().approve_repave(true);
    lab.driver.apply(&lab.document(), &options).await.unwrap();
}

#[tokio::test]
async fn changed_or_removed_password_is_sent() {
    for annotations in ["merge", "drop"] {
        let mut lab = ProfilesFixture::start().await;
        lab.set_rules(json!({"annotations": annotations}));
        for password in ["Plum-1", "Plum-2"] {
            set_password(&mut lab, "cni-calico", password).await;
            assert_contains(lab.pack_values("shop", "cni-calico"), &[password]);
            assert!(
                !lab.call("GET", "", Value::Null).await["metadata"]
                    .to_string()
                    .contains(password)
            );
            lab.assert_up_to_date().await;
        }

        lab.fields["cluster_profile"]["packs"] = json!([]);
        lab.apply().await.unwrap();
        assert!(!lab.pack_values("shop", "cni-calico").contains("Plum"));
        lab.assert_up_to_date().await;
    }
}

#[tokio::test]
async fn password_without_a_digest_is_sent_only_if_that_replaces_no_node() {
    for (pack, expected) in [
        ("cni-calico", "resend cni-calico passwords"),
        ("kubernetes", "not verified"),
    ] {
        let mut lab = ProfilesFixture::start().await;
        set_password(&mut lab, pack, "Plum-1").await;
        lab.palette
            .cluster("shop")
            .set_own_annotation("palette-maas/profiles", None)
            .await
            .unwrap();

        assert_contains(lab.plan().await, &[expected]);
        lab.apply().await.unwrap();
        lab.assert_up_to_date().await;
    }
}

#[tokio::test]
async fn values_that_drop_most_keys_are_refused_unless_the_cluster_has_them() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["cluster_profile"]["packs"] =
        json!([{"name": "cni-calico", "values": "mtu: 1400\n"}]);
    lab.assert_refused("use `patch` instead of `values`").await;

    lab.driver
        .apply(&lab.document(), &ApplyOptions::new().ignore_blockers(true))
        .await
        .unwrap();
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn new_backup_policy_includes_volumes_and_an_existing_one_keeps_its_value() {
    let mut lab = ProfilesFixture::start().await;
    let policy = json!({"location": "backup-store", "schedule": "0 2 * * *", "ttl_hours": 24});
    let has_volumes = |lab: &ProfilesFixture| {
        let mut clusters = lab.testbed.palette().clusters().into_iter();
        clusters.find(|it| it.name == "shop").unwrap().settings["backup"]["includeAllDisks"] == true
    };

    for (written, expected) in [(None, true), (Some(false), false), (None, false)] {
        lab.fields["features"] = json!({"backup_policy": policy});
        if let Some(written) = written {
            lab.fields["features"]["backup_policy"]["include_all_disks"] = written.into();
        }
        lab.apply().await.unwrap();
        assert_eq!(has_volumes(&lab), expected);
    }
}

#[tokio::test]
async fn pack_moves_between_profiles_in_one_edit() {
    let mut lab = ProfilesFixture::start().await;
    let plain = infra_packs("");
    let with_nginx = [
        plain.as_array().unwrap().clone(),
        vec![nginx("1.13.1")[0].clone()],
    ]
    .concat();
    let monitoring = json!({"name": "prometheus-operator", "tag": "75.9.0"});
    for (profile, packs) in [
        ("base@1.0.0", plain),
        ("base@2.0.0", with_nginx.into()),
        ("edge@1.0.0", nginx("1.13.1")),
        ("extras@1.0.0", json!([monitoring, nginx("1.13.1")[0]])),
        ("extras@2.0.0", json!([monitoring])),
    ] {
        lab.publish(profile, packs).await;
    }
    let select = |lab: &mut ProfilesFixture, base: &str, addons: &[&str]| {
        let entry = |profile: &&str| {
            profile
                .split_once('@')
                .map(|(name, version)| json!({"name": name, "version": version}))
        };
        lab.fields["cluster_profile"] = json!({"name": "base", "version": base});
        lab.fields["addon_profiles"] = addons.iter().filter_map(entry).collect();
    };

    select(&mut lab, "2.0.0", &["edge@1.0.0"]);
    lab.assert_refused("pack \"nginx\" is in").await;
    for (base, addons) in [
        ("1.0.0", &["extras@1.0.0"][..]),
        ("1.0.0", &["edge@1.0.0", "extras@2.0.0"]),
        ("2.0.0", &["extras@2.0.0"]),
        ("1.0.0", &["extras@1.0.0"]),
        ("2.0.0", &["extras@2.0.0"]),
    ] {
        select(&mut lab, base, addons);
        lab.apply().await.unwrap();
        lab.assert_up_to_date().await;
    }
    select(&mut lab, "2.0.0", &["extras@1.0.0"]);
    lab.assert_refused("pack \"nginx\" is in").await;
}

#[tokio::test]
async fn range_in_a_document_keeps_the_other_address_family() {
    let mut lab = ProfilesFixture::start().await;
    let ranges =
        "pack:\n  podCIDR: 10.244.0.0/16,fd00:10::/56\n  serviceClusterIpRange: 10.96.0.0/12\n";
    lab.publish("dual@1.0.0", infra_packs(ranges)).await;
    lab.fields["cluster_profile"] = json!({"name": "dual"});
    lab.fields["network"] = json!({"pod_cidr": "10.200.0.0/16"});
    lab.apply().await.unwrap();

    assert_contains(
        lab.pack_values("shop", "kubernetes"),
        &["10.200.0.0/16,fd00:10::/56"],
    );
    lab.assert_up_to_date().await;
    let described = lab.driver.describe("shop").await.unwrap();
    let plan = lab.driver.preview(&described).await.unwrap();
    assert!(plan.feasible && plan.changes.is_empty(), "{plan}");
}

#[tokio::test]
async fn unusual_cluster_is_described_applied_and_scaled() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["workers"][0]["size"] = 3.into();
    lab.apply().await.unwrap();
    let cluster = lab.palette.cluster("shop");
    let surge = NodePoolUpdate::new()
        .update_strategy(UpdateStrategyType::Custom)
        .max_surge("3")
        .max_unavailable("0");
    let labels = [("tier".to_owned(), "gold".to_owned())];
    cluster
        .update_node_pool("workers", &surge.node_labels(labels))
        .await
        .unwrap();

    let key = "no-pty,from=\"10.0.0.0/8\" ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIZyxwvutsrqponmlkjihgfedcba9876543210FEDCBA ops";
    let config = lab
        .palette
        .cloud_config(&lab.testbed.palette().clusters().pop().unwrap().config_uid);
    config.set_ssh_keys(&[key.to_owned()]).await.unwrap();

    let described = lab.driver.describe("shop").await.unwrap();
    assert_eq!(described.ssh_keys, [key]);
    assert_eq!(json!(described.workers[0].labels), json!({"tier": "gold"}));
    let applied = lab
        .driver
        .apply(&described, &ApplyOptions::new())
        .await
        .unwrap();
    assert_eq!(applied.changes, []);
    lab.driver.scale("shop", None, 4).await.unwrap();

    config
        .set_ssh_keys(&[key.to_owned(), "no key".to_owned()])
        .await
        .unwrap();
    let described = lab.driver.describe("shop").await.unwrap();
    assert_eq!(described.ssh_keys, [""; 0]);
    lab.forget_managed_settings().await;
    let plan = lab.driver.preview(&described).await.unwrap();
    assert!(
        plan.changes.is_empty() && plan.not_managed == ["ssh_keys"],
        "{plan}"
    );
}

#[tokio::test]
async fn new_gateway_is_blocked_while_a_free_machine_lacks_its_tag() {
    let lab = ProfilesFixture::start().await;
    let mut gateway = gateway_with(json!({}));
    gateway.machines.tags = vec!["ssd".to_owned()];

    let plan = lab.driver.preview(&gateway).await.unwrap();
    assert!(!plan.feasible, "{plan}");
    assert_contains(plan, &["despite `tags`", "E_UNSENT_CONSTRAINT"]);
}
