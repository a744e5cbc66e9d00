//! Lists the fields in which two versions of a document differ.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Code;
use lifecycle_core::ManagedBy;
use lifecycle_core::spec::{EditEffect, PoolsDocument, SecretSource};
use sdk_transport::Error;
use serde_json::{Value, json};

use super::document::{AnyDocument, Described};
use crate::Problem;
use crate::document::secrets::printable_location;
use crate::palette::kept_namespace_warning;
use crate::plan::diff::{FieldDiff, diff_fields};
use crate::plan::digest::normalize_line_ends;
use crate::plan::pointer::unescape_pointer;

/// The fields of a pack that hold pack values as a tree.
const PACK_EDITS: [&str; 2] = ["patch", "append"];

/// Lists whose order has no meaning.
const SETS: [&str; 6] = [
    "availability_zones",
    "keep_disks",
    "ntp_servers",
    "ssh_keys",
    "tags",
    "tests",
];

/// Returns a description of each changed field, and a warning for each change that Palette ignores.
pub(super) fn diff_documents(
    before: &AnyDocument,
    after: &AnyDocument,
) -> Result<(BTreeMap<String, String>, Vec<Problem>), Error> {
    let fields = comparable_fields(after)?;
    let mut diffs = diff_fields(&comparable_fields(before)?, &fields);
    let mut warnings = kept_value_warnings(before, after);
    let mut changes = BTreeMap::new();
    diffs.retain(|diff| !is_same_image(diff));
    let entries = added_or_removed_entries(&diffs);
    for diff in &diffs {
        let Some((name, change)) = describe_field(diff, &entries) else {
            continue;
        };

        let is_cluster = matches!(after.described, Described::Cluster(_));
        let effect = diff
            .effect(&fields, after.managed_by())
            .filter(|_| is_cluster);
        let problem = effect.and_then(|effect| diff.explain_effect(effect));
        // Whether Palette refuses an edit can depend on the profile, which is not known offline.
        let is_certain = after.managed_by() == ManagedBy::ClusterApi;
        warnings.extend(problem.filter(|problem| is_certain || !problem.is_error()));
        if !matches!(effect, Some(EditEffect::NoEffect(_))) {
            changes.insert(name, change);
        }
    }

    Ok((changes, warnings))
}

/// A removed namespace stays, and a lower minimum does not shrink an autoscaled pool.
fn kept_value_warnings(before: &AnyDocument, after: &AnyDocument) -> Vec<Problem> {
    let (Described::Cluster(before), Described::Cluster(after)) =
        (&before.described, &after.described)
    else {
        return Vec::new();
    };

    let mut warnings = Vec::new();
    let listed: Vec<_> = after
        .namespaces
        .iter()
        .flatten()
        .map(|namespace| &namespace.name)
        .collect();
    let earlier = before
        .namespaces
        .iter()
        .flatten()
        .filter(|_| after.managed_by == ManagedBy::Palette);
    let removed = earlier.filter(|namespace| !listed.contains(&&namespace.name));
    warnings.extend(removed.map(|namespace| kept_namespace_warning(&after.name, &namespace.name)));

    for (index, pool) in after.workers.iter().enumerate() {
        let mut earlier = before.workers.iter();
        if pool.bounds().is_some()
            && earlier.any(|earlier| earlier.name == pool.name && earlier.min_size > pool.min_size)
        {
            let message = format!(
                "pool \"{}\" keeps its size until the autoscaler shrinks it",
                pool.name
            );
            let warning = Problem::new(Code::LeftOut, format!("/workers/{index}/size"), message);
            warnings.push(warning.hint("to shrink the pool now, lower `max_size`"));
        }
    }
    warnings
}

/// A pool's image may be written with or without its operating system.
fn is_same_image(diff: &FieldDiff) -> bool {
    let Some((old, new)) = diff.current.as_str().zip(diff.desired.as_str()) else {
        return false;
    };
    let is_long_form = |long: &str, short| {
        long.split_once('/')
            .is_some_and(|(_, release)| release == short)
    };
    diff.path.starts_with("/pools/")
        && diff.path.ends_with("/image")
        && (is_long_form(old, new) || is_long_form(new, old))
}

fn sort_sets(value: &mut Value) {
    for (key, field) in value
        .as_object_mut()
        .into_iter()
        .flatten()
        .filter(|(key, _)| !PACK_EDITS.contains(&key.as_str()))
    {
        match field {
            Value::Array(items) if SETS.contains(&&**key) => {
                items.sort_by_cached_key(Value::to_string);
                items.dedup();
            }
            _ => sort_sets(field),
        }
    }
}

/// Returns a document's fields with pools and profiles keyed by name, so that their order is not a difference.
fn comparable_fields(document: &AnyDocument) -> Result<Value, Error> {
    let mut fields = key_by_name(match &document.described {
        Described::Cluster(_) => json!(document.cluster()?.document),
        Described::Gateway(gateway) => json!(gateway),
        Described::Pools(_) => pools_with_defaults(&document.pools()?.with_inline_user_data()?),
        Described::Profile(_) => json!(document.profile()?.with_inline_files()?),
    });
    // Cluster API gets the text of an add-on as it is.
    if document.managed_by() == ManagedBy::Palette {
        normalize_line_ends(&mut fields);
    }
    sort_sets(&mut fields);
    Ok(fields)
}

/// Serialization omits a section that has only defaults. A change to one of its fields would then list the others too.
fn pools_with_defaults(document: &PoolsDocument) -> Value {
    let mut fields = json!(document);
    for (index, pool) in document.pools.iter().enumerate() {
        fields["pools"][index]["machines"] = json!(pool.machines);
        fields["pools"][index]["ready"] = json!(pool.ready);
    }
    fields
}

/// Replaces each value of a patch with its JSON text, because a diff takes `false` and `null` for a missing value.
fn encode_patches(value: &mut Value, is_in_patch: bool) {
    match value {
        Value::Object(fields) => fields.iter_mut().for_each(|(key, field)| {
            encode_patches(
                field,
                is_in_patch || PACK_EDITS.contains(&key.as_str()) && field.is_object(),
            );
        }),
        value if is_in_patch => *value = value.to_string().into(),
        Value::Array(items) => items
            .iter_mut()
            .for_each(|item| encode_patches(item, false)),
        _ => {}
    }
}

/// Returns the name of the field and its change, without text that may be secret.
fn describe_patch_diff(diff: &FieldDiff) -> Option<(String, String)> {
    let (_pack, in_pack) = diff.path.split_once("/packs/")?.1.split_once('/')?;
    let (_, path) = in_pack
        .split_once('/')
        .filter(|(field, _)| PACK_EDITS.contains(field))?;
    let keys: Vec<_> = path.split('/').map(unescape_pointer).collect();
    let [old, new] = [&diff.current, &diff.desired].map(|value| match value {
        Value::Null => "(not set)".to_owned(),
        Value::String(text) => {
            pack_values::display_patch_value(&keys, &serde_json::from_str(text).unwrap_or_default())
        }
        _ => "(a map)".to_owned(),
    });

    let shown_keys: Vec<_> = keys
        .iter()
        .map(|key| pack_values::redact_key(key))
        .collect();
    let field = unescape_pointer(diff.path.strip_suffix(path)?.trim_start_matches('/'));
    Some((field + &shown_keys.join("/"), format!("{old} → {new}")))
}

fn key_by_name(mut fields: Value) -> Value {
    encode_patches(&mut fields, false);
    for key in [
        "pools",
        "workers",
        "addon_profiles",
        "packs",
        "variables",
        "namespaces",
    ] {
        if let Some(Value::Array(items)) = fields.get(key) {
            let named = items
                .iter()
                .filter_map(|item| Some((item["name"].as_str()?.to_owned(), item.clone())));
            fields[key] = Value::Object(named.collect());
        }
    }
    fields
}

/// Returns the paths of the list entries that are added or removed, such as `/pools/web/`.
fn added_or_removed_entries(diffs: &[FieldDiff]) -> BTreeSet<&str> {
    let is_added_or_removed = |diff: &&FieldDiff| diff.current.is_null() || diff.desired.is_null();
    let diffs = diffs.iter().filter(is_added_or_removed);
    let entries = diffs.filter_map(|diff| diff.path.strip_suffix("name"));
    entries
        .filter(|path| path.ends_with('/') && !path.starts_with("/control_plane"))
        .collect()
}

/// Describes a changed field. An entry that is added or removed is described once, by its name.
fn describe_field(diff: &FieldDiff, entries: &BTreeSet<&str>) -> Option<(String, String)> {
    let entry = diff.path.match_indices('/').nth(2);
    let entry = entry.map(|(end, _)| &diff.path[..=end]);
    if let Some(entry) = entry.filter(|entry| entries.contains(entry)) {
        let change = if diff.current.is_null() {
            "added"
        } else {
            "removed"
        };
        return (diff.path[entry.len()..] == *"name")
            .then(|| (entry.trim_matches('/').to_owned(), change.to_owned()));
    }

    if let Some(change) = describe_patch_diff(diff) {
        return Some(change);
    }

    let may_be_secret = diff.path.split('/').any(|segment| {
        [
            "user_data",
            "values",
            "variables",
            "addons",
            "manifests",
            "proxy",
        ]
        .contains(&segment)
    });
    let key = diff.path.rsplit('/').next().unwrap_or_default();
    let mut values = [&diff.current, &diff.desired].into_iter();
    Some((
        diff.name(),
        if may_be_secret || values.any(|value| has_unprintable_source(key, value)) {
            "changed".to_owned()
        } else {
            diff.describe_change()
        },
    ))
}

/// Whether the field `key` is or contains the source of a secret, and the source may be the secret itself.
fn has_unprintable_source(key: &str, value: &Value) -> bool {
    let source = match (key, value) {
        ("env", Value::String(name)) => SecretSource::Env(name.clone()),
        ("file", Value::String(path)) => SecretSource::File(path.clone()),
        (_, Value::Array(items)) => return items.iter().any(|it| has_unprintable_source("", it)),
        (_, Value::Object(fields)) => {
            return fields
                .iter()
                .any(|(key, it)| has_unprintable_source(key, it));
        }
        _ => return false,
    };
    printable_location(&source).is_none()
}
