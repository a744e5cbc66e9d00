//! A change is finished when the servers show it, whichever process asks.

use std::collections::BTreeSet;
use std::time::Duration;

use lifecycle_core::Pct;
use lifecycle_driver::pools::ServiceOptions;
use lifecycle_driver::{
    AppliedCluster, ApplyOptions, ClusterPreview, Driver, EventKind, Unfinished, WorkKind,
    WorkState,
};
use sdk_transport::ErrorKind;
use serde_json::{Value, json};
use testbed::Timings;
use testbed::palette::Trouble;

use crate::support::event_collection::{pause_at_event, run_with_events};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, nginx};
use crate::support::request_history::{shut_down_hook, write_summaries};
use crate::support::simulated_time::{run_until, testbed_builder, watch_options};

const MINUTE: Duration = Duration::from_secs(60);
const PAUSE_S: u32 = 1800;

/// Starts with a cluster that was created a day ago, and whose two workers are replaced half an hour apart.
async fn start(rules: Value) -> ProfilesFixture {
    let mut lab = ProfilesFixture::start_with(testbed_builder()).await;
    lab.set_rules(rules);
    let workers = &mut lab.fields["workers"][0];
    workers["size"] = json!(2);
    workers["rolling_update"] = json!("contract_first");
    workers["node_repave_interval_s"] = json!(PAUSE_S);
    lab.apply().await.unwrap();
    wait(&lab, 24 * 60).await;
    lab
}

async fn wait(lab: &ProfilesFixture, minutes: u32) {
    lab.testbed.clock().advance(MINUTE * minutes).await;
}

fn approved() -> ApplyOptions {
    ApplyOptions::new().approve_repave(true)
}

fn upgrade(lab: &mut ProfilesFixture) {
    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
}

/// Palette does not say whether this change reaches the workers.
fn change_kubelet(lab: &mut ProfilesFixture) {
    let patch = json!({"kubeadmconfig": {"kubeletExtraArgs": {"max-pods": "250"}}});
    lab.fields["cluster_profile"]["packs"] = json!([{"name": "kubernetes", "patch": patch}]);
}

async fn interrupt(lab: &ProfilesFixture) {
    let driver = lab
        .driver
        .clone()
        .watch(watch_options())
        .timeout(MINUTE * 2);
    let error = driver
        .apply(&lab.document(), &approved())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
}

async fn preview(lab: &ProfilesFixture) -> ClusterPreview {
    lab.driver.preview(&lab.document()).await.unwrap()
}

async fn node_uids(lab: &ProfilesFixture) -> BTreeSet<String> {
    let nodes = lab.driver.status("shop").await.unwrap().nodes;
    nodes.into_iter().map(|node| node.uid).collect()
}

/// Waits until all nodes are ready and only one is old, which Palette's conditions do not tell from the end.
async fn wait_for_pause(lab: &ProfilesFixture, old: &BTreeSet<String>) -> String {
    for _ in 0..100 {
        let nodes = lab.driver.status("shop").await.unwrap().nodes;
        let kept: Vec<_> = nodes.iter().filter(|it| old.contains(&it.uid)).collect();
        if nodes.len() == 3 && nodes.iter().all(|it| it.state == "Running") && kept.len() == 1 {
            wait(lab, 15).await;
            return kept[0].name.clone();
        }
        wait(lab, 3).await;
    }
    panic!("the rollout never paused");
}

/// Checks that the next plan has no changes, and that Palette replaces no further node.
async fn assert_finished(lab: &ProfilesFixture, applied: &AppliedCluster) {
    let plan = preview(lab).await;
    assert!(!plan.has_changes(), "{plan}");
    wait(lab, 6 * 60).await;
    let at_the_end = applied.look.nodes.iter().map(|node| node.uid.clone());
    assert_eq!(node_uids(lab).await, at_the_end.collect());
}

async fn rollout_annotation(lab: &ProfilesFixture) -> Value {
    lab.call("GET", "", Value::Null).await["metadata"]["annotations"]["palette-maas/rollout"]
        .clone()
}

#[tokio::test]
async fn fresh_process_finishes_a_paused_rollout_with_or_without_the_record() {
    type Edit = fn(&mut ProfilesFixture);
    let cases: [(Edit, &str, WorkState); 4] = [
        (upgrade, "replace", WorkState::Open),
        (upgrade, "drop", WorkState::Unknown),
        (change_kubelet, "replace", WorkState::Unknown),
        (change_kubelet, "drop", WorkState::Unknown),
    ];
    for (edit, annotations, state) in cases {
        let mut lab = start(json!({"annotations": annotations})).await;
        let old = node_uids(&lab).await;
        edit(&mut lab);
        interrupt(&lab).await;
        let last = wait_for_pause(&lab, &old).await;

        let status = lab.driver.status("shop").await.unwrap();
        assert_contains(status.describe(), &["update unfinished"]);
        let plan = preview(&lab).await;
        assert_eq!(
            (plan.unfinished, plan.needs_approval),
            (Some(Unfinished::Change), false)
        );
        let items = plan
            .remaining
            .iter()
            .map(|it| (it.kind, it.state, &it.name));
        assert_eq!(
            Vec::from_iter(items),
            [(WorkKind::ReplaceNode, state, &last)]
        );
        assert_contains(&plan, &[&last, "1 to replace", "W_UNFINISHED_UPGRADE"]);

        // One more edit changes nothing, and the rest needs neither approval nor room in `max_lost`.
        lab.fields["tags"] = json!(["team:shop"]);
        let driver = lab.driver.clone().max_lost(Pct::Count(0));
        let applied = driver
            .apply(&lab.document(), &ApplyOptions::new())
            .await
            .unwrap();
        assert!(node_uids(&lab).await.is_disjoint(&old));
        assert_finished(&lab, &applied).await;
        assert_eq!(rollout_annotation(&lab).await, Value::Null);
    }
}

#[tokio::test]
async fn repave_that_a_colleague_has_approved_remains() {
    let mut lab = start(json!({})).await;
    let old = node_uids(&lab).await;
    upgrade(&mut lab);
    let options = ApplyOptions::new().wait_for_approval(true);
    let mut run = lab.driver.apply(&lab.document(), &options);
    pause_at_event(&mut run, "waiting for repave approval").await;
    drop(run);
    wait(&lab, 24 * 60).await;
    lab.call("PATCH", "/repave/approve", Value::Null).await;

    assert_eq!(preview(&lab).await.replaces.len(), 3);
    let applied = lab.apply().await.unwrap();
    assert!(node_uids(&lab).await.is_disjoint(&old));
    assert_finished(&lab, &applied).await;
}

#[tokio::test]
async fn upgrade_that_ended_hours_ago_ends_at_once() {
    for annotations in ["replace", "drop"] {
        let mut lab = start(json!({"annotations": annotations})).await;
        lab.fields["workers"][0]["skip_update"] = json!(true);
        upgrade(&mut lab);
        interrupt(&lab).await;
        wait(&lab, 5 * 60).await;

        assert!(!preview(&lab).await.has_changes());
        assert_eq!(lab.apply().await.unwrap().duration_s, 0);
        lab.assert_up_to_date().await;
    }
}

#[tokio::test]
async fn resumed_upgrade_is_estimated_within_a_quarter() {
    for (has_maas, pause_s) in [(true, PAUSE_S), (false, 0)] {
        let mut lab = start_with_default_timings().await;
        lab.fields["workers"][0]["node_repave_interval_s"] = json!(pause_s);
        upgrade(&mut lab);
        let mut run = lab.driver.apply(&lab.document(), &approved());
        while !matches!(run.next().await.unwrap().kind, EventKind::Node { state, .. } if state == "Gone")
        {
        }
        drop(run);
        wait(&lab, 12).await;

        if !has_maas {
            lab.driver = Driver::from_palette(lab.palette.clone()).watch(watch_options());
        }
        let plan = preview(&lab).await;
        assert_eq!(plan.replaces.len(), 3, "{plan}");
        let (applied, events) =
            run_with_events(lab.driver.apply(&lab.document(), &ApplyOptions::new())).await;

        let (estimate, actual) = (plan.plan.duration_p50_s, applied.unwrap().duration_s);
        assert!(
            estimate.abs_diff(actual) <= actual / 4,
            "{estimate} s, but took {actual} s"
        );
        let first = events.iter().find_map(|event| match event {
            EventKind::Progress { percent, .. } => Some(*percent),
            _ => None,
        });
        assert!(first.unwrap() <= 25, "{first:?}");
    }
}

/// The engine's estimates assume the simulator's usual deployment time.
async fn start_with_default_timings() -> ProfilesFixture {
    let builder = testbed_builder().timings(Timings::default());
    let mut lab = ProfilesFixture::start_with(builder).await;
    lab.driver = lab.driver.clone().watch(watch_options());
    lab.fields["workers"][0]["size"] = json!(3);
    lab.apply().await.unwrap();
    wait(&lab, 24 * 60).await;
    lab
}

#[tokio::test]
async fn nodes_are_unknown_after_a_revert_and_the_result_says_so() {
    let mut lab = start(json!({})).await;
    let original = lab.fields.clone();
    lab.fields["workers"][0]["rolling_update"] = json!("expand_first");
    lab.fields["workers"][0]["machines"]["min_cpu"] = json!(400);
    let mut run = lab
        .driver
        .apply(&lab.document(), &approved().ignore_blockers(true));
    pause_at_event(&mut run, "waiting for the update").await;
    drop(run);
    assert!(
        preview(&lab)
            .await
            .remaining
            .iter()
            .all(|item| item.state == WorkState::Open)
    );

    lab.fields = original;
    let applied = lab
        .driver
        .apply(&lab.document(), &approved())
        .await
        .unwrap();
    assert!(
        (PAUSE_S + 600..=PAUSE_S + 1200).contains(&applied.duration_s),
        "{applied}"
    );
    assert_contains(&applied, &["W_NOT_VERIFIED"]);
    assert_finished(&lab, &applied).await;
}

#[tokio::test]
async fn change_of_the_control_plane_neither_awaits_the_workers_nor_returns_when_they_grow() {
    for annotations in ["replace", "drop"] {
        let mut lab = start(json!({"annotations": annotations})).await;
        lab.fields["control_plane"]["machines"]["min_memory_mib"] = json!(4000);
        let applied = lab
            .driver
            .apply(&lab.document(), &approved())
            .await
            .unwrap();
        // Without the record, the next plan knows only that the workers are older than the change.
        assert_eq!(
            applied.duration_s < PAUSE_S,
            annotations == "replace",
            "{applied}"
        );
        assert_finished(&lab, &applied).await;

        lab.fields["workers"][0]["size"] = json!(3);
        let grown = lab.apply().await.unwrap();
        assert!(grown.duration_s < PAUSE_S, "{grown}");
        assert_finished(&lab, &grown).await;
    }
}

#[tokio::test]
async fn update_order_holds_a_pool_until_the_paused_one_before_it_has_finished() {
    let mut lab = start(json!({})).await;
    let late = json!({"name": "late", "size": 1, "machines": lab.fields["workers"][0]["machines"]});
    lab.fields["workers"].as_array_mut().unwrap().push(late);
    lab.fields["update_order"] = json!(["workers", "late"]);
    lab.apply().await.unwrap();
    let old = node_uids(&lab).await;
    change_kubelet(&mut lab);
    interrupt(&lab).await;

    let mut run = lab.driver.apply(&lab.document(), &ApplyOptions::new());
    pause_at_event(&mut run, "late (pool): updating").await;
    let status = lab.driver.status("shop").await.unwrap();
    assert!(status.pool("workers").all(|node| !old.contains(&node.uid)));
    let applied = run.await.unwrap();
    assert!(node_uids(&lab).await.is_disjoint(&old));
    assert_finished(&lab, &applied).await;
}

#[tokio::test]
async fn service_and_scale_wait_for_an_upgrade_that_pauses() {
    let mut lab = start(json!({})).await;
    let old = node_uids(&lab).await;
    upgrade(&mut lab);
    interrupt(&lab).await;
    let last = wait_for_pause(&lab, &old).await;

    let workers = lab
        .driver
        .workers("shop")
        .shut_down(shut_down_hook(&lab.testbed));
    let plan = workers
        .preview_service(&ServiceOptions::new())
        .await
        .unwrap();
    assert_contains(
        plan,
        &["the first machine must wait", "upgrade of pool \"workers\""],
    );
    let plan = lab.driver.preview_scale("shop", None, 2).await.unwrap();
    assert_eq!((plan.has_changes(), plan.replaces), (true, vec![last]));
    let scaled = lab.driver.scale("shop", None, 2).await.unwrap();
    assert_finished(&lab, &scaled).await;
}

#[tokio::test]
async fn repeated_scale_is_unfinished_until_the_pool_has_its_size() {
    let lab = start(json!({})).await;
    pause_at_event(
        &mut lab.driver.scale("shop", None, 3),
        "waiting for its nodes",
    )
    .await;

    let plan = lab.driver.preview_scale("shop", None, 3).await.unwrap();
    assert_eq!(plan.unfinished, Some(Unfinished::Change), "{plan}");
    lab.driver.scale("shop", None, 3).await.unwrap();
    assert!(
        !lab.driver
            .preview_scale("shop", None, 3)
            .await
            .unwrap()
            .has_changes()
    );
}

#[tokio::test]
async fn pack_remains_while_it_installs_or_shows_its_earlier_status() {
    let mut lab = start(json!({})).await;
    lab.driver = lab.driver.clone().watch(watch_options());
    lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    let uid = lab.apply().await.unwrap().uid;
    lab.testbed
        .palette()
        .inject(&uid, Trouble::SlowPacks, 100_000);

    for (replicas, state) in [(2, WorkState::Open), (3, WorkState::Unknown)] {
        let packs = json!([{"name": "nginx", "patch": {"replicas": replicas}}]);
        lab.fields["addon_profiles"] = json!([{"name": "ingress", "packs": packs}]);
        pause_at_event(
            &mut lab.driver.apply(&lab.document(), &approved()),
            "waiting for the update",
        )
        .await;

        let plan = preview(&lab).await;
        assert!(plan.changes.is_empty() && plan.has_changes(), "{plan}");
        let items = plan
            .remaining
            .iter()
            .map(|it| (it.kind, it.state, &*it.name));
        assert_eq!(
            Vec::from_iter(items),
            [(WorkKind::InstallPack, state, "nginx")]
        );
        assert!(lab.apply().await.unwrap().duration_s >= 120);
        assert!(!preview(&lab).await.has_changes());
    }
}

#[tokio::test]
async fn packs_are_unknown_after_a_profile_change_without_a_record() {
    let mut lab = start(json!({})).await;
    lab.driver = lab.driver.clone().watch(watch_options());
    let uid = lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    lab.fields["addon_profiles"] = json!([{"name": "ingress"}]);
    lab.apply().await.unwrap();

    let pack = json!({"name": "nginx", "tag": "1.12.3", "values": "replicas: 5\n"});
    lab.attach(json!({"uid": uid, "packValues": [pack]})).await;
    let remaining = lab.driver.status("shop").await.unwrap().remaining;
    assert!(
        remaining
            .iter()
            .any(|it| it.name == "nginx" && it.state == WorkState::Unknown)
    );
    wait(&lab, 1).await;
    assert_eq!(lab.driver.status("shop").await.unwrap().remaining, []);

    // The record shows that removing the add-on changes no other pack.
    lab.fields["addon_profiles"] = json!([]);
    assert!(lab.apply().await.unwrap().duration_s < 120);
    assert!(!preview(&lab).await.has_changes());
}

#[tokio::test]
async fn record_precedes_the_change_and_an_unchanged_apply_writes_nothing() {
    let mut lab = start(json!({})).await;
    lab.fields["ntp_servers"] = json!(["ntp.lab.test"]);
    let mut run = lab.driver.apply(&lab.document(), &approved());
    pause_at_event(&mut run, "updating SSH keys").await;
    lab.testbed.history().clear();
    run.await.unwrap();

    let writes = write_summaries(&lab.testbed);
    assert!(
        writes[..2].iter().all(|it| it.contains("/metadata"))
            && writes[2].contains("/clusterConfig"),
        "{writes:?}"
    );
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn change_that_replaces_nothing_ends_beside_a_restless_autoscaler() {
    let mut lab = start(json!({})).await;
    let workers = &mut lab.fields["workers"][0];
    (workers["min_size"], workers["max_size"]) = (json!(2), json!(20));
    workers["skip_update"] = json!(true);
    lab.fields["control_plane"]["machines"]["min_memory_mib"] = json!(4000);
    lab.driver
        .apply(&lab.document(), &approved())
        .await
        .unwrap();

    // The workers may have missed an upgrade, but have not.
    lab.fields["workers"][0]["skip_update"] = json!(false);
    let config = lab.call("GET", "", Value::Null).await["spec"]["cloudConfigRef"]["uid"].clone();
    let pool = lab.palette.node_pool(config.as_str().unwrap(), "workers");
    let mut run = lab.driver.apply(&lab.document(), &approved());
    pause_at_event(&mut run, "waiting for the update").await;
    let mut has_ended = false;
    for _ in 0..8 {
        let mut grown = pool.get().await.unwrap();
        grown.size += 1;
        pool.update(&grown.to_options()).await.unwrap();
        let began = lab.testbed.clock().now();
        run_until(&lab.testbed, &mut run, MINUTE * 25, || false).await;
        has_ended = lab.testbed.clock().now() < began + MINUTE * 25;
        if has_ended {
            break;
        }
    }
    assert!(has_ended);
    assert_contains(run.await.unwrap(), &["W_NOT_VERIFIED"]);
}
