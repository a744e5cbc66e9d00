//! What a replacement checks before a working node goes, and what an edit does beside a dead node.

use maas_client::MachineUpdate;
use testbed::{Fault, FaultKind};

use super::*;
use crate::support::simulated_time::maas_client;

#[tokio::test(start_paused = true)]
async fn working_node_stays_if_it_can_get_no_successor() {
    let lab = start(1, json!({})).await;
    let workers = nodes(&lab, "workers").await;
    let (maas, region) = (maas_client(&lab.testbed), lab.testbed.region());
    for machine in region.machines().iter().filter(|it| it.status == "Ready") {
        region.allocate(&machine.system_id, "admin", "").unwrap();
    }
    let elsewhere = MachineUpdate::new().pool("pool-a");
    maas.machine(&workers[0].name)
        .update(&elsewhere)
        .await
        .unwrap();
    lab.testbed.history().clear();

    let parts = ["would shrink pool", &workers[0].name];
    assert_refused(&lab, &named(&workers[..1]), &parts).await;
    lab.driver
        .replace("shop", &named(&workers[1..2]))
        .await
        .unwrap();
}

#[tokio::test(start_paused = true)]
async fn repave_interval_passes_only_between_working_nodes() {
    let mut lab = start(1, json!({})).await;
    lab.fields["workers"][0]["node_repave_interval_s"] = json!(2 * 3600);
    lab.apply().await.unwrap();
    let workers = nodes(&lab, "workers").await;
    lab.testbed.region().shut_down(&workers[2].name).unwrap();
    lab.testbed.clock().advance(MINUTE * 2).await;

    let options = whole("workers");
    let preview = lab.driver.preview_replace("shop", &options).await.unwrap();
    let result = lab.driver.replace("shop", &options).await.unwrap();
    assert_eq!(result.replaced[0], workers[2].name);
    for duration_s in [preview.plan.duration_p50_s, result.duration_s] {
        assert!((2 * 3600..4 * 3600).contains(&duration_s), "{duration_s}");
    }
}

#[tokio::test(start_paused = true)]
async fn plan_warns_only_of_the_last_working_node() {
    let lab = start(1, json!({})).await;
    for size in [2, 1] {
        lab.driver
            .scale("shop", Some("workers"), size)
            .await
            .unwrap();
        let options = whole("workers");
        let preview = lab.driver.preview_replace("shop", &options).await.unwrap();
        let is_warned = preview
            .warnings
            .iter()
            .any(|it| it.code == "W_LAST_WORKING_NODE");
        assert_eq!(is_warned, size == 1, "{preview}");
    }
}

#[tokio::test(start_paused = true)]
async fn edit_that_touches_no_node_succeeds_beside_a_dead_one() {
    let mut lab = start(3, json!({})).await;
    let dead = &nodes(&lab, "control-plane").await[..1];
    lab.testbed.clock().advance(MINUTE * 120).await;
    kill(&lab, dead).await;
    lab.driver = lab.driver.clone().timeout(MINUTE * 60);

    lab.fields["tags"] = json!(["team:shop"]);
    let said = ["W_NODE_NOT_READY", &dead[0].name, "replace"];
    assert_contains(lab.plan().await, &said[1..]);
    assert_contains(lab.apply().await.unwrap(), &said);

    assert_contains(lab.apply().await.unwrap(), &said);
    lab.fields["workers"][0]["size"] = json!(4);
    assert_contains(lab.apply().await.unwrap(), &said);

    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    assert_contains(
        lab.plan().await,
        &["is blocked", &dead[0].name, "W_NODE_NOT_READY"],
    );
    let approved = lifecycle_driver::ApplyOptions::new().approve_repave(true);
    assert_contains(lab.apply_with(approved).await.unwrap_err(), &["is blocked"]);
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn unchanged_document_waits_for_a_control_plane_without_quorum() {
    let mut lab = start(3, json!({})).await;
    lab.testbed.clock().advance(MINUTE * 120).await;
    kill(&lab, &nodes(&lab, "control-plane").await[..2]).await;
    lab.driver = lab.driver.clone().timeout(MINUTE * 30);
    assert_eq!(lab.apply().await.unwrap_err().kind(), ErrorKind::Timeout);
}

#[tokio::test(start_paused = true)]
async fn etcd_is_judged_by_its_pods_if_they_can_be_read() {
    let lab = start(3, json!({})).await;
    let members = nodes(&lab, "control-plane").await;
    let options = named(&members[..1]);
    let preview = async || lab.driver.preview_replace("shop", &options).await.unwrap();
    let answer = |status, body: Value| {
        let (retry_after, body) = (None, Some(body.to_string()));
        let kind = FaultKind::Status {
            status,
            retry_after,
            body,
        };
        lab.testbed.faults().clear();
        lab.testbed
            .faults()
            .inject(Fault::new("GET", "*/kube-system/pods", kind));
    };
    assert_eq!(preview().await.warnings, []);

    let pods = members.iter().zip(["True", "True", "False"]).map(|(node, ready)| {
        json!({
            "metadata": {"name": format!("etcd-{}", node.name), "ownerReferences": [{"kind": "Node"}]},
            "status": {"conditions": [{"type": "Ready", "status": ready}]},
        })
    });
    answer(200, json!({"items": Vec::from_iter(pods)}));
    assert_refused(
        &lab,
        &options,
        &["another member is dead", &members[2].name],
    )
    .await;

    answer(403, json!({}));
    let preview = preview().await;
    assert!(preview.feasible, "{preview}");
    assert_contains(preview, &["etcd was not verified"]);
}

#[tokio::test(start_paused = true)]
async fn plans_name_a_dead_worker_that_they_leave_alone() {
    let lab = start(1, json!({})).await;
    let workers = nodes(&lab, "workers").await;
    lab.testbed.region().shut_down(&workers[0].name).unwrap();
    lab.testbed.clock().advance(MINUTE * 2).await;

    let said = format!("node {} of pool \"workers\" is not ready", workers[0].name);
    let options = named(&workers[1..2]);
    assert_contains(
        lab.driver.preview_replace("shop", &options).await.unwrap(),
        &[&said],
    );
    assert_contains(
        lab.driver.preview_scale("shop", None, 4).await.unwrap(),
        &[&said],
    );
}

#[tokio::test(start_paused = true)]
async fn timeout_beside_a_dead_worker_leads_to_replace() {
    let mut lab = start(1, json!({})).await;
    let dead = &nodes(&lab, "workers").await[..1];
    lab.testbed.clock().advance(MINUTE * 120).await;
    lab.testbed.region().shut_down(&dead[0].name).unwrap();
    lab.testbed.clock().advance(MINUTE * 2).await;
    lab.driver = lab.driver.clone().timeout(MINUTE * 2);

    let error = lab.apply().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout);
    assert_contains(error.hint().unwrap(), &["replace"]);
    assert_contains(error, &[&dead[0].name]);

    lab.fields["tags"] = json!(["team:shop"]);
    let plan = lab.driver.preview(&lab.document()).await.unwrap().plan;
    assert!(plan.duration_p90_s < 600, "{plan}");
    let mut edit = lab
        .driver
        .apply(&lab.document(), &lifecycle_driver::ApplyOptions::new());
    while let Some(event) = edit.next().await {
        assert!(!event.to_string().contains("available nodes"), "{event}");
    }
    edit.finish().await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn document_limits_a_replacement_in_the_bindings() {
    let mut lab = start(1, json!({})).await;
    lab.fields["max_lost"] = json!(1);
    let driver = lifecycle_driver::any::AnyDriver::from(lab.driver.clone());
    let mut call = json!({"target": {"fields": lab.fields}, "arguments": {"pool": "workers", "approve_repave": true}});
    let refusal = driver.start("replace", &call).unwrap().finish().await;
    assert_eq!(refusal.unwrap_err().code(), "TOO_MANY_LOST");
    call["arguments"]["max_lost"] = json!("100%");
    driver
        .start("replace", &call)
        .unwrap()
        .finish()
        .await
        .unwrap();
}

#[tokio::test(start_paused = true)]
async fn resumed_replacement_warns_of_the_last_working_node() {
    let mut lab = start(1, json!({})).await;
    lab.fields["workers"][0]["size"] = json!(1);
    lab.apply().await.unwrap();
    let options = named(&nodes(&lab, "workers").await);
    lab.testbed.history().clear();
    let mut run = lab.driver.replace("shop", &options);
    while write_summaries(&lab.testbed).is_empty() {
        run.next().await.unwrap();
    }
    drop(run);
    let preview = lab.driver.preview_replace("shop", &options).await.unwrap();
    assert_contains(preview, &["This resumes", "W_LAST_WORKING_NODE"]);
}
