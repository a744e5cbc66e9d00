//! A long wait sends few requests, and still notices changes in time.

use std::collections::BTreeSet;
use std::time::Duration;

use lifecycle_driver::{ApplyOptions, ProfileDocument, WatchOptions};

use serde_json::json;
use testbed::palette::Trouble;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::sample_documents::edge_cluster;
use crate::support::simulated_time::{palette_client, run_until};
use crate::support::waiting_load::{Lab, Load, example, measure, upgraded_example};

const MINUTE: Duration = Duration::from_secs(60);
const FIRST_INTERVAL: Duration = Duration::from_secs(20);

fn assert_polls_less_often(load: &Load) {
    assert!(
        (2 * FIRST_INTERVAL..=MINUTE).contains(&load.longest_gap),
        "{load:?}"
    );
}

#[tokio::test]
async fn cluster_operations_stay_within_their_request_targets() {
    let loads = Lab::start(WatchOptions::new()).await.cluster_loads().await;
    let [creation, upgrade, _] = &loads;
    assert!(
        creation.requests <= 700 && upgrade.requests <= 1500,
        "{loads:?}"
    );
    loads.iter().for_each(assert_polls_less_often);
}

#[tokio::test]
async fn long_gateway_operations_poll_less_often() {
    let loads = Lab::start(WatchOptions::new()).await.gateway_loads().await;
    loads.iter().for_each(assert_polls_less_often);
}

#[tokio::test]
async fn long_cluster_api_rollout_polls_less_often() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document)
        .await
        .with_gradual_controllers();
    let testbed = &management.testbed;
    management.objects.lock().unwrap().busy_until = Some(testbed.clock().now() + 30 * MINUTE);

    document.workers[0].size += 1;
    let driver = management.driver.clone().watch(WatchOptions::new());
    let apply = driver.apply(&document, &ApplyOptions::new());
    assert_polls_less_often(&measure(testbed, async { drop(apply.await.unwrap()) }).await);
}

#[tokio::test]
async fn chosen_interval_holds_even_if_it_equals_the_default() {
    for interval in [FIRST_INTERVAL, MINUTE / 2, 2 * MINUTE] {
        let lab = Lab::start(WatchOptions::new().interval(interval)).await;
        assert_eq!(lab.apply(&example()).await.longest_gap, interval);
    }
}

#[tokio::test]
async fn short_operation_keeps_the_first_interval() {
    let lab = Lab::start(WatchOptions::new()).await;
    let mut document = example();
    lab.apply(&document).await;

    document.workers[0].size -= 1;
    assert_eq!(lab.apply(&document).await.longest_gap, FIRST_INTERVAL);
}

#[tokio::test]
async fn change_by_another_client_ends_a_wait_within_five_minutes() {
    // The times cover each poll between two rechecks.
    for polls in 0..6 {
        let lab = Lab::start(WatchOptions::new()).await;
        let mut creation = lab.driver.apply(&example(), &ApplyOptions::new());
        let waited = 12 * MINUTE + polls * Duration::from_secs(50);
        run_until(&lab.testbed, &mut creation, waited, || false).await;

        let uid = lab.testbed.palette().clusters().pop().unwrap().uid;
        let cluster = palette_client(&lab.testbed).cluster(uid);
        cluster.set_tags(&["team:other".to_owned()]).await.unwrap();
        let failure = async {
            assert_eq!(
                creation.await.unwrap_err().code(),
                lifecycle_driver::PLAN_CHANGED
            );
        };
        let load = measure(&lab.testbed, failure).await;

        // The change could have been made at the start of the sleep that has just ended.
        assert!(load.duration + MINUTE <= 5 * MINUTE, "{waited:?}: {load:?}");
    }
}

#[tokio::test]
async fn recheck_reads_nothing_twice() {
    let lab = Lab::start(WatchOptions::new()).await;
    lab.apply(&example()).await;
    lab.apply(&upgraded_example()).await;

    let requests = lab.testbed.history().requests();
    let ticks = requests.chunk_by(|request, next| request.sim_ms == next.sim_ms);
    let ticks: Vec<_> = ticks.collect();
    let waiting = &ticks[10..ticks.len() - 1];
    let poll_size = waiting.iter().map(|tick| tick.len()).min().unwrap();
    let rechecks: Vec<_> = waiting
        .iter()
        .filter(|tick| tick.len() > 2 * poll_size)
        .collect();
    assert!(rechecks.len() > 20, "{}", rechecks.len());

    for tick in rechecks {
        let reads: Vec<_> = tick[poll_size..]
            .iter()
            .map(|request| (&request.path, &request.query))
            .collect();
        assert_eq!(BTreeSet::from_iter(&reads).len(), reads.len(), "{reads:#?}");
    }
}

#[tokio::test]
async fn wait_for_an_approval_in_palette_does_not_plan_at_each_poll() {
    let lab = Lab::start(WatchOptions::new()).await;
    lab.apply(&example()).await;
    let options = ApplyOptions::new().wait_for_approval(true);
    let mut update = lab.driver.apply(&upgraded_example(), &options);
    run_until(&lab.testbed, &mut update, 15 * MINUTE, || false).await;

    let wait = async { drop(run_until(&lab.testbed, &mut update, 60 * MINUTE, || false).await) };
    let load = measure(&lab.testbed, wait).await;
    assert!(
        lab.testbed
            .palette()
            .clusters()
            .pop()
            .unwrap()
            .is_repave_pending
    );
    assert!(
        load.duration >= 60 * MINUTE && load.requests < 1000,
        "{load:?}"
    );
}

/// Returns the times of the plans since the last measurement began. Only a plan reads the images.
fn plan_times_ms(lab: &Lab) -> Vec<i64> {
    let requests = lab.testbed.history().requests().into_iter();
    let plans = requests.filter(|request| request.path.contains("/boot-resources"));
    let mut times: Vec<_> = plans.map(|request| request.sim_ms).collect();
    times.dedup();
    times
}

fn assert_most_polls_do_not_plan(lab: &Lab) {
    let mut polls = lab.testbed.history().requests();
    polls.dedup_by_key(|request| request.sim_ms);
    let (plans, polls) = (plan_times_ms(lab).len(), polls.len());
    assert!(
        (1..=polls / 3).contains(&plans),
        "{plans} plans in {polls} polls"
    );
}

#[tokio::test]
async fn rollout_that_makes_progress_is_planned_every_twenty_minutes() {
    let lab = Lab::start(WatchOptions::new()).await;
    lab.apply(&example()).await;
    lab.apply(&upgraded_example()).await;

    let times = plan_times_ms(&lab);
    let gaps = times.windows(2).map(|pair| pair[1].abs_diff(pair[0]));
    let longest_gap = Duration::from_millis(gaps.max().unwrap());
    assert!(longest_gap <= 20 * MINUTE, "{longest_gap:?}");
}

#[tokio::test]
async fn wait_for_an_earlier_stage_does_not_plan_at_each_poll() {
    let lab = Lab::start(WatchOptions::new()).await;
    for mut document in [example(), upgraded_example()] {
        document.workers[0].size = 1;
        let mut second = document.workers[0].clone();
        second.name = "second".to_owned();
        document.workers.push(second);
        document.update_order = vec!["workers".to_owned(), "second".to_owned()];
        lab.apply(&document).await;
    }

    assert_most_polls_do_not_plan(&lab);
}

#[tokio::test]
async fn wait_for_an_add_on_does_not_plan_at_each_poll() {
    let lab = Lab::start(WatchOptions::new()).await;
    let packs = json!([{"name": "nginx", "version": "1.12.3"}]);
    let profile = json!({"name": "web", "version": "1.0.0", "type": "add-on", "packs": packs});
    let profile = ProfileDocument::parse(&profile.to_string(), "web.json").unwrap();
    lab.driver.apply_profile(&profile).await.unwrap();
    let mut document = example();
    lab.apply(&document).await;

    let palette = lab.testbed.palette();
    let uid = palette.clusters().pop().unwrap().uid;
    palette.inject(&uid, Trouble::SlowPacks, 3600);
    document.addon_profiles = serde_json::from_value(json!([{"name": "web"}])).unwrap();
    let load = lab.apply(&document).await;

    assert!(load.duration >= 4 * MINUTE, "{load:?}");
    assert_most_polls_do_not_plan(&lab);
}
