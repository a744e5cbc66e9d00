//! The assumptions that `doctor` tests on existing clusters and gateways.

use lifecycle_driver::doctor::{Calls, Verdict, read_palette_and_region};
use serde_json::json;

use crate::support::profiles_fixture::ProfilesFixture;
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::maas_client;

async fn assumptions(lab: &ProfilesFixture, verdict: Verdict) -> Vec<String> {
    let mut calls = Calls::new(|_| ());
    lab.testbed.history().clear();
    read_palette_and_region(
        &lab.palette,
        Some(&maas_client(&lab.testbed)),
        None,
        &mut calls,
    )
    .await;
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);

    calls.made.retain(|made| {
        made.finding
            .as_ref()
            .is_some_and(|finding| finding.verdict == verdict)
    });
    calls
        .made
        .iter()
        .map(|made| made.name.replace("assumption.", ""))
        .collect()
}

#[tokio::test]
async fn assumption_holds_only_if_an_object_shows_it() {
    let lab = ProfilesFixture::start().await;
    let about_nodes = ["node_readiness", "node_removal", "node_region"].map(str::to_owned);
    let untested = assumptions(&lab, Verdict::NotTested).await;
    assert!(
        about_nodes.iter().all(|name| untested.contains(name)),
        "{untested:?}"
    );

    lab.apply().await.unwrap();
    let holding = assumptions(&lab, Verdict::Holds).await;
    assert!(
        about_nodes.iter().all(|name| holding.contains(name)),
        "{holding:?}"
    );
    assert_eq!(assumptions(&lab, Verdict::Fails).await, [""; 0]);
}

#[tokio::test]
async fn each_readable_difference_fails_its_own_assumption() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    for (rules, expected) in [
        (json!({"omits_account_name": true}), "cluster_account_name"),
        (json!({"omits_gateway_annotation": true}), "cluster_gateway"),
        (json!({"omits_cluster_health": true}), "cluster_health"),
        (json!({"events_status": 403}), "cluster_events"),
        (json!({"omits_node_health": true}), "node_readiness"),
        (json!({"omits_gateway_ready": true}), "gateway_flags"),
    ] {
        lab.set_rules(rules);
        assert_eq!(assumptions(&lab, Verdict::Fails).await, [expected]);
    }

    lab.set_rules(json!({"lists_deleted_machines": true, "disk_size": "drop"}));
    lab.fields["workers"][0]["name"] = json!("batch");
    lab.fields["workers"][0]["size"] = json!(2);
    lab.fields["workers"][0]["machines"]["min_disk_gb"] = json!(65);
    let options = lifecycle_driver::ApplyOptions::new().approve_repave(true);
    lab.driver.apply(&lab.document(), &options).await.unwrap();
    lab.driver.scale("shop", None, 1).await.unwrap();
    assert_eq!(
        assumptions(&lab, Verdict::Fails).await,
        ["cluster_settings", "node_removal"]
    );
}

#[tokio::test]
async fn summary_and_autoscaled_size_are_tested_on_a_cluster_that_shows_them() {
    let mut lab = ProfilesFixture::start().await;
    lab.publish(
        "web@1.0.0",
        crate::support::profiles_fixture::nginx("1.13.1"),
    )
    .await;
    lab.fields["addon_profiles"] = json!([{"name": "web"}]);
    for (field, size) in [("min_size", 1), ("size", 3), ("max_size", 4)] {
        lab.fields["workers"][0][field] = size.into();
    }
    lab.apply().await.unwrap();
    assert_eq!(assumptions(&lab, Verdict::Fails).await, [""; 0]);

    lab.set_rules(json!({"summaries_name_one_profile": true, "autoscaled_size_stays": true}));
    assert_eq!(
        assumptions(&lab, Verdict::Fails).await,
        ["cluster_summary", "pool_size"]
    );
}
