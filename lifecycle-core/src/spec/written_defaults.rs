//! The fields to which a document's author has given their default value.

use serde::Serialize;
use serde_json::Value as Json;

use super::tree::{Entry, Node, Value, push_pointer_token};
use crate::prelude::*;

/// The sections whose fields are recorded. Other mappings hold the user's own keys, or have no optional plain values.
const SECTIONS: [&str; 7] = [
    "backup_policy",
    "control_plane",
    "features",
    "maas",
    "machine_management",
    "machines",
    "workers",
];

/// The fields that a file or an SDK's mapping sets to their default value, such as `skip_update: false` or `ssh_keys: []`.
///
/// `apply` sets such a field, and treats any other default value as omitted. A field is identified by its JSON pointer,
/// with the name of a worker pool in place of its index.
///
/// A setter records nothing, so add the field yourself in a document that you build in code:
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::spec::{ClusterDocument, ControlPlaneDocument, MachineRequirements};
///
/// let control_plane = ControlPlaneDocument::new(1, MachineRequirements::new("default", 4, 8192));
/// let mut cluster = ClusterDocument::new("edge", "maas", control_plane);
/// cluster.written_defaults.insert("/workers/batch/skip_update", false);
/// assert!(cluster.written_defaults.contains("/workers/batch/skip_update"));
/// ```
#[derive(Clone, Debug, Default, Eq)]
pub struct WrittenDefaults(BTreeMap<String, Json>);

/// Documents with the same values are equal, as their digests are.
impl PartialEq for WrittenDefaults {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

fn child_pointer(parent: &str, key: &str) -> String {
    let mut pointer = parent.to_owned();
    push_pointer_token(&mut pointer, super::canonical_name(parent, key));
    pointer
}

impl WrittenDefaults {
    /// Finds the values of `root` that the serialized `document` omits.
    pub(super) fn of(root: &Node, document: &impl Serialize) -> Self {
        let mut found = Self::default();
        found.collect(
            root,
            &serde_json::to_value(document).unwrap_or_default(),
            "",
        );
        found
    }

    fn collect(&mut self, node: &Node, serialized: &Json, pointer: &str) {
        let Value::Map(entries) = &node.value else {
            return;
        };

        for Entry { key, value, .. } in entries {
            let name = super::canonical_name(pointer, key);
            let (field, pointer) = (&serialized[name], child_pointer(pointer, key));
            match &value.value {
                Value::List(pools) if name == "workers" => {
                    for (pool, field) in pools.iter().zip(field.as_array().into_iter().flatten()) {
                        let name = field["name"].as_str().unwrap_or_default();
                        self.collect(pool, field, &child_pointer(&pointer, name));
                    }
                }
                Value::Map(_) if SECTIONS.contains(&name) => self.collect(value, field, &pointer),
                Value::Null | Value::Map(_) => {}
                _ if field.is_null() => self.insert(pointer, value.to_json()),
                _ => {}
            }
        }
    }

    /// Records that the document sets the field at `pointer` to its default, which is `value`.
    pub fn insert(&mut self, pointer: impl Into<String>, value: impl Into<Json>) {
        self.0.insert(pointer.into(), value.into());
    }

    /// Returns whether the document sets the field at `pointer` to its default.
    #[must_use]
    pub fn contains(&self, pointer: &str) -> bool {
        self.0.contains_key(pointer)
    }

    /// Returns the pointer and the value of each field.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &Json)> {
        self.0.iter().map(|(pointer, value)| (&**pointer, value))
    }

    /// Adds the fields to the tree of the serialized document, unless they have another value by now.
    #[doc(hidden)]
    pub fn restore(&self, root: &mut Node) {
        for (pointer, value) in self.iter() {
            let (parents, key) = pointer.rsplit_once('/').unwrap_or_default();
            let parent = parents.split('/').skip(1).try_fold(&mut *root, find_child);
            if let Some(Value::Map(entries)) = parent.map(|parent| &mut parent.value)
                && entries.iter().all(|entry| entry.key != key)
            {
                entries.push(Entry {
                    key: key.to_owned(),
                    key_position: None,
                    value: Node::from_json(value),
                });
            }
        }
    }
}

/// Returns the value of a key, or the pool with this name.
fn find_child<'a>(parent: &'a mut Node, name: &str) -> Option<&'a mut Node> {
    match &mut parent.value {
        Value::Map(entries) => {
            let entry = entries.iter_mut().find(|entry| entry.key == name)?;
            Some(&mut entry.value)
        }
        Value::List(pools) => pools.iter_mut().find(|pool| pool.to_json()["name"] == name),
        _ => None,
    }
}
