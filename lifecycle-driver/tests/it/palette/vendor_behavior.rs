//! What Palette and its MAAS provider do otherwise than one would think, by the vendor's documentation and source: previews, updates and advice go by it.

use std::collections::BTreeSet;

use lifecycle_core::spec::{ClusterDocument, PackOverride};
use lifecycle_driver::document::read_checked_gateway;
use lifecycle_driver::{
    ApplyOptions, CheckName, EventKind, Figure, ResourceKind, UpdateOptions, UpdatedCluster,
};
use maas_client::CreateDnsResource;
use palette_client::{ApplyAction, ClusterFilter, VariableOptions, VariablesOptions};
use sdk_transport::ErrorKind;
use serde_json::json;
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

use crate::support::documents::document;
use crate::support::events::told;
use crate::support::faults::inject_fault;
use crate::support::palette::{Bench, bench, created};
use crate::support::requests::changes;
use crate::support::scaled_time::maas;

fn upgraded(document: &ClusterDocument) -> ClusterDocument {
    let mut next = document.clone();
    next.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    next.kubernetes_version = None;
    next
}

fn palette(bench: &Bench) -> palette_client::Client {
    palette_client::Client::builder(bench.testbed.palette_url())
        .api_key(bench.testbed.palette_api_key())
        .project(bench.testbed.palette().project_name())
        .build()
        .unwrap()
}

/// The nodes of a pool, by Palette's ids.
fn nodes(look: &lifecycle_driver::Look, pool: &str) -> BTreeSet<String> {
    look.pool(pool).map(|node| node.uid.clone()).collect()
}

/// The last parts of the paths that changes were sent to.
fn sent(bench: &Bench, after: usize) -> Vec<String> {
    let calls = changes(&bench.testbed).into_iter().skip(after);
    let end = |call: String| call.rsplit('/').next().unwrap().to_owned();
    calls.map(end).collect()
}

/// Palette keeps the records of deleted clusters, and lists virtual clusters beside those on machines.
#[tokio::test(flavor = "multi_thread")]
async fn a_deleted_or_virtual_cluster_of_the_same_name_is_not_meant() {
    let bench = bench().await;
    let (mut document, _) = document();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    created(&bench, &document).await;
    bench.driver.delete("edge-lab").await.unwrap();
    let inside = bench.testbed.palette().add_virtual_cluster("edge-lab");
    let refusal = bench.driver.preview_update(&document).await.unwrap_err();
    assert_eq!(refusal.kind(), ErrorKind::NotFound, "{refusal}");

    let clusters = palette(&bench).clusters();
    let names = |nested| ClusterFilter::new().name("edge-lab").nested(nested);
    let found = clusters.list(&names(true)).collect_all().await.unwrap();
    let found = found.complete().unwrap();
    assert_eq!((found.len(), &found[0].metadata.uid), (1, &inside));
    let others = clusters.list(&names(false)).collect_all().await.unwrap();
    assert_eq!(others.len(), 0);
}

/// A pool that skips updates keeps its nodes if it says so before the new profile comes, and catches up when it no longer skips them.
#[tokio::test(flavor = "multi_thread")]
async fn pools_that_skip_updates_keep_their_version_until_they_no_longer_do() {
    let bench = bench().await;
    let (document, _) = document();
    created(&bench, &document).await;
    let mut next = upgraded(&document);
    next.workers[0].skip_update = true;
    let preview = bench.driver.preview(&next).await.unwrap();
    assert_eq!(preview.replaces.len(), 3, "the control plane's: {preview}");
    assert!(preview.feasible && preview.needs_approval, "{preview}");

    let before = changes(&bench.testbed).len();
    let approved = UpdateOptions::new().approve_repave(true);
    let updated = bench.driver.update(&next, &approved).await.unwrap();
    assert_eq!(
        sent(&bench, before),
        ["workers", "profiles", "approve"],
        "the pool first"
    );
    let new_nodes = &updated.comparison.observed.new_nodes;
    assert_eq!(new_nodes.get("edge-lab/workers"), None, "{new_nodes:?}");
    assert_eq!(new_nodes["edge-lab/control-plane"], 3);

    let mut later = next.clone();
    later.workers[0].skip_update = false;
    let preview = bench.driver.preview(&later).await.unwrap();
    assert_eq!(preview.replaces.len(), 2, "the workers: {preview}");
    assert!(preview.changes[0].replaces_nodes(), "{preview}");
    let old = nodes(&updated.look, "workers");
    let caught_up = bench.driver.update(&later, &approved).await.unwrap();
    assert!(nodes(&caught_up.look, "workers").is_disjoint(&old));

    // With nothing to catch up on, the nodes stay and nobody waits for them.
    let back = bench.driver.update(&next, &approved).await.unwrap();
    let again = bench.driver.update(&later, &approved).await.unwrap();
    assert_eq!(nodes(&again.look, "workers"), nodes(&back.look, "workers"));
}

/// Each node is replaced once, although three of the changes replace nodes: they are sent before the cluster's agent hears of the first.
#[tokio::test(flavor = "multi_thread")]
async fn changes_are_sent_in_one_order() {
    let bench = bench().await;
    let (document, _) = document();
    created(&bench, &document).await;
    let before = changes(&bench.testbed).len();
    let mut next = upgraded(&document);
    next.tags = vec!["env:lab".into()];
    next.ssh_keys.push("ssh-rsa BBBBB second@lab.test".into());
    next.workers[0]
        .labels
        .insert("lab.test/more".into(), "yes".into());
    next.features.backup_policy = None;
    let approved = UpdateOptions::new().approve_repave(true);
    let clock = bench.testbed.clock();
    clock.pause();
    let mut update = bench.driver.update(&next, &approved);
    while let Some(event) = update.next().await {
        if matches!(&event.kind, EventKind::Step { message } if message.contains("as described")) {
            clock.resume();
        }
    }
    let updated = update.finish().await.unwrap();
    let expected = [
        "metadata",
        "metadata",
        "backup",
        "profiles",
        "approve",
        "clusterConfig",
        "workers",
    ];
    assert_eq!(sent(&bench, before), expected);
    let new_nodes = &updated.comparison.observed.new_nodes;
    assert_eq!(new_nodes["edge-lab/workers"], 2, "{new_nodes:?}");
    assert_eq!(new_nodes["edge-lab/control-plane"], 3, "{new_nodes:?}");
}

/// A change that somebody had downloaded only is applied if the document wants it, and mentioned if not.
#[tokio::test(flavor = "multi_thread")]
async fn a_profile_that_was_downloaded_for_later_is_not_forgotten() {
    let bench = bench().await;
    let (mut document, _) = document();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    created(&bench, &document).await;
    let next = upgraded(&document);
    let later = bench.driver.profile_options(&document, &next).await;
    let later = later.unwrap().apply(ApplyAction::Later);
    let palette = palette(&bench);
    let found = palette.clusters().find("edge-lab").await.unwrap();
    let cluster = palette.cluster(found.metadata.uid);
    cluster.update_profiles(&later).await.unwrap();

    let preview = bench.driver.preview(&document).await.unwrap();
    assert_eq!(preview.changes, [], "{preview}");
    let text = preview.to_string();
    assert!(text.contains("apply_changes()"), "{text}");
    let approved = UpdateOptions::new().approve_repave(true);
    let updated = bench.driver.update(&next, &approved).await.unwrap();
    assert_eq!(updated.comparison.observed.new_nodes["edge-lab/workers"], 1);
    let preview = bench.driver.preview(&next).await.unwrap();
    assert!(
        !preview.to_string().contains("apply_changes()"),
        "{preview}"
    );
}

/// As the vendor's provider does it: until then Palette shows nothing of the change.
#[tokio::test(flavor = "multi_thread")]
async fn a_change_of_the_profile_waits_for_the_clusters_agent() {
    let bench = bench().await;
    let (mut document, _) = document();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    created(&bench, &document).await;
    let trouble = FaultKind::Trouble {
        trouble: Trouble::SilentAgent,
        seconds: Some(300),
    };
    let fault = Fault::new("PATCH", "/v1/spectroclusters/*/profiles", trouble);
    let _fault = inject_fault(&bench.testbed, fault.times(1));
    let profile = document.cluster_profile.as_mut().unwrap();
    profile.packs.push(PackOverride {
        name: "cni-calico".to_owned(),
        tag: None,
        values: "pack:\n  namespace: kube-system\nmanifests: {}\n".to_owned(),
    });
    let update = bench.driver.update(&document, &UpdateOptions::new());
    let (updated, events) = told(update).await;
    let took_s = updated.unwrap().comparison.observed.duration_s;
    let is_told = |event: &EventKind| matches!(event, EventKind::Step { message } if message.contains("agent"));
    assert!(
        events.iter().any(is_told) && took_s >= 300,
        "{took_s}: {events:#?}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn nothing_is_sent_while_a_change_waits_for_an_approval() {
    let bench = bench().await;
    let (document, _) = document();
    created(&bench, &document).await;
    let mut next = upgraded(&document);
    // An update that waits for an approval leaves its change with Palette.
    let mut update = bench.driver.update(&next, &UpdateOptions::new());
    while let Some(event) = update.next().await {
        if matches!(event.kind, EventKind::RepavePending { .. }) {
            break;
        }
    }
    drop(update);
    let unapproved = ApplyOptions::new();
    let before = changes(&bench.testbed).len();
    next.workers[0]
        .labels
        .insert("lab.test/more".into(), "yes".into());
    let refusal = bench.driver.apply(&next, &unapproved).await.unwrap_err();
    assert_eq!(refusal.code(), "APPROVAL_NEEDED");
    assert_eq!(sent(&bench, before), Vec::<String>::new());
    let approved = unapproved.approve_repave(true);
    bench.driver.apply(&next, &approved).await.unwrap();
    // The first and the last say on the cluster what is approved.
    let expected = ["metadata", "approve", "workers", "metadata"];
    assert_eq!(sent(&bench, before), expected);
}

/// An update waits for as long as it takes until somebody approves it, but not for a cluster that is on its way out.
#[tokio::test(flavor = "multi_thread")]
async fn whoever_waits_for_an_approval_hears_that_the_cluster_goes() {
    let bench = bench().await;
    let (document, _) = document();
    created(&bench, &document).await;
    let mut next = upgraded(&document);
    next.workers[0].size = 1;
    let mut update = bench.driver.update(&next, &UpdateOptions::new());
    while let Some(event) = update.next().await {
        if matches!(&event.kind, EventKind::Step { message } if message.contains("somebody approves"))
        {
            let palette = palette(&bench);
            let uid = palette
                .clusters()
                .find("edge-lab")
                .await
                .unwrap()
                .metadata
                .uid;
            palette.cluster(uid).delete().await.unwrap();
        }
    }
    let error = update.finish().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FailedState, "{error}");
    assert!(error.to_string().contains("somebody deletes"), "{error}");
}

/// How many nodes of a pool are new; and that, but for the time, all went as planned.
fn new_nodes(updated: &UpdatedCluster, pool: &str) -> u32 {
    let mut differences = updated.comparison.differences.iter();
    let is_as_planned = differences.all(|it| it.figure == Figure::Duration);
    assert!(is_as_planned, "{:?}", updated.comparison);
    let new_nodes = &updated.comparison.observed.new_nodes;
    let count = new_nodes.get(&format!("edge-lab/{pool}"));
    count.copied().unwrap_or(0)
}

/// By the values of the packs alone: what they say is known before anything is sent.
#[tokio::test(flavor = "multi_thread")]
async fn values_of_the_kubernetes_pack_replace_the_nodes_that_they_are_for() {
    let bench = bench().await;
    let (mut document, _) = document();
    let profile = document.cluster_profile.as_mut().unwrap();
    let with = |text: &str| {
        format!(
            "{}\nkubeadmconfig:\n{text}",
            profile.packs[0].values.trim_end()
        )
    };
    let texts = [
        with("  apiServer:\n    extraArgs:\n      profiling: \"false\"\n"),
        with("  apiServer:\n    extraArgs:\n      profiling: \"true\"\n"),
        with("  kubeletExtraArgs:\n    read-only-port: \"0\"\n"),
    ];
    profile.packs[0].values.clone_from(&texts[0]);
    created(&bench, &document).await;
    let approved = UpdateOptions::new().approve_repave(true);
    for (values, control_plane, workers) in
        [(&texts[0], 0, 0), (&texts[1], 3, 0), (&texts[2], 3, 2)]
    {
        let packs = &mut document.cluster_profile.as_mut().unwrap().packs;
        packs[0].values.clone_from(values);
        let preview = bench.driver.preview(&document).await.unwrap();
        assert_eq!(preview.replaces.len(), control_plane + workers, "{preview}");
        let updated = bench.driver.update(&document, &approved).await.unwrap();
        let replaced = ["control-plane", "workers"].map(|pool| new_nodes(&updated, pool) as usize);
        assert_eq!(replaced, [control_plane, workers], "{updated}");
    }
}

/// A variable that stands in the values of the Kubernetes pack replaces nodes, another one does not.
#[tokio::test(flavor = "multi_thread")]
async fn a_variable_in_the_kubernetes_pack_replaces_nodes() {
    let bench = bench().await;
    let names = ["region", "motto"].map(|name| VariableOptions::new().name(name));
    for (_, uid) in bench.testbed.palette().profile_versions() {
        let profile = palette(&bench).tenant().cluster_profile(uid);
        let variables = VariablesOptions::new().variables(names.clone());
        profile.update_variables(&variables).await.unwrap();
    }
    let (mut document, _) = document();
    let profile = document.cluster_profile.as_mut().unwrap();
    let values = profile.packs[0].values.trim_end().to_owned();
    profile.packs[0].values = format!("{values}\nregion: \"{{{{.spectro.var.region}}}}\"\n");
    for name in ["region", "motto"] {
        profile.variables.insert(name.into(), "west".into());
    }
    created(&bench, &document).await;
    for (name, replaced) in [("motto", 0), ("region", 5)] {
        let profile = document.cluster_profile.as_mut().unwrap();
        profile.variables.insert(name.into(), "east".into());
        let preview = bench.driver.preview(&document).await.unwrap();
        assert_eq!(preview.replaces.len(), replaced, "{name}: {preview}");
        let approved = UpdateOptions::new().approve_repave(true);
        let updated = bench.driver.update(&document, &approved).await.unwrap();
        let new = new_nodes(&updated, "control-plane") + new_nodes(&updated, "workers");
        assert_eq!(new as usize, replaced, "{name}: {updated}");
        assert_eq!(bench.driver.preview(&document).await.unwrap().changes, []);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn nobody_is_told_to_go_back_to_an_older_kubernetes() {
    let bench = bench().await;
    let (document, _) = document();
    created(&bench, &upgraded(&document)).await;
    // The document of before the upgrade, with and without the version that it named.
    let mut unnamed = document.clone();
    unnamed.kubernetes_version = None;
    for old in [document.clone(), unnamed] {
        let before = changes(&bench.testbed).len();
        let refusal = bench.driver.apply(&old, &ApplyOptions::new()).await;
        let refusal = refusal.unwrap_err();
        assert_eq!(refusal.code(), "E_DOWNGRADE", "{refusal}");
        let hint = refusal.hint().unwrap();
        assert!(hint.contains("1.33.4 or a later one"), "{hint}");
        assert_eq!(sent(&bench, before), Vec::<String>::new());
    }
    // The version by itself, with the old profile: its own version is no way out.
    let mut half = document;
    half.kubernetes_version = Some("1.33.4".parse().unwrap());
    let preview = bench.driver.preview(&half).await.unwrap();
    let text = preview.to_string();
    assert!(
        !preview.feasible && !text.contains("write \"1.32"),
        "{text}"
    );
}

/// Workers go first, then the control plane.
#[tokio::test(flavor = "multi_thread")]
async fn a_deletion_says_how_long_it_takes() {
    let bench = bench().await;
    let (mut document, _) = document();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    created(&bench, &document).await;
    // It takes a minute or two: on a busy machine it would be over before the first poll.
    bench.testbed.clock().set_speed(100.0).unwrap();
    let mut deletion = bench.driver.delete("edge-lab");
    let mut told = Vec::new();
    while let Some(event) = deletion.next().await {
        told.extend(event.left_s);
    }
    deletion.finish().await.unwrap();
    assert!(
        told.first()
            .is_some_and(|left_s| (60..=120).contains(left_s)),
        "{told:?}"
    );
    assert!(told.is_sorted_by(|a, b| a >= b), "{told:?}");
}

/// A cluster whose machines take a day to be erased leaves none of them over; but the name of its API server.
#[tokio::test(flavor = "multi_thread")]
async fn machines_that_are_erased_come_back_and_the_dns_name_stays() {
    let bench = bench().await;
    let (mut document, positions) = document();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    bench.driver.create(&document, &positions).await.unwrap();
    let maas = maas(&bench.testbed, bench.testbed.maas_api_key());
    let settings = maas.configuration();
    settings
        .set("enable_disk_erasing_on_release", json!(true))
        .await
        .unwrap();
    // As the provider does it when it creates a cluster.
    let palette = palette(&bench);
    let uid = palette
        .clusters()
        .find("edge-lab")
        .await
        .unwrap()
        .metadata
        .uid;
    let status = palette.cluster(uid).get().await.unwrap().status.unwrap();
    let host = status.api_endpoints[0].host.clone();
    let names = maas.dns_resources();
    names
        .create("edge-lab-two.lab.test", &CreateDnsResource::new())
        .await
        .unwrap();

    let mut deletion = bench.driver.delete("edge-lab");
    let mut is_erased = false;
    while let Some(event) = deletion.next().await {
        is_erased |= matches!(&event.kind, EventKind::Machine { to, .. } if to == "Disk erasing");
        assert_eq!(event.left_s, None, "nobody knows how long that takes");
    }
    let gone = deletion.finish().await.unwrap();
    assert!(is_erased);
    assert!(gone.duration_s >= 3600, "{gone}");
    assert_eq!(gone.leftovers, []);
    let [left] = gone.dns_names.as_slice() else {
        panic!("{gone}");
    };
    let names = names.list(&Default::default()).await.unwrap();
    let name = names.iter().find(|name| name.fqdn == host).unwrap();
    assert_eq!(
        (left.resource.kind, left.resource.name.as_str()),
        (ResourceKind::DnsName, host.as_str())
    );
    let command = format!("maas <profile> dnsresource delete {}", name.id);
    assert!(gone.to_string().contains(&command), "{gone}");
}

/// Palette asks MAAS for CPU, memory, zone, resource pool and tags, and for a long time only for one tag.
#[tokio::test(flavor = "multi_thread")]
async fn the_preflight_names_what_does_not_choose_machines() {
    let bench = bench().await;
    let (document, positions) = document();
    let warned = async |document: &ClusterDocument| -> Vec<String> {
        let preflight = bench.driver.preflight(document, &positions).await;
        let machines = preflight.check(CheckName::Machines).unwrap();
        let warnings = machines
            .problems
            .iter()
            .filter(|it| it.code == "E_UNSUPPORTED");
        warnings
            .map(|it| format!("{}: {} ({})", it.path, it.message, it.hint))
            .collect()
    };
    assert_eq!(warned(&document).await, Vec::<String>::new());
    let mut picky = document.clone();
    picky.workers[0].machines.min_disk_gb = 1_000;
    picky.workers[0].machines.tags = vec!["virtual".into(), "fast".into()];
    picky.control_plane.machines.arch = lifecycle_core::spec::Arch::Arm64;
    let found = warned(&picky).await;
    let all = found.join("\n");
    assert!(all.contains("/control_plane/machines/arch: "), "{all}");
    assert!(all.contains("resource pool of their own"), "{all}");
    assert!(
        all.contains("/workers/0/machines/tags: ") && all.contains("need fast and no other"),
        "{all}"
    );
    picky.workers[0].machines.tags.clear();
    let all = warned(&picky).await.join("\n");
    assert!(all.contains("/workers/0/machines/min_disk_gb: "), "{all}");
}

/// No machine is chosen by it, but the next comparison finds it as the document has it.
#[tokio::test(flavor = "multi_thread")]
async fn palette_keeps_the_least_size_of_a_disk() {
    let bench = bench().await;
    let (mut document, _) = document();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    document.workers[0].machines.min_disk_gb = 90;
    created(&bench, &document).await;
    let palette = palette(&bench);
    let found = palette.clusters().find("edge-lab").await.unwrap();
    let cluster = palette.cluster(found.metadata.uid).get().await.unwrap();
    let config = palette.cloud_config(cluster.cloud_config_uid().unwrap());
    let workers = config.node_pool("workers").get().await.unwrap();
    assert_eq!(workers.instance_type.min_disk_gib, Some(83));
    assert_eq!(bench.driver.preview(&document).await.unwrap().changes, []);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_gateway_takes_machines_of_60_gib() {
    let text = "\
schema_version: 1
name: edge-gateway
domain: lab.test
size: 1
machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192, min_disk_gb: 60}
network: {pod_cidr: 10.245.0.0/16}
";
    let (gateway, positions, warnings) = read_checked_gateway(text).unwrap();
    assert!(
        warnings[0].to_string().contains("min_disk_gb: 65"),
        "{warnings:?}"
    );
    let bench = bench().await;
    let folder = tempfile::tempdir().unwrap();
    let install = || {
        bench
            .driver
            .install_gateway(&gateway, &positions, folder.path().join("gateway.yaml"))
    };
    let installed = install().await.unwrap();
    let palette = palette(&bench).tenant();
    let cluster = palette.cluster(installed.cluster_uid).get().await.unwrap();
    let config = palette.cloud_config(cluster.cloud_config_uid().unwrap());
    let pools = config.node_pools().await.unwrap();
    assert_eq!(pools[0].instance_type.min_disk_gib, Some(60));
    assert_eq!(install().await.unwrap().changes, [], "its nodes stay");
}

/// Other machines and another pool come together with another Kubernetes: no node is made twice, as the preview says.
#[tokio::test(flavor = "multi_thread")]
async fn a_mixed_change_goes_as_previewed() {
    let bench = bench().await;
    let (mut document, _) = document();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    created(&bench, &document).await;
    let mut next = upgraded(&document);
    let mut batch = next.workers[0].clone();
    batch.name = "batch".into();
    next.workers.push(batch);
    next.workers[0].machines.min_cpu = 4;
    let approved = UpdateOptions::new().approve_repave(true);
    let updated = bench.driver.update(&next, &approved).await.unwrap();
    assert_eq!(updated.comparison.differences, [], "{updated:?}");
}

/// The vendor's provider has the disks of released machines erased since its pull request 390, which takes hours.
#[tokio::test(flavor = "multi_thread")]
async fn an_update_does_not_wait_until_disks_are_erased() {
    let bench = bench().await;
    let palette = bench.testbed.palette();
    let mut rules = palette.rules();
    rules.erases_disks = true;
    palette.set_rules(rules);
    let (mut document, _) = document();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    created(&bench, &document).await;
    document.workers[0].machines.min_cpu = 4;
    let approved = UpdateOptions::new().approve_repave(true);
    let updated = bench.driver.update(&document, &approved).await.unwrap();
    assert_eq!(updated.comparison.differences, [], "{updated:?}");
    let text = updated.to_string();
    assert!(text.contains("MAAS is still erasing the disks"), "{text}");

    let name = &document.name;
    let mut deletion = bench.driver.delete(name);
    let mut seen_ms = None;
    while let Some(event) = deletion.next().await {
        if event.to_string().contains("Disk erasing") {
            seen_ms.get_or_insert(event.at_ms);
        }
        let is_known = seen_ms.is_some_and(|seen_ms| event.at_ms > seen_ms + 5000);
        assert!(!is_known || event.left_s.is_none(), "{event:?}");
    }
    assert!(seen_ms.is_some());
    assert_eq!(deletion.await.unwrap().leftovers, []);
}
