//! Patches of a tree of values, with Helm's rules.

use serde_json::Value as Json;
use strsim::normalized_damerau_levenshtein;

use crate::change::Path;
use crate::value::{Map, Value};

/// Values to merge into those of a pack. Null removes a key.
pub type Patch = serde_json::Map<String, Json>;

/// A path of a patch that the values lack.
#[derive(Debug)]
#[non_exhaustive]
pub struct UnknownPath {
    /// The path, up to its first unknown key.
    pub path: Path,
    /// The existing path that may have been meant.
    pub nearest: Option<Path>,
}

pub(crate) fn apply(map: &mut Map, patch: &Patch) {
    for (key, patch) in patch {
        match (map.get_mut(key), patch) {
            (_, Json::Null) => drop(map.remove(key)),
            (Some(Value::Map(child)), Json::Object(patch)) => apply(child, patch),
            (_, Json::Object(patch)) => {
                let mut child = Map::new();
                apply(&mut child, patch);
                // Removing a missing key does not create its parents.
                if !child.is_empty() || patch.is_empty() {
                    map.insert(key.clone(), Value::Map(child));
                }
            }
            _ => drop(map.insert(key.clone(), Value::from_json(patch))),
        }
    }
}

pub(crate) fn patch_between(old: &Map, new: &Map) -> Option<Patch> {
    let removed = old.keys().filter(|key| !new.contains_key(*key));
    let mut patch = Patch::from_iter(removed.map(|key| (key.clone(), Json::Null)));
    for (key, value) in new
        .iter()
        .filter(|(key, value)| old.get(*key) != Some(value))
    {
        let change = match (old.get(key), value) {
            (Some(Value::Map(old)), Value::Map(new)) => patch_between(old, new)?.into(),
            _ => value.to_json()?,
        };
        patch.insert(key.clone(), change);
    }
    Some(patch)
}

pub(crate) fn unknown_paths(root: &Map, patch: &Patch) -> Vec<UnknownPath> {
    unknown_paths_below(root, &Path::default(), root, patch)
}

fn unknown_paths_below(root: &Map, parent: &Path, map: &Map, patch: &Patch) -> Vec<UnknownPath> {
    // An empty map has no unknown keys: charts use it for maps that accept any key, such as labels.
    let entries = patch.iter().filter(|_| !map.is_empty());
    let unknown = entries.flat_map(|(key, patch)| match (map.get(key), patch) {
        (Some(Value::Map(child)), Json::Object(patch)) => {
            unknown_paths_below(root, &parent.join(key), child, patch)
        }
        (Some(_), _) => Vec::new(),
        (None, _) => {
            let dotted = key
                .split('.')
                .fold(parent.clone(), |path, key| path.join(key));
            let nearest = Some(dotted)
                .filter(|it| it.find_value(root).is_some())
                .or_else(|| Some(parent.join(most_similar_key(map, key)?)))
                .or_else(|| shallowest_path_with_key(&Path::default(), root, key));
            vec![UnknownPath {
                path: parent.join(key),
                nearest,
            }]
        }
    });
    unknown.collect()
}

fn most_similar_key<'m>(map: &'m Map, key: &str) -> Option<&'m String> {
    let scored = map.keys().map(|it| {
        (
            normalized_damerau_levenshtein(&it.to_lowercase(), &key.to_lowercase()),
            it,
        )
    });
    Some(
        scored
            .filter(|(score, _)| *score > 0.5)
            .max_by(|a, b| a.0.total_cmp(&b.0))?
            .1,
    )
}

/// Finds a key at another level. Examples from a chart's own manual lack Palette's `charts.NAME` prefix.
fn shallowest_path_with_key(parent: &Path, map: &Map, key: &str) -> Option<Path> {
    if map.contains_key(key) {
        return Some(parent.join(key));
    }
    let nested = map
        .iter()
        .filter_map(|(name, it)| shallowest_path_with_key(&parent.join(name), it.as_map()?, key));
    nested.min_by_key(|path| path.0.len())
}
