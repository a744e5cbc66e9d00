//! An unfinished replacement as other commands and a repeated command see it.

use lifecycle_driver::WorkKind;

use super::*;

/// Stops a run shortly after its first deletion.
async fn interrupt(lab: &ProfilesFixture, options: &ReplaceOptions) {
    let hasty = lab.driver.clone().timeout(MINUTE);
    let error = hasty.replace("shop", options).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
}

async fn remaining(lab: &ProfilesFixture) -> Vec<(WorkKind, String)> {
    let status = lab.driver.status("shop").await.unwrap();
    Vec::from_iter(status.remaining.into_iter().map(|it| (it.kind, it.name)))
}

fn place_of(lab: &ProfilesFixture, node: &ObservedNode) -> [String; 2] {
    let machine = lab.testbed.region().machine_named(&node.name).unwrap();
    [machine.status, machine.pool]
}

#[tokio::test(start_paused = true)]
async fn other_commands_name_the_rest_and_leave_it_alone() {
    for annotations in ["replace", "merge", "drop"] {
        let lab = start(1, json!({"annotations": annotations})).await;
        let workers = nodes(&lab, "workers").await;
        let [first, second] = [0, 1].map(|index| workers[index].name.clone());
        interrupt(&lab, &named(&workers[..2]).keep_out("failed DIMM")).await;
        assert!(
            remaining(&lab)
                .await
                .contains(&(WorkKind::AddSuccessor, first.clone()))
        );

        lab.testbed.clock().advance(MINUTE * 600).await;
        assert_eq!(
            remaining(&lab).await,
            [
                (WorkKind::DeleteNode, second.clone()),
                (WorkKind::KeepMachineOut, first.clone()),
                (WorkKind::KeepMachineOut, second.clone()),
            ]
        );

        let options = named(&workers[..2]).keep_out("failed DIMM");
        let resumed = lab.driver.preview_replace("shop", &options).await.unwrap();
        assert_contains(resumed, &[&format!("Still to be marked Broken: {first}.")]);

        let command = format!("replace shop {first} {second} --keep-out 'failed DIMM'");
        let said = [&*command, &place_of(&lab, &workers[0])[1]];
        let preview = lab.driver.preview(&lab.document()).await.unwrap();
        assert!(!preview.has_changes(), "{preview}");
        assert_contains(preview, &said);
        assert_contains(lab.apply().await.unwrap(), &said);
        assert_eq!((count_deletions(&lab), remaining(&lab).await.len()), (0, 3));
    }
}

#[tokio::test(start_paused = true)]
async fn apply_removes_a_finished_record() {
    for annotations in ["replace", "merge", "drop"] {
        let lab = start(1, json!({"annotations": annotations})).await;
        interrupt(&lab, &named(&nodes(&lab, "workers").await[..1])).await;
        let warnings = lab
            .driver
            .status("shop")
            .await
            .unwrap()
            .replacement_warnings();
        assert_contains(&warnings[0], &["without a successor", "replace shop"]);
        assert_eq!(lab.apply().await.unwrap().warnings, []);
        assert_nothing_is_left(&lab).await;
    }
}

#[tokio::test(start_paused = true)]
async fn cancellation_keeps_the_other_nodes_and_returns_the_machine() {
    let lab = start(1, json!({})).await;
    let workers = nodes(&lab, "workers").await;
    interrupt(&lab, &whole("workers").keep_out("old fans")).await;

    let cancel = ReplaceOptions::new().cancel(true);
    let error = lab.driver.replace("shop", &cancel.clone().pool("workers"));
    assert_eq!(error.await.unwrap_err().kind(), ErrorKind::InvalidInput);
    let result = lab.driver.replace("shop", &cancel).await.unwrap();
    assert_contains(&result, &["W_NOT_KEPT_OUT", &workers[0].name]);
    assert_eq!(
        result.canceled.unwrap(),
        [&*workers[1].name, &*workers[2].name]
    );
    assert_nothing_is_left(&lab).await;
    assert_eq!(count_deletions(&lab), 1);
}

#[tokio::test(start_paused = true)]
async fn cancellation_stops_a_run_in_another_process() {
    for event in [
        "waiting for its drain and release",
        "waiting for a successor",
    ] {
        for options in [whole("workers"), whole("workers").keep_out("old fans")] {
            let lab = start(1, json!({})).await;
            let mut operation = lab.driver.replace("shop", &options);
            pause_at_event(&mut operation, event).await;
            let cancel = ReplaceOptions::new().cancel(true);
            lab.driver.replace("shop", &cancel).await.unwrap();

            assert_contains(operation.await.unwrap_err(), &["has canceled"]);
            assert_eq!(count_deletions(&lab), 1, "{event}");
            assert_nothing_is_left(&lab).await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn deletion_of_the_cluster_finishes_keeping_machines_out() {
    let lab = start(1, json!({})).await;
    let workers = nodes(&lab, "workers").await;
    interrupt(&lab, &named(&workers[..2]).keep_out("failed DIMM")).await;

    lab.driver.delete("shop").await.unwrap();
    let places = Vec::from_iter(workers.iter().map(|node| place_of(&lab, node)));
    let [broken, free] = [["Broken", "default"], ["Ready", "default"]];
    assert_eq!(places, [broken, broken, free]);
}

#[tokio::test(start_paused = true)]
async fn request_without_keep_out_takes_a_parked_machine_over() {
    let lab = start(3, json!({})).await;
    let workers = nodes(&lab, "workers").await;
    lab.testbed.region().shut_down(&workers[0].name).unwrap();
    lab.testbed.region().shut_down(&workers[1].name).unwrap();
    lab.testbed.clock().advance(MINUTE * 2).await;
    interrupt(&lab, &named(&workers[..2]).keep_out("failed DIMM")).await;
    assert_ne!(place_of(&lab, &workers[1])[1], "default");

    let result = lab.driver.replace("shop", &named(&workers[1..2])).await;
    assert_contains(result.unwrap(), &["W_NOT_KEPT_OUT", &workers[1].name]);
    assert_eq!(place_of(&lab, &workers[1])[1], "default");
    let first = workers[0].name.clone();
    assert_eq!(remaining(&lab).await, [(WorkKind::KeepMachineOut, first)]);
}

#[tokio::test(start_paused = true)]
async fn machine_is_kept_out_if_the_health_check_takes_its_node_first() {
    let lab = start(1, json!({})).await;
    let faulty = &nodes(&lab, "workers").await[..2];
    for node in faulty {
        lab.testbed.region().shut_down(&node.name).unwrap();
    }
    lab.testbed.clock().advance(MINUTE * 2).await;

    let options = named(faulty).keep_out("failed power supply");
    let result = lab.driver.replace("shop", &options).await.unwrap();
    assert_eq!(count_deletions(&lab), 1);
    assert_eq!(result.kept_out, [&*faulty[0].name, &*faulty[1].name]);
    let after = nodes(&lab, "workers").await;
    assert!(after.len() == 3 && after.iter().all(|node| node.ready));
    assert_nothing_is_left(&lab).await;
}

#[tokio::test(start_paused = true)]
async fn dead_successor_is_replaced_with_a_new_approval() {
    let lab = start(3, json!({})).await;
    let before = nodes(&lab, "control-plane").await;
    let options = named(&before[..1]);
    interrupt(&lab, &options).await;
    lab.testbed.clock().advance(MINUTE * 600).await;
    let mut successor = nodes(&lab, "control-plane").await;
    successor.retain(|node| !uids(&before).contains(&node.uid));
    kill(&lab, &successor).await;

    let unapproved = options.clone().approve_repave(false);
    let error = lab.driver.replace("shop", &unapproved).await.unwrap_err();
    assert_eq!(error.code(), APPROVAL_NEEDED);
    let result = lab.driver.replace("shop", &options).await.unwrap();
    assert_eq!(result.replaced, [&*successor[0].name]);
    let after = nodes(&lab, "control-plane").await;
    assert!(after.len() == 3 && after.iter().all(|node| node.ready));
}

#[tokio::test(start_paused = true)]
async fn no_successor_is_awaited_in_a_pool_that_has_shrunk() {
    let lab = start(1, json!({})).await;
    let options = named(&nodes(&lab, "workers").await[..1]);
    interrupt(&lab, &options).await;
    lab.driver.scale("shop", Some("workers"), 2).await.unwrap();

    let hasty = lab.driver.clone().timeout(MINUTE);
    hasty.replace("shop", &options).await.unwrap();
    assert_eq!(nodes(&lab, "workers").await.len(), 2);
    assert_nothing_is_left(&lab).await;
}

#[tokio::test(start_paused = true)]
async fn extended_request_may_name_a_node_that_has_gone() {
    let lab = start(5, json!({})).await;
    let dead = &nodes(&lab, "control-plane").await[..2];
    kill(&lab, dead).await;
    lab.driver
        .replace("shop", &named(&dead[..1]))
        .await
        .unwrap_err();

    let result = lab.driver.replace("shop", &named(dead)).await.unwrap();
    assert_eq!(result.replaced, [&*dead[1].name]);
    assert_eq!(remaining(&lab).await, []);
}
