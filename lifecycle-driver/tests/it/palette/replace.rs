//! Replacing chosen nodes of a Palette cluster.

mod checks;
mod remaining_work;

use std::collections::BTreeSet;
use std::time::Duration;

use lifecycle_core::Pct;
use lifecycle_driver::{
    APPROVAL_NEEDED, ObservedNode, PLAN_CHANGED, ReplaceOptions, TOO_MANY_LOST,
};
use sdk_transport::ErrorKind;
use serde_json::{Value, json};

use crate::support::event_collection::{pause_at_event, run_with_events};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::testbed_builder;

const MINUTE: Duration = Duration::from_secs(60);

async fn start(control_plane: u32, rules: Value) -> ProfilesFixture {
    let mut lab = ProfilesFixture::start_with(testbed_builder().machines(70)).await;
    lab.set_rules(rules);
    lab.fields["control_plane"]["size"] = json!(control_plane);
    lab.fields["workers"][0]["size"] = json!(3);
    lab.apply().await.unwrap();
    lab.testbed.history().clear();
    lab
}

async fn nodes(lab: &ProfilesFixture, pool: &str) -> Vec<ObservedNode> {
    let mut nodes = lab.driver.nodes("shop").await.unwrap();
    nodes.retain(|node| node.pool == pool);
    nodes.sort_by_key(|node| node.name.clone());
    nodes
}

fn uids(nodes: &[ObservedNode]) -> BTreeSet<String> {
    nodes.iter().map(|node| node.uid.clone()).collect()
}

fn named(nodes: &[ObservedNode]) -> ReplaceOptions {
    let names = Vec::from_iter(nodes.iter().map(|node| &node.name));
    ReplaceOptions::new().nodes(names).approve_repave(true)
}

fn whole(pool: &str) -> ReplaceOptions {
    ReplaceOptions::new().pool(pool).approve_repave(true)
}

fn count_deletions(lab: &ProfilesFixture) -> usize {
    let writes = write_summaries(&lab.testbed);
    writes
        .iter()
        .filter(|it| it.starts_with("DELETE") && it.contains("/machines/"))
        .count()
}

async fn kill(lab: &ProfilesFixture, nodes: &[ObservedNode]) {
    for node in nodes {
        lab.testbed.region().shut_down(&node.name).unwrap();
    }
    lab.testbed.clock().advance(MINUTE * 30).await;
}

async fn assert_refused(lab: &ProfilesFixture, options: &ReplaceOptions, parts: &[&str]) {
    let preview = lab.driver.preview_replace("shop", options).await.unwrap();
    assert!(!preview.feasible, "{preview}");
    assert_contains(
        lab.driver.replace("shop", options).await.unwrap_err(),
        parts,
    );
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

async fn assert_nothing_is_left(lab: &ProfilesFixture) {
    let metadata = lab.palette.cluster("shop").get().await.unwrap().metadata;
    let mut entries = metadata.annotations.iter().chain(&metadata.labels);
    assert!(
        !entries.any(|(key, value)| key.contains("replacing") && !value.is_empty()),
        "{metadata:?}"
    );

    let machines = lab.testbed.region().machines();
    assert!(
        machines
            .iter()
            .all(|machine| !machine.pool.starts_with("palette-maas"))
    );
}

#[tokio::test(start_paused = true)]
async fn replacement_needs_approval_and_obeys_its_limits() {
    let lab = start(1, json!({})).await;
    let before = nodes(&lab, "workers").await;
    let unapproved = named(&before[..1]).approve_repave(false);

    let preview = lab
        .driver
        .preview_replace("shop", &unapproved)
        .await
        .unwrap();
    assert_contains(
        &preview,
        &[&before[0].name, "one node fewer", "1 to replace"],
    );
    let error = lab.driver.replace("shop", &unapproved).await.unwrap_err();
    assert_eq!(error.code(), APPROVAL_NEEDED);
    let limited = lab.driver.clone().max_lost(Pct::Count(2));
    assert_eq!(
        limited
            .replace("shop", &whole("workers"))
            .await
            .unwrap_err()
            .code(),
        TOO_MANY_LOST
    );
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);

    let planned = lab.driver.clone().plan(preview.agreement.as_ref().unwrap());
    let replaced = planned.replace("shop", &unapproved).await.unwrap();
    assert_eq!(replaced.replaced, [&*before[0].name]);
    let after = nodes(&lab, "workers").await;
    assert!(
        after.len() == 3 && after.iter().all(|node| node.ready),
        "{after:?}"
    );
    assert_eq!(&uids(&before) - &uids(&after), uids(&before[..1]));
    assert_nothing_is_left(&lab).await;
    lab.assert_up_to_date().await;

    // The successor may have the same name, but the plan has not shown it.
    let code = planned
        .replace("shop", &unapproved)
        .await
        .unwrap_err()
        .code()
        .to_owned();
    assert!([PLAN_CHANGED, "NOT_FOUND"].contains(&&*code), "{code}");
}

#[tokio::test(start_paused = true)]
async fn bad_selection_is_explained() {
    let lab = start(1, json!({})).await;
    let node = &nodes(&lab, "workers").await[0].name;
    for (options, text) in [
        (ReplaceOptions::new(), "no node is selected"),
        (whole("workers").nodes([node]), "both nodes and a pool"),
        (whole("gpu"), "no nodes in a pool \"gpu\""),
        (
            ReplaceOptions::new().nodes([node, "nod3"]),
            "no node \"nod3\"",
        ),
        (whole("workers").keep_out(" "), "`keep_out` is empty"),
    ] {
        assert_contains(
            lab.driver.replace("shop", &options).await.unwrap_err(),
            &[text],
        );
    }
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn pool_never_lacks_more_than_one_node() {
    let lab = start(1, json!({})).await;
    let before = nodes(&lab, "workers").await;

    let mut operation = lab.driver.replace("shop", &whole("workers"));
    while operation.next().await.is_some() {
        let clusters = lab.testbed.palette().clusters();
        let cluster = clusters
            .iter()
            .find(|cluster| cluster.name == "shop")
            .unwrap();
        let serving = cluster
            .nodes
            .iter()
            .filter(|it| it.pool == "workers" && it.is_ready && !it.is_outdated);
        assert!(serving.count() >= 2, "{:?}", cluster.nodes);
    }
    assert_eq!(operation.await.unwrap().replaced.len(), 3);
    assert!(uids(&before).is_disjoint(&uids(&nodes(&lab, "workers").await)));
}

#[tokio::test(start_paused = true)]
async fn repeated_command_replaces_no_node_twice() {
    for annotations in ["replace", "merge", "drop"] {
        for (is_named, keep_out) in [(true, None), (false, Some("old fans"))] {
            let lab = start(1, json!({"annotations": annotations})).await;
            let before = nodes(&lab, "workers").await;
            let mut options = if is_named {
                named(&before)
            } else {
                whole("workers")
            };
            options.keep_out = keep_out.map(str::to_owned);

            // Each attempt ends at another point of a node's replacement.
            let mut attempts = 0;
            let hasty = lab.driver.clone().timeout(MINUTE * 7);
            while let Err(error) = hasty.replace("shop", &options).await {
                assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
                options.approve_repave = false;
                attempts += 1;
                assert!(attempts < 50, "{error}");
            }

            assert!(attempts > 3);
            assert_eq!(count_deletions(&lab), 3, "{annotations}");
            assert!(uids(&before).is_disjoint(&uids(&nodes(&lab, "workers").await)));
            let is_broken = |node: &ObservedNode| {
                lab.testbed
                    .region()
                    .machine_named(&node.name)
                    .unwrap()
                    .status
                    == "Broken"
            };
            assert!(
                before
                    .iter()
                    .all(|node| is_broken(node) == keep_out.is_some())
            );
            assert_nothing_is_left(&lab).await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn dead_member_goes_first_and_blocks_the_healthy_ones() {
    let lab = start(3, json!({})).await;
    let members = nodes(&lab, "control-plane").await;
    kill(&lab, &members[2..]).await;
    assert_refused(
        &lab,
        &named(&members[..1]),
        &["another member is dead", &members[2].name],
    )
    .await;

    let both = [members[0].clone(), members[2].clone()];
    let replaced = lab.driver.replace("shop", &named(&both)).await.unwrap();
    assert_eq!(replaced.replaced, [&*members[2].name, &*members[0].name]);
    let after = nodes(&lab, "control-plane").await;
    assert!(
        after.len() == 3 && after.iter().all(|node| node.ready),
        "{after:?}"
    );
    assert_eq!(&uids(&members) & &uids(&after), uids(&members[1..2]));
}

#[tokio::test(start_paused = true)]
async fn two_dead_members_of_five_are_replaced() {
    let lab = start(5, json!({})).await;
    let members = nodes(&lab, "control-plane").await;
    kill(&lab, &members[..2]).await;

    let preview = lab
        .driver
        .preview_replace("shop", &named(&members[..1]))
        .await
        .unwrap();
    assert_contains(preview, &["no new node while another", &members[1].name]);
    lab.driver
        .replace("shop", &named(&members[..2]))
        .await
        .unwrap();
    let after = nodes(&lab, "control-plane").await;
    assert!(
        after.len() == 5 && after.iter().all(|node| node.ready),
        "{after:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn control_plane_without_quorum_or_known_health_is_refused() {
    let lab = start(1, json!({})).await;
    assert_refused(&lab, &whole("control-plane"), &["only member"]).await;

    let lab = start(3, json!({})).await;
    let members = nodes(&lab, "control-plane").await;
    kill(&lab, &members[..2]).await;
    assert_refused(&lab, &named(&members[..1]), &["no quorum"]).await;

    lab.set_rules(json!({"omits_node_health": true}));
    assert_refused(&lab, &named(&members[..1]), &["is unknown"]).await;
}

#[tokio::test(start_paused = true)]
async fn member_that_dies_during_the_run_stops_it() {
    let lab = start(3, json!({})).await;
    let members = nodes(&lab, "control-plane").await;

    let mut operation = lab.driver.replace("shop", &named(&members[..2]));
    pause_at_event(
        &mut operation,
        &format!("{} (control-plane): deleting", members[1].name),
    )
    .await;
    kill(&lab, &members[2..]).await;
    assert_contains(operation.await.unwrap_err(), &["another member is dead"]);
    assert_eq!(count_deletions(&lab), 1);
}

#[tokio::test(start_paused = true)]
async fn machine_in_maintenance_is_not_replaced() {
    let lab = start(1, json!({})).await;
    let workers = nodes(&lab, "workers").await;
    let machine = lifecycle_core::MachineSet::Machine(workers[0].name.clone());
    lab.driver.begin_maintenance(&machine).await.unwrap();
    lab.testbed.history().clear();

    assert_refused(&lab, &whole("workers"), &["maintenance", &workers[0].name]).await;
}

#[tokio::test(start_paused = true)]
async fn kept_out_machine_ends_broken_in_its_own_resource_pool() {
    let lab = start(1, json!({})).await;
    let faulty = &nodes(&lab, "workers").await[..1];

    let options = named(faulty).keep_out("failed DIMM");
    let replaced = lab.driver.replace("shop", &options).await.unwrap();
    assert_eq!(replaced.kept_out, [&*faulty[0].name]);
    let machine = lab.testbed.region().machine_named(&faulty[0].name).unwrap();
    assert_eq!([&*machine.status, &*machine.pool], ["Broken", "default"]);
    assert!(
        write_summaries(&lab.testbed)
            .iter()
            .any(|it| it.starts_with("DELETE") && it.contains("resourcepool"))
    );
    assert!(
        nodes(&lab, "workers")
            .await
            .iter()
            .all(|node| node.ready && node.name != faulty[0].name)
    );
    assert_nothing_is_left(&lab).await;
}

#[tokio::test(start_paused = true)]
async fn keeping_out_is_refused_without_a_spare_or_an_administrator() {
    let mut lab = start(1, json!({})).await;
    let options = named(&nodes(&lab, "workers").await[..1]).keep_out("failed DIMM");
    let region = lab.testbed.region();

    region.set_administrator("admin", false);
    assert_refused(&lab, &options, &["administrator"]).await;
    region.set_administrator("admin", true);

    for machine in region
        .machines()
        .iter()
        .filter(|machine| machine.status == "Ready")
    {
        region.allocate(&machine.system_id, "admin", "").unwrap();
    }
    assert_refused(&lab, &options, &["need 1, found 0"]).await;

    lab.driver = lab.driver.clone().without_maas(true);
    assert_refused(&lab, &options, &["without MAAS"]).await;
}

#[tokio::test(start_paused = true)]
async fn machine_that_cannot_be_released_stays_in_the_temporary_pool() {
    let lab = start(1, json!({})).await;
    let faulty = &nodes(&lab, "workers").await[..1];
    lab.testbed
        .region()
        .lose_power_controller(&faulty[0].name, true);

    let driver = lab.driver.clone().timeout(MINUTE * 120);
    let (result, events) =
        run_with_events(driver.replace("shop", &named(faulty).keep_out("dead BMC"))).await;
    let outcome = result.map_or_else(|error| error.to_string(), |replaced| replaced.to_string());
    assert_contains(&outcome, &["stays in resource pool"]);
    let said = format!("{outcome} {events:?}");
    assert!(
        said.contains("BMC") && !said.contains("PodDisruptionBudget"),
        "{said}"
    );
    let machine = lab.testbed.region().machine_named(&faulty[0].name).unwrap();
    assert!(
        machine.pool.starts_with("palette-maas-replacing_"),
        "{machine:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn deletion_without_effect_fails_and_is_undone() {
    for (rule, text) in [("refuse", "was refused"), ("ignore", "15 minutes")] {
        let mut lab = start(1, json!({"node_deletion": rule})).await;
        let before = nodes(&lab, "workers").await;

        let options = named(&before[..1]).keep_out("failed DIMM");
        let error = lab.driver.replace("shop", &options).await.unwrap_err();
        assert_contains(error, &[text, "kubectl delete machine"]);
        assert_nothing_is_left(&lab).await;

        lab.fields["workers"][0]["size"] = json!(2);
        lab.fields["workers"][0]["remove_first"] = json!([before[0].name]);
        assert_contains(
            lab.apply().await.unwrap_err(),
            &[text, "kubectl delete machine"],
        );
        lab.testbed.clock().advance(MINUTE * 60).await;
        assert_eq!(uids(&nodes(&lab, "workers").await), uids(&before));
    }
}

#[tokio::test(start_paused = true)]
async fn node_that_vanishes_from_a_deployed_machine_is_a_failure() {
    let lab = start(1, json!({"node_deletion": "hide"})).await;
    let error = lab
        .driver
        .replace("shop", &whole("workers"))
        .await
        .unwrap_err();
    assert_contains(error, &["still Deployed"]);
    assert_eq!(count_deletions(&lab), 1);
}

#[tokio::test(start_paused = true)]
async fn other_dead_member_ends_the_wait_with_the_next_step() {
    let lab = start(5, json!({})).await;
    let members = nodes(&lab, "control-plane").await;
    kill(&lab, &members[..2]).await;

    let error = lab
        .driver
        .replace("shop", &named(&members[..1]))
        .await
        .unwrap_err();
    assert_contains(error, &["no new node while", &members[1].name]);
    assert_eq!(count_deletions(&lab), 1);
    lab.driver
        .replace("shop", &named(&members[1..2]))
        .await
        .unwrap();
    assert_eq!(nodes(&lab, "control-plane").await.len(), 5);
}

#[tokio::test(start_paused = true)]
async fn old_record_names_the_skipped_node_and_does_not_cover_keeping_out() {
    let lab = start(1, json!({})).await;
    let faulty = &nodes(&lab, "workers").await[..1];
    let region = lab.testbed.region();
    let spares = Vec::from_iter(
        region
            .machines()
            .into_iter()
            .filter(|it| it.status == "Ready"),
    );
    for spare in &spares {
        region.allocate(&spare.system_id, "admin", "").unwrap();
    }

    // The successor gets the same machine.
    let interrupt = async || {
        let hasty = lab.driver.clone().timeout(MINUTE);
        hasty.replace("shop", &named(faulty)).await.unwrap_err();
        lab.testbed.clock().advance(MINUTE * 600).await;
    };
    interrupt().await;
    let resumed = lab.driver.replace("shop", &named(faulty)).await.unwrap();
    assert_contains(&resumed, &["W_ALREADY_REPLACED", &faulty[0].name]);
    assert_eq!(count_deletions(&lab), 1);

    interrupt().await;
    for spare in &spares {
        region.release(&spare.system_id, false).unwrap();
    }
    lab.testbed.clock().advance(MINUTE * 60).await;
    let replaced = lab
        .driver
        .replace("shop", &named(faulty).keep_out("failed DIMM"))
        .await
        .unwrap();
    assert_eq!(replaced.kept_out, [&*faulty[0].name]);
}
