//! Lists, presets and values files in cluster documents, and Palette's validation of packs.

use lifecycle_driver::{ApplyOptions, ClusterDocument, ProfileDocument};
use serde_json::json;

use crate::support::profiles_fixture::{
    ProfilesFixture, RANGES, assert_contains, infra_packs, nginx,
};

#[tokio::test]
async fn append_keeps_the_entries_that_a_patch_drops() {
    let mut lab = ProfilesFixture::start().await;
    let file =
        json!({"kubeadmconfig": {"files": [{"targetPath": "/etc/motd", "content": "hello"}]}});
    lab.fields["cluster_profile"]["packs"] = json!([{"name": "kubernetes", "patch": file}]);
    assert_contains(
        lab.plan().await,
        &["drops /etc/kubernetes/audit.yaml", "`append`"],
    );

    let packs = json!([{"name": "kubernetes", "append": file}]);
    lab.fields["cluster_profile"]["packs"] = packs.clone();
    assert_contains(lab.plan().await, &["/etc/motd"]);
    for version in ["1.0.0", "1.1.0"] {
        lab.fields["cluster_profile"]["version"] = json!(version);
        lab.driver
            .apply(&lab.document(), &ApplyOptions::new().approve_repave(true))
            .await
            .unwrap();
        assert_contains(
            lab.pack_values("shop", "kubernetes"),
            &["kind: Policy", "/etc/motd"],
        );
        lab.assert_up_to_date().await;
    }

    let described = lab.driver.describe_with_patches("shop").await.unwrap();
    assert_eq!(json!(described)["cluster_profile"]["packs"], packs);
}

#[tokio::test]
async fn presets_apply_before_the_patch() {
    let mut lab = ProfilesFixture::start().await;
    for (patch, mode) in [
        (json!(null), "CrossSubnet"),
        (
            json!({"manifests": {"calico": {"encapsulationMode": "Never"}}}),
            "Never",
        ),
    ] {
        lab.fields["cluster_profile"]["packs"] =
            json!([{"name": "cni-calico", "presets": ["cross-subnet"], "patch": patch}]);
        lab.apply().await.unwrap();
        assert_contains(
            lab.pack_values("shop", "cni-calico"),
            &[&format!("Mode: {mode}"), "Encapsulation:cross-subnet"],
        );
        lab.assert_up_to_date().await;
    }
}

#[tokio::test]
async fn values_file_and_typed_numbers_reach_palette() {
    let (mut lab, folder) = (ProfilesFixture::start().await, tempfile::tempdir().unwrap());
    lab.fields["cluster_profile"]["packs"] =
        json!([{"name": "cni-calico", "values": "prod.yaml", "patch": "PATCH"}]);
    let text = lab.fields.to_string().replace(
        "\"PATCH\"",
        " {a: 0x1F, b: 1e3, c: .5, d: 123456789012345678901}",
    );
    std::fs::write(folder.path().join("cluster.yaml"), text).unwrap();
    std::fs::write(folder.path().join("prod.yaml"), "mtu: 9000\n").unwrap();

    let cluster = ClusterDocument::read(folder.path().join("cluster.yaml")).unwrap();
    lab.driver
        .apply(&cluster, &ApplyOptions::new().ignore_blockers(true))
        .await
        .unwrap();
    assert_eq!(
        lab.pack_values("shop", "cni-calico"),
        "mtu: 9000\na: 0x1F\nb: 1e3\nc: .5\nd: 123456789012345678901\n"
    );

    let documents = lifecycle_driver::stepwise::SetReader::default()
        .read([folder.path()])
        .unwrap();
    assert_eq!(
        Vec::from_iter(documents.iter().map(|it| it.cluster().unwrap())),
        [cluster]
    );
}

#[tokio::test]
async fn text_that_is_no_mapping_is_accepted_only_if_palette_holds_it() {
    let mut lab = ProfilesFixture::start().await;
    let uid = lab.publish("web@1.0.0", nginx("1.13.1")).await;
    lab.apply().await.unwrap();
    for text in ["prod.yaml", "a: [1\n"] {
        let packs = json!([{"name": "nginx", "values": text}]);
        lab.fields["addon_profiles"] = json!([{"name": "web", "packs": packs}]);
        lab.assert_refused("`values` of pack \"nginx\"").await;

        lab.attach(json!({"uid": uid, "packValues": packs})).await;
        lab.assert_only_recorded().await;
    }
}

#[tokio::test]
async fn floating_tag_does_not_hide_an_upgrade() {
    let mut lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"stores_floating_tags": true}));
    for (version, kubernetes) in [("1.0.0", "1.32.8"), ("1.1.0", "1.32.9")] {
        let mut packs = infra_packs(RANGES);
        (packs[1]["tag"], packs[1]["layer"]) = (json!(kubernetes), json!("k8s"));
        let export = json!({"metadata": {"name": "base"}, "spec": {"version": version, "template": {"packs": packs}}});
        lab.palette
            .cluster_profiles()
            .import_file(export.to_string().into(), None, Some(true))
            .await
            .unwrap();
    }
    let packs = json!([{"name": "cni-calico", "tag": "3.30.2", "presets": ["cross-subnet"]}]);
    lab.fields["cluster_profile"] = json!({"name": "base", "version": "1.0.0", "packs": packs});
    lab.apply().await.unwrap();

    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    assert_contains(
        lab.plan().await,
        &["kubernetes 1.32.8 → 1.32.9", "replaces nodes"],
    );
}

#[tokio::test]
async fn rejection_by_palette_blocks_and_an_unavailable_route_warns() {
    let mut lab = ProfilesFixture::start().await;
    lab.publish(
        "monitoring@1.0.0",
        json!([{"name": "prometheus-operator", "tag": "75.9.0"}]),
    )
    .await;
    lab.fields["addon_profiles"] = json!([{"name": "monitoring"}]);
    let text = "{name: web, version: 1.0.0, type: add-on, packs: [{name: k8s-dashboard, version: 7.13.0}]}";
    let profile = ProfileDocument::parse(text, "web.yaml").unwrap();

    lab.set_rules(json!({"has_pack_constraints": true}));
    lab.assert_refused("at least 8 CPU cores").await;
    assert_contains(
        lab.driver.check_profile(&profile).await,
        &["FAILED", "Pack 'nginx' is required"],
    );

    for status in [403, 404] {
        lab.set_rules(json!({"has_pack_constraints": true, "validation_status": status}));
        for checked in [
            lab.driver.check(&lab.document()).await,
            lab.driver.check_profile(&profile).await,
        ] {
            assert!(checked.ok, "{checked}");
            assert_contains(checked, &["Palette did not validate"]);
        }
    }
}

#[tokio::test]
async fn pending_repave_is_named_and_its_refusal_is_explained() {
    let mut lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"repave_blocks_profile_updates": true}));
    lab.apply().await.unwrap();
    let versions = Vec::from_iter(lab.testbed.palette().profile_versions());
    lab.attach(json!({"uid": versions[1].1, "replaceWithProfile": versions[0].1}))
        .await;

    assert_contains(
        lab.plan().await,
        &["repave is pending", "kubernetes 1.32.8 → 1.33.4"],
    );
    assert_contains(
        lab.apply().await.unwrap_err(),
        &["approve the pending repave"],
    );

    // Any other profile update waits for the approval.
    lab.publish("web@1.0.0", nginx("1.13.1")).await;
    lab.fields["addon_profiles"] = json!([{"name": "web"}]);
    lab.fields["cluster_profile"] =
        json!({"name": "maas-infra", "packs": [{"name": "kubernetes", "presets": ["dense"]}]});
    lab.driver
        .apply(&lab.document(), &ApplyOptions::new().approve_repave(true))
        .await
        .unwrap();
    lab.assert_up_to_date().await;
}
