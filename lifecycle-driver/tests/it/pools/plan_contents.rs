//! A pool's plan says why machines are replaced, and what is at risk.

use lifecycle_core::plan_change;
use maas_client::MachineUpdate;
use serde_json::json;

use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};
use crate::support::profiles_fixture::assert_contains;
use crate::support::region_load::{large_pool, start_with_pool};
use crate::support::simulated_time::run_until;
use crate::support::workers_fixture::WorkersFixture;

#[tokio::test(start_paused = true)]
async fn plan_names_only_the_settings_that_changed() {
    let lab = PoolsFixture::start().await;
    lab.admin
        .apply(&lab_document(1, "jammy", ""))
        .await
        .unwrap();
    let user_data = r##"user_data: "#cloud-config\n{}\n""##;
    for (series, fields, cause) in [
        ("noble", "", "(changed image,"),
        ("jammy", user_data, "(changed user_data,"),
        ("noble", user_data, "(changed image and user_data,"),
    ] {
        assert_contains(
            lab.admin
                .preview(&lab_document(1, series, fields))
                .await
                .unwrap(),
            &[cause],
        );
    }
}

#[tokio::test(start_paused = true)]
async fn unusable_user_data_is_reported_alike_with_and_without_a_server() {
    let lab = PoolsFixture::start().await;
    let before = lab_document(1, "jammy", "");
    lab.admin.apply(&before).await.unwrap();
    for (text, is_usable) in [(r"#cloud-config\na: [\n", false), (r"a: 1\nb: 2\n", true)] {
        let after = lab_document(1, "jammy", &format!("user_data: \"{text}\""));
        let online = lab.admin.preview(&after).await.unwrap();
        let offline = plan_change(&before, &after, None).unwrap();
        assert_eq!([online.feasible, offline.feasible], [is_usable; 2]);
        assert_contains(
            online,
            &[&offline
                .blockers
                .iter()
                .chain(&offline.risks)
                .next()
                .unwrap()
                .message],
        );
    }
}

#[tokio::test(start_paused = true)]
async fn plan_names_the_local_volumes_of_released_machines() {
    let lab = WorkersFixture::start(1, "").await;
    for (name, key, value) in [
        ("ledger", "kubernetes.io/hostname", &*lab.names[0]),
        ("queue", "topology.topolvm.io/node", &lab.names[0]),
        ("zonal", "topology.kubernetes.io/zone", "default"),
        ("elsewhere", "kubernetes.io/hostname", "other"),
    ] {
        let terms =
            json!([{"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]}]);
        let spec = json!({"claimRef": {"namespace": "shop", "name": "data"}, "nodeAffinity": {"required": {"nodeSelectorTerms": terms}}});
        lab.kubernetes
            .state()
            .volumes
            .push(json!({"metadata": {"name": name}, "spec": spec}));
    }
    assert_contains(
        lab.driver().preview(&lab.edited(1, "noble")).await.unwrap(),
        &[
            "2 local PersistentVolumes",
            "ledger (claim shop/data)",
            "queue",
        ],
    );
    assert_eq!(
        lab.driver()
            .preview(&lab.edited(2, "jammy"))
            .await
            .unwrap()
            .warnings,
        []
    );
}

#[tokio::test(start_paused = true)]
async fn plan_names_each_step_that_needs_a_person() {
    let lab = WorkersFixture::start(1, "same_machine: true, rolling_update: contract_first").await;
    let machine = lab.maas.machine(&lab.machine(&lab.names[0]).system_id);
    machine
        .update(&MachineUpdate::new().power_type("manual"))
        .await
        .unwrap();
    assert_contains(
        lab.driver().preview(&lab.edited(1, "noble")).await.unwrap(),
        &["W_MANUAL_POWER", "power it off", "power it on"],
    );
}

#[tokio::test(start_paused = true)]
async fn resumed_plan_counts_the_unfinished_deployment_and_mentions_no_etcd() {
    let lab = PoolsFixture::start().await;
    lab.admin
        .apply(&lab_document(3, "jammy", ""))
        .await
        .unwrap();
    lab.testbed.history().clear();
    let after = lab_document(3, "noble", "");
    run_until(&lab.testbed, &mut lab.admin.apply(&after), HOUR, || {
        lab.count_requests("deploy") == 1
    })
    .await;
    let plan = lab.admin.preview(&after).await.unwrap().to_string();
    assert_contains(&plan, &["0 machines to add, 3 to replace, 0 to remove"]);
    assert!(!plan.contains("etcd"), "{plan}");
}

#[tokio::test]
async fn saved_plan_gets_its_machine_while_that_is_free() {
    for stays_free in [true, false] {
        let (testbed, driver) = start_with_pool(50, 1).await;
        let document = large_pool(2, "jammy");
        let plan = async || {
            let saved = driver.preview(&document).await.unwrap().agreement.unwrap();
            (
                saved.settings.as_ref().unwrap()["preferred_machines/web"].clone(),
                saved,
            )
        };

        // The first choice is busy only while the plan is made.
        let (first_choice, _) = plan().await;
        testbed
            .region()
            .allocate(&first_choice, "admin", "other")
            .unwrap();
        let (planned, saved) = plan().await;
        testbed.region().release(&first_choice, false).unwrap();
        testbed
            .clock()
            .advance(std::time::Duration::from_secs(600))
            .await;
        assert_eq!(plan().await.0, first_choice);
        if !stays_free {
            testbed
                .region()
                .allocate(&planned, "admin", "other")
                .unwrap();
        }

        let applied = driver.plan(&saved).apply(&document).await.unwrap();
        let expected = if stays_free { planned } else { first_choice };
        assert!(applied.look.nodes.iter().any(|it| it.uid == expected));
    }
}
