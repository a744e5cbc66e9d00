//! Keys without a value, such as those that an unset template variable or a wrong indent leaves.
//!
//! A document with such a key still opens, so that it can be deleted or compared. Applying it is refused.

use lifecycle_core::spec::Located;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::{Code, Finding};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::Problem;

/// The keys that hold the user's own keys.
const FREE_FORM_KEYS: [&str; 6] = [
    "annotations",
    "append",
    "labels",
    "patch",
    "secret_variables",
    "variables",
];

/// Returns whether ignoring the key would allow more disruption than a value would.
fn needs_value(pointer: &str) -> bool {
    let keys = pointer
        .split('/')
        .filter(|key| key.parse::<usize>().is_err());
    let keys: Vec<&str> = keys.collect();
    let [.., parent, key] = *keys else {
        return false;
    };
    if keys[..keys.len() - 1]
        .iter()
        .any(|key| FREE_FORM_KEYS.contains(key))
    {
        return false;
    }

    matches!(
        (parent, key),
        (
            _,
            "days"
                | "keep_disks"
                | "maintenance_windows"
                | "max_lost"
                | "max_unhealthy"
                | "node_repave_interval_s"
                | "ready"
                | "remove_first"
                | "same_machine"
                | "skip_update"
                | "update_order"
        ) | ("", "addon_profiles" | "kubernetes" | "workers")
            | (
                "addon_profiles" | "cluster_profile",
                "packs" | "variables" | "version"
            )
            | ("features", "backup_policy")
            | ("kubernetes", "context")
            | ("machines", _)
            | ("packs", "append" | "patch" | "presets" | "values")
            | ("pools", "erase" | "machines" | "user_data")
            | ("ready", "port")
    )
}

/// Returns whether a program has given the field a value since the text was read.
fn has_value<D: Serialize + DeserializeOwned + PartialEq>(document: &D, pointer: &str) -> bool {
    let mut fields = serde_json::to_value(document).unwrap_or_default();
    let (parent, key) = pointer.rsplit_once('/').unwrap_or_default();
    let parent = fields
        .pointer_mut(parent)
        .and_then(|parent| parent.as_object_mut());
    parent.and_then(|parent| parent.remove(key)).is_some()
        && serde_json::from_value::<D>(fields).ok().as_ref() != Some(document)
}

/// Returns an error for each key that needs a value.
pub(super) fn find_empty_values(positions: &Positions) -> impl Iterator<Item = Located<Finding>> {
    let keys = positions
        .empty_keys()
        .filter(|(pointer, _)| needs_value(pointer));
    keys.map(|(pointer, position)| {
        let key = pointer.rsplit('/').next().unwrap_or_default();
        let finding = Finding::new(Code::EmptyValue, pointer, format!("`{key}` has no value"));
        Located {
            position: Some(position),
            item: finding.hint(format!("add a value after `{key}:`, or remove the key")),
        }
    })
}

/// Returns the errors that prevent applying a document.
pub(crate) fn empty_value_errors<D>(document: &D, positions: &Positions) -> Vec<Problem>
where
    D: Serialize + DeserializeOwned + PartialEq,
{
    let errors =
        find_empty_values(positions).filter(|error| !has_value(document, &error.item.path));
    errors.map(Problem::from).collect()
}
