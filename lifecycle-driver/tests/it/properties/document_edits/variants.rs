//! Derives further cases from the edits of a cluster: from a minimal document, and together with a harmless edit.
//!
//! A full document hides the difference between an empty field and an absent one. An edit that is wrongly planned as no
//! change is sent only with the next real change.

use serde_json::{Value, json};

use super::cluster_test_cases::full_document;
use super::test_case::{Edit, apply_patch};

/// The fields that a cluster needs on one of the two back ends.
const REQUIRED: [&str; 21] = [
    "/name",
    "/domain",
    "/image",
    "/kubernetes_version",
    "/managed_by",
    "/cluster_profile/name",
    "/cluster_profile/version",
    "/cloud_account/name",
    "/cloud_account/gateway",
    "/control_plane/name",
    "/control_plane/size",
    "/control_plane/machines/resource_pool",
    "/control_plane/machines/min_cpu",
    "/control_plane/machines/min_memory_mib",
    "/workers/0/name",
    "/workers/0/size",
    "/workers/0/machines/resource_pool",
    "/workers/0/machines/min_cpu",
    "/workers/0/machines/min_memory_mib",
    "/workers/1",
    "/workers/2",
];

fn is_within(pointer: &str, parent: &str) -> bool {
    pointer
        .strip_prefix(parent)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Lists the fields below `pointer` that are not required, and that contain no pointer of `edited`.
fn collect_optional_fields(
    value: &Value,
    pointer: &str,
    edited: &[&String],
    found: &mut Vec<String>,
) {
    if REQUIRED.contains(&pointer) || edited.iter().any(|edited| *edited == pointer) {
        return;
    }
    if !REQUIRED.iter().any(|required| is_within(required, pointer)) {
        if !edited.iter().any(|edited| is_within(edited, pointer)) {
            found.push(pointer.to_owned());
        }
        return;
    }

    for (name, field) in value.as_object().into_iter().flatten() {
        collect_optional_fields(field, &format!("{pointer}/{name}"), edited, found);
    }
    for (index, item) in value.as_array().into_iter().flatten().enumerate() {
        collect_optional_fields(item, &format!("{pointer}/{index}"), edited, found);
    }
}

/// Removes every optional field from the baseline, except those that the edit or its baseline changes.
pub(crate) fn from_minimal_document(mut edit: Edit) -> Edit {
    let mut document = full_document();
    apply_patch(&mut document, &edit.before.created);

    let patches = [&edit.change, &edit.before.created]
        .into_iter()
        .chain(&edit.before.changed);
    let edited: Vec<&String> = patches
        .flat_map(|patch| patch.as_object().unwrap().keys())
        .collect();
    let mut optional = Vec::new();
    collect_optional_fields(&document, "", &edited, &mut optional);

    for pointer in optional {
        edit.before.created[pointer] = Value::Null;
    }
    edit
}

/// Removes the sections that Cluster API refuses from the baseline. An edit within one of them then adds it.
pub(crate) fn for_cluster_api(mut edit: Edit) -> Edit {
    let mut edited = full_document();
    apply_patch(&mut edited, &edit.before.created);
    apply_patch(&mut edited, &edit.change);

    for section in ["/features", "/namespaces", "/role_bindings"] {
        for patch in [&mut edit.before.created, &mut edit.change] {
            patch
                .as_object_mut()
                .unwrap()
                .retain(|pointer, _| !is_within(pointer, section));
        }
        edit.before.created[section] = Value::Null;
        if is_within(edit.field, section) {
            edit.change[section] = edited.pointer(section).cloned().unwrap_or_default();
        }
    }
    edit
}

/// Adds a change of the description, which replaces no node but makes the driver send the cluster's settings.
pub(crate) fn with_harmless_edit(mut edit: Edit) -> Edit {
    let (pointer, value) = if edit.field == "/description" {
        ("/tags", json!(["harmless:yes"]))
    } else {
        ("/description", json!("a harmless edit"))
    };
    edit.change[pointer] = value;
    edit.has_harmless_edit = true;
    edit
}
