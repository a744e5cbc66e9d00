//! Three-way merge of a cluster's values with an update of its profile.
//!
//! Palette does not keep the values that a profile had before an update. They are reconstructed from the pack's
//! defaults in its registry, and from a record of where the profile deviated from those defaults.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::change::{Path, diff_leaves, diff_subtrees};
use crate::value::{Map, Value};
use crate::{Error, Values, rewrite};

/// The values in which a profile differs from a pack's defaults, as short hashes of each path and its value.
///
/// Its text is stored on clusters: pairs of eight hexadecimal digits, separated by spaces.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Deviations(BTreeMap<u32, u32>);

impl Deviations {
    /// Compares a profile's values with the defaults.
    #[must_use]
    pub fn between(defaults: &Values<'_>, profile: &Values<'_>) -> Self {
        let mut deviations = Self::default();
        for change in diff_subtrees(&defaults.root, &profile.root) {
            deviations.record_subtree(&change.path, change.new.as_ref());
        }
        deviations
    }

    fn record_subtree(&mut self, path: &Path, value: Option<&Value>) {
        self.0.insert(hash_path(&path.0), hash_value(value));
        for (key, child) in value.and_then(Value::as_map).into_iter().flatten() {
            self.record_subtree(&path.join(key), Some(child));
        }
    }

    /// Reads the stored text, and ignores what it does not understand.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let number = |digits| u32::from_str_radix(digits, 16).ok();
        let pairs = text.split(' ').filter_map(|word| word.split_at_checked(8));
        Self(
            pairs
                .filter_map(|(path, value)| number(path).zip(number(value)))
                .collect(),
        )
    }

    /// Records a manifest that the profile attaches to the pack.
    pub fn add_manifest(&mut self, name: &str, content: &str) {
        self.0.insert(fnv1a_hash(name), fnv1a_hash(content.trim()));
    }

    /// Returns whether the profile's manifest had this content, or `None` if no such manifest is recorded.
    #[must_use]
    pub fn had_manifest(&self, name: &str, content: &str) -> Option<bool> {
        Some(*self.0.get(&fnv1a_hash(name))? == fnv1a_hash(content.trim()))
    }
}

impl fmt::Display for Deviations {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs = self
            .0
            .iter()
            .map(|(path, value)| format!("{path:08x}{value:08x}"));
        f.write_str(&pairs.collect::<Vec<_>>().join(" "))
    }
}

/// FNV-1a, which is the same on every platform and in every release.
fn fnv1a_hash(text: &str) -> u32 {
    text.bytes().fold(0x811c_9dc5, |hash, byte| {
        (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)
    })
}

fn hash_path(keys: &[String]) -> u32 {
    fnv1a_hash(&(keys.join("\n") + "\n"))
}

fn hash_value(value: Option<&Value>) -> u32 {
    fnv1a_hash(&value.map(Value::to_flow_yaml).unwrap_or_default())
}

/// The values from which both a cluster's values and an update were derived.
#[derive(Debug)]
pub struct Baseline<'a> {
    defaults: Values<'a>,
    deviations: Deviations,
}

impl<'a> Baseline<'a> {
    /// Creates the baseline of a profile that deviated from the pack's defaults in this way.
    #[must_use]
    pub const fn new(defaults: Values<'a>, deviations: Deviations) -> Self {
        Self {
            defaults,
            deviations,
        }
    }

    /// Returns the text of `update` with the overrides in `current`. The `fixed` keys always keep their current values.
    ///
    /// # Errors
    /// [`Error::Conflict`] and [`Error::UnsafeEdit`].
    pub fn merge(
        &self,
        current: &Values<'_>,
        update: &Values<'_>,
        fixed: &[&str],
    ) -> Result<String, Error> {
        let mut merge = ThreeWayMerge {
            baseline: self,
            fixed,
            conflicts: Vec::new(),
        };
        let merged = merge.merge_maps(&Path::default(), &current.root, &update.root);
        if !merge.conflicts.is_empty() {
            return Err(Error::Conflict(merge.conflicts));
        }
        rewrite::rewrite_to_match(update, &merged)
    }

    /// Returns the paths at which `current` differs both from the baseline and from `wanted`.
    #[must_use]
    pub fn unwanted_overrides(&self, current: &Values<'_>, wanted: &Values<'_>) -> Vec<Path> {
        let changes = diff_leaves(&current.root, &wanted.root).into_iter();
        let overrides = changes.filter(|change| {
            !change.differs_only_in_masks()
                && !self.had_value_at(&change.path, change.path.find_value(&current.root))
        });
        overrides.map(|change| change.path).collect()
    }

    /// Whether `values` agree with the baseline at a path.
    #[must_use]
    pub fn agrees_with(&self, values: &Values<'_>, path: &Path) -> bool {
        self.had_value_at(path, path.find_value(&values.root))
    }

    fn had_value_at(&self, path: &Path, value: Option<&Value>) -> bool {
        let recorded = |length: usize| self.deviations.0.get(&hash_path(&path.0[..length]));
        match recorded(path.0.len()) {
            Some(hash) => *hash == hash_value(value),
            // The profile had removed a parent, or replaced it as a whole.
            None if (1..path.0.len()).any(|length| recorded(length).is_some()) => value.is_none(),
            None => match (path.find_value(&self.defaults.root), value) {
                (Some(Value::Map(default)), Some(Value::Map(map))) => {
                    let keys: BTreeSet<_> = default.keys().chain(map.keys()).collect();
                    keys.into_iter()
                        .all(|key| self.had_value_at(&path.join(key), map.get(key)))
                }
                (default, _) => default == value,
            },
        }
    }
}

struct ThreeWayMerge<'a> {
    baseline: &'a Baseline<'a>,
    fixed: &'a [&'a str],
    conflicts: Vec<Path>,
}

impl ThreeWayMerge<'_> {
    fn merge_maps(&mut self, parent: &Path, current: &Map, update: &Map) -> Map {
        let keys = current
            .keys()
            .chain(update.keys())
            .collect::<BTreeSet<_>>()
            .into_iter();
        let entries = keys.filter_map(|key| {
            let merged = match current.get(key) {
                Some(value) if self.fixed.contains(&key.as_str()) => value.clone(),
                value => self.merge_values(parent.join(key), value, update.get(key))?,
            };
            Some((key.clone(), merged))
        });
        entries.collect()
    }

    fn merge_values(
        &mut self,
        path: Path,
        current: Option<&Value>,
        update: Option<&Value>,
    ) -> Option<Value> {
        match (current, update) {
            _ if current == update => update.cloned(),
            (Some(Value::Map(ours)), Some(Value::Map(theirs))) => {
                Some(Value::Map(self.merge_maps(&path, ours, theirs)))
            }
            _ if self.baseline.had_value_at(&path, current) => update.cloned(),
            _ if self.baseline.had_value_at(&path, update) => current.cloned(),
            _ => {
                self.conflicts.push(path);
                None
            }
        }
    }
}
