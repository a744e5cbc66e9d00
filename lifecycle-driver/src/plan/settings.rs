//! The settings that a saved plan allows to change, with their values before and after. Performs no I/O.
//!
//! The document's digest fixes what the user wrote. These entries fix the rest: which of its settings differ from the
//! server, what the server had, and what the document's names resolved to.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::fingerprint;
use serde::Serialize;
use serde_json::Value;

use super::digest::DigestKey;
use super::pointer::{escape_pointer, unescape_pointer};

pub(crate) const ADDED: &str = "added";
pub(crate) const REMOVED: &str = "removed";
/// Stands for a new value that may be secret.
pub(crate) const CHANGED: &str = "changed";
/// The earlier value of a setting that did not exist.
pub(crate) const NOT_SET: &str = "(not set)";
/// Stands for a value that an earlier document of the same set creates. That document's plan fixes it.
pub(crate) const KNOWN_AFTER_APPLY: &str = "(known after apply)";
/// The path of the temporary cluster that gets a new gateway's manifest.
pub(crate) const BOOTSTRAP_CLUSTER: &str = "bootstrap_cluster";
/// The last part of the path of a digest of a profile's content.
pub(crate) const CONTENT: &str = "content";
/// The end of the path of a digest of a profile's manifests.
pub(crate) const MANIFESTS: &str = "/manifests/content";
/// The last parts of the paths of a machine pool's `erase`, and of its `min_size` and `max_size`.
const ERASE: &str = "erase";
const BOUNDS: &str = "bounds";
/// The path of the region's own erasure in the plan of a deletion: `true`, `false` or `unknown`.
pub(crate) const REGION_ERASES: &str = "region_erases_disks";

/// Precedes an earlier value that may be secret.
const DIGEST_PREFIX: &str = "digest:";

/// The values that each setting may have before it gets its new one: the value at planning, and then those of the
/// change's intermediate steps.
pub(crate) type EarlierValues = BTreeMap<String, Vec<String>>;

/// The changes of settings, by path.
///
/// The entries are single facts, so that the settings of a partly applied plan are a subset of the plan's.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PlannedSettings {
    pub(super) new: BTreeMap<String, String>,
    /// Has no entry if the new value implies the earlier one, or if that is unknown.
    pub(super) earlier: EarlierValues,
    /// The paths whose present value may be the back end's own form of the new one, such as a default.
    pub(super) possible_defaults: BTreeSet<String>,
    /// The paths of the sizes that the autoscaler may change.
    autoscaled: BTreeSet<String>,
}

impl PlannedSettings {
    /// Allows a new value, whatever the present one is.
    pub(crate) fn set(&mut self, path: impl Into<String>, value: impl Into<String>) {
        let path = path.into();
        self.earlier.remove(&path);
        self.new.insert(path, value.into());
    }

    /// Adds a change whose values are not secret. A second change of the same path is a further step.
    pub(crate) fn change(
        &mut self,
        path: impl Into<String>,
        earlier: impl Into<String>,
        value: impl Into<String>,
    ) {
        let path = path.into();
        let earlier = earlier.into();
        let steps = self.earlier.entry(path.clone()).or_default();
        if !steps.contains(&earlier) {
            steps.push(earlier);
        }
        self.new.insert(path, value.into());
    }

    /// Adds a change whose values may be secret. `earlier` is `None` if the server masks the present value.
    pub(crate) fn change_secret(
        &mut self,
        path: impl Into<String>,
        earlier: Option<impl Serialize>,
    ) {
        match earlier {
            Some(earlier) => self.change(path, to_digest(&earlier), CHANGED),
            None => self.set(path, CHANGED),
        }
    }

    /// Adds the removal of something whose content may be secret.
    pub(crate) fn remove_secret(&mut self, path: impl Into<String>, earlier: &impl Serialize) {
        self.change(path, to_digest(earlier), REMOVED);
    }

    /// Adds a change of a JSON value that is not secret.
    pub(crate) fn change_value(&mut self, path: impl Into<String>, old: &Value, new: &Value) {
        self.change(path, to_text(old, NOT_SET), to_text(new, REMOVED));
    }

    /// Like [`Self::change_value`], but a list has one entry for each item that it gains or loses. Returns the paths.
    pub(crate) fn add_field(&mut self, path: &str, old: &Value, new: &Value) -> Vec<String> {
        let added = items(new).iter().filter(|item| !items(old).contains(item));
        let removed = items(old).iter().filter(|item| !items(new).contains(item));
        let changes = added.map(|item| (item, ADDED));

        let mut paths = Vec::new();
        for (item, change) in changes.chain(removed.map(|item| (item, REMOVED))) {
            let path = format!("{path}/{}", escape_pointer(&to_text(item, REMOVED)));
            self.set(&path, change);
            paths.push(path);
        }
        if paths.is_empty() {
            self.change_value(path, old, new);
            paths.push(path.to_owned());
        }
        paths
    }

    pub(crate) fn mark_as_possible_defaults(&mut self, paths: Vec<String>) {
        self.possible_defaults.extend(paths);
    }

    pub(crate) fn extend(&mut self, other: Self) {
        self.new.extend(other.new);
        self.earlier.extend(other.earlier);
        self.possible_defaults.extend(other.possible_defaults);
        self.autoscaled.extend(other.autoscaled);
    }

    /// Adds the entries of `other` below `parent`.
    pub(crate) fn extend_below(&mut self, parent: &str, other: Self) {
        for (path, value) in other.new {
            self.new.insert(format!("{parent}/{path}"), value);
        }
        for (path, values) in other.earlier {
            self.earlier.insert(format!("{parent}/{path}"), values);
        }
    }

    /// Omits the differences that the back end may have made itself when it stored the values of `approved`.
    pub(crate) fn without_defaults(mut self, approved: &Self, creates_target: bool) -> Self {
        let is_in_new_pool = |path: &str| {
            let pool = split_pool_path(path)
                .and_then(|(pool, _)| approved.new.get(&format!("pools/{pool}")));
            pool.is_some_and(|value| value == ADDED)
        };

        for path in &self.possible_defaults {
            self.earlier.remove(path);
            if creates_target || is_in_new_pool(path) {
                self.new.remove(path);
            }
        }
        self
    }

    /// Allows any present value of a size that the autoscaler may change.
    pub(crate) fn mark_as_autoscaled(&mut self, path: &str) {
        self.earlier.remove(path);
        self.autoscaled.insert(path.to_owned());
    }

    /// Describes each entry that the opening plan of the run lacks, and that neither a default nor autoscaling explains.
    pub(crate) fn describe_changes_since(
        &self,
        opening: &Self,
        creates_target: bool,
    ) -> Vec<String> {
        let mut needed = self.clone().without_defaults(opening, creates_target);
        for path in self.autoscaled.intersection(&opening.autoscaled) {
            needed.new.remove(path);
        }
        needed.describe_excess(opening)
    }

    /// Returns the path and the new value of each entry that is a change, and not only accompanies one.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (&String, &String)> {
        self.new.iter().filter(|(path, value)| {
            let present = self.earlier.get(*path).and_then(|steps| steps.first());
            !is_digest(path) && present != Some(*value)
        })
    }

    /// Removes and returns the entries at or below `parents`.
    pub(crate) fn split_off(&mut self, parents: &[String]) -> Self {
        let mut below = self.clone();
        below.new.retain(|path, _| is_below_any(path, parents));
        self.new.retain(|path, _| !below.new.contains_key(path));
        below
    }

    /// Keeps only what a saved plan stores.
    pub(super) fn into_stored(self) -> Self {
        Self {
            new: self.new,
            earlier: self.earlier,
            ..Self::default()
        }
    }

    /// Applies the key to every digest.
    pub(crate) fn with_key(mut self, key: &DigestKey) -> Self {
        for (path, value) in &mut self.new {
            if is_digest(path) && value != KNOWN_AFTER_APPLY {
                *value = key.digest(value);
            }
        }
        for value in self.earlier.values_mut().flatten() {
            if value.starts_with(DIGEST_PREFIX) {
                *value = format!("{DIGEST_PREFIX}{}", key.digest(value));
            }
        }
        self
    }

    /// Omits the entries that a plan without `earlier_values` does not record, and therefore allows.
    pub(super) fn without_newer_entries(mut self) -> Self {
        self.new.retain(|path, _| {
            !matches!(split_pool_path(path), Some((_, ERASE | BOUNDS)))
                && !path.ends_with(MANIFESTS)
        });
        self
    }

    /// Describes each entry that `approved` does not cover.
    pub(super) fn describe_excess(&self, approved: &Self) -> Vec<String> {
        // A version that stays as it is matters only because another setting is written with it, so it comes last.
        let mut entries: Vec<_> = self.new.iter().collect();
        entries.sort_by_key(|(path, value)| {
            self.earlier.get(*path).and_then(|steps| steps.first()) == Some(*value)
        });

        let excess = entries.into_iter().filter_map(|(path, value)| {
            describe_other_new_value(path, value, approved.new.get(path))
                .or_else(|| self.describe_third_value(path, approved))
        });
        excess.collect()
    }

    /// Describes a present value that is neither the planned one, nor the earlier one, nor a step between them.
    fn describe_third_value(&self, path: &str, approved: &Self) -> Option<String> {
        let present = self.earlier.get(path)?.first()?;
        let steps = approved.earlier.get(path)?;
        let planned = approved.new.get(path)?;
        if present == planned || steps.contains(present) {
            return None;
        }

        let name = unescape_pointer(path);
        let earlier = steps.first()?;
        Some(
            if present.starts_with(DIGEST_PREFIX) || earlier.starts_with(DIGEST_PREFIX) {
                format!("overwrite {name}, which was changed after planning")
            } else {
                format!("overwrite {name}, which is now {present} (planned: {earlier} → {planned})")
            },
        )
    }

    /// Returns the name and a description of each setting that changes.
    pub(crate) fn describe_changes(&self) -> impl Iterator<Item = (String, String)> {
        self.changes().map(|(path, value)| {
            let change = match self.earlier.get(path).and_then(|steps| steps.first()) {
                Some(earlier) if !earlier.starts_with(DIGEST_PREFIX) => {
                    format!("{earlier} → {value}")
                }
                _ => value.clone(),
            };
            (unescape_pointer(path), change)
        })
    }
}

fn describe_other_new_value(path: &str, value: &str, planned: Option<&String>) -> Option<String> {
    if path == REGION_ERASES {
        let is_new = value == "true" && planned.is_some_and(|planned| planned == "false");
        return is_new.then(|| {
            "erase the disks, because MAAS is now set to erase every released machine".to_owned()
        });
    }

    let name = unescape_pointer(path);
    match (planned, value) {
        // The image is no change of its own, and the unplanned allocation is reported.
        (None, _) if matches!(split_pool_path(path), Some((_, "image"))) => None,
        (Some(planned), _) if planned == value || planned == KNOWN_AFTER_APPLY => None,
        // A stored Cluster API plan can lack the new values. The document fixes them.
        (Some(planned), _) if planned == CHANGED && path.starts_with("objects/") => None,
        (_, ADDED) => Some(format!("add {name}")),
        (_, REMOVED) => Some(format!("remove {name}")),
        _ if value == CHANGED || is_digest(path) => Some(format!("change {name}")),
        (Some(planned), _) => Some(format!("set {name} to {value} instead of {planned}")),
        (None, _) => Some(format!("set {name} to {value}")),
    }
}

fn to_digest(value: &impl Serialize) -> String {
    format!("{DIGEST_PREFIX}{}", fingerprint(value))
}

fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn to_text(value: &Value, if_absent: &str) -> String {
    match value {
        Value::Null => if_absent.to_owned(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

fn is_digest(path: &str) -> bool {
    let is_in_profile = path.starts_with("cluster_profile/") || path.starts_with("addon_profiles/");
    is_in_profile && path.rsplit('/').next() == Some(CONTENT)
}

pub(crate) fn erasure_path(pool: &str) -> String {
    format!("pools/{pool}/{ERASE}")
}

pub(crate) fn bounds_path(pool: &str) -> String {
    format!("pools/{pool}/{BOUNDS}")
}

pub(crate) fn pool_of_erasure(path: &str) -> Option<&str> {
    let (pool, setting) = split_pool_path(path)?;
    (setting == ERASE).then_some(pool)
}

/// Returns the pool and the rest of the path.
fn split_pool_path(path: &str) -> Option<(&str, &str)> {
    path.strip_prefix("pools/")?.split_once('/')
}

/// The path of the entry for a pool whose new nodes the plan replaces again.
pub(crate) fn repeated_replacement_path(pool: &str) -> String {
    format!("pools/{pool}/replacements")
}

pub(crate) fn is_below_any(path: &str, parents: &[String]) -> bool {
    let mut rests = parents
        .iter()
        .filter_map(|parent| path.strip_prefix(parent));
    rests.any(|rest| rest.is_empty() || rest.starts_with('/'))
}
#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn of_field(current: &Value, desired: &Value) -> PlannedSettings {
        let mut settings = PlannedSettings::default();
        settings.add_field("field", current, desired);
        settings
    }

    #[test]
    fn plan_for_a_list_does_not_cover_an_item_that_another_client_added() {
        let approved = of_field(&json!(["a"]), &json!(["b"]));
        let excess = |current| of_field(&current, &json!(["b"])).describe_excess(&approved);

        assert_eq!(excess(json!(["a", "b"])), [""; 0]);
        assert_eq!(excess(json!(["a", "c"])), ["remove field/c"]);
    }

    #[test]
    fn present_value_must_be_the_earlier_one_or_a_step() {
        let mut approved = of_field(&json!(1), &json!(2));
        approved.change("field", "2", "3");
        let excess = |current| of_field(&json!(current), &json!(3)).describe_excess(&approved);

        assert_eq!([excess(1), excess(2)].concat(), [""; 0]);
        assert_eq!(
            excess(4),
            ["overwrite field, which is now 4 (planned: 1 → 3)"]
        );
    }

    #[test]
    fn secret_is_bound_by_its_digest_unless_it_is_masked() {
        let of_secret = |present: Option<&str>| {
            let mut settings = PlannedSettings::default();
            settings.change_secret("password", present);
            settings.with_key(&DigestKey::new("uid").unwrap())
        };
        let excess = |then, now| of_secret(now).describe_excess(&of_secret(then));

        assert!(!format!("{:?}", of_secret(Some("Plum-1"))).contains("Plum"));
        assert_eq!(
            excess(Some("Plum-1"), Some("Plum-2")),
            ["overwrite password, which was changed after planning"]
        );
        for (then, now) in [(Some("a"), Some("a")), (Some("a"), None), (None, Some("a"))] {
            assert_eq!(excess(then, now), [""; 0]);
        }
    }
}
