//! Finds the parts of a patch that may not do what its author means.

use std::collections::BTreeSet;

use untrusted_text::spelling::similarity;

use crate::change::Path;
use crate::display::name_entries;
use crate::secrets::may_split_password;
use crate::value::{Map, Value};

/// A suggestion searches all values, so only the first unknown paths get one.
const MAX_SUGGESTIONS: usize = 20;
const MAX_COMPARED_KEY_BYTES: usize = 128;

/// A path of a patch that the values lack.
#[derive(Debug)]
#[non_exhaustive]
pub struct UnknownPath {
    /// The path, up to its first unknown key.
    pub path: Path,
    /// The existing path that may have been meant.
    pub nearest: Option<Path>,
}

/// The entries that a patch drops by replacing a list.
#[derive(Debug)]
#[non_exhaustive]
pub struct DroppedEntries {
    /// The path of the list.
    pub path: Path,
    /// A name for each entry, which contains no secret.
    pub names: Vec<String>,
}

/// The possible mistakes of a patch.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Review {
    /// The paths that the values lack.
    pub unknown_paths: Vec<UnknownPath>,
    /// The lists that lose entries.
    pub dropped_entries: Vec<DroppedEntries>,
}

impl Review {
    pub(crate) fn new(root: &Map, patch: &Map) -> Self {
        let mut review = Self::default();
        review.visit(root, &Path::default(), root, patch);
        review
    }

    fn visit(&mut self, root: &Map, parent: &Path, map: &Map, patch: &Map) {
        // An empty map has no unknown keys: charts use it for maps that accept any key, such as labels.
        if map.is_empty() {
            return;
        }

        let hides_empty_keys = may_split_password(&parent.0, patch.iter());
        for (key, new) in patch {
            match (map.get(key), new) {
                (Some(Value::Map(child)), Value::Map(patch)) => {
                    self.visit(root, &parent.join(key), child, patch);
                }
                (Some(Value::List(old)), Value::List(new)) => {
                    self.compare_lists(parent.join(key), old, new);
                }
                (Some(_), _) => {}
                (None, _) => {
                    let suggests = self.unknown_paths.len() < MAX_SUGGESTIONS
                        && key.len() <= MAX_COMPARED_KEY_BYTES;
                    let is_hidden = hides_empty_keys && *new == Value::Null;
                    self.unknown_paths.push(UnknownPath {
                        path: parent.join(if is_hidden { "***" } else { key }),
                        nearest: suggests
                            .then(|| nearest_path(root, parent, map, key))
                            .flatten(),
                    });
                }
            }
        }
    }

    fn compare_lists(&mut self, path: Path, old: &[Value], new: &[Value]) {
        let kept: BTreeSet<_> = new.iter().collect();
        let entries = old.iter().zip(name_entries(&path.0, old));
        let names: Vec<_> = entries
            .filter(|(name, _)| !kept.contains(name))
            .map(|(_, name)| name)
            .collect();
        if !names.is_empty() {
            self.dropped_entries.push(DroppedEntries { path, names });
        }
    }
}

fn nearest_path(root: &Map, parent: &Path, map: &Map, key: &str) -> Option<Path> {
    let dotted = key
        .split('.')
        .fold(parent.clone(), |path, key| path.join(key));
    Some(dotted)
        .filter(|path| path.find_value(root).is_some())
        .or_else(|| Some(parent.join(most_similar_key(map, key)?)))
        .or_else(|| shallowest_path_with_key(&Path::default(), root, key))
}

fn most_similar_key<'m>(map: &'m Map, key: &str) -> Option<&'m String> {
    let scored = map.keys().map(|candidate| {
        (
            similarity(&candidate.to_lowercase(), &key.to_lowercase()),
            candidate,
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
    let nested = map.iter().filter_map(|(name, value)| {
        shallowest_path_with_key(&parent.join(name), value.as_map()?, key)
    });
    nested.min_by_key(|path| path.0.len())
}
