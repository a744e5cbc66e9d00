//! `remove_first` and `update_order` for the node pools of Palette clusters.

use lifecycle_core::spec::WorkerPoolDocument;
use lifecycle_driver::document::read_checked_cluster;
use lifecycle_driver::{ApplyOptions, EventKind, PLAN_CHANGED};

use crate::support::event_collection::differences_from_plan;
use crate::support::event_collection::run_with_events;
use crate::support::palette_fixture::start_palette_with_cluster;
use crate::support::profiles_fixture::whole_kubernetes_values;
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::{EXAMPLE, example_cluster};

#[tokio::test(start_paused = true)]
async fn scale_down_removes_the_nodes_that_the_document_marks_for_removal() {
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    let fixture = start_palette_with_cluster(&document).await;
    let same = fixture.driver.apply(&document, &ApplyOptions::new());
    let look = same.await.unwrap().look;
    let nodes: Vec<String> = look.pool("workers").map(|node| node.name.clone()).collect();
    for (going, staying) in [(&nodes[0], &nodes[1]), (&nodes[1], &nodes[0])] {
        let mut smaller = document.clone();
        smaller.workers[0].size = 1;
        // The first entry is the FQDN that MAAS shows. The second entry is surplus.
        smaller.workers[0].remove_first = vec![format!("{going}.lab.test"), staying.clone()];
        let preview = fixture.driver.preview(&smaller).await.unwrap();
        let text = preview.to_string();
        assert!(text.contains(&format!("remove {going}")), "{text}");
        assert_eq!(preview.warnings, []);
        if going == &nodes[1] {
            let updated = fixture.driver.apply(&smaller, &ApplyOptions::new());
            let look = updated.await.unwrap().look;
            let remaining: Vec<&str> = look.pool("workers").map(|node| &*node.name).collect();
            assert_eq!(remaining, [staying]);
            let again = fixture.driver.preview(&smaller).await.unwrap();
            assert_eq!(again.changes, []);
        }
    }
    document.workers[0].size = 0;
    document.workers[0].remove_first = vec!["node99".into()];
    let preview = fixture.driver.preview(&document).await.unwrap();
    let warned = preview.warnings.iter().map(|warning| &*warning.message);
    let warned: Vec<&str> = warned.collect();
    assert!(
        warned.contains(
            &r#"pool "workers" has no node node99, so Palette chooses which node to remove"#
        ),
        "{warned:?}"
    );
    let hint = "list hostnames of this pool's nodes in `remove_first`";
    assert!(preview.to_string().contains(hint), "{preview}");
    document.workers[0].remove_first = vec![nodes[0].clone()];
    let preview = fixture.driver.preview(&document).await.unwrap();
    assert!(!preview.to_string().contains("has no node"), "{preview}");
}

/// The pools in the order in which their nodes were replaced.
fn rolled_pools(events: &[EventKind]) -> Vec<&str> {
    let pools = events.iter().filter_map(|event| match event {
        EventKind::Node { pool, state, .. } if state == "Gone" => Some(pool.as_str()),
        _ => None,
    });
    let mut pools: Vec<&str> = pools.collect();
    pools.dedup();
    pools
}

#[tokio::test(start_paused = true)]
async fn pools_are_updated_in_the_configured_update_order() {
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    let machines = document.control_plane.machines.clone();
    let canary = WorkerPoolDocument::new("canary", 1, machines);
    document.workers.push(canary);
    document.update_order = vec!["canary".into()];
    let fixture = start_palette_with_cluster(&document).await;

    let mut next = document.clone();
    next.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    next.kubernetes_version = None;
    let preview = fixture.driver.preview(&next).await.unwrap();
    assert_eq!(preview.replaces.len(), 4, "{preview}");
    let (mut with_servers, mut with_machines) = (next.clone(), next.clone());
    with_servers.ntp_servers.push("ntp2.lab.test".into());
    with_machines.workers[0].machines.min_cpu += 1;
    for (edited, count) in [(&next, 0), (&with_servers, 1), (&with_machines, 1)] {
        let text = fixture.driver.preview(edited).await.unwrap().to_string();
        assert_eq!(
            text.matches("pool \"workers\" twice").count(),
            count,
            "{text}"
        );
        assert!(!text.contains("pool \"canary\" twice"), "{text}");
    }
    let approved = ApplyOptions::new().approve_repave(true);
    let (updated, events) = run_with_events(fixture.driver.apply(&next, &approved)).await;
    let updated = updated.unwrap();
    assert_eq!(
        rolled_pools(&events),
        ["control-plane", "canary", "workers"]
    );
    assert_eq!(updated.changes.len(), 1, "{:?}", updated.changes);
    assert_eq!(differences_from_plan(&events), []);
    assert_eq!(fixture.driver.preview(&next).await.unwrap().changes, []);

    // If the update is interrupted after the first pool, the next run keeps the order.
    let mut newest = next.clone();
    let packs = &mut newest.cluster_profile.as_mut().unwrap().packs;
    packs[0].values = Some(whole_kubernetes_values("more: 1\n"));
    newest.update_order = vec!["workers".into(), "canary".into()];
    let mut update = fixture.driver.apply(&newest, &approved);
    while let Some(event) = update.next().await {
        if matches!(&event.kind, EventKind::Node { pool, .. } if pool == "workers") {
            break;
        }
    }
    drop(update);
    let (updated, events) = run_with_events(fixture.driver.apply(&newest, &approved)).await;
    updated.unwrap();
    assert_eq!(rolled_pools(&events), ["workers", "canary"]);
    assert_eq!(fixture.driver.preview(&newest).await.unwrap().changes, []);
    let sent = write_summaries(&fixture.testbed);
    let [
        ..,
        last_change,
        end_of_names,
        end_of_record,
        end_of_approval,
    ] = &sent[..]
    else {
        panic!("{sent:?}");
    };
    assert!(last_change.ends_with("/canary"), "{sent:?}");
    assert!(end_of_names.ends_with("/metadata"), "{sent:?}");
    assert!(end_of_record.ends_with("/metadata"), "{sent:?}");
    assert!(end_of_approval.ends_with("/metadata"), "{sent:?}");
}

#[tokio::test(start_paused = true)]
async fn saved_plan_with_a_second_replacement_does_not_cover_an_enlarged_pool() {
    let (mut document, _) = example_cluster();
    (document.control_plane.size, document.workers[0].size) = (1, 1);
    let machines = document.control_plane.machines.clone();
    document
        .workers
        .push(WorkerPoolDocument::new("canary", 1, machines));
    document.update_order = vec!["canary".into()];
    let fixture = start_palette_with_cluster(&document).await;

    let mut next = document.clone();
    next.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    next.kubernetes_version = None;
    next.workers[0].machines.min_cpu += 1;
    let plan = fixture
        .driver
        .preview(&next)
        .await
        .unwrap()
        .agreement
        .unwrap();
    assert_eq!(plan.taken["workers"], 2);

    let options = ApplyOptions::new();
    document.workers[0].size = 2;
    fixture.driver.apply(&document, &options).await.unwrap();
    let sent = write_summaries(&fixture.testbed);
    let limited = fixture.driver.clone().plan(&plan);
    let error = limited.apply(&next, &options).await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert_eq!(write_summaries(&fixture.testbed), sent);
}

#[test]
fn update_order_field_rejects_duplicates_and_the_control_plane_pool() {
    for (order, wrong) in [
        ("[workers]", None),
        ("[control-plane]", Some("/update_order/0")),
        ("[workers, workers]", Some("/update_order/1")),
    ] {
        let text = format!("{EXAMPLE}\nupdate_order: {order}\n");
        let found = read_checked_cluster(&text).err();
        let place = found.map(|error| error.findings()[0].item.path.clone());
        assert_eq!(place.as_deref(), wrong);
    }
}

#[tokio::test(start_paused = true)]
async fn plan_of_a_renamed_pool_names_the_settings_that_it_loses() {
    use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};

    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.fields["workers"][0]["name"] = "general".into();
    assert!(!lab.plan().await.contains("will lack"));

    let update = palette_client::NodePoolUpdate::new()
        .kubeadm_configuration("preKubeadmCommands: [\"true\"]\n");
    lab.palette
        .cluster("shop")
        .update_node_pool("workers", &update)
        .await
        .unwrap();
    let preview = lab.driver.preview(&lab.document()).await.unwrap();
    assert_contains(
        preview,
        &["\"general\" will lack", "\"workers\": `kubeadm_override`"],
    );
}
