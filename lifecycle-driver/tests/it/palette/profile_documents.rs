//! Cluster profiles as documents.

use lifecycle_core::spec::{ProfileScope, ProfileType, VariableDefinition};
use lifecycle_driver::document::write;
use lifecycle_driver::{PLAN_CHANGED, ProfileDocument};
use serde_json::json;

use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};
use crate::support::request_history::write_summaries;

type Edit = fn(&mut ProfileDocument);

fn example() -> ProfileDocument {
    ProfileDocument::parse(
        include_str!("../../../../examples/profile.yaml"),
        "profile.yaml",
    )
    .unwrap()
}

/// Checks that neither the document nor the output of `describe` causes a write.
async fn assert_published(lab: &ProfilesFixture, profile: &ProfileDocument) {
    lab.testbed.history().clear();
    let described = write(&lab.driver.describe_profile(profile).await.unwrap().document).unwrap();
    assert!(!described.contains("hunter2"));
    for document in [
        profile,
        &ProfileDocument::parse(&described, "described.yaml").unwrap(),
    ] {
        assert_contains(
            lab.driver.apply_profile(document).await.unwrap(),
            &["up to date"],
        );
    }
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test]
async fn version_in_use_is_neither_edited_nor_deleted() {
    let (mut lab, mut profile) = (ProfilesFixture::start().await, example());
    assert!(lab.driver.apply_profile(&profile).await.unwrap().is_new);
    lab.fields["cluster_profile"] = json!({"name": "base", "version": "1.0.0"});
    lab.apply().await.unwrap();
    assert_contains(
        lab.pack_values("shop", "cni-cilium-oss"),
        &["flows.\n    hubble:\n      enabled: true\n"],
    );

    profile.packs[1].version = Some("1.33.4".to_owned());
    lab.testbed.history().clear();
    assert_contains(
        lab.driver.apply_profile(&profile).await.unwrap_err(),
        &["in use", "shop", "raise `version`"],
    );
    assert_contains(
        lab.driver.delete_profile(&profile).await.unwrap_err(),
        &["in use", "shop"],
    );
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);

    profile.document.version = "1.1.0".to_owned();
    assert_contains(
        lab.driver.preview_profile(&profile).await.unwrap(),
        &["1.32.8 → 1.33.4", "VersionTLS13", "version 1.0.0"],
    );
    lab.driver.apply_profile(&profile).await.unwrap();
    assert_published(&lab, &profile).await;
    assert_contains(
        lab.driver.delete_profile("base").await.unwrap_err(),
        &["several versions"],
    );
    lab.driver.delete_profile("base@1.1.0").await.unwrap();
    assert_published(&lab, &example()).await;
}

#[tokio::test]
async fn unused_version_is_edited_in_place() {
    let (lab, mut profile) = (ProfilesFixture::start().await, example());
    let uid = lab.driver.apply_profile(&profile).await.unwrap().uid;
    let edits: [Edit; 12] = [
        |it| it.tags.clear(),
        |it| it.description = None,
        |it| it.packs[1].patch = None,
        |it| it.variables.clear(),
        |it| it.packs.swap(2, 3),
        |it| it.packs.swap(2, 3),
        |it| it.packs[2].presets = vec!["native-routing".to_owned()],
        |it| {
            it.variables.push(
                VariableDefinition::new("token")
                    .sensitive(true)
                    .default_value("hunter2"),
            );
        },
        |it| it.packs[2].patch = None,
        |it| it.packs[3].values = Some("mode: 0644\npassword: hunter2\n".to_owned()),
        |it| it.packs[4].manifests[0].content = "kind: Role".to_owned(),
        |it| it.packs.truncate(4),
    ];
    for edit in edits {
        edit(&mut profile);
        assert!(
            !json!(lab.driver.preview_profile(&profile).await.unwrap())
                .to_string()
                .contains("hunter2")
        );
        let applied = lab.driver.apply_profile(&profile).await.unwrap();
        assert_eq!(
            (&applied.uid, applied.changes.len()),
            (&uid, 1),
            "{applied:?}"
        );
        assert_published(&lab, &profile).await;
    }
}

#[tokio::test]
async fn interrupted_run_resumes_under_its_saved_plan() {
    let (lab, profile) = (ProfilesFixture::start().await, example());
    let driver = lab.driver.clone().plan(
        &lab.driver
            .preview_profile(&profile)
            .await
            .unwrap()
            .agreement
            .unwrap(),
    );
    let mut run = driver.apply_profile(&profile);
    while !run.next().await.unwrap().to_string().contains("publishing") {}
    drop(run);
    assert_contains(
        lab.driver.describe_profile("base").await.unwrap_err(),
        &["not published"],
    );
    assert!(driver.apply_profile(&profile).await.unwrap().is_new);
    assert_published(&lab, &profile).await;

    lab.driver
        .apply_profile(
            &profile
                .document
                .clone()
                .description("another user's")
                .into(),
        )
        .await
        .unwrap();
    assert_eq!(
        driver.apply_profile(&profile).await.unwrap_err().code(),
        PLAN_CHANGED
    );
}

#[tokio::test]
async fn deletion_stays_in_its_scope() {
    let lab = ProfilesFixture::start().await;
    let shared = example().document.scope(ProfileScope::Tenant).into();
    for profile in [&shared, &example()] {
        assert!(lab.driver.apply_profile(profile).await.unwrap().is_new);
    }
    lab.driver.delete_profile("base").await.unwrap();
    assert_eq!(
        lab.driver.delete_profile("base").await.unwrap_err().code(),
        "NOT_FOUND"
    );
    lab.driver
        .delete_profile("tenant/base@1.0.0")
        .await
        .unwrap();
}

#[tokio::test]
async fn mistakes_are_reported_before_any_write() {
    let lab = ProfilesFixture::start().await;
    let mistakes: [(Edit, &str); 16] = [
        (|it| it.variables.clear(), "uses variable \"audit_days\""),
        (
            |it| it.packs[4].manifests[0].name = "Web.yaml".to_owned(),
            "not a DNS label",
        ),
        (
            |it| it.packs[4].manifests[0].content = "kind: [Role".to_owned(),
            "not valid YAML",
        ),
        (
            |it| it.packs[2].values = Some("prod.yaml".to_owned()),
            "file prod.yaml not found",
        ),
        (
            |it| it.packs[2].values = Some("- a\n".to_owned()),
            "expected a YAML mapping",
        ),
        (
            |it| it.packs[2].presets = vec!["native".to_owned()],
            "tunnel-routing, native-routing",
        ),
        (
            |it| {
                it.packs[2].presets =
                    vec!["tunnel-routing".to_owned(), "native-routing".to_owned()];
            },
            "exclude each other",
        ),
        (
            |it| it.packs[2].append = Some(json!({"pack": ["a"]})),
            "`pack` is not a list",
        ),
        (
            |it| it.packs[1].version = Some("1.33.9".to_owned()),
            "use one of: 1.33.4",
        ),
        (|it| it.packs[1].version = None, "has no `version`"),
        (
            |it| it.packs[1].name = "k8s".to_owned(),
            "pack \"k8s\" not found",
        ),
        (
            |it| it.packs[1].registry = Some("Public Rep".to_owned()),
            "did you mean \"Public Repo\"?",
        ),
        (|it| it.packs.truncate(3), "0 for `csi`"),
        (
            |it| it.kind = ProfileType::AddOn,
            "cannot have pack \"kubernetes\"",
        ),
        (
            |it| it.version = "V1.0.0".to_owned(),
            "not a semantic version",
        ),
        (
            |it| it.packs[4].manifests[0].content = "missing.yaml".to_owned(),
            "cannot read missing.yaml",
        ),
    ];
    for (edit, message) in mistakes {
        let mut profile = example();
        edit(&mut profile);
        assert_contains(
            lab.driver.check_profile(&profile).await,
            &["FAILED", message],
        );
        assert_contains(
            lab.driver.apply_profile(&profile).await.unwrap_err(),
            &[message],
        );
    }
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test]
async fn export_with_unknown_packs_is_imported_and_described() {
    let lab = ProfilesFixture::start().await;
    let packs = json!([{"name": "vault", "type": "oci", "layer": "addon", "tag": "2.x", "version": "2.1.0", "values": "ha: false\n"}, {"name": "nginx", "tag": "9.0.0"}]);
    let export = json!({"metadata": {"name": "tools"}, "spec": {"version": "1.0.0", "template": {"type": "add-on", "cloudType": "all", "packs": packs}}});
    lab.palette
        .cluster_profiles()
        .import_file(export.to_string().into(), None, Some(true))
        .await
        .unwrap();
    let mut profile = lab.driver.describe_profile("tools").await.unwrap();
    assert_published(&lab, &profile).await;
    profile.packs[0].patch = Some(json!({"ha": true}));
    assert_contains(
        lab.driver.preview_profile(&profile).await.unwrap(),
        &["ha: false → true"],
    );
}

/// Publishes the example with some more overrides, and creates a cluster that uses it.
async fn profile_in_use(rules: serde_json::Value) -> (ProfilesFixture, ProfileDocument) {
    let (mut lab, mut profile) = (ProfilesFixture::start().await, example());
    lab.set_rules(rules);
    profile.packs[3].patch =
        Some(json!({"pack": {"namespace": "own"}, "password": "hunter2", "token": "first"}));
    lab.driver.apply_profile(&profile).await.unwrap();
    lab.fields["cluster_profile"] = json!({"name": "base", "version": "1.0.0"});
    lab.apply().await.unwrap();
    (lab, profile)
}

#[tokio::test]
async fn only_an_edit_of_the_document_blocks_a_version_in_use() {
    let edits: [Edit; 8] = [
        |it| it.packs[2].patch = None,
        |it| it.packs[2].presets = vec!["native-routing".to_owned()],
        |it| it.packs[2].append = Some(json!({"args": ["a"]})),
        |it| it.packs[3].patch.as_mut().unwrap()["token"] = json!("second"),
        |it| it.packs[4].manifests[0].content = "kind: Role".to_owned(),
        |it| it.packs.swap(2, 3),
        |it| it.tags.clear(),
        |it| it.variables[0].hidden = true,
    ];
    for (before, after) in [
        (json!({}), json!({"repushes_packs": true})),
        (json!({"rewrites_pack_values": true}), json!({})),
        (json!({"stores_floating_tags": true}), json!({})),
    ] {
        let (lab, profile) = profile_in_use(before).await;
        lab.set_rules(after);
        assert_contains(
            lab.driver.preview_profile(&profile).await.unwrap(),
            &["needs a new version"],
        );
        assert_published(&lab, &profile).await;

        for edit in edits {
            let mut edited = profile.clone();
            edit(&mut edited);
            assert_contains(
                lab.driver.apply_profile(&edited).await.unwrap_err(),
                &["in use"],
            );
        }
    }
}

#[tokio::test]
async fn record_keeps_its_format_and_does_not_depend_on_secrets() {
    let lab = ProfilesFixture::start().await;
    for secret in ["hunter2", "sesame"] {
        let mut profile = example();
        profile.packs[3].patch =
            Some(json!({"password": secret, "args": ["--requirepass", secret]}));
        profile.variables.push(
            VariableDefinition::new("token")
                .sensitive(true)
                .default_value(secret),
        );
        let uid = lab.driver.apply_profile(&profile).await.unwrap().uid;

        let stored = lab.palette.cluster_profile(&uid).get().await.unwrap();
        insta::allow_duplicates! { insta::assert_snapshot!("document_record", stored.metadata.annotations["palette-maas/document"]); }
        lab.driver.delete_profile(&profile).await.unwrap();
    }
}

#[tokio::test]
async fn version_without_a_record_may_differ_only_by_order_and_nulls() {
    let mut lab = ProfilesFixture::start().await;
    let values = "pack: {namespace: nginx}\ncharts: {ingress-nginx: {controller: {}}}\n";
    let packs = json!([{"name": "nginx", "tag": "1.13.1", "values": values}, {"name": "lb-metallb-helm", "tag": "0.15.2"}]);
    lab.publish("web@1.0.0", packs).await;
    lab.fields["addon_profiles"] = json!([{"name": "web"}]);
    lab.apply().await.unwrap();

    // No patch can delete a key of a chart.
    let mut profile = lab.driver.describe_profile("web").await.unwrap();
    assert_eq!(profile.packs[0].values.take().unwrap(), values);
    assert_contains(
        lab.driver.apply_profile(&profile).await.unwrap_err(),
        &["in use"],
    );

    profile.packs[0].patch =
        Some(json!({"charts": {"ingress-nginx": {"controller": {"replicaCount": null}}}}));
    profile.packs.reverse();
    assert_contains(
        lab.driver.preview_profile(&profile).await.unwrap(),
        &["pack order", "replicaCount: (not set) → null"],
    );
    assert_published(&lab, &profile).await;
}

/// Checks that `body` sets every field that Palette's specification has for a type, including nested types.
fn assert_sets_every_field(body: &serde_json::Value, type_name: &str) {
    let types = include_str!("../../../../simulated-servers/testbed/spec/types.txt");
    let Some((_, definition)) = types.split_once(&format!("\n{type_name}: object")) else {
        return;
    };

    let mut parent = body;
    for line in definition.lines().skip(1).take_while(|it| !it.is_empty()) {
        let (name, kind) = line.trim().split_once(": ").unwrap();
        let value = &(if line.starts_with("    ") {
            parent
        } else {
            body
        })[name.trim_end_matches('!')];
        let is_set_by_palette =
            type_name == "v1ObjectMeta" && (name == "uid" || name.ends_with("Timestamp"));
        assert!(
            is_set_by_palette || !value.is_null(),
            "{type_name}.{name} is not set"
        );
        match kind.split(' ').next().unwrap().trim_matches(['[', ']']) {
            "object" => parent = value,
            nested => assert_sets_every_field(value.get(0).unwrap_or(value), nested),
        }
    }
}

#[tokio::test]
async fn every_field_of_the_model_reaches_the_next_version() {
    let lab = ProfilesFixture::start().await;
    let pack = lab
        .palette
        .find_pack("csi-rook-ceph-helm", "1.17.5", None, "")
        .await
        .unwrap();
    let option = |label, value, default| json!({"label": label, "value": value, "default": default, "description": "Text"});
    let variable = |name, default| {
        json!({
            "name": name, "displayName": "Size", "description": "Replicas", "format": "number", "inputType": "dropdown",
            "defaultValue": default, "regex": ".+", "hidden": true, "immutable": true, "required": true, "isSensitive": name == "a",
            "options": [option("Small", "2", true), option("Large", "8", false)],
        })
    };
    let pack = json!({
        "name": pack.name, "layer": "csi", "type": "spectro", "tag": pack.tag, "uid": pack.pack_uid, "registryUid": pack.registry_uid,
        "values": "mode: 0644\n", "manifests": [{"name": "role", "content": "kind: Role\n"}],
    });
    let body = json!({
        "metadata": {"name": "disks", "labels": {"team": "a"}, "annotations": {"description": "Disks", "owner": "storage"}},
        "spec": {
            "version": "1.0.0", "variables": [variable("z", "Small"), variable("a", "")],
            "template": {"type": "add-on", "cloudType": "maas", "packs": [pack]},
        },
    });
    assert_sets_every_field(&body, "v1ClusterProfileEntity");
    crate::support::profiles_fixture::call(&lab.palette, "POST", "/v1/clusterprofiles", body).await;
    lab.palette
        .cluster_profile("disks@1.0.0")
        .publish()
        .await
        .unwrap();

    let export = async |version: &str| {
        let handle = lab.palette.cluster_profile(format!("disks@{version}"));
        let mut annotations = handle.get().await.unwrap().metadata.annotations;
        annotations.remove("palette-maas/document");
        let published = handle.get().await.unwrap().spec.published.unwrap();
        let manifests = handle
            .published_manifests(&published.packs[0])
            .await
            .unwrap();
        let labels = handle.get().await.unwrap().metadata.labels;
        format!(
            "{:?}",
            (
                annotations,
                labels,
                published.kind,
                published.cloud_type,
                published.packs,
                manifests,
                handle.variables().await.unwrap()
            )
        )
    };
    let text = write(&lab.driver.describe_profile("disks").await.unwrap().document).unwrap();
    assert_contains(&text, &["Large"]);
    let mut profile = ProfileDocument::parse(&text, "disks.yaml").unwrap();
    for version in ["1.1.0", "1.2.0"] {
        profile.document.version = version.to_owned();
        lab.driver.apply_profile(&profile).await.unwrap();
        assert_eq!(export(version).await, export("1.0.0").await);

        // The next version inherits what its document does not name.
        for variable in &mut profile.variables {
            variable.option_labels.clear();
            variable.option_descriptions.clear();
        }
    }
}

#[tokio::test]
async fn private_registry_has_unlisted_versions_only_if_it_is_not_synchronized() {
    let lab = ProfilesFixture::start().await;
    for (name, is_synchronized) in [("listed", true), ("unlisted", false)] {
        let credentials =
            json!({"credentialType": "secret", "accessKey": "user", "secretKey": "sesame"});
        let spec = json!({"endpoint": format!("https://{name}.lab.test"), "credentials": credentials, "isPrivate": true, "providerType": "helm", "isSyncSupported": is_synchronized});
        let body = json!({"metadata": {"name": name}, "spec": spec});
        crate::support::profiles_fixture::call(
            &lab.palette.tenant(),
            "POST",
            "/v1/registries/oci/ecr",
            body,
        )
        .await;

        let mut profile = example();
        profile.packs.push(
            lifecycle_core::spec::ProfilePack::new("shop")
                .version("1.0.0")
                .registry(name)
                .values("a: 1\n"),
        );
        let checked = lab.driver.check_profile(&profile).await;
        assert_eq!(checked.ok, !is_synchronized, "{checked}");
    }
}
