//! Approval of node replacement in Palette clusters.

use std::collections::BTreeSet;
use std::time::Duration;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{APPROVAL_NEEDED, ApplyOptions, EventKind, PLAN_CHANGED};
use serde_json::{Value, json};
use testbed::Testbed;

use crate::support::event_collection::{pause_at_event, run_with_events};
use crate::support::palette_fixture::{
    PaletteFixture, create_cluster, driver_with_keys, start_palette, start_palette_with,
};
use crate::support::profiles_fixture::{ProfilesFixture, call};
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::example_cluster;

const KEY: &str =
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIZyxwvutsrqponmlkjihgfedcba9876543210FEDCBA new@colleague";

/// One node in each pool.
fn small_cluster() -> ClusterDocument {
    let (mut small, _) = example_cluster();
    small.control_plane.size = 1;
    small.workers[0].size = 1;
    small
}

async fn node_uids(fixture: &PaletteFixture) -> BTreeSet<String> {
    let look = fixture.driver.status("edge-lab").await.unwrap();
    look.nodes.into_iter().map(|node| node.uid).collect()
}

#[tokio::test(start_paused = true)]
async fn node_replacement_requires_approval() {
    let fixture = start_palette().await;
    let document = small_cluster();
    let applied = fixture.driver.apply(&document, &ApplyOptions::new()).await;
    let names: Vec<String> = applied
        .unwrap()
        .look
        .nodes
        .into_iter()
        .map(|it| it.name)
        .collect();
    let (before, sent) = (node_uids(&fixture).await, write_summaries(&fixture.testbed));

    let mut with_key = document.clone();
    with_key.ssh_keys.push(KEY.to_owned());
    let mut larger = document.clone();
    larger.workers[0].machines.min_cpu = 4;
    let mut upgraded = larger.clone();
    upgraded.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    upgraded.kubernetes_version = None;
    for (wanted, replaced) in [(&with_key, 2), (&larger, 1), (&upgraded, 2)] {
        let preview = fixture.driver.preview(wanted).await.unwrap();
        assert!(preview.needs_approval, "{preview}");
        // Only a profile change is certain to wait for approval in Palette.
        for options in [
            ApplyOptions::new(),
            ApplyOptions::new().wait_for_approval(true),
        ] {
            let error = fixture.driver.apply(wanted, &options).await.unwrap_err();
            assert_eq!(error.code(), APPROVAL_NEEDED, "{error}");
            let named = &error.details().unwrap()["replaces"];
            assert_eq!(*named, json!(preview.replaces), "{error}");
            assert_eq!(preview.replaces.len(), replaced, "{error}");
            assert!(
                preview.replaces.iter().all(|it| names.contains(it)),
                "{error}"
            );
            assert!(error.to_string().contains("`approve_repave`"), "{error}");
        }
    }
    assert_eq!(write_summaries(&fixture.testbed), sent);
    assert_eq!(node_uids(&fixture).await, before);

    // An approved run lists the affected nodes before it sends anything.
    let approved = ApplyOptions::new().approve_repave(true);
    let (updated, events) = run_with_events(fixture.driver.apply(&with_key, &approved)).await;
    updated.unwrap();
    let position = |text: &str| {
        let has_text = |event: &EventKind| event.to_string().contains(text);
        events.iter().position(has_text).expect(text)
    };
    assert!(position("edge-lab: replacing 2 nodes (") < position("updating SSH keys"));
    assert!(node_uids(&fixture).await.is_disjoint(&before));
    let before = node_uids(&fixture).await;
    fixture.driver.apply(&document, &approved).await.unwrap();
    assert!(node_uids(&fixture).await.is_disjoint(&before));

    // An approval is used once: repeating the change later needs a new one.
    let updated = fixture.driver.apply(&with_key, &approved).await;
    updated.unwrap();
    let preview = fixture.driver.preview(&document).await.unwrap();
    assert!(preview.needs_approval, "{preview}");
}

/// After each event of an approved multi-step update, another driver could resume it without approval.
#[tokio::test(start_paused = true)]
async fn interrupted_approved_update_needs_no_second_approval() {
    // With fewer machines, a run that resumes halfway would find no spare.
    let fixture = start_palette_with(Testbed::builder().healthy(true).machines(60)).await;
    let mut document = small_cluster();
    document.workers[0].machines = document.control_plane.machines.clone();
    let mut canary = document.workers[0].clone();
    canary.name = "canary".to_owned();
    document.workers.push(canary);
    document.update_order = vec!["canary".to_owned(), "workers".to_owned()];
    create_cluster(&fixture, &document).await;

    let mut wanted = document.clone();
    wanted.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    wanted.kubernetes_version = None;
    wanted.ssh_keys.push(KEY.to_owned());
    wanted.workers[0].machines.min_cpu = 2;
    let sent = write_summaries(&fixture.testbed).len();
    let approved = ApplyOptions::new().approve_repave(true);
    // Use a separate driver. Requests of the suspended operation would block calls through the same clients.
    let key = fixture.testbed.maas_api_key().to_owned();
    let other = driver_with_keys(&fixture.testbed, &key, &fixture.testbed.palette_api_key());
    let mut apply = fixture.driver.apply(&wanted, &approved);
    let (mut before_it, mut after_it) = (0, 0);
    while after_it < 25 && apply.next().await.is_some() {
        // The approval is recorded with the first write.
        let is_begun = write_summaries(&fixture.testbed).len() > sent;
        let preview = other.preview(&wanted).await.unwrap();
        assert_eq!(preview.needs_approval, !is_begun, "{preview}");
        *(if is_begun {
            &mut after_it
        } else {
            &mut before_it
        }) += 1;
    }
    drop(apply);
    assert!(before_it > 0 && after_it > 10, "{before_it}, {after_it}");

    // Reverting is a new change.
    let mut back = wanted.clone();
    back.ssh_keys.pop();
    let preview = other.preview(&back).await.unwrap();
    assert!(preview.needs_approval, "{preview}");
}

/// Starts with a cluster whose every repave needs approval in Palette.
async fn start_with_strict_palette() -> ProfilesFixture {
    let lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"every_repave_needs_approval": true}));
    lab.apply().await.unwrap();
    lab
}

fn count_approvals(lab: &ProfilesFixture) -> usize {
    let writes = write_summaries(&lab.testbed);
    writes
        .iter()
        .filter(|it| it.contains("/repave/approve"))
        .count()
}

#[tokio::test]
async fn run_approves_the_repave_of_its_own_change_also_after_an_interruption() {
    let edits = [
        ("/ssh_keys", json!([KEY]), 2),
        ("/workers/0/machines/min_memory_mib", json!(4000), 1),
    ];
    for (pointer, value, replaced) in edits {
        for is_interrupted in [false, true] {
            let mut lab = start_with_strict_palette().await;
            let before = lab.driver.status("shop").await.unwrap().nodes;
            lab.fields["ssh_keys"] = json!([]);
            *lab.fields.pointer_mut(pointer).unwrap() = value.clone();
            let plan = lab.driver.preview(&lab.document()).await.unwrap();
            let driver = lab.driver.clone().plan(&plan.agreement.unwrap());
            let driver = driver.max_lost(lifecycle_core::Pct::Count(replaced));

            if is_interrupted {
                let mut run = driver.apply(&lab.document(), &ApplyOptions::new());
                pause_at_event(&mut run, "approving the repave").await;
                drop(run);
                let rest = lab.driver.preview(&lab.document()).await.unwrap();
                assert_eq!(
                    (rest.needs_approval, &rest.replaces),
                    (false, &plan.replaces)
                );
            }
            let after = driver
                .apply(&lab.document(), &ApplyOptions::new())
                .await
                .unwrap()
                .look
                .nodes;
            let new = after
                .iter()
                .filter(|node| before.iter().all(|old| old.uid != node.uid));
            assert_eq!((new.count(), count_approvals(&lab)), (replaced as usize, 1));
        }
    }
}

#[tokio::test]
async fn run_never_approves_a_repave_that_its_plan_lacks() {
    // A colleague's change arrives before this run's request, or after it.
    for moment in ["replacing 1 node", "workers (pool): updating"] {
        for is_profile in [false, true] {
            let mut lab = start_with_strict_palette().await;
            lab.fields["workers"][0]["machines"]["min_memory_mib"] = json!(4000);
            let approved = ApplyOptions::new().approve_repave(true);
            let mut run = lab.driver.apply(&lab.document(), &approved);
            pause_at_event(&mut run, moment).await;

            let cluster = lab.call("GET", "", Value::Null).await;
            if is_profile {
                let versions = lab.testbed.palette().profile_versions();
                let (_, uid) = versions
                    .iter()
                    .find(|(version, _)| version == "1.1.0")
                    .unwrap();
                let current = &cluster["spec"]["clusterProfileTemplates"][0]["uid"];
                lab.attach(json!({"uid": uid, "replaceWithProfile": current}))
                    .await;
            } else {
                let config = lab
                    .palette
                    .cloud_config(cluster["spec"]["cloudConfigRef"]["uid"].as_str().unwrap());
                let options = config.get().await.unwrap().spec.cluster_config.to_options();
                config.update(&options.ssh_keys([KEY])).await.unwrap();
            }

            let error = run.await.unwrap_err();
            assert_eq!(
                (error.code(), count_approvals(&lab)),
                (PLAN_CHANGED, 0),
                "{error}"
            );
        }
    }
}

#[tokio::test(start_paused = true)]
async fn approval_of_an_interrupted_run_ends_with_its_change() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["ssh_keys"] = json!([KEY]);
    lab.apply().await.unwrap();

    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    let hurried = lab.driver.clone().timeout(Duration::from_secs(300));
    let approved = ApplyOptions::new().approve_repave(true);
    hurried.apply(&lab.document(), &approved).await.unwrap_err();
    let day = Duration::from_secs(86_400);
    lab.testbed.clock().advance(day).await;

    let cluster = lab.call("GET", "", Value::Null).await;
    assert!(cluster["metadata"]["annotations"]["palette-maas/approved"].is_string());
    let config = cluster["spec"]["cloudConfigRef"]["uid"].as_str().unwrap();
    let path = format!("/v1/cloudconfigs/maas/{config}/clusterConfig");
    let body = json!({"clusterConfig": {"domain": "lab.test", "sshKeys": []}});
    call(&lab.palette, "PUT", &path, body).await;
    lab.testbed.clock().advance(day).await;

    assert_eq!(lab.apply().await.unwrap_err().code(), APPROVAL_NEEDED);
}
