//! Changes to each field of a running cluster. A change is applied, rejected with a hint, or ignored with a warning.

use std::collections::BTreeSet;

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::tree::Node;
use lifecycle_core::spec::{ClusterDocument, Field, POOLS_FIELDS, Replaces};
use lifecycle_driver::document::{read_cluster, read_tree};
use lifecycle_driver::{Change, EDITS, Edit, EventKind, UpdateOptions};
use serde_json::{Value, json};
use testbed::{Fault, FaultKind};

use crate::support::event_collection::run_with_events;
use crate::support::fault_injection::inject_fault;
use crate::support::palette_fixture::{create_cluster, project_client, start_palette};
use crate::support::profiles_fixture::{example_addon, publish_example_profiles};
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::EXAMPLE;
use crate::support::schema_fields::schema_field_paths;

fn cluster_schema_fields() -> BTreeSet<String> {
    schema_field_paths(include_str!(
        "../../../../lifecycle-core/schemas/cluster-document.json"
    ))
}

fn set_at_pointer(document: &mut Value, pointer: &str, value: Value) {
    let (parent, name) = pointer.rsplit_once('/').unwrap();
    let parent = document.pointer_mut(parent).expect(pointer);
    match parent {
        Value::Array(items) => items[name.parse::<usize>().unwrap()] = value,
        parent => parent[name] = value,
    }
}

fn parse_cluster(json: &Value) -> ClusterDocument {
    ClusterDocument::read(&Node::from_json(json)).unwrap_or_else(|findings| panic!("{findings:?}"))
}

/// The example, with a value in every field that an edit could clear.
fn full_document() -> Value {
    let mut document = read_tree(EXAMPLE).unwrap().to_json();
    let taints = json!([{"key": "lab.test/dear", "value": "yes", "effect": "PreferNoSchedule"}]);
    for (pointer, value) in [
        ("/cluster_profile/variables", json!({"region": "west"})),
        ("/control_plane/size", json!(1)),
        ("/control_plane/taints", taints.clone()),
        ("/workers/0/taints", taints),
        ("/features/machine_management/patch_on_boot", json!(true)),
        ("/features/backup_policy/prefix", json!("nightly")),
        (
            "/features/backup_policy/include_cluster_resources",
            json!("always"),
        ),
    ] {
        set_at_pointer(&mut document, pointer, value);
    }
    document
}

/// A new value for `field`, and the other changes that it requires. Pointers of pool fields are relative to the pool.
fn sample_change(field: &str, profile_uid: &str) -> Vec<(&'static str, Value)> {
    let schedule = || json!("30 4 * * *");
    let newer = ("/kubernetes_version", json!("1.33.4"));
    let pool = field
        .strip_prefix("/control_plane/")
        .or_else(|| field.strip_prefix("/workers/*/"));
    if let Some(field) = pool {
        return vec![match field {
            // There are few spare machines for a second pool.
            "name" => return vec![("name", json!("another")), ("size", json!(1))],
            "size" => ("size", json!(3)),
            "min_size" => return vec![("min_size", json!(1)), ("max_size", json!(4))],
            "remove_first" => return vec![("remove_first", json!(["node01"])), ("size", json!(1))],
            "max_size" => return vec![("min_size", json!(2)), ("max_size", json!(3))],
            "machines/resource_pool" => ("machines/resource_pool", json!("pool-b")),
            "machines/availability_zones" => {
                ("machines/availability_zones", json!(["zone-a", "zone-b"]))
            }
            "machines/spread_by" => ("machines/spread_by", json!("rack-")),
            "machines/min_cpu" => ("machines/min_cpu", json!(2)),
            "machines/min_memory_mib" => ("machines/min_memory_mib", json!(4096)),
            "machines/min_disk_gb" => ("machines/min_disk_gb", json!(50)),
            "machines/arch" => ("machines/arch", json!("arm64")),
            "machines/tags" => ("machines/tags", json!(["virtual"])),
            "rolling_update" => {
                return vec![
                    ("rolling_update", json!("contract_first")),
                    ("size", json!(3)),
                ];
            }
            "rolling_update/custom/max_surge" | "rolling_update/custom/max_unavailable" => (
                "rolling_update",
                json!({"custom": {"max_surge": 1, "max_unavailable": 1}}),
            ),
            "on_no_spare" => ("on_no_spare", json!("refuse")),
            "drain_deadline_s" => ("drain_deadline_s", json!(60)),
            "on_drain_deadline" => ("on_drain_deadline", json!("force")),
            "erase" => ("erase", json!("quick")),
            "in_memory" => ("in_memory", json!(true)),
            "on_vm_hosts" => ("on_vm_hosts", json!(true)),
            "labels" => ("labels", json!({"lab.test/tier": "gold"})),
            "taints/*/key" => ("taints/0/key", json!("lab.test/cheap")),
            "taints/*/value" => ("taints/0/value", json!("no")),
            "taints/*/effect" => ("taints/0/effect", json!("NoSchedule")),
            "allow_workloads" => ("allow_workloads", json!(true)),
            "allow_large_control_plane" => ("allow_large_control_plane", json!(true)),
            "max_parallel" => ("max_parallel", json!(2)),
            "node_repave_interval_s" => ("node_repave_interval_s", json!(30)),
            "skip_update" => ("skip_update", json!(true)),
            "max_unhealthy" => ("max_unhealthy", json!(1)),
            _ => panic!("{field}: say how to edit it"),
        }];
    }
    match field {
        "/name" => vec![("/name", json!("another"))],
        "/description" => vec![("/description", Value::Null)],
        "/tags" => vec![("/tags", json!(["env:lab"]))],
        "/managed_by" => vec![("/managed_by", json!("engine"))],
        "/cluster_profile/name" => vec![("/cluster_profile/name", json!("another"))],
        "/cluster_profile/uid" => vec![
            ("/cluster_profile/uid", json!(profile_uid)),
            ("/cluster_profile/name", Value::Null),
            ("/cluster_profile/version", Value::Null),
            newer,
        ],
        "/cluster_profile/version" => vec![("/cluster_profile/version", json!("1.1.0")), newer],
        "/cluster_profile/packs/*/name" => {
            vec![("/cluster_profile/packs/0/name", json!("cni-calico"))]
        }
        "/cluster_profile/packs/*/tag" => vec![("/cluster_profile/packs/0/tag", json!("1.32.9"))],
        "/cluster_profile/packs/*/patch" => vec![(
            "/cluster_profile/packs/0/patch",
            json!({"pack": {"more": 1}}),
        )],
        "/cluster_profile/packs/*/values" => vec![(
            "/cluster_profile/packs/0/values",
            json!(
                "pack:\n  podCIDR: \"10.244.0.0/16\"\n  serviceClusterIpRange: \"10.96.0.0/12\"\n  more: 1\n"
            ),
        )],
        "/cluster_profile/variables" => {
            vec![("/cluster_profile/variables", json!({"region": "east"}))]
        }
        "/cluster_profile/scope" => vec![("/cluster_profile/scope", json!("project"))],
        "/cluster_profile/secret_variables" => vec![(
            "/cluster_profile/secret_variables",
            json!({"token": {"env": "PATH"}}),
        )],
        "/addon_profiles/*/packs/*/tag" => vec![("/addon_profiles", example_addon("1.12.3"))],
        _ if field.starts_with("/addon_profiles") => {
            vec![("/addon_profiles", example_addon("1.13.1"))]
        }
        "/cloud_account/name" => vec![("/cloud_account/name", json!("another"))],
        "/cloud_account/gateway" => vec![("/cloud_account/gateway", json!("another"))],
        "/update_order" => vec![
            ("/update_order", json!(["workers"])),
            ("/cluster_profile/version", json!("1.1.0")),
            newer,
        ],
        "/max_lost" => vec![
            ("/max_lost", json!("100%")),
            ("/cluster_profile/version", json!("1.1.0")),
            newer,
        ],
        "/domain" => vec![("/domain", json!("maas"))],
        "/image" => vec![("/image", json!("ubuntu/noble"))],
        "/kubernetes_version" => vec![newer],
        "/addons" => vec![("/addons", json!(["cni.yaml"]))],
        "/ssh_keys" => vec![("/ssh_keys", json!([]))],
        "/vm_hosts" => vec![("/vm_hosts", json!(true))],
        "/ntp_servers" => vec![("/ntp_servers", json!(["ntp.lab.test"]))],
        "/network/machine_subnet" => vec![("/network/machine_subnet", json!("10.20.0.0/24"))],
        "/network/pod_cidr" => vec![("/network/pod_cidr", json!("10.200.0.0/16"))],
        "/network/service_cidr" => vec![("/network/service_cidr", json!("10.112.0.0/12"))],
        "/network/vip" => vec![("/network/vip", json!("10.10.0.250"))],
        "/network/node_mask" => vec![("/network/node_mask", json!(25))],
        "/network/routable_pods" => vec![("/network/routable_pods", json!(true))],
        "/features/machine_management/schedule" => {
            vec![("/features/machine_management/schedule", schedule())]
        }
        "/features/machine_management/patch_on_boot" => {
            vec![("/features/machine_management/patch_on_boot", json!(false))]
        }
        "/features/machine_management/reboot_if_required" => vec![(
            "/features/machine_management/reboot_if_required",
            json!(false),
        )],
        "/features/scan_policy/kube_bench/schedule" => {
            vec![("/features/scan_policy/kube_bench/schedule", schedule())]
        }
        "/features/scan_policy/kube_hunter/schedule" => {
            vec![("/features/scan_policy/kube_hunter", Value::Null)]
        }
        "/features/scan_policy/sonobuoy/schedule" => {
            vec![("/features/scan_policy/sonobuoy/schedule", schedule())]
        }
        "/features/backup_policy/location" => {
            vec![("/features/backup_policy/location", json!("another"))]
        }
        "/features/backup_policy/schedule" => {
            vec![("/features/backup_policy/schedule", schedule())]
        }
        "/features/backup_policy/prefix" => vec![("/features/backup_policy/prefix", Value::Null)],
        "/features/backup_policy/ttl_hours" => {
            vec![("/features/backup_policy/ttl_hours", json!(24))]
        }
        "/features/backup_policy/namespaces" => {
            vec![("/features/backup_policy/namespaces", json!([]))]
        }
        "/features/backup_policy/include_all_disks" => {
            vec![("/features/backup_policy/include_all_disks", json!(false))]
        }
        "/features/backup_policy/include_cluster_resources" => vec![(
            "/features/backup_policy/include_cluster_resources",
            json!("auto"),
        )],
        _ => panic!("{field}: say how to edit it"),
    }
}

fn with_changed_field(document: &Value, field: &str, profile_uid: &str) -> ClusterDocument {
    let pool = ["/control_plane/", "/workers/*/"]
        .into_iter()
        .find(|pool| field.starts_with(pool));
    let place = pool.unwrap_or_default().replace('*', "0");
    let mut document = document.clone();
    for (pointer, value) in sample_change(field, profile_uid) {
        set_at_pointer(&mut document, &format!("{place}{pointer}"), value);
    }
    parse_cluster(&document)
}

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
        .preview_update(&parse_cluster(&whole))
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
        let outcome = fixture
            .driver
            .preview_update(&with_changed_field(&whole, &field, uid))
            .await;
        let names = |path: &Value| {
            let path = path.as_str().unwrap_or_default();
            !path.is_empty() && Edit::of(path) == Edit::of(&field.replace('*', "0"))
        };
        let is_right = match (Edit::of(&field).unwrap(), &outcome) {
            // The simulator has only one profile, no machine of another architecture, and no VM host.
            (Edit::CarriedOut, Err(error)) if field == "/cluster_profile/name" => error
                .message()
                .contains(r#"cluster profile "another" not found"#),
            (Edit::CarriedOut, Err(error)) if field == "/cluster_profile/scope" => {
                error.message().contains("not found in the project scope")
            }
            (Edit::CarriedOut, Err(error)) if field == "/features/backup_policy/location" => error
                .message()
                .contains(r#"backup location "another" not found"#),
            (Edit::CarriedOut, Err(error))
                if field.ends_with("/arch") || field.ends_with("/on_vm_hosts") =>
            {
                error.code() == "E_CAPACITY"
            }
            (Edit::CarriedOut, Ok(preview)) => {
                let mut changes = preview.changes.iter();
                let replaces = changes.any(Change::replaces_nodes);
                !preview.changes.is_empty()
                    && replaces_nodes(&field).is_none_or(|it| it == replaces)
            }
            (Edit::Refused(_), Err(error)) => error
                .details()
                .and_then(|details| details["problems"].as_array())
                .is_some_and(|problems| {
                    problems
                        .iter()
                        .any(|problem| names(&problem["path"]) && !problem["hint"].is_null())
                }),
            (Edit::OnlyRead(_), Err(error)) => field == "/name" && error.code() == "NOT_FOUND",
            (Edit::OnlyRead(_), Ok(preview)) => {
                preview.changes.is_empty()
                    && preview
                        .warnings
                        .iter()
                        .any(|warning| names(&json!(warning.path)))
            }
            _ => false,
        };
        if !is_right {
            wrong.push(format!("{field}: {outcome:?}"));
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
    let options = UpdateOptions::new().approve_repave(true);
    let (updated, events) = run_with_events(fixture.driver.update(&document, &options)).await;
    let updated = updated.unwrap_or_else(|error| {
        let last = &events[events.len().saturating_sub(30)..];
        panic!("{error}\n{last:#?}")
    });
    assert_eq!(updated.changes.len(), 9, "{:?}", updated.changes);
    let again = fixture.driver.preview_update(&document).await.unwrap();
    assert_eq!(again.changes, []);
}

#[tokio::test(start_paused = true)]
async fn unsupported_changes_are_reported_with_line_numbers_before_any_write() {
    let fixture = start_palette().await;
    let (document, _) = read_cluster(EXAMPLE).unwrap();
    create_cluster(&fixture, &document).await;
    let sent = write_summaries(&fixture.testbed);
    let text = EXAMPLE
        .replace("domain: lab.test", "domain: maas")
        .replace("pod_cidr: 10.244.0.0/16", "pod_cidr: 10.200.0.0/16")
        .replace("lab.test/tier: standard", "lab.test/tier: gold");
    let (document, positions) = read_cluster(&text).unwrap();
    let updating = fixture
        .driver
        .update((&document, &positions), &UpdateOptions::new());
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
    let fixture = start_palette().await;
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    document
        .ssh_keys
        .push("ssh-rsa BBBBB second@lab.test".into());
    let profile = document.cluster_profile.as_mut().unwrap();
    profile.patches.clear();
    profile.packs[0].values =
        "pack:\n  podCIDR: \"10.244.0.0/16\"\n  serviceClusterIpRange: \"10.96.0.0/12\"\n".into();
    create_cluster(&fixture, &document).await;
    document.ssh_keys.reverse();
    document.ssh_keys[0] = "ssh-rsa BBBBB another@laptop".into();
    let packs = &mut document.cluster_profile.as_mut().unwrap().packs;
    packs[0].values = format!("# for the lab\n{}", packs[0].values.replace('\n', "\r\n"));
    let preview = fixture.driver.preview_update(&document).await.unwrap();
    assert_eq!(preview.changes, []);
    document.ssh_keys.pop();
    let preview = fixture.driver.preview_update(&document).await.unwrap();
    assert!(preview.changes[0].replaces_nodes(), "{preview}");
}

/// The CIDR is only in the document, not in the profile or in a pack override.
#[tokio::test(start_paused = true)]
async fn pod_cidr_is_applied_even_if_the_document_overrides_no_pack_values() {
    let fixture = start_palette().await;
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    let profile = document.cluster_profile.as_mut().unwrap();
    profile.packs.clear();
    profile.patches.clear();
    document.network.pod_cidr = Some("10.200.0.0/16".parse().unwrap());
    create_cluster(&fixture, &document).await;
    let preview = fixture.driver.preview_update(&document).await.unwrap();
    assert_eq!(preview.changes, []);
}

/// A renamed pool is a new pool.
#[tokio::test(start_paused = true)]
async fn renamed_pool_is_ready_before_the_old_pool_is_removed() {
    let fixture = start_palette().await;
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    create_cluster(&fixture, &document).await;
    document.workers[0].name = "batch".into();
    document.workers[0].size = 1;
    let updating = fixture.driver.update(&document, &UpdateOptions::new());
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
    let fixture = start_palette().await;
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    document.workers[0].machines.resource_pool.clear();
    create_cluster(&fixture, &document).await;
    document.workers[0].size += 1;
    let updating = fixture.driver.update(&document, &UpdateOptions::new());
    assert_eq!(updating.await.unwrap().look.pool("workers").count(), 3);
    let described = fixture.driver.describe("edge-lab").await.unwrap();
    assert_eq!(described.workers[0].machines.resource_pool, "");
}

#[tokio::test(start_paused = true)]
async fn pool_whose_min_and_max_equal_its_size_can_be_resized() {
    let fixture = start_palette().await;
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    let pool = &mut document.workers[0];
    (pool.min_size, pool.max_size) = (Some(pool.size), Some(pool.size));
    create_cluster(&fixture, &document).await;
    let mut described = fixture.driver.describe("edge-lab").await.unwrap();
    described.workers[0].size += 1;
    let updating = fixture.driver.update(&described, &UpdateOptions::new());
    assert_eq!(updating.await.unwrap().look.pool("workers").count(), 3);
    let described = fixture.driver.describe("edge-lab").await.unwrap();
    assert_eq!(described.workers[0].max_size, None);
}

/// Palette allocates machines for the new version after the machine in `remove_first` has been released.
#[tokio::test(start_paused = true)]
async fn preview_warns_that_a_scaled_down_machine_may_rejoin_during_an_upgrade() {
    let fixture = start_palette().await;
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    create_cluster(&fixture, &document).await;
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
    let fixture = start_palette().await;
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    create_cluster(&fixture, &document).await;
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
        run_with_events(fixture.driver.update(&document, &UpdateOptions::new())).await;
    assert_eq!(updated.unwrap().changes.len(), 1);
    let is_reported = |event: &EventKind| matches!(event, EventKind::Warning { problem } if problem.path == "/workers/0/size" && problem.hint.contains("`min_size` and `max_size`"));
    assert!(events.iter().any(is_reported), "{events:?}");
    let now = pool.get().await.unwrap();
    assert_eq!(
        (now.size, now.min_size, now.max_size),
        (3, Some(2), Some(4))
    );
    assert_eq!(now.additional_labels["lab.test/more"], "yes");

    // Bounds in the document are applied, and the size is clamped to them.
    document.workers[0].min_size = Some(1);
    document.workers[0].max_size = Some(2);
    let (updated, events) =
        run_with_events(fixture.driver.update(&document, &UpdateOptions::new())).await;
    updated.unwrap();
    assert!(!events.iter().any(is_reported), "{events:?}");
    let now = pool.get().await.unwrap();
    assert_eq!(
        (now.size, now.min_size, now.max_size),
        (2, Some(1), Some(2))
    );
}

#[tokio::test(start_paused = true)]
async fn preview_warns_if_the_backup_policy_cannot_be_read() {
    let fixture = start_palette().await;
    let (mut document, _) = read_cluster(EXAMPLE).unwrap();
    create_cluster(&fixture, &document).await;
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
    let preview = fixture.driver.preview_update(&document).await.unwrap();
    let reported: Vec<&str> = preview.warnings.iter().map(|w| w.path.as_str()).collect();
    assert_eq!(reported, ["/features/backup_policy"]);
}
