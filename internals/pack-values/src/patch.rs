//! The effect of `patch` and `append` on a tree of values.

use std::collections::BTreeSet;

use serde_json::Value as Json;

use crate::Error;
use crate::change::Path;
use crate::value::{Map, Value};

/// Values to merge into those of a pack, or list entries to add to them.
pub type Patch = serde_json::Map<String, Json>;

/// The part of a pack's values that Helm lays over a chart's defaults. There, deleting a key would restore its default,
/// and only a literal null removes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum HelmScope {
    /// The values below `charts.NAME`, as in Palette's own pack format.
    Charts,
    /// The pack is a chart, which also gets the values outside `pack`.
    WholePack,
}

impl HelmScope {
    fn contains(self, path: &Path) -> bool {
        match path.0.first().map(String::as_str) {
            Some("charts") => path.0.len() > 2,
            Some("pack") => false,
            _ => self == Self::WholePack,
        }
    }
}

/// The overrides that turn some values into others.
#[derive(Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Overrides {
    /// The values to merge.
    pub patch: Patch,
    /// The list entries to add afterwards.
    pub append: Patch,
}

pub(crate) fn to_tree(patch: &Patch) -> Map {
    patch
        .iter()
        .map(|(key, value)| (key.clone(), Value::from_json(value)))
        .collect()
}

pub(crate) fn apply(parent: &Path, map: &mut Map, patch: Map, helm: HelmScope) {
    for (key, new) in patch {
        let path = parent.join(&key);
        match (map.get_mut(&key), new) {
            (_, Value::Null) if !helm.contains(&path) => drop(map.remove(&key)),
            (Some(Value::Map(child)), Value::Map(patch)) => apply(&path, child, patch, helm),
            (_, Value::Map(patch)) if !patch.is_empty() => {
                let mut child = Map::new();
                apply(&path, &mut child, patch, helm);
                // Deleting a missing key does not create its parents.
                if !child.is_empty() {
                    map.insert(key, Value::Map(child));
                }
            }
            (_, new) => drop(map.insert(key, new)),
        }
    }
}

pub(crate) fn append(parent: &Path, map: &mut Map, additions: Map) -> Result<(), Error> {
    for (key, added) in additions
        .into_iter()
        .filter(|(_, addition)| !adds_nothing(addition))
    {
        let path = parent.join(&key);
        let value = map.entry(key).or_insert(Value::Null);
        match (&*value, &added) {
            (Value::Null, Value::Map(_)) => *value = Value::Map(Map::new()),
            (Value::Null, _) => *value = Value::List(Vec::new()),
            _ => {}
        }

        match (value, added) {
            (Value::Map(child), Value::Map(added)) => append(&path, child, added)?,
            (Value::List(items), Value::List(added)) => add_missing(items, added),
            _ => return Err(Error::NotAList(path)),
        }
    }
    Ok(())
}

fn adds_nothing(value: &Value) -> bool {
    match value {
        Value::List(items) => items.is_empty(),
        Value::Map(map) => map.values().all(adds_nothing),
        _ => false,
    }
}

fn add_missing(items: &mut Vec<Value>, added: Vec<Value>) {
    let mut present: BTreeSet<_> = items.clone().into_iter().collect();
    items.extend(
        added
            .into_iter()
            .filter(|item| present.insert(item.clone())),
    );
}

/// Returns whether appending to `old` can give `new`.
fn is_extension(old: &[Value], new: &[Value]) -> bool {
    let mut extended = old.to_vec();
    add_missing(&mut extended, new.to_vec());
    extended == new
}

/// Returns `None` if JSON cannot express a value. The caller must check the result, because null has two meanings.
pub(crate) fn overrides_between(old: &Map, new: &Map) -> Option<Overrides> {
    let removed = old.keys().filter(|key| !new.contains_key(*key));
    let mut patch: Patch = removed.map(|key| (key.clone(), Json::Null)).collect();
    let mut append = Patch::new();

    for (key, value) in new
        .iter()
        .filter(|(key, value)| old.get(*key) != Some(value))
    {
        match (old.get(key), value) {
            (Some(Value::Map(old)), Value::Map(new)) => {
                let nested = overrides_between(old, new)?;
                let entry =
                    |patch: Patch| (!patch.is_empty()).then(|| (key.clone(), Json::Object(patch)));
                patch.extend(entry(nested.patch));
                append.extend(entry(nested.append));
            }
            (Some(Value::List(old)), Value::List(new)) if is_extension(old, new) => {
                append.insert(
                    key.clone(),
                    Value::List(new[old.len()..].to_vec()).to_json()?,
                );
            }
            _ => drop(patch.insert(key.clone(), value.to_json()?)),
        }
    }
    Some(Overrides { patch, append })
}
