//! Changes to each field of a running cluster. A change is applied, rejected with a hint, or read only by checks.

use std::collections::BTreeSet;

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ignored_fields::ignored_cluster_values;
use lifecycle_core::spec::{Field, POOLS_FIELDS, Replaces};
use lifecycle_driver::document::read_cluster;
use lifecycle_driver::{ApplyOptions, Change, EDITS, Edit, EventKind, Problem};
use testbed::{Fault, FaultKind};

use crate::support::event_collection::run_with_events;
use crate::support::fault_injection::inject_fault;
use crate::support::field_edits::{
    cluster_schema_fields, full_document, parse_cluster, with_changed_field,
};
use crate::support::palette_fixture::{
    create_cluster, project_client, start_palette, start_palette_with_cluster,
};
use crate::support::profiles_fixture::{publish_example_profiles, whole_kubernetes_values};
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::EXAMPLE;
use crate::support::schema_fields::schema_field_paths;

/// Whether the field table says that changing `field` replaces nodes. `None` if that depends on the change.
fn replaces_nodes(field: &str) -> Option<bool> {
    let depends = [
        // Depends on which packs of the profile change.
        "/cluster_profile",
        "/update_order",
        "/max_lost",
        // Depends on which updates the pool has skipped.
        "/workers/*/skip_update",
        // The new pool replaces the old pool as a whole.
        "/workers/*/name",
    ];
    let depends = depends.iter().any(|it| field.starts_with(it));
    let replaces = Field::of_cluster(field)
        .unwrap()
        .replaces(ManagedBy::Palette);
    (!depends).then_some(replaces != Replaces::Nothing)
}

#[test]
fn every_cluster_field_declares_how_a_change_to_it_is_applied() {
    let listed: Vec<&str> = EDITS
        .iter()
        .flat_map(|(_, fields)| fields.iter().copied())
        .collect();
    let known: BTreeSet<String> = listed.iter().map(|field| (*field).to_owned()).collect();
    assert_eq!(known.len(), listed.len(), "a field is listed twice");
    let schema = cluster_schema_fields();
    let (new, gone): (Vec<_>, Vec<_>) = (
        schema.difference(&known).collect(),
        known.difference(&schema).collect(),
    );
    assert!(
        new.is_empty(),
        "say in the table of fields (lifecycle-core/src/spec/fields.rs) what an update makes of {new:?}"
    );
    assert!(gone.is_empty(), "not in the schema: {gone:?}");
}

#[test]
fn every_machine_pools_field_declares_whether_changing_it_replaces_machines() {
    let schema = include_str!("../../../../lifecycle-core/schemas/pools-document.json");
    let listed = POOLS_FIELDS.iter().map(|(field, _)| (*field).to_owned());
    let (listed, known): (BTreeSet<_>, _) = (listed.collect(), schema_field_paths(schema));
    let odd: Vec<_> = listed.symmetric_difference(&known).collect();
    assert!(
        odd.is_empty(),
        "run `make generate`, and have one row in POOLS_FIELDS for each field: {odd:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn no_field_change_is_silently_ignored() {
    let fixture = start_palette().await;
    let whole = full_document();
    publish_example_profiles(&fixture.testbed).await;
    create_cluster(&fixture, &parse_cluster(&whole)).await;
    let unchanged = fixture
        .driver
        .preview(&parse_cluster(&whole))
        .await
        .unwrap();
    assert_eq!(
        (unchanged.changes, unchanged.warnings),
        (vec![], vec![]),
        "Palette returns every field that was sent"
    );
    let sent = write_summaries(&fixture.testbed);
    let uid = &fixture.testbed.palette().profile_versions()[1].1;
    let mut wrong = Vec::new();
    for field in cluster_schema_fields() {
        if field == "/schema_version" {
            continue; // It has only one valid value.
        }
        let changed = with_changed_field(&whole, &field, uid);
        let outcome = fixture.driver.preview(&changed).await.unwrap();
        let names = |problem: &Problem| {
            !problem.path.is_empty()
                && Edit::of(&problem.path) == Edit::of(&field.replace('*', "0"))
        };
        let is_right = match (Edit::of(&field).unwrap(), outcome.blockers.first()) {
            _ if !ignored_cluster_values(&changed, ManagedBy::Palette).is_empty() => outcome
                .blockers
                .iter()
                .any(|it| names(it) && it.code == "E_UNSUPPORTED"),
            // The simulator has only one profile, no machine of another architecture, and no VM host.
            (Edit::CarriedOut, Some(blocker)) if field == "/cluster_profile/name" => blocker
                .message
                .contains(r#"cluster profile "another" not found"#),
            (Edit::CarriedOut, Some(blocker)) if field == "/cluster_profile/scope" => {
                blocker.message.contains("not found in the project scope")
            }
            (Edit::CarriedOut, Some(blocker)) if field == "/features/backup_policy/location" => {
                blocker
                    .message
                    .contains(r#"backup location "another" not found"#)
            }
            (Edit::CarriedOut, Some(blocker))
                if field.ends_with("/arch") || field.ends_with("/on_vm_hosts") =>
            {
                blocker.code == "E_CAPACITY"
            }
            // A plan that lacks suitable machines still lists its changes.
            (Edit::CarriedOut, _)
                if outcome
                    .blockers
                    .iter()
                    .all(|it| ["E_CAPACITY", "E_UNSENT_CONSTRAINT"].contains(&&*it.code)) =>
            {
                let replaces = outcome.changes.iter().any(Change::replaces_nodes);
                !outcome.changes.is_empty()
                    && replaces_nodes(&field).is_none_or(|it| it == replaces)
            }
            (Edit::Refused(_), Some(_)) => {
                let mut blockers = outcome.blockers.iter();
                blockers.any(|blocker| names(blocker) && !blocker.hint.is_empty())
            }
            (Edit::OnlyRead(_), _) if field == "/name" => outcome.is_new,
            (Edit::OnlyRead(_), None) if field == "/project" => !outcome.has_changes(),
            (Edit::OnlyRead(_), None) => {
                outcome.changes.is_empty() && outcome.warnings.iter().any(names)
            }
            _ => false,
        };
        if !is_right {
            wrong.push(format!("{field}: {outcome}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
    assert_eq!(
        write_summaries(&fixture.testbed),
        sent,
        "previews change nothing"
    );
}

#[tokio::test(start_paused = true)]
async fn all_supported_field_changes_converge_in_one_update() {
    let fixture = start_palette().await;
    let mut document = full_document();
    publish_example_profiles(&fixture.testbed).await;
    create_cluster(&fixture, &parse_cluster(&document)).await;
    let uid = &fixture.testbed.palette().profile_versions()[1].1;
    // The simulator has only one profile, and too few machines that match all changes at once.
    let impossible = [
        "/cluster_profile/name",
        "/cluster_profile/uid",
        "/cluster_profile/scope",
        "/workers/*/name",
        "/features/backup_policy/location",
        "/arch",
        "/on_vm_hosts",
        "/resource_pool",
        "/machines/tags",
    ];
    for field in cluster_schema_fields() {
        let can_be = Edit::of(&field) == Some(Edit::CarriedOut)
            && !impossible.iter().any(|end| field.ends_with(end));
        if can_be {
            document = serde_json::to_value(with_changed_field(&document, &field, uid)).unwrap();
        }
    }
    let document = parse_cluster(&document);
    // The edits give the values of one pack to another.
    let options = ApplyOptions::new()
        .approve_repave(true)
        .ignore_blockers(true);
    let (updated, events) = run_with_events(fixture.driver.apply(&document, &options)).await;
    let updated = updated.unwrap_or_else(|error| {
        let last = &events[events.len().saturating_sub(30)..];
        panic!("{error}\n{last:#?}")
    });
    assert_eq!(updated.changes.len(), 14, "{:?}", updated.changes);
    let again = fixture.driver.preview(&document).await.unwrap();
    assert_eq!(again.changes, []);
}

#[tokio::test(start_paused = true)]
async fn unsupported_changes_are_reported_with_line_numbers_before_any_write() {
    let (document, _) = read_cluster(EXAMPLE).unwrap();
    let fixture = start_palette_with_cluster(&document).await;
    let sent = write_summaries(&fixture.testbed);
    let text = EXAMPLE
        .replace("domain: lab.test", "domain: maas")
        .replace("pod_cidr: 10.244.0.0/16", "pod_cidr: 10.200.0.0/16")
        .replace("lab.test/tier: standard", "lab.test/tier: gold");
    let (document, positions) = read_cluster(&text).unwrap();
    let updating = fixture
        .driver
        .apply((&document, &positions), &ApplyOptions::new());
    let error = run_with_events(updating).await.0.unwrap_err();
    assert_eq!(error.code(), "E_UNSUPPORTED");
    let problems = error.details().unwrap()["problems"].clone();
    let line = |needle: &str| 1 + text.lines().position(|line| line.contains(needle)).unwrap();
    let reported: Vec<(&str, u64)> = problems
        .as_array()
        .unwrap()
        .iter()
        .map(|problem| {
            let line = problem["position"]["line"].as_u64().unwrap();
            (problem["path"].as_str().unwrap(), line)
        })
        .collect();
    let expected = [
        ("/domain", line("domain: maas") as u64),
        ("/network/pod_cidr", line("pod_cidr:") as u64),
    ];
    assert_eq!(reported, expected);
    let message = problems[0]["evidence"][0]["value"].as_str().unwrap();
    assert!(
        message.contains("`domain` is lab.test in the cluster and maas in the document"),
        "{message}"
    );
    assert_eq!(
        write_summaries(&fixture.testbed),
        sent,
        "not even the label"
    );
}

/// Either difference would replace all nodes if it were sent to Palette.
#[tokio::test(start_paused = true)]
async fn cosmetic_edits_to_ssh_keys_and_pack_values_cause_no_update() {
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    document
        .ssh_keys
        .push("ssh-rsa BBBBB second@lab.test".into());
    let profile = document.cluster_profile.as_mut().unwrap();
    let values = &whole_kubernetes_values("");
    profile.packs = vec![lifecycle_core::spec::PackOverride::new("kubernetes").values(values)];
    let fixture = start_palette_with_cluster(&document).await;
    document.ssh_keys.reverse();
    document.ssh_keys[0] = "ssh-rsa BBBBB another@laptop".into();
    let packs = &mut document.cluster_profile.as_mut().unwrap().packs;
    packs[0].values = Some(format!("# for the lab\n{}", values.replace('\n', "\r\n")));
    let preview = fixture.driver.preview(&document).await.unwrap();
    assert_eq!(preview.changes, []);
    document.ssh_keys.pop();
    let preview = fixture.driver.preview(&document).await.unwrap();
    assert!(preview.changes[0].replaces_nodes(), "{preview}");
}

/// The CIDR is only in the document, not in the profile or in a pack override.
#[tokio::test(start_paused = true)]
async fn pod_cidr_is_applied_even_if_the_document_overrides_no_pack_values() {
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    let profile = document.cluster_profile.as_mut().unwrap();
    profile.packs.clear();
    document.network.pod_cidr = Some("10.200.0.0/16".parse().unwrap());
    let fixture = start_palette_with_cluster(&document).await;
    let preview = fixture.driver.preview(&document).await.unwrap();
    assert_eq!(preview.changes, []);
}

/// A renamed pool is a new pool.
#[tokio::test(start_paused = true)]
async fn renamed_pool_is_ready_before_the_old_pool_is_removed() {
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    let fixture = start_palette_with_cluster(&document).await;
    document.workers[0].name = "batch".into();
    document.workers[0].size = 1;
    let updating = fixture
        .driver
        .apply(&document, &ApplyOptions::new().approve_repave(true));
    let (updated, events) = run_with_events(updating).await;
    let updated = updated.unwrap();
    let changes: Vec<String> = updated.changes.iter().map(ToString::to_string).collect();
    assert_eq!(
        changes,
        ["added pool batch (size 1)", "removed pool workers (size 2)"]
    );
    let place = |wanted: &dyn Fn(&EventKind) -> bool| events.iter().position(wanted).unwrap();
    let ready = place(
        &|event| matches!(event, EventKind::Node { pool, ready: true, .. } if pool == "batch"),
    );
    let gone = place(
        &|event| matches!(event, EventKind::Node { pool, state, .. } if pool == "workers" && state == "Gone"),
    );
    assert!(ready < gone, "{events:#?}");
    assert!(updated.look.nodes.iter().all(|node| node.pool != "workers"));
}

/// Palette reads an empty name as "any resource pool".
#[tokio::test(start_paused = true)]
async fn node_pool_without_a_maas_resource_pool_can_be_resized() {
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    document.workers[0].machines.resource_pool.clear();
    let fixture = start_palette().await;
    // Another resource pool has arm64 machines.
    let options = ApplyOptions::new().ignore_blockers(true);
    fixture.driver.apply(&document, &options).await.unwrap();
    document.workers[0].size += 1;
    let updating = fixture.driver.apply(&document, &options);
    assert_eq!(updating.await.unwrap().look.pool("workers").count(), 3);
    let described = fixture.driver.describe("edge-lab").await.unwrap();
    assert_eq!(described.workers[0].machines.resource_pool, "");
}

#[tokio::test(start_paused = true)]
async fn pool_whose_min_and_max_equal_its_size_can_be_resized() {
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    let pool = &mut document.workers[0];
    (pool.min_size, pool.max_size) = (Some(pool.size), Some(pool.size));
    let fixture = start_palette_with_cluster(&document).await;
    let mut described = fixture.driver.describe("edge-lab").await.unwrap();
    described.workers[0].size += 1;
    let updating = fixture.driver.apply(&described, &ApplyOptions::new());
    assert_eq!(updating.await.unwrap().look.pool("workers").count(), 3);
    let described = fixture.driver.describe("edge-lab").await.unwrap();
    assert_eq!(described.workers[0].max_size, None);
}

/// Palette allocates machines for the new version after the machine in `remove_first` has been released.
#[tokio::test(start_paused = true)]
async fn preview_warns_that_a_scaled_down_machine_may_rejoin_during_an_upgrade() {
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    let fixture = start_palette_with_cluster(&document).await;
    let look = fixture.driver.status("edge-lab").await.unwrap();
    let bad = look.pool("workers").next().unwrap().name.clone();
    (document.workers[0].size, document.workers[0].remove_first) = (1, vec![bad.clone()]);
    let preview = fixture.driver.preview(&document).await.unwrap();
    let warns = |preview: &lifecycle_driver::ClusterPreview| {
        let mut warnings = preview.warnings.iter();
        warnings.any(|it| {
            it.message
                .contains(&format!("{bad} may be allocated again"))
        })
    };
    assert!(!warns(&preview), "{preview}");
    document.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    document.kubernetes_version = None;
    let preview = fixture.driver.preview(&document).await.unwrap();
    assert!(warns(&preview), "{preview}");
}

#[tokio::test(start_paused = true)]
async fn update_preserves_the_size_of_an_autoscaled_pool() {
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    let fixture = start_palette_with_cluster(&document).await;
    let palette = project_client(&fixture);
    let uid = palette
        .clusters()
        .find("edge-lab")
        .await
        .unwrap()
        .metadata
        .uid;
    let cluster = palette.cluster(uid).get().await.unwrap();
    let pool = palette.node_pool(cluster.cloud_config_uid().unwrap(), "workers");

    // Another user enables autoscaling, and the autoscaler adds a node.
    let scaled = pool.get().await.unwrap().to_options();
    pool.update(&scaled.min_size(2).max_size(4).size(3))
        .await
        .unwrap();
    let labels = &mut document.workers[0].labels;
    labels.insert("lab.test/more".into(), "yes".into());
    let (updated, events) =
        run_with_events(fixture.driver.apply(&document, &ApplyOptions::new())).await;
    assert_eq!(updated.unwrap().changes.len(), 1);
    let is_reported = |event: &EventKind| matches!(event, EventKind::Warning { problem } if problem.path == "/workers/0/size" && problem.hint.contains("`min_size` and `max_size`"));
    assert!(!events.iter().any(is_reported), "{events:?}");
    let now = pool.get().await.unwrap();
    assert_eq!(
        (now.size, now.min_size, now.max_size),
        (3, Some(2), Some(4))
    );
    assert_eq!(now.additional_labels["lab.test/more"], "yes");

    // Bounds in the document are applied, and the size is clamped to them.
    document.workers[0].size = 1;
    document.workers[0].min_size = Some(1);
    document.workers[0].max_size = Some(2);
    let (updated, events) =
        run_with_events(fixture.driver.apply(&document, &ApplyOptions::new())).await;
    updated.unwrap();
    assert!(events.iter().any(is_reported), "{events:?}");
    let now = pool.get().await.unwrap();
    assert_eq!(
        (now.size, now.min_size, now.max_size),
        (2, Some(1), Some(2))
    );
}

#[tokio::test(start_paused = true)]
async fn preview_warns_if_the_backup_policy_cannot_be_read() {
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    let fixture = start_palette_with_cluster(&document).await;
    let refuse = FaultKind::Status {
        status: 403,
        retry_after: None,
        body: Some(r#"{"code":"OperationForbidden","message":"no","ref":"r"}"#.into()),
    };
    let _fault = inject_fault(
        &fixture.testbed,
        Fault::new("GET", "*/features/backup", refuse),
    );
    document.features.backup_policy.as_mut().unwrap().ttl_hours = 24;
    let preview = fixture.driver.preview(&document).await.unwrap();
    let reported: Vec<&str> = preview.warnings.iter().map(|w| w.path.as_str()).collect();
    assert_eq!(reported, ["/features/backup_policy"]);
}
