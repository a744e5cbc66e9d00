//! Surprising behavior of Palette and its MAAS provider, taken from the vendor's documentation and source. Previews,
//! updates and hints must account for it.

use std::collections::BTreeSet;

use lifecycle_core::spec::{ClusterDocument, PackOverride};
use lifecycle_driver::document::read_checked_gateway;
use lifecycle_driver::{
    AppliedCluster, ApplyOptions, CheckName, Difference, EventKind, Figure, ResourceKind,
};
use maas_client::CreateDnsResource;
use palette_client::{ApplyAction, ClusterFilter, VariableOptions, VariablesOptions};
use sdk_transport::ErrorKind;
use serde_json::json;
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

use crate::support::event_collection::differences_from_plan;
use crate::support::event_collection::run_with_events;
use crate::support::fault_injection::inject_fault;
use crate::support::palette_fixture::{
    PaletteFixture, create_cluster, start_palette, start_palette_with, start_palette_with_cluster,
    start_palette_with_spares,
};
use crate::support::profiles_fixture::whole_kubernetes_values;
use crate::support::request_history::write_summaries;
use crate::support::running_clock::maas_client;
use crate::support::sample_documents::example_cluster;
use crate::support::virtual_network::palette_builder;

fn with_newer_profile(document: &ClusterDocument) -> ClusterDocument {
    let mut next = document.clone();
    next.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    next.kubernetes_version = None;
    next
}

fn external_client(fixture: &PaletteFixture) -> palette_client::Client {
    palette_builder(&fixture.testbed)
        .api_key(fixture.testbed.palette_api_key())
        .project(fixture.testbed.palette().project_name())
        .build()
        .unwrap()
}

/// The Palette UIDs of a pool's nodes.
fn pool_node_uids(look: &lifecycle_driver::Status, pool: &str) -> BTreeSet<String> {
    look.pool(pool).map(|node| node.uid.clone()).collect()
}

/// The last path segment of each write request, skipping the first `after` writes.
fn written_endpoints(fixture: &PaletteFixture, after: usize) -> Vec<String> {
    let calls = write_summaries(&fixture.testbed).into_iter().skip(after);
    let end = |call: String| call.rsplit('/').next().unwrap().to_owned();
    calls.map(end).collect()
}

/// Palette keeps records of deleted clusters, and lists virtual clusters together with physical ones.
#[tokio::test(start_paused = true)]
async fn lookup_by_name_ignores_deleted_and_virtual_clusters() {
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    let fixture = start_palette_with_cluster(&document).await;
    fixture.driver.delete("edge-lab").await.unwrap();
    let inside = fixture.testbed.palette().add_virtual_cluster("edge-lab");
    let preview = fixture.driver.preview(&document).await.unwrap();
    assert!(preview.is_new, "{preview}");

    let clusters = external_client(&fixture).clusters();
    let names = |nested| ClusterFilter::new().name("edge-lab").nested(nested);
    let found = clusters.list(&names(true)).collect_all().await.unwrap();
    let found = found.complete().unwrap();
    assert_eq!((found.len(), &found[0].metadata.uid), (1, &inside));
    let others = clusters.list(&names(false)).collect_all().await.unwrap();
    assert_eq!(others.len(), 0);
}

/// `skip_update` has to be sent before the new profile. The pool catches up when the flag is cleared.
#[tokio::test(start_paused = true)]
async fn pool_with_skip_update_flag_is_not_upgraded_until_the_flag_is_cleared() {
    let (document, _) = example_cluster();
    let fixture = start_palette_with_spares(&document).await;
    let mut next = with_newer_profile(&document);
    next.workers[0].skip_update = true;
    let preview = fixture.driver.preview(&next).await.unwrap();
    assert_eq!(preview.replaces.len(), 3, "the control plane's: {preview}");
    assert!(preview.feasible && preview.needs_approval, "{preview}");

    let before = write_summaries(&fixture.testbed).len();
    let approved = ApplyOptions::new().approve_repave(true);
    let update = Update::run(&fixture, &next).await;
    assert_eq!(
        written_endpoints(&fixture, before),
        [
            "metadata", "metadata", "metadata", "workers", "profiles", "approve", "metadata",
            "metadata"
        ],
        "the pool first, between the writes of the records"
    );
    assert_eq!(update.count_new_nodes(), [3, 0]);

    let mut later = next.clone();
    later.workers[0].skip_update = false;
    let preview = fixture.driver.preview(&later).await.unwrap();
    assert_eq!(preview.replaces.len(), 2, "the workers: {preview}");
    assert!(preview.changes[0].replaces_nodes(), "{preview}");
    let old = pool_node_uids(&update.applied.look, "workers");
    let caught_up = fixture.driver.apply(&later, &approved).await.unwrap();
    assert!(pool_node_uids(&caught_up.look, "workers").is_disjoint(&old));

    // With no update to catch up on, the nodes stay and the driver does not wait for replacements.
    let back = fixture.driver.apply(&next, &approved).await.unwrap();
    let again = fixture.driver.apply(&later, &approved).await.unwrap();
    assert_eq!(
        pool_node_uids(&again.look, "workers"),
        pool_node_uids(&back.look, "workers")
    );
}

/// Three of the changes replace nodes. All are sent before the cluster agent sees the first, so each node is replaced
/// once.
#[tokio::test(start_paused = true)]
async fn several_changes_in_one_update_replace_each_node_only_once() {
    let (document, _) = example_cluster();
    let fixture = start_palette_with_spares(&document).await;
    let before = write_summaries(&fixture.testbed).len();
    let mut next = with_newer_profile(&document);
    next.tags = vec!["env:lab".into()];
    next.ssh_keys.push("ssh-rsa BBBBB second@lab.test".into());
    next.workers[0]
        .labels
        .insert("lab.test/more".into(), "yes".into());
    next.features.backup_policy = None;
    let approved = ApplyOptions::new().approve_repave(true);
    let clock = fixture.testbed.clock();
    clock.pause();
    let mut update = fixture.driver.apply(&next, &approved);
    let mut events = Vec::new();
    while let Some(event) = update.next().await {
        events.push(event.kind.clone());
        if matches!(&event.kind, EventKind::Step { message } if message.contains("waiting for the update to finish"))
        {
            clock.resume();
        }
    }
    update.finish().await.unwrap();
    // One write of the metadata sets the tags. The others start and end the records of the approval, of the two groups
    // of requests, and of the names that the document sets.
    let expected = [
        "metadata",
        "metadata",
        "metadata",
        "metadata",
        "backup",
        "profiles",
        "approve",
        "metadata",
        "clusterConfig",
        "workers",
        "metadata",
        "metadata",
        "metadata",
    ];
    assert_eq!(written_endpoints(&fixture, before), expected);
    let is_gone =
        |event: &&EventKind| matches!(event, EventKind::Node { state, .. } if state == "Gone");
    assert_eq!(events.iter().filter(is_gone).count(), 5, "{events:#?}");
}

/// A profile that was downloaded but not applied is applied if the document asks for it, and reported otherwise.
#[tokio::test(start_paused = true)]
async fn preview_warns_of_a_deferred_profile_update_until_it_is_applied() {
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    let fixture = start_palette_with_cluster(&document).await;
    let next = with_newer_profile(&document);
    let later = fixture.driver.profile_options(&document, &next).await;
    let later = later.unwrap().apply(ApplyAction::Later);
    let palette = external_client(&fixture);
    let found = palette.clusters().find("edge-lab").await.unwrap();
    let cluster = palette.cluster(found.metadata.uid);
    cluster.update_profiles(&later).await.unwrap();

    let preview = fixture.driver.preview(&document).await.unwrap();
    assert_eq!(preview.changes, [], "{preview}");
    let text = preview.to_string();
    assert!(text.contains("apply_changes()"), "{text}");
    assert_eq!(Update::run(&fixture, &next).await.count_new_nodes(), [1, 1]);
    let preview = fixture.driver.preview(&next).await.unwrap();
    assert!(
        !preview.to_string().contains("apply_changes()"),
        "{preview}"
    );
}

/// The vendor's provider waits too: Palette shows nothing of the change until the agent has picked it up.
#[tokio::test(start_paused = true)]
async fn profile_update_waits_for_the_cluster_agent() {
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    let fixture = start_palette_with_cluster(&document).await;
    let trouble = FaultKind::Trouble {
        trouble: Trouble::SilentAgent,
        seconds: Some(300),
    };
    let fault = Fault::new("PATCH", "/v1/spectroclusters/*/profiles", trouble);
    let _fault = inject_fault(&fixture.testbed, fault.times(1));
    let profile = document.cluster_profile.as_mut().unwrap();
    profile.packs.push(
        PackOverride::new("cni-calico").values("pack:\n  namespace: kube-system\nmanifests: {}\n"),
    );
    let update = fixture
        .driver
        .apply(&document, &ApplyOptions::new().ignore_blockers(true));
    let (updated, events) = run_with_events(update).await;
    let took_s = updated.unwrap().duration_s;
    let is_reported = |event: &EventKind| matches!(event, EventKind::Step { message } if message.contains("agent"));
    assert!(
        events.iter().any(is_reported) && took_s >= 300,
        "{took_s}: {events:#?}"
    );
}

#[tokio::test(start_paused = true)]
async fn pending_repave_approval_blocks_further_writes() {
    let (document, _) = example_cluster();
    let fixture = start_palette_with_spares(&document).await;
    let mut next = with_newer_profile(&document);
    // An update that waits for approval leaves its change pending in Palette.
    let mut update = fixture
        .driver
        .apply(&next, &ApplyOptions::new().wait_for_approval(true));
    while let Some(event) = update.next().await {
        if matches!(event.kind, EventKind::RepavePending { .. }) {
            break;
        }
    }
    drop(update);
    let unapproved = ApplyOptions::new();
    let before = write_summaries(&fixture.testbed).len();
    next.workers[0]
        .labels
        .insert("lab.test/more".into(), "yes".into());
    let refusal = fixture.driver.apply(&next, &unapproved).await.unwrap_err();
    assert_eq!(refusal.code(), "APPROVAL_NEEDED");
    assert_eq!(written_endpoints(&fixture, before), Vec::<String>::new());
    let approved = unapproved.approve_repave(true);
    fixture.driver.apply(&next, &approved).await.unwrap();
    // The metadata writes record the approval and the new label, remove the approval, and end the record of the rollout.
    let expected = [
        "metadata", "approve", "metadata", "workers", "metadata", "metadata",
    ];
    assert_eq!(written_endpoints(&fixture, before), expected);
}

/// The wait for approval has no timeout, so it has to notice a deletion.
#[tokio::test(start_paused = true)]
async fn wait_for_approval_fails_if_the_cluster_is_deleted() {
    let (document, _) = example_cluster();
    let fixture = start_palette_with_cluster(&document).await;
    let mut next = with_newer_profile(&document);
    next.workers[0].size = 1;
    let mut update = fixture
        .driver
        .apply(&next, &ApplyOptions::new().wait_for_approval(true));
    while let Some(event) = update.next().await {
        if matches!(&event.kind, EventKind::Step { message } if message.contains("waiting for repave approval"))
        {
            let palette = external_client(&fixture);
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
    assert!(
        error
            .to_string()
            .contains("another user or process deleted the cluster"),
        "{error}"
    );
}

/// An approved `apply`, with what it did to the nodes.
struct Update {
    applied: AppliedCluster,
    /// The pool of each node that has appeared, including those that were replaced again.
    new_nodes: Vec<String>,
    differences: Vec<Difference>,
}

impl Update {
    async fn run(fixture: &PaletteFixture, document: &ClusterDocument) -> Self {
        let approved = ApplyOptions::new().approve_repave(true);
        let clusters = || fixture.testbed.palette().clusters();
        let nodes = || clusters().into_iter().flat_map(|cluster| cluster.nodes);
        let mut known: BTreeSet<String> = nodes().map(|node| node.uid).collect();

        let mut operation = fixture.driver.apply(document, &approved);
        let (mut events, mut new_nodes) = (Vec::new(), Vec::new());
        while let Some(event) = operation.next().await {
            events.push(event.kind);
            let appeared = nodes().filter(|node| known.insert(node.uid.clone()));
            new_nodes.extend(appeared.map(|node| node.pool));
        }
        Self {
            applied: operation.finish().await.unwrap(),
            new_nodes,
            differences: differences_from_plan(&events),
        }
    }

    /// Counts the new nodes of the control plane and of the workers.
    fn count_new_nodes(&self) -> [usize; 2] {
        ["control-plane", "workers"]
            .map(|pool| self.new_nodes.iter().filter(|it| *it == pool).count())
    }

    fn assert_counts_match_plan(&self) {
        let mut differences = self.differences.iter();
        let is_as_planned = differences.all(|it| it.figure == Figure::Duration);
        assert!(is_as_planned, "{:?}", self.differences);
    }
}

/// The preview predicts the affected pools from the pack values alone, before anything is sent.
#[tokio::test(start_paused = true)]
async fn changed_kubernetes_pack_values_repave_only_the_affected_pools() {
    let (mut document, _) = example_cluster();
    let profile = document.cluster_profile.as_mut().unwrap();
    let with = |old: &str, new: &str| Some(whole_kubernetes_values("").replace(old, new));
    let texts = [
        Some(whole_kubernetes_values("")),
        with("profiling: \"false\"", "profiling: \"true\""),
        with("max-pods: \"110\"", "max-pods: \"120\""),
    ];
    profile.packs[0].values.clone_from(&texts[0]);
    let fixture = start_palette_with_spares(&document).await;
    for (values, control_plane, workers) in
        [(&texts[0], 0, 0), (&texts[1], 3, 0), (&texts[2], 3, 2)]
    {
        let packs = &mut document.cluster_profile.as_mut().unwrap().packs;
        packs[0].values.clone_from(values);
        let preview = fixture.driver.preview(&document).await.unwrap();
        assert_eq!(preview.replaces.len(), control_plane + workers, "{preview}");
        let update = Update::run(&fixture, &document).await;
        update.assert_counts_match_plan();
        assert_eq!(update.count_new_nodes(), [control_plane, workers]);
    }
}

/// A variable that the Kubernetes pack does not use replaces no node.
#[tokio::test(start_paused = true)]
async fn changing_a_profile_variable_used_in_the_kubernetes_pack_replaces_nodes() {
    let fixture = start_palette_with(testbed::Testbed::builder().healthy(true)).await;
    let names = ["region", "motto"].map(|name| VariableOptions::new().name(name));
    for (_, uid) in fixture.testbed.palette().profile_versions() {
        let profile = external_client(&fixture).tenant().cluster_profile(uid);
        let variables = VariablesOptions::new().variables(names.clone());
        profile.update_variables(&variables).await.unwrap();
    }
    let (mut document, _) = example_cluster();
    let profile = document.cluster_profile.as_mut().unwrap();
    profile.packs[0].values = Some(whole_kubernetes_values(
        "region: \"{{.spectro.var.region}}\"\n",
    ));
    for name in ["region", "motto"] {
        profile.variables.insert(name.into(), "west".into());
    }
    create_cluster(&fixture, &document).await;
    for (name, replaced) in [("motto", 0), ("region", 5)] {
        let profile = document.cluster_profile.as_mut().unwrap();
        profile.variables.insert(name.into(), "east".into());
        let preview = fixture.driver.preview(&document).await.unwrap();
        assert_eq!(preview.replaces.len(), replaced, "{name}: {preview}");
        let update = Update::run(&fixture, &document).await;
        update.assert_counts_match_plan();
        assert_eq!(update.new_nodes.len(), replaced, "{name}");
        assert_eq!(fixture.driver.preview(&document).await.unwrap().changes, []);
    }
}

#[tokio::test(start_paused = true)]
async fn kubernetes_downgrade_is_rejected_with_a_hint_to_keep_the_newer_version() {
    let (document, _) = example_cluster();
    let fixture = start_palette_with_cluster(&with_newer_profile(&document)).await;
    // Apply the document from before the upgrade, with and without its explicit version.
    let mut unnamed = document.clone();
    unnamed.kubernetes_version = None;
    for old in [document.clone(), unnamed] {
        let before = write_summaries(&fixture.testbed).len();
        let refusal = fixture.driver.apply(&old, &ApplyOptions::new()).await;
        let refusal = refusal.unwrap_err();
        assert_eq!(refusal.code(), "E_DOWNGRADE", "{refusal}");
        let hint = refusal.hint().unwrap();
        assert!(hint.contains("1.33.4 or later"), "{hint}");
        assert_eq!(written_endpoints(&fixture, before), Vec::<String>::new());
    }
    // With the new version and the old profile, the hint must not suggest the profile's older version.
    let mut half = document;
    half.kubernetes_version = Some("1.33.4".parse().unwrap());
    let preview = fixture.driver.preview(&half).await.unwrap();
    let text = preview.to_string();
    assert!(
        !preview.feasible && !text.contains("set `kubernetes_version: \"1.32"),
        "{text}"
    );
}

/// Workers are deleted first, then the control plane.
#[tokio::test(start_paused = true)]
async fn deletion_reports_a_decreasing_time_estimate() {
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    let fixture = start_palette_with_cluster(&document).await;
    // Deletion takes a minute or two. At full speed on a busy test host, it would be over before the first poll.
    fixture.testbed.clock().set_speed(100.0).unwrap();
    let mut deletion = fixture.driver.delete("edge-lab");
    let mut estimates = Vec::new();
    while let Some(event) = deletion.next().await {
        estimates.extend(event.left_s);
    }
    deletion.finish().await.unwrap();
    assert!(
        estimates
            .first()
            .is_some_and(|left_s| (60..=120).contains(left_s)),
        "{estimates:?}"
    );
    assert!(estimates.is_sorted_by(|a, b| a >= b), "{estimates:?}");
}

/// Erasure can take a day, but no machine is left over. The DNS name of the API server is.
#[tokio::test(start_paused = true)]
async fn deletion_reports_the_leftover_dns_name_after_waiting_for_disk_erasure() {
    let fixture = start_palette().await;
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    fixture
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    let maas = maas_client(&fixture.testbed, fixture.testbed.maas_api_key());
    let settings = maas.configuration();
    settings
        .set("enable_disk_erasing_on_release", json!(true))
        .await
        .unwrap();
    // The provider creates a DNS name for each cluster's API server.
    let palette = external_client(&fixture);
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

    let mut deletion = fixture.driver.delete("edge-lab");
    let mut is_erased = false;
    while let Some(event) = deletion.next().await {
        is_erased |= matches!(&event.kind, EventKind::Machine { to, .. } if to == "Disk erasing");
        assert_eq!(event.left_s, None, "the duration of erasure is unknown");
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

/// Palette allocates only by CPU, memory, zone, resource pool and tags. Older versions use only one tag.
#[tokio::test(start_paused = true)]
async fn preflight_warns_about_constraints_that_palette_ignores() {
    let fixture = start_palette().await;
    let (document, positions) = example_cluster();
    let warned = async |document: &ClusterDocument| -> Vec<String> {
        let preflight = fixture.driver.check((document, &positions)).await;
        let machines = preflight.check(CheckName::Machines).unwrap();
        let warnings = machines
            .problems
            .iter()
            .filter(|it| ["E_UNSUPPORTED", "E_UNSENT_CONSTRAINT"].contains(&&*it.code));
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
    assert!(all.contains("add that tag to `machines.tags`"), "{all}");
    assert!(
        all.contains("/workers/0/machines/tags: ") && all.contains(r#"have only the tag "fast""#),
        "{all}"
    );
    picky.workers[0].machines.tags.clear();
    let all = warned(&picky).await.join("\n");
    assert!(all.contains("/workers/0/machines/min_disk_gb: "), "{all}");
}

/// Palette does not allocate by disk size, but it stores the value, so the next diff is empty.
#[tokio::test(start_paused = true)]
async fn min_disk_gb_round_trips_through_palette() {
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    document.workers[0].machines.min_disk_gb = 90;
    let fixture = start_palette_with_cluster(&document).await;
    let palette = external_client(&fixture);
    let found = palette.clusters().find("edge-lab").await.unwrap();
    let cluster = palette.cluster(found.metadata.uid).get().await.unwrap();
    let config = palette.cloud_config(cluster.cloud_config_uid().unwrap());
    let workers = config.node_pool("workers").get().await.unwrap();
    assert_eq!(workers.instance_type.min_disk_gib, Some(83));
    assert_eq!(fixture.driver.preview(&document).await.unwrap().changes, []);
}

#[tokio::test(start_paused = true)]
async fn gateway_minimum_disk_size_is_sent_to_palette_as_60_gib() {
    let text = "\
schema_version: 1
name: edge-gateway
domain: lab.test
size: 1
machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192, min_disk_gb: 60}
network: {pod_cidr: 10.245.0.0/16}
";
    let (gateway, _, warnings) = read_checked_gateway(text).unwrap();
    assert!(
        warnings[0].to_string().contains("min_disk_gb: 65"),
        "{warnings:?}"
    );
    let fixture = start_palette().await;
    let folder = tempfile::tempdir().unwrap();
    let install = || {
        fixture
            .driver
            .clone()
            .gateway_manifest(folder.path().join("gateway.yaml"))
            .apply(&gateway, &ApplyOptions::new())
    };
    let installed = install().await.unwrap();
    let palette = external_client(&fixture).tenant();
    let cluster = palette.cluster(installed.cluster_uid).get().await.unwrap();
    let config = palette.cloud_config(cluster.cloud_config_uid().unwrap());
    let pools = config.node_pools().await.unwrap();
    assert_eq!(pools[0].instance_type.min_disk_gib, Some(60));
    assert_eq!(install().await.unwrap().changes, [], "its nodes stay");
}

/// New machine requirements and a new pool are combined with an upgrade. No node is built twice.
#[tokio::test(start_paused = true)]
async fn upgrade_combined_with_pool_changes_matches_its_preview() {
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    let fixture = start_palette_with_cluster(&document).await;
    let mut next = with_newer_profile(&document);
    let mut batch = next.workers[0].clone();
    batch.name = "batch".into();
    next.workers.push(batch);
    next.workers[0].machines.min_cpu = 4;
    let update = Update::run(&fixture, &next).await;
    assert_eq!(update.differences, []);
}

/// Since its pull request 390, the vendor's provider erases the disks of released machines, which takes hours.
#[tokio::test(start_paused = true)]
async fn update_does_not_wait_for_disk_erasure() {
    let fixture = start_palette().await;
    let palette = fixture.testbed.palette();
    let mut rules = palette.rules();
    rules.erases_disks = true;
    palette.set_rules(rules);
    let (mut document, _) = example_cluster();
    document.control_plane.size = 1;
    document.workers[0].size = 1;
    create_cluster(&fixture, &document).await;
    document.workers[0].machines.min_cpu = 4;
    let update = Update::run(&fixture, &document).await;
    assert_eq!(update.differences, []);
    let mut machines = update.applied.look.machines.iter();
    assert!(machines.any(|it| it.status == lifecycle_core::MachineStatus::DiskErasing));

    let name = &document.name;
    let mut deletion = fixture.driver.delete(name);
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
