//! The saved plan of a set binds its settings, survives an interruption, and stores no secret.

use std::time::Duration;

use lifecycle_driver::{PLAN_CHANGED, SetOptions, SetPlan};
use serde_json::{Value, json};

use super::fixture::{Site, cluster_on_latest_profile, pools, profile, to_set};
use crate::support::profiles_fixture::assert_contains;
use crate::support::simulated_time::run_until;

impl Site {
    /// Returns the options of a run that reads the plan from its file.
    async fn save_plan(&self, documents: &[Value]) -> SetOptions {
        let file = json!(self.preview(documents).await).to_string();
        SetOptions::new().plan(SetPlan::parse(&file, "plan.json").unwrap())
    }
}

fn with_kubelet_argument(version: &str, name: &str, value: &str) -> Value {
    let mut document = profile(version, "1.32.8");
    document["packs"][1]["patch"] = json!({"kubeadmconfig": {"kubeletExtraArgs": {name: value}}});
    document
}

#[tokio::test(start_paused = true)]
async fn plan_does_not_install_a_version_that_was_published_after_it() {
    let site = Site::start(4).await;
    site.apply(&[profile("1.0.0", "1.32.8"), cluster_on_latest_profile()])
        .await;
    let tuned = with_kubelet_argument("1.1.0", "max-pods", "250");
    let documents = [tuned, cluster_on_latest_profile(), pools("web", 1, "jammy")];
    let options = site.save_plan(&documents).await;

    site.apply(&[profile("2.0.0", "1.33.4")]).await;

    site.apply_with(&documents, &options).await.unwrap();
    let cluster = site.driver.describe("shop").await.unwrap();
    assert_eq!(cluster.cluster_profile.unwrap().version.unwrap(), "1.1.0");
}

#[tokio::test(start_paused = true)]
async fn plan_does_not_revert_a_setting_that_another_client_changed_after_it() {
    let site = Site::start(3).await;
    let mut documents = [profile("1.0.0", "1.32.8"), cluster_on_latest_profile()];
    site.apply(&documents).await;
    let mut theirs = documents.clone();
    documents[1]["tags"] = json!(["team:shop"]);
    let options = site.save_plan(&documents).await;

    theirs[1]["tags"] = json!(["owner:platform"]);
    site.apply(&theirs).await;

    let error = site.assert_refused(site.apply_with(&documents, &options).await, PLAN_CHANGED);
    assert_contains(error, &["owner"]);
}

#[tokio::test(start_paused = true)]
async fn plan_is_for_exactly_its_documents() {
    let site = Site::start(3).await;
    let [one, two] = ["one", "two"].map(|name| pools(name, 1, "jammy"));
    let options = site.save_plan(&[one.clone(), two.clone()]).await;

    site.assert_refused(site.apply_with(&[two], &options).await, "INVALID_INPUT");
    site.assert_refused(
        site.apply_with(&[one, pools("two", 2, "jammy")], &options)
            .await,
        "INVALID_INPUT",
    );
}

#[tokio::test(start_paused = true)]
async fn interrupted_run_resumes_with_its_plan() {
    let site = Site::start(5).await;
    let documents = |version, kubernetes, series| {
        [
            profile(version, kubernetes),
            cluster_on_latest_profile(),
            pools("web", 1, series),
        ]
    };

    for documents in [
        documents("1.0.0", "1.32.8", "jammy"),
        documents("1.1.0", "1.33.4", "noble"),
    ] {
        let (set, options) = (to_set(&documents), site.save_plan(&documents).await);
        for _ in 0..12 {
            let mut run = site.driver.apply_set(&set, &options);
            run_until(&site.testbed, &mut run, Duration::from_secs(200), || false).await;
        }
        site.apply_with(&documents, &options).await.unwrap();
        assert!(!site.preview(&documents).await.has_changes);
    }
}

#[tokio::test(start_paused = true)]
async fn plan_has_neither_a_secret_nor_a_checksum_that_reveals_it() {
    let site = Site::start(3).await;
    let saved_plans = async |secret: &str| {
        let mut cluster = cluster_on_latest_profile();
        let patch = json!({"pack": {"password": secret}});
        cluster["cluster_profile"]["packs"] = json!([{"name": "kubernetes", "patch": patch}]);
        let preview = site
            .preview(&[with_kubelet_argument("1.0.0", "token", secret), cluster])
            .await;
        assert!(
            preview.feasible && !json!(preview).to_string().contains(secret),
            "{preview}"
        );

        let plans = preview
            .documents
            .into_iter()
            .map(|it| it.agreement.unwrap());
        Vec::from_iter(plans.map(|it| it.settings.as_ref().unwrap().clone()))
    };

    assert_eq!(
        saved_plans("correct-horse").await,
        saved_plans("battery-staple").await
    );
}
