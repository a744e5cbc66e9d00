//! The `patch` and `values` of a cluster's packs.

use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::any::offline_preview::OfflinePreview;
use lifecycle_driver::document::write;
use lifecycle_driver::{ApplyOptions, ClusterDocument};
use serde_json::{Value, json};

use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};

fn audit_patch(days: &str) -> Value {
    json!([{"name": "kubernetes", "patch": {"kubeadmconfig": {"apiServer": {"extraArgs": {"audit-log-maxage": days}}}}}])
}

async fn published_values(lab: &ProfilesFixture, version: &str) -> String {
    let profile = lab
        .palette
        .cluster_profiles()
        .find("maas-infra", Some(version))
        .await
        .unwrap();
    profile.spec.published.unwrap().packs.remove(1).values
}

#[tokio::test]
async fn patch_changes_one_line_of_each_version() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["cluster_profile"]["packs"] = audit_patch("90");
    for (version, row) in [
        ("1.0.0", r#"audit-log-maxage: "30" → "90""#),
        ("1.1.0", "tls-min-version: VersionTLS12 → VersionTLS13"),
    ] {
        lab.fields["cluster_profile"]["version"] = version.into();
        assert_contains(lab.plan().await, &[row]);
        lab.driver
            .apply(&lab.document(), &ApplyOptions::new().approve_repave(true))
            .await
            .unwrap();
        let expected = published_values(&lab, version)
            .await
            .replace(r#"maxage: "30""#, r#"maxage: "90""#);
        assert_eq!(lab.pack_values("shop", "kubernetes"), expected);
        lab.assert_up_to_date().await;
    }
    lab.fields["cluster_profile"]["packs"] = audit_patch("7");
    let preview = lab.driver.preview(&lab.document()).await.unwrap();
    assert_eq!(
        preview.replaces.len(),
        1,
        "only the control plane: {preview}"
    );
}

#[tokio::test]
async fn both_forms_of_describe_send_no_write() {
    let mut lab = ProfilesFixture::start().await;
    let packs = json!([{"name": "cni-calico", "patch": {"pack": {"content": null}, "manifests": {"calico": {"flowLogs": "yes", "env": {"MODE": "0644"}}}}}]);
    lab.fields["cluster_profile"]["packs"] = packs.clone();
    lab.apply().await.unwrap();
    let whole = json!([{"name": "cni-calico", "values": lab.pack_values("shop", "cni-calico")}]);
    for (described, expected) in [
        (lab.driver.describe("shop").await, whole),
        (lab.driver.describe_with_patches("shop").await, packs),
    ] {
        lab.fields = json!(
            ClusterDocument::parse(&write(&described.unwrap()).unwrap(), "shop.yaml")
                .unwrap()
                .document
        );
        assert_eq!(lab.fields["cluster_profile"]["packs"], expected);
        lab.assert_up_to_date().await;
    }
}

#[tokio::test]
async fn check_and_plan_warn_about_overrides_that_lose_or_miss_values() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.fields["cluster_profile"]["version"] = "1.1.0".into();
    let cases = [
        (
            "values",
            json!(
                published_values(&lab, "1.1.0")
                    .await
                    .replace("k8sHardening", "#")
            ),
            "drops `pack.k8sHardening`",
        ),
        (
            "values",
            json!(published_values(&lab, "1.0.0").await),
            "keeps the old values of version 1.0.0 at `kubeadmconfig.apiServer.extraArgs.tls-min-version`",
        ),
        (
            "patch",
            json!({"kubeadmconfig": {"apiserver": {"v": 2}}}),
            "did you mean `kubeadmconfig.apiServer`?",
        ),
    ];
    for (field, value, warning) in cases {
        lab.fields["cluster_profile"]["packs"] = json!([{"name": "kubernetes", field: value}]);
        assert_contains(lab.plan().await, &[warning, "W_PACK_VALUES"]);
        assert_contains(lab.driver.check(&lab.document()).await, &[warning]);
    }
}

#[tokio::test]
async fn patch_applies_on_top_of_values_unless_that_is_unsafe() {
    let mut lab = ProfilesFixture::start().await;
    let entry =
        |values| json!([{"name": "cni-calico", "values": values, "patch": {"a": {"mtu": 9000}}}]);
    for unsafe_values in [
        "a: &shared {mtu: 1}\nb: *shared\n",
        "{{ if .x }}\na: {mtu: 1}\n{{ end }}\n",
    ] {
        lab.fields["cluster_profile"]["packs"] = entry(unsafe_values);
        lab.assert_refused("`a.mtu`").await;
    }
    lab.fields["cluster_profile"]["packs"] = entry("a:\n  mtu: 1 # bytes\n");
    lab.apply_with(ApplyOptions::new().ignore_blockers(true))
        .await
        .unwrap();
    assert_eq!(
        lab.pack_values("shop", "cni-calico"),
        "a:\n  mtu: 9000 # bytes\n"
    );

    lab.fields["cluster_profile"]["packs"] =
        json!([{"name": "kubernetes", "patch": {"pack": {"podCIDR": "10.200.0.0/16"}}}]);
    lab.assert_refused("`podCIDR` of the Kubernetes pack cannot be changed")
        .await;
}

#[tokio::test]
async fn plans_shorten_many_changes_and_hide_secrets() {
    let mut lab = ProfilesFixture::start().await;
    let parse = |fields: &Value| AnyDocument::parse(&fields.to_string(), "shop.yaml").unwrap();
    let before = parse(&lab.fields);
    let mut patch = Value::from_iter((0..30).map(|it| (format!("flag{it}"), false)));
    patch["apiToken"] = "hunter2".into();
    lab.fields["cluster_profile"]["packs"] = json!([{"name": "cni-calico", "patch": patch}]);
    let preview = lab.driver.preview(&lab.document()).await.unwrap();
    let offline = OfflinePreview::compute(before, parse(&lab.fields), None)
        .await
        .unwrap();
    assert_contains(
        &preview,
        &["apiToken: (not set) → (hidden)", "and 21 more values"],
    );
    assert_contains(format!("{preview:#}"), &["flag9: (not set) → false"]);
    assert_contains(&offline, &["(not set) → (hidden)", "(not set) → false"]);
    assert!(!json!([preview, offline]).to_string().contains("hunter2"));
}

#[test]
fn malformed_patch_is_rejected_at_its_line() {
    let cases = [
        ("{mode: 0644}", "ambiguous"),
        ("{debug: no}", "ambiguous"),
        ("{tag: 1.10}", "ambiguous"),
        ("'a: 1'", "must be a mapping"),
        ("{a: 1, a: 2}", "duplicate"),
        ("{a: {{ .spectro.var.a }} }", "quotes"),
    ];
    for (patch, message) in cases {
        let text = format!(
            "name: shop\ncluster_profile:\n  name: base\n  packs:\n    - name: cni\n      patch: {patch}\n"
        );
        assert_contains(
            ClusterDocument::parse(&text, "shop.yaml").unwrap_err(),
            &["shop.yaml:6:", message],
        );
    }
}
