//! Edits of every document field on running resources: `apply` must do what `preview` says, on every back end.
//! On Palette and Cluster API, that must also hold with protected machines and after interruptions.
//!
//! A test fails if a field in the field tables has no edit here. By default, one edit per field and a few pairs are
//! run. `PROVE=1` runs all edits and 200 pairs. `EDIT=/ssh_keys` runs the edits whose name contains that text.

mod cluster_api_fixture;
mod cluster_test_cases;
mod machine_pools_fixture;
mod machine_pools_test_cases;
mod palette_fixture;
mod reverts;
mod saved_plans;
mod test_case;
mod variants;
mod verify_against_preview;

use std::collections::BTreeSet;

use lifecycle_core::spec::{CLUSTER_FIELDS, POOLS_FIELDS};
use test_case::Edit;
use variants::{for_cluster_api, from_minimal_document, with_harmless_edit};

use crate::support::case_runners::{assert_all_passed, run_in_parallel};
use crate::support::sample_documents::EXAMPLE;
use crate::support::schema_fields::schema_field_paths;
use std::sync::atomic::{AtomicUsize, Ordering};

#[test]
fn every_document_field_has_a_test_case_that_edits_it() {
    let cluster = CLUSTER_FIELDS.iter().map(|field| field.path);
    let pools = POOLS_FIELDS.iter().map(|(field, _)| *field);
    assert_every_field_is_edited(cluster, &cluster_test_cases::all_edits());
    assert_every_field_is_edited(pools, &machine_pools_test_cases::all_edits());
}

#[test]
fn every_field_of_a_document_appears_in_its_example_file() {
    let cluster = CLUSTER_FIELDS.iter().map(|field| (field.path, EXAMPLE));
    let example = include_str!("../../../../../examples/pools.yaml");
    let pools = POOLS_FIELDS.iter().map(|(field, _)| (*field, example));
    let schema = include_str!("../../../../../lifecycle-core/schemas/gateway-document.json");
    let gateway = schema_field_paths(schema);
    let example = include_str!("../../../../../examples/gateway.yaml");
    let gateway = gateway.iter().map(|field| (field.as_str(), example));
    let is_explained = |(field, example): &(&str, &str)| {
        let name = field.rsplit('/').next().unwrap();
        let mut words = example.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
        words.any(|word| word == name)
    };
    let mut fields: Vec<(&str, &str)> = cluster.chain(pools).collect();
    fields.extend(gateway);
    let missing = fields.into_iter().filter(|it| !is_explained(it));
    let missing: Vec<&str> = missing.map(|(field, _)| field).collect();
    assert!(missing.is_empty(), "examples/ lacks {missing:?}");
}

fn assert_every_field_is_edited(fields: impl Iterator<Item = &'static str>, edits: &[Edit]) {
    let edited: BTreeSet<&str> = edits.iter().map(|edit| edit.field).collect();
    let names: BTreeSet<String> = edits.iter().map(Edit::name).collect();
    assert_eq!(names.len(), edits.len(), "two edits have one name");
    // The schema version has only one valid value.
    let fields = fields.filter(|field| *field != "/schema_version");
    let missing: Vec<&str> = fields.filter(|field| !edited.contains(field)).collect();
    assert!(missing.is_empty(), "add edits of {missing:?}");
}

/// Regression cases, which always run in addition to the first edit of each field.
const REGRESSION_EDITS: [&str; 7] = [
    "/workers/*/labels with one without a value",
    "/pools/*/keep_disks without such a disk, with another image",
    "/workers/*/min_size larger",
    "/control_plane/size 3 to 1",
    "/update_order with a newer profile, a key and other machines",
    "/workers/*/skip_update taken back after a newer profile",
    "/workers/*/remove_first with a smaller size",
];

fn is_wanted(edit: &Edit) -> bool {
    std::env::var("EDIT").map_or(true, |wanted| edit.name().contains(&wanted))
}

/// The edits that `EDIT` selects, all edits with `PROVE`, or otherwise the default selection.
fn select_edits(mut edits: Vec<Edit>) -> Vec<Edit> {
    if std::env::var_os("EDIT").is_some() {
        edits.retain(is_wanted);
    } else if std::env::var_os("PROVE").is_none() {
        let mut fields = BTreeSet::new();
        edits.retain(|edit| {
            fields.insert(edit.field) || edit.is_pair() || REGRESSION_EDITS.contains(&&*edit.name())
        });
    }
    edits
}

/// One change can stand for several fields. A check that ignores the field needs that change only once.
fn distinct_changes(mut edits: Vec<Edit>) -> Vec<Edit> {
    let mut seen = BTreeSet::new();
    edits.retain(|edit| seen.insert(format!("{:?} {}", edit.before, edit.change)));
    edits
}

macro_rules! verify_edits {
    ($back_end:ident, $edits:expr) => {
        run_in_parallel(
            &select_edits($edits),
            async |previous: &mut Option<$back_end::EditFixture>, edit| {
                let mut fixture =
                    $back_end::EditFixture::reuse_or_start(&edit.before, previous).await;
                let outcome = fixture.verify(edit).await;
                *previous = Some(fixture);
                (edit.name(), outcome)
            },
        )
    };
}

#[test]
fn palette_apply_matches_preview() {
    let is_thorough = std::env::var_os("PROVE").is_some();
    let mut edits = cluster_test_cases::all_edits();
    edits.extend(cluster_test_cases::edit_pairs(if is_thorough {
        200
    } else {
        4
    }));
    let outcomes = verify_edits!(palette_fixture, edits);
    assert_all_passed(outcomes);
}

#[test]
fn cluster_api_apply_matches_preview() {
    let outcomes = verify_edits!(cluster_api_fixture, derive_edits(for_cluster_api));
    assert_all_passed(outcomes);
}

fn derive_edits(derive: fn(Edit) -> Edit) -> Vec<Edit> {
    cluster_test_cases::all_edits()
        .into_iter()
        .map(derive)
        .collect()
}

#[test]
fn palette_apply_matches_preview_from_a_minimal_document() {
    assert_all_passed(verify_edits!(
        palette_fixture,
        derive_edits(from_minimal_document)
    ));
}

#[test]
fn palette_apply_matches_preview_together_with_a_harmless_edit() {
    let edits = derive_edits(|edit| with_harmless_edit(from_minimal_document(edit)));
    assert_all_passed(verify_edits!(palette_fixture, edits));
}

#[test]
fn cluster_api_apply_matches_preview_from_a_minimal_document() {
    assert_all_passed(verify_edits!(
        cluster_api_fixture,
        derive_edits(|edit| for_cluster_api(from_minimal_document(edit)))
    ));
}

#[test]
fn cluster_api_apply_matches_preview_together_with_a_harmless_edit() {
    let edits =
        derive_edits(|edit| for_cluster_api(with_harmless_edit(from_minimal_document(edit))));
    assert_all_passed(verify_edits!(cluster_api_fixture, edits));
}

/// Runs each edit that changes the cluster with protected machines, with interruptions, and with interruptions under a saved plan.
macro_rules! verify_guarantees {
    ($back_end:ident, $adapt:expr) => {{
        let mut edits = select_edits(cluster_test_cases::all_edits());
        edits.extend(
            cluster_test_cases::shrinking_edits()
                .into_iter()
                .filter(is_wanted),
        );

        run_in_parallel(
            &distinct_changes(edits.into_iter().map($adapt).collect()),
            async |previous: &mut Option<$back_end::EditFixture>, edit| {
                let fixture = $back_end::EditFixture::reuse_or_start(&edit.before, previous).await;
                let preview = fixture.to_change(edit).await.preview().await;
                if !preview.feasible || preview.is_new || preview.changes.is_empty() {
                    *previous = Some(fixture);
                    return (edit.name(), Ok(()));
                }

                let protected = fixture.to_change(edit).await.verify_protections().await;
                let fixture = $back_end::EditFixture::reuse_or_start(&edit.before, &mut None).await;
                let interrupted = fixture.to_change(edit).await.verify_interruptions().await;
                let fixture = $back_end::EditFixture::reuse_or_start(&edit.before, &mut None).await;
                let resumed = fixture.to_change(edit).await.verify_resumed_plan().await;
                (edit.name(), protected.and(interrupted).and(resumed))
            },
        )
    }};
}

#[test]
fn palette_takes_down_only_the_machines_that_the_gate_was_shown() {
    assert_all_passed(verify_guarantees!(palette_fixture, std::convert::identity));
}

#[test]
fn cluster_api_takes_down_only_the_machines_that_the_gate_was_shown() {
    assert_all_passed(verify_guarantees!(cluster_api_fixture, for_cluster_api));
}

/// `$least` is the number of edits that must have a third value.
macro_rules! verify_saved_plans {
    ($back_end:ident, $edits:expr, $least:literal) => {{
        let checked = AtomicUsize::new(0);
        let mut edits = $edits;
        edits.retain(is_wanted);
        assert_all_passed(run_in_parallel(
            &edits,
            async |previous: &mut Option<$back_end::EditFixture>, edit| {
                let fixture = $back_end::EditFixture::reuse_or_start(&edit.before, previous).await;
                let outcome = fixture.to_target().verify_saved_plan(edit).await;
                checked.fetch_add(usize::from(outcome == Ok(true)), Ordering::Relaxed);
                *previous = Some(fixture);
                (edit.name(), outcome.map(drop))
            },
        ));
        let checked = checked.into_inner();
        assert!(
            checked >= $least || std::env::var_os("EDIT").is_some(),
            "{checked}"
        );
    }};
}

#[test]
fn saved_plan_for_palette_refuses_a_third_value_of_every_field() {
    verify_saved_plans!(palette_fixture, cluster_test_cases::all_edits(), 48);
}

#[test]
fn saved_plan_for_cluster_api_refuses_a_third_value_of_every_field() {
    verify_saved_plans!(cluster_api_fixture, derive_edits(for_cluster_api), 43);
}

#[test]
fn saved_plan_for_machine_pools_refuses_a_third_value_of_every_field() {
    verify_saved_plans!(
        machine_pools_fixture,
        machine_pools_test_cases::all_edits(),
        7
    );
}

#[test]
fn machine_pools_apply_matches_preview() {
    let outcomes = verify_edits!(machine_pools_fixture, machine_pools_test_cases::all_edits());
    assert_all_passed(outcomes);
}

macro_rules! verify_reverts {
    ($back_end:ident, $edits:expr, $least:literal) => {{
        let checked = AtomicUsize::new(0);
        for is_halfway in [false, true] {
            assert_all_passed(run_in_parallel(
                &select_edits($edits),
                async |previous: &mut Option<$back_end::EditFixture>, edit| {
                    let fixture =
                        $back_end::EditFixture::reuse_or_start(&edit.before, previous).await;
                    let outcome = fixture.to_target().verify_revert(edit, is_halfway).await;
                    checked.fetch_add(usize::from(outcome == Ok(true)), Ordering::Relaxed);
                    *previous = Some(fixture);
                    (
                        format!("{}, halfway: {is_halfway}", edit.name()),
                        outcome.map(drop),
                    )
                },
            ));
        }
        let checked = checked.into_inner();
        assert!(
            checked >= $least || std::env::var_os("EDIT").is_some(),
            "{checked}"
        );
    }};
}

#[test]
fn revert_on_palette_restores_the_state_or_says_what_stays() {
    verify_reverts!(palette_fixture, cluster_test_cases::all_edits(), 100);
}

#[test]
fn revert_on_cluster_api_restores_the_state_or_says_what_stays() {
    verify_reverts!(cluster_api_fixture, derive_edits(for_cluster_api), 60);
}

#[test]
fn revert_of_machine_pools_restores_the_state_or_says_what_stays() {
    verify_reverts!(
        machine_pools_fixture,
        machine_pools_test_cases::all_edits(),
        14
    );
}
