//! A pool's overrides and `pause_agent_upgrades`, whose values Palette keeps if a document omits them.

use std::time::Duration;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Node;
use lifecycle_driver::{APPROVAL_NEEDED, ApplyOptions, PLAN_CHANGED};
use palette_client::NodePoolUpdate;
use serde_json::json;

use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};

const KUBEADM: &str =
    "kubeletExtraArgs:\n  max-pods: \"250\"\npreKubeadmCommands: [login hunter2]\n";
const HEALTH_CHECK: &str = "maxUnhealthy: 1\n";

async fn node_uids(lab: &ProfilesFixture) -> Vec<String> {
    let mut nodes = lab.driver.nodes("shop").await.unwrap();
    nodes.sort_by(|a, b| a.pool.cmp(&b.pool));
    nodes.into_iter().map(|node| node.uid).collect()
}

async fn start_with_overrides() -> ProfilesFixture {
    let mut lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"repaves_for_overrides": true}));
    lab.fields["pause_agent_upgrades"] = true.into();
    lab.fields["control_plane"]["health_check_override"] = HEALTH_CHECK.into();
    lab.fields["workers"][0]["health_check_override"] = HEALTH_CHECK.into();
    lab.fields["workers"][0]["kubeadm_override"] = KUBEADM.into();
    lab.apply().await.unwrap();
    lab
}

#[tokio::test]
async fn override_needs_approval_and_finishes_whether_or_not_palette_replaces_nodes() {
    for (field, text) in [
        ("kubeadm_override", KUBEADM),
        ("health_check_override", HEALTH_CHECK),
    ] {
        for (repaves, holds) in [(false, false), (true, false), (true, true)] {
            let mut lab = ProfilesFixture::start().await;
            lab.set_rules(
                json!({"repaves_for_overrides": repaves, "every_repave_needs_approval": holds}),
            );
            lab.apply().await.unwrap();

            for text in [text, ""] {
                let before = node_uids(&lab).await;
                lab.fields["workers"][0][field] = text.into();
                assert_eq!(lab.apply().await.unwrap_err().code(), APPROVAL_NEEDED);
                let options = ApplyOptions::new().approve_repave(true);
                lab.driver.apply(&lab.document(), &options).await.unwrap();

                let after = node_uids(&lab).await;
                assert_eq!(
                    (after[0] == before[0], after[1] == before[1]),
                    (true, !repaves)
                );
                lab.assert_up_to_date().await;
            }
        }
    }
}

#[tokio::test]
async fn unmanaged_or_reformatted_fields_replace_no_node_and_are_exported() {
    let mut lab = start_with_overrides().await;
    let written = lab.document();
    let nodes = node_uids(&lab).await;

    lab.fields["pause_agent_upgrades"].take();
    lab.fields["control_plane"]["health_check_override"].take();
    lab.fields["workers"][0]["kubeadm_override"] = format!("# More pods\n{KUBEADM}").into();
    lab.forget_managed_settings().await;
    lab.assert_only_recorded().await;
    assert_contains(lab.plan().await, &["Not managed", "health_check_override"]);
    lab.fields["workers"][0]["labels"] = json!({"tier": "gold"});
    lab.apply().await.unwrap();
    assert_eq!(node_uids(&lab).await, nodes);

    let described = lab.driver.describe("shop").await.unwrap();
    assert_eq!(described.pause_agent_upgrades, Some(true));
    assert_eq!(
        described.control_plane.health_check_override,
        written.control_plane.health_check_override
    );
    assert_eq!(
        described.workers[0].kubeadm_override,
        written.workers[0].kubeadm_override
    );
    assert_eq!(lab.driver.preview(&described).await.unwrap().changes, []);

    lab.fields["pause_agent_upgrades"] = false.into();
    assert_contains(lab.plan().await, &["pause_agent_upgrades", "true → false"]);
    lab.apply().await.unwrap();
    assert_eq!(
        lab.driver
            .describe("shop")
            .await
            .unwrap()
            .pause_agent_upgrades,
        None
    );
}

#[tokio::test]
async fn plan_names_the_changed_keys_without_values_and_binds_the_earlier_text() {
    let mut lab = start_with_overrides().await;
    lab.fields["workers"][0]["kubeadm_override"] = KUBEADM.replace("250", "hunter2").into();
    let preview = lab.driver.preview(&lab.document()).await.unwrap();
    assert_contains(
        &preview,
        &["kubeadm_override changed (`kubeletExtraArgs.max-pods`), replaces nodes"],
    );
    assert!(!format!("{preview:#}{}", json!(preview)).contains("hunter2"));

    let update = NodePoolUpdate::new().kubeadm_configuration("files: []\n");
    lab.palette
        .cluster("shop")
        .update_node_pool("workers", &update)
        .await
        .unwrap();
    let driver = lab.driver.clone().plan(&preview.agreement.unwrap());
    let error = driver
        .apply(&lab.document(), &ApplyOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED);
}

#[tokio::test]
async fn text_that_no_document_can_hold_does_not_prevent_the_export() {
    let lab = start_with_overrides().await;
    let update = NodePoolUpdate::new().health_check_configuration("[unclosed");
    lab.palette
        .cluster("shop")
        .update_node_pool("workers", &update)
        .await
        .unwrap();
    let described = lab.driver.describe("shop").await.unwrap();
    assert_eq!(described.workers[0].health_check_override, None);

    let converted = lab.driver.describe_for_cluster_api("shop").await.unwrap();
    assert_eq!(converted.workers[0].kubeadm_override, None);
}

#[tokio::test]
async fn invalid_override_is_rejected_without_its_text() {
    let mut lab = ProfilesFixture::start().await;
    for (value, expected) in [
        (json!({"token": "hunter2"}), "must be text"),
        (json!("hunter2.yaml"), "is not a valid YAML mapping"),
        (json!("{token: hunter2"), "is not a valid YAML mapping"),
    ] {
        lab.fields["workers"][0]["kubeadm_override"] = value;
        let findings = ClusterDocument::read(&Node::from_json(&lab.fields)).unwrap_err();
        let text = format!("{findings:?}");
        assert!(
            text.contains(expected) && !text.contains("hunter2"),
            "{text}"
        );
    }
}

/// Returns a running cluster, in which a colleague has requested this change of the workers.
async fn start_with_pending_change(change: NodePoolUpdate) -> ProfilesFixture {
    let lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"repaves_for_overrides": true, "every_repave_needs_approval": true}));
    lab.apply().await.unwrap();
    let cluster = lab.palette.cluster("shop");
    cluster.update_node_pool("workers", &change).await.unwrap();
    lab
}

#[tokio::test]
async fn saved_plan_approves_a_pending_repave_only_with_the_overrides_that_it_saw() {
    let pending = || NodePoolUpdate::new().health_check_configuration(HEALTH_CHECK);
    for later in [
        None,
        Some(NodePoolUpdate::new().kubeadm_configuration(KUBEADM)),
        Some(NodePoolUpdate::new().health_check_configuration("maxUnhealthy: 2")),
    ] {
        let mut lab = start_with_pending_change(pending()).await;
        lab.fields["workers"][0]["labels"] = json!({"team": "shop"});
        let preview = lab.driver.preview(&lab.document()).await.unwrap();
        assert_contains(&preview, &["pool 'workers' changed", "scope: unknown"]);

        let before = node_uids(&lab).await;
        if let Some(later) = &later {
            let cluster = lab.palette.cluster("shop");
            cluster.update_node_pool("workers", later).await.unwrap();
        }
        let bound = lab.driver.clone().plan(&preview.agreement.unwrap());
        let result = bound.apply(&lab.document(), &ApplyOptions::new()).await;

        assert_eq!(node_uids(&lab).await == before, later.is_some());
        match later {
            None => drop(result.unwrap()),
            Some(_) => assert_contains(result.unwrap_err(), &[PLAN_CHANGED, "pending_repave"]),
        }
    }
}

#[tokio::test]
async fn reverting_a_colleagues_pending_change_finishes() {
    let lab = start_with_pending_change(NodePoolUpdate::new().min_cpu(1)).await;
    let options = ApplyOptions::new().approve_repave(true);
    lab.driver.apply(&lab.document(), &options).await.unwrap();
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn describe_hides_an_override_that_has_a_credential() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["workers"][0]["kubeadm_override"] = "registry:\n  password: Plum-7\n".into();
    lab.apply().await.unwrap();

    let described = lab.driver.describe("shop").await.unwrap();
    assert_eq!(
        described.workers[0].kubeadm_override.as_deref(),
        Some("********")
    );
    assert_eq!(lab.driver.preview(&described).await.unwrap().changes, []);

    lab.forget_managed_settings().await;
    let described = lab.driver.describe("shop").await.unwrap();
    assert_eq!(described.workers[0].kubeadm_override, None);
    assert_eq!(lab.driver.preview(&described).await.unwrap().changes, []);
}

#[tokio::test]
async fn approval_of_a_finished_change_does_not_cover_a_colleagues_later_repave() {
    let mut lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"repaves_for_overrides": true, "every_repave_needs_approval": true}));
    lab.apply().await.unwrap();
    lab.fields["workers"][0]["kubeadm_override"] = KUBEADM.into();
    let hurried = lab.driver.clone().timeout(Duration::from_secs(600));
    let approved = ApplyOptions::new().approve_repave(true);
    hurried.apply(&lab.document(), &approved).await.unwrap_err();
    lab.testbed
        .clock()
        .advance(Duration::from_secs(86_400))
        .await;

    let change = NodePoolUpdate::new().health_check_configuration(HEALTH_CHECK);
    let cluster = lab.palette.cluster("shop");
    cluster.update_node_pool("workers", &change).await.unwrap();
    assert_eq!(lab.apply().await.unwrap_err().code(), APPROVAL_NEEDED);
}
