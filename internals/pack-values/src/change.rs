//! Paths in a tree of values, and the differences between two trees.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::MASK;
use crate::display::{format_redacted, shorten};
use crate::secrets::{may_split_password, redact_key};
use crate::value::{Map, Value};

/// The keys that lead to a value. It is displayed as `charts.cilium.hubble`, without text that may be secret.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Path(pub(crate) Vec<String>);

impl Path {
    /// Returns the keys, outermost first.
    #[must_use]
    pub fn keys(&self) -> &[String] {
        &self.0
    }

    /// Returns the paths that a patch sets or removes.
    #[must_use]
    pub fn of_patch(patch: &crate::Patch) -> Vec<Self> {
        let values = patch
            .iter()
            .map(|(key, value)| (key.clone(), Value::from_json(value)));
        let mut changes = diff_leaves(&Map::new(), &values.collect());
        mask_password_fragments(&mut changes);
        changes.into_iter().map(|change| change.path).collect()
    }

    /// Formats the first few paths, and counts the others.
    #[must_use]
    pub fn list(paths: &[Self]) -> String {
        const MAX_LISTED_PATHS: usize = 5;
        let listed = paths
            .iter()
            .take(MAX_LISTED_PATHS)
            .map(|path| format!("`{path}`"))
            .collect::<Vec<_>>()
            .join(", ");
        match paths.len().saturating_sub(MAX_LISTED_PATHS) {
            0 => listed,
            others => format!("{listed} and {others} more"),
        }
    }

    pub(crate) fn join(&self, key: &str) -> Self {
        Self(self.0.iter().cloned().chain([key.to_owned()]).collect())
    }

    pub(crate) fn find_value<'v>(&self, root: &'v Map) -> Option<&'v Value> {
        let (last, parents) = self.0.split_last()?;
        parents
            .iter()
            .try_fold(root, |map, key| map.get(key)?.as_map())?
            .get(last)
    }

    /// Sets or removes the value, if its parent exists.
    pub(crate) fn set(&self, root: &mut Map, value: Option<&Value>) {
        let Some((last, parents)) = self.0.split_last() else {
            return;
        };
        let parent = parents
            .iter()
            .try_fold(root, |map, key| match map.get_mut(key)? {
                Value::Map(child) => Some(child),
                _ => None,
            });
        let Some(parent) = parent else { return };
        match value {
            Some(value) => parent.insert(last.clone(), value.clone()),
            None => parent.remove(last),
        };
    }
}

impl fmt::Display for Path {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let keys = self.0.iter().map(|key| {
            let key = shorten(redact_key(key));
            if key.contains('.') {
                format!("\"{key}\"")
            } else {
                key
            }
        });
        f.write_str(&keys.collect::<Vec<_>>().join("."))
    }
}

/// A value that is added, changed or removed.
#[derive(Clone)]
pub struct Change {
    pub(crate) path: Path,
    pub(crate) old: Option<Value>,
    pub(crate) new: Option<Value>,
}

impl Change {
    /// Returns the path of the value.
    #[must_use]
    pub const fn path(&self) -> &Path {
        &self.path
    }

    /// Returns the old and the new value for display. Each is `None` if it is not set, and hidden if it may be secret.
    #[must_use]
    pub fn displayed_values(&self) -> [Option<String>; 2] {
        let old = self.old.as_ref();
        let new = self.new.as_ref();
        [(old, new), (new, old)]
            .map(|(value, other)| Some(format_redacted(&self.path.0, value?, other)))
    }

    /// Returns a text that identifies the old value, and may be secret. Returns `None` if a part of it is masked.
    #[must_use]
    pub fn old_value_unless_masked(&self) -> Option<String> {
        let text = self
            .old
            .as_ref()
            .map_or_else(String::new, Value::to_flow_yaml);
        (!text.contains(MASK)).then_some(text)
    }

    /// Returns whether the change only writes null for a key that is missing.
    #[must_use]
    pub const fn adds_null(&self) -> bool {
        matches!((&self.old, &self.new), (None, Some(Value::Null)))
    }

    pub(crate) fn differs_only_in_masks(&self) -> bool {
        self.old
            .as_ref()
            .zip(self.new.as_ref())
            .is_some_and(|(old, new)| old.equals_ignoring_masks(new))
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [old, new] = self
            .displayed_values()
            .map(|value| value.unwrap_or_else(|| "(not set)".to_owned()));
        write!(f, "{}: {old} → {new}", self.path)
    }
}

/// How a diff reports a map that is added or removed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Granularity {
    /// One change for the whole map.
    Subtrees,
    /// One change for each value.
    Leaves,
}

/// Returns the differences. A map that is added or removed is one change.
pub(crate) fn diff_subtrees(old: &Map, new: &Map) -> Vec<Change> {
    diff_maps(&Path::default(), old, new, Granularity::Subtrees)
}

/// Returns the differences. A map that is added or removed has one change for each of its values.
pub(crate) fn diff_leaves(old: &Map, new: &Map) -> Vec<Change> {
    diff_maps(&Path::default(), old, new, Granularity::Leaves)
}

fn diff_maps(parent: &Path, old: &Map, new: &Map, granularity: Granularity) -> Vec<Change> {
    let empty = Map::new();
    let splits = |map: &Map| granularity == Granularity::Leaves && !map.is_empty();
    let keys = old
        .keys()
        .chain(new.keys())
        .collect::<BTreeSet<_>>()
        .into_iter();
    let changes = keys
        .filter(|key| old.get(*key) != new.get(*key))
        .flat_map(|key| {
            let path = parent.join(key);
            match (old.get(key), new.get(key)) {
                (Some(Value::Map(old)), Some(Value::Map(new))) => {
                    diff_maps(&path, old, new, granularity)
                }
                (None | Some(Value::Null), Some(Value::Map(new))) if splits(new) => {
                    diff_maps(&path, &empty, new, granularity)
                }
                (Some(Value::Map(old)), None | Some(Value::Null)) if splits(old) => {
                    diff_maps(&path, old, &empty, granularity)
                }
                (old, new) => vec![Change {
                    path,
                    old: old.cloned(),
                    new: new.cloned(),
                }],
            }
        });
    changes.collect()
}

/// Masks each new key without a value that may be part of a password.
pub(crate) fn mask_password_fragments(changes: &mut [Change]) {
    let mut written = BTreeMap::<_, Vec<_>>::new();
    for change in &*changes {
        if let Some(((key, parent), new)) = change.path.0.split_last().zip(change.new.as_ref()) {
            written.entry(parent.to_vec()).or_default().push((key, new));
        }
    }
    written.retain(|parent, entries| may_split_password(parent, entries.iter().copied()));
    let parents: BTreeSet<_> = written.into_keys().collect();

    for change in changes.iter_mut().filter(|change| change.adds_null()) {
        if let Some((key, parent)) = change.path.0.split_last_mut()
            && parents.contains(&*parent)
        {
            "***".clone_into(key);
        }
    }
}
