//! Creation, update and deletion of Palette clusters, with injected faults.

use std::time::Duration;

use lifecycle_core::Planner;
use lifecycle_driver::{ApplyOptions, Created, EventKind, Figure, ObservedNode, ResourceKind};
use maas_client::{CreateTag, UpdateTagNodes};
use palette_client::RoleOptions;
use sdk_transport::ErrorKind;
use testbed::palette::GatewayState;
use testbed::{Fault, FaultKind};

use crate::support::event_collection::differences_from_plan;
use crate::support::event_collection::read_events_until;
use crate::support::event_collection::run_with_events;
use crate::support::fault_injection::inject_fault;
use crate::support::palette_fixture::{
    PaletteFixture, driver_with_keys, start_palette, start_palette_with,
};
use crate::support::request_history::write_summaries;
use crate::support::running_clock::maas_client;
use crate::support::sample_documents::example_cluster;
use crate::support::submission::submit;
use crate::support::virtual_network::palette_builder;

const CLUSTERS: &str = "/v1/spectroclusters/maas";
const ACCOUNTS: &str = "/v1/cloudaccounts/maas";

fn lost_response_fault(path: &str) -> Fault {
    let kind = FaultKind::Status {
        status: 504,
        retry_after: None,
        body: None,
    };
    Fault::new("POST", path, kind).deed_done().times(1)
}

async fn create_example_cluster(fixture: &PaletteFixture) {
    crate::support::palette_fixture::create_cluster(fixture, &example_cluster().0).await;
}

/// Creates, previews, upgrades, force-deletes too early and deletes. Every write must be a Palette API call.
#[tokio::test(start_paused = true)]
async fn create_upgrade_and_delete_leave_no_resources() {
    let builder = testbed::Testbed::builder().healthy(true);
    let fixture = start_palette_with(builder).await;
    let (document, _) = example_cluster();
    let creation = fixture.driver.apply(&document, &ApplyOptions::new());
    let remainder = creation.remainder_handle();
    let (cluster, events) = run_with_events(creation).await;
    let cluster = cluster.unwrap();
    assert!(cluster.look.is_running_and_healthy());
    assert_eq!(
        cluster.look.nodes.iter().filter(|node| node.ready).count(),
        5
    );
    let kinds: Vec<ResourceKind> = remainder()
        .created
        .resources()
        .iter()
        .map(|resource| resource.kind)
        .collect();
    assert_eq!(
        kinds
            .iter()
            .filter(|kind| **kind == ResourceKind::Machine)
            .count(),
        5
    );
    assert_eq!(
        (kinds.first(), kinds.last()),
        (
            Some(&ResourceKind::Cluster),
            Some(&ResourceKind::CloudAccount)
        )
    );
    let percents: Vec<u8> = events
        .iter()
        .filter_map(|event| {
            if let EventKind::Progress { percent, .. } = event {
                Some(*percent)
            } else {
                None
            }
        })
        .collect();
    assert!(
        percents.is_sorted() && percents.last() == Some(&100),
        "{percents:?}"
    );
    assert!(
        percents.iter().any(|percent| (20..80).contains(percent)),
        "{percents:?}"
    );
    assert!(
        events
            .iter()
            .any(|event| matches!(event, EventKind::Condition { status, .. } if status == "True"))
    );
    assert!(
        events
            .iter()
            .any(|event| matches!(event, EventKind::PaletteEvent { .. }))
    );
    assert!(events.iter().any(|event| matches!(event, EventKind::Machine { from: Some(from), to, .. } if from == "Deploying" && to == "Deployed")));

    let mut next = document.clone();
    next.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    next.kubernetes_version = Some("1.33.4".parse().unwrap());
    let preview = fixture.driver.preview(&next).await.unwrap();
    assert_eq!(preview.plan.planner, Planner::ClusterApi);
    assert!(preview.needs_approval, "{preview}");
    assert!(preview.plan.feasible && !preview.plan.alternatives.is_empty());
    assert!(
        preview.changes[0]
            .to_string()
            .contains("kubernetes 1.32.8 → 1.33.4"),
        "{}",
        preview.changes[0]
    );
    assert_eq!(
        write_summaries(&fixture.testbed),
        [format!("POST {ACCOUNTS}"), format!("POST {CLUSTERS}")]
    );

    let (updated, events) = run_with_events(
        fixture
            .driver
            .apply(&next, &ApplyOptions::new().approve_repave(true)),
    )
    .await;
    let updated = updated.unwrap();
    assert!(
        events.iter().any(
            |event| matches!(event, EventKind::RepavePending { reasons } if !reasons.is_empty())
        )
    );
    let is_new = |node: &ObservedNode| cluster.look.nodes.iter().all(|old| old.uid != node.uid);
    assert!(
        updated.look.nodes.len() == 5 && updated.look.nodes.iter().all(is_new),
        "{updated:?}"
    );
    assert_eq!(
        preview.plan.min_available["edge-lab/workers"], 2,
        "Expand First never goes below the size"
    );
    let mut differences = differences_from_plan(&events);
    differences.retain(|it| matches!(it.figure, Figure::MinAvailable | Figure::NewNodes));
    assert_eq!(differences, []);
    let again = fixture
        .driver
        .apply(&next, &ApplyOptions::new())
        .await
        .unwrap();
    assert_eq!(again.changes, [], "the cluster is as the document says");

    // Pause time until the first poll is over. Otherwise the deletion could finish before `force_delete` is called.
    let clock = fixture.testbed.clock();
    clock.pause();
    let mut operation = fixture.driver.delete("edge-lab");
    let mut refusal = None;
    while let Some(event) = operation.next().await {
        match &event.kind {
            EventKind::State { state, .. } if state == "Deleting" && refusal.is_none() => {
                refusal = fixture.driver.force_delete("edge-lab", "test").await.err();
            }
            EventKind::Progress { .. } => clock.resume(),
            _ => {}
        }
    }
    let refusal = refusal.expect("the deletion was seen");
    assert_eq!(refusal.code(), "E_FORCE_TOO_EARLY");
    assert!(
        refusal.details().unwrap()["args"]["remaining_ms"]
            .as_u64()
            .unwrap()
            > 0,
        "{refusal:?}"
    );
    let gone = operation.finish().await.unwrap();
    assert_eq!(gone.leftovers, []);
    assert_eq!(gone.machines.len(), 5);
    assert!(
        fixture.testbed.leftovers().is_empty(),
        "{:?}",
        fixture.testbed.leftovers()
    );

    // The engine's own actions never reach Palette, and a refused request is not sent.
    let sent = write_summaries(&fixture.testbed);
    let expected = [
        "POST", "POST", "PATCH", "PATCH", "PATCH", "PATCH", "PATCH", "PATCH", "PATCH", "DELETE",
        "DELETE",
    ];
    let methods: Vec<&str> = sent
        .iter()
        .filter_map(|call| call.split(' ').next())
        .collect();
    assert_eq!(methods, expected, "{sent:?}");
    assert!(
        sent[4].ends_with("/profiles") && sent[5].ends_with("/repave/approve"),
        "{sent:?}"
    );
    // The deletion first records its machines, on the cloud account.
    assert!(sent[8].contains("/cloudaccounts/"), "{sent:?}");
    assert!(sent.iter().all(|call| call.contains(" /v1/")), "{sent:?}");
}

#[tokio::test(start_paused = true)]
async fn create_request_is_not_repeated_when_its_response_is_lost() {
    let fixture = start_palette().await;
    let _fault = inject_fault(&fixture.testbed, lost_response_fault(CLUSTERS));
    let _fault = inject_fault(&fixture.testbed, lost_response_fault(ACCOUNTS));
    let (document, _) = example_cluster();
    let (uid, _) = submit(&fixture.driver, &document).await;
    assert_eq!(
        write_summaries(&fixture.testbed),
        [format!("POST {ACCOUNTS}"), format!("POST {CLUSTERS}")]
    );
    let remainder: Vec<String> = fixture
        .testbed
        .leftovers()
        .into_iter()
        .map(|remainder| remainder.id)
        .collect();
    assert!(remainder.contains(&uid), "{remainder:?}");
}

#[tokio::test(start_paused = true)]
async fn creation_that_cannot_be_confirmed_fails_with_outcome_unknown() {
    let fixture = start_palette().await;
    let _fault = inject_fault(
        &fixture.testbed,
        Fault::new("POST", CLUSTERS, FaultKind::ResetAfterHeaders).times(1),
    );
    let (document, _) = example_cluster();
    let mut operation = fixture.driver.apply(&document, &ApplyOptions::new());
    while operation.next().await.is_some() {}
    let created = operation.created();
    let error = operation.finish().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::OutcomeUnknown, "{error}");
    assert!(error.to_string().contains("edge-lab"), "{error}");
    let text = created.to_string();
    assert!(
        text.contains("cluster edge-lab (requested, but not confirmed)"),
        "{text}"
    );
    assert!(text.contains("DELETE /v1/cloudaccounts/maas/"), "{text}");
    assert_eq!(
        fixture
            .driver
            .read_back(&created)
            .await
            .unwrap()
            .resources()
            .len(),
        1,
        "only the account is there"
    );
}

#[tokio::test(start_paused = true)]
async fn rejected_creation_lists_the_resources_already_created() {
    let fixture = start_palette().await;
    let refuse = FaultKind::Status {
        status: 400,
        retry_after: None,
        body: Some(r#"{"code":"InvalidMachinePool","message":"no","ref":"r"}"#.into()),
    };
    let _fault = inject_fault(
        &fixture.testbed,
        Fault::new("POST", CLUSTERS, refuse).times(1),
    );
    let (document, _) = example_cluster();
    let mut operation = fixture.driver.apply(&document, &ApplyOptions::new());
    while operation.next().await.is_some() {}
    let created = operation.created();
    let error = operation.finish().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::BadRequest, "{error}");
    assert_eq!(
        error.details().unwrap()["created"],
        serde_json::to_value(&created).unwrap()
    );
    let kinds: Vec<ResourceKind> = created
        .resources()
        .iter()
        .map(|resource| resource.kind)
        .collect();
    assert_eq!(
        kinds,
        [ResourceKind::CloudAccount],
        "the cluster was refused, so it does not exist"
    );
}

#[tokio::test(start_paused = true)]
async fn failed_preflight_prevents_all_writes() {
    let fixture = start_palette().await;
    fixture
        .testbed
        .palette()
        .set_gateway_state(GatewayState::Stopped);
    let (document, _) = example_cluster();
    let (result, _) = run_with_events(fixture.driver.apply(&document, &ApplyOptions::new())).await;
    let error = result.unwrap_err();
    assert_eq!(
        (error.kind(), error.code()),
        (ErrorKind::Refused, "E_PCG_UNHEALTHY")
    );
    assert_eq!(write_summaries(&fixture.testbed), Vec::<String>::new());
}

#[tokio::test(start_paused = true)]
async fn second_cluster_reuses_the_cloud_account() {
    let fixture = start_palette().await;
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    submit(&fixture.driver, &document).await;
    document.name = "edge-two".into();
    document.workers[0].size = 1;
    let (_, events) = submit(&fixture.driver, &document).await;
    assert!(events.iter().any(
        |event| matches!(event, EventKind::Reused { resource } if resource.name == "maas-lab")
    ));
    let accounts = write_summaries(&fixture.testbed)
        .iter()
        .filter(|call| call.ends_with(ACCOUNTS))
        .count();
    assert_eq!(accounts, 1);
}

#[tokio::test(start_paused = true)]
async fn concurrent_creations_share_the_new_cloud_account() {
    let fixture = start_palette().await;
    let (mut one, _) = example_cluster();
    one.control_plane.size = 1;
    let mut two = one.clone();
    two.name = "edge-two".into();
    let (one, two) =
        futures_util::join!(submit(&fixture.driver, &one), submit(&fixture.driver, &two));
    assert_ne!(one.0, two.0);
}

#[tokio::test(start_paused = true)]
async fn creation_survives_transient_polling_errors() {
    let fixture = start_palette().await;
    let busy = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: None,
    };
    let _fault = inject_fault(
        &fixture.testbed,
        Fault::new("GET", "/MAAS/api/2.0/machines/", busy)
            .after(3)
            .times(2),
    );
    let _fault = inject_fault(
        &fixture.testbed,
        Fault::new("GET", "/v1/events/*", FaultKind::ResetAfterHeaders)
            .after(2)
            .times(2),
    );
    create_example_cluster(&fixture).await;
}

#[tokio::test(start_paused = true)]
async fn provisioning_cluster_can_be_aborted_but_not_deleted() {
    let fixture = start_palette().await;
    let (document, _) = example_cluster();
    submit(&fixture.driver, &document).await;
    let error = fixture.driver.delete("edge-lab").await.unwrap_err();
    assert_eq!(error.code(), "E_DELETE_NOT_PROVISIONED");
    let error = fixture
        .driver
        .force_delete("edge-lab", "")
        .await
        .unwrap_err();
    assert_eq!(error.code(), "E_FORCE_NOT_DELETING");
    let gone = fixture.driver.abort("edge-lab").await.unwrap();
    assert_eq!(gone.leftovers, []);
    assert!(
        fixture.testbed.leftovers().is_empty(),
        "{:?}",
        fixture.testbed.leftovers()
    );
}

#[tokio::test(start_paused = true)]
async fn force_delete_of_a_cluster_stuck_for_fifteen_minutes_lists_unreleased_machines() {
    let fixture = start_palette().await;
    create_example_cluster(&fixture).await;
    let error = fixture.driver.abort("edge-lab").await.unwrap_err();
    assert_eq!(error.code(), "E_ABORT_ALREADY_PROVISIONED");
    // Without a gateway, Palette cannot release machines.
    fixture
        .testbed
        .palette()
        .set_gateway_state(GatewayState::Stopped);
    let mut operation = fixture.driver.delete("edge-lab");
    while let Some(event) = operation.next().await {
        if matches!(&event.kind, EventKind::State { state, .. } if state == "Deleting") {
            break;
        }
    }
    drop(operation);
    fixture
        .testbed
        .clock()
        .advance(Duration::from_secs(16 * 60))
        .await;
    let gone = fixture
        .driver
        .force_delete("edge-lab", "the gateway is gone")
        .await
        .unwrap();
    let machines = gone
        .leftovers
        .iter()
        .filter(|remainder| remainder.resource.kind == ResourceKind::Machine)
        .count();
    assert_eq!(machines, 5, "{:?}", gone.leftovers);
    assert!(
        gone.leftovers[0].to_string().contains("machine release"),
        "{}",
        gone.leftovers[0]
    );
}

#[tokio::test(start_paused = true)]
async fn machine_allocated_to_another_owner_is_not_listed_as_leftover() {
    let fixture = start_palette().await;
    let (document, _) = example_cluster();
    let mut creation = fixture.driver.apply(&document, &ApplyOptions::new());
    while creation.next().await.is_some() {}
    let created = creation.created();
    creation.await.unwrap();
    let machines: Vec<(String, String)> = created
        .resources()
        .iter()
        .filter(|resource| resource.kind == ResourceKind::Machine)
        .map(|resource| (resource.name.clone(), resource.uid.clone().unwrap()))
        .collect();
    let exists = fixture.driver.read_back(&created).await.unwrap();
    let listed = |exists: &Created| -> Vec<String> {
        let resources = exists.resources().iter();
        resources
            .filter(|resource| resource.kind == ResourceKind::Machine)
            .map(|resource| resource.name.clone())
            .collect()
    };
    assert_eq!(listed(&exists).len(), 5, "{exists}");

    // While the cluster exists, another cluster of the same MAAS user takes over one of its machines.
    let region = fixture.testbed.region();
    region
        .annotate(&machines[0].1, [("palette-cluster", "another")])
        .unwrap();
    let exists = fixture.driver.read_back(&created).await.unwrap();
    let names = listed(&exists);
    assert!(!names.contains(&machines[0].0), "{exists}");
    assert!(names.contains(&machines[4].0), "{exists}");

    // After the deletion, another user and another cluster of the same user allocate its machines.
    let deleted = fixture.driver.delete("edge-lab").await;
    deleted
        .or_else(lifecycle_driver::DeletedCluster::from_error)
        .unwrap();
    region.allocate(&machines[1].1, "user1", "").unwrap();
    region.allocate(&machines[2].1, "admin", "").unwrap();
    region
        .annotate(&machines[2].1, [("palette-cluster", "another")])
        .unwrap();
    let exists = fixture.driver.read_back(&created).await.unwrap();
    assert!(exists.is_empty(), "{exists}");
}

#[tokio::test(start_paused = true)]
async fn plan_for_a_provisioning_cluster_says_that_the_update_waits() {
    let fixture = start_palette().await;
    let (mut document, _) = example_cluster();
    assert!(fixture.driver.preview(&document).await.unwrap().is_new);
    submit(&fixture.driver, &document).await;
    document.workers[0].size = 1;
    let preview = fixture.driver.preview(&document).await.unwrap();
    let mut warnings = preview.warnings.iter();
    assert!(
        warnings.any(|it| it.code == "E_UPDATE_WHILE_PROVISIONING"),
        "{preview}"
    );
}

#[tokio::test(start_paused = true)]
async fn pool_is_resized_in_place() {
    let fixture = start_palette().await;
    create_example_cluster(&fixture).await;
    let (mut document, _) = example_cluster();
    document.workers[0].size = 3;
    document.workers[0]
        .labels
        .insert("lab.test/more".into(), "yes".into());
    let updated = fixture
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    assert_eq!(updated.look.pool("workers").count(), 3);
    let calls = write_summaries(&fixture.testbed);
    assert!(
        calls.last().unwrap().ends_with("/machinePools/workers"),
        "{calls:?}"
    );
    document.domain = "example.com".into();
    let preview = fixture.driver.preview(&document).await.unwrap();
    assert_eq!(preview.blockers[0].code, "E_UNSUPPORTED", "{preview}");
}

#[tokio::test(start_paused = true)]
async fn interrupted_create_update_and_delete_resume_on_the_next_call() {
    let fixture = start_palette().await;
    let (mut document, _) = example_cluster();
    submit(&fixture.driver, &document).await;
    let (resumed, events) =
        run_with_events(fixture.driver.apply(&document, &ApplyOptions::new())).await;
    let resumed = resumed.unwrap();
    assert!(resumed.look.is_running_and_healthy() && resumed.changes.is_empty());
    assert!(events.len() > 10, "the rest of the creation is reported");

    document.workers[0].size = 3;
    let mut update = fixture.driver.apply(&document, &ApplyOptions::new());
    while !matches!(&update.next().await.unwrap().kind, EventKind::Node { state, .. } if state != "Running")
    {
    }
    let remainder = update.remainder();
    drop(update);
    let machines = remainder.created.resources();
    assert_eq!(
        machines.len(),
        1,
        "only the new machine is there because of it: {remainder}"
    );
    assert!(
        remainder
            .to_string()
            .contains("`apply` with the same document"),
        "{remainder}"
    );
    let resumed = fixture
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    assert_eq!(count_ready_nodes(&resumed.look, "workers"), 3);

    let mut deletion = fixture.driver.delete("edge-lab");
    while !matches!(&deletion.next().await.unwrap().kind, EventKind::State { state, .. } if state == "Deleting")
    {
    }
    let remainder = deletion.remainder().to_string();
    drop(deletion);
    assert!(
        remainder.contains("cloud account maas-lab") && remainder.contains("is still deleting"),
        "{remainder}"
    );
    fixture
        .testbed
        .clock()
        .advance(Duration::from_secs(3600))
        .await;
    let gone = fixture.driver.delete("edge-lab").await.unwrap();
    assert_eq!((gone.uid, gone.leftovers), (None, Vec::new()));
    assert!(
        fixture.testbed.leftovers().is_empty(),
        "{:?}",
        fixture.testbed.leftovers()
    );
    let error = fixture.driver.delete("edge-lab").await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
}

fn count_ready_nodes(look: &lifecycle_driver::Status, pool: &str) -> usize {
    look.pool(pool).filter(|node| node.ready).count()
}

/// A step event is emitted before the step, so the caller can still prevent it.
#[tokio::test(start_paused = true)]
async fn cancelled_operation_does_not_execute_the_step_it_just_reported() {
    let fixture = start_palette().await;
    let (document, _) = example_cluster();
    let mut creation = fixture.driver.apply(&document, &ApplyOptions::new());
    while !matches!(&creation.next().await.unwrap().kind, EventKind::Step { message } if message.starts_with("edge-lab (cluster): creating"))
    {
    }
    let remainder = creation.remainder();
    drop(creation);
    assert_eq!(
        write_summaries(&fixture.testbed),
        [format!("POST {ACCOUNTS}")]
    );
    assert_eq!(
        (remainder.created.resources().len(), remainder.goes_on),
        (1, None)
    );
    assert_eq!(
        fixture.driver.delete("edge-lab").await.unwrap().leftovers,
        []
    );
    assert!(fixture.testbed.leftovers().is_empty());
}

#[tokio::test(start_paused = true)]
async fn update_without_a_spare_machine_is_rejected_unless_blockers_are_overridden() {
    let fixture = start_palette().await;
    create_example_cluster(&fixture).await;
    let before = write_summaries(&fixture.testbed).len();
    let (mut document, _) = example_cluster();
    // The only spare machine joins the pool, which leaves none for the rolling update.
    document.workers[0].size = 3;
    document.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    document.kubernetes_version = None;
    let refused = fixture.driver.apply(&document, &ApplyOptions::new()).await;
    let error = refused.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Refused, "{error}");
    assert!(error.to_string().contains("ignore_blockers"), "{error}");
    assert_eq!(write_summaries(&fixture.testbed).len(), before);

    let options = ApplyOptions::new()
        .ignore_blockers(true)
        .wait_for_approval(true);
    let mut update = fixture.driver.apply(&document, &options);
    while !matches!(
        update.next().await.unwrap().kind,
        EventKind::RepavePending { .. }
    ) {}
    assert!(write_summaries(&fixture.testbed).len() > before);
}

/// The simulator uses the engine instead of Palette's own planner. A machine in maintenance is neither powered on nor
/// replaced while the others are rolled. It is replaced when its maintenance ends.
#[tokio::test(start_paused = true)]
async fn rolling_update_postpones_replacing_a_machine_in_maintenance() {
    let fixture = start_palette().await;
    fixture.testbed.palette().set_planner(Planner::Engine);
    let (mut document, _) = example_cluster();
    let created = fixture
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    let region = fixture.testbed.region();
    // A machine can return as a different node, so compare node names instead of hostnames.
    let nodes = || {
        let machines = region.machines().into_iter();
        machines.filter_map(|m| m.annotations.get("palette-node").cloned())
    };
    let old: Vec<String> = nodes().collect();
    let name = &created.look.pool("workers").next().unwrap().name;
    let in_repair = region.machine_named(name).unwrap().system_id;
    let tags = maas_client(&fixture.testbed, fixture.testbed.maas_api_key()).tags();
    tags.create("maintenance", &CreateTag::new()).await.unwrap();

    document.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    document.kubernetes_version = None;
    let approved = ApplyOptions::new().approve_repave(true);
    // A maintenance that begins before the last request would stop the update.
    let mut update = fixture.driver.apply(&document, &approved);
    read_events_until(&mut update, "waiting for the update to finish").await;
    let tagged = UpdateTagNodes::new().add([in_repair.as_str()]);
    tags.update_nodes("maintenance", &tagged).await.unwrap();
    region.set_power(&in_repair, false).unwrap();

    let clock = fixture.testbed.clock();
    let repair = async {
        clock.sleep(Duration::from_secs(3 * 3600)).await;
        let machine = region.machine_named(name).unwrap();
        let others_left = nodes().filter(|node| old.contains(node)).count();
        let untagged = UpdateTagNodes::new().remove([in_repair.as_str()]);
        tags.update_nodes("maintenance", &untagged).await.unwrap();
        region.set_power(&in_repair, true).unwrap();
        (machine, others_left)
    };
    let (updated, (machine, remainder)) = tokio::join!(update, repair);
    assert_eq!(
        (machine.status.as_str(), machine.power_state.as_str()),
        ("Deployed", "off")
    );
    assert_eq!(remainder, 1, "all others were replaced meanwhile");
    let look = updated.unwrap().look;
    assert_eq!(
        look.nodes.iter().filter(|node| node.ready).count(),
        old.len()
    );
    assert!(look.is_running_and_healthy());
    assert_eq!(
        fixture.driver.delete("edge-lab").await.unwrap().leftovers,
        []
    );
}

/// This holds even if the account was created for another cluster.
#[tokio::test(start_paused = true)]
async fn shared_cloud_account_is_deleted_with_the_last_cluster() {
    let fixture = start_palette().await;
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    fixture
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    document.name = "edge-two".into();
    fixture
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    assert_eq!(
        fixture.driver.delete("edge-lab").await.unwrap().leftovers,
        []
    );
    assert_eq!(
        fixture.driver.delete("edge-two").await.unwrap().leftovers,
        []
    );
    assert!(
        fixture.testbed.leftovers().is_empty(),
        "{:?}",
        fixture.testbed.leftovers()
    );
}

/// The driver reads the roles of the API key. If the key may not read them, the decision is left to Palette.
#[tokio::test(start_paused = true)]
async fn force_delete_requires_an_admin_role() {
    let fixture = start_palette().await;
    let bed = &fixture.testbed;
    let (document, _) = example_cluster();
    submit(&fixture.driver, &document).await;
    let client = |key: &str| {
        let builder = palette_builder(bed).api_key(key);
        builder.build().unwrap()
    };
    let admin = client(&bed.palette_api_key());
    let roles = admin.my_roles().await.unwrap();
    assert_eq!(roles[0].name, "Tenant Admin");

    let users = bed.describe()["palette"]["users"].clone();
    let editor = users.as_array().unwrap().iter();
    let mut editor = editor.filter(|user| user["role"] == "Project Editor");
    let key = editor.next().unwrap()["api_key"].as_str().unwrap();
    let force = async || {
        let driver = driver_with_keys(bed, bed.maas_api_key(), key);
        driver.force_delete("edge-lab", "").await.unwrap_err()
    };
    assert_eq!(force().await.code(), "E_FORCE_NOT_DELETING");

    let options = RoleOptions::new()
        .name("Auditor")
        .scope(palette_client::Scope::Tenant)
        .permissions(["user.get".to_owned()]);
    let auditor = admin.roles().create(&options).await.unwrap();
    let me = client(key).whoami().await.unwrap().user_uid;
    let users = admin.users();
    users.replace_tenant_roles(&me, &[auditor]).await.unwrap();
    assert_eq!(force().await.code(), "E_FORBIDDEN_ROLE");
}

/// Models a job that is restarted whenever it fails.
#[tokio::test(start_paused = true)]
async fn apply_converges_for_a_missing_partly_created_or_running_cluster() {
    let fixture = start_palette_with(testbed::Testbed::builder().healthy(true)).await;
    let (document, positions) = example_cluster();
    let written = (&document, &positions);
    let options = ApplyOptions::new();

    // The first run is interrupted, and the second run resumes with a different document.
    let mut first = fixture.driver.apply(written, &options);
    while let Some(event) = first.next().await {
        if matches!(event.kind, EventKind::Created { .. }) && first.created().resources().len() > 1
        {
            break;
        }
    }
    drop(first);
    let mut larger = document.clone();
    larger.workers[0].size += 1;
    let second = fixture.driver.apply(&larger, &options).await.unwrap();
    assert!(!second.is_new);
    assert_eq!(second.changes.len(), 1, "{second}");
    let third = fixture.driver.apply(&larger, &options).await.unwrap();
    assert_eq!(third.changes, [], "{third}");

    // Replacing nodes requires approval, which a later run can give.
    let mut next = document.clone();
    next.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    next.kubernetes_version = None;
    let refusal = fixture.driver.apply(&next, &options).await.unwrap_err();
    assert_eq!(refusal.code(), "APPROVAL_NEEDED");
    let approved = options.clone().approve_repave(true);
    let fourth = fixture.driver.apply(&next, &approved).await.unwrap();
    assert!(fourth.look.is_running_and_healthy());

    let deletion = fixture.driver.delete(&next.name);
    deletion.await.unwrap();
    let recreated = fixture.driver.apply(written, &options).await.unwrap();
    assert!(recreated.is_new && recreated.look.is_running_and_healthy());
}
