//! An update that loses data needs consent, and no other change does.

use lifecycle_driver::{DATA_LOSS, Risk};
use serde_json::json;

use super::fixture::{DataPool, KEEP, document};
use crate::support::event_collection::pause_at_event;
use crate::support::pools_fixture::HOUR;
use crate::support::request_history::write_summaries;
use crate::support::workers_fixture::WorkersFixture;

const IN_PLACE: &str = "rolling_update: contract_first, same_machine: true";

/// MAAS lists the kept disk until the next release, so that only the pool's setting protects it.
async fn start_with_kept_disk() -> DataPool {
    let pool = DataPool::start(1, "").await;
    pool.admin.apply(&document(1, "jammy", KEEP)).await.unwrap();
    pool
}

#[tokio::test]
async fn edit_that_stops_keeping_a_disk_wipes_it_only_with_consent() {
    let pool = start_with_kept_disk().await;
    let update = document(1, "noble", IN_PLACE);
    pool.testbed.history().clear();
    let other_risks = pool.new_driver().allow([Risk::NoDrain, Risk::Replacement]);
    for driver in [pool.new_driver(), other_risks] {
        assert!(!driver.preview(&update).await.unwrap().feasible);
        let error = driver.apply(&update).await.unwrap_err();
        assert_eq!(error.code(), DATA_LOSS, "{error}");
    }
    assert_eq!(write_summaries(&pool.testbed), [""; 0]);

    let allowed = pool.new_driver().allow([Risk::DataLoss]);
    let mut plan = allowed.preview(&update).await.unwrap().agreement.unwrap();
    let consent = std::mem::take(&mut plan.allow);
    let error = pool.new_driver().plan(&plan).apply(&update).await;
    assert_eq!(error.unwrap_err().code(), DATA_LOSS);

    plan.allow = consent;
    pool.new_driver().plan(&plan).apply(&update).await.unwrap();
    assert!(!pool.has_data(&pool.hosts[0]));
}

#[tokio::test]
async fn watch_holds_the_update_and_keeps_the_disk_protected() {
    let pool = start_with_kept_disk().await;
    let mut watch = pool.new_driver().reconcile(document(1, "noble", IN_PLACE));
    let events = pool.run_for(&mut watch, 3 * HOUR).await;
    assert_eq!(events.matches("has kept until now").count(), 1, "{events}");
    assert_eq!(pool.machine(&pool.hosts[0]).await.distro_series, "jammy");
    drop(watch);

    pool.new_driver().delete("lab").await.unwrap();
    pool.assert_data_survives_next_deployment(&pool.hosts[0])
        .await;
}

#[tokio::test]
async fn deletion_erases_kept_disks_only_after_their_protection_is_removed() {
    let pool = DataPool::start(1, KEEP).await;
    let erasing = document(1, "jammy", "erase: secure");
    let error = pool.admin.destroy(&erasing).await.unwrap_err();
    assert!(
        error.to_string().contains("apply this document first"),
        "{error}"
    );

    pool.admin.apply(&erasing).await.unwrap();
    pool.admin.destroy(&erasing).await.unwrap();
    assert!(!pool.has_data(&pool.hosts[0]));
}

async fn start_with_volume(fields: &str, phase: &str) -> WorkersFixture {
    let lab = WorkersFixture::start(1, fields).await;
    add_volume(&lab, phase);
    lab
}

/// Adds a volume that is tied to the first workers.
fn add_volume(lab: &WorkersFixture, phase: &str) {
    let node = json!({"key": "kubernetes.io/hostname", "operator": "In", "values": lab.names});
    lab.kubernetes.state().volumes.push(json!({
        "metadata": {"name": "ledger"},
        "spec": {
            "claimRef": {"namespace": "shop", "name": "data"},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [node]}]}},
        },
        "status": {"phase": phase},
    }));
}

#[tokio::test(start_paused = true)]
async fn volume_that_is_claimed_just_before_the_drain_stops_the_update() {
    let lab = WorkersFixture::start(1, "").await;
    let mut update = lab.driver().apply(&lab.edited(1, "noble"));
    pause_at_event(&mut update, "Deploying → Deployed").await;
    add_volume(&lab, "Bound");

    assert_eq!(update.await.unwrap_err().code(), DATA_LOSS);
    assert_eq!(lab.machine(&lab.names[0]).status, "Deployed");
}

#[tokio::test(start_paused = true)]
async fn refused_scale_down_suggests_another_machine() {
    let lab = WorkersFixture::start(2, "").await;
    add_volume(&lab, "Bound");
    let error = lab
        .driver()
        .apply(&lab.edited(1, "jammy"))
        .await
        .unwrap_err();
    assert!(
        error.to_string().contains("choose another machine"),
        "{error}"
    );
}

#[tokio::test(start_paused = true)]
async fn only_a_bound_volume_of_a_pool_without_kept_disks_needs_consent() {
    for (fields, phase, is_refused) in [
        ("", "Bound", true),
        ("", "Released", false),
        (KEEP, "Bound", false),
    ] {
        let lab = start_with_volume(fields, phase).await;
        let preview = lab.driver().preview(&lab.edited(1, "noble")).await.unwrap();
        let text = preview.to_string();
        assert!(text.contains("ledger"), "{text}");
        assert_eq!(
            (text.contains(DATA_LOSS), preview.feasible),
            (is_refused, !is_refused),
            "{text}"
        );

        lab.driver().destroy(&lab.file).await.unwrap();
    }
}

#[tokio::test(start_paused = true)]
async fn watch_repairs_a_worker_while_it_holds_the_update() {
    let lab = start_with_volume("repair: {restart_after_s: 60}", "Bound").await;
    let before = lab.boots();
    let mut watch = lab.driver().reconcile(lab.edited(1, "noble"));
    let mut events = lab.run_for(&mut watch, HOUR).await;
    assert_eq!(lab.boots(), before, "{events}");

    lab.hang(&lab.names[0]);
    events += &lab.run_for(&mut watch, 2 * HOUR).await;
    assert_eq!(lab.boots(), [before[0] + 1], "{events}");
    let machine = lab.maas.machine(&lab.names[0]).get().await.unwrap();
    assert_eq!(
        (&*machine.status_name, &*machine.distro_series),
        ("Deployed", "jammy"),
        "{events}"
    );
}
