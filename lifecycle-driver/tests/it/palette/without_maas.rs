//! The Palette back end with only a Palette key.

use std::time::Duration;

use lifecycle_core::{MachineSet, Pct};
use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use lifecycle_driver::{
    APPROVAL_NEEDED, ApplyOptions, CheckName, CheckOutcome, DocumentSet, Driver, EventKind,
    MAAS_NEEDED, MAAS_UNCHECKED, PLAN_CHANGED, SetOptions, TOO_MANY_LOST,
};
use serde_json::json;
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

use crate::support::event_collection::{format_events, pause_at_event, run_with_events};
use crate::support::fault_injection::inject_fault;
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, gateway_with};
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::{testbed_builder, watch_options};
use crate::support::submission::submit;

/// Creates the cluster `shop` and its cloud account. Returns the driver that has MAAS, and gives the fixture one without.
async fn start(without_maas: bool) -> (ProfilesFixture, Driver) {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let alone = Driver::from_palette(lab.palette.clone())
        .watch(watch_options())
        .without_maas(without_maas);
    let full = std::mem::replace(&mut lab.driver, alone);
    lab.testbed.history().clear();
    (lab, full)
}

fn assert_no_maas_request(lab: &ProfilesFixture) {
    let requests = lab.testbed.history().requests();
    assert!(!requests.is_empty());
    let to_maas = requests
        .iter()
        .find(|request| request.path.starts_with("/MAAS"));
    assert!(to_maas.is_none(), "{to_maas:?}");
}

fn parse(fields: &serde_json::Value) -> AnyDocument {
    AnyDocument::parse(&fields.to_string(), "document.yaml").unwrap()
}

#[tokio::test]
async fn main_job_sends_maas_no_request() {
    let (mut lab, _) = start(true).await;
    let driver = lab.driver.clone();
    let options = ApplyOptions::new().approve_repave(true);
    let profile = json!({"name": "web", "version": "1.0.0", "type": "add-on", "packs": [{"name": "nginx", "version": "1.12.3"}]});
    driver
        .apply_profile(&parse(&profile).profile().unwrap())
        .await
        .unwrap();

    lab.fields["name"] = json!("edge");
    lab.fields["addon_profiles"] = json!([{"name": "web", "version": "1.0.0"}]);
    submit(&driver, &lab.document()).await;
    assert_eq!(
        driver.delete("edge").await.unwrap_err().code(),
        "E_DELETE_NOT_PROVISIONED"
    );
    driver.abort("edge").await.unwrap();

    driver.apply(&lab.document(), &options).await.unwrap();
    assert_eq!(
        driver
            .scale("edge", None, 2)
            .await
            .unwrap()
            .look
            .nodes
            .len(),
        3
    );
    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    let upgraded = driver.apply(&lab.document(), &options).await.unwrap().look;
    assert_eq!(upgraded.kubernetes_version.as_deref(), Some("1.33.4"));

    let (deleted, events) = run_with_events(driver.delete("edge")).await;
    assert_eq!(deleted.unwrap().leftovers, []);
    assert!(
        events.contains(&EventKind::Progress {
            percent: 100,
            done: 2,
            total: 2
        }),
        "{events:?}"
    );

    let stuck = FaultKind::Trouble {
        trouble: Trouble::StuckDeletion,
        seconds: None,
    };
    let _fault = inject_fault(
        &lab.testbed,
        Fault::new("DELETE", "/v1/spectroclusters/*", stuck),
    );
    pause_at_event(&mut driver.delete("shop"), "Deleting").await;
    assert_eq!(
        driver
            .force_delete("shop", "stuck")
            .await
            .unwrap_err()
            .code(),
        "E_FORCE_TOO_EARLY"
    );
    lab.testbed
        .clock()
        .advance(Duration::from_secs(16 * 60))
        .await;
    assert_eq!(
        driver
            .force_delete("shop", "stuck")
            .await
            .unwrap()
            .leftovers
            .len(),
        2
    );
    assert_no_maas_request(&lab);
}

#[tokio::test]
async fn plan_equals_that_with_maas_and_only_a_change_of_nodes_needs_the_choice() {
    let (mut lab, full) = start(false).await;
    let original = lab.fields.clone();
    for (pointer, value) in [
        ("/name", json!("edge")),
        ("/workers/0/size", json!(2)),
        ("/workers/0/name", json!("batch")),
        ("/workers/0/machines/min_cpu", json!(4)),
        ("/control_plane/size", json!(3)),
        ("/cluster_profile/version", json!("1.1.0")),
    ] {
        lab.fields = original.clone();
        *lab.fields.pointer_mut(pointer).unwrap() = value;
        let document = lab.document();
        let expected = full.preview(&document).await.unwrap();
        let preview = lab.driver.preview(&document).await.unwrap();
        assert!(preview.feasible, "{preview}");
        assert_eq!(
            (
                &preview.changes,
                &preview.replaces,
                &preview.plan.peak_machines
            ),
            (
                &expected.changes,
                &expected.replaces,
                &expected.plan.peak_machines
            )
        );
        assert_eq!(
            preview.to_string().matches(MAAS_UNCHECKED).count(),
            1,
            "{preview}"
        );

        let everything = ApplyOptions::new()
            .approve_repave(true)
            .ignore_blockers(true);
        let planned = lab.driver.clone().plan(&expected.agreement.unwrap());
        let error = planned.apply(&document, &everything).await.unwrap_err();
        assert_eq!(error.code(), MAAS_NEEDED, "{pointer}: {error}");
        assert_contains(error, &["`without_maas`"]);
    }
    for error in [
        lab.driver
            .apply(&lab.document(), &ApplyOptions::default())
            .await
            .err(),
        lab.driver.scale("shop", None, 2).await.err(),
        lab.driver.delete("shop").await.err(),
    ] {
        assert_eq!(error.unwrap().code(), MAAS_NEEDED);
    }
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);

    lab.fields = original;
    lab.fields["description"] = json!("edited");
    lab.fields["workers"][0]["labels"] = json!({"team": "shop"});
    let applied = lab.apply().await.unwrap();
    assert_eq!(applied.changes.len(), 2);
    assert_contains(applied, &[MAAS_UNCHECKED]);
}

#[tokio::test]
async fn check_does_not_pass_what_needs_maas() {
    use CheckName::{Domain, Image, MaasKey, Machines, Network, Placement};
    let (mut lab, _) = start(true).await;
    lab.fields["name"] = json!("edge");
    lab.fields["network"] = json!({"machine_subnet": "172.30.0.0/24"});
    let checked = lab.driver.check(&lab.document()).await;
    assert!(checked.ok, "{checked}");
    for name in [MaasKey, Domain, Image, Machines, Network] {
        assert_eq!(
            checked.check(name).unwrap().outcome,
            CheckOutcome::Skipped,
            "{checked}"
        );
    }
    let through_account = checked.check(Placement).unwrap();
    assert_eq!(through_account.outcome, CheckOutcome::Passed, "{checked}");
    assert_eq!(checked.to_string().matches(MAAS_UNCHECKED).count(), 1);
}

#[tokio::test]
async fn approval_limit_and_saved_plan_still_apply() {
    let (mut lab, full) = start(true).await;
    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    assert_eq!(lab.apply().await.unwrap_err().code(), APPROVAL_NEEDED);
    let outdated = lab
        .driver
        .preview(&lab.document())
        .await
        .unwrap()
        .agreement
        .unwrap();

    lab.driver.scale("shop", None, 3).await.unwrap();
    let limited = lab.driver.clone().max_lost(Pct::Percent(25));
    assert_eq!(
        limited.scale("shop", None, 1).await.unwrap_err().code(),
        TOO_MANY_LOST
    );
    limited.scale("shop", None, 2).await.unwrap();

    let refused = lab
        .driver
        .clone()
        .plan(&outdated)
        .apply(&lab.document(), &ApplyOptions::new())
        .await;
    assert_eq!(refused.unwrap_err().code(), PLAN_CHANGED);
    let deletion = lab.driver.preview_delete("shop").await.unwrap();
    assert_contains(&deletion, &[MAAS_UNCHECKED]);
    full.plan(&deletion.agreement.unwrap())
        .delete("shop")
        .await
        .unwrap();
}

#[tokio::test]
async fn calls_that_need_maas_are_refused_with_a_reason() {
    let (mut lab, _) = start(true).await;
    lab.fields["name"] = json!("edge");
    let pools =
        json!({"name": "db", "pools": [{"name": "db", "size": 1, "image": "ubuntu/jammy"}]});
    let set = DocumentSet::new([parse(&lab.fields), parse(&pools)]).unwrap();
    lab.fields["cloud_account"]["name"] = json!("new");
    let driver = &lab.driver;

    for error in [
        driver.service("shop", &ServiceOptions::new()).await.err(),
        driver
            .preview_service("shop", &ServiceOptions::new())
            .await
            .err(),
        driver.repair("shop", &RepairOptions::new()).await.err(),
        driver
            .preview_repair("shop", &RepairOptions::new())
            .await
            .err(),
        driver
            .begin_maintenance(&MachineSet::Machine("node01".to_owned()))
            .await
            .err(),
        driver.machine_holders().await.err(),
        driver.observe(&lab.document()).await.err(),
        driver.describe_for_cluster_api("shop").await.err(),
        driver.gateway_question(&Default::default()).await.err(),
        driver
            .apply(&lab.document(), &ApplyOptions::new())
            .await
            .err(),
        driver
            .apply(&gateway_with(json!({})), &ApplyOptions::new())
            .await
            .err(),
        driver.apply_set(&set, &SetOptions::new()).await.err(),
    ] {
        let error = error.unwrap();
        assert_eq!(error.code(), MAAS_NEEDED, "{error}");
        assert_contains(error.report(), &["reason: "]);
    }
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test]
async fn concurrent_set_skips_a_configured_maas() {
    let (mut lab, full) = start(false).await;
    let documents = ["east", "west"].map(|name| {
        lab.fields["name"] = json!(name);
        parse(&lab.fields)
    });
    let set = DocumentSet::new(documents).unwrap();
    let options = SetOptions::new().concurrency(2);
    assert_eq!(
        lab.driver
            .apply_set(&set, &options)
            .await
            .unwrap_err()
            .code(),
        MAAS_NEEDED
    );

    let skipping = full.without_maas(true);
    assert_eq!(
        skipping
            .apply_set(&set, &options)
            .await
            .unwrap()
            .documents
            .len(),
        2
    );
    assert_eq!(
        lab.driver
            .delete_set(&set, &options)
            .await
            .unwrap_err()
            .code(),
        MAAS_NEEDED
    );
    skipping.delete_set(&set, &options).await.unwrap();
    assert_no_maas_request(&lab);
}

#[tokio::test]
async fn timeout_repeats_palettes_cause_and_no_hint_needs_maas() {
    let (mut lab, _) = start(true).await;
    lab.fields["name"] = json!("edge");
    lab.fields["control_plane"]["machines"]["min_cpu"] = json!(4000);
    let driver = lab.driver.clone().timeout(Duration::from_secs(3600));

    let (result, events) =
        run_with_events(driver.apply(&lab.document(), &ApplyOptions::new())).await;
    let error = result.unwrap_err();
    assert_contains(error.report(), &["matching machine"]);
    let hints = events.iter().filter_map(|event| match event {
        EventKind::Warning { problem } => Some(format!("{:?}", problem.hint)),
        _ => None,
    });
    for hint in hints.chain([format!("{:?}", error.hint())]) {
        assert!(!hint.contains("maas."), "{hint}");
        assert!(!hint.contains("palette-maas maas"), "{hint}");
    }
}

#[tokio::test]
async fn deployment_of_the_usual_length_is_no_stall() {
    let builder = testbed_builder().timings(testbed::Timings::default());
    let mut lab = ProfilesFixture::start_with(builder).await;
    lab.apply().await.unwrap();
    let driver = Driver::from_palette(lab.palette.clone()).without_maas(true);
    let region = lab.testbed.region();
    for machine in region.machines() {
        region.slow_deploy(&machine.hostname, Duration::from_secs(20 * 60));
    }

    lab.fields["name"] = json!("edge");
    let driver = driver.watch(watch_options());
    let (result, events) =
        run_with_events(driver.apply(&lab.document(), &ApplyOptions::new())).await;
    result.unwrap();
    let log = format_events(&events);
    assert!(!log.contains("no progress"), "{log}");
}

#[tokio::test]
async fn outage_of_maas_does_not_make_a_clusters_own_name_taken() {
    let (lab, full) = start(false).await;
    let outage = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: None,
    };
    let _fault = inject_fault(&lab.testbed, Fault::new("*", "/MAAS/*", outage));
    let checked = full.check(&lab.document()).await;
    assert!(!checked.ok, "{checked}");
    assert!(!checked.to_string().contains("E_NAME_TAKEN"), "{checked}");
}
