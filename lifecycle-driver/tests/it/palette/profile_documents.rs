//! Cluster profiles as documents.

use lifecycle_core::spec::{ProfileScope, ProfileType, VariableDefinition};
use lifecycle_driver::document::write;
use lifecycle_driver::{PLAN_CHANGED, ProfileFile};
use serde_json::json;

use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};
use crate::support::request_history::write_summaries;

type Edit = fn(&mut ProfileFile);

fn example() -> ProfileFile {
    ProfileFile::parse(
        include_str!("../../../../examples/profile.yaml"),
        "profile.yaml",
    )
    .unwrap()
}

/// Checks that neither the document nor the output of `describe` causes a write.
async fn assert_published(lab: &ProfilesFixture, profile: &ProfileFile) {
    lab.testbed.history().clear();
    let described = write(&lab.driver.describe_profile(profile).await.unwrap().document).unwrap();
    assert!(!described.contains("hunter2"));
    for document in [
        profile,
        &ProfileFile::parse(&described, "described.yaml").unwrap(),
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
    let edits: [Edit; 8] = [
        |it| it.tags.clear(),
        |it| it.description = None,
        |it| it.variables.clear(),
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
    let mistakes: [(Edit, &str); 8] = [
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
        (|it| it.version = "1.0".to_owned(), "not a semantic version"),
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
